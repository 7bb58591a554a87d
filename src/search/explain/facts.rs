//! What the lines of a script did in a run, and which earlier lines each of them depends on.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use serde_json::Value;

use crate::message::NodeId;
use crate::protocol::script::{Binding, CallTrace, ConditionResult, Token, TraceEvent, Write};
use crate::search::replay::{Replay, SentMessage};
use crate::search::source::{ScriptSource, calls, change_of, computes, fields_of_this};
use crate::search::witness::has_mark;

/// The latest calls of a node that are each searched for the writes to a field.
const EARLIER_CALLS_MAX: usize = 400;
/// The most of them that change the field.
const WRITING_CALLS_MAX: usize = 8;
/// The most lines through which the fields that a condition has read are followed.
const READ_FACTS_MAX: usize = 16;
/// The event index of the facts of `fn answer()`, which runs after a step.
pub(super) const IN_ANSWER: usize = usize::MAX;

/// What one line did in one step.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Fact {
    pub(super) step_index: usize,
    /// Its place in the trace of that step.
    pub(super) event_index: usize,
    pub(super) line: usize,
    pub(super) kind: FactKind,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum FactKind {
    Condition(ConditionResult),
    /// The `for` at this token has no items.
    EmptyLoop(usize),
    Write(Write),
    /// It could have changed this field, and has not.
    IdleWrite(String),
    /// It has set a variable to this value.
    Variable(String, Value),
    /// It has ended its function with this value.
    Returns(Value),
    /// It has a part in the result of a function, by a condition that was true in so many of its tries.
    Decides {
        condition: ConditionResult,
        true_count: usize,
        count: usize,
    },
    /// It gives this function its arguments.
    Calls(String),
    /// It gives a constant or a field its first value.
    Defines(String, Value),
    Send(NodeId),
    /// The same, where only the content of the message matters.
    Message(NodeId),
}

impl Fact {
    pub(super) fn write(&self) -> Option<&Write> {
        match &self.kind {
            FactKind::Write(write) => Some(write),
            _ => None,
        }
    }

    fn beside(&self, line: usize, kind: FactKind) -> Self {
        Self {
            line,
            kind,
            ..*self
        }
    }
}

/// The facts of a run. Each call is repeated when it is first asked about.
pub(super) struct Facts<'a> {
    replay: &'a Replay,
    pub(super) source: &'a ScriptSource<'a>,
    traces: Vec<OnceCell<CallTrace>>,
    writes: Vec<OnceCell<Vec<Fact>>>,
}

impl<'a> Facts<'a> {
    pub(super) fn new(replay: &'a Replay, source: &'a ScriptSource<'a>) -> Self {
        let traces = replay.steps.iter().map(|_| OnceCell::new()).collect();
        Self {
            replay,
            source,
            traces,
            writes: vec![OnceCell::new(); replay.steps.len()],
        }
    }

    pub(super) fn trace(&self, step_index: usize) -> &CallTrace {
        let call = self.replay.steps[step_index].call.as_ref();
        self.traces[step_index].get_or_init(|| {
            call.map(|call| self.source.program.trace(call))
                .unwrap_or_default()
        })
    }

    /// Returns the writes of a step to `this`, in order.
    pub(super) fn writes(&self, step_index: usize) -> &[Fact] {
        let trace = self.trace(step_index);
        let fact = |write: Write| Fact {
            step_index,
            event_index: write.event_index,
            line: write.line,
            kind: FactKind::Write(write),
        };
        let calls = self.replay.steps[step_index].call.iter();
        self.writes[step_index].get_or_init(|| {
            calls
                .flat_map(|call| self.source.program.writes(call, trace))
                .map(fact)
                .collect()
        })
    }

    /// Returns the writes of a step to some fields, the latest first. With a mark, only those that have it.
    pub(super) fn writes_to(&self, step_index: usize, fields: &[&str], mark: &str) -> Vec<Fact> {
        let is_wanted = |write: &Write| {
            fields.contains(&&*write.path[0]) && (mark.is_empty() || is_about(write, mark))
        };
        let writes = self.writes(step_index).iter().rev();
        writes
            .filter(|it| it.write().is_some_and(is_wanted))
            .cloned()
            .collect()
    }

