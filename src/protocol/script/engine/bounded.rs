//! Replacements for those of Rhai's functions that can panic, run without end, or do much more work than their arguments are long.
//!
//! They give the same results for the arguments that they accept. All other functions take time and memory in
//! proportion to their arguments and results, which the [probes](super::probes) charge.

use std::rc::Rc;

use rhai::{Array, Dynamic, Engine, FnPtr, FuncRegistration, ImmutableString, NativeCallContext};

use super::meter::{CHAR_BYTES, ITEM_BYTES, Limit, Meter, SEARCH_ITEM_WORK};
use super::{LIST_ITEMS_MAX, RhaiResult, TEXT_BYTES_MAX};
use crate::protocol::script::values::{any_number, compare_numbers};

type CallContext<'a> = NativeCallContext<'a>;

/// The work of reading a byte of JSON.
const JSON_BYTE_WORK: u64 = 100;
/// The work of comparing two numbers or short texts while sorting.
const COMPARISON_WORK: u64 = 25;
/// The longest list that is sorted by insertion, as in Rust's own sort. Even a random comparison then gives Rhai's order.
const INSERTION_SORT_ITEMS_MAX: usize = 20;

/// The work of adding a character to a text.
const PAD_CHAR_WORK: u64 = 2;
/// The work of replacing one occurrence in a text.
const REPLACEMENT_WORK: u64 = 20;
/// The bytes of two texts that are compared for a unit of work.
const COMPARED_BYTES_PER_WORK: u64 = 8;
/// The passes through a value that copying and comparing it take.
const PASSES_PER_EQUALITY_TEST: u64 = 4;

/// The direction of a sort.
#[derive(Clone, Copy)]
enum Direction {
    Ascending,
    Descending,
}

/// Adds the replacements to an engine.
pub(super) fn register_replacements(engine: &mut Engine, meter: &Rc<Meter>) {
    /// Registers a function that gets the meter and Rhai's context. One that `changes` its first argument is refused for a constant.
    macro_rules! register {
        (changes $($rest:tt)*) => { register!(false, $($rest)*) };
        (reads $($rest:tt)*) => { register!(true, $($rest)*) };
        ($is_pure:literal, $name:tt($meter:ident, $context:pat_param, $($argument:ident: $type:ty),*) => $body:expr) => {{
            let $meter = Rc::clone(meter);
            let function = move |$context: CallContext<'_>, $($argument: $type),*| $body;
            FuncRegistration::new($name).with_purity($is_pure).register_into_engine(engine, function);
        }};
    }
    type Text = ImmutableString;
    register!(changes "pad"(meter, _, text: &mut Text, length: i64, filler: Text) => pad_text(&meter, text, length, &filler));
    register!(changes "pad"(meter, _, text: &mut Text, length: i64, filler: char) => pad_text(&meter, text, length, &filler.to_string()));
    register!(changes "pad"(meter, _, list: &mut Array, length: i64, filler: Dynamic) => pad_list(&meter, list, length, filler));
    register!(changes "replace"(meter, _, text: &mut Text, old: Text, new: Text) => replace(&meter, text, &old, &new));
    register!(changes "replace"(meter, _, text: &mut Text, old: char, new: Text) => replace(&meter, text, &old.to_string(), &new));
    for name in ["sort", "sort_by"] {
        register!(changes name(meter, context, list: &mut Array, comparator: FnPtr) => sort_by_script(&meter, &context, list, &comparator));
    }
    register!(changes "sort"(meter, context, list: &mut Array, comparator: Text) => {
        sort_by_script(&meter, &context, list, &FnPtr::new(comparator)?)
    });
    for (name, direction) in [
        ("sort", Direction::Ascending),
        ("sort_desc", Direction::Descending),
    ] {
        register!(changes name(meter, _, list: &mut Array) => sort_by_value(&meter, list, direction));
    }
    for (name, direction) in [
        ("order", Direction::Ascending),
        ("order_desc", Direction::Descending),
    ] {
        register!(changes name(meter, _, list: &mut Array) => {
            let mut list = list.clone();
            sort_by_value(&meter, &mut list, direction).map(|()| list)
        });
    }
    for name in ["order", "order_by"] {
        register!(changes name(meter, context, list: &mut Array, comparator: FnPtr) => {
                    let mut list = list.clone();
        sort_by_script(&meter, &context, &mut list, &comparator).map(|()| list)
                });
    }
    register!(changes "dedup"(meter, context, list: &mut Array, comparator: FnPtr) => dedup(&meter, &context, list, &comparator));
    register!(changes "dedup"(meter, context, list: &mut Array, comparator: Text) => {
        dedup(&meter, &context, list, &FnPtr::new(comparator)?)
    });
    register!(reads "index_of"(meter, context, list: &mut Array, item: Dynamic) => index_of(&meter, &context, list, &item, 0));
    register!(reads "index_of"(meter, context, list: &mut Array, item: Dynamic, start: i64) => {
        index_of(&meter, &context, list, &item, start)
    });
    register!(reads "parse_json"(meter, context, json: Text) => parse_json(&meter, &context, &json));
}

