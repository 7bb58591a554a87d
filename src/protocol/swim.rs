//! SWIM: failure detection with one probe per round, and dissemination of the results on the same messages. \[Das2002\]; with
//! Lifeguard for nodes that are slow themselves. \[Dadgar2018\].
//!
//! Once a period a node *pings* another one. If no *ack* comes in time, it asks `helpers` other nodes to ping the target for it:
//! the *ping-req* (section 3.1). If no ack has arrived by the end of the period, the target is not declared dead at once but
//! *suspected* (section 4.2). The target can still object that it is alive, with a new *incarnation* number. If it does not do so
//! in time, it is declared dead. These results are piggybacked on the pings and acks. Each is sent a limited number of times, the
//! least often sent first (section 4.1). The targets are taken from a shuffled list, so that every member gets its turn (section
//! 4.3).
//!
//! *Lifeguard* takes into account that a node without answers may itself be the slow one. A node that misses acks, or is
//! suspected, uses longer periods and timeouts; its local health determines how long. A helper that gets no ack either sends a
//! *nack*. A suspected node learns of the suspicion from the next ping: the *buddy system*. And a suspicion that no other node
//! confirms lasts six times as long.
//!
//! `tests/comparisons/src/foca.rs` compares it with the crate foca, which is used in production. Both detect a crash equally fast,
//! and a split room recovers equally fast.
//!
//! # Differences
//!
//! - The papers do not say how a node joins. Here a new node asks its introducer for the whole member list.
//! - In the papers, a dead node stays dead. Here nodes can restart, so a higher incarnation number brings a dead node back, as in
//!   memberlist. A report that an earlier incarnation has died is ignored, whereas the paper and foca accept it.
//! - If a node gets a message from a member that it thinks is dead, it tells that member about the verdict. foca can do the same.
//! - If a node hears an accusation that it has already refuted, it replies with its current incarnation number. memberlist ignores such
//!   an accusation, and corrects the accuser later, when nodes exchange their full member lists.
//! - When a node receives a member list, it believes the deaths in that list. So a node that was cut off can spread its wrong verdicts
//!   when it returns. memberlist treats a death in such a list only as a suspicion, which the member can refute.
//! - Two nodes that each think the other is dead never talk again, as in the paper. With the option `retry`, nodes do contact dead
//!   members.
//! - The library memberlist also gossips every 200 ms, exchanges member lists at regular intervals, and pings over TCP. `swim` does
//!   none of that; use the protocol `memberlist` for it.
//! - Where memberlist differs from the Lifeguard paper, the option `lifeguard` follows the paper. A node expects 3 confirmations of
//!   a suspicion (memberlist: 2). A helper reports a missing ack after 80% of the timeout (memberlist: 100%); this report is called
//!   a nack. A failed probe worsens the prober's health score even if all nacks arrived (memberlist: not in that case). The worst
//!   health score is 8 (memberlist: 7).
//! - Every node that hears of a suspicion starts its own timeout for it. In foca, only the accuser does. So here all nodes learn of a
//!   death a little sooner.
//! - The option `riders` limits the pieces of news in one message, whereas foca sends as many as fit into a datagram. So if many nodes
//!   join at once, it takes longer here until every node knows them all.

use std::rc::Rc;

use super::guide::{
    Effects, Fit, Guide, NO_RULE, OTHERS, Options, Piece, Purpose, ROUNDS, TeachingScript, Wiring,
};
use super::probing::{
    BroadcastQueue, FIRST_RELAY_SEQ_NO, Relays, Suspicions, Targets, alive, incarnation_of,
    local_health_fact, ping_target, scaled_by_log_n, scaled_rounds, suspicion_time,
};
use super::safeguard::{Condition, Number, Price, Quantity, Safeguard};
use super::{
    Circumstances, Context, Layer, Mark, MemberView, NodeState, PacketKind, Protocol, ProtocolInfo,
    ProtocolOption, Reach, Reason, Report,
};
use crate::base::time::Span;
use crate::message::{Kind, Liveness, NodeId, Opinion, Packet};

