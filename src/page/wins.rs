//! The moves with which the user has won puzzles, plays that are under way, and the name for homework, in the browser's storage.
//!
//! Each win has a key of its own, so no tab undoes that of another.

use std::collections::BTreeMap;

use super::lesson::OpenLesson;
use crate::base::rng::{Fingerprint, Seed};
use crate::scenario::storage::backend::Storage;
use crate::teaching::homework::hand_in::HandIn;
use crate::teaching::homework::{Homework, Student};
use crate::teaching::lesson::rooms::PuzzleRoom;

/// The storage key of the name that was last used for homework.
pub(crate) const STUDENT_KEY: &str = "watercooler.student";
/// The beginning of the keys of wins, with the version of their format.
const PREFIX: &str = "watercooler.wins.1";
/// The same for plays, which each tab has of its own.
const PLAY_PREFIX: &str = "watercooler.play.1";

/// The homework and the student that a win counts for; `None` for practice.
pub(crate) type Owner<'a> = Option<(&'a Homework, &'a Student)>;

#[derive(Default)]
pub(crate) struct Wins {
    /// The wins that the storage has refused, by key. They last as long as the page.
    unstored: BTreeMap<String, String>,
}

impl Wins {
    pub(crate) fn add(
        &mut self,
        storage: &dyn Storage,
        owner: Owner<'_>,
        room: PuzzleRoom,
        moves: String,
    ) {
        let key = key(owner, room);
        if storage.set(&key, &moves).is_ok() {
            self.unstored.remove(&key);
        } else {
            self.unstored.insert(key, moves);
        }
    }

    pub(crate) fn get(
        &self,
        storage: &dyn Storage,
        owner: Owner<'_>,
        room: PuzzleRoom,
    ) -> Option<String> {
        let key = key(owner, room);
        self.unstored
            .get(&key)
            .cloned()
            .or_else(|| storage.get(&key))
    }

    pub(crate) fn are_all_stored(&self) -> bool {
        self.unstored.is_empty()
    }

    /// Returns what a student can hand in so far.
    pub(crate) fn hand_in(
        &self,
        storage: &dyn Storage,
        homework: &Homework,
        student: Student,
    ) -> HandIn {
        let win = |room: PuzzleRoom| {
            Some((
                room.puzzle().slug,
                self.get(storage, Some((homework, &student)), room)?,
            ))
        };
        let moves = homework.rooms(&student).filter_map(win).collect();

        HandIn {
            homework: homework.name.clone(),
            student,
            moves,
        }
    }
}

fn key(owner: Owner<'_>, room: PuzzleRoom) -> String {
    format!("{PREFIX} {}{}", room.options(), owner_suffix(owner))
}

/// Returns the key of the play in an open puzzle. One from a file goes by its text.
pub(crate) fn play_key(owner: Owner<'_>, puzzle: &OpenLesson) -> String {
    let room = puzzle.room().map(PuzzleRoom::options).unwrap_or_else(|| {
        let mut fingerprint = Fingerprint::new(Seed(0));
        fingerprint.add_text(&puzzle.lesson().text);
        fingerprint.to_string()
    });
    format!("{PLAY_PREFIX} {room}{}", owner_suffix(owner))
}

fn owner_suffix(owner: Owner<'_>) -> String {
    owner.map_or(String::new(), |(homework, student)| {
        format!(" {} {}", homework.name, student.key)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::storage::backend::tests::Memory;

    #[test]
    fn wins_come_back_with_the_name_and_under_their_released_keys() {
        let (storage, room) = (Memory::default(), PuzzleRoom::named("zombie").unwrap());
        let homework = Homework::new("Week 3", vec![room]).unwrap();
        let student = |name| Student::named(name).unwrap();

        Wins::default().add(
            &storage,
            Some((&homework, &student("Ada L"))),
            room,
            "1.1".to_owned(),
        );
        Wins::default().add(&storage, None, room, "2.2".to_owned());

        let moves = |name| {
            Wins::default()
                .hand_in(&storage, &homework, student(name))
                .moves
                .remove("zombie")
        };
        assert_eq!(
            [moves("adal"), moves("Bob")],
            [Some("1.1".to_owned()), None]
        );
        assert_eq!(
            storage
                .get("watercooler.wins.1 lesson=zombie week-3 adal")
                .unwrap(),
            "1.1"
        );
        assert_eq!(
            storage.get("watercooler.wins.1 lesson=zombie").unwrap(),
            "2.2"
        );
    }
}
