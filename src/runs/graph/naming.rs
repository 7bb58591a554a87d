//! Makes unique, valid node names from a graph's labels.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::text::{composed, is_of_name, printable, strip_invisible};
use crate::command::NAME_CHARS_MAX;

/// The most names that a note lists.
const LISTED_MAX: usize = 3;
/// The most digits of the number added to a name: there are fewer than 10,000 nodes.
const NUMBER_CHARS_MAX: usize = 4;

/// Makes names of labels; returns them and the indices of those that differ from their label.
///
/// A name begins with a letter, followed by letters, digits, `-` and `_`. Any other characters in
/// between become one `_`, a name that does not begin with a letter gets an `n` in front, long ones are
/// cut, and duplicates are numbered.
pub(super) fn names(labels: &[String]) -> (Vec<String>, Vec<usize>) {
    let wanted: Vec<String> = labels.iter().map(|label| name(label)).collect();
    // Valid labels stay as they are, wherever they come in the list.
    let is_own = |at: usize| wanted[at] == labels[at];
    let keeping = (0..labels.len()).filter(|&at| is_own(at));
    let kept: BTreeSet<&str> = keeping.map(|at| wanted[at].as_str()).collect();
    let mut taken: BTreeSet<String> = BTreeSet::new();
    let mut numbers: BTreeMap<String, usize> = BTreeMap::new();
    let mut names = Vec::new();
    let mut changed = Vec::new();
    for (at, label) in labels.iter().enumerate() {
        let mut found = wanted[at].clone();
        if taken.contains(&found) || !is_own(at) && kept.contains(found.as_str()) {
            let room = NAME_CHARS_MAX - NUMBER_CHARS_MAX;
            let short: String = found.chars().take(room).collect();
            // Counts on from the last number: thousands may have the same label.
            let number = numbers.entry(short.clone()).or_insert(1);
            while taken.contains(&found) || kept.contains(found.as_str()) {
                *number += 1;
                found = format!("{short}{number}");
            }
        }
        if found != *label {
            changed.push(at);
        }
        taken.insert(found.clone());
        names.push(found);
    }
    (names, changed)
}

/// Lists the first of several things, and the number of the others.
pub(super) fn first_of(all: &[impl ToString]) -> String {
    let shown = all.iter().take(LISTED_MAX).map(ToString::to_string);
    let shown = shown.collect::<Vec<_>>().join(", ");
    match all.len().saturating_sub(LISTED_MAX) {
        0 => shown,
        more => format!("{shown} and {more} more"),
    }
}

/// Returns notes on the names that were changed: invalid ones, and those that several nodes have.
pub(super) fn notes(labels: &[String]) -> Vec<String> {
    let (names, changed) = names(labels);
    let mut seen = BTreeSet::new();
    let is_again: Vec<bool> = labels.iter().map(|label| !seen.insert(label)).collect();
    let (again, invalid): (Vec<usize>, Vec<usize>) = changed.iter().partition(|at| is_again[**at]);
    let mut notes = Vec::new();
    if !invalid.is_empty() {
        let is = |at: &usize| format!("{} is {}", printable(&labels[*at]), names[*at]);
        let changes = first_of(&invalid.iter().map(is).collect::<Vec<_>>());
        notes.push(format!("names changed to valid ones: {changes}"));
    }
    match again[..] {
        [] => {}
        [at] => notes.push(format!(
            "two nodes are called {}; the second is {} here",
            printable(&labels[at]),
            names[at]
        )),
        _ => {
            let others = first_of(&again.iter().map(|&at| &names[at]).collect::<Vec<_>>());
            notes.push(format!(
                "some nodes have the same name; the others are {others} here"
            ));
        }
    }
    notes
}

/// Returns a note on labels that differ only in capitals, like `Ada` and `ada`: they may have been meant
/// as one person.
pub(super) fn alike(labels: &[String]) -> Option<String> {
    let mut small: BTreeMap<String, &str> = BTreeMap::new();
    let mut pairs = labels.iter().filter_map(|label| {
        let before = small.insert(label.to_lowercase(), label)?;
        (before != label).then_some((before, label))
    });
    let (a, b) = pairs.next()?;
    let more = match pairs.count() {
        0 => String::new(),
        more => format!(", and {more} more like them"),
    };
    let both = format!("{} and {}", printable(a), printable(b));
    Some(format!(
        "{both} are two nodes, because capitals matter{more}"
    ))
}

