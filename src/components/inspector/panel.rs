//! The data that the inspector's panels show: the run, each panel's own data, and the message being written.

use std::rc::Rc;

use yew::prelude::*;

use crate::analysis::why::Answer;
use crate::base::time::SimTime;
use crate::display::highlight::Highlights;
use crate::display::snapshot::{
    FlightDetail, FlightRow, LogRow, NodeView, Preview, Snapshot, TrafficView,
};
use crate::history::runs::CheckpointUsage;
use crate::history::timeline::{RunRow, Strip};
use crate::message::NodeId;
use crate::page::action::{Action, Tab};

/// A handwritten message in the Send tab, and what it would do.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MessageDraft {
    /// Its text.
    pub text: AttrValue,
    /// The node in the room that is its origin.
    pub about: Option<NodeId>,
    /// Notes about parts that were missing or filled in.
    pub notes: Rc<Vec<String>>,
    /// The outcome if it were delivered, or the reason why it cannot be.
    pub outcome: Option<Result<Rc<Preview>, AttrValue>>,
    /// The time of delivery and its outcome; `None` if it was not delivered, or to another node.
    pub delivered: Option<(SimTime, Rc<Preview>)>,
}

/// The data of the inspector's panels and of the menu of runs, computed only while they are open. Its names are public API.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PanelData {
    /// The selected node in full.
    pub detail: Option<Rc<NodeView>>,
    /// The answer to why a node knows something, or does not, if that was asked.
    pub answer: Option<Rc<Answer>>,
    /// The log, latest first.
    pub log: Rc<Vec<Rc<LogRow>>>,
    /// The number of new entries that the paused log does not show yet.
    pub log_held_back: u64,
    /// There are older entries to show.
    pub log_has_more: bool,
    /// The number of old entries that were dropped because the log is bounded.
    pub log_dropped: u64,
    /// The messages in flight.
    pub flights: Rc<Vec<FlightRow>>,
    /// The number of all messages in flight, before the filter and the limit on rows.
    pub flights_total: usize,
    /// The traffic of the run, in messages and bytes.
    pub budget: Option<Rc<TrafficView>>,
    /// The memory that the checkpoints for going back use, and the bytes that the whole page uses.
    pub held: Option<(CheckpointUsage, u64)>,
    /// The selected message in flight.
    pub caught: Option<Rc<FlightDetail>>,
    /// The runs stored by the browser: key and title.
    pub kept: Rc<Vec<(String, String)>>,
    /// The number of stored runs that need a newer version of Watercooler.
    pub kept_newer: usize,
    /// The browser cannot store runs.
    pub is_storage_refused: bool,
    /// The runs of this session.
    pub runs: Rc<Vec<RunRow>>,
}

/// Properties of the inspector and its panels.
#[derive(PartialEq, Properties)]
pub struct InspectorProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The open tab.
    pub tab: Tab,
    /// The run at the current instant.
    pub snapshot: Rc<Snapshot>,
    /// The timeline of the run, from its beginning to the latest instant that has been simulated.
    pub strip: Rc<Strip>,
    /// The panels' data.
    pub panel: PanelData,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The message being written.
    pub draft: MessageDraft,
    /// The scenario's title.
    pub title: String,
    /// The scenario's story, by paragraphs.
    pub story: Vec<String>,
    /// A sentence for each protocol that the run has switched to since it began.
    pub switched: Vec<String>,
    /// The user has given no command yet: the run is as its story says.
    pub is_untouched: bool,
    /// The log is paused.
    pub is_held: bool,
    /// The filter of the lists.
    pub filter: String,
    /// The log shows the selected node alone.
    pub is_log_of_selected: bool,
    /// The part of the run that the log shows; `None` is all of it.
    pub range: Option<(SimTime, SimTime)>,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
}

impl InspectorProps {
    /// Returns the selected node.
    #[must_use]
    pub fn selected_node(&self) -> Option<&Rc<NodeView>> {
        self.snapshot.node(self.selected?)
    }
}
