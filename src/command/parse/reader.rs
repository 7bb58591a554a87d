//! Reads the tokens of a line one after the other: words, numbers, and quantities with units.

use std::borrow::Cow;
use std::str::FromStr;

use super::names::node_ref;
use super::range;
use crate::base::text::printable;
use crate::base::time::Span;
use crate::command::Moment;
use crate::command::lexer::{Placed, Token};
use crate::message::SyntaxError;
use crate::network::Ratio;

pub(super) type Read<T> = Result<T, SyntaxError>;

pub(super) struct Reader<'a> {
    pub(super) tokens: &'a [Placed],
    pub(super) next: usize,
    /// The end of the line: the position of errors about missing words.
    pub(super) end: usize,
    pub(super) notes: Vec<String>,
    /// Whether the line is parsed strictly.
    pub(super) is_exact: bool,
    /// The number of commands that have begun, each inside the one before.
    pub(super) depth: u32,
}

/// Units, each with other accepted spellings.
pub(super) type Units = &'static [(&'static str, &'static str)];
pub(super) const TIMES: Units = &[
    ("s", "s sec secs second seconds"),
    ("ms", "ms msec msecs millis millisecond milliseconds"),
    ("us", "us µs μs usec microsecond microseconds"),
    ("m", "m min mins minute minutes"),
    ("h", "h hr hrs hour hours"),
];
pub(super) const SHARES: Units = &[("%", "percent pct ％"), ("ppm", "ppm")];
pub(super) const RATES: Units = &[
    ("/s", "/s /sec /second"),
    ("/min", "/min /m /minute"),
    ("/h", "/h /hr /hour"),
];
/// Other spellings are not accepted, because bits are easily confused with bytes.
pub(super) const BANDWIDTHS: Units = &[("B/s", ""), ("kB/s", ""), ("MB/s", ""), ("GB/s", "")];

/// A type of whole numbers.
pub(super) trait Whole: FromStr + PartialOrd + Copy + Into<u64> {}
impl Whole for u32 {}
impl Whole for u64 {}

/// Reads a whole number within bounds.
pub(super) fn whole<T: Whole>(word: &str, what: &str, min: T, max: T) -> Result<T, String> {
    let number = word.parse().ok();
    let number = number.filter(|number| min <= *number && *number <= max);
    number.ok_or_else(|| {
        let range = range(min.into(), max.into());
        format!("{word} should be {what}, {range}")
    })
}

