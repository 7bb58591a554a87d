//! "Is my setting safe?": many runs with the settings of a configuration and with values near them, in which nodes crash, pause or are cut off.
//!
//! The results are the [measures](crate::views::measures) of these runs.

use serde::{Deserialize, Serialize};

use crate::base::order;
use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::protocol::ProtocolConfig;
use crate::session::performance::ScheduledRun;
use crate::session::pieces::JobSpec;
use crate::session::scenario::Script;

use crate::session::vendors::{Amount, Concept, Configuration, write_time};
use crate::views::detection::Absences;
use crate::views::measures::Values;
use crate::views::narration::capital;

pub use estimates::{Figures, Interval};
pub use question::{LINK, Question};

mod answer;
mod estimates;
mod question;

/// The runs for each value.
pub const RUNS: u64 = 100;
/// What happens in them, again and again, if nodes watch each other.
const TROUBLES: [Trouble; 10] = {
    use Trouble::{Crash, CutOff, Pause, Split};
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

/// What the answer depends on beside the settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Circumstances {
    /// The number of nodes.
    pub nodes: u32,
    /// The mean time that a message takes.
    pub latency: Span,
    /// The share of messages that are lost, in parts per million.
    pub loss: u32,
    /// The longest pause of a node, such as a garbage collection.
    pub pause: Span,
}

impl Circumstances {
    /// The bounds of the number of nodes.
    pub const NODES: std::ops::RangeInclusive<u32> = 3..=500;
}

impl Default for Circumstances {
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
pub enum Trouble {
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
pub struct Safety {
    /// The circumstances.
    pub given: Circumstances,
    /// The name of the varied setting; empty if the system has none that matters.
    pub varied: String,
    /// Whether nodes only spread news, and do not watch each other.
    pub is_about_news: bool,
    /// The values to compare; the first is that of the configuration.
    pub points: Vec<Point>,
    /// The results so far, by value.
    #[serde(skip)]
    outcomes: Vec<Vec<Outcome>>,
}

/// The result of a run.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Outcome {
    trouble: Trouble,
    values: Values,
    /// The microseconds until a node that was cut off declared another one dead.
    gave_up: Option<u64>,
}

/// The concepts that decide most about safety, the most important first.
const DECISIVE: [&str; 9] = [
    "suspicion-mult",
    "suspicion-time",
    "acceptable-pause",
    "failure-timeout",
    "phi-threshold",
    "phi-intervals",
    "probe-interval",
    "D",
    "active-view",
];

/// Factors for the default of a setting that give the values to compare.
const FACTORS: [f64; 8] = [0.25, 0.5, 0.75, 1.0, 1.5, 2.0, 3.0, 4.0];

impl Safety {
    /// Returns the check of a configuration.
    ///
    /// # Errors
    /// One sentence if the simulation cannot have a value.
    pub fn new(configuration: &Configuration, given: Circumstances) -> Result<Self, String> {
        if !Circumstances::NODES.contains(&given.nodes) {
            let (least, most) = (Circumstances::NODES.start(), Circumstances::NODES.end());
            return Err(format!(
                "the number of nodes is {}; it can be {least} to {most}",
                given.nodes
            ));
        }
        let (latency, pause) = (Span::from_secs(10), Span::from_secs(3_600));
        if given.latency > latency || given.pause > pause || given.loss > 1_000_000 {
            return Err(format!(
                "a message can take up to {latency}, and a node can pause for up to {pause}"
            ));
        }
        let own = point(configuration, None)?;
        let choice = read(&own.protocol)?;
        let is_free = |concept: &&&str| {
            configuration
                .usual(concept)
                .is_some_and(|(key, _)| !key.is_fixed)
        };
        let varied = DECISIVE
            .iter()
            .find(is_free)
            .and_then(|concept| configuration.usual(concept));
        let (mut points, mut name) = (vec![own], String::new());
        if let Some((key, usual)) = varied {
            let found = configuration.value_of(key);
            name = found.map_or(key.names[0], |found| found.name).to_owned();
            points[0].value =
                found.map_or_else(|| key.usual.to_owned(), |found| found.written.clone());
            let concept = key.concept.expect("BUG: a varied setting has a meaning");
            let number = usual.number().unwrap_or(1.0);
            for factor in FACTORS {
                let (value, written) = match usual {
                    Amount::Time(_) => {
                        let millis = (number * factor).round().max(1.0);
                        (Amount::Time(millis), write_time(millis))
                    }
                    _ => {
                        let number = (number * factor).round().max(1.0);
                        (Amount::Number(number), number.to_string())
                    }
                };
                // A value that the simulation cannot have is left out.
                if let Ok(near) = point(configuration, Some((concept, &value)))
                    && !points
                        .iter()
                        .any(|other| (&other.protocol, other.round) == (&near.protocol, near.round))
                {
                    points.push(Point {
                        value: written,
                        is_low: factor < 0.5,
                        ..near
                    });
                }
            }
        }
        Ok(Self {
            given,
            varied: name,
            is_about_news: !choice.about_membership().keeps_watch,
            outcomes: vec![Vec::new(); points.len()],
            points,
        })
    }

