//! The interface between a protocol and its host node: reading and changing the node, random draws, packets, timers and reports.

use std::cell::RefCell;
use std::rc::Rc;

use uuid::Uuid;

use super::node_state::{identity, identity_of_rumor};
use super::{
    Belief, CustomProtocol, KnownBook, Layer, MemberView, Membership, NodeState, ProtocolConfig,
    Reason, Source,
};
use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::message::directory::Directory;
use crate::message::{Liveness, Message, NodeId, Opinion, Packet};
use crate::protocol::settings::Settings;
pub(crate) use citation::{Citation, Effect};
pub(crate) use draws::DrawKey;
pub(super) use draws::Draws;
pub(crate) use outbox::Outbox;
pub(crate) use output::{Forwarding, Output, ProtocolTimer, Report, Timer, Verdict};

mod citation;
pub(super) mod draws;
mod outbox;
mod output;

thread_local! {
    /// One list of nodes for each length from 0 to 8. A list is used again if the log has not kept it, which saves an allocation.
    static LISTS: RefCell<[Rc<[NodeId]>; 9]> = RefCell::new(std::array::from_fn(|length| vec![NodeId(0); length].into()));
}

/// The environment of a node, the same for all nodes of a run.
#[derive(Clone, Copy, Debug)]
pub(crate) struct NodeEnv<'a> {
    /// The seed of all random draws.
    pub seed: Seed,
    /// The settings of the run.
    pub rules: &'a Settings,
    /// The protocols that the nodes run, and their options.
    pub choice: &'a ProtocolConfig,
    /// The names and addresses of all nodes, which the size of a packet depends on.
    pub directory: &'a Directory,
    /// All nodes in the room, if each knows all others without any messages.
    pub everybody: Option<&'a [NodeId]>,
    /// The run's protocol from another crate, if it has one.
    pub custom: Option<&'a Rc<dyn CustomProtocol>>,
}

/// The origin and path of the packet that is being handled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Arrival {
    /// The sender; `None` if a person injected the packet.
    pub from: Option<NodeId>,
    /// The number of this copy of the message in the run.
    pub copy: u64,
    /// The number of links that the news has crossed since its origin.
    pub hops: u32,
    /// Whether the packet contains a single rumor and nothing else.
    pub is_rumor: bool,
}

/// A protocol's access to its node and the environment.
#[derive(Debug)]
pub(crate) struct Context<'a> {
    /// The node.
    pub me: &'a mut NodeState,
    pub(crate) now: SimTime,
    pub(crate) env: &'a NodeEnv<'a>,
    pub(crate) arrival: Option<Arrival>,
    /// Whether a report covers the packet that is being handled.
    pub(crate) is_reported: bool,
    /// The number of the protocol, as in its packet kinds.
    pub(crate) protocol: u8,
    /// The node's start count when the protocol started.
    pub(crate) begun: u32,
    pub(crate) out: &'a mut Outbox,
}

impl<'a> Context<'a> {
    /// Returns the context for one call of a protocol. If the call handles a packet, the caller then sets `arrival`.
    ///
    /// `start_count` is how often the node's protocols have started. Timers carry it, so that those of an earlier start are ignored.
    pub(crate) fn new(
        me: &'a mut NodeState,
        protocol_number: u8,
        start_count: u32,
        now: SimTime,
        env: &'a NodeEnv<'a>,
        out: &'a mut Outbox,
    ) -> Self {
        Self {
            me,
            now,
            env,
            arrival: None,
            is_reported: false,
            protocol: protocol_number,
            begun: start_count,
            out,
        }
    }
}

