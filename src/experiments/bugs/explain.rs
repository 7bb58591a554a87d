//! The explanation of a failed run: a few sentences in order of time, about its faults and the messages that matter.
//!
//! [`commands`] tells of the faults, and [`events`], [`endless`] and [`disagreement`] of the kinds of bugs, all in the same [`words`].

use std::collections::BTreeMap;

use super::files::{lines, link};
use super::replay::{Replay, Step};
use super::report::{Bug, BugKind, UNREPEATABLE, roughly, scenario};
use super::source::Source;
use super::subject::Subject;
use super::tables::News;
use super::trial::{Failure, Plan, Sign, running};
use super::what_if::WhatIf;
use crate::base::english::whole;
use crate::base::text::printable;
use crate::base::time::{SimTime, Span};
use crate::message::NodeId;
use crate::protocol::script::Trace;

mod commands;
mod disagreement;
mod endless;
mod events;
mod routine;
mod critical_condition;
mod words;

/// The most messages of a chain that are told.
const CHAIN_MAX: usize = 3;
/// How often the run of a protocol in Rust is repeated, to see whether it stays the same.
const REPEATS: u32 = 8;
/// A pause between two sentences is told if it lasts so many rounds.
const PAUSE_ROUNDS: u64 = 5;

/// The place of a sentence: its step, and then the number of its message.
type Key = (usize, u64);
/// Comes after all messages of a step.
const AFTER: u64 = u64::MAX;

/// An explanation in the making.
struct Story<'a> {
    replay: &'a Replay,
    what_if: WhatIf<'a>,
    source: Option<Source<'a>>,
    /// The news that the bug is about, the more important first.
    news: Vec<News>,
    sentences: BTreeMap<Key, String>,
    /// The decisive step, and the line of the script that decides in it.
    decisive: usize,
    line: Option<usize>,
}

/// Returns the bug that a plan shows.
pub(super) fn bug(subject: &Subject, plan: &Plan, failure: &Failure) -> Bug {
    let is_over = |Replay { room, steps, .. }: &Replay| match &failure.sign {
        Sign::Entry(number) => room.journal().length() > *number,
        Sign::Row(change) => steps
            .last()
            .is_some_and(|step| step.changes.contains(change)),
        Sign::Text(_) if failure.kind == BugKind::Invariant => {
            subject.rules.iter().any(|(_, holds)| !holds(room))
        }
        Sign::Claim(rule) => room.invariants().standing(*rule).violation.is_some(),
        Sign::Script => room.broken_invariant().is_some(),
        Sign::Busy(_) => room.budget().busy_node.is_some(),
        _ => false,
    };
    let replay = Replay::of(subject, plan, failure.at, &is_over);
    let mut story = Story {
        replay: &replay,
        what_if: WhatIf::of(subject, plan, &replay),
        source: replay.room.script().map(|script| Source::of(script)),
        news: Vec::new(),
        sentences: BTreeMap::new(),
        decisive: replay.steps.len().saturating_sub(1),
        line: None,
    };
    let end = match failure.sign {
        Sign::Silence(waited) => story.tell_disagreement(waited),
        Sign::Chatter(waited) => story.tell_chatter(waited),
        Sign::Cascade(first, caused) => story.tell_cascade(first, caused),
        Sign::Crowd(messages, place) => story.tell_crowd(messages, place, failure.at),
        Sign::Busy(node) => story.tell_busy_timers(node),
        Sign::Claim(rule) => story.tell_broken_claim(rule),
        Sign::Row(change) => story.tell_older_version(change),
        Sign::Entry(_) | Sign::Text(_) | Sign::Script => story.tell_last_event(failure, &subject.rules),
    };
    story.tell_commands();
    let time = |step: usize| replay.steps.get(step).map_or(SimTime::ZERO, |step| step.at);
    let mut told = vec![(SimTime::ZERO, story.room_sentence())];
    // Often it is the cause, as with a misspelt field.
    if let Some(warning) = replay.room.script_warnings().first() {
        let (line, sentence) = (warning.mistake.place.line, &warning.mistake.sentence);
        let sentence = whole(&format!("Line {line} has a warning: {sentence}"));
        told.push((SimTime::ZERO, sentence));
    }
    // Only a protocol in Rust can do that.
    let differs = |_| !Replay::of(subject, plan, failure.at, &is_over).has_messages_of(&replay);
    if subject.rust_protocol.is_some() && (0..REPEATS).any(differs) {
        told.push((SimTime::ZERO, UNREPEATABLE.to_owned()));
    }
    let pause = Span::from_millis(PAUSE_ROUNDS * subject.round * subject.stretch());
    let at = time(story.decisive);
    let sentences = story
        .sentences
        .iter()
        .map(|((step, _), sentence)| (time(*step), sentence));
    for (at, sentence) in sentences.chain([(at, &end)]) {
        let before = told[told.len() - 1].0;
        if at >= before + pause {
            told.push((before, format!("{} pass.", roughly(at.since(before)))));
        }
        told.push((at.max(before), sentence.clone()));
    }
    let last = told[told.len() - 1].0;
    let until = match failure.kind {
        // A little more shows that nothing helps.
        BugKind::Disagreement => {
            last + Span::from_micros(last.as_micros() / 4 + subject.round * 1_000 / 4)
        }
        BugKind::EndlessMessages => (last + Span::from_millis(subject.round)).min(failure.at),
        _ => last + Span::from_millis(100),
    };
    let step = replay.steps.get(story.decisive);
    let node = step
        .and_then(|step| step.node)
        .or(running(&replay.room).first().copied());
    let port = node.and_then(NodeId::port).unwrap_or_default();
    Bug {
        kind: failure.kind,
        nodes: replay.room.members().len(),
        scenario: scenario(
            &format!(
                "A test for this bug: {}",
                failure.kind.title().to_lowercase()
            ),
            Some(plan.seed),
            &lines(plan, &replay.room),
        ),
        link: link(&replay.room, (at, port), until),
        times: told.iter().map(|(at, _)| *at).collect(),
        explanation: told
            .iter()
            .map(|(_, text)| printable(text).into_owned())
            .collect(),
        at,
        port,
        entry: step.and_then(|step| Some(step.entries.first()?.0)),
        until,
        line: story.line,
    }
}

