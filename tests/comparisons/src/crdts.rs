//! A comparison of Watercooler's replicated data types with the crate crdts: the same changes, and the same deliveries.
//!
//! Whenever one of our nodes has a round and its messages arrive, the crate's replica of the receiver merges that of the sender.

use crdts::{CmRDT, CvRDT, GSet, LWWReg, Orswot, PNCounter};
use watercooler::internal::{Replicas, ReplicatedValue};
use watercooler::{BookId, NodeId, Purpose, Seed, SimTime, Span, Stream};

const TYPES: [&str; 4] = ["g-set", "pn-counter", "lww", "or-set"];
const NODES: u32 = 4;
/// Few books, so that additions and removals of the same one meet.
const BOOKS: u32 = 5;
const RUNS: u64 = 100;
const STEPS: u32 = 60;

/// A replica of each of the four types.
#[derive(Clone, Default)]
struct Theirs {
    all: GSet<u32>,
    counter: PNCounter<u32>,
    /// The marker is the time and the writer.
    register: LWWReg<u32, (u64, u32)>,
    set: Orswot<u32, u32>,
}

impl Theirs {
    /// Replaces the favourite `before` of a node, as its rules say for each of our types.
    fn pick(&mut self, node: NodeId, before: BookId, book: BookId, now: SimTime) {
        self.register.update(book.0, (now.as_micros(), node.0));
        if book == BookId::GONE {
            self.counter.apply(self.counter.dec(node.0));
            self.set.apply(
                self.set
                    .rm(before.0, self.set.contains(&before.0).derive_rm_ctx()),
            );
        } else {
            self.all.insert(book.0);
            self.counter.apply(self.counter.inc(node.0));
            self.set.apply(
                self.set
                    .add(book.0, self.set.read_ctx().derive_add_ctx(node.0)),
            );
        }
    }

    fn merge(&mut self, other: Self) {
        self.all.merge(other.all);
        self.counter.merge(other.counter);
        self.register.merge(other.register);
        self.set.merge(other.set);
    }

    fn value(&self, kind: &str) -> ReplicatedValue {
        let books = |mut all: Vec<u32>| {
            all.sort_unstable();
            ReplicatedValue::Set(all.into_iter().map(BookId).collect())
        };
        match kind {
            "g-set" => books(Vec::from_iter(self.all.read())),
            "pn-counter" => ReplicatedValue::Counter(
                self.counter
                    .read()
                    .try_into()
                    .expect("each deletion follows a favourite"),
            ),
            "lww" => {
                ReplicatedValue::Register(BookId(self.register.val), NodeId(self.register.marker.1))
            }
            _ => books(Vec::from_iter(self.set.read().val)),
        }
    }
}

fn place(node: NodeId) -> usize {
    node.0 as usize - 1
}

/// Plays random changes and rounds; returns the number of replicas that have had the crate's value after every step. `loss` is the
/// percentage of the rounds, and of the acknowledgements, that are lost.
fn agreeing(kind: &str, way: &str, loss: u32, seed: u64) -> usize {
    let stream = Stream::new(Seed(seed), Purpose::Choice, 0);
    let mut draws = (0..).map(|nth| stream.draw(nth));
    let mut below = |bound| draws.next().expect("there is no end").below(bound);

    let favourites = Vec::from_iter((0..NODES).map(|_| BookId(below(BOOKS))));
    let protocol = ["crdt", kind, way, "over", "everyone"];
    let mut ours = Replicas::new(&protocol, Seed(seed), &favourites);
    let mut theirs = vec![Theirs::default(); NODES as usize];
    for (node, book) in (1..).map(NodeId).zip(favourites) {
        theirs[place(node)].pick(node, book, book, ours.now);
    }

    let mut agrees = [true; NODES as usize];
    for _ in 0..STEPS {
        ours.now = ours.now + Span::from_secs(1);
        let node = NodeId(1 + below(NODES));
        let before = ours.favourite(node);
        if below(2) == 0 {
            let is_deletion = before != BookId::GONE && below(2) == 0;
            let book = if is_deletion {
                BookId::GONE
            } else {
                BookId(below(BOOKS))
            };
            ours.pick(node, book);
            theirs[place(node)].pick(node, before, book, ours.now);
        } else {
            let sent = ours.round(node);
            let is_lost = below(100) < loss;
            for message in sent.into_iter().filter(|_| !is_lost) {
                for acknowledgement in ours.deliver(&message) {
                    if below(100) >= loss {
                        ours.deliver(&acknowledgement);
                    }
                }
                let state = theirs[place(node)].clone();
                theirs[place(message.to)].merge(state);
            }
        }

        for node in (1..=NODES).map(NodeId) {
            agrees[place(node)] &= ours.value(node) == Some(theirs[place(node)].value(kind));
        }
    }
    agrees.into_iter().filter(|agrees| *agrees).count()
}

#[test]
fn every_replica_has_the_value_of_the_crate_after_every_change_and_delivery() {
    for (way, loss) in [("state", 0), ("state", 30), ("delta", 0), ("delta", 30)] {
        let counts = TYPES.map(|kind| {
            (1..=RUNS)
                .map(|seed| agreeing(kind, way, loss, seed))
                .sum::<usize>()
        });
        println!("crdt {way}, {loss}% loss: replicas that agree, of {TYPES:?}: {counts:?}");
        assert_eq!(
            counts,
            [RUNS as usize * NODES as usize; 4],
            "{way}, {loss}% loss"
        );
    }
}
