//! The picture's legend, which lists only what is on the screen.

use yew::prelude::*;

use super::canvas_room::link_stride;
use super::following::stop_key;
use crate::analysis::snapshot::{Dot, Frame, LinkMark, Snapshot, Status};
use crate::base::time::{SimTime, Span};
use crate::draw::people::{WHOLE_TITLE_LETTERS, shortened};
use crate::page::picture::implied_links::is_implied;
use crate::page::picture::shade::Shade;
use crate::page::room::view::RoomView;
use crate::page::subject::following::UNFOLLOWED_MAX;
use crate::page::subject::prospect::Stop;
use crate::protocol::PacketMark;

/// The legend's entry for a kind of message.
struct MessageEntry {
    class: &'static str,
    label: &'static str,
    applies_to: fn(&Dot) -> bool,
}

/// The entries for messages.
const MESSAGE_ENTRIES: [MessageEntry; 5] = [
    MessageEntry {
        class: "key-rumor",
        label: "rumor",
        applies_to: |dot| !dot.is_lost && dot.mark == PacketMark::News,
    },
    MessageEntry {
        class: "key-request",
        label: "asks",
        applies_to: |dot| !dot.is_lost && dot.mark == PacketMark::Question,
    },
    MessageEntry {
        class: "key-peers",
        label: "answers",
        applies_to: |dot| !dot.is_lost && dot.mark == PacketMark::Answer,
    },
    MessageEntry {
        class: "key-cross",
        label: "lost",
        applies_to: |dot| dot.is_lost,
    },
    MessageEntry {
        class: "key-copy",
        label: "copy",
        applies_to: |dot| dot.is_copy,
    },
];
/// The number of entries at the start of [`MESSAGE_ENTRIES`] that explain shapes. They are not needed while messages carry their titles.
const SHAPE_ENTRY_COUNT: usize = 3;

/// The CSS class of an entry, and its label if there is such a thing on the screen.
type Entry = (&'static str, Option<&'static str>);

/// The time for which an entry outlasts its last message, so that the legend does not flicker.
const ENTRY_LINGER: Span = Span::from_micros(1_500_000);

/// The time at which each kind of message was last on the screen.
#[derive(Default)]
pub(super) struct RecentMessageKinds {
    last_seen: [Option<SimTime>; MESSAGE_ENTRIES.len()],
    /// A message without the followed news was on the screen. Those come in every round, so their entry stays.
    has_had_others: bool,
}

impl RecentMessageKinds {
    /// Records the kinds of messages in a frame, and forgets those that have been gone for [`ENTRY_LINGER`].
    pub(super) fn record(&mut self, frame: &Frame, has_titles: bool) {
        self.has_had_others |= frame.dots.iter().any(|dot| dot.origin.is_none());
        for (index, (last_seen, entry)) in
            self.last_seen.iter_mut().zip(MESSAGE_ENTRIES).enumerate()
        {
            let needs_entry = index >= SHAPE_ENTRY_COUNT || !has_titles;
            *last_seen = if needs_entry && frame.dots.iter().any(entry.applies_to) {
                Some(frame.now)
            } else {
                last_seen.filter(|time| (*time..*time + ENTRY_LINGER).contains(&frame.now))
            };
        }
    }
}

/// The legend of a picture, with an entry for each kind of message, link and node on the screen.
pub(super) struct Legend<'a> {
    pub snapshot: &'a Snapshot,
    pub room_view: &'a RoomView,
    pub recent_message_kinds: &'a RecentMessageKinds,
    /// The stop of the followed news, if links are marked with it.
    pub marked_stop: Option<&'a Stop>,
    /// Nodes and links are drawn on canvases.
    pub has_nodes_on_canvas: bool,
    /// People are pills, with words beside them.
    pub has_pills: bool,
    /// Walls separate the sides of a partition.
    pub has_walls: bool,
    /// Messages are arrows that do not move.
    pub draws_static_arrows: bool,
}

