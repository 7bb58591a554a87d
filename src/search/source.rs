//! The lines of a script, as an explanation cites and classifies them.

use std::fmt;
use std::ops::Range;

use crate::base::text::joined;
use crate::protocol::script::{ConditionResult, Construct, Program, Token, Tokens};

/// The most characters of a line that are quoted.
const QUOTED_CHARS_MAX: usize = 80;
/// The same for a condition, and for code on several lines.
const EXPRESSION_CHARS_MAX: usize = 200;
/// The methods that change a list or a map.
const CHANGING_METHODS: [&str; 12] = [
    "retain", "drain", "set", "mixin", "remove", "clear", "push", "pop", "shift", "append",
    "insert", "truncate",
];
const ASSIGNMENT_OPERATORS: [&str; 7] = ["=", "+=", "-=", "*=", "/=", "??=", "||="];

/// The place of some code, and the code itself unless it is too long.
pub(super) struct Citation {
    /// In order, at least one.
    pub(super) lines: Vec<usize>,
    pub(super) quote: Option<String>,
}

impl fmt::Display for Citation {
    /// Writes ``lines 8 and 9 (`if a || b`)``.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.lines[..] {
            [only] => write!(f, "line {only}")?,
            [first, _, .., last] if last - first < self.lines.len() => {
                write!(f, "lines {first} to {last}")?;
            }
            _ => write!(
                f,
                "lines {}",
                joined(
                    &Vec::from_iter(self.lines.iter().map(usize::to_string)),
                    "and"
                )
            )?,
        }
        self.quote
            .as_ref()
            .map_or(Ok(()), |quote| write!(f, " ({quote})"))
    }
}

/// A script by [logical lines](Tokens::logical_lines), which are counted from 1.
pub(super) struct ScriptSource<'a> {
    pub(super) program: &'a Program,
    tokens: Tokens<'a>,
    /// The logical line of each token.
    lines: Vec<usize>,
}

impl<'a> ScriptSource<'a> {
    pub(super) fn new(program: &'a Program) -> Self {
        let tokens = Tokens::new(program.source());
        Self {
            program,
            lines: tokens.logical_lines(),
            tokens,
        }
    }

    /// Returns whether the code has a name, bare or in quotes.
    pub(super) fn mentions(&self, name: &str) -> bool {
        self.tokens
            .all
            .iter()
            .any(|token| token.text.trim_matches('"') == name)
    }

    /// Returns the logical line that a line of the text belongs to.
    pub(super) fn logical_line(&self, line: usize) -> usize {
        let after = self.lines.partition_point(|it| *it <= line);
        self.lines[..after].last().map_or(line, |it| *it)
    }

    fn range_of_line(&self, line: usize) -> Range<usize> {
        let line = self.logical_line(line);
        self.lines.partition_point(|it| *it < line)..self.lines.partition_point(|it| *it <= line)
    }

    pub(super) fn tokens_of_line(&self, line: usize) -> &[Token<'a>] {
        &self.tokens.all[self.range_of_line(line)]
    }

    /// Returns the tokens of a line, and the rest of an expression that begins in it and has blocks on further lines.
    fn whole_statements(&self, line: usize) -> Range<usize> {
        let tokens = &self.tokens;
        let Range { mut start, mut end } = self.range_of_line(line);
        while start < end && tokens.text(start) == "}" {
            start += 1;
        }
        for index in self.range_of_line(line) {
            if matches!(tokens.text(index), "return" | "in" | "(")
                || ASSIGNMENT_OPERATORS.contains(&tokens.text(index))
            {
                end = end.max(tokens.expression_end(index));
            }
        }
        start..end - usize::from(start < end && tokens.text_before(end) == "{")
    }

    /// Returns the keyword of a `switch` or a `for` with its expression.
    fn head(&self, keyword: usize) -> Range<usize> {
        keyword..self.tokens.block_of(keyword).start
    }

    /// Cites some tokens. The quote has neither line breaks nor comments.
    fn cite(&self, range: Range<usize>, chars_max: usize) -> Citation {
        let code = &self.tokens.all[range];
        let mut text = code.first().map_or("", |it| it.text).to_owned();
        for (previous, token) in code.iter().zip(code.iter().skip(1)) {
            let is_tight = token.is_dot()
                || matches!(token.text, ")" | "]")
                || matches!(previous.text, "(" | "[");
            if !is_tight && previous.offset + previous.text.len() < token.offset {
                text.push(' ');
            }
            text += token.text;
        }

        let [first, last] = [code.first(), code.last()].map(|it| it.map_or(1, |it| it.place.line));
        let chars_max = if first < last {
            EXPRESSION_CHARS_MAX
        } else {
            chars_max
        };
        let is_short = (1..=chars_max).contains(&text.chars().count()) && !text.contains('\n');
        Citation {
            lines: (first..=last).collect(),
            quote: is_short.then(|| {
                if text.contains('`') {
                    text
                } else {
                    format!("`{text}`")
                }
            }),
        }
    }

