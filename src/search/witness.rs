//! The node that lacks a value at the end of a failed run, the node that holds it and since when, and the messages that carry it.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::replay::{AnswerChange, Replay, SentMessage, Step};
use super::tables::News;
use crate::base::sort;
use crate::command::Command;
use crate::message::NodeId;
use crate::protocol::Answer;
use crate::protocol::script::BUILT_IN_FIELDS;
use crate::runs::room::Room;
use crate::simulation::question::{Flaw, Judgement, WrongAnswer};

/// What a node lacks.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Wanted {
    Favourite(News),
    /// A value of a set, or a maximum.
    Value(i64),
    /// A node that runs.
    Member(NodeId),
    /// The news that a node no longer runs.
    Death(NodeId),
    /// Any sum above this one.
    SumAbove(i64),
    /// The answer of another node.
    Answer(Answer),
}

impl Wanted {
    /// Returns what one answer lacks that another has.
    fn between(lacking: &Answer, other: &Answer, flaw: Option<&Flaw>) -> Option<Self> {
        let wanted = match (lacking, other, flaw) {
            (_, _, Some(Flaw::Missing(values))) => values
                .iter()
                .copied()
                .map(Self::Value)
                .find(|wanted| wanted.is_in(other))?,
            (_, _, Some(Flaw::NotHighest { expected })) => Self::Value(*expected),
            (Answer::Leader(_), Answer::Leader(Some(_)), Some(_)) => Self::Answer(other.clone()),
            (Answer::Sum(sum), ..) => Self::SumAbove(*sum),
            (Answer::Any(_), ..) => Self::Answer(other.clone()),
            _ => return None,
        };
        (wanted.is_in(other) && !wanted.is_in(lacking)).then_some(wanted)
    }

    /// Returns the first item that an answer is wrong about, if it has items.
    pub(super) fn from_flaw(flaw: &Flaw) -> Option<Self> {
        match flaw {
            Flaw::Members { missing, extra } => {
                let death = extra.first().copied().map(Self::Death);
                death.or(missing.first().copied().map(Self::Member))
            }
            Flaw::Missing(values) => values.first().copied().map(Self::Value),
            Flaw::NotHighest { expected } => Some(Self::Value(*expected)),
            Flaw::LeaderDown(node) => Some(Self::Death(*node)),
            _ => None,
        }
    }

    pub(super) fn is_in(&self, answer: &Answer) -> bool {
        let lists =
            |ports: &[u16], node: &NodeId| node.port().is_some_and(|port| ports.contains(&port));
        match (self, answer) {
            (Self::Value(value), Answer::Values(values)) => values.contains(value),
            (Self::Value(value), Answer::Max(max)) => max == value,
            (Self::Death(node), Answer::Leader(port)) => *port != node.port(),
            (Self::Member(node), Answer::Ports(ports)) => lists(ports, node),
            (Self::Death(node), Answer::Ports(ports)) => !lists(ports, node),
            (Self::SumAbove(low), Answer::Sum(sum)) => sum > low,
            (Self::Answer(wanted), _) => wanted == answer,
            _ => false,
        }
    }
}

/// A value that one node lacks and another holds, or held until it vanished.
pub(super) struct Witness<'a> {
    replay: &'a Replay,
    pub(super) wanted: Wanted,
    /// The text of the number, text or key by which the value shows in a script's data.
    pub(super) mark: String,
    pub(super) lacking_node: NodeId,
    pub(super) holder: NodeId,
    /// The step from which on the holder has the value.
    pub(super) held_since: usize,
    /// The step in which it was lost, if no node has it at the end.
    pub(super) vanishing_step: Option<usize>,
    /// The fields of messages whose numbers are no requested values, such as cursors. They may equal the value by chance.
    bookkeeping_fields: BTreeSet<String>,
}

