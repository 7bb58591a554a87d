//! The log of a node as its card tells it. `ledger` reads the journal, `logs` picks the events, and `line` words them.

#[cfg(test)]
pub(crate) use ledger::LINES_MAX;
pub(crate) use line::{LogLine, outcome_of_entry};
pub(crate) use logs::{LogFocus, Logs};

mod ledger;
mod line;
mod logs;
mod sent;
