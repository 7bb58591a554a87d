//! Rumor mongering: each round a node sends its news to one other node, until most others know it already. \[Demers87\], section
//! 1.4.
//!
//! A rumor is *hot* at a node from its arrival until the node loses interest. Each round the node contacts one other node. It
//! *pushes* its own hot rumors, *pulls* those of the other node, or does both. With *feedback* the receiver answers whether a
//! rumor was news, and the sender can lose interest if it was not. A *blind* sender loses interest regardless of the receiver. It
//! does so when a *counter* reaches k, or each time with probability 1/k (*coin*).
//!
//! The paper's rounds are steps, so a rumor is news if the receiver did not know it at the start of the round: `ties start`. If
//! two nodes send the same news in one round, it is news from both. With `ties first` it is news only from the first. In
//! staggered rounds there is no difference.
//!
//! A few nodes never receive a rumor. *Backed* by anti-entropy (section 1.5), a node compares everything it knows with one other
//! node every few rounds. A rumor that is news to either of them becomes hot there again.
//!
//! The rule *heard* is not from the paper, but from an assignment at the University of Florida (COP5615): a node that has heard a
//! rumor ten times stops.
//!
//! # Differences
//!
//! - Any number of nodes can contact the same node in one round, as in the paper's tables 1 to 3. Three of the paper's variants are
//!   left out: a limit on a node's connections, retries with another partner (hunting), and choosing partners by distance.
//! - Feedback is a message, which takes time and can be lost. So a node evaluates all the feedback of a round at the start of the next
//!   round, and decides then whether it loses interest.
//! - The paper's rumors have no TTL. Here a rumor whose TTL is spent is stored, but not sent, so the node's card does not count it.
//!   For example, the favourites that an introducer gives to a newcomer have a TTL for only that one hop.

use super::guide::{Fit, Guide, NO_RULE, Options, Piece, Purpose, TeachingScript, Wiring};
use super::safeguard::{BOOK, Number, Price, Quantity, Safeguard};
use super::{
    Circumstances, Context, DrawKey, GossipDirection, Layer, Mark, NodeState, PacketKind, Protocol,
    ProtocolConfig, ProtocolInfo, ProtocolOption, Reach, Report, Retransmission, Routes, Verdict,
};
use crate::base::english::counted;
use crate::base::time::SimTime;
use crate::message::{Kind, Message, NodeId, Packet};

/// The numbers of the rules in its guide.
mod rule {
    pub(super) const SPREAD: u8 = 1;
    pub(super) const BECOME_INFECTIVE: u8 = 2;
    pub(super) const ALREADY_KNOWN: u8 = 3;
    pub(super) const LOSE_INTEREST: u8 = 4;
    pub(super) const ANTI_ENTROPY: u8 = 5;
}

names! { kinds: PULL_REQUEST, FEEDBACK_NEW, FEEDBACK_KNOWN, COMPARE, WANT, TABLE }
names! {
    options:
    DIRECTION = "push", FEEDBACK = "feedback", STOP = "counter", TIES = "ties", RESET = "reset", FANOUT = "fanout",
    ANTI_ENTROPY_INTERVAL = "backed"
}
names! { words of DIRECTION: PUSH = "push", PULL = "pull" }
names! { words of FEEDBACK: WITH_FEEDBACK = "feedback", BLIND = "blind" }
names! { words of STOP: COUNTER = "counter", HEARD = "heard" }
names! { words of TIES: FROM_START = "start" }
names! { words of RESET: RESETS = "yes" }
names! { draws: COIN, BACKUP }

/// A hot rumor.
#[derive(Clone, Debug)]
struct Hot {
    /// The rumor as it is sent.
    message: Message,
    since: SimTime,
    /// The number of times it was sent.
    sent: u32,
    /// The number of times it was received.
    heard: u32,
    /// The number of contacts without effect, reset by one with an effect if the option [`RESET`] says so.
    unnecessary_contacts: u32,
    /// The feedback since the last round: whether it was news to some receiver, and whether some receiver knew it.
    was_news: bool,
    was_known: bool,
}

