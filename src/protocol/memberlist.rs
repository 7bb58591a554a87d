//! memberlist, the Go library for membership that Serf, Consul, Nomad, Alertmanager, Loki and Mimir use, step by step as its source
//! does it, with Serf's attempts to reach failed nodes.
//!
//! It is SWIM with Lifeguard (see `swim.rs`) and differs from both papers:
//! - *Gossip has its own clock.* News rides on pings and acks, and also goes to a few random nodes every 200 ms.
//! - *A second ping goes over TCP* when the first one stays without an ack, because some networks block UDP.
//! - *Lists are exchanged* with a random node every 30 s, and less often in rooms of more than 32 nodes. A node that the other one
//!   thinks dead is only suspected then.
//! - *Death is not final.* Dead nodes still get gossip for 30 s, so that they can object. After that they are forgotten, and any news
//!   that they are alive brings them back.
//! - *Few nodes, little time:* a suspicion waits for `suspicion` - 2 confirmations, but in a room with fewer than that many others for
//!   none, and is then six times as short.
//!
//! Serf's events and other news of an application travel with `protocol piggyback over memberlist news gossip`. They then get the same
//! gossip as news about nodes, with the same `tick`, `fanout` and `copies`. With `news ride` they only fill messages that are sent anyway.
//!
//! A round is a probe interval. A probe ends with its ack, or else after one round and one more for each point of poor health.
//!
//! # Differences
//!
//! - The simulated network has no connections, so data that memberlist sends over TCP travels as an ordinary message, and can be lost.
//!   A lost member list is not sent again. Neither is a lost TCP ping: real TCP would resend it only after a second, which is too late
//!   for the probe. An ack over TCP ends a probe like any other ack.
//! - If a message has no space for all news, the news that was sent least often goes first, as in memberlist. In a tie, the oldest news
//!   goes first, as in `swim`. The real memberlist prefers the longest news, and then the newest.
//! - The member lists that nodes exchange carry no news of the application. Serf adds its recent events to those lists, so a node that
//!   missed an event in the gossip gets it later.
//! - A node cannot announce that it is leaving. A node that leaves on purpose is simply removed from the room.
//! - A node ignores an accusation that it has already refuted, as in memberlist. So an accuser that missed the refutation learns of it
//!   only when it exchanges member lists with another node.

use super::guide::{Effects, Fit, Guide, NewsGossip, Options, Piece, Purpose, ROUNDS, Wiring};
use super::probing::{
    BroadcastQueue, FIRST_RELAY_SEQ_NO, Relays, Suspicions, Targets, alive, incarnation_of,
    local_health_fact, ping_target, scaled_by_log_n, scaled_rounds, suspicion_time,
};
use super::safeguard::{Condition, Number, Price, Quantity, Safeguard};
use super::{
    Circumstances, Context, DrawKey, Layer, Mark, MemberView, NodeState, PacketKind, Profile,
    Protocol, ProtocolInfo, ProtocolOption, Reach, Reason, Report,
};
use crate::base::time::{SimTime, Span};
use crate::message::{Kind, Liveness, NodeId, Opinion, Packet};

/// The numbers of the rules in its guide.
mod rule {
    pub(super) const PROBE: u8 = 1;
    pub(super) const PROBE_INDIRECTLY: u8 = 2;
    pub(super) const SUSPECT: u8 = 3;
    pub(super) const DISSEMINATE: u8 = 4;
    pub(super) const REFUTE: u8 = 5;
    pub(super) const DECLARE_DEAD: u8 = 6;
}

names! { kinds: PING, ACK, PING_REQ, NACK, GOSSIP, PUSH_PULL, PUSH_PULL_REPLY, TCP_PING }
names! {
    options:
    TIMEOUT = "timeout", INDIRECT_CHECKS = "helpers", SUSPICION_MULT = "suspicion", SUSPICION_MAX_TIMEOUT_MULT = "longest",
    AWARENESS = "awareness", GOSSIP_INTERVAL = "tick", FANOUT = "fanout", RETRANSMIT_MULT = "copies", PUSH_PULL_INTERVAL = "exchange",
    DEAD_GOSSIP = "dead-gossip", RECONNECT = "reconnect", RECONNECT_TIMEOUT = "forget", TCP = "tcp", UDP_BUFFER_SIZE = "budget",
    DOWN_AFTER = "down-after", NEWS = "news"
}
names! { words of NEWS: BY_GOSSIP = "gossip" }
names! { words of TCP: UDP_ONLY = "udp-only" }
names! { timers: PROBE_TIMEOUT, NACK_TIMEOUT, SUSPICION_TIMEOUT, PROBE_DEADLINE, GOSSIP_TICK, RECONNECT_RETRY }
names! {
    draws: PING_REQ_PEERS, SHUFFLE, INSERT_POSITION, GOSSIP_TARGETS, FIRST_TICK, PARTNER, FIRST_PUSH_PULL, RECONNECT_TARGET,
    RECONNECT_CHANCE, FIRST_RECONNECT
}