    /// Returns the commands of a run, and the time of the trouble in milliseconds.
    fn scene(&self, point: usize, trouble: Trouble, nth: u64) -> (String, u64) {
        let Circumstances {
            nodes,
            latency,
            loss,
            pause,
        } = self.given;
        let Point {
            protocol, round, ..
        } = &self.points[point];
        let seed = Seed(1).nth(nth);
        let latency = latency.as_micros();
        let port = 8_001 + seed.0 % u64::from(nodes);
        // Rounds have settled, and the moment within a round differs from run to run.
        let settled = round * 10 + round * (nth % RUNS) / RUNS;
        let what = match trouble {
            Trouble::Crash => format!("kill {port}"),
            Trouble::CutOff => format!("isolate {port}"),
            Trouble::Split => {
                let (half, last) = (8_000 + nodes / 2, 8_000 + nodes);
                let end = settled + round * SPLIT;
                format!(
                    "partition 8001..{half} | {}..{last}\nat {end}ms heal",
                    half + 1
                )
            }
            Trouble::Outage => format!(
                "kill 8001..{}\nat {settled}ms book {}..{} \"News\"",
                8_000 + self.crashed(),
                8_001 + self.crashed(),
                8_000 + nodes
            ),
            Trouble::Pause => format!(
                "freeze {port}\nat {}ms thaw {port}",
                settled + pause.as_micros() / 1_000
            ),
        };
        let text = format!(
            "seed {}\nlatency uniform {}us..{}us\nloss {}%\nset gossip {round}ms\nset topology complete\nprotocol {protocol}\nnew {nodes}\nat {settled}ms {what}\n",
            seed.0,
            latency / 2,
            latency + latency / 2,
            f64::from(loss) / 1e4,
        );
        (text, settled)
    }

    /// Returns the number of nodes that crash at once in an outage.
    fn crashed(&self) -> u32 {
        (self.given.nodes / 10).max(1)
    }

