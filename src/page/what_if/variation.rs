//! The visitor's room with one change. A race of protocols also adapts the round and the links, and says so.

use super::premise::Premise;
use crate::analysis::measures::own::Focus;
use crate::base::time::{SimTime, Span, tenths};
use crate::command::{Command, Moment, Setting};
use crate::experiments::what_if::Plan;
use crate::page::room::fit::{fitted_config, link, protocol_commands, round_for, wired};
use crate::page::room::rehearsal::Rehearsal;
use crate::page::room::rule_numbers::span_in_words;
use crate::protocol::guide::{Entry, Wiring, running};
use crate::protocol::{Layer, ProtocolConfig};
use crate::recording::TimedCommand;
use crate::scenario::file::is_same_thing;
use crate::settings::{GOSSIP, PEERS, TTL};
use crate::simulation::{Simulation, Status};
use crate::topology::Topology;

/// A change to a room. An index is that of one of its commands.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Change {
    /// A setting, or the options of the protocol.
    Set(Command),
    Without(usize),
    Size {
        index: usize,
        count: u32,
    },
    Shape {
        index: usize,
        shape: Topology,
    },
    Protocol(Entry),
}

/// The two rooms of a question.
pub(crate) struct Pair {
    pub plans: [Plan; 2],
    /// From which event on they are measured, as a sentence.
    pub counted: String,
    /// What else differs from the visitor's room, a sentence each.
    pub remarks: Vec<String>,
}

impl Pair {
    pub(crate) fn of(premise: &Premise, change: &Change) -> Self {
        let mut ours = premise.plan.clone();
        let mut counted = premise.remark.clone();
        match *change {
            Change::Protocol(rival) => return race(premise, rival),
            Change::Without(index) if let Some(at) = earlier_start(&ours, index) => {
                ours.since = at;
                counted = format!(
                    "Counted from {}, when the fault could first matter.",
                    tenths(at)
                );
            }
            _ => {}
        }

        let theirs = changed(&ours, change);
        Self {
            plans: [ours, theirs],
            counted,
            remarks: Vec::from_iter(shape_remark(premise, change)),
        }
    }
}

/// Returns the time from which a fault can delay agreement, if the plan begins to count only later. The fault may be over by then, and
/// look cheap.
fn earlier_start(plan: &Plan, fault_index: usize) -> Option<SimTime> {
    let commands = &plan.room.commands;
    let fault_at = commands[fault_index].moment.at;
    let news = commands
        .iter()
        .find(|given| given.moment.at >= fault_at && brings_news(&given.command));
    let start = news.map_or(fault_at, |news| news.moment.at);
    (matches!(plan.focus, Focus::Agreement | Focus::Guesses) && start < plan.since).then_some(start)
}

fn brings_news(command: &Command) -> bool {
    command.adds_nodes()
        || matches!(
            command,
            Command::Book { .. }
                | Command::Delete(_)
                | Command::Send { .. }
                | Command::Request { .. }
        )
}

/// Says that a shape does not last, if the nodes add links of their own.
fn shape_remark(premise: &Premise, change: &Change) -> Option<String> {
    (matches!(change, Change::Shape { .. }) && adds_links(&premise.room)).then(|| {
        "The shape is only the start: these nodes find more peers as they gossip.".to_owned()
    })
}

/// Returns whether the nodes add links of their own.
fn adds_links(room: &Simulation) -> bool {
    let membership = room.choice().about_membership();
    membership.learns_peers && room.settings()[PEERS] > 0
        || membership.keeps_watch
        || membership.has_partial_views()
}

/// Returns a plan with a change other than that of the protocol.
fn changed(plan: &Plan, change: &Change) -> Plan {
    let mut plan = plan.clone();
    let commands = &mut plan.room.commands;
    match *change {
        Change::Set(ref command) => set(commands, command.clone()),
        Change::Without(index) => drop(commands.remove(index)),
        Change::Size { index, count } => {
            if let Command::NewMany { count: own, .. } = &mut commands[index].command {
                *own = count;
            }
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
        }
        Change::Protocol(_) => {}
    }
    plan
}

/// Puts a setting in the place of the room's last one, or else before the first node.
fn set(commands: &mut Vec<TimedCommand>, command: Command) {
    if let Some(own) = commands
        .iter_mut()
        .rfind(|given| is_same_thing(&given.command, &command))
    {
        own.command = command;
        return;
    }
    // The protocols stay first: they tell what the room was fitted to.
    let is_protocol = |given: &&TimedCommand| {
        matches!(given.command, Command::Protocol(_)) && given.moment.at == Moment::START.at
    };
    let index = commands.iter().take_while(is_protocol).count();
    commands.insert(
        index,
        TimedCommand {
            moment: Moment::START,
            command,
        },
    );
}

/// Returns whether all commands that a room accepts are also accepted after a change.
pub(super) fn is_possible(plan: &Plan, change: &Change) -> bool {
    let refusals = |plan: &Plan| {
        let mut room = Simulation::new(plan.room.seed);
        let commands = plan.room.commands.iter();
        commands
            .filter(|given| room.apply(&given.command).is_err())
            .count()
    };
    match refusals(&changed(plan, change)) {
        0 => true,
        count => count <= refusals(plan),
    }
}

