//! The conditions in patterns, like `%statement`: what has to hold around an idiom. The script need not be valid Rhai.

use std::ops::Range;

use super::structure::{
    begins_line, function_around, function_keyword, indented_block, is_literal_brace, line_start,
    parts, rest_of_statement, value_before, with_callees,
};
use super::types::{Type, type_after, type_before, types_around};
use crate::protocol::script::tokens::{Token, Tokens};
use crate::protocol::script::tutor::lost_changes::{
    enclosing_bracket, is_changed, is_field, later_mentions, sets_field,
};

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
    let previous = tokens.text_before(index);
    let next = tokens.text(index);
    let also = |other: &str| holds(other, tokens, start, index);
    match condition {
        "line" => is_between_lines(tokens, index),
        "top" => is_at_margin(tokens, index),
        "statement" => is_statement_start(tokens, index),
        "end" => is_statement_end(tokens, index),
        "value" => is_value_start(tokens, index),
        "start" => {
            previous != "??" && also("value")
                || matches!(previous, "=>" | "|" | "{" | "+=" | "else")
        }
        "operand" => also("start") || matches!(previous, "if" | "while" | "&&" | "||" | ";" | "}"),
        "stop" => matches!(next, ")" | "]" | ",") || also("end"),
        "whole" => also("stop") || matches!(next, "{" | ":" | "and" | "or" | "&&" | "||" | "else"),
        "assigned" => is_assigned_value(tokens, index),
        "call" => next == "(" && tokens.text_before(start) != "fn",
        "unset" => next != "(" && !sets_field(tokens, previous),
        "new" => is_new_variable(tokens, index - 1),
        "changed" => tokens.all[start].depth > 0 && is_changed_later(tokens, index - 1),
        "outlives" => outlives_block(tokens, index - 1),
        "blockless" => !has_block(tokens, start..index),
        "literal" => next == "#{" || is_literal_brace(tokens, index),
        "written" => matches!(next, "." | "[") && is_changed(tokens, start),
        "fields" => !has_quoted_keys(tokens),
        "local" => !is_field_of_this(tokens, previous),
        "stored" => !also("outlives") && (also("python") || is_stored(tokens, start, previous)),
        "builtin" => !is_defined_by_script(tokens, previous),
        "node" => NODE_FUNCTIONS.contains(&previous) && also("call") && also("builtin"),
        "list" => is_name_of_list(tokens, previous),
        "map" => is_set_to(tokens, previous, &["#{", "{", "Map", "dict"]),
        "nomap" => !also("map"),
        "keyed" => type_before(tokens, index).map_or_else(|| also("map"), |it| it == Type::Map),
        "unkeyed" => !also("keyed"),
        "python" => function_keyword(tokens, start) == "def",
        "javascript" => function_keyword(tokens, start) == "function",
        "coerced" => is_coerced(tokens, start, index),
        "composite" => type_after(tokens, index).is_some_and(|it| !it.is_plain()),
        "extended" => is_list_extended(tokens, start, index),
        "spelled" => is_spelled_differently(tokens, index),
        "argument" => matches!(previous, "(" | ",") && !is_in_block(tokens, index),
        "docstring" => is_docstring(tokens, index),
        "ordered" => may_order_matter(tokens, index),
        "integral" => !has_fraction_around(tokens, index - 1),
        "unseeded" => !has_second_argument(tokens, index),
        "signed" => has_signed_remainder(tokens, index),
        "set" => serves_as_set(tokens, start),
        "steady" => is_steady_loop(tokens, start, index),
        "braceless" => is_braceless_statement(tokens, index),
        "division" => is_floor_division(tokens, index),
        "unfinished" => lacks_semicolon(tokens, index) && !also("division"),
        _ => unreachable!("BUG: the table has an unknown condition"),
    }
}

/// Returns whether a token begins a line, or a comment of Python.
fn is_between_lines(tokens: &Tokens<'_>, index: usize) -> bool {
    begins_line(tokens, index) || tokens.text(index) == "#"
}

