//! A failed run as the lines of a scenario, and as a link.

use super::plan::Plan;
use crate::base::time::SimTime;
use crate::command::{Command, CommandLine, Moment, NodeRef, Statement, Until};
use crate::recording::{Recording, written};
use crate::scenario::link::{Extent, Link};
use crate::scenario::room::Room;

/// Returns the lines of a plan, with names in place of ports.
pub(super) fn lines(plan: &Plan, room: &Room) -> String {
    let directory = room.directory();
    let line = |(at, command): &(SimTime, Command)| {
        let mut command = command.clone();
        command.for_each_node(&mut |node| {
            if let NodeRef::Port(port) = *node
                && let Some(name) = directory.name(directory.at_port(port))
            {
                *node = NodeRef::Name(name.to_string());
            }
        });
        CommandLine {
            at: (*at > SimTime::ZERO).then_some(Moment::end_of(*at)),
            statement: Statement::Do(command),
        }
    };
    let last = plan.end.max(plan.last_command_at());
    let run = CommandLine {
        at: None,
        statement: Statement::Run(Until::To(Moment::end_of(last))),
    };
    written(plan.commands.iter().map(line).chain([run]))
}

/// Returns the link to a run that stops at an instant, with a node selected.
pub(super) fn link(room: &Room, (at, port): (SimTime, u16), until: SimTime) -> String {
    let recording = room.recording();
    let last = recording
        .commands
        .last()
        .map_or(until, |given| until.max(given.moment.at));
    let recording = Recording {
        end: Moment::end_of(last),
        ..recording
    };
    let given = recording
        .commands
        .partition_point(|given| given.moment.at <= at);
    let link = Link::to(&recording, Extent::Commands, None);
    link.stopped_at(Moment::end_of(at), given, Some(port))
        .encode()
}
