//! The explanations of messages and timers that do not die out.

use std::collections::BTreeMap;

use super::{CHAIN_MESSAGES_MAX, Explainer, SentencePosition, Slot};
use crate::base::english::{counted, grouped};
use crate::base::time::{SimTime, Span};
use crate::message::NodeId;
use crate::protocol::script::Budget;
use crate::search::replay::SentMessage;
use crate::search::report::rough_duration;

impl<'a> Explainer<'a> {
    /// Narrates a message that causes ever more.
    pub(super) fn explain_cascade(&mut self, root_number: u64, caused_count: u64) -> String {
        let messages = &self.replay.messages;
        // The longest chain shows how it goes on.
        let mut depths = BTreeMap::from([(root_number, 0_u32)]);
        for (number, message) in messages.range(root_number + 1..) {
            if let Some(depth) = depths.get(&message.flight.parent) {
                depths.insert(*number, depth + 1);
            }
        }
        let deepest_number = depths
            .iter()
            .max_by_key(|(_, depth)| **depth)
            .map(|(number, _)| number);
        let parent = |message: &&SentMessage| messages.get(&message.flight.parent);
        let mut chain: Vec<&SentMessage> = std::iter::successors(
            deepest_number.and_then(|number| messages.get(number)),
            parent,
        )
        .collect();
        chain.reverse();
        // Up to the first message that is like an earlier one.
        let is_repeat = |index: &usize| {
            chain[..*index]
                .iter()
                .any(|message| message.has_same_link_and_kind(chain[*index]))
        };
        let first_repeat_index = (1..chain.len())
            .find(is_repeat)
            .unwrap_or(CHAIN_MESSAGES_MAX);
        chain.truncate(first_repeat_index.min(2 * CHAIN_MESSAGES_MAX) + 1);
        for (index, message) in chain.iter().enumerate() {
            let message = self
                .replay
                .original_message(message.flight.number)
                .unwrap_or(message);
            let prefix = if index > 0 { "In response, " } else { "" };
            let fault = self.fault_clause(message, 0).unwrap_or_default();
            let sentence = format!("{prefix}{}{fault}.", self.sending_clause(message));
            self.sentences
                .insert(SentencePosition::of_sending(message), sentence);
            self.decisive_step = message.sending_step;
        }
        let line = chain
            .last()
            .and_then(|message| self.sending_line_of(message));
        let citation = self.blame_line(line, ", by");
        if let Some(last) = chain.last() {
            self.narrate_why_sent(last);
        }
        format!(
            "So it goes on{citation}: the first of these messages alone causes more than {} others.",
            grouped(caused_count - 1)
        )
    }

    /// Narrates messages that multiply, until so many are in a place: in flight, or in one round.
    pub(super) fn explain_growth(
        &mut self,
        message_count: u64,
        where_phrase: &str,
        at: SimTime,
    ) -> String {
        let replay = self.replay;
        // A chain that comes back to where it was shows how it goes on.
        let mut cycles = replay.messages.values().map(|last| {
            let parent = |message: &&SentMessage| replay.messages.get(&message.flight.parent);
            let chain: Vec<&SentMessage> = std::iter::successors(Some(last), parent)
                .take(2 * CHAIN_MESSAGES_MAX)
                .collect();
            let similar_ancestor_index = chain[1..]
                .iter()
                .position(|message| message.has_same_link_and_kind(last))?;
            // The length includes both ends.
            Some((last, similar_ancestor_index + 2))
        });
        let last_without_cause = || {
            Some((
                replay
                    .messages
                    .values()
                    .rfind(|message| message.flight.parent == 0)?,
                0,
            ))
        };
        let example = cycles.find_map(|cycle| cycle).or_else(last_without_cause);
        if let Some((last, length @ 1..)) = example {
            self.narrate_chain(last.flight.number, length);
            self.decisive_step = last.sending_step;
        }
        let line = example.and_then(|(last, _)| self.sending_line_of(last));
        let citation = self.blame_line(line, ", by");
        let counted_messages = counted(message_count, "message");
        if let Some((last, _)) = example {
            self.narrate_why_sent(last);
        }
        format!(
            "The nodes send more and more{citation}: after {at} there are {counted_messages} {where_phrase}."
        )
    }

    /// Narrates a message that is sent for ever.
    pub(super) fn explain_never_silent(&mut self, waited: Span) -> String {
        let replay = self.replay;
        let last = replay
            .messages
            .values()
            .rfind(|message| message.flight.parent == 0);
        let Some(last) = last.or(replay.messages.values().next_back()) else {
            return "The nodes never stop sending.".to_owned();
        };
        let last_fault_step = replay.last_fault_step();
        let mut repeats = replay
            .messages
            .values()
            .filter(|message| message.has_same_link_and_kind(last));
        let first = repeats
            .find(|message| message.sending_step > last_fault_step)
            .unwrap_or(last);
        let from = self.node_name(first.from);
        let to = self.node_name(first.flight.to);
        self.narrate_message(first.flight.number, 0);
        self.decisive_step = first.sending_step;
        let citation = self.blame_line(self.sending_line_of(first), ", by");
        match (replay.reply_to(first), first.arrival_step()) {
            (Some(reply), _) => self.narrate_message(reply.flight.number, 0),
            (None, Some(step)) if self.is_kind_ever_replied_to(first) => {
                self.sentences
                    .insert(Slot::Effect.in_step(step), format!("{to} does not answer."));
                // The line that does not answer is likelier than the one that asks.
                self.decisive_step = step;
                self.blamed_line = None;
            }
            (None, _) => {}
        }
        self.narrate_why_sent(first);
        self.blamed_line = self.blamed_line.or(self.sending_line_of(first));
        format!(
            "{from} sends it again and again{citation}, even after {} without a fault. A small room that was tried without faults \
             fell silent.",
            rough_duration(waited)
        )
    }

    /// Narrates a node whose timers fire without a pause.
    pub(super) fn explain_busy_timers(&mut self, node: NodeId) -> String {
        let line = self
            .replay
            .steps
            .last()
            .and_then(|step| self.trace(step)?.last_timer_line);
        let citation = self.blame_line(line, ", by");
        let name = self.node_name(node);
        let firing_count = grouped(Budget::TIMER_FIRINGS_UNTIL_BUSY.into());
        let pause = Budget::TIMER_PAUSE_MIN;
        format!(
            "{name} keeps setting timers{citation}: {firing_count} fire in a row, less than {pause} apart."
        )
    }

    /// Returns the line that has sent a message.
    pub(super) fn sending_line_of(&self, message: &SentMessage) -> Option<usize> {
        self.first_sending_line(&self.replay.steps[message.sending_step], message.flight.to)
    }

    /// Returns whether any message of this kind gets a reply. Those that are replies themselves count apart from the others.
    pub(super) fn is_kind_ever_replied_to(&self, message: &'a SentMessage) -> bool {
        let replay = self.replay;
        let kind_and_is_reply = |message: &'a SentMessage| {
            (message.kind(), replay.message_replied_to(message).is_some())
        };
        let mut messages = replay.messages.values();
        messages.any(|other| {
            kind_and_is_reply(other) == kind_and_is_reply(message)
                && replay.reply_to(other).is_some()
        })
    }
}
