//! Gossipsub: full messages over a sparse mesh, and announcements over other links. \[Vyzovitis2020\] and the specifications of
//! libp2p, 1.0 to 1.2. Where those leave a choice, this file follows go-libp2p-pubsub.
//!
//! A node keeps about `degree` of its peers in its *mesh*, and forwards news to all of them. Once a round, the *heartbeat*, it
//! checks the size of the mesh. If there are too few peers, it *grafts* others; if there are too many, it *prunes* some. A pruned
//! peer cannot be grafted again for a while, the *backoff*; otherwise the two would continue forever. To a few peers outside the
//! mesh the node announces the ids of recent messages, *ihave*, and a peer that lacks one requests it, *iwant*.
//!
//! Version 1.2 adds *idontwant*: a node that receives a large message informs the rest of its mesh at once, and does not get the
//! copies that have not yet been sent.
//!
//! A node subscribes before it knows the subscriptions of others. So it has nobody to graft at that time (1.0), and fills its
//! mesh at its first heartbeat. Until then it forwards nothing. With `graft subscribe` two nodes graft each other as soon as they
//! know of each other, as in rust-libp2p, and in js-libp2p since 2026.
//!
//! The author of a message sends it to its mesh, even if that is empty, or with `publish flood` to all its peers. No node forwards
//! a message to its author.
//!
//! Peers have connections. When a peer crashes, its connection closes: the node drops it from the mesh, and sends it nothing until
//! it has restarted.
//!
//! # Differences
//!
//! - When a node crashes, its connections close at once, as they do when a process dies and its host keeps running. A node that starts
//!   later learns of the crash when it first sends a message to the dead peer. A cut link or a frozen node never closes a connection
//!   here, but the libp2p libraries close it after a timeout.
//! - The option `outbound` differs from D_out in the Go library, go-libp2p-pubsub. D_out is the minimum number of mesh peers that the
//!   node itself dialled. Go grafts only such peers to reach that minimum, and accepts their grafts even if the mesh is full. Here
//!   links have no direction, so `outbound` counts the links that the node grafted itself. It therefore says nothing about safety from
//!   an attacker's connections.
//! - Peer scores are left out, because they depend on the application. Opportunistic grafting and peer exchange need those scores, so
//!   they are left out too. There are also no limits on IHAVE and IWANT messages, which the libraries use against spam.
//! - There is only one topic, favourite books, and all nodes subscribe to it. So there are no fanout peers, which gossipsub uses to
//!   publish to a topic without subscribing.
//! - The id of a message is its origin and version. A node never forgets an id, whereas the libraries keep ids for some minutes.
//! - A library's profile only sets options; the algorithm is always that of the Go library. For example, with `publish mesh`,
//!   rust-libp2p adds random peers if the mesh is small, but our nodes do not. Our nodes also prune a mesh when it reaches D_high
//!   peers, whereas js-libp2p prunes only above D_high.
//! - `idontwant` is off in every profile. The libraries turn it on, but only for messages of at least 512 bytes, and most favourites
//!   are smaller.
//! - A node may graft a pruned peer again two heartbeats after the backoff has ended. The Go library checks for ended backoffs only
//!   every 15 heartbeats, to save work.
//! - News that is published early can be lost without any fault, here and in the Go library. For example, in a star of three nodes, the
//!   middle node may get a message before the third node is in its mesh, so it does not forward the message. Later it announces the
//!   message only to peers outside the mesh, but by then the third node is inside. The profiles `rust` and `js` avoid this loss with
//!   `graft subscribe`.

use std::collections::BTreeSet;

