//! Leads a student through a homework, and keeps the moves of all wins.

use super::feature::Cx;
use crate::page::env::{Effect, Env};
use crate::page::homework::action::HomeworkAction;
use crate::page::homework::wins::{STUDENT_KEY, Wins, can_store};
use crate::page::route::Route;
use crate::runs::storage::backend::Storage;
use crate::teaching::homework::hand_in::HandIn;
use crate::teaching::homework::{Homework, Student};
use crate::teaching::lesson::rooms::PuzzleRoom;

pub(crate) mod action;
pub(crate) mod marking;
pub(crate) mod wins;

pub(crate) struct HomeworkScreen {
    /// The text in the field for the student's name.
    typed_name: String,
    wins: Wins,
    /// Whether the storage took a trial when the screen was opened.
    is_storage_usable: bool,
    /// A win is neither stored nor downloaded.
    has_win_to_lose: bool,
    /// The name of the file to hand in, while the browser is saving it.
    being_saved: Option<String>,
}

impl HomeworkScreen {
    pub(crate) fn typed_name(&self) -> &str {
        &self.typed_name
    }

    pub(crate) fn wins(&self) -> &Wins {
        &self.wins
    }

    pub(crate) fn has_win_to_lose(&self) -> bool {
        self.has_win_to_lose
    }

    pub(crate) fn new(env: &dyn Env) -> Self {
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

    pub(crate) fn open(&mut self, env: &dyn Env) {
        self.is_storage_usable = can_store(&*env.shared_storage());
        // From now on the name is this tab's, whatever is typed in another. Without storage the student types it again.
        let _ = env.tab_storage().set(STUDENT_KEY, &self.typed_name);
    }

    pub(crate) fn update(&mut self, action: HomeworkAction, cx: &mut Cx<'_>) {
        let Some(homework) = cx.route.homework().cloned() else {
            return;
        };

        match action {
            HomeworkAction::Name(name) => {
                for storage in [cx.env.tab_storage(), cx.env.shared_storage()] {
                    // Without storage the student types it again.
                    let _ = storage.set(STUDENT_KEY, &name);
                }
                self.typed_name = name;
            }
            HomeworkAction::Play(index) => cx.go(Route::Homework(homework, Some(index))),
            HomeworkAction::List => cx.go(Route::Homework(homework, None)),
            HomeworkAction::Mark => cx.go(Route::Marking(homework)),
            HomeworkAction::HandIn => self.download_wins(&homework, cx),
            HomeworkAction::Download {
                name,
                media_type,
                text,
            } => cx.ask(Effect::Download {
                name,
                media_type,
                text,
            }),
        }
    }

    fn download_wins(&mut self, homework: &Homework, cx: &mut Cx<'_>) {
        let Ok(hand_in) = self.hand_in(&*cx.env.shared_storage(), homework) else {
            return;
        };

        self.being_saved = Some(hand_in.file_name());
        cx.ask(Effect::Download {
            name: hand_in.file_name(),
            media_type: "text/plain",
            text: hand_in.text(),
        });
    }

    /// Stores the moves that have won a puzzle, for a homework or for practice.
    pub(crate) fn add_win(
        &mut self,
        env: &dyn Env,
        homework: Option<&Homework>,
        room: PuzzleRoom,
        moves: String,
    ) {
        let student = self.student();
        self.wins.add(
            &*env.shared_storage(),
            homework.zip(student.as_ref()),
            room,
            moves,
        );
        self.has_win_to_lose |= homework.is_some() && !self.wins.are_all_stored();
    }

    /// Returns a warning if wins are lost with the page.
    pub(crate) fn warning(&self) -> Option<&'static str> {
        let warning = "This browser does not store your wins. Press Download to hand in, below the list, before you close \
            or reload the page.";
        (!self.is_storage_usable || !self.wins.are_all_stored()).then_some(warning)
    }

    pub(crate) fn student(&self) -> Option<Student> {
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
    pub(crate) fn note_saved(&mut self, name: &str) {
        if self
            .being_saved
            .take()
            .is_some_and(|hand_in| hand_in == name)
        {
            self.has_win_to_lose = false;
        }
    }
}
