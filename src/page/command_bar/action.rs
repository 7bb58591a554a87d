//! The actions of the command bar.

/// An action on the command bar.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum BarAction {
    /// Puts a line into the bar, to be run or changed.
    Fill(String),
    /// Reports the text now in the bar.
    Type(String),
    /// Runs the commands in a text that was pasted, typed into a form, or read from a file.
    Enter(String),
    /// Runs the line in the bar.
    Submit,
    /// Goes back (`true`) or forward in the bar's history.
    Recall(bool),
    /// Takes the next completion.
    Complete,
    /// Opens or closes the bar on small screens.
    OpenOrClose,
    /// Shows why a drawn line cannot be carried out.
    Refuse(String),
    /// Gives the commands in a message from the page around a frame.
    FromFrame(String),
    /// Follows `Submit`, once the line has been given.
    Submitted,
}
