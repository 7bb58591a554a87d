//! Watches the answers in a room with a question: for how long nodes are wrong.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::sort;
use crate::base::time::{SimTime, Span, tenths};
use crate::command::Command;
use crate::message::{Liveness, NodeId};
use crate::protocol::{Answer, Question};
use crate::simulation::journal::{Entry, EventKind};
use crate::simulation::question::{Flaw, Poll, WrongAnswer};
use crate::simulation::{Ran, Simulation, Status};

/// The longest time, and the most work, in which a detector that has missed its deadline may show that it is only slow.
const SLOW_DETECTOR_DELAY_MAX: Span = Span::from_secs(300);
const SLOW_DETECTOR_WORK_MAX: u64 = 2_000_000;
/// The least time between two polls of the answers.
pub(super) const POLL_PERIOD: Span = Span::from_millis(100);

/// A wrong answer, and the time since which the node could have known better.
#[derive(Clone, Debug)]
pub(super) struct OverdueAnswer {
    pub(super) wrong_answer: WrongAnswer,
    pub(super) since: SimTime,
    /// The latest decrease of the node's answer.
    pub(super) latest_decrease: Option<Decrease>,
    /// The time at which the node first dropped the dead member that it lists.
    dropped_at: Option<SimTime>,
}

/// A decrease of a sum, of a maximum, or of the size of a set.
#[derive(Clone, Copy, Debug)]
pub(super) struct Decrease {
    pub(super) at: SimTime,
    pub(super) from: i64,
    pub(super) to: i64,
}

/// What the polls of a room have shown so far.
#[derive(Debug, Default)]
pub(super) struct AnswerWatch {
    /// The incarnation of each node that was running at the latest poll; `None` before the first.
    running: Option<BTreeMap<NodeId, u32>>,
    /// The time at which a node has last joined, restarted or thawed.
    returned_at: BTreeMap<NodeId, SimTime>,
    /// For each pair of a node and a member, the time since which the node has been wrong about whether the member runs.
    wrong_since: BTreeMap<(NodeId, NodeId), SimTime>,
    /// For each node and each dead member that it has listed, the time at which it first dropped that member.
    listed_dead: BTreeMap<(NodeId, NodeId), Option<SimTime>>,
    /// Each node's latest sum, or size of its set.
    latest_amounts: BTreeMap<NodeId, i64>,
    /// Each node's latest decrease.
    latest_decreases: BTreeMap<NodeId, Decrease>,
    /// The first poll since which some answer has been wrong.
    unsettled_since: Option<SimTime>,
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
        self.note_comings_and_goings(run);
        self.note_decreases(&poll, run.now());
        let wrong_answers: Vec<WrongAnswer> = poll
            .replies
            .iter()
            .filter_map(|reply| run.wrong_answer(&poll, reply))
            .collect();
        self.note_drops(&wrong_answers, run.now());
        self.unsettled_since =
            (!wrong_answers.is_empty()).then(|| self.unsettled_since.unwrap_or(run.now()));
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

    /// Starts the clocks anew for each node that has begun or ceased to run: its own, and those of the others about it.
    fn note_comings_and_goings(&mut self, run: &Simulation) {
        let members = run
            .members()
            .iter()
            .filter(|(_, it)| it.status == Status::Up);
        let running = sort::map_of(members.map(|(id, it)| (id, it.node.incarnation())));

        if let Some(before) = self.running.take().filter(|before| *before != running) {
            let is_steady = |node: &NodeId| before.get(node) == running.get(node);
            self.wrong_since
                .retain(|(node, member), _| is_steady(node) && is_steady(member));
            self.listed_dead
                .retain(|(node, member), _| is_steady(node) && is_steady(member));
            self.latest_amounts.retain(|node, _| is_steady(node));

            let returned = running.keys().filter(|node| !is_steady(node));
            self.returned_at
                .extend(returned.map(|node| (*node, run.now())));
        }
        self.running = Some(running);
    }

