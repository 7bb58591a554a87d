//! Carries out the steps of a lesson, and remembers in the browser which lessons are finished.

use std::rc::Rc;

use super::App;
use super::browser::Area;
use super::state::ParkedRun;
use crate::base::sort;
use crate::base::text::printable;
use crate::display::highlight::Highlights;
use crate::history::playback::REAL_TIME;
use crate::history::session::Session;
use crate::message::NodeId;
use crate::page::action::{LessonAction, View};
use crate::page::lesson::{Cue, OpenLesson, progress};
use crate::teaching::exercise::is_exercise;
use crate::teaching::lesson::{Count, LESSONS, Lesson, heard, is_lesson, named, node};

/// Returns the name of the node that the lesson is about.
fn lesson_about(lesson: &Option<OpenLesson>) -> Option<&str> {
    lesson.as_ref()?.lesson().about.as_deref()
}

impl App {
    /// Opens the built-in lesson of this name, if there is one.
    pub(super) fn open_named_lesson(&mut self, slug: Option<&str>) {
        if let Some((series, at)) = slug.and_then(named) {
            self.open_lesson(OpenLesson::built_in(series, at));
        }
    }

    /// Opens the lessons or the exercise of a file, if it has any; returns whether it has.
    pub(super) fn open_lesson_file(&mut self, name: &str, text: &str) -> bool {
        if is_exercise(text) {
            if let Err(why) = self.open_exercise(text) {
                self.refuse(format!("{}: {why}", printable(name)));
            }
            return true;
        }
        if !is_lesson(text) {
            return false;
        }
        match Lesson::read_all(text) {
            Ok(all) => self.open_lesson(OpenLesson::of_file(all)),
            Err(why) => self.refuse(format!("{}: {why}", printable(name))),
        }
        true
    }

    fn open_lesson(&mut self, lesson: OpenLesson) {
        if self.lesson.open.is_none() {
            // A run that is still playing has not been stored yet.
            let stored_at = self.leave_run();
            self.hold_run();
            self.lesson.parked = Some(Box::new(ParkedRun {
                session: std::mem::replace(&mut self.session, super::first_session()),
                stored_at,
                view: self.stage.view,
                selected: self.selection.node,
                is_greeting: self.is_greeting,
            }));
        }
        self.voice.notes.clear();
        self.lesson.open = Some(lesson);
        self.follow_cues(vec![Cue::Begin]);
    }

    pub(super) fn act_on_lesson(&mut self, action: &LessonAction) {
        let cues = match (&mut self.lesson.open, action) {
            (_, LessonAction::Failure(at)) => {
                self.windows.dialog = None;
                return self.open_lesson(OpenLesson::failure(*at));
            }
            (Some(lesson), action) => {
                if matches!(action, LessonAction::Try(_)) {
                    lesson.note_number(&self.lesson.view);
                }
                lesson.act(action)
            }
            (None, LessonAction::Open(at)) => {
                return self.open_lesson(OpenLesson::built_in(LESSONS, *at));
            }
            (None, _) => return,
        };
        // The last button of the last lesson.
        if *action == LessonAction::Next && cues == [Cue::Leave] {
            return self.explore(0);
        }
        self.follow_cues(cues);
        let Some(lesson) = &self.lesson.open else {
            return;
        };
        if let Some(slug) = lesson.slug().filter(|_| lesson.is_done()) {
            progress::add(&Area::Shared, slug);
        }
    }

    fn follow_cues(&mut self, cues: Vec<Cue>) {
        for cue in cues {
            match cue {
                Cue::Begin => {
                    let Some(lesson) = &self.lesson.open else {
                        return;
                    };
                    let (text, speed) = (&lesson.lesson().text, lesson.lesson().speed);
                    match Session::of_text(text) {
                        Ok(session) => {
                            self.begin(session);
                            self.session.playback.speed = speed;
                            self.show_view(View::Picture);
                            self.selection.node =
                                node(self.session.run(), lesson_about(&self.lesson.open));
                        }
                        Err(why) => self.refuse(why),
                    }
                }
                Cue::Give(commands) => self.apply_all(&commands),
                Cue::PlayTo(at) => {
                    self.play();
                    self.session.stop_at = Some(at);
                }
                Cue::Leave => self.close_lesson(),
            }
        }
        self.refresh();
        self.say_lesson();
    }