/// The hot rumors of a node.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    /// In order of origin, at most one for each.
    hot: Vec<Hot>,
}

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        number: Number::InRules("counter"),
        subject: "the counter",
        named: ["a counter of {}"; 3],
        reason: "A node that gives up early may never call the last ones.",
        compared: [1, 6],
        danger: BOOK,
        harm: Quantity::Shortfall,
        price: Price::Of(Quantity::Messages),
    },
    Safeguard {
        number: Number::InRules("fanout"),
        subject: "the fanout",
        named: ["fanout {}"; 3],
        reason: "More calls in a round spread a rumor sooner.",
        compared: [1, 4],
        danger: BOOK,
        harm: Quantity::Time,
        price: Price::Of(Quantity::Messages),
    },
    Safeguard {
        number: Number::Choice("push"),
        subject: "the direction",
        named: ["{}"; 3],
        reason: "With push, the last nodes have to wait until somebody calls them. With pull they ask, also when there is no news.",
        compared: [0, 2],
        danger: BOOK.among(12),
        harm: Quantity::Time,
        price: Price::Of(Quantity::Messages),
    },
    Safeguard::ROUND_OF_RUMORS,
];

impl Protocol for State {
    const ABOUT: ProtocolInfo = ProtocolInfo {
        name: "rumor",
        version: 1,
        is: "Nodes tell news until it seems old. That is cheap, but a few never hear it; more patient nodes leave fewer out.",
        paper: "Demers et al. 1987, section 1.4",
        kinds: &[
            PacketKind::question("a request for rumors", "what is new?"),
            PacketKind::answer("an answer that it was news", "that was new"),
            PacketKind::answer("an answer that it was known", "I knew that"),
            PacketKind::question("a digest of {} to compare", "compare {}"),
            PacketKind::answer("a request for {}", "want {}"),
            PacketKind::news("a table of {}", "{}"),
        ],
        options: &[
            ProtocolOption::new(&["push", "pull", "push-pull"])
                .is("Whether a node tells its rumors (push), asks for rumors (pull), or does both"),
            ProtocolOption::new(&["feedback", "blind"])
                .is("Whether a node loses interest because the other knew the rumor (feedback), or by itself (blind)"),
            ProtocolOption::new(&["counter", "coin", "heard"]).number(1, 1_000, 2)
                .is("When a node stops: after N useless contacts (counter), with a chance of 1 in N at each (coin), or \
                    once it has heard the rumor N times (heard; the Florida course COP5615: 10)"),
            ProtocolOption::new(&["start", "first"]).labelled("ties")
                .is("If several contacts bring the same news in a round, which are useful: all (Demers 1987), or the first"),
            ProtocolOption::new(&["yes", "no"]).labelled("reset")
                .is("Whether a useful contact resets the counter"),
            ProtocolOption::new(&["fanout"]).number(1, 100, 1)
                .is("How many others a node talks to in a round; Demers 1987: 1"),
            ProtocolOption::new(&["backed"]).number(0, 1_000, 0)
                .is("Rounds between two exchanges of anti-entropy that back the rumor up; 0: none"),
        ],
        ..ProtocolInfo::DISSEMINATION
    };

    const GUIDE: Guide = Guide {
        purpose: Purpose::Spread,
        script: Some(TeachingScript {
            code: include_str!("../../protocols/rumor.rhai"),
            faults: Some("none"),
        }),
        title: "Rumor mongering",
        tagline: "until it is old",
        scenario: "until-it-is-old",
        fit: |_| {
            Fit::new(
                "rumor push feedback counter 3 over everyone",
                Wiring::Complete,
                1_500,
                300,
            )
        },
        rules: &[
            "Each round, tell your news to someone at random.",
            "Was it news to you? Say so, and start telling it too.",
            "Did you know it already? Say so.",
            "After a few tries that brought nothing new, stop telling it.",
        ],
        rules_with_numbers: &[(
            4,
            &[
                Piece::Words("After "),
                Piece::Number("counter", &[1, 2, 3, 4, 6, 10], [" try", " tries"]),
                Piece::Words(" that brought nothing new, stop telling it."),
            ],
        )],
        rule_for_options,
        arrows: &[
            "what is new?",
            "that is new",
            "I knew that",
            "my versions",
            "send me {}",
            "{}",
        ],
        safeguards: SAFEGUARDS,
        labels: &[
            "Direction",
            "Loses interest by",
            "Stops after",
            "Ties",
            "Reset the counter",
            "Fanout",
            "Anti-entropy every",
        ],
        marks_rows: true,
        ..Guide::DEFAULT
    };

    /// Without periodic gossip the first favourite is not sent. Only a newly picked one is.
    fn start(&mut self, cx: &mut Context<'_>) {
        if cx.rules().gossip().is_some() {
            self.news(cx);
        }
    }

    fn news(&mut self, cx: &mut Context<'_>) {
        let me = cx.me.id();
        cx.rule(NO_RULE, "has news").concerns(me);
        self.make_hot(cx.own_rumor(), cx);
    }

