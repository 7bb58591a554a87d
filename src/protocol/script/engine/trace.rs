//! A call once more, in a copy of its script that reports its lines and conditions, and in which a condition can be forced.

use std::collections::BTreeSet;

use serde_json::Value;

use super::tokens::Tokens;
use super::{Call, Program, Turn};
use crate::protocol::script::marked::with_line_reports;
use crate::protocol::script::values::{port_of, to_json};

/// The function around each condition. The engine has it for all scripts, and only such copies call it.
pub(super) const IF: &str = "__if";

/// The condition of an `if`, with its result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Condition {
    /// Its place among those of the script.
    nth: i64,
    pub(crate) line: usize,
    pub(crate) is_true: bool,
}

/// What happens in a call.
#[derive(Debug, Default)]
pub(crate) struct Trace {
    pub(crate) lines: BTreeSet<usize>,
    /// Each condition with each of its results, the latest first.
    pub(crate) conditions: Vec<Condition>,
    /// The receiver's port and the line of each message.
    pub(crate) sends: Vec<(Option<u16>, usize)>,
    /// The line of the last timer that it sets.
    pub(crate) timer_line: Option<usize>,
    /// `this` afterwards.
    pub(crate) state: Value,
}

impl Turn {
    /// Notes the result of a condition, and returns the one that counts.
    pub(super) fn decide(&mut self, nth: i64, line: i64, is_true: bool) -> bool {
        let line = usize::try_from(line).unwrap_or_default();
        let condition = Condition { nth, line, is_true };
        self.conditions.retain(|known| *known != condition);
        self.conditions.insert(0, condition);
        is_true != (self.reversed == Some(condition))
    }
}

impl Call {
    /// Returns a field of `this`, before the call.
    pub(crate) fn field(&self, name: &str) -> Option<Value> {
        Some(to_json(self.state.as_map_ref().ok()?.get(name)?))
    }
}

impl Program {
    /// Returns the copy that reports; `None` if the text cannot be read well enough for that.
    pub(super) fn traced(&self) -> Option<&Self> {
        let build = |source: &str| {
            Self::build(&self.name, &with_line_reports(source))
                .ok()
                .map(Box::new)
        };
        let build = || build(&with_conditions(&self.source)).or_else(|| build(&self.source));
        self.traced.get_or_init(build).as_deref()
    }

    /// Returns the numbers of the lines that run in a call, in order.
    #[must_use]
    pub fn lines(&self, call: &Call) -> BTreeSet<usize> {
        self.trace(call).lines
    }

    pub(crate) fn trace(&self, call: &Call) -> Trace {
        let Some(traced) = self.traced() else {
            return Trace {
                lines: BTreeSet::from([self.place_of(&call.function).line]),
                ..Trace::default()
            };
        };
        let mut call = call.clone();
        call.turn.reversed = self.reversed.get();
        let (turn, _) = traced.call(&call.function, call.given, &mut call.state, call.turn);
        let sends = turn.sent.iter();
        Trace {
            sends: sends
                .map(|outgoing| (port_of(&outgoing.to), outgoing.place.line))
                .collect(),
            lines: turn.lines,
            conditions: turn.conditions,
            timer_line: turn.timers.last().map(|timer| timer.place.line),
            state: to_json(&call.state),
        }
    }

    /// Does something. In its calls a condition has the opposite result, whenever it would have the given one.
    pub(crate) fn reversing<T>(&self, condition: Condition, act: impl FnOnce() -> T) -> T {
        self.reversed.set(Some(condition));
        let done = act();
        self.reversed.set(None);
        done
    }

    /// Does something. Its calls leave a field of `this` as it was.
    pub(crate) fn keeping<T>(&self, field: &str, act: impl FnOnce() -> T) -> T {
        self.kept_field.replace(Some(field.into()));
        let done = act();
        self.kept_field.take();
        done
    }
}

/// A field of `this` before a call.
pub(super) struct KeptField {
    name: rhai::Identifier,
    value: Option<rhai::Dynamic>,
}

impl KeptField {
    pub(super) fn of(name: rhai::Identifier, state: &rhai::Dynamic) -> Self {
        let value = state
            .as_map_ref()
            .ok()
            .and_then(|state| state.get(&name).cloned());
        Self { name, value }
    }

    pub(super) fn restore(self, state: &mut rhai::Dynamic) {
        let Ok(mut state) = state.as_map_mut() else {
            return;
        };
        match self.value {
            Some(value) => state.insert(self.name, value),
            None => state.remove(&self.name),
        };
    }
}

/// Returns a script with a call of [`IF`] around each condition. Its lines keep their numbers.
fn with_conditions(source: &str) -> String {
    let tokens = Tokens::of(source);
    let mut out = String::new();
    let (mut copied, mut nth) = (0, 0);
    // The depths of the conditions that have begun.
    let mut open = Vec::new();
    for token in &tokens.all {
        let ends = matches!(token.text, "{" | "=>") && open.last() == Some(&token.depth);
        if ends {
            open.pop();
            out = out + &source[copied..token.at] + ")";
            copied = token.at;
        } else if token.text == "if" {
            open.push(token.depth);
            nth += 1;
            let call = format!("if {IF}({nth}, {},", token.place.line);
            out = out + &source[copied..token.at] + &call;
            copied = token.at + token.text.len();
        }
    }
    out + &source[copied..]
}

#[cfg(test)]
mod tests {
    use rhai::{Dynamic, Map};

    use super::*;

    const SOURCE: &str = "fn on_timer() {
    // if in a comment
    for n in [1, 2, 3] {
        if n == 2 || (if n == 9 { true } else { false }) { continue; }
        this.sum = (this.sum ?? 0) + switch n { 3 if #{ a: n }.a > 2 => 30, _ => n };
    }
    if this.sum > 99 { send(\"8002\", \"if\"); }
}";

    fn sum(program: &Program) -> (i64, Vec<Call>) {
        let mut state = Dynamic::from_map(Map::new());
        let calls = program.watched(|| {
            let (_, done) = program.call("on_timer", Vec::new(), &mut state, Turn::default());
            assert_eq!(done, Ok(()));
        });
        (to_json(&state)["sum"].as_i64().expect("a sum"), calls)
    }

    #[test]
    fn a_trace_has_each_result_of_each_condition() {
        let program = Program::compile("mine", SOURCE).expect("a script");
        let trace = program.trace(&sum(&program).1[0]);
        let met = trace
            .conditions
            .iter()
            .map(|condition| (condition.nth, condition.line, condition.is_true));
        let expected = [
            (4, 7, false),
            (3, 5, true),
            (1, 4, false),
            (2, 4, false),
            (1, 4, true),
        ];
        assert_eq!(met.collect::<Vec<_>>(), expected);
        assert_eq!((trace.sends, &trace.state["sum"]), (vec![], &31.into()));
    }

    #[test]
    fn a_condition_is_reversed_only_where_it_has_that_result() {
        let program = Program::compile("mine", SOURCE).expect("a script");
        let (nth, line, is_true) = (1, 4, true);
        let reversed = program.reversing(Condition { nth, line, is_true }, || sum(&program).0);
        assert_eq!((reversed, sum(&program).0), (33, 31));
    }
}
