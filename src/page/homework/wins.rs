//! The moves with which the user has won puzzles, plays that are under way, and the name for homework, in the browser's storage.
//!
//! Each win has a key of its own, so no tab undoes that of another.

use std::collections::BTreeMap;

use crate::base::rng::{Fingerprint, Seed};
use crate::base::sort;
use crate::page::lesson::open::OpenLesson;
use crate::runs::storage::backend::Storage;
use crate::teaching::homework::hand_in::HandIn;
use crate::teaching::homework::{Homework, Student};
use crate::teaching::lesson::rooms::PuzzleRoom;

/// The storage key of the name that was last used for homework.
pub(crate) const STUDENT_KEY: &str = "watercooler.student";
/// The beginning of the keys of wins, with the version of their format.
const PREFIX: &str = "watercooler.wins.1";
/// The key at which the storage is tried, and the bytes that are written there: more than all wins of a homework need.
const TRIAL_KEY: &str = "watercooler.trial";
const TRIAL_BYTES: usize = 4_000;
/// The same for plays, which each tab has of its own.
const PLAY_PREFIX: &str = "watercooler.play.1";

/// The homework and the student that a win counts for; `None` for practice.
pub(crate) type Owner<'a> = Option<(&'a Homework, &'a Student)>;

/// Returns whether a key is that of a win.
pub(crate) fn is_of_win(key: &str) -> bool {
    key.starts_with(PREFIX)
}

/// Returns whether the storage would take more wins.
pub(crate) fn can_store(storage: &dyn Storage) -> bool {
    let is_taken = storage.set(TRIAL_KEY, &"x".repeat(TRIAL_BYTES)).is_ok();
    storage.remove(TRIAL_KEY);
    is_taken
}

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
        if let Some((_, student)) = owner
            && storage.get(&spelling_key(&student.key)).is_none()
        {
            // Without it, the name is listed without capitals and spaces.
            let _ = storage.set(&spelling_key(&student.key), &student.name);
        }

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

    /// Returns what each student who has a win in a homework can hand in, by name.
    pub(crate) fn of_all(&self, storage: &dyn Storage, homework: &Homework) -> Vec<HandIn> {
        let stored = storage.keys(PREFIX).unwrap_or_default();
        let owners = stored.iter().chain(self.unstored.keys()).filter_map(|key| {
            let (rest, student) = key.rsplit_once(' ')?;
            (rest.rsplit(' ').next() == Some(&homework.name)).then_some(student)
        });

        let students = sort::set_of(owners).into_iter().filter_map(|key| {
            Student::named(&storage.get(&spelling_key(key)).unwrap_or(key.to_owned())).ok()
        });
        let all = students.map(|student| self.hand_in(storage, homework, student));
        all.filter(|hand_in| !hand_in.moves.is_empty()).collect()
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

/// Returns the key of a student's name as it was typed at the first win.
fn spelling_key(student_key: &str) -> String {
    format!("{PREFIX} name={student_key}")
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
    use crate::runs::storage::backend::Refusal;
    use crate::runs::storage::backend::tests::Memory;

    #[test]
    fn wins_come_back_with_the_name_and_under_their_released_keys() {
        let storage = Memory::default();
        let room = PuzzleRoom::named("zombie").unwrap();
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

    #[test]
    fn the_names_with_wins_in_a_homework_are_listed_as_they_were_typed() {
        let storage = Memory::default();
        let room = PuzzleRoom::named("zombie").unwrap();
        let [third, fourth] =
            ["Week 3", "Week 4"].map(|title| Homework::new(title, vec![room]).unwrap());
        let mut wins = Wins::default();
        let mut win = |homework, name| {
            wins.add(
                &storage,
                Some((homework, &Student::named(name).unwrap())),
                room,
                "1.1".to_owned(),
            );
        };

        win(&third, "Zoë Groß");
        win(&fourth, "Cyd");
        assert_eq!(storage.get("watercooler.wins.1 name=cyd").unwrap(), "Cyd");
        storage
            .set("watercooler.wins.1 lesson=zombie week-3 adal", "1.1")
            .unwrap();
        assert!(can_store(&storage));
        storage.refusal.set(Some(Refusal::Full));
        assert!(!can_store(&storage));
        win(&third, "Bob");

        let names = Vec::from_iter(
            wins.of_all(&storage, &third)
                .into_iter()
                .map(|it| it.student.name),
        );
        assert_eq!(names, ["adal", "bob", "Zoë Groß"]);
    }
}
