//! Keeps a lesson's room in step with its cues, and prepares its texts and its picture.

use std::rc::Rc;

use super::Model;
use super::changes::Change;
use super::parked_run::ParkedRun;
use super::state::{Author, Line};
use crate::analysis::highlight::Highlights;
use crate::analysis::snapshot::keep_if_equal;
use crate::analysis::snapshot::titles::{Titles, titles, ttl_titles};
use crate::base::text::printable;
use crate::command::statements;
use crate::page::action::{Action, HomeworkAction, LessonAction, Place, View};
use crate::page::feedback::announcements::Announcer;
use crate::page::figure::{Figure, PEOPLE_MAX, Subject, Theme};
use crate::page::lesson::open::{Cue, OpenLesson};
use crate::page::lesson::request::LessonRequest;
use crate::page::route::Route;
use crate::runs::playback::REAL_TIME;
use crate::runs::session::Session;
use crate::teaching::exercise::{Exercise, is_exercise};
use crate::teaching::lesson::lecture::{is_lecture, read_parts};
use crate::teaching::lesson::lint::describe_problems;
use crate::teaching::lesson::puzzle::is_puzzle;
use crate::teaching::lesson::rooms::PuzzleRoom;
use crate::teaching::lesson::{Count, find_node, informed_nodes};

/// Returns the name of the node that the lesson is about.
fn lesson_about(lesson: &Option<OpenLesson>) -> Option<&str> {
    lesson.as_ref()?.lesson().about.as_deref()
}

impl Model {
    /// Returns the label and the action of the button that leaves the open lesson.
    pub(crate) fn way_back(&self) -> Option<(String, Action)> {
        self.screens.lesson.open.as_ref()?;
        let view = &self.screens.lesson.view;

        Some(if self.route.homework().is_some() {
            (
                "Homework".to_owned(),
                Action::Homework(HomeworkAction::List),
            )
        } else {
            (
                format!("{} {}{}", view.called, view.at + 1, self.room_suffix()),
                Action::Go(Place::Learn),
            )
        })
    }

    /// Returns the words that follow the name of a puzzle in another room than its original.
    fn room_suffix(&self) -> String {
        self.puzzle_room()
            .and_then(PuzzleRoom::number)
            .map_or(String::new(), |number| format!(", room {number}"))
    }

    /// Opens the lessons or the exercise of a file, if it has any; returns whether it has. A lecture opens at the part with this index.
    pub(super) fn open_lesson_file(&mut self, name: &str, text: &str, index: usize) -> bool {
        if is_exercise(text) {
            if let Err(why) = self.with_screens(|screens, cx| screens.write.open_exercise(text, cx))
            {
                self.refuse(format!("{}: {why}", printable(name)));
            } else if let Ok(exercise) = Exercise::read(text) {
                for caveat in exercise.caveats() {
                    self.add_note(&caveat);
                }
            }
            return true;
        }
        let problems = describe_problems(text);
        if !is_lecture(text) {
            // It opens as a scenario, which takes a while, and then says why it is no lesson.
            self.screens.lesson.misspelt = problems.into_iter().next();
            return false;
        }
        match read_parts(text) {
            Ok(parts) => {
                self.go(Route::of_file(text, parts, index));
                if self.route.has_lesson() {
                    self.screens.lesson.problems = problems.into();
                } else {
                    for problem in &problems {
                        self.add_note(problem);
                    }
                }
            }
            Err(why) => {
                let is_named = problems.is_empty() || problems.contains(&why);
                let why = if is_named { why } else { problems.join("; ") };
                self.refuse(format!("{}: {why}", printable(name)));
            }
        }
        true
    }

    pub(super) fn open_lesson(&mut self, lesson: OpenLesson) {
        self.texts.notes.clear();
        self.texts.announcer = Announcer::default();
        self.screens.lesson.problems = Rc::default();
        self.screens.lesson.open = Some(lesson);
        self.follow_cues(vec![Cue::Begin]);
    }

    pub(super) fn act_on_lesson(&mut self, action: &LessonAction) {
        if !self.act_on_plan(action) {
            self.with_screens(|screens, cx| screens.lesson.update(action, cx));
        }
    }

