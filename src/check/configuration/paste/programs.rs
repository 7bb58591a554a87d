//! The places in a program where the file of a system can add a setting.

use super::{Amendment, indentation};
use crate::check::configuration::Configuration;
use crate::check::configuration::names::Name;
use crate::check::document::{Entry, Form, without_values};

/// A program, and the setting that is added to it.
pub(crate) struct Program<'a> {
    config: &'a Configuration,
    lines: &'a [&'a str],
    pub(crate) name: Name,
    pub(crate) value: String,
}

impl<'a> Program<'a> {
    pub(super) fn new(config: &'a Configuration, lines: &'a [&str], name: Name, new: &str) -> Self {
        let value = config.system.vendor.expression(name.key, new);
        Self {
            config,
            lines,
            name,
            value,
        }
    }

    pub(super) fn statement(&self) -> Amendment {
        let statement = self.config.system.vendor.statement(self);
        statement.unwrap_or_else(|| self.assignment(&["Config::"]))
    }

    /// Returns the first line that has one of the words outside comments, and its place from 0.
    fn find(&self, words: &[&str]) -> Option<(usize, &str)> {
        let mut code = self.config.document.code.lines().enumerate();
        code.find(|(_, line)| words.iter().any(|word| line.contains(word)))
    }

    pub(crate) fn has(&self, word: &str) -> bool {
        self.find(&[word]).is_some()
    }

    /// Returns the change that puts a statement above the first line with one of the `uses` of the settings.
    pub(crate) fn before(&self, uses: &[&str], statement: &str) -> Amendment {
        match self.find(uses) {
            Some((at, _)) => self.above_statement(at, &[statement]),
            None => Amendment::at_end(statement.to_owned()),
        }
    }

    /// Returns the change that puts a statement with the arguments of a call above that call; `None` unless one line has all of it.
    pub(crate) fn above_call(
        &self,
        opening: &str,
        statement: impl Fn(&str) -> String,
    ) -> Option<Amendment> {
        let (at, line) = self.find(&[opening])?;
        let (_, rest) = line.split_once(opening)?;
        let is_closing =
            |end: &usize| rest[..*end].matches('(').count() == rest[..*end].matches(')').count();
        let end = rest
            .match_indices(')')
            .map(|(end, _)| end)
            .find(is_closing)?;

        let arguments = &rest[..end];
        let change = self.above_statement(at, &[&statement(arguments)]);
        Some(change.hiding(arguments, &without_values(arguments)))
    }

    /// Returns the index of the first line of the statement that has the line with this index.
    fn statement_start(&self, at: usize) -> usize {
        let code = Vec::from_iter(self.config.document.code.lines().map(str::trim));
        let mut start = at;

        for above in (0..at).rev().filter(|above| !code[*above].is_empty()) {
            let line = code[start];
            let is_field =
                line.ends_with(',') && line.matches('(').count() == line.matches(')').count();
            if !(is_field
                || line.starts_with(['.', '=', '?', ':'])
                || code[above].ends_with(['=', '(', ',', '.']))
            {
                break;
            }
            start = above;
        }
        start
    }

    /// Returns the change that puts new lines above the statement that has the line with this index.
    fn above_statement(&self, at: usize, new: &[&str]) -> Amendment {
        let start = self.statement_start(at);
        let line = self.lines[start];
        let new =
            Vec::from_iter(new.iter().map(|it| format!("{}{it}", indentation(line)))).join("\n");

        match start {
            0 => Amendment::instead(1, line, format!("{new}\n{line}"))
                .hiding(line, &without_values(line)),
            _ => Amendment::above(start + 1, new),
        }
    }

    /// Returns the variable that the line with one of the `constructors` declares.
    pub(crate) fn variable(&self, constructors: &[&str]) -> Option<&str> {
        let (head, _) = self.find(constructors)?.1.split_once([':', '='])?;
        head.split(',').next()?.split_whitespace().next_back()
    }

    fn assigned(&self, prefix: &str) -> String {
        let end = if self.config.is_rust() { ";" } else { "" };
        format!("{prefix}{} = {}{end}", self.name.leaf, self.value)
    }

