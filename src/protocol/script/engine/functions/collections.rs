//! Methods of lists, maps and texts that Python and JavaScript have and Rhai lacks. With them, lists serve as sets.
//!
//! Each charges the meter for what it reads and makes.

use std::collections::BTreeSet;
use std::rc::Rc;

use rhai::{Array, Dynamic, Engine, FuncRegistration, ImmutableString, Map};

use super::{TO_JSON_PASSES, contains_text};
use crate::protocol::script::engine::meter::{ITEM_BYTES, Limit, Meter};
use crate::protocol::script::engine::{LIST_ITEMS_MAX, RhaiResult};
use crate::protocol::script::mistake::{Diagnostic, to_place};
use crate::protocol::script::values::{any_number, comparable_json, whole_number};

/// The work of putting an item into a set, or of looking it up there.
const SET_ITEM_WORK: u64 = 30;

/// An item of a set. Two are equal if `in` finds them equal.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum SetItem {
    Number(i64),
    Text(ImmutableString),
    Json(String),
}

impl SetItem {
    fn new(value: &Dynamic, meter: &Meter) -> RhaiResult<Self> {
        meter.charge_work(SET_ITEM_WORK)?;
        if let Some(text) = value.read_lock::<ImmutableString>() {
            meter.charge_work(text.len() as u64)?;
            return Ok(Self::Text(text.clone()));
        }
        if let Some(number) = whole_number(value) {
            return Ok(Self::Number(number));
        }

        meter.charge_passes(value, TO_JSON_PASSES)?;
        Ok(Self::Json(comparable_json(value).to_string()))
    }
}

/// Adds the methods to an engine.
pub(super) fn register(engine: &mut Engine, meter: &Rc<Meter>) {
    type Text = ImmutableString;

    for name in ["contains", "includes", "has"] {
        let text_meter = Rc::clone(meter);
        let meter = Rc::clone(meter);
        // The engine finds a function sooner if the types are exact.
        engine.register_fn(name, move |list: &mut Array, text: Text| {
            contains(list, &text.into(), &text_meter)
        });
        engine.register_fn(name, move |list: &mut Array, item: Dynamic| {
            contains(list, &item, &meter)
        });
    }
    for name in ["includes", "has"] {
        let text_meter = Rc::clone(meter);
        let meter = Rc::clone(meter);
        engine.register_fn(name, |map: &mut Map, key: &str| map.contains_key(key));
        engine.register_fn(name, move |text: &str, part: &str| {
            text_meter
                .charge_work(text.len() as u64)
                .map(|()| text.contains(part))
        });
        engine.register_fn(name, move |text: &str, letter: char| {
            meter
                .charge_work(text.len() as u64)
                .map(|()| text.contains(letter))
        });
    }

    let [add_meter, update_meter, minus_meter, sum_meter] = [meter; 4].map(Rc::clone);
    // A constant refuses these.
    let changing = |name: &str| FuncRegistration::new(name).with_purity(false);
    changing("add").register_into_engine(engine, move |list: &mut Array, item: Dynamic| {
        if contains(list, &item, &add_meter)? {
            return Ok(());
        }
        append(list, vec![item], &add_meter)
    });
    changing("update").register_into_engine(engine, move |list: &mut Array, items: Array| {
        let new_items = difference(items, list, &update_meter)?;
        append(list, new_items, &update_meter)
    });
    engine.register_fn("-", move |list: Array, others: Array| {
        difference(list, &others, &minus_meter)
    });
    engine.register_fn("sum", move |list: &mut Array| sum(list, &sum_meter));

    engine.register_fn("get", |map: &mut Map, key: &str, default: Dynamic| {
        map.get(key).cloned().unwrap_or(default)
    });
    engine.register_get("length", |list: &mut Array| list.len() as i64);
    engine.register_get("length", |text: &mut Text| text.chars().count() as i64);
}

