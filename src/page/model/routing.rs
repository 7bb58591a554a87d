//! Goes from route to route, and keeps the address and the browser's history in step.

use std::mem::take;

use super::Model;
use super::changes::Change;
use super::navigation::NavigationRequest;
use super::settling::ADDRESS_CHARS_MAX;
use crate::experiments::crowd::CrowdConditions;
use crate::page::action::{Action, CrowdAction, Place, View};
use crate::page::env::Effect;
use crate::page::experiments::pages::{Experiment, ExperimentPage};
use crate::page::feedback::echo::Echo;
use crate::page::route::{Address, Route};
use crate::runs::link::Extent;

impl Model {
    pub(crate) fn place(&self) -> Place {
        self.route.place()
    }

    /// Closes what is on the screen, and opens a route. Nothing else changes the route.
    pub(super) fn go(&mut self, route: impl Into<Route>) {
        let route = match route.into() {
            Route::Homework(homework, _) if self.screens.homework.student().is_none() => {
                Route::Homework(homework, None)
            }
            route => route,
        };

        self.close_screen(&route);
        self.route = route;
        self.open_screen();
    }

    fn close_screen(&mut self, next: &Route) {
        self.close_message();
        if self.overlays.close() {
            self.play();
        }
        self.screens.experiments.close(&*self.env);
        // The path is told in the playground alone.
        self.story.pacer.interrupt();
        self.close_puzzle();

        if !next.place().has_room() || next.has_own_room() {
            self.hold_run();
            if self.bar.echo.refused().is_some() {
                self.bar.echo = Echo::Idle;
            }
        }
        if next.place() != Place::Write
            && let Some(warning) = self.screens.write.close()
        {
            self.refuse(warning);
        }

        if self.route.has_lesson() && !next.has_lesson() {
            self.close_lesson();
        }
        match (self.route.has_own_room(), next.has_own_room()) {
            (false, true) => {
                self.interrupted = Some(Box::new(self.replace_run(super::first_session(None))));
            }
            (true, false) if let Some(parked) = self.interrupted.take() => {
                self.bar.queue.clear();
                self.resume(*parked);
            }
            _ => {}
        }
    }

    fn open_screen(&mut self) {
        self.pace.job_frame_ms = None;
        if self.route.homework().is_some() {
            self.screens.homework.open(&*self.env);
        }
        if let Some(lesson) = self.route.lesson(self.screens.homework.student().as_ref()) {
            return self.open_lesson(lesson);
        }
        if let Some(page) = self.route.experiment() {
            return self.open_experiment(page);
        }

        let place = self.place();
        if place == Place::Write {
            self.open_editor();
        }
        if self.shows_playground_run() && take(&mut self.navigation.plays_on) {
            self.play();
        }
        self.say(match &self.route {
            Route::Homework(homework, _) => format!("{}.", homework.title()),
            Route::Marking(homework) => format!("Marks for {}.", homework.title()),
            Route::PlanEnd(_) => "That was the last part.".to_owned(),
            _ => format!("{}.", place.label()),
        });

        if let Some(showcase) = self.route.showcase() {
            self.last_run_offer = None;
            self.bar.queue.clear();
            self.selection.node = None;
            self.load(showcase.index, None);
            self.show_view(View::Both);
        }
        self.changed(Change::Run);
    }

    fn open_experiment(&mut self, page: &ExperimentPage) {
        self.screens.experiments.open(page, &self.session);
        if page.experiment == Experiment::Bugs {
            self.screens.write.open_built_in_hunt(&self.session);
        }
        if self.crowd_book().is_some() {
            self.act(Action::Crowd(
                CrowdAction::Begin(CrowdConditions::default()),
            ));
        }
        self.changed(Change::Run);
        self.say(format!("{}.", page.title));
        // The button that led here is gone.
        self.effects.push(Effect::Focus("stage".to_owned()));
    }

    /// Returns the experiment that is in sight, by the name of its dialog.
    pub(super) fn experiment_in_sight(&self) -> Option<Experiment> {
        self.route.experiment().map(|page| page.experiment)
    }

    fn shows_playground_run(&self) -> bool {
        self.place().has_room() && !self.route.has_own_room()
    }

