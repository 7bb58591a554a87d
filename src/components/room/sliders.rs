//! The most used settings, as sliders. Moving one gives its command.

use std::rc::Rc;

use yew::prelude::*;

use crate::components::widgets::handlers::target_value;
use crate::components::widgets::keys::renewed_with;
use crate::page::action::Action;
use crate::page::sliders::{Slider, sliders};
use crate::protocol::ProtocolConfig;

#[derive(PartialEq, Properties)]
pub(crate) struct SlidersProps {
    pub(crate) dispatch: Callback<Action>,
    pub(crate) settings: Rc<Vec<(&'static str, String)>>,
    pub(crate) protocol_config: ProtocolConfig,
    /// The names of the settings to show; `None` for all.
    #[prop_or_default]
    pub(crate) only: Option<&'static [&'static str]>,
}

/// The sliders. They are a component, so that they are computed only while their menu is open.
#[component]
pub(crate) fn Sliders(props: &SlidersProps) -> Html {
    let sliders = sliders(&props.settings, &props.protocol_config).into_iter();
    let sliders =
        sliders.filter(|slider| props.only.is_none_or(|names| names.contains(&slider.name)));
    html! { <div class="sliders">{ for sliders.map(|slider| slider_field(&props.dispatch, slider)) }</div> }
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
        Action::Command(commands[position].clone())
    });
    renewed_with(
        name,
        html! {
            <div class="fault">
                <label for={format!("dial-{name}")}>{ slider.label }</label>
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
