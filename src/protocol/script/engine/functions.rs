//! The functions that scripts can call.

use std::cell::{OnceCell, RefCell};
use std::collections::BTreeSet;
use std::rc::Rc;

use rhai::packages::{
    BasicArrayPackage, BasicMapPackage, CorePackage, LogicPackage, MoreStringPackage, Package as _,
};
use rhai::{Array, Dynamic, Engine, ImmutableString, Module, NativeCallContext};

use super::meter::Meter;
use super::variables::ConstantsAndCaptures;
use super::{
    CallState, Diagnostic, IdSource, NESTING_MAX, OUTPUTS_MAX, RhaiResult, TimerRequest,
    UncheckedMessage, UnmetExpectation, bounded, to_place,
};
use crate::base::rng::Seed;
use crate::base::text::quoted;
use crate::base::time::Span;
use crate::message::NodeId;
use crate::protocol::script::PURPOSE_RUMOR_PEERS;
use crate::protocol::script::language::{CALL_DEPTH_MAX, FRACTION_FUNCTIONS, STEPS_MAX};
use crate::protocol::script::values::{
    comparable_json, describe_for_error, json_text, map_of, port_of, port_text,
};
use crate::protocol::{DrawKey, identity};

mod collections;
pub(super) mod fractions;

/// The work of making an ID.
const ID_WORK: u64 = 300;
/// The work of making the text of a port.
const PORT_WORK: u64 = 100;
/// The work of sending a message or printing a line.
const OUTPUT_WORK: u64 = 1_000;
/// The work of a random draw.
const DRAW_WORK: u64 = 20;
/// The work of turning a value into JSON, in passes through it.
const TO_JSON_PASSES: u64 = 10;
/// The most characters of a printed line.
const PRINTED_CHARS_MAX: usize = 200;

/// The current call, which the engine's functions share with the [`Program`](super::Program).
type SharedCallState = Rc<RefCell<CallState>>;

thread_local! {
    /// Rhai's own functions. Making them takes longer than a short run.
    static PACKAGES: [Rc<Module>; 5] = [
        CorePackage::new().as_shared_module(),
        LogicPackage::new().as_shared_module(),
        BasicArrayPackage::new().as_shared_module(),
        BasicMapPackage::new().as_shared_module(),
        MoreStringPackage::new().as_shared_module(),
    ];
    /// The cached result of [`function_names`].
    static FUNCTION_NAMES: OnceCell<Rc<BTreeSet<String>>> = const { OnceCell::new() };
}

/// Returns the names of all functions that an engine from [`new_engine`] has, besides the [`FRACTION_FUNCTIONS`]. They are the same for
/// each, so only the first is asked.
pub(super) fn function_names(engine: &Engine) -> Rc<BTreeSet<String>> {
    let name_of = |function: rhai::FuncInfo<'_>| {
        let name = function.metadata.name.as_str();
        (!FRACTION_FUNCTIONS.contains(&name)).then(|| name.to_owned())
    };
    let collect_names = || {
        Rc::new(
            engine
                .collect_fn_metadata(None, name_of, true)
                .into_iter()
                .collect(),
        )
    };
    FUNCTION_NAMES.with(|names| Rc::clone(names.get_or_init(collect_names)))
}

/// Returns whether a list contains a text.
pub(super) fn contains_text(list: &Array, text: &ImmutableString) -> bool {
    // Most IDs differ in their first bytes.
    let prefix = text.as_bytes().first_chunk::<4>();
    let is_equal = |item: &ImmutableString| {
        item.ptr_eq(text)
            || item.as_bytes().first_chunk() == prefix && item.as_str() == text.as_str()
    };
    // Copies of a message arrive soon after the first.
    let mut latest_first = list.iter().rev();
    latest_first.any(|item| item.read_lock().is_some_and(|item| is_equal(&item)))
}

