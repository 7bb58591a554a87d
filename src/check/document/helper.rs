//! The one kind of function that a program may pass its settings to: a pasted helper that only assigns constants to their fields.

use super::tokens::{Tokens, is_word};

/// The signs and names that a constant can be made of, besides numbers, texts and the program's own constants.
const OF_CONSTANTS: &str = "+ - * / . :: ( ) true false time Duration Microsecond Millisecond Second Minute Hour from_millis from_secs";
/// The most tokens of a helper.
const BODY_MAX: usize = 2_000;

/// Returns the places of the fields that a helper sets, if the settings at `argument` go to one before they are `used`.
///
/// The call has to be a statement that nothing skips, with no other argument. It has to be the helper's only use, or the same lines
/// could set another object too.
pub(super) fn fields_set_by_helper(
    code: &Tokens<'_>,
    argument: usize,
    used: usize,
) -> Option<Vec<usize>> {
    let bracket = code.get(argument).parent;
    let call = code.callee(argument)?;
    let is_only_argument =
        (bracket + 1..argument).all(|at| code.is(at, "& mut")) && code.is(argument + 1, ")");
    let is_statement =
        call + 1 == bracket && code.begins_statement(call) && code.ends_value(argument + 2);
    if !is_only_argument || !is_statement || !code.leads_to(call, used) {
        return None;
    }

    let mut others = code
        .inside(0)
        .filter(|at| *at != call && code.text(*at) == code.text(call));
    let definition = others.next()?;
    let body = code.body(definition)?;
    let parameter = definition + 2;
    if others.next().is_some()
        || code.items(definition + 1).count() != 1
        || !is_by_reference(code, definition)
    {
        return None;
    }
    assigned_fields(code, body, code.text(parameter))
}

/// Returns whether a function with one parameter changes the caller's object, and not a copy.
fn is_by_reference(code: &Tokens<'_>, definition: usize) -> bool {
    let after_name = definition + 3;
    match code.text(definition - 1) {
        "func" => code.is(after_name, "*"),
        "fn" => code.is(after_name + 1, "&") && code.is(after_name + 2, "mut"),
        keyword => keyword == "function",
    }
}

/// Returns the places of the fields, if each statement of a block is `object.field = constant`.
fn assigned_fields(code: &Tokens<'_>, block: usize, object: &str) -> Option<Vec<usize>> {
    let inside = code.inside(block);
    if inside.len() > BODY_MAX {
        return None;
    }

    let mut fields = Vec::new();
    let mut at = inside.start;
    while at < inside.end {
        let is_assignment = code.text(at) == object && code.is(at + 1, ".") && code.is(at + 3, "=");
        if is_assignment && code.begins_statement(at) {
            fields.push(at + 2);
            at += 4;
        } else if !fields.is_empty() && (code.is(at, ";") || is_of_constant(code, at)) {
            at += 1;
        } else {
            return None;
        }
    }
    Some(fields)
}

fn is_of_constant(code: &Tokens<'_>, at: usize) -> bool {
    let text = code.text(at);
    if text.starts_with(|c: char| c.is_ascii_digit() || c == '"') || code.is(at, OF_CONSTANTS) {
        return true;
    }

    // Go can declare several in `const ( … )`.
    let declares = |place: usize| {
        let is_in_group =
            code.is(place + 1, "=") && code.is(code.get(place).parent.saturating_sub(1), "const");
        code.text(place) == text && (code.is(place - 1, "const") || is_in_group)
    };
    is_word(text) && code.inside(0).any(declares)
}
