//! Read access to a run.

use std::rc::Rc;

use super::{DepartedNode, NodeEntry, Simulation, traffic_of};
use crate::base::heap::RC_OVERHEAD;
use crate::base::rng::{Fingerprint, Seed};
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Setting};
use crate::message::directory::Directory;
use crate::message::node_map::NodeMap;
use crate::message::{BookId, NodeId};
use crate::network::Network;
use crate::network::topology::Topology;
use crate::node::{KnownBook, Node, Timer};
use crate::protocol::script::{Diagnostic, Program};
use crate::protocol::settings::{GOSSIP, Rounds, Settings};
use crate::protocol::{Circumstances, Layer, Mark, ProtocolConfig};
use crate::simulation::invariants::Invariants;
use crate::simulation::journal::{ENTRIES_MAX, Journal};
use crate::simulation::metrics::{Coverage, Series, Traffic};
use crate::simulation::recording::{Recording, TimedCommand};

impl Simulation {
    /// Returns the current simulated time.
    #[must_use]
    pub fn now(&self) -> SimTime {
        self.network.now()
    }

    /// Returns the recording up to the current moment.
    #[must_use]
    pub fn recording(&self) -> Recording {
        Recording {
            seed: self.seed,
            commands: self.commands.to_vec(),
            end: self.moment(),
        }
    }

    /// Returns the seed.
    #[must_use]
    pub fn seed(&self) -> Seed {
        self.seed
    }

    /// Returns the commands given so far, in order.
    #[must_use]
    pub fn commands(&self) -> &[TimedCommand] {
        &self.commands
    }

    /// Returns the commands given so far, in order, each with the number of events before it.
    pub fn commands_after(
        &self,
    ) -> impl DoubleEndedIterator<Item = (u64, &TimedCommand)> + ExactSizeIterator {
        self.given_after.iter().copied().zip(self.commands.iter())
    }

    /// Returns the number of steps taken: events and commands.
    #[must_use]
    pub fn steps(&self) -> u64 {
        self.events + self.commands.len() as u64
    }

    /// Returns whether no time has passed since the last step. Only then is the state determined by the number of
    /// steps.
    #[must_use]
    pub fn is_at_last_step(&self) -> bool {
        !self.has_time_passed_since_step && !self.is_amid_command()
    }

    /// Returns the memory in bytes of a snapshot without its messages in flight. Data shared with `other` is not
    /// counted.
    #[must_use]
    pub fn heap_bytes_beside(&self, other: Option<&Self>) -> usize {
        // The latest points of the time series, and lists that grow only with commands.
        const OF_THE_REST: usize = 1_000;
        let nodes = self.members.iter().map(|(id, member)| {
            let node = &member.node;
            let theirs = other.and_then(|other| other.members.get(id));
            let theirs = theirs.map(|theirs| &theirs.node);
            if theirs.is_some_and(|theirs| Rc::ptr_eq(node, theirs)) {
                return size_of::<NodeEntry>();
            }
            let theirs = theirs.map(|node| &**node);
            let peers = node.peers_to_keep();
            let has_peers = theirs.is_some_and(|node| Rc::ptr_eq(peers, node.peers_to_keep()));
            size_of::<NodeEntry>()
                + size_of::<Node>()
                + RC_OVERHEAD
                + usize::from(!has_peers) * (size_of_val(peers.as_slice()) + RC_OVERHEAD)
                + node.dissemination().heap_bytes()
                + node.membership().heap_bytes()
                + node.books().heap_bytes_beside(theirs.map(Node::books))
                + node
                    .seen()
                    .heap_bytes_beside(theirs.map(|node| node.seen()))
        });
        nodes.sum::<usize>()
            + self
                .network
                .heap_bytes_beside(other.map(|other| &other.network))
            + self.journal.heap_bytes_beside(other.map(Self::journal))
            + self
                .floods
                .heap_bytes_beside(other.map(|other| &other.floods))
            + self.book_costs.heap_bytes()
            + OF_THE_REST
    }

    /// Restores the journal as far back as that of `other`, a later state of this run, and keeps a full journal from
    /// now on.
    pub fn remember_like(&mut self, other: &Self) {
        if other.journal.dropped() <= self.journal.dropped() {
            self.journal = other.journal.as_of(self.journal.length());
        }
        self.journal.keep_at_most(ENTRIES_MAX);
        self.journal.set_brief(false);
    }

