//! The actions of the menu *Follow*, and of the other ways to choose a subject.

use crate::analysis::exchange::Target;
use crate::analysis::news::News;
use crate::message::NodeId;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum FollowAction {
    /// Follows a book.
    News(News),
    /// Follows the favourite of a node, whichever that is by now.
    BookOf(NodeId),
    /// Accepts the dare to keep a node's next favourite from another.
    Dare {
        /// The node whose favourite it is.
        origin: NodeId,
        /// The node that must not hear it.
        outsider: NodeId,
    },
    /// Follows the book in a row of a table.
    Row {
        /// The node whose table it is.
        holder: NodeId,
        /// The node that the row is about.
        origin: NodeId,
    },
    /// Follows the latest change in a large room, and nothing in a small one.
    Latest,
    /// Shows all news at once.
    All,
    /// Stops following an exchange.
    LeaveExchange,
    /// Plays the exchange that is followed from its beginning.
    ReplayExchange,
    /// Follows an exchange, and plays it from its beginning.
    Watch(Target),
}
