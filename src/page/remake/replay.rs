//! The timetable of a room with one change. Another protocol also gets the round and the links that it needs, and says so.

use std::rc::Rc;

use super::at_start;
use super::begin_again::{fitted_config, link, protocol_commands, round_for, wired};
use super::calm_copy::{Kept, calm_copy};
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Moment, Nemesis, Scope, Setting, Statement, parse, statements};
use crate::network::topology::Topology;
use crate::network::{LinkSetting, Loss};
use crate::page::room::rehearsal::Rehearsal;
use crate::page::rules::rule_numbers::span_in_words;
use crate::protocol::guide::{Entry, Wiring, entries, impatient, running};
use crate::protocol::settings::{GOSSIP, PEERS, REPICK, TTL};
use crate::protocol::{Layer, ProtocolConfig};
use crate::runs::scenario::is_same_thing;
use crate::runs::trial::Timetable;
use crate::simulation::recording::TimedCommand;
use crate::simulation::{Simulation, Status};

/// A change to a room. An index is that of one of its commands.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Change {
    /// A setting, or the options of the protocol, in place of the room's last.
    Set(Command),
    /// Further commands, each with its time unless it is for the beginning. A setting among the latter holds throughout.
    Add(Vec<(Option<SimTime>, Command)>),
    /// A fault is left out, together with its repair.
    Without(usize),
    Size {
        index: usize,
        count: u32,
    },
    /// A new room of so many nodes takes the place of one that no single command has made.
    Crowd(usize),
    Shape {
        index: usize,
        shape: Topology,
    },
    Protocol(Entry),
    /// Another run takes the place of the whole.
    Run(Rc<Timetable>),
}

impl Change {
    /// Reads typed commands, separated by `;`. Options of the room's protocols may stand alone, and leave the others as they are.
    pub(crate) fn typed(lines: &str, ours: &ProtocolConfig) -> Result<Self, String> {
        let mut added = Vec::new();
        let mut config = *ours;
        for piece in statements(lines) {
            let as_options =
                |error| parse(&format!("protocol {config} {}", piece.text)).map_err(|_| error);
            let Some(parsed) = parse(piece.text)
                .or_else(as_options)
                .map_err(|error| error.to_string())?
            else {
                continue;
            };
            let Statement::Do(command) = parsed.line.statement else {
                return Err(
                    "only settings and commands that change the room can be tried; try loss 30%"
                        .to_owned(),
                );
            };
            if let Command::Protocol(changed) = &command {
                config = changed.after(&config);
            }
            added.push((parsed.line.at.map(|moment| moment.at), command));
        }
        if added.is_empty() {
            return Err("type a setting or a command, like loss 30%".to_owned());
        }
        Ok(Self::Add(added))
    }

    /// Returns it as the command bar shows it, if it is made of commands.
    pub(crate) fn line(&self) -> Option<String> {
        match self {
            Self::Set(command) => Some(command.to_string()),
            Self::Add(added) => {
                let line = |(at, command): &(Option<SimTime>, Command)| {
                    at.map_or(command.to_string(), |at| format!("at {at} {command}"))
                };
                Some(Vec::from_iter(added.iter().map(line)).join("; "))
            }
            Self::Shape { shape, .. } => Some(Command::Set(Setting::Topology(*shape)).to_string()),
            Self::Without(_)
            | Self::Size { .. }
            | Self::Crowd(_)
            | Self::Protocol(_)
            | Self::Run(_) => None,
        }
    }
}

/// A room after a change.
pub(crate) struct Replay {
    pub timetable: Timetable,
    /// What else differs from the old room, a sentence each.
    pub remarks: Vec<String>,
    /// The commands that it could not keep.
    pub left_out: Vec<Command>,
    /// The time of the repair that has gone with a fault.
    pub repaired_at: Option<SimTime>,
}

