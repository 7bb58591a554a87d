//! Reads YAML and JSON from the events of a parser, without recursion.

use std::collections::BTreeMap;
use std::ops::Range;

use saphyr_parser::{Event, Parser, ScalarStyle, Span};

use super::comments::Comments;
use super::words::Words;
use super::{Document, Entry, Form, Origin, tail};

/// A mapping or a list that has begun.
struct Collection {
    path: String,
    is_list: bool,
    /// The key whose value comes next, and its line.
    key: Option<(String, usize)>,
    words: Words,
    /// Its anchor, or 0.
    anchor: usize,
    first_entry: usize,
}

/// What an alias repeats.
enum Anchor {
    /// A value and its line.
    Value(String, usize),
    /// The entries below a path.
    Entries(String, Range<usize>),
}

impl Document {
    /// Reads YAML or JSON. JSON is YAML too, whose parser knows the lines.
    pub(super) fn yaml(&mut self, text: &str, origin: Origin) -> Option<()> {
        let is_json = serde_json::from_str::<serde::de::IgnoredAny>(text).is_ok();
        let form = if is_json { Form::Json } else { Form::Yaml };
        let lines: Vec<&str> = text.lines().collect();
        let mut open = Vec::<Collection>::new();
        let mut anchors = BTreeMap::new();
        let mut has_keys = false;
        // Embedded texts are read once the whole is known to be YAML.
        let mut events = Parser::new_from_str(text);
        events.try_for_each(|event| event.map(drop)).ok()?;
        for event in Parser::new_from_str(text) {
            let (event, span) = event.ok()?;
            let line = origin.line(span.start.line());
            if self.is_full() {
                return Some(());
            }
            let is_outermost = open.len() == 1;
            match event {
                Event::MappingStart(anchor, _) | Event::SequenceStart(anchor, _) => {
                    let is_list = matches!(event, Event::SequenceStart(..));
                    let key = open.last_mut().and_then(|outer| outer.key.take());
                    let mut path = open.last().map_or(String::new(), |it| it.path.clone());
                    if let Some((name, line)) = key.filter(|(name, _)| name != "<<") {
                        let mut entry = Entry::section(&path, &name, line, form);
                        if is_list {
                            entry.is_section = false;
                            entry.value = "[…]".to_owned();
                        }
                        path.clone_from(&entry.path);
                        self.add(entry);
                    } else {
                        self.work += 1;
                    }
                    open.push(Collection {
                        path,
                        is_list,
                        key: None,
                        words: Words::default(),
                        anchor,
                        first_entry: self.entries.len(),
                    });
                }
                Event::MappingEnd | Event::SequenceEnd => {
                    let mut closed = open.pop()?;
                    closed.words.finish(self);
                    let entries = closed.first_entry..self.entries.len();
                    anchors.insert(closed.anchor, Anchor::Entries(closed.path, entries));
                }
                Event::Scalar(value, style, anchor, _) => {
                    let Some(collection) = open.last_mut() else {
                        // A text alone is another language.
                        (["", "~"].contains(&&*value)).then_some(())?;
                        continue;
                    };
                    if anchor != 0 {
                        anchors.insert(anchor, Anchor::Value(tail(&value).to_owned(), line));
                    }
                    // A block begins below its header.
                    let is_block = matches!(style, ScalarStyle::Literal | ScalarStyle::Folded);
                    let start = span.start.line() + usize::from(is_block);
                    let inner = origin.inner(start, span.end.line());
                    let source = unfolded(&lines, span, style);
                    let source = source.as_deref().unwrap_or(&value);
                    let is_plain = style == ScalarStyle::Plain;
                    if collection.is_list {
                        self.element(&mut collection.words, source, inner);
                    } else if let Some((name, first)) = collection.key.take() {
                        // A field of a program ends with a comma.
                        let value = value.trim_end_matches(|c| c == ',' && is_plain);
                        let entry = Entry::new(&collection.path, &name, value, first, form);
                        self.add(entry.with_value_in(line));
                        self.embedded(source, inner);
                    } else {
                        let has_words = is_outermost && value.contains(' ');
                        (!is_plain || !has_words && !value.contains(['=', '('])).then_some(())?;
                        collection.key = Some((value.into_owned(), line));
                        has_keys = true;
                    }
                }
                Event::Alias(anchor) => self.repeat(open.last_mut()?, anchors.get(&anchor), form),
                _ => {}
            }
        }
        (has_keys || text.trim_start().starts_with("- ")).then_some(())?;
        if !is_json {
            self.without_comments(text, origin, Comments::Hash);
        }
        Some(())
    }

    /// Adds what an alias stands for. The copies count towards the limit of settings, which stops aliases of aliases.
    fn repeat(&mut self, into: &mut Collection, anchor: Option<&Anchor>, form: Form) {
        let key = into.key.take();
        match (anchor, key) {
            (Some(Anchor::Value(value, value_line)), Some((name, line))) => {
                let entry = Entry::new(&into.path, &name, value, line, form);
                self.add(entry.with_value_in(*value_line));
            }
            (Some(Anchor::Entries(from, range)), key) => {
                let to = match key.filter(|(name, _)| name != "<<") {
                    Some((name, line)) => Entry::section(&into.path, &name, line, form).path,
                    None => into.path.clone(),
                };
                for at in range.clone() {
                    let mut entry = self.entries[at].clone();
                    let Some(rest) = entry.path.strip_prefix(from) else {
                        self.work += 1;
                        continue;
                    };
                    entry.path = tail(format!("{to}{rest}").trim_start_matches('.')).to_owned();
                    self.add(entry);
                }
            }
            _ => {}
        }
    }
}

/// Returns the lines of a value that the parser has joined, so that its settings keep their lines.
fn unfolded(lines: &[&str], span: Span, style: ScalarStyle) -> Option<String> {
    let header = span.start.line();
    let last = span.end.line();
    let last_end = span.end.col();
    let first = header + usize::from(style == ScalarStyle::Folded);
    let is_folded = first < last && style != ScalarStyle::Literal;
    let spanned = lines.get(first.checked_sub(1)?..last.min(lines.len()));
    let spanned = spanned.filter(|_| is_folded)?;
    let cut = (first..).zip(spanned).map(|(line, text)| {
        let end = if line == last { last_end } else { usize::MAX };
        let start = if line == header { span.start.col() } else { 0 };
        text.chars().take(end).skip(start).collect::<String>()
    });
    let text = cut.collect::<Vec<_>>().join("\n");
    // Only the parser knows the escapes.
    (style != ScalarStyle::DoubleQuoted || !text.contains("\\n") && !text.contains("\\\""))
        .then_some(text)
}
