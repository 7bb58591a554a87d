//! HyParView: each node has a small active view of connected peers and a larger passive view in reserve. \[Leitao2007b\],
//! algorithm 1.
//!
//! The *active view* contains the five peers with which a node is connected. The relation is symmetric. A newcomer contacts one
//! node, whose peers forward the join on *random walks*. Each walk ends at a node that adds the newcomer to its active view, and
//! halfway there a node adds it to its passive view. The *passive view* contains thirty other known nodes, and nodes exchange
//! parts of it in *shuffles* once a round. When a connection breaks, a node of the passive view replaces the peer.
//!
//! The repair is not in the paper, but applications add it: a node that has lost a peer asks it to come back, with high priority,
//! so that the peer must accept. With `rejoin broken` it does so after broken connections. With `rejoin always` it does so also
//! after being disconnected for lack of room. Then the peer disconnects another node, which does the same: see
//! `scenarios/incidents/the-repair-that-prevents-repair.txt`.
//!
//! Views of 5 and 30, walks of 6 and 3 steps and shuffles of 3 and 4 nodes are from the paper (section 5.1).
//! `tests/comparisons/src/iroh.rs` compares it with `iroh-gossip`, which is used in production.
//!
//! # Differences
//!
//! - The paper does not say how often a node shuffles. Here a node shuffles once a round, so that you can watch it. In iroh-gossip it
//!   shuffles once a minute.
//! - A node notices a broken connection only when it uses that connection. So in each round it also sends a keep-alive message to one
//!   of its peers, taking the peers in turn.
//! - When a connection breaks, the node asks for a replacement peer at once, as in iroh-gossip. When a peer disconnects on purpose, the
//!   node replaces it in the next round, whereas iroh-gossip does so at once. The node gives up an unanswered request at the end of the
//!   round, whereas iroh-gossip gives up after 500 ms.
//! - Here the active views fill up, so after a partition they have no space for nodes of the other side, and the room stays split. With
//!   iroh-gossip the room sometimes reconnects, because some slots stay empty: a node reserves a slot for each peer that it has asked,
//!   and some of those peers never answer.
//! - A `link` by hand does not ask the two nodes, so it can give them more peers than the active view allows.
//! - With `passive 0`, a node's passive view stays empty. iroh-gossip keeps one node in the passive view even with that setting.
//! - A peer travels in the format of a failure detector's opinion, with `"alive 0"` after its address. That adds 10 bytes for each peer.

use super::guide::{Effects, Fit, Guide, NO_RULE, Options, Piece, Purpose, Wiring};
use super::safeguard::{CALM, HALF_CRASH, Number, Price, Quantity, Safeguard};
use super::{
    Circumstances, Context, DrawKey, Mark, NodeState, PacketKind, Protocol, ProtocolInfo,
    ProtocolOption, Reach, Report,
};
use crate::base::english::counted;
use crate::message::{Kind, NodeId, Packet, ViewEntry};

/// The numbers of the rules in its guide.
mod rule {
    pub(super) const SPREAD_JOIN: u8 = 1;
    pub(super) const END_WALK: u8 = 2;
    pub(super) const EVICT_ACTIVE: u8 = 3;
    pub(super) const MAINTAIN_VIEWS: u8 = 4;
    pub(super) const PROMOTE_PASSIVE: u8 = 5;
    pub(super) const ANSWER_NEIGHBOR: u8 = 6;
    pub(super) const REJOIN_LOST: u8 = 7;
}

names! { kinds: JOIN, FORWARD_JOIN, NEIGHBOR, ACCEPT, REJECT, DISCONNECT, SHUFFLE, SHUFFLE_REPLY, KEEP_ALIVE }
names! { options: ACTIVE = "active", PASSIVE = "passive", REJOIN = "rejoin" }
names! { words of REJOIN: NEVER = "never", ALWAYS = "always" }
names! { draws: SAMPLE }

/// The number of steps of a newcomer's random walk, and the remaining steps at which a node adds it to its passive view.
const ACTIVE_WALK_LENGTH: u32 = 6;
const PASSIVE_WALK_LENGTH: u32 = 3;
/// The number in a request that must be accepted.
const HIGH_PRIORITY: u32 = 1;
/// The numbers of nodes from the active view and the passive view in a shuffle.
const SHUFFLE_ACTIVE_COUNT: usize = 3;
const SHUFFLE_PASSIVE_COUNT: usize = 4;

