//! The explanations of wrong answers to a script's question.
//!
//! A line is named only on evidence: it has made the answer wrong, or a fork in which it has another effect makes all answers right.

use super::{CHAIN_MESSAGES_MAX, Explainer, Slot};
use crate::base::english::{counted, whole};
use crate::base::time::Span;
use crate::display::question::script::describe_with;
use crate::experiments::bugs::replay::Step;
use crate::experiments::bugs::report::rough_duration;
use crate::experiments::bugs::what_if::CriticalCondition;
use crate::journal::{Entry, EventKind};
use crate::message::{Liveness, NodeId};
use crate::protocol::Answer;
use crate::scenario::room::Room;
use crate::simulation::question::{Flaw, Judgement, WrongAnswer};

/// What would happen in a [fork](crate::experiments::bugs::what_if) that cures the bug.
const ALL_RIGHT_CLAUSE: &str = "all answers would become right";

/// The shortest rest of a run about which it is worth saying that an answer does not change.
const UNCHANGED_SPAN_MIN: Span = Span::from_secs(5);

/// The part of an answer that is wrong.
#[derive(Clone, Copy)]
enum WrongItem {
    ListedThoughDead(NodeId),
    MissingMember(NodeId),
    MissingValue(i64),
}

impl WrongItem {
    fn from_flaw(flaw: &Flaw) -> Option<Self> {
        match flaw {
            Flaw::Members { missing, extra } => {
                let dead = extra.first().copied().map(Self::ListedThoughDead);
                dead.or(missing.first().copied().map(Self::MissingMember))
            }
            Flaw::Missing(values) => values.first().copied().map(Self::MissingValue),
            _ => None,
        }
    }

    fn is_wrong_in(self, answer: &Answer) -> bool {
        let is_listed =
            |ports: &[u16], node: NodeId| node.port().is_some_and(|port| ports.contains(&port));
        match (self, answer) {
            (Self::ListedThoughDead(node), Answer::Ports(ports)) => is_listed(ports, node),
            (Self::MissingMember(node), Answer::Ports(ports)) => !is_listed(ports, node),
            (Self::MissingValue(value), Answer::Values(values)) => !values.contains(&value),
            _ => false,
        }
    }
}

fn is_all_right(room: &Room) -> bool {
    room.judge() == Some(Judgement::AllRight)
}

