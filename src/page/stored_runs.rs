//! The runs in the browser's storage: the open one and earlier ones, so that starting a new run never loses an old one.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::analysis::snapshot::keep_if_equal;
use crate::page::action::{Travel, View};
use crate::page::env::Env;
use crate::page::feature::{Changed, Cx, Feature, Request};
use crate::page::stored_runs::returning::Returning;
use crate::page::undo::notes::StoredAt;
use crate::runs::session::Session;
use crate::runs::storage::backend::Storage;
use crate::runs::storage::{PREFIX, SavedRun, SavedRuns};
use crate::runs::timeline;
use crate::runs::timeline::RunRow;

pub(crate) mod returning;

/// The storage key of this tab's id.
const PAGE_KEY: &str = "watercooler.page";

/// The runs that *What if* lists.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct RunList {
    /// The runs of this session.
    pub runs: Rc<Vec<RunRow>>,
    /// All stored runs except the open one: key and title.
    pub kept: Rc<Vec<(String, String)>>,
    /// The number of stored runs that need a newer version of Watercooler.
    pub kept_newer: usize,
    /// The browser cannot store runs.
    pub is_storage_refused: bool,
}

/// The stored runs, as the page last read them.
pub(crate) struct StoredRuns {
    storage: Box<dyn Storage>,
    /// The id of this tab, which survives a reload.
    page: String,
    open: Option<StoredAt>,
    /// The texts of the runs that the storage refused, by key: they are lost when the page is closed.
    unsaved: BTreeMap<String, String>,
    list: RunList,
    /// An embedded page lists no runs.
    is_embedded: bool,
    /// The label of the button that opens the run that was stored last.
    offer: Option<String>,
    /// The message about the run that was just left, until the next one is open.
    left: Option<String>,
}

impl Feature for StoredRuns {
    fn is_in_sight(&self, cx: &Cx<'_>) -> bool {
        cx.route.shows_room() && cx.stage.view == View::Compare
    }

    fn refresh(&mut self, _: Changed, cx: &mut Cx<'_>) {
        keep_if_equal(&mut self.list.runs, timeline::runs(&cx.session.history));
    }
}

impl StoredRuns {
    pub(crate) fn new(env: &dyn Env, is_embedded: bool) -> Self {
        Self {
            storage: env.shared_storage(),
            page: page_id(env),
            open: None,
            unsaved: BTreeMap::new(),
            list: RunList::default(),
            is_embedded,
            offer: None,
            left: None,
        }
    }

    pub(crate) fn view(&self) -> &RunList {
        &self.list
    }

    pub(crate) fn offer(&self) -> Option<&str> {
        self.offer.as_deref()
    }

    pub(crate) fn withdraw_offer(&mut self) {
        self.offer = None;
    }

    /// Returns where the open run is stored.
    pub(crate) fn stored_at(&self) -> Option<StoredAt> {
        self.open.clone()
    }

    /// Returns whether another run than the open one is stored.
    pub(crate) fn has_others(&self) -> bool {
        !self.list.kept.is_empty()
    }

