//! The answers in a room with a question: for how long nodes are wrong, and why.

use std::collections::BTreeMap;

use crate::base::english::{counted, plural};
use crate::base::time::{SimTime, Span, tenths};
use crate::journal::{Entry, EventKind};
use crate::message::{Liveness, NodeId};
use crate::protocol::{Answer, Question};
use crate::simulation::question::{Flaw, Poll, WrongAnswer};
use crate::simulation::requests::Request;
use crate::simulation::{Simulation, Status};

/// The rounds without a message after which the others have stopped talking to a node.
const SILENT_ROUNDS: u64 = 3;

/// A wrong answer, and the time since which the node could have known better.
#[derive(Clone, Debug)]
pub(super) struct Delay {
    pub(super) wrong: WrongAnswer,
    pub(super) since: SimTime,
    /// The latest time that the node's answer has become smaller.
    fall: Option<Fall>,
}

/// A sum, or the size of a set, that has become smaller.
#[derive(Clone, Copy, Debug)]
struct Fall {
    at: SimTime,
    from: i64,
    to: i64,
}

/// What the polls of a room have shown.
#[derive(Debug, Default)]
pub(super) struct Answers {
    /// The time since which a node has been wrong about whether another runs.
    wrong_since: BTreeMap<(NodeId, NodeId), SimTime>,
    /// Each node's latest sum, or size of its set, and its latest fall.
    amounts: BTreeMap<NodeId, i64>,
    falls: BTreeMap<NodeId, Fall>,
    /// The number of log entries that it has looked at.
    entries: u64,
}

impl Answers {
    /// Asks the nodes. Returns the answer that has been wrong for the longest time, with only the oldest of its errors.
    pub(super) fn longest_delay(&mut self, run: &Simulation, question: Question) -> Option<Delay> {
        let poll = run.poll(question);
        self.note_falls(&poll, run.now());
        let wrong: Vec<WrongAnswer> = poll
            .replies
            .iter()
            .filter_map(|reply| run.wrong_answer(&poll, reply))
            .collect();
        // A dead node that comes back into an answer has not been noticed yet.
        self.wrong_since.retain(|(node, other), _| {
            let lacks = |wrong: &WrongAnswer| matches!(&wrong.flaw, Flaw::Members { missing, .. } if missing.contains(other));
            !is_up(run, *other) || wrong.iter().any(|wrong| wrong.node == *node && lacks(wrong))
        });
        let delays: Vec<Delay> = wrong
            .into_iter()
            .map(|wrong| self.delay(run, wrong))
            .collect();
        delays.into_iter().min_by_key(|delay| delay.since)
    }

    fn note_falls(&mut self, poll: &Poll, at: SimTime) {
        for reply in &poll.replies {
            let to = match &reply.answer {
                Some(Answer::Sum(sum)) => *sum,
                Some(Answer::Values(values)) => values.len() as i64,
                _ => continue,
            };
            if let Some(from) = self
                .amounts
                .insert(reply.node, to)
                .filter(|from| *from > to)
            {
                self.falls.insert(reply.node, Fall { at, from, to });
            }
        }
    }

    fn delay(&mut self, run: &Simulation, mut wrong: WrongAnswer) -> Delay {
        let (now, requests) = (run.now(), run.requests().taken());
        let since = match (&mut wrong.flaw, &wrong.answer) {
            (Flaw::Members { missing, extra }, _) => {
                let mut since =
                    |other: &NodeId| *self.wrong_since.entry((wrong.node, *other)).or_insert(now);
                let oldest = missing
                    .iter()
                    .chain(&*extra)
                    .map(&mut since)
                    .min()
                    .unwrap_or(now);
                missing.retain(|other| since(other) == oldest);
                extra.retain(|other| since(other) == oldest);
                Some(oldest)
            }
            (Flaw::Missing(values), _) => {
                let oldest = requests
                    .iter()
                    .find(|request| values.binary_search(&request.value.into()).is_ok());
                *values = Vec::from_iter(oldest.map(|request| request.value.into()));
                oldest.map(|request| request.at)
            }
            (Flaw::TooLow { .. }, Some(Answer::Sum(answer))) => {
                let mut sum = 0;
                let mut owed = requests.iter().filter(|request| !request.is_orphan);
                let first_beyond = owed.find(|request| {
                    sum += i64::from(request.value);
                    sum > *answer
                });
                first_beyond.map(|request| request.at)
            }
            _ => requests.last().map(|request| request.at),
        };
        Delay {
            fall: self.falls.get(&wrong.node).copied(),
            wrong,
            since: since.unwrap_or(now),
        }
    }

    /// Returns a new entry of the log in which a node drops a running one from its answer, and that one.
    pub(super) fn dropped_living<'a>(
        &mut self,
        run: &'a Simulation,
    ) -> Option<(&'a Entry, NodeId)> {
        let length = run.journal().length();
        let mut entries = (std::mem::replace(&mut self.entries, length)..length)
            .filter_map(|number| run.journal().get(number));
        entries.find_map(|entry| match entry.what {
            EventKind::Believes {
                about,
                is: Liveness::Dead,
                ..
            } if is_up(run, about) => Some((entry, about)),
            _ => None,
        })
    }
}

