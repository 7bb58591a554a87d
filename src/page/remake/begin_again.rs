//! Fits the visitor's room to a protocol: a new run with what the protocol needs, and with the same people, favourites, lasting faults
//! and plans.
//!
//! Changing the running room instead fails around dead nodes and leftover links.

use std::collections::BTreeSet;

use super::Remade;
use crate::analysis::snapshot::{NodeView, Snapshot, Status};
use crate::base::ratio::ClockDrift;
use crate::base::sort;
use crate::base::time::{SimTime, Span};
use crate::command::{
    Command, LinkRef, MessageAction, Moment, Nemesis, NodeFault, NodeRef, Scope, Setting, Target,
    command_of,
};
use crate::message::{BookId, NodeId};
use crate::network::{Latency, LinkSetting};
use crate::page::faults::lasting::chosen_latency;
use crate::page::room::rehearsal::Rehearsal;
use crate::page::room::sides::partition;
use crate::protocol::guide::{Entry, Fit, Wiring, running};
use crate::protocol::settings::{REPICK, RETRY_JOIN, ROUNDS, TTL};
use crate::protocol::{Layer, ProtocolConfig};
use crate::runs::history::{Edit, History};
use crate::runs::scenario::ScenarioFile;
use crate::runs::scheduled_run::{ScenarioAction, Step};
use crate::runs::showcase::Showcase;
use crate::simulation::Simulation;
use crate::simulation::recording::TimedCommand;

/// The largest room that is fitted. A larger one switches its protocol while it runs.
pub(crate) const FITTED_MAX: usize = 200;
/// A round lasts at least this many latencies, so that a request, a detour and their answers fit into it.
const LATENCIES_IN_ROUND: u64 = 5;

/// What a room had when it last flooded.
#[derive(Clone, Debug)]
pub(crate) struct FloodingRoom {
    /// Its settings and its partner.
    commands: Vec<Command>,
    /// The command for the room's own latency. One that the visitor has chosen is a lasting fault instead.
    latency: Command,
    ports: BTreeSet<u16>,
    links: Vec<(u16, u16)>,
}

impl FloodingRoom {
    /// Returns `None` if the room is about another protocol.
    pub(crate) fn of(history: &History, snapshot: &Snapshot) -> Option<Self> {
        let run = history.simulation();
        let is_about_flooding = run.choice().about().floods
            && run.chosen_protocol().is_none_or(|entry| entry.about.floods);
        let is_kept =
            |command: &&Command| matches!(command, Command::Set(_) | Command::Protocol(_));

        is_about_flooding.then(|| Self {
            commands: run
                .commands()
                .iter()
                .map(|given| &given.command)
                .filter(is_kept)
                .cloned()
                .collect(),
            latency: chosen_latency(history)
                .map_or_else(|| latency_command(run), |chosen| chosen.end),
            ports: snapshot.nodes.iter().map(|node| node.port).collect(),
            links: present_links(snapshot),
        })
    }
}

/// Returns the links of a room, by ports.
fn present_links(snapshot: &Snapshot) -> Vec<(u16, u16)> {
    let port = |index: usize| snapshot.nodes[index].port;
    snapshot
        .links
        .iter()
        .map(|&(a, b, _)| (port(a), port(b)))
        .collect()
}

fn latency_command(run: &Simulation) -> Command {
    Command::latency(run.links_by_hand().latency().clone())
}

/// Returns the configuration that a protocol gets in a room of so many nodes.
pub(crate) fn fitted_config(entry: Entry, node_count: usize) -> ProtocolConfig {
    match command_of(&format!(
        "protocol {}",
        (entry.guide.fit)(node_count).protocols
    )) {
        Some(Command::Protocol(config)) => config.after(&ProtocolConfig::default()),
        _ => unreachable!("a test reads the fit of every protocol"),
    }
}

