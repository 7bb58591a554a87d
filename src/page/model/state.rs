//! The state of the page, one type for each feature.

use std::collections::VecDeque;
use std::fmt;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::analysis::highlight::{Highlights, Pointed};
use crate::analysis::lanes::labels::Annotations;
use crate::analysis::lanes::{Aspect, LaneLog, Lanes, RumorColours};
use crate::analysis::snapshot::{LogFilter, Preview};
use crate::base::text::printable;
use crate::base::time::SimTime;
use crate::command::{Command, CommandLine, Completion, Moment};
use crate::draw::geometry::Density;
use crate::draw::layout::Layout;
use crate::draw::people::shortened;
use crate::message::NodeId;
use crate::page::action::{Display, Tab, View};
use crate::page::env::Stopwatch;
use crate::page::feedback::announcements::Announcer;
use crate::page::feedback::echo::Echo;
use crate::page::knowledge::matrix::{Matrix, RowOrder, Topic};
use crate::page::node_form::form::{NodeDraft, NodeFormView};
use crate::page::panels::PanelData;
use crate::page::room::view::TypedTitles;
use crate::page::subject::following::Choice;
use crate::runs::history::RunId;

/// The number of log rows shown at first, and of those that "more" adds.
pub(super) const LOG_ROWS: usize = 40;
/// The most log rows on the page.
pub(super) const LOG_ROWS_MAX: usize = 400;
/// The initial message of the send panel, from the exercise.
const EXAMPLE_MESSAGE: &str = r#"{
  "uuid": "asdijfaojf3232",
  "address": "196.18.1.0",
  "port": "80",
  "version": 3,
  "ttl": 4,
  "payload": "bookname"
}"#;

/// A run with a number of commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Revision {
    pub(super) run: RunId,
    pub(super) commands: usize,
}

/// Where a run is stored, and the link that was last written there.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub(super) struct StoredAt {
    pub(super) key: String,
    pub(super) link: String,
}

/// The click or the typed line whose commands are being given.
#[derive(Default)]
pub(super) struct Input {
    /// Its name for *Undo*.
    pub(super) label: String,
    /// Its name lists only the commands that were accepted, because *Undo* takes back no others.
    pub(super) is_named_by_commands: bool,
    pub(super) author: Author,
    /// One of its commands was accepted, so the others join that entry in the list of actions.
    pub(super) is_listed: bool,
}

impl Input {
    /// The most characters of a name.
    const LABEL_CHARS_MAX: usize = 80;

    /// Returns an action that is named after what its author meant.
    pub(super) fn named(meant: &str, author: Author) -> Self {
        let line = meant.trim().trim_start_matches("watercooler ");
        let label = if line.contains('\n') {
            "the pasted lines".to_owned()
        } else {
            shortened(&printable(line), Self::LABEL_CHARS_MAX)
        };
        Self {
            label,
            author,
            ..Self::default()
        }
    }

    /// Returns its name once a further command of it is accepted.
    pub(super) fn label_with(&self, command: &Command, moment: Option<Moment>) -> String {
        if !self.is_named_by_commands {
            return self.label.clone();
        }
        let mut label = String::new();
        if self.is_listed {
            label += &format!("{}; ", self.label);
        }
        label.extend(moment.map(|moment| format!("at {moment} ")));
        label += &command.to_string();
        shortened(&printable(&label), Self::LABEL_CHARS_MAX)
    }
}

/// A line that the model is to carry out.
pub(super) enum Line {
    /// Text that a person has typed, or that a file holds.
    Typed(String),
    /// What the page gives for a button.
    Given(Box<CommandLine>),
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Typed(text) => f.write_str(text),
            Self::Given(line) => line.fmt(f),
        }
    }
}

/// The source of commands.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Author {
    #[default]
    Visitor,
    /// A lesson, or the page around a frame. They rely on the exact run, so the page adds no command to theirs.
    Program,
}

