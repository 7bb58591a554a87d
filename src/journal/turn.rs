//! The entries with which a node's absence begins or ends.

use super::{CommandLine, Entry, EventKind, ScheduleResult};
use crate::message::NodeId;

/// The cause of a failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Way {
    /// The node was killed, or left for good.
    Killed,
    /// It was frozen.
    Frozen,
    /// Every link to it and from it was cut.
    CutOff,
}

impl Way {
    /// Returns its name.
    #[must_use]
    pub fn label(self) -> &'static str {
        match self {
            Self::Killed => "killed",
            Self::Frozen => "frozen",
            Self::CutOff => "cut off",
        }
    }
}

/// A change of the nodes that are gone.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Turn<'a> {
    /// These nodes are gone.
    Gone(&'a [NodeId], Way),
    /// These nodes are back.
    Back(&'a [NodeId]),
    /// All nodes that were cut off are back.
    Healed,
}

impl Entry {
    /// Returns the change that it reports, if there is one.
    #[inline]
    pub(crate) fn turn(&self) -> Option<Turn<'_>> {
        let node = std::slice::from_ref(&self.node);
        match &self.what {
            EventKind::Killed { .. } | EventKind::Left { was_up: true, .. } => {
                Some(Turn::Gone(node, Way::Killed))
            }
            EventKind::Frozen => Some(Turn::Gone(node, Way::Frozen)),
            EventKind::Restarted { .. } | EventKind::Thawed { .. } => Some(Turn::Back(node)),
            what => match what.command()? {
                (line, is_done) if line.text.starts_with("isolate ") => Some(if is_done {
                    Turn::Gone(&line.nodes, Way::CutOff)
                } else {
                    Turn::Back(&line.nodes)
                }),
                (line, is_done) => (is_done && line.text == "heal").then_some(Turn::Healed),
            },
        }
    }
}

impl EventKind {
    /// Returns the command that took effect, with `true` if it was done and `false` if it was undone.
    #[inline]
    pub(crate) fn command(&self) -> Option<(&CommandLine, bool)> {
        match self {
            Self::Commanded(line) => Some((line, true)),
            Self::Scheduled(deed) if deed.how == ScheduleResult::Done => Some((&deed.line, true)),
            Self::Scheduled(deed) if deed.how == ScheduleResult::Undone => {
                Some((&deed.line, false))
            }
            _ => None,
        }
    }
}
