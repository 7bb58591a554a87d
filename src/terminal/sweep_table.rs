//! The results of a sweep as a table that other programs can plot.

use super::figures::settings;
use super::output::VERSION;
use super::rows::{Cell, Format, parts};
use crate::analysis::measures::{self, MeasureId};
use crate::base::ratio::Ratio;
use crate::base::rng::{Fingerprint, Seed};
use crate::base::time::Span;
use crate::command::Axis;
use crate::experiments::sweep::{Grid, RunResult};

/// The column with a fingerprint of the commands of a run. Files of the first release lack it.
const SCENARIO: &str = "scenario";

/// The column with the release that computed a run.
const VERSION_COLUMN: &str = "version";

/// The number of measures before the column [`VERSION_COLUMN`]. Files up to 1.1.0 have no others, so the rest follows [`SCENARIO`].
const FIRST_MEASURES: usize = MeasureId::LastChange as usize;

/// A row of a file of results.
pub(super) struct StoredRow<'a> {
    /// See [`SweepTable::beginning`].
    pub beginning: &'a str,
    pub is_of_this_release: bool,
    /// A fingerprint of its measures.
    pub measures: Fingerprint,
    /// See [`SweepTable::is_end`].
    pub end: Fingerprint,
}

/// The columns and the format of the results.
#[derive(Clone)]
pub(super) struct SweepTable {
    format: Format,
    columns: Vec<String>,
    /// The kinds of values of the varied settings.
    kinds: Vec<Kind>,
    /// The settings that do not vary.
    fixed: Vec<(String, String)>,
    /// The protocol of each point, with the options that vary.
    protocols: Vec<String>,
    /// The cell [`SCENARIO`] of each point; empty if there is no such column.
    scenarios: Vec<Fingerprint>,
    /// The number of measures at the end of a row.
    later_measures: usize,
}

/// The kind of the values in a column.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Kind {
    /// Whole numbers.
    Whole,
    /// Shares, written from 0 to 1.
    Share,
    /// Times, written in seconds.
    Seconds,
    /// Anything else.
    Text,
}

impl Kind {
    /// Returns the kind that fits all values of an axis.
    fn of(axis: &Axis) -> Self {
        let all = [Self::Whole, Self::Share, Self::Seconds];
        let fits = |kind: &Self| {
            let mut values = axis.values.iter();
            values.all(|value| kind.number(&value.text).is_some())
        };
        all.into_iter().find(fits).unwrap_or(Self::Text)
    }

    fn number(self, text: &str) -> Option<String> {
        match self {
            Self::Whole => Some(text.parse::<u64>().ok()?.to_string()),
            Self::Share => Some(parts(Ratio::parse(text).ok()?.ppm().into())),
            Self::Seconds => Some(parts(Span::parse(text).ok()?.as_micros())),
            Self::Text => None,
        }
    }
}

impl SweepTable {
    /// Returns the table of a sweep.
    ///
    /// # Errors
    /// One sentence if the file cannot be set up.
    pub(super) fn of(grid: &Grid, format: Format) -> Result<Self, String> {
        let axes = &grid.sweep().axes;
        let kinds: Vec<Kind> = axes.iter().map(Kind::of).collect();
        let varied = axes.iter().zip(&kinds).map(|(axis, kind)| match kind {
            Kind::Seconds => format!("{}_s", axis.name),
            _ => axis.name.to_owned(),
        });
        let names = Vec::from_iter(measures::in_output().map(|measure| measure.name));
        let (first, later) = names.split_at(FIRST_MEASURES);
        let others = [
            &["seed"],
            first,
            &[VERSION_COLUMN, "settings", SCENARIO],
            later,
        ]
        .concat();
        let mut room = grid
            .script(0)?
            .begin(None, &[])
            .map_err(|e| e.to_string())?;
        room.set_up().map_err(|e| e.to_string())?;
        let is_fixed = |(name, _): &(String, String)| axes.iter().all(|axis| axis.name != name);
        let fixed = settings(&room.simulation).into_iter().filter(is_fixed);
        let protocol = |point| {
            let first = *room.simulation.choice();
            let varied = grid
                .variations(point)
                .try_fold(first, |choice, change| change.of_protocol(choice));
            // A script has taken its place, and has no options.
            varied.unwrap_or(first).to_string()
        };
        // Comments, the seed and commands that the sweep replaces are not in these lines.
        let scenario = |point| Ok(fingerprint(&grid.script(point)?.meaning()));
        let scenarios: Result<_, String> = (0..grid.sweep().points()).map(scenario).collect();
        Ok(Self {
            format,
            columns: varied
                .chain(others.into_iter().map(str::to_owned))
                .collect(),
            kinds,
            fixed: fixed.collect(),
            protocols: (0..grid.sweep().points()).map(protocol).collect(),
            scenarios: scenarios?,
            later_measures: later.len(),
        })
    }

