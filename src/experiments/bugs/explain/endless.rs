//! The explanations of messages and timers that do not die out.

use std::collections::BTreeMap;

use super::{AFTER, CHAIN_MAX, Story};
use crate::base::english::{counted, grouped};
use crate::base::time::{SimTime, Span};
use crate::experiments::bugs::replay::Sent;
use crate::experiments::bugs::report::roughly;
use crate::message::NodeId;
use crate::protocol::script::Budget;

impl<'a> Story<'a> {
    /// Tells of a message that causes ever more.
    pub(super) fn tell_cascade(&mut self, first: u64, caused: u64) -> String {
        let messages = &self.replay.messages;
        // The longest chain shows how it goes on.
        let mut depths = BTreeMap::from([(first, 0_u32)]);
        for (number, sent) in messages.range(first + 1..) {
            if let Some(depth) = depths.get(&sent.flight.parent) {
                depths.insert(*number, depth + 1);
            }
        }
        let deepest = depths
            .iter()
            .max_by_key(|(_, depth)| **depth)
            .map(|(number, _)| number);
        let parent = |sent: &&Sent| messages.get(&sent.flight.parent);
        let mut chain: Vec<&Sent> =
            std::iter::successors(deepest.and_then(|number| messages.get(number)), parent)
                .collect();
        chain.reverse();
        // Up to the first message that is like an earlier one.
        let repeats = |at: &usize| chain[..*at].iter().any(|sent| sent.is_like(chain[*at]));
        let again = (1..chain.len()).find(repeats).unwrap_or(CHAIN_MAX);
        chain.truncate(again.min(2 * CHAIN_MAX) + 1);
        for (place, sent) in chain.iter().enumerate() {
            let sent = self.replay.message(sent.flight.number).unwrap_or(sent);
            let because = if place > 0 { "Because of that, " } else { "" };
            let mishap = self.fault_clause(sent, 0).unwrap_or_default();
            let sentence = format!("{because}{}{mishap}.", self.sending_clause(sent));
            self.sentences
                .insert((sent.step, sent.flight.number), sentence);
            self.decisive = sent.step;
        }
        let line = chain.last().and_then(|sent| self.line_of(sent));
        let line = self.blame_line(line, ", by");
        format!(
            "So it goes on{line}: the first of these messages alone causes more than {} others.",
            grouped(caused - 1)
        )
    }

    /// Tells of messages that multiply, until so many are in a place: in flight, or in one round.
    pub(super) fn tell_growth(&mut self, messages: u64, place: &str, at: SimTime) -> String {
        let replay = self.replay;
        // A chain that comes back to where it was shows how it goes on.
        let mut chains = replay.messages.values().map(|last| {
            let parent = |sent: &&Sent| replay.messages.get(&sent.flight.parent);
            let chain: Vec<&Sent> = std::iter::successors(Some(last), parent)
                .take(2 * CHAIN_MAX)
                .collect();
            let again = chain[1..].iter().position(|sent| sent.is_like(last))?;
            Some((last, again + 2))
        });
        let by_timer = || {
            Some((
                replay
                    .messages
                    .values()
                    .rfind(|sent| sent.flight.parent == 0)?,
                0,
            ))
        };
        let shown = chains.find_map(|chain| chain).or_else(by_timer);
        if let Some((last, length @ 1..)) = shown {
            self.tell_chain(last.flight.number, length);
            self.decisive = last.step;
        }
        let line = shown.and_then(|(last, _)| self.line_of(last));
        let (line, messages) = (self.blame_line(line, ", by"), counted(messages, "message"));
        format!("The nodes send more and more{line}: after {at} there are {messages} {place}.")
    }

    /// Tells of a message that is sent for ever.
    pub(super) fn tell_chatter(&mut self, waited: Span) -> String {
        let replay = self.replay;
        let last = replay
            .messages
            .values()
            .rfind(|sent| sent.flight.parent == 0);
        let Some(last) = last.or(replay.messages.values().next_back()) else {
            return "The nodes never stop sending.".to_owned();
        };
        let calm = replay.last_fault_step();
        let mut repeats = replay.messages.values().filter(|sent| sent.is_like(last));
        let first = repeats.find(|sent| sent.step > calm).unwrap_or(last);
        let (from, to) = (self.name(first.from), self.name(first.flight.to));
        self.tell_message(first.flight.number, 0);
        self.decisive = first.step;
        let by = self.blame_line(self.line_of(first), ", by");
        match (replay.reply_to(first), first.arrival()) {
            (Some(answer), _) => self.tell_message(answer.flight.number, 0),
            (None, Some(step)) if self.is_ever_answered(first) => {
                let because = self.because_of_silence(step, first.from);
                self.sentences
                    .insert((step, AFTER), format!("{to} does not answer{because}."));
                self.decisive = step;
            }
            (None, _) => {}
        }
        format!(
            "{from} sends it again and again{by}, even after {} without a fault. A small room that was tried without faults \
             fell silent.",
            roughly(waited)
        )
    }

    /// Tells of a node whose timers fire without a pause.
    pub(super) fn tell_busy_timers(&mut self, node: NodeId) -> String {
        let line = self
            .replay
            .steps
            .last()
            .and_then(|step| self.trace(step)?.timer_line);
        let (by, name) = (self.blame_line(line, ", by"), self.name(node));
        let (timers, pause) = (grouped(Budget::BUSY_TIMERS.into()), Budget::TIMER_PAUSE);
        format!("{name} keeps setting timers{by}: {timers} fire in a row, less than {pause} apart.")
    }

    /// Returns the line that has sent a message.
    pub(super) fn line_of(&self, sent: &Sent) -> Option<usize> {
        self.sending_line(&self.replay.steps[sent.step], sent.flight.to)
    }

    /// Returns whether any message of this kind gets an answer, among questions or among answers.
    pub(super) fn is_ever_answered(&self, sent: &'a Sent) -> bool {
        let replay = self.replay;
        let role = |sent: &'a Sent| (sent.kind(), replay.answered_by(sent).is_some());
        let mut all = replay.messages.values();
        all.any(|other| role(other) == role(sent) && replay.reply_to(other).is_some())
    }

    /// Returns `, because the condition in line 13 is true`, if one keeps a step from sending a node anything.
    pub(super) fn because_of_silence(&mut self, step: usize, to: NodeId) -> String {
        let condition = self.what_if.silencing_condition(step, to);
        condition.map_or(String::new(), |condition| {
            format!(", because {}", self.blame_condition(condition, step))
        })
    }
}
