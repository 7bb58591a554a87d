//! The words, strings and signs of a program in any of our languages, with its brackets. A place is the index of a token.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// The signs of several characters.
const SIGNS: [&str; 9] = ["...", "..", "::", ":=", "==", "!=", "=>", "->", "[]"];
/// The most tokens of a path, and between a variable and its `=`.
const SPAN_MAX: usize = 16;

#[derive(Clone, Copy, Default)]
pub(super) struct Token<'a> {
    pub(super) text: &'a str,
    pub(super) line: usize,
    /// The bracket around it; 0 outside all brackets.
    pub(super) parent: usize,
    /// The place after it, or after its closing bracket.
    pub(super) next: usize,
}

#[derive(Default)]
pub(super) struct Tokens<'a> {
    /// The first is a brace around the whole text.
    all: Vec<Token<'a>>,
    /// The packages that Go imports under other names.
    aliases: BTreeMap<&'a str, &'a str>,
}

impl<'a> Tokens<'a> {
    /// Reads a program. The braces of a [bare block](Self::bare_braces) are left out.
    pub(super) fn of(code: &'a str) -> Self {
        let mut pieces = Vec::new();
        for (line, mut rest) in (1..).zip(code.lines().map(str::trim)) {
            while !rest.is_empty() {
                let (text, after) = rest.split_at(token_length(rest));
                pieces.push((text, line));
                rest = after.trim_start();
            }
        }

        let tokens = Self::nested(pieces.iter().copied());
        let bare = tokens.bare_braces();
        if bare.is_empty() {
            return tokens;
        }
        let kept = (1..).zip(pieces).filter(|(at, _)| !bare.contains(at));
        Self::nested(kept.map(|(_, piece)| piece))
    }

    /// Returns the braces of the blocks that only group statements: they follow a whole statement, and declare no variable.
    fn bare_braces(&self) -> BTreeSet<usize> {
        let is_go = self.inside(0).any(|at| self.is(at, ":="));
        let declarations =
            Vec::from_iter(self.inside(0).filter(|at| self.is(*at, ":= let var const")));

        let mut braces = BTreeSet::new();
        let mut line_start = 1;
        for at in self
            .inside(0)
            .filter(|at| self.get(*at).line > self.get(at - 1).line)
        {
            let previous_line = std::mem::replace(&mut line_start, at);
            // Go needs no semicolon, and has the brace of a condition or a function on the same line.
            let ends_in_go = is_go
                && (self.is(at - 1, ") ]")
                    || is_word(self.text(at - 1))
                    || self.text(at - 1).starts_with('"'))
                && !self.is(previous_line, "if else for func switch select type }");
            let end = self.get(at).next - 1;
            let is_block =
                self.is(at, "{") && self.is(end, "}") && self.is(self.get(at).parent, "{");
            let next_declaration = declarations.get(declarations.partition_point(|it| *it < at));
            if is_block
                && (ends_in_go || self.is(at - 1, ";"))
                && next_declaration.is_none_or(|it| *it > end)
            {
                braces.extend([at, end]);
            }
        }
        braces
    }

    /// Pairs the brackets among some texts, each of which comes with its line.
    fn nested(pieces: impl Iterator<Item = (&'a str, usize)>) -> Self {
        let mut all = vec![Token {
            text: "{",
            ..Token::default()
        }];
        let mut open = vec![0];
        let mut aliases = BTreeMap::new();
        for (text, line) in pieces {
            let at = all.len();
            let parent = open[open.len() - 1];
            let next = at + 1;
            all.push(Token {
                text,
                line,
                parent,
                next,
            });

            if matches!(text, "(" | "[" | "{") {
                open.push(at);
            } else if matches!(text, ")" | "]" | "}") && parent > 0 {
                all[parent].next = next;
                open.pop();
            } else if text.starts_with("\"github.com/") && is_word(all[at - 1].text) {
                let package = text.trim_end_matches('"').rsplit('/').next();
                aliases.extend(package.map(|it| (all[at - 1].text, it)));
            }
        }

        // An excerpt can end within brackets.
        for at in open {
            all[at].next = all.len() + 1;
        }
        Self { all, aliases }
    }

    /// Returns an empty token beyond the end.
    pub(super) fn get(&self, at: usize) -> Token<'a> {
        self.all.get(at).copied().unwrap_or_default()
    }

