//! The Protocol dialog: all protocols by purpose, and the chosen one with its picture and its paper.

use std::rc::Rc;

use yew::prelude::*;

use super::read_the_code::read_the_code;
use crate::analysis::exchange::view::ExchangeView;
use crate::components::picture::{PictureFrame, PictureProps};
use crate::components::widgets::controls::{button, paragraph};
use crate::components::widgets::dialogs::ModalDialog;
use crate::components::widgets::handlers::{send_on_first_click, store_on_click};
use crate::components::widgets::keys::renewed_with;
use crate::components::widgets::toolbar::Toolbar;
use crate::page::action::{Action, Place};
use crate::page::lesson::thumbnail::still;
use crate::page::picture::animation::Animation;
use crate::page::remake::begin_again::{FITTED_MAX, fitted_config};
use crate::page::room::view::RoomView;
use crate::page::rules::action::RulesAction;
use crate::protocol::ProtocolConfig;
use crate::protocol::guide::{Entry, Purpose, entries};
use crate::runs::showcase::Showcase;

#[derive(PartialEq, Properties)]
pub(crate) struct ProtocolDialogProps {
    pub dispatch: Callback<Action>,
    /// The protocol that the nodes run now.
    pub now: ProtocolConfig,
    /// The protocol that the room suits, if it is known.
    pub chosen: Option<Entry>,
    pub node_count: usize,
}

/// The dialog. Choosing a protocol changes nothing until a button uses it.
#[component]
pub(crate) fn ProtocolDialog(props: &ProtocolDialogProps) -> Html {
    let dispatch = &props.dispatch;
    let selection = use_state_eq(|| {
        let running = props
            .chosen
            .or_else(|| entries().find(|entry| entry.is_in(&props.now)));
        running.expect("every room has a built-in membership protocol")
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
                { protocol_details(props, *selection) }
            </div>
            { buttons(props, *selection) }
        </ModalDialog>
    }
}

/// The protocols with one purpose, under its heading.
fn purpose_group(
    props: &ProtocolDialogProps,
    purpose: Purpose,
    selection: &UseStateHandle<Entry>,
) -> Html {
    let rows = entries().filter(|entry| entry.guide.purpose == purpose).map(|entry| {
        let aria_pressed = (entry == **selection).to_string();
        html! {
            <button type="button" class="quiet" aria-pressed={aria_pressed} onclick={store_on_click(selection, entry)}>
                <span>{ entry.guide.title }</span>
                <small>{ if entry.is_in(&props.now) { "running now" } else { entry.guide.tagline } }</small>
            </button>
        }
    });
    html! { <div><h3>{ purpose.heading() }</h3>{ for rows }</div> }
}

/// The chosen protocol: its idea, its picture and its paper.
fn protocol_details(props: &ProtocolDialogProps, entry: Entry) -> Html {
    let dispatch = &props.dispatch;
    let in_your_room = if props.node_count > FITTED_MAX {
        "A room as large as yours switches to it while it runs, and keeps its links and timing."
    } else {
        "In your room it begins a new run, with the same people, favourites and lasting faults."
    };
    let showcase = Showcase::of(&entry);
    html! {
        <section class="protocol-details" aria-label={entry.guide.title}>
            <h3>{ entry.guide.title }</h3>
            <p>{ "In its demonstration: " }{ showcase.idea() }</p>
            { renewed_with(entry.about.name, html! { <ProtocolPreview {entry} /> }) }
            { paragraph("note", entry.about.paper) }
            { read_the_code(dispatch, &entry, "Read and change the code") }
            { paragraph("note", in_your_room) }
        </section>
    }
}

/// The buttons that run the chosen protocol. They stay in sight, and in one place, however long its description is.
fn buttons(props: &ProtocolDialogProps, entry: Entry) -> Html {
    let config = fitted_config(entry, props.node_count);
    let on_use_in_room = send_on_first_click(
        &props.dispatch,
        Action::Rules(RulesAction::Fit(entry, config.into())),
    );
    let on_open_showcase =
        send_on_first_click(&props.dispatch, Action::Rules(RulesAction::ShowMe(entry)));
    html! {
        <p class="protocol-buttons">
            <strong>{ entry.guide.title }</strong>
            <button
                type="button"
                disabled={props.chosen == Some(entry) && (props.now == config || entry.about.floods)}
                onclick={on_use_in_room}
            >
                { "Use it in my room" }
            </button>
            <button type="button" class="primary" onclick={on_open_showcase}>{ "Show me" }</button>
        </p>
    }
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
