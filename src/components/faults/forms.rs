//! The current faults, and the forms for links, partitions, schedules and single nodes.

use std::rc::Rc;

use yew::prelude::*;

use super::links::LinksPanel;
use super::scheduled_faults::ScheduledFaultsPanel;
use crate::analysis::snapshot::{Fault, NodeView, Snapshot};
use crate::command;
use crate::command::Command;
use crate::components::widgets::controls::{folded_section, paragraph, send_on_click};
use crate::components::widgets::handlers::send_on_submit;
use crate::components::widgets::keys::{key_of, renewed_with};
use crate::message::NodeId;
use crate::page::action::Action;

/// The most nodes that get a button in the form. All others are on the second side.
const PARTITION_CHIPS_MAX: usize = 300;

/// The forms for new faults, folded, and below them the current faults, so that the forms do not move.
pub(crate) fn fault_forms(dispatch: &Callback<Action>, snapshot: &Rc<Snapshot>) -> Html {
    let nodes = &snapshot.nodes;
    let settings = &snapshot.link_settings;
    html! {
        <>
            { folded_section("Links", html! { <LinksPanel {dispatch} nodes={nodes.clone()} {settings} /> }) }
            <ScheduledFaultsPanel {dispatch} {snapshot} />
            if !snapshot.faults.is_empty() {
                { paragraph("group", "Current faults of the network") }
                <ul class="wrong">{ for snapshot.faults.iter().map(|fault| fault_item(dispatch, fault)) }</ul>
            }
        </>
    }
}

/// A current fault, with the button that ends it.
fn fault_item(dispatch: &Callback<Action>, fault: &Fault) -> Html {
    let label = match fault.undo {
        Command::Release(_) => "Release",
        // A split or an isolation cannot be healed alone.
        Command::Heal(None) => "Heal all cuts",
        Command::Heal(Some(_)) => "Heal",
        _ => "Undo",
    };
    let accessible_name = format!("{label}: {}", fault.what);
    renewed_with(
        &fault.what,
        html! {
            <li>
                <span>{ &fault.what }</span>
                <button
                    type="button"
                    class="small"
                    aria-label={accessible_name}
                    onclick={send_on_click(dispatch, Action::from(fault.undo.clone()))}
                >
                    { label }
                </button>
            </li>
        },
    )
}

#[derive(PartialEq, Properties)]
pub(crate) struct PartitionFormProps {
    pub dispatch: Callback<Action>,
    pub nodes: Vec<Rc<NodeView>>,
}

/// The form that splits the room: its buttons choose the nodes of the first side.
#[component]
pub(crate) fn PartitionForm(props: &PartitionFormProps) -> Html {
    let first_side_ids = use_state_eq(Vec::<NodeId>::new);
    let nodes = &props.nodes;
    let (first_side, second_side): (Vec<_>, Vec<_>) = nodes
        .iter()
        .partition(|node| first_side_ids.contains(&node.id));
    let can_split = !first_side.is_empty() && !second_side.is_empty();
    let ports = |side: Vec<&Rc<NodeView>>| {
        Vec::from_iter(side.iter().map(|node| command::NodeRef::Port(node.port)))
    };
    let split = Command::Partition(vec![ports(first_side), ports(second_side)]);
    let onsubmit = send_on_submit(&props.dispatch, move || split.clone().into());
    let chips = nodes.iter().take(PARTITION_CHIPS_MAX).map(|node| {
        let is_selected = first_side_ids.contains(&node.id);
        let onclick = {
            let first_side_ids = first_side_ids.clone();
            let id = node.id;
            Callback::from(move |_: MouseEvent| {
                let mut ids = (*first_side_ids).clone();
                if is_selected {
                    ids.retain(|other_id| *other_id != id);
                } else {
                    ids.push(id);
                }
                first_side_ids.set(ids);
            })
        };
        html! {
            <button
                key={key_of(node.id)}
                type="button"
                class="chip"
                data-stays=""
                translate="no"
                aria-pressed={is_selected.to_string()}
                {onclick}
            >
                { &*node.name }
            </button>
        }
    });
    html! {
        <form class="sides-form" {onsubmit}>
            { paragraph("note", "Choose the nodes of one side; the rest form the other.") }
            <p class="variations">{ for chips }</p>
            <p class="tools">
                <button type="submit" class="primary" disabled={!can_split}>{ "Split the room" }</button>
            </p>
        </form>
    }
}
