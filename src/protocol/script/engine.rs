//! The sandbox: compiled scripts, the functions that they define, and their limits. Every recording depends on it.

use std::borrow::Cow;
use std::cell::{Cell, OnceCell, RefCell};
use std::collections::BTreeSet;
use std::fmt;
use std::rc::Rc;

use rhai::{
    AST, Caches, Dynamic, Engine, EvalAltResult, EvalContext, ImmutableString, OptimizationLevel,
    Position, Scope,
};

use super::books::PendingBookWrites;
use super::language::{HOOKS, SOURCE_BYTES_MAX};
use super::mistake::{Diagnostic, SCRIPT_START, to_place};
use super::tokens::{Tokens, normalize_invisible_chars};
use super::tutor::{self, explain_parse_error, explain_runtime_error, top_level_variable_mistake};
use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::message::{NodeId, Place};
use crate::protocol::context::Draws;
use crate::protocol::{Dissemination, DrawKey};
use functions::new_engine;
use meter::{Meter, MeterReading};
use probes::events::{Purpose, Recorder};
use probes::reach::Reach;
use probes::{EntryPoint, PROBE_PREFIX, ProbeEnvironment, ProbedScript};
use trace::{SavedField, TracedCopy};
use variables::ConstantsAndCaptures;

pub(super) use functions::invalid_receiver_mistake;
pub(crate) use judge::comparisons::{Fact, STATUS_WORDS, Unordered};
pub(crate) use judge::{JudgeProgram, Objection, Ruling};
pub(crate) use meter::ClosedMap;
pub(crate) use probes::events::{Binding, ConditionResult, Construct, TraceEvent};
pub(crate) use probes::reach::StatementStart;
pub(super) use question::AnswerCall;
pub(crate) use trace::{CallTrace, Write};

mod bounded;
mod functions;
mod judge;
mod meter;
mod probes;
mod question;
mod reference_protocol;
mod trace;
mod variables;

type RhaiResult<T> = Result<T, Box<EvalAltResult>>;

/// The function that says whether a node's state is right.
const INVARIANT_FUNCTION: &str = "invariant";
/// The constant with which a script claims the rules of flooding.
const FLOODS_CONSTANT: &str = "FLOODS";
/// The work of a step; see [`meter`].
pub(super) const STEP_WORK: u64 = 25;
/// The work of starting a call.
const CALL_WORK: u64 = 2_000;
/// The extra work of a call that Rhai stops at one of its limits.
const LIMIT_ERROR_WORK: u64 = 5_000_000;
/// The extra work of a call that ends with any other error.
const OTHER_ERROR_WORK: u64 = 100_000;
/// The number of explained errors that are cached.
const CACHED_EXPLANATIONS_MAX: usize = 64;
/// The most bytes of a script, not counting comments and spaces.
pub(crate) const CODE_BYTES_MAX: usize = 16_000;
/// How deep expressions may be nested.
const NESTING_MAX: usize = 64;
/// The most items in one list.
const LIST_ITEMS_MAX: usize = 50_000;
/// The most bytes in one text.
const TEXT_BYTES_MAX: usize = 100_000;
/// The number of slots for [interned](Program::intern) texts.
const INTERNED_TEXTS_MAX: usize = 2_048;
/// The most messages of one call. Its printed lines and its timers have the same limit.
const OUTPUTS_MAX: usize = 1_000;

/// A message that a script has sent, before it is checked.
#[derive(Clone, Debug)]
pub(crate) struct UncheckedMessage {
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
    pub(super) delay: Span,
    pub(super) value: Dynamic,
    /// The place of the call.
    pub(super) place: Place,
}

/// The inputs from which the IDs of a node's messages are derived.
#[derive(Clone, Copy, Debug)]
pub(super) struct IdSource {
    pub(super) seed: Seed,
    pub(super) node: NodeId,
    /// The number of the next ID.
    pub(super) next_number: u64,
}