/// Parses a JSON object into a map.
fn parse_json(meter: &Meter, context: &CallContext<'_>, json: &str) -> RhaiResult<rhai::Map> {
    meter.charge_work(JSON_BYTE_WORK * json.len() as u64)?;
    // Rhai would run any expression, and without probes.
    serde_json::from_str::<serde::de::IgnoredAny>(json)
        .map_err(|error| format!("the function parse_json needs JSON: {error}"))?;
    context.engine().parse_json(json, true)
}

/// Converts a length that a script asks for; 0 for a negative one.
fn to_length(number: i64) -> usize {
    usize::try_from(number.max(0)).unwrap_or(usize::MAX)
}

/// Repeats `filler` at the end of a text until it has `length` characters.
fn pad_text(
    meter: &Meter,
    text: &mut ImmutableString,
    length: i64,
    filler: &str,
) -> RhaiResult<()> {
    let length = to_length(length);
    meter.check(Limit::TextBytes, length <= TEXT_BYTES_MAX)?;
    let missing_count = length.saturating_sub(text.chars().count());
    if missing_count > 0 && filler.is_empty() {
        return Err(
            "the function pad cannot fill a text with \"\"; give it at least one character".into(),
        );
    }
    meter.charge_allocation(CHAR_BYTES * missing_count as u64)?;
    meter.charge_work(PAD_CHAR_WORK * missing_count as u64)?;
    text.make_mut()
        .extend(filler.chars().cycle().take(missing_count));
    Ok(())
}

/// Appends copies of `filler` to a list until it has `length` items.
fn pad_list(meter: &Meter, list: &mut Array, length: i64, filler: Dynamic) -> RhaiResult<()> {
    let length = to_length(length);
    meter.check(Limit::ListItems, length <= LIST_ITEMS_MAX)?;
    let missing_count = length.saturating_sub(list.len()) as u64;
    meter.charge_copies(&filler, missing_count)?;
    meter.charge_allocation(ITEM_BYTES * missing_count)?;
    list.resize(length.max(list.len()), filler);
    Ok(())
}

/// Replaces each occurrence of `old` in a text.
fn replace(meter: &Meter, text: &mut ImmutableString, old: &str, new: &str) -> RhaiResult<()> {
    if text.is_empty() {
        return Ok(());
    }
    let occurrence_count = text.matches(old).count() as u64;
    let result_bytes = text.len() as u64 - occurrence_count * old.len() as u64
        + occurrence_count * new.len() as u64;
    meter.check(Limit::TextBytes, result_bytes <= TEXT_BYTES_MAX as u64)?;
    meter.charge_allocation(result_bytes)?;
    meter.charge_work(REPLACEMENT_WORK * occurrence_count)?;
    *text = text.replace(old, new).into();
    Ok(())
}

/// Calls a script's comparator with two items. As in Rhai, an error in it gives `()`, unless it is about a limit.
fn call_comparator(
    meter: &Meter,
    context: &CallContext<'_>,
    comparator: &FnPtr,
    pair: [&Dynamic; 2],
) -> RhaiResult<Dynamic> {
    pair.iter()
        .try_for_each(|item| meter.charge_copies(item, 1))?;
    match comparator.call_raw(context, None, pair.map(Dynamic::clone)) {
        Err(error) if error.is_system_exception() => Err(error),
        result => Ok(result.unwrap_or_default()),
    }
}

/// Sorts a list with a script's comparator, which returns a negative number or `true` for "less".
fn sort_by_script(
    meter: &Meter,
    context: &CallContext<'_>,
    list: &mut Array,
    comparator: &FnPtr,
) -> RhaiResult<()> {
    try_sort_by(list, &|left, right| {
        let result = call_comparator(meter, context, comparator, [left, right])?;
        Ok(any_number(&result).is_some_and(|sign| sign < 0.0) || result.as_bool() == Ok(true))
    })
}

