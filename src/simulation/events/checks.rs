//! The invariants that are checked at each event.

use crate::base::time::SimTime;
use crate::command::{Command, MessageAction};
use crate::message::{BookId, Message, NodeId, Packet};
use crate::network::Flight;
use crate::node::{Input, Verdict};
use crate::protocol::settings::{DEDUP, VERSIONS};
use crate::protocol::{self, Membership, PacketMark};
use crate::simulation::invariants::{Invariant, Invariants};
use crate::simulation::recording::TimedCommand;
use crate::simulation::{Cause, NodeEntry, Simulation, Status};

impl Simulation {
    /// Checks that every message and byte is accounted for, in total. The slower
    /// check of every link, [`Network::is_conserved`](crate::network::Network::is_conserved), is for tests.
    ///
    /// It counts as one check for each of `events` events.
    #[inline(always)]
    pub(in crate::simulation) fn check_conservation(
        &mut self,
        events: u64,
        flight: Option<&Flight>,
    ) {
        let network = &self.network;
        let is_balanced = network.is_balanced(flight);
        self.invariants.check_many(events, Invariant::Conservation, is_balanced, network.now(), move || {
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
        // The bound does not apply if the message was interfered with, if the latency has changed since the message was sent, or if
        // the clock has reached its end.
        let is_plausible = now.since(flight.sent_at) >= links.least(from, flight.to)
            || flight.is_touched
            || links.changed_at() >= flight.sent_at
            || now == SimTime::MAX;
        self.invariants
            .check(Invariant::Clock, is_plausible, now, move || {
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
        let stranger = self.first_forbidden_receiver(from, receivers, packet, cause);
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

    /// Returns the first of the receivers to which a node may not send this packet.
    #[inline(always)]
    fn first_forbidden_receiver(
        &self,
        from: NodeId,
        receivers: &[NodeId],
        packet: &Packet,
        cause: Cause<'_>,
    ) -> Option<NodeId> {
        // A shortcut for the usual case. `everybody` is set only if every node knows all others.
        if self.everybody.is_none() && are_peers_in_order(receivers, self.member(from).node.peers())
        {
            return None;
        }

        receivers.iter().copied().find(|&to| {
            !self.can_tell(from, to) && !self.may_send_to_stranger(from, to, packet, cause)
        })
    }

    /// Checks `count` equal packets that a node sends because `flight` has arrived: now and then the total of all messages, and for a
    /// rumor that is passed on, that this happens only once and with a TTL that is one lower.
    #[inline(always)]
    fn check_reaction(
        &mut self,
        from: NodeId,
        flight: &Flight,
        packet: &Packet,
        hops: u32,
        count: u64,
    ) {
        let is_total_due = self.floods.react(flight.number, count);
        if is_total_due {
            self.check_amount(count);
        }

        // The other checks apply only if the node passes on the rumor that has arrived.
        let (Some(parent), Some(child)) = (flight.packet.rumor(), packet.rumor()) else {
            return;
        };
        if parent.uuid != child.uuid {
            return;
        }
        // A node forwards a rumor to several peers at once, so only the first packet after an arrival counts as passing it on.
        if self.floods.is_first(flight.number) {
            self.check_passed_on(from, parent);
        }
        let is_one_hop_further = child.ttl > 0
            && child.ttl.checked_add(1) == Some(parent.ttl)
            && hops == flight.hops + 1;
        self.check_ttl(from, count, is_one_hop_further, move || {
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

        // The start count is part of the sender, because a node that has started anew may pass the message on again.
        let sender = u64::from(id.0) << 32 | u64::from(member.node.begun());
        let (high, low) = message.uuid.as_u64_pair();
        let forwarding = [sender, message.origin.0.into(), message.version, high, low];
        let is_first_forwarding = self.floods.pass_on(forwarding);

        if !is_first_forwarding && self.is_switched_off(DEDUP) {
            return self.excuse_switch(Invariant::Floods, DEDUP);
        }
        if !is_first_forwarding
            && (has_forgotten_messages(member) || self.protocol_status.has_dropped_seen_ids)
        {
            let because = format!("{} has forgotten messages that it had seen", self.name(id));
            self.invariants.excuse(Invariant::Floods, now, || because);
            return;
        }

        let describe_failure = move || {
            let Message {
                origin, version, ..
            } = message;
            format!("node {id} passed version {version} of {origin} on twice")
        };
        if !is_first_forwarding && !self.claims_flooding() {
            self.excuse_script(Invariant::Floods, describe_failure);
            return;
        }
        self.invariants.check(
            Invariant::Floods,
            is_first_forwarding,
            now,
            describe_failure,
        );
    }

    /// Checks that there are not far more messages than the nodes' own actions explain. Nodes whose memory of seen
    /// messages is full send more.
    #[cold]
    #[inline(never)]
    fn check_amount(&mut self, about_to_be_sent: u64) {
        let tally = self.network.tally();
        let nodes = self.members.len() + self.gone.len();
        let message_count = tally.begun() + about_to_be_sent;
        let is_explained = self.floods.is_explained(message_count, nodes as u64);
        let now = self.now();

        let has_excused_copies = self.invariants.standing(Invariant::Floods).excuse.is_some();
        if !is_explained && self.settings.has_lacked_dedup && has_excused_copies {
            return self.excuse_switch(Invariant::Floods, DEDUP);
        }
        if !is_explained
            && (self.protocol_status.has_dropped_seen_ids
                || self.members.values().any(has_forgotten_messages))
        {
            let because = "nodes have forgotten messages that they had seen".to_owned();
            self.invariants.excuse(Invariant::Floods, now, || because);
            return;
        }
        self.invariants
            .check(Invariant::Floods, is_explained, now, move || {
                format!(
                    "{message_count} messages are far more than {nodes} nodes can have had reason to send"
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

        let kind = packet.kind();
        if kind.protocol >= Membership::FIRST {
            return self.choice.about_membership().writes_to_strangers;
        }
        if self.choice.about().writes_to_strangers {
            return true;
        }

        let answers_at_once = matches!(cause, Cause::Arrival(flight) if flight.from == Some(to));
        let is_pure_answer = protocol::kind(kind).mark == PacketMark::Answer;
        if answers_at_once {
            return true;
        }
        // A message that a person has redirected is answered too, although its sender never wrote to this node.
        is_pure_answer
            && (self.network.has_written(to, from) || self.commands.iter().any(is_redirection))
    }

    /// Checks the verdict of node `id` on a rumor. If the rumor was news, also counts it for the book's cost and the coverage.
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
            self.check_stored_book_for_poison(id, origin);
        }
        let is_newer = before.is_none_or(|before| before < version);
        if !is_newer && self.is_switched_off(VERSIONS) {
            self.excuse_switch(Invariant::Versions, VERSIONS);
        } else {
            self.invariants
                .check(Invariant::Versions, is_newer, now, move || {
                    let before = before.unwrap_or_default();
                    format!("node {id} replaced version {before} of {origin} by version {version}")
                });
        }
        self.book_costs.note_hearing(origin, version);
        self.add_news_to_coverage(now, id, origin, before, version);
    }

    /// Schedules a freeze of node `id` if the book that it has just stored for `origin` is poisoned.
    #[inline(always)]
    fn check_stored_book_for_poison(&mut self, id: NodeId, origin: NodeId) {
        let row = self
            .members
            .get(id)
            .and_then(|member| member.node.books.get(origin).copied());
        if let Some(row) = row {
            self.check_poison(id, row.book);
        }
    }

    /// Updates the coverage after node `id` has replaced version `before` of an origin's favourite by `version`.
    #[inline(always)]
    fn add_news_to_coverage(
        &mut self,
        now: SimTime,
        id: NodeId,
        origin: NodeId,
        before: Option<u64>,
        version: u64,
    ) {
        // If the node's script has its own table of books, the coverage follows that table instead.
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

/// Checks that only a running node gets a message or a timer.
#[inline(always)]
pub(super) fn check_silence(
    invariants: &mut Invariants,
    now: SimTime,
    id: NodeId,
    status: Status,
    input: &Input<'_>,
) {
    let is_message_or_timer = matches!(input, Input::Timer(_) | Input::Receive { .. });
    invariants.check(
        Invariant::Silence,
        status == Status::Up || !is_message_or_timer,
        now,
        move || format!("node {id} acted although it is not running"),
    );
}

/// Checks that an input has not lowered the version of a node's own favourite.
#[inline(always)]
pub(super) fn check_own_version(
    invariants: &mut Invariants,
    now: SimTime,
    id: NodeId,
    version_before: u64,
    version: u64,
) {
    invariants.check(
        Invariant::Versions,
        version >= version_before,
        now,
        move || format!("node {id} went from version {version_before} back to {version}"),
    );
}

/// Returns `true` if one pass, without a search, shows that all receivers are peers. `false` proves nothing.
///
/// Mostly the receivers are the peers in order, except one. Then the nth receiver is the nth peer or the peer after it.
#[inline(always)]
fn are_peers_in_order(receivers: &[NodeId], peers: &[NodeId]) -> bool {
    // With too few peers, `zip` would skip the last receivers. `|` needs no branch, unlike `||`.
    peers.len() > receivers.len()
        && receivers
            .iter()
            .zip(peers.windows(2))
            .all(|(to, pair)| (*to == pair[0]) | (*to == pair[1]))
}

/// Returns whether a node has dropped any message from its memory of seen messages.
#[inline(always)]
fn has_forgotten_messages(member: &NodeEntry) -> bool {
    member.node.seen().forgotten() > 0
}

/// Returns whether a recorded command redirects a message.
#[inline(always)]
fn is_redirection(given: &TimedCommand) -> bool {
    let Command::Message { action, .. } = &given.command else {
        return false;
    };
    matches!(action, MessageAction::Redirect(_))
}
