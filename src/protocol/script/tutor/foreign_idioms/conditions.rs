//! The conditions in patterns, like `%statement`: what has to hold around an idiom. The script need not be valid Rhai.

use crate::protocol::script::tutor::lost_changes::{
    enclosing_bracket, is_changed, is_field, later_mentions, sets_field,
};
use crate::protocol::script::tokens::{Token, Tokens};

const NODE_FUNCTIONS: [&str; 7] = [
    "send",
    "wake",
    "new_id",
    "random",
    "random_peer",
    "random_peers",
    "now",
];

/// Returns whether a condition holds before the token with `index`, in a match that begins at `start`. The table explains them.
pub(super) fn holds(condition: &str, tokens: &Tokens<'_>, start: usize, index: usize) -> bool {
    let (previous, next) = (tokens.text_before(index), tokens.text(index));
    let also = |other: &str| holds(other, tokens, start, index);
    let is_continued = || matches!(previous, "=" | "=>" | "+" | "-" | "&&" | "||" | "?" | ",");
    match condition {
        "line" => begins_line(tokens, index) || next == "#",
        "top" => tokens
            .all
            .get(index)
            .is_some_and(|token| token.depth == 0 && token.place.column == 1),
        "statement" => {
            matches!(previous, "" | "{" | "}" | ";")
                || also("line") && is_in_block(tokens, index) && !is_continued()
        }
        "end" => {
            matches!(next, ";" | "}" | "#" | "")
                || also("line") && next.starts_with(char::is_alphabetic)
        }
        "value" => {
            matches!(previous, "=" | ":" | "??" | "(" | "[" | "return")
                || previous == "," && !is_in_block(tokens, index)
        }
        "start" => {
            previous != "??" && also("value")
                || matches!(previous, "=>" | "|" | "{" | "+=" | "else")
        }
        "operand" => also("start") || matches!(previous, "if" | "while" | "&&" | "||" | ";" | "}"),
        "stop" => matches!(next, ")" | "]" | ",") || also("end"),
        "whole" => also("stop") || matches!(next, "{" | ":" | "and" | "or" | "&&" | "||" | "else"),
        "assigned" => {
            matches!(previous, ":" | "return")
                || previous == "=" && tokens.text_before(index - 1) != "]"
        }
        "call" => next == "(" && tokens.text_before(start) != "fn",
        "unset" => next != "(" && !sets_field(tokens, previous),
        "new" => is_new_variable(tokens, index - 1),
        "changed" => {
            tokens.all[start].depth > 0
                && later_mentions(tokens, index - 1).any(|it| is_changed(tokens, it))
        }
        "key" => previous != "default" && (!is_in_scope(tokens, index - 1) || also("fields")),
        "written" => matches!(next, "." | "[") && is_changed(tokens, start),
        "fields" => !has_quoted_keys(tokens),
        "local" => ["this", "self"]
            .iter()
            .all(|owner| tokens.find_all(&[owner, ".", previous]).next().is_none()),
        "builtin" => {
            tokens.top_level_names("fn").all(|it| it.text != previous)
                && !sets_field(tokens, previous)
        }
        "node" => NODE_FUNCTIONS.contains(&previous) && also("call") && also("builtin"),
        "list" => {
            previous == "peers"
                || is_set_to_method_result(tokens, previous)
                || is_set_to(tokens, previous, &["[", "Set", "set"])
        }
        "map" => is_set_to(tokens, previous, &["#{", "{", "Map", "dict"]),
        "nomap" => !also("map"),
        "set" => serves_as_set(tokens, start),
        "steady" => is_steady_loop(tokens, start, index),
        "braceless" => is_braceless_statement(tokens, index),
        "division" => is_floor_division(tokens, index),
        "unfinished" => lacks_semicolon(tokens, index) && !also("division"),
        _ => unreachable!("BUG: the table has an unknown condition"),
    }
}

