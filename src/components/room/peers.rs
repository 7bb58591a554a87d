//! The peers of a node, with buttons that add and remove them.

use std::rc::Rc;

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::card::who;
use crate::components::widgets::controls::{button, press};
use crate::components::widgets::lucide::{self, icon};
use crate::display::snapshot::{NodeView, Status};
use crate::page::action::Action;

/// The most nodes in the list of possible peers; the command bar has no such limit.
const OFFERED_MAX: usize = 300;

/// Returns the peers of a node, each with buttons that select and remove it, and a select that adds one.
pub fn peers(dispatch: &Callback<Action>, node: &NodeView, room: &[Rc<NodeView>]) -> Html {
    let is_there = |id| room.iter().any(|other| other.id == id);
    let chips = node.peers.iter().map(|peer| {
        let label = peer.label.to_string();
        let name = format!("Remove {label} from the peers of {}", node.name);
        let forget = Action::Command(format!("unlink {} {label}", node.name));
        let can_forget = is_there(peer.id) && node.status != Status::Dead;
        html! {
            <span class="peer" key={peer.id.0}>
                if peer.has_left {
                    <span class="chip">{ who(&label, true) }</span>
                } else {
                    { button(dispatch, "chip", label, Action::Select(Some(peer.id))) }
                }
                if can_forget {
                    <button
                        type="button"
                        class="quiet forget"
                        aria-label={name.clone()}
                        title={name}
                        onclick={press(dispatch, forget)}
                    >
                        { icon(lucide::X) }
                    </button>
                }
            </span>
        }
    });
    let others = room.iter().filter(|other| {
        other.id != node.id
            && other.status != Status::Dead
            && !node.peers.iter().any(|peer| peer.id == other.id)
    });
    let options: Vec<Html> = others
        .take(OFFERED_MAX)
        .map(|other| html! { <option key={other.id.0} value={other.name.to_string()}>{ &*other.name }</option> })
        .collect();
    let onchange = {
        let name = Rc::clone(&node.name);
        dispatch.reform(move |event: Event| {
            let select: HtmlSelectElement = event.target_unchecked_into();
            let other = select.value();
            select.set_value("");
            Action::Command(format!("link {name} {other}"))
        })
    };
    html! {
        <>
            <p class="peers">
                { for chips }
                if node.peers.is_empty() { <span class="none">{ "none, so it can tell nobody" }</span> }
            </p>
            if node.status != Status::Dead && !options.is_empty() {
                <p class="way">
                    <label for="add-peer">{ "Add a peer" }</label>
                    <select id="add-peer" {onchange}>
                        <option value="" selected=true>{ "choose…" }</option>
                        { for options }
                    </select>
                </p>
            }
        </>
    }
}
