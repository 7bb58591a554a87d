//! One room with one seed, in which the learner's protocol runs until its result is known.

use super::TestRoom;
use super::causes::cause;
use super::forwarding::{Breach, Observer};
use super::traffic::Traffic;
use crate::base::english::grouped;
use crate::base::time::{SimTime, Span, seconds};
use crate::command::Moment;
use crate::journal::EventKind;
use crate::message::NodeId;
use crate::protocol::Question;
use crate::protocol::script::Mistake;
use crate::recording::Recording;
use crate::scenario::file::ScenarioFile;
use crate::scenario::scheduled_run::ScheduledRun;
pub(crate) use judge::Cost;
use judge::Judge;

mod judge;

/// The number of messages after which a room ends, so that an endless flood does not hold everything up.
const MESSAGES_MAX: u64 = 300_000;
/// The rounds for which the room of the first seed goes on after everyone knows everything, to see that the protocol stays calm.
const ROUNDS_AFTER: u64 = 2;
/// The number of events between two looks at what the nodes know.
const EVENTS_PER_LOOK: u64 = 32;

/// A room in which the learner's protocol runs.
#[derive(Debug)]
pub struct RoomAttempt {
    run: ScheduledRun,
    within: Span,
    observer: Option<Observer>,
    /// The messages, if a rule or a goal is about them.
    traffic: Option<Traffic>,
    is_peers_only: bool,
    /// `None` if the nodes spread favourites.
    judge: Option<Judge>,
    /// The most messages of a round.
    budget: Option<u64>,
    /// The number of the current round, and of the messages before it.
    round: u64,
    sent_before_round: u64,
    /// The rounds for which everyone has to keep knowing everything, and the time since which they do.
    rounds_after: u64,
    agreed_since: Option<SimTime>,
}

/// What went wrong in a room.
#[derive(Debug)]
pub(super) struct RoomFailure {
    /// What happened, without a full stop.
    pub(super) sentence: String,
    pub(super) kind: FailureKind,
    /// The node at which it shows.
    pub(super) node: Option<NodeId>,
    /// The time at which it shows, if the room went on after it.
    pub(super) at: Option<SimTime>,
}

/// The kinds of failures in a room.
#[derive(Debug)]
pub(super) enum FailureKind {
    /// The script made a mistake.
    Mistake(Mistake),
    /// A rule or a limit was broken; the sentence says which.
    Rule,
    /// A node's answer was not right in time, for that `cause` if it is known.
    Wrong { cause: Option<String> },
    /// The favourite of `origin` did not arrive in time, for that `cause` if it is known.
    Missing {
        origin: NodeId,
        cause: Option<String>,
    },
}

impl RoomAttempt {
    /// Starts the room of a file.
    pub(super) fn begin(
        file: &str,
        room: &TestRoom,
        question: Option<Question>,
        seed: u64,
    ) -> Result<Self, String> {
        let run = ScenarioFile::parse(file).and_then(|file| file.begin(None, &[]));
        Ok(Self {
            run: run.map_err(|why| why.sentence)?,
            within: room.within,
            observer: room.checks_forwarding.then(Observer::default),
            traffic: (room.is_peers_only || room.messages_per_request.is_some())
                .then(Traffic::default),
            is_peers_only: room.is_peers_only,
            judge: question.map(|question| Judge::new(question, room)),
            budget: room.budget,
            round: 0,
            sent_before_round: 0,
            rounds_after: if seed == 1 { ROUNDS_AFTER } else { 0 },
            agreed_since: None,
        })
    }

    /// Runs until about `work_max` work is done. Returns the result once the room is over: what went wrong, if anything did.
    pub fn advance(&mut self, work_max: u64) -> Option<Result<(), String>> {
        Some(
            self.advance_with_details(work_max)?
                .map_err(|failure| failure.sentence),
        )
    }

    /// Like [`advance`](Self::advance), with the details of a failure. The run stays at its moment.
    pub(super) fn advance_with_details(
        &mut self,
        work_max: u64,
    ) -> Option<Result<(), RoomFailure>> {
        let enough = self.run.work().saturating_add(work_max);
        loop {
            match self.step() {
                Ok(false) if self.run.work() < enough => {}
                Ok(false) => return None,
                result => return Some(result.map(|_| ())),
            }
        }
    }

    #[cfg(test)]
    pub(super) fn now(&self) -> SimTime {
        self.run.simulation.now()
    }

    /// Returns the run up to the end of the instant of a failure, with the commands still to come.
    pub(super) fn recording(&self, failure: &RoomFailure) -> Recording {
        Recording {
            end: Moment::end_of(failure.at.unwrap_or(self.run.simulation.now())),
            ..self.run.recording()
        }
    }

    /// Returns what the requests have cost, if the room counts their messages, once every node is right.
    pub(super) fn cost(&self) -> Option<Cost> {
        self.judge.as_ref()?.cost
    }

    /// Returns the warnings about the script so far.
    pub(super) fn warnings(&self) -> Vec<Mistake> {
        let found = self.run.simulation.script_warnings().iter();
        found.map(|finding| finding.mistake.clone()).collect()
    }