impl<'a> Witness<'a> {
    fn new(replay: &'a Replay, wanted: Wanted, lacking_node: NodeId, holder: NodeId) -> Self {
        let steps = replay.steps.iter().enumerate().rev();
        let holding_steps = steps
            .filter(|(_, step)| step.node == Some(holder))
            .take_while(|(_, step)| step.answer.as_ref().is_none_or(|it| wanted.is_in(it)));
        let held_since = match wanted {
            Wanted::Death(node) => replay.last_crash_step(node),
            _ => holding_steps.last().map(|(index, _)| index),
        };
        let mark = match &wanted {
            Wanted::Favourite(news) => replay.room.directory().title(news.book).to_string(),
            Wanted::Value(value) => value.to_string(),
            Wanted::Member(node) | Wanted::Death(node) => node.to_string(),
            Wanted::SumAbove(_) | Wanted::Answer(_) => String::new(),
        };
        let mut bookkeeping_fields = BTreeSet::new();
        if matches!(wanted, Wanted::Value(_)) {
            let requests = replay.room.requests().taken();
            let is_unrequested = |number| requests.iter().all(|it| i64::from(it.value) != number);
            for message in replay.messages.values() {
                let Value::Object(fields) = replay.data_of(message) else {
                    continue;
                };
                let numbers = fields.into_iter();
                let numbers = numbers.filter(|(_, it)| it.as_i64().is_some_and(is_unrequested));
                bookkeeping_fields.extend(numbers.map(|(field, _)| field));
            }
        }
        Self {
            replay,
            held_since: held_since.unwrap_or(0),
            wanted,
            mark,
            lacking_node,
            holder,
            vanishing_step: None,
            bookkeeping_fields,
        }
    }

    pub(super) fn of_favourite(
        replay: &'a Replay,
        news: News,
        lacking_node: NodeId,
        holder: NodeId,
        held_since: usize,
    ) -> Self {
        Self {
            held_since,
            ..Self::new(replay, Wanted::Favourite(news), lacking_node, holder)
        }
    }

    /// Returns what keeps the answers to a script's question wrong. `is_answer_field` knows the fields of `this` that answers are made of.
    pub(super) fn of_answers(
        replay: &'a Replay,
        wrong: &WrongAnswer,
        is_answer_field: &dyn Fn(&str) -> bool,
    ) -> Self {
        match Wanted::from_flaw(&wrong.flaw) {
            Some(wanted @ Wanted::Member(node)) => {
                return Self::new(replay, wanted, wrong.node, node);
            }
            Some(wanted @ Wanted::Death(_)) => {
                return Self::new(replay, wanted, wrong.node, wrong.node);
            }
            _ => {}
        }

        let is_lost_at_once =
            first_uncounted_step(replay).is_some_and(|it| replay.steps[it].command.is_some());
        let between_nodes = Self::between_nodes(replay).filter(|_| !is_lost_at_once);
        let mut witness = between_nodes.unwrap_or_else(|| Self::of_vanished_value(replay, wrong));
        let step_index = witness.vanishing_step.unwrap_or(replay.steps.len());
        let difference = match (&witness.wanted, replay.room.answer(witness.lacking_node)) {
            (Wanted::Answer(Answer::Any(held)), Some(Answer::Any(own))) => {
                first_difference(held, &own)
            }
            (Wanted::Answer(Answer::Leader(port)), _) => port.map(|port| port.to_string()),
            (Wanted::SumAbove(_), _) => {
                let [held, own] = [witness.holder, witness.lacking_node]
                    .map(|node| replay.state_before(node, step_index));
                // A total is in no message, if the counts that it is made of are.
                let mut fields = Vec::from_iter(held.as_object().into_iter().flatten());
                fields.retain(|(field, _)| !BUILT_IN_FIELDS.contains(&field.as_str()));
                sort::sort_by_key(&mut fields, |(field, it)| {
                    (it.is_number(), !is_answer_field(field))
                });
                let mut fields = fields.into_iter().filter(|(field, _)| {
                    witness.vanishing_step.is_none() || is_answer_field(field)
                });
                fields.find_map(|(field, value)| first_difference(value, &own[field]))
            }
            _ => None,
        };
        witness.mark = difference.unwrap_or(witness.mark);
        witness
    }

