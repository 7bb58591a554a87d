//! Tells which system a configuration belongs to, and how certain that is.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::mentions::configures;
use super::{DERIVED, SYSTEMS, YIELDS};
use crate::base::english::grouped;
use crate::base::text::quoted;
use crate::check::configuration::keys::Role;
use crate::check::configuration::names::{Fit, has_word};
use crate::check::configuration::vendor::Vendor;
use crate::check::configuration::{Configuration, Recognised, System};
use crate::check::document::{Document, ENTRIES_MAX, Entry, Form};

/// The largest configuration in bytes; far more than a file that people write.
const BYTES_MAX: usize = 1_000_000;
/// The points for a setting or a mark that hardly another system has. With fewer, a system is in doubt.
const CLEAR: usize = 3;

impl Configuration {
    /// Reads a configuration, of the `system` with that name if one is given.
    ///
    /// # Errors
    /// One sentence if it is too large, or if nothing in it tells what it configures.
    pub(crate) fn read(text: &str, system: Option<&str>) -> Result<Self, String> {
        let too_large =
            |most| format!("a configuration has at most {most}; paste only the part about gossip");
        if text.len() > BYTES_MAX {
            return Err(too_large(format!("{BYTES_MAX} bytes, not {}", text.len())));
        }
        let chosen = system.map(named).transpose()?;
        let idioms = |text: &mut _| SYSTEMS.iter().for_each(|it| it.vendor.read_idioms(text));
        let most = grouped(ENTRIES_MAX as u64) + " settings, counting repeated ones";
        let document = Arc::new(Document::read(text, idioms).ok_or(too_large(most))?);
        let mut recognised = recognise(&document, chosen)?;
        recognised.chosen = system;
        let config = Self::of(&document, recognised);
        let is_pool =
            |it: &&System| it.info.pool.is_some() && it.info.is_same_product(&config.system.info);
        let mut pools = SYSTEMS.iter().filter(is_pool).enumerate();
        let Some((at, other)) = pools.find(|(_, it)| it.info.pool != config.system.info.pool)
        else {
            return Ok(config);
        };
        recognised.system = other;
        Ok(config.with_pool(Self::of(&document, recognised), at > 0, chosen.is_some()))
    }
}

/// Returns the first system of a type.
fn system_of(vendor: &dyn Vendor) -> &'static System {
    let info = vendor.info();
    let system = SYSTEMS.iter().find(|it| it.info.is_same_product(&info));
    system.expect("BUG: every system is in the list")
}

/// Returns the marks that show a system only weakly. The first is its name.
fn weak_marks(system: &System) -> impl Iterator<Item = &str> {
    let marks = system.info.marks.split(", ");
    marks.filter_map(|mark| mark.strip_prefix('~'))
}

/// What speaks for a system.
struct Evidence {
    system: &'static System,
    points: usize,
    has_clear_mark: bool,
    /// The entries that are clearly its settings.
    settings: BTreeSet<usize>,
}

impl Evidence {
    fn of(system: &'static System, document: &Document) -> Self {
        let is_tree = |entry: &&Entry| matches!(entry.form, Form::Assigned | Form::Json);
        let in_trees = || document.entries.iter().filter(is_tree);
        let has = |mark: &str| match mark.strip_prefix('=') {
            Some(path) => in_trees().any(|it| it.path == path),
            None => has_word(&document.code, mark),
        };
        let marks = system.info.marks.split(", ");
        let clear = marks.filter(|it| !it.starts_with('~') && has(it)).count();
        let weak = weak_marks(system).filter(|mark| has(mark)).count();
        let (mut settings, [mut sure, mut possible]) = <(BTreeSet<_>, [BTreeSet<_>; 2])>::default();
        for (at, entry) in document.entries.iter().enumerate() {
            let Some((name, fit)) = system.matching(entry) else {
                continue;
            };
            let is_spelt = entry.path.ends_with(name.leaf)
                || entry.form == Form::Spaced && entry.name.eq_ignore_ascii_case(name.leaf)
                || entry.is_loose() && fit == Fit::Exact;
            let is_telling = name.is_distinct() || fit == Fit::Exact && name.whole != name.leaf;
            let is_clear = matches!(fit, Fit::Exact | Fit::Partial) && is_spelt && is_telling;
            let is_ignored = system.row(name.key).role == Role::Ignored;
            if is_clear && (name.key.concept.is_some() || is_ignored) {
                settings.insert(at);
            }
            if fit != Fit::Foreign && !is_ignored {
                if is_clear { &mut sure } else { &mut possible }.insert(name.leaf);
            }
        }
        Self {
            system,
            points: CLEAR * (clear + sure.len()) + possible.len().min(2) + weak,
            has_clear_mark: clear > 0,
            settings,
        }
    }

