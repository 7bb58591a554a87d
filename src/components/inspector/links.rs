//! The settings of links: of all links, of one link or both links between two nodes, or of all links from or to a node.

use std::rc::Rc;

use web_sys::SubmitEvent;
use yew::prelude::*;

use crate::command::CITIES_SOURCE;
use crate::command::parse::grammar::LINK_SETTINGS;
use crate::components::widgets::controls::{paragraph, send_on_click};
use crate::components::widgets::handlers::{
    field_value, send_if_some, state_setter, target_selected_index, target_value,
    use_select_synced_to,
};
use crate::components::widgets::keys::{key_of, renewed_with};
use crate::display::snapshot::NodeView;
use crate::message::NodeId;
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
const BURST_LENGTHS: [(&str, &str); 4] = [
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

/// Whether links keep the order of messages: value and label.
const MESSAGE_ORDERINGS: [(&str, &str); 2] = [
    ("free", "messages can overtake each other"),
    ("kept", "messages keep their order"),
];

/// The actions on the link or links between two nodes: label and command.
const LINK_ACTIONS: [(&str, &str); 4] = [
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
    AllFrom,
    AllTo,
}

impl LinkScope {
    /// Returns the end of a command that names these links, given the ports of the two chosen nodes.
    fn command_suffix(self, from: u16, to: u16) -> String {
        match self {
            Self::Everywhere => String::new(),
            Self::OneWay => format!(" {from} -> {to}"),
            Self::BothWays => format!(" {from} <-> {to}"),
            Self::AllFrom => format!(" from {from}"),
            Self::AllTo => format!(" to {to}"),
        }
    }

    fn has_sender(self) -> bool {
        matches!(self, Self::OneWay | Self::BothWays | Self::AllFrom)
    }

    fn has_recipient(self) -> bool {
        matches!(self, Self::OneWay | Self::BothWays | Self::AllTo)
    }

    /// Returns the sign between the selects for the two nodes.
    fn arrow(self) -> &'static str {
        match self {
            Self::OneWay => " → ",
            Self::BothWays => " ↔ ",
            Self::Everywhere | Self::AllFrom | Self::AllTo => "",
        }
    }
}

/// The scopes in the select, with their labels.
const SCOPES: [(LinkScope, &str); 5] = [
    (LinkScope::Everywhere, "everywhere"),
    (LinkScope::OneWay, "one way"),
    (LinkScope::BothWays, "both ways"),
    (LinkScope::AllFrom, "all from"),
    (LinkScope::AllTo, "all to"),
];

/// Properties of [`LinksPanel`].
#[derive(PartialEq, Properties)]
pub(crate) struct LinksPanelProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The nodes.
    pub nodes: Vec<Rc<NodeView>>,
    /// The run's settings.
    pub settings: Rc<Vec<(&'static str, String)>>,
}

/// The choice of links, and their settings.
#[component]
pub(crate) fn LinksPanel(props: &LinksPanelProps) -> Html {
    let chosen_scope = use_state_eq(|| LinkScope::Everywhere);
    let chosen_sender = use_state_eq(|| None);
    let chosen_recipient = use_state_eq(|| None);
    let nodes = &props.nodes;
    let sender_port = port_of(nodes, *chosen_sender, 0);
    let recipient_port = port_of(nodes, *chosen_recipient, 1);
    let sender_select = use_select_synced_to(sender_port.to_string(), true);
    let recipient_select = use_select_synced_to(recipient_port.to_string(), true);

    let has_several_nodes = nodes.len() >= 2;
    let scope = if has_several_nodes {
        *chosen_scope
    } else {
        LinkScope::Everywhere
    };
    let scope_suffix = scope.command_suffix(sender_port, recipient_port);
    let fields = setting_fields(props, scope, &scope_suffix);

    html! {
        <>
            <p class="way">
                { scope_select(&chosen_scope, scope, has_several_nodes) }
                if scope.has_sender() {
                    { node_select(nodes, "way-from", "From", sender_select, sender_port, &chosen_sender) }
                }
                { scope.arrow() }
                if scope.has_recipient() {
                    { node_select(nodes, "way-to", "To", recipient_select, recipient_port, &chosen_recipient) }
                }
            </p>
            if scope.has_sender() && scope.has_recipient() { { link_actions(&props.dispatch, &scope_suffix) } }
            // The fields are created anew when other links are chosen.
            { renewed_with(&scope_suffix, fields) }
            { paragraph("note", "If several settings fit a link, the most specific applies: one way, then all from, then \
                all to, then everywhere.") }
        </>
    }
}

