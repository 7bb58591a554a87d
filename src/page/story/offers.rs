//! The things to try that a settled room offers.

use super::{Offer, Situation};
use crate::display::news::Audience;
use crate::display::snapshot::{NodeView, Status};
use crate::message::NodeId;
use crate::page::action::{Action, RoomAction};
use crate::page::joining::called;

/// Dares the user to keep the next news from the last node that has heard this one. It takes a third node to stand in between.
pub(super) fn dare(situation: Situation<'_>, audience: &Audience) -> Option<Offer> {
    let nodes = &situation.snapshot.nodes;
    let running = || {
        audience
            .hearers()
            .filter(|(at, _)| nodes[*at].status == Status::Up)
    };
    if running().count() < 3 || nodes[audience.origin].status != Status::Up {
        return None;
    }
    let others = running().filter(|(at, _)| *at != audience.origin);
    let (last, _) = others.max_by_key(|(_, hearing)| (hearing.hops, hearing.at))?;
    let origin = audience.news.origin;
    let outsider = nodes[last].id;
    Some(Offer {
        label: format!(
            "Can you keep the next one from {}?",
            situation.name(outsider)
        ),
        action: Action::Room(RoomAction::Dare { origin, outsider }).into(),
    })
}

/// Offers a new favourite for a running node: the preferred one, or else the first.
pub(super) fn new_favourite(situation: Situation<'_>, preferred: Option<NodeId>) -> Option<Offer> {
    let node = running_node(situation, preferred)?;
    Some(Offer {
        label: format!("Give {} a new favourite", situation.name(node.id)),
        action: Action::Room(RoomAction::NewFavourite(node.id)).into(),
    })
}

/// Offers a request for the first running node.
pub(super) fn request(situation: Situation<'_>) -> Option<Offer> {
    let node = running_node(situation, None)?;
    Some(Offer {
        label: format!("Give {} a request", situation.name(node.id)),
        action: Action::Room(RoomAction::Try(format!("request {}", called(node)))).into(),
    })
}

/// Returns the preferred node if it runs, or else the first that does.
fn running_node(situation: Situation<'_>, preferred: Option<NodeId>) -> Option<&NodeView> {
    let nodes = situation.snapshot.nodes.iter();
    let mut running = nodes.filter(|node| node.status == Status::Up);
    let preferred = running.clone().find(|node| Some(node.id) == preferred);
    preferred.or_else(|| running.next()).map(|node| &**node)
}
