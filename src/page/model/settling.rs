//! Writes the run into the address and the browser's storage once it has come to rest, and leaves it for a reload.

use super::Model;
use super::state::Revision;
use crate::page::env::{Effect, Visit};
use crate::runs::link::Extent;

/// The quiet time before the address and the storage are updated, in milliseconds. Browsers block a page
/// that changes its address a few times a second.
const SETTLE_MS: u32 = 600;
/// The longest link that goes into the address bar, in characters.
pub(super) const ADDRESS_CHARS_MAX: usize = 8_000;
/// The key at which a tab leaves the link to its run when its page ends. A reload has chosen its address by then.
const RELOAD_KEY: &str = "watercooler.reload";

impl Model {
    /// Schedules the update of the address and the storage: for when nothing moves, or soon after a command if time goes on.
    pub(super) fn schedule_settling(&mut self) {
        let is_moving = self.session.is_moving() || self.session.is_seeking();
        if self.opening.is_some() || is_moving && !self.has_unsettled_commands() {
            self.cancel_settling();
        } else if !is_moving || !self.pace.is_settling {
            // At rest, every change restarts the timer. While time passes, a timer that is set runs out.
            self.pace.is_settling = true;
            self.effects.push(Effect::SettleAfter(Some(SETTLE_MS)));
        }
    }

    /// Cancels the timer for the update of the address and the storage, if it is set.
    fn cancel_settling(&mut self) {
        if std::mem::take(&mut self.pace.is_settling) {
            self.effects.push(Effect::SettleAfter(None));
        }
    }

    /// Returns whether the user has given or undone a command since the last update of the address.
    fn has_unsettled_commands(&self) -> bool {
        self.is_edited() && self.stored_runs.settled != Some(self.run_and_commands())
    }

    /// Writes the current position into the address and the run into the browser's storage.
    /// Returns whether to render.
    pub(super) fn settle(&mut self) -> bool {
        self.cancel_settling();
        // The address already has the moment that a link is on its way to.
        if self.is_on_way_to_linked_moment() || self.opening.is_some() {
            return false;
        }

        self.stored_runs.settled = Some(self.run_and_commands());
        let link = self.store_link_for_crash();
        // A lesson or a part of a plan begins again when the page is loaded again, and its run is not stored.
        if link == self.address_link || self.route.is_guided() || self.is_only_greeting() {
            return false;
        }

        let storage_warning = self.store_run(false);
        if let Some(warning) = &storage_warning {
            self.add_to_echo(warning);
            self.say(warning.clone());
        }
        self.write_link_into_address(link);
        self.note_room();
        storage_warning.is_some()
    }

    /// Returns whether a run that the user has given no command is seeking, as it does after a link to a moment was opened.
    fn is_on_way_to_linked_moment(&self) -> bool {
        self.session.is_seeking() && !self.is_edited()
    }

    fn is_edited(&self) -> bool {
        let history = &self.session.history;
        !history.is_untouched() || history.can_redo()
    }

    /// Writes the link to the run into the address. If it is too long for that, the address gets no link.
    fn write_link_into_address(&mut self, link: String) {
        let is_too_long = link.len() > ADDRESS_CHARS_MAX;
        let in_address = if is_too_long { "" } else { &link };
        self.effects
            .push(Effect::ReplaceLink(in_address.to_owned()));
        self.address_link = link;
        self.correct_scenario_in_address();
    }

    /// Leaves the note on the run for the next page in this tab, and its link unless the address has something newer.
    pub(crate) fn leave_run_for_reload(&self) {
        if self.is_on_way_to_linked_moment() {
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
        if link != self.address_link || is_in_address || link.len() > ADDRESS_CHARS_MAX {
            // If this fails, a reload opens the link in the address.
            let _ = self.env.tab_storage().set(RELOAD_KEY, &link);
        }
    }

    /// Deletes the link that was left for a reload, because the page has come back from the back-forward cache and its run goes on.
    pub(crate) fn forget_run_left_for_reload(&self) {
        self.env.tab_storage().remove(RELOAD_KEY);
    }

    /// Passes a link to the current position to static/stopped.js, which shows it after a crash. Returns the link.
    pub(super) fn store_link_for_crash(&mut self) -> String {
        let link = self.session.link(Extent::Moment, self.selection.node);
        self.effects.push(Effect::KeepForCrash(link.clone()));
        link
    }

    /// After a reload, puts the link to the run as it was last seen into the address, and returns that from `#` on.
    pub(super) fn hash_left_for_reload(&mut self) -> Option<String> {
        let storage = self.env.tab_storage();
        let link = storage.get(RELOAD_KEY)?;
        storage.remove(RELOAD_KEY);
        if self.env.visit() != Visit::Reload {
            return None;
        }

        let hash = format!("#{link}");
        self.effects.push(Effect::ReplaceLink(link));
        Some(hash)
    }

    /// Identifies the current run and the number of all its commands, including those after the current position.
    fn run_and_commands(&self) -> Revision {
        let run = self.session.history.current();
        let commands = run.live().commands().len() + run.left();
        Revision {
            run: run.id,
            commands,
        }
    }
}
