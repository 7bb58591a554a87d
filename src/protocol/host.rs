//! The interface for protocols of other crates: [`CustomProtocol`], and its node as it sees it.

use std::any::Any;
use std::fmt;
use std::rc::Rc;

use super::{Context, DrawKey, Report, Verdict};
use crate::base::time::{SimTime, Span};
use crate::message::{CustomPacket, Kind, Message, NodeId, Packet};

/// A gossip protocol of another crate, which the nodes of a run can use to spread news.
///
/// Each node has its own copy, which it gets when it starts or restarts. The methods are called when something happens at that node,
/// and act through a [`Host`]. By default they do nothing, except that the node stores the favourites that it receives.
///
/// The same calls have to give the same results: no clock, no entropy except [`Host::random`], no shared state, no iteration over a
/// hash map. Then a run can be repeated, and going back and forking work.
///
/// ```
/// use watercooler::{CustomPacket, CustomProtocol, Host, Room};
///
/// /// Each round a node tells one other all it knows.
/// #[derive(Clone, Debug)]
/// struct Push;
///
/// impl CustomProtocol for Push {
///     fn name(&self) -> &str {
///         "push"
///     }
///
///     fn round(&mut self, node: &mut Host<'_, '_>) {
///         for peer in node.random_peers(1) {
///             node.send(peer, CustomPacket::new("news").with_rumors(node.rumors()));
///         }
///     }
/// }
///
/// let mut room = Room::new(1).with_protocol(Push);
/// room.tell("new 10\nrun until converged")?;
/// assert!(room.coverage().is_complete());
/// # Ok::<(), watercooler::ScenarioError>(())
/// ```
pub trait CustomProtocol: CloneProtocol + fmt::Debug {
    /// Returns its name in the command `protocol custom NAME`, in logs and in recordings. Only lower-case letters, digits and hyphens
    /// are kept, up to 24. A recording asks only for the name, so change it whenever the same recording would give another run.
    fn name(&self) -> &str;

    /// Handles its start: the node has started, or the run has switched to this protocol. Nothing else is called before.
    fn start(&mut self, _: &mut Host<'_, '_>) {}

    /// Handles a new favourite of the node.
    fn news(&mut self, _: &mut Host<'_, '_>) {}

    /// Handles the start of a round. The command `set gossip` sets its length.
    fn round(&mut self, _: &mut Host<'_, '_>) {}

    /// Handles a packet. `from` is `None` if a person has written it.
    fn receive(&mut self, _from: Option<NodeId>, packet: &CustomPacket, node: &mut Host<'_, '_>) {
        for rumor in &packet.rumors {
            node.learn(rumor);
        }
    }

    /// Handles a timer that it has [set](Host::set_timer) with that number.
    fn timer(&mut self, _number: u32, _: &mut Host<'_, '_>) {}

    /// Handles a peer that a person has added, or that the node has lost.
    fn peer(&mut self, _peer: NodeId, _is_peer: bool, _: &mut Host<'_, '_>) {}

    /// Returns facts for the node's card as pairs of label and value.
    fn facts(&self) -> Vec<(&'static str, String)> {
        Vec::new()
    }

    /// Returns its variables as a JSON object, which the node's panel shows; `Null` if it shows none.
    fn variables(&self) -> serde_json::Value {
        serde_json::Value::Null
    }

    /// Returns the size of its state outside its own value, in bytes. Snapshots of a run count it.
    fn heap_bytes(&self) -> usize {
        0
    }
}

/// Copies a protocol whose type is unknown. Every type that implements [`Clone`] has it.
#[expect(unnameable_types, reason = "no program implements or calls it")]
pub trait CloneProtocol {
    /// Returns an independent copy.
    fn boxed(&self) -> Box<dyn CustomProtocol>;

    /// Returns it as a value whose type can be asked for.
    fn protocol_as_any(&self) -> &dyn Any;
}

impl<T: CustomProtocol + Clone + 'static> CloneProtocol for T {
    fn boxed(&self) -> Box<dyn CustomProtocol> {
        Box::new(self.clone())
    }

    fn protocol_as_any(&self) -> &dyn Any {
        self
    }
}

impl Clone for Box<dyn CustomProtocol> {
    fn clone(&self) -> Self {
        (**self).boxed()
    }
}

