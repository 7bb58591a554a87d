//! The short cut for plain events: those that reach their node at once, while no scheduled fault and no point of a series is due.
//!
//! Many of them are idle: they change nothing but counters. While one rumor spreads in synchronous rounds, most nodes have nothing to do in
//! most rounds. In a flood most messages are duplicates. The short cut leaves a run exactly as the usual way would.

use crate::base::heap::{CAN_PREFETCH, unshare};
use crate::base::time::{SimTime, Span};
use crate::invariants::Invariant;
use crate::network::{Delivered, FastOutcome, Flight};
use crate::settings::Rounds;
use crate::simulation::{Goal, NodeEntry, Simulation, Status};

impl Simulation {
    /// Processes the next events for as long as they are plain and before `deadline`. Returns whether it has stopped because a goal is
    /// reached or [`work`](Self::work) is `enough`.
    #[inline(never)]
    pub(super) fn process_fast_events(
        &mut self,
        goals: [Goal; 2],
        deadline: SimTime,
        enough: u64,
    ) -> bool {
        let mut outputs = std::mem::take(&mut self.outputs);
        let mut limit = deadline.min(self.next_interruption());
        let is_synchronous = self.settings.rounds() == Rounds::Synchronous;
        let period = self.settings.gossip().filter(|_| is_synchronous);
        let has_goal = goals != [Goal::Nothing; 2];
        let awaits_loss = goals.iter().any(|goal| matches!(goal, Goal::Loss { .. }));
        let ignores_lost = self.mode.is_only_measured() && !awaits_loss;
        // A flooding node ignores a rumor for as long as it remembers it.
        let ignores_seen = !self.mode.is_checked()
            && self.choice.about().floods
            && self.settings.forget().is_none();
        let is_large = self.is_large();
        let is_whole = self.network.links.is_whole();
        let mut lost = 0;
        let mut duplicates = 0;
        let mut is_reached = self.is_reached(goals[0]) || self.is_reached(goals[1]);
        while self.work < enough && !is_reached {
            if is_large {
                self.look_far_ahead();
            } else if CAN_PREFETCH {
                self.look_ahead(ignores_seen);
            }
            let before = self.now();
            let members = &self.members;
            let Some(plain) = self.network.try_fast_delivery(
                limit,
                (ignores_lost, is_whole),
                #[inline(always)]
                |flight| ignores_seen && is_duplicate(members.get(flight.to), flight),
            ) else {
                break;
            };
            self.begin_event(before);
            if plain != FastOutcome::Delivered {
                // Its entry in the log, and the node's input.
                self.work += 1 + u64::from(plain == FastOutcome::Ignored);
                lost += u64::from(plain == FastOutcome::Lost);
                duplicates += u64::from(plain == FastOutcome::Ignored);
                continue;
            }
            let delivery = self.network.collect();
            let event = delivery.open();
            match event {
                Delivered::Message(flight) => self.receive(flight, &mut outputs),
                Delivered::Timer(id, timer) => self.wake(id, timer, &mut outputs),
            }
            self.end_event();
            if self.schedules.has_poison() {
                // The news may have scheduled a freeze.
                limit = limit.min(self.next_interruption());
            }
            is_reached = has_goal && (self.is_reached(goals[0]) || self.is_reached(goals[1]));
            if let (Delivered::Timer(..), Some(period), false) = (event, period, is_reached) {
                self.pass_idle_rounds(period, enough);
            }
        }
        self.outputs = outputs;
        self.usefulness.duplicates += duplicates;
        self.check_conservation(lost, None);
        self.work >= enough || is_reached
    }

    /// Processes the next events while they are idle rounds at this instant, until [`work`](Self::work) is `enough`.
    /// Must follow a plain event.
    #[inline(never)]
    fn pass_idle_rounds(&mut self, period: Span, enough: u64) {
        // Only from the beginning of a round is the next one a whole period away.
        if !self.now().as_micros().is_multiple_of(period.as_micros()) {
            return;
        }
        let members = &mut self.members;
        let choice = &self.choice;
        let pass = |id, timer: &_| match members.get_mut(id) {
            Some(member) if member.status == Status::Up && member.node.is_idle(*timer, choice) => {
                unshare(&mut member.node).pass_idle_round();
                member.revision += 1;
                true
            }
            _ => false,
        };
        // The work of each is the event, and the node's input.
        let most = enough.saturating_sub(self.work).div_ceil(2);
        let rounds = self.network.repeat_aligned_timers(period, most, pass);
        if rounds == 0 {
            return;
        }
        self.work += 2 * rounds;
        self.events += rounds;
        self.events_of_instant += rounds;
        self.check_conservation(rounds, None);
        // A round that breaks one of these is not idle.
        for invariant in [Invariant::Clock, Invariant::Silence, Invariant::Versions] {
            self.invariants.count(invariant, rounds);
        }
    }

    /// Returns the next time at which an event has more to do than its own effect: a scheduled fault or a poll comes
    /// first, or a series gets a point.
    fn next_interruption(&self) -> SimTime {
        let point = self
            .series
            .next_at()
            .min(self.traffic.next_at())
            .min(self.watch.next_at());
        self.schedules.next_at().map_or(point, |at| at.min(point))
    }
}

/// Returns whether the receiver of a message is known to have seen it.
#[inline(always)]
fn is_duplicate(receiver: Option<&NodeEntry>, flight: &Flight) -> bool {
    matches!(receiver, Some(receiver) if receiver.node.has_seen(&flight.packet))
}