/// Sorts numbers, texts, characters or booleans in their natural order.
fn sort_by_value(meter: &Meter, list: &mut Array, direction: Direction) -> RhaiResult<()> {
    let as_number = |item: &Dynamic| {
        let number = item
            .as_int()
            .or_else(|_| item.as_char().map(|character| u32::from(character).into()));
        number.or_else(|_| item.as_bool().map(i64::from)).ok()
    };
    try_sort_by(list, &|left, right| {
        let order = match (
            left.as_immutable_string_ref(),
            right.as_immutable_string_ref(),
        ) {
            (Ok(left), Ok(right)) => {
                meter.charge_work(left.len() as u64 / COMPARED_BYTES_PER_WORK)?;
                left.cmp(&right)
            }
            _ if let Some(order) = compare_numbers(left, right) => order,
            _ if left.type_id() == right.type_id()
                && (left.is_unit() || as_number(left).is_some()) =>
            {
                as_number(left).cmp(&as_number(right))
            }
            _ => {
                return Err(
                    "only a list of numbers or of texts can be sorted without a comparison".into(),
                );
            }
        };
        meter.charge_work(COMPARISON_WORK)?;
        Ok(match direction {
            Direction::Ascending => order.is_lt(),
            Direction::Descending => order.is_gt(),
        })
    })
}

/// Sorts a list. It stays as it was if a comparison fails.
fn try_sort_by(
    list: &mut Array,
    is_less: &dyn Fn(&Dynamic, &Dynamic) -> RhaiResult<bool>,
) -> RhaiResult<()> {
    let mut indices: Vec<usize> = (0..list.len()).collect();
    merge_sort(&mut indices, &|left, right| {
        is_less(&list[left], &list[right])
    })?;
    *list = indices.iter().map(|index| list[*index].take()).collect();
    Ok(())
}

/// Sorts indices stably, whatever `is_less` returns. Rust's own sort panics if the results contradict each other.
fn merge_sort(
    indices: &mut [usize],
    is_less: &dyn Fn(usize, usize) -> RhaiResult<bool>,
) -> RhaiResult<()> {
    if indices.len() <= INSERTION_SORT_ITEMS_MAX {
        for mut index in 1..indices.len() {
            while index > 0 && is_less(indices[index], indices[index - 1])? {
                indices.swap(index, index - 1);
                index -= 1;
            }
        }
        return Ok(());
    }
    let mut halves = indices.to_vec();
    let (left, right) = halves.split_at_mut(indices.len() / 2);
    merge_sort(left, is_less)?;
    merge_sort(right, is_less)?;
    let mut left = &*left;
    let mut right = &*right;
    for slot in indices {
        let takes_right = left.is_empty() || !right.is_empty() && is_less(right[0], left[0])?;
        let half = if takes_right { &mut right } else { &mut left };
        *slot = half[0];
        *half = &half[1..];
    }
    Ok(())
}

/// Removes each item that a script's comparator finds equal to the one before it.
fn dedup(
    meter: &Meter,
    context: &CallContext<'_>,
    list: &mut Array,
    comparator: &FnPtr,
) -> RhaiResult<()> {
    let mut status = Ok(());
    list.dedup_by(|item, previous| {
        status.is_ok()
            && call_comparator(meter, context, comparator, [previous, item])
                .map_err(|error| status = Err(error))
                .is_ok_and(|result| result.as_bool() == Ok(true))
    });
    status
}

/// Returns the index of the first equal item from `start` on, or -1. A negative `start` counts from the end.
fn index_of(
    meter: &Meter,
    context: &CallContext<'_>,
    list: &mut Array,
    needle: &Dynamic,
    start: i64,
) -> RhaiResult<i64> {
    let length = i64::try_from(list.len()).unwrap_or_default();
    let start = if start < 0 { length + start } else { start };
    for (candidate, index) in list
        .iter_mut()
        .zip(0..)
        .filter(|(_, index)| *index >= start)
    {
        meter.charge_work(SEARCH_ITEM_WORK)?;
        if candidate.type_id() != needle.type_id()
            && !(is_text_or_char(candidate) && is_text_or_char(needle))
            && compare_numbers(candidate, needle).is_none()
        {
            continue;
        }
        meter.charge_passes(needle, PASSES_PER_EQUALITY_TEST)?;
        let result =
            context.call_native_fn_raw("==", true, &mut [candidate, &mut needle.clone()])?;
        if result.as_bool() == Ok(true) {
            return Ok(index);
        }
    }
    Ok(-1)
}

/// Returns whether a value can be equal to a text.
fn is_text_or_char(value: &Dynamic) -> bool {
    value.is_string() || value.is_char()
}
