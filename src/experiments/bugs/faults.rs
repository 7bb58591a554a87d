//! The kinds of faults that a search may use.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::base::text::{joined, nearest, printable};

/// A kind of fault, in the order of [`Faults::NAMES`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fault {
    Loss,
    Duplicate,
    Reorder,
    Partition,
    Freeze,
    Restart,
    Amnesia,
}

impl Fault {
    pub(super) const ALL: [Self; 7] = [
        Self::Loss,
        Self::Duplicate,
        Self::Reorder,
        Self::Partition,
        Self::Freeze,
        Self::Restart,
        Self::Amnesia,
    ];
}

/// A set of kinds of faults; by default all but amnesia, which few protocols claim to survive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Faults(u8);

const NONE: &str = "none";

impl Default for Faults {
    fn default() -> Self {
        Self((1 << Fault::Amnesia as u8) - 1)
    }
}

impl Faults {
    /// The names of all kinds.
    pub const NAMES: [&'static str; 7] = [
        "loss",
        "duplicate",
        "reorder",
        "partition",
        "freeze",
        "restart",
        "amnesia",
    ];

    /// Reads names with commas between them, `all` or `none`.
    ///
    /// # Errors
    /// One sentence if a name is unknown.
    pub fn parse(text: &str) -> Result<Self, String> {
        let all = joined(&Self::NAMES, "and");
        let text = text.to_ascii_lowercase();
        let mut words = text.split([',', ' ']).filter(|word| !word.is_empty());
        if words.clone().next().is_none() {
            return Err(format!("name some of the faults {all}, or {NONE}"));
        }
        words.try_fold(Self(0), |faults, word| match word {
            NONE => Ok(faults),
            "all" => Ok(Self((1 << Self::NAMES.len()) - 1)),
            _ if Self::bit(word) > 0 => Ok(Self(faults.0 | Self::bit(word))),
            _ => {
                let near = nearest(word, Self::NAMES.into_iter());
                let advice = near.map_or(format!("there are {all}"), |near| {
                    format!("did you mean {near}?")
                });
                Err(format!("there is no fault {}; {advice}", printable(word)))
            }
        })
    }

    fn bit(name: &str) -> u8 {
        let place = Self::NAMES.iter().position(|known| *known == name);
        place.map_or(0, |place| 1 << place)
    }

    /// Returns whether it has the kind with that name.
    #[must_use]
    pub fn has(self, name: &str) -> bool {
        self.0 & Self::bit(name) != 0
    }

    /// Returns it with the kind of that name added or taken away.
    #[must_use]
    pub fn toggled(self, name: &str) -> Self {
        Self(self.0 ^ Self::bit(name))
    }

    pub(super) fn kinds(self) -> impl Iterator<Item = Fault> {
        let is_in = move |fault: &Fault| self.0 & (1 << *fault as u8) != 0;
        Fault::ALL.into_iter().filter(is_in)
    }
}

impl fmt::Display for Faults {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names = self.kinds().map(|fault| Self::NAMES[fault as usize]);
        match names.collect::<Vec<_>>().join(",") {
            names if names.is_empty() => f.write_str(NONE),
            names => f.write_str(&names),
        }
    }
}
