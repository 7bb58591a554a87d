//! Compiled scripts: the functions that they define, their limits, and their mistakes in plain words.

use std::borrow::Cow;
use std::cell::{Cell, OnceCell, RefCell};
use std::collections::BTreeSet;
use std::fmt;
use std::rc::Rc;

use rhai::{
    AST, Caches, Dynamic, Engine, EvalAltResult, EvalContext, ImmutableString, OptimizationLevel,
    Position, Scope,
};

use super::books::BooksChange;
use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::message::{NodeId, Place};
use crate::protocol::context::Draws;
use crate::protocol::{Dissemination, DrawKey, Question};
use functions::engine;
use meter::{Meter, Usage};
use mistakes::{explain_parse_error, explain_runtime_error, outside_functions};
use probes::{EntryPoint, PROBE, Probed, Shared};
use trace::KeptField;
use variables::Variables;

pub(super) use question::{AnswerCall, ON_REQUEST};
pub(crate) use tokens::{Token, Tokens};
pub(crate) use trace::{Condition, Trace};

mod bounded;
mod functions;
mod habits;
mod meter;
mod mistakes;
mod probes;
mod question;
mod tokens;
mod trace;
mod twin;
mod variables;
mod warnings;

type RhaiResult<T> = Result<T, Box<EvalAltResult>>;

/// The functions that the simulator calls, with their parameters.
pub const HOOKS: [(&str, &[&str]); 6] = [
    ("on_start", &["book"]),
    ("on_message", &["m", "from"]),
    ("on_timer", &[]),
    ("on_news", &[]),
    ("on_wake", &["what"]),
    ("on_peer", &["peer", "is_peer"]),
];
/// The function that says whether a node's state is right.
const INVARIANT: &str = "invariant";
/// The constant with which a script claims the rules of flooding.
const FLOODS: &str = "FLOODS";
/// The beginning of the names of closures.
const CLOSURE: &str = "anon$";
/// The most steps of one call.
pub const STEPS_MAX: u64 = 50_000;
/// The work of a step; see [`meter`].
pub(super) const STEP_WORK: u64 = 25;
/// The work of starting a call, and that of a call that Rhai stops at a limit, beyond what the meter has seen.
const CALL_WORK: u64 = 2_000;
const STOPPED_WORK: u64 = 5_000_000;
/// The number of explained errors that are kept.
const EXPLAINED_MAX: usize = 64;
/// The work of a call that ends with another error.
const FAILED_WORK: u64 = 100_000;
/// The most bytes of a script, not counting comments and spaces.
pub const BYTES_MAX: usize = 16_000;
/// The most bytes of a script with its comments and spaces.
const SOURCE_BYTES_MAX: usize = 64_000;
/// How deep functions may call each other.
const DEPTH_MAX: usize = 32;
/// How deep expressions may be nested.
const NESTED_MAX: usize = 64;
/// The most items in one list, and the most bytes in one text.
const ITEMS_MAX: usize = 50_000;
const TEXT_MAX: usize = 100_000;
/// The number of texts that are kept to be shared.
const TEXTS: usize = 2_048;
/// The most messages, texts and timers of one call.
const SENT_MAX: usize = 1_000;

/// A mistake in a script: what is wrong, in one sentence without a full stop, and where.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// The place in the script.
    pub place: Place,
    /// The sentence.
    pub sentence: String,
}

impl Mistake {
    /// Returns it with its place, for a script that may be a part of a file with lines of its own.
    pub(crate) fn in_script(&self) -> String {
        let Place { line, column } = self.place;
        format!(
            "{} (line {line}, column {column} of the script)",
            self.sentence
        )
    }
}

impl std::error::Error for Mistake {}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Place { line, column } = self.place;
        write!(f, "{} (line {line}, column {column})", self.sentence)
    }
}

/// Something that a script has sent.
#[derive(Clone, Debug)]
pub struct Outgoing {
    /// The receiver's port, as the script wrote it.
    pub to: Dynamic,
    /// The message.
    pub message: Dynamic,
    /// The place of the call.
    pub place: Place,
}

