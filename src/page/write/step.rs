//! The steps by which *Write* works on the room. The root grants the requests of one before the next begins.

use crate::analysis::highlight::Pointed;
use crate::base::time::SimTime;
use crate::message::NodeId;
use crate::page::write::writing::Writing;
use crate::protocol::script::Diagnostic;
use crate::runs::loader::LoadedRun;

pub(crate) enum WriteStep {
    /// Goes to Write, with this draft in the editor.
    ShowDraft(Box<Writing>),
    /// Opens the room that the draft's step or protocol has.
    OpenRoomOfStep,
    /// Opens a run under a title, and points something out at its moment.
    OpenRun(Box<Result<LoadedRun, String>>, String, Arrival),
    /// Opens the case that the search has found.
    OpenCase,
    /// Goes to the moment of this sentence of the case.
    ShowSentence(usize),
    /// Shows the room instead of the case's diagram.
    ShowRoom,
    /// Lets the room run the code in the editor.
    RunCode,
    /// Marks the lines that ran for a thing, or else in the latest step.
    Trace(Option<Pointed>),
    /// Opens the editor with what was put aside, or else with the last draft.
    OpenEditor,
    /// Reports on the command with this line, which was to give the room the code.
    FollowScript(String),
    /// Waits for the room to reach its moment.
    Await(Arrival),
    /// Notes that the room has been opened as the case, whose diagram shows this time.
    NoteCase((SimTime, SimTime)),
    /// Marks a mistake of the room's script in the editor.
    MarkMistake(Diagnostic),
}

/// What to point out in the room once it has reached the moment that was asked for.
pub(crate) enum Arrival {
    /// The lines that ran for the latest event, and its node.
    Event,
    /// The lines that ran last at the selected node, and why it lacks the favourite of this origin, if there is one.
    Node(Option<NodeId>),
    /// This sentence of the exercise's judge, and the lines that ran last at the node that it has named.
    Ruling(String),
}
