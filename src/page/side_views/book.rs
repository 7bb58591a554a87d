//! The followed book in the views beside the room: its trace, and the replay that reads what the log has dropped.

use crate::analysis::book_trace::BookTrace;
use crate::analysis::exchange::Exchange;
use crate::analysis::news::Audience;
use crate::base::time::SimTime;
use crate::base::time_slice::{WORK_PER_LOOK, in_slices};
use crate::runs::history::{History, RunId};
use crate::simulation::Simulation;

#[derive(Default)]
pub(crate) struct FollowedBook {
    /// The run that the trace belongs to.
    run: Option<RunId>,
    pub trace: Option<BookTrace>,
    /// An earlier state of the run, and the time up to which the views need its log.
    replay: Option<(Box<Simulation>, SimTime)>,
    /// The messages that belong to the book without carrying it, and the number of commands and the end of the time that they cover.
    pub causes: Option<Exchange>,
    causes_of: Option<(usize, SimTime)>,
}

impl FollowedBook {
    pub(crate) fn is_replaying(&self) -> bool {
        self.replay.is_some()
    }

    /// Replays until `is_late` returns true, or the trace has all that it needs. Returns whether it has.
    pub(super) fn work(&mut self, live: &Simulation, is_late: &dyn Fn() -> bool) -> bool {
        let (Some(trace), Some((past, needed_until))) = (&mut self.trace, &mut self.replay) else {
            return true;
        };
        let slice = || {
            let followed = past.follow_until(live, SimTime::MAX, WORK_PER_LOOK);
            followed.expect("BUG: a run does not follow itself");
            trace.read(past);
            (trace.can_read(live) || trace.read_until > *needed_until).then_some(())
        };
        let is_done = in_slices(is_late, slice).is_some();
        if is_done {
            self.replay = None;
        }
        is_done
    }

    /// Reads on in the log, or begins another trace. `audience` is that of the live edge.
    pub(super) fn read(&mut self, history: &History, audience: &Audience) {
        let run = history.current();
        let news = audience.news;
        if self.run != Some(run.id) || self.trace.as_ref().is_none_or(|trace| trace.news != news) {
            // The tables tell when a book began only while its owner has it.
            let earliest = audience.hearers().map(|(_, hearing)| hearing.at).min();
            let began_at = earliest
                .filter(|_| audience.has(audience.origin))
                .unwrap_or(SimTime::ZERO);
            *self = Self {
                run: Some(run.id),
                trace: Some(BookTrace::begin(&history.checkpoint_before(began_at), news)),
                ..Self::default()
            };
        }

        if let Some(trace) = self
            .trace
            .as_mut()
            .filter(|trace| trace.can_read(run.live()))
        {
            trace.read(run.live());
        }
    }

    /// Updates the causes, for the time in which the book spreads. A flood has none, and a crowd has no space for them.
    pub(super) fn find_causes(&mut self, history: &History) {
        let live = history.current().live();
        let protocol = live.choice().about();
        let trace = self
            .trace
            .as_ref()
            .filter(|_| live.is_marked() && !protocol.floods);
        let Some(trace) = trace else {
            self.causes = None;
            self.causes_of = None;
            return;
        };

        let (from, until) = trace.window(trace.last_heard_at, live);
        let commands = live.commands().len();
        if self
            .causes_of
            .is_none_or(|(given, covered)| given != commands || covered < until)
        {
            // The window grows with each node that hears.
            let covered = until + until.since(from) + live.round();
            let began_at = trace.began_at().unwrap_or(from);
            // A digest may be on its way before the book is picked.
            let replay = history.retrace(began_at - live.round(), covered);
            self.causes = Exchange::of_causes(&replay, trace.news);
            self.causes_of = Some((commands, covered));
        }
    }

    /// Starts or ends the replay. It is needed for a gap that is in sight, or in which the book's audience has changed.
    pub(super) fn plan_replay(
        &mut self,
        history: &History,
        audience: &Audience,
        shown_until: SimTime,
    ) {
        let live = history.current().live();
        let Some(trace) = &self.trace else { return };
        let count = trace.count();
        let is_up_to_date = trace.began_at().is_some()
            && (count.heard, count.alive) == (audience.heard, audience.alive);
        let needed_until = if is_up_to_date {
            shown_until.max(audience.last_heard_at())
        } else {
            live.now()
        };

        let past = self.replay.take().map(|(past, _)| past);
        if !trace.can_read(live) && trace.read_until <= needed_until {
            let past =
                past.unwrap_or_else(|| Box::new(history.checkpoint_before(trace.read_until)));
            self.replay = Some((past, needed_until));
        }
    }
}
