//! The explanations of bugs that show in one event: a mistake, a panic, a broken rule, an older version.

use super::{CHAIN_MESSAGES_MAX, Explainer, SentencePosition};
use crate::base::english::whole;
use crate::base::text::quoted;
use crate::base::time::SimTime;
use crate::message::NodeId;
use crate::protocol::script::Finding;
use crate::runs::room::Room;
use crate::search::replay::SentMessage;
use crate::search::subject::SearchSetup;
use crate::search::tables::RowChange;
use crate::simulation::invariants::Invariant;
use crate::simulation::journal::EventKind;

/// The most messages that are dropped in forks, to see whether a broken rule depends on them.
const CAUSES_TRIED_MAX: usize = 40;

impl Explainer<'_> {
    /// Narrates what has led to the last event, which is at a node if one is given. Returns how a sentence about that event begins.
    pub(super) fn narrate_last_event(&mut self, node: Option<NodeId>) -> String {
        match node.or(self.replay.steps.last().and_then(|step| step.node)) {
            Some(node) => self.narrate_lead_up(self.decisive_step, node, CHAIN_MESSAGES_MAX),
            None => format!("After {}", self.replay.room.now()),
        }
    }

    /// Narrates the mistake in an entry of the log, and returns the last sentence.
    pub(super) fn explain_mistake(&mut self, entry_number: u64) -> String {
        let entry = self.replay.room.journal().get(entry_number);
        let lead_up_clause = self.narrate_last_event(entry.map(|entry| entry.node));
        let Some(EventKind::Noted { text, place }) = entry.map(|entry| &entry.what) else {
            return format!("{lead_up_clause}, the script fails.");
        };
        let error = self
            .replay
            .room
            .latest_error()
            .filter(|it| Some(it.place) == *place);
        let text = error.map_or(&**text, |it| &it.sentence);
        let citation = self.blame_line(place.map(|place| place.line), " at");
        whole(&format!(
            "{lead_up_clause}, the script fails{citation}: {text}"
        ))
    }

    /// Narrates the messages that have broken a rule of a test in Rust, and returns the last sentence.
    pub(super) fn explain_broken_rust_rule(
        &mut self,
        rule_name: &str,
        at: SimTime,
        subject: &SearchSetup,
    ) -> String {
        let lead_up_clause = self.narrate_last_event(None);
        self.narrate_causes(at, subject);
        format!(
            "{lead_up_clause}, the rule {} no longer holds.",
            quoted(rule_name)
        )
    }

    /// Does the same for a script's `fn invariant()`.
    pub(super) fn explain_broken_script_invariant(
        &mut self,
        at: SimTime,
        subject: &SearchSetup,
    ) -> String {
        let finding = self.replay.room.broken_invariant();
        let lead_up_clause = self.narrate_last_event(finding.map(|finding| finding.node));
        self.narrate_causes(at, subject);
        let Some(Finding { mistake, .. }) = finding else {
            return format!("{lead_up_clause}, the rule is broken.");
        };
        let line = mistake.place.line;
        let reason = mistake.sentence.trim_end_matches('.');
        self.blamed_line = Some(line);
        format!("{lead_up_clause}, the rule at line {line} is broken: {reason}.")
    }

    /// Narrates the last few other messages without which all rules would still hold at an instant.
    fn narrate_causes(&mut self, at: SimTime, subject: &SearchSetup) {
        let replay = self.replay;
        let is_unnarrated = |step: &usize| {
            let message = replay.arrived_in(&replay.steps[*step]);
            message.is_some_and(|message| {
                !self
                    .sentences
                    .contains_key(&SentencePosition::of_sending(message))
            })
        };
        let steps = (0..self.decisive_step)
            .rev()
            .filter(is_unnarrated)
            .take(CAUSES_TRIED_MAX);
        let all_rules_hold =
            |room: &Room| room.broken_invariant().is_none() && subject.broken_rule(room).is_none();
        let cause_steps = self
            .what_if
            .harmful_arrival_steps(steps, Some(at), &all_rules_hold);
        for message_number in cause_steps
            .iter()
            .rev()
            .take(CHAIN_MESSAGES_MAX)
            .filter_map(|step| replay.steps[*step].arrived_message_number)
        {
            self.narrate_message(message_number, 0);
        }
    }

    /// Narrates how a script breaks a rule of flooding that it claims to follow, and returns the last sentence.
    pub(super) fn explain_broken_flooding_rule(&mut self, rule: Invariant) -> String {
        let replay = self.replay;
        let last_step = self.replay.steps.last();
        let forwarding = last_step.and_then(|step| {
            Some((
                step.node?,
                replay.arrived_in(step)?,
                replay.sent_in(step).next()?,
            ))
        });
        let Some((node, arrived, forwarded)) = forwarding else {
            return format!("A rule of flooding is broken: {}.", rule.name());
        };
        let ttl =
            |message: &SentMessage| message.flight.packet.rumor().map_or(0, |rumor| rumor.ttl);
        let rumor_uuid =
            |message: &SentMessage| message.flight.packet.rumor().map(|rumor| rumor.uuid);
        let is_earlier_forward = |other: &&SentMessage| {
            other.from == node
                && other.sending_step < forwarded.sending_step
                && rumor_uuid(other) == rumor_uuid(forwarded)
        };
        let manner = match replay.messages.values().find(is_earlier_forward) {
            _ if rule == Invariant::Ttl => format!(
                "with TTL {}, although it came with TTL {}",
                ttl(forwarded),
                ttl(arrived)
            ),
            Some(earlier) => {
                self.narrate_chain(earlier.flight.number, 2);
                "a second time".to_owned()
            }
            None => "with far too many others".to_owned(),
        };
        let lead_up_clause = self.narrate_lead_up(self.decisive_step, node, 2);
        let name = self.node_name(node);
        let citation = self.blame_line(self.sending_line_of(forwarded), ", at");
        self.narrate_why_sent(forwarded);
        format!(
            "{lead_up_clause}, {name} passes it on {manner}{citation}. That breaks a rule of flooding, which the script claims."
        )
    }

    /// Narrates how both versions have come to a node, and returns the last sentence.
    pub(super) fn explain_older_version(
        &mut self,
        RowChange {
            node,
            new: older_news,
            old,
        }: RowChange,
    ) -> String {
        let last_step = self.replay.steps.last();
        let newer_news = old.unwrap_or(older_news);
        self.relevant_news = vec![older_news, newer_news];
        self.narrate_path_of_news(node, newer_news, self.decisive_step);
        // A timer may store what has arrived before.
        for news in [older_news, newer_news]
            .into_iter()
            .filter(|_| last_step.is_some_and(|step| step.arrived_message_number.is_none()))
        {
            if let Some(message) = self
                .messages_with_news(news, node)
                .filter(|message| message.arrival_step().is_some())
                .last()
            {
                self.narrate_message(message.flight.number, 0);
            }
        }
        let line = self.line_that_changes_books(self.decisive_step);
        let citation = self.blame_line(line, " at");
        self.narrate_wrong_value(node, &older_news.origin.to_string());
        let newer_title = self.title_with_origin(newer_news);
        let older_title = self.versioned_title(older_news);
        let lead_up_clause = self.narrate_lead_up(self.decisive_step, node, 2);
        format!("{lead_up_clause}, {newer_title} is replaced by the older {older_title}{citation}.")
    }

    /// Narrates the messages that have led to a step of a node, up to so many, and returns how a sentence about that step begins.
    pub(super) fn narrate_lead_up(
        &mut self,
        step_index: usize,
        node: NodeId,
        messages_max: usize,
    ) -> String {
        let name = self.node_name(node);
        let Some(step) = self.replay.steps.get(step_index) else {
            return "At the start".to_owned();
        };
        match (self.replay.arrived_in(step), &step.call) {
            (Some(message), _) => {
                self.narrate_chain(message.flight.number, messages_max);
                format!("When {name} gets {}", self.arrival_phrase(message))
            }
            (None, Some(call)) if call.function == "on_request" => {
                format!("When {name} takes that request")
            }
            (None, Some(call)) => format!("When {} runs at {name}", call.function),
            (None, None) if step.command.is_some() => "Right then".to_owned(),
            (None, None) => format!("When a round or a timer of {name} is due"),
        }
    }
}
