//! The lines, functions and blocks of a script that may be Rhai, Python, JavaScript or a mix of them.

use std::ops::Range;

use crate::protocol::script::tokens::{Token, Tokens};
use crate::protocol::script::tutor::lost_changes::{declares, is_field};

/// The most tokens of a value like `a.b[1]` whose beginning is looked for.
const VALUE_TOKENS_MAX: usize = 60;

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

/// Returns the tokens from `start` on that belong to Python's block with its heading at another token.
pub(super) fn indented_block(tokens: &Tokens<'_>, heading: usize, start: usize) -> Range<usize> {
    let column = tokens.all[line_start(tokens, heading)].place.column;
    let depth = tokens.all[heading].depth;
    let is_inside = |index: &usize| {
        let token = tokens.all[*index];
        let is_indented =
            !begins_line(tokens, *index) || token.place.column > column || token.text == "#";
        token.depth > depth || token.depth == depth && (is_indented || token.is_closing_bracket())
    };
    let is_code = |index: &usize| tokens.text(line_start(tokens, *index)) != "#";
    let last = (start..tokens.all.len())
        .take_while(is_inside)
        .filter(is_code)
        .last();
    start..last.map_or(start, |last| last + 1)
}

fn is_function_keyword(tokens: &Tokens<'_>, index: usize) -> bool {
    tokens.all[index].depth == 0 && matches!(tokens.text(index), "fn" | "def" | "function")
}

/// Returns the tokens of the function around one, from its keyword up to the next function.
pub(super) fn function_around(tokens: &Tokens<'_>, index: usize) -> Range<usize> {
    let is_keyword = |it: &usize| is_function_keyword(tokens, *it);
    let start = (0..tokens.all.len().min(index + 1)).rfind(is_keyword);
    start.unwrap_or_default()
        ..(index + 1..tokens.all.len())
            .find(is_keyword)
            .unwrap_or(tokens.all.len())
}

/// Returns the keyword of the function around a token: `fn`, `def` or `function`.
pub(super) fn function_keyword<'a>(tokens: &Tokens<'a>, index: usize) -> &'a str {
    tokens.text(function_around(tokens, index).start)
}

/// Returns the tokens of each function, as [`function_around`] does.
pub(super) fn functions(tokens: &Tokens<'_>) -> Vec<Range<usize>> {
    let keywords = (0..tokens.all.len()).filter(|it| is_function_keyword(tokens, *it));
    keywords.map(|it| function_around(tokens, it)).collect()
}

/// Returns the statements of a function, given the index of its keyword.
pub(super) fn function_body(tokens: &Tokens<'_>, keyword: usize) -> Range<usize> {
    let start = tokens
        .index_after_group(keyword + 2)
        .unwrap_or(tokens.all.len());
    if tokens.text(start) == "{" {
        return start..tokens.index_after_group(start).unwrap_or(tokens.all.len());
    }
    indented_block(tokens, keyword, start)
}

/// Returns whether the function around a token has something that only Python has.
pub(super) fn is_python(tokens: &Tokens<'_>, index: usize) -> bool {
    function_around(tokens, index).any(|it| match tokens.text(it) {
        "def" | "elif" | "#" => true,
        word @ ("self" | "None" | "True" | "False") => {
            !is_field(tokens, it) && !declares(tokens, word)
        }
        ":" => {
            begins_line(tokens, it + 1)
                && matches!(
                    tokens.text(line_start(tokens, it)),
                    "if" | "else" | "for" | "while"
                )
        }
        _ => false,
    })
}

/// Returns `def` or `function`, for the language in which the foreign function around a token seems to be written.
pub(super) fn language_keyword(tokens: &Tokens<'_>, index: usize) -> &'static str {
    const JAVASCRIPT: [&str; 13] = [
        "function",
        "const",
        "var",
        "console",
        "Math",
        "Object",
        "null",
        "undefined",
        "===",
        "!==",
        "++",
        "?",
        "of",
    ];
    let function = function_around(tokens, index);
    let has_switch = function.clone().any(|it| tokens.text(it) == "switch");
    let is_javascript =
        |it: usize| JAVASCRIPT.contains(&tokens.text(it)) || tokens.text(it) == "=>" && !has_switch;
    let mut words = function.start..function_body(tokens, function.start).end;

    if tokens.text(function.start) == "function"
        || !is_python(tokens, index) && words.any(is_javascript)
    {
        "function"
    } else {
        "def"
    }
}

/// Returns the tokens of the script's function of that name.
pub(super) fn function_named(tokens: &Tokens<'_>, name: &str) -> Option<Range<usize>> {
    let is_definition = |it: &usize| {
        tokens.text(*it) == name
            && tokens.all[*it].depth == 0
            && matches!(tokens.text_before(*it), "fn" | "def" | "function")
    };
    Some(function_around(
        tokens,
        (0..tokens.all.len()).find(is_definition)?,
    ))
}

/// Returns the names of the parameters of a function, given the index of its keyword.
pub(super) fn parameters<'a>(tokens: &Tokens<'a>, keyword: usize) -> Vec<&'a str> {
    let end = tokens.index_after_group(keyword + 2).unwrap_or_default();
    let names = (keyword + 2..end)
        .filter(|it| matches!(tokens.text_before(*it), "(" | ",") && tokens.all[*it].is_name());
    names
        .map(|it| tokens.text(it))
        .filter(|name| *name != "self")
        .collect()
}

