//! The actions of the view *Messages*.

use crate::analysis::lanes;
use crate::analysis::lanes::{EventStep, LaneSeat, Zoom};
use crate::message::NodeId;
use crate::page::chart::tree::Across;

/// An action on the space-time diagram or on the tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MessagesAction {
    /// Moves a node's lane there, or back to its automatic place.
    Seat(NodeId, Option<LaneSeat>),
    /// Undoes one such move.
    TakeBack(LaneSeat),
    /// Orders the lanes.
    Order(lanes::LaneOrder),
    /// Zooms or scrolls.
    Zoom(Zoom),
    /// Goes to another event of the selected node, or of all nodes if none is selected.
    Step(EventStep),
    /// Selects the event with this number, or none.
    Event(Option<u64>),
    /// Makes the whole page follow the selected event in time, or not.
    Leads(bool),
    /// Switches between diagram and table.
    Table(bool),
    /// Sets how much time the diagram shows, by the index among the spans.
    Span(usize),
    /// Shows or hides the messages beside those of the followed book or exchange.
    OtherTalk(bool),
    /// Lets the diagram show the time of the followed book or exchange again.
    FitSubject,
    /// Sets the tree's horizontal axis.
    Across(Across),
}
