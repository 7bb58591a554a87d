//! The result of one run of a search.

use super::report::BugKind;
use super::tables::RowChange;
use crate::base::time::{SimTime, Span};
use crate::message::NodeId;
use crate::simulation::invariants::Invariant;
use crate::simulation::question::WrongAnswer;

/// How a run has ended.
#[derive(Clone, Debug)]
pub(super) enum Verdict {
    Passed,
    /// The nodes need not agree, a fault does not end, a command is refused, or the run takes too much work or too many messages.
    Unjudged,
    /// The room is too large for the limits of scripts, as this sentence says.
    ReachedScriptLimit(String),
    Failed(Failure),
}

/// The first sign of a bug, and the time at which it shows.
#[derive(Clone, Debug)]
pub(super) struct Failure {
    pub(super) at: SimTime,
    pub(super) symptom: Symptom,
}

/// What a run was seen to do wrong.
#[derive(Clone, Debug)]
pub(super) enum Symptom {
    /// The script has made the mistake in this entry of the log.
    Mistake { entry_number: u64 },
    /// A protocol in Rust has panicked with this text.
    Panic(String),
    /// A row is replaced by an older one.
    OlderVersion(RowChange),
    /// The message with the number `root_number` has caused so many others.
    Cascade { root_number: u64, caused_count: u64 },
    /// Timers have sent so many messages that are all in flight.
    TooManyInFlight(u64),
    /// The messages of a round have grown to so many.
    TooManyInRound(u64),
    /// The rule of a test in Rust with this name is broken.
    BrokenRustRule(String),
    /// The script's invariant is broken.
    BrokenScriptInvariant,
    /// A script that claims to follow the rules of flooding breaks this one.
    BrokenFloodingRule(Invariant),
    /// Nothing has been learned for that long.
    Disagreement(Span),
    /// The answers to a script's question have not all become right, and not come closer for that long.
    WrongAnswers(Span),
    /// An answer is wrong in a way that no delay explains.
    ImpossibleAnswer(WrongAnswer),
    /// `fn answer()` has made a mistake.
    AnswerMistake,
    /// A node is wrong so long after the last fault or request, which is at least as long as the user allows.
    Late(Span),
    /// Messages have been sent for that long after all was known.
    NeverSilent(Span),
    /// The timers of this node fire without a pause.
    BusyTimers(NodeId),
}

impl Symptom {
    pub(super) fn into_failure_at(self, at: SimTime) -> Failure {
        Failure { at, symptom: self }
    }
}

impl BugKind {
    pub(crate) fn is_standstill(self) -> bool {
        matches!(self, Self::Disagreement | Self::WrongAnswers)
    }
}

impl Failure {
    pub(super) fn kind(&self) -> BugKind {
        match self.symptom {
            Symptom::Mistake { .. } | Symptom::AnswerMistake => BugKind::Mistake,
            Symptom::Panic(_) => BugKind::Panic,
            Symptom::OlderVersion(_) => BugKind::OlderVersion,
            Symptom::Cascade { .. }
            | Symptom::TooManyInFlight(_)
            | Symptom::TooManyInRound(_)
            | Symptom::NeverSilent(_) => BugKind::EndlessMessages,
            Symptom::BrokenRustRule(_)
            | Symptom::BrokenScriptInvariant
            | Symptom::BrokenFloodingRule(_) => BugKind::Invariant,
            Symptom::Disagreement(_) => BugKind::Disagreement,
            Symptom::WrongAnswers(_) => BugKind::WrongAnswers,
            Symptom::ImpossibleAnswer(_) => BugKind::ImpossibleAnswer,
            Symptom::Late(_) => BugKind::Late,
            Symptom::BusyTimers(_) => BugKind::BusyTimers,
        }
    }
}
