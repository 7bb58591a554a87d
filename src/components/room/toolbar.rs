//! The toolbar above the room: scenario, protocol and network, commands for all nodes, and the views.

use std::rc::Rc;

use yew::prelude::*;

use super::node_form::NodeForm;
use super::scenario_menu::ScenarioMenu;
use super::sliders::Sliders;
use crate::base::english::{capital, counted};
use crate::components::inspector::faults::NetworkFaults;
use crate::components::widgets::controls::{button, paragraph, send_on_click, toggle_button};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::popover::Popover;
use crate::components::widgets::toolbar::Toolbar;
use crate::display::snapshot::{Fault, Snapshot, Status};
use crate::page::action::{Action, Dialog, PageAction, RoomAction, View};
use crate::page::joining::add_node_command;
use crate::page::room::node_form::NodeFormView;
use crate::page::room_view::RoomView;
use crate::protocol::ProtocolConfig;

/// What the toolbar shows of a run. It seldom changes, so the toolbar is seldom drawn.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct ToolbarSummary {
    /// The name of the protocol, for its button.
    pub(crate) protocol_label: String,
    /// The state of the network in a word or two, for its menu.
    pub(crate) network_label: String,
    pub(crate) add_node_command: String,
    pub(crate) node_form: Option<Rc<NodeFormView>>,
    pub(crate) has_nodes: bool,
    pub(crate) has_running_nodes: bool,
    pub(crate) has_frozen_nodes: bool,
    pub(crate) are_most_frozen: bool,
    pub(crate) has_dead_nodes: bool,
    pub(crate) is_partitioned: bool,
    pub(crate) settings: Rc<Vec<(&'static str, String)>>,
    pub(crate) protocol_config: ProtocolConfig,
    /// Whether the rules are open; `None` if the protocol has none.
    pub(crate) shows_rules: Option<bool>,
    pub(crate) has_switches: bool,
}

impl ToolbarSummary {
    pub(crate) fn of(
        snapshot: &Snapshot,
        room: &RoomView,
        node_form: Option<Rc<NodeFormView>>,
    ) -> Self {
        let has_status = |status| snapshot.nodes.iter().any(|node| node.status == status);
        let config = snapshot.choice;
        let is_partitioned = !snapshot.sides.is_empty();
        let protocol_name = config.about().display_name();
        let global_fault = match &snapshot.faults[..] {
            [only] if snapshot.schedules.is_empty() => global_setting_of(only, snapshot),
            _ => None,
        };
        Self {
            // A failure detector or an overlay is what such a room is about.
            protocol_label: match config.about_membership() {
                membership if membership.keeps_watch || membership.has_partial_views() => {
                    format!("{} + {protocol_name}", capital(membership.display_name()))
                }
                _ => capital(protocol_name),
            },
            network_label: match (
                global_fault,
                snapshot.faults.len() + snapshot.schedules.len(),
            ) {
                _ if is_partitioned => "Partition".to_owned(),
                (Some(fault), _) => capital(&fault),
                (None, 0) => "No loss".to_owned(),
                // Frozen and dead people are no faults of the network.
                (None, count) if snapshot.schedules.is_empty() => {
                    counted(count as u64, "link fault")
                }
                (None, count) => counted(count as u64, "fault"),
            },
            add_node_command: add_node_command(snapshot),
            node_form,
            has_nodes: !snapshot.nodes.is_empty(),
            has_running_nodes: has_status(Status::Up),
            has_frozen_nodes: has_status(Status::Frozen),
            are_most_frozen: 2 * snapshot.summary.frozen > snapshot.summary.up as usize,
            has_dead_nodes: has_status(Status::Dead),
            is_partitioned,
            settings: Rc::clone(&snapshot.settings),
            protocol_config: config,
            shows_rules: room
                .rules
                .filter(|_| !snapshot.nodes.is_empty())
                .map(|_| room.shows_rules),
            has_switches: room.switches.is_some() && !snapshot.nodes.is_empty(),
        }
    }
}

/// Returns the setting for all links that a fault consists of, such as `loss 30%`; `None` for any other fault.
fn global_setting_of(fault: &Fault, snapshot: &Snapshot) -> Option<String> {
    let (name, value) = snapshot
        .settings
        .iter()
        .find(|(name, _)| fault.undo == format!("{name} default"))?;
    Some(format!("{name} {value}"))
}

#[derive(PartialEq, Properties)]
pub(crate) struct RoomToolbarProps {
    pub(crate) dispatch: Callback<Action>,
    /// The index of the built-in scenario; `None` if the run was opened from elsewhere.
    pub(crate) scenario_index: Option<usize>,
    pub(crate) run_title: AttrValue,
    pub(crate) seed: AttrValue,
    pub(crate) summary: ToolbarSummary,
    pub(crate) view: View,
    /// The last chosen view of the room: both, cards or picture.
    pub(crate) last_room_view: View,
    /// There is a second run, or Compare is open.
    pub(crate) can_compare: bool,
    /// Takes the actions that are not released; `None` in the released header, which hides their controls.
    #[prop_or_default]
    pub(crate) act: Option<Callback<PageAction>>,
    /// The visitor has changed the room.
    #[prop_or_default]
    pub(crate) can_start_afresh: bool,
    /// Whether the inspector is open; `None` if something else has its place.
    pub(crate) is_inspector_open: Option<bool>,
}

