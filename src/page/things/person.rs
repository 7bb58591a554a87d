//! The actions on a node: the same in the picture, on its card and on keys.

use super::{Effect, Icon, Thing, ThingAction};
use crate::analysis::snapshot::{NodeView, Snapshot, Status};
use crate::base::ratio::ClockDrift;
use crate::base::time::Span;
use crate::command::{Command, Flapping, Lie, Memory, Nemesis, NodeFault, Target};
use crate::page::action::{Action, SelectAction};
use crate::page::inspector::action::{InspectorAction, Tab};
use crate::page::subject::action::FollowAction;

const RESTART_AT_ONE: &str = "Restart at version 1";

/// The state of the room and the page on which the actions depend.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Features {
    pub has_books: bool,
    pub has_inspector: bool,
}

/// Returns the command that freezes a node, or thaws it if it is frozen.
pub(crate) fn freeze_or_thaw_command(node: &NodeView) -> Command {
    match node.status {
        Status::Frozen => Command::Thaw(node.by_name().into()),
        Status::Up | Status::Dead => Command::Freeze(node.by_name().into()),
    }
}

/// Returns the command that kills a node, or restarts it if it is dead.
pub(crate) fn kill_or_restart_command(node: &NodeView) -> Command {
    match node.status {
        Status::Dead => Command::restart(node.by_name(), Memory::Books),
        Status::Up | Status::Frozen => Command::Kill(node.by_name().into()),
    }
}

/// Returns the command that cuts a node off for one second in five.
pub(crate) fn flap_command(node: &NodeView) -> Command {
    Command::Nemesis(Nemesis::Flap {
        what: Flapping::Node(node.by_name()),
        up: Span::from_secs(4),
        down: Span::from_secs(1),
    })
}

/// Returns the actions that change a node's status. The opposite of each takes its place.
pub(crate) fn status_actions(node: &NodeView) -> Vec<ThingAction> {
    let thing = Thing::Person(node.id);
    let pause =
        |icon, label| ThingAction::command(thing, icon, label, freeze_or_thaw_command(node));
    let power =
        |label| ThingAction::command(thing, Icon::Power, label, kill_or_restart_command(node));

    match node.status {
        Status::Up => vec![pause(Icon::Freeze, "Freeze"), power("Kill")],
        Status::Frozen => vec![pause(Icon::Thaw, "Thaw"), power("Kill")],
        Status::Dead => vec![power("Restart")],
    }
}

/// Returns the frequent actions on the node at an index, and the rest.
pub(super) fn actions(
    snapshot: &Snapshot,
    index: usize,
    features: &Features,
) -> [Vec<ThingAction>; 2] {
    let node = &*snapshot.nodes[index];
    let id = node.id;
    let target = || Target::Node(node.by_name());
    let thing = Thing::Person(node.id);
    let command = |icon, label, command| ThingAction::command(thing, icon, label, command);
    let fault = |icon, label, fault| command(icon, label, Command::Fault(target(), fault));
    let restart = |memory| Command::restart(target(), memory);
    let in_inspector = |icon, label, tab| {
        features.has_inspector.then(|| {
            ThingAction::sending(
                thing,
                icon,
                label,
                Action::Inspector(InspectorAction::Tab(tab)),
            )
        })
    };
    let with_effect = |icon, label: &str, effect| ThingAction {
        thing,
        icon,
        label: label.to_owned(),
        effect,
    };

    let mut frequent = status_actions(node);
    let mut rest = Vec::new();
    rest.extend(in_inspector(Icon::Inspect, "Inspect", Tab::Node));
    if features.has_inspector {
        // On a phone the cards are below the picture, and scrolling there unasked would take the picture away.
        rest.push(ThingAction::sending(
            thing,
            Icon::Inspect,
            "Go to its card",
            Action::Select(SelectAction::Walk(0)),
        ));
    }
    let remove = command(Icon::Drop, "Remove for good", Command::Remove(target()));
    if node.status == Status::Dead {
        frequent.push(command(
            Icon::Power,
            "Restart blank",
            restart(Memory::Blank),
        ));
        frequent.extend(
            features
                .has_books
                .then(|| command(Icon::Power, RESTART_AT_ONE, restart(Memory::Amnesia))),
        );
        frequent.extend(rest.into_iter().chain([remove]));
        return [frequent, Vec::new()];
    }

    let can_change_favourite = features.has_books && node.status == Status::Up;
    if can_change_favourite {
        frequent.push(with_effect(
            Icon::Book,
            "New favourite…",
            Effect::EditFavourite(id),
        ));
    }
    if features.has_books {
        let follow = Action::Follow(FollowAction::Row {
            holder: id,
            origin: id,
        });
        rest.push(ThingAction::sending(
            thing,
            Icon::Follow,
            "Follow its favourite",
            follow,
        ));
    }
    frequent.extend(in_inspector(Icon::Send, "Send a message…", Tab::Send));

    let link_to = |other: &NodeView| {
        (
            other.id,
            Command::Link(node.by_name(), other.by_name()).into(),
        )
    };
    let partners: Vec<_> = strangers_to(snapshot, index).map(link_to).collect();
    if !partners.is_empty() {
        frequent.push(with_effect(
            Icon::Link,
            "Link to…",
            Effect::PickPerson(partners),
        ));
    }
    if node.status == Status::Up {
        frequent.push(command(Icon::Gossip, "Gossip", Command::Gossip(target())));
    }

    let faults = node.health.by_hand;
    rest.extend([
        command(Icon::Cut, "Isolate", Command::Isolate(node.by_name())),
        command(Icon::Cut, "Flap its links", flap_command(node)),
        match faults.slow {
            Span::ZERO => fault(
                Icon::Delay,
                "Slow down",
                NodeFault::Slow(Span::from_millis(300)),
            ),
            _ => fault(Icon::Repair, "No longer slow", NodeFault::Slow(Span::ZERO)),
        },
        if faults.drift == ClockDrift::NONE {
            fault(
                Icon::Delay,
                "Slow its clock",
                NodeFault::Drift(ClockDrift::percent(10)),
            )
        } else {
            fault(
                Icon::Repair,
                "Correct its clock",
                NodeFault::Drift(ClockDrift::NONE),
            )
        },
        match faults.lie {
            None => fault(
                Icon::Fault,
                "Make it lie",
                NodeFault::Lie(Some(Lie::Version)),
            ),
            Some(_) => fault(Icon::Repair, "Make it honest", NodeFault::Lie(None)),
        },
    ]);
    if can_change_favourite {
        rest.push(command(
            Icon::Unlink,
            "Delete favourite",
            Command::Delete(target()),
        ));
        let commands = vec![Command::Kill(target()), restart(Memory::Amnesia)];
        rest.push(ThingAction::sending(
            thing,
            Icon::Power,
            RESTART_AT_ONE,
            Action::Commands(commands),
        ));
    }
    rest.push(remove);
    [frequent, rest]
}

/// Returns the living people who have no mutual link with the person at an index.
fn strangers_to(snapshot: &Snapshot, index: usize) -> impl Iterator<Item = &NodeView> {
    let nodes = &snapshot.nodes;
    let mut is_known = vec![snapshot.choice.knows_everybody(); nodes.len()];
    is_known[index] = true;
    for &(a, b, is_mutual) in snapshot.links.iter() {
        if is_mutual && (a == index || b == index) {
            is_known[a] = true;
            is_known[b] = true;
        }
    }

    let strangers = nodes
        .iter()
        .zip(is_known)
        .filter(|(node, is_known)| !is_known && node.status != Status::Dead);
    strangers.map(|(node, _)| &**node)
}
