//! Pairwise averaging: two nodes exchange their numbers, and both continue with the mean. \[Jelasity2005\].
//!
//! The speed of convergence depends on the pairs. The variance falls by a constant factor each round. The factor is 1/(2 √e) if
//! nodes pick random partners one after the other (`set rounds staggered`), 1/e if rounds come at random (`set rounds poisson`),
//! and 1/2 if all nodes form pairs, so that no node has two partners in a round.
//!
//! In the paper two nodes exchange their numbers in one step. Here the node that receives a number computes the difference, moves
//! halfway towards the other number, and returns the half step that the other node has to make. So the sum is preserved whatever
//! happens in between, unless an answer is lost.
//!
//! A node begins no exchange while it waits for an answer. If messages take longer than a round, it would otherwise receive
//! several steps computed from the same number and make them all, and the numbers would diverge. After some rounds it considers
//! an answer lost. A late answer still counts, so that the sum is preserved, and from then on the node waits as long as that
//! answer took.
//!
//! # Differences
//!
//! - Here an exchange is two messages, which take time and can be lost. In the authors' simulator, PeerSim, an exchange is a single
//!   step, so the sum of all nodes' numbers never changes there.

use super::books::number_of_books;
use super::guide::{Effects, Fit, Guide, Options, Purpose, Wiring};
use super::safeguard::Safeguard;
use super::{
    Answer, Context, DrawKey, NodeState, PacketKind, Protocol, ProtocolInfo, ProtocolOption,
    Question, Reach,
};
use crate::base::time::SimTime;
use crate::message::{Kind, Mass, NodeId, Packet};

/// The numbers of the rules in its guide.
mod rule {
    pub(super) const SEND_ESTIMATE: u8 = 1;
    pub(super) const AVERAGE_AND_REPLY: u8 = 2;
    pub(super) const APPLY_REPLY: u8 = 3;
}

names! { kinds: OFFER, STEP }
names! { options: PAIRS = "random" }
names! { words of PAIRS: RANDOM = "random" }
names! { draws: READ, SHUFFLE }

/// The maximum number of books that a reader has read.
const READ_MAX: u32 = 40;
const ONE: i64 = Mass::ONE;

/// The number of rounds after which an answer is considered lost, unless one has ever taken longer.
const REPLY_TIMEOUT_ROUNDS: u32 = 4;
/// The maximum number of exchanges whose late answers still count.
const OPEN_MAX: usize = 64;

/// The estimate of a node and its open exchanges.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    read: u32,
    /// The estimated average, in units of 2^-40.
    guess: i64,
    /// The rounds in which the unanswered exchanges began, in order.
    open: Vec<u32>,
    /// The maximum number of rounds that an answer has taken.
    slowest: u32,
}

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "averaging",
        version: 2,
        is: "Nodes work out in pairs how many books the average reader has read. Favourites are not spread.",
        paper: "Jelasity, Montresor, Babaoglu 2005",
        kinds: &[
            PacketKind::question("a number to compare", "my number"),
            PacketKind::answer("half of the difference", "half the difference"),
        ],
        options: &[ProtocolOption::new(&["random", "matching"])
            .is("How partners are chosen: at random (as in the paper), or all nodes in pairs (the best case)")],
        not_yet: ["does not: this protocol does not spread favourites"; 2],
        tells_favourites: false,
        late_answers: Some("nodes wait for them, and the average takes longer"),
        ..ProtocolInfo::DISSEMINATION
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Compute,
        title: "Averaging",
        tagline: "in pairs",
        scenario: "meeting-halfway",
        fit: |_| Fit::new("averaging over everyone", Wiring::Complete, 1_500, 200),
        rules: &[
            "Each round, send your number to someone at random.",
            "Got a number? Move halfway to it, and answer.",
            "Got the answer? Move the other half of the way.",
        ],
        rule_for_options,
        arrows: &["I have {}", "move by {}"],
        safeguards: &[Safeguard::ROUND_OF_AVERAGE],
        labels: &["Partners"],
        patience: Some(|_, round| round),
        effects: Some(Effects {
            restart: Some("A restarted node begins again with a newly drawn number."),
            crash: "What a dead node has mixed into the others' numbers stays there.",
            pause: "A frozen node answers late, when its partners' numbers have moved on.",
            split: "Each side can only move towards its own average.",
            heal: "The numbers of all sides can mix again.",
            loss: "If an answer is lost, only one partner moves, and the average shifts.",
        }),
        never_rests: true,
        ..Guide::DEFAULT
    };

    const QUESTION: Question = Question::Average;

    fn start(&mut self, cx: &mut Context<'_>) {
        let key = DrawKey {
            what: READ,
            whose: cx.me.id(),
            nth: 0,
            draw: 0,
        };
        self.read = cx.draw(key, READ_MAX + 1);
        self.guess = i64::from(self.read) * ONE;
    }

    fn round(&mut self, cx: &mut Context<'_>) {
        let round = round_number(cx);
        let patience = REPLY_TIMEOUT_ROUNDS.max(self.slowest + 1);
        let is_waiting = |start_round: &u32| round.wrapping_sub(*start_round) < patience;
        if self.open.last().is_some_and(is_waiting) {
            return;
        }
        let partner = match cx.word(PAIRS) {
            RANDOM => cx.partner(),
            // Only one node of the pair begins.
            _ => partner_in_matching(cx).filter(|other| *other > cx.me.id()),
        };
        if let Some(partner) = partner {
            if self.open.len() >= OPEN_MAX {
                self.open.remove(0);
            }
            self.open.push(round);
            cx.sending_rule(rule::SEND_ESTIMATE, "sends {to} a number");
            cx.send(partner, Packet::Mass(OFFER, round, self.current_mass()));
        }
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
        let Packet::Mass(kind, number, mass) = packet else {
            return;
        };
        if *kind == STEP {
            // A duplicate of the answer finds no open exchange.
            if let Some(index) = self
                .open
                .iter()
                .position(|start_round| start_round == number)
            {
                cx.rule(rule::APPLY_REPLY, "moves the other half");
                self.open.remove(index);
                self.guess += mass.sum;
                self.slowest = self.slowest.max(round_number(cx).wrapping_sub(*number));
            }
        } else if let Some(from) = from {
            cx.sending_rule(rule::AVERAGE_AND_REPLY, "moves halfway, and answers {to}");
            let step = (mass.sum - self.guess) / 2;
            self.guess += step;
            let theirs = Mass {
                sum: -step,
                weight: 0,
            };
            cx.send(from, Packet::Mass(STEP, *number, theirs));
        }
    }

    fn has_news(&self) -> bool {
        false
    }

    fn mass(&self) -> Option<Mass> {
        Some(self.current_mass())
    }

    fn heap_bytes(&self) -> usize {
        size_of_val(&*self.open)
    }

    fn answer(&self) -> Option<Answer> {
        Some(Answer::Guess(self.guess as f64 / ONE as f64))
    }

    fn truth(nodes: &[&Self]) -> Option<Answer> {
        Answer::mean(nodes.iter().map(|node| node.read))
    }

    fn facts(&self, _: &NodeState) -> Vec<(&'static str, String)> {
        let guess = self.guess as f64 / ONE as f64;
        vec![
            ("has read", number_of_books(self.read)),
            ("guesses", format!("{guess:.2}")),
        ]
    }
}

