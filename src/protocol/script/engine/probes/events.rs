//! The events of a traced call, and the probes that record them.

use std::cell::RefCell;
use std::mem::take;

use rhai::{Dynamic, EvalAltResult, EvalContext, Expr, ImmutableString, Position};
use serde_json::Value;

use super::PROBE_PREFIX;
use crate::protocol::script::engine::RhaiResult;
use crate::protocol::script::engine::meter::Meter;
use crate::protocol::script::values::to_json;

/// The most bytes of the events of a call, with their values. A trace that needs more is incomplete.
const TRACE_BYTES_MAX: u64 = 32_000_000;
/// The bytes of an event without its value.
const EVENT_BYTES: u64 = 100;
/// The changes of a larger variable are not recorded: a loop that fills it would take quadratic space.
const CHANGED_BYTES_MAX: u64 = 16_000;

/// What a condition belongs to. Its numbers are indices of tokens.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Construct {
    If,
    While,
    /// The `while` or `until` after this `do`.
    Do(usize),
    /// A `switch` with the case `true` or `false`.
    Switch,
    /// The values of a case of this `switch`.
    Case(usize),
    /// The `if` of a case of this `switch`.
    Guard(usize),
    /// A closure that returns true or false.
    Closure,
}

/// A condition with its result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ConditionResult {
    /// The index of its first token, which is its keyword if it has one.
    pub(crate) start: usize,
    /// The index after its last token.
    pub(crate) end: usize,
    pub(crate) construct: Construct,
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

/// How a variable has got its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Binding {
    Let,
    /// From the `for` at this token.
    Item(usize),
    /// By an assignment, or perhaps by a method.
    Change,
}

/// Something that happens in a call. Lines are [logical](crate::protocol::script::Tokens::logical_lines).
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum TraceEvent {
    /// The call comes to this line, or back to it.
    Line(usize),
    Condition(ConditionResult),
    /// The `for` at this token has no items.
    EmptyLoop {
        line: usize,
        keyword: usize,
    },
    Variable {
        line: usize,
        name: String,
        value: Value,
        binding: Binding,
    },
    Return {
        line: usize,
        function: String,
        value: Value,
    },
}

impl TraceEvent {
    pub(crate) fn line(&self) -> usize {
        match self {
            Self::Line(line)
            | Self::EmptyLoop { line, .. }
            | Self::Variable { line, .. }
            | Self::Return { line, .. } => *line,
            Self::Condition(condition) => condition.line,
        }
    }
}

/// The purpose of a call of the traced copy.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(in crate::protocol::script::engine) enum Purpose {
    #[default]
    Record,
    /// Ends the call after so many events, which get no values.
    StopAfter(usize),
    /// Gives a condition the opposite result, and records nothing.
    Reverse(ConditionResult),
}

/// Collects the events of the current call.
#[derive(Default)]
pub(in crate::protocol::script::engine) struct Recorder {
    pub purpose: Purpose,
    pub events: Vec<TraceEvent>,
    bytes: u64,
    /// The number of closures that have not returned.
    closure_depth: usize,
    /// The reversed condition has just given its loop another pass.
    has_prolonged_loop: bool,
}

impl Recorder {
    pub(in crate::protocol::script::engine) fn has_overflowed(&self) -> bool {
        self.bytes > TRACE_BYTES_MAX
    }

    fn line(&self) -> Option<usize> {
        self.events.last().map(TraceEvent::line)
    }

    fn record(&mut self, event: TraceEvent) -> RhaiResult<()> {
        match self.purpose {
            // A method like `retain` that is stopped in its closure leaves a value that the script never had.
            Purpose::StopAfter(count) if self.events.len() >= count && self.closure_depth == 0 => {
                return Err(EvalAltResult::Exit(Dynamic::UNIT, Position::NONE).into());
            }
            Purpose::Reverse(_) => {}
            _ if self.has_overflowed() => {}
            _ => {
                self.bytes += EVENT_BYTES;
                self.events.push(event);
            }
        }
        Ok(())
    }

    fn come_to(&mut self, line: usize) -> RhaiResult<()> {
        if self.line() == Some(line) {
            return Ok(());
        }
        self.record(TraceEvent::Line(line))
    }

    fn copy_of(&mut self, value: &Dynamic, meter: &Meter) -> Value {
        if self.purpose != Purpose::Record || self.has_overflowed() {
            return Value::Null;
        }
        self.bytes += meter.measure(value).bytes;
        to_json(&value.flatten_clone())
    }

    /// Records the result of a condition, and returns the one that the script goes on with.
    fn decide(&mut self, condition: ConditionResult, is_true: bool) -> RhaiResult<bool> {
        let condition = ConditionResult {
            is_true,
            ..condition
        };
        self.record(TraceEvent::Condition(condition))?;
        if self.purpose != Purpose::Reverse(condition) {
            return Ok(is_true);
        }

        // A loop gets one more pass, or it would never end.
        if matches!(
            (condition.construct, is_true),
            (Construct::While, false) | (Construct::Do(_), _)
        ) {
            self.has_prolonged_loop = !self.has_prolonged_loop;
            return Ok(is_true != self.has_prolonged_loop);
        }
        Ok(!is_true)
    }

