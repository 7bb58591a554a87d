//! The toolbar above the room: scenario and protocol, commands for all nodes, Undo, and the views.

use std::rc::Rc;

use yew::prelude::*;

use super::faults::menu::FaultsMenu;
use super::node_form::{ManyNodesForm, NodeForm};
use super::rules::numbers_line;
use super::subject::FollowFold;
use super::toolbar::scenario_menu::ScenarioMenu;
use super::toolbar::view_tabs::{Views, view_rows, view_tabs, what_if_tab};
use crate::analysis::joining::add_node_command;
use crate::analysis::snapshot::Snapshot;
use crate::base::english::capital;
use crate::command::{Command, Target};
use crate::components::widgets::controls::{button, send_on_click};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::picture_controls::PictureControls;
use crate::components::widgets::popover::Popover;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::{Action, Dialog, StageAction};
use crate::page::faults::action::FaultAction;
use crate::page::node_form::form::NodeFormView;
use crate::page::room::view::RoomView;
use crate::page::rules::rule_numbers::RuleNumbers;
use crate::page::subject::following::Choice;
use crate::page::time::action::TimeAction;
use crate::page::toolbar::action::RunAction;
use crate::runs::timeline::Strip;

pub(crate) mod scenario_menu;
pub(crate) mod view_tabs;

/// What the toolbar shows of a run. It seldom changes, so the toolbar is seldom drawn.
#[derive(Clone, PartialEq)]
pub(crate) struct ToolbarSummary {
    /// The name of the protocol, for its button.
    pub protocol_label: String,
    pub add_node_command: Command,
    pub node_form: Option<Rc<NodeFormView>>,
    pub has_nodes: bool,
    pub are_most_frozen: bool,
    pub is_partitioned: bool,
    /// The faults of the network that last.
    pub fault_count: usize,
    /// The choice of the book to follow; `None` if the protocol spreads none.
    pub follow_choice: Option<Choice>,
    pub undo: UndoState,
}

impl ToolbarSummary {
    pub(crate) fn of(
        snapshot: &Snapshot,
        room: &RoomView,
        strip: &Strip,
        node_form: Option<Rc<NodeFormView>>,
    ) -> Self {
        let config = snapshot.choice;
        let protocol_name = config.about().display_name();
        Self {
            // A failure detector or an overlay is what such a room is about.
            protocol_label: match config.about_membership() {
                _ if let Some(chosen) = room.chosen_protocol => capital(chosen.guide.title),
                membership if membership.is_about_members() => {
                    format!("{} + {protocol_name}", capital(membership.display_name()))
                }
                _ => capital(protocol_name),
            },
            add_node_command: add_node_command(snapshot),
            node_form,
            has_nodes: !snapshot.nodes.is_empty(),
            are_most_frozen: 2 * snapshot.summary.frozen > snapshot.summary.up as usize,
            is_partitioned: !snapshot.sides.is_empty(),
            fault_count: room.faults.len(),
            follow_choice: room.has_books.then_some(room.follow_choice),
            undo: UndoState {
                can_undo: strip.can_undo,
                can_redo: strip.can_redo,
            },
        }
    }
}

#[derive(Clone, Default, PartialEq)]
pub(crate) struct UndoState {
    pub can_undo: bool,
    pub can_redo: bool,
}

#[derive(PartialEq, Properties)]
pub(crate) struct RoomToolbarProps {
    pub dispatch: Callback<Action>,
    /// The index of the built-in scenario; `None` if the run was opened from elsewhere.
    pub scenario_index: Option<usize>,
    pub run_title: AttrValue,
    pub seed: AttrValue,
    pub summary: ToolbarSummary,
    pub views: Views,
    pub picture: Option<PictureControls>,
    /// The visitor has changed the room.
    pub can_start_afresh: bool,
    /// The numbers of the rules, if the screen has no rules for them.
    pub numbers: Option<Rc<RuleNumbers>>,
}

/// The toolbar. Where it is narrow, the style sheet moves what is `wide-only` into a menu.
#[component]
pub(crate) fn RoomToolbar(props: &RoomToolbarProps) -> Html {
    let dispatch = &props.dispatch;
    let summary = &props.summary;
    let open_protocols = Action::Dialog(Some(Dialog::Protocol));
    let start_afresh = |class: &'static str| {
        html! {
            <button
                type="button"
                {class}
                title="Start afresh, without your changes. Undo brings them back"
                disabled={!props.can_start_afresh}
                onclick={props.dispatch.reform(|_| Action::Runs(RunAction::StartAfresh))}
            >
                { icon(lucide::ROTATE_CCW) }
                <span>{ "Start afresh" }</span>
            </button>
        }
    };

    html! {
        <section class="room-tools" aria-label="The room">
            <Toolbar class="room-actions" label="Room">
                <ScenarioMenu
                    {dispatch}
                    scenario_index={props.scenario_index}
                    run_title={&props.run_title}
                    seed={&props.seed}
                />
                <button
                    type="button"
                    class="protocol wide-only"
                    title="Choose the protocol"
                    onclick={send_on_click(dispatch, open_protocols.clone())}
                >
                    <span class="unseen">{ "Protocol " }</span>
                    <span class="two-lines chosen">{ &summary.protocol_label }</span>
                </button>
                <AddNode {dispatch} summary={summary.clone()} />
                { freeze_button(dispatch, summary, "freeze-all") }
                { split_button(dispatch, summary, "split") }
                <FaultsMenu dispatch={&props.dispatch} fault_count={summary.fault_count}>
                    { split_button(dispatch, summary, "split-row") }
                </FaultsMenu>
                { what_if_tab(dispatch, props.views) }
                { undo_buttons(dispatch, &summary.undo) }
                { start_afresh("start-afresh quiet wide-only") }
                <Popover
                    class="quiet wordless everyone"
                    label="Other actions"
                    title="Other actions"
                    face={icon(lucide::ELLIPSIS)}
                >
                    { button(dispatch, "", format!("Protocol: {}…", summary.protocol_label), open_protocols) }
                    { for props.numbers.as_ref().map(|numbers| numbers_line(&props.dispatch, numbers)) }
                    { freeze_button(dispatch, summary, "") }
                    if summary.undo.can_redo { { button(dispatch, "", "Redo", Action::Time(TimeAction::Redo)) } }
                    { start_afresh("") }
                    if let Some(choice) = summary.follow_choice { <FollowFold {dispatch} {choice} /> }
                    { view_rows(dispatch, props.views, props.picture.as_ref()) }
                </Popover>
            </Toolbar>
            { view_tabs(dispatch, props.views, props.picture.as_ref()) }
        </section>
    }
}

