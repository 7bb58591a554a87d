//! The functions that scripts can call.

use std::cell::RefCell;
use std::rc::Rc;

use rhai::packages::{
    BasicArrayPackage, BasicMapPackage, CorePackage, LogicPackage, MoreStringPackage, Package as _,
};
use rhai::{Array, Dynamic, Engine, ImmutableString, NativeCallContext};

use super::meter::Meter;
use super::{
    DEPTH_MAX, Done, ITEMS_MAX, NESTED_MAX, Outgoing, SENT_MAX, STEPS_MAX, TEXT_MAX, Turn, Unmet,
    bounded, place,
};
use crate::base::rng::Seed;
use crate::base::time::Span;
use crate::message::NodeId;
use crate::protocol::script::ABOUT_NEWS;
use crate::protocol::script::marked::RAN;
use crate::protocol::script::values::{map_of, port_of, port_text, to_json, written};
use crate::protocol::{DrawKey, identity};

/// The work of making an ID or the text of a port, and of a message or a printed line.
const ID_WORK: u64 = 300;
const PORT_WORK: u64 = 100;
const OUTPUT_WORK: u64 = 1_000;
/// The work of turning a value into JSON, in passes through it.
const JSON_READS: u64 = 10;

/// Returns an engine without access to anything but the current call.
pub(super) fn engine(turn: &Rc<RefCell<Turn>>, meter: &Rc<Meter>) -> Engine {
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
    bounded::register(&mut engine, meter);
    let counted = Rc::clone(meter);
    engine.on_progress(move |step| counted.step(step).err().map(|_| Dynamic::UNIT));
    let shared = || (Rc::clone(turn), Rc::clone(meter));
    let full = |length: usize, what: &str| -> Done<()> {
        if length < SENT_MAX {
            return Ok(());
        }
        Err(format!("more than {SENT_MAX} {what} at once").into())
    };

    let (own, counted) = shared();
    let send = move |call: &NativeCallContext<'_>, to: Dynamic, message: Dynamic| {
        counted.work(OUTPUT_WORK)?;
        // In `to.send(m)` no probe sees this copy.
        counted.copy(&to, 1)?;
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
    let (own, counted) = shared();
    engine.register_fn("new_id", move || {
        counted.work(ID_WORK)?;
        let mut turn = own.borrow_mut();
        let (seed, node, next) = turn.ids.get_or_insert((Seed(0), NodeId(0), 0));
        *next += 1;
        Done::Ok(identity(*seed, *node, *next - 1).to_string())
    });
    let own = Rc::clone(turn);
    engine.register_fn("random", move |below: i64| {
        let below = u32::try_from(below).unwrap_or_default().max(1);
        i64::from(own.borrow_mut().draw(below))
    });
    let (own, counted) = shared();
    engine.register_fn("random_peers", move |count: i64| {
        own.borrow_mut().choose(count, &counted)
    });
    let (own, counted) = shared();
    engine.register_fn("random_peers", move |count: i64, message: rhai::Map| {
        let mut turn = own.borrow_mut();
        // The same message always goes to the same peers.
        let port = message.get("port").and_then(port_of).unwrap_or_default();
        let version = message.get("version").and_then(|own| own.as_int().ok());
        turn.keys[0] = turn.keys[1].map(|_| DrawKey {
            what: ABOUT_NEWS,
            whose: port.into(),
            nth: u64::try_from(version.unwrap_or_default()).unwrap_or_default(),
            draw: 0,
        });
        turn.choose(count, &counted)
    });
    let (own, counted) = shared();
    engine.register_fn("random_peer", move || {
        let mut chosen = own.borrow_mut().choose(1, &counted)?;
        Done::Ok(chosen.pop().unwrap_or_default())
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
    let (own, counted) = shared();
    engine.on_print(move |text| {
        let printed = &mut own.borrow_mut().printed;
        if counted.work(OUTPUT_WORK).is_ok() && printed.len() < SENT_MAX {
            printed.push(text.chars().take(200).collect());
        }
    });
    // `in` for lists. Rhai's own looks up the comparison for each item, and nodes search long lists of IDs for every message.
    engine.register_fn("contains", |list: &mut Array, text: ImmutableString| {
        // Copies of a message arrive soon after the first.
        let mut latest_first = list.iter().rev().map(Dynamic::as_immutable_string_ref);
        latest_first.any(|own| own.is_ok_and(|own| own.ptr_eq(&text) || **own == *text))
    });
    let counted = Rc::clone(meter);
    engine.register_fn("contains", move |list: &mut Array, value: Dynamic| {
        let value = to_json(&value);
        for own in list.iter().filter(|own| !own.is_string()) {
            counted.read(own, JSON_READS)?;
            if to_json(own) == value {
                return Ok(true);
            }
        }
        Done::Ok(false)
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
        let entry = |Outgoing { to, message, .. }| {
            map_of([("to", to.to_string().into()), ("message", message)])
        };
        sent.into_iter().map(entry).collect::<Array>()
    });
    let (own, counted) = shared();
    engine.register_fn(
        "expect",
        move |is: Dynamic, wanted: Dynamic, hint: ImmutableString| {
            counted.read(&is, JSON_READS)?;
            counted.read(&wanted, JSON_READS)?;
            let values = [is, wanted].map(|value| written(&value));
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

    /// Returns the ports of so many peers, picked at random.
    fn choose(&mut self, count: i64, meter: &Meter) -> Done<Array> {
        let count = u32::try_from(count).unwrap_or_default();
        let count = count.min(u32::try_from(self.pool.len()).unwrap_or_default());
        meter.work(u64::from(count) * PORT_WORK)?;
        let key = self.keys[0].take().or_else(|| self.key(count));
        let chosen = match key.zip(self.draws) {
            Some((key, draws)) => draws.some_others(&self.pool, count, key),
            // Outside a room, so that checks have known results.
            None => self.pool[..count as usize].to_vec(),
        };
        Ok(chosen.into_iter().map(port_text).collect())
    }
}
