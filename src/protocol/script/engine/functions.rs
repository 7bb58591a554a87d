//! The functions that scripts can call.

use std::cell::{OnceCell, RefCell};
use std::collections::BTreeSet;
use std::rc::Rc;

use rhai::packages::{
    BasicArrayPackage, BasicMapPackage, CorePackage, LogicPackage, MoreStringPackage, Package as _,
};
use rhai::{Array, Dynamic, Engine, ImmutableString, Module, NativeCallContext};

use super::meter::Meter;
use super::trace::IF;
use super::variables::Variables;
use super::{
    DEPTH_MAX, IdSource, NESTED_MAX, Outgoing, RhaiResult, SENT_MAX, STEPS_MAX, TimerRequest, Turn,
    Unmet, bounded, place,
};
use crate::base::rng::Seed;
use crate::base::text::quoted;
use crate::base::time::Span;
use crate::message::NodeId;
use crate::protocol::script::ABOUT_NEWS;
use crate::protocol::script::marked::RAN;
use crate::protocol::script::messages::no_receiver;
use crate::protocol::script::values::{map_of, port_of, port_text, to_json, written};
use crate::protocol::{DrawKey, identity};

/// The work of making an ID or the text of a port, and of a message or a printed line.
const ID_WORK: u64 = 300;
const PORT_WORK: u64 = 100;
const OUTPUT_WORK: u64 = 1_000;
/// The work of a random draw.
const DRAW_WORK: u64 = 20;
/// The work of turning a value into JSON, in passes through it.
const JSON_READS: u64 = 10;

thread_local! {
    /// Rhai's own functions. Making them takes longer than a short run.
    static PACKAGES: [Rc<Module>; 5] = [
        CorePackage::new().as_shared_module(),
        LogicPackage::new().as_shared_module(),
        BasicArrayPackage::new().as_shared_module(),
        BasicMapPackage::new().as_shared_module(),
        MoreStringPackage::new().as_shared_module(),
    ];
    static NAMES: OnceCell<Rc<BTreeSet<String>>> = const { OnceCell::new() };
}

/// Returns the names of the functions of an [`engine`].
pub(super) fn names(engine: &Engine) -> Rc<BTreeSet<String>> {
    let name = |function: rhai::FuncInfo<'_>| Some(function.metadata.name.to_string());
    let all = || {
        Rc::new(
            engine
                .collect_fn_metadata(None, name, true)
                .into_iter()
                .collect(),
        )
    };
    NAMES.with(|names| Rc::clone(names.get_or_init(all)))
}

/// Returns whether a list has a text.
pub(super) fn has_text(list: &Array, text: &ImmutableString) -> bool {
    // Most IDs differ in their first bytes.
    let start = text.as_bytes().first_chunk::<4>();
    let is_it = |item: &ImmutableString| {
        item.ptr_eq(text)
            || item.as_bytes().first_chunk() == start && item.as_str() == text.as_str()
    };
    // Copies of a message arrive soon after the first.
    let mut latest_first = list.iter().rev();
    latest_first.any(|item| item.read_lock().is_some_and(|item| is_it(&item)))
}