    /// Returns something that a node has in its answer and another lacks. It prefers nodes that talk, and the latest request.
    fn between_nodes(replay: &'a Replay) -> Option<Self> {
        let room = &replay.room;
        let poll = room.poll(room.script_question()?);
        let links = sort::set_of(replay.messages.values().map(SentMessage::link));
        let pairs = poll.replies.iter().flat_map(|lacking| {
            let flaw = room.wrong_answer(&poll, lacking).map(|wrong| wrong.flaw);
            poll.replies.iter().filter_map(move |holder| {
                let own = lacking.answer.as_ref()?;
                let held = holder.answer.as_ref()?;
                let wanted = Wanted::between(own, held, flaw.as_ref())?;
                Some((wanted, lacking.node, holder.node))
            })
        });
        let (wanted, lacking_node, holder) = pairs.min_by_key(|(wanted, lacking, holder)| {
            let mut requests = room.requests().taken().iter();
            let own = poll.reply(*lacking).and_then(|it| it.answer.as_ref());
            let request_index = match (wanted, own) {
                (Wanted::Answer(Answer::Any(held)), Some(Answer::Any(own))) => {
                    requests.rposition(|it| has_instead(held, own, &it.value.into()))
                }
                _ => None,
            };
            (
                !links.contains(&(*holder, *lacking)) && !links.contains(&(*lacking, *holder)),
                !room.can_tell(*holder, *lacking),
                is_behind(replay, *holder, *lacking),
                std::cmp::Reverse(request_index),
                std::cmp::Reverse(
                    replay
                        .answer_changes(*holder)
                        .last()
                        .map(|it| it.step_index),
                ),
            )
        })?;
        Some(Self::new(replay, wanted, lacking_node, holder))
    }

    /// Returns what all nodes lack alike, with the step in which it was lost or should have been noticed.
    fn of_vanished_value(replay: &'a Replay, wrong: &WrongAnswer) -> Self {
        let steps = &replay.steps;
        let own_answer = wrong.answer.clone().unwrap_or(Answer::Sum(0));
        let mut wanted = Wanted::from_flaw(&wrong.flaw).unwrap_or(Wanted::Answer(own_answer));
        let changes = || {
            let nodes = replay.room.members().ids().iter();
            nodes.flat_map(|node| replay.answer_changes(*node))
        };
        let step_index = match (&wanted, &wrong.flaw) {
            (Wanted::Value(value), _) => changes()
                .filter(|change| wanted.is_in(change.before) && !wanted.is_in(change.after))
                .map(|change| change.step_index)
                .max()
                .or(steps.iter().position(|it| requested(it) == Some(*value))),
            (_, Flaw::TooLow { .. }) => first_uncounted_step(replay),
            _ => changes()
                .map(|change| change.step_index)
                .max()
                .or(steps.iter().rposition(|step| requested(step).is_some())),
        };
        let step = step_index.map(|index| &steps[index]);
        if let Some(Answer::Sum(sum)) = step.map_or(&wrong.answer, |step| &step.answer) {
            wanted = Wanted::SumAbove(*sum);
        }
        let node = step.and_then(|step| step.node).unwrap_or(wrong.node);
        let message = step.and_then(|step| replay.arrived_in(step));
        Self {
            vanishing_step: Some(step_index.unwrap_or(steps.len())),
            held_since: message.map_or(0, |message| message.sending_step),
            ..Self::new(replay, wanted, node, message.map_or(node, |it| it.from))
        }
    }

