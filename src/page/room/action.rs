//! The visitor's attempts in the room.

use crate::command::Command;
use crate::message::NodeId;

/// An action whose effect is to be seen at once.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum RoomAction {
    /// Gives these commands and lets time pass, so that their effect is seen.
    Try(Vec<Command>),
    /// Does the same with the commands of the scenario's task.
    TryTask,
    /// Gives a node a new favourite, and hurries to its next round.
    NewFavourite(NodeId),
    /// Gives a node a favourite that the user has typed, or without a title a random one.
    SetFavourite(NodeId, Option<String>),
    /// Hurries to a node's next round.
    Hurry(NodeId),
}
