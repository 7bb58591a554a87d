//! The open lesson or puzzle: takes its actions, and remembers in the browser what is finished.

use std::rc::Rc;

use super::feature::{Cx, Request};
use crate::base::time::SimTime;
use crate::page::action::{Action, HomeworkAction, LessonAction, Place, RunAction};
use crate::page::env::Env;
use crate::page::figure::Figure;
use crate::page::homework::wins::play_key;
use crate::page::lesson::open::{Cue, LessonView, OpenLesson, StepContext};
use crate::page::lesson::puzzle::OpenPuzzle;
use crate::page::lesson::puzzle::view::PuzzleView;
use crate::page::lesson::request::LessonRequest;
use crate::page::route::Route;
use crate::teaching::homework::{Homework, Student};
use crate::teaching::lesson::rooms::PuzzleRoom;
use crate::teaching::lesson::{FAILURE_LESSONS, LESSONS};

pub(crate) mod open;
pub(crate) mod plan;
pub(crate) mod progress;
pub(crate) mod puzzle;
pub(crate) mod request;
pub(crate) mod thumbnail;
pub(crate) mod worksheet;

/// The open lesson, and what the page shows of it.
#[derive(Default)]
pub(crate) struct LessonScreen {
    pub open: Option<OpenLesson>,
    pub view: LessonView,
    /// The play, if the open lesson is a puzzle.
    pub puzzle: Option<Box<OpenPuzzle>>,
    pub puzzle_view: Rc<PuzzleView>,
    pub step_context: Rc<StepContext>,
    /// The time to play to once the commands before it have been given.
    pub plays_to: Option<SimTime>,
    /// The picture; `None` if the room is too large for it.
    pub figure: Option<Rc<Figure>>,
    /// The mistakes in the file that was opened.
    pub problems: Rc<[String]>,
    /// The reason why the file that is being opened is no lesson, if it was meant to be one.
    pub misspelt: Option<String>,
    /// The last lesson whose room the user has kept.
    pub left: Option<OpenLesson>,
    /// The key of the user's play in the open puzzle, in the tab's storage.
    play_key: String,
}

impl LessonScreen {
    pub(crate) fn update(&mut self, action: &LessonAction, cx: &mut Cx<'_>) {
        match action {
            LessonAction::Puzzle(at) => cx.go(Route::Puzzle(PuzzleRoom::original(*at))),
            LessonAction::Failure(at) => cx.go(Route::Lesson(FAILURE_LESSONS[*at].slug)),
            LessonAction::Open(at) if self.open.is_none() => {
                cx.go(Route::Lesson(LESSONS[*at].slug));
            }
            LessonAction::Open(_) | LessonAction::Leave => self.update_lesson(action, cx),
            _ if self.puzzle.is_some() => self.update_puzzle(action, cx),
            _ => self.update_lesson(action, cx),
        }
    }

    fn update_lesson(&mut self, action: &LessonAction, cx: &mut Cx<'_>) {
        let Some(lesson) = &mut self.open else {
            return;
        };
        // Whatever is tried next is compared with the number at the answer.
        if !self.step_context.is_playing {
            lesson.note_number(&self.view);
        }

        let mut next = lesson.clone();
        let cues = next.act(action);
        if let Some(route) =
            Route::of_lesson(&next).filter(|route| Some(route) != Route::of_lesson(lesson).as_ref())
        {
            return cx.go(route);
        }
        // The last button of the last lesson.
        if *action == LessonAction::Next && cues == [Cue::Leave] {
            return cx.ask(Request::Act(Action::Runs(RunAction::Scenario(0))));
        }

        *lesson = next;
        cx.ask(LessonRequest::Follow(cues));
    }

    fn update_puzzle(&mut self, action: &LessonAction, cx: &mut Cx<'_>) {
        let is_last = self.is_last_of_series();
        let Some(puzzle) = &mut self.puzzle else {
            return;
        };

        match action {
            LessonAction::AnotherRoom => {
                if let Some(room) = cx.route.another_room() {
                    cx.go(Route::Puzzle(room));
                }
            }
            LessonAction::Next if puzzle.is_won() && puzzle.is_homework => {
                cx.ask(Request::Act(Action::Homework(HomeworkAction::List)));
            }
            LessonAction::Next if puzzle.is_won() && is_last && !cx.is_embedded => {
                cx.go(Place::Learn);
            }
            LessonAction::Next if puzzle.is_won() && !is_last => {
                self.update_lesson(&LessonAction::Open(self.view.at + 1), cx);
            }
            _ if puzzle.act(action) => {
                if let Some(play) = puzzle.play_so_far() {
                    // Without storage the puzzle begins again after a reload.
                    let _ = cx.env.tab_storage().set(&self.play_key, &play);
                }
                cx.ask(Request::Deselect);
                cx.ask(LessonRequest::SetPuzzleUp);
            }
            _ => cx.ask(Request::Refresh),
        }
    }

    /// Opens the puzzle of the lesson that has just begun.
    pub(crate) fn open_puzzle(&mut self, homework: Option<&Homework>, student: Option<&Student>) {
        let Some(open) = &self.open else {
            return;
        };

        self.play_key = play_key(homework.zip(student), open);
        self.puzzle = OpenPuzzle::of(open.lesson(), open.slug().is_none()).map(Box::new);
        if let Some(puzzle) = &mut self.puzzle {
            puzzle.is_homework = homework.is_some();
        }
    }

    /// Makes the moves that this tab has stored for the open puzzle.
    pub(crate) fn resume_play(&mut self, env: &dyn Env) {
        if let Some((puzzle, play)) = self
            .puzzle
            .as_mut()
            .zip(env.tab_storage().get(&self.play_key))
        {
            puzzle.resume(&play);
        }
    }

    /// Closes the puzzle, and returns whether one was open. A play that has won is over: next time the puzzle begins again.
    pub(crate) fn close_puzzle(&mut self, env: &dyn Env) -> bool {
        let puzzle = self.puzzle.take();
        if puzzle.as_ref().is_some_and(|puzzle| puzzle.is_solved()) {
            env.tab_storage().remove(&self.play_key);
        }
        puzzle.is_some()
    }

    /// Shows the moves of an address, if it has led to a puzzle.
    pub(crate) fn watch_moves(&mut self, moves: Option<String>, cx: &mut Cx<'_>) {
        let Some((puzzle, moves)) = self.puzzle.as_mut().zip(moves) else {
            return;
        };

        match puzzle.watch(&moves) {
            Ok(()) => cx.ask(LessonRequest::SetPuzzleUp),
            Err(why) => cx.ask(Request::Refuse(why)),
        }
    }

    /// Advances the check of the puzzle; returns whether it is over.
    pub(crate) fn check_puzzle(&mut self, is_late: &dyn Fn() -> bool, cx: &mut Cx<'_>) -> bool {
        let Some(puzzle) = &mut self.puzzle else {
            return true;
        };

        let has_solution_begun = puzzle.check(is_late);
        if has_solution_begun {
            cx.ask(LessonRequest::SetPuzzleUp);
        }
        !puzzle.is_checking()
    }

    /// Remembers the open lesson if it is finished.
    pub(crate) fn note_progress(&self, env: &dyn Env) {
        let done = self.open.as_ref().filter(|lesson| lesson.is_done());
        if let Some(slug) = done.and_then(OpenLesson::slug) {
            progress::add(&*env.shared_storage(), slug);
        }
    }

    pub(crate) fn is_last_of_series(&self) -> bool {
        self.view.at + 1 >= self.view.titles.len()
    }
}
