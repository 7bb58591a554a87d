//! The Faults tab: current faults, the links, partitions.

use std::rc::Rc;

use yew::prelude::*;

use super::links::LinksPanel;
use super::panel::InspectorProps;
use super::scheduled_faults::NemesisPanel;
use crate::components::widgets::controls::{press, small};
use crate::components::widgets::handlers::on_submit;
use crate::display::snapshot::{Fault, NodeView};
use crate::message::NodeId;
use crate::page::action::Action;

/// The most nodes for which splitting the room by clicking is offered.
const SPLIT_MAX: usize = 60;

/// The panel.
pub fn faults_panel(props: &InspectorProps) -> Html {
    let dispatch = &props.dispatch;
    let nodes = &props.snapshot.nodes;
    let faults = &props.snapshot.faults;
    html! {
        <>
            <h2>{ "The network" }</h2>
            { small("hint", "Everything here is a command: it is recorded, shown on the strip, and can be undone.") }
            if !faults.is_empty() {
                <h3>{ "Current faults" }</h3>
                <ul class="wrong">{ for faults.iter().map(|fault| fault_item(dispatch, fault)) }</ul>
            }
            <h3>
                { "The links" }
            </h3>
            <LinksPanel {dispatch} nodes={nodes.clone()} settings={Rc::clone(&props.snapshot.settings)} />
            <h3>{ "Split the room" }</h3>
            <Split {dispatch} nodes={nodes.clone()} />
            <p class="tools">
                <button id="heal" type="button" onclick={press(dispatch, Action::Command("heal".to_owned()))}>
                    { "Heal everything" }
                </button>
            </p>
            <NemesisPanel {dispatch} snapshot={props.snapshot.clone()} />
        </>
    }
}

fn fault_item(dispatch: &Callback<Action>, fault: &Fault) -> Html {
    let label = match fault.undo.split(' ').next() {
        Some("release") => "Release",
        Some("heal") => "Heal",
        _ => "Undo",
    };
    let name = format!("{label}: {}", fault.what);
    html! {
        <li key={fault.what.clone()}>
            <span>{ &fault.what }</span>
            <button
                type="button"
                class="small"
                aria-label={name}
                onclick={press(dispatch, Action::Command(fault.undo.clone()))}
            >
                { label }
            </button>
        </li>
    }
}

#[derive(PartialEq, Properties)]
struct NodesProps {
    dispatch: Callback<Action>,
    nodes: Vec<Rc<NodeView>>,
}

/// The form that splits the room: one button per node.
#[component]
fn Split(props: &NodesProps) -> Html {
    let chosen = use_state_eq(Vec::<NodeId>::new);
    let nodes = &props.nodes;
    let side = |is_chosen: bool| {
        let side = nodes
            .iter()
            .filter(|node| chosen.contains(&node.id) == is_chosen);
        let ports: Vec<String> = side.map(|node| node.port.to_string()).collect();
        ports.join(",")
    };
    let (on_side, others) = (side(true), side(false));
    let can_split = !on_side.is_empty() && !others.is_empty();
    let line = format!("partition {on_side} | {others}");
    let onsubmit = on_submit(&props.dispatch, move || Action::Command(line.clone()));
    let chips = nodes.iter().take(SPLIT_MAX).map(|node| {
        let is_on = chosen.contains(&node.id);
        let onclick = {
            let (chosen, id) = (chosen.clone(), node.id);
            Callback::from(move |_: MouseEvent| {
                let mut side = (*chosen).clone();
                match side.iter().position(|other| *other == id) {
                    Some(at) => drop(side.remove(at)),
                    None => side.push(id),
                }
                chosen.set(side);
            })
        };
        html! {
            <button key={node.id.0} type="button" class="chip" aria-pressed={is_on.to_string()} {onclick}>
                { &*node.name }
            </button>
        }
    });
    html! {
        <form {onsubmit}>
            { small("note", "Choose the nodes of one side; the rest form the other.") }
            <p class="variations">{ for chips }</p>
            <p class="tools">
                <button type="submit" class="primary" disabled={!can_split}>{ "Split the room" }</button>
            </p>
        </form>
    }
}
