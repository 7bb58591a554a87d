//! Splits a text into rows of fields: one separator for the whole file, found from all its lines, quotes
//! as in RFC 4180, comments left out.
//!
//! Nothing is guessed line by line: a line that is written differently is refused with its place.
//!
//! This is our own code, because the `csv` crate accepts any input: an unclosed quote swallows the rest of the file without an error. It
//! splits at a given byte, and supports neither spaces nor arrows as separators. The part that it could replace has 60 lines.

use std::borrow::Cow;

use crate::base::text::composed;

use super::builder::{GraphBuilder, Location, Read, refuse, too_many};
use super::fields::is_whole;
use super::prose::lines;
use super::separator::{SEPARATORS, Separator, arrow, found, is_comment, mixed, named, remark};
use super::{EDGES_MAX, NODES_MAX};

/// The most fields of a row: a matrix has a column for each name, and one before them.
const FIELDS_MAX: usize = NODES_MAX + 2;
/// The most rows.
const ROWS_MAX: usize = EDGES_MAX + 1;

/// A field's place in the text, without its quotes and the whitespace around it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Field {
    start: u32,
    end: u32,
    is_quoted: bool,
}

/// A text as rows of fields.
#[derive(Clone, Debug, Default)]
pub(super) struct Table<'a> {
    text: &'a str,
    pub(super) separator: Separator,
    fields: Vec<Field>,
    /// The line of each row, and the index of its first field.
    rows: Vec<(u32, u32)>,
    /// The fields of the comment just before the first row, which may be a heading.
    pub(super) commented: Vec<String>,
    /// The number of lines in which text after a `#` was left out.
    pub(super) remarks: u64,
    /// The number of lines that begin with a `#` and are rows nevertheless.
    pub(super) tagged: u64,
}

/// A row with at least one field.
#[derive(Clone, Copy, Debug)]
pub(super) struct Record<'a> {
    text: &'a str,
    /// The number of its line, counted from 1.
    pub(super) number: usize,
    fields: &'a [Field],
}

impl<'a> Record<'a> {
    pub(super) fn len(&self) -> usize {
        self.fields.len()
    }

    pub(super) fn line(&self) -> Location {
        Location::Line(self.number)
    }

    /// Returns a field as written, with quotes in it still doubled; an empty text if the row is shorter.
    pub(super) fn raw(&self, at: usize) -> &'a str {
        let field = self.fields.get(at);
        field.map_or("", |field| {
            &self.text[field.start as usize..field.end as usize]
        })
    }

    /// Returns the content of a field.
    pub(super) fn field(&self, at: usize) -> Cow<'a, str> {
        let raw = self.raw(at);
        let is_quoted = self.fields.get(at).is_some_and(|field| field.is_quoted);
        let said = if is_quoted && raw.contains("\"\"") {
            raw.replace("\"\"", "\"").into()
        } else {
            Cow::Borrowed(raw)
        };
        // Below U+0300 no letter is in two pieces.
        let is_plain = |c| c < '\u{300}' && !matches!(c, '\u{85}' | '\u{a0}');
        if said.chars().all(is_plain) {
            return said;
        }
        // Makes equal what looks equal: other kinds of spaces, and letters composed in two ways.
        let is_blank = |c: char| c.is_whitespace() && !c.is_ascii();
        composed(&said.replace(is_blank, " ")).into_owned().into()
    }

    /// Returns the content of all fields, without spaces around it.
    pub(super) fn texts(&self) -> Vec<String> {
        let text = |at| self.field(at).trim().to_owned();
        (0..self.len()).map(text).collect()
    }

    /// Returns the place of a field; of the line if the row is shorter.
    pub(super) fn place(&self, at: usize) -> Location {
        let field = self.fields.get(at);
        field.map_or(self.line(), |field| {
            Location::Byte(field.start as usize - usize::from(field.is_quoted))
        })
    }

    /// Returns the node that a field names, which is added if it is new.
    pub(super) fn node(&self, at: usize, builder: &mut GraphBuilder) -> Read<usize> {
        builder.node(&self.field(at), self.place(at))
    }

    /// Returns all fields as written.
    pub(super) fn all(self) -> impl Iterator<Item = &'a str> {
        (0..self.len()).map(move |at| self.raw(at))
    }
}

