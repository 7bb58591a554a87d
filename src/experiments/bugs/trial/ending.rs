//! The end of a run: the decision whether the room has settled, or never will.

use super::{Patience, Trial, is_delayed};
use crate::base::time::SimTime;
use crate::experiments::bugs::fairness::{HOPS_MAX, all_know_all, has_to_agree, living_nodes};
use crate::experiments::bugs::subject::RoundsToSilence;
use crate::experiments::bugs::verdict::{Failure, Symptom, Verdict};
use crate::network::Flight;
use crate::protocol::Question;
use crate::simulation::question::POLL_PERIOD;

/// The faults of a random run end early when so many messages wait for frozen nodes. More would push IDs out of `this.seen` while their
/// messages are still in flight, and so start a storm that is not the protocol's fault.
const WAITING_MESSAGES_MAX: usize = 400;
/// Messages multiply if their number has grown by a fifth in each of so many rounds without a fault, and is large.
const GROWING_ROUNDS: u32 = 2;

/// A random run ends early if nothing has disturbed its agreement for so many rounds after the last command.
const AGREED_ROUNDS: u64 = 20;
/// The rounds for which all answers have to stay right. A dead member can come back long after it was dropped.
const STEADY_ROUNDS: u64 = 3;
const STEADY_ROUNDS_OF_MEMBERS: u64 = 30;

/// The rounds without a fault and without progress after which a room is suspected of never agreeing.
const SUSPECT_ROUNDS: u64 = 30;
/// The rounds without a message after which a room has fallen silent.
const SILENT_ROUNDS: u64 = 12;
/// The suspicion is certain after so many rounds, and so many more for each pair of nodes. A protocol may be slow because it sends little,
/// so one that has sent very many messages, or worked very much, gets fewer rounds.
const CERTAIN_ROUNDS: u64 = 3_000;
const CERTAIN_ROUNDS_PER_PAIR: u64 = 100;
const BUSY_MESSAGES: u64 = 15_000;
const BUSY_WORK: u64 = 10_000_000;
const BUSY_ROUNDS: u64 = 400;
/// The same for a failure detector. It is of no use if it forgets a dead member only by chance, after an hour.
const CERTAIN_ROUNDS_OF_MEMBERS: u64 = 200;
/// In any case a room gets so many times as long as its progress since the latest fault has taken.
const SLOW_FACTOR: u64 = 20;
/// The rounds after the last command in which random faults have to end.
const FAULT_ROUNDS_MAX: u64 = 20_000;

/// What a run has done since its latest fault or command.
#[derive(Debug, Default)]
pub(super) struct WaitState {
    fault_at: SimTime,
    /// The latest progress, or else that fault.
    last_progress: Checkpoint,
    /// The highest value of [`Trial::progress`] so far.
    best_progress: u64,
    suspicion: Option<Suspicion>,
    /// The end of the latest round in which a message was sent.
    last_busy_round: Checkpoint,
    /// The messages of the latest round, and for how many rounds their number has been growing.
    messages_in_round: u64,
    growing_rounds: u32,
    /// The last message that was sent before the room had settled.
    last_message_to_await: Option<u64>,
}

/// An instant, and the messages sent until then.
#[derive(Clone, Copy, Debug, Default)]
struct Checkpoint {
    at: SimTime,
    messages_sent: u64,
}

#[derive(Clone, Copy, Debug)]
struct Suspicion {
    since: SimTime,
    /// Whether the nodes agree, and only do not fall silent.
    is_agreed: bool,
}

impl Trial {
    /// Begins the wait for agreement anew, after a fault or a command.
    pub(super) fn restart_wait(&mut self) {
        self.wait = WaitState {
            fault_at: self.room.now(),
            last_progress: self.checkpoint(),
            last_busy_round: self.wait.last_busy_round,
            messages_in_round: self.wait.messages_in_round,
            ..WaitState::default()
        };
    }

    fn checkpoint(&self) -> Checkpoint {
        Checkpoint {
            at: self.room.now(),
            messages_sent: self.messages_sent(),
        }
    }

