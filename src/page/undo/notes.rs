//! Notes on a tab's runs that their links do not contain, so that a reload, Back and *Undo* bring a run back as it was.
//!
//! A link contains a run's commands and its current time. Everything else that the tab knows about the run, such as the open view or the
//! visitor's actions, is a note. The tab's storage has one for each room in the browser's history, together with those of the rooms to
//! which *Undo* and *Redo* lead from there. A reload finds the note by the run's link, and Back by the room's number.

use crate::message::NodeId;
use crate::page::action::{Travel, View};
use crate::page::first_minute::path::Path;
use crate::page::subject::following::Choice;
use crate::page::subject::story::Recalled;
use crate::page::subject::viewpoint::Viewpoint;
use crate::runs::history::{Edit, Edits, History};
use crate::runs::link::{Extent, Link};
use crate::runs::session::Session;
use crate::runs::storage::backend::Storage;
use serde::Deserialize;
use serde::Serialize;

/// Where a run is stored, and the link that was last written there.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub(crate) struct StoredAt {
    pub key: String,
    pub link: String,
}

/// The key in the tab's storage, with the version of the format, and that of the format up to 1.5.0.
const KEY: &str = "watercooler.run-notes.2";
const FORMER_KEY: &str = "watercooler.run-notes.1";
/// The most rooms in the browser's history that have a note, and the most bytes of all notes. That on the open run is always kept.
const NOTES_MAX: usize = 30;
const BYTES_MAX: usize = 1_500_000;
/// The most rooms behind the open one.
const ROOMS_MAX: usize = 200;

#[derive(Clone, Debug, Deserialize, Serialize)]
pub(crate) struct RunNote {
    /// Empty for an open run that has only greeted the visitor, which begins again.
    pub link: String,
    #[serde(default)]
    pub title: String,
    #[serde(default)]
    pub story: Vec<String>,
    pub stored_at: Option<StoredAt>,
    /// The number of commands that have set the room up. *Undo* takes only later ones back.
    pub set_up: usize,
    #[serde(flatten)]
    edits: Edits,
    /// What notes up to 1.3.0 have instead: the number of commands up to the end of those that were last entered together, and the
    /// number of those.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    batch: Option<(usize, usize)>,
    pub path: Option<Path>,
    pub view: View,
    /// What notes up to 1.4.0 have in place of a viewpoint.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    followed: Option<Choice>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    viewpoint: Option<Box<Viewpoint>>,
}

/// What the page knows of a run besides its session.
pub(crate) struct Seen {
    pub selected: Option<NodeId>,
    pub stored_at: Option<StoredAt>,
    pub path: Option<Path>,
    pub view: View,
    pub viewpoint: Viewpoint,
}

impl RunNote {
    /// Returns the note on the open run.
    pub(crate) fn of(session: &Session, seen: Seen) -> Self {
        let is_built_in = session.scenario.is_some();
        Self {
            link: session.link(Extent::Moment, seen.selected),
            title: session.title.clone(),
            story: if is_built_in {
                Vec::new()
            } else {
                session.story.clone()
            },
            stored_at: seen.stored_at,
            set_up: session.history.beginning().commands().len(),
            edits: session.history.edits().clone(),
            batch: None,
            path: seen.path,
            view: seen.view,
            followed: None,
            viewpoint: Some(Box::new(seen.viewpoint)),
        }
    }

    /// Gives the history of the run its actions back, and returns the subject that it had.
    pub(crate) fn restore(self, history: &mut History) -> Option<Recalled> {
        let mut edits = self.edits;
        if let Some((until, count)) = self.batch {
            let commands = history.current().recording().commands;
            let batch = commands
                .get(until.saturating_sub(count)..)
                .filter(|_| commands.len() == until);
            edits.done.extend(batch.and_then(Edit::of_commands));
        }
        history.restore_edits(edits);
        history.mark_as_own();
        self.viewpoint
            .map(Recalled::Viewpoint)
            .or(self.followed.map(Recalled::Choice))
    }

    /// Returns it with the places that the commands have once its link is migrated.
    pub(crate) fn migrated(mut self) -> Self {
        let gained = Link::gained_commands(&self.link);
        self.set_up += gained;
        self.batch = self.batch.map(|(until, count)| (until + gained, count));
        self.viewpoint = self
            .viewpoint
            .map(|it| Box::new(it.with_longer_set_up(gained)));
        self
    }

    pub(crate) fn is_of_same_run(&self, other: &Self) -> bool {
        self.link == other.link && self.title == other.title && self.edits.done == other.edits.done
    }

    pub(crate) fn can_redo(&self) -> bool {
        !self.edits.undone.is_empty()
    }

    pub(crate) fn without_redo(mut self) -> Self {
        self.edits.undone.clear();
        self
    }

    /// Returns it for a run that is opened anew. Its commands are still the visitor's, but *Undo* takes back the opening.
    pub(crate) fn without_list(mut self) -> Self {
        self.edits.inherited.append(&mut self.edits.done);
        self.batch = None;
        self.without_redo()
    }
}