    /// Returns the time series of the run, at instants ever further apart.
    pub(crate) fn series(&self) -> &Series {
        &self.series
    }

    /// Returns the length of a span, and the traffic in each span since the beginning; the last span is not over yet.
    #[must_use]
    pub fn traffic(&self) -> (Span, Vec<Traffic>) {
        self.traffic.spans(traffic_of(&self.network))
    }

    /// Returns the settings.
    pub(crate) fn settings(&self) -> &Settings {
        &self.settings
    }

    /// Returns the protocols that the nodes run.
    pub(crate) fn choice(&self) -> &ProtocolConfig {
        &self.choice
    }

    /// Returns the topology for nodes created together.
    pub(crate) fn topology(&self) -> Topology {
        self.topology
    }

    /// Returns the topology with which the nodes were made: that of the latest `new COUNT` without `join`, or else the one that was
    /// set when the first node came. In an empty room it is the present one.
    pub(crate) fn topology_of_nodes(&self) -> Topology {
        let mut set = Topology::default();
        let mut used = None;
        for given in self.commands() {
            match given.command {
                Command::Set(Setting::Topology(topology)) => set = topology,
                Command::NewMany { join: None, .. } => used = Some(set),
                Command::New { .. } => used = used.or(Some(set)),
                _ => {}
            }
        }
        used.unwrap_or(set)
    }

    /// Returns the directory of names, addresses and titles.
    #[must_use]
    pub fn directory(&self) -> &Rc<Directory> {
        &self.directory
    }

    /// Returns the nodes, in order of creation.
    pub(crate) fn members(&self) -> &NodeMap<NodeEntry> {
        &self.members
    }

    /// Returns the nodes that have left, in the order in which they did.
    pub(crate) fn gone(&self) -> &NodeMap<DepartedNode> {
        &self.gone
    }

    /// Returns the newest favourite of a node and its version, even after the node has left.
    #[must_use]
    #[inline]
    pub fn favourite_of(&self, id: NodeId) -> Option<(BookId, u64)> {
        let gone = || self.gone.get(id).map(|gone| (gone.favourite, gone.version));
        let member = self.members.get(id).map(|member| &member.node);
        member
            .map(|node| (node.favourite(), node.version()))
            .or_else(gone)
    }

    /// Returns the number of a node's latest journal entry, even after the node has left.
    #[must_use]
    pub fn last_entry(&self, id: NodeId) -> Option<u64> {
        match self.members.get(id) {
            Some(member) => member.last_entry,
            None => self.gone.get(id)?.last_entry,
        }
    }

    /// Returns the 99th percentile of the latency if it matters that a request and its reply take longer than a round;
    /// otherwise `None`. It matters with synchronous rounds, where the effect of a round is only measured in the next,
    /// and with protocols that treat late answers differently.
    #[must_use]
    pub fn outlasts_a_round(&self) -> Option<Span> {
        let most = self.network.links.latency().usual_most();
        let round = self.settings.gossip()?;
        let is_long = most.as_micros() * 2 >= round.as_micros();
        let matters = self.settings.rounds() == Rounds::Synchronous
            || self.choice.of_late_answers().is_some();
        (matters && is_long).then_some(most)
    }

    /// Returns whether a node may send messages to another: they are peers, or every node knows all others.
    #[inline]
    #[must_use]
    pub fn can_tell(&self, from: NodeId, to: NodeId) -> bool {
        let peer = |member: &NodeEntry| member.node.peers().binary_search(&to).is_ok();
        from != to && (self.everybody.is_some() || self.members.get(from).is_some_and(peer))
    }

    /// Returns the network.
    #[must_use]
    pub fn network(&self) -> &Network<impl Clone> {
        &self.network
    }

    /// Returns the timers that are not yet due, with their nodes and times, unordered.
    pub(crate) fn timers(&self) -> impl Iterator<Item = (NodeId, SimTime, &Timer)> {
        self.network.all_timers()
    }

    /// Returns the timers of a node that are not yet due, with their times, unordered.
    pub(crate) fn timers_of(&self, node: NodeId) -> impl Iterator<Item = (SimTime, &Timer)> {
        self.network.timers(node)
    }

