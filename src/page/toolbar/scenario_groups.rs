//! The scenarios of the menu: those that it leads with, and the others under their headings.

use crate::page::mode::scenario_named;

const LEADING: [&str; 8] = [
    "first-rumor",
    "empty-room",
    "the-exercise",
    "lossy-room",
    "a-rumor-at-a-wall",
    "one-who-lies",
    "fifty-people",
    "who-is-still-there",
];

const GROUPS: [(&str, &[&str]); 4] = [
    (
        "Newcomers and faults",
        &[
            "the-introducer",
            "who-comes-late",
            "a-wall-now-and-then",
            "the-deleted-book",
        ],
    ),
    (
        "Sizes and shapes",
        &["a-crowd", "a-slow-line", "a-grid-of-25", "ten-cities"],
    ),
    (
        "Ways to gossip",
        &[
            "one-rumor-many-ways",
            "to-tell-or-to-ask",
            "two-who-keep-it",
            "how-many-books",
            "the-florida-assignment",
        ],
    ),
    (
        "Real protocols",
        &["a-false-alarm", "a-mesh", "a-tree-from-a-flood"],
    ),
];

/// Returns the indexes of the scenarios that the menu leads with.
pub(crate) fn leading() -> impl Iterator<Item = usize> {
    LEADING.into_iter().filter_map(scenario_named)
}

/// Returns each heading with the indexes of its scenarios.
pub(crate) fn groups() -> impl Iterator<Item = (&'static str, Vec<usize>)> {
    GROUPS.into_iter().map(|(heading, slugs)| {
        (
            heading,
            slugs.iter().copied().filter_map(scenario_named).collect(),
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::runs::scenario::SCENARIOS;

    #[test]
    fn each_scenario_of_the_menu_is_listed_once() {
        let mut listed: Vec<usize> = groups()
            .flat_map(|(_, indexes)| indexes)
            .chain(leading())
            .collect();
        listed.sort_unstable();

        // The Protocol dialog offers the others.
        let first_of_protocol = scenario_named("a-flood").unwrap_or(SCENARIOS.len());
        assert_eq!(listed, Vec::from_iter(0..first_of_protocol));
    }
}
