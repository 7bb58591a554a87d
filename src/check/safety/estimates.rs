//! Figures with their margins of error, from the outcomes of many runs.

use super::{Fault, SafetyOutcome};
use crate::base::sort;
use crate::experiments::sweep::share;

/// The number of standard deviations on each side that contain 95% of a normal distribution.
const SPREAD: f64 = 1.96;
/// The most runs with a wrong death or a missed message, as a share, that a recommended value may have.
const RISK: f64 = 0.05;

/// A value, and the interval in which the true one lies with a probability of 95%.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Interval {
    /// The lower end.
    pub low: f64,
    /// The estimate.
    pub middle: f64,
    /// The upper end.
    pub high: f64,
}

impl Interval {
    /// Returns the median of values, with the interval that their order gives.
    fn median(mut values: Vec<f64>) -> Self {
        sort::sort_by(&mut values, f64::total_cmp);
        let Some(last) = values.len().checked_sub(1) else {
            return Self::default();
        };
        let count = values.len() as f64;
        let off = SPREAD * count.sqrt() / 2.0;
        let at = |rank: f64| values[(rank.max(0.0) as usize).min(last)];
        Self {
            low: at(count / 2.0 - off),
            middle: (values[last / 2] + values[values.len() / 2]) / 2.0,
            high: at((count / 2.0 + off).ceil()),
        }
    }

    /// Returns a share.
    fn share(hits: usize, all: usize) -> Self {
        let (middle, [low, high]) = share(hits as u64, all as u64);
        Self { low, middle, high }
    }

    /// Returns the rate of rare events, with the interval of Byar.
    fn rate(events: f64, exposure: f64) -> Self {
        let bound = |count: f64, off: f64| match count {
            0.0 => 0.0,
            count => count * (1.0 - 1.0 / (9.0 * count) + off / (3.0 * count.sqrt())).powi(3),
        };
        let exposure = exposure.max(f64::MIN_POSITIVE);
        Self {
            low: bound(events, -SPREAD).max(0.0) / exposure,
            middle: events / exposure,
            high: bound(events + 1.0, SPREAD) / exposure,
        }
    }
}

/// The figures for one value of a setting.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Figures {
    /// The number of runs.
    pub runs: usize,
    /// The number of pauses after which the node had been declared dead, or of messages that did not reach everyone; and of all.
    pub harmed: (usize, usize),
    /// The number of splits that did not heal, and of all.
    pub splits: (usize, usize),
    /// The number of runs with a false alarm or a missed message, and of all in which none was to be expected.
    wrong: (usize, usize),
    /// Whether the runs prove nothing: one was unfinished, or crashes made no difference to what nodes think.
    pub(super) is_inconclusive: bool,
    /// The estimates by their names in `--json`.
    pub estimates: Vec<(&'static str, Interval)>,
}

impl SafetyOutcome {
    /// Returns whether a living node was declared dead for a pause or for no reason, or a message did not reach everyone.
    pub(super) fn is_harmful(&self) -> bool {
        let has = |name| self.values.get(name) > Some(0);
        match self.trouble {
            Fault::Pause => has("first_detection_s") || has("false_alarms_per_node_hour"),
            Fault::Crash => has("false_alarms_per_node_hour"),
            Fault::Outage => has("missing_news"),
            Fault::CutOff | Fault::Split => false,
        }
    }
}

/// Returns how many outcomes are like that, and the number of all.
fn count<'a>(
    all: impl Iterator<Item = &'a SafetyOutcome>,
    is_so: impl Fn(&SafetyOutcome) -> bool,
) -> (usize, usize) {
    all.fold((0, 0), |(some, all), outcome| {
        (some + usize::from(is_so(outcome)), all + 1)
    })
}

impl Figures {
    pub(super) fn of(all: &[SafetyOutcome], nodes: u32) -> Self {
        let of = |trouble| all.iter().filter(move |outcome| outcome.trouble == trouble);
        let is_about_news = of(Fault::Outage).next().is_some();
        let risky = of(Fault::Pause).chain(of(Fault::Outage));
        let harmed = count(risky, SafetyOutcome::is_harmful);
        let share = Interval::share(harmed.0, harmed.1);
        let median = |values: &mut dyn Iterator<Item = Option<u64>>| {
            Interval::median(values.flatten().map(|value| value as f64 / 1e6).collect())
        };
        let measured = |trouble, name| median(&mut of(trouble).map(|one| one.values.get(name)));
        let every = |name| median(&mut all.iter().map(|one| one.values.get(name)));
        let number =
            |one: &SafetyOutcome, name| one.values.get(name).unwrap_or_default() as f64 / 1e6;
        let hours = |one: &SafetyOutcome| number(one, "time_s") * f64::from(nodes) / 3_600.0;
        let alarms = |one| (number(one, "false_alarms_per_node_hour") * hours(one)).round();
        let of_crash = |name| measured(Fault::Crash, name);
        let gave_up = median(&mut all.iter().map(|one| one.gave_up));
        // False alarms in other runs have a known cause.
        let crashes = || of(Fault::Crash);
        let rate = Interval::rate(crashes().map(alarms).sum(), crashes().map(hours).sum());
        let own = match is_about_news {
            true => vec![
                ("heard_by_all_s", every("heard_by_all_s")),
                ("messages_missed", share),
                ("repeats_per_news", every("repeats_per_news")),
                ("bytes_per_node_s", every("bytes_per_node_s")),
            ],
            false => vec![
                ("first_detection_s", of_crash("first_detection_s")),
                ("all_detected_s", of_crash("all_detected_s")),
                ("cut_off_gives_up_s", gave_up),
                ("healed_after_split_s", measured(Fault::Split, "healed_s")),
                ("declared_dead_after_pause", share),
                ("false_alarms_per_node_hour", rate),
            ],
        };
        let messages = ("messages_per_node_s", every("messages_per_node_s"));
        let is_calm = |one: &&SafetyOutcome| !matches!(one.trouble, Fault::CutOff | Fault::Split);
        let is_open = |one: &SafetyOutcome| one.values.get("healed_s").is_none();
        let is_blind = crashes().next().is_some() && of_crash("first_detection_s").middle == 0.0;
        Self {
            runs: all.len(),
            is_inconclusive: is_blind || all.iter().any(|one| one.is_unfinished),
            harmed,
            splits: count(of(Fault::Split), is_open),
            wrong: count(all.iter().filter(is_calm), SafetyOutcome::is_harmful),
            estimates: own.into_iter().chain([messages]).collect(),
        }
    }

    /// Returns an estimate by its name; zero without runs.
    #[must_use]
    pub fn get(&self, name: &str) -> Interval {
        let found = self.estimates.iter().find(|(own, _)| *own == name);
        found.map(|(_, estimate)| *estimate).unwrap_or_default()
    }

    /// Returns whether no living node was declared dead although crashed ones were, or every message reached everyone.
    #[must_use]
    pub fn is_safe(&self) -> bool {
        self.runs > 0 && !self.has_failed() && !self.is_inconclusive
    }

    /// Returns whether a run had a false alarm or a missed message.
    pub(super) fn has_failed(&self) -> bool {
        self.wrong.0 > 0
    }

    /// Returns whether that is more than luck: the upper end of the 95% interval is low too.
    pub(super) fn is_surely_safe(&self) -> bool {
        self.is_safe() && Interval::share(self.wrong.0, self.wrong.1).high < RISK
    }
}
