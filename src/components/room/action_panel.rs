//! The panel with the actions of a thing, beside that thing.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::Node;
use yew::prelude::*;

use super::favourite_field::FavouriteField;
use crate::components::widgets::floating::{focus_first, use_placement};
use crate::components::widgets::handlers::{consume_event, send_on_first_click, state_setter};
use crate::components::widgets::lucide::{self, icon};
use crate::components::widgets::popover::{is_within, move_focus};
use crate::components::widgets::sentence::{SentenceContext, sentence};
use crate::display::geometry::Area;
use crate::message::NodeId;
use crate::page::action::{Action, RoomAction};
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
    /// The people who should stay in sight.
    #[prop_or_default]
    pub clear_of: Vec<Area>,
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
    let room = use_context::<SentenceContext>();
    let node = |id| room.as_ref()?.0.node(id);

    let content = use_state_eq(|| Content::Frequent);
    use_placement(root, &props.picture, props.anchor, props.clear_of.clone());
    use_effect_with(
        (root.clone(), props.takes_focus, (*content).clone()),
        |(root, takes_focus, content)| {
            match content {
                Content::All => focus_first(root, ".other-actions button"),
                Content::Frequent if !takes_focus => None,
                Content::Frequent | Content::Partners(_) => focus_first(root, "button"),
                Content::Favourite(_) => None,
            };
        },
    );

    let choose = |choice| send_on_first_click(&props.on_choice, choice);
    let show = |wanted| send_on_first_click(&state_setter(&content), wanted);
    let action_button = |action: &ThingAction| {
        let (onclick, title) = match action.effect.clone() {
            Effect::Send(Action::Command(line)) => {
                let title = format!("watercooler {line}");
                (choose(Choice::Send(Action::Command(line))), Some(title))
            }
            Effect::Send(action) => (choose(Choice::Send(action)), None),
            Effect::PickPerson(partners) if props.picture.get().is_some() => {
                (choose(Choice::PickPerson(partners)), None)
            }
            Effect::PickPerson(partners) => (show(Content::Partners(partners)), None),
            Effect::EditFavourite(node) => (show(Content::Favourite(node)), None),
        };
        html! {
            <button type="button" class="quiet" {title} {onclick}>
                { icon(icon_path(action.icon)) }
                { &action.label }
            </button>
        }
    };
    let nearby_button = |(thing, title): &(Thing, String)| {
        html! {
            <button type="button" class="quiet" onclick={choose(Choice::Nearby(*thing))}>
                <span>{ sentence(title) }</span>
                { icon(lucide::CHEVRON_RIGHT) }
            </button>
        }
    };
    let partner_button = |(id, action): &(NodeId, Action)| {
        let onclick = choose(Choice::Send(action.clone()));
        Some(
            html! { <button type="button" class="quiet" translate="no" {onclick}>{ &*node(*id)?.name }</button> },
        )
    };

    let (frequent, others) = menu.actions.split_at(menu.frequent_count);
    let body = match &*content {
        Content::Favourite(id) => {
            let id = *id;
            let on_title = props.on_choice.reform(move |title| {
                Choice::Send(Action::Room(RoomAction::SetFavourite(id, title)))
            });
            let title = node(id).map(|node| node.favourite.to_string());
            let on_cancel = props.on_choice.reform(|()| Choice::Leave);
            html! {
                <FavouriteField holder={menu.title.clone()} title={title.unwrap_or_default()} {on_title} {on_cancel} />
            }
        }
        Content::Partners(partners) => html! {
            <div class="things-nearby" role="group" aria-label="Link to">
                { for partners.iter().take(PARTNERS_MAX).filter_map(partner_button) }
            </div>
        },
        Content::Frequent | Content::All => html! {
            <>
                <div class="thing-buttons">{ for frequent.iter().map(action_button) }</div>
                if *content == Content::All {
                    <div class="thing-buttons other-actions">{ for others.iter().map(action_button) }</div>
                } else if !others.is_empty() {
                    <button type="button" class="quiet more-actions" onclick={show(Content::All)}>
                        { icon(lucide::ELLIPSIS) }
                        { "More" }
                    </button>
                }
                <div class="things-nearby">{ for menu.nearby.iter().map(nearby_button) }</div>
            </>
        },
    };

    let onkeydown = {
        let root = root.clone();
        move |event: KeyboardEvent| {
            match &*event.key() {
                _ if is_within(&event, "input") => return,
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
        }
    };
    let onfocusout = {
        let root = root.clone();
        let on_choice = props.on_choice.clone();
        move |event: FocusEvent| {
            if let (Some(root), Some(next)) = (root.get(), event.related_target())
                && !root.contains(next.dyn_ref::<Node>())
            {
                on_choice.emit(Choice::Leave);
            }
        }
    };
    // A click leaves the focus where it is. Safari would move it out of the panel, which would close before the click ends.
    let onmousedown = |event: MouseEvent| {
        if !is_within(&event, "input") {
            event.prevent_default();
        }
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
            {onkeydown}
            {onfocusout}
            {onmousedown}
        >
            <p><b>{ sentence(&menu.title) }{ purpose }</b>if props.does_time_wait { <span>{ "Time waits" }</span> }</p>
            { body }
        </div>
    }
}

pub(super) fn icon_path(icon: Icon) -> &'static str {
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
