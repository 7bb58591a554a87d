//! The most used settings, as sliders. Moving one gives its command.

use yew::prelude::*;

use crate::analysis::snapshot::LinkSettings;
use crate::base::english::capital;
use crate::components::widgets::handlers::target_value;
use crate::components::widgets::keys::renewed_with;
use crate::page::action::Action;
use crate::page::faults::sliders::{Slider, sliders};

pub(super) fn link_sliders(dispatch: &Callback<Action>, settings: &LinkSettings) -> Html {
    html! { <div class="sliders">{ for sliders(settings).map(|slider| slider_field(dispatch, slider)) }</div> }
}

/// A slider with its label and its value. Each of its positions gives a command.
fn slider_field(dispatch: &Callback<Action>, slider: Slider) -> Html {
    let name = slider.name;
    let value = slider.value;
    let commands = slider.commands;
    let last_position = commands.len() - 1;
    let onchange = dispatch.reform(move |event: Event| {
        let position = target_value(&event)
            .parse()
            .unwrap_or(0_usize)
            .min(last_position);
        commands[position].clone().into()
    });
    renewed_with(
        name,
        html! {
            <div class="fault">
                <label for={format!("dial-{name}")}>{ capital(name) }</label>
                <input
                    id={format!("dial-{name}")}
                    type="range"
                    min="0"
                    max={last_position.to_string()}
                    value={slider.place.to_string()}
                    aria-valuetext={value.clone()}
                    {onchange}
                />
                <output>{ value }</output>
            </div>
        },
    )
}
