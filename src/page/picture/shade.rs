//! What the colour of a node says in the picture and on its tile.

use crate::analysis::question::Verdict;
use crate::page::subject::following::Followed;

/// The meaning of a node's colour.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) enum Shade {
    /// Who it is. A count, or the filled part of a dot, shows how many books it knows.
    #[default]
    Person,
    /// Whether it has heard the followed news.
    Heard(bool),
    /// Whether its answer is right; `None` if it is not asked.
    Answer(Option<Verdict>),
}

impl Shade {
    /// Returns the shade of the node at an index. News that is followed comes before the room's question.
    pub(crate) fn of(followed: Option<&Followed>, verdicts: &[Option<Verdict>], at: usize) -> Self {
        match (followed, verdicts.get(at)) {
            (Some(followed), _) => Self::Heard(followed.audience.has(at)),
            (None, Some(verdict)) => Self::Answer(*verdict),
            (None, None) => Self::Person,
        }
    }

    /// Returns whether the node's disc is filled; `None` if it shows how much the node knows.
    pub(crate) fn is_filled(self) -> Option<bool> {
        match self {
            Self::Person => None,
            Self::Heard(has_heard) => Some(has_heard),
            Self::Answer(verdict) => Some(verdict.is_some_and(|verdict| verdict.is_right)),
        }
    }

    /// Returns its CSS class.
    pub(crate) fn class(self) -> Option<&'static str> {
        match self {
            Self::Person | Self::Answer(None) => None,
            Self::Heard(true) => Some("heard"),
            Self::Heard(false) => Some("unheard"),
            Self::Answer(Some(verdict)) if verdict.is_right => Some("is-right"),
            Self::Answer(Some(_)) => Some("is-wrong"),
        }
    }

    /// Returns the same in words, for those who do not see the colour.
    pub(crate) fn words(self) -> Option<&'static str> {
        match self {
            Self::Person | Self::Answer(None) => None,
            Self::Heard(true) => Some("has heard"),
            Self::Heard(false) => Some("has not heard"),
            Self::Answer(Some(verdict)) if !verdict.has_truth && verdict.is_right => {
                Some("it agrees with most")
            }
            Self::Answer(Some(verdict)) if !verdict.has_truth => Some("its answer differs"),
            Self::Answer(Some(verdict)) if verdict.is_right => Some("its answer is right"),
            Self::Answer(Some(_)) => Some("its answer is wrong"),
        }
    }
}
