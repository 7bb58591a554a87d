//! "Find a bug", in Write and in Experiments: its actions and its job.

use crate::page::action::{Place, View};
use crate::page::env::Effect;
use crate::page::experiments::pages::Experiment;
use crate::page::feature::{Changed, Cx, Request};
use crate::page::route::Route;
use crate::page::write::WriteScreen;
use crate::page::write::action::BugAction;
use crate::page::write::bug_hunt::{BugHunt, HuntView, Searched};
use crate::page::write::protocol_script::ProtocolScript;
use crate::page::write::step::WriteStep;
use crate::protocol::Dissemination;
use crate::runs::history::RunId;
use crate::runs::session::Session;

/// Returns whether a screen can show a search.
pub(super) fn has_search(route: &Route) -> bool {
    route.place() == Place::Write
        || route
            .experiment()
            .is_some_and(|page| page.experiment == Experiment::Bugs)
}

fn run_and_length(session: &Session) -> (RunId, usize) {
    let run = session.history.current();
    (run.id, run.live().commands().len() + run.to_come().len())
}

impl WriteScreen {
    /// Returns the search that a screen shows.
    pub(crate) fn hunt(&mut self, route: &Route) -> Option<&mut BugHunt> {
        if route.place() == Place::Write {
            return self.hunt.as_mut();
        }
        has_search(route).then_some(&mut self.built_in_hunt)
    }

    pub(super) fn is_searching(&mut self, route: &Route) -> bool {
        self.hunt(route).is_some_and(|hunt| hunt.is_running())
    }

    /// Returns what Write shows of its search, if that has the place of the task.
    pub(crate) fn hunt_view(&self, session: &Session) -> Option<HuntView> {
        let code = self.open.as_ref().map(|writing| writing.code());
        Some(
            self.hunt
                .as_ref()?
                .view(code, self.has_case(session).then(|| session.run().now())),
        )
    }

    fn subject(&self, session: &Session) -> Searched {
        let built_in = self.built_in_hunt.protocol.checked_sub(1);
        match (&self.open, built_in) {
            (Some(writing), _) => Searched::Script(writing.code().to_owned()),
            (None, None) => Searched::Scenario(session.to_script()),
            (None, Some(at)) => {
                Searched::Scenario(format!("protocol {}", Dissemination::ALL[at].name))
            }
        }
    }

    /// Prepares the page in Experiments: a result about the playground's protocol may be out of date.
    pub(crate) fn open_built_in_hunt(&mut self, session: &Session) {
        if self.built_in_hunt.protocol == 0 && !self.has_case(session) {
            self.built_in_hunt.clear();
        }
    }

    pub(super) fn update_search(&mut self, action: BugAction, cx: &mut Cx<'_>) {
        let is_in_write = cx.route.place() == Place::Write;
        if is_in_write && self.hunt.is_none() {
            let faults = self.drafts.protocol().map(ProtocolScript::faults);
            self.hunt = Some(BugHunt::with_faults(faults.unwrap_or_default()));
            // On a phone it is out of sight.
            cx.ask(Effect::Focus("hunt".to_owned()));
        }
        if matches!(
            action,
            BugAction::Search | BugAction::SearchWithAllFaults | BugAction::Again
        ) {
            // Long work waits while the room plays.
            cx.ask(Request::Pause);
            if action == BugAction::Search && self.shows_case(cx.route, cx.stage.view, cx.session) {
                cx.ask(WriteStep::ShowRoom);
            }
            cx.changed(Changed::Run);
        }

        let subject = self.subject(cx.session);
        let settings = self
            .open
            .as_ref()
            .and_then(|writing| writing.search_settings());
        let Some(hunt) = self.hunt(cx.route) else {
            return;
        };
        hunt.settings = settings;
        match (action, subject) {
            (BugAction::Again, Searched::Script(code)) => hunt.again(&code),
            (BugAction::Search | BugAction::Again, subject) => hunt.search(subject),
            (BugAction::SearchWithAllFaults, subject) => hunt.search_with_all_faults(subject),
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
                if is_in_write {
                    cx.ask(WriteStep::ShowSentence(at));
                }
            }
            (BugAction::Open, _) => cx.ask(WriteStep::OpenCase),
            (BugAction::Close, _) => {
                self.hunt = None;
                cx.ask(WriteStep::ShowRoom);
                cx.changed(Changed::Run);
            }
        }
    }

    /// Advances the search; returns whether it is over.
    pub(crate) fn advance_search(&mut self, is_late: &dyn Fn() -> bool, cx: &mut Cx<'_>) -> bool {
        let Some(hunt) = self.hunt(cx.route) else {
            return true;
        };

        let has_new_case = hunt.work(|job| cx.env.advance_job(job, is_late));
        if has_new_case && cx.route.place() == Place::Write {
            cx.ask(WriteStep::OpenCase);
        }
        !hunt.is_running()
    }

    /// Notes that the room has just been opened as the case.
    pub(crate) fn note_case(&mut self, session: &Session) {
        self.case_run = Some(run_and_length(session));
    }

    /// Returns whether the room has the case, without any command of the user's.
    pub(crate) fn has_case(&self, session: &Session) -> bool {
        self.case_run == Some(run_and_length(session))
    }

    /// Returns whether the stage shows the case with its numbered events.
    pub(crate) fn shows_case(&self, route: &Route, view: View, session: &Session) -> bool {
        self.hunt.as_ref().is_some_and(|hunt| hunt.case().is_some())
            && (route.place(), view) == (Place::Write, View::Lanes)
            && self.has_case(session)
    }
}
