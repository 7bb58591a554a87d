//! Judges a room with a question: the answers have to be right, in time, and cost few enough messages.

use super::{FailureKind, RoomFailure};
use crate::base::english::grouped;
use crate::base::time::{SimTime, Span, tenths};
use crate::display::question::script::describe;
use crate::protocol::Question;
use crate::scenario::scheduled_run::ScheduledRun;
use crate::simulation::Simulation;
use crate::simulation::question::{Flaw, Judgement, WrongAnswer};
use crate::teaching::exercise::TestRoom;
use crate::teaching::exercise::answer_delays::{
    AnswerDelay, AnswerWatch, format_seconds, likely_cause, silent_since,
};
use crate::teaching::exercise::traffic::Traffic;

/// The least time between two polls of the answers.
const POLL_PERIOD: Span = Span::from_millis(100);

/// What the requests of a room have cost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Cost {
    /// The messages until every node was right, for each request, rounded down.
    pub(crate) messages: u64,
    /// The longest time for which a node was seen to lack a request.
    pub(crate) slowest: Span,
}

/// Polls the answers of a running room, and holds them to the room's goals.
#[derive(Debug)]
pub(super) struct Judge {
    question: Question,
    deadline: Option<Span>,
    messages_per_request: Option<u64>,
    forbids_dropping_running_nodes: bool,
    answers: AnswerWatch,
    next_poll_at: SimTime,
    /// The longest time for which an answer was seen to be wrong.
    slowest: Span,
    /// The first missed deadline, in a room that goes on to count its messages.
    missed_deadline: Option<RoomFailure>,
    pub(super) cost: Option<Cost>,
}

impl Judge {
    pub(super) fn new(question: Question, room: &TestRoom) -> Self {
        Self {
            question,
            deadline: room.deadline,
            messages_per_request: room.messages_per_request,
            forbids_dropping_running_nodes: room.forbids_dropping_running_nodes,
            answers: AnswerWatch::default(),
            next_poll_at: SimTime::ZERO + POLL_PERIOD,
            slowest: Span::ZERO,
            missed_deadline: None,
            cost: None,
        }
    }

    /// Polls the answers if that is due, and always when the time `is_over`. Returns whether the room has passed.
    pub(super) fn observe(
        &mut self,
        scenario: &ScheduledRun,
        is_over: bool,
        traffic: Option<&Traffic>,
    ) -> Result<bool, RoomFailure> {
        let run = &scenario.simulation;
        if !is_over && (run.now() < self.next_poll_at || run.is_amid_command()) {
            return Ok(false);
        }
        self.next_poll_at = run.now() + POLL_PERIOD;
        self.check_rules(run)?;
        let Some(delay) = self.answers.longest_delay(run, self.question) else {
            // Answers have to stay right, but messages are counted only until they are.
            let is_count_complete = self.messages_per_request.is_some()
                && !run.expects_requests()
                && !scenario.has_more();
            return if is_over || is_count_complete {
                self.finish(run, traffic).map(|()| true)
            } else {
                Ok(false)
            };
        };
        let waited = run.now().since(delay.since);
        self.slowest = self.slowest.max(waited);
        if let Some(deadline) = self
            .deadline
            .filter(|deadline| waited > *deadline && self.missed_deadline.is_none())
        {
            let (at, description) = (tenths(run.now()), describe(run, &delay.wrong));
            let sentence = format!(
                "at {at}, {description}, and its {} are over",
                format_seconds(deadline).replace(".0 ", " ")
            );
            self.missed_deadline = Some(wrong_answer_failure(run, &delay, sentence));
        }
        if is_over || self.missed_deadline.is_some() && self.messages_per_request.is_none() {
            let final_failure = || {
                wrong_answer_failure(
                    run,
                    &delay,
                    format!("when the time is over, {}", describe(run, &delay.wrong)),
                )
            };
            return Err(self.missed_deadline.take().unwrap_or_else(final_failure));
        }
        Ok(false)
    }

