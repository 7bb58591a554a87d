//! The lines of a script, as an explanation cites and classifies them.

use std::ops::Range;

use crate::protocol::script::{ConditionResult, Program, Token, Tokens};

/// The most characters of a line that are quoted.
const QUOTED_CHARS_MAX: usize = 80;
/// The methods that change a list or a map.
const CHANGING_METHODS: [&str; 12] = [
    "retain", "drain", "set", "mixin", "remove", "clear", "push", "pop", "shift", "append",
    "insert", "truncate",
];
const ASSIGNMENT_OPERATORS: [&str; 7] = ["=", "+=", "-=", "*=", "/=", "??=", "||="];

/// A script by lines, which are counted from 1.
pub(super) struct ScriptSource<'a> {
    pub(super) program: &'a Program,
    tokens: Tokens<'a>,
}

impl<'a> ScriptSource<'a> {
    pub(super) fn new(program: &'a Program) -> Self {
        let tokens = Tokens::new(program.source());
        Self { program, tokens }
    }

    /// Returns whether the code has a name, bare or in quotes.
    pub(super) fn mentions(&self, name: &str) -> bool {
        self.tokens
            .all
            .iter()
            .any(|token| token.text.trim_matches('"') == name)
    }

    pub(super) fn tokens_of_line(&self, line: usize) -> &[Token<'a>] {
        let start_of = |line| {
            self.tokens
                .all
                .partition_point(|token| token.place.line < line)
        };
        &self.tokens.all[start_of(line)..start_of(line + 1)]
    }

    /// Returns the first `if` of a line without its block, or the beginning of a line that has none.
    fn condition_tokens(&self, line: usize) -> &[Token<'a>] {
        let tokens = self.tokens_of_line(line);
        let tokens = &tokens[tokens
            .iter()
            .position(|token| token.text == "if")
            .unwrap_or_default()..];
        tokens
            .split(|token| token.text == "{")
            .next()
            .unwrap_or_default()
    }

    /// Returns `line 13`, with its text if that is short.
    pub(super) fn cite_line(&self, line: usize) -> String {
        self.cite_with_short_quote(line, &[self.tokens_of_line(line)])
    }

    /// Returns `line 13` with its text, or with only its condition if the whole line is too long.
    pub(super) fn cite_condition(&self, line: usize) -> String {
        self.cite_with_short_quote(
            line,
            &[self.tokens_of_line(line), self.condition_tokens(line)],
        )
    }

