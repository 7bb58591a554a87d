//! Long work between two frames, one thing at a time: the experiment in the open window, *What if*, and then the charts.
//! It waits while playback or a seek moves the run.

use super::Model;
use super::changes::Change;
use crate::page::action::View;
use crate::page::env::Stopwatch;
use crate::page::panels::SeedRunsStatus;

/// The interval between updates of a progress display, in milliseconds.
const SHOWN_MS: f64 = 250.0;

/// Long work, in the order in which it is done.
#[derive(Clone, Copy)]
enum Work {
    /// The experiment in the open window.
    Experiment,
    /// The runs of *What if*.
    WhatIf,
    /// The replay of the followed book's spread.
    BookReplay,
    /// The replay of what the log has dropped.
    LogReplay,
    /// The replay of a rumor.
    RumorReplay,
    /// The state of the run in which a rumor began.
    Beginning,
    /// The failures in copies of the run.
    Failures,
    /// The runs with other seeds.
    Seeds,
    /// The rooms in which the user's protocol is tried.
    Rooms,
    /// The search for a bug.
    Bugs,
    /// The check of a puzzle.
    Puzzle,
}

impl Work {
    /// Returns its time per frame in milliseconds: more if the user waits for it.
    fn budget_ms(self) -> f64 {
        match self {
            Self::WhatIf | Self::BookReplay | Self::LogReplay | Self::RumorReplay | Self::Rooms => {
                12.0
            }
            Self::Experiment | Self::Bugs | Self::Puzzle => 9.0,
            Self::Beginning | Self::Failures | Self::Seeds => 5.0,
        }
    }
}

impl Model {
    /// Returns the work to do next for what is visible.
    fn next_work(&mut self) -> Option<Work> {
        let is_hunting = self
            .screens
            .write
            .hunt(&self.route)
            .is_some_and(|hunt| hunt.is_running());
        let job = self.screens.job(&self.route);
        let charts = &self.charts;
        let has_curves = self.stage.view == View::Curves;
        let has_rumor = has_curves || self.stage.view == View::Tree;
        let all = [
            (job.is_some_and(|job| job.is_running()), Work::Experiment),
            (self.what_if.is_working(), Work::WhatIf),
            (is_hunting, Work::Bugs),
            (
                self.screens
                    .lesson
                    .puzzle
                    .as_ref()
                    .is_some_and(|puzzle| puzzle.is_checking()),
                Work::Puzzle,
            ),
            (self.screens.write.is_trying(), Work::Rooms),
            (self.book.is_replaying(), Work::BookReplay),
            (has_rumor && charts.log_replay.is_some(), Work::LogReplay),
            (
                has_rumor && charts.rumor_replay.is_some(),
                Work::RumorReplay,
            ),
            (has_curves && charts.looking_back.is_some(), Work::Beginning),
            (has_curves && charts.is_trying_failures(), Work::Failures),
            (
                has_curves && matches!(charts.seeds, SeedRunsStatus::Going(_)),
                Work::Seeds,
            ),
        ];
        all.into_iter()
            .find_map(|(waits, work)| waits.then_some(work))
    }

    /// Returns whether there is long work to do.
    pub(crate) fn is_working(&mut self) -> bool {
        self.next_work().is_some()
    }

    /// Advances a replay that the open view waits for. Unlike other long work, it goes on while the room plays.
    pub(super) fn work_for_chart(&mut self, now_ms: f64) {
        let is_for_chart = (self.charts.retold.is_some() || self.book.is_replaying())
            && matches!(
                self.next_work(),
                Some(Work::BookReplay | Work::LogReplay | Work::RumorReplay)
            );
        if is_for_chart || self.what_if.is_working() {
            self.work(now_ms, &Stopwatch::start(&self.env));
        }
    }

    /// Advances the long work; returns whether to render.
    pub(super) fn work(&mut self, now_ms: f64, stopwatch: &Stopwatch) -> bool {
        let Some(work) = self.next_work() else {
            return false;
        };
        let is_late = || stopwatch.is_over(work.budget_ms());
        let history = &self.session.history;
        let charts = &mut self.charts;
        let is_done = match work {
            Work::Experiment => {
                let before_ms = self.pace.job_frame_ms.replace(now_ms);
                let job = self.screens.job(&self.route);
                job.is_none_or(|job| {
                    job.spend(now_ms - before_ms.unwrap_or(now_ms));
                    self.env.advance_job(job, &is_late);
                    !job.is_running()
                })
            }
            Work::WhatIf => self.work_on_what_if(now_ms, &is_late),
            Work::BookReplay => self.book.work(history.current().live(), &is_late),
            Work::LogReplay => {
                let live = history.current().live();
                charts
                    .log_replay
                    .as_mut()
                    .is_none_or(|replay| replay.work(live, &is_late))
            }
            Work::RumorReplay => {
                let live = history.current().live();
                let rumor_replay = charts.rumor_replay.as_mut();
                rumor_replay.is_none_or(|rumor_replay| rumor_replay.work(live, &is_late))
            }
            Work::Beginning => charts.look_back(history, &is_late),
            Work::Failures => {
                let survival = charts
                    .survival
                    .as_mut()
                    .and_then(|(_, trials)| trials.as_mut());
                survival.is_none_or(|survival| survival.work(&is_late))
            }
            Work::Rooms => {
                let is_done = self.screens.write.work(&is_late);
                if is_done {
                    self.screens.write.note_progress(&*self.env);
                }
                is_done
            }
            Work::Bugs => {
                self.with_screens(|screens, cx| screens.write.advance_search(&is_late, cx))
            }
            Work::Puzzle => {
                self.with_screens(|screens, cx| screens.lesson.check_puzzle(&is_late, cx))
            }
            Work::Seeds => charts.job.as_mut().is_none_or(|(_, job)| {
                self.env.advance_job(job, &is_late);
                job.is_over()
            }),
        };
        if !is_done && now_ms - self.pace.worked_ms < SHOWN_MS {
            return false;
        }
        self.pace.worked_ms = now_ms;
        match work {
            Work::Experiment if is_done => {
                self.with_screens(|screens, cx| screens.experiments.follow_job(cx));
            }
            Work::Experiment | Work::Rooms | Work::Bugs => {}
            Work::Puzzle => self.changed(Change::Run),
            Work::BookReplay | Work::Beginning => self.changed(Change::Charts),
            Work::WhatIf => self.changed(Change::WhatIf),
            Work::LogReplay => self.show_log_replay(is_done),
            Work::RumorReplay => self.show_rumor_replay(is_done),
            Work::Failures => self.show_failures(is_done),
            Work::Seeds => self.show_seeds(is_done),
        }
        true
    }
}
