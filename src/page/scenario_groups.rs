//! The scenarios of the menu, under their headings.

use crate::page::mode::scenario_named;

const GROUPS: [(&str, &[&str]); 5] = [
    (
        "First steps",
        &[
            "first-rumor",
            "the-exercise",
            "the-introducer",
            "who-comes-late",
            "empty-room",
        ],
    ),
    (
        "Faults",
        &[
            "lossy-room",
            "a-rumor-at-a-wall",
            "a-wall-now-and-then",
            "one-who-lies",
            "the-deleted-book",
        ],
    ),
    (
        "Sizes and shapes",
        &[
            "fifty-people",
            "a-crowd",
            "a-slow-line",
            "a-grid-of-25",
            "ten-cities",
        ],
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
        &[
            "who-is-still-there",
            "a-false-alarm",
            "a-mesh",
            "a-tree-from-a-flood",
        ],
    ),
];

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
    use crate::scenario::file::SCENARIOS;

    #[test]
    fn each_scenario_of_the_menu_is_in_one_group() {
        let mut listed: Vec<usize> = groups().flat_map(|(_, indexes)| indexes).collect();
        listed.sort_unstable();

        // The Protocol dialog offers the others.
        let first_of_protocol = scenario_named("a-flood").unwrap_or(SCENARIOS.len());
        assert_eq!(listed, Vec::from_iter(0..first_of_protocol));
    }
}
