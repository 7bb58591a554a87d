//! Replacements for those of Rhai's functions that can panic, run without end, or do much more work than their arguments are long.
//!
//! They give the same results. All other functions take time and memory in proportion to their arguments and results, which the
//! [probes](super::probes) count.

use std::rc::Rc;

use rhai::{Array, Dynamic, Engine, FnPtr, FuncRegistration, ImmutableString, NativeCallContext};

use super::meter::{Limit, Meter};
use super::{ITEMS_MAX, RhaiResult, TEXT_MAX};

type Call<'a> = NativeCallContext<'a>;

/// The work of reading a byte of JSON.
const JSON_WORK: u64 = 100;
/// The work of comparing two numbers or short texts while sorting.
const COMPARISON_WORK: u64 = 25;
/// The longest list that is sorted by insertion, as in Rust's own sort. Even a random comparison then gives Rhai's order.
const SHORT_LIST: usize = 20;

/// Adds the replacements to an engine.
pub(super) fn register(engine: &mut Engine, meter: &Rc<Meter>) {
    /// Registers a function that gets the meter and the call. It `changes` its first argument, or only `reads` it.
    macro_rules! add {
        (changes $($rest:tt)*) => { add!(false, $($rest)*) };
        (reads $($rest:tt)*) => { add!(true, $($rest)*) };
        ($is_pure:literal, $name:tt($meter:ident, $call:pat_param, $($argument:ident: $type:ty),*) => $body:expr) => {{
            let $meter = Rc::clone(meter);
            let function = move |$call: Call<'_>, $($argument: $type),*| $body;
            FuncRegistration::new($name).with_purity($is_pure).register_into_engine(engine, function);
        }};
    }
    type Text = ImmutableString;
    add!(changes "pad"(meter, _, text: &mut Text, length: i64, with: Text) => pad_text(&meter, text, length, &with));
    add!(changes "pad"(meter, _, text: &mut Text, length: i64, with: char) => pad_text(&meter, text, length, &with.to_string()));
    add!(changes "pad"(meter, _, list: &mut Array, length: i64, with: Dynamic) => pad_list(&meter, list, length, with));
    add!(changes "replace"(meter, _, text: &mut Text, old: Text, new: Text) => replace(&meter, text, &old, &new));
    add!(changes "replace"(meter, _, text: &mut Text, old: char, new: Text) => replace(&meter, text, &old.to_string(), &new));
    for name in ["sort", "sort_by"] {
        add!(changes name(meter, call, list: &mut Array, by: FnPtr) => sort(&meter, &call, list, &by));
    }
    add!(changes "sort"(meter, call, list: &mut Array, by: Text) => sort(&meter, &call, list, &FnPtr::new(by)?));
    for (name, is_descending) in [("sort", false), ("sort_desc", true)] {
        add!(changes name(meter, _, list: &mut Array) => sort_plainly(&meter, list, is_descending));
    }
    for (name, is_descending) in [("order", false), ("order_desc", true)] {
        add!(changes name(meter, _, list: &mut Array) => {
            let mut list = list.clone();
            sort_plainly(&meter, &mut list, is_descending).map(|()| list)
        });
    }
    for name in ["order", "order_by"] {
        add!(changes name(meter, call, list: &mut Array, by: FnPtr) => {
            let mut list = list.clone();
            sort(&meter, &call, &mut list, &by).map(|()| list)
        });
    }
    add!(changes "dedup"(meter, call, list: &mut Array, by: FnPtr) => dedup(&meter, &call, list, &by));
    add!(changes "dedup"(meter, call, list: &mut Array, by: Text) => dedup(&meter, &call, list, &FnPtr::new(by)?));
    add!(reads "index_of"(meter, call, list: &mut Array, item: Dynamic) => index_of(&meter, &call, list, &item, 0));
    add!(reads "index_of"(meter, call, list: &mut Array, item: Dynamic, start: i64) => index_of(&meter, &call, list, &item, start));
    add!(reads "parse_json"(meter, call, json: Text) => parse_json(&meter, &call, &json));
}

fn parse_json(meter: &Meter, call: &Call<'_>, json: &str) -> RhaiResult<rhai::Map> {
    meter.work(JSON_WORK * json.len() as u64)?;
    // Rhai would run any expression, and without probes.
    serde_json::from_str::<serde::de::IgnoredAny>(json)
        .map_err(|why| format!("the function parse_json needs JSON: {why}"))?;
    call.engine().parse_json(json, true)
}

/// Returns a length that a script asks for; 0 for a negative one.
fn length_of(number: i64) -> usize {
    usize::try_from(number.max(0)).unwrap_or(usize::MAX)
}

fn pad_text(meter: &Meter, text: &mut ImmutableString, length: i64, with: &str) -> RhaiResult<()> {
    let length = length_of(length);
    meter.check(Limit::Text, length <= TEXT_MAX)?;
    let missing = length.saturating_sub(text.chars().count());
    if missing > 0 && with.is_empty() {
        return Err(
            "the function pad cannot fill a text with \"\"; give it at least one character".into(),
        );
    }
    meter.allocate(4 * missing as u64)?;
    meter.work(2 * missing as u64)?;
    text.make_mut().extend(with.chars().cycle().take(missing));
    Ok(())
}

fn pad_list(meter: &Meter, list: &mut Array, length: i64, with: Dynamic) -> RhaiResult<()> {
    let length = length_of(length);
    meter.check(Limit::List, length <= ITEMS_MAX)?;
    let missing = length.saturating_sub(list.len()) as u64;
    meter.copy(&with, missing)?;
    meter.allocate(16 * missing)?;
    list.resize(length.max(list.len()), with);
    Ok(())
}

