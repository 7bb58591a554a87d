//! A model filled in with the values of a configuration, and the other values that advice can try. Times are in seconds.

use std::ops::RangeInclusive;

use serde::{Deserialize, Serialize};

use super::Configuration;
use crate::check::amount::{Amount, write_time};
use crate::check::models::{Conditions, Model, Rejoin, Room, Updates};
use crate::check::words::time;
use crate::protocol::ProtocolConfig;

/// The lengths of a round that the simulation can have, in milliseconds.
const ROUNDS: RangeInclusive<f64> = 1.0..=3.6e6;
/// The timers for which the models hold, in milliseconds.
const TRUSTED: RangeInclusive<f64> = 10.0..=86.4e6;
/// The time for which lost nodes have to be remembered, so that the usual outage of a network heals.
const REMEMBERED: f64 = 3_600.0;

/// A setting, by its name or its concept.
pub(crate) type Setting = &'static str;
/// Settings with new values.
pub(crate) type Changes = Vec<(Setting, Amount)>;
/// Changes that make a system more and more patient.
pub(crate) type Ladder = Vec<Changes>;

/// The values that a model reads: those of a configuration or its defaults, with changes.
#[derive(Clone, Copy)]
pub(crate) struct Values<'a> {
    pub(crate) config: &'a Configuration,
    pub(crate) given: Conditions,
    is_default: bool,
    changes: &'a [(&'static str, Amount)],
}

impl<'a> Values<'a> {
    pub(crate) fn of(config: &'a Configuration, given: Conditions) -> Self {
        Self {
            config,
            given,
            is_default: false,
            changes: &[],
        }
    }

    pub(crate) fn with(self, changes: &'a Changes) -> Self {
        Self { changes, ..self }
    }

    pub(crate) fn defaults(mut self) -> Self {
        self.is_default = true;
        self
    }

    /// Returns the system's model with these values, or one sentence if there is none.
    pub(crate) fn setup(&self) -> Result<Setup, String> {
        let mut setup = self.config.system.vendor.setup(self)?;
        setup.doubt = setup.doubt.or_else(|| self.extreme_timer());
        Ok(setup)
    }

    /// Returns the doubt about a timer that is so short or so long that the real program may not behave like the model.
    fn extreme_timer(&self) -> Option<String> {
        self.config.modelled().find_map(|key| {
            let name = key.names[0];
            let usual = self.config.default_amount(name);
            let Amount::Time(millis) = self.amount(name) else {
                return None;
            };
            let is_long_by_design = usual.number() >= Some(REMEMBERED * 1e3);
            let why = match millis {
                _ if millis > 0.0 && millis < *TRUSTED.start() => {
                    "so short that the load and the scheduler decide"
                }
                _ if millis > *TRUSTED.end() && !is_long_by_design => {
                    "so long that it turns its task off, or overflows"
                }
                _ => return None,
            };
            let value = write_time(millis);
            Some(format!(
                "{name} {value} is {why}, which is not modelled; check its value and its unit"
            ))
        })
    }

    /// Returns the value that a change gives a setting.
    pub(crate) fn changed(&self, name: &str) -> Option<&Amount> {
        let system = self.config.system;
        let key = system.setting(name)?;
        let mut changes = self.changes.iter();
        let (_, amount) = changes.rfind(|(name, _)| system.setting(name) == Some(key))?;
        Some(amount)
    }

    /// Returns whether a setting has another value than that which the system chooses.
    pub(crate) fn is_set(&self, name: &str) -> bool {
        self.changed(name).is_some() || !self.is_default && self.config.found_as(name).is_some()
    }

