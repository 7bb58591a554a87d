//! The actions of the form for a new node.

/// An action on the form for a new node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum FormAction {
    /// Reports the name now in its field.
    Name(String),
    /// Reports the port now in its field.
    Port(String),
    /// Reports the title now in its field.
    Book(String),
    /// Chooses the node to join through by its name, or nobody by an empty one.
    Introducer(String),
    /// Adds the node.
    Submit,
    /// Follows `Submit`, once the command has been given.
    Submitted,
}