/// Returns an engine without access to anything but the current call.
pub(super) fn engine(
    turn: &Rc<RefCell<Turn>>,
    meter: &Rc<Meter>,
    variables: &Rc<Variables>,
) -> Engine {
    let mut engine = Engine::new_raw();
    for package in PACKAGES.with(Clone::clone) {
        engine.register_global_module(package);
    }
    engine
        .set_strict_variables(true)
        .set_max_operations(STEPS_MAX)
        .set_max_call_levels(DEPTH_MAX)
        .set_max_expr_depths(NESTED_MAX, NESTED_MAX)
        .disable_symbol("eval");
    bounded::register(&mut engine, meter);
    let counted = Rc::clone(meter);
    engine.on_progress(move |step| counted.step(step).err().map(|_| Dynamic::UNIT));
    let shared = || (Rc::clone(turn), Rc::clone(meter));
    let full = |length: usize, what: &str| -> RhaiResult<()> {
        if length < SENT_MAX {
            return Ok(());
        }
        Err(format!("more than {SENT_MAX} {what} at once").into())
    };

    let (current, counted) = shared();
    let captured = Rc::clone(variables);
    let send = move |call: &NativeCallContext<'_>, to: Dynamic, mut message: Dynamic| {
        captured.refuse_closures(&mut message, "a message")?;
        counted.work(OUTPUT_WORK)?;
        // In `to.send(m)` no probe sees this copy.
        counted.copy(&to, 1)?;
        let sent = &mut current.borrow_mut().sent;
        full(sent.len(), "messages")?;
        sent.push(Outgoing {
            to,
            message,
            place: place(call.call_position()),
        });
        RhaiResult::Ok(())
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
    let (current, counted) = shared();
    engine.register_fn("new_id", move || {
        counted.work(ID_WORK)?;
        let mut turn = current.borrow_mut();
        let IdSource { seed, node, next } = turn.ids.get_or_insert(IdSource {
            seed: Seed(0),
            node: NodeId(0),
            next: 0,
        });
        *next += 1;
        RhaiResult::Ok(identity(*seed, *node, *next - 1).to_string())
    });
    let current = Rc::clone(turn);
    engine.register_fn("random", move |below: i64| {
        let below = u32::try_from(below).unwrap_or_default().max(1);
        i64::from(current.borrow_mut().draw(below))
    });
    let (current, counted) = shared();
    engine.register_fn("random_peers", move |count: i64| {
        current.borrow_mut().pick_peers(count, &counted)
    });
    let (current, counted) = shared();
    engine.register_fn("random_peers", move |count: i64, message: rhai::Map| {
        let mut turn = current.borrow_mut();
        // The same message always goes to the same peers.
        let port = message.get("port").and_then(port_of).unwrap_or_default();
        let version = message
            .get("version")
            .and_then(|version| version.as_int().ok());
        turn.peers_key = turn.next_key.map(|_| DrawKey {
            what: ABOUT_NEWS,
            whose: port.into(),
            nth: u64::try_from(version.unwrap_or_default()).unwrap_or_default(),
            draw: 0,
        });
        turn.pick_peers(count, &counted)
    });
    let (current, counted) = shared();
    engine.register_fn("random_peer", move || {
        let mut chosen = current.borrow_mut().pick_peers(1, &counted)?;
        RhaiResult::Ok(chosen.pop().unwrap_or_default())
    });
    let current = Rc::clone(turn);
    engine.register_fn("now", move || {
        let mut turn = current.borrow_mut();
        turn.has_read_clock = true;
        i64::try_from(turn.now.as_micros() / 1_000).unwrap_or(i64::MAX)
    });
    let (current, captured) = (Rc::clone(turn), Rc::clone(variables));
    let wake = move |call: &NativeCallContext<'_>, after_ms: i64, mut what: Dynamic| {
        let after = u64::try_from(after_ms)
            .map_err(|_| "a timer cannot be in the past; write it like wake(500, \"ping\")")?;
        captured.refuse_closures(&mut what, "a timer")?;
        let timers = &mut current.borrow_mut().timers;
        full(timers.len(), "timers")?;
        let after = Span::from_micros(after.max(1).saturating_mul(1_000));
        timers.push(TimerRequest {
            after,
            value: what,
            place: place(call.call_position()),
        });
        RhaiResult::Ok(())
    };
    let plain = wake.clone();
    engine.register_fn("wake", move |call: NativeCallContext<'_>, after_ms: i64| {
        plain(&call, after_ms, Dynamic::UNIT)
    });
    engine.register_fn(
        "wake",
        move |call: NativeCallContext<'_>, after_ms: i64, what: Dynamic| {
            wake(&call, after_ms, what)
        },
    );
    let (current, counted) = shared();
    engine.register_fn("shuffle", move |list: &mut Array| {
        counted.work(DRAW_WORK * list.len() as u64)?;
        let mut turn = current.borrow_mut();
        for last in (1..list.len()).rev() {
            let back = turn.draw(u32::try_from(last + 1).unwrap_or(u32::MAX));
            list.swap(last, last - back as usize);
        }
        RhaiResult::Ok(list.clone())
    });
    engine.register_fn("parse_int", |number: i64| number);
    engine.register_fn("parse_int", |text: &str| parse_int(text, 10));
    engine.register_fn("parse_int", parse_int);
    engine.register_fn("sleep", |_: i64| {
        RhaiResult::<()>::Err("a node cannot sleep; use on_timer, or wake and on_wake".into())
    });
    let (current, counted) = shared();
    engine.on_print(move |text| {
        let printed = &mut current.borrow_mut().printed;
        if counted.work(OUTPUT_WORK).is_ok() && printed.len() < SENT_MAX {
            printed.push(text.chars().take(200).collect());
        }
    });
    // `in` for lists. Rhai's own looks up the comparison for each item, and nodes search long lists of IDs for every message.
    let counted = Rc::clone(meter);
    engine.register_fn(
        "contains",
        move |list: &mut Array, text: ImmutableString| {
            counted
                .search(list, text.len())
                .map(|()| has_text(list, &text))
        },
    );
    let counted = Rc::clone(meter);
    engine.register_fn("contains", move |list: &mut Array, value: Dynamic| {
        counted.search(list, 0)?;
        let value = to_json(&value);
        for item in list.iter().filter(|item| !item.is_string()) {
            counted.read(item, JSON_READS)?;
            if to_json(item) == value {
                return Ok(true);
            }
        }
        RhaiResult::Ok(false)
    });
    let current = Rc::clone(turn);
    engine.register_fn(RAN, move |line: i64| {
        let line = usize::try_from(line).unwrap_or_default();
        current.borrow_mut().lines.insert(line);
    });
    let current = Rc::clone(turn);
    engine.register_fn(IF, move |nth: i64, line: i64, is_true: bool| {
        current.borrow_mut().decide(nth, line, is_true)
    });
    // For the checks of exercises.
    let (current, counted) = shared();
    engine.register_fn("sent", move || {
        let sent = std::mem::take(&mut current.borrow_mut().sent);
        // A room refuses such a message. Here it is the likely cause if the check fails.
        let mut warnings = counted.warnings.borrow_mut();
        for outgoing in sent.iter().filter(|outgoing| outgoing.to.is_map()) {
            if warnings.iter().all(|known| known.place != outgoing.place) {
                warnings.push(no_receiver(outgoing));
            }
        }
        let entry = |Outgoing { to, message, .. }| {
            map_of([("to", to.to_string().into()), ("message", message)])
        };
        sent.into_iter().map(entry).collect::<Array>()
    });
    let (current, counted) = shared();
    engine.register_fn(
        "expect",
        move |is: Dynamic, wanted: Dynamic, hint: ImmutableString| {
            counted.read(&is, JSON_READS)?;
            counted.read(&wanted, JSON_READS)?;
            let values = [is, wanted].map(|value| written(&value));
            if values[0] == values[1] {
                return RhaiResult::Ok(());
            }
            current.borrow_mut().unmet = Some(Unmet {
                values,
                hint: hint.to_string(),
            });
            // Ends the check.
            Err("not as expected".into())
        },
    );
    engine
}

