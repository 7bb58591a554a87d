//! The settings of a system: their names, defaults and meanings, and the part that each has in an answer.

use std::sync::LazyLock;

use crate::check::amount::Amount;

/// What a setting means, whatever a system calls it.
#[derive(Debug)]
pub(crate) struct Concept {
    /// Its name: `probe-interval`.
    pub name: &'static str,
    /// Its meaning.
    pub is: &'static str,
    /// The option of the simulated protocol that stands for it; empty if none does.
    pub(crate) option: &'static str,
}

/// The meanings of settings.
pub(crate) static CONCEPTS: LazyLock<Vec<Concept>> = LazyLock::new(|| {
    let concept = |line: &'static str| {
        let mut cells = line.split('|').map(str::trim);
        let mut next = || cells.next().unwrap_or_default();
        Concept {
            name: next(),
            is: next(),
            option: next(),
        }
    };
    let lines = include_str!("concepts.txt").lines();
    let rows = lines.filter(|line| !line.starts_with('#'));
    rows.map(concept).collect()
});

/// A setting of a system.
#[derive(Debug)]
pub(crate) struct Key {
    /// Its names.
    pub names: Vec<&'static str>,
    /// Its default.
    pub usual: &'static str,
    /// Its meaning, if the simulation has it.
    pub concept: Option<&'static Concept>,
    /// Otherwise, its meaning in words.
    pub note: &'static str,
    /// Whether users cannot change it.
    pub is_fixed: bool,
}

/// Each setting exists once, in its system.
impl PartialEq for Key {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Key {
    /// Returns its meaning in words.
    pub(crate) fn is(&self) -> &'static str {
        self.concept.map_or(self.note, |concept| concept.is)
    }

    /// Returns the milliseconds in the unit of its default.
    pub(crate) fn unit(&self) -> f64 {
        let unit = self.usual.trim_start_matches(|c: char| !c.is_alphabetic());
        Amount::read(&format!("1{unit}")).number().unwrap_or(1.0)
    }
}

/// The part that a setting has in an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Role {
    /// The model reads it.
    Modelled,
    /// A rule about a known mistake reads it.
    Judged,
    /// It changes no figure.
    Harmless,
    /// The system accepts it, and nothing in it reads it.
    Ignored,
    /// It can change the answer, and no model reads it. Only its default can be safe, and the values in a range like `1s..`.
    Unmodelled(&'static str),
}

/// A peculiarity of a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Quirk {
    Fixed,
    /// No text sets it: it is the [`Rejoin`](crate::check::models::Rejoin) of the question.
    Asked,
    /// A time that is written as a number in the unit of its default.
    Bare,
    /// Such a time that the system reads after its start, or only in some modes. A wrong one proves no refusal.
    Lazy,
    /// A number that need not be whole.
    Fraction,
    /// It takes a time or `off`, whatever its default is.
    TimeOrOff,
    ZeroIsDefault,
    /// The range outside which the system refuses it, like `5..16`.
    Bounds(&'static str),
    /// The range in which it is [harmless](Role::Harmless). A value outside is a doubt, but a variable is not.
    Within(&'static str),
    /// A profile, and the default in it.
    In(&'static str, &'static str),
    /// The words that it chooses from, separated by spaces.
    Choices(&'static str),
}

/// A setting as the file of its system lists it.
#[derive(Debug)]
pub(crate) struct Row {
    pub(crate) role: Role,
    pub(crate) section: &'static str,
    /// Its names, separated by commas.
    pub(crate) names: &'static str,
    pub(crate) usual: &'static str,
    /// The name of a concept, or words.
    pub(crate) meaning: &'static str,
    pub(crate) quirks: &'static [Quirk],
}

/// Lists [rows](Row) as `Role "names" = "default", "meaning", quirks;`. A heading like `["server."]` is the section of those below it.
macro_rules! keys {
    ($role:ident $($rest:tt)*) => { keys!([""] $role $($rest)*) };
    ($([$section:literal] $($role:ident $(($range:literal))? $names:literal = $usual:literal, $meaning:literal $(, $quirk:expr)*;)*)*) => {
        &[$($(Row {
            role: $role $(($range))?,
            section: $section,
            names: concat!($section, $names),
            usual: $usual,
            meaning: $meaning,
            quirks: &[$($quirk),*],
        },)*)*]
    };
}
pub(crate) use keys;

/// Returns the ends of a range like `5..16` or `1s..`, times in milliseconds.
pub(super) fn ends(range: &str) -> Option<[f64; 2]> {
    let (least, most) = range.split_once("..")?;
    let end = |text, open| Amount::read(text).number().unwrap_or(open);
    Some([end(least, 0.0), end(most, f64::MAX)])
}

/// Returns the values that a setting without a model may have, in words.
pub(crate) fn accepted(range: &str) -> String {
    match range.split_once("..") {
        None => "only the default".to_owned(),
        Some((least, "")) => format!("the default, or at least {least}"),
        Some(("", most)) => format!("the default, or at most {most}"),
        Some((least, most)) => format!("the default, or {least} to {most}"),
    }
}

impl Row {
    /// Returns the setting with the default of a profile.
    pub(super) fn key(&self, profile: &str) -> Key {
        Key {
            names: self.names.split(", ").collect(),
            usual: self.default_in(profile),
            concept: CONCEPTS.iter().find(|it| it.name == self.meaning),
            note: self.meaning,
            is_fixed: self.has(Quirk::Fixed) || self.has(Quirk::Asked),
        }
    }

    pub(crate) fn has(&self, wanted: Quirk) -> bool {
        self.quirks.contains(&wanted)
    }

    pub(super) fn default_in(&self, profile: &str) -> &'static str {
        let of_profile = self.quirks.iter().find_map(|it| match it {
            Quirk::In(name, usual) if *name == profile => Some(*usual),
            _ => None,
        });
        of_profile.unwrap_or(self.usual)
    }

    /// Returns the lowest and the highest value that the system accepts.
    pub(super) fn bounds(&self) -> [f64; 2] {
        let bounds = self.quirks.iter().find_map(|it| match it {
            Quirk::Bounds(range) => ends(range),
            _ => None,
        });
        bounds.unwrap_or([0.0, f64::MAX])
    }

    /// Returns the values that it may have beside its default, if no model reads it and others can change the answer.
    pub(crate) fn tolerated(&self) -> Option<&'static str> {
        if let Role::Unmodelled(range) = self.role {
            return Some(range);
        }
        self.quirks.iter().find_map(|it| match it {
            Quirk::Within(range) => Some(*range),
            _ => None,
        })
    }

    /// Returns the words that it chooses from; none if it takes other values.
    pub(super) fn choices(&self) -> Vec<&'static str> {
        let choices = self.quirks.iter().find_map(|it| match it {
            Quirk::Choices(words) => Some(words.split(' ').collect()),
            _ => None,
        });
        choices.unwrap_or_default()
    }
}
