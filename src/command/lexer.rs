//! The lexer: splits a text into statements, and a statement into tokens with their positions.

use std::fmt;

use crate::base::text::{is_blank, is_invisible, strip_invisible};
use crate::message::{SyntaxError, extent, quoted_text};

/// A token of a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Token {
    /// Characters without spaces: `jimmy:81`, `2.5s`, `uniform`.
    Word(String),
    /// The content of a quoted text.
    Text(String),
    /// A JSON object, from the opening brace to the matching one, unchanged.
    Json(String),
    /// `,`, `|`, `->` or `<->`.
    Mark(&'static str),
}

impl Token {
    pub(super) fn text(&self) -> &str {
        match self {
            Self::Word(text) | Self::Text(text) | Self::Json(text) => text,
            Self::Mark(mark) => mark,
        }
    }
}

impl fmt::Display for Token {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.text())
    }
}

/// A token and its position in the line, in bytes.
#[derive(Clone, Debug)]
pub(super) struct Placed {
    pub(super) token: Token,
    pub(super) start: usize,
    pub(super) end: usize,
}

impl Placed {
    /// Returns the word; `None` if it is another token.
    pub(super) fn word(&self) -> Option<&str> {
        match &self.token {
            Token::Word(word) => Some(word),
            Token::Text(_) | Token::Json(_) | Token::Mark(_) => None,
        }
    }

    /// Returns an error about it.
    pub(super) fn wrong<T>(&self, sentence: impl Into<String>) -> Result<T, SyntaxError> {
        Err(SyntaxError::new(self.start, self.end, sentence))
    }
}

/// The tokens of a line, and notes about corrections, one sentence each.
type Cut = (Vec<Placed>, Vec<String>);

/// Accepted spellings of the language's marks.
const MARKS: [(&str, &str); 12] = [
    ("<->", "<->"),
    ("->", "->"),
    (",", ","),
    ("|", "|"),
    ("<-->", "<->"),
    ("-->", "->"),
    ("<=>", "<->"),
    ("=>", "->"),
    ("→", "->"),
    ("⇒", "->"),
    ("↔", "<->"),
    ("，", ","),
];

/// The number of canonical spellings, which come first in [`MARKS`].
const OWN_MARKS: usize = 4;

/// The opening quotes of word processors and of other languages.
const CURLY: &str = "“”„‟‘‚";
const OTHER_QUOTES: &str = "`´«»「『《〈‹＂";

/// Returns whether a character at the beginning of a word opens a quoted text.
fn opens(c: char, is_exact: bool) -> bool {
    c == '"' || !is_exact && (c == '\'' || CURLY.contains(c) || OTHER_QUOTES.contains(c))
}

/// Splits a statement into tokens. If `is_exact`, the line was written by Watercooler itself, and no other spellings are accepted.
/// `is_keyword` recognises the words of the language, which may stand before `=`.
pub(super) fn lex(
    line: &str,
    is_exact: bool,
    is_keyword: fn(&str) -> bool,
) -> Result<Cut, SyntaxError> {
    let mut lexer = Lexer {
        is_exact,
        is_keyword,
        tokens: Vec::new(),
        notes: Vec::new(),
    };
    let mut at = 0;
    while let Some(c) = line[at..].chars().next() {
        let rest = &line[at..];
        if c == '#' {
            break;
        }
        if c.is_whitespace() || !is_exact && lexer.leaves_out(c, rest) {
            at += c.len_utf8();
            continue;
        }

        let (token, length) = lexer
            .read_token(c, rest)
            .map_err(|error| error.shifted(at))?;
        lexer.tokens.push(Placed {
            token,
            start: at,
            end: at + length,
        });
        at += length;
    }
    Ok((lexer.tokens, lexer.notes))
}

/// The state of [`lex`]. In its methods, `rest` is the rest of the line, and `c` is the first character of that.
///
/// The `read_*` methods return the token at the beginning of `rest`, and its length in bytes.
struct Lexer {
    is_exact: bool,
    is_keyword: fn(&str) -> bool,
    /// The tokens so far.
    tokens: Vec<Placed>,
    /// The corrections so far, one sentence each.
    notes: Vec<String>,
}

impl Lexer {
    /// Notes a correction, unless it has been noted before.
    fn note(&mut self, sentence: String) {
        if !self.notes.contains(&sentence) {
            self.notes.push(sentence);
        }
    }

