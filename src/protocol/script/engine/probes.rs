//! Probes in a compiled script, which tell the [`Meter`] about each value that the script copies or goes through.
//!
//! Rhai counts steps, but one step can copy a value of any size. Its own limits of sizes miss values that grow by `curry` or by
//! `x[key] = …`, and go through a whole map whenever a field is set. So they are off, and the syntax tree gets a probe at each place
//! where data is copied. A probe is a variable with a reserved name; Rhai asks us for its value.
//!
//! | the script says | it runs |
//! |---|---|
//! | `a.b[i]`, `a.b.push(1)`, `a.b = 1` | `probe ?? a.b[i]`: the probe looks at the variable first, and is `()` or a [`Shortcut`] |
//! | `f(1)`, `a[i + 1]`, `[a, b]` | `{ let probe = f(1); loop { probe } }`: the probe looks at the result, and ends the loop with it |
//! | `fn f() { … }` | `fn f() { probe }`: the probe runs a copy of the body with probes, since Rhai's own cannot be edited |
//!
//! A probe subtracts its own steps, so that they do not count towards [`STEPS_MAX`](crate::protocol::script::STEPS_MAX).
//! Probes also warn of an operand that is `()`, notice changes of `this.books`, and give functions and closures their
//! [`ConstantsAndCaptures`].
//!
//! The traced copy of a script has further probes, which record its [`events`].

use std::cell::{OnceCell, RefCell};
use std::mem::take;
use std::rc::Rc;

use rhai::{
    AST, Array, Dynamic, Engine, EvalAltResult, EvalContext, Expr, ImmutableString, Map, Position,
};

use super::functions::contains_text;
use super::meter::Meter;
use super::variables::ConstantsAndCaptures;
use super::{Diagnostic, RhaiResult, to_place};
use crate::base::text::joined;
use crate::protocol::script::tokens::Tokens;
use crate::protocol::script::tutor::MissingValue;
use crate::protocol::script::values::whole_number;
use comparison::Comparison;
use events::{Recorder, TraceProbe};
use path::{Path, PathEnd};
use reach::Reach;

mod comparison;
pub(super) mod events;
mod instrumenter;
mod path;
pub(super) mod reach;

/// The beginning of the names of probes. Scripts must not contain it.
pub(super) const PROBE_PREFIX: &str = "__probe";
/// The steps of a search that a probe does itself; fewer than Rhai would take.
const SEARCH_STEPS: u64 = 3;

/// A compiled script with its probes in place.
pub(super) struct ProbedScript {
    pub(super) code: AST,
    pub(super) entry_points: Vec<EntryPoint>,
}

/// A function that can be called from outside the script.
pub(super) struct EntryPoint {
    pub(super) name: ImmutableString,
    pub(super) parameters: Vec<ImmutableString>,
    /// The probe that runs its body.
    pub(super) probe: Expr,
}

/// What a probe does.
enum ProbeAction {
    /// Charges a copy of the value.
    ChargeCopy(Path),
    /// Charges passes through the value.
    ChargeRead { path: Path, passes: u64 },
    /// Charges finding or changing a part of the value, which takes time only in a text.
    ChargeLookup(Path),
    /// Charges a method that does not look inside the items of a list or a map.
    ChargeShallowMethod { path: Path, method: ImmutableString },
    /// Charges a copy of the result of an expression.
    ChargeResult,
    /// Searches a list or a map for a text or a number, because Rhai would copy the list or the map first.
    Search { container: Path, item: Path },
    /// Warns if a judge compares two values that are never equal.
    CheckComparison(Box<Comparison>),
    /// Runs the body of a function.
    FunctionBody(FunctionBody),
    /// Captures a variable for a closure. `is_receiver` says that the closure is an argument of a method of that variable.
    Capture {
        name: ImmutableString,
        is_receiver: bool,
    },
    /// Copies `this` for the closure of that name, which is about to be given to a method.
    CopyThis(ImmutableString),
    /// Makes a constant at the top of the script known to the functions.
    DefineConstant(ImmutableString),
    /// Records an event.
    Trace(Box<TraceProbe>),
    /// Notes that the stretch of statements with this number runs. It costs nothing, so that the run stays the same.
    NoteRun(usize),
}

/// The value that a probe returns in place of its expression, to save Rhai from finding it again. Rhai makes that value read-only, so a
/// probe has a shortcut only where this has no effect.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Shortcut {
    /// A copy of the value, for a new variable.
    Value,
    /// A copy of a number or a text, for a comparison.
    Scalar,
    /// `true` in place of any value but `()`, for a comparison with `()`.
    Presence,
}

/// The part of `this.books` that the code after a probe may change.
#[derive(Clone, Copy, PartialEq, Eq)]
enum BooksWrite {
    AnyRow,
    /// The row whose key is the value that the probe looks at.
    RowOfKey,
}

