//! The data that the inspector's panels show: the run, each panel's own data, and the message being written.

use std::rc::Rc;

use yew::prelude::*;

use crate::analysis::highlight::Highlights;
use crate::analysis::snapshot::{NodeView, Preview, Snapshot};
use crate::base::time::SimTime;
use crate::message::NodeId;
use crate::page::action::{Action, Tab};
use crate::page::model::state::HandwrittenMessage;
use crate::page::panels::PanelData;
use crate::runs::timeline::Strip;

/// A handwritten message in the Send tab, and what it would do.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct MessageDraft {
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

impl From<&HandwrittenMessage> for MessageDraft {
    fn from(draft: &HandwrittenMessage) -> Self {
        let outcome = draft.outcome.clone();
        Self {
            text: Rc::clone(&draft.text).into(),
            about: draft.about,
            notes: Rc::clone(&draft.notes),
            outcome: outcome.map(|outcome| outcome.map_err(AttrValue::from)),
            delivered: draft.delivered.clone(),
        }
    }
}

/// Properties of the inspector and its panels.
#[derive(PartialEq, Properties)]
pub(crate) struct InspectorProps {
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
    pub(crate) fn selected_node(&self) -> Option<&Rc<NodeView>> {
        self.snapshot.node(self.selected?)
    }
}