impl Story<'_> {
    /// Tells of a message. With `more` it replaces an earlier sentence about it.
    fn tell(&mut self, number: u64, more: u64) {
        let Some(sent) = self.replay.message(number) else {
            return;
        };
        let sentence = format!(
            "{}{}.",
            self.sending_clause(sent),
            self.fault_clause(sent, more).unwrap_or_default()
        );
        let key = (sent.step, sent.flight.number);
        if more > 0 || !self.sentences.contains_key(&key) {
            self.sentences.insert(key, sentence);
        }
    }

    /// Tells of a message and the last ones that caused it.
    fn tell_chain(&mut self, mut number: u64, most: usize) {
        for _ in 0..most {
            self.tell(number, 0);
            let Some(sent) = self.replay.message(number) else {
                return;
            };
            number = sent.flight.parent;
        }
    }

    /// Tells how a node has learned some news, before a step.
    fn tell_path(&mut self, mut node: NodeId, news: News, mut before: usize) {
        for _ in 0..CHAIN_MAX {
            let has_learned =
                |step: &Step| step.node == Some(node) && step.learned().any(|learned| learned == news);
            let Some(step) = self.replay.steps[..before].iter().rposition(has_learned) else {
                return;
            };
            let Some(sent) = self.replay.steps[step]
                .arrived
                .and_then(|number| self.replay.message(number))
            else {
                return;
            };
            self.tell(sent.flight.number, 0);
            (node, before) = (sent.from, step);
        }
    }

    /// Returns what the script does in a step.
    fn trace(&self, step: &Step) -> Option<Trace> {
        Some(self.source.as_ref()?.program.trace(step.call.as_ref()?))
    }

    /// Returns the line by which a step changes a field of `this`.
    fn changing_line(&self, step: &Step, field: &str) -> Option<usize> {
        self.source.as_ref()?.changing_line(&self.trace(step)?, field)
    }

    /// Returns the line that sends a node its first message in a step.
    fn sending_line(&self, step: &Step, to: NodeId) -> Option<usize> {
        let mut sends = self.trace(step)?.sends.into_iter();
        sends
            .find(|(port, _)| *port == to.port())
            .map(|(_, line)| line)
    }
}

#[cfg(test)]
mod tests;
