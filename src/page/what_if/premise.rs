//! What is measured in the visitor's room, and from which event on. A room that has no such event gets one.

use crate::analysis::measures::own::Focus;
use crate::analysis::snapshot::Snapshotter;
use crate::base::english::capital;
use crate::base::text::printable;
use crate::base::time::{SimTime, Span, tenths};
use crate::command::{Command, Nemesis, NodeRef, Scope, Target};
use crate::experiments::what_if::Plan;
use crate::message::NodeId;
use crate::network::LinkSetting;
use crate::page::remake::replay::is_normal;
use crate::page::room::favourite;
use crate::protocol::guide::{Entry, Purpose, running};
use crate::protocol::{Layer, Question};
use crate::runs::trial::{ROUNDS_MAX, Timetable};
use crate::simulation::recording::{Recording, TimedCommand};
use crate::simulation::{Simulation, Status};

/// The visitor's room as an experiment.
pub(crate) struct Premise {
    pub plan: Plan,
    /// The room after all its commands, planned ones too.
    pub room: Simulation,
    /// The protocol whose rules it is about.
    pub entry: Option<Entry>,
    /// What is measured, as a sentence.
    pub remark: String,
}

impl Premise {
    /// `followed` is the owner of the book that the visitor has chosen to follow. Returns `None` unless two nodes are running.
    pub(crate) fn of(
        recording: Recording,
        live: &Simulation,
        entry: Option<Entry>,
        followed: Option<NodeId>,
    ) -> Option<Self> {
        let room = after_all(&recording, live);
        let entry =
            entry.filter(|entry| entry.is_in(room.choice()) && !entry.guide.rules.is_empty());
        let entry = entry.or_else(|| running(room.choice(), Layer::Dissemination));
        let timetable = Timetable::of(recording, live);
        let (focus, since) = event_of_room(&timetable, &room, entry, followed)?;

        let mut premise = Self {
            plan: Plan {
                room: timetable,
                focus,
                since,
                added: None,
                is_brief: false,
                rounds_max: ROUNDS_MAX,
            },
            remark: since
                .map(|at| counted_from(&room, focus, at))
                .unwrap_or_default(),
            room,
            entry,
        };
        if since.is_none() {
            (premise.plan, premise.remark) = premise.with_added_event(None, &[])?;
        }
        Some(premise)
    }

    /// Returns whether the visitor has given the room a fault or a loss.
    pub(super) fn has_fault(&self) -> bool {
        let is_loss = |command: &Command| matches!(command, Command::Links(setting @ LinkSetting::Loss(_), _) if !is_normal(setting));
        self.plan
            .room
            .commands
            .iter()
            .any(|given| is_fault(&given.command) || is_loss(&given.command))
    }

    /// Returns whether a command is the room's own event: the pick or the crash that is measured.
    pub(super) fn is_event(&self, given: &TimedCommand) -> bool {
        let (node, target) = match (self.plan.focus, &given.command) {
            (Focus::Book(owner), Command::Book { target, .. }) => (owner, target),
            (Focus::Crash(victim), Command::Kill(target) | Command::Freeze(target)) => {
                (victim, target)
            }
            _ => return false,
        };
        Some(given.moment.at) == self.plan.since
            && matches!(target, Target::Node(named) if self.room.meant(named) == Some(node))
    }

    /// Returns whether the room's own event tells how another room is.
    pub(super) fn has_event_in(&self, other: &Timetable) -> bool {
        let event = other.commands.iter().find(|given| self.is_event(given));
        event.is_some_and(|event| {
            is_still_telling(&other.commands, event.moment.at, self.room.round())
        })
    }

