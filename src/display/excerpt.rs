//! The rows that a table of books shows if it does not fit: those that are new, old or missing.

use crate::base::english::grouped;
use crate::display::snapshot::cards::{RowState, TableRow};
use crate::message::NodeId;

/// Some rows of a table, and a line about the others.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Excerpt<'a> {
    pub rows: Vec<&'a TableRow>,
    /// For example: "56 more, all up to date".
    pub rest: String,
}

impl<'a> Excerpt<'a> {
    /// Chooses `count` rows. Those of the `pinned` nodes come first and never move; the others are in the order of the table.
    #[inline(never)]
    pub(crate) fn of(table: &'a [TableRow], pinned: &[NodeId], count: usize) -> Self {
        let mut chosen: Vec<usize> = Vec::new();
        for id in pinned {
            let row = table.iter().position(|row| row.person.id == *id);
            chosen.extend(row.filter(|row| !chosen.contains(row)));
        }
        let pins = chosen.len();
        for state in [
            RowState::Wrong,
            RowState::Old,
            RowState::JustLearnt,
            RowState::Missing,
            RowState::Current,
        ] {
            let such = (0..table.len())
                .filter(|at| table[*at].state == state && !chosen[..pins].contains(at));
            let such: Vec<usize> = such.take(count.saturating_sub(chosen.len())).collect();
            chosen.extend(such);
        }
        crate::base::sort::sort(&mut chosen[pins..]);
        let hidden = |states: &[RowState]| {
            (0..table.len())
                .filter(|at| states.contains(&table[*at].state) && !chosen.contains(at))
                .count()
        };
        let behind = [
            (hidden(&[RowState::Old, RowState::Wrong]), "old"),
            (hidden(&[RowState::Missing]), "missing"),
        ];
        let behind = behind.into_iter().filter(|(rows, _)| *rows > 0);
        let others = table.len() - chosen.len();
        let told = |(rows, word)| {
            if rows == others {
                format!("all {word}")
            } else {
                format!("{} {word}", grouped(rows as u64))
            }
        };
        let behind: Vec<String> = behind.map(told).collect();
        let state = if behind.is_empty() {
            "all up to date".to_owned()
        } else {
            behind.join(", ")
        };
        Self {
            rows: chosen.iter().map(|at| &table[*at]).collect(),
            rest: format!("{} more, {state}", grouped(others as u64)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::display::snapshot::cards::Person;

    /// Returns the excerpt of a table with a letter for each row: current, new, old or missing.
    fn excerpt(states: &str, pinned: &[u32]) -> (Vec<u32>, String) {
        let row = |(id, state)| TableRow {
            person: Person {
                id: NodeId(id),
                name: "".into(),
                port: None,
                colour: None,
                has_left: false,
            },
            book: None,
            seems: None,
            state: match state {
                'n' => RowState::JustLearnt,
                'o' => RowState::Old,
                'm' => RowState::Missing,
                _ => RowState::Current,
            },
        };
        let table: Vec<TableRow> = (0..).zip(states.chars()).map(row).collect();
        let pinned: Vec<NodeId> = pinned.iter().copied().map(NodeId).collect();
        let excerpt = Excerpt::of(&table, &pinned, 4);
        (
            excerpt.rows.iter().map(|row| row.person.id.0).collect(),
            excerpt.rest,
        )
    }

    #[test]
    fn it_shows_what_changes_and_counts_the_rest() {
        for (states, pinned, rows, rest) in [
            (
                "cccccccnco",
                &[2][..],
                [2, 0, 7, 9],
                "6 more, all up to date",
            ),
            ("mmmcmmmmmm", &[3, 3], [3, 0, 1, 2], "6 more, all missing"),
            (
                "cmmooocnnc",
                &[9, 6],
                [9, 6, 3, 4],
                "6 more, 1 old, 2 missing",
            ),
        ] {
            assert_eq!(
                excerpt(states, pinned),
                (rows.to_vec(), rest.to_owned()),
                "{states}"
            );
        }
    }
}
