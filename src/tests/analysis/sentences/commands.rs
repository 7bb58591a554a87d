//! Checks of the sentences about the last command: separated groups, messages in flight and knowledge.

use crate::analysis::caption::{YOU, paused_caption};
use crate::analysis::snapshot::Snapshot;
use crate::command::{Command, Target};
use crate::message::NodeId;
use crate::simulation::Simulation;

use super::{Seen, number_before, running};

/// Checks the sentence that follows a command against the run.
pub(super) fn check(
    run: &Simulation,
    snapshot: &Snapshot,
    command: &Command,
    seen: &mut Seen,
) -> Result<(), String> {
    let said = paused_caption(run, snapshot, 0, &|_| YOU);
    let said = said.ok_or("there is no sentence about the last command")?;
    let is = |words: &str, count: u64| match number_before(&said, words) {
        Some(number) if number != count => Err(format!("{said}: the number is {count} {words}")),
        number => Ok(u32::from(number.is_some())),
    };
    let ids = running(run);
    let in_flight_to = |id: NodeId| {
        let flights = run.network().flights_unsorted();
        let arriving = flights.filter(|flight| !flight.waits() && flight.to == id);
        arriving.count() as u64
    };
    seen.commands += match command {
        Command::Kill(Target::Node(node)) | Command::Freeze(Target::Node(node)) => {
            let Some(id) = run.meant(node) else {
                return Ok(());
            };
            let waiting = run.network().waiting(id) as u64;
            is("messages are in flight", in_flight_to(id))?
                + is("message is in flight", in_flight_to(id))?
                + is("messages wait there", waiting)?
        }
        Command::Book {
            target: Target::Node(node),
            ..
        } => {
            let Some(origin) = run.meant(node) else {
                return Ok(());
            };
            let knowing = ids.iter().filter(|id| run.holds_newest(**id, origin));
            let knowing = knowing.count() as u64;
            is("of", knowing)? + is("nodes know", ids.len() as u64)?
        }
        Command::Restart {
            target: Target::Node(node),
            ..
        } => {
            let Some(id) = run.meant(node) else {
                return Ok(());
            };
            let known = ids.iter().filter(|origin| run.holds_newest(id, **origin));
            is("of", known.count() as u64)? + is("favourites,", ids.len() as u64)?
        }
        Command::Partition(_) => {
            let links = &run.network().links;
            let names = said
                .strip_prefix("You split the room: ")
                .and_then(|rest| rest.split_once(" cannot hear the others"));
            let Some((names, _)) = names else {
                return Ok(());
            };
            let names: Vec<&str> = names
                .split(", ")
                .flat_map(|two| two.split(" and "))
                .collect();
            let is_named = |id: NodeId| names.contains(&&*run.directory().label(id));
            for &a in &ids {
                for &b in &ids {
                    let is_across = is_named(a) != is_named(b);
                    if is_across && !links.is_cut(a, b) {
                        return Err(format!("{said}: {a:?} can hear {b:?}"));
                    }
                }
            }
            1
        }
        _ => 0,
    };
    Ok(())
}
