//! The result of one run: what its protocol has achieved since the event, and what that has cost.

use serde::{Deserialize, Serialize};

use crate::analysis::measures::own::Overlay;
use crate::base::time::Span;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(clippy::large_enum_variant, reason = "nearly every run is measured")]
pub(crate) enum Reading {
    Measured(Finding, Cost),
    /// Duplicates multiplied without end.
    Storm,
    /// It was stopped, because it took too much work, or more messages than the simulator can hold.
    TooLong,
    /// All had declared the failed node dead before it failed, so nobody has noticed anything.
    Premature,
    /// There is nothing to count: for example, the book's owner was dead when it was to pick the book.
    Void,
}

/// The room's own measure at the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Finding {
    /// The nodes that have heard, are right, have noticed the crash, are taken for alive, or are connected.
    pub reached: usize,
    /// The nodes that should.
    pub of: usize,
    /// The time until all of them had; `None` if they have not. For peers, it is the time until no link led to the dead.
    pub time: Option<Span>,
    /// The room has fallen silent, so the others never will.
    pub is_final: bool,
    /// How often a node declared a living one dead.
    pub false_verdicts: u64,
    /// The time until that first happened.
    pub first_false_verdict: Option<Span>,
    /// The time until the failed node was first listed as alive again.
    pub comeback: Option<Span>,
    /// The messages that have carried the book, if they can be counted.
    pub copies: Option<u64>,
    /// All messages for the book, and those that carried it, until the last node had heard it.
    pub until_heard: Option<(u64, u64)>,
    /// The time for which the book has waited at its owner for a round.
    pub wait: Span,
    /// The entries in the lists of members, peers and spares of all running nodes, and the number of those nodes.
    pub entries: (usize, usize),
    /// The error of the worst guess, in millionths.
    pub error_ppm: Option<u64>,
    pub overlay: Option<Overlay>,
}

impl Finding {
    pub(crate) fn missing(&self) -> usize {
        self.of - self.reached
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Cost {
    pub messages: u64,
    /// Those among a book's messages that only asked for news or announced it.
    pub questions: u64,
    /// `None` if the book's messages were mixed with other talk.
    pub bytes: Option<u64>,
    /// The time in which all that the nodes sent was counted. `None` if they stop telling: the count is then the whole cost.
    pub over: Option<Span>,
}

impl Cost {
    /// Returns one of its counts as a rate per second, if the talk goes on.
    pub(crate) fn per_second(&self, count: u64) -> Option<f64> {
        Some(count as f64 / self.over?.as_secs_f64())
    }
}