    /// Returns whether a character between tokens is left out, like the prompt of a shell. Notes the correction.
    fn leaves_out(&mut self, c: char, rest: &str) -> bool {
        let is_prompt = self.tokens.is_empty() && matches!(c, '$' | '>' | '❯' | '%');
        if is_prompt {
            self.note(format!("the {c} at the beginning was left out"));
        }
        if is_invisible(c) && c != '\u{feff}' {
            self.note(UNSEEN.to_owned());
        }
        let is_equals = is_equals(&self.tokens, rest);
        if is_equals {
            self.note(format!("the {c} was left out"));
        }
        is_prompt || is_equals || is_invisible(c) || continues(rest)
    }

    /// Reads a token of any kind. The position of an error counts from the beginning of `rest`.
    fn read_token(&mut self, c: char, rest: &str) -> Result<(Token, usize), SyntaxError> {
        if c == '`'
            && is_script(&self.tokens)
            && let Some((code, length)) = fenced(rest)
        {
            return Ok((Token::Text(code.to_owned()), length));
        }
        if let Some(mark) = self.read_mark(rest) {
            return Ok(mark);
        }
        if opens(c, self.is_exact) && !rest.starts_with("```") {
            return self.read_quoted_text(c, rest);
        }
        if !self.is_exact && is_message(&self.tokens, rest) {
            let length = rest.trim_end().len();
            return Ok((Token::Json(rest[..length].to_owned()), length));
        }
        if c == '{' {
            // If the object does not end, the JSON parser reports what is missing.
            let length = extent(rest).unwrap_or(rest.len());
            return Ok((Token::Json(rest[..length].to_owned()), length));
        }
        Ok(self.read_word(rest))
    }

    /// Reads one of the [`MARKS`], if one comes next.
    fn read_mark(&mut self, rest: &str) -> Option<(Token, usize)> {
        let known = if self.is_exact {
            &MARKS[..OWN_MARKS]
        } else {
            &MARKS
        };
        let &(sign, mark) = known.iter().find(|(sign, _)| rest.starts_with(sign))?;
        if sign != mark {
            self.note(format!("{sign} was taken for {mark}"));
        }
        Some((Token::Mark(mark), sign.len()))
    }

    /// Reads a text whose opening quote is `c`.
    fn read_quoted_text(&mut self, c: char, rest: &str) -> Result<(Token, usize), SyntaxError> {
        let (text, length) = quoted_text(rest).map_err(|mut error| {
            if matches!(c, '\'' | '‘' | '‚') {
                error.sentence += "; if it belongs to the title, put all of it in double quotes";
            }
            error
        })?;
        match c {
            '"' => {}
            '\'' => self.note("single quotes were taken for double ones".to_owned()),
            _ if OTHER_QUOTES.contains(c) => self.note(format!("{c} was taken for a quote")),
            _ => self.note("curly quotes were taken for straight ones".to_owned()),
        }

        // Only literal invisible characters are left out. An escaped one is there on purpose.
        let written = &rest[..length];
        if self.is_exact || strip_invisible(written) == written {
            return Ok((Token::Text(text), length));
        }
        self.note(UNSEEN.to_owned());
        Ok((Token::Text(strip_invisible(&text).into_owned()), length))
    }

    /// Reads a word.
    fn read_word(&mut self, rest: &str) -> (Token, usize) {
        let mut length = word_length(rest, self.is_exact);
        if self.is_exact {
            return (Token::Word(rest[..length].to_owned()), length);
        }

        // In `port=81`, the word is only the name.
        if let Some(at) = rest[..length].find('=') {
            let is_named = is_set(&self.tokens) || (self.is_keyword)(&rest[..at]);
            if at > 0 && is_named {
                length = at;
            }
        }
        let word = &rest[..length];
        // People may write a colon between a word and its value.
        let bare = word.trim_end_matches(':');
        let has_colon = bare.starts_with(char::is_alphanumeric);
        let word = if has_colon { bare } else { word };
        let kept = strip_invisible(word);
        if kept != word {
            self.note(UNSEEN.to_owned());
        }
        (Token::Word(kept.into_owned()), length)
    }
}

/// Returns whether the next token is the code of a `script` command, which follows its name.
fn is_script(tokens: &[Placed]) -> bool {
    matches!(tokens, [.., verb, _] if verb.word() == Some("script"))
}

/// Returns whether the rest of a line is a message in program code, not plain JSON: `json.dumps({…})`.
fn is_message(tokens: &[Placed], rest: &str) -> bool {
    let verb = tokens.iter().nth_back(1).and_then(Placed::word);
    let is_send = verb.is_some_and(|verb| verb.eq_ignore_ascii_case("send"));
    is_send && !rest.starts_with(['{', '"', '\'']) && rest.contains(['{', '(', '[', '='])
}

