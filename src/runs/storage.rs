//! Runs saved in the browser's storage: the last one of every visit, and those that were left for another.
//!
//! Each has its own key in the storage, so that two pages open at once never overwrite each other's runs. The storage is untrusted
//! input. Pure: the model reads and writes the storage.

use serde::{Deserialize, Serialize};

use crate::base::sort;
use crate::base::time::tenths;
use crate::runs::link::{Link, LinkError};

pub(crate) mod backend;

/// The prefix of all keys. The first version used the prefix alone as the key of its only run.
pub(crate) const PREFIX: &str = "watercooler.run";
/// The most bytes of all kept runs. Browsers allow about five million, and drafts need room too.
const BYTES_MAX: usize = 2_000_000;
/// The most runs kept in all, of all pages, however small they are: each is read whenever one is stored.
pub(crate) const IN_ALL_MAX: usize = 500;
/// The version of the format.
const VERSION: u32 = 2;
/// The most bytes of a story that is kept with its run.
const STORY_CHARS_MAX: usize = 20_000;

/// A saved run.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub(crate) struct SavedRun {
    version: u32,
    /// A serial number: a run that was saved earlier has a smaller one.
    #[serde(default)]
    number: u64,
    /// The id of the page that saved it.
    #[serde(default)]
    page: String,
    /// The title.
    #[serde(default)]
    pub title: String,
    /// Its story, by paragraphs.
    #[serde(default)]
    pub story: Vec<String>,
    /// The link to the whole run, at the moment at which it was left.
    pub link: String,
}

/// The saved runs, the oldest first, each with its key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct SavedRuns {
    runs: Vec<(String, SavedRun)>,
    /// The keys of runs saved by a newer version of Watercooler; they are left alone.
    newer: Vec<String>,
}

/// The reason why a saved run cannot be opened.
enum Unreadable {
    /// A newer version of Watercooler wrote it.
    Newer,
    /// It is damaged; the reason.
    Damaged(String),
}

/// The one field that a saved run has in every version.
#[derive(Deserialize)]
struct VersionOnly {
    version: u32,
}

impl SavedRun {
    /// Returns the title and the time at which it was left.
    pub(crate) fn label(&self) -> String {
        let moment = Link::decode(&self.link).ok().and_then(|link| link.moment);
        let at = moment.map_or(String::new(), |moment| format!(", {}", tenths(moment.at)));
        format!("{}{at}", self.title)
    }

    /// Returns its JSON.
    pub(crate) fn text(&self) -> String {
        serde_json::to_string(self).expect("BUG: numbers and texts can always be written")
    }

    /// Returns whether that page saved it.
    pub(crate) fn is_of(&self, page: &str) -> bool {
        self.page == page
    }

    fn read(key: &str, text: &str) -> Result<Self, Unreadable> {
        let damaged = |e: serde_json::Error| Unreadable::Damaged(e.to_string());
        let VersionOnly { version } = serde_json::from_str(text).map_err(damaged)?;
        if version > VERSION {
            return Err(Unreadable::Newer);
        }
        let mut kept: Self = serde_json::from_str(text).map_err(damaged)?;
        let link = Link::decode(&kept.link).map_err(|LinkError(why)| {
            if Link::is_of_another_version(&kept.link) {
                Unreadable::Newer
            } else {
                Unreadable::Damaged(why)
            }
        })?;
        if kept.title.is_empty() {
            let scenario = link.scenario.map(|scenario| scenario.title());
            kept.title = scenario.unwrap_or_else(|| "A run from a link".to_owned());
        }
        if key == PREFIX {
            kept.number = 0;
        }
        Ok(kept)
    }
}

impl SavedRuns {
    /// Parses the storage's keys and values. Damaged runs are returned with the reason, so that the caller can remove them.
    pub(crate) fn read(all: Vec<(String, String)>) -> (Self, Vec<(String, String)>) {
        let mut shelf = Self::default();
        let mut damaged = Vec::new();
        for (key, text) in all {
            match SavedRun::read(&key, &text) {
                Ok(kept) => shelf.runs.push((key, kept)),
                Err(Unreadable::Newer) => shelf.newer.push(key),
                Err(Unreadable::Damaged(why)) => damaged.push((key, why)),
            }
        }
        sort::sort_by(&mut shelf.runs, |(a, x), (b, y)| {
            (x.number, a).cmp(&(y.number, b))
        });
        (shelf, damaged)
    }

    /// Returns the number of runs saved by a newer version of Watercooler.
    pub(crate) fn newer(&self) -> usize {
        self.newer.len()
    }

