//! The settings that apply to all nodes of a run, defined in one table.
//!
//! To add a setting, add a row to [`SETTINGS`]. The command language and the page read, write, complete and explain it
//! from there. Nodes read its value from [`Settings`].

use std::ops::Index;

use crate::base::text::joined;
use crate::base::time::{SimTime, Span};

/// A setting for all nodes, changed with `set NAME VALUE`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SettingInfo {
    /// The name in the command language.
    pub name: &'static str,
    /// The valid values.
    pub values: Values,
    /// The default value.
    pub usual: u64,
    /// A description of the setting.
    pub what: &'static str,
    /// The effect of setting it to a value, by the value's text. An empty text matches all values that are not listed
    /// before it, and `{}` stands for the value.
    pub does: &'static [(&'static str, &'static str)],
    /// The effects of too low and too high values, or of the words that are not the default.
    pub extremes: &'static str,
    /// Whether a message keeps the value with which it was sent, so that a change does not affect messages in flight.
    pub is_carried: bool,
    /// Whether it is always listed with a run's settings. Others are listed only if they differ from the default.
    pub is_basic: bool,
}

/// The valid values of a setting, each represented by a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Values {
    /// A whole number.
    Count {
        /// The meaning of the number, for errors.
        asks: &'static str,
        /// The minimum.
        min: u64,
        /// The maximum.
        max: u64,
    },
    /// A period in microseconds, or `off`, represented by 0.
    Every {
        /// The shortest period.
        min: Span,
        /// The longest period.
        max: Span,
    },
    /// One of these words, represented by its index.
    Words(&'static [&'static str]),
}

const EVERY: Values = Values::Every {
    min: Span::from_millis(1),
    max: Span::from_secs(3_600),
};

/// What the [`SWITCHES`] have in common.
const SWITCH: SettingInfo = SettingInfo {
    name: "",
    values: Values::Words(&["on", "off"]),
    usual: 0,
    what: "",
    does: &[],
    extremes: "",
    is_carried: false,
    is_basic: false,
};

