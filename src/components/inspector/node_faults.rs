//! The faults of one node as fields: processing time, clock, lies, city.

use yew::prelude::*;

use crate::command::CITIES;
use crate::components::widgets::handlers::{typed, use_select};
use crate::display::snapshot::NodeView;
use crate::page::action::Action;

/// Processing times per message: value and label.
const PROCESSING_TIMES: [(&str, &str); 5] = [
    ("off", "none"),
    ("50ms", "50 ms"),
    ("300ms", "300 ms"),
    ("1s", "1 second"),
    ("5s", "5 seconds"),
];

/// Clock errors: value and label.
const DRIFTS: [(&str, &str); 5] = [
    ("0%", "correct"),
    ("+10%", "10% slow"),
    ("+100%", "half as fast"),
    ("-10%", "10% fast"),
    ("-50%", "twice as fast"),
];

/// Lies: value and label.
const LIES: [(&str, &str); 4] = [
    ("", "nothing"),
    ("version", "versions: passes news on as newer"),
    ("origin", "origins: its favourite is a peer's"),
    ("ttl", "TTLs: passes rumors on forever"),
];

/// The cities of the measured latencies: value and label.
const CITY_OPTIONS: [(&str, &str); CITIES.len()] = {
    let mut places = [("", ""); CITIES.len()];
    let mut at = 0;
    while at < CITIES.len() {
        places[at] = (CITIES[at], CITIES[at]);
        at += 1;
    }
    places
};

/// Properties of [`NodeFaults`].
#[derive(PartialEq, Properties)]
pub struct NodeFaultsProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The prefix of the fields' ids.
    pub id: &'static str,
    /// The node's name.
    pub name: AttrValue,
    /// The processing time set by hand.
    pub slow: AttrValue,
    /// The clock error set by hand.
    pub drift: AttrValue,
    /// The lie set by hand; empty if it is honest.
    pub lie: AttrValue,
    /// Its city, if the latencies depend on cities.
    pub city: Option<AttrValue>,
}

/// Returns the fields for a node.
pub fn node_faults(dispatch: &Callback<Action>, id: &'static str, node: &NodeView) -> Html {
    html! {
        <NodeFaults
            key={node.id.0}
            {dispatch}
            {id}
            name={node.name.to_string()}
            slow={node.health.slow.clone()}
            drift={node.health.drift.clone()}
            lie={node.health.lie}
            city={node.city.map(AttrValue::Static)}
        />
    }
}

/// The fields.
#[component]
pub fn NodeFaults(props: &NodeFaultsProps) -> Html {
    let (dispatch, id, name) = (&props.dispatch, props.id, &props.name);
    let field = |what, label, options: &'static [(&str, &str)], value: &AttrValue| {
        html! { <Field {dispatch} id={format!("{id}-{what}")} {what} {label} {name} {options} {value} /> }
    };
    html! {
        <>
            { field("slow", "Processing time", &PROCESSING_TIMES, &props.slow) }
            { field("drift", "Clock", &DRIFTS, &props.drift) }
            { field("lie", "Lies about", &LIES, &props.lie) }
            { for props.city.as_ref().map(|city| field("place", "City", &CITY_OPTIONS, city)) }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct FieldProps {
    dispatch: Callback<Action>,
    id: String,
    what: &'static str,
    label: &'static str,
    name: AttrValue,
    options: &'static [(&'static str, &'static str)],
    value: AttrValue,
}

/// A select whose options are commands.
#[component]
fn Field(props: &FieldProps) -> Html {
    let select = use_select(props.value.to_string(), true);
    let (what, name) = (props.what, props.name.clone());
    let onchange = props.dispatch.reform(move |event: Event| {
        Action::Command(match (what, typed(&event).as_str()) {
            ("lie", "") => format!("honest {name}"),
            (_, value) => format!("{what} {name} {value}"),
        })
    });
    let is_listed = props.options.iter().any(|(value, _)| props.value == *value);
    let options = props.options.iter().map(|(value, words)| {
        html! { <option key={*value} value={*value} selected={props.value == *value}>{ *words }</option> }
    });
    html! {
        <div class="fault">
            <label for={props.id.clone()}>{ props.label }</label>
            <select id={props.id.clone()} ref={select} {onchange}>
                if !is_listed { <option value={props.value.clone()} selected=true>{ props.value.clone() }</option> }
                { for options }
            </select>
        </div>
    }
}
