//! What helps a person choose a protocol: its purpose, its rules, its scenario, and the timing that it needs.

use super::safeguard::Safeguard;
use super::{Dissemination, Layer, Membership, ProtocolConfig, ProtocolInfo};
use crate::base::time::Span;
use crate::message::Kind;

/// The number that a node cites for an act that no rule describes.
pub(super) const NO_RULE: u8 = 0;

/// The [unit](Guide::unit) of the numbers in a digest.
pub(crate) const VERSION: &str = "version";

/// What a protocol is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// Nodes pass news on.
    Spread,
    /// Nodes compare what they know, and fill the gaps.
    Repair,
    /// Nodes compute an aggregate.
    Compute,
    /// Nodes detect failures.
    Detect,
    /// Nodes choose their peers.
    Connect,
}

impl Purpose {
    /// All purposes, in the order in which they are listed.
    pub(crate) const ALL: [Self; 5] = [
        Self::Spread,
        Self::Repair,
        Self::Compute,
        Self::Detect,
        Self::Connect,
    ];

    /// Returns its heading in a list of protocols.
    pub(crate) fn heading(self) -> &'static str {
        match self {
            Self::Spread => "Spread news",
            Self::Repair => "Compare and repair",
            Self::Compute => "Compute together",
            Self::Detect => "Notice who is dead",
            Self::Connect => "Find peers",
        }
    }
}

/// A built-in protocol as a short script, to read and to change.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TeachingScript {
    pub(crate) code: &'static str,
    /// The faults to search it with, as after `--faults`; `None` for the usual ones.
    pub(crate) faults: Option<&'static str>,
}

/// The options by which a membership protocol gossips piggybacked news too, by their indices.
#[derive(Clone, Copy, Debug)]
pub(crate) struct NewsGossip {
    /// The option that turns it on, and the word that does.
    pub(super) option: usize,
    pub(super) word: usize,
    /// The option with the copies of a piece of news for each decimal digit of the room's size.
    pub(super) copies: usize,
}

/// Returns the copies of a piece of news for each decimal digit of the room's size, if the membership protocol gossips it.
pub(super) fn gossip_retransmit_mult(config: &ProtocolConfig) -> Option<u32> {
    let (_, membership) = config.numbers();
    let gossip = Membership::GUIDES[usize::from(membership)].news_gossip?;
    let (word, _) = config.option(Layer::Membership, gossip.option);
    let (_, copies) = config.option(Layer::Membership, gossip.copies);
    (word == gossip.word).then_some(copies)
}

/// The options with which a protocol runs.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Options<'a> {
    config: &'a ProtocolConfig,
    layer: Layer,
}

impl Options<'_> {
    pub(super) fn word(self, option: usize) -> usize {
        self.config.option(self.layer, option).0
    }

    pub(super) fn number(self, option: usize) -> u32 {
        self.config.option(self.layer, option).1
    }

    pub(super) fn is_news_gossiped(self) -> bool {
        gossip_retransmit_mult(self.config).is_some()
    }
}

/// What faults and their end do to a protocol, for the caption. Each is one or two sentences of at most 15 words together.
#[derive(Debug)]
pub(crate) struct Effects {
    pub(crate) crash: &'static str,
    pub(crate) pause: &'static str,
    pub(crate) split: &'static str,
    pub(crate) heal: &'static str,
    pub(crate) loss: &'static str,
    /// `None` if a restarted node is taken back like any other.
    pub(crate) restart: Option<&'static str>,
}

/// The links that a room needs before a protocol begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Wiring {
    Ring,
    /// A ring in which each node also has this many shortcuts.
    Shortcuts(usize),
    Complete,
    /// The same, but a newcomer gets to know everyone by joining.
    Cluster,
}

/// What a protocol needs in a visitor's room.
#[derive(Clone, Debug)]
pub(crate) struct Fit {
    /// The arguments of `protocol`: itself with options that suit the room, and its partner on the other layer.
    pub(crate) protocols: String,
    /// It does not matter if every node knows everyone.
    pub(crate) wiring: Wiring,
    /// A round, and the longest latency, at which it can be watched.
    pub(crate) round: Span,
    pub(crate) latency: Span,
    /// What the visitor could otherwise take for a fault, in at most ten words.
    pub(crate) remark: Option<&'static str>,
}

impl Fit {
    pub(super) fn new(
        protocols: impl Into<String>,
        wiring: Wiring,
        round_ms: u64,
        latency_ms: u64,
    ) -> Self {
        Self {
            protocols: protocols.into(),
            wiring,
            round: Span::from_millis(round_ms),
            latency: Span::from_millis(latency_ms),
            remark: None,
        }
    }
}

