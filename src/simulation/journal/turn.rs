//! The entries with which a node's absence begins or ends.

use super::{Entry, EventKind, ScheduleResult};
use crate::command::Command;
use crate::message::NodeId;

/// The cause of a failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Way {
    /// The node was killed, or left for good.
    Killed,
    /// It was frozen.
    Frozen,
    /// Every link to it and from it was cut.
    CutOff,
}

impl Way {
    /// Returns its name.
    pub(crate) fn label(self) -> &'static str {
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
            what => {
                let Effect {
                    command,
                    nodes,
                    is_done,
                } = what.effect()?;
                match command {
                    Command::Isolate(_) if is_done => Some(Turn::Gone(nodes, Way::CutOff)),
                    Command::Isolate(_) => Some(Turn::Back(nodes)),
                    Command::Heal(None) if is_done => Some(Turn::Healed),
                    _ => None,
                }
            }
        }
    }
}

/// A command that was done or undone.
pub(crate) struct Effect<'a> {
    pub command: &'a Command,
    /// The nodes that it names.
    pub nodes: &'a [NodeId],
    pub is_done: bool,
}

impl EventKind {
    /// Returns the command that took effect.
    #[inline]
    pub(crate) fn effect(&self) -> Option<Effect<'_>> {
        let (line, is_done) = match self {
            Self::Commanded(line) => (&**line, true),
            Self::Scheduled(deed) if deed.how == ScheduleResult::Done => (&deed.line, true),
            Self::Scheduled(deed) if deed.how == ScheduleResult::Undone => (&deed.line, false),
            _ => return None,
        };
        Some(Effect {
            command: &line.command,
            nodes: &line.nodes,
            is_done,
        })
    }
}
