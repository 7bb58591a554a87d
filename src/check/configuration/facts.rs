//! Facts about a configuration that an answer depends on, beside the known settings.
//!
//! Rules see these facts and never the text. A link names them, so its receiver gets the same answer without the text. The names are part
//! of the format of links, and cannot change.

use super::keys::Role;
use super::names::before;
use super::{Configuration, Found, Recognised, System};
use crate::check::amount::Amount;
use crate::check::document::{Entry, Form, Unclear};

mod formation;
mod reach;

/// The beginning of a setting that states a fact, like `fact.is-a-client = true`.
pub(crate) const STATED: &str = "fact.";

/// A fact with its name.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Fact {
    pub(crate) name: &'static str,
    pub(crate) test: Test,
}

pub(crate) const fn fact(name: &'static str, test: Test) -> Fact {
    Fact { name, test }
}

/// The way to find a fact, and what follows from it.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Test {
    Holds(fn(&Text<'_>) -> bool),
    /// It forbids the answer "safe" for that reason, and leaves the defaults in doubt.
    Doubt(fn(&Text<'_>) -> bool, &'static str),
    /// It forbids the answer "safe" for that reason, and changes no figure.
    Obstacle(fn(&Text<'_>) -> bool, &'static str),
    /// There is no cluster to model, for that reason.
    NoCluster(fn(&Text<'_>) -> bool, &'static str),
    /// It is the least number, or milliseconds, of the settings with these names.
    Number(&'static [&'static str]),
    /// Only older links state it.
    Retired,
}

use Test::{Doubt, Holds, NoCluster, Number, Obstacle, Retired};

pub(super) const DOUBTFUL_SYSTEM: Fact = fact("system-is-doubtful", Holds(is_doubtful));
pub(super) const UNKNOWN_SETTING: Fact = fact("has-an-unknown-setting", Holds(has_unknown));
pub(super) const OTHER_CODE: Fact = fact(
    "uses-other-code",
    Holds(|text| !text.config.other_code.is_empty()),
);
/// A value in a program may not reach the library, so that figures with it would mislead.
pub(super) const STRAY_VALUE: Fact = fact("has-a-stray-value", Holds(has_stray_value));
const MENTION: Fact = fact("only-mentions-the-system", Holds(is_mention));
/// What the text leaves out may be set elsewhere.
pub(crate) const PIECE: Fact = fact("is-a-piece", Holds(is_piece));
/// It tells a configuration without settings about gossip from an empty text.
pub(crate) const DEFAULTS: Fact = fact("has-the-defaults", Holds(has_defaults));

/// The facts of all systems.
#[rustfmt::skip]
static COMMON: [Fact; 10] = [
    DOUBTFUL_SYSTEM, UNKNOWN_SETTING, OTHER_CODE, STRAY_VALUE, MENTION, PIECE, DEFAULTS,
    fact("is-empty", Doubt(|text| !text.code().contains(char::is_alphanumeric), "it is empty, so the figures are those of the defaults; \
        paste your configuration")),
    fact("uses-another-file", Doubt(uses_another_file, "it mounts or includes another configuration file, which can change the \
        settings; paste that file too, in place of the reference")),
    fact("section-is-a-variable", Doubt(has_variable_section, "a variable or a template fills a section about gossip; put in the \
        settings that it gives")),
];

impl System {
    pub(super) fn facts(&self) -> impl Iterator<Item = &'static Fact> + use<> {
        COMMON
            .iter()
            .chain(&formation::FACTS)
            .chain(&reach::FACTS)
            .chain(self.info.facts)
    }

    /// Returns whether an entry states one of its facts.
    pub(super) fn is_stated(&self, entry: &Entry) -> bool {
        let stated = entry.name.strip_prefix(STATED);
        stated.is_some_and(|stated| self.facts().any(|fact| fact.name == stated))
    }
}

impl Configuration {
    pub(crate) fn has(&self, fact: &Fact) -> bool {
        self.facts.contains_key(fact.name)
    }

    pub(crate) fn number_of(&self, fact: &Fact) -> Option<f64> {
        *self.facts.get(fact.name)?
    }

    /// Returns the reason why it has no cluster to model, if there is one.
    pub(crate) fn why_no_cluster(&self) -> Option<String> {
        let of_system = self.system.facts().find_map(|fact| match fact.test {
            NoCluster(_, sentence) if self.has(fact) => Some(sentence.to_owned()),
            _ => None,
        });
        self.why_no_configuration().or(of_system)
    }

    /// Returns the reason why it is none of the system's configuration, if it is none.
    pub(super) fn why_no_configuration(&self) -> Option<String> {
        let name = self.system.vendor.title(self);
        self.has(&MENTION).then(|| format!("it is no configuration of {name}, and only mentions it; check the file or the command \
            with which a node starts"))
    }
}

/// A configuration whose facts are sought.
pub(crate) struct Text<'a> {
    pub(crate) config: &'a Configuration,
    pub(super) recognised: Recognised<'a>,
}

impl Text<'_> {
    /// Returns the facts that the text shows or states, each with its number if it has one.
    pub(super) fn facts(&self) -> impl Iterator<Item = (&'static str, Option<f64>)> {
        let facts = self.config.system.facts();
        facts.filter_map(|Fact { name, test }| {
            let stated = self.written(&format!("{STATED}{name}"));
            let is_shown = match test {
                Holds(test) | Doubt(test, _) | Obstacle(test, _) | NoCluster(test, _) => test(self),
                Retired => false,
                Number(settings) => {
                    let all = settings.iter().flat_map(|it| self.all(it));
                    let values = all.map(|it| &*it.value).chain(stated);
                    let numbers = values.filter_map(|it| Amount::read(it).number());
                    let least = numbers.reduce(f64::min)?;
                    return (least <= Amount::NUMBER_MAX.into()).then_some((*name, Some(least)));
                }
            };
            (is_shown || stated == Some("true")).then_some((*name, None))
        })
    }

    /// Returns whether it states a fact, as the text of a link does.
    pub(crate) fn states(&self, fact: &Fact) -> bool {
        self.written(&format!("{STATED}{}", fact.name)) == Some("true")
    }

    pub(crate) fn entries(&self) -> impl Iterator<Item = &Entry> {
        self.config.document.entries.iter()
    }

    /// Returns the entries of the settings that the model reads, each with what was found in it.
    pub(crate) fn modelled(&self) -> impl Iterator<Item = (&Found, &Entry)> {
        let config = self.config;
        let all = self.config.readings.iter();
        let modelled = all.filter(move |it| config.role(it.key) == Role::Modelled);
        modelled.filter_map(move |it| Some((it, config.entry_of(it)?)))
    }

    /// Returns the text without its comments.
    pub(crate) fn code(&self) -> &str {
        &self.config.document.code
    }

    pub(crate) fn has(&self, part: &str) -> bool {
        self.code().contains(part)
    }

    /// Returns whether it has one of some words, which are separated by spaces.
    pub(crate) fn has_one_of(&self, words: &str) -> bool {
        words.split(' ').any(|word| self.has(word))
    }

    /// Returns whether it is the values or a template of a chart.
    pub(crate) fn is_of_chart(&self) -> bool {
        self.config.document.is_chart || self.has(".Values")
    }

    /// Returns whether the user chose the system by that name.
    pub(crate) fn is_chosen_as(&self, name: &str) -> bool {
        let chosen = self.recognised.chosen;
        chosen.is_some_and(|it| it.eq_ignore_ascii_case(name))
    }

    /// Returns whether only the system's name is in the text, and none of its settings.
    pub(crate) fn is_only_named(&self) -> bool {
        self.recognised.chosen.is_none() && self.config.readings.is_empty()
    }

    /// Returns the settings whose path ends with that name.
    pub(crate) fn all(&self, name: &str) -> impl Iterator<Item = &Entry> {
        let entries = self.entries();
        entries.filter(move |it| !it.is_section && before(&it.path, name).is_some())
    }

    /// Returns the last value of a setting with that name, whatever its section and its spelling.
    pub(crate) fn written(&self, name: &str) -> Option<&str> {
        let is_whole = |rest: &str| rest.is_empty() || rest.ends_with('.');
        let is_it = |it: &&Entry| before(&it.path, name).is_some_and(is_whole);
        Some(&self.all(name).filter(is_it).last()?.value)
    }

    /// Returns the settings that are not about gossip. They tell a whole file from a fragment, which may leave out the cluster's switch.
    pub(crate) fn others(&self) -> impl Iterator<Item = &Entry> {
        let names = &self.config.all_others;
        let entries = self.entries();
        entries.filter(move |it| !it.is_section && names.contains(&*it.name))
    }

    pub(crate) fn has_comment(&self, part: &str) -> bool {
        let mut comments = self.config.document.comments.values().flatten();
        comments.any(|comment| comment.contains(part))
    }

    /// Returns whether the setting or the flag with that whole path is there, and not false.
    pub(crate) fn is_on(&self, path: &str) -> bool {
        let mut entries = self.entries();
        entries.any(|it| it.path == path && !it.is_section && it.value != "false")
    }

    pub(crate) fn found(&self, name: &str) -> Option<&Found> {
        self.config.found_as(name)
    }

    /// Returns whether a program builds its settings from a `literal`, and leaves one of the `needed` ones at zero.
    pub(crate) fn starts_from_zero(&self, literal: &str, needed: &str) -> bool {
        self.has(literal) && needed.split(' ').any(|name| self.found(name).is_none())
    }
}

