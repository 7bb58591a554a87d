//! The browser's history: which entry is the current one, what Back and Forward lead to, and when a new entry is due.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::check::safety::LINK as CHECK;
use crate::page::env::{Effect, Env, Location};
use crate::page::mode::Mode;
use crate::page::route::{Address, Route, with_presenting, with_scenario};
use crate::page::subject::viewpoint::Viewpoint;
use crate::page::undo::notes::RunNote;
use crate::page::undo::parked_run::ParkedRun;
use crate::runs::link::Extent;
use crate::runs::session::Session;
use crate::teaching::lesson::LINK_PREFIX as LESSON;

/// What a change of the address asks of the root.
pub(super) enum NavigationRequest {
    /// Brings back the room of this number. Its scenario and its link serve if it is no longer in memory.
    ReturnToRoom {
        number: u32,
        scenario: Option<usize>,
        link: String,
    },
    /// Opens a link, given from `#` on.
    OpenLink(String),
    /// Shows the screen of an entry whose room is back, and takes the entry's link for that of the run.
    ShowEntry {
        route: Route,
        link: String,
    },
    OpenRoute(Box<Address>),
    /// Writes the run into an entry that has it as it was then.
    RenewLink,
}

/// The longest link that goes into the address bar, in characters.
pub(super) const ADDRESS_CHARS_MAX: usize = 8_000;
/// The rooms that wait in memory behind Back, and behind Forward. Those farther away open from their links.
const NEAR_ROOMS: u32 = 3;

/// The current entry in the browser's history, and the rooms of the others.
#[derive(Default)]
pub(super) struct Navigation {
    /// The options of the route that the entry stands for.
    options: String,
    /// The link to that route's file.
    file: Option<Arc<str>>,
    query: String,
    /// The link last read from or written to the address.
    pub link: String,
    /// The number of the entry's room. Each choice of a scenario counts on.
    pub room: u32,
    /// The rooms that were left, by number, each with whether it played.
    parked: BTreeMap<u32, (ParkedRun, bool)>,
    /// The scenario that was just chosen, and has no entry yet.
    chosen: Option<usize>,
    /// Whether the run plays on when it is shown again.
    pub plays_on: bool,
    /// The link of the entry that has just brought another room. The browser may yet report it, but it is no newer than the room.
    outdated_hash: Option<String>,
    /// The link of the room's run, while a scenario stands in for that. It is opened once no lesson or plan is in sight.
    pub waiting_link: Option<String>,
    /// The viewpoint in the first address, until its link has been opened.
    pub viewpoint_of_link: Option<Viewpoint>,
}

impl Navigation {
    pub(super) fn new(env: &dyn Env) -> Self {
        // Earlier pages in this tab have numbered rooms too.
        let fresh = || env.fresh_seed().map_or(0, |seed| seed.0 as u32 / 2);
        Self {
            room: env.location().room.unwrap_or_else(fresh),
            ..Self::default()
        }
    }

    /// Parks the current room, and makes another number the current one.
    pub(super) fn leave_room(&mut self, left: Option<ParkedRun>, was_playing: bool, next: u32) {
        let is_stand_in = self.waiting_link.take().is_some();
        let left = left.filter(|_| !is_stand_in);
        self.parked
            .extend(left.map(|left| (self.room, (left, was_playing))));
        self.parked
            .retain(|number, _| *number != next && number.abs_diff(next) <= NEAR_ROOMS);
        self.room = next;
    }

    /// Gives the next entry a room of its own. Returns the number of the present one.
    pub(super) fn begin_room(&mut self) -> u32 {
        let left = self.room;
        self.leave_room(None, false, left + 1);
        left
    }

    pub(super) fn park(&mut self, number: u32, run: ParkedRun) {
        self.parked.insert(number, (run, false));
    }

    /// Takes a change of the address: to a link, given from `#` on, or else to another entry.
    pub(super) fn update(
        &mut self,
        hash: &str,
        location: Location,
        route: &Route,
        is_embedded: bool,
    ) -> Vec<NavigationRequest> {
        let outdated = self.outdated_hash.take();
        if hash.is_empty() {
            self.follow_entry(location, route, is_embedded)
        } else if outdated.as_deref() == Some(hash) {
            Vec::new()
        } else {
            vec![NavigationRequest::OpenLink(hash.to_owned())]
        }
    }