    /// Returns the last line of a step that has assigned to one of these fields without changing anything.
    pub(super) fn idle_write(&self, step_index: usize, fields: &[&str]) -> Option<Fact> {
        let others = [
            &self.obstacles(step_index, fields)[..],
            self.writes(step_index),
        ]
        .concat();
        let mut events = self.trace(step_index).events.iter().enumerate().rev();
        events.find_map(|(event_index, event)| {
            let line = event.line();
            let code = self.source.tokens_of_line(event.line());
            let field = fields_of_this(code)
                .find(|it| fields.contains(it) && change_of(code, it).is_some())?;
            let kind = FactKind::IdleWrite(field.to_owned());
            others.iter().all(|it| it.line != line).then_some(Fact {
                step_index,
                event_index,
                line,
                kind,
            })
        })
    }

    /// Returns the conditions and the empty loops of a step, each result once and the latest first.
    pub(super) fn branches(&self, step_index: usize) -> Vec<Fact> {
        let trace = self.trace(step_index);
        let mut facts = Vec::<Fact>::new();
        for (event_index, event) in trace.events.iter().enumerate().rev() {
            let kind = match *event {
                TraceEvent::Condition(condition) => FactKind::Condition(condition),
                TraceEvent::EmptyLoop { keyword, .. } if !trace.has_items(keyword) => {
                    FactKind::EmptyLoop(keyword)
                }
                _ => continue,
            };
            if facts
                .iter()
                .all(|it| it.line != event.line() || it.kind != kind)
            {
                facts.push(Fact {
                    step_index,
                    event_index,
                    line: event.line(),
                    kind,
                });
            }
        }
        facts
    }