    pub(super) fn text(&self, at: usize) -> &'a str {
        self.get(at).text
    }

    pub(super) fn is(&self, at: usize, words: &str) -> bool {
        words.split(' ').any(|word| word == self.text(at))
    }

    /// Returns all places between a bracket and its closing one.
    pub(super) fn inside(&self, bracket: usize) -> Range<usize> {
        bracket + 1..self.get(bracket).next.saturating_sub(1)
    }

    /// Returns a place and the later ones in the same brackets.
    pub(super) fn onward(&self, at: usize) -> impl Iterator<Item = usize> {
        let all = std::iter::successors(Some(at), |it| Some(self.get(*it).next));
        all.take_while(|it| *it < self.all.len() && !self.is(*it, ") ] }"))
    }

    /// Returns the beginnings of the arguments of a call, or of the items of a literal.
    pub(super) fn items(&self, bracket: usize) -> impl Iterator<Item = usize> {
        let is_item = move |at: &usize| *at == bracket + 1 || self.is(at - 1, ",");
        self.onward(bracket + 1).filter(is_item)
    }

    /// Returns the name like `a.b::c` that begins in a place, and the place after it.
    pub(super) fn path(&self, at: usize) -> (String, usize) {
        let first = self.text(at);
        let mut end = at + 1;
        let mut path = (*self.aliases.get(first).unwrap_or(&first)).to_owned();
        while self.is(end, ". ::") && is_word(self.text(end + 1)) && end < at + SPAN_MAX {
            path.extend([self.text(end), self.text(end + 1)]);
            end += 2;
        }
        (path, end)
    }

    /// Returns the beginning of the name that ends in a place.
    pub(super) fn root(&self, last: usize) -> usize {
        let mut words = (1..=last).rev().step_by(2).take(SPAN_MAX);
        let is_first = |at: &usize| !self.owner(*at).is_some_and(is_word);
        words.find(is_first).unwrap_or(last)
    }

    /// Returns the token before the dot, if a name is a field or a member of a module.
    pub(super) fn owner(&self, at: usize) -> Option<&'a str> {
        self.is(at - 1, ". ::").then(|| self.text(at - 2))
    }

    /// Returns the function that gets a token as a part of its arguments.
    pub(super) fn callee(&self, at: usize) -> Option<usize> {
        let bracket = Some(self.get(at).parent).filter(|it| self.is(*it, "("))?;
        let last = bracket - 1 - usize::from(self.is(bracket - 1, "!"));
        is_word(self.text(last)).then(|| self.root(last))
    }

    /// Returns whether a place comes before another, and in no block that the other is not in.
    pub(super) fn leads_to(&self, at: usize, later: usize) -> bool {
        at < later && later < self.get(self.get(at).parent).next
    }

    pub(super) fn begins_statement(&self, at: usize) -> bool {
        let token = self.get(at);
        let before = self.get(at - 1);
        let is_condition = |it| self.is(it, "if for while");
        let is_branch = self.callee(at - 1).is_some_and(is_condition);
        let is_continued = is_branch || self.is(at - 1, "= := , : . | & ? -> => else");
        self.is(token.parent, "{")
            && (self.is(at - 1, "; { }") || before.line < token.line && !is_continued)
    }

    pub(super) fn ends_value(&self, at: usize) -> bool {
        let is_next = (is_word(self.text(at)) || self.is(at, "*")) && self.begins_statement(at);
        is_next || at >= self.all.len() || self.is(at, ", ; ) ] } ... as")
    }

    /// Returns the value that a variable gets in a place, as in `a = b`, `let a: A = b` or `a, err := b`.
    pub(super) fn assigned(&self, at: usize) -> Option<usize> {
        let has_more = self.is(at - 1, "let mut var const") || self.is(at + 1, ",");
        let span = if has_more { SPAN_MAX } else { 1 };
        let head = self.onward(at + 1).take(span);
        let mut head = head.take_while(|it| !self.begins_statement(*it));
        Some(head.find(|it| self.is(*it, "= :="))? + 1)
    }

    /// Returns the variable that gets the value in a place.
    pub(super) fn target(&self, value: usize) -> Option<usize> {
        let mut before = value.saturating_sub(SPAN_MAX).max(1)..value;
        before.find(|&it| {
            !self.is(it, "mut") && self.root(it) == it && self.assigned(it) == Some(value)
        })
    }

    /// Returns the rest of the block, after the statement with that place.
    pub(super) fn scope(&self, at: usize) -> Range<usize> {
        let end = self.inside(self.get(at).parent).end;
        let is_next = |it: &usize| !self.is(*it, ".") && self.begins_statement(*it);
        self.onward(at + 1).find(is_next).unwrap_or(end)..end
    }

    /// Returns whether a block is the whole text, or the body of a function that the text does not call.
    pub(super) fn is_uncalled(&self, block: usize) -> bool {
        let name = (1..block).rfind(|it| self.body(*it) == Some(block));
        let name = name.map_or("", |it| self.text(it));
        let is_call = |&at: &usize| self.text(at) == name && self.is(at + 1, "(");
        block == 0 || self.inside(0).filter(is_call).count() == 1
    }

    /// Returns the body of the function whose name is defined in a place.
    pub(super) fn body(&self, at: usize) -> Option<usize> {
        let is_in_java =
            self.is(self.get(at + 1).next, "{ throws") && !self.is(at - 1, ". :: if match");
        let has_keyword = self.is(at - 1, "func fn function )") && !self.begins_statement(at);
        let is_defined =
            is_word(self.text(at)) && self.is(at + 1, "(") && (has_keyword || is_in_java);
        let mut head = self.onward(at).take(2 * SPAN_MAX);
        head.find(|it| is_defined && self.is(*it, "{"))
    }
}

fn token_length(rest: &str) -> usize {
    let first = rest.chars().next().unwrap_or_default();
    let is_character = first == '\'' && rest.get(2..3) == Some("'");
    if first == '"' || first == '`' || is_character {
        let mut is_escaped = false;
        let end = rest[1..].find(|c| {
            let is_end = c == first && !is_escaped;
            is_escaped = c == '\\' && !is_escaped;
            is_end
        });
        return end.map_or(rest.len(), |end| end + 2);
    }

    let word = rest.find(|c| !is_of_word(c)).unwrap_or(rest.len());
    let sign = SIGNS.iter().find(|it| rest.starts_with(**it));
    sign.map_or(word.max(first.len_utf8()), |it| it.len())
}

pub(super) fn is_of_word(c: char) -> bool {
    c.is_alphanumeric() || c == '_'
}

pub(super) fn is_word(text: &str) -> bool {
    text.starts_with(is_of_word)
}