    /// Returns whether the storage has refused a run.
    fn is_refused(&self) -> bool {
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

    /// Stores the open run; `is_left` means that another is about to replace it. Returns a message if the storage refused it, or if other
    /// runs were deleted for it.
    pub(crate) fn store(
        &mut self,
        session: &Session,
        link: String,
        is_left: bool,
        env: &dyn Env,
    ) -> Option<String> {
        let mut shelf = self.shelf();
        // A duplicated tab starts with the same key: neither tab may overwrite the other's run.
        let open = self.open.as_ref();
        let open = open.filter(|open| shelf.is_own(&open.key, &open.link));
        let open = open.map(|open| open.key.clone());
        let unlike = env
            .fresh_seed()
            .map_or_else(|| self.page.clone(), |seed| seed.to_string());
        let is_built_in = session.scenario.is_some();
        let story: &[String] = if is_built_in { &[] } else { &session.story };
        let run = (session.title.as_str(), story, link.clone());
        let (key, text, gone) = shelf.take(&self.page, open.as_deref(), &unlike, run);
        for (key, _) in &gone {
            self.storage.remove(key);
            self.unsaved.remove(key);
        }
        let was_refused = self.is_refused();
        let mut gone: Vec<SavedRun> = gone.into_iter().map(|(_, kept)| kept).collect();
        gone.extend(self.write(&mut shelf, &key, text));
        self.open = Some(StoredAt { key, link });
        self.list();
        // This is reported when it first happens, and again whenever a run is left.
        if self.is_refused() && (is_left || !was_refused) {
            return Some(
                "this browser cannot store runs, so they are lost when you close the page; \
                use Share to save a run as a file"
                    .to_owned(),
            );
        }
        let labels: Vec<String> = gone.iter().map(SavedRun::label).collect();
        (!labels.is_empty()).then(|| format!("deleted to make room: {}", labels.join("; ")))
    }

    /// Stores the open run before another replaces it.
    pub(crate) fn leave(&mut self, session: &Session, link: String, env: &dyn Env) {
        let said = self.store(session, link, true, env);
        self.left = Some(said.map_or(String::new(), |said| format!("; {said}")));
    }

    /// Adds to the command bar's message how to get back to the run that was just left, if that was stored.
    pub(crate) fn say_how_to_get_back(&mut self, cx: &mut Cx<'_>) {
        let Some(said) = self.left.take() else { return };
        let back = if cx.undo.has_room(Travel::Back) {
            "Undo brings back the previous run"
        } else {
            "the previous run is under All runs in What if"
        };
        cx.ask(Request::AddToEcho(format!("{back}{said}")));
        cx.ask(Request::KeepEcho);
    }

    /// Goes on storing a run that was left.
    pub(crate) fn resume(&mut self, stored_at: Option<StoredAt>) {
        self.left = None;
        self.set_open(stored_at);
    }

    /// Notes where the open run is stored.
    pub(crate) fn set_open(&mut self, stored_at: Option<StoredAt>) {
        self.open = stored_at;
        self.list();
    }

    /// Updates the list of stored runs. Reading the storage at every rendering would take too long.
    pub(crate) fn list(&mut self) {
        if self.is_embedded {
            return;
        }
        let shelf = self.shelf();
        let others = shelf.others(self.open.as_ref().map(|open| open.key.as_str()));
        keep_if_equal(
            &mut self.list.kept,
            others
                .into_iter()
                .map(|(key, kept)| (key.to_owned(), kept.label()))
                .collect(),
        );
        self.list.kept_newer = shelf.newer();
        self.list.is_storage_refused = self.is_refused();
    }

    /// Opens the run that is stored under a key.
    pub(crate) fn open_key(&mut self, key: &str, cx: &mut Cx<'_>) {
        let shelf = self.shelf();
        match shelf.at(key) {
            Some(kept) => self.bring_back(key, kept.clone(), "went back to", cx),
            None => {
                self.list();
                cx.refuse("this run is no longer stored".to_owned());
            }
        }
    }

    fn bring_back(&self, key: &str, kept: SavedRun, what: &'static str, cx: &mut Cx<'_>) {
        let stored_at = kept.is_of(&self.page).then(|| StoredAt {
            key: key.to_owned(),
            link: kept.link.clone(),
        });
        cx.ask(Request::OpenStored(Returning {
            kept,
            stored_at,
            what,
        }));
    }

    /// Opens the run that was stored last.
    pub(crate) fn open_last_run(&mut self, cx: &mut Cx<'_>) {
        self.offer = None;
        let (shelf, damaged) = self.shelf_and_error();
        match (shelf.latest().next(), damaged) {
            (Some((key, kept)), _) => {
                self.bring_back(key, kept.clone(), "went on with the last run", cx);
            }
            (None, Some(why)) => cx.refuse(why),
            (None, None) => cx.refuse("this browser has stored no run".to_owned()),
        }
    }

    /// Offers to open the run that was stored last.
    pub(crate) fn offer_last_run(&mut self, cx: &mut Cx<'_>) {
        let (shelf, damaged) = self.shelf_and_error();
        if let Some(why) = damaged {
            cx.refuse(why);
        }
        let last = shelf.latest().next();
        self.offer = last.map(|(_, kept)| format!("Go on with {}", kept.label()));
    }

    /// Returns where the open run is after a reload: this tab has stored it with the link of the address.
    pub(crate) fn find(&self, link: &str) -> Option<StoredAt> {
        let shelf = self.shelf();
        let is_it = |kept: &SavedRun| kept.is_of(&self.page) && kept.link == link;
        let found = shelf.latest().find(|(_, kept)| is_it(kept));
        found.map(|(key, kept)| StoredAt {
            key: key.to_owned(),
            link: kept.link.clone(),
        })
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
