//! The runs behind the figures of docs/gossip.md: one that is filmed, and a series for each value of a figure's control.

use serde::{Deserialize, Serialize};

use super::job::JobSpec;
use crate::analysis::news::News;
use crate::base::rng::Seed;
use crate::base::sort;
use crate::base::time::{SimTime, Span};
use crate::base::time_slice::WORK_PER_LOOK;
use crate::command::{Command, Statement, parse, statements};
use crate::display::book_trace::{BookTrace, NodeTrace};
use crate::display::film::{Film, Mark, Seats};
use crate::message::NodeId;
use crate::simulation::{Ran, Simulation};
pub(crate) use rooms::{FAULT_AT, SETTLED_AT, Setup, Topic, room};

pub(crate) mod race;
mod rooms;

/// The number of runs in a series. They have the seeds from 1 on.
pub(crate) const RUNS: u64 = 20;
/// The number of equal parts into which a curve divides the nodes.
pub(crate) const CURVE_STEPS: usize = 50;
/// The node that has the news, or that crashes.
const FIRST: NodeId = NodeId(8001);
/// The time between two looks at whether a run is over, and the time without a message after which a book has stopped.
const STEP: Span = Span::from_millis(250);
const SILENCE: Span = Span::from_secs(3);
/// The length of a run about a crash, and the most of any other.
const WATCHED_UNTIL: SimTime = SimTime::from_micros(30_000_000);
const RUN_MAX: SimTime = SimTime::from_micros(120_000_000);

/// The figures of a run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Outcome {
    pub nodes: usize,
    pub heard: usize,
    /// The messages that carried the book.
    pub messages: u64,
    /// The time from the last command until the last hearing, or until the first verdict on a crash; `None` without a verdict.
    pub time: Option<Span>,
    /// The times at which the first node, and then each further part of the nodes, had heard.
    pub curve: Vec<SimTime>,
    /// The number of nodes that were declared dead although they never crashed.
    pub wrongly_dead: usize,
}

/// A run in progress.
pub(crate) struct Trial {
    topic: Topic,
    pub run: Simulation,
    /// The commands that are still to be given, the next ones last.
    timetable: Vec<(SimTime, String)>,
    last_command_at: SimTime,
    trace: Option<BookTrace>,
}

impl Trial {
    pub(crate) fn begin(setup: Setup, seed: u64) -> Self {
        let mut trial = Self::with_log(setup, seed);
        if setup.topic == Topic::Swim {
            // Opinions are logged all the same.
            trial.run.measure_only();
        }
        trial
    }

    fn with_log(setup: Setup, seed: u64) -> Self {
        let mut timetable = setup.timetable();
        timetable.reverse();
        Self {
            topic: setup.topic,
            run: Simulation::new(Seed(seed)),
            last_command_at: timetable[0].0,
            timetable,
            trace: None,
        }
    }

    /// Returns a whole run, with all its messages.
    pub(crate) fn finished(setup: Setup, seed: u64) -> Self {
        let mut trial = Self::with_log(setup, seed);
        while !trial.advance() {}
        trial
    }

    /// Advances the run a little; returns whether it is over.
    fn advance(&mut self) -> bool {
        let next_command_at = self.timetable.last().map_or(SimTime::MAX, |(at, _)| *at);
        let until = next_command_at.min(self.run.now() + STEP);
        if self.run.run_until(until, WORK_PER_LOOK) == Ran::ToTheEnd
            && let Some((_, lines)) = self.timetable.pop_if(|(at, _)| *at == until)
            && let Some(trace) = give(&mut self.run, &lines)
        {
            self.trace = Some(trace);
        }

        let now = self.run.now();
        let Some(trace) = &mut self.trace else {
            return self.timetable.is_empty() && now >= WATCHED_UNTIL;
        };
        trace.read(&self.run);
        let has_stopped = if self.topic.repairs() {
            trace.count().heard == trace.count().alive
        } else {
            now > trace
                .carriers
                .last()
                .map_or(self.last_command_at, |carrier| carrier.at)
                + SILENCE
        };
        has_stopped || now >= RUN_MAX
    }

