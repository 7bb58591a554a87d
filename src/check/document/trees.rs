//! Reads XML, TOML and HCL with their parsers. Those of XML and HCL recurse, so they only get texts of a known depth.

use std::ops::Range;

use hcl_edit::Span as _;
use hcl_edit::expr::{Expression as Hcl, ObjectKey};
use hcl_edit::structure::{Body, Structure};
use toml::de::{DeTable, DeValue};

use super::comments::Comments;
use super::words::Words;
use super::{DEPTH_MAX, Document, Entry, Form, Origin};

/// The largest HCL file and the largest XML tag for their parsers, which compare each name with all earlier ones.
const HCL_BYTES_MAX: usize = 64_000;
const TAG_BYTES_MAX: usize = 2_000;

struct Source<'a> {
    text: &'a str,
    breaks: Vec<usize>,
    origin: Origin,
}

impl<'a> Source<'a> {
    fn new(text: &'a str, origin: Origin) -> Self {
        let breaks = text.match_indices('\n').map(|(at, _)| at).collect();
        Self {
            text,
            breaks,
            origin,
        }
    }

    fn inner_line(&self, at: usize) -> usize {
        self.breaks.partition_point(|end| *end < at) + 1
    }

    fn line(&self, at: usize) -> usize {
        self.origin.line(self.inner_line(at))
    }

    fn inner(&self, place: &Range<usize>) -> Origin {
        let [first, last] = [place.start, place.end].map(|at| self.inner_line(at));
        self.origin.inner(first, last)
    }

    /// Returns a setting whose value is in that place.
    fn entry(&self, outer: &str, name: &str, place: &Range<usize>, text: Option<&str>) -> Entry {
        let value = text.or(self.text.get(place.clone())).unwrap_or_default();
        Entry::new(outer, name, value, self.line(place.start), Form::Assigned)
    }
}

impl Document {
    pub(super) fn xml(&mut self, text: &str, origin: Origin) -> Option<()> {
        (text.trim_start().starts_with('<') && is_flat_xml(text)).then_some(())?;
        let tree = roxmltree::Document::parse(text).ok()?;
        self.without_comments(text, origin, Comments::Xml);
        self.xml_element(&Source::new(text, origin), "", tree.root_element());
        Some(())
    }

    fn xml_element(&mut self, source: &Source<'_>, outer: &str, node: roxmltree::Node<'_, '_>) {
        let tag = node.tag_name().name();
        let line = source.line(node.range().start);
        let is_property = ["property", "prop"].contains(&tag);
        let attribute = node.attribute("name").or(node.attribute("key"));
        let name = attribute.filter(|_| is_property).unwrap_or(tag);
        let texts = node.children().filter(roxmltree::Node::is_text);
        let text: String = texts.filter_map(|text| text.text()).collect();
        let value = node.attribute("value").unwrap_or(&text);
        let mut entry = Entry::new(outer, name, value, line, Form::Xml);
        let is_empty = !is_property && entry.value.is_empty();
        entry.is_section = node.first_element_child().is_some() || is_empty;
        let blank = text.len() - text.trim_start().len();
        entry.value_line += text[..blank].matches('\n').count();
        let path = entry.path.clone();
        self.add(entry);
        if let Some(value) = node.attribute("enabled") {
            self.add(Entry::new(&path, "enabled", value, line, Form::Xml));
        }
        for child in node.children().filter(roxmltree::Node::is_element) {
            self.xml_element(source, &path, child);
        }
    }

    /// Reads TOML with a heading. Its parser limits the depth.
    pub(super) fn toml(&mut self, text: &str, origin: Origin) -> Option<()> {
        text.lines().find(|it| it.trim_start().starts_with('['))?;
        let table = DeTable::parse(text).ok()?;
        self.without_comments(text, origin, Comments::Hash);
        let first = self.entries.len();
        self.table(&Source::new(text, origin), "", table.get_ref(), 0)?;
        // Tables are ordered by name.
        crate::base::sort::sort_by_key(&mut self.entries[first..], |entry| entry.line);
        Some(())
    }

    fn table(&mut self, from: &Source, outer: &str, table: &DeTable, depth: usize) -> Option<()> {
        (depth < DEPTH_MAX).then_some(())?;
        for (key, value) in table {
            let name = key.get_ref();
            let content = value.get_ref();
            let mut entry = from.entry(outer, name, &value.span(), content.as_str());
            entry.is_section = content.is_table();
            let path = entry.path.clone();
            let mut words = Words::default();
            self.add(entry);
            let elements = content.as_array().map(|all| &all[..]);
            for element in elements.unwrap_or(std::slice::from_ref(value)) {
                let origin = from.inner(&element.span());
                match element.get_ref() {
                    DeValue::Table(table) => self.table(from, &path, table, depth + 1)?,
                    DeValue::String(text) => self.element(&mut words, text, origin),
                    _ => {}
                }
            }
            words.finish(self);
        }
        Some(())
    }

