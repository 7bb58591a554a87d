//! The entries of the log.

use std::rc::Rc;

use crate::base::heap::RC_OVERHEAD;
use crate::base::time::{SimTime, Span};
use crate::command::Command;
use crate::message::{BookId, Kind, Liveness, Message, NodeId, Packet, Place};
use crate::network::Flight;
use crate::protocol::{Forwarding, Memory, Reason, Verdict};

/// The journey of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Transit {
    /// Its number in the run.
    pub number: u64,
    /// The number of the message whose arrival caused it; 0 if none did.
    pub parent: u64,
    /// The sender; `None` if a person handed it over.
    pub from: Option<NodeId>,
    /// The receiver.
    pub to: NodeId,
    /// The time at which it was sent.
    pub sent_at: SimTime,
    /// The time at which it arrived, or would have.
    pub arrives_at: SimTime,
    /// The number of links that its news had crossed on arrival.
    pub hops: u32,
    /// The part of its way that it had covered at the time of the entry, in millionths: all of it unless
    /// it ended early.
    pub done_ppm: u32,
}

/// A person's intervention on a message in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Intervention {
    /// It was dropped.
    Dropped,
    /// It was delivered at once.
    Delivered,
    /// It was delayed by that much.
    Delayed(Span),
    /// It is held where it is.
    Held,
    /// It was released.
    Released,
    /// It swapped its arrival time with the message of that number, the next on its link.
    Swapped(u64),
    /// It was redirected; that node was the receiver before.
    Redirected(NodeId),
    /// Its text was changed; this was the text before.
    Edited(Rc<Message>),
}

/// The owner of entries that are about no node: no node has port 0.
pub(crate) const NOBODY: NodeId = NodeId(0);

/// The most nodes listed for a command; one that names more belongs to [`NOBODY`].
pub(crate) const NAMED_MAX: usize = 256;

/// A command with the nodes it names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct CommandLine {
    pub command: Command,
    /// The nodes it names, in order of their numbers, without repetition: at most [`NAMED_MAX`], or
    /// none.
    pub nodes: Vec<NodeId>,
    /// The link that it names, or both directions of it.
    pub ways: Vec<(NodeId, NodeId)>,
}

impl CommandLine {
    /// Returns the owner of entries about it: its node if it names exactly one, or else [`NOBODY`].
    pub(crate) fn owner(&self) -> NodeId {
        match self.nodes.as_slice() {
            [one] => *one,
            _ => NOBODY,
        }
    }
}

/// An action of a schedule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ScheduleAction {
    /// The number of the schedule.
    pub schedule: u32,
    /// The command it did or undid.
    pub line: CommandLine,
    /// The result.
    pub how: ScheduleResult,
}

/// The result of a scheduled command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ScheduleResult {
    /// It was done.
    Done,
    /// It was undone.
    Undone,
    /// It failed for that reason; the next time may be different.
    Refused(String),
}

/// An entry of the journal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Entry {
    /// The time.
    pub at: SimTime,
    /// The owner: the node that acted, or the message's receiver.
    pub node: NodeId,
    /// The event.
    pub what: EventKind,
    /// The number of the previous entry with the same `node`; `None` for the first.
    pub previous: Option<u64>,
}

impl Entry {
    /// Returns whether a node did, received or sent something here, or a command names it.
    pub(crate) fn concerns(&self, node: NodeId) -> bool {
        self.node == node
            || self.what.transit().and_then(|transit| transit.from) == Some(node)
            || self.what.names(node)
    }
}