    fn follow_entry(
        &mut self,
        entry: Location,
        route: &Route,
        is_embedded: bool,
    ) -> Vec<NavigationRequest> {
        let address = Address::read(&entry.query);
        let link = entry.hash.trim_start_matches('#').to_owned();
        let is_elsewhere = entry.query != self.query;
        let other_room = entry.room.filter(|room| *room != self.room);
        let is_of_run = !link.starts_with(CHECK) && !link.starts_with(LESSON);

        let mut requests = Vec::new();
        if let Some(number) = other_room {
            let link = if is_of_run {
                link.clone()
            } else {
                String::new()
            };
            requests.push(NavigationRequest::ReturnToRoom {
                number,
                scenario: address.scenario,
                link,
            });
        }

        if !is_of_run {
            // With the same query, the browser reports the link itself.
            requests.extend(is_elsewhere.then_some(NavigationRequest::OpenLink(entry.hash)));
        } else if other_room.is_some() {
            self.outdated_hash = Some(entry.hash);
            requests.push(NavigationRequest::ShowEntry {
                route: address.route,
                link,
            });
        } else if route.link().is_some() && entry.room.is_some() {
            // The entry before a file's may have the same query.
            self.outdated_hash = Some(entry.hash);
            requests.extend([
                NavigationRequest::OpenRoute(Box::new(address)),
                NavigationRequest::RenewLink,
            ]);
        } else if !is_embedded && (is_elsewhere || link.is_empty()) {
            if address.route.options() != route.options() {
                requests.push(NavigationRequest::OpenRoute(Box::new(address)));
            }
            requests.push(NavigationRequest::RenewLink);
        }
        requests
    }

    /// Parks the current room, because a scenario was chosen.
    pub(super) fn choose_scenario(
        &mut self,
        scenario: usize,
        left: Option<ParkedRun>,
        was_playing: bool,
    ) {
        self.leave_room(left, was_playing, self.room + 1);
        self.chosen = Some(scenario);
    }

    /// Returns a room that waits in memory, and whether it played.
    pub(super) fn take_room(&mut self, number: u32) -> Option<(ParkedRun, bool)> {
        self.parked.remove(&number)
    }

    /// Returns the run of a note, if it waits behind Back or Forward. Its entry then opens it from its link.
    pub(super) fn take_run(&mut self, note: &RunNote) -> Option<ParkedRun> {
        let mut rooms = self.parked.iter();
        let (&number, _) = rooms.find(|(_, (run, _))| run.note.is_of_same_run(note))?;
        Some(self.take_room(number)?.0)
    }

    /// Returns the scenario that the current entry names.
    fn scenario(&self) -> Option<usize> {
        Address::read(&self.query).scenario
    }

    /// Returns the link that the address needs to lead to the file or the run; empty if its query does that, or if the run is too long.
    pub(super) fn link_in_address(
        &self,
        route: &Route,
        session: &Session,
        outlasts_reload: bool,
    ) -> String {
        if let Some(link) = route.link() {
            return link.to_string();
        }

        let is_named = || {
            !session.has_begun()
                && self.link == super::first_session(self.scenario()).link(Extent::Moment, None)
        };
        if !outlasts_reload || self.link.len() > ADDRESS_CHARS_MAX || is_named() {
            return String::new();
        }
        self.link.clone()
    }

    /// Corrects the scenario that the current entry names, if *Undo* or a file has brought another run. Returns the new query.
    pub(super) fn correct_scenario(&mut self, scenario: Option<usize>) -> Option<String> {
        let is_stale = self.scenario().is_some_and(|named| Some(named) != scenario);
        if !is_stale || self.waiting_link.is_some() {
            return None;
        }
        self.query = with_scenario(&self.query, scenario);
        Some(self.query.clone())
    }

    /// Lets the current entry say whether it is presented, and returns its query if that has changed.
    pub(super) fn name_presenting(&mut self, is_presenting: bool) -> Option<String> {
        self.query = with_presenting(&self.query, is_presenting)?;
        Some(self.query.clone())
    }

    /// Takes the entry with this query for that of the route and the room. Returns the effect that marks it.
    pub(super) fn note_entry(
        &mut self,
        route: &Route,
        query: String,
        mode: Mode,
    ) -> Option<Effect> {
        self.options = route.options();
        self.file = route.link().cloned();
        self.query = query;
        (!mode.is_embedded).then_some(Effect::MarkEntry(self.room))
    }

    /// Returns the query of a new entry if the route has changed or a scenario was chosen, and whether it is the latter.
    pub(super) fn due_entry(&mut self, route: &Route, env: &dyn Env) -> Option<(String, bool)> {
        let chosen = self.chosen.take();
        let is_due = chosen.is_some()
            || route.options() != self.options
            || route.link() != self.file.as_ref();
        is_due.then(|| (route.query(chosen, &env.location().query), chosen.is_some()))
    }
}
