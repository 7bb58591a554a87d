//! The measures of a run, in one table: sweeps, `--json`, the comparison of two runs, the charts and the check of settings read it.
//!
//! Values are whole numbers, so that they are the same on every computer.

use serde::{Deserialize, Serialize};

use crate::analysis::detection::{self, Absences, Detection, Stage, by_when};
use crate::analysis::news::{Audience, News};
use crate::base::english::grouped;
use crate::base::sort;
use crate::base::time::{SimTime, Span, elapsed};
use crate::simulation::Simulation;

pub(crate) mod own;

/// A quantity that every run has, or has in some rooms.
#[derive(Clone, Copy)]
pub(crate) struct Measure {
    /// Its name, as the column of a table: `agreed_s`.
    pub name: &'static str,
    /// Its name on the page.
    pub label: &'static str,
    /// A description.
    pub is: &'static str,
    /// The unit of its values.
    pub unit: Unit,
    /// Whether only runs with failure detection have it.
    pub is_about_failures: bool,
    id: MeasureId,
    of: fn(&Observed<'_>) -> Option<u64>,
}

/// The identity of a measure, which is also its index in [`MEASURES`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MeasureId {
    Agreed,
    Messages,
    Bytes,
    Coverage,
    Refused,
    Time,
    FalseAlarms,
    FalseSuspicions,
    WorstAccuser,
    FirstDetection,
    HalfDetected,
    AllDetected,
    Healed,
    MissingNews,
    HeardByAll,
    RepeatsPerNews,
    MessageRate,
    ByteRate,
    LastChange,
    TimeToAgree,
    MessagesToAgree,
    Heard,
    GuessError,
    Connected,
    DegreeSpread,
}

/// The unit of a measure. All except counts are in millionths.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Unit {
    /// Things.
    Count,
    /// A share, from 0 to 1.
    Share,
    /// Simulated seconds.
    Seconds,
    /// A ratio or a rate.
    Rate,
}

/// A run, and what its log says about failures.
struct Observed<'a> {
    run: &'a Simulation,
    absences: &'a Absences,
    detects_failures: bool,
    /// `None` without failures or without failure detection.
    detection: Option<Detection>,
    refused: Option<u64>,
}

/// The number of measures.
const COUNT: usize = 25;