impl Context<'_> {
    // -- reading --

    /// Returns the number of links that the received news has crossed since its origin.
    #[inline]
    pub(crate) fn hops(&self) -> u32 {
        self.arrival.map_or(0, |arrival| arrival.hops)
    }

    /// Returns the settings of the run.
    #[inline]
    pub(crate) fn rules(&self) -> &Settings {
        self.env.rules
    }

    /// Returns the value of the protocol's option with that number: the index of the chosen word, and the number that follows it.
    pub(crate) fn option(&self, number: usize) -> (usize, u32) {
        let layer = if self.protocol < Membership::FIRST {
            Layer::Dissemination
        } else {
            Layer::Membership
        };
        self.env.choice.option(layer, number)
    }

    /// Returns the index of the word that was chosen for one of the protocol's options.
    pub(super) fn word(&self, option: usize) -> usize {
        let (word, _) = self.option(option);
        word
    }

    /// Returns the number that was chosen for one of the protocol's options.
    pub(super) fn number(&self, option: usize) -> u32 {
        let (_, number) = self.option(option);
        number
    }

    /// Returns the start of the current round if rounds are synchronous. In a synchronous round a node acts on what it knew at
    /// the start.
    pub(crate) fn round_began(&self) -> Option<SimTime> {
        self.env.rules.round_began(self.now)
    }

    /// Returns the nodes that this node can contact, in order of number. If every node knows all others, they are in order of arrival and
    /// include the node itself. The papers call them its view.
    pub(crate) fn pool(&self) -> &[NodeId] {
        self.env.everybody.unwrap_or(self.me.peers())
    }

    /// Returns whether the node can contact another one, not only answer it.
    pub(crate) fn can_reach(&self, other: NodeId) -> bool {
        self.env.everybody.is_some() || self.me.peers().binary_search(&other).is_ok()
    }

    /// Returns the nodes that this node can contact, except `other`.
    #[inline]
    pub(crate) fn peers_but(&self, other: Option<NodeId>) -> Rc<[NodeId]> {
        if let Some(everybody) = self.env.everybody {
            let is_included = |peer: &&NodeId| Some(**peer) != other && **peer != self.me.id;
            return everybody.iter().filter(is_included).copied().collect();
        }

        let peers = self.me.peers();
        let skipped = other.and_then(|other| peers.binary_search(&other).ok());
        list_without(peers, skipped)
    }

    /// Returns the favourite of an origin as the node knew it at the start of the current round. The origin may be the node
    /// itself.
    pub(crate) fn had(&self, origin: NodeId) -> Option<KnownBook> {
        self.me.row_as_of(self.round_began(), origin)
    }

    /// Returns every favourite that the node knew at the start of the current round as a rumor, its own first.
    pub(crate) fn all_it_had(&self) -> Vec<Message> {
        let others = self.me.books().iter().map(|(origin, _)| origin);
        let all = std::iter::once(self.me.id).chain(others);
        all.filter_map(|origin| Some(self.rumor(origin, self.had(origin)?)))
            .collect()
    }

    /// Returns the favourites that the node knew at the start of the round and that are newer than in another node's digest, or
    /// absent there. The digest can be in any order.
    pub(crate) fn newer_than(&self, theirs: &[(NodeId, u64)]) -> Vec<Message> {
        let mut theirs = theirs.to_vec();
        theirs.sort_unstable();

        let mut newer = self.all_it_had();
        // `None` is less than any version, so a favourite that the digest lacks counts as newer.
        newer.retain(|rumor| version_in_digest(&theirs, rumor.origin) < Some(rumor.version));
        newer
    }

    /// Returns the entries of another node's digest that are newer than what this node knew at the start of the round.
    pub(crate) fn lacking(&self, theirs: &[(NodeId, u64)]) -> Rc<[(NodeId, u64)]> {
        // `None` is less than any version, so an origin that this node does not know is included.
        theirs
            .iter()
            .copied()
            .filter(|&(origin, version)| self.had(origin).map(|row| row.version) < Some(version))
            .collect()
    }

    /// Returns the size of a packet on the wire in bytes.
    pub(crate) fn wire_bytes(&self, packet: &Packet) -> u32 {
        self.env.directory.wire_bytes(packet)
    }

    /// Returns the length of `count` rounds.
    pub(crate) fn rounds(&self, count: u32) -> Span {
        let round = self.rules().timeout_round().unwrap_or(Span::ZERO);
        Span::from_micros(round.as_micros().saturating_mul(count.into()))
    }

    /// Returns a row of the books table as a rumor. Its identity depends only on the seed, the origin and the version, so every
    /// node sends the same one.
    pub(crate) fn rumor(&self, origin: NodeId, row: KnownBook) -> Message {
        Message {
            uuid: identity_of_rumor(self.env.seed, origin, row.version),
            origin,
            version: row.version,
            ttl: Message::ttl_after(row.hops),
            book: row.book,
        }
    }

    /// Returns the node's own favourite as a [rumor](Self::rumor).
    pub(crate) fn own_rumor(&self) -> Message {
        self.rumor(self.me.id, self.me.own_row())
    }

    // -- actions --

    /// Sends a packet of one of the protocol's own kinds.
    pub(crate) fn send(&mut self, to: NodeId, packet: Packet) {
        self.send_after(1, to, packet);
    }

    /// Sends a packet whose news will have crossed `hops` links on arrival.
    pub(crate) fn send_after(&mut self, hops: u32, to: NodeId, packet: Packet) {
        self.out.push(Output::Send { to, packet, hops });
    }

    /// Sets a timer: calls [`Protocol::wake`](super::Protocol::wake) after that time, with the same `purpose`, `about` and `nth`.
    pub(crate) fn wake(&mut self, after: Span, purpose: u8, about: NodeId, nth: u32) {
        let timer = Timer::Own(ProtocolTimer {
            protocol: self.protocol,
            what: purpose,
            about,
            nth,
            begun: self.begun,
        });
        self.out.push(Output::Wake { after, timer });
    }

    /// Records in the protocol's `members` what the node believes about another from now on, and reports a change. A node that is
    /// believed dead is no longer a peer; any other becomes one.
    pub(crate) fn believe(&mut self, members: &mut MemberView, said: Opinion, because: Reason) {
        let before = members.get(said.about).map(|belief| belief.said.is);
        members.put(Belief {
            said,
            because,
            since: self.now,
        });
        match said.is {
            Liveness::Dead => self.me.remove_peer(said.about),
            Liveness::Alive | Liveness::Suspect => self.me.add_peer(said.about),
        };
        // A peer that the node was given is no news, so it is not reported.
        if before != Some(said.is) && because != Reason::Given {
            self.report(Report::Believes {
                about: said.about,
                is: said.is,
                because,
            });
        }
    }

    /// Sends a rumor to peers, unless its TTL is spent. That is a push.
    #[inline]
    pub(crate) fn tell(&mut self, peers: &[NodeId], message: Message, hops: u32) {
        if message.ttl > 0 {
            self.out.tell(peers, message, hops);
        }
    }

    /// Adds a rumor to a packet that is going to a peer anyway, unless its TTL is spent.
    pub(super) fn add_rider(&mut self, to: NodeId, message: Message, hops: u32) {
        if message.ttl > 0 {
            self.out.tell(&[to], message, hops);
            self.out.push(Output::Rider { to });
        }
    }

    /// Stores a rumor in the books table if it is newer than the record there, and returns the result. To a rumor that names the node
    /// itself as the origin, the node responds with a newer version of its true favourite. The papers call this a merge.
    #[inline(always)]
    pub(crate) fn take(&mut self, message: &Message) -> Verdict {
        let round_start = self.round_began();
        if message.origin == self.me.id {
            return self.take_rumor_about_self(round_start, message);
        }

        match self.me.books().version(message.origin) {
            Some(known) if known >= message.version => Verdict::Stale { known },
            before => {
                let row = self.row_of_arrived(message);
                self.me.put(round_start, message.origin, row);
                Verdict::New { before }
            }
        }
    }

    /// Stores a rumor about another node although it is no newer than version `known`, unless the record says the same.
    #[cold]
    pub(super) fn overwrite(&mut self, message: &Message, known: u64) -> Verdict {
        if self
            .me
            .books()
            .get(message.origin)
            .is_some_and(|row| (row.version, row.book) == (message.version, message.book))
        {
            return Verdict::Stale { known };
        }
        let row = self.row_of_arrived(message);
        self.me.put(self.round_began(), message.origin, row);
        Verdict::New {
            before: Some(known),
        }
    }

    /// Handles a rumor that names the node itself as the origin. A version that the node has not reached is forged, and the node
    /// moves its own version past it if the settings allow that.
    #[inline(always)]
    fn take_rumor_about_self(
        &mut self,
        round_start: Option<SimTime>,
        message: &Message,
    ) -> Verdict {
        let known = self.me.version();
        if message.version <= known || !self.rules().refutes() {
            return Verdict::Stale { known };
        }

        self.me.bump_version_past(round_start, message.version);
        let version = self.me.version();
        Verdict::Forged { version }
    }

    /// Returns the row of the books table for a rumor in the packet that is being handled.
    #[inline(always)]
    fn row_of_arrived(&self, message: &Message) -> KnownBook {
        let arrival = self
            .arrival
            .expect("BUG: a rumor is stored before it arrives");
        // The packet's hops are those of the rumor only if it carries nothing else. Otherwise the rumor's TTL gives them.
        let hops = if arrival.is_rumor {
            arrival.hops
        } else {
            message.crossed()
        };

        KnownBook {
            book: message.book,
            version: message.version,
            heard_at: self.now,
            source: arrival.from.map_or(Source::Hand, Source::Node),
            hops,
            copy: arrival.copy,
        }
    }

    /// Stores a rumor like [`take`](Self::take) and reports it. Of several rumors in one packet it reports only the news.
    pub(crate) fn learn(&mut self, message: &Message) -> Verdict {
        let verdict = self.take(message);
        let is_news = matches!(verdict, Verdict::New { .. } | Verdict::Forged { .. });
        if is_news || self.arrival.is_some_and(|arrival| arrival.is_rumor) {
            self.report(Report::Heard {
                message: *message,
                verdict,
                onward: Forwarding::Kept,
                learned: false,
            });
        }
        verdict
    }

    /// Resets the known version of an origin whose favourite was deleted, so that any later rumor about it is news.
    pub(crate) fn forget(&mut self, origin: NodeId) {
        let round_start = self.round_began();
        if let Some(&row) = self.me.books().get(origin) {
            self.me
                .put(round_start, origin, KnownBook { version: 0, ..row });
            self.report(Report::Stopped(self.rumor(origin, row)));
        }
    }

    /// Marks the record of an origin as heard just now. Demers et al. call that time the activation timestamp.
    pub(crate) fn freshen(&mut self, origin: NodeId) {
        self.me.freshen(self.now, origin);
    }

    /// Marks a message as seen, and returns whether it was new.
    #[inline]
    pub(crate) fn see(&mut self, uuid: Uuid) -> bool {
        let rules = self.env.rules;
        let seen = &mut self.me.seen;
        match rules.forget() {
            None => seen.insert(uuid, rules.cache()),
            Some(lifetime) => seen.insert_for(uuid, rules.cache(), self.now, lifetime),
        }
    }

    /// Draws the identity of a new message of this node and marks it as seen, so that an echo is no news.
    pub(crate) fn mint(&mut self) -> Uuid {
        let uuid = identity(self.env.seed, self.me.id, self.me.uuids_drawn);
        self.me.uuids_drawn += 1;
        self.see(uuid);
        uuid
    }

    /// Makes the origin of a rumor a peer, if the membership protocol learns peers from rumors and the peer limit allows it.
    /// Returns whether it did.
    #[inline]
    pub(crate) fn meet(&mut self, origin: NodeId) -> bool {
        self.me.peers().len() < self.room() && self.me.add_peer(origin)
    }

    /// Adds a peer that the node was given, and reports it.
    pub(crate) fn link(&mut self, peer: NodeId) {
        if self.me.add_peer(peer) {
            self.report(Report::Linked(peer));
        }
    }

    /// Returns the number of peers up to which a node adds the nodes that it hears of. That is the size of its view.
    #[inline]
    pub(crate) fn room(&self) -> usize {
        if self.env.choice.learns_peers() {
            self.env.rules.peers()
        } else {
            0
        }
    }

    /// Adds a report to the outputs.
    #[inline]
    pub(crate) fn report(&mut self, report: Report) {
        // These reports cover the packet that is being handled, so the node need not add `Report::Read`.
        self.is_reported |= matches!(
            report,
            Report::Heard { .. } | Report::Answered { .. } | Report::Introduced { .. }
        );
        self.out.push(Output::Report(report));
    }
}

/// Returns a list of the peers without the one at index `skipped`. A short list reuses the memory in [`LISTS`].
#[inline(always)]
fn list_without(peers: &[NodeId], skipped: Option<usize>) -> Rc<[NodeId]> {
    let (before, after) = match skipped {
        Some(index) => (&peers[..index], &peers[index + 1..]),
        None => (peers, &[][..]),
    };

    LISTS.with_borrow_mut(|lists| {
        let Some(list) = lists.get_mut(before.len() + after.len()) else {
            // The length of a chain of two slices is known, so that the list is allocated once.
            return before.iter().chain(after).copied().collect();
        };

        // `make_mut` allocates only if the list from an earlier call is still in use.
        for (nth, entry) in Rc::make_mut(list).iter_mut().enumerate() {
            let is_past_skipped = nth >= before.len();
            *entry = peers[nth + usize::from(is_past_skipped)];
        }
        Rc::clone(list)
    })
}

/// Returns the version that a sorted digest has for an origin.
#[inline(always)]
fn version_in_digest(digest: &[(NodeId, u64)], origin: NodeId) -> Option<u64> {
    let index = digest.binary_search_by_key(&origin, |(id, _)| *id).ok()?;
    let (_, version) = digest[index];
    Some(version)
}
