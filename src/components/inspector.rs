//! The inspector beside the stage: the run, its log, and a message of your own.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::inspector::in_flight::in_flight_panel;
use super::inspector::log::log_panel;
use super::inspector::panel::InspectorProps;
use super::inspector::run::run_panel;
use super::inspector::send::send_panel;
use super::widgets::controls::{index_or_zero, send_on_click};
use super::widgets::handlers::send_on_key;
use super::widgets::lucide::{self, icon};
use crate::page::action::Action;
use crate::page::inspector::action::{InspectorAction, Tab};

pub(crate) mod in_flight;
pub(crate) mod log;
pub(crate) mod node;
pub(crate) mod panel;
pub(crate) mod run;
pub(crate) mod send;
pub(crate) mod traffic;
pub(crate) mod why;

/// The tabs that have a button.
const VISIBLE_TABS: [Tab; 3] = [Tab::Run, Tab::Log, Tab::Send];

/// Returns the one of [`VISIBLE_TABS`] under which a panel is shown.
fn visible_tab_for(panel: Tab) -> Tab {
    match panel {
        Tab::Run => Tab::Run,
        Tab::Log | Tab::Node | Tab::Flights => Tab::Log,
        Tab::Send => Tab::Send,
    }
}

/// The inspector.
#[component]
pub(crate) fn Inspector(props: &InspectorProps) -> Html {
    let dispatch = &props.dispatch;
    let selected_tab = visible_tab_for(props.view.tab);
    let selected_index = index_or_zero(VISIBLE_TABS, selected_tab);
    let tab_count = VISIBLE_TABS.len();
    let onkeydown = send_on_key(dispatch, move |event| {
        let target_index = match event.key().as_str() {
            "ArrowRight" => selected_index + 1,
            "ArrowLeft" => selected_index + tab_count - 1,
            _ => return None,
        };
        Some(Action::Inspector(InspectorAction::Tab(
            VISIBLE_TABS[target_index % tab_count],
        )))
    });
    let tabs = VISIBLE_TABS.into_iter().map(|tab| {
        let is_selected = tab == selected_tab;
        html! {
            <button
                id={format!("tab-{}", tab.slug())}
                role="tab"
                aria-selected={is_selected.to_string()}
                aria-controls="panel"
                tabindex={if is_selected { "0" } else { "-1" }}
                onclick={send_on_click(dispatch, Action::Inspector(InspectorAction::Tab(tab)))}
            >
                { tab.label() }
            </button>
        }
    });
    // Moves the focus with the selected tab.
    let tab_list = use_node_ref();
    use_effect_with((tab_list.clone(), selected_tab), |(tab_list, _)| {
        let Some(tab_list) = tab_list.cast::<HtmlElement>() else {
            return;
        };
        let find = |selector| tab_list.query_selector(selector).ok().flatten();
        if let (Some(_), Some(selected_button)) = (find(":focus"), find("[aria-selected=true]")) {
            // A tab is a button, so it can take the focus.
            let _ = selected_button.unchecked_into::<HtmlElement>().focus();
        }
    });
    let panel = match props.view.tab {
        Tab::Run => run_panel(
            dispatch,
            &props.snapshot,
            (&props.title, &props.story, &props.switched),
            props.is_untouched,
            &props.strip,
            props.view.budget.as_ref(),
            props.view.held,
        ),
        Tab::Log | Tab::Node => log_panel(props),
        Tab::Flights => in_flight_panel(props),
        Tab::Send => send_panel(props),
    };
    html! {
        <aside class="inspector" aria-label="Inspector">
            <div class="tabs-line">
                <div class="tabs" role="tablist" aria-label="Inspector" ref={tab_list} {onkeydown}>{ for tabs }</div>
                <button
                    type="button"
                    class="quiet sign sheet-close"
                    aria-label="Close the inspector"
                    title="Close the inspector"
                    onclick={send_on_click(dispatch, Action::Inspector(InspectorAction::Toggle))}
                >
                    { icon(lucide::X) }
                </button>
            </div>
            <div
                id="panel"
                class="panel"
                role="tabpanel"
                aria-labelledby={format!("tab-{}", selected_tab.slug())}
                tabindex="0"
            >
                { panel }
            </div>
        </aside>
    }
}
