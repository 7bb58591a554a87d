//! The things that a user chooses among: views, tabs, themes, dialogs and kinds of files.

use serde::{Deserialize, Serialize};

use crate::page::chart::Chart;
use crate::runs::link::Extent;

/// The views of the stage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
pub(crate) enum View {
    /// The cards and the picture, side by side.
    #[default]
    Both,
    /// The cards alone.
    Cards,
    /// The picture alone.
    Picture,
    /// The knowledge matrix.
    Matrix,
    /// The space-time diagram.
    Lanes,
    /// The spread of a rumor, as charts.
    Curves,
    /// The first way each node heard a rumor, as a tree.
    Tree,
    /// *What if*: the room beside the same room with one change.
    Compare,
}

impl View {
    /// Returns the member of [`KINDS`](Self::KINDS) that this view belongs to.
    #[must_use]
    pub(crate) fn kind(self) -> Self {
        match self {
            Self::Both | Self::Cards | Self::Picture => Self::Both,
            other => other,
        }
    }

    /// Returns the button label of its kind.
    pub(crate) fn kind_label(self) -> &'static str {
        match self.kind() {
            Self::Both => "Room",
            kind => kind.label(),
        }
    }

    /// Returns the question that its kind answers, as a tooltip.
    pub(crate) fn meaning(self) -> &'static str {
        match self.kind() {
            Self::Matrix => "Who knows what?",
            Self::Lanes => "Who told whom, and when?",
            Self::Curves => "How fast does it spread?",
            Self::Tree => "Who heard it from whom?",
            Self::Compare => "What if one thing were different?",
            Self::Both | Self::Cards | Self::Picture => "Who is here, and who is talking to whom?",
        }
    }

    /// Returns its button label.
    pub(crate) fn label(self) -> &'static str {
        match self {
            Self::Both => "Both",
            Self::Cards => "Cards",
            Self::Picture => "Picture",
            Self::Matrix => "Knowledge",
            Self::Lanes => "Messages",
            Self::Curves => "Spread",
            Self::Tree => "Tree",
            Self::Compare => "What if",
        }
    }
}

/// A direction in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Travel {
    /// Forward.
    On,
    /// Backward.
    Back,
}

/// The tabs of the inspector.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Tab {
    /// The story of the scenario and the numbers of the run.
    #[default]
    Run,
    /// The selected node.
    Node,
    /// The log.
    Log,
    /// Messages in flight.
    Flights,
    /// The editor for a handwritten message.
    Send,
}

impl Tab {
    /// Returns its label.
    pub(crate) fn label(self) -> &'static str {
        match self {
            Self::Run => "Run",
            Self::Node => "Node",
            Self::Log => "Log",
            Self::Flights => "In flight",
            Self::Send => "Send",
        }
    }

    /// Returns its name in element ids.
    pub(crate) fn slug(self) -> &'static str {
        match self {
            Self::Run => "run",
            Self::Node => "node",
            Self::Log => "log",
            Self::Flights => "flights",
            Self::Send => "send",
        }
    }
}

/// A colour theme.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Theme {
    /// Follows the system's setting.
    #[default]
    System,
    /// Dark text on a light ground.
    Light,
    /// Light text on a dark ground.
    Dark,
}

impl Theme {
    /// All themes, in menu order.
    pub(crate) const ALL: [Self; 3] = [Self::System, Self::Light, Self::Dark];

    /// Returns its name in CSS and in storage.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::System => "system",
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }
}

/// Display preferences, kept by the browser.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[serde(default)]
pub(crate) struct Display {
    /// The colour theme.
    pub theme: Theme,
    /// The text size in percent: 100, 125, 150 or 175.
    pub text: u32,
    /// Turns animation off, as the system's setting for reduced motion does.
    pub still: bool,
    /// Enables single-key shortcuts.
    pub shortcuts: bool,
}

impl Default for Display {
    fn default() -> Self {
        Self {
            theme: Theme::System,
            text: 100,
            still: false,
            shortcuts: true,
        }
    }
}

/// The available text sizes in percent.
pub(crate) const TEXT_SIZES: [u32; 4] = [100, 125, 150, 175];

/// A dialog above a screen. The screens themselves are routes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Dialog {
    /// Display preferences.
    Display,
    /// The run as a link or a file, and how much of it.
    Share(Extent),
    /// The link to the whole run as a QR code that fills the window, for a class to scan.
    Code,
    /// The choice of protocol.
    Protocol,
    /// All kinds of faults.
    Faults,
    /// The first steps and the keys, or the help for one command.
    Help(Option<&'static str>),
    /// The list of all commands.
    Commands,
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
    Picture(Figure, Format),
}

/// A view that can be saved as a picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Figure {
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
            Self::Picture(Figure::Lanes, _) => "-lanes",
            Self::Picture(Figure::Matrix, _) => "-matrix",
            Self::Table(chart) | Self::Picture(Figure::Chart(chart), _) => match chart {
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
            Self::TreeTable | Self::Picture(Figure::Tree, _) => "-tree",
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::runs::storage::backend::Storage;
    use crate::runs::storage::backend::tests::Memory;

    #[test]
    fn the_preferences_that_c190ec9_stored_are_read() {
        let read = |json: &str| serde_json::from_str::<Display>(json).expect(json);
        let stored = Memory::released().get("watercooler.display");
        let display = read(&stored.expect("it is stored"));
        assert_eq!((display.theme, display.text), (Theme::Dark, 125));
        assert_eq!((display.still, display.shortcuts), (true, false));
        assert_eq!(read(r#"{"theme":"light"}"#).theme, Theme::Light);
        assert_eq!(read(r#"{"theme":"system"}"#).theme, Theme::System);
    }
}