    /// Pauses the playground's run, if it is in sight, until the user comes back to it.
    fn hold_run(&mut self) {
        if self.shows_playground_run() {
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
        if !self.place().has_room() && !self.route.has_lesson() {
            self.go_paused(Place::Playground);
        }
    }

    /// Opens a built-in scenario. The room that was there waits behind the browser's Back button.
    pub(super) fn choose_scenario(&mut self, scenario: usize) {
        // The pressed button is gone, or out of a presenter's mind, and Space has to pause.
        if !self.place().has_room() || self.mode.is_presenting {
            self.effects.push(Effect::Focus("stage".to_owned()));
        }

        let is_from_lesson = self.route.has_lesson();
        // It may have been chosen in a dialog.
        self.overlays.dialog = None;
        self.last_run_offer = None;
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
            self.changed(Change::Run);
        }
        if let Some(left) = left
            .as_ref()
            .filter(|_| self.navigation.waiting_link.is_none())
        {
            self.come_from_room_of(left);
        }
        if !self.mode.is_embedded {
            self.navigation.choose_scenario(scenario, left, was_playing);
            self.address_link = self.session.link(Extent::Moment, None);
        }

        // After a lesson it runs, unless the user wants no motion or could not stop it.
        if is_from_lesson && !self.appearance.is_still && self.mode.has_transport() {
            self.play();
            self.say(format!("{}, running.", self.session.title));
        } else if !is_from_lesson && self.showcase().is_some() {
            self.play();
        }
    }

    /// Opens the route of an address, and the moves that it has for a puzzle.
    pub(super) fn open_route(&mut self, address: Address) {
        if address.route != self.route {
            self.go(address.route);
            self.with_screens(|screens, cx| screens.lesson.watch_moves(address.moves, cx));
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
                    self.address_link = link;
                }
                NavigationRequest::OpenRoute(address) => self.open_route(*address),
                NavigationRequest::RenewLink => renews_link = true,
            }
        }
        self.note_entry(self.env.location().query);

        // Only now, because settling may correct the query of the current entry.
        if renews_link {
            self.settle();
            self.effects
                .push(Effect::ReplaceLink(self.link_in_address()));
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
            self.say_how_to_get_back();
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
        self.bar.echo = Echo::Routine(format!("back in {}", self.session.title).into());
    }

    /// Opens the run that a scenario stands in for, unless a lesson or a plan has the room.
    pub(super) fn open_waiting_link(&mut self) {
        let is_free = !self.route.is_guided();
        let Some(link) = self.navigation.waiting_link.take_if(|_| is_free) else {
            return;
        };

        self.address_link = self.session.link(Extent::Moment, None);
        self.recall_fresh_run();
        self.open_address(&link, true);
        self.effects
            .push(Effect::ReplaceLink(self.link_in_address()));
    }

    /// Returns the link that the address needs to lead to the file or the run; empty if its query does that, or if the run is too long.
    fn link_in_address(&self) -> String {
        if let Some(link) = self.route.link() {
            return link.to_string();
        }

        let is_named = || {
            let scenario = self.navigation.scenario();
            !self.session.has_begun()
                && self.address_link == super::first_session(scenario).link(Extent::Moment, None)
        };

        if !self.outlasts_reload() || self.address_link.len() > ADDRESS_CHARS_MAX || is_named() {
            return String::new();
        }
        self.address_link.clone()
    }

    /// Corrects the scenario in the address, if *Undo* or a file has brought another run into the room.
    pub(super) fn correct_scenario_in_address(&mut self) {
        let is_stale = self
            .navigation
            .scenario()
            .is_some_and(|named| Some(named) != self.session.scenario);
        if is_stale && !self.mode.is_embedded && self.navigation.waiting_link.is_none() {
            let query = self.navigation.name_scenario(self.session.scenario);
            self.effects.push(Effect::ReplaceQuery(query));
        }
    }

    /// Lets a reload keep a plan or a file in *Present*, and keep any screen out of it once the user has left it.
    pub(super) fn note_presenting(&mut self) {
        let is_lecture = self.route.plan().is_some() || self.route.link().is_some();
        if !self.mode.is_embedded && (is_lecture || !self.mode.is_presenting) {
            let query = self.navigation.name_presenting(self.mode.is_presenting);
            self.effects.extend(query.map(Effect::ReplaceQuery));
        }
    }

    /// Takes the current entry in the browser's history for that of the route and the room.
    pub(super) fn note_entry(&mut self, query: String) {
        self.navigation.note_entry(&self.route, query);
        if !self.mode.is_embedded {
            self.effects.push(Effect::MarkEntry(self.navigation.room));
        }
    }

    /// Adds an entry to the browser's history if the route has changed, or a scenario was chosen.
    pub(super) fn add_entry(&mut self) {
        if self.mode.is_embedded {
            return;
        }
        let Some((query, is_of_scenario)) = self.navigation.due_entry(&self.route, &*self.env)
        else {
            return;
        };

        let mut link = String::new();
        if !is_of_scenario {
            self.settle();
            link = self.link_in_address();
        }
        self.effects.push(Effect::PushEntry {
            query: query.clone(),
            link,
        });
        self.note_entry(query);
    }
}
