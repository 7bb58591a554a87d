//! The actions of the view *Spread*.

/// An action on the view *Spread*.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum SpreadAction {
    /// Runs the same scenario with other seeds, or stops.
    OtherSeeds(bool),
}