/// The state besides the node's peers, which are its active view.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    passive: Vec<NodeId>,
    /// The nodes in its last shuffle.
    sent: Vec<NodeId>,
    /// The nodes that it has asked to replace lost peers, and whose answers it awaits.
    asked: Vec<NodeId>,
    /// The nodes that have refused this since its last round. Otherwise it would keep asking them if all others are full.
    refused: Vec<NodeId>,
    /// The lost peers that it asks to come back, the next one first.
    lost: Vec<NodeId>,
    has_begun: bool,
    draws: u64,
}

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        number: Number::InRules("active"),
        subject: "the number of peers",
        named: ["no peers", "{} peer", "{} peers"],
        reason: "More peers leave more ways round the dead.",
        compared: [2, 5],
        danger: HALF_CRASH.among(12),
        harm: Quantity::Shortfall,
        price: Price::Under(CALM.among(12), Quantity::Entries),
    },
    Safeguard {
        number: Number::InRules("passive"),
        subject: "the number of spares",
        named: ["no spares", "{} spare", "{} spares"],
        reason: "A spare takes the place of a dead peer.",
        compared: [0, 12],
        danger: HALF_CRASH.among(12),
        harm: Quantity::Shortfall,
        price: Price::Under(CALM.among(12), Quantity::Entries),
    },
    Safeguard::ROUND_OF_OVERLAY,
];

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "hyparview",
        version: 2,
        is: "Each node has a few peers and many spares, so the room stays connected even if many nodes crash.",
        paper: "Leitão, Pereira, Rodrigues 2007, HyParView, algorithm 1",
        kinds: &[
            PacketKind::question("a request to join", "join"),
            PacketKind::question("a forwarded join", "forward join"),
            PacketKind::question("a request to be neighbours", "neighbor"),
            PacketKind::answer("an acceptance", "accept"),
            PacketKind::answer("a refusal", "reject"),
            PacketKind::answer("a disconnect", "disconnect"),
            PacketKind::question("a shuffle of {}", "shuffle {}"),
            PacketKind::answer("{} in return", "{}"),
            PacketKind::answer("a keep-alive", "still here"),
        ],
        options: &[
            ProtocolOption::new(&["active"]).number(1, 100, 5).also(&["active_view_capacity"])
                .is("Active view: nodes it is connected with (paper, iroh-gossip: 5)"),
            ProtocolOption::new(&["passive"]).number(0, 1_000, 30).also(&["passive_view_capacity"])
                .is("Passive view: spare nodes it remembers (paper, iroh-gossip: 30)"),
            ProtocolOption::new(&["never", "always", "broken"]).labelled("rejoin")
                .is("Which lost neighbours it asks to come back until they do: none, all, or only those whose connection broke"),
        ],
        writes_to_strangers: true,
        is_connected: true,
        ..ProtocolInfo::MEMBERSHIP
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Connect,
        title: "HyParView",
        tagline: "a few close friends",
        scenario: "friends-in-reserve",
        goes_on: Some("nodes go on checking their peers and swapping their spares."),
        fit: |count| {
            // A node has spares only if it cannot take everyone as a peer.
            let (active, passive) = match count {
                0..=6 => (2, 3),
                7..=16 => (3, 4),
                _ => (4, 12),
            };
            Fit::new(
                format!("anti-entropy over hyparview active {active} passive {passive}"),
                Wiring::Ring,
                2_000,
                300,
            )
        },
        rules: &[
            "Take a newcomer as a peer, and send its name on random walks.",
            "A walk ends with you? Become the newcomer's peer too.",
            "Accepting one peer too many? Drop one, and keep it as a spare.",
            "Each round, check on a peer, and swap some spares.",
            "Lost a peer? Ask a spare to take its place.",
            "Accept if you have room, or if the asker has nobody.",
        ],
        rules_with_numbers: &[(
            3,
            &[
                Piece::Words("Accepting more than "),
                Piece::Number("active", &[2, 3, 4, 5], [" peer", " peers"]),
                Piece::Words("? Drop one, and keep it among "),
                Piece::Number("passive", &[0, 1, 3, 4, 12, 30], [" spare", " spares"]),
                Piece::Words("."),
            ],
        )],
        rule_for_options,
        unit: |_| "",
        arrows: &[
            "let me join",
            "{} is new",
            "be my peer",
            "yes",
            "no room",
            "goodbye",
            "swap spares?",
            "my spares",
            "still there?",
        ],
        safeguards: SAFEGUARDS,
        labels: &["Active view", "Passive view", "Rejoin"],
        needs_rounds: false,
        effects: Some(Effects {
            restart: None,
            crash: "A dead node's peers notice that, and ask a spare to take its place.",
            pause: "A frozen node passes nothing on, so news needs other peers.",
            split: "Peers across the wall are replaced with spares from the same side.",
            heal: "Sides that have dropped each other as peers may stay apart for good.",
            loss: "A lost message has to be made up for by another peer.",
        }),
        marks_rows: true,
        ..Guide::DEFAULT
    };

    fn start(&mut self, cx: &mut Context<'_>) {
        self.has_begun = true;
        // Initial peers beyond the size of the active view move to the passive view.
        while cx.me.peers().len() > cx.number(ACTIVE) as usize {
            self.drop_random_active(cx);
        }
        if let Some(introducer) = cx.me.introducer() {
            self.join(introducer, cx);
        }
    }

    fn join(&mut self, introducer: NodeId, cx: &mut Context<'_>) {
        self.add_active(introducer, cx);
        cx.report(Report::Asked { introducer });
        cx.sending_rule(NO_RULE, "asks {to} to join");
        send_nodes(JOIN, 0, &[], introducer, cx);
    }

    fn round(&mut self, cx: &mut Context<'_>) {
        if !self.has_begun {
            self.start(cx);
        }
        self.refused.clear();
        self.rejoin_lost(cx);
        // Nodes that have not answered are given up. Their answers may be on the way, so others are asked only in the next round.
        if std::mem::take(&mut self.asked).is_empty() {
            self.replace_lost(cx);
        }
        let peers = cx.me.peers();
        if peers.is_empty() {
            return;
        }
        let turn = cx.me.rounds() as usize % peers.len();
        send_nodes(
            KEEP_ALIVE,
            0,
            &[],
            peers[turn],
            cx.sending_rule(rule::MAINTAIN_VIEWS, "checks on {to}"),
        );
        let mut nodes = self.random_subset(cx.me.peers().to_vec(), SHUFFLE_ACTIVE_COUNT, cx);
        nodes.extend(self.random_subset(self.passive.clone(), SHUFFLE_PASSIVE_COUNT, cx));
        self.sent.clone_from(&nodes);
        nodes.insert(0, cx.me.id());
        if let Some(to) = cx.partner() {
            cx.sending_rule(rule::MAINTAIN_VIEWS, "offers {to} some spares");
            send_nodes(SHUFFLE, ACTIVE_WALK_LENGTH, &nodes, to, cx);
        }
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
        let (Some(from), Some((kind, number, entries))) = (from, packet.as_view()) else {
            return;
        };
        let nodes: Vec<NodeId> = entries.map(|entry| entry.peer).collect();
        match (kind, &nodes[..]) {
            (JOIN, _) => {
                self.add_active(from, cx);
                cx.rule(rule::SPREAD_JOIN, "takes {from} as a peer");
                for peer in cx.peers_but(Some(from)).iter() {
                    send_nodes(FORWARD_JOIN, ACTIVE_WALK_LENGTH, &[from], *peer, cx);
                }
            }
            (FORWARD_JOIN, [newcomer, ..]) => self.forward_join(from, *newcomer, number, cx),
            // A request with high priority must be accepted.
            (NEIGHBOR, _) if number == HIGH_PRIORITY || self.has_room(cx) => {
                self.add_active(from, cx);
                cx.sending_rule(rule::ANSWER_NEIGHBOR, "accepts {to}");
                send_nodes(ACCEPT, 0, &[], from, cx);
            }
            (NEIGHBOR, _) => send_nodes(
                REJECT,
                0,
                &[],
                from,
                cx.sending_rule(rule::ANSWER_NEIGHBOR, "has no room for {to}"),
            ),
            (ACCEPT, _) => {
                self.asked.retain(|asked| *asked != from);
                self.add_active(from, cx);
            }
            (REJECT, _) => {
                self.asked.retain(|asked| *asked != from);
                self.refused.push(from);
                self.add_passive(from, &[], cx);
                self.replace_lost(cx);
            }
            (DISCONNECT, _) => {
                if cx.me.remove_peer(from) {
                    cx.report(Report::Unlinked(from));
                    self.record_lost(from, false, cx);
                }
                self.add_passive(from, &[], cx);
            }
            (SHUFFLE, [origin, ..]) => self.forward_shuffle(from, *origin, &nodes, number, cx),
            (SHUFFLE_REPLY, _) => {
                let sent = std::mem::take(&mut self.sent);
                for id in nodes {
                    self.add_passive(id, &sent, cx);
                }
            }
            // If an acceptance and a disconnect cross, one of the two still considers the other a peer. This answer corrects it.
            (KEEP_ALIVE, _) if !cx.me.peers().contains(&from) => {
                send_nodes(DISCONNECT, 0, &[], from, cx);
            }
            _ => {}
        }
    }

    /// Handles a broken connection.
    fn wake(&mut self, _: u8, about: NodeId, _: u32, cx: &mut Context<'_>) {
        self.passive.retain(|other| *other != about);
        self.asked.retain(|asked| *asked != about);
        if cx.me.remove_peer(about) {
            cx.report(Report::Unlinked(about));
            self.record_lost(about, true, cx);
        }
        self.replace_lost(cx);
    }

    fn linked(&mut self, peer: NodeId, _: bool, _: &mut Context<'_>) {
        self.passive.retain(|other| *other != peer);
        self.lost.retain(|other| *other != peer);
    }

    fn role(&self, _: NodeId) -> Option<&'static str> {
        Some("active")
    }

    fn spares(&self) -> &[NodeId] {
        &self.passive
    }

    fn mark(&self, about: NodeId, _: Circumstances<'_>) -> Option<Mark> {
        self.passive.contains(&about).then_some(Mark::Spare)
    }

    fn facts(&self, _: &NodeState) -> Vec<(&'static str, String)> {
        vec![(
            "remembers",
            counted(self.passive.len() as u64, "spare node"),
        )]
    }

    fn heap_bytes(&self) -> usize {
        size_of_val(&*self.passive)
            + size_of_val(&*self.sent)
            + size_of_val(&*self.asked)
            + size_of_val(&*self.refused)
            + size_of_val(&*self.lost)
    }
}

