//! The sandbox of a judge: a teacher's function that says whether the answers in a room are right.

use std::cell::RefCell;
use std::rc::Rc;

use rhai::{Dynamic, Engine, EvalAltResult, Map, Position};

use super::functions::function_names;
use super::meter::ClosedMap;
use super::{CallState, Diagnostic, Program, RhaiResult, STEP_WORK};
use crate::base::rng::Seed;
use crate::base::text::{printable, quoted};
use crate::base::time::SimTime;
use crate::protocol::context::Draws;
use crate::protocol::script::tokens::Tokens;
use crate::protocol::script::tutor;
use crate::protocol::script::values::port_of;
use comparisons::Unordered;

pub(super) mod comparisons;

const FUNCTION: &str = "judge";
/// The most steps of all calls in one room.
const ROOM_STEPS_MAX: u64 = 400_000_000;
const STATE_BYTES_MAX: u64 = 4_000_000;
/// The bytes of its argument and its `this` that cost a step.
const BYTES_PER_STEP: u64 = 100;
const SENTENCE_CHARS_MAX: usize = 500;

/// What a judge says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Ruling {
    Right,
    NotYet(Objection),
    Wrong(Objection),
    /// It has ordered values of different kinds, so what it has said may only follow from that. `is_final` if it has said "wrong".
    Undecided {
        comparison: Unordered,
        is_final: bool,
    },
}

/// Why a judge does not accept the answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Objection {
    pub sentence: String,
    /// The port of the node at which it shows, if the judge has named one.
    pub port: Option<u16>,
}

/// A compiled judge, and the steps that it has taken.
#[derive(Debug)]
pub(crate) struct JudgeProgram {
    program: Program,
    /// The first ruling of the current call.
    ruling: Rc<RefCell<Option<Ruling>>>,
    /// The first comparison of the current call between values without an order.
    unordered: Rc<RefCell<Option<Unordered>>>,
    /// Its first test for a type that does not exist. Every call fails with it.
    unknown_type: Option<Diagnostic>,
    steps: u64,
    /// Whether its text asks for a time, so that its ruling can change in a quiet room.
    pub(crate) reads_time: bool,
}

impl JudgeProgram {
    /// Compiles a judge that gets these kinds of maps.
    pub(crate) fn compile(source: &str, maps: &'static [ClosedMap]) -> Result<Self, Diagnostic> {
        let source = &*Program::checked_source(source)?;
        let mut program = Program::compile_without_prechecks(FUNCTION, source, None, None, maps)?;
        let tokens = Tokens::new(program.source());
        check_text(&tokens, &program)?;
        comparisons::check_picked_nodes(&tokens)?;
        let unknown_type = comparisons::unknown_type(&tokens);
        let reads_time = tokens
            .all
            .iter()
            .any(|it| matches!(it.text.trim_matches('"'), "time" | "now"));

        let mut functions = program.entry_points.iter();
        if !functions.any(|it| it.name == FUNCTION && it.parameters.len() == 1) {
            let place = tokens
                .all
                .first()
                .map_or(super::SCRIPT_START, |it| it.place);
            return Err(Diagnostic::new(place, "write it as fn judge(room) { … }"));
        }

        let ruling = Rc::default();
        register_rulings(&mut program.engine, &ruling);
        let unordered = Rc::default();
        comparisons::watch_ordering(&mut program, &unordered);

        // It goes through a whole room, so only the meter limits a call.
        program.engine.set_max_operations(0);
        // `let` would otherwise replace a node's status with an equal text, which `comparisons` does not recognise.
        program.engine.set_max_strings_interned(0);
        Ok(Self {
            program,
            ruling,
            unordered,
            unknown_type,
            steps: 0,
            reads_time,
        })
    }

    /// Returns `this` for the first call.
    pub(crate) fn new_state() -> Dynamic {
        Map::new().into()
    }

    pub(crate) fn steps(&self) -> u64 {
        self.steps
    }

    pub(crate) fn has_steps_left(&self) -> bool {
        self.steps <= ROOM_STEPS_MAX
    }

