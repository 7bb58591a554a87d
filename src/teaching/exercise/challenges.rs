//! The built-in challenges: exercises in which a script declares a `const QUESTION`, and its nodes have to answer it.

use crate::protocol::Question;

/// A built-in challenge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Challenge {
    /// Its name after `--exercise`, and in the browser's storage.
    pub(crate) name: &'static str,
    pub(crate) question: Question,
    /// What it is about, in a few words.
    pub(crate) topic: &'static str,
    /// The text of its exercise file.
    pub(crate) text: &'static str,
}

/// The challenges, the easiest first. Stored choices count them, so a new one comes last.
pub(crate) const CHALLENGES: [Challenge; 4] = [
    Challenge {
        name: "counter",
        question: Question::Sum,
        topic: "One sum, although messages are lost and doubled",
        text: include_str!("../../../lessons/challenges/counter.txt"),
    },
    Challenge {
        name: "broadcast",
        question: Question::Set,
        topic: "Every value to everyone, soon and cheaply",
        text: include_str!("../../../lessons/challenges/broadcast.txt"),
    },
    Challenge {
        name: "alive",
        question: Question::Members,
        topic: "Notice crashes, and accuse nobody",
        text: include_str!("../../../lessons/challenges/alive.txt"),
    },
    // A puzzle has the name `average`, and both are stored in one list.
    Challenge {
        name: "mean",
        question: Question::Average,
        topic: "An average in small messages, although some are lost",
        text: include_str!("../../../lessons/challenges/mean.txt"),
    },
];

impl Challenge {
    /// Returns the challenge with that name.
    pub(crate) fn named(name: &str) -> Option<Self> {
        CHALLENGES
            .into_iter()
            .find(|challenge| challenge.name == name)
    }

    /// Returns the challenge about a question.
    pub(crate) fn about(question: Question) -> Option<Self> {
        CHALLENGES
            .into_iter()
            .find(|challenge| challenge.question == question)
    }

    /// Returns its title, from the first line of its file.
    pub(crate) fn title(&self) -> &'static str {
        self.text
            .lines()
            .next()
            .unwrap_or_default()
            .trim_start_matches("# ")
    }
}

#[cfg(test)]
mod tests;
