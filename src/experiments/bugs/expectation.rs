//! The comment in a scenario that makes `watercooler run` judge its run as a search does.

use std::fmt;

use crate::base::text::quoted;
use crate::base::time::{SimTime, Span};
use crate::command::Moment;

const COMMENT: &str = "# expect: no bug";
const WITHIN: &str = " within ";

/// `# expect: no bug`, or `# expect: no bug within 30s`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Expectation {
    /// The time after the last fault or request in which all nodes have to be right.
    pub(crate) within: Option<Span>,
}

impl Expectation {
    /// Returns that of a scenario, if it has one.
    ///
    /// # Errors
    /// One sentence if its time cannot be read.
    pub(crate) fn find(scenario: &str) -> Result<Option<Self>, String> {
        let mut endings = scenario
            .lines()
            .filter_map(|line| line.trim().strip_prefix(COMMENT));
        let Some(ending) = endings.find(|ending| ending.is_empty() || ending.starts_with(WITHIN))
        else {
            return Ok(None);
        };
        let read = |time: &str| match Moment::parse(time.trim()) {
            Ok(moment) => Ok(moment.at.since(SimTime::ZERO)),
            Err(_) => Err(format!(
                "{} is no time; write it like {COMMENT}{WITHIN}30s",
                quoted(time)
            )),
        };
        let within = ending.strip_prefix(WITHIN).map(read).transpose()?;
        Ok(Some(Self { within }))
    }
}

impl fmt::Display for Expectation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(COMMENT)?;
        self.within
            .map_or(Ok(()), |time| write!(f, "{WITHIN}{time}"))
    }
}
