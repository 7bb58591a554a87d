//! Notices the comparisons of a judge that are false whatever the answers are. A judge objects only if a condition holds, so each of them
//! could give points by accident.

use std::cell::RefCell;
use std::cmp::Ordering;
use std::collections::BTreeSet;
use std::rc::Rc;

use rhai::{Dynamic, ImmutableString, NativeCallContext};

use crate::base::text::{joined, quoted};
use crate::protocol::script::engine::{Diagnostic, Program, RhaiResult, to_place};
use crate::protocol::script::tokens::Tokens;
use crate::protocol::script::tutor::LIKELY_PORT_MIN;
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

/// A kind of text that the simulator gives to a judge.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Fact {
    /// One of the [`STATUS_WORDS`].
    Status,
    Port,
    Name,
}

thread_local! {
    /// The texts that judges have got. Copies of a text share its memory, so a judge's variable can be recognised as one of these under
    /// any name, and told from an equal text in a student's answer.
    static FACTS: RefCell<BTreeSet<(ImmutableString, Fact)>> = RefCell::default();
}

impl Fact {
    /// Returns a text of this kind as a judge gets it.
    pub(crate) fn value(self, text: &str) -> Dynamic {
        let entry = (text.into(), self);
        FACTS.with_borrow_mut(|facts| {
            let (known, _) = facts.get(&entry).unwrap_or(&entry).clone();
            facts.insert(entry);
            known.into()
        })
    }

    fn of(value: &Dynamic) -> Option<Self> {
        let text = value.read_lock::<ImmutableString>()?;
        let is_kind = |kind: &Self| {
            let entry = (text.clone(), *kind);
            FACTS.with_borrow(|facts| facts.get(&entry).is_some_and(|(it, _)| it.ptr_eq(&text)))
        };
        [Self::Status, Self::Port, Self::Name]
            .into_iter()
            .find(is_kind)
    }
}

/// One side of a comparison.
pub(in crate::protocol::script::engine) struct Operand {
    /// Its value; of a list that is searched, the items that count.
    pub values: Vec<Dynamic>,
    /// It is written in the judge, and so cannot be a student's.
    pub is_constant: bool,
    /// The field of a room, a node or a request that it is, if that is always a number.
    pub number_field: Option<String>,
    /// If it is a whole room, node or request, the noun for that. It then has no value here.
    pub whole_map: Option<&'static str>,
}

/// Returns why a comparison for equality is false whatever the students answer, if it is.
pub(in crate::protocol::script::engine) fn why_never_equal(
    left: &Operand,
    right: &Operand,
) -> Option<String> {
    why_never(left, right).or_else(|| why_never(right, left))
}

fn no_such_status(value: &str) -> String {
    let known = joined(&STATUS_WORDS.map(quoted), "or");
    format!("the status of a node is {known}, never {value}")
}

fn port_as_number(number: &str) -> String {
    format!("ports are strings: write \"{number}\" instead of {number}")
}

/// Refuses an impossible status or port of a node that is picked from `room.nodes` on the spot, as in `room.nodes[i + 1].port == 8002`.
///
/// No probe can follow a computed index or a method, but what comes straight from that list is a node, and no student's answer.
pub(super) fn check_picked_nodes(tokens: &Tokens<'_>) -> Result<(), Diagnostic> {
    let mut lists = tokens.find_all(&["room", ".", "nodes"]);
    lists
        .find_map(|start| impossible_field(tokens, start + 3))
        .map_or(Ok(()), Err)
}

/// Returns the mistake in the tokens that follow `room.nodes`, if they pick a node and compare its status or port with an impossible value.
fn impossible_field(tokens: &Tokens<'_>, after_list: usize) -> Option<Diagnostic> {
    let bracket = match [tokens.text(after_list), tokens.text(after_list + 1)] {
        ["[", _] => after_list,
        [".", "find"] => after_list + 2,
        _ => return None,
    };
    let after_node = tokens.index_after_group(bracket)?;
    let [dot, field, operator, value, ..] = tokens.all.get(after_node..)? else {
        return None;
    };
    if dot.text != "." || !["==", "!="].contains(&operator.text) {
        return None;
    }

    let is_unknown_word =
        value.text.starts_with('"') && !STATUS_WORDS.contains(&value.text.trim_matches('"'));
    let is_port_number = value
        .text
        .parse()
        .is_ok_and(|number: u16| number >= LIKELY_PORT_MIN);
    let sentence = match field.text {
        "status" if is_unknown_word => no_such_status(value.text),
        "port" if is_port_number => port_as_number(value.text),
        _ => return None,
    };
    Some(Diagnostic::new(value.place, &sentence))
}

