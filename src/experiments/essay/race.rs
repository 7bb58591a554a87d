//! The race at the end of docs/gossip.md: five methods spread one book, under the same loss and crashes.

use super::{FIRST, SETTLED_AT, give, room};
use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::display::film::{Film, Seats};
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
    fn start(self) -> String {
        /// It has no common factor with the number of the other nodes, so that no node is picked twice.
        const STRIDE: u64 = 23;
        let victim =
            |nth: u64| u64::from(FIRST.0) + 1 + (7 * self.seed + STRIDE * nth) % (NODES - 1);
        let kills: String = (0..self.crashes)
            .map(|nth| format!("kill {}; ", victim(nth)))
            .collect();
        format!("{kills}loss {}%; book 8001 Emma", self.loss_percent)
    }
}

/// The run of one method.
pub(crate) struct Lane {
    pub film: Film,
    /// The number of all messages since the start, after each step.
    sent: Vec<u64>,
}

impl Lane {
    pub(crate) fn of(method: &str, conditions: Conditions) -> Self {
        let mut run = Simulation::new(Seed(conditions.seed));
        give(&mut run, &room("race").replace("{}", &room(method)));
        run.run_until(SETTLED_AT, u64::MAX);

        let before = run.network().tally().sent;
        let mut trace = give(&mut run, &conditions.start()).expect("the race has a book");
        // Without rounds, a flood begins only when it is asked to.
        if run.choice().about().floods {
            give(&mut run, "gossip 8001");
        }
        let mut sent = vec![0];
        while run.now() < SETTLED_AT + LENGTH {
            run.run_until(run.now() + STEP, u64::MAX);
            trace.read(&run);
            sent.push(run.network().tally().sent - before);
        }
        Self {
            film: Film::of_book(&run, &trace, Seats::Crowd),
            sent,
        }
    }

    /// Returns the number of messages from the start until an instant.
    pub(crate) fn messages(&self, now: SimTime) -> u64 {
        let step = now.since(SETTLED_AT).as_micros() / STEP.as_micros();
        self.sent[(step as usize).min(self.sent.len() - 1)]
    }
}