/// Returns the current room under a protocol. Flooding gets back the room that it last had.
pub(crate) fn fitted(
    history: &History,
    snapshot: &Snapshot,
    entry: Entry,
    config: ProtocolConfig,
    flooding: Option<&FloodingRoom>,
) -> Remade {
    let run = history.simulation();
    let fit = (entry.guide.fit)(snapshot.nodes.len());
    let flooding = flooding.filter(|_| entry.about.floods);
    let ports = Vec::from_iter(snapshot.nodes.iter().map(|node| node.port));
    let mut room = Rehearsal::of(&Simulation::new(run.seed()));

    let latency_chosen_in = chosen_latency(history).map(|_| run);

    let links = if let Some(flooding) = flooding {
        let of_flooding = flooding.commands.iter().chain([&flooding.latency]).cloned();
        for command in of_flooding.chain(latency_chosen_in.map(latency_command)) {
            room.give(command);
        }
        remembered_links(flooding, &ports)
    } else {
        for command in protocol_commands(entry, config) {
            room.give(command);
        }
        set_timing(&mut room, &fit, latency_chosen_in);

        // With other options of the same protocol, nothing else may differ.
        let is_same_protocol = run.chosen_protocol() == Some(entry);
        if is_same_protocol {
            repeat_settings(&mut room, run);
        }
        let membership = config.about_membership();
        let has_lasting_links = !membership.keeps_watch && !membership.has_partial_views();
        if config.knows_everybody() {
            Vec::new()
        } else if is_same_protocol && has_lasting_links && !run.choice().knows_everybody() {
            present_links(snapshot)
        } else {
            wired(fit.wiring, &ports)
        }
    };

    for node in snapshot.nodes.iter() {
        room.give(creation(run, node));
    }
    for node in snapshot.nodes.iter().filter(|node| !has_book(run, node)) {
        room.give(Command::Delete(node.by_name().into()));
    }
    link(&mut room, &ports, &links);
    let is_as_it_was =
        flooding.is_some_and(|flooding| ports.iter().all(|port| flooding.ports.contains(port)));
    if let Some(ttl) = room.lacking_ttl().filter(|_| !is_as_it_was) {
        room.give(Command::set(TTL, ttl));
    }
    for setting in [REPICK, ROUNDS, RETRY_JOIN] {
        room.set(Command::set(setting, run.settings()[setting]));
    }
    let mut left_out = repeat_faults(&mut room, run, snapshot);
    left_out.extend(bound_to_old_run(history, &room.run));
    let plans = repeat_plans(&room.run, history, &mut left_out);

    let story = match flooding {
        Some(_) => {
            "A new run with the same people, and the links and timing that flooding had.".to_owned()
        }
        None => {
            story_of_option(run, entry, &config).unwrap_or_else(|| story(&room.run, entry, &fit))
        }
    };
    let mut recording = room.run.recording();
    recording.commands.extend(plans);
    Remade {
        title: "Your room".to_owned(),
        story,
        recording,
        since: Some(run.now().since(SimTime::ZERO)),
        left_out,
    }
}

/// Returns the visitor's commands that still act in the old run, and that the new `room` lacks.
fn bound_to_old_run(history: &History, room: &Simulation) -> Vec<Command> {
    let old = history.simulation();
    let is_lost = |given: &&TimedCommand| match given.command {
        _ if given.moment.at > old.now() => false,
        Command::Set(Setting::Number(setting, value)) => {
            old.settings()[setting] == value && room.settings()[setting] != value
        }
        Command::Message {
            number,
            action: MessageAction::Hold,
        } => old
            .why_not(&Command::message(number, MessageAction::Release))
            .is_none(),
        // A jump acts on what a node remembers of its peers.
        Command::Clock { .. } => true,
        _ => false,
    };
    let typed = history.edits().in_force().filter_map(Edit::only_command);
    typed
        .filter(is_lost)
        .map(|given| given.command.clone())
        .collect()
}