use super::guide::{Fit, Guide, Options, Piece, Purpose, TeachingScript, Wiring};
use super::records::Received;
use super::records::only_origin;
use super::safeguard::{BOOK, Condition, Number, Price, Quantity, Safeguard};
use super::{
    Circumstances, Context, Layer, Mark, NodeState, PacketKind, Profile, Protocol, ProtocolConfig,
    ProtocolInfo, ProtocolOption, ProtocolTimer, Reach, Records, Report, Retransmission, Routes,
    Verdict,
};
use crate::base::english::counted;
use crate::base::sort;
use crate::base::time::Span;
use crate::message::{Kind, Message, NodeId, Packet};

/// The numbers of the rules in its guide.
mod rule {
    pub(super) const MAINTAIN_MESH: u8 = 1;
    pub(super) const FORWARD_TO_MESH: u8 = 2;
    pub(super) const SEND_IHAVE: u8 = 3;
    pub(super) const SEND_IWANT: u8 = 4;
    pub(super) const ANSWER_IWANT: u8 = 5;
}

names! { kinds: _, IHAVE, IWANT, GRAFT, PRUNE, IDONTWANT }
names! {
    options:
    VERSION = "plain", DEGREE = "degree", D_LOW = "low", D_HIGH = "high", BACKOFF = "backoff", GRAFT_WHEN = "graft",
    OUTBOUND = "outbound", D_LAZY = "lazy", HISTORY_GOSSIP = "announced", HISTORY_LENGTH = "history", IDONTWANT_THRESHOLD = "large",
    PUBLISH = "publish", GOSSIP_FACTOR = "factor"
}
names! { words of VERSION: WITH_IDONTWANT = "idontwant" }
names! { draws: GRAFTED, PRUNED, GOSSIP, JOINED, _, OUTBOUND_GRAFTS }

/// The words of the options `graft` and `publish`. They stand outside the description, because its profiles choose among them.
const GRAFT_WORDS: ProtocolOption = ProtocolOption::new(&["heartbeat", "subscribe"]);
const ON_SUBSCRIBE: usize = GRAFT_WORDS.word_index("subscribe");
const PUBLISH_WORDS: ProtocolOption = ProtocolOption::new(&["mesh", "flood"]);
const FLOOD: usize = PUBLISH_WORDS.word_index("flood");

/// The number of rounds for which an idontwant is valid (IDontWantMessageTTL).
const IDONTWANT_ROUNDS: u64 = 3;
/// The number of rounds that a node waits in addition to the backoff before it grafts a peer, because heartbeats are not
/// synchronous.
const BACKOFF_SLACK: u64 = 2;

/// The id of a message: its origin and version.
type Id = (NodeId, u64);

