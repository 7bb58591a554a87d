//! The interface between a protocol and its host node: reading and changing the node, random draws, packets, timers and reports.

use std::rc::Rc;

use uuid::Uuid;

use super::me::{identity, identity_of_rumor};
use super::{
    Belief, CustomProtocol, Grounds, KnownBook, Layer, MemberView, Membership, NodeState,
    ProtocolConfig, Source,
};
use crate::base::rng::{Purpose, Seed, Stream};
use crate::base::time::{SimTime, Span};
use crate::directory::Directory;
use crate::message::{BookId, Kind, Liveness, Message, NodeId, Opinion, Packet, Place};
use crate::settings::Settings;

/// The environment of a node, the same for all nodes of a run.
#[derive(Clone, Copy, Debug)]
pub struct Surroundings<'a> {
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

/// A timer of a node.
///
/// The number in the first three variants is a token: the node increments it whenever it sets that timer anew, and ignores a
/// timer with an older token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// Begins the next round.
    Gossip(u32),
    /// Picks a new favourite.
    Repick(u32),
    /// Starts the protocol that the run has switched to.
    Protocol(u32),
    /// A timer of one of the node's protocols.
    Own(ProtocolTimer),
}

/// A timer that a protocol has set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProtocolTimer {
    /// The number of the protocol, as in its packet kinds.
    pub protocol: u8,
    /// The purpose, a number that the protocol chooses. [`ProtocolTimer::BROKEN`] is reserved for the network.
    pub what: u8,
    /// The node that it is about.
    pub about: NodeId,
    /// Distinguishes several timers with the same purpose and node.
    pub nth: u32,
    /// The node's start count when the protocol started. It voids the timers of earlier starts.
    pub begun: u32,
}

impl ProtocolTimer {
    /// The purpose of a notice that a packet to that node found it dead or the link cut. A sender with a connection gets this
    /// notice.
    pub const BROKEN: u8 = u8::MAX;
}

/// An output of a node, carried out by the simulation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Output {
    /// Sends a packet to another node.
    Send {
        /// The receiver; never the node itself.
        to: NodeId,
        /// The packet.
        packet: Packet,
        /// The number of links that the news will have crossed on arrival.
        hops: u32,
    },
    /// Sets a timer on the node's own clock: [`Input::Timer`](crate::node::Input::Timer) arrives after that time.
    Wake {
        /// The delay from now.
        after: Span,
        /// The timer.
        timer: Timer,
    },
    /// Sets a timer that is aligned for all nodes. At its instant it fires before any other event, in order of node number. It
    /// ignores the node's clock drift.
    Ring {
        /// The delay from now.
        after: Span,
        /// The timer.
        timer: Timer,
    },
    /// Logs how the node handled its input.
    Report(Report),
}

/// A report on how a node handled an input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Report {
    /// It processed a rumor that arrived.
    Heard {
        /// The rumor as it arrived.
        message: Message,
        /// The result for this node.
        verdict: Verdict,
        /// The peers to which the node forwarded it, or the reason why it did not.
        onward: Onward,
        /// Whether the rumor's origin became a peer.
        learned: bool,
    },
    /// It read a packet that contained no news.
    Read,
    /// It ignored a packet of a protocol that it does not run, or no longer runs.
    Unread,
    /// It sent its own favourite, for the first time or under a new message identity.
    Gossiped {
        /// The message.
        message: Message,
        /// The receivers, in order of number; empty if it has no peers.
        to: Rc<[NodeId]>,
    },
    /// It stopped spreading a rumor.
    Stopped(Message),
    /// It answered a newcomer that asked for peers.
    Answered {
        /// The newcomer.
        newcomer: NodeId,
        /// The number of peers in the answer.
        peers: u32,
        /// The number of books in the answer, its own included.
        books: u32,
    },
    /// It received new peers from another node.
    Introduced {
        /// The node that sent them.
        by: NodeId,
        /// The new peers, in order of number.
        learned: Rc<[NodeId]>,
    },
    /// It asked an introducer for peers.
    Asked {
        /// The introducer.
        introducer: NodeId,
    },
    /// It has a new favourite.
    Picked {
        /// The book.
        book: BookId,
        /// The new version.
        version: u64,
    },
    /// Its protocol is a script, which printed a text or made a mistake at that place.
    Noted {
        /// The text, or what is wrong.
        text: Rc<str>,
        /// The place of the mistake; `None` for a text.
        place: Option<Place>,
    },
    /// It gained a peer.
    Linked(NodeId),
    /// It lost a peer.
    Unlinked(NodeId),
    /// It changed its belief about whether another node is alive.
    Believes {
        /// The other node.
        about: NodeId,
        /// The new belief.
        is: Liveness,
        /// The reason.
        because: Grounds,
    },
}