/// Returns whether a token is in the first column, outside all brackets.
fn is_at_margin(tokens: &Tokens<'_>, index: usize) -> bool {
    let token = tokens.all.get(index);
    token.is_some_and(|token| token.depth == 0 && token.place.column == 1)
}

/// Returns whether a statement begins at a token: after a brace or a semicolon, or in a line that does not continue the one above.
fn is_statement_start(tokens: &Tokens<'_>, index: usize) -> bool {
    let previous = tokens.text_before(index);
    if matches!(previous, "" | "{" | "}" | ";") && !tokens.is_brace_in_text(index.wrapping_sub(1)) {
        return true;
    }
    is_between_lines(tokens, index)
        && is_in_block(tokens, index)
        && !matches!(previous, "=" | "=>" | "+" | "-" | "&&" | "||" | "?" | ",")
}

/// Returns whether a statement ends before a token.
fn is_statement_end(tokens: &Tokens<'_>, index: usize) -> bool {
    let next = tokens.text(index);
    matches!(next, ";" | "}" | "#" | "")
        || is_between_lines(tokens, index)
            && next.starts_with(char::is_alphabetic)
            && is_in_block(tokens, index)
}

/// Returns whether a value begins at a token, so that a brace there begins no block.
fn is_value_start(tokens: &Tokens<'_>, index: usize) -> bool {
    let previous = tokens.text_before(index);
    matches!(previous, "=" | ":" | "??" | "(" | "[" | "return")
        || previous == "," && !is_in_block(tokens, index)
}

/// Returns whether the value of a variable, a field or a `return` begins at a token.
fn is_assigned_value(tokens: &Tokens<'_>, index: usize) -> bool {
    let previous = tokens.text_before(index);
    matches!(previous, ":" | "return") || previous == "=" && tokens.text_before(index - 1) != "]"
}

/// Returns whether a later mention of the variable at an index changes that variable.
fn is_changed_later(tokens: &Tokens<'_>, name: usize) -> bool {
    later_mentions(tokens, name).any(|it| is_changed(tokens, it))
}

/// Returns whether a block begins in some code, outside its brackets.
fn has_block(tokens: &Tokens<'_>, code: Range<usize>) -> bool {
    parts(tokens, code).any(|it| tokens.text(it) == "{" && !is_literal_brace(tokens, it))
}

/// Returns whether a script uses that name as a field of `this` or `self`.
fn is_field_of_this(tokens: &Tokens<'_>, name: &str) -> bool {
    ["this", "self"]
        .iter()
        .any(|owner| tokens.find_all(&[owner, ".", name]).next().is_some())
}

/// Returns whether the function around an index stores a variable in a field of the same name, as in `this.seen = seen`.
fn is_stored(tokens: &Tokens<'_>, index: usize, name: &str) -> bool {
    let assignment = [".", name, "=", name];
    let mut assignments = tokens.find_all(&assignment);
    assignments.any(|it| function_around(tokens, index).contains(&it))
}

/// Returns whether a script has a function of that name, or sets a field of that name.
fn is_defined_by_script(tokens: &Tokens<'_>, name: &str) -> bool {
    tokens.top_level_names("fn").any(|it| it.text == name) || sets_field(tokens, name)
}

/// Returns whether a name is `peers`, or one that the script somewhere sets to a list or a set.
fn is_name_of_list(tokens: &Tokens<'_>, name: &str) -> bool {
    name == "peers"
        || is_set_to_method_result(tokens, name)
        || is_set_to(tokens, name, &["[", "Set", "set"])
}

/// Returns whether the sign before `index` compares values of different types, lists or maps of JavaScript, or what may be true or false
/// with 0 or 1. The match begins at `start`.
fn is_coerced(tokens: &Tokens<'_>, start: usize, index: usize) -> bool {
    match likely_types_around(tokens, index - 1) {
        [Some(left), Some(right)] => {
            left != right || !left.is_plain() && holds("javascript", tokens, start, index)
        }
        [None, Some(Type::Number)] => {
            matches!(tokens.text(index), "0" | "1") && may_be_truth(tokens, index - 1)
        }
        _ => false,
    }
}

