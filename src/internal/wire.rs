//! The simulated network alone, for the nodes of another implementation.

use crate::base::ratio::Ratio;
use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::message::{Kind, NodeId, Packet};
use crate::network::{Latency, LinkSelector, LinkSetting, Network, NetworkEvent, OutgoingMessage};

/// A network that carries datagrams, and timers of type `T`.
pub struct Wire<T> {
    network: Network<T>,
    /// The datagrams by number. The network carries no bytes, so its packets contain the number.
    sent: Vec<Vec<u8>>,
}

/// An event at a node.
pub enum WireEvent<T> {
    /// A datagram has arrived.
    Datagram(Vec<u8>),
    /// A timer has fired.
    Timer(T),
}

#[expect(
    missing_docs,
    reason = "these do what the commands of the same names do"
)]
impl<T: Clone> Wire<T> {
    #[must_use]
    pub fn new(seed: Seed, latency: Latency) -> Self {
        let mut wire = Self {
            network: Network::new(seed),
            sent: Vec::new(),
        };
        wire.set(LinkSetting::Latency(Some(latency)));
        wire
    }

    #[must_use]
    pub fn now(&self) -> SimTime {
        self.network.now()
    }

    pub fn open(&mut self, node: NodeId) {
        self.network.open(node);
    }

    pub fn kill(&mut self, node: NodeId) {
        self.network.close(node);
    }

    pub fn freeze(&mut self, node: NodeId) {
        self.network.pause(node);
    }

    pub fn thaw(&mut self, node: NodeId) {
        self.network.resume(node);
    }

    pub fn slow(&mut self, node: NodeId, per_message: Span) {
        self.network.set_pace(node, per_message);
    }

    pub fn partition(&mut self, groups: &[Vec<NodeId>]) {
        self.network.links.cuts.partition(groups);
    }

    pub fn heal(&mut self) {
        self.network.links.cuts.heal();
    }

    pub fn loss(&mut self, share: Ratio) {
        self.set(LinkSetting::Loss(Some(share.into())));
    }

    fn set(&mut self, setting: LinkSetting) {
        let now = self.now();
        self.network
            .links
            .set(LinkSelector::Everywhere, setting, now);
    }

    pub fn send(&mut self, from: NodeId, to: NodeId, datagram: &[u8]) {
        let number = u32::try_from(self.sent.len()).expect("runs are short");
        self.sent.push(datagram.to_vec());
        self.network.send(OutgoingMessage {
            parent: 0,
            from,
            to,
            packet: Packet::Opinions(Kind::RUMOR, number, [].into()),
            bytes: u32::try_from(datagram.len()).expect("a datagram is small"),
            hops: 1,
        });
    }

    pub fn set_timer(&mut self, node: NodeId, after: Span, timer: T) {
        self.network.wake(node, after, timer);
    }

    /// Returns the next event at a running node, or else lets the time pass up to `end`.
    pub fn next(&mut self, end: SimTime) -> Option<(NodeId, WireEvent<T>)> {
        while let Some(event) = self.network.next(end, |_, _| ()) {
            if let NetworkEvent::Woken(node, timer) = event {
                return Some((node, WireEvent::Timer(timer)));
            }
            if let NetworkEvent::Arrived(flight) = event
                && let Packet::Opinions(_, number, _) = flight.packet
            {
                let datagram = std::mem::take(&mut self.sent[number as usize]);
                return Some((flight.to, WireEvent::Datagram(datagram)));
            }
        }
        self.network.advance_past(end);
        None
    }
}