impl Replay {
    /// `room` is the old room after all its commands.
    pub(crate) fn of(old: &Timetable, room: &Simulation, change: &Change) -> Self {
        let mut replay = Self {
            timetable: old.clone(),
            remarks: Vec::new(),
            left_out: Vec::new(),
            repaired_at: None,
        };

        let commands = &mut replay.timetable.commands;
        match *change {
            Change::Set(ref command) => set(commands, command.clone(), SimTime::ZERO),
            Change::Add(ref added) => replay.left_out = add(commands, added, room.choice()),
            Change::Without(index) => replay.repaired_at = leave_out(&mut replay.timetable, index),
            Change::Size { index, count } => {
                if let Command::NewMany { count: size, .. } = &mut commands[index].command {
                    *size = count;
                }
            }
            Change::Crowd(count) => {
                let repick = room
                    .settings()
                    .repick()
                    .map(|every| Command::set(REPICK, every.as_micros()));
                replay.left_out.extend(repick);
                *commands = calm_copy(old, room, count, Kept::Network)
                    .0
                    .recording()
                    .commands;
            }
            Change::Shape { index, shape } => {
                let moment = commands[index].moment;
                commands.insert(
                    index,
                    TimedCommand {
                        moment,
                        command: Command::Set(Setting::Topology(shape)),
                    },
                );
                let remark =
                    "The shape is only the start: these nodes find more peers as they gossip.";
                replay
                    .remarks
                    .extend(adds_links(room).then(|| remark.to_owned()));
            }
            Change::Protocol(rival) => replay.remarks = switch(&mut replay.timetable, room, rival),
            Change::Run(ref other) => {
                return Self {
                    timetable: Timetable::clone(other),
                    ..replay
                };
            }
        }
        let unknown = replay.timetable.drop_unknown_messages();
        replay
            .left_out
            .extend(unknown.into_iter().map(|given| given.command));
        replay
    }
}

/// Returns whether the nodes add links of their own.
fn adds_links(room: &Simulation) -> bool {
    let membership = room.choice().about_membership();
    membership.learns_peers && room.settings()[PEERS] > 0
        || membership.keeps_watch
        || membership.has_partial_views()
}

/// Puts a setting in the place of the room's last one. If that would not hold from `since` on, it is added then.
fn set(commands: &mut Vec<TimedCommand>, command: Command, since: SimTime) {
    let last = commands
        .iter_mut()
        .rfind(|given| is_same_thing(&given.command, &command));
    match last {
        Some(given) if given.moment.at >= since => given.command = command,
        _ if since == SimTime::ZERO => commands.insert(0, at_start(command)),
        _ => insert(commands, since, command),
    }
}

/// Adds a command after all others of an instant.
fn insert(commands: &mut Vec<TimedCommand>, at: SimTime, command: Command) {
    let index = commands.partition_point(|given| given.moment.at <= at);
    commands.insert(
        index,
        TimedCommand {
            moment: Moment::end_of(at),
            command,
        },
    );
}

/// Adds commands to a room that runs these protocols. Returns the later settings that would have overridden one, which it has removed.
///
/// A `protocol` without `over` keeps their membership, on which the links may depend.
fn add(
    commands: &mut Vec<TimedCommand>,
    added: &[(Option<SimTime>, Command)],
    kept: &ProtocolConfig,
) -> Vec<Command> {
    let completed = |command: &Command| match command {
        Command::Protocol(config) => Command::Protocol(config.after(kept)),
        command => command.clone(),
    };
    let is_birth = |given: &TimedCommand| {
        matches!(given.command, Command::New { .. } | Command::NewMany { .. })
    };

    let mut overriding = Vec::new();
    for (_, command) in added.iter().filter(|(at, _)| at.is_none()) {
        let command = completed(command);
        let set_up = commands.partition_point(|given| given.moment.at == SimTime::ZERO);
        let first_birth = commands[..set_up].iter().position(is_birth);
        let index = match command {
            _ if command.is_for_newcomers() => first_birth.unwrap_or(set_up),
            Command::Set(_) | Command::Links(_, Scope::Everywhere) | Command::Protocol(_) => {
                commands[..set_up]
                    .iter()
                    .position(|given| sends_news(&given.command))
                    .unwrap_or(set_up)
            }
            _ => set_up,
        };

        let later = commands.extract_if(index.., |later| is_same_thing(&later.command, &command));
        overriding.extend(later.map(|later| later.command));
        let moment = commands[..index]
            .last()
            .map_or(Moment::START, |before| before.moment);
        commands.insert(index, TimedCommand { moment, command });
    }
    for (at, command) in added {
        if let Some(at) = at {
            insert(commands, *at, completed(command));
        }
    }
    overriding
}

