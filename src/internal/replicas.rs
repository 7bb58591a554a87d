//! Nodes with a CRDT and without a network, so that the caller decides on each delivery.

use crate::base::rng::Seed;
use crate::base::time::SimTime;
use crate::message::directory::Directory;
use crate::message::{BookId, NodeId, Packet};
use crate::node::{Input, Node, NodeEnv, Output};
use crate::protocol::settings::Settings;
use crate::protocol::{Answer, ProtocolConfig};

/// Nodes that all know each other. Their ids count from 1.
pub struct Replicas {
    /// The time of the next input.
    pub now: SimTime,
    nodes: Vec<Node>,
    ids: Vec<NodeId>,
    config: ProtocolConfig,
    seed: Seed,
}

/// A message that a node has sent.
pub struct Sent {
    /// Its receiver.
    pub to: NodeId,
    from: NodeId,
    packet: Packet,
}

/// The value of a replica.
#[derive(Debug, PartialEq, Eq)]
pub enum ReplicatedValue {
    /// The members of a set, in order.
    Set(Vec<BookId>),
    /// The value of a counter.
    Counter(u64),
    /// The book in a register, and its writer.
    Register(BookId, NodeId),
}

impl Replicas {
    /// Starts a node for each first favourite. `protocol` has the words after the command `protocol`.
    #[must_use]
    pub fn new(protocol: &[&str], seed: Seed, favourites: &[BookId]) -> Self {
        let ids = Vec::from_iter((1..).map(NodeId).take(favourites.len()));
        let nodes = ids.iter().zip(favourites);
        let mut replicas = Self {
            now: SimTime::ZERO,
            nodes: nodes.map(|(id, book)| Node::new(*id, *book)).collect(),
            ids: ids.clone(),
            config: ProtocolConfig::read(protocol).expect("a protocol"),
            seed,
        };
        for id in ids {
            replicas.handle(id, Input::Start);
        }
        replicas
    }

    /// Returns a node's favourite.
    #[must_use]
    pub fn favourite(&self, node: NodeId) -> BookId {
        self.nodes[index(node)].favourite()
    }

    /// Returns the value of a node's replica.
    #[must_use]
    pub fn value(&self, node: NodeId) -> Option<ReplicatedValue> {
        match self.nodes[index(node)].dissemination().answer()? {
            Answer::Books(books) => Some(ReplicatedValue::Set(books.to_vec())),
            Answer::Count(count) => Some(ReplicatedValue::Counter(count)),
            Answer::Register { book, writer } => Some(ReplicatedValue::Register(book, writer)),
            _ => None,
        }
    }

    /// Gives a node a new favourite.
    pub fn pick(&mut self, node: NodeId, book: BookId) {
        self.handle(node, Input::Pick(book));
    }

    /// Lets a node take its turn, and returns what it sends.
    pub fn round(&mut self, node: NodeId) -> Vec<Sent> {
        self.handle(node, Input::Round)
    }

    /// Delivers a message, and returns the answers.
    pub fn deliver(&mut self, sent: &Sent) -> Vec<Sent> {
        let input = Input::Receive {
            from: Some(sent.from),
            copy: 1,
            hops: 1,
            packet: &sent.packet,
        };
        self.handle(sent.to, input)
    }

    fn handle(&mut self, from: NodeId, input: Input<'_>) -> Vec<Sent> {
        let env = NodeEnv {
            seed: self.seed,
            rules: &Settings::default(),
            choice: &self.config,
            directory: &Directory::default(),
            everybody: Some(&self.ids),
            custom: None,
        };
        let mut outputs = Vec::new();
        self.nodes[index(from)].handle(self.now, input, env, &mut outputs);

        let sent = outputs.into_iter().filter_map(|output| match output {
            Output::Send { to, packet, .. } => Some(Sent { to, from, packet }),
            _ => None,
        });
        sent.collect()
    }
}

fn index(node: NodeId) -> usize {
    node.0 as usize - 1
}