fn replace(meter: &Meter, text: &mut ImmutableString, old: &str, new: &str) -> RhaiResult<()> {
    if text.is_empty() {
        return Ok(());
    }
    let found = text.matches(old).count() as u64;
    let length = text.len() as u64 - found * old.len() as u64 + found * new.len() as u64;
    meter.check(Limit::Text, length <= TEXT_MAX as u64)?;
    meter.allocate(length)?;
    meter.work(20 * found)?;
    *text = text.replace(old, new).into();
    Ok(())
}

/// Returns what a function says about two items. As in Rhai a mistake in it is ignored, unless it is about a limit.
fn compare(meter: &Meter, call: &Call<'_>, by: &FnPtr, both: [&Dynamic; 2]) -> RhaiResult<Dynamic> {
    both.iter().try_for_each(|item| meter.copy(item, 1))?;
    match by.call_raw(call, None, both.map(Dynamic::clone)) {
        Err(error) if error.is_system_exception() => Err(error),
        answer => Ok(answer.unwrap_or_default()),
    }
}

fn sort(meter: &Meter, call: &Call<'_>, list: &mut Array, by: &FnPtr) -> RhaiResult<()> {
    sort_with(list, &|one, other| {
        let answer = compare(meter, call, by, [one, other])?;
        Ok(answer.as_int().is_ok_and(|sign| sign < 0) || answer.as_bool() == Ok(true))
    })
}

/// Sorts numbers, texts, characters or truth values.
fn sort_plainly(meter: &Meter, list: &mut Array, is_descending: bool) -> RhaiResult<()> {
    let number = |item: &Dynamic| {
        let number = item
            .as_int()
            .or_else(|_| item.as_char().map(|letter| u32::from(letter).into()));
        number.or_else(|_| item.as_bool().map(i64::from)).ok()
    };
    sort_with(list, &|one, other| {
        let order = match (
            one.as_immutable_string_ref(),
            other.as_immutable_string_ref(),
        ) {
            (Ok(one), Ok(other)) => {
                meter.work(one.len() as u64 / 8)?;
                one.cmp(&other)
            }
            _ if one.type_id() == other.type_id() && (one.is_unit() || number(one).is_some()) => {
                number(one).cmp(&number(other))
            }
            _ => {
                return Err(
                    "only a list of numbers or of texts can be sorted without a comparison".into(),
                );
            }
        };
        meter.work(COMPARISON_WORK)?;
        Ok(if is_descending {
            order.is_gt()
        } else {
            order.is_lt()
        })
    })
}

fn sort_with(
    list: &mut Array,
    is_less: &dyn Fn(&Dynamic, &Dynamic) -> RhaiResult<bool>,
) -> RhaiResult<()> {
    let mut order: Vec<usize> = (0..list.len()).collect();
    merge_sort(&mut order, &|one, other| is_less(&list[one], &list[other]))?;
    *list = order.iter().map(|at| list[*at].take()).collect();
    Ok(())
}

/// A stable sort that accepts any answers. Rust's own panics if they contradict each other.
fn merge_sort(
    all: &mut [usize],
    is_less: &dyn Fn(usize, usize) -> RhaiResult<bool>,
) -> RhaiResult<()> {
    if all.len() <= SHORT_LIST {
        for mut at in 1..all.len() {
            while at > 0 && is_less(all[at], all[at - 1])? {
                all.swap(at, at - 1);
                at -= 1;
            }
        }
        return Ok(());
    }
    let mut halves = all.to_vec();
    let (left, right) = halves.split_at_mut(all.len() / 2);
    merge_sort(left, is_less)?;
    merge_sort(right, is_less)?;
    let (mut left, mut right) = (&*left, &*right);
    for place in all {
        let is_right = left.is_empty() || !right.is_empty() && is_less(right[0], left[0])?;
        let half = if is_right { &mut right } else { &mut left };
        (*place, *half) = (half[0], &half[1..]);
    }
    Ok(())
}

fn dedup(meter: &Meter, call: &Call<'_>, list: &mut Array, by: &FnPtr) -> RhaiResult<()> {
    let mut done = Ok(());
    list.dedup_by(|item, kept| {
        done.is_ok()
            && compare(meter, call, by, [kept, item])
                .map_err(|error| done = Err(error))
                .is_ok_and(|answer| answer.as_bool() == Ok(true))
    });
    done
}

fn index_of(
    meter: &Meter,
    call: &Call<'_>,
    list: &mut Array,
    item: &Dynamic,
    start: i64,
) -> RhaiResult<i64> {
    let length = i64::try_from(list.len()).unwrap_or_default();
    let start = if start < 0 { length + start } else { start };
    for (candidate, at) in list.iter_mut().zip(0..).filter(|(_, at)| *at >= start) {
        meter.work(4)?;
        if candidate.type_id() != item.type_id() && !(is_text(candidate) && is_text(item)) {
            continue;
        }
        meter.read(item, 4)?;
        let answer = call.call_native_fn_raw("==", true, &mut [candidate, &mut item.clone()])?;
        if answer.as_bool() == Ok(true) {
            return Ok(at);
        }
    }
    Ok(-1)
}

/// Returns whether a value can be equal to a text.
fn is_text(value: &Dynamic) -> bool {
    value.is_string() || value.is_char()
}
