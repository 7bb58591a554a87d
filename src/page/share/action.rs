//! The actions of *Share*.

use crate::page::chart::Chart;

/// An action that takes something out of the page.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ShareAction {
    /// Copies this text to the clipboard.
    Copy(String),
    /// Downloads the run or a view of it.
    Download(FileKind),
}

/// A kind of file to download.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FileKind {
    /// A recording in JSON.
    Recording,
    /// The command language.
    Scenario,
    /// A chart's data as comma-separated values.
    Table(Chart),
    /// The tree as comma-separated values.
    TreeTable,
    /// The results of a sweep as comma-separated values, a row per run.
    Sweep,
    /// The log, a sentence per line.
    Story,
    /// A picture of a view.
    Picture(Sheet, Format),
}

/// A view that can be saved as a picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sheet {
    /// The space-time diagram.
    Lanes,
    /// The knowledge matrix.
    Matrix,
    /// A chart.
    Chart(Chart),
    /// The tree.
    Tree,
}

/// A picture format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Format {
    /// Vector graphics.
    Svg,
    /// Pixels.
    Png,
}

impl FileKind {
    /// Returns the suffix after the run's title in the file name, so that the files of one run sort together.
    pub(crate) fn part(self) -> &'static str {
        match self {
            Self::Recording | Self::Scenario => "",
            Self::Story => "-story",
            Self::Picture(Sheet::Lanes, _) => "-lanes",
            Self::Picture(Sheet::Matrix, _) => "-matrix",
            Self::Table(chart) | Self::Picture(Sheet::Chart(chart), _) => match chart {
                Chart::Share => "-curve",
                Chart::Messages => "-messages",
                Chart::Load => "-load",
                Chart::Detection => "-detection",
                Chart::Doubt => "-doubt",
                Chart::Accusers => "-accusers",
                Chart::Alarms => "-alarms",
                Chart::InDegree => "-in-degree",
                Chart::Costs => "-costs",
                Chart::Aftermath => "-failures",
            },
            Self::TreeTable | Self::Picture(Sheet::Tree, _) => "-tree",
            Self::Sweep => "-sweep",
        }
    }

    /// Returns the file name's extension and the media type.
    pub(crate) fn ending(self) -> (&'static str, &'static str) {
        match self {
            Self::Recording => ("json", "application/json"),
            Self::Scenario => ("txt", "text/plain"),
            Self::Table(_) | Self::TreeTable | Self::Sweep => ("csv", "text/csv"),
            Self::Story => ("txt", "text/plain"),
            Self::Picture(_, Format::Svg) => ("svg", "image/svg+xml"),
            Self::Picture(_, Format::Png) => ("png", "image/png"),
        }
    }
}