/// Converts a label to a valid name.
fn name(label: &str) -> String {
    let mut name = String::new();
    let mut is_gap = false;
    for c in composed(label.trim()).chars() {
        // A combining mark or a joiner belongs to the letter before it.
        if is_of_name(c) && (!is_gap || c.is_alphanumeric() || matches!(c, '-' | '_')) {
            if std::mem::take(&mut is_gap) && !name.is_empty() {
                name.push('_');
            }
            name.push(c);
        } else {
            is_gap = true;
        }
    }
    if !name.starts_with(char::is_alphabetic) || name.eq_ignore_ascii_case("all") {
        name.insert(0, 'n');
    }
    let short: String = name.chars().take(NAME_CHARS_MAX).collect();
    strip_invisible(&short).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn labels(labels: &[&str]) -> Vec<String> {
        labels.iter().map(|&label| label.to_owned()).collect()
    }

    #[test]
    fn labels_that_differ_only_in_capitals_are_noted() {
        assert_eq!(alike(&labels(&["ada", "tod"])), None);
        assert_eq!(
            alike(&labels(&["ada", "tod", "Ada"])).as_deref(),
            Some("ada and Ada are two nodes, because capitals matter")
        );
        assert_eq!(
            alike(&labels(&["ada", "tod", "Ada", "TOD"])).as_deref(),
            Some("ada and Ada are two nodes, because capitals matter, and 1 more like them")
        );
    }

    #[test]
    fn nodes_with_the_same_label_are_noted() {
        let two = labels(&["Mary Ann", "tod", "Mary Ann"]);
        assert_eq!(
            notes(&two),
            [
                "names changed to valid ones: Mary Ann is Mary_Ann",
                "two nodes are called Mary Ann; the second is Mary_Ann2 here"
            ]
        );
        assert_eq!(alike(&two), None);
        assert_eq!(
            notes(&labels(&["a", "b", "a", "b", "a", "a"])),
            ["some nodes have the same name; the others are a2, b2, a3 and 1 more here"]
        );
    }

    #[test]
    fn labels_become_valid_and_unique_names() {
        let strange = labels(&[
            "ada",
            "Mary Ann",
            "Mary_Ann",
            "7",
            "all",
            "",
            "é ü",
            "Mary.Ann",
            "x-y",
            "->",
            "(Smith, J.)",
            "☕",
            "Bivi 👩\u{200d}🔬",
        ]);
        let (all, changed) = names(&strange);
        assert_eq!(
            all,
            [
                "ada",
                "Mary_Ann2",
                "Mary_Ann",
                "n7",
                "nall",
                "n",
                "é_ü",
                "Mary_Ann3",
                "x-y",
                "n-",
                "Smith_J",
                "n2",
                "Bivi"
            ]
        );
        assert_eq!(changed, [1, 3, 4, 5, 6, 7, 9, 10, 11, 12]);
        let long = labels(&["abcdefghijklmnopqrstuvwxyz1", "abcdefghijklmnopqrstuvwxyz2"]);
        assert_eq!(
            names(&long).0,
            ["abcdefghijklmnopqrstuvwx", "abcdefghijklmnopqrst2"]
        );
        assert_eq!(
            notes(&strange),
            ["names changed to valid ones: Mary Ann is Mary_Ann2, 7 is n7, all is nall and 7 more"]
        );
        assert!(notes(&labels(&["ada"])).is_empty());
    }

    #[test]
    fn two_thousand_equal_labels_get_different_names() {
        let mut alike = labels(&["a", "a2", "a5"]);
        alike.resize(2_000, "a".to_owned());
        let (names, _) = names(&alike);
        assert_eq!(names[..6], ["a", "a2", "a5", "a3", "a4", "a6"]);
        assert_eq!(names.iter().collect::<BTreeSet<_>>().len(), 2_000);
    }
}
