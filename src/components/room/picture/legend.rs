//! The picture's legend, which lists only what is on the screen.

use yew::prelude::*;

use super::large::link_stride;
use crate::base::time::{SimTime, Span};
use crate::components::room::context::RoomContext;
use crate::display::shade::Shade;
use crate::display::snapshot::{Dot, Frame, LinkMark, Snapshot, Status};
use crate::protocol::PacketMark;

/// The legend's entry for a kind of message.
struct MessageKey {
    class: &'static str,
    label: &'static str,
    applies_to: fn(&Dot) -> bool,
}

/// The keys of messages.
const MESSAGE_KEYS: [MessageKey; 5] = [
    MessageKey {
        class: "key-rumor",
        label: "rumor",
        applies_to: |dot| !dot.is_lost && dot.mark == PacketMark::News,
    },
    MessageKey {
        class: "key-request",
        label: "asks",
        applies_to: |dot| !dot.is_lost && dot.mark == PacketMark::Question,
    },
    MessageKey {
        class: "key-peers",
        label: "answers",
        applies_to: |dot| !dot.is_lost && dot.mark == PacketMark::Answer,
    },
    MessageKey {
        class: "key-cross",
        label: "lost",
        applies_to: |dot| dot.is_lost,
    },
    MessageKey {
        class: "key-copy",
        label: "copy",
        applies_to: |dot| dot.is_copy,
    },
];
/// The number of keys at the start of [`MESSAGE_KEYS`] that explain shapes. They are not needed while messages carry their titles.
const SHAPE_KEYS: usize = 3;

/// The CSS class of a key, and its label if there is such a thing on the screen.
type Key = (&'static str, Option<&'static str>);

/// The time for which a key outlasts its last message, so that the legend does not flicker.
const KEY_LINGER: Span = Span::from_micros(1_500_000);

/// The time at which each kind of message was last on the screen.
#[derive(Default)]
pub(super) struct RecentMessages {
    last_seen: [Option<SimTime>; MESSAGE_KEYS.len()],
}

impl RecentMessages {
    /// Records the kinds of messages in a frame, and forgets those that have been gone for [`KEY_LINGER`].
    pub(super) fn record(&mut self, frame: &Frame, has_titles: bool) {
        for (index, (last_seen, key)) in self.last_seen.iter_mut().zip(MESSAGE_KEYS).enumerate() {
            let needs_key = index >= SHAPE_KEYS || !has_titles;
            *last_seen = if needs_key && frame.dots.iter().any(key.applies_to) {
                Some(frame.now)
            } else {
                last_seen.filter(|time| (*time..*time + KEY_LINGER).contains(&frame.now))
            };
        }
    }
}

/// The legend of a picture, with a key for each kind of message, link and node on the screen.
pub(super) struct Legend<'a> {
    pub snapshot: &'a Snapshot,
    pub room: &'a RoomContext,
    pub recent_messages: &'a RecentMessages,
    /// Nodes and links are drawn on canvases.
    pub is_large: bool,
    /// Walls separate the sides of a partition.
    pub has_walls: bool,
    /// Messages are arrows that do not move.
    pub is_still: bool,
}

