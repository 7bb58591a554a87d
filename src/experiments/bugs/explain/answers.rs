//! The explanations of wrong answers to a script's question.
//!
//! A line is named only on evidence: it has made the answer wrong, or a fork in which it has another effect makes all answers right.

use super::{AFTER, CHAIN_MAX, Story};
use crate::base::english::{counted, whole};
use crate::base::time::Span;
use crate::display::question::script::describe_with;
use crate::experiments::bugs::replay::Step;
use crate::experiments::bugs::report::roughly;
use crate::experiments::bugs::what_if::CriticalCondition;
use crate::message::NodeId;
use crate::protocol::Answer;
use crate::scenario::room::Room;
use crate::simulation::question::{Flaw, Judgement, WrongAnswer};

/// How a fork that reaches its goal ends.
const ALL_RIGHT: &str = "all answers would become right";

/// The part of an answer that is wrong.
#[derive(Clone, Copy)]
enum WrongItem {
    DeadMember(NodeId),
    MissingMember(NodeId),
    MissingValue(i64),
}

impl WrongItem {
    fn of(flaw: &Flaw) -> Option<Self> {
        match flaw {
            Flaw::Members { missing, extra } => {
                let dead = extra.first().copied().map(Self::DeadMember);
                dead.or(missing.first().copied().map(Self::MissingMember))
            }
            Flaw::Missing(values) => values.first().copied().map(Self::MissingValue),
            _ => None,
        }
    }

    fn is_wrong_in(self, answer: &Answer) -> bool {
        let lists =
            |ports: &[u16], node: NodeId| node.port().is_some_and(|port| ports.contains(&port));
        match (self, answer) {
            (Self::DeadMember(node), Answer::Ports(ports)) => lists(ports, node),
            (Self::MissingMember(node), Answer::Ports(ports)) => !lists(ports, node),
            (Self::MissingValue(value), Answer::Values(values)) => !values.contains(&value),
            _ => false,
        }
    }
}

fn is_all_right(room: &Room) -> bool {
    room.judge() == Some(Judgement::AllRight)
}

