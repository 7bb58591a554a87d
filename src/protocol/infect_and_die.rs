//! Infect and die: a node that receives news sends it at once to a few random nodes, and never again. \[Kermarrec2003\].
//!
//! With fanout f the R nodes that receive the news send f R messages in total. Either the news dies out early, or it reaches a
//! share p of all nodes, where p = 1 - e^(-f p).

use super::guide::{Fit, Guide, OTHERS, Options, Piece, Purpose, TeachingScript, Wiring};
use super::safeguard::{Condition, Number, Price, Quantity, Safeguard};
use super::{
    Circumstances, Context, DrawKey, Protocol, ProtocolConfig, ProtocolInfo, ProtocolOption, Reach,
    Report, Retransmission, Routes, Verdict,
};
use crate::message::{Message, NodeId, Packet};

/// The numbers of the rules in its guide.
mod rule {
    pub(super) const BROADCAST: u8 = 1;
    pub(super) const FORWARD_ONCE: u8 = 2;
    pub(super) const DROP_DUPLICATE: u8 = 3;
}

names! { options: FANOUT = "fanout" }
names! { draws: TARGETS }

/// The state: whether the first favourite is still unsent.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    is_unsent: bool,
}

const SAFEGUARDS: &[Safeguard] = &[Safeguard {
    number: Number::InRules("fanout"),
    subject: "the fanout",
    named: ["fanout {}"; 3],
    reason: "Nobody tells a book twice, so each node needs several chances to hear it.",
    compared: [2, 4],
    danger: Condition::new(
        "when one message in five is lost",
        "run 12 rounds; loss 20%; book 8001 Gossip",
    ),
    harm: Quantity::Shortfall,
    price: Price::Of(Quantity::Messages),
}];

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "infect-and-die",
        version: 1,
        is: "Each node passes news on once. To reach everybody, the fanout has to grow with the logarithm of the room.",
        paper: "Kermarrec, Massoulié, Ganesh 2003",
        options: &[ProtocolOption::new(&["fanout"]).number(1, 1_000, 3)
            .is("How many others each node tells (fanout f); Kermarrec 2003: more in larger rooms, like log n")],
        not_yet: ["has not: each tells it once, to a few picked at random"; 2],
        ..ProtocolInfo::DISSEMINATION
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Spread,
        script: Some(TeachingScript {
            code: super::script::EXAMPLES[1].1,
            faults: None,
        }),
        title: "Infect and die",
        tagline: "tell a few, once",
        scenario: "tell-a-few",
        fit: |count| {
            // It has to grow with the logarithm of the size.
            let fanout = (count.max(1).ilog2() + 1).min(count.saturating_sub(1).max(1) as u32);
            Fit::new(
                format!("infect-and-die fanout {fanout} over everyone"),
                Wiring::Complete,
                4_000,
                1_100,
            )
        },
        rules: &[
            "A new favourite? Tell a few others, picked at random.",
            "News to you? Tell a few others at once, and never again.",
            "Ignore what you have heard before.",
        ],
        rules_with_numbers: &[
            (
                1,
                &[
                    Piece::Words("A new favourite? Tell "),
                    Piece::Number("fanout", &[1, 2, 3, 4, 6, 8], OTHERS),
                    Piece::Words(", picked at random."),
                ],
            ),
            (
                2,
                &[Piece::Words(
                    "News to you? Tell as many at once, and never again.",
                )],
            ),
        ],
        rule_for_options,
        safeguards: SAFEGUARDS,
        labels: &["Fanout"],
        needs_rounds: false,
        ..Guide::DEFAULT
    };

    /// The first favourite waits for the first round, so that nodes that start at the same moment can receive it.
    fn start(&mut self, cx: &mut Context<'_>) {
        self.is_unsent = cx.rules().gossip().is_some();
    }

    fn round(&mut self, cx: &mut Context<'_>) {
        if self.is_unsent {
            self.news(cx);
        }
    }

    fn is_idle(&self, _: &ProtocolConfig) -> bool {
        !self.is_unsent
    }

    fn news(&mut self, cx: &mut Context<'_>) {
        self.is_unsent = false;
        let message = cx.own_rumor();
        cx.sending_rule(rule::BROADCAST, "tells {to} about {book}");
        let to = infect(message, 1, cx).into();
        cx.report(Report::Gossiped { message, to });
    }

    fn receive(&mut self, _: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
        let Some(message) = packet.rumor() else {
            return;
        };
        match cx.learn(message) {
            Verdict::New { .. } => {
                cx.sending_rule(rule::FORWARD_ONCE, "tells {to} about {book}");
                let ttl = message.ttl.saturating_sub(1);
                infect(Message { ttl, ..*message }, cx.hops() + 1, cx);
            }
            // The node's new version is news again.
            Verdict::Forged { .. } => self.news(cx),
            Verdict::Stale { .. } | Verdict::Duplicate => {
                cx.rule(rule::DROP_DUPLICATE, "ignores a repeat");
            }
        }
    }

    fn has_news(&self) -> bool {
        self.is_unsent
    }
}

impl Reach for State {
    fn routes(&self, _: &ProtocolConfig) -> Routes {
        Routes::PUSH
    }

    fn retransmission(&self, origin: NodeId, at: Circumstances<'_>) -> Retransmission {
        Retransmission::only_if(self.is_unsent && origin == at.me.id(), Routes::PUSH)
    }
}

fn rule_for_options(number: u8, options: Options<'_>) -> Option<&'static str> {
    Some(match (number, options.number(FANOUT)) {
        (1, 1) => "A new favourite? Tell one other, picked at random.",
        (2, 1) => "News to you? Tell one other at once, and never again.",
        _ => return None,
    })
}

/// Sends a rumor to as many random nodes as the fanout, and returns them.
fn infect(message: Message, hops: u32, cx: &mut Context<'_>) -> Vec<NodeId> {
    let fanout = cx.number(FANOUT);
    let to = cx.some_others(fanout, DrawKey::about(TARGETS, &message));
    cx.tell(&to, message, hops);
    to
}