/// All settings, in the order in which people need them.
pub(crate) const SETTINGS: &[SettingInfo] = &[
    SettingInfo {
        name: "ttl",
        values: Values::Count {
            asks: "how many links a message may cross",
            min: 1,
            max: 255,
        },
        // Enough for a few hundred well-mixed nodes.
        usual: 8,
        what: "how many links a message may cross",
        does: &[
            ("1", "lets new messages cross 1 link"),
            ("", "lets new messages cross {} links"),
        ],
        extremes: "If it is too low, news does not reach the far side. A high value is harmless while duplicates are \
            recognised, and causes a storm when they are not.",
        is_carried: true,
        is_basic: true,
    },
    SettingInfo {
        name: "gossip",
        values: EVERY,
        // Slow enough for a person to follow one wave at a time on the page.
        usual: 2_000_000,
        what: "how often nodes tell their peers their favourite",
        does: &[
            ("off", "stops nodes from gossiping by themselves"),
            ("", "makes every node gossip every {}"),
        ],
        extremes: "If it is too short, most messages are repeats. If it is too long, nodes have old news.",
        is_carried: false,
        is_basic: true,
    },
    SettingInfo {
        name: "repick",
        values: EVERY,
        usual: 0,
        what: "how often nodes pick a new favourite",
        does: &[
            ("off", "lets nodes keep their favourites"),
            ("", "makes every node pick a new favourite every {}"),
        ],
        extremes: "If it is as short as the time that news takes to arrive, nobody is ever up to date. \
            If it is very long, there is soon no news.",
        is_carried: false,
        is_basic: true,
    },
    SettingInfo {
        name: "cache",
        values: Values::Count {
            asks: "how many messages to remember",
            min: 1,
            max: CACHE_MAX,
        },
        usual: 1_000,
        what: "how many messages a node remembers having seen",
        does: &[
            ("1", "makes nodes remember only the last message they saw"),
            ("", "makes nodes remember the last {} messages they saw"),
        ],
        extremes: "If it is too low, a late copy is taken for news and forwarded again. A high value only costs memory.",
        is_carried: false,
        is_basic: true,
    },
    SettingInfo {
        name: "forget",
        values: EVERY,
        usual: 0,
        what: "after how long a node forgets that it has seen a message",
        does: &[
            (
                "off",
                "lets nodes remember seen messages until their cache is full",
            ),
            (
                "",
                "lets nodes forget after {} that they have seen a message",
            ),
        ],
        extremes: "If it is shorter than the longest way of a message, late copies are taken for news, and the room is \
            flooded again. If it is very long, only the size of the cache limits what is remembered.",
        is_carried: false,
        is_basic: false,
    },
    SettingInfo {
        name: "refute",
        values: Values::Words(&["on", "off"]),
        usual: 0,
        what: "whether a node corrects wrong news about itself with a newer version",
        does: &[
            (
                "on",
                "lets nodes correct wrong news about themselves with a newer version",
            ),
            ("off", "lets nodes ignore wrong news about themselves"),
        ],
        extremes: "If it is off, one wrong message about a node can block all its later news forever.",
        is_carried: false,
        is_basic: false,
    },
    // Peers added by a person and newcomers that ask for peers may exceed it.
    SettingInfo {
        name: "peers",
        values: Values::Count {
            asks: "how many peers to make",
            min: 0,
            max: 1_000,
        },
        usual: 8,
        what: "up to how many peers a node adds from the news it hears",
        does: &[
            (
                "0",
                "stops nodes from adding the nodes they hear of to their peers",
            ),
            (
                "",
                "lets nodes add the nodes they hear of to their peers, up to {}",
            ),
        ],
        extremes: "At 0 the topology stays as it was created. If it is too high, everybody knows everybody, and every \
            rumor crosses every link.",
        is_carried: false,
        is_basic: true,
    },
    SettingInfo {
        name: "rounds",
        values: Values::Words(&["staggered", "synchronous", "poisson"]),
        usual: 0,
        what: "how rounds are timed: each node at its own time, all at once, or at random",
        does: &[
            (
                "staggered",
                "gives every node a time of its own for its rounds",
            ),
            ("synchronous", "starts the rounds of all nodes at once"),
            // The asynchronous time model of [Boyd2006].
            ("poisson", "starts the rounds of each node at random times"),
        ],
        extremes: "If they are synchronous, all nodes send before any has received, and the network carries everything \
            at once. At random times, some nodes send several times before others send once.",
        is_carried: false,
        is_basic: false,
    },
    SettingInfo {
        name: "retry-join",
        values: Values::Words(&["off", "on"]),
        usual: 1,
        what: "whether a newcomer asks its introducer again until it has an answer",
        does: &[
            ("off", "lets a newcomer ask its introducer only once"),
            (
                "on",
                "lets a newcomer ask its introducer in each round, until it has an answer",
            ),
        ],
        extremes: "If it is off, one lost message can keep a newcomer out forever. If it is on, a newcomer keeps asking \
                   even a dead introducer.",
        is_carried: false,
        is_basic: false,
    },
    SettingInfo {
        name: "forward",
        what: "whether flooding passes on the messages of other nodes",
        does: &[
            ("on", "lets flooding pass on what a node hears"),
            ("off", "stops flooding from passing on what a node hears"),
        ],
        extremes: "If it is off, a book reaches only the peers of its origin.",
        ..SWITCH
    },
    SettingInfo {
        name: "dedup",
        what: "whether flooding ignores a message whose UUID a node has seen before",
        does: &[
            (
                "on",
                "lets flooding ignore a message whose UUID a node has seen",
            ),
            (
                "off",
                "lets flooding treat every copy as new, whatever its UUID",
            ),
        ],
        extremes: "If it is off, copies multiply in every loop until their TTL runs out.",
        ..SWITCH
    },
    SettingInfo {
        name: "expire",
        what: "whether flooding counts the TTL down, and stops a message at 0",
        does: &[
            ("on", "lets flooding stop a message whose TTL is used up"),
            ("off", "lets flooding ignore the TTL"),
        ],
        extremes: "If it is off, a flood ends because nodes ignore duplicates. With dedup off too, it may never end.",
        ..SWITCH
    },
    SettingInfo {
        name: "versions",
        what: "whether flooding keeps the book with the higher version",
        does: &[
            ("on", "lets flooding keep the book with the higher version"),
            ("off", "lets flooding keep whichever book arrives last"),
        ],
        extremes: "If it is off, a late message brings an old book back, until the origin's next round.",
        ..SWITCH
    },
];

