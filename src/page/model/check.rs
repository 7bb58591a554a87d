//! The check of settings: questions from the form, from links and from files.

use super::Model;
use crate::base::time::Span;
use crate::check::safety::{Conditions, LINK, Question, SafetyCheck};
use crate::check::systems::Configuration;
use crate::experiments::job::Job;
use crate::page::action::{Place, SafetyAction};
use crate::page::env::Env;
use crate::page::panels::CheckPageState;

impl Model {
    pub(super) fn open_check(&mut self) {
        self.experiments.frame_ms = 0.0;
        self.experiments.safety.get_or_insert_with(|| {
            let mut window = CheckPageState::default();
            window.question.given.nodes = Conditions::ANY_SIZE;
            window
        });
    }

    /// Opens a link to a question, given without its beginning.
    pub(super) fn open_check_link(&mut self, link: &str) {
        match Question::of_link_within(link) {
            Ok((question, within)) => {
                self.go(Place::Check);
                self.ask_check(question, within);
            }
            Err(why) => self.refuse(why),
        }
    }

    /// Checks the text of a file, if the check is in sight and the text is a configuration; returns whether it is.
    pub(super) fn check_file(&mut self, text: &str) -> bool {
        if self.place() != Place::Check || Configuration::read(text, None).is_err() {
            return false;
        }
        let window = self.experiments.safety.get_or_insert_default();
        let question = Question {
            // As a text area has it.
            text: text.replace("\r\n", "\n"),
            system: None,
            given: window.question.given,
        };
        self.ask_check(question, self.experiments.detect_within);
        true
    }

    pub(super) fn act_on_safety(&mut self, action: SafetyAction) {
        self.experiments.frame_ms = 0.0;
        let window = self.experiments.safety.as_mut();
        match (action, window.and_then(|window| window.job.as_mut())) {
            (SafetyAction::Begin(question), _) => self.ask_check(question, None),
            (SafetyAction::Ask(question, within), _) => self.ask_check(question, within),
            (SafetyAction::Run(goes), Some(job)) => job.is_running = goes,
            (SafetyAction::Open(point, fault), Some(job)) => {
                let text = job.work.example(point, fault);
                self.open_one_run(Some(text));
            }
            (SafetyAction::Run(_) | SafetyAction::Open(..), None) => {}
        }
    }

    fn ask_check(&mut self, question: Question, within: Option<Span>) {
        let read = Configuration::read(&question.text, question.system.as_deref());
        let check = read.as_ref().map_err(String::clone);
        let check = check.and_then(|read| SafetyCheck::plan(read, question.given, within));
        let link = question.link_within(within);
        self.experiments.detect_within = within;
        self.experiments.safety = Some(CheckPageState {
            address: format!("{}#{LINK}{link}", self.env.location().base),
            question,
            read: read.ok(),
            trouble: check.as_ref().err().cloned(),
            job: check.ok().map(Job::of),
        });
    }
}