    /// Returns a scenario that begins shortly before the trouble in one of the runs, if possible one with a false alarm.
    #[must_use]
    pub fn example(&self, point: usize, trouble: Trouble) -> String {
        let of_kind = |nth: &u64| self.place(*nth).1 == trouble;
        let is_false = |nth: &u64| {
            let outcome = self.outcomes[point].get(*nth as usize);
            outcome.is_some_and(Outcome::is_harmful)
        };
        let first = (0..RUNS)
            .filter(of_kind)
            .find(is_false)
            .or((0..RUNS).find(of_kind));
        let (text, at) = self.scene(point, trouble, first.unwrap_or_default());
        let what = match trouble {
            Trouble::Crash => "a node crashes",
            Trouble::Pause => "a node pauses",
            Trouble::CutOff => "a node is cut off",
            Trouble::Split => "the room is split",
            Trouble::Outage => "a tenth of the nodes crash",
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
        order::sort_by_key(&mut all, |at| {
            let Point {
                protocol, round, ..
            } = &self.points[*at];
            let numbers = protocol.split(' ').filter_map(|word| word.parse().ok());
            (numbers.collect::<Vec<u64>>(), *round)
        });
        all
    }

    /// Returns the value, the kind and the number of a run. The runs of the configuration come first.
    fn place(&self, number: u64) -> (usize, Trouble, u64) {
        let nth = number % RUNS;
        let trouble = match self.is_about_news {
            true => Trouble::Outage,
            false => TROUBLES[(nth % TROUBLES.len() as u64) as usize],
        };
        ((number / RUNS) as usize, trouble, nth)
    }

    /// Returns the number of runs in all.
    #[must_use]
    pub fn runs(&self) -> u64 {
        RUNS * self.points.len() as u64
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
        let cost = |at: &usize| figures[*at].get(self.cost()).middle;
        let best = with_margin.min_by(|one, other| cost(one).total_cmp(&cost(other)));
        let highest = order.len().checked_sub(1).filter(is_good);
        best.or(highest).map(|at| order[at])
    }

    /// Returns the figure that should be low as long as a setting is safe.
    fn cost(&self) -> &'static str {
        match self.is_about_news {
            true => "messages_per_node_s",
            false => "first_detection_s",
        }
    }
}

/// Reads the arguments of the command `protocol`.
fn read(words: &str) -> Result<ProtocolConfig, String> {
    let words: Vec<&str> = words.split(' ').collect();
    ProtocolConfig::read(&words).map_err(|error| error.sentence)
}

/// Returns the simulated settings of a configuration, with another value for one concept.
fn point(
    configuration: &Configuration,
    changed: Option<(&Concept, &Amount)>,
) -> Result<Point, String> {
    let profile = configuration
        .found
        .iter()
        .find(|found| found.key.names[0] == "profile");
    let profile = profile.map(|found| found.written.clone());
    let mut words = configuration.system.protocol.to_owned();
    words.extend(profile.iter().map(|name| format!(" profile {name}")));

    let is_usual = profile.as_deref().is_none_or(|name| name == "lan");
    let mut values: Vec<(&Concept, Amount, &str)> = Vec::new();
    for key in &configuration.system.keys {
        let Some(concept) = key.concept.filter(|concept| concept.name != "profile") else {
            continue;
        };
        let found = configuration.value_of(key);
        let changed = changed
            .filter(|(own, _)| own.name == concept.name)
            .map(|(_, value)| value);
        // A profile has defaults of its own.
        let value = changed.or(found.map(|found| &found.value)).cloned();
        if let Some(value) = value.or_else(|| is_usual.then(|| Amount::read(key.usual))) {
            values.push((concept, value, key.names[0]));
        }
    }
    let number = |name: &str| {
        let found = values.iter().find(|(concept, ..)| concept.name == name);
        found.and_then(|(_, value, _)| value.number())
    };
    let rounds = values
        .iter()
        .find(|(concept, ..)| concept.option == "round");
    let round = match rounds.and_then(|(_, value, _)| value.number()) {
        // Redis pings every half of its timeout.
        Some(0.0) => number("failure-timeout").unwrap_or(1_000.0) / 2.0,
        Some(round) => round,
        None => read(&words)?
            .round()
            .map_or(1_000.0, |round| round.as_micros() as f64 / 1e3),
    };
    for (concept, value, name) in &values {
        let option = concept.option;
        let yes_or_no = option.split_once(" or ");
        words += &match (value, yes_or_no, option.strip_suffix(" in rounds")) {
            _ if ["", "round"].contains(&option) => continue,
            (Amount::Flag(is_on), Some((yes, no)), _) => {
                format!(" {}", if *is_on { yes } else { no })
            }
            (Amount::Time(millis), _, Some(option)) => {
                format!(" {option} {}", (millis / round).ceil())
            }
            (Amount::Time(number) | Amount::Number(number), None, None) => {
                format!(" {option} {}", number.round())
            }
            _ => return Err(format!("the value of {name} is no number")),
        };
    }
    read(&words).map_err(|why| format!("the simulation cannot have these settings: {why}"))?;
    Ok(Point {
        value: String::new(),
        protocol: words,
        round: round.max(1.0) as u64,
        is_low: false,
    })
}

/// A run in progress.
#[derive(Debug)]
pub struct Trial {
    trouble: Trouble,
    scheduled: ScheduledRun,
    absences: Absences,
    /// The time of the trouble.
    at: SimTime,
}

impl JobSpec for Safety {
    const KIND: &'static str = "safety";
    type Piece = Trial;
    type Outcome = Outcome;

