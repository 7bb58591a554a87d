//! Idle events: those that change nothing but counters. Many of them in a row take a short cut, and are checked together.
//!
//! While one rumor spreads in synchronous rounds, most nodes have nothing to do in most rounds. In a flood most messages are
//! duplicates. The short cuts leave a run exactly as the usual way would.

use crate::base::heap::unshare;
use crate::base::time::SimTime;
use crate::invariants::Invariant;
use crate::network::Flight;
use crate::simulation::{Simulation, Status};

impl Simulation {
    /// Processes the next events while they are idle rounds at this instant, until [`work`](Self::work) is `enough`. Must follow an event.
    #[inline(never)]
    pub(super) fn pass_idle_rounds(&mut self, enough: u64) {
        let now = self.now();
        let after = self.settings.until_next_round(now);
        let Some(after) = after.filter(|_| now < self.next_interruption()) else {
            return;
        };
        let mut pass = |id, timer: &_| match self.members.get_mut(id) {
            Some(member)
                if member.status == Status::Up && member.node.is_idle(*timer, &self.choice) =>
            {
                unshare(&mut member.node).pass_idle_round();
                member.revision += 1;
                true
            }
            _ => false,
        };
        let mut rounds = 0;
        while self.work < enough && self.network.ring_again(after, &mut pass) {
            // The event, and the node's input.
            self.work += 2;
            rounds += 1;
        }
        self.events_of_instant += rounds;
        self.count_idle(rounds, rounds, 0);
    }

    /// Returns whether messages can be idle: none is logged, and nodes ignore a rumor for as long as they remember it.
    #[inline(always)]
    pub(super) fn has_idle_messages(&self) -> bool {
        self.is_only_measured && self.choice.about().floods && self.settings.forget().is_none()
    }

    /// Processes the next events while they are lost messages or ignored duplicates before `deadline`, until [`work`](Self::work) is
    /// `enough`. Only for a run that [has such](Self::has_idle_messages).
    #[inline(never)]
    pub(super) fn pass_idle_messages(&mut self, deadline: SimTime, enough: u64) {
        let limit = deadline.min(self.next_interruption());
        let is_ignored = |flight: &Flight| {
            self.members.get(flight.to).is_some_and(|member| {
                member.status == Status::Up && member.node.has_seen(&flight.packet)
            })
        };
        let (mut messages, mut duplicates, mut before) = (0, 0, self.network.now());
        while self.work < enough
            && let Some(has_arrived) = self.network.end_idly(limit, is_ignored)
        {
            let is_same_instant = std::mem::replace(&mut before, self.network.now()) == before;
            self.events_of_instant = self.events_of_instant * u64::from(is_same_instant) + 1;
            // The event, its entry in the log, and the node's input.
            self.work += 2 + u64::from(has_arrived);
            messages += 1;
            duplicates += u64::from(has_arrived);
        }
        self.usefulness.duplicates += duplicates;
        self.count_idle(messages, duplicates, duplicates);
    }

    /// Returns the next time at which an event has more to do than its own effect: a scheduled fault comes first, or a series gets a point.
    fn next_interruption(&self) -> SimTime {
        let point = self.series.next_at().min(self.traffic.next_at());
        self.schedules.next_at().map_or(point, |at| at.min(point))
    }

    /// Counts idle events, and the checks of them, of those that are inputs of nodes, and of those that are arrivals.
    #[inline(always)]
    fn count_idle(&mut self, events: u64, inputs: u64, arrivals: u64) {
        self.events += events;
        self.has_passed &= events == 0;
        self.check_conservation(events, None);
        // An event that breaks one of these is not idle.
        self.invariants.count(Invariant::Clock, events + arrivals);
        self.invariants.count(Invariant::Silence, inputs);
        self.invariants.count(Invariant::Versions, inputs);
    }
}
