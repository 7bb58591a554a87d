//! Goes from route to route, and keeps the address and the browser's history in step.

use std::mem::take;

use super::Model;
use super::navigation::NavigationRequest;
use crate::page::action::{Place, View};
use crate::page::env::Effect;
use crate::page::experiments::pages::Experiment;
use crate::page::feature::Changed;
use crate::page::feedback::announcements::Announcer;
use crate::page::feedback::echo::Echo;
use crate::page::lesson::open::Cue;
use crate::page::route::{Address, Route};
use crate::page::write::step::WriteStep;
use crate::runs::link::Extent;
use crate::runs::playback::REAL_TIME;

impl Model {
    /// Closes what is on the screen, and opens a route. Nothing else changes the route.
    pub(super) fn go(&mut self, route: impl Into<Route>) {
        let route = match route.into() {
            Route::Homework(homework, _) if self.features.homework.student().is_none() => {
                Route::Homework(homework, None)
            }
            route => route,
        };

        self.close_screen(&route);
        self.route = route;
        self.open_screen();
    }

    fn close_screen(&mut self, next: &Route) {
        self.lend(|features, cx| features.message_panel.close_message(cx));
        if self.overlays.close() {
            self.play();
        }
        self.features.experiments.close(&*self.env);
        // The path is told in the playground alone.
        self.pacer.interrupt();
        self.lend(|features, cx| features.lesson.close_puzzle(cx));

        if !next.place().has_room() || next.has_own_room() {
            self.hold_run();
            if self.feedback.is_refusal() {
                self.feedback.echo = Echo::Idle;
            }
        }
        if next.place() != Place::Write
            && let Some(warning) = self.features.write.close()
        {
            self.refuse(warning);
        }

        if self.route.has_lesson() && !next.has_lesson() {
            self.features.lesson.close();
            self.session.playback.speed = REAL_TIME;
            // If the run that it has interrupted was given up, its room stays.
            if self.interrupted.is_none() {
                self.session.stop_at = None;
                if self.stage.view != View::Compare {
                    self.show_view(View::Both);
                }
            }
        }
        match (self.route.has_own_room(), next.has_own_room()) {
            (false, true) => {
                self.interrupted = Some(Box::new(self.replace_run(super::first_session(None))));
            }
            (true, false) if let Some(parked) = self.interrupted.take() => {
                self.queue.clear();
                self.resume(*parked);
            }
            _ => {}
        }
    }

    fn open_screen(&mut self) {
        if self.route.homework().is_some() {
            self.features.homework.open(&*self.env);
        }
        if let Some(lesson) = self.route.lesson(self.features.homework.student().as_ref()) {
            self.feedback.notes.clear();
            self.feedback.announcer = Announcer::default();
            self.features.lesson.begin(lesson);
            return self.follow_cues(vec![Cue::Begin]);
        }
        if let Some(page) = self.route.experiment() {
            if page.experiment == Experiment::Bugs {
                self.features.write.open_built_in_hunt(&self.session);
            }
            return self.lend(|features, cx| features.experiments.enter(page, cx));
        }

        let place = self.route.place();
        if place == Place::Write {
            if self.route.plan().is_some() {
                self.features.write.turn_to_exercise();
            }
            self.grant(WriteStep::OpenEditor.into());
        }
        if self.route.shows_playground_run() && take(&mut self.navigation.plays_on) {
            self.play();
        }
        self.say(match &self.route {
            Route::Homework(homework, _) => format!("{}.", homework.title()),
            Route::Marking(homework) => format!("Marks for {}.", homework.title()),
            Route::PlanEnd(_) => "That was the last part.".to_owned(),
            _ => format!("{}.", place.label()),
        });

        if let Some(showcase) = self.route.showcase() {
            self.queue.clear();
            self.selection.node = None;
            self.load(showcase.index, None);
            self.show_view(View::Both);
        }
        self.changed(Changed::Run);
    }

    /// Pauses the playground's run, if it is in sight, until the user comes back to it.
    fn hold_run(&mut self) {
        if self.route.shows_playground_run() {
            self.navigation.plays_on = self.session.playback.is_playing;
            self.session.pause();
        }
    }

    /// Goes to a place with the room, and leaves the run paused.
    pub(super) fn go_paused(&mut self, place: Place) {
        self.navigation.plays_on = false;
        self.go(place);
    }

    /// Leaves a screen without a room, because something is about to happen in the room.
    pub(super) fn show_room(&mut self) {
        if !self.route.shows_room() {
            self.go_paused(Place::Playground);
        }
    }