/// Returns the port of the chosen node. Before a choice, and after the chosen node has left, the node at `default_index` stands in.
fn port_of(nodes: &[Rc<NodeView>], chosen: Option<NodeId>, default_index: usize) -> u16 {
    let node = nodes.iter().find(|node| Some(node.id) == chosen);
    node.or(nodes.get(default_index))
        .map_or(0, |node| node.port)
}

/// The select for the scope. It shows `scope`, and stores a choice in `chosen_scope`.
fn scope_select(
    chosen_scope: &UseStateHandle<LinkScope>,
    scope: LinkScope,
    has_several_nodes: bool,
) -> Html {
    let on_scope = state_setter(chosen_scope).reform(|event: Event| {
        let (scope, _) = SCOPES[target_selected_index(&event)];
        scope
    });
    let scope_options = SCOPES.map(|(option, label)| {
        html! { <option selected={option == scope}>{ label }</option> }
    });

    html! {
        <label>
            <span class="unseen">{ "Links" }</span>
            <select id="fault-scope" onchange={on_scope} disabled={!has_several_nodes}>{ for scope_options }</select>
        </label>
    }
}

/// The select for the node at one end of the links. It shows the node with that `port`, and stores a choice in `chosen`.
fn node_select(
    nodes: &[Rc<NodeView>],
    id: &'static str,
    label: &'static str,
    select: NodeRef,
    port: u16,
    chosen: &UseStateHandle<Option<NodeId>>,
) -> Html {
    let ids: Vec<NodeId> = nodes.iter().map(|node| node.id).collect();
    let onchange = state_setter(chosen)
        .reform(move |event: Event| ids.get(target_selected_index(&event)).copied());
    let options = nodes.iter().map(|node| {
        html! {
            <option key={key_of(node.id)} value={node.port.to_string()} selected={node.port == port}>
                { &*node.name }
            </option>
        }
    });
    html! {
        <label>
            <span class="unseen">{ label }</span>
            <select {id} ref={select} {onchange}>{ for options }</select>
        </label>
    }
}

/// The buttons that act on the link or links between two nodes.
fn link_actions(dispatch: &Callback<Action>, scope_suffix: &str) -> Html {
    let action_buttons = LINK_ACTIONS.map(|(label, verb)| {
        let action = Action::Command(format!("{verb}{scope_suffix}"));
        html! { <button type="button" class="small" onclick={send_on_click(dispatch, action)}>{ label }</button> }
    });
    html! { <p class="variations">{ for action_buttons }</p> }
}

/// The fields for the settings of the links in a scope.
fn setting_fields(props: &LinksPanelProps, scope: LinkScope, scope_suffix: &str) -> Html {
    let dispatch = &props.dispatch;
    let is_everywhere = scope == LinkScope::Everywhere;
    let uses_city_latencies = props
        .settings
        .iter()
        .any(|(name, value)| *name == "latency" && value == "cities");

    html! {
        <div>
            <LossFields
                {dispatch}
                scope_suffix={scope_suffix.to_owned()}
                value={known_value_or(props, scope, "loss", "0%")}
            />
            <DuplicateSlider
                {dispatch}
                scope_suffix={scope_suffix.to_owned()}
                value={known_value_or(props, scope, "duplicate", "0%")}
            />
            <SettingSelect
                {dispatch}
                setting="latency"
                label="Latency"
                options={&LATENCIES[..]}
                scope_suffix={scope_suffix.to_owned()}
                value={known_value(props, scope, "latency")}
            />
            <LatencyField {dispatch} scope_suffix={scope_suffix.to_owned()} />
            if uses_city_latencies {
                { paragraph("note", format!("Between cities a message takes half the {CITIES_SOURCE}. \
                        A node's city is under One node.")) }
            }
            <SettingSelect
                {dispatch}
                setting="bandwidth"
                label="Bandwidth"
                options={&BANDWIDTHS[..]}
                scope_suffix={scope_suffix.to_owned()}
                value={is_everywhere.then(|| known_value_or(props, scope, "bandwidth", "off"))}
            />
            <SettingSelect
                {dispatch}
                setting="order"
                label="Order"
                options={&MESSAGE_ORDERINGS[..]}
                scope_suffix={scope_suffix.to_owned()}
                value={is_everywhere.then(|| known_value_or(props, scope, "order", "free"))}
            />
        </div>
    }
}