/// The number of nodes above which lists are exchanged less often (pushPullScaleThreshold).
const PUSH_PULL_SCALE_THRESHOLD: usize = 32;
/// The seconds for which a node tries to reach a failed one. The operating system repeats the first packet about once a second, so a split
/// heals soon after its end.
const DIAL_TIMEOUT_SECONDS: u32 = 10;

/// The state of a node.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    members: MemberView,
    /// Its own incarnation number, incremented whenever it refutes a suspicion or its death; 0 before it has begun.
    incarnation: u32,
    targets: Targets,
    probe: Option<Probe>,
    /// Whether a round has begun during a longer probe.
    is_probe_overdue: bool,
    relays: Relays,
    suspicions: Suspicions,
    news: BroadcastQueue,
    /// The number of gossip ticks so far, and whether the next one is set. Without news there are none.
    ticks: u64,
    is_ticking: bool,
    /// The nodes that its latest gossip tick chose, and for which it had no news of its own.
    offered: Vec<NodeId>,
    /// The offset of its gossip ticks.
    phase: Span,
    /// Its health score; 0 is healthy.
    health: u32,
    next_push_pull: SimTime,
    next_reconnect: SimTime,
    /// The failed node that it is trying to reach.
    reconnect_target: Option<NodeId>,
    dead: Vec<DeadMember>,
}

/// The probe of the current round.
#[derive(Clone, Debug)]
struct Probe {
    target: NodeId,
    /// The target's incarnation when the probe began. A refutation since then makes an accusation void.
    incarnation: u32,
    number: u32,
    /// The nodes that it has asked to ping; `None` before the timeout.
    helpers: Option<u32>,
    nacks: u32,
}

