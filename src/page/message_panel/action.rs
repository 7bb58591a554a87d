//! The actions of the panel of a message.

/// An action on the panel of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum MessagePanelAction {
    /// Opens the first of these messages, which a node has sent together.
    Open {
        /// Their numbers.
        numbers: Vec<u64>,
        /// The middle of the thing that was pressed, in CSS pixels of the window.
        at: (i32, i32),
        /// The width of that thing, if the panel may stand at its side; otherwise 0.
        width: u32,
    },
    /// Shows another of those messages, by its number.
    Copy(u64),
    /// Opens a message, without a place on the screen for its panel to stand beside.
    OpenNumber(u64),
    /// Closes the panel.
    Close,
    /// Takes the message to the Send tab.
    Edit,
    /// Follows the exchange of the open message, or else its book.
    Follow,
}
