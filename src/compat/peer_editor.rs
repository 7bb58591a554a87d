//! The released list of the peers of a node, with buttons that add and remove them.

use std::rc::Rc;

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::components::room::card::name_with_left_mark;
use crate::components::widgets::controls::{button, send_on_click};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::lucide::{self, icon};
use crate::display::snapshot::{NodeView, Status};
use crate::page::action::Action;

/// The most nodes in the list of possible peers; the command bar has no such limit.
const CANDIDATES_MAX: usize = 300;

/// The peers of a node, each as a chip with a button that removes it, and a list from which one of `all_nodes` can be added.
pub fn peer_editor(
    dispatch: &Callback<Action>,
    node: &NodeView,
    all_nodes: &[Rc<NodeView>],
) -> Html {
    let is_in_room = |id| all_nodes.iter().any(|other| other.id == id);
    let chips = node.peers.iter().map(|peer| {
        let label = peer.label.to_string();
        let tooltip = format!("Remove {label} from the peers of {}", node.name);
        let unlink = Action::Command(format!("unlink {} {label}", node.name));
        let can_unlink = is_in_room(peer.id) && node.status != Status::Dead;
        html! {
            <span class="peer" translate="no" key={key_of(peer.id)}>
                if peer.has_left {
                    <span class="chip">{ name_with_left_mark(&label, true) }</span>
                } else {
                    { button(dispatch, "chip", label, Action::Select(Some(peer.id))) }
                }
                if can_unlink {
                    <button
                        type="button"
                        class="quiet forget"
                        aria-label={tooltip.clone()}
                        title={tooltip}
                        onclick={send_on_click(dispatch, unlink)}
                    >
                        { icon(lucide::X) }
                    </button>
                }
            </span>
        }
    });
    let candidates = all_nodes.iter().filter(|other| {
        other.id != node.id
            && other.status != Status::Dead
            && !node.peers.iter().any(|peer| peer.id == other.id)
    });
    let options: Vec<Html> = candidates
        .take(CANDIDATES_MAX)
        .map(|other| html! { <option key={key_of(other.id)} value={other.name.to_string()}>{ &*other.name }</option> })
        .collect();
    let onchange = {
        let name = Rc::clone(&node.name);
        dispatch.reform(move |event: Event| {
            let select: HtmlSelectElement = event.target_unchecked_into();
            let peer_name = select.value();
            // The select goes back to "choose…".
            select.set_value("");
            Action::Command(format!("link {name} {peer_name}"))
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
