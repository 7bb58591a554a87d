//! The lines of a script, as an explanation cites them.

use crate::protocol::script::{Program, Trace};

/// The most characters of a line that are quoted.
const QUOTED_MAX: usize = 80;
/// The fields of `this` that every node has.
const GIVEN: [&str; 4] = ["port", "peers", "books", "seen"];
/// The methods that change a list or a map.
const CHANGES: [&str; 7] = [
    ".set(", ".mixin(", ".remove(", ".clear(", ".push(", ".pop(", ".shift(",
];

/// The lines of a script, counted from 1.
pub(super) struct Source<'a> {
    pub(super) program: &'a Program,
    lines: Vec<&'a str>,
}

impl<'a> Source<'a> {
    pub(super) fn of(program: &'a Program) -> Self {
        let lines = program.source().lines().map(str::trim).collect();
        Self { program, lines }
    }

    /// Returns a line without its comment.
    fn text(&self, line: usize) -> &'a str {
        let text = line.checked_sub(1).and_then(|place| self.lines.get(place));
        let text = text.copied().unwrap_or_default();
        text.split_once(" //")
            .map_or(text, |(code, _)| code.trim_end())
    }

    /// Returns the first `if` of a line, without its block.
    fn condition(&self, line: usize) -> &'a str {
        let text = self.text(line);
        let text = &text[text.find("if ").unwrap_or_default()..];
        text.split_once(" {").map_or(text, |(before, _)| before)
    }

    /// Returns `line 13`, with its text if that is short.
    pub(super) fn cited(&self, line: usize) -> String {
        cite(line, &[self.text(line)])
    }

    /// The same with its condition alone, if only that is short.
    pub(super) fn cited_condition(&self, line: usize) -> String {
        cite(line, &[self.text(line), self.condition(line)])
    }

    pub(super) fn is_about_ttl(&self, line: usize) -> bool {
        self.condition(line).contains(".ttl")
    }

    /// Returns whether the condition in a line only asks for the kind of a message: whether it has a certain text, or a certain field.
    pub(super) fn is_about_kind(&self, line: usize) -> bool {
        let condition = self.condition(line);
        let is_single = !condition.contains("&&") && !condition.contains("||");
        is_single && (condition.contains("= \"") || condition.contains("\" in "))
    }

    /// Returns the script's own fields of `this` that the condition in a line names.
    pub(super) fn fields(&self, line: usize) -> impl Iterator<Item = &'a str> {
        let field = |rest: &'a str| {
            let end = rest.find(|c: char| !c.is_alphanumeric() && c != '_');
            let (name, after) = rest.split_at(end.unwrap_or(rest.len()));
            (!after.starts_with('(') && !GIVEN.contains(&name)).then_some(name)
        };
        self.condition(line)
            .split("this.")
            .skip(1)
            .filter_map(field)
    }

    /// Returns the line by which a call changes a field of `this`, unless several may.
    pub(super) fn changing_line(&self, trace: &Trace, field: &str) -> Option<usize> {
        let is_change = |rest: &str| {
            let statement = rest.split([';', '{']).next().unwrap_or_default();
            let comparisons = ["==", "!=", "<=", ">=", "=>"].into_iter();
            let rest = comparisons.fold(statement.to_owned(), |rest, sign| rest.replace(sign, ""));
            rest.contains('=') || CHANGES.iter().any(|method| rest.contains(method))
        };
        let name = format!(".{field}");
        let can = |line: &usize| self.text(*line).split(&name).skip(1).any(is_change);
        // A line with a condition that was never true has run without effect.
        let is_skipped = |line: &usize| {
            let mut own = trace
                .conditions
                .iter()
                .filter(|own| own.line == *line)
                .peekable();
            own.peek().is_some()
                && own.all(|own| !own.is_true)
                && !self.text(*line).contains("else")
        };
        let mut lines = trace
            .lines
            .iter()
            .copied()
            .filter(|line| can(line) && !is_skipped(line));
        lines.next().filter(|_| lines.next().is_none())
    }
}

/// Returns `line 13`, with the first of these texts that is short.
fn cite(line: usize, texts: &[&str]) -> String {
    let mut texts = texts.iter().map(|text| {
        text.trim_start_matches(['}', ' '])
            .trim_end_matches(['{', ' '])
    });
    match texts.find(|text| (1..=QUOTED_MAX).contains(&text.chars().count())) {
        Some(text) if text.contains('`') => format!("line {line} ({text})"),
        Some(text) => format!("line {line} (`{text}`)"),
        None => format!("line {line}"),
    }
}