    /// Notes the dead members that nodes list, and those that they list no longer.
    fn note_drops(&mut self, wrong_answers: &[WrongAnswer], now: SimTime) {
        let mut listed = BTreeSet::new();
        for wrong in wrong_answers {
            for dead in dead_members(wrong) {
                listed.insert((wrong.node, *dead));
                self.listed_dead.entry((wrong.node, *dead)).or_default();
            }
        }

        for (pair, dropped_at) in &mut self.listed_dead {
            if !listed.contains(pair) {
                dropped_at.get_or_insert(now);
            }
        }
    }

    /// Notes each answer that is smaller than in the previous poll.
    fn note_decreases(&mut self, poll: &Poll, at: SimTime) {
        for reply in &poll.replies {
            let amount = match &reply.answer {
                Some(Answer::Sum(number) | Answer::Max(number)) => *number,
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
        let now = run.now();
        let requests = run.requests().taken();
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
            (Flaw::NotHighest { expected }, _) => {
                let first = requests
                    .iter()
                    .find(|request| i64::from(request.value) == *expected);
                first.map(|request| request.at)
            }
            // A crash and a newcomer change these truths too.
            (_, Some(Answer::Guess(_) | Answer::Leader(_))) => {
                let changes_nodes = |command: &Command| {
                    matches!(
                        command,
                        Command::Kill(_) | Command::New { .. } | Command::Restart { .. }
                    )
                };
                let latest_change = run
                    .commands()
                    .iter()
                    .rfind(|it| changes_nodes(&it.command))
                    .map(|it| it.moment.at);
                latest_change
                    .max(requests.last().map(|request| request.at))
                    .max(self.unsettled_since)
            }
            // Any other answer could have been right only after the latest request, and the latest return of a node.
            _ => requests.last().map(|request| {
                request
                    .at
                    .max(self.returned_at.values().copied().max().unwrap_or_default())
            }),
        };
        let returned_at = self
            .returned_at
            .get(&wrong.node)
            .copied()
            .unwrap_or_default();

        OverdueAnswer {
            latest_decrease: self.latest_decreases.get(&wrong.node).copied(),
            dropped_at: dead_members(&wrong)
                .first()
                .and_then(|dead| *self.listed_dead.get(&(wrong.node, *dead))?),
            wrong_answer: wrong,
            since: since.unwrap_or(now).max(returned_at),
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

/// Returns the dead members that an answer lists.
fn dead_members(wrong: &WrongAnswer) -> &[NodeId] {
    match &wrong.flaw {
        Flaw::Members { extra, .. } => extra,
        _ => &[],
    }
}

/// What a node does about a dead member that it lists for too long.
pub(super) enum LateDetection {
    /// It drops the member after that delay, and is right for as long again.
    Slow(Span),
    /// It drops the member, and lists it again.
    TakenBack { member: NodeId, dropped_at: SimTime },
}

/// Lets a copy of the room run on, to see what becomes of a dead member in an answer. `None` if that takes too long.
pub(super) fn late_detection(run: &Simulation, overdue: &OverdueAnswer) -> Option<LateDetection> {
    let member = *dead_members(&overdue.wrong_answer).first()?;
    let port = member.port()?;
    let mut dropped_at = overdue.dropped_at;
    let work_max = run.work() + SLOW_DETECTOR_WORK_MAX;
    let mut run = run.clone();
    loop {
        let now = run.now();
        let is_listed = matches!(run.answer(overdue.wrong_answer.node)?, Answer::Ports(ports) if ports.contains(&port));
        match dropped_at {
            Some(dropped_at) if is_listed => {
                return Some(LateDetection::TakenBack { member, dropped_at });
            }
            Some(at) if now.since(at) >= at.since(overdue.since) => {
                return Some(LateDetection::Slow(at.since(overdue.since)));
            }
            None if now.since(overdue.since) > SLOW_DETECTOR_DELAY_MAX => return None,
            None if !is_listed => dropped_at = Some(now),
            _ => {}
        }

        if run.run_until(now + POLL_PERIOD, work_max.checked_sub(run.work())?) != Ran::ToTheEnd {
            return None;
        }
    }
}
