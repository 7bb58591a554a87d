//! The released context menu of a node.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::node_actions;
use crate::components::widgets::controls::send_on_click;
use crate::components::widgets::handlers::consume_event;
use crate::display::snapshot::{NodeView, Status};
use crate::page::action::{Action, MenuAt, RoomAction, Tab};

/// Properties of [`NodeMenu`].
#[derive(PartialEq, Properties)]
pub struct NodeMenuProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The id of the menu's node, and the menu's position in the window.
    pub at: MenuAt,
    /// The node.
    pub node: Rc<NodeView>,
}

/// The menu. Arrow keys move in it; Escape or a click elsewhere closes it.
#[component]
pub fn NodeMenu(props: &NodeMenuProps) -> Html {
    let menu = use_node_ref();
    use_focus_while_open(&menu, props.at);
    let items = menu_items(&props.node).into_iter().map(|(label, action)| {
        let dispatch = props.dispatch.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            dispatch.emit(Action::Menu(None));
            dispatch.emit(action.clone());
        });
        html! { <li role="none"><button role="menuitem" tabindex="-1" {onclick}>{ label }</button></li> }
    });
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let button = event.target_dyn_into::<HtmlElement>();
        let Some(item) = button.and_then(|button| button.parent_element()) else {
            return;
        };
        let list = item.parent_element();
        let target_item = match event.key().as_str() {
            "ArrowDown" => item.next_element_sibling(),
            "ArrowUp" => item.previous_element_sibling(),
            "Home" => list.and_then(|list| list.first_element_child()),
            "End" => list.and_then(|list| list.last_element_child()),
            _ => return,
        };
        consume_event(&event);
        focus(target_item.and_then(|item| item.first_element_child()));
    });
    let close_by_click = send_on_click(&props.dispatch, Action::Menu(None));
    let close_by_right_click = props.dispatch.reform(|event: MouseEvent| {
        event.prevent_default();
        Action::Menu(None)
    });
    // The style sheet keeps it inside the window.
    let style = format!("--x: {}px; --y: {}px", props.at.x as i32, props.at.y as i32);
    html! {
        <>
            <div class="scrim" onclick={close_by_click} oncontextmenu={close_by_right_click} />
            <ul
                class="menu"
                role="menu"
                aria-label={format!("{}:{}", props.node.name, props.node.port)}
                ref={menu}
                {style}
                {onkeydown}
            >
                { for items }
            </ul>
        </>
    }
}

/// Returns the label and the action of each item.
fn menu_items(node: &NodeView) -> Vec<(&'static str, Action)> {
    let mut actions = node_actions::general_actions(node);
    if node.status != Status::Dead {
        // Sending a message and removing the node stay last.
        let index = actions.len() - 2;
        actions.splice(index..index, node_actions::fault_actions(node));
    }
    let mut items: Vec<_> = actions
        .into_iter()
        .map(|action| (action.label, action.action))
        .collect();
    let follow = Action::Room(RoomAction::Follow {
        holder: node.id,
        origin: node.id,
    });
    items.insert(
        node_actions::frequent_actions(node).len(),
        ("Follow its favourite", follow),
    );
    // Opening the menu has selected the node.
    items.insert(0, ("Inspect", Action::Tab(Tab::Node)));
    items
}

/// Moves the focus to the menu's first item when it opens at a position, and back when it closes.
#[hook]
fn use_focus_while_open(menu: &NodeRef, position: MenuAt) {
    let menu = menu.clone();
    use_effect_with(position, move |_| {
        let document = web_sys::window().and_then(|window| window.document());
        let current_focus = move || document.as_ref()?.active_element();
        let previously_focused = current_focus();
        let menu = menu.cast::<HtmlElement>();
        focus(
            menu.as_ref()
                .and_then(|menu| menu.query_selector("button").ok().flatten()),
        );
        move || {
            // The focus returns to where it was, unless the chosen action has moved it.
            let should_restore_focus = current_focus().is_none_or(|element| {
                element.tag_name() == "BODY"
                    || menu
                        .as_ref()
                        .is_some_and(|menu| menu.contains(Some(&element)))
            });
            if should_restore_focus {
                focus(previously_focused);
            }
        }
    });
}

fn focus(element: Option<web_sys::Element>) {
    if let Some(element) = element.and_then(|element| element.dyn_into::<HtmlElement>().ok()) {
        // An element that cannot take the focus leaves it where it is.
        let _ = element.focus();
    }
}
