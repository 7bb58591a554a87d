//! Anti-entropy: each round a node compares everything it knows with one other node, and they exchange the differences.
//! \[Demers87\], section 1.3.
//!
//! A node *pushes* its own data, *pulls* the other node's, or does both. With `full` it sends its whole table. With `digest` it
//! sends only the versions, and the favourites that are missing follow. With `checksum` the two nodes first exchange recent
//! updates and then a checksum of everything they know. Only if the checksums differ do they compare versions. Nodes never stop,
//! so in the end all know everything, whatever was lost.
//!
//! A deleted favourite would return from a node that has not heard of the deletion. So the deletion spreads like news, as a
//! *death certificate* (section 2). Certificates take memory. With `forget` nodes drop them after some rounds, while a few nodes
//! keep them *dormant* and reactivate them when the deleted favourite returns (section 2.1). The paper's certificates contain the
//! time of the deletion, so that all nodes forget them together. Here each node counts from the arrival of the certificate, and
//! sends it for only half of that time. So no node still sends a certificate when the first node forgets it. Otherwise it would
//! circulate forever.
//!
//! # Differences
//!
//! - In the paper, the age of an update or a death certificate counts from the time of the update. Here a rumor has no timestamp, so
//!   each node counts the age from the moment when the rumor reached it.
//! - In the paper, the nodes that keep a dormant certificate are picked at the deletion, and the certificate lists them. Here each node
//!   decides at random whether to keep the certificate.
//! - A node keeps its dormant certificates forever, because there is at most one for each deletion. In the paper, dormant certificates
//!   expire too, but later than ordinary ones.
//! - If the checksums of two nodes differ, the nodes compare digests (lists of versions). In the paper they compare their whole
//!   databases, which are larger.

use std::rc::Rc;

use super::guide::{Fit, Guide, Options, Purpose, TeachingScript, Wiring};
use super::safeguard::{BOOK, Number, Price, Quantity, Safeguard};
use super::{
    Circumstances, Context, DrawKey, GossipDirection, KnownBook, Layer, NodeState, PacketKind,
    Protocol, ProtocolConfig, ProtocolInfo, ProtocolOption, Reach, Report, Retransmission, Routes,
};
use crate::base::rng::mix;
use crate::base::time::Span;
use crate::message::{BookId, Kind, Message, NodeId, Packet};

/// The numbers of the rules in its guide.
mod rule {
    pub(super) const START_EXCHANGE: u8 = 1;
    pub(super) const REPLY: u8 = 2;
    pub(super) const KEEP_NEWER: u8 = 3;
}

names! {
    kinds: PULL_REQUEST, TABLE, EXCHANGE, PUSH_DIGEST, PULL_DIGEST, PUSH_PULL_DIGEST, WANT, ASK_RECENT, RECENT, RECENT_REPLY, CHECKSUM
}
names! {
    options: DIRECTION = "push-pull", COMPARISON = "full", RECENT_ROUNDS = "recent", CERTIFICATE_ROUNDS = "forget", DORMANT = "dormant"
}
names! { words of DIRECTION: PUSH_PULL = "push-pull", PUSH = "push", PULL = "pull" }
names! { words of COMPARISON: FULL = "full", DIGEST = "digest" }
// The draw decides whether a node keeps a certificate.
names! { draws: RETENTION_SITE }

