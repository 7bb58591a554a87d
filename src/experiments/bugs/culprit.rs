//! The line of a script that decides whether a call sends a message or stores a favourite.

use std::collections::BTreeSet;

use crate::protocol::script::{Call, Program};

/// The most characters of a line that are quoted.
const QUOTED_MAX: usize = 70;

/// Something that a call does, or fails to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Effect {
    Send,
    Store,
}

/// The lines of a script, counted from 1.
pub(super) struct Source<'a> {
    program: &'a Program,
    lines: Vec<&'a str>,
}

impl<'a> Source<'a> {
    pub(super) fn of(program: &'a Program) -> Self {
        let lines = program.source().lines().map(str::trim).collect();
        Self { program, lines }
    }

    fn text(&self, line: usize) -> &str {
        let text = line.checked_sub(1).and_then(|place| self.lines.get(place));
        let text = text.copied().unwrap_or_default();
        text.split_once(" //")
            .map_or(text, |(code, _)| code.trim_end())
    }

    /// Returns `line 13`, with its text if that is short.
    pub(super) fn cited(&self, line: usize) -> String {
        let text = self.text(line).trim_end_matches(['{', ' ']);
        match text.chars().count() {
            1..=QUOTED_MAX if text.contains('`') => format!("line {line} ({text})"),
            1..=QUOTED_MAX => format!("line {line} (`{text}`)"),
            _ => format!("line {line}"),
        }
    }

    fn can(&self, line: usize, effect: Effect) -> bool {
        let text = self.text(line);
        match effect {
            Effect::Send => text.contains("send("),
            Effect::Store => text.split_once("books").is_some_and(|(_, rest)| {
                let comparisons = ["==", "!=", "<=", ">=", "=>"].into_iter();
                let rest = comparisons.fold(rest.to_owned(), |rest, sign| rest.replace(sign, ""));
                rest.contains('=') || rest.starts_with(".set(") || rest.starts_with(".mixin(")
            }),
        }
    }

    /// Returns the first line of the function that a line is in.
    fn function_of(&self, line: usize) -> usize {
        let begins = |line: &usize| {
            self.text(*line)
                .trim_start_matches("private ")
                .starts_with("fn ")
        };
        (1..=line).rfind(begins).unwrap_or(1)
    }

    /// Returns the line by which a call has an effect, unless several may.
    pub(super) fn doing(&self, call: &Call, effect: Effect) -> Option<usize> {
        let ran = self.program.lines(call).into_iter();
        let lines: Vec<usize> = ran.filter(|line| self.can(*line, effect)).collect();
        match lines[..] {
            [line] => Some(line),
            // A line that begins with a condition may have run without effect.
            _ => {
                let mut certain = lines
                    .into_iter()
                    .filter(|line| !self.text(*line).starts_with("if "));
                certain.next().filter(|_| certain.next().is_none())
            }
        }
    }

    /// Returns the line that keeps a call from having an effect: the last before the way parts from that of a `good` call, which has it.
    pub(super) fn preventing(
        &self,
        call: &Call,
        good: Option<&Call>,
        effect: Effect,
    ) -> Option<usize> {
        let ran = self.program.lines(call);
        let heading = format!("fn {}(", call.function);
        let hook = ran
            .iter()
            .copied()
            .find(|line| self.text(*line).contains(&heading))?;
        let way: BTreeSet<usize> = match good {
            Some(good) => self.program.lines(good),
            None => (1..=self.lines.len())
                .filter(|line| self.function_of(*line) == hook)
                .collect(),
        };
        let able: Vec<usize> = way
            .iter()
            .copied()
            .filter(|line| self.can(*line, effect))
            .collect();
        let missed = able.iter().copied().find(|line| !ran.contains(line));
        if missed.is_none()
            && let Some(line) = able
                .iter()
                .find(|line| self.text(**line).starts_with("if "))
        {
            return Some(*line);
        }
        let goal = missed.filter(|_| good.is_some() || able.len() == 1);
        let was_entered = |line: &usize| ran.contains(&self.function_of(*line));
        let parting = || {
            way.difference(&ran)
                .copied()
                .find(|line| self.function_of(*line) == hook)
        };
        let goal = goal.map(|goal| Some(goal).filter(was_entered).or_else(parting));
        let (function, before) = goal
            .flatten()
            .map_or((hook, usize::MAX), |goal| (self.function_of(goal), goal));
        let earlier = ran.range(function..before).rev().copied();
        let mut earlier = earlier.filter(|line| self.function_of(*line) == function);
        let last = earlier.next()?;
        let is_exit = |line| {
            ["return", "continue", "break"]
                .iter()
                .any(|word| self.text(line).contains(word))
        };
        let is_condition = |line: &usize| self.text(*line).contains("if ");
        match (is_condition(&last), is_exit(last)) {
            (true, is_exit) => (is_exit || before < usize::MAX).then_some(last),
            (false, true) => earlier.find(is_condition).or(Some(last)),
            (false, false) => self
                .text(last)
                .starts_with("for ")
                .then_some(last)
                .filter(|_| before < usize::MAX),
        }
    }
}