    pub(crate) fn field(&self) -> String {
        format!("{}: {},", self.name.leaf, self.value)
    }

    /// Returns the change that assigns the setting below the line with one of the `constructors`.
    pub(crate) fn assignment(&self, constructors: &[&str]) -> Amendment {
        if let Some(change) = self.with_new_variable(constructors) {
            return change;
        }

        let is_whole = |line: &str| !self.config.is_rust() || line.trim_end().ends_with(';');
        let Some((at, _)) = self.find(constructors).filter(|(_, line)| is_whole(line)) else {
            return Amendment::at_end(self.assigned("config."));
        };

        let variable = self.variable(constructors).unwrap_or("config");
        let prefix = format!("{}{variable}.", indentation(self.lines[at]));
        Amendment::above(at + 2, self.assigned(&prefix))
    }

    /// Returns the change that gives the settings a variable first, if a line has their constructor as an argument.
    fn with_new_variable(&self, constructors: &[&str]) -> Option<Amendment> {
        let (at, _) = self.find(constructors)?;
        let line = self.lines[at];
        let name = constructors.iter().find_map(|it| line.find(it))?;
        let head =
            line[..name].trim_end_matches(|c: char| c.is_alphanumeric() || "_.:".contains(c));
        let is_continued = self.statement_start(at) < at;
        let is_argument = is_continued || head.matches('(').count() > head.matches(')').count();
        let mut depth = 0;
        let length = line[head.len()..].find(|c| {
            depth += i32::from(c == '(') - i32::from(c == ')');
            is_argument && c == ')' && depth == 0
        })?;

        let (call, rest) = line[head.len()..].split_at(length + 1);
        let declaration = if self.config.is_rust() {
            format!("let mut settings = {call};")
        } else {
            format!("settings := {call}")
        };
        let start = indentation(line);
        let assignment = self.assigned("settings.");
        if is_continued {
            let declaration = format!("{declaration} // use this in place of the call below");
            let change = self.above_statement(at, &[&declaration, &assignment]);
            return Some(change.hiding(call, &without_values(call)));
        }

        let new = format!("{start}{declaration}\n{start}{assignment}\n{head}settings{rest}");
        let change = Amendment::instead(at + 1, line, new);
        let hide = |change: Amendment, part: &str| change.hiding(part, &without_values(part));
        Some([head, call, rest].into_iter().fold(change, hide))
    }

    /// Returns the change that writes the setting in the way of another one that `fits`.
    pub(crate) fn beside_sibling(&self, fits: impl Fn(&Entry) -> bool) -> Option<Amendment> {
        let config = self.config;
        let mut understood = config.found.iter().filter(|it| it.is_understood());
        let (found, sibling) = understood.find_map(|found| {
            let entry = config.entry_of(found)?;
            (entry.form == Form::Code && fits(entry)).then_some((found, entry))
        })?;
        (config.is_alone(sibling) || sibling.name.contains('.')).then_some(())?;
        let line = self.lines[sibling.line - 1];
        let start = indentation(line);
        if line.trim_start().starts_with(&format!("{}:", found.leaf)) {
            let field = format!("{start}{}", self.field());
            return Some(Amendment::above(sibling.line, field));
        }
        // What stands before the shortest name belongs to the variable or the package.
        let prefix = sibling.name.strip_suffix(found.key.names[0])?;
        let below = sibling.line + usize::from(!line.ends_with('{'));
        let new = self.assigned(&format!("{start}{prefix}"));
        Some(Amendment::above(below, new))
    }

    /// Returns the change that makes a text the first thing after one of the `openers` of a builder or a literal.
    pub(crate) fn inside(&self, openers: &[&str], text: &str) -> Option<Amendment> {
        let (at, code) = self.find(openers)?;
        let opener = openers.iter().find(|it| code.contains(*it))?;
        let line = self.lines[at];
        if code.trim_end().ends_with(opener) {
            let indented = format!("{}    {text}", indentation(line));
            return Some(Amendment::above(at + 2, indented));
        }
        let part = line.find(opener).map(|start| start..start + opener.len())?;
        Some(Amendment::around(at + 1, line, part, ["", text]))
    }
}
