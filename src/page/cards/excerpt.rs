//! What a card shows of content that does not fit: the same few rows as all other cards, and the first peers.

use crate::base::english::grouped;
use crate::draw::geometry::width_of;
use crate::message::{Liveness, NodeId};
use crate::page::cards::contents::{PeerGroup, RowState, TableRow};

const STRANGER: &str = "stranger";

/// Some rows of a table, and a line about the others.
#[derive(Debug, PartialEq)]
pub(crate) struct Excerpt<'a> {
    pub rows: Vec<&'a TableRow>,
    /// For example: "56 more: 2 old, 1 unheard".
    pub rest: String,
}

impl<'a> Excerpt<'a> {
    /// Chooses at most `count` rows: the holder's own, and below it the `shared` ones. If the rows of all nodes in the room fit, the table
    /// keeps its order.
    pub(crate) fn of(
        table: &'a [TableRow],
        holder: NodeId,
        shared: &[NodeId],
        count: usize,
    ) -> Self {
        let row_of = |id: NodeId| table.iter().find(|row| row.person.id == id);
        let member_count = table
            .iter()
            .filter(|row| row.person.colour.is_some())
            .count();

        let rows: Vec<&TableRow> = if member_count <= count {
            table.iter().take(count).collect()
        } else {
            let shared = shared.iter().filter(|id| **id != holder);
            std::iter::once(&holder)
                .chain(shared)
                .filter_map(|id| row_of(*id))
                .take(count)
                .collect()
        };

        let is_hidden = |row: &&TableRow| rows.iter().all(|shown| shown.person.id != row.person.id);
        let hidden: Vec<&TableRow> = table.iter().filter(is_hidden).collect();
        Self {
            rest: format!("{} more: {}", grouped(hidden.len() as u64), tally(&hidden)),
            rows,
        }
    }
}

type RowTest<'a> = &'a dyn Fn(&TableRow) -> bool;

/// Counts the rows that are worth a look, the most alarming first.
fn tally(rows: &[&TableRow]) -> String {
    let seems = |row: &TableRow, is| row.seems.as_ref().is_some_and(|seems| seems.is == is);
    let kinds: [(&str, RowTest<'_>); 7] = [
        ("disputed", &|row| row.state == RowState::Disputed),
        ("false", &|row| row.state == RowState::Wrong),
        ("suspected", &|row| seems(row, Liveness::Suspect)),
        ("thought dead", &|row| seems(row, Liveness::Dead)),
        (STRANGER, &|row| {
            row.person.colour.is_none() && !row.person.has_left
        }),
        ("old", &|row| row.state == RowState::Old),
        ("unheard", &|row| row.state == RowState::Missing),
    ];

    let counts =
        kinds.iter().filter_map(
            |(word, fits)| match rows.iter().filter(|row| fits(row)).count() {
                0 => None,
                count @ 2.. if *word == STRANGER => Some(format!("{count} strangers")),
                count if count == rows.len() && count > 1 => Some(format!("all {word}")),
                count => Some(format!("{} {word}", grouped(count as u64))),
            },
        );
    let counts: Vec<String> = counts.collect();
    if counts.is_empty() {
        "all up to date".to_owned()
    } else {
        counts.join(", ")
    }
}

/// Returns how many people of the first group a line can name, beside the titles and sizes of all groups. Its `width` is relative to the
/// size of its letters.
pub(crate) fn named_peer_count(groups: &[PeerGroup], width: f64) -> usize {
    const GAP: f64 = 0.5;
    const DOT: f64 = 1.0;
    let Some(first) = groups.first() else {
        return 0;
    };

    let size_of = |group: &PeerGroup| group.people.len() + group.more;
    let mut used = width_of(&first.label);
    for group in &groups[1..] {
        used += 2.0 * GAP + width_of(&group.label) + width_of(&size_of(group).to_string());
    }

    let mut count = 0;
    for person in &first.people {
        used += GAP + DOT + width_of(&person.name);
        let rest = match size_of(first) - count - 1 {
            0 => 0.0,
            rest => GAP + width_of(&format!("+{rest}")),
        };
        if used + rest > width {
            break;
        }
        count += 1;
    }
    count
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::cards::contents::{Person, Seems};

    fn person(id: u32, name: &str) -> Person {
        Person {
            id: NodeId(id),
            name: name.into(),
            port: None,
            colour: Some(0),
            has_left: false,
        }
    }

    #[test]
    fn a_line_names_the_peers_that_fit() {
        let group = |label: &str, names: &str| PeerGroup {
            label: label.to_owned(),
            people: names.split(' ').map(|name| person(0, name)).collect(),
            more: 0,
        };
        let peers = [group("Peers", "ada grace edsger")];
        assert_eq!(
            [7.0, 8.0, 13.0, 15.0, 16.0].map(|width| named_peer_count(&peers, width)),
            [0, 1, 2, 2, 3]
        );
        assert_eq!(
            named_peer_count(
                &[group("Mesh", "ada grace edsger"), group("Others", "tod")],
                18.0
            ),
            2
        );
    }

    /// Returns the excerpt of a table with a letter for each row: current, new, old, missing, false, suspected, or x for a stranger.
    fn excerpt(states: &str, holder: u32, shared: [u32; 4]) -> (Vec<u32>, String) {
        let row = |(id, state)| TableRow {
            mark: None,
            has_only_wrong_version: false,
            is_followed: false,
            person: Person {
                colour: (state != 'x').then_some(0),
                ..person(id, "")
            },
            book: None,
            seems: (state == 's').then_some(Seems {
                is: Liveness::Suspect,
                is_mistaken: false,
                evidence: None,
                suspected_for: None,
            }),
            state: match state {
                'n' => RowState::JustLearnt,
                'o' => RowState::Old,
                'm' => RowState::Missing,
                'f' => RowState::Wrong,
                _ => RowState::Current,
            },
        };
        let table: Vec<TableRow> = (0..).zip(states.chars()).map(row).collect();
        let excerpt = Excerpt::of(&table, NodeId(holder), &shared.map(NodeId), 4);
        (
            excerpt.rows.iter().map(|row| row.person.id.0).collect(),
            excerpt.rest,
        )
    }

    #[test]
    fn all_cards_show_the_same_rows_below_their_own_and_count_the_rest() {
        for (states, holder, rows, rest) in [
            ("cnnnnncccc", 2, &[2, 7, 0, 1][..], "6 more: all up to date"),
            ("mmmcmmmmmm", 3, &[3, 7, 0, 1], "6 more: all unheard"),
            ("cmmooocncc", 9, &[9, 7, 0, 1], "6 more: 3 old, 1 unheard"),
            (
                "ccfsccccxx",
                0,
                &[0, 7, 1, 4],
                "6 more: 1 false, 1 suspected, 2 strangers",
            ),
            ("cccxx", 2, &[0, 1, 2, 3], "1 more: 1 stranger"),
        ] {
            assert_eq!(
                excerpt(states, holder, [7, 0, 1, 4]),
                (rows.to_vec(), rest.to_owned()),
                "{states}"
            );
        }
    }
}
