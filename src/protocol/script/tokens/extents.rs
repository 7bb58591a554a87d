//! Where the expressions and statements of a valid script end. Rhai's syntax tree has only a position inside each.

use std::ops::Range;

use super::Tokens;

/// The signs with which an expression goes on after a block.
const CONTINUATIONS: [&str; 10] = [".", "?.", ")", "]", ",", ";", "{", "&&", "||", "??"];

/// A case of a `switch`, by the indices of its tokens.
pub(crate) struct SwitchCase {
    /// Its values. An `if` may follow them.
    pub(crate) pattern: Range<usize>,
    pub(crate) body: Range<usize>,
}

impl Tokens<'_> {
    /// Returns the index after a token, or after its closing bracket.
    fn skip(&self, index: usize) -> usize {
        self.index_after_group(index).unwrap_or(self.all.len())
    }

    fn follows_value(&self, index: usize) -> bool {
        let previous = self.all.get(index.wrapping_sub(1));
        previous.is_some_and(|it| {
            it.is_name() || it.is_number() || it.is_quoted() || it.is_closing_bracket()
        })
    }

    /// Returns the index after the parameters, if a closure begins at a token.
    pub(crate) fn closure_body_start(&self, index: usize) -> Option<usize> {
        match self.text(index) {
            _ if self.follows_value(index) => None,
            "||" => Some(index + 1),
            "|" => (index + 2..self.all.len()).find(|it| self.text_before(*it) == "|"),
            _ => None,
        }
    }

    /// Returns the index after the expression that begins at a token.
    pub(crate) fn expression_end(&self, start: usize) -> usize {
        let mut index = start;
        loop {
            index = match self.text(index) {
                "" | ")" | "]" | "}" | ";" | "," | "=>" => return index,
                "{" if self.follows_value(index) => return index,
                "if" | "switch" | "while" | "for" | "loop" | "do" => self.statement_end(index),
                _ => self.closure_body_start(index).unwrap_or(self.skip(index)),
            };
        }
    }

    /// Returns the first block of an `if`, a `switch` or a loop, with its braces.
    pub(crate) fn block_of(&self, keyword: usize) -> Range<usize> {
        let start = match self.text(keyword) {
            "loop" | "do" => keyword + 1,
            _ => self.expression_end(keyword + 1),
        };
        start..self.skip(start)
    }

    /// Returns the index after the statement that begins at a token, without its semicolon.
    pub(crate) fn statement_end(&self, start: usize) -> usize {
        match self.text(start) {
            "{" => self.skip(start),
            "switch" | "while" | "for" | "loop" => self.block_of(start).end,
            "do" => self.expression_end(self.skip(self.block_of(start).end)),
            "try" => self.block_of(self.skip(start + 1)).end,
            "if" => match self.block_of(start).end {
                end if self.text(end) == "else" => self.statement_end(end + 1),
                end => end,
            },
            _ => self.expression_end(start),
        }
    }

    /// Returns the cases of a `switch` in order.
    pub(crate) fn switch_cases(&self, keyword: usize) -> Vec<SwitchCase> {
        let block = self.block_of(keyword);
        let mut start = block.start + 1;
        let mut cases = Vec::new();
        while let Some(end) = (start..block.end).find(|it| matches!(self.text(*it), "if" | "=>")) {
            let arrow = if self.text(end) == "if" {
                self.expression_end(end + 1)
            } else {
                end
            };
            let body = self.skip(arrow)..self.statement_end(self.skip(arrow));
            let next = body.end + usize::from(self.text(body.end) == ",");
            cases.push(SwitchCase {
                pattern: start..end,
                body,
            });
            start = next;
        }
        cases
    }

    /// Returns the logical line of each token: a line that continues an expression has the number of the one before it.
    pub(crate) fn logical_lines(&self) -> Vec<usize> {
        let mut lines = Vec::new();
        let mut brackets = Vec::new();
        let mut physical = 0;
        let mut logical = 1;
        let mut is_after_block = false;
        for (index, token) in self.all.iter().enumerate() {
            let is_in_block = brackets.last().is_none_or(|it| *it == "{");
            let is_between_statements = matches!(self.text_before(index), "" | ";" | "{" | ",")
                || token.text == "}"
                || is_after_block && !CONTINUATIONS.contains(&token.text);
            if token.place.line > physical && is_in_block && is_between_statements {
                logical = token.place.line;
            }
            physical = token.place.line;
            lines.push(logical);

            is_after_block = token.is_closing_bracket() && brackets.pop() == Some("{");
            if token.is_opening_bracket() {
                brackets.push(token.text);
            }
        }
        lines
    }
}
