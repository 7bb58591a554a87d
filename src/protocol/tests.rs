//! Tests of each protocol at a single node, step by step, for comparison with its paper.

use std::collections::VecDeque;

use super::*;
use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::message::directory::Directory;
use crate::message::{BookId, Liveness, Mass, Message, Opinion};
use crate::node::{Input, Node, Output, Report};
use crate::protocol::settings::{GOSSIP, ROUNDS, Settings};
use crate::runs::scenario::ScenarioFile;
use crate::simulation::Simulation;

mod anti_entropy;
mod averages;
mod crdt;
mod cyclon;
mod gossipsub;
mod heartbeats;
mod hyparview;
mod infect_and_die;
mod median_counter;
mod memberlist;
mod piggyback;
mod plumtree;
mod rumor;
mod scuttlebutt;
mod swim;

const A: NodeId = NodeId(81);
const B: NodeId = NodeId(82);
const C: NodeId = NodeId(83);
const X: NodeId = NodeId(90);
const Y: NodeId = NodeId(91);

/// A node that runs a protocol and reports its outputs as text.
struct TestNode {
    inner: Node,
    rules: Settings,
    choice: ProtocolConfig,
    now: SimTime,
    timer: Option<Timer>,
    /// The timers that its protocols have set.
    timers: Vec<Timer>,
    /// The delays of these timers.
    waits: Vec<Span>,
    /// All nodes in the room, if each knows all others without any messages.
    everybody: Option<Vec<NodeId>>,
    sent: Vec<(NodeId, Packet)>,
}

impl TestNode {
    /// Returns a node with one peer and no news.
    fn new(id: NodeId, peer: NodeId, protocol: &str) -> Self {
        let words: Vec<&str> = protocol.split(' ').collect();
        let mut node = Self {
            inner: Node::new(id, BookId(0)),
            rules: Settings::default(),
            choice: ProtocolConfig::read(&words).expect(protocol),
            now: SimTime::ZERO,
            timer: None,
            timers: Vec::new(),
            waits: Vec::new(),
            everybody: None,
            sent: Vec::new(),
        };
        node.rules.set(GOSSIP, 0);
        node.handle(Input::Start);
        node.handle(Input::Link(peer));
        node.rules.set(GOSSIP, 1_000_000);
        node.handle(Input::GossipChanged);
        node
    }

    /// Passes an input to the node, and returns its outputs in order.
    fn handle(&mut self, input: Input<'_>) -> String {
        let mut out = Vec::new();
        let around = NodeEnv {
            seed: Seed(7),
            rules: &self.rules,
            choice: &self.choice,
            directory: &Directory::default(),
            everybody: self.everybody.as_deref(),
            custom: None,
        };
        self.inner.handle(self.now, input, around, &mut out);
        let mut did = Vec::new();
        for output in out {
            did.push(match output {
                Output::Wake {
                    timer: timer @ Timer::Own(_),
                    after,
                } => {
                    self.timers.push(timer);
                    self.waits.push(after);
                    continue;
                }
                Output::Wake { timer, .. } | Output::Ring { timer, .. } => {
                    self.timer = Some(timer);
                    continue;
                }
                Output::Rider { .. } => continue,
                Output::Report(report) => match report {
                    Report::Heard {
                        message, verdict, ..
                    } => match verdict {
                        Verdict::New { .. } => format!("learned {}", brief(&message)),
                        Verdict::Stale { .. } => format!("knew {}", brief(&message)),
                        other => format!("{other:?}"),
                    },
                    Report::Stopped(message) => format!("dropped {}", brief(&message)),
                    _ => continue,
                },
                Output::Send { to, packet, .. } => {
                    let said = words(&packet);
                    self.sent.push((to, packet));
                    format!("{said} to {}", to.0)
                }
            });
        }
        did.join(", ")
    }

    fn round(&mut self) -> String {
        self.now = self.now + Span::from_secs(1);
        let timer = self.timer.expect("its rounds come");
        self.handle(Input::Timer(timer))
    }

    fn receive(&mut self, from: NodeId, packet: &Packet) -> String {
        self.receive_over(1, from, packet)
    }