fn sends_news(command: &Command) -> bool {
    matches!(
        command,
        Command::Book { .. }
            | Command::Delete(_)
            | Command::Gossip(..)
            | Command::Send { .. }
            | Command::Request { .. }
    )
}

/// Removes the fault at an index, and the commands that only repair it. Returns the time of the first of those.
fn leave_out(timetable: &mut Timetable, index: usize) -> Option<SimTime> {
    let mut with = Simulation::new(timetable.seed);
    for given in &timetable.commands[..index] {
        // The real run would refuse it too.
        let _ = with.apply(&given.command);
    }
    let mut without = with.clone();
    let fault = timetable.commands.remove(index).command;
    let is_schedule = with.apply(&fault).is_ok() && matches!(fault, Command::Nemesis(_));
    let schedule = with
        .schedules()
        .all()
        .last()
        .map(|it| it.number)
        .filter(|_| is_schedule);

    let mut repaired_at = None;
    let later = timetable.commands.split_off(index);
    for mut given in later {
        let is_repair = match given.command {
            Command::Nemesis(Nemesis::Calm(Some(number))) => Some(number) == schedule,
            ref command => {
                ends_setting(command, &fault) && repaired_at.is_none()
                    || is_needless(command, &without) && !is_needless(command, &with)
            }
        };
        let _ = with.apply(&given.command);
        if is_repair {
            repaired_at.get_or_insert(given.moment.at);
            continue;
        }
        if let Command::Nemesis(Nemesis::Calm(Some(number))) = &mut given.command {
            *number -= u32::from(schedule.is_some_and(|schedule| schedule < *number));
        }
        let _ = without.apply(&given.command);
        timetable.commands.push(given);
    }
    repaired_at
}

/// Returns whether a command is a repair for which a room has no fault.
fn is_needless(command: &Command, room: &Simulation) -> bool {
    match command {
        Command::Heal(None) => room.network().links.cuts.is_empty(),
        Command::Nemesis(Nemesis::Calm(_)) => room.schedules().all().is_empty(),
        Command::Restart { .. } | Command::Thaw(_) | Command::Release(_) | Command::Heal(_) => {
            room.why_not(command).is_some()
        }
        _ => false,
    }
}

/// Returns whether a setting of links is the end of a fault.
pub(crate) fn is_normal(setting: &LinkSetting) -> bool {
    setting.is_default() || *setting == LinkSetting::Loss(Some(Loss::NONE))
}

/// Returns whether a command sets what a fault has set back to normal.
fn ends_setting(command: &Command, fault: &Command) -> bool {
    match (command, fault) {
        (Command::Links(setting, scope), Command::Links(faulty, of_fault)) => {
            scope == of_fault && setting.verb() == faulty.verb() && is_normal(setting)
        }
        (Command::Fault(target, state), Command::Fault(of_fault, faulty)) => {
            target == of_fault
                && std::mem::discriminant(state) == std::mem::discriminant(faulty)
                && state.is_none()
        }
        _ => false,
    }
}

/// Returns the commands that a room would refuse after a change, but accepts without it, each with the reason.
pub(crate) fn new_refusals(
    old: &Timetable,
    room: &Simulation,
    change: &Change,
) -> Vec<(TimedCommand, String)> {
    let refusals = |timetable: &Timetable| {
        let mut room = Simulation::new(timetable.seed);
        // No message is in flight without time.
        let commands = timetable
            .commands
            .iter()
            .filter(|given| !matches!(given.command, Command::Message { .. }));
        Vec::from_iter(
            commands.filter_map(|given| Some((given.clone(), room.apply(&given.command).err()?))),
        )
    };
    let mut new = refusals(&Replay::of(old, room, change).timetable);
    if !new.is_empty() {
        let old = refusals(old);
        new.retain(|refusal| !old.contains(refusal));
    }
    new
}

