//! The actions of the rules.

use crate::protocol::ProtocolConfig;
use crate::protocol::guide::Entry;

/// An action on the protocol and its rules.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum RulesAction {
    /// Starts a new run with the same people, in a room that suits this protocol with these options.
    Fit(Entry, Box<ProtocolConfig>),
    /// Opens a protocol's own scenario, with the options that the visitor has given it in their room.
    ShowMe(Entry),
    /// Stages the case that shows the use of the rule that was switched last.
    StageCase,
    /// Opens the rules of the protocol, or folds them to their heading.
    Show(bool),
}
