//! Notes on a tab's runs that their links do not contain, so that a reload, Back and *Undo* bring a run back as it was.
//!
//! A link contains a run's commands and its current time. Everything else that the tab knows about the run, such as the open view or the
//! step of the first-minute guide, is a note in the tab's storage. A reload and *Undo* find the note by the run's link. Back finds it by
//! the number that the room has in the browser's history.

use serde::{Deserialize, Serialize};

use super::Model;
use super::changes::Change;
use super::state::StoredAt;
use super::story::Recalled;
use crate::history::runs::Edit;
use crate::page::action::{Place, View};
use crate::page::first_minute::Path;
use crate::page::room::following::Choice;
use crate::page::subject::viewpoint::Viewpoint;
use crate::scenario::link::{Extent, Link};
use crate::scenario::storage::backend::Storage;

/// The key in the tab's storage, with the version of the format.
const KEY: &str = "watercooler.run-notes.1";
/// The most notes, and the most bytes of them all. The latest note is always kept.
const NOTES_MAX: usize = 30;
const BYTES_MAX: usize = 1_500_000;

#[derive(Clone, Debug, Deserialize, Serialize)]
pub(super) struct RunNote {
    /// The number of the room in the browser's history.
    room: u32,
    /// Another run has replaced this one, so the note is final.
    is_left: bool,
    /// Empty for the run that has only greeted the visitor, which begins again.
    pub link: String,
    #[serde(default)]
    pub title: String,
    pub stored_at: Option<StoredAt>,
    /// The number of commands that have set the room up. *Undo* takes only later ones back.
    pub set_up: usize,
    /// The visitor's latest actions, for *Undo*.
    #[serde(default)]
    edits: Vec<Edit>,
    /// What notes up to 1.3.0 have instead: the number of commands up to the end of those that were last entered together, and the
    /// number of those.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    batch: Option<(usize, usize)>,
    path: Option<Path>,
    view: View,
    /// What notes up to 1.4.0 have in place of a viewpoint.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    followed: Option<Choice>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    viewpoint: Option<Box<Viewpoint>>,
}

impl RunNote {
    /// Returns it with the places that the commands have once its link is migrated.
    fn migrated(mut self) -> Self {
        if Link::gains_command(&self.link) {
            self.set_up += 1;
            self.batch = self.batch.map(|(until, count)| (until + 1, count));
            self.viewpoint = self.viewpoint.map(|it| Box::new(it.with_longer_set_up()));
        }
        self
    }
}

/// The notes of a tab, the latest first.
#[derive(Clone, Default)]
pub(super) struct RunNotes(Vec<RunNote>);

impl RunNotes {
    pub(super) fn read(storage: &dyn Storage) -> Self {
        let notes = storage
            .get(KEY)
            .and_then(|json| serde_json::from_str(&json).ok());
        Self(notes.unwrap_or_default())
    }

    pub(super) fn add(&mut self, note: RunNote, storage: &dyn Storage) {
        self.0
            .retain(|other| other.room != note.room || other.is_left && other.link != note.link);
        self.0.truncate(NOTES_MAX - 1);
        let size = |note: &RunNote| serde_json::to_string(note).map_or(0, |json| json.len());
        let mut bytes = size(&note);
        self.0.retain(|other| {
            bytes += size(other);
            bytes <= BYTES_MAX
        });
        self.0.insert(0, note);

        let json =
            serde_json::to_string(&self.0).expect("BUG: numbers and texts can always be written");
        if storage.set(KEY, &json).is_err() {
            // Outdated notes would bring back an older run.
            storage.remove(KEY);
        }
    }

    pub(super) fn of_link(&self, link: &str) -> Option<RunNote> {
        let note = self.0.iter().find(|note| note.link == link);
        note.cloned().map(RunNote::migrated)
    }

    /// Returns the note on the run that a room had last.
    pub(super) fn of_room(&self, room: u32) -> Option<RunNote> {
        let note = self.0.iter().find(|note| note.room == room);
        note.cloned().map(RunNote::migrated)
    }

    pub(super) fn forget_paths(&mut self) {
        for note in &mut self.0 {
            note.path = None;
        }
    }
}

impl Model {
    /// Returns the note on the open run, unless that is a lesson's or only stands in for one that is being opened.
    pub(super) fn run_note(&self, is_left: bool) -> Option<RunNote> {
        let is_stand_in = self.opening.is_some() || self.navigation.waiting_link.is_some();
        if self.mode.is_embedded || self.route.is_guided() || is_stand_in {
            return None;
        }

        let history = &self.session.history;

        Some(RunNote {
            room: self.navigation.room,
            is_left,
            link: if self.is_only_greeting() {
                String::new()
            } else {
                self.session.link(Extent::Moment, self.selection.node)
            },
            title: self.session.title.clone(),
            stored_at: self.stored_runs.open.clone(),
            set_up: history.beginning().commands().len(),
            edits: history.edits().to_vec(),
            batch: None,
            path: self.story.path.clone(),
            view: self.stage.view,
            followed: None,
            viewpoint: Some(Box::new(Viewpoint::of(&self.story.subject, self.actions()))),
        })
    }

