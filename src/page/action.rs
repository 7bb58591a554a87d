//! The actions of the page as data: components send them, the model carries them out.
//!
//! Everything that changes the run is a [`Command`]; the rest is about time and the display.

use crate::analysis::exchange::Target;
use crate::analysis::highlight::Pointed;
use crate::analysis::lanes::{self, EventStep, LaneSeat, Zoom};
use crate::base::time::SimTime;
use crate::check::safety::{Fault, Question};
use crate::command::Command;
use crate::draw::geometry::Density;
use crate::draw::layout::Layout;
use crate::experiments::crowd::CrowdConditions;
use crate::experiments::sweep::Gauge;
use crate::message::NodeId;
use crate::page::chart::tree::Across;
use crate::page::experiments::pages::Experiment;
use crate::page::knowledge::matrix::{RowOrder, Topic};
pub(crate) use crate::page::place::Place;
use crate::protocol::ProtocolConfig;
use crate::protocol::guide::Entry;
use crate::runs::history::RunId;
pub(crate) use choices::{
    Dialog, Display, Figure, FileKind, Format, TEXT_SIZES, Tab, Theme, Travel, View,
};

mod choices;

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

/// An action on the space-time diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LanesAction {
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

/// An action on the command bar.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum BarAction {
    /// Puts a line into the bar, to be run or changed.
    Fill(String),
    /// Reports the text now in the bar.
    Type(String),
    /// Runs the commands in a text that was pasted, typed into a form, or read from a file.
    Enter(String),
    /// Runs the line in the bar.
    Submit,
    /// Goes back (`true`) or forward in the bar's history.
    Recall(bool),
    /// Takes the next completion.
    Complete,
    /// Opens or closes the bar on small screens.
    OpenOrClose,
    /// Shows why a drawn line cannot be carried out.
    Refuse(String),
    /// Gives the commands in a message from the page around a frame.
    FromFrame(String),
}

/// An action on the run's time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum TimeAction {
    /// Plays or pauses.
    Toggle,
    /// Plays.
    Play,
    /// Pauses.
    Pause,
    /// Steps one event forward.
    StepEvent,
    /// Steps back by one event or command.
    StepBack,
    /// Steps one round forward.
    StepRound,
    /// Goes back to the beginning of a round.
    RoundBack,
    /// Goes to an instant.
    Seek(SimTime),
    /// Goes to the live edge; from there, to the last planned command.
    SeekLive,
    /// Goes to the next or the previous mark on the strip.
    Mark(Travel),
    /// Undoes the last command.
    Undo,
    /// Redoes it.
    Redo,
    /// Sets a bookmark at this instant, or removes it.
    Bookmark,
    /// Sets the speed, by its index.
    Speed(usize),
}

/// An action on the list of runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum RunAction {
    /// Opens another run.
    Switch(RunId),
    /// Renames the open run.
    Rename(String),
    /// Deletes a run.
    Delete(RunId),
    /// Opens the run that the browser stores under this key.
    BringBack(String),
    /// Compares the open run with another.
    Compare(RunId),
    /// Opens the run that the browser has stored.
    OpenKept,
    /// Cancels the opening of a run.
    StopOpening,
    /// Lets long work continue without a limit.
    GoOn,
    /// Opens the file picker.
    AskForFile,
    /// Opens a built-in scenario, by its index. During a lesson it closes the lesson and starts the scenario.
    Scenario(usize),
    /// Starts the scenario again with this seed, as typed.
    Seed(String),
    /// Starts the scenario again with a new random seed.
    FreshSeed,
    /// Begins the room again without what the visitor has done.
    StartAfresh,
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
}

/// An action on the lessons.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum LessonAction {
    /// Opens a lesson of the same series, by its index; without an open lesson, one for newcomers.
    Open(usize),
    /// Opens a real failure, by its index.
    Failure(usize),
    /// Makes a guess, by its index, and starts.
    Guess(usize),
    /// Goes on: starts, plays to the next caption, skips ahead, or opens the next lesson.
    Next,
    /// Takes the last step back.
    Back,
    /// Tries something after the answer, by its index.
    Try(usize),
    /// Closes the lesson and shows its room with all controls.
    Leave,
    /// Opens a built-in puzzle, by its index.
    Puzzle(usize),
    /// Makes a move in a puzzle, by its index among those that can be made now.
    Move(usize),
    /// Plays a puzzle to its end, without another move.
    Finish,
    /// Begins a puzzle again.
    Again,
    /// Shows the last play of a puzzle again.
    Replay,
    /// Shows the next hint of a puzzle, and after the last one a solution.
    Hint,
    /// Opens the same puzzle in its next room.
    AnotherRoom,
    /// Goes to where playback leads. It does nothing once playback is there.
    SkipAhead,
}