    fn is(&self, system: &System) -> bool {
        self.system.info.is_same_product(&system.info)
    }

    /// Returns whether it has a setting that the other system does not have.
    fn has_more_than(&self, other: &Self) -> bool {
        !self.settings.is_subset(&other.settings)
    }

    fn yields_to(&self, other: &Self) -> bool {
        let is_pair = |[loser, winner]: &[&dyn Vendor; 2]| {
            self.is(system_of(*loser)) && other.is(system_of(*winner))
        };
        other.has_clear_mark && !self.has_more_than(other) && YIELDS.iter().any(is_pair)
    }
}

/// Returns the system with that name, or that word.
fn named(name: &str) -> Result<&'static System, String> {
    let plain = |name: &str| name.replace(['-', '_'], "").to_lowercase();
    let is_it = |it: &&System| plain(it.name) == plain(name) || it.info.is_called(&plain(name));
    SYSTEMS.iter().find(is_it).ok_or_else(|| {
        let all: Vec<&str> = SYSTEMS.iter().map(|system| system.name).collect();
        let name = quoted(name);
        let all = all.join("; ");
        format!("there is no system {name}; there are {all}")
    })
}

/// Returns the system that a configuration belongs to. A chosen one is in doubt only if the text is clearly about another.
fn recognise(
    document: &Document,
    chosen: Option<&'static System>,
) -> Result<Recognised<'static>, String> {
    const UNKNOWN: &str =
        "nothing in it tells which system it configures; paste more of it, or choose the system";
    let all = SYSTEMS.iter().map(|it| Evidence::of(it, document));
    let all: Vec<Evidence> = all.collect();
    let kin = |system| all.iter().filter(move |it| it.is(system));
    // In reverse, so that the first one of equals is the best.
    let stays = |it: &&Evidence| !all.iter().any(|other| it.yields_to(other));
    let left = || all.iter().rev().filter(stays);
    let best = left().max_by_key(|it| it.points).filter(|it| it.points > 0);
    let [original, derived] = DERIVED.map(system_of);
    let system = chosen.or(best.map(|it| it.system)).ok_or(UNKNOWN)?;
    let rival = best.and_then(|best| {
        if chosen.is_some() {
            let is_other = best.points >= CLEAR && kin(system).all(|it| it.points == 0);
            let is_derived = best.is(original) && system.info.is_same_product(&derived.info);
            return (is_other && !is_derived).then_some(best.system);
        }
        let is_rival = |other: &&Evidence| {
            let has_more = other.has_clear_mark && kin(system).all(|it| other.has_more_than(it));
            !other.is(system) && (3 * other.points > 2 * best.points || has_more)
        };
        let text = document.text.to_lowercase();
        let is_named = |system| weak_marks(system).take(1).any(|it| text.contains(it));
        let is_open = !best.has_clear_mark && !is_named(original) || is_named(derived);
        let rival = left().filter(is_rival).max_by_key(|it| it.points);
        let derived = (best.is(original) && is_open).then_some(derived);
        rival.map(|it| it.system).or(derived)
    });
    let is_weak = chosen.is_none() && best.is_some_and(|it| it.points < CLEAR);
    // The user knows better what a text without any clear mark is.
    let is_marked = chosen.is_none() || kin(system).any(|it| it.has_clear_mark);
    Ok(Recognised {
        is_mention: is_marked && !kin(system).any(|it| configures(document, it.system)),
        system,
        chosen: None,
        is_doubtful: rival.is_some() || is_weak,
        rival,
    })
}
