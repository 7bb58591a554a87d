//! The Protocol dialog: all protocols by purpose, and the chosen one with its picture, its paper and its options.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::picture::{PictureFrame, PictureProps};
use super::read_the_code::read_the_code;
use crate::base::english::capital;
use crate::components::widgets::controls::{
    button, folded_section, labelled_select, paragraph, send_on_click,
};
use crate::components::widgets::dialogs::ModalDialog;
use crate::components::widgets::handlers::{state_setter, store_on_click};
use crate::components::widgets::keys::renewed_with;
use crate::components::widgets::toolbar::Toolbar;
use crate::display::animation::Animation;
use crate::display::exchange::view::ExchangeView;
use crate::page::action::{Action, PageAction, Place};
use crate::page::lesson::thumbnail::still;
use crate::page::room::fit::fitted_config;
use crate::page::room_view::RoomView;
use crate::protocol::ProtocolConfig;
use crate::protocol::guide::{Entry, Purpose, entries};
use crate::scenario::showcase::Showcase;

#[derive(PartialEq, Properties)]
pub(crate) struct ProtocolDialogProps {
    pub dispatch: Callback<Action>,
    /// The protocol that the nodes run now.
    pub now: ProtocolConfig,
    pub act: Callback<PageAction>,
    /// The protocol that the room suits, if it is known.
    pub chosen: Option<Entry>,
    pub node_count: usize,
}

/// The protocol on display, and the configuration that the room would get with it.
#[derive(Clone, Copy, PartialEq)]
struct Selection {
    entry: Entry,
    config: ProtocolConfig,
}

impl ProtocolDialogProps {
    /// Returns a protocol with the options that it has in the room, or would get.
    fn selection(&self, entry: Entry) -> Selection {
        let config = if self.chosen == Some(entry) {
            self.now
        } else {
            fitted_config(entry, self.node_count)
        };
        Selection { entry, config }
    }
}

/// The dialog. Choosing a protocol or an option changes nothing until a button uses it.
#[component]
pub(crate) fn ProtocolDialog(props: &ProtocolDialogProps) -> Html {
    let dispatch = &props.dispatch;
    let selection = use_state_eq(|| {
        let running = props
            .chosen
            .or_else(|| entries().find(|entry| entry.is_in(&props.now)));
        props.selection(running.expect("every room has a built-in membership protocol"))
    });
    html! {
        <ModalDialog {dispatch} class="protocols" title="Protocol">
            <div class="protocol-panes">
                <Toolbar class="protocol-list" label="Protocols">
                    { for Purpose::ALL.map(|purpose| purpose_group(props, purpose, &selection)) }
                    <div>
                        <h3>{ "Your own" }</h3>
                        { button(dispatch, "quiet", "Write a protocol…", Action::Go(Place::Write)) }
                    </div>
                </Toolbar>
                { protocol_details(dispatch, &selection) }
            </div>
            { buttons(props, *selection) }
        </ModalDialog>
    }
}

/// The protocols with one purpose, under its heading.
fn purpose_group(
    props: &ProtocolDialogProps,
    purpose: Purpose,
    selection: &UseStateHandle<Selection>,
) -> Html {
    let rows = entries().filter(|entry| entry.guide.purpose == purpose).map(|entry| {
        let aria_pressed = (entry == selection.entry).to_string();
        html! {
            <button
                type="button"
                class="quiet"
                aria-pressed={aria_pressed}
                onclick={store_on_click(selection, props.selection(entry))}
            >
                <span>{ entry.guide.title }</span>
                <small>{ if entry.is_in(&props.now) { "running now" } else { entry.guide.tagline } }</small>
            </button>
        }
    });
    html! { <div><h3>{ purpose.heading() }</h3>{ for rows }</div> }
}

