//! What only programs have: calls and constants.

use std::collections::{BTreeMap, BTreeSet};

use super::tokens::{Tokens, is_of_word};
use super::words::is_of_name;
use super::{Document, Form, KEPT_MAX};

/// A call in a program.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Call<'a> {
    pub(crate) name: &'a str,
    /// Its line, from 1.
    pub(crate) line: usize,
}

/// Returns whether a text is a program in Go, Rust, Java, JavaScript or a similar language.
pub(super) fn is_code(text: &str) -> bool {
    const STARTS: &str = "package import use func fn let const var public";
    const PARTS: &str = " := |time.Second|time.Milli|time.Minute|Duration::|({";
    let is_call = |line: &str| {
        let (name, _) = line.split_once('(').unwrap_or_default();
        let name = name.rsplit([' ', '=']).next().unwrap_or_default();
        name.contains(['.', ':']) && name.ends_with(char::is_alphanumeric) && !name.contains('"')
    };
    text.lines().any(|line| {
        let line = line.split('#').next().unwrap_or_default();
        let line = line.split("//").next().unwrap_or_default().trim();
        let (first, _) = line.split_once(' ').unwrap_or_default();
        let has_part = PARTS.split('|').any(|part| line.contains(part));
        has_part || STARTS.split(' ').any(|start| start == first) || is_call(line)
    })
}

/// Returns whether a statement declares a variable, which is no setting whatever its name.
pub(super) fn is_declaration(text: &str) -> bool {
    let (first, _) = text.split_once(' ').unwrap_or_default();
    text.contains(":=") || ["let", "var", "val"].contains(&first)
}

/// Returns the name and the value of the constant that a statement defines.
pub(super) fn constant(text: &str, is_among_constants: bool) -> Option<(&str, &str)> {
    let (head, value) = text.split_once('=')?;
    let head = head.split(':').next()?;
    let mut words = head.split_whitespace();
    let name = if words.clone().any(|word| word == "final") {
        words.next_back()
    } else if is_among_constants {
        words.next()
    } else {
        words.skip_while(|word| *word != "const").nth(1)
    };
    Some((name?, value))
}

/// Returns the calls with an argument in a line of code: `.mesh_n(3)`, and `set("name", "5")` under the name in it.
pub(super) fn calls(text: &str) -> Vec<(&str, &str)> {
    let mut found = Vec::new();
    let mut open = Vec::new();
    for (at, mark) in text.match_indices(['(', ')']) {
        if mark == "(" {
            open.push(at);
            continue;
        }
        let Some(start) = open.pop().filter(|start| at - start < KEPT_MAX) else {
            continue;
        };
        let before = text[..start].trim_end_matches(|c: char| c.is_alphanumeric() || c == '_');
        let name = &text[before.len()..start];
        let inside = text[start + 1..at].trim();
        match inside.split_once(',') {
            Some((key, it)) if key.starts_with('"') => found.push((key.trim_matches('"'), it)),
            _ if name.is_empty() || inside.is_empty() => {}
            _ => found.push((name, inside)),
        }
    }
    found
}

/// Returns the calls of the functions whose names begin with a `prefix`, like `package.With`, in their order.
pub(crate) fn options<'a>(code: &'a str, prefix: &str) -> Vec<Call<'a>> {
    let name_start = prefix.rfind('.').map_or(0, |dot| dot + 1);
    let in_line = |(line, text): (usize, &'a str)| {
        text.match_indices(prefix).filter_map(move |(at, _)| {
            let name = text[at + name_start..].split(|c| !is_of_word(c)).next()?;
            Some(Call { name, line })
        })
    };
    (1..).zip(code.lines()).flat_map(in_line).collect()
}

/// Returns the names to which a line of code may give a value. Those in texts, and those that it declares or only reads, are left out.
pub(crate) fn written_names(line: &str) -> String {
    let code: String = line.trim().split('"').step_by(2).collect();
    let declared = code.split_once('=').filter(|_| is_declaration(&code));
    let mut rest = declared.map_or(&*code, |(_, value)| value);
    let mut names = String::new();
    let is_lent = code.contains('&') || code.contains("mut()") || code.contains("take()");
    for word in rest.split(|c| !is_of_name(c)).filter(|it| !it.is_empty()) {
        rest = rest.split_once(word).unwrap_or_default().1;
        let next = rest.trim_start_matches([' ', '+', '*', '/']);
        let gets_value = next.starts_with(['=', ':', ',', '}', '(']) && !next.starts_with("()");
        if is_lent || gets_value || next.is_empty() || next.starts_with('-') {
            names.extend([word, " "]);
        }
    }
    names
}

impl Document {
    /// Forgets a field in the literals of another type, where it has the name of a setting but is none.
    pub(crate) fn forget_field(&mut self, of_type: &str, field: &str) {
        if !self.is_code || !self.code.contains(of_type) {
            return;
        }

        let code = Tokens::of(&self.code);
        let mut lines = BTreeSet::new();
        let mut lines_with_setting = BTreeSet::new();
        for at in code.inside(0).filter(|at| code.text(*at) == field) {
            let token = code.get(at);
            if code.is(token.parent.saturating_sub(1), of_type) {
                lines.insert(token.line);
            } else {
                lines_with_setting.insert(token.line);
            }
        }
        lines.retain(|line| !lines_with_setting.contains(line));

        self.entries
            .retain(|it| it.name != field || !lines.contains(&it.line));
        let mut renamed = String::new();
        for (line, text) in (1..).zip(self.code.split_inclusive('\n')) {
            if lines.contains(&line) {
                renamed += &text.replace(field, "other");
            } else {
                renamed += text;
            }
        }
        self.code = renamed;
    }

    /// Gives settings the values of the constants that they name.
    pub(super) fn resolve_constants(&mut self) {
        let mut constants = BTreeMap::new();
        for entry in self.entries.iter().filter(|it| it.form == Form::Constant) {
            // One name can have two meanings in two functions.
            let known = constants.entry(entry.name.clone());
            let known = known.and_modify(|it| *it = None);
            known.or_insert_with(|| Some((entry.value.clone(), entry.line)));
        }
        for entry in self.entries.iter_mut().filter(|it| it.form.is_code()) {
            if let Some(Some(constant)) = constants.get(&entry.value) {
                (entry.value, entry.value_line) = constant.clone();
            }
        }
    }
}
