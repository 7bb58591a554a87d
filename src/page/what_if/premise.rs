//! What is measured in the visitor's room, and from which event on. A room that has no such event gets one.

use crate::analysis::measures::own::Focus;
use crate::base::english::capital;
use crate::base::text::printable;
use crate::base::time::{SimTime, Span, tenths};
use crate::command::{Command, Moment, NodeRef, Target};
use crate::display::snapshot::Snapshotter;
use crate::experiments::what_if::Plan;
use crate::message::NodeId;
use crate::page::room::favourite;
use crate::protocol::guide::{Entry, Purpose, running};
use crate::protocol::{Layer, Question};
use crate::recording::{Recording, TimedCommand};
use crate::simulation::{Simulation, Status};

/// The time that a plan leaves before an added event. It is more than any room waits to settle.
const TIME_TO_SETTLE: Span = Span::from_secs(86_400);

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
        mut recording: Recording,
        live: &Simulation,
        entry: Option<Entry>,
        followed: Option<NodeId>,
    ) -> Option<Self> {
        let room = after_all(&recording, live);
        let entry =
            entry.filter(|entry| entry.is_in(room.choice()) && !entry.guide.rules.is_empty());
        let entry = entry.or_else(|| running(room.choice(), Layer::Dissemination));
        let (focus, event) = own_event(&recording.commands, &room, entry, followed)?;
        // A command about a single message has no meaning in another run.
        recording
            .commands
            .retain(|given| !matches!(given.command, Command::Message { .. }));

        let (since, remark) = match event {
            Some(at) => (at, counted_from(&room, focus, at)),
            None => {
                let last = recording.commands.last()?.moment.at;
                let (command, remark) = added_event(&room, focus)?;
                let moment = Moment::end_of(last + TIME_TO_SETTLE);
                recording.commands.push(TimedCommand { moment, command });
                (moment.at, remark)
            }
        };
        recording.end = Moment::START;
        let plan = Plan {
            room: recording,
            focus,
            since,
            has_added_event: event.is_none(),
        };
        Some(Self {
            plan,
            room,
            entry,
            remark,
        })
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

/// Returns what the room is about, and the time of its event if it has one.
fn own_event(
    commands: &[TimedCommand],
    room: &Simulation,
    entry: Option<Entry>,
    followed: Option<NodeId>,
) -> Option<(Focus, Option<SimTime>)> {
    let [first, second, ..] = room.ids_where(|it| it.status == Status::Up)[..] else {
        return None;
    };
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

/// Returns whether an event still tells how the room is: no later command has changed its rules, and no much later one has harmed it.
fn is_still_telling(commands: &[TimedCommand], at: SimTime, round: Span) -> bool {
    let mut later = commands.iter().filter(|given| given.moment.at > at);
    later.all(|given| match &given.command {
        Command::Set(_)
        | Command::Protocol(_)
        | Command::Script { .. }
        | Command::Links(..)
        | Command::Message { .. } => false,
        command => given.moment.at <= at + round || !is_fault(command),
    })
}

pub(super) fn is_fault(command: &Command) -> bool {
    matches!(
        command,
        Command::Kill(_)
            | Command::Freeze(_)
            | Command::Partition(_)
            | Command::Cut(_)
            | Command::Isolate(_)
            | Command::Hold(_)
            | Command::Fault(..)
            | Command::Nemesis(_)
    )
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
        _ if at == SimTime::ZERO => "Counted from the start.".to_owned(),
        _ => format!(
            "Counted from the room's last command, at {time}; the time before that does not count."
        ),
    }
}

/// Returns the command for a room that has nothing to measure, and a sentence that says so.
fn added_event(room: &Simulation, focus: Focus) -> Option<(Command, String)> {
    let (command, node, deed) = match focus {
        Focus::Book(owner) => {
            let snapshot = Snapshotter::default().snapshot(room);
            (
                favourite::command(room, &snapshot, owner)?,
                owner,
                "picks a new book",
            )
        }
        Focus::Crash(node) => (
            Command::Kill(Target::Node(NodeRef::Port(node.port()?))),
            node,
            "crashes",
        ),
        _ => return None,
    };
    let name = name_of(room, node);
    Some((
        command,
        format!(
            "To have something to measure, {name} {deed} in both rooms, once they have settled."
        ),
    ))
}