/// Returns the value of a setting in a scope. The panel knows only the values for all links, so any other scope gives `None`.
fn known_value(props: &LinksPanelProps, scope: LinkScope, name: &str) -> Option<String> {
    if scope != LinkScope::Everywhere {
        return None;
    }

    let setting = props.settings.iter().find(|(setting, _)| *setting == name);
    setting.map(|(_, value)| value.clone())
}

/// Returns the [`known_value`] of a setting, or else `default`.
fn known_value_or(props: &LinksPanelProps, scope: LinkScope, name: &str, default: &str) -> String {
    known_value(props, scope, name).unwrap_or_else(|| default.to_owned())
}

/// Returns the help text of a setting: its default, its bounds, and the effect of too little and too much.
fn explanation(setting: &str) -> &'static str {
    let entry = LINK_SETTINGS.iter().find(|(name, _)| *name == setting);
    entry.map_or("", |(_, explanation)| *explanation)
}

/// The [`explanation`] of a setting for screen readers.
fn screen_reader_explanation(setting: &str) -> Html {
    html! { <span id={format!("about-{setting}")} class="unseen">{ explanation(setting) }</span> }
}

#[derive(PartialEq, Properties)]
struct LinkFieldProps {
    dispatch: Callback<Action>,
    /// The end of the command, which names the links; empty for all links.
    scope_suffix: String,
    /// The setting's value for all links, or its default for fewer.
    #[prop_or_default]
    value: String,
}

/// Returns the share in a value such as `burst 10% 5`.
fn percent_in(value: &str) -> &str {
    value
        .split(' ')
        .find(|word| word.ends_with('%'))
        .unwrap_or("0%")
}

/// Returns the length of the bursts in a value such as `burst 10% 5`; empty without bursts.
fn burst_length_in(value: &str) -> &str {
    let mut words = value.split(' ').skip_while(|word| *word != "burst");
    words.nth(2).unwrap_or_default()
}

/// A slider from 0% to 100% for a setting that has this `value`.
fn percent_slider(
    setting: &'static str,
    label: &'static str,
    value: &str,
    input: &NodeRef,
    onchange: Callback<Event>,
) -> Html {
    let percent_text = percent_in(value);
    let percent = percent_text.trim_end_matches('%').parse::<f64>();
    html! {
        <>
            <label for={format!("share-{setting}")} title={explanation(setting)}>{ label }</label>
            <input
                ref={input}
                id={format!("share-{setting}")}
                type="range"
                min="0"
                max="100"
                step="5"
                {onchange}
                aria-valuetext={value.to_owned()}
                value={percent.unwrap_or(0.0).round().to_string()}
                title={explanation(setting)}
                aria-describedby={format!("about-{setting}")}
            />
            <output>{ percent_text.to_owned() }</output>
            { screen_reader_explanation(setting) }
        </>
    }
}

