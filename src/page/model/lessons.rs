//! Keeps a lesson's room in step with its cues, and leads from part to part of a plan.

use std::rc::Rc;

use super::Model;
use super::features::Features;
use crate::base::time::SimTime;
use crate::command::statements;
use crate::page::action::{Action, Place, View};
use crate::page::command_bar::input::{Author, Line};
use crate::page::feature::Changed;
use crate::page::lesson::action::LessonAction;
use crate::page::lesson::open::Cue;
use crate::page::lesson::puzzle::OpenPuzzle;
use crate::page::lesson::remote::{protocol_stops, user_command_times};
use crate::page::lesson::request::LessonRequest;
use crate::page::picture::seat_plan::SeatPlan;
use crate::page::room::action::RoomAction;
use crate::page::route::Route;
use crate::page::undo::parked_run::ParkedRun;
use crate::runs::session::{Progress, Session};
use crate::teaching::lesson::find_node;
use crate::teaching::lesson::part::Part;
use crate::teaching::lesson::puzzle::is_puzzle;

impl Model {
    pub(super) fn grant_to_lesson(&mut self, request: LessonRequest) {
        match request {
            LessonRequest::Follow(cues) => {
                self.follow_cues(cues);
                self.features.lesson.note_progress(&*self.env);
            }
            LessonRequest::SetPuzzleUp => {
                match self.features.lesson.puzzle().map(OpenPuzzle::session) {
                    Some(Ok(session)) => self.session = session,
                    Some(Err(why)) => self.refuse(why),
                    None => return,
                }
                self.jumped();
            }
            LessonRequest::ShowProblems(problems) => {
                self.lend(|features, cx| features.lesson.show_problems(problems, cx));
            }
            LessonRequest::KeepWin(room, moves) => {
                self.features
                    .homework
                    .add_win(&*self.env, self.route.homework(), room, moves);
            }
        }
    }

    pub(super) fn follow_cues(&mut self, cues: Vec<Cue>) {
        for cue in cues {
            match cue {
                Cue::Begin => self.begin_lesson_room(),
                // The run is on its way to a stop at full speed.
                Cue::Give(commands) if self.session.is_seeking() || !self.queue.is_empty() => {
                    let lines = statements(&commands).map(|piece| piece.text.trim().to_owned());
                    self.queue.extend(lines.map(Line::Typed));
                }
                Cue::Give(commands) => self.enter(&commands, Author::Program),
                Cue::PlayTo(at) => self.features.lesson.play_to(at),
                Cue::Leave => {
                    let Features {
                        lesson, picture, ..
                    } = &mut self.features;
                    if let (None, Some(figure)) = (lesson.puzzle(), lesson.figure()) {
                        picture.keep_seats(self.session.run(), figure);
                    }
                    self.keep_own_room();
                    self.go_paused(Place::Playground);
                }
            }
        }
        self.changed(Changed::Run);
    }

    /// Sets up the room of the open lesson, with its puzzle or its race.
    fn begin_lesson_room(&mut self) {
        let Some(open) = self.features.lesson.open().cloned() else {
            return;
        };
        let lesson = open.lesson();
        let session = match Session::of_text(&lesson.text) {
            Ok(session) => session,
            Err(why) => return self.refuse(why),
        };

        self.queue.clear();
        self.features.lesson.forget_play();
        self.begin(session);
        self.session.playback.speed = lesson.speed;
        self.show_view(View::Picture);
        self.selection.node = find_node(self.session.run(), lesson.about.as_deref());

        if is_puzzle(&lesson.text) {
            let Features {
                lesson,
                homework,
                cards,
                ..
            } = &mut self.features;
            lesson.open_puzzle(self.route.homework(), homework.student().as_ref());
            let Some(game) = lesson.puzzle().map(OpenPuzzle::game) else {
                return;
            };
            self.room.seats = Some(Rc::new(SeatPlan::of(game.run())));
            if let Some(person) = game.goal().people(game.run()).first() {
                cards.pick(*person);
            }
            lesson.resume_play(&*self.env);
            self.show_view(View::Both);
            self.grant_to_lesson(LessonRequest::SetPuzzleUp);
        } else if let Some(rival) = open.rival() {
            self.selection.node = None;
            self.show_view(View::Compare);
            self.lend(|features, cx| features.what_if.begin_race(lesson, rival, cx));
        }
    }

