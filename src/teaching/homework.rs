//! Homework: some built-in puzzles under a name, and the room that each student gets for each puzzle.
//!
//! A puzzle can have several rooms, which differ in their links. Each room is one line of a file in `lessons/rooms/`, and
//! `teaching/lesson/rooms.rs` inserts that line into the puzzle. This module picks a student's rooms. To mark the homework, in the page or
//! in the terminal, `homework/marks.rs` replays the moves in the files that the students handed in.

use unicode_normalization::UnicodeNormalization as _;

use super::lesson::built_in::PUZZLES;
use super::lesson::rooms::{PuzzleRoom, ROOM_COUNT};
use crate::base::comment::single_spaced;
use crate::base::rng::mix;
use crate::base::text::{composed, is_blank, is_joiner, is_of_name, nearest, quoted};
use crate::runs::link::{percent_encoded, query_value};

pub(crate) mod course_site;
pub(crate) mod files;
pub(crate) mod hand_in;
pub(crate) mod marks;

/// The most characters in the name of a homework or of a student.
const NAME_CHARS_MAX: usize = 100;

/// A homework. Its link says all about it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Homework {
    /// As the teacher wrote it, also in links: `Week 3`.
    title: String,
    /// Its name in files: `week-3`.
    pub name: String,
    /// Its puzzles in their original rooms; at least one.
    pub puzzles: Vec<PuzzleRoom>,
}

impl Homework {
    /// # Errors
    /// One sentence if the name or the puzzles are missing, or the name is too long.
    pub(crate) fn new(title: &str, puzzles: Vec<PuzzleRoom>) -> Result<Self, String> {
        let name = slug(title);
        if name.is_empty() {
            return Err("the homework needs a name, like Week 3".to_owned());
        }
        if name.chars().count() > NAME_CHARS_MAX {
            return Err(format!(
                "the homework's name has more than {NAME_CHARS_MAX} characters; shorten it"
            ));
        }
        if puzzles.is_empty() {
            return Err("the homework needs at least one puzzle".to_owned());
        }

        let title = single_spaced(title)
            .chars()
            .take(2 * NAME_CHARS_MAX)
            .collect();
        Ok(Self {
            title,
            name,
            puzzles,
        })
    }

    /// Reads an address like `?lesson=bridge,narrow&homework=week-3`; `None` if it names no homework.
    ///
    /// # Errors
    /// One sentence if a part of it is no built-in puzzle, or missing.
    pub(crate) fn of_address(address: &str) -> Result<Option<Self>, String> {
        let Some(name) = query_value(address, "homework") else {
            return Ok(None);
        };

        let mut puzzles = Vec::new();
        for word in query_value(address, "lesson")
            .unwrap_or_default()
            .replace([',', '+'], " ")
            .split_whitespace()
        {
            let puzzle = PuzzleRoom::named(word).ok_or_else(|| no_puzzle(word))?;
            if !puzzles.contains(&puzzle) {
                puzzles.push(puzzle);
            }
        }
        Self::new(&name, puzzles).map(Some)
    }

    /// Returns the options of its address.
    pub(crate) fn options(&self) -> String {
        let slugs: Vec<&str> = self.puzzles.iter().map(|room| room.puzzle().slug).collect();
        format!(
            "lesson={}&homework={}",
            slugs.join(","),
            percent_encoded(&self.title)
        )
    }

    pub(crate) fn title(&self) -> String {
        self.title.clone()
    }

    /// Returns a student's room for each puzzle. Files that were handed in depend on this hash, so it never changes.
    pub(crate) fn rooms(&self, student: &Student) -> impl Iterator<Item = PuzzleRoom> {
        self.puzzles.iter().map(|puzzle| {
            let text = [&student.key, &self.name, puzzle.puzzle().slug].join(" ");
            let hash = text
                .bytes()
                .fold(0, |hash, byte| mix(hash ^ u64::from(byte)));
            puzzle.nth((hash % ROOM_COUNT as u64) as usize)
        })
    }
}

/// A student's name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Student {
    /// As it was typed, with single spaces.
    pub name: String,
    /// Without case and spaces. Names with the same key are one student.
    pub key: String,
}

impl Student {
    /// # Errors
    /// One sentence if the name is empty or too long.
    pub(crate) fn named(typed: &str) -> Result<Self, String> {
        let words: Vec<&str> = typed
            .split(is_blank)
            .filter(|word| !word.is_empty())
            .collect();
        let name = composed(&words.join(" ")).into_owned();
        if name.chars().count() > NAME_CHARS_MAX {
            return Err(format!(
                "the name has more than {NAME_CHARS_MAX} characters; shorten it"
            ));
        }

        // Phones curl apostrophes.
        let letters = name
            .replace(|letter| letter == ' ' || is_joiner(letter), "")
            .replace(['’', '‘', 'ʼ'], "'");
        // Through capitals, so that ß is ss. The Turkish İ is then an i with a second dot.
        let key = letters
            .to_uppercase()
            .to_lowercase()
            .replace("i\u{307}", "i");
        if key.is_empty() {
            return Err("the name is missing".to_owned());
        }
        Ok(Self { name, key })
    }

    /// Returns the key without accents and punctuation. Names with the same letters may be one student's.
    fn plain_letters(&self) -> String {
        self.key
            .nfd()
            .filter(|it| it.is_alphanumeric() && !('\u{300}'..='\u{36f}').contains(it))
            .collect()
    }
}

/// Returns a text as a part of a link or of a file's name: `Week 3` becomes `week-3`.
fn slug(text: &str) -> String {
    let lower = composed(text).to_lowercase();
    let words: Vec<&str> = lower
        .split(|letter| letter == '-' || !is_of_name(letter))
        .filter(|word| !word.is_empty())
        .collect();
    words.join("-")
}

fn no_puzzle(word: &str) -> String {
    let advice = match nearest(word, PUZZLES.iter().map(|puzzle| puzzle.slug)) {
        Some(slug) => format!("did you mean {slug}?"),
        None => "make the link with Set homework in Learn".to_owned(),
    };
    format!(
        "the homework's link has {}, which is no built-in puzzle; {advice}",
        quoted(word)
    )
}

#[cfg(test)]
mod tests;
