//! The commands that give a node a new favourite: a typed one, or one from the shelf.

use std::collections::BTreeSet;

use crate::analysis::snapshot::Snapshot;
use crate::base::names::SHELF;
use crate::command::Command;
use crate::message::NodeId;
use crate::simulation::Simulation;

/// The title that a node is given first.
const FIRST_TITLE: &str = "Solaris";

/// Returns the command that gives a node its next favourite: if possible, one that nobody has, and that no command has given.
pub(crate) fn command(run: &Simulation, snapshot: &Snapshot, id: NodeId) -> Option<Command> {
    let node = snapshot.node(id)?;
    let place = |title: &str| SHELF.iter().position(|other| *other == title);
    // Going on from its current title, a node does not return to the one before.
    let start = place(&node.favourite)
        .filter(|_| node.version > 1)
        .or_else(|| place(FIRST_TITLE));
    let titles = SHELF
        .iter()
        .cycle()
        .skip(start.unwrap_or(0))
        .take(SHELF.len());
    let mut others = titles.filter(|title| ***title != *node.favourite);

    let given = run
        .commands()
        .iter()
        .filter_map(|given| match &given.command {
            Command::Book { title, .. }
            | Command::New {
                book: Some(title), ..
            } => Some(&**title),
            _ => None,
        });
    let taken =
        BTreeSet::from_iter(given.chain(snapshot.nodes.iter().map(|other| &*other.favourite)));
    let is_free = |title: &&&str| !taken.contains(**title);

    let title = others.clone().find(is_free).or_else(|| others.next())?;
    with_title(snapshot, id, (*title).to_owned())
}

/// Returns the command that gives a node a title.
pub(crate) fn with_title(snapshot: &Snapshot, id: NodeId, title: String) -> Option<Command> {
    let target = snapshot.node(id)?.by_name().into();
    Some(Command::Book { target, title })
}