    /// Returns whether the node has the value in a fork: not by counting something twice, nor by the holder losing it.
    pub(super) fn is_made_up_in(&self, room: &Room) -> bool {
        match &self.wanted {
            Wanted::Favourite(news) => room.holds_newest(self.lacking_node, news.origin),
            Wanted::Answer(_) | Wanted::SumAbove(_) if self.vanishing_step.is_some() => {
                matches!(room.judge(), Some(Judgement::AllRight))
            }
            Wanted::Answer(wanted) => [self.lacking_node, self.holder]
                .iter()
                .all(|it| room.answer(*it).as_ref() == Some(wanted)),
            wanted => {
                let answer = room.answer(self.lacking_node);
                answer.is_some_and(|answer| wanted.is_in(&answer))
                    && matches!(
                        room.judge(),
                        Some(Judgement::AllRight | Judgement::Wrong(_))
                    )
            }
        }
    }

    /// Returns whether a message has the value.
    pub(super) fn is_carried_by(&self, message: &SentMessage) -> bool {
        match (&self.wanted, self.replay.data_of(message)) {
            (Wanted::Favourite(news), _) => self.replay.carries_or_teaches(message, *news),
            _ if message.sending_step < self.held_since => false,
            (Wanted::Member(node), _) if message.from == *node => true,
            // Equal counts leave no difference to look for.
            _ if self.mark.is_empty() => message.from == self.holder,
            (_, Value::Object(fields)) => fields.iter().any(|(field, value)| {
                !self.bookkeeping_fields.contains(field) && has_mark(field, value, &self.mark)
            }),
            (_, data) => has_mark("", &data, &self.mark),
        }
    }

    /// Returns the messages that have the value, and are for the node that lacks it.
    pub(super) fn carriers(&self) -> impl Iterator<Item = &'a SentMessage> {
        let messages = self.replay.messages.values();
        messages.filter(|it| it.flight.to == self.lacking_node && self.is_carried_by(it))
    }

    /// Returns the step in which the node has lost the value, or has failed to count it.
    pub(super) fn losing_step(&self) -> Option<usize> {
        // A node that has never listed a dead member is right to believe the first news of it.
        let is_first_news = |it: &AnswerChange<'_>| {
            matches!(self.wanted, Wanted::Death(_)) && self.wanted.is_in(it.before)
        };
        let changes = self
            .replay
            .answer_changes(self.lacking_node)
            .skip_while(is_first_news);
        let losses =
            changes.filter(|it| self.wanted.is_in(it.before) && !self.wanted.is_in(it.after));
        let loss = losses
            .map(|it| it.step_index)
            .find(|it| *it >= self.held_since);
        self.vanishing_step
            .or(loss)
            .filter(|it| *it < self.replay.steps.len())
    }

    /// Returns the mark of the value in `this`. A row of the table of books shows by its port, also where it has another book.
    pub(super) fn state_mark(&self) -> String {
        match self.wanted {
            Wanted::Favourite(news) => news.origin.to_string(),
            _ => self.mark.clone(),
        }
    }
}

/// Returns whether a node's answer has nothing to teach another: it is still the first, or only lacks a part that it has not removed.
fn is_behind(replay: &Replay, node: NodeId, other: NodeId) -> bool {
    let room = &replay.room;
    let (Some(Answer::Any(own)), Some(Answer::Any(others))) =
        (room.answer(node), room.answer(other))
    else {
        return false;
    };

    let script = room
        .members()
        .get(node)
        .and_then(|it| it.node.dissemination().script());
    if script.is_some_and(|it| !it.has_changed_answer()) {
        return true;
    }

    let (None, Some(mark)) = (
        first_difference(&own, &others),
        first_difference(&others, &own),
    ) else {
        return false;
    };
    let has_part = |answer: &Answer| matches!(answer, Answer::Any(it) if has_mark("", it, &mark));
    let is_start = |step: &Step| match &step.command {
        Some(command @ Command::Restart { .. }) => replay.nodes_of(command).contains(&node),
        _ => false,
    };
    let steps = replay.steps.iter().rev().take_while(|it| !is_start(it));
    let mut answers = steps
        .filter(|it| it.node == Some(node))
        .filter_map(|it| it.answer.as_ref());
    !answers.any(has_part)
}

/// Returns the value of the request that a step's command gives.
fn requested(step: &Step) -> Option<i64> {
    match step.command {
        Some(Command::Request { value, .. }) => value.map(i64::from),
        _ => None,
    }
}

