//! Tables as CSV or as JSON, an object a line.

use crate::analysis::measures::{Measure, Unit};
use crate::base::csv;
use crate::base::text::escaped;
use crate::base::time::SimTime;

/// A cell of a table.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Cell {
    /// A number, already written.
    Number(String),
    /// A text.
    Text(String),
    /// Names with their values: an object in JSON.
    Pairs(Vec<(String, String)>),
    /// Nothing.
    Empty,
}

/// The format of a table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Format {
    /// Comma-separated values, with a heading.
    Csv,
    /// A JSON object a line, without a heading.
    Json,
}

impl Format {
    /// Returns the format that an option `--json` asks for.
    pub(super) fn of(is_json: bool) -> Self {
        if is_json { Self::Json } else { Self::Csv }
    }

    /// Writes the heading.
    pub(super) fn heading(self, columns: &[impl AsRef<str>]) -> String {
        match self {
            Self::Csv => csv::row(columns),
            Self::Json => String::new(),
        }
    }

    /// Writes a row.
    pub(super) fn row(self, columns: &[impl AsRef<str>], cells: &[Cell]) -> String {
        let (begin, end) = self.ends();
        format!("{begin}{}{end}", self.cells(columns, cells))
    }

    /// Returns the beginning and the end of each row.
    pub(super) fn ends(self) -> (&'static str, &'static str) {
        match self {
            Self::Csv => ("", "\n"),
            Self::Json => ("{", "}\n"),
        }
    }

    /// Writes some cells of a row.
    pub(super) fn cells(self, columns: &[impl AsRef<str>], cells: &[Cell]) -> String {
        match self {
            Self::Csv => csv::cells(&cells.iter().map(Cell::text).collect::<Vec<_>>()),
            Self::Json => {
                let pairs = columns.iter().zip(cells);
                let pairs =
                    pairs.map(|(name, cell)| format!("\"{}\":{}", name.as_ref(), cell.json()));
                pairs.collect::<Vec<_>>().join(",")
            }
        }
    }
}

impl Cell {
    /// Returns a cell with a whole number.
    pub(super) fn whole(number: u64) -> Self {
        Self::Number(number.to_string())
    }

    /// Returns a cell with a time in seconds.
    pub(super) fn seconds(at: SimTime) -> Self {
        Self::Number(parts(at.as_micros()))
    }

    /// Returns a cell with the value of a measure.
    pub(super) fn measured(measure: &Measure, value: Option<u64>) -> Self {
        match value {
            None => Self::Empty,
            Some(value) if measure.unit == Unit::Count => Self::whole(value),
            Some(value) => Self::Number(parts(value)),
        }
    }

    /// Returns a cell with a share from 0 to 1.
    pub(super) fn share(ppm: u32) -> Self {
        Self::Number(parts(ppm.into()))
    }

    fn text(&self) -> String {
        match self {
            Self::Number(text) | Self::Text(text) => text.clone(),
            Self::Pairs(pairs) => {
                let pairs = pairs.iter().map(|(name, value)| format!("{name} {value}"));
                pairs.collect::<Vec<_>>().join("; ")
            }
            Self::Empty => String::new(),
        }
    }

    pub(super) fn json(&self) -> String {
        match self {
            Self::Number(number) => number.clone(),
            Self::Text(text) => json(text),
            Self::Pairs(pairs) => {
                let pairs = pairs.iter();
                let pairs = pairs.map(|(name, value)| format!("{}:{}", json(name), json(value)));
                format!("{{{}}}", pairs.collect::<Vec<_>>().join(","))
            }
            Self::Empty => "null".to_owned(),
        }
    }
}

/// Writes a value as JSON on one line. Invisible characters are written as escapes.
pub(super) fn json(value: &impl serde::Serialize) -> String {
    let json = serde_json::to_string(value);
    escaped(&json.expect("numbers and texts can always be written")).into_owned()
}

/// Writes a number of millionths as a decimal number without needless zeros.
pub(super) fn parts(millionths: u64) -> String {
    let text = format!("{}.{:06}", millionths / 1_000_000, millionths % 1_000_000);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_stay_texts_in_both_formats() {
        let columns = ["title", "seed", "at_s", "none", "set"];
        let cells = [
            Cell::Text("War, \"and\" \u{1b}[31mPeace\u{202e}".to_owned()),
            Cell::Text(u64::MAX.to_string()),
            Cell::seconds(SimTime::from_micros(1_250_000)),
            Cell::Empty,
            Cell::Pairs(vec![("ttl".to_owned(), "8".to_owned())]),
        ];
        assert_eq!(
            Format::Csv.row(&columns, &cells),
            "\"War, \"\"and\"\"  [31mPeace\",18446744073709551615,1.25,,ttl 8\n"
        );
        assert_eq!(
            Format::Json.row(&columns, &cells),
            "{\"title\":\"War, \\\"and\\\" \\u001b[31mPeace\\u202e\",\"seed\":\"18446744073709551615\",\
             \"at_s\":1.25,\"none\":null,\"set\":{\"ttl\":\"8\"}}\n"
        );
    }
}
