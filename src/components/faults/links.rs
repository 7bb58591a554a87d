//! The settings of links: of all links, of one link or both links between two nodes, or of all links from or to a node.

use std::rc::Rc;

use web_sys::SubmitEvent;
use yew::prelude::*;

use super::command_select::{CommandOption, CommandSelect};
use crate::analysis::snapshot::{LinkSettings, NodeView};
use crate::base::ratio::Ratio;
use crate::base::time::Span;
use crate::command;
use crate::command::parse::grammar::LINK_SETTINGS;
use crate::command::{
    Bandwidth, CITIES_SOURCE, Command, Latency, LinkRef, LinkSelector, LinkSetting, Loss, Order,
    QUEUE_USUAL, Scope,
};
use crate::components::widgets::controls::{paragraph, send_on_click};
use crate::components::widgets::handlers::{
    field_value, send_if_some, state_setter, target_selected_index, target_value,
    use_select_synced_to,
};
use crate::components::widgets::keys::{key_of, renewed_with};
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::command_bar::action::BarAction;

const fn millis(millis: u64) -> Span {
    Span::from_millis(millis)
}

const LATENCIES: [(Latency, &str); 9] = [
    (Latency::Constant(Span::ZERO), "none"),
    (Latency::Constant(millis(100)), "100 ms, always"),
    (
        Latency::Uniform {
            min: millis(20),
            max: millis(200),
        },
        "20 to 200 ms, all equally likely",
    ),
    (
        Latency::Normal {
            mean: millis(100),
            sd: millis(30),
        },
        "about 100 ms, more or less",
    ),
    (
        Latency::Exponential { mean: millis(100) },
        "often short, sometimes long",
    ),
    (
        Latency::Lognormal {
            median: millis(80),
            p99: millis(500),
        },
        "like the internet: 80 ms, 1 in 100 over 500 ms",
    ),
    (Latency::Cities, "between ten real cities, as measured"),
    (Latency::Regions, "between the largest cities, by distance"),
    (Latency::Constant(millis(1_000)), "1 second, always"),
];

/// The mean lengths of bursts of losses to choose from.
const BURST_LENGTHS: [u32; 3] = [3, 10, 50];

const fn limited(rate: u64, queue: u32) -> Bandwidth {
    Bandwidth::Limited { rate, queue }
}

const BANDWIDTHS: [(Bandwidth, &str); 6] = [
    (Bandwidth::Unlimited, "unlimited"),
    (limited(1_000_000, QUEUE_USUAL), "1 MB/s"),
    (limited(64_000, QUEUE_USUAL), "64 kB/s"),
    (limited(8_000, QUEUE_USUAL), "8 kB/s"),
    (limited(1_000, QUEUE_USUAL), "1 kB/s"),
    (limited(1_000, 3), "1 kB/s, queue of 3 messages"),
];

const ORDERS: [(Order, &str); 2] = [
    (Order::Free, "messages can overtake each other"),
    (Order::Kept, "messages keep their order"),
];