/// An action on homework.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum HomeworkAction {
    /// Reports the name now in the field.
    Name(String),
    /// Opens a puzzle in the student's room, by its index in the homework.
    Play(usize),
    /// Leaves a puzzle or the marks for the list.
    List,
    /// Saves the file to hand in, with the wins that are stored now.
    HandIn,
    /// Opens the teacher's view.
    Mark,
    /// Saves a file, such as the marks.
    Download {
        /// The file's name.
        name: String,
        /// Its media type.
        media_type: &'static str,
        /// Its content.
        text: String,
    },
}

/// An action on the protocol that the user writes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum WriteAction {
    /// Reports the text now in the editor.
    Edit(String),
    /// Goes to a step of the exercise, by its index.
    Step(usize),
    /// Puts an example into the editor, by its index.
    Example(usize),
    /// Lets every node on the page run the protocol.
    Run,
    /// Tries the protocol in all rooms of the step.
    Try,
    /// Opens the room of that kind that failed.
    Show(usize),
    /// Marks the lines that ran for the thing under the pointer.
    Trace,
    /// Acts on the drafts.
    Drafts(DraftsAction),
    /// Acts on the search for a bug that is in sight.
    Bugs(BugAction),
}

/// An action on the search for a bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BugAction {
    /// Starts a search.
    Search,
    /// Ends the search.
    Cancel,
    /// Adds or removes a kind of fault, by its name.
    Fault(&'static str),
    /// Chooses the protocol, by its index in the list.
    Protocol(usize),
    /// Runs the case again, with the code that is now in the editor.
    Again,
    /// Goes to the event of a sentence, by its index.
    Sentence(usize),
    /// Opens the case in the room.
    Open,
    /// Goes back to the task.
    Close,
    /// Chooses every kind of fault, and starts a search.
    SearchWithAllFaults,
}

/// An action on the drafts of the user's protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DraftsAction {
    /// Opens a draft, by its index in the list.
    Choose(usize),
    /// Deletes the open draft.
    Delete,
    /// Brings back the deleted draft.
    Undelete,
    /// Saves the open draft as a file.
    Download,
    /// Copies a link to the exercise.
    CopyLink,
    /// Shows the script that the room runs.
    OfRoom,
    /// Opens the script of the optional step (`true`), or goes back from it.
    Puzzle(bool),
    /// Opens the exercise, a challenge or free writing, by its index in their menu.
    Assignment(usize),
    /// Opens the script of a built-in protocol in its room, by its index among all protocols.
    OfProtocol(usize),
}

/// An action on the published results.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PapersAction {
    /// Starts this table, by its index.
    Choose(usize),
    /// Continues (`true`) or stops.
    Run(bool),
    /// Opens one run of this row.
    Open(usize),
}

/// An action on the comparison of all protocols.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ContestAction {
    /// Continues (`true`) or stops.
    Run(bool),
    /// Compares the open run with the run under this protocol, by its index.
    Open(usize),
    /// Starts again, in the room without its lasting faults.
    WithoutFaults,
}

/// An action on a sweep.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SweepAction {
    /// Starts a sweep, written as after the word `sweep`.
    Begin(String),
    /// Narrows the search for the threshold.
    Find,
    /// Continues (`true`) or stops.
    Run(bool),
    /// Shows this result.
    Show(Gauge),
    /// Opens one run of a point, by its number.
    Open(u64),
    /// Starts again, in the room without its lasting faults.
    WithoutFaults,
}

/// An action on the check of settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SafetyAction {
    /// Checks a configuration.
    Begin(Question),
    /// Continues (`true`) or stops.
    Run(bool),
    /// Opens a run of that kind with a value, by its index.
    Open(usize, Fault),
    /// Checks a configuration, with the time in which a crash has to be noticed.
    Ask(Question, Option<crate::base::time::Span>),
}

/// An action in the window of the crowds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CrowdAction {
    /// Simulates the three rooms.
    Begin(CrowdConditions),
    /// Opens one of them, by its index.
    Open(usize),
}

/// An action on the form for a new node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum FormAction {
    /// Reports the name now in its field.
    Name(String),
    /// Reports the port now in its field.
    Port(String),
    /// Reports the title now in its field.
    Book(String),
    /// Chooses the node to join through by its name, or nobody by an empty one.
    Introducer(String),
    /// Adds the node.
    Submit,
}

/// An action on the panel of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum MessageAction {
    /// Opens the first of these messages, which a node has sent together.
    Open {
        /// Their numbers.
        numbers: Vec<u64>,
        /// The middle of the thing that was pressed, in CSS pixels of the window.
        at: (i32, i32),
        /// The width of that thing, if the panel may stand at its side; otherwise 0.
        width: u32,
    },
    /// Shows another of those messages, by its number.
    Copy(u64),
    /// Opens a message, without a place on the screen for its panel to stand beside.
    OpenNumber(u64),
    /// Closes the panel.
    Close,
    /// Takes the message to the Send tab.
    Edit,
}

