//! The log as rows and as text.

use std::rc::Rc;

use crate::analysis::card_log::outcome_of_entry;
use crate::analysis::narration::{LogRow, Narrator};
use crate::base::time::{SimTime, seconds};
use crate::message::{Liveness, NodeId};
use crate::node::Verdict;
use crate::simulation::Simulation;
use crate::simulation::journal::{Entry, EventKind};

/// The most entries that are searched for rows that match a filter.
const LOG_SEARCH_MAX: usize = 20_000;

/// A filter for the log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LogFilter {
    /// Only entries that this node did, sent or received.
    pub node: Option<NodeId>,
    /// Only rows that contain this text, ignoring case.
    pub text: String,
    /// Only entries before this number, while the log is paused.
    pub before: Option<u64>,
    /// Only entries from the first of these instants to the second, both included.
    pub range: Option<(SimTime, SimTime)>,
}

/// Returns the row of an entry, with the words of the cards for its effect.
fn log_row(simulation: &Simulation, number: u64, entry: &Entry) -> LogRow {
    let mut wording = Narrator::of(simulation).wording(entry);
    wording.ttl = wording.ttl.filter(|_| simulation.choice().about().floods);

    let (effect, tone) = outcome_of_entry(simulation, number, entry, &wording);
    LogRow {
        effect,
        tone,
        ..wording.row(number, entry)
    }
}

/// Returns the latest rows of the log that match a filter, latest first, at most `max`.
pub(crate) fn log(simulation: &Simulation, filter: &LogFilter, max: usize) -> Vec<Rc<LogRow>> {
    let text = filter.text.to_lowercase();
    let is_about = |entry: &Entry| filter.node.is_none_or(|node| entry.concerns(node));
    let contains = |row: &LogRow| {
        text.is_empty()
            || row.sentence.to_lowercase().contains(&text)
            || row.effect.to_lowercase().contains(&text)
    };
    let journal = simulation.journal();
    let end = filter
        .range
        .map_or(journal.length(), |(_, until)| journal.first_after(until));
    let end = filter.before.map_or(end, |before| end.min(before));
    let is_late_enough = |entry: &Entry| filter.range.is_none_or(|(from, _)| entry.at >= from);
    journal
        .latest_before(end)
        .take_while(|(_, entry)| is_late_enough(entry))
        .take(LOG_SEARCH_MAX)
        .filter(|(_, entry)| is_about(entry))
        .map(|(number, entry)| log_row(simulation, number, entry))
        .filter(contains)
        .take(max)
        .map(Rc::new)
        .collect()
}

/// Returns the log as text, oldest entry first, one sentence per line, each with its time: of the whole run or of a range.
pub(crate) fn story(
    simulation: &Simulation,
    title: &str,
    range: Option<(SimTime, SimTime)>,
) -> String {
    let narrator = Narrator::of(simulation);
    let journal = simulation.journal();
    let (from, until) = range.unwrap_or((SimTime::ZERO, simulation.now()));
    let mut text = format!(
        "{title}, seed {}: what happened from {} to {}.\n",
        simulation.seed(),
        seconds(from),
        seconds(until)
    );
    if journal.dropped() > 0 {
        text.push_str(&format!(
            "The oldest {} entries were dropped.\n",
            journal.dropped()
        ));
    }
    text.push('\n');
    let entries = (journal.dropped()..journal.first_after(until)).filter_map(|n| journal.get(n));
    for entry in entries.filter(|entry| entry.at >= from) {
        text.push_str(&narrator.timed(entry));
        text.push('\n');
    }
    text
}

/// Returns the sentence of the most important event since entry `since`, with its time, and the current number of entries.
pub(crate) fn caption(simulation: &Simulation, since: u64) -> (Option<String>, u64) {
    let told = telling_entry(simulation, since).map(|entry| Narrator::of(simulation).timed(entry));
    (told, simulation.journal().length())
}

/// Returns the most important entry since one with this number.
pub(crate) fn telling_entry(simulation: &Simulation, since: u64) -> Option<&Entry> {
    const LOOKED_AT_MAX: usize = 200;
    let importance = |entry: &Entry| match &entry.what {
        EventKind::Heard { verdict, .. } => match verdict {
            Verdict::New { .. } | Verdict::Forged { .. } => 3,
            Verdict::Stale { .. } | Verdict::Duplicate => 1,
        },
        EventKind::Lost(..)
        | EventKind::Cut(..)
        | EventKind::Dead(..)
        | EventKind::Introduced { .. }
        | EventKind::Waits(..)
        | EventKind::StandsInLine(..) => 2,
        EventKind::Gossiped { .. }
        | EventKind::Answered { .. }
        | EventKind::Asked { .. }
        | EventKind::Read(..)
        | EventKind::Unread(..)
        | EventKind::Stopped(_)
        | EventKind::Dropped(..)
        | EventKind::Crowded(..) => 1,
        EventKind::Duplicated { .. } => 1,
        EventKind::Picked { .. } => 3,
        // The user is looking at the effect of the latest command.
        EventKind::Commanded(_) | EventKind::Scheduled(_) | EventKind::Touched(..) => 4,
        EventKind::Killed { .. }
        | EventKind::Left { .. }
        | EventKind::Restarted { .. }
        | EventKind::Frozen
        | EventKind::Thawed { .. } => 4,
        EventKind::Believes { is, .. } => 2 + u8::from(*is != Liveness::Alive),
        EventKind::Noted { place, .. } => 2 + 3 * u8::from(place.is_some()),
        EventKind::Created | EventKind::Linked(_) | EventKind::Unlinked(_) => 2,
    };
    let journal = simulation.journal();
    let new = journal
        .latest_first()
        .take_while(|(number, _)| *number >= since)
        .take(LOOKED_AT_MAX);
    // Entries come latest first and `min_by_key` returns the first minimum, so the latest of equally important events is chosen.
    let best = new.min_by_key(|(_, entry)| std::cmp::Reverse(importance(entry)));
    best.map(|(_, entry)| entry)
}
