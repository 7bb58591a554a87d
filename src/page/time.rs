//! The time controls: the strip, steps, seeks and marks.
//!
//! They are lent the session itself, because moving its position is their job.

use std::rc::Rc;

use crate::analysis::caption::event_since;
use crate::analysis::snapshot::keep_if_equal;
use crate::base::time::{SimTime, clock_label};
use crate::command::{Moment, Until};
use crate::page::action::Travel;
use crate::page::feature::{Changed, Cx, Feature, Request};
use crate::page::feedback::echo::Echo;
use crate::page::time::landing::Landing;
use crate::page::write::step::WriteStep;
use crate::runs::history::RunId;
use crate::runs::session::Session;
use crate::runs::timeline;
use crate::runs::timeline::{Strip, neighbour};

pub(crate) mod action;
pub(crate) mod landing;
pub(crate) mod pace;

#[derive(Default)]
pub(crate) struct TimeControls {
    strip: Rc<Strip>,
}

impl Feature for TimeControls {
    fn is_in_sight(&self, cx: &Cx<'_>) -> bool {
        cx.route.shows_room()
    }

    fn refresh(&mut self, _: Changed, cx: &mut Cx<'_>) {
        let mut strip = timeline::strip(&cx.session.history);
        strip.can_undo |= cx.undo.has_room(Travel::Back);
        strip.can_redo |= cx.undo.has_room(Travel::On);
        keep_if_equal(&mut self.strip, strip);
    }
}

impl TimeControls {
    pub(crate) fn strip(&self) -> &Rc<Strip> {
        &self.strip
    }
}

/// Moves the position of a session, and gathers what the root has to do for that.
pub(crate) struct Mover<'a> {
    pub session: &'a mut Session,
    pub requests: Vec<Request>,
}

