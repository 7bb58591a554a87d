//! The interface to the browser's storage, so that the rules for storing are tested without a browser.

/// The reason why the storage refuses something.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Refusal {
    /// It has no room left.
    Full,
    /// The page may not use it, as in a sandboxed frame.
    Denied,
}

/// Texts by key. Another tab may change them between any two actions of the user.
pub(crate) trait Storage {
    /// Returns the text at a key.
    fn get(&self, key: &str) -> Option<String>;

    /// Returns the keys that begin with a prefix, in any order.
    fn keys(&self, prefix: &str) -> Result<Vec<String>, Refusal>;

    /// Stores a text. After a refusal the key has its former text.
    fn set(&self, key: &str, text: &str) -> Result<(), Refusal>;

    /// Removes a key.
    fn remove(&self, key: &str);
}

#[cfg(test)]
pub(crate) mod tests {
    use std::cell::{Cell, RefCell};
    use std::collections::BTreeMap;
    use std::rc::Rc;

    use super::*;
    use crate::runs::loader::LoadedRun;
    use crate::runs::storage::{PREFIX, SavedRuns};

    /// A storage in memory. Its clones share it, as tabs do.
    #[derive(Clone, Debug, Default)]
    pub(crate) struct Memory {
        texts: Rc<RefCell<BTreeMap<String, String>>>,
        pub(crate) refusal: Rc<Cell<Option<Refusal>>>,
    }

    impl Memory {
        /// Returns what the page of commit c190ec9 has stored after a visit. Never change that file.
        pub(crate) fn released() -> Self {
            let json = include_str!("../../../tests/data/links/storage-c190ec9.json");
            let mut areas: BTreeMap<String, BTreeMap<String, String>> =
                serde_json::from_str(json).expect("texts by key");
            let local = areas.remove("localStorage").expect("the shared storage");
            Self {
                texts: Rc::new(RefCell::new(local)),
                ..Self::default()
            }
        }
    }

    impl Storage for Memory {
        fn get(&self, key: &str) -> Option<String> {
            self.texts.borrow().get(key).cloned()
        }

        fn keys(&self, prefix: &str) -> Result<Vec<String>, Refusal> {
            if self.refusal.get() == Some(Refusal::Denied) {
                return Err(Refusal::Denied);
            }
            let texts = self.texts.borrow();
            let keys = texts.keys().rev().filter(|key| key.starts_with(prefix));
            Ok(keys.cloned().collect())
        }

        fn set(&self, key: &str, text: &str) -> Result<(), Refusal> {
            self.refusal.get().map_or(Ok(()), Err)?;
            self.texts.borrow_mut().insert(key.into(), text.into());
            Ok(())
        }

        fn remove(&self, key: &str) {
            self.texts.borrow_mut().remove(key);
        }
    }

    #[test]
    fn the_runs_that_c190ec9_stored_open() {
        let storage = Memory::released();
        let keys = storage.keys(PREFIX).expect("it is allowed").into_iter();
        let all = keys.filter_map(|key| Some((key.clone(), storage.get(&key)?)));
        let (shelf, damaged) = SavedRuns::read(all.collect());
        assert_eq!((damaged, shelf.newer()), (vec![], 0));
        let runs = shelf.latest().map(|(_, kept)| {
            let opened = LoadedRun::link(&kept.link).expect("it opens");
            let mut room = opened.beginning;
            let moment = opened.moment.expect("where it was left");
            room.run_to(moment).expect("it gets there");
            let story = kept.story.concat();
            let run = room.simulation;
            format!("{}|{story}|{}", kept.label(), run.fingerprint())
        });
        assert_eq!(
            runs.collect::<Vec<_>>(),
            [
                "Three in a ring, 3.0 s|They pass a book around.|86f28a3375a5e962",
                "First rumor, 2.0 s||74f5c1555a161216"
            ]
        );
    }
}
