//! Scheduled faults: the list of schedules, forms for new ones, and the faults of one node.

use std::rc::Rc;

use yew::prelude::*;

use super::node_faults::FaultSelects;
use crate::base::english::counted;
use crate::base::time::{SimTime, clock_label};
use crate::components::widgets::controls::{folded_section, paragraph, send_on_click};
use crate::components::widgets::handlers::{
    field_value, send_on_submit, state_setter, store_on_input, target_selected_index,
    use_select_synced_to,
};
use crate::components::widgets::keys::key_of;
use crate::display::snapshot::{NodeView, ScheduleView, Snapshot};
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::drawing::halves;

/// The most nodes in a select.
const NODE_OPTIONS_MAX: usize = 300;

/// What a repeated fault acts on.
#[derive(Clone, Copy)]
enum FaultTarget {
    /// The chosen node, whose name is followed by these arguments.
    Node { arguments: &'static str },
    /// The two halves of the room.
    Halves,
    /// All nodes, or all links.
    Room,
}

/// A chosen node, without further arguments.
const ONE_NODE: FaultTarget = FaultTarget::Node { arguments: "" };

/// The faults that can be repeated: command, label and target.
const REPEATABLE_FAULTS: [(&str, &str, FaultTarget); 8] = [
    ("isolate", "cut off", ONE_NODE),
    ("freeze", "freeze", ONE_NODE),
    ("kill", "kill", ONE_NODE),
    (
        "slow",
        "slow down",
        FaultTarget::Node {
            arguments: " 300ms",
        },
    ),
    ("partition", "split the room in two", FaultTarget::Halves),
    ("loss 50%", "lose half of all messages", FaultTarget::Room),
    (
        "latency 1s",
        "delay messages by a second",
        FaultTarget::Room,
    ),
    ("freeze", "freeze everyone", FaultTarget::Room),
];

/// Properties of [`ScheduledFaultsPanel`].
#[derive(PartialEq, Properties)]
pub(crate) struct ScheduledFaultsPanelProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The run.
    pub snapshot: Rc<Snapshot>,
}

/// The folded forms for scheduled faults and for the faults of one node, and the running schedules.
#[component]
pub(crate) fn ScheduledFaultsPanel(props: &ScheduledFaultsPanelProps) -> Html {
    let ScheduledFaultsPanelProps { dispatch, snapshot } = props;
    let schedules = snapshot.schedules.iter();
    let schedules = schedules.map(
        |schedule| html! { <li key={key_of(schedule.number)}>{ schedule_item(dispatch, schedule) }</li> },
    );
    html! {
        <>
            if !snapshot.nodes.is_empty() {
                { folded_section("One node", html! { <NodeFaultsForm {dispatch} nodes={snapshot.nodes.clone()} /> }) }
                { folded_section("Repeated fault", html! { <RepeatedFaultForm {dispatch} nodes={snapshot.nodes.clone()} /> }) }
                { folded_section("Random crashes", html! { <ChurnForm {dispatch} /> }) }
            }
            if !snapshot.schedules.is_empty() {
                { paragraph("group", "Scheduled faults") }
                <ul class="wrong schedules" aria-label="Schedules">{ for schedules }</ul>
                <button
                    id="calm"
                    type="button"
                    class="small"
                    title="This undoes their faults, but not yours"
                    onclick={send_on_click(dispatch, Action::Command("calm".to_owned()))}
                >
                    { "End all schedules" }
                </button>
            }
        </>
    }
}

