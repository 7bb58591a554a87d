//! Plans a check: the user's values of each pool, then the defaults, then the candidates for advice.

use serde::{Deserialize, Serialize};

use super::models::Model;
use super::vendors::{self, Changes, Setup, Values};
use super::{Conditions, Point, SafetyCheck, candidates};
use crate::base::time::Span;
use crate::check::answer::{Advice, Evidence};
use crate::check::systems::{Amount, Configuration, Doubt, Key, Paste, Warning, write_time};

/// The settings that decide whether a split is resolved.
const ABOUT_SPLITS: [&str; 6] = [
    "reconnect-interval",
    "reconnect-time",
    "forget-timeout",
    "remove_down_after",
    "auto-down-unreachable-after",
    "downing-provider-class",
];

/// The concepts whose setting names the points of a check, the most decisive first. Programs rely on this choice: it is `varied` in
/// `--json`, and depends neither on the question nor on the advice.
const DECISIVE: &str = "suspicion-mult suspicion-time acceptable-pause failure-timeout phi-threshold phi-intervals probe-interval D \
    active-view ring-timeout heartbeat-grace profile";

/// The points of a group of nodes that has settings of its own.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct PoolPlan {
    pub(super) name: String,
    /// The user's value of the varied setting.
    pub(super) value: String,
    /// The reason why its values have no model.
    pub(super) refusal: Option<String>,
    pub(super) yours: Option<usize>,
    /// `None` if they make no difference to the user's values.
    pub(super) default: Option<usize>,
    pub(super) candidates: Vec<usize>,
    /// Whether the first candidate only mends what the rules show to be wrong. It is tried even if the runs do not fail.
    pub(super) is_mended: bool,
}