impl<'a> Table<'a> {
    pub(super) fn len(&self) -> usize {
        self.rows.len()
    }

    pub(super) fn row(&self, at: usize) -> Record<'_> {
        let (line, begin) = self.rows[at];
        let next = self.rows.get(at + 1);
        let end = next.map_or(self.fields.len(), |(_, begin)| *begin as usize);
        Record {
            text: self.text,
            number: line as usize,
            fields: &self.fields[begin as usize..end],
        }
    }

    pub(super) fn rows(&self) -> impl Iterator<Item = Record<'_>> + Clone {
        (0..self.len()).map(|at| self.row(at))
    }

    /// Returns the rows below the first.
    pub(super) fn below(&self) -> impl Iterator<Item = Record<'_>> + Clone {
        self.rows().skip(1)
    }

    /// Returns the fields of a column as written, without those of the first `from` rows.
    pub(super) fn column(&self, at: usize, from: usize) -> impl Iterator<Item = &str> {
        self.rows().skip(from).map(move |row| row.raw(at))
    }

    /// Returns the number of fields in the longest row.
    pub(super) fn width(&self) -> usize {
        self.rows().map(|row| row.len()).max().unwrap_or(0)
    }

    /// Splits a text into rows, by the given separator, the one that its first line names, or the one
    /// that is found.
    pub(super) fn read(text: &'a str, separator: Option<Separator>) -> Read<Self> {
        let (named, skipped) = named(text).unzip();
        let separator = match separator.or(named) {
            Some(separator) => separator,
            None => found(text)?,
        };
        let mut cutter = Cutter {
            table: Self {
                text,
                separator,
                ..Self::default()
            },
            at: skipped.unwrap_or(0),
            line: 1 + u32::from(skipped.is_some()),
        };
        while cutter.at < text.len() {
            cutter.row()?;
        }
        let mut table = cutter.table;
        while table.is_gap() {
            table.keep(|_| true, |at| at != 1);
        }
        Ok(table)
    }

    /// Returns whether the second column is empty in all rows: some people align columns with two tabs.
    fn is_gap(&self) -> bool {
        let has_gap = |row: Record<'_>| row.len() > 2 && row.raw(1).is_empty();
        self.separator == Separator::Char('\t') && self.len() > 0 && self.rows().all(has_gap)
    }

    /// Turns `2.0` into `2` in columns of whole numbers: programs write them like that if one is
    /// missing.
    pub(super) fn drop_fractions(&mut self) {
        const COLUMNS_MAX: usize = 100;
        let is_whole = |cell: &str| cell.is_empty() || whole(cell).is_some();
        let columns: Vec<usize> = (0..self.width().min(COLUMNS_MAX))
            .filter(|at| self.column(*at, 1).all(is_whole))
            .collect();
        for row in 0..self.len() {
            let begin = self.rows[row].1 as usize;
            for &at in &columns {
                let text = self.row(row).raw(at);
                let extra = whole(text).map_or(0, |number| text.len() - number.len());
                if extra > 0 {
                    self.fields[begin + at].end -= extra as u32;
                }
            }
        }
    }

    /// Keeps only the chosen rows and columns.
    pub(super) fn keep(
        &mut self,
        is_row: impl Fn(usize) -> bool,
        is_column: impl Fn(usize) -> bool,
    ) {
        let mut fields = Vec::with_capacity(self.fields.len());
        let mut rows = Vec::with_capacity(self.rows.len());
        for at in (0..self.len()).filter(|at| is_row(*at)) {
            let row = self.row(at);
            let begin = fields.len();
            let kept = (0..row.len()).filter(|at| is_column(*at));
            fields.extend(kept.map(|at| row.fields[at]));
            if fields.len() > begin {
                rows.push((row.number as u32, begin as u32));
            }
        }
        self.fields = fields;
        self.rows = rows;
    }
}

/// Returns a whole number without a `.0` at its end.
fn whole(text: &str) -> Option<&str> {
    let number = text.strip_suffix(".0").unwrap_or(text);
    let is_digits = !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit());
    is_digits.then_some(number)
}

