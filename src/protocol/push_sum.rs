//! Push-sum: nodes compute the average number of books that a reader has read. \[Kempe2003\], protocol 1.
//!
//! Each node begins with its own number as the sum and with weight 1. Each round it keeps half of both and sends the other half
//! to a random node, possibly itself. Sum divided by weight converges to the average at every node, because the total of all
//! nodes and messages in flight never changes. A lost message removes its share from the total, and the nodes converge to a
//! different number.
//!
//! With *steady* a node falls silent when its estimate has hardly changed for a number of rounds, as in an assignment at the
//! University of Florida (COP5615). It keeps its share and still accepts messages. Only rounds after a message has arrived count,
//! because the estimate cannot change otherwise. In the assignment, too, a node acts only when it has received something.
//!
//! Numbers are in units of 2^-40. The sender keeps the remainder of a division by two, so that no unit is lost.

use super::books::number_of_books;
use super::guide::{Effects, Fit, Guide, Options, Purpose, Wiring};
use super::safeguard::Safeguard;
use super::{
    Answer, Context, DrawKey, NodeState, PacketKind, Protocol, ProtocolInfo, ProtocolOption,
    Question, Reach,
};
use crate::message::{Kind, Mass, NodeId, Packet};

/// The numbers of the rules in its guide.
mod rule {
    pub(super) const INITIALISE: u8 = 1;
    pub(super) const SEND_HALF: u8 = 2;
    pub(super) const ADD_SHARE: u8 = 3;
}

names! { kinds: HALF }
names! { options: STEADY = "steady" }
names! { draws: READ, TARGET }

/// The maximum number of books that a reader has read. It keeps the total of a hundred thousand readers below 2^22.
const READ_MAX: u32 = 40;
const ONE: i64 = Mass::ONE;

/// The maximum weight of a node, in units. Duplicated messages increase the total without limit.
const WEIGHT_MAX: i64 = 1 << 56;

/// The weight below which a node sends nothing until it receives more, in units. Further halving would leave too few units for a
/// precise estimate.
const WEIGHT_MIN: i64 = 1 << 20;

/// The largest change of an estimate that counts as none, from the same assignment.
const EPSILON: f64 = 1e-10;

/// A node's share of the sum and the weight.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    read: u32,
    share: Mass,
    /// The estimate in the last round that counted, and the number of such rounds in a row with hardly any change.
    previous_estimate: f64,
    steady: u32,
    /// Whether a message has arrived since its last round.
    has_heard: bool,
}

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "push-sum",
        version: 1,
        is: "Nodes work out how many books the average reader has read, although none sees all the numbers. Favourites are not \
             spread.",
        paper: "Kempe, Dobra, Gehrke 2003, protocol 1",
        kinds: &[PacketKind::news("half of a sum", "half of a sum")],
        options: &[ProtocolOption::new(&["steady"]).number(0, 1_000, 0)
            .is("Rounds without a change of more than 1e-10 after which a node falls silent; 0: never (COP5615: 3)")],
        not_yet: ["does not: this protocol does not spread favourites"; 2],
        tells_favourites: false,
        ..ProtocolInfo::DISSEMINATION
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Compute,
        title: "Push-sum",
        tagline: "an average",
        scenario: "giving-half-away",
        fit: |_| Fit::new("push-sum over everyone", Wiring::Complete, 1_000, 200),
        rules: &[
            "Begin with your own number as the sum, and weight 1.",
            "Each round, give half of both to someone at random.",
            "Add what you get. Your guess is sum ÷ weight.",
            "A tiny weight is not halved. Once all are tiny, the room falls silent for good.",
        ],
        rule_for_options,
        arrows: &["half: sum {}, weight {weight}"],
        safeguards: &[Safeguard::ROUND_OF_AVERAGE],
        labels: &["Silent after"],
        effects: Some(Effects {
            restart: Some("A restarted node begins again with a newly drawn number."),
            crash: "A dead node takes its part of the sum and the weight with it.",
            pause: "Shares wait at a frozen node, so the others' guesses lack them.",
            split: "Each share that is sent across the wall is lost for good.",
            heal: "Lost shares stay lost, and a weight that has become tiny is not sent.",
            loss: "Each lost message takes a part of the sum and the weight with it.",
        }),
        never_rests: true,
        ..Guide::DEFAULT
    };

    const QUESTION: Question = Question::Average;

    fn start(&mut self, cx: &mut Context<'_>) {
        let key = |what| DrawKey {
            what,
            whose: cx.me.id(),
            nth: 0,
            draw: 0,
        };
        self.read = cx.draw(key(READ), READ_MAX + 1);
        cx.rule(rule::INITIALISE, "begins with its own number");
        self.share = Mass {
            sum: i64::from(self.read) * ONE,
            weight: ONE,
        };
    }

    fn round(&mut self, cx: &mut Context<'_>) {
        if self.is_steady(cx) || self.share.weight < WEIGHT_MIN {
            return;
        }
        let me = cx.me.id();
        let target = cx.anybody(cx.round_key(TARGET));
        let Some(target) = target.filter(|target| *target != me) else {
            return;
        };
        let half = Mass {
            sum: self.share.sum / 2,
            weight: self.share.weight / 2,
        };
        self.share.sum -= half.sum;
        self.share.weight -= half.weight;
        cx.sending_rule(rule::SEND_HALF, "gives half to {to}")
            .send(target, Packet::Mass(HALF, 0, half));
    }

    fn receive(&mut self, _: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
        if let Packet::Mass(_, _, half) = packet {
            cx.rule(rule::ADD_SHARE, "adds it, and guesses anew");
            self.share.sum += half.sum;
            self.share.weight += half.weight;
            self.has_heard = true;
            if self.share.weight > WEIGHT_MAX {
                // The estimate stays the same.
                self.share.sum /= 2;
                self.share.weight /= 2;
            }
        }
    }

    fn has_news(&self) -> bool {
        false
    }

    fn mass(&self) -> Option<Mass> {
        Some(self.share)
    }

    fn answer(&self) -> Option<Answer> {
        (self.share.weight > 0).then(|| Answer::Guess(self.guess()))
    }

    fn truth(nodes: &[&Self]) -> Option<Answer> {
        Answer::mean(nodes.iter().map(|node| node.read))
    }

    fn facts(&self, _: &NodeState) -> Vec<(&'static str, String)> {
        // A node that has started always has a share.
        if self.share == Mass::default() {
            return Vec::new();
        }
        vec![
            ("has read", number_of_books(self.read)),
            ("guesses", format!("{:.2}", self.guess())),
        ]
    }
}

impl Reach for State {}

fn rule_for_options(number: u8, options: Options<'_>) -> Option<&'static str> {
    Some(match number {
        5 if options.number(STEADY) > 0 => "Your guess has stopped changing? Fall silent for good.",
        _ => return None,
    })
}

impl State {
    fn guess(&self) -> f64 {
        self.share.sum as f64 / self.share.weight as f64
    }

    /// Returns whether the estimate has stayed the same for as many rounds as the option says.
    fn is_steady(&mut self, cx: &Context<'_>) -> bool {
        let rounds = cx.number(STEADY);
        if rounds == 0 || self.steady >= rounds {
            return rounds > 0;
        }
        if !std::mem::take(&mut self.has_heard) {
            return false;
        }
        let guess = self.guess();
        let is_unchanged = (guess - self.previous_estimate).abs() <= EPSILON;
        self.steady = if is_unchanged { self.steady + 1 } else { 0 };
        self.previous_estimate = guess;
        self.steady >= rounds
    }
}