/// What a field shows if the two ways of a link have different values.
const MIXED: &str = "mixed";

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
    /// Returns the links, given the two chosen nodes: first those that a command names, then the way back if it includes that.
    fn selectors(self, from: NodeId, to: NodeId) -> Vec<LinkSelector> {
        match self {
            Self::Everywhere => vec![LinkSelector::Everywhere],
            Self::OneWay => vec![LinkSelector::Link(from, to)],
            Self::BothWays => vec![LinkSelector::Link(from, to), LinkSelector::Link(to, from)],
            Self::AllFrom => vec![LinkSelector::From(from)],
            Self::AllTo => vec![LinkSelector::To(to)],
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
    pub settings: Rc<LinkSettings>,
}

/// The choice of links, and their settings.
#[component]
pub(crate) fn LinksPanel(props: &LinksPanelProps) -> Html {
    let chosen_scope = use_state_eq(|| LinkScope::Everywhere);
    let chosen_sender = use_state_eq(|| None);
    let chosen_recipient = use_state_eq(|| None);
    let nodes = &props.nodes;
    let sender_port = port_of(nodes, *chosen_sender, 0);
    let has_several_nodes = nodes.len() >= 2;
    let scope = if has_several_nodes {
        *chosen_scope
    } else {
        LinkScope::Everywhere
    };
    // A node has no link to itself.
    let mut recipients = nodes.clone();
    recipients.retain(|node| !scope.has_sender() || node.port != sender_port);
    let recipient_port = port_of(
        &recipients,
        *chosen_recipient,
        usize::from(!scope.has_sender()),
    );
    let sender_select = use_select_synced_to(sender_port.to_string());
    let recipient_select = use_select_synced_to(recipient_port.to_string());

    let [from, to] = [sender_port, recipient_port].map(|port| NodeId(port.into()));
    let links = ChosenLinks {
        dispatch: props.dispatch.clone(),
        settings: Rc::clone(&props.settings),
        selectors: scope.selectors(from, to),
    };

    html! {
        <>
            <p class="way">
                { scope_select(&chosen_scope, scope, has_several_nodes) }
                if scope.has_sender() {
                    { node_select(nodes, "way-from", "From", sender_select, sender_port, &chosen_sender) }
                }
                { scope.arrow() }
                if scope.has_recipient() {
                    { node_select(&recipients, "way-to", "To", recipient_select, recipient_port, &chosen_recipient) }
                }
            </p>
            if let Scope::Link(link) = links.scope() { { link_actions(&props.dispatch, &link) } }
            // The fields are created anew when other links are chosen.
            { renewed_with(&links.scope().on_links(), setting_fields(&links)) }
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
fn link_actions(dispatch: &Callback<Action>, link: &LinkRef) -> Html {
    let actions = [
        ("Cut", Command::Cut(link.clone())),
        ("Heal", Command::Heal(Some(link.clone()))),
        ("Hold", Command::Hold(link.clone())),
        ("Release", Command::Release(link.clone())),
    ];
    let buttons = actions.map(|(label, command)| {
        html! {
            <button type="button" class="small" onclick={send_on_click(dispatch, Action::from(command))}>
                { label }
            </button>
        }
    });
    html! { <p class="variations">{ for buttons }</p> }
}

/// The links that the fields are about.
#[derive(Clone, PartialEq, Properties)]
struct ChosenLinks {
    dispatch: Callback<Action>,
    settings: Rc<LinkSettings>,
    selectors: Vec<LinkSelector>,
}

impl ChosenLinks {
    fn scope(&self) -> Scope {
        let mut scope = Scope::of(self.selectors[0], |id| {
            command::NodeRef::Port(id.port().unwrap_or_default())
        });
        if let Scope::Link(link) = &mut scope {
            link.both_ways = self.selectors.len() > 1;
        }
        scope
    }

    fn command(&self, setting: LinkSetting) -> Command {
        Command::Links(setting, self.scope())
    }

    /// Returns their setting with that verb; `None` if the two ways differ.
    fn setting(&self, verb: &str) -> Option<&LinkSetting> {
        let mut ways = self
            .selectors
            .iter()
            .map(|links| self.settings.on(*links, verb));
        ways.next()
            .filter(|first| ways.all(|other| other == *first))
    }

    fn value(&self, verb: &str) -> String {
        self.setting(verb)
            .map_or(MIXED.to_owned(), |setting| setting.value().to_string())
    }

    fn select(
        &self,
        verb: &'static str,
        label: &'static str,
        choices: &[(LinkSetting, &'static str)],
    ) -> Html {
        let options = Vec::from_iter(choices.iter().map(|(setting, label)| CommandOption {
            value: setting.value().to_string(),
            label,
            command: self.command(setting.clone()),
        }));
        html! {
            <CommandSelect
                dispatch={&self.dispatch}
                id={verb}
                {label}
                {options}
                value={self.value(verb)}
                explanation={explanation(verb)}
            />
        }
    }

    /// A slider from 0% to 100% for the share in a setting.
    fn slider(
        &self,
        verb: &'static str,
        label: &'static str,
        setting_with: impl Fn(Ratio) -> LinkSetting + 'static,
    ) -> Html {
        let share_of = |setting: &LinkSetting| match setting {
            LinkSetting::Loss(loss) => loss.map(Loss::share),
            LinkSetting::Duplicate(share) => *share,
            _ => None,
        };
        let share = self.setting(verb).and_then(share_of);
        // A slider that stood at 0 for another share could not be moved to 0.
        let ways = self.selectors.iter();
        let most = ways
            .filter_map(|links| share_of(self.settings.on(*links, verb)))
            .max();
        let percent = most.unwrap_or_default().ppm().div_ceil(50_000) * 5;
        let links = self.clone();
        let onchange = self.dispatch.reform(move |event: Event| {
            let percent = target_value(&event).parse().unwrap_or_default();
            links.command(setting_with(Ratio::percent(percent))).into()
        });
        html! {
            <div class="fault">
                <label for={format!("share-{verb}")} title={explanation(verb)}>{ label }</label>
                <input
                    id={format!("share-{verb}")}
                    type="range"
                    min="0"
                    max="100"
                    step="5"
                    {onchange}
                    aria-valuetext={self.value(verb)}
                    value={percent.to_string()}
                    title={explanation(verb)}
                    aria-describedby={format!("about-{verb}")}
                />
                <output>{ share.map_or(MIXED.to_owned(), |share| share.to_string()) }</output>
                <span id={format!("about-{verb}")} class="unseen">{ explanation(verb) }</span>
            </div>
        }
    }
}

/// The fields for the settings of some links. The share of losses on all links is among the menu's sliders.
fn setting_fields(links: &ChosenLinks) -> Html {
    let loss = links.settings.loss(links.selectors[0]);
    let latencies = LATENCIES.map(|(latency, label)| (LinkSetting::Latency(Some(latency)), label));
    let bandwidths =
        BANDWIDTHS.map(|(bandwidth, label)| (LinkSetting::Bandwidth(Some(bandwidth)), label));
    let orders = ORDERS.map(|(order, label)| (LinkSetting::Order(Some(order)), label));

    html! {
        <div>
            if links.selectors != [LinkSelector::Everywhere] {
                { links.slider("loss", "Messages lost", move |share| LinkSetting::Loss(Some(loss.with_share(share)))) }
            }
            <BurstSelect
                ..links.clone()
            />
            { links.slider("duplicate", "Duplicates", |share| LinkSetting::Duplicate(Some(share))) }
            { links.select("latency", "Latency", &latencies) }
            <LatencyField ..links.clone() />
            if *links.settings.latency(LinkSelector::Everywhere) == Latency::Cities {
                { paragraph("note", format!("Between cities a message takes half the {CITIES_SOURCE}. \
                        A node's city is under One node.")) }
            }
            { links.select("bandwidth", "Bandwidth", &bandwidths) }
            { links.select("order", "Order", &orders) }
        </div>
    }
}

/// Returns the help text of a setting: its default, its bounds, and the effect of too little and too much.
fn explanation(verb: &str) -> &'static str {
    let entry = LINK_SETTINGS.iter().find(|(name, _)| *name == verb);
    entry.map_or("", |(_, explanation)| *explanation)
}

/// The select for whether messages are lost one by one or in bursts.
#[component]
fn BurstSelect(links: &ChosenLinks) -> Html {
    let loss = links.settings.loss(links.selectors[0]);
    let current = match loss {
        Loss::Each(_) => None,
        Loss::Burst { length, .. } => Some(length),
    };
    let value_of =
        |length: Option<u32>| length.map(|length| length.to_string()).unwrap_or_default();
    let select = use_select_synced_to(value_of(current));
    let loss_in = move |length: Option<u32>| match length {
        Some(length) => Loss::burst(loss.share(), length),
        None => Ok(Loss::Each(loss.share())),
    };
    let chosen = links.clone();
    let onchange = send_if_some(&links.dispatch, move |event: Event| {
        let wanted = loss_in(target_value(&event).parse().ok()).ok()?;
        Some(chosen.command(LinkSetting::Loss(Some(wanted))).into())
    });
    let unlisted = current.filter(|length| !BURST_LENGTHS.contains(length));
    let bursts = BURST_LENGTHS.into_iter().chain(unlisted).map(Some);
    let options = [None].into_iter().chain(bursts).map(|length| {
        let label = length.map_or("one by one".to_owned(), |length| {
            format!("in bursts of {length}")
        });
        let why_not = loss_in(length).err();
        let disabled = why_not.is_some();
        html! {
            <option value={value_of(length)} selected={length == current} {disabled} title={why_not}>{ label }</option>
        }
    });

    html! {
        <div class="fault">
            <label for="bursts">{ "Losses come" }</label>
            <select id="bursts" ref={select} {onchange}>{ for options }</select>
        </div>
    }
}

/// The text field for a latency in the command language.
#[component]
fn LatencyField(links: &ChosenLinks) -> Html {
    let input = use_node_ref();
    let field = input.clone();
    let scope = links.scope();
    let onsubmit = send_if_some(&links.dispatch, move |event: SubmitEvent| {
        event.prevent_default();
        let text = field_value(&field);
        let text = text.trim();
        let line = format!("latency {text}{scope}");
        (!text.is_empty()).then_some(Action::Bar(BarAction::Enter(line)))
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
