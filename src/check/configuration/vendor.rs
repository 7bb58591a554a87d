//! The interface between the check and the file of a system.

use std::collections::BTreeSet;
use std::fmt::Debug;
use std::panic::RefUnwindSafe;
use std::sync::OnceLock;

use super::Configuration;
use super::facts::{Fact, Text};
use super::keys::{Key, Quirk, Row};
use super::mistakes::{BadValue, Rule};
use super::names::Name;
use super::paste::{Amendment, Program};
use super::setup::{Ladder, Setup, Values};
use super::values::Notation;
use crate::check::amount::Amount;
use crate::check::document::{Call, Document, Entry, Form, Handover, is_of_name};
use crate::check::figure::Bases;

/// The description of a system. A text that lists words separates them by spaces.
#[derive(Debug, Default)]
pub(crate) struct Info {
    /// Its name for people. Links have it too, so it cannot change.
    pub(crate) name: &'static str,
    /// The words by which `--system` and configurations call it. Pools and profiles of one product share the first.
    pub(crate) words: &'static str,
    /// The programs that share its settings but not their defaults. The first is taken if the text does not tell.
    pub(crate) products: &'static [&'static str],
    /// The name of its pool, if one file also configures another pool of the product.
    pub(crate) pool: Option<&'static str>,
    /// The profile whose defaults it has, if the table has several.
    pub(crate) profile: &'static str,
    /// The simulated protocol that stands for it, as the arguments of the command `protocol`.
    pub(crate) protocol: &'static str,
    /// The program that its model was measured against, in `src/tests/protocol/agents.rs`.
    pub(crate) measured_against: Option<&'static str>,
    /// Words that tell its configuration from others, separated by commas: after `~` only weakly, after `=` as a path in HCL or JSON.
    pub(crate) marks: &'static str,
    /// The sections of other components whose settings have the same names.
    pub(crate) foreign: &'static str,
    /// Sections at the top level of its file, beside which a new one can stand.
    pub(crate) outermost: &'static str,
    pub(crate) keys: &'static [Row],
    /// The beginnings of the paths that are about its cluster. A name there is one of its keys, is harmless, or is a doubt.
    pub(crate) sections: &'static str,
    /// The other names there, and the [setters](Vendor::setters), that change no figure; `*` is any ending.
    pub(crate) harmless: &'static str,
    pub(crate) handover: Handover,
    pub(crate) facts: &'static [Fact],
    pub(crate) rules: &'static [Rule],
    /// The words, in small letters, of which a deployment needs one to give a node a peer. Empty if there are other ways.
    pub(crate) peers: &'static str,
    /// The usual port of gossip, and the transports that it needs there, like `tcp udp`.
    pub(crate) port: (u32, &'static str),
    /// The addresses that a node gives to others, that of gossip first. Each is a list of settings, of which the first that is set counts.
    pub(crate) announced: &'static [&'static str],
    /// The settings with the address on which it listens, where a wildcard is right.
    pub(crate) listens: &'static str,
    /// Lists of words. A whole file has one word of each.
    pub(crate) required: &'static [&'static str],
    /// The configuration files that its deployments mount.
    pub(crate) files: &'static str,
    /// Whether its image takes settings from the environment.
    pub(crate) reads_environment: bool,
    /// The beginning of the variables that the program reads itself, whatever its image.
    pub(crate) variables: Option<&'static str>,
    /// Whether its settings cannot be flags.
    pub(crate) lacks_flags: bool,
    /// The form of a setting in its usual file.
    pub(crate) form: Form,
    pub(crate) notation: Notation,
    pub(crate) bad_value: BadValue,
    #[allow(dead_code, reason = "only the page offers it")]
    pub(crate) example: Option<Example>,
}

impl Info {
    /// Returns whether two systems are the same, or pools or profiles of one product.
    pub(crate) fn is_same_product(&self, other: &Self) -> bool {
        self.words.split(' ').next() == other.words.split(' ').next()
    }

    pub(crate) fn is_called(&self, word: &str) -> bool {
        self.words.split(' ').any(|it| it == word)
    }
}

/// A configuration that the page offers.
#[derive(Debug)]
#[allow(dead_code, reason = "only the page offers it")]
pub(crate) struct Example {
    pub(crate) title: &'static str,
    pub(crate) about: &'static str,
    pub(crate) nodes: u32,
    /// The longest pause in seconds.
    pub(crate) pause: u64,
    pub(crate) text: &'static str,
}

/// Everything that the check knows about a system.
pub(crate) trait Vendor: Debug + Sync + RefUnwindSafe {
    fn info(&self) -> Info;

