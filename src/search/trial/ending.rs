//! The end of a run: the decision whether the room has settled, or never will.

use super::{Patience, SearchRun, is_delayed};
use crate::base::time::SimTime;
use crate::network::Flight;
use crate::protocol::Question;
use crate::search::fairness::{HOPS_MAX, is_agreement_expected, is_full_mesh, living_nodes};
use crate::search::subject::RoundsToSilence;
use crate::search::verdict::{Failure, Symptom, Verdict};
use crate::simulation::question::POLL_PERIOD;

/// The faults of a random run end early when so many messages wait for frozen nodes. More would push IDs out of `this.seen` while their
/// messages are still in flight, and so start a storm that is not the protocol's fault.
const WAITING_MESSAGES_MAX: usize = 400;
/// Messages multiply if their number has grown by a fifth in each of so many rounds without a fault, and is large.
const GROWING_ROUNDS_MIN: u32 = 2;

/// A random run ends early if nothing has disturbed its agreement for so many rounds after the last command.
const ROUNDS_TO_END_EARLY: u64 = 20;
/// The rounds for which all answers have to stay right. A dead member can come back long after it was dropped.
const STEADY_ROUNDS: u64 = 3;
const STEADY_ROUNDS_FOR_MEMBERSHIP: u64 = 30;

/// The rounds without a fault and without progress after which a room is suspected of never agreeing.
const ROUNDS_TO_SUSPICION: u64 = 30;
/// The rounds without a message after which a room has fallen silent.
const SILENT_ROUNDS: u64 = 12;
/// The suspicion is certain after so many rounds, and so many more for each pair of nodes.
const ROUNDS_TO_CERTAINTY: u64 = 3_000;
const ROUNDS_TO_CERTAINTY_PER_PAIR: u64 = 100;
/// A protocol may be slow because it sends little. One that has sent so many messages, or worked so much, gets fewer rounds.
const CHEAP_WAIT_MESSAGES_MAX: u64 = 15_000;
const CHEAP_RUN_WORK_MAX: u64 = 10_000_000;
const ROUNDS_TO_CERTAINTY_IF_COSTLY: u64 = 400;
/// The same for a failure detector. It is of no use if it forgets a dead member only by chance, after an hour.
const ROUNDS_TO_CERTAINTY_FOR_MEMBERSHIP: u64 = 200;
/// In any case a room gets so many times as long as its progress since the latest fault has taken.
const WAIT_TO_PROGRESS_RATIO_MIN: u64 = 20;
/// The rounds after the last command in which random faults have to end.
const FAULT_ROUNDS_MAX: u64 = 20_000;

/// What a run has done since its latest fault or command.
#[derive(Debug, Default)]
pub(super) struct WaitState {
    /// The time of that fault or command.
    began_at: SimTime,
    /// The latest progress, or else that fault.
    last_progress: TrafficSample,
    /// The highest value of [`SearchRun::progress`] so far.
    best_progress: u64,
    suspicion: Option<SuspectedSymptom>,
    /// The end of the latest round in which a message was sent.
    last_sending_round_end: TrafficSample,
    /// The messages of the latest round, and for how many rounds their number has been growing.
    messages_in_round: u64,
    growing_rounds: u32,
    /// The number of the last message that was sent before the room had settled.
    last_awaited_flight_number: Option<u64>,
}

/// An instant, and the messages sent until then.
#[derive(Clone, Copy, Debug, Default)]
struct TrafficSample {
    at: SimTime,
    messages_sent: u64,
}

#[derive(Clone, Copy, Debug)]
struct SuspectedSymptom {
    since: SimTime,
    /// Whether the nodes agree, and the suspicion is that they never fall silent.
    do_nodes_agree: bool,
}

impl SearchRun {
    /// Begins the wait for agreement anew, after a fault or a command.
    pub(super) fn restart_wait(&mut self) {
        self.wait_state = WaitState {
            began_at: self.room.now(),
            last_progress: self.sample_traffic(),
            last_sending_round_end: self.wait_state.last_sending_round_end,
            messages_in_round: self.wait_state.messages_in_round,
            ..WaitState::default()
        };
    }

    fn sample_traffic(&self) -> TrafficSample {
        TrafficSample {
            at: self.room.now(),
            messages_sent: self.messages_sent(),
        }
    }

