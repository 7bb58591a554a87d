//! The choice of a view, and the menu of the room's own view: cards or picture alone, layout, zoom and the inspector.

use yew::prelude::*;

use crate::components::picture::tools::picture_rows;
use crate::components::widgets::controls::{button, paragraph, send_on_click, toggle_button};
use crate::components::widgets::picture_controls::PictureControls;
use crate::components::widgets::popover::Popover;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::{Action, StageAction, View};
use crate::page::inspector::action::InspectorAction;

/// The views that have a tab beside the room's. The tree is a way to look at the messages.
const OTHER_VIEWS: [View; 4] = [View::Matrix, View::Lanes, View::Curves, View::Compare];

#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Views {
    pub current: View,
    /// The last chosen view of the room: both, cards or picture.
    pub last_of_room: View,
    pub has_compare: bool,
    pub has_inspector: bool,
}

impl Views {
    fn others(self) -> impl Iterator<Item = View> {
        OTHER_VIEWS
            .into_iter()
            .filter(move |view| *view != View::Compare || self.has_compare)
    }

    fn is_open(self, view: View) -> bool {
        view.kind() == self.current.kind() || (view, self.current) == (View::Lanes, View::Tree)
    }
}

/// The tabs, with the arrow of *Room*.
pub(super) fn view_tabs(
    dispatch: &Callback<Action>,
    views: Views,
    picture: Option<&PictureControls>,
) -> Html {
    const LABEL: &str = "Cards or picture, layout, zoom and inspector";
    let tab = |view: View| {
        html! {
            <button
                type="button"
                class="segment"
                title={view.meaning()}
                aria-pressed={views.is_open(view).to_string()}
                onclick={send_on_click(dispatch, Action::Stage(StageAction::View(view)))}
            >
                { view.kind_label() }
            </button>
        }
    };

    html! {
        <Toolbar class="view-tools views wide-only" label="View">
            { tab(views.last_of_room) }
            <Popover class="arrow quiet room-menu" label={LABEL} title={LABEL} face={Html::default()}>
                { room_rows(dispatch, views, picture, false) }
            </Popover>
            { for views.others().map(tab) }
        </Toolbar>
    }
}

/// The one tab that a narrow toolbar has. Pressed again, it leads back to the room.
pub(super) fn what_if_tab(dispatch: &Callback<Action>, views: Views) -> Html {
    let is_open = views.is_open(View::Compare);
    let other = if is_open {
        views.last_of_room
    } else {
        View::Compare
    };
    let action = Action::Stage(StageAction::View(other));
    html! {
        if views.has_compare {
            { toggle_button(dispatch, "what-if-tab", View::Compare.kind_label(), is_open, Some(action)) }
        }
    }
}

/// The views as rows of a menu.
pub(super) fn view_rows(
    dispatch: &Callback<Action>,
    views: Views,
    picture: Option<&PictureControls>,
) -> Html {
    let row = |view: View| {
        toggle_button(
            dispatch,
            "",
            view.label(),
            views.is_open(view),
            Some(Action::Stage(StageAction::View(view))),
        )
    };
    html! {
        <>
            { paragraph("group", "Views") }
            <div class="view-rows">{ for views.others().map(row) }</div>
            { paragraph("group", "Room") }
            { room_rows(dispatch, views, picture, true) }
        </>
    }
}

fn room_rows(
    dispatch: &Callback<Action>,
    views: Views,
    picture: Option<&PictureControls>,
    covers_picture: bool,
) -> Html {
    let rows = [
        (View::Both, "Picture and cards"),
        (View::Cards, "Cards alone"),
        (View::Picture, "Picture alone"),
    ];
    let rows = rows.map(|(view, label)| {
        toggle_button(
            dispatch,
            "",
            label,
            view == views.current,
            Some(Action::Stage(StageAction::View(view))),
        )
    });
    html! {
        <>
            <div class="view-rows">{ for rows }</div>
            { for picture.map(|picture| picture_rows(dispatch, picture, covers_picture)) }
            if views.has_inspector {
                <hr />
                { button(dispatch, "", "Inspector", Action::Inspector(InspectorAction::Toggle)) }
            }
        </>
    }
}
