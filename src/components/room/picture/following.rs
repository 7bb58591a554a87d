//! The parts of the picture that belong to followed news: the menu that chooses it, the rings, and the ways that it took.

use std::rc::Rc;

use yew::prelude::*;

use crate::components::widgets::controls::{button, small, toggle};
use crate::components::widgets::popover::Popover;
use crate::display::following::{Choice, Followed, UNFOLLOWED_MAX};
use crate::display::geometry::{Seating, Size, px, segment};
use crate::display::news::Audience;
use crate::display::people::shortened;
use crate::display::snapshot::Snapshot;
use crate::page::action::{Action, RoomAction, View};

/// The most favourites in the menu; a click on any book follows it too.
const OFFERED_MAX: usize = 6;

/// The button that says what is followed, and its menu.
#[inline(never)]
pub(super) fn menu(
    dispatch: &Callback<Action>,
    snapshot: &Snapshot,
    choice: Choice,
    followed: Option<&Rc<Followed>>,
) -> Html {
    let label = |title: &str, at: usize| {
        format!(
            "{}, from {}",
            shortened(title, 18),
            shortened(&snapshot.nodes[at].name, 11)
        )
    };
    let face = html! {
        <>
            <span class="kind">{ "Following " }</span>
            if let Some(Followed { audience, .. }) = followed.map(Rc::as_ref) {
                <span class="who">{ label(&audience.title, audience.origin) }</span>
            } else {
                { "everything" }
            }
        </>
    };
    let row = |label: String, is_on: bool, action| {
        toggle(dispatch, "", label, is_on, Some(Action::Room(action)))
    };
    let favourites = snapshot.nodes.iter().take(OFFERED_MAX).enumerate().map(|(at, node)| {
        let is_on = matches!(choice, Choice::News(news) if (news.origin, news.version) == (node.id, node.version));
        row(label(&node.favourite, at), is_on, RoomAction::Follow { holder: node.id, origin: node.id })
    });
    let is_large = snapshot.nodes.len() > UNFOLLOWED_MAX;
    let everything = if is_large {
        RoomAction::FollowAll
    } else {
        RoomAction::FollowLatest
    };
    html! {
        <Popover class="following" title="Choose the news to follow" {face}>
            { row("Everything at once".to_owned(), followed.is_none(), everything) }
            if is_large {
                { row("The latest change".to_owned(), choice == Choice::Automatic, RoomAction::FollowLatest) }
            }
            { small("group", "Or click any book") }
            { for favourites }
            { button(dispatch, "", "Who heard it from whom, as a tree…", Action::View(View::Tree)) }
        </Popover>
    }
}

/// The rings on which the nodes sit.
#[inline(never)]
pub(super) fn rings(radii: &[Size], (width, height): Size) -> Html {
    let ring = |&(rx, ry): &Size| html! { <ellipse cx={px(width / 2.0)} cy={px(height / 2.0)} rx={px(rx)} ry={px(ry)} /> };
    html! {
        <svg class="rings layer" viewBox={format!("0 0 {} {}", px(width), px(height))} aria-hidden="true">
            { for radii.iter().map(ring) }
        </svg>
    }
}

/// A line from each teller to the node that it has told.
#[inline(never)]
pub(super) fn ways(audience: &Audience, seating: &Seating) -> Html {
    let place = |at: usize| {
        seating
            .seats
            .get(at)
            .map(|seat| (seat.place.x, seat.place.y))
    };
    let lines = audience
        .ways()
        .filter_map(|(from, to)| Some(segment(place(from)?, place(to)?)));
    html! { <path class="ways" d={lines.collect::<String>()} /> }
}