    fn round(&mut self, cx: &mut Context<'_>) {
        self.apply_feedback(cx);
        start_anti_entropy(cx);
        let direction = cx.word(DIRECTION);
        let fanout = cx.number(FANOUT);
        // A node that only pushes and has nothing hot needs no partner.
        if direction == PUSH && self.hot.is_empty() {
            return;
        }
        // The usual fanout needs no list.
        let (one, several) = match fanout {
            1 => (cx.partner(), Vec::new()),
            _ => (None, cx.partners(fanout)),
        };
        for &partner in one.iter().chain(&several) {
            if direction != PULL {
                self.tell(partner, cx);
            }
            if direction != PUSH {
                cx.sending_rule(rule::SPREAD, "asks {to} for news")
                    .send(partner, Packet::Request(PULL_REQUEST, "GET /rumors"));
            }
        }
    }

    fn is_idle(&self, choice: &ProtocolConfig) -> bool {
        let (direction, _) = choice.option(Layer::Dissemination, DIRECTION);
        let (_, anti_entropy_interval) = choice.option(Layer::Dissemination, ANTI_ENTROPY_INTERVAL);
        self.hot.is_empty() && direction == PUSH && anti_entropy_interval == 0
    }

    fn receive(&mut self, from: Option<NodeId>, packet: &Packet, cx: &mut Context<'_>) {
        match (packet, from) {
            (Packet::Rumor(_, message), _) => self.receive_rumor(message, from, cx),
            (Packet::Rumors(_, all), _) => {
                for message in all.iter() {
                    self.store_rumor(message, cx);
                }
            }
            (Packet::Request(PULL_REQUEST, _), Some(from)) => self.tell(from, cx),
            (Packet::Versions(COMPARE, theirs), Some(from)) => {
                let newer = cx.newer_than(theirs);
                let lacking = cx.lacking(theirs);
                if !newer.is_empty() {
                    cx.send(from, Packet::Rumors(TABLE, newer.into()));
                }
                if !lacking.is_empty() {
                    cx.send(from, Packet::Versions(WANT, lacking));
                }
            }
            (Packet::Versions(WANT, theirs), Some(from)) => {
                let wanted = |rumor: &Message| theirs.iter().any(|(id, _)| *id == rumor.origin);
                let wanted: Vec<Message> = cx.all_it_had().into_iter().filter(wanted).collect();
                cx.send(from, Packet::Rumors(TABLE, wanted.into()));
            }
            (Packet::Versions(kind, about), _) => {
                for hot in &mut self.hot {
                    if about.contains(&(hot.message.origin, hot.message.version)) {
                        hot.was_news |= *kind == FEEDBACK_NEW;
                        hot.was_known |= *kind == FEEDBACK_KNOWN;
                    }
                }
            }
            _ => {}
        }
    }

    fn has_news(&self) -> bool {
        !self.hot.is_empty()
    }

    fn mark(&self, about: NodeId, now: Circumstances<'_>) -> Option<Mark> {
        let (stop, of) = now.config.option(Layer::Dissemination, STOP);
        let hot = self.sendable().find(|hot| hot.message.origin == about);
        let used = match (hot, stop) {
            (None, _) => of,
            (Some(hot), COUNTER) => hot.unnecessary_contacts,
            (Some(hot), HEARD) => hot.heard,
            (Some(_), _) => return None,
        };
        let left = of.saturating_sub(used);
        Some(Mark::Tries { left, of })
    }

    fn facts(&self, _: &NodeState) -> Vec<(&'static str, String)> {
        let count = match self.sendable().count() {
            0 => "nothing".to_owned(),
            count => counted(count as u64, "rumor"),
        };
        vec![("still tells", count)]
    }

    fn heap_bytes(&self) -> usize {
        size_of_val(&*self.hot)
    }
}

impl Reach for State {
    fn random_calls(&self, config: &ProtocolConfig) -> Option<GossipDirection> {
        /// The counter from which on nodes keep their interest until all have heard.
        const FULL_COVERAGE_COUNTER: u32 = 20;

        let options = [DIRECTION, STOP, FANOUT, ANTI_ENTROPY_INTERVAL]
            .map(|option| config.option(Layer::Dissemination, option));
        let [
            (direction, _),
            (COUNTER, FULL_COVERAGE_COUNTER..),
            (_, 1),
            (_, 0),
        ] = options
        else {
            return None;
        };

        Some(match direction {
            PUSH => GossipDirection::Push,
            PULL => GossipDirection::Pull,
            _ => GossipDirection::PushPull,
        })
    }