/// The state of a node.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    /// The peers in the mesh, and whether this node grafted each of them itself.
    mesh: Vec<(NodeId, bool)>,
    /// The peers that must not be grafted, each with the number of the round in which the backoff ends.
    backoff: Vec<(NodeId, u64)>,
    /// The peers whose connection has closed.
    closed: BTreeSet<NodeId>,
    seen: Received,
    cache: Records,
    /// The ids of the messages in the cache, and the round in which each arrived.
    cache_history: Vec<(Id, u64)>,
    /// The messages that peers do not want, each with the round of the idontwant.
    unwanted: Vec<(NodeId, Id, u64)>,
    is_unsent: bool,
}

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        number: Number::InRules("degree"),
        subject: "the mesh size",
        named: ["a mesh of {}"; 3],
        reason: "The mesh carries a book at once. Outside it, a book waits for the next round.",
        compared: [2, 4],
        danger: BOOK,
        harm: Quantity::Time,
        price: Price::Of(Quantity::Copies),
    },
    Safeguard {
        number: Number::InRules("lazy"),
        subject: "the number of lazy peers",
        named: ["no lazy peers", "{} lazy peer", "{} lazy peers"],
        reason: "Announcements bring a book to those whom the mesh has missed.",
        compared: [1, 6],
        danger: Condition::new(
            "when a node is cut off for 5 s",
            "run 12 rounds; isolate 8003; book 8001 Gossip; run 5s; heal",
        )
        .among(12),
        harm: Quantity::Shortfall,
        price: Price::Of(Quantity::Messages),
    },
    Safeguard {
        reason: "A node that the mesh has missed waits for the announcements of the next round.",
        danger: Condition::new(
            "when a node is cut off for 2 s",
            "run 12 rounds; isolate 8003; book 8001 Gossip; run 2s; heal",
        ),
        compared: [30_000_000, 3_000_000],
        ..Safeguard::ROUND_OF_RUMORS
    },
];

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "gossipsub",
        version: 4,
        is: "News travels over a sparse mesh, and announcements make up for losses.",
        paper: "Vyzovitis et al. 2020; the specifications of libp2p, 1.0 to 1.2; go-libp2p-pubsub",
        kinds: &[
            PacketKind::news("{}", "{}"),
            PacketKind::question("an announcement of {}", "ihave {}"),
            PacketKind::answer("a request for {}", "iwant {}"),
            PacketKind::question("a graft", "graft"),
            PacketKind::answer("a prune", "prune"),
            PacketKind::answer("a refusal of further copies of {}", "idontwant"),
        ],
        options: &[
            ProtocolOption::new(&["plain", "idontwant"])
                .is("Whether a node that receives a large message declines further copies (version 1.2)"),
            ProtocolOption::new(&["degree"]).number(1, 100, 6).also(&["D", "mesh_n"])
                .is("Mesh size (D); go-libp2p-pubsub: 6"),
            ProtocolOption::new(&["low"]).number(0, 100, 5).also(&["D_low", "D_lo", "mesh_n_low"])
                .is("Smallest mesh (D_low); go-libp2p-pubsub: 5"),
            ProtocolOption::new(&["high"]).number(1, 1_000, 12).also(&["D_high", "D_hi", "mesh_n_high"])
                .is("Largest mesh (D_high); go-libp2p-pubsub: 12"),
            ProtocolOption::new(&["backoff"]).number(0, 10_000, 60).also(&["prune_backoff"])
                .is("Heartbeats (rounds) between a prune and the next graft; go-libp2p-pubsub: 60 s, with a heartbeat a second"),
            GRAFT_WORDS.labelled("graft")
                .is("When a new peer is grafted into a mesh with room: at the next heartbeat, or as soon as the two know of each other"),
            ProtocolOption::new(&["outbound"]).number(0, 100, 2).also(&["D_out", "mesh_outbound_min"])
                .is("Fewest mesh links that a node grafted itself; the value must be below D_low and at most D/2. It stands in for D_out, \
                    which counts the connections that a node dialled; go-libp2p-pubsub: 2"),
            ProtocolOption::new(&["lazy"]).number(0, 1_000, 6).also(&["D_lazy", "gossip_lazy"])
                .is("Peers outside the mesh that are told message ids (D_lazy), or the share set by the option factor, if that is \
                    more; go-libp2p-pubsub: 6"),
            ProtocolOption::new(&["announced"]).number(0, 100, 3).also(&["history_gossip", "mcache_gossip"])
                .is("Heartbeats in which a message id is announced (HistoryGossip); go-libp2p-pubsub: 3"),
            ProtocolOption::new(&["history"]).number(1, 100, 5).also(&["history_length", "mcache_len", "mcache_length"])
                .is("Heartbeats for which a message can be fetched (HistoryLength); go-libp2p-pubsub: 5"),
            ProtocolOption::new(&["large"]).number(0, 1_000_000, 1_024)
                .also(&["idontwant_message_threshold", "idontwant_message_size_threshold", "idontwant_min_data_size"])
                .is("Bytes from which further copies are declined; go-libp2p-pubsub: 1024. Most favourites are smaller: 0 declines all"),
            PUBLISH_WORDS.labelled("publish")
                .is("Where a node's own messages go: to its mesh, or to all its peers; go-libp2p-pubsub: mesh"),
            ProtocolOption::new(&["go", "rust", "js", "ethereum", "lotus"]).labelled("profile")
                .is("Defaults of an implementation or a network, which also choose the round"),
            ProtocolOption::new(&["factor"]).number(0, 100, 25)
                .is("Percent of the peers outside the mesh that are told message ids (GossipFactor); go-libp2p-pubsub: 25, Lotus: 10"),
        ],
        profiles: &[
            Profile {
                round: Span::from_secs(1),
                numbers: &[],
            },
            Profile {
                round: Span::from_secs(1),
                numbers: &[("large", 1_000), ("heartbeat", ON_SUBSCRIBE as u32), ("mesh", FLOOD as u32)],
            },
            Profile {
                round: Span::from_secs(1),
                numbers: &[("low", 4), ("large", 512), ("heartbeat", ON_SUBSCRIBE as u32), ("mesh", FLOOD as u32)],
            },
            Profile {
                round: Span::from_millis(700),
                numbers: &[("degree", 8), ("low", 6), ("history", 6)],
            },
            Profile {
                round: Span::from_secs(1),
                numbers: &[
                    ("degree", 8),
                    ("low", 6),
                    ("outbound", 3),
                    ("lazy", 12),
                    ("history", 10),
                    ("factor", 10),
                    ("mesh", FLOOD as u32),
                ],
            },
        ],
        in_order: &[
            ("low", "high"),
            ("low", "degree"),
            ("degree", "high"),
            ("announced", "history"),
        ],
        not_yet: ["has not: the two are not in each other's mesh"; 2],
        chooses_links: true,
        is_connected: true,
        round: Some(Span::from_secs(1)),
        ..ProtocolInfo::DISSEMINATION
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Spread,
        script: Some(TeachingScript {
            code: include_str!("../../protocols/gossipsub.rhai"),
            faults: Some("none"),
        }),
        title: "Gossipsub",
        tagline: "Ethereum, IPFS",
        scenario: "a-mesh",
        goes_on: Some("nodes tend their mesh, and announce recent books for a few more rounds."),
        fit: |count| {
            // A node announces only to peers outside its mesh, so it needs some.
            let mesh = if count <= 6 {
                "degree 2 low 1 high 3 outbound 0"
            } else {
                "degree 3 low 2 high 4 outbound 0"
            };
            let wiring = if count <= 9 {
                Wiring::Complete
            } else {
                Wiring::Shortcuts(3)
            };
            Fit::new(format!("gossipsub {mesh} over fixed"), wiring, 2_000, 400)
        },
        rules: &[
            "Keep a few peers in your mesh: graft or prune as needed.",
            "Send new books to your mesh. Ignore repeats.",
            "Each round, announce recent books to some other peers.",
            "Announced, but not here? Ask for it.",
            "When asked for a book, send it.",
        ],
        rules_with_numbers: &[
            (
                1,
                &[
                    Piece::Words("Aim for "),
                    Piece::Number("degree", &[1, 2, 3, 4, 6, 8], [" peer", " peers"]),
                    Piece::Words(" in your mesh: graft or prune as needed."),
                ],
            ),
            (
                3,
                &[
                    Piece::Words("Each round, announce recent books to "),
                    Piece::Number("lazy", &[1, 2, 3, 6], [" peer", " peers"]),
                    Piece::Words(" outside it."),
                ],
            ),
        ],
        rule_for_options,
        arrows: &[
            "{}",
            "I have {}",
            "send me {}",
            "graft: join my mesh",
            "prune: leave my mesh",
            "no more copies",
        ],
        safeguards: SAFEGUARDS,
        labels: &[
            "Decline copies",
            "Mesh size",
            "Smallest mesh",
            "Largest mesh",
            "Backoff",
            "Graft at",
            "Outbound links",
            "Lazy peers",
            "Announced for",
            "Kept for",
            "Large from (bytes)",
            "Publish to",
            "Profile",
            "Gossip factor (%)",
        ],
        marks_rows: true,
        ..Guide::DEFAULT
    };

    fn start(&mut self, cx: &mut Context<'_>) {
        self.is_unsent = cx.rules().gossip().is_some();
        if cx.word(GRAFT_WHEN) == ON_SUBSCRIBE {
            let peers = cx.peers_but(None).to_vec();
            for peer in cx.sample(peers, cx.number(D_LOW) as usize, cx.round_key(JOINED)) {
                self.graft_subscriber(peer, cx);
            }
        }
    }

    fn join(&mut self, introducer: NodeId, cx: &mut Context<'_>) {
        self.graft_subscriber(introducer, cx);
    }

    fn linked(&mut self, peer: NodeId, is_peer: bool, cx: &mut Context<'_>) {
        if is_peer {
            self.graft_subscriber(peer, cx);
        } else {
            self.mesh.retain(|(other, _)| *other != peer);
            self.closed.remove(&peer);
        }
    }

    fn wake(&mut self, what: u8, peer: NodeId, _: u32, cx: &mut Context<'_>) {
        match what {
            ProtocolTimer::BROKEN if cx.can_reach(peer) => {
                self.mesh.retain(|(other, _)| *other != peer);
                self.closed.insert(peer);
            }
            ProtocolTimer::REOPENED if self.closed.remove(&peer) => self.graft_subscriber(peer, cx),
            _ => {}
        }
    }

    /// The heartbeat: maintains the mesh and announces recent messages.
    fn round(&mut self, cx: &mut Context<'_>) {
        let mut peers = self.connected(cx);
        sort::sort(&mut peers);
        self.maintain_mesh(&peers, cx);
        self.emit_gossip(&peers, cx);
        if self.is_unsent {
            self.news(cx);
        }
    }

    fn news(&mut self, cx: &mut Context<'_>) {
        self.is_unsent = false;
        let message = cx.own_rumor();
        self.cache_message(message, cx);
        let to = if cx.word(PUBLISH) == FLOOD {
            self.connected(cx)
        } else {
            self.others_in_mesh(None)
        };
        cx.sending_rule(rule::FORWARD_TO_MESH, "sends {book} to {to}")
            .concerns(message.origin);
        cx.tell(&to, message, 1);
        let to = to.into();
        cx.report(Report::Gossiped { message, to });
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
        match (packet, from) {
            (Packet::Rumor(_, message), _) => self.receive_message(message, from, cx),
            (Packet::Versions(IHAVE, about), Some(from)) => {
                let lacks = |id: &Id| id.0 != cx.me.id() && !self.seen.has(id.0, id.1);
                let wanted: Vec<Id> = about.iter().copied().filter(lacks).collect();
                if !wanted.is_empty() {
                    cx.sending_rule(rule::SEND_IWANT, "asks {to} for {book}");
                    cx.send(from, Packet::Versions(IWANT, wanted.into()));
                }
            }
            (Packet::Versions(IWANT, about), Some(from)) => {
                for id in about.iter().filter(|id| !self.is_unwanted(from, **id)) {
                    if let Some(message) = self.cache.get(id.0, id.1) {
                        cx.sending_rule(rule::ANSWER_IWANT, "sends {book} to {to}");
                        cx.tell(&[from], *message, message.crossed());
                    }
                }
            }
            (Packet::Versions(IDONTWANT, about), Some(from)) => {
                let now = cx.me.rounds();
                self.unwanted
                    .extend(about.iter().map(|id| (from, *id, now)));
            }
            (Packet::Request(GRAFT, _), Some(from)) => self.accept_graft(from, cx),
            (Packet::Request(PRUNE, _), Some(from)) => {
                self.mesh.retain(|(peer, _)| *peer != from);
                self.back_off(from, cx);
            }
            _ => {}
        }
    }

    fn has_news(&self) -> bool {
        self.is_unsent || !self.cache_history.is_empty()
    }

    fn role(&self, peer: NodeId) -> Option<&'static str> {
        self.is_in_mesh(peer).then_some("mesh")
    }

    fn mark(&self, about: NodeId, at: Circumstances<'_>) -> Option<Mark> {
        let (_, announced) = at.config.option(Layer::Dissemination, HISTORY_GOSSIP);
        let id = (about, at.version_of(about));
        let (_, arrived) = self
            .cache_history
            .iter()
            .find(|(cached, _)| *cached == id)?;
        let has_listener = at.me.peers().iter().any(|peer| !self.is_in_mesh(*peer));
        (has_listener && arrived + u64::from(announced) > at.me.rounds())
            .then_some(Mark::Announcing)
    }

    fn facts(&self, _: &NodeState) -> Vec<(&'static str, String)> {
        vec![("its mesh has", counted(self.mesh.len() as u64, "peer"))]
    }

    fn subject(packet: &Packet) -> Option<NodeId> {
        only_origin(packet)
    }

    fn heap_bytes(&self) -> usize {
        size_of_val(&*self.mesh)
            + size_of_val(&*self.backoff)
            + self.closed.len() * size_of::<NodeId>()
            + self.seen.heap_bytes()
            + size_of_val(&*self.cache_history)
            + size_of_val(&*self.unwanted)
            + self.cache.heap_bytes()
    }
}