    /// Calls it. A warning counts as an error, because a comparison with `()` would pass wrong answers.
    pub(crate) fn call(
        &mut self,
        room: Dynamic,
        state: &mut Dynamic,
        seed: Seed,
        now: SimTime,
    ) -> Result<Ruling, Diagnostic> {
        if let Some(mistake) = &self.unknown_type {
            return Err(mistake.clone());
        }

        let program = &self.program;
        let error = |sentence: &str| Diagnostic::new(program.function_place(FUNCTION), sentence);

        let room_bytes = program.meter.measure(&room).bytes;
        let (draws, first_key) = Draws::of_judge(seed, now);
        let call_state = CallState {
            now,
            draws: Some(draws),
            next_draw_key: Some(first_key),
            ..CallState::default()
        };
        let (effects, result) = program.call_metered(FUNCTION, vec![room], state, call_state);
        let ruling = match (self.ruling.take(), self.unordered.take()) {
            (Some(ruling), Some(comparison)) => Some(Ruling::Undecided {
                comparison,
                is_final: matches!(ruling, Ruling::Wrong(_)),
            }),
            (ruling, _) => ruling,
        };

        let state_bytes = program.bytes_of(state).map_err(|why| error(&why))?;
        self.steps += effects.work / STEP_WORK + (room_bytes + state_bytes) / BYTES_PER_STEP;
        if !self.has_steps_left() {
            let millions = ROOM_STEPS_MAX / 1_000_000;
            return Err(error(&format!(
                "it needs more than {millions} million steps in one room; keep long work until room.is_over"
            )));
        }
        if state_bytes > STATE_BYTES_MAX {
            return Err(error(&format!(
                "it remembers more than {} MB; keep less in this",
                STATE_BYTES_MAX / 1_000_000
            )));
        }

        if let (Some(unmet), Err(mistake)) = (&effects.unmet, &result) {
            let hint = quoted(&printable(&unmet.hint));
            let sentence = format!("expect is for checks; a judge objects with wrong({hint})");
            return Err(Diagnostic::new(mistake.place, &sentence));
        }

        match (effects.warnings.into_iter().next(), ruling, result) {
            (Some(mistake), ..) | (None, None, Err(mistake)) => Err(mistake),
            (None, Some(ruling), _) => Ok(ruling),
            (None, None, Ok(_)) => Err(error(
                "it has ended without calling right(), not_yet(\"why\") or wrong(\"why\")",
            )),
        }
    }
}

/// Registers `right`, `not_yet` and `wrong`, which put the first ruling of a call into `ruling`.
fn register_rulings(engine: &mut Engine, ruling: &Rc<RefCell<Option<Ruling>>>) {
    // A ruling ends the call, so that a forgotten `return` cannot lose it.
    let ruling = Rc::clone(ruling);
    let rule = move |given: Ruling| -> RhaiResult<()> {
        ruling.borrow_mut().get_or_insert(given);
        Err(EvalAltResult::Exit(Dynamic::UNIT, Position::NONE).into())
    };

    for (name, kind) in [
        ("not_yet", Ruling::NotYet as fn(_) -> _),
        ("wrong", Ruling::Wrong),
    ] {
        let rule = rule.clone();
        let object = move |text: &str, port: Option<u16>| {
            let sentence = sentence(text);
            rule(kind(Objection { sentence, port }))
        };
        let misuse = move || -> RhaiResult<()> {
            Err(format!("call {name} with a sentence, like {name}(\"why\"), or with a sentence and one of room.nodes").into())
        };

        let object_without_node = object.clone();
        engine.register_fn(name, move |text: &str| object_without_node(text, None));
        engine.register_fn(name, move |text: &str, node: Dynamic| {
            match port_of_node(&node) {
                Some(port) => object(text, Some(port)),
                None => misuse(),
            }
        });
        // Without these, the error would say that there is no such function.
        engine.register_fn(name, misuse);
        engine.register_fn(name, move |_: Dynamic| misuse());
        engine.register_fn(name, move |_: Dynamic, _: Dynamic| misuse());
    }

    engine.register_fn("right", move || rule(Ruling::Right));
    engine.register_fn("right", |_: Dynamic| -> RhaiResult<()> {
        Err("right takes no argument; write right()".into())
    });
}

/// Returns the port of one of `room.nodes`, or the port that a value is.
fn port_of_node(node: &Dynamic) -> Option<u16> {
    match node.read_lock::<Map>() {
        Some(fields) => port_of(fields.get("port")?),
        None => port_of(node),
    }
}

/// Returns a text in one line of limited length.
fn sentence(text: &str) -> String {
    let text = printable(text.trim());
    match text.char_indices().nth(SENTENCE_CHARS_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None if text.is_empty() => "the judge does not accept the answers".to_owned(),
        None => text.into_owned(),
    }
}

/// Refuses what would get a warning in a script. A right solution never reaches the lines that are meant for wrong ones.
fn check_text(tokens: &Tokens<'_>, program: &Program) -> Result<(), Diagnostic> {
    let mut names = Rc::unwrap_or_clone(function_names(&program.engine));
    names.extend(["right", "not_yet", "wrong"].map(str::to_owned));

    let slips = [
        (
            &["print", "("][..],
            "a judge cannot print; show a value with wrong(`${value}`)",
        ),
        (
            &[".", "is_over", "("],
            "is_over is a field; leave out the brackets",
        ),
    ];
    let slips = slips.into_iter().filter_map(|(words, why)| {
        Some(Diagnostic::new(
            tokens.all[tokens.find_all(words).next()?].place,
            why,
        ))
    });

    // What looks like JavaScript, such as `.size`, may be a field of an answer. So may a `port` that is a number; that of a node is
    // checked when it is compared.
    let is_at_number = |it: &Diagnostic| {
        tokens
            .text(tokens.index_at(it.place))
            .parse::<u16>()
            .is_ok()
    };
    let warnings = tutor::static_warnings(tokens)
        .into_iter()
        .filter(|it| it.idiom.is_none() && !is_at_number(it));
    let mut all = slips
        .chain(warnings)
        .chain(tutor::unknown_functions(tokens, &names));
    all.next().map_or(Ok(()), Err)
}
