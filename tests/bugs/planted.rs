//! Protocols with a planted bug, each with the smallest scenario that we could write for it. Tests and the benchmark search them.

use std::collections::BTreeMap;

use watercooler::internal::search_script;
use watercooler::{Bug, BugSearch, CustomPacket, CustomProtocol, Host, NodeId};

/// A protocol with a bug.
pub(crate) struct Planted {
    pub(crate) name: &'static str,
    pub(crate) protocol: Code,
    /// The title of its bug.
    pub(crate) title: &'static str,
    /// The number of nodes and the lines of a smallest scenario, after that of the protocol.
    pub(crate) smallest: (usize, &'static str),
}

pub(crate) enum Code {
    Script(&'static str),
    Rust(fn() -> BugSearch),
}

const NEVER: &str = "The nodes never agree";
pub(crate) const PANIC: &str = "The protocol panics";
const RULE: &str = "Your rule is broken";

macro_rules! script {
    ($name:literal, $title:expr, $nodes:literal, $lines:literal) => {
        Planted {
            name: $name,
            protocol: Code::Script(include_str!(concat!($name, ".rhai"))),
            title: $title,
            smallest: ($nodes, $lines),
        }
    };
}

#[rustfmt::skip]
pub(crate) const PLANTED: &[Planted] = &[
    Planted {
        name: "thrifty",
        protocol: Code::Script(include_str!("../../protocols/thrifty.rhai")),
        title: NEVER,
        smallest: (3, "set peers 0; set topology star; new 3; message 1 of 8001 -> 8003 drop; run 1min"),
    },
    script!("last-wins", "A node goes back to an older version", 2, "new 2; message 1 of 8001 -> 8002 delay 5s; \
        at 2s book 8001 \"Emma\"; run 8s"),
    script!("versions-as-text", NEVER, 2, "new 2; set repick 200ms; at 3s set repick off; run 1min"),
    script!("ttl-falls-twice", NEVER, 6, "set peers 0; set topology line; new 6; run 1min"),
    script!("counts-answers", RULE, 2, "new 2; message 1..2 of 8001 -> 8002 duplicate; run 3s"),
    script!("cursor-outlives-log", NEVER, 2, "new 2; at 5s book 8001 \"Emma\"; at 5s kill 8001; at 5s restart 8001; run 1min"),
    script!("gives-up", NEVER, 2, "new 2; message 1..25 of 8001 <-> 8002 drop; run 2min"),
    script!("complains-for-ever", "Messages multiply or never end", 2, "new 2; message 1 of 8001 -> 8002 duplicate; run 1min"),
    script!("resends-for-ever", "Messages multiply or never end", 2, "new 2; message 2 of 8002 -> 8001 drop; run 2min"),
    script!("late-answer", "The script has an error", 2, "new 2; message 1 of 8001 -> 8002 delay 7s; run 10s"),
    script!("eight-rows", NEVER, 9, "set topology line; new 9; run 1min"),
    Planted {
        name: "ack-without-version",
        protocol: Code::Rust(|| BugSearch::new(Acked::default())),
        title: NEVER,
        smallest: (2, "new 2; message 1..2 of 8002 -> 8001 delay 1s; at 2s book 8001 \"Emma\"; run 1min"),
    },
    Planted {
        name: "two-tokens",
        protocol: Code::Rust(|| {
            BugSearch::new(Token::default()).faults("loss").invariant("at most one node has the token", |room| {
                room.states::<Token>().filter(|(_, token)| token.has_it).count() <= 1
            })
        }),
        title: RULE,
        smallest: (2, "new 2; message 1..9 of 8002 -> 8001 drop; run 30s"),
    },
    Planted {
        name: "one-answer-too-many",
        protocol: Code::Rust(|| BugSearch::new(Pull::default())),
        title: PANIC,
        smallest: (2, "new 2; message 1 of 8001 -> 8002 duplicate; run 3s"),
    },
    Planted {
        name: "three-hops",
        protocol: Code::Rust(|| BugSearch::new(Near)),
        title: NEVER,
        smallest: (5, "set topology line; new 5; run 1min"),
    },
];

impl Planted {
    /// Returns the bug that a search with that seed finds.
    pub(crate) fn search(&self, seed: u64) -> Option<Bug> {
        match self.protocol {
            Code::Script(code) => search_script(code, seed),
            Code::Rust(search) => search().seed(seed).run().err().map(|bug| *bug),
        }
    }