impl Reach for State {
    fn routes(&self, _: &ProtocolConfig) -> Routes {
        Routes::PUSH
    }

    fn retransmission(&self, origin: NodeId, at: Circumstances<'_>) -> Retransmission {
        if self.is_unsent && origin == at.me.id() {
            Retransmission::By(Routes::PUSH)
        } else if self.seen.has(origin, at.version_of(origin)) {
            Retransmission::only_if(!self.cache.of(origin).is_empty(), Routes::OFFER)
        } else {
            Retransmission::IfHeardAgain
        }
    }
}

fn rule_for_options(number: u8, options: Options<'_>) -> Option<&'static str> {
    let is_silent = options.number(HISTORY_GOSSIP) == 0
        || options.number(D_LAZY) + options.number(GOSSIP_FACTOR) == 0;
    Some(match number {
        2 if options.word(PUBLISH) == FLOOD => {
            "Send your own books to all peers, and others to your mesh. Ignore repeats."
        }
        3 if is_silent => "Announce nothing to the other peers.",
        6 if options.word(VERSION) == WITH_IDONTWANT => {
            "Got a large book? Tell your mesh not to send it to you."
        }
        _ => return None,
    })
}

impl State {
    // -- the mesh --

    /// Returns the peers whose connection is open.
    fn connected(&self, cx: &Context<'_>) -> Vec<NodeId> {
        let mut peers = cx.peers_but(None).to_vec();
        peers.retain(|peer| !self.closed.contains(peer));
        peers
    }

    fn is_in_mesh(&self, peer: NodeId) -> bool {
        self.mesh.iter().any(|(other, _)| *other == peer)
    }

    fn others_in_mesh(&self, from: Option<NodeId>) -> Vec<NodeId> {
        let mesh = self.mesh.iter().map(|(peer, _)| *peer);
        mesh.filter(|peer| Some(*peer) != from).collect()
    }

    /// Grafts peers if the mesh is too small or has too few outbound links, and prunes some if it is too large.
    fn maintain_mesh(&mut self, peers: &[NodeId], cx: &mut Context<'_>) {
        let now = cx.me.rounds();
        self.mesh
            .retain(|(peer, _)| peers.binary_search(peer).is_ok());
        self.backoff
            .retain(|(_, until)| until + BACKOFF_SLACK > now);
        let [degree, low, high] = [DEGREE, D_LOW, D_HIGH].map(|which| cx.number(which) as usize);
        // The minimum number of outbound links, within the limits of the specification (1.1: below D_low, and at most half of D).
        let quota = (cx.number(OUTBOUND) as usize).min(degree / 2);
        let quota = quota.min(low.saturating_sub(1));
        let count_outbound =
            |mesh: &[(NodeId, bool)]| mesh.iter().filter(|(_, is_outbound)| *is_outbound).count();
        if self.mesh.len() < low {
            self.graft_some(degree - self.mesh.len(), GRAFTED, peers, cx);
        }
        if self.mesh.len() >= high {
            let mut kept = cx.sample(self.mesh.clone(), self.mesh.len(), cx.round_key(PRUNED));
            let mut pruned = kept.split_off(degree);
            // Outbound links replace others among the kept ones until the minimum is reached.
            let lacking = quota.saturating_sub(count_outbound(&kept));
            let outbound = pruned.iter_mut().filter(|(_, is_outbound)| *is_outbound);
            let others = kept.iter_mut().filter(|(_, is_outbound)| !*is_outbound);
            for (mine, other) in outbound.zip(others).take(lacking) {
                std::mem::swap(mine, other);
            }
            for (peer, _) in pruned {
                self.prune(peer, cx);
            }
        }
        let outbound_count = count_outbound(&self.mesh);
        if self.mesh.len() >= low && outbound_count < quota {
            self.graft_some(quota - outbound_count, OUTBOUND_GRAFTS, peers, cx);
        }
    }

    /// Grafts up to `count` random peers that may be grafted.
    fn graft_some(&mut self, count: usize, what: u8, peers: &[NodeId], cx: &mut Context<'_>) {
        let is_graftable = |peer: &&NodeId| {
            let is_blocked = self.backoff.iter().any(|(other, _)| other == *peer);
            !is_blocked && !self.is_in_mesh(**peer)
        };
        let free = peers.iter().filter(is_graftable).copied().collect();
        for peer in cx.sample(free, count, cx.round_key(what)) {
            self.graft(peer, cx);
        }
    }

    fn graft(&mut self, peer: NodeId, cx: &mut Context<'_>) {
        self.mesh.push((peer, true));
        cx.sending_rule(rule::MAINTAIN_MESH, "grafts {to}");
        cx.send(peer, Packet::Request(GRAFT, "GRAFT"));
    }

    /// Accepts a graft, unless there is a backoff between the two or the mesh is full.
    fn accept_graft(&mut self, peer: NodeId, cx: &mut Context<'_>) {
        if self.is_in_mesh(peer) || self.closed.contains(&peer) {
            return;
        }
        let now = cx.me.rounds();
        let is_blocked = |(other, until): &(NodeId, u64)| *other == peer && *until > now;
        if self.backoff.iter().any(is_blocked) || self.mesh.len() >= cx.number(D_HIGH) as usize {
            self.prune(peer, cx);
        } else if cx.can_reach(peer) {
            self.mesh.push((peer, false));
        }
    }

    /// Grafts a peer that has just subscribed, unless the option leaves that to the heartbeat.
    fn graft_subscriber(&mut self, peer: NodeId, cx: &mut Context<'_>) {
        let is_blocked =
            self.backoff.iter().any(|(other, _)| *other == peer) || self.closed.contains(&peer);
        let has_room = self.mesh.len() < cx.number(D_LOW) as usize;
        if cx.word(GRAFT_WHEN) == ON_SUBSCRIBE && has_room && !is_blocked && !self.is_in_mesh(peer)
        {
            self.graft(peer, cx);
        }
    }

    fn prune(&mut self, peer: NodeId, cx: &mut Context<'_>) {
        self.mesh.retain(|(other, _)| *other != peer);
        self.back_off(peer, cx);
        cx.sending_rule(rule::MAINTAIN_MESH, "prunes {to}");
        cx.send(peer, Packet::Request(PRUNE, "PRUNE"));
    }

    fn back_off(&mut self, peer: NodeId, cx: &Context<'_>) {
        self.backoff.retain(|(other, _)| *other != peer);
        let rounds = u64::from(cx.number(BACKOFF));
        if rounds > 0 {
            self.backoff.push((peer, cx.me.rounds() + rounds));
        }
    }

    // -- the news --

    /// Stores a message for announcements and requests, and returns whether the node has received it for the first time.
    fn cache_message(&mut self, message: Message, cx: &Context<'_>) -> bool {
        let id = (message.origin, message.version);
        let is_new = self.seen.add(id.0, id.1);
        if is_new {
            self.cache.add(message);
            self.cache_history.push((id, cx.me.rounds()));
        }
        is_new
    }

    fn is_unwanted(&self, peer: NodeId, id: Id) -> bool {
        let mut unwanted = self.unwanted.iter();
        unwanted.any(|(other, unwanted_id, _)| *other == peer && *unwanted_id == id)
    }

    /// Forwards every message that it has not seen, even if it knows a newer favourite of the same origin.
    fn receive_message(&mut self, message: &Message, from: Option<NodeId>, cx: &mut Context<'_>) {
        if let Verdict::Forged { .. } = cx.learn(message) {
            // The node's new version is news again.
            return self.news(cx);
        }
        let ttl = message.ttl.saturating_sub(1);
        let onward = Message { ttl, ..*message };
        let hops = cx.hops() + 1;
        if message.origin == cx.me.id() || !self.cache_message(onward, cx) {
            return;
        }
        cx.sending_rule(rule::FORWARD_TO_MESH, "passes {book} on to {to}");
        let id = (message.origin, message.version);
        let others = self.others_in_mesh(from);
        let is_large = || {
            cx.wire_bytes(&Packet::Rumor(Kind::RUMOR, *message)) >= cx.number(IDONTWANT_THRESHOLD)
        };
        if cx.word(VERSION) == WITH_IDONTWANT && is_large() {
            for peer in &others {
                cx.send(*peer, Packet::Versions(IDONTWANT, [id].into()));
            }
        }
        let wants = |peer: &NodeId| *peer != message.origin && !self.is_unwanted(*peer, id);
        let to: Vec<NodeId> = others.into_iter().filter(wants).collect();
        if message.ttl > 0 {
            cx.tell(&to, onward, hops);
        }
    }

    /// Announces recent messages to some peers outside the mesh, and drops old ones.
    fn emit_gossip(&mut self, peers: &[NodeId], cx: &mut Context<'_>) {
        let now = cx.me.rounds();
        let [announced, history] =
            [HISTORY_GOSSIP, HISTORY_LENGTH].map(|which| u64::from(cx.number(which)));
        let recent = self
            .cache_history
            .iter()
            .filter(|(_, at)| at + announced >= now);
        let recent: Vec<Id> = recent.map(|(id, _)| *id).collect();
        if let Some((latest, _)) = recent.last() {
            cx.sending_rule(rule::SEND_IHAVE, "announces {book} to {to}")
                .continues(*latest);
            let others = peers.iter().copied();
            let others: Vec<NodeId> = others.filter(|peer| !self.is_in_mesh(*peer)).collect();
            let share = others.len() * cx.number(GOSSIP_FACTOR) as usize / 100;
            let count = (cx.number(D_LAZY) as usize).max(share);
            for peer in cx.sample(others, count, cx.round_key(GOSSIP)) {
                cx.send(peer, Packet::Versions(IHAVE, recent.as_slice().into()));
            }
        }
        let is_kept = |(_, at): &(Id, u64)| at + history > now;
        for ((origin, version), _) in self
            .cache_history
            .iter()
            .filter(|arrival| !is_kept(arrival))
        {
            self.cache
                .retain(*origin, |cached| cached.version != *version);
        }
        self.cache_history.retain(is_kept);
        self.unwanted.retain(|(.., at)| at + IDONTWANT_ROUNDS > now);
    }
}