/// The environment of one call of a script (random draws, peers, time), and the effects that the call has requested.
#[derive(Clone, Debug, Default)]
pub(crate) struct CallState {
    /// The random draws of the node; `None` outside a room.
    pub(super) draws: Option<Draws>,
    /// The key of the first random choice of peers.
    pub(super) peers_draw_key: Option<DrawKey>,
    /// The key of the next other draw.
    pub(super) next_draw_key: Option<DrawKey>,
    /// The nodes that `random_peers` chooses from.
    pub(super) peer_candidates: Rc<[NodeId]>,
    pub(super) id_source: Option<IdSource>,
    /// The simulated time.
    pub(super) now: SimTime,
    /// Whether the call has read the time.
    pub(super) has_read_clock: bool,
    /// The messages, in order.
    pub sent: Vec<UncheckedMessage>,
    /// The texts that it printed.
    pub printed: Vec<String>,
    /// The timers that it set.
    pub(super) timers: Vec<TimerRequest>,
    /// The warnings, one for each place.
    pub(crate) warnings: Vec<Diagnostic>,
    /// Its writes to `this.books`.
    pub(super) pending_book_writes: Option<PendingBookWrites>,
    /// The most bytes by which it can have made `this` grow.
    pub(super) growth_bytes: u64,
    /// The first expectation of an exercise that was not met.
    pub unmet: Option<UnmetExpectation>,
    /// The work that it took; see [`meter`].
    pub(super) work: u64,
}

/// An expectation of an exercise that was not met.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct UnmetExpectation {
    /// The actual value and the expected one, in this order.
    pub values: [String; 2],
    /// A hint.
    pub hint: String,
}

/// A compiled script.
pub(crate) struct Program {
    name: String,
    source: Rc<str>,
    engine: Engine,
    ast: AST,
    entry_points: Vec<EntryPoint>,
    /// The functions that Rhai has looked up. It would forget them after each call.
    caches: RefCell<Caches>,
    /// The hooks that it defines: some of [`HOOKS`], and those for its question.
    hooks: Vec<&'static str>,
    has_invariant: bool,
    question: question::Declaration,
    /// The warnings that are found without running it.
    warnings: Vec<Diagnostic>,
    /// The places of its functions.
    function_places: Vec<(String, Place)>,
    variables: Rc<ConstantsAndCaptures>,
    /// The latest errors and their explanations. A script makes the same error at every node, and explaining one takes long.
    explanation_cache: RefCell<Vec<(ExplanationKey, Diagnostic)>>,
    /// The index of its [reference protocol](reference_protocol) in [`Dissemination::ALL`].
    reference_protocol_index: Option<u8>,
    /// The current call. The engine's functions share it.
    call_state: Rc<RefCell<CallState>>,
    /// The interned texts of recent messages. Each node remembers hundreds of IDs, and searches them for every message.
    interned_texts: RefCell<Vec<ImmutableString>>,
    /// The number of steps that were not [taken](Program::take_steps) yet.
    unreported_steps: Cell<u64>,
    meter: Rc<Meter>,
    /// The calls that [`record_calls`](Program::record_calls) has recorded; `None` outside it.
    recorded_calls: RefCell<Option<Vec<Call>>>,
    /// The copy that reports what happens in a call. It is built on demand, and is `None` if that fails.
    traced_copy: OnceCell<Option<Box<TracedCopy>>>,
    /// The condition that gets the opposite result in every call, while the explainer of bugs tries what would happen then.
    reversed_condition: Cell<Option<ConditionResult>>,
    /// The field of `this` that calls leave as it was, for the same purpose.
    kept_field: RefCell<Option<rhai::Identifier>>,
    /// The statements that have run, if it was compiled to note them.
    reach: Option<Rc<Reach>>,
}

/// Everything that the explanation of a failed call depends on.
#[derive(PartialEq, Eq)]
struct ExplanationKey {
    /// Rhai's message.
    error: String,
    /// The place at which the call has ended.
    end: Place,
    warnings: Vec<Diagnostic>,
}

/// The result of a function, and the place at which it returned.
struct ReturnValue {
    value: Dynamic,
    place: Place,
}

/// A recorded call of a script, with everything that is needed to repeat it.
#[derive(Clone, Debug)]
pub(crate) struct Call {
    /// The name of the function.
    pub function: String,
    arguments: Vec<Dynamic>,
    state: Dynamic,
    call_state: CallState,
}

