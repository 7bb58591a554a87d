//! The most used settings, as sliders. Each shows its command in the command bar.

use std::rc::Rc;

use yew::prelude::*;

use crate::components::widgets::handlers::typed;
use crate::page::action::Action;
use crate::page::sliders::{Slider, sliders};
use crate::protocol::ProtocolConfig;

#[derive(PartialEq, Properties)]
pub(crate) struct SlidersProps {
    pub(crate) dispatch: Callback<Action>,
    pub(crate) settings: Rc<Vec<(&'static str, String)>>,
    pub(crate) choice: ProtocolConfig,
}

/// The sliders. As a component of their own they are computed only while their menu is open.
#[component]
pub(crate) fn Sliders(props: &SlidersProps) -> Html {
    let all = sliders(&props.settings, &props.choice).into_iter();
    html! { <div class="sliders">{ for all.map(|dial| slider(&props.dispatch, dial)) }</div> }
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
            <input
                id={format!("dial-{name}")}
                type="range"
                min="0"
                max={last.to_string()}
                value={dial.place.to_string()}
                aria-valuetext={value.clone()}
                {onchange}
            />
            <output>{ value }</output>
        </div>
    }
}
