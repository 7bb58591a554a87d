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
pub(super) struct Change {
    pub(super) node: NodeId,
    pub(super) now: News,
    pub(super) before: Option<News>,
}

/// The new rows of all tables, and the rows that are gone.
pub(super) struct Difference {
    pub(super) changes: Vec<Change>,
    pub(super) forgotten: Vec<News>,
}

/// The tables at the last look, in order of the nodes' creation.
#[derive(Clone, Debug, Default)]
pub(super) struct Tables(Vec<Table>);

#[derive(Clone, Debug, Default)]
struct Table {
    /// The node and its incarnation.
    owner: Option<(NodeId, u32)>,
    revision: u64,
    rows: Vec<News>,
}

impl News {
    pub(super) fn of(rumor: &Message) -> Self {
        Self {
            origin: rumor.origin,
            book: rumor.book,
            version: rumor.version,
        }
    }
}

impl Change {
    pub(super) fn goes_back(&self) -> bool {
        self.before
            .is_some_and(|before| before.version > self.now.version)
    }
}

impl Tables {
    /// Returns what has changed since the last look. What a node has when it starts or restarts is no change.
    pub(super) fn compare(&mut self, run: &Simulation) -> Difference {
        let (mut changes, mut forgotten) = (Vec::new(), Vec::new());
        self.0.resize_with(run.members().len(), Table::default);
        for ((node, member), table) in run.members().iter().zip(&mut self.0) {
            if std::mem::replace(&mut table.revision, member.revision) == member.revision {
                continue;
            }
            let owner = Some((node, member.node.incarnation()));
            let is_same = std::mem::replace(&mut table.owner, owner) == owner;
            let rows = || {
                member.node.books().iter().map(|(origin, row)| News {
                    origin,
                    book: row.book,
                    version: row.version,
                })
            };
            if rows().eq(table.rows.iter().copied()) {
                continue;
            }
            let old = std::mem::replace(&mut table.rows, rows().collect());
            for &now in table
                .rows
                .iter()
                .filter(|now| is_same && !old.contains(now))
            {
                let before = old.iter().copied().find(|row| row.origin == now.origin);
                changes.push(Change { node, now, before });
            }
            let is_gone =
                |old: &News| is_same && table.rows.iter().all(|row| row.origin != old.origin);
            forgotten.extend(old.into_iter().filter(is_gone));
        }
        Difference { changes, forgotten }
    }
}
