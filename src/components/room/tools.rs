//! The toolbar above the room: scenario, protocol and network, commands for all nodes, and the views.

use std::rc::Rc;

use yew::prelude::*;

use super::scenario_menu::ScenarioMenu;
use super::sliders::Sliders;
use crate::base::english::{capital, counted};
use crate::components::inspector::faults::NetworkFaults;
use crate::components::widgets::controls::{button, send_on_click, small, toggle_button};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::popover::Popover;
use crate::components::widgets::toolbar::Toolbar;
use crate::display::snapshot::{Snapshot, Status};
use crate::page::action::{Action, Dialog, View};
use crate::protocol::ProtocolConfig;

/// What the toolbar shows of a run. It seldom changes, so the toolbar is seldom drawn.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct RoomState {
    /// The name of the protocol, for its button.
    pub(crate) protocol: String,
    /// The state of the network in a word or two, for its menu.
    pub(crate) network: String,
    pub(crate) has_nodes: bool,
    pub(crate) has_running: bool,
    pub(crate) has_frozen: bool,
    pub(crate) is_split: bool,
    pub(crate) settings: Rc<Vec<(&'static str, String)>>,
    pub(crate) protocol_config: ProtocolConfig,
}

impl RoomState {
    pub(crate) fn of(snapshot: &Snapshot) -> Self {
        let has_status = |status| snapshot.nodes.iter().any(|node| node.status == status);
        let (config, is_split) = (snapshot.choice, !snapshot.sides.is_empty());
        let name = config.about().spelled();
        let global_fault = match &snapshot.faults[..] {
            [only] if snapshot.schedules.is_empty() => only.what.strip_suffix(" everywhere"),
            _ => None,
        };
        Self {
            // A failure detector or an overlay is what such a room is about.
            protocol: match config.about_membership() {
                membership if membership.keeps_watch || membership.has_partial_views() => {
                    format!("{} + {name}", capital(membership.spelled()))
                }
                _ => capital(name),
            },
            network: match (
                global_fault,
                snapshot.faults.len() + snapshot.schedules.len(),
            ) {
                _ if is_split => "Partition".to_owned(),
                (Some(fault), _) => capital(fault),
                (None, 0) => "No loss".to_owned(),
                (None, count) => counted(count as u64, "fault"),
            },
            has_nodes: !snapshot.nodes.is_empty(),
            has_running: has_status(Status::Up),
            has_frozen: has_status(Status::Frozen),
            is_split,
            settings: Rc::clone(&snapshot.settings),
            protocol_config: config,
        }
    }