    pub(super) fn grant_to_lesson(&mut self, request: LessonRequest) {
        match request {
            LessonRequest::Follow(cues) => {
                self.follow_cues(cues);
                self.screens.lesson.note_progress(&*self.env);
            }
            LessonRequest::SetPuzzleUp => self.set_puzzle_up(),
        }
    }

    pub(super) fn follow_cues(&mut self, cues: Vec<Cue>) {
        for cue in cues {
            match cue {
                Cue::Begin => {
                    let Some(lesson) = &self.screens.lesson.open else {
                        return;
                    };
                    let text = &lesson.lesson().text;
                    let speed = lesson.lesson().speed;
                    let has_puzzle = is_puzzle(text);
                    let rival = lesson.rival().map(str::to_owned);
                    match Session::of_text(text) {
                        Ok(session) => {
                            self.bar.queue.clear();
                            self.screens.lesson.plays_to = None;
                            self.screens.lesson.puzzle = None;
                            self.begin(session);
                            self.session.playback.speed = speed;
                            self.show_view(View::Picture);
                            self.selection.node = find_node(
                                self.session.run(),
                                lesson_about(&self.screens.lesson.open),
                            );
                            if has_puzzle {
                                self.open_puzzle();
                            } else if let Some(rival) = rival {
                                self.begin_race(&rival);
                            }
                        }
                        Err(why) => self.refuse(why),
                    }
                }
                Cue::Give(commands) if self.is_catching_up() => {
                    let lines = statements(&commands).map(|piece| piece.text.trim().to_owned());
                    self.bar.queue.extend(lines.map(Line::Typed));
                }
                Cue::Give(commands) => self.enter(&commands, Author::Program),
                Cue::PlayTo(at) => self.screens.lesson.plays_to = Some(at),
                Cue::Leave => {
                    if self.screens.lesson.puzzle.is_none() {
                        self.keep_lesson_seats();
                    }
                    self.keep_own_room();
                    self.go_paused(Place::Playground);
                }
            }
        }
        self.changed(Change::Run);
    }

    /// Lets the room of a lesson or of a plan's protocol become the playground's. *Undo* leads to the run that it has interrupted.
    pub(super) fn keep_own_room(&mut self) {
        let is_stand_in = self.navigation.waiting_link.take().is_some();
        if let Some(interrupted) = self
            .interrupted
            .take()
            .filter(|it| !is_stand_in && it.session.has_begun())
        {
            self.come_from(*interrupted);
        }
    }

    /// Leaves a lesson or a plan's protocol, if one is open, for a scenario at its start. Returns the run that it had interrupted.
    pub(super) fn leave_lesson_for(&mut self, scenario: usize) -> Option<ParkedRun> {
        let interrupted = self.interrupted.take()?;
        // The lesson's commands and its node mean nothing in another room.
        self.bar.queue.clear();
        self.selection.node = None;
        self.close_puzzle();

        // Before the lesson is closed, so that its run is not stored.
        self.load(scenario, None);
        self.go_paused(Place::Playground);
        Some(*interrupted)
    }

    /// Closes the lesson. If the run that it has interrupted was given up, its room stays.
    pub(super) fn close_lesson(&mut self) {
        let lesson = self.screens.lesson.open.take();
        self.session.playback.speed = REAL_TIME;

        if self.interrupted.is_none() {
            self.screens.lesson.left = lesson;
            self.session.stop_at = None;
            if self.stage.view != View::Compare {
                self.show_view(View::Both);
            }
        }
    }

    /// Puts a second run beside the lesson's, which begins with these commands.
    fn begin_race(&mut self, rival: &str) {
        self.selection.node = None;
        self.show_view(View::Compare);
        self.type_change(rival);
    }

