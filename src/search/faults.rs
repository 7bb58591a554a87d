//! The kinds of faults that a search may use.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::base::text::{joined, nearest, printable};
use crate::protocol::Question;

/// A kind of fault, in the order of [`Faults::NAMES`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FaultKind {
    Loss,
    Duplicate,
    /// Messages are delayed, so that others overtake them.
    Reorder,
    Partition,
    Freeze,
    /// A crash, and later a restart with the books and the peers.
    Restart,
    /// A crash, and later a restart without them.
    Amnesia,
    /// A crash for good.
    Crash,
    Join,
    /// A link stays slow.
    Lag,
}

use FaultKind::{Amnesia, Crash, Duplicate, Freeze, Join, Lag, Loss, Partition, Reorder, Restart};

impl FaultKind {
    pub(super) const ALL: [Self; 10] = [
        Loss, Duplicate, Reorder, Partition, Freeze, Restart, Amnesia, Crash, Join, Lag,
    ];

    fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|fault| fault.name() == name)
    }

    fn name(self) -> &'static str {
        Faults::NAMES[self as usize]
    }

    fn bit(self) -> u16 {
        1 << self as u8
    }
}

/// A set of kinds of faults; by default those that a usual right protocol survives.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Faults {
    preset: Preset,
    /// A bit for each kind that it has beside those of the preset.
    kind_bits: u16,
}

/// A set whose kinds depend on the question of the script.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
enum Preset {
    None,
    #[default]
    Usual,
    All,
}

impl Preset {
    fn kinds(self, question: Option<Question>) -> &'static [FaultKind] {
        match (self, question) {
            (Self::None, _) => &[],
            (Self::Usual, None) => &[Loss, Duplicate, Reorder, Partition, Freeze, Restart],
            (Self::Usual, Some(Question::Members)) => &[Loss, Duplicate, Reorder, Crash, Join],
            (Self::Usual, Some(Question::Leader)) => {
                &[Loss, Duplicate, Reorder, Partition, Freeze, Crash, Join]
            }
            // No restarts, because a script has no disk for its requests.
            (Self::Usual, Some(_)) => &[Loss, Duplicate, Reorder, Partition, Freeze],
            // Without crash, join and lag: users' tests rely on what `all` has meant in the first releases.
            (Self::All, None) => &[
                Loss, Duplicate, Reorder, Partition, Freeze, Restart, Amnesia,
            ],
            (Self::All, Some(_)) => &FaultKind::ALL,
        }
    }
}

const NONE_NAME: &str = "none";

impl Faults {
    /// The names of all kinds.
    pub(crate) const NAMES: [&'static str; 10] = [
        "loss",
        "duplicate",
        "reorder",
        "partition",
        "freeze",
        "restart",
        "amnesia",
        "crash",
        "join",
        "lag",
    ];

    /// Reads names with commas or spaces between them, `all` or `none`.
    ///
    /// # Errors
    /// One sentence if a name is unknown.
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let all_names = joined(&Self::NAMES, "and");
        let text = text.to_ascii_lowercase();
        let mut words = text
            .split([',', ' '])
            .filter(|word| !word.is_empty())
            .peekable();
        if words.peek().is_none() {
            return Err(format!(
                "name some of the faults {all_names}, or {NONE_NAME}"
            ));
        }
        let mut faults = Self {
            preset: Preset::None,
            kind_bits: 0,
        };
        for word in words {
            match (word, FaultKind::from_name(word)) {
                (_, Some(fault)) => faults.kind_bits |= fault.bit(),
                ("all", _) => faults.preset = Preset::All,
                (NONE_NAME, _) => {}
                _ => {
                    let nearest_name = nearest(word, Self::NAMES.into_iter());
                    let advice = nearest_name
                        .map_or(format!("there are {all_names}"), |nearest_name| {
                            format!("did you mean {nearest_name}?")
                        });
                    return Err(format!("there is no fault {}; {advice}", printable(word)));
                }
            }
        }
        Ok(faults)
    }

    /// Returns the kinds that it has for a script with that question. Unresolved, it stands for those of a protocol without one.
    #[must_use]
    pub(crate) fn resolved(self, question: Option<Question>) -> Self {
        let kinds = self.preset.kinds(question).iter();
        Self {
            preset: Preset::None,
            kind_bits: kinds.fold(self.kind_bits, |bits, fault| bits | fault.bit()),
        }
    }

    /// Returns the set of all kinds, whatever the question.
    pub(crate) fn every_kind() -> Self {
        Self::parse(&Self::NAMES.join(",")).expect("BUG: these are the names")
    }

    /// Returns the sentence that names the kinds that it lacks, if there are any.
    pub(crate) fn untried_sentence(self) -> Option<String> {
        let names = self.untried();
        (!names.is_empty()).then(|| format!("Not tried: {}.", joined(&names, "and")))
    }

    /// Returns the names of the kinds that it lacks.
    pub(crate) fn untried(self) -> Vec<&'static str> {
        Self::NAMES
            .into_iter()
            .filter(|name| !self.has(name))
            .collect()
    }

    /// Returns whether it has the kind with that name.
    pub(crate) fn has(self, name: &str) -> bool {
        self.kinds().any(|fault| fault.name() == name)
    }

    /// Returns it with the kind of that name added or taken away.
    #[must_use]
    pub(crate) fn toggled(self, name: &str) -> Self {
        let mut toggled = self.resolved(None);
        toggled.kind_bits ^= FaultKind::from_name(name).map_or(0, FaultKind::bit);
        toggled
    }

    pub(super) fn kinds(self) -> impl Iterator<Item = FaultKind> {
        let bits = self.resolved(None).kind_bits;
        FaultKind::ALL
            .into_iter()
            .filter(move |fault| bits & fault.bit() != 0)
    }
}

impl fmt::Display for Faults {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self
            .kinds()
            .map(FaultKind::name)
            .collect::<Vec<_>>()
            .join(",")
        {
            names if names.is_empty() => f.write_str(NONE_NAME),
            names => f.write_str(&names),
        }
    }
}