    fn is_all_frozen(&self) -> bool {
        self.has_frozen && !self.has_running
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct RoomToolsProps {
    pub(crate) dispatch: Callback<Action>,
    /// The index of the built-in scenario; `None` if the run was opened from elsewhere.
    pub(crate) scenario: Option<usize>,
    pub(crate) title: AttrValue,
    pub(crate) seed: AttrValue,
    pub(crate) state: RoomState,
    pub(crate) view: View,
    /// The last chosen view of the room: both, cards or picture.
    pub(crate) room: View,
    /// There is a second run, or Compare is open.
    pub(crate) can_compare: bool,
    /// Whether the inspector is open; `None` if something else has its place.
    pub(crate) inspector: Option<bool>,
}

/// The most letters of a protocol or a state of the network that leave room for the word before it.
const SHORT_VALUE_CHARS_MAX: usize = 9;

fn command(line: &str) -> Action {
    Action::Command(line.to_owned())
}

/// A button that acts on the whole room.
struct RoomButton {
    class: &'static str,
    icon_path: &'static str,
    accessible_name: &'static str,
    /// The label on wide screens.
    label: &'static str,
    /// The label on a phone.
    narrow_label: &'static str,
    action: Action,
    is_enabled: bool,
}

impl RoomButton {
    fn add_node() -> Self {
        Self {
            class: "",
            icon_path: lucide::PLUS,
            accessible_name: "Add node",
            label: "Add node",
            narrow_label: "Node",
            action: command("new 1"),
            is_enabled: true,
        }
    }

    fn freeze_or_thaw(state: &RoomState) -> Self {
        let (icon_path, label, line) = if state.is_all_frozen() {
            (lucide::FLAME, "Thaw all", "thaw")
        } else {
            (lucide::SNOWFLAKE, "Freeze all", "freeze")
        };
        Self {
            class: "freeze-all",
            icon_path,
            accessible_name: label,
            label,
            narrow_label: "All",
            action: command(line),
            is_enabled: state.has_nodes,
        }
    }

    fn split_or_heal(state: &RoomState) -> Self {
        let (icon_path, accessible_name, label, action) = if state.is_split {
            (lucide::MERGE, "Heal the room", "Heal", command("heal"))
        } else {
            (lucide::SPLIT, "Split the room", "Split", Action::Split)
        };
        Self {
            class: "split off-narrow",
            icon_path,
            accessible_name,
            label,
            narrow_label: label,
            action,
            is_enabled: state.has_nodes,
        }
    }

    fn view(self, dispatch: &Callback<Action>) -> Html {
        let Self {
            class,
            accessible_name,
            is_enabled,
            action,
            ..
        } = self;
        html! {
            <button
                type="button"
                {class}
                aria-label={accessible_name}
                disabled={!is_enabled}
                onclick={send_on_click(dispatch, action)}
            >
                { icon(self.icon_path) }
                <span class="off-narrow">{ self.label }</span>
                <span class="narrow-only">{ self.narrow_label }</span>
            </button>
        }
    }
}

/// The toolbar.
#[component]
pub(crate) fn RoomTools(props: &RoomToolsProps) -> Html {
    let (dispatch, state) = (&props.dispatch, &props.state);
    html! {
        <section class={classes!("room-tools", props.can_compare.then_some("six"))} aria-label="The room">
            <Toolbar class="run-tools" label="Run">
                <ScenarioMenu {dispatch} scenario={props.scenario} title={&props.title} seed={&props.seed} />
                <button
                    type="button"
                    class="protocol off-narrow"
                    title="Choose the protocol"
                    onclick={send_on_click(dispatch, Action::Dialog(Some(Dialog::Protocol)))}
                >
                    { labelled_value("Protocol", &state.protocol) }
                </button>
                <Popover
                    class="dials off-narrow"
                    title="Loss, latency, TTL and more"
                    face={labelled_value("Network", &state.network)}
                >
                    { network_controls(dispatch, state) }
                </Popover>
            </Toolbar>
            <Toolbar class="room-actions" label="Everyone">
                { RoomButton::add_node().view(dispatch) }
                { RoomButton::freeze_or_thaw(state).view(dispatch) }
                { RoomButton::split_or_heal(state).view(dispatch) }
                { overflow_menu(props) }
            </Toolbar>
            { view_toolbar(props) }
        </section>
    }
}

/// The content of a button that shows a choice, such as the protocol.
fn labelled_value(label: &'static str, value: &str) -> Html {
    let class = classes!(
        "chosen",
        (value.chars().count() > SHORT_VALUE_CHARS_MAX).then_some("long")
    );
    html! { <><span class="kind">{ label }</span>{ " " }<span {class}>{ value.to_owned() }</span></> }
}

/// The content of the Network menu.
fn network_controls(dispatch: &Callback<Action>, state: &RoomState) -> Html {
    html! {
        <>
            <Sliders {dispatch} settings={Rc::clone(&state.settings)} choice={state.protocol_config} />
            <NetworkFaults {dispatch} />
        </>
    }
}

/// Returns the kinds of views that can be opened, the room first.
fn available_views(props: &RoomToolsProps) -> impl Iterator<Item = View> {
    View::KINDS
        .into_iter()
        .filter(|kind| *kind != View::Compare || props.can_compare)
}

/// The menu of rare actions and of views. On a phone it also has what the toolbar has no room for.
fn overflow_menu(props: &RoomToolsProps) -> Html {
    let (dispatch, state) = (&props.dispatch, &props.state);
    let split = RoomButton::split_or_heal(state);
    let view_item = |class, view: View| {
        toggle_button(
            dispatch,
            class,
            view.label(),
            view == props.view,
            Some(Action::View(view)),
        )
    };
    let charts = available_views(props).skip(1);
    let charts = charts.map(|view| {
        view_item(
            if view == View::Tree {
                ""
            } else {
                "narrow-only"
            },
            view,
        )
    });
    let open_protocols = Action::Dialog(Some(Dialog::Protocol));
    html! {
        <Popover
            class="quiet wordless everyone"
            label="Other actions"
            title="Other actions"
            face={icon(lucide::ELLIPSIS)}
        >
            { button(dispatch, "", "Add twelve nodes", command("new 12")) }
            if state.has_frozen && !state.is_all_frozen() { { button(dispatch, "", "Thaw all", command("thaw")) } }
            if state.has_nodes {
                { button(dispatch, "narrow-only", split.accessible_name, split.action) }
                { button(dispatch, "danger", "Stop all", command("stop")) }
            }
            { small("group", "Show") }
            <div
                class="view-rows"
            >
                { for View::ROOM.map(|view| view_item("", view)) }
                { for charts }
                if props.inspector.is_some() { { button(dispatch, "", "Inspector", Action::Inspector) } }
            </div>
            <div class="narrow-only">
                { small("group", format!("Network: {}", state.network)) }
                { network_controls(dispatch, state) }
            </div>
            { button(dispatch, "narrow-only", format!("Protocol: {}…", state.protocol), open_protocols) }
        </Popover>
    }
}

/// The buttons that switch between the views, and the one that closes the inspector.
fn view_toolbar(props: &RoomToolsProps) -> Html {
    let dispatch = &props.dispatch;
    // The tree is in the menu, and has a button only while it is shown.
    let kinds =
        available_views(props).filter(|kind| *kind != View::Tree || props.view == View::Tree);
    let buttons = kinds.map(|kind| {
        let view = if kind == View::Both { props.room } else { kind };
        html! {
            <button
                key={kind.kind_label()}
                type="button"
                class="segment"
                title={kind.meaning()}
                aria-pressed={(kind == props.view.kind()).to_string()}
                onclick={send_on_click(dispatch, Action::View(view))}
            >
                { kind.kind_label() }
            </button>
        }
    });
    html! {
        <Toolbar class="view-tools off-narrow" label="View">
            <div class="views">{ for buttons }</div>
            // The menu opens the inspector, and this closes it.
            if props.inspector == Some(true) {
                <button
                    type="button"
                    class="quiet wordless"
                    aria-label="Inspector"
                    title="Inspector (I)"
                    aria-expanded="true"
                    onclick={send_on_click(dispatch, Action::Inspector)}
                >
                    { icon(lucide::PANEL_RIGHT) }
                </button>
            }
        </Toolbar>
    }
}