const NAME_A_NODE: &str = "Add a node with a name, a port or a book";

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
    fn add_node(summary: &ToolbarSummary) -> Self {
        Self {
            class: "add-node",
            icon_path: lucide::PLUS,
            accessible_name: "Add node",
            label: "Add node",
            narrow_label: "Node",
            action: command(&summary.add_node_command),
            is_enabled: true,
        }
    }

    fn freeze_or_thaw(summary: &ToolbarSummary) -> Self {
        let (icon_path, label, command_line) = if summary.are_most_frozen {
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
            action: command(command_line),
            is_enabled: summary.has_nodes,
        }
    }

    fn split_or_heal(summary: &ToolbarSummary) -> Self {
        let (icon_path, accessible_name, label, action) = if summary.is_partitioned {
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
            is_enabled: summary.has_nodes,
        }
    }

    fn into_html(self, dispatch: &Callback<Action>) -> Html {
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
pub(crate) fn RoomToolbar(props: &RoomToolbarProps) -> Html {
    let dispatch = &props.dispatch;
    let summary = &props.summary;
    html! {
        <section class="room-tools" aria-label="The room">
            <Toolbar class="run-tools" label="Run">
                <ScenarioMenu
                    {dispatch}
                    scenario_index={props.scenario_index}
                    run_title={&props.run_title}
                    seed={&props.seed}
                />
                if let Some(act) = props.act.as_ref().filter(|_| props.can_start_afresh) {
                    <button
                        type="button"
                        class="start-afresh"
                        aria-label="Start afresh"
                        title="Start afresh, without your changes. Undo brings them back"
                        onclick={act.reform(|_| PageAction::StartAfresh)}
                    >
                        { icon(lucide::ROTATE_CCW) }
                        <span>{ "Start afresh" }</span>
                    </button>
                }
                <button
                    type="button"
                    class="protocol off-narrow"
                    title="Choose the protocol"
                    onclick={send_on_click(dispatch, Action::Dialog(Some(Dialog::Protocol)))}
                >
                    { labelled_value("Protocol", &summary.protocol_label) }
                </button>
                { rules_button(dispatch, summary, "off-narrow") }
                <Popover
                    class="dials off-narrow"
                    title="Loss, latency and more"
                    face={labelled_value("Network", &summary.network_label)}
                >
                    { network_controls(dispatch, summary) }
                </Popover>
            </Toolbar>
            <Toolbar class="room-actions" label="Everyone">
                { room_buttons(dispatch, summary, "") }
                { overflow_menu(props) }
            </Toolbar>
            { view_toolbar(props) }
        </section>
    }
}

/// The button that opens and closes the protocol's rules.
fn rules_button(
    dispatch: &Callback<Action>,
    summary: &ToolbarSummary,
    class: &'static str,
) -> Html {
    html! {
        if let Some(is_open) = summary.shows_rules {
            <button
                type="button"
                class={classes!("show-rules", class)}
                aria-expanded={is_open.to_string()}
                onclick={send_on_click(dispatch, Action::Room(RoomAction::ShowRules(!is_open)))}
            >
                { "Rules" }
            </button>
        }
    }
}

/// The buttons that add, freeze and split. `form_class` places the form for a new node.
fn room_buttons(
    dispatch: &Callback<Action>,
    summary: &ToolbarSummary,
    form_class: &'static str,
) -> Html {
    html! {
        <>
            { RoomButton::add_node(summary).into_html(dispatch) }
            <Popover
                class={classes!("wordless", "name-node", form_class)}
                label={NAME_A_NODE}
                title={NAME_A_NODE}
                face={html! { <>{ icon(lucide::PENCIL) }<span class="off-narrow">{ "Name" }</span></> }}
            >
                <NodeForm {dispatch} view={summary.node_form.clone()} takes_focus=true />
            </Popover>
            { RoomButton::freeze_or_thaw(summary).into_html(dispatch) }
            { RoomButton::split_or_heal(summary).into_html(dispatch) }
        </>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct StageToolsProps {
    pub(crate) dispatch: Callback<Action>,
    pub(crate) summary: ToolbarSummary,
    pub(crate) shows_more: bool,
}

/// The controls beside the time on the stage of *Present*.
#[component]
pub(crate) fn StageTools(props: &StageToolsProps) -> Html {
    let dispatch = &props.dispatch;
    html! {
        <section class="stage-tools" aria-label="The stage">
            <Toolbar class="room-actions" label="Stage">
                // With the other controls they are back in the toolbar.
                if !props.shows_more {
                    { room_buttons(dispatch, &props.summary, "upward") }
                    { rules_button(dispatch, &props.summary, "") }
                }
                <button
                    type="button"
                    class="quiet"
                    title="Scenarios, views, steps, the command bar and more"
                    aria-expanded={props.shows_more.to_string()}
                    onclick={send_on_click(dispatch, Action::Room(RoomAction::ShowMore(!props.shows_more)))}
                >
                    { if props.shows_more { "Less" } else { "More" } }
                </button>
                <button
                    type="button"
                    class="quiet"
                    title="Leave Present (Esc)"
                    onclick={send_on_click(dispatch, Action::Present)}
                >
                    { "Leave" }
                </button>
            </Toolbar>
        </section>
    }
}

/// The content of a button that shows a choice, such as the protocol.
fn labelled_value(label: &'static str, value: &str) -> Html {
    html! {
        <span class="labelled">
            <span class="kind">{ label }</span>
            { " " }
            <span class="chosen">{ value.to_owned() }</span>
        </span>
    }
}

/// The content of the Network menu.
fn network_controls(dispatch: &Callback<Action>, summary: &ToolbarSummary) -> Html {
    html! {
        <>
            <Sliders
                {dispatch}
                settings={Rc::clone(&summary.settings)}
                protocol_config={summary.protocol_config}
                is_ttl_in_rules={summary.has_switches}
            />
            <NetworkFaults {dispatch} />
        </>
    }
}

/// Returns the kinds of views that can be opened, the room first.
fn available_view_kinds(props: &RoomToolbarProps) -> impl Iterator<Item = View> {
    View::KINDS
        .into_iter()
        .filter(|kind| *kind != View::Compare || props.can_compare)
}

/// The menu of rare actions and of views. On a phone it also has what the toolbar has no room for.
fn overflow_menu(props: &RoomToolbarProps) -> Html {
    let dispatch = &props.dispatch;
    let summary = &props.summary;
    let split_or_heal = RoomButton::split_or_heal(summary);
    let view_item = |class, view: View| {
        toggle_button(
            dispatch,
            class,
            view.label(),
            view == props.view,
            Some(Action::View(view)),
        )
    };
    let other_views = View::KINDS.into_iter().filter(|kind| *kind != View::Both);
    let other_views = other_views.map(|view| {
        let is_in_toolbar = view != View::Tree && (view != View::Compare || props.can_compare);
        view_item(if is_in_toolbar { "narrow-only" } else { "" }, view)
    });
    let open_protocols = Action::Dialog(Some(Dialog::Protocol));
    html! {
        <Popover
            class="quiet wordless everyone"
            label="Other actions"
            title="Other actions"
            face={icon(lucide::ELLIPSIS)}
        >
            { rules_button(dispatch, summary, "narrow-only") }
            { button(dispatch, "", "Add twelve nodes", command("new 12")) }
            if summary.has_frozen_nodes && !summary.are_most_frozen {
                { button(dispatch, "", "Thaw all", command("thaw")) }
            }
            if summary.has_running_nodes && summary.are_most_frozen {
                { button(dispatch, "", "Freeze all", command("freeze")) }
            }
            if summary.has_nodes {
                { button(dispatch, "narrow-only", split_or_heal.accessible_name, split_or_heal.action) }
            }
            if summary.has_dead_nodes {
                { button(dispatch, "", "Restart all", command("restart all")) }
            }
            if summary.has_running_nodes || summary.has_frozen_nodes {
                { button(dispatch, "danger", "Stop all", command("stop")) }
            }
            { paragraph("group", "Show") }
            <div
                class="view-rows"
            >
                { for View::ROOM.map(|view| view_item("", view)) }
                { for other_views }
                if props.is_inspector_open.is_some() { { button(dispatch, "", "Inspector", Action::Inspector) } }
            </div>
            <div class="narrow-only">
                { paragraph("group", format!("Network: {}", summary.network_label)) }
                { network_controls(dispatch, summary) }
            </div>
            { button(dispatch, "narrow-only", format!("Protocol: {}…", summary.protocol_label), open_protocols) }
        </Popover>
    }
}

/// The buttons that switch between the views.
fn view_toolbar(props: &RoomToolbarProps) -> Html {
    let dispatch = &props.dispatch;
    // The tree is a way to look at the messages.
    let kinds = available_view_kinds(props).filter(|kind| *kind != View::Tree);
    let current = if props.view == View::Tree {
        View::Lanes
    } else {
        props.view.kind()
    };
    let buttons = kinds.map(|kind| {
        // `View::Both` stands for all views of the room.
        let view = if kind == View::Both {
            props.last_room_view
        } else {
            kind
        };
        html! {
            <button
                key={key_of(kind as usize)}
                type="button"
                class="segment"
                title={kind.meaning()}
                aria-pressed={(kind == current).to_string()}
                onclick={send_on_click(dispatch, Action::View(view))}
            >
                { kind.kind_label() }
            </button>
        }
    });
    html! { <Toolbar class="view-tools off-narrow" label="View"><div class="views">{ for buttons }</div></Toolbar> }
}
