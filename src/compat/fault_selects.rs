//! The released selects for the three released faults of a node.

use yew::prelude::*;

use crate::components::inspector::node_faults::{CITY, DRIFT, FieldOwner, LIE, SLOW};
use crate::components::widgets::keys::key_of;
use crate::display::snapshot::NodeView;
use crate::page::action::Action;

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
    let owner = FieldOwner {
        dispatch: &props.dispatch,
        id_prefix: props.id,
        node_name: &props.name,
    };
    html! {
        <>
            { owner.select(SLOW, &props.slow) }
            { owner.select(DRIFT, &props.drift) }
            { owner.select(LIE, &props.lie) }
            { for props.city.as_ref().map(|city| owner.select(CITY, city)) }
        </>
    }
}
