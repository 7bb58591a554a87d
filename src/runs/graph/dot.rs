//! Reads DOT, the language of Graphviz: nodes and edges; attributes are ignored and subgraphs flattened.
//!
//! After the grammar on graphviz.org/doc/info/lang.html.

use std::borrow::Cow;

use super::builder::{GraphBuilder, Location, Read, refuse, too_many};
use crate::base::sort;
use crate::base::text::quoted;

/// The most tokens of a file.
const TOKENS_MAX: usize = 600_000;
/// The deepest nesting of subgraphs.
const DEPTH_MAX: usize = 50;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// A name or a number without quotes.
    Word,
    /// A quoted text or a piece of HTML.
    Text,
    /// An edge, `--` or `->`, or one of `{ } [ ] ; , = : +`.
    Sign,
}

struct DotToken<'a> {
    kind: Kind,
    text: Cow<'a, str>,
    place: Location,
}

/// Returns whether a text without leading comments begins like DOT.
pub(super) fn is_it(begin: &str) -> bool {
    let mut words = begin.split(|c: char| c.is_whitespace() || matches!(c, '{' | '"'));
    let mut next = || words.next().unwrap_or_default().to_ascii_lowercase();
    match next().as_str() {
        // In GML a bracket opens the graph.
        "graph" | "digraph" => begin
            .find(['{', '['])
            .is_some_and(|at| begin[at..].starts_with('{')),
        "strict" => matches!(next().as_str(), "graph" | "digraph"),
        _ => false,
    }
}

/// Reads a graph.
pub(super) fn read(text: &str, builder: &mut GraphBuilder) -> Read {
    let mut reader = DotReader {
        tokens: &lex(text)?,
        next: 0,
        end: Location::Byte(text.len()),
        builder,
        was_flattened: false,
    };
    reader.graph()
}

// -- pieces --

fn is_word(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '_' | '.') || !c.is_ascii() && !c.is_whitespace()
}

fn lex(text: &str) -> Read<Vec<DotToken<'_>>> {
    let mut tokens = Vec::new();
    let mut at = 0;
    while let Some(c) = text[at..].chars().next() {
        let rest = &text[at..];
        let place = Location::Byte(at);
        let is_first = at == 0 || text[..at].ends_with('\n');
        let skipped = match c {
            _ if c.is_whitespace() => c.len_utf8(),
            // Left over from a preprocessor.
            '#' if is_first => rest.find('\n').unwrap_or(rest.len()),
            '/' if rest.starts_with("//") => rest.find('\n').unwrap_or(rest.len()),
            '/' if rest.starts_with("/*") => match rest[2..].find("*/") {
                Some(length) => length + 4,
                None => return refuse(place, "a comment is not closed; write */ at its end"),
            },
            _ => 0,
        };
        if skipped > 0 {
            at += skipped;
            continue;
        }
        let (kind, text, length) = match c {
            '-' if rest.starts_with("--") || rest.starts_with("->") => {
                (Kind::Sign, rest[..2].into(), 2)
            }
            '{' | '}' | '[' | ']' | ';' | ',' | '=' | ':' | '+' => {
                (Kind::Sign, rest[..1].into(), 1)
            }
            '"' => match unquoted(rest) {
                Some((text, length)) => (Kind::Text, text.into(), length),
                None => return refuse(place, "a closing quote is missing"),
            },
            '<' => match html(rest) {
                Some(length) => (Kind::Text, rest[1..length - 1].into(), length),
                None => return refuse(place, "a closing > is missing"),
            },
            '-' if !rest[1..].starts_with(|c: char| c.is_ascii_digit() || c == '.') => {
                let why = "a single - is not an edge";
                let advice = "write -- or ->, and put names with a - in quotes";
                return refuse(place, format!("{why}; {advice}"));
            }
            _ if is_word(c) || c == '-' => {
                let end = rest.char_indices().skip(1).find(|(_, c)| !is_word(*c));
                let length = end.map_or(rest.len(), |(end, _)| end);
                (Kind::Word, rest[..length].into(), length)
            }
            _ => {
                let sign = quoted(&c.to_string());
                let why = format!("{sign} is not allowed here in DOT; put names with it in quotes");
                return refuse(place, why);
            }
        };
        if tokens.len() >= TOKENS_MAX {
            return Err(too_many(place, TOKENS_MAX, "words and symbols"));
        }
        tokens.push(DotToken { kind, text, place });
        at += length;
    }
    Ok(tokens)
}