    /// Returns the code that a branch has kept from running, with the functions that it calls.
    pub(super) fn skipped_by(&self, branch: &Fact) -> Vec<Token<'a>> {
        self.source.with_callees(&match branch.kind {
            FactKind::Condition(condition) => self.source.skipped_code(condition),
            FactKind::EmptyLoop(keyword) => self.source.block(keyword).to_vec(),
            _ => Vec::new(),
        })
    }

    /// Returns the branches of a step that have kept one of these fields or variables from being changed.
    pub(super) fn obstacles(&self, step_index: usize, names: &[&str]) -> Vec<Fact> {
        let mut branches = self.branches(step_index);
        branches.retain(|branch| {
            let skipped = self.skipped_by(branch);
            names.iter().any(|name| change_of(&skipped, name).is_some())
        });
        branches
    }

    /// Returns the conditions that have led to a fact, the nearest first.
    pub(super) fn guards(&self, fact: &Fact) -> Vec<Fact> {
        let mut seen = Vec::new();
        let mut guards = Vec::new();
        for (event_index, condition) in self.trace(fact.step_index).conditions().rev() {
            if event_index > fact.event_index || seen.contains(&condition.start) {
                continue;
            }
            seen.push(condition.start);

            let enabled = self
                .source
                .with_callees(&self.source.skipped_code(condition.opposite()));
            if enabled
                .iter()
                .any(|token| self.source.logical_line(token.place.line) == fact.line)
            {
                guards.push(Fact {
                    event_index,
                    ..fact.beside(condition.line, FactKind::Condition(condition))
                });
            }
        }
        guards
    }

    pub(super) fn sending(&self, message: &SentMessage) -> Option<Fact> {
        let message = self.replay.original_message(message.flight.number)?;
        let step_index = message.sending_step;
        let to = message.flight.to;
        let mut sent = self
            .replay
            .sent_in(&self.replay.steps[step_index])
            .filter(|it| it.flight.to == to);
        let number = sent.position(|it| it.flight.number == message.flight.number)?;
        let trace = self.trace(step_index);
        let line = trace
            .sends
            .iter()
            .filter(|it| it.port == to.port())
            .nth(number)?
            .line;
        let line = self.source.logical_line(line);
        let event_index = trace.events.iter().rposition(|it| it.line() == line)?;
        Some(Fact {
            step_index,
            event_index,
            line,
            kind: FactKind::Send(to),
        })
    }

    /// Returns what the lines of `fn answer()` do after a step, the last first.
    pub(super) fn answer_after(&self, step_index: usize) -> Vec<Fact> {
        self.result_of("answer", step_index, IN_ANSWER)
    }

    fn trace_of_answer(&self, step_index: usize) -> CallTrace {
        let step = &self.replay.steps[step_index];
        let mut earlier = self.replay.steps[..=step_index]
            .iter()
            .rev()
            .filter(|it| it.node == step.node);
        let call = earlier.find_map(|it| it.call.as_ref());
        call.map(|it| self.source.program.trace_answer_after(it, step.at))
            .unwrap_or_default()
    }

    /// Returns what the lines of a function did in its last call before an event, the last first.
    fn result_of(&self, function: &str, step_index: usize, before: usize) -> Vec<Fact> {
        if self.source.function(function).is_empty() {
            return Vec::new();
        }

        let of_answer = (before == IN_ANSWER).then(|| self.trace_of_answer(step_index));
        let trace = of_answer.as_ref().unwrap_or(self.trace(step_index));
        let is_end = |index: &usize| matches!(&trace.events[*index], TraceEvent::Return { function: name, .. } if name == function);
        let mut ends = (0..trace.events.len())
            .rev()
            .filter(|it| *it <= before)
            .filter(is_end)
            .map(|it| it + 1);
        let end = ends.next().unwrap_or(0);
        let start = ends.next().unwrap_or(0);

        let mut facts = Vec::<Fact>::new();
        for index in (start..end).rev() {
            let line = trace.events[index].line();
            if facts.iter().any(|it| it.line == line) || self.source.function_at(line).0 != function
            {
                continue;
            }

            let kind = match &trace.events[index] {
                TraceEvent::Return { value, .. } if !value.is_null() => {
                    FactKind::Returns(value.clone())
                }
                TraceEvent::Variable { name, value, .. } => {
                    FactKind::Variable(name.clone(), value.clone())
                }
                &TraceEvent::Condition(condition) => {
                    let tries = || {
                        trace.conditions().filter(|(at, it)| {
                            (start..end).contains(at) && it.start == condition.start
                        })
                    };
                    FactKind::Decides {
                        condition,
                        true_count: tries().filter(|(_, it)| it.is_true).count(),
                        count: tries().count(),
                    }
                }
                &TraceEvent::EmptyLoop { keyword, .. } => FactKind::EmptyLoop(keyword),
                _ => continue,
            };
            let event_index = if before == IN_ANSWER {
                IN_ANSWER
            } else {
                index
            };
            facts.push(Fact {
                step_index,
                event_index,
                line,
                kind,
            });
        }
        facts
    }

    /// Returns whether a fact is a condition that only asks for the kind of a message, or stands behind one in its line.
    pub(super) fn checks_message_kind(&self, fact: &Fact) -> bool {
        let mut conditions = self.trace(fact.step_index).conditions().rev();
        let nearest =
            conditions.find(|(index, it)| *index <= fact.event_index && it.line == fact.line);
        nearest.is_some_and(|(_, it)| self.source.condition_checks_message_kind(it))
    }

    /// Returns the code of a fact, and that of the variables and results that it has read, directly or not.
    pub(super) fn code_read_by(&self, fact: &Fact) -> Vec<Token<'a>> {
        let mut read = vec![fact.clone()];
        let mut code = Vec::new();
        for index in 0..READ_FACTS_MAX {
            let Some(reader) = read.get(index) else { break };
            code.extend(self.code_of(reader));
            for input in self.local_inputs(reader) {
                if !matches!(input.kind, FactKind::Defines(..))
                    && read.iter().all(|it| it.line != input.line)
                {
                    read.push(input);
                }
            }
        }
        code
    }

    /// Returns the code whose values a fact has used.
    pub(super) fn code_of(&self, fact: &Fact) -> Vec<Token<'a>> {
        let line = self.source.statement_code(fact.line);
        match fact.kind {
            FactKind::Condition(condition) => self.source.tested_code(condition),
            FactKind::Message(_) => {
                let call = &line[line.iter().position(|it| it.text == "send").unwrap_or(0)..];
                call[call.iter().position(|it| it.text == ",").unwrap_or(0)..].to_vec()
            }
            _ => line.to_vec(),
        }
    }

    /// Returns the facts that have made the constants, variables and results of functions that a fact reads.
    fn local_inputs(&self, fact: &Fact) -> Vec<Fact> {
        let code = &self.code_of(fact);
        let mut inputs = Vec::new();
        for (index, name) in code
            .iter()
            .enumerate()
            .filter(|(_, it)| it.is_name() && it.text != "this" && it.depth > 0)
        {
            if let Some(line) = self.source.line_of_constant(name.text)
                && let Some(value) = self.source.program.constant(name.text)
            {
                inputs.insert(
                    0,
                    fact.beside(line, FactKind::Defines(name.text.to_owned(), value)),
                );
            } else if calls(code, name.text) {
                if change_of(self.source.function(name.text), "this").is_none() {
                    inputs.extend(self.result_of(name.text, fact.step_index, fact.event_index));
                }
            } else if index == 0 || !code[index - 1].is_dot() {
                inputs.extend(self.assignments(fact, name.text));
            }
        }
        inputs
    }

    /// Returns the facts that have made what a fact reads: constants, variables, functions, fields, and last the message.
    pub(super) fn inputs(&self, fact: &Fact, mark: &str) -> Vec<Fact> {
        if matches!(fact.kind, FactKind::Defines(..)) {
            return Vec::new();
        }

        let code = &self.code_of(fact);
        let mut inputs = self.local_inputs(fact);
        for field in fields_of_this(code).filter(|it| !matches!(*it, "port" | "peers")) {
            inputs.extend(self.last_writes(fact, field, mark));
        }

        let (function, parameter) = self.source.function_at(fact.line);
        if function == "on_message" && code.iter().any(|it| it.is_name() && it.text == parameter) {
            let message = self.replay.arrived_in(&self.replay.steps[fact.step_index]);
            inputs.extend(message.and_then(|it| {
                Some(Fact {
                    kind: FactKind::Message(it.flight.to),
                    ..self.sending(it)?
                })
            }));
        }
        inputs
    }

    /// Returns the lines that have set or changed a variable before a fact, or have kept it from being changed.
    fn assignments(&self, fact: &Fact, variable: &str) -> Vec<Fact> {
        let function = self.source.function_at(fact.line);
        let mut facts = self.obstacles(fact.step_index, &[variable]);
        facts.retain(|it| {
            it.event_index < fact.event_index && self.source.function_at(it.line) == function
        });
        let events = self.trace(fact.step_index).events.iter().enumerate();
        for (event_index, event) in events.take(fact.event_index).rev() {
            if self.source.function_at(event.line()) != function
                && calls(self.source.tokens_of_line(event.line()), function.0)
            {
                // It is a parameter.
                facts.push(Fact {
                    event_index,
                    ..fact.beside(event.line(), FactKind::Calls(function.0.to_owned()))
                });
                break;
            }

            let kind = match event {
                TraceEvent::Variable {
                    line,
                    binding: Binding::Change,
                    ..
                } if *line == fact.line
                    || change_of(self.source.tokens_of_line(*line), variable).is_none() =>
                {
                    continue;
                }
                TraceEvent::Variable { name, value, .. } if name == variable => {
                    FactKind::Variable(name.clone(), value.clone())
                }
                TraceEvent::Condition(it) if self.source.is_closure_named(*it, variable) => {
                    FactKind::Condition(*it)
                }
                _ => continue,
            };
            if self.source.function_at(event.line()) == function {
                facts.push(Fact {
                    event_index,
                    ..fact.beside(event.line(), kind)
                });
                if !matches!(
                    event,
                    TraceEvent::Variable {
                        binding: Binding::Change,
                        ..
                    }
                ) {
                    break;
                }
            }
        }
        facts
    }

    /// Returns the latest writes to a field before a fact, or else its first value. If some have the mark, it returns only those.
    pub(super) fn last_writes(&self, fact: &Fact, field: &str, mark: &str) -> Vec<Fact> {
        let steps = &self.replay.steps;
        let earlier = (0..=fact.step_index).rev().filter(|it| {
            steps[*it].node == steps[fact.step_index].node && steps[*it].call.is_some()
        });
        let earlier = Vec::from_iter(earlier);
        let writing = self.writing_steps(&earlier, field, mark).into_iter();
        let mut writes =
            Vec::from_iter(writing.flat_map(|index| self.writes_to(index, &[field], "")));
        writes.retain(|it| (it.step_index, it.event_index) < (fact.step_index, fact.event_index));
        writes.retain(|it| self.source.function_at(it.line).0 != "on_start");

        let is_marked = |it: &Fact| it.write().is_some_and(|write| is_about(write, mark));
        if writes.iter().any(is_marked) {
            writes.retain(is_marked);
        }

        let idle = earlier
            .iter()
            .copied()
            .take(WRITING_CALLS_MAX)
            .find_map(|index| self.idle_write(index, &[field]));
        writes.extend(idle.filter(|it| {
            computes(&self.code_of(it)) && self.source.function_at(it.line).0 != "on_start"
        }));

        let start = self.source.function("on_start");
        let is_start = |index: &&usize| {
            steps[**index]
                .call
                .as_ref()
                .is_some_and(|it| it.function == "on_start")
        };
        if let Some(index) = change_of(start, field).filter(|_| writes.is_empty())
            && let Some(step_index) = earlier.iter().find(is_start)
        {
            let value = self.trace(*step_index).state_after[field].clone();
            writes.push(fact.beside(
                start[index].place.line,
                FactKind::Defines(format!("this.{field}"), value),
            ));
        }
        writes
    }

    /// Returns those of a node's calls, the latest first, that change a field, or its item with the mark if it has one.
    fn writing_steps(&self, calls: &[usize], field: &str, mark: &str) -> Vec<usize> {
        let field_before = |index: &usize| {
            let call = self.replay.steps[*index].call.as_ref();
            call.and_then(|it| it.field_before(field))
                .unwrap_or_default()
        };
        let latest = calls.first().map(field_before).unwrap_or_default();
        let part = |value: &Value| match latest.get(mark) {
            Some(_) => value[mark].clone(),
            None => value.clone(),
        };
        let before = |index: &usize| part(&field_before(index));

        // Among the older calls, bisection finds one that has given it the value that it had since.
        let (recent, older) = calls.split_at(calls.len().min(EARLIER_CALLS_MAX));
        let since = recent.last().map(before);
        let old = older.get(older.partition_point(|it| Some(before(it)) == since));

        let changes =
            |index: &&usize| before(index) != part(&self.trace(**index).state_after[field]);
        let writing = recent.iter().chain(old).filter(changes);
        writing.take(WRITING_CALLS_MAX).copied().collect()
    }

    /// Returns the numbers of `this` that a fact has read, by field.
    pub(super) fn numbers_read_by(&self, fact: &Fact) -> BTreeMap<&'a str, Value> {
        let writes = self.writes(fact.step_index).iter().filter_map(Fact::write);
        let writes = writes.filter(|it| it.event_index < fact.event_index);
        let number = |field: &'a str| {
            let value = match writes.clone().rfind(|it| it.path == [field]) {
                Some(write) => write.after.clone(),
                None => self.replay.steps[fact.step_index]
                    .call
                    .as_ref()?
                    .field_before(field)?,
            };
            value.is_number().then_some((field, value))
        };
        fields_of_this(&self.code_read_by(fact))
            .filter_map(number)
            .collect()
    }
}

/// Returns whether a write is at a mark, or adds or removes it.
pub(super) fn is_about(write: &Write, mark: &str) -> bool {
    write.path.iter().any(|key| key == mark)
        || has_mark("", &write.before, mark) != has_mark("", &write.after, mark)
}