    /// Opens a built-in scenario. The room that was there waits behind the browser's Back button.
    pub(super) fn choose_scenario(&mut self, scenario: usize) {
        // The pressed button is gone, or out of a presenter's mind, and Space has to pause.
        if !self.route.place().has_room() || self.mode.is_presenting {
            self.effects.push(Effect::Focus("stage".to_owned()));
        }

        let is_from_lesson = self.route.has_lesson();
        // It may have been chosen in a dialog.
        self.overlays.dialog = None;
        self.features.stored_runs.withdraw_offer();
        self.hold_run();
        self.settle();
        let was_playing = take(&mut self.navigation.plays_on);

        let left = if self.route.has_own_room() {
            self.leave_lesson_for(scenario)
        } else {
            self.show_room();
            self.load(scenario, None)
        };
        // Its port is another person's now.
        if self.selection.node.take().is_some() {
            self.changed(Changed::Run);
        }
        if let Some(left) = left
            .as_ref()
            .filter(|_| self.navigation.waiting_link.is_none())
        {
            self.come_from_room_of(left);
        }
        if !self.mode.is_embedded {
            self.navigation.choose_scenario(scenario, left, was_playing);
            self.navigation.link = self.session.link(Extent::Moment, None);
        }

        // After a lesson it runs, unless the user wants no motion or could not stop it.
        if is_from_lesson && !self.appearance.is_still && self.mode.has_transport() {
            self.play();
            self.say(format!("{}, running.", self.session.title));
        } else if !is_from_lesson && self.session.showcase().is_some() {
            self.play();
        }
    }

    /// Opens the route of an address, and the moves that it has for a puzzle.
    pub(super) fn open_route(&mut self, address: Address) {
        if address.route != self.route {
            self.go(address.route);
            self.lend(|features, cx| features.lesson.watch_moves(address.moves, cx));
        }
        if let Some(why) = address.refusal {
            self.refuse(why);
        }
    }

    /// Follows a change of the address: to a link, given from `#` on, or else to another entry in the browser's history.
    pub(super) fn follow_address(&mut self, hash: &str) {
        let requests = self.navigation.update(
            hash,
            self.env.location(),
            &self.route,
            self.mode.is_embedded,
        );
        let mut renews_link = false;
        for request in requests {
            match request {
                NavigationRequest::ReturnToRoom {
                    number,
                    scenario,
                    link,
                } => self.return_to_room(number, scenario, &link),
                NavigationRequest::OpenLink(hash) => self.open_address(&hash, false),
                NavigationRequest::ShowEntry { route, link } => {
                    self.go(route);
                    self.navigation.link = link;
                }
                NavigationRequest::OpenRoute(address) => self.open_route(*address),
                NavigationRequest::RenewLink => renews_link = true,
            }
        }
        self.effects.extend(self.navigation.note_entry(
            &self.route,
            self.env.location().query,
            self.mode,
        ));

        // Only now, because settling may correct the query of the current entry.
        if renews_link {
            self.settle();
            self.effects
                .push(Effect::ReplaceLink(self.navigation.link_in_address(
                    &self.route,
                    &self.session,
                    self.outlasts_reload(),
                )));
        }
    }

    /// Swaps the room for that of another entry. If that is no longer in memory, its scenario stands in, and its run waits to be opened:
    /// as it was left, or else from the entry's link.
    fn return_to_room(&mut self, number: u32, scenario: Option<usize>, link: &str) {
        if self.route.has_own_room() {
            self.go(Place::Learn);
        }
        self.hold_run();

        let Some((parked, plays_on)) = self.navigation.take_room(number) else {
            let left = self.load(scenario.unwrap_or(0), None);
            self.lend(|features, cx| features.stored_runs.say_how_to_get_back(cx));
            let was_playing = take(&mut self.navigation.plays_on);
            self.navigation.leave_room(left, was_playing, number);
            let note = self.run_notes.of_room(number);
            self.navigation.waiting_link = Some(note.map_or(link.to_owned(), |note| note.run.link));
            return;
        };

        let left = self.resume(parked);
        self.navigation
            .leave_room(Some(left), self.navigation.plays_on, number);
        self.navigation.plays_on = plays_on;
        self.feedback.echo = Echo::Routine(format!("back in {}", self.session.title).into());
    }

    /// Opens the run that a scenario stands in for, unless a lesson or a plan has the room.
    pub(super) fn open_waiting_link(&mut self) {
        let is_free = !self.route.is_guided();
        let Some(link) = self.navigation.waiting_link.take_if(|_| is_free) else {
            return;
        };

        self.navigation.link = self.session.link(Extent::Moment, None);
        self.recall_fresh_run();
        self.open_address(&link, true);
        self.effects
            .push(Effect::ReplaceLink(self.navigation.link_in_address(
                &self.route,
                &self.session,
                self.outlasts_reload(),
            )));
    }

    /// Adds an entry to the browser's history if the route has changed or a scenario was chosen, and notes *Present* in it.
    pub(super) fn follow_route(&mut self) {
        if self.mode.is_embedded {
            return;
        }
        if let Some((query, is_of_scenario)) = self.navigation.due_entry(&self.route, &*self.env) {
            let mut link = String::new();
            if !is_of_scenario {
                self.settle();
                link = self.navigation.link_in_address(
                    &self.route,
                    &self.session,
                    self.outlasts_reload(),
                );
            }
            self.effects.push(Effect::PushEntry {
                query: query.clone(),
                link,
            });
            self.effects
                .extend(self.navigation.note_entry(&self.route, query, self.mode));
        }

        // A reload keeps a plan or a file in *Present*, and keeps any screen out of it once the user has left it.
        let is_lecture = self.route.plan().is_some() || self.route.link().is_some();
        if is_lecture || !self.mode.is_presenting {
            let query = self.navigation.name_presenting(self.mode.is_presenting);
            self.effects.extend(query.map(Effect::ReplaceQuery));
        }
    }
}