/// Reads a text in quotes; returns its content, and its length with the quotes.
fn unquoted(rest: &str) -> Option<(String, usize)> {
    let mut text = String::new();
    let mut chars = rest.char_indices().skip(1);
    loop {
        match chars.next()? {
            (end, '"') => return Some((text, end + 1)),
            (_, '\\') => match chars.next()?.1 {
                '"' => text.push('"'),
                // An escaped line break continues the text.
                '\n' => {}
                c => text.extend(['\\', c]),
            },
            (_, c) => text.push(c),
        }
    }
}

/// Returns the length of a piece of HTML, up to the bracket that closes the first one.
fn html(rest: &str) -> Option<usize> {
    let mut depth = 0;
    let end = rest.find(|c| {
        depth += i32::from(c == '<') - i32::from(c == '>');
        depth == 0
    });
    end.map(|end| end + 1)
}

// -- the grammar --

struct DotReader<'a> {
    tokens: &'a [DotToken<'a>],
    next: usize,
    end: Location,
    builder: &'a mut GraphBuilder,
    was_flattened: bool,
}

impl DotReader<'_> {
    fn place(&self) -> Location {
        let token = self.tokens.get(self.next);
        token.map_or(self.end, |token| token.place)
    }

    /// Returns whether a sign or a keyword follows after so many other tokens.
    fn is_after(&self, count: usize, text: &str) -> bool {
        let token = self.tokens.get(self.next + count);
        token.is_some_and(|t| t.kind != Kind::Text && t.text.eq_ignore_ascii_case(text))
    }

    fn skip(&mut self, text: &str) -> bool {
        let is_next = self.is_after(0, text);
        self.next += usize::from(is_next);
        is_next
    }

    fn is_id(&self) -> bool {
        let token = self.tokens.get(self.next);
        token.is_some_and(|token| token.kind != Kind::Sign)
    }

    fn expected<T>(&self, what: &str) -> Read<T> {
        let found = match self.tokens.get(self.next) {
            None => "the file ends".to_owned(),
            Some(token) => format!("there is {:.40}", token.text),
        };
        refuse(self.place(), format!("{found} where {what}"))
    }

    fn id(&mut self, what: &str) -> Read<String> {
        if !self.is_id() {
            return self.expected(what);
        }
        self.next += 1;
        Ok(self.tokens[self.next - 1].text.to_string())
    }

    /// Reads a text that may be in several parts.
    fn text(&mut self, what: &str) -> Read<String> {
        let mut text = self.id(what)?;
        while self.skip("+") {
            text.push_str(&self.id("the rest of a text should be")?);
        }
        Ok(text)
    }

    fn graph(&mut self) -> Read {
        self.skip("strict");
        self.builder.is_directed = self.skip("digraph");
        if !self.builder.is_directed && !self.skip("graph") {
            return self.expected("graph or digraph should begin");
        }
        self.next += usize::from(self.is_id());
        if !self.skip("{") {
            return self.expected("a { should open the graph");
        }
        self.statements(0)?;
        if self.next < self.tokens.len() {
            return self.expected("the file should end: only one graph can be opened");
        }
        self.builder
            .note_if(self.was_flattened, "subgraphs flattened");
        Ok(())
    }

    /// Reads statements up to the closing brace; returns the nodes in them.
    fn statements(&mut self, depth: usize) -> Read<Vec<usize>> {
        let mut all = Vec::new();
        while !self.skip("}") {
            if self.skip(";") || self.skip(",") {
                continue;
            }
            if self.next == self.tokens.len() {
                return self.expected("a } should close the graph");
            }
            self.statement(depth, &mut all)?;
        }
        sort::sort(&mut all);
        all.dedup();
        Ok(all)
    }

    fn statement(&mut self, depth: usize, all: &mut Vec<usize>) -> Read {
        let is_next = |word| self.is_after(0, word);
        if ["graph", "node", "edge"].into_iter().any(is_next) && self.is_after(1, "[") {
            self.next += 1;
            self.attributes(false)?;
            return Ok(());
        }
        if self.is_id() && self.is_after(1, "=") {
            self.builder.skip_field(&self.tokens[self.next].text);
            self.next += 2;
            self.id("the value of an attribute should be")?;
            return Ok(());
        }
        let is_node = !self.is_after(0, "{") && !self.is_after(0, "subgraph");
        let mut from = self.end_of_edge(depth)?;
        all.extend(&from);
        let mut is_edge = false;
        while self.is_after(0, "--") || self.is_after(0, "->") {
            let at = self.place();
            self.next += 1;
            is_edge = true;
            let to = self.end_of_edge(depth)?;
            for &a in &from {
                for &b in &to {
                    self.builder.edge(a, b, at)?;
                }
            }
            all.extend(&to);
            from = to;
        }
        if let (Some(label), &[node]) = (self.attributes(is_node && !is_edge)?, &from[..]) {
            self.builder.call(node, &plain(&label));
        }
        Ok(())
    }

    /// Reads a node or a subgraph; returns its nodes.
    fn end_of_edge(&mut self, depth: usize) -> Read<Vec<usize>> {
        let is_subgraph = self.skip("subgraph");
        self.next += usize::from(is_subgraph && self.is_id());
        if self.is_after(0, "{") {
            if depth >= DEPTH_MAX {
                let why = format!("subgraphs are nested more than {DEPTH_MAX} levels deep");
                return refuse(self.place(), why);
            }
            self.next += 1;
            self.was_flattened = true;
            return self.statements(depth + 1);
        }
        if is_subgraph {
            return self.expected("a { should open the subgraph");
        }
        let at = self.place();
        let label = self.text("a node or a subgraph should be")?;
        // A port and a compass point.
        for _ in 0..2 {
            if self.skip(":") {
                self.id("a port should be")?;
            }
        }
        Ok(vec![self.builder.node(&label, at)?])
    }

    /// Skips attribute lists; for a node, returns the label among them, or else the name, as igraph writes it.
    fn attributes(&mut self, is_of_node: bool) -> Read<Option<String>> {
        let mut label = None;
        let mut name = None;
        while self.skip("[") {
            while !self.skip("]") {
                if self.skip(";") || self.skip(",") {
                    continue;
                }
                let key = self.id("an attribute or a ] should be")?;
                let value = if self.skip("=") {
                    self.text("the value of an attribute should be")?
                } else {
                    String::new()
                };
                match key.to_ascii_lowercase().as_str() {
                    "label" if is_of_node => label = Some(value),
                    "name" if is_of_node => name = Some(value),
                    _ => self.builder.skip_field(&key),
                }
            }
        }
        Ok(label.or(name))
    }
}

/// Returns a label as plain text, without line breaks, tags and ports; empty if it is a placeholder such
/// as `\N`.
pub(super) fn plain(label: &str) -> String {
    let mut text = String::new();
    let mut rest = label;
    while let Some(c) = rest.chars().next() {
        rest = &rest[c.len_utf8()..];
        match c {
            '\\' => {
                let escaped = rest.chars().next();
                rest = &rest[escaped.map_or(0, char::len_utf8)..];
                match escaped {
                    Some('n' | 'l' | 'r') => text.push(' '),
                    Some('N' | 'G' | 'E' | 'T' | 'H' | 'L') => return String::new(),
                    escaped => text.extend(escaped),
                }
            }
            '<' => match rest.find('>') {
                Some(end) => {
                    text.push(' ');
                    rest = &rest[end + 1..];
                }
                // There is no other one further on either.
                None => return super::unescaped(&(text + "<" + rest)),
            },
            // Between the fields of a record.
            '|' | '{' | '}' => text.push(' '),
            c => text.push(c),
        }
    }
    super::unescaped(&text)
}