/// Returns the first comparison of `type_of(…)` with a text that is the name of no type, such as `"int"`.
pub(super) fn unknown_type(tokens: &Tokens<'_>) -> Option<Diagnostic> {
    const USUAL_TYPES: [&str; 7] = ["i64", "f64", "string", "bool", "array", "map", "()"];
    const RARE_TYPES: [&str; 5] = ["char", "blob", "range", "range=", "Fn"];

    tokens.find_all(&["type_of", "("]).find_map(|start| {
        let [operator, value, ..] = tokens.all.get(tokens.index_after_group(start + 1)?..)? else {
            return None;
        };
        let name = value.text.strip_prefix('"')?.strip_suffix('"')?;
        let is_unknown = !USUAL_TYPES.contains(&name) && !RARE_TYPES.contains(&name);
        (is_unknown && ["==", "!="].contains(&operator.text)).then(|| {
            let known = joined(&USUAL_TYPES.map(quoted), "or");
            Diagnostic::new(
                value.place,
                &format!("no type is called {}; use {known}", shown(&name.into())),
            )
        })
    })
}

fn why_never(operand: &Operand, other: &Operand) -> Option<String> {
    let mut constants = other
        .values
        .iter()
        .filter(|it| other.is_constant && !it.is_unit());
    if let Some(noun) = operand.whole_map {
        Fact::of(other.values.first()?)?;
        return Some(format!(
            "{noun} is compared with a text; use one of its fields, such as port"
        ));
    }
    if let Some(field) = &operand.number_field {
        let text = shown(constants.find(|it| it.is_string())?);
        return Some(format!("the field {field} is a number, never {text}"));
    }

    match Fact::of(operand.values.first()?)? {
        Fact::Status => {
            let unknown = shown(constants.find(|it| !STATUS_WORDS.contains(&&*it.to_string()))?);
            Some(no_such_status(&unknown))
        }
        Fact::Port => {
            let number = constants.find(|it| it.is_int())?;
            Some(port_as_number(&number.to_string()))
        }
        Fact::Name => {
            let looks_like_port = |it: &Dynamic| {
                it.to_string()
                    .parse()
                    .is_ok_and(|number: u16| number >= LIKELY_PORT_MIN)
            };
            let is_port = Fact::of(other.values.first()?) == Some(Fact::Port)
                || constants.any(looks_like_port);
            is_port.then(|| "a node's name is compared with a port; use its field port".to_owned())
        }
    }
}

pub(in crate::protocol::script::engine) fn is_ordering(operator: &str) -> bool {
    ORDER_OPERATORS.iter().any(|(sign, _)| *sign == operator)
}

/// A comparison between values that have no order, such as `"none" < 4`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Unordered {
    pub line: usize,
    /// The comparison, with its values.
    pub text: String,
    /// What `type_of` says of those values, a number's first.
    pub types: [&'static str; 2],
}

/// Replaces the operators that order values. In Rhai both `[] < 3` and `[] > 5` are false, so a list would pass for a number from 3 to 5.
/// They stay false, and the first is put into `unordered`.
pub(super) fn watch_ordering(program: &mut Program, unordered: &Rc<RefCell<Option<Unordered>>>) {
    for (sign, holds) in ORDER_OPERATORS {
        let unordered = Rc::clone(unordered);
        let meter = Rc::clone(&program.meter);
        let compare = move |context: NativeCallContext<'_>,
                            left: Dynamic,
                            right: Dynamic|
              -> RhaiResult<bool> {
            // The call of a function is a step that the built-in operator does not take.
            meter.refund_steps(1);
            if let Some(order) = order(&left, &right) {
                return Ok(holds(order));
            }

            let comparison = format!("{} {sign} {}", shown(&left), shown(&right));
            if left.type_id() == right.type_id() && !left.is_float() {
                return Err(format!("such values have no order: {comparison}").into());
            }
            let operands = if left.is_int() || left.is_float() {
                [left, right]
            } else {
                [right, left]
            };
            unordered.borrow_mut().get_or_insert(Unordered {
                line: to_place(context.call_position()).line,
                text: comparison,
                types: operands.map(|it| it.type_name()),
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
