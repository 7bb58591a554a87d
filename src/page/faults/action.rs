//! The actions of the menu *Faults*.

/// An action on the faults of the whole room.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum FaultAction {
    /// Splits the room in two halves.
    Split,
    /// Ends all faults of the network and of the nodes.
    RepairEverything,
}
