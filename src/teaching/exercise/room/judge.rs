//! The verdict on a room with a question: right answers, in time, and with few enough messages.

use super::{FailureKind, RoomFailure};
use crate::base::english::grouped;
use crate::base::time::{SimTime, Span, tenths};
use crate::display::question::script::describe;
use crate::protocol::Question;
use crate::scenario::scheduled_run::ScheduledRun;
use crate::simulation::Simulation;
use crate::simulation::question::{Flaw, Judgement, WrongAnswer};
use crate::teaching::exercise::TestRoom;
use crate::teaching::exercise::answers::{Answers, Delay, cause, in_seconds};
use crate::teaching::exercise::traffic::Traffic;

/// The least time between two looks at the answers.
const LOOK_PERIOD: Span = Span::from_millis(100);

/// What the requests of a room have cost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Cost {
    /// The messages until every node was right, for each request, rounded down.
    pub(crate) messages: u64,
    /// The longest time for which a node was seen to lack a request.
    pub(crate) slowest: Span,
}

#[derive(Debug)]
pub(super) struct Judge {
    question: Question,
    deadline: Option<Span>,
    messages_per_request: Option<u64>,
    keeps_living: bool,
    answers: Answers,
    next_look: SimTime,
    slowest: Span,
    /// The first missed deadline, in a room that goes on to count its messages.
    missed: Option<RoomFailure>,
    pub(super) cost: Option<Cost>,
}

impl Judge {
    pub(super) fn new(question: Question, room: &TestRoom) -> Self {
        Self {
            question,
            deadline: room.deadline,
            messages_per_request: room.messages_per_request,
            keeps_living: room.keeps_living,
            answers: Answers::default(),
            next_look: SimTime::ZERO + LOOK_PERIOD,
            slowest: Span::ZERO,
            missed: None,
            cost: None,
        }
    }

    /// Looks at the answers if that is due, and always when the time `is_over`. Returns whether the room has passed.
    pub(super) fn observe(
        &mut self,
        room: &ScheduledRun,
        is_over: bool,
        traffic: Option<&Traffic>,
    ) -> Result<bool, RoomFailure> {
        let run = &room.simulation;
        if !is_over && (run.now() < self.next_look || run.is_amid_command()) {
            return Ok(false);
        }
        self.next_look = run.now() + LOOK_PERIOD;
        self.check_rules(run)?;
        let Some(delay) = self.answers.longest_delay(run, self.question) else {
            // Answers have to stay right, but messages are counted only until they are.
            let is_counted =
                self.messages_per_request.is_some() && !run.expects_requests() && !room.has_more();
            return if is_over || is_counted {
                self.finish(run, traffic).map(|()| true)
            } else {
                Ok(false)
            };
        };
        let waited = run.now().since(delay.since);
        self.slowest = self.slowest.max(waited);
        if let Some(deadline) = self
            .deadline
            .filter(|deadline| waited > *deadline && self.missed.is_none())
        {
            let (at, what) = (tenths(run.now()), describe(run, &delay.wrong));
            let sentence = format!(
                "at {at}, {what}, and its {} are over",
                in_seconds(deadline).replace(".0 ", " ")
            );
            self.missed = Some(wrong_answer_failure(run, &delay, sentence));
        }
        if is_over || self.missed.is_some() && self.messages_per_request.is_none() {
            let at_the_end = || {
                wrong_answer_failure(
                    run,
                    &delay,
                    format!("when the time is over, {}", describe(run, &delay.wrong)),
                )
            };
            return Err(self.missed.take().unwrap_or_else(at_the_end));
        }
        Ok(false)
    }

    /// Checks what may never happen.
    fn check_rules(&mut self, run: &Simulation) -> Result<(), RoomFailure> {
        if run.script_question() != Some(self.question) {
            return Err(RoomFailure::rule(
                format!(
                    "the script needs const QUESTION = \"{}\";",
                    self.question.name()
                ),
                None,
            ));
        }
        if let Some(found) = run.answer_mistake().or(run.broken_invariant()) {
            return Err(RoomFailure::mistake(
                found.mistake.clone(),
                Some(found.node),
            ));
        }
        match (run.first_bug(), run.judge()) {
            (_, Some(Judgement::Mistake(found))) => {
                return Err(RoomFailure::mistake(found.mistake, Some(found.node)));
            }
            (Some((at, wrong)), _) => return Err(impossible_answer_failure(run, *at, wrong)),
            (None, Some(Judgement::Bug(wrong))) => {
                return Err(impossible_answer_failure(run, run.now(), &wrong));
            }
            _ => {}
        }
        let dropped = self
            .keeps_living
            .then(|| self.answers.dropped_living(run))
            .flatten();
        dropped.map_or(Ok(()), |(entry, other)| {
            let [name, other] = [entry.node, other].map(|node| run.directory().label(node));
            let sentence = format!(
                "at {}, {name} dropped {other}, who is alive. Does fresh news of every node keep coming, and does \
                 {name} wait long enough for it?",
                tenths(entry.at)
            );
            Err(RoomFailure { at: Some(entry.at), ..RoomFailure::rule(sentence, Some(entry.node)) })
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
        if let Some(missed) = self.missed.take() {
            return Err(missed);
        }
        let sentence = match (self.messages_per_request, messages) {
            (Some(goal), Some(messages)) if messages >= goal => {
                let kinds = traffic
                    .and_then(Traffic::most_frequent)
                    .map(|kinds| kinds + " ")
                    .unwrap_or_default();
                format!(
                    "the room sent {} messages for each request, and has to send fewer than {}. \
                     {kinds}Could one message cover several requests?",
                    grouped(messages),
                    grouped(goal)
                )
            }
            (Some(_), None) => {
                "this room counts messages for each request, but has no requests".to_owned()
            }
            _ => return Ok(()),
        };
        Err(RoomFailure::rule(sentence, None))
    }
}

fn wrong_answer_failure(run: &Simulation, delay: &Delay, sentence: String) -> RoomFailure {
    let kind = FailureKind::Wrong {
        cause: cause(run, delay),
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
        ..RoomFailure::rule(sentence, Some(wrong.node))
    }
}
