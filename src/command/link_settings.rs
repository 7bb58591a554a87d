//! Link settings: their words in a line, and their descriptions.

use std::fmt;

use super::{LinkRef, NodeRef, Scope};
use crate::message::NodeId;
use crate::network::LinkSelector;
use crate::network::{Bandwidth, CITIES_SOURCE, Latency, LinkSetting, Loss, Order};

impl fmt::Display for LinkSetting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.verb(), self.value())
    }
}

impl LinkSetting {
    /// Returns the verb of its command.
    pub(crate) fn verb(&self) -> &'static str {
        words(self).0
    }

    /// Returns its value as its command writes it.
    pub(crate) fn value(&self) -> &dyn fmt::Display {
        words(self).1.unwrap_or(&"default")
    }

    /// Returns the setting that removes this one.
    pub(crate) fn removal(&self) -> Self {
        match self {
            Self::Loss(_) => Self::Loss(None),
            Self::Duplicate(_) => Self::Duplicate(None),
            Self::Latency(_) => Self::Latency(None),
            Self::Bandwidth(_) => Self::Bandwidth(None),
            Self::Order(_) => Self::Order(None),
        }
    }

    /// Returns whether it removes a setting, so that the default applies again.
    pub(crate) fn is_default(&self) -> bool {
        words(self).1.is_none()
    }
}

/// Returns the verb of the setting, and its value unless that is the default.
fn words(setting: &LinkSetting) -> (&'static str, Option<&dyn fmt::Display>) {
    fn value<T: fmt::Display>(value: &Option<T>) -> Option<&dyn fmt::Display> {
        value.as_ref().map(|value| value as &dyn fmt::Display)
    }
    match setting {
        LinkSetting::Loss(loss) => ("loss", value(loss)),
        LinkSetting::Duplicate(share) => ("duplicate", value(share)),
        LinkSetting::Latency(latency) => ("latency", value(latency)),
        LinkSetting::Bandwidth(bandwidth) => ("bandwidth", value(bandwidth)),
        LinkSetting::Order(order) => ("order", value(order)),
    }
}

impl Scope {
    /// Returns the scope of some links, given what to call their nodes.
    pub(crate) fn of(links: LinkSelector, called: impl Fn(NodeId) -> NodeRef) -> Self {
        match links {
            LinkSelector::Everywhere => Self::Everywhere,
            LinkSelector::To(to) => Self::To(called(to)),
            LinkSelector::From(from) => Self::From(called(from)),
            LinkSelector::Link(from, to) => Self::Link(LinkRef::one_way(called(from), called(to))),
        }
    }

    /// Returns its links in words, like `on every link to ada`.
    pub(crate) fn on_links(&self) -> String {
        match self {
            Self::Everywhere => "on every link".to_owned(),
            Self::To(node) => format!("on every link to {node}"),
            Self::From(node) => format!("on every link from {node}"),
            Self::Link(link) if link.both_ways => {
                format!("on the links between {} and {}", link.from, link.to)
            }
            Self::Link(link) => format!("on the link from {} to {}", link.from, link.to),
        }
    }
}

/// Describes the effect of a link setting.
pub(super) fn meaning(setting: &LinkSetting, scope: &Scope) -> String {
    let on = scope.on_links();
    match setting {
        LinkSetting::Loss(Some(loss)) => match loss {
            Loss::Each(share) => format!("loses {share} of the messages {on}"),
            Loss::Burst { share, length } => {
                format!("loses {share} of the messages {on}, in bursts of about {length}")
            }
        },
        LinkSetting::Duplicate(Some(share)) => {
            format!("makes a second copy of {share} of the messages {on}")
        }
        LinkSetting::Latency(Some(latency)) => latency_meaning(latency, &on),
        LinkSetting::Bandwidth(Some(Bandwidth::Unlimited)) => {
            format!("sets no limit to the bandwidth {on}")
        }
        LinkSetting::Bandwidth(Some(Bandwidth::Limited { rate, queue })) => {
            let rate = Bandwidth::write_rate(*rate);
            format!(
                "limits the bandwidth to {rate} {on}; up to {queue} messages wait in line, and more are dropped"
            )
        }
        LinkSetting::Order(Some(Order::Free)) => {
            format!("lets messages overtake each other {on}")
        }
        LinkSetting::Order(Some(Order::Kept)) => {
            format!("keeps messages in order {on}")
        }
        LinkSetting::Loss(None)
        | LinkSetting::Duplicate(None)
        | LinkSetting::Latency(None)
        | LinkSetting::Bandwidth(None)
        | LinkSetting::Order(None) => match scope {
            Scope::Everywhere => format!("sets {} back to its default", setting.verb()),
            Scope::To(_) | Scope::From(_) | Scope::Link(_) => {
                format!("undoes the {} setting {on}", setting.verb())
            }
        },
    }
}

fn latency_meaning(latency: &Latency, on: &str) -> String {
    match latency {
        Latency::Constant(span) => format!("delays messages by {span} {on}"),
        Latency::Uniform { min, max } => format!("delays messages by {min} to {max} {on}"),
        Latency::Normal { mean, sd } => {
            format!("delays messages by about {mean}, two in three within {sd} of it, {on}")
        }
        Latency::Exponential { mean } => {
            format!("delays messages by {mean} on average, most by less and some by far more, {on}")
        }
        Latency::Lognormal { median, p99 } => format!(
            "delays half the messages by less than {median}, and one in a hundred by more than {p99}, {on}"
        ),
        Latency::Empirical(quantiles) => {
            let entries = quantiles.entries();
            let [first, last] = [entries[0].1, entries[entries.len() - 1].1];
            format!("delays messages by {first} to {last}, as the table of quantiles says, {on}")
        }
        Latency::Regions => {
            format!("delays messages by the distance between large cities, {on}")
        }
        Latency::Cities => {
            format!("delays messages by half the {CITIES_SOURCE}, {on}")
        }
    }
}
