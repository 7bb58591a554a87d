//! Buttons that several rules offer: things to try, and the remedies of causes.

use super::facts::Facts;
use super::parts::Button;
use crate::analysis::diagnosis::{Awaited, Barrier, Blockage, Cause, Cure, Finding, Remedy};
use crate::analysis::news::Audience;
use crate::analysis::snapshot::{NodeView, Status};
use crate::base::ratio::Ratio;
use crate::base::time::Span;
use crate::command::Command;
use crate::message::NodeId;
use crate::network::Loss;
use crate::page::action::Action;
use crate::page::room::action::RoomAction;
use crate::page::subject::action::FollowAction;
use crate::page::subject::prospect::commands_of;
use crate::page::write::action::{BugAction, WriteAction};

/// The shortest wait for a node's round that is worth skipping.
const LONG_WAIT: Span = Span::from_secs(6);

/// Dares the visitor to keep the next book from the node that heard this one last. That needs three running nodes that pass news on.
pub(super) fn dare(facts: &Facts<'_>, audience: &Audience) -> Option<Button> {
    let nodes = &facts.snapshot.nodes;
    let running = || {
        audience
            .hearers()
            .filter(|(at, _)| nodes[*at].status == Status::Up)
    };
    if !facts.run.forwards_news()
        || running().count() < 3
        || nodes[audience.origin].status != Status::Up
    {
        return None;
    }
    let others = running().filter(|(at, _)| *at != audience.origin);
    let (last, _) = others.max_by_key(|(_, hearing)| (hearing.hops, hearing.at))?;
    let origin = audience.news.origin;
    let outsider = nodes[last].id;
    let label = format!("Can you keep the next one from {}?", facts.name(outsider));
    Some(Button::new(
        label,
        Action::Follow(FollowAction::Dare { origin, outsider }),
    ))
}

/// Offers a new favourite for a running node: the preferred one, or else the first.
pub(super) fn new_favourite(facts: &Facts<'_>, preferred: Option<NodeId>) -> Option<Button> {
    let node = running_node(facts, preferred)?;
    let label = format!("Give {} a new favourite", facts.name(node.id));
    Some(Button::new(
        label,
        Action::Room(RoomAction::NewFavourite(node.id)),
    ))
}

/// Offers to lose messages, in a room without faults of the network.
pub(super) fn loss(facts: &Facts<'_>) -> Option<Button> {
    facts.snapshot.faults.is_empty().then(|| {
        Button::giving(
            "Lose 30% of the messages",
            [Command::loss(Loss::Each(Ratio::percent(30)))],
        )
    })
}

pub(super) fn add_node(label: &str) -> Button {
    Button::giving(label, [Command::new_nodes(1)])
}

/// Offers a request for the first running node.
pub(super) fn request(facts: &Facts<'_>) -> Option<Button> {
    let node = running_node(facts, None)?;
    Some(Button::giving(
        format!("Give {} a request", facts.name(node.id)),
        [Command::Request {
            target: node.by_name().into(),
            value: None,
        }],
    ))
}

/// Offers to skip the time until a book leaves its owner, if that is long.
pub(super) fn skip_wait(facts: &Facts<'_>, audience: &Audience) -> Option<Button> {
    let origin = audience.news.origin;
    audience
        .news
        .wait(facts.run)
        .filter(|wait| audience.heard == 1 && *wait >= LONG_WAIT)?;
    let label = format!("Skip to {}'s turn to talk", facts.name(origin));
    Some(Button::new(label, Action::Room(RoomAction::Hurry(origin))))
}

/// Returns the preferred node if it runs, or else the first that does.
fn running_node<'a>(facts: &Facts<'a>, preferred: Option<NodeId>) -> Option<&'a NodeView> {
    let nodes = facts.snapshot.nodes.iter();
    let mut running = nodes.filter(|node| node.status == Status::Up);
    let preferred = running.clone().find(|node| Some(node.id) == preferred);
    preferred.or_else(|| running.next()).map(|node| &**node)
}

/// Offers what has brought the nodes of a finding what they are waiting for, on a copy of the run.
pub(super) fn for_finding(
    facts: &Facts<'_>,
    finding: &Finding,
    awaited: &Awaited,
) -> Option<Button> {
    let Cure { steps, commands } = facts.prospects.cure(facts.run, finding, awaited)?;
    Some(Button::giving(label_of_steps(facts, &steps), commands))
}