/// Returns an engine whose scripts can reach nothing but the current call, `call_state`.
pub(super) fn new_engine(
    call_state: &SharedCallState,
    meter: &Rc<Meter>,
    variables: &Rc<ConstantsAndCaptures>,
) -> Engine {
    let mut engine = Engine::new_raw();
    for package in PACKAGES.with(Clone::clone) {
        engine.register_global_module(package);
    }
    engine
        .set_strict_variables(true)
        .set_max_operations(STEPS_MAX)
        .set_max_call_levels(CALL_DEPTH_MAX)
        .set_max_expr_depths(NESTING_MAX, NESTING_MAX)
        .disable_symbol("eval");
    bounded::register_replacements(&mut engine, meter);
    collections::register(&mut engine, meter);
    fractions::register(&mut engine);
    let step_meter = Rc::clone(meter);
    engine.on_progress(move |step| step_meter.charge_step(step).err().map(|_| Dynamic::UNIT));
    register_send(
        &mut engine,
        call_state.clone(),
        meter.clone(),
        variables.clone(),
    );
    register_new_id(&mut engine, call_state.clone(), meter.clone());
    register_random(&mut engine, call_state.clone());
    register_random_peers(&mut engine, call_state.clone(), meter.clone());
    register_random_peers_for_rumor(&mut engine, call_state.clone(), meter.clone());
    register_shuffle(&mut engine, call_state.clone(), meter.clone());
    register_now(&mut engine, call_state.clone());
    register_wake(&mut engine, call_state.clone(), variables.clone());
    register_print(&mut engine, call_state.clone(), meter.clone());
    register_take_sent(&mut engine, call_state.clone(), meter.clone());
    register_expect(&mut engine, call_state.clone(), meter.clone());
    engine.register_fn("parse_int", |text: &str| parse_int(text, 10));
    engine.register_fn("parse_int", parse_int);
    let refuse_sleep =
        || RhaiResult::<()>::Err("a node cannot sleep; use on_timer, or wake and on_wake".into());
    engine.register_fn("sleep", move |_: i64| refuse_sleep());
    engine.register_fn("sleep", move |_: f64| refuse_sleep());
    engine
}

/// Fails if a call that has `count` messages or timers may not add another. `plural_noun` says which.
fn check_output_count(count: usize, plural_noun: &str) -> RhaiResult<()> {
    if count < OUTPUTS_MAX {
        return Ok(());
    }
    Err(format!("more than {OUTPUTS_MAX} {plural_noun} at once").into())
}

/// Registers `send(peer, message)`.
fn register_send(
    engine: &mut Engine,
    call_state: SharedCallState,
    meter: Rc<Meter>,
    variables: Rc<ConstantsAndCaptures>,
) {
    let send = move |context: NativeCallContext<'_>, to: Dynamic, mut message: Dynamic| {
        variables.refuse_capturing_closures(&mut message, "a message")?;
        meter.charge_work(OUTPUT_WORK)?;
        // In `to.send(m)` no probe sees this copy.
        meter.charge_copies(&to, 1)?;
        let place = to_place(context.call_position());
        if message.is_unit() {
            let sentence = "this message is (), which is nothing; is a field missing, or does a function return no value?";
            meter.warn(Diagnostic::new(place, sentence));
        }

        let sent = &mut call_state.borrow_mut().sent;
        check_output_count(sent.len(), "messages")?;
        sent.push(UncheckedMessage { to, message, place });
        RhaiResult::Ok(())
    };
    engine.register_fn("send", send.clone());
    // The engine finds a function sooner if the types are exact.
    engine.register_fn(
        "send",
        move |context: NativeCallContext<'_>, to: ImmutableString, message: rhai::Map| {
            send(context, to.into(), message.into())
        },
    );
}

/// Registers `new_id()`. Outside a room, the IDs are those of node 0 with seed 0.
fn register_new_id(engine: &mut Engine, call_state: SharedCallState, meter: Rc<Meter>) {
    engine.register_fn("new_id", move || {
        meter.charge_work(ID_WORK)?;
        let mut call_state = call_state.borrow_mut();
        let IdSource {
            seed,
            node,
            next_number,
        } = call_state.id_source.get_or_insert(IdSource {
            seed: Seed(0),
            node: NodeId(0),
            next_number: 0,
        });
        *next_number += 1;
        RhaiResult::Ok(identity(*seed, *node, *next_number - 1).to_string())
    });
}

