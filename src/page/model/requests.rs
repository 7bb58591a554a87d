//! Lends the screens what they need, and grants what they ask for.

use super::Model;
use super::changes::Change;
use super::opening::OpenedFrom;
use crate::command::{Sweep, Until};
use crate::page::feature::{Cx, Request};
use crate::page::feedback::echo::Echo;
use crate::page::route::Route;
use crate::page::screens::Screens;
use crate::page::write::request::WriteRequest;
use crate::runs::loader::Loader;

impl Model {
    /// Lets a screen update itself, and then grants its requests.
    pub(super) fn with_screens<T>(
        &mut self,
        update: impl FnOnce(&mut Screens, &mut Cx<'_>) -> T,
    ) -> T {
        // The update may start or continue a job.
        self.pace.job_frame_ms = None;
        let mut cx = Cx {
            env: &*self.env,
            route: &self.route,
            session: &self.session,
            view: self.stage.view,
            is_embedded: self.mode.is_embedded,
            effects: &mut self.effects,
            requests: Vec::new(),
        };
        let outcome = update(&mut self.screens, &mut cx);

        for request in cx.requests {
            self.grant(request);
        }
        outcome
    }

    pub(super) fn grant(&mut self, request: Request) {
        // An experiment or the editor is about the room from which it was opened.
        let needs_room = matches!(
            request,
            Request::Go(Route::Experiment(_)) | Request::Write(WriteRequest::ShowDraft(_))
        );
        if needs_room && self.route.showcase().is_some() {
            self.keep_own_room();
        }

        match request {
            Request::Go(route) => self.go(route),
            Request::OpenRun(text) => {
                let from = if self.sweep_in_sight().is_some() {
                    self.settle();
                    OpenedFrom::Sweep {
                        room: self.navigation.begin_room(),
                    }
                } else {
                    OpenedFrom::File("that run".to_owned())
                };
                self.begin_opening(
                    Loader::file("run.txt", &text),
                    from,
                    self.address_link.clone(),
                );
            }
            Request::Begin(session) => {
                let left = self.begin(*session);
                self.come_from(left);
            }
            Request::Act(action) => self.act(action),
            Request::Confirm(done) => {
                self.bar.echo = Echo::Done(done.into());
                self.say_echo();
            }
            Request::Refuse(why) => self.refuse(why),
            Request::Play => self.play(),
            Request::Pause => self.session.pause(),
            Request::Deselect => self.selection.node = None,
            Request::Refresh => self.changed(Change::Run),
            Request::LeaveLesson => {
                if let Some(interrupted) = self.leave_lesson_for(0) {
                    self.come_from(interrupted);
                }
            }
            Request::Lesson(request) => self.grant_to_lesson(request),
            Request::Write(request) => self.grant_to_write(request),
        }
    }

    /// Starts a sweep over this room, and opens its page.
    pub(super) fn sweep(&mut self, sweep: Sweep, until: Until) -> Result<(), String> {
        self.with_screens(|screens, cx| screens.experiments.start_sweep(sweep, until, cx))
    }
}
