//! The state that every node has, whichever protocols it runs: its favourite, books table, peers and seen messages.

use std::rc::Rc;

use uuid::{Builder, Uuid};

use super::{Books, KnownBook, SeenCache, Source};
use crate::base::heap::unshare;
use crate::base::rng::{Purpose, Seed, Stream};
use crate::base::time::{SimTime, Span};
use crate::message::{BookId, NodeId, VERSION_MAX};

/// The maximum number of peers of a node.
pub(crate) const PEERS_MAX: usize = 1_000;

thread_local! {
    /// The peers of every new node, which saves an allocation for each.
    static NO_PEERS: Rc<Vec<NodeId>> = Rc::default();
}

/// The memory that a node keeps across a restart.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Memory {
    /// Its books and its peers.
    #[default]
    Books,
    /// Only its own favourite and the version counter.
    Blank,
    /// Only its own favourite; the version counter restarts at 1.
    Amnesia,
}

impl Memory {
    /// Returns the word for it after `restart`, with a leading space.
    pub(crate) fn word(self) -> &'static str {
        match self {
            Self::Books => "",
            Self::Blank => " blank",
            Self::Amnesia => " amnesia",
        }
    }
}

/// The state of a node apart from its protocols. A protocol reads it directly and changes it through its
/// [`Context`](super::Context). The fields that every message touches come first, side by side.
#[derive(Clone, Debug)]
#[repr(C)]
pub(crate) struct NodeState {
    pub(super) id: NodeId,
    favourite: BookId,
    /// The version of the favourite. It decreases only in a restart with [`Memory::Amnesia`].
    version: u64,
    /// The number of rounds begun. Survives restarts, so that no random draw is repeated.
    rounds: u64,
    /// Removed peers of which the dissemination protocol has not yet been notified.
    lost: Vec<NodeId>,
    pub(crate) books: Books,
    /// In order of number; never contains `id`; at most [`PEERS_MAX`]. Copies share them until one of them changes its own.
    peers: Rc<Vec<NodeId>>,
    /// The number of times it has started protocols. Survives restarts, because the keys of random draws include it.
    pub(super) begun: u32,
    incarnation: u32,
    pub(crate) seen: SeenCache,
    /// The records that were replaced in the current round. Kept only if rounds are synchronous.
    overwritten: Vec<Overwritten>,
    /// The time at which the favourite was picked.
    picked_at: SimTime,
    introducer: Option<NodeId>,
    /// The total by which its clock was set ahead, in microseconds. Survives restarts.
    clock_offset_micros: u64,
    /// The numbers of draws made for message identities and for peers. Survive restarts, so that no identity is drawn
    /// twice.
    pub(super) uuids_drawn: u64,
    pub(super) peers_drawn: u64,
    /// The books that its script believes in, if it runs one. They are shown in place of `books`, and have no effect on the run.
    pub(crate) script_books: Option<Box<Books>>,
}

/// The start of a round, an origin, and its record at that time. `None` stands for an origin that was unknown.
type Overwritten = (SimTime, NodeId, Option<KnownBook>);

impl NodeState {
    /// Returns the initial state: the first favourite is version 1, and the node knows nobody.
    #[must_use]
    pub(crate) fn new(id: NodeId, favourite: BookId) -> Self {
        Self {
            id,
            favourite,
            version: 1,
            picked_at: SimTime::ZERO,
            books: Books::default(),
            peers: NO_PEERS.with(Rc::clone),
            lost: Vec::new(),
            introducer: None,
            seen: SeenCache::default(),
            incarnation: 0,
            begun: 0,
            rounds: 0,
            clock_offset_micros: 0,
            uuids_drawn: 0,
            peers_drawn: 0,
            script_books: None,
            overwritten: Vec::new(),
        }
    }

    /// Returns the node's number.
    pub(crate) fn id(&self) -> NodeId {
        self.id
    }

    /// Returns the favourite book.
    pub(crate) fn favourite(&self) -> BookId {
        self.favourite
    }

    /// Returns the time at which the favourite was picked.
    pub(crate) fn picked_at(&self) -> SimTime {
        self.picked_at
    }

    /// Returns the version of the favourite. It is at least the number of favourites so far, except after amnesia.
    pub(crate) fn version(&self) -> u64 {
        self.version
    }

