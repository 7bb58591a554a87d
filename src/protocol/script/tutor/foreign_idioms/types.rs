//! The types that a script's text makes certain. Anything else is unknown, and never counts as safe.

use std::cell::Cell;
use std::ops::Range;

use super::structure::{
    begins_line, function_around, function_named, line_start, mentions, parameters, parts,
    rest_of_statement, value_before,
};
use crate::protocol::script::language::ON_REQUEST;
use crate::protocol::script::tokens::Tokens;
use crate::protocol::script::tutor::lost_changes::{is_changed, sets_field};

/// The most expressions that are examined to find one type.
const EXPRESSIONS_MAX: usize = 24;
/// The signs and words whose result is true or false, or else an error.
const TESTS: [&str; 16] = [
    "==", "!=", "===", "!==", "<", ">", "<=", ">=", "in", "is", "not", "!", "and", "or", "&&", "||",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Type {
    List,
    Map,
    Text,
    Number,
    Truth,
}

impl Type {
    /// Returns whether its values have no parts, so that a copy is as good as the original.
    pub(super) fn is_plain(self) -> bool {
        !matches!(self, Self::List | Self::Map)
    }
}

/// Returns the type that an expression has whenever it has a value.
pub(super) fn type_of(tokens: &Tokens<'_>, expression: Range<usize>) -> Option<Type> {
    Inference {
        tokens,
        expressions_left: &Cell::new(EXPRESSIONS_MAX),
    }
    .of_expression(expression)
}

/// Returns the type of the value like `a.b[1]` that ends before an index.
pub(super) fn type_before(tokens: &Tokens<'_>, end: usize) -> Option<Type> {
    type_of(tokens, value_before(tokens, end)?)
}

/// Returns the types of the values directly before and after a sign.
pub(super) fn types_around(tokens: &Tokens<'_>, sign: usize) -> [Option<Type>; 2] {
    let start = sign + 1 + usize::from(tokens.text(sign + 1) == "-");
    [type_before(tokens, sign), type_after(tokens, start)]
}

/// Returns the type of the value like `a.b[1]` that begins at an index.
pub(super) fn type_after(tokens: &Tokens<'_>, start: usize) -> Option<Type> {
    let is_brace = matches!(tokens.text(start), "{" | "#{");
    let end = if is_brace {
        tokens.index_after_group(start)
    } else {
        tokens.chain_ends(start).pop()
    };
    type_of(tokens, start..end?)
}

/// Returns whether a name is the parameter of `on_request`, and nothing changes that.
fn is_request(tokens: &Tokens<'_>, index: usize) -> bool {
    let name = tokens.text(index);
    let function = function_around(tokens, index);
    tokens.text(function.start + 1) == ON_REQUEST
        && parameters(tokens, function.start) == [name]
        && !mentions(tokens, function, name).any(|it| is_changed(tokens, it))
}

#[derive(Clone, Copy)]
struct Inference<'a> {
    tokens: &'a Tokens<'a>,
    expressions_left: &'a Cell<usize>,
}

