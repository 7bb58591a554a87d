//! Why a protocol's numbers are there: the danger that each guards against, and its price. *What if* stages both, and measures them.

use super::settings::SettingId;

/// The reason for one number.
#[derive(Debug, PartialEq)]
pub(crate) struct Safeguard {
    pub number: Number,
    /// Its words after "What if".
    pub subject: &'static str,
    /// A value on its own, for 0, for 1 and for any other. `{}` stands for the value.
    pub named: [&'static str; 3],
    /// One sentence.
    pub reason: &'static str,
    /// A value that shows the danger, and one that shows the price. A test compares them, and the question begins with one of them.
    pub compared: [u64; 2],
    pub danger: Condition,
    pub harm: Quantity,
    pub price: Price,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Number {
    /// The length of a round, in microseconds.
    Round,
    Ttl,
    /// The option with this word, whose number stands in or under the rules.
    InRules(&'static str),
    /// Another option, and the values that are worth asking about.
    Other(&'static str, &'static [u32]),
    /// The option that has this word among its choices. The value is the index of a choice.
    Choice(&'static str),
    /// The switch of a rule: 0 is off, and 1 is on.
    Switch(SettingId),
}

/// What happens to a room that is calm at first.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Condition {
    /// The end of a sentence: "when one message in ten is lost".
    pub words: &'static str,
    /// The nodes have the ports from 8001 on. `{half}` stands for the later half of them.
    pub commands: &'static str,
    /// The fewest nodes among which it shows anything.
    pub nodes_min: usize,
    /// The rounds within which its harm shows, if that takes less than a usual measurement.
    pub rounds_max: Option<u64>,
}

/// What is counted in the runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Quantity {
    /// The runs in which copies multiply without end.
    Storm,
    /// The runs in which a living node is declared dead.
    FalseVerdict,
    /// The runs in which a dead node is listed as alive again.
    Comeback,
    /// The runs in which not all get there: somebody is left out, or the room falls apart.
    Shortfall,
    /// The nodes that a book leaves out.
    LeftOut,
    /// The time until all have heard, agree or have noticed.
    Time,
    Messages,
    Bytes,
    /// The messages that carry the book.
    Copies,
    /// The other nodes that a node keeps in its lists.
    Entries,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Price {
    /// It shows under the same condition as the danger.
    Of(Quantity),
    Under(Condition, Quantity),
    /// The simulation shows none. The sentence says why.
    Unseen(&'static str),
}

impl Condition {
    pub(super) const fn new(words: &'static str, commands: &'static str) -> Self {
        Self {
            words,
            commands,
            nodes_min: 4,
            rounds_max: None,
        }
    }

    pub(super) const fn among(self, nodes_min: usize) -> Self {
        Self { nodes_min, ..self }
    }

    pub(super) const fn within(self, rounds: u64) -> Self {
        Self {
            rounds_max: Some(rounds),
            ..self
        }
    }
}

pub(super) const CALM: Condition = Condition::new("in a calm room", "run 15 rounds");
pub(super) const BOOK: Condition =
    Condition::new("in a calm room", "run 12 rounds; book 8001 Gossip");
pub(super) const ALL_BOOKS: Condition = Condition::new(
    "when everybody picks a new book",
    "run 20 rounds; book all Gossip",
);
pub(super) const CRASH: Condition =
    Condition::new("when a node crashes", "run 10 rounds; kill 8002");
pub(super) const HALF_CRASH: Condition =
    Condition::new("when half the nodes crash", "run 15 rounds; kill {half}");

impl Safeguard {
    /// The round of a protocol whose news moves only in rounds, and that talks in each of them.
    pub(crate) const ROUND: Self = Self {
        number: Number::Round,
        subject: "a round",
        named: ["no rounds", "rounds of {}", "rounds of {}"],
        reason: "News waits for the next round, so short rounds spread it sooner.",
        compared: [10_000_000, 3_000_000],
        danger: BOOK,
        harm: Quantity::Time,
        price: Price::Of(Quantity::Messages),
    };

    pub(super) const ROUND_OF_RUMORS: Self = Self {
        price: Price::Unseen(
            "A book takes about as many messages with any round. Shorter rounds only send them sooner.",
        ),
        ..Self::ROUND
    };

    pub(super) const ROUND_OF_AVERAGE: Self = Self {
        reason: "Each round brings the guesses closer together.",
        danger: Condition::new("in a calm room", ""),
        ..Self::ROUND
    };

    pub(super) const ROUND_OF_DETECTOR: Self = Self {
        reason: "A silence is counted in rounds, so short rounds notice a crash sooner.",
        danger: CRASH,
        ..Self::ROUND
    };

    /// The time that a suspect has to object.
    pub(super) const SUSPICION: Self = Self {
        number: Number::InRules("suspicion"),
        subject: "the suspicion in rounds",
        named: [
            "a suspicion of {} rounds",
            "a suspicion of {} round",
            "a suspicion of {} rounds",
        ],
        reason: "A node that has only paused needs time to object.",
        compared: [1, 6],
        danger: Condition::new(
            "when a node pauses for 3 rounds",
            "run 10 rounds; freeze 8002; run 3 rounds; thaw 8002",
        ),
        harm: Quantity::FalseVerdict,
        price: Price::Under(CRASH, Quantity::Time),
    };

    /// The most bytes of a message.
    pub(super) const BUDGET: Self = Self {
        number: Number::InRules("budget"),
        subject: "the size of a message in bytes",
        named: ["{} bytes"; 3],
        reason: "A larger message has room for more news at once.",
        compared: [200, 1_400],
        danger: ALL_BOOKS,
        harm: Quantity::Time,
        price: Price::Unseen(
            "A real network splits a datagram of more than about 1,400 bytes, and loses it more often. This one does not.",
        ),
    };

    pub(super) const ROUND_OF_OVERLAY: Self = Self {
        reason: "A node finds a dead peer only when it calls it.",
        danger: CRASH,
        ..Self::ROUND
    };
}

impl Quantity {
    /// The harms that a run either has or has not, the worst first.
    pub(crate) const HARMS: [Self; 4] = [
        Self::Storm,
        Self::FalseVerdict,
        Self::Comeback,
        Self::Shortfall,
    ];

    pub(crate) fn is_harm(self) -> bool {
        Self::HARMS.contains(&self)
    }
}