/// Returns the first step after which a node's sum stays lower than the requests that it could know of: its own, and those that the
/// senders of its messages could know of. Messages of a kind that never changes a sum do not count.
fn first_uncounted_step(replay: &Replay) -> Option<usize> {
    let requests = replay.room.requests().taken();
    let nodes = replay.room.members().ids().iter();
    let changes = nodes.flat_map(|node| replay.answer_changes(*node));
    let arrivals = changes.filter_map(|it| replay.arrived_in(&replay.steps[it.step_index]));
    let teaching_shapes = sort::set_of(arrivals.map(|message| replay.shape_of(message)));
    let mut known_by_node: BTreeMap<NodeId, BTreeSet<usize>> = BTreeMap::new();
    let mut known_by_message = BTreeMap::new();
    let mut uncounted_steps = Vec::new();
    for (step_index, step) in replay.steps.iter().enumerate() {
        let (Some(node), Some(Answer::Sum(sum))) = (step.node, &step.answer) else {
            continue;
        };
        let known = known_by_node.entry(node).or_default();
        let message = (step.arrived_message_number).and_then(|it| replay.original_message(it));
        let is_teaching = |it: &&SentMessage| {
            teaching_shapes.is_empty() || teaching_shapes.contains(&replay.shape_of(it))
        };
        if let Some(message) = message.filter(is_teaching) {
            let carried: Option<&BTreeSet<usize>> = known_by_message.get(&message.flight.number);
            known.extend(carried.into_iter().flatten());
        }
        if step
            .call
            .as_ref()
            .is_some_and(|it| it.function == "on_request")
        {
            let is_taken = |index: &usize| {
                (requests[*index].node, requests[*index].at) == (node, step.at)
                    && !known.contains(index)
            };
            let taken = (0..requests.len()).find(is_taken);
            known.extend(taken);
        }
        for number in &step.sent_message_numbers {
            known_by_message.insert(*number, known.clone());
        }
        let known_sum: i64 = known.iter().map(|it| i64::from(requests[*it].value)).sum();
        if *sum < known_sum {
            uncounted_steps.push((node, step_index));
        } else {
            // It was only behind.
            uncounted_steps.retain(|(other, _)| *other != node);
        }
    }
    uncounted_steps.first().map(|(_, step_index)| *step_index)
}

/// Returns whether a mark is the key of some data, or a key, a text or a number in it.
pub(super) fn has_mark(key: &str, data: &Value, mark: &str) -> bool {
    let is_inside = match data {
        Value::Array(items) => items.iter().any(|item| has_mark("", item, mark)),
        Value::Object(fields) => fields.iter().any(|(key, it)| has_mark(key, it, mark)),
        Value::String(text) => text == mark,
        _ => mark.parse().is_ok_and(|scalar: Value| scalar == *data),
    };
    !mark.is_empty() && (key == mark || is_inside)
}

/// Returns the mark of the first part of some data that other data does not have.
fn first_difference(data: &Value, other: &Value) -> Option<String> {
    match data {
        _ if data == other => None,
        Value::Object(fields) => fields.iter().find_map(|(key, value)| match other.get(key) {
            None if other.is_object() => Some(key.clone()),
            _ => first_difference(value, &other[key]),
        }),
        Value::Array(items) => {
            let is_new = |item: &&Value| !other.as_array().is_some_and(|it| it.contains(item));
            first_difference(items.iter().find(is_new)?, &Value::Null)
        }
        Value::String(text) => Some(text.clone()),
        _ => Some(data.to_string()),
    }
}

/// Returns whether some data has a value where other data has another.
fn has_instead(data: &Value, other: &Value, value: &Value) -> bool {
    match data {
        Value::Object(fields) => fields.iter().any(|(key, it)| {
            other
                .get(key)
                .is_some_and(|other| has_instead(it, other, value))
        }),
        _ => data == value && other != value,
    }
}
