//! What only programs have: calls, constants, and idioms that stand for a setting.

use std::collections::BTreeMap;

use super::{Document, Entry, Form, KEPT_MAX};

/// The constructors of memberlist, and the profiles that they choose.
pub(in crate::check::systems) const CONSTRUCTORS: [(&str, &str); 3] = [
    ("DefaultLANConfig", "lan"),
    ("DefaultWANConfig", "wan"),
    ("DefaultLocalConfig", "local"),
];

/// The most lines between a ticker and the call that it repeats.
const LOOP_MAX: usize = 12;

/// Returns whether a text is a program in Go, Rust, Java, JavaScript or a similar language.
pub(super) fn is_code(text: &str) -> bool {
    const STARTS: [&str; 9] = [
        "package ", "import ", "use ", "func ", "fn ", "let ", "const ", "var ", "public ",
    ];
    const PARTS: [&str; 6] = [
        " := ",
        "time.Second",
        "time.Milli",
        "time.Minute",
        "Duration::",
        "({",
    ];
    let is_call = |line: &str| {
        let (name, _) = line.split_once('(').unwrap_or_default();
        let name = name.rsplit([' ', '=']).next().unwrap_or_default();
        name.contains(['.', ':']) && name.ends_with(char::is_alphanumeric) && !name.contains('"')
    };
    let lines = text
        .lines()
        .map(|line| line.split(['#']).next().unwrap_or_default());
    let mut lines = lines.map(|line| line.split("//").next().unwrap_or_default().trim());
    lines.any(|line| {
        STARTS.iter().any(|start| line.starts_with(start))
            || PARTS.iter().any(|part| line.contains(part))
            || is_call(line)
    })
}

/// Returns whether a statement declares a variable, which is no setting whatever its name.
pub(super) fn is_declaration(text: &str) -> bool {
    text.contains(":=")
        || ["let ", "var ", "val "]
            .iter()
            .any(|word| text.starts_with(word))
}

/// Returns the name and the value of the constant that a statement defines.
pub(super) fn constant(text: &str, is_among_constants: bool) -> Option<(&str, &str)> {
    let (head, value) = text.split_once('=')?;
    let head = head.split(':').next()?;
    let mut words = head.split_whitespace();
    let name = match words.clone().any(|word| word == "final") {
        true => words.next_back(),
        false if is_among_constants => words.next(),
        false => words.skip_while(|word| *word != "const").nth(1),
    };
    Some((name?, value))
}

/// Returns the calls with an argument in a line of code: `.mesh_n(3)`, and `set("name", "5")` under the name in it.
pub(super) fn calls(text: &str) -> Vec<(&str, &str)> {
    let (mut found, mut open) = (Vec::new(), Vec::new());
    for (at, mark) in text.match_indices(['(', ')']) {
        if mark == "(" {
            open.push(at);
            continue;
        }
        let Some(start) = open.pop().filter(|start| at - start < KEPT_MAX) else {
            continue;
        };
        let before = text[..start].trim_end_matches(|c: char| c.is_alphanumeric() || c == '_');
        let (name, inside) = (&text[before.len()..start], text[start + 1..at].trim());
        match inside.split_once(',') {
            Some((key, value)) if key.starts_with('"') => {
                found.push((key.trim_matches('"'), value));
            }
            // One join is not periodic, and a type is no value.
            _ if ["", "Join", "Label"].contains(&name) || inside.is_empty() => {}
            _ => found.push((name, inside)),
        }
    }
    found
}

/// Returns whether a line of Go joins a cluster, and not texts.
fn joins(line: &str) -> bool {
    let others = ["strings.", "bytes.", "path.", "errors."];
    let mut calls = line
        .match_indices("Join(")
        .chain(line.match_indices("join("));
    calls.any(|(at, _)| !others.iter().any(|other| line[..at].ends_with(other)))
}

impl Document {
    /// Reads memberlist's constructors as its profile, and a ticker around `Join` as the time between two joins.
    pub(super) fn idioms(&mut self, text: &str) {
        let lines: Vec<&str> = text.lines().collect();
        for (at, line) in lines.iter().enumerate() {
            for (_, profile) in CONSTRUCTORS.iter().filter(|(name, _)| line.contains(name)) {
                self.add(Entry::new("", "profile", profile, at + 1, Form::Code));
            }
            if !line.contains("Tick") {
                continue;
            }
            let body = &lines[at..lines.len().min(at + LOOP_MAX)];
            // A loop that ends with its first success heals nothing.
            let ends = |line: &&str| line.contains("err == nil") || line.trim() == "break";
            let is_periodic = body.iter().any(|line| joins(line)) && !body.iter().any(ends);
            let is_ticker = |(name, _): &(&str, &str)| ["Tick", "NewTicker"].contains(name);
            if let Some((_, period)) = calls(line)
                .into_iter()
                .find(is_ticker)
                .filter(|_| is_periodic)
            {
                self.add(Entry::new("", "Join", period, at + 1, Form::Code));
            }
        }
    }

    /// Gives settings the values of the constants that they name.
    pub(super) fn resolve_constants(&mut self) {
        let mut constants = BTreeMap::new();
        for entry in self.entries.iter().filter(|own| own.form == Form::Constant) {
            // One name can have two meanings in two functions.
            let own = constants
                .entry(entry.name.clone())
                .and_modify(|own| *own = None);
            own.or_insert_with(|| Some((entry.value.clone(), entry.line)));
        }
        for entry in self.entries.iter_mut().filter(|own| own.form.is_code()) {
            if let Some(Some(constant)) = constants.get(&entry.value) {
                (entry.value, entry.value_line) = constant.clone();
            }
        }
    }
}