/// A dead member.
#[derive(Clone, Debug)]
struct DeadMember {
    id: NodeId,
    since: SimTime,
    /// Whether memberlist has forgotten it. Serf has not.
    is_reaped: bool,
}

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        compared: [1, 10],
        danger: Condition::new(
            "when a node pauses for 5 rounds",
            "run 10 rounds; freeze 8002; run 5 rounds; thaw 8002",
        ),
        ..Safeguard::SUSPICION
    },
    Safeguard {
        number: Number::Other("exchange", &[0, 5_000, 10_000, 30_000]),
        subject: "the time between push-pulls in ms",
        named: [
            "no push-pull",
            "a push-pull every {} ms",
            "a push-pull every {} ms",
        ],
        reason: "A swap of whole lists corrects what gossip has missed.",
        compared: [0, 5_000],
        danger: Condition::new(
            "after a split of 45 rounds",
            "run 5 rounds; partition {half} | 8001; run 45 rounds; heal",
        )
        .among(12),
        harm: Quantity::Shortfall,
        price: Price::Of(Quantity::Bytes),
    },
    Safeguard::ROUND_OF_DETECTOR,
];

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "memberlist",
        version: 2,
        is: "Nodes detect failures as in Serf, Consul and Alertmanager: SWIM with Lifeguard, faster gossip and repairs.",
        paper: "hashicorp/memberlist and hashicorp/serf",
        kinds: &[
            PacketKind::question("a ping", "ping"),
            PacketKind::answer("an ack", "ack"),
            PacketKind::question("a request to ping another", "ping-req"),
            PacketKind::answer("a nack", "nack"),
            PacketKind::news("news of {}", "gossip"),
            PacketKind::question("a full list, with {}", "push {}"),
            PacketKind::answer("a list of {}", "pull {}"),
            PacketKind::question("a ping over TCP", "tcp ping"),
        ],
        options: &[
            ProtocolOption::new(&["lan", "wan", "local"]).labelled("profile")
                .is("Defaults of the other options and of the round (ProbeInterval): 1 s, 5 s, 1 s"),
            ProtocolOption::new(&["timeout"]).number(1, 1_000_000, 500).also(&["probe_timeout"])
                .is("Milliseconds until others are asked to ping (ProbeTimeout)"),
            ProtocolOption::new(&["helpers"]).number(0, 100, 3).also(&["indirect_checks"])
                .is("Nodes that are asked to ping (IndirectChecks)"),
            ProtocolOption::new(&["suspicion"]).number(0, 1_000, 4).also(&["suspicion_mult"])
                .is("Shortest suspicion in rounds, longer in rooms of more than 10 (SuspicionMult)"),
            ProtocolOption::new(&["longest"]).number(1, 100, 6).also(&["suspicion_max_timeout_mult"])
                .is("Longest suspicion, as a multiple of the shortest (SuspicionMaxTimeoutMult)"),
            ProtocolOption::new(&["awareness"]).number(1, 100, 8).also(&["awareness_max_multiplier"])
                .is("Factor by which an unhealthy node slows its probes at most (AwarenessMaxMultiplier)"),
            ProtocolOption::new(&["tick"]).number(0, 1_000_000, 200).also(&["gossip_interval"])
                .is("Milliseconds between gossip messages; 0: none (GossipInterval)"),
            ProtocolOption::new(&["fanout"]).number(0, 100, 3).also(&["gossip_nodes"])
                .is("Nodes that get gossip each time (GossipNodes)"),
            ProtocolOption::new(&["copies"]).number(0, 100, 4).also(&["retransmit_mult"])
                .is("Copies that a node sends of a piece of news, times ⌈log₁₀(n + 1)⌉ among n nodes (RetransmitMult)"),
            ProtocolOption::new(&["exchange"]).number(0, 1_000_000_000, 30_000).also(&["push_pull_interval"])
                .is("Milliseconds between exchanges of full lists; 0: none (PushPullInterval)"),
            ProtocolOption::new(&["dead-gossip"]).number(0, 1_000_000_000, 30_000).also(&["gossip_to_the_dead_time"])
                .is("Milliseconds for which dead nodes get gossip (GossipToTheDeadTime)"),
            ProtocolOption::new(&["reconnect"]).number(0, 1_000_000_000, 30_000).also(&["reconnect_interval"])
                .is("Milliseconds between attempts to reach a failed node; 0: none, as in memberlist alone (Serf, Consul: 30 s)"),
            ProtocolOption::new(&["forget"]).number(0, 1_000_000_000, 86_400_000).also(&["reconnect_timeout"])
                .is("Milliseconds until a failed node is given up (Serf: 24 h; Consul: 72 h)"),
            ProtocolOption::new(&["tcp", "udp-only"])
                .is("Whether a node without an ack is also pinged over TCP (DisableTcpPings)"),
            ProtocolOption::new(&["budget"]).number(100, 100_000_000, 1_400).also(&["udp_buffer_size"])
                .is("Bytes of news on a message (UDPBufferSize)"),
            ProtocolOption::new(&["down-after"]).number(0, 1_000_000_000, 0).also(&["suspect_to_down_after"])
                .is("Milliseconds of the shortest suspicion in a room of any size, as in foca; 0: use the option suspicion instead"),
            ProtocolOption::new(&["ride", "gossip"]).labelled("news")
                .is("Whether piggybacked favourites only ride on other messages, or also cause gossip, as Serf's events do"),
        ],
        profiles: &[
            Profile {
                round: Span::from_secs(1),
                numbers: &[],
            },
            Profile {
                round: Span::from_secs(5),
                numbers: &[
                    ("timeout", 3_000),
                    ("suspicion", 6),
                    ("tick", 500),
                    ("fanout", 4),
                    ("exchange", 60_000),
                    ("dead-gossip", 60_000),
                ],
            },
            Profile {
                round: Span::from_secs(1),
                numbers: &[
                    ("timeout", 200),
                    ("helpers", 1),
                    ("suspicion", 3),
                    ("tick", 100),
                    ("copies", 2),
                    ("exchange", 15_000),
                    ("dead-gossip", 15_000),
                ],
            },
        ],
        keeps_watch: true,
        late_answers: Some("healthy nodes are suspected"),
        writes_to_strangers: true,
        round: Some(Span::from_secs(1)),
        ..ProtocolInfo::MEMBERSHIP
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Detect,
        title: "memberlist",
        tagline: "Consul",
        scenario: "a-false-alarm",
        goes_on: Some("nodes go on pinging each other, to notice a failure."),
        fit: |_| {
            Fit::new(
                "piggyback over memberlist news gossip",
                Wiring::Cluster,
                1_000,
                200,
            )
        },
        rules: &[
            "Each round, ping one member. Answer every ping with an ack.",
            "No ack in time? Try TCP, and ask others to ping it.",
            "Still no ack when the round ends? Suspect it.",
            "Gossip what is new, and now and then swap whole lists.",
            "Suspected yourself? Object: say that you are alive.",
            "A suspect that does not object in time is dead.",
        ],
        rules_with_numbers: &[(
            6,
            &[
                Piece::Words("A suspect has at least "),
                Piece::Number("suspicion", &[1, 2, 3, 4, 6, 10], ROUNDS),
                Piece::Here(|options, count| scaled_rounds(options.number(SUSPICION_MULT), count)),
                Piece::Words(" to object. Then it is dead."),
            ],
        )],
        rule_for_options,
        unit: |_| "incarnation",
        arrows: &[
            "ping",
            "ack",
            "ping {about} for me",
            "no ack here either",
            "{news}",
            "my list, and yours?",
            "my list",
            "ping over TCP",
        ],
        safeguards: SAFEGUARDS,
        labels: &[
            "Profile",
            "Probe timeout (ms)",
            "Indirect probes",
            "Suspicion timeout",
            "Longest suspicion",
            "Awareness",
            "Gossip every (ms)",
            "Fanout",
            "Retransmits",
            "Push-pull every (ms)",
            "Gossip to the dead (ms)",
            "Reconnect every (ms)",
            "Give up after (ms)",
            "TCP pings",
            "Datagram (bytes)",
            "Down after (ms)",
            "Piggybacked news",
        ],
        news_gossip: Some(NewsGossip {
            option: NEWS,
            word: BY_GOSSIP,
            copies: RETRANSMIT_MULT,
        }),
        patience: Some(|_, round| round),
        effects: Some(Effects {
            restart: None,
            crash: "Nobody is told. Only a ping without an ack raises a suspicion.",
            pause: "To a ping, a frozen node looks just like a dead one.",
            split: "Pings across the wall get no ack, so each side suspects the other.",
            heal: "Pings and lists can cross again, and a suspect can object.",
            loss: "A lost ping looks like a crash, unless another way brings an ack.",
        }),
        ..Guide::DEFAULT
    };

    fn start(&mut self, cx: &mut Context<'_>) {
        self.begin(cx);
        if let Some(introducer) = cx.me.introducer() {
            self.join(introducer, cx);
        }
    }

    fn join(&mut self, introducer: NodeId, cx: &mut Context<'_>) {
        self.linked(introducer, true, cx);
        self.repeat_join(introducer, cx);
    }

    fn linked(&mut self, peer: NodeId, is_peer: bool, cx: &mut Context<'_>) {
        if !is_peer {
            // Forget it until another node mentions it.
            self.members.forget(peer);
            self.dead.retain(|dead| dead.id != peer);
        } else if !self.members.thinks(peer, Liveness::Alive) {
            let number = self.members.get(peer).map_or(1, |known| known.said.number);
            self.adopt(alive(peer, number), Reason::Given, cx);
        }
    }

    /// Begins a probe, unless a longer one is still under way. Steps 1 and 2.
    fn round(&mut self, cx: &mut Context<'_>) {
        self.begin(cx);
        self.push_pull_if_due(cx);
        self.reconnect(cx);
        // A probe without an ack ends at the same moment as its round, or later.
        match self.probe {
            Some(_) => self.is_probe_overdue = true,
            None => self.begin_probe(cx),
        }
    }

    fn wake(&mut self, what: u8, about: NodeId, nth: u32, cx: &mut Context<'_>) {
        match what {
            PROBE_TIMEOUT => self.send_ping_reqs(nth, cx),
            NACK_TIMEOUT => {
                if let Some(relay) = self.relays.close(nth, about) {
                    self.send_with_updates(NACK, relay.asked, relay.requester, None, cx);
                }
            }
            PROBE_DEADLINE => self.end_probe(nth, false, cx),
            SUSPICION_TIMEOUT if self.suspicions.is_due(about, nth) => {
                if let Some(Opinion { number, .. }) = self.known(about) {
                    cx.rule(rule::DECLARE_DEAD, "declares {about} dead");
                    self.accuse(about, Liveness::Dead, number, cx);
                }
            }
            GOSSIP_TICK => self.gossip(cx),
            RECONNECT_RETRY if self.reconnect_target == Some(about) => self.dial(about, nth, cx),
            _ => {}
        }
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
        let (Some(from), Packet::Opinions(kind, number, said)) = (from, packet) else {
            return;
        };
        self.begin(cx);
        // The first one in a request is only the node to ping.
        for opinion in said.iter().skip(usize::from(*kind == PING_REQ)) {
            match *kind {
                PUSH_PULL | PUSH_PULL_REPLY => self.merge(from, *opinion, cx),
                _ => self.apply_update(from, *opinion, cx),
            }
        }
        match *kind {
            PING | TCP_PING => {
                cx.sending_rule(rule::PROBE, "answers {to}");
                self.send_with_updates(ACK, *number, from, None, cx);
            }
            ACK => {
                self.end_probe(*number, true, cx);
                if let Some(relay) = self.relays.close(*number, from) {
                    cx.sending_rule(rule::PROBE_INDIRECTLY, "passes the ack back to {to}");
                    self.send_with_updates(ACK, relay.asked, relay.requester, None, cx);
                }
            }
            PING_REQ => {
                if let Some(target) = ping_target(said) {
                    cx.sending_rule(rule::PROBE_INDIRECTLY, "pings {to} for {from}");
                    let relayed = self.relays.open(target, from, *number);
                    self.send_with_updates(PING, relayed, target, None, cx);
                    cx.wake(millis(TIMEOUT, cx), NACK_TIMEOUT, target, relayed);
                }
            }
            NACK => {
                if let Some(probe) = self.probe.as_mut().filter(|probe| probe.number == *number) {
                    probe.nacks += 1;
                }
            }
            PUSH_PULL => {
                let all = self.all(cx);
                cx.sending_rule(rule::DISSEMINATE, "answers {to} with a whole list");
                cx.send(from, Packet::Opinions(PUSH_PULL_REPLY, 0, all));
            }
            PUSH_PULL_REPLY => {
                self.reconnect_target = self.reconnect_target.filter(|target| *target != from);
            }
            _ => {}
        }
    }

    fn members(&self) -> Option<&MemberView> {
        Some(&self.members)
    }

    fn mark(&self, about: NodeId, at: Circumstances<'_>) -> Option<Mark> {
        let is_probed = self
            .probe
            .as_ref()
            .is_some_and(|probe| probe.target == about);
        if is_probed || self.suspicions.has(about) {
            return Some(Mark::Waiting);
        }
        let incarnation = incarnation_of(about, &self.members, self.incarnation, at)?;
        (incarnation > 1).then_some(Mark::Incarnation(incarnation))
    }

    fn facts(&self, _: &NodeState) -> Vec<(&'static str, String)> {
        let mut facts = self.members.facts();
        facts.extend(local_health_fact(self.health));
        facts
    }

    fn subject(packet: &Packet) -> Option<NodeId> {
        ping_target(packet.opinions()).filter(|_| packet.kind() == PING_REQ)
    }

    fn heap_bytes(&self) -> usize {
        self.members.heap_bytes()
            + self.news.heap_bytes()
            + self.targets.heap_bytes()
            + self.relays.heap_bytes()
            + self.suspicions.heap_bytes()
            + size_of_val(&*self.offered)
            + size_of_val(&*self.dead)
    }
}

