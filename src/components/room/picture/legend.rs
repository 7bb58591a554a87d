//! The picture's legend, which lists only what is on the screen.

use yew::prelude::*;

use super::large::links_every;
use crate::base::time::{SimTime, Span};
use crate::components::room::context::RoomContext;
use crate::display::shade::Shade;
use crate::display::snapshot::{Dot, Frame, LinkMark, Snapshot, Status};
use crate::protocol::PacketMark;

/// The key of a kind of message: its CSS class, its label, and a test for such a message.
type MessageKey = (&'static str, &'static str, fn(&Dot) -> bool);

/// The keys of messages. The first [`SHAPES`] are not needed while messages carry their titles.
const MESSAGE_KEYS: [MessageKey; 5] = [
    ("key-rumor", "rumor", |dot| {
        !dot.is_lost && dot.mark == PacketMark::News
    }),
    ("key-request", "asks", |dot| {
        !dot.is_lost && dot.mark == PacketMark::Question
    }),
    ("key-peers", "answers", |dot| {
        !dot.is_lost && dot.mark == PacketMark::Answer
    }),
    ("key-cross", "lost", |dot| dot.is_lost),
    ("key-copy", "copy", |dot| dot.is_copy),
];
const SHAPES: usize = 3;

/// The time for which a key outlasts its last message, so that the legend does not flicker.
const LINGERS: Span = Span::from_micros(1_500_000);

/// The time at which each kind of message was last on the screen.
#[derive(Default)]
pub(super) struct MessagesSeen([Option<SimTime>; MESSAGE_KEYS.len()]);

impl MessagesSeen {
    /// Takes note of the messages in a frame.
    pub(super) fn note(&mut self, frame: &Frame, has_titles: bool) {
        for (at, (seen, (_, _, is_such))) in self.0.iter_mut().zip(MESSAGE_KEYS).enumerate() {
            let needs_key = at >= SHAPES || !has_titles;
            *seen = if needs_key && frame.dots.iter().any(is_such) {
                Some(frame.now)
            } else {
                seen.filter(|seen| (*seen..*seen + LINGERS).contains(&frame.now))
            };
        }
    }
}

/// The legend. Links that cross a wall need no key.
pub(super) fn legend(
    snapshot: &Snapshot,
    focus: &RoomContext,
    seen: &MessagesSeen,
    is_large: bool,
    has_walls: bool,
    is_still: bool,
) -> Html {
    let marks = &snapshot.marks;
    let audience = focus.followed.as_ref().map(|it| &it.audience);
    let has_answer = |is_right: bool| {
        let mut verdicts = focus.verdicts.iter().flatten();
        audience.is_none() && verdicts.any(|verdict| verdict.is_right == is_right)
    };
    let thinned = if is_large && audience.is_none() {
        links_every(snapshot.links.len())
    } else {
        1
    };
    let is_cut = |mark: &LinkMark| {
        let side = |at: usize| snapshot.sides.get(at).filter(|_| has_walls);
        mark.is_cut()
            && snapshot
                .links
                .get(mark.link)
                .is_some_and(|&(a, b, _)| side(a) == side(b))
    };
    let is_doubted = |how: usize| !is_large && snapshot.doubts.iter().any(|doubts| doubts[how] > 0);
    let has = |status| is_large && snapshot.nodes.iter().any(|node| node.status == status);
    let role = |is_so: fn(&LinkMark) -> bool| {
        marks
            .iter()
            .find(|mark| is_so(mark))
            .and_then(LinkMark::role)
            .filter(|_| audience.is_none())
    };
    let states = [
        ("key-of-use", role(LinkMark::is_of_use)),
        ("key-spare", role(LinkMark::is_spare)),
        ("key-cut", marks.iter().any(is_cut).then_some("cut")),
        (
            "key-held",
            marks.iter().any(LinkMark::is_held).then_some("held"),
        ),
        (
            "key-slow",
            marks.iter().any(LinkMark::is_slow).then_some("slow"),
        ),
        ("key-suspected", is_doubted(0).then_some("suspected")),
        ("key-doubted", is_doubted(1).then_some("thought dead")),
        (
            "key-node",
            (has(Status::Up) && focus.shade(0) == Shade::Person)
                .then_some("node, filled as it learns"),
        ),
        ("key-right", has_answer(true).then_some("right")),
        ("key-wrong", has_answer(false).then_some("wrong")),
        ("key-frozen", has(Status::Frozen).then_some("frozen")),
        ("key-dead", has(Status::Dead).then_some("dead")),
    ];
    // These come and go most often, and the legend is aligned at its end: so they come first.
    let messages = MESSAGE_KEYS.iter().zip(seen.0);
    let mut messages: Vec<_> = messages
        .map(|(&(class, label, _), seen)| (class, seen.map(|_| label)))
        .collect();
    if let Some(audience) = audience {
        messages.drain(..SHAPES);
        messages.extend([
            ("key-ways", audience.ways().next().map(|_| "who told whom")),
            ("key-heard", (audience.heard > 0).then_some("has heard")),
            (
                "key-unheard",
                (!audience.is_complete()).then_some("has not"),
            ),
        ]);
    } else if is_still || !focus.verdicts.is_empty() && !focus.has_books {
        // Without motion, messages of every kind are arrows. Those of a script are no rumors.
        let class = if is_still { "key-arrow" } else { "key-rumor" };
        let any = messages.drain(..SHAPES).find_map(|(_, label)| label);
        messages.insert(0, (class, any.map(|_| "message")));
    }
    let keys = messages
        .into_iter()
        .chain(states)
        .filter_map(|(class, label)| {
            Some(html! { <span key={class} class={classes!("key", class)}>{ label? }</span> })
        });
    let ailing = if is_large {
        words_of_signs(snapshot)
    } else {
        Vec::new()
    };
    html! {
        <p class="legend" aria-hidden="true">
            { for keys }
            if !ailing.is_empty() { <span class="key key-ailing">{ format!("node: {}", ailing.join(", ")) }</span> }
            if thinned > 1 { <span class="key none">{ format!("1 of {thinned} links shown") }</span> }
        </p>
    }
}

/// Returns the kinds of faults that nodes have, a word each.
fn words_of_signs(snapshot: &Snapshot) -> Vec<&'static str> {
    let mut words = Vec::new();
    for sign in snapshot.nodes.iter().flat_map(|node| &node.health.signs) {
        if !words.contains(&sign.word) {
            words.push(sign.word);
        }
    }
    words
}