/// Returns the indices of some code, and of the script's functions that it calls, directly or not.
pub(super) fn with_callees(tokens: &Tokens<'_>, code: Range<usize>) -> Vec<usize> {
    let mut indices = Vec::from_iter(code);
    let mut called = Vec::new();
    let mut next = 0;
    while let Some(&index) = indices.get(next) {
        let name = tokens.text(index);
        if tokens.text(index + 1) == "(" && !called.contains(&name) {
            called.push(name);
            indices.extend(function_named(tokens, name).unwrap_or_default());
        }
        next += 1;
    }
    indices
}

/// Returns the places in a range at which a name is a variable.
pub(super) fn mentions<'a>(
    tokens: &'a Tokens<'_>,
    range: Range<usize>,
    name: &'a str,
) -> impl Iterator<Item = usize> + 'a {
    range.filter(move |it| tokens.text(*it) == name && !is_field(tokens, *it))
}

/// Returns the tokens of the value like `a.b[1]` that ends before an index.
pub(super) fn value_before(tokens: &Tokens<'_>, end: usize) -> Option<Range<usize>> {
    let mut starts = end.saturating_sub(VALUE_TOKENS_MAX)..end;
    Some(starts.find(|start| tokens.chain_ends(*start).contains(&end))?..end)
}

/// Returns the first token of each part of a range. Anything in brackets is one part.
pub(super) fn parts<'a>(
    tokens: &'a Tokens<'_>,
    range: Range<usize>,
) -> impl Iterator<Item = usize> + 'a {
    let starts = std::iter::successors(Some(range.start), |it| tokens.index_after_group(*it));
    starts.take_while(move |it| *it < range.end)
}

/// Returns the rest of the statement or of the brackets from a token on.
pub(super) fn rest_of_statement(tokens: &Tokens<'_>, start: usize) -> Range<usize> {
    let is_end = |it: &usize| {
        let token = tokens.all[*it];
        let begins_statement = *it > start
            && begins_line(tokens, *it)
            && token
                .text
                .starts_with(|c: char| c.is_alphabetic() || c == '_');
        token.is_closing_bracket() || matches!(token.text, ";" | "#") || begins_statement
    };
    start
        ..parts(tokens, start..tokens.all.len())
            .find(is_end)
            .unwrap_or(tokens.all.len())
}

/// Returns whether a token is a `{` in the place of a value, which is a map or a set in Python and JavaScript.
pub(in crate::protocol::script::tutor) fn is_literal_brace(
    tokens: &Tokens<'_>,
    index: usize,
) -> bool {
    let previous = tokens.text_before(index);
    let is_after_heading = previous == ":" && begins_line(tokens, index);
    tokens.text(index) == "{"
        && !is_after_heading
        && matches!(
            previous,
            "=" | ":"
                | "("
                | "["
                | ","
                | "?"
                | "??"
                | "||"
                | "|"
                | "+"
                | "+="
                | "=="
                | "!="
                | "or"
                | "in"
                | "return"
        )
}

/// Returns the first bracket or quote that has no partner. After it, nothing is certain about blocks and texts.
pub(super) fn unmatched_token<'a>(tokens: &Tokens<'a>) -> Option<Token<'a>> {
    let mut open: Vec<Token<'a>> = Vec::new();
    for &token in &tokens.all {
        let is_open_text = token.text.starts_with('`')
            && !token.is_opening_bracket()
            && !token.is_closing_bracket()
            && !token.text[1..].ends_with('`');
        if matches!(token.text, "\"" | "'") || is_open_text {
            return Some(token);
        } else if token.is_opening_bracket() {
            open.push(token);
        } else if token.is_closing_bracket() {
            let Some(opening) = open.pop() else {
                return Some(token);
            };
            let is_pair = matches!(
                (opening.text, token.text),
                ("(", ")") | ("[", "]") | ("{" | "#{", "}")
            ) || opening.text.starts_with('`') && token.text.ends_with('`');
            if !is_pair {
                return Some(opening);
            }
        }
    }
    open.pop()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bracket_that_another_kind_closes_has_no_partner() {
        let unmatched = |source| unmatched_token(&Tokens::new(source)).map(|token| token.text);

        assert_eq!(unmatched("f([1], #{ a: `${2}` })"), None);
        assert_eq!(unmatched("f([1))"), Some("["));
    }
}
