//! The faults of one node as fields: processing time, clock, lies, city.

use yew::prelude::*;

use crate::command::CITIES;
use crate::components::widgets::handlers::{target_value, use_select_synced_to};
use crate::components::widgets::keys::key_of;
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

/// Clock errors: value and label. The value stretches the node's intervals, so +10% is slow.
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
    let mut options = [("", ""); CITIES.len()];
    let mut index = 0;
    while index < CITIES.len() {
        options[index] = (CITIES[index], CITIES[index]);
        index += 1;
    }
    options
};

/// Properties of [`NodeFaultSelects`].
#[derive(PartialEq, Properties)]
pub struct NodeFaultSelectsProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The prefix of the fields' ids.
    pub id: &'static str,
    /// The node's name.
    pub name: AttrValue,
    /// The processing time that the user has set, as in a command.
    pub slow: AttrValue,
    /// The clock error that the user has set, as in a command.
    pub drift: AttrValue,
    /// What the user has made it lie about; empty if it is honest.
    pub lie: AttrValue,
    /// Its city, if the latencies depend on cities.
    pub city: Option<AttrValue>,
}

/// The fault selects for a node; `id_prefix` is the prefix of their ids.
pub fn node_fault_selects(
    dispatch: &Callback<Action>,
    id_prefix: &'static str,
    node: &NodeView,
) -> Html {
    html! {
        <NodeFaultSelects
            key={key_of(node.id)}
            {dispatch}
            id={id_prefix}
            name={node.name.to_string()}
            slow={node.health.slow.clone()}
            drift={node.health.drift.clone()}
            lie={node.health.lie}
            city={node.city.map(AttrValue::Static)}
        />
    }
}

/// The selects for the faults of a node.
#[component]
pub fn NodeFaultSelects(props: &NodeFaultSelectsProps) -> Html {
    let dispatch = &props.dispatch;
    let id_prefix = props.id;
    let name = &props.name;
    let fault_select = |verb, label, options: &'static [(&str, &str)], value: &AttrValue| {
        html! {
            <FaultSelect
                {dispatch}
                id={format!("{id_prefix}-{verb}")}
                {verb}
                {label}
                node_name={name}
                {options}
                {value}
            />
        }
    };
    html! {
        <>
            { fault_select("slow", "Processing time", &PROCESSING_TIMES, &props.slow) }
            { fault_select("drift", "Clock", &DRIFTS, &props.drift) }
            { fault_select("lie", "Lies about", &LIES, &props.lie) }
            { for props.city.as_ref().map(|city| fault_select("place", "City", &CITY_OPTIONS, city)) }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct FaultSelectProps {
    dispatch: Callback<Action>,
    id: String,
    /// The first word of the command that sets it.
    verb: &'static str,
    label: &'static str,
    /// The node's name.
    node_name: AttrValue,
    options: &'static [(&'static str, &'static str)],
    value: AttrValue,
}

/// A select that gives a command for the chosen option.
#[component]
fn FaultSelect(props: &FaultSelectProps) -> Html {
    // The value always has an option: one is added below if it is not in the list.
    let select = use_select_synced_to(props.value.to_string(), true);
    let verb = props.verb;
    let node_name = props.node_name.clone();
    let onchange = props.dispatch.reform(move |event: Event| {
        Action::Command(match (verb, target_value(&event).as_str()) {
            ("lie", "") => format!("honest {node_name}"),
            (_, value) => format!("{verb} {node_name} {value}"),
        })
    });
    let is_listed = props.options.iter().any(|(value, _)| props.value == *value);
    let options = props.options.iter().map(|(value, label)| {
        html! { <option value={*value} selected={props.value == *value}>{ *label }</option> }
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
