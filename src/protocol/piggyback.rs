//! Piggybacking: news travels in the free space of the membership protocol's packets. \[Das2002\], section 4.1, applied to more
//! than membership updates.
//!
//! A datagram has a fixed size. Membership updates come first; the rest is for favourites, the least often sent first. Each node
//! sends each favourite a limited number of times. Serf and Consul spread their users' events in this way. The limits are those
//! of memberlist, which calls them user messages. They cost no messages of their own, but where the membership protocol sends
//! nothing, no news spreads.
//!
//! memberlist also sends its gossip, every 200 ms, for user messages alone. With `over memberlist news gossip` it does so here, and news
//! spreads as fast as Serf's events.
//!
//! # Differences
//!
//! - A piggybacked favourite counts as a rider, which adds bytes and no message. But it travels beside the packet that it rides on, so
//!   you can see it on its own, and it can be lost on its own.
//! - Unless you choose `over memberlist news gossip`, a node never sends a packet just to carry news. So in a quiet room, news spreads
//!   several times more slowly than Serf's events.
//! - A favourite that does not fit into a packet waits, and smaller favourites overtake it, as in memberlist's queue. A favourite that
//!   is larger than `budget` is never sent. If several favourites have been sent equally often, the oldest goes first, whereas
//!   memberlist prefers the longest.
//! - memberlist's messages have no TTL. Here a favourite whose TTL is spent is stored, but not sent, so the node's card does not count it.

use super::guide::{Fit, Guide, NO_UNIT, Options, Piece, Purpose, Wiring, gossip_retransmit_mult};
use super::safeguard::{CALM, Price, Quantity, Safeguard};
use super::{
    Circumstances, Context, Mark, NodeState, Protocol, ProtocolConfig, ProtocolInfo,
    ProtocolOption, Reach, Report, Retransmission, Routes, Verdict,
};
use crate::base::english::counted;
use crate::base::sort;
use crate::message::{Kind, Message, NodeId, Packet};

/// The numbers of the rules in its guide.
mod rule {
    pub(super) const QUEUE_OWN: u8 = 1;
    pub(super) const PIGGYBACK: u8 = 2;
    pub(super) const QUEUE_RECEIVED: u8 = 3;
    pub(super) const RETIRE: u8 = 4;
}

names! { options: BUDGET = "budget" }

/// The number of times that a node sends a piece of news, for each decimal digit of the room's size (memberlist).
const RETRANSMIT_MULT: u32 = 4;