/// The state of the command bar.
#[derive(Default)]
pub(crate) struct BarState {
    pub text: String,
    pub echo: Echo,
    /// The latest command that has worked, whether it was clicked or typed.
    pub last_line: Option<String>,
    pub completions: Vec<Completion>,
    pub history: Vec<String>,
    /// Commands that wait for a `run` before them to end.
    pub(super) queue: VecDeque<Line>,
    pub(super) input: Input,
    /// The line that Enter gives while nothing is typed, and the run to which it applies.
    pub(super) offer: Option<(Revision, String)>,
    /// The unfinished line from before the history was opened.
    pub(super) unfinished: String,
    /// The position in the history; its length if none of it is shown.
    pub(super) at: usize,
    /// Whether it is open on a small screen. It never closes by itself, because the buttons would move
    /// under the user's finger.
    pub is_open: bool,
}

/// The page's texts: the caption, and announcements for screen readers.
#[derive(Default)]
pub(crate) struct Texts {
    /// Notes on what was opened. They stay below the caption until the user moves on, whatever the command bar says meanwhile.
    pub notes: Vec<String>,
    pub(super) is_task_done: bool,

    pub spoken: Rc<str>,
    pub(super) announcer: Announcer,
}

/// The schedule of updates and rendering.
pub(super) struct Pace {
    /// The time since the last user action.
    pub(super) asked: Stopwatch,
    pub(super) refreshed_ms: f64,
    /// The state was refreshed in this frame, and the page is rendered in the next.
    pub(super) is_to_render: bool,
    /// The page was rendered in the last frame.
    pub(super) is_being_drawn: bool,
    /// The interval between renderings in milliseconds, longer on slow machines.
    pub(super) refresh_ms: f64,
    /// The last time at which the link for static/stopped.js was updated during playback.
    pub(super) crash_link_ms: f64,
    /// The start of the seek in progress.
    pub(super) seek_since_ms: Option<f64>,
    /// The first view of a seek is not drawn yet; the seek continues once it is.
    pub(super) is_unseen: bool,
    /// The last time at which the progress of long work was shown.
    pub(super) worked_ms: f64,
    /// The time of the last frame of a screen's job; `None` if that has just begun.
    pub(super) job_frame_ms: Option<f64>,
    /// Playback waits for a choice in the picture.
    pub(super) is_waiting: bool,
    /// The app will report that nothing has changed for a while.
    pub(super) is_settling: bool,
}

impl Pace {
    pub(super) fn new(asked: Stopwatch, refresh_ms: f64) -> Self {
        Self {
            asked,
            refreshed_ms: 0.0,
            is_to_render: false,
            is_being_drawn: false,
            refresh_ms,
            crash_link_ms: 0.0,
            seek_since_ms: None,
            is_unseen: false,
            worked_ms: 0.0,
            job_frame_ms: None,
            is_waiting: false,
            is_settling: false,
        }
    }
}

/// The matrix of who knows what.
#[derive(Default)]
pub(crate) struct Knowledge {
    pub matrix: Rc<Matrix>,
    /// The time of its last refresh during playback.
    pub(super) at_ms: f64,
    pub order: RowOrder,
    pub(super) topic: Topic,
}

/// The space-time diagram.
#[derive(Default)]
pub(crate) struct LaneState {
    pub seen: Rc<Lanes>,
    pub colours: Rc<RumorColours>,
    pub annotations: Rc<Annotations>,
    /// The rumor id of the lines that stand out.
    pub emphasized: Option<u64>,
    /// The messages beside those of the followed book or exchange are drawn too.
    pub has_other_talk: bool,
    /// The user has chosen `span`. Until then the diagram shows the time of the followed book or exchange.
    pub is_span_chosen: bool,
    /// The log as read for the diagram, and the run it belongs to.
    pub log: LaneLog,
    pub(super) read: Option<RunId>,
    pub aspect: Rc<Aspect>,
    /// The zoom level, an index of the spans.
    pub span: usize,
}

