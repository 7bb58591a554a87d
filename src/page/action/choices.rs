//! The things that a user chooses among: views, themes and dialogs.

use serde::{Deserialize, Serialize};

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
