//! The nodes from which a piece of news can start, and how each node passes it on. Nodes are given by index, in order of creation.

use super::barriers::Barrier;
use crate::base::time::SimTime;
use crate::message::{Message, NodeId, Packet};
use crate::network::Flight;
use crate::protocol::settings::FORWARD;
use crate::protocol::{Dissemination, Retransmission, Routes};
use crate::simulation::{NodeEntry, Simulation, Status};

/// The rounds, each with the trip of a message, for which a user's protocol may keep news without showing it in its table.
const HIDDEN_ROUNDS: u64 = 8;

/// The sources of a piece of news.
pub(crate) struct Tellers {
    /// The nodes that tell it, running or not. Its origin comes first, so that a remedy names it.
    pub(super) nodes: Vec<usize>,
    /// The nodes for which a copy is under way, each with what holds that copy.
    pub(super) copies: Vec<(usize, Option<Barrier>)>,
    /// How each node passes it on.
    pub(super) routes: Vec<Routes>,
}

impl Tellers {
    /// Returns these nodes as the tellers of news that everyone passes on.
    pub(crate) fn these(run: &Simulation, nodes: Vec<usize>) -> Self {
        let routes = run.fresh_dissemination().routes(&run.choice);
        Self {
            nodes,
            copies: Vec::new(),
            routes: vec![routes; run.members.len()],
        }
    }

    /// Returns the same nodes as tellers of news that crosses a link only if messages pass in both directions.
    pub(crate) fn only_when_asked(&self) -> Self {
        Self {
            nodes: self.nodes.clone(),
            copies: self.copies.clone(),
            routes: vec![Routes::COMPARE; self.routes.len()],
        }
    }

    /// Returns all nodes that know an origin's newest favourite, as if none ever stopped telling it.
    pub(crate) fn knowing(run: &Simulation, origin: NodeId) -> Self {
        let ids = run.members.ids();
        let others =
            (0..ids.len()).filter(|at| ids[*at] != origin && run.holds_newest(ids[*at], origin));
        let nodes = run
            .members
            .place(origin)
            .into_iter()
            .chain(others)
            .collect();

        let newest = run.favourite_of(origin);
        let is_it = |message: &Message| {
            message.origin == origin && Some((message.book, message.version)) == newest
        };
        Self::these(run, nodes).with_copies(run, Some(origin), &is_it)
    }

    /// Returns the nodes that still tell an origin's newest favourite, by the word of their protocol.
    pub(crate) fn active(run: &Simulation, origin: NodeId) -> Self {
        let mut tellers = Self::knowing(run, origin);
        let routes = &mut tellers.routes;
        if !run.forwards_news() {
            let others = routes
                .iter_mut()
                .zip(run.members.ids())
                .filter(|(_, id)| **id != origin);
            others.for_each(|(routes, _)| *routes = Routes::NONE);
        }

        tellers.nodes.retain(|&at| {
            match run.retransmission(run.member(run.members.ids()[at]), origin) {
                Retransmission::By(own) => {
                    routes[at] = own;
                    true
                }
                Retransmission::IfThereIsRoom => true,
                Retransmission::IfHeardAgain => false,
                Retransmission::Never => {
                    routes[at] = Routes::NONE;
                    false
                }
            }
        });
        tellers
    }