impl Call {
    /// Returns the node; `None` outside a room.
    pub(crate) fn node(&self) -> Option<NodeId> {
        self.call_state.id_source.map(|id_source| id_source.node)
    }
}

impl fmt::Debug for Program {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Program({})", self.name)
    }
}

impl Program {
    /// Compiles a script, or returns its first mistake.
    pub(crate) fn compile(name: &str, source: &str) -> Result<Self, Diagnostic> {
        Self::compile_for_run(name, source, false)
    }

    /// The same for a run that may want to know the [statements that never ran](Self::unreached_statements).
    pub(crate) fn compile_for_run(
        name: &str,
        source: &str,
        notes_reach: bool,
    ) -> Result<Self, Diagnostic> {
        let source = &*Self::checked_source(source)?;
        Self::compile_without_prechecks(name, source, None, notes_reach.then(Rc::default), &[])
    }

    /// Returns the [normalized source](Self::normalized_source), unless it is too long or uses a reserved name.
    fn checked_source(text: &str) -> Result<Cow<'_, str>, Diagnostic> {
        let normalized = Self::normalized_source(text);
        let source = &*normalized;
        if source.len() > SOURCE_BYTES_MAX
            || source.len() > CODE_BYTES_MAX && Tokens::new(source).total_bytes() > CODE_BYTES_MAX
        {
            let code_kb = CODE_BYTES_MAX / 1_000;
            let source_kb = SOURCE_BYTES_MAX / 1_000;
            let sentence = format!(
                "a script has at most {code_kb} kB, and {source_kb} kB with comments and spaces"
            );
            return Err(Diagnostic::new(SCRIPT_START, &sentence));
        }
        if let Some(offset) = source.find(PROBE_PREFIX) {
            let sentence =
                format!("the word {PROBE_PREFIX} belongs to the language; choose another name");
            return Err(Diagnostic::new(Place::of(source, offset), &sentence));
        }
        Ok(normalized)
    }

    /// Returns the [source](Self::source) that a text compiles as: without the odd spaces that come with code from a web page or a PDF.
    pub(crate) fn normalized_source(text: &str) -> Cow<'_, str> {
        if text.is_ascii() || text.len() > 2 * SOURCE_BYTES_MAX {
            Cow::Borrowed(text)
        } else {
            Cow::Owned(normalize_invisible_chars(text))
        }
    }

    /// Compiles a script without checking its length or its names. With a `recorder` it is the traced copy, and with `closed_maps` a judge.
    fn compile_without_prechecks(
        name: &str,
        source: &str,
        recorder: Option<Rc<RefCell<Recorder>>>,
        reach: Option<Rc<Reach>>,
        closed_maps: &'static [ClosedMap],
    ) -> Result<Self, Diagnostic> {
        let tokens = Tokens::new(source);
        let call_state = Rc::new(RefCell::new(CallState::default()));
        let meter = Rc::new(Meter::default());
        let variables = Rc::default();
        meter.closed_maps.set(closed_maps);
        let mut engine = new_engine(&call_state, &meter, &variables);
        meter
            .built_in_function_names
            .get_or_init(|| functions::function_names(&engine));
        functions::fractions::replace_operators(&mut engine, &tokens);
        // The optimizer copies constants into each other, without any limit. It also removes code that a trace has to show.
        if recorder.is_some() || may_have_constants(source) {
            engine.set_optimization_level(OptimizationLevel::None);
        }
        let ast = parse(&engine, source, &tokens)?;
        let function_places = find_function_places(&tokens);
        let signatures: Vec<Signature> = ast.iter_functions().map(Signature::new).collect();
        let mut hooks = defined_hooks(&HOOKS, &signatures, &function_places)?;
        let has_invariant = signatures
            .iter()
            .any(|function| function.matches_parameterless(INVARIANT_FUNCTION));
        let shared_source: Rc<str> = source.into();
        let environment = ProbeEnvironment {
            meter: Rc::clone(&meter),
            variables: Rc::clone(&variables),
            source: Rc::clone(&shared_source),
            recorder,
            reach: reach.clone(),
        };
        let ProbedScript {
            code: ast,
            entry_points,
        } = probes::install(&ast, &tokens, &mut engine, environment)?;
        let MeterReading {
            work, mut warnings, ..
        } = run_top_level(&engine, &ast, &tokens, &meter, &variables)?;
        warnings.extend(tutor::static_warnings(&tokens));
        let function_names = functions::function_names(&engine);
        warnings.extend(tutor::unknown_functions(&tokens, &function_names));
        // What the top level has sent or printed belongs to no call.
        call_state.take();
        let reference_protocol_index =
            reference_protocol::resolve(name, &variables, &tokens, &mut warnings);
        let question = question::read_and_check(&variables, &tokens, &signatures, &mut warnings)?;
        if let question::Declaration::Question(question) = question {
            hooks.extend(defined_hooks(
                question::hooks(question),
                &signatures,
                &function_places,
            )?);
        }
        Ok(Self {
            name: name.to_owned(),
            source: shared_source,
            engine,
            ast,
            entry_points,
            caches: RefCell::new(Caches::new()),
            hooks,
            has_invariant,
            question,
            warnings,
            function_places,
            variables,
            explanation_cache: RefCell::default(),
            reference_protocol_index,
            call_state,
            interned_texts: RefCell::new(vec![ImmutableString::new(); INTERNED_TEXTS_MAX]),
            unreported_steps: Cell::new(work / STEP_WORK),
            meter,
            recorded_calls: RefCell::default(),
            traced_copy: OnceCell::new(),
            reversed_condition: Cell::new(None),
            kept_field: RefCell::default(),
            reach,
        })
    }

    /// Returns its name.
    pub(crate) fn name(&self) -> &str {
        &self.name
    }

    /// Returns its text.
    pub(crate) fn source(&self) -> &Rc<str> {
        &self.source
    }

    /// Returns the index of its [reference protocol](reference_protocol), whose random draws it shares.
    pub(super) fn reference_protocol_index(&self) -> Option<u8> {
        self.reference_protocol_index
    }

    /// Returns whether its nodes add the origins of rumors to their peers. Of the built-in protocols only flooding does.
    pub(super) fn learns_peers(&self) -> bool {
        self.reference_protocol_index.is_none() || self.has_flooding_reference()
    }

    /// Returns whether its reference protocol floods.
    fn has_flooding_reference(&self) -> bool {
        self.reference_protocol_index
            .is_some_and(|index| Dissemination::ALL[usize::from(index)].floods)
    }

    /// Returns whether it defines a hook: one of the [`HOOKS`], or `on_request` if its question has requests.
    pub(crate) fn has_hook(&self, hook: &str) -> bool {
        self.hooks.contains(&hook)
    }

    /// Calls a function of the script with `state` as `this`.
    pub(crate) fn call(
        &self,
        function: &str,
        arguments: Vec<Dynamic>,
        state: &mut Dynamic,
        call_state: CallState,
    ) -> (CallState, Result<(), Diagnostic>) {
        if let Some(recorded_calls) = &mut *self.recorded_calls.borrow_mut() {
            recorded_calls.push(Call {
                function: function.to_owned(),
                arguments: arguments.clone(),
                state: state.clone(),
                call_state: call_state.clone(),
            });
        }
        if let Some(condition) = self.reversed_condition.get()
            && let Some(traced) = self.traced_copy()
        {
            let (call_state, result) = traced
                .prepared_to(Purpose::Reverse(condition))
                .call(function, arguments, state, call_state);
            self.unreported_steps
                .set(self.unreported_steps.get() + call_state.work / STEP_WORK);
            return (call_state, result);
        }
        let saved_field = self
            .kept_field
            .borrow()
            .clone()
            .map(|name| SavedField::save(name, state));
        let (call_state, result) = self.call_metered(function, arguments, state, call_state);
        if let Some(saved_field) = saved_field {
            saved_field.restore(state);
        }
        self.unreported_steps
            .set(self.unreported_steps.get() + call_state.work / STEP_WORK);
        (call_state, result.map(drop))
    }

    /// Runs a function under the meter. Returns the effects that it has requested, and its result.
    fn call_metered(
        &self,
        function: &str,
        arguments: Vec<Dynamic>,
        state: &mut Dynamic,
        call_state: CallState,
    ) -> (CallState, Result<ReturnValue, Diagnostic>) {
        self.call_state.replace(call_state);
        let result = self.call_entry_point(function, arguments, state);
        let MeterReading {
            work,
            growth_bytes,
            limit_mistake,
            end_position,
            pending_book_writes,
            warnings,
        } = self.meter.finish();
        let stored_closure_mistake = self.variables.remove_capturing_closures(state, "this");
        self.variables.end_call();
        let mut call_state = self.call_state.take();
        call_state.warnings = warnings;
        call_state.pending_book_writes = pending_book_writes;
        call_state.growth_bytes = growth_bytes;
        let failure_work = match &result {
            Err(error) if error.unwrap_inner().is_system_exception() => LIMIT_ERROR_WORK,
            Err(_) => OTHER_ERROR_WORK,
            Ok(_) => 0,
        };
        call_state.work = CALL_WORK + work + failure_work;
        let end = if end_position.is_none() {
            self.function_place(function)
        } else {
            to_place(end_position)
        };
        let result = match (limit_mistake, result) {
            (Some(mistake), _) => Err(mistake),
            (None, Err(error)) => Err(self.explain_error(&error, end, &call_state.warnings)),
            (None, Ok(value)) => {
                stored_closure_mistake.map_or(Ok(ReturnValue { value, place: end }), Err)
            }
        };
        if let Err(mistake) = &result {
            call_state.warnings.retain(|warning| warning != mistake);
        }
        (call_state, result)
    }

    /// Runs a function as `Engine::call_fn` does, but with the caches of earlier calls: it evaluates the [probe](probes) that runs the
    /// body.
    fn call_entry_point(
        &self,
        function: &str,
        arguments: Vec<Dynamic>,
        state: &mut Dynamic,
    ) -> RhaiResult<Dynamic> {
        /// The steps that Rhai takes to enter a function, and that its probe subtracts again.
        const ENTRY_STEPS: u64 = 2;
        let matches_call = |entry: &&EntryPoint| {
            entry.name == function && entry.parameters.len() == arguments.len()
        };
        let not_found =
            || EvalAltResult::ErrorFunctionNotFound(function.to_owned(), Position::NONE);
        let entry = self
            .entry_points
            .iter()
            .find(matches_call)
            .ok_or_else(not_found)?;
        let mut scope = Scope::new();
        for (name, value) in entry.parameters.iter().zip(arguments) {
            scope.push(name.clone(), value);
        }
        let mut global = self.engine.new_global_runtime_state();
        global.lib.push(Rc::clone(self.ast.shared_lib()));
        global.level = 1;
        global.num_operations = ENTRY_STEPS;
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

    /// Returns the mistake for the error of a call that has ended at `end`, from the cache if possible.
    fn explain_error(
        &self,
        error: &EvalAltResult,
        end: Place,
        warnings: &[Diagnostic],
    ) -> Diagnostic {
        let mut explanation_cache = self.explanation_cache.borrow_mut();
        let key = ExplanationKey {
            error: error.to_string(),
            end,
            warnings: warnings.to_vec(),
        };
        if let Some((_, mistake)) = explanation_cache.iter().find(|(cached, _)| *cached == key) {
            return mistake.clone();
        }
        let built_in_function_names = self.meter.built_in_function_names.get_or_init(Rc::default);
        let mistake =
            explain_runtime_error(error, end, &self.source, built_in_function_names, warnings);
        if explanation_cache.len() == CACHED_EXPLANATIONS_MAX {
            explanation_cache.remove(0);
        }
        explanation_cache.push((key, mistake.clone()));
        mistake
    }

    /// Returns the warnings that are found without running it.
    pub(crate) fn warnings(&self) -> &[Diagnostic] {
        &self.warnings
    }

    /// Returns the statements that have not run so far; `None` unless it was compiled to note that.
    pub(crate) fn unreached_statements(&self) -> Option<BTreeSet<StatementStart>> {
        self.reach.as_deref().map(Reach::unreached)
    }

    /// Returns whether its text calls `now()`.
    pub(crate) fn reads_clock(&self) -> bool {
        Tokens::new(&self.source)
            .find_all(&["now", "(", ")"])
            .next()
            .is_some()
    }

    /// Returns whether it defines `fn invariant()`.
    pub(crate) fn has_invariant(&self) -> bool {
        self.has_invariant
    }

    /// Calls `fn invariant()` on a read-only state. Returns the effects of the call, and why the invariant does not hold.
    pub(super) fn check_invariant(
        &self,
        state: Dynamic,
        call_state: CallState,
    ) -> (CallState, Option<Diagnostic>) {
        let (call_state, result) = self.call_metered(
            INVARIANT_FUNCTION,
            Vec::new(),
            &mut state.into_read_only(),
            call_state,
        );
        let violation = match result {
            Ok(ReturnValue { value, .. }) if value.is_unit() || value.as_bool() == Ok(true) => None,
            Ok(ReturnValue { value, place }) => Some(match value.into_immutable_string() {
                Ok(text) if !text.trim().is_empty() => Diagnostic::new(place, &text),
                Ok(_) | Err("bool") => Diagnostic::new(place, "the invariant is false"),
                Err(_) => Diagnostic::new(place, "an invariant returns true, false or a text"),
            }),
            Err(Diagnostic {
                place, sentence, ..
            }) => Some(Diagnostic::new(
                place,
                &format!("the invariant has a mistake: {sentence}"),
            )),
        };
        (call_state, violation)
    }

    /// Returns what to add to an error about a book from the introducer, if the script shows no sign of expecting that format.
    pub(super) fn introducer_clause(&self, introducer: &str) -> Option<String> {
        tutor::introducer_clause(&Tokens::new(&self.source), introducer)
    }

    /// Returns the place that seems to add to a field of `this`, or else the first that names it.
    pub(super) fn place_that_grows_field(&self, field: &str) -> Place {
        let tokens = Tokens::new(&self.source);
        let path = ["this", ".", field];
        let adds_to_field = |index: &usize| match tokens.text(index + path.len()) {
            "." => matches!(
                tokens.text(index + path.len() + 1),
                "push" | "append" | "insert" | "set"
            ),
            "[" => tokens
                .index_after_group(index + path.len())
                .is_some_and(|next| tokens.text(next) == "="),
            operator => operator == "+=",
        };
        let index = tokens
            .find_all(&path)
            .find(adds_to_field)
            .or_else(|| tokens.find_all(&path).next());
        index.map_or(SCRIPT_START, |index| tokens.all[index].place)
    }

    /// Returns whether it promises that the TTL falls by one and that no message is passed on twice: with `const FLOODS = true;`, or
    /// by a [reference protocol](reference_protocol) that floods.
    pub(crate) fn claims_flooding(&self) -> bool {
        let claim = self.variables.constant(FLOODS_CONSTANT);
        let claim = claim.and_then(|claim| claim.as_bool().ok());
        claim.unwrap_or_else(|| self.has_flooding_reference())
    }

    /// Returns the place at which a function begins.
    pub(super) fn function_place(&self, function: &str) -> Place {
        function_place(&self.function_places, function)
    }

    /// Returns about how many bytes a value occupies, the same on every machine.
    ///
    /// # Errors
    /// A sentence if it is nested too deep.
    pub(super) fn bytes_of(&self, value: &Dynamic) -> Result<u64, String> {
        self.meter.bytes_of(value)
    }

    /// Returns a text as a value that shares its memory with recent equal ones.
    pub(super) fn intern(&self, text: &str) -> Dynamic {
        /// The bytes at the beginning of a text that choose its slot.
        const HASHED_BYTES: usize = 12;
        let add_to_hash = |hash: usize, byte: u8| hash.wrapping_mul(31) + usize::from(byte);
        let slot = text.bytes().take(HASHED_BYTES).fold(0, add_to_hash) % INTERNED_TEXTS_MAX;
        let interned = &mut self.interned_texts.borrow_mut()[slot];
        if interned.as_str() != text {
            *interned = text.into();
        }
        interned.clone().into()
    }

    /// Returns the work since the last call of this function, in steps. Going through a long list or text counts as many.
    pub(crate) fn take_steps(&self) -> u64 {
        self.unreported_steps.take()
    }

    /// Runs `action`, and returns the calls of this script that happen meanwhile.
    pub(crate) fn record_calls(&self, action: impl FnOnce()) -> Vec<Call> {
        self.recorded_calls.replace(Some(Vec::new()));
        action();
        self.recorded_calls.take().unwrap_or_default()
    }
}

