//! Navigation from event to event, and each event in words.

use crate::analysis::narration::Narrator;
use crate::base::time::SimTime;
use crate::message::NodeId;
use crate::simulation::Simulation;
use crate::simulation::journal::Entry;

/// The most events in the table.
pub(crate) const TOLD_MAX: usize = 200;

/// A step among the events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EventStep {
    /// To the first event.
    First,
    /// To the previous event.
    Previous,
    /// To the next event.
    Next,
    /// To the last event.
    Last,
}

/// An event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Event {
    /// The number of its log entry.
    pub number: u64,
    /// Its time.
    pub at: SimTime,
    /// The node that did it or received the message.
    pub node: NodeId,
    /// The number of the message it is about, if there is one.
    pub message: Option<u64>,
    /// Its sentence, without the time.
    pub sentence: String,
    /// Its sentence, with the time first.
    pub timed: String,
}

/// Returns whether an entry concerns a node: the node did, received or sent something, or a command names it.
pub(crate) fn is_of(entry: &Entry, node: NodeId) -> bool {
    entry.concerns(node)
}

/// Returns an event by its number; `None` if the log has no such entry.
pub(crate) fn event(run: &Simulation, number: u64) -> Option<Event> {
    let entry = run.journal().get(number)?;
    let narrator = Narrator::of(run);
    Some(Event {
        number,
        at: entry.at,
        node: entry.node,
        message: entry.what.transit().map(|transit| transit.number),
        sentence: narrator.sentence(entry),
        timed: narrator.timed(entry),
    })
}

/// Returns the number of the event one step away from event `here`, or from the instant `now` if no event is selected, among the `wanted`
/// ones of a range; `None` if there is none in that direction.
pub(crate) fn step(
    run: &Simulation,
    (from, until): (SimTime, SimTime),
    wanted: &dyn Fn(&Entry) -> bool,
    here: Option<u64>,
    now: SimTime,
    step: EventStep,
) -> Option<u64> {
    let journal = run.journal();
    let end = journal.first_after(until);
    let after_now = journal.first_after(now);
    let is_in = |number: &u64| {
        let entry = journal.get(*number);
        entry.is_some_and(|entry| entry.at >= from && wanted(entry))
    };
    let backwards = |end: u64| {
        let entries = journal.latest_before(end);
        let mut seen = entries.take_while(|(_, entry)| entry.at >= from);
        seen.find(|(_, entry)| wanted(entry))
            .map(|(number, _)| number)
    };
    let first = journal.dropped();
    match step {
        EventStep::First => (first..end).find(is_in),
        EventStep::Last => backwards(end),
        EventStep::Next => {
            let next = here.map_or(after_now, |here| here + 1);
            (next.max(first)..end).find(is_in)
        }
        EventStep::Previous => backwards(here.unwrap_or(after_now).min(end)),
    }
}