    /// Receives a packet whose news has crossed `hops` links.
    fn receive_over(&mut self, hops: u32, from: NodeId, packet: &Packet) -> String {
        let copy = 9;
        let from = Some(from);
        self.handle(Input::Receive {
            from,
            copy,
            hops,
            packet,
        })
    }

    fn hear(&mut self, from: NodeId, origin: NodeId, version: u64) -> String {
        self.receive(from, &Packet::Rumor(Kind::RUMOR, rumor(origin, version)))
    }

    /// Receives an answer about a rumor that it sent.
    fn answer(&mut self, from: NodeId, index: u8, about: (NodeId, u64)) -> String {
        let kind = self.news(index);
        self.receive(from, &Packet::Versions(kind, [about].into()))
    }

    fn ask(&mut self, from: NodeId) -> String {
        self.request(from, 0)
    }

    fn request(&mut self, from: NodeId, index: u8) -> String {
        let kind = self.news(index);
        self.receive(from, &Packet::Request(kind, "GET"))
    }

    /// Returns a packet kind of the dissemination protocol.
    fn news(&self, index: u8) -> Kind {
        let protocol = self.choice.numbers().0;
        Kind { protocol, index }
    }

    /// Receives a packet of the membership protocol about other nodes, each with a number.
    fn receive_members(
        &mut self,
        from: NodeId,
        (index, number): (u8, u32),
        all: &[(NodeId, u32)],
    ) -> String {
        let alive = |&(about, number): &(NodeId, u32)| Opinion {
            about,
            is: Liveness::Alive,
            number,
            by: about,
        };
        let all: Vec<Opinion> = all.iter().map(alive).collect();
        self.receive_opinions(from, (index, number), &all)
    }

    /// Receives a packet of the membership protocol.
    fn receive_opinions(
        &mut self,
        from: NodeId,
        (index, number): (u8, u32),
        all: &[Opinion],
    ) -> String {
        let protocol = Membership::FIRST + self.choice.numbers().1;
        let kind = Kind { protocol, index };
        self.receive(from, &Packet::Opinions(kind, number, all.into()))
    }

    fn peers(&self) -> Vec<u32> {
        self.inner.peers().iter().map(|peer| peer.0).collect()
    }

    /// Returns the first fact about its dissemination protocol.
    fn fact(&self) -> String {
        let facts = self.inner.dissemination().facts(&self.inner);
        facts.first().expect("its card says something").1.clone()
    }

    /// Returns the versions that it knows of each origin, including itself.
    fn knows(&self) -> String {
        let rows = self.inner.books().iter().map(|(id, row)| (id, row.version));
        let all = std::iter::once((self.inner.id(), self.inner.version())).chain(rows);
        listed(all)
    }
}

fn rumor(origin: NodeId, version: u64) -> Message {
    Message {
        uuid: identity(Seed(1), origin, version),
        origin,
        version,
        ttl: 200,
        book: BookId(3),
    }
}

fn brief(message: &Message) -> String {
    listed(std::iter::once((message.origin, message.version)))
}

fn listed(all: impl Iterator<Item = (NodeId, u64)>) -> String {
    let all: Vec<String> = all
        .map(|(id, version)| format!("{}@{version}", id.0))
        .collect();
    all.join("+")
}

fn words(packet: &Packet) -> String {
    let kind = kind(packet.kind());
    match packet {
        Packet::Rumor(_, message) => brief(message),
        Packet::Rumors(_, all) => {
            let all = listed(all.iter().map(|message| (message.origin, message.version)));
            format!("[{}]", kind.brief.replace("{}", &all))
        }
        Packet::Versions(_, all) => {
            format!(
                "[{}]",
                kind.brief.replace("{}", &listed(all.iter().copied()))
            )
        }
        Packet::Opinions(_, _, all) => {
            let all = all.iter().map(|said| (said.about, said.number.into()));
            format!("[{}]", kind.brief.replace("{}", &listed(all)))
        }
        _ => format!("[{}]", kind.brief),
    }
}