/// An action on the path through a visitor's first minute.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum PathAction {
    /// Gives the first running node this favourite, or an example if the title is empty.
    Tell(String),
    /// Begins a step, by its index.
    Step(usize),
    /// Makes another attempt at the current step.
    Again,
    /// Shows the headline and the path.
    Open,
    /// Hides them, also on later visits.
    Close,
    /// Reports the title now in the field.
    Type(String),
}

/// An action on the story of the room.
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
    /// Opens the whole log of a node, with the messages that its card leaves out.
    OpenLog(NodeId),
    /// Shows whole tables on all cards (`true`), or lets low cards shorten them.
    UnfoldTables(bool),
    /// Acts on the form for a new node.
    Form(FormAction),
    /// Acts on the panel of a message.
    Message(MessageAction),
    /// Acts on the path through the first minute.
    Path(PathAction),
    /// Shows (`true`) or hides the controls that the stage of *Present* leaves out.
    ShowMore(bool),
    /// Hurries to a node's next round.
    Hurry(NodeId),
    /// Accepts the dare to keep a node's next favourite from another.
    Dare {
        /// The node whose favourite it is.
        origin: NodeId,
        /// The node that must not hear it.
        outsider: NodeId,
    },
    /// Follows the book in a row of a table.
    Follow {
        /// The node whose table it is.
        holder: NodeId,
        /// The node that the row is about.
        origin: NodeId,
    },
    /// Follows the exchange of the open message, or else its book.
    FollowMessage,
    /// Follows the latest change in a large room, and nothing in a small one.
    FollowLatest,
    /// Shows all news at once.
    FollowAll,
    /// Stops following an exchange.
    LeaveExchange,
    /// Plays the exchange that is followed from its beginning.
    ReplayExchange,
    /// Opens the rules of the protocol, or folds them to their heading.
    ShowRules(bool),
    /// Makes playback wait while the user chooses an action in the picture (`true`), or lets it go on.
    Wait(bool),
    /// Reports the number of full cards that fit in a large room.
    FitCards(usize),
    /// Reports the indexes of the nodes whose full cards are on the screen, in a room without tiles.
    CardsInSight(std::ops::Range<usize>),
    /// Reports the new title in the field on a node's card, or that the field has none.
    TypeFavourite(NodeId, Option<String>),
    /// Follows an exchange, and plays it from its beginning.
    Watch(Target),
    /// Reports that the user has clicked something in the picture.
    PictureClicked,
    /// Traces a rumor through diagram, charts and tree, or none.
    FollowRumor(Option<u64>),
}

/// An action that takes something out of the page.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ShareAction {
    /// Copies this text to the clipboard.
    Copy(String),
    /// Downloads the run or a view of it.
    Download(FileKind),
}

/// An action on the faults of the whole room.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum FaultAction {
    /// Splits the room in two halves.
    Split,
    /// Ends all faults of the network and of the nodes.
    RepairEverything,
}

/// An action on the protocol and its rules.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum RulesAction {
    /// Starts a new run with the same people, in a room that suits this protocol with these options.
    Fit(Entry, Box<ProtocolConfig>),
    /// Opens a protocol's own scenario, with the options that the visitor has given it in their room.
    ShowMe(Entry),
    /// Stages the case that shows the use of the rule that was switched last.
    StageCase,
}

/// An action on the view *Knowledge*.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum KnowledgeAction {
    /// Asks why the first node knows, or does not know, the second one's favourite.
    Ask(NodeId, NodeId),
    /// Closes that question.
    Unask,
    /// Orders the rows of the matrix.
    Order(RowOrder),
    /// Sets the topic of the matrix.
    Topic(Topic),
}

/// An action on the view *Spread*.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum SpreadAction {
    /// Runs the same scenario with other seeds, or stops.
    OtherSeeds(bool),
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
}

/// An action on what the stage shows, and how.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum StageAction {
    /// Changes the view.
    View(View),
    /// Sets the picture's layout; `None` chooses one that suits the room.
    Layout(Option<Layout>),
    /// Sets the size of the cards; `None` chooses one that suits the room.
    Density(Option<Density>),
    /// Switches projector mode on or off.
    Present,
    /// Changes the display preferences.
    Display(Display),
}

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
}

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
    Lanes(LanesAction),
    Room(RoomAction),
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

/// What the height of a dot in *What if* stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Axis {
    Reached,
    Error,
    Time,
    FalseVerdicts,
    Spread,
    Messages,
    Bytes,
}

/// An action of the view *What if*.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum WhatIfAction {
    Open,
    /// Opens the view with the question about the number in the rules that has this label.
    AskAbout(&'static str),
    /// Asks the question at an index.
    Ask(usize),
    /// Asks about its variant at an index.
    Choose(usize),
    /// Opens the view with the question about these typed commands.
    Type(String),
    Show(Axis),
    /// Stops the work, or goes on with it.
    Run(bool),
    Replay,
    /// Opens the run with this number in the series.
    OpenDot(u64),
    /// Makes the changed room the visitor's own.
    Keep,
    /// Starts a sweep over the question's values.
    Sweep,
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
