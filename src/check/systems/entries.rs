//! Finds the keys and values in a configuration file, whatever its syntax.

/// A setting as it is written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Entry {
    /// Its name after those of its sections, separated by dots.
    pub(crate) path: String,
    /// Its name alone.
    pub(crate) name: String,
    pub(crate) value: String,
    /// Its line, from 1.
    pub(crate) line: usize,
    /// Whether it is a call in a program.
    pub(super) is_call: bool,
}

/// What ends a section.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum End {
    Brace,
    /// A line with at most that indentation.
    Indent(usize),
    /// The next heading in brackets.
    Heading,
}

/// Returns all settings in a text.
pub(super) fn entries(text: &str) -> Vec<Entry> {
    let mut reader = Reader::default();
    for (line, text) in (1..).zip(text.lines()) {
        reader.read_line(line, text);
        // Constructors of memberlist.
        let profiles = [
            ("DefaultLANConfig", "lan"),
            ("DefaultWANConfig", "wan"),
            ("DefaultLocalConfig", "local"),
        ];
        let chosen = profiles.into_iter().filter(|(name, _)| text.contains(name));
        reader.entries.extend(chosen.map(|(_, profile)| Entry {
            path: "profile".to_owned(),
            name: "profile".to_owned(),
            value: profile.to_owned(),
            line,
            is_call: false,
        }));
    }
    reader.entries
}

#[derive(Default)]
struct Reader {
    entries: Vec<Entry>,
    /// The names of the sections that have begun, the outermost first.
    sections: Vec<(String, End)>,
    is_in_comment: bool,
}

impl Reader {
    fn read_line(&mut self, line: usize, text: &str) {
        let text = &self.without_comments(text);
        let indent = text.len() - text.trim_start().len();
        let mut text = text.trim();
        // An element of a list belongs to the section above it, even without more indentation.
        let is_element = text.starts_with("- ");
        text = text.trim_start_matches("- ").trim();
        if text.is_empty() {
            return;
        }
        let indent = indent + usize::from(is_element) * 2;
        while matches!(self.sections.last(), Some((_, End::Indent(own))) if *own >= indent) {
            self.sections.pop();
        }
        // `[server]`, in TOML and INI files.
        if let Some(name) = text.strip_prefix('[').and_then(|own| own.strip_suffix(']'))
            && name.starts_with(char::is_alphabetic)
        {
            self.sections = vec![(name.to_owned(), End::Heading)];
            return;
        }
        if self.flags(line, text) {
            return;
        }
        let mut start = 0;
        for (at, mark) in marks(text) {
            let part = text[start..at].trim();
            start = at + mark.len_utf8();
            match mark {
                '{' => {
                    let bare = part.trim_end_matches([':', '=', ' ', '(']);
                    let name = setting(part).map_or(bare.trim_matches('"'), |(name, _)| name);
                    // What stands before a brace in a program can be a call, too.
                    self.sections.push((name.to_owned(), End::Brace));
                }
                '}' => {
                    self.statement(line, indent, part);
                    let open = self
                        .sections
                        .iter()
                        .rposition(|(_, end)| *end == End::Brace);
                    self.sections.truncate(open.unwrap_or(0));
                }
                _ => self.statement(line, indent, part),
            }
        }
        let rest = text[start..].trim();
        // An element like `host:7946` is no setting.
        if !is_element || rest.ends_with(':') || rest.contains([' ', '(']) {
            self.statement(line, indent, rest);
        }
    }

    pub(super) fn add(&mut self, line: usize, name: &str, value: &str) {
        let sections = self.sections.iter().map(|(name, _)| name.as_str());
        let mut path: Vec<&str> = sections.chain([name]).collect();
        path.retain(|part| !part.is_empty());
        let value = value.trim().trim_end_matches([',', ';', '\\']);
        let value = value.trim().trim_matches(['"', '\'']);
        self.entries.push(Entry {
            path: path.join("."),
            name: name.to_owned(),
            value: value.to_owned(),
            line,
            is_call: false,
        });
    }

    /// Reads `name = value` in one of its forms, or the calls in a line of code.
    fn statement(&mut self, line: usize, indent: usize, text: &str) {
        let text = text.trim_matches([',', ';', ' ', '\\']);
        // `a.B, a.C = 1, 2`
        if let Some((names, values)) = text.split_once('=')
            && names.contains(',')
            && !names.contains(['"', '('])
        {
            for (name, value) in names.split(',').zip(values.split(',')) {
                self.add(line, name.trim_matches([':', ' ']), value);
            }
            return;
        }
        for (name, value) in calls(text) {
            self.add(line, name, value);
            if let Some(entry) = self.entries.last_mut() {
                entry.is_call = true;
            }
        }
        // `<property name="a">1</property>`
        if text.starts_with('<') {
            let between = |before, after| text.split(before).nth(1)?.split(after).next();
            if let Some((name, value)) = between("name=\"", '"').zip(between(">", '<')) {
                self.add(line, name, value);
            }
            return;
        }
        let Some((name, value)) = setting(text) else {
            return;
        };
        if value.is_empty() && text.ends_with(':') {
            self.sections.push((name.to_owned(), End::Indent(indent)));
        } else if !value.is_empty() {
            self.add(line, name, value);
        }
    }

