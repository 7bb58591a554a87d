//! The explanation of a failed run: a few sentences in order of time, about its faults and the messages that matter.
//!
//! [`commands`] narrates the faults. [`events`], [`endless`], [`answers`] and [`disagreement`] each explain some kinds of bugs.
//! [`backwards`] finds the [`facts`] of a script that lead to the bug, [`lines`] narrates them, and [`states`] compares the nodes. Where
//! no line decides, [`steady_state`] tells what the nodes keep doing. All of them make their sentences of the same [`words`].

use std::collections::BTreeMap;

use super::expectation::NoBugExpectation;
use super::export::{commands_text, page_link};
use super::fairness::living_nodes;
use super::notes::line_notes;
use super::plan::Plan;
use super::replay::{Replay, SentMessage, Step};
use super::report::{Bug, BugKind, Detail, NONDETERMINISM_ADVICE, rough_duration, scenario_text};
use super::source::{ScriptSource, fields_of_this};
use super::subject::SearchSetup;
use super::tables::News;
use super::verdict::{Failure, Symptom};
use super::what_if::WhatIf;
use crate::analysis::diagnosis::{Cause, Lack, Wording, diagnose};
use crate::base::english::whole;
use crate::base::text::printable;
use crate::base::time::{SimTime, Span};
use crate::message::NodeId;
use crate::protocol::script::{CallTrace, Finding};
use crate::simulation::question::Judgement;
use facts::Facts;

mod answers;
mod backwards;
mod commands;
mod disagreement;
mod endless;
mod events;
mod facts;
mod lines;
mod states;
mod steady_state;
mod words;

/// The most messages of a chain that get a sentence.
const CHAIN_MESSAGES_MAX: usize = 3;
/// How often the run of a protocol in Rust is repeated, to see whether it stays the same.
const DETERMINISM_CHECK_COUNT: u32 = 8;
/// A pause between two sentences is mentioned if it lasts so many rounds, each counted as at least a second.
const PAUSE_ROUNDS: u64 = 5;

/// The place of a sentence among the others.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct SentencePosition {
    step_index: usize,
    slot: Slot,
}

/// What a sentence is about, in the order in which the sentences of one step are shown.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Slot {
    /// The command or the arrival that begins the step.
    Trigger,
    /// A line of the script, by its place among the named ones.
    Line(usize),
    /// The message with this number, which is sent in the step.
    Sending(u64),
    /// What the step does to its node.
    Effect,
    /// What no longer happens from this step on.
    Silence,
}

impl Slot {
    fn in_step(self, step_index: usize) -> SentencePosition {
        SentencePosition {
            step_index,
            slot: self,
        }
    }
}

impl SentencePosition {
    fn of_sending(message: &SentMessage) -> Self {
        Slot::Sending(message.flight.number).in_step(message.sending_step)
    }
}

/// An explanation in the making.
///
/// Its `narrate_*` methods add sentences, and `try_narrate_*` return whether they could. Its `explain_*` methods narrate the way to one
/// kind of failure, and return the concluding sentence. Its `blame_*` methods note a line of the script, and return words that cite it.
struct Explainer<'a> {
    replay: &'a Replay,
    what_if: WhatIf<'a>,
    source: Option<&'a ScriptSource<'a>>,
    facts: Option<&'a Facts<'a>>,
    /// The news that the bug is about, the more important first.
    relevant_news: Vec<News>,
    sentences: BTreeMap<SentencePosition, String>,
    /// The step that causes the bug.
    decisive_step: usize,
    /// The line of the script that is to blame in it.
    blamed_line: Option<usize>,
    /// The lines that the sentences name.
    named_lines: Vec<usize>,
    details: BTreeMap<SentencePosition, Detail>,
    /// The table of the last sentence.
    final_table: Vec<Vec<String>>,
}

/// A sentence of an explanation.
struct Sentence {
    at: SimTime,
    text: String,
    detail: Detail,
}

