//! *Undo* and *Redo*. They walk the list of all that the visitor has done in a tab.
//!
//! An action either adds commands to the run, or replaces the run. So the list is cut at each replacement: every room has the actions
//! that were done in it (`runs/history/edits.rs`), and the rooms before and after the open one are in the tab's notes (`run_notes.rs`).

use super::Model;
use super::changes::Change;
use super::opening::OpenedFrom;
use super::parked_run::ParkedRun;
use super::run_notes::RunNote;
use crate::page::action::Travel;
use crate::page::feedback::echo::Echo;
use crate::runs::loader::Loader;
use crate::runs::session::Session;

/// The most runs that wait in memory, with their forks. Any other opens from its link.
const IN_MEMORY_MAX: usize = 3;

/// The runs that were replaced last, the latest last.
#[derive(Default)]
pub(super) struct ReplacedRuns(Vec<ParkedRun>);

impl ReplacedRuns {
    fn keep(&mut self, mut left: ParkedRun) {
        left.session.pause();
        self.0.push(left);
        if self.0.len() > IN_MEMORY_MAX {
            self.0.remove(0);
        }
    }

    fn take(&mut self, note: &RunNote) -> Option<ParkedRun> {
        let index = self
            .0
            .iter()
            .rposition(|run| run.note.is_of_same_run(note))?;
        Some(self.0.remove(index))
    }
}

impl Model {
    /// Lets *Undo* lead from the run that has just begun to the one that it has replaced.
    pub(super) fn come_from(&mut self, left: ParkedRun) {
        self.come_from_room_of(&left);
        self.replaced.keep(left);
    }

    /// Does the same for a run that waits elsewhere.
    pub(super) fn come_from_room_of(&mut self, left: &ParkedRun) {
        self.rooms = left.rooms.clone();
        self.rooms.leave(left.note.clone());
        self.say_how_to_get_back();
        self.changed(Change::Run);
    }

    /// Returns the room to which *Undo* would lead, while it is in memory.
    pub(super) fn room_before(&self) -> Option<&Session> {
        let note = self.rooms.earlier.last()?;
        let parked = self
            .replaced
            .0
            .iter()
            .rfind(|run| run.note.is_of_same_run(note))?;
        Some(&parked.session)
    }

    pub(super) fn undo(&mut self) {
        let history = &mut self.session.history;
        // Behind the first room are only the commands that it came with.
        if self.rooms.earlier.is_empty() {
            history.list_last_command();
        }
        match history.begin_undo() {
            Some(label) => self.change_past(
                format!("Running again without {label}"),
                format!("undid {label}"),
            ),
            None => self.go_to_next_room(Travel::Back),
        }
    }

    pub(super) fn redo(&mut self) {
        match self.session.history.begin_redo() {
            Some(label) => self.change_past(
                format!("Running again with {label}"),
                format!("redid {label}"),
            ),
            None => self.go_to_next_room(Travel::On),
        }
    }

    /// Completes the seek to the same time with other commands. A room that was playing plays on.
    fn change_past(&mut self, what: String, done: String) {
        let was_playing = self.session.is_meant_to_play();
        // Even without a command left, the run has to replace the one in the address and the storage.
        self.is_greeting = false;
        self.bar.input.is_listed = false;

        self.session.start_replay(what, done);
        if was_playing {
            self.session.play_after_seek();
        }
        // If it fails, the command bar says why.
        let _ = self.advance_briefly();
        self.jumped();
        self.say_echo();
    }

    /// Takes back the replacement of a run, or repeats it.
    fn go_to_next_room(&mut self, way: Travel) {
        let Some(note) = self.rooms.towards(way).last().cloned() else {
            let verb = if way == Travel::Back { "undo" } else { "redo" };
            return self.refuse(format!("there is nothing to {verb}"));
        };
        let was_playing = self.session.is_meant_to_play();
        let in_memory = self
            .replaced
            .take(&note)
            .or_else(|| self.navigation.take_run(&note));
        let Some(mut parked) = in_memory else {
            let opening = Loader::link(&note.link).map(Loader::without_limit);
            let from = OpenedFrom::List { way, was_playing };
            return self.begin_opening_noted(opening, from, self.address_link.clone(), Some(note));
        };

        if !note.can_redo() {
            parked.session.history.forget_undone_edits();
        }
        parked.path = note.path;
        let left = self.resume(parked);
        self.pass_room(way, left, was_playing);
    }

    /// Puts the run that *Undo* or *Redo* has just left on the other side of the open one.
    pub(super) fn pass_room(&mut self, way: Travel, left: ParkedRun, was_playing: bool) {
        let (back, done) = match way {
            Travel::Back => (Travel::On, "went back to"),
            Travel::On => (Travel::Back, "went on to"),
        };
        self.rooms = left.rooms.clone();
        self.rooms.towards(way).pop();
        self.rooms.towards(back).push(left.note.clone());
        self.replaced.keep(left);

        // Playback begins with a caption, which needs the subject of this run.
        self.changed(Change::Run);
        self.play_on_if(was_playing);
        let done = format!("{done}: {}", self.session.title);
        self.session.set_done_message(done.clone());
        self.bar.echo = Echo::Done(done.into());
        self.say_echo();
    }
}