impl Story<'_> {
    /// Returns the wrong answer at the end of the run.
    fn wrong_answer(&self) -> Option<WrongAnswer> {
        match self.replay.room.judge()? {
            Judgement::Wrong(wrong) | Judgement::Bug(wrong) => Some(wrong),
            Judgement::AllRight | Judgement::Mistake(_) => None,
        }
    }

    /// Returns `Ada lacks the value 3`.
    fn describe(&self, wrong: &WrongAnswer) -> String {
        describe_with(&self.replay.room, wrong, &|node| self.name(node))
    }

    /// Tells of an answer that no delay explains, and returns the last sentence.
    pub(super) fn tell_impossible_answer(&mut self, polled: &WrongAnswer) -> String {
        let wrong = self.wrong_answer().unwrap_or_else(|| polled.clone());
        let Some(step) = self
            .replay
            .steps
            .last()
            .filter(|step| step.node == Some(wrong.node))
        else {
            return whole(&self.describe(&wrong));
        };
        self.tell_earlier_arrivals(wrong.node);
        let when = self.tell_lead_up(self.decisive, wrong.node, CHAIN_MAX);
        let line = self.blame_line(self.line_that_changes_answer(step), ", because of");
        format!("{when}, {}{line}.", self.describe(&wrong))
    }

    /// Tells of the last few messages that have changed a node's answer before the decisive step.
    fn tell_earlier_arrivals(&mut self, node: NodeId) {
        let changes = self
            .replay
            .answer_changes(node)
            .filter(|change| change.step < self.decisive);
        let arrivals: Vec<u64> = changes
            .filter_map(|change| self.replay.steps[change.step].arrived)
            .collect();
        for number in arrivals.into_iter().rev().take(CHAIN_MAX) {
            self.tell_message(number, 0);
        }
    }

    /// Tells of a mistake in `fn answer()`, and returns the last sentence.
    pub(super) fn tell_answer_mistake(&mut self) -> String {
        let finding = match self.replay.room.judge() {
            Some(Judgement::Mistake(finding)) => Some(finding),
            _ => self.replay.room.answer_mistake().cloned(),
        };
        let Some(finding) = finding else {
            return "answer() fails.".to_owned();
        };
        let when = self.tell_last_event(Some(finding.node));
        let line = self.blame_line(Some(finding.mistake.place.line), " at");
        whole(&format!(
            "{when}, answer() fails{line}: {}",
            finding.mistake.sentence
        ))
    }

    /// Returns the last sentence about an answer that is wrong so long after the last fault.
    pub(super) fn tell_late_answer(&mut self, after: Span) -> String {
        let Some(wrong) = self.wrong_answer() else {
            return format!("Some answers are wrong {after} after the last fault or request.");
        };
        self.tell_relapse(&wrong);
        (self.decisive, self.line) = (self.replay.steps.len().saturating_sub(1), None);
        format!(
            "{} {after} after the last fault or request.",
            self.describe(&wrong) + ","
        )
    }

    /// Tells why the answers never become right, and returns the last sentence.
    pub(super) fn tell_wrong_answers(&mut self, waited: Span) -> String {
        let still_wrong = format!(
            "Not all answers are right even after {} without a fault.",
            roughly(waited)
        );
        let Some(wrong) = self.wrong_answer() else {
            return still_wrong;
        };
        self.decisive = self.replay.last_fault_step();
        let relapse = self.tell_relapse(&wrong);
        if self.line.is_none() {
            let since = self
                .replay
                .last_intercepted()
                .max(relapse.map_or(0, |step| step + 1));
            self.tell_obstacle(&wrong, since);
        }
        format!("{}. {still_wrong}", self.describe(&wrong))
    }

    /// Tells of the step in which a node that was right about an item has become wrong about it, and returns that step.
    fn tell_relapse(&mut self, wrong: &WrongAnswer) -> Option<usize> {
        let (replay, item) = (self.replay, WrongItem::of(&wrong.flaw)?);
        // Until it crashes, a node is rightly listed.
        let since = match item {
            WrongItem::DeadMember(node) => replay.crash_step(node)?,
            _ => 0,
        };
        let mut changes = replay
            .answer_changes(wrong.node)
            .filter(|change| change.step > since);
        let at = changes
            .find(|change| !item.is_wrong_in(change.before) && item.is_wrong_in(change.after))?
            .step;
        let (name, line) = (
            self.name(wrong.node),
            self.line_that_changes_answer(&replay.steps[at]),
        );
        let sentence = match item {
            // A timeout does what it should, and an answer that reads the clock changes without any call.
            WrongItem::MissingMember(node) => format!("{name} takes {} for dead.", self.name(node)),
            WrongItem::DeadMember(node) => {
                let when = self.tell_lead_up(at, wrong.node, 1);
                let (dead, line) = (self.name(node), self.blame_line(line, ", at"));
                format!("{when}, {name} takes {dead} for alive again{line}.")
            }
            WrongItem::MissingValue(value) => {
                let when = self.tell_lead_up(at, wrong.node, 1);
                format!(
                    "{when}, {name} loses the value {value}{}.",
                    self.blame_line(line, ", at")
                )
            }
        };
        if replay.steps[at].command.is_none() {
            self.sentences.insert((at, AFTER), sentence);
            self.decisive = at;
        }
        Some(at)
    }

    /// Tells what keeps a node from becoming right after a step.
    fn tell_obstacle(&mut self, wrong: &WrongAnswer, since: usize) {
        let replay = self.replay;
        let stopped = replay.messages.values().find(|sent| sent.is_stopped());
        let after_fault = stopped.map_or(since, |sent| since.max(sent.step + 1));
        if let Some(change) = self
            .what_if
            .harmful_change(after_fault..replay.steps.len(), &is_all_right)
        {
            return self.tell_harmful_change(&change, ALL_RIGHT);
        }
        let arrivals =
            (since..replay.steps.len()).filter(|step| replay.steps[*step].arrived.is_some());
        let (calm, mut arrivals) = (replay.last_fault_step(), Vec::from_iter(arrivals));
        // Those after the faults show best what keeps the run as it is.
        let during_faults = arrivals.partition_point(|step| *step < calm);
        arrivals.rotate_left(during_faults);
        match self
            .what_if
            .critical_condition(arrivals.into_iter(), &is_all_right)
        {
            Some(critical) if critical.is_direct() => self.tell_ignored_message(&critical),
            _ => self.tell_no_change(wrong.node, calm.max(self.decisive)),
        }
    }

    fn tell_ignored_message(&mut self, critical: &CriticalCondition) {
        let at = critical.step;
        let Some(node) = self.replay.steps[at].node else {
            return;
        };
        let when = self.tell_lead_up(at, node, 1);
        let condition = self.blame_condition(critical.condition, at);
        self.sentences.insert(
            (at, AFTER),
            format!("{when}, {condition}. Otherwise {ALL_RIGHT}."),
        );
        self.decisive = at;
    }

    /// Tells that a node gets no messages after a step, or none that changes its answer, if that is so.
    fn tell_no_change(&mut self, node: NodeId, after: usize) {
        let replay = self.replay;
        let after = replay
            .answer_changes(node)
            .last()
            .map_or(after, |change| change.step.max(after));
        let is_arrival = |step: &&Step| step.node == Some(node) && step.arrived.is_some();
        let name = self.name(node);
        let sentence = match replay
            .steps
            .iter()
            .skip(after + 1)
            .filter(is_arrival)
            .count()
        {
            0 => format!("From then on {name} gets no message."),
            count => format!(
                "{name} gets {} after that, but the answer stays the same.",
                counted(count as u64, "message")
            ),
        };
        self.sentences.insert((after, AFTER - 1), sentence);
        self.decisive = after;
    }

    /// Returns the line by which a step changes the only field that both it changes and `fn answer()` reads.
    fn line_that_changes_answer(&self, step: &Step) -> Option<usize> {
        let (source, trace) = (self.source.as_ref()?, self.trace(step)?);
        let read: Vec<&str> = source.fields_in_function("answer").collect();
        let mut changed = step
            .changed_fields(&trace)
            .filter(|field| read.is_empty() || read.contains(field));
        let field = changed.next().filter(|_| changed.next().is_none())?;
        source.changing_line(&trace, field)
    }
}