impl Reach for State {
    fn join_answer(&self) -> Option<Kind> {
        Some(PUSH_PULL_REPLY)
    }

    /// Sends the request, and leaves the node's opinion of the introducer as it is.
    fn repeat_join(&mut self, introducer: NodeId, cx: &mut Context<'_>) {
        cx.report(Report::Asked { introducer });
        self.push_pull(introducer, cx);
    }

    fn take_gossip_targets(&mut self) -> Vec<NodeId> {
        std::mem::take(&mut self.offered)
    }

    fn on_pending_broadcasts(&mut self, cx: &mut Context<'_>) {
        if cx.word(NEWS) == BY_GOSSIP {
            self.set_tick(cx);
        }
    }

    fn contacts(&self, at: Circumstances<'_>) -> Vec<NodeId> {
        let (_, reconnect_every) = at.config.option(Layer::Membership, RECONNECT);
        let (_, gossip_millis) = at.config.option(Layer::Membership, DEAD_GOSSIP);
        let is_tried = |dead: &&DeadMember| {
            reconnect_every > 0
                || at.now.since(dead.since) <= Span::from_millis(gossip_millis.into())
        };

        let failed = self.dead.iter().filter(is_tried).map(|dead| dead.id);
        failed
            .chain(self.reconnect_target)
            .chain(self.probe.as_ref().map(|probe| probe.target))
            .collect()
    }
}