/// Registers `random()`, a fraction below 1, and `random(upper_bound)`. A bound of 0 or less gives 0.
fn register_random(engine: &mut Engine, call_state: SharedCallState) {
    const FRACTIONS: u32 = 1 << 30;
    let shared = Rc::clone(&call_state);
    engine.register_fn("random", move || {
        f64::from(shared.borrow_mut().draw(FRACTIONS)) / f64::from(FRACTIONS)
    });
    engine.register_fn("random", move |upper_bound: i64| {
        let upper_bound = u32::try_from(upper_bound).unwrap_or_default().max(1);
        i64::from(call_state.borrow_mut().draw(upper_bound))
    });
}

/// Registers `random_peers(count)` and `random_peer()`.
fn register_random_peers(engine: &mut Engine, call_state: SharedCallState, meter: Rc<Meter>) {
    let random_peers = move |count: i64| call_state.borrow_mut().pick_peers(count, &meter);
    engine.register_fn("random_peers", random_peers.clone());
    engine.register_fn("random_peer", move || {
        RhaiResult::Ok(random_peers(1)?.pop().unwrap_or_default())
    });
}

/// Registers `random_peers(count, message)`, which always picks the same peers for the same origin and version.
fn register_random_peers_for_rumor(
    engine: &mut Engine,
    call_state: SharedCallState,
    meter: Rc<Meter>,
) {
    engine.register_fn("random_peers", move |count: i64, message: rhai::Map| {
        let mut call_state = call_state.borrow_mut();
        let port = message.get("port").and_then(port_of).unwrap_or_default();
        let version = message
            .get("version")
            .and_then(|version| version.as_int().ok());
        call_state.peers_draw_key = call_state.next_draw_key.map(|_| DrawKey {
            what: PURPOSE_RUMOR_PEERS,
            whose: port.into(),
            nth: u64::try_from(version.unwrap_or_default()).unwrap_or_default(),
            draw: 0,
        });
        call_state.pick_peers(count, &meter)
    });
}

/// Registers `shuffle(list)`, which shuffles the list in place and returns a copy.
fn register_shuffle(engine: &mut Engine, call_state: SharedCallState, meter: Rc<Meter>) {
    engine.register_fn("shuffle", move |list: &mut Array| {
        meter.charge_work(DRAW_WORK * list.len() as u64)?;
        let mut call_state = call_state.borrow_mut();
        for last in (1..list.len()).rev() {
            let distance = call_state.draw(u32::try_from(last + 1).unwrap_or(u32::MAX));
            list.swap(last, last - distance as usize);
        }
        RhaiResult::Ok(list.clone())
    });
}

/// Registers `now()`, the simulated time in milliseconds.
fn register_now(engine: &mut Engine, call_state: SharedCallState) {
    engine.register_fn("now", move || {
        let mut call_state = call_state.borrow_mut();
        call_state.has_read_clock = true;
        i64::try_from(call_state.now.as_micros() / 1_000).unwrap_or(i64::MAX)
    });
}

/// Registers `wake(after_ms)` and `wake(after_ms, value)`. A timer waits at least 1 ms.
fn register_wake(
    engine: &mut Engine,
    call_state: SharedCallState,
    variables: Rc<ConstantsAndCaptures>,
) {
    let wake = move |context: NativeCallContext<'_>, after_ms: i64, mut value: Dynamic| {
        let after_ms = u64::try_from(after_ms)
            .map_err(|_| "a timer cannot be in the past; write it like wake(500, \"ping\")")?;
        variables.refuse_capturing_closures(&mut value, "a timer")?;
        let timers = &mut call_state.borrow_mut().timers;
        check_output_count(timers.len(), "timers")?;
        let delay = Span::from_micros(after_ms.max(1).saturating_mul(1_000));
        timers.push(TimerRequest {
            delay,
            value,
            place: to_place(context.call_position()),
        });
        RhaiResult::Ok(())
    };
    engine.register_fn("wake", wake.clone());
    engine.register_fn(
        "wake",
        move |context: NativeCallContext<'_>, after_ms: i64| wake(context, after_ms, Dynamic::UNIT),
    );
}

/// Makes `print` add its text to the call's printed lines.
fn register_print(engine: &mut Engine, call_state: SharedCallState, meter: Rc<Meter>) {
    engine.on_print(move |text| {
        let printed = &mut call_state.borrow_mut().printed;
        if meter.charge_work(OUTPUT_WORK).is_ok() && printed.len() < OUTPUTS_MAX {
            printed.push(text.chars().take(PRINTED_CHARS_MAX).collect());
        }
    });
}