/// The numbers of the rules in its guide.
mod rule {
    pub(super) const PROBE: u8 = 1;
    pub(super) const PROBE_INDIRECTLY: u8 = 2;
    pub(super) const RELAY_PING: u8 = 3;
    pub(super) const ANSWER_PING: u8 = 4;
    pub(super) const SUSPECT: u8 = 5;
    pub(super) const REFUTE_OR_DIE: u8 = 6;
    pub(super) const RETRY_DEAD: u8 = 7;
}

names! { kinds: PING, ACK, PING_REQ, NACK, JOIN, LIST }
names! {
    options:
    INDIRECT_CHECKS = "helpers", SUSPICION_MULT = "suspicion", ORDER = "in-turn", HEALTH = "plain", RETRY = "retry",
    PIGGYBACK_MAX = "riders", CONFIRMATIONS = "confirmations"
}
names! { words of ORDER: RANDOM = "random" }
names! { words of HEALTH: LIFEGUARD = "lifeguard" }
names! { timers: PROBE_TIMEOUT, NACK_TIMEOUT, SUSPICION_TIMEOUT }
names! { draws: PING_REQ_PEERS, SHUFFLE, INSERT_POSITION, RETRY_TARGET }

/// The number of times that a node sends a piece of news, for each decimal digit of the room's size (memberlist).
const RETRANSMIT_MULT: u32 = 4;
/// The factor by which an unconfirmed suspicion lasts longer than the minimum (Lifeguard, memberlist).
const SUSPICION_MAX_TIMEOUT_MULT: u64 = 6;
/// The worst value of a node's local health (Lifeguard).
const LOCAL_HEALTH_MAX: u32 = 8;

/// The state of a node.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    members: MemberView,
    /// Its own incarnation number, incremented whenever it refutes a suspicion or its death.
    incarnation: u32,
    has_begun: bool,
    news: BroadcastQueue,
    targets: Targets,
    probe: Option<Probe>,
    relays: Relays,
    suspicions: Suspicions,
    /// Its local health; 0 is healthy.
    health: u32,
    /// The remaining rounds of a longer period.
    rounds_to_skip: u32,
}

