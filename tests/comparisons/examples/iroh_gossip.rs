//! The production implementation `iroh-gossip` as a protocol in a simulated room, beside the built-in Plumtree over HyParView: `cargo run
//! --manifest-path tests/comparisons/Cargo.toml --example iroh_gossip`.

use std::time::{Duration, Instant};

use comparisons::Draws;
use iroh_gossip::proto::Scope;
use iroh_gossip::proto::topic::{Command, Config, Event, InEvent, OutEvent, State, Timer};
use uuid::Uuid;
use watercooler::{
    BookId, CustomPacket, CustomProtocol, Host, Message, NodeId, Purpose, Room, Seed, SimTime,
    Span, Stream,
};

/// A favourite as the content of a gossip message: its identity, origin, version and book.
type Content = (u128, u32, u64, u32);

/// A node of iroh-gossip.
#[derive(Debug)]
struct Iroh {
    began: Instant,
    seed: u32,
    state: State<u32, Draws>,
    /// Everything that has happened to it so far, with its time.
    inputs: Vec<(SimTime, InEvent<u32>)>,
    timers: Vec<Timer<u32>>,
}

impl Iroh {
    fn new(began: Instant, id: u32, seed: u32) -> Self {
        let draws = Draws::of(Stream::new(Seed(seed.into()), Purpose::Choice, id.into()));
        Self {
            began,
            seed,
            state: State::with_rng(id, None, Config::default(), draws),
            inputs: Vec::new(),
            timers: Vec::new(),
        }
    }

    fn handle(&mut self, at: SimTime, event: InEvent<u32>) -> Vec<OutEvent<u32>> {
        self.inputs.push((at, event.clone()));
        let now = self.began + Duration::from_micros(at.as_micros());
        let out: Vec<_> = self.state.handle(event, now.into()).collect();
        self.timers
            .extend(out.iter().filter_map(|event| match event {
                OutEvent::ScheduleTimer(_, timer) => Some(timer.clone()),
                _ => None,
            }));
        out
    }

    /// Handles an event, and carries out the results.
    fn act(&mut self, event: InEvent<u32>, node: &mut Host<'_, '_>) {
        let mut timers = self.timers.len()..;
        for event in self.handle(node.now(), event) {
            match event {
                OutEvent::SendMessage(to, message) => {
                    let data = postcard::to_vec(&message).expect("a message has a wire format");
                    let kind = format!("{:?}", message.kind()).to_lowercase();
                    node.send(NodeId(to), CustomPacket::new(&kind).with_data(data));
                }
                OutEvent::ScheduleTimer(after, _) => {
                    let after = Span::from_micros(after.as_micros() as u64);
                    let number = timers.next().expect("a range without an end");
                    node.set_timer(after, number as u32);
                }
                OutEvent::EmitEvent(Event::Received(event)) => {
                    let content = postcard::from_bytes(&event.content);
                    let (uuid, origin, version, book): Content = content.expect("a favourite");
                    node.learn(&Message {
                        uuid: Uuid::from_u128(uuid),
                        origin: NodeId(origin),
                        version,
                        ttl: u8::MAX,
                        book: BookId(book),
                    });
                }
                OutEvent::EmitEvent(_) | OutEvent::DisconnectPeer(_) | OutEvent::PeerData(..) => {}
            }
        }
    }
}

/// Its state cannot be copied, so a copy repeats everything that has happened.
impl Clone for Iroh {
    fn clone(&self) -> Self {
        let mut copy = Self::new(self.began, *self.state.endpoint(), self.seed);
        for (at, event) in &self.inputs {
            copy.handle(*at, event.clone());
        }
        copy
    }
}

impl CustomProtocol for Iroh {
    fn name(&self) -> &str {
        "iroh-gossip"
    }

    fn start(&mut self, node: &mut Host<'_, '_>) {
        *self = Self::new(self.began, node.id().0, node.random(u32::MAX));
        let peers = node.peers().iter().map(|peer| peer.0).collect();
        self.act(InEvent::Command(Command::Join(peers)), node);
    }

    fn news(&mut self, node: &mut Host<'_, '_>) {
        let favourite = node.rumors()[0];
        let content: Content = (
            favourite.uuid.as_u128(),
            favourite.origin.0,
            favourite.version,
            favourite.book.0,
        );
        let content = postcard::to_vec(&content).expect("numbers");
        self.act(
            InEvent::Command(Command::Broadcast(content.into(), Scope::Swarm)),
            node,
        );
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &CustomPacket, node: &mut Host<'_, '_>) {
        if let (Some(from), Ok(message)) = (from, postcard::from_bytes(&packet.data)) {
            self.act(InEvent::RecvMessage(from.0, message), node);
        }
    }

    fn timer(&mut self, number: u32, node: &mut Host<'_, '_>) {
        self.act(
            InEvent::TimerExpired(self.timers[number as usize].clone()),
            node,
        );
    }
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    #[expect(
        clippy::disallowed_methods,
        reason = "iroh-gossip needs an Instant, and this is the only way to get one; simulated times are added to it"
    )]
    let began = Instant::now();
    let theirs = Room::new(1).with_protocol(Iroh::new(began, 0, 0));
    let mut ours = Room::new(1);
    ours.tell("protocol plumtree over hyparview")?;
    for (name, mut room) in [("iroh-gossip", theirs), ("built-in", ours)] {
        room.tell("set repick off\nset gossip 60s\nlatency 20ms\nnew 50\nrun 5m")?;
        println!("{name}:");
        for round in 1..=5 {
            let before = room.network().tally().sent;
            room.tell(&format!("book 8001 \"Volume {round}\"\nrun 1s"))?;
            let first = room.names().next().unwrap_or_default();
            let title = room.knows(first, first);
            let heard = room
                .names()
                .filter(|other| room.knows(other, first) == title);
            let heard = heard.count();
            let sent = room.network().tally().sent - before;
            println!("  news {round}: {heard} nodes know it after 1 s and {sent} messages");
        }
    }
    Ok(())
}
