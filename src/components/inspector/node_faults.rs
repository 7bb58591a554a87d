//! The faults of one node as fields: processing time, clock, lies, city.

use std::rc::Rc;

use yew::prelude::*;

use crate::command::{CITIES, NodeFault};
use crate::components::widgets::handlers::{target_value, use_select_synced_to};
use crate::display::snapshot::NodeView;
use crate::page::action::Action;

/// A property of a node that a select can change.
#[derive(Clone, Copy)]
pub(crate) struct Field {
    /// The first word of the command that sets it.
    verb: &'static str,
    label: &'static str,
    /// Each value as it stands in the command, and its label.
    options: &'static [(&'static str, &'static str)],
}

pub(crate) const SLOW: Field = Field {
    verb: "slow",
    label: "Processing time",
    options: &[
        ("off", "none"),
        ("50ms", "50 ms"),
        ("300ms", "300 ms"),
        ("1s", "1 second"),
        ("5s", "5 seconds"),
    ],
};

/// The value stretches the node's intervals, so +10% is slow.
pub(crate) const DRIFT: Field = Field {
    verb: "drift",
    label: "Clock",
    options: &[
        ("0%", "correct"),
        ("+10%", "10% slow"),
        ("+100%", "half as fast"),
        ("-10%", "10% fast"),
        ("-50%", "twice as fast"),
    ],
};

pub(crate) const LIE: Field = Field {
    verb: "lie",
    label: "Lies about",
    options: &[
        ("", "nothing"),
        ("version", "versions: passes news on as newer"),
        ("origin", "origins: its favourite is a peer's"),
        ("ttl", "TTLs: passes rumors on forever"),
    ],
};

pub(crate) const CITY: Field = Field {
    verb: "place",
    label: "City",
    options: &CITY_OPTIONS,
};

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

#[derive(PartialEq, Properties)]
pub(super) struct FaultSelectsProps {
    pub dispatch: Callback<Action>,
    /// The prefix of the fields' ids.
    pub id_prefix: &'static str,
    pub node: Rc<NodeView>,
}

/// The selects for the faults of a node.
#[component]
pub(super) fn FaultSelects(props: &FaultSelectsProps) -> Html {
    let faults = props.node.health.by_hand;
    let owner = FieldOwner {
        dispatch: &props.dispatch,
        id_prefix: props.id_prefix,
        node_name: &props.node.name,
    };
    html! {
        <>
            { owner.select(SLOW, &NodeFault::Slow(faults.slow).value()) }
            { owner.select(DRIFT, &NodeFault::Drift(faults.drift).value()) }
            { owner.select(LIE, &NodeFault::Lie(faults.lie).value()) }
            { for props.node.city.map(|city| owner.select(CITY, city)) }
        </>
    }
}

/// The node to which some selects belong.
pub(crate) struct FieldOwner<'a> {
    pub dispatch: &'a Callback<Action>,
    pub id_prefix: &'static str,
    pub node_name: &'a str,
}

impl FieldOwner<'_> {
    /// The select for one field, which has this value now.
    pub(crate) fn select(&self, field: Field, value: &str) -> Html {
        html! {
            <FaultSelect
                dispatch={self.dispatch}
                id={format!("{}-{}", self.id_prefix, field.verb)}
                verb={field.verb}
                label={field.label}
                node_name={self.node_name.to_owned()}
                options={field.options}
                value={value.to_owned()}
            />
        }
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