/// Returns whether the next character separates a name from its value, as in `ttl = 4`, `port=81` or `book : Dune`.
fn is_equals(tokens: &[Placed], rest: &str) -> bool {
    let is_sign = match rest.strip_prefix('=') {
        Some(after) => !after.starts_with('>'),
        None => rest
            .strip_prefix(':')
            .is_some_and(|after| after.starts_with(char::is_whitespace)),
    };
    is_sign && tokens.last().and_then(Placed::word).is_some()
}

/// Returns whether the next token is the name of a setting.
fn is_set(tokens: &[Placed]) -> bool {
    let last = tokens.last().filter(|_| tokens.len() < 3);
    let last = last.and_then(Placed::word);
    last.is_some_and(|word| word.eq_ignore_ascii_case("set"))
}

const UNSEEN: &str = "invisible characters were left out";

fn word_length(rest: &str, is_exact: bool) -> usize {
    let mut ends = rest.char_indices().skip(1).filter(|&(i, c)| {
        // Inside a word, a hash mark begins no comment: in 2.5s#3 it comes before the number of events.
        c.is_whitespace()
            || matches!(c, ',' | '|' | '"' | '{')
            || rest[i..].starts_with("->")
            || rest[i..].starts_with("<->")
            || !is_exact
                && (matches!(c, '“' | '„' | '「' | '『' | '《' | '→' | '↔' | '，')
                    || separator(&rest[i..]).is_some())
    });
    ends.next().map_or(rest.len(), |(i, _)| i)
}

/// Returns the length of a shell separator (`;` or `&&`) at the beginning of the text.
fn separator(rest: &str) -> Option<usize> {
    let length = match rest {
        _ if rest.starts_with("&&") => 2,
        _ if rest.starts_with(';') => 1,
        _ => return None,
    };
    // Inside a word, these characters may belong to a title.
    rest[length..]
        .chars()
        .next()
        .is_none_or(char::is_whitespace)
        .then_some(length)
}

/// Returns whether a backslash at the end of the line continues the statement in the next one.
fn continues(rest: &str) -> bool {
    rest.strip_prefix('\\').is_some_and(|after| {
        let after = after.trim_start_matches([' ', '\t', '\r']);
        after.starts_with('\n')
    })
}

/// One command of a longer text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Piece<'a> {
    /// The command; several lines if it contains a message in braces.
    pub text: &'a str,
    /// The number of its first line, counted from 1.
    pub line: usize,
    /// The column of its first character, counted from 0. It is above 0 if another command comes before it in the line.
    pub column: usize,
}

/// Splits a text into its commands, in order, including empty ones. Commands are separated by line ends, `;` or `&&`. A message in
/// braces may span several lines.
pub(crate) fn statements(text: &str) -> impl Iterator<Item = Piece<'_>> {
    let mut at = 0;
    let mut line = 1;
    let mut column = 0;
    std::iter::from_fn(move || {
        let (piece, next) = first_statement(&text[at..], line, column)?;
        at += next.0;
        line = next.1;
        column = next.2;
        Some(piece)
    })
}

/// Returns the first command of a text that begins at `line` and `column`. Also returns where the next one begins: its offset in
/// bytes, its line and its column.
pub(crate) fn first_statement(
    text: &str,
    line: usize,
    column: usize,
) -> Option<(Piece<'_>, (usize, usize, usize))> {
    if text.is_empty() {
        return None;
    }
    let (length, step) = statement(text);
    let piece = Piece {
        text: &text[..length],
        line,
        column,
    };
    let passed = &text[..step];
    let column = match passed.rfind('\n') {
        Some(i) => passed[i + 1..].chars().count(),
        None => column + passed.chars().count(),
    };
    Some((piece, (step, line + passed.matches('\n').count(), column)))
}

/// Returns the text between two lines of three backquotes at the start of `rest`, and its length with them. They may be indented.
fn fenced(rest: &str) -> Option<(&str, usize)> {
    let begin = rest.strip_prefix("```")?.find('\n')? + 4;
    let mut line_start = begin;
    for line in rest[begin..].split('\n') {
        if let Some(after) = line.trim_start_matches(is_blank).strip_prefix("```") {
            let text = rest.get(begin..line_start - 1).unwrap_or_default();
            return Some((text, line_start + line.len() - after.len()));
        }
        line_start += line.len() + 1;
    }
    None
}