/// Returns the plans of the old run for the new `room`, each with the delay that it has left. Adds those that make no sense there to
/// `left_out`.
fn repeat_plans(
    room: &Simulation,
    history: &History,
    left_out: &mut Vec<Command>,
) -> Vec<TimedCommand> {
    let mut old = history.simulation().clone();
    let mut new = room.clone();
    let elapsed = old.now().since(SimTime::ZERO);
    // The new run numbers the lasting schedules from 1, and the planned ones after them.
    let mut numbers = Vec::from_iter(old.schedules().all().iter().map(|schedule| schedule.number));

    let mut plans = Vec::new();
    for (moment, plan) in history.to_come() {
        let mut command = plan.clone();
        if let Command::Nemesis(Nemesis::Calm(Some(number))) = &mut command {
            *number = numbers
                .iter()
                .position(|old| old == number)
                .map_or(0, |index| index as u32 + 1);
        }
        let schedule_count = old.schedules().all().len();
        let worked = old.apply(plan).is_ok();
        numbers.extend(
            old.schedules()
                .all()
                .get(schedule_count)
                .map(|schedule| schedule.number),
        );

        let is_foreign = matches!(
            command,
            Command::Protocol(_) | Command::Script { .. } | Command::Message { .. }
        );
        match moment {
            Some(moment) if !is_foreign && (new.apply(&command).is_ok() || !worked) => {
                plans.push(TimedCommand {
                    moment: Moment::end_of(moment.at - elapsed),
                    command,
                });
            }
            _ => left_out.push(plan.clone()),
        }
    }
    plans
}

/// Returns the room of a protocol's scenario with the options that it has in a run; `None` unless the visitor has changed them there.
pub(crate) fn showcase_with_own_options(history: &History, entry: Entry) -> Option<ScenarioFile> {
    let run = history.simulation();
    let with_own_options = |config: ProtocolConfig| {
        (0..entry.about.options.len()).fold(config, |config, index| {
            let (word, number) = run.choice().option(entry.layer, index);
            config.with(entry.layer, index, word, number)
        })
    };
    run.chosen_protocol().filter(|chosen| *chosen == entry)?;
    let usual = fitted_config(entry, history.beginning().members().len());
    if with_own_options(usual) == usual {
        return None;
    }

    let mut file = Showcase::of(&entry).scenario().script();
    let (index, config) =
        file.steps
            .iter()
            .enumerate()
            .find_map(|(index, step)| match step.action {
                ScenarioAction::Do(Command::Protocol(config)) if entry.is_in(&config) => {
                    Some((index, config))
                }
                _ => None,
            })?;
    file.steps.remove(index);
    let protocols = protocol_commands(entry, with_own_options(config)).into_iter();
    file.steps
        .splice(0..0, protocols.map(ScenarioAction::Do).map(Step::added));
    "Your numbers".clone_into(&mut file.title);
    file.story = vec![
        "This is the room of its own scenario, with the numbers that you have chosen.".to_owned(),
    ];
    Some(file)
}

/// Returns the commands that make a run one about a protocol. Flooding is what any other run is about.
pub(crate) fn protocol_commands(entry: Entry, config: ProtocolConfig) -> Vec<Command> {
    let chosen =
        (!entry.about.floods).then_some(Command::Set(Setting::Chosen(Some(entry.about.name))));
    chosen
        .into_iter()
        .chain([Command::Protocol(config)])
        .collect()
}

fn sets_latency(command: &Command) -> bool {
    matches!(
        command,
        Command::Links(LinkSetting::Latency(_), Scope::Everywhere)
    )
}

/// Sets the protocol's timing. The latency of `chosen_in` follows it, if the visitor has chosen one there, and the round adapts.
fn set_timing(room: &mut Rehearsal, fit: &Fit, chosen_in: Option<&Simulation>) {
    room.give(Command::latency(Latency::Uniform {
        min: Span::from_micros(fit.latency.as_micros() / 3 * 2 / 10_000 * 10_000),
        max: fit.latency,
    }));
    let mut round = fit.round;
    if let Some(latency) = chosen_in.map(|run| run.links_by_hand().latency()) {
        room.give(Command::latency(latency.clone()));
        round = round.max(round_for(latency));
    }
    room.give(Command::set_gossip(round));
}

/// Gives the new room the settings of the old one, where they differ.
fn repeat_settings(room: &mut Rehearsal, old: &Simulation) {
    let commands = old.commands().iter().map(|given| &given.command);
    for command in commands.filter(|command| {
        matches!(
            command,
            Command::Set(Setting::Number(..) | Setting::Topology(_))
        )
    }) {
        room.set(command.clone());
    }
}

