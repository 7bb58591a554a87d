//! The faults of one node as fields: processing time, clock, lies, city.

use yew::prelude::*;

use super::command_select::{CommandOption, CommandSelect};
use crate::analysis::snapshot::NodeView;
use crate::base::ratio::ClockDrift;
use crate::base::time::Span;
use crate::command::{CITIES, City, Command, Lie, NodeFault};
use crate::page::action::Action;

const PROCESSING_TIMES: [(NodeFault, &str); 5] = [
    (NodeFault::Slow(Span::ZERO), "none"),
    (NodeFault::Slow(Span::from_millis(50)), "50 ms"),
    (NodeFault::Slow(Span::from_millis(300)), "300 ms"),
    (NodeFault::Slow(Span::from_secs(1)), "1 second"),
    (NodeFault::Slow(Span::from_secs(5)), "5 seconds"),
];

/// A drift stretches the node's intervals, so +10% is slow.
const CLOCKS: [(NodeFault, &str); 5] = [
    (NodeFault::Drift(ClockDrift::NONE), "correct"),
    (NodeFault::Drift(ClockDrift::percent(10)), "10% slow"),
    (NodeFault::Drift(ClockDrift::percent(100)), "half as fast"),
    (NodeFault::Drift(ClockDrift::percent(-10)), "10% fast"),
    (NodeFault::Drift(ClockDrift::percent(-50)), "twice as fast"),
];

const LIES: [(NodeFault, &str); 4] = [
    (NodeFault::Lie(None), "nothing"),
    (
        NodeFault::Lie(Some(Lie::Version)),
        "versions: passes news on as newer",
    ),
    (
        NodeFault::Lie(Some(Lie::Origin)),
        "origins: its favourite is a peer's",
    ),
    (
        NodeFault::Lie(Some(Lie::Ttl)),
        "TTLs: passes rumors on forever",
    ),
];

/// The selects for the faults of a node, and for its city if latencies depend on that.
pub(super) fn fault_selects(dispatch: &Callback<Action>, node: &NodeView) -> Html {
    let select =
        |id: &'static str, label, choices: &[(NodeFault, &'static str)], now: NodeFault| {
            let options = Vec::from_iter(choices.iter().map(|&(fault, label)| CommandOption {
                value: fault.value(),
                label,
                command: Command::Fault(node.by_name().into(), fault),
            }));
            html! { <CommandSelect {dispatch} {id} {label} {options} value={now.value()} /> }
        };
    let cities = (0..CITIES.len())
        .map(City::of_place)
        .map(|city| CommandOption {
            value: city.name().to_owned(),
            label: city.name(),
            command: Command::Place {
                target: node.by_name().into(),
                city,
            },
        });

    let faults = node.health.by_hand;
    html! {
        <>
            { select("ailing-slow", "Processing time", &PROCESSING_TIMES, NodeFault::Slow(faults.slow)) }
            { select("ailing-drift", "Clock", &CLOCKS, NodeFault::Drift(faults.drift)) }
            { select("ailing-lie", "Lies about", &LIES, NodeFault::Lie(faults.lie)) }
            if let Some(city) = node.city {
                <CommandSelect {dispatch} id="ailing-place" label="City" options={Vec::from_iter(cities)} value={city} />
            }
        </>
    }
}