    /// Lets the room of a lesson or of a plan's protocol become the playground's. *Undo* leads to the run that it has interrupted.
    pub(super) fn keep_own_room(&mut self) {
        let is_stand_in = self.navigation.waiting_link.take().is_some();
        match self.interrupted.take() {
            Some(interrupted) if !is_stand_in && interrupted.session.has_begun() => {
                self.come_from(*interrupted);
            }
            Some(interrupted) => self.undo.rooms = interrupted.rooms,
            None => {}
        }
    }

    /// Leaves a lesson or a plan's protocol, if one is open, for a scenario at its start. Returns the run that it had interrupted.
    pub(super) fn leave_lesson_for(&mut self, scenario: usize) -> Option<ParkedRun> {
        let interrupted = self.interrupted.take()?;
        // The lesson's commands and its node mean nothing in another room.
        self.queue.clear();
        self.selection.node = None;
        self.lend(|features, cx| features.lesson.close_puzzle(cx));

        // Before the lesson is closed, so that its run is not stored.
        self.load(scenario, None);
        self.go_paused(Place::Playground);
        Some(*interrupted)
    }

    /// Carries out an action unless it is one for the open lesson or puzzle; returns whether it did.
    pub(super) fn act_on_plan(&mut self, action: &LessonAction) -> bool {
        if let (Route::PlanEnd(plan), LessonAction::Back) = (&self.route, action) {
            self.go_to_result(Route::Plan(plan.clone()));
            return true;
        }
        let Some(plan) = self.route.plan().cloned() else {
            return false;
        };
        let is_protocol = matches!(plan.part(), Part::Protocol(_));
        let (is_at_start, is_over) = self.features.lesson.place_in_part();

        let at = match action {
            LessonAction::Open(at) => *at,
            LessonAction::Next if is_protocol && self.advance_protocol() => return true,
            LessonAction::Next if is_over => plan.at + 1,
            LessonAction::Back if is_protocol && self.rewind_protocol() => return true,
            LessonAction::Back if is_at_start && let Some(before) = plan.at.checked_sub(1) => {
                self.go_to_result(Route::in_plan(plan, before));
                return true;
            }
            LessonAction::Back if is_at_start => 0,
            _ => return false,
        };

        self.go(Route::in_plan(plan, at));
        true
    }

    /// Opens a lesson or a protocol at its last screen, so that Page Up takes back one press too many. Other parts begin again.
    fn go_to_result(&mut self, part: Route) {
        self.go(part);

        if let Some(cues) = self.features.lesson.jump_to_end() {
            self.follow_cues(cues);
        } else if self.route.showcase().is_some() {
            // Its room is small, so the whole walk is taken at once.
            while self.advance_protocol() {
                while self.session.is_seeking()
                    && matches!(self.session.advance(&|| false), Progress::GoesOn)
                {}
                self.tell_choice();
            }
        }
    }

    /// Goes to the next stop of a protocol's walk. Returns whether one was left.
    fn advance_protocol(&mut self) -> bool {
        let now = self.session.run().now();
        if let Some(stop) = self.protocol_stops().into_iter().find(|stop| *stop > now) {
            self.show_stop(stop);
            return true;
        }
        if self.story.open_task(&self.session).is_none() {
            return false;
        }

        self.act(Action::Room(RoomAction::TryTask));
        self.pause();
        self.tell_choice();
        self.feedback.echo.refused().is_none()
    }

    /// Goes to the previous stop of a protocol's walk. Returns whether there was one.
    fn rewind_protocol(&mut self) -> bool {
        let now = self.session.run().now();
        if now == SimTime::ZERO {
            return false;
        }

        let mut stop = self.protocol_stops().into_iter().rfind(|stop| *stop < now);
        if stop.is_none() {
            // The part begins again, which takes the task back.
            let has_commands = user_command_times(&self.session.history).contains(&now);
            self.go(self.route.clone());
            stop = self
                .protocol_stops()
                .into_iter()
                .rfind(|stop| has_commands && *stop <= now);
        }
        if let Some(stop) = stop {
            self.show_stop(stop);
        }
        true
    }

    fn show_stop(&mut self, stop: SimTime) {
        self.feedback.notes.clear();
        self.features.cards.forget_picks();
        self.travel(|mover| mover.seek(stop));
        self.tell_choice();
    }

    fn protocol_stops(&self) -> Vec<SimTime> {
        self.with_facts(None, |facts| {
            protocol_stops(
                &self.session.history,
                self.story
                    .subject
                    .tracker
                    .exchange()
                    .map(|exchange| &**exchange),
                facts,
            )
        })
    }
}