    fn routes(&self, config: &ProtocolConfig) -> Routes {
        let (direction, _) = config.option(Layer::Dissemination, DIRECTION);
        let (_, anti_entropy_interval) = config.option(Layer::Dissemination, ANTI_ENTROPY_INTERVAL);
        Routes {
            pushes: direction != PULL,
            offers: anti_entropy_interval > 0,
            answers: direction != PUSH || anti_entropy_interval > 0,
            resends_after_restart: false,
        }
    }

    fn retransmission(&self, origin: NodeId, at: Circumstances<'_>) -> Retransmission {
        if self.sendable().any(|hot| hot.message.origin == origin) {
            return Retransmission::By(self.routes(at.config));
        }

        let (_, anti_entropy_interval) = at
            .config
            .option(Layer::Dissemination, ANTI_ENTROPY_INTERVAL);
        Retransmission::only_if(anti_entropy_interval > 0, Routes::COMPARE)
    }
}

fn rule_for_options(number: u8, options: Options<'_>) -> Option<&'static str> {
    let is_blind = options.word(FEEDBACK) == BLIND;
    let has_several = options.number(FANOUT) > 1;
    Some(
        match (number, options.word(DIRECTION), options.word(STOP)) {
            (1, PUSH, _) if has_several => {
                "Each round, tell your news to several others at random."
            }
            (1, PUSH, _) => return None,
            (1, PULL, _) if has_several => {
                "Each round, ask several others for news. When asked, tell yours."
            }
            (1, PULL, _) => "Each round, ask someone at random for news. When asked, tell yours.",
            (1, ..) if has_several => {
                "Each round, tell several others your news, and ask for theirs."
            }
            (1, ..) => "Each round, tell someone at random your news, and ask for theirs.",
            (2, ..) if is_blind => "Was it news to you? Start telling it too.",
            (3, ..) if is_blind => {
                "Did you know it already? Say nothing: the teller never finds out."
            }
            (4, _, HEARD) => "Once you have heard it often enough, stop telling it.",
            (4, _, COUNTER) if is_blind => {
                "After a set number of tries, useful or not, stop telling it."
            }
            (4, _, COUNTER) if options.number(STOP) == 1 => {
                "After one try that brought nothing new, stop telling it."
            }
            (4, _, COUNTER) => return None,
            (4, ..) if is_blind => {
                "After each try, useful or not, a random draw may make you stop."
            }
            (4, ..) => "After each try that brought nothing new, a random draw may make you stop.",
            (5, ..) if options.number(ANTI_ENTROPY_INTERVAL) > 0 => {
                "Now and then, compare all you know with someone, and fill the gaps."
            }
            _ => return None,
        },
    )
}

impl State {
    /// Returns the rumors that the node will send. One whose TTL is spent stays hot, but is never sent.
    fn sendable(&self) -> impl Iterator<Item = &Hot> {
        self.hot.iter().filter(|hot| hot.message.ttl > 0)
    }

    fn make_hot(&mut self, message: Message, cx: &Context<'_>) {
        let hot = Hot {
            message,
            since: cx.now,
            sent: 0,
            heard: 1,
            unnecessary_contacts: 0,
            was_news: false,
            was_known: false,
        };
        let origin = |hot: &Hot| hot.message.origin;
        match self.hot.binary_search_by_key(&message.origin, origin) {
            Ok(at) => self.hot[at] = hot,
            // Experiments have a single rumor, and `insert` would make room for four.
            Err(_) if self.hot.capacity() == 0 => self.hot = vec![hot],
            Err(at) => self.hot.insert(at, hot),
        }
    }

    /// Stores a rumor, and makes it hot if it is news.
    fn store_rumor(&mut self, message: &Message, cx: &mut Context<'_>) -> Verdict {
        let verdict = cx.learn(message);
        match verdict {
            Verdict::New { .. } => {
                let sent = Message {
                    ttl: message.ttl.saturating_sub(1),
                    ..*message
                };
                self.make_hot(sent, cx);
            }
            // The node's new version is news again.
            Verdict::Forged { .. } => self.news(cx),
            Verdict::Stale { .. } | Verdict::Duplicate => {
                let is_same_rumor = |hot: &&mut Hot| {
                    (hot.message.origin, hot.message.version) == (message.origin, message.version)
                };
                if let Some(hot) = self.hot.iter_mut().find(is_same_rumor) {
                    hot.heard += 1;
                }
            }
        }
        verdict
    }

    fn receive_rumor(&mut self, message: &Message, from: Option<NodeId>, cx: &mut Context<'_>) {
        let had = cx.had(message.origin).map(|row| row.version);
        let verdict = self.store_rumor(message, cx);
        let was_news = match cx.word(TIES) {
            FROM_START => had.is_none_or(|had| had < message.version),
            _ => matches!(verdict, Verdict::New { .. }),
        };
        if let (Some(from), WITH_FEEDBACK) = (from, cx.word(FEEDBACK)) {
            let kind = if was_news {
                cx.sending_rule(rule::BECOME_INFECTIVE, "tells {to} that {book} is news");
                FEEDBACK_NEW
            } else {
                cx.sending_rule(rule::ALREADY_KNOWN, "tells {to} that {book} is old news");
                FEEDBACK_KNOWN
            };
            let about = [(message.origin, message.version)];
            cx.send(from, Packet::Versions(kind, about.into()));
        } else if matches!(verdict, Verdict::New { .. }) {
            cx.rule(rule::BECOME_INFECTIVE, "learns of {book}");
        } else {
            cx.rule(rule::ALREADY_KNOWN, "knew it, and says nothing");
        }
    }

    /// Sends all hot rumors. In synchronous rounds those that became hot in the current round wait for the next.
    fn tell(&mut self, to: NodeId, cx: &mut Context<'_>) {
        let began = cx.round_began();
        let is_blind = cx.word(FEEDBACK) == BLIND;
        self.hot.retain_mut(|hot| {
            if began.is_some_and(|began| hot.since >= began) {
                return true;
            }
            let message = hot.message;
            let me = cx.me.id();
            cx.sending_rule(rule::SPREAD, "tells {to} about {book}")
                .continues(message.origin);
            if hot.sent == 0 && message.origin == me {
                let to = [to].into();
                cx.report(Report::Gossiped { message, to });
            }
            let hops = cx.me.row(message.origin).map_or(0, |row| row.hops);
            cx.tell(&[to], message, hops + 1);
            hot.sent += 1;
            hot.unnecessary_contacts += u32::from(is_blind);
            !is_blind || stays_hot(hot, hot.sent, cx)
        });
    }

    /// Updates the interest in each rumor according to the feedback since the last round.
    fn apply_feedback(&mut self, cx: &mut Context<'_>) {
        let counts_hearing = cx.word(STOP) == HEARD;
        self.hot.retain_mut(|hot| {
            if counts_hearing {
                return stays_hot(hot, hot.sent, cx);
            }
            let was_news = hot.was_news;
            let was_known = hot.was_known;
            hot.was_news = false;
            hot.was_known = false;
            if was_news {
                if cx.word(RESET) == RESETS {
                    hot.unnecessary_contacts = 0;
                }
                return true;
            }
            hot.unnecessary_contacts += u32::from(was_known);
            !was_known || stays_hot(hot, hot.sent, cx)
        });
    }
}

/// Starts a comparison of everything the node knows with another node, if its turn has come. Nodes take turns, so that they do
/// not all compare in the same round.
fn start_anti_entropy(cx: &mut Context<'_>) {
    let me = cx.me.id();
    let nth = cx.me.rounds();
    let every = cx.number(ANTI_ENTROPY_INTERVAL);
    if every == 0 || !(nth + u64::from(me.0)).is_multiple_of(every.into()) {
        return;
    }
    let known = cx.all_it_had();
    let versions = known.iter().map(|rumor| (rumor.origin, rumor.version));
    let packet = Packet::Versions(COMPARE, versions.collect());
    cx.sending_rule(rule::ANTI_ENTROPY, "compares versions with {to}");
    for partner in cx.some_others(1, cx.round_key(BACKUP)) {
        cx.send(partner, packet.clone());
    }
}

/// Returns whether the node keeps its interest in a rumor after a contact without effect.
fn stays_hot(hot: &Hot, nth: u32, cx: &mut Context<'_>) -> bool {
    let stays_hot = match cx.word(STOP) {
        COUNTER => hot.unnecessary_contacts < cx.number(STOP),
        HEARD => hot.heard < cx.number(STOP),
        _ => {
            let sides = cx.number(STOP);
            let key = DrawKey {
                draw: nth,
                ..DrawKey::about(COIN, &hot.message)
            };
            cx.draw(key, sides) != 0
        }
    };
    if !stays_hot {
        cx.rule(rule::LOSE_INTEREST, "loses interest")
            .continues(hot.message.origin);
        cx.report(Report::Stopped(hot.message));
    }
    stays_hot
}