    /// Returns whether a page may write to a key again: what it wrote there, the link `written`, is unchanged or gone.
    pub(crate) fn is_own(&self, key: &str, written: &str) -> bool {
        let is_newer = self.newer.iter().any(|newer| newer == key);
        !is_newer && self.at(key).is_none_or(|kept| kept.link == written)
    }

    /// Returns the runs with their keys, the latest first.
    pub(crate) fn latest(&self) -> impl Iterator<Item = (&str, &SavedRun)> {
        self.runs
            .iter()
            .rev()
            .map(|(key, kept)| (key.as_str(), kept))
    }

    /// Returns the runs other than the one at `open`, with their keys, the latest first and without duplicates.
    pub(crate) fn others(&self, open: Option<&str>) -> Vec<(&str, &SavedRun)> {
        let mut links: Vec<&str> = Vec::new();
        links.extend(
            open.and_then(|open| self.at(open))
                .map(|kept| kept.link.as_str()),
        );
        let mut others: Vec<(&str, &SavedRun)> = self.latest().collect();
        others.retain(|(_, kept)| {
            let is_new = !links.contains(&kept.link.as_str());
            links.push(&kept.link);
            is_new
        });
        others
    }

    /// Returns the run at a key.
    pub(crate) fn at(&self, key: &str) -> Option<&SavedRun> {
        let found = self.runs.iter().find(|(other, _)| other == key);
        found.map(|(_, kept)| kept)
    }

    /// Adds a run: at `open` if it has a key already, or else at a new key, which `unlike` makes different from those of other pages.
    /// Returns the key, the text to write there, and the runs that must be removed, with their keys.
    pub(crate) fn take(
        &mut self,
        page: &str,
        open: Option<&str>,
        unlike: &str,
        (title, story, link): (&str, &[String], String),
    ) -> (String, String, Vec<(String, SavedRun)>) {
        let number = self
            .runs
            .last()
            .map_or(1, |(_, last)| last.number.saturating_add(1));
        let key = open.map_or_else(|| format!("{PREFIX}.{number}.{unlike}"), str::to_owned);
        let is_short = story.iter().map(String::len).sum::<usize>() <= STORY_CHARS_MAX;
        let kept = SavedRun {
            version: VERSION,
            number,
            page: page.to_owned(),
            title: title.to_owned(),
            story: if is_short { story.to_vec() } else { Vec::new() },
            link,
        };
        let text = kept.text();
        self.runs.retain(|(other, _)| *other != key);
        self.runs.push((key.clone(), kept));
        let mut gone = Vec::new();
        while (self.runs.len() > IN_ALL_MAX || self.bytes() > BYTES_MAX)
            && let Some(oldest) = self.drop_oldest(|other, _| other != key)
        {
            gone.push(oldest);
        }
        (key, text, gone)
    }

    /// Returns the size of the texts of all runs.
    fn bytes(&self) -> usize {
        let texts = self
            .runs
            .iter()
            .flat_map(|(_, kept)| kept.story.iter().chain([&kept.title, &kept.link]));
        texts.map(String::len).sum()
    }

