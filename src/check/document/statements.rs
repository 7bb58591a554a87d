//! The tolerant reader: finds statements in programs, HOCON, directives like `port 1`, shell scripts, older HCL and fragments of any file.

use super::comments::Comments;
use super::words::{Words, is_in_number, is_of_name, is_variable_name};
use super::{Document, Entry, Form, Origin, programs, tail};

/// A section that has begun.
struct Section {
    entry: Entry,
    /// A line with at most that indentation ends it; without one, a brace does.
    indent: Option<usize>,
}

struct Reader<'a> {
    into: &'a mut Document,
    is_code: bool,
    /// The outermost section is the first.
    sections: Vec<Section>,
    braces: usize,
    /// Whether Go's `const (` has begun.
    has_constants: bool,
    /// A name alone in the line before, whose brace may follow.
    heading: String,
    line: usize,
    indent: usize,
}

impl Document {
    pub(super) fn statements(&mut self, text: &str, origin: Origin, is_code: bool) {
        let kind = is_code.then_some(Comments::Code);
        let text = self.without_comments(text, origin, kind.unwrap_or(Comments::Mixed));
        let mut words = Words::default();
        let mut reader = Reader {
            into: self,
            is_code,
            sections: Vec::new(),
            braces: 0,
            has_constants: false,
            heading: String::new(),
            line: 0,
            indent: 0,
        };
        for (line, text) in (1..).zip(text.lines()) {
            reader.line = origin.line(line);
            words.read(reader.into, text, reader.line, is_code);
            reader.read_line(text);
        }
        words.finish(self);
    }
}

impl Reader<'_> {
    fn read_line(&mut self, whole: &str) {
        // An element of a list belongs to the section above it, even without more indentation.
        let is_element = whole.trim_start().starts_with("- ");
        let text = whole.trim_start().trim_start_matches("- ").trim_start();
        self.indent = whole.len() - text.len();
        let text = text.trim_end();
        if text.is_empty() {
            return;
        }
        let has_ended = |open: &Section| open.indent >= Some(self.indent);
        while self.sections.last().is_some_and(has_ended) {
            self.sections.pop();
        }
        self.has_constants = text == "const (" || self.has_constants && text != ")";
        if text.starts_with('<') {
            return self.properties(text);
        }
        let mut start = 0;
        for (at, mark) in marks(text) {
            let part = text[start..at].trim();
            start = at + 1;
            match mark {
                '{' => self.brace(part),
                '}' => {
                    self.statement(part);
                    self.close();
                }
                _ => self.statement(part),
            }
        }
        let rest = text[start..].trim();
        // An element like `host:7946` is no setting.
        if !is_element || rest.ends_with(':') || rest.contains([' ', '(']) {
            self.statement(rest);
        }
        self.heading.clear();
        self.heading += tail(rest);
    }

    /// Reads `<property name="a">1</property>`.
    fn properties(&mut self, text: &str) {
        for element in text.split("<property ").skip(1) {
            let name = element.split(['"', '\'']).nth(1);
            let inner = element.split_once('>');
            let value = inner.and_then(|(_, rest)| rest.split_once("</"));
            if let Some((name, (value, _))) = name.zip(value) {
                self.add(name, value, Form::Xml);
            }
        }
    }

    /// Begins the section that is named before a brace.
    fn brace(&mut self, head: &str) {
        let before = std::mem::take(&mut self.heading);
        let is_continued = head.is_empty() && !before.contains([',', '}']);
        let head = if is_continued { before.trim() } else { head };
        self.calls(head);
        let bare = head.trim_end_matches([':', '=', ' ', '(', '[', '"', '\'']);
        let last = bare.rsplit(|c| !is_of_name(c)).next().unwrap_or_default();
        let (name, form) = match setting(head) {
            Some((name, value, form)) if self.is_code || value.starts_with('"') => (name, form),
            Some((_, _, form @ (Form::Json | Form::Yaml))) => (last, form),
            _ => (last, Form::Assigned),
        };
        let first = head.split([' ', '(']).next().unwrap_or_default();
        let is_condition = self.is_code && ["if", "else", "switch", "match"].contains(&first);
        self.braces += 1;
        self.open(name, form, None, is_condition);
    }

    fn open(&mut self, name: &str, form: Form, indent: Option<usize>, is_condition: bool) {
        let form = if self.is_code { Form::Code } else { form };
        let mut entry = self.inside(name, "", form);
        entry.is_section = true;
        entry.is_conditional |= is_condition;
        if name.is_empty() {
            entry.path = entry.parent().to_owned();
        }
        self.into.add(entry.clone());
        if !self.into.is_full() {
            self.sections.push(Section { entry, indent });
        }
    }

    fn close(&mut self) {
        if self.braces > 0 {
            self.braces -= 1;
            let last = self.sections.iter().rposition(|it| it.indent.is_none());
            self.sections.truncate(last.unwrap_or(0));
        }
    }

    /// Returns a setting in the current section.
    fn inside(&self, name: &str, value: &str, form: Form) -> Entry {
        let outer = self.sections.last().map(|section| &section.entry);
        let path = outer.map_or("", |outer| &outer.path);
        Entry {
            is_conditional: outer.is_some_and(|outer| outer.is_conditional),
            ..Entry::new(path, name, value, self.line, form)
        }
    }

    fn add(&mut self, name: &str, value: &str, form: Form) {
        let value = value.trim().trim_end_matches([',', ';', '\\']).trim();
        let entry = self.inside(name, unquoted(value), form);
        self.into.add(entry);
    }

    fn calls(&mut self, text: &str) {
        if self.is_code {
            for (name, value) in programs::calls(text) {
                self.add(name, value, Form::Call);
            }
        }
    }

    /// Reads `name = value` in one of its forms, and the calls in a line of code.
    fn statement(&mut self, text: &str) {
        let text = text.trim_matches([',', ';', ' ', '\\']);
        self.calls(text);
        if self.is_code {
            if let Some((name, value)) = programs::constant(text, self.has_constants) {
                return self.add(name, value, Form::Constant);
            }
            if programs::is_declaration(text) {
                return;
            }
        }
        // `a.B, a.C = 1, 2`
        if let Some((names, values)) = text.split_once('=')
            && names.contains(',')
            && names.chars().all(|c| is_of_name(c) || ", ".contains(c))
            && names.split(',').count() == values.split(',').count()
        {
            for (name, value) in names.split(',').zip(values.split(',')) {
                self.add(name.trim(), value, Form::Code);
            }
            return;
        }
        match setting(text) {
            None => {}
            Some((_, _, Form::Spaced)) if self.is_code => {}
            Some((name, value, _)) if self.is_code => self.add(name, value, Form::Code),
            Some((name, "" | "|" | "|-" | ">" | ">-", Form::Yaml)) => {
                self.open(name, Form::Yaml, Some(self.indent), false);
            }
            // Commands and environment variables are read as words.
            Some((name, _, Form::Assigned))
                if is_variable_name(name) && text[name.len()..].starts_with('=') => {}
            Some((_, value, Form::Spaced)) if has_flags(value) => {}
            Some((name, value, form)) => self.add(name, value, form),
        }
    }
}

