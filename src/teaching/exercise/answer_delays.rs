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
pub(super) struct OverdueAnswer {
    pub(super) wrong_answer: WrongAnswer,
    pub(super) since: SimTime,
    /// The latest decrease of the node's answer.
    latest_decrease: Option<Decrease>,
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
    latest_amounts: BTreeMap<NodeId, i64>,
    /// Each node's latest decrease.
    latest_decreases: BTreeMap<NodeId, Decrease>,
    /// The number of log entries that have been examined.
    examined_entry_count: u64,
}

impl AnswerWatch {
    /// Polls the nodes. Returns the answer that has been wrong for the longest time, with only the oldest of its errors.
    pub(super) fn poll_oldest_wrong_answer(
        &mut self,
        run: &Simulation,
        question: Question,
    ) -> Option<OverdueAnswer> {
        let poll = run.poll(question);
        self.note_decreases(&poll, run.now());
        let wrong_answers: Vec<WrongAnswer> = poll
            .replies
            .iter()
            .filter_map(|reply| run.wrong_answer(&poll, reply))
            .collect();
        // A pair ends when a running member is listed again. Pairs about dead members stay, so that listing one again does not restart
        // the clock.
        self.wrong_since.retain(|(node, member), _| {
            let lacks_member = |wrong: &WrongAnswer| matches!(&wrong.flaw, Flaw::Members { missing, .. } if missing.contains(member));
            !is_up(run, *member) || wrong_answers.iter().any(|wrong| wrong.node == *node && lacks_member(wrong))
        });
        let overdue_answers: Vec<OverdueAnswer> = wrong_answers
            .into_iter()
            .map(|wrong| self.date_and_keep_oldest_errors(run, wrong))
            .collect();
        overdue_answers
            .into_iter()
            .min_by_key(|overdue| overdue.since)
    }

    /// Notes each answer that is smaller than in the previous poll.
    fn note_decreases(&mut self, poll: &Poll, at: SimTime) {
        for reply in &poll.replies {
            let amount = match &reply.answer {
                Some(Answer::Sum(sum)) => *sum,
                Some(Answer::Values(values)) => values.len() as i64,
                _ => continue,
            };
            if let Some(from) = self
                .latest_amounts
                .insert(reply.node, amount)
                .filter(|from| *from > amount)
            {
                self.latest_decreases.insert(
                    reply.node,
                    Decrease {
                        at,
                        from,
                        to: amount,
                    },
                );
            }
        }
    }

    /// Finds the time since which an answer has been wrong, and drops all but its oldest errors.
    fn date_and_keep_oldest_errors(
        &mut self,
        run: &Simulation,
        mut wrong: WrongAnswer,
    ) -> OverdueAnswer {
        let (now, requests) = (run.now(), run.requests().taken());
        let since = match (&mut wrong.flaw, &wrong.answer) {
            (Flaw::Members { missing, extra }, _) => {
                let mut wrong_since =
                    |member: &NodeId| *self.wrong_since.entry((wrong.node, *member)).or_insert(now);
                let earliest_time = missing
                    .iter()
                    .chain(&*extra)
                    .map(&mut wrong_since)
                    .min()
                    .unwrap_or(now);
                missing.retain(|member| wrong_since(member) == earliest_time);
                extra.retain(|member| wrong_since(member) == earliest_time);
                Some(earliest_time)
            }
            (Flaw::Missing(values), _) => {
                let oldest_request = requests
                    .iter()
                    .find(|request| values.binary_search(&request.value.into()).is_ok());
                *values = Vec::from_iter(oldest_request.map(|request| request.value.into()));
                oldest_request.map(|request| request.at)
            }
            (Flaw::TooLow { .. }, Some(Answer::Sum(answer))) => {
                let mut sum = 0;
                let mut required_requests = requests.iter().filter(|request| !request.is_orphan);
                let first_uncounted = required_requests.find(|request| {
                    sum += i64::from(request.value);
                    sum > *answer
                });
                first_uncounted.map(|request| request.at)
            }
            // Any other answer could have been right only after the latest request.
            _ => requests.last().map(|request| request.at),
        };
        OverdueAnswer {
            latest_decrease: self.latest_decreases.get(&wrong.node).copied(),
            wrong_answer: wrong,
            since: since.unwrap_or(now),
        }
    }

