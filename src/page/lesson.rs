//! The open lesson or puzzle: takes its actions, and remembers in the browser what is finished.

use std::rc::Rc;

use super::feature::{Cx, Request};
use crate::base::text::printable;
use crate::base::time::SimTime;
use crate::page::action::{Action, Place};
use crate::page::env::Env;
use crate::page::feature::{Changed, Feature, Work};
use crate::page::figure::Figure;
use crate::page::homework::action::HomeworkAction;
use crate::page::homework::wins::play_key;
use crate::page::lesson::action::LessonAction;
use crate::page::lesson::open::{Cue, LessonView, OpenLesson, StepContext};
use crate::page::lesson::puzzle::OpenPuzzle;
use crate::page::lesson::puzzle::view::PuzzleView;
use crate::page::lesson::request::LessonRequest;
use crate::page::room::view::RoomView;
use crate::page::route::Route;
use crate::page::toolbar::action::RunAction;
use crate::teaching::homework::{Homework, Student};
use crate::teaching::lesson::lecture::{is_lecture, read_parts};
use crate::teaching::lesson::lint::describe_problems;
use crate::teaching::lesson::rooms::PuzzleRoom;
use crate::teaching::lesson::{FAILURE_LESSONS, LESSONS};

pub(crate) mod action;
pub(crate) mod open;
pub(crate) mod plan;
pub(crate) mod progress;
pub(crate) mod puzzle;
pub(crate) mod remote;
pub(crate) mod request;
pub(crate) mod shown;
pub(crate) mod thumbnail;
pub(crate) mod worksheet;

/// The open lesson, and what the page shows of it.
#[derive(Default)]
pub(crate) struct LessonScreen {
    open: Option<OpenLesson>,
    view: LessonView,
    /// The play, if the open lesson is a puzzle.
    puzzle: Option<Box<OpenPuzzle>>,
    puzzle_view: Rc<PuzzleView>,
    step_context: Rc<StepContext>,
    /// The time to play to once the commands before it have been given.
    plays_to: Option<SimTime>,
    /// The picture; `None` if the room is too large for it.
    figure: Option<Rc<Figure>>,
    /// The mistakes in the file that was opened.
    problems: Rc<[String]>,
    /// The reason why the file that is being opened is no lesson, if it was meant to be one.
    misspelt: Option<String>,
    /// The key of the user's play in the open puzzle, in the tab's storage.
    play_key: String,
}

impl Feature for LessonScreen {
    fn is_in_sight(&self, _: &Cx<'_>) -> bool {
        self.open.is_some()
    }

    fn follows(&self) -> &'static [Changed] {
        &[Changed::Clock]
    }

    fn refresh(&mut self, changed: Changed, cx: &mut Cx<'_>) {
        if changed == Changed::Run {
            self.follow_run(cx);
        }
        self.show_messages(cx);
    }

    fn offer_work(&mut self, _: &Cx<'_>) -> Option<Work> {
        self.puzzle.as_ref()?.is_checking().then_some(Work::JOB)
    }

    /// Advances the check of the puzzle.
    fn work(&mut self, _: f64, is_late: &dyn Fn() -> bool, cx: &mut Cx<'_>) -> bool {
        let Some(puzzle) = &mut self.puzzle else {
            return true;
        };
        let has_solution_begun = puzzle.check(is_late);
        if has_solution_begun {
            cx.ask(LessonRequest::SetPuzzleUp);
        }
        !puzzle.is_checking()
    }

    fn show_work(&mut self, _: bool, cx: &mut Cx<'_>) {
        cx.changed(Changed::Run);
    }
}

impl LessonScreen {
    pub(crate) fn open(&self) -> Option<&OpenLesson> {
        self.open.as_ref()
    }

    pub(crate) fn view(&self) -> &LessonView {
        &self.view
    }

    pub(crate) fn puzzle(&self) -> Option<&OpenPuzzle> {
        self.puzzle.as_deref()
    }

    pub(crate) fn puzzle_view(&self) -> &Rc<PuzzleView> {
        &self.puzzle_view
    }

    pub(crate) fn step_context(&self) -> &Rc<StepContext> {
        &self.step_context
    }

    pub(crate) fn figure(&self) -> Option<&Rc<Figure>> {
        self.figure.as_ref()
    }

    pub(crate) fn problems(&self) -> &Rc<[String]> {
        &self.problems
    }

    /// Opens the lessons of a file at the part with this index, if it has any; returns whether it has.
    pub(crate) fn take_file(
        &mut self,
        name: &str,
        text: &str,
        index: usize,
        cx: &mut Cx<'_>,
    ) -> bool {
        let problems = describe_problems(text);
        if !is_lecture(text) {
            // It opens as a scenario, which takes a while, and then says why it is no lesson.
            self.misspelt = problems.into_iter().next();
            return false;
        }
        match read_parts(text) {
            Ok(parts) => {
                cx.go(Route::of_file(text, parts, index));
                cx.ask(LessonRequest::ShowProblems(problems));
            }
            Err(why) => {
                let is_named = problems.is_empty() || problems.contains(&why);
                let why = if is_named { why } else { problems.join("; ") };
                cx.refuse(format!("{}: {why}", printable(name)));
            }
        }
        true
    }

    /// Shows the mistakes of that file: in its lesson, or else below the caption.
    pub(crate) fn show_problems(&mut self, problems: Vec<String>, cx: &mut Cx<'_>) {
        if cx.route.has_lesson() {
            self.problems = problems.into();
        } else {
            cx.requests
                .extend(problems.into_iter().map(Request::Report));
        }
    }

    /// Returns the reason why the file that was opened last is no lesson, if it was meant to be one.
    pub(crate) fn take_misspelt(&mut self) -> Option<String> {
        self.misspelt.take()
    }

    pub(crate) fn begin(&mut self, lesson: OpenLesson) {
        self.problems = Rc::default();
        self.open = Some(lesson);
    }

    pub(crate) fn close(&mut self) {
        self.open = None;
    }

    /// Forgets the play, because the lesson's room begins again.
    pub(crate) fn forget_play(&mut self) {
        self.plays_to = None;
        self.puzzle = None;
    }

    /// Lets the room play to a time, once the commands before that have been given.
    pub(crate) fn play_to(&mut self, at: SimTime) {
        self.plays_to = Some(at);
    }

    /// Goes to the last screen of a lesson that is no puzzle, and returns the cues for that.
    pub(crate) fn jump_to_end(&mut self) -> Option<Vec<Cue>> {
        Some(
            self.open
                .as_mut()
                .filter(|_| self.puzzle.is_none())?
                .jump_to_end(),
        )
    }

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
            LessonAction::Next if puzzle.is_won() && is_last && !cx.mode.is_embedded => {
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
                cx.ask(Request::Select(None));
                cx.ask(LessonRequest::SetPuzzleUp);
            }
            _ => cx.changed(Changed::Run),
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

    /// Closes the puzzle, if one is open. A play that has won is over: next time the puzzle begins again.
    pub(crate) fn close_puzzle(&mut self, cx: &mut Cx<'_>) {
        let Some(puzzle) = self.puzzle.take() else {
            return;
        };
        if puzzle.is_solved() {
            cx.env.tab_storage().remove(&self.play_key);
        }
        *cx.room = RoomView::default();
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