    /// Returns a plan with a new book or a crash at a time, or else once the room has settled, and a sentence that says so. Its node is
    /// running in the `others` too; `None` if there is no such node.
    pub(super) fn with_added_event(
        &self,
        at: Option<SimTime>,
        others: &[Simulation],
    ) -> Option<(Plan, String)> {
        let room = &self.room;
        let (Focus::Book(usual) | Focus::Crash(usual)) = self.plan.focus else {
            return None;
        };
        let is_crash = matches!(self.plan.focus, Focus::Crash(_));
        let is_running = |id: &NodeId| {
            let mut rooms = others.iter().chain([room]);
            rooms.all(|it| {
                it.status_of(*id) == Some(Status::Up)
                    && !(is_crash && it.has_failed(*id))
                    && it.directory().label(*id) == room.directory().label(*id)
            })
        };
        // A later book of its own, or a later crash, would spoil the measurement.
        let is_busy = |id: &NodeId| {
            self.plan.room.commands.iter().any(|given| {
                let is_later = at.is_some_and(|at| given.moment.at >= at)
                    && !matches!(given.command, Command::Partition(_));
                is_later
                    && given
                        .command
                        .nodes()
                        .iter()
                        .any(|node| room.meant(node) == Some(*id))
            })
        };
        let candidates = [usual]
            .into_iter()
            .chain(room.ids_where(|it| it.status == Status::Up));
        let node = candidates.filter(is_running).min_by_key(is_busy)?;

        let (focus, command, deed) = if is_crash {
            let kill = Command::Kill(Target::Node(NodeRef::Port(node.port()?)));
            (Focus::Crash(node), kill, "crashes")
        } else {
            let snapshot = Snapshotter::default().snapshot(room);
            let pick = favourite::command(room, &snapshot, node)?;
            (Focus::Book(node), pick, "picks a new book")
        };
        let when = at.map_or("once they have settled".to_owned(), |at| {
            format!("when the fault begins at {}", tenths(at))
        });
        let plan = Plan {
            room: self.plan.room.clone(),
            focus,
            since: at,
            added: Some(command),
            is_brief: false,
            rounds_max: ROUNDS_MAX,
        };
        Some((
            plan,
            format!(
                "To have something to measure, {} {deed} in both rooms, {when}.",
                name_of(room, node)
            ),
        ))
    }
}

/// Returns a run after the commands that it still has to give, without the time between them.
pub(crate) fn after_all(recording: &Recording, live: &Simulation) -> Simulation {
    let mut room = live.clone();
    for given in recording
        .commands
        .iter()
        .skip(live.commands().len())
        .filter(|given| given.moment.at >= live.now())
    {
        // The real run would refuse it too.
        let _ = room.apply(&given.command);
    }
    room
}

/// Returns the time at which a node fails for good. One that is killed while it is frozen or cut off has failed before.
pub(super) fn lasting_failure(timetable: &Timetable, node: NodeId) -> Option<SimTime> {
    let mut room = Simulation::new(timetable.seed);
    let mut failed_at = None;
    for given in &timetable.commands {
        let had_failed = room.has_failed(node);
        // The real run would refuse it too.
        let _ = room.apply(&given.command);
        if !had_failed && room.has_failed(node) {
            failed_at = Some(given.moment.at);
        }
    }
    failed_at.filter(|_| room.has_failed(node))
}