/// Returns whether a token is the first of its line.
pub(super) fn begins_line(tokens: &Tokens<'_>, index: usize) -> bool {
    let line_of = |index: usize| tokens.all.get(index).map(|token| token.place.line);
    line_of(index) != line_of(index.wrapping_sub(1))
}

/// Returns the index of the first token in the line of another.
pub(super) fn line_start(tokens: &Tokens<'_>, index: usize) -> usize {
    (0..=index)
        .rfind(|it| begins_line(tokens, *it))
        .unwrap_or_default()
}

/// Returns whether a token is among statements, and not among arguments, items or fields.
fn is_in_block(tokens: &Tokens<'_>, index: usize) -> bool {
    enclosing_bracket(tokens, index).is_none_or(|opening| tokens.text(opening) == "{")
}

/// Returns whether a name occurs as a variable earlier in its function, outside the blocks that have ended.
fn is_in_scope(tokens: &Tokens<'_>, index: usize) -> bool {
    let mut ended_blocks = 0_usize;
    for earlier in (0..index).rev() {
        match tokens.text(earlier) {
            "fn" | "def" | "function" if tokens.all[earlier].depth == 0 => break,
            "}" => ended_blocks += 1,
            "{" | "#{" => ended_blocks = ended_blocks.saturating_sub(1),
            name if name == tokens.text(index)
                && ended_blocks == 0
                && !is_field(tokens, earlier) =>
            {
                return true;
            }
            _ => {}
        }
    }
    false
}

/// Returns whether a declaration of that name in a function would hide no other variable.
fn is_new_variable(tokens: &Tokens<'_>, index: usize) -> bool {
    let Token { text, depth, .. } = tokens.all[index];
    let is_global = || {
        tokens
            .find_all(&[text, "="])
            .any(|it| tokens.all[it].depth == 0 && !is_field(tokens, it))
    };
    depth > 0 && text != "this" && !is_in_scope(tokens, index) && !is_global()
}

/// Returns whether a script writes keys as Python does, in which a bare name is a variable.
fn has_quoted_keys(tokens: &Tokens<'_>) -> bool {
    tokens
        .all
        .windows(3)
        .any(|it| matches!(it[0].text, "{" | "#{") && it[1].is_quoted() && it[2].text == ":")
}

/// Returns whether a script sets a variable or a field of that name to something that begins so.
fn is_set_to(tokens: &Tokens<'_>, name: &str, beginnings: &[&str]) -> bool {
    let value =
        |index: usize| tokens.text(index + 2 + usize::from(tokens.text(index + 2) == "new"));
    name != "]"
        && tokens
            .find_all(&[name, "="])
            .any(|index| beginnings.contains(&value(index)))
}

/// Returns whether a script sets that name to the result of a method that returns a list.
fn is_set_to_method_result(tokens: &Tokens<'_>, name: &str) -> bool {
    let returns_list = |index: usize| match tokens.chain_ends(index + 2)[..] {
        [.., bracket, _] => {
            tokens.text(bracket) == "("
                && matches!(
                    tokens.text_before(bracket),
                    "filter" | "map" | "keys" | "values"
                )
        }
        _ => false,
    };
    name != "]" && tokens.find_all(&[name, "="]).any(returns_list)
}

/// Returns whether a list can stand in for the set that begins at `start`: nothing compares it, or calls its `remove`.
fn serves_as_set(tokens: &Tokens<'_>, start: usize) -> bool {
    let before = (line_start(tokens, start)..=start)
        .rev()
        .take_while(|it| tokens.text(*it) != ";");
    let names =
        before.filter(|it| tokens.all[*it].is_name() && !matches!(tokens.text(it + 1), "." | "]"));
    let names: Vec<&str> = names.map(|it| tokens.text(it)).collect();
    let needs_set = |index: usize| {
        let ends = tokens.chain_ends(index);
        let is_named = |end: &usize| names.contains(&tokens.text_before(*end));
        let mut ends = ends.into_iter().skip_while(|end| !is_named(end));
        let Some(end) = ends.find(|end| !matches!(tokens.text(*end), "[" | "(")) else {
            return false;
        };
        match tokens.text(end) {
            "." => tokens.text(end + 1) == "remove",
            "==" | "!=" => !matches!(tokens.text(end + 1), "(" | "None" | "null" | "undefined"),
            _ => matches!(tokens.text_before(index), "==" | "!="),
        }
    };
    !(0..tokens.all.len()).any(needs_set)
}