impl SettingInfo {
    /// Returns the text of a value in a command.
    pub(crate) fn write(&self, value: u64) -> String {
        match self.values {
            Values::Count { .. } => value.to_string(),
            Values::Every { .. } => every(value).map_or("off".to_owned(), |span| span.to_string()),
            Values::Words(words) => {
                let word = usize::try_from(value).ok().and_then(|at| words.get(at));
                word.map_or_else(|| value.to_string(), |word| (*word).to_owned())
            }
        }
    }

    /// Returns the effect of setting it to a value: "lets new messages cross 4 links".
    pub(crate) fn meaning(&self, value: u64) -> String {
        let written = self.write(value);
        let mut meanings = self.does.iter();
        let meaning = meanings.find(|(of, _)| of.is_empty() || *of == written);
        meaning.map_or_else(String::new, |(_, does)| does.replace("{}", &written))
    }
}

impl Values {
    /// Returns a description of the valid values: "1 to 255", "TIME or off".
    pub(crate) fn said(&self) -> String {
        match self {
            Self::Count { min, max, .. } => format!("{min} to {max}"),
            Self::Every { .. } => "TIME or off".to_owned(),
            Self::Words(words) => one_of(words),
        }
    }

    /// Returns the values that are words.
    pub(crate) fn words(&self) -> &'static [&'static str] {
        match self {
            Self::Count { .. } => &[],
            Self::Every { .. } => &["off"],
            Self::Words(words) => words,
        }
    }
}

/// Returns a list of alternatives: "ring, line or star".
pub(crate) fn one_of(words: &[&str]) -> String {
    joined(words, "or")
}

/// The most message IDs that a node remembers. Its cache numbers them with 16 bits.
const CACHE_MAX: u64 = 60_000;

/// Returns the number that represents a period: 0 for never.
pub(crate) fn period(every: Option<Span>) -> u64 {
    every.map_or(0, Span::as_micros)
}

fn every(period: u64) -> Option<Span> {
    (period > 0).then(|| Span::from_micros(period))
}

/// A setting, identified by the index of its row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SettingId(usize);

/// The setting `ttl`.
pub(crate) const TTL: SettingId = SettingId::of("ttl");
/// The setting `gossip`.
pub(crate) const GOSSIP: SettingId = SettingId::of("gossip");
/// The setting `repick`.
pub(crate) const REPICK: SettingId = SettingId::of("repick");
/// The setting `cache`.
pub(crate) const CACHE: SettingId = SettingId::of("cache");
/// The setting `peers`.
pub(crate) const PEERS: SettingId = SettingId::of("peers");
/// The setting `rounds`.
pub(crate) const ROUNDS: SettingId = SettingId::of("rounds");

/// The setting `forget`.
pub(crate) const FORGET: SettingId = SettingId::of("forget");
/// The setting `refute`.
pub(crate) const REFUTE: SettingId = SettingId::of("refute");
/// The setting `retry-join`.
pub(crate) const RETRY_JOIN: SettingId = SettingId::of("retry-join");

pub(crate) const FORWARD: SettingId = SettingId::of("forward");
pub(crate) const DEDUP: SettingId = SettingId::of("dedup");
pub(crate) const EXPIRE: SettingId = SettingId::of("expire");
pub(crate) const VERSIONS: SettingId = SettingId::of("versions");
/// The settings that each switch one rule of built-in flooding. No other protocol reads them.
pub(crate) const SWITCHES: [SettingId; 4] = [FORWARD, DEDUP, EXPIRE, VERSIONS];

