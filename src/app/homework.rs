//! Leads a student through a homework, and keeps the moves of all wins.

use yew::prelude::*;

use super::App;
use super::browser::{self, Area};
use super::marking::MarkingDesk;
use crate::components::teaching::homework::HomeworkPage;
use crate::page::action::HomeworkAction;
use crate::page::route::Route;
use crate::page::wins::{STUDENT_KEY, Wins, play_key};
use crate::scenario::storage::backend::Storage as _;
use crate::teaching::homework::{Homework, Student};

pub(super) struct HomeworkState {
    /// The text in the field for the student's name.
    typed_name: String,
    wins: Wins,
}

impl HomeworkState {
    pub(super) fn new() -> Self {
        Self {
            typed_name: Area::Tab
                .get(STUDENT_KEY)
                .or_else(|| Area::Shared.get(STUDENT_KEY))
                .unwrap_or_default(),
            wins: Wins::default(),
        }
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
            HomeworkAction::Download {
                name,
                media_type,
                text,
            } => self.saved(&name, browser::download(&name, media_type, &text)),
        }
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
        html! {
            <MarkingDesk key={homework.options()} dispatch={&self.dispatch} homework={homework.clone()}>
                <HomeworkPage
                    dispatch={&self.dispatch}
                    homework={homework.clone()}
                    typed_name={typed_name.clone()}
                    hand_in={Student::named(typed_name).map(|student| wins.hand_in(&Area::Shared, homework, student))}
                    are_wins_stored={wins.are_all_stored()}
                />
            </MarkingDesk>
        }
    }
}