/// Begins a round at one node and delivers all packets between the two. Returns the packets.
fn talk(one: &mut TestNode, other: &mut TestNode) -> Vec<String> {
    one.sent.clear();
    other.sent.clear();
    one.round();
    other.now = one.now;
    let mut said = Vec::new();
    let mut in_flight: VecDeque<(NodeId, NodeId, Packet)> = VecDeque::new();
    loop {
        for node in [&mut *one, &mut *other] {
            let from = node.inner.id();
            in_flight.extend(node.sent.drain(..).map(|(to, packet)| (from, to, packet)));
        }
        let Some((from, to, packet)) = in_flight.pop_front() else {
            return said;
        };
        said.push(format!("{}: {}", from.0, words(&packet)));
        let node = if to == one.inner.id() {
            &mut *one
        } else {
            &mut *other
        };
        node.receive(from, &packet);
    }
}

/// Runs a script to its end and returns the simulation.
fn run_script(lines: &str) -> Simulation {
    let script = ScenarioFile::parse(lines).expect(lines);
    let mut run = script.begin(None, &[]).expect(lines);
    run.finish().expect(lines);
    run.simulation
}

/// Returns a node's belief about another, with its heartbeat or incarnation number.
fn thinks(node: &TestNode, about: NodeId) -> Option<(Liveness, u32)> {
    let members = node.inner.membership().members().expect("it keeps watch");
    let belief = members.get(about);
    belief.map(|belief| (belief.said.is, belief.said.number))
}

#[test]
fn the_round_length_is_the_protocols_default_unless_set() {
    for (lines, round) in [
        ("protocol flooding", "2s"),
        ("protocol mail over swim", "1s"),
        ("protocol gossipsub over fixed", "1s"),
        ("protocol mail over swim\nprotocol flooding", "1s"),
        (
            "protocol mail over swim\nprotocol flooding over introducer",
            "2s",
        ),
        // A setting applies under every protocol, regardless of the order of commands.
        ("set gossip 3s\nprotocol mail over phi", "3s"),
        (
            "protocol scuttlebutt\nset gossip 2s\nprotocol gossipsub",
            "2s",
        ),
        ("set gossip off\nprotocol scuttlebutt", "off"),
    ] {
        let rules = *run_script(lines).settings();
        assert_eq!(GOSSIP.info().write(rules[GOSSIP]), round, "{lines}");
    }
    // A change of the protocol changes the round length.
    let room = "new 3\nrun 20s\nprotocol mail over swim\nrun 20s\nprotocol flooding over introducer\nrun 20s";
    for member in run_script(room).members().values() {
        let rounds = member.node.rounds();
        assert!((38..=42).contains(&rounds), "{rounds}");
    }
}

#[test]
fn empty_packets_of_any_kind_are_harmless() {
    let all = Dissemination::ALL
        .iter()
        .map(|about| (about, about.name.to_owned()));
    let members = Membership::ALL.iter();
    let members = members.map(|about| (about, format!("flooding over {}", about.name)));
    for (about, protocol) in all.chain(members) {
        let mut node = TestNode::new(A, B, &protocol);
        let (news, membership) = node.choice.numbers();
        let protocol = if about.name == node.choice.about().name {
            news
        } else {
            Membership::FIRST + membership
        };
        for index in 0..=u8::try_from(about.kinds.len()).expect("a few") {
            let kind = Kind { protocol, index };
            for packet in [
                Packet::Rumors(kind, [].into()),
                Packet::Versions(kind, [].into()),
                Packet::Peers(kind, [].into()),
                Packet::Opinions(kind, 0, [].into()),
                Packet::Opinions(kind, 5, [].into()),
                Packet::Mass(kind, 0, Mass::default()),
                Packet::Request(kind, ""),
            ] {
                let input = Input::Receive {
                    from: Some(B),
                    copy: 9,
                    hops: 1,
                    packet: &packet,
                };
                let around = NodeEnv {
                    seed: Seed(7),
                    rules: &node.rules,
                    choice: &node.choice,
                    directory: &Directory::default(),
                    everybody: None,
                    custom: None,
                };
                node.inner.handle(node.now, input, around, &mut Vec::new());
            }
        }
    }
}

#[test]
fn names_are_spelled_as_in_their_papers() {
    let all = Dissemination::ALL.iter().chain(Membership::ALL);
    let all = all.filter(|about| about.display_name() != about.name);
    let mut display_name: Vec<&str> = all.map(ProtocolInfo::display_name).collect();
    display_name.sort_unstable();
    assert_eq!(display_name, ["CRDT", "HyParView", "SWIM"]);
}