/// The timing of rounds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Rounds {
    /// Each node has its own offset in the period.
    Staggered,
    /// All nodes begin a round at the same time.
    Synchronous,
    /// The time until a node's next round is exponentially distributed, with the period as its mean.
    Poisson,
}

impl SettingId {
    /// Returns the setting with that name, for constants. An unknown name is a compile error.
    const fn of(name: &str) -> Self {
        let mut row = 0;
        while !is_same(SETTINGS[row].name, name) {
            row += 1;
        }
        Self(row)
    }

    /// Returns the setting with that name; `None` if there is none.
    pub(crate) fn named(name: &str) -> Option<Self> {
        SETTINGS
            .iter()
            .position(|setting| setting.name == name)
            .map(Self)
    }

    /// Returns the setting that people mean by its name, or by a word for its subject.
    pub(crate) fn meant_by(word: &str) -> Option<Self> {
        match word {
            "uuid" | "uuids" | "seen" | "dedupe" | "deduplication" => Some(DEDUP),
            "version" | "versioning" => Some(VERSIONS),
            "forwarding" | "relay" => Some(FORWARD),
            "hops" => Some(TTL),
            _ => Self::named(word),
        }
    }

    /// Returns its name, such as `ttl`.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.info().name
    }

    /// Returns its row in the table.
    pub(crate) fn info(self) -> &'static SettingInfo {
        &SETTINGS[self.0]
    }
}

/// Returns whether two names are equal, because `==` for texts is not `const`.
const fn is_same(a: &str, b: &str) -> bool {
    let a = a.as_bytes();
    let b = b.as_bytes();
    let mut at = 0;
    while at < a.len() && at < b.len() && a[at] == b[at] {
        at += 1;
    }
    at == a.len() && at == b.len()
}

/// The values of all settings of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Settings {
    values: [u64; SETTINGS.len()],
    /// Whether the round length was set explicitly, and so does not depend on the protocol.
    is_round_set: bool,
    /// Whether the command `gossip` has given a round.
    has_rounds_by_hand: bool,
    /// Whether `dedup` has ever been off. The count of all messages does not forget that.
    pub(crate) has_lacked_dedup: bool,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            values: std::array::from_fn(|row| SETTINGS[row].usual),
            is_round_set: false,
            has_rounds_by_hand: false,
            has_lacked_dedup: false,
        }
    }
}

impl Index<SettingId> for Settings {
    type Output = u64;

    #[inline]
    fn index(&self, setting: SettingId) -> &u64 {
        &self.values[setting.0]
    }
}

impl Settings {
    /// Changes the value of a setting.
    pub(crate) fn set(&mut self, setting: SettingId, value: u64) {
        self.values[setting.0] = value;
        self.is_round_set |= setting == GOSSIP;
        self.has_lacked_dedup |= !self.is_on(DEDUP);
    }

    /// Returns whether one of the [`SWITCHES`] is on.
    #[inline(always)]
    pub(crate) fn is_on(&self, switch: SettingId) -> bool {
        self[switch] == 0
    }

    pub(crate) fn note_round_by_hand(&mut self) {
        self.has_rounds_by_hand = true;
    }

    /// Returns the length of a round for timeouts; `None` in a room without rounds. With gossip off, rounds by hand count as a second.
    pub(crate) fn timeout_round(&self) -> Option<Span> {
        self.gossip()
            .or(self.has_rounds_by_hand.then_some(Span::from_secs(1)))
    }

    /// Sets the round length to that of the protocols, or else to the default, unless it was set explicitly. Returns
    /// whether it changed.
    pub(crate) fn take_round(&mut self, of_protocols: Option<Span>) -> bool {
        let round = of_protocols.map_or(GOSSIP.info().usual, Span::as_micros);
        let is_other = !self.is_round_set && self[GOSSIP] != round;
        if is_other {
            self.values[GOSSIP.0] = round;
        }
        is_other
    }

