//! Probes in a compiled script, which tell the [`Meter`] about each value that the script copies or goes through.
//!
//! Rhai counts steps, but one step can copy a value of any size. Its own limits of sizes miss values that grow by `curry` or by
//! `x[key] = …`, and go through a whole map whenever a field is set. So they are off, and the syntax tree gets a probe at each place
//! where data is copied. A probe is a variable with a reserved name; Rhai asks us for its value.
//!
//! | the script says | it runs |
//! |---|---|
//! | `a.b[i]`, `a.b.push(1)`, `a.b = 1` | `probe ?? a.b[i]`: the probe looks at the variable first, and is `()` or an [`Answer`] |
//! | `f(1)`, `a[i + 1]`, `[a, b]` | `{ let probe = f(1); loop { probe } }`: the probe looks at the result, and ends the loop with it |
//! | `fn f() { … }` | `fn f() { probe }`: the probe runs the body, which Rhai offers no way to replace |
//!
//! A probe takes its own steps back, so that they do not count towards [`STEPS_MAX`](super::STEPS_MAX). Probes also warn of an operand
//! that is `()`, notice changes of `this.books`, and give functions and closures their [`Variables`].

use std::cell::OnceCell;
use std::mem::take;
use std::rc::Rc;

use rhai::{
    AST, Array, Dynamic, Engine, EvalAltResult, EvalContext, Expr, ImmutableString, Map, Position,
};

use super::functions::has_text;
use super::meter::Meter;
use super::tokens::Tokens;
use super::variables::Variables;
use super::warnings::Missing;
use super::{Mistake, RhaiResult, place};
use path::{Found, Path};

mod path;
mod writer;

/// The beginning of the names of probes. Scripts must not contain it.
pub(super) const PROBE: &str = "__probe";
/// The steps of a search that a probe does itself; fewer than Rhai would take.
const SEARCH_STEPS: u64 = 3;

