//! Converts almost-JSON to JSON: Python and JavaScript literals, and files with a value in each line.

/// An open bracket.
struct Open {
    /// Its offset in the output.
    at: usize,
    sign: char,
    /// Whether it contains names with colons; otherwise braces enclose a set.
    has_names: bool,
}

struct Writer<'a> {
    rest: &'a str,
    json: String,
    open: Vec<Open>,
}

/// Converts a text to JSON as far as possible; the JSON parser reports what is left.
pub(super) fn to_json(text: &str) -> String {
    let mut writer = Writer {
        rest: text,
        json: String::with_capacity(text.len() + 2),
        open: Vec::new(),
    };
    let mut values = 0_u32;
    while let Some(c) = writer.rest.chars().next() {
        if writer.open.is_empty() && matches!(c, '[' | '{' | '(') {
            values += 1;
            writer.json.extend((values > 1).then_some(','));
        }
        writer.piece(c);
    }
    match values {
        0 | 1 => writer.json,
        // A value in each line.
        _ => format!("[{}]", writer.json),
    }
}

fn is_of_word(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '_' | '$' | '-' | '+' | '.')
}

impl<'a> Writer<'a> {
    /// Consumes a number of bytes.
    fn take(&mut self, bytes: usize) -> &'a str {
        let (taken, rest) = self.rest.split_at(bytes);
        self.rest = rest;
        taken
    }

    /// Notes a bracket that is about to be written, or with a space one that is left out.
    fn begin(&mut self, sign: char) {
        self.take(1);
        self.open.push(Open {
            at: self.json.len(),
            sign,
            has_names: false,
        });
    }

    fn piece(&mut self, c: char) {
        match c {
            '"' | '\'' | '`' => self.text(c, c),
            '“' | '”' | '„' => self.text('“', '”'),
            '‘' | '’' => self.text('‘', '’'),
            '#' => self.skip_to("\n"),
            '/' if self.rest.starts_with("//") => self.skip_to("\n"),
            '/' if self.rest.starts_with("/*") => self.skip_to("*/"),
            '[' | '{' | '(' => {
                self.begin(c);
                self.json.push(if c == '(' { '[' } else { c });
            }
            ']' | '}' | ')' => self.close(c),
            ':' => {
                self.take(1);
                if let Some(open) = self.open.last_mut() {
                    open.has_names = true;
                }
                self.json.push(':');
            }
            // The end of a statement.
            ';' => {
                self.take(1);
            }
            c if is_of_word(c) => self.word(),
            c => {
                self.take(c.len_utf8());
                self.json.push(c);
            }
        }
    }

    fn close(&mut self, c: char) {
        self.take(1);
        let kept = self.json.trim_end().len();
        if self.json[..kept].ends_with(',') {
            self.json.truncate(kept - 1);
        }
        let open = self.open.pop();
        let is_set = |open: &Open| {
            let is_empty = self.json[open.at + 1..].trim().is_empty();
            c == '}' && open.sign == '{' && !open.has_names && !is_empty
        };
        match open {
            Some(open) if open.sign == ' ' => {
                if self.json[open.at..].trim().is_empty() {
                    self.json.push_str("[]");
                }
            }
            Some(open) if is_set(&open) => {
                self.json.replace_range(open.at..=open.at, "[");
                self.json.push(']');
            }
            _ => self.json.push(if c == ')' { ']' } else { c }),
        }
    }

    /// Skips a comment but keeps its line breaks.
    fn skip_to(&mut self, end: &str) {
        let length = self.rest.find(end).map_or(self.rest.len(), |at| match end {
            "\n" => at,
            _ => at + end.len(),
        });
        let taken = self.take(length);
        self.json.extend(taken.chars().filter(|c| *c == '\n'));
    }

    fn text(&mut self, opening: char, closing: char) {
        self.take(self.rest.chars().next().map_or(0, char::len_utf8));
        self.json.push('"');
        let mut chars = self.rest.char_indices();
        let mut end = self.rest.len();
        while let Some((at, c)) = chars.next() {
            match c {
                c if c == closing || c == opening => {
                    end = at + c.len_utf8();
                    break;
                }
                '"' => self.json.push_str("\\\""),
                '\\' => match chars.next() {
                    Some((_, '\'')) => self.json.push('\''),
                    Some((_, c)) => self.json.extend(['\\', c]),
                    None => {}
                },
                c if c.is_control() => self.json += &format!("\\u{:04x}", u32::from(c)),
                c => self.json.push(c),
            }
        }
        self.take(end);
        self.json.push('"');
    }

    /// Reads a word: a number, a constant, a name before a colon, or a text.
    fn word(&mut self) {
        let length = self
            .rest
            .find(|c| !is_of_word(c))
            .unwrap_or(self.rest.len());
        let word = self.take(length);
        let is_name = self.rest.trim_start().starts_with(':');
        match word {
            _ if is_name => self.json.extend(["\"", word, "\""]),
            "True" => self.json.push_str("true"),
            "False" => self.json.push_str("false"),
            "None" | "NaN" | "nan" | "Infinity" | "-Infinity" | "inf" | "-inf" | "undefined" => {
                self.json.push_str("null");
            }
            "true" | "false" | "null" => self.json.push_str(word),
            // A constructor with a collection in brackets, such as `set(`.
            _ if self.rest.starts_with('(') => self.begin(' '),
            _ if word.starts_with(|c: char| c.is_ascii_digit() || matches!(c, '-' | '+' | '.')) => {
                self.json.push_str(word);
            }
            _ => self.json.extend(["\"", word, "\""]),
        }
    }
}
