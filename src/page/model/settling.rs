//! Writes the run into the address and the browser's storage once it has come to rest, and leaves it for a reload.

use super::Model;
use super::navigation::ADDRESS_CHARS_MAX;
use crate::page::action::Place;
use crate::page::env::{Effect, Env, Visit};
use crate::page::feature::Changed;
use crate::page::revision::Revision;
use crate::page::subject::viewpoint::Viewpoint;
use crate::page::undo::notes::{RoomNote, RunNote, Seen};
use crate::runs::link::{Extent, Link};
use crate::runs::session::Session;

/// The quiet time before the address and the storage are updated, in milliseconds. Browsers block a page
/// that changes its address a few times a second.
const SETTLE_MS: u32 = 600;
/// The key at which a tab leaves the link to its run when its page ends. A reload has chosen its address by then.
const RELOAD_KEY: &str = "watercooler.reload";

/// The timer for the update of the address and the storage.
#[derive(Default)]
pub(super) struct Settling {
    is_scheduled: bool,
    /// The state of the run at the last update.
    settled: Option<Revision>,
}

impl Settling {
    /// Schedules the update: for when nothing moves, or soon after a command if time goes on.
    pub(super) fn schedule(&mut self, session: &Session, is_opening: bool) -> Option<Effect> {
        let is_moving = session.is_moving() || session.is_seeking();
        let has_new_commands =
            || session.is_edited() && self.settled != Some(Revision::of_whole_run(session));
        if is_opening || is_moving && !has_new_commands() {
            return self.cancel();
        }
        // At rest, every change restarts the timer. While time passes, a timer that is set runs out.
        let was_scheduled = std::mem::replace(&mut self.is_scheduled, true);
        (!is_moving || !was_scheduled).then_some(Effect::SettleAfter(Some(SETTLE_MS)))
    }

    fn cancel(&mut self) -> Option<Effect> {
        std::mem::take(&mut self.is_scheduled).then_some(Effect::SettleAfter(None))
    }
}

impl Model {
    /// Writes the current position into the address and the run into the browser's storage.
    /// Returns whether to render.
    pub(super) fn settle(&mut self) -> bool {
        self.effects.extend(self.settling.cancel());
        // The address already has the moment that a link is on its way to.
        if self.session.is_on_way_to_linked_moment() || self.opening.is_some() {
            return false;
        }

        self.settling.settled = Some(Revision::of_whole_run(&self.session));
        let link = self.session.link(Extent::Moment, self.selection.node);
        self.effects.push(Effect::KeepForCrash(link.clone()));
        // A lesson or a part of a plan begins again when the page is loaded again, and its run is not stored.
        if link == self.navigation.link || self.route.is_guided() || self.is_only_greeting() {
            return false;
        }

        let storage_warning = if self.outlasts_reload() && self.session.has_begun() {
            self.features
                .stored_runs
                .store(&self.session, link.clone(), false, &*self.env)
        } else {
            None
        };
        if let Some(warning) = &storage_warning {
            self.feedback.add_to_echo(warning);
            self.say(warning.clone());
        }

        let in_address = if link.len() > ADDRESS_CHARS_MAX {
            ""
        } else {
            &link
        };
        self.effects
            .push(Effect::ReplaceLink(in_address.to_owned()));
        self.navigation.link = link;
        if !self.mode.is_embedded {
            self.effects.extend(
                self.navigation
                    .correct_scenario(self.session.scenario)
                    .map(Effect::ReplaceQuery),
            );
        }

        self.note_room();
        storage_warning.is_some()
    }