/// The state besides the node's books table.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    /// The latest version of its own favourite that it has sent.
    sent_version: u64,
    /// The dormant death certificates, by origin and version.
    dormant: Vec<(NodeId, u64)>,
}

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        number: Number::Choice("push"),
        subject: "the direction",
        named: ["{}"; 3],
        reason: "A push is quick while few know, and a pull when most do. Push-pull has both.",
        compared: [1, 0],
        danger: BOOK.among(12),
        harm: Quantity::Time,
        price: Price::Of(Quantity::Bytes),
    },
    Safeguard::ROUND,
];

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "anti-entropy",
        version: 1,
        is: "Nodes keep comparing all that they know. That makes up for any loss, but most comparisons find nothing.",
        paper: "Demers et al. 1987, sections 1.3 and 2",
        kinds: &[
            PacketKind::question("a request for all that is known", "what do you know?"),
            PacketKind::news("a table of {}", "{}"),
            PacketKind::news("a table of {} to exchange", "{}, and you?"),
            PacketKind::question("an offer of {}", "have {}"),
            PacketKind::question("a request for anything newer than {}", "newer than {}?"),
            PacketKind::question("a digest of {} to compare", "compare {}"),
            PacketKind::answer("a request for {}", "want {}"),
            PacketKind::question("a request for recent updates", "what is recent?"),
            PacketKind::news("recent updates: {}", "recent: {}"),
            PacketKind::news("recent updates in answer: {}", "recent here: {}"),
            PacketKind::question("a checksum of all that is known", "a checksum"),
        ],
        options: &[
            ProtocolOption::new(&["push-pull", "push", "pull"])
                .is("Who learns: both nodes (push-pull), the one that is called (push), or the caller (pull)"),
            ProtocolOption::new(&["full", "digest", "checksum"])
                .is("What is compared: whole tables, digests of versions, or first recent updates and a checksum"),
            ProtocolOption::new(&["recent"]).number(1, 1_000, 5)
                .is("With a checksum: rounds for which an update is recent"),
            ProtocolOption::new(&["forget"]).number(0, 10_000, 0)
                .is("Rounds after which a death certificate is forgotten; 0: never"),
            ProtocolOption::new(&["dormant"]).number(0, 1_000, 0)
                .is("How many nodes, on average, keep a dormant death certificate"),
        ],
        ..ProtocolInfo::DISSEMINATION
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Repair,
        script: Some(TeachingScript {
            code: super::script::EXAMPLES[2].1,
            faults: None,
        }),
        title: "Anti-entropy",
        tagline: "swap all you know",
        scenario: "comparing-notes",
        goes_on: Some("nodes go on comparing tables, because none knows that all have heard."),
        fit: |_| Fit::new("anti-entropy over everyone", Wiring::Complete, 3_000, 600),
        rules: &[
            "Each round, show your table to someone at random.",
            "Shown a table? Answer with your own.",
            "Of two rows about the same node, keep the newer.",
        ],
        rule_for_options,
        unit: |kind| {
            if kind == CHECKSUM {
                "checksum"
            } else {
                super::guide::VERSION
            }
        },
        arrows: &[
            "your table?",
            "here is mine",
            "my table, and yours?",
            "my versions",
            "anything newer?",
            "my versions",
            "send me {}",
            "what is recent?",
            "recent: {}",
            "recent: {}",
            "my checksum",
        ],
        compares: true,
        safeguards: SAFEGUARDS,
        labels: &[
            "Direction",
            "Compares",
            "Recent for",
            "Forget deletions after",
            "Dormant certificates",
        ],
        never_rests: true,
        ..Guide::DEFAULT
    };

    fn round(&mut self, cx: &mut Context<'_>) {
        self.forget(cx);
        let Some(partner) = cx.partner() else { return };
        cx.sending_rule(rule::START_EXCHANGE, "starts to compare tables with {to}");
        let direction = cx.word(DIRECTION);
        let comparison = cx.word(COMPARISON);
        match (comparison, direction) {
            (FULL, PUSH_PULL) => self.send_updates(partner, EXCHANGE, all(cx), cx),
            (FULL, PUSH) => self.send_updates(partner, TABLE, all(cx), cx),
            (FULL, _) => cx.send(partner, Packet::Request(PULL_REQUEST, "GET /books")),
            (DIGEST, _) => cx.send(
                partner,
                Packet::Versions(
                    [PUSH_PULL_DIGEST, PUSH_DIGEST, PULL_DIGEST][direction],
                    versions(cx),
                ),
            ),
            (_, PULL) => cx.send(partner, Packet::Request(ASK_RECENT, "GET /recent")),
            _ => self.send_updates(partner, RECENT, recent(cx), cx),
        }
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
        match packet {
            Packet::Versions(kind, theirs) if *kind != CHECKSUM => {
                reactivate(theirs.iter().copied(), cx);
            }
            packet => reactivate(
                packet
                    .rumors()
                    .iter()
                    .map(|rumor| (rumor.origin, rumor.version)),
                cx,
            ),
        }
        // An answer contains what the node knew at the start of the round, so it is sent first. A checksum covers everything that
        // it knows by now.
        if let Some(from) = from {
            cx.sending_rule(rule::REPLY, "answers {to}");
            self.answer(from, packet, cx);
        }
        cx.storing_rule(rule::KEEP_NEWER, "keeps {book}");
        for message in packet.rumors() {
            cx.learn(message);
        }
        if let Some(from) = from.filter(|_| packet.kind() == RECENT_REPLY) {
            cx.sending_rule(rule::START_EXCHANGE, "sends {to} a checksum");
            let sum = [(cx.me.id(), checksum(cx))];
            cx.send(from, Packet::Versions(CHECKSUM, sum.into()));
        }
    }

    fn facts(&self, _: &NodeState) -> Vec<(&'static str, String)> {
        match self.dormant.len() {
            0 => Vec::new(),
            1 => vec![("keeps", "1 death certificate".to_owned())],
            n => vec![("keeps", format!("{n} death certificates"))],
        }
    }

    fn heap_bytes(&self) -> usize {
        size_of_val(&*self.dormant)
    }
}

