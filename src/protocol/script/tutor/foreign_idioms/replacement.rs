//! What to write in place of an idiom, and the cautions that a run logs with it.

use std::ops::Range;

use super::conditions::holds;
use super::matcher::Match;
use crate::protocol::script::tutor::lost_changes::{copied_path, is_changed, later_mentions};

/// The most characters of a piece of the script that is repeated in a sentence.
const CAPTURE_CHARS_MAX: usize = 70;
/// The most characters of the whole idiom that are repeated.
const IDIOM_CHARS_MAX: usize = 90;
/// The functions that may be called twice in place of once.
const READING_FUNCTIONS: [&str; 8] = [
    "len",
    "keys",
    "values",
    "get",
    "now",
    "str",
    "to_string",
    "list",
];

/// What a template is filled for.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Purpose {
    Code,
    /// Long pieces are left out.
    Sentence,
}

impl Match<'_> {
    /// Returns what to watch for in this place, beyond what the row says.
    pub(super) fn caution(&self) -> Option<&'static str> {
        if self
            .capture("$c")
            .is_some_and(|name| self.is_changed_copy(name.start))
        {
            return Some(match self.original() {
                Some(_) => {
                    "note that ‹$c› holds a copy, so store it back after a change, with ‹$9 = $c›"
                }
                None => "note that ‹$c› holds a copy, so store it back after a change",
            });
        }
        if self.has_unclear_return() {
            return Some("mind its value, and inner loops");
        }
        if self.row.replacement == "`$s`"
            && self
                .captured_text("$s")
                .is_some_and(|it| it.contains(['\\', '`']) || it.contains("{{"))
        {
            return Some("a string in backquotes has no escapes");
        }

        let replacement = self.row.replacement.to_lowercase();
        let repeats_call = |(element, range): &(&str, Range<usize>)| {
            let is_call = |it: usize| {
                self.tokens.all[it].is_name()
                    && self.tokens.text(it + 1) == "("
                    && it + 1 < range.end
            };
            let has_effect = |it: usize| {
                matches!(self.tokens.text(it), "++" | "--")
                    || is_call(it) && !READING_FUNCTIONS.contains(&self.tokens.text(it))
            };
            element.starts_with('$')
                && replacement.matches(element).count() > 1
                && range.clone().any(has_effect)
        };
        self.captures
            .iter()
            .any(repeats_call)
            .then_some("this repeats a call, so keep its result in a variable first")
    }

    /// Returns the place of which `$c` gets a copy, if that can be assigned to.
    fn original(&self) -> Option<String> {
        if let Some((_, value)) = self.row.replacement.split_once("let $c = ") {
            return Some(self.fill(value.split(';').next()?, Purpose::Sentence));
        }
        let next = self.capture("$c")?.end;
        (self.tokens.text(next) == "=").then(|| copied_path(self.tokens, next + 1))?
    }

    /// Returns whether a part of a variable is changed later, where Python and JavaScript would change the original too.
    fn is_changed_copy(&self, name: usize) -> bool {
        let tokens = self.tokens;
        let value_end = tokens.chain_ends(name + 2).pop().unwrap_or_default();
        let is_call = tokens.text_before(value_end) == ")";
        let finds_part = (name..value_end).any(|it| {
            matches!(
                tokens.text(it),
                "get" | "find" | "setdefault" | "values" | "??" | "||"
            )
        });
        let is_fresh =
            matches!(tokens.text(name + 2), "[" | "{" | "#{" | "new") || is_call && !finds_part;
        if tokens.text(name + 1) == "=" && is_fresh {
            return false;
        }

        let changes_part =
            |it: &usize| matches!(tokens.text(it + 1), "." | "[" | ",") && is_changed(tokens, *it);
        later_mentions(tokens, name)
            .filter(changes_part)
            .any(|change| !self.is_stored_back(name, change))
    }

    /// Returns whether a change of the variable that is declared at `name` is always followed by a line like `rows[key] = row`.
    fn is_stored_back(&self, name: usize, change: usize) -> bool {
        let tokens = self.tokens;
        let Some(store) = later_mentions(tokens, change)
            .find(|it| tokens.text_before(*it) == "=" && holds("end", tokens, *it, it + 1))
        else {
            return false;
        };

        let statement = (0..store)
            .rfind(|it| holds("statement", tokens, *it, *it))
            .unwrap_or_default();
        let container = tokens
            .source_text(statement..store - 1)
            .split('[')
            .next()
            .unwrap_or_default();
        let declaration = tokens
            .source_text(name..change)
            .split([';', '\n'])
            .next()
            .unwrap_or_default();
        let branches = |it: usize| {
            matches!(
                tokens.text(it),
                "return" | "continue" | "break" | "if" | "elif" | "else" | "for" | "while"
            )
        };
        declaration.contains(container) && !(change..store).any(branches)
    }

    /// Returns the tokens of a callback that becomes the body of a loop.
    pub(super) fn loop_body(&self) -> Range<usize> {
        self.capture("$d")
            .filter(|_| self.row.pattern.contains(&"forEach"))
            .unwrap_or_default()
    }

    /// Returns whether that callback has a `return` that `continue` may not replace.
    fn has_unclear_return(&self) -> bool {
        let text = |index: usize| self.tokens.text(index);
        let nesting = self.loop_body().find(|it| {
            matches!(
                text(*it),
                "for" | "while" | "loop" | "do" | "=>" | "|" | "function"
            )
        });
        let is_unclear = |index: usize| {
            !matches!(text(index + 1), ";" | "}") || nesting.is_some_and(|it| it < index)
        };
        self.loop_body()
            .any(|it| text(it) == "return" && is_unclear(it))
    }

    /// Replaces the placeholders in a template by the pieces of the script that they have matched.
    pub(super) fn fill(&self, template: &str, purpose: Purpose) -> String {
        let mut text = String::new();
        let mut rest = template;
        while let Some(first) = rest.chars().next() {
            let placeholder = rest.get(..2).filter(|_| first == '$');
            match placeholder.and_then(|it| self.piece(it, purpose)) {
                Some(piece) => {
                    text += &piece;
                    rest = &rest[2..];
                }
                None => {
                    text.push(first);
                    rest = &rest[first.len_utf8()..];
                }
            }
        }
        text
    }

    /// Returns what stands for a placeholder. `$0` is the whole idiom, and `$9` the original of a copy.
    fn piece(&self, placeholder: &str, purpose: Purpose) -> Option<String> {
        match placeholder {
            "$0" => return Some(self.written_code()),
            "$9" => return self.original(),
            _ => {}
        }

        let range = self.capture(&placeholder.to_lowercase())?;
        let text = self.tokens.source_text(range.clone());
        let unquoted = text
            .get(1..text.len().saturating_sub(1))
            .unwrap_or_default();
        let piece = match placeholder {
            "$q" => format!(
                "\"{}\"",
                unquoted
                    .replace("\\'", "'")
                    .replace("\\\"", "\"")
                    .replace('"', "\\\"")
            ),
            // Python's f"{x}" becomes `${x}`.
            "$s" if self.row.replacement == "`$s`" => unquoted.replace('{', "${"),
            "$k" => {
                Vec::from_iter(self.items(range).into_iter().map(|it| self.field(it))).join(", ")
            }
            "$l" => Vec::from_iter(
                self.items(range)
                    .into_iter()
                    .map(|it| self.printed(it, purpose)),
            )
            .join(" "),
            "$d" => self.block(range),
            "$X" | "$Y" if self.tokens.chain_ends(range.start).last() != Some(&range.end) => {
                format!("({text})")
            }
            _ => text.to_owned(),
        };

        if purpose == Purpose::Sentence
            && (piece.contains('\n') || piece.chars().count() > CAPTURE_CHARS_MAX)
        {
            return Some(
                if placeholder == "$d" {
                    "{ … }"
                } else {
                    "…"
                }
                .to_owned(),
            );
        }
        Some(piece)
    }

    /// Returns an argument of `print` as a part of a text in backquotes.
    fn printed(&self, range: Range<usize>, purpose: Purpose) -> String {
        let text = self.tokens.source_text(range.clone());
        let is_plain_text = range.len() == 1
            && self.tokens.all[range.start].is_quoted()
            && !text.contains(['\\', '`', '$', '#']);
        if is_plain_text && purpose == Purpose::Code {
            return text[1..text.len() - 1].to_owned();
        }
        format!("${{{text}}}")
    }

    /// Returns a field of a map with its value.
    fn field(&self, range: Range<usize>) -> String {
        let text = self.tokens.source_text(range.clone());
        if range.len() == 1 {
            format!("{text}: {text}")
        } else {
            text.to_owned()
        }
    }

    /// Returns a statement or a callback's body as a block.
    fn block(&self, range: Range<usize>) -> String {
        let first = self.tokens.all[range.start];
        let mut text = self.tokens.source_text(range).to_owned();
        if !self.has_unclear_return() {
            for token in self.tokens.all[self.loop_body()]
                .iter()
                .rev()
                .filter(|it| it.text == "return")
            {
                let offset = token.offset - first.offset;
                text.replace_range(offset..offset + token.text.len(), "continue");
            }
        }
        if first.text == "{" {
            text
        } else {
            format!("{{ {text}; }}")
        }
    }

    /// Returns the idiom in one short line.
    fn written_code(&self) -> String {
        let mut code = self.tokens.source_text(self.start..self.end).to_owned();
        if code.contains('\n') {
            code = Vec::from_iter(code.split_whitespace()).join(" ");
        }
        if let Some((offset, _)) = code.char_indices().nth(IDIOM_CHARS_MAX) {
            code.replace_range(offset.., "…");
        }
        code
    }
}