/// The result of a rumor at the node that received it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It was newer than the node's record of that origin, and replaced it.
    New {
        /// The version in the replaced record, if there was one.
        before: Option<u64>,
    },
    /// It was no newer than the node's record, which stays.
    Stale {
        /// The version in the record.
        known: u64,
    },
    /// The node had already seen this message.
    Duplicate,
    /// It names the node itself as the origin, with a version that the node has not reached. The node moves its own version past
    /// it, so that its true favourite wins everywhere.
    Forged {
        /// The node's new version.
        version: u64,
    },
}

/// The forwarding of a rumor by the node that received it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Onward {
    /// It was forwarded to these peers, in order of number.
    Forwarded(Rc<[NodeId]>),
    /// It was not forwarded because its TTL is spent.
    Expired,
    /// It was not forwarded because the node knows nobody but the sender.
    NobodyElse,
    /// It was not forwarded at once: it was no news, it was the node's own, or the protocol forwards news only in its rounds.
    Kept,
}

/// The origin and path of the packet that is being handled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrival {
    /// The sender; `None` if a person injected the packet.
    pub from: Option<NodeId>,
    /// The number of this copy of the message in the run.
    pub copy: u64,
    /// The number of links that the news has crossed since its origin.
    pub hops: u32,
    /// Whether the packet contains a single rumor and nothing else.
    pub is_rumor: bool,
}

/// The key of a random draw. Equal keys give equal results, whatever else happens, so each key must serve one purpose only.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct DrawKey {
    /// The purpose, a number that the protocol chooses.
    pub what: u8,
    /// The origin of the news that the draw is about, or the node itself for a draw about a round.
    pub whose: NodeId,
    /// The version of that news, or the number of the round.
    pub nth: u64,
    /// Distinguishes several draws for the same news or round.
    pub draw: u32,
}

/// The purpose of drawing the partners of a round, under every protocol.
const PARTNERS: u8 = 0;

impl DrawKey {
    /// Returns the key of a draw about a rumor.
    #[must_use]
    pub fn about(what: u8, rumor: &Message) -> Self {
        Self {
            what,
            whose: rumor.origin,
            nth: rumor.version,
            draw: 0,
        }
    }
}

/// The random draws of a node for one protocol.
#[derive(Clone, Copy, Debug)]
pub(super) struct Draws {
    seed: Seed,
    protocol: u8,
    id: NodeId,
    /// The node's start count, which gives a restarted protocol new draws for the same keys.
    begun: u32,
    /// Whether the nodes to choose from include the node itself.
    is_in_pool: bool,
}

impl Draws {
    pub(super) fn draw(self, key: DrawKey, bound: u32) -> u32 {
        self.draw_from(self.stream(self.who(), key), key, bound)
    }

    fn who(self) -> u64 {
        u64::from(self.id.0) | u64::from(self.begun) << 32
    }

    /// Returns the random draws for all keys that differ only in the number of the draw.
    fn stream(self, who: u64, key: DrawKey) -> Stream {
        let about = Stream::new(self.seed, Purpose::Choice, who);
        let what = u64::from(key.what) << 8 | u64::from(self.protocol);
        let about = about.inner(u64::from(key.whose.0) << 16 | what);
        about.inner(key.nth)
    }

    /// Returns a random number below `bound` from the [stream](Self::stream) for that key.
    fn draw_from(self, stream: Stream, key: DrawKey, bound: u32) -> u32 {
        #[cfg(test)]
        drawn::note((self.id, self.begun, self.protocol, key));
        stream.draw(key.draw.into()).below(bound)
    }

    /// Returns one of these nodes by its index.
    fn other(self, pool: &[NodeId], place: u32) -> Option<NodeId> {
        let chosen = *pool.get(place as usize)?;
        // The last entry takes the place of the node itself.
        let chosen = if chosen == self.id {
            *pool.last()?
        } else {
            chosen
        };
        (chosen != self.id).then_some(chosen)
    }

