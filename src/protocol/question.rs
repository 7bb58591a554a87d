//! The question that the nodes of a room try to answer, and the forms of their answers.

use std::rc::Rc;

use crate::message::{BookId, NodeId};

/// The largest error of a guess that is right, as a share of the truth.
const TOLERANCE: f64 = 0.01;

/// What the nodes of a room try to find out. Each node has an answer. The room knows the truth, or at least whether they agree.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Question {
    /// Who likes which book? A node's answer is its table of books.
    Books,
    /// Who is alive? A node's answer is its [view of the others](super::MemberView).
    Alive,
    /// What is the average? A node's answer is a [guess](Answer::Guess).
    Average,
    /// What is the value? A node's answer is its replica of a set, a counter or a register.
    Value,
    /// Who is alive? A script answers with [ports](Answer::Ports).
    Members,
    /// Which values were requested? A script answers with [numbers](Answer::Values).
    Set,
    /// What is the sum of the requests? A script answers with [a number](Answer::Sum).
    Sum,
    /// Do all nodes agree? A script answers with [any value](Answer::Any).
    Same,
    /// Which is the highest request? A script answers with [a number](Answer::Max).
    Max,
    /// Who is the leader? A script answers with [a port](Answer::Leader).
    Leader,
}

impl Question {
    /// The questions that a script can name.
    pub(crate) const OF_SCRIPTS: [Self; 7] = [
        Self::Members,
        Self::Set,
        Self::Sum,
        Self::Same,
        Self::Average,
        Self::Max,
        Self::Leader,
    ];

    /// Returns its name in JSON and in scripts.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Books => "books",
            Self::Alive => "alive",
            Self::Average => "average",
            Self::Value => "value",
            Self::Members => "members",
            Self::Set => "set",
            Self::Sum => "sum",
            Self::Same => "same",
            Self::Max => "max",
            Self::Leader => "leader",
        }
    }

    /// Returns it as people ask it.
    pub(crate) fn asked(self) -> &'static str {
        match self {
            Self::Books => "Who likes which book?",
            Self::Alive | Self::Members => "Who is alive?",
            Self::Average => "What is the average?",
            Self::Value | Self::Same => "What is the value?",
            Self::Set => "Which values were requested?",
            Self::Sum => "What is the sum of the requests?",
            Self::Max => "Which is the highest request?",
            Self::Leader => "Who is the leader?",
        }
    }

    /// Returns whether the room knows the right answer. Otherwise it knows only which nodes agree with most others.
    pub(crate) fn has_truth(self) -> bool {
        self != Self::Same
    }

    /// Returns whether a script's answers follow crashes and newcomers, and not requests. Frozen nodes are then not asked.
    pub(crate) fn is_about_nodes(self) -> bool {
        matches!(self, Self::Members | Self::Leader)
    }

    /// Returns whether a node's answer is an [`Answer`], and not one of the tables that it keeps.
    pub(crate) fn has_one_answer(self) -> bool {
        !matches!(self, Self::Books | Self::Alive)
    }
}

/// An answer that is a single value: that of a node, or the truth.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Answer {
    /// An estimate.
    Guess(f64),
    /// The value of a counter.
    Count(u64),
    /// A set of books, in order of number.
    Books(Vec<BookId>),
    /// The content of a register.
    Register {
        /// The book that was written last.
        book: BookId,
        /// The node that wrote it.
        writer: NodeId,
    },
    /// The ports of the nodes that are thought alive, in order. The node's own is among them.
    Ports(Rc<[u16]>),
    /// A set of requested values, in order.
    Values(Rc<[i64]>),
    /// A sum of requested values.
    Sum(i64),
    /// Any value of a script.
    Any(Rc<serde_json::Value>),
    /// The highest requested value; 0 before the first.
    Max(i64),
    /// The port of the leader, if the node names one.
    Leader(Option<u16>),
}

impl Answer {
    /// Returns whether it is right: a guess within 1% of the truth, or else the truth itself.
    pub(crate) fn is_right(&self, truth: &Self) -> bool {
        match (self, truth) {
            (Self::Guess(guess), Self::Guess(truth)) => {
                (guess - truth).abs() <= TOLERANCE * truth.abs()
            }
            _ => self == truth,
        }
    }

    /// Returns the number by which a chart shows it; for a set, its size.
    pub(crate) fn number(&self) -> Option<f64> {
        match self {
            Self::Guess(guess) => Some(*guess),
            Self::Count(count) => Some(*count as f64),
            Self::Books(books) => Some(books.len() as f64),
            Self::Register { .. } | Self::Leader(_) => None,
            Self::Ports(ports) => Some(ports.len() as f64),
            Self::Values(values) => Some(values.len() as f64),
            Self::Sum(number) | Self::Max(number) => Some(*number as f64),
            Self::Any(value) => value.as_f64(),
        }
    }

    /// Returns the mean of some numbers; `None` if there are none.
    pub(super) fn mean(numbers: impl ExactSizeIterator<Item = u32>) -> Option<Self> {
        let count = numbers.len();
        (count > 0).then(|| Self::Guess(numbers.map(f64::from).sum::<f64>() / count as f64))
    }
}