/// Returns the bug that a plan shows.
pub(super) fn explain_failure(subject: &SearchSetup, plan: &Plan, failure: &Failure) -> Bug {
    let replay = replay_to_failure(subject, plan, failure);
    let source = replay.room.script().map(|script| ScriptSource::new(script));
    let facts = source.as_ref().map(|source| Facts::new(&replay, source));
    let warning = replay
        .room
        .script_warnings()
        .iter()
        .min_by_key(|it| it.mistake.is_note);
    let what_if = WhatIf::new(subject, plan, &replay);
    let mut explainer = Explainer::new(&replay, what_if, source.as_ref(), facts.as_ref(), warning);

    let conclusion = explainer.explain_symptom(failure, subject);
    explainer.narrate_blocked_messages();
    explainer.narrate_commands();

    let mut opening = vec![explainer.room_sentence()];
    // A warning is often the cause, as with a misspelt field.
    opening.extend(warning.map(warning_sentence));
    if is_nondeterministic(subject, plan, failure, &replay) {
        opening.push(NONDETERMINISM_ADVICE.to_owned());
    }
    let pause_min =
        Span::from_millis(PAUSE_ROUNDS * subject.round_ms * subject.round_stretch_factor());
    let mut sentences = explainer.ordered_sentences(opening, conclusion.clone(), pause_min);
    let until = diagram_end(
        sentences.last().map_or(SimTime::ZERO, |last| last.at),
        failure,
        subject,
    );
    // "Never learns" is seen at the end.
    let is_standstill = matches!(
        failure.kind(),
        BugKind::Disagreement | BugKind::WrongAnswers
    );
    if is_standstill && let Some(last) = sentences.last_mut() {
        last.at = until;
        last.detail.notes.clear();
    }

    let step = replay.steps.get(explainer.decisive_step);
    let at = explainer.time_of(explainer.decisive_step);
    let node = step
        .and_then(|step| step.node)
        .or(living_nodes(&replay.room).first().copied());
    let port = node.and_then(NodeId::port).unwrap_or_default();
    let heading = explainer.own_title(failure.kind());
    let title = heading.unwrap_or(failure.kind().title());
    Bug {
        kind: failure.kind(),
        title: heading.map(str::to_owned),
        nodes: replay.room.members().len(),
        scenario: test_scenario(subject, plan, &replay, title),
        link: page_link(&replay.room, at, port, until),
        times: sentences.iter().map(|sentence| sentence.at).collect(),
        explanation: sentences
            .iter()
            .map(|sentence| printable(&sentence.text).into_owned())
            .collect(),
        at,
        port,
        origin: explainer
            .relevant_news
            .last()
            .and_then(|news| news.origin.port()),
        entry: step.and_then(|step| Some(step.entries.first()?.0)),
        until,
        line: explainer.blamed_line,
        conclusion: printable(&conclusion).into_owned(),
        details: sentences.into_iter().map(|it| it.detail).collect(),
    }
}

/// Runs a plan up to its failure.
fn replay_to_failure(subject: &SearchSetup, plan: &Plan, failure: &Failure) -> Replay {
    Replay::run_until(subject, plan, failure.at, &|replay| {
        has_reached_symptom(replay, &failure.symptom, subject)
    })
}

/// Returns whether a repetition of a failed run has other messages than its `first` replay.
fn is_nondeterministic(
    subject: &SearchSetup,
    plan: &Plan,
    failure: &Failure,
    first: &Replay,
) -> bool {
    // Only a protocol in Rust can be nondeterministic.
    subject.new_rust_simulation.is_some()
        && (0..DETERMINISM_CHECK_COUNT)
            .any(|_| !replay_to_failure(subject, plan, failure).has_same_messages(first))
}

/// Returns the sentence about a warning in the script.
fn warning_sentence(warning: &Finding) -> String {
    let mistake = &warning.mistake;
    whole(&format!(
        "Line {} has a warning: {}",
        mistake.place.line, mistake.sentence
    ))
}

/// Returns the text of a scenario that tests for the bug with that title.
fn test_scenario(subject: &SearchSetup, plan: &Plan, replay: &Replay, bug_title: &str) -> String {
    let title = format!("A test for this bug: {}", bug_title.to_lowercase());
    scenario_text(
        &title,
        Some(plan.seed),
        &commands_text(plan, &replay.room),
        NoBugExpectation {
            time_limit: subject.agreement_time_limit,
        },
    )
}

/// Returns whether a replay has come to a symptom that shows in one event.
fn has_reached_symptom(
    Replay { room, steps, .. }: &Replay,
    symptom: &Symptom,
    subject: &SearchSetup,
) -> bool {
    match symptom {
        Symptom::Mistake { entry_number } => room.journal().length() > *entry_number,
        Symptom::OlderVersion(change) => steps
            .last()
            .is_some_and(|step| step.row_changes.contains(change)),
        Symptom::BrokenRustRule(_) => subject.broken_rule(room).is_some(),
        Symptom::BrokenFloodingRule(rule) => room.invariants().standing(*rule).violation.is_some(),
        Symptom::BrokenScriptInvariant => room.broken_invariant().is_some(),
        Symptom::BusyTimers(_) => room.protocol_status().busy_node.is_some(),
        Symptom::ImpossibleAnswer(_) => matches!(room.judge(), Some(Judgement::Bug(_))),
        Symptom::AnswerMistake => matches!(room.judge(), Some(Judgement::Mistake(_))),
        _ => false,
    }
}