    /// Returns the names and values of the listed settings as text.
    pub(crate) fn listed(&self) -> Vec<(&'static str, String)> {
        self.listed_with(None)
    }

    /// Like [`listed`](Self::listed), with one more setting even if it has its default.
    pub(crate) fn listed_with(&self, named: Option<SettingId>) -> Vec<(&'static str, String)> {
        let named = named.map(|id| id.info().name);
        let all = SETTINGS.iter().zip(self.values);
        let listed = all.filter(|(setting, value)| {
            setting.is_basic || *value != setting.usual || named == Some(setting.name)
        });
        listed
            .map(|(setting, value)| (setting.name, setting.write(value)))
            .collect()
    }

    /// Returns the number of links that a message may cross.
    #[inline]
    pub(crate) fn ttl(&self) -> u8 {
        u8::try_from(self[TTL]).unwrap_or(u8::MAX)
    }

    /// Returns the round length, which is the period of gossip; `None`: there are no rounds.
    #[inline]
    pub(crate) fn gossip(&self) -> Option<Span> {
        every(self[GOSSIP])
    }

    /// Returns the timing of rounds.
    #[inline]
    pub(crate) fn rounds(&self) -> Rounds {
        match self[ROUNDS] {
            0 => Rounds::Staggered,
            1 => Rounds::Synchronous,
            _ => Rounds::Poisson,
        }
    }

    /// Returns the start of the current round if rounds are synchronous.
    #[inline]
    pub(crate) fn round_began(&self, now: SimTime) -> Option<SimTime> {
        if self[ROUNDS] != 1 {
            return None;
        }
        let period = self.gossip()?.as_micros();
        let begun = now.as_micros() / period;
        Some(SimTime::from_micros(begun * period))
    }

    /// Returns the time until the next round if rounds are synchronous.
    #[inline]
    pub(crate) fn until_next_round(&self, now: SimTime) -> Option<Span> {
        let passed = now.since(self.round_began(now)?).as_micros();
        Some(Span::from_micros(self.gossip()?.as_micros() - passed))
    }

    /// Returns the period after which a node picks a new favourite; `None`: never.
    #[inline]
    pub(crate) fn repick(&self) -> Option<Span> {
        every(self[REPICK])
    }

    /// Returns the size of a node's cache of seen messages.
    #[inline]
    pub(crate) fn cache(&self) -> u32 {
        u32::try_from(self[CACHE]).unwrap_or(u32::MAX)
    }

    /// Returns the time after which a node forgets that it has seen a message; `None`: never.
    #[inline]
    pub(crate) fn forget(&self) -> Option<Span> {
        every(self[FORGET])
    }

    /// Returns whether a node refutes wrong messages about its own favourite.
    #[inline]
    pub(crate) fn refutes(&self) -> bool {
        self[REFUTE] == 0
    }

    /// Returns whether a newcomer repeats its request to join until it has an answer.
    pub(crate) fn retries_join(&self) -> bool {
        self[RETRY_JOIN] == 1
    }