    /// Returns the verdict, if the room has settled or never will.
    pub(super) fn judge_round(&mut self) -> Option<Verdict> {
        let now = self.room.now();
        let new_messages = self.messages_sent() - self.wait.last_busy_round.messages_sent;
        if new_messages > 0 {
            self.wait.last_busy_round = self.checkpoint();
        }
        if now < self.plan.last_command_at() {
            self.end_faults_if_crowded();
            return None;
        }
        self.note_growth(new_messages);
        if self.wait.growing_rounds >= GROWING_ROUNDS && new_messages > 10 * self.cascade_max() {
            return Some(Verdict::Failed(
                Symptom::TooManyInRound(new_messages).at(now),
            ));
        }
        if self.room.network().flights_unsorted().any(is_delayed) {
            self.restart_wait();
            return None;
        }
        if self.is_random_membership() && !all_know_all(&self.room) {
            return Some(Verdict::Unclear);
        }
        let is_agreed = self.do_nodes_agree();
        // A protocol that falls silent in a quiet room has to do so after faults too, unless it waits for a dead node.
        let are_all_alive = living_nodes(&self.room).len() == self.room.members().len();
        let rounds_to_silence = self
            .rounds_to_silence()
            .filter(|_| is_agreed && are_all_alive);
        let silent_rounds = SILENT_ROUNDS * self.subject.rounds_per_second();
        let has_sent_lately =
            now < self.wait.last_busy_round.at + self.span_of_rounds(silent_rounds);
        if is_agreed && !(rounds_to_silence.is_some() && has_sent_lately) {
            self.wait.suspicion = None;
            return self.has_settled().then_some(Verdict::Passed);
        }
        self.keep_waiting(
            is_agreed,
            rounds_to_silence.map_or(0, |rounds| 2 * rounds + silent_rounds),
        )
    }

