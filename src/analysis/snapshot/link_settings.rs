//! The settings that apply to links.

use crate::network::Latency;
use crate::network::Loss;
use crate::network::{LinkSelector, LinkSetting, Links};

/// All settings of links, the most specific first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LinkSettings(Vec<(LinkSelector, LinkSetting)>);

impl LinkSettings {
    pub(super) fn of(links: &Links) -> Self {
        let general = links
            .general()
            .map(|setting| (LinkSelector::Everywhere, setting));
        Self(links.special().chain(general).collect())
    }

    /// Returns the setting with that verb which applies to some links. Single ones among them may have their own.
    pub(crate) fn on(&self, links: LinkSelector, verb: &str) -> &LinkSetting {
        let covers = |other: LinkSelector| match (other, links) {
            (LinkSelector::Everywhere, _) => true,
            (LinkSelector::From(node), LinkSelector::Link(from, _)) => node == from,
            (LinkSelector::To(node), LinkSelector::Link(_, to)) => node == to,
            _ => other == links,
        };
        let mut fitting = self.0.iter().filter(|(other, _)| covers(*other));
        let found = fitting.find(|(_, setting)| setting.verb() == verb);
        &found.expect("BUG: all links have every setting").1
    }

    pub(crate) fn loss(&self, links: LinkSelector) -> Loss {
        match self.on(links, "loss") {
            LinkSetting::Loss(Some(loss)) => *loss,
            other => unreachable!("BUG: {other} is no loss"),
        }
    }

    pub(crate) fn latency(&self, links: LinkSelector) -> &Latency {
        match self.on(links, "latency") {
            LinkSetting::Latency(Some(latency)) => latency,
            other => unreachable!("BUG: {other} is no latency"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::message::NodeId;
    use crate::test_support::played;

    #[test]
    fn the_most_specific_setting_applies() {
        let run = played(
            "new 3\nloss 5%\nloss 10% to 8002\nloss 20% from 8001\nloss 30% 8001 -> 8003\nduplicate 40% to 8001",
        );
        let settings = LinkSettings::of(&run.network().links);
        let [a, b, c] = [8001, 8002, 8003].map(NodeId);
        for (links, loss) in [
            (LinkSelector::Everywhere, "loss 5%"),
            (LinkSelector::To(a), "loss 5%"),
            (LinkSelector::To(b), "loss 10%"),
            (LinkSelector::From(a), "loss 20%"),
            (LinkSelector::Link(c, b), "loss 10%"),
            (LinkSelector::Link(a, b), "loss 20%"),
            (LinkSelector::Link(a, c), "loss 30%"),
            (LinkSelector::Link(c, a), "loss 5%"),
        ] {
            assert_eq!(settings.on(links, "loss").to_string(), loss, "{links:?}");
        }
    }
}