impl Mover<'_> {
    /// Goes to the next or the previous step of the exchange that is followed, if there is one, or else by one event.
    pub(crate) fn step(&mut self, way: Travel, in_exchange: Option<SimTime>) {
        match (in_exchange, way) {
            (Some(stop), _) => {
                self.seek(stop);
                self.requests.push(Request::TellChoice);
            }
            (None, Travel::On) => self.step_on(),
            (None, Travel::Back) => self.step_back(),
        }
    }

    fn step_on(&mut self) {
        let before = self.session.run().journal().length();
        match self.session.step() {
            Ok(true) => self.requests.extend([
                Request::Refresh(Changed::Run),
                Request::Time(Landing::Step(before)),
            ]),
            Ok(false) => self.show(Echo::Refused(
                "nothing is left to happen; give a command, like new 12".into(),
            )),
            Err(why) => self.show(Echo::Refused(why.into())),
        }
    }

    fn step_back(&mut self) {
        self.session.pause();
        // The last event in the log is the one that is undone.
        let run = self.session.run();
        let sentence = event_since(run, run.journal().length().saturating_sub(1));
        if !self.session.history.begin_step_back() {
            return self.show(Echo::Refused("this is the start of the run".into()));
        }
        self.finish_seek("Going back by one event", None);
        self.requests
            .push(Request::Time(Landing::StepBack(sentence)));
    }

    pub(crate) fn round_back(&mut self) {
        self.session.pause();
        self.session.history.begin_round_back();
        self.finish_seek("Going back by one round", None);
    }

    pub(crate) fn seek(&mut self, instant: SimTime) {
        self.session.pause();
        if instant == SimTime::ZERO {
            // The start comes before all events of the first instant.
            self.session.history.seek_start();
            self.requests.push(Request::Jump);
        } else if instant > self.session.history.live_at() {
            // Beyond the live edge the run has to be simulated.
            self.session.history.seek_live();
            self.requests.extend([
                Request::Jump,
                Request::Run(Until::To(Moment::end_of(instant))),
            ]);
        } else {
            self.session.history.begin_seek(instant);
            self.finish_seek(&format!("Going to {}", clock_label(instant)), None);
        }
    }

    pub(crate) fn seek_live(&mut self) {
        self.session.pause();
        let history = &mut self.session.history;
        let goes_to = history.current().goes_to();
        if history.is_live() && goes_to > history.live_at() {
            return self.seek(goes_to);
        }
        history.seek_live();
        self.requests.push(Request::Jump);
    }

    /// Moves to the next or previous mark on the timeline, and says what it is. A presenter stops at the `result` before it.
    pub(crate) fn go_to_mark(&mut self, way: Travel, result: Option<SimTime>, is_presenting: bool) {
        if let Some(result) = result {
            self.show(Echo::Idle);
            self.seek(result);
            return self.requests.push(Request::TellChoice);
        }

        let marks = self.session.history.marks();
        match (
            neighbour(&marks, self.session.run().now(), way == Travel::On),
            way,
        ) {
            (Some(at), _) => {
                let there = Vec::from_iter(
                    marks
                        .iter()
                        .filter(|mark| mark.at == at)
                        .map(|mark| mark.what.as_str()),
                );
                let sentence = format!("{}: {}", clock_label(at), there.join("; "));
                self.seek(at);
                self.requests
                    .push(Request::Time(Landing::Mark(at, sentence)));
            }
            // A presenter has four keys and expects each of them to do something.
            (None, Travel::On) if is_presenting => {
                self.requests.push(Request::Run(Until::Rounds(1)));
            }
            (None, Travel::Back) if is_presenting => self.round_back(),
            (None, way) => {
                let side = if way == Travel::On { "after" } else { "before" };
                let why: Rc<str> = format!("there is no mark {side} this instant").into();
                self.requests.extend([
                    Request::Echo(Echo::Refused(Rc::clone(&why))),
                    Request::Say(why),
                ]);
            }
        }
    }

    /// Says where a move has arrived.
    pub(crate) fn land(&mut self, landing: Landing) {
        let run = self.session.run();
        let now = clock_label(run.now());
        match landing {
            Landing::Mark(_, sentence) if self.session.is_seeking() => {
                self.session.set_done_message(sentence);
            }
            _ if self.session.is_seeking() => {}
            Landing::Step(before) => {
                let sentence = event_since(run, before)
                    .unwrap_or_else(|| format!("{now} there is nothing to see."));
                self.requests.extend([
                    Request::TellEvent(format!("At {sentence}")),
                    WriteStep::Trace(None).into(),
                ]);
            }
            Landing::StepBack(undone) => {
                let undone =
                    undone.map_or(String::new(), |sentence| format!(" Not yet: at {sentence}"));
                self.requests
                    .push(Request::TellEvent(format!("Back at {now}.{undone}")));
            }
            Landing::Mark(at, sentence) if run.now() == at => {
                self.requests.push(Request::Confirm(sentence));
            }
            // The seek has failed, and the command bar says why.
            Landing::Mark(..) => {}
        }
    }

    pub(crate) fn bookmark(&mut self) {
        let now = self.session.run().now();
        let history = &mut self.session.history;
        let is_there = history.current().bookmarks.iter().any(|(at, _)| *at == now);
        let echo = if is_there {
            history.forget_bookmark(now);
            Echo::Done(format!("removed the bookmark at {}", clock_label(now)).into())
        } else {
            match history.bookmark("bookmark") {
                Ok(()) => Echo::Done(format!("added a bookmark at {}", clock_label(now)).into()),
                Err(why) => Echo::Refused(why.into()),
            }
        };
        self.requests
            .extend([Request::Echo(echo), Request::Refresh(Changed::Run)]);
    }

    pub(crate) fn switch_run(&mut self, id: RunId) {
        self.session.pause();
        self.session.history.begin_switch(id);

        let name = &self.session.history.current().name;
        let what = format!("Going to run {name}");
        self.finish_seek(&what, Some(format!("this is run {name}")));
    }

    /// Deletes a run from the history, or says in the command bar why not.
    pub(crate) fn delete_run(&mut self, id: RunId) {
        self.session.pause();
        let name = self.session.history.run(id).map(|run| run.name.clone());
        let echo = match self.session.history.begin_delete(id) {
            Ok(()) => Echo::Done(format!("deleted run {}", name.unwrap_or_default()).into()),
            Err(why) => Echo::Refused(why.into()),
        };
        self.show(echo);
        self.finish_seek("Going to the previous run", None);
    }

    /// Completes the history's seek, at once if it is short. The command bar shows the result.
    fn finish_seek(&mut self, what: &str, done: Option<String>) {
        self.session.start_history_seek(what.to_owned(), done);
        self.requests.extend([Request::AdvanceSeek, Request::Jump]);
    }

    fn show(&mut self, echo: Echo) {
        self.requests.push(Request::Echo(echo));
    }
}
