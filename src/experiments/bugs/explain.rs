//! The explanation of a failed run: a few sentences in order of time, about its faults and the messages that matter.
//!
//! [`commands`] tells of the faults, and [`events`], [`endless`], [`disagreement`] and [`answers`] of the kinds of bugs, all in the same
//! [`words`].

use std::collections::BTreeMap;

use super::expectation::Expectation;
use super::fairness::living_nodes;
use super::files::{lines, link};
use super::plan::Plan;
use super::replay::{Replay, Step};
use super::report::{Bug, BugKind, UNREPEATABLE, roughly, scenario};
use super::source::Source;
use super::subject::Subject;
use super::tables::News;
use super::verdict::{Failure, Symptom};
use super::what_if::WhatIf;
use crate::base::english::whole;
use crate::base::text::printable;
use crate::base::time::{SimTime, Span};
use crate::message::NodeId;
use crate::protocol::script::{Finding, Trace};
use crate::simulation::question::Judgement;

mod answers;
mod commands;
mod critical_condition;
mod disagreement;
mod endless;
mod events;
mod routine;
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
    /// The sentence that begins with the sending of a message, and goes on to the decisive step.
    leading_up: Option<Key>,
}

/// A sentence of an explanation.
struct Sentence {
    at: SimTime,
    text: String,
}

/// Returns the bug that a plan shows.
pub(super) fn bug(subject: &Subject, plan: &Plan, failure: &Failure) -> Bug {
    let replay_failure = || {
        Replay::of(subject, plan, failure.at, &|replay| {
            has_reached_symptom(replay, &failure.symptom, subject)
        })
    };
    let replay = replay_failure();
    let mut story = Story {
        replay: &replay,
        what_if: WhatIf::of(subject, plan, &replay),
        source: replay.room.script().map(|script| Source::of(script)),
        news: Vec::new(),
        sentences: BTreeMap::new(),
        decisive: replay.steps.len().saturating_sub(1),
        line: None,
        leading_up: None,
    };
    let conclusion = story.tell_failure(failure, subject);
    story.tell_commands();
    let mut opening = vec![story.room_sentence()];
    // Often it is the cause, as with a misspelt field.
    if let Some(Finding { mistake, .. }) = replay.room.script_warnings().first() {
        opening.push(whole(&format!(
            "Line {} has a warning: {}",
            mistake.place.line, mistake.sentence
        )));
    }
    // Only a protocol in Rust can do that.
    if subject.rust_protocol.is_some()
        && (0..REPEATS).any(|_| !replay_failure().has_messages_of(&replay))
    {
        opening.push(UNREPEATABLE.to_owned());
    }
    let pause = Span::from_millis(PAUSE_ROUNDS * subject.round_ms * subject.rounds_per_second());
    let mut sentences = story.in_order(opening, conclusion, pause);
    let until = diagram_end(
        sentences.last().map_or(SimTime::ZERO, |last| last.at),
        failure,
        subject,
    );
    // "Never learns" is seen at the end.
    if let (BugKind::Disagreement | BugKind::WrongAnswers, Some(last)) =
        (failure.kind(), sentences.last_mut())
    {
        last.at = until;
    }
    let (step, at) = (
        replay.steps.get(story.decisive),
        story.time_of(story.decisive),
    );
    let node = step
        .and_then(|step| step.node)
        .or(living_nodes(&replay.room).first().copied());
    let port = node.and_then(NodeId::port).unwrap_or_default();
    let title = format!(
        "A test for this bug: {}",
        failure.kind().title().to_lowercase()
    );
    Bug {
        kind: failure.kind(),
        nodes: replay.room.members().len(),
        scenario: scenario(
            &title,
            Some(plan.seed),
            &lines(plan, &replay.room),
            Expectation {
                within: subject.within,
            },
        ),
        link: link(&replay.room, (at, port), until),
        times: sentences.iter().map(|sentence| sentence.at).collect(),
        explanation: sentences
            .iter()
            .map(|sentence| printable(&sentence.text).into_owned())
            .collect(),
        at,
        port,
        entry: step.and_then(|step| Some(step.entries.first()?.0)),
        until,
        line: story.line,
    }
}

/// Returns whether a replay has come to a symptom that shows in one event.
fn has_reached_symptom(
    Replay { room, steps, .. }: &Replay,
    symptom: &Symptom,
    subject: &Subject,
) -> bool {
    match symptom {
        Symptom::Mistake { entry } => room.journal().length() > *entry,
        Symptom::OlderRow(change) => steps
            .last()
            .is_some_and(|step| step.changes.contains(change)),
        Symptom::BrokenRule(_) => subject.broken_rule(room).is_some(),
        Symptom::BrokenClaim(rule) => room.invariants().standing(*rule).violation.is_some(),
        Symptom::BrokenInvariant => room.broken_invariant().is_some(),
        Symptom::BusyTimers(_) => room.budget().busy_node.is_some(),
        Symptom::ImpossibleAnswer(_) => matches!(room.judge(), Some(Judgement::Bug(_))),
        Symptom::AnswerMistake => matches!(room.judge(), Some(Judgement::Mistake(_))),
        _ => false,
    }
}