    pub(crate) fn amount(&self, name: &str) -> Amount {
        let system = self.config.system;
        let fixed = system.setting(name).filter(|key| key.is_fixed);
        match (self.changed(name), self.changed("profile").zip(fixed)) {
            (Some(amount), _) => amount.clone(),
            (_, Some((Amount::Word(it), key))) => Amount::read(system.row(key).default_in(it)),
            _ if let Some(key) = fixed.filter(|_| self.is_default) => Amount::read(key.usual),
            _ if fixed.is_some() && fixed == system.asked_rejoin() => {
                Amount::Time(self.given.rejoin.map_or(0.0, Rejoin::millis))
            }
            _ if self.is_default => self.config.default_amount(name),
            _ => self.config.amount(name),
        }
    }

    /// Returns a number, or a time in seconds; 0 for anything else.
    pub(crate) fn number(&self, name: &str) -> f64 {
        match self.amount(name) {
            Amount::Time(millis) => millis / 1e3,
            Amount::Number(number) => number,
            Amount::Flag(_) | Amount::Word(_) => 0.0,
        }
    }

    /// Returns the number of a setting that the system may lack.
    pub(crate) fn number_or(&self, name: &str, usual: f64) -> f64 {
        let key = self.config.setting(name);
        key.map_or(usual, |_| self.number(name))
    }

    /// Returns a number that has to be above 0.
    pub(crate) fn positive(&self, name: &str) -> Result<f64, String> {
        let number = self.number(name);
        let name = self.name(name);
        let why = || format!("{name} is 0, which has no model here; check its value and its unit");
        (number > 0.0).then_some(number).ok_or_else(why)
    }

    pub(crate) fn is(&self, name: &str, word: &str) -> bool {
        matches!(self.amount(name), Amount::Word(it) if it == word)
    }

    fn name(&self, name: &str) -> &'static str {
        let key = self.config.setting(name);
        key.map_or("the setting", |key| key.names[0])
    }

    /// Returns the length of a round in milliseconds, from the setting with that name.
    pub(crate) fn round(&self, name: &str) -> Result<f64, String> {
        let round = self.number(name) * 1e3;
        let name = self.name(name);
        ROUNDS.contains(&round).then_some(round).ok_or_else(|| {
            let [round, least, most] = [round, *ROUNDS.start(), *ROUNDS.end()].map(write_time);
            format!("{name} gives rounds of {round}, and the simulation can have {least} to {most}; check its value and its unit")
        })
    }

    /// Adds an option to the protocol of a room; `name` is the setting that it stands for.
    pub(crate) fn add(&self, room: &mut Room, option: &str, name: &str) -> Result<(), String> {
        room.protocol = format!("{} {option}", room.protocol);
        let words: Vec<&str> = room.protocol.split(' ').collect();
        ProtocolConfig::read(&words).map(drop).map_err(|why| {
            let name = self.name(name);
            let why = why.sentence;
            format!("the simulation cannot have this value of {name}: {why}")
        })
    }

    /// Adds the options that the table of concepts has for the system's settings, except for the `skipped` concepts.
    pub(crate) fn add_options(&self, room: &mut Room, skipped: &[&str]) -> Result<(), String> {
        use Amount::{Flag, Number, Time};
        for key in &self.config.system.keys {
            let concept = key.concept.filter(|it| !skipped.contains(&it.name));
            let name = key.names[0];
            let option = concept.map_or("", |it| it.option);
            if option.is_empty() {
                continue;
            }
            let rounds = option.strip_suffix(" in rounds");
            let either = option.split_once(" or ");
            let round = room.round as f64;
            let is_plain = rounds.is_none() && either.is_none();
            let option = match (self.amount(name), either, rounds) {
                (Flag(is_on), Some((on, off)), _) => if is_on { on } else { off }.to_owned(),
                (Time(millis), _, Some(option)) => format!("{option} {}", (millis / round).ceil()),
                (Time(it) | Number(it), ..) if is_plain => format!("{option} {}", it.round()),
                _ => return Err(format!("the value of {name} is no number")),
            };
            if is_plain {
                self.check_range(room, concept.map_or("", |it| it.option), name)?;
            }
            self.add(room, &option, name)?;
        }
        Ok(())
    }

    /// Refuses a setting, in its own words and unit, if the option that stands for it cannot have its value.
    fn check_range(&self, room: &Room, option: &str, name: &str) -> Result<(), String> {
        let config = ProtocolConfig::read(&Vec::from_iter(room.protocol.split(' ')))
            .map_err(|why| why.sentence)?;
        let mut options = config
            .about_membership()
            .options
            .iter()
            .chain(config.about().options);
        let Some((least, most, _)) = options
            .find(|it| it.words == [option])
            .and_then(|it| it.number)
        else {
            return Ok(());
        };

        let amount = self.amount(name);
        let range = f64::from(least)..=f64::from(most);
        if amount
            .number()
            .is_none_or(|number| range.contains(&number.round()))
        {
            return Ok(());
        }
        let [least, most] = [*range.start(), *range.end()].map(|end| match amount {
            Amount::Time(_) => Amount::Time(end),
            _ => Amount::Number(end),
        });
        Err(format!(
            "{name} is {amount}, and the simulation can have {least} to {most}; check its value and its unit"
        ))
    }

    /// Returns a ladder of times on which the time `other` stays below a `share` of each, in whole `step`s of milliseconds.
    pub(crate) fn keep(&self, mut all: Ladder, other: Setting, share: f64, step: f64) -> Ladder {
        for changes in &mut all {
            let time = changes[0].1.number().unwrap_or_default();
            let most = ((time * share / step).floor() * step).max(step);
            let is_longer = self.number(other) * 1e3 > most;
            changes.extend(is_longer.then_some((other, Amount::Time(most))));
        }
        all
    }
}

