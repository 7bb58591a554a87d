//! Compiled scripts: the functions that they define and can call, their limits, and their mistakes in plain words.

use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::fmt;
use std::rc::Rc;

use rhai::{
    AST, Array, CallFnOptions, Dynamic, Engine, EvalAltResult, ImmutableString, NativeCallContext,
    Position, Scope,
};

use rhai::packages::{
    BasicArrayPackage, BasicMapPackage, CorePackage, LogicPackage, MoreStringPackage, Package as _,
};

use super::marked::{RAN, marked};
use super::values::port_text;
use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::message::{NodeId, Place};
use crate::protocol::io::Draws;
use crate::protocol::{Dissemination, DrawKey, identity};
use mistakes::unreadable;

mod mistakes;

/// The functions that the simulator calls, with their parameters.
pub const HOOKS: [(&str, &[&str]); 6] = [
    ("on_start", &["book"]),
    ("on_message", &["m", "from"]),
    ("on_timer", &[]),
    ("on_news", &[]),
    ("on_wake", &["what"]),
    ("on_peer", &["peer", "is_peer"]),
];
/// The most steps of one call.
pub const STEPS_MAX: u64 = 50_000;
/// The most bytes of a script.
pub const BYTES_MAX: usize = 16_000;
/// How deep functions may call each other.
const DEPTH_MAX: usize = 32;
/// How deep expressions may be nested.
const NESTED_MAX: usize = 64;
/// The most items in all lists of a node, the most entries in its maps, and the most bytes in its texts. They bound how long a step takes,
/// because it can copy all of them, and how deep lists can be nested, because each level takes a piece of the stack.
const ITEMS_MAX: usize = 1_000;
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

