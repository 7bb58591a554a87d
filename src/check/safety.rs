//! "Is my setting safe?": many runs with the settings of a configuration and with values near them, in which nodes crash, pause or are cut off.
//!
//! The results are the [measures](crate::analysis::measures) of these runs.

use serde::{Deserialize, Serialize};

use crate::analysis::measures::MeasureId;
use crate::base::rng::Seed;
use crate::base::sort;
use crate::base::time::{SimTime, Span};

use crate::analysis::detection::Absences;
use crate::analysis::measures::Values;
use crate::base::english::capital;
use crate::check::systems::{Configuration, write_time};
use crate::experiments::job::JobSpec;
use crate::scenario::file::ScenarioFile;
use crate::scenario::scheduled_run::ScheduledRun;

use estimates::Figure;
pub use estimates::Figures;
pub use question::{LINK, Question};

mod answer;
mod estimates;
mod points;
mod question;

/// The runs for each value.
pub const RUNS: u64 = 100;
/// What happens in them, again and again, if nodes watch each other.
const TROUBLES: [Fault; 10] = {
    use Fault::{Crash, CutOff, Pause, Split};
    [
        Pause, Crash, Pause, Crash, CutOff, Pause, Crash, Pause, Crash, Split,
    ]
};
/// The longest that a run waits for a crash to be noticed by all, in rounds.
const PATIENCE: u64 = 300;
/// The length of a split in rounds.
const SPLIT: u64 = 60;
/// The number of rounds after a pause in which the node can still be declared dead, and after a message in which it can still arrive.
const AFTERMATH: u64 = 10;
/// The most work of a run, for each node and for each pair of nodes. Runs with the defaults of any system need less than a tenth of it.
const WORK_MAX: (u64, u64) = (50_000, 5_000);

/// What the answer depends on beside the settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Conditions {
    /// The number of nodes.
    pub nodes: u32,
    /// The mean time that a message takes.
    pub latency: Span,
    /// The share of messages that are lost, in parts per million.
    pub loss: u32,
    /// The longest pause of a node, such as a garbage collection.
    pub pause: Span,
}

impl Conditions {
    /// The bounds of the number of nodes.
    pub const NODES: std::ops::RangeInclusive<u32> = 3..=500;

    /// Refuses circumstances that cannot be simulated, in one sentence.
    pub(crate) fn check(&self) -> Result<(), String> {
        if !Self::NODES.contains(&self.nodes) {
            let (least, most) = (Self::NODES.start(), Self::NODES.end());
            let nodes = self.nodes;
            return Err(format!(
                "the number of nodes is {nodes}; it can be {least} to {most}"
            ));
        }
        let (latency, pause) = (Span::from_secs(10), Span::from_secs(3_600));
        if self.latency > latency || self.pause > pause {
            return Err(format!(
                "a message can take up to {latency}, and a node can pause for up to {pause}"
            ));
        }
        if self.loss >= 1_000_000 {
            return Err(
                "no setting helps if all messages are lost; choose a loss below 100%".to_owned(),
            );
        }
        Ok(())
    }
}

impl Default for Conditions {
    /// Twenty nodes in a data centre, none of which pauses for longer than two seconds.
    fn default() -> Self {
        Self {
            nodes: 20,
            latency: Span::from_millis(1),
            loss: 0,
            pause: Span::from_secs(2),
        }
    }
}

/// The settings of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Point {
    /// The value of the varied setting, as it is written in a configuration.
    pub value: String,
    /// The arguments of the command `protocol`.
    pub protocol: String,
    /// The length of a round in milliseconds.
    pub round: u64,
    /// Whether the value is below half of the default. Such values are compared, but never recommended.
    pub is_low: bool,
}

/// What happens in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Fault {
    /// A node crashes.
    Crash,
    /// A node pauses, and goes on.
    Pause,
    /// A node loses its connection to all others.
    CutOff,
    /// The nodes are split into two halves for some time.
    Split,
    /// A tenth of the nodes crash, and all others have news at once.
    Outage,
}

/// A check of settings: a job that any worker can compute.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SafetyCheck {
    /// The circumstances.
    pub given: Conditions,
    /// The name of the varied setting; empty if the system has none that matters.
    pub varied: String,
    /// Whether nodes only spread news, and do not watch each other.
    pub is_about_news: bool,
    /// The values to compare; the first is that of the configuration.
    pub points: Vec<Point>,
    /// The results so far, by value.
    #[serde(skip)]
    outcomes: Vec<Vec<SafetyOutcome>>,
}

/// The result of a run.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct SafetyOutcome {
    trouble: Fault,
    values: Values,
    /// The microseconds until a node that was cut off declared another one dead.
    gave_up: Option<u64>,
    /// Whether the run was stopped at [`WORK_MAX`].
    #[serde(default)]
    is_unfinished: bool,
}