    /// Returns the network, for tests of states that commands cannot reach.
    #[cfg(test)]
    pub(crate) fn network_mut(&mut self) -> &mut Network<Timer> {
        &mut self.network
    }

    /// Returns how far the news has spread.
    #[must_use]
    pub fn coverage(&self) -> &Coverage {
        &self.coverage
    }

    /// Returns the journal of past events.
    pub(crate) fn journal(&self) -> &Journal {
        &self.journal
    }

    /// Returns the results of the invariant checks.
    #[must_use]
    pub fn invariants(&self) -> &Invariants {
        &self.invariants
    }

    /// Returns the running hash over all events and commands.
    #[must_use]
    pub fn fingerprint(&self) -> Fingerprint {
        self.fingerprint
    }

    /// Returns the latest script of the run.
    pub(crate) fn script(&self) -> Option<&Rc<Program>> {
        self.script.as_ref()
    }

    /// Returns the number of mistakes that nodes with a script have made.
    #[must_use]
    pub fn mistakes(&self) -> u64 {
        self.mistakes
    }

    /// Returns the latest mistake of a script, with all that is known of it.
    pub(crate) fn latest_error(&self) -> Option<&Diagnostic> {
        self.latest_mistake.as_deref()
    }

    /// Returns how often a node declared one dead that was not running, on its own evidence. Suspicions do not count.
    pub(crate) fn found_dead(&self) -> u64 {
        self.found_dead
    }

    /// Returns the number of events so far.
    #[must_use]
    pub fn events(&self) -> u64 {
        self.events
    }

    /// Returns the computing cost so far: about one unit for each event, each input to a node, each message sent and
    /// each journal entry, plus the cost of commands. Time slices are measured in it, so that even an expensive run
    /// yields in time.
    #[must_use]
    pub fn work(&self) -> u64 {
        self.work
    }

    /// Returns the time of the next event.
    #[must_use]
    pub fn next_at(&self) -> Option<SimTime> {
        match (self.network.next_at(), self.schedules.next_at()) {
            (Some(a), Some(b)) => Some(a.min(b)),
            (a, b) => a.or(b),
        }
    }

    /// Returns the state of a node's protocol with regard to another node, or to its news.
    pub(crate) fn mark(&self, node: NodeId, layer: Layer, about: NodeId) -> Option<Mark> {
        let member = self.members.get(node)?;
        let at = self.circumstances(member);
        match layer {
            Layer::Dissemination => member.node.dissemination().mark(about, at),
            Layer::Membership => member.node.membership().mark(about, at),
        }
    }

    /// Returns a node's row about an origin, unless that is a deletion which the node has forgotten.
    pub(crate) fn remembered_row(&self, id: NodeId, origin: NodeId) -> Option<KnownBook> {
        let node = &self.members.get(id)?.node;
        let at = Circumstances {
            me: node,
            now: self.now(),
            config: &self.choice,
            round: self.round(),
        };
        let is_forgotten = id == origin && node.dissemination().has_forgotten_own_deletion(at);

        node.row(origin)
            .filter(|row| row.version > 0 && !is_forgotten)
    }

    /// Returns the length of a round: one gossip period, or a second if gossip is off.
    #[must_use]
    pub fn round(&self) -> Span {
        round_of(&self.settings)
    }

    /// Returns the number of rounds that have passed, each with the length that it had then.
    pub(crate) fn rounds_passed(&self) -> u64 {
        let mut settings = Settings::default();
        let mut since = SimTime::ZERO;
        let mut passed = 0;
        for given in self.commands() {
            let length = round_of(&settings);
            match &given.command {
                Command::Set(Setting::Number(GOSSIP, micros)) => settings.set(GOSSIP, *micros),
                Command::Protocol(config) => _ = settings.take_round(config.round()),
                _ => continue,
            }
            if round_of(&settings) != length {
                passed += given.moment.at.since(since).as_micros() / length.as_micros();
                since = given.moment.at;
            }
        }
        passed + self.now().since(since).as_micros() / self.round().as_micros()
    }
}

fn round_of(settings: &Settings) -> Span {
    settings.gossip().unwrap_or(Span::from_secs(1))
}
