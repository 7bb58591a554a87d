//! A log entry as a row of a table.

use std::rc::Rc;

use crate::base::time::SimTime;
use crate::message::NodeId;
use crate::simulation::journal::Entry;

/// The kind of an event, which decides its colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tone {
    /// News.
    New,
    /// Nothing new.
    Old,
    /// A message or a question.
    Said,
    /// A loss.
    Lost,
    /// Something done to a node.
    Act,
}

impl Tone {
    /// Returns its name in CSS.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::New => "new",
            Self::Old => "old",
            Self::Said => "said",
            Self::Lost => "lost",
            Self::Act => "act",
        }
    }
}

/// A row of the log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LogRow {
    /// The number of the entry.
    pub number: u64,
    /// Its time.
    pub at: SimTime,
    /// The sender, or the node it is about.
    pub from: Rc<str>,
    /// The receiver; empty if only one node is involved.
    pub to: Rc<str>,
    /// The node that a click selects.
    pub node: NodeId,
    /// The number of the message, if it is about one.
    pub message: Option<u64>,
    /// The content: book and version, or the kind of message; empty if there is none.
    pub said: String,
    /// The TTL on arrival.
    pub ttl: Option<u8>,
    /// The effect.
    pub effect: String,
    /// The kind of event.
    pub tone: Tone,
    /// The complete sentence.
    pub sentence: String,
}

impl super::Wording {
    /// Returns the row of the entry that these are the words for.
    pub(crate) fn row(self, number: u64, entry: &Entry) -> LogRow {
        LogRow {
            number,
            at: entry.at,
            from: self.from,
            to: self.to,
            node: entry.node,
            message: entry.what.transit().map(|transit| transit.number),
            said: self.said,
            ttl: self.ttl,
            effect: self.effect + &self.detail + &self.onward,
            tone: self.tone,
            sentence: self.sentence.whole(),
        }
    }
}