    /// Returns its model with these values, or one sentence if there is none.
    fn setup(&self, values: &Values<'_>) -> Result<Setup, String>;

    /// Returns the ways to make it more patient, or faster if it is too slow, the better ways first.
    fn ladders(&self, _: &Values<'_>, _is_too_slow: bool) -> Vec<Ladder> {
        Vec::new()
    }

    /// Returns the figures that were measured, and those that are borrowed.
    fn bases(&self, _: &Configuration) -> Bases {
        &[]
    }

    /// Returns whether the nodes gossip in this [pool](Info::pool), even if the text has none of its settings.
    fn is_in_pool(&self, _: &Configuration) -> bool {
        false
    }

    /// Returns the calls that set options outside the settings object. Each is a key, is [harmless](Info::harmless), or is a doubt.
    fn setters<'a>(&self, _code: &'a str) -> Vec<Call<'a>> {
        Vec::new()
    }

    /// Returns whether the system reads a setting inside these `outer` sections, each of which ends with a dot.
    fn reads_inside(&self, _: Name, _outer: &str) -> bool {
        false
    }

    /// Returns whether the text leaves open which of its [products](Info::products) it configures.
    fn is_product_open(&self, _: &Configuration) -> bool {
        false
    }

    /// Returns whether an entry only looks as if it stood in one of its [sections](Info::sections).
    fn is_outside(&self, _: &Entry) -> bool {
        false
    }

    /// Returns whether the text is only a piece of a configuration.
    fn is_piece(&self, text: &Text<'_>) -> bool {
        text.is_of_chart()
    }

    /// Returns the port of gossip, if the text chooses it in another way than with an address.
    fn port(&self, _: &Text<'_>) -> Option<u32> {
        None
    }

    /// Turns the idioms of a program into entries.
    fn read_idioms(&self, _: &mut Document) {}

    /// Returns the word of its table that a value stands for, if it is written in another way.
    fn read_word(&self, _: &Key, _written: &str) -> Option<&'static str> {
        None
    }

    /// Returns the profile that the facts choose, if no setting does.
    fn profile(&self, config: &Configuration) -> &'static str {
        config.system.info.profile
    }

    /// Returns the heading of what was read.
    fn title(&self, config: &Configuration) -> &'static str {
        config.system.name
    }

    /// Returns the form in which a new setting is written if nothing in the text shows one.
    fn form(&self, config: &Configuration) -> Form {
        config.system.info.form
    }

    /// Returns the name of a new setting in this kind of configuration; `None` if it cannot have the setting.
    fn spelling(&self, _: &Configuration, key: &Key) -> Option<&'static str> {
        (!key.is_fixed).then_some(key.names[0])
    }

    /// Returns the sections of a setting in a file, and its name in the last one.
    fn path(&self, _: &Configuration, name: Name) -> Vec<&'static str> {
        name.path()
    }

    fn flag(&self, _: &Configuration, name: Name) -> String {
        name.whole.to_owned()
    }

    /// Writes a value for which it has a way of its own.
    fn write(&self, _: &Configuration, _: &Amount) -> Option<String> {
        None
    }

    /// Returns the expression that gives a setting of a program a value, where it had none.
    fn expression(&self, _: &Key, value: &str) -> String {
        value.to_owned()
    }

    /// Returns the change that adds a setting to a program; `None` to assign it to the variable of a `Config`.
    fn statement(&self, program: &Program<'_>) -> Option<Amendment> {
        program.beside_sibling(|_| true)
    }
}

/// A system that gossips.
#[derive(Debug)]
pub(crate) struct System {
    /// Its name.
    pub name: &'static str,
    /// The simulated protocol that stands for it, as the arguments of the command `protocol`.
    pub protocol: &'static str,
    /// Its settings.
    pub keys: Vec<Key>,
    pub(crate) info: Info,
    pub(crate) vendor: &'static dyn Vendor,
    names: OnceLock<Vec<Name>>,
    words: OnceLock<BTreeSet<&'static str>>,
}

impl System {
    pub(crate) fn of(vendor: &'static dyn Vendor) -> Self {
        let info = vendor.info();
        Self {
            name: info.name,
            protocol: info.protocol,
            keys: info.keys.iter().map(|row| row.key(info.profile)).collect(),
            info,
            vendor,
            names: OnceLock::new(),
            words: OnceLock::new(),
        }
    }

    /// Returns its settings, once for each of their names.
    pub(crate) fn names(&'static self) -> impl Iterator<Item = Name> {
        let of_key = |key: &'static Key| {
            let section = self.row(key).section;
            key.names.iter().map(move |it| Name::new(key, it, section))
        };
        let all = || self.keys.iter().flat_map(of_key).collect();
        self.names.get_or_init(all).iter().copied()
    }

    /// Returns whether a name stands in its tables.
    pub(crate) fn lists(&'static self, name: &str) -> bool {
        let all = || {
            let info = &self.info;
            let lists = [
                info.words,
                info.marks,
                info.harmless,
                info.peers,
                info.listens,
                info.files,
            ];
            let lists = lists.iter().chain(info.announced).chain(info.required);
            let words = lists.flat_map(|&list| list.split(|c| !is_of_name(c)));
            let settings = self.names().flat_map(|name| [name.whole, name.leaf]);
            words.chain(settings).collect()
        };
        self.words.get_or_init(all).contains(name)
    }

    /// Returns the setting with that name, that concept, or that end of a name.
    pub(crate) fn setting(&self, name: &str) -> Option<&Key> {
        let ends = |whole: &&str| whole.strip_suffix(name).is_some_and(|it| it.ends_with('.'));
        let keys = || self.keys.iter();
        keys()
            .find(|key| key.names.contains(&name))
            .or_else(|| keys().find(|key| key.concept.is_some_and(|it| it.name == name)))
            .or_else(|| keys().find(|key| key.names.iter().any(ends)))
    }

    /// Returns the setting that the question has to state, if the library leaves it to its caller to join again.
    pub(crate) fn asked_rejoin(&self) -> Option<&Key> {
        self.keys.iter().find(|key| self.row(key).has(Quirk::Asked))
    }

    pub(crate) fn row(&self, key: &Key) -> &'static Row {
        let at = self.keys.iter().position(|it| it == key);
        &self.info.keys[at.expect("BUG: a setting belongs to its system")]
    }
}
