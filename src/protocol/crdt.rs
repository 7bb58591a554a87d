//! Conflict-free replicated data types: replicas that converge in whatever order updates arrive. \[Shapiro2011\]; by deltas,
//! \[Almeida2018\].
//!
//! The data answers the question which books anyone has read. Each favourite that a node ever had is an event with a unique name:
//! the node and the version. Two replicas with the same events have the same value, regardless of order and repeats:
//!
//! - *g-set*, a set that only grows: every book that ever was a favourite.
//! - *pn-counter*, two counters that only grow: the number of favourites picked, minus the number deleted.
//! - *lww*, the last writer wins: the favourite with the latest time on its node's clock. On a tie the node with the greater
//!   number wins. The time is the favourite's version, as in Cassandra, so a node whose clock is ahead wins.
//! - *or-set*, a set from which a replica removes only the additions that it has seen. A node that deletes its favourite removes
//!   every addition of that book that it knows. A concurrent addition remains: the add wins.
//!
//! With *state* a replica sends all its events to another one each round. With *delta* it sends the events that the other has not
//! acknowledged. With *op* each event is sent to all peers once and forwarded by them. As the paper says, nothing then makes up
//! for a lost message.
//!
//! Superseded events are dropped. A replica keeps the newest event of each node and, in addition, one event for each book
//! (g-set), the first event of each node and every deletion (pn-counter), or the newest event of each node for each book
//! (or-set). A message contains no more than that.
//!
//! A replica is on the node's disk: a plain `restart` keeps it, and `blank` or `amnesia` lose it. Acknowledgements are always lost.
//!
//! # Differences
//!
//! - The paper's operation-based types need a broadcast that loses no message. `op` deliberately has no such broadcast, so that you can
//!   see what message loss does.
//! - The paper's or-set needs operations to arrive in causal order. Here the order does not matter, because a removal lists the
//!   additions that it removes.
//! - In the paper, the last writer is decided by timestamps that respect causality. `lww` uses each node's own clock, as Cassandra
//!   does, so that you can see what a wrong clock does.
//! - In the paper, a delta is one message. Here an or-set sends its additions and its removals in two messages, and each message is
//!   acknowledged separately.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::guide::{Effects, Fit, Guide, Options, Purpose, Wiring};
use super::safeguard::{Condition, Number, Price, Quantity, Safeguard};
use super::{
    Answer, Circumstances, Context, Layer, Mark, NodeState, PacketKind, Protocol, ProtocolConfig,
    ProtocolInfo, ProtocolOption, Question, Reach, Records, Retransmission, Routes, Verdict,
};
use crate::base::english::counted;
use crate::message::{BookId, Kind, Message, NodeId, Packet};

/// The numbers of the rules in its guide.
mod rule {
    pub(super) const UPDATE_LOCALLY: u8 = 1;
    pub(super) const PROPAGATE: u8 = 2;
    pub(super) const MERGE: u8 = 3;
}

names! { kinds: STATE, ACK, REMOVED, REMOVED_ACK, RESTARTED, RESTART_ACK }
names! { options: TYPE = "g-set", REPLICATION = "state" }
names! { words of TYPE: G_SET = "g-set", PN_COUNTER = "pn-counter", LWW = "lww", OR_SET = "or-set" }
names! { words of REPLICATION: BY_STATE = "state", BY_DELTA = "delta", BY_OP = "op" }

/// The unique name of an event: its node and version.
type Dot = (NodeId, u64);

/// The state of a replica.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    /// The data type, as the index of its word.
    kind: usize,
    events: Records,
    /// For a g-set: the event that represents each book.
    books: BTreeMap<BookId, Dot>,
    /// For an or-set: the events whose book was removed.
    removed: BTreeSet<Dot>,
    log: DeltaBuffer,
    others: Vec<Replica>,
    /// The cached contents of its messages with *state*, until something changes.
    state: Option<[Rc<[Message]>; 2]>,
    /// Whether an event was added or removed since the beginning of the last merge.
    has_changed: bool,
}

/// The events in the order in which a replica learned of them or of their removal, numbered from 1. Obsolete entries are dropped
/// from time to time.
#[derive(Clone, Debug, Default)]
struct DeltaBuffer {
    entries: Vec<(u64, Dot, bool)>,
    last: u64,
    /// The number of entries that remained after the last cleanup.
    kept: usize,
}