    /// Returns the number of peers up to which a node adds the nodes that it hears of.
    #[inline]
    pub(crate) fn peers(&self) -> usize {
        usize::try_from(self[PEERS]).unwrap_or(usize::MAX)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::parse::grammar::help;
    use crate::command::{Command, Setting, Statement, complete, parse, parse_recorded};
    use crate::node::PEERS_MAX;

    impl SettingId {
        /// Returns all settings, in the order of the table.
        pub(crate) fn all() -> impl Iterator<Item = Self> {
            (0..SETTINGS.len()).map(Self)
        }
    }

    /// Returns the minimum, the default and the maximum, or every word.
    fn some_values(setting: &SettingInfo) -> Vec<u64> {
        match setting.values {
            Values::Count { min, max, .. } => vec![min, setting.usual, max],
            Values::Every { min, max } => vec![0, min.as_micros(), setting.usual, max.as_micros()],
            Values::Words(words) => (0..words.len() as u64).collect(),
        }
    }

    #[test]
    fn every_setting_is_parsed_written_explained_and_completed() {
        let help = help(Some("set")).expect("a command");
        for id in SettingId::all() {
            let setting = id.info();
            for value in some_values(setting) {
                let command = Command::Set(Setting::Number(id, value));
                let line = command.to_string();
                for read in [parse(&line), parse_recorded(&line)] {
                    let read = read.unwrap_or_else(|why| panic!("{line}: {why}"));
                    let read = read.expect("no comment");
                    assert_eq!(read.line.statement, Statement::Do(command.clone()));
                    assert_eq!(read.notes, [""; 0]);
                }
                assert!(!command.meaning().is_empty(), "{line} means nothing");
                assert!(!command.meaning().contains("{}"), "{line}");
            }
            let explained = format!(
                "set {} ({})\n    {}",
                setting.name,
                setting.values.said(),
                setting.what
            );
            assert!(help.contains(&explained), "{help}\nlacks {explained}");
            let offered = complete(&format!("set {}", &setting.name[..2]), &Default::default());
            assert!(
                offered.iter().any(|offer| offer.label == setting.name),
                "{offered:?}"
            );
            let offered = complete(&format!("set {} ", setting.name), &Default::default());
            let offered: Vec<_> = offered.into_iter().map(|offer| offer.label).collect();
            assert_eq!(offered, setting.values.words());
            assert!(setting.extremes.ends_with('.'), "{}", setting.name);
        }
    }

    #[test]
    fn a_value_out_of_range_is_answered_with_the_range() {
        let said = |line| parse(line).expect_err("out of range").sentence;
        assert_eq!(
            said("set cache 60001"),
            "60001 should be how many messages to remember, 1 to 60000"
        );
        assert_eq!(said("set gossip 2h"), "2h should be from 1ms to 1h, or off");
    }

    #[test]
    fn the_fields_of_a_message_lead_to_their_switches() {
        for (typed, meant) in [
            ("set uuid off", "set dedup off"),
            ("set version off", "set versions off"),
            ("help UUID", "help dedup"),
        ] {
            assert_eq!(parse(typed).unwrap().unwrap().line.to_string(), meant);
        }
        assert!(
            parse("set ttl off")
                .unwrap_err()
                .sentence
                .contains("set expire off")
        );
        assert!(
            help(Some("dedup"))
                .unwrap()
                .starts_with("set dedup (on or off)")
        );
    }

    #[test]
    fn nodes_can_do_what_the_table_allows() {
        let most = |id: SettingId| match id.info().values {
            Values::Count { max, .. } => max,
            Values::Every { .. } | Values::Words(_) => 0,
        };
        assert_eq!(most(TTL), u64::from(u8::MAX));
        assert_eq!(most(PEERS), PEERS_MAX as u64);
    }

    #[test]
    fn rounds_are_staggered_unless_set() {
        let rounds = SettingId::named("rounds").expect("a setting");
        let mut rules = Settings::default();
        assert_eq!(rounds.info().write(rules[rounds]), "staggered");
        let is_listed = |rules: Settings| rules.listed().iter().any(|(name, _)| *name == "rounds");
        assert!(!is_listed(rules), "it has the default value");
        rules.set(rounds, 1);
        assert!(is_listed(rules), "{rules:?}");
        let why = parse("set rounds often")
            .expect_err("no word of it")
            .sentence;
        assert_eq!(why, "often should be staggered, synchronous or poisson");
        let read = parse("set rounds Poisson")
            .expect("a word of it")
            .expect("no comment");
        assert_eq!(read.line.to_string(), "set rounds poisson");
        assert_eq!(read.notes, ["Poisson was taken for poisson"]);
        assert_eq!(
            read.line.statement.meaning(),
            "starts the rounds of each node at random times"
        );
    }
}
