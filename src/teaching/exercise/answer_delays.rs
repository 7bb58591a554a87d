//! Watches the answers in a room with a question: for how long nodes are wrong, and the likely cause.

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
pub(super) struct AnswerDelay {
    pub(super) wrong: WrongAnswer,
    pub(super) since: SimTime,
    /// The latest decrease of the node's answer.
    decrease: Option<Decrease>,
}

/// A decrease of a sum, or of the size of a set.
#[derive(Clone, Copy, Debug)]
struct Decrease {
    at: SimTime,
    from: i64,
    to: i64,
}

/// What the polls of a room have shown so far.
#[derive(Debug, Default)]
pub(super) struct AnswerWatch {
    /// For each pair of a node and a member, the time since which the node has been wrong about whether the member runs.
    wrong_since: BTreeMap<(NodeId, NodeId), SimTime>,
    /// Each node's latest sum, or size of its set.
    amounts: BTreeMap<NodeId, i64>,
    /// Each node's latest decrease.
    decreases: BTreeMap<NodeId, Decrease>,
    /// The number of log entries that have been examined.
    examined_entries: u64,
}

impl AnswerWatch {
    /// Polls the nodes. Returns the answer that has been wrong for the longest time, with only the oldest of its errors.
    pub(super) fn longest_delay(
        &mut self,
        run: &Simulation,
        question: Question,
    ) -> Option<AnswerDelay> {
        let poll = run.poll(question);
        self.note_decreases(&poll, run.now());
        let wrong_answers: Vec<WrongAnswer> = poll
            .replies
            .iter()
            .filter_map(|reply| run.wrong_answer(&poll, reply))
            .collect();
        // A dead node that comes back into an answer has not been noticed yet.
        self.wrong_since.retain(|(node, member), _| {
            let lacks_member = |wrong: &WrongAnswer| matches!(&wrong.flaw, Flaw::Members { missing, .. } if missing.contains(member));
            !is_up(run, *member) || wrong_answers.iter().any(|wrong| wrong.node == *node && lacks_member(wrong))
        });
        let delays: Vec<AnswerDelay> = wrong_answers
            .into_iter()
            .map(|wrong| self.measure_delay(run, wrong))
            .collect();
        delays.into_iter().min_by_key(|delay| delay.since)
    }