/// All measures. Programs depend on the names and the order; new ones come last.
#[rustfmt::skip]
pub(crate) const MEASURES: [Measure; COUNT] = [
    measure(MeasureId::Agreed, "agreed_s", "Clock when everyone agreed", Unit::Seconds,
        "the time at which every node knew every newest favourite, or had the right answer to the question of its script; \
        it counts from 0 s, idle time included",
        |of| of.run.agreed_at().map(SimTime::as_micros)),
    measure(MeasureId::Messages, "messages", "Messages in the whole run", Unit::Count,
        "the number of messages sent from 0 s to the end of the run, also while nothing was new",
        |of| Some(of.run.network().tally().sent)),
    measure(MeasureId::Bytes, "bytes", "Bytes in the whole run", Unit::Count,
        "the bytes of all messages sent, as JSON without headers",
        |of| Some(of.run.network().tally_of_bytes().sent)),
    measure(MeasureId::Coverage, "coverage", "Favourites known", Unit::Share,
        "the share of all newest favourites known at the end; for a script with a question, of the nodes that are right, or agree",
        |of| Some(of.run.right_ppm().into())),
    measure(MeasureId::Refused, "refused", "Refused commands", Unit::Count,
        "the number of commands that failed when their time came; above 0, this is not the run that the file describes",
        |of| of.refused),
    measure(MeasureId::Time, "time_s", "Length of the run", Unit::Seconds,
        "the length of the run in simulated seconds",
        |of| Some(of.run.now().as_micros())),
    about_failures(MeasureId::FalseAlarms, "false_alarms_per_node_hour", "False deaths per node and hour", Unit::Rate,
        "how often a node declared a running one dead by itself, per node and simulated hour",
        |of| of.per_node(of.absences.false_deaths().len() as u64, HOUR)),
    about_failures(MeasureId::FalseSuspicions, "false_suspicions_per_node_hour", "False suspicions per node and hour", Unit::Rate,
        "how often a node suspected a running one by itself, per node and simulated hour",
        |of| of.per_node((of.absences.alarms().len() - of.absences.false_deaths().len()) as u64, HOUR)),
    about_failures(MeasureId::WorstAccuser, "worst_accuser", "Share of the worst accuser", Unit::Share,
        "the share of all false alarms and suspicions that a single node raised: if it is high, that node has the problem",
        worst_accuser),
    about_failures(MeasureId::FirstDetection, "first_detection_s", "Time until the first notices a crash", Unit::Seconds,
        "the time until a node declared a crashed, frozen or isolated one dead; with several failures, the median",
        |of| of.noticed(0)),
    about_failures(MeasureId::HalfDetected, "half_detected_s", "Time until half have noticed a crash", Unit::Seconds,
        "the time until half of the nodes had declared a crashed, frozen or isolated one dead",
        |of| of.noticed(50)),
    about_failures(MeasureId::AllDetected, "all_detected_s", "Time until all have noticed a crash", Unit::Seconds,
        "the time until all nodes had declared a crashed, frozen or isolated one dead",
        |of| of.noticed(100)),
    measure(MeasureId::Healed, "healed_s", "Time to recover after a heal", Unit::Seconds,
        "the time from the last heal until all nodes thought all others alive; without failure detection, until they agreed",
        healed),
    measure(MeasureId::MissingNews, "missing_news", "Favourites missing", Unit::Count,
        "the number of newest favourites that nodes did not know at the end, added up over all nodes",
        |of| { let (known, all) = of.run.coverage().pairs(); of.run.script_question().is_none().then_some(all - known) }),
    measure(MeasureId::HeardByAll, "heard_by_all_s", "Median time from first telling to all", Unit::Seconds,
        "the median time from the first message about a favourite until all knew it; news that never reached everyone is left out",
        |of| of.run.coverage().latency().map(|(median, _)| median.as_micros())),
    measure(MeasureId::RepeatsPerNews, "repeats_per_news", "Repeats per news in the whole run", Unit::Rate,
        "the number of messages that told a node nothing new, for each that did, from 0 s on; it grows while nothing is new",
        |of| { let point = of.run.point(); ratio(point.repeats, 1_000_000, point.new.into()) }),
    measure(MeasureId::MessageRate, "messages_per_node_s", "Messages per node and second", Unit::Rate,
        "the messages that a node sent in a simulated second, on average over the whole run and all nodes, also dead and late ones",
        |of| of.per_node(of.run.network().tally().sent, SECOND)),
    measure(MeasureId::ByteRate, "bytes_per_node_s", "Bytes per node and second", Unit::Rate,
        "the bytes that a node sent in a simulated second, as JSON without headers",
        |of| of.per_node(of.run.network().tally_of_bytes().sent, SECOND)),
    measure(MeasureId::LastChange, "last_change_s", "Clock at the last change", Unit::Seconds,
        "the time of the last change that the nodes had to agree on, such as a new favourite, a newcomer or a heal",
        |of| Some(of.run.changed_at().as_micros())),
    measure(MeasureId::TimeToAgree, "time_to_agree_s", "Time from last change to agreement", Unit::Seconds,
        "the time from the last change, such as a new favourite, a newcomer or a heal, until everyone agreed",
        |of| Some(of.run.effort()?.time.as_micros())),
    measure(MeasureId::MessagesToAgree, "messages_to_agree", "Messages from last change to agreement", Unit::Count,
        "all messages, about any book, that were sent from the last change until everyone agreed",
        |of| Some(of.run.effort()?.messages)),
    measure(MeasureId::Heard, "heard", "Nodes that heard the latest book", Unit::Share,
        "the share of the living nodes that had heard, at the end, of the last favourite that a command gave to a node",
        |of| { let audience = Audience::of(of.run, News::last_changed(of.run)?)?; share(audience.heard, audience.alive) }),
    measure(MeasureId::GuessError, "guess_error", "Error of the worst guess", Unit::Share,
        "the distance of the worst guess from the true average at the end, as a share of that average",
        |of| own::guess_error_ppm(of.run)),
    measure(MeasureId::Connected, "connected", "Nodes that stay connected", Unit::Share,
        "the share of the running nodes in the largest group that their lists of peers hold together, at the end",
        |of| { let overlay = own::Overlay::of(of.run)?; share(overlay.connected, overlay.running) }),
    measure(MeasureId::DegreeSpread, "degree_spread", "Spread of the in-degrees", Unit::Count,
        "how many more nodes know the best-known node than know the least-known one, at the end",
        |of| own::Overlay::of(of.run).map(|overlay| overlay.spread() as u64)),
];

// Each measure stands at the index of its identity.
const _: () = {
    let mut at = 0;
    while at < COUNT {
        assert!(MEASURES[at].id as usize == at, "a measure is out of order");
        at += 1;
    }
};

/// Returns the measures in the terminal's output and in saved tables. The others suit only some rooms, and the page offers them there.
pub(crate) fn in_output() -> impl Iterator<Item = &'static Measure> {
    MEASURES[..MeasureId::Heard as usize].iter()
}

const SECOND: Span = Span::from_secs(1);
const HOUR: Span = Span::from_secs(3_600);