/// What one call of a script can use, and what it has asked for.
#[derive(Clone, Debug, Default)]
pub struct Turn {
    /// The random draws of the node; `None` outside a room.
    pub(super) draws: Option<Draws>,
    /// The key of the first choice of peers, and that of every other draw.
    pub(super) keys: [Option<DrawKey>; 2],
    /// The nodes that can be chosen.
    pub(super) pool: Rc<[NodeId]>,
    /// The seed, the node and the number of the next message identity.
    pub(super) ids: Option<(Seed, NodeId, u64)>,
    /// The simulated time.
    pub(super) now: SimTime,
    /// The messages, in order.
    pub sent: Vec<Outgoing>,
    /// The texts that it printed.
    pub printed: Vec<String>,
    /// The timers that it set: their delays and numbers.
    pub(super) timers: Vec<(Span, u32)>,
    /// The first expectation of an exercise that was not met.
    pub unmet: Option<Unmet>,
    /// The numbers of the lines that ran, if the script is [marked].
    pub(super) lines: BTreeSet<usize>,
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
    /// Those of the [`HOOKS`] that it defines.
    hooks: Vec<&'static str>,
    /// The number of the built-in protocol with the same name. It shares its random draws, so that the two can be compared.
    number: Option<u8>,
    /// The current call. The engine's functions share it.
    turn: Rc<RefCell<Turn>>,
    /// Texts of recent messages, which nodes share: each remembers hundreds of IDs, and searches them for every message.
    texts: RefCell<Vec<ImmutableString>>,
    /// The number of steps that were not [taken](Program::take_steps) yet.
    steps: Rc<Cell<u64>>,
    /// The calls since the beginning of [`watched`](Program::watched).
    calls: RefCell<Option<Vec<Call>>>,
}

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
        self.turn.ids.map(|(_, node, _)| node)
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
        if source.len() > BYTES_MAX {
            let sentence = format!("a script has at most {} kB", BYTES_MAX / 1_000);
            return Err(Mistake::new(Place { line: 1, column: 1 }, &sentence));
        }
        Self::build(name, source)
    }

    /// Compiles a script of any length.
    fn build(name: &str, source: &str) -> Result<Self, Mistake> {
        let at_start = |sentence: &str| Mistake::new(Place { line: 1, column: 1 }, sentence);
        let turn = Rc::new(RefCell::new(Turn::default()));
        let mut engine = engine(&turn);
        let steps = Rc::new(Cell::new(0));
        let counted = Rc::clone(&steps);
        engine.on_progress(move |_| {
            counted.set(counted.get() + 1);
            None
        });
        let code = engine.compile(source).map_err(|error| unreadable(&error))?;
        let mut hooks = Vec::new();
        for (name, parameters) in HOOKS {
            let own = code.iter_functions().filter(|own| own.name == name);
            let counts: Vec<usize> = own.map(|own| own.params.len()).collect();
            if !counts.is_empty() {
                hooks.push(name);
            }
            if counts.iter().any(|count| *count != parameters.len()) {
                let parameters = parameters.join(", ");
                let at = source.find(&format!("fn {name}")).unwrap_or_default();
                let sentence = format!("write it as fn {name}({parameters})");
                return Err(Mistake {
                    place: Place::of(source, at),
                    sentence,
                });
            }
        }
        let mut outside = Scope::new();
        let run = engine.run_ast_with_scope(&mut outside, &code);
        run.map_err(|error| Mistake::of(&error))?;
        if let Some((name, ..)) = outside.iter().next() {
            let sentence =
                format!("functions cannot see {name}; set this.{name} in on_start instead");
            return Err(at_start(&sentence));
        }
        turn.take();
        let number = Dissemination::ALL
            .iter()
            .position(|about| about.name == name);
        Ok(Self {
            name: name.to_owned(),
            source: source.into(),
            engine,
            code,
            hooks,
            number: number.and_then(|number| u8::try_from(number).ok()),
            turn,
            texts: RefCell::new(vec![ImmutableString::new(); TEXTS]),
            steps,
            calls: RefCell::default(),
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

    pub(super) fn number(&self) -> Option<u8> {
        self.number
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
        self.turn.replace(turn);
        let options = CallFnOptions::new().eval_ast(false).bind_this_ptr(state);
        let scope = &mut Scope::new();
        let done = self
            .engine
            .call_fn_with_options::<Dynamic>(options, scope, &self.code, function, given);
        let done = done.map(drop).map_err(|error| {
            let mut mistake = Mistake::of(&error);
            // The engine forgets where it was when it exceeds a limit.
            if mistake.place.line == 0 {
                mistake.place.line = line_of(&self.source, function);
            }
            mistake
        });
        (self.turn.take(), done)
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

    /// Returns the number of steps since the last call of this function.
    pub fn take_steps(&self) -> u64 {
        self.steps.take()
    }

    /// Returns the calls that happen during an action.
    pub fn watched(&self, act: impl FnOnce()) -> Vec<Call> {
        self.calls.replace(Some(Vec::new()));
        act();
        self.calls.take().unwrap_or_default()
    }

    /// Returns the numbers of the lines that run in a call, in order.
    #[must_use]
    pub fn lines(&self, call: &Call) -> BTreeSet<usize> {
        let Ok(again) = Self::build(&self.name, &marked(&self.source)) else {
            return BTreeSet::from([line_of(&self.source, &call.function)]);
        };
        let Call {
            function,
            given,
            state,
            turn,
        } = call.clone();
        let (turn, _) = again.call(&function, given, &mut { state }, turn);
        turn.lines
    }
}

/// Returns the line in which a function begins.
fn line_of(source: &str, function: &str) -> usize {
    let at = source.find(&format!("fn {function}")).unwrap_or_default();
    Place::of(source, at).line
}

type Done<T> = Result<T, Box<EvalAltResult>>;

/// Returns the place of a call in a script.
fn place(position: Position) -> Place {
    Place {
        line: position.line().unwrap_or(1),
        column: position.position().unwrap_or(1),
    }
}

/// Returns an engine without access to anything but the current call.
fn engine(turn: &Rc<RefCell<Turn>>) -> Engine {
    let mut engine = Engine::new_raw();
    for package in [
        CorePackage::new().as_shared_module(),
        LogicPackage::new().as_shared_module(),
        BasicArrayPackage::new().as_shared_module(),
        BasicMapPackage::new().as_shared_module(),
        MoreStringPackage::new().as_shared_module(),
    ] {
        engine.register_global_module(package);
    }
    engine
        .set_strict_variables(true)
        .set_max_operations(STEPS_MAX)
        .set_max_call_levels(DEPTH_MAX)
        .set_max_expr_depths(NESTED_MAX, NESTED_MAX)
        .set_max_string_size(TEXT_MAX)
        .set_max_array_size(ITEMS_MAX)
        .set_max_map_size(ITEMS_MAX)
        .disable_symbol("eval");
    let full = |length: usize, what: &str| -> Done<()> {
        if length < SENT_MAX {
            return Ok(());
        }
        Err(format!("more than {SENT_MAX} {what} at once").into())
    };

    let own = Rc::clone(turn);
    let send = move |call: &NativeCallContext<'_>, to: Dynamic, message: Dynamic| {
        let sent = &mut own.borrow_mut().sent;
        full(sent.len(), "messages")?;
        sent.push(Outgoing {
            to,
            message,
            place: place(call.call_position()),
        });
        Done::Ok(())
    };
    // The engine finds a function sooner if the types are exact.
    let usual = send.clone();
    engine.register_fn(
        "send",
        move |call: NativeCallContext<'_>, to: ImmutableString, message: rhai::Map| {
            usual(&call, to.into(), message.into())
        },
    );
    engine.register_fn(
        "send",
        move |call: NativeCallContext<'_>, to: Dynamic, message: Dynamic| send(&call, to, message),
    );
    let own = Rc::clone(turn);
    engine.register_fn("new_id", move || {
        let mut turn = own.borrow_mut();
        let (seed, node, next) = turn.ids.get_or_insert((Seed(0), NodeId(0), 0));
        *next += 1;
        identity(*seed, *node, *next - 1).to_string()
    });
    let own = Rc::clone(turn);
    engine.register_fn("random", move |below: i64| {
        let below = u32::try_from(below).unwrap_or_default().max(1);
        i64::from(own.borrow_mut().draw(below))
    });
    let own = Rc::clone(turn);
    engine.register_fn("random_peers", move |count: i64| {
        let chosen = own
            .borrow_mut()
            .choose(u32::try_from(count).unwrap_or_default());
        chosen.into_iter().map(port_text).collect::<Array>()
    });
    let own = Rc::clone(turn);
    engine.register_fn("random_peers", move |count: i64, message: rhai::Map| {
        let mut turn = own.borrow_mut();
        // The same message always goes to the same peers.
        let port = message
            .get("port")
            .and_then(super::port_of)
            .unwrap_or_default();
        let version = message
            .get("version")
            .and_then(|version| version.as_int().ok());
        turn.keys[0] = turn.keys[1].map(|_| DrawKey {
            what: super::ABOUT_NEWS,
            whose: port.into(),
            nth: version
                .and_then(|version| u64::try_from(version).ok())
                .unwrap_or_default(),
            draw: 0,
        });
        let chosen = turn.choose(u32::try_from(count).unwrap_or_default());
        chosen.into_iter().map(port_text).collect::<Array>()
    });
    let own = Rc::clone(turn);
    engine.register_fn("random_peer", move || {
        let chosen = own.borrow_mut().choose(1);
        chosen
            .first()
            .map_or(Dynamic::UNIT, |peer| port_text(*peer))
    });
    let own = Rc::clone(turn);
    engine.register_fn("now", move || {
        i64::try_from(own.borrow().now.as_micros() / 1_000).unwrap_or(i64::MAX)
    });
    let own = Rc::clone(turn);
    engine.register_fn("wake", move |after_ms: i64, what: i64| {
        let (after, what) = (u64::try_from(after_ms), u32::try_from(what));
        let (Ok(after), Ok(what)) = (after, what) else {
            return Err("wake needs milliseconds and a number, like wake(500, 1)".into());
        };
        let timers = &mut own.borrow_mut().timers;
        full(timers.len(), "timers")?;
        timers.push((Span::from_micros(after.max(1).saturating_mul(1_000)), what));
        Done::Ok(())
    });
    engine.register_fn("sleep", |_: i64| {
        Done::<()>::Err("a node cannot sleep; use on_timer, or wake and on_wake".into())
    });
    let own = Rc::clone(turn);
    engine.on_print(move |text| {
        let printed = &mut own.borrow_mut().printed;
        if printed.len() < SENT_MAX {
            printed.push(text.chars().take(200).collect());
        }
    });
    // `in` for lists. Rhai's own looks up the comparison for each item, and nodes search long lists of IDs for every message.
    engine.register_fn("contains", |list: &mut Array, text: ImmutableString| {
        // Copies of a message arrive soon after the first.
        let mut latest_first = list.iter().rev().map(Dynamic::as_immutable_string_ref);
        latest_first.any(|own| own.is_ok_and(|own| own.ptr_eq(&text) || **own == *text))
    });
    engine.register_fn("contains", |list: &mut Array, value: Dynamic| {
        let value = super::values::to_json(&value);
        let mut others = list.iter().filter(|own| !own.is_string());
        others.any(|own| super::values::to_json(own) == value)
    });
    let own = Rc::clone(turn);
    engine.register_fn(RAN, move |line: i64| {
        let line = usize::try_from(line).unwrap_or_default();
        own.borrow_mut().lines.insert(line);
    });
    // For the checks of exercises.
    let own = Rc::clone(turn);
    engine.register_fn("sent", move || {
        let sent = std::mem::take(&mut own.borrow_mut().sent);
        let all = sent.into_iter().map(|outgoing| {
            let mut map = rhai::Map::new();
            map.insert("to".into(), outgoing.to.to_string().into());
            map.insert("message".into(), outgoing.message);
            Dynamic::from(map)
        });
        all.collect::<Array>()
    });
    let own = Rc::clone(turn);
    engine.register_fn(
        "expect",
        move |is: Dynamic, wanted: Dynamic, hint: ImmutableString| {
            let values = [is, wanted].map(|value| super::values::written(&value));
            if values[0] == values[1] {
                return Done::Ok(());
            }
            own.borrow_mut().unmet = Some(Unmet {
                values,
                hint: hint.to_string(),
            });
            // Ends the check.
            Err("not as expected".into())
        },
    );
    engine
}

impl Turn {
    /// Returns the key for `count` more draws.
    fn key(&mut self, count: u32) -> Option<DrawKey> {
        let key = self.keys[1].as_mut()?;
        key.draw += count;
        Some(DrawKey {
            draw: key.draw - count,
            ..*key
        })
    }

    fn draw(&mut self, below: u32) -> u32 {
        let drawn = self.key(1).zip(self.draws);
        drawn.map_or(0, |(key, draws)| draws.draw(key, below))
    }

    fn choose(&mut self, count: u32) -> Vec<NodeId> {
        let count = count.min(u32::try_from(self.pool.len()).unwrap_or_default());
        let key = self.keys[0].take().or_else(|| self.key(count));
        let drawn = key.zip(self.draws);
        match drawn {
            Some((key, draws)) => draws.some_others(&self.pool, count, key),
            // Outside a room, so that checks have known results.
            None => self.pool.iter().take(count as usize).copied().collect(),
        }
    }
}
