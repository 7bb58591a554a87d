//! Shares what is on the screen: as a link, in a frame, or as a file.

use crate::message::NodeId;
use crate::page::action::{Dialog, Place};
use crate::page::experiments::Experiments;
use crate::page::lesson::open::OpenLesson;
use crate::page::lesson::plan::LessonPlan;
use crate::page::mode::Mode;
use crate::page::route::{Route, with_presenting};
use crate::page::subject::viewpoint::Viewpoint;
use crate::runs::link::{Extent, Link};
use crate::runs::session::Session;
use crate::teaching::lesson::{LINK_PREFIX as LESSON, encode_link_body};

pub(crate) mod action;
pub(crate) mod files;

/// The dialog that shares the moves with the puzzle.
const SHARED_SOLUTION: Extent = Extent::Commands;

/// The data of the dialog *Share*.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct ShareData {
    /// The link as a full address.
    pub address: String,
    /// The embed code: HTML that shows the run in another page.
    pub frame: String,
    /// Some lines of the scenario have no time yet, so the link leaves them out.
    pub is_open_ended: bool,
    /// The run is compared with another, which the link leaves out.
    pub is_beside_another: bool,
    /// The result of copying, once something was copied.
    pub copied: Option<Result<(), ()>>,
}

/// What is on the screen, as far as that decides what is shared.
pub(crate) struct Sharing<'a> {
    pub route: &'a Route,
    pub mode: Mode,
    pub dialog: Option<Dialog>,
    pub session: &'a Session,
    pub selected: Option<NodeId>,
    /// The run has started by itself, and the user has given no command.
    pub is_only_greeting: bool,
    pub has_second_room: bool,
    pub lesson: Option<&'a OpenLesson>,
    /// The user's solution of the open puzzle.
    pub solution: Option<String>,
    pub experiments: &'a Experiments,
}

impl Sharing<'_> {
    /// Returns the dialog that *Share* opens.
    pub(crate) fn usual_dialog(&self) -> Dialog {
        if self.route.lecture().is_some() {
            // Unlike the default, it is not taken for a solution.
            Dialog::Share(Extent::Setup)
        } else if self.solution.is_some() {
            Dialog::Share(SHARED_SOLUTION)
        } else if self.route.has_lesson() {
            Dialog::Code
        } else if self.route.place().has_room() && !self.is_only_greeting {
            // Otherwise the link would open before all that the visitor has built.
            Dialog::Share(Extent::Moment)
        } else {
            Dialog::Share(Extent::default())
        }
    }

    /// Returns the option of the address with the user's moves, if those are what is being shared.
    pub(crate) fn shared_moves(&self) -> Option<String> {
        let moves = self
            .solution
            .as_ref()
            .filter(|_| self.dialog == Some(Dialog::Share(SHARED_SOLUTION)))?;
        Some(format!("moves={moves}"))
    }

    /// Returns that plan while all of it is being shared. The code for phones and a solution are about the open part alone.
    pub(crate) fn shared_lecture(&self) -> Option<&LessonPlan> {
        let is_sharing = matches!(self.dialog, Some(Dialog::Share(_)));
        self.route
            .lecture()
            .filter(|_| is_sharing && self.shared_moves().is_none())
    }

    /// Returns the link to what is on the screen; empty for a built-in lesson, which the query names.
    fn shared_link(&self, extent: Extent) -> String {
        let omitted_faults = self
            .route
            .experiment()
            .and_then(|page| self.experiments.omitted_faults(page));

        match (self.lesson, self.experiments.sweep_in_sight(self.route)) {
            _ if let Some(link) = self.shared_lecture().and(self.route.link()) => link.to_string(),
            _ if self.route.homework().is_some() || self.route.roomless_title().is_some() => {
                String::new()
            }
            (Some(lesson), _) if lesson.slug().is_some() => String::new(),
            (Some(lesson), _) => format!("{LESSON}{}", encode_link_body(&lesson.lesson().text)),
            (None, sweep) if let Some(faults) = omitted_faults => {
                let room = faults.removed_from(self.session.history.current().recording());
                let mut link = Link::to(&room, Extent::Commands, None);
                link.sweep = sweep.cloned();
                link.encode()
            }
            (None, Some(sweep)) => self.session.link_to_sweep(sweep),
            (None, None) => self.session.link(extent, self.selected),
        }
    }

    /// Returns the option of the address that names the lesson or the experiment on the screen.
    fn shared_option(&self) -> Option<String> {
        match self.lesson {
            _ if self.shared_lecture().is_some() => Some(Route::from(Place::Learn).options()),
            _ if let Some(homework) = self.route.homework() => Some(homework.options()),
            Some(lesson) => {
                let name = Route::of_lesson(lesson).map(|route| route.options());
                name.into_iter()
                    .chain(self.shared_moves())
                    .reduce(|name, moves| format!("{name}&{moves}"))
            }
            // The link to a sweep leads to its page by itself.
            None if self.experiments.sweep_in_sight(self.route).is_some() => None,
            None if self.route.roomless_title().is_some() && self.route.lecture().is_none() => {
                Some(self.route.options())
            }
            None => self.route.experiment().map(|page| page.option.to_owned()),
        }
    }

    /// Returns the option with which a link to this moment of the playground has the same caption. A code for phones has to be short.
    fn viewpoint_option(
        &self,
        extent: Extent,
        viewpoint: impl FnOnce() -> Viewpoint,
    ) -> Option<String> {
        let is_of_moment = extent == Extent::Moment
            && *self.route == Place::Playground.into()
            && !matches!(self.dialog, Some(Dialog::Code));
        let viewpoint = is_of_moment.then(viewpoint)?;
        (!viewpoint.is_plain()).then(|| format!("seen={}", viewpoint.encode()))
    }

    /// Returns the contents of the share window.
    pub(crate) fn data(
        &self,
        extent: Extent,
        base: &str,
        viewpoint: impl FnOnce() -> Viewpoint,
    ) -> ShareData {
        let option = self
            .shared_option()
            .or_else(|| self.viewpoint_option(extent, viewpoint));
        let hash = match self.shared_link(extent) {
            link if link.is_empty() => link,
            link => format!("#{link}"),
        };
        let has_code = self.route.place() == Place::Write && self.session.run().script().is_some();
        let query = match &option {
            Some(option) => format!("?{option}"),
            None if has_code => Route::Place(Place::Write).query(None, ""),
            None => String::new(),
        };
        // A teacher makes this link for the projector. The code for phones has only the open part, and no *Present*.
        let is_for_projector = self.mode.is_presenting && self.shared_lecture().is_some();
        let query = with_presenting(&query, is_for_projector).unwrap_or(query);
        let frame = format!(
            "<iframe src=\"{base}?embed=1{}{hash}\" title=\"{} in Watercooler\" width=\"800\" height=\"500\" \
             loading=\"lazy\"></iframe>",
            option.map_or(String::new(), |option| format!("&amp;{option}")),
            // The title is written by users.
            attribute(self.route.roomless_title().unwrap_or(&self.session.title)),
        );
        let has_run = self.route.roomless_title().is_none() && self.shared_lecture().is_none();
        ShareData {
            address: format!("{base}{query}{hash}"),
            frame,
            is_open_ended: has_run && self.session.history.current().is_open_ended(),
            is_beside_another: has_run && self.has_second_room,
            copied: None,
        }
    }
}

fn attribute(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('"', "&quot;")
        .replace('<', "&lt;")
}