/// The body of a function, with its probes.
struct FunctionBody {
    code: Expr,
    /// The stack that it takes, in levels of nesting.
    stack_levels: u64,
    parameters: Vec<ImmutableString>,
    /// Whether its parameters may be curried.
    may_be_curried: bool,
    /// The name of the function if it is a closure.
    closure_name: Option<ImmutableString>,
}

/// How a warning names an expression that is `()`, and where.
#[derive(Clone)]
struct OperandDescription {
    missing: MissingValue,
    position: Position,
}

/// An operand that should not be `()`.
struct WatchedOperand {
    description: OperandDescription,
    /// If it is a variable, the expression that it was set to.
    initializer: Option<OperandDescription>,
    operator: ImmutableString,
    /// The warning, once it is needed.
    warning: OnceCell<Diagnostic>,
}

/// What the probes of a script share.
pub(super) struct ProbeEnvironment {
    pub(super) meter: Rc<Meter>,
    pub(super) variables: Rc<ConstantsAndCaptures>,
    pub(super) source: Rc<str>,
    /// Only the traced copy has one.
    pub(super) recorder: Option<Rc<RefCell<Recorder>>>,
    pub(super) reach: Option<Rc<Reach>>,
}

/// One probe in a script.
struct Probe {
    action: ProbeAction,
    /// The number of steps that Rhai counts for the probe itself.
    overhead_steps: u64,
    position: Position,
    /// The operand that it watches for `()`.
    watched_operand: Option<Box<WatchedOperand>>,
    shortcut: Option<Shortcut>,
    books_write: Option<BooksWrite>,
    /// Whether it refuses an assignment to a read-only copy. Rhai would let such a map get new fields.
    rejects_write_to_read_only: bool,
}

/// Returns a script with probes. Makes the engine run them, and find the constants at the top of the script.
///
/// # Errors
/// A mistake if the script has a kind of statement or expression that the probes do not know.
pub(super) fn install(
    code: &AST,
    tokens: &Tokens<'_>,
    engine: &mut Engine,
    environment: ProbeEnvironment,
) -> Result<ProbedScript, Diagnostic> {
    let (probed, probes) = instrumenter::instrument(code, tokens, &environment)?;
    #[expect(deprecated, reason = "Rhai marks functions that may change this way")]
    engine.on_var(move |name, index, mut context| {
        // Only local variables have an index.
        if index > 0 {
            return Ok(None);
        }
        let probe_id = name.strip_prefix(PROBE_PREFIX);
        if let Some(probe) =
            probe_id.and_then(|probe_id| probes.get(probe_id.parse::<usize>().ok()?))
        {
            return probe.run(&environment, &mut context).map(Some);
        }
        let constant = environment.variables.constant(name);
        let constant = constant.filter(|_| !context.scope().contains(name));
        if let Some(value) = &constant {
            environment.meter.charge_copies(value, 1)?;
        }
        Ok(constant)
    });
    Ok(probed)
}