    /// Returns the verdict, if the room has settled or never will.
    pub(super) fn judge_round(&mut self) -> Option<Verdict> {
        let now = self.room.now();
        let new_message_count =
            self.messages_sent() - self.wait_state.last_sending_round_end.messages_sent;
        if new_message_count > 0 {
            self.wait_state.last_sending_round_end = self.sample_traffic();
        }
        if now < self.plan.last_command_at() {
            self.end_faults_if_crowded();
            return None;
        }
        self.note_growth(new_message_count);
        if self.wait_state.growing_rounds >= GROWING_ROUNDS_MIN
            && new_message_count > 10 * self.cascade_max()
        {
            return Some(Verdict::Failed(
                Symptom::TooManyInRound(new_message_count).into_failure_at(now),
            ));
        }
        if self.room.network().flights_unsorted().any(is_delayed) {
            self.restart_wait();
            return None;
        }
        let living_count = living_nodes(&self.room).len();
        let needs_full_mesh =
            self.is_random_membership_run() && self.subject.kept_topology.is_none();
        if living_count == 0 || needs_full_mesh && !is_full_mesh(&self.room) {
            return Some(Verdict::Unjudged);
        }
        let do_nodes_agree = self.is_agreement_satisfied();
        // A protocol that falls silent in a quiet room has to do so after faults too, unless it waits for a dead node.
        let are_all_alive = living_count == self.room.members().len();
        let rounds_to_silence = self
            .rounds_to_silence()
            .filter(|_| do_nodes_agree && are_all_alive);
        let silent_rounds = SILENT_ROUNDS * self.subject.round_stretch_factor();
        let has_sent_lately =
            now < self.wait_state.last_sending_round_end.at + self.span_of_rounds(silent_rounds);
        if do_nodes_agree && !(rounds_to_silence.is_some() && has_sent_lately) {
            self.wait_state.suspicion = None;
            return (self.has_watched_agreement() && self.check_settled())
                .then_some(Verdict::Passed);
        }
        self.judge_unsettled_room(
            do_nodes_agree,
            rounds_to_silence.map_or(0, |rounds| 2 * rounds + silent_rounds),
        )
    }

    /// Returns whether all nodes know all favourites, or have been right about a script's question for long enough.
    fn is_agreement_satisfied(&self) -> bool {
        match self.subject.question {
            None => self.subject.may_disagree || self.room.coverage().is_complete(),
            Some(Question::Members | Question::Leader) => self.has_been_right_for(
                STEADY_ROUNDS_FOR_MEMBERSHIP * self.subject.round_stretch_factor(),
            ),
            Some(_) => self.has_been_right_for(STEADY_ROUNDS * self.subject.round_stretch_factor()),
        }
    }

    fn has_been_right_for(&self, rounds: u64) -> bool {
        self.room
            .agreed_at()
            .is_some_and(|since| self.room.now() >= since + self.span_of_rounds(rounds))
    }

    /// Returns a number that grows as the room comes closer to agreement.
    fn progress(&self) -> u64 {
        match self.subject.question {
            Some(_) => self.room.right_ppm().into(),
            None => self.room.coverage().pairs().0,
        }
    }

    /// Notes the messages of a round, and whether they are a fifth more than in the round before.
    fn note_growth(&mut self, messages: u64) {
        let previous_messages = std::mem::replace(&mut self.wait_state.messages_in_round, messages);
        let has_grown = 5 * messages > 6 * previous_messages;
        self.wait_state.growing_rounds = if has_grown {
            self.wait_state.growing_rounds + 1
        } else {
            0
        };
    }

    /// Judges a room that does not agree, or does not fall silent although it has had `extra_rounds` for that.
    ///
    /// Progress begins the wait anew. After some rounds without it the room is suspected, and fails when the patience runs out. A room
    /// whose faults do not end, or whose nodes are not connected, gets no such verdict.
    fn judge_unsettled_room(&mut self, do_nodes_agree: bool, extra_rounds: u64) -> Option<Verdict> {
        // The answers are right, only not for long enough yet.
        if !do_nodes_agree && self.subject.question.is_some() && self.has_been_right_for(1) {
            return None;
        }
        let progress = self.progress();
        let has_suspicion_changed = self
            .wait_state
            .suspicion
            .is_some_and(|suspicion| suspicion.do_nodes_agree != do_nodes_agree);
        if progress > self.wait_state.best_progress || has_suspicion_changed {
            self.wait_state.best_progress = progress.max(self.wait_state.best_progress);
            self.wait_state.last_progress = self.sample_traffic();
            self.wait_state.suspicion = None;
        }
        if self.wait_state.began_at
            > self.plan.last_command_at() + self.span_of_rounds(FAULT_ROUNDS_MAX)
        {
            return Some(Verdict::Unjudged);
        }
        if !self.has_no_progress_for(ROUNDS_TO_SUSPICION + extra_rounds) {
            return None;
        }
        let is_out_of_patience = self.is_out_of_patience();
        if (is_out_of_patience || self.wait_state.suspicion.is_none())
            && !is_agreement_expected(&self.room)
        {
            return Some(if do_nodes_agree {
                Verdict::Passed
            } else {
                Verdict::Unjudged
            });
        }
        // An answer that has just become right was wrong at the poll before.
        let right_since = self.room.agreed_at().filter(|_| !do_nodes_agree);
        let since = right_since.map_or(self.room.now(), |at| {
            SimTime::from_micros(at.as_micros().saturating_sub(POLL_PERIOD.as_micros()))
        });
        self.wait_state.suspicion.get_or_insert(SuspectedSymptom {
            since,
            do_nodes_agree,
        });
        self.suspected_failure()
            .filter(|_| is_out_of_patience)
            .map(Verdict::Failed)
    }