/// An event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum EventKind {
    /// The node heard a rumor.
    Heard {
        /// Its journey.
        transit: Transit,
        /// Its content.
        message: Message,
        /// What the node made of it.
        verdict: Verdict,
        /// Where the node forwarded it.
        onward: Forwarding,
        /// Whether its origin became a peer.
        learned: bool,
    },
    /// The node told its peers its favourite.
    Gossiped {
        /// The message.
        message: Message,
        /// The receivers.
        to: Rc<[NodeId]>,
    },
    /// The node asked an introducer for peers.
    Asked {
        /// The introducer.
        introducer: NodeId,
    },
    /// The node answered a newcomer.
    Answered {
        /// The request's journey.
        transit: Transit,
        /// The number of peers in the answer.
        peers: u32,
        /// The number of books in the answer.
        books: u32,
    },
    /// The node learned of peers.
    Introduced {
        /// The answer's journey.
        transit: Transit,
        /// The new ones.
        learned: Rc<[NodeId]>,
    },
    /// The node read a message that contained no news for it.
    Read(Transit, Packet),
    /// The node could not read a message, because it runs another protocol.
    Unread(Transit, Packet),
    /// The node stopped forwarding a rumor.
    Stopped(Message),
    /// The node has a new favourite.
    Picked {
        /// The book.
        book: BookId,
        /// Its version.
        version: u64,
    },
    /// The node's protocol, a script, printed a text or made a mistake.
    Noted {
        /// The text, or what is wrong.
        text: Rc<str>,
        /// The place of the mistake; `None` for a text.
        place: Option<Place>,
    },
    /// The node gained a peer.
    Linked(NodeId),
    /// The node lost a peer.
    Unlinked(NodeId),
    /// The node changed its opinion of another node.
    Believes {
        /// The other node.
        about: NodeId,
        /// The new opinion.
        is: Liveness,
        /// The reason.
        because: Reason,
    },
    /// A message for the node waits, because it is frozen.
    Waits(Transit, Packet),
    /// A message for the node waits in its queue, because it is slow.
    StandsInLine(Transit, Packet),
    /// A message for the node was lost on its way; it would have arrived at `arrives_at`.
    Lost(Transit, Packet),
    /// A message for the node was stopped by a cut on its way or on arrival.
    Cut(Transit, Packet),
    /// A message for the node arrived while it was dead.
    Dead(Transit, Packet),
    /// A message for the node was dropped, because too many were in flight or waiting.
    Dropped(Transit, Packet),
    /// A message for the node was dropped, because the queue of its link was full.
    Crowded(Transit, Packet),
    /// A message for the node was duplicated.
    Duplicated {
        /// The copy's journey.
        transit: Transit,
        /// The content of both.
        said: Packet,
        /// The number of the original.
        of: u64,
    },
    /// A person intervened on a message for the node; the other fields are those after it.
    Touched(Transit, Packet, Intervention),
    /// A schedule did or undid something. The entry belongs to the node it is about if there is exactly
    /// one, or else to [`NOBODY`].
    Scheduled(Rc<ScheduleAction>),
    /// A person gave a command that no other entry reports: a cut, a setting, a schedule. The entry
    /// belongs to the node it is about if there is exactly one, or else to [`NOBODY`].
    Commanded(Rc<CommandLine>),
    /// The node was created.
    Created,
    /// The node was killed, and messages waiting for it were lost.
    Killed {
        /// The number of those messages.
        waiting: u32,
    },
    /// The node was removed, and messages waiting for it were lost.
    Left {
        /// The number of those messages.
        waiting: u32,
        /// Whether it was alive, frozen or not.
        was_up: bool,
    },
    /// The node was restarted.
    Restarted {
        /// What it remembers.
        memory: Memory,
    },
    /// The node was frozen.
    Frozen,
    /// The node was thawed, and receives the messages that waited for it.
    Thawed {
        /// The number of those messages.
        waiting: u32,
    },
}

impl EventKind {
    /// Returns whether it is a failure, its end, a command that may be either, or an opinion about a node.
    pub(crate) fn is_about_failures(&self) -> bool {
        matches!(
            self,
            Self::Believes { .. }
                | Self::Scheduled(_)
                | Self::Commanded(_)
                | Self::Created
                | Self::Killed { .. }
                | Self::Left { .. }
                | Self::Restarted { .. }
                | Self::Frozen
                | Self::Thawed { .. }
        )
    }