impl Reach for State {}

fn rule_for_options(number: u8, options: Options<'_>) -> Option<&'static str> {
    Some(match number {
        1 if options.word(PAIRS) != RANDOM => {
            "Each round, all form pairs. One of each pair sends its number."
        }
        _ => return None,
    })
}

/// Returns the number of the node's current round, which identifies its exchange.
fn round_number(cx: &Context<'_>) -> u32 {
    cx.me.rounds() as u32
}

impl State {
    fn current_mass(&self) -> Mass {
        Mass {
            sum: self.guess,
            weight: ONE,
        }
    }
}

/// Returns the node's partner in this round if all nodes form pairs. Each node shuffles the list of all nodes in the same way,
/// and its partner is its neighbour in the result. With an odd number of nodes one remains alone. The pairs agree only if every
/// node knows all others and rounds are synchronous.
fn partner_in_matching(cx: &Context<'_>) -> Option<NodeId> {
    let all = cx.pool();
    let index = all.binary_search(&cx.me.id()).ok()?;
    let shuffle = Shuffle::new(cx, all.len());
    let partner_index = shuffle.forward(u32::try_from(index).ok()?) ^ 1;
    let is_there = (partner_index as usize) < all.len();
    is_there.then(|| all[shuffle.backward(partner_index) as usize])
}

/// A permutation of indices that can be evaluated for a single index. It is a Feistel network, applied repeatedly until the
/// result is a valid index. \[Luby1988\]
struct Shuffle<'a, 'b> {
    cx: &'a Context<'b>,
    domain_size: u32,
    /// Half the number of bits of an index, rounded up.
    half: u32,
    round: u64,
}

impl<'a, 'b> Shuffle<'a, 'b> {
    const STEPS: u32 = 4;

    fn new(cx: &'a Context<'b>, domain_size: usize) -> Self {
        let domain_size = u32::try_from(domain_size).unwrap_or(u32::MAX);
        let bits = u32::BITS - (domain_size - 1).leading_zeros();
        Self {
            cx,
            domain_size,
            half: bits.div_ceil(2).max(1),
            round: cx.round_began().map_or(cx.me.rounds(), SimTime::as_micros),
        }
    }

    fn round_function(&self, step: u32, right: u32) -> u32 {
        let key = DrawKey {
            what: SHUFFLE,
            whose: NodeId(step),
            nth: self.round,
            draw: right,
        };
        self.cx.common_draw(key, 1 << self.half)
    }

    fn walk(&self, mut index: u32, steps: impl Fn(u32) -> u32) -> u32 {
        loop {
            index = steps(index);
            if index < self.domain_size {
                return index;
            }
        }
    }

    fn forward(&self, index: u32) -> u32 {
        let low = (1 << self.half) - 1;
        self.walk(index, |index| {
            let halves = (index >> self.half, index & low);
            let (left, right) = (0..Self::STEPS).fold(halves, |(left, right), step| {
                (right, left ^ self.round_function(step, right))
            });
            left << self.half | right
        })
    }

    fn backward(&self, index: u32) -> u32 {
        let low = (1 << self.half) - 1;
        self.walk(index, |index| {
            let halves = (index >> self.half, index & low);
            let (left, right) = (0..Self::STEPS).rev().fold(halves, |(left, right), step| {
                (right ^ self.round_function(step, left), left)
            });
            left << self.half | right
        })
    }
}