/// What a node remembers for its [`Host`]: the number of its random draws, and the latest version of its favourite that it has sent.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Counts {
    draws: u64,
    sent_version: u64,
}

/// A node as its [`CustomProtocol`] sees it.
#[derive(Debug)]
pub struct Host<'a, 'b> {
    pub(super) cx: &'a mut Context<'b>,
    counts: &'a mut Counts,
    /// Whether the node has a new version of its favourite, because a rumor claimed one.
    pub(super) has_news: bool,
    /// The value of a request, if the timer that has fired brings one to a script.
    pub(super) request: Option<u32>,
}

names! { draws: NUMBER, PEERS }

impl<'a, 'b> Host<'a, 'b> {
    pub(super) fn new(cx: &'a mut Context<'b>, counts: &'a mut Counts) -> Self {
        Self {
            cx,
            counts,
            has_news: false,
            request: None,
        }
    }

    /// Returns the node's number.
    #[must_use]
    pub fn id(&self) -> NodeId {
        self.cx.me.id()
    }

    /// Returns the simulated time.
    #[must_use]
    pub fn now(&self) -> SimTime {
        self.cx.now
    }

    /// Returns the nodes to which it can send, in order of number.
    #[must_use]
    pub fn peers(&self) -> Rc<[NodeId]> {
        self.cx.peers_but(None)
    }

    /// Returns the key of the next random draw.
    fn next_key(&mut self, what: u8) -> DrawKey {
        self.counts.draws += 1;
        DrawKey {
            nth: self.counts.draws,
            ..self.cx.round_key(what)
        }
    }

    /// Returns a random number below `bound`; 0 if `bound` is 0.
    #[must_use]
    pub fn random(&mut self, bound: u32) -> u32 {
        let key = self.next_key(NUMBER);
        self.cx.draw(key, bound.max(1))
    }

    /// Returns `count` different random peers, or all if there are fewer.
    #[must_use]
    pub fn random_peers(&mut self, count: u32) -> Vec<NodeId> {
        let key = self.next_key(PEERS);
        self.cx.some_others(count, key)
    }

    /// Returns all favourites that the node knows, its own first. In synchronous rounds they are those from the start of the round.
    #[must_use]
    pub fn rumors(&self) -> Vec<Message> {
        self.cx.all_it_had()
    }

    /// Stores a favourite if it is newer than the one that the node knows. Returns whether it is. Works only while a packet is handled.
    pub fn learn(&mut self, rumor: &Message) -> bool {
        if self.cx.arrival.is_none() {
            return false;
        }
        let verdict = self.cx.learn(rumor);
        self.has_news |= matches!(verdict, Verdict::Forged { .. });
        matches!(verdict, Verdict::New { .. })
    }

    /// Sends a packet. It arrives after the latency of the link, unless it is lost. A packet to the node itself is ignored.
    pub fn send(&mut self, to: NodeId, mut packet: CustomPacket) {
        if to == self.id() {
            return;
        }
        for rumor in &mut packet.rumors {
            let row = self.cx.me.row(rumor.origin);
            if let Some(row) = row.filter(|row| row.version == rumor.version) {
                // The receiver counts the links that it has crossed from this.
                rumor.ttl = Message::ttl_after(row.hops);
            }
        }
        let id = self.id();
        let favourite = packet.rumors.iter().find(|rumor| rumor.origin == id);
        if let Some(&message) = favourite.filter(|rumor| rumor.version > self.counts.sent_version) {
            self.counts.sent_version = message.version;
            self.cx.report(Report::Gossiped {
                message,
                to: [to].into(),
            });
        }
        let hops = packet
            .rumors
            .iter()
            .map(Message::crossed)
            .max()
            .unwrap_or(1);
        let kind = Kind {
            protocol: self.cx.protocol,
            index: 0,
        };
        self.cx
            .send_after(hops, to, Packet::Custom(kind, Rc::new(packet)));
    }

    /// Sets a timer: calls [`CustomProtocol::timer`] with that number after that time on the node's clock.
    pub fn set_timer(&mut self, after: Span, number: u32) {
        self.cx.wake(after, 0, self.cx.me.id(), number);
    }
}
