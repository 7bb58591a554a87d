//! The explanations of messages and timers that do not die out.

use std::collections::BTreeMap;

use super::{CHAIN_MAX, Explainer, Position, Slot};
use crate::base::english::{counted, grouped};
use crate::base::time::{SimTime, Span};
use crate::experiments::bugs::replay::SentMessage;
use crate::experiments::bugs::report::rough_duration;
use crate::message::NodeId;
use crate::protocol::script::Budget;

impl<'a> Explainer<'a> {
    /// Narrates a message that causes ever more.
    pub(super) fn explain_cascade(&mut self, first: u64, caused: u64) -> String {
        let messages = &self.replay.messages;
        // The longest chain shows how it goes on.
        let mut depths = BTreeMap::from([(first, 0_u32)]);
        for (number, message) in messages.range(first + 1..) {
            if let Some(depth) = depths.get(&message.flight.parent) {
                depths.insert(*number, depth + 1);
            }
        }
        let deepest = depths
            .iter()
            .max_by_key(|(_, depth)| **depth)
            .map(|(number, _)| number);
        let parent = |message: &&SentMessage| messages.get(&message.flight.parent);
        let mut chain: Vec<&SentMessage> =
            std::iter::successors(deepest.and_then(|number| messages.get(number)), parent)
                .collect();
        chain.reverse();
        // Up to the first message that is like an earlier one.
        let is_repeat = |index: &usize| {
            chain[..*index]
                .iter()
                .any(|message| message.has_same_link_and_kind(chain[*index]))
        };
        let first_repeat = (1..chain.len()).find(is_repeat).unwrap_or(CHAIN_MAX);
        chain.truncate(first_repeat.min(2 * CHAIN_MAX) + 1);
        for (index, message) in chain.iter().enumerate() {
            let message = self
                .replay
                .original_message(message.flight.number)
                .unwrap_or(message);
            let prefix = if index > 0 { "Because of that, " } else { "" };
            let fault = self.fault_clause(message, 0).unwrap_or_default();
            let sentence = format!("{prefix}{}{fault}.", self.sending_clause(message));
            self.sentences
                .insert(Position::of_sending(message), sentence);
            self.decisive_step = message.step;
        }
        let line = chain
            .last()
            .and_then(|message| self.line_that_sent(message));
        let citation = self.blame_line(line, ", by");
        format!(
            "So it goes on{citation}: the first of these messages alone causes more than {} others.",
            grouped(caused - 1)
        )
    }

    /// Narrates messages that multiply, until so many are in a place: in flight, or in one round.
    pub(super) fn explain_growth(&mut self, count: u64, where_phrase: &str, at: SimTime) -> String {
        let replay = self.replay;
        // A chain that comes back to where it was shows how it goes on.
        let mut chains = replay.messages.values().map(|last| {
            let parent = |message: &&SentMessage| replay.messages.get(&message.flight.parent);
            let chain: Vec<&SentMessage> = std::iter::successors(Some(last), parent)
                .take(2 * CHAIN_MAX)
                .collect();
            let first_repeat = chain[1..]
                .iter()
                .position(|message| message.has_same_link_and_kind(last))?;
            Some((last, first_repeat + 2))
        });
        let last_sent_by_timer = || {
            Some((
                replay
                    .messages
                    .values()
                    .rfind(|message| message.flight.parent == 0)?,
                0,
            ))
        };
        let example = chains.find_map(|chain| chain).or_else(last_sent_by_timer);
        if let Some((last, length @ 1..)) = example {
            self.narrate_chain(last.flight.number, length);
            self.decisive_step = last.step;
        }
        let line = example.and_then(|(last, _)| self.line_that_sent(last));
        let (citation, count) = (self.blame_line(line, ", by"), counted(count, "message"));
        format!(
            "The nodes send more and more{citation}: after {at} there are {count} {where_phrase}."
        )
    }

    /// Narrates a message that is sent for ever.
    pub(super) fn explain_chatter(&mut self, waited: Span) -> String {
        let replay = self.replay;
        let last = replay
            .messages
            .values()
            .rfind(|message| message.flight.parent == 0);
        let Some(last) = last.or(replay.messages.values().next_back()) else {
            return "The nodes never stop sending.".to_owned();
        };
        let calm_from = replay.last_fault_step();
        let mut repeats = replay
            .messages
            .values()
            .filter(|message| message.has_same_link_and_kind(last));
        let first = repeats
            .find(|message| message.step > calm_from)
            .unwrap_or(last);
        let (from, to) = (self.name(first.from), self.name(first.flight.to));
        self.narrate_message(first.flight.number, 0);
        self.decisive_step = first.step;
        let citation = self.blame_line(self.line_that_sent(first), ", by");
        match (replay.reply_to(first), first.arrival_step()) {
            (Some(reply), _) => self.narrate_message(reply.flight.number, 0),
            (None, Some(step)) if self.is_ever_answered(first) => {
                let prefix = self.blame_silence(step, first.from);
                self.sentences.insert(
                    Slot::Effect.in_step(step),
                    format!("{to} does not answer{prefix}."),
                );
                self.decisive_step = step;
            }
            (None, _) => {}
        }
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
            .and_then(|step| self.trace(step)?.timer_line);
        let (citation, name) = (self.blame_line(line, ", by"), self.name(node));
        let (timers, pause) = (grouped(Budget::BUSY_TIMERS.into()), Budget::TIMER_PAUSE);
        format!(
            "{name} keeps setting timers{citation}: {timers} fire in a row, less than {pause} apart."
        )
    }

    /// Returns the line that has sent a message.
    pub(super) fn line_that_sent(&self, message: &SentMessage) -> Option<usize> {
        self.sending_line(&self.replay.steps[message.step], message.flight.to)
    }

    /// Returns whether any message of this kind gets an answer, among questions or among answers.
    pub(super) fn is_ever_answered(&self, message: &'a SentMessage) -> bool {
        let replay = self.replay;
        let role =
            |message: &'a SentMessage| (message.kind(), replay.request_of(message).is_some());
        let mut messages = replay.messages.values();
        messages.any(|other| role(other) == role(message) && replay.reply_to(other).is_some())
    }

    /// Returns `, because the condition in line 13 is true`, if one keeps a step from sending a node anything.
    pub(super) fn blame_silence(&mut self, step: usize, to: NodeId) -> String {
        let condition = self.what_if.silencing_condition(step, to);
        condition.map_or(String::new(), |condition| {
            format!(", because {}", self.blame_condition(condition, step))
        })
    }
}