    /// Lets one event happen, so that the result does not depend on time slices. Returns whether the room has passed.
    fn step(&mut self) -> Result<bool, RoomFailure> {
        let is_over = self.run.finish_within(self.within, 1);
        self.check_mistakes()?;
        let is_over = is_over.map_err(|why| RoomFailure::rule(why.sentence, None))?;
        self.check_rules()?;
        self.check_budget()?;
        if let Some(judge) = &mut self.judge {
            return judge.observe(&self.run, is_over, self.traffic.as_ref());
        }
        let run = &self.run.simulation;
        if !is_over {
            return Ok(run.events().is_multiple_of(EVENTS_PER_LOOK) && self.has_settled());
        }
        let Some((node, origin)) = self.missing_favourite() else {
            return Ok(true);
        };
        let [name, whose] = [node, origin].map(|id| run.directory().label(id));
        Err(RoomFailure {
            sentence: format!("{name} does not know the newest favourite of {whose}"),
            kind: FailureKind::Missing {
                origin,
                cause: cause(run, node, origin, self.observer.is_some()),
            },
            node: Some(node),
            at: None,
        })
    }

    fn check_mistakes(&self) -> Result<(), RoomFailure> {
        let run = &self.run.simulation;
        let Some(mistake) = run.latest_mistake() else {
            return Ok(());
        };
        let mut latest = run.journal().latest_first();
        let entry =
            latest.find(|(_, entry)| matches!(entry.what, EventKind::Noted { place: Some(_), .. }));
        Err(RoomFailure::mistake(
            mistake,
            entry.map(|(_, entry)| entry.node),
        ))
    }

    /// Checks the messages of the latest event.
    fn check_rules(&mut self) -> Result<(), RoomFailure> {
        let run = &self.run.simulation;
        let forwarded = self
            .observer
            .as_mut()
            .and_then(|observer| observer.check_latest_event(run).err());
        let to_stranger = self
            .traffic
            .as_mut()
            .and_then(|traffic| traffic.observe(run))
            .filter(|_| self.is_peers_only);
        forwarded
            .or(to_stranger)
            .map_or(Ok(()), |Breach { node, what }| {
                let (at, name) = (seconds(run.now()), run.directory().label(node));
                Err(RoomFailure::rule(
                    format!("at {at}, {name} {what}"),
                    Some(node),
                ))
            })
    }

    /// Checks the messages of the current round, and those of the whole run.
    fn check_budget(&mut self) -> Result<(), RoomFailure> {
        let run = &self.run.simulation;
        let sent = run.network().tally().sent;
        let round = run.now().as_micros() / run.round().as_micros().max(1);
        if round != self.round {
            (self.round, self.sent_before_round) = (round, sent);
        }
        let sentence = match self.budget {
            Some(most) if sent - self.sent_before_round > most => {
                let question = match self.observer {
                    // The rules hold, so the forwarding is not to blame.
                    Some(_) => {
                        "Too many new messages are started. Does each node send only its own favourite, once in a round"
                    }
                    None => "Is each message passed on only once, and do timers multiply",
                };
                let (at, most) = (seconds(run.now()), grouped(most));
                format!(
                    "at {at}, the room has sent more than {most} messages in one round. {question}?"
                )
            }
            None if sent > MESSAGES_MAX => {
                "there are messages without end; does everyone pass each one on only once?"
                    .to_owned()
            }
            _ => return Ok(()),
        };
        let latest = run.journal().latest_first().next();
        Err(RoomFailure::rule(
            sentence,
            latest.map(|(_, entry)| entry.node),
        ))
    }

    /// Returns whether everyone has known everything for long enough, and the room will bring nothing new.
    fn has_settled(&mut self) -> bool {
        let run = &self.run.simulation;
        let is_agreed = run.coverage().is_complete()
            && !self.run.has_more()
            && !run.is_amid_command()
            && run.schedules().all().is_empty()
            && run.settings().repick().is_none()
            && (self.agreed_since.is_some() || self.missing_favourite().is_none());
        if !is_agreed {
            self.agreed_since = None;
            return false;
        }
        let waited = run.now().since(*self.agreed_since.get_or_insert(run.now()));
        waited.as_micros() >= run.round().as_micros().saturating_mul(self.rounds_after)
    }

    /// Returns a node, and another whose newest favourite it does not know.
    fn missing_favourite(&self) -> Option<(NodeId, NodeId)> {
        let run = &self.run.simulation;
        let ids = run.members().ids();
        ids.iter().find_map(|id| {
            let origin = ids.iter().find(|origin| !run.holds_newest(*id, **origin))?;
            Some((*id, *origin))
        })
    }
}

impl RoomFailure {
    fn rule(sentence: String, node: Option<NodeId>) -> Self {
        Self {
            sentence,
            kind: FailureKind::Rule,
            node,
            at: None,
        }
    }

    fn mistake(mistake: Mistake, node: Option<NodeId>) -> Self {
        Self {
            sentence: mistake.to_string(),
            kind: FailureKind::Mistake(mistake),
            node,
            at: None,
        }
    }
}
