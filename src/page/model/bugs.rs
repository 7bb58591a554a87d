//! "Find a bug", in Write and in Experiments: carries out its actions, runs its job, and opens the case in the room.

use std::rc::Rc;

use super::Model;
use super::writing::Arrival;
use crate::history::runs::RunId;
use crate::page::action::{BugAction, Dialog, Place, View};
use crate::page::env::Effect;
use crate::page::writing::bug_hunt::{BugHunt, HuntView, Subject};
use crate::page::writing::protocol_script::ProtocolScript;
use crate::protocol::Dissemination;
use crate::scenario::loader::LoadedRun;

impl Model {
    /// Returns the search that is in sight.
    fn hunt(&mut self) -> Option<&mut BugHunt> {
        match self.place() {
            Place::Write => self.writing.hunt.as_mut(),
            _ if self.experiment_in_sight() == Some(Dialog::Bugs) => {
                Some(&mut self.writing.built_in_hunt)
            }
            _ => None,
        }
    }

    pub(super) fn is_hunting(&mut self) -> bool {
        self.hunt().is_some_and(|hunt| hunt.is_running())
    }

    fn subject(&self) -> Subject {
        let built_in = self.writing.built_in_hunt.protocol.checked_sub(1);
        match (&self.writing.open, built_in) {
            (Some(writing), _) => Subject::Script(writing.code().to_owned()),
            (None, None) => Subject::Scenario(self.session.to_script()),
            (None, Some(at)) => {
                Subject::Scenario(format!("protocol {}", Dissemination::ALL[at].name))
            }
        }
    }

    /// Prepares the page in Experiments: a result about the playground's protocol may be out of date.
    pub(super) fn open_built_in_hunt(&mut self) {
        if self.writing.built_in_hunt.protocol == 0 && !self.has_case() {
            self.writing.built_in_hunt.clear();
        }
    }

    pub(super) fn act_on_bugs(&mut self, action: BugAction) {
        if self.place() == Place::Write && self.writing.hunt.is_none() {
            let faults = self.writing.drafts.protocol().map(ProtocolScript::faults);
            self.writing.hunt = Some(BugHunt::with_faults(faults.unwrap_or_default()));
            // On a phone it is out of sight.
            self.effects.push(Effect::Focus("hunt".to_owned()));
        }
        if matches!(action, BugAction::Search | BugAction::Again) {
            // Long work waits while the room plays.
            self.session.pause();
            if action == BugAction::Search && self.shows_case() {
                self.show_view(self.stage.room);
            }
            self.refresh();
        }
        let subject = self.subject();
        let settings = self
            .writing
            .open
            .as_ref()
            .and_then(|writing| writing.search_settings());
        let Some(hunt) = self.hunt() else { return };
        hunt.settings = settings;
        match (action, subject) {
            (BugAction::Again, Subject::Script(code)) => hunt.again(&code),
            (BugAction::Search | BugAction::Again, subject) => hunt.search(subject),
            (BugAction::Cancel, _) => hunt.cancel(),
            (BugAction::Fault(name), subject) => {
                hunt.toggle(name);
                if hunt.is_running() {
                    hunt.search(subject);
                }
            }
            (BugAction::Protocol(at), _) => {
                hunt.protocol = at.min(Dissemination::ALL.len());
                hunt.clear();
            }
            (BugAction::Sentence(at), _) => {
                hunt.sentence = Some(at);
                let time = hunt.case().and_then(|case| case.bug.times.get(at));
                if let Some((time, Place::Write)) = time.copied().zip(Some(self.place())) {
                    if !self.has_case() {
                        self.open_case();
                    }
                    self.show_view(View::Lanes);
                    self.seek(time);
                    self.writing.arrival = Some(Arrival::Event);
                }
            }
            (BugAction::Open, _) => self.open_case(),
            (BugAction::Close, _) => {
                self.writing.hunt = None;
                self.show_view(self.stage.room);
                self.refresh();
            }
        }
    }

    /// Advances the search; returns whether it is over.
    pub(super) fn hunt_on(&mut self, is_late: &dyn Fn() -> bool) -> bool {
        let env = Rc::clone(&self.env);
        let work = |hunt: &mut BugHunt| hunt.work(|job| env.advance_job(job, is_late));
        let has_new_case = self.hunt().is_some_and(work);
        if has_new_case && self.place() == Place::Write {
            self.open_case();
        }
        !self.is_hunting()
    }

    /// Opens the case in the room, at its decisive event.
    fn open_case(&mut self) {
        let Some(case) = self.hunt().and_then(|hunt| hunt.case().cloned()) else {
            return;
        };
        let (run, title) = match &case.fixed_scenario {
            Some(text) => (LoadedRun::file("case.txt", text), "The mended case"),
            None => (LoadedRun::link(&case.bug.link), case.bug.kind.title()),
        };
        // A timer that sends nothing is not in the node's log.
        let arrival = if case.bug.entry.is_none() && case.fixed_scenario.is_none() {
            Arrival::Event
        } else {
            Arrival::Node(None)
        };
        self.open_run(run, title, arrival);
        if case.fixed_scenario.is_some() {
            self.seek(case.bug.until);
        }
        self.show_view(View::Lanes);
        self.writing.case_run = Some(self.run_and_length());
        if self.place() != Place::Write {
            self.writing.arrival = None;
            self.select_range(Some((case.lanes.from, case.lanes.until)));
        }
        self.refresh();
    }

    fn run_and_length(&self) -> (RunId, usize) {
        let run = self.session.history.current();
        (run.id, run.live().commands().len() + run.to_come().len())
    }

    /// Returns whether the room has the case, without any command of the user's.
    fn has_case(&self) -> bool {
        self.writing.case_run == Some(self.run_and_length())
    }

    /// Returns whether the stage shows the case with its numbered events.
    pub(crate) fn shows_case(&self) -> bool {
        let hunt = self.writing.hunt.as_ref();
        hunt.is_some_and(|hunt| hunt.case().is_some())
            && (self.place(), self.stage.view) == (Place::Write, View::Lanes)
            && self.has_case()
    }

    /// Returns what Write shows of its search.
    pub(crate) fn hunt_view(&self, hunt: &BugHunt) -> HuntView {
        let code = self.writing.open.as_ref().map(|writing| writing.code());
        hunt.view(code, self.has_case().then_some(self.snapshot.now))
    }
}
