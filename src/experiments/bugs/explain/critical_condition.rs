//! The sentences about the condition or the change of a field that keeps news from a node.

use super::disagreement::Gap;
use super::{Explainer, SentencePosition, Slot};
use crate::experiments::bugs::replay::SentMessage;
use crate::experiments::bugs::tables::News;
use crate::experiments::bugs::what_if::{CriticalCondition, HarmfulChange};
use crate::message::NodeId;
use crate::protocol::script::Call;
use crate::protocol::script::values::brief;

/// The most bytes that a value may have as JSON in order to be shown.
const VALUE_JSON_BYTES_MAX: usize = 40;
/// Enough for such a value as a script writes it, with `#{` and spaces.
const VALUE_RHAI_CHARS_MAX: usize = 4 * VALUE_JSON_BYTES_MAX;

impl Explainer<'_> {
    /// Narrates a condition as "Ada does not answer, because…" if what it prevents shows from outside, and else as "…is true. Otherwise…".
    /// A condition about the kind of a message gets the second form: what the other result would send is an accident.
    pub(super) fn narrate_critical_condition(&mut self, gap: Gap, critical: &CriticalCondition) {
        let (step_index, step) = (critical.step_index, &self.replay.steps[critical.step_index]);
        let (node, arrived_message) = (
            step.node.unwrap_or(gap.lacking_node),
            self.replay.arrived_in(step),
        );
        let stuck_field_clause = self.narrate_stuck_field(critical, node).unwrap_or_default();
        let (name, condition_clause) = (
            self.node_name(node),
            self.blame_condition(critical.condition, step_index) + &stuck_field_clause,
        );
        self.decisive_step = step_index;
        let checks_message_kind = self
            .source
            .as_ref()
            .is_some_and(|source| source.condition_checks_message_kind(critical.condition.line));
        let Some(omission) = self
            .omission_clause(gap, critical)
            .filter(|_| !checks_message_kind)
        else {
            let lead_up_clause = self.narrate_lead_up(step_index, node, 1);
            let (lacking_name, favourite) = (
                self.node_name(gap.lacking_node),
                self.title_with_origin(gap.news),
            );
            let sentence = format!(
                "{lead_up_clause}, {condition_clause}. Otherwise {lacking_name} would learn {favourite}."
            );
            self.sentences
                .insert(Slot::Effect.in_step(step_index), sentence);
            return;
        };

        let (position, lead_up_clause) = match (arrived_message, &step.call) {
            (Some(message), _) if self.arrives_uneventfully(message, step_index) => {
                let again = if self.repeats_news(message, gap.news) {
                    " again"
                } else {
                    ""
                };
                (
                    SentencePosition::of_sending(message),
                    format!("{}{again}, but", self.sending_clause(message)),
                )
            }
            (None, Some(call)) => (
                Slot::Effect.in_step(step_index),
                format!("When {} runs,", call.function),
            ),
            _ => (
                Slot::Effect.in_step(step_index),
                self.narrate_lead_up(step_index, node, 1) + ",",
            ),
        };
        self.lead_up_position = Some(position);
        self.sentences.insert(
            position,
            format!("{lead_up_clause} {name} {omission}, because {condition_clause}."),
        );
    }

    /// Returns whether there is nothing to say between the sending of a message and the step in which it arrives.
    fn arrives_uneventfully(&self, message: &SentMessage, arrival_step: usize) -> bool {
        let steps_in_flight = &self.replay.steps[message.sending_step + 1..=arrival_step];
        self.fault_clause(message, 0).is_none()
            && message.duplicate_of.is_none()
            && steps_in_flight.iter().all(|step| step.command.is_none())
            && !self
                .sentences
                .contains_key(&Slot::Trigger.in_step(arrival_step))
    }

    /// Returns whether a message has news that one like it has brought to its receiver before.
    fn repeats_news(&self, message: &SentMessage, news: News) -> bool {
        let has_arrived_before = |other: &SentMessage| {
            other.has_same_link_and_kind(message)
                && other
                    .arrival_step()
                    .is_some_and(|step| Some(step) < message.arrival_step())
        };
        self.replay.carries_or_teaches(message, news)
            && self
                .messages_with_news(news, message.flight.to)
                .any(has_arrived_before)
    }

    /// Returns what a node does in the fork and omits in the run, if that shows from outside.
    fn omission_clause(&self, gap: Gap, critical: &CriticalCondition) -> Option<String> {
        let (replay, fork, news) = (self.replay, &critical.fork, gap.news);
        let step = &replay.steps[critical.step_index];
        let arrived_message = replay.arrived_in(step);
        let arrived_has_news =
            arrived_message.is_some_and(|message| replay.carries_or_teaches(message, news));
        if fork
            .steps
            .first()?
            .learned_news()
            .any(|learned| learned == news)
            && step.node == Some(gap.lacking_node)
        {
            return Some(if arrived_has_news {
                "ignores it".to_owned()
            } else {
                format!("does not store {}", self.title_with_origin(news))
            });
        }
        let mut only_in_fork = critical.new_messages(replay);
        let unsent = only_in_fork
            .find(|message| [gap.lacking_node, gap.holder].contains(&message.flight.to))?;
        let (receiver_name, message_name) = (
            self.node_name(unsent.flight.to),
            self.message_name(&unsent.flight.packet),
        );
        let (unsent_has_news, favourite) = (
            fork.visibly_carries(unsent, news),
            self.title_as_sent_by(news, unsent.from),
        );
        let is_reply = arrived_message.is_some_and(|message| message.from == unsent.flight.to);
        let is_silent = replay
            .sent_in(step)
            .all(|message| message.link() != unsent.link());
        let sends_similar = replay
            .sent_in(step)
            .any(|message| message.has_same_link_and_kind(unsent));
        if sends_similar && unsent_has_news && unsent.flight.packet.rumor().is_none() {
            Some(format!(
                "leaves {favourite} out of the {message_name} for {receiver_name}"
            ))
        } else if unsent_has_news && arrived_has_news {
            Some(format!("does not pass it on to {receiver_name}"))
        } else if is_reply && is_silent {
            Some("does not answer".to_owned())
        } else if unsent_has_news {
            Some(format!("does not send {favourite} to {receiver_name}"))
        } else {
            (!sends_similar).then(|| format!("does not send {receiver_name} {message_name}"))
        }
    }

    /// Narrates a message that changes a field, and what would happen otherwise.
    pub(super) fn narrate_harmful_change(
        &mut self,
        HarmfulChange { step_index, field }: &HarmfulChange,
        outcome_without_change: &str,
    ) {
        let step = &self.replay.steps[*step_index];
        let Some(node) = step.node else { return };
        let value = self
            .trace(step)
            .and_then(|trace| trace.state_after.get(field).cloned());
        let change_phrase =
            match value.filter(|value| value.to_string().len() <= VALUE_JSON_BYTES_MAX) {
                Some(value) => format!("becomes {}", brief(&value, VALUE_RHAI_CHARS_MAX)),
                None => "changes".to_owned(),
            };
        let lead_up_clause = self.narrate_lead_up(*step_index, node, 1);
        let citation = self.blame_line(self.changing_line(step, field), ", at");
        let sentence = format!(
            "{lead_up_clause}, this.{field} {change_phrase}{citation}. Without that change, {outcome_without_change}."
        );
        self.sentences
            .insert(Slot::Effect.in_step(*step_index), sentence);
        self.decisive_step = *step_index;
    }

    /// Returns `: this.busy stays 6`, if the condition reads a field that is stuck at a short value, and narrates when it got that value.
    fn narrate_stuck_field(
        &mut self,
        critical: &CriticalCondition,
        node: NodeId,
    ) -> Option<String> {
        let steps = &self.replay.steps;
        let calls = || {
            let steps_of_node = steps
                .iter()
                .enumerate()
                .filter(|(_, step)| step.node == Some(node));
            steps_of_node.filter_map(|(step_index, step)| Some((step_index, step.call.as_ref()?)))
        };
        let state_after = self.trace(&steps[critical.step_index])?.state_after;
        let source = self.source.as_ref()?;
        let (field, value) = source
            .custom_fields_in_condition(critical.condition.line)
            .filter(|field| source.is_changed_by_several_lines(field))
            .find_map(|field| {
                let value = state_after.get(field)?;
                let mut later_calls =
                    calls().filter(|(step_index, _)| *step_index >= critical.step_index);
                let is_stuck =
                    later_calls.all(|(_, call)| call.field_before(field).as_ref() == Some(value));
                (is_stuck && value.to_string().len() <= VALUE_JSON_BYTES_MAX)
                    .then_some((field, value))
            })?;
        let value_text = brief(value, VALUE_RHAI_CHARS_MAX);
        let had_other_value = |(step_index, call): &(usize, &Call)| {
            *step_index < critical.step_index && call.field_before(field).as_ref() != Some(value)
        };
        if let Some((step_index, call)) = calls().rfind(had_other_value)
            && call.function != "on_start"
            && self.trace(&steps[step_index])?.state_after.get(field) == Some(value)
        {
            let lead_up_clause = self.narrate_lead_up(step_index, node, 1);
            let citation = self.blame_line(self.changing_line(&steps[step_index], field), ", at");
            let sentence =
                format!("{lead_up_clause}, this.{field} becomes {value_text}{citation}.");
            self.sentences
                .insert(Slot::Effect.in_step(step_index), sentence);
        }
        Some(format!(": this.{field} stays {value_text}"))
    }
}