/// Returns whether a list has an item. Rhai's own search looks up the comparison for each item, and nodes search long lists of IDs for
/// every message.
fn contains(list: &Array, value: &Dynamic, meter: &Meter) -> RhaiResult<bool> {
    if let Some(text) = value.read_lock::<ImmutableString>() {
        meter.charge_search(list, text.len())?;
        return Ok(contains_text(list, &text));
    }

    if value.is_char() && list.iter().any(Dynamic::is_string) {
        let sentence = "this looks for a letter in a list of strings, which never has it; write letter.to_string() first";
        meter.warn(Diagnostic::new(to_place(meter.position.get()), sentence));
    }

    meter.charge_search(list, 0)?;
    let number = whole_number(value);
    let json = comparable_json(value);
    // Only a text equals a text.
    for item in list.iter().filter(|item| !item.is_string()) {
        let is_equal = if item.is_int() {
            item.as_int().ok() == number
        } else {
            meter.charge_passes(item, TO_JSON_PASSES)?;
            comparable_json(item) == json
        };
        if is_equal {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Returns the items of a list that are not among the `others`: each once, in their order.
fn difference(list: Array, others: &Array, meter: &Meter) -> RhaiResult<Array> {
    let mut known = BTreeSet::new();
    for other in others {
        known.insert(SetItem::new(other, meter)?);
    }

    let mut rest = Array::new();
    for item in list {
        if known.insert(SetItem::new(&item, meter)?) {
            rest.push(item);
        }
    }
    Ok(rest)
}

/// Appends items to a list, unless it would become too long.
fn append(list: &mut Array, items: Array, meter: &Meter) -> RhaiResult<()> {
    meter.check(Limit::ListItems, list.len() + items.len() <= LIST_ITEMS_MAX)?;
    meter.charge_allocation(ITEM_BYTES * items.len() as u64)?;
    list.extend(items);
    Ok(())
}

fn sum(list: &Array, meter: &Meter) -> RhaiResult<Dynamic> {
    const NO_NUMBERS: &str = "the function sum needs a list of numbers; pick them with map first";
    meter.charge_search(list, 0)?;
    if list.iter().any(Dynamic::is_float) {
        let sum: Option<f64> = list.iter().map(any_number).sum();
        return Ok(sum.ok_or(NO_NUMBERS)?.into());
    }

    let mut sum = 0_i64;
    for item in list {
        let number = item.as_int().map_err(|_| NO_NUMBERS)?;
        sum = sum
            .checked_add(number)
            .ok_or("the sum is too large for a number")?;
    }
    Ok(sum.into())
}

#[cfg(test)]
mod tests {
    use crate::protocol::script::{CallState, Program};

    /// Returns what `on_timer` prints, or its mistake; and its work.
    fn run(functions: &str, body: &str) -> (String, u64) {
        let program = Program::compile("mine", &format!("{functions} fn on_timer() {{ {body} }}"))
            .expect(body);
        let (call, result) = program.call(
            "on_timer",
            Vec::new(),
            &mut rhai::Map::new().into(),
            CallState::default(),
        );
        (
            result.map_or_else(|it| it.sentence, |()| call.printed.join(" ")),
            call.work,
        )
    }

    #[test]
    fn lists_serve_as_sets() {
        for (body, expected) in [
            (
                r#"let s = [2]; s.add(1); s.add(2); s.add("1"); s.add([1]); s.add([1]); print(s);"#,
                r#"[2, 1, "1", [1]]"#,
            ),
            (
                "let s = [2, #{ a: 1 }]; s.update([3, 2, 3, #{ a: 1 }]); print(s);",
                r#"[2, #{"a": 1}, 3]"#,
            ),
            (
                r#"let s = [3, 1, 2, 3]; print(s - [1, "2"]); print(s); s -= [3]; print(s);"#,
                "[3, 2] [3, 1, 2, 3] [1, 2]",
            ),
            (
                r#"print([[1].has(1), [1].includes("1"), #{ a: 1 }.has("a"), "Dune".includes("un")]);"#,
                "[true, false, true, true]",
            ),
            (
                r#"let m = #{ a: 1 }; print([m.get("a", 5), m.get("b", 5), sum([1, 2]), [].sum()]);"#,
                "[1, 5, 3, 0]",
            ),
            (
                r#"let s = [7]; print([s.length, "né".length, #{ length: 9 }.length]);"#,
                "[1, 2, 9]",
            ),
            (
                r#"sum(["1"]);"#,
                "the function sum needs a list of numbers; pick them with map first",
            ),
            (
                "sum([9223372036854775807, 1]);",
                "the sum is too large for a number",
            ),
            (
                "let s = []; s.pad(50000, 1); s.update([2]);",
                "a list has more than 50,000 items; forget old ones",
            ),
        ] {
            assert_eq!(run("", body).0, expected, "{body}");
        }
    }

    #[test]
    fn the_work_of_sets_grows_with_their_size_and_no_faster() {
        let work = |count: u64, code: &str| {
            run(
                "",
                &format!("let s = []; for i in 0..{count} {{ s += [i]; }} {code}"),
            )
            .1
        };
        for code in ["this.r = s - s;", "s.update(s);"] {
            let [small, large] = [400, 4_000].map(|count| work(count, code) - work(count, ""));
            assert!(
                small > 400 * super::SET_ITEM_WORK && (9 * small..=10 * small).contains(&large),
                "{code}: {small}, {large}"
            );
        }
    }

    #[test]
    fn a_script_keeps_its_own_functions_of_those_names_and_their_cost() {
        let run_with = |name: &str| {
            let functions = "fn NAME(x) { 7 } fn NAME(a, b) { 8 }".replace("NAME", name);
            let body = "this.s = []; this.s.pad(99, 1); print([this.NAME(1), this.s.NAME([1]), NAME([1]), NAME([1], [1])]);";
            run(&functions, &body.replace("NAME", name))
        };
        for name in ["add", "update", "has", "includes", "sum", "length"] {
            assert_eq!(
                run_with(name),
                ("[7, 7, 7, 8]".to_owned(), run_with("mine").1),
                "{name}"
            );
        }
    }
}
