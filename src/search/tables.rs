//! The changes in the nodes' tables of books, found by comparing them after each event.
//!
//! The log does not tell them all: a script may change `this.books` at any time, and may empty it at a restart.

use crate::message::{BookId, Message, NodeId};
use crate::simulation::Simulation;

/// One version of a node's favourite.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct News {
    pub(super) origin: NodeId,
    pub(super) book: BookId,
    pub(super) version: u64,
}

/// A new row in a node's table, and the one that it has replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct RowChange {
    pub(super) node: NodeId,
    pub(super) new: News,
    pub(super) old: Option<News>,
}

/// The new rows of all tables, and the rows that are gone.
pub(super) struct TableDiff {
    pub(super) changes: Vec<RowChange>,
    pub(super) forgotten_rows: Vec<News>,
}

/// The tables at the last update, in order of the nodes' creation.
#[derive(Clone, Debug, Default)]
pub(super) struct TableSnapshots(Vec<TableSnapshot>);

#[derive(Clone, Debug, Default)]
struct TableSnapshot {
    node_and_incarnation: Option<(NodeId, u32)>,
    /// The node's counter of changes. While it stays the same, so does the table.
    revision: u64,
    rows: Vec<News>,
}

impl News {
    pub(super) fn from_rumor(rumor: &Message) -> Self {
        Self {
            origin: rumor.origin,
            book: rumor.book,
            version: rumor.version,
        }
    }
}

impl RowChange {
    pub(super) fn is_older_version(&self) -> bool {
        self.old.is_some_and(|old| old.version > self.new.version)
    }
}

impl TableSnapshots {
    /// Takes new snapshots, and returns what has changed since the last ones. What a node has when it starts or restarts is no change.
    pub(super) fn update(&mut self, simulation: &Simulation) -> TableDiff {
        let mut changes = Vec::new();
        let mut forgotten_rows = Vec::new();
        self.0
            .resize_with(simulation.members().len(), TableSnapshot::default);
        for ((node, member), snapshot) in simulation.members().iter().zip(&mut self.0) {
            if std::mem::replace(&mut snapshot.revision, member.revision) == member.revision {
                continue;
            }
            let node_and_incarnation = Some((node, member.node.incarnation()));
            let is_same_incarnation =
                std::mem::replace(&mut snapshot.node_and_incarnation, node_and_incarnation)
                    == node_and_incarnation;
            let current_rows = || {
                member.node.books().iter().map(|(origin, row)| News {
                    origin,
                    book: row.book,
                    version: row.version,
                })
            };
            if current_rows().eq(snapshot.rows.iter().copied()) {
                continue;
            }
            let old_rows = std::mem::replace(&mut snapshot.rows, current_rows().collect());
            for &new in snapshot
                .rows
                .iter()
                .filter(|new| is_same_incarnation && !old_rows.contains(new))
            {
                let old = old_rows
                    .iter()
                    .copied()
                    .find(|row| row.origin == new.origin);
                changes.push(RowChange { node, new, old });
            }
            let is_gone = |old: &News| {
                is_same_incarnation && snapshot.rows.iter().all(|row| row.origin != old.origin)
            };
            forgotten_rows.extend(old_rows.into_iter().filter(is_gone));
        }
        TableDiff {
            changes,
            forgotten_rows,
        }
    }
}
