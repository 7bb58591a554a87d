//! The log on a card: for each event its direction, the partner, the content and the outcome.

use std::rc::Rc;

use crate::analysis::narration::{LogRow, Tone, timed};
use crate::base::time::SimTime;
use crate::display::snapshot::log::row_of;
use crate::journal::{Entry, EventKind};
use crate::message::NodeId;
use crate::protocol::{Forwarding, Verdict};
use crate::simulation::Simulation;

/// The most entries in the log of a card.
const ENTRIES_MAX: usize = 40;
/// The most receivers that a line names.
const NAMED_MAX: usize = 2;

/// A line of the log on a card.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LogLine {
    /// The number of the entry. An entry has two lines if the node passed a rumor on.
    pub number: u64,
    pub at: SimTime,
    /// The node is the sender.
    pub is_outgoing: bool,
    /// The other end; empty if the event involves only this node.
    pub partner: String,
    /// The book, the kind of message, or the event; may be empty.
    pub content: String,
    /// A word or two; may be empty.
    pub outcome: String,
    pub tone: Tone,
    /// The event in full, with its exact time.
    pub sentence: String,
}

impl LogLine {
    /// Returns a row of the log as the node of this name sees it.
    pub(super) fn of(row: &LogRow, node: &str) -> Self {
        let is_outgoing = *row.from == *node;
        let partner = if is_outgoing { &row.to } else { &row.from };
        let said = row.said.rsplit_once(" @ v");
        let said = said.map_or(&*row.said, |(title, _)| title);
        let effect = row.effect.split([',', ':']).next().unwrap_or_default();
        let (content, outcome) = if partner.is_empty() && said.is_empty() {
            (effect, "")
        } else {
            (said, effect)
        };
        Self {
            number: row.number,
            at: row.at,
            is_outgoing,
            partner: partner.to_string(),
            content: content.to_owned(),
            outcome: outcome.to_owned(),
            tone: row.tone,
            sentence: timed(row.at, &row.sentence),
        }
    }

    /// Returns the line for sending the same content to other nodes.
    fn sent(&self, run: &Simulation, to: &[NodeId]) -> Self {
        let name = |id: &NodeId| run.directory().label(*id).to_string();
        let named = if to.len() > NAMED_MAX { 1 } else { NAMED_MAX };
        let names: Vec<String> = to.iter().take(named).map(name).collect();
        let mut partner = names.join(", ");
        if to.len() > named {
            partner += &format!(" +{}", to.len() - named);
        }
        Self {
            is_outgoing: true,
            partner,
            outcome: if to.is_empty() { "not sent" } else { "sent" }.to_owned(),
            tone: Tone::Said,
            ..self.clone()
        }
    }
}

/// Returns the lines of a node's log, latest first, from its entry `last` back. Those in `known` are not worded again.
pub(super) fn lines(
    run: &Simulation,
    last: Option<u64>,
    node: &str,
    known: &[Rc<LogLine>],
) -> Vec<Rc<LogLine>> {
    let mut lines = Vec::new();
    for (number, entry) in run.journal().of_node(last).take(ENTRIES_MAX) {
        let before = lines.len();
        lines.extend(known.iter().filter(|line| line.number == number).cloned());
        if lines.len() == before {
            let worded = of_entry(run, number, entry, node);
            lines.extend(worded.into_iter().flatten().map(Rc::new));
        }
    }
    lines
}

/// Returns the lines of an entry: what the node sent, and what came before.
fn of_entry(run: &Simulation, number: u64, entry: &Entry, node: &str) -> [Option<LogLine>; 2] {
    let mut line = LogLine::of(&row_of(run, number, entry), node);
    let sent = match &entry.what {
        EventKind::Gossiped { to, .. } => return [Some(line.sent(run, to)), None],
        EventKind::Heard {
            message,
            verdict,
            onward,
            ..
        } => {
            if matches!(verdict, Verdict::Stale { known } if *known != message.version) {
                "outdated".clone_into(&mut line.outcome);
            }
            match onward {
                Forwarding::Forwarded(to) => Some(line.sent(run, to)),
                _ => None,
            }
        }
        _ => None,
    };
    [sent, Some(line)]
}
