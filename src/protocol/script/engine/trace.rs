//! Repeats a call in a copy of its script that reports its lines, conditions and variables, and in which a condition can be reversed.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

use rhai::{Dynamic, Engine, EvalAltResult, Position};
use serde_json::Value;

use super::tokens::Tokens;
use super::{Call, CallState, Program, RhaiResult};
use crate::base::sort;
use crate::protocol::script::line_reports::{REPORT_LINE_FUNCTION, with_line_reports};
use crate::protocol::script::values::{port_of, to_json};

/// The function around each condition. The engine has it for all scripts, and only such copies call it.
const REPORT_CONDITION_FUNCTION: &str = "__if";
/// The function after each `let`, and at the beginning of the block of each `for`.
const REPORT_VARIABLE_FUNCTION: &str = "__let";
/// The number of writes of one call after which no more are looked for.
const WRITES_MAX: usize = 32;

/// The condition of an `if` or a `filter`, with its result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ConditionResult {
    /// The index of that word among the tokens of the script.
    pub(crate) token_index: usize,
    pub(crate) line: usize,
    pub(crate) is_true: bool,
}

impl ConditionResult {
    pub(crate) fn opposite(self) -> Self {
        Self {
            is_true: !self.is_true,
            ..self
        }
    }
}

/// A report of a traced call.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum TraceEvent {
    /// This line begins.
    Line(usize),
    Condition(ConditionResult),
    /// A `let` or a `for` has set a variable.
    Variable {
        line: usize,
        name: String,
        value: Value,
    },
}

impl TraceEvent {
    pub(crate) fn line(&self) -> usize {
        match self {
            Self::Line(line) | Self::Variable { line, .. } => *line,
            Self::Condition(condition) => condition.line,
        }
    }
}

/// A change of a part of `this`. A missing part is null.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Write {
    /// The index of the last event before it.
    pub(crate) event_index: usize,
    /// The field, and the keys inside it.
    pub(crate) path: Vec<String>,
    pub(crate) before: Value,
    pub(crate) after: Value,
}

/// What happens in a call.
#[derive(Debug, Default)]
pub(crate) struct CallTrace {
    pub(crate) events: Vec<TraceEvent>,
    /// The messages that it sends, in order.
    pub(crate) sends: Vec<TracedSend>,
    /// The line of the last timer that it sets.
    pub(crate) last_timer_line: Option<usize>,
    /// `this` afterwards.
    pub(crate) state_after: Value,
}

/// A call of `send`.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct TracedSend {
    /// The receiver's port; `None` if the script gave something else.
    pub(crate) port: Option<u16>,
    pub(crate) line: usize,
}

impl CallTrace {
    /// Returns the conditions in order, each with the index of its event.
    pub(crate) fn conditions(&self) -> impl DoubleEndedIterator<Item = (usize, ConditionResult)> {
        let events = self.events.iter().enumerate();
        events.filter_map(|(index, event)| match event {
            TraceEvent::Condition(condition) => Some((index, *condition)),
            _ => None,
        })
    }
}

impl CallState {
    /// Notes an event, or ends the call if it has had its events. A call with a reversed condition notes none.
    fn record(&mut self, event: impl FnOnce() -> TraceEvent) -> RhaiResult<()> {
        if self.events_max == Some(self.events.len()) {
            return Err(EvalAltResult::Exit(Dynamic::UNIT, Position::NONE).into());
        }
        if self.reversed_condition.is_none() {
            self.events.push(event());
        }
        Ok(())
    }
}

/// Registers the functions with which the traced copy of a script reports its events.
pub(super) fn register_trace_reports(engine: &mut Engine, call_state: Rc<RefCell<CallState>>) {
    let unsigned = |number: i64| usize::try_from(number).unwrap_or_default();

    let state = Rc::clone(&call_state);
    engine.register_fn(REPORT_LINE_FUNCTION, move |line: i64| {
        state
            .borrow_mut()
            .record(|| TraceEvent::Line(unsigned(line)))
    });

    let state = Rc::clone(&call_state);
    engine.register_fn(
        REPORT_VARIABLE_FUNCTION,
        move |line: i64, name: &str, value: Dynamic| {
            state.borrow_mut().record(|| TraceEvent::Variable {
                line: unsigned(line),
                name: name.to_owned(),
                value: to_json(&value),
            })
        },
    );

    engine.register_fn(
        REPORT_CONDITION_FUNCTION,
        move |index: i64, line: i64, result: Dynamic| -> RhaiResult<Dynamic> {
            let Ok(is_true) = result.as_bool() else {
                return Ok(result);
            };
            let condition = ConditionResult {
                token_index: unsigned(index),
                line: unsigned(line),
                is_true,
            };
            let mut state = call_state.borrow_mut();
            state.record(|| TraceEvent::Condition(condition))?;
            Ok((is_true != (state.reversed_condition == Some(condition))).into())
        },
    );
}

