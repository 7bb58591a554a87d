//! The sentences about the lines of a script.

use serde_json::Value;

use super::backwards::Trail;
use super::facts::{Fact, FactKind, Facts, IN_ANSWER};
use super::{Explainer, Slot};
use crate::analysis::question::in_words;
use crate::base::english::capital;
use crate::base::sort;
use crate::base::text::printable;
use crate::message::NodeId;
use crate::protocol::Answer;
use crate::search::excerpt::{value_text, write_phrase};
use crate::search::replay::SentMessage;
use crate::search::report::Detail;
use crate::search::source::{Citation, calls};
use crate::search::witness::{Wanted, Witness};

/// The characters of a sentence above which it quotes only a condition, and no other code.
const SENTENCE_CHARS_MAX: usize = 240;

impl Explainer<'_> {
    /// Narrates the lines that keep a value from a node.
    pub(super) fn narrate_missing_value(&mut self, witness: &Witness<'_>, trail: &Trail) {
        let name = self.node_name(witness.lacking_node);
        let cure = match witness.wanted {
            Wanted::Member(node) => format!("{name} would list {}", self.node_name(node)),
            Wanted::Death(node) => format!("{name} would drop {}", self.node_name(node)),
            // The fork does not show that this leader would last.
            Wanted::Answer(Answer::Leader(_)) if witness.vanishing_step.is_some() => {
                "all would agree, at least for the moment".to_owned()
            }
            Wanted::Answer(_) if witness.vanishing_step.is_some() => "all would agree".to_owned(),
            Wanted::Answer(ref answer) => {
                format!("both would answer {}", in_words(&self.replay.room, answer))
            }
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
            let read = self
                .facts
                .zip(trail.causes.first().or(trail.others.first()))
                .map(|(facts, cause)| facts.code_read_by(cause));
            self.final_table = self.table_at_end(witness, &read.unwrap_or_default());
        }
    }

    /// Narrates the lines that have given a node a wrong value in the decisive step.
    pub(super) fn narrate_wrong_value(&mut self, node: NodeId, mark: &str) {
        let Some(facts) = self.facts else { return };
        let step_index = self.decisive_step.min(self.last_step_of(node));
        let mut others = facts.writes_to(step_index, &self.judged_fields(), mark);
        others.retain(|it| facts.source.function_at(it.line).0 != "on_start");
        others.extend(facts.answer_after(step_index));
        self.narrate_trail(
            &Trail {
                others,
                ..Trail::default()
            },
            mark,
            "",
        );
    }

    /// Narrates the lines with which a node has changed its answer's fields, in the step that sent a message.
    pub(super) fn narrate_giving_away(&mut self, message: &SentMessage) {
        let Some(facts) = self.facts else { return };
        let mut others = facts.writes_to(message.sending_step, &self.judged_fields(), "");
        others.extend(facts.sending(message));
        self.narrate_trail(
            &Trail {
                others,
                ..Trail::default()
            },
            "",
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
            self.blamed_line = Some(citation(facts, &best).lines[0]);
            self.decisive_step = best.step_index;
        }

        sort::sort_by_key(&mut named, |it| (it.step_index, it.event_index));
        let mut narrated_step = None;
        let mut previous = None;
        for (index, fact) in named.iter().enumerate() {
            let is_definition = matches!(fact.kind, FactKind::Defines(..));
            let node = self.replay.steps[fact.step_index]
                .node
                .filter(|_| !is_definition);
            let place = node.map_or(String::new(), |node| {
                format!("At {}, ", self.node_name(node))
            });
            let lead_up = match node {
                _ if fact.event_index == IN_ANSWER => place.clone(),
                Some(node) if narrated_step.replace(fact.step_index) != Some(fact.step_index) => {
                    self.narrate_lead_up(fact.step_index, node, 1) + ", "
                }
                _ => String::new(),
            };
            let is_cause = trail.causes.contains(fact);
            let ending = match fact.kind {
                _ if !is_cause => String::new(),
                FactKind::Condition(it) if trail.always_reversed.contains(fact) => {
                    format!(
                        " If it were always {} from then on, at every node, {cure}.",
                        !it.is_true
                    )
                }
                FactKind::Condition(it) => {
                    format!(" If it were {} in that call, {cure}.", !it.is_true)
                }
                _ => format!(" Without that change, {cure}."),
            };
            let sentence = self.fact_sentence(facts, fact, &lead_up, &ending);
            let lines = citation(facts, fact).lines;

            // The value of a constant belongs to the sentence about the line that reads it.
            if is_definition
                && let Some(position) = previous
                && (named[index - 1].step_index, named[index - 1].event_index)
                    == (fact.step_index, fact.event_index)
                && let Some(reader) = self.sentences.get_mut(&position)
                && reader.chars().count() + sentence.chars().count() < SENTENCE_CHARS_MAX
            {
                *reader += &format!(" {sentence}");
                self.details
                    .entry(position)
                    .or_default()
                    .lines
                    .extend(lines);
                continue;
            }

            let detail = Detail {
                line: Some(lines[0]),
                lines,
                proof: is_cause.then(|| self.fact_sentence(facts, fact, &place, &ending)),
                table: if *fact == best {
                    self.table_of_fact(facts, fact, mark)
                } else {
                    Vec::new()
                },
                ..Detail::default()
            };
            let position = *previous.insert(Slot::Line(index).in_step(fact.step_index));
            self.sentences.insert(position, sentence);
            self.details.insert(position, detail);
        }
    }

    /// Returns what a line did, between a beginning and an ending. It quotes the whole line if there is room.
    fn fact_sentence(&self, facts: &Facts<'_>, fact: &Fact, start: &str, ending: &str) -> String {
        let sentence_with = |citation: Citation| {
            let clause = self.fact_clause(facts, fact, &citation);
            capital(&printable(&format!("{start}{clause}.{ending}")))
        };
        let own = citation(facts, fact);
        let bare = Citation {
            lines: own.lines.clone(),
            quote: None,
        };
        let (long, short) = match fact.kind {
            FactKind::Condition(condition) | FactKind::Decides { condition, .. } => {
                (facts.source.cite_line_of_condition(condition), own)
            }
            FactKind::Defines(..) => (None, bare),
            _ => (Some(own), bare),
        };

        let fitting = long
            .map(sentence_with)
            .filter(|it| it.chars().count() <= SENTENCE_CHARS_MAX);
        fitting.unwrap_or_else(|| sentence_with(short))
    }

    /// Returns what a line did, given its citation.
    fn fact_clause(&self, facts: &Facts<'_>, fact: &Fact, place: &Citation) -> String {
        let line = if place.lines.len() > 1 {
            format!("the code in {place}")
        } else {
            place.to_string()
        };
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
                    "the condition in {place} is {}{}{}{effect}",
                    condition.is_true,
                    self.values_phrase(facts, fact),
                    self.ttl_phrase(*condition, fact.step_index)
                )
            }
            FactKind::EmptyLoop(_) => format!("the loop in {place} has no items"),
            FactKind::Write(write) => format!("{line} {}", write_phrase(write, "`")),
            FactKind::IdleWrite(field) => format!("{line} leaves `this.{field}` as it is"),
            FactKind::Variable(name, value) => format!(
                "{line} sets `{name}` to `{}`",
                value_text(value, &Value::Null)
            ),
            FactKind::Returns(value) => {
                format!("{line} returns `{}`", value_text(value, &Value::Null))
            }
            FactKind::Decides {
                condition,
                count: 1,
                ..
            } => format!("the condition in {place} is {}", condition.is_true),
            FactKind::Decides {
                true_count, count, ..
            } => format!("the condition in {place} is true {true_count} of {count} times"),
            FactKind::Defines(name, value) => {
                let verb = if facts.source.line_of_constant(name).is_some() {
                    "is"
                } else {
                    "began as"
                };
                format!(
                    "`{name}` {verb} `{}` ({place})",
                    value_text(value, &Value::Null)
                )
            }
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

        let values = values
            .iter()
            .map(|(field, value)| format!("`this.{field}` is {value}"));
        format!(" ({})", Vec::from_iter(values).join(", "))
    }
}

fn citation(facts: &Facts<'_>, fact: &Fact) -> Citation {
    match fact.kind {
        FactKind::Condition(condition) | FactKind::Decides { condition, .. } => {
            facts.source.cite_condition(condition)
        }
        FactKind::EmptyLoop(keyword) => facts.source.cite_loop(keyword),
        _ => facts.source.cite_line(fact.line),
    }
}