/// Returns what the room is about, and the time of its event if it has one.
fn event_of_room(
    timetable: &Timetable,
    room: &Simulation,
    entry: Option<Entry>,
    followed: Option<NodeId>,
) -> Option<(Focus, Option<SimTime>)> {
    let [first, second, ..] = room.ids_where(|it| it.status == Status::Up)[..] else {
        return None;
    };
    let commands = &timetable.commands;
    let purpose = entry.map(|entry| entry.guide.purpose);
    let last_change = commands.last().map(|given| given.moment.at);
    let latest = |node_of: &dyn Fn(&Command) -> Option<NodeId>| {
        let events = commands.iter().rev();
        let (node, at) = events
            .filter_map(|given| Some((node_of(&given.command)?, given.moment.at)))
            .next()?;
        is_still_telling(commands, at, room.round()).then_some((node, at))
    };

    if purpose == Some(Purpose::Detect) || room.script_question() == Some(Question::Members) {
        let crash = latest(&|command| match command {
            Command::Kill(Target::Node(node)) | Command::Freeze(Target::Node(node)) => {
                room.meant(node).filter(|id| {
                    room.status_of(*id)
                        .is_some_and(|status| status != Status::Up)
                })
            }
            _ => None,
        });
        let crash = crash.filter(|(node, at)| lasting_failure(timetable, *node) == Some(*at));
        if let Some(at) = repaired_fault(commands, room)
            .filter(|_| crash.is_none() && purpose == Some(Purpose::Detect))
        {
            return Some((Focus::Trust, Some(at)));
        }
        // The first node is often the introducer.
        return Some(crash.map_or((Focus::Crash(second), None), |(node, at)| {
            (Focus::Crash(node), Some(at))
        }));
    }
    if purpose == Some(Purpose::Connect) {
        return Some((Focus::Peers, last_change));
    }
    if room.news_question() == Question::Average {
        return Some((Focus::Guesses, last_change));
    }
    if !room.tells_favourites() || room.news_question() != Question::Books {
        return Some((Focus::Agreement, last_change));
    }

    let book = latest(&|command| match command {
        Command::Book {
            target: Target::Node(node),
            ..
        } => room
            .meant(node)
            .filter(|id| followed.is_none_or(|followed| followed == *id)),
        _ => None,
    });
    let has_something_to_repair = commands
        .last()
        .is_some_and(|given| given.moment.at == SimTime::ZERO || given.command.starts_afresh());
    Some(match book {
        Some((owner, at)) => (Focus::Book(owner), Some(at)),
        None if purpose == Some(Purpose::Repair) && has_something_to_repair => {
            (Focus::Agreement, last_change)
        }
        None => {
            let owner = followed.filter(|id| room.status_of(*id) == Some(Status::Up));
            (Focus::Book(owner.unwrap_or(first)), None)
        }
    })
}

/// Returns the time of the latest pause or cut, if the room's last command has ended all of them.
fn repaired_fault(commands: &[TimedCommand], room: &Simulation) -> Option<SimTime> {
    let is_repair = matches!(
        commands.last()?.command,
        Command::Heal(_) | Command::Thaw(_)
    );
    let is_whole = room.network().links.cuts.is_empty()
        && room.ids_where(|it| it.status == Status::Frozen).is_empty();
    let fault = commands.iter().rfind(|given| is_fault(&given.command))?;
    (is_repair && is_whole && is_still_telling(commands, fault.moment.at, room.round()))
        .then_some(fault.moment.at)
}

/// Returns whether an event still tells how the room is: no later command has changed its rules, and no much later one has harmed it.
fn is_still_telling(commands: &[TimedCommand], at: SimTime, round: Span) -> bool {
    let mut later = commands.iter().filter(|given| given.moment.at > at);
    later.all(|given| match &given.command {
        Command::Set(_) | Command::Protocol(_) | Command::Script { .. } | Command::Links(..) => {
            false
        }
        Command::Message { .. } => true,
        command => given.moment.at <= at + round || !is_fault(command),
    })
}

pub(super) fn is_fault(command: &Command) -> bool {
    match command {
        Command::Kill(_)
        | Command::Freeze(_)
        | Command::Partition(_)
        | Command::Cut(_)
        | Command::Isolate(_)
        | Command::Hold(_)
        | Command::Message { .. } => true,
        Command::Fault(_, state) => !state.is_none(),
        Command::Nemesis(nemesis) => !matches!(nemesis, Nemesis::Calm(_)),
        Command::Links(setting, scope) => *scope != Scope::Everywhere && !is_normal(setting),
        _ => false,
    }
}

pub(super) fn name_of(room: &Simulation, node: NodeId) -> String {
    capital(&printable(&room.directory().label(node)))
}

fn counted_from(room: &Simulation, focus: Focus, at: SimTime) -> String {
    let time = tenths(at);
    match focus {
        Focus::Book(owner) => format!(
            "Counted from {}'s new book at {time}.",
            name_of(room, owner)
        ),
        Focus::Crash(node) => format!("Counted from {}'s failure at {time}.", name_of(room, node)),
        Focus::Trust => format!(
            "False verdicts are counted from the fault at {time}, and the time from its end."
        ),
        _ if at == SimTime::ZERO => "Counted from the start.".to_owned(),
        _ => format!(
            "Counted from the room's last command, at {time}; the time before that does not count."
        ),
    }
}
