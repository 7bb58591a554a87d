//! Accounts for every mention of a known setting, and lists what forbids the answer "safe".

use std::collections::{BTreeMap, BTreeSet};

use super::facts::{
    DOUBTFUL_SYSTEM, OTHER_CODE, PIECE, STATED, STRAY_VALUE, Test, UNKNOWN_SETTING,
};
use super::keys::{Quirk, Role, accepted, ends};
use super::mistakes::Severity;
use super::names::{Fit, Name};
use super::values::Gap;
use super::{Configuration, Found, Key, Recognised, System};
use crate::base::sort;
use crate::base::text::joined;
use crate::check::amount::{Amount, write_time};
use crate::check::document::{Form, OtherCode, Unclear, written_names};

/// The most places of a program that are named.
const UNCLEAR_MAX: usize = 20;
/// A time between two calls to lost nodes with which a split heals.
const EXAMPLE_RECONNECT_MILLIS: f64 = 30e3;

/// What several doubts can have in common.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Cause {
    Unknown,
    TwoValues,
    Gap(Gap),
    Code(Unclear),
}

/// A reason why a configuration cannot be called safe, whatever the model says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Doubt {
    /// The setting, if the doubt is about one.
    pub(crate) name: Option<String>,
    /// Its line, from 1.
    pub(crate) line: Option<usize>,
    /// What is in doubt and what to add, without a capital and a full stop.
    pub(crate) sentence: String,
    cause: Option<Cause>,
}

impl Doubt {
    /// Returns a doubt, about the setting with that name and line if there is one.
    fn new(setting: Option<(&str, usize)>, sentence: impl Into<String>) -> Self {
        Self {
            name: setting.map(|(name, _)| name.to_owned()),
            line: setting.map(|(_, line)| line),
            sentence: sentence.into(),
            cause: None,
        }
    }

    /// Returns a doubt about a line, with the name in it if an output may have that.
    fn in_line(name: Option<&str>, line: usize, sentence: String) -> Self {
        Self {
            name: name.map(str::to_owned),
            line: Some(line),
            sentence,
            cause: None,
        }
    }

    fn because(self, cause: Cause) -> Self {
        let cause = Some(cause);
        Self { cause, ..self }
    }

    /// Returns whether two doubts say the same about their settings.
    pub(crate) fn is_like(&self, other: &Self) -> bool {
        self.cause.is_some() && self.cause == other.cause
    }

    pub(crate) fn is_about(&self, key: &Key) -> bool {
        // A link does not have the names in a program.
        let is_of_code = matches!(self.cause, Some(Cause::Code(_)));
        !is_of_code && key.names.iter().any(|it| self.name.as_deref() == Some(it))
    }

    /// Returns a doubt that the question has to settle, and no line of the text.
    pub(crate) fn of_question(sentence: &str) -> Self {
        Self::new(None, sentence)
    }

    /// Returns the doubt about a piece of a configuration that leaves out `what`.
    pub(crate) fn left_out(what: &str) -> Self {
        let why = format!("it is only a piece, and a chart or another file may set {what}");
        Self::new(None, why + "; check the whole configuration")
    }
}

impl Configuration {
    /// Searches the text for the names of settings, whatever the parsers made of it. A name without an entry is unread.
    pub(super) fn account(&mut self, matches: &[Option<(Name, Fit)>]) {
        let mut explained: BTreeMap<(usize, &str), usize> = BTreeMap::new();
        let mut counted = BTreeSet::new();
        for (entry, found) in self.document.entries.iter().zip(matches) {
            // An alias of YAML repeats an entry in another section, but not its mention.
            if let Some((name, _)) = found.filter(|_| counted.insert((entry.line, &entry.path))) {
                // A constant or an anchor can have the name of its setting, in both lines.
                let is_named = usize::from(entry.value_line != entry.line);
                *explained.entry((entry.line, name.leaf)).or_default() += 1 + is_named;
                *explained.entry((entry.value_line, name.leaf)).or_default() += is_named;
            }
        }
        for gap in self.readings.iter().filter(|it| !it.is_understood()) {
            explained.insert((gap.line, gap.leaf), usize::MAX);
        }
        let is_fact = |text: &str| text.starts_with(STATED) && text.split(' ').count() <= 3;
        let is_program = self.document.is_code && self.system.vendor.form(self) == Form::Code;
        for (line, text) in (1..).zip(self.document.code.lines()) {
            let written = is_program.then(|| written_names(text));
            let text = written.as_deref().unwrap_or(text);
            for name in self.system.mentioned(if is_fact(text) { "" } else { text }) {
                let left = explained.entry((line, name.leaf)).or_default();
                if *left == 0 {
                    self.readings.push(Found::lacking(name, line, Gap::Unread));
                }
                *left = left.wrapping_sub(1);
            }
        }
        sort::sort_by_key(&mut self.readings, |found| found.line);
    }