    /// Cites the statements of a line.
    pub(super) fn cite_line(&self, line: usize) -> Citation {
        let statements = self.whole_statements(line);
        if statements.is_empty() {
            return Citation {
                lines: vec![line],
                quote: None,
            };
        }
        self.cite(statements, QUOTED_CHARS_MAX)
    }

    pub(super) fn cite_loop(&self, keyword: usize) -> Citation {
        self.cite(self.head(keyword), EXPRESSION_CHARS_MAX)
    }

    pub(super) fn cite_condition(&self, condition: ConditionResult) -> Citation {
        let tokens = &self.tokens;
        let ConditionResult { start, end, .. } = condition;
        let own = self.cite(start..end, EXPRESSION_CHARS_MAX);
        let Construct::Case(keyword) = condition.construct else {
            return own;
        };

        let subject = self.cite(
            keyword + 1..tokens.block_of(keyword).start,
            EXPRESSION_CHARS_MAX,
        );
        let mut lines = [subject.lines, own.lines].concat();
        lines.dedup();
        let quote = subject
            .quote
            .zip(own.quote)
            .map(|(subject, values)| format!("{subject} matches {values}"));
        Citation { lines, quote }
    }

    /// Cites the line of an `if`, if that is short, and has all of this condition and no other.
    pub(super) fn cite_line_of_condition(&self, condition: ConditionResult) -> Option<Citation> {
        let citation = self.cite_line(condition.line);
        let line = self.range_of_line(condition.line);
        let decides = |index: &usize| {
            matches!(
                self.tokens.text(*index),
                "if" | "switch" | "while" | "until" | "|"
            )
        };
        let is_alone =
            condition.construct == Construct::If && line.filter(decides).eq([condition.start]);
        (is_alone
            && citation.quote.is_some()
            && citation.lines == self.cite_condition(condition).lines)
            .then_some(citation)
    }

    /// Returns whether a condition is a closure that is assigned to this variable.
    pub(super) fn is_closure_named(&self, condition: ConditionResult, name: &str) -> bool {
        let before = &self.tokens.all[..condition.start];
        condition.construct == Construct::Closure
            && matches!(before, [.., variable, sign] if variable.text == name && sign.text == "=")
    }

    pub(super) fn condition_reads_ttl(&self, condition: ConditionResult) -> bool {
        names_field(&self.tested_code(condition), "ttl")
    }