    /// Returns whether so many rounds have passed without progress.
    fn has_no_progress_for(&self, rounds: u64) -> bool {
        self.room.now() >= self.wait_state.last_progress.at + self.span_of_rounds(rounds)
    }

    fn is_out_of_patience(&self) -> bool {
        if matches!(self.patience, Patience::Short(factor) if self.has_no_progress_for(factor * ROUNDS_TO_SUSPICION))
        {
            return true;
        }
        let last_progress = self.wait_state.last_progress;
        let stretch_factor = self.subject.round_stretch_factor();
        let (_, pair_count) = self.room.coverage().pairs();
        let is_costly = self.messages_sent() - last_progress.messages_sent
            > CHEAP_WAIT_MESSAGES_MAX
            || self.room.work() > CHEAP_RUN_WORK_MAX;
        let rounds = if self.subject.has_question_about_nodes() {
            ROUNDS_TO_CERTAINTY_FOR_MEMBERSHIP
        } else if is_costly {
            ROUNDS_TO_CERTAINTY_IF_COSTLY
        } else {
            ROUNDS_TO_CERTAINTY + ROUNDS_TO_CERTAINTY_PER_PAIR * pair_count
        };
        let waited_us = self.room.now().since(last_progress.at).as_micros();
        self.has_no_progress_for(stretch_factor * rounds)
            && waited_us
                >= WAIT_TO_PROGRESS_RATIO_MIN
                    * last_progress.at.since(self.wait_state.began_at).as_micros()
    }

    /// Returns the failure that the room is suspected of.
    pub(super) fn suspected_failure(&self) -> Option<Failure> {
        let SuspectedSymptom {
            since,
            do_nodes_agree,
        } = self.wait_state.suspicion?;
        let waited = self.room.now().since(self.wait_state.last_progress.at);
        let symptom = match self.subject.question {
            _ if do_nodes_agree => Symptom::NeverSilent(waited),
            Some(_) => Symptom::WrongAnswers(waited),
            None => Symptom::Disagreement(waited),
        };
        Some(symptom.into_failure_at(since))
    }

    /// Returns the rounds after which a room like this one falls silent without faults, if it does.
    fn rounds_to_silence(&self) -> Option<u64> {
        // Some protocols fall silent between two nodes, but not once a message comes twice. So the silence of two is
        // expected only after a loss.
        let traffic = self.room.network().tally();
        let is_pair_with_loss =
            self.room.members().len() == 2 && traffic.lost + traffic.dropped > 0;
        let RoundsToSilence {
            with_two_nodes,
            with_three_nodes,
        } = self.subject.rounds_to_silence;
        with_three_nodes.or(with_two_nodes.filter(|_| is_pair_with_loss))
    }

    /// Gives the remaining commands of a random run now, if too many messages wait.
    fn end_faults_if_crowded(&mut self) {
        let waiting = self
            .room
            .network()
            .flights_unsorted()
            .filter(|flight| flight.waits());
        if self.plan.is_random && waiting.count() > WAITING_MESSAGES_MAX {
            self.plan.earliest_end = self.room.now();
            for (at, _) in &mut self.plan.commands[self.command_acceptances.len()..] {
                *at = self.plan.earliest_end;
            }
        }
    }

    /// Returns whether a room that agrees has had its time, and the messages of that time have had all their consequences.
    fn check_settled(&mut self) -> bool {
        // Without agreement to wait for, news gets the time to cross the room.
        let rounds = if self.subject.may_disagree {
            HOPS_MAX.into()
        } else {
            2
        };
        let now = self.room.now();
        let may_end_early = self.plan.is_random
            && self.subject.rules.is_empty()
            && !self.subject.may_disagree
            && self.has_been_right_for(ROUNDS_TO_END_EARLY)
            && now >= self.wait_state.began_at + self.span_of_rounds(ROUNDS_TO_END_EARLY);
        if now < self.plan.last_command_at() + self.span_of_rounds(rounds)
            || now < self.plan.earliest_end && !may_end_early
        {
            return false;
        }
        let sent = self.messages_sent();
        let last_awaited_flight_number = *self
            .wait_state
            .last_awaited_flight_number
            .get_or_insert(sent);
        let is_consequence = |flight: &Flight| {
            self.chains.root_of(flight.number, flight.parent) <= last_awaited_flight_number
                && !flight.waits()
                && !flight.is_held()
        };
        !self.room.network().flights_unsorted().any(is_consequence)
    }
}