    pub(super) fn hcl(&mut self, text: &str, origin: Origin) -> Option<()> {
        (text.len() <= HCL_BYTES_MAX && is_plain_hcl(text)).then_some(())?;
        let body = hcl_edit::parser::parse_body(text).ok()?;
        self.without_comments(text, origin, Comments::Mixed);
        self.hcl_body(&Source::new(text, origin), "", &body)
    }

    fn hcl_body(&mut self, source: &Source<'_>, outer: &str, body: &Body) -> Option<()> {
        for structure in body.iter() {
            match structure {
                Structure::Attribute(it) => self.hcl_value(source, outer, &it.key, &it.value)?,
                Structure::Block(block) => {
                    let line = source.line(block.ident.span()?.start);
                    let entry = Entry::section(outer, block.ident.as_str(), line, Form::Assigned);
                    let path = entry.path.clone();
                    self.add(entry);
                    self.hcl_body(source, &path, &block.body)?;
                }
            }
        }
        Some(())
    }

    fn hcl_value(&mut self, from: &Source, path: &str, name: &str, value: &Hcl) -> Option<()> {
        let mut entry = from.entry(path, name, &value.span()?, value.as_str());
        entry.is_section = value.is_object();
        let path = entry.path.clone();
        let mut words = Words::default();
        self.add(entry);
        let elements = value.as_array().map(|all| all.iter().collect());
        for element in elements.unwrap_or(vec![value]) {
            if let Some(text) = element.as_str() {
                self.element(&mut words, text, from.inner(&element.span()?));
            }
            for (key, value) in element.as_object().into_iter().flatten() {
                let name = match key {
                    ObjectKey::Ident(name) => name.as_str(),
                    ObjectKey::Expression(name) => name.as_str()?,
                };
                self.hcl_value(from, &path, name, value.expr())?;
            }
        }
        words.finish(self);
        Some(())
    }
}

/// Returns the place after the first `closer` in a text.
fn after(text: &str, closer: &str) -> Option<usize> {
    Some(text.find(closer)? + closer.len())
}

/// Returns whether XML has short tags, few namespaces and little depth.
fn is_flat_xml(text: &str) -> bool {
    let mut rest = text;
    let mut depth = 0_usize;
    while let Some(start) = rest.find('<') {
        rest = &rest[start..];
        let others = [("<!--", "-->"), ("<![CDATA[", "]]>"), ("<?", "?>")];
        let end = match others.iter().find(|(opener, _)| rest.starts_with(opener)) {
            Some((it, closer)) => after(&rest[it.len()..], closer).map(|end| end + it.len()),
            None => {
                let mut quote = None;
                let end = rest.find(|c| {
                    match quote {
                        None if c == '"' || c == '\'' => quote = Some(c),
                        Some(opener) if opener == c => quote = None,
                        _ => {}
                    }
                    quote.is_none() && c == '>'
                });
                let end = end.filter(|end| *end < TAG_BYTES_MAX);
                match end.map(|end| &rest[..end]) {
                    Some(tag) if tag.starts_with("</") => depth = depth.saturating_sub(1),
                    Some(tag) if tag.ends_with('/') => {}
                    _ => depth += 1,
                }
                end
            }
        };
        match end {
            Some(end) if depth <= DEPTH_MAX => rest = &rest[end..],
            _ => return false,
        }
    }
    text.matches("xmlns").count() < 100
}

/// Returns whether HCL has little depth, and no operator, call or template, each of which makes its parser recurse.
fn is_plain_hcl(text: &str) -> bool {
    let mut rest = text;
    let mut depth = 0_usize;
    while let Some(c) = rest.chars().next() {
        let end = match c {
            '#' => after(rest, "\n").or(Some(rest.len())),
            '/' if rest.starts_with("//") => after(rest, "\n").or(Some(rest.len())),
            '/' if rest.starts_with("/*") => after(&rest[2..], "*/").map(|end| end + 2),
            '"' => {
                let end = after(&rest[1..], "\"").map(|end| end + 1);
                end.filter(|end| !rest[..*end].contains(['\\', '{']))
            }
            'a'..='z' | 'A'..='Z' | '_' => {
                let is_other = |c: char| !c.is_ascii_alphanumeric() && c != '_' && c != '-';
                let end = rest.find(is_other).unwrap_or(rest.len());
                // `1e-1e-1` would be a chain of operators.
                let before = &text[..text.len() - rest.len()];
                (!before.ends_with(|c: char| c.is_ascii_digit())).then_some(end)
            }
            '{' | '[' | '}' | ']' => {
                depth = depth.saturating_add_signed(if "{[".contains(c) { 1 } else { -1 });
                Some(1)
            }
            '=' => (!rest.starts_with("==")).then_some(1),
            '0'..='9' | '.' | ',' | ':' | ' ' | '\t' | '\n' => Some(1),
            _ => None,
        };
        match end {
            Some(end) if depth <= DEPTH_MAX / 2 => rest = &rest[end..],
            _ => return false,
        }
    }
    true
}