/// A timer that a script has set.
#[derive(Clone, Debug)]
pub(super) struct TimerRequest {
    pub(super) after: Span,
    pub(super) value: Dynamic,
    /// The place of the call.
    pub(super) place: Place,
}

/// What the identities of a node's messages are made of.
#[derive(Clone, Copy, Debug)]
pub(super) struct IdSource {
    pub(super) seed: Seed,
    pub(super) node: NodeId,
    /// The number of the next identity.
    pub(super) next: u64,
}

/// What one call of a script can use, and what it has asked for.
#[derive(Clone, Debug, Default)]
pub struct Turn {
    /// The random draws of the node; `None` outside a room.
    pub(super) draws: Option<Draws>,
    /// The key of the first choice of peers, and that of every other draw.
    pub(super) peers_key: Option<DrawKey>,
    pub(super) next_key: Option<DrawKey>,
    /// The nodes that can be chosen.
    pub(super) pool: Rc<[NodeId]>,
    pub(super) ids: Option<IdSource>,
    /// The simulated time.
    pub(super) now: SimTime,
    /// Whether the call has read it.
    pub(super) has_read_clock: bool,
    /// The messages, in order.
    pub sent: Vec<Outgoing>,
    /// The texts that it printed.
    pub printed: Vec<String>,
    pub(super) timers: Vec<TimerRequest>,
    /// The operands that were `()`, one for each place.
    pub(crate) warnings: Vec<Mistake>,
    /// Its writes to `this.books`.
    pub(super) books_change: Option<BooksChange>,
    /// The most bytes by which it can have made `this` grow.
    pub(super) growth: u64,
    /// The first expectation of an exercise that was not met.
    pub unmet: Option<Unmet>,
    /// The numbers of the lines that ran and the conditions that were met, if the call is [traced](trace).
    pub(super) lines: BTreeSet<usize>,
    pub(super) conditions: Vec<Condition>,
    /// The condition that gets the opposite result.
    pub(super) reversed: Option<Condition>,
    /// The work that it took; see [`meter`].
    pub(super) work: u64,
}

/// An expectation of an exercise that was not met.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unmet {
    /// The result, and the expected one.
    pub values: [String; 2],
    /// A hint.
    pub hint: String,
}

/// A compiled script.
pub struct Program {
    name: String,
    source: Rc<str>,
    engine: Engine,
    code: AST,
    entry_points: Vec<EntryPoint>,
    /// The functions that Rhai has looked up. It would forget them after each call.
    caches: RefCell<Caches>,
    /// Those of the [`HOOKS`] that it defines, and of the functions for its question.
    hooks: Vec<&'static str>,
    has_invariant: bool,
    question: Option<Question>,
    /// The warnings that its text shows.
    warnings: Vec<Mistake>,
    /// The places of its functions.
    places: Vec<(String, Place)>,
    variables: Rc<Variables>,
    /// The latest errors and their mistakes. A script makes the same one at every node, and finding the sentence takes long.
    explained: RefCell<Vec<(Failure, Mistake)>>,
    /// The number of its [built-in twin](twin).
    twin: Option<u8>,
    /// The current call. The engine's functions share it.
    turn: Rc<RefCell<Turn>>,
    /// Texts of recent messages, which nodes share: each remembers hundreds of IDs, and searches them for every message.
    texts: RefCell<Vec<ImmutableString>>,
    /// The number of steps that were not [taken](Program::take_steps) yet.
    steps: Cell<u64>,
    meter: Rc<Meter>,
    /// The calls since the beginning of [`watched`](Program::watched).
    calls: RefCell<Option<Vec<Call>>>,
    /// The copy that reports what happens in a call, once it is needed, and the condition that calls reverse in it.
    traced: OnceCell<Option<Box<Self>>>,
    reversed: Cell<Option<Condition>>,
    /// The field of `this` that calls leave as it was.
    kept_field: RefCell<Option<rhai::Identifier>>,
}

/// An error of Rhai as text, the place at which its call has ended, and the call's warnings.
type Failure = (String, Place, Vec<Mistake>);

/// A call of a script, with everything that decides its course.
#[derive(Clone, Debug)]
pub struct Call {
    /// The function.
    pub function: String,
    given: Vec<Dynamic>,
    state: Dynamic,
    turn: Turn,
}