/// Returns why typed commands cannot be added to a room. That they make a later command impossible is no reason.
pub(crate) fn why_not_typed(old: &Timetable, room: &Simulation, change: &Change) -> Option<String> {
    let Change::Add(added) = change else {
        return None;
    };
    let has_shape = old
        .commands
        .iter()
        .map(|given| &given.command)
        .chain(added.iter().map(|(_, command)| command))
        .any(|command| matches!(command, Command::NewMany { join: None, .. }));
    if !has_shape && added.iter().any(|(_, command)| command.is_for_newcomers()) {
        return Some(
            "a topology links only the nodes of new COUNT; in this room, try link or unlink"
                .to_owned(),
        );
    }
    if added
        .iter()
        .any(|(_, command)| matches!(command, Command::Message { .. }))
    {
        return Some("a changed run numbers its messages anew; count on a link, like message 3 of ada -> grace drop".to_owned());
    }

    let is_typed = |refused: &TimedCommand| {
        let mut then = added
            .iter()
            .filter(|(at, _)| at.unwrap_or_default() == refused.moment.at);
        then.any(|(_, command)| {
            *command == refused.command || is_same_thing(command, &refused.command)
        })
    };
    let (refused, why) = new_refusals(old, room, change)
        .into_iter()
        .find(|(given, _)| is_typed(given))?;
    Some(format!("at {}, {why}", refused.moment.at))
}

/// Returns the time at which a room chooses its protocols for the last time.
fn last_switch(timetable: &Timetable) -> SimTime {
    let last = timetable
        .commands
        .iter()
        .rfind(|given| matches!(given.command, Command::Protocol(_)));
    last.map_or(SimTime::ZERO, |given| given.moment.at)
}

/// Returns the round that a room and a rival share in a race.
fn round_of_race(room: &Simulation, rival: Entry) -> Option<Span> {
    let count = room.members().len();
    common_round(
        room,
        &rival_config(room.choice(), rival, count),
        (rival.guide.fit)(count).round,
    )
}

/// Returns a room with the round that it needs to race a rival, unless it has that.
pub(crate) fn with_round_of_race(
    old: &Timetable,
    room: &Simulation,
    rival: Entry,
) -> Option<(Timetable, Span)> {
    let round =
        round_of_race(room, rival).filter(|round| Some(*round) != room.settings().gossip())?;
    let mut timetable = old.clone();
    set(
        &mut timetable.commands,
        Command::set_gossip(round),
        last_switch(old),
    );
    Some((timetable, round))
}

/// Puts a rival in the place of the protocol that a room has chosen last, from the same time on. Returns what else it has changed.
fn switch(timetable: &mut Timetable, room: &Simulation, rival: Entry) -> Vec<String> {
    let ours = room.choice();
    let fit = (rival.guide.fit)(room.members().len());
    let config = rival_config(ours, rival, room.members().len());
    let round = round_of_race(room, rival);
    let mut remarks =
        Vec::from_iter(round.map(|round| format!("Both have rounds of {}.", span_in_words(round))));

    let since = last_switch(timetable);
    let commands = &mut timetable.commands;
    let is_replaced = |given: &TimedCommand| match given.command {
        Command::Protocol(_) => given.moment.at == since,
        Command::Set(Setting::Chosen(_)) => true,
        _ => false,
    };
    // At the beginning it comes first, so that the nodes never run another.
    let first = commands
        .iter()
        .position(|given| given.moment.at == since && is_replaced(given));
    let moment = first
        .filter(|_| since > SimTime::ZERO)
        .map_or(Moment::START, |index| commands[index].moment);
    let index = commands[..first.filter(|_| since > SimTime::ZERO).unwrap_or(0)]
        .iter()
        .filter(|given| !is_replaced(given))
        .count();
    commands.retain(|given| !is_replaced(given));
    let protocols = protocol_commands(rival, config).into_iter();
    commands.splice(
        index..index,
        protocols.map(|command| TimedCommand { moment, command }),
    );
    // Otherwise a protocol would bring its own round.
    set(
        commands,
        Command::set(GOSSIP, round.map_or(0, Span::as_micros)),
        since,
    );

    let title = rival.guide.title;
    let is_dense = matches!(fit.wiring, Wiring::Complete | Wiring::Cluster);
    let needs_links = !config.knows_everybody()
        && (ours.knows_everybody() || is_dense && !ours.about_membership().keeps_watch);
    let rehearsal = rehearse(timetable, since, needs_links.then_some(fit.wiring));
    if config.knows_everybody() && !ours.knows_everybody() {
        remarks.push(format!("With {title}, everyone knows everyone."));
    } else if needs_links {
        let links = if is_dense {
            "links between all"
        } else {
            "a ring of links with a few shortcuts"
        };
        let links = if fit.wiring == Wiring::Ring {
            "a ring of links"
        } else {
            links
        };
        remarks.push(if adds_links(&rehearsal.run) && !is_dense {
            format!("{title} begins with {links}, and finds more peers.")
        } else {
            format!("{title} gets {links}.")
        });
    }
    if let Some(ttl) = rehearsal.lacking_ttl().filter(|_| rival.about.floods) {
        set(&mut timetable.commands, Command::set(TTL, ttl), since);
        remarks.push(format!("It has TTL {ttl}, which reaches everyone."));
    }
    remarks.extend(partner_remark(ours, &config, rival));
    remarks
}