/// What the text of the configuration adds to the runs. It never goes to workers or into links.
#[derive(Clone, Debug, Default)]
pub(super) struct Findings {
    pub(super) failures: Vec<Warning>,
    pub(super) cautions: Vec<Warning>,
    pub(super) pools: Vec<PoolFindings>,
    /// The changes that lead from the user's values to each point, beside the mends. Their reason comes from the runs.
    pub(super) changes: Vec<Vec<Advice>>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct PoolFindings {
    pub(super) doubts: Vec<Doubt>,
    /// The first mistake with which this pool certainly fails.
    pub(super) mistake: Option<String>,
    /// Whether a doubt can change the times.
    pub(super) times_in_doubt: bool,
    /// Whether one can change what follows a split.
    pub(super) split_in_doubt: bool,
    /// The changes that mend mistakes and what the rules show to be wrong.
    pub(super) mends: Vec<Advice>,
}

impl PoolFindings {
    /// Weighs the doubts of a configuration, whose model has `read` these settings, of which `knob` decides most.
    fn of(
        configuration: &Configuration,
        read: &[&Key],
        knob: Option<&Key>,
        mends: Vec<Advice>,
    ) -> Self {
        let doubts = configuration.doubts();
        let is_named = |key: &Key| {
            let mut names = doubts.iter().filter_map(|doubt| doubt.name.as_deref());
            names.any(|name| key.names.contains(&name))
        };
        // A default that another file may replace is accepted, unless everything depends on it.
        let weighty = read
            .iter()
            .copied()
            .filter(|key| configuration.value_of(key).is_some() || is_named(key));
        let is_open = weighty
            .chain(knob)
            .any(|key| !configuration.is_certain(key.names[0]));
        // A value that is certain is a doubt only if no model reads it.
        let mut keys = configuration.system.keys.iter();
        let is_beyond_model =
            keys.any(|key| is_named(key) && configuration.is_certain(key.names[0]));
        let mut about_splits = ABOUT_SPLITS
            .iter()
            .filter(|name| configuration.system.setting(name).is_some());
        Self {
            times_in_doubt: is_open || is_beyond_model,
            split_in_doubt: about_splits.any(|name| !configuration.is_certain(name)),
            doubts,
            mistake: configuration
                .failures()
                .into_iter()
                .next()
                .map(|failure| failure.warning.sentence),
            mends,
        }
    }
}

/// A set of values to try.
struct Variant {
    setup: Setup,
    /// The value of the setting that names the point.
    value: String,
    changes: Vec<Advice>,
}

/// The variants of a pool.
struct Variants {
    yours: Result<Variant, String>,
    default: Option<Variant>,
    candidates: Vec<Variant>,
    is_mended: bool,
    /// The name of the setting that advice changes first.
    varied: &'static str,
    /// The user's value of it.
    value: String,
    findings: PoolFindings,
}

fn advice(paste: &Paste, reason: &str) -> Advice {
    Advice {
        name: paste.name.clone(),
        value: paste.value.clone(),
        line: paste.line.clone(),
        reason: reason.to_owned(),
        paste: paste.clone(),
        also: Vec::new(),
    }
}

/// Returns the changes that mend the known mistakes of a configuration and what the rules of its system show to be wrong.
fn mends(configuration: &Configuration, given: Conditions) -> (Changes, Vec<Advice>) {
    let (mut changes, mut all) = (Changes::new(), Vec::<Advice>::new());
    for failure in configuration.failures() {
        let Some(fix) = failure.fix else { continue };
        // The answer lists the mistake itself.
        all.push(advice(&fix, "This mends a known mistake."));
        let key = configuration.system.setting(&fix.name);
        changes.extend(key.map(|key| (key.names[0], fix.amount)));
    }
    let setup = Setup::of(&Values::of(configuration, &changes), given);
    for (name, amount, reason) in setup.map(|setup| setup.cures).unwrap_or_default() {
        let paste = configuration.paste(name, amount);
        all.retain(|mend| mend.name != paste.name);
        if configuration.is_certain(name) {
            all.push(advice(&paste, reason));
        }
        changes.push((name, paste.amount));
    }
    (changes, all)
}

fn variants(configuration: &Configuration, given: Conditions, haste: Option<f64>) -> Variants {
    let system = configuration.system;
    let values = Values::of(configuration, &[]);
    let own = Setup::of(&values, given);
    let read = values.keys_read();
    let (base, mends) = mends(configuration, given);
    let ladder = candidates::of(configuration, &base, given, haste);
    let knob = ladder
        .first()
        .and_then(|changes| system.setting(changes[0].0));
    let knob = knob.or_else(|| {
        ["D", "active-view"]
            .iter()
            .find_map(|name| system.setting(name))
    });
    let knob = knob
        .filter(|key| !key.is_fixed)
        .or(read.iter().copied().find(|key| !key.is_fixed));
    let findings = PoolFindings::of(configuration, &read, knob, mends);
    let mut decisive = DECISIVE.split(' ').filter_map(|name| system.setting(name));
    let knob = decisive.find(|key| !key.is_fixed);
    let found = knob.and_then(|key| configuration.value_of(key));
    let usual = knob.map_or("", |key| configuration.default_of(key));
    let value = found.map_or(usual, |found| &found.plain);

    // The default would stand in for a value that was not understood, and its figures would mislead.
    let unread = read
        .iter()
        .filter_map(|key| configuration.value_of(key))
        .find(|found| !found.is_understood() && found.key.concept.is_some());
    let own = match unread {
        Some(found) => {
            let mut about = findings
                .doubts
                .iter()
                .filter(|doubt| doubt.line == Some(found.line));
            Err(about.next().map_or_else(
                || {
                    format!(
                        "the value of {} cannot be read; write it like {}",
                        found.name, found.key.usual
                    )
                },
                |doubt| doubt.sentence.clone(),
            ))
        }
        None => own,
    };
    let mut variants = Variants {
        yours: own.map(|setup| Variant {
            setup,
            value: value.to_owned(),
            changes: Vec::new(),
        }),
        default: None,
        candidates: Vec::new(),
        is_mended: false,
        varied: found.map_or(knob.map_or("", |key| key.names[0]), |found| found.name),
        value: value.to_owned(),
        findings,
    };
    let Ok(Variant { setup: own, .. }) = &variants.yours else {
        return variants;
    };

    let default = Setup::of(&Values::defaults(configuration), given).ok();
    variants.default = default.filter(|default| default != own).map(|setup| {
        let names = read
            .iter()
            .map(|key| key.names[0])
            .filter(|name| *name != "profile");
        let usual = |name: &str| configuration.default_amount(name);
        // Advice never takes a cure for splits back.
        let differing = names.filter(|name| {
            configuration.amount(name) != usual(name) && !matches!(usual(name), Amount::Word(_))
        });
        let differing = differing.filter(|name| {
            !ABOUT_SPLITS
                .iter()
                .any(|own| system.setting(own).is_some_and(|key| key.names[0] == *name))
        });
        let changes = differing.map(|name| advice(&configuration.paste(name, usual(name)), ""));
        Variant {
            setup,
            value: knob
                .map_or("", |key| configuration.default_of(key))
                .to_owned(),
            changes: changes.collect(),
        }
    });
    let variant = |changes: &Changes| {
        let pastes: Vec<Paste> = changes
            .iter()
            .map(|(name, amount)| configuration.paste(name, amount.clone()))
            .collect();
        let accepted = changes
            .iter()
            .zip(&pastes)
            .map(|((name, _), paste)| (*name, paste.amount.clone()));
        let all: Changes = base.iter().cloned().chain(accepted).collect();
        let changed = all.iter().rfind(|(name, _)| {
            system
                .setting(name)
                .zip(knob)
                .is_some_and(|(own, knob)| std::ptr::eq(own, knob))
        });
        Some(Variant {
            setup: Setup::of(&Values::of(configuration, &all), given).ok()?,
            value: changed.map_or_else(|| value.to_owned(), |(_, amount)| written(amount)),
            changes: pastes.iter().map(|paste| advice(paste, "")).collect(),
        })
    };
    let mended = variant(&Changes::new()).filter(|mended| mended.setup != *own);
    variants.is_mended = mended.is_some();
    variants.candidates = mended
        .into_iter()
        .chain(ladder.iter().filter_map(variant))
        .collect();
    variants
}

/// Writes a value without anything of the configuration's text.
fn written(amount: &Amount) -> String {
    match amount {
        Amount::Time(millis) => write_time(*millis),
        Amount::Number(number) => number.to_string(),
        Amount::Flag(is_on) => is_on.to_string(),
        Amount::Word(word) => word.clone(),
    }
}

impl SafetyCheck {
    /// Returns the check of a configuration, even if nothing of it can be modelled. It fails too if crashes are not noticed within
    /// `detect_within`.
    ///
    /// # Errors
    /// One sentence if the circumstances cannot be simulated.
    pub(crate) fn asked(
        configuration: &Configuration,
        given: Conditions,
        detect_within: Option<Span>,
    ) -> Result<Self, String> {
        given.check()?;
        let mut check = Self {
            given,
            varied: String::new(),
            is_about_news: false,
            points: Vec::new(),
            detect_within,
            evidence: Evidence::MistakesOnly,
            setups: Vec::new(),
            pools: Vec::new(),
            findings: Findings::default(),
            outcomes: Vec::new(),
            results: Vec::new(),
        };
        let mut all: Vec<&Configuration> = [configuration]
            .into_iter()
            .chain(configuration.other_pool())
            .collect();
        if configuration.system.name.contains("WAN") {
            all.reverse();
        }
        let mut later = Vec::new();
        for configuration in &all {
            let variants = variants(configuration, given, check.haste());
            if check.points.is_empty() {
                variants.varied.clone_into(&mut check.varied);
            }
            let name = match configuration.system.name.contains("WAN") {
                _ if all.len() == 1 => "",
                true => "WAN pool",
                false => "LAN pool",
            };
            let yours = variants.yours.map(|yours| check.add(yours));
            check.pools.push(PoolPlan {
                name: name.to_owned(),
                value: variants.value,
                yours: yours.as_ref().ok().copied(),
                refusal: yours.err(),
                is_mended: variants.is_mended,
                ..PoolPlan::default()
            });
            let findings = &mut check.findings;
            findings.pools.push(variants.findings);
            let failures = configuration
                .failures()
                .into_iter()
                .map(|failure| failure.warning);
            add_new(&mut findings.failures, failures);
            add_new(&mut findings.cautions, configuration.cautions());
            later.push((variants.default, variants.candidates.into_iter()));
        }
        for (pool, (default, _)) in later.iter_mut().enumerate() {
            check.pools[pool].default = default.take().map(|default| check.add(default));
        }
        // Pools take turns, so that one that needs no advice costs few runs.
        while later.iter().any(|(_, candidates)| candidates.len() > 0) {
            for (pool, (_, candidates)) in later.iter_mut().enumerate() {
                let point = candidates.next().map(|candidate| check.add(candidate));
                check.pools[pool].candidates.extend(point);
            }
        }
        // The defaults have a model even if the user's values have none.
        let usual = Setup::of(&Values::defaults(configuration), given).map(|setup| setup.model);
        check.is_about_news = matches!(usual, Ok(Model::Room(room)) if room.probes.is_none());
        if !check.setups.is_empty() {
            check.evidence = vendors::evidence(&Values::of(configuration, &[]));
        }
        Ok(check)
    }

    /// Adds a point; returns its place.
    fn add(&mut self, variant: Variant) -> usize {
        let (protocol, round) = match &variant.setup.model {
            Model::Room(room) => (room.protocol.clone(), room.round),
            // The playground has only a likeness of the other models.
            model => {
                let patience = (model.guess(self.given).0.clamp(0.0, 1e5) * 1e3).round();
                (
                    format!(
                        "mail over phi deadline pause-ms {}",
                        (patience + 1e3).min(1e8)
                    ),
                    1_000,
                )
            }
        };
        self.points.push(Point {
            value: variant.value,
            protocol,
            round,
            is_low: false,
        });
        self.setups.push(variant.setup);
        self.findings.changes.push(variant.changes);
        self.points.len() - 1
    }
}

/// Adds the items that a list does not have yet.
pub(super) fn add_new<T: PartialEq>(list: &mut Vec<T>, items: impl IntoIterator<Item = T>) {
    for item in items {
        if !list.contains(&item) {
            list.push(item);
        }
    }
}
