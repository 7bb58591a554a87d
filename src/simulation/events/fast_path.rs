//! The short cut for plain events: those that reach their node at once, while no scheduled fault and no point of a series is due.
//!
//! Many of them are idle: they change nothing but counters. While one rumor spreads in synchronous rounds, most nodes have nothing to do in
//! most rounds. In a flood most messages are duplicates. The short cut leaves a run exactly as the usual way would.

use crate::base::heap::{CAN_PREFETCH, unshare};
use crate::base::time::{SimTime, Span};
use crate::network::{Delivered, FastOutcome, Flight};
use crate::node::Timer;
use crate::protocol::ProtocolConfig;
use crate::protocol::settings::{DEDUP, Rounds};
use crate::simulation::invariants::Invariant;
use crate::simulation::{Goal, NodeEntry, Simulation, Status};

/// The work of an idle round: one unit for the event, and one for the node's input.
const WORK_PER_ROUND: u64 = 2;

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

        // No plain event changes any of these, so they are computed once.
        let period = self.synchronous_period();
        let has_goal = goals != [Goal::Nothing; 2];
        let ignores_lost = self.may_ignore_lost(goals);
        let ignores_seen = self.may_ignore_seen();
        let is_whole = self.network.links.is_whole();
        // These only decide what is fetched early, so they may get out of date.
        let should_prefetch = self.should_prefetch();
        let should_read_ahead = self.should_read_ahead();

        let mut lost = 0;
        let mut duplicates = 0;
        let mut is_reached = self.is_either_reached(goals);
        while self.work < enough && !is_reached {
            if should_prefetch {
                self.look_far_ahead();
            } else if CAN_PREFETCH {
                self.look_ahead(ignores_seen);
            } else if should_read_ahead {
                self.read_ahead();
            }

            let before = self.now();
            let members = &self.members;
            let Some(outcome) = self.network.try_fast_delivery(
                limit,
                ignores_lost,
                is_whole,
                #[inline(always)]
                |flight| ignores_seen && is_duplicate(members.get(flight.to), flight),
            ) else {
                break;
            };
            self.begin_event(before);

            if outcome != FastOutcome::Delivered {
                let is_ignored = outcome == FastOutcome::Ignored;
                // The work is that of the usual way: one unit for the entry in the log, and one for a duplicate as the node's input.
                self.work += 1 + u64::from(is_ignored);
                lost += u64::from(outcome == FastOutcome::Lost);
                duplicates += u64::from(is_ignored);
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
            is_reached = has_goal && self.is_either_reached(goals);
            if let Some(period) = period
                && matches!(event, Delivered::Timer(..))
                && !is_reached
            {
                self.pass_idle_rounds(period, enough);
            }
        }

        self.outputs = outputs;
        self.usefulness.duplicates += duplicates;
        // The usual way checks once for each lost message.
        self.check_conservation(lost, None);
        self.work >= enough || is_reached
    }

    /// Returns the length of a round, if there are rounds and they are synchronous.
    #[inline(always)]
    fn synchronous_period(&self) -> Option<Span> {
        if self.settings.rounds() == Rounds::Synchronous {
            self.settings.gossip()
        } else {
            None
        }
    }

    /// Returns whether it is enough to count a lost message: the run does not log it, and no goal waits for a loss.
    #[inline(always)]
    fn may_ignore_lost(&self, goals: [Goal; 2]) -> bool {
        let awaits_loss = goals.iter().any(|goal| matches!(goal, Goal::Loss { .. }));
        self.mode.is_only_measured() && !awaits_loss
    }

    /// Returns whether it is enough to count a rumor that its receiver has seen. In a flood, a node ignores a rumor for as long as it
    /// remembers it.
    #[inline(always)]
    fn may_ignore_seen(&self) -> bool {
        !self.mode.is_checked()
            && self.choice.about().floods
            && self.settings.forget().is_none()
            && self.settings.is_on(DEDUP)
    }

    /// Returns whether at least one of two goals is reached.
    #[inline(always)]
    fn is_either_reached(&self, goals: [Goal; 2]) -> bool {
        self.is_reached(goals[0]) || self.is_reached(goals[1])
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
        let most = enough.saturating_sub(self.work).div_ceil(WORK_PER_ROUND);
        let rounds = self
            .network
            .repeat_aligned_timers(period, most, |id, timer| {
                pass_round_if_idle(members.get_mut(id), timer, choice)
            });
        if rounds == 0 {
            return;
        }

        // Counts the events and checks that the usual way would have counted.
        self.work += WORK_PER_ROUND * rounds;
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
        let next_sample = self
            .series
            .next_at()
            .min(self.traffic.next_at())
            .min(self.watch.next_at());
        self.schedules
            .next_at()
            .map_or(next_sample, |fault_at| fault_at.min(next_sample))
    }
}

/// Lets a running node pass the round that `timer` begins, if the node has nothing to do in it. Returns whether it did.
#[inline(always)]
fn pass_round_if_idle(
    member: Option<&mut NodeEntry>,
    timer: &Timer,
    choice: &ProtocolConfig,
) -> bool {
    let Some(member) = member else {
        return false;
    };

    let is_idle = member.status == Status::Up && member.node.is_idle(*timer, choice);
    if is_idle {
        unshare(&mut member.node).pass_idle_round();
        member.revision += 1;
    }
    is_idle
}

/// Returns whether the receiver of a message is known to have seen it.
#[inline(always)]
fn is_duplicate(receiver: Option<&NodeEntry>, flight: &Flight) -> bool {
    matches!(receiver, Some(receiver) if receiver.node.has_seen(&flight.packet))
}