/// The reason of the fact that [`Text::starts_from_zero`] finds.
pub(crate) const FROM_ZERO: &str = "the settings do not start from the library's defaults, so those that are left out \
    are zero; start from the default constructor";

fn is_doubtful(text: &Text<'_>) -> bool {
    let is_confirmed = text.recognised.chosen.is_some() && !text.config.readings.is_empty();
    text.recognised.is_doubtful && !is_confirmed
}

/// A chart's values are a piece of a configuration, whatever their keys are.
fn is_mention(text: &Text<'_>) -> bool {
    let has_no_setting = has_defaults(text) && text.config.unknown.is_empty();
    text.recognised.is_mention && has_no_setting && !text.is_of_chart()
}

fn has_stray_value(text: &Text<'_>) -> bool {
    text.config
        .other_code
        .iter()
        .any(|it| it.kind == Unclear::Value)
}

fn has_unknown(text: &Text<'_>) -> bool {
    text.config.unknown.iter().any(|it| it.near.is_none())
}

pub(crate) fn is_piece(text: &Text<'_>) -> bool {
    text.config.system.vendor.is_piece(text) || formation::is_incomplete(text)
}

fn has_defaults(text: &Text<'_>) -> bool {
    let is_content = |line: &str| line.contains(char::is_alphanumeric) && !line.starts_with(STATED);
    text.config.readings.is_empty() && text.code().lines().any(is_content)
}

