//! The runs in the browser's storage: the open one and earlier ones, so that starting a new run never loses an old one.

use std::collections::BTreeMap;

use super::Model;
use super::opening::{OpenedFrom, Returning};
use super::run_notes::RunNote;
use super::state::{Revision, StoredAt};
use crate::page::env::Env;
use crate::runs::link::Extent;
use crate::runs::loader::{LoadedRun, Loader};
use crate::runs::storage::backend::Storage;
use crate::runs::storage::{PREFIX, SavedRun, SavedRuns};

/// The storage key of this tab's id.
const PAGE_KEY: &str = "watercooler.page";

/// A stored run as the page offers it.
#[derive(Clone, Debug)]
struct ListedRun {
    key: String,
    label: String,
}

/// The stored runs, as the page last read them.
pub(super) struct StoredRuns {
    storage: Box<dyn Storage>,
    /// The id of this tab, which survives a reload.
    page: String,
    pub(super) open: Option<StoredAt>,
    /// The texts of the runs that the storage refused, by key: they are lost when the page is closed.
    unsaved: BTreeMap<String, String>,
    /// All stored runs except the open one.
    others: Vec<ListedRun>,
    /// The number of runs that a newer version of Watercooler has stored.
    pub(super) newer: usize,
    /// The state of the run when the address was last updated.
    pub(super) settled: Option<Revision>,
    /// The message about the run that was just left, until the next one is open.
    left: Option<String>,
}

impl StoredRuns {
    pub(super) fn new(env: &dyn Env) -> Self {
        Self {
            storage: env.shared_storage(),
            page: page_id(env),
            open: None,
            unsaved: BTreeMap::new(),
            others: Vec::new(),
            newer: 0,
            settled: None,
            left: None,
        }
    }

    /// Returns the key and the label of each stored run except the open one.
    pub(super) fn others(&self) -> impl Iterator<Item = (String, String)> {
        self.others
            .iter()
            .map(|run| (run.key.clone(), run.label.clone()))
    }

    /// Returns whether another run than the open one is stored.
    pub(super) fn has_others(&self) -> bool {
        !self.others.is_empty()
    }

    /// Returns whether the storage has refused a run.
    pub(super) fn is_refused(&self) -> bool {
        !self.unsaved.is_empty()
    }

    /// Reads the stored runs.
    fn shelf(&self) -> SavedRuns {
        SavedRuns::read(self.texts()).0
    }

    /// Reads the stored runs and deletes damaged ones; also returns an error about the first of those.
    fn shelf_and_error(&self) -> (SavedRuns, Option<String>) {
        let (shelf, damaged) = SavedRuns::read(self.texts());
        for (key, _) in &damaged {
            self.storage.remove(key);
        }
        let why = damaged.into_iter().next().map(|(_, why)| {
            format!("the last run stored in this browser cannot be opened: {why}; it was deleted")
        });
        (shelf, why)
    }

    /// Returns the key and the text of each run, stored or not.
    fn texts(&self) -> Vec<(String, String)> {
        let keys = self.storage.keys(PREFIX).unwrap_or_default().into_iter();
        let stored = keys
            .filter(|key| !self.is_unsaved(key))
            .filter_map(|key| self.storage.get(&key).map(|text| (key, text)));
        stored.chain(self.unsaved.clone()).collect()
    }

    fn is_unsaved(&self, key: &str) -> bool {
        self.unsaved.contains_key(key)
    }

    /// Stores a run under a key. If the storage is full, deletes the oldest other runs to make room, and returns them.
    fn write(&mut self, shelf: &mut SavedRuns, key: &str, text: String) -> Vec<SavedRun> {
        self.unsaved.remove(key);
        let mut gone = Vec::new();
        let mut is_kept = self.storage.set(key, &text).is_ok();
        while !is_kept
            && let Some((oldest, kept)) =
                shelf.drop_oldest(|other, _| other != key && !self.is_unsaved(other))
        {
            self.storage.remove(&oldest);
            gone.push((oldest, kept));
            is_kept = self.storage.set(key, &text).is_ok();
        }
        if !is_kept {
            // Deleting them did not help, so they are stored again.
            for (key, kept) in gone.drain(..) {
                let _ = self.storage.set(&key, &kept.text());
            }
            self.unsaved.insert(key.to_owned(), text);
        }
        gone.into_iter().map(|(_, kept)| kept).collect()
    }
}

/// Returns the id of this tab, which survives a reload.
fn page_id(env: &dyn Env) -> String {
    let storage = env.tab_storage();
    storage.get(PAGE_KEY).unwrap_or_else(|| {
        let id = env
            .fresh_seed()
            .map_or_else(|| "page".to_owned(), |seed| seed.to_string());
        // Without it, a reload counts as another tab.
        let _ = storage.set(PAGE_KEY, &id);
        id
    })
}

