//! The first difference between two runs, found by replaying both.

use super::{COMPARED_STEPS_MAX, History, Run};
use crate::analysis::narration::Narrator;
use crate::base::time::SimTime;
use crate::base::time_slice::in_slices;
use crate::display::snapshot::seconds;
use crate::journal::{Entry, EventKind, Transit};
use crate::message::Message;
use crate::simulation::Simulation;

/// The first difference between two runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Difference {
    /// None up to the end of the shorter run.
    None,
    /// Too far into the runs to be searched for.
    TooFar,
    /// A difference at an instant.
    At {
        /// The time of it, by the run in which it is earlier.
        at: SimTime,
        /// The event in the first run that the other does not have; empty if the run ends there.
        first: String,
        /// The event in the second run that the first does not have; empty if the run ends there.
        second: String,
    },
}

impl History {
    /// Returns the number of steps that two runs certainly share: those before the earliest fork between
    /// them.
    fn shared_steps(&self, a: &Run, b: &Run) -> u64 {
        let line = |run: &Run| {
            let mut line = vec![(run.id, u64::MAX)];
            let mut next = run.fork.clone();
            let mut least = u64::MAX;
            while let Some(fork) = next {
                least = least.min(fork.steps);
                line.push((fork.parent, least));
                next = self.run(fork.parent).and_then(|parent| parent.fork.clone());
            }
            line
        };
        let theirs = line(b);
        let common = line(a).into_iter().find_map(|(id, ours)| {
            let (_, other) = theirs.iter().find(|(other, _)| *other == id)?;
            Some(ours.min(*other))
        });
        let ends = a.live().steps().min(b.live().steps());
        common.unwrap_or(0).min(ends)
    }
}

/// A comparison of two runs in progress.
#[derive(Clone, Debug)]
pub(crate) struct DifferenceSearch {
    walks: [Walk; 2],
    /// The number of steps that both certainly share.
    shared: u64,
    compared: u64,
}

impl DifferenceSearch {
    /// Starts to compare two runs of a history, or copies of them that have gone on.
    #[must_use]
    pub(crate) fn new(history: &History, a: &Run, b: &Run) -> Self {
        let shared = history.shared_steps(a, b);
        let is_shared = |_, steps| steps <= shared;
        let walk = |run: &Run| Walk {
            here: run.checkpoints.before(is_shared).restored(),
            next: None,
        };
        Self {
            walks: [a, b].map(walk),
            shared,
            compared: 0,
        }
    }

    /// Goes on with the same runs until the first difference is known or `is_late` returns true.
    pub(crate) fn advance(
        &mut self,
        a: &Run,
        b: &Run,
        is_late: &dyn Fn() -> bool,
    ) -> Option<Difference> {
        /// The number of steps between two looks at the clock.
        const PER_LOOK: u64 = 100;
        in_slices(is_late, || (0..PER_LOOK).find_map(|_| self.step(a, b)))
    }

    /// Takes a step towards the start, or compares the next two events.
    fn step(&mut self, a: &Run, b: &Run) -> Option<Difference> {
        let [x, y] = &mut self.walks;
        if !(x.comes_to(self.shared, a) && y.comes_to(self.shared, b)) {
            return None;
        }
        if self.compared >= COMPARED_STEPS_MAX {
            return Some(Difference::TooFar);
        }
        self.compared += 1;
        // A run that merely ends earlier does not differ.
        let (Some(this), Some(that)) = (x.next(a), y.next(b)) else {
            return Some(Difference::None);
        };
        if is_same(&this, &that) {
            return None;
        }
        let mut words = [x.in_words(&this), y.in_words(&that)];
        if words[0] == words[1] {
            for (sentence, detail) in words.iter_mut().zip(what_differs(&this, &that)) {
                *sentence = format!("{} ({detail}).", sentence.trim_end_matches('.'));
            }
        }
        let [first, second] = words;
        let at = this.at.min(that.at);
        Some(Difference::At { at, first, second })
    }
}

/// An iterator over the entries of a run's journal.
#[derive(Clone, Debug)]
struct Walk {
    here: Simulation,
    /// The number of the next entry, once the start is reached.
    next: Option<u64>,
}

impl Walk {
    /// Takes a step towards the start; returns whether it is reached.
    fn comes_to(&mut self, steps: u64, run: &Run) -> bool {
        if self.next.is_none() && (self.here.steps() >= steps || !self.follow(run)) {
            self.next = Some(self.here.journal().length());
        }
        self.next.is_some()
    }

    fn follow(&mut self, run: &Run) -> bool {
        self.here
            .follow(run.live())
            .expect("BUG: a run does not follow itself")
    }

    /// Returns the next event; commands do not count.
    fn next(&mut self, run: &Run) -> Option<Entry> {
        loop {
            let next = self.next?;
            while self.here.journal().length() <= next {
                if !self.follow(run) {
                    return None;
                }
            }
            self.next = Some(next + 1);
            let entry = self.here.journal().get(next)?;
            if !matches!(entry.what, EventKind::Commanded(_)) {
                return Some(entry.clone());
            }
        }
    }

    fn in_words(&self, entry: &Entry) -> String {
        let directory = self.here.directory();
        Narrator { directory }.sentence(entry)
    }
}

/// Names what differs between two entries that read the same, and says what it is in each.
fn what_differs(a: &Entry, b: &Entry) -> [String; 2] {
    let ours = details(a);
    let theirs = details(b);
    let mut pairs = ours.into_iter().zip(theirs);
    let differ = pairs.find(|((_, one), (_, other))| one != other);
    match differ {
        Some(((name, one), (_, other))) => [one, other].map(|value| format!("{name} {value}")),
        None => ["in one way", "in another way"].map(str::to_owned),
    }
}

/// Returns what a sentence about an entry leaves out, each with its name, the most telling first.
fn details(entry: &Entry) -> [(&'static str, String); 8] {
    let message = match &entry.what {
        EventKind::Heard { message, .. } | EventKind::Gossiped { message, .. } => Some(*message),
        _ => None,
    };
    let transit = entry.what.transit();
    let of_message = |read: fn(Message) -> String| message.map_or_else(String::new, read);
    let of_transit = |read: fn(&Transit) -> String| transit.map_or_else(String::new, read);
    [
        ("TTL", of_message(|message| message.ttl.to_string())),
        ("version", of_message(|message| message.version.to_string())),
        (
            "links crossed",
            of_transit(|transit| transit.hops.to_string()),
        ),
        ("sent at", of_transit(|transit| seconds(transit.sent_at))),
        ("due at", of_transit(|transit| seconds(transit.arrives_at))),
        ("message", of_transit(|transit| transit.number.to_string())),
        ("id", of_message(|message| message.uuid.to_string())),
        ("at", entry.at.to_string()),
    ]
}

/// Returns whether two entries say the same; their places in the journal do not matter.
fn is_same(a: &Entry, b: &Entry) -> bool {
    (a.at, a.node, &a.what) == (b.at, b.node, &b.what)
}