impl Inference<'_> {
    fn of_expression(self, range: Range<usize>) -> Option<Type> {
        self.expressions_left
            .set(self.expressions_left.get().checked_sub(1)?);
        let tokens = self.tokens;
        let parts = Vec::from_iter(parts(tokens, range.clone()));
        let has = |texts: &[&str]| parts.iter().any(|it| texts.contains(&tokens.text(*it)));
        let has_shift = parts.iter().any(|it| {
            matches!(
                [tokens.text(*it), tokens.text(it + 1)],
                ["<", "<"] | [">", ">"]
            )
        });
        if has_shift
            || has(&[
                "?", "if", "for", "lambda", "=>", "|", "&", "^", ",", "=", "??",
            ])
        {
            return None;
        }
        if has(&TESTS) {
            return Some(Type::Truth);
        }

        let signs = parts
            .iter()
            .copied()
            .filter(|it| matches!(tokens.text(*it), "+" | "-" | "*" | "/" | "%"));
        let ends = Vec::from_iter(signs.chain([range.end]));
        let starts = std::iter::once(range.start).chain(ends.iter().map(|end| end + 1));
        let operands = starts
            .zip(&ends)
            .map(|(start, end)| start..*end)
            .filter(|it| !it.is_empty());
        let mut types = operands.map(|it| {
            if it == range {
                self.of_value(it)
            } else {
                self.of_expression(it)
            }
        });
        let first = types.next()??;
        types
            .all(|it| it == Some(first) || first == Type::Text)
            .then_some(first)
    }

    /// Returns the type of a value without operators.
    fn of_value(self, Range { start, end }: Range<usize>) -> Option<Type> {
        let tokens = self.tokens;
        let first = self.tokens.all[start];
        if tokens.index_after_group(start) == Some(end) {
            return match first.text {
                "[" => Some(Type::List),
                "#{" => Some(Type::Map),
                "{" => (end == start + 2
                    || parts(tokens, start + 1..end).any(|it| tokens.text(it) == ":"))
                .then_some(Type::Map),
                "(" => self.of_expression(start + 1..end - 1),
                "true" | "false" | "True" | "False" => Some(Type::Truth),
                _ if first.is_number() => Some(Type::Number),
                _ if first.is_name() => self.of_variable(start),
                _ => first
                    .text
                    .starts_with(['"', '\'', '`'])
                    .then_some(Type::Text),
            };
        }
        if first.text == "f" && end == start + 2 && tokens.all[start + 1].is_quoted() {
            return Some(Type::Text);
        }

        let ends = tokens.chain_ends(start);
        let [.., last_link, last_end] = ends[..] else {
            return None;
        };
        match (tokens.text(last_link), tokens.text(last_link + 1)) {
            _ if last_end != end => None,
            ("(", _) => self.of_call(start, last_link - 1),
            (".", "length") => (!sets_field(tokens, "length")).then_some(Type::Number),
            (".", "value") if last_link == start + 1 && is_request(tokens, start) => {
                Some(Type::Number)
            }
            ("[", "\"value\"" | "'value'")
                if last_link == start + 1 && is_request(tokens, start) =>
            {
                Some(Type::Number)
            }
            (".", field) if last_link == start + 1 && matches!(first.text, "this" | "self") => {
                self.of_field(field)
            }
            _ => None,
        }
    }

    /// Returns the type of the result of a function or a method, given the start of the chain and the index of the name.
    fn of_call(self, start: usize, name: usize) -> Option<Type> {
        let tokens = self.tokens;
        match tokens.text(name) {
            function if function_named(tokens, function).is_some() => None,
            "len" | "now" | "random" | "int" | "parseInt" | "parse_int" => Some(Type::Number),
            "has" | "includes" | "contains" | "is_empty" | "some" | "all" | "every"
            | "startsWith" | "starts_with" => Some(Type::Truth),
            "new_id" => Some(Type::Text),
            "random_peers" => Some(Type::List),
            "filter" | "map" if name > start => self
                .of_expression(start..name - 1)
                .filter(|it| *it == Type::List),
            _ => None,
        }
    }

    fn of_field(self, name: &str) -> Option<Type> {
        let tokens = self.tokens;
        let given = match name {
            "port" => Some(Type::Text),
            "peers" | "seen" => Some(Type::List),
            "books" => Some(Type::Map),
            _ => None,
        };
        let may_set_any_field = |index: usize| {
            matches!(tokens.text(index), "this" | "self")
                && (matches!(tokens.text(index + 1), "[" | "=" | "+=")
                    || matches!(tokens.text(index + 2), "mixin" | "set"))
        };
        if (0..tokens.all.len()).any(may_set_any_field) {
            return None;
        }

        let places = (0..tokens.all.len())
            .filter(|it| tokens.text(*it) == name && tokens.text_before(*it) == ".");
        self.of_assignments(given, places, |it| self.is_unpacked(it))
    }

    fn of_variable(self, index: usize) -> Option<Type> {
        let tokens = self.tokens;
        let name = self.tokens.text(index);
        let function = function_around(tokens, index);
        let heading_end = tokens
            .index_after_group(function.start + 2)
            .unwrap_or_default();
        let sender = Some(heading_end.wrapping_sub(2)).filter(|it| {
            tokens.text(function.start + 1) == "on_message" && tokens.text(*it) == name
        });

        let is_at_top = |it: usize| {
            tokens.all[it - usize::from(tokens.text_before(it) == "const")]
                .place
                .column
                == 1
        };
        let places = mentions(tokens, 0..tokens.all.len(), name)
            .filter(|it| function.contains(it) || is_at_top(*it));
        let is_bound = |it: usize| {
            (function.start..heading_end).contains(&it)
                || self.is_declared_without_value(it)
                || self.is_unpacked(it)
        };
        self.of_assignments(
            sender.map(|_| Type::Text),
            places.filter(|it| Some(*it) != sender),
            is_bound,
        )
    }

    /// Returns the type that all assignments at these places agree on, unless `is_bound` says that one gets an unknown value.
    fn of_assignments(
        self,
        mut known: Option<Type>,
        places: impl Iterator<Item = usize>,
        is_bound: impl Fn(usize) -> bool,
    ) -> Option<Type> {
        let tokens = self.tokens;
        let mut may_grow_by_text = false;
        for index in places {
            let value = || self.of_expression(rest_of_statement(tokens, index + 2));
            match tokens.text(index + 1) {
                "=" | "??=" | "||=" => {
                    let target = value_before(tokens, index + 1)?;
                    let assigned = value()
                        .filter(|_| !matches!(tokens.text_before(target.start), "," | "("))?;
                    if *known.get_or_insert(assigned) != assigned {
                        return None;
                    }
                }
                "+=" => may_grow_by_text |= value() != Some(Type::Number),
                _ if is_bound(index) => return None,
                _ => {}
            }
        }
        known.filter(|it| !may_grow_by_text || !matches!(it, Type::Number | Type::Truth))
    }

    /// Returns whether a name is that of a loop's variable, of a closure's parameter, or of a `let` without a value.
    fn is_declared_without_value(self, index: usize) -> bool {
        let tokens = self.tokens;
        let is_keyword = |it: usize| {
            matches!(
                tokens.text(it),
                "lambda" | "var" | "function" | "catch" | "as" | "global" | "of"
            )
        };
        let is_in_list = |it: usize| {
            tokens.all[it].is_name() && !is_keyword(it)
                || matches!(tokens.text(it), "," | "(" | "[")
        };
        let keyword = (line_start(tokens, index)..index).rfind(|it| !is_in_list(*it));
        keyword.is_some_and(|it| {
            matches!(tokens.text(it), "for" | "let" | "const" | "|")
                || is_keyword(it) && tokens.text(it) != "of"
        })
    }

    /// Returns whether a name is one of several before a `=`, or one before a `=>`.
    fn is_unpacked(self, index: usize) -> bool {
        let tokens = self.tokens;
        let is_in_list = |it: usize| {
            tokens.all[it].is_name() || matches!(tokens.text(it), "," | "." | ")" | "]" | "}")
        };
        let mut rest_of_line =
            (index + 1..tokens.all.len()).take_while(|it| !begins_line(tokens, *it));
        match rest_of_line
            .find(|it| !is_in_list(*it))
            .map(|it| tokens.text(it))
        {
            Some("=>") => true,
            Some("=") => {
                tokens.text(index + 1) == "," || matches!(tokens.text_before(index), "," | "{")
            }
            _ => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_f_string_is_a_string() {
        let tokens = Tokens::new(r#"f"port {port}""#);

        assert!(type_of(&tokens, 0..tokens.all.len()) == Some(Type::Text));
    }
}
