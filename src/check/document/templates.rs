//! Makes a template of Helm, Go or Jinja look like the file that it gives.

use std::collections::BTreeSet;

use super::{Document, Origin};

/// The stand-in for a value that a template fills in.
const FILLED: &str = "$template";

/// A template without its tags, with the same lines.
pub(super) struct Filled {
    pub(super) text: String,
    /// The lines that depend on a condition.
    pub(super) conditional: BTreeSet<usize>,
}

impl Document {
    /// Replaces the tags that give a value, and removes all others.
    pub(super) fn fill_templates(&mut self, text: &str) -> Filled {
        const TAGS: [(&str, &str); 3] = [("{{", "}}"), ("{%", "%}"), ("{#", "#}")];

        let last_closers = TAGS.map(|(_, closer)| text.rfind(closer));
        let mut kept = String::new();
        let mut conditional = BTreeSet::new();
        let mut at = 0;
        let mut line = 1;
        let mut depth = 0_usize;
        let mut has_content = false;
        let mut is_line_empty = true;
        while let Some(c) = text[at..].chars().next() {
            let rest = &text[at..];
            let mut tags = TAGS.iter().zip(last_closers);
            let tag = tags.find(|((it, _), last)| rest.starts_with(it) && *last > Some(at + 1));
            let tag = tag.and_then(|((it, closer), _)| Some((*it, rest[2..].find(closer)? + 4)));
            let Some((opener, end)) = tag else {
                line += usize::from(c == '\n');
                is_line_empty = c == '\n' || is_line_empty && c.is_whitespace();
                has_content |= !is_line_empty;
                if depth > 0 && !is_line_empty {
                    conditional.insert(line);
                }
                kept.push(c);
                at += c.len_utf8();
                continue;
            };
            let inside = rest[2..end - 2].trim_matches(['-', '+', ' ', '\n']);
            let is_alone = is_line_empty && rest[end..].trim_start_matches(' ').starts_with('\n');
            match inside.split([' ', '(']).next().unwrap_or_default() {
                _ if opener == "{#" || inside.starts_with("/*") => {
                    self.keep_comment(&rest[..end], Origin::WHOLE, line);
                }
                // A condition around the whole file only decides whether there is one.
                "if" | "with" | "range" | "for" => depth += usize::from(has_content),
                "end" | "endif" | "endfor" => depth = depth.saturating_sub(1),
                "else" => {}
                _ if opener == "{%" || is_alone => {}
                _ => {
                    kept += FILLED;
                    is_line_empty = false;
                }
            }
            let breaks = rest[..end].matches('\n').count();
            kept.extend(std::iter::repeat_n('\n', breaks));
            at += end;
            line += breaks;
        }
        Filled {
            text: kept,
            conditional,
        }
    }
}
