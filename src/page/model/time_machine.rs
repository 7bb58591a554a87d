//! Moves within the run: steps, seeks and marks.

use super::Model;
use super::changes::Change;
use crate::analysis::caption::event_since;
use crate::base::time::{SimTime, clock_label};
use crate::command::{Moment, Until};
use crate::page::action::Travel;
use crate::page::caption::Notice;
use crate::page::feedback::echo::Echo;
use crate::runs::history::RunId;
use crate::runs::timeline::neighbour;

impl Model {
    pub(super) fn step_event(&mut self) {
        let before = self.session.run().journal().length();
        match self.session.step() {
            Ok(true) if self.session.is_seeking() => self.changed(Change::Run),
            Ok(true) => {
                let sentence = event_since(self.session.run(), before);
                let nothing = || {
                    format!(
                        "{} there is nothing to see.",
                        clock_label(self.session.run().now())
                    )
                };
                let sentence = format!("At {}", sentence.unwrap_or_else(nothing));
                self.changed(Change::Run);
                self.notify(Notice::Event(sentence.clone()));
                self.say(sentence);
                self.trace(None);
            }
            Ok(false) => {
                self.bar.echo =
                    Echo::Refused("nothing is left to happen; give a command, like new 12".into());
            }
            Err(why) => self.bar.echo = Echo::Refused(why.into()),
        }
    }

    pub(super) fn step_back(&mut self) {
        self.session.pause();
        // The last event in the log is the one that is undone.
        let run = self.session.run();
        let sentence = event_since(run, run.journal().length().saturating_sub(1));
        if !self.session.history.begin_step_back() {
            self.bar.echo = Echo::Refused("this is the start of the run".into());
            return;
        }
        self.finish_seek("Going back by one event", None);
        let what = sentence.map_or(String::new(), |sentence| format!(" Not yet: at {sentence}"));
        if self.session.is_seeking() {
            return;
        }
        let at = clock_label(self.session.run().now());
        self.notify(Notice::Event(format!("Back at {at}.{what}")));
        self.say(format!("Back at {at}.{what}"));
    }

    /// Completes the history's seek, at once if it is short. The command bar shows the result.
    pub(super) fn finish_seek(&mut self, what: &str, done: Option<String>) {
        self.session.start_history_seek(what.to_owned(), done);
        let _ = self.advance_briefly();
        self.jumped();
    }

    pub(super) fn seek(&mut self, instant: SimTime) {
        self.session.pause();
        if instant == SimTime::ZERO {
            // The start comes before all events of the first instant.
            self.session.history.seek_start();
            self.jumped();
        } else if instant > self.session.history.live_at() {
            // Beyond the live edge the run has to be simulated.
            self.session.history.seek_live();
            self.jumped();
            // If it fails, the command bar says why.
            let _ = self.seek_until(&Until::To(Moment::end_of(instant)));
        } else {
            self.session.history.begin_seek(instant);
            self.finish_seek(&format!("Going to {}", clock_label(instant)), None);
        }
    }

    pub(super) fn seek_live(&mut self) {
        self.session.pause();
        let history = &mut self.session.history;
        let goes_to = history.current().goes_to();
        if history.is_live() && goes_to > history.live_at() {
            return self.seek(goes_to);
        }
        history.seek_live();
        self.jumped();
    }

    /// Moves to the next or previous mark on the timeline and says what it is. A presenter also stops at the results in between.
    pub(super) fn go_to_mark(&mut self, way: Travel) {
        let now = self.session.run().now();
        let marks = self.session.history.marks();
        let mark = neighbour(&marks, now, way == Travel::On);
        if self.mode.is_presenting
            && let Some(result) = self.result_before_mark(way, mark)
        {
            self.bar.echo = Echo::Idle;
            self.seek(result);
            return self.tell_choice();
        }

        let Some(at) = mark else {
            // A presenter has four keys and expects each of them to do something.
            if self.mode.is_presenting {
                return match way {
                    // If it fails, the command bar says why.
                    Travel::On => drop(self.seek_until(&Until::Rounds(1))),
                    Travel::Back => self.round_back(),
                };
            }
            let why = match way {
                Travel::On => "there is no mark after this instant",
                Travel::Back => "there is no mark before this instant",
            };
            self.bar.echo = Echo::Refused(why.into());
            return self.say(why);
        };
        self.seek(at);
        let there: Vec<&str> = (marks.iter())
            .filter(|mark| mark.at == at)
            .map(|mark| mark.what.as_str())
            .collect();
        let sentence = format!("{}: {}", clock_label(at), there.join("; "));
        if self.session.is_seeking() {
            return self.session.set_done_message(sentence);
        }
        if self.session.run().now() != at {
            // If it fails, the command bar says why.
            return;
        }
        self.bar.echo = Echo::Done(sentence.clone().into());
        self.say(sentence);
    }

    pub(super) fn round_back(&mut self) {
        self.session.pause();
        self.session.history.begin_round_back();
        self.finish_seek("Going back by one round", None);
    }

    pub(super) fn switch_run(&mut self, id: RunId) {
        self.session.pause();
        self.session.history.begin_switch(id);
        std::rc::Rc::make_mut(&mut self.lanes.aspect).event = None;
        let name = &self.session.history.current().name;
        let what = format!("Going to run {name}");
        self.finish_seek(&what, Some(format!("this is run {name}")));
    }

    pub(super) fn bookmark(&mut self) {
        let now = self.session.run().now();
        let history = &mut self.session.history;
        let is_there = history.current().bookmarks.iter().any(|(at, _)| *at == now);
        self.bar.echo = if is_there {
            history.forget_bookmark(now);
            Echo::Done(format!("removed the bookmark at {}", clock_label(now)).into())
        } else {
            match history.bookmark("bookmark") {
                Ok(()) => Echo::Done(format!("added a bookmark at {}", clock_label(now)).into()),
                Err(why) => Echo::Refused(why.into()),
            }
        };
        self.changed(Change::Run);
    }

    /// Refreshes the page after a jump in time or to another run. During a long seek, it shows
    /// the checkpoint where the seek started until the target is reached.
    pub(super) fn jumped(&mut self) {
        self.close_message();
        self.snapshotter.forget();
        self.story.subject.jump();
        self.story.pacer.interrupt();
        self.inspector.log.filter.before = None;
        self.pace.seek_since_ms = None;
        self.pace.is_unseen = self.session.history.is_seeking();
        self.changed(Change::Run);
    }
}