/// The probe of the current period.
#[derive(Clone, Debug)]
struct Probe {
    target: NodeId,
    number: u32,
    is_acked: bool,
    helpers: usize,
    nacks: usize,
}

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        number: Number::InRules("helpers"),
        subject: "the number of helpers",
        named: ["no helpers", "{} helper", "{} helpers"],
        reason: "Helpers find a way round a lost ping.",
        compared: [0, 3],
        danger: Condition::new("when one message in ten is lost", "run 5 rounds; loss 10%"),
        harm: Quantity::FalseVerdict,
        price: Price::Of(Quantity::Messages),
    },
    Safeguard::SUSPICION,
    Safeguard::ROUND_OF_DETECTOR,
];

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "swim",
        version: 4,
        unsaid_version: 2,
        is: "Nodes detect failures with one probe a round. News of members rides on the pings and acks.",
        paper: "Das et al. 2002, SWIM; Lifeguard: Dadgar et al. 2018",
        kinds: &[
            PacketKind::question("a ping", "ping"),
            PacketKind::answer("an ack", "ack"),
            PacketKind::question("a request to ping another", "ping-req"),
            PacketKind::answer("a nack", "nack"),
            PacketKind::question("a request to join, with {}", "join"),
            PacketKind::answer("a list of {}", "{}"),
        ],
        options: &[
            ProtocolOption::new(&["helpers"]).number(0, 100, 3).also(&["indirect_checks", "num_indirect_probes"])
                .is("Indirect probes after a ping without an ack (memberlist: 3)"),
            ProtocolOption::new(&["suspicion"]).number(0, 1_000, 4).also(&["suspicion_mult"])
                .is("Suspicion timeout in rounds, longer in rooms of more than 10; 0: none (memberlist LAN: 4)"),
            ProtocolOption::new(&["in-turn", "random"])
                .is("Probe order: all in turn (SWIM, section 4.3; memberlist) or at random"),
            ProtocolOption::new(&["plain", "lifeguard"])
                .is("Whether a node that gets no answers doubts itself first: Lifeguard (memberlist has it)"),
            ProtocolOption::new(&["retry"]).number(0, 1_000, 0)
                .is("Rounds between attempts to reach a dead node; 0: never (memberlist: never; Serf: every 30 s)"),
            ProtocolOption::new(&["riders"]).number(1, 1_000, 8)
                .is("Most pieces of news on one message (memberlist, foca: as many as fit into 1,400 bytes)"),
            ProtocolOption::new(&["confirmations"]).number(0, 100, 3)
                .is("Confirmations after which a suspicion is shortest, with lifeguard (Lifeguard: 3; memberlist: 2)"),
        ],
        keeps_watch: true,
        late_answers: Some("healthy nodes are suspected"),
        writes_to_strangers: true,
        noticed: Some(detection_probability),
        round: Some(Span::from_secs(1)),
        ..ProtocolInfo::MEMBERSHIP
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Detect,
        script: Some(TeachingScript {
            code: include_str!("../../protocols/swim.rhai"),
            faults: Some("loss,duplicate,reorder,crash"),
        }),
        title: "SWIM",
        tagline: "ping, ask, suspect",
        scenario: "ping-ask-suspect",
        goes_on: Some("nodes go on pinging each other, to notice a failure."),
        fit: |_| Fit::new("piggyback over swim", Wiring::Cluster, 2_000, 200),
        rules: &[
            "Each round, ping one member.",
            "No ack in time? Ask others to ping it for you.",
            "When asked, ping it, and pass its ack back.",
            "Answer every ping with an ack. News of members rides on both.",
            "Still no ack when the round ends? Suspect it.",
            "A suspect that does not object in time is dead.",
        ],
        rules_with_numbers: &[
            (
                2,
                &[
                    Piece::Words("No ack in time? Ask "),
                    Piece::Number("helpers", &[0, 1, 2, 3, 5], OTHERS),
                    Piece::Words(" to ping it for you."),
                ],
            ),
            (
                6,
                &[
                    Piece::Words("A suspect has "),
                    Piece::Number("suspicion", &[1, 2, 3, 4, 6, 10], ROUNDS),
                    Piece::Here(|options, count| {
                        scaled_rounds(options.number(SUSPICION_MULT), count)
                    }),
                    Piece::Words(" to object. Then it is dead."),
                ],
            ),
        ],
        rule_for_options,
        unit: |_| "incarnation",
        arrows: &[
            "ping",
            "ack",
            "ping {about} for me",
            "no ack here either",
            "let me join",
            "my members",
        ],
        safeguards: SAFEGUARDS,
        labels: &[
            "Indirect probes",
            "Suspicion timeout",
            "Probe order",
            "Lifeguard",
            "Retry the dead every",
            "News per message",
            "Confirmations",
        ],
        patience: Some(|_, round| round),
        effects: Some(Effects {
            restart: None,
            crash: "Nobody is told. Only a ping without an ack raises a suspicion.",
            pause: "To a ping, a frozen node looks just like a dead one.",
            split: "Pings across the wall get no ack, so each side suspects the other.",
            heal: "Pings can cross again, and a suspect can object.",
            loss: "A lost ping looks like a crash, and can raise a false suspicion.",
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
        } else if !self.members.thinks(peer, Liveness::Alive) {
            let number = self.members.get(peer).map_or(0, |known| known.said.number);
            self.set(peer, Liveness::Alive, number, Reason::Given, cx);
        }
    }

    /// Ends a period and begins the next one. Section 3.1.
    fn round(&mut self, cx: &mut Context<'_>) {
        self.begin(cx);
        // In longer periods too: a node that was cut off has poor health and many nodes to find again.
        self.retry_dead(cx);
        if self.rounds_to_skip > 0 {
            self.rounds_to_skip -= 1;
            return;
        }
        self.end_period(cx);
        let Some(target) = self.next(cx) else { return };
        let number = (cx.me.rounds() % u64::from(FIRST_RELAY_SEQ_NO)) as u32;
        self.probe = Some(Probe {
            target,
            number,
            is_acked: false,
            helpers: 0,
            nacks: 0,
        });
        let half = self.half_period(cx);
        cx.sending_rule(rule::PROBE, "pings {to}")
            .awaits(target, half);
        self.send_with_updates(PING, number, target, None, cx);
        cx.wake(half, PROBE_TIMEOUT, target, number);
        self.rounds_to_skip = self.health;
    }

    fn wake(&mut self, what: u8, about: NodeId, nth: u32, cx: &mut Context<'_>) {
        match what {
            PROBE_TIMEOUT => self.send_ping_reqs(nth, cx),
            NACK_TIMEOUT => {
                let open = self.relays.unanswered(nth);
                if let Some((requester, asked)) = open.map(|relay| (relay.requester, relay.asked)) {
                    self.send_with_updates(NACK, asked, requester, None, cx);
                }
            }
            SUSPICION_TIMEOUT if self.suspicions.is_due(about, nth) => {
                let known = self.members.get(about);
                let number = known.map_or(0, |known| known.said.number);
                cx.rule(rule::REFUTE_OR_DIE, "declares {about} dead");
                self.declare(about, Liveness::Dead, number, cx);
            }
            _ => {}
        }
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
        let (Some(from), Packet::Opinions(kind, number, said)) = (from, packet) else {
            return;
        };
        self.begin(cx);
        if self.members.get(from).is_none() {
            self.apply_update(from, alive(from, 0), cx);
        }
        // The sender has missed a refutation, which may no longer be news anywhere.
        let me = cx.me.id();
        let is_refuted = |said: &&Opinion| {
            said.about == me && said.is != Liveness::Alive && said.number < self.incarnation
        };
        let old_accusation = said.iter().find(is_refuted);
        for opinion in said.iter() {
            self.apply_update(from, *opinion, cx);
        }
        // A node that thinks this one dead sends it no ping to answer.
        if old_accusation.is_some_and(|said| said.is == Liveness::Dead)
            && ![PING, JOIN].contains(kind)
        {
            cx.send(
                from,
                Packet::Opinions(LIST, 0, [alive(me, self.incarnation)].into()),
            );
        }
        match *kind {
            PING => {
                cx.sending_rule(rule::ANSWER_PING, "answers {to}");
                self.send_with_updates(ACK, *number, from, old_accusation.map(|_| me), cx);
            }
            ACK => self.receive_ack(from, *number, cx),
            PING_REQ => {
                if let Some(target) = ping_target(said) {
                    self.ping_for(from, *number, target, cx);
                }
            }
            NACK => {
                if let Some(probe) = self.probe.as_mut().filter(|probe| probe.number == *number) {
                    probe.nacks += 1;
                }
            }
            JOIN => {
                let all = self.all(cx);
                cx.send(from, Packet::Opinions(LIST, 0, all));
            }
            _ => {}
        }
    }

    fn members(&self) -> Option<&MemberView> {
        Some(&self.members)
    }

    fn mark(&self, about: NodeId, at: Circumstances<'_>) -> Option<Mark> {
        let is_open = |probe: &Probe| probe.target == about && !probe.is_acked;
        if self.probe.as_ref().is_some_and(is_open) || self.suspicions.has(about) {
            return Some(Mark::Waiting);
        }
        let incarnation = incarnation_of(about, &self.members, self.incarnation, at)?;
        (incarnation > 0).then_some(Mark::Incarnation(incarnation))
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
    }
}

