//! The lines of a script that ran for an event, found by replaying that event.

use std::rc::Rc;

use crate::analysis::highlight::{Pointed, SEARCHED_MAX};
use crate::base::sort;
use crate::base::time::SimTime;
use crate::message::NodeId;
use crate::protocol::script::{Call, Program};
use crate::runs::history::History;
use crate::search::line_notes;
use crate::simulation::Simulation;
use crate::simulation::journal::EventKind;

/// The lines of a script that ran for one event at a node, which the editor highlights.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Trace {
    /// The node.
    pub node: NodeId,
    /// The time of the event.
    pub at: SimTime,
    /// The functions that the simulator called, in order.
    pub functions: Vec<String>,
    /// The numbers of the lines, sorted.
    pub lines: Vec<usize>,
    /// The text of the script.
    pub source: Rc<str>,
}

/// An event whose lines are wanted.
enum TraceTarget {
    /// The event that wrote the log entry with this number.
    Entry(u64),
    /// The sending of the message with this number.
    Sending(u64),
    /// The step of the simulation with this number.
    Step(u64),
}

impl TraceTarget {
    /// Returns the event behind a selection: that of a log entry, the sending or arrival of a message, the latest event of a node, or the
    /// arrival of its news about another.
    fn of_selection(history: &History, selection: Pointed) -> Option<Self> {
        let run = history.simulation();
        let arrival_of = |message_number: u64| {
            // Diagrams show messages that arrive later than the current position, so this needs the log of the whole run.
            let journal = history.current().live().journal();
            let mut recent_entries = journal.latest_first().take(SEARCHED_MAX);
            recent_entries.find_map(|(number, entry)| {
                (entry.what.arrival()?.number == message_number).then_some(Self::Entry(number))
            })
        };
        match selection {
            Pointed::Entry(number) => Some(Self::Entry(number)),
            Pointed::Message(number) if run.network().find(number).is_some() => {
                Some(Self::Sending(number))
            }
            Pointed::Message(number) => arrival_of(number),
            Pointed::Node(node) => {
                // No script runs for a message that is lost, or for what a poll has seen.
                let mut entries = run.journal().of_node(run.last_entry(node));
                let is_passive = |what: &EventKind| {
                    what.undelivered().is_some() || matches!(what, EventKind::Believes { .. })
                };
                entries
                    .find(|(_, entry)| !is_passive(&entry.what))
                    .map(|(number, _)| Self::Entry(number))
            }
            Pointed::Cell(node, origin) => {
                arrival_of(run.members().get(node)?.node.books().get(origin)?.copy)
            }
            Pointed::Link(..) => None,
        }
    }

    /// Returns the time, and the node if it is known. `None` if the log has dropped the entry, or the message has no sender.
    fn time_and_node(&self, history: &History) -> Option<(SimTime, Option<NodeId>)> {
        let run = history.simulation();
        match self {
            Self::Entry(number) => {
                let entry = history.current().live().journal().get(*number)?;
                Some((entry.at, Some(entry.node)))
            }
            Self::Sending(number) => {
                let (_, flight) = run.network().find(*number)?;
                Some((flight.sent_at, Some(flight.from?)))
            }
            Self::Step(_) => Some((run.now(), None)),
        }
    }

    /// Returns whether a replay has reached it.
    fn has_happened(&self, run: &Simulation) -> bool {
        match self {
            Self::Entry(number) => run.journal().length() > *number,
            Self::Sending(number) => run.network().find(*number).is_some(),
            Self::Step(steps) => run.steps() >= *steps,
        }
    }
}

/// Returns the lines that ran for the user's selection, or without one in the latest step. `None` if no script ran, or no event is found.
pub(crate) fn trace(history: &History, selection: Option<Pointed>) -> Option<Trace> {
    trace_with_notes(history, selection).map(|(trace, _)| trace)
}

/// Returns the same with the values that stand beside those lines.
pub(crate) fn trace_with_notes(
    history: &History,
    selection: Option<Pointed>,
) -> Option<(Trace, Vec<(usize, String)>)> {
    history.simulation().script()?;
    let event = match selection {
        Some(selection) => TraceTarget::of_selection(history, selection)?,
        None => TraceTarget::Step(history.simulation().steps()),
    };
    let (at, node) = event.time_and_node(history)?;
    let (script, mut calls) = replay_calls(history, &event, at)?;
    calls.retain(|call| node.is_none() || call.node() == node);
    let mut lines: Vec<usize> = calls
        .iter()
        .flat_map(|call| script.executed_lines(call))
        .collect();
    sort::sort(&mut lines);
    lines.dedup();
    let trace = Trace {
        node: calls.first()?.node()?,
        at,
        functions: calls.iter().map(|call| call.function.clone()).collect(),
        lines,
        source: Rc::clone(script.source()),
    };
    Some((trace, line_notes(&script, &calls)))
}