    /// Returns the table of other nodes' favourites.
    pub(crate) fn books(&self) -> &Books {
        &self.books
    }

    /// Returns the known version of an origin's favourite. The origin may be the node itself.
    pub(crate) fn known_version(&self, origin: NodeId) -> Option<u64> {
        if origin == self.id {
            return Some(self.version);
        }
        self.books.get(origin).map(|row| row.version)
    }

    /// Returns the peers in order of number. Under a membership protocol in which every node knows all others there are
    /// none.
    pub(crate) fn peers(&self) -> &[NodeId] {
        &self.peers
    }

    /// Returns the shared list of peers. It stays the same `Rc` until a peer is added or removed.
    pub(crate) fn peers_to_keep(&self) -> &Rc<Vec<NodeId>> {
        &self.peers
    }

    /// Returns the cache of seen messages.
    pub(crate) fn seen(&self) -> &SeenCache {
        &self.seen
    }

    /// Returns the number of restarts. SWIM's incarnation number is another one: it grows with each refutation.
    pub(crate) fn incarnation(&self) -> u32 {
        self.incarnation
    }

    /// Returns the number of times it has started protocols. The state of a protocol dates from the latest start. That is its epoch.
    pub(crate) fn begun(&self) -> u32 {
        self.begun
    }

    /// Returns the node through which it joined the room, if any.
    pub(crate) fn introducer(&self) -> Option<NodeId> {
        self.introducer
    }

    /// Returns the number of rounds begun.
    pub(crate) fn rounds(&self) -> u64 {
        self.rounds
    }

    /// Returns its own favourite as a row of the books table.
    pub(super) fn own_row(&self) -> KnownBook {
        KnownBook {
            book: self.favourite,
            version: self.version,
            heard_at: self.picked_at,
            source: Source::Hand,
            hops: 0,
            copy: 0,
        }
    }

    /// Returns the current record of an origin. The origin may be the node itself.
    pub(crate) fn row(&self, origin: NodeId) -> Option<KnownBook> {
        if origin == self.id {
            Some(self.own_row())
        } else {
            self.books.get(origin).copied()
        }
    }

    /// Returns the record of an origin as it was at the start of a synchronous round, or the current one if `round` is
    /// `None`.
    pub(super) fn row_as_of(&self, round: Option<SimTime>, origin: NodeId) -> Option<KnownBook> {
        let mut all = self.overwritten.iter();
        match all.find(|(began, other, _)| (Some(*began), *other) == (round, origin)) {
            Some((.., before)) => *before,
            None => self.row(origin),
        }
    }

    /// Saves the record that is about to be replaced, if rounds are synchronous. Only the first one in a round counts.
    fn overwrite(&mut self, round: Option<SimTime>, origin: NodeId) {
        let Some(began) = round else { return };
        if self
            .overwritten
            .first()
            .is_none_or(|(other, ..)| *other != began)
        {
            self.overwritten.clear();
            // Experiments have a single rumor, and `push` would make room for four.
            self.overwritten.reserve_exact(1);
        }
        if !self
            .overwritten
            .iter()
            .any(|(_, other, _)| *other == origin)
        {
            self.overwritten.push((began, origin, self.row(origin)));
        }
    }

    pub(super) fn put(&mut self, round: Option<SimTime>, origin: NodeId, row: KnownBook) {
        // Most runs have no synchronous rounds, and skip the call.
        if round.is_some() {
            self.overwrite(round, origin);
        }
        self.books.put(origin, row);
    }

    pub(crate) fn pick(&mut self, round: Option<SimTime>, now: SimTime, book: BookId) {
        self.overwrite(round, self.id);
        self.favourite = book;
        self.version = (self.version + 1).min(VERSION_MAX);
        self.picked_at = now;
    }

    /// Sets the time of a record to now.
    pub(super) fn freshen(&mut self, now: SimTime, origin: NodeId) {
        if origin == self.id {
            self.picked_at = now;
        } else if let Some(&row) = self.books.get(origin) {
            let heard_at = now;
            self.books.put(origin, KnownBook { heard_at, ..row });
        }
    }

