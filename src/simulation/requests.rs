//! The requests that nodes get, and which of them the room still owes after a node has died.
//!
//! A request is owed while the node that took it lives. When that node dies, what a survivor's answer has stays owed. The rest may be lost.
//! An average has no such rest: it is that of the living nodes.

use std::rc::Rc;

use super::pending::{Checked, Refusal, effect};
use super::{Cause, CommandOrigin, Simulation, Status};
use crate::base::english::grouped;
use crate::base::rng::mix;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Nemesis, NodeRef, REQUEST_VALUE_MAX, Target};
use crate::message::NodeId;
use crate::node::Input;
use crate::protocol::{Answer, Question};

/// The most requests to one script.
const REQUESTS_MAX: usize = 10_000;
/// The highest value that the room picks for a sum.
const SUMMAND_MAX: u64 = 9;

/// The same for a maximum or an average.
const MEASUREMENT_MAX: u64 = 99;

/// A request that `on_request` has taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Request {
    pub node: NodeId,
    pub value: u32,
    pub at: SimTime,
    /// The node has died since.
    pub is_orphan: bool,
}

/// The requests since the script began.
#[derive(Clone, Debug, Default)]
pub(crate) struct Requests {
    /// In order of time.
    taken: Vec<Request>,
    /// Those for nodes that are frozen, or whose script has not started.
    waiting: Vec<(NodeId, u32)>,
    /// The values of those that were taken, in order and each once, and those of them that are owed.
    pub(super) values: Vec<i64>,
    pub(super) owed_values: Vec<i64>,
    /// Their sum, and the part of it that is owed.
    pub(super) sum: i64,
    pub(super) owed_sum: i64,
}

impl Requests {
    /// Returns those that `on_request` has taken, in order of time.
    pub(crate) fn taken(&self) -> &[Request] {
        &self.taken
    }

    /// Returns whether a request waits for a node that is frozen, or whose script has not started.
    pub(crate) fn is_waiting_at(&self, node: NodeId) -> bool {
        self.waiting.iter().any(|(at, _)| *at == node)
    }

    fn count(&self) -> usize {
        self.taken.len() + self.waiting.len()
    }

    pub(super) fn is_full(&self) -> bool {
        self.count() >= REQUESTS_MAX
    }

    /// Returns whether a request with this value was taken.
    pub(super) fn has(&self, value: i64) -> bool {
        self.values.binary_search(&value).is_ok()
    }

    fn was_given(&self, value: u32) -> bool {
        self.has(value.into()) || self.waiting.iter().any(|(_, waiting)| *waiting == value)
    }

    /// Returns a value that no request has had: one above the highest, if that is allowed.
    fn new_value(&self) -> u32 {
        let taken = self
            .values
            .last()
            .and_then(|value| u32::try_from(*value).ok());
        let highest = self
            .waiting
            .iter()
            .map(|(_, value)| *value)
            .fold(taken.unwrap_or_default(), u32::max);
        let mut values = (highest + 1..=REQUEST_VALUE_MAX).chain(1..);
        values
            .find(|value| !self.was_given(*value))
            .unwrap_or_default()
    }
}

fn insert_in_order(values: &mut Vec<i64>, value: i64) {
    if let Err(place) = values.binary_search(&value) {
        values.insert(place, value);
    }
}

impl Simulation {
    /// Returns the requests since the script began.
    pub(crate) fn requests(&self) -> &Requests {
        &self.requests
    }

    /// Returns whether a request waits for its node, or is scheduled.
    pub(crate) fn expects_requests(&self) -> bool {
        let mut schedules = self.schedules.all().iter();
        !self.requests.waiting.is_empty()
            || schedules
                .any(|schedule| matches!(schedule.plan, Nemesis::Requests { lasts: Some(_), .. }))
    }

    /// Returns the value that the room picks for the next request.
    pub(crate) fn next_request_value(&self) -> u32 {
        match self.script_question() {
            Some(Question::Sum) => (1 + mix(self.requests.count() as u64 + 1) % SUMMAND_MAX) as u32,
            // In no order, so that the latest is seldom the highest, and others with each seed.
            Some(Question::Max | Question::Average) => {
                (1 + mix(mix(self.seed().0) ^ self.requests.count() as u64) % MEASUREMENT_MAX)
                    as u32
            }
            _ => self.requests.new_value(),
        }
    }

    /// Returns the question of the nodes' script, if that takes requests.
    pub(crate) fn check_takes_requests(&self) -> Result<Question, Refusal> {
        match self.script_question().zip(self.script.as_ref()) {
            Some((question, script)) if script.takes_requests() => Ok(question),
            Some((question, _)) if question.is_about_nodes() => {
                Err(format!("the question \"{}\" has no requests; kill a node, or create one", question.name()))
            }
            Some(_) => Err("the script takes no requests; write fn on_request(request)".to_owned()),
            None if let Some(slip) = self.script.as_ref().and_then(|script| script.question_slip()) => {
                Err(format!("requests need a question: {}", slip.text_with_script_place()))
            }
            None => Err("requests need a script with a question, like const QUESTION = \"set\"; and fn on_request(request)".to_owned()),
        }
    }

