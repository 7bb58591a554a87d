//! Fractions, which are 64-bit floating-point numbers. Each operation gives the same bits on every target.
//!
//! Rhai's own `**` uses the platform's `powf`, and its comparisons have an epsilon, so both are replaced.

use std::cmp::Ordering;

use rhai::Engine;

use crate::protocol::script::engine::RhaiResult;
use crate::protocol::script::json::exactly_whole;
use crate::protocol::script::tokens::Tokens;
use crate::protocol::script::values::compare_numbers;

/// Beyond so many digits, rounding changes no fraction that is worth showing.
const DIGITS_MAX: i64 = 15;

/// A comparison: its sign, and whether it holds for an order. NaN has none.
type Comparison = (&'static str, fn(Option<Ordering>) -> bool);

const COMPARISONS: [Comparison; 6] = [
    ("==", |order| order.is_some_and(Ordering::is_eq)),
    ("!=", |order| !order.is_some_and(Ordering::is_eq)),
    ("<", |order| order.is_some_and(Ordering::is_lt)),
    ("<=", |order| order.is_some_and(Ordering::is_le)),
    (">", |order| order.is_some_and(Ordering::is_gt)),
    (">=", |order| order.is_some_and(Ordering::is_ge)),
];

/// A function that makes a fraction whole, and its name.
type Rounding = (&'static str, fn(f64) -> f64);

const ROUNDINGS: [Rounding; 5] = [
    ("round", libm::round),
    ("floor", libm::floor),
    ("ceil", libm::ceil),
    ("to_int", libm::trunc),
    // *Apply* makes this of Python's `int`.
    ("parse_int", libm::trunc),
];

/// Adds the functions to an engine.
pub(super) fn register(engine: &mut Engine) {
    for (name, rounding) in ROUNDINGS {
        engine.register_fn(name, |number: i64| number);
        engine.register_fn(name, move |number: f64| -> RhaiResult<i64> {
            let refusal =
                || format!("the function {name} cannot make a whole number of {number:e}").into();
            exactly_whole(rounding(number)).ok_or_else(refusal)
        });
    }
    engine.register_fn("round", round_to_digits);
    engine.register_fn("round", |number: i64, digits: i64| {
        exactly_whole(round_to_digits(number as f64, digits)).unwrap_or(number)
    });

    for name in ["to_float", "float"] {
        engine.register_fn(name, |number: i64| number as f64);
        engine.register_fn(name, |number: f64| number);
    }
    engine.register_fn("sqrt", libm::sqrt);
    engine.register_fn("sqrt", |number: i64| libm::sqrt(number as f64));
}

/// Replaces Rhai's operators, if a script can make a fraction. Rhai looks for replacements only without its fast operators, which takes
/// more steps; so other scripts keep those.
pub(in crate::protocol::script::engine) fn replace_operators(
    engine: &mut Engine,
    tokens: &Tokens<'_>,
) {
    let has_maker = (0..tokens.all.len()).any(|index| tokens.may_make_fraction(index));
    let has_power = tokens.find_all(&["**"]).next().is_some();
    if !(has_maker || has_power && may_map_by_name(tokens)) {
        return;
    }

    engine.set_fast_operators(false);
    for (sign, holds) in COMPARISONS {
        engine.register_fn(sign, move |left: f64, right: f64| {
            holds(left.partial_cmp(&right))
        });
        engine.register_fn(sign, move |left: f64, right: i64| {
            holds(compare_numbers(&left.into(), &right.into()))
        });
        engine.register_fn(sign, move |left: i64, right: f64| {
            holds(compare_numbers(&left.into(), &right.into()))
        });
    }

    engine.register_fn("**", libm::pow);
    engine.register_fn("**", |base: f64, exponent: i64| {
        libm::pow(base, exponent as f64)
    });
    engine.register_fn("**", |base: i64, exponent: f64| {
        libm::pow(base as f64, exponent)
    });
    engine.register_fn("**=", |base: &mut f64, exponent: f64| {
        *base = libm::pow(*base, exponent);
    });
    engine.register_fn("**=", |base: &mut f64, exponent: i64| {
        *base = libm::pow(*base, exponent as f64);
    });
}

/// Returns whether a script may map a list with a function whose name it computes, as in `list.map("sq" + "rt")`.
fn may_map_by_name(tokens: &Tokens<'_>) -> bool {
    tokens.find_all(&["map", "("]).any(|call| {
        let end = tokens.index_after_group(call + 1).unwrap_or(call);
        let has_closure = (call..end).any(|index| {
            matches!(tokens.text_before(index), "(" | ",")
                && matches!(tokens.text(index), "|" | "||")
        });
        !has_closure
    })
}

fn round_to_digits(number: f64, digits: i64) -> f64 {
    let scale = libm::pow(10.0, digits.clamp(-DIGITS_MAX, DIGITS_MAX) as f64);
    let rounded = libm::round(number * scale) / scale;
    if rounded.is_finite() { rounded } else { number }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::script::{CallState, Program};

    /// Returns what `on_timer` prints, or its mistake as a run logs it.
    fn run(body: &str) -> String {
        let program = Program::compile("mine", &format!("fn on_timer() {{ {body} }}")).expect(body);
        let (call, result) = program.call(
            "on_timer",
            Vec::new(),
            &mut rhai::Map::new().into(),
            CallState::default(),
        );
        result.map_or_else(|it| it.sentence, |()| call.printed.join(" "))
    }

    #[test]
    fn fractions_are_calculated_rounded_and_collected() {
        for (expression, expected) in [
            (
                "[7 / 2, 7 / 2.0, 7.0 / 2, to_float(7) / 2, float(1), 7.5 % 2, 1e3]",
                "[3, 3.5, 3.5, 3.5, 1.0, 1.5, 1000.0]",
            ),
            (
                "[round(2.5), round(-2.5), floor(-0.5), ceil(0.5), to_int(-1.9), round(4)]",
                "[3, -3, -1, 1, -1, 4]",
            ),
            (
                "[round(2.345, 1), round(1e300, 15) == 1e300, sqrt(9), sqrt(0.25), abs(-0.5)]",
                "[2.3, true, 3.0, 0.5, 0.5]",
            ),
            (
                "[max(1, 1.5), min(0.5, 2), [1, 0.5].sum(), [2, 0.5, 1.5, 1].order()]",
                "[1.5, 0.5, 1.5, [0.5, 1, 1.5, 2]]",
            ),
            (
                "[1 in [1.0], 1.0 in [1], [1.0] in [[1]], [0.5, 1.0].index_of(1), [1, 1.0, 0.5] - []]",
                "[true, true, true, 1, [1, 0.5]]",
            ),
            (
                "[2.5, 0.5, 1.5].order(|a, b| (a - b) / 10)",
                "[0.5, 1.5, 2.5]",
            ),
            ("{ let xs = [1.0]; let x = 1; x in xs }", "true"),
            ("{ let x = 1; x += 0.5; x **= 2; x }", "2.25"),
            ("parse_int(-2.7)", "-2"),
            (
                "round(1.0 / 0)",
                "the function round cannot make a whole number of inf",
            ),
            (
                "round(\"1\")",
                "there is no function round that takes a text",
            ),
            (
                "wake(0.5)",
                "call wake like wake(500, \"ping\"), not with a fraction",
            ),
            (
                "sleep(0.5)",
                "a node cannot sleep; use on_timer, or wake and on_wake",
            ),
        ] {
            assert_eq!(
                run(&format!("print({expression});")),
                expected,
                "{expression}"
            );
        }
    }

    #[test]
    fn comparisons_have_no_epsilon() {
        for comparison in [
            "0.1 + 0.2 != 0.3",
            "let x = 0.1; x + 0.2 > 0.3",
            "let x = 1e-300; x > 0 && 0 < x && x != 0.0",
            "let x = sqrt(2); x * x != 2",
            "let x = 9007199254740993; x > 9007199254740992.",
            "let x = 0.0 / 0; x != x && !(x <= x) && !(x >= 1)",
            "[0.1 + 0.2] != [0.3]",
        ] {
            assert_eq!(
                run(&format!("print({{ {comparison} }});")),
                "true",
                "{comparison}"
            );
        }
    }

    #[test]
    fn a_power_has_the_bits_of_libm() {
        // Repeated multiplication, which is Rhai's way for a whole exponent, gives other bits.
        let expected = libm::pow(1.1, 50.0);
        let printed = run(
            "let x = 1.1; print(x ** 50); print(1.1 ** 50); print(x ** 50.0); x **= 50; print(x);",
        );
        assert_eq!(printed, [expected; 4].map(|it| it.to_string()).join(" "));
    }

    #[test]
    fn a_logged_suggestion_names_none_of_their_functions() {
        assert_eq!(run("rounds(1);"), "there is no function rounds");
    }

    #[test]
    fn a_fraction_from_a_function_that_is_called_by_name_gets_our_operators() {
        for root in [
            "sqrt(2)",
            r#"[2].map("sqrt")[0]"#,
            r#"Fn("sq" + "rt").call(2)"#,
            r#"[2].map("sq" + "rt")[0]"#,
            r#"{ let name = "SQRT".to_lower(); map([2], name)[0] }"#,
        ] {
            let printed = run(&format!(
                "let x = {root}; print([x * x == 2, (x / x * 2) ** x]);"
            ));
            assert_eq!(
                printed,
                run("let x = sqrt(2); print([false, 2.0 ** x]);"),
                "{root}"
            );
        }
    }

    #[test]
    fn a_script_of_whole_numbers_keeps_the_fast_operators() {
        for source in [
            "2 ** 3",
            "list.map(double)",
            "list.map(|n| 2 ** n)",
            "map(list, || this ** 2)",
        ] {
            let mut engine = Engine::new_raw();
            replace_operators(&mut engine, &Tokens::new(source));
            assert!(engine.fast_operators(), "{source}");
        }
    }
}