    /// Adds the copies in flight, and those that an exchange under way may bring.
    pub(crate) fn with_copies(
        mut self,
        run: &Simulation,
        origin: Option<NodeId>,
        is_it: &dyn Fn(&Message) -> bool,
    ) -> Self {
        let members = &run.members;
        let mut may_know =
            Vec::from_iter(members.values().map(|member| member.status == Status::Dead));
        for at in &self.nodes {
            may_know[*at] = true;
        }
        // A packet of a user's own making may carry anything that its sender knew.
        let may_carry = |flight: &&Flight| {
            let is_from_teller = || {
                flight
                    .from
                    .and_then(|from| members.place(from))
                    .is_none_or(|at| may_know[at])
            };
            flight.packet.rumors().iter().any(is_it)
                || matches!(flight.packet, Packet::Custom(..)) && is_from_teller()
        };

        for flight in run.network.flights_unsorted().filter(may_carry) {
            let Some(to) = members
                .place(flight.to)
                .filter(|_| run.member(flight.to).status != Status::Dead)
            else {
                continue;
            };
            if run.arrives(flight) {
                self.copies.push((to, None));
            } else if flight.is_held() {
                let of_link = flight.from.and_then(|from| run.barrier(from, flight.to));
                self.copies
                    .push((to, of_link.or(Some(Barrier::HeldMessage(flight.number)))));
            }
        }

        let requests = run
            .arriving()
            .filter(|flight| run.may_trigger_resend(flight, origin));
        let ends = requests.flat_map(|flight| flight.from.into_iter().chain([flight.to]));
        let fetching = run.ids_where(|member| {
            member.status == Status::Up && member.node.dissemination().is_fetching(origin)
        });
        // An introducer may hand over its books, even those that it no longer tells.
        let welcomed = run.hopeful_joins().filter(|join| {
            let is_known = members
                .place(join.introducer)
                .is_some_and(|at| may_know[at]);
            is_known && run.can_cross(join.introducer, join.newcomer)
        });
        self.copies.extend(
            ends.chain(fetching)
                .chain(welcomed.map(|join| join.newcomer))
                .filter_map(|id| Some((members.place(id)?, None))),
        );
        self
    }
}

impl Simulation {
    /// Returns the state with which a node begins. That of a dead node may belong to an earlier protocol.
    fn fresh_dissemination(&self) -> Dissemination {
        Dissemination::new(self.choice.numbers().0)
    }

    /// Returns whether nodes pass on the news of others.
    pub(crate) fn forwards_news(&self) -> bool {
        self.fresh_dissemination().forwards() && !self.is_switched_off(FORWARD)
    }

    /// Returns what a node will still do with a favourite that it knows; a dead one, after a restart.
    pub(crate) fn retransmission(&self, member: &NodeEntry, origin: NodeId) -> Retransmission {
        let node = &member.node;
        if self.choice.about().rides_along && node.membership().is_idle(&self.choice) {
            return Retransmission::Never;
        }

        let is_dead = member.status == Status::Dead;
        if node.id() == origin
            && (is_dead || node.is_about_to_start())
            && self.choice.about().tells_favourites
        {
            return Retransmission::By(self.fresh_dissemination().routes(&self.choice));
        }

        let fresh = is_dead.then(|| self.fresh_dissemination());
        fresh
            .as_ref()
            .unwrap_or(node.dissemination())
            .retransmission(origin, self.circumstances(member))
    }

    /// Returns whether a message may make one of its ends send the other a favourite of this origin, or of any if none is given.
    pub(super) fn may_trigger_resend(&self, flight: &Flight, origin: Option<NodeId>) -> bool {
        let node = &self.member(flight.to).node;
        node.dissemination()
            .may_trigger_resend(&flight.packet, origin)
            || node.membership().may_trigger_resend(&flight.packet, origin)
    }

    /// Returns whether a user's protocol may have news that its table does not show yet, as in an inbox that a timer empties.
    pub(crate) fn may_hide_news(&self) -> bool {
        let commanded = self
            .commands
            .last()
            .map_or(SimTime::ZERO, |given| given.moment.at);
        let round = || self.round() + self.network.links.latency().usual_most();
        self.choice.about().is_custom
            && commanded > SimTime::ZERO
            && self.now().since(commanded).as_micros() < HIDDEN_ROUNDS * round().as_micros()
    }

    /// Returns whether an origin may get a newer version to tell without a command: by picking a book, or by refuting a false one.
    pub(crate) fn may_renew_news(&self) -> bool {
        self.settings().repick().is_some() || self.forger.is_some()
    }
}
