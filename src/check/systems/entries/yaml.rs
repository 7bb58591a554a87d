//! Reads YAML and JSON from the events of a parser, without recursion.

use std::collections::BTreeMap;
use std::ops::Range;

use saphyr_parser::{Event, Parser, ScalarStyle, Span};

use super::comments::Comments;
use super::words::Words;
use super::{Document, Entry, Form, Origin};

/// A mapping or a list that has begun.
struct Collection {
    path: String,
    is_list: bool,
    /// The key whose value comes next, and its line.
    key: Option<(String, usize)>,
    words: Words,
    /// Its anchor, or 0, and the number of the first entry in it.
    anchor: (usize, usize),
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
        let (mut open, mut anchors) = (Vec::<Collection>::new(), BTreeMap::new());
        let mut has_keys = false;
        // Embedded texts are read once the whole is known to be YAML.
        Parser::new_from_str(text)
            .try_for_each(|event| event.map(drop))
            .ok()?;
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
                    let (outer, key) = open
                        .last_mut()
                        .map_or(("", None), |own| (&*own.path, own.key.take()));
                    let mut path = outer.to_owned();
                    if let Some((name, line)) = key.filter(|(name, _)| name != "<<") {
                        let entry = if is_list {
                            Entry::new(outer, &name, "[…]", line, form)
                        } else {
                            Entry::section(outer, &name, line, form)
                        };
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
                        anchor: (anchor, self.entries.len()),
                    });
                }
                Event::MappingEnd | Event::SequenceEnd => {
                    let mut own = open.pop()?;
                    own.words.finish(self);
                    let (anchor, first) = own.anchor;
                    anchors.insert(anchor, Anchor::Entries(own.path, first..self.entries.len()));
                }
                Event::Scalar(value, style, anchor, _) => {
                    let Some(own) = open.last_mut() else {
                        // A text alone is another language.
                        (["", "~"].contains(&&*value)).then_some(())?;
                        continue;
                    };
                    if anchor != 0 {
                        anchors.insert(anchor, Anchor::Value(super::tail(&value).to_owned(), line));
                    }
                    // A block begins below its header.
                    let is_block = matches!(style, ScalarStyle::Literal | ScalarStyle::Folded);
                    let inner =
                        origin.inner(span.start.line() + usize::from(is_block), span.end.line());
                    let source = unfolded(&lines, span, style);
                    let source = source.as_deref().unwrap_or(&value);
                    if own.is_list {
                        self.element(&mut own.words, source, inner);
                    } else if let Some((name, first)) = own.key.take() {
                        let is_plain = style == ScalarStyle::Plain;
                        // A field of a program ends with a comma.
                        let value = if is_plain {
                            value.trim_end_matches(',')
                        } else {
                            &value
                        };
                        self.add(Entry {
                            value_line: line,
                            ..Entry::new(&own.path, &name, value, first, form)
                        });
                        self.embedded(source, inner);
                    } else {
                        let is_odd =
                            value.contains(['=', '(']) || is_outermost && value.contains(' ');
                        (!is_odd || style != ScalarStyle::Plain).then_some(())?;
                        own.key = Some((value.into_owned(), line));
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
            (Some(Anchor::Value(value, value_line)), Some((name, line))) => self.add(Entry {
                value_line: *value_line,
                ..Entry::new(&into.path, &name, value, line, form)
            }),
            (Some(Anchor::Entries(from, range)), key) => {
                let to = match key.filter(|(name, _)| name != "<<") {
                    Some((name, line)) => Entry::section(&into.path, &name, line, form).path,
                    None => into.path.clone(),
                };
                for at in range.clone() {
                    let entry = &self.entries[at];
                    match entry.path.strip_prefix(from) {
                        Some(rest) => self.add(Entry {
                            path: super::tail(format!("{to}{rest}").trim_start_matches('.'))
                                .to_owned(),
                            ..entry.clone()
                        }),
                        None => self.work += 1,
                    }
                }
            }
            _ => {}
        }
    }
}

/// Returns the lines of a value that the parser has joined, so that its settings keep their lines.
fn unfolded(lines: &[&str], span: Span, style: ScalarStyle) -> Option<String> {
    let (header, last) = (span.start.line(), span.end.line());
    let first = header + usize::from(style == ScalarStyle::Folded);
    let is_folded = first < last && style != ScalarStyle::Literal;
    let own = lines
        .get(first.checked_sub(1)?..last.min(lines.len()))
        .filter(|_| is_folded)?;
    let cut = (first..).zip(own).map(|(line, text)| {
        let end = if line == last {
            span.end.col()
        } else {
            usize::MAX
        };
        let start = if line == header { span.start.col() } else { 0 };
        text.chars().take(end).skip(start).collect::<String>()
    });
    let text = cut.collect::<Vec<_>>().join("\n");
    // Only the parser knows the escapes.
    (style != ScalarStyle::DoubleQuoted || !text.contains("\\n") && !text.contains("\\\""))
        .then_some(text)
}