/// The rooms on both sides of the open one, the nearest last.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
pub(crate) struct Rooms {
    pub earlier: Vec<RunNote>,
    pub later: Vec<RunNote>,
}

impl Rooms {
    pub(crate) fn towards(&mut self, way: Travel) -> &mut Vec<RunNote> {
        match way {
            Travel::Back => &mut self.earlier,
            Travel::On => &mut self.later,
        }
    }

    /// Adds the room that an action has replaced. Like any action, that ends what could be redone.
    pub(crate) fn leave(&mut self, left: RunNote) {
        self.later.clear();
        self.earlier.push(left.without_redo());
        if self.earlier.len() > ROOMS_MAX {
            self.earlier.remove(0);
        }
    }

    pub(crate) fn notes_mut(&mut self) -> impl Iterator<Item = &mut RunNote> {
        self.earlier.iter_mut().chain(&mut self.later)
    }
}

/// The note on a room in the browser's history.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub(crate) struct RoomNote {
    pub number: u32,
    pub run: RunNote,
    pub rooms: Rooms,
}

impl RoomNote {
    /// Drops the rooms that are farthest away until it is no larger than the limit. Returns its size.
    fn fit(&mut self) -> usize {
        let mut bytes = size(self);
        for side in [&mut self.rooms.earlier, &mut self.rooms.later] {
            let is_over_limit = |note: &&RunNote| {
                let is_over = bytes > BYTES_MAX;
                bytes -= if is_over { size(note) } else { 0 };
                is_over
            };
            let count = side.iter().take_while(is_over_limit).count();
            side.drain(..count);
        }
        bytes
    }
}

fn size(note: &impl Serialize) -> usize {
    serde_json::to_string(note).map_or(0, |json| json.len())
}

/// A note up to 1.5.0. Each run that was left had its own.
#[derive(Deserialize)]
struct FormerNote {
    room: u32,
    is_left: bool,
    #[serde(flatten)]
    run: RunNote,
}

/// Returns the notes up to 1.5.0 in the present format. *Undo* led to the runs that had been stored and left.
fn migrated(former: &[FormerNote]) -> Vec<RoomNote> {
    let mut notes: Vec<RoomNote> = Vec::new();
    for (index, note) in former.iter().enumerate() {
        let left = former[index + 1..]
            .iter()
            .rev()
            .filter(|it| it.is_left && it.run.stored_at.is_some());
        if notes.iter().all(|other| other.number != note.room) {
            notes.push(RoomNote {
                number: note.room,
                run: note.run.clone(),
                rooms: Rooms {
                    earlier: left.map(|it| it.run.clone()).collect(),
                    later: Vec::new(),
                },
            });
        }
    }
    notes
}

/// The notes of a tab, the latest first.
#[derive(Clone, Default)]
pub(crate) struct RunNotes(Vec<RoomNote>);

impl RunNotes {
    pub(crate) fn read(storage: &dyn Storage) -> Self {
        let current = storage
            .get(KEY)
            .and_then(|json| serde_json::from_str(&json).ok());
        let former = || {
            Some(migrated(
                &serde_json::from_str::<Vec<_>>(&storage.get(FORMER_KEY)?).ok()?,
            ))
        };
        Self(current.or_else(former).unwrap_or_default())
    }

    pub(crate) fn add(&mut self, mut note: RoomNote, storage: &dyn Storage) {
        self.0.retain(|other| other.number != note.number);
        self.0.truncate(NOTES_MAX - 1);
        let mut bytes = note.fit();
        self.0.retain(|other| {
            bytes += size(other);
            bytes <= BYTES_MAX
        });
        self.0.insert(0, note);

        let json =
            serde_json::to_string(&self.0).expect("BUG: numbers and texts can always be written");
        storage.remove(FORMER_KEY);
        if storage.set(KEY, &json).is_err() {
            // Outdated notes would bring back an older run.
            storage.remove(KEY);
        }
    }

    /// Returns the note on a room whose run has that link, if possible on the room with that number.
    pub(crate) fn of_link(&self, link: &str, number: u32) -> Option<RoomNote> {
        let notes = self.0.iter().filter(|note| note.run.link == link);
        notes.min_by_key(|note| note.number != number).cloned()
    }

    pub(crate) fn of_room(&self, number: u32) -> Option<RoomNote> {
        self.0.iter().find(|note| note.number == number).cloned()
    }

    /// Returns the note on any run with that link that the tab has had.
    pub(crate) fn of_any_run(&self, link: &str) -> Option<RunNote> {
        let mut runs = self.0.iter().flat_map(|note| {
            [&note.run]
                .into_iter()
                .chain(note.rooms.earlier.iter().rev())
                .chain(&note.rooms.later)
        });
        runs.find(|run| run.link == link).cloned()
    }