/// Returns whether the word `const` occurs anywhere in a script, even in a comment or a text.
fn may_have_constants(source: &str) -> bool {
    let mut words = source.split(|c: char| !c.is_alphanumeric());
    words.any(|word| word == "const")
}

/// Parses a script. Its functions may name the constants at its top.
fn parse(engine: &Engine, source: &str, tokens: &Tokens<'_>) -> Result<AST, Diagnostic> {
    let mut constants = Scope::new();
    for name in tokens.top_level_names("const") {
        constants.push_constant(name.text, ());
    }
    let ast = engine.compile_with_scope(&constants, source);
    ast.map_err(|error| explain_parse_error(&error, tokens))
}

/// Returns the name of each function of a script, and the place of its `fn`.
fn find_function_places(tokens: &Tokens<'_>) -> Vec<(String, Place)> {
    let places = tokens.top_level_names("fn").map(|name| {
        let keyword = tokens.all[tokens.index_at(name.place) - 1];
        (name.text.to_owned(), keyword.place)
    });
    places.collect()
}

/// Runs the statements outside all functions, which define the constants, and refuses a `let` among them. Returns what they have used.
fn run_top_level(
    engine: &Engine,
    ast: &AST,
    tokens: &Tokens<'_>,
    meter: &Meter,
    variables: &ConstantsAndCaptures,
) -> Result<MeterReading, Diagnostic> {
    let result = engine.run_ast_with_scope(&mut Scope::new(), ast);
    let reading = meter.finish();
    variables.end_call();
    if let Some(mistake) = reading.limit_mistake {
        return Err(mistake);
    }
    if let Err(error) = result {
        let place = to_place(error.position().or_else(reading.end_position));
        let built_in_function_names = meter.built_in_function_names.get_or_init(Rc::default);
        return Err(explain_runtime_error(
            &error,
            place,
            tokens.source(),
            built_in_function_names,
            &reading.warnings,
        ));
    }
    match tokens.top_level_names("let").next() {
        Some(name) => Err(top_level_variable_mistake(name.text, name.place)),
        None => Ok(reading),
    }
}