/// A replica's knowledge of another one.
#[derive(Clone, Copy, Debug)]
struct Replica {
    id: NodeId,
    /// The number of its latest start. Acknowledgements from before it are void.
    epoch: u64,
    /// The numbers of the log entries up to which it has every event, and every removal.
    acked: [u64; 2],
    /// Whether it knows of this node's latest start.
    has_acked_restart: bool,
}

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        number: Number::Choice("op"),
        subject: "the kind of message",
        named: ["whole states", "deltas", "single operations"],
        reason: "An operation is sent only once. A state or a delta is sent again, and makes up for a lost one.",
        compared: [2, 0],
        danger: Condition::new(
            "when one message in five is lost",
            "run 20 rounds; loss 20%; book 8001 Gossip",
        ),
        harm: Quantity::Shortfall,
        price: Price::Of(Quantity::Bytes),
    },
    Safeguard::ROUND,
];

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "crdt",
        version: 4,
        is: "Nodes work out which books anybody has read. All end with the same answer, in whatever order messages arrive.",
        paper: "Shapiro et al. 2011, CRDTs; Almeida et al. 2018",
        kinds: &[
            PacketKind::news("an update of {}", "{}").of_set(),
            PacketKind::answer("an acknowledgement", "have them"),
            PacketKind::news("a removal of {}", "removed {}").of_set(),
            PacketKind::answer("an acknowledgement of the removal", "have removed"),
            PacketKind::question("a notice of its restart", "restarted"),
            PacketKind::answer("a welcome back", "welcome"),
        ],
        options: &[
            ProtocolOption::new(&["g-set", "pn-counter", "lww", "or-set"])
                .is("Data type (Shapiro 2011): all books, a count, the last one written, or those not removed"),
            ProtocolOption::new(&["state", "delta", "op"])
                .is("What is sent: the whole state, what the other lacks (Almeida 2018), or each operation once"),
        ],
        ..ProtocolInfo::DISSEMINATION
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Repair,
        title: "CRDT",
        tagline: "sets that merge",
        scenario: "sets-that-merge",
        fit: |_| Fit::new("crdt over everyone", Wiring::Complete, 3_000, 600),
        rules: &[
            "Add each new favourite to your own set.",
            "Each round, send your set to someone at random.",
            "Got a set? Merge it with yours. Nothing is overwritten.",
        ],
        rule_for_options,
        unit: |_| "number",
        arrows: &[
            "merge: {}",
            "got it",
            "removed: {}",
            "got it",
            "I have restarted",
            "welcome back",
        ],
        safeguards: SAFEGUARDS,
        labels: &["Data type", "Sends"],
        effects: Some(Effects {
            restart: None,
            crash: "The updates that a dead node has passed on live on in the other copies.",
            pause: "A frozen node falls behind. After the thaw, merging makes up for that.",
            split: "Each side goes on updating its own copies, and nobody has to wait.",
            heal: "The copies can merge again, in any order and without a conflict.",
            loss: "A lost message only causes a delay: a later one makes up for it.",
        }),
        marks_rows: true,
        never_rests: true,
        ..Guide::DEFAULT
    };

    const QUESTION: Question = Question::Value;

    fn start(&mut self, cx: &mut Context<'_>) {
        // The run may have chosen another data type while the node was dead.
        if self.kind != cx.word(TYPE) {
            *self = Self {
                kind: cx.word(TYPE),
                ..Self::default()
            };
        }
        let saved = Vec::from_iter(self.events.iter().map(dot));
        for event in saved {
            self.record_change(event, self.removed.contains(&event), cx);
        }

        self.write(cx.me.picked_at().as_micros() / 1_000, cx);
        self.publish(cx);
        // A counter would take the versions of a table for counts, and they may be timestamps.
        if self.kind == PN_COUNTER {
            return;
        }
        // In a room that was running another protocol, the node has heard of these events already.
        let rows = cx.me.books().iter();
        for event in Vec::from_iter(rows.map(|(origin, row)| cx.rumor(origin, *row))) {
            self.add(event, None, cx);
        }
    }

    fn saved(&self) -> Self {
        Self {
            kind: self.kind,
            events: self.events.clone(),
            books: self.books.clone(),
            removed: self.removed.clone(),
            ..Self::default()
        }
    }

    fn news(&mut self, cx: &mut Context<'_>) {
        cx.rule(rule::UPDATE_LOCALLY, "adds its new favourite");
        let me = cx.me.id();
        // The new favourite is not yet in the events, so the latest one is the replaced one.
        let before = self.events.of(me).last().map(|before| before.book);
        self.write(cx.me.clock_millis(cx.now), cx);
        self.publish(cx);
        if let (OR_SET, BookId::GONE, Some(book)) = (self.kind, cx.me.favourite(), before) {
            let seen = self.events.iter().filter(|event| event.book == book);
            let seen: Vec<Message> = seen.copied().collect();
            self.remove(&seen, None, cx);
        }
    }

    fn round(&mut self, cx: &mut Context<'_>) {
        let Some(partner) = cx.partner() else { return };
        let does = if sends_sets(cx) {
            "sends {to} the set"
        } else {
            "sends {to} an update"
        };
        cx.sending_rule(rule::PROPAGATE, does);
        match cx.word(REPLICATION) {
            BY_STATE => {
                let [events, removed] = self.state();
                cx.send(partner, Packet::Rumors(STATE, events));
                if !removed.is_empty() {
                    cx.send(partner, Packet::Rumors(REMOVED, removed));
                }
            }
            BY_DELTA => {
                let other = self.others.iter().find(|other| other.id == partner);
                // Otherwise the partner would not resend what this node had acknowledged before its restart.
                if cx.begun > 1 && !other.is_some_and(|other| other.has_acked_restart) {
                    cx.send(partner, Packet::Versions(RESTARTED, [epoch(cx)].into()));
                }
                self.send_delta(partner, cx);
            }
            _ => {}
        }
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
        if let (Packet::Versions(kind, dots), Some(from)) = (packet, from) {
            return self.receive_notice(from, *kind, dots, cx);
        }
        let does = if sends_sets(cx) {
            "merges the two sets"
        } else {
            "merges the update"
        };
        cx.rule(rule::MERGE, does);
        self.has_changed = false;
        for message in packet.rumors() {
            if let Verdict::Forged { .. } = cx.learn(message) {
                // The node's new version is news again.
                self.publish(cx);
                continue;
            }
            let ttl = message.ttl.saturating_sub(1);
            self.add(Message { ttl, ..*message }, from, cx);
        }
        let (Packet::Rumors(kind, all), Some(from)) = (packet, from) else {
            return;
        };
        let is_removed = *kind == REMOVED;
        if is_removed {
            self.remove(all, Some(from), cx);
        }
        if let (BY_DELTA, [first, ..], [.., last]) = (cx.word(REPLICATION), &**all, &**all) {
            let kind = if is_removed { REMOVED_ACK } else { ACK };
            let got = [epoch(cx), dot(first), dot(last)];
            cx.send(from, Packet::Versions(kind, got.into()));
        }
    }

    fn records(&self) -> Option<&Records> {
        Some(&self.events)
    }

    fn has_merged(&self) -> bool {
        self.has_changed
    }

    /// A replica has no answer until it has started, because it then adds at least its node's favourite.
    fn answer(&self) -> Option<Answer> {
        self.events.iter().next().and_then(|_| self.value())
    }

    /// Returns the value of the merge of all replicas.
    fn truth(nodes: &[&Self]) -> Option<Answer> {
        let mut merged = Self {
            kind: nodes.first()?.kind,
            ..Self::default()
        };
        for replica in nodes {
            for event in replica.events.iter() {
                merged.events.add(*event);
            }
            merged.removed.extend(&replica.removed);
        }
        merged.value()
    }

    fn mark(&self, about: NodeId, _: Circumstances<'_>) -> Option<Mark> {
        let (added, removed) = self.slots(about).filter(|_| self.kind == PN_COUNTER)?;
        Some(Mark::Slots { added, removed })
    }

    fn facts(&self, _: &NodeState) -> Vec<(&'static str, String)> {
        let fact = match self.value() {
            Some(Answer::Books(books)) => ("its set has", counted(books.len() as u64, "book")),
            Some(Answer::Count(count)) => ("its counter is at", count.to_string()),
            _ => return Vec::new(),
        };
        vec![fact]
    }

    fn heap_bytes(&self) -> usize {
        let state = self.state.iter().flatten();
        self.events.heap_bytes()
            + self.books.len() * size_of::<(BookId, Dot)>()
            + self.removed.len() * size_of::<Dot>()
            + size_of_val(&*self.log.entries)
            + size_of_val(&*self.others)
            + state.map(|all| size_of_val(&**all)).sum::<usize>()
    }
}