    /// Updates the lesson's texts and numbers. Playback stops where the lesson has something to say.
    pub(super) fn refresh_lesson(&mut self) {
        let is_seeking = self.is_catching_up();
        let Some(lesson) = &mut self.screens.lesson.open else {
            return;
        };
        let has_arrived = !is_seeking && lesson.look(self.session.run().now());
        let mut view = lesson.view(self.session.run());
        if lesson.keeps_caption() {
            view.text.clone_from(&self.screens.lesson.view.text);
        }
        let mut step_context = lesson.step_context();
        if let Some(plan) = self.route.plan() {
            plan.adapt(&mut view, &mut step_context);
        }
        view.titles[view.at] += &self.room_suffix();
        self.screens.lesson.view = view;
        if self.screens.lesson.puzzle.is_some() {
            return self.refresh_puzzle();
        }
        keep_if_equal(&mut self.screens.lesson.step_context, step_context);
        self.screens.lesson.figure = self.figure();
        let plays_to = self.screens.lesson.plays_to.take_if(|_| !is_seeking);
        if has_arrived {
            self.session.pause();
        } else if plays_to.is_some() {
            self.play();
            self.session.stop_at = plays_to;
        }
    }

    /// Returns whether the run is on its way to a stop at full speed. Playing would cancel that.
    fn is_catching_up(&self) -> bool {
        self.session.is_seeking() || !self.bar.queue.is_empty()
    }

    fn figure(&self) -> Option<Rc<Figure>> {
        let open = self.screens.lesson.open.as_ref()?;
        let run = self.session.run();
        if run.members().len() > PEOPLE_MAX || self.stage.view == View::Compare {
            return None;
        }
        let subject = Subject {
            theme: Theme::of(open.lesson()),
            show: &open.show(),
            caption: &self.screens.lesson.view.text,
            run,
            snapshot: &self.snapshot,
            dots: &self.frame_of(run).dots,
        };
        // A room at its start has nothing to do with the picture before it.
        let before = self
            .screens
            .lesson
            .figure
            .clone()
            .filter(|_| run.events() > 0);
        let mut before = before.unwrap_or_default();
        let mut figure = Figure::of(&subject, &before.plan);
        if self.screens.lesson.step_context.is_playing {
            figure.keep_keys(&before);
        }
        keep_if_equal(&mut before, figure);
        Some(before)
    }

    /// Tells screen readers the words that have appeared in the open lesson or puzzle.
    pub(super) fn announce_lesson(&mut self) {
        if !self.route.has_lesson() {
            return;
        }

        let mut shown = if self.screens.lesson.puzzle.is_some() {
            self.puzzle_texts()
        } else {
            let view = &self.screens.lesson.view;
            let step = &self.screens.lesson.step_context;
            let count = view.count.as_ref().filter(|_| !self.session.is_moving());
            let count = count.map_or(String::new(), |(number, label)| format!("{number} {label}"));
            let mut texts = vec![
                view.lead.clone(),
                view.text.clone(),
                count,
                view.leads_to.clone(),
            ];
            texts.extend(
                step.fixes
                    .iter()
                    .map(|fix| format!("Fix {}: {}", fix.letter, fix.label)),
            );
            texts.extend(step.story.iter().map(|report| report.story.clone()));
            texts
        };
        shown.extend(self.bar.echo.refused().map(str::to_owned));

        if let Some(news) = self.texts.announcer.news(shown) {
            self.texts.spoken = news.into();
        }
    }

    /// Returns the titles of the messages in the lesson's picture.
    pub(super) fn lesson_titles(&self) -> Titles {
        let shows_ttl = self
            .screens
            .lesson
            .open
            .as_ref()
            .is_some_and(|open| open.show().shows_ttl);
        match self.selection.node {
            Some(origin) if shows_ttl => ttl_titles(self.session.run(), origin),
            about => titles(self.session.run(), about),
        }
    }

    /// Returns the nodes that have heard the lesson's news, as highlights.
    pub(super) fn heard_in_lesson(&self) -> Highlights {
        if let Some(puzzle) = &self.screens.lesson.puzzle {
            return puzzle.highlights(self.session.run());
        }
        // Each side of a race has its own.
        if self.stage.view == View::Compare {
            return Highlights::default();
        }

        let lesson = self.screens.lesson.open.as_ref().map(OpenLesson::lesson);
        let lesson = lesson.filter(|lesson| lesson.count != Some(Count::FalseAlarms));
        let about = lesson.and_then(|lesson| lesson.about.as_deref());
        Highlights {
            nodes: informed_nodes(self.session.run(), about),
            ..Highlights::default()
        }
    }
}