    /// See [`Context::some_others`].
    pub(super) fn some_others(self, pool: &[NodeId], count: u32, key: DrawKey) -> Vec<NodeId> {
        let others = pool.len() - usize::from(self.is_in_pool);
        let others = u32::try_from(others).unwrap_or(u32::MAX);
        let count = count.min(others);
        // The indices drawn so far, in order. Usual fanouts need no allocation for them.
        let (mut few, mut many) = ([0; 8], Vec::new());
        let drawn = few.get_mut(..count as usize).unwrap_or_else(|| {
            many.resize(count as usize, 0);
            &mut many
        });
        let mut chosen = Vec::with_capacity(count as usize);
        let stream = self.stream(self.who(), key);
        for nth in 0..count {
            let draw = key.draw + nth;
            // First an index among the nodes not yet chosen, then among all.
            let mut place = self.draw_from(stream, DrawKey { draw, ..key }, others - nth);
            let drawn = &mut drawn[..=nth as usize];
            for before in &drawn[..nth as usize] {
                place += u32::from(*before <= place);
            }
            if let Some(other) = self.other(pool, place) {
                chosen.push(other);
            }
            // An insertion without branches, which the processor could not predict.
            drawn[nth as usize] = u32::MAX;
            for entry in drawn {
                (*entry, place) = (place.min(*entry), place.max(*entry));
            }
        }
        chosen
    }
}

/// A record of all draws in a test, to check that no key is used twice.
#[cfg(test)]
pub(crate) mod drawn {
    use std::cell::RefCell;

    use super::{DrawKey, NodeId};

    /// The node, its start count, the protocol and the key.
    pub(crate) type Key = (NodeId, u32, u8, DrawKey);

    thread_local! {
        static ALL: RefCell<Vec<Key>> = const { RefCell::new(Vec::new()) };
    }

    pub(super) fn note(key: Key) {
        ALL.with_borrow_mut(|all| all.push(key));
    }

    pub(crate) fn take() -> Vec<Key> {
        ALL.take()
    }
}

/// A protocol's access to its node and the environment.
#[derive(Debug)]
pub struct Context<'a> {
    /// The node.
    pub me: &'a mut NodeState,
    pub(crate) now: SimTime,
    pub(crate) around: &'a Surroundings<'a>,
    pub(crate) arrival: Option<Arrival>,
    /// Whether a report covers the packet that is being handled.
    pub(crate) is_accounted_for: bool,
    /// The number of the protocol, as in its packet kinds.
    pub(crate) protocol: u8,
    /// The node's start count when the protocol started.
    pub(crate) begun: u32,
    pub(crate) out: &'a mut Vec<Output>,
}

impl<'a> Context<'a> {
    pub(crate) fn new(
        me: &'a mut NodeState,
        (protocol, begun): (u8, u32),
        now: SimTime,
        around: &'a Surroundings<'a>,
        out: &'a mut Vec<Output>,
    ) -> Self {
        Self {
            me,
            now,
            around,
            arrival: None,
            is_accounted_for: false,
            protocol,
            begun,
            out,
        }
    }
}