/// A script with probes.
pub(super) struct Probed {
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
enum Task {
    /// Counts a copy of the value.
    Copy(Path),
    /// Counts so many passes through the value.
    Read(Path, u64),
    /// Counts finding or changing a part of the value, which takes time only in a text.
    Lookup(Path),
    /// Counts a method that does not look inside the items of a list or a map.
    ShallowMethod(Path, ImmutableString),
    /// Counts a copy of the result of an expression.
    Result,
    /// Searches a list or a map for a text or a number, because Rhai would copy the list or the map first.
    Search { container: Path, item: Path },
    /// Runs the body of a function.
    Body(Body),
    /// Captures a variable for a closure. It `is_busy` if the closure is given to a method of that variable.
    Capture {
        name: ImmutableString,
        is_busy: bool,
    },
    /// Lends `this` to the closure of that name, which is about to be given to a method.
    LendThis(ImmutableString),
    /// Makes a constant at the top of the script known to the functions.
    Define(ImmutableString),
}

/// What a probe that has found a value gives to Rhai, to save it from finding the value again. Rhai makes an answer read-only, so
/// there are answers only where that has no effect.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Answer {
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
struct Body {
    code: Expr,
    /// The stack that it takes, in levels of nesting.
    depth: u64,
    parameters: Vec<ImmutableString>,
    /// Whether they may be curried.
    is_curried: bool,
    /// The name of the function if it is a closure.
    closure: Option<ImmutableString>,
}

/// An expression as a warning names it if it is `()`.
#[derive(Clone)]
struct Named {
    missing: Missing,
    position: Position,
}

/// An operand that should not be `()`.
struct Operand {
    named: Named,
    /// If it is a variable, the field that it was set to.
    origin: Option<Named>,
    operator: ImmutableString,
    warning: OnceCell<Mistake>,
}

/// What the probes of a script share.
pub(super) struct Shared {
    pub(super) meter: Rc<Meter>,
    pub(super) variables: Rc<Variables>,
    pub(super) source: Rc<str>,
}

struct Probe {
    task: Task,
    /// The number of steps that it adds.
    steps: u64,
    position: Position,
    operand: Option<Box<Operand>>,
    answer: Option<Answer>,
    books_write: Option<BooksWrite>,
    /// Whether its path is assigned to, and may be a copy that can only be read. Rhai would let such a map get new fields.
    is_guarded: bool,
}

/// Returns a script with probes, and makes the engine run them.
///
/// # Errors
/// A mistake if the script has a kind of statement or expression that the probes do not know.
pub(super) fn install(
    code: &AST,
    tokens: &Tokens<'_>,
    engine: &mut Engine,
    shared: Shared,
) -> Result<Probed, Mistake> {
    let (probed, probes) = writer::write(code, tokens, &shared)?;
    #[expect(deprecated, reason = "Rhai marks functions that may change this way")]
    engine.on_var(move |name, index, mut context| {
        // Only local variables have an index.
        if index > 0 {
            return Ok(None);
        }
        let number = name.strip_prefix(PROBE);
        if let Some(probe) = number.and_then(|number| probes.get(number.parse::<usize>().ok()?)) {
            return probe.run(&shared, &mut context).map(Some);
        }
        let constant = shared.variables.constant(name);
        let constant = constant.filter(|_| !context.scope().contains(name));
        if let Some(value) = &constant {
            shared.meter.copy(value, 1)?;
        }
        Ok(constant)
    });
    Ok(probed)
}

impl Probe {
    fn run(
        &self,
        shared: &Shared,
        context: &mut EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> RhaiResult<Dynamic> {
        let meter = &*shared.meter;
        let steps = &mut context.global_runtime_state_mut().num_operations;
        *steps = steps.saturating_sub(self.steps);
        meter.rewind_to(*steps);
        meter.position.set(self.position);
        match &self.task {
            Task::Body(body) => Err(body.run(shared, context)),
            _ => self.run_without_calls(shared, context),
        }
    }

    /// Runs a probe that calls nothing. Its variables are not on the stack while functions call each other.
    #[inline(never)]
    fn run_without_calls(
        &self,
        shared: &Shared,
        context: &mut EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> RhaiResult<Dynamic> {
        let (meter, variables) = (&*shared.meter, &*shared.variables);
        if self.books_write == Some(BooksWrite::AnyRow) {
            meter.note_books_write(None);
        }
        let counted = match &self.task {
            Task::Copy(path) => return self.copy(path, shared, context),
            Task::Read(path, times) => {
                self.count(path, context, |value| meter.read(value, *times).map(drop))
            }
            Task::Lookup(path) => self.count(path, context, |value| meter.look_up(value)),
            Task::ShallowMethod(path, name) => {
                self.count(path, context, |value| meter.call_shallow(value, name))
            }
            Task::Result => {
                let value = context
                    .scope_mut()
                    .get_mut(PROBE)
                    .map(take)
                    .unwrap_or_default();
                self.observe(Some(&value), shared);
                meter.copy(&value, 1)?;
                Err(EvalAltResult::LoopBreak(true, value, self.position).into())
            }
            Task::Search { container, item } => return search(container, item, meter, context),
            Task::Capture { name, is_busy } => {
                return variables.capture(
                    name,
                    self.position,
                    *is_busy,
                    context.scope_mut(),
                    meter,
                );
            }
            Task::Define(name) => variables.define(name, context.scope()),
            Task::LendThis(closure) => variables.lend(closure, context.this_ptr(), meter),
            Task::Body(_) => Ok(()),
        };
        counted.map(|()| Dynamic::UNIT)
    }

    /// Counts the use of the value of a path, which Rhai does not copy.
    fn count(
        &self,
        path: &Path,
        context: &EvalContext<'_, '_, '_, '_, '_, '_>,
        count: impl FnOnce(&Dynamic) -> RhaiResult<()>,
    ) -> RhaiResult<()> {
        if self.is_guarded && path.root(context).is_some_and(Dynamic::is_read_only) {
            return Err(
                EvalAltResult::ErrorAssignmentToConstant(String::new(), self.position).into(),
            );
        }
        let counted = path.follow(context, |found| match found {
            Found::Value(value) | Found::Container(value) => count(value),
            Found::ListProperty => Ok(()),
        });
        counted.unwrap_or(Ok(()))
    }

    /// Counts a copy of the value of a path. Returns the answer, or `()` if there is none.
    fn copy(
        &self,
        path: &Path,
        shared: &Shared,
        context: &mut EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> RhaiResult<Dynamic> {
        let answer = path.follow(context, |found| {
            let Found::Value(value) = found else {
                return None;
            };
            self.observe(Some(value), shared);
            Some(self.answer_with(value, &shared.meter))
        });
        let Some(answer) = answer.flatten().transpose()? else {
            self.observe(None, shared);
            return count_parts(path, &shared.meter, context).map(|()| Dynamic::UNIT);
        };
        if !answer.is_unit() {
            context.global_runtime_state_mut().num_operations += path.steps();
        }
        Ok(answer)
    }

    /// Counts a copy of a value, if there will be one. Returns the answer, or `()` if there is none.
    fn answer_with(&self, value: &Dynamic, meter: &Meter) -> RhaiResult<Dynamic> {
        if self.answer == Some(Answer::Presence) && !value.is_unit() {
            return Ok(Dynamic::TRUE);
        }
        if !value.is_int() {
            meter.copy(value, 1)?;
        }
        Ok(match self.answer {
            Some(Answer::Value) => value.clone(),
            Some(Answer::Scalar) if value.is_int() || value.is_string() => value.clone(),
            _ => Dynamic::UNIT,
        })
    }

    /// Warns if the value of its expression is an operand and `()`, and notes it if it is the key of a row. `None` is an unknown value.
    #[inline]
    fn observe(&self, value: Option<&Dynamic>, shared: &Shared) {
        if let Some(operand) = &self.operand
            && value.is_some_and(Dynamic::is_unit)
        {
            operand.warn(shared);
        }
        if self.books_write == Some(BooksWrite::RowOfKey) {
            let key = value.and_then(Dynamic::read_lock::<ImmutableString>);
            shared.meter.note_books_write(key.map(|key| key.clone()));
        }
    }
}

/// Counts the most that Rhai can copy for a path that a probe cannot follow: the value on the way, and the indices.
fn count_parts(
    path: &Path,
    meter: &Meter,
    context: &EvalContext<'_, '_, '_, '_, '_, '_>,
) -> RhaiResult<()> {
    let counted = path.follow(context, |found| match found {
        Found::Value(value) | Found::Container(value) => meter.copy(value, 1),
        Found::ListProperty => Ok(()),
    });
    counted.transpose()?;
    path.indices()
        .try_for_each(|index| count_parts(index, meter, context))
}

/// Returns whether a list has a text or a number, or a map has a key; `()` for values of other types, which Rhai searches.
fn search(
    container: &Path,
    item: &Path,
    meter: &Meter,
    context: &mut EvalContext<'_, '_, '_, '_, '_, '_>,
) -> RhaiResult<Dynamic> {
    let Some(item) = item.scalar(context) else {
        return Ok(Dynamic::UNIT);
    };
    let is_there = container.follow(context, |found| -> RhaiResult<Option<bool>> {
        let Found::Value(container) = found else {
            return Ok(None);
        };
        let text = item.read_lock::<ImmutableString>();
        if let (Some(map), Some(key)) = (container.read_lock::<Map>(), &text) {
            return meter
                .work(key.len() as u64)
                .map(|()| Some(map.contains_key(key.as_str())));
        }
        let Some(list) = container.read_lock::<Array>() else {
            return Ok(None);
        };
        meter.search(&list, text.as_ref().map_or(0, |text| text.len()))?;
        Ok(Some(match text {
            Some(text) => has_text(&list, &text),
            None => list
                .iter()
                .any(|other| other.is_int() && other.as_int() == item.as_int()),
        }))
    });
    let Some(is_there) = is_there.transpose()?.flatten() else {
        return Ok(Dynamic::UNIT);
    };
    context.global_runtime_state_mut().num_operations += SEARCH_STEPS;
    Ok(is_there.into())
}

impl Operand {
    #[cold]
    fn warn(&self, shared: &Shared) {
        let warning = self.warning.get_or_init(|| {
            let tokens = Tokens::of(&shared.source);
            let misspelt_origin = self
                .origin
                .as_ref()
                .filter(|origin| origin.missing.meant(&tokens).is_some());
            let Named { missing, position } = misspelt_origin.unwrap_or(&self.named);
            Mistake::new(place(*position), &missing.sentence(&self.operator, &tokens))
        });
        let mut warnings = shared.meter.warnings.borrow_mut();
        if warnings.iter().all(|known| known.place != warning.place) {
            warnings.push(warning.clone());
        }
    }
}

impl Body {
    /// Runs the function. Its result is an error, as that of `return` is.
    fn run(
        &self,
        shared: &Shared,
        context: &mut EvalContext<'_, '_, '_, '_, '_, '_>,
    ) -> Box<EvalAltResult> {
        let meter = &*shared.meter;
        // All other arguments were counted where the function is called.
        for name in self.parameters.iter().filter(|_| self.is_curried) {
            if let Some(Err(error)) = context
                .scope()
                .get(name)
                .map(|argument| meter.copy(argument, 1))
            {
                return error;
            }
        }
        if self.closure.is_some() {
            shared
                .variables
                .enter(&self.parameters, context.scope_mut());
        }
        let code = &(&self.code).into();
        let run = || match &self.closure {
            Some(name) => shared.variables.run(name, code, context),
            None => context.eval_expression_tree(code),
        };
        let error = match meter.nested(self.depth, run) {
            Ok(value) => return EvalAltResult::Return(value, Position::NONE).into(),
            Err(error) => error,
        };
        let position = error.position().or_else(meter.position.get());
        if error.is_system_exception() && meter.stopped_at.get().is_none() {
            meter.stopped_at.set(Some(position));
        } else if matches!(*error, EvalAltResult::Return(..)) {
            meter.position.set(position);
        }
        error
    }
}