const fn measure(
    id: MeasureId,
    name: &'static str,
    label: &'static str,
    unit: Unit,
    is: &'static str,
    of: fn(&Observed<'_>) -> Option<u64>,
) -> Measure {
    Measure {
        id,
        name,
        label,
        is,
        unit,
        is_about_failures: false,
        of,
    }
}

const fn about_failures(
    id: MeasureId,
    name: &'static str,
    label: &'static str,
    unit: Unit,
    is: &'static str,
    of: fn(&Observed<'_>) -> Option<u64>,
) -> Measure {
    Measure {
        is_about_failures: true,
        ..measure(id, name, label, unit, is, of)
    }
}

/// Returns `count * times / by`, rounded; `None` if that is a division by zero.
fn ratio(count: u64, times: u64, by: u128) -> Option<u64> {
    let all = u128::from(count) * u128::from(times) + by / 2;
    u64::try_from(all.checked_div(by)?).ok()
}

fn share(some: usize, all: usize) -> Option<u64> {
    ratio(some as u64, 1_000_000, all as u128)
}

impl Observed<'_> {
    /// Returns a count as a rate per node and period.
    fn per_node(&self, count: u64, per: Span) -> Option<u64> {
        let time = u128::from(self.run.now().as_micros());
        let nodes = self.run.members().len() as u128;
        ratio(count, per.as_micros() * 1_000_000, time * nodes)
    }

    /// Returns the median time until this percentage of the others had noticed a failure; for 0, until the first had.
    fn noticed(&self, percent: usize) -> Option<u64> {
        let failures = self.detection.as_ref()?.failures.iter();
        let times = failures.map(|failure| failure.times(Stage::Dead));
        let after = times.filter(|(_, all)| *all > 0).map(|times| {
            let after = match percent {
                0 => times.0.first().copied(),
                _ => by_when(&times, percent),
            };
            // A failure that was not noticed counts as the latest.
            after.map_or(u64::MAX, Span::as_micros)
        });
        let mut after: Vec<u64> = after.collect();
        sort::sort(&mut after);
        let middle = after.get(after.len().checked_sub(1)? / 2).copied();
        middle.filter(|after| *after < u64::MAX)
    }
}

fn worst_accuser(of: &Observed<'_>) -> Option<u64> {
    let alarms = of.absences.alarms();
    let (_, most) = detection::worst_accuser(alarms)?;
    ratio(most, 1_000_000, alarms.len() as u128)
}

fn healed(of: &Observed<'_>) -> Option<u64> {
    let (healed_at, whole_at) = of.absences.healing()?;
    let whole_at = if of.detects_failures {
        whole_at.filter(|_| of.absences.is_complete())
    } else {
        of.run.agreed_at()
    };
    Some(whole_at?.max(healed_at).since(healed_at).as_micros())
}

/// The values of all measures for a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Values([Option<u64>; COUNT]);

impl Values {
    /// Measures a run. `absences` has read its log, and `refused` is the number of commands that failed when their time
    /// came, if it is known.
    ///
    /// The values do not depend on when the log was read. If it dropped entries before they were read, those about failures are missing.
    #[must_use]
    pub(crate) fn of(run: &Simulation, absences: &Absences, refused: Option<usize>) -> Self {
        let detects_failures = run.detects_failures();
        let detection = || absences.detection(run);
        let observed = Observed {
            run,
            absences,
            detects_failures,
            detection: detects_failures.then(detection).flatten(),
            refused: refused.map(|refused| refused as u64),
        };
        let knows_failures = detects_failures && absences.is_complete();
        Self(std::array::from_fn(|at| {
            let is_there = knows_failures || !MEASURES[at].is_about_failures;
            is_there.then(|| (MEASURES[at].of)(&observed)).flatten()
        }))
    }

    /// Returns the value of a measure; `None` if the run has none.
    pub(crate) fn value(&self, measure: MeasureId) -> Option<u64> {
        self.0[measure as usize]
    }

    /// Returns the values in the order of [`MEASURES`].
    pub(crate) fn of_table(&self) -> [Option<u64>; COUNT] {
        self.0
    }

    /// Returns the measures of the output with their values.
    pub(crate) fn all(&self) -> impl Iterator<Item = (&'static Measure, Option<u64>)> {
        in_output().zip(self.0)
    }
}

/// Returns the measures that some of these runs have, with their values for people. Those about failures come first, then
/// those since the last change.
pub(crate) fn rows(runs: &[Values]) -> Vec<(&'static Measure, Vec<String>)> {
    let values = |at: usize| runs.iter().map(move |run| run.0[at]);
    let mut all: Vec<usize> = (0..in_output().count()).collect();
    all.retain(|at| values(*at).any(|value| value.is_some()));
    sort::sort_by_key(&mut all, |at| {
        (
            !MEASURES[*at].is_about_failures,
            *at < MeasureId::LastChange as usize,
        )
    });
    let row = |at: usize| {
        let written = |value: Option<u64>| {
            value.map_or("–".to_owned(), |value| MEASURES[at].unit.write(value))
        };
        (&MEASURES[at], values(at).map(written).collect())
    };
    all.into_iter().map(row).collect()
}

impl Unit {
    /// Formats a value for people.
    pub(crate) fn write(self, value: u64) -> String {
        let number = value as f64 / 1e6;
        match self {
            Self::Count => grouped(value),
            Self::Share => format!("{:.0}%", number * 100.0),
            Self::Seconds if number >= 100.0 => format!("{number:.0} s"),
            Self::Seconds => elapsed(Span::from_micros(value)),
            Self::Rate if number >= 10.0 || value == 0 => format!("{number:.0}"),
            Self::Rate => format!("{number:.2}"),
        }
    }
}

#[cfg(test)]
mod tests;
