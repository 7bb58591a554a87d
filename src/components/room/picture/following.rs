//! The parts of the picture that belong to followed news: the menu that chooses it, and the rings around its origin.

use std::rc::Rc;

use yew::prelude::*;

use super::names::short_name;
use crate::components::widgets::controls::{button, paragraph, toggle_button};
use crate::components::widgets::popover::Popover;
use crate::components::widgets::shapes::view_box;
use crate::display::following::{Choice, Followed, UNFOLLOWED_MAX};
use crate::display::geometry::{Size, px};
use crate::display::people::shortened;
use crate::display::snapshot::Snapshot;
use crate::page::action::{Action, RoomAction, View};

/// The most favourites in the menu; a click on any book follows it too.
const MENU_FAVOURITES_MAX: usize = 6;

/// The most letters of a title in the menu.
const TITLE_CHARS_MAX: usize = 18;

/// The button that says what is followed, and its menu.
#[inline(never)]
pub(super) fn follow_menu(
    dispatch: &Callback<Action>,
    snapshot: &Snapshot,
    choice: Choice,
    followed: Option<&Rc<Followed>>,
) -> Html {
    let news_label = |title: &str, origin_index: usize| {
        format!(
            "{}, from {}",
            shortened(title, TITLE_CHARS_MAX),
            short_name(&snapshot.nodes[origin_index])
        )
    };
    let button_content = html! {
        <>
            <span class="kind">{ "Following " }</span>
            if let Some(Followed { audience, .. }) = followed.map(Rc::as_ref) {
                <span class="who">{ news_label(&audience.title, audience.origin) }</span>
            } else {
                { "everything" }
            }
        </>
    };
    let menu_item = |label: String, is_current: bool, action| {
        toggle_button(dispatch, "", label, is_current, Some(Action::Room(action)))
    };
    let favourites = snapshot.nodes.iter().take(MENU_FAVOURITES_MAX).enumerate().map(|(index, node)| {
        let is_current = matches!(choice, Choice::News(news) if (news.origin, news.version) == (node.id, node.version));
        menu_item(news_label(&node.favourite, index), is_current, RoomAction::Follow { holder: node.id, origin: node.id })
    });
    let follows_by_default = snapshot.nodes.len() > UNFOLLOWED_MAX;
    // A small room follows nothing by itself, so its automatic choice is everything.
    let follow_everything = if follows_by_default {
        RoomAction::FollowAll
    } else {
        RoomAction::FollowLatest
    };
    html! {
        <Popover class="following" title="Choose the news to follow" face={button_content}>
            { menu_item("Everything at once".to_owned(), followed.is_none(), follow_everything) }
            if follows_by_default {
                { menu_item("The latest change".to_owned(), choice == Choice::Automatic, RoomAction::FollowLatest) }
            }
            { paragraph("group", "Or click any book") }
            { for favourites }
            { button(dispatch, "", "Who heard it from whom, as a tree…", Action::View(View::Tree)) }
        </Popover>
    }
}

/// The rings on which the nodes sit, as thin lines.
#[inline(never)]
pub(super) fn ring_guides(radii: &[Size], size @ (width, height): Size) -> Html {
    let ring = |&(rx, ry): &Size| html! { <ellipse cx={px(width / 2.0)} cy={px(height / 2.0)} rx={px(rx)} ry={px(ry)} /> };
    html! { <svg class="rings layer" viewBox={view_box(size)} aria-hidden="true">{ for radii.iter().map(ring) }</svg> }
}