impl Reach for State {
    fn routes(&self, config: &ProtocolConfig) -> Routes {
        let (replication, _) = config.option(Layer::Dissemination, REPLICATION);
        Routes {
            resends_after_restart: replication == BY_DELTA,
            ..Routes::PUSH
        }
    }

    fn retransmission(&self, origin: NodeId, at: Circumstances<'_>) -> Retransmission {
        if self.events.latest(origin) < at.version_of(origin) {
            return Retransmission::IfHeardAgain;
        }

        let (replication, _) = at.config.option(Layer::Dissemination, REPLICATION);
        Retransmission::only_if(replication != BY_OP, self.routes(at.config))
    }
}

fn rule_for_options(number: u8, options: Options<'_>) -> Option<&'static str> {
    Some(
        match (number, options.word(TYPE), options.word(REPLICATION)) {
            (1, PN_COUNTER, _) => "Count your new favourites, and apart from them your deletions.",
            (1, LWW, _) => "Stamp each new favourite with the time on your own clock.",
            (1, OR_SET, _) => {
                "Add each new favourite to your set. Deleting removes the additions you have seen."
            }
            (2, _, BY_DELTA) => {
                "Each round, send someone the changes that they have not confirmed."
            }
            (2, _, BY_OP) => "Send each change to all your peers, once. They pass it on.",
            (2, PN_COUNTER, _) => "Each round, send all counts that you know to someone at random.",
            (2, LWW, _) => "Each round, send the stamped books that you know to someone at random.",
            (3, PN_COUNTER, _) => {
                "Keep each node's highest counts. The value is favourites minus deletions."
            }
            (3, LWW, _) => "The book with the latest stamp wins, and overwrites the others.",
            (3, OR_SET, _) => {
                "Merge additions and removals. An addition that no removal has seen stays."
            }
            (3, G_SET, BY_DELTA | BY_OP) => {
                "Got a change? Add it to your set. Nothing is overwritten."
            }
            _ => return None,
        },
    )
}

/// Returns whether a message contains a whole set.
fn sends_sets(cx: &Context<'_>) -> bool {
    matches!(cx.word(TYPE), G_SET | OR_SET) && cx.word(REPLICATION) == BY_STATE
}

fn dot(message: &Message) -> Dot {
    (message.origin, message.version)
}

/// Returns the node and its start count.
fn epoch(cx: &Context<'_>) -> Dot {
    (cx.me.id(), cx.begun.into())
}

impl State {
    // -- the value --

    /// Returns the value of the data. Superseded events do not change it.
    fn value(&self) -> Option<Answer> {
        let events = self.events.iter();
        Some(match self.kind {
            PN_COUNTER => Answer::Count(self.count()),
            LWW => {
                let last = events.max_by_key(|event| (event.version, event.origin))?;
                Answer::Register {
                    book: last.book,
                    writer: last.origin,
                }
            }
            _ => {
                let is_there = |event: &&Message| {
                    event.book != BookId::GONE
                        && !self.is_removed(event)
                        && !self.is_repeated(event)
                };
                let mut books: Vec<BookId> =
                    events.filter(is_there).map(|event| event.book).collect();
                books.sort_unstable();
                books.dedup();
                Answer::Books(books)
            }
        })
    }

    /// Returns the number of favourites that were picked, minus the number of deletions.
    fn count(&self) -> u64 {
        let slots = self
            .events
            .digest()
            .filter_map(|(node, _)| self.slots(node));
        let (added, removed) = slots.fold((0, 0), |sums: (u64, u64), slot| {
            (sums.0 + slot.0, sums.1 + slot.1)
        });
        added.saturating_sub(removed)
    }

    /// Returns how many favourites a node has picked and deleted, if any of its events is known.
    fn slots(&self, node: NodeId) -> Option<(u64, u64)> {
        let events = self.events.of(node);
        // Versions count a node's favourites, but also its deletions.
        let versions = events.last()?.version + 1 - events.first()?.version;
        let deleted = events
            .iter()
            .filter(|event| event.book == BookId::GONE)
            .count() as u64;
        Some((versions - deleted, deleted))
    }

    /// Returns whether the node of an event has picked the same book again later.
    fn is_repeated(&self, event: &Message) -> bool {
        let newer = self.events.of(event.origin).iter().rev();
        let mut newer = newer.take_while(|other| other.version > event.version);
        newer.any(|other| other.book == event.book)
    }

    // -- events --

    /// Makes the time of writing the version of the node's favourite, if the last writer wins.
    fn write(&self, millis: u64, cx: &mut Context<'_>) {
        if self.kind == LWW && cx.me.version() < millis {
            cx.me.bump_version_past(cx.round_began(), millis - 1);
        }
    }

    /// Adds the node's own favourite.
    fn publish(&mut self, cx: &mut Context<'_>) {
        self.add(cx.own_rumor(), None, cx);
    }

    /// Returns whether an event is not superseded by a known one.
    fn is_needed(&self, event: &Message) -> bool {
        let of_node = self.events.of(event.origin);
        event.version >= self.events.latest(event.origin)
            || match self.kind {
                G_SET => {
                    let other = self.books.get(&event.book);
                    event.book != BookId::GONE && other.is_none_or(|other| dot(event) <= *other)
                }
                PN_COUNTER => event.book == BookId::GONE || event.version <= of_node[0].version,
                LWW => false,
                _ => !self.is_repeated(event),
            }
    }

    /// Adds an event unless it is superseded, and drops those that it supersedes.
    fn add(&mut self, event: Message, from: Option<NodeId>, cx: &mut Context<'_>) {
        let (origin, version) = dot(&event);
        if self.events.get(origin, version).is_some() || !self.is_needed(&event) {
            return;
        }
        let of_node = self.events.of(origin);
        let same_book = of_node
            .iter()
            .rev()
            .find(|earlier| earlier.book == event.book);
        let others = [of_node.first(), of_node.last(), same_book];
        let mut others: Vec<Dot> = others.into_iter().flatten().map(dot).collect();
        if self.kind == G_SET && event.book != BookId::GONE {
            let representative = self.books.entry(event.book).or_insert(dot(&event));
            if dot(&event) < *representative {
                others.push(std::mem::replace(representative, dot(&event)));
            }
        }
        self.events.add(event);
        for (origin, version) in others {
            let other = self.events.get(origin, version);
            if other.is_some_and(|other| !self.is_needed(other)) {
                self.events.retain(origin, |kept| kept.version != version);
                self.removed.remove(&(origin, version));
            }
        }
        self.record_change(dot(&event), false, cx);
        if cx.word(REPLICATION) == BY_OP {
            cx.sending_rule(rule::PROPAGATE, "sends {to} the change");
            cx.tell(&cx.peers_but(from), event, cx.hops() + 1);
        }
    }

    fn is_removed(&self, event: &Message) -> bool {
        self.removed.contains(&dot(event))
    }

    /// Removes the books of these events from an or-set, if the events are not superseded.
    fn remove(&mut self, events: &[Message], from: Option<NodeId>, cx: &mut Context<'_>) {
        let is_new = |event: &&Message| {
            self.events.get(event.origin, event.version).is_some() && !self.is_removed(event)
        };
        let news: Vec<Message> = events.iter().filter(is_new).copied().collect();
        for event in &news {
            self.removed.insert(dot(event));
            self.record_change(dot(event), true, cx);
        }
        if cx.word(REPLICATION) == BY_OP && !news.is_empty() {
            let news: Rc<[Message]> = news.into();
            for peer in cx.peers_but(from).iter() {
                cx.send(*peer, Packet::Rumors(REMOVED, news.clone()));
            }
        }
    }

    // -- by state --

    /// Returns the events whose book was not removed, and those whose book was.
    fn state(&mut self) -> [Rc<[Message]>; 2] {
        if let Some(state) = &self.state {
            return state.clone();
        }
        let all = self.events.iter().copied();
        let (removed, events): (Vec<_>, Vec<_>) = all.partition(|event| self.is_removed(event));
        self.state.insert([events.into(), removed.into()]).clone()
    }

    // -- by delta --

    /// Appends an event or its removal to the log.
    fn record_change(&mut self, event: Dot, is_removed: bool, cx: &Context<'_>) {
        self.state = None;
        self.has_changed = true;
        if cx.word(REPLICATION) != BY_DELTA {
            return;
        }
        self.log.last += 1;
        self.log.entries.push((self.log.last, event, is_removed));
        if self.log.entries.len() > 2 * self.log.kept + 64 {
            let mut entries = std::mem::take(&mut self.log.entries);
            entries.retain(|entry| self.is_current(entry));
            self.log.kept = entries.len();
            self.log.entries = entries;
        }
    }

    /// Returns whether a log entry is still valid.
    fn is_current(&self, (_, event, is_removed): &(u64, Dot, bool)) -> bool {
        self.events.get(event.0, event.1).is_some() && self.removed.contains(event) == *is_removed
    }

    /// Returns the valid log entries after a number: those of removals, or the others.
    fn entries_after(
        &self,
        acked: u64,
        is_removed: bool,
    ) -> impl Iterator<Item = &(u64, Dot, bool)> {
        let next = self.log.entries.partition_point(|(nth, ..)| *nth <= acked);
        let later = self.log.entries[next..].iter();
        later.filter(move |entry| entry.2 == is_removed && self.is_current(entry))
    }

    /// Sends a replica all events and all removals that it has not acknowledged: the paper's delta interval.
    fn send_delta(&self, to: NodeId, cx: &mut Context<'_>) {
        let other = self.others.iter().find(|other| other.id == to);
        let acked = other.map_or([0; 2], |other| other.acked);

        for (kind, acked) in [STATE, REMOVED].into_iter().zip(acked) {
            let entries = self.entries_after(acked, kind == REMOVED);
            let delta = entries.filter_map(|(_, event, _)| self.events.get(event.0, event.1));
            let delta: Rc<[Message]> = delta.copied().collect();
            if !delta.is_empty() {
                cx.send(to, Packet::Rumors(kind, delta));
            }
        }
    }

    /// Handles an acknowledgement, or a message about a restart.
    fn receive_notice(&mut self, by: NodeId, kind: Kind, dots: &[Dot], cx: &mut Context<'_>) {
        match (kind, dots) {
            (RESTARTED, &[(_, epoch)]) => {
                self.replica(by, epoch);
                cx.send(by, Packet::Versions(RESTART_ACK, dots.into()));
                self.send_delta(by, cx);
            }
            (RESTART_ACK, _) => {
                self.replica(by, 0).has_acked_restart |= dots == [epoch(cx)];
            }
            (ACK | REMOVED_ACK, &[(_, epoch), first, last]) => {
                self.acknowledge(by, epoch, [first, last], kind == REMOVED_ACK);
            }
            _ => {}
        }
    }

    /// Returns the entry of another replica. A newer start count resets it.
    fn replica(&mut self, id: NodeId, epoch: u64) -> &mut Replica {
        let at = self.others.iter().position(|other| other.id == id);
        let at = at.unwrap_or_else(|| {
            self.others.push(Replica {
                id,
                epoch,
                acked: [0; 2],
                has_acked_restart: false,
            });
            self.others.len() - 1
        });
        let other = &mut self.others[at];
        if other.epoch < epoch {
            // It may have lost its state.
            other.epoch = epoch;
            other.acked = [0; 2];
        }
        other
    }

    /// Records that a replica has received every event, or every removal, from one log entry to another.
    fn acknowledge(&mut self, by: NodeId, epoch: u64, ends: [Dot; 2], is_removed: bool) {
        let other = *self.replica(by, epoch);
        let entries = &self.log.entries;
        let [first, last] = ends.map(|end| {
            let mut entries = entries.iter().rev();
            let entry = entries.find(|entry| (entry.1, entry.2) == (end, is_removed));
            entry.map(|(nth, ..)| *nth)
        });
        let (Some(first), Some(last)) = (first, last) else {
            return;
        };
        // An acknowledgement counts only without a gap: earlier entries may still be missing there.
        let part = usize::from(is_removed);
        let next = self.entries_after(other.acked[part], is_removed).next();
        let has_gap = next.is_some_and(|(nth, ..)| *nth < first);
        if epoch == other.epoch && last > other.acked[part] && !has_gap {
            self.replica(by, epoch).acked[part] = last;
        }
    }
}