    fn order(&self) -> String {
        serde_json::to_string(self).expect("BUG: an order is numbers and texts")
    }

    fn ordered(order: &str) -> Result<Self, String> {
        let mut safety: Self = serde_json::from_str(order).map_err(|why| why.to_string())?;
        safety.outcomes = vec![Vec::new(); safety.points.len()];
        Ok(safety)
    }

    fn needs(&self, number: u64) -> bool {
        number < self.runs()
    }

    fn begin(&self, number: u64) -> Trial {
        let (point, trouble, nth) = self.place(number);
        let (text, at) = self.scene(point, trouble, nth);
        let round = self.points[point].round;
        let lasts = match trouble {
            Trouble::Pause => self.given.pause.as_micros() / 1_000 + round * AFTERMATH,
            Trouble::Split => round * (SPLIT + PATIENCE),
            Trouble::Crash | Trouble::CutOff => round * PATIENCE,
            Trouble::Outage => round * AFTERMATH,
        };
        let script = Script::parse(&format!("{text}run {}ms\n", at + lasts));
        let scheduled = script.and_then(|script| script.begin(None, &[]));
        Trial {
            trouble,
            scheduled: scheduled.expect("BUG: a scene is a scenario"),
            absences: Absences::default(),
            at: SimTime::from_micros(at * 1_000),
        }
    }

    fn go_on(&self, trial: &mut Trial) -> Option<Outcome> {
        /// The work between two checks of whether the trial is over. It decides where a trial ends, so it is part of the results.
        const WORK_PER_CHECK: u64 = 2_000;
        let Trial {
            trouble,
            scheduled,
            absences,
            at,
        } = trial;
        let done = scheduled.finish_within(Span::MAX, WORK_PER_CHECK);
        let is_done = done.expect("BUG: the commands of a scene fit its room");
        let run = &scheduled.simulation;
        absences.read(run);
        // Nodes that have just started may not have heard from all others yet.
        absences.forget_alarms_before(*at);
        let values = Values::of(run, absences, None);
        let gave_up = absences.false_deaths().first();
        let gave_up = gave_up.filter(|_| *trouble == Trouble::CutOff);
        let is_over = match trouble {
            Trouble::Crash => values.get("all_detected_s").is_some(),
            Trouble::Split => values.get("healed_s").is_some(),
            Trouble::CutOff => gave_up.is_some(),
            Trouble::Pause | Trouble::Outage => false,
        };
        (is_done || is_over).then(|| Outcome {
            trouble: *trouble,
            values,
            gave_up: gave_up.map(|end| (*end).max(*at).since(*at).as_micros()),
        })
    }

    fn take(&mut self, outcome: Outcome) {
        let done: usize = self.outcomes.iter().map(Vec::len).sum();
        let (point, ..) = self.place(done as u64);
        self.outcomes[point].push(outcome);
    }
}

#[cfg(test)]
mod tests;