    pub(crate) fn film(&self) -> Film {
        let Some(trace) = &self.trace else {
            return Film::of_crash(&self.run, FIRST, (FAULT_AT, WATCHED_UNTIL));
        };
        let seats = match self.topic {
            Topic::Mail => Seats::AroundOwner,
            Topic::Tree | Topic::Flooding | Topic::Size => Seats::ByLinks,
            Topic::Split => Seats::Halves {
                healed_at: self.last_command_at,
            },
            Topic::Fanout | Topic::Rumor | Topic::AntiEntropy | Topic::Swim => Seats::Crowd,
        };
        let mut film = Film::of_book(&self.run, trace, seats);
        if matches!(self.topic, Topic::Fanout | Topic::Rumor) {
            film.mark_last_calls();
        }
        film
    }

    pub(crate) fn outcome(&self) -> Outcome {
        let nodes = self.run.members().len();
        let Some(trace) = &self.trace else {
            let film = self.film();
            return Outcome {
                nodes,
                time: film
                    .first(Mark::Heard)
                    .map(|at| at.since(self.last_command_at)),
                wrongly_dead: film.count_so_far(Mark::Condemned, film.until),
                ..Outcome::default()
            };
        };

        let mut times = Vec::from_iter(trace.nodes.values().filter_map(NodeTrace::first_heard_at));
        sort::sort(&mut times);
        let curve = (0..=CURVE_STEPS)
            .map_while(|step| times.get((nodes * step).div_ceil(CURVE_STEPS).saturating_sub(1)));
        Outcome {
            nodes,
            heard: trace.count().heard,
            messages: trace.news.messages(&self.run).unwrap_or(0),
            time: Some(trace.last_heard_at.since(self.last_command_at)),
            curve: curve.copied().collect(),
            wrongly_dead: 0,
        }
    }
}

/// Gives the commands of a figure. If one of them picks a book, returns the beginning of its trace.
pub(crate) fn give(run: &mut Simulation, lines: &str) -> Option<BookTrace> {
    let mut trace = None;
    for line in statements(lines) {
        let parsed = parse(line.text).ok().flatten();
        let Some(Statement::Do(command)) = parsed.map(|parsed| parsed.line.statement) else {
            panic!("BUG: a figure has only commands");
        };
        let before = matches!(command, Command::Book { .. }).then(|| run.clone());
        run.apply(&command)
            .expect("BUG: a figure's room takes its commands");
        if let Some((before, news)) = before.zip(News::changed_by(run, &command)) {
            trace = Some(BookTrace::begin(&before, news));
        }
    }
    trace
}

/// The runs of one room, as far as they are done.
pub(crate) struct Series {
    pub setup: Setup,
    pub outcomes: Vec<Outcome>,
}

impl Series {
    pub(crate) fn of(setup: Setup) -> Self {
        Self {
            setup,
            outcomes: Vec::new(),
        }
    }
}

impl JobSpec for Series {
    const KIND: &'static str = "figure";
    type Piece = Trial;
    type Outcome = Outcome;

    fn order(&self) -> String {
        serde_json::to_string(&self.setup).expect("numbers and texts can always be written")
    }

    fn ordered(order: &str) -> Result<Self, String> {
        serde_json::from_str(order)
            .map(Self::of)
            .map_err(|why| why.to_string())
    }

    fn needs(&self, number: u64) -> bool {
        number < RUNS
    }

    fn begin(&self, number: u64) -> Trial {
        Trial::begin(self.setup, number + 1)
    }

    fn go_on(&self, trial: &mut Trial) -> Option<Outcome> {
        trial.advance().then(|| trial.outcome())
    }

    fn take(&mut self, outcome: Outcome) {
        self.outcomes.push(outcome);
    }
}