impl Model {
    /// Returns whether the run is worth storing.
    pub(super) fn is_own_run(&self) -> bool {
        self.outlasts_reload() && self.session.has_begun()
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

    /// Stores the open run; `is_left` means that another is about to replace it. Returns a message if the storage refused it, or if other
    /// runs were deleted for it.
    pub(super) fn store_run(&mut self, is_left: bool) -> Option<String> {
        if !self.is_own_run() {
            return None;
        }
        let link = self.session.link(Extent::Moment, self.selection.node);
        let stored = &mut self.stored_runs;
        let mut shelf = stored.shelf();
        // A duplicated tab starts with the same key: neither tab may overwrite the other's run.
        let open = stored.open.as_ref();
        let open = open.filter(|open| shelf.is_own(&open.key, &open.link));
        let open = open.map(|open| open.key.clone());
        let unlike = self
            .env
            .fresh_seed()
            .map_or_else(|| stored.page.clone(), |seed| seed.to_string());
        let is_built_in = self.session.scenario.is_some();
        let story: &[String] = if is_built_in {
            &[]
        } else {
            &self.session.story
        };
        let run = (self.session.title.as_str(), story, link.clone());
        let (key, text, gone) = shelf.take(&stored.page, open.as_deref(), &unlike, run);
        for (key, _) in &gone {
            stored.storage.remove(key);
            stored.unsaved.remove(key);
        }
        let was_refused = stored.is_refused();
        let mut gone: Vec<SavedRun> = gone.into_iter().map(|(_, kept)| kept).collect();
        gone.extend(stored.write(&mut shelf, &key, text));
        stored.open = Some(StoredAt { key, link });
        self.list_stored_runs();
        // This is reported when it first happens, and again whenever a run is left.
        if self.stored_runs.is_refused() && (is_left || !was_refused) {
            return Some(
                "this browser cannot store runs, so they are lost when you close the page; \
                use Share to save a run as a file"
                    .to_owned(),
            );
        }
        let labels: Vec<String> = gone.iter().map(SavedRun::label).collect();
        (!labels.is_empty()).then(|| format!("deleted to make room: {}", labels.join("; ")))
    }

    /// Stores the open run before another replaces it, and returns the note on it.
    pub(super) fn leave_run(&mut self) -> RunNote {
        let said = self.store_run(true);
        if self.is_own_run() {
            let said = said.map_or(String::new(), |said| format!("; {said}"));
            self.stored_runs.left = Some(said);
        }
        self.note_room();
        let note = self.run_note();
        self.set_stored_at(None);
        note
    }

    /// Goes on storing a run that was left.
    pub(super) fn resume_run(&mut self, stored_at: Option<StoredAt>) {
        self.stored_runs.left = None;
        self.set_stored_at(stored_at);
    }

    /// Adds to the command bar's message how to get back to the run that was left. A seek in progress says it again at its end.
    pub(super) fn say_how_to_get_back(&mut self) {
        let Some(said) = self.stored_runs.left.take() else {
            return;
        };
        let back = if !self.rooms.earlier.is_empty() {
            "Undo brings back the previous run"
        } else {
            "the previous run is under All runs in What if"
        };
        self.add_to_echo(&format!("{back}{said}"));
        self.session
            .set_done_message(self.bar.echo.text().to_string());
    }

    /// Updates the list of stored runs. Reading the storage at every rendering would take too long.
    pub(super) fn list_stored_runs(&mut self) {
        if self.mode.is_embedded {
            return;
        }
        let shelf = self.stored_runs.shelf();
        let named = |(key, kept): (&str, &SavedRun)| ListedRun {
            key: key.to_owned(),
            label: kept.label(),
        };
        let open = self.stored_runs.open.as_ref().map(|open| open.key.as_str());
        self.stored_runs.newer = shelf.newer();
        self.stored_runs.others = shelf.others(open).into_iter().map(named).collect();
    }

    /// Opens the run that is stored under a key.
    pub(super) fn open_stored_run(&mut self, key: &str) {
        let shelf = self.stored_runs.shelf();
        match shelf.at(key) {
            Some(kept) => self.bring_back(key, kept.clone(), "went back to"),
            None => {
                self.list_stored_runs();
                self.refuse("this run is no longer stored".to_owned());
            }
        }
    }

    /// Starts to open a stored run.
    fn bring_back(&mut self, key: &str, kept: SavedRun, what: &'static str) {
        let opening = Loader::link(&kept.link).map(Loader::without_limit);
        let written = self.address_link.clone();
        let returning = Returning {
            key: key.to_owned(),
            kept,
            what,
        };
        self.begin_opening(opening, OpenedFrom::Stored(returning), written);
    }

    /// Shows a stored run once it is open.
    pub(super) fn show_stored_run(&mut self, mut opened: LoadedRun, returning: Returning) {
        let Returning { key, kept, what } = returning;
        opened.retitle(&kept.title, &kept.story);
        let is_own = kept.is_of(&self.stored_runs.page);
        self.open(
            opened,
            what,
            is_own.then_some(StoredAt {
                key,
                link: kept.link,
            }),
        );
    }

    /// Opens the run that was stored last.
    pub(super) fn open_last_run(&mut self) {
        self.last_run_offer = None;
        let (shelf, damaged) = self.stored_runs.shelf_and_error();
        match (shelf.latest().next(), damaged) {
            (Some((key, kept)), _) => {
                self.bring_back(key, kept.clone(), "went on with the last run");
            }
            (None, Some(why)) => self.refuse(why),
            (None, None) => self.refuse("this browser has stored no run".to_owned()),
        }
    }

    /// Offers to open the run that was stored last.
    pub(super) fn offer_last_run(&mut self) {
        let (shelf, damaged) = self.stored_runs.shelf_and_error();
        if let Some(why) = damaged {
            self.refuse(why);
        }
        let last = shelf.latest().next();
        self.last_run_offer = last.map(|(_, kept)| format!("Go on with {}", kept.label()));
    }

    /// Returns where the open run is after a reload: this tab has stored it with the link that is in the address.
    pub(super) fn stored_at_of_address(&self) -> Option<StoredAt> {
        let shelf = self.stored_runs.shelf();
        let is_it =
            |kept: &SavedRun| kept.is_of(&self.stored_runs.page) && kept.link == self.address_link;
        let found = shelf.latest().find(|(_, kept)| is_it(kept));
        found.map(|(key, kept)| StoredAt {
            key: key.to_owned(),
            link: kept.link.clone(),
        })
    }

    /// Notes where the open run is stored.
    pub(super) fn set_stored_at(&mut self, stored_at: Option<StoredAt>) {
        self.stored_runs.open = stored_at;
        self.list_stored_runs();
    }
}
