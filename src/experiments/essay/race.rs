//! The race at the end of docs/gossip.md: five methods spread one book, under the same loss and crashes.

use super::{FIRST, SETTLED_AT, Tracer, room, timetable};
use crate::analysis::film::{Film, Seats};
use crate::base::ratio::Ratio;
use crate::base::time::{SimTime, Span};
use crate::command::Command;
use crate::command::NodeRef;
use crate::network::Loss;
use crate::runs::trial::Trial;
use crate::simulation::Simulation;

/// The methods: their names in rooms.txt, and on the page.
pub(crate) const METHODS: [(&str, &str); 5] = [
    ("race-mail", "Mail"),
    ("race-tree", "Tree"),
    ("race-flooding", "Flooding"),
    ("race-rumor", "Rumor"),
    ("race-anti-entropy", "Anti-entropy"),
];
pub(crate) const NODES: u64 = 63;
/// The length of the race, and the time between two counts of its messages.
pub(crate) const LENGTH: Span = Span::from_secs(15);
const STEP: Span = Span::from_millis(100);

/// What the reader has chosen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Conditions {
    pub loss_percent: u64,
    pub crashes: u64,
    pub seed: u64,
}

impl Conditions {
    /// Returns the commands at the start of the race. The crashes spare the first node, and are the same for every method.
    fn start(self) -> Vec<Command> {
        /// It has no common factor with the number of the other nodes, so that no node is picked twice.
        const STRIDE: u64 = 23;
        let victim =
            |nth: u64| u64::from(FIRST.0) + 1 + (7 * self.seed + STRIDE * nth) % (NODES - 1);
        let kills =
            (0..self.crashes).map(|nth| Command::Kill(NodeRef::Port(victim(nth) as u16).into()));
        let loss = Command::loss(Loss::Each(Ratio::percent(self.loss_percent as u32)));
        let book = Command::Book {
            target: first().into(),
            title: "Emma".to_owned(),
        };
        kills.chain([loss, book]).collect()
    }
}

fn first() -> NodeRef {
    NodeRef::Port(FIRST.0 as u16)
}

/// The run of one method.
pub(crate) struct Lane {
    pub film: Film,
    pub run: Simulation,
    /// The number of all messages since the start, after each step.
    sent: Vec<u64>,
}

impl Lane {
    pub(crate) fn of(method: &str, conditions: Conditions) -> Self {
        let room = room("race").replace("{}", &room(method));
        let mut trial = Trial::of(timetable(conditions.seed, &[(SimTime::ZERO, room)]));
        trial.run_until(SETTLED_AT, &mut ());

        let before = trial.run.network().tally().sent;
        // Without rounds, a flood begins only when it is asked to.
        let push = trial
            .run
            .choice()
            .about()
            .floods
            .then_some(Command::Gossip(first().into()));
        for command in conditions.start().into_iter().chain(push) {
            trial.plan(SETTLED_AT, command);
        }
        let mut tracer = Tracer::default();
        let mut sent = vec![0];
        while trial.run.now() < SETTLED_AT + LENGTH {
            trial.run_until(trial.run.now() + STEP, &mut tracer);
            sent.push(trial.run.network().tally().sent - before);
        }
        let trace = tracer.trace.expect("the race has a book");
        Self {
            film: Film::of_book(&trial.run, &trace, Seats::Crowd),
            run: trial.run,
            sent,
        }
    }

    /// Returns the number of messages from the start until an instant.
    pub(crate) fn messages(&self, now: SimTime) -> u64 {
        let step = now.since(SETTLED_AT).as_micros() / STEP.as_micros();
        self.sent[(step as usize).min(self.sent.len() - 1)]
    }
}