/// Returns the rival with the options that suit the room. It keeps the room's partner, unless it needs another.
fn rival_config(ours: &ProtocolConfig, rival: Entry, node_count: usize) -> ProtocolConfig {
    let fitted = fitted_config(rival, node_count);
    let membership = ours.about_membership();
    let has_real_membership = membership.is_about_members();
    match rival.layer {
        Layer::Dissemination if rival.about.rides_along && !membership.keeps_watch => fitted,
        Layer::Dissemination
            if has_real_membership || !ours.knows_everybody() && !fitted.knows_everybody() =>
        {
            fitted.over_that_of(ours)
        }
        Layer::Membership if !ours.about().rides_along => ours.over_that_of(&fitted),
        _ => fitted,
    }
}

/// Returns the room's round, or a longer one if either protocol needs that.
fn common_round(room: &Simulation, rival: &ProtocolConfig, usual: Span) -> Option<Span> {
    let needs_rounds = entries().any(|entry| entry.is_in(rival) && entry.guide.needs_rounds);
    let round = room.settings().gossip().or(needs_rounds.then_some(usual))?;

    let latency = room.links_by_hand().latency();
    let is_hasty = |config| impatient(config, round, latency.usual_most()).is_some();
    Some(if is_hasty(rival) || is_hasty(room.choice()) {
        round.max(round_for(latency))
    } else {
        round
    })
}

/// Gives a room's commands without the time between them. With a `wiring`, it gets the links that its nodes need from `since` on.
fn rehearse(timetable: &mut Timetable, since: SimTime, wiring: Option<Wiring>) -> Rehearsal {
    let mut room = Rehearsal::of(&Simulation::new(timetable.seed));
    let mut linked: Vec<u16> = Vec::new();
    let needs_links = |given: &TimedCommand| {
        given.moment.at >= since
            && matches!(
                given.command,
                Command::New { .. } | Command::NewMany { .. } | Command::Protocol(_)
            )
    };
    let mut rest = std::mem::take(&mut timetable.commands)
        .into_iter()
        .peekable();

    while let Some(given) = rest.next() {
        room.give(given.command.clone());
        let moment = given.moment;
        let is_last_of_them = needs_links(&given)
            && rest
                .peek()
                .is_none_or(|next| !needs_links(next) || next.moment.at > moment.at);
        timetable.commands.push(given);
        let Some(wiring) = wiring.filter(|_| is_last_of_them) else {
            continue;
        };

        let living = room.run.ids_where(|it| it.status != Status::Dead);
        let ports = Vec::from_iter(living.iter().filter_map(|id| id.port()));
        let mut links = wired(wiring, &ports);
        links.retain(|(a, b)| !linked.contains(a) || !linked.contains(b));
        room.given.clear();
        link(&mut room, &ports, &links);
        let commands = room.given.iter().cloned();
        timetable
            .commands
            .extend(commands.map(|command| TimedCommand { moment, command }));
        linked = ports;
    }
    room
}

/// Names the rival's partner on the other layer, if it is a new one that sends messages of its own.
fn partner_remark(ours: &ProtocolConfig, config: &ProtocolConfig, rival: Entry) -> Option<String> {
    let (layer, role) = match rival.layer {
        Layer::Dissemination => (Layer::Membership, "runs over"),
        Layer::Membership => (Layer::Dissemination, "leaves the books to"),
    };
    let partner = running(config, layer).filter(|partner| !partner.is_in(ours))?;
    (layer == Layer::Dissemination || partner.about.keeps_watch)
        .then(|| format!("{} {role} {}.", rival.guide.title, partner.guide.title))
}