/// Refuses a text that is too long to be read more than once.
pub(super) fn check_length(text: &str) -> Read {
    match lines(text).nth(ROWS_MAX) {
        Some(line) => Err(too_many(Location::Line(line.number), EDGES_MAX, "lines")),
        None => Ok(()),
    }
}

struct Cutter<'a> {
    table: Table<'a>,
    at: usize,
    line: u32,
}

impl<'a> Cutter<'a> {
    /// Reads a row; a quoted field may continue it on the next lines.
    fn row(&mut self) -> Read {
        let text = self.table.text;
        let mut end = self.line_end();
        let line = &text[self.at..end];
        let is_tagged = self.is_tagged(line);
        self.table.tagged += u64::from(is_tagged);
        if is_comment(line.trim()) && !is_tagged {
            let comment = line.trim().trim_start_matches(['#', '%', '/']).trim();
            if !comment.is_empty() && self.table.rows.is_empty() {
                self.table.commented = cut(comment, self.table.separator);
            }
            self.at = end + 1;
            self.line += 1;
            return Ok(());
        }
        let line_number = self.line;
        let begin = self.table.fields.len();
        if self.table.rows.len() >= ROWS_MAX {
            let place = Location::Line(line_number as usize);
            return Err(too_many(place, EDGES_MAX, "lines"));
        }
        if self.table.separator != Separator::Blanks
            && let Some(at) = remark(line)
        {
            end = self.at + at;
            self.table.remarks += 1;
        }
        self.fields(end)?;
        // Spreadsheets fill up short rows with empty fields.
        let is_empty = |field: &Field| field.start == field.end && !field.is_quoted;
        while self.table.fields.len() > begin && self.table.fields.last().is_some_and(is_empty) {
            self.table.fields.pop();
        }
        if self.table.fields.len() > begin {
            self.table.rows.push((line_number, begin as u32));
            self.check()?;
        }
        self.at = self.line_end() + 1;
        self.line += 1;
        Ok(())
    }

    /// Returns the end of the current line.
    fn line_end(&self) -> usize {
        let rest = &self.table.text[self.at..];
        self.at + rest.find('\n').unwrap_or(rest.len())
    }

    /// Returns whether a line that begins with a `#` is a row nevertheless: it follows other rows, has
    /// as many fields, and its first name is like `#rust`.
    fn is_tagged(&self, line: &str) -> bool {
        let Separator::Char(separator) = self.table.separator else {
            return false;
        };
        let name = line.trim_start().strip_prefix('#');
        name.is_some_and(|name| name.starts_with(char::is_alphanumeric))
            && !self.table.rows.is_empty()
            && line.matches(separator).count() + 1 == self.table.row(0).len()
    }

    /// Reads the fields up to the end of the line, and beyond it if a quote is open there.
    fn fields(&mut self, mut end: usize) -> Read {
        let text = self.table.text;
        let begin = self.table.fields.len();
        loop {
            self.skip_blanks(end);
            if self.at >= end && self.table.separator == Separator::Blanks {
                return Ok(());
            }
            let rest = &text[self.at..end];
            if self.table.separator == Separator::Blanks && rest.starts_with(['#', '%']) {
                self.at = end;
                return Ok(());
            }
            if self.table.fields.len() - begin >= FIELDS_MAX {
                let place = Location::Line(self.line as usize);
                return Err(too_many(place, FIELDS_MAX, "names in this line"));
            }
            // A fast path: a matrix has millions of these.
            let separator = match self.table.separator {
                Separator::Char(c) => u8::try_from(c).ok(),
                Separator::Blanks => Some(b' '),
                Separator::Arrow => None,
            };
            if let [cell, next, ..] = rest.as_bytes()
                && cell.is_ascii_digit()
                && Some(*next) == separator
            {
                self.push(self.at, self.at + 1, false);
                self.at += 2;
                continue;
            }
            if rest.starts_with('"') {
                end = self.quoted(end)?;
            } else {
                // A Python dictionary such as {'weight': 3} is one field.
                let inside = rest.strip_prefix('{').and_then(|rest| rest.find('}'));
                let from = inside.map_or(0, |length| length + 2);
                let length = from + self.separator_in(&rest[from..]).0;
                let field = rest[..length].trim_end();
                self.push(self.at, self.at + field.len(), false);
                self.at += length;
            }
            let (length, width) = self.separator_in(&text[self.at..end]);
            if length > 0 {
                let advice = "double a quote within quotes, and put";
                let sign = self.table.separator.name();
                let why = "a quote ends in the middle of a field";
                let why = format!("{why}; {advice} {sign} between the names");
                return refuse(Location::Byte(self.at), why);
            }
            if width == 0 && self.at >= end {
                return Ok(());
            }
            self.at += width;
        }
    }

