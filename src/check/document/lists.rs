//! Finds the statements of a program in Go that empty, shorten or fill a list.

use super::tokens::{Tokens, is_word};

/// The parts of the names of functions that take items out of a list.
const OF_REMOVAL: [&str; 7] = [
    "delete", "remove", "without", "filter", "drop", "exclude", "prune",
];
/// The most tokens of a statement that are read, and the most mentions of a list.
const TOKENS_MAX: usize = 200;
const MENTIONS_MAX: usize = 50;

/// What a statement does to a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Effect {
    Empties,
    Shortens,
    /// The list gets new items, or a value that is not understood.
    Fills,
}

/// A statement that changes a list.
#[derive(Clone, Copy, Debug)]
pub(super) struct Change {
    /// The place of the list's name.
    pub(super) at: usize,
    pub(super) effect: Effect,
}

/// Returns the variables and fields among some places, with names like `seeds` or `n.seeds`.
pub(super) fn variables(code: &Tokens<'_>, places: impl Iterator<Item = usize>) -> Vec<String> {
    let is_name = |at: &usize| is_word(code.text(*at)) && code.owner(*at).is_none();
    let paths = places
        .take(TOKENS_MAX)
        .filter(is_name)
        .map(|at| code.path(at));
    let uncalled = paths.filter(|(_, after)| !code.is(*after, "( {"));
    uncalled.map(|(name, _)| name).collect()
}

/// Returns the variables from which a list gets its values in a block.
pub(super) fn sources(code: &Tokens<'_>, list: &str, block: usize) -> Vec<String> {
    let values = mentions(code, list, block).filter_map(|at| assigned(code, at));
    variables(code, values.flat_map(|it| it..end_of_statement(code, it)))
}

/// Returns the changes to a list in a block.
pub(super) fn changes(code: &Tokens<'_>, list: &str, block: usize) -> Vec<Change> {
    let change = |at| {
        let effect = effect(code, list, at, block)?;
        Some(Change { at, effect })
    };
    mentions(code, list, block).filter_map(change).collect()
}

fn mentions(code: &Tokens<'_>, list: &str, block: usize) -> impl Iterator<Item = usize> {
    code.inside(block)
        .filter(move |at| is_named(code, *at, list))
        .take(MENTIONS_MAX)
}

fn is_named(code: &Tokens<'_>, at: usize, name: &str) -> bool {
    name.starts_with(code.text(at)) && code.owner(at).is_none() && code.path(at).0 == name
}

/// Returns the place of the value that the name in a place gets. In `a, b = x, y`, each name has its own.
fn assigned(code: &Tokens<'_>, name: usize) -> Option<usize> {
    let last = code.path(name).1 - 1;
    let first_value = code.assigned(last)?;

    let end = end_of_statement(code, first_value);
    let of_statement = code.onward(first_value).take_while(|at| *at < end);
    let values = Vec::from_iter(of_statement.filter(|at| code.is(at - 1, "= := ,")));
    let later_names = (last..first_value).filter(|at| code.is(*at, ",")).count();
    let value = values.into_iter().nth_back(later_names);
    Some(value.unwrap_or(first_value))
}

fn end_of_statement(code: &Tokens<'_>, at: usize) -> usize {
    // Beyond the end of the text, a place has no next one.
    let second = code.get(at).next.max(at + 1);
    let mut rest = code.onward(second).take(TOKENS_MAX);
    let next = rest.find(|it| code.is(*it, ";") || code.begins_statement(*it));
    next.unwrap_or(code.inside(code.get(at).parent).end)
}

/// Returns what the statement with a mention of a list does to it.
fn effect(code: &Tokens<'_>, list: &str, at: usize, block: usize) -> Option<Effect> {
    if code.is(at - 1, "(") && code.is(at - 2, "clear") {
        return Some(Effect::Empties);
    }
    if code.is(at - 1, "(") && code.is(at - 2, "delete") {
        return Some(Effect::Shortens);
    }

    let value = assigned(code, at)?;
    if is_empty(code, value) {
        // A declaration takes nothing away.
        let is_declared = code.is(value - 1, ":=") || code.is(at - 1, "var");
        return (!is_declared).then_some(Effect::Empties);
    }
    Some(if is_part(code, value, list, block) {
        Effect::Shortens
    } else {
        Effect::Fills
    })
}

/// Returns whether a value is `nil`, `[]string{}`, `make([]string, 0)` or `seeds[:0]`.
fn is_empty(code: &Tokens<'_>, value: usize) -> bool {
    let begins = |at: usize, words: &[&str]| (at..).zip(words).all(|(at, it)| code.text(at) == *it);
    let after_name = code.path(value).1;
    code.is(value, "nil")
        || begins(value, &["[]", "string", "{", "}"])
        || begins(value, &["make", "(", "[]", "string", ",", "0"])
        || begins(after_name, &["[", ":", "0", "]"])
}

/// Returns whether a value has only some of the items of a list.
fn is_part(code: &Tokens<'_>, value: usize, list: &str, block: usize) -> bool {
    let (name, after) = code.path(value);
    if !code.is(after, "(") {
        return is_slice(code, value, list) || is_selection(code, &name, list, block);
    }

    let arguments = Vec::from_iter(code.items(after).take(TOKENS_MAX));
    if let ("append", &[head, tail]) = (&*name, &arguments[..]) {
        // `append(seeds[:i], seeds[i+1:]...)` leaves an item out, but `append(seeds[1:], seeds[:1]...)` only rotates the list.
        let has_start = code.is(code.path(head).1 + 1, ":");
        return has_start && is_slice(code, head, list) && is_slice(code, tail, list);
    }
    let name = name.to_lowercase();
    OF_REMOVAL.iter().any(|it| name.contains(it))
        && arguments.iter().any(|at| is_named(code, *at, list))
}

/// Returns whether a value is a part like `seeds[1:]`, and neither the whole `seeds[:]` nor the item `seeds[i+1]`.
fn is_slice(code: &Tokens<'_>, value: usize, list: &str) -> bool {
    let bracket = code.path(value).1;
    let mut bounds = code.inside(bracket).take(TOKENS_MAX);
    is_named(code, value, list)
        && code.is(bracket, "[")
        && bounds.len() > 1
        && bounds.any(|at| code.is(at, ":"))
}

/// Returns whether a block copies some items of a list into another, as in `for _, s := range seeds { if … { rest = append(rest, s) } }`.
fn is_selection(code: &Tokens<'_>, other: &str, list: &str, block: usize) -> bool {
    let appends = mentions(code, other, block).filter(|at| code.is(at - 2, "append"));
    let appends = Vec::from_iter(appends);
    let mut ranges = mentions(code, list, block).filter(|at| code.is(at - 1, "range"));

    ranges.any(|range| {
        let item = code.text(range - 3);
        let body = code.path(range).1;
        let may_skip = code.inside(body).any(|at| code.is(at, "if"));
        let copies_item = |at: &usize| code.text(code.path(*at).1 + 1) == item;
        let mut in_loop = appends.iter().filter(|at| code.inside(body).contains(at));
        may_skip && in_loop.any(copies_item)
    })
}