impl Context<'_> {
    // -- reading --

    /// Returns the number of links that the received news has crossed since its origin.
    #[inline]
    #[must_use]
    pub fn hops(&self) -> u32 {
        self.arrival.map_or(0, |arrival| arrival.hops)
    }

    /// Returns the settings of the run.
    #[inline]
    #[must_use]
    pub fn rules(&self) -> &Settings {
        self.around.rules
    }

    /// Returns the value of the protocol's option with that number: the index of the chosen word, and the number that follows it.
    #[must_use]
    pub fn option(&self, number: usize) -> (usize, u32) {
        let layer = match self.protocol < Membership::FIRST {
            true => Layer::Dissemination,
            false => Layer::Membership,
        };
        self.around.choice.option(layer, number)
    }

    /// Returns the start of the current round if rounds are synchronous. In a synchronous round a node acts on what it knew at
    /// the start.
    #[must_use]
    pub fn round_began(&self) -> Option<SimTime> {
        self.around.rules.round_began(self.now)
    }

    /// Returns the nodes that this node can contact, in order of number. If every node knows all others, they are in order of
    /// arrival and include the node itself.
    #[must_use]
    pub fn pool(&self) -> &[NodeId] {
        self.around.everybody.unwrap_or(self.me.peers())
    }

    /// Returns whether the node can contact another one, not only answer it.
    #[must_use]
    pub fn can_reach(&self, other: NodeId) -> bool {
        self.around.everybody.is_some() || self.me.peers().binary_search(&other).is_ok()
    }

    /// Returns the nodes that this node can contact, except `other`.
    #[inline]
    #[must_use]
    pub fn peers_but(&self, other: Option<NodeId>) -> Rc<[NodeId]> {
        if let Some(everybody) = self.around.everybody {
            let is_included = |peer: &&NodeId| Some(**peer) != other && **peer != self.me.id;
            return everybody.iter().filter(is_included).copied().collect();
        }
        let peers = self.me.peers();
        let place = other.and_then(|other| peers.binary_search(&other).ok());
        let (before, after) = match place {
            Some(place) => (&peers[..place], &peers[place + 1..]),
            None => (peers, &[][..]),
        };
        // The length of a chain of two slices is known, so that the list is allocated once.
        before.iter().chain(after).copied().collect()
    }

    /// Returns the favourite of an origin as the node knew it at the start of the current round. The origin may be the node
    /// itself.
    #[must_use]
    pub fn had(&self, origin: NodeId) -> Option<KnownBook> {
        self.me.row_as_of(self.round_began(), origin)
    }

    /// Returns every favourite that the node knew at the start of the current round as a rumor, its own first.
    #[must_use]
    pub fn all_it_had(&self) -> Vec<Message> {
        let others = self.me.books().iter().map(|(origin, _)| origin);
        let all = std::iter::once(self.me.id).chain(others);
        all.filter_map(|origin| Some(self.rumor(origin, self.had(origin)?)))
            .collect()
    }

    /// Returns the favourites that the node knew at the start of the round and that are newer than in another node's digest, or
    /// absent there. The digest can be in any order.
    #[must_use]
    pub fn newer_than(&self, theirs: &[(NodeId, u64)]) -> Vec<Message> {
        let mut theirs = theirs.to_vec();
        theirs.sort_unstable();
        let version = |id: NodeId| {
            let place = theirs.binary_search_by_key(&id, |(id, _)| *id);
            place.ok().map(|place| theirs[place].1)
        };
        let mut newer = self.all_it_had();
        newer.retain(|rumor| version(rumor.origin) < Some(rumor.version));
        newer
    }

    /// Returns the entries of another node's digest that are newer than what this node knew at the start of the round.
    #[must_use]
    pub fn lacking(&self, theirs: &[(NodeId, u64)]) -> Rc<[(NodeId, u64)]> {
        let own = |id: NodeId| self.had(id).map(|row| row.version);
        let theirs = theirs.iter().copied();
        theirs
            .filter(|&(id, version)| own(id) < Some(version))
            .collect()
    }

    /// Returns the size of a packet on the wire in bytes.
    #[must_use]
    pub fn wire_bytes(&self, packet: &Packet) -> u32 {
        self.around.directory.wire_bytes(packet)
    }

    /// Returns the length of `count` rounds.
    #[must_use]
    pub fn rounds(&self, count: u32) -> Span {
        let round = self.rules().gossip().unwrap_or(Span::ZERO);
        Span::from_micros(round.as_micros().saturating_mul(count.into()))
    }

    /// Returns a row of the books table as a rumor. Its identity depends only on the seed, the origin and the version, so every
    /// node sends the same one.
    #[must_use]
    pub fn rumor(&self, origin: NodeId, row: KnownBook) -> Message {
        Message {
            uuid: identity_of_rumor(self.around.seed, origin, row.version),
            origin,
            version: row.version,
            ttl: Message::ttl_after(row.hops),
            book: row.book,
        }
    }

    /// Returns the node's own favourite as a [rumor](Self::rumor).
    #[must_use]
    pub fn own_rumor(&self) -> Message {
        self.rumor(self.me.id, self.me.own_row())
    }

    // -- random draws --

    /// Returns the random draws of the node for the protocol with that number.
    #[must_use]
    pub(super) fn draws(&self, protocol: u8) -> Draws {
        Draws {
            seed: self.around.seed,
            protocol,
            id: self.me.id,
            begun: self.me.begun,
            is_in_pool: self.around.everybody.is_some(),
        }
    }

    /// Returns the random number below `bound` for this key. Each key must be drawn only once.
    #[must_use]
    pub fn draw(&self, key: DrawKey, bound: u32) -> u32 {
        self.draws(self.protocol).draw(key, bound)
    }

    /// Returns the random number below `bound` for this key that is the same at all nodes.
    #[must_use]
    pub fn common_draw(&self, key: DrawKey, bound: u32) -> u32 {
        let stream = self.draws(self.protocol).stream(u64::MAX, key);
        stream.draw(key.draw.into()).below(bound)
    }

    /// Returns the key of a draw about the current round.
    #[must_use]
    pub fn round_key(&self, what: u8) -> DrawKey {
        DrawKey {
            what,
            whose: self.me.id,
            nth: self.me.rounds(),
            draw: 0,
        }
    }

    /// Returns the partner of this round, picked uniformly from the nodes that this node can contact.
    #[must_use]
    pub fn partner(&self) -> Option<NodeId> {
        self.partners(1).pop()
    }

    /// Returns `count` distinct partners for this round, picked uniformly, or all nodes if there are fewer. The first one is the
    /// [partner](Self::partner) of this round.
    #[must_use]
    pub fn partners(&self, count: u32) -> Vec<NodeId> {
        self.some_others(count, self.round_key(PARTNERS))
    }

    /// Returns `count` distinct other nodes, picked uniformly, or all if there are fewer. Uses one draw for each, from `key.draw`
    /// on.
    #[must_use]
    pub fn some_others(&self, count: u32, key: DrawKey) -> Vec<NodeId> {
        self.draws(self.protocol)
            .some_others(self.pool(), count, key)
    }

    /// Returns `count` elements in random order, picked uniformly, or all if there are fewer. Uses one draw for each, from 0 on.
    #[must_use]
    pub fn sample<T>(&self, mut all: Vec<T>, count: usize, key: DrawKey) -> Vec<T> {
        let count = count.min(all.len());
        for place in 0..count {
            let draw = u32::try_from(place).unwrap_or(u32::MAX);
            let left = u32::try_from(all.len() - place).unwrap_or(u32::MAX);
            all.swap(
                place,
                place + self.draw(DrawKey { draw, ..key }, left) as usize,
            );
        }
        all.truncate(count);
        all
    }

    /// Returns a random node, picked uniformly from the node itself and all nodes that it can contact.
    #[must_use]
    pub fn anybody(&self, key: DrawKey) -> Option<NodeId> {
        let pool = self.pool();
        let has_me = self.around.everybody.is_some();
        let all = pool.len() + usize::from(!has_me);
        let chosen = self.draw(key, u32::try_from(all).unwrap_or(u32::MAX));
        Some(pool.get(chosen as usize).copied().unwrap_or(self.me.id))
    }

    // -- actions --

    /// Sends a packet of one of the protocol's own kinds.
    pub fn send(&mut self, to: NodeId, packet: Packet) {
        self.send_after(1, to, packet);
    }

    /// Sends a packet whose news will have crossed `hops` links on arrival.
    pub fn send_after(&mut self, hops: u32, to: NodeId, packet: Packet) {
        self.out.push(Output::Send { to, packet, hops });
    }

    /// Sets a timer: calls [`Protocol::wake`](super::Protocol::wake) with the same arguments after that time.
    pub fn wake(&mut self, after: Span, what: u8, about: NodeId, nth: u32) {
        let timer = Timer::Own(ProtocolTimer {
            protocol: self.protocol,
            what,
            about,
            nth,
            begun: self.begun,
        });
        self.out.push(Output::Wake { after, timer });
    }

    /// Records in the protocol's `members` what the node believes about another from now on, and reports a change. A node that is
    /// believed dead is no longer a peer; any other becomes one.
    pub fn believe(&mut self, members: &mut MemberView, said: Opinion, because: Grounds) {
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
        // Initial peers are no news.
        if before != Some(said.is) && because != Grounds::Given {
            self.report(Report::Believes {
                about: said.about,
                is: said.is,
                because,
            });
        }
    }

    /// Sends a rumor to peers, unless its TTL is spent.
    #[inline]
    pub fn tell(&mut self, peers: &[NodeId], message: Message, hops: u32) {
        if message.ttl == 0 {
            return;
        }
        self.out.extend(peers.iter().map(|&to| Output::Send {
            to,
            packet: Packet::Rumor(Kind::RUMOR, message),
            hops,
        }));
    }

    /// Stores a rumor in the books table if it is newer than the record there, and returns the result. To a rumor that names the
    /// node itself as the origin, the node responds with a newer version of its true favourite.
    #[inline(always)]
    pub fn take(&mut self, message: &Message) -> Verdict {
        let round = self.round_began();
        if message.origin == self.me.id {
            if message.version <= self.me.version() || !self.rules().refutes() {
                let known = self.me.version();
                return Verdict::Stale { known };
            }
            self.me.outgrow(round, message.version);
            let version = self.me.version();
            return Verdict::Forged { version };
        }
        match self.me.books().version(message.origin) {
            Some(known) if known >= message.version => Verdict::Stale { known },
            before => {
                let arrival = self
                    .arrival
                    .expect("BUG: a rumor is stored before it arrives");
                let row = KnownBook {
                    book: message.book,
                    version: message.version,
                    heard_at: self.now,
                    source: arrival.from.map_or(Source::Hand, Source::Node),
                    hops: match arrival.is_rumor {
                        true => arrival.hops,
                        false => message.crossed(),
                    },
                    copy: arrival.copy,
                };
                self.me.put(round, message.origin, row);
                Verdict::New { before }
            }
        }
    }

    /// Stores a rumor like [`take`](Self::take) and reports it. Of several rumors in one packet it reports only the news.
    pub fn learn(&mut self, message: &Message) -> Verdict {
        let verdict = self.take(message);
        let is_news = matches!(verdict, Verdict::New { .. } | Verdict::Forged { .. });
        if is_news || self.arrival.is_some_and(|arrival| arrival.is_rumor) {
            self.report(Report::Heard {
                message: *message,
                verdict,
                onward: Onward::Kept,
                learned: false,
            });
        }
        verdict
    }

    /// Resets the known version of an origin whose favourite was deleted, so that any later rumor about it is news.
    pub fn forget(&mut self, origin: NodeId) {
        let round = self.round_began();
        if let Some(&row) = self.me.books().get(origin) {
            self.me.put(round, origin, KnownBook { version: 0, ..row });
            self.report(Report::Stopped(self.rumor(origin, row)));
        }
    }

    /// Marks the record of an origin as heard just now.
    pub fn freshen(&mut self, origin: NodeId) {
        self.me.freshen(self.now, origin);
    }

    /// Marks a message as seen, and returns whether it was new.
    #[inline]
    pub fn see(&mut self, uuid: Uuid) -> bool {
        let (rules, seen) = (self.around.rules, &mut self.me.seen);
        match rules.forget() {
            None => seen.insert(uuid, rules.cache()),
            Some(forget) => seen.insert_for(uuid, rules.cache(), self.now, forget),
        }
    }

    /// Draws the identity of a new message of this node and marks it as seen, so that an echo is no news.
    pub fn mint(&mut self) -> Uuid {
        let uuid = identity(self.around.seed, self.me.id, self.me.uuids_drawn);
        self.me.uuids_drawn += 1;
        self.see(uuid);
        uuid
    }

    /// Makes the origin of a rumor a peer, if the membership protocol learns peers from rumors and the peer limit allows it.
    /// Returns whether it did.
    #[inline]
    pub fn meet(&mut self, origin: NodeId) -> bool {
        self.me.peers().len() < self.room() && self.me.add_peer(origin)
    }

    /// Adds a peer that the node was given, and reports it.
    pub fn link(&mut self, peer: NodeId) {
        if self.me.add_peer(peer) {
            self.report(Report::Linked(peer));
        }
    }

    /// Returns the number of peers up to which a node adds the nodes that it hears of.
    #[inline]
    #[must_use]
    pub fn room(&self) -> usize {
        match self.around.choice.learns_peers() {
            true => self.around.rules.peers(),
            false => 0,
        }
    }

    /// Adds a report to the outputs.
    #[inline]
    pub fn report(&mut self, report: Report) {
        self.is_accounted_for |= matches!(
            report,
            Report::Heard { .. } | Report::Answered { .. } | Report::Introduced { .. }
        );
        self.out.push(Output::Report(report));
    }
}