impl SafetyCheck {
    /// Returns the check of a configuration.
    ///
    /// # Errors
    /// One sentence if the simulation cannot have a value.
    pub fn new(configuration: &Configuration, given: Conditions) -> Result<Self, String> {
        given.check()?;
        let (varied, points) = points::of(configuration)?;
        let choice = points::read(&points[0].protocol)?;
        Ok(Self {
            given,
            varied,
            is_about_news: !choice.about_membership().keeps_watch,
            outcomes: vec![Vec::new(); points.len()],
            points,
        })
    }

    /// Returns the commands of a run, and the time of the trouble in milliseconds.
    fn scene(&self, point: usize, trouble: Fault, nth: u64) -> (String, u64) {
        let (given, nodes) = (self.given, self.given.nodes);
        let (protocol, round) = (&self.points[point].protocol, self.points[point].round);
        let seed = Seed(1).nth(nth);
        let latency = given.latency.as_micros();
        let port = 8_001 + seed.0 % u64::from(nodes);
        // Rounds have settled, and the moment within a round differs from run to run.
        let settled = round * 10 + round * (nth % RUNS) / RUNS;
        let what = match trouble {
            Fault::Crash => format!("kill {port}"),
            Fault::CutOff => format!("isolate {port}"),
            Fault::Split => {
                let (half, last) = (8_000 + nodes / 2, 8_000 + nodes);
                let (next, end) = (half + 1, settled + round * SPLIT);
                format!("partition 8001..{half} | {next}..{last}\nat {end}ms heal")
            }
            Fault::Outage => format!(
                "kill 8001..{}\nat {settled}ms book {}..{} \"News\"",
                8_000 + self.crashed(),
                8_001 + self.crashed(),
                8_000 + nodes
            ),
            Fault::Pause => format!(
                "freeze {port}\nat {}ms thaw {port}",
                settled + given.pause.as_micros() / 1_000
            ),
        };
        let text = format!(
            "seed {}\nlatency uniform {}us..{}us\nloss {}%\nset gossip {round}ms\nset topology complete\nprotocol {protocol}\nnew {nodes}\nat {settled}ms {what}\n",
            seed.0,
            latency / 2,
            latency + latency / 2,
            f64::from(given.loss) / 1e4,
        );
        (text, settled)
    }

    /// Returns the number of nodes that crash at once in an outage.
    fn crashed(&self) -> u32 {
        (self.given.nodes / 10).max(1)
    }

    /// Returns a scenario that begins shortly before the trouble in one of the runs, if possible one with a false alarm.
    #[must_use]
    pub fn example(&self, point: usize, trouble: Fault) -> String {
        let mut of_kind = (0..RUNS).filter(|nth| self.place(*nth).1 == trouble);
        let is_false = |nth: &u64| {
            let outcome = self.outcomes[point].get(*nth as usize);
            outcome.is_some_and(SafetyOutcome::is_harmful)
        };
        let first = of_kind.clone().find(is_false).or(of_kind.next());
        let (text, at) = self.scene(point, trouble, first.unwrap_or_default());
        let what = match trouble {
            Fault::Crash => "a node crashes",
            Fault::Pause => "a node pauses",
            Fault::CutOff => "a node is cut off",
            Fault::Split => "the room is split",
            Fault::Outage => "a tenth of the nodes crash",
        };
        let with = match &*self.varied {
            "" => String::new(),
            name => format!("With {name} {}, ", self.points[point].value),
        };
        let sentence = capital(&format!("{with}{what} at {}.", write_time(at as f64)));
        let start = at.saturating_sub(self.points[point].round);
        format!("# One run of a check\n#\n# {sentence}\n\n{text}run {start}ms\n")
    }

    /// Returns the places of the values in ascending order.
    #[must_use]
    pub fn in_order(&self) -> Vec<usize> {
        let mut all: Vec<usize> = (0..self.points.len()).collect();
        sort::sort_by_key(&mut all, |at| {
            let words = self.points[*at].protocol.split(' ');
            let numbers: Vec<u64> = words.filter_map(|word| word.parse().ok()).collect();
            (numbers, self.points[*at].round)
        });
        all
    }

    /// Returns the value, the kind and the number of a run. The runs of the configuration come first.
    fn place(&self, number: u64) -> (usize, Fault, u64) {
        let nth = number % RUNS;
        let trouble = match self.is_about_news {
            true => Fault::Outage,
            false => TROUBLES[(nth % TROUBLES.len() as u64) as usize],
        };
        ((number / RUNS) as usize, trouble, nth)
    }

    /// Returns the number of runs in all.
    #[must_use]
    pub fn runs(&self) -> u64 {
        RUNS * self.points.len() as u64
    }

    /// Returns whether a run of the configuration needed too much work. That ends the check.
    pub(crate) fn is_abandoned(&self) -> bool {
        self.outcomes[0].iter().any(|outcome| outcome.is_unfinished)
    }

    /// Returns the figures for a value, from the runs so far.
    #[must_use]
    pub fn figures(&self, point: usize) -> Figures {
        Figures::of(&self.outcomes[point], self.given.nodes)
    }