impl<'a> Reader<'a> {
    /// Returns a word in lower case for comparison. Strict parsing leaves it unchanged.
    pub(super) fn lower<'w>(&self, word: &'w str) -> Cow<'w, str> {
        if self.is_exact || !word.chars().any(char::is_uppercase) {
            Cow::Borrowed(word)
        } else {
            Cow::Owned(word.to_lowercase())
        }
    }

    pub(super) fn note(&mut self, note: impl Into<String>) {
        self.notes.push(note.into());
    }

    /// Adds a note on a word that is spelt differently.
    pub(super) fn note_taken(&mut self, word: &str, meant: &str) {
        if word != meant {
            self.note(format!("{} was taken for {meant}", printable(word)));
        }
    }

    /// Adds a note on the interpretation of the words from `start` to the current position.
    pub(super) fn note_written(&mut self, start: usize, meant: &str) {
        let words = self.tokens[..self.next].iter();
        let words = words.filter(|placed| placed.start >= start);
        let written: Vec<&str> = words.map(|placed| placed.token.text()).collect();
        self.note_taken(&written.join(" "), meant);
    }

    // -- the next token --

    pub(super) fn peek(&self) -> Option<&'a Token> {
        self.tokens.get(self.next).map(|placed| &placed.token)
    }

    /// Returns the word after so many other tokens, if there is one.
    pub(super) fn word_after(&self, count: usize) -> Option<&'a str> {
        self.tokens.get(self.next + count)?.word()
    }

    pub(super) fn is_word(&self, word: &str) -> bool {
        // Command-line options begin with dashes; names never do.
        let bare = |written: &'a str| {
            if self.is_exact {
                written
            } else {
                written.trim_start_matches('-')
            }
        };
        let next = self.word_after(0);
        next.is_some_and(|next| next == word || self.lower(bare(next)) == word)
    }

    pub(super) fn skip_word(&mut self, word: &str) -> bool {
        let written = self.word_after(0).filter(|_| self.is_word(word));
        if let Some(written) = written {
            self.note_taken(written, word);
            self.next += 1;
        }
        written.is_some()
    }

    pub(super) fn skip_mark(&mut self, mark: &str) -> bool {
        let is_next = matches!(self.peek(), Some(Token::Mark(m)) if *m == mark);
        self.next += usize::from(is_next);
        is_next
    }

    /// Returns an error at the next token, or at the end of the line.
    pub(super) fn trouble<T>(&self, sentence: impl Into<String>) -> Read<T> {
        match self.tokens.get(self.next) {
            Some(placed) => placed.wrong(sentence),
            None => Err(SyntaxError::new(self.end, self.end, sentence)),
        }
    }

    pub(super) fn missing<T>(&self, what: &str) -> Read<T> {
        match self.peek() {
            None => self.trouble(format!("something is missing here: {what}")),
            Some(_) => self.trouble(format!("this should be {what}")),
        }
    }

    /// Reads a word.
    pub(super) fn word(&mut self, what: &str) -> Read<&'a Placed> {
        let Some(next) = self.tokens.get(self.next) else {
            return self.missing(what);
        };
        match &next.token {
            Token::Word(_) => {}
            // A node may be written in quotes, with or without its port.
            Token::Text(word) if !self.is_exact && node_ref(word, true).is_ok() => {
                self.note(format!("the quotes around {word} were left out"));
            }
            Token::Text(_) | Token::Json(_) | Token::Mark(_) => return self.missing(what),
        }
        self.next += 1;
        Ok(next)
    }

    /// Reads a word that may be a name. Words in quotes are refused with the name that they could be joined to.
    pub(super) fn name(&mut self, what: &str) -> Read<&'a Placed> {
        self.word(what).or_else(|error| {
            let Some(Token::Text(text)) = self.peek() else {
                return Err(error);
            };
            let name = text.split_whitespace().collect::<Vec<_>>().join("_");
            match node_ref(&name, true) {
                Ok(_) => self.trouble(format!("names cannot contain spaces: write {name}")),
                Err(_) => Err(error),
            }
        })
    }

    /// Reads a word and converts it with `read`.
    pub(super) fn value<T>(
        &mut self,
        what: &str,
        read: impl Fn(&str) -> Result<T, String>,
    ) -> Read<T> {
        let word = self.word(what)?;
        read(word.token.text()).or_else(|sentence| word.wrong(sentence))
    }

    /// Reads one of these words and returns its index. `why` gives the error for any other word.
    pub(super) fn choose(
        &mut self,
        what: &str,
        known: &[&str],
        why: impl Fn(&str) -> String,
    ) -> Read<usize> {
        let word = self.word(what)?;
        let text = word.token.text();
        let lower = self.lower(text);
        let Some(at) = known.iter().position(|known| *known == lower) else {
            return word.wrong(why(text));
        };
        self.note_taken(text, known[at]);
        Ok(at)
    }

    pub(super) fn number<T: Whole>(&mut self, what: &str, min: T, max: T) -> Read<T> {
        self.value(what, |word| whole(word, what, min, max))
    }

    // -- quantities --

    /// Reads a number with a unit. The unit may be a separate word or written out.
    pub(super) fn quantity<T>(
        &mut self,
        what: &str,
        units: Units,
        read: impl Fn(&str) -> Result<T, String>,
    ) -> Read<T> {
        let placed = self.word(what)?;
        let word = placed.token.text();
        let wrong = match read(word) {
            Ok(value) => return Ok(value),
            Err(sentence) => placed.wrong(sentence),
        };
        if self.is_exact {
            return wrong;
        }
        let mut text = word.to_owned();
        let mut next = self.next;
        // A decimal comma has no spaces around it.
        if let [comma, fraction, ..] = &self.tokens[next..]
            && word.bytes().all(|b| b.is_ascii_digit())
            && comma.token == Token::Mark(",")
            && comma.start == placed.end
            && fraction.start == comma.end
            && let Some(digits) = fraction.word()
            && digits.starts_with(|c: char| c.is_ascii_digit())
        {
            text = format!("{word}.{digits}");
            next += 2;
        }
        let unit_at = text.find(|c: char| !(c.is_ascii_digit() || matches!(c, '.' | '+' | '-')));
        let (number, mut unit) = text.split_at(unit_at.unwrap_or(text.len()));
        if unit.is_empty()
            && let Some(apart) = self.tokens.get(next).and_then(Placed::word)
        {
            unit = apart;
            next += 1;
        }
        let unit = unit.trim_end_matches('.');
        let is_it = |(symbol, others): &&(&str, &str)| {
            let mut others = others.split_whitespace();
            *symbol == unit || others.any(|other| other.eq_ignore_ascii_case(unit))
        };
        let Some((symbol, _)) = units.iter().find(is_it) else {
            return wrong;
        };
        let meant = format!("{number}{symbol}");
        let last = self.tokens[next - 1].end;
        let value =
            read(&meant).map_err(|sentence| SyntaxError::new(placed.start, last, sentence))?;
        self.next = next;
        self.note_written(placed.start, &meant);
        Ok(value)
    }

    pub(super) fn moment(&mut self) -> Read<Moment> {
        self.quantity("a time, like 2.5s", TIMES, Moment::parse)
    }

    pub(super) fn share(&mut self) -> Read<Ratio> {
        self.quantity("a share, like 10% or 200ppm", SHARES, Ratio::parse)
    }

    pub(super) fn span(&mut self) -> Read<Span> {
        self.quantity("a time, like 500ms or 2.5s", TIMES, Span::parse)
    }
}
