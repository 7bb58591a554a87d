//! Check: questions from the form, from links and from files.

use super::feature::{Cx, Request};
use crate::base::time::Span;
use crate::check::safety::{Conditions, LINK, Question, SafetyCheck};
use crate::check::systems::Configuration;
use crate::page::action::Place;
use crate::page::check::action::SafetyAction;
use crate::page::check::state::CheckPageState;
use crate::page::env::{Effect, Env};
use crate::page::feature::{Feature, Work};
use crate::page::job_clock::JobClock;
use crate::runs::job::{AnyJob, Job};

pub(crate) mod action;
pub(crate) mod state;

pub(crate) struct CheckScreen {
    page: CheckPageState,
    clock: JobClock,
    /// The time in which the checked system has to notice a crash.
    detect_within: Option<Span>,
}

impl Default for CheckScreen {
    fn default() -> Self {
        let mut page = CheckPageState::default();
        page.question.given.nodes = Conditions::ANY_SIZE;
        Self {
            page,
            clock: JobClock::default(),
            detect_within: None,
        }
    }
}

impl Feature for CheckScreen {
    fn is_in_sight(&self, cx: &Cx<'_>) -> bool {
        cx.route.place() == Place::Check && cx.route.experiment().is_none()
    }

    fn hide(&mut self) {
        self.clock = JobClock::default();
    }

    fn offer_work(&mut self, _: &Cx<'_>) -> Option<Work> {
        AnyJob::is_running(self.page.job.as_ref()?).then_some(Work::JOB)
    }

    fn work(&mut self, now_ms: f64, is_late: &dyn Fn() -> bool, cx: &mut Cx<'_>) -> bool {
        self.page
            .job
            .as_mut()
            .is_none_or(|job| self.clock.advance(job, now_ms, is_late, &**cx.env))
    }
}

impl CheckScreen {
    pub(crate) fn page(&self) -> &CheckPageState {
        &self.page
    }

    pub(crate) fn detect_within(&self) -> Option<Span> {
        self.detect_within
    }

    pub(crate) fn update(&mut self, action: SafetyAction, cx: &mut Cx<'_>) {
        self.clock = JobClock::default();
        match (action, &mut self.page.job) {
            (SafetyAction::Begin(question), _) => {
                // The example's tile had the focus. On a phone it lay far below the place of the verdict.
                if self.page.question.text.trim().is_empty() {
                    cx.ask(Effect::Focus("check-answer".to_owned()));
                }
                self.ask(question, None, &**cx.env);
            }
            (SafetyAction::Ask(question, within), _) => self.ask(question, within, &**cx.env),
            (SafetyAction::Run(is_running), Some(job)) => job.is_running = is_running,
            (SafetyAction::Open(point, fault), Some(job)) => {
                cx.ask(Request::OpenText(job.work.example(point, fault)));
            }
            (SafetyAction::Run(_) | SafetyAction::Open(..), None) => {}
        }
    }

    /// Checks the text of a file, if that is a configuration; returns whether it is.
    pub(crate) fn take_file(&mut self, text: &str, env: &dyn Env) -> bool {
        if Configuration::read(text, None).is_err() {
            return false;
        }

        let question = Question {
            // As a text area has it.
            text: text.replace("\r\n", "\n"),
            system: None,
            given: Conditions {
                rejoin: None,
                ..self.page.question.given
            },
        };
        self.ask(question, self.detect_within, env);
        true
    }

    fn ask(&mut self, question: Question, within: Option<Span>, env: &dyn Env) {
        let read = Configuration::read(&question.text, question.system.as_deref());
        let check = read.as_ref().map_err(String::clone);
        let check = check.and_then(|read| SafetyCheck::plan(read, question.given, within));
        let link = question.link_within(within);

        self.clock = JobClock::default();
        self.detect_within = within;
        self.page = CheckPageState {
            address: format!("{}#{LINK}{link}", env.location().base),
            question,
            read: read.ok(),
            trouble: check.as_ref().err().cloned(),
            job: check.ok().map(Job::of),
        };
    }
}