    /// Leaves the lesson for a scenario, which runs unless the user wants no motion or could not stop it.
    pub(super) fn explore(&mut self, scenario: usize) {
        self.leave_lesson_for(scenario);
        if !self.look.is_still && self.mode.has_transport() {
            self.play();
            self.say(format!("{}, running.", self.session.title));
        }
    }

    /// Leaves the lesson, if one is open, for a scenario at its start.
    pub(super) fn leave_lesson_for(&mut self, scenario: usize) {
        if self.lesson.open.is_none() {
            return;
        }
        // The lesson's commands and its node mean nothing in another room.
        self.bar.queue.clear();
        self.selection.node = None;
        // Before the lesson is closed, so that its run is not stored.
        self.load(scenario, None);
        self.close_lesson();
        self.refresh();
    }

    /// Shows the lesson's room with the controls of the playground.
    fn close_lesson(&mut self) {
        self.lesson.left = self.lesson.open.take();
        self.lesson.parked = None;
        self.session.stop_at = None;
        self.session.playback.speed = REAL_TIME;
        self.show_room();
        self.show_view(View::Both);
    }

    /// Leaves the lesson, if one is open, for the run that it has interrupted.
    pub(super) fn back_from_lesson(&mut self) {
        let Some(parked) = self.lesson.parked.take() else {
            return;
        };
        let speed = parked.session.playback.speed;
        self.bar.queue.clear();
        // Before the lesson is closed, so that its run is not stored.
        self.begin(parked.session);
        self.lesson.open = None;
        self.session.playback.speed = speed;
        self.selection.node = parked.selected;
        self.is_greeting = parked.is_greeting;
        self.show_view(parked.view);
        self.resume_run(parked.stored_at);
        self.jumped();
    }

    /// Updates the lesson's texts and numbers. Playback stops where the lesson has something to say.
    pub(super) fn refresh_lesson(&mut self) {
        let is_seeking = self.session.is_seeking() || !self.bar.queue.is_empty();
        let Some(lesson) = &mut self.lesson.open else {
            return;
        };
        if !is_seeking && lesson.look(self.session.run().now()) {
            self.session.pause();
            self.lesson.view = lesson.view(self.session.run());
            return self.say_lesson();
        }
        let mut view = lesson.view(self.session.run());
        if lesson.keeps_caption() {
            view.text.clone_from(&self.lesson.view.text);
        }
        self.lesson.view = view;
    }

    fn say_lesson(&mut self) {
        if self.lesson.open.is_some() {
            let view = &self.lesson.view;
            self.say(format!("{} {}", view.lead, view.text.replace('*', "")));
        }
    }

    /// Returns the nodes that have heard the lesson's news, as highlights.
    pub(super) fn heard_in_lesson(&self) -> Highlights {
        let lesson = self.lesson.open.as_ref().map(OpenLesson::lesson);
        let lesson = lesson.filter(|lesson| lesson.count != Some(Count::FalseAlarms));
        let about = lesson.and_then(|lesson| lesson.about.as_deref());
        let run = self.session.run();
        let origin = lesson
            .filter(|lesson| lesson.names_books)
            .and_then(|_| node(run, about));
        let notes = origin.into_iter().flat_map(|origin| {
            let members = run.members().iter();
            members.filter_map(move |(id, member)| {
                let row = member.node.row(origin)?;
                Some((id, Rc::clone(run.directory().title(row.book))))
            })
        });
        let mut notes: Vec<(NodeId, Rc<str>)> = notes.collect();
        sort::sort_by_key(&mut notes, |(id, _)| *id);
        Highlights {
            nodes: heard(run, about),
            notes,
            ..Highlights::default()
        }
    }
}
