//! Scheduled faults: the list of schedules, forms for new ones, and the faults of one node.

use std::rc::Rc;

use yew::prelude::*;

use super::node_faults::fault_selects;
use crate::analysis::snapshot::{NodeView, ScheduleView, Snapshot};
use crate::base::english::counted;
use crate::base::ratio::Ratio;
use crate::base::time::{SimTime, Span, clock_label};
use crate::command;
use crate::command::{Command, Latency, Loss, Nemesis, NodeFault, Per, Rate, Target};
use crate::components::widgets::controls::{folded_section, paragraph, send_on_click};
use crate::components::widgets::handlers::{
    field_value, send_on_submit, state_setter, store_on_input, target_selected_index,
    use_select_synced_to,
};
use crate::components::widgets::keys::{key_of, renewed_with};
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::command_bar::action::BarAction;
use crate::page::room::sides::halves;
use crate::page::things::person::flap_command;

/// The most nodes in a select.
const NODE_OPTIONS_MAX: usize = 300;

/// How the command of a repeated fault is made.
#[derive(Clone, Copy)]
enum Repeatable {
    /// For the chosen node.
    OfNode(fn(command::NodeRef) -> Command),
    Halves,
    OfRoom(fn() -> Command),
}

const REPEATABLE_FAULTS: [(&str, Repeatable); 8] = [
    ("cut off", Repeatable::OfNode(Command::Isolate)),
    (
        "freeze",
        Repeatable::OfNode(|node| Command::Freeze(node.into())),
    ),
    (
        "kill",
        Repeatable::OfNode(|node| Command::Kill(node.into())),
    ),
    (
        "slow down",
        Repeatable::OfNode(|node| {
            Command::Fault(node.into(), NodeFault::Slow(Span::from_millis(300)))
        }),
    ),
    ("split the room in two", Repeatable::Halves),
    (
        "lose half of all messages",
        Repeatable::OfRoom(|| Command::loss(Loss::Each(Ratio::percent(50)))),
    ),
    (
        "delay messages by a second",
        Repeatable::OfRoom(|| Command::latency(Latency::Constant(Span::from_secs(1)))),
    ),
    (
        "freeze everyone",
        Repeatable::OfRoom(|| Command::Freeze(Target::All)),
    ),
];

/// Returns the number in a field. The browser lets no form through whose field is empty or out of its bounds.
fn number_in(field: &str) -> f64 {
    field.parse().unwrap_or_default()
}

fn seconds_in(field: &str) -> Span {
    Span::from_micros((number_in(field) * 1e6).round() as u64)
}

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
                    onclick={send_on_click(dispatch, Action::from(Command::CALM))}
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
    let command = &schedule.plan;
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
    let end_schedule = Action::from(Command::end_schedule(number));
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
    let (_, fault) = REPEATABLE_FAULTS[*fault_index];
    let ports: Vec<u16> = props.nodes.iter().map(|node| node.port).collect();
    let period = seconds_in(&period_s);
    let duration = seconds_in(&duration_s);
    let onsubmit = {
        let node_select = node_select.clone();
        send_on_submit(&props.dispatch, move || {
            let command = match fault {
                Repeatable::OfNode(command) => {
                    Ok(command(command::NodeRef::Name(field_value(&node_select))))
                }
                Repeatable::Halves => halves(&ports),
                Repeatable::OfRoom(command) => Ok(command()),
            };
            match command.map(Box::new) {
                Ok(command) => Command::Nemesis(Nemesis::Every {
                    period,
                    lasts: Some(duration),
                    command,
                })
                .into(),
                Err(why) => Action::Bar(BarAction::Refuse(why)),
            }
        })
    };
    let is_too_long = period > Span::ZERO && duration >= period;
    let onchange = state_setter(&fault_index).reform(|event: Event| target_selected_index(&event));
    let fault_options = REPEATABLE_FAULTS
        .iter()
        .enumerate()
        .map(|(index, (label, _))| {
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
                if matches!(fault, Repeatable::OfNode(_)) {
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
    let churn = Command::Nemesis(Nemesis::Churn {
        rate: Rate {
            count: number_in(&crashes_per_minute) as u32,
            per: Per::Minute,
        },
        down: seconds_in(&downtime_s),
    });
    let onsubmit = send_on_submit(&props.dispatch, move || churn.clone().into());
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
    let node_select = use_select_synced_to(name);
    let Some(node) = node else {
        return Html::default();
    };
    let flap_action = Action::from(flap_command(node));
    html! {
        <>
            <div class="fault">
                <label for="ailing">{ "Node" }</label>
                <select id="ailing" ref={node_select} {onchange}>{ for node_options(&props.nodes) }</select>
            </div>
            { renewed_with(&node.name, fault_selects(&props.dispatch, node)) }
            <p class="tools">
                <button type="button" class="small" onclick={send_on_click(&props.dispatch, flap_action)}>
                    { format!("Make {}'s connection flap", node.name) }
                </button>
            </p>
        </>
    }
}