impl Reach for State {
    fn is_push_pull(&self, packet: &Packet, config: &ProtocolConfig) -> bool {
        matches!(packet.kind(), EXCHANGE | RECENT) && self.routes(config).answers
    }

    fn random_calls(&self, config: &ProtocolConfig) -> Option<GossipDirection> {
        let (direction, _) = config.option(Layer::Dissemination, DIRECTION);
        let (comparison, _) = config.option(Layer::Dissemination, COMPARISON);

        (comparison == FULL).then_some(match direction {
            PUSH => GossipDirection::Push,
            PULL => GossipDirection::Pull,
            _ => GossipDirection::PushPull,
        })
    }

    fn routes(&self, config: &ProtocolConfig) -> Routes {
        let (direction, _) = config.option(Layer::Dissemination, DIRECTION);
        let (comparison, _) = config.option(Layer::Dissemination, COMPARISON);
        Routes {
            pushes: direction != PULL && comparison != DIGEST,
            offers: direction != PULL,
            answers: direction != PUSH,
            resends_after_restart: false,
        }
    }

    fn retransmission(&self, origin: NodeId, at: Circumstances<'_>) -> Retransmission {
        let (comparison, _) = at.config.option(Layer::Dissemination, COMPARISON);
        let (_, rounds) = at.config.option(Layer::Dissemination, RECENT_ROUNDS);
        let recent = at.round.as_micros().saturating_mul(rounds.into());
        let is_recent = |row: KnownBook| at.now.since(row.heard_at).as_micros() <= recent;

        let mut routes = self.routes(at.config);
        routes.pushes &= comparison == FULL || at.me.row(origin).is_some_and(is_recent);
        Retransmission::By(routes)
    }

    fn has_forgotten_own_deletion(&self, at: Circumstances<'_>) -> bool {
        let (_, rounds) = at.config.option(Layer::Dissemination, CERTIFICATE_ROUNDS);
        let retention = at.round.as_micros().saturating_mul(rounds.into());
        let is_expired = |row: KnownBook| {
            row.book == BookId::GONE && at.now.since(row.heard_at).as_micros() > retention
        };

        rounds > 0 && at.me.row(at.me.id()).is_some_and(is_expired)
    }
}

