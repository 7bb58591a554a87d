//! What stands beside the picture of an exchange: two tables, the nodes' sets, or their guesses.

use super::Exchange;
use super::words::book;
use crate::draw::people::colours;
use crate::message::NodeId;
use crate::protocol::{Answer, Layer, Question};
use crate::simulation::Simulation;
use crate::simulation::trail::Act;

/// The most rows of a table or a set, and the most sets.
const ROWS_MAX: usize = 8;
const SETS_MAX: usize = 6;

/// A node, by its name and its colour.
pub(crate) type Owner = (String, usize);

/// One row in two tables.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ComparedRow {
    pub about: Owner,
    /// What each table has; empty if nothing.
    pub cells: [String; 2],
    /// The side that has the older row, if they differ.
    pub behind: Option<usize>,
    /// The side to which this exchange has copied the row that both have.
    pub copied_to: Option<usize>,
}

/// One item in all sets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SetRow {
    pub item: String,
    /// Whether each set has it.
    pub is_in: Vec<bool>,
}

/// What stands beside the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Inset {
    /// Two tables as they are now.
    Tables([Owner; 2], Vec<ComparedRow>),
    Sets(Vec<Owner>, Vec<SetRow>),
    /// The chart of the guesses.
    Guesses,
}

impl Inset {
    pub(super) fn of(exchange: &Exchange, run: &Simulation) -> Option<Self> {
        let ids = run.members().ids();
        let colours = colours(ids.iter().map(|id| id.port().unwrap_or(0)));
        let owner = |id: NodeId| {
            (
                run.directory().label(id).to_string(),
                run.members().place(id).map_or(0, |place| colours[place]),
            )
        };
        match run.news_question() {
            _ if exchange.acts[0].tables.is_some() => tables(exchange, run, &owner),
            _ if exchange.acts[0].layer == Layer::Membership => None,
            Question::Average if run.script_question().is_none() => Some(Self::Guesses),
            _ => sets(run, &owner),
        }
    }
}

/// Compares the tables of the node that begins an exchange and of its partner. A row that a node keeps elsewhere, like the
/// partner's own count, is left out.
fn tables(exchange: &Exchange, run: &Simulation, owner: &dyn Fn(NodeId) -> Owner) -> Option<Inset> {
    let first = &exchange.acts[0];
    let pair = [first.node, exchange.arrows.first()?.to];
    let mut tables = [
        run.compared_table(pair[0], first.layer)?,
        run.compared_table(pair[1], first.layer)?,
    ];

    // A node's own count is only in its message.
    if first.layer == Layer::Membership && first.at <= run.now() {
        let said = first.sent.iter().flat_map(|sent| sent.packet.opinions());
        tables[0].extend(
            said.filter(|said| said.about == pair[0])
                .map(|said| (said.about, (said.number.into(), None))),
        );
    }

    let row = |about: &NodeId| {
        let rows = tables.each_ref().map(|table| table.get(about).copied());
        let is_own_count_old =
            first.layer == Layer::Membership && pair[0] == *about && rows[0] < rows[1];
        if is_own_count_old || (0..2).any(|side| rows[side].is_none() && pair[side] == *about) {
            return None;
        }

        let has_copied_it = |act: &&Act| {
            let Some([old, new]) = act.tables.as_deref() else {
                return false;
            };
            // A new favourite also changes a table, in the node's own row.
            act.at <= run.now()
                && act.node != *about
                && old.get(about) != new.get(about)
                && rows == [new.get(about).copied(); 2]
        };
        let copying = exchange.acts.iter().find(has_copied_it);

        Some(ComparedRow {
            about: owner(*about),
            cells: [0, 1].map(|side| match rows[side] {
                Some((version, Some(title))) => format!("{} v{version}", book(run, title)),
                Some((count, None)) if pair[side] == *about => format!("sent {count}"),
                Some((count, None)) => count.to_string(),
                None => String::new(),
            }),
            behind: (rows[0] != rows[1]).then(|| usize::from(rows[1] < rows[0])),
            copied_to: copying.and_then(|act| pair.iter().position(|node| *node == act.node)),
        })
    };

    let mut rows: Vec<ComparedRow> = run.members().ids().iter().filter_map(row).collect();
    if rows.len() > ROWS_MAX {
        rows.retain(|row| row.behind.is_some() || row.copied_to.is_some());
        rows.truncate(ROWS_MAX);
    }
    Some(Inset::Tables(pair.map(owner), rows))
}

/// Lists the sets of the first nodes. If there are many items, those that all have are left out first.
fn sets(run: &Simulation, owner: &dyn Fn(NodeId) -> Owner) -> Option<Inset> {
    let items = |id: &NodeId| match run.answer(*id)? {
        Answer::Books(all) => Some((
            *id,
            all.iter()
                .map(|title| book(run, *title))
                .collect::<Vec<_>>(),
        )),
        Answer::Values(all) => Some((*id, all.iter().map(i64::to_string).collect())),
        _ => None,
    };
    let sets: Vec<(NodeId, Vec<String>)> = run
        .members()
        .ids()
        .iter()
        .take(SETS_MAX)
        .filter_map(items)
        .collect();
    let mut rows: Vec<SetRow> = Vec::new();
    for item in sets.iter().flat_map(|(_, set)| set) {
        if rows.iter().all(|row| row.item != *item) {
            rows.push(SetRow {
                item: item.clone(),
                is_in: sets.iter().map(|(_, set)| set.contains(item)).collect(),
            });
        }
    }
    crate::base::sort::sort_by_key(&mut rows, |row| row.item.clone());
    while rows.len() > ROWS_MAX {
        rows.remove(
            rows.iter()
                .position(|row| !row.is_in.contains(&false))
                .unwrap_or(0),
        );
    }
    (!sets.is_empty()).then(|| Inset::Sets(sets.iter().map(|(id, _)| owner(*id)).collect(), rows))
}
