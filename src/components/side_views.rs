//! The parts that the views beside the room share: a panel with a question, a legend, one menu, and the room's pills.

use yew::prelude::*;

use crate::analysis::snapshot::Status;
use crate::components::widgets::context::use_page;
use crate::components::widgets::controls::{button, send_all_on_click};
use crate::components::widgets::handlers::store_on_click;
use crate::components::widgets::icons::status_word;
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::popover::Popover;
use crate::page::action::{Action, SelectAction, StageAction, View};
use crate::page::inspector::action::InspectorAction;

/// What a view says while a replay reads the part of a book's spread that the log has dropped.
pub(super) const REPLAYING: &str = "Not complete yet: replaying what the log no longer has…";

/// A panel with its title, and the controls beside that.
pub(super) fn panel(
    class: impl Into<Classes>,
    title: &'static str,
    controls: Html,
    body: Html,
) -> Html {
    html! {
        <div class={classes!("view-panel", class.into())}>
            <div class="view-head"><h2>{ title }</h2>{ controls }</div>
            { body }
        </div>
    }
}

/// The row below the panel.
pub(super) fn foot(legend: Html, menu: Html) -> Html {
    html! {
        <>
            <p class="view-legend" aria-hidden="true">{ legend }</p>
            <Popover
                class="view-menu upward at-end quiet wordless"
                label="Tools of this view"
                title="Tools, tables and exports"
                face={icon(lucide::ELLIPSIS)}
            >
                { menu }
                <InspectorRow />
            </Popover>
        </>
    }
}

/// The last row of a view's menu, on a page that has an inspector.
#[component]
fn InspectorRow() -> Html {
    let page = use_page();
    html! {
        if page.has_inspector {
            <hr />
            { button(&page.dispatch, "", "Inspector", Action::Inspector(InspectorAction::Toggle)) }
        }
    }
}

/// The switch between the two ways to look at messages.
pub(super) fn ways_to_look(dispatch: &Callback<Action>, current: View) -> Html {
    let ways = [(View::Lanes, "over-time", "Over time"), (View::Tree, "as-tree", "As a tree")].map(|(view, id, label)| {
        // The other view has buttons of its own, so the focus has to follow.
        let onclick = send_all_on_click(dispatch, [Action::Stage(StageAction::View(view)), Action::Select(SelectAction::Focus(id))]);
        html! {
            <button type="button" class="segment" {id} aria-pressed={(view == current).to_string()} {onclick}>
                { label }
            </button>
        }
    });
    html! { <div class="views" role="group" aria-label="Way to look">{ for ways }</div> }
}

/// A person as in the room: filled once they have the followed book, with a snowflake or a cross while they are frozen or dead.
pub(super) fn pill(name: &str, status: Status, has_heard: bool) -> Html {
    let badge = match status {
        Status::Up => None,
        Status::Frozen => Some(lucide::SNOWFLAKE),
        Status::Dead => Some(lucide::X),
    };
    html! {
        <span class={classes!("person-pill", status_word(status), has_heard.then_some("heard"))}>
            <span translate="no">{ name }</span>
            if let Some(badge) = badge {
                { icon(badge) }
                <span class="unseen">{ format!(", {}", status_word(status)) }</span>
            }
        </span>
    }
}

/// A table that scrolls by itself.
pub(super) fn table_region(label: String, table: Html) -> Html {
    html! { <div class="table-room" tabindex="0" role="region" aria-label={label}>{ table }</div> }
}

/// A row of a menu that switches a part of the view on or off.
pub(super) fn menu_switch(label: &'static str, is_on: &UseStateHandle<bool>) -> Html {
    html! {
        <button type="button" aria-pressed={is_on.to_string()} onclick={store_on_click(is_on, !**is_on)}>
            { label }
        </button>
    }
}