impl Legend<'_> {
    pub(super) fn view(&self) -> Html {
        // The legend fills from its end. Messages come and go most often, so they are farthest from there, and are the first to lack space.
        let entries = self
            .message_entries()
            .into_iter()
            .chain(self.link_entries())
            .chain(self.puzzle_entries())
            .chain(self.node_entries());
        let entries = entries.rev().filter_map(|(class, label)| {
            Some(html! { <span class={classes!("key", class)}>{ self.worded(class, label?) }</span> })
        });
        let faults = if self.has_nodes_on_canvas {
            fault_names(self.snapshot)
        } else {
            Vec::new()
        };
        let stride = if self.has_nodes_on_canvas && !self.is_following() {
            link_stride(self.snapshot.links.len())
        } else {
            1
        };
        html! {
            <p class="legend" aria-hidden="true">
                if !faults.is_empty() { <span class="key key-ailing">{ format!("node: {}", faults.join(", ")) }</span> }
                if stride > 1 { <span class="key none">{ format!("1 of {stride} links shown") }</span> }
                { for entries }
            </p>
        }
    }

    /// Returns the label of an entry. A puzzle has no menu that names the followed book, and its people can lose the book again.
    fn worded(&self, class: &str, label: &'static str) -> AttrValue {
        let label = match class {
            "key-heard" if self.room_view.may_have_lost_news() => "has it",
            _ => label,
        };
        match &self.room_view.followed_news {
            Some(followed) if class == "key-heard" && self.is_in_puzzle() => format!(
                "has {}",
                shortened(&followed.audience.title, WHOLE_TITLE_LETTERS)
            )
            .into(),
            Some(followed)
                if class == "key-unheard"
                    && self.is_in_puzzle()
                    && followed.audience.heard == 0 =>
            {
                format!(
                    "lacks {}",
                    shortened(&followed.audience.title, WHOLE_TITLE_LETTERS)
                )
                .into()
            }
            _ if class == "key-unheard" && self.is_in_puzzle() => "lacks it".into(),
            Some(followed)
                if matches!(class, "key-heard" | "key-unheard")
                    && self.room_view.shows_knowledge() =>
            {
                match followed.common_belief(class == "key-heard") {
                    Some(common) if common.has_exceptions => {
                        format!("{label} (most: {})", common.line.text).into()
                    }
                    Some(common) => format!("{label} ({})", common.line.text).into(),
                    None => label.into(),
                }
            }
            _ => label.into(),
        }
    }

    fn is_in_puzzle(&self) -> bool {
        self.room_view.allowed_actions.is_some()
    }

    /// Returns the entries for the lines that stand out in a puzzle.
    fn puzzle_entries(&self) -> [Entry; 3] {
        let doubt = self
            .room_view
            .suspicions
            .first()
            .filter(|_| self.is_in_puzzle());
        [
            ("key-opened", self.room_view.opened_links),
            (
                "key-verdict",
                doubt.filter(|it| it.is_final).map(|_| "the verdict"),
            ),
            (
                "key-verdict open",
                doubt.filter(|it| !it.is_final).map(|_| "the suspicion"),
            ),
        ]
    }

    fn is_following(&self) -> bool {
        self.room_view.followed_news.is_some()
    }

    /// Returns the entries for recent messages, and those for the followed news.
    fn message_entries(&self) -> Vec<Entry> {
        let entries = MESSAGE_ENTRIES
            .iter()
            .zip(self.recent_message_kinds.last_seen);
        let mut entries: Vec<_> = entries
            .map(|(entry, last_seen)| (entry.class, last_seen.map(|_| entry.label)))
            .collect();
        if let Some(exchange) = &self.room_view.exchange {
            let hearers = exchange
                .hearers
                .as_ref()
                .map_or(&[][..], |(_, hearers)| hearers);
            let has_changed = |wanted| exchange.changed_links.iter().any(|link| link.2 == wanted);
            return vec![
                (
                    "key-cross",
                    exchange
                        .arrows
                        .iter()
                        .any(|arrow| arrow.is_lost(exchange.now))
                        .then_some("did not arrive"),
                ),
                ("key-heard", hearers.contains(&true).then_some("has heard")),
                ("key-unheard", hearers.contains(&false).then_some("has not")),
                ("key-gained", has_changed(true).then_some("new link")),
                ("key-dropped", has_changed(false).then_some("dropped link")),
                ("key-to-spare", exchange.spares.first().map(|_| "spare")),
            ];
        } else if let Some(followed) = &self.room_view.followed_news {
            let audience = &followed.audience;
            entries.drain(..SHAPE_ENTRY_COUNT);
            let has_others = self.snapshot.nodes.len() <= UNFOLLOWED_MAX
                && !self.is_in_puzzle()
                && self.marked_stop.is_none()
                && self.recent_message_kinds.has_had_others;
            entries.insert(0, ("key-other", has_others.then_some("other talk")));
            if let Some((class, label)) = self.marked_stop.map(stop_key) {
                entries.retain(|(other, _)| *other != class);
                entries.push((class, Some(label)));
            }
            entries.extend([
                // With the stop as well, the legend would need a second row, which covers names.
                (
                    "key-ways",
                    followed
                        .ways
                        .first()
                        .filter(|_| self.marked_stop.is_none())
                        .map(|_| "who told whom"),
                ),
                ("key-heard", (audience.heard > 0).then_some("has heard")),
                (
                    "key-unheard",
                    (!audience.is_complete()).then_some("has not"),
                ),
            ]);
        } else if self.draws_static_arrows || self.room_view.is_about_answers() {
            // One entry, "message", stands for all kinds: without motion all are arrows, and a protocol that computes answers and
            // spreads no books sends dots that are no rumors.
            let class = if self.draws_static_arrows {
                "key-arrow"
            } else {
                "key-rumor"
            };
            let has_messages = entries
                .drain(..SHAPE_ENTRY_COUNT)
                .any(|(_, label)| label.is_some());
            entries.insert(0, (class, has_messages.then_some("message")));
        }
        entries
    }

    /// Returns the entries for the links' roles and faults.
    fn link_entries(&self) -> [Entry; 7] {
        let snapshot = self.snapshot;
        let marks = &self.snapshot.marks;
        let is_cut_within_side = |mark: &LinkMark| {
            let side = |node: usize| snapshot.sides.get(node).filter(|_| self.has_walls);
            mark.is_cut()
                && snapshot
                    .links
                    .get(mark.link)
                    .is_some_and(|&(a, b, _)| side(a) == side(b))
        };
        let is_implied = is_implied(snapshot.nodes.len(), snapshot.links.len(), marks);
        let role_name = |has_role: fn(&LinkMark) -> bool| {
            marks
                .iter()
                .find(|mark| has_role(mark) && (self.has_nodes_on_canvas || !is_implied(mark.link)))
                .and_then(LinkMark::role)
        };
        // The rules beside an exchange do without the protocol's own words.
        let plain = |role, words| {
            if self.room_view.exchange.is_some() {
                words
            } else {
                role
            }
        };
        let is_across = |&(a, b, _): &(usize, usize, bool)| {
            self.has_walls && snapshot.sides.get(a) != snapshot.sides.get(b)
        };
        let is_one_way = |link @ &(a, _, is_mutual): &(usize, usize, bool)| {
            !is_mutual
                && !is_across(link)
                && snapshot
                    .nodes
                    .get(a)
                    .is_some_and(|node| node.status != Status::Dead)
        };
        // Behind followed news these lines are faint, and the legend is full.
        let shows_dashes = !self.has_nodes_on_canvas && !self.is_following();
        [
            (
                "key-spare",
                (shows_dashes && snapshot.links.iter().any(is_across)).then_some("cut off"),
            ),
            (
                "key-one-way",
                (shows_dashes && snapshot.links.iter().any(is_one_way))
                    .then_some("only tells this way"),
            ),
            (
                "key-of-use",
                role_name(LinkMark::is_of_use).map(|role| plain(role, "carries books")),
            ),
            (
                "key-spare",
                role_name(LinkMark::is_spare).map(|role| plain(role, "only announces")),
            ),
            (
                "key-cut",
                marks.iter().any(is_cut_within_side).then_some("cut"),
            ),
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

    /// Returns the entries for the nodes' states and answers. Only SVG nodes show doubts, and only nodes on a canvas need their shapes
    /// explained.
    fn node_entries(&self) -> [Entry; 7] {
        let snapshot = self.snapshot;
        let room_view = self.room_view;
        let are_doubts_wordless = !self.has_nodes_on_canvas && !self.has_pills;
        let has_suspected = are_doubts_wordless
            && snapshot
                .doubts
                .iter()
                .any(|&[suspecter_count, _]| suspecter_count > 0);
        let has_thought_dead = are_doubts_wordless
            && snapshot
                .doubts
                .iter()
                .any(|&[_, thinks_dead_count]| thinks_dead_count > 0);
        let needs_status_entry = |status| {
            self.has_nodes_on_canvas && snapshot.nodes.iter().any(|node| node.status == status)
        };
        // All nodes have the same kind of shade, so the first stands for all.
        let counts_books = room_view.shows_knowledge() && room_view.shade(0) == Shade::Person;
        let verdicts = || {
            room_view
                .verdicts
                .iter()
                .flatten()
                .filter(|_| !self.is_following() && room_view.exchange.is_none())
        };
        [
            ("key-suspected", has_suspected.then_some("suspected")),
            ("key-doubted", has_thought_dead.then_some("thought dead")),
            (
                "key-node",
                (counts_books && !self.has_pills).then_some("node, filled as it learns"),
            ),
            (
                "key-right",
                verdicts()
                    .find(|verdict| verdict.is_right)
                    .map(|verdict| verdict.word()),
            ),
            (
                "key-wrong",
                verdicts()
                    .find(|verdict| !verdict.is_right)
                    .map(|verdict| verdict.word()),
            ),
            (
                "key-frozen",
                needs_status_entry(Status::Frozen).then_some("frozen"),
            ),
            (
                "key-dead",
                needs_status_entry(Status::Dead).then_some("dead"),
            ),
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