/// Adds a write for each part in which two values at a path differ.
fn add_writes(
    writes: &mut Vec<Write>,
    event_index: usize,
    path: &[String],
    before: &Value,
    after: &Value,
) {
    if let (Value::Object(old), Value::Object(new)) = (before, after) {
        let removed = old.keys().filter(|key| !new.contains_key(*key));
        for key in new
            .keys()
            .chain(removed)
            .filter(|key| before[key] != after[key])
        {
            let path = [path, std::slice::from_ref(key)].concat();
            add_writes(writes, event_index, &path, &before[key], &after[key]);
        }
    } else if !path.is_empty() {
        writes.push(Write {
            event_index,
            path: path.to_vec(),
            before: before.clone(),
            after: after.clone(),
        });
    }
}

impl Call {
    /// Returns `this` before the call.
    pub(crate) fn state_before(&self) -> Value {
        to_json(&self.state)
    }

    /// Returns a field of `this`, before the call.
    pub(crate) fn field_before(&self, name: &str) -> Option<Value> {
        Some(to_json(self.state.as_map_ref().ok()?.get(name)?))
    }
}

impl Program {
    /// Returns the copy of the script that reports its lines and conditions; `None` if the rewritten text does not compile.
    pub(super) fn traced_copy(&self) -> Option<&Self> {
        let build = |source: &str| {
            Self::compile_without_prechecks(&self.name, &with_line_reports(source))
                .ok()
                .map(Box::new)
        };
        // If the conditions cannot be rewritten, the lines are still reported.
        let build_with_fallback =
            || build(&with_value_reports(&self.source)).or_else(|| build(&self.source));
        self.traced_copy.get_or_init(build_with_fallback).as_deref()
    }

    /// Repeats a call, and returns the numbers of the lines that run in it.
    #[must_use]
    pub fn executed_lines(&self, call: &Call) -> BTreeSet<usize> {
        let events = self.trace(call).events.into_iter();
        events
            .filter(|event| matches!(event, TraceEvent::Line(_)))
            .map(|event| event.line())
            .collect()
    }

    /// Returns the writes of a call in order. It bisects the events: a call that is stopped early leaves `this` as it was then.
    pub(crate) fn writes(&self, call: &Call, trace: &CallTrace) -> Vec<Write> {
        let mut writes = Vec::new();
        let mut spans = vec![(
            0..trace.events.len(),
            call.state_before(),
            trace.state_after.clone(),
        )];
        while let Some((events, before, after)) = spans.pop() {
            if before == after || events.is_empty() || writes.len() >= WRITES_MAX {
                continue;
            }
            if events.len() == 1 {
                add_writes(&mut writes, events.start, &[], &before, &after);
                continue;
            }

            let (middle, mut stopped) = (events.start.midpoint(events.end), call.clone());
            stopped.call_state.events_max = Some(middle);
            let between = self.trace(&stopped).state_after;
            spans.push((middle..events.end, between.clone(), after));
            spans.push((events.start..middle, before, between));
        }
        writes
    }

    /// Repeats a call, and returns what happens in it.
    pub(crate) fn trace(&self, call: &Call) -> CallTrace {
        let Some(traced_copy) = self.traced_copy() else {
            return CallTrace {
                events: vec![TraceEvent::Line(self.function_place(&call.function).line)],
                ..CallTrace::default()
            };
        };
        let mut call = call.clone();
        call.call_state.reversed_condition = self.reversed_condition.get();
        let (call_state, _) = traced_copy.call(
            &call.function,
            call.arguments,
            &mut call.state,
            call.call_state,
        );
        let sends = call_state.sent.iter();
        CallTrace {
            sends: sends
                .map(|outgoing| TracedSend {
                    port: port_of(&outgoing.to),
                    line: outgoing.place.line,
                })
                .collect(),
            events: call_state.events,
            last_timer_line: call_state.timers.last().map(|timer| timer.place.line),
            state_after: to_json(&call.state),
        }
    }

    /// Runs `action`. In its calls, `condition` gets the opposite result whenever it would have the given one.
    pub(crate) fn with_reversed_condition<T>(
        &self,
        condition: ConditionResult,
        action: impl FnOnce() -> T,
    ) -> T {
        self.reversed_condition.set(Some(condition));
        let result = action();
        self.reversed_condition.set(None);
        result
    }

    /// Runs `action`. After each of its calls, a field of `this` is restored to what it was before.
    pub(crate) fn with_field_kept<T>(&self, field: &str, action: impl FnOnce() -> T) -> T {
        self.kept_field.replace(Some(field.into()));
        let result = action();
        self.kept_field.take();
        result
    }
}

/// A field of `this` before a call.
pub(super) struct SavedField {
    name: rhai::Identifier,
    value: Option<Dynamic>,
}