impl Explainer<'_> {
    /// Returns the wrong answer at the end of the run.
    fn wrong_answer(&self) -> Option<WrongAnswer> {
        match self.replay.room.judge()? {
            Judgement::Wrong(wrong) | Judgement::Bug(wrong) => Some(wrong),
            Judgement::AllRight | Judgement::Mistake(_) => None,
        }
    }

    /// Returns `Ada lacks the value 3`.
    fn wrong_answer_clause(&self, wrong: &WrongAnswer) -> String {
        describe_with(&self.replay.room, wrong, &|node| self.node_name(node))
    }

    /// Narrates an answer that no delay explains, and returns the last sentence.
    pub(super) fn explain_impossible_answer(&mut self, polled_answer: &WrongAnswer) -> String {
        let wrong = self.wrong_answer().unwrap_or_else(|| polled_answer.clone());
        let Some(step) = self
            .replay
            .steps
            .last()
            .filter(|step| step.node == Some(wrong.node))
        else {
            return whole(&self.wrong_answer_clause(&wrong));
        };
        self.narrate_earlier_arrivals(wrong.node);
        let lead_up_clause =
            self.narrate_lead_up(self.decisive_step, wrong.node, CHAIN_MESSAGES_MAX);
        let citation = self.blame_line(self.line_that_changes_answer(step), ", because of");
        format!(
            "{lead_up_clause}, {}{citation}.",
            self.wrong_answer_clause(&wrong)
        )
    }

    /// Narrates the last few messages that have changed a node's answer before the decisive step.
    fn narrate_earlier_arrivals(&mut self, node: NodeId) {
        let changes = self
            .replay
            .answer_changes(node)
            .filter(|change| change.step_index < self.decisive_step);
        let arrived_numbers: Vec<u64> = changes
            .filter_map(|change| self.replay.steps[change.step_index].arrived_message_number)
            .collect();
        for number in arrived_numbers.into_iter().rev().take(CHAIN_MESSAGES_MAX) {
            self.narrate_message(number, 0);
        }
    }

    /// Narrates a mistake in `fn answer()`, and returns the last sentence.
    pub(super) fn explain_answer_mistake(&mut self) -> String {
        let finding = match self.replay.room.judge() {
            Some(Judgement::Mistake(finding)) => Some(finding),
            _ => self.replay.room.answer_mistake().cloned(),
        };
        let Some(finding) = finding else {
            return "answer() fails.".to_owned();
        };
        let lead_up_clause = self.narrate_last_event(Some(finding.node));
        let citation = self.blame_line(Some(finding.mistake.place.line), " at");
        whole(&format!(
            "{lead_up_clause}, answer() fails{citation}: {}",
            finding.mistake.sentence
        ))
    }

    /// Narrates how an answer has become wrong, and returns the last sentence. Being slow is the fault of no single line.
    pub(super) fn explain_late_answer(&mut self, waited: Span) -> String {
        let Some(wrong) = self.wrong_answer() else {
            return format!("Some answers are wrong {waited} after the last fault or request.");
        };
        self.narrate_turn_to_wrong(&wrong);
        (self.decisive_step, self.blamed_line) = (self.replay.steps.len().saturating_sub(1), None);
        format!(
            "{} {waited} after the last fault or request.",
            self.wrong_answer_clause(&wrong) + ","
        )
    }

    /// Says why the answers never become right, and returns the last sentence.
    pub(super) fn explain_wrong_answers(&mut self, waited: Span) -> String {
        let still_wrong_sentence = format!(
            "Not all answers are right even after {} without a fault.",
            rough_duration(waited)
        );
        let Some(wrong) = self.wrong_answer() else {
            return still_wrong_sentence;
        };
        self.decisive_step = self.replay.last_fault_step();
        if self.try_narrate_flapping(&wrong) {
            return format!(
                "The answers do not stay right, even after {} without a fault.",
                rough_duration(waited)
            );
        }
        let turning_step = self.narrate_turn_to_wrong(&wrong);
        if self.blamed_line.is_none() {
            let first_step = self
                .replay
                .last_interception_step()
                .max(turning_step.map_or(0, |step| step + 1));
            self.narrate_obstacle(&wrong, first_step);
        }
        format!(
            "{}. {still_wrong_sentence}",
            self.wrong_answer_clause(&wrong)
        )
    }

    /// Says that a node keeps dropping a living member and taking it back, if it does so after the last fault.
    fn try_narrate_flapping(&mut self, wrong: &WrongAnswer) -> bool {
        let (replay, Some(WrongItem::MissingMember(member))) =
            (self.replay, WrongItem::from_flaw(&wrong.flaw))
        else {
            return false;
        };
        // The log has what the polls have seen, also between the node's steps.
        let takes_for_dead = |entry: &Entry| {
            entry.node == wrong.node
                && matches!(entry.what, EventKind::Believes { about, is: Liveness::Dead, .. } if about == member)
        };
        let taken_for_dead_steps: Vec<usize> = (replay.last_intervention_step()
            ..replay.steps.len())
            .filter(|index| {
                replay.steps[*index]
                    .entries
                    .iter()
                    .any(|(_, entry)| takes_for_dead(entry))
            })
            .collect();
        let [first_step, _, ..] = taken_for_dead_steps[..] else {
            return false;
        };
        let (name, member_name) = (self.node_name(wrong.node), self.node_name(member));
        let sentence = format!(
            "{name} takes {member_name} for dead again and again, and for alive in between."
        );
        self.sentences
            .insert(Slot::Effect.in_step(first_step), sentence);
        self.decisive_step = first_step;
        true
    }

    /// Narrates the step in which a node's answer has turned wrong about an item, and returns that step. A command has its own sentence.
    fn narrate_turn_to_wrong(&mut self, wrong: &WrongAnswer) -> Option<usize> {
        let (replay, item) = (self.replay, WrongItem::from_flaw(&wrong.flaw)?);
        // Until it crashes, a node is rightly listed.
        let after_step = match item {
            WrongItem::ListedThoughDead(node) => replay.last_crash_step(node)?,
            _ => 0,
        };
        let mut changes = replay
            .answer_changes(wrong.node)
            .filter(|change| change.step_index > after_step);
        let step_index = changes
            .find(|change| !item.is_wrong_in(change.before) && item.is_wrong_in(change.after))?
            .step_index;
        let (name, line) = (
            self.node_name(wrong.node),
            self.line_that_changes_answer(&replay.steps[step_index]),
        );
        let has_listed_before = || {
            let earlier_steps = replay.steps[..step_index]
                .iter()
                .filter(|step| step.node == Some(wrong.node));
            earlier_steps
                .filter_map(|step| step.answer.as_ref())
                .any(|answer| item.is_wrong_in(answer))
        };
        let sentence = match item {
            // No line is blamed: a timeout does what it should, and an answer that reads the clock changes without any call.
            WrongItem::MissingMember(node) => {
                format!("{name} takes {} for dead.", self.node_name(node))
            }
            // Nothing has told it of the crash, so it is right to believe the news.
            WrongItem::ListedThoughDead(node) if !has_listed_before() => {
                let lead_up_clause = self.narrate_lead_up(step_index, wrong.node, 1);
                format!(
                    "{lead_up_clause}, {name} first lists {}.",
                    self.node_name(node)
                )
            }
            WrongItem::ListedThoughDead(node) => {
                let lead_up_clause = self.narrate_lead_up(step_index, wrong.node, 1);
                let (dead_name, citation) = (self.node_name(node), self.blame_line(line, ", at"));
                format!("{lead_up_clause}, {name} takes {dead_name} for alive again{citation}.")
            }
            WrongItem::MissingValue(value) => {
                let lead_up_clause = self.narrate_lead_up(step_index, wrong.node, 1);
                format!(
                    "{lead_up_clause}, {name} loses the value {value}{}.",
                    self.blame_line(line, ", at")
                )
            }
        };
        if replay.steps[step_index].command.is_none() {
            self.sentences
                .insert(Slot::Effect.in_step(step_index), sentence);
            self.decisive_step = step_index;
        }
        Some(step_index)
    }

    /// Narrates what keeps a node from becoming right after a step.
    fn narrate_obstacle(&mut self, wrong: &WrongAnswer, first_step: usize) {
        let replay = self.replay;
        let undelivered = replay
            .messages
            .values()
            .find(|message| message.is_undelivered());
        let first_step_after_loss = undelivered.map_or(first_step, |message| {
            first_step.max(message.sending_step + 1)
        });
        if let Some(change) = self
            .what_if
            .harmful_change(first_step_after_loss..replay.steps.len(), &is_all_right)
        {
            return self.narrate_harmful_change(&change, ALL_RIGHT_CLAUSE);
        }
        let arrival_steps = (first_step..replay.steps.len())
            .filter(|step| replay.steps[*step].arrived_message_number.is_some());
        let (first_calm_step, mut arrival_steps) =
            (replay.last_fault_step(), Vec::from_iter(arrival_steps));
        // Those after the faults show best what keeps the run as it is.
        let first_calm_index = arrival_steps.partition_point(|step| *step < first_calm_step);
        arrival_steps.rotate_left(first_calm_index);
        match self
            .what_if
            .critical_condition(arrival_steps.into_iter(), &is_all_right)
        {
            Some(critical) if critical.has_immediate_effect() => {
                self.narrate_ignored_message(&critical);
            }
            _ => self.narrate_unchanged_answer(
                wrong.node,
                first_step
                    .saturating_sub(1)
                    .max(replay.last_intervention_step()),
            ),
        }
    }

    fn narrate_ignored_message(&mut self, critical: &CriticalCondition) {
        let step_index = critical.step_index;
        let Some(node) = self.replay.steps[step_index].node else {
            return;
        };
        let lead_up_clause = self.narrate_lead_up(step_index, node, 1);
        let condition_clause = self.blame_condition(critical.condition, step_index);
        self.sentences.insert(
            Slot::Effect.in_step(step_index),
            format!("{lead_up_clause}, {condition_clause}. Otherwise {ALL_RIGHT_CLAUSE}."),
        );
        self.decisive_step = step_index;
    }

    /// Says that a node gets no messages after a step, or none that changes its answer, for as long as the replay goes on.
    fn narrate_unchanged_answer(&mut self, node: NodeId, after_step: usize) {
        let replay = self.replay;
        let after_step = replay
            .answer_changes(node)
            .last()
            .map_or(after_step, |change| change.step_index.max(after_step));
        let unchanged_for = replay.room.now().since(self.time_of(after_step));
        if unchanged_for < UNCHANGED_SPAN_MIN {
            return;
        }
        let is_arrival =
            |step: &&Step| step.node == Some(node) && step.arrived_message_number.is_some();
        let (name, unchanged_for) = (self.node_name(node), rough_duration(unchanged_for));
        let sentence = match replay
            .steps
            .iter()
            .skip(after_step + 1)
            .filter(is_arrival)
            .count()
        {
            0 => format!("In the next {unchanged_for} {name} gets no message."),
            count => format!(
                "In the next {unchanged_for} {name} gets {}, but the answer stays the same.",
                counted(count as u64, "message")
            ),
        };
        self.sentences
            .insert(Slot::Silence.in_step(after_step), sentence);
        self.decisive_step = after_step;
    }

    /// Returns the line by which a step changes the only field that both it changes and `fn answer()` reads.
    fn line_that_changes_answer(&self, step: &Step) -> Option<usize> {
        let (source, trace) = (self.source.as_ref()?, self.trace(step)?);
        let read_fields: Vec<&str> = source.fields_in_function("answer").collect();
        let mut changed_fields = step
            .changed_fields(&trace)
            .filter(|field| read_fields.is_empty() || read_fields.contains(field));
        let field = changed_fields
            .next()
            .filter(|_| changed_fields.next().is_none())?;
        source.changing_line(&trace, field)
    }
}
