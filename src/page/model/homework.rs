//! Leads a student through a homework, and keeps the moves of all wins.

use super::Model;
use crate::page::action::HomeworkAction;
use crate::page::env::{Effect, Env};
use crate::page::route::Route;
use crate::page::wins::{STUDENT_KEY, Wins, can_store, play_key};
use crate::scenario::storage::backend::Storage;
use crate::teaching::homework::hand_in::HandIn;
use crate::teaching::homework::{Homework, Student};

pub(crate) struct HomeworkState {
    /// The text in the field for the student's name.
    pub typed_name: String,
    pub wins: Wins,
    /// Whether the storage took a trial when the screen was opened.
    is_storage_usable: bool,
    /// A win is neither stored nor downloaded.
    pub(super) has_win_to_lose: bool,
    /// The name of the file to hand in, while the browser is saving it.
    being_saved: Option<String>,
}

impl HomeworkState {
    pub(super) fn new(env: &dyn Env) -> Self {
        Self {
            typed_name: env
                .tab_storage()
                .get(STUDENT_KEY)
                .or_else(|| env.shared_storage().get(STUDENT_KEY))
                .unwrap_or_default(),
            wins: Wins::default(),
            is_storage_usable: true,
            has_win_to_lose: false,
            being_saved: None,
        }
    }

    pub(super) fn try_storage(&mut self, storage: &dyn Storage) {
        self.is_storage_usable = can_store(storage);
    }

    /// Returns a warning if wins are lost with the page.
    pub(crate) fn warning(&self) -> Option<&'static str> {
        let warning = "This browser does not store your wins. Press Download to hand in, below the list, before you close \
            or reload the page.";
        (!self.is_storage_usable || !self.wins.are_all_stored()).then_some(warning)
    }

    pub(super) fn student(&self) -> Option<Student> {
        Student::named(&self.typed_name).ok()
    }

    /// Returns what the student can hand in so far, or what is wrong with the name.
    pub(crate) fn hand_in(
        &self,
        storage: &dyn Storage,
        homework: &Homework,
    ) -> Result<HandIn, String> {
        let student = Student::named(&self.typed_name)?;
        Ok(self.wins.hand_in(storage, homework, student))
    }

    /// Takes note that the browser has saved a file.
    pub(super) fn note_saved(&mut self, name: &str) {
        if self
            .being_saved
            .take()
            .is_some_and(|hand_in| hand_in == name)
        {
            self.has_win_to_lose = false;
        }
    }
}

impl Model {
    pub(super) fn act_on_homework(&mut self, action: HomeworkAction) {
        let Some(homework) = self.route.homework().cloned() else {
            return;
        };

        match action {
            HomeworkAction::Name(name) => {
                for storage in [self.env.tab_storage(), self.env.shared_storage()] {
                    // Without storage the student types it again.
                    let _ = storage.set(STUDENT_KEY, &name);
                }
                self.homework.typed_name = name;
            }
            HomeworkAction::Play(index) => self.go(Route::Homework(homework, Some(index))),
            HomeworkAction::List => self.go(Route::Homework(homework, None)),
            HomeworkAction::HandIn => self.download_wins(&homework),
            HomeworkAction::Mark => self.go(Route::Marking(homework)),
            HomeworkAction::Download {
                name,
                media_type,
                text,
            } => self.effects.push(Effect::Download {
                name,
                media_type,
                text,
            }),
        }
    }

    fn download_wins(&mut self, homework: &Homework) {
        let Ok(hand_in) = self.homework.hand_in(&*self.env.shared_storage(), homework) else {
            return;
        };

        self.homework.being_saved = Some(hand_in.file_name());
        self.effects.push(Effect::Download {
            name: hand_in.file_name(),
            media_type: "text/plain",
            text: hand_in.text(),
        });
    }

    /// Returns the key of the user's play in the open puzzle, in the tab's storage.
    pub(super) fn play_key(&self) -> Option<String> {
        let student = self.homework.student();
        let owner = self.route.homework().zip(student.as_ref());
        Some(play_key(owner, self.lesson.open.as_ref()?))
    }

    /// Stores the moves that have won the open puzzle.
    pub(super) fn keep_win(&mut self, moves: String) {
        if let Some(room) = self.puzzle_room() {
            let student = self.homework.student();
            self.homework.wins.add(
                &*self.env.shared_storage(),
                self.route.homework().zip(student.as_ref()),
                room,
                moves,
            );
        }

        if self.route.homework().is_some() && !self.homework.wins.are_all_stored() {
            self.homework.has_win_to_lose = true;
        }
    }

    /// Returns the user's solution of the open puzzle, also from an earlier visit. That of a homework is not for sharing.
    pub(crate) fn own_solution(&self) -> Option<String> {
        let puzzle = self
            .lesson
            .puzzle
            .as_ref()
            .filter(|puzzle| !puzzle.is_homework)?;
        puzzle.solution().or_else(|| {
            self.homework
                .wins
                .get(&*self.env.shared_storage(), None, self.puzzle_room()?)
        })
    }
}
