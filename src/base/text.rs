//! Safe handling of texts written by people: invisible characters, quotes in sentences, and valid names.
//!
//! Some characters are invisible, and can hide text or reverse the words around them (U+202E). They never reach a
//! sentence. They are removed from input with a note, written as escapes in the command language ([`escaped`]), and
//! removed from everything that is displayed ([`printable`]).

use std::borrow::Cow;
use std::fmt::Write as _;

use unicode_normalization::UnicodeNormalization as _;
use unicode_normalization::char::is_combining_mark;

/// Returns whether a character is invisible, so that it could hide or reverse the text around it.
///
/// Joiners do not count: see [`is_joiner`].
pub(crate) fn is_invisible(c: char) -> bool {
    matches!(
        c,
        '\u{7f}'..='\u{9f}'
            | '\u{ad}'
            | '\u{61c}'
            | '\u{180e}'
            | '\u{200b}'
            | '\u{200e}'
            | '\u{200f}'
            | '\u{2028}'..='\u{202e}'
            | '\u{2060}'..='\u{206f}'
            | '\u{feff}'
            | '\u{fff9}'..='\u{fffb}'
            | '\u{e0000}'..='\u{e007f}'
    )
}

/// Returns whether a character is a space of any kind, or invisible.
pub(crate) fn is_blank(c: char) -> bool {
    c.is_whitespace() || is_invisible(c)
}

/// Returns whether a character is one of the two that determine whether adjacent letters join, as some scripts need.
pub(crate) fn is_joiner(c: char) -> bool {
    matches!(c, '\u{200c}' | '\u{200d}')
}

/// Returns a text without invisible characters. A joiner between two characters outside ASCII remains.
pub(crate) fn strip_invisible(text: &str) -> Cow<'_, str> {
    if !text.chars().any(|c| is_invisible(c) || is_joiner(c)) {
        return Cow::Borrowed(text);
    }
    let mut kept = String::with_capacity(text.len());
    let mut rest = text.chars().filter(|c| !is_invisible(*c)).peekable();
    let is_joined = |c: Option<char>| c.is_some_and(|c| !c.is_ascii() && !is_joiner(c));
    while let Some(c) = rest.next() {
        if !is_joiner(c) || is_joined(kept.chars().next_back()) && is_joined(rest.peek().copied()) {
            kept.push(c);
        }
    }
    Cow::Owned(kept)
}

/// Returns a text that is safe in a sentence: on one line, without invisible characters.
pub(crate) fn printable(text: &str) -> Cow<'_, str> {
    match strip_invisible(text) {
        kept if kept.chars().any(char::is_control) => {
            let blank = |c: char| if c.is_control() { ' ' } else { c };
            Cow::Owned(kept.chars().map(blank).collect())
        }
        kept => kept,
    }
}

/// The maximum number of characters that a sentence quotes from a text.
const QUOTED_MAX: usize = 40;

/// Returns a text in quotes for a sentence, shortened if it is long.
pub(crate) fn quoted(text: &str) -> String {
    let short: String = text.chars().take(QUOTED_MAX).collect();
    let dots = if short.len() < text.len() { "…" } else { "" };
    format!("\"{}\"{dots}", printable(&short))
}

/// Returns a line of JSON or of the command language in which the invisible characters of texts are replaced by
/// equivalent escapes.
pub(crate) fn escaped(line: &str) -> Cow<'_, str> {
    let is_hidden = |c: char| is_invisible(c) || is_joiner(c);
    let kept = strip_invisible(line);
    if kept.len() == line.len() {
        return Cow::Borrowed(line);
    }
    let mut written = String::with_capacity(line.len() + 16);
    let chars: Vec<char> = line.chars().collect();
    for (i, &c) in chars.iter().enumerate() {
        // A joiner that a script needs remains.
        let around = &chars[i.saturating_sub(1)..chars.len().min(i + 2)];
        let around: String = around.iter().collect();
        if !is_hidden(c) || is_joiner(c) && strip_invisible(&around) == around {
            written.push(c);
            continue;
        }
        for unit in c.encode_utf16(&mut [0; 2]) {
            let _ = write!(written, "\\u{unit:04x}");
        }
    }
    Cow::Owned(written)
}

/// Returns a name in which letters and their marks are combined into single characters where possible (NFC).
pub(crate) fn composed(name: &str) -> Cow<'_, str> {
    if name.is_ascii() {
        Cow::Borrowed(name)
    } else {
        Cow::Owned(name.nfc().collect())
    }
}

/// Returns whether a character can be in a name: a letter, a mark, a digit, - or _, or a joiner.
pub(crate) fn is_of_name(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '-' | '_') || is_joiner(c) || !c.is_ascii() && is_mark(c)
}

