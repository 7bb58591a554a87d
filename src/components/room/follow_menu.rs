//! The room's menu of what is followed, in the views beside it. There it also offers a single wave: the copies of one message.

use yew::prelude::*;

use crate::components::room::picture::exchange;
use crate::components::room::picture::following::{choices, followed_label};
use crate::components::widgets::controls::labelled_select;
use crate::components::widgets::popover::Popover;
use crate::display::snapshot::Snapshot;
use crate::page::action::Action;
use crate::page::room_view::RoomView;

/// The most books in the menu. These views have no cards on which to click any other.
const BOOKS_MAX: usize = 12;

/// The waves to choose from, and the user's choice.
pub(crate) struct Waves<'a> {
    /// Their rumor ids and descriptions, latest first.
    pub offered: &'a [(u64, String)],
    pub is_followed: bool,
    pub rumor: Option<u64>,
}

pub(crate) fn selector(
    dispatch: &Callback<Action>,
    snapshot: &Snapshot,
    room: &RoomView,
    waves: &Waves<'_>,
) -> Html {
    if let Some(exchange) = room.exchange.as_ref().filter(|_| !waves.is_followed) {
        return exchange::menu(dispatch, exchange, room);
    }
    if !room.has_books && waves.offered.is_empty() {
        return Html::default();
    }

    let wave_index = waves
        .offered
        .iter()
        .position(|(id, _)| waves.is_followed && Some(*id) == waves.rumor);
    let face = if waves.is_followed {
        let words = wave_index.map_or("a rumor", |index| &waves.offered[index].1);
        html! {
            <span class="labelled">
                <span class="kind">{ "Following one wave of " }</span>
                <span class="chosen">{ words }</span>
            </span>
        }
    } else {
        followed_label(snapshot, room)
    };

    let labels = waves.offered.iter().map(|(_, words)| words.clone().into());
    let options = std::iter::once("all waves".into()).chain(labels).collect();
    let ids = Vec::from_iter(waves.offered.iter().map(|(id, _)| *id));
    let on_choice = dispatch.reform(move |index: usize| {
        Action::Follow(
            index
                .checked_sub(1)
                .and_then(|index| ids.get(index).copied()),
        )
    });
    html! {
        <Popover class="following quiet upward" title="Choose the news to follow" {face}>
            { choices(dispatch, snapshot, room, "Or one book", BOOKS_MAX) }
            if !waves.offered.is_empty() {
                { labelled_select("rumor", "field follow", "Or one wave", options, wave_index.map_or(0, |index| index + 1), on_choice) }
            }
        </Popover>
    }
}
