//! The settings of links: of all links, of one link or both links between two nodes, or of all links from or to a node.

use std::rc::Rc;

use web_sys::SubmitEvent;
use yew::prelude::*;

use crate::command::{CITIES_SOURCE, LINK_SETTINGS};
use crate::components::widgets::controls::{press, small};
use crate::components::widgets::handlers::{picked, send_some, store, typed, use_select, value_of};
use crate::display::snapshot::NodeView;
use crate::page::action::Action;

/// Latencies: value in the command language, and label.
const LATENCIES: [(&str, &str); 9] = [
    ("0s", "none"),
    ("100ms", "100 ms, always"),
    ("uniform 20ms..200ms", "20 to 200 ms, all equally likely"),
    ("normal 100ms 30ms", "about 100 ms, more or less"),
    ("exponential 100ms", "often short, sometimes long"),
    (
        "lognormal 80ms 500ms",
        "like the internet: 80 ms, 1 in 100 over 500 ms",
    ),
    ("cities", "between ten real cities, as measured"),
    ("regions", "between the largest cities, by distance"),
    ("1s", "1 second, always"),
];

/// Kinds of loss: the mean length of a burst, and the label.
const BURSTS: [(&str, &str); 4] = [
    ("", "one by one"),
    ("3", "in bursts of 3"),
    ("10", "in bursts of 10"),
    ("50", "in bursts of 50"),
];

/// Bandwidths: value and label.
const BANDWIDTHS: [(&str, &str); 6] = [
    ("off", "unlimited"),
    ("1MB/s", "1 MB/s"),
    ("64kB/s", "64 kB/s"),
    ("8kB/s", "8 kB/s"),
    ("1kB/s", "1 kB/s"),
    ("1kB/s queue 3", "1 kB/s, queue of 3 messages"),
];

const ORDERS: [(&str, &str); 2] = [
    ("free", "messages can overtake each other"),
    ("kept", "messages keep their order"),
];

/// Commands for the link or links between two nodes.
const WAY_VERBS: [(&str, &str); 4] = [
    ("Cut", "cut"),
    ("Heal", "heal"),
    ("Hold", "hold"),
    ("Release", "release"),
];

/// The links that a setting is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum LinkScope {
    Everywhere,
    OneWay,
    BothWays,
    From,
    To,
}

const WHERES: [(LinkScope, &str); 5] = [
    (LinkScope::Everywhere, "everywhere"),
    (LinkScope::OneWay, "one way"),
    (LinkScope::BothWays, "both ways"),
    (LinkScope::From, "all from"),
    (LinkScope::To, "all to"),
];

/// Properties of [`LinksPanel`].
#[derive(PartialEq, Properties)]
pub struct LinksPanelProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The nodes.
    pub nodes: Vec<Rc<NodeView>>,
    /// The run's settings.
    pub settings: Rc<Vec<(&'static str, String)>>,
}

