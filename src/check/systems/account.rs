//! Accounts for every mention of a known setting, and lists what forbids the answer "safe".

use super::Configuration;

/// A reason why a configuration cannot be called safe, whatever the model says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Doubt {
    /// The setting, if the doubt is about one.
    pub(crate) name: Option<String>,
    /// Its line, from 1.
    pub(crate) line: Option<usize>,
    /// What is in doubt and what to add, without a capital and a full stop.
    pub(crate) sentence: String,
}

/// A place where the text names a known setting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Mention {
    /// Its line, from 1.
    pub(crate) line: usize,
    /// The name of the setting in the table of systems.
    pub(crate) name: &'static str,
    pub(crate) state: State,
    /// The value as it was understood, like `700ms`, or why it was not read, like `a variable`. Empty in a comment.
    pub(crate) understood: String,
}

/// What became of a mention.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum State {
    Read,
    InComment,
    Unread,
}

impl Configuration {
    /// Returns everything in the text that forbids the answer "safe".
    pub(crate) fn doubts(&self) -> Vec<Doubt> {
        self.doubts.clone()
    }

    /// Returns the mentions of this pool's settings, in the order of the text.
    pub(crate) fn mentions(&self) -> &[Mention] {
        &self.mentions
    }
}