/// A piece of a rule as the page has it, where its numbers are controls.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Piece {
    Words(&'static str),
    /// The number of the option with this word, a few good values, and the words after it for one and for several.
    Number(&'static str, &'static [u32], [&'static str; 2]),
    /// The words that say what a number comes to among so many nodes, if that is something else.
    Here(fn(Options<'_>, usize) -> Option<String>),
}

/// The words after a number that has no unit.
pub(super) const NO_UNIT: [&str; 2] = ["", ""];
pub(super) const ROUNDS: [&str; 2] = [" round", " rounds"];
pub(super) const OTHERS: [&str; 2] = [" other", " others"];

/// The introduction to a protocol.
#[derive(Debug)]
pub(crate) struct Guide {
    /// What it is for.
    pub purpose: Purpose,
    /// The same protocol as a script, if there is one.
    pub(crate) script: Option<TeachingScript>,
    /// Its name as people write it.
    pub title: &'static str,
    /// Its idea, or a system that uses it, in two to four words.
    pub tagline: &'static str,
    /// The name of the built-in scenario that shows it.
    pub scenario: &'static str,
    /// Returns what it needs in a room of so many nodes.
    pub(crate) fit: fn(usize) -> Fit,
    /// Its idea as three to six rules, with its usual options. They are numbered from 1. A mere choice of peers has none.
    pub rules: &'static [&'static str],
    /// Returns the rule with a number as it is under some options, if they change it or add it.
    pub(crate) rule_for_options: fn(u8, Options<'_>) -> Option<&'static str>,
    /// The rules that hold numbers, each after its own number. Where other options change a rule, it has its plain words.
    pub(crate) rules_with_numbers: &'static [(u8, &'static [Piece])],
    /// Why each of those numbers is there, and the round, and any other option that has a danger. The first is asked about first.
    pub(crate) safeguards: &'static [Safeguard],
    /// Why *What if* gives it one book before the one that it measures, if it has to. One sentence.
    pub(crate) first_book: Option<&'static str>,
    /// Returns the title of its rules under some options, if they make it another protocol.
    pub(crate) title_for_options: fn(Options<'_>) -> Option<&'static str>,
    /// What each of its [packet kinds](ProtocolInfo::kinds) says, in plain words. `{}` stands for the contents, `{about}` for the node that
    /// it is about, `{news}` for its first opinion, and `{weight}` for the weight of a sum.
    pub(crate) arrows: &'static [&'static str],
    /// Returns what the number beside each node is in a kind of packet, such as `version` or `age`; empty if it means nothing.
    pub(crate) unit: fn(Kind) -> &'static str,
    /// Whether two nodes compare their tables: of books, or of members.
    pub(crate) compares: bool,
    /// Whether its [marks](super::Protocol::mark) on the rows of a card take the place of versions and of its facts.
    pub(crate) marks_rows: bool,
    /// The options by which it gossips piggybacked news, if it can.
    pub(crate) news_gossip: Option<NewsGossip>,
    /// `None` if it only spreads books or keeps its peers. The caption then tries the next book out on a copy of the run.
    pub(crate) effects: Option<Effects>,
    /// A short label for each of its [options](ProtocolInfo::options).
    pub labels: &'static [&'static str],
    /// Whether its nodes go on talking in every round, even if nothing is new.
    pub(crate) never_rests: bool,
    /// What its nodes go on doing when all have heard the news, after "Messages still fly: ". `None` if they only repeat the news, or rest.
    pub(crate) goes_on: Option<&'static str>,
    /// Whether it does nothing without rounds.
    pub needs_rounds: bool,
    /// The time within which a node expects an answer, given the length of a round, if later answers do harm. That is its timeout.
    pub patience: Option<fn(&ProtocolConfig, Span) -> Span>,
}

impl Guide {
    /// The defaults.
    pub(super) const DEFAULT: Self = Self {
        purpose: Purpose::Spread,
        script: None,
        title: "",
        tagline: "",
        scenario: "",
        fit: |_| Fit::new("flooding", Wiring::Ring, 6_000, 1_100),
        rules: &[],
        rule_for_options: |_, _| None,
        rules_with_numbers: &[],
        safeguards: &[],
        first_book: None,
        title_for_options: |_| None,
        arrows: &[],
        unit: |_| VERSION,
        compares: false,
        marks_rows: false,
        news_gossip: None,
        effects: None,
        labels: &[],
        never_rests: false,
        goes_on: None,
        needs_rounds: true,
        patience: None,
    };

    /// Returns its rules, each after its number.
    pub(crate) fn numbered_rules(&self) -> impl Iterator<Item = String> {
        (1..)
            .zip(self.rules)
            .map(|(number, rule)| format!("{number}. {rule}"))
    }
}

/// A built-in protocol in the list of all.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Entry {
    /// Its layer.
    pub layer: Layer,
    /// Its number on that layer.
    pub number: u8,
    /// Its description.
    pub about: &'static ProtocolInfo,
    /// Its introduction.
    pub guide: &'static Guide,
}

