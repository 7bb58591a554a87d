//! The feedback above the command bar.

use std::rc::Rc;

/// A preview, an error or a result.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) enum Echo {
    /// Nothing.
    #[default]
    Idle,
    /// The effect that the line would have.
    Meaning(Rc<str>),
    /// How an unfinished line may continue.
    Unfinished(Rc<str>),
    /// The error in the line.
    Trouble {
        /// The words with the error; empty if it concerns the whole line.
        marked: Rc<str>,
        /// A sentence: what is wrong, and what to write instead.
        sentence: Rc<str>,
    },
    /// The effect of the last line, if the visitor could miss something without it.
    Done(Rc<str>),
    /// An effect that the page shows anyway.
    Routine(Rc<str>),
    /// The reason why the last line had no effect.
    Refused(Rc<str>),
}

impl Echo {
    /// Returns its text.
    pub(crate) fn text(&self) -> Rc<str> {
        match self {
            Self::Idle => Rc::default(),
            Self::Meaning(text)
            | Self::Unfinished(text)
            | Self::Done(text)
            | Self::Routine(text)
            | Self::Refused(text) => text.clone(),
            Self::Trouble { sentence, .. } => sentence.clone(),
        }
    }

    /// Returns it with a further clause.
    pub(crate) fn with_clause(&self, clause: &str) -> Self {
        let text = self.text();
        let text = if text.is_empty() {
            clause.to_owned()
        } else {
            format!("{text}; {clause}")
        };
        match self {
            Self::Refused(_) => Self::Refused(text.into()),
            _ => Self::Done(text.into()),
        }
    }

    /// Returns the reason of a refusal.
    pub(crate) fn refused(&self) -> Option<&str> {
        match self {
            Self::Refused(reason) => Some(reason),
            _ => None,
        }
    }
}
