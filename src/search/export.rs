//! A failed run as the lines of a scenario, and as a link.

use super::plan::Plan;
use crate::base::time::SimTime;
use crate::command::{Command, CommandLine, Moment, NodeRef, Statement, Until};
use crate::runs::link::{Extent, Link};
use crate::runs::room::Room;
use crate::simulation::recording::{Recording, written};

/// Returns the commands of a plan as text, with names in place of ports, and a last line that runs to its end.
pub(super) fn commands_text(plan: &Plan, room: &Room) -> String {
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
    let end = plan.earliest_end.max(plan.last_command_at());
    let run_line = CommandLine {
        at: None,
        statement: Statement::Run(Until::To(Moment::end_of(end))),
    };
    written(plan.commands.iter().map(command_line).chain([run_line]))
}

/// Returns the link to a run whose recording lasts at least to `recorded_until`. It opens at `opens_at` with a node selected.
pub(super) fn page_link(
    room: &Room,
    opens_at: SimTime,
    selected_port: u16,
    recorded_until: SimTime,
) -> String {
    let recording = room.recording();
    let end = recording
        .commands
        .last()
        .map_or(recorded_until, |timed| recorded_until.max(timed.moment.at));
    let recording = Recording {
        end: Moment::end_of(end),
        ..recording
    };
    let applied_command_count = recording
        .commands
        .partition_point(|timed| timed.moment.at <= opens_at);
    let link = Link::to(&recording, Extent::Commands, None);
    link.stopped_at(
        Moment::end_of(opens_at),
        applied_command_count,
        Some(selected_port),
    )
    .encode()
}
