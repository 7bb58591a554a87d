//! The runs behind the figures of docs/gossip.md: one that is filmed, and a series for each value of a figure's control.

use serde::{Deserialize, Serialize};

use crate::analysis::book_trace::{BookTrace, NodeTrace};
use crate::analysis::film::{Film, Mark, Seats};
use crate::analysis::news::News;
use crate::base::rng::Seed;
use crate::base::sort;
use crate::base::time::{SimTime, Span};
use crate::command::Moment;
use crate::command::{Command, statements};
use crate::message::NodeId;
use crate::runs::job::JobSpec;
use crate::runs::trial::Observer;
use crate::runs::trial::Stop;
use crate::runs::trial::Timetable;
use crate::runs::trial::Trial;
use crate::simulation::Simulation;
use crate::simulation::recording::TimedCommand;
pub(crate) use rooms::{FAULT_AT, SETTLED_AT, Setup, Topic, room};

pub(crate) mod race;
mod rooms;

/// The number of runs in a series. They have the seeds from 1 on.
pub(crate) const RUNS: u64 = 20;
/// The number of equal parts into which a curve divides the nodes.
pub(crate) const CURVE_STEPS: usize = 50;
/// The node that has the news, or that crashes.
const FIRST: NodeId = NodeId(8001);
/// The time between two looks at whether a run is over.
const STEP: Span = Span::from_millis(250);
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

/// Follows the book that a figure's commands pick.
#[derive(Default)]
pub(crate) struct Tracer {
    /// The run just before that command.
    before: Option<Simulation>,
    trace: Option<BookTrace>,
}

impl Observer for Tracer {
    fn before(&mut self, run: &Simulation, command: &Command) {
        self.before = matches!(command, Command::Book { .. }).then(|| run.clone());
    }

    fn given(&mut self, run: &Simulation, command: &Command) {
        if let Some((before, news)) = self.before.take().zip(News::changed_by(run, command)) {
            self.trace = Some(BookTrace::begin(&before, news));
        }
    }

    fn look(&mut self, run: &Simulation) {
        if let Some(trace) = &mut self.trace {
            trace.read(run);
        }
    }
}

/// A run of a figure.
pub(crate) struct FigureRun {
    topic: Topic,
    pub trial: Trial,
    last_command_at: SimTime,
    tracer: Tracer,
}

impl FigureRun {
    fn begin(setup: Setup, seed: u64) -> Self {
        let mut run = Self::with_log(setup, seed);
        if setup.topic == Topic::Swim {
            // Opinions are logged all the same.
            run.trial.run.measure_only();
        }
        run
    }

    fn with_log(setup: Setup, seed: u64) -> Self {
        let timetable = timetable(seed, &setup.lines());
        Self {
            topic: setup.topic,
            last_command_at: timetable
                .commands
                .last()
                .map_or(SimTime::ZERO, |last| last.moment.at),
            trial: Trial::of(timetable).looking_every(STEP),
            tracer: Tracer::default(),
        }
    }

    /// Returns a whole run, with all its messages.
    pub(crate) fn finished(setup: Setup, seed: u64) -> Self {
        let mut run = Self::with_log(setup, seed);
        while !run.advance() {}
        run
    }

    /// Advances the run a little; returns whether it is over.
    fn advance(&mut self) -> bool {
        let stop = match &self.tracer.trace {
            _ if self.topic == Topic::Swim => return self.trial.advance(WATCHED_UNTIL, &mut ()),
            Some(trace) if self.topic.repairs() => Stop::Heard(trace.news),
            _ => Stop::Quiet,
        };
        self.trial.wait_for(stop, &mut self.tracer) || self.trial.run.now() >= RUN_MAX
    }

    pub(crate) fn film(&self) -> Film {
        let Some(trace) = &self.tracer.trace else {
            return Film::of_crash(&self.trial.run, FIRST, (FAULT_AT, WATCHED_UNTIL));
        };
        let seats = match self.topic {
            Topic::Mail => Seats::AroundOwner,
            Topic::Tree | Topic::Flooding | Topic::Size => Seats::ByLinks,
            Topic::Split => Seats::Halves {
                healed_at: self.last_command_at,
            },
            Topic::Fanout | Topic::Rumor | Topic::AntiEntropy | Topic::Swim => Seats::Crowd,
        };
        let mut film = Film::of_book(&self.trial.run, trace, seats);
        if matches!(self.topic, Topic::Fanout | Topic::Rumor) {
            film.mark_last_calls();
        }
        film
    }

    pub(crate) fn outcome(&self) -> Outcome {
        let nodes = self.trial.run.members().len();
        let Some(trace) = &self.tracer.trace else {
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
            messages: trace.news.messages(&self.trial.run).unwrap_or(0),
            time: Some(trace.last_heard_at.since(self.last_command_at)),
            curve: curve.copied().collect(),
            wrongly_dead: 0,
        }
    }
}

/// Returns the timetable of a figure, from the lines of commands that it has at some instants.
pub(crate) fn timetable(seed: u64, lines: &[(SimTime, String)]) -> Timetable {
    let commands = lines.iter().flat_map(|(at, line)| {
        let moment = if *at == SimTime::ZERO {
            Moment::START
        } else {
            Moment::end_of(*at)
        };
        statements(line).map(move |piece| TimedCommand {
            moment,
            command: piece.text.parse().expect("BUG: a figure has only commands"),
        })
    });
    Timetable::new(Seed(seed), commands.collect())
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
    type Piece = FigureRun;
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

    fn begin(&self, number: u64) -> FigureRun {
        FigureRun::begin(self.setup, number + 1)
    }

    fn go_on(&self, run: &mut FigureRun) -> Option<Outcome> {
        run.advance().then(|| run.outcome())
    }

    fn take(&mut self, outcome: Outcome) {
        self.outcomes.push(outcome);
    }
}
