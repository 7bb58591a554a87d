//! The invariants that are checked at each event.

use crate::base::time::SimTime;
use crate::command::{Command, MessageAction};
use crate::invariants::Invariant;
use crate::message::{BookId, Message, NodeId, Packet};
use crate::network::Flight;
use crate::node::Verdict;
use crate::protocol::{self, Membership, PacketMark};
use crate::recording::TimedCommand;
use crate::simulation::{Cause, NodeEntry, Simulation};

impl Simulation {
    /// Checks that every message and byte is accounted for, in total. The slower
    /// check of every link, [`Network::is_conserved`](crate::network::Network::is_conserved), is for tests.
    #[inline(always)]
    pub(in crate::simulation) fn check_conservation(
        &mut self,
        events: u64,
        flight: Option<&Flight>,
    ) {
        let network = &self.network;
        let holds = network.is_balanced(flight);
        self.invariants.check_many(events, Invariant::Conservation, holds, network.now(), move || {
            let messages = network.tally();
            let bytes = network.tally_of_bytes();
            format!(
                "the counters do not add up: messages {messages:?}, bytes {bytes:?}, in flight {:?}",
                network.amount_in_flight()
            )
        });
    }

    /// Checks that a message is accounted for, and has not arrived sooner than its link allows.
    #[inline(always)]
    pub(super) fn check_arrival(&mut self, flight: &Flight) {
        self.check_conservation(1, Some(flight));
        let now = self.now();
        let links = &self.network.links;
        let Some(from) = flight.from else {
            return;
        };
        // The bound only applies if the latency has not changed since the message was sent.
        let holds = now.since(flight.sent_at) >= links.least(from, flight.to)
            || flight.is_touched
            || links.changed_at() >= flight.sent_at
            || now == SimTime::MAX;
        self.invariants
            .check(Invariant::Clock, holds, now, move || {
                format!(
                    "message {} arrived sooner than its link allows",
                    flight.number
                )
            });
    }

    /// Checks a packet that a node sends to each of these nodes.
    #[inline(never)]
    pub(super) fn check_sending(
        &mut self,
        from: NodeId,
        receivers: &[NodeId],
        packet: &Packet,
        hops: u32,
        cause: Cause<'_>,
    ) {
        self.check_receivers(from, receivers, packet, cause);
        if let Cause::Arrival(flight) = cause {
            self.check_reaction(from, flight, packet, hops, receivers.len() as u64);
        }
    }

    /// Checks that a node may send a packet to these nodes.
    #[inline(always)]
    fn check_receivers(
        &mut self,
        from: NodeId,
        receivers: &[NodeId],
        packet: &Packet,
        cause: Cause<'_>,
    ) {
        let now = self.now();
        let count = receivers.len() as u64;
        // Mostly they are its peers in order, except one.
        let are_peers = self.everybody.is_none() && {
            let peers = self.member(from).node.peers();
            let is_peer = |(to, pair): (&NodeId, &[NodeId])| (*to == pair[0]) | (*to == pair[1]);
            peers.len() > receivers.len() && receivers.iter().zip(peers.windows(2)).all(is_peer)
        };
        let is_stranger = |to: &NodeId| {
            !self.can_tell(from, *to) && !self.may_send_to_stranger(from, *to, packet, cause)
        };
        let stranger = if are_peers {
            None
        } else {
            receivers.iter().copied().find(is_stranger)
        };
        self.invariants.check_many(
            count,
            Invariant::Targets,
            stranger.is_none(),
            now,
            move || {
                let to = stranger.unwrap_or(from);
                format!("node {from} sent something to {to}, who is not its peer")
            },
        );
    }

    /// Checks `count` equal packets that a node sends because `flight` has arrived.
    #[inline(always)]
    fn check_reaction(
        &mut self,
        from: NodeId,
        flight: &Flight,
        packet: &Packet,
        hops: u32,
        count: u64,
    ) {
        if self.floods.react(flight.number, count) {
            self.check_amount(count);
        }
        let (Some(parent), Some(child)) = (flight.packet.rumor(), packet.rumor()) else {
            return;
        };
        if parent.uuid != child.uuid {
            return;
        }
        if self.floods.is_first(flight.number) {
            self.check_passed_on(from, parent);
        }
        let holds = child.ttl > 0
            && child.ttl.checked_add(1) == Some(parent.ttl)
            && hops == flight.hops + 1;
        self.check_ttl(from, count, holds, move || {
            format!(
                "message {} came with ttl {} and went on with {}",
                flight.number, parent.ttl, child.ttl
            )
        });
    }