/// Returns the shortest round, in whole seconds, that leaves time for answers.
pub(crate) fn round_for(latency: &Latency) -> Span {
    Span::from_secs((latency.usual_most().as_micros() * LATENCIES_IN_ROUND).div_ceil(1_000_000))
}

fn has_book(run: &Simulation, node: &NodeView) -> bool {
    let member = run.members().get(node.id);
    member.is_some_and(|member| member.node.favourite() != BookId::GONE)
}

/// Returns the command that creates a node with its present favourite.
fn creation(run: &Simulation, node: &NodeView) -> Command {
    Command::New {
        name: node.name.to_string(),
        port: Some(node.port),
        book: has_book(run, node).then(|| node.favourite.to_string()),
        join: None,
    }
}

/// Returns the links of a wiring, by ports.
pub(crate) fn wired(wiring: Wiring, ports: &[u16]) -> Vec<(u16, u16)> {
    let count = ports.len();
    // Each node is linked to those that are so many places further round the ring.
    let distances: Vec<usize> = match wiring {
        Wiring::Ring => vec![1],
        Wiring::Shortcuts(shortcuts) => (0..=shortcuts)
            .map(|step| 1 + step * count.isqrt().saturating_sub(1).max(1))
            .collect(),
        Wiring::Complete | Wiring::Cluster => (1..count).collect(),
    };
    let pairs = (0..count).flat_map(|from| {
        distances
            .iter()
            .map(move |distance| (from, (from + distance) % count))
    });
    pairs.map(|(from, to)| (ports[from], ports[to])).collect()
}

/// Returns the links that flooding had among these nodes. A node that has come since is linked to the one before it.
fn remembered_links(flooding: &FloodingRoom, ports: &[u16]) -> Vec<(u16, u16)> {
    let of_newcomers = ports
        .windows(2)
        .filter(|pair| pair.iter().any(|port| !flooding.ports.contains(port)));
    flooding
        .links
        .iter()
        .copied()
        .chain(of_newcomers.map(|pair| (pair[0], pair[1])))
        .collect()
}

/// Makes links, with one command for each node.
pub(crate) fn link(room: &mut Rehearsal, ports: &[u16], links: &[(u16, u16)]) {
    let is_there = |port: &u16| ports.contains(port);
    let pairs = links
        .iter()
        .filter(|(a, b)| a != b && is_there(a) && is_there(b));
    let pairs = Vec::from_iter(sort::set_of(pairs.map(|&(a, b)| (a.min(b), a.max(b)))));

    for of_node in pairs.chunk_by(|one, other| one.0 == other.0) {
        let peers = Vec::from_iter(of_node.iter().map(|(_, peer)| *peer));
        let sequences = peers.chunk_by(|port, next| port + 1 == *next);
        let peers = NodeRef::all_of(sequences.map(NodeRef::spanning));
        room.give(Command::Link(NodeRef::Port(of_node[0].0), peers));
    }
}