impl PartialEq for Entry {
    fn eq(&self, other: &Self) -> bool {
        (self.layer, self.number) == (other.layer, other.number)
    }
}

impl Entry {
    /// Returns its rule with a number, under the options of a configuration that runs it.
    pub(crate) fn rule(&self, number: u8, config: &ProtocolConfig) -> Option<&'static str> {
        let usual = self.guide.rules.get(usize::from(number).checked_sub(1)?);
        let options = self.options(config);
        (self.guide.rule_for_options)(number, options).or(usual.copied())
    }

    /// Returns the title of its rules, under the options of a configuration that runs it.
    pub(crate) fn title(&self, config: &ProtocolConfig) -> &'static str {
        (self.guide.title_for_options)(self.options(config)).unwrap_or(self.guide.title)
    }

    /// Returns the pieces of its rule with a number, if that holds numbers under a configuration that runs it.
    pub(crate) fn pieces(&self, number: u8, config: &ProtocolConfig) -> Option<&'static [Piece]> {
        let (_, pieces) = self
            .guide
            .rules_with_numbers
            .iter()
            .find(|(rule, _)| *rule == number)?;

        // Its own numbers must not take their controls away, so the test leaves them out.
        let with_usual_numbers = pieces.iter().fold(*config, |config, piece| match piece {
            Piece::Number(word, ..) => self.with_usual_number(config, word).unwrap_or(config),
            Piece::Words(_) | Piece::Here(_) => config,
        });
        (self.guide.rule_for_options)(number, self.options(&with_usual_numbers))
            .is_none()
            .then_some(pieces)
    }

    fn with_usual_number(&self, config: ProtocolConfig, word: &str) -> Option<ProtocolConfig> {
        let index = self.option_index(word)?;
        let (_, _, usual) = self.about.options[index].number?;
        Some(config.with(self.layer, index, config.option(self.layer, index).0, usual))
    }

    /// Returns the index of its option that has a word.
    pub(crate) fn option_index(&self, word: &str) -> Option<usize> {
        self.about
            .options
            .iter()
            .position(|option| option.words.contains(&word))
    }

    pub(crate) fn options<'a>(&self, config: &'a ProtocolConfig) -> Options<'a> {
        Options {
            config,
            layer: self.layer,
        }
    }

    /// Returns all its [rules](Self::rule), in order.
    pub(crate) fn rules(&self, config: &ProtocolConfig) -> Vec<&'static str> {
        (1..=u8::MAX)
            .map_while(|number| self.rule(number, config))
            .collect()
    }

    /// Returns the built-in protocol with a name that the program itself uses.
    pub(crate) fn named(name: &str) -> Self {
        let mut all = entries();
        all.find(|entry| entry.about.name == name)
            .expect("BUG: the protocol is built in")
    }

    /// Returns whether a configuration runs it.
    pub(crate) fn is_in(&self, config: &ProtocolConfig) -> bool {
        let (dissemination, membership) = config.numbers();
        match self.layer {
            Layer::Dissemination => self.number == dissemination,
            Layer::Membership => self.number == membership,
        }
    }

    /// Returns a configuration with this protocol on its layer. The other layer stays, and so do its options if it runs already.
    pub(crate) fn applied_to(&self, config: ProtocolConfig) -> ProtocolConfig {
        match self.layer {
            _ if self.is_in(&config) => config,
            Layer::Dissemination => ProtocolConfig::of(self.number).over_that_of(&config),
            Layer::Membership => config.over(self.number),
        }
    }
}

/// Returns the built-in protocol that a configuration runs on a layer.
pub(crate) fn running(config: &ProtocolConfig, layer: Layer) -> Option<Entry> {
    entries().find(|entry| entry.layer == layer && entry.is_in(config))
}

/// Returns a protocol of a configuration whose answers may come too late at a latency, and the time for which it waits.
pub(crate) fn impatient(
    config: &ProtocolConfig,
    round: Span,
    latency: Span,
) -> Option<(Entry, Span)> {
    let mut patiences = entries()
        .filter(|entry| entry.is_in(config))
        .filter_map(|entry| Some((entry, entry.guide.patience?(config, round))));
    patiences.find(|(_, patience)| *patience < latency + latency)
}

/// Returns all built-in protocols, by layer and number.
pub(crate) fn entries() -> impl Iterator<Item = Entry> {
    let of = |layer, all: &'static [ProtocolInfo], guides: &'static [Guide]| {
        let numbered = (0..).zip(all.iter().zip(guides));
        numbered.map(move |(number, (about, guide))| Entry {
            layer,
            number,
            about,
            guide,
        })
    };
    let news = of(
        Layer::Dissemination,
        Dissemination::ALL,
        Dissemination::GUIDES,
    );
    news.chain(of(Layer::Membership, Membership::ALL, Membership::GUIDES))
}