    /// Moves the version past one that a forged message used in this node's name.
    pub(super) fn bump_version_past(&mut self, round: Option<SimTime>, version: u64) {
        self.overwrite(round, self.id);
        self.version = (version + 1).min(VERSION_MAX);
    }

    pub(crate) fn set_introducer(&mut self, introducer: NodeId) {
        self.introducer = Some(introducer);
    }

    /// Counts a start of the protocols and returns the new count.
    pub(crate) fn begin_protocols(&mut self, now: SimTime) -> u32 {
        if self.begun == 0 {
            self.picked_at = now;
        }
        self.begun += 1;
        self.begun
    }

    pub(crate) fn put_clock_ahead(&mut self, by: Span) {
        self.clock_offset_micros += by.as_micros();
    }

    /// Returns the microseconds by which its clock was set ahead, which may exceed the longest span.
    pub(crate) fn micros_ahead(&self) -> u64 {
        self.clock_offset_micros
    }

    /// Returns the reading of the node's clock: the seconds since the run began, plus those by which it was set ahead.
    pub(super) fn clock(&self, now: SimTime) -> u64 {
        self.clock_millis(now) / 1_000
    }

    /// Returns the same in milliseconds.
    pub(super) fn clock_millis(&self, now: SimTime) -> u64 {
        (now.as_micros() + self.clock_offset_micros) / 1_000
    }

    pub(crate) fn begin_round(&mut self) {
        self.rounds += 1;
    }

    /// Adds a peer, unless it is one already, is the node itself, or the limit is reached. Returns whether it was
    /// added.
    pub(crate) fn add_peer(&mut self, peer: NodeId) -> bool {
        if peer == self.id || self.peers.len() >= PEERS_MAX {
            return false;
        }
        match self.peers.binary_search(&peer) {
            Ok(_) => false,
            Err(at) => {
                unshare(&mut self.peers).insert(at, peer);
                true
            }
        }
    }

    /// Removes a peer and returns whether it was one.
    pub(crate) fn remove_peer(&mut self, peer: NodeId) -> bool {
        let index = self.peers.binary_search(&peer);
        if let Ok(at) = index {
            Rc::make_mut(&mut self.peers).remove(at);
            self.lost.push(peer);
        }
        index.is_ok()
    }

    /// Returns whether [`next_lost`](Self::next_lost) may return a peer.
    pub(crate) fn has_lost(&self) -> bool {
        !self.lost.is_empty()
    }

    /// Returns the next peer that was removed since the last call and is still not a peer.
    #[inline]
    pub(crate) fn next_lost(&mut self) -> Option<NodeId> {
        while let Some(peer) = self.lost.pop() {
            if self.peers.binary_search(&peer).is_err() {
                return Some(peer);
            }
        }
        None
    }

    /// Begins a new incarnation. The node forgets the seen messages and, unless `memory` is [`Memory::Books`], its
    /// books and peers.
    ///
    /// It keeps its introducer, its favourite and the version counter, so that no version is used twice. Only with
    /// [`Memory::Amnesia`] the counter restarts at 1.
    pub(crate) fn reincarnate(&mut self, memory: Memory) {
        self.incarnation += 1;
        self.seen.clear();
        self.script_books = None;
        self.overwritten.clear();
        if memory != Memory::Books {
            self.books = Books::default();
            self.peers = Rc::default();
        }
        if memory == Memory::Amnesia {
            self.version = 1;
        }
    }
}

/// Returns the identity of a node's `nth` message, counted from 0.
pub(crate) fn identity(seed: Seed, node: NodeId, nth: u64) -> Uuid {
    random_uuid(Stream::new(seed, Purpose::Uuid, u64::from(node.0)), nth)
}

/// Returns the identity of a rumor in protocols in which every sender uses the same one.
pub(super) fn identity_of_rumor(seed: Seed, origin: NodeId, version: u64) -> Uuid {
    random_uuid(
        Stream::new(seed, Purpose::Rumor, u64::from(origin.0)),
        version,
    )
}

fn random_uuid(stream: Stream, nth: u64) -> Uuid {
    let halves = [0, 1].map(|half| stream.draw(nth * 2 + half).bits());
    let bits = u128::from(halves[0]) << 64 | u128::from(halves[1]);
    Builder::from_random_bytes(bits.to_be_bytes()).into_uuid()
}