impl Call {
    /// Returns the node; `None` outside a room.
    #[must_use]
    pub fn node(&self) -> Option<NodeId> {
        self.turn.ids.map(|ids| ids.node)
    }
}

impl fmt::Debug for Program {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Program({})", self.name)
    }
}

impl Program {
    /// Compiles a script.
    ///
    /// # Errors
    /// Returns the first mistake.
    pub fn compile(name: &str, source: &str) -> Result<Self, Mistake> {
        let source = &*Self::source_of(source);
        if source.len() > SOURCE_BYTES_MAX
            || source.len() > BYTES_MAX && Tokens::of(source).bytes() > BYTES_MAX
        {
            let (code, all) = (BYTES_MAX / 1_000, SOURCE_BYTES_MAX / 1_000);
            let sentence =
                format!("a script has at most {code} kB, and {all} kB with comments and spaces");
            return Err(Mistake::new(Place { line: 1, column: 1 }, &sentence));
        }
        if let Some(at) = source.find(PROBE) {
            let sentence = format!("the word {PROBE} belongs to the language; choose another name");
            return Err(Mistake::new(Place::of(source, at), &sentence));
        }
        Self::build(name, source)
    }

    /// Returns the [source](Self::source) that a text compiles as: without the odd spaces that come with code from a web page or a PDF.
    pub(crate) fn source_of(text: &str) -> Cow<'_, str> {
        if text.is_ascii() || text.len() > 2 * SOURCE_BYTES_MAX {
            Cow::Borrowed(text)
        } else {
            Cow::Owned(tokens::with_plain_spaces(text))
        }
    }

    /// Compiles a script of any length.
    fn build(name: &str, source: &str) -> Result<Self, Mistake> {
        let tokens = Tokens::of(source);
        let turn = Rc::new(RefCell::new(Turn::default()));
        let (meter, variables) = (Rc::new(Meter::default()), Rc::default());
        let mut engine = engine(&turn, &meter, &variables);
        let functions = meter.built_in.get_or_init(|| functions::names(&engine));
        // The optimizer copies constants into each other, without any limit.
        if source
            .split(|c: char| !c.is_alphanumeric())
            .any(|word| word == "const")
        {
            engine.set_optimization_level(OptimizationLevel::None);
        }
        let mut constants = Scope::new();
        for name in tokens.declared("const") {
            constants.push_constant(name.text, ());
        }
        let code = engine.compile_with_scope(&constants, source);
        let code = code.map_err(|error| explain_parse_error(&error, &tokens))?;
        let places = tokens.declared("fn").map(|name| {
            let keyword = tokens.all[tokens.at(name.place) - 1];
            (name.text.to_owned(), keyword.place)
        });
        let places: Vec<(String, Place)> = places.collect();
        let signatures: Vec<Signature> = code.iter_functions().map(Signature::of).collect();
        let mut hooks = defined_hooks(&HOOKS, &signatures, &places)?;
        let has_invariant = signatures.iter().any(|function| function.is(INVARIANT, 0));
        let text: Rc<str> = source.into();
        let shared = Shared {
            meter: Rc::clone(&meter),
            variables: Rc::clone(&variables),
            source: Rc::clone(&text),
        };
        let Probed { code, entry_points } = probes::install(&code, &tokens, &mut engine, shared)?;
        let run = engine.run_ast_with_scope(&mut Scope::new(), &code);
        let Usage {
            work,
            exceeded,
            end,
            mut warnings,
            ..
        } = meter.finish();
        variables.finish();
        exceeded.map_or(Ok(()), Err)?;
        if let Err(error) = run {
            let at = place(error.position().or_else(end));
            return Err(explain_runtime_error(
                &error, at, &tokens, functions, &warnings,
            ));
        }
        if let Some(name) = tokens.declared("let").next() {
            return Err(outside_functions(name.text, name.place));
        }
        warnings.extend(warnings::of_text(&tokens));
        turn.take();
        let twin = twin::find(name, &variables, &tokens, &mut warnings);
        let question = question::find(&variables, &tokens, &signatures, &mut warnings)?;
        if let Some(question) = question {
            hooks.extend(defined_hooks(
                question::hooks(question),
                &signatures,
                &places,
            )?);
        }
        Ok(Self {
            name: name.to_owned(),
            source: text,
            engine,
            code,
            entry_points,
            caches: RefCell::new(Caches::new()),
            hooks,
            has_invariant,
            question,
            warnings,
            places,
            variables,
            explained: RefCell::default(),
            twin,
            turn,
            texts: RefCell::new(vec![ImmutableString::new(); TEXTS]),
            steps: Cell::new(work / STEP_WORK),
            meter,
            calls: RefCell::default(),
            traced: OnceCell::new(),
            reversed: Cell::new(None),
            kept_field: RefCell::default(),
        })
    }

    /// Returns its name.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns its text.
    #[must_use]
    pub fn source(&self) -> &Rc<str> {
        &self.source
    }

    /// Returns the number of the built-in protocol whose random draws it shares.
    pub(super) fn built_in_twin(&self) -> Option<u8> {
        self.twin
    }

    /// Returns whether its nodes add the origins of rumors to their peers. Of the built-in protocols only flooding does.
    pub(super) fn learns_peers(&self) -> bool {
        self.twin.is_none() || self.has_flooding_twin()
    }

    fn has_flooding_twin(&self) -> bool {
        self.twin
            .is_some_and(|number| Dissemination::ALL[usize::from(number)].floods)
    }

    /// Returns whether it defines one of the [`HOOKS`].
    #[must_use]
    pub fn has(&self, hook: &str) -> bool {
        self.hooks.contains(&hook)
    }

    /// Calls a function with `state` as `this`. Returns what it asked for, up to its mistake if it made one.
    pub fn call(
        &self,
        function: &str,
        given: Vec<Dynamic>,
        state: &mut Dynamic,
        turn: Turn,
    ) -> (Turn, Result<(), Mistake>) {
        if let Some(calls) = &mut *self.calls.borrow_mut() {
            calls.push(Call {
                function: function.to_owned(),
                given: given.clone(),
                state: state.clone(),
                turn: turn.clone(),
            });
        }
        if let reversed @ Some(_) = self.reversed.get()
            && let Some(traced) = self.traced()
        {
            return traced.call(function, given, state, Turn { reversed, ..turn });
        }
        let kept = self
            .kept_field
            .borrow()
            .clone()
            .map(|name| KeptField::of(name, state));
        let (turn, done) = self.run(function, given, state, turn);
        if let Some(kept) = kept {
            kept.restore(state);
        }
        self.steps.set(self.steps.get() + turn.work / STEP_WORK);
        (turn, done.map(drop))
    }

    /// Calls a function. Returns what it asked for, and its result with the place at which it ended.
    fn run(
        &self,
        function: &str,
        given: Vec<Dynamic>,
        state: &mut Dynamic,
        turn: Turn,
    ) -> (Turn, Result<(Dynamic, Place), Mistake>) {
        self.turn.replace(turn);
        let done = self.evaluate(function, given, state);
        let Usage {
            work,
            growth,
            exceeded,
            end,
            books_change,
            warnings,
        } = self.meter.finish();
        let kept = self.variables.remove_closures(state, "this");
        self.variables.finish();
        let mut turn = self.turn.take();
        (turn.warnings, turn.books_change, turn.growth) = (warnings, books_change, growth);
        let failure = match &done {
            Err(error) if error.unwrap_inner().is_system_exception() => STOPPED_WORK,
            Err(_) => FAILED_WORK,
            Ok(_) => 0,
        };
        turn.work = CALL_WORK + work + failure;
        let end = if end.is_none() {
            self.place_of(function)
        } else {
            place(end)
        };
        let done = match (exceeded, done) {
            (Some(mistake), _) => Err(mistake),
            (None, Err(error)) => Err(self.explain(&error, end, &turn.warnings)),
            (None, Ok(result)) => kept.map_or(Ok((result, end)), Err),
        };
        if let Err(mistake) = &done {
            turn.warnings.retain(|warning| warning != mistake);
        }
        (turn, done)
    }

    /// Runs a function as `Engine::call_fn` does, but with the caches of earlier calls.
    fn evaluate(
        &self,
        function: &str,
        arguments: Vec<Dynamic>,
        state: &mut Dynamic,
    ) -> RhaiResult<Dynamic> {
        /// The steps that Rhai takes to enter a function, and that its probe takes back.
        const ENTRY_STEPS: u64 = 2;
        let is_called = |entry: &&EntryPoint| {
            entry.name == function && entry.parameters.len() == arguments.len()
        };
        let unknown = || EvalAltResult::ErrorFunctionNotFound(function.to_owned(), Position::NONE);
        let entry = self
            .entry_points
            .iter()
            .find(is_called)
            .ok_or_else(unknown)?;
        let mut scope = Scope::new();
        for (name, value) in entry.parameters.iter().zip(arguments) {
            scope.push(name.clone(), value);
        }
        let mut global = self.engine.new_global_runtime_state();
        global.lib.push(Rc::clone(self.code.shared_lib()));
        (global.level, global.num_operations) = (1, ENTRY_STEPS);
        let caches = &mut *self.caches.borrow_mut();
        let mut context =
            EvalContext::new(&self.engine, &mut global, caches, &mut scope, Some(state));
        context
            .eval_expression_tree(&(&entry.probe).into())
            .or_else(|error| match *error {
                EvalAltResult::Return(value, _) | EvalAltResult::Exit(value, _) => Ok(value),
                _ => Err(error),
            })
    }

    /// Returns the mistake for the error of a call that has ended at a place.
    fn explain(&self, error: &EvalAltResult, end: Place, warnings: &[Mistake]) -> Mistake {
        let mut explained = self.explained.borrow_mut();
        let key = (error.to_string(), end, warnings.to_vec());
        if let Some((_, mistake)) = explained.iter().find(|(failure, _)| *failure == key) {
            return mistake.clone();
        }
        let functions = self.meter.built_in.get_or_init(Rc::default);
        let mistake =
            explain_runtime_error(error, end, &Tokens::of(&self.source), functions, warnings);
        if explained.len() == EXPLAINED_MAX {
            explained.remove(0);
        }
        explained.push((key, mistake.clone()));
        mistake
    }

    /// Returns the warnings that its text shows, without a run.
    pub(crate) fn warnings(&self) -> &[Mistake] {
        &self.warnings
    }

    /// Returns whether it defines `fn invariant()`.
    pub(crate) fn has_invariant(&self) -> bool {
        self.has_invariant
    }

    /// Calls `fn invariant()` on a copy of a state. Returns the call, and why the invariant does not hold.
    pub(super) fn check_invariant(&self, state: Dynamic, turn: Turn) -> (Turn, Option<Mistake>) {
        let (turn, done) = self.run(INVARIANT, Vec::new(), &mut state.into_read_only(), turn);
        let broken = match done {
            Ok((result, _)) if result.is_unit() || result.as_bool() == Ok(true) => None,
            Ok((result, place)) => Some(match result.into_immutable_string() {
                Ok(text) if !text.trim().is_empty() => Mistake::new(place, &text),
                Ok(_) | Err("bool") => Mistake::new(place, "the invariant is false"),
                Err(_) => Mistake::new(place, "an invariant returns true, false or a text"),
            }),
            Err(Mistake { place, sentence }) => Some(Mistake::new(
                place,
                &format!("the invariant has a mistake: {sentence}"),
            )),
        };
        (turn, broken)
    }

    /// Returns the warning that its `fn invariant()` is taken for a helper, if the script calls that function itself.
    pub(super) fn invariant_as_helper(&self) -> Option<Mistake> {
        let tokens = Tokens::of(&self.source);
        let is_called = tokens
            .find(&[INVARIANT, "(", ")"])
            .any(|at| tokens.before(at) != "fn");
        let sentence = "the function invariant is not checked as a rule, because the script calls it and it fails from the start; \
            if it is a helper, give it another name";
        is_called.then(|| Mistake::new(self.place_of(INVARIANT), sentence))
    }

    /// Returns the place that seems to add to a field of `this`, or else the first that names it.
    pub(super) fn place_that_grows(&self, field: &str) -> Place {
        let (tokens, path) = (Tokens::of(&self.source), ["this", ".", field]);
        let adds = |at: &usize| match tokens.text(at + path.len()) {
            "." => matches!(
                tokens.text(at + path.len() + 1),
                "push" | "append" | "insert" | "set"
            ),
            "[" => tokens
                .after(at + path.len())
                .is_some_and(|next| tokens.text(next) == "="),
            sign => sign == "+=",
        };
        let at = tokens
            .find(&path)
            .find(adds)
            .or_else(|| tokens.find(&path).next());
        at.map_or(Place { line: 1, column: 1 }, |at| tokens.all[at].place)
    }

    /// Returns whether it promises that the TTL falls by one and that no message is passed on twice: with `const FLOODS = true;`, or
    /// by a [twin] that floods.
    pub(crate) fn claims_flooding(&self) -> bool {
        let claim = self.variables.constant(FLOODS);
        let claim = claim.and_then(|claim| claim.as_bool().ok());
        claim.unwrap_or_else(|| self.has_flooding_twin())
    }

    /// Returns the place at which a function begins.
    pub(super) fn place_of(&self, function: &str) -> Place {
        place_of(&self.places, function)
    }

    /// Returns about how many bytes a value occupies, the same on every machine.
    ///
    /// # Errors
    /// A sentence if it is nested too deep.
    pub(super) fn bytes_of(&self, value: &Dynamic) -> Result<u64, String> {
        self.meter.bytes_of(value)
    }

    /// Returns a text as a value that shares its memory with recent equal ones.
    pub(super) fn shared(&self, text: &str) -> Dynamic {
        let sum = |sum: usize, byte: u8| sum.wrapping_mul(31) + usize::from(byte);
        let place = text.bytes().take(12).fold(0, sum) % TEXTS;
        let kept = &mut self.texts.borrow_mut()[place];
        if kept.as_str() != text {
            *kept = text.into();
        }
        kept.clone().into()
    }

    /// Returns the work since the last call of this function, in steps. Going through a long list or text counts as many.
    pub fn take_steps(&self) -> u64 {
        self.steps.take()
    }

    /// Returns the calls that happen during an action.
    pub fn watched(&self, act: impl FnOnce()) -> Vec<Call> {
        self.calls.replace(Some(Vec::new()));
        act();
        self.calls.take().unwrap_or_default()
    }
}