    pub(super) fn note_run(&mut self, is_left: bool) {
        if let Some(note) = self.run_note(is_left) {
            self.run_notes.add(note, &*self.env.tab_storage());
        }
    }

    /// Gives the run that has just been opened what its note says.
    pub(super) fn recall_run(&mut self, note: RunNote) {
        let history = &mut self.session.history;
        let mut edits = note.edits;
        if let Some((until, count)) = note.batch {
            let commands = history.current().recording().commands;
            let batch = commands
                .get(until.saturating_sub(count)..)
                .filter(|_| commands.len() == until);
            edits.extend(batch.and_then(Edit::of_commands));
        }
        history.restore_edits(edits);
        self.is_greeting = note.link.is_empty();
        self.story.path = note.path;
        self.story.on_arrival = note
            .viewpoint
            .map(Recalled::Viewpoint)
            .or(note.followed.map(Recalled::Choice));
        self.session.history.mark_as_own();
        // Write chooses its own view.
        if self.place() != Place::Write {
            self.show_view(note.view);
        }
        self.story.pacer.interrupt();
        self.changed(Change::Run);
    }

    /// Recalls the room's run, if that is the scenario as it begins, and so has no link to be opened.
    pub(super) fn recall_fresh_run(&mut self) {
        let note = self.run_notes.of_room(self.navigation.room);
        // The note's link may have an earlier version.
        let is_fresh =
            |link: &str| Link::decode(link).is_ok_and(|it| it.encode() == self.address_link);
        if let Some(note) = note.filter(|note| note.link.is_empty() || is_fresh(&note.link)) {
            self.set_stored_at(note.stored_at.clone());
            self.recall_run(note);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::message::NodeId;
    use crate::page::model::tests::browser::Browser;
    use crate::scenario::storage::backend::Refusal;
    use crate::scenario::storage::backend::tests::Memory;

    #[test]
    fn released_notes_are_read() {
        let storage = Memory::default();
        let json = include_str!("../../../tests/released/a183744/run-notes.json");
        storage.set("watercooler.run-notes.1", json).expect("room");

        let note = RunNotes::read(&storage).of_link("w2.a").expect("a note");
        assert_eq!(
            (&*note.title, note.batch, note.view),
            ("Five friends", Some((3, 2)), View::Compare)
        );
        assert_eq!(note.path.expect("the first minute").title(), "Kim");
    }

    #[test]
    fn released_notes_that_follow_a_nodes_book_are_read() {
        let storage = Memory::default();
        let json = include_str!("../../../tests/released/fd3ae1c/run-notes.json");
        storage.set("watercooler.run-notes.1", json).expect("room");

        let note = RunNotes::read(&storage).of_link("w2.a").expect("a note");
        assert_eq!(note.followed, Some(Choice::BookOf(NodeId(8003))));
    }

    #[test]
    fn notes_with_actions_or_a_viewpoint_are_read_and_written_whole() {
        let with_actions = include_str!("../../../tests/released/8b1c917/run-notes.json");
        let with_viewpoint = include_str!("../../../tests/released/a6d0a50/run-notes.json");
        for json in [with_actions, with_viewpoint] {
            let notes: Vec<RunNote> = serde_json::from_str(json).expect("notes");
            assert_eq!(
                serde_json::to_string(&notes).expect("text"),
                json.trim_end()
            );
        }
    }

    #[test]
    fn the_batch_of_an_older_note_is_undone_together() {
        let mut tab = Browser::default().open("?explore");
        tab.give("kill ada");
        tab.give("kill grace; kill edsger");
        let until = tab.model.session.run().commands().len();
        let note = tab.model.run_note(false).expect("a note");
        tab.model.recall_run(RunNote {
            edits: Vec::new(),
            batch: Some((until, 2)),
            ..note
        });

        for left in [until - 2, until - 3] {
            tab.give("undo");
            assert_eq!(tab.model.session.run().commands().len(), left);
        }
    }

    #[test]
    fn notes_that_cannot_be_renewed_are_deleted() {
        let note = Browser::default()
            .open("?explore")
            .model
            .run_note(false)
            .expect("a note");
        let mut notes = RunNotes::default();
        let storage = Memory::default();
        notes.add(note.clone(), &storage);
        assert_eq!(RunNotes::read(&storage).0.len(), 1);

        storage.refusal.set(Some(Refusal::Full));
        notes.add(note, &storage);
        assert_eq!(RunNotes::read(&storage).0.len(), 0);
    }
}