    /// Returns the value to recommend: among those that are surely safe, the one that finds crashes soonest, or sends the fewest messages.
    /// It leaves a margin: the next lower value is safe too, unless only the highest one is.
    fn recommended(&self) -> Option<usize> {
        let order = self.in_order();
        let figures: Vec<Figures> = order.iter().map(|at| self.figures(*at)).collect();
        let is_good = |at: &usize| figures[*at].is_surely_safe() && !self.points[order[*at]].is_low;
        let with_margin = (1..order.len()).filter(|at| figures[at - 1].is_safe() && is_good(at));
        let cost = |at: &usize| figures[*at].estimate(self.cost()).middle;
        let best = with_margin.min_by(|one, other| cost(one).total_cmp(&cost(other)));
        let highest = order.len().checked_sub(1).filter(is_good);
        best.or(highest).map(|at| order[at])
    }

    /// Returns the figure that should be low as long as a setting is safe.
    fn cost(&self) -> Figure {
        match self.is_about_news {
            true => Figure::MessageRate,
            false => Figure::FirstDetection,
        }
    }
}

/// A run in progress.
#[derive(Debug)]
pub struct SafetyTrial {
    trouble: Fault,
    scheduled: ScheduledRun,
    absences: Absences,
    /// The time of the trouble.
    at: SimTime,
    /// The length of [`PATIENCE`] rounds.
    patience: Span,
}

impl JobSpec for SafetyCheck {
    const KIND: &'static str = "safety";
    type Piece = SafetyTrial;
    type Outcome = SafetyOutcome;

    fn order(&self) -> String {
        serde_json::to_string(self).expect("BUG: an order is numbers and texts")
    }

    fn ordered(order: &str) -> Result<Self, String> {
        let mut safety: Self = serde_json::from_str(order).map_err(|why| why.to_string())?;
        safety.outcomes = vec![Vec::new(); safety.points.len()];
        Ok(safety)
    }

    fn needs(&self, number: u64) -> bool {
        number < self.runs() && !self.is_abandoned()
    }

    fn begin(&self, number: u64) -> SafetyTrial {
        let (point, trouble, nth) = self.place(number);
        let (text, at) = self.scene(point, trouble, nth);
        let round = self.points[point].round;
        let lasts = match trouble {
            Fault::Pause => self.given.pause.as_micros() / 1_000 + round * AFTERMATH,
            Fault::Split => round * (SPLIT + PATIENCE),
            Fault::Crash | Fault::CutOff => round * PATIENCE,
            Fault::Outage => round * AFTERMATH,
        };
        let script = ScenarioFile::parse(&format!("{text}run {}ms\n", at + lasts));
        let scheduled = script.and_then(|script| script.begin(None, &[]));
        SafetyTrial {
            trouble,
            scheduled: scheduled.expect("BUG: a scene is a scenario"),
            absences: Absences::default(),
            at: SimTime::from_micros(at * 1_000),
            patience: Span::from_millis(round * PATIENCE),
        }
    }

    fn go_on(&self, trial: &mut SafetyTrial) -> Option<SafetyOutcome> {
        /// The work between two checks of whether the trial is over. It decides where a trial ends, so it is part of the results.
        const WORK_PER_CHECK: u64 = 2_000;
        let (trouble, at, patience) = (trial.trouble, trial.at, trial.patience);
        let (scheduled, absences) = (&mut trial.scheduled, &mut trial.absences);
        let done = scheduled.finish_within(Span::MAX, WORK_PER_CHECK);
        let is_done = done.expect("BUG: the commands of a scene fit its room");
        let run = &scheduled.simulation;
        absences.read(run);
        // Nodes that have just started may not have heard from all others yet.
        absences.forget_alarms_before(at);
        let values = Values::of(run, absences, None);
        let gave_up = absences.false_deaths().first();
        let gave_up = gave_up.filter(|_| trouble == Fault::CutOff);
        let is_over = match trouble {
            Fault::Crash => values.value(MeasureId::AllDetected).is_some(),
            Fault::Split => values.value(MeasureId::Healed).is_some(),
            Fault::CutOff => gave_up.is_some(),
            // The rest of a very long pause tells nothing new.
            Fault::Pause => {
                run.now().since(at) > patience && values.value(MeasureId::FirstDetection).is_some()
            }
            Fault::Outage => false,
        };
        let nodes = u64::from(self.given.nodes);
        let is_too_much = scheduled.work() > nodes * (WORK_MAX.0 + nodes * WORK_MAX.1);
        (is_done || is_over || is_too_much).then(|| SafetyOutcome {
            is_unfinished: !is_done && !is_over,
            trouble,
            values,
            gave_up: gave_up.map(|end| (*end).max(at).since(at).as_micros()),
        })
    }

    fn take(&mut self, outcome: SafetyOutcome) {
        let done: usize = self.outcomes.iter().map(Vec::len).sum();
        let (point, ..) = self.place(done as u64);
        self.outcomes[point].push(outcome);
    }
}

#[cfg(test)]
mod tests;