/// The fields for the share of lost messages, and whether they are lost in bursts. The share for all links is among the menu's sliders.
#[component]
fn LossFields(props: &LinkFieldProps) -> Html {
    let percent_input = use_node_ref();
    let burst_select = use_node_ref();
    let onchange = {
        let percent_input = percent_input.clone();
        let burst_select = burst_select.clone();
        let scope_suffix = props.scope_suffix.clone();
        let current_percent = percent_in(&props.value).trim_end_matches('%').to_owned();
        props.dispatch.reform(move |_: Event| {
            let percent = if scope_suffix.is_empty() {
                current_percent.clone()
            } else {
                field_value(&percent_input)
            };
            // If everything is lost, there are no bursts.
            let burst_length = Some(field_value(&burst_select))
                .filter(|burst_length| !burst_length.is_empty() && percent != "100");
            Action::Command(match burst_length {
                None => format!("loss {percent}%{scope_suffix}"),
                Some(burst_length) => format!("loss burst {percent}% {burst_length}{scope_suffix}"),
            })
        })
    };
    let burst_length = burst_length_in(&props.value);
    let is_listed = BURST_LENGTHS
        .iter()
        .any(|(value, _)| *value == burst_length);
    let options = BURST_LENGTHS.map(|(value, label)| {
        html! { <option {value} selected={value == burst_length}>{ label }</option> }
    });
    html! {
        <>
            if !props.scope_suffix.is_empty() {
                <div class="fault">
                    { percent_slider("loss", "Messages lost", &props.value, &percent_input, onchange.clone()) }
                </div>
            }
            <div
                class="fault"
            >
                <label for="bursts">{ "Losses come" }</label>
                <select id="bursts" ref={burst_select} {onchange}>
                    { for options }
                    if !is_listed {
                        <option value={burst_length.to_owned()} selected=true>
                            { format!("in bursts of {burst_length}") }
                        </option>
                    }
                </select>
            </div>
        </>
    }
}

/// The slider for the share of duplicated messages.
#[component]
fn DuplicateSlider(props: &LinkFieldProps) -> Html {
    let scope_suffix = props.scope_suffix.clone();
    let onchange = props.dispatch.reform(move |event: Event| {
        Action::Command(format!("duplicate {}%{scope_suffix}", target_value(&event)))
    });
    let input = use_node_ref();
    html! { <div class="fault">{ percent_slider("duplicate", "Duplicates", &props.value, &input, onchange) }</div> }
}

#[derive(PartialEq, Properties)]
struct SettingSelectProps {
    dispatch: Callback<Action>,
    setting: &'static str,
    label: &'static str,
    options: &'static [(&'static str, &'static str)],
    scope_suffix: String,
    /// The setting's current value; `None` selects nothing.
    value: Option<String>,
}

/// A select that sets a setting to the chosen option.
#[component]
fn SettingSelect(props: &SettingSelectProps) -> Html {
    let setting = props.setting;
    let scope_suffix = props.scope_suffix.clone();
    let onchange = send_if_some(&props.dispatch, move |event: Event| {
        let value = target_value(&event);
        (!value.is_empty()).then(|| Action::Command(format!("{setting} {value}{scope_suffix}")))
    });
    let current_value = props.value.clone().unwrap_or_default();
    let is_listed = props
        .options
        .iter()
        .any(|(value, _)| *value == current_value);
    let select = use_select_synced_to(current_value.clone(), is_listed);
    let options = props.options.iter().map(|(value, label)| {
        html! { <option value={*value} selected={*value == current_value}>{ *label }</option> }
    });
    let unlisted_label = props.value.clone().unwrap_or_else(|| "choose…".to_owned());
    html! {
        <div class="fault">
            <label for={setting} title={explanation(setting)}>{ props.label }</label>
            <select
                id={setting}
                ref={select}
                {onchange}
                title={explanation(setting)}
                aria-describedby={format!("about-{setting}")}
            >
                if !is_listed { <option value="" selected=true>{ unlisted_label }</option> }
                { for options }
            </select>
            { screen_reader_explanation(setting) }
        </div>
    }
}

/// The text field for a latency in the command language.
#[component]
fn LatencyField(props: &LinkFieldProps) -> Html {
    let input = use_node_ref();
    let field = input.clone();
    let scope_suffix = props.scope_suffix.clone();
    let onsubmit = send_if_some(&props.dispatch, move |event: SubmitEvent| {
        event.prevent_default();
        let text = field_value(&field);
        let text = text.trim();
        (!text.is_empty()).then(|| Action::Command(format!("latency {text}{scope_suffix}")))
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