/// Returns whether the sign before `index` adds something to a list that is not known to be a list of Python. The match begins at `start`.
fn is_list_extended(tokens: &Tokens<'_>, start: usize, index: usize) -> bool {
    let [before, added] = types_around(tokens, index - 1);
    let is_list = before.map_or_else(
        || holds("list", tokens, start, index - 1),
        |it| it == Type::List,
    );
    is_list && (holds("javascript", tokens, start, index) || added != Some(Type::List))
}

/// Returns the types on both sides of a sign. A field of an unknown map is taken to be what a map in the script has under that key.
fn likely_types_around(tokens: &Tokens<'_>, sign: usize) -> [Option<Type>; 2] {
    let of_field = |end: usize| {
        let key = (tokens.text(end.wrapping_sub(2)) == ".").then_some(tokens.text_before(end))?;
        tokens
            .find_all(&[key, ":"])
            .find_map(|it| type_after(tokens, it + 2))
    };

    let [before, after] = types_around(tokens, sign);
    [
        before.or_else(|| of_field(sign)),
        after.or_else(|| of_field(tokens.chain_ends(sign + 1).pop()?)),
    ]
}

/// Returns whether the value before a sign lies in a list or a map into which the script puts true or false.
fn may_be_truth(tokens: &Tokens<'_>, sign: usize) -> bool {
    let is_root =
        |it: &usize| tokens.all[*it].is_name() && !matches!(tokens.text(*it), "this" | "self");
    let Some(root) = value_before(tokens, sign).and_then(|mut value| value.find(is_root)) else {
        return false;
    };

    let gets_truth = |place: usize| {
        let mut rest = (place + 1..tokens.all.len())
            .take_while(|it| !begins_line(tokens, *it) && tokens.text(*it) != ";");
        rest.any(|it| {
            matches!(tokens.text(it), "true" | "false" | "True" | "False")
                && matches!(tokens.text_before(it), "=" | ":" | "[" | "(" | ",")
        })
    };
    tokens.find_all(&[tokens.text(root)]).any(gets_truth)
}

