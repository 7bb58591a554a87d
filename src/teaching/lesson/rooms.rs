//! The rooms of built-in puzzles: the same task and the same people, with other links.

use super::built_in::PUZZLES;
use super::{BuiltInLesson, Lesson};
use crate::base::comment::{Comment, values};
use crate::base::text::quoted;

/// The number of rooms of a puzzle that has any, besides its original.
pub(crate) const ROOM_COUNT: usize = 64;

macro_rules! lists {
    ($($slug:literal)*) => {
        &[$(($slug, include_str!(concat!("../../../lessons/rooms/", $slug, ".txt")))),*]
    };
}

/// The file of rooms of each puzzle that has one: a line of links for each room, and hints if those of the original do not fit.
///
/// A released puzzle cannot join this list: its homework would be marked in other rooms than it was done in.
const LISTS: &[(&str, &str)] = lists!("bridge" "narrow" "shortcut" "detour" "late" "echo");

/// A built-in puzzle in one of its rooms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct PuzzleRoom {
    /// The index of the puzzle.
    pub index: usize,
    /// The number of the room, from 1; `None` for the original.
    number: Option<usize>,
}

impl PuzzleRoom {
    pub(crate) fn original(index: usize) -> Self {
        Self {
            index,
            number: None,
        }
    }

    /// Returns the original room of the puzzle with this name in addresses.
    pub(crate) fn named(slug: &str) -> Option<Self> {
        PUZZLES
            .iter()
            .position(|puzzle| puzzle.slug == slug)
            .map(Self::original)
    }

    /// Returns the same puzzle in the room with this number in addresses.
    ///
    /// # Errors
    /// One sentence if the puzzle has no such room.
    pub(crate) fn numbered(self, number: &str) -> Result<Self, String> {
        match number.parse() {
            _ if !self.has_rooms() => {
                Err("this puzzle has only one room; leave room= out of the address".to_owned())
            }
            Ok(number @ 1..=ROOM_COUNT) => Ok(self.nth(number - 1)),
            _ => Err(format!(
                "there is no room {}; write room=1 to room={ROOM_COUNT} in the address",
                quoted(number)
            )),
        }
    }

    /// Returns the options of the address that opens it.
    pub(crate) fn options(self) -> String {
        match self.number {
            Some(number) => format!("lesson={}&room={number}", self.puzzle().slug),
            None => format!("lesson={}", self.puzzle().slug),
        }
    }

    pub(crate) fn puzzle(self) -> &'static BuiltInLesson {
        &PUZZLES[self.index]
    }

    pub(crate) fn number(self) -> Option<usize> {
        self.number
    }

    pub(crate) fn has_rooms(self) -> bool {
        self.list().is_some()
    }

    /// Returns a room of the same puzzle, counted from 0 and round again; the original if it has no others.
    pub(crate) fn nth(self, nth: usize) -> Self {
        Self {
            number: self.has_rooms().then_some(nth % ROOM_COUNT + 1),
            ..self
        }
    }

    pub(crate) fn next(self) -> Self {
        self.nth(self.number.unwrap_or(0))
    }

    pub(crate) fn lesson(self) -> Lesson {
        match self
            .number
            .and_then(|number| self.all_links().nth(number - 1))
        {
            Some(links) => self.with_links(links),
            None => self.puzzle().lesson(),
        }
    }

    fn list(self) -> Option<&'static str> {
        LISTS
            .iter()
            .find(|(slug, _)| *slug == self.puzzle().slug)
            .map(|(_, list)| *list)
    }

    fn all_links(self) -> impl Iterator<Item = &'static str> {
        self.list()
            .unwrap_or_default()
            .lines()
            .filter(|line| Comment::of(line).is_none())
    }

    /// Returns the puzzle with links like `ada-grace grace-tony`.
    fn with_links(self, links: &str) -> Lesson {
        const HINT: &str = "# hint:";
        let links = links
            .split(' ')
            .map(|link| format!("link {}", link.replace('-', " ")));
        let hints =
            values(self.list().unwrap_or_default(), "hint").map(|hint| format!("{HINT} {hint}"));

        let mut lines: Vec<String> = self.puzzle().text.lines().map(str::to_owned).collect();
        replace_lines(&mut lines, "link ", links.collect());
        replace_lines(&mut lines, HINT, hints.collect());

        Lesson::read(&lines.join("\n"), 0).expect("a test reads every room")
    }
}

/// Puts new lines, if there are any, in the place of those that begin with a prefix.
fn replace_lines(lines: &mut Vec<String>, prefix: &str, new: Vec<String>) {
    if let Some(first) = lines.iter().position(|line| line.starts_with(prefix))
        && !new.is_empty()
    {
        lines.retain(|line| !line.starts_with(prefix));
        lines.splice(first..first, new);
    }
}

#[cfg(test)]
mod tests;