/// Returns whether a character is a combining mark. Separate from [`is_of_name`] so that ASCII text does not load the
/// tables.
#[cold]
fn is_mark(c: char) -> bool {
    is_combining_mark(c)
}

/// Returns whether a text can be a name: a letter, then letters with their marks, digits, - and _.
pub(crate) fn is_name(text: &str) -> bool {
    text.starts_with(char::is_alphabetic)
        && text.chars().all(is_of_name)
        && strip_invisible(text) == text
}

/// Joins words with commas, and the last one with another word: `ring, line or star`.
pub(crate) fn joined(words: &[impl AsRef<str>], last: &str) -> String {
    let mut joined = String::new();
    for (at, word) in words.iter().enumerate() {
        match (at, words.len() - at) {
            (0, _) => {}
            (_, 1) => joined.extend([" ", last, " "]),
            _ => joined.push_str(", "),
        }
        joined.push_str(word.as_ref());
    }
    joined
}

/// Returns the known word that a misspelt one resembles most, if it does.
pub(crate) fn nearest(
    word: &str,
    known: impl Iterator<Item = &'static str>,
) -> Option<&'static str> {
    let lower = word.to_lowercase();
    let distance = |known: &str| strsim::damerau_levenshtein(&lower, &known.to_lowercase());
    let near = known.map(|known| (distance(known), known)).min();
    near.filter(|&(distance, known)| {
        distance <= 1 + known.len() / 4 && distance < word.chars().count()
    })
    .map(|(_, known)| known)
}

/// Returns a title for a plain text. If it has letters that run from right to left, it is set between Unicode's marks of isolation, and so
/// keeps its own direction.
pub(crate) fn isolated(title: &str) -> String {
    let is_right_to_left =
        |c| matches!(c, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{fefc}');
    if title.contains(is_right_to_left) {
        format!("\u{2068}{title}\u{2069}")
    } else {
        title.to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invisible_characters_are_never_shown() {
        for (text, as_shown) in [
            ("Dune", "Dune"),
            ("Du\u{200b}ne", "Dune"),
            ("\u{202e}enuD", "enuD"),
            ("a\nb\tc", "a b c"),
            ("a\u{2028}b", "ab"),
            ("\u{feff}Emma\u{ad}", "Emma"),
            ("ab\u{200d}c", "abc"),
            (
                "\u{645}\u{6cc}\u{200c}\u{62e}\u{648}\u{627}\u{647}\u{645}",
                "\u{645}\u{6cc}\u{200c}\u{62e}\u{648}\u{627}\u{647}\u{645}",
            ),
            ("👩\u{200d}🚀", "👩\u{200d}🚀"),
        ] {
            assert_eq!(printable(text), as_shown, "{}", text.escape_unicode());
        }
    }

    #[test]
    fn invisible_characters_are_written_as_equivalent_escapes() {
        for text in [
            "Dune",
            "\u{202e}enuD",
            "a\u{200d}b",
            "👩\u{200d}🚀",
            "\u{e0041}x",
            "क्\u{200d}ष",
        ] {
            let json = serde_json::to_string(text).expect(text);
            let written = escaped(&json).into_owned();
            assert_eq!(strip_invisible(&written), written, "nothing hides in it");
            assert_eq!(
                serde_json::from_str::<String>(&written).ok().as_deref(),
                Some(text)
            );
        }
        assert_eq!(escaped("\"a\u{202e}b\""), "\"a\\u202eb\"");
    }

    #[test]
    fn names_are_letters_with_their_marks() {
        for name in [
            "jimmy",
            "a-b_2",
            "अर्जुन",
            "สมชาย",
            "தமிழ்",
            "مُحَمَّد",
            "José",
            "Jose\u{301}",
            "क्\u{200d}ष",
            "ñ",
        ] {
            assert!(is_name(name), "{name}");
        }
        for text in [
            "",
            "2a",
            "-a",
            "\u{301}a",
            "a b",
            "a.b",
            "a\u{202e}b",
            "a\u{200d}b",
            "a\u{200d}",
            "a:1",
            "☕",
        ] {
            assert!(!is_name(text), "{text}");
        }
        assert_eq!(composed("Jose\u{301}"), "José");
        assert_eq!(composed("अर्जुन"), "अर्जुन");
    }

    #[test]
    fn a_long_text_is_quoted_by_its_beginning() {
        assert_eq!(quoted("Dune"), "\"Dune\"");
        assert_eq!(quoted(&"x".repeat(50)), format!("\"{}\"…", "x".repeat(40)));
        assert_eq!(quoted("\u{94d}"), "\"\u{94d}\"");
    }
}
