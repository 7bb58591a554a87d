//! The Protocol dialog: the choice of a protocol, its description and its options.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::base::english::capital;
use crate::components::widgets::controls::{choice, small};
use crate::components::widgets::dialogs::Window;
use crate::page::action::Action;
use crate::protocol::{
    Dissemination, Layer, Membership, ProtocolConfig, ProtocolInfo, ProtocolOption,
};

/// Properties of [`ProtocolDialog`].
#[derive(PartialEq, Properties)]
pub struct ProtocolDialogProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The protocol that the nodes run now.
    pub now: ProtocolConfig,
}

/// The dialog. The choice takes effect when the button is pressed.
#[component]
pub fn ProtocolDialog(props: &ProtocolDialogProps) -> Html {
    let ProtocolDialogProps { dispatch, now } = props;
    let chosen = use_state_eq(|| *now);
    let choose = |with: &dyn Fn(ProtocolConfig) -> Box<dyn Fn(usize) -> ProtocolConfig>| {
        let (chosen, with) = (chosen.clone(), with(*chosen));
        Callback::from(move |place: usize| chosen.set(with(place)))
    };
    let (which, over) = chosen.numbers();
    let names = Dissemination::ALL.iter().map(|about| about.name.into());
    let members = Membership::ALL.iter().map(|about| about.name.into());
    let about = chosen.about();
    let option = |layer, place, option: &'static ProtocolOption| {
        let (word, count) = chosen.option(layer, place);
        let words = option.words.iter().map(|word| (*word).into()).collect();
        let on_word =
            choose(&|chosen| Box::new(move |word| chosen.with(layer, place, word, count)));
        let on_count = choose(&|chosen| {
            Box::new(move |count| {
                chosen.with(layer, place, word, u32::try_from(count).unwrap_or(u32::MAX))
            })
        });
        // If the text is not a number, the field shows the old one again.
        let on_count = move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            match input.value().trim().parse() {
                Ok(count) => on_count.emit(count),
                Err(_) => input.set_value(&count.to_string()),
            }
        };
        let number = |label| {
            html! {
                <label class="field column">
                    <span>{ label }</span>
                    <input class="number" inputmode="numeric" size="5" value={count.to_string()} onchange={on_count} />
                </label>
            }
        };
        html! {
            <div key={option.words[0]} class="option">
                // An option with a single word has only a number to choose.
                if option.words.len() == 1 {
                    { number(option.is) }
                } else {
                    { choice(option.words[0], "field column", option.is, words, word, on_word) }
                    if option.number.is_some() { { number("K") } }
                }
            </div>
        }
    };
    let options = |layer| {
        let all = chosen.about_layer(layer).options.iter().enumerate();
        let all: Vec<Html> = all
            .map(|(place, which)| option(layer, place, which))
            .collect();
        if all.is_empty() {
            Html::default()
        } else {
            html! { <div class="options">{ for all }</div> }
        }
    };
    let line = format!("protocol {}", *chosen);
    let take = {
        let (dispatch, line) = (dispatch.clone(), line.clone());
        move |_: MouseEvent| {
            dispatch.emit(Action::Dialog(None));
            dispatch.emit(Action::Command(line.clone()));
        }
    };
    let on_protocol =
        choose(&|_| Box::new(|place| ProtocolConfig::of(u8::try_from(place).unwrap_or(0))));
    let on_members =
        choose(&|chosen| Box::new(move |place| chosen.over(u8::try_from(place).unwrap_or(0))));
    let is_now = *chosen == *now;
    let conflict = chosen.conflict();
    html! {
        <Window {dispatch} class="protocols" title="Protocol">
            { choice("protocol", "field column", "How news spreads", names.collect(), which.into(), on_protocol) }
            { described(about) }
            { options(Layer::Dissemination) }
            { choice("members", "field column", "Membership", members.collect(), over.into(), on_members) }
            { described(chosen.about_membership()) }
            { options(Layer::Membership) }
            if let Some(round) = chosen.round() { <p>{ format!("Rounds last {round} unless gossip is set.") }</p> }
            if let Some(why) = &conflict { <p class="trouble" role="alert">{ format!("{}.", capital(why)) }</p> }
            <p class="option">
                <button type="button" class="primary" disabled={is_now || conflict.is_some()} onclick={take}>
                    { if is_now { "All nodes run this" } else { "Let all nodes run this" } }
                </button>
                <code>{ line }</code>
            </p>
        </Window>
    }
}

/// A protocol's description and its source.
fn described(about: &ProtocolInfo) -> Html {
    html! { <><p>{ about.is }</p>{ small("note", format!("Source: {}.", about.paper)) }</> }
}
