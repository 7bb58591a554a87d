//! The Protocol dialog: all protocols by purpose, and the chosen one with its picture, its paper and its options.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::context::RoomContext;
use super::picture::Picture;
use crate::base::english::capital;
use crate::components::widgets::controls::{button, choice, fold, press_all, small};
use crate::components::widgets::dialogs::Window;
use crate::components::widgets::handlers::{store, store_on_click};
use crate::components::widgets::toolbar::Toolbar;
use crate::display::animation::Animation;
use crate::display::highlight::Highlights;
use crate::page::action::{Action, Place, RoomAction, TimeAction};
use crate::page::lesson::thumbnail::still;
use crate::protocol::ProtocolConfig;
use crate::protocol::guide::{Entry, Purpose, entries};
use crate::scenario::showcase::{Showcase, Timing};

/// Properties of [`ProtocolDialog`].
#[derive(PartialEq, Properties)]
pub struct ProtocolDialogProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The protocol that the nodes run now.
    pub now: ProtocolConfig,
}

/// The protocol on display, and the configuration that the room would get with it.
#[derive(Clone, Copy, PartialEq)]
struct Chosen {
    entry: Entry,
    config: ProtocolConfig,
}

impl Chosen {
    fn of(entry: Entry, now: ProtocolConfig) -> Self {
        let config = entry.applied_to(now);
        Self { entry, config }
    }
}

/// The dialog. Nothing changes until one of its two buttons is pressed.
#[component]
pub fn ProtocolDialog(props: &ProtocolDialogProps) -> Html {
    let (dispatch, now) = (&props.dispatch, props.now);
    let timing = use_context::<RoomContext>().and_then(|room| room.timing);
    let chosen = use_state_eq(|| {
        let running = entries().find(|entry| entry.is_in(&now));
        Chosen::of(
            running.expect("every room has a built-in membership protocol"),
            now,
        )
    });
    html! {
        <Window {dispatch} class="protocols" title="Protocol">
            <div class="protocol-panes">
                <Toolbar class="protocol-list" label="Protocols">
                    { for Purpose::ALL.map(|purpose| group(purpose, now, &chosen)) }
                    <div>
                        <h3>{ "Your own" }</h3>
                        { button(dispatch, "quiet", "Write a protocol…", Action::Go(Place::Write)) }
                    </div>
                </Toolbar>
                { details(dispatch, now, timing, &chosen) }
            </div>
        </Window>
    }
}

/// The protocols with one purpose, under its heading.
fn group(purpose: Purpose, now: ProtocolConfig, chosen: &UseStateHandle<Chosen>) -> Html {
    let rows = entries().filter(|entry| entry.guide.purpose == purpose).map(|entry| {
        let is_shown = (entry == chosen.entry).to_string();
        html! {
            <button
                type="button"
                class="quiet"
                aria-pressed={is_shown}
                onclick={store_on_click(chosen, Chosen::of(entry, now))}
            >
                <span>{ entry.guide.title }</span>
                <small>{ if entry.is_in(&now) { "running now" } else { entry.guide.tagline } }</small>
            </button>
        }
    });
    html! { <div><h3>{ purpose.heading() }</h3>{ for rows }</div> }
}

/// The chosen protocol: its idea, its picture, its paper, its options, and the buttons that run it.
fn details(
    dispatch: &Callback<Action>,
    now: ProtocolConfig,
    timing: Option<Timing>,
    chosen: &UseStateHandle<Chosen>,
) -> Html {
    let Chosen { entry, config } = **chosen;
    let (showcase, conflict) = (Showcase::of(&entry), config.conflict());
    let options = (0..entry.about.options.len()).map(|place| option(chosen, place));
    let use_it = press_all(
        dispatch,
        [
            Action::Dialog(None),
            Action::Command(format!("protocol {config}")),
        ],
    );
    let show_me = press_all(
        dispatch,
        [
            Action::Scenario(showcase.index),
            Action::Time(TimeAction::Play),
        ],
    );
    html! {
        <section class="protocol-details" aria-label={entry.guide.title}>
            <h3>{ entry.guide.title }</h3>
            <p>{ showcase.idea() }</p>
            <Still key={entry.about.name} {entry} />
            { small("note", entry.about.paper) }
            if !entry.about.options.is_empty() {
                { fold("Options", html! { <div class="options">{ for options }</div> }) }
            }
            if let Some(why) = &conflict {
                <p class="trouble" role="alert">{ format!("{}.", capital(why)) }</p>
            }
            if config != now && conflict.is_none() {
                { for timing.and_then(|timing| warning(dispatch, timing, config)) }
            }
            <p
                class="protocol-buttons"
            >
                <button type="button" disabled={config == now || conflict.is_some()} onclick={use_it}>
                    { "Use it in my room" }
                </button>
                <button type="button" class="primary" onclick={show_me}>{ "Show me" }</button>
            </p>
        </section>
    }
}

/// The reason why the room's timing does not suit a protocol, with a button that changes both; `None` if it suits.
fn warning(dispatch: &Callback<Action>, timing: Timing, config: ProtocolConfig) -> Option<Html> {
    let objection = timing.objection(&config)?;
    let both = RoomAction::Try(format!("{}; protocol {config}", objection.commands));
    let onclick = press_all(dispatch, [Action::Dialog(None), Action::Room(both)]);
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

/// The fields of an option: its word if it has several, and its number if it has one. The tooltip explains it.
fn option(chosen: &UseStateHandle<Chosen>, place: usize) -> Html {
    let Chosen { entry, config } = **chosen;
    let (option, label) = (&entry.about.options[place], entry.guide.labels[place]);
    let (word, number) = config.option(entry.layer, place);
    let with = move |word, number| Chosen {
        entry,
        config: config.with(entry.layer, place, word, number),
    };
    let on_word = store(chosen).reform(move |word| with(word, number));
    let on_number = store(chosen).reform(move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        let changed = with(word, input.value().trim().parse().unwrap_or(number));
        // The field shows the number that was accepted.
        input.set_value(&changed.config.option(entry.layer, place).1.to_string());
        changed
    });
    let has_words = option.words.len() > 1;
    let words = option.words.iter().map(|word| (*word).into()).collect();
    html! {
        <div key={format!("{} {place}", entry.about.name)} class="option" title={option.is}>
            if has_words { { choice(option.words[0], "field column", label, words, word, on_word) } }
            if option.number.is_some() {
                <label class="field column">
                    <span>{ if has_words { "K" } else { label } }</span>
                    <input class="number" inputmode="numeric" size="5" value={number.to_string()} onchange={on_number} />
                </label>
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct StillProps {
    entry: Entry,
}

/// The picture of a protocol's scenario at its telling moment. As a component of its own it plays the scenario only once.
#[component]
fn Still(props: &StillProps) -> Html {
    let Some(snapshot) = still(Showcase::of(&props.entry)) else {
        return Html::default();
    };
    html! {
        <div class="protocol-still" inert=true>
            <Picture
                dispatch={Callback::noop()}
                {snapshot}
                moving={Animation::default()}
                selected={None}
                lit={Rc::<Highlights>::default()}
                layout={None}
                text=1.0
                is_still=true
                is_dark=false
            />
        </div>
    }
}