/// Returns the time up to which a diagram shows a failure whose last sentence is at an instant.
fn diagram_end(last_sentence_at: SimTime, failure: &Failure, subject: &SearchSetup) -> SimTime {
    match failure.kind() {
        // A quarter more, and a quarter of a round, show that nothing helps.
        BugKind::Disagreement | BugKind::WrongAnswers => {
            last_sentence_at
                + Span::from_micros(last_sentence_at.as_micros() / 4 + subject.round_ms * 1_000 / 4)
        }
        BugKind::EndlessMessages => {
            (last_sentence_at + Span::from_millis(subject.round_ms)).min(failure.at)
        }
        _ => last_sentence_at + Span::from_millis(100),
    }
}

impl<'a> Explainer<'a> {
    /// Returns an explainer without sentences. The line of the `warning`, if there is one, counts as named.
    fn new(
        replay: &'a Replay,
        what_if: WhatIf<'a>,
        source: Option<&'a ScriptSource<'a>>,
        facts: Option<&'a Facts<'a>>,
        warning: Option<&Finding>,
    ) -> Self {
        Self {
            replay,
            what_if,
            source,
            facts,
            relevant_news: Vec::new(),
            sentences: BTreeMap::new(),
            decisive_step: replay.steps.len().saturating_sub(1),
            blamed_line: None,
            named_lines: Vec::from_iter(warning.map(|it| it.mistake.place.line)),
            details: BTreeMap::new(),
            final_table: Vec::new(),
        }
    }

    /// Narrates what has led to a failure, and returns the last sentence.
    fn explain_symptom(&mut self, failure: &Failure, subject: &SearchSetup) -> String {
        match &failure.symptom {
            Symptom::Mistake { entry_number } => self.explain_mistake(*entry_number),
            Symptom::Panic(text) => {
                let location = subject
                    .latest_panic_location
                    .and_then(|latest_location| latest_location());
                let location_phrase = location
                    .map(|location| format!(" at {location}"))
                    .unwrap_or_default();
                format!(
                    "{}, the code panics{location_phrase}: {text}.",
                    self.narrate_last_event(None)
                )
            }
            Symptom::OlderVersion(change) => self.explain_older_version(*change),
            Symptom::Cascade {
                root_number,
                caused_count,
            } => self.explain_cascade(*root_number, *caused_count),
            Symptom::TooManyInFlight(message_count) => {
                self.explain_growth(*message_count, "in flight", failure.at)
            }
            Symptom::TooManyInRound(message_count) => {
                self.explain_growth(*message_count, "in one round", failure.at)
            }
            Symptom::BrokenRustRule(name) => {
                self.explain_broken_rust_rule(name, failure.at, subject)
            }
            Symptom::BrokenScriptInvariant => {
                self.explain_broken_script_invariant(failure.at, subject)
            }
            Symptom::BrokenFloodingRule(rule) => self.explain_broken_flooding_rule(*rule),
            Symptom::Disagreement(waited) => self.explain_disagreement(*waited),
            Symptom::WrongAnswers(waited) => self.explain_wrong_answers(*waited),
            Symptom::ImpossibleAnswer(answer) => self.explain_impossible_answer(answer),
            Symptom::AnswerMistake => self.explain_answer_mistake(),
            Symptom::Late(waited) if subject.question.is_some() => {
                self.explain_late_answer(*waited)
            }
            Symptom::Late(waited) => self.explain_late_favourite(*waited),
            Symptom::NeverSilent(waited) => self.explain_never_silent(*waited),
            Symptom::BusyTimers(node) => self.explain_busy_timers(*node),
        }
    }

    /// Returns the sentence about the cause of a lack, after a space. It is empty if the diagnosis finds nothing in the way.
    fn cause_sentence(&self, lack: Lack<'_>, node: NodeId) -> String {
        let run = &self.replay.room;
        let diagnosis = diagnose(&self.replay.room, lack);
        // The log does not show what a script has stored, or what its messages mean.
        let is_guess = |cause: &Cause| match cause {
            Cause::Refused { .. }
            | Cause::NeverSent(_)
            | Cause::LostInterest { .. }
            | Cause::PassedOver => self.source.is_some(),
            Cause::Forgotten(_) => self.blamed_line.is_some(),
            _ => false,
        };
        let finding = diagnosis
            .of(node)
            .filter(|it| it.cause.is_obstacle() && !is_guess(&it.cause));
        let sentence = finding.map(|it| {
            Wording {
                run,
                as_people: true,
            }
            .sentence(it, &[node])
        });
        sentence.map_or(String::new(), |it| format!(" {}", whole(&it)))
    }

    fn time_of(&self, step_index: usize) -> SimTime {
        self.replay
            .steps
            .get(step_index)
            .map_or(SimTime::ZERO, |step| step.at)
    }