/// Returns a ladder of round times, from the `least` milliseconds on.
pub(crate) fn times(name: &'static str, least: f64) -> Ladder {
    let steps = [10.0, 12.0, 15.0, 20.0, 25.0, 30.0, 40.0, 50.0, 60.0, 80.0];
    let all = [1e1, 1e2, 1e3, 1e4, 1e5].map(|scale| steps.map(|step| step * scale));
    let all = all.into_iter().flatten().filter(|time| *time >= least);
    all.map(|time| vec![(name, Amount::Time(time))]).collect()
}

pub(crate) fn numbers(name: &'static str, all: impl IntoIterator<Item = u8>) -> Ladder {
    let changes = |number: u8| vec![(name, Amount::Number(number.into()))];
    all.into_iter().map(changes).collect()
}

/// What follows a split of the network.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum Split {
    /// It heals by the rules of the system, within that time if they give one.
    Heals(Option<f64>),
    /// One side is shut down on purpose, that long after the split began.
    Downs(f64),
    /// It stays, for that reason.
    Stays(String),
}

/// A change that mends what the rules of a system show to be wrong.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Cure {
    pub(crate) name: &'static str,
    pub(crate) value: Amount,
    /// What it mends, and how.
    pub(crate) why: &'static str,
}

/// What is said about the traffic of a system, without a full stop.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum Traffic {
    /// What its figure includes and leaves out, to follow "This counts".
    Counts(String),
    /// The reason why there is no figure.
    Unknown(String),
}

/// A system with one set of values.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Setup {
    pub(crate) model: Model,
    pub(crate) given: Conditions,
    pub(crate) split: Split,
    /// The time after which lost nodes are forgotten, so that a longer split does not heal.
    pub(crate) memory: Option<f64>,
    /// A failure that follows from the rules of the system, without a full stop.
    pub(crate) flaw: Option<String>,
    /// The system's word for a node that it has given up, after "is".
    pub(crate) dead: String,
    /// Its word for the stage before, if operators see one.
    pub(crate) suspect: Option<String>,
    /// How updates spread, if they go through memberlist.
    pub(crate) updates: Option<Updates>,
    pub(crate) traffic: Traffic,
    /// The part of the system that the figures are about, if it has several: `in the ring of the rulers`.
    pub(crate) scope: Option<String>,
    /// The reason why runs without a failure do not show that the timers fit, without a full stop.
    pub(crate) doubt: Option<String>,
    /// What the verdict of the runs assumes beside the question, to follow "This assumes".
    pub(crate) assumption: Option<String>,
    /// What users of this system may take for a part of a crash or a split, although it is not tried.
    pub(crate) untried: Option<String>,
    /// Facts beside the figures, a sentence each.
    pub(crate) notes: Vec<String>,
    /// Notes on how the figures are made.
    pub(crate) method: Vec<String>,
    #[serde(skip)]
    pub(crate) cures: Vec<Cure>,
    /// What the question has to state before anything can be said about a split, without a full stop.
    #[serde(skip)]
    pub(crate) open_split: Option<&'static str>,
    /// What has to hold for a split to heal, although the text cannot prove it, to follow "if".
    #[serde(skip)]
    pub(crate) healing_condition: Option<&'static str>,
}

