//! The menu of what is followed, in the last row: a book, an exchange, or a single wave, which is the copies of one message.

use yew::prelude::*;

use super::picture::names::short_name;
use crate::analysis::snapshot::Snapshot;
use crate::components::widgets::context::use_page;
use crate::components::widgets::controls::{
    button, folded_section, labelled_select, paragraph, toggle_button,
};
use crate::components::widgets::popover::Popover;
use crate::draw::people::{WHOLE_TITLE_LETTERS, shortened};
use crate::page::action::{Action, StageAction, View};
use crate::page::room::view::RoomView;
use crate::page::subject::action::FollowAction;
use crate::page::subject::following::Choice;

/// The most books in the menu. A click on any book on a card follows it too.
const BOOKS_MAX: usize = 12;

/// The waves to choose from, and the user's choice.
pub(crate) struct Waves<'a> {
    /// Their rumor ids and descriptions, latest first.
    pub offered: &'a [(u64, String)],
    pub is_followed: bool,
    pub rumor: Option<u64>,
}

/// The button that says what is followed, and its menu.
pub(crate) fn follow_menu(
    dispatch: &Callback<Action>,
    snapshot: &Snapshot,
    room: &RoomView,
    waves: &Waves<'_>,
) -> Html {
    let row = |label, action| button(dispatch, "", label, Action::Follow(action));
    let wave_index = waves
        .offered
        .iter()
        .position(|(id, _)| waves.is_followed && Some(*id) == waves.rumor);
    let exchange = room.exchange.as_ref().filter(|_| !waves.is_followed);
    if exchange.is_none()
        && !room.has_books
        && waves.offered.is_empty()
        && room.followed_news.is_none()
    {
        return Html::default();
    }

    let words = |text: String| html! { <span class="chosen">{ text }</span> };
    let subject = match (exchange, &room.followed_news) {
        (Some(exchange), _) => words(exchange.title.clone()),
        _ if waves.is_followed => words(format!(
            "one wave of {}",
            wave_index.map_or("a rumor", |index| &waves.offered[index].1)
        )),
        (_, Some(followed)) => html! {
            <>
                <span class="who chosen" translate="no">{ &*followed.audience.title }</span>
                <span class="unseen">{ format!(", from {}", snapshot.nodes[followed.audience.origin].name) }</span>
            </>
        },
        _ if room.asks_who_is_alive => words("who is alive".to_owned()),
        _ => words("everything".to_owned()),
    };
    let style = room
        .news_colour()
        .map(|colour| format!("--person: var(--person-{colour})"));
    let face = html! { <span class="followed-name" {style}><span class="kind">{ "Following " }</span>{ subject }</span> };

    html! {
        <Popover class="following quiet upward" title="Choose the news to follow" {face}>
            if exchange.is_some() {
                { row("Watch it again", FollowAction::ReplayExchange) }
                { row("Everything at once", FollowAction::LeaveExchange) }
            } else {
                { book_rows(dispatch, snapshot, room.follow_choice) }
                if !waves.offered.is_empty() { { wave_field(dispatch, waves, wave_index) } }
                <hr />
                { button(dispatch, "", "Who heard it from whom, as a tree…", Action::Stage(StageAction::View(View::Tree))) }
            }
        </Popover>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct FollowFoldProps {
    pub dispatch: Callback<Action>,
    pub choice: Choice,
}

/// The books to follow, for a phone's menu. Its last row has no space for them while the run plays.
#[component]
pub(super) fn FollowFold(props: &FollowFoldProps) -> Html {
    let page = use_page();
    let rows = book_rows(&props.dispatch, &page.snapshot, props.choice);
    html! {
        <div class="narrow-only">
            { folded_section("Follow a book", html! { <div class="view-rows">{ rows }</div> }) }
        </div>
    }
}

fn book_rows(dispatch: &Callback<Action>, snapshot: &Snapshot, choice: Choice) -> Html {
    let row = |label: String, is_current: bool, action| {
        toggle_button(
            dispatch,
            "",
            label,
            is_current,
            Some(Action::Follow(action)),
        )
    };
    let favourites = snapshot.nodes.iter().take(BOOKS_MAX).map(|node| {
        let label = format!("{}, from {}", shortened(&node.favourite, WHOLE_TITLE_LETTERS), short_name(node));
        let is_current = choice == Choice::BookOf(node.id)
            || matches!(choice, Choice::News(news) if (news.origin, news.version) == (node.id, node.version));
        row(label, is_current, FollowAction::Row { holder: node.id, origin: node.id })
    });
    html! {
        <>
            { row("Everything at once".to_owned(), choice == Choice::Everything, FollowAction::All) }
            { row("The latest change".to_owned(), choice == Choice::Automatic, FollowAction::Latest) }
            { paragraph("group", "Or one book") }
            { for favourites }
        </>
    }
}

fn wave_field(dispatch: &Callback<Action>, waves: &Waves<'_>, wave_index: Option<usize>) -> Html {
    let labels = waves.offered.iter().map(|(_, words)| words.clone().into());
    let options = std::iter::once("all waves".into()).chain(labels).collect();
    let ids = Vec::from_iter(waves.offered.iter().map(|(id, _)| *id));
    let on_choice = dispatch.reform(move |index: usize| {
        Action::FollowWave(
            index
                .checked_sub(1)
                .and_then(|index| ids.get(index).copied()),
        )
    });
    labelled_select(
        "rumor",
        "field follow",
        "Or one wave",
        options,
        wave_index.map_or(0, |index| index + 1),
        on_choice,
    )
}
