//! Leads a student through a homework, and keeps the moves of all wins.

use gloo_events::EventListener;
use yew::prelude::*;

use super::App;
use super::browser::{self, Area};
use super::marking::MarkingDesk;
use crate::components::teaching::homework::HomeworkPage;
use crate::components::widgets::keys::renewed_with;
use crate::page::action::HomeworkAction;
use crate::page::route::Route;
use crate::page::wins::{STUDENT_KEY, Wins, can_store, play_key};
use crate::scenario::storage::backend::Storage as _;
use crate::teaching::homework::{Homework, Student};

pub(super) struct HomeworkState {
    /// The text in the field for the student's name.
    typed_name: String,
    wins: Wins,
    /// Whether the storage took a trial when the screen was opened.
    is_storage_usable: bool,
    /// Makes the browser ask before the page is closed, while a win is neither stored nor downloaded.
    leave_guard: Option<EventListener>,
}

impl HomeworkState {
    pub(super) fn new() -> Self {
        Self {
            typed_name: Area::Tab
                .get(STUDENT_KEY)
                .or_else(|| Area::Shared.get(STUDENT_KEY))
                .unwrap_or_default(),
            wins: Wins::default(),
            is_storage_usable: true,
            leave_guard: None,
        }
    }

    pub(super) fn try_storage(&mut self) {
        self.is_storage_usable = can_store(&Area::Shared);
    }

    /// Returns a warning if wins are lost with the page.
    pub(super) fn warning(&self) -> Option<&'static str> {
        let warning = "This browser does not store your wins. Press Download to hand in, below the list, before you close \
            or reload the page.";
        (!self.is_storage_usable || !self.wins.are_all_stored()).then_some(warning)
    }

    pub(super) fn student(&self) -> Option<Student> {
        Student::named(&self.typed_name).ok()
    }
}

impl App {
    pub(super) fn act_on_homework(&mut self, action: HomeworkAction) {
        let Some(homework) = self.route.homework().cloned() else {
            return;
        };

        match action {
            HomeworkAction::Name(name) => {
                for area in [Area::Tab, Area::Shared] {
                    // Without storage the student types it again.
                    let _ = area.set(STUDENT_KEY, &name);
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
            } => self.saved(&name, browser::download(&name, media_type, &text)),
        }
    }

    fn download_wins(&mut self, homework: &Homework) {
        let Some(student) = self.homework.student() else {
            return;
        };

        let hand_in = self.homework.wins.hand_in(&Area::Shared, homework, student);
        let outcome = browser::download(&hand_in.file_name(), "text/plain", &hand_in.text());
        if outcome.is_ok() {
            self.homework.leave_guard = None;
        }
        self.saved(&hand_in.file_name(), outcome);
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
                &Area::Shared,
                self.route.homework().zip(student.as_ref()),
                room,
                moves,
            );
        }

        if self.route.homework().is_some() && !self.homework.wins.are_all_stored() {
            self.homework
                .leave_guard
                .get_or_insert_with(browser::ask_before_leaving);
        }
    }

    /// Returns the user's solution of the open puzzle, also from an earlier visit. That of a homework is not for sharing.
    pub(super) fn own_solution(&self) -> Option<String> {
        let puzzle = self
            .lesson
            .puzzle
            .as_ref()
            .filter(|puzzle| !puzzle.is_homework)?;
        puzzle.solution().or_else(|| {
            self.homework
                .wins
                .get(&Area::Shared, None, self.puzzle_room()?)
        })
    }

    pub(super) fn view_homework(&self, homework: &Homework) -> Html {
        let HomeworkState {
            typed_name, wins, ..
        } = &self.homework;
        let is_open = matches!(self.route, Route::Marking(_));
        renewed_with(
            &homework.options(),
            html! {
                <MarkingDesk dispatch={&self.dispatch} homework={homework.clone()} {is_open}>
                    <HomeworkPage
                        dispatch={&self.dispatch}
                        homework={homework.clone()}
                        typed_name={typed_name.clone()}
                        hand_in={Student::named(typed_name).map(|student| wins.hand_in(&Area::Shared, homework, student))}
                        on_device={wins.of_all(&Area::Shared, homework)}
                        warning={self.homework.warning()}
                    />
                </MarkingDesk>
            },
        )
    }
}