fn parse_int(text: &str, radix: i64) -> RhaiResult<i64> {
    let radix = u32::try_from(radix)
        .ok()
        .filter(|radix| (2..=36).contains(radix));
    let radix = radix.ok_or("the base of a number is from 2 to 36")?;
    let wrong = |_| format!("the text {} is no whole number", quoted(text)).into();
    i64::from_str_radix(text.trim(), radix).map_err(wrong)
}

impl Turn {
    /// Returns the key for `count` more draws.
    fn key(&mut self, count: u32) -> Option<DrawKey> {
        let key = self.next_key.as_mut()?;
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

    /// Returns the ports of so many peers, picked at random.
    fn pick_peers(&mut self, count: i64, meter: &Meter) -> RhaiResult<Array> {
        let count = u32::try_from(count).unwrap_or_default();
        let count = count.min(u32::try_from(self.pool.len()).unwrap_or_default());
        meter.work(u64::from(count) * PORT_WORK)?;
        let key = self.peers_key.take().or_else(|| self.key(count));
        let chosen = match key.zip(self.draws) {
            Some((key, draws)) => draws.some_others(&self.pool, count, key),
            // Outside a room, so that checks have known results.
            None => self.pool[..count as usize].to_vec(),
        };
        Ok(chosen.into_iter().map(port_text).collect())
    }
}