    /// Looks through the new log entries for a node that drops a running one from its answer. Returns the entry and the dropped node.
    pub(super) fn scan_new_entries_for_dropped_node<'a>(
        &mut self,
        run: &'a Simulation,
    ) -> Option<(&'a Entry, NodeId)> {
        let length = run.journal().length();
        let mut entries = (std::mem::replace(&mut self.examined_entry_count, length)..length)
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

/// Formats a span in seconds, like `2.5 s`.
pub(super) fn format_seconds(span: Span) -> String {
    tenths(SimTime::ZERO + span)
}

/// Returns the likely cause of a wrong answer, in whole sentences, if the run shows one.
pub(super) fn likely_cause(run: &Simulation, overdue: &OverdueAnswer) -> Option<String> {
    let is_silent = run.network().tally().sent == 0;
    let silence_hint =
        || is_silent.then(|| "Nobody sent any message. Does a line with send ever run?".to_owned());
    overdue
        .latest_decrease
        .map(|decrease| decrease_hint(decrease, &overdue.wrong_answer))
        .or_else(|| forgotten_requests_hint(run, &overdue.wrong_answer))
        .or_else(silence_hint)
        .or_else(|| match &overdue.wrong_answer.flaw {
            Flaw::Members { extra, .. } if !extra.is_empty() => {
                relisted_member_hint(run, overdue, extra[0])
            }
            Flaw::Members { missing, .. } => unlisted_sender_hint(run, overdue, missing)
                .or_else(|| missing_messages_hint(run, overdue)),
            _ => missing_messages_hint(run, overdue),
        })
}

/// Returns the entries of the wrong node's log since it could have known better, the latest first.
fn node_log_since_wrong<'a>(
    run: &'a Simulation,
    overdue: &'a OverdueAnswer,
) -> impl Iterator<Item = &'a Entry> {
    let log = run
        .journal()
        .of_node(run.last_entry(overdue.wrong_answer.node));
    log.map(|(_, entry)| entry)
        .take_while(|entry| entry.at >= overdue.since)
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
    let forgotten_phrase = match (&wrong.flaw, &wrong.answer) {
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
        "It took {forgotten_phrase} itself. Does on_request keep request.value where answer() finds it, and does it stay?"
    ))
}

/// Returns a hint if a node has dropped a dead one, and lists it again.
fn relisted_member_hint(run: &Simulation, overdue: &OverdueAnswer, dead: NodeId) -> Option<String> {
    let is_drop = |entry: &&Entry| matches!(entry.what, EventKind::Believes { about, is: Liveness::Dead, .. } if about == dead);
    Some(format!(
        "It had dropped {} at {}, and then took it back. Can an old message about a dead node count as news?",
        run.directory().label(dead),
        tenths(node_log_since_wrong(run, overdue).find(is_drop)?.at)
    ))
}

/// Returns a hint if a node does not list another from which it has had a message.
fn unlisted_sender_hint(
    run: &Simulation,
    overdue: &OverdueAnswer,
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
    let (sender, at) = node_log_since_wrong(run, overdue).find_map(arrival_from_missing)?;
    Some(format!(
        "It got a message from {} at {}. Does on_message note the sender, and does answer() keep it for some rounds? \
        now() counts milliseconds.",
        run.directory().label(sender),
        tenths(at)
    ))
}

/// Returns the time of the latest message that has come to a node, if that was some rounds ago.
pub(super) fn nothing_received_since(run: &Simulation, node: NodeId) -> Option<SimTime> {
    let mut log = run.journal().of_node(run.last_entry(node));
    let (_, latest) = log.find(|(_, entry)| entry.what.arrival().is_some())?;
    (!is_recent(run, latest)).then_some(latest.at)
}

fn is_recent(run: &Simulation, entry: &Entry) -> bool {
    run.now().since(entry.at).as_micros() < SILENT_ROUNDS * run.round().as_micros()
}

/// Returns a hint if no more messages come to a node, with the number of lost ones.
fn missing_messages_hint(run: &Simulation, overdue: &OverdueAnswer) -> Option<String> {
    let arrivals =
        || node_log_since_wrong(run, overdue).filter(|entry| entry.what.arrival().is_some());
    if run.journal().dropped() > 0 || arrivals().next().is_some_and(|entry| is_recent(run, entry)) {
        return None;
    }
    let losses =
        node_log_since_wrong(run, overdue).filter(|entry| entry.what.undelivered().is_some());
    let (name, since) = (
        run.directory().label(overdue.wrong_answer.node),
        tenths(overdue.since),
    );
    match (arrivals().count() as u64, losses.count() as u64) {
        (0, 0) => Some(format!(
            "No message has come to {name} since {since}. Who should have told it?"
        )),
        (_, 0) => None,
        (arrived, lost) => Some(format!(
            "Since {since} it has received {}, and {} lost. The sender is not told of a loss: does it try again until the receiver \
             has it, and does the receiver accept what comes late?",
            counted(arrived, "message"),
            plural(lost, "was", "were")
        )),
    }
}
