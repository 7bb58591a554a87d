//! Opens what the address names when the page is loaded.

use super::Model;
use super::settling::link_left_for_reload;
use crate::page::env::{Effect, Visit};
use crate::page::feature::Changed;
use crate::page::route::{Address, Route, without_viewpoint};
use crate::page::subject::viewpoint::Viewpoint;
use crate::runs::link::{Extent, Link};
use crate::teaching::lesson::link::is_link_to_lessons;

impl Model {
    /// Shows the first session, and then opens what the address names. `hash` is the address from `#` on.
    pub(super) fn start(&mut self, address: Address, hash: String) {
        let hash = match link_left_for_reload(&*self.env) {
            Some(link) => {
                let hash = format!("#{link}");
                self.effects.push(Effect::ReplaceLink(link));
                hash
            }
            None => hash,
        };
        self.features.stored_runs.list();
        if !self.mode.is_embedded && self.env.visit() != Visit::Clean {
            self.undo.rooms = self.run_notes.rooms_behind();
        }
        self.arrive();
        self.navigation.link = self.session.link(Extent::Moment, None);
        if let Some(view) = self.mode.view {
            self.show_view(view);
            self.changed(Changed::Run);
        }

        let mut query = self.env.location().query;
        if let Some(seen) = &address.seen {
            let gained = Link::gained_commands(&hash);
            self.navigation.viewpoint_of_link =
                Viewpoint::decode(seen).map(|it| it.with_longer_set_up(gained));
            query = without_viewpoint(&query);
            self.effects.push(Effect::ReplaceQuery(query.clone()));
        }

        self.open_first_address(address, &hash);
        self.follow_change();
        self.effects
            .push(Effect::KeepForCrash(self.navigation.link.clone()));

        self.effects
            .extend(self.navigation.note_entry(&self.route, query, self.mode));
        self.open_waiting_link();
    }

    /// Opens what the address names at the start, and plays the room if it is to play. At the bare address it also offers the last
    /// run and the first minute's path. A clean start, after a crash, recalls no earlier run.
    fn open_first_address(&mut self, address: Address, hash: &str) {
        let mode = self.mode;
        let is_clean_start = self.env.visit() == Visit::Clean;
        if !is_clean_start {
            let note = self.run_notes.of_room(self.navigation.room);
            self.navigation.waiting_link = note
                .map(|note| note.run.link)
                .filter(|link| is_to_wait(link, &address.route, hash, &self.navigation.link));
        }

        // A link to a run or to a scenario is not the place to offer another run.
        if !mode.is_embedded
            && hash.is_empty()
            && address.scenario.is_none()
            && !is_clean_start
            && self.navigation.waiting_link.is_none()
        {
            self.lend(|features, cx| features.stored_runs.offer_last_run(cx));
            self.changed(Changed::Status);
        }

        // The screen changes before the link is opened, because leaving the room would stop the link's seek to its moment.
        let place = address.route.place();
        if !place.has_room() {
            self.go(place);
        }
        // This is asked before a link is opened. Only the first run is played below; any other is played once its link has been opened.
        let is_first_run = leads_to_first_run(hash.trim_start_matches('#'), &self.navigation.link);
        self.open_link_and_route(address, hash);

        self.apply_display();
        let has_waiting_link = self.navigation.waiting_link.is_some();
        self.is_greeting = hash.is_empty() && !mode.is_set && !is_clean_start && !has_waiting_link;
        if self.is_greeting {
            self.features
                .first_minute
                .offer(self.session.run(), &*self.env);
        }
        if is_first_run && !is_clean_start && !has_waiting_link && !self.route.is_guided() {
            self.recall_fresh_run();
        }
        // The path brings its own caption and picture, and a paused room has no next frame to show them.
        if self.features.first_minute.path().is_some() {
            self.changed(Changed::Run);
        }

        // A visitor must have time to read what went wrong.
        let greets = self.is_greeting && !self.appearance.is_still && !self.feedback.is_refusal();
        if (greets || mode.is_playing && is_first_run) && self.route.shows_room() {
            self.play();
            self.changed(Changed::Run);
        }
    }

    /// Opens the link in the first address, and then the screen that its query names. If the link or an option is refused, that
    /// refusal stays in the command bar, whatever the screen reports.
    fn open_link_and_route(&mut self, mut address: Address, hash: &str) {
        self.open_address(hash, true);
        for note in &address.notes {
            self.add_note(note);
        }

        let echo_before = self.feedback.echo.clone();
        address.route = address.route.after_link(&self.route);
        self.open_route(address);
        if echo_before.refused().is_some() {
            self.feedback.echo = echo_before;
        }
    }
}

/// Returns whether the link in the tab's notes has to bring the playground's run, because the first address does not. That of a lesson
/// has no such link, and neither has that of a very long run.
fn is_to_wait(noted_link: &str, route: &Route, hash: &str, first_link: &str) -> bool {
    let is_link_to_lesson_file = is_link_to_lessons(hash.trim_start_matches('#'));
    is_link_to_lesson_file
        || hash.is_empty() && (route.is_guided() || !leads_to_first_run(noted_link, first_link))
}

/// Returns whether a link leads to the run that the page begins with.
fn leads_to_first_run(link: &str, first_link: &str) -> bool {
    link.is_empty() || link == first_link
}