/// Returns the time up to which a diagram shows a failure whose last sentence is at an instant.
fn diagram_end(last: SimTime, failure: &Failure, subject: &Subject) -> SimTime {
    match failure.kind() {
        // A little more shows that nothing helps.
        BugKind::Disagreement | BugKind::WrongAnswers => {
            last + Span::from_micros(last.as_micros() / 4 + subject.round_ms * 1_000 / 4)
        }
        BugKind::EndlessMessages => (last + Span::from_millis(subject.round_ms)).min(failure.at),
        _ => last + Span::from_millis(100),
    }
}

impl Story<'_> {
    /// Tells what has led to a failure, and returns the last sentence.
    fn tell_failure(&mut self, failure: &Failure, subject: &Subject) -> String {
        match &failure.symptom {
            Symptom::Mistake { entry } => self.tell_mistake(*entry),
            Symptom::Panic(text) => {
                let place = subject.place_of_panic.and_then(|latest| latest());
                let place = place
                    .map(|place| format!(" at {place}"))
                    .unwrap_or_default();
                format!(
                    "{}, the code panics{place}: {text}.",
                    self.tell_last_event(None)
                )
            }
            Symptom::OlderRow(change) => self.tell_older_version(*change),
            Symptom::Cascade { first, caused } => self.tell_cascade(*first, *caused),
            Symptom::TooManyInFlight(messages) => {
                self.tell_growth(*messages, "in flight", failure.at)
            }
            Symptom::TooManyInRound(messages) => {
                self.tell_growth(*messages, "in one round", failure.at)
            }
            Symptom::BrokenRule(name) => self.tell_broken_rule(name, failure.at, subject),
            Symptom::BrokenInvariant => self.tell_broken_invariant(failure.at, subject),
            Symptom::BrokenClaim(rule) => self.tell_broken_claim(*rule),
            Symptom::Stuck(waited) => self.tell_disagreement(*waited),
            Symptom::WrongAnswers(waited) => self.tell_wrong_answers(*waited),
            Symptom::ImpossibleAnswer(wrong) => self.tell_impossible_answer(wrong),
            Symptom::AnswerMistake => self.tell_answer_mistake(),
            Symptom::Late(after) if subject.question.is_some() => self.tell_late_answer(*after),
            Symptom::Late(after) => self.tell_late_favourite(*after),
            Symptom::Chatter(waited) => self.tell_chatter(*waited),
            Symptom::BusyTimers(node) => self.tell_busy_timers(*node),
        }
    }

    fn time_of(&self, step: usize) -> SimTime {
        self.replay
            .steps
            .get(step)
            .map_or(SimTime::ZERO, |step| step.at)
    }

    /// Returns the step that a sentence leads to.
    fn step_of(&self, key: Key) -> usize {
        let mut before_decision = self.sentences.range(..(self.decisive, 0));
        let is_last = before_decision
            .next_back()
            .is_some_and(|(last, _)| *last == key);
        if is_last && self.leading_up == Some(key) {
            self.decisive
        } else {
            key.0
        }
    }

    /// Returns all sentences in order of time, with one more for each long pause between them.
    fn in_order(&self, opening: Vec<String>, conclusion: String, pause: Span) -> Vec<Sentence> {
        let at_start = |text| Sentence {
            at: SimTime::ZERO,
            text,
        };
        let mut all: Vec<Sentence> = opening.into_iter().map(at_start).collect();
        let middle = self
            .sentences
            .iter()
            .map(|(key, text)| (self.step_of(*key), text.clone()));
        for (step, text) in middle.chain([(self.decisive, conclusion)]) {
            let (before, at) = (
                all.last().map_or(SimTime::ZERO, |last| last.at),
                self.time_of(step),
            );
            if at >= before + pause {
                let text = format!("{} pass.", roughly(at.since(before)));
                all.push(Sentence { at: before, text });
            }
            all.push(Sentence {
                at: at.max(before),
                text,
            });
        }
        all
    }

    /// Tells of a message, and of so many `more` that share its fate. With those it replaces an earlier sentence about it.
    fn tell_message(&mut self, number: u64, more: u64) {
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
            self.tell_message(number, 0);
            let Some(sent) = self.replay.message(number) else {
                return;
            };
            number = sent.flight.parent;
        }
    }

    /// Tells how a node has learned some news, before a step.
    fn tell_path(&mut self, mut node: NodeId, news: News, mut before: usize) {
        for _ in 0..CHAIN_MAX {
            let has_learned = |step: &Step| {
                step.node == Some(node) && step.learned().any(|learned| learned == news)
            };
            let Some(step) = self.replay.steps[..before].iter().rposition(has_learned) else {
                return;
            };
            let Some(sent) = self.replay.steps[step]
                .arrived
                .and_then(|number| self.replay.message(number))
            else {
                return;
            };
            self.tell_message(sent.flight.number, 0);
            (node, before) = (sent.from, step);
        }
    }

    /// Returns what the script does in a step.
    fn trace(&self, step: &Step) -> Option<Trace> {
        Some(self.source.as_ref()?.program.trace(step.call.as_ref()?))
    }

    /// Returns the line by which a step changes a field of `this`.
    fn changing_line(&self, step: &Step, field: &str) -> Option<usize> {
        self.source
            .as_ref()?
            .changing_line(&self.trace(step)?, field)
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
