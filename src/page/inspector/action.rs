//! The actions of the inspector.

use crate::message::NodeId;

/// An action on the inspector.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum InspectorAction {
    /// Opens a tab of the inspector.
    Tab(Tab),
    /// Opens or closes the inspector.
    Toggle,
    /// Acts on the log.
    Log(LogAction),
    /// Acts on the handwritten message.
    Draft(DraftAction),
    /// Opens the whole log of a node, with the messages that its card leaves out.
    OpenLog(NodeId),
}

/// An action on the log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum LogAction {
    /// Filters the log by this text.
    Filter(String),
    /// Shows the log of the selected node alone, or of all nodes.
    OfSelected(bool),
    /// Stops the log from scrolling on, or lets it follow again.
    Hold(bool),
    /// Shows more entries.
    More,
}

/// An action on the handwritten message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum DraftAction {
    /// Replaces the draft's text.
    Write(String),
    /// Chooses the receiver.
    To(Option<NodeId>),
    /// Fills in the message that tells of a node's favourite.
    About(NodeId),
    /// Delivers it.
    Deliver,
    /// Follows `Deliver`, once the command has been given.
    Delivered,
}

/// The tabs of the inspector.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Tab {
    /// The story of the scenario and the numbers of the run.
    #[default]
    Run,
    /// The selected node.
    Node,
    /// The log.
    Log,
    /// Messages in flight.
    Flights,
    /// The editor for a handwritten message.
    Send,
}

impl Tab {
    /// Returns its label.
    pub(crate) fn label(self) -> &'static str {
        match self {
            Self::Run => "Run",
            Self::Node => "Node",
            Self::Log => "Log",
            Self::Flights => "In flight",
            Self::Send => "Send",
        }
    }

    /// Returns its name in element ids.
    pub(crate) fn slug(self) -> &'static str {
        match self {
            Self::Run => "run",
            Self::Node => "node",
            Self::Log => "log",
            Self::Flights => "flights",
            Self::Send => "send",
        }
    }
}