#[derive(PartialEq, Properties)]
struct AddNodeProps {
    dispatch: Callback<Action>,
    summary: ToolbarSummary,
    /// It places the menu.
    #[prop_or_default]
    class: Classes,
}

/// *Add node*, and its arrow with the forms.
#[component]
fn AddNode(
    AddNodeProps {
        dispatch,
        summary,
        class,
    }: &AddNodeProps,
) -> Html {
    const LABEL: &str = "Add a node with a name, or many nodes";
    let count = use_state_eq(String::new);
    html! {
        <>
            <button
                type="button"
                class="add-node"
                onclick={send_on_click(dispatch, Action::from(summary.add_node_command.clone()))}
            >
                { icon(lucide::PLUS) }
                <span>{ "Add node" }</span>
            </button>
            <Popover
                class={classes!("arrow", "name-node", class.clone())}
                label={LABEL}
                title={LABEL}
                face={Html::default()}
            >
                <NodeForm {dispatch} view={summary.node_form.clone()} takes_focus=true />
                <ManyNodesForm {dispatch} {count} />
            </Popover>
        </>
    }
}

fn freeze_button(
    dispatch: &Callback<Action>,
    summary: &ToolbarSummary,
    class: &'static str,
) -> Html {
    let (icon_path, label, command) = if summary.are_most_frozen {
        (lucide::FLAME, "Thaw all", Command::Thaw(Target::All))
    } else {
        (
            lucide::SNOWFLAKE,
            "Freeze all",
            Command::Freeze(Target::All),
        )
    };
    let onclick = send_on_click(dispatch, Action::from(command));
    html! {
        <button type="button" {class} disabled={!summary.has_nodes} {onclick}>
            { icon(icon_path) }
            <span>{ label }</span>
        </button>
    }
}

fn split_button(
    dispatch: &Callback<Action>,
    summary: &ToolbarSummary,
    class: &'static str,
) -> Html {
    let (label, action) = if summary.is_partitioned {
        ("Heal", Command::HEAL.into())
    } else {
        ("Split", Action::Faults(FaultAction::Split))
    };
    let onclick = send_on_click(dispatch, action);
    html! {
        <button type="button" {class} aria-label={format!("{label} the room")} disabled={!summary.has_nodes} {onclick}>
            { label }
        </button>
    }
}

/// *Undo* and *Redo*. The latter keeps its space while it is invisible, so that *Undo* stays under the pointer.
pub(crate) fn undo_buttons(dispatch: &Callback<Action>, state: &UndoState) -> Html {
    html! {
        <>
            <button
                type="button"
                class="undo quiet"
                disabled={!state.can_undo}
                title="Undo your last action (Ctrl+Z)"
                onclick={send_on_click(dispatch, Action::Time(TimeAction::Undo))}
            >
                { icon(lucide::UNDO) }
                <span>{ "Undo" }</span>
            </button>
            <button
                type="button"
                class={classes!("redo", "quiet", "wordless", "wide-only", (!state.can_redo).then_some("away"))}
                disabled={!state.can_redo}
                title="Redo the last undone action (Ctrl+Shift+Z)"
                onclick={send_on_click(dispatch, Action::Time(TimeAction::Redo))}
            >
                { icon(lucide::REDO) }
                <span>{ "Redo" }</span>
            </button>
        </>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct StageToolsProps {
    pub dispatch: Callback<Action>,
    pub summary: ToolbarSummary,
    pub shows_more: bool,
}

/// The controls beside the time on the stage of *Present*.
#[component]
pub(crate) fn StageTools(props: &StageToolsProps) -> Html {
    let StageToolsProps {
        dispatch,
        summary,
        shows_more,
    } = props;
    html! {
        <section class="stage-tools" aria-label="The stage">
            <Toolbar class="room-actions" label="Stage">
                // With the other controls they are back in the toolbar.
                if !shows_more {
                    <AddNode {dispatch} summary={summary.clone()} class="upward at-end" />
                    { freeze_button(dispatch, summary, "freeze-all") }
                    { split_button(dispatch, summary, "split") }
                    { undo_buttons(dispatch, &summary.undo) }
                }
                <button
                    type="button"
                    class="quiet"
                    title="Scenarios, faults, views, steps, the command bar and more"
                    aria-expanded={shows_more.to_string()}
                    onclick={send_on_click(dispatch, Action::Stage(StageAction::ShowMore(!shows_more)))}
                >
                    { if *shows_more { "Less" } else { "More" } }
                </button>
                <button
                    type="button"
                    class="quiet"
                    title="Leave Present (Esc)"
                    onclick={send_on_click(dispatch, Action::Stage(StageAction::Present))}
                >
                    { "Leave" }
                </button>
            </Toolbar>
        </section>
    }
}
