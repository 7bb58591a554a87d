//! Check: questions from the form, from links and from files.

use super::feature::{Cx, Request};
use crate::base::time::Span;
use crate::check::safety::{Conditions, LINK, Question, SafetyCheck};
use crate::check::systems::Configuration;
use crate::page::action::SafetyAction;
use crate::page::env::{Effect, Env};
use crate::page::panels::CheckPageState;
use crate::runs::job::Job;

pub(crate) struct CheckScreen {
    pub page: CheckPageState,
    /// The time in which the checked system has to notice a crash.
    pub detect_within: Option<Span>,
}

impl Default for CheckScreen {
    fn default() -> Self {
        let mut page = CheckPageState::default();
        page.question.given.nodes = Conditions::ANY_SIZE;
        Self {
            page,
            detect_within: None,
        }
    }
}

impl CheckScreen {
    pub(crate) fn update(&mut self, action: SafetyAction, cx: &mut Cx<'_>) {
        match (action, &mut self.page.job) {
            (SafetyAction::Begin(question), _) => {
                // The example's tile had the focus. On a phone it lay far below the place of the verdict.
                if self.page.question.text.trim().is_empty() {
                    cx.effects.push(Effect::Focus("check-answer".to_owned()));
                }
                self.ask(question, None, cx.env);
            }
            (SafetyAction::Ask(question, within), _) => self.ask(question, within, cx.env),
            (SafetyAction::Run(is_running), Some(job)) => job.is_running = is_running,
            (SafetyAction::Open(point, fault), Some(job)) => {
                cx.ask(Request::OpenRun(job.work.example(point, fault)));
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