    /// Returns whether a bug has at most one and a half times the nodes and the lines of the smallest scenario.
    pub(crate) fn is_small(&self, bug: &Bug) -> bool {
        let (nodes, lines) = self.smallest;
        let lines = 1 + lines.split(';').count();
        2 * bug.nodes() <= 3 * nodes && 2 * (1 + commands(bug).1.len()) <= 3 * lines
    }
}

/// Returns the text that chooses the protocol of a bug's scenario, and its other lines without comments.
pub(crate) fn commands(bug: &Bug) -> (String, Vec<&str>) {
    let mut protocol = String::new();
    let mut others = Vec::new();
    let mut is_code = false;
    for line in bug.scenario().lines() {
        let is_fence = line == "```";
        if is_code || is_fence || line.starts_with("script ") || line.starts_with("protocol ") {
            protocol = protocol + line + "\n";
        } else if !line.is_empty() && !line.starts_with('#') {
            others.push(line);
        }
        is_code ^= is_fence;
    }
    (protocol, others)
}

fn table(node: &Host<'_, '_>) -> CustomPacket {
    CustomPacket::new("table").with_rumors(node.rumors())
}

/// Learns the favourites in a packet; returns whether one is new.
fn learn(packet: &CustomPacket, node: &mut Host<'_, '_>) -> bool {
    packet
        .rumors
        .iter()
        .filter(|rumor| node.learn(rumor))
        .count()
        > 0
}

/// Sends its table until a peer acknowledges it. The acknowledgement does not say which table it means.
#[derive(Clone, Debug, Default)]
struct Acked {
    informed: Vec<NodeId>,
}

impl CustomProtocol for Acked {
    fn name(&self) -> &str {
        "acked"
    }

    fn news(&mut self, _: &mut Host<'_, '_>) {
        self.informed.clear();
    }

    fn round(&mut self, node: &mut Host<'_, '_>) {
        for &peer in node
            .peers()
            .iter()
            .filter(|peer| !self.informed.contains(peer))
        {
            node.send(peer, table(node));
        }
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &CustomPacket, node: &mut Host<'_, '_>) {
        let Some(from) = from else { return };
        if packet.name == "ack" {
            return self.informed.push(from);
        }
        if learn(packet, node) {
            self.informed.clear();
        }
        node.send(from, CustomPacket::new("ack"));
    }
}

/// Passes a token around. A node takes it back if nobody confirms it for two rounds, although only the confirmation may be lost.
#[derive(Clone, Debug, Default)]
pub(crate) struct Token {
    pub(crate) has_it: bool,
    unconfirmed_rounds: Option<u32>,
}

impl CustomProtocol for Token {
    fn name(&self) -> &str {
        "token"
    }

    fn start(&mut self, node: &mut Host<'_, '_>) {
        self.has_it = node.id() == NodeId(8001);
    }

    fn round(&mut self, node: &mut Host<'_, '_>) {
        for peer in node.random_peers(1) {
            node.send(peer, table(node));
            if std::mem::take(&mut self.has_it) {
                self.unconfirmed_rounds = Some(0);
                return node.send(peer, CustomPacket::new("token"));
            }
        }
        self.unconfirmed_rounds = self.unconfirmed_rounds.map(|rounds| rounds + 1);
        self.has_it = self
            .unconfirmed_rounds
            .take_if(|rounds| *rounds == 2)
            .is_some();
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &CustomPacket, node: &mut Host<'_, '_>) {
        learn(packet, node);
        match (packet.name.as_str(), from) {
            ("token", Some(from)) => {
                self.has_it = true;
                self.unconfirmed_rounds = None;
                node.send(from, CustomPacket::new("thanks"));
            }
            ("thanks", _) => self.unconfirmed_rounds = None,
            _ => {}
        }
    }
}

/// Asks its peers for their tables, and expects an answer for each question at most.
#[derive(Clone, Debug, Default)]
struct Pull {
    open: BTreeMap<NodeId, u32>,
}

impl CustomProtocol for Pull {
    fn name(&self) -> &str {
        "pull"
    }

    fn round(&mut self, node: &mut Host<'_, '_>) {
        for &peer in node.peers().iter() {
            *self.open.entry(peer).or_default() += 1;
            node.send(peer, CustomPacket::new("ask"));
        }
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &CustomPacket, node: &mut Host<'_, '_>) {
        let Some(from) = from else { return };
        if packet.name == "ask" {
            return node.send(from, table(node));
        }
        let open = self.open.entry(from).or_default();
        *open = open.checked_sub(1).expect("an answer has a question");
        learn(packet, node);
    }
}

/// Floods its favourite, but only three links far.
#[derive(Clone, Debug)]
struct Near;

impl CustomProtocol for Near {
    fn name(&self) -> &str {
        "near"
    }

    fn round(&mut self, node: &mut Host<'_, '_>) {
        let rumor = CustomPacket::new("rumor").with_rumors(node.rumors()[..1].to_vec());
        for &peer in node.peers().iter() {
            node.send(peer, rumor.clone().with_data([3]));
        }
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &CustomPacket, node: &mut Host<'_, '_>) {
        learn(packet, node);
        if let [links @ 2..=u8::MAX] = packet.data[..] {
            for &peer in node.peers().iter().filter(|peer| Some(**peer) != from) {
                node.send(peer, packet.clone().with_data([links - 1]));
            }
        }
    }
}
