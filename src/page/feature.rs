//! The screens that own their state and their `update`. They read the run, and ask the root of the model for anything else.

use crate::page::action::{Action, Place, View};
use crate::page::env::{Effect, Env};
use crate::page::route::Route;
use crate::page::{check, experiments, homework, lesson, write};
use crate::runs::job::AnyJob;
use crate::runs::session::Session;

pub(crate) struct Screens {
    pub check: check::CheckScreen,
    pub experiments: experiments::Experiments,
    pub homework: homework::HomeworkScreen,
    pub lesson: lesson::LessonScreen,
    pub write: write::WriteScreen,
}

impl Screens {
    pub(crate) fn new(env: &dyn Env) -> Self {
        Self {
            check: check::CheckScreen::default(),
            experiments: experiments::Experiments::default(),
            homework: homework::HomeworkScreen::new(env),
            lesson: lesson::LessonScreen::default(),
            write: write::WriteScreen::new(env),
        }
    }

    /// Returns the job of the screen that a route leads to.
    pub(crate) fn job(&mut self, route: &Route) -> Option<&mut dyn AnyJob> {
        match route.experiment() {
            Some(page) => self.experiments.job(page),
            None if route.place() == Place::Check => Some(self.check.page.job.as_mut()?),
            None => None,
        }
    }
}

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
    Lesson(lesson::LessonRequest),
    Write(write::WriteRequest),
}