impl Probe {
    /// Runs the probe when Rhai asks for the value of its variable.
    fn run(
        &self,
        environment: &ProbeEnvironment,
        context: &mut EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> RhaiResult<Dynamic> {
        let meter = &*environment.meter;
        let steps = &mut context.global_runtime_state_mut().num_operations;
        *steps = steps.saturating_sub(self.overhead_steps);
        meter.set_latest_step_number(*steps);
        if let (ProbeAction::NoteRun(stretch), Some(reach)) = (&self.action, &environment.reach) {
            reach.note_run(*stretch);
            meter.refund_steps(self.overhead_steps);
            return Ok(Dynamic::UNIT);
        }

        meter.position.set(self.position);
        match &self.action {
            ProbeAction::FunctionBody(body) => Err(body.run(environment, context)),
            ProbeAction::Trace(probe) if let Some(recorder) = &environment.recorder => {
                probe.run(recorder, meter, context)
            }
            _ => self.run_without_calls(environment, context),
        }
    }

    /// Runs a probe that calls no function. It is not inlined, which keeps its variables off the stack while functions call each other.
    #[inline(never)]
    fn run_without_calls(
        &self,
        environment: &ProbeEnvironment,
        context: &mut EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> RhaiResult<Dynamic> {
        let meter = &*environment.meter;
        let variables = &*environment.variables;
        if self.books_write == Some(BooksWrite::AnyRow) {
            meter.note_books_write(None);
        }
        let result = match &self.action {
            ProbeAction::ChargeCopy(path) => {
                return self.run_copy_probe(path, environment, context);
            }
            ProbeAction::ChargeRead { path, passes } => {
                self.charge_in_place(path, context, |value| {
                    meter.charge_passes(value, *passes).map(drop)
                })
            }
            ProbeAction::ChargeLookup(path) => {
                self.charge_in_place(path, context, |value| meter.charge_lookup(value))
            }
            ProbeAction::ChargeShallowMethod { path, method } => {
                self.charge_in_place(path, context, |value| {
                    meter.charge_shallow_method(value, method)
                })
            }
            ProbeAction::ChargeResult => {
                let value = context
                    .scope_mut()
                    .get_mut(PROBE_PREFIX)
                    .map(take)
                    .unwrap_or_default();
                self.warn_and_note_row_key(Some(&value), environment);
                meter.charge_copies(&value, 1)?;
                // No failure: this ends the loop around the probe, with the value as its result.
                Err(EvalAltResult::LoopBreak(true, value, self.position).into())
            }
            ProbeAction::Search { container, item } => {
                return search_container(container, item, meter, context);
            }
            ProbeAction::CheckComparison(comparison) => {
                let closed_maps = meter.closed_maps.get();
                if let Some(sentence) = comparison.why_never_equal(closed_maps, context) {
                    meter.warn(Diagnostic::new(to_place(self.position), &sentence));
                }
                // The judge's budget is for its own work.
                meter.refund_steps(self.overhead_steps);
                Ok(())
            }
            ProbeAction::Capture { name, is_receiver } => {
                return variables.capture(
                    name,
                    self.position,
                    *is_receiver,
                    context.scope_mut(),
                    meter,
                );
            }
            ProbeAction::DefineConstant(name) => variables.define_constant(name, context.scope()),
            ProbeAction::CopyThis(closure_name) => {
                variables.copy_this_for(closure_name, context.this_ptr(), meter)
            }
            // `run` has handled these.
            ProbeAction::FunctionBody(_) | ProbeAction::Trace(_) | ProbeAction::NoteRun(_) => {
                Ok(())
            }
        };
        result.map(|()| Dynamic::UNIT)
    }

    /// Calls `charge` with the value of a path that Rhai uses without copying it.
    fn charge_in_place(
        &self,
        path: &Path,
        context: &EvalContext<'_, '_, '_, '_, '_, '_>,
        charge: impl FnOnce(&Dynamic) -> RhaiResult<()>,
    ) -> RhaiResult<()> {
        if self.rejects_write_to_read_only
            && path.root_value(context).is_some_and(Dynamic::is_read_only)
        {
            return Err(
                EvalAltResult::ErrorAssignmentToConstant(String::new(), self.position).into(),
            );
        }
        let result = path.follow(context, |path_end| match path_end {
            PathEnd::Value(value) | PathEnd::StoppedAt(value) => charge(value),
            PathEnd::ListProperty => Ok(()),
        });
        result.unwrap_or(Ok(()))
    }

    /// Charges a copy of the value of a path. Returns the shortcut's value, or `()` if there is none.
    fn run_copy_probe(
        &self,
        path: &Path,
        environment: &ProbeEnvironment,
        context: &mut EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> RhaiResult<Dynamic> {
        let closed_maps = environment.meter.closed_maps.get();
        if !closed_maps.is_empty()
            && let Some((field, kind)) = path.unknown_field(closed_maps, context)
        {
            let sentence = format!(
                "{} has no field {field}, only {}",
                kind.noun,
                joined(kind.fields, "and")
            );
            environment
                .meter
                .warn(Diagnostic::new(to_place(self.position), &sentence));
        }

        let shortcut_value = path.follow(context, |path_end| {
            let PathEnd::Value(value) = path_end else {
                return None;
            };
            self.warn_and_note_row_key(Some(value), environment);
            Some(self.charge_copy_and_get_shortcut(value, &environment.meter))
        });
        let Some(shortcut_value) = shortcut_value.flatten().transpose()? else {
            self.warn_and_note_row_key(None, environment);
            return charge_worst_case_copies(path, &environment.meter, context)
                .map(|()| Dynamic::UNIT);
        };
        if !shortcut_value.is_unit() {
            context.global_runtime_state_mut().num_operations += path.step_count();
        }
        Ok(shortcut_value)
    }

    /// Charges a copy of a value, if there will be one. Returns the shortcut's value, or `()` if there is none.
    fn charge_copy_and_get_shortcut(&self, value: &Dynamic, meter: &Meter) -> RhaiResult<Dynamic> {
        if self.shortcut == Some(Shortcut::Presence) && !value.is_unit() {
            return Ok(Dynamic::TRUE);
        }
        if !value.is_int() {
            meter.charge_copies(value, 1)?;
        }
        Ok(match self.shortcut {
            Some(Shortcut::Value) => value.clone(),
            Some(Shortcut::Scalar) if value.is_int() || value.is_string() => value.clone(),
            _ => Dynamic::UNIT,
        })
    }

    /// Looks at the value of its expression, if that is known: warns of an operand that is `()`, and notes the key of a row that is
    /// written.
    #[inline]
    fn warn_and_note_row_key(&self, value: Option<&Dynamic>, environment: &ProbeEnvironment) {
        if let Some(operand) = &self.watched_operand
            && value.is_some_and(Dynamic::is_unit)
        {
            operand.add_warning(environment);
        }
        if self.books_write == Some(BooksWrite::RowOfKey) {
            let key = value.and_then(Dynamic::read_lock::<ImmutableString>);
            environment
                .meter
                .note_books_write(key.map(|key| key.clone()));
        }
    }
}

/// Charges the most that Rhai can copy for a path that a probe cannot follow: the value on the way, and the indices.
fn charge_worst_case_copies(
    path: &Path,
    meter: &Meter,
    context: &EvalContext<'_, '_, '_, '_, '_, '_>,
) -> RhaiResult<()> {
    let result = path.follow(context, |path_end| match path_end {
        PathEnd::Value(value) | PathEnd::StoppedAt(value) => meter.charge_copies(value, 1),
        PathEnd::ListProperty => Ok(()),
    });
    result.transpose()?;
    path.index_paths()
        .try_for_each(|index| charge_worst_case_copies(index, meter, context))
}

/// Returns whether a list has a text or a number, or a map has a key; `()` for values of other types, which Rhai searches.
fn search_container(
    container: &Path,
    item: &Path,
    meter: &Meter,
    context: &mut EvalContext<'_, '_, '_, '_, '_, '_>,
) -> RhaiResult<Dynamic> {
    let Some(item) = item.int_or_text_value(context) else {
        return Ok(Dynamic::UNIT);
    };
    let is_found = container.follow(context, |path_end| -> RhaiResult<Option<bool>> {
        let PathEnd::Value(container) = path_end else {
            return Ok(None);
        };
        let text = item.read_lock::<ImmutableString>();
        if let (Some(map), Some(key)) = (container.read_lock::<Map>(), &text) {
            return meter
                .charge_work(key.len() as u64)
                .map(|()| Some(map.contains_key(key.as_str())));
        }
        let Some(list) = container.read_lock::<Array>() else {
            return Ok(None);
        };
        meter.charge_search(&list, text.as_ref().map_or(0, |text| text.len()))?;
        Ok(Some(match text {
            Some(text) => contains_text(&list, &text),
            None => list
                .iter()
                .any(|candidate| whole_number(candidate) == item.as_int().ok()),
        }))
    });
    let Some(is_found) = is_found.transpose()?.flatten() else {
        return Ok(Dynamic::UNIT);
    };
    context.global_runtime_state_mut().num_operations += SEARCH_STEPS;
    Ok(is_found.into())
}

impl WatchedOperand {
    /// Adds the warning that it is `()`, once for each call.
    #[cold]
    fn add_warning(&self, environment: &ProbeEnvironment) {
        let warning = self.warning.get_or_init(|| {
            let tokens =
                Tokens::around(&environment.source, &[to_place(self.description.position)]);
            let misspelt_initializer = self
                .initializer
                .as_ref()
                .filter(|initializer| initializer.missing.suggested_replacement(&tokens).is_some());
            let OperandDescription { missing, position } =
                misspelt_initializer.unwrap_or(&self.description);
            missing.diagnostic(to_place(*position), &self.operator, &tokens)
        });
        let mut warnings = environment.meter.warnings.borrow_mut();
        if warnings
            .iter()
            .all(|earlier| earlier.place != warning.place)
        {
            warnings.push(warning.clone());
        }
    }
}

impl FunctionBody {
    /// Runs the function. Its result is an error, because that is how Rhai passes on the value of `return`.
    fn run(
        &self,
        environment: &ProbeEnvironment,
        context: &mut EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> Box<EvalAltResult> {
        let meter = &*environment.meter;
        // All other arguments were charged where the function is called.
        for name in self.parameters.iter().filter(|_| self.may_be_curried) {
            if let Some(Err(error)) = context
                .scope()
                .get(name)
                .map(|argument| meter.charge_copies(argument, 1))
            {
                return error;
            }
        }
        if self.closure_name.is_some() {
            environment
                .variables
                .bind_captured(&self.parameters, context.scope_mut());
        }
        let code = &(&self.code).into();
        let run = || match &self.closure_name {
            Some(name) => environment.variables.run_closure(name, code, context),
            None => context.eval_expression_tree(code),
        };
        let exit = match meter.run_nested(self.stack_levels, run) {
            Ok(value) => return EvalAltResult::Return(value, Position::NONE).into(),
            Err(exit) => exit,
        };
        let position = exit.position().or_else(meter.position.get());
        if exit.is_system_exception() && meter.stop_position.get().is_none() {
            meter.stop_position.set(Some(position));
        } else if matches!(*exit, EvalAltResult::Return(..)) {
            meter.position.set(position);
        }
        exit
    }
}
