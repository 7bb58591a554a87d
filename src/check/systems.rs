//! The settings of systems that gossip in production: names, meanings and defaults, and what a configuration file says about them.

use std::sync::LazyLock;

pub use configuration::{Configuration, Found, Unknown};
pub use mistakes::Warning;

mod account;
mod amount;
mod configuration;
mod entries;
mod facts;
mod mistakes;
mod names;
mod paste;
mod recognition;
mod settings;
mod values;

pub(crate) use account::{Doubt, Mention, State};
pub(crate) use amount::{Amount, write_time};

pub(crate) use paste::Paste;
#[cfg(any(test, not(target_arch = "wasm32")))]
pub(crate) use paste::Place;

/// What a setting means, whatever a system calls it.
#[derive(Debug)]
pub struct Concept {
    /// Its name: `probe-interval`.
    pub name: &'static str,
    /// Its meaning.
    pub is: &'static str,
    /// The effect of too low a value.
    pub too_low: &'static str,
    /// The effect of too high a value.
    pub too_high: &'static str,
    /// The option of the simulated protocol that stands for it; empty if none does.
    pub(crate) option: &'static str,
}

/// A system that gossips.
#[derive(Debug)]
pub struct System {
    /// Its name.
    pub name: &'static str,
    /// The simulated protocol that stands for it, as the arguments of the command `protocol`.
    pub protocol: &'static str,
    /// Words that tell its configuration from others.
    marks: Vec<&'static str>,
    /// The sections of other components, whose settings have the same names.
    foreign: Vec<&'static str>,
    /// Each name of a setting: the place of the setting, the name, and the name without its sections.
    spellings: Vec<(usize, &'static str, &'static str)>,
    /// Its settings.
    pub keys: Vec<Key>,
    /// The traits of each setting, as the table has them.
    traits: Vec<&'static str>,
}

/// A setting of a system.
#[derive(Debug)]
pub struct Key {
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

impl Key {
    /// Returns its meaning in words.
    #[must_use]
    pub fn is(&self) -> &'static str {
        self.concept.map_or(self.note, |concept| concept.is)
    }
}

/// Returns the lines of a table without comments.
fn lines(text: &'static str) -> impl Iterator<Item = &'static str> {
    text.lines()
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
}

fn cells(line: &'static str) -> impl Iterator<Item = &'static str> {
    line.split('|').map(str::trim)
}

/// The meanings of settings.
pub static CONCEPTS: LazyLock<Vec<Concept>> = LazyLock::new(|| {
    let concept = |line| {
        let mut cells = cells(line);
        let mut next = || cells.next().unwrap_or_default();
        Concept {
            name: next(),
            is: next(),
            too_low: next(),
            too_high: next(),
            option: next(),
        }
    };
    lines(include_str!("systems/concepts.txt"))
        .map(concept)
        .collect()
});

/// The systems, and their settings.
pub static SYSTEMS: LazyLock<Vec<System>> = LazyLock::new(|| {
    let mut all: Vec<System> = Vec::new();
    for line in lines(include_str!("systems/systems.txt")) {
        let mut cells = cells(line);
        let mut next = || cells.next().unwrap_or_default();
        let (first, second, third) = (next(), next(), next());
        let list = |text: &'static str| text.split(", ").collect();
        match all.last_mut().filter(|_| line.starts_with(' ')) {
            None => all.push(System {
                name: first,
                protocol: second,
                marks: list(third),
                foreign: next().split_whitespace().collect(),
                spellings: Vec::new(),
                keys: Vec::new(),
                traits: Vec::new(),
            }),
            Some(system) => {
                let fixed = first
                    .strip_prefix('[')
                    .and_then(|name| name.strip_suffix(']'));
                let (at, names): (_, Vec<_>) = (system.keys.len(), list(fixed.unwrap_or(first)));
                let spellings = names.iter().map(|name| (at, *name, names::leaf(name)));
                system.spellings.extend(spellings);
                system.traits.push(next());
                system.keys.push(Key {
                    names,
                    usual: second,
                    concept: CONCEPTS.iter().find(|concept| concept.name == third),
                    note: third.trim_start_matches([':', ' ']),
                    is_fixed: fixed.is_some(),
                });
            }
        }
    }
    all
});

#[cfg(test)]
pub(crate) mod tests;