/// The choice of links, and their settings.
#[component]
pub fn LinksPanel(props: &LinksPanelProps) -> Html {
    let reach = use_state_eq(|| LinkScope::Everywhere);
    let ends = (use_state_eq(|| 0_usize), use_state_eq(|| 1_usize));
    let nodes = &props.nodes;
    let place = |place: usize| place.min(nodes.len().saturating_sub(1));
    let (from, to) = (place(*ends.0), place(*ends.1));
    let port = |place: usize| nodes.get(place).map_or(0, |node| node.port);
    let is_paired = nodes.len() >= 2;
    let which = if is_paired {
        *reach
    } else {
        LinkScope::Everywhere
    };
    let scope = match which {
        LinkScope::Everywhere => String::new(),
        LinkScope::OneWay => format!(" {} -> {}", port(from), port(to)),
        LinkScope::BothWays => format!(" {} <-> {}", port(from), port(to)),
        LinkScope::From => format!(" from {}", port(from)),
        LinkScope::To => format!(" to {}", port(to)),
    };
    let choose_reach = store(&reach).reform(|event: Event| WHERES[picked(&event)].0);
    let end = |id: &'static str, label: &'static str, end: &UseStateHandle<usize>| {
        let chosen = place(**end);
        let onchange = store(end).reform(|event: Event| picked(&event));
        let options = nodes.iter().enumerate().map(|(i, node)| {
            html! { <option key={i} value={node.port.to_string()} selected={i == chosen}>{ &*node.name }</option> }
        });
        html! { <label><span class="unseen">{ label }</span><select {id} {onchange}>{ for options }</select></label> }
    };
    let has_from = matches!(
        which,
        LinkScope::OneWay | LinkScope::BothWays | LinkScope::From
    );
    let has_to = matches!(
        which,
        LinkScope::OneWay | LinkScope::BothWays | LinkScope::To
    );
    let arrow = match which {
        LinkScope::OneWay => " → ",
        LinkScope::BothWays => " ↔ ",
        LinkScope::Everywhere | LinkScope::From | LinkScope::To => "",
    };
    let set = |name: &str| {
        let mut found = props.settings.iter().filter(|(other, _)| *other == name);
        let value = found.next().map(|(_, value)| value.clone());
        value.filter(|_| which == LinkScope::Everywhere)
    };
    let verbs = WAY_VERBS.map(|(label, verb)| {
        let action = Action::Command(format!("{verb}{scope}"));
        html! {
            <button key={label} type="button" class="small" onclick={press(&props.dispatch, action)}>{ label }</button>
        }
    });
    let is_way = matches!(which, LinkScope::OneWay | LinkScope::BothWays);
    let dispatch = &props.dispatch;
    // Other links get fresh fields.
    let key = scope.clone();
    let at_first = |name, value: &str| set(name).unwrap_or_else(|| value.to_owned());
    let is_everywhere = which == LinkScope::Everywhere;
    let has_cities = props
        .settings
        .iter()
        .any(|(name, value)| *name == "latency" && value == "cities");
    html! {
        <>
            <p class="way">
                <label>
                    <span class="unseen">{ "Links" }</span>
                    <select id="fault-scope" onchange={choose_reach} disabled={!is_paired}>
                        { for WHERES.iter().map(|(it, label)| html! { <option key={*label} selected={*it == which}>{ *label }</option> }) }
                    </select>
                </label>
                if has_from { { end("way-from", "From", &ends.0) } }
                { arrow }
                if has_to { { end("way-to", "To", &ends.1) } }
            </p>
            if is_way { <p class="variations">{ for verbs }</p> }
            <div {key}>
                <Loss {dispatch} scope={scope.clone()} value={at_first("loss", "0%")} />
                <Doubled {dispatch} scope={scope.clone()} value={at_first("duplicate", "0%")} />
                <CommandSelect
                    {dispatch}
                    verb="latency"
                    label="Latency"
                    options={&LATENCIES[..]}
                    scope={scope.clone()}
                    value={set("latency")}
                />
                <Written {dispatch} scope={scope.clone()} />
                if has_cities {
                    { small("note", format!("Between cities a message takes half the {CITIES_SOURCE}. \
                        A node's city is under One node.")) }
                }
                <CommandSelect
                    {dispatch}
                    verb="bandwidth"
                    label="Bandwidth"
                    options={&BANDWIDTHS[..]}
                    scope={scope.clone()}
                    value={is_everywhere.then(|| at_first("bandwidth", "off"))}
                />
                <CommandSelect
                    {dispatch}
                    verb="order"
                    label="Order"
                    options={&ORDERS[..]}
                    scope={scope.clone()}
                    value={is_everywhere.then(|| at_first("order", "free"))}
                />
            </div>
            { small("note", "If several settings fit a link, the most specific applies: one way, then all from, then \
                all to, then everywhere.") }
        </>
    }
}

/// Returns a setting's default, its bounds, and the effect of too little and too much.
fn explanation(verb: &str) -> &'static str {
    let mut found = LINK_SETTINGS.iter().filter(|(other, _)| *other == verb);
    found.next().map_or("", |(_, explanation)| *explanation)
}

/// The same explanation for screen readers.
fn spoken_explanation(verb: &str) -> Html {
    html! { <span id={format!("about-{verb}")} class="unseen">{ explanation(verb) }</span> }
}

#[derive(PartialEq, Properties)]
struct FieldProps {
    dispatch: Callback<Action>,
    /// The end of the command, which names the links.
    scope: String,
    /// The setting's current value.
    #[prop_or_default]
    value: String,
}

/// Returns the share in a value such as `burst 10% 5`.
fn share_in(value: &str) -> &str {
    value
        .split(' ')
        .find(|word| word.ends_with('%'))
        .unwrap_or("0%")
}

/// A slider from 0% to 100%.
fn slider(
    verb: &'static str,
    label: &'static str,
    shown: &str,
    input: &NodeRef,
    onchange: Callback<Event>,
) -> Html {
    let share = share_in(shown);
    let percent = share.trim_end_matches('%').parse::<f64>();
    html! {
        <>
            <label for={format!("share-{verb}")} title={explanation(verb)}>{ label }</label>
            <input
                ref={input}
                id={format!("share-{verb}")}
                type="range"
                min="0"
                max="100"
                step="5"
                {onchange}
                aria-valuetext={shown.to_owned()}
                value={percent.unwrap_or(0.0).round().to_string()}
                title={explanation(verb)}
                aria-describedby={format!("about-{verb}")}
            />
            <output>{ share.to_owned() }</output>
            { spoken_explanation(verb) }
        </>
    }
}

