//! The comments of a text file, and the one reader of those of the form `# key: value`.

use super::text::{is_blank, printable};

/// The number of spaces that a tab counts as.
const TAB_WIDTH: usize = 4;

/// A line that begins with `#`.
#[derive(Clone, Copy)]
pub(crate) struct Comment<'a> {
    /// All that follows the first `#`.
    body: &'a str,
}

/// The parts of a comment around its first colon.
#[derive(Clone, Copy)]
pub(crate) struct Field<'a> {
    /// The words before the colon, as they were typed.
    pub head: &'a str,
    pub value: &'a str,
    /// The line has a single `#` and the ordinary colon.
    pub is_plain: bool,
}

impl<'a> Comment<'a> {
    pub(crate) fn of(line: &'a str) -> Option<Self> {
        let body = line.trim_matches(is_blank).strip_prefix('#')?;
        Some(Self { body })
    }

    /// Returns what it says, after any further `#` and spaces.
    pub(crate) fn text(self) -> &'a str {
        self.body
            .trim_start_matches('#')
            .trim_start_matches(is_blank)
    }

    /// Returns the width of the spaces before its text.
    pub(crate) fn indent(self) -> usize {
        let before = &self.body[..self.body.len() - self.text().len()];
        let width = |letter: char| {
            if letter == '\t' {
                TAB_WIDTH
            } else {
                usize::from(letter.is_whitespace())
            }
        };
        before.chars().map(width).sum()
    }

    pub(crate) fn field(self) -> Option<Field<'a>> {
        let (head, value) = self.text().split_once([':', '：'])?;

        Some(Field {
            head: head.trim_matches(is_blank),
            value: value.trim_matches(is_blank),
            is_plain: !self.body.starts_with('#') && self.text()[head.len()..].starts_with(':'),
        })
    }
}

impl<'a> Field<'a> {
    pub(crate) fn of(line: &'a str) -> Option<Self> {
        Comment::of(line)?.field()
    }

    /// Returns its head in lower case and with single spaces.
    pub(crate) fn key(self) -> String {
        single_spaced(self.head).to_lowercase()
    }
}

/// Returns the values of the lines of a text that have exactly this key.
pub(crate) fn values<'a>(text: &'a str, key: &str) -> impl Iterator<Item = &'a str> {
    let fields = text.lines().filter_map(Field::of);
    fields
        .filter(move |field| field.is_plain && field.head == key)
        .map(|field| field.value)
}

/// Returns the words of a text with one ordinary space between them.
pub(crate) fn single_spaced(text: &str) -> String {
    Vec::from_iter(printable(text).split_whitespace()).join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_field_is_read_however_it_is_spaced() {
        let text =
            "# task: a: b\n\u{a0}#task :c \r\n# Task: d\n## task: e\n# task：f\ntask: g\n# task h";
        assert_eq!(Vec::from_iter(values(text, "task")), ["a: b", "c"]);

        let fields = text.lines().filter_map(Field::of);
        assert_eq!(fields.filter(|field| field.key() == "task").count(), 5);
    }

    #[test]
    fn a_tab_indents_by_four() {
        assert_eq!(
            ["#x", "## x", "# \tx"].map(|line| Comment::of(line).unwrap().indent()),
            [0, 1, 5]
        );
    }
}