fn uses_another_file(text: &Text<'_>) -> bool {
    let system = text.config.system;
    let entries = || text.entries();
    // What follows an include overrides it.
    let timeout = text.found("failure-timeout").map(|found| found.line);
    let is_reference = |entry: &Entry| match (&*entry.name, entry.form) {
        ("include", Form::Spaced) => system.info.form != Form::Yaml && timeout < Some(entry.line),
        ("import", Form::Xml | Form::Yaml) => system.info.is_called(entry.parent()),
        (name, _) => name.to_lowercase().starts_with("existingconfig") && !entry.is_empty(),
    };
    let mut files = system.info.files.split_whitespace().peekable();
    let has_volume = files.peek().is_some() && text.has("configMap:");
    let is_mounted = has_volume || files.any(|it| text.has(it)) || has_config_directory(text);
    let has_variables = text.has_one_of("env_file: configMapRef:");
    let has_environment = system.info.reads_environment && has_variables;
    let is_deployment = text.has("image:") || entries().any(|it| it.form == Form::Flag);
    let has_file = text.has("kind: ConfigMap")
        || entries().any(|it| it.name == "config" && it.form == Form::Yaml && it.value != "[…]")
        || entries().any(|it| it.form == Form::Yaml && system.in_section(it).is_some())
        || !text.config.readings.is_empty();
    entries().any(is_reference) || (is_mounted || has_environment) && is_deployment && !has_file
}

/// Returns whether it names the directory of the system's files, like `/etc/NAME` or `/opt/NAME/conf`.
fn has_config_directory(text: &Text<'_>) -> bool {
    let words = || text.config.system.info.words.split(' ');
    let is_system = |name: &str| name.len() > 3 && words().any(|word| word.starts_with(name));
    let mut paths = text
        .code()
        .split(|c: char| c.is_whitespace() || "\"':,[]".contains(c));
    paths.any(
        |path| match Vec::from_iter(path.trim_end_matches('/').rsplitn(3, '/'))[..] {
            [name, "etc", _] | ["conf" | "config", name, _] => is_system(name),
            _ => false,
        },
    )
}

/// Returns whether a section of known settings gets its content from somewhere else.
fn has_variable_section(text: &Text<'_>) -> bool {
    let names = text.config.system.names();
    let sections = names.filter_map(|name| name.sections().rsplit('.').next());
    let mut sections: Vec<&str> = sections.filter(|name| name.len() > 9).collect();
    sections.dedup();
    let lines = text.code().lines().map(str::trim);
    let lines: Vec<&str> = lines.filter(|line| !line.is_empty()).collect();
    let is_variable = |value: &str| {
        let inserts = ["toYaml", "toJson", "to_", "include"];
        let starts = ["${", "var.", "local."];
        value.starts_with("{{") && inserts.iter().any(|word| value.contains(word))
            || starts.iter().any(|start| value.starts_with(start))
    };
    let is_filled = |(at, line): (usize, &&str)| {
        let bare = (line.trim_end_matches('{'), "");
        let (head, rest) = line.split_once([':', '=']).unwrap_or(bare);
        let head = head.trim_end_matches(['"', ' ']);
        let rest = rest.trim_start_matches([' ', '"']);
        let next = lines.get(at + 1).filter(|_| ["", "{"].contains(&rest));
        sections.iter().any(|name| head.ends_with(name)) && is_variable(next.unwrap_or(&rest))
    };
    // Helm values have the section itself beside the template that inserts it.
    let is_in_file = text.has(".Values") && !text.config.found.is_empty();
    !is_in_file && lines.iter().enumerate().any(is_filled)
}