    /// Reads a quoted field; returns the end of the line in which it ends.
    fn quoted(&mut self, mut end: usize) -> Read<usize> {
        let text = self.table.text;
        let start = self.at + 1;
        let inside = closing_quote(&text[start..]).map(|length| &text[start..start + length]);
        let is_one =
            |inside: &&str| self.table.separator != Separator::Blanks || !inside.contains('\n');
        let Some(inside) = inside.filter(is_one) else {
            return refuse(Location::Byte(self.at), "a closing quote is missing");
        };
        self.line += inside.matches('\n').count() as u32;
        self.push(start, start + inside.len(), true);
        self.at = start + inside.len() + 1;
        if self.at > end {
            end = self.line_end();
        }
        if self.table.separator != Separator::Blanks {
            self.skip_blanks(end);
        }
        Ok(end)
    }

    fn push(&mut self, start: usize, end: usize, is_quoted: bool) {
        self.table.fields.push(Field {
            start: start as u32,
            end: end as u32,
            is_quoted,
        });
    }

    /// Skips spaces that are not separators.
    fn skip_blanks(&mut self, end: usize) {
        let separator = self.table.separator;
        let rest = &self.table.text[self.at..end.max(self.at)];
        let is_blank = |c: char| c.is_whitespace() && separator != Separator::Char(c);
        self.at += rest.len() - rest.trim_start_matches(is_blank).len();
    }

    /// Returns the distance to the next separator and its width; if there is none, the distance to the
    /// end and 0.
    fn separator_in(&self, rest: &str) -> (usize, usize) {
        let found = match self.table.separator {
            Separator::Char(c) => rest.find(c).map(|at| (at, c.len_utf8())),
            Separator::Blanks => {
                let blank = rest.char_indices().find(|(_, c)| c.is_whitespace());
                blank.map(|(at, c)| (at, c.len_utf8()))
            }
            Separator::Arrow => arrow(rest),
        };
        found.unwrap_or((rest.len(), 0))
    }

    /// Refuses a row that uses another separator, because its names would become one.
    fn check(&self) -> Read {
        let row = self.table.row(self.table.len() - 1);
        let used = match self.table.separator {
            Separator::Char(character) if row.len() == 1 && !row.fields[0].is_quoted => character,
            _ => return Ok(()),
        };
        let text = row.raw(0);
        let mut other = SEPARATORS[..3].iter();
        let other = other.find(|c| **c != used && text.contains(**c));
        let is_numbers = || text.split_whitespace().all(is_whole);
        let here = match other {
            Some(other) => Separator::Char(*other),
            None if text.contains(char::is_whitespace) && is_numbers() => Separator::Blanks,
            None => return Ok(()),
        };
        Err(mixed(row.number, here, self.table.separator))
    }
}

/// Returns the end of a quoted text: its first quote that is not doubled.
fn closing_quote(text: &str) -> Option<usize> {
    let mut at = text.find('"')?;
    while text[at + 1..].starts_with('"') {
        at += 2 + text[at + 2..].find('"')?;
    }
    Some(at)
}

/// Splits a comment like a row.
fn cut(comment: &str, separator: Separator) -> Vec<String> {
    let fields: Vec<&str> = match separator {
        Separator::Char(c) => comment.split(c).collect(),
        Separator::Arrow | Separator::Blanks => comment.split_whitespace().collect(),
    };
    let bare = |field: &str| field.trim().trim_matches('"').to_owned();
    fields.into_iter().take(FIELDS_MAX).map(bare).collect()
}
