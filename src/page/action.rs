//! The actions of the page as data: components send them, the model carries them out.
//!
//! Each feature has its actions in the file `action.rs` of its folder. Everything that changes the run is a [`Command`].

use crate::analysis::highlight::Pointed;
use crate::base::time::SimTime;
use crate::command::Command;
use crate::message::NodeId;
use crate::page::cards::action::CardsAction;
use crate::page::check::action::SafetyAction;
use crate::page::command_bar::action::BarAction;
use crate::page::experiments::action::{ContestAction, CrowdAction, PapersAction, SweepAction};
use crate::page::experiments::pages::Experiment;
use crate::page::faults::action::FaultAction;
use crate::page::first_minute::action::PathAction;
use crate::page::homework::action::HomeworkAction;
use crate::page::inspector::action::InspectorAction;
use crate::page::knowledge::action::KnowledgeAction;
use crate::page::lesson::action::LessonAction;
use crate::page::message_panel::action::MessagePanelAction;
use crate::page::messages::action::MessagesAction;
use crate::page::node_form::action::FormAction;
use crate::page::picture::action::PictureAction;
use crate::page::room::action::RoomAction;
use crate::page::rules::action::RulesAction;
use crate::page::share::action::ShareAction;
use crate::page::spread::action::SpreadAction;
use crate::page::subject::action::FollowAction;
use crate::page::time::action::TimeAction;
use crate::page::toolbar::action::RunAction;
use crate::page::what_if::action::WhatIfAction;
use crate::page::write::action::WriteAction;

pub(crate) use crate::page::place::Place;
pub(crate) use crate::page::time::action::Travel;
pub(crate) use choices::{Dialog, Display, TEXT_SIZES, Theme, View};

mod choices;

/// An action of the user: a command, or an action on one feature.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Action {
    /// Gives commands, as one action.
    Commands(Vec<Command>),
    /// Goes to a place.
    Go(Place),
    /// Opens the page of an experiment.
    Experiment(Experiment),
    /// Opens or closes a dialog.
    Dialog(Option<Dialog>),
    Bar(BarAction),
    Runs(RunAction),
    Messages(MessagesAction),
    /// Follows the copies of one message in *Messages* and *Spread*, or else what the room follows.
    FollowWave(Option<u64>),
    Cards(CardsAction),
    Picture(PictureAction),
    Form(FormAction),
    Message(MessagePanelAction),
    Path(PathAction),
    Room(RoomAction),
    Follow(FollowAction),
    Share(ShareAction),
    Faults(FaultAction),
    Rules(RulesAction),
    Knowledge(KnowledgeAction),
    Spread(SpreadAction),
    Select(SelectAction),
    Stage(StageAction),
    Inspector(InspectorAction),
    Time(TimeAction),
    WhatIf(WhatIfAction),
    Write(WriteAction),
    Lesson(LessonAction),
    Homework(HomeworkAction),
    Safety(SafetyAction),
    Papers(PapersAction),
    Contest(ContestAction),
    Sweep(SweepAction),
    Crowd(CrowdAction),
}

/// An action on the selection, the pointer or the focus.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum SelectAction {
    /// Selects a node, or none.
    Node(Option<NodeId>),
    /// Highlights what the pointer is on, or nothing.
    Point(Option<Pointed>),
    /// Moves the selection and the focus by this many nodes, if there is one.
    Walk(i32),
    /// Selects this node and moves the focus to it, in the picture.
    GoTo(NodeId),
    /// Opens or closes a node's context menu.
    Menu(Option<MenuAt>),
    /// Limits log, diagram and charts to this part of the run, or removes the limit.
    Range(Option<(SimTime, SimTime)>),
    /// Moves the focus to the element with this id.
    Focus(&'static str),
    /// Asks why the first node knows, or does not know, the second one's favourite.
    Ask(NodeId, NodeId),
    /// Closes that question.
    Unask,
}

/// An action on what the stage shows, and how.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum StageAction {
    /// Changes the view.
    View(View),
    /// Switches projector mode on or off.
    Present,
    /// Changes the display preferences.
    Display(Display),
    /// Shows (`true`) or hides the controls that the stage of *Present* leaves out.
    ShowMore(bool),
}

/// A node's context menu, and where it opens, in CSS pixels of the window.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct MenuAt {
    /// The node.
    pub node: NodeId,
    /// The distance from the left edge.
    pub x: f64,
    /// The distance from the top edge.
    pub y: f64,
}

impl From<Command> for Action {
    fn from(command: Command) -> Self {
        Self::Commands(vec![command])
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use super::Action;
    use crate::test_support::commands_in;

    /// Returns the action of a button that gives the commands of a line.
    pub(crate) fn pressed(line: &str) -> Action {
        Action::Commands(commands_in(line))
    }
}
