//! The answers in a room with a question: for how long nodes are wrong, and why.

use std::collections::BTreeMap;

use crate::base::english::{counted, plural};
use crate::base::time::{SimTime, Span, tenths};
use crate::journal::{Entry, EventKind};
use crate::message::{Liveness, NodeId};
use crate::protocol::{Answer, Question};
use crate::simulation::question::{Flaw, WrongAnswer};
use crate::simulation::requests::Request;
use crate::simulation::{Simulation, Status};

/// A wrong answer, and the time since which the node could have known better.
#[derive(Clone, Debug)]
pub(super) struct Delay {
    pub(super) wrong: WrongAnswer,
    pub(super) since: SimTime,
}

/// What the polls of a room have shown.
#[derive(Debug, Default)]
pub(super) struct Answers {
    /// The time since which a node has been wrong about whether another runs.
    wrong_since: BTreeMap<(NodeId, NodeId), SimTime>,
    /// The number of log entries that it has looked at.
    entries: u64,
}

impl Answers {
    /// Asks the nodes. Returns the answer that has been wrong for the longest time, with only the oldest of its errors.
    pub(super) fn longest_delay(&mut self, run: &Simulation, question: Question) -> Option<Delay> {
        let poll = run.poll(question);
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

/// Returns what the log tells about a wrong answer, in whole sentences.
pub(super) fn cause(run: &Simulation, Delay { wrong, since }: &Delay) -> Option<String> {
    let name = run.directory().label(wrong.node);
    if let Some(value) = forgotten_request(run, wrong) {
        return Some(format!(
            "It took the request {value} itself. Does on_request keep request.value where answer() \
            finds it, and does it stay?"
        ));
    }
    if run.network().tally().sent == 0 {
        return Some("Nobody sent any message. Does the script call send?".to_owned());
    }
    let log = || {
        run.journal()
            .of_node(run.last_entry(wrong.node))
            .map(|(_, entry)| entry)
    };
    if let Flaw::Members { extra, .. } = &wrong.flaw
        && let Some(other) = extra.first()
    {
        let is_drop = |entry: &&Entry| matches!(entry.what, EventKind::Believes { about, is: Liveness::Dead, .. } if about == *other);
        let dropped = log().take_while(|entry| entry.at >= *since).find(is_drop)?;
        return Some(format!(
            "It had dropped {} at {}, and then took it back. Can an old message about a dead node count as news?",
            run.directory().label(*other),
            tenths(dropped.at)
        ));
    }
    let recent = || log().take_while(|entry| entry.at >= *since);
    let lost = recent()
        .filter(|entry| entry.what.undelivered().is_some())
        .count() as u64;
    match (
        recent()
            .filter(|entry| entry.what.arrival().is_some())
            .count() as u64,
        lost,
    ) {
        _ if run.journal().dropped() > 0 => None,
        (0, 0) => Some(format!(
            "No message has come to {name} since {}. Who should have told it?",
            tenths(*since)
        )),
        (_, 0) => None,
        (arrived, _) => Some(format!(
            "Since {} it has received {}, and {} lost. The sender is not told of a loss: does it try again?",
            tenths(*since),
            counted(arrived, "message"),
            plural(lost, "was", "were")
        )),
    }
}

/// Returns the value of a request that a node's answer lacks although the node took it.
fn forgotten_request(run: &Simulation, wrong: &WrongAnswer) -> Option<u32> {
    let taken_here = |request: &&Request| request.node == wrong.node && !request.is_orphan;
    let mut requests = run.requests().taken().iter().filter(taken_here);
    let request = match (&wrong.flaw, &wrong.answer) {
        (Flaw::Missing(values), _) => {
            requests.find(|request| values.contains(&request.value.into()))
        }
        (Flaw::TooLow { .. }, Some(Answer::Sum(answer))) => {
            requests.find(|request| i64::from(request.value) > *answer)
        }
        _ => None,
    };
    request.map(|request| request.value)
}
