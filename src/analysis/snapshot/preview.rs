//! The effect of a handwritten message on a node: tried on a copy of the run, or real.

use std::rc::Rc;

use crate::analysis::narration::Narrator;
use crate::base::english::counted;
use crate::message::NodeId;
use crate::node::Node;
use crate::protocol::Verdict;
use crate::simulation::Simulation;
use crate::simulation::journal::{Entry, EventKind};

/// The effect of a handwritten message on a node, real or predicted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Preview {
    pub node: NodeId,
    /// The node's name.
    pub name: Rc<str>,
    /// Its state before and after: its books, its peers, the messages it remembers and those that wait for it.
    pub comparisons: Vec<Difference>,
    /// The node's reaction and its reason, in one sentence.
    pub reason: String,
}

/// A fact about a node, before and after.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Difference {
    /// Its name.
    pub what: String,
    /// Its value before; empty if there was none.
    pub before: String,
    /// Its value after; empty if there is none.
    pub after: String,
}

impl Difference {
    /// Returns whether the two values differ.
    pub(crate) fn is_change(&self) -> bool {
        self.before != self.after
    }
}

impl Preview {
    /// Returns the effect that a command which delivers a message would have. It may have been delivered before.
    pub(crate) fn of(
        simulation: &Simulation,
        id: NodeId,
        command: &crate::command::Command,
        is_repeat: bool,
    ) -> Result<Self, String> {
        let mut copy = simulation.clone();
        copy.apply(command)?;
        let (mut rehearsal, entry) = transition(simulation, &copy, id)?;
        rehearsal.reason = entry.map_or(String::new(), |entry| {
            Narrator::of(&copy).predicted_delivery(entry, is_repeat) + &remedy(entry)
        });
        Ok(rehearsal)
    }
}

/// Returns the effect that such a command has had.
///
/// # Errors
///
/// A sentence if there is no such node.
pub(crate) fn happened(
    before: &Simulation,
    after: &Simulation,
    id: NodeId,
) -> Result<Preview, String> {
    let (mut happened, entry) = transition(before, after, id)?;
    happened.reason = entry.map_or(String::new(), |entry| {
        Narrator::of(after).timed(entry) + &remedy(entry)
    });
    Ok(happened)
}

/// Returns what to change in a message that had no effect, as a further sentence; nothing if it had one.
fn remedy(entry: &Entry) -> String {
    match entry.what {
        EventKind::Heard {
            verdict: Verdict::Stale { known },
            ..
        } => {
            format!(" The version has to be higher than {known} to replace the book.")
        }
        EventKind::Heard {
            verdict: Verdict::Duplicate,
            ..
        } => " A new message needs a new uuid.".to_owned(),
        _ => String::new(),
    }
}

/// Returns the facts about a node in two runs; `None` if one of them lacks the node.
fn comparisons(before: &Simulation, after: &Simulation, id: NodeId) -> Option<Vec<Difference>> {
    let old = &before.members().get(id)?.node;
    let new = &after.members().get(id)?.node;
    let mut changes = Vec::new();
    let mut compare = |what: &str, of: &dyn Fn(&Simulation, &Node) -> String| {
        changes.push(Difference {
            what: what.to_owned(),
            before: of(before, old),
            after: of(after, new),
        });
    };

    let known = old.books().iter().map(|(origin, _)| origin);
    let learnt = new.books().iter().map(|(origin, _)| origin);
    let learnt = learnt.filter(|origin| old.books().get(*origin).is_none());
    for origin in [id].into_iter().chain(known).chain(learnt) {
        let label = after.directory().label(origin);
        compare(&format!("book of {label}"), &|run, node| {
            let row = node.row(origin);
            row.map_or_default(|row| {
                format!(
                    "{} (version {})",
                    run.directory().title(row.book),
                    row.version
                )
            })
        });
    }
    compare("peers", &|run, node| {
        let labels = node.peers().iter().map(|peer| run.directory().label(*peer));
        Vec::from_iter(labels).join(", ")
    });
    let messages = |count: usize| counted(count as u64, "message");
    compare("remembers", &|_, node| messages(node.seen().len()));
    if before.network().waiting(id) + after.network().waiting(id) > 0 {
        compare("waiting for it", &|run, _| {
            messages(run.network().waiting(id))
        });
    }
    Some(changes)
}

/// Compares a node before and after the delivery, and finds the log entry about it.
fn transition<'a>(
    before: &Simulation,
    after: &'a Simulation,
    id: NodeId,
) -> Result<(Preview, Option<&'a Entry>), String> {
    let is_handed = |entry: &&Entry| {
        let transit = entry.what.transit();
        transit.is_some_and(|transit| transit.from.is_none() && transit.to == id)
    };
    let since = before.journal().length();
    let last = after.members().get(id).and_then(|member| member.last_entry);
    let entry = after
        .journal()
        .of_node(last)
        .take_while(|(number, _)| *number >= since)
        .map(|(_, entry)| entry)
        .find(is_handed);
    let rehearsal = Preview {
        node: id,
        name: after.directory().label(id),
        comparisons: comparisons(before, after, id).ok_or("there is no such node")?,
        reason: String::new(),
    };
    Ok((rehearsal, entry))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::{Statement, parse};
    use crate::message::HOME;
    use crate::test_support::played;

    #[test]
    fn a_message_without_effect_says_what_to_change() {
        let send = |uuid, version, book| {
            format!(
                r#"send ada {{"uuid": "{uuid}", "address": "{HOME}", "port": 2, "version": {version}, "ttl": 1, "payload": "{book}"}}"#
            )
        };
        let run = played(&format!(
            "set gossip off\nnew ada:1\nnew grace:2\n{}",
            send("a", 2, "Emma")
        ));
        for (line, ending) in [
            (
                send("b", 2, "Kim"),
                "The version has to be higher than 2 to replace the book.",
            ),
            (
                send("b", 1, "Kim"),
                "The version has to be higher than 2 to replace the book.",
            ),
            (send("a", 3, "Kim"), "A new message needs a new uuid."),
            (send("b", 3, "Kim"), "its TTL is used up."),
        ] {
            let Ok(Some(Statement::Do(command))) =
                parse(&line).map(|parsed| parsed.map(|parsed| parsed.line.statement))
            else {
                panic!("{line}")
            };
            let reason = Preview::of(&run, NodeId(1), &command, false)
                .expect("it is delivered")
                .reason;
            assert!(reason.ends_with(ending), "{reason}");
        }
    }
}