    /// Does the same for a value of any type.
    fn decide_value(&mut self, condition: ConditionResult, value: Dynamic) -> RhaiResult<Dynamic> {
        match value.as_bool() {
            Ok(is_true) => self.decide(condition, is_true).map(Dynamic::from),
            Err(_) => Ok(value),
        }
    }

    /// Records the cases of a `switch` like a chain of `else if`. Takes and returns the number of the chosen one, or `()`.
    fn choose(
        &mut self,
        cases: &[Option<ConditionResult>],
        chosen: &Dynamic,
    ) -> RhaiResult<Dynamic> {
        for (number, case) in (0_i64..).zip(cases) {
            let is_chosen = chosen.as_int() == Ok(number);
            if case.map_or(Ok(is_chosen), |it| self.decide(it, is_chosen))? {
                return Ok(number.into());
            }
        }
        Ok(Dynamic::UNIT)
    }
}

/// What a probe of the traced copy records.
pub(super) enum Report {
    Line(usize),
    Condition(ConditionResult),
    /// The cases of a `switch`. The default and those with an `if` have no condition here.
    Cases(Vec<Option<ConditionResult>>),
    /// The `for` at this token has computed its items. It counts as empty until it takes one.
    Loop {
        line: usize,
        keyword: usize,
    },
    Variable {
        line: usize,
        name: ImmutableString,
        binding: Binding,
    },
}

/// A probe of the traced copy.
pub(super) enum TraceProbe {
    /// Stands between statements, or before an expression.
    Alone(Report),
    /// Gets the result of an expression, and passes it on.
    After(Report),
    Function(TracedFunction),
}

/// The body of a function or a closure.
pub(super) struct TracedFunction {
    pub(super) code: Expr,
    pub(super) line: usize,
    /// `None` for a closure.
    pub(super) name: Option<ImmutableString>,
    /// A closure as a condition.
    pub(super) condition: Option<ConditionResult>,
}

impl TraceProbe {
    /// Runs the probe. Values leave it as errors, because Rhai would make its result read-only.
    #[cold]
    pub(super) fn run(
        &self,
        recorder: &RefCell<Recorder>,
        meter: &Meter,
        context: &mut EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> RhaiResult<Dynamic> {
        match self {
            Self::Alone(report) => {
                report.record(Dynamic::UNIT, &mut recorder.borrow_mut(), meter, context)
            }
            Self::After(report) => {
                let result = context
                    .scope_mut()
                    .get_mut(PROBE_PREFIX)
                    .map(take)
                    .unwrap_or_default();
                let result = report.record(result, &mut recorder.borrow_mut(), meter, context)?;
                Err(EvalAltResult::LoopBreak(true, result, Position::NONE).into())
            }
            Self::Function(function) => {
                let depth = usize::from(function.name.is_none());
                recorder.borrow_mut().closure_depth += depth;
                let result = function.run(recorder, meter, context);
                recorder.borrow_mut().closure_depth -= depth;
                Err(EvalAltResult::Return(result?, Position::NONE).into())
            }
        }
    }
}

impl Report {
    /// Records its event, given the result of its expression. Returns the result that the script goes on with.
    #[inline(never)]
    fn record(
        &self,
        result: Dynamic,
        recorder: &mut Recorder,
        meter: &Meter,
        context: &EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> RhaiResult<Dynamic> {
        match *self {
            Self::Line(line) => recorder.come_to(line)?,
            Self::Condition(condition) => return recorder.decide_value(condition, result),
            Self::Cases(ref cases) => return recorder.choose(cases, &result),
            Self::Loop { line, keyword } => {
                recorder.record(TraceEvent::EmptyLoop { line, keyword })?;
            }
            Self::Variable {
                line,
                ref name,
                binding,
            } => {
                if let Binding::Item(keyword) = binding {
                    recorder
                        .events
                        .pop_if(|it| *it == TraceEvent::EmptyLoop { line, keyword });
                }

                if let Some(value) = context.scope().get(name)
                    && !matches!(recorder.purpose, Purpose::Reverse(_))
                    && (binding != Binding::Change
                        || meter.measure(value).bytes <= CHANGED_BYTES_MAX)
                {
                    let name = name.to_string();
                    let value = recorder.copy_of(value, meter);
                    recorder.record(TraceEvent::Variable {
                        line,
                        name,
                        value,
                        binding,
                    })?;
                }
            }
        }
        Ok(result)
    }
}

impl TracedFunction {
    fn run(
        &self,
        recorder: &RefCell<Recorder>,
        meter: &Meter,
        context: &mut EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> RhaiResult<Dynamic> {
        let calling_line = recorder.borrow().line();
        recorder.borrow_mut().come_to(self.line)?;
        let result = context.eval_expression_tree(&(&self.code).into());
        let mut result = result.or_else(|error| match *error {
            EvalAltResult::Return(value, _) => Ok(value),
            _ => Err(error),
        })?;

        let recorder = &mut *recorder.borrow_mut();
        if let Some(condition) = self.condition {
            result = recorder.decide_value(condition, result)?;
        }
        if let Some((name, line)) = self.name.as_ref().zip(recorder.line()) {
            let function = name.to_string();
            let value = recorder.copy_of(&result, meter);
            recorder.record(TraceEvent::Return {
                line,
                function,
                value,
            })?;
        }
        if let Some(line) = calling_line {
            recorder.come_to(line)?;
        }
        Ok(result)
    }
}