impl Reach for State {
    fn join_answer(&self) -> Option<Kind> {
        Some(LIST)
    }

    /// Sends the request, and leaves the node's opinion of the introducer as it is.
    fn repeat_join(&mut self, introducer: NodeId, cx: &mut Context<'_>) {
        cx.sending_rule(NO_RULE, "asks {to} to join");
        cx.report(Report::Asked { introducer });
        cx.send(introducer, Packet::Opinions(JOIN, 0, self.all(cx)));
    }

    fn has_stopped_introducing(&self) -> bool {
        self.has_begun && self.news.is_empty()
    }

    fn contacts(&self, at: Circumstances<'_>) -> Vec<NodeId> {
        let (_, retry_every) = at.config.option(Layer::Membership, RETRY);
        let mut contacts = Vec::from_iter(self.probe.as_ref().map(|probe| probe.target));
        if retry_every > 0 {
            contacts.extend(self.members.all(Liveness::Dead));
        }
        contacts
    }
}

fn rule_for_options(number: u8, options: Options<'_>) -> Option<&'static str> {
    let is_lifeguard = options.word(HEALTH) == LIFEGUARD;
    Some(match number {
        1 if is_lifeguard => "Each round, ping one member; less often while you miss answers.",
        2 if options.number(INDIRECT_CHECKS) == 0 => "No ack in time? Ask nobody for help.",
        3 if options.number(INDIRECT_CHECKS) == 0 => "Ping nobody for others.",
        3 if is_lifeguard => "When asked, ping it. Pass its ack back, or say that none came.",
        5 if options.number(SUSPICION_MULT) == 0 => "Suspect nobody: there is no time to object.",
        6 if options.number(SUSPICION_MULT) == 0 => {
            "Still no ack when the round ends? That member is dead."
        }
        6 if is_lifeguard => {
            "A suspect that does not object in time is dead; sooner if others suspect it too."
        }
        7 if options.number(RETRY) > 0 => "Now and then, call a member that seems dead.",
        _ => return None,
    })
}

/// Returns the probability that some node has pinged a dead node and waited a period for its ack, `periods` periods after its
/// death.
///
/// In the paper the first detection takes e/(e-1) = 1.58 periods (section 5), because all periods begin together. Here each node
/// has its own phase. The first ping comes after one period on average, like the first event of a Poisson process, and its result
/// is known one period later.
fn detection_probability(periods: f64, watchers: f64, watched: f64) -> f64 {
    let passed = (periods - 1.0).max(0.0);
    let chance = 1.0 / watched.max(1.0);
    // Some nodes have already begun one more period than others.
    let missed = libm::pow(1.0 - chance, passed.floor()) * (1.0 - chance * passed.fract());
    1.0 - libm::pow(missed, watchers)
}

/// Returns whether a received opinion overrides the known one. Section 4.2, with one rule from memberlist: a new incarnation
/// brings a dead node back, so the death of an earlier incarnation is ignored. A node that has returned does not object to such
/// old news, and would otherwise stay dead forever.
pub(super) fn overrides(said: (Liveness, u32), known: (Liveness, u32)) -> bool {
    use Liveness::{Alive, Dead, Suspect};
    let is_newer = said.1 > known.1;
    match (said.0, known.0) {
        (Alive, _) | (Suspect, Suspect | Dead) => is_newer,
        (Suspect, Alive) | (Dead, Alive | Suspect) => said.1 >= known.1,
        (Dead, Dead) => false,
    }
}

impl State {
    /// Adds the initial peers at the first call, and announces the node itself.
    fn begin(&mut self, cx: &mut Context<'_>) {
        if std::mem::replace(&mut self.has_begun, true) {
            return;
        }
        for peer in cx.me.peers().to_vec() {
            self.set(peer, Liveness::Alive, 0, Reason::Given, cx);
        }
        self.news.add(alive(cx.me.id(), self.incarnation));
    }

    fn set(&mut self, about: NodeId, is: Liveness, number: u32, why: Reason, cx: &mut Context<'_>) {
        let by = cx.me.id();
        let said = Opinion {
            about,
            is,
            number,
            by,
        };
        self.adopt(said, why, cx);
    }

    fn adopt(&mut self, said: Opinion, why: Reason, cx: &mut Context<'_>) {
        if self.members.get(said.about).is_none() {
            self.targets.insert(said.about, INSERT_POSITION, cx);
        }
        cx.believe(&mut self.members, said, why);
        if said.is != Liveness::Suspect {
            self.suspicions.end(said.about);
        }
    }

    // -- probing --

    /// Returns the time for the ack. The helpers have the other half (memberlist: 500 ms of 1 s).
    fn half_period(&self, cx: &Context<'_>) -> Span {
        Span::from_micros(cx.rounds(1 + self.health).as_micros() / 2)
    }

    /// Returns the next target.
    fn next(&mut self, cx: &Context<'_>) -> Option<NodeId> {
        if cx.word(ORDER) == RANDOM {
            return cx.partner();
        }
        self.targets.next(&self.members).or_else(|| {
            self.targets.shuffle(self.members.living(), SHUFFLE, cx);
            self.targets.next(&self.members)
        })
    }

    /// Asks helpers to ping the target. Section 3.1.
    fn send_ping_reqs(&mut self, number: u32, cx: &mut Context<'_>) {
        let Some(probe) = &mut self.probe else { return };
        if probe.is_acked || probe.number != number {
            return;
        }
        let target = probe.target;
        let helpers = cx.number(INDIRECT_CHECKS);
        // One more, because the target may be among them.
        let mut others = cx.some_others(helpers.saturating_add(1), cx.round_key(PING_REQ_PEERS));
        others.retain(|other| *other != target);
        others.truncate(helpers as usize);
        probe.helpers = others.len();
        let half = self.half_period(cx);
        cx.sending_rule(
            rule::PROBE_INDIRECTLY,
            "has no ack, and asks {to} to ping {about}",
        )
        .awaits(target, half);
        for other in others {
            self.send_with_updates(PING_REQ, number, other, Some(target), cx);
        }
    }

    fn ping_for(&mut self, requester: NodeId, asked: u32, target: NodeId, cx: &mut Context<'_>) {
        if target == cx.me.id() {
            return self.send_with_updates(ACK, asked, requester, None, cx);
        }
        cx.sending_rule(rule::RELAY_PING, "pings {to} for {from}");
        let number = self.relays.open(target, requester, asked);
        self.send_with_updates(PING, number, target, None, cx);
        if cx.word(HEALTH) == LIFEGUARD {
            // Before the asking node gives up: after 80% of its timeout (Lifeguard).
            let nack_timeout = Span::from_micros(cx.rounds(2).as_micros() / 5);
            cx.wake(nack_timeout, NACK_TIMEOUT, target, number);
        }
    }

    fn receive_ack(&mut self, from: NodeId, number: u32, cx: &mut Context<'_>) {
        if let Some(probe) = self.probe.as_mut().filter(|probe| probe.number == number) {
            if !probe.is_acked {
                cx.rule(NO_RULE, "has the ack: {about} is alive");
            }
            probe.is_acked = true;
        }
        if let Some(relay) = self.relays.close(number, from) {
            cx.sending_rule(rule::RELAY_PING, "passes the ack back to {to}");
            self.send_with_updates(ACK, relay.asked, relay.requester, None, cx);
        }
    }

    fn end_period(&mut self, cx: &mut Context<'_>) {
        let Some(probe) = self.probe.take() else {
            return;
        };
        self.members.asked += 1;
        let is_lifeguard = cx.word(HEALTH) == LIFEGUARD;
        if probe.is_acked {
            self.health = self.health.saturating_sub(1);
            return;
        }
        self.members.in_vain += 1;
        if is_lifeguard {
            let has_missed_nack = probe.nacks < probe.helpers;
            self.worsen_health(1 + u32::from(has_missed_nack));
        }
        let Some(known) = self.members.get(probe.target).map(|known| known.said) else {
            return;
        };
        match known.is {
            Liveness::Alive if cx.number(SUSPICION_MULT) == 0 => {
                cx.rule(rule::REFUTE_OR_DIE, "declares {about} dead")
                    .continues(probe.target);
                self.declare(probe.target, Liveness::Dead, known.number, cx);
            }
            Liveness::Alive => {
                cx.rule(rule::SUSPECT, "suspects {about}")
                    .continues(probe.target);
                self.declare(probe.target, Liveness::Suspect, known.number, cx);
            }
            Liveness::Suspect => self.confirm(probe.target, cx.me.id(), cx),
            Liveness::Dead => {}
        }
    }

    /// Lifeguard: worsens the node's local health.
    fn worsen_health(&mut self, by: u32) {
        self.health = (self.health + by).min(LOCAL_HEALTH_MAX);
    }

    /// Tries to reach a dead node at intervals. Otherwise the two halves of a room that was split would consider each other dead
    /// forever.
    fn retry_dead(&self, cx: &mut Context<'_>) {
        let every = u64::from(cx.number(RETRY));
        if every == 0 || !cx.me.rounds().is_multiple_of(every) {
            return;
        }
        let dead = self.members.all(Liveness::Dead);
        if let Some(count) = u32::try_from(dead.len()).ok().filter(|count| *count > 0) {
            cx.sending_rule(rule::RETRY_DEAD, "calls {to}, who seems dead");
            let all = self.all(cx);
            let one = dead[cx.draw(cx.round_key(RETRY_TARGET), count) as usize];
            cx.send(one, Packet::Opinions(JOIN, 0, all));
        }
    }

    // -- opinions --

    /// Adopts an opinion from the node's own probe, and adds it to the news.
    fn declare(&mut self, about: NodeId, is: Liveness, number: u32, cx: &mut Context<'_>) {
        self.set(about, is, number, Reason::Silence, cx);
        let by = cx.me.id();
        self.news.add(Opinion {
            about,
            is,
            number,
            by,
        });
        if is == Liveness::Suspect {
            self.suspect(about, by, cx);
        }
    }

    fn apply_update(&mut self, from: NodeId, said: Opinion, cx: &mut Context<'_>) {
        if said.about == cx.me.id() {
            if said.is == Liveness::Alive {
                // The number is from before a restart.
                self.incarnation = self.incarnation.max(said.number);
            } else if said.number >= self.incarnation {
                cx.rule(rule::REFUTE_OR_DIE, "objects to a suspicion");
                self.incarnation = said.number + 1;
                self.news.add(alive(cx.me.id(), self.incarnation));
                if cx.word(HEALTH) == LIFEGUARD {
                    self.worsen_health(1);
                }
            }
            return;
        }
        let known = self.members.get(said.about).map(|known| known.said);
        let is_news = match known {
            None => said.is != Liveness::Dead,
            Some(known) => overrides((said.is, said.number), (known.is, known.number)),
        };
        if is_news {
            let because = if said.about == from {
                Reason::Word
            } else {
                Reason::Told(from)
            };
            self.adopt(said, because, cx);
            self.news.add(said);
            if said.is == Liveness::Suspect {
                self.suspect(said.about, said.by, cx);
            }
        } else if said.is == Liveness::Suspect
            && known.is_some_and(|known| known.is == said.is && known.number == said.number)
        {
            self.confirm(said.about, said.by, cx);
        }
    }

    fn suspect(&mut self, about: NodeId, by: NodeId, cx: &mut Context<'_>) {
        let duration = self.timeout(cx);
        self.suspicions
            .start(about, by, duration, SUSPICION_TIMEOUT, cx);
    }

    /// Lifeguard: shortens a suspicion that another node has confirmed independently.
    fn confirm(&mut self, about: NodeId, by: NodeId, cx: &mut Context<'_>) {
        if cx.word(HEALTH) != LIFEGUARD {
            return;
        }
        let expected_confirmations = self.expected_confirmations(cx);
        let min_suspicion_timeout = self.min_suspicion_timeout(cx);
        let duration = |confirmed| {
            suspicion_time(
                min_suspicion_timeout,
                SUSPICION_MAX_TIMEOUT_MULT,
                confirmed,
                expected_confirmations,
            )
        };
        if self.suspicions.confirm(
            about,
            by,
            expected_confirmations,
            duration,
            SUSPICION_TIMEOUT,
            cx,
        ) && let Some(known) = self.members.get(about).map(|known| known.said)
        {
            self.news.add(Opinion { by, ..known });
        }
    }

    /// Returns the number of confirmations after which a suspicion is shortest, or 0 if there are too few nodes.
    fn expected_confirmations(&self, cx: &Context<'_>) -> usize {
        let most = cx.number(CONFIRMATIONS) as usize;
        let others = self.members.living().len().saturating_sub(1);
        if others < most { 0 } else { most }
    }

    /// Returns the shortest duration of a suspicion in microseconds. As in memberlist it is the option's number of rounds, times the
    /// logarithm of the number of nodes.
    fn min_suspicion_timeout(&self, cx: &Context<'_>) -> u64 {
        scaled_by_log_n(
            cx.rounds(cx.number(SUSPICION_MULT)),
            self.members.living().len() + 1,
        )
    }

    /// Returns the duration of an unconfirmed suspicion.
    fn timeout(&self, cx: &Context<'_>) -> Span {
        let expected_confirmations = match cx.word(HEALTH) {
            LIFEGUARD => self.expected_confirmations(cx),
            _ => 0,
        };
        suspicion_time(
            self.min_suspicion_timeout(cx),
            SUSPICION_MAX_TIMEOUT_MULT,
            0,
            expected_confirmations,
        )
    }

    // -- piggybacked news --

    /// Sends a message with its opinion of `about`, and with news, the least often sent first. Section 4.1.
    fn send_with_updates(
        &mut self,
        kind: Kind,
        number: u32,
        to: NodeId,
        about: Option<NodeId>,
        cx: &mut Context<'_>,
    ) {
        let opinion = |id| {
            let known = self.members.get(id).map(|known| known.said);
            known.unwrap_or(alive(
                id,
                if id == cx.me.id() {
                    self.incarnation
                } else {
                    0
                },
            ))
        };
        let mut said: Vec<Opinion> = about.map(opinion).into_iter().collect();
        // A receiver that is considered dead is told so first, so that it can object. With Lifeguard's buddy system a suspected
        // one is, too.
        let must_notify = |held: &Opinion| match held.is {
            Liveness::Alive => false,
            Liveness::Suspect => cx.word(HEALTH) == LIFEGUARD,
            Liveness::Dead => true,
        };
        said.extend(Some(opinion(to)).filter(must_notify));
        let news = self.news.take(cx.number(PIGGYBACK_MAX) as usize);
        said.extend(news.filter(|news| about != Some(cx.me.id()) || news.about != cx.me.id()));
        let nodes = self.members.living().len() + 1;
        self.news.retire(RETRANSMIT_MULT * (nodes.ilog10() + 1));
        cx.send(to, Packet::Opinions(kind, number, said.into()));
    }

    /// Returns all its opinions, including that it is alive itself.
    fn all(&self, cx: &Context<'_>) -> Rc<[Opinion]> {
        let my_opinion = alive(cx.me.id(), self.incarnation);
        let others = self.members.iter().map(|known| known.said);
        std::iter::once(my_opinion).chain(others).collect()
    }
}
