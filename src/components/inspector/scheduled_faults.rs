//! Scheduled faults: the list of schedules, forms for new ones, and the faults of one node.

use std::rc::Rc;

use yew::prelude::*;

use super::node_faults::node_faults;
use crate::base::english::counted;
use crate::base::time::{SimTime, tenths};
use crate::components::widgets::controls::{fold, press, small};
use crate::components::widgets::handlers::{
    on_submit, picked, store, store_typed, use_select, value_of,
};
use crate::display::snapshot::{NodeView, ScheduleView, Snapshot};
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::drawing::halves;

/// The most nodes in a select.
const OFFERED_MAX: usize = 300;

/// The faults that can be repeated: command, label, and whether it needs a node.
const FAULTS: [(&str, &str, bool); 8] = [
    ("isolate", "cut off", true),
    ("freeze", "freeze", true),
    ("kill", "kill", true),
    ("slow", "slow down", true),
    ("partition", "split the room in two", false),
    ("loss 50%", "lose half of all messages", false),
    ("latency 1s", "delay messages by a second", false),
    ("freeze", "freeze everyone", false),
];

/// Properties of [`NemesisPanel`].
#[derive(PartialEq, Properties)]
pub struct NemesisPanelProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The run.
    pub snapshot: Rc<Snapshot>,
}

/// The forms for schedules and for the faults of one node, folded, and the schedules that run.
#[component]
pub fn NemesisPanel(props: &NemesisPanelProps) -> Html {
    let NemesisPanelProps { dispatch, snapshot } = props;
    let schedules = snapshot.schedules.iter();
    let schedules = schedules.map(
        |schedule| html! { <li key={schedule.number}>{ schedule_item(dispatch, schedule) }</li> },
    );
    html! {
        <>
            if !snapshot.nodes.is_empty() {
                { fold("One node", html! { <OneNode {dispatch} nodes={snapshot.nodes.clone()} /> }) }
                { fold("Repeated fault", html! { <Repeat {dispatch} nodes={snapshot.nodes.clone()} /> }) }
                { fold("Random crashes", html! { <Churn {dispatch} /> }) }
            }
            if !snapshot.schedules.is_empty() {
                { small("group", "Scheduled faults") }
                <ul class="wrong schedules" aria-label="Schedules">{ for schedules }</ul>
                <button
                    id="calm"
                    type="button"
                    class="small"
                    title="This undoes their faults, but not yours"
                    onclick={press(dispatch, Action::Command("calm".to_owned()))}
                >
                    { "End all schedules" }
                </button>
            }
        </>
    }
}

