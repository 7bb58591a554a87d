//! The sentences about the lines of a script, and the notes beside its code.

use std::collections::BTreeMap;

use serde_json::Value;

use super::backwards::Trail;
use super::facts::{Fact, FactKind, Facts};
use super::{Explainer, Slot};
use crate::base::english::capital;
use crate::base::sort;
use crate::base::text::printable;
use crate::message::NodeId;
use crate::protocol::script::{TraceEvent, Write};
use crate::search::excerpt::{excerpt, path_text, shortened};
use crate::search::replay::SentMessage;
use crate::search::report::Detail;
use crate::search::source::calls;
use crate::search::witness::{Wanted, Witness};

/// The most characters of a sentence about a line.
const SENTENCE_CHARS_MAX: usize = 240;
/// The most characters of a value in it.
const VALUE_CHARS_MAX: usize = 48;
/// The most values that it gives of a condition.
const VALUES_MAX: usize = 2;
/// The most characters of a note.
const NOTE_CHARS_MAX: usize = 72;
/// The most results of conditions that it lists.
const RESULTS_MAX: usize = 4;

impl Explainer<'_> {
    /// Narrates the lines that keep a value from a node.
    pub(super) fn narrate_missing_value(&mut self, witness: &Witness<'_>, trail: &Trail) {
        let name = self.node_name(witness.lacking_node);
        let cure = match witness.wanted {
            Wanted::Member(node) => format!("{name} would list {}", self.node_name(node)),
            Wanted::Death(node) => format!("{name} would drop {}", self.node_name(node)),
            Wanted::Answer(_) => "the two would agree".to_owned(),
            Wanted::SumAbove(_) => format!("{name} would count more"),
            Wanted::Value(value) => format!("{name} would have the value {value}"),
            Wanted::Favourite(news) => {
                format!("{name} would learn {}", self.title_with_origin(news))
            }
        };
        self.narrate_trail(trail, &witness.state_mark(), &cure);
        if !matches!(witness.wanted, Wanted::Member(_))
            && self.details.values().all(|it| it.table.is_empty())
        {
            self.final_table = self.table_at_end(witness);
        }
    }

    /// Narrates the lines that have given a node a wrong value in the decisive step.
    pub(super) fn narrate_wrong_value(&mut self, node: NodeId, mark: &str) {
        let Some(facts) = self.facts else { return };
        let step_index = self.decisive_step.min(self.last_step_of(node));
        let mut others = facts.writes_to(step_index, &self.judged_fields(), mark);
        others.retain(|it| facts.source.function_at(it.line).0 != "on_start");
        others.extend(facts.result_of("answer", step_index));
        self.narrate_trail(
            &Trail {
                causes: Vec::new(),
                others,
            },
            mark,
            "",
        );
    }

    /// Narrates the lines that have led to a message too many.
    pub(super) fn narrate_why_sent(&mut self, message: &SentMessage) {
        if let Some(facts) = self.facts {
            self.narrate_trail(&self.trail_of_message(facts, message), "", "");
        }
    }

    /// Gives each line on a trail a sentence. `cure` says what has happened in the forks without its causes.
    fn narrate_trail(&mut self, trail: &Trail, mark: &str, cure: &str) {
        let Some(facts) = self.facts else { return };
        let mut named = self.follow(facts, trail, mark);
        let Some(best) = named.first().cloned() else {
            return;
        };
        if self.blamed_line.is_none() || !trail.causes.is_empty() {
            (self.blamed_line, self.decisive_step) = (Some(best.line), best.step_index);
        }

        sort::sort_by_key(&mut named, |it| (it.step_index, it.event_index));
        let mut narrated_step = None;
        for (index, fact) in named.iter().enumerate() {
            let is_timeless =
                matches!(fact.kind, FactKind::Defines(_)) || fact.event_index == usize::MAX;
            let lead_up = match self.replay.steps[fact.step_index].node {
                Some(node)
                    if !is_timeless
                        && narrated_step.replace(fact.step_index) != Some(fact.step_index) =>
                {
                    self.narrate_lead_up(fact.step_index, node, 1) + ", "
                }
                _ => String::new(),
            };
            let ending = match fact.kind {
                _ if !trail.causes.contains(fact) => String::new(),
                FactKind::Condition(it) => format!(" If it were {}, {cure}.", !it.is_true),
                _ => format!(" Without that change, {cure}."),
            };
            let sentence = self.fact_sentence(facts, fact, &lead_up, &ending);
            let place = match self.replay.steps[fact.step_index].node {
                Some(node) if !is_timeless => format!("At {}, ", self.node_name(node)),
                _ => String::new(),
            };

            let position = Slot::Line(index).in_step(fact.step_index);
            let table = if *fact == best {
                self.table_of_fact(facts, fact, mark)
            } else {
                Vec::new()
            };
            self.sentences.insert(position, sentence);
            self.details.insert(
                position,
                Detail {
                    line: Some(fact.line),
                    summary: self.fact_sentence(facts, fact, &place, &ending),
                    table,
                    ..Detail::default()
                },
            );
        }
    }

    /// Returns what a line did, between a beginning and an ending. It quotes the code if there is room.
    fn fact_sentence(&self, facts: &Facts<'_>, fact: &Fact, start: &str, ending: &str) -> String {
        let sentence_with = |line: &str| {
            let clause = self.fact_clause(facts, fact, line);
            capital(&printable(&format!("{start}{clause}.{ending}")))
        };
        let sentence = sentence_with(&match fact.kind {
            FactKind::Condition(_) | FactKind::EmptyLoop => facts.source.cite_condition(fact.line),
            _ => facts.source.cite_line(fact.line),
        });
        if sentence.chars().count() <= SENTENCE_CHARS_MAX {
            return sentence;
        }

        let plain = sentence_with(&format!("line {}", fact.line));
        shortened(&plain, SENTENCE_CHARS_MAX)
    }

    /// Returns what a line did, given its citation.
    fn fact_clause(&self, facts: &Facts<'_>, fact: &Fact, line: &str) -> String {
        match &fact.kind {
            FactKind::Condition(condition) => {
                let is_silent = facts.trace(fact.step_index).sends.is_empty();
                let mut writes = facts.writes(fact.step_index).iter();
                let write =
                    writes.find(|it| it.line == fact.line && it.event_index == fact.event_index);
                let effect = match write.and_then(Fact::write) {
                    Some(write) => format!(", and it {}", write_phrase(write, "`")),
                    None if is_silent && calls(&facts.skipped_by(fact), "send") => {
                        ", which skips a `send`".to_owned()
                    }
                    None => String::new(),
                };
                format!(
                    "the condition in {line} is {}{}{}{effect}",
                    condition.is_true,
                    self.values_phrase(facts, fact),
                    self.ttl_phrase(fact.line, fact.step_index)
                )
            }
            FactKind::EmptyLoop => format!("the loop in {line} has no items"),
            FactKind::Write(write) => format!("{line} {}", write_phrase(write, "`")),
            FactKind::IdleWrite(field) => format!("{line} leaves `this.{field}` as it is"),
            FactKind::Variable(name, value) => format!(
                "{line} sets `{name}` to `{}`",
                value_text(value, &Value::Null)
            ),
            FactKind::Computes(name) => format!("{line} computes `{name}`"),
            FactKind::Defines(name) => format!("`{name}` is first set in {line}"),
            FactKind::Calls(name) => format!("{line} calls `{name}`"),
            FactKind::Send(to) | FactKind::Message(to) => {
                format!("{line} sends the message for {}", self.node_name(*to))
            }
        }
    }

    /// Returns `` (`this.wait` is 512)`` for a condition that gets no table, as no message arrives in its step.
    fn values_phrase(&self, facts: &Facts<'_>, fact: &Fact) -> String {
        let values = facts.numbers_read_by(fact);
        let step = &self.replay.steps[fact.step_index];
        if values.is_empty() || step.arrived_message_number.is_some() {
            return String::new();
        }

        let values = values.iter().take(VALUES_MAX);
        let values = values.map(|(field, value)| format!("`this.{field}` is {value}"));
        format!(" ({})", Vec::from_iter(values).join(", "))
    }

    /// Returns the lines that ran in a step, each with the results of its conditions and what it wrote, or else its variables.
    pub(super) fn notes(&self, step_index: usize) -> Vec<(usize, String)> {
        let Some(facts) = self.facts else {
            return Vec::new();
        };
        let mut notes: BTreeMap<usize, Vec<String>> = BTreeMap::new();
        let mut results: BTreeMap<usize, Vec<bool>> = BTreeMap::new();
        for (_, it) in facts.trace(step_index).conditions() {
            results.entry(it.line).or_default().push(it.is_true);
        }
        notes.extend(results.iter().map(|(line, it)| (*line, results_note(it))));

        let mut empty_loops = facts.branches(step_index);
        empty_loops.retain(|it| it.kind == FactKind::EmptyLoop);
        for fact in empty_loops.iter().chain(facts.writes(step_index)) {
            notes.entry(fact.line).or_default().push(match &fact.kind {
                FactKind::Write(write) => write_phrase(write, ""),
                _ => "no items".to_owned(),
            });
        }
        let lines_with_facts = Vec::from_iter(notes.keys().copied());
        for event in &facts.trace(step_index).events {
            let note = notes.entry(event.line()).or_default();
            if let TraceEvent::Variable { line, name, value } = event
                && !lines_with_facts.contains(line)
            {
                note.push(format!("{name} is {}", value_text(value, &Value::Null)));
            }
        }
        let text = |parts: Vec<String>| shortened(&printable(&parts.join(" · ")), NOTE_CHARS_MAX);
        notes
            .into_iter()
            .map(|(line, parts)| (line, text(parts)))
            .collect()
    }
}

/// Returns the results of a line's conditions: in a loop one for each item, or else their count.
fn results_note(results: &[bool]) -> Vec<String> {
    if results.len() <= RESULTS_MAX {
        return results.iter().map(bool::to_string).collect();
    }

    let true_count = results.iter().filter(|it| **it).count();
    vec![format!("true {true_count} of {} times", results.len())]
}

fn value_text(value: &Value, other: &Value) -> String {
    shortened(&excerpt(value, &[other], ""), VALUE_CHARS_MAX)
}

/// Returns `writes 0 into this.count`, with a sign around each piece of code.
fn write_phrase(write: &Write, sign: &str) -> String {
    let path = path_text("this", &write.path);
    match &write.after {
        Value::Null => format!("removes {sign}{path}{sign}"),
        value => format!(
            "writes {sign}{}{sign} into {sign}{path}{sign}",
            value_text(value, &write.before)
        ),
    }
}
