//! The finished lessons, in the browser's storage.
//!
//! A word is only ever added to what is stored at that moment, so no tab undoes the progress of another.

use crate::runs::storage::backend::Storage;
use crate::teaching::lesson::LESSONS;

/// The storage key of the names of the finished lessons.
pub(crate) const KEY: &str = "watercooler.lessons";

/// The names of the crowd and of the built-in exercise among them.
pub(crate) const CROWD: &str = "crowd";
pub(crate) const EXERCISE: &str = "write-it-yourself";

/// Adds the name of a finished lesson.
pub(crate) fn add(storage: &dyn Storage, word: &str) {
    let words = storage.get(KEY).unwrap_or_default();
    if !words.split(' ').any(|other| other == word) {
        // If storing fails, the lesson is not marked as done.
        let _ = storage.set(KEY, format!("{words} {word}").trim_start());
    }
}

/// Returns the names of the finished lessons and real failures.
pub(crate) fn finished(storage: &dyn Storage) -> Vec<String> {
    let words = storage.get(KEY).unwrap_or_default();
    words.split(' ').map(str::to_owned).collect()
}

/// Returns the index of the first lesson that is not among the finished ones.
pub(crate) fn next_lesson(finished: &[String]) -> Option<usize> {
    let is_done = |slug: &str| finished.iter().any(|word| word == slug);
    LESSONS.iter().position(|lesson| !is_done(lesson.slug))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::runs::storage::backend::tests::Memory;

    #[test]
    fn two_tabs_add_to_each_others_progress() {
        let one = Memory::default();
        let other = one.clone();
        assert_eq!(next_lesson(&finished(&one)), Some(0));
        add(&one, "memory");
        add(&other, "gossip");
        add(&one, "gossip");
        assert_eq!(one.get(KEY).as_deref(), Some("memory gossip"));
        assert_eq!(next_lesson(&finished(&other)), Some(2));
    }

    #[test]
    fn the_progress_that_c190ec9_stored_counts() {
        let storage = Memory::default();
        let names = "gossip memory ttl loss cost rumor partition detector";
        let names: Vec<&str> = names.split(' ').collect();
        for finished in 1..=names.len() {
            let stored = storage.set("watercooler.lessons", &names[..finished].join(" "));
            assert_eq!(stored, Ok(()));
            let next = next_lesson(&super::finished(&storage)).map(|at| LESSONS[at].slug);
            // Those who had finished all are offered the lesson that came later.
            assert_eq!(next, Some(names.get(finished).copied().unwrap_or("race")));
        }
    }
}
