//! Takes the room to where *Undo* and *Redo* lead.

use super::Model;
use super::opening::OpenedFrom;
use crate::page::action::Travel;
use crate::page::feature::Changed;
use crate::page::feedback::echo::Echo;
use crate::page::undo::parked_run::ParkedRun;
use crate::runs::loader::Loader;

impl Model {
    /// Lets *Undo* lead from the run that has just begun to the one that it has replaced.
    pub(super) fn come_from(&mut self, left: ParkedRun) {
        self.come_from_room_of(&left);
        self.undo.keep(left);
    }

    /// Does the same for a run that waits elsewhere.
    pub(super) fn come_from_room_of(&mut self, left: &ParkedRun) {
        self.undo.come_from(left);
        self.lend(|features, cx| features.stored_runs.say_how_to_get_back(cx));
        self.changed(Changed::Run);
    }

    /// Takes an action back, or repeats it. A room that was playing plays on.
    pub(super) fn walk_actions(&mut self, way: Travel) {
        if !self.undo.begin_edit(way, &mut self.session) {
            return self.go_to_next_room(way);
        }
        // Even without a command left, the run has to replace the one in the address and the storage.
        self.is_greeting = false;
        self.input.is_listed = false;

        // If it fails, the command bar says why.
        let _ = self.advance_briefly();
        self.jumped();
        self.say(self.feedback.echo.text());
    }

    /// Takes back the replacement of a run, or repeats it.
    fn go_to_next_room(&mut self, way: Travel) {
        let Some(note) = self.undo.next_room(way).cloned() else {
            let verb = if way == Travel::Back { "undo" } else { "redo" };
            return self.refuse(format!("there is nothing to {verb}"));
        };
        let was_playing = self.session.is_meant_to_play();
        let in_memory = self
            .undo
            .take(&note)
            .or_else(|| self.navigation.take_run(&note));
        let Some(mut parked) = in_memory else {
            let opening = Loader::link(&note.link).map(Loader::without_limit);
            let from = OpenedFrom::List { way, was_playing };
            return self.begin_opening(opening, from, self.navigation.link.clone(), Some(note));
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
        self.undo.pass(way, left);
        // This run has to replace the other in the address, even if it is the first room.
        self.is_greeting = false;

        // Playback begins with a caption, which needs the subject of this run.
        self.changed(Changed::Run);
        self.play_on_if(was_playing);
        let verb = if way == Travel::Back {
            "went back to"
        } else {
            "went on to"
        };
        let done = format!("{verb}: {}", self.session.title);
        self.session.set_done_message(done.clone());
        self.feedback.echo = Echo::Done(done.into());
        self.say(self.feedback.echo.text());
    }
}
