//! Replays a part of the current run, and a little of its future, to record a trail: which rule each node applied, and why.
//!
//! A normal run records neither rules nor causes. So when the user follows an exchange (a message and all that it causes), this module
//! replays some seconds with a trail (`simulation/trail.rs`), up to a little beyond the present. `page/subject/exchange/search.rs` decides
//! how far the replay goes. `analysis/exchange.rs` then reads the steps and messages of the exchange from the trail, never from the log.

use std::ops::RangeInclusive;

use super::History;
use crate::base::time::SimTime;
use crate::runs::scheduled_run::ScheduledRun;
use crate::simulation::{Goal, Simulation};

/// The [work](Simulation::work) of one slice of a replay. It can be done between two frames.
const SLICE_WORK: u64 = 40_000;

/// A copy of the current run that goes through its past, and on as the run will without further commands of the user.
pub(crate) struct Scout<'a> {
    live: &'a ScheduledRun,
    copy: ScheduledRun,
    is_in_past: bool,
    work_left: u64,
}

impl Scout<'_> {
    /// Returns the run at the end of a later instant; `None` if the work is used up, or a command fails.
    pub(crate) fn advance(&mut self, to: SimTime) -> Option<&Simulation> {
        if self.is_in_past && to >= self.live.simulation.now() {
            self.copy = self.live.clone();
            self.is_in_past = false;
        }

        let work_before = self.copy.simulation.work();
        if self.is_in_past {
            self.copy
                .simulation
                .follow_until(&self.live.simulation, to, self.work_left)
                .ok()?;
        } else {
            self.copy
                .run_until(to, self.work_left, Goal::Nothing)
                .ok()?;
        }

        let run = &self.copy.simulation;
        self.work_left = self.work_left.saturating_sub(run.work() - work_before);
        (self.work_left > 0).then_some(run)
    }
}

impl History {
    /// Returns a scout that can go to `from` and beyond, with so much [work](Simulation::work).
    pub(crate) fn scout(&self, from: SimTime, work_max: u64) -> Scout<'_> {
        let live = &self.current().live;
        let is_in_past = from < self.live_at();
        let copy = if is_in_past {
            ScheduledRun::of(
                self.current()
                    .checkpoints
                    .before(super::is_before(from))
                    .restored(),
            )
        } else {
            live.clone()
        };
        Scout {
            live,
            copy,
            is_in_past,
            work_left: work_max,
        }
    }

    /// Returns the current run at `until`, or as far as one slice of work takes it, with a trail that begins at `from`. Beyond the live
    /// edge it is the run as it will be without further commands of the user.
    pub(crate) fn retrace(&self, from: SimTime, until: SimTime) -> Simulation {
        self.retrace_in_slices(from..=until, 1, &|_| false)
    }

    /// Returns the current run just before and just after the step that logged an entry at an instant. The second has the step's trail.
    pub(crate) fn around_entry(&self, number: u64, at: SimTime) -> Option<[Simulation; 2]> {
        let live = &self.current().live.simulation;
        let mut before = if at == SimTime::ZERO {
            live.unbegun_with_trail()
        } else {
            self.before(at)
        };
        let has_entry = |run: &Simulation| run.journal().length() > number;

        let mut scout = before.clone();
        scout.follow_to(live, at, u64::MAX, &has_entry).ok()?;
        let is_last_before = |run: &Simulation| run.steps() + 1 >= scout.steps();
        before.follow_to(live, at, u64::MAX, &is_last_before).ok()?;

        let mut after = before.clone().with_trail();
        after.follow_to(live, at, u64::MAX, &has_entry).ok()?;
        Some([before, after])
    }

    /// Does the same as [`retrace`](Self::retrace) in up to `slices` slices, and stops after the first that leaves a replay which
    /// `is_enough`.
    pub(crate) fn retrace_in_slices(
        &self,
        period: RangeInclusive<SimTime>,
        slices: u64,
        is_enough: &dyn Fn(&Simulation) -> bool,
    ) -> Simulation {
        let live = &self.current().live;
        let (from, until) = period.into_inner();
        // The commands that set a room up have sent messages already.
        let mut run = if from == SimTime::ZERO {
            live.simulation.unbegun_with_trail()
        } else {
            self.before(from).with_trail()
        };
        let work_max = run.work() + slices * SLICE_WORK;
        let next_slice = |run: &Simulation| work_max.saturating_sub(run.work()).min(SLICE_WORK);
        let is_done = |run: &Simulation| next_slice(run) == 0 || is_enough(run);

        loop {
            match run.follow_until(&live.simulation, until, next_slice(&run)) {
                Ok(true) if until > self.live_at() => break,
                Ok(false) if !is_done(&run) => {}
                _ => return run.with_flights_in_trail(),
            }
        }

        let mut future = live.resumed_at(run);
        loop {
            let work_before = future.simulation.work();
            // A command that fails ends the replay, as it stops playback.
            let has_failed = future
                .run_until(until, next_slice(&future.simulation), Goal::Nothing)
                .is_err();
            if has_failed || future.simulation.work() == work_before || is_done(&future.simulation)
            {
                return future.simulation.with_flights_in_trail();
            }
        }
    }
}
