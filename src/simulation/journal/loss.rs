//! The fate of a message that is never read. Sender's card, receiver's card and exchange all name the same one.

use super::{EventKind, Intervention};

/// The way in which a message ended without being read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Loss {
    /// Its link lost it by chance.
    Lost,
    Cut,
    /// Its receiver was dead.
    Dead,
    /// Too many messages were in flight or waiting.
    Overflow,
    /// The queue of its link was full.
    QueueFull,
    /// A person dropped it.
    Intercepted,
}

impl Loss {
    /// Returns its name in a log.
    pub(crate) fn word(self) -> &'static str {
        match self {
            Self::Lost => "lost",
            Self::Cut => "cut off",
            Self::Dead => "undeliverable",
            Self::Overflow => "dropped",
            Self::QueueFull => "queue full",
            Self::Intercepted => "dropped by you",
        }
    }
}

impl EventKind {
    /// Returns how the message ended, if it is [undelivered](Self::undelivered).
    pub(crate) fn loss(&self) -> Option<Loss> {
        match self {
            Self::Lost(..) => Some(Loss::Lost),
            Self::Cut(..) => Some(Loss::Cut),
            Self::Dead(..) => Some(Loss::Dead),
            Self::Dropped(..) => Some(Loss::Overflow),
            Self::Crowded(..) => Some(Loss::QueueFull),
            Self::Touched(.., Intervention::Dropped) => Some(Loss::Intercepted),
            _ => None,
        }
    }
}