impl Legend<'_> {
    pub(super) fn view(&self) -> Html {
        // Messages come and go most often, and the legend is aligned at its end: so they come first.
        let keys = self
            .message_keys()
            .into_iter()
            .chain(self.link_keys())
            .chain(self.node_keys());
        let keys = keys.filter_map(|(class, label)| {
            Some(html! { <span key={class} class={classes!("key", class)}>{ label? }</span> })
        });
        let faults = if self.is_large {
            fault_names(self.snapshot)
        } else {
            Vec::new()
        };
        let stride = if self.is_large && !self.is_following() {
            link_stride(self.snapshot.links.len())
        } else {
            1
        };
        html! {
            <p class="legend" aria-hidden="true">
                { for keys }
                if !faults.is_empty() { <span class="key key-ailing">{ format!("node: {}", faults.join(", ")) }</span> }
                if stride > 1 { <span class="key none">{ format!("1 of {stride} links shown") }</span> }
            </p>
        }
    }

    fn is_following(&self) -> bool {
        self.room.followed.is_some()
    }

    /// Returns the keys of recent messages, and those of the followed news.
    fn message_keys(&self) -> Vec<Key> {
        let keys = MESSAGE_KEYS.iter().zip(self.recent_messages.last_seen);
        let mut keys: Vec<_> = keys
            .map(|(key, last_seen)| (key.class, last_seen.map(|_| key.label)))
            .collect();
        if let Some(followed) = &self.room.followed {
            let audience = &followed.audience;
            keys.drain(..SHAPE_KEYS);
            keys.extend([
                ("key-ways", audience.ways().next().map(|_| "who told whom")),
                ("key-heard", (audience.heard > 0).then_some("has heard")),
                (
                    "key-unheard",
                    (!audience.is_complete()).then_some("has not"),
                ),
            ]);
        } else if self.is_still || !self.room.verdicts.is_empty() && !self.room.has_books {
            // Without motion, messages of every kind are arrows. Those of a script are no rumors.
            let class = if self.is_still {
                "key-arrow"
            } else {
                "key-rumor"
            };
            let has_messages = keys.drain(..SHAPE_KEYS).any(|(_, label)| label.is_some());
            keys.insert(0, (class, has_messages.then_some("message")));
        }
        keys
    }

    /// Returns the keys of the links' roles and faults. Cut links that cross a wall need no key.
    fn link_keys(&self) -> [Key; 5] {
        let (snapshot, marks) = (self.snapshot, &self.snapshot.marks);
        let is_cut = |mark: &LinkMark| {
            let side = |node: usize| snapshot.sides.get(node).filter(|_| self.has_walls);
            mark.is_cut()
                && snapshot
                    .links
                    .get(mark.link)
                    .is_some_and(|&(a, b, _)| side(a) == side(b))
        };
        let role_name = |has_role: fn(&LinkMark) -> bool| {
            marks
                .iter()
                .find(|mark| has_role(mark))
                .and_then(LinkMark::role)
                .filter(|_| !self.is_following())
        };
        [
            ("key-of-use", role_name(LinkMark::is_of_use)),
            ("key-spare", role_name(LinkMark::is_spare)),
            ("key-cut", marks.iter().any(is_cut).then_some("cut")),
            (
                "key-held",
                marks.iter().any(LinkMark::is_held).then_some("held"),
            ),
            (
                "key-slow",
                marks.iter().any(LinkMark::is_slow).then_some("slow"),
            ),
        ]
    }

    /// Returns the keys of the nodes' states and answers.
    fn node_keys(&self) -> [Key; 7] {
        let (snapshot, room) = (self.snapshot, self.room);
        let has_suspected = !self.is_large
            && snapshot
                .doubts
                .iter()
                .any(|&[suspecting, _]| suspecting > 0);
        let has_thought_dead = !self.is_large
            && snapshot
                .doubts
                .iter()
                .any(|&[_, thinking_dead]| thinking_dead > 0);
        let has_status =
            |status| self.is_large && snapshot.nodes.iter().any(|node| node.status == status);
        let verdicts = || {
            room.verdicts
                .iter()
                .flatten()
                .filter(|_| !self.is_following())
        };
        [
            ("key-suspected", has_suspected.then_some("suspected")),
            ("key-doubted", has_thought_dead.then_some("thought dead")),
            (
                "key-node",
                (has_status(Status::Up) && room.shade(0) == Shade::Person)
                    .then_some("node, filled as it learns"),
            ),
            (
                "key-right",
                verdicts()
                    .any(|verdict| verdict.is_right)
                    .then_some("right"),
            ),
            (
                "key-wrong",
                verdicts()
                    .any(|verdict| !verdict.is_right)
                    .then_some("wrong"),
            ),
            ("key-frozen", has_status(Status::Frozen).then_some("frozen")),
            ("key-dead", has_status(Status::Dead).then_some("dead")),
        ]
    }
}

/// Returns the kinds of faults that nodes have, a word each.
fn fault_names(snapshot: &Snapshot) -> Vec<&'static str> {
    let mut names = Vec::new();
    for fault in snapshot.nodes.iter().flat_map(|node| &node.health.signs) {
        if !names.contains(&fault.word) {
            names.push(fault.word);
        }
    }
    names
}
