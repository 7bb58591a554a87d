//! Sweeps: grids of settings, with many seeds for each point: `sweep loss 0%..50% by 10%, fanout 1..6, seeds 200`.

use std::fmt;

use super::Command;
use crate::base::ratio::Ratio;
use crate::base::time::Span;
use crate::protocol::ProtocolConfig;

/// The default number of seeds for each point.
pub(super) const SEEDS_USUAL: u32 = 30;
/// The most runs of a sweep.
pub(super) const RUNS_MAX: u64 = 10_000_000;
/// The most values of one axis.
pub(super) const VALUES_MAX: usize = 1_000;

/// A grid of settings, and the number of seeds for each point.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Sweep {
    /// The axes of the grid; the last changes fastest.
    pub axes: Vec<Axis>,
    /// The number of runs for each point.
    pub seeds: u32,
}

/// One varied setting and its values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Axis {
    /// The name: a setting, `n` for the number of nodes, or an option of the protocol that takes a number.
    pub name: &'static str,
    /// The values, in the order of the line.
    pub values: Vec<Value>,
    /// The values as written: `0%..50% by 10%`.
    pub(super) said: String,
}

/// One value of an axis.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Value {
    /// The value as written.
    pub text: String,
    /// The change to the run.
    pub change: Variation,
}

/// A change to the run of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Variation {
    /// Runs this command first, and skips the file's own commands for the same setting.
    Command(Command),
    /// Creates this many nodes where the file creates a number of nodes.
    Nodes(u32),
    /// Sets this option of the protocol to this number.
    Protocol(&'static str, u32),
}

/// A parser and a formatter for a kind of number, and whether it is whole.
type Kind = (fn(&str) -> Option<u64>, fn(u64) -> String, bool);
/// Whole numbers, ratios and times.
const KINDS: [Kind; 3] = [
    (|text| text.parse().ok(), |number| number.to_string(), true),
    (
        |text| Some(Ratio::parse(text).ok()?.ppm().into()),
        |ppm| Ratio::from_ppm(u32::try_from(ppm).unwrap_or(u32::MAX)).to_string(),
        false,
    ),
    (
        |text| Some(Span::parse(text).ok()?.as_micros()),
        |micros| Span::from_micros(micros).to_string(),
        false,
    ),
];

/// Returns the values of a range and its canonical form. The last value is included if a step leads there. A unit after the last
/// value applies to all of them.
///
/// # Errors
/// Returns one sentence if the ends are not numbers, times or ratios, or the step does not fit.
pub(super) fn range(
    from: &str,
    to: &str,
    step: Option<&str>,
) -> Result<(Vec<String>, String), String> {
    let is_digit = |c: char| c.is_ascii_digit() || c == '.';
    let unit = to.trim_start_matches(is_digit);
    let full = |text: &str| {
        if text.ends_with(is_digit) {
            format!("{text}{unit}")
        } else {
            text.to_owned()
        }
    };
    let first = full(from);
    let last = full(to);
    let by = step.map(full);
    let read = |(read, ..): &&Kind| read(&first).is_some() && read(&last).is_some();
    let Some((read, write, is_whole)) = KINDS.iter().find(read) else {
        return Err(format!(
            "{from}..{to} should go from one number, share or time to another"
        ));
    };
    let first = read(&first).unwrap_or_default();
    let last = read(&last).unwrap_or_default();
    let step = match &by {
        None if *is_whole => 1,
        None => {
            let by = write((last.max(first) - last.min(first)).max(1) / 5);
            return Err(format!(
                "{from}..{to} needs a step, like {from}..{to} by {by}"
            ));
        }
        Some(by) => read(by)
            .filter(|step| *step > 0)
            .ok_or_else(|| format!("{by} is not a valid step from {from} to {to}"))?,
    };
    if first > last {
        return Err(format!(
            "{from}..{to} goes down; write the smaller one first"
        ));
    }
    let count = (last - first) / step + 1;
    if count > VALUES_MAX as u64 {
        return Err(format!(
            "these are {count} values; the limit is {VALUES_MAX}"
        ));
    }
    let values = (0..count).map(|nth| write(first + nth * step)).collect();
    let by = match step {
        1 if *is_whole => String::new(),
        _ => format!(" by {}", write(step)),
    };
    Ok((values, format!("{}..{}{by}", write(first), write(last))))
}

/// Returns a range of about ten steps between two values, as written in a sweep; `None` if there is nothing between them.
pub(crate) fn between(one: &str, other: &str) -> Option<String> {
    const PARTS: u64 = 10;
    let both = |(read, write, _): &Kind| Some((read(one)?, read(other)?, *write));
    let (one, other, write) = KINDS.iter().find_map(both)?;
    let from = one.min(other);
    let to = one.max(other);
    let step = (to - from).div_ceil(PARTS);
    (to - from > 1).then(|| format!("{}..{} by {}", write(from), write(to), write(step)))
}

