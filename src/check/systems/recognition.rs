//! Tells which system a configuration belongs to, and how certain that is.

use std::collections::BTreeSet;

use super::entries::{Document, Form, is_variable_name};
use super::names::Fit;
use super::{SYSTEMS, System};
use crate::base::text::quoted;

/// The points for a setting or a mark that hardly another system has. With fewer, a system is in doubt.
const CLEAR: usize = 3;
/// The files of the first system have much in common with those of the second, whose own marks decide.
const YIELDS: [(&str, &str); 7] = [
    ("Cassandra", "ScyllaDB"),
    ("Consul", "Nomad"),
    ("Consul", "Loki"),
    ("Consul", "Serf"),
    ("Serf", "Nomad"),
    ("Alertmanager", "Loki"),
    ("Redis", "Loki"),
];

/// The system of a configuration.
#[derive(Clone, Copy)]
pub(super) struct Recognised {
    pub(super) system: &'static System,
    pub(super) is_doubtful: bool,
    /// The system that it could be instead.
    pub(super) rival: Option<&'static System>,
}

/// What speaks for a system.
struct Evidence {
    system: &'static System,
    points: usize,
    has_clear_mark: bool,
    /// The entries that are clearly its settings.
    settings: BTreeSet<usize>,
}

/// Returns whether a text has a mark as a whole word.
pub(super) fn has_word(text: &str, mark: &str) -> bool {
    let is_word = mark.ends_with(char::is_alphanumeric);
    let is_inside = |c: char| c.is_alphanumeric() || c == '_';
    text.match_indices(mark).any(|(at, _)| {
        let (before, after) = (&text[..at], &text[at + mark.len()..]);
        !(before.ends_with(is_inside) && mark.starts_with(is_inside)
            || is_word && after.starts_with(is_inside))
    })
}

impl Evidence {
    fn of(system: &'static System, document: &Document) -> Self {
        let has = |mark: &str| match mark.strip_prefix('=') {
            Some(path) => document
                .entries
                .iter()
                .any(|own| own.path == path && own.form != Form::Yaml),
            None => has_word(&document.code, mark),
        };
        let weak = system
            .marks
            .iter()
            .filter_map(|mark| mark.strip_prefix('~'));
        let clear = system
            .marks
            .iter()
            .filter(|mark| !mark.starts_with('~') && has(mark))
            .count();
        let (mut settings, mut sure, mut possible) =
            (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
        for (at, entry) in document.entries.iter().enumerate() {
            let Some((name, fit)) = system.matching(entry) else {
                continue;
            };
            let is_loose = matches!(entry.form, Form::Flag | Form::Environment)
                || is_variable_name(&entry.name);
            let is_spelt = entry.path.ends_with(name.leaf)
                || entry.form == Form::Spaced && entry.name.eq_ignore_ascii_case(name.leaf)
                || is_loose && fit == Fit::Exact;
            let is_telling = name.is_distinct() || fit == Fit::Exact && name.whole != name.leaf;
            let is_own = matches!(fit, Fit::Exact | Fit::Partial) && is_spelt && is_telling;
            let is_ignored = name.key.note.contains("nothing reads");
            if is_own && (name.key.concept.is_some() || is_ignored) {
                settings.insert(at);
            }
            if fit != Fit::Foreign && !is_ignored {
                if is_own { &mut sure } else { &mut possible }.insert(name.leaf);
            }
        }
        Self {
            system,
            points: CLEAR * (clear + sure.len())
                + possible.len().min(2)
                + weak.filter(|mark| has(mark)).count(),
            has_clear_mark: clear > 0,
            settings,
        }
    }

    /// Returns whether it has a setting that the other system does not have.
    fn has_more_than(&self, other: &Self) -> bool {
        !self.settings.is_subset(&other.settings)
    }

    fn yields_to(&self, other: &Self) -> bool {
        let is_pair = |(own, winner): &(&str, &str)| {
            self.system.name.starts_with(own) && other.system.name.starts_with(winner)
        };
        YIELDS.iter().any(is_pair) && other.has_clear_mark && !self.has_more_than(other)
    }
}

impl System {
    /// Returns whether two systems are pools or profiles of one product.
    fn is_kin(&self, other: &Self) -> bool {
        let product =
            |name: &'static str| name.trim_end_matches(" (LAN)").trim_end_matches(" (WAN)");
        product(self.name) == product(other.name)
    }
}

/// Returns the system with that name, or that part of it.
pub(super) fn named(name: &str) -> Result<&'static System, String> {
    let is_it = |system: &&System| {
        let mut parts = system.name.split([',', ' ', '(', ')']).chain([system.name]);
        parts.any(|part| {
            !part.is_empty()
                && part
                    .replace('-', "")
                    .eq_ignore_ascii_case(&name.replace(['-', '_'], ""))
        })
    };
    SYSTEMS.iter().find(is_it).ok_or_else(|| {
        let all: Vec<&str> = SYSTEMS.iter().map(|system| system.name).collect();
        let (name, all) = (quoted(name), all.join("; "));
        format!("there is no system {name}; there are {all}")
    })
}

/// Returns the system that a configuration belongs to. A chosen one is in doubt only if the text is clearly about another.
pub(super) fn recognise(
    document: &Document,
    chosen: Option<&'static System>,
) -> Result<Recognised, String> {
    let all: Vec<Evidence> = SYSTEMS
        .iter()
        .map(|system| Evidence::of(system, document))
        .collect();
    let left = all
        .iter()
        .filter(|own| !all.iter().any(|other| own.yields_to(other)));
    // The first one of equals.
    let best = left
        .clone()
        .rev()
        .max_by_key(|own| own.points)
        .filter(|own| own.points > 0);
    if let Some(system) = chosen {
        let mut kin = all.iter().filter(|own| own.system.is_kin(system));
        let rival = best.filter(|best| best.points >= CLEAR && kin.all(|own| own.points == 0));
        // A file of ScyllaDB may have nothing but the settings of Cassandra.
        let is_same = |rival: &System| (rival.name, system.name) == ("Cassandra", "ScyllaDB");
        let rival = rival.map(|best| best.system).filter(|own| !is_same(own));
        return Ok(Recognised {
            system,
            is_doubtful: rival.is_some(),
            rival,
        });
    }
    let best = best.ok_or(
        "nothing in it tells which system it configures; paste more of it, or choose the system",
    )?;
    let is_rival = |other: &&Evidence| {
        let is_close = 3 * other.points > 2 * best.points;
        let mut kin = all.iter().filter(|own| own.system.is_kin(best.system));
        let has_own = other.has_clear_mark && kin.all(|own| other.has_more_than(own));
        !other.system.is_kin(best.system) && (is_close || has_own)
    };
    let rival = left.rev().filter(is_rival).max_by_key(|own| own.points);
    // Only the comments tell some files of ScyllaDB from those of Cassandra, and nothing tells a single line.
    let is_bare = !best.has_clear_mark && !document.text.to_lowercase().contains("cassandra");
    let could_be_scylla =
        best.system.name == "Cassandra" && (is_bare || document.text.contains("Scylla"));
    let rival = rival
        .map(|rival| rival.system)
        .or_else(|| named("ScyllaDB").ok().filter(|_| could_be_scylla));
    Ok(Recognised {
        system: best.system,
        is_doubtful: rival.is_some() || best.points < CLEAR,
        rival,
    })
}