/// Returns the end of a command whose script stands between lines of three backquotes. They begin in its first line or below it.
fn script_end(text: &str, first_line: usize) -> Option<usize> {
    let is_one = text[..first_line]
        .split_whitespace()
        .any(|word| word == "script");
    if !is_one {
        return None;
    }
    let below = text[first_line..].trim_start_matches(is_blank);
    let fence_below = below.starts_with("```").then_some(text.len() - below.len());
    let at = text[..first_line].find("```").or(fence_below)?;
    Some(fenced(&text[at..]).map_or(text.len(), |(_, length)| at + length))
}

/// Returns whether a line contains more than a comment.
fn says(line: &str) -> bool {
    let line = line.trim_start_matches(is_blank);
    !line.is_empty() && !line.starts_with('#')
}

/// Returns the length of the first command of a text, and the offset of the next.
pub(super) fn statement(text: &str) -> (usize, usize) {
    let mut at = 0;
    let mut is_fresh = true;
    let line_end = |from: usize| text[from..].find('\n').map_or(text.len(), |i| from + i);
    let end = line_end(0);
    if let Some(end) = script_end(text, end) {
        return (end, line_end(end).saturating_add(1).min(text.len()));
    }
    let is_special = |b: &u8| matches!(b, b'{' | b';' | b'&' | b'\\');
    // No command begins with a brace, so such a line belongs to the command above it.
    let is_message = |end: usize| says(&text[..end]) && text[end..].trim_start().starts_with('{');
    if !text.as_bytes()[..end].iter().any(is_special) && !is_message(end) {
        return (end, text.len().min(end + 1));
    }
    while let Some(c) = text[at..].chars().next() {
        let rest = &text[at..];
        if c == '\n' && !is_message(at) {
            return (at, at + 1);
        }
        if let Some(length) = separator(rest) {
            return (at, at + length);
        }
        let before = is_fresh;
        is_fresh = is_blank(c) || matches!(c, ',' | '|' | '>');
        at = match c {
            '#' if before => line_end(at),
            '"' => quoted_text(rest).map_or(line_end(at), |(_, length)| at + length),
            _ if before && opens(c, false) => {
                quoted_text(rest).map_or(line_end(at), |(_, length)| at + length)
            }
            '{' => extent(rest).map_or(line_end(at), |length| at + length),
            '\\' if continues(rest) => at + rest.find('\n').map_or(rest.len(), |i| i + 1),
            _ => at + c.len_utf8(),
        };
    }
    (at, at)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tokens(line: &str) -> Vec<Token> {
        let (placed, _) = lex(line, false, crate::command::parse::is_keyword)
            .unwrap_or_else(|e| panic!("{line}: {e:?}"));
        for p in &placed {
            assert!(p.start < p.end && p.end <= line.len(), "{p:?} in {line:?}");
        }
        placed.into_iter().map(|p| p.token).collect()
    }

    fn word(text: &str) -> Token {
        Token::Word(text.to_owned())
    }

    #[test]
    fn lines_are_cut_at_spaces_marks_and_quotes() {
        assert_eq!(tokens("  new  jimmy:81 "), [word("new"), word("jimmy:81")]);
        assert_eq!(
            tokens("partition a,b|c"),
            [
                word("partition"),
                word("a"),
                Token::Mark(","),
                word("b"),
                Token::Mark("|"),
                word("c")
            ]
        );
        assert_eq!(
            tokens("cut a->b"),
            [word("cut"), word("a"), Token::Mark("->"), word("b")]
        );
        assert_eq!(tokens("book a-b"), [word("book"), word("a-b")]);
        assert_eq!(
            tokens(r#"book a "say \"hi\" # no comment""#)[2],
            Token::Text("say \"hi\" # no comment".to_owned())
        );
    }

    #[test]
    fn comments_are_left_out_and_json_is_kept_whole() {
        assert_eq!(tokens("# all of it"), []);
        assert_eq!(tokens("stop # now"), [word("stop")]);
        assert_eq!(
            tokens("at 2.5s#3 stop"),
            [word("at"), word("2.5s#3"), word("stop")]
        );
        assert_eq!(
            tokens(r##"send a {"b": {"c": "} # \" "}} # done"##)[2],
            Token::Json(r##"{"b": {"c": "} # \" "}}"##.to_owned())
        );
        assert_eq!(tokens("send a {\"b\"")[2], Token::Json("{\"b\"".to_owned()));
    }

    #[test]
    fn unfinished_and_misspelt_texts_are_refused() {
        assert_eq!(
            lex("book a \"x", false, crate::command::parse::is_keyword).map(|_| ()),
            Err(SyntaxError::unclosed(7, 9, "a closing quote is missing"))
        );
        assert!(
            lex(r#"book a "\q""#, false, crate::command::parse::is_keyword).is_err(),
            "\\q is not an escape"
        );
    }
}
