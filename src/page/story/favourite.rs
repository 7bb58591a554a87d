//! A new favourite by one click: its command, and the wait until its node talks.

use crate::base::names::SHELF;
use crate::base::time::Span;
use crate::display::news::News;
use crate::display::snapshot::Snapshot;
use crate::message::NodeId;
use crate::page::notices::called;
use crate::protocol::Timer;
use crate::simulation::{Simulation, Status};

/// The title that a node is given first.
const FIRST_TITLE: &str = "Solaris";

/// Returns the command that gives a node its next favourite: if possible, one that nobody else has.
pub(crate) fn command(snapshot: &Snapshot, id: NodeId) -> Option<String> {
    let node = snapshot.node(id)?;
    let place = |title: &str| SHELF.iter().position(|other| *other == title);
    // Going on from its current title, a node does not return to the one before.
    let start = match node.version {
        1 => place(FIRST_TITLE),
        _ => place(&node.favourite),
    };
    let titles = SHELF
        .iter()
        .cycle()
        .skip(start.unwrap_or(0))
        .take(SHELF.len());
    let mut others = titles.filter(|title| ***title != *node.favourite);
    let is_free = |title: &&&str| {
        snapshot
            .nodes
            .iter()
            .all(|other| *other.favourite != ***title)
    };
    let title = others.clone().find(is_free).or_else(|| others.next())?;
    Some(format!("book {} \"{title}\"", called(node)))
}

/// Returns the time until the next round of the origin of news; `None` if the news is on its way, or no round will come.
pub(crate) fn wait(run: &Simulation, news: News) -> Option<Span> {
    if run.members().get(news.origin)?.status != Status::Up || news.is_in_flight(run) {
        return None;
    }
    let rounds = run
        .network()
        .timers(news.origin)
        .filter_map(|(at, timer)| match timer {
            Timer::Gossip(token) => Some((*token, at)),
            _ => None,
        });
    // Only the latest token is valid.
    let (_, at) = rounds.max().filter(|_| run.settings().gossip().is_some())?;
    Some(at.since(run.now()))
}
