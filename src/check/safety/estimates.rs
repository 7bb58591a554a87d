//! Figures with their margins of error, from the outcomes of many runs.

use super::{Fault, SafetyOutcome};
use crate::analysis::measures::MeasureId;
use crate::base::stats::Interval;

/// The most runs with a wrong death or a missed message, as a share, that a recommended value may have.
const RISK: f64 = 0.05;

/// A figure of a check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Figure {
    HeardByAll,
    MessagesMissed,
    RepeatsPerNews,
    ByteRate,
    FirstDetection,
    AllDetected,
    CutOffGivesUp,
    HealedAfterSplit,
    DeadAfterPause,
    FalseAlarms,
    MessageRate,
}

impl Figure {
    /// Returns its name in `--json`.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::HeardByAll => "heard_by_all_s",
            Self::MessagesMissed => "messages_missed",
            Self::RepeatsPerNews => "repeats_per_news",
            Self::ByteRate => "bytes_per_node_s",
            Self::FirstDetection => "first_detection_s",
            Self::AllDetected => "all_detected_s",
            Self::CutOffGivesUp => "cut_off_gives_up_s",
            Self::HealedAfterSplit => "healed_after_split_s",
            Self::DeadAfterPause => "declared_dead_after_pause",
            Self::FalseAlarms => "false_alarms_per_node_hour",
            Self::MessageRate => "messages_per_node_s",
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
        let has = |id| self.values.value(id) > Some(0);
        match self.trouble {
            Fault::Pause => has(MeasureId::FirstDetection) || has(MeasureId::FalseAlarms),
            Fault::Crash => has(MeasureId::FalseAlarms),
            Fault::Outage => has(MeasureId::MissingNews),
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
        let measured = |trouble, id| median(&mut of(trouble).map(|one| one.values.value(id)));
        let every = |id| median(&mut all.iter().map(|one| one.values.value(id)));
        let number =
            |one: &SafetyOutcome, id| one.values.value(id).unwrap_or_default() as f64 / 1e6;
        let hours = |one: &SafetyOutcome| number(one, MeasureId::Time) * f64::from(nodes) / 3_600.0;
        let alarms = |one| (number(one, MeasureId::FalseAlarms) * hours(one)).round();
        let of_crash = |id| measured(Fault::Crash, id);
        let gave_up = median(&mut all.iter().map(|one| one.gave_up));
        // False alarms in other runs have a known cause.
        let crashes = || of(Fault::Crash);
        let rate = Interval::rate(crashes().map(alarms).sum(), crashes().map(hours).sum());
        let own = match is_about_news {
            true => vec![
                (Figure::HeardByAll, every(MeasureId::HeardByAll)),
                (Figure::MessagesMissed, share),
                (Figure::RepeatsPerNews, every(MeasureId::RepeatsPerNews)),
                (Figure::ByteRate, every(MeasureId::ByteRate)),
            ],
            false => vec![
                (Figure::FirstDetection, of_crash(MeasureId::FirstDetection)),
                (Figure::AllDetected, of_crash(MeasureId::AllDetected)),
                (Figure::CutOffGivesUp, gave_up),
                (
                    Figure::HealedAfterSplit,
                    measured(Fault::Split, MeasureId::Healed),
                ),
                (Figure::DeadAfterPause, share),
                (Figure::FalseAlarms, rate),
            ],
        };
        let messages = (Figure::MessageRate, every(MeasureId::MessageRate));
        let is_calm = |one: &&SafetyOutcome| !matches!(one.trouble, Fault::CutOff | Fault::Split);
        let is_open = |one: &SafetyOutcome| one.values.value(MeasureId::Healed).is_none();
        let is_blind =
            crashes().next().is_some() && of_crash(MeasureId::FirstDetection).middle == 0.0;
        Self {
            runs: all.len(),
            is_inconclusive: is_blind || all.iter().any(|one| one.is_unfinished),
            harmed,
            splits: count(of(Fault::Split), is_open),
            wrong: count(all.iter().filter(is_calm), SafetyOutcome::is_harmful),
            estimates: (own.into_iter().chain([messages]))
                .map(|(figure, estimate)| (figure.name(), estimate))
                .collect(),
        }
    }

    /// Returns the estimate of a figure; zero without runs.
    pub(crate) fn estimate(&self, figure: Figure) -> Interval {
        self.get(figure.name())
    }

    /// Returns an estimate by its name in `--json`; zero without runs.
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