    /// Returns whether a condition only asks for the kind of a message: whether it has a certain text, or a certain field.
    pub(super) fn condition_checks_message_kind(&self, condition: ConditionResult) -> bool {
        if matches!(condition.construct, Construct::Case(_)) {
            return self.tokens.all[condition.start].is_quoted();
        }

        let condition = self.tested_code(condition);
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

    /// Returns the block of a function; it is empty if there is no such function.
    pub(super) fn function(&self, name: &str) -> &[Token<'a>] {
        let start = self.tokens.find_all(&["fn", name]).next();
        start.map_or(&[], |start| self.block(start))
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

    /// Returns the code whose values decide a condition. A closure gets its items from the rest of its line, without other closures.
    pub(super) fn tested_code(&self, condition: ConditionResult) -> Vec<Token<'a>> {
        let tokens = &self.tokens;
        if let Construct::Case(keyword) = condition.construct {
            return tokens.all[self.head(keyword)].to_vec();
        }

        let mut code = Vec::new();
        let mut index = self.range_of_line(condition.line).start;
        while condition.construct == Construct::Closure && index < condition.start {
            code.push(tokens.all[index]);
            index = tokens
                .closure_body_start(index)
                .map_or(index + 1, |body| tokens.statement_end(body));
        }
        code.extend(&tokens.all[condition.start..condition.end]);
        code
    }

    /// Returns the code of the statements that begin in a line, without the blocks of branches and loops on further lines.
    pub(super) fn statement_code(&self, line: usize) -> &[Token<'a>] {
        &self.tokens.all[self.whole_statements(line)]
    }

    /// Returns the block of a loop or a function.
    pub(super) fn block(&self, keyword: usize) -> &[Token<'a>] {
        &self.tokens.all[self.tokens.block_of(keyword)]
    }

    /// Returns the code that a condition leads to if it is true and if it is false, and the index after their statement.
    fn branches(&self, condition: ConditionResult) -> ([Range<usize>; 2], usize) {
        let tokens = &self.tokens;
        let start = condition.start;
        match condition.construct {
            Construct::If | Construct::While => {
                let block = tokens.block_of(start);
                let end = tokens.statement_end(start);
                ([block.clone(), block.end..end], end)
            }
            Construct::Do(keyword) if tokens.text(start) == "until" => {
                ([0..0, tokens.block_of(keyword)], condition.end)
            }
            Construct::Do(keyword) => ([tokens.block_of(keyword), 0..0], condition.end),
            Construct::Switch => {
                let cases = tokens.switch_cases(start);
                let body = |value| {
                    let case = cases
                        .iter()
                        .find(|it| [value, "_"].contains(&tokens.text(it.pattern.start)));
                    case.map_or(0..0, |it| it.body.clone())
                };
                (["true", "false"].map(body), tokens.statement_end(start))
            }
            Construct::Case(keyword) | Construct::Guard(keyword) => {
                let mut bodies = tokens
                    .switch_cases(keyword)
                    .into_iter()
                    .map(|it| it.body)
                    .filter(|it| it.start > start);
                let own = bodies.next().unwrap_or_default();
                let later = bodies
                    .reduce(|first, last| first.start..last.end)
                    .unwrap_or_default();
                ([own, later], tokens.statement_end(keyword))
            }
            Construct::Closure => {
                let line = self.range_of_line(condition.line);
                let is_its_loop =
                    |it: &usize| tokens.text(*it) == "for" && self.head(*it).contains(&start);
                let user = line
                    .clone()
                    .find(is_its_loop)
                    .map_or(line, |it| tokens.block_of(it));
                let picks_items = matches!(
                    tokens.text(start.wrapping_sub(2)),
                    "filter" | "retain" | "drain" | "find"
                );
                (
                    [if picks_items { user } else { 0..0 }, 0..0],
                    tokens.all.len(),
                )
            }
        }
    }

    /// Returns the code that a result keeps from running: the other branch, and what follows a `return`, `continue` or `break`.
    pub(super) fn skipped_code(&self, condition: ConditionResult) -> Vec<Token<'a>> {
        let tokens = &self.tokens;
        let ([then, otherwise], end) = self.branches(condition);
        let (taken, skipped) = if condition.is_true {
            (then, otherwise)
        } else {
            (otherwise, then)
        };
        let rest = end..self.jump_target(taken).unwrap_or(end).max(end);
        [&tokens.all[skipped], &tokens.all[rest]].concat()
    }

    /// Returns the end of the function, closure or loop that a branch leaves, if it certainly leaves one.
    fn jump_target(&self, branch: Range<usize>) -> Option<usize> {
        let tokens = &self.tokens;
        let start = branch.start + usize::from(tokens.text(branch.start) == "else");
        if branch.is_empty() || tokens.statement_end(start) < branch.end {
            return None;
        }

        let depth = tokens.all.get(start)?.depth + usize::from(tokens.text(start) == "{");
        let jump = tokens.all[branch]
            .iter()
            .find(|it| it.depth == depth && matches!(it.text, "return" | "continue" | "break"))?;
        let body_at = |index: usize| match (jump.text, tokens.text(index)) {
            ("return", "fn") | ("continue" | "break", "for" | "while" | "loop" | "do") => {
                Some(tokens.block_of(index))
            }
            _ => tokens
                .closure_body_start(index)
                .map(|it| it..tokens.statement_end(it)),
        };
        (0..start)
            .rev()
            .filter_map(body_at)
            .find(|it| it.contains(&start))
            .map(|it| it.end)
    }
}

/// Returns whether some code has `.name` or `["name"]`.
pub(super) fn names_field(code: &[Token<'_>], name: &str) -> bool {
    code.windows(2).any(|pair| {
        (pair[0].is_dot() || pair[0].text == "[" && pair[1].is_quoted())
            && pair[1].text.trim_matches('"') == name
    })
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
        [this, bracket, name, ..]
            if this.text == "this" && bracket.text == "[" && name.is_quoted() =>
        {
            Some(name.text.trim_matches('"'))
        }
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
        let condition = |line| {
            let Range { start, end } = source.head(source.range_of_line(line).start);
            ConditionResult {
                start,
                end,
                construct: Construct::If,
                line,
                is_true: true,
            }
        };
        assert_eq!(
            [2, 3].map(|line| source.condition_checks_message_kind(condition(line))),
            [true, false]
        );
        assert_eq!(
            [2, 3].map(|line| source.condition_reads_ttl(condition(line))),
            [false, true]
        );
        assert_eq!(
            [2, 3, 4].map(|line| change_of(source.tokens_of_line(line), "sent").is_some()),
            [false, true, false]
        );
        assert_eq!(change_of(source.tokens_of_line(4), "count"), None);
        assert_eq!(
            source.cite_line(2).to_string(),
            r#"line 2 (`if "ack" == m.kind { print("a && b // .ttl"); }`)"#
        );
    }
}