/// A schedule with its state, and the button that ends it.
fn schedule_item(dispatch: &Callback<Action>, schedule: &ScheduleView) -> Html {
    let number = schedule.number;
    let command = &schedule.line;
    let next_at = schedule.next_at;
    let state = match schedule.in_force_since {
        Some(since) => format!("active since {}", clock_label(since)),
        // It has no time, because a book's title triggers it.
        None if next_at == SimTime::MAX => "waits for a node to learn the title".to_owned(),
        None => format!("next at {}", clock_label(next_at)),
    };
    let without_effect = match schedule.in_vain {
        0 => String::new(),
        count => format!(", {count} without effect"),
    };
    let times = counted(schedule.strikes, "time");
    let accessible_name = format!("End schedule {number}: {command}");
    let end_schedule = Action::Command(format!("calm {number}"));
    html! {
        <>
            <span class="schedule" title={schedule.meaning.clone()}>
                <code translate="no">{ format!("{number}. {command}") }</code>
                <span class="state">{ format!("{state}; ran {times}{without_effect}") }</span>
            </span>
            <button
                type="button"
                class="small"
                aria-label={accessible_name}
                onclick={send_on_click(dispatch, end_schedule)}
            >
                { "End" }
            </button>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct NodeFormProps {
    dispatch: Callback<Action>,
    nodes: Vec<Rc<NodeView>>,
}

/// Returns the options of a select for nodes; the first is selected at the start.
fn node_options(nodes: &[Rc<NodeView>]) -> impl Iterator<Item = Html> {
    nodes.iter().take(NODE_OPTIONS_MAX).enumerate().map(|(index, node)| {
        html! {
            <option key={key_of(node.id)} value={node.name.to_string()} selected={index == 0}>{ &*node.name }</option>
        }
    })
}

/// The form for a repeated fault.
#[component]
fn RepeatedFaultForm(props: &NodeFormProps) -> Html {
    let fault_index = use_state_eq(|| 0_usize);
    let period_s = use_state(|| "5".to_owned());
    let duration_s = use_state(|| "2".to_owned());
    let node_select = use_node_ref();
    let (command, _, target) = REPEATABLE_FAULTS[*fault_index];
    let ports: Vec<u16> = props.nodes.iter().map(|node| node.port).collect();
    let partition_command = halves(&ports).unwrap_or_default();
    let onsubmit = {
        let node_select = node_select.clone();
        let period_s = period_s.clone();
        let duration_s = duration_s.clone();
        send_on_submit(&props.dispatch, move || {
            let fault = match target {
                FaultTarget::Node { arguments } => {
                    format!("{command} {}{arguments}", field_value(&node_select))
                }
                FaultTarget::Halves => partition_command.clone(),
                FaultTarget::Room => command.to_owned(),
            };
            Action::Command(format!("every {}s for {}s {fault}", *period_s, *duration_s))
        })
    };
    let seconds = |text: &str| text.parse::<f64>().ok();
    let is_too_long = seconds(&duration_s)
        .zip(seconds(&period_s))
        .is_some_and(|(duration, period)| duration > period);
    let onchange = state_setter(&fault_index).reform(|event: Event| target_selected_index(&event));
    let fault_options = REPEATABLE_FAULTS
        .iter()
        .enumerate()
        .map(|(index, (_, label, _))| {
            html! { <option selected={index == *fault_index}>{ *label }</option> }
        });
    html! {
        <form class="schedule-form" {onsubmit}>
            <p class="way">
                <label>
                    { "Every " }
                    <input
                        id="every"
                        type="number"
                        min="0.01"
                        max="86400"
                        step="any"
                        value={(*period_s).clone()}
                        oninput={store_on_input(&period_s)}
                        required=true
                    />
                    { " s" }
                </label>
                <label>
                    { "for " }
                    <input
                        id="lasts"
                        type="number"
                        min="0.001"
                        max="86400"
                        step="any"
                        value={(*duration_s).clone()}
                        oninput={store_on_input(&duration_s)}
                        required=true
                    />
                    { " s" }
                </label>
            </p>
            <p class="way">
                <label>
                    <span class="unseen">{ "Fault" }</span>
                    <select id="repeated-fault" {onchange}>{ for fault_options }</select>
                </label>
                if matches!(target, FaultTarget::Node { .. }) {
                    <label>
                        <span class="unseen">{ "Node" }</span>
                        <select id="repeated-fault-node" ref={node_select}>{ for node_options(&props.nodes) }</select>
                    </label>
                }
                <button
                    type="submit"
                    class="primary"
                    disabled={is_too_long}
                >
                    { "Schedule" }
                </button>
            </p>
            if is_too_long {
                <p class="refused" role="alert">
                    { "The fault has to end before it comes again. Shorten it, or repeat it less often." }
                </p>
            } else {
                { paragraph("note", "It first happens after one period.") }
            }
        </form>
    }
}

#[derive(PartialEq, Properties)]
struct ChurnFormProps {
    dispatch: Callback<Action>,
}

/// The form for random crashes.
#[component]
fn ChurnForm(props: &ChurnFormProps) -> Html {
    let crashes_per_minute = use_state(|| "12".to_owned());
    let downtime_s = use_state(|| "5".to_owned());
    let onsubmit = {
        let crashes_per_minute = crashes_per_minute.clone();
        let downtime_s = downtime_s.clone();
        send_on_submit(&props.dispatch, move || {
            Action::Command(format!(
                "churn {}/min down {}s",
                *crashes_per_minute, *downtime_s
            ))
        })
    };
    html! {
        <form class="schedule-form" {onsubmit}>
            <p class="way">
                <label>
                    <input
                        id="churn-rate"
                        type="number"
                        min="1"
                        max="1000"
                        step="1"
                        value={(*crashes_per_minute).clone()}
                        oninput={store_on_input(&crashes_per_minute)}
                        required=true
                    />
                    { " a minute" }
                </label>
                <label>
                    { "back after " }
                    <input
                        id="churn-down"
                        type="number"
                        min="0.001"
                        max="86400"
                        step="any"
                        value={(*downtime_s).clone()}
                        oninput={store_on_input(&downtime_s)}
                        required=true
                    />
                    { " s" }
                </label>
                <button type="submit" class="primary">{ "Start the crashes" }</button>
            </p>
        </form>
    }
}

/// The choice of a node, and its faults.
#[component]
fn NodeFaultsForm(props: &NodeFormProps) -> Html {
    let selected = use_state_eq(|| None::<NodeId>);
    let nodes = &props.nodes;
    let node = nodes.iter().find(|node| Some(node.id) == *selected);
    let node = node.or(nodes.first());
    let ids: Vec<NodeId> = nodes.iter().map(|node| node.id).collect();
    let onchange = state_setter(&selected)
        .reform(move |event: Event| ids.get(target_selected_index(&event)).copied());
    let name = node.map_or(String::new(), |node| node.name.to_string());
    let node_select = use_select_synced_to(name, true);
    let Some(node) = node else {
        return Html::default();
    };
    let flap_action = Action::Command(format!("flap {} up 4s down 1s", node.name));
    html! {
        <>
            <div class="fault">
                <label for="ailing">{ "Node" }</label>
                <select id="ailing" ref={node_select} {onchange}>{ for node_options(&props.nodes) }</select>
            </div>
            <FaultSelects key={key_of(node.id)} dispatch={&props.dispatch} id_prefix="ailing" node={Rc::clone(node)} />
            <p class="tools">
                <button type="button" class="small" onclick={send_on_click(&props.dispatch, flap_action)}>
                    { format!("Make {}'s connection flap", node.name) }
                </button>
            </p>
        </>
    }
}
