//! The actions of the first minute.

/// An action on the path through a visitor's first minute.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum PathAction {
    /// Gives the first running node this favourite, or an example if the title is empty.
    Tell(String),
    /// Begins a step, by its index.
    Step(usize),
    /// Makes another attempt at the current step.
    Again,
    /// Shows the headline and the path.
    Open,
    /// Follows `Open`, once the first room is back.
    Opened,
    /// Hides them, also on later visits.
    Close,
    /// Reports the title now in the field.
    Type(String),
}