    /// Returns the table as earlier releases wrote it, if that is how this first line of a file looks.
    pub(super) fn earlier(&self, first: &str) -> Option<Self> {
        let mut earlier = self.clone();
        earlier
            .columns
            .truncate(self.columns.len() - self.later_measures);
        earlier.later_measures = 0;
        if earlier.begins_with(first) {
            return Some(earlier);
        }

        earlier.columns.pop();
        earlier.scenarios.clear();
        earlier.begins_with(first).then_some(earlier)
    }

    /// Returns whether the first line of a file has the columns of this earlier table.
    fn begins_with(&self, first: &str) -> bool {
        match self.format {
            Format::Csv => first == self.heading(),
            Format::Json if self.names_scenario() => first.ends_with("\"}\n"),
            Format::Json => first.ends_with("}}\n"),
        }
    }

    /// Returns whether it has the column [`SCENARIO`].
    fn names_scenario(&self) -> bool {
        !self.scenarios.is_empty()
    }

    /// Returns the heading; nothing for JSON.
    pub(super) fn heading(&self) -> String {
        self.format.heading(&self.columns)
    }

    /// Returns the row of a result.
    pub(super) fn row(&self, grid: &Grid, row: &RunResult) -> String {
        let mut cells = self.parameters(grid, row.run);
        let mut measured = row
            .values
            .all()
            .map(|(measure, value)| Cell::measured(measure, value));
        cells.extend(measured.by_ref().take(FIRST_MEASURES));
        let (point, _) = grid.run(row.run);
        cells.extend(self.about(point, &self.protocols[point as usize]));
        cells.extend(measured.take(self.later_measures));
        self.format.row(&self.columns, &cells)
    }

    /// Returns the cells with the varied settings and the seed of a run.
    fn parameters(&self, grid: &Grid, run: u64) -> Vec<Cell> {
        let (point, seed) = grid.run(run);
        let values = grid.values(point).zip(&self.kinds);
        let varied = values.map(|(text, kind)| match kind.number(text) {
            Some(number) => Cell::Number(number),
            None => Cell::Text(text.to_owned()),
        });
        varied.chain([Cell::Text(seed.0.to_string())]).collect()
    }

    /// Returns the cells that tell where the runs of a point come from.
    fn about(&self, point: u64, protocol: &str) -> Vec<Cell> {
        let mut fixed = self.fixed.clone();
        if let Some((_, value)) = fixed.iter_mut().find(|(name, _)| name == "protocol") {
            protocol.clone_into(value);
        }

        let mut cells = vec![Cell::Text(VERSION.to_owned()), Cell::Pairs(fixed)];
        let scenario = self.scenarios.get(point as usize);
        cells.extend(scenario.map(|scenario| Cell::Text(scenario.to_string())));
        cells
    }

    /// Returns the beginning of a run's row, up to its measures.
    pub(super) fn beginning(&self, grid: &Grid, run: u64) -> String {
        let (begin, _) = self.format.ends();
        let parameters = self.parameters(grid, run);
        format!("{begin}{},", self.format.cells(&self.columns, &parameters))
    }

    /// Returns whether this is the fingerprint of a run's settings and scenario in its row, which cover the version of the protocol.
    /// Up to 1.0.0, every row names the protocol of the first point.
    pub(super) fn is_end(&self, grid: &Grid, run: u64, stored: Fingerprint) -> bool {
        let (point, _) = grid.run(run);
        let columns = &self.columns[..self.columns.len() - self.later_measures];

        [point as usize, 0].into_iter().any(|named| {
            let about = &self.about(point, &self.protocols[named])[1..];
            let last = &columns[columns.len() - about.len()..];
            stored == fingerprint(&self.format.cells(last, about))
        })
    }

    /// Takes a line apart; `None` if it has too few cells for a row.
    pub(super) fn split<'a>(&self, line: &'a str) -> Option<StoredRow<'a>> {
        let mut is_quoted = false;
        let mut cells = line.char_indices().filter_map(|(at, c)| {
            is_quoted ^= c == '"';
            (c == ',' && !is_quoted).then_some(at + 1)
        });
        let measures = cells.nth(self.kinds.len())?;
        let version = cells.nth(FIRST_MEASURES - 1)?;
        let end = cells.next()?;
        let (_, row_end) = self.format.ends();
        let about = line[end..]
            .strip_suffix(row_end)?
            .rsplitn(self.later_measures + 1, ',')
            .last()?;
        let later_measures = &line[end + about.len()..];

        let our_version = self
            .format
            .cells(&[VERSION_COLUMN], &[Cell::Text(VERSION.to_owned())]);
        Some(StoredRow {
            beginning: &line[..measures],
            is_of_this_release: line[version..end - 1] == our_version,
            measures: fingerprint(&[&line[measures..version], later_measures].concat()),
            end: fingerprint(about),
        })
    }
}

/// Returns the fingerprint of a text.
fn fingerprint(text: &str) -> Fingerprint {
    let mut fingerprint = Fingerprint::new(Seed(0));
    fingerprint.add_text(text);
    fingerprint
}