/// Registers `sent()`, with which the check of an exercise takes the messages that were sent so far.
fn register_take_sent(engine: &mut Engine, call_state: SharedCallState, meter: Rc<Meter>) {
    engine.register_fn("sent", move || {
        let sent = std::mem::take(&mut call_state.borrow_mut().sent);
        // A room refuses such a message. Here it is the likely cause if the check fails.
        for outgoing in sent.iter().filter(|outgoing| outgoing.to.is_map()) {
            meter.warn(invalid_receiver_mistake(outgoing));
        }
        let to_map = |UncheckedMessage { to, message, .. }| {
            map_of([("to", to.to_string().into()), ("message", message)])
        };
        sent.into_iter().map(to_map).collect::<Array>()
    });
}

/// Registers `expect(actual, expected, hint)`, which ends the check of an exercise if the values differ.
fn register_expect(engine: &mut Engine, call_state: SharedCallState, meter: Rc<Meter>) {
    engine.register_fn(
        "expect",
        move |actual: Dynamic, expected: Dynamic, hint: ImmutableString| {
            meter.charge_passes(&actual, TO_JSON_PASSES)?;
            meter.charge_passes(&expected, TO_JSON_PASSES)?;
            if comparable_json(&actual) == comparable_json(&expected) {
                return RhaiResult::Ok(());
            }
            call_state.borrow_mut().unmet = Some(UnmetExpectation {
                values: [json_text(&actual), json_text(&expected)],
                hint: hint.to_string(),
            });
            Err("not as expected".into())
        },
    );
}

/// Parses a whole number in a base from 2 to 36.
fn parse_int(text: &str, radix: i64) -> RhaiResult<i64> {
    let radix = u32::try_from(radix)
        .ok()
        .filter(|radix| (2..=36).contains(radix));
    let radix = radix.ok_or("the base of a number is from 2 to 36")?;
    let not_a_number = |_| format!("the text {} is no whole number", quoted(text)).into();
    i64::from_str_radix(text.trim(), radix).map_err(not_a_number)
}

impl CallState {
    /// Reserves `count` draws, and returns the key of the first; `None` outside a room.
    fn reserve_draws(&mut self, count: u32) -> Option<DrawKey> {
        let key = self.next_draw_key.as_mut()?;
        key.draw += count;
        Some(DrawKey {
            draw: key.draw - count,
            ..*key
        })
    }

    /// Returns a random number below a bound; 0 outside a room.
    fn draw(&mut self, upper_bound: u32) -> u32 {
        let key_and_draws = self.reserve_draws(1).zip(self.draws);
        key_and_draws.map_or(0, |(key, draws)| draws.draw(key, upper_bound))
    }

    /// Returns the ports of `count` peers, picked at random.
    fn pick_peers(&mut self, count: i64, meter: &Meter) -> RhaiResult<Array> {
        let count = u32::try_from(count).unwrap_or_default();
        let count = count.min(u32::try_from(self.peer_candidates.len()).unwrap_or_default());
        meter.charge_work(u64::from(count) * PORT_WORK)?;
        let key = self
            .peers_draw_key
            .take()
            .or_else(|| self.reserve_draws(count));
        let chosen = match key.zip(self.draws) {
            Some((key, draws)) => draws.some_others(&self.peer_candidates, count, key),
            // Outside a room, so that checks have known results.
            None => self.peer_candidates[..count as usize].to_vec(),
        };
        Ok(chosen.into_iter().map(port_text).collect())
    }
}

/// Returns the mistake of a call of `send` whose first argument is no port.
pub(in crate::protocol::script) fn invalid_receiver_mistake(
    UncheckedMessage { to, message, place }: &UncheckedMessage,
) -> Diagnostic {
    let sentence = if port_of(message).is_some() {
        "the arguments of send are swapped; the peer comes first and the message second, like send(peer, m)".to_owned()
    } else {
        let to = describe_for_error(to);
        format!("the function send needs the port of a peer, like \"8002\", not {to}")
    };
    let mut mistake = Diagnostic::verbatim(*place, sentence);
    if to.is_unit() {
        mistake.add("random_peer() gives nothing if this.peers.is_empty()");
    }
    mistake
}