/// Gives the new room the faults that last in the old one. Returns those that it refuses, because their nodes have gone.
fn repeat_faults(room: &mut Rehearsal, old: &Simulation, snapshot: &Snapshot) -> Vec<Command> {
    let cuts = &old.network().links.cuts;
    let port = |id: &NodeId| old.directory().by_port(*id);
    let link = |(from, to): &(NodeId, NodeId)| LinkRef::one_way(port(from), port(to));
    let ports = Vec::from_iter(snapshot.nodes.iter().map(|node| node.port));
    let sides = Vec::from_iter(snapshot.nodes.iter().map(|node| cuts.group(node.id)));

    let mut commands = Vec::from_iter(partition(&ports, &sides).ok());
    commands.extend(cuts.isolated().iter().map(port).map(Command::Isolate));
    commands.extend(cuts.ways().iter().map(link).map(Command::Cut));
    commands.extend(old.network().holds().iter().map(link).map(Command::Hold));

    // These replace each other, so giving them all again has the same result.
    let is_setting = |command: &&Command| {
        matches!(command, Command::Links(..) | Command::Place { .. }) && !sets_latency(command)
    };
    commands.extend(
        old.commands()
            .iter()
            .map(|given| &given.command)
            .filter(is_setting)
            .cloned(),
    );

    commands.extend(snapshot.nodes.iter().flat_map(|node| faults_of(old, node)));

    // A schedule ends its own faults, in the new run too.
    for node in snapshot
        .nodes
        .iter()
        .filter(|node| node.health.by.is_none())
    {
        match node.status {
            Status::Up => {}
            Status::Frozen => commands.push(Command::Freeze(port(&node.id).into())),
            Status::Dead => commands.push(Command::Kill(port(&node.id).into())),
        }
    }
    for command in commands {
        room.give(command);
    }

    let schedules = old
        .schedules()
        .all()
        .iter()
        .map(|schedule| Command::Nemesis(schedule.plan.clone()));
    // A run refuses to intercept a message that it has sent.
    let waits = |command: &&Command| {
        let Command::Intercept {
            messages: (_, last),
            link,
            action,
        } = (*command).clone()
        else {
            return false;
        };
        old.why_not(&Command::Intercept {
            messages: (last, last),
            link,
            action,
        })
        .is_none()
    };
    let intercepts = old
        .commands()
        .iter()
        .map(|given| &given.command)
        .filter(waits)
        .cloned();
    let mut refused = Vec::new();
    for fault in schedules.chain(intercepts) {
        refused.extend(room.run.why_not(&fault).map(|_| fault.clone()));
        room.give(fault);
    }
    refused
}

/// Returns the commands for the faults that a node has been given by hand.
fn faults_of(run: &Simulation, node: &NodeView) -> Vec<Command> {
    let member = run.members().get(node.id);
    let set = member
        .map(|member| member.health.manual_faults())
        .unwrap_or_default();
    let faults = [
        (set.slow > Span::ZERO).then_some(NodeFault::Slow(set.slow)),
        (set.drift != ClockDrift::default()).then_some(NodeFault::Drift(set.drift)),
        set.lie.map(|lie| NodeFault::Lie(Some(lie))),
    ];
    let command = |fault| Command::Fault(Target::Node(NodeRef::Port(node.port)), fault);
    faults.into_iter().flatten().map(command).collect()
}

/// Says why another option needs a new run; `None` unless the old run has the same protocol with other options.
fn story_of_option(old: &Simulation, entry: Entry, config: &ProtocolConfig) -> Option<String> {
    old.chosen_protocol().filter(|chosen| *chosen == entry)?;
    let has_changed = |index: &usize| {
        old.choice().option(entry.layer, *index) != config.option(entry.layer, *index)
    };
    let changes = (0..entry.about.options.len()).filter(has_changed);
    let [index] = Vec::from_iter(changes)[..] else {
        return Some("Other options need a new run. Undo returns to the old one.".to_owned());
    };

    let value = config.option_in_words(entry.layer, index);
    Some(format!(
        "“{}” is now {value}. That needs a new run; Undo returns to the old one.",
        entry.guide.labels[index]
    ))
}

/// Says what the protocol has got.
fn story(run: &Simulation, entry: Entry, fit: &Fit) -> String {
    let config = run.choice();
    let links = match fit.wiring {
        _ if config.knows_everybody() => "who all know each other",
        Wiring::Complete | Wiring::Cluster => "who are all linked",
        Wiring::Ring => "in a ring",
        Wiring::Shortcuts(_) => "in a ring with shortcuts",
    };
    let partner = match entry.layer {
        _ if config.about().rides_along => running(config, Layer::Membership)
            .zip(running(config, Layer::Dissemination))
            .map(|(carrier, rider)| {
                format!(
                    " {} carries the books, on {}'s pings.",
                    rider.guide.title, carrier.guide.title
                )
            }),
        Layer::Membership => running(config, Layer::Dissemination)
            .map(|partner| format!(" {} carries the books.", partner.guide.title)),
        Layer::Dissemination => running(config, Layer::Membership)
            .filter(|partner| partner.about.keeps_watch)
            .map(|partner| format!(" They run {} too.", partner.guide.title)),
    };
    format!(
        "A new run with the same people, {links}.{}",
        partner
            .or(fit.remark.map(|remark| format!(" {remark}")))
            .unwrap_or_default()
    )
}
