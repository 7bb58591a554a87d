//! Known mistakes in configurations, each with the place where users met it or where the vendor refuses it.

use super::facts::{DOUBTFUL_SYSTEM, PIECE};
use super::keys::Quirk;
use super::values::Gap;
use super::{Configuration, Found};
use crate::check::amount::Amount;

/// A known mistake.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Warning {
    /// What is wrong, and what to do.
    pub sentence: String,
    /// The address of a report or of the source code; empty if it follows from the runs.
    pub source: String,
}

/// A version of a program, and the source code that shows what it accepts.
#[derive(Debug)]
pub(crate) struct Release {
    pub(crate) program: &'static str,
    /// An address without `https://`.
    pub(crate) source: &'static str,
}

/// What a system does with a value of the wrong form, or out of bounds.
#[derive(Debug, Default)]
pub(crate) enum BadValue {
    #[default]
    Unknown,
    Refused(Release),
    /// It runs with the default.
    Skipped(Release),
}

/// Looks for a known mistake. It reads settings and facts, and never the text.
pub(crate) type Rule = fn(&Configuration) -> Option<Mistake>;

/// The effect of a mistake, the mildest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Severity {
    /// It does harm only in some deployments.
    Caution,
    /// It is a failure, unless the rest of the configuration has the setting that this piece leaves out.
    Unsettled,
    Failure,
    /// The program refuses the configuration.
    Refusal,
}

/// What a rule has found.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Mistake {
    pub(crate) warning: Warning,
    pub(crate) severity: Severity,
    /// The setting that mends it, and its value.
    pub(crate) fix: Option<(&'static str, Amount)>,
}

/// Returns a caution. Its `source` is `owner/repository#number`, or an address without `https://`.
pub(crate) fn caution(sentence: impl Into<String>, source: &str) -> Mistake {
    let source = match source.split_once('#') {
        Some((repository, number)) => format!("https://github.com/{repository}/issues/{number}"),
        None => format!("https://{source}"),
    };
    let sentence = sentence.into();
    Mistake {
        warning: Warning { sentence, source },
        severity: Severity::Caution,
        fix: None,
    }
}

/// Returns a mistake with which the system fails in every deployment.
pub(crate) fn failure(sentence: impl Into<String>, source: &str) -> Mistake {
    caution(sentence, source).with(Severity::Failure)
}

impl Release {
    /// Returns the mistake with which this release does not start.
    pub(crate) fn refuses(&self, cause: &str) -> Mistake {
        let sentence = format!("{cause}: {} does not start", self.program);
        caution(sentence, self.source).with(Severity::Refusal)
    }
}

impl Mistake {
    pub(crate) fn fixed_by(self, name: &'static str, value: Amount) -> Self {
        let fix = Some((name, value));
        Self { fix, ..self }
    }

    fn with(self, severity: Severity) -> Self {
        Self { severity, ..self }
    }
}

/// A setting in effect: its name, and its number or milliseconds. It is displayed as both.
pub(crate) struct Effective {
    pub(crate) name: &'static str,
    pub(crate) number: f64,
    amount: Amount,
}

impl std::fmt::Display for Effective {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} {}", self.name, self.amount)
    }
}

impl Configuration {
    /// Returns the warnings that the file alone settles.
    #[cfg(test)]
    pub(crate) fn warnings(&self) -> Vec<Warning> {
        let all = self.mistakes().into_iter();
        let settled = all.filter(|it| it.severity != Severity::Unsettled);
        settled.map(|it| it.warning).collect()
    }

    /// Returns the known mistakes with which the system certainly fails.
    pub(crate) fn failures(&self) -> impl Iterator<Item = Mistake> + use<> {
        let all = self.mistakes().into_iter();
        all.filter(|it| it.severity >= Severity::Failure)
    }

    pub(crate) fn mistakes(&self) -> Vec<Mistake> {
        let found = self.keys().filter_map(|key| self.value_of(key));
        let of_rules = self.system.info.rules.iter().map(|rule| rule(self));
        let all = found.map(|it| self.bad_value(it)).chain(of_rules).flatten();
        let has_cluster = self.why_no_cluster().is_none();
        let all = all.filter(|it| has_cluster || it.severity == Severity::Refusal);
        let weighed = all.map(|mistake| match mistake.fix {
            _ if mistake.severity == Severity::Caution => mistake,
            _ if self.has(&DOUBTFUL_SYSTEM) => mistake.with(Severity::Caution),
            Some((name, _)) if self.is_left_out(name) => mistake.with(Severity::Unsettled),
            _ => mistake,
        });
        weighed.collect()
    }

    /// Returns whether this is a piece of a configuration that does not have a setting, so that the rest may.
    pub(crate) fn is_left_out(&self, name: &str) -> bool {
        self.has(&PIECE) && self.found_as(name).is_none()
    }

    /// Returns settings in effect; `None` if the system lacks one, or if one is in doubt.
    pub(crate) fn effective<const N: usize>(&self, names: [&str; N]) -> Option<[Effective; N]> {
        let effective = |name| {
            let key = self.setting(name)?;
            let amount = self.amount(name);
            Some(Effective {
                name: self.value_of(key).map_or(key.names[0], |found| found.name),
                number: amount.number().filter(|_| self.is_certain(name))?,
                amount,
            })
        };
        Vec::from_iter(names.into_iter().map_while(effective))
            .try_into()
            .ok()
    }

    /// Returns whether a time has a unit or a fraction where the system takes a whole number.
    pub(super) fn is_malformed(&self, found: &Found) -> bool {
        let is_bare = self.system.row(found.key).has(Quirk::Bare);
        is_bare && found.value.number().is_some() && found.plain.parse::<u64>().is_err()
    }

    fn bad_value(&self, found: &Found) -> Option<Mistake> {
        let (cause, fix) = self.fault_of(found)?;
        match &self.system.info.bad_value {
            BadValue::Unknown => None,
            BadValue::Refused(release) => Some(Mistake {
                fix: fix.map(|value| (found.name, value)),
                ..release.refuses(&cause)
            }),
            BadValue::Skipped(Release { program, source }) => {
                let effect = format!("{program} logs an error, and runs with {}", found.key.usual);
                Some(caution(format!("{cause}: {effect}"), source))
            }
        }
    }

    /// Returns what is wrong with a value, and the value that was probably meant.
    fn fault_of(&self, found: &Found) -> Option<(String, Option<Amount>)> {
        let name = found.name;
        let plain = &found.plain;
        if found.gap() == Some(Gap::WrongUnit) {
            // Days have a meaning, but a number alone has none.
            let meant = Some(Amount::read(&found.written));
            let meant = meant.filter(|it| matches!(it, Amount::Time(_)) && it.is_in_bounds());
            let cause = format!("{name} needs a unit like ms, s, m or h, right after its number");
            return Some((cause, meant));
        }
        if self.is_malformed(found) {
            let milli = if found.key.unit() == 1.0 { "milli" } else { "" };
            let cause = format!("{name} takes whole {milli}seconds without a unit, not {plain}");
            return Some((cause, Some(found.value.clone())));
        }
        let [least, most] = self.system.row(found.key).bounds();
        let (side, bound, meant) = match found.value.number()? {
            number if number < least => ("below", least, self.default_amount(name)),
            number if number > most => ("above", most, Amount::Number(most)),
            _ => return None,
        };
        let bound = found.value.with_number(bound);
        Some((format!("{name} {plain} is {side} {bound}"), Some(meant)))
    }
}