/// Returns whether the value at an index goes into a string, by the `+` before it or in `${ }`, and Rhai spells it in its own way.
fn is_spelled_differently(tokens: &Tokens<'_>, index: usize) -> bool {
    let is_composite = |it: Option<Type>| it.is_some_and(|it| !it.is_plain());
    if tokens.text_before(index) == "+" {
        let types = types_around(tokens, index - 1);
        return types.contains(&Some(Type::Text)) && types.into_iter().any(is_composite);
    }

    let is_whole_part = tokens.text_before(index) == "{" && tokens.is_brace_in_text(index - 1);
    let is_printed = || (line_start(tokens, index)..index).any(|it| tokens.text(it) == "print");
    is_whole_part && is_composite(type_after(tokens, index)) && !is_printed()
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

/// Returns whether a variable that is set here is read later, where the block of each assignment to it has ended.
fn outlives_block(tokens: &Tokens<'_>, name: usize) -> bool {
    let has_indented_blocks = function_around(tokens, name)
        .any(|it| tokens.text(it) == ":" && holds("line", tokens, it, it + 1));
    let scope_end = |index: usize| {
        let depth = tokens.all[index].depth;
        let column = tokens.all[line_start(tokens, index)].place.column;
        let is_outside = |it: &usize| {
            let token = tokens.all[*it];
            let is_dedented = has_indented_blocks
                && begins_line(tokens, *it)
                && token.place.column < column
                && token.text != "#";
            token.depth < depth || token.depth == depth && is_dedented
        };
        (index..tokens.all.len())
            .find(is_outside)
            .unwrap_or(tokens.all.len())
    };

    let mut end = scope_end(name);
    later_mentions(tokens, name).any(|index| {
        let is_set = tokens.text(index + 1) == "="
            || matches!(tokens.text_before(index), "for" | "let" | "const" | "|");
        if is_set {
            end = end.max(scope_end(index));
        }
        index >= end
    })
}

fn is_docstring(tokens: &Tokens<'_>, index: usize) -> bool {
    ["\"\"\"", "'''"]
        .iter()
        .any(|quotes| tokens.text(index).starts_with(quotes))
}

/// Returns whether the list that ends before a token is used for more than a sum, a size, an extreme or a sorted copy.
fn may_order_matter(tokens: &Tokens<'_>, end: usize) -> bool {
    let Some(list) = value_before(tokens, end) else {
        return true;
    };
    let function = tokens.text(list.start.wrapping_sub(2));
    let is_summed_up = tokens.text_before(list.start) == "("
        && matches!(function, "sum" | "len" | "min" | "max" | "sorted" | "set");
    let is_orderless_method = matches!(
        [tokens.text(end), tokens.text(end + 1)],
        [
            ".",
            "order" | "sum" | "len" | "length" | "contains" | "includes" | "has"
        ]
    );
    if is_summed_up || is_orderless_method {
        return false;
    }
    if tokens.text_before(list.start) != "in" {
        return true;
    }

    // After `in`, it is searched or gone through.
    let keyword = list.start.wrapping_sub(3);
    match (tokens.text(keyword), tokens.text(end)) {
        ("for", "{") => {
            may_depend_on_order(tokens, end..tokens.index_after_group(end).unwrap_or(end))
        }
        ("for", ":") => may_depend_on_order(tokens, indented_block(tokens, keyword, end + 1)),
        ("for", _) => true,
        _ => tokens.text(keyword + 1) == ")" && tokens.text(end) == "{",
    }
}

/// Returns whether the body of a loop does more than to send, to count, to keep an extreme, and to fill sets and the rows of its keys.
fn may_depend_on_order(tokens: &Tokens<'_>, body: Range<usize>) -> bool {
    let key = tokens.text(line_start(tokens, body.start.saturating_sub(1)) + 1);
    let is_own_row =
        |sign: usize| tokens.source_text(sign.saturating_sub(3)..sign) == format!("[{key}]");
    let is_count = |sign: usize| {
        let assignment = [tokens.text_before(sign), "="];
        tokens
            .find_all(&assignment)
            .any(|it| tokens.all.get(it + 2).is_some_and(Token::is_number))
    };

    with_callees(tokens, body)
        .into_iter()
        .any(|index| match tokens.text(index) {
            "push" | "append" | "insert" | "print" | "log" | "return" | "break" | "pop"
            | "shift" | "set" => true,
            "=" => {
                !is_own_row(index)
                    && tokens.text(index.wrapping_sub(2)) != "let"
                    && !matches!(tokens.text(index + 1), "max" | "min")
            }
            "+=" => !is_own_row(index) && !is_count(index),
            _ => false,
        })
}

/// Returns whether a side of a sign is a fraction, or a name that the script sets only to fractions and to results of its own value.
fn has_fraction_around(tokens: &Tokens<'_>, sign: usize) -> bool {
    let is_fraction = |mut code: Range<usize>| {
        let is_rounded = code.clone().any(|it| {
            matches!(
                tokens.text(it),
                "round" | "floor" | "ceil" | "to_int" | "int" | "len"
            )
        });
        !is_rounded && code.any(|it| tokens.may_make_fraction(it))
    };
    let holds_fraction = |name: &str| {
        let assignment = [name, "="];
        let values = Vec::from_iter(
            tokens
                .find_all(&assignment)
                .map(|it| rest_of_statement(tokens, it + 2)),
        );
        let has_name = |mut value: Range<usize>| value.any(|it| tokens.text(it) == name);
        values.iter().cloned().any(is_fraction)
            && values
                .into_iter()
                .all(|it| is_fraction(it.clone()) || has_name(it))
    };

    let after = tokens.chain_ends(sign + 1).pop().map(|end| sign + 1..end);
    let mut sides = value_before(tokens, sign).into_iter().chain(after);
    sides.any(|side| is_fraction(side.clone()) || holds_fraction(tokens.text(side.end - 1)))
}

/// Returns whether a call has a second argument, given the first token of its first, which may be a closure.
fn has_second_argument(tokens: &Tokens<'_>, first: usize) -> bool {
    let end = tokens.index_after_group(first - 1).unwrap_or_default();
    let start = tokens.closure_body_start(first).unwrap_or(first);
    parts(tokens, start..end).any(|it| tokens.text(it) == ",")
}

/// Returns whether the sign of a remainder can matter, given the index of its divisor. JavaScript's is that of Rhai.
fn has_signed_remainder(tokens: &Tokens<'_>, divisor: usize) -> bool {
    let end = tokens.chain_ends(divisor).pop().unwrap_or(divisor);
    function_keyword(tokens, divisor) != "function"
        && tokens.all.iter().any(|it| matches!(it.text, "-" | "-="))
        && !matches!([tokens.text(end), tokens.text(end + 1)], ["==" | "!=", "0"])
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

/// Returns whether the comment before a token can be the rest of Python's `n // 2`.
fn is_floor_division(tokens: &Tokens<'_>, index: usize) -> bool {
    let is_word = |token: &Token<'_>| token.is_name() || token.is_number();
    let previous = tokens.all[index - 1];
    if !begins_line(tokens, index) || !is_word(&previous) && !matches!(previous.text, ")" | "]") {
        return false;
    }
    let Some(comment) = tokens
        .rest_of_line(index - 1)
        .trim_start()
        .strip_prefix("//")
    else {
        return false;
    };

    let comment = Tokens::new(comment);
    let is_operand =
        |token: &Token<'_>| is_word(token) && !matches!(token.text, "and" | "or" | "not" | "is");
    let is_known = |first: &Token<'_>| {
        first.is_number()
            || matches!(first.text, "(" | "-" | "=" | "self")
            || first.is_name()
                && (comment.text(1) == "(" || tokens.all.iter().any(|it| it.text == first.text))
    };
    comment.all.first().is_some_and(is_known)
        && !comment
            .all
            .windows(2)
            .any(|pair| pair.iter().all(is_operand))
}

/// Returns whether a statement ends with its line, before that token or Python's comment there, and no brace closes its block.
fn lacks_semicolon(tokens: &Tokens<'_>, index: usize) -> bool {
    let next_index = (index..)
        .find(|it| tokens.text(*it) != "#")
        .unwrap_or(index);
    let last = tokens.all[index - 1];
    let next = tokens.text(next_index);
    let begins_statement = match next {
        "else" => tokens.text(next_index + 1) == ":",
        "in" | "and" | "or" | "catch" | "instanceof" => false,
        "" => last.depth == 0,
        _ => next.starts_with(|c: char| c.is_alphabetic() || c == '_'),
    };
    if !begins_line(tokens, next_index) || !begins_statement {
        return false;
    }
    let is_in_literal =
        enclosing_bracket(tokens, next_index).is_some_and(|it| is_literal_brace(tokens, it));
    if !is_in_block(tokens, next_index) || is_in_literal && tokens.text(next_index) == "for" {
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
                || matches!(tokens.text_before(opening()), "=" | "return")
                || is_assignment_line(tokens, index - 1)
        }
        ")" => {
            !matches!(tokens.text_before(opening()), "if" | "for" | "while")
                || function_keyword(tokens, index - 1) == "def"
        }
        "]" | "return" | "break" | "continue" | "++" | "--" => true,
        _ => {
            last.is_name()
                || last.is_number()
                || last.is_closing_bracket()
                || last.is_quoted() && !is_docstring(tokens, index - 1)
        }
    }
}

/// Returns whether the line of a token has an `=` before it, in the same brackets.
fn is_assignment_line(tokens: &Tokens<'_>, index: usize) -> bool {
    tokens.all[line_start(tokens, index)..index]
        .iter()
        .any(|it| it.text == "=" && it.depth == tokens.all[index].depth)
}
