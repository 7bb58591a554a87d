//! The data that the inspector's panels show: the run, each panel's own data, and the message being written.

use std::rc::Rc;

use yew::prelude::*;

use crate::analysis::highlight::Highlights;
use crate::analysis::snapshot::{NodeView, Snapshot};
use crate::analysis::why::Answer;
use crate::base::time::SimTime;
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::inspector::InspectorView;
use crate::runs::timeline::Strip;

/// Properties of the inspector and its panels.
#[derive(PartialEq, Properties)]
pub(crate) struct InspectorProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    pub view: InspectorView,
    /// The run at the current instant.
    pub snapshot: Rc<Snapshot>,
    /// The timeline of the run, from its beginning to the latest instant that has been simulated.
    pub strip: Rc<Strip>,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The answer to why a node knows something, or does not, if that was asked.
    pub answer: Option<Rc<Answer>>,
    /// The scenario's title.
    pub title: String,
    /// The scenario's story, by paragraphs.
    pub story: Vec<String>,
    /// A sentence for each protocol that the run has switched to since it began.
    pub switched: Vec<String>,
    /// The user has given no command yet: the run is as its story says.
    pub is_untouched: bool,
    /// The part of the run that the log shows; `None` is all of it.
    pub range: Option<(SimTime, SimTime)>,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
}

impl InspectorProps {
    /// Returns the selected node.
    pub(crate) fn selected_node(&self) -> Option<&Rc<NodeView>> {
        self.snapshot.node(self.selected?)
    }
}