impl SavedField {
    /// Saves a field of a state.
    pub(super) fn save(name: rhai::Identifier, state: &Dynamic) -> Self {
        let value = state
            .as_map_ref()
            .ok()
            .and_then(|state| state.get(&name).cloned());
        Self { name, value }
    }

    /// Puts the saved value back, or removes the field if it did not exist.
    pub(super) fn restore(self, state: &mut Dynamic) {
        let Ok(mut state) = state.as_map_mut() else {
            return;
        };
        match self.value {
            Some(value) => state.insert(self.name, value),
            None => state.remove(&self.name),
        };
    }
}

/// Returns a script that reports its conditions and variables. Its lines keep their numbers.
fn with_value_reports(source: &str) -> String {
    let tokens = Tokens::new(source);
    let mut insertions = Vec::new();
    for (index, token) in tokens.all.iter().enumerate() {
        let line = token.place.line;
        let next = |start: usize, depth: usize, texts: &[&str]| {
            let mut later = tokens
                .all
                .iter()
                .skip(start)
                .take_while(|it| it.depth >= depth);
            later
                .find(|it| it.depth == depth && texts.contains(&it.text))
                .map(|it| it.offset)
        };
        let end_at = |texts: &[&str]| next(index, token.depth, texts);
        let condition = match token.text {
            "if" => Some(token.offset + token.text.len()).zip(end_at(&["{", "=>"])),
            "filter" if tokens.text(index + 2) == "|" => {
                let bar = next(index + 3, token.depth + 1, &["|"]);
                bar.map(|offset| offset + 1).zip(end_at(&[")"]))
            }
            _ => None,
        };
        if let Some((start, end)) = condition {
            insertions.push((
                start,
                format!(" {REPORT_CONDITION_FUNCTION}({index}, {line},"),
            ));
            insertions.push((end, ")".to_owned()));
        }

        let name = tokens.text(index + 1 + usize::from(tokens.text(index + 1) == "("));
        let end = match token.text {
            "let" => end_at(&[";"]),
            "for" => end_at(&["{"]),
            _ => None,
        };
        if let Some(end) = end {
            insertions.push((
                end + 1,
                format!("{REPORT_VARIABLE_FUNCTION}({line}, \"{name}\", {name});"),
            ));
        }
    }

    sort::sort_by_key(&mut insertions, |(offset, _)| *offset);
    let mut rewritten = source.to_owned();
    for (offset, text) in insertions.iter().rev() {
        rewritten.insert_str(*offset, text);
    }
    rewritten
}

#[cfg(test)]
mod tests {
    use rhai::Map;

    use super::*;

    const SOURCE: &str = "fn on_timer() {
    // if in a comment
    for n in [1, 2, 3] {
        if n == 2 || (if n == 9 { true } else { false }) { continue; }
        this.sum = (this.sum ?? 0) + switch n { 3 if #{ a: n }.a > 2 => 30, _ => n };
    }
    if this.sum > 99 { send(\"8002\", \"if\"); }
}";

    /// Calls `on_timer`. Returns `this.sum` afterwards, and the recorded calls.
    fn sum_and_calls(program: &Program) -> (i64, Vec<Call>) {
        let mut state = Dynamic::from_map(Map::new());
        let calls = program.record_calls(|| {
            let (_, result) =
                program.call("on_timer", Vec::new(), &mut state, CallState::default());
            assert_eq!(result, Ok(()));
        });
        (to_json(&state)["sum"].as_i64().expect("a sum"), calls)
    }

    #[test]
    fn a_trace_has_conditions_and_writes_in_order() {
        let program = Program::compile("mine", SOURCE).expect("a script");
        let (_, calls) = sum_and_calls(&program);
        let trace = program.trace(&calls[0]);
        let true_lines = trace
            .conditions()
            .filter(|(_, it)| it.is_true)
            .map(|(_, it)| it.line);
        assert_eq!(
            (Vec::from_iter(true_lines), trace.conditions().count()),
            (vec![4, 5], 7)
        );
        let writes = program.writes(&calls[0], &trace).into_iter();
        let writes = writes.map(|it| (trace.events[it.event_index].line(), it.after));
        assert_eq!(Vec::from_iter(writes), [(5, 1.into()), (5, 31.into())]);
        assert_eq!(
            (trace.sends, &trace.state_after["sum"]),
            (vec![], &31.into())
        );
    }

    #[test]
    fn a_condition_is_reversed_only_where_it_has_that_result() {
        let program = Program::compile("mine", SOURCE).expect("a script");
        let (plain_sum, calls) = sum_and_calls(&program);
        let trace = program.trace(&calls[0]);
        let (_, condition) = trace
            .conditions()
            .find(|(_, it)| it.is_true)
            .expect("n is 2");
        let (reversed_sum, _) =
            program.with_reversed_condition(condition, || sum_and_calls(&program));
        // Without its `continue`, the second iteration adds 2.
        assert_eq!((reversed_sum, plain_sum), (33, 31));
    }
}
