//! The most used settings, as sliders. Each shows its command in the command bar.

use std::rc::Rc;

use yew::prelude::*;

use crate::components::widgets::controls::button;
use crate::components::widgets::handlers::typed;
use crate::components::widgets::popover::Popover;
use crate::page::action::{Action, Dialog};
use crate::page::sliders::{Slider, sliders};
use crate::protocol::ProtocolConfig;

/// Properties of [`Dials`].
#[derive(Clone, PartialEq, Properties)]
pub struct DialsProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The run's settings.
    pub settings: Rc<Vec<(&'static str, String)>>,
    /// The run's protocols.
    pub choice: ProtocolConfig,
}

/// The button and the panel with the sliders.
#[component]
pub fn Dials(props: &DialsProps) -> Html {
    html! {
        <Popover class="at-end upward dials" title="TTL, loss, latency and more" face={html! { { "Settings" } }}>
            <Sliders ..props.clone() />
        </Popover>
    }
}

/// The panel's content. As a component of its own it is computed only while the panel is open.
#[component]
fn Sliders(props: &DialsProps) -> Html {
    let all = sliders(&props.settings, &props.choice);
    let all = all.into_iter().map(|dial| slider(&props.dispatch, dial));
    let protocol = format!("Protocol: {}…", props.choice.about().name);
    html! { <>
        { for all }
        { button(&props.dispatch, "", protocol, Action::Dialog(Some(Dialog::Protocol))) }
    </> }
}

fn slider(dispatch: &Callback<Action>, dial: Slider) -> Html {
    let (name, value, commands) = (dial.name, dial.value, dial.commands);
    let last = commands.len() - 1;
    let onchange = dispatch.reform(move |event: Event| {
        let place = typed(&event).parse().unwrap_or(0_usize).min(last);
        Action::Command(commands[place].clone())
    });
    html! {
        <div key={name} class="fault">
            <label for={format!("dial-{name}")}>{ dial.label }</label>
            <input id={format!("dial-{name}")} type="range" min="0" max={last.to_string()} value={dial.place.to_string()} aria-valuetext={value.clone()} {onchange} />
            <output>{ value }</output>
        </div>
    }
}
