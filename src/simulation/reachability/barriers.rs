//! What keeps messages from crossing a link.

use crate::message::NodeId;
use crate::network::{Flight, LinkSelector, LinkSetting, Loss, Ratio};
use crate::simulation::{Simulation, Status};

/// What keeps messages from crossing a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Barrier {
    Cut,
    Hold(NodeId, NodeId),
    /// The message with this number is held.
    HeldMessage(u64),
    /// These links lose every message.
    Loss(LinkSelector),
}

impl Simulation {
    /// Returns whether messages on a link can arrive at all.
    pub(crate) fn can_cross(&self, from: NodeId, to: NodeId) -> bool {
        !self.network.links.is_cut(from, to)
            && !self.network.is_holding(from, to)
            && !self.loses_all(from, to)
    }

    fn loses_all(&self, from: NodeId, to: NodeId) -> bool {
        self.network.links.ways(from, to).0 == Loss::Each(Ratio::ALL)
    }

    /// Returns what closes a link, if it is closed.
    pub(crate) fn barrier(&self, from: NodeId, to: NodeId) -> Option<Barrier> {
        if self.network.links.is_cut(from, to) {
            Some(Barrier::Cut)
        } else if self.network.is_holding(from, to) {
            Some(Barrier::Hold(from, to))
        } else {
            self.loses_all(from, to)
                .then(|| Barrier::Loss(self.lossy_links(from, to)))
        }
    }

    /// Returns the links of the most specific setting that makes a link lose messages.
    pub(crate) fn lossy_links(&self, from: NodeId, to: NodeId) -> LinkSelector {
        let specific = [
            LinkSelector::Link(from, to),
            LinkSelector::From(from),
            LinkSelector::To(to),
        ];
        let has_loss = |links: &LinkSelector| self.links_with_own_loss().any(|own| own == *links);
        specific
            .into_iter()
            .find(has_loss)
            .unwrap_or(LinkSelector::Everywhere)
    }

    /// Returns the links for which a setting says that all messages are lost.
    pub(crate) fn closed_by_loss(&self) -> impl Iterator<Item = LinkSelector> {
        let is_total =
            |setting: &LinkSetting| *setting == LinkSetting::Loss(Some(Loss::Each(Ratio::ALL)));
        let special = self
            .network
            .links
            .special()
            .filter(move |(_, setting)| is_total(setting));
        // No setting names these two nodes, so they have the loss of the whole room.
        let everywhere = self
            .loses_all(NodeId(0), NodeId(0))
            .then_some(LinkSelector::Everywhere);
        special.map(|(links, _)| links).chain(everywhere)
    }

    fn links_with_own_loss(&self) -> impl Iterator<Item = LinkSelector> {
        let settings = self.network.links.special();
        settings.filter_map(|(links, setting)| {
            matches!(setting, LinkSetting::Loss(Some(_))).then_some(links)
        })
    }

    /// Returns whether a message in flight may arrive at its port as things are.
    pub(super) fn arrives(&self, flight: &Flight) -> bool {
        // Its loss was drawn when it was sent, perhaps under other settings.
        let has_same_settings = self.schedules.all().is_empty()
            && self
                .commands
                .last()
                .is_some_and(|given| given.moment.at < flight.sent_at);
        let is_doomed = |from| {
            self.network.links.is_cut(from, flight.to)
                || has_same_settings && self.loses_all(from, flight.to)
        };

        flight.waits() || !(flight.is_held() || flight.from.is_some_and(is_doomed))
    }

    /// Returns the messages in flight that a running node may get as things are.
    pub(crate) fn arriving(&self) -> impl Iterator<Item = &Flight> {
        let is_up = |id| {
            self.members
                .get(id)
                .is_some_and(|member| member.status == Status::Up)
        };
        self.network
            .flights_unsorted()
            .filter(move |flight| is_up(flight.to) && self.arrives(flight))
    }

    /// Returns for each node, by index, an earlier node whose links are open and closed like its own, or else itself.
    pub(super) fn alike_in_barriers(&self) -> Vec<usize> {
        let network = &self.network;
        let links = &self.network.links;
        let cuts =
            || std::iter::once(&links.cuts).chain(links.layers().iter().map(|(_, layer)| layer));

        let mut singled_out: Vec<(NodeId, NodeId)> = network.holds().to_vec();
        singled_out.extend(network.held_by().iter().map(|&(_, from, to)| (from, to)));
        singled_out.extend(cuts().flat_map(|cuts| cuts.ways().iter().copied()));
        singled_out.extend(self.links_with_own_loss().filter_map(|links| match links {
            LinkSelector::Link(from, to) => Some((from, to)),
            LinkSelector::From(node) | LinkSelector::To(node) => Some((node, node)),
            LinkSelector::Everywhere => None,
        }));
        let mut is_special = vec![false; self.members.len()];
        for at in singled_out
            .into_iter()
            .flat_map(<[NodeId; 2]>::from)
            .filter_map(|id| self.members.place(id))
        {
            is_special[at] = true;
        }

        let ids = self.members.ids();
        let are_alike = |a, b| {
            cuts().all(|cuts| {
                cuts.group(a) == cuts.group(b) && cuts.is_isolated(a) == cuts.is_isolated(b)
            })
        };
        let mut alike: Vec<usize> = (0..ids.len()).collect();
        let mut firsts: Vec<usize> = Vec::new();
        for at in (0..ids.len()).filter(|at| !is_special[*at]) {
            match firsts.iter().find(|first| are_alike(ids[**first], ids[at])) {
                Some(first) => alike[at] = *first,
                None => firsts.push(at),
            }
        }
        alike
    }
}
