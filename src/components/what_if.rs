//! The view *What if*: the question as a sentence, the two rooms, and the charts of the danger and the price.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::components::caption::bind_units_to_numbers;
use crate::components::picture::{PictureFrame, PictureProps, Side};
use crate::components::stored_runs::runs_menu;
use crate::components::widgets::handlers::{
    field_value, target_selected_index, use_select_synced_to,
};
use crate::components::widgets::keys::key_of;
use crate::components::widgets::popover::Popover;
use crate::draw::layout::{Layout, PLANNED_MAX};
use crate::page::action::Action;
use crate::page::stored_runs::RunList;
use crate::page::what_if::action::WhatIfAction;
use crate::page::what_if::shown::ShownRoom;
use crate::page::what_if::view::{Values, WhatIfView};
use charts::Charts;
use race::RaceChart;

mod charts;
mod race;

#[derive(PartialEq, Properties)]
pub(crate) struct WhatIfProps {
    pub dispatch: Callback<Action>,
    /// `None` if the room allows no question.
    pub view: Option<Rc<WhatIfView>>,
    /// The look of the pictures. Each gets its own run.
    pub picture_props: PictureProps,
    /// The data of the menu of all runs.
    pub runs: RunList,
}

#[component]
pub(crate) fn WhatIf(
    WhatIfProps {
        dispatch,
        view,
        picture_props,
        runs,
    }: &WhatIfProps,
) -> Html {
    let act = dispatch.reform(Action::WhatIf);
    let rooms = view.iter().flat_map(|view| &view.rooms).flatten();
    let has_crowd = rooms.clone().any(is_crowded);
    let pictures = rooms
        .zip([Side::Current, Side::Other])
        .map(|(room, side)| shown_room(room, side, picture_props));

    let race = view
        .as_ref()
        .and_then(|view| view.race.clone().zip(view.rooms.as_ref()));
    if let Some((race, rooms)) = race {
        return html! {
            <div class={classes!("what-if", "race", has_crowd.then_some("crowded"))}>
                <div class="what-if-panels">
                    { for pictures }
                    <RaceChart {race} titles={rooms.each_ref().map(|room| room.title.clone())} />
                </div>
            </div>
        };
    }

    html! {
        <div class={classes!("what-if", has_crowd.then_some("crowded"))}>
            <div class="what-if-head">
                if let Some(view) = view {
                    <Sentence act={&act} {view} />
                    <p class="what-if-remarks">{ view.remarks.join(" ") }</p>
                }
                <div
                    class="what-if-tools"
                >
                    if let Some(view) = view {
                        if view.can_replay {
                            <button type="button" class="quiet" onclick={act.reform(|_| WhatIfAction::Replay)}>
                                { "Replay" }
                            </button>
                        }
                        <Popover
                            class="typed-change"
                            title="Ask about any commands"
                            face={html! { { "Type a change" } }}
                        >
                            <TypedChange act={&act} typed={view.typed.clone()} />
                        </Popover>
                    }
                    { runs_menu(&picture_props.dispatch, runs) }
                </div>
            </div>
            if let Some(view) = view {
                if let Some(refusal) = &view.refusal { <p class="what-if-refusal refused">{ refusal }</p> }
                <div class="what-if-panels">
                    if view.rooms.is_some() {
                        { for pictures }
                    } else {
                        <div class="what-if-panel" />
                        <div class="what-if-panel" />
                    }
                    if view.has_series {
                        <Charts act={&act} {view} />
                    }
                </div>
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct TypedChangeProps {
    act: Callback<WhatIfAction>,
    /// What was typed last.
    typed: AttrValue,
}

#[component]
fn TypedChange(TypedChangeProps { act, typed }: &TypedChangeProps) -> Html {
    let field = use_node_ref();
    // The view renders while the visitor types, and must not reset the field.
    use_effect_with((), {
        let (field, typed) = (field.clone(), typed.clone());
        move |()| {
            let field = field.cast::<HtmlInputElement>();
            if let Some(field) = &field {
                field.set_value(&typed);
            }
            // The menu around the form opens only after its click has ended.
            let timer = Timeout::new(0, move || {
                if let Some(field) = field {
                    field.select();
                    // This cannot fail for an `input`.
                    let _ = field.focus();
                }
            });
            move || drop(timer)
        }
    });
    let input = field.clone();
    let onsubmit = act.reform(move |event: SubmitEvent| {
        event.prevent_default();
        WhatIfAction::Type(field_value(&input))
    });

    html! {
        <form class="typed-change-form" {onsubmit}>
            <label for="typed-change">{ "What if the room had had" }</label>
            <input
                ref={field}
                id="typed-change"
                type="text"
                placeholder="loss 30%"
                autocomplete="off"
                spellcheck="false"
            />
            <button type="submit">{ "Try" }</button>
            <p class="note">
                { "Any commands, such as latency 2s or at 5s kill ada, or options from More. Separate several with ;" }
            </p>
        </form>
    }
}

#[derive(PartialEq, Properties)]
struct SentenceProps {
    act: Callback<WhatIfAction>,
    view: Rc<WhatIfView>,
}

/// The question, with menus for its subject, its value and its condition.
#[component]
fn Sentence(SentenceProps { act, view }: &SentenceProps) -> Html {
    let select = use_select_synced_to(view.subject.to_string());
    let subjects = Vec::from_iter(view.subjects.iter().enumerate());
    let groups = subjects
        .chunk_by(|(_, one), (_, other)| one.0 == other.0)
        .map(|group| {
            let options = group
                .iter()
                .map(|(index, (_, subject))| option(*index, subject, view.subject));
            html! { <optgroup label={group[0].1.0}>{ for options }</optgroup> }
        });
    let onchange = act.reform(|event: Event| WhatIfAction::Ask(target_selected_index(&event)));

    html! {
        <p class="what-if-question">
            { "What if " }
            <select id="what-if-subject" ref={select} aria-label="What to change" {onchange}>{ for groups }</select>
            if let Some(values) = &view.values {
                <span>{ " were " }<ValueMenu key={key_of(view.subject)} {act} values={values.clone()} /></span>
                <span>
                    { format!(" instead of {}{}", bind_units_to_numbers(&values.own), if view.danger.is_some() { ", " } else { "?" }) }
                </span>
                if let Some((danger, is_staged)) = view.danger.clone() {
                    <span class="what-if-condition">
                        <ConditionMenu key={key_of(view.subject)} {act} {danger} {is_staged} />
                        { "?" }
                    </span>
                }
            } else {
                { "?" }
            }
        </p>
    }
}

fn option(index: usize, words: &str, selected: usize) -> Html {
    html! { <option key={key_of(index)} value={index.to_string()} selected={index == selected}>{ words }</option> }
}

#[derive(PartialEq, Properties)]
struct ValueMenuProps {
    act: Callback<WhatIfAction>,
    values: Values,
}

#[component]
fn ValueMenu(ValueMenuProps { act, values }: &ValueMenuProps) -> Html {
    let select = use_select_synced_to(values.asked.to_string());
    let indexes = Vec::from_iter(values.others.iter().map(|(index, _)| *index));
    let onchange = act.filter_reform(move |event: Event| {
        indexes
            .get(target_selected_index(&event))
            .copied()
            .map(WhatIfAction::Choose)
    });
    html! {
        <select
            id="what-if-value"
            ref={select}
            aria-label="Its other value"
            onchange={move |event| { onchange.emit(event); }}
        >
            { for values.others.iter().map(|(index, words)| option(*index, words, values.asked)) }
        </select>
    }
}

#[derive(PartialEq, Properties)]
struct ConditionMenuProps {
    act: Callback<WhatIfAction>,
    danger: AttrValue,
    is_staged: bool,
}

#[component]
fn ConditionMenu(
    ConditionMenuProps {
        act,
        danger,
        is_staged,
    }: &ConditionMenuProps,
) -> Html {
    let chosen = usize::from(!is_staged);
    let select = use_select_synced_to(chosen.to_string());
    let onchange =
        act.reform(|event: Event| WhatIfAction::Stage(target_selected_index(&event) == 0));
    html! {
        <select id="what-if-condition" ref={select} aria-label="Its condition" {onchange}>
            { option(0, danger, chosen) }
            { option(1, "in your room as it is", chosen) }
        </select>
    }
}

fn is_crowded(room: &ShownRoom) -> bool {
    room.snapshot.nodes.len() > PLANNED_MAX
}

/// One room between its title and its figures. Its picture takes no input.
fn shown_room(room: &ShownRoom, side: Side, look: &PictureProps) -> Html {
    let picture_props = PictureProps {
        snapshot: Rc::clone(&room.snapshot),
        moving: room.animation.clone(),
        selected: None,
        lit: Rc::default(),
        side: Some(side),
        layout: look.layout.or(is_crowded(room).then_some(Layout::Grid)),
        ..look.clone()
    };
    html! {
        <section class="what-if-panel" aria-label={room.title.clone()}>
            <header>
                <h2 title={room.title.clone()}>{ &room.title }</h2>
                if !room.subtitle.is_empty() { <p class="what-if-note">{ bind_units_to_numbers(&room.subtitle) }</p> }
            </header>
            <div class="what-if-picture" inert=true><PictureFrame {picture_props} room_view={&room.room} /></div>
            <p class="what-if-result">
                <strong>{ &room.result.strong }</strong>
                { " " }
                { bind_units_to_numbers(&room.result.rest) }
            </p>
            <div class="what-if-details">
                if !room.reason.is_empty() { <p>{ &room.reason }</p> }
                <p class="what-if-cost">{ bind_units_to_numbers(&room.cost) }</p>
            </div>
        </section>
    }
}