    /// Leaves the note on the run for the next page in this tab, and its link unless the address has something newer.
    pub(crate) fn leave_run_for_reload(&self) {
        if self.session.is_on_way_to_linked_moment() {
            return;
        }
        let Some(note) = self.room_note() else {
            return;
        };
        self.run_notes.clone().add(note, &*self.env.tab_storage());
        if !self.outlasts_reload() {
            return;
        }

        let link = self.session.link(Extent::Moment, self.selection.node);
        // A reload that is under way misses a link that has just been written into the address.
        let is_in_address = self.env.location().hash.strip_prefix('#') == Some(&link);
        if link != self.navigation.link || is_in_address || link.len() > ADDRESS_CHARS_MAX {
            // If this fails, a reload opens the link in the address.
            let _ = self.env.tab_storage().set(RELOAD_KEY, &link);
        }
    }

    /// Returns whether a reload keeps the run. That of a frame, a lesson or a plan begins again, and so does the greeting.
    pub(super) fn outlasts_reload(&self) -> bool {
        !self.mode.is_embedded && !self.route.is_guided() && !self.is_only_greeting()
    }

    /// Returns whether the run has started by itself, and the user has given no command.
    pub(super) fn is_only_greeting(&self) -> bool {
        let history = &self.session.history;
        self.is_greeting && history.edits().is_empty() && history.runs().len() == 1
    }

    pub(super) fn run_note(&self) -> RunNote {
        let seen = Seen {
            selected: self.selection.node,
            stored_at: self.features.stored_runs.stored_at(),
            path: self.features.first_minute.path().cloned(),
            view: self.stage.view,
            viewpoint: Viewpoint::of(
                &self.story.subject,
                self.story.actions(&self.session.history),
            ),
        };
        RunNote::of(&self.session, seen)
    }

    /// Returns the note on the open room, unless its run is a lesson's or only stands in for one that is being opened.
    pub(super) fn room_note(&self) -> Option<RoomNote> {
        let is_stand_in = self.opening.is_some() || self.navigation.waiting_link.is_some();
        if self.mode.is_embedded || self.route.is_guided() || is_stand_in {
            return None;
        }

        let mut run = self.run_note();
        if self.is_only_greeting() {
            run.link.clear();
        }
        Some(RoomNote {
            number: self.navigation.room,
            run,
            rooms: self.undo.rooms.clone(),
        })
    }

    pub(super) fn note_room(&mut self) {
        if let Some(note) = self.room_note() {
            self.run_notes.add(note, &*self.env.tab_storage());
        }
    }

    /// Gives the run that has just been opened what its note says.
    pub(super) fn recall_run(&mut self, note: RunNote) {
        let view = note.view;
        self.is_greeting = note.link.is_empty();
        self.features.first_minute.set_path(note.path.clone());
        self.story.on_arrival = note.restore(&mut self.session.history);
        // Write chooses its own view.
        if self.route.place() != Place::Write {
            self.show_view(view);
        }
        self.pacer.interrupt();
        self.changed(Changed::Run);
    }

    /// Recalls the room's run, if that is the scenario as it begins, and so has no link to be opened.
    pub(super) fn recall_fresh_run(&mut self) {
        let note = self.run_notes.of_room(self.navigation.room);
        // The note's link may have an earlier version.
        let is_fresh =
            |link: &str| Link::decode(link).is_ok_and(|it| it.encode() == self.navigation.link);
        if let Some(RoomNote { run, rooms, .. }) =
            note.filter(|note| note.run.link.is_empty() || is_fresh(&note.run.link))
        {
            self.undo.rooms = rooms;
            self.features.stored_runs.set_open(run.stored_at.clone());
            self.recall_run(run.migrated());
        }
    }
}

/// Returns the link to the run as it was last seen, if the page has been reloaded.
pub(super) fn link_left_for_reload(env: &dyn Env) -> Option<String> {
    let link = env.tab_storage().get(RELOAD_KEY)?;
    forget_run_left_for_reload(env);
    (env.visit() == Visit::Reload).then_some(link)
}

/// Deletes that link. A page that has come back from the back-forward cache does so too, because its run goes on.
pub(crate) fn forget_run_left_for_reload(env: &dyn Env) {
    env.tab_storage().remove(RELOAD_KEY);
}
