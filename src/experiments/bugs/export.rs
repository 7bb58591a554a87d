//! A failed run as the lines of a scenario, and as a link.

use super::plan::Plan;
use crate::base::time::SimTime;
use crate::command::{Command, CommandLine, Moment, NodeRef, Statement, Until};
use crate::recording::{Recording, written};
use crate::scenario::link::{Extent, Link};
use crate::scenario::room::Room;

/// Returns the lines of a plan, with names in place of ports.
pub(super) fn scenario_lines(plan: &Plan, room: &Room) -> String {
    let directory = room.directory();
    let command_line = |(at, command): &(SimTime, Command)| {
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
    let end = plan.end.max(plan.last_command_at());
    let run = CommandLine {
        at: None,
        statement: Statement::Run(Until::To(Moment::end_of(end))),
    };
    written(plan.commands.iter().map(command_line).chain([run]))
}

/// Returns the link to a run that stops at an instant, with a node selected.
pub(super) fn link_to_run(
    room: &Room,
    stop_at: SimTime,
    selected_port: u16,
    until: SimTime,
) -> String {
    let recording = room.recording();
    let end = recording
        .commands
        .last()
        .map_or(until, |timed| until.max(timed.moment.at));
    let recording = Recording {
        end: Moment::end_of(end),
        ..recording
    };
    let commands_before_stop = recording
        .commands
        .partition_point(|timed| timed.moment.at <= stop_at);
    let link = Link::to(&recording, Extent::Commands, None);
    link.stopped_at(
        Moment::end_of(stop_at),
        commands_before_stop,
        Some(selected_port),
    )
    .encode()
}