    /// Reads `--name=value`, `--name value`, `-Dname=value` and `-name.part=value`; returns whether there is any.
    fn flags(&mut self, line: usize, text: &str) -> bool {
        let parts = text.split([' ', '\t', '"', '\'', '[', ']', ',']);
        let mut parts = parts.filter(|part| !part.is_empty()).peekable();
        let mut is_any = false;
        while let Some(part) = parts.next() {
            let name = part.strip_prefix("--").or(part.strip_prefix("-D"));
            let name = name.or(part.strip_prefix('-').filter(|_| part.contains(['.', '='])));
            let Some(name) = name.filter(|name| name.starts_with(char::is_alphabetic)) else {
                continue;
            };
            is_any = true;
            match name.split_once('=') {
                Some((name, value)) => self.add(line, name, value),
                None => {
                    let value = parts.next_if(|next| !next.starts_with('-') && *next != "\\");
                    self.add(line, name, value.unwrap_or("true"));
                }
            }
        }
        is_any
    }

    fn without_comments(&mut self, text: &str) -> String {
        let mut kept = String::new();
        let mut quote = None;
        let mut before = ' ';
        let mut rest = text.char_indices();
        while let Some((at, c)) = rest.next() {
            let next = &text[at..];
            if self.is_in_comment {
                if next.starts_with("*/") {
                    self.is_in_comment = false;
                    rest.next();
                }
                continue;
            }
            match quote {
                Some(open) if c == open => quote = None,
                Some(_) => {}
                None if next.starts_with("/*") => {
                    self.is_in_comment = true;
                    continue;
                }
                // Not in `http://` and `a#b`.
                None if next.starts_with("//") && before != ':'
                    || c == '#' && before.is_whitespace() =>
                {
                    break;
                }
                None if ['"', '`'].contains(&c) => quote = Some(c),
                None => {}
            }
            kept.push(c);
            before = c;
        }
        kept
    }
}

/// Returns the places of braces, and of commas and semicolons between settings on one line.
pub(super) fn marks(text: &str) -> Vec<(usize, char)> {
    let (mut quote, mut depth, mut found) = (None, 0_i32, Vec::new());
    let mut start = 0;
    for (at, c) in text.char_indices() {
        match (quote, c) {
            (Some(open), _) if c == open => quote = None,
            (Some(_), _) => {}
            (None, '"' | '\'' | '`') => quote = Some(c),
            (None, '(' | '[') => depth += 1,
            (None, ')' | ']') => depth -= 1,
            (None, '{' | '}') => {
                found.push((at, c));
                (start, depth) = (at + 1, 0);
            }
            (None, ',' | ';') if depth <= 0 => {
                // `a.B, a.C = 1, 2` stays whole.
                let (name, value) = text[start..at].split_once([':', '=']).unwrap_or_default();
                if !name.is_empty() && !name.contains(',') && !value.is_empty() {
                    found.push((at, c));
                    start = at + 1;
                }
            }
            _ => {}
        }
    }
    found
}

/// Splits `name = value`, `name: value`, `"name": value`, `name := value` or `name value`.
fn setting(text: &str) -> Option<(&str, &str)> {
    let is_name = |c: char| c.is_alphanumeric() || ['_', '-', '.', '@', '/'].contains(&c);
    let text = ["let ", "var ", "const ", "mut ", "final "]
        .iter()
        .fold(text, |text, word| text.trim_start_matches(word));
    if let Some(rest) = text.strip_prefix(['"', '\'']) {
        let (name, rest) = rest.split_once(['"', '\''])?;
        let value = rest.trim_start().strip_prefix([':', '='])?;
        return Some((name, value.trim()));
    }
    let end = text.find(|c| !is_name(c)).unwrap_or(text.len());
    let (name, rest) = text.split_at(end);
    let is_spaced = rest.starts_with([' ', '\t']);
    let rest = rest.trim_start();
    let mut signs = [":=", "=>", "=", ":"].iter();
    let value = match signs.find_map(|sign| rest.strip_prefix(sign)) {
        _ if rest.starts_with("::") => return None,
        Some(value) => value,
        // `name value`, but no sentence and no call.
        None if is_spaced && !rest.contains([' ', '(']) => rest,
        None => return None,
    };
    let is_valid = name.starts_with(char::is_alphabetic);
    is_valid.then_some((name, value.trim()))
}

/// Returns the calls with an argument in a line of code: `.mesh_n(3)`, and `set("name", "5")` under the name in it.
fn calls(text: &str) -> Vec<(&str, &str)> {
    let mut found = Vec::new();
    for (at, _) in text.match_indices('(') {
        let before = text[..at].trim_end_matches(|c: char| c.is_alphanumeric() || c == '_');
        let name = &text[before.len()..at];
        let mut depth = 0;
        let end = text[at..].find(|c| {
            depth += i32::from(c == '(') - i32::from(c == ')');
            depth == 0
        });
        let inside = end.map_or("", |end| text[at + 1..at + end].trim());
        match inside.split_once(',') {
            Some((key, value)) if key.starts_with('"') => {
                found.push((key.trim_matches('"'), value));
            }
            _ if name.is_empty() || inside.is_empty() => {}
            _ => found.push((name, inside)),
        }
    }
    found
}
