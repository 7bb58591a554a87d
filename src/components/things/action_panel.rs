//! The panel with the actions of a thing, beside that thing.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::Node;
use yew::prelude::*;

use super::favourite_field::FavouriteField;
use crate::analysis::snapshot::Snapshot;
use crate::command::one_line;
use crate::components::widgets::context::use_page;
use crate::components::widgets::floating::{InSight, focus_first, use_placement};
use crate::components::widgets::handlers::{consume_event, send_on_first_click, state_setter};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::popover::{is_within, move_focus};
use crate::components::widgets::sentence::sentence;
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::room::action::RoomAction;
use crate::page::things::menu::Menu;
use crate::page::things::reach::Anchor;
use crate::page::things::{Effect, Icon, Thing, ThingAction};

/// The most people in a list to pick from; the command bar has no such limit.
const PARTNERS_MAX: usize = 300;

/// The user's choice in the panel.
#[derive(Clone)]
pub(crate) enum Choice {
    Send(Action),
    /// One of these people is to be picked in the picture.
    PickPerson(Vec<(NodeId, Action)>),
    Nearby(Thing),
    /// The focus has left the panel.
    Leave,
}

/// The content of the panel.
#[derive(Clone, PartialEq)]
enum Content {
    Frequent,
    All,
    Favourite(NodeId),
    Partners(Vec<(NodeId, Action)>),
}

#[derive(PartialEq, Properties)]
pub(crate) struct ActionPanelProps {
    pub menu: Rc<Menu>,
    /// The picture, in whose coordinates the anchor is. Without one the anchor is in those of the window, and people are picked from a
    /// list.
    #[prop_or_default]
    pub picture: NodeRef,
    #[prop_or_default]
    pub root: NodeRef,
    pub anchor: Anchor,
    #[prop_or_default]
    pub clear_of: InSight,
    pub takes_focus: bool,
    #[prop_or_default]
    pub does_time_wait: bool,
    pub on_choice: Callback<Choice>,
}

/// The panel. It is fixed to the window, so that a small picture does not clip it.
#[component]
pub(crate) fn ActionPanel(props: &ActionPanelProps) -> Html {
    let root = use_state(|| props.root.clone());
    let root = &*root;
    let menu = &props.menu;
    let room = use_page();
    let snapshot = &*room.snapshot;

    let content = use_state_eq(|| Content::Frequent);
    use_placement(root, &props.picture, props.anchor, props.clear_of.clone());
    use_focus_on_content(root, props.takes_focus, (*content).clone());

    let body = match &*content {
        Content::Favourite(id) => favourite_editor(props, snapshot, *id),
        Content::Partners(partners) => partner_list(&props.on_choice, snapshot, partners),
        Content::Frequent | Content::All => action_lists(props, &content),
    };
    let purpose = match *content {
        Content::Favourite(_) => ": new favourite",
        Content::Partners(_) => ": link to",
        Content::Frequent | Content::All => "",
    };
    html! {
        <div
            class="thing-actions"
            role="group"
            aria-label={menu.title.clone()}
            ref={root}
            onkeydown={move_focus_on_key(root)}
            onfocusout={leave_on_focus_out(root, &props.on_choice)}
            onmousedown={keep_focus}
        >
            <p><b>{ sentence(&menu.title) }{ purpose }</b>if props.does_time_wait { <span>{ "Time waits" }</span> }</p>
            { body }
        </div>
    }
}

/// Gives the focus to the first new button when the content of the panel changes.
#[hook]
fn use_focus_on_content(root: &NodeRef, takes_focus: bool, content: Content) {
    use_effect_with(
        (root.clone(), takes_focus, content),
        |(root, takes_focus, content)| {
            match content {
                Content::All => focus_first(root, ".other-actions button"),
                Content::Frequent if !takes_focus => None,
                Content::Frequent | Content::Partners(_) => focus_first(root, "button"),
                Content::Favourite(_) => None,
            };
        },
    );
}

/// The frequent actions, the other actions or the button More, and the things nearby.
fn action_lists(props: &ActionPanelProps, content: &UseStateHandle<Content>) -> Html {
    let menu = &props.menu;
    let (frequent, others) = menu.actions.split_at(menu.frequent_count);
    let frequent_buttons = frequent
        .iter()
        .map(|action| action_button(props, content, action));
    let other_buttons = others
        .iter()
        .map(|action| action_button(props, content, action));
    let nearby_buttons = menu
        .nearby
        .iter()
        .map(|(thing, title)| nearby_button(&props.on_choice, *thing, title));

    html! {
        <>
            <div class="thing-buttons">{ for frequent_buttons }</div>
            if **content == Content::All {
                <div class="thing-buttons other-actions">{ for other_buttons }</div>
            } else if !others.is_empty() {
                <button type="button" class="quiet more-actions" onclick={show_on_click(content, Content::All)}>
                    { icon(lucide::ELLIPSIS) }
                    { "More" }
                </button>
            }
            <div class="things-nearby">{ for nearby_buttons }</div>
        </>
    }
}