/// Returns whether the body of a loop changes nothing that its heading names.
fn is_steady_loop(tokens: &Tokens<'_>, start: usize, opening: usize) -> bool {
    let is_in_heading = |name: &str| {
        name != "this"
            && tokens.all[start..opening]
                .iter()
                .any(|it| it.is_name() && it.text == name)
    };
    let end = if tokens.text(opening) == "{" {
        tokens.index_after_group(opening)
    } else {
        (opening..tokens.all.len()).find(|it| {
            tokens.text(*it) == ";" && tokens.all[*it].depth <= tokens.all[opening].depth
        })
    };
    end.is_some_and(|end| {
        !(opening..end).any(|it| is_in_heading(tokens.text(it)) && is_changed(tokens, it))
    })
}

/// Returns whether a simple statement begins at a token, and not a block or the rest of a condition.
fn is_braceless_statement(tokens: &Tokens<'_>, index: usize) -> bool {
    let Some(token) = tokens.all.get(index) else {
        return false;
    };
    let is_jump = matches!(token.text, "return" | "break" | "continue" | "throw");
    is_jump || token.is_name() && !matches!(token.text, "and" | "or" | "not" | "is")
}

/// Returns whether the comment before a token looks like the rest of Python's `n // 2`.
fn is_floor_division(tokens: &Tokens<'_>, index: usize) -> bool {
    let previous = tokens.all[index - 1];
    let gap = tokens
        .source_text(index - 1..index + 1)
        .get(previous.text.len()..)
        .and_then(|it| it.lines().next());
    let Some(comment) = gap.and_then(|it| it.strip_prefix(" //").or(it.strip_prefix("//"))) else {
        return false;
    };

    let comment = Tokens::new(comment).all;
    let is_word = |token: &Token<'_>| token.is_name() || token.is_number();
    let is_known = |first: &Token<'_>| {
        first.is_number()
            || first.text == "len"
            || tokens.all.iter().any(|it| it.text == first.text)
    };
    (is_word(&previous) || matches!(previous.text, ")" | "]"))
        && comment.first().is_some_and(is_known)
        && !comment.windows(2).any(|pair| pair.iter().all(is_word))
}

/// Returns whether a statement ends with its line, before that token, and another follows.
fn lacks_semicolon(tokens: &Tokens<'_>, index: usize) -> bool {
    let (last, next) = (tokens.all[index - 1], tokens.text(index));
    let begins_statement = next.starts_with(char::is_alphabetic)
        && !matches!(next, "else" | "in" | "and" | "or" | "catch");
    if !begins_line(tokens, index) || !begins_statement || !is_in_block(tokens, index) {
        return false;
    }

    let opening = || {
        (0..index - 1)
            .rfind(|it| tokens.all[*it].depth == last.depth)
            .unwrap_or_default()
    };
    match last.text {
        "}" => {
            tokens.text(opening()) == "#{"
                || tokens.text_before(opening()) == "="
                || is_assignment_line(tokens, index - 1)
        }
        ")" => !matches!(tokens.text_before(opening()), "if" | "for" | "while"),
        "]" | "return" | "break" | "continue" | "++" | "--" => true,
        _ => last.is_name() || last.is_number() || last.is_quoted(),
    }
}

/// Returns whether the line of a token has an `=` before it, in the same brackets.
fn is_assignment_line(tokens: &Tokens<'_>, index: usize) -> bool {
    tokens.all[line_start(tokens, index)..index]
        .iter()
        .any(|it| it.text == "=" && it.depth == tokens.all[index].depth)
}