    /// Removes the oldest run for which `is_one` returns true, and returns it.
    pub(crate) fn drop_oldest(
        &mut self,
        is_one: impl Fn(&str, &SavedRun) -> bool,
    ) -> Option<(String, SavedRun)> {
        let oldest = self.runs.iter().position(|(key, kept)| is_one(key, kept));
        oldest.map(|at| self.runs.remove(at))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::runs::link::sealed;

    fn link(seed: u64) -> String {
        let recording = crate::simulation::recording::Recording::new(crate::base::rng::Seed(seed));
        Link::to(&recording, crate::runs::link::Extent::Moment, None).encode()
    }

    /// Saves a run under a title; returns its key and the titles of the removed runs.
    fn keep(
        storage: &mut Vec<(String, String)>,
        page: &str,
        open: Option<&str>,
        title: &str,
    ) -> (String, Vec<String>) {
        // Like a page, read the storage before each write.
        let (mut shelf, damaged) = SavedRuns::read(storage.clone());
        assert_eq!(damaged, []);
        let unlike = format!("{page}-{title}");
        let (key, text, gone) = shelf.take(page, open, &unlike, (title, &[], link(7)));
        storage.retain(|(other, _)| *other != key && gone.iter().all(|(gone, _)| gone != other));
        storage.push((key.clone(), text));
        (key, gone.into_iter().map(|(_, kept)| kept.title).collect())
    }

    fn titles(storage: &[(String, String)]) -> Vec<String> {
        let (shelf, _) = SavedRuns::read(storage.to_vec());
        shelf.latest().map(|(_, kept)| kept.title.clone()).collect()
    }

    #[test]
    fn the_runs_before_the_open_one_are_kept_in_order() {
        let mut storage = Vec::new();
        let mut open = String::new();
        for title in ["a", "b", "c", "d", "e", "f"] {
            let (key, gone) = keep(&mut storage, "p", None, title);
            assert_eq!(gone, [""; 0]);
            open = key;
        }
        // The open run is overwritten in place.
        assert_eq!(
            keep(&mut storage, "p", Some(&open), "F"),
            (open.clone(), vec![])
        );
        assert_eq!(titles(&storage), ["F", "e", "d", "c", "b", "a"]);
        let (_, gone) = keep(&mut storage, "p", None, "g");
        assert_eq!(gone, [""; 0]);
        assert_eq!(titles(&storage), ["g", "F", "e", "d", "c", "b", "a"]);
    }

    #[test]
    fn two_pages_at_once_never_write_over_each_others_runs() {
        let mut storage = Vec::new();
        let (p, _) = keep(&mut storage, "p", None, "of p");
        let (q, _) = keep(&mut storage, "q", None, "of q");
        assert_ne!(p, q);
        keep(&mut storage, "p", Some(&p), "of p, later");
        assert_eq!(titles(&storage), ["of p, later", "of q"]);
    }

    #[test]
    fn hundreds_of_small_runs_fit_and_the_oldest_goes_first() {
        for (bytes, fitting) in [(200, 500), (190_000, 10)] {
            let mut shelf = SavedRuns::default();
            let mut add = |title: &str| {
                shelf
                    .take("p", None, title, (title, &[], "x".repeat(bytes)))
                    .2
            };
            for number in 0..fitting {
                assert_eq!(add(&number.to_string()), []);
            }
            let gone = Vec::from_iter(add("one more").into_iter().map(|(_, kept)| kept.title));
            assert_eq!(gone, ["0"]);
        }
    }

    #[test]
    fn a_run_kept_by_the_first_version_is_the_oldest() {
        let old = format!(r#"{{"version": 1, "link": "{}"}}"#, link(4));
        let mut storage = vec![(PREFIX.to_owned(), old)];
        keep(&mut storage, "p", None, "new");
        assert_eq!(titles(&storage), ["new", "A run from a link"]);
    }

    #[test]
    fn a_damaged_run_is_returned_with_the_reason() {
        let cut = &link(4)[..20];
        for (text, why) in [
            ("{", "EOF while parsing an object at line 1 column 1"),
            (
                r#"{"version": 1}"#,
                "missing field `link` at line 1 column 14",
            ),
            (
                r#"{"version": 1, "link": "top"}"#,
                "this is not a link to a run; a link has w3. after the #, or commands like new 12",
            ),
            (
                &format!(r#"{{"version": 2, "link": "{cut}"}}"#),
                "the link is cut off; copy it whole",
            ),
        ] {
            let (shelf, damaged) =
                SavedRuns::read(vec![("watercooler.run.1".to_owned(), text.to_owned())]);
            assert_eq!(shelf, SavedRuns::default());
            assert_eq!(damaged, [("watercooler.run.1".to_owned(), why.to_owned())]);
        }
    }

    #[test]
    fn runs_that_a_newer_version_has_kept_are_counted_and_left_alone() {
        // A link of this version with a command that this version does not know.
        let unknown = sealed("-\n7\n-\n-\n-\n0s teleport ada");
        for text in [
            r#"{"version": 3, "run": [1, 2]}"#.to_owned(),
            r#"{"version": 2, "link": "w4.x.y.z"}"#.to_owned(),
            format!(r#"{{"version": 2, "link": "{unknown}"}}"#),
        ] {
            let key = "watercooler.run.1.newer".to_owned();
            let mut storage = vec![(key.clone(), text.clone())];
            for turn in 0..30 {
                keep(&mut storage, "p", None, &format!("{turn}"));
            }
            assert!(storage.contains(&(key.clone(), text)), "{storage:?}");
            let (shelf, damaged) = SavedRuns::read(storage);
            assert_eq!((shelf.newer(), damaged), (1, vec![]));
            assert!(!shelf.is_own(&key, &link(7)), "nothing is written over it");
        }
    }

    #[test]
    fn a_full_storage_loses_the_oldest_but_never_what_is_open() {
        let mut storage = Vec::new();
        let (first, _) = keep(&mut storage, "p", None, "a");
        keep(&mut storage, "p", None, "b");
        let (mut shelf, _) = SavedRuns::read(storage);
        let mut make_room = || shelf.drop_oldest(|key, _| key != first);
        assert_eq!(
            make_room().map(|(_, kept)| kept.title).as_deref(),
            Some("b")
        );
        assert_eq!(make_room(), None);
    }
}