    /// Returns the journey of the message that arrived; `None` for other events.
    pub(crate) fn arrival(&self) -> Option<&Transit> {
        match self {
            Self::Heard { transit, .. }
            | Self::Answered { transit, .. }
            | Self::Introduced { transit, .. }
            | Self::Read(transit, _)
            | Self::Unread(transit, _) => Some(transit),
            _ => None,
        }
    }

    /// Returns the journey and the content of a message that ended without being delivered.
    pub(crate) fn undelivered(&self) -> Option<(&Transit, &Packet)> {
        match self {
            Self::Lost(transit, said)
            | Self::Cut(transit, said)
            | Self::Dead(transit, said)
            | Self::Dropped(transit, said)
            | Self::Crowded(transit, said)
            | Self::Touched(transit, said, Intervention::Dropped) => Some((transit, said)),
            _ => None,
        }
    }

    /// Returns whether it is about a message that has not reached its node, so that the node knows nothing of it.
    pub(crate) fn is_unnoticed(&self) -> bool {
        self.stopped().is_some()
    }

    /// Returns the journey and the content of a message that waits, ended early, or was touched.
    fn stopped(&self) -> Option<(&Transit, &Packet)> {
        match self {
            Self::Waits(transit, said)
            | Self::StandsInLine(transit, said)
            | Self::Duplicated { transit, said, .. }
            | Self::Touched(transit, said, _) => Some((transit, said)),
            _ => self.undelivered(),
        }
    }

    /// Returns the journey of the message that this is about; `None` if it is about none or several.
    pub(crate) fn transit(&self) -> Option<&Transit> {
        let stopped = self.stopped().map(|(transit, _)| transit);
        stopped.or_else(|| self.arrival())
    }

    /// Returns the content of the message that this is about, if there is a single one and its content
    /// is known.
    pub(crate) fn said(&self) -> Option<Packet> {
        match self {
            Self::Heard { message, .. } => Some(Packet::Rumor(Kind::RUMOR, *message)),
            Self::Read(_, said) | Self::Unread(_, said) => Some(said.clone()),
            _ => self.stopped().map(|(_, said)| said.clone()),
        }
    }

    /// Returns the size of the data in its packet, if that is of a custom protocol.
    #[inline]
    pub(super) fn data_bytes(&self) -> u64 {
        let said = match self {
            Self::Heard { .. } => None,
            Self::Read(_, said) | Self::Unread(_, said) => Some(said),
            _ => self.stopped().map(|(_, said)| said),
        };
        match said {
            Some(Packet::Custom(_, packet)) => packet.data.len() as u64,
            _ => 0,
        }
    }

    /// Returns the size of its lists in bytes.
    pub(super) fn bytes_beside(&self) -> usize {
        let of = |nodes: usize| nodes * size_of::<NodeId>() + RC_OVERHEAD;
        match self {
            Self::Heard {
                onward: Forwarding::Forwarded(to),
                ..
            }
            | Self::Gossiped { to, .. } => of(to.len()),
            Self::Introduced { learned, .. } => of(learned.len()),
            Self::Heard { .. } => 0,
            what => what.said().map_or(0, |said| said.heap_bytes()),
        }
    }

    /// Returns the command that this is about, if there is one.
    pub(crate) fn line(&self) -> Option<&CommandLine> {
        match self {
            Self::Scheduled(deed) => Some(&deed.line),
            Self::Commanded(line) => Some(line),
            _ => None,
        }
    }

    /// Returns whether this is about a command that names a node.
    pub(crate) fn names(&self, node: NodeId) -> bool {
        self.line()
            .is_some_and(|line| line.nodes.binary_search(&node).is_ok())
    }
}

impl Transit {
    /// Returns the journey of a message that has ended.
    #[must_use]
    pub(crate) fn of(flight: &Flight) -> Self {
        Self {
            number: flight.number,
            parent: flight.parent,
            from: flight.from,
            to: flight.to,
            sent_at: flight.sent_at,
            arrives_at: flight.arrives_at,
            hops: flight.hops,
            done_ppm: 1_000_000,
        }
    }
}