/// The news that a node still sends, and how often it has sent each.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    news: Vec<(Message, u32)>,
    /// News was waiting, and none of it fitted on the latest message.
    is_crowded_out: bool,
}

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard::BUDGET,
    Safeguard {
        price: Price::Under(CALM, Quantity::Messages),
        ..Safeguard::ROUND
    },
];

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "piggyback",
        version: 2,
        is: "News travels on the messages with which nodes check on each other. Over a membership that sends nothing, no news \
             spreads.",
        paper: "Das et al. 2002, section 4.1; the user messages of memberlist",
        options: &[ProtocolOption::new(&["budget"]).number(200, 1_000_000, 1_400)
            .is("Size of a datagram in bytes, membership updates included (UDPBufferSize); memberlist: 1400")],
        not_yet: ["has not: there was no room, or it had nothing else to say to it"; 2],
        rides_along: true,
        ..ProtocolInfo::DISSEMINATION
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Spread,
        title: "Piggyback",
        tagline: "rides on pings",
        scenario: "a-free-ride",
        fit: |_| Fit::new("piggyback over swim", Wiring::Cluster, 2_000, 300),
        rules: &[
            "Keep news until you have to send a message anyway.",
            "Put news into the free space of each ping and ack.",
            "News to you? Let it ride on your messages too.",
            "After a few rides, stop sending it.",
        ],
        rules_with_numbers: &[(
            2,
            &[
                Piece::Words("Fill each ping and ack with news, up to "),
                Piece::Number("budget", &[200, 300, 500, 1_400], NO_UNIT),
                Piece::Words(" bytes."),
            ],
        )],
        rule_for_options,
        safeguards: SAFEGUARDS,
        labels: &["Datagram (bytes)"],
        marks_rows: true,
        ..Guide::DEFAULT
    };

    fn start(&mut self, cx: &mut Context<'_>) {
        self.news(cx);
    }

    fn news(&mut self, cx: &mut Context<'_>) {
        let me = cx.me.id();
        cx.rule(rule::QUEUE_OWN, "keeps its news for a ride")
            .concerns(me);
        self.queue_broadcast(cx.own_rumor());
    }

    fn receive(&mut self, _: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
        let Some(message) = packet.rumor() else {
            return;
        };
        match cx.learn(message) {
            Verdict::New { .. } => {
                cx.rule(rule::QUEUE_RECEIVED, "keeps {book} for a ride");
                let ttl = message.ttl.saturating_sub(1);
                self.queue_broadcast(Message { ttl, ..*message });
            }
            // The node's new version is news again.
            Verdict::Forged { .. } => self.news(cx),
            Verdict::Stale { .. } | Verdict::Duplicate => {}
        }
    }

    fn ride(&mut self, to: NodeId, used: u32, cx: &mut Context<'_>) {
        let mut free_bytes = cx.number(BUDGET).saturating_sub(used);
        let limit = retransmit_limit(cx.me, cx.env.choice);
        sort::sort_by_key(&mut self.news, |(_, sent)| *sent);
        self.is_crowded_out = self.has_news();
        // A gossip for news alone is one message, which its first favourite stands for.
        let mut has_carrier = used > 0;
        for (message, sent) in &mut self.news {
            let bytes = cx.wire_bytes(&Packet::Rumor(Kind::RUMOR, *message));
            if bytes > free_bytes {
                continue;
            }
            free_bytes -= bytes;
            self.is_crowded_out = false;
            let does = if used == 0 {
                "gossips {book} to {to}"
            } else {
                "lets {book} ride on a message to {to}"
            };
            cx.sending_rule(rule::PIGGYBACK, does)
                .continues(message.origin);
            if *sent == 0 && message.origin == cx.me.id() {
                let message = *message;
                let to = [to].into();
                cx.report(Report::Gossiped { message, to });
            }
            let hops = cx.me.row(message.origin).map_or(0, |row| row.hops);
            if has_carrier {
                cx.add_rider(to, *message, hops + 1);
            } else {
                cx.tell(&[to], *message, hops + 1);
                has_carrier = message.ttl > 0;
            }
            *sent += 1;
            if *sent >= limit {
                cx.rule(rule::RETIRE, "stops sending it")
                    .continues(message.origin);
            }
        }
        self.news.retain(|(_, sent)| *sent < limit);
    }

    fn has_news(&self) -> bool {
        !self.news.is_empty()
    }

    fn mark(&self, about: NodeId, now: Circumstances<'_>) -> Option<Mark> {
        let of = retransmit_limit(now.me, now.config);
        let news = self.sendable().find(|(message, _)| message.origin == about);
        let left = news.map_or(0, |(_, sent)| of.saturating_sub(*sent));
        Some(Mark::Tries { left, of })
    }

    fn facts(&self, _: &NodeState) -> Vec<(&'static str, String)> {
        let count = self.sendable().count() as u64;
        Vec::from_iter((count > 0).then(|| ("still tells", counted(count, "rumor"))))
    }

    fn heap_bytes(&self) -> usize {
        size_of_val(&*self.news)
    }
}

impl Reach for State {
    fn routes(&self, _: &ProtocolConfig) -> Routes {
        Routes::PUSH
    }

    fn retransmission(&self, origin: NodeId, _: Circumstances<'_>) -> Retransmission {
        let is_queued = self.sendable().any(|(message, _)| message.origin == origin);
        if is_queued && self.is_crowded_out {
            return Retransmission::IfThereIsRoom;
        }
        Retransmission::only_if(is_queued, Routes::PUSH)
    }
}

fn rule_for_options(number: u8, options: Options<'_>) -> Option<&'static str> {
    Some(match number {
        1 if options.is_news_gossiped() => "Keep news until your next gossip, ping or ack.",
        2 if options.is_news_gossiped() => {
            "Gossip news to a few random nodes, and put it into each ping and ack."
        }
        _ => return None,
    })
}

/// Returns the number of times that a node sends a piece of news.
fn retransmit_limit(me: &NodeState, config: &ProtocolConfig) -> u32 {
    let retransmit_mult = gossip_retransmit_mult(config).unwrap_or(RETRANSMIT_MULT);
    (retransmit_mult * ((me.peers().len() + 1).ilog10() + 1)).max(1)
}

impl State {
    /// Returns the news that the node will send. News whose TTL is spent takes its turns in the queue, but is never sent.
    fn sendable(&self) -> impl Iterator<Item = &(Message, u32)> {
        self.news.iter().filter(|(message, _)| message.ttl > 0)
    }

    /// Adds news to send, in place of older news of the same origin.
    fn queue_broadcast(&mut self, message: Message) {
        self.news
            .retain(|(other, _)| other.origin != message.origin);
        self.news.push((message, 0));
    }
}