/// A function that the simulator calls, and its parameters.
type Hook = (&'static str, &'static [&'static str]);

/// A function that a script defines.
struct Signature {
    name: String,
    parameters: usize,
}

impl Signature {
    fn of(function: rhai::ScriptFnMetadata<'_>) -> Self {
        Self {
            name: function.name.to_owned(),
            parameters: function.params.len(),
        }
    }

    fn is(&self, name: &str, parameters: usize) -> bool {
        self.name == name && self.parameters == parameters
    }
}

/// Returns the names of those hooks that a script defines, or the mistake of one with other parameters.
fn defined_hooks(
    hooks: &[Hook],
    signatures: &[Signature],
    places: &[(String, Place)],
) -> Result<Vec<&'static str>, Mistake> {
    let mut defined = Vec::new();
    for &(name, parameters) in hooks {
        for function in signatures.iter().filter(|function| function.name == name) {
            if function.parameters != parameters.len() {
                let sentence = format!("write it as fn {name}({})", parameters.join(", "));
                return Err(Mistake {
                    place: place_of(places, name),
                    sentence,
                });
            }
            defined.push(name);
        }
    }
    Ok(defined)
}

/// Returns the place at which a function begins.
fn place_of(places: &[(String, Place)], function: &str) -> Place {
    let found = places.iter().find(|(name, _)| name == function);
    found.map_or(Place { line: 1, column: 1 }, |(_, place)| *place)
}

/// Returns the place of a call in a script.
fn place(position: Position) -> Place {
    Place {
        line: position.line().unwrap_or(1),
        column: position.position().unwrap_or(1),
    }
}

#[cfg(test)]
mod tests;
