//! What the caption offers in a room that is about a chosen protocol: the replay of what the visitor has caused, or else an experiment.

use super::buttons;
use super::facts::Facts;
use super::parts::{Button, Headline, Kind};
use crate::analysis::exchange::Target;
use crate::analysis::news::News;
use crate::base::time::SimTime;
use crate::command::Command;
use crate::message::{Liveness, NodeId};
use crate::page::action::Action;
use crate::page::faults::action::FaultAction;
use crate::page::subject::action::FollowAction;
use crate::page::subject::forecast::Impact;
use crate::protocol::Layer;
use crate::protocol::guide::{Entry, Purpose};
use crate::simulation::Status;
use crate::simulation::journal::EventKind;
use crate::simulation::recording::TimedCommand;

/// The latest entries of the log in which a node's loss of a peer is looked for.
const RECENT_ENTRIES: usize = 5_000;
/// The fewest running nodes with which an experiment leaves somebody to talk to.
const RUNNING_MIN: usize = 3;

/// Returns the button that takes the place of the headline's own.
pub(super) fn of_protocol(facts: &Facts<'_>, headline: &Headline) -> Option<Button> {
    let entry = facts
        .run
        .chosen_protocol()
        .filter(|_| headline.kind != Kind::Trouble)?;
    let replay = facts
        .actions
        .last_of_visitor()
        .and_then(|given| match entry.layer {
            Layer::Dissemination => replay_of_book(facts, given),
            Layer::Membership => replay_of_verdict(facts, given)
                .or_else(|| replay_of_lost_peer(facts, entry, given))
                .or_else(|| replay_of_join(facts, entry, given)),
        });
    replay.or_else(|| experiment(facts, entry).filter(|_| !headline.has_reason()))
}

/// Offers to replay how the last node has heard the visitor's book.
fn replay_of_book(facts: &Facts<'_>, given: &TimedCommand) -> Option<Button> {
    let news = News::changed_by(facts.run, &given.command)?;
    let audience = facts
        .book
        .as_ref()
        .filter(|audience| audience.news == news && audience.is_complete())?;
    let others = audience
        .hearers()
        .filter(|(index, _)| *index != audience.origin);
    let (last, hearing) = others.max_by_key(|(_, hearing)| hearing.at)?;
    Some(replay(facts, facts.snapshot.nodes[last].id, hearing.at))
}

/// Offers to replay how the first node has noticed that another is down, once all agree.
fn replay_of_verdict(facts: &Facts<'_>, given: &TimedCommand) -> Option<Button> {
    let doubt = facts
        .question
        .as_ref()
        .filter(|view| view.is_settled)?
        .doubt
        .as_ref()?;
    let convinced = doubt
        .witnesses
        .iter()
        .filter(|witness| witness.is == Liveness::Dead);
    let verdicts = convinced.filter_map(|witness| Some((witness.noticed_at?, witness.node)));
    let (at, node) = verdicts.min().filter(|(at, _)| *at >= given.moment.at)?;
    Some(replay(facts, node, at))
}

/// Offers to replay how the first node has lost its connection to a killed peer.
fn replay_of_lost_peer(facts: &Facts<'_>, entry: Entry, given: &TimedCommand) -> Option<Button> {
    // A node that was dead from the start is dropped without an exchange.
    if !entry.about.is_connected
        || !matches!(given.command, Command::Kill(_))
        || given.moment.at == SimTime::ZERO
    {
        return None;
    }
    let is_dead = |id: NodeId| {
        facts
            .run
            .members()
            .get(id)
            .is_some_and(|member| member.status == Status::Dead)
    };
    let entries = facts
        .run
        .journal()
        .latest_first()
        .take(RECENT_ENTRIES)
        .map(|(_, entry)| entry);
    let since_kill = entries.take_while(|entry| entry.at >= given.moment.at);
    let first = since_kill
        .filter(|entry| matches!(entry.what, EventKind::Unlinked(peer) if is_dead(peer)))
        .last()?;
    Some(replay(facts, first.node, first.at))
}

/// Offers to replay how a newcomer has asked its way in, under a protocol whose rules are about that.
fn replay_of_join(facts: &Facts<'_>, entry: Entry, given: &TimedCommand) -> Option<Button> {
    facts
        .actions
        .newcomer_count()
        .filter(|count| *count == 1 && !entry.guide.rules.is_empty())?;
    let newcomer = facts.run.members().values().last()?;
    let is_over = facts.run.now() >= given.moment.at + facts.run.round();
    let node = newcomer.node.id();
    let label = format!("Watch how {} joined", facts.name(node));
    let target = Target::Join {
        node,
        at: given.moment.at,
    };
    (is_over && newcomer.node.introducer().is_some())
        .then(|| Button::new(label, Action::Follow(FollowAction::Watch(target))))
}

fn replay(facts: &Facts<'_>, node: NodeId, at: SimTime) -> Button {
    let label = format!("Watch how {} found out", facts.name(node));
    Button::new(
        label,
        Action::Follow(FollowAction::Watch(Target::Deed { node, at })),
    )
}

/// Offers the fault that a protocol is there for, unless the visitor is still watching something else. A book is offered anyway.
fn experiment(facts: &Facts<'_>, entry: Entry) -> Option<Button> {
    let nodes = &facts.snapshot.nodes;
    let running = Vec::from_iter(nodes.iter().filter(|node| node.status == Status::Up));
    let has_new_number = facts
        .actions
        .last_of_visitor()
        .is_some_and(|given| matches!(given.command, Command::Protocol(_)));
    let is_calm = running.len() == nodes.len()
        && facts.snapshot.faults.is_empty()
        && facts.run.coverage().is_complete();
    // After a repair the caption offers a book, which shows whether it has helped.
    let last = facts.actions.last_of_visitor();
    let is_repaired =
        last.is_some_and(|given| Impact::of(facts.run, &given.command) == Some(Impact::Repair));
    if is_repaired || running.len() < RUNNING_MIN || !is_calm && !has_new_number {
        return None;
    }

    let kill = || {
        let node = running[running.len() / 2];
        Button::giving(
            format!("Kill {}, and see who notices", facts.name(node.id)),
            [Command::Kill(node.by_name().into())],
        )
    };
    match entry.guide.purpose {
        Purpose::Detect => Some(kill()),
        Purpose::Connect if entry.about.has_partial_views() => Some(kill()),
        Purpose::Connect => Some(buttons::add_node("Add a node, and see whom it meets")),
        Purpose::Repair if is_calm => Some(Button::new(
            "Split the room",
            Action::Faults(FaultAction::Split),
        )),
        Purpose::Repair | Purpose::Spread | Purpose::Compute => None,
    }
}