impl Reach for State {
    fn contacts(&self, at: Circumstances<'_>) -> Vec<NodeId> {
        let introducer = at.me.introducer().filter(|_| !self.has_begun);
        [&self.passive, &self.lost, introducer.as_slice()].concat()
    }
}

fn rule_for_options(number: u8, options: Options<'_>) -> Option<&'static str> {
    let has_spares = options.number(PASSIVE) > 0;
    Some(match number {
        3 if !has_spares => "Accepting one peer too many? Drop one, and forget it.",
        4 if !has_spares => {
            "Each round, check on a peer. Keep none of the spares that are offered."
        }
        5 if !has_spares => "Lost a peer? You have no spare to take its place.",
        7 if options.word(REJOIN) == ALWAYS => {
            "Ask each peer that you lost to come back, until it does."
        }
        7 if options.word(REJOIN) != NEVER => {
            "A connection broke? Ask that peer to come back, until it does."
        }
        _ => return None,
    })
}

fn send_nodes(kind: Kind, number: u32, about: &[NodeId], to: NodeId, cx: &mut Context<'_>) {
    let entries = about.iter().map(|&peer| ViewEntry { peer, age: 0 });
    cx.send(to, Packet::of_view(kind, number, entries));
}

impl State {
    fn has_room(&self, cx: &Context<'_>) -> bool {
        cx.me.peers().len() < cx.number(ACTIVE) as usize
    }

    /// Returns `count` random elements, picked uniformly.
    fn random_subset(&mut self, all: Vec<NodeId>, count: usize, cx: &Context<'_>) -> Vec<NodeId> {
        self.draws += 1;
        let nth = self.draws;
        cx.sample(
            all,
            count,
            DrawKey {
                nth,
                ..cx.round_key(SAMPLE)
            },
        )
    }

    /// dropRandomElementFromActiveView.
    fn drop_random_active(&mut self, cx: &mut Context<'_>) {
        for dropped in self.random_subset(cx.me.peers().to_vec(), 1, cx) {
            cx.sending_rule(rule::EVICT_ACTIVE, "drops {to}");
            send_nodes(DISCONNECT, 0, &[], dropped, cx);
            cx.me.remove_peer(dropped);
            cx.report(Report::Unlinked(dropped));
            self.record_lost(dropped, false, cx);
            self.add_passive(dropped, &[], cx);
        }
    }

    /// Records a lost peer, if the option says that it should be asked to come back.
    fn record_lost(&mut self, peer: NodeId, is_broken: bool, cx: &Context<'_>) {
        let asks = match cx.word(REJOIN) {
            NEVER => false,
            ALWAYS => true,
            _ => is_broken,
        };
        if asks && !self.lost.contains(&peer) {
            self.lost.push(peer);
        }
    }

    /// Asks one lost peer per round, in turn, to be its neighbour again, with high priority.
    fn rejoin_lost(&mut self, cx: &mut Context<'_>) {
        if let Some(&lost) = self.lost.first() {
            self.lost.rotate_left(1);
            cx.sending_rule(rule::REJOIN_LOST, "asks {to} to come back");
            send_nodes(NEIGHBOR, HIGH_PRIORITY, &[], lost, cx);
        }
    }

    /// addNodeActiveView.
    fn add_active(&mut self, node: NodeId, cx: &mut Context<'_>) {
        if node == cx.me.id() || cx.me.peers().contains(&node) {
            return;
        }
        if !self.has_room(cx) {
            self.drop_random_active(cx);
        }
        self.passive.retain(|other| *other != node);
        self.lost.retain(|other| *other != node);
        cx.link(node);
    }

    /// addNodePassiveView: if there is no room, it replaces a node in `sent`, or else a random one.
    fn add_passive(&mut self, node: NodeId, sent: &[NodeId], cx: &Context<'_>) {
        let is_known = self.passive.contains(&node) || cx.me.peers().contains(&node);
        let size = cx.number(PASSIVE) as usize;
        if node == cx.me.id() || is_known || size == 0 {
            return;
        }
        if self.passive.len() >= size {
            let index = self.passive.iter().position(|other| sent.contains(other));
            let evicted = match index {
                Some(index) => Some(self.passive[index]),
                None => self
                    .random_subset(self.passive.clone(), 1, cx)
                    .first()
                    .copied(),
            };
            self.passive.retain(|other| Some(*other) != evicted);
        }
        self.passive.push(node);
    }

    fn forward_join(&mut self, from: NodeId, newcomer: NodeId, ttl: u32, cx: &mut Context<'_>) {
        let others = cx.peers_but(Some(from));
        let next_hops = others.iter().copied().filter(|peer| *peer != newcomer);
        let next_hops = self.random_subset(next_hops.collect(), 1, cx);
        let Some(&next) = next_hops
            .first()
            .filter(|_| ttl > 0 && cx.me.peers().len() > 1)
        else {
            if newcomer != cx.me.id() && !cx.me.peers().contains(&newcomer) {
                self.add_active(newcomer, cx);
                // Active views are symmetric, so the newcomer must add this node too.
                cx.sending_rule(rule::END_WALK, "becomes a peer of {to}");
                send_nodes(NEIGHBOR, HIGH_PRIORITY, &[], newcomer, cx);
            }
            return;
        };
        if ttl == PASSIVE_WALK_LENGTH {
            self.add_passive(newcomer, &[], cx);
        }
        cx.sending_rule(rule::SPREAD_JOIN, "sends the name on to {to}");
        send_nodes(FORWARD_JOIN, ttl - 1, &[newcomer], next, cx);
    }

    fn forward_shuffle(
        &mut self,
        from: NodeId,
        origin: NodeId,
        nodes: &[NodeId],
        ttl: u32,
        cx: &mut Context<'_>,
    ) {
        let others = cx.peers_but(Some(from));
        let next_hops = others.iter().copied().filter(|peer| *peer != origin);
        let next_hops = self.random_subset(next_hops.collect(), 1, cx);
        if let Some(&next) = next_hops
            .first()
            .filter(|_| ttl > 1 && cx.me.peers().len() > 1)
        {
            cx.sending_rule(rule::MAINTAIN_VIEWS, "passes the offer on to {to}");
            return send_nodes(SHUFFLE, ttl - 1, nodes, next, cx);
        }
        if origin == cx.me.id() {
            return;
        }
        let returned = self.random_subset(self.passive.clone(), nodes.len(), cx);
        cx.sending_rule(rule::MAINTAIN_VIEWS, "swaps spares with {to}");
        send_nodes(SHUFFLE_REPLY, 0, &returned, origin, cx);
        for id in nodes {
            self.add_passive(*id, &returned, cx);
        }
    }

    /// Asks a node of the passive view to replace a lost peer, with high priority if no peer is left. Each open request
    /// holds a place in the active view.
    fn replace_lost(&mut self, cx: &mut Context<'_>) {
        if cx.me.peers().len() + self.asked.len() >= cx.number(ACTIVE) as usize {
            return;
        }
        let mut others = self.passive.clone();
        others.retain(|other| !self.refused.contains(other) && !self.asked.contains(other));
        let Some(&one) = self.random_subset(others, 1, cx).first() else {
            return;
        };
        self.asked.push(one);
        let priority = u32::from(cx.me.peers().is_empty());
        cx.sending_rule(rule::PROMOTE_PASSIVE, "lacks a peer, and asks {to}");
        send_nodes(NEIGHBOR, priority, &[], one, cx);
    }
}