    /// Returns whether all nodes know all favourites, or have been right about a script's question for long enough.
    fn do_nodes_agree(&self) -> bool {
        match self.subject.question {
            None => self.subject.may_disagree || self.room.coverage().is_complete(),
            Some(Question::Members) => {
                self.has_been_right_for(STEADY_ROUNDS_OF_MEMBERS * self.subject.rounds_per_second())
            }
            Some(_) => self.has_been_right_for(STEADY_ROUNDS * self.subject.rounds_per_second()),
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
        let previous_messages = std::mem::replace(&mut self.wait.messages_in_round, messages);
        let has_grown = 5 * messages > 6 * previous_messages;
        self.wait.growing_rounds = if has_grown {
            self.wait.growing_rounds + 1
        } else {
            0
        };
    }

    /// Waits for a room that does not agree, or does not fall silent although it has had `extra_rounds` for that.
    fn keep_waiting(&mut self, is_agreed: bool, extra_rounds: u64) -> Option<Verdict> {
        // Answers that are right may stay so.
        if !is_agreed && self.subject.question.is_some() && self.has_been_right_for(1) {
            return None;
        }
        let progress = self.progress();
        let has_suspicion_changed = self
            .wait
            .suspicion
            .is_some_and(|suspicion| suspicion.is_agreed != is_agreed);
        if progress > self.wait.best_progress || has_suspicion_changed {
            self.wait.best_progress = progress.max(self.wait.best_progress);
            (self.wait.last_progress, self.wait.suspicion) = (self.checkpoint(), None);
        }
        if self.wait.fault_at > self.plan.last_command_at() + self.span_of_rounds(FAULT_ROUNDS_MAX)
        {
            return Some(Verdict::Unclear);
        }
        if !self.has_waited(SUSPECT_ROUNDS + extra_rounds) {
            return None;
        }
        let is_certain = self.is_out_of_patience();
        if (is_certain || self.wait.suspicion.is_none()) && !has_to_agree(&self.room) {
            return Some(if is_agreed {
                Verdict::Passed
            } else {
                Verdict::Unclear
            });
        }
        // An answer that has just become right was wrong at the poll before.
        let right_since = self.room.agreed_at().filter(|_| !is_agreed);
        let since = right_since.map_or(self.room.now(), |at| {
            SimTime::from_micros(at.as_micros().saturating_sub(POLL_PERIOD.as_micros()))
        });
        self.wait
            .suspicion
            .get_or_insert(Suspicion { since, is_agreed });
        self.suspected_failure()
            .filter(|_| is_certain)
            .map(Verdict::Failed)
    }

    /// Returns whether so many rounds have passed without progress.
    fn has_waited(&self, rounds: u64) -> bool {
        self.room.now() >= self.wait.last_progress.at + self.span_of_rounds(rounds)
    }

    fn is_out_of_patience(&self) -> bool {
        if matches!(self.patience, Patience::Short(factor) if self.has_waited(factor * SUSPECT_ROUNDS))
        {
            return true;
        }
        let (last_progress, rounds_per_second) =
            (self.wait.last_progress, self.subject.rounds_per_second());
        let (_, pairs) = self.room.coverage().pairs();
        let is_busy = self.messages_sent() - last_progress.messages_sent > BUSY_MESSAGES
            || self.room.work() > BUSY_WORK;
        let rounds = if self.subject.asks_for_members() {
            CERTAIN_ROUNDS_OF_MEMBERS
        } else if is_busy {
            BUSY_ROUNDS
        } else {
            CERTAIN_ROUNDS + CERTAIN_ROUNDS_PER_PAIR * pairs
        };
        let waited = self.room.now().since(last_progress.at).as_micros();
        self.has_waited(rounds_per_second * rounds)
            && waited >= SLOW_FACTOR * last_progress.at.since(self.wait.fault_at).as_micros()
    }

    /// Returns the failure that the room is suspected of.
    pub(super) fn suspected_failure(&self) -> Option<Failure> {
        let Suspicion { since, is_agreed } = self.wait.suspicion?;
        let waited = self.room.now().since(self.wait.last_progress.at);
        let symptom = match self.subject.question {
            _ if is_agreed => Symptom::Chatter(waited),
            Some(_) => Symptom::WrongAnswers(waited),
            None => Symptom::Stuck(waited),
        };
        Some(symptom.at(since))
    }

    /// Returns the rounds after which a room like this one falls silent without faults, if it does.
    fn rounds_to_silence(&self) -> Option<u64> {
        // A protocol may be silent as a pair and periodic as soon as it meets duplicates, so a pair counts only after a loss.
        let tally = self.room.network().tally();
        let is_pair = self.room.members().len() == 2 && tally.lost + tally.dropped > 0;
        let RoundsToSilence { of_two, of_three } = self.subject.rounds_to_silence;
        of_three.or(of_two.filter(|_| is_pair))
    }

    /// Gives the remaining commands of a random run now, if too many messages wait.
    fn end_faults_if_crowded(&mut self) {
        let waiting = self
            .room
            .network()
            .flights_unsorted()
            .filter(|flight| flight.waits());
        if self.plan.is_random && waiting.count() > WAITING_MESSAGES_MAX {
            self.plan.end = self.room.now();
            for (at, _) in &mut self.plan.commands[self.was_accepted.len()..] {
                *at = self.plan.end;
            }
        }
    }

    /// Returns whether a room that agrees has had its time, and the messages of that time have had all their consequences.
    fn has_settled(&mut self) -> bool {
        // Without agreement to wait for, news gets the time to cross the room.
        let rounds = if self.subject.may_disagree {
            HOPS_MAX.into()
        } else {
            2
        };
        let now = self.room.now();
        let is_cut_short = self.plan.is_random
            && self.subject.rules.is_empty()
            && !self.subject.may_disagree
            && self.has_been_right_for(AGREED_ROUNDS)
            && now >= self.wait.fault_at + self.span_of_rounds(AGREED_ROUNDS);
        if now < self.plan.last_command_at() + self.span_of_rounds(rounds)
            || now < self.plan.end && !is_cut_short
        {
            return false;
        }
        let sent = self.messages_sent();
        let last = *self.wait.last_message_to_await.get_or_insert(sent);
        let is_consequence = |flight: &Flight| {
            self.chains.root_of(flight.number, flight.parent) <= last
                && !flight.waits()
                && !flight.is_held()
        };
        !self.room.network().flights_unsorted().any(is_consequence)
    }
}
