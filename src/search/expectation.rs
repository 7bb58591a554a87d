//! The comment in a scenario that makes `watercooler run` judge its run as a search does.

use std::fmt;

use crate::base::comment::{Comment, Field, single_spaced};
use crate::base::text::{nearest, quoted};
use crate::base::time::{SimTime, Span};
use crate::command::Moment;

const KEY: &str = "expect";
const NO_BUG: &str = "no bug";
const WITHIN: &str = " within ";

/// `# expect: no bug`, or `# expect: no bug within 30s`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct NoBugExpectation {
    /// The time after the last fault or request in which all nodes have to be right.
    pub(crate) time_limit: Option<Span>,
}

impl NoBugExpectation {
    /// Returns the first of a scenario, if it has one.
    ///
    /// # Errors
    /// One sentence if a line expects no bug, and the rest of it cannot be read; or if it only looks like such a line.
    pub(crate) fn find(scenario: &str) -> Result<Option<Self>, String> {
        let mut first = None;
        for (number, line) in (1..).zip(scenario.lines()) {
            if let Some(rest) = after_no_bug(line) {
                let expectation =
                    Self::read(&rest).map_err(|why| format!("line {number}: {why}"))?;
                first.get_or_insert(expectation);
            } else if is_near_miss(line) {
                return Err(format!(
                    "line {number} looks like an expectation, and is none; write # {KEY}: {NO_BUG} on a line of its own, \
                     or reword the comment"
                ));
            }
        }
        Ok(first)
    }

    fn read(rest: &str) -> Result<Self, String> {
        if rest.is_empty() {
            return Ok(Self { time_limit: None });
        }
        let Some(time) = rest.strip_prefix(WITHIN) else {
            let value = quoted(&format!("{NO_BUG}{rest}"));
            return Err(format!(
                "{value} cannot be expected; write # {KEY}: {NO_BUG}, or # {KEY}: {NO_BUG}{WITHIN}30s"
            ));
        };

        match Moment::parse(time) {
            Ok(moment) => Ok(Self {
                time_limit: Some(moment.at.since(SimTime::ZERO)),
            }),
            Err(_) => Err(format!(
                "{} is no time; write it like # {KEY}: {NO_BUG}{WITHIN}30s",
                quoted(time)
            )),
        }
    }
}

/// Returns what follows `# expect: no bug` in a line, in lower case, with single spaces and without a full stop.
fn after_no_bug(line: &str) -> Option<String> {
    let field = Field::of(line).filter(|field| field.is_plain && field.key() == KEY)?;
    let value = single_spaced(field.value).to_lowercase();

    Some(
        value
            .strip_prefix(NO_BUG)?
            .trim_end_matches(['.', ' '])
            .to_owned(),
    )
}

/// Returns whether a line has the key with another value, or nearly the key before nearly the value. The comment may follow a command.
fn is_near_miss(line: &str) -> bool {
    let Some(comment) = line.find('#').and_then(|start| Comment::of(&line[start..])) else {
        return false;
    };
    if Field::of(line).is_some_and(|field| field.key() == KEY) {
        return true;
    }

    let text = comment.text().to_lowercase();
    let mut words = text
        .split(|letter: char| !letter.is_alphabetic())
        .filter(|word| !word.is_empty());
    let is_like_key = words
        .next()
        .is_some_and(|word| word.starts_with(KEY) || nearest(word, [KEY].into_iter()).is_some());
    is_like_key && words.collect::<String>().starts_with("nobug")
}

impl fmt::Display for NoBugExpectation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "# {KEY}: {NO_BUG}")?;
        self.time_limit
            .map_or(Ok(()), |time| write!(f, "{WITHIN}{time}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns what a line means: the expectation as it is written, an error, a near miss, or nothing.
    fn meaning(line: &str) -> String {
        match NoBugExpectation::find(&format!("new 3\n{line}")) {
            Ok(Some(expectation)) => expectation.to_string(),
            Err(why) if why.starts_with("line 2: ") => "error".to_owned(),
            Err(why) if why.starts_with("line 2 looks like") => "near miss".to_owned(),
            Ok(None) => "comment".to_owned(),
            other => panic!("{line}: {other:?}"),
        }
    }

    #[test]
    fn a_line_is_read_or_refused_or_a_comment() {
        for (lines, expected) in [
            (
                "# Expect: no bug|#expect:no bug|  # EXPECT :  No\u{a0} Bug . \r",
                "# expect: no bug",
            ),
            (
                "# Expect: No bug  within 30s.|# expect: no bug within 30S",
                "# expect: no bug within 30s",
            ),
            (
                "# expect: no bugs|# expect: no bug after 3s|# expect: no bug within|# expect: no bug within a day",
                "error",
            ),
            (
                "# expect no bug|# expects: no bug|# expct: no bugs|## expect: no bug|# expect：no bug",
                "near miss",
            ),
            (
                "# expect: no-bug|# expect: all hear|run 2s # expect: no bug|# Expected: no bug",
                "near miss",
            ),
            (
                "# Expect a delay.|# We expect no bug here.|#     expect(a, b);|# except: Ada|book ada \"#1\"",
                "comment",
            ),
        ] {
            for line in lines.split('|') {
                assert_eq!(meaning(line), expected, "{line}");
            }
        }
    }
}
