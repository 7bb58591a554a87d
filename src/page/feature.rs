//! What a screen is lent, and what it may ask for. It reads the run, and asks the root of the model for anything else.

use crate::page::action::{Action, View};
use crate::page::env::{Effect, Env};
use crate::page::lesson::request::LessonRequest;
use crate::page::route::Route;
use crate::page::write::request::WriteRequest;
use crate::runs::session::Session;

/// What a screen is lent while it takes an action.
pub(crate) struct Cx<'a> {
    pub env: &'a dyn Env,
    pub route: &'a Route,
    pub session: &'a Session,
    pub view: View,
    pub is_embedded: bool,
    pub effects: &'a mut Vec<Effect>,
    /// The root grants them afterwards, in order.
    pub requests: Vec<Request>,
}

impl Cx<'_> {
    pub(crate) fn ask(&mut self, request: impl Into<Request>) {
        self.requests.push(request.into());
    }

    pub(crate) fn go(&mut self, route: impl Into<Route>) {
        self.ask(Request::Go(route.into()));
    }
}

/// What a screen asks of the root.
pub(crate) enum Request {
    Go(Route),
    /// Opens the text of a scenario in the playground.
    OpenRun(String),
    /// Puts a session into the playground.
    Begin(Box<Session>),
    /// Acts as if the user had.
    Act(Action),
    /// Tells the user what was done.
    Confirm(String),
    /// Tells the user why something cannot be done.
    Refuse(String),
    Play,
    Pause,
    Deselect,
    /// Shows the run anew.
    Refresh,
    /// Leaves the lesson, if one is open, for the first scenario.
    LeaveLesson,
    Lesson(LessonRequest),
    Write(WriteRequest),
}

impl From<LessonRequest> for Request {
    fn from(request: LessonRequest) -> Self {
        Self::Lesson(request)
    }
}

impl From<WriteRequest> for Request {
    fn from(request: WriteRequest) -> Self {
        Self::Write(request)
    }
}