    pub(super) fn request(&self, target: &Target, value: Option<u32>) -> Checked {
        let question = self.check_takes_requests()?;
        let nobody = "every node is dead; restart all first";
        let ids = self.find_all(target, &[Status::Up, Status::Frozen], nobody, |name, _| {
            format!("{name} is dead; restart {name} first")
        })?;
        if self.requests.count() + ids.len() > REQUESTS_MAX {
            return Err(format!(
                "a script takes at most {} requests; run it anew",
                grouped(REQUESTS_MAX as u64)
            ));
        }
        match (question, value) {
            (Question::Set, Some(value)) if self.requests.was_given(value) => {
                return Err(format!(
                    "{value} was requested before; each value of a set is new, like {}",
                    self.requests.new_value()
                ));
            }
            (Question::Set, Some(_)) if ids.len() > 1 => {
                return Err(
                    "each value of a set is new; name one node, or leave the number out".to_owned(),
                );
            }
            (Question::Sum, Some(0)) => {
                return Err("a request for a sum is a positive number, like 7".to_owned());
            }
            _ => {}
        }
        effect(move |run| {
            for id in ids {
                let value = value.unwrap_or_else(|| run.next_request_value());
                if run.command_origin == CommandOrigin::Person {
                    let target = Target::Node(NodeRef::Name(run.name(id)));
                    run.log_command(&Command::Request {
                        target,
                        value: Some(value),
                    });
                }
                run.give_request(id, value);
            }
        })
    }

    /// Gives a node a request: at once if it can take it, and otherwise by a timer that waits.
    fn give_request(&mut self, id: NodeId, value: u32) {
        let member = self.member(id);
        let timer = member.node.request_timer(value);
        if member.status == Status::Up && member.node.dissemination().script().is_some() {
            self.input(id, Input::Timer(timer), Cause::Other);
        } else {
            Rc::make_mut(&mut self.requests).waiting.push((id, value));
            self.network.wake(id, Span::ZERO, timer);
        }
    }

    /// Counts a request that a node has taken.
    pub(super) fn count_request(&mut self, node: NodeId, value: u32) {
        let at = self.now();
        let requests = Rc::make_mut(&mut self.requests);
        if let Some(place) = requests
            .waiting
            .iter()
            .position(|waiting| *waiting == (node, value))
        {
            requests.waiting.remove(place);
        }
        requests.taken.push(Request {
            node,
            value,
            at,
            is_orphan: false,
        });
        insert_in_order(&mut requests.values, value.into());
        insert_in_order(&mut requests.owed_values, value.into());
        requests.sum += i64::from(value);
        requests.owed_sum += i64::from(value);
        self.watch.forget_agreement();
        self.note_possible_change(true);
        self.note_agreement(false);
    }

    /// Finds out what is still owed, after nodes have died.
    pub(super) fn write_off_requests(&mut self) {
        if self.requests.count() == 0 {
            return;
        }
        let answers: Vec<Answer> = self
            .living()
            .filter_map(|(node, _)| self.answer(node))
            .collect();
        let lives = |node: NodeId| {
            self.members
                .get(node)
                .is_some_and(|member| member.status != Status::Dead)
        };
        let requests = Rc::make_mut(&mut self.requests);
        requests.waiting.retain(|(node, _)| lives(*node));
        requests.owed_values = Vec::new();
        requests.owed_sum = 0;
        for request in &mut requests.taken {
            request.is_orphan |= !lives(request.node);
            if !request.is_orphan {
                insert_in_order(&mut requests.owed_values, request.value.into());
                requests.owed_sum += i64::from(request.value);
            }
        }
        requests.owed_values = requests.true_values(&answers);
        requests.owed_sum = requests.true_sum(&answers);
    }
}

impl Requests {
    /// Returns the values that all nodes should have: those that are owed, and other requested ones in some answer.
    pub(super) fn true_values(&self, answers: &[Answer]) -> Vec<i64> {
        if self.owed_values.len() == self.values.len() {
            return self.values.clone();
        }
        let is_known = |value: &i64| {
            let has_it = |answer: &Answer| match answer {
                Answer::Values(values) => values.binary_search(value).is_ok(),
                _ => *answer == Answer::Max(*value),
            };
            self.owed_values.binary_search(value).is_ok() || answers.iter().any(has_it)
        };
        self.values.iter().copied().filter(is_known).collect()
    }

    /// Returns the sum of those whose nodes have not died since.
    pub(super) fn sum_of_living(&self) -> i64 {
        let living = self.taken.iter().filter(|request| !request.is_orphan);
        living.map(|request| i64::from(request.value)).sum()
    }

    /// Returns the sum that all nodes should have: the one that is owed, or the highest answer that is not too high.
    pub(super) fn true_sum(&self, answers: &[Answer]) -> i64 {
        let sums = answers.iter().filter_map(|answer| match answer {
            Answer::Sum(sum) if *sum <= self.sum => Some(*sum),
            _ => None,
        });
        sums.fold(self.owed_sum, i64::max)
    }
}
