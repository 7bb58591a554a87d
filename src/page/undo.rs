//! *Undo* and *Redo*. They walk the list of all that the visitor has done in a tab.
//!
//! An action either adds commands to the run, or replaces the run. So the list is cut at each replacement: every room has the actions
//! that were done in it (`runs/history/edits.rs`), and the rooms before and after the open one are in the tab's notes (`undo/notes.rs`).

use crate::page::action::Travel;
use crate::page::undo::notes::{Rooms, RunNote};
use crate::page::undo::parked_run::ParkedRun;
use crate::runs::session::Session;

pub(crate) mod notes;
pub(crate) mod parked_run;

/// The most runs that wait in memory, with their forks. Any other opens from its link.
const IN_MEMORY_MAX: usize = 3;

#[derive(Default)]
pub(crate) struct Undo {
    /// The rooms to which *Undo* and *Redo* lead.
    pub rooms: Rooms,
    /// The runs that were replaced last, the latest last.
    replaced: Vec<ParkedRun>,
}

impl Undo {
    pub(crate) fn has_room(&self, way: Travel) -> bool {
        self.next_room(way).is_some()
    }

    pub(crate) fn next_room(&self, way: Travel) -> Option<&RunNote> {
        match way {
            Travel::Back => self.rooms.earlier.last(),
            Travel::On => self.rooms.later.last(),
        }
    }

    /// Returns the room to which *Undo* would lead, while it is in memory.
    pub(crate) fn room_before(&self) -> Option<&Session> {
        let note = self.next_room(Travel::Back)?;
        let parked = self
            .replaced
            .iter()
            .rfind(|run| run.note.is_of_same_run(note))?;
        Some(&parked.session)
    }

    /// Begins to take back or to repeat an action within the open room. Returns whether there is one.
    pub(crate) fn begin_edit(&self, way: Travel, session: &mut Session) -> bool {
        let history = &mut session.history;
        let words = match way {
            Travel::Back => {
                // Behind the first room are only the commands that it came with.
                if !self.has_room(way) {
                    history.list_last_command();
                }
                history.begin_undo().map(|label| {
                    (
                        format!("Running again without {label}"),
                        format!("undid {label}"),
                    )
                })
            }
            Travel::On => history.begin_redo().map(|label| {
                (
                    format!("Running again with {label}"),
                    format!("redid {label}"),
                )
            }),
        };
        let Some((what, done)) = words else {
            return false;
        };

        let was_playing = session.is_meant_to_play();
        session.start_replay(what, done);
        if was_playing {
            session.play_after_seek();
        }
        true
    }

    /// Lets *Undo* lead from the run that has just begun to the one that it has replaced.
    pub(crate) fn come_from(&mut self, left: &ParkedRun) {
        self.rooms = left.rooms.clone();
        self.rooms.leave(left.note.clone());
    }

    /// Puts the run that *Undo* or *Redo* has just left on the other side of the open one.
    pub(crate) fn pass(&mut self, way: Travel, left: ParkedRun) {
        let back = if way == Travel::On {
            Travel::Back
        } else {
            Travel::On
        };
        self.rooms = left.rooms.clone();
        self.rooms.towards(way).pop();
        self.rooms.towards(back).push(left.note.clone());
        self.keep(left);
    }

    pub(crate) fn keep(&mut self, mut left: ParkedRun) {
        left.session.pause();
        self.replaced.push(left);
        if self.replaced.len() > IN_MEMORY_MAX {
            self.replaced.remove(0);
        }
    }

    pub(crate) fn take(&mut self, note: &RunNote) -> Option<ParkedRun> {
        let index = self
            .replaced
            .iter()
            .rposition(|run| run.note.is_of_same_run(note))?;
        Some(self.replaced.remove(index))
    }
}