/// The share of lost messages, and whether they are lost in bursts. The share for all links is among the menu's sliders.
#[component]
fn Loss(props: &FieldProps) -> Html {
    let (share, bursts) = (use_node_ref(), use_node_ref());
    let onchange = {
        let (share, bursts, scope) = (share.clone(), bursts.clone(), props.scope.clone());
        let now = share_in(&props.value).trim_end_matches('%').to_owned();
        props.dispatch.reform(move |_: Event| {
            let percent = if scope.is_empty() {
                now.clone()
            } else {
                value_of(&share)
            };
            let length = Some(value_of(&bursts)).filter(|it| !it.is_empty() && percent != "100");
            Action::Command(match length {
                None => format!("loss {percent}%{scope}"),
                Some(length) => format!("loss burst {percent}% {length}{scope}"),
            })
        })
    };
    let mut words = props.value.split(' ').skip_while(|word| *word != "burst");
    let length = words.nth(2).unwrap_or_default();
    let is_listed = BURSTS.iter().any(|(value, _)| *value == length);
    let options = BURSTS.map(|(value, label)| {
        html! { <option key={value} {value} selected={value == length}>{ label }</option> }
    });
    html! {
        <>
            if !props.scope.is_empty() {
                <div class="fault">{ slider("loss", "Messages lost", &props.value, &share, onchange.clone()) }</div>
            }
            <div
                class="fault"
            >
                <label for="bursts">{ "Losses come" }</label>
                <select id="bursts" ref={bursts} {onchange}>
                    { for options }
                    if !is_listed {
                        <option value={length.to_owned()} selected=true>{ format!("in bursts of {length}") }</option>
                    }
                </select>
            </div>
        </>
    }
}

/// The share of duplicated messages.
#[component]
fn Doubled(props: &FieldProps) -> Html {
    let scope = props.scope.clone();
    let onchange = props.dispatch.reform(move |event: Event| {
        Action::Command(format!("duplicate {}%{scope}", typed(&event)))
    });
    let input = use_node_ref();
    html! { <div class="fault">{ slider("duplicate", "Duplicates", &props.value, &input, onchange) }</div> }
}

#[derive(PartialEq, Properties)]
struct CommandSelectProps {
    dispatch: Callback<Action>,
    verb: &'static str,
    label: &'static str,
    options: &'static [(&'static str, &'static str)],
    scope: String,
    /// The setting's current value; `None` selects nothing.
    value: Option<String>,
}

/// A select whose values end a command.
#[component]
fn CommandSelect(props: &CommandSelectProps) -> Html {
    let verb = props.verb;
    let scope = props.scope.clone();
    let onchange = send_some(&props.dispatch, move |event: Event| {
        let value = typed(&event);
        (!value.is_empty()).then(|| Action::Command(format!("{verb} {value}{scope}")))
    });
    let now = props.value.clone().unwrap_or_default();
    let is_listed = props.options.iter().any(|(value, _)| *value == now);
    let select = use_select(now.clone(), is_listed);
    let options = props.options.iter().map(|(value, words)| {
        html! { <option key={*value} value={*value} selected={*value == now}>{ *words }</option> }
    });
    let other = props.value.clone().unwrap_or_else(|| "choose…".to_owned());
    html! {
        <div class="fault">
            <label for={verb} title={explanation(verb)}>{ props.label }</label>
            <select
                id={verb}
                ref={select}
                {onchange}
                title={explanation(verb)}
                aria-describedby={format!("about-{verb}")}
            >
                if !is_listed { <option value="" selected=true>{ other }</option> }
                { for options }
            </select>
            { spoken_explanation(verb) }
        </div>
    }
}

/// A latency in the command language.
#[component]
fn Written(props: &FieldProps) -> Html {
    let input = use_node_ref();
    let (field, scope) = (input.clone(), props.scope.clone());
    let onsubmit = send_some(&props.dispatch, move |event: SubmitEvent| {
        event.prevent_default();
        let text = value_of(&field);
        let text = text.trim();
        (!text.is_empty()).then(|| Action::Command(format!("latency {text}{scope}")))
    });
    html! {
        <form class="fault" {onsubmit}>
            <label for="latency-text">{ "or type it" }</label>
            <input
                id="latency-text"
                ref={input}
                type="text"
                autocomplete="off"
                spellcheck="false"
                placeholder="empirical 0%:5ms 50%:20ms 100%:400ms"
                title="A time, or uniform 20ms..200ms, normal MEAN SD, exponential MEAN, lognormal MEDIAN P99, or \
                    empirical and a table of quantiles"
            />
            <button type="submit" class="small">{ "Set" }</button>
        </form>
    }
}