impl Sweep {
    /// Returns how many points the grid has.
    pub(crate) fn points(&self) -> u64 {
        let lengths = self.axes.iter().map(|axis| axis.values.len() as u64);
        lengths.fold(1, u64::saturating_mul)
    }

    /// Returns the total number of runs.
    pub(crate) fn runs(&self) -> u64 {
        self.points().saturating_mul(self.seeds.into())
    }

    /// Describes the sweep.
    pub(crate) fn meaning(&self) -> String {
        let axes: Vec<String> = self
            .axes
            .iter()
            .map(|axis| match axis.values.len() {
                1 => format!("1 value of {}", axis.name),
                length => format!("{length} values of {}", axis.name),
            })
            .collect();
        format!(
            "runs this room {} times: {}, each with {} seeds",
            self.runs(),
            axes.join(" by "),
            self.seeds
        )
    }
}

impl Variation {
    /// Returns the protocol with this change, or unchanged if the change is to something else.
    ///
    /// # Errors
    /// Returns one sentence if the protocol has no such option, or the number is out of bounds.
    pub(crate) fn of_protocol(&self, choice: ProtocolConfig) -> Result<ProtocolConfig, String> {
        match self {
            Self::Protocol(word, number) => choice.with_number(word, *number),
            Self::Command(_) | Self::Nodes(_) => Ok(choice),
        }
    }
}

impl fmt::Display for Sweep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("sweep")?;
        for axis in &self.axes {
            write!(f, " {} {},", axis.name, axis.said)?;
        }
        write!(f, " seeds {}", self.seeds)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::{Statement, parse};

    fn read(line: &str) -> Result<Sweep, String> {
        match parse(line).map_err(|error| error.to_string())? {
            Some(parsed) => match parsed.line.statement {
                Statement::Sweep(sweep) => Ok(sweep),
                other => panic!("{other}"),
            },
            None => panic!("{line} says nothing"),
        }
    }

    #[test]
    fn ranges_lists_and_words_are_grids() {
        for (line, written, texts) in [
            (
                "sweep loss 0%..50% by 25%, fanout 1..3, seeds 200",
                "sweep loss 0%..50% by 25%, fanout 1..3, seeds 200",
                vec![vec!["0%", "25%", "50%"], vec!["1", "2", "3"]],
            ),
            (
                "sweep loss 0..1% by 0.4, period 500ms..2s by 500ms",
                "sweep loss 0%..1% by 0.4%, gossip 500ms..2s by 500ms, seeds 30",
                vec![
                    vec!["0%", "0.4%", "0.8%"],
                    vec!["500ms", "1s", "1.5s", "2s"],
                ],
            ),
            (
                "sweep ttl 1-3, latency 50ms..150ms step 50ms",
                "sweep ttl 1..3, latency 50ms..150ms by 50ms, seeds 30",
                vec![vec!["1", "2", "3"], vec!["50ms", "100ms", "150ms"]],
            ),
            (
                "sweep protocol mail, rumor push counter 2, TTL 1, 4, 8, seeds 5",
                "sweep protocol mail, rumor push counter 2, ttl 1, 4, 8, seeds 5",
                vec![vec!["mail", "rumor push counter 2"], vec!["1", "4", "8"]],
            ),
            (
                "sweep latency uniform 20ms..200ms, topology random 2, ring, seeds 1",
                "sweep latency uniform 20ms..200ms, topology random 2, ring, seeds 1",
                vec![vec!["uniform 20ms..200ms"], vec!["random 2", "ring"]],
            ),
        ] {
            let sweep = read(line).expect(line);
            let axes = sweep.axes.iter();
            let found: Vec<Vec<&str>> = axes
                .map(|axis| axis.values.iter().map(|value| &*value.text).collect())
                .collect();
            assert_eq!((sweep.to_string().as_str(), found), (written, texts));
            assert_eq!(read(written), Ok(sweep));
        }
    }

    #[test]
    fn a_range_between_two_values_is_finer() {
        for (one, other, range) in [
            ("40%", "50%", Some("40%..50% by 1%")),
            ("2s", "500ms", Some("500ms..2s by 150ms")),
            ("7", "8", None),
            ("5", "8", Some("5..8 by 1")),
            ("ring", "star", None),
        ] {
            let found = between(one, other);
            assert_eq!(found.as_deref(), range);
            if let Some(range) = found {
                let line = format!("sweep loss {range}, seeds 1")
                    .replace("loss 5..8", "ttl 5..8")
                    .replace("loss 500ms", "latency 500ms");
                assert!(read(&line).is_ok(), "{line}");
            }
        }
    }
}