/// Replays the run up to an event at the time `at`. Returns the script of that moment, and its calls in the step of the event.
fn replay_calls(
    history: &History,
    event: &TraceTarget,
    at: SimTime,
) -> Option<(Rc<Program>, Vec<Call>)> {
    let mut replay = history.before(at);
    while !event.has_happened(&replay) && replay.now() <= at {
        let script = replay.script().cloned();
        let mut has_stepped = false;
        let mut step = || has_stepped = replay.follow(history.current().live()) == Ok(true);
        let calls = match &script {
            Some(script) => script.record_calls(step),
            None => {
                step();
                Vec::new()
            }
        };
        if event.has_happened(&replay) {
            return Some((script?, calls));
        }
        if !has_stepped {
            break;
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::sessions::{begin, run_to};

    const SCENARIO_FILE: &str = "seed 1
set gossip 1s
new 3
script mine
```
fn on_timer() {
    for peer in this.peers {
        send(peer, #{ kind: \"hello\", n: 1 });
    }
}

fn on_message(m, from) {
    if m.n > 1 {
        this.last = m;
        return;
    }
    m.n += 1;
    send(from, m);
}

fn on_news() {
    count();
}

fn count() {
    let n = 0;
    for i in [1, 2] {
        n += i;
    }
}
```
latency 50ms
at 1.5s book all \"Emma\"
run 3s
";

    fn finished_history() -> History {
        let mut history = History::new(begin(SCENARIO_FILE));
        run_to(&mut history, 3_000);
        history
    }

    /// Returns the functions and the lines that ran for a log entry.
    fn trace_of_entry(history: &History, number: u64) -> Option<(String, Vec<usize>)> {
        let trace = trace(history, Some(Pointed::Entry(number)))?;
        Some((trace.functions.join(" "), trace.lines))
    }

    #[test]
    fn the_lines_that_ran_for_an_event_are_found() {
        let history = finished_history();
        let run = history.simulation();
        let mut traces = Vec::new();
        for (number, _) in run.journal().latest_first() {
            traces.extend(trace_of_entry(&history, number));
        }
        let assert_traced = |function: &str, lines: &[usize]| {
            let expected = (function.to_owned(), lines.to_vec());
            assert!(
                traces.contains(&expected),
                "{function} {lines:?}: {traces:?}"
            );
        };
        assert_traced("on_message", &[7, 8, 12, 13]);
        assert_traced("on_message", &[7, 8, 9, 10]);
        // A command causes calls too, and the lines of the helper `count` are included.
        assert_traced("on_news", &[16, 17, 20, 21, 22, 23]);
        assert_eq!(run.mistakes(), 0);
    }

    #[test]
    fn an_entry_of_the_log_has_the_values_of_its_lines() {
        let history = finished_history();
        let entries = history.simulation().journal().latest_first();
        let mut traces = entries
            .filter_map(|(number, _)| trace_with_notes(&history, Some(Pointed::Entry(number))));
        let expected = [
            (8, "true"),
            (9, "writes #{ kind: \"hello\", n: 2 } into this.last"),
        ]
        .map(|(line, text)| (line, text.to_owned()));
        assert!(traces.any(|(_, notes)| expected.iter().all(|it| notes.contains(it))));
    }

    #[test]
    fn a_message_in_flight_leads_to_the_lines_that_sent_it() {
        let mut history = finished_history();
        let mut timer_send_count = 0;
        for ms in (1_000..3_000).step_by(20) {
            history.seek(SimTime::from_micros(ms * 1_000));
            for flight in history.simulation().network().flights_unsorted() {
                let sender_trace = trace(&history, Some(Pointed::Message(flight.number)));
                let sender_trace = sender_trace.expect("a script sent it");
                assert_eq!(
                    (Some(sender_trace.node), sender_trace.at),
                    (flight.from, flight.sent_at)
                );
                timer_send_count += usize::from(sender_trace.lines == [1, 2, 3]);
            }
        }
        assert!(timer_send_count > 0);
    }

    #[test]
    fn the_latest_step_is_traced_without_a_selection() {
        let mut history = finished_history();
        let run = history.simulation();
        let last_entry = run.last_entry(run.members().ids()[0]).expect("an entry");
        let at = run.journal().get(last_entry).expect("it is kept").at;
        history.seek(at);
        let latest = trace(&history, None).expect("a script ran");
        assert_eq!(latest.at, at);
        assert!(latest.lines.len() > 1, "{latest:?}");
    }
}