/// A schedule with its state, and the button that ends it.
fn schedule_item(dispatch: &Callback<Action>, schedule: &ScheduleView) -> Html {
    let (number, line, next_at) = (schedule.number, &schedule.line, schedule.next_at);
    let state = match schedule.in_force_since {
        Some(since) => format!("active since {}", tenths(since)),
        None if next_at == SimTime::MAX => "waits for a node to learn the title".to_owned(),
        None => format!("next at {}", tenths(next_at)),
    };
    let without_effect = match schedule.in_vain {
        0 => String::new(),
        n => format!(", {n} without effect"),
    };
    let times = counted(schedule.strikes, "time");
    let name = format!("End schedule {number}: {line}");
    let calm = Action::Command(format!("calm {number}"));
    html! {
        <>
            <span class="schedule" title={schedule.meaning.clone()}>
                <code>{ format!("{number}. {line}") }</code>
                <span class="state">{ format!("{state}; ran {times}{without_effect}") }</span>
            </span>
            <button type="button" class="small" aria-label={name} onclick={press(dispatch, calm)}>{ "End" }</button>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct NodesProps {
    dispatch: Callback<Action>,
    nodes: Vec<Rc<NodeView>>,
}

/// Returns the options of a select for nodes; the first is selected at the start.
fn options(nodes: &[Rc<NodeView>]) -> impl Iterator<Item = Html> {
    nodes.iter().take(OFFERED_MAX).enumerate().map(|(i, node)| {
        html! { <option key={node.id.0} value={node.name.to_string()} selected={i == 0}>{ &*node.name }</option> }
    })
}

/// The form for a repeated fault.
#[component]
fn Repeat(props: &NodesProps) -> Html {
    let chosen = use_state_eq(|| 0_usize);
    let (every, lasts) = (use_state(|| "5".to_owned()), use_state(|| "2".to_owned()));
    let node = use_node_ref();
    let (verb, _, has_node) = FAULTS[*chosen];
    let ports: Vec<u16> = props.nodes.iter().map(|node| node.port).collect();
    let split = halves(&ports).unwrap_or_default();
    let onsubmit = {
        let (node, every, lasts) = (node.clone(), every.clone(), lasts.clone());
        on_submit(&props.dispatch, move || {
            let node = value_of(&node);
            let fault = match (verb, has_node) {
                ("slow", _) => format!("slow {node} 300ms"),
                ("partition", _) => split.clone(),
                (verb, true) => format!("{verb} {node}"),
                (verb, false) => verb.to_owned(),
            };
            Action::Command(format!("every {}s for {}s {fault}", *every, *lasts))
        })
    };
    let onchange = store(&chosen).reform(|event: Event| picked(&event));
    let faults = FAULTS.iter().enumerate().map(|(i, (_, words, _))| {
        html! { <option key={i} selected={i == *chosen}>{ *words }</option> }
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
                        value={(*every).clone()}
                        oninput={store_typed(&every)}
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
                        value={(*lasts).clone()}
                        oninput={store_typed(&lasts)}
                        required=true
                    />
                    { " s" }
                </label>
            </p>
            <p class="way">
                <label>
                    <span class="unseen">{ "Fault" }</span>
                    <select id="repeated-fault" {onchange}>{ for faults }</select>
                </label>
                if has_node {
                    <label>
                        <span class="unseen">{ "Node" }</span>
                        <select id="repeated-fault-node" ref={node}>{ for options(&props.nodes) }</select>
                    </label>
                }
                <button
                    type="submit"
                    class="primary"
                >
                    { "Schedule" }
                </button>
            </p>
            { small("note", "It first happens after one period.") }
        </form>
    }
}

#[derive(PartialEq, Properties)]
struct ChurnProps {
    dispatch: Callback<Action>,
}

/// The form for random crashes.
#[component]
fn Churn(props: &ChurnProps) -> Html {
    let (rate, down) = (use_state(|| "12".to_owned()), use_state(|| "5".to_owned()));
    let onsubmit = {
        let (rate, down) = (rate.clone(), down.clone());
        on_submit(&props.dispatch, move || {
            Action::Command(format!("churn {}/min down {}s", *rate, *down))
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
                        value={(*rate).clone()}
                        oninput={store_typed(&rate)}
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
                        value={(*down).clone()}
                        oninput={store_typed(&down)}
                        required=true
                    />
                    { " s" }
                </label>
                <button type="submit" class="primary">{ "Churn" }</button>
            </p>
        </form>
    }
}

/// The choice of a node, and its faults.
#[component]
fn OneNode(props: &NodesProps) -> Html {
    let chosen = use_state_eq(|| None::<NodeId>);
    let nodes = &props.nodes;
    let node = nodes.iter().find(|node| Some(node.id) == *chosen);
    let node = node.or(nodes.first());
    let ids: Vec<NodeId> = nodes.iter().map(|node| node.id).collect();
    let onchange = store(&chosen).reform(move |event: Event| ids.get(picked(&event)).copied());
    let name = node.map_or(String::new(), |node| node.name.to_string());
    let select = use_select(name, true);
    let Some(node) = node else {
        return Html::default();
    };
    let flap = Action::Command(format!("flap {} up 4s down 1s", node.name));
    html! {
        <>
            <div class="fault">
                <label for="ailing">{ "Node" }</label>
                <select id="ailing" ref={select} {onchange}>{ for options(&props.nodes) }</select>
            </div>
            { node_faults(&props.dispatch, "ailing", node) }
            <p class="tools">
                <button type="button" class="small" onclick={press(&props.dispatch, flap)}>
                    { format!("Make {}'s connection flap", node.name) }
                </button>
            </p>
        </>
    }
}
