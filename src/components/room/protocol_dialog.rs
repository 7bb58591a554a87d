//! The Protocol dialog: all protocols by purpose, and the chosen one with its picture, its paper and its options.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::picture::{PictureFrame, PictureProps};
use super::read_the_code::read_the_code;
use crate::base::english::capital;
use crate::components::widgets::controls::{
    button, folded_section, labelled_select, paragraph, send_all_on_click, send_on_click,
};
use crate::components::widgets::dialogs::ModalDialog;
use crate::components::widgets::handlers::{state_setter, store_on_click};
use crate::components::widgets::keys::renewed_with;
use crate::components::widgets::toolbar::Toolbar;
use crate::display::animation::Animation;
use crate::display::exchange::view::ExchangeView;
use crate::page::action::{Action, Place, RoomAction};
use crate::page::lesson::thumbnail::still;
use crate::page::room_view::RoomView;
use crate::protocol::guide::{Entry, Purpose, entries, running};
use crate::protocol::{Layer, ProtocolConfig};
use crate::scenario::showcase::{Showcase, Timing};

#[derive(PartialEq, Properties)]
pub(crate) struct ProtocolDialogProps {
    pub dispatch: Callback<Action>,
    /// The protocol that the nodes run now.
    pub now: ProtocolConfig,
    /// The room's round length and latency, which may not suit another protocol.
    #[prop_or_default]
    pub timing: Option<Timing>,
}

/// The protocol on display, and the configuration that the room would get with it.
#[derive(Clone, Copy, PartialEq)]
struct Selection {
    entry: Entry,
    config: ProtocolConfig,
}

impl Selection {
    fn of(entry: Entry, running_config: ProtocolConfig) -> Self {
        let config = entry.offered_in(running_config);
        Self { entry, config }
    }
}

/// The dialog. Choosing a protocol or an option changes nothing until a button uses it.
#[component]
pub(crate) fn ProtocolDialog(props: &ProtocolDialogProps) -> Html {
    let dispatch = &props.dispatch;
    let running_config = props.now;
    let room_timing = props.timing;
    let selection = use_state_eq(|| {
        let running_entry = entries().find(|entry| entry.is_in(&running_config));
        Selection::of(
            running_entry.expect("every room has a built-in membership protocol"),
            running_config,
        )
    });
    html! {
        <ModalDialog {dispatch} class="protocols" title="Protocol">
            { running_protocols(dispatch, running_config) }
            <div class="protocol-panes">
                <Toolbar class="protocol-list" label="Protocols">
                    { for Purpose::ALL.map(|purpose| purpose_group(purpose, running_config, &selection)) }
                    <div>
                        <h3>{ "Your own" }</h3>
                        { button(dispatch, "quiet", "Write a protocol…", Action::Go(Place::Write)) }
                    </div>
                </Toolbar>
                { protocol_details(dispatch, running_config, room_timing, &selection) }
            </div>
            { buttons(dispatch, running_config, *selection) }
        </ModalDialog>
    }
}

/// The two protocols that the room runs, each with a button that puts the usual one in its place.
fn running_protocols(dispatch: &Callback<Action>, config: ProtocolConfig) -> Html {
    let layers = [
        (Layer::Dissemination, "For news"),
        (Layer::Membership, "For peers"),
    ];
    let choices = layers.map(|(layer, purpose)| {
        let title = running(&config, layer).map_or("your script", |entry| entry.guide.title);
        let usual =
            running(&ProtocolConfig::default(), layer).expect("the usual protocols are built in");
        // Some news can travel only on the messages of the protocol that ends.
        let works =
            |ended: &ProtocolConfig| ended.conflict().is_none() && !ended.about().rides_along;
        let ended = Some(usual.applied_to(config))
            .filter(works)
            .unwrap_or_default();
        let onclick = send_all_on_click(
            dispatch,
            [
                Action::Dialog(None),
                Action::Command(format!("protocol {ended}")),
            ],
        );
        html! {
            <span>
                { format!("{purpose}: ") }
                <strong>{ title }</strong>
                if !usual.is_in(&config) {
                    <button type="button" class="inline" {onclick}>
                        { format!("End it, and use {}", usual.guide.title) }
                    </button>
                }
            </span>
        }
    });
    html! { <p class="running-protocols"><span>{ "Each node runs two protocols." }</span>{ for choices }</p> }
}