    /// Returns the rooms behind one that a new page in this tab begins with: those of the page before.
    pub(crate) fn rooms_behind(&self) -> Rooms {
        let Some(RoomNote { run, mut rooms, .. }) = self.0.first().cloned() else {
            return Rooms::default();
        };
        rooms.later.clear();
        // A run that has not begun is not stored, and not worth going back to.
        if run.stored_at.is_some() {
            rooms.leave(run);
        }
        rooms
    }

    pub(crate) fn forget_paths(&mut self) {
        for note in &mut self.0 {
            for run in note.rooms.notes_mut().chain([&mut note.run]) {
                run.path = None;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::message::NodeId;
    use crate::runs::storage::backend::Refusal;
    use crate::runs::storage::backend::tests::Memory;

    fn room_note() -> RoomNote {
        let notes: Vec<RoomNote> =
            serde_json::from_str(include_str!("../../../tests/data/links/run-notes-2.json"))
                .expect("notes");
        RoomNote {
            rooms: Rooms::default(),
            ..notes[0].clone()
        }
    }

    #[test]
    fn released_notes_are_read() {
        let storage = Memory::default();
        let json = include_str!("../../../tests/released/run-notes/a183744.json");
        storage.set("watercooler.run-notes.1", json).expect("room");

        let note = RunNotes::read(&storage).of_any_run("w2.a").expect("a note");
        assert_eq!(
            (&*note.title, note.batch, note.view),
            ("Five friends", Some((3, 2)), View::Compare)
        );
        assert_eq!(note.path.expect("the first minute").title(), "Kim");
    }

    #[test]
    fn released_notes_that_follow_a_nodes_book_are_read() {
        let storage = Memory::default();
        let json = include_str!("../../../tests/released/run-notes/fd3ae1c.json");
        storage.set("watercooler.run-notes.1", json).expect("room");

        let note = RunNotes::read(&storage).of_any_run("w2.a").expect("a note");
        assert_eq!(note.followed, Some(Choice::BookOf(NodeId(8003))));
    }

    #[test]
    fn notes_with_actions_or_a_viewpoint_are_read_and_written_whole() {
        let with_actions = include_str!("../../../tests/released/run-notes/8b1c917.json");
        let with_viewpoint = include_str!("../../../tests/released/run-notes/a6d0a50.json");
        for json in [with_actions, with_viewpoint] {
            let storage = Memory::default();
            storage.set(FORMER_KEY, json).expect("room");
            let note = RunNotes::read(&storage).0.remove(0);
            RunNotes::default().add(note, &storage);
            assert_eq!(storage.get(FORMER_KEY), None);

            let written = serde_json::to_value(&RunNotes::read(&storage).0[0].run).expect("a note");
            let former: serde_json::Value = serde_json::from_str(json).expect("notes");
            for (field, value) in former[0].as_object().expect("a note") {
                assert!(
                    ["room", "is_left"].contains(&&**field) || written[field] == *value,
                    "{field}"
                );
            }
        }
    }

    #[test]
    fn undo_leads_through_the_runs_that_former_notes_had_as_left() {
        let note = |room, is_left, link: &str, is_stored: bool| {
            let stored_at = is_stored.then(|| serde_json::json!({"key": "k", "link": link}));
            serde_json::json!({"room": room, "is_left": is_left, "link": link, "stored_at": stored_at, "set_up": 0, "view": "Both"})
        };
        let former = [
            note(2, false, "d", true),
            note(2, true, "c", true),
            note(1, true, "b", false),
            note(1, true, "a", true),
        ];
        let storage = Memory::default();
        storage
            .set(FORMER_KEY, &serde_json::to_string(&former).expect("text"))
            .expect("room");

        let links = |number| {
            let note = RunNotes::read(&storage).of_room(number).expect("a note");
            String::from_iter(
                note.rooms
                    .earlier
                    .iter()
                    .chain([&note.run])
                    .map(|run| &*run.link),
            )
        };
        assert_eq!([links(2), links(1)], ["acd", "ab"]);
    }

    #[test]
    fn a_note_loses_its_oldest_rooms_at_the_limit() {
        let mut note = room_note();
        for title in ["a", "b", "c", "d"] {
            let link = "x".repeat(BYTES_MAX * 2 / 5);
            note.rooms.leave(RunNote {
                link,
                title: title.to_owned(),
                ..note.run.clone()
            });
        }
        assert!(note.fit() <= BYTES_MAX, "its size");
        assert_eq!(
            String::from_iter(note.rooms.earlier.iter().map(|run| &*run.title)),
            "cd"
        );
    }

    #[test]
    fn notes_that_cannot_be_renewed_are_deleted() {
        let note = room_note();
        let mut notes = RunNotes::default();
        let storage = Memory::default();
        notes.add(note.clone(), &storage);
        assert_eq!(RunNotes::read(&storage).0.len(), 1);

        storage.refusal.set(Some(Refusal::Full));
        notes.add(note, &storage);
        assert_eq!(RunNotes::read(&storage).0.len(), 0);
    }
}