/// A function that the simulator calls, and its parameters.
type Hook = (&'static str, &'static [&'static str]);

/// A function that a script defines.
struct Signature {
    name: String,
    parameter_count: usize,
}

impl Signature {
    fn new(function: rhai::ScriptFnMetadata<'_>) -> Self {
        Self {
            name: function.name.to_owned(),
            parameter_count: function.params.len(),
        }
    }

    /// Returns whether it has that name and no parameters.
    fn matches_parameterless(&self, name: &str) -> bool {
        self.name == name && self.parameter_count == 0
    }
}

/// Returns the names of those hooks that a script defines, or the mistake of one with other parameters.
fn defined_hooks(
    hooks: &[Hook],
    signatures: &[Signature],
    function_places: &[(String, Place)],
) -> Result<Vec<&'static str>, Diagnostic> {
    let mut defined = Vec::new();
    for &(name, parameters) in hooks {
        for function in signatures.iter().filter(|function| function.name == name) {
            if function.parameter_count != parameters.len() {
                let sentence = format!("write it as fn {name}({})", parameters.join(", "));
                return Err(Diagnostic::new(
                    function_place(function_places, name),
                    &sentence,
                ));
            }
            defined.push(name);
        }
    }
    Ok(defined)
}

/// Returns the place at which a function begins.
fn function_place(function_places: &[(String, Place)], function: &str) -> Place {
    let found = function_places.iter().find(|(name, _)| name == function);
    found.map_or(SCRIPT_START, |(_, place)| *place)
}

#[cfg(test)]
mod tests;
