//! Where a false row in a table comes from: a liar, or a node that has missed a deletion.

use super::Cause;
use crate::message::{BookId, NodeId};
use crate::node::{KnownBook, Source};
use crate::simulation::Simulation;

/// Returns the cause for a node whose row outranks the origin's favourite, if the row came through a liar.
pub(super) fn forged(run: &Simulation, node: NodeId, origin: NodeId) -> Option<Cause> {
    let owner = &run.members().get(origin)?.node;
    let held = row(run, node, origin)?;
    // A restart without memory and a handwritten message make such versions too.
    let is_by_hand = |id| row(run, id, origin).is_some_and(|row| row.source == Source::Hand);
    if held.version < owner.version()
        || owner.incarnation() > 0
        || tellers(run, node, origin).any(is_by_hand)
    {
        return None;
    }

    let has_forged = |id: &NodeId| {
        run.members()
            .get(*id)
            .is_some_and(|it| it.health.has_forged())
    };
    Some(Cause::Forged {
        origin,
        liar: tellers(run, node, origin).find(has_forged)?,
        is_other_book: held.book != owner.favourite(),
    })
}

/// Returns the cause for a node that got a book after its deletion, from a node that has had it all along.
pub(super) fn revived(run: &Simulation, node: NodeId, origin: NodeId) -> Option<Cause> {
    let owner = &run.members().get(origin)?.node;
    let has_kept =
        |id: &NodeId| row(run, *id, origin).is_some_and(|row| row.heard_at <= owner.picked_at());
    if owner.favourite() != BookId::GONE || has_kept(&node) {
        return None;
    }

    tellers(run, node, origin)
        .find(has_kept)
        .map(Cause::Revived)
}

fn row(run: &Simulation, node: NodeId, origin: NodeId) -> Option<KnownBook> {
    run.members().get(node)?.node.books().get(origin).copied()
}

/// Returns the node that told a row, the node that told that one, and so on. Later rows may lead in a circle.
fn tellers(run: &Simulation, node: NodeId, origin: NodeId) -> impl Iterator<Item = NodeId> {
    let teller = move |id: &NodeId| match row(run, *id, origin)?.source {
        Source::Node(teller) => Some(teller).filter(|teller| *teller != origin),
        Source::Hand => None,
    };
    std::iter::successors(teller(&node), teller).take(run.members().len())
}