/// The chosen protocol: its idea, its picture, its paper and its options.
fn protocol_details(dispatch: &Callback<Action>, selection: &UseStateHandle<Selection>) -> Html {
    let Selection { entry, config } = **selection;
    let showcase = Showcase::of(&entry);
    let conflict = config.conflict();
    let options = (0..entry.about.options.len()).map(|index| option_fields(selection, index));
    html! {
        <section class="protocol-details" aria-label={entry.guide.title}>
            <h3>{ entry.guide.title }</h3>
            <p>{ showcase.idea() }</p>
            { renewed_with(entry.about.name, html! { <ProtocolPreview {entry} /> }) }
            { paragraph("note", entry.about.paper) }
            { read_the_code(dispatch, &entry, "Read and change the code") }
            if !entry.about.options.is_empty() {
                { folded_section("Options", html! { <div class="options">{ for options }</div> }) }
            }
            { paragraph("note", "In your room it begins a new run, with the same people, favourites and lasting faults.") }
            if let Some(reason) = &conflict {
                <p class="trouble" role="alert">{ format!("{}.", capital(reason)) }</p>
            }
        </section>
    }
}

/// The buttons that run the chosen protocol. They stay in sight, and in one place, however long its description is.
fn buttons(props: &ProtocolDialogProps, Selection { entry, config }: Selection) -> Html {
    let dispatch = &props.dispatch;
    let on_use_in_room = props
        .act
        .reform(move |_| PageAction::Fit(entry, config.into()));
    let on_open_showcase = send_on_click(dispatch, Action::Scenario(Showcase::of(&entry).index));
    html! {
        <p class="protocol-buttons">
            <strong>{ entry.guide.title }</strong>
            <button
                type="button"
                disabled={(props.chosen, props.now) == (Some(entry), config) || config.conflict().is_some()}
                onclick={on_use_in_room}
            >
                { "Use it in my room" }
            </button>
            <button type="button" class="primary" onclick={on_open_showcase}>{ "Show me" }</button>
        </p>
    }
}

/// The fields of an option: a select if it has several variants, and an input if it has a number. The tooltip explains it.
fn option_fields(selection: &UseStateHandle<Selection>, index: usize) -> Html {
    let Selection { entry, config } = **selection;
    let option = &entry.about.options[index];
    let label = entry.guide.labels[index];
    let (word_index, number) = config.option(entry.layer, index);
    let selection_with = move |word_index, number| Selection {
        entry,
        config: config.with(entry.layer, index, word_index, number),
    };
    let on_word =
        state_setter(selection).reform(move |word_index| selection_with(word_index, number));
    let on_number = state_setter(selection).reform(move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        let new_selection =
            selection_with(word_index, input.value().trim().parse().unwrap_or(number));
        // The field shows the number that was accepted.
        let (_, accepted_number) = new_selection.config.option(entry.layer, index);
        input.set_value(&accepted_number.to_string());
        new_selection
    });
    let has_word_choice = option.words.len() > 1;
    let words = option.words.iter().map(|word| (*word).into()).collect();
    renewed_with(
        entry.about.name,
        html! {
            <div class="option" title={option.is}>
                if has_word_choice {
                    { labelled_select(option.words[0], "field column", label, words, word_index, on_word) }
                }
                if option.number.is_some() {
                    <label class="field column">
                        // Beside a select, the number is the parameter that the papers call k.
                        <span>{ if has_word_choice { "K" } else { label } }</span>
                        <input
                            class="number"
                            inputmode="numeric"
                            size="5"
                            value={number.to_string()}
                            onchange={on_number}
                        />
                    </label>
                }
            </div>
        },
    )
}

#[derive(PartialEq, Properties)]
struct ProtocolPreviewProps {
    entry: Entry,
}

/// The picture of a protocol's scenario at its most typical moment. It is a component, so that the scenario is played only once.
#[component]
fn ProtocolPreview(props: &ProtocolPreviewProps) -> Html {
    let Some((snapshot, exchange, seats)) = still(Showcase::of(&props.entry)) else {
        return Html::default();
    };
    let exchange = Some(Rc::new(ExchangeView {
        inset: None,
        ..exchange
    }));
    let room_view = Rc::new(RoomView {
        exchange,
        seats: Some(Rc::new(seats)),
        ..RoomView::default()
    });
    let picture_props = PictureProps {
        dispatch: Callback::noop(),
        snapshot,
        moving: Animation::default(),
        selected: None,
        lit: Rc::default(),
        layout: None,
        text: 1.0,
        is_still: true,
        is_dark: false,
        side: None,
    };
    html! { <div class="protocol-still" inert=true><PictureFrame {picture_props} {room_view} /></div> }
}