    /// Checks that a node passes a message on only once. A node whose memory of seen messages is full may do so again.
    #[inline(never)]
    pub(in crate::simulation) fn check_passed_on(&mut self, id: NodeId, message: &Message) {
        let now = self.now();
        let Some(member) = self.members.get(id) else {
            return;
        };
        let (high, low) = message.uuid.as_u64_pair();
        let whose = u64::from(id.0) << 32 | u64::from(member.node.begun());
        let what = [whose, message.origin.0.into(), message.version, high, low];
        let is_new = self.floods.pass_on(what);
        if !is_new
            && (member.node.seen().forgotten() > 0 || self.protocol_status.has_dropped_seen_ids)
        {
            let because = format!("{} has forgotten messages that it had seen", self.name(id));
            return self.invariants.excuse(Invariant::Floods, now, || because);
        }
        let what = move || {
            let Message {
                origin, version, ..
            } = message;
            format!("node {id} passed version {version} of {origin} on twice")
        };
        if !is_new && !self.claims_flooding() {
            return self.excuse_script(Invariant::Floods, what);
        }
        self.invariants.check(Invariant::Floods, is_new, now, what);
    }

    /// Checks that there are not far more messages than the nodes' own actions explain. Nodes whose memory of seen
    /// messages is full send more.
    #[cold]
    #[inline(never)]
    fn check_amount(&mut self, about_to_be_sent: u64) {
        let tally = self.network.tally();
        let nodes = self.members.len() + self.gone.len();
        let all = tally.sent + tally.duplicated + about_to_be_sent;
        let holds = self.floods.is_explained(all, nodes as u64);
        let forgets = |member: &NodeEntry| member.node.seen().forgotten() > 0;
        let now = self.now();
        if !holds
            && (self.protocol_status.has_dropped_seen_ids || self.members.values().any(forgets))
        {
            let because = "nodes have forgotten messages that they had seen".to_owned();
            return self.invariants.excuse(Invariant::Floods, now, || because);
        }
        self.invariants
            .check(Invariant::Floods, holds, now, move || {
                format!(
                    "{all} messages are far more than {nodes} nodes can have had reason to send"
                )
            });
    }

    /// Returns whether a node may send a packet to a node that is not its peer: membership messages, and answers. A
    /// node need not be a peer of the one it asks, because links may be one way or change. Packets that bring news or
    /// ask for something count as answers only if they are sent at once; pure answers may come later.
    #[inline(never)]
    fn may_send_to_stranger(
        &self,
        from: NodeId,
        to: NodeId,
        packet: &Packet,
        cause: Cause<'_>,
    ) -> bool {
        if from == to {
            return false;
        }
        let is_answer = matches!(cause, Cause::Arrival(flight) if flight.from == Some(to));
        let kind = packet.kind();
        if kind.protocol >= Membership::FIRST {
            return self.choice.about_membership().writes_to_strangers;
        }
        if self.choice.about().writes_to_strangers {
            return true;
        }
        let only_answers = protocol::kind(kind).mark == PacketMark::Answer;
        // What a person has redirected is answered too.
        let is_redirected = |given: &TimedCommand| {
            let Command::Message { action, .. } = &given.command else {
                return false;
            };
            matches!(action, MessageAction::Redirect(_))
        };
        let has_written =
            || self.network.has_written(to, from) || self.commands.iter().any(is_redirected);
        is_answer || only_answers && has_written()
    }

    /// Checks a verdict, and updates the coverage.
    #[inline(always)]
    pub(in crate::simulation) fn check_verdict(
        &mut self,
        id: NodeId,
        origin: NodeId,
        version: u64,
        verdict: Verdict,
    ) {
        let now = self.now();
        // Duplicates are not compared with the table, and a node handles rumors about itself separately.
        if self.mode.is_checked() && id != origin && verdict != Verdict::Duplicate {
            self.check_version_exists(id, origin, version);
        }
        let Verdict::New { before } = verdict else {
            return;
        };
        if self.schedules.has_poison() {
            let row = self
                .members
                .get(id)
                .and_then(|member| member.node.books.get(origin).copied());
            if let Some(row) = row {
                self.check_poison(id, row.book);
            }
        }
        self.invariants.check(
            Invariant::Versions,
            before.is_none_or(|b| b < version),
            now,
            move || {
                let before = before.unwrap_or_default();
                format!("node {id} replaced version {before} of {origin} by version {version}")
            },
        );
        self.book_costs.note_hearing(origin, version);

        // The coverage follows what a script believes.
        if self.script.is_some() && self.member(id).node.script_books.is_some() {
            return;
        }
        let Some(source) = self.members.get(origin).map(|member| &member.node) else {
            return;
        };
        let is_older = before.is_some_and(|before| before >= version);
        if is_older || version > source.version() || source.favourite() == BookId::GONE {
            // A forgery may have replaced the true favourite, or the favourite was deleted.
            self.recount(origin);
        } else if version == source.version()
            && !self.is_recounting
            && self.holds_newest(id, origin)
        {
            // Of several rumors that arrived together only the newest counts.
            self.coverage.learned(origin, now);
        }
    }
}