/// The log panel's filter and length.
pub(crate) struct LogState {
    pub filter: LogFilter,
    pub is_of_selected: bool,
    pub(super) rows: usize,
}

impl Default for LogState {
    fn default() -> Self {
        Self {
            filter: LogFilter::default(),
            is_of_selected: false,
            rows: LOG_ROWS,
        }
    }
}

/// What the user has selected or points at.
#[derive(Default)]
pub(crate) struct Selection {
    pub node: Option<NodeId>,
    /// The matrix cell that the user asked about.
    pub cell: Option<(NodeId, NodeId)>,
    /// The thing under the pointer.
    pub(super) pointed: Option<Pointed>,
    /// The highlighted things.
    pub lit: Rc<Highlights>,
    /// The rumor that is followed.
    pub rumor: Option<u64>,
    /// The room's choice of news at the time when the user chose in a chart. Until it changes, the charts do not follow the room.
    pub(super) rumor_chosen_under: Option<Choice>,
    /// The part of the run.
    pub range: Option<(SimTime, SimTime)>,
}

impl Selection {
    /// Returns whether the user has chosen the copies of one message for the views beside the room.
    pub(crate) fn follows_wave(&self) -> bool {
        self.rumor_chosen_under.is_some()
    }
}

/// The view, and how it is arranged.
#[derive(Default)]
pub(crate) struct Stage {
    pub view: View,
    /// The last view of the room.
    pub room: View,
    pub layout: Option<Layout>,
    pub density: Option<Density>,
    /// The indexes of the nodes whose full cards are on the screen.
    pub(super) cards_in_sight: std::ops::Range<usize>,
    /// The user has asked for whole tables on all cards.
    pub has_unfolded_tables: bool,
    pub form: FormState,
    pub typed_titles: Rc<TypedTitles>,
    /// On the stage of *Present*, the other controls are in sight too.
    pub shows_more: bool,
    /// The user has clicked something in the picture, and needs no more invitation.
    pub has_clicked_picture: bool,
}

/// The inspector.
#[derive(Default)]
pub(crate) struct InspectorState {
    pub tab: Tab,
    pub is_open: bool,
    pub panel: PanelData,
    pub log: LogState,
}

/// The message that the user writes.
#[derive(Default)]
pub(crate) struct SendState {
    pub draft: HandwrittenMessage,
    /// The last delivery of the draft: its run, time and effect.
    pub(super) delivered: Option<(RunId, SimTime, Rc<Preview>)>,
}

/// A handwritten message in the Send tab, and what it would do.
pub(crate) struct HandwrittenMessage {
    pub text: Rc<str>,
    /// The node in the room that is its origin.
    pub about: Option<NodeId>,
    /// Notes about parts that were missing or filled in.
    pub notes: Rc<Vec<String>>,
    /// The outcome if it were delivered, or the reason why it cannot be.
    pub outcome: Option<Result<Rc<Preview>, Rc<str>>>,
    /// The time of delivery and its outcome; `None` if it was not delivered, or to another node.
    pub delivered: Option<(SimTime, Rc<Preview>)>,
}

impl Default for HandwrittenMessage {
    fn default() -> Self {
        Self {
            text: EXAMPLE_MESSAGE.into(),
            about: None,
            notes: Rc::default(),
            outcome: None,
            delivered: None,
        }
    }
}

/// The form for a new node.
#[derive(Default)]
pub(crate) struct FormState {
    pub draft: NodeDraft,
    pub view: Option<Rc<NodeFormView>>,
}

/// The user's display settings, and those of the system.
#[derive(Default)]
pub(crate) struct Appearance {
    pub display: Display,
    pub is_dark: bool,
    pub is_still: bool,
    /// The size of all type, relative to that on a laptop.
    pub scale: f64,
}
