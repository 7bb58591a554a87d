//! What a draft is written for: the exercise, a challenge, nothing, or a teacher's exercise.

use serde::{Deserialize, Serialize};

use crate::base::rng::{Fingerprint, Seed};
use crate::protocol::script::Program;
use crate::teaching::exercise::challenges::{CHALLENGES, Challenge};
use crate::teaching::exercise::{BUILT_IN_EXERCISE, Exercise, PROTOCOL_NAME};

/// The name of free writing in the storage, and its title.
const FREE: &str = "free";
pub(crate) const FREE_TITLE: &str = "Free writing";
/// The code that free writing begins with.
const FREE_BEGINNING: &str =
    "fn on_start(book) {\n}\n\nfn on_timer() {\n}\n\nfn on_message(m, from) {\n}\n";

/// The ids of the files that d166828 had for the exercise and the challenges, in the order of the menu. Links hold those texts.
const FORMER_IDS: [&str; 4] = [
    "eb985cc6e48e98d9",
    "7126b4096372c378",
    "0ec7cb1c199b0065",
    "9a5df24db71b6a0d",
];

/// What a draft is written for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
#[serde(from = "Stored", into = "Stored")]
pub(crate) enum Assignment {
    #[default]
    BuiltIn,
    Challenge(Challenge),
    /// No checks run.
    Free,
    /// A teacher's exercise.
    File {
        title: String,
        text: String,
    },
}

/// Nothing for the built-in exercise, or else a title and a text. A challenge has its name as the text, so that its drafts outlive a
/// change of its file.
type Stored = Option<(String, String)>;

impl From<Stored> for Assignment {
    fn from(stored: Stored) -> Self {
        match stored {
            None => Self::BuiltIn,
            Some((_, text)) if text == FREE => Self::Free,
            Some((title, text)) => {
                Challenge::named(&text).map_or(Self::File { title, text }, Self::Challenge)
            }
        }
    }
}

impl From<Assignment> for Stored {
    fn from(assignment: Assignment) -> Self {
        let text = assignment.stored_text()?.to_owned();
        Some((assignment.title().to_owned(), text))
    }
}

impl Assignment {
    /// The positions of the built-in exercise and of the first challenge in the [`menu`](Self::menu).
    pub(crate) const BUILT_IN: usize = 0;
    pub(crate) const FIRST_CHALLENGE: usize = 1;

    /// Returns those that the page offers.
    pub(crate) fn menu() -> Vec<Self> {
        let challenges = CHALLENGES.into_iter().map(Self::Challenge);
        [Self::BuiltIn]
            .into_iter()
            .chain(challenges)
            .chain([Self::Free])
            .collect()
    }

    /// Returns that of an exercise's file, or says which line is wrong.
    pub(super) fn of_file(text: &str) -> Result<Self, String> {
        let title = Exercise::read(text)?.title;
        let file = Self::File {
            title,
            text: text.to_owned(),
        };

        let former = FORMER_IDS.iter().position(|id| *id == file.id());
        let is_it = |(place, known): &(usize, Self)| {
            former == Some(*place) || known.file().is_some_and(|file| file.trim() == text.trim())
        };
        let known = Self::menu().into_iter().enumerate().find(is_it);
        Ok(known.map_or(file, |(_, known)| known))
    }

    /// Returns the one for a script from elsewhere: this one, unless the script is plainly not written for it.
    pub(super) fn for_script(&self, code: &str) -> Self {
        let Ok(program) = Program::compile(PROTOCOL_NAME, code) else {
            return self.clone();
        };
        // Every message of the built-in exercise has a payload.
        let has_other_messages =
            *self == Self::BuiltIn && program.has_hook("on_message") && !code.contains("payload");
        if self.exercise().question_mismatch(&program).is_none() && !has_other_messages {
            return self.clone();
        }
        program
            .question()
            .and_then(Challenge::about)
            .map_or(Self::Free, Self::Challenge)
    }

    fn stored_text(&self) -> Option<&str> {
        match self {
            Self::BuiltIn => None,
            Self::Challenge(challenge) => Some(challenge.name),
            Self::Free => Some(FREE),
            Self::File { text, .. } => Some(text),
        }
    }

    /// Returns its part of a storage key. A file is identified by its text: teachers copy files, so titles repeat.
    pub(super) fn id(&self) -> String {
        let Some(text) = self.stored_text() else {
            return "built-in".to_owned();
        };
        let mut id = Fingerprint::new(Seed(0));
        id.add_text(text.trim());
        id.to_string()
    }

    pub(crate) fn title(&self) -> &str {
        match self {
            Self::BuiltIn => "Built-in exercise",
            Self::Challenge(challenge) => challenge.title(),
            Self::Free => FREE_TITLE,
            Self::File { title, .. } => title,
        }
    }

    /// Returns its entry in the menu.
    pub(crate) fn label(&self) -> String {
        match self {
            Self::BuiltIn => "Exercise: Write it yourself".to_owned(),
            Self::Challenge(challenge) => format!("Challenge: {}", challenge.title()),
            Self::Free => FREE_TITLE.to_owned(),
            Self::File { title, .. } => format!("Exercise: {title}"),
        }
    }

    /// Returns the file of its exercise, if it has one.
    pub(super) fn file(&self) -> Option<&str> {
        match self {
            Self::BuiltIn => Some(BUILT_IN_EXERCISE),
            Self::Challenge(challenge) => Some(challenge.text),
            Self::Free => None,
            Self::File { text, .. } => Some(text),
        }
    }

    /// Returns its exercise. It has no steps for free writing, and if its file can no longer be read: the code has to be shown anyway.
    pub(super) fn exercise(&self) -> Exercise {
        self.file()
            .and_then(|file| Exercise::read(file).ok())
            .unwrap_or_default()
    }
}

/// Returns the code that an exercise begins with.
pub(super) fn beginning(exercise: &Exercise) -> &str {
    exercise
        .steps
        .first()
        .map_or(FREE_BEGINNING, |step| &step.begin)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_texts_of_d166828_open_todays_assignments() {
        let texts = [
            include_str!("../../../tests/released/exercises/d166828/write-it-yourself.txt"),
            include_str!("../../../tests/released/exercises/d166828/counter.txt"),
            include_str!("../../../tests/released/exercises/d166828/broadcast.txt"),
            include_str!("../../../tests/released/exercises/d166828/alive.txt"),
        ];

        for (text, assignment) in texts.into_iter().zip(Assignment::menu()) {
            assert_eq!(
                Assignment::of_file(text).map(|it| it.id()),
                Ok(assignment.id())
            );

            let reworded = Assignment::of_file(&text.replacen("# say: ", "# say: Dear class. ", 1));
            assert!(matches!(reworded, Ok(Assignment::File { .. })));
        }
    }

    #[test]
    fn the_five_fields_of_the_message_are_a_list() {
        let task = &Assignment::BuiltIn.exercise().steps[0].text;

        assert_eq!(
            task.lines().filter(|line| line.starts_with("- `")).count(),
            5,
            "{task}"
        );
    }
}
