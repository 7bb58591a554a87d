//! Notices the comparisons of a judge that are false whatever the answers are. A judge objects only if a condition holds, so each of them
//! could give points by accident.

use std::cell::RefCell;
use std::cmp::Ordering;
use std::collections::BTreeSet;
use std::rc::Rc;

use rhai::{Dynamic, ImmutableString};

use crate::base::text::{joined, quoted};
use crate::message::NodeId;
use crate::protocol::script::engine::{Program, RhaiResult};
use crate::protocol::script::values::{brief, compare_numbers, to_json};

/// The words for the statuses of a node.
pub(crate) const STATUS_WORDS: [&str; 3] = ["running", "frozen", "dead"];

const VALUE_CHARS_MAX: usize = 40;

/// An operator that orders two values: its sign, and whether it holds for an order.
type OrderOperator = (&'static str, fn(Ordering) -> bool);

const ORDER_OPERATORS: [OrderOperator; 4] = [
    ("<", Ordering::is_lt),
    ("<=", Ordering::is_le),
    (">", Ordering::is_gt),
    (">=", Ordering::is_ge),
];

thread_local! {
    /// The statuses and ports that judges have got. Copies of a text share its memory, so a judge's variable can be recognised as one of
    /// these under any name, and told from an equal text in an answer.
    static FACTS: RefCell<BTreeSet<ImmutableString>> = RefCell::default();
}

/// Returns one of the [`STATUS_WORDS`] as a judge gets it.
pub(crate) fn status_value(word: &str) -> Dynamic {
    fact(word)
}

/// Returns a node's port as a judge gets it.
pub(crate) fn port_value(node: NodeId) -> Dynamic {
    node.port()
        .map_or(Dynamic::UNIT, |port| fact(&port.to_string()))
}

fn fact(text: &str) -> Dynamic {
    FACTS.with_borrow_mut(|facts| {
        let known = facts.get(text).cloned().unwrap_or_else(|| text.into());
        facts.insert(known.clone());
        known.into()
    })
}

/// Returns why a value is never equal to one of the constants, if it is a node's status or port.
pub(in crate::protocol::script::engine) fn why_never_equal(
    value: &Dynamic,
    constants: &[Dynamic],
) -> Option<String> {
    let text = value.read_lock::<ImmutableString>()?;
    let is_fact = FACTS.with_borrow(|facts| facts.get(&*text).is_some_and(|it| it.ptr_eq(&text)));
    if !is_fact {
        return None;
    }

    if STATUS_WORDS.contains(&text.as_str()) {
        let is_unknown = |it: &&Dynamic| !it.is_unit() && !STATUS_WORDS.contains(&&*it.to_string());
        let unknown = shown(constants.iter().find(is_unknown)?);
        let known = joined(&STATUS_WORDS.map(quoted), "or");
        Some(format!("the status of a node is {known}, never {unknown}"))
    } else {
        let number = constants.iter().find(|it| it.is_int())?;
        Some(format!(
            "ports are strings: write \"{number}\" instead of {number}"
        ))
    }
}

pub(in crate::protocol::script::engine) fn is_ordering(operator: &str) -> bool {
    ORDER_OPERATORS.iter().any(|(sign, _)| *sign == operator)
}

/// Replaces the operators that order values. In Rhai both `[] < 3` and `[] > 5` are false, so a list would pass for a number from 3 to 5.
/// They stay false, and `undecided` gets a sentence about the first such comparison.
pub(super) fn watch_ordering(program: &mut Program, undecided: &Rc<RefCell<Option<String>>>) {
    for (sign, holds) in ORDER_OPERATORS {
        let undecided = Rc::clone(undecided);
        let meter = Rc::clone(&program.meter);
        let compare = move |left: Dynamic, right: Dynamic| -> RhaiResult<bool> {
            // The call of a function is a step that the built-in operator does not take.
            meter.refund_steps(1);
            if let Some(order) = order(&left, &right) {
                return Ok(holds(order));
            }

            let comparison = format!("{} {sign} {}", shown(&left), shown(&right));
            if left.type_id() == right.type_id() && !left.is_float() {
                return Err(format!("such values have no order: {comparison}").into());
            }
            undecided.borrow_mut().get_or_insert_with(|| {
                format!("the judge cannot tell whether {comparison}, because these are different kinds of values")
            });
            Ok(false)
        };
        program.engine.register_fn(sign, compare);
    }
}

/// Returns the order of two numbers, two texts or two Booleans.
fn order(left: &Dynamic, right: &Dynamic) -> Option<Ordering> {
    let is_text = |value: &Dynamic| value.is_string() || value.is_char();
    if is_text(left) && is_text(right) {
        return Some(left.to_string().cmp(&right.to_string()));
    }
    if left.is_bool() && right.is_bool() {
        return Some(left.as_bool().cmp(&right.as_bool()));
    }
    compare_numbers(left, right)
}

fn shown(value: &Dynamic) -> String {
    brief(&to_json(value), VALUE_CHARS_MAX)
}
