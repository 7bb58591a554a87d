//! Tells comments from the rest, by the rules of each kind of language.

use super::{Document, Origin};

/// The most comments that are kept of a line. Further ones count as code, where a mention is a doubt.
const PER_LINE_MAX: usize = 8;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Comments {
    /// `#` after a space: YAML and TOML.
    Hash,
    /// `<!-- -->`
    Xml,
    /// `//` and `/* */` anywhere.
    Code,
    /// All of them, but only after a space: `conf.d/*.conf` and `http://a` have none.
    Mixed,
}

impl Document {
    /// Returns a text without its comments, with the same lines, and keeps the comments.
    pub(super) fn without_comments(&mut self, text: &str, from: Origin, kind: Comments) -> String {
        use Comments::{Code, Hash, Mixed, Xml};
        // A comment that is never closed is none.
        let last_closer = text.rfind("*/");
        let last_arrow = text.rfind("-->");
        let mut kept = String::with_capacity(text.len());
        let mut at = 0;
        let mut line = 1;
        let mut quote = None;
        let mut before = '\n';
        let mut is_first = true;
        while let Some(c) = text[at..].chars().next() {
            let rest = &text[at..];
            let is_free = before.is_whitespace();
            let is_apart = is_free || "\",{}".contains(before);
            let has_slashes = kind == Code || kind == Mixed && is_apart;
            let closer = match c {
                _ if quote.is_some() => None,
                '<' if matches!(kind, Xml | Mixed) && rest.starts_with("<!--") => {
                    (last_arrow > Some(at)).then_some("-->")
                }
                '#' if matches!(kind, Hash | Mixed) && is_free => Some("\n"),
                '#' if kind == Code && is_free && rest.starts_with("# ") => Some("\n"),
                ';' if kind == Mixed && is_first => Some("\n"),
                '/' if has_slashes && rest.starts_with("//") => Some("\n"),
                '/' if has_slashes && rest.starts_with("/*") => {
                    let is_glob = rest[2..].starts_with(['.', '/']);
                    (!is_glob && last_closer > Some(at + 1)).then_some("*/")
                }
                _ => None,
            };
            if let Some(closer) = closer {
                let end = rest.find(closer).map_or(rest.len(), |end| match closer {
                    "\n" => end,
                    _ => end + closer.len(),
                });
                let breaks = self.keep_comment(&rest[..end], from, line);
                kept.extend(std::iter::repeat_n('\n', breaks));
                at += end;
                line += breaks;
                continue;
            }
            match c {
                '\n' => (line, quote, is_first) = (line + 1, None, true),
                _ if quote == Some(c) && before != '\\' => quote = None,
                '"' | '`' if quote.is_none() && kind != Xml => quote = Some(c),
                // Not in `don't` and `&'static`.
                '\'' if quote.is_none() && kind != Xml && " =(".contains(before) => quote = Some(c),
                _ => {}
            }
            is_first &= c.is_whitespace();
            kept.push(c);
            at += c.len_utf8();
            before = c;
        }
        kept
    }

    /// Keeps a comment that begins in that line of a text; returns the number of its line breaks.
    pub(super) fn keep_comment(&mut self, comment: &str, origin: Origin, line: usize) -> usize {
        for (line, part) in (line..).zip(comment.split('\n')) {
            let all = self.comments.entry(origin.line(line)).or_default();
            let part = part.trim();
            if all.len() < PER_LINE_MAX && !all.iter().any(|kept| kept == part) {
                all.push(part.to_owned());
            }
        }
        comment.matches('\n').count()
    }

    /// Returns the whole text without the comments that were found in it and in its embedded files.
    pub(super) fn without_known_comments(&self, text: &str) -> String {
        let mut code = String::with_capacity(text.len());
        for (number, line) in (1..).zip(text.lines()) {
            let mut line = line.to_owned();
            for comment in self.comments.get(&number).into_iter().flatten() {
                if let Some(at) = line.rfind(comment) {
                    line.replace_range(at..at + comment.len(), "");
                }
            }
            code += &line;
            code.push('\n');
        }
        code
    }
}
