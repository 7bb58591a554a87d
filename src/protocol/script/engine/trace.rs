//! Repeats a call in a copy of its script that reports its lines, conditions and variables, and in which a condition can be reversed.
//!
//! The copy is an unoptimised syntax tree, to which `probes/instrumenter/tracing.rs` adds the probes that record these events. Rhai's tree
//! does not say where an expression ends, so `protocol/script/tokens/extents.rs` finds that in the source text.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

use rhai::Dynamic;
use serde_json::Value;

use super::probes::events::{Binding, ConditionResult, Purpose, Recorder, TraceEvent};
use super::question::ANSWER_FUNCTION;
use super::{Call, CallState, Program};
use crate::base::time::SimTime;
use crate::protocol::script::values::{port_of, to_json};

/// The number of writes of one call after which no more are looked for.
const WRITES_MAX: usize = 32;

/// An unoptimised copy of a script whose probes also record events.
pub(super) struct TracedCopy {
    program: Program,
    recorder: Rc<RefCell<Recorder>>,
}

impl TracedCopy {
    /// Returns its program, ready for one call.
    pub(super) fn prepared_to(&self, purpose: Purpose) -> &Program {
        self.recorder.take();
        self.recorder.borrow_mut().purpose = purpose;
        &self.program
    }
}

/// The outcome of a repeated call.
struct Repetition {
    state: Dynamic,
    effects: CallState,
    /// The sentence of its mistake.
    mistake: Option<String>,
}

/// A change of a part of `this`. A missing part is null.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Write {
    /// The index of the last event before it.
    pub(crate) event_index: usize,
    /// The logical line that makes it.
    pub(crate) line: usize,
    /// The field, and the keys inside it.
    pub(crate) path: Vec<String>,
    pub(crate) before: Value,
    pub(crate) after: Value,
}

/// What happens in a call.
#[derive(Debug, Default)]
pub(crate) struct CallTrace {
    /// All its events, or none if they could not all be recorded.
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

    /// Returns whether the `for` at a token takes an item at any time in the call.
    pub(crate) fn has_items(&self, keyword: usize) -> bool {
        self.events.iter().any(|it| matches!(it, TraceEvent::Variable { binding, .. } if *binding == Binding::Item(keyword)))
    }
}

/// Adds a write for each part in which two values at a path differ.
fn add_writes(
    writes: &mut Vec<Write>,
    event_index: usize,
    line: usize,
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
            add_writes(writes, event_index, line, &path, &before[key], &after[key]);
        }
    } else if !path.is_empty() {
        writes.push(Write {
            event_index,
            line,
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
    /// Returns the traced copy; `None` if its probes make the constants of the script exceed a limit.
    pub(super) fn traced_copy(&self) -> Option<&TracedCopy> {
        let build = || {
            let recorder = Rc::default();
            let program = Self::compile_without_prechecks(
                &self.name,
                &self.source,
                Some(Rc::clone(&recorder)),
                None,
                &[],
            )
            .ok()?;
            Some(Box::new(TracedCopy { program, recorder }))
        };
        self.traced_copy.get_or_init(build).as_deref()
    }

    fn repeat(&self, call: &Call) -> Repetition {
        let Call {
            function,
            arguments,
            mut state,
            call_state,
        } = call.clone();
        let (effects, result) = self.call_metered(&function, arguments, &mut state, call_state);
        Repetition {
            state,
            effects,
            mistake: result.err().map(|it| it.sentence),
        }
    }

    /// Repeats a call in the traced copy, or else without any events.
    fn repeat_traced(&self, call: &Call, purpose: Purpose) -> (Repetition, Recorder) {
        match self.traced_copy() {
            Some(copy) => (copy.prepared_to(purpose).repeat(call), copy.recorder.take()),
            None => (self.repeat(call), Recorder::default()),
        }
    }

    /// Repeats a call, and returns the numbers of the lines that run in it.
    pub(crate) fn executed_lines(&self, call: &Call) -> BTreeSet<usize> {
        let (_, recorder) = self.repeat_traced(call, Purpose::StopAfter(usize::MAX));
        recorder.events.iter().map(TraceEvent::line).collect()
    }

    /// Returns the value of a constant at the top of the script.
    pub(crate) fn constant(&self, name: &str) -> Option<Value> {
        self.variables.constant(name).as_ref().map(to_json)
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
                add_writes(
                    &mut writes,
                    events.start,
                    trace.events[events.start].line(),
                    &[],
                    &before,
                    &after,
                );
                continue;
            }

            let middle = events.start.midpoint(events.end);
            let (stopped, _) = self.repeat_traced(call, Purpose::StopAfter(middle));
            let between = to_json(&stopped.state);
            spans.push((middle..events.end, between.clone(), after));
            spans.push((events.start..middle, before, between));
        }
        writes
    }

    /// Repeats a call, and returns what happens in it.
    pub(crate) fn trace(&self, call: &Call) -> CallTrace {
        let (mut outcome, mut recorder) = self.repeat_traced(call, Purpose::Record);
        let mut is_complete = !recorder.has_overflowed();
        if let Some(mistake) = outcome.mistake.take() {
            // The probes may have made the copy reach a limit that the script stays below.
            outcome = self.repeat(call);
            is_complete &= outcome.mistake == Some(mistake);
            recorder
                .events
                .pop_if(|it| matches!(it, TraceEvent::EmptyLoop { .. }));
        }

        let sends = outcome.effects.sent.iter();
        CallTrace {
            sends: sends
                .map(|outgoing| TracedSend {
                    port: port_of(&outgoing.to),
                    line: outgoing.place.line,
                })
                .collect(),
            events: if is_complete {
                recorder.events
            } else {
                Vec::new()
            },
            last_timer_line: outcome.effects.timers.last().map(|timer| timer.place.line),
            state_after: to_json(&outcome.state),
        }
    }

    /// Returns what happens in `fn answer()` at some time after a call.
    pub(crate) fn trace_answer_after(&self, call: &Call, now: SimTime) -> CallTrace {
        self.trace(&Call {
            function: ANSWER_FUNCTION.to_owned(),
            arguments: Vec::new(),
            state: self.repeat(call).state,
            call_state: CallState {
                now,
                ..CallState::default()
            },
        })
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

#[cfg(test)]
mod tests;