    /// Fails on what may never happen: a mistake of the script, an impossible answer, or a running node that is dropped.
    fn check_rules(&mut self, run: &Simulation) -> Result<(), RoomFailure> {
        if run.script_question() != Some(self.question) {
            return Err(RoomFailure::broken_rule(
                format!(
                    "the script needs const QUESTION = \"{}\";",
                    self.question.name()
                ),
                None,
            ));
        }
        if let Some(finding) = run.answer_mistake().or(run.broken_invariant()) {
            return Err(RoomFailure::from_mistake(
                finding.mistake.clone(),
                Some(finding.node),
            ));
        }
        match (run.first_bug(), run.judge()) {
            (_, Some(Judgement::Mistake(finding))) => {
                return Err(RoomFailure::from_mistake(
                    finding.mistake,
                    Some(finding.node),
                ));
            }
            (Some((at, wrong)), _) => return Err(impossible_answer_failure(run, *at, wrong)),
            (None, Some(Judgement::Bug(wrong))) => {
                return Err(impossible_answer_failure(run, run.now(), &wrong));
            }
            _ => {}
        }
        self.check_nobody_dropped(run)
    }

    /// Fails if a node has dropped a running one from its answer, in a room that forbids this.
    fn check_nobody_dropped(&mut self, run: &Simulation) -> Result<(), RoomFailure> {
        if !self.forbids_dropping_running_nodes {
            return Ok(());
        }
        self.answers.find_dropped_running_node(run).map_or(Ok(()), |(entry, dropped)| {
            let [name, dropped] = [entry.node, dropped].map(|node| run.directory().label(node));
            let hint = match silent_since(run, entry.node) {
                Some(since) => format!("No message has come to {name} since {}. Who should have told it?", tenths(since)),
                None => format!("Does fresh news of every node keep coming, and does {name} wait long enough for it?"),
            };
            let sentence = format!("at {}, {name} dropped {dropped}, who is alive. {hint}", tenths(entry.at));
            Err(RoomFailure { at: Some(entry.at), ..RoomFailure::broken_rule(sentence, Some(entry.node)) })
        })
    }

    /// Judges a room in which every node is right.
    fn finish(&mut self, run: &Simulation, traffic: Option<&Traffic>) -> Result<(), RoomFailure> {
        let messages = run
            .network()
            .tally()
            .sent
            .checked_div(run.requests().taken().len() as u64);
        self.cost = messages
            .filter(|_| self.messages_per_request.is_some())
            .map(|messages| Cost {
                messages,
                slowest: self.slowest,
            });
        if let Some(missed_deadline) = self.missed_deadline.take() {
            return Err(missed_deadline);
        }
        let sentence = match (self.messages_per_request, messages) {
            (Some(goal), Some(messages)) if messages >= goal => {
                let kind_sentence = traffic
                    .and_then(Traffic::most_frequent_kind_sentence)
                    .map(|kind_sentence| kind_sentence + " ")
                    .unwrap_or_default();
                format!(
                    "the room sent {} messages for each request, and has to send fewer than {}. \
                     {kind_sentence}Could one message cover several requests?",
                    grouped(messages),
                    grouped(goal)
                )
            }
            (Some(_), None) => {
                "this room counts messages for each request, but has no requests".to_owned()
            }
            _ => return Ok(()),
        };
        Err(RoomFailure::broken_rule(sentence, None))
    }
}

/// Returns the failure of an answer that was not right in time.
fn wrong_answer_failure(run: &Simulation, delay: &AnswerDelay, sentence: String) -> RoomFailure {
    let kind = FailureKind::WrongAnswer {
        cause: likely_cause(run, delay),
    };
    RoomFailure {
        sentence,
        kind,
        node: Some(delay.wrong.node),
        at: Some(run.now()),
    }
}

/// Returns the failure of an answer that no delay explains.
fn impossible_answer_failure(run: &Simulation, at: SimTime, wrong: &WrongAnswer) -> RoomFailure {
    let question = match wrong.flaw {
        Flaw::TooHigh { .. } => "Is a request counted again when the same news arrives twice?",
        _ => "Does answer() return only values that came from request.value?",
    };
    let sentence = format!("at {}, {}. {question}", tenths(at), describe(run, wrong));
    RoomFailure {
        at: Some(at),
        ..RoomFailure::broken_rule(sentence, Some(wrong.node))
    }
}