impl Setup {
    /// Returns the setup of a system whose splits heal.
    pub(crate) fn new(values: &Values<'_>, model: Model, dead: &str) -> Self {
        Self {
            model,
            given: values.given,
            split: Split::Heals(None),
            memory: None,
            flaw: None,
            dead: dead.to_owned(),
            suspect: None,
            updates: None,
            traffic: Traffic::Unknown("it is not modelled".to_owned()),
            scope: None,
            doubt: None,
            assumption: None,
            untried: None,
            notes: Vec::new(),
            method: Vec::new(),
            cures: Vec::new(),
            open_split: None,
            healing_condition: None,
        }
    }

    /// Returns the setup of a system whose nodes only spread news, with the options of its settings.
    pub(crate) fn of_news(values: &Values<'_>, mut room: Room) -> Result<Self, String> {
        if values.given.nodes < 3 {
            return Err("the runs crash a node, and of two nodes none is left to get a message; choose three nodes or more".to_owned());
        }

        values.add_options(&mut room, &[])?;
        let traffic = room.traffic_of_news(values.given.nodes);
        let setup = Self::new(values, Model::Room(room), "").counting(traffic);
        Ok(setup.explaining("At least one node crashes. Peer scores, large messages, pauses and splits are not modelled."))
    }

    /// Says what its figure of the traffic [counts](Traffic::Counts).
    pub(crate) fn counting(mut self, what: impl Into<String>) -> Self {
        self.traffic = Traffic::Counts(what.into());
        self
    }

    pub(crate) fn has_slow_gossip(&self) -> bool {
        self.updates
            .is_some_and(|updates| updates.is_slow(self.given.nodes))
    }

    pub(crate) fn noting(mut self, note: impl Into<String>) -> Self {
        self.notes.push(note.into());
        self
    }

    pub(crate) fn without(mut self, untried: &str) -> Self {
        self.untried = Some(untried.to_owned());
        self
    }

    pub(crate) fn explaining(mut self, note: impl Into<String>) -> Self {
        self.method.push(note.into());
        self
    }

    pub(crate) fn cure(&mut self, name: &'static str, value: Amount, why: &'static str) {
        self.cures.push(Cure { name, value, why });
    }

    /// Lets splits stay, because the setting with that name is off. The cure calls lost nodes `every` so many seconds.
    pub(crate) fn never_calls(&mut self, name: &'static str, every: f64, why: &str) {
        let reason = "This mends only a split: nodes call the lost ones again, so the halves find each other within that time.";
        self.cure(name, Amount::Time(every * 1e3), reason);
        self.split = Split::Stays(why.to_owned());
    }

    /// Lets splits stay if the setting with that name makes nodes forget the lost ones too soon.
    pub(crate) fn remembers_for(&mut self, values: &Values<'_>, name: &'static str) {
        let memory = values.number(name);
        self.memory = Some(memory);
        if memory < REMEMBERED {
            let reason =
                "This mends only a split, which heals as long as both sides remember each other.";
            self.cure(name, values.config.default_amount(name), reason);
            let why = format!("after {} both sides have forgotten the other", time(memory));
            self.split = Split::Stays(why);
        }
    }
}