/// The protocols with one purpose, under its heading.
fn purpose_group(
    purpose: Purpose,
    running_config: ProtocolConfig,
    selection: &UseStateHandle<Selection>,
) -> Html {
    let rows = entries().filter(|entry| entry.guide.purpose == purpose).map(|entry| {
        let aria_pressed = (entry == selection.entry).to_string();
        html! {
            <button
                type="button"
                class="quiet"
                aria-pressed={aria_pressed}
                onclick={store_on_click(selection, Selection::of(entry, running_config))}
            >
                <span>{ entry.guide.title }</span>
                <small>{ if entry.is_in(&running_config) { "running now" } else { entry.guide.tagline } }</small>
            </button>
        }
    });
    html! { <div><h3>{ purpose.heading() }</h3>{ for rows }</div> }
}

/// The chosen protocol: its idea, its picture, its paper and its options.
fn protocol_details(
    dispatch: &Callback<Action>,
    running_config: ProtocolConfig,
    room_timing: Option<Timing>,
    selection: &UseStateHandle<Selection>,
) -> Html {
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
            if let Some(kept) = unusual_other(entry, config) {
                { paragraph("note", format!("In your room it runs together with {}.", kept.guide.title)) }
            }
            if let Some(reason) = &conflict { <p class="trouble" role="alert">{ format!("{}.", capital(reason)) }</p> }
            if config != running_config && conflict.is_none() {
                { for room_timing.and_then(|room_timing| timing_warning(dispatch, room_timing, config)) }
            }
        </section>
    }
}

/// The buttons that run the chosen protocol. They stay in sight, and in one place, however long its description is.
fn buttons(
    dispatch: &Callback<Action>,
    running_config: ProtocolConfig,
    Selection { entry, config }: Selection,
) -> Html {
    let on_use_in_room = send_all_on_click(
        dispatch,
        [
            Action::Dialog(None),
            Action::Command(format!("protocol {config}")),
        ],
    );
    let on_open_showcase = send_on_click(dispatch, Action::Scenario(Showcase::of(&entry).index));
    html! {
        <p class="protocol-buttons">
            <strong>{ entry.guide.title }</strong>
            <button
                type="button"
                disabled={config == running_config || config.conflict().is_some()}
                onclick={on_use_in_room}
            >
                { "Use it in my room" }
            </button>
            <button type="button" class="primary" onclick={on_open_showcase}>{ "Show me" }</button>
        </p>
    }
}

/// Returns the other protocol of a configuration, unless that is the usual one.
fn unusual_other(entry: Entry, config: ProtocolConfig) -> Option<Entry> {
    entries().find(|other| {
        other.layer != entry.layer
            && other.is_in(&config)
            && !other.is_in(&ProtocolConfig::default())
    })
}

/// The reason why the room's timing does not suit a protocol, with a button that changes both; `None` if it suits.
fn timing_warning(
    dispatch: &Callback<Action>,
    room_timing: Timing,
    config: ProtocolConfig,
) -> Option<Html> {
    let objection = room_timing.objection(&config)?;
    let change_both = RoomAction::Try(format!("{}; protocol {config}", objection.commands));
    let onclick = send_all_on_click(dispatch, [Action::Dialog(None), Action::Room(change_both)]);
    Some(html! {
        <p class="protocol-timing" role="note">
            { objection.sentence }
            { " " }
            <button type="button" class="inline" title={objection.commands} {onclick}>
                { "Use it with a timing that suits it" }
            </button>
        </p>
    })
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