    /// Notes each answer that is smaller than in the previous poll.
    fn note_decreases(&mut self, poll: &Poll, at: SimTime) {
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
                self.decreases.insert(reply.node, Decrease { at, from, to });
            }
        }
    }

    /// Finds the time since which an answer has been wrong, and drops all but its oldest errors.
    fn measure_delay(&mut self, run: &Simulation, mut wrong: WrongAnswer) -> AnswerDelay {
        let (now, requests) = (run.now(), run.requests().taken());
        let since = match (&mut wrong.flaw, &wrong.answer) {
            (Flaw::Members { missing, extra }, _) => {
                let mut wrong_since =
                    |member: &NodeId| *self.wrong_since.entry((wrong.node, *member)).or_insert(now);
                let oldest = missing
                    .iter()
                    .chain(&*extra)
                    .map(&mut wrong_since)
                    .min()
                    .unwrap_or(now);
                missing.retain(|member| wrong_since(member) == oldest);
                extra.retain(|member| wrong_since(member) == oldest);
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
                let mut required = requests.iter().filter(|request| !request.is_orphan);
                let first_uncounted = required.find(|request| {
                    sum += i64::from(request.value);
                    sum > *answer
                });
                first_uncounted.map(|request| request.at)
            }
            _ => requests.last().map(|request| request.at),
        };
        AnswerDelay {
            decrease: self.decreases.get(&wrong.node).copied(),
            wrong,
            since: since.unwrap_or(now),
        }
    }

    /// Looks through the new log entries for a node that drops a running one from its answer. Returns the entry and the dropped node.
    pub(super) fn find_dropped_running_node<'a>(
        &mut self,
        run: &'a Simulation,
    ) -> Option<(&'a Entry, NodeId)> {
        let length = run.journal().length();
        let mut entries = (std::mem::replace(&mut self.examined_entries, length)..length)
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

/// Formats a span in seconds with one decimal.
pub(super) fn format_seconds(span: Span) -> String {
    tenths(SimTime::ZERO + span)
}

/// Returns the likely cause of a wrong answer, in whole sentences, if the run shows one.
pub(super) fn likely_cause(run: &Simulation, delay: &AnswerDelay) -> Option<String> {
    let is_silent = run.network().tally().sent == 0;
    let silence_hint =
        || is_silent.then(|| "Nobody sent any message. Does a line with send ever run?".to_owned());
    delay
        .decrease
        .map(|decrease| decrease_hint(decrease, &delay.wrong))
        .or_else(|| forgotten_requests_hint(run, &delay.wrong))
        .or_else(silence_hint)
        .or_else(|| match &delay.wrong.flaw {
            Flaw::Members { extra, .. } if !extra.is_empty() => {
                returned_member_hint(run, delay, extra[0])
            }
            Flaw::Members { missing, .. } => unlisted_sender_hint(run, delay, missing)
                .or_else(|| missing_messages_hint(run, delay)),
            _ => missing_messages_hint(run, delay),
        })
}

/// Returns the entries of the wrong node's log since it could have known better, the latest first.
fn recent_log<'a>(run: &'a Simulation, delay: &'a AnswerDelay) -> impl Iterator<Item = &'a Entry> {
    let log = run.journal().of_node(run.last_entry(delay.wrong.node));
    log.map(|(_, entry)| entry)
        .take_while(|entry| entry.at >= delay.since)
}

/// Returns the hint for an answer that has decreased.
fn decrease_hint(Decrease { at, from, to }: Decrease, wrong: &WrongAnswer) -> String {
    let subject = match wrong.answer {
        Some(Answer::Values(_)) => "the number of its values",
        _ => "its answer",
    };
    format!(
        "At {} {subject} fell from {from} to {to}. Can an old message overwrite something newer?",
        tenths(at)
    )
}

/// Returns a hint if a node's answer lacks requests that the node took itself.
fn forgotten_requests_hint(run: &Simulation, wrong: &WrongAnswer) -> Option<String> {
    let is_taken_here = |request: &&Request| request.node == wrong.node && !request.is_orphan;
    let mut taken_values = run
        .requests()
        .taken()
        .iter()
        .filter(is_taken_here)
        .map(|request| i64::from(request.value));
    let forgotten = match (&wrong.flaw, &wrong.answer) {
        (Flaw::Missing(values), _) => format!(
            "the request {}",
            taken_values.find(|value| values.contains(value))?
        ),
        (Flaw::TooLow { .. }, Some(Answer::Sum(answer))) => {
            format!(
                "requests for {}",
                Some(taken_values.sum::<i64>()).filter(|sum| sum > answer)?
            )
        }
        _ => return None,
    };
    Some(format!(
        "It took {forgotten} itself. Does on_request keep request.value where answer() finds it, and does it stay?"
    ))
}

/// Returns a hint if a node has dropped a dead one, and lists it again.
fn returned_member_hint(run: &Simulation, delay: &AnswerDelay, dead: NodeId) -> Option<String> {
    let is_drop = |entry: &&Entry| matches!(entry.what, EventKind::Believes { about, is: Liveness::Dead, .. } if about == dead);
    Some(format!(
        "It had dropped {} at {}, and then took it back. Can an old message about a dead node count as news?",
        run.directory().label(dead),
        tenths(recent_log(run, delay).find(is_drop)?.at)
    ))
}

/// Returns a hint if a node does not list another from which it has had a message.
fn unlisted_sender_hint(
    run: &Simulation,
    delay: &AnswerDelay,
    missing: &[NodeId],
) -> Option<String> {
    let arrival_from_missing = |entry: &Entry| {
        Some((
            entry
                .what
                .arrival()?
                .from
                .filter(|from| missing.contains(from))?,
            entry.at,
        ))
    };
    let (sender, at) = recent_log(run, delay).find_map(arrival_from_missing)?;
    Some(format!(
        "It got a message from {} at {}. Does on_message note the sender, and does answer() keep it for some rounds? \
        now() counts milliseconds.",
        run.directory().label(sender),
        tenths(at)
    ))
}

/// Returns the time of the latest message that has come to a node, if that was some rounds ago.
pub(super) fn silent_since(run: &Simulation, node: NodeId) -> Option<SimTime> {
    let mut log = run.journal().of_node(run.last_entry(node));
    let (_, latest) = log.find(|(_, entry)| entry.what.arrival().is_some())?;
    (!is_recent(run, latest)).then_some(latest.at)
}

fn is_recent(run: &Simulation, entry: &Entry) -> bool {
    run.now().since(entry.at).as_micros() < SILENT_ROUNDS * run.round().as_micros()
}

/// Returns a hint if no more messages come to a node, with the number of lost ones.
fn missing_messages_hint(run: &Simulation, delay: &AnswerDelay) -> Option<String> {
    let arrivals = || recent_log(run, delay).filter(|entry| entry.what.arrival().is_some());
    if run.journal().dropped() > 0 || arrivals().next().is_some_and(|entry| is_recent(run, entry)) {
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
