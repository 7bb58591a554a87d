//! A comparison of Watercooler's replicated data types with the crate crdts: the same changes, and the same deliveries.
//!
//! Whenever one of our nodes has a round and its messages arrive, the crate's replica of the receiver merges that of the sender.

use crdts::{CmRDT, CvRDT, GSet, LWWReg, Orswot, PNCounter};
use watercooler::base::rng::{Purpose, Seed, Stream};
use watercooler::base::time::{SimTime, Span};
use watercooler::directory::Directory;
use watercooler::message::{BookId, NodeId, Packet};
use watercooler::node::{Input, Node, NodeEnv, Output};
use watercooler::protocol::{Answer, ProtocolConfig};
use watercooler::settings::Settings;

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

    fn value(&self, kind: &str) -> Answer {
        let books = |mut all: Vec<u32>| {
            all.sort_unstable();
            Answer::Books(all.into_iter().map(BookId).collect())
        };
        match kind {
            "g-set" => books(Vec::from_iter(self.all.read())),
            "pn-counter" => Answer::Count(
                self.counter
                    .read()
                    .try_into()
                    .expect("each deletion follows a favourite"),
            ),
            "lww" => Answer::Register {
                book: BookId(self.register.val),
                writer: NodeId(self.register.marker.1),
            },
            _ => books(Vec::from_iter(self.set.read().val)),
        }
    }
}

/// Our nodes without a network.
struct Ours {
    nodes: Vec<Node>,
    config: ProtocolConfig,
    directory: Directory,
    seed: Seed,
    now: SimTime,
}

impl Ours {
    /// Gives a node an input, and returns what it sends to whom.
    fn handle(&mut self, node: NodeId, input: Input<'_>) -> Vec<(NodeId, Packet)> {
        let everybody: Vec<NodeId> = (1..=NODES).map(NodeId).collect();
        let env = NodeEnv {
            seed: self.seed,
            rules: &Settings::default(),
            choice: &self.config,
            directory: &self.directory,
            everybody: Some(&everybody),
            custom: None,
        };
        let mut outputs = Vec::new();
        self.nodes[place(node)].handle(self.now, input, env, &mut outputs);

        let sent = outputs.into_iter().filter_map(|output| match output {
            Output::Send { to, packet, .. } => Some((to, packet)),
            _ => None,
        });
        sent.collect()
    }

    fn deliver(&mut self, from: NodeId, to: NodeId, packet: &Packet) -> Vec<(NodeId, Packet)> {
        self.handle(
            to,
            Input::Receive {
                from: Some(from),
                copy: 1,
                hops: 1,
                packet,
            },
        )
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

    let config =
        ProtocolConfig::read(&["crdt", kind, way, "over", "everyone"]).expect("a protocol");
    let mut ours = Ours {
        nodes: Vec::new(),
        config,
        directory: Directory::default(),
        seed: Seed(seed),
        now: SimTime::ZERO,
    };
    let mut theirs = vec![Theirs::default(); NODES as usize];
    for node in (1..=NODES).map(NodeId) {
        let book = BookId(below(BOOKS));
        ours.nodes.push(Node::new(node, book));
        ours.handle(node, Input::Start);
        theirs[place(node)].pick(node, book, book, ours.now);
    }

    let mut agrees = [true; NODES as usize];
    for _ in 0..STEPS {
        ours.now = ours.now + Span::from_secs(1);
        let node = NodeId(1 + below(NODES));
        let before = ours.nodes[place(node)].favourite();
        if below(2) == 0 {
            let is_deletion = before != BookId::GONE && below(2) == 0;
            let book = if is_deletion {
                BookId::GONE
            } else {
                BookId(below(BOOKS))
            };
            ours.handle(node, Input::Pick(book));
            theirs[place(node)].pick(node, before, book, ours.now);
        } else {
            let sent = ours.handle(node, Input::Round);
            let is_lost = below(100) < loss;
            for (to, packet) in sent.into_iter().filter(|_| !is_lost) {
                for (_, acknowledgement) in ours.deliver(node, to, &packet) {
                    if below(100) >= loss {
                        ours.deliver(to, node, &acknowledgement);
                    }
                }
                let state = theirs[place(node)].clone();
                theirs[place(to)].merge(state);
            }
        }

        for ((agrees, ours), theirs) in agrees.iter_mut().zip(&ours.nodes).zip(&theirs) {
            *agrees &= ours.dissemination().answer() == Some(theirs.value(kind));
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