/// Offers a remedy, if it has brought some nodes what they are waiting for, on a copy of the run.
pub(super) fn tried(
    facts: &Facts<'_>,
    remedy: Remedy,
    nodes: &[NodeId],
    awaited: &Awaited,
) -> Option<Button> {
    let Cure { steps, commands } = facts.prospects.cure_by(facts.run, remedy, nodes, awaited)?;
    Some(Button::giving(label_of_steps(facts, &steps), commands))
}

/// Offers the links or joins that reunite a room.
pub(super) fn reunion(facts: &Facts<'_>, steps: &[Remedy]) -> Option<Button> {
    let commands = Vec::from_iter(steps.iter().flat_map(|step| step.commands(facts.run)));
    let label = match steps.first()? {
        Remedy::Join(..) => "Let them join again",
        _ => "Introduce them again",
    };
    Some(Button::giving(label, commands))
}

/// Returns "Heal, link them, and switch protocols".
fn label_of_steps(facts: &Facts<'_>, steps: &[Remedy]) -> String {
    let mut labels = Vec::from_iter(steps.iter().map(|step| short_label(facts, *step)));
    labels.dedup();
    match (steps, &mut labels[..]) {
        ([only], _) => return label(facts, *only),
        // There is room to say which protocol.
        ([_, Remedy::Repair], [_, second]) => *second = label(facts, Remedy::Repair),
        _ => {}
    }

    let last = labels.len() - 1;
    let mut joined = labels[0].clone();
    for (place, label) in labels.iter().enumerate().skip(1) {
        joined += if place == last { ", and " } else { ", " };
        let (initial, rest) = label.split_at(1);
        joined += &(initial.to_lowercase() + rest);
    }
    joined
}

/// Returns the label of a remedy as one of several steps. Links share one, and so do joins.
fn short_label(facts: &Facts<'_>, remedy: Remedy) -> String {
    match remedy {
        Remedy::Remove(Barrier::Cut) => "Heal".to_owned(),
        Remedy::Link(..) => "Link them".to_owned(),
        Remedy::Join(..) => "Let them join again".to_owned(),
        Remedy::Repair => "Switch protocols".to_owned(),
        _ => label(facts, remedy),
    }
}

/// Offers the remedy for the first obstacle to the right answer, or the search for a bug if a script has gone silent.
pub(super) fn for_blockage(
    facts: &Facts<'_>,
    blockage: &Blockage,
    awaited: &Awaited,
) -> Option<Button> {
    let finding = &blockage.diagnosis.findings[0];
    match finding.cause {
        Cause::Silent { .. } => Some(Button::new(
            "Find a bug",
            Action::Write(WriteAction::Bugs(BugAction::Search)),
        )),
        _ => for_finding(facts, finding, awaited),
    }
}

/// Returns the button for a remedy that needs no trial, because it undoes the very thing that the caption names.
pub(super) fn remedy(facts: &Facts<'_>, remedy: Remedy) -> Button {
    Button::giving(label(facts, remedy), commands_of(remedy, facts.run))
}

fn label(facts: &Facts<'_>, remedy: Remedy) -> String {
    let who = |node: Option<NodeId>| node.map_or("everyone".to_owned(), |id| facts.name(id));
    match remedy {
        Remedy::Thaw(node) => format!("Thaw {}", who(node)),
        Remedy::Restart(None) => "Restart all".to_owned(),
        Remedy::Restart(node) => format!("Restart {}", who(node)),
        Remedy::Remove(Barrier::Cut) => "Heal the network".to_owned(),
        Remedy::Remove(Barrier::Hold(..) | Barrier::HeldMessage(_)) => {
            "Release what is held".to_owned()
        }
        Remedy::Remove(Barrier::Loss(_)) => "Turn the loss off".to_owned(),
        Remedy::EndFaults => "End all faults".to_owned(),
        Remedy::Link(from, to) => {
            format!("Link {} and {}", facts.name(from), facts.name(to))
        }
        Remedy::Join(node, introducer) => format!(
            "Let {} join through {}",
            facts.name(node),
            facts.name(introducer)
        ),
        Remedy::JoinAll => "Let all join through one node".to_owned(),
        Remedy::Forward => "Let nodes pass it on".to_owned(),
        Remedy::RetryJoin => "Let newcomers ask again".to_owned(),
        Remedy::RaiseTtl(ttl) => format!("Raise the TTL to {ttl}"),
        Remedy::Renew { origin, .. } => format!("Raise {}'s version", facts.name(origin)),
        Remedy::MakeHonest(liar) => format!("Make {} honest", facts.name(liar)),
        Remedy::StartGossip => "Turn gossip on".to_owned(),
        Remedy::RepairAmongAll => "Let everyone compare with everyone".to_owned(),
        Remedy::Repair => "Switch to a protocol that repairs".to_owned(),
    }
}