fn rule_for_options(number: u8, options: Options<'_>) -> Option<&'static str> {
    let forgets = options.number(CERTIFICATE_ROUNDS) > 0;
    Some(
        match (number, options.word(COMPARISON), options.word(DIRECTION)) {
            (1, FULL, PULL) => "Each round, ask someone at random for their table.",
            (2, FULL, PULL) => "Asked for your table? Send it.",
            (2, FULL, PUSH) => "Shown a table? Do not answer: only you learn from it.",
            (1 | 2, FULL, _) => return None,
            (1, DIGEST, _) => "Each round, show your version numbers to someone at random.",
            (2, DIGEST, PUSH) => {
                "Shown versions? Ask for the rows you lack. When asked, send them."
            }
            (2, DIGEST, PULL) => "Shown versions? Send the rows that the other lacks.",
            (2, DIGEST, _) => {
                "Shown versions? Send what the other lacks, and ask for what you lack."
            }
            (1, _, PUSH) => "Each round, send someone your recent rows, then your checksum.",
            (1, _, PULL) => "Each round, ask someone for recent rows, then send your checksum.",
            (1, ..) => "Each round, swap recent rows with someone, then send your checksum.",
            (2, _, PUSH) => "Answer the caller. Checksums differ? Ask for the rows you lack.",
            (2, _, PULL) => "Send recent rows when asked. Checksums differ? Offer the others too.",
            (2, ..) => "Answer with recent rows. Checksums differ? Compare all versions.",
            (4, ..) if forgets && options.number(DORMANT) > 0 => {
                "After a while, forget a deletion. Only a few nodes keep it, dormant."
            }
            (4, ..) if forgets => "After a while, forget that a book was deleted.",
            _ => return None,
        },
    )
}

impl State {
    fn answer(&mut self, from: NodeId, packet: &Packet, cx: &mut Context<'_>) {
        match packet {
            Packet::Request(ASK_RECENT, _) => self.send_updates(from, RECENT_REPLY, recent(cx), cx),
            Packet::Request(..) | Packet::Rumors(EXCHANGE, _) => {
                self.send_updates(from, TABLE, all(cx), cx);
            }
            Packet::Rumors(RECENT, _) => {
                // A node that only pushes needs no favourites back, but it needs an answer to go on with the checksum.
                let offered = if cx.word(DIRECTION) == PUSH {
                    Vec::new()
                } else {
                    recent(cx)
                };
                self.send_updates(from, RECENT_REPLY, offered, cx);
            }
            Packet::Versions(CHECKSUM, theirs) => {
                let is_same = theirs.first().is_some_and(|(_, sum)| *sum == checksum(cx));
                if is_same {
                    return;
                }
                // The roles are reversed here. If the option is push, the other node pushes, so this one requests. If it is pull,
                // this one offers.
                let kind = [PUSH_PULL_DIGEST, PULL_DIGEST, PUSH_DIGEST][cx.word(DIRECTION)];
                cx.send(from, Packet::Versions(kind, versions(cx)));
            }
            Packet::Versions(WANT, theirs) => {
                let wanted = |rumor: &Message| theirs.iter().any(|(id, _)| *id == rumor.origin);
                self.send_updates(
                    from,
                    TABLE,
                    all(cx).into_iter().filter(wanted).collect(),
                    cx,
                );
            }
            Packet::Versions(kind, theirs) => {
                if *kind != PUSH_DIGEST {
                    let mut newer = cx.newer_than(theirs);
                    newer.retain(|rumor| is_propagated(rumor.origin, cx));
                    if !newer.is_empty() {
                        self.send_updates(from, TABLE, newer, cx);
                    }
                }
                if *kind != PULL_DIGEST {
                    let lacking = cx.lacking(theirs);
                    if !lacking.is_empty() {
                        cx.send(from, Packet::Versions(WANT, lacking));
                    }
                }
            }
            _ => {}
        }
    }

    fn send_updates(&mut self, to: NodeId, kind: Kind, rumors: Vec<Message>, cx: &mut Context<'_>) {
        let favourite = rumors.iter().find(|rumor| rumor.origin == cx.me.id());
        if let Some(&message) = favourite.filter(|rumor| rumor.version > self.sent_version) {
            self.sent_version = message.version;
            let to = [to].into();
            cx.report(Report::Gossiped { message, to });
        }
        cx.send(to, Packet::Rumors(kind, rumors.into()));
    }

    /// Drops expired death certificates, except those that it keeps dormant by a random draw.
    fn forget(&mut self, cx: &mut Context<'_>) {
        let retention = cx.number(CERTIFICATE_ROUNDS);
        if retention == 0 {
            return;
        }
        let is_expired = |row: &KnownBook| {
            row.book == BookId::GONE && row.version > 0 && age(row, cx) > cx.rounds(retention)
        };
        let expired = cx.me.books().iter().filter(|(_, row)| is_expired(row));
        let expired: Vec<(NodeId, u64)> =
            expired.map(|(origin, row)| (origin, row.version)).collect();
        let node_count = u32::try_from(cx.pool().len()).unwrap_or(u32::MAX).max(1);
        for certificate in expired {
            if self.dormant.contains(&certificate) {
                continue;
            }
            let whose = certificate.0;
            let key = DrawKey {
                whose,
                ..cx.round_key(RETENTION_SITE)
            };
            // The paper draws the keepers when a book is deleted, and sends their list along.
            if cx.draw(key, node_count) < cx.number(DORMANT) {
                self.dormant.push(certificate);
            } else {
                cx.forget(certificate.0);
            }
        }
    }
}

fn age(row: &KnownBook, cx: &Context<'_>) -> Span {
    cx.now.since(row.heard_at)
}

/// Returns whether the node sends what it knows of an origin. It sends everything except death certificates that it has sent for
/// long enough.
fn is_propagated(origin: NodeId, cx: &Context<'_>) -> bool {
    let retention = cx.number(CERTIFICATE_ROUNDS);
    let is_quiet = |row: KnownBook| {
        row.book == BookId::GONE && age(&row, cx) > cx.rounds(retention.div_ceil(2))
    };
    retention == 0 || !cx.had(origin).is_some_and(is_quiet)
}

fn all(cx: &Context<'_>) -> Vec<Message> {
    let mut all = cx.all_it_had();
    all.retain(|rumor| is_propagated(rumor.origin, cx));
    all
}

fn versions(cx: &Context<'_>) -> Rc<[(NodeId, u64)]> {
    let all = all(cx);
    all.iter()
        .map(|rumor| (rumor.origin, rumor.version))
        .collect()
}

fn recent(cx: &Context<'_>) -> Vec<Message> {
    let rounds = cx.number(RECENT_ROUNDS);
    let is_recent = |row: KnownBook| age(&row, cx) <= cx.rounds(rounds);
    let mut all = all(cx);
    all.retain(|rumor| cx.had(rumor.origin).is_some_and(is_recent));
    all
}

/// Returns a checksum of everything that the node sends. The paper updates it with each change; here it is computed from scratch.
fn checksum(cx: &Context<'_>) -> u64 {
    let others = cx.me.books().iter().map(|(origin, _)| origin);
    let all = std::iter::once(cx.me.id()).chain(others);
    let sent = all.filter(|origin| is_propagated(*origin, cx));
    let rows = sent.filter_map(|origin| Some((origin, cx.me.row(origin)?)));
    let sums = rows.map(|(origin, row)| {
        mix(mix(row.version) ^ u64::from(origin.0) << 32 ^ u64::from(row.book.0))
    });
    // The sum does not depend on the order. It is shortened to 53 bits, which JSON numbers represent exactly.
    sums.fold(0, u64::wrapping_add) >> 11
}

/// Reactivates the death certificates of favourites that another node still has, so that they spread again.
fn reactivate(theirs: impl Iterator<Item = (NodeId, u64)>, cx: &mut Context<'_>) {
    let retention = cx.number(CERTIFICATE_ROUNDS);
    if retention == 0 {
        return;
    }
    for (origin, version) in theirs {
        let newer_row = cx
            .me
            .row(origin)
            .filter(|row| row.book == BookId::GONE && row.version > version);
        // The origin itself forgets its certificate like all others.
        let has_forgotten =
            |row: &KnownBook| origin == cx.me.id() && age(row, cx) > cx.rounds(retention);
        if newer_row.is_some_and(|row| !has_forgotten(&row)) {
            cx.freshen(origin);
        }
    }
}