fn race(premise: &Premise, rival: Entry) -> Pair {
    let room = &premise.room;
    let own = room.choice();
    let fit = (rival.guide.fit)(room.members().len());
    let config = rival_config(own, rival, room.members().len());
    let mut remarks = Vec::new();

    let mut ours = premise.plan.clone();
    let round = common_round(room, &config, fit.round);
    let set_round = Command::Set(Setting::Number(GOSSIP, round.map_or(0, Span::as_micros)));
    if round.is_some() && round != room.settings().gossip() {
        set(&mut ours.room.commands, set_round.clone());
    }
    remarks.extend(round.map(|round| format!("Both have rounds of {}.", span_in_words(round))));

    let mut theirs = ours.clone();
    let commands = &mut theirs.room.commands;
    commands.retain(|given| !matches!(given.command, Command::Protocol(_)));
    let protocols = protocol_commands(rival, config).into_iter();
    commands.splice(
        0..0,
        protocols.map(|command| TimedCommand {
            moment: Moment::START,
            command,
        }),
    );
    // Otherwise a protocol would bring its own round.
    set(commands, set_round);

    let title = rival.guide.title;
    let is_dense = matches!(fit.wiring, Wiring::Complete | Wiring::Cluster);
    let needs_links = !config.knows_everybody()
        && (own.knows_everybody() || is_dense && !own.about_membership().keeps_watch);
    let rehearsal = rehearse(&mut theirs, needs_links.then_some(fit.wiring));
    if config.knows_everybody() && !own.knows_everybody() {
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
        set(
            &mut theirs.room.commands,
            Command::Set(Setting::Number(TTL, ttl.into())),
        );
        remarks.push(format!("It has TTL {ttl}, which reaches everyone."));
    }
    remarks.extend(partner_remark(own, &config, rival));
    Pair {
        plans: [ours, theirs],
        counted: premise.remark.clone(),
        remarks,
    }
}

/// Returns the rival with the options that suit the room. It keeps the room's partner, unless it needs another.
fn rival_config(own: &ProtocolConfig, rival: Entry, node_count: usize) -> ProtocolConfig {
    let fitted = fitted_config(rival, node_count);
    let membership = own.about_membership();
    let has_real_membership = membership.keeps_watch || membership.has_partial_views();
    match rival.layer {
        Layer::Dissemination if rival.about.rides_along && !membership.keeps_watch => fitted,
        Layer::Dissemination
            if has_real_membership || !own.knows_everybody() && !fitted.knows_everybody() =>
        {
            fitted.over_that_of(own)
        }
        Layer::Membership if !own.about().rides_along => own.over_that_of(&fitted),
        _ => fitted,
    }
}

/// Returns the room's round, or a longer one if either protocol needs that.
fn common_round(room: &Simulation, rival: &ProtocolConfig, usual: Span) -> Option<Span> {
    let guides = |config| {
        [Layer::Dissemination, Layer::Membership]
            .map(|layer| running(config, layer))
            .into_iter()
            .flatten()
            .map(|entry| entry.guide)
    };
    let needs_rounds = guides(rival).any(|guide| guide.needs_rounds);
    let round = room.settings().gossip().or(needs_rounds.then_some(usual))?;

    let latency = room.links_by_hand().latency();
    let is_hasty = |config| {
        let mut patiences = guides(config).filter_map(|guide| guide.patience);
        patiences.any(|patience| {
            patience(config, round).as_micros() < 2 * latency.usual_most().as_micros()
        })
    };
    Some(if is_hasty(rival) || is_hasty(room.choice()) {
        round.max(round_for(latency))
    } else {
        round
    })
}

/// Gives a plan's commands without the time between them. With a `wiring`, the plan gets the links that its newcomers need.
fn rehearse(plan: &mut Plan, wiring: Option<Wiring>) -> Rehearsal {
    let mut room = Rehearsal::of(&Simulation::new(plan.room.seed));
    let mut linked: Vec<u16> = Vec::new();
    let is_birth = |given: &TimedCommand| {
        matches!(given.command, Command::New { .. } | Command::NewMany { .. })
    };
    let mut rest = std::mem::take(&mut plan.room.commands)
        .into_iter()
        .peekable();

    while let Some(given) = rest.next() {
        room.give(given.command.clone());
        let moment = given.moment;
        let ends_births = is_birth(&given)
            && rest
                .peek()
                .is_none_or(|next| !is_birth(next) || next.moment.at > moment.at);
        plan.room.commands.push(given);
        let Some(wiring) = wiring.filter(|_| ends_births) else {
            continue;
        };

        let living = room.run.ids_where(|it| it.status != Status::Dead);
        let ports = Vec::from_iter(living.iter().filter_map(|id| id.port()));
        let mut links = wired(wiring, &ports);
        links.retain(|(a, b)| !linked.contains(a) || !linked.contains(b));
        room.given.clear();
        link(&mut room, &ports, &links);
        let commands = room.given.iter().cloned();
        plan.room
            .commands
            .extend(commands.map(|command| TimedCommand { moment, command }));
        linked = ports;
    }
    room
}

/// Names the rival's partner on the other layer, if it is a new one that sends messages of its own.
fn partner_remark(own: &ProtocolConfig, config: &ProtocolConfig, rival: Entry) -> Option<String> {
    let (layer, role) = match rival.layer {
        Layer::Dissemination => (Layer::Membership, "runs over"),
        Layer::Membership => (Layer::Dissemination, "leaves the books to"),
    };
    let partner = running(config, layer).filter(|partner| !partner.is_in(own))?;
    (layer == Layer::Dissemination || partner.about.keeps_watch)
        .then(|| format!("{} {role} {}.", rival.guide.title, partner.guide.title))
}