/// Returns whether words are the arguments of a command. `-::1` is an optional address.
fn has_flags(words: &str) -> bool {
    words.starts_with("--") || words.contains(" -") && !words.contains(" -::")
}

fn unquoted(value: &str) -> &str {
    let inside = |quote| value.strip_prefix(quote)?.strip_suffix(quote);
    ["\"\"\"", "\"", "'"]
        .into_iter()
        .find_map(inside)
        .unwrap_or(value)
}

fn begins_assignment(text: &str) -> bool {
    let rest = text.trim_start_matches(is_of_name);
    text.starts_with(char::is_lowercase) && (rest.starts_with(" = ") || rest.starts_with("=\""))
}

/// Returns the places of braces, and of the commas and semicolons between settings on one line.
fn marks(text: &str) -> Vec<(usize, char)> {
    let mut closer = None;
    let mut depth = 0_i32;
    let mut found = Vec::new();
    let mut has_sign = false;
    let mut has_names = false;
    let mut before = ' ';
    for (at, c) in text.char_indices() {
        let has_value = before == '"' || before.is_ascii_digit();
        match c {
            _ if closer.is_some() => closer = closer.filter(|it| *it != c || before == '\\'),
            '"' | '`' => closer = Some(c),
            '{' if before == '$' => closer = Some('}'),
            '(' | '[' => depth += 1,
            ')' | ']' => depth -= 1,
            ':' | '=' => has_sign = true,
            ',' if depth > 0 || is_in_number(text, at) => {}
            // `a.B, a.C = 1, 2` stays whole.
            ',' if has_names || !has_sign => has_names = depth == 0 && !text[..at].ends_with('}'),
            // Older HCL needs no comma between `a = "b" c = 1`.
            ' ' if !(has_sign && has_value && begins_assignment(&text[at + 1..])) => {}
            '{' | '}' | ',' | ';' | ' ' => {
                found.push((at, c));
                depth = 0;
                has_sign = false;
                has_names = false;
            }
            _ => {}
        }
        before = c;
    }
    found
}

/// Splits `name = value`, `name: value`, `"name": value` or `name value`.
fn setting(text: &str) -> Option<(&str, &str, Form)> {
    let text = text.trim_start_matches([',', ' ']);
    let is_quoted = text.starts_with(['"', '\'']);
    let (name, rest) = match text.strip_prefix(['"', '\'']) {
        Some(rest) => rest.split_once(['"', '\''])?,
        None => text.split_at(text.find(|c| !is_of_name(c)).unwrap_or(text.len())),
    };
    let after = rest.trim_start();
    let (value, form) = match after.split_at_checked(1) {
        _ if after.starts_with("::") || after.starts_with("==") => return None,
        Some((":", value)) if is_quoted => (value, Form::Json),
        Some((":", value)) => (value, Form::Yaml),
        Some(("=", value)) => (value, Form::Assigned),
        _ if !is_quoted && after.len() < rest.len() => (after, Form::Spaced),
        _ => return None,
    };
    name.starts_with(char::is_alphabetic)
        .then_some((name, value.trim(), form))
}
