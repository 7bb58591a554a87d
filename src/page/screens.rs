//! The screens that have their own state and their own `update`.

use crate::page::action::Place;
use crate::page::check::CheckScreen;
use crate::page::env::Env;
use crate::page::experiments::Experiments;
use crate::page::homework::HomeworkScreen;
use crate::page::lesson::LessonScreen;
use crate::page::route::Route;
use crate::page::write::WriteScreen;
use crate::runs::job::AnyJob;

pub(crate) struct Screens {
    pub check: CheckScreen,
    pub experiments: Experiments,
    pub homework: HomeworkScreen,
    pub lesson: LessonScreen,
    pub write: WriteScreen,
}

impl Screens {
    pub(crate) fn new(env: &dyn Env) -> Self {
        Self {
            check: CheckScreen::default(),
            experiments: Experiments::default(),
            homework: HomeworkScreen::new(env),
            lesson: LessonScreen::default(),
            write: WriteScreen::new(env),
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