    fn cite_with_short_quote(&self, line: usize, candidate_quotes: &[&[Token<'a>]]) -> String {
        let source_text = |tokens: &&[Token<'a>]| {
            let (first, last) = (tokens.first()?, tokens.last()?);
            let text = &self.program.source()[first.offset..last.offset + last.text.len()];
            Some(
                text.trim_start_matches(['}', ' '])
                    .trim_end_matches(['{', ' ']),
            )
        };
        let is_short = |text: &&str| {
            (1..=QUOTED_CHARS_MAX).contains(&text.chars().count()) && !text.contains('\n')
        };
        match candidate_quotes
            .iter()
            .filter_map(source_text)
            .find(is_short)
        {
            Some(text) if text.contains('`') => format!("line {line} ({text})"),
            Some(text) => format!("line {line} (`{text}`)"),
            None => format!("line {line}"),
        }
    }

    pub(super) fn condition_reads_ttl(&self, line: usize) -> bool {
        self.condition_tokens(line)
            .windows(2)
            .any(|pair| pair[0].is_dot() && pair[1].text == "ttl")
    }

    /// Returns whether the condition in a line only asks for the kind of a message: whether it has a certain text, or a certain field.
    pub(super) fn condition_checks_message_kind(&self, line: usize) -> bool {
        let condition = self.condition_tokens(line);
        let is_single_clause = !condition
            .iter()
            .any(|token| matches!(token.text, "&&" | "||"));
        let is_comparison = |token: &Token<'_>| matches!(token.text, "==" | "!=");
        let compares_text = |pair: &[Token<'_>]| {
            is_comparison(&pair[0]) && pair[1].is_quoted()
                || pair[0].is_quoted() && (is_comparison(&pair[1]) || pair[1].text == "in")
        };
        is_single_clause && condition.windows(2).any(compares_text)
    }

    /// Returns the indices of the first block that begins after a token, at its depth.
    fn block_after(&self, index: usize) -> Range<usize> {
        let all = &self.tokens.all;
        let start = (index..all.len())
            .find(|it| all[*it].text == "{" && all[*it].depth == all[index].depth);
        start
            .and_then(|start| Some(start..self.tokens.index_after_group(start)?))
            .unwrap_or_default()
    }

    /// Returns the block of a function; it is empty if there is no such function.
    pub(super) fn function(&self, name: &str) -> &[Token<'a>] {
        let start = self.tokens.find_all(&["fn", name]).next();
        start.map_or(&[], |start| &self.tokens.all[self.block_after(start)])
    }

    /// Returns the name of the function that a line is in, and of its first parameter.
    pub(super) fn function_at(&self, line: usize) -> (&'a str, &'a str) {
        let start = self
            .tokens
            .all
            .iter()
            .rposition(|it| it.text == "fn" && it.place.line <= line);
        start.map_or(("", ""), |start| {
            (self.tokens.text(start + 1), self.tokens.text(start + 3))
        })
    }

    /// Returns some code, followed by the functions that it calls, directly or not.
    pub(super) fn with_callees(&self, code: &[Token<'a>]) -> Vec<Token<'a>> {
        let mut uncalled = Vec::from_iter(self.tokens.top_level_names("fn").map(|name| name.text));
        let mut code = code.to_vec();
        while let Some(index) = uncalled.iter().position(|name| calls(&code, name)) {
            code.extend(self.function(uncalled.remove(index)));
        }
        code
    }

    pub(super) fn line_of_constant(&self, name: &str) -> Option<usize> {
        Some(
            self.tokens
                .top_level_names("const")
                .find(|it| it.text == name)?
                .place
                .line,
        )
    }

    /// Returns the code of a condition.
    pub(super) fn tested_code(&self, condition: ConditionResult) -> &[Token<'a>] {
        let start = condition.token_index;
        let code = self.tokens.all.get(start..self.block_after(start).start);
        code.filter(|_| self.tokens.text(start) == "if")
            .unwrap_or(self.tokens_of_line(condition.line))
    }

    /// Returns the block of the loop that a line begins with.
    pub(super) fn loop_block(&self, line: usize) -> Option<&[Token<'a>]> {
        let first = self
            .tokens_of_line(line)
            .iter()
            .find(|it| matches!(it.text, "for" | "if" | "else"))?;
        (first.text == "for")
            .then(|| &self.tokens.all[self.block_after(self.tokens.index_at(first.place))])
    }

    /// Returns the code that a result keeps from running: the other branch, and what follows a `return`, `continue` or `break`.
    pub(super) fn skipped_code(&self, condition: ConditionResult) -> Vec<Token<'a>> {
        let (all, index) = (&self.tokens.all, condition.token_index);
        if self.tokens.text(index) != "if" {
            let filtered = self
                .loop_block(condition.line)
                .unwrap_or(self.tokens_of_line(condition.line));
            return if condition.is_true {
                Vec::new()
            } else {
                filtered.to_vec()
            };
        }

        let (then, depth) = (self.block_after(index), all[index].depth);
        let mut end = then.end;
        while self.tokens.text(end) == "else" {
            end = self.block_after(end).end.max(end + 1);
        }
        let (otherwise, then) = (&all[then.end..end], &all[then]);
        let (taken, skipped) = if condition.is_true {
            (then, otherwise)
        } else {
            (otherwise, then)
        };
        let left_depth = taken
            .iter()
            .filter(|it| it.depth == depth + 1)
            .find_map(|it| match it.text {
                "return" => Some(1),
                "continue" | "break" => Some(depth),
                _ => None,
            });
        let rest = all[end..]
            .iter()
            .take_while(|it| left_depth.is_some_and(|depth| it.depth >= depth));
        skipped.iter().chain(rest).copied().collect()
    }
}

/// Returns whether some code has an operator or a constant, and so does more than to hand a value on.
pub(super) fn computes(code: &[Token<'_>]) -> bool {
    code.iter().any(|it| {
        it.is_number()
            || it
                .text
                .starts_with(['+', '-', '*', '/', '%', '<', '>', '!', '&'])
            || matches!(it.text, "==" | "||" | "true" | "false" | "min" | "max")
    })
}

/// Returns whether some code calls a function.
pub(super) fn calls(code: &[Token<'_>], name: &str) -> bool {
    code.windows(2)
        .any(|pair| pair[0].text == name && pair[1].text == "(")
}

/// Returns the first token by which some code assigns to a variable, a field or a part of one, or calls a method that changes it.
pub(super) fn change_of(code: &[Token<'_>], name: &str) -> Option<usize> {
    (0..code.len())
        .filter(|index| code[*index].text == name)
        .find(|index| {
            let depth = code[*index].depth;
            // Only the rest of this path counts: `.b[c].d`, and the sign after it.
            let mut path = code[index + 1..]
                .iter()
                .take_while(|it| it.depth >= depth)
                .filter(|it| it.depth == depth);
            let is_in_path =
                |it: &Token<'_>| it.is_dot() || it.is_name() || matches!(it.text, "[" | "]");
            let end = path.find(|it| !is_in_path(it) || CHANGING_METHODS.contains(&it.text));
            end.is_some_and(|it| {
                ASSIGNMENT_OPERATORS.contains(&it.text) || CHANGING_METHODS.contains(&it.text)
            })
        })
}

/// Returns the fields of `this` that some code names. A name before `(` is a method.
pub(super) fn fields_of_this<'a>(code: &[Token<'a>]) -> impl Iterator<Item = &'a str> {
    let field_at = |index: usize| match &code[index..] {
        [_, _, _, after, ..] if after.text == "(" => None,
        [this, dot, name, ..] if this.text == "this" && dot.is_dot() => Some(name.text),
        _ => None,
    };
    (0..code.len()).filter_map(field_at)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_are_classified_by_their_code_and_not_by_texts_or_comments() {
        let code = r#"fn on_message(m, from) {
            if "ack" == m.kind { print("a && b // .ttl"); } // this.sent = 1
            if m.ttl>1 && this.is_due() && this.sent.len() < this.peers.len() { this.sent[from].push(m); }
            let copy = this.sent[this.count]; this.count_all = 0;
        }
        fn is_due() { true }"#;
        let program = Program::compile("mine", code).expect("a script");
        let source = ScriptSource::new(&program);
        assert_eq!(
            [2, 3].map(|line| source.condition_checks_message_kind(line)),
            [true, false]
        );
        assert_eq!(
            [2, 3].map(|line| source.condition_reads_ttl(line)),
            [false, true]
        );
        assert_eq!(
            [2, 3, 4].map(|line| change_of(source.tokens_of_line(line), "sent").is_some()),
            [false, true, false]
        );
        assert_eq!(change_of(source.tokens_of_line(4), "count"), None);
        assert_eq!(
            source.cite_line(2),
            r#"line 2 (`if "ack" == m.kind { print("a && b // .ttl"); }`)"#
        );
    }
}