    /// Returns all sentences in order of time, with one more for each long pause between them.
    fn ordered_sentences(
        &self,
        opening: Vec<String>,
        conclusion: String,
        pause_min: Span,
    ) -> Vec<Sentence> {
        let at_start = |text| Sentence {
            at: SimTime::ZERO,
            text,
            detail: Detail::default(),
        };
        let mut sentences: Vec<Sentence> = opening.into_iter().map(at_start).collect();
        let narrated = self.sentences.iter().map(|(position, text)| {
            let detail = self.details.get(position).cloned().unwrap_or_default();
            (position.step_index, text.clone(), detail)
        });
        let last = Detail {
            line: self.blamed_line,
            lines: Vec::from_iter(self.blamed_line),
            table: self.final_table.clone(),
            ..Detail::default()
        };
        for (step_index, text, detail) in narrated.chain([(self.decisive_step, conclusion, last)]) {
            let previous_at = sentences.last().map_or(SimTime::ZERO, |last| last.at);
            let at = self.time_of(step_index);
            if at >= previous_at + pause_min {
                let text = format!("{} pass.", rough_duration(at.since(previous_at)));
                sentences.push(Sentence {
                    at: previous_at,
                    text,
                    detail: Detail::default(),
                });
            }
            sentences.push(Sentence {
                at: at.max(previous_at),
                text,
                detail: Detail {
                    notes: self.notes(step_index),
                    ..detail
                },
            });
        }
        sentences
    }

    /// Narrates a message, and how many later ones the same fault hits. If there are any, it replaces an earlier
    /// sentence about the message.
    fn narrate_message(&mut self, message_number: u64, further_hit_count: u64) {
        let Some(message) = self.replay.original_message(message_number) else {
            return;
        };
        let sentence = format!(
            "{}{}.",
            self.sending_clause(message),
            self.fault_clause(message, further_hit_count)
                .unwrap_or_default()
        );
        let position = SentencePosition::of_sending(message);
        if further_hit_count > 0 || !self.sentences.contains_key(&position) {
            self.sentences.insert(position, sentence);
        }
    }

    /// Narrates a message and the last ones that caused it.
    fn narrate_chain(&mut self, mut message_number: u64, messages_max: usize) {
        for _ in 0..messages_max {
            self.narrate_message(message_number, 0);
            let Some(message) = self.replay.original_message(message_number) else {
                return;
            };
            message_number = message.flight.parent;
        }
    }

    /// Narrates how a node has learned some news, before a step.
    fn narrate_path_of_news(&mut self, mut node: NodeId, news: News, mut before_step: usize) {
        for _ in 0..CHAIN_MESSAGES_MAX {
            let has_learned = |step: &Step| {
                step.node == Some(node) && step.learned_news().any(|learned| learned == news)
            };
            let Some(step_index) = self.replay.steps[..before_step]
                .iter()
                .rposition(has_learned)
            else {
                return;
            };
            let Some(message) = self.replay.steps[step_index]
                .arrived_message_number
                .and_then(|message_number| self.replay.original_message(message_number))
            else {
                return;
            };
            self.narrate_message(message.flight.number, 0);
            node = message.from;
            before_step = step_index;
        }
    }

    /// Returns the notes beside the code for a step.
    fn notes(&self, step_index: usize) -> Vec<(usize, String)> {
        match (self.source, self.replay.steps.get(step_index)) {
            (Some(source), Some(step)) => line_notes(source.program, step.call.as_slice()),
            _ => Vec::new(),
        }
    }

    /// Returns what the script does in a step.
    fn trace(&self, step: &Step) -> Option<CallTrace> {
        Some(self.source.as_ref()?.program.trace(step.call.as_ref()?))
    }

    /// Returns the fields of `this` that the nodes are judged by.
    fn judged_fields(&self) -> Vec<&'a str> {
        match self.source.filter(|it| it.program.question().is_some()) {
            Some(source) => {
                fields_of_this(&source.with_callees(source.function("answer"))).collect()
            }
            None => vec!["books"],
        }
    }

    /// Returns the last line by which a step changes the table of books.
    fn line_that_changes_books(&self, step_index: usize) -> Option<usize> {
        Some(
            self.facts?
                .writes_to(step_index, &["books"], "")
                .first()?
                .line,
        )
    }

    /// Returns the line that sends a node its first message in a step.
    fn first_sending_line(&self, step: &Step, to: NodeId) -> Option<usize> {
        let mut sends = self.trace(step)?.sends.into_iter();
        sends
            .find(|send| send.port == to.port())
            .map(|send| send.line)
    }
}

#[cfg(test)]
mod tests;