fn rule_for_options(number: u8, options: Options<'_>) -> Option<&'static str> {
    let has_tcp = options.word(TCP) != UDP_ONLY;
    let has_helpers = options.number(INDIRECT_CHECKS) > 0;
    let gossips = options.number(GOSSIP_INTERVAL) > 0 && options.number(FANOUT) > 0;
    let swaps = options.number(PUSH_PULL_INTERVAL) > 0;
    Some(match number {
        2 if !has_tcp && !has_helpers => "No ack in time? Try no other way.",
        2 if !has_tcp => "No ack in time? Ask others to ping it.",
        2 if !has_helpers => "No ack in time? Try TCP.",
        4 if !gossips && !swaps => "News only rides on pings and acks.",
        4 if !gossips => "News rides on pings and acks. Now and then, swap whole lists.",
        4 if !swaps => "Gossip what is new.",
        _ => return None,
    })
}

/// Returns the value of an option in milliseconds.
fn millis(option: usize, cx: &Context<'_>) -> Span {
    Span::from_millis(cx.number(option).into())
}

impl State {
    /// Adds the initial peers at the first call, and announces the node itself.
    fn begin(&mut self, cx: &mut Context<'_>) {
        if self.incarnation > 0 {
            return;
        }
        self.incarnation = 1;
        for peer in cx.me.peers().to_vec() {
            self.adopt(alive(peer, 1), Reason::Given, cx);
        }
        let within = |what, most: Span| {
            let most = u32::try_from(most.as_micros()).unwrap_or(u32::MAX).max(1);
            Span::from_micros(cx.draw(cx.round_key(what), most).into())
        };
        self.phase = within(FIRST_TICK, millis(GOSSIP_INTERVAL, cx));
        self.next_push_pull = cx.now + within(FIRST_PUSH_PULL, millis(PUSH_PULL_INTERVAL, cx));
        self.next_reconnect = cx.now + within(FIRST_RECONNECT, millis(RECONNECT, cx));
        self.queue_broadcast(alive(cx.me.id(), self.incarnation), cx);
    }

    /// Returns what memberlist knows about a node. It forgets the dead after a while.
    fn known(&self, about: NodeId) -> Option<Opinion> {
        let is_reaped = self
            .dead
            .iter()
            .any(|dead| dead.id == about && dead.is_reaped);
        let known = self.members.get(about).filter(|_| !is_reaped);
        known.map(|known| known.said)
    }

    /// Returns the number of nodes that it has not forgotten, itself included.
    fn nodes(&self) -> usize {
        let forgotten = self.dead.iter().filter(|dead| dead.is_reaped).count();
        1 + self.members.iter().count() - forgotten
    }

    fn adopt(&mut self, said: Opinion, why: Reason, cx: &mut Context<'_>) {
        if self.known(said.about).is_none() {
            self.targets.insert(said.about, INSERT_POSITION, cx);
        }
        if said.is != Liveness::Suspect {
            self.suspicions.end(said.about);
            self.dead.retain(|dead| dead.id != said.about);
        }
        if said.is == Liveness::Dead {
            self.dead.push(DeadMember {
                id: said.about,
                since: cx.now,
                is_reaped: false,
            });
        }
        cx.believe(&mut self.members, said, why);
    }

    /// Changes its health score.
    fn change_health(&mut self, worse: u32, better: u32, cx: &Context<'_>) {
        let worst = cx.number(AWARENESS) - 1;
        self.health = (self.health + worse).saturating_sub(better).min(worst);
    }

    // -- probing, steps 2 to 6 --

    fn begin_probe(&mut self, cx: &mut Context<'_>) {
        let target = self.targets.next(&self.members).or_else(|| {
            let dead_gossip_time = millis(DEAD_GOSSIP, cx);
            for dead in &mut self.dead {
                dead.is_reaped |= cx.now.since(dead.since) > dead_gossip_time;
            }
            self.targets.shuffle(self.members.living(), SHUFFLE, cx);
            self.targets.next(&self.members)
        });
        let Some(target) = target else { return };
        let number = (cx.me.rounds() % u64::from(FIRST_RELAY_SEQ_NO)) as u32;
        self.probe = Some(Probe {
            target,
            incarnation: self.known(target).map_or(0, |known| known.number),
            number,
            helpers: None,
            nacks: 0,
        });
        // A suspect learns of the suspicion, so that it can object.
        let suspect = self
            .members
            .thinks(target, Liveness::Suspect)
            .then_some(target);
        let timeout = millis(TIMEOUT, cx);
        let probe_interval = cx.rounds(self.health + 1);
        cx.sending_rule(rule::PROBE, "pings {to}")
            .awaits(target, probe_interval);
        self.send_with_updates(PING, number, target, suspect, cx);
        if timeout < probe_interval {
            cx.wake(timeout, PROBE_TIMEOUT, target, number);
        }
        cx.wake(probe_interval, PROBE_DEADLINE, target, number);
    }

    fn send_ping_reqs(&mut self, number: u32, cx: &mut Context<'_>) {
        let open = self
            .probe
            .as_ref()
            .filter(|probe| probe.number == number && probe.helpers.is_none());
        let Some(target) = open.map(|probe| probe.target) else {
            return;
        };
        let mut others = self.members.all(Liveness::Alive);
        others.retain(|other| *other != target);
        let key = DrawKey {
            nth: number.into(),
            ..cx.round_key(PING_REQ_PEERS)
        };
        let helpers = cx.sample(others, cx.number(INDIRECT_CHECKS) as usize, key);
        if let Some(probe) = &mut self.probe {
            probe.helpers = u32::try_from(helpers.len()).ok();
        }
        cx.sending_rule(
            rule::PROBE_INDIRECTLY,
            "has no ack, and tries other ways to {about}",
        )
        .concerns(target);
        for helper in helpers {
            self.send_with_updates(PING_REQ, number, helper, Some(target), cx);
        }
        if cx.word(TCP) != UDP_ONLY {
            cx.send(target, Packet::Opinions(TCP_PING, number, [].into()));
        }
    }

    /// Ends the probe with that number, if it is still open, and begins the one of a round that has passed meanwhile.
    fn end_probe(&mut self, number: u32, is_acked: bool, cx: &mut Context<'_>) {
        if !is_acked {
            // With a timeout as long as the probe, others are asked when it is over.
            self.send_ping_reqs(number, cx);
        }
        let Some(probe) = self.probe.take_if(|probe| probe.number == number) else {
            return;
        };
        self.members.asked += 1;
        if is_acked {
            self.change_health(0, 1, cx);
        } else {
            self.members.in_vain += 1;
            let worse = match probe.helpers {
                None | Some(0) => 1,
                Some(helpers) => helpers.saturating_sub(probe.nacks),
            };
            self.change_health(worse, 0, cx);
            cx.rule(rule::SUSPECT, "suspects {about}")
                .continues(probe.target);
            self.accuse(probe.target, Liveness::Suspect, probe.incarnation, cx);
        }
        if std::mem::take(&mut self.is_probe_overdue) {
            self.begin_probe(cx);
        }
    }

    // -- opinions, steps 7 to 9 --

    /// Suspects a node or declares it dead because of its own silence.
    fn accuse(&mut self, about: NodeId, is: Liveness, number: u32, cx: &mut Context<'_>) {
        let by = cx.me.id();
        self.apply_update(
            by,
            Opinion {
                about,
                is,
                number,
                by,
            },
            cx,
        );
    }

    /// Takes an opinion from a full list: a node that is dead there is only suspected here.
    fn merge(&mut self, from: NodeId, said: Opinion, cx: &mut Context<'_>) {
        match said.is {
            Liveness::Alive => self.apply_update(from, said, cx),
            Liveness::Suspect | Liveness::Dead => {
                let is = Liveness::Suspect;
                let by = cx.me.id();
                self.apply_update(from, Opinion { is, by, ..said }, cx);
            }
        }
    }

    fn apply_update(&mut self, from: NodeId, said: Opinion, cx: &mut Context<'_>) {
        let Opinion {
            about,
            is,
            number,
            by,
        } = said;
        if about == cx.me.id() {
            // An equal number is its own if it says that it is alive. A greater one is from before a restart.
            if number > self.incarnation || is != Liveness::Alive && number == self.incarnation {
                cx.rule(rule::REFUTE, "objects: I am alive").concerns(about);
                self.incarnation = number.saturating_add(1);
                self.change_health(1, 0, cx);
                self.queue_broadcast(alive(about, self.incarnation), cx);
            }
            return;
        }
        let known = self.known(about);
        let is_news = match (is, known) {
            (Liveness::Alive, None) => true,
            (Liveness::Alive, Some(known)) => number > known.number,
            (_, None) => false,
            (Liveness::Suspect, Some(known)) if known.is == Liveness::Suspect => {
                if number >= known.number && self.confirm(about, by, cx) {
                    self.queue_broadcast(said, cx);
                }
                false
            }
            (_, Some(known)) => number >= known.number && known.is != Liveness::Dead,
        };
        if !is_news {
            return;
        }
        let because = match from {
            from if from == cx.me.id() => Reason::Silence,
            from if from == about => Reason::Word,
            from => Reason::Told(from),
        };
        if because != Reason::Silence {
            let does = match is {
                Liveness::Alive => "hears that {about} is alive",
                Liveness::Suspect => "suspects {about} too",
                Liveness::Dead => "hears that {about} is dead",
            };
            cx.rule(rule::DISSEMINATE, does).concerns(about);
        }
        self.adopt(said, because, cx);
        self.queue_broadcast(said, cx);
        if is == Liveness::Suspect {
            let (expected, min_timeout, max_timeout_mult) = self.patience(cx);
            let duration = suspicion_time(min_timeout, max_timeout_mult, 0, expected);
            self.suspicions
                .start(about, by, duration, SUSPICION_TIMEOUT, cx);
        }
    }

    fn confirm(&mut self, about: NodeId, by: NodeId, cx: &mut Context<'_>) -> bool {
        let (expected, min_timeout, max_timeout_mult) = self.patience(cx);
        let duration =
            |confirmed| suspicion_time(min_timeout, max_timeout_mult, confirmed, expected);
        self.suspicions
            .confirm(about, by, expected, duration, SUSPICION_TIMEOUT, cx)
    }

    /// Returns the number of confirmations after which a suspicion is shortest, its duration then, and the factor by which an
    /// unconfirmed one lasts longer. With too few nodes for that many confirmations, none are expected.
    fn patience(&self, cx: &Context<'_>) -> (usize, u64, u64) {
        let expected = (cx.number(SUSPICION_MULT) as usize).saturating_sub(2);
        let has_enough = self.nodes().saturating_sub(2) >= expected;
        let min_timeout = match millis(DOWN_AFTER, cx).as_micros() {
            0 => scaled_by_log_n(cx.rounds(cx.number(SUSPICION_MULT)), self.nodes()),
            fixed => fixed,
        };
        (
            if has_enough { expected } else { 0 },
            min_timeout,
            cx.number(SUSPICION_MAX_TIMEOUT_MULT).into(),
        )
    }

    // -- news, steps 11 to 13 --

    fn queue_broadcast(&mut self, said: Opinion, cx: &mut Context<'_>) {
        self.news.add(said);
        self.set_tick(cx);
    }

    /// Sets the next gossip tick, unless there is one.
    fn set_tick(&mut self, cx: &mut Context<'_>) {
        let tick = millis(GOSSIP_INTERVAL, cx).as_micros();
        if tick > 0 && !std::mem::replace(&mut self.is_ticking, true) {
            // Ticks come at fixed times.
            let passed = (cx.now.as_micros() + tick - self.phase.as_micros() % tick) % tick;
            cx.wake(Span::from_micros(tick - passed), GOSSIP_TICK, cx.me.id(), 0);
        }
    }

    /// Sends news to a few random nodes, the recently dead included.
    fn gossip(&mut self, cx: &mut Context<'_>) {
        self.is_ticking = false;
        self.ticks += 1;
        self.offered.clear();
        let dead_gossip_time = millis(DEAD_GOSSIP, cx);
        let is_gossip_target = |known: &Opinion| match known.is {
            Liveness::Dead => {
                let mut dead = self.dead.iter().filter(|dead| dead.id == known.about);
                dead.any(|dead| cx.now.since(dead.since) <= dead_gossip_time)
            }
            Liveness::Alive | Liveness::Suspect => true,
        };
        let all = self
            .members
            .iter()
            .map(|known| known.said)
            .filter(is_gossip_target);
        let all = all.map(|known| known.about).collect();
        let key = DrawKey {
            nth: self.ticks,
            ..cx.round_key(GOSSIP_TARGETS)
        };
        for to in cx.sample(all, cx.number(FANOUT) as usize, key) {
            let said: Vec<Opinion> = self.take_broadcasts(0, cx);
            if let Some(first) = said.first() {
                cx.sending_rule(rule::DISSEMINATE, "gossips about {about} to {to}")
                    .continues(first.about);
                cx.send(to, Packet::Opinions(GOSSIP, 0, said.into()));
            } else if cx.word(NEWS) == BY_GOSSIP {
                self.offered.push(to);
            }
        }
        if !self.news.is_empty() {
            self.set_tick(cx);
        }
    }

    /// Returns the news for a message that already has `used` pieces: as much as fits.
    fn take_broadcasts(&mut self, used: usize, cx: &Context<'_>) -> Vec<Opinion> {
        let all: Vec<Opinion> = self.news.iter().collect();
        let count = all.len();
        let budget = cx.number(UDP_BUFFER_SIZE) as usize;
        let bytes = cx.wire_bytes(&Packet::Opinions(GOSSIP, 0, all.into())) as usize;
        let fits = if bytes > budget {
            count * budget / bytes
        } else {
            count
        };
        let said = self.news.take(fits.saturating_sub(used)).collect();
        // The decimal logarithm of one more than the number of nodes, rounded up.
        let digits = self.nodes().max(1).ilog10() + 1;
        self.news.retire(cx.number(RETRANSMIT_MULT) * digits);
        said
    }

    /// Sends a message with news. `about` is a node that it is about.
    fn send_with_updates(
        &mut self,
        kind: Kind,
        number: u32,
        to: NodeId,
        about: Option<NodeId>,
        cx: &mut Context<'_>,
    ) {
        let about = about.and_then(|about| self.members.get(about));
        let mut said: Vec<Opinion> = about.map(|known| known.said).into_iter().collect();
        said.extend(self.take_broadcasts(said.len(), cx));
        cx.send(to, Packet::Opinions(kind, number, said.into()));
    }

    /// Exchanges full lists with a random living node when it is time.
    fn push_pull_if_due(&mut self, cx: &mut Context<'_>) {
        let every = millis(PUSH_PULL_INTERVAL, cx).as_micros();
        if every == 0 || cx.now < self.next_push_pull {
            return;
        }
        // Twice as long above 32 nodes, three times above 64.
        let factor = match self.nodes() {
            nodes if nodes > PUSH_PULL_SCALE_THRESHOLD => {
                1 + nodes
                    .div_ceil(PUSH_PULL_SCALE_THRESHOLD)
                    .next_power_of_two()
                    .ilog2()
            }
            _ => 1,
        };
        self.next_push_pull = cx.now + Span::from_micros(every * u64::from(factor));
        let living = self.members.all(Liveness::Alive);
        if let Some(one) = cx.sample(living, 1, cx.round_key(PARTNER)).pop() {
            self.push_pull(one, cx);
        }
    }

    fn push_pull(&self, with: NodeId, cx: &mut Context<'_>) {
        let all = self.all(cx);
        cx.sending_rule(rule::DISSEMINATE, "swaps lists with {to}");
        cx.send(with, Packet::Opinions(PUSH_PULL, 0, all));
    }

    /// Returns all its opinions, including that it is alive itself.
    fn all(&self, cx: &Context<'_>) -> std::rc::Rc<[Opinion]> {
        let my_opinion = alive(cx.me.id(), self.incarnation);
        let others = self
            .members
            .iter()
            .filter_map(|known| self.known(known.said.about));
        std::iter::once(my_opinion).chain(others).collect()
    }

    /// Serf: calls a failed node now and then, the more often the more have failed, and gives up after a long time.
    fn reconnect(&mut self, cx: &mut Context<'_>) {
        let every = millis(RECONNECT, cx);
        if every == Span::ZERO || cx.now < self.next_reconnect {
            return;
        }
        self.next_reconnect = cx.now + every;
        let patience = millis(RECONNECT_TIMEOUT, cx);
        let now = cx.now;
        let members = &mut self.members;
        self.dead.retain(|dead| {
            let is_kept = now.since(dead.since) <= patience;
            if !is_kept {
                members.forget(dead.id);
            }
            is_kept
        });
        let failed: Vec<NodeId> = self.dead.iter().map(|dead| dead.id).collect();
        // The chance is failed to living nodes, itself included.
        let living = u32::try_from(1 + self.members.living().len()).unwrap_or(u32::MAX);
        if !failed.is_empty()
            && cx.draw(cx.round_key(RECONNECT_CHANCE), living)
                < u32::try_from(failed.len()).unwrap_or(u32::MAX)
            && let Some(one) = cx.sample(failed, 1, cx.round_key(RECONNECT_TARGET)).pop()
        {
            self.dial(one, DIAL_TIMEOUT_SECONDS, cx);
        }
    }

    /// Calls a failed node, and again every second while it does not answer.
    fn dial(&mut self, failed: NodeId, seconds: u32, cx: &mut Context<'_>) {
        self.reconnect_target = (seconds > 0).then_some(failed);
        if seconds > 0 {
            self.push_pull(failed, cx);
            cx.wake(Span::from_secs(1), RECONNECT_RETRY, failed, seconds - 1);
        }
    }
}