/// The button of an action. If the action is a command, the tooltip shows that command.
fn action_button(
    props: &ActionPanelProps,
    content: &UseStateHandle<Content>,
    action: &ThingAction,
) -> Html {
    let title = match &action.effect {
        Effect::Send(Action::Commands(commands)) => {
            Some(format!("watercooler {}", one_line(commands)))
        }
        _ => None,
    };
    let onclick = match action.effect.clone() {
        Effect::Send(action) => send_on_first_click(&props.on_choice, Choice::Send(action)),
        Effect::PickPerson(partners) if props.picture.get().is_some() => {
            send_on_first_click(&props.on_choice, Choice::PickPerson(partners))
        }
        Effect::PickPerson(partners) => show_on_click(content, Content::Partners(partners)),
        Effect::EditFavourite(node) => show_on_click(content, Content::Favourite(node)),
    };

    html! {
        <button type="button" class="quiet" {title} {onclick}>{ icon(icon_path(action.icon)) }{ &action.label }</button>
    }
}

/// The button that leads to the actions of a thing nearby.
fn nearby_button(on_choice: &Callback<Choice>, thing: Thing, title: &str) -> Html {
    html! {
        <button type="button" class="quiet" onclick={send_on_first_click(on_choice, Choice::Nearby(thing))}>
            <span>{ sentence(title) }</span>
            { icon(lucide::CHEVRON_RIGHT) }
        </button>
    }
}

/// The field for a node's new favourite.
fn favourite_editor(props: &ActionPanelProps, snapshot: &Snapshot, id: NodeId) -> Html {
    let node = snapshot.node(id);
    let title = node.map(|node| node.favourite.to_string());
    let on_title = props
        .on_choice
        .reform(move |title| Choice::Send(Action::Room(RoomAction::SetFavourite(id, title))));
    let on_cancel = props.on_choice.reform(|()| Choice::Leave);

    html! {
        <FavouriteField holder={props.menu.title.clone()} title={title.unwrap_or_default()} {on_title} {on_cancel} />
    }
}

/// The list of people to pick from, with a button for each.
fn partner_list(
    on_choice: &Callback<Choice>,
    snapshot: &Snapshot,
    partners: &[(NodeId, Action)],
) -> Html {
    let buttons = partners.iter().take(PARTNERS_MAX).filter_map(|(id, action)| {
        let node = snapshot.node(*id)?;
        let onclick = send_on_first_click(on_choice, Choice::Send(action.clone()));
        Some(html! { <button type="button" class="quiet" translate="no" {onclick}>{ &*node.name }</button> })
    });

    html! { <div class="things-nearby" role="group" aria-label="Link to">{ for buttons }</div> }
}

/// Returns a click handler that changes the content of the panel.
fn show_on_click(content: &UseStateHandle<Content>, wanted: Content) -> Callback<MouseEvent> {
    send_on_first_click(&state_setter(content), wanted)
}

/// Returns a handler that moves the focus among the panel's buttons with the arrow keys, Home and End.
fn move_focus_on_key(root: &NodeRef) -> Callback<KeyboardEvent> {
    let root = root.clone();
    Callback::from(move |event: KeyboardEvent| {
        if is_within(&event, "input") {
            return;
        }

        match &*event.key() {
            "ArrowDown" | "ArrowRight" => move_focus(&root, &event, false),
            "ArrowUp" | "ArrowLeft" => move_focus(&root, &event, true),
            "Home" => focus_first(&root, "button"),
            "End" => focus_first(
                &root,
                ".more-actions, .other-actions > :last-child, .things-nearby > :last-child",
            ),
            _ => return,
        };
        consume_event(&event);
    })
}

/// Returns a handler that sends [`Choice::Leave`] when the focus moves to an element outside the panel.
fn leave_on_focus_out(root: &NodeRef, on_choice: &Callback<Choice>) -> Callback<FocusEvent> {
    let root = root.clone();
    let on_choice = on_choice.clone();
    Callback::from(move |event: FocusEvent| {
        if let (Some(root), Some(next)) = (root.get(), event.related_target())
            && !root.contains(next.dyn_ref::<Node>())
        {
            on_choice.emit(Choice::Leave);
        }
    })
}

/// Makes a click leave the focus where it is. Safari would move it out of the panel, which would close before the click ends.
fn keep_focus(event: MouseEvent) {
    if !is_within(&event, "input") {
        event.prevent_default();
    }
}

pub(crate) fn icon_path(icon: Icon) -> &'static str {
    match icon {
        Icon::Gossip => lucide::SHARE,
        Icon::Send => lucide::MAIL,
        Icon::Book => lucide::BOOK,
        Icon::Inspect => lucide::PANEL_RIGHT,
        Icon::Follow => lucide::GIT_FORK,
        Icon::Fault => lucide::TRIANGLE_ALERT,
        Icon::Repair => lucide::CHECK,
        Icon::Freeze => lucide::SNOWFLAKE,
        Icon::Thaw => lucide::FLAME,
        Icon::Power => lucide::POWER,
        Icon::Link => lucide::LINK,
        Icon::Unlink => lucide::MINUS,
        Icon::Cut => lucide::SCISSORS,
        Icon::Heal => lucide::MERGE,
        Icon::Drop => lucide::X,
        Icon::Delay => lucide::CLOCK,
        Icon::Duplicate => lucide::COPY,
        Icon::Details => lucide::ELLIPSIS,
    }
}