fn is_up(run: &Simulation, node: NodeId) -> bool {
    run.members()
        .get(node)
        .is_some_and(|member| member.status == Status::Up)
}

/// Writes a span as people say it.
pub(super) fn in_seconds(span: Span) -> String {
    tenths(SimTime::ZERO + span)
}

/// Returns what the run shows about a wrong answer, in whole sentences.
pub(super) fn cause(run: &Simulation, delay: &Delay) -> Option<String> {
    let is_silent = run.network().tally().sent == 0;
    let silence =
        || is_silent.then(|| "Nobody sent any message. Does a line with send ever run?".to_owned());
    delay
        .fall
        .map(|fall| fall_sentence(fall, &delay.wrong))
        .or_else(|| forgotten_requests(run, &delay.wrong))
        .or_else(silence)
        .or_else(|| match &delay.wrong.flaw {
            Flaw::Members { extra, .. } if !extra.is_empty() => {
                returned_member(run, delay, extra[0])
            }
            Flaw::Members { missing, .. } => {
                unlisted_sender(run, delay, missing).or_else(|| missing_messages(run, delay))
            }
            _ => missing_messages(run, delay),
        })
}

/// Returns the entries of the wrong node's log since it could have known better, the latest first.
fn recent_log<'a>(run: &'a Simulation, delay: &'a Delay) -> impl Iterator<Item = &'a Entry> {
    let log = run.journal().of_node(run.last_entry(delay.wrong.node));
    log.map(|(_, entry)| entry)
        .take_while(|entry| entry.at >= delay.since)
}

fn fall_sentence(Fall { at, from, to }: Fall, wrong: &WrongAnswer) -> String {
    let what = match wrong.answer {
        Some(Answer::Values(_)) => "the number of its values",
        _ => "its answer",
    };
    format!(
        "At {} {what} fell from {from} to {to}. Can an old message overwrite something newer?",
        tenths(at)
    )
}

/// Tells of requests that a node's answer lacks although the node took them.
fn forgotten_requests(run: &Simulation, wrong: &WrongAnswer) -> Option<String> {
    let taken_here = |request: &&Request| request.node == wrong.node && !request.is_orphan;
    let mut taken = run
        .requests()
        .taken()
        .iter()
        .filter(taken_here)
        .map(|request| i64::from(request.value));
    let what = match (&wrong.flaw, &wrong.answer) {
        (Flaw::Missing(values), _) => format!(
            "the request {}",
            taken.find(|value| values.contains(value))?
        ),
        (Flaw::TooLow { .. }, Some(Answer::Sum(answer))) => {
            format!(
                "requests for {}",
                Some(taken.sum::<i64>()).filter(|sum| sum > answer)?
            )
        }
        _ => return None,
    };
    Some(format!(
        "It took {what} itself. Does on_request keep request.value where answer() finds it, and does it stay?"
    ))
}

/// Tells that a node has dropped a dead one, and lists it again.
fn returned_member(run: &Simulation, delay: &Delay, dead: NodeId) -> Option<String> {
    let is_drop = |entry: &&Entry| matches!(entry.what, EventKind::Believes { about, is: Liveness::Dead, .. } if about == dead);
    Some(format!(
        "It had dropped {} at {}, and then took it back. Can an old message about a dead node count as news?",
        run.directory().label(dead),
        tenths(recent_log(run, delay).find(is_drop)?.at)
    ))
}

/// Tells that a node does not list another from which it has had a message.
fn unlisted_sender(run: &Simulation, delay: &Delay, missing: &[NodeId]) -> Option<String> {
    let from_missing = |entry: &Entry| {
        Some((
            entry
                .what
                .arrival()?
                .from
                .filter(|from| missing.contains(from))?,
            entry.at,
        ))
    };
    let (sender, at) = recent_log(run, delay).find_map(from_missing)?;
    Some(format!(
        "It got a message from {} at {}. Does on_message note the sender, and does answer() keep it for some rounds? \
        now() counts milliseconds.",
        run.directory().label(sender),
        tenths(at)
    ))
}

/// Tells that no more messages come to a node, and how many were lost.
fn missing_messages(run: &Simulation, delay: &Delay) -> Option<String> {
    let arrivals = || recent_log(run, delay).filter(|entry| entry.what.arrival().is_some());
    let is_fresh = |entry: &Entry| {
        run.now().since(entry.at).as_micros() < SILENT_ROUNDS * run.round().as_micros()
    };
    if run.journal().dropped() > 0 || arrivals().next().is_some_and(is_fresh) {
        return None;
    }
    let lost = recent_log(run, delay).filter(|entry| entry.what.undelivered().is_some());
    let (name, since) = (run.directory().label(delay.wrong.node), tenths(delay.since));
    match (arrivals().count() as u64, lost.count() as u64) {
        (0, 0) => Some(format!(
            "No message has come to {name} since {since}. Who should have told it?"
        )),
        (_, 0) => None,
        (arrived, lost) => Some(format!(
            "Since {since} it has received {}, and {} lost. The sender is not told of a loss: does it try again?",
            counted(arrived, "message"),
            plural(lost, "was", "were")
        )),
    }
}