    /// Returns the readings without those that repeat the one before.
    pub(crate) fn mentions(&self) -> impl Iterator<Item = &Found> {
        let is_same = |a: &Found, b: &Found| (a.line, a.key, &a.plain) == (b.line, b.key, &b.plain);
        self.readings.chunk_by(is_same).map(|same| &same[0])
    }

    /// Returns the readings of a setting that the answer depends on, in their order: the first of each gap, the last value, and the
    /// first other value.
    pub(super) fn decisive(&self, key: &Key) -> Vec<&Found> {
        let last = self.readings_of(key).rfind(|it| it.is_understood());
        let mut kept: Vec<&Found> = Vec::new();
        for found in self.readings_of(key) {
            let is_last = last.is_some_and(|last| std::ptr::eq(last, found));
            let is_new = !kept.iter().any(|other| other.gap() == found.gap());
            if is_last || is_new && last.is_none_or(|last| last.value != found.value) {
                kept.push(found);
            }
        }
        kept
    }

    /// Returns the systems to choose from, if it is in doubt which one this is.
    pub(crate) fn possible_systems(&self) -> impl Iterator<Item = &'static System> {
        let all = [self.system].into_iter().chain(self.rival);
        all.filter(|_| self.has(&DOUBTFUL_SYSTEM))
    }

    /// Returns the products to choose from, if the text does not tell which one it configures.
    pub(crate) fn possible_products(&self) -> &'static [&'static str] {
        let is_open = self.system.vendor.is_product_open(self);
        if is_open {
            self.system.info.products
        } else {
            &[]
        }
    }

    /// Returns it as the configuration of each further product that it can be for, with the name of that.
    pub(crate) fn as_other_products(&self) -> Vec<(&'static str, Self)> {
        let read = |name: &&'static str| {
            let recognised = Recognised {
                system: self.system,
                chosen: Some(name),
                is_doubtful: false,
                is_mention: false,
                rival: None,
            };
            (*name, Self::of(&self.document, recognised))
        };
        // A further doubt shows a section or a target that this product does not have.
        let doubts = self.doubts_about_whole();
        let others = self.possible_products().iter().skip(1).map(read);
        others
            .filter(|(_, other)| {
                other
                    .doubts_about_whole()
                    .iter()
                    .all(|it| doubts.contains(it))
            })
            .collect()
    }

    /// Returns everything in the text that forbids the answer "safe".
    pub(crate) fn doubts(&self) -> Vec<Doubt> {
        let keys = self.keys();
        let mut about_keys: Vec<Doubt> = keys.flat_map(|key| self.doubts_about(key)).collect();
        sort::sort_by_key(&mut about_keys, |doubt| doubt.line);
        let mut all = self.doubts_about_whole();
        all.append(&mut about_keys);
        let mistakes = self.mistakes().into_iter();
        let unsettled = mistakes.filter(|it| it.severity == Severity::Unsettled);
        all.extend(unsettled.filter_map(|it| Some(Doubt::left_out(it.fix?.0))));
        all.extend(self.all_left_out().filter(|_| all.is_empty()));
        let has_cluster = self.why_no_cluster().is_none();
        all.extend(self.system.facts().filter_map(|fact| match fact.test {
            Test::Obstacle(_, sentence) if self.has(fact) && has_cluster => {
                Some(Doubt::new(None, sentence))
            }
            _ => None,
        }));
        all
    }

    /// Returns the doubt about a piece that sets nothing that the model reads.
    pub(crate) fn all_left_out(&self) -> Option<Doubt> {
        let is_bare = self.modelled().all(|key| self.value_of(key).is_none());
        let mut keys = self.modelled();
        let example = keys.find_map(|key| self.system.vendor.spelling(self, key))?;
        let what = format!("{example} and everything else about gossip");
        (is_bare && self.has(&PIECE)).then(|| Doubt::left_out(&what))
    }

    /// Returns the doubts that leave all defaults in doubt.
    fn doubts_about_whole(&self) -> Vec<Doubt> {
        if let Some(why) = self
            .why_no_configuration()
            .filter(|_| !self.has(&DOUBTFUL_SYSTEM))
        {
            return vec![Doubt::new(None, why)];
        }
        let systems: Vec<&str> = self.possible_systems().map(|it| it.name).collect();
        let system = match systems[..] {
            [one, other] => Some(format!(
                "it could configure {one} or {other}; choose the system whose settings it has, or paste only its part"
            )),
            [one] => Some(format!(
                "too little in it shows that it configures {one}; choose the system whose settings it has, or paste more of it"
            )),
            _ => None,
        };
        let facts = self.system.facts().filter(|fact| self.has(fact));
        let facts = facts.filter_map(|fact| match fact.test {
            Test::Doubt(_, sentence) | Test::NoCluster(_, sentence) => Some(sentence.to_owned()),
            _ => None,
        });
        let sentences = system.into_iter().chain(facts);
        let mut all: Vec<Doubt> = sentences.map(|it| Doubt::new(None, it)).collect();
        let unknown = || self.unknown.iter().filter(|it| it.near.is_none());
        for setting in unknown() {
            let name = setting.label();
            let line = setting.line;
            let advice = if self.document.is_code {
                "; remove it here to check the rest"
            } else {
                ", which is among the settings of the cluster; check its spelling"
            };
            let sentence = format!(
                "no model here reads {name} in line {line}{advice}, or test it in a real cluster"
            );
            all.push(
                Doubt::in_line(setting.name.as_deref(), line, sentence).because(Cause::Unknown),
            );
        }
        // A link does not have the name.
        if self.has(&UNKNOWN_SETTING) && unknown().count() == 0 {
            all.push(Doubt::new(
                None,
                "a name that no model here reads is among the settings of the cluster; test it in a real cluster",
            ));
        }
        all.extend(self.doubts_about_other_code());
        all
    }

    /// Returns why the values that were read may not be those that the library gets.
    pub(crate) fn why_stray(&self) -> Option<String> {
        let first = self.doubts_about_other_code().into_iter().next()?;
        self.has(&STRAY_VALUE).then_some(first.sentence)
    }

    fn doubts_about_other_code(&self) -> Vec<Doubt> {
        // A link does not have the names.
        if self.has(&OTHER_CODE) && self.other_code.is_empty() {
            let sentence = "its settings are made or changed by code that the check cannot follow; paste only the constructor and the \
                lines that set its values";
            return vec![Doubt::new(None, sentence)];
        }

        let doubt = |OtherCode { kind, name, line }: &OtherCode| {
            let shown = self.is_shown_in_code(name, *line).then_some(&**name);
            let name = shown.unwrap_or("an expression");
            let sentence = match kind {
                Unclear::Source => format!(
                    "line {line} takes settings from {name}, which the check cannot follow; paste the constructor and the lines \
                    that set its values instead, with one local variable"
                ),
                Unclear::Mention => format!(
                    "line {line} uses {name} in a way that may change the settings; paste the lines that set the values instead, \
                    or remove it if it changes no timer"
                ),
                Unclear::Value => format!(
                    "the library may not get {name} from line {line}; paste only the settings object that it gets, \
                    with its values right after its constructor"
                ),
                Unclear::Second => format!(
                    "{name} in line {line} has a second settings object; paste one at a time"
                ),
            };
            Doubt::in_line(shown, *line, sentence).because(Cause::Code(*kind))
        };
        // The later kinds mostly follow from the first.
        let first = self
            .other_code
            .iter()
            .filter(|it| it.kind == self.other_code[0].kind);
        first.take(UNCLEAR_MAX).map(doubt).collect()
    }

    fn doubts_about(&self, key: &Key) -> Vec<Doubt> {
        use Gap::{Conditional, Unread, Variable};
        let decisive = self.decisive(key).into_iter();
        let (values, mut gaps): (Vec<_>, Vec<_>) = decisive.partition(|it| it.is_understood());
        let role = self.role(key);
        // Whatever such a setting is, it changes no figure; but a system may refuse a wrong one.
        let is_harmless = matches!(role, Role::Harmless | Role::Ignored);
        let is_open = |gap| matches!(gap, Some(Variable | Conditional | Unread));
        gaps.retain(|it| !is_harmless || !is_open(it.gap()));
        // That a name stands somewhere adds nothing to a better reason.
        if gaps.len() > 1 {
            gaps.retain(|it| it.gap() != Some(Unread));
        }
        let about = |found: &Found, sentence| Doubt::new(Some((found.name, found.line)), sentence);
        let explained = |found: &&Found| Doubt {
            cause: found
                .gap()
                .filter(|gap| is_open(Some(*gap)) && !key.is_fixed)
                .map(Cause::Gap),
            ..about(found, self.explain(found, values.last().copied()))
        };
        let mut all: Vec<Doubt> = gaps.iter().map(explained).collect();
        match (&values[..], self.system.row(key).tolerated()) {
            ([one, last], _) if !is_harmless => {
                let [a, b] = [one, last].map(|it| format!("{} in line {}", it.plain, it.line));
                let why = format!("{} has two values, {a} and {b}", last.name);
                all.push(
                    about(last, why + "; keep one, or check each by itself")
                        .because(Cause::TwoValues),
                );
            }
            ([.., found], Some(range)) if !self.is_tolerated(found.name, range) => {
                let name = found.name;
                let value = found.understood();
                let usual = self.default_of(key);
                let covered = match range {
                    "" => format!("only its default {usual} is modelled"),
                    _ => format!("the model covers only {}", accepted(range)),
                };
                let why = format!(
                    "{name} {value} can change the answer, but {covered}; test it in a real cluster"
                );
                all.push(about(found, why));
            }
            _ => {}
        }
        all
    }

    /// Returns whether a setting has its default, or is switched or within a range.
    fn is_tolerated(&self, name: &str, range: &str) -> bool {
        let amount = self.amount(name);
        let number = amount.number();
        let usual = self.default_amount(name);
        let is_within = |[low, high]: [f64; 2]| number.is_none_or(|it| (low..=high).contains(&it));
        amount == usual || ends(range).is_some_and(is_within)
    }

    /// Returns why a reading has no value, and what to add.
    fn explain(&self, found: &Found, value: Option<&Found>) -> String {
        let name = found.name;
        let leaf = found.leaf;
        let line = found.line;
        let key = found.key;
        let sections = name[..name.len() - leaf.len()].trim_end_matches('.');
        let example = self.written(key, &self.example_amount(found));
        let needed = self.needed(key);
        let value = value.map(Found::understood);
        let why = match found.gap().unwrap_or(Gap::Unread) {
            Gap::Variable if let Some(value) = value => {
                format!(
                    "is a variable, which can replace {value}; \
                put in its value in production"
                )
            }
            Gap::Variable => "comes from a variable; put in its value".into(),
            Gap::Conditional => "depends on a condition; keep only the branch that applies".into(),
            Gap::Misplaced
                if sections.is_empty()
                    || self
                        .entry_of(found)
                        .is_some_and(|it| it.path.ends_with(name)) =>
            {
                let name = Name::new(key, name, self.system.row(key).section);
                let path = self.system.vendor.path(self, name).join(".");
                format!(
                    "stands inside a section where it is not read; write it as {path}, with no section around that"
                )
            }
            Gap::Misplaced => {
                format!("is outside {sections}; move it there if it is meant for gossip")
            }
            Gap::Misspelt => {
                return format!("line {line} misspells {name}; write {leaf}, or remove it");
            }
            Gap::Unread if key.is_fixed => format!(
                "cannot be set in the configuration of {}; check it with the system that has this setting",
                self.system.name
            ),
            Gap::Unread if self.document.is_code && !self.system.vendor.form(self).is_code() => {
                format!(
                    "is read only from configuration files; paste it without the program, like {name} = {example}"
                )
            }
            Gap::Unread => "cannot be read in this form; write it with a plain value, as in a configuration file, or remove it".into(),
            _ => format!("cannot be read as {needed}; write it like {example}"),
        };
        format!("{name} in line {line} {why}")
    }

    /// Returns a value that shows how to write a setting: its default, unless that turns the calls to lost nodes off.
    fn example_amount(&self, found: &Found) -> Amount {
        let concept = found.key.concept.map(|it| it.name);
        let calls_lost_nodes = matches!(concept, Some("reconnect-interval" | "reconnect-time"));
        match self.default_amount(found.name) {
            Amount::Time(0.0) if calls_lost_nodes => Amount::Time(EXAMPLE_RECONNECT_MILLIS),
            usual => usual,
        }
    }

    /// Returns the kind of value that a setting takes, in words.
    fn needed(&self, key: &Key) -> String {
        let row = self.system.row(key);
        let longest = write_time(Amount::TIME_MAX.as_secs_f64() * 1e3);
        match Amount::read(key.usual) {
            _ if row.has(Quirk::Bare) || row.has(Quirk::Fraction) => "a number".to_owned(),
            Amount::Time(_) => format!("a time from 0s to {longest}"),
            Amount::Number(_) => format!("a whole number from 0 to {}", Amount::NUMBER_MAX),
            Amount::Flag(_) => "true or false".to_owned(),
            Amount::Word(_) => joined(&row.choices(), "or"),
        }
    }

    /// Returns whether the value in effect is beyond doubt: so are the system, the profile, and all mentions of the setting.
    pub(crate) fn is_certain(&self, name: &str) -> bool {
        let is_clear = |key: &Key| {
            self.decisive(key).len() <= 1 && self.readings_of(key).all(Found::is_understood)
        };
        let is_clear = |name| self.setting(name).is_none_or(is_clear);
        let is_default_known = || is_clear("profile") && self.doubts_about_whole().is_empty();
        let is_known = self.found_as(name).is_some() || is_default_known();
        is_clear(name) && is_known && !self.has(&DOUBTFUL_SYSTEM) && !self.has(&OTHER_CODE)
    }
}
