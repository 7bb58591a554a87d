//! Judges a room with a question: the answers have to be right, in time, and cost few enough messages.
//!
//! The answers are usually compared with the built-in truth. If the exercise has its own judge, a function that the teacher wrote, this
//! module asks that judge instead, through `teaching/exercise/own_judge.rs`. The function receives a description of the room from
//! `teaching/exercise/scene.rs`, and runs in a separate sandbox, `protocol/script/engine/judge.rs`.

use super::{FailureKind, RoomFailure};
use crate::analysis::diagnosis::is_long_ago;
use crate::analysis::question::script::describe;
use crate::base::english::grouped;
use crate::base::time::{SimTime, Span, tenths};
use crate::protocol::Question;
use crate::protocol::script::{Objection, Ruling};
use crate::runs::scheduled_run::ScheduledRun;
use crate::simulation::Simulation;
use crate::simulation::question::{Flaw, Judgement, WrongAnswer};
use crate::teaching::exercise::answer_delays::{
    AnswerWatch, LateDetection, OverdueAnswer, POLL_PERIOD, format_seconds, late_detection,
};
use crate::teaching::exercise::own_judge::OwnJudge;
use crate::teaching::exercise::traffic::TrafficWatch;
use crate::teaching::exercise::{TestRoom, hints};

/// What the requests of a room have cost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct RequestCost {
    /// The messages until every node was right, for each request, rounded down.
    pub(crate) messages_per_request: u64,
    /// The longest time for which an answer was seen to be wrong.
    pub(crate) longest_delay: Span,
}

/// Polls the answers of a running room, and holds them to the room's goals.
#[derive(Debug)]
pub(super) struct Judge {
    question: Question,
    deadline: Option<Span>,
    messages_per_request_limit: Option<u64>,
    forbids_dropping_running_nodes: bool,
    answer_watch: AnswerWatch,
    /// The exercise's judge, which replaces the built-in truth.
    pub(super) own: Option<Box<OwnJudge>>,
    pub(super) next_poll_at: SimTime,
    /// The longest time for which an answer was seen to be wrong.
    longest_delay: Span,
    /// The first missed deadline, in a room that goes on to count its messages.
    deadline_failure: Option<RoomFailure>,
    pub(super) cost: Option<RequestCost>,
}

impl Judge {
    pub(super) fn new(question: Question, room: &TestRoom) -> Result<Self, String> {
        let own = room.judge.as_deref().map(OwnJudge::new).transpose()?;
        Ok(Self {
            own: own.map(Box::new),
            question,
            deadline: room.deadline,
            messages_per_request_limit: room.messages_per_request_limit,
            forbids_dropping_running_nodes: room.forbids_dropping_running_nodes,
            answer_watch: AnswerWatch::default(),
            next_poll_at: SimTime::ZERO + POLL_PERIOD,
            longest_delay: Span::ZERO,
            deadline_failure: None,
            cost: None,
        })
    }

    /// Polls the answers if that is due, and always when the time `is_time_up`. Returns whether the room has passed.
    pub(super) fn poll_and_judge(
        &mut self,
        scheduled_run: &ScheduledRun,
        is_time_up: bool,
        traffic: Option<&TrafficWatch>,
    ) -> Result<bool, RoomFailure> {
        let run = &scheduled_run.simulation;
        if let Some(own) = &mut self.own
            && !run.is_amid_command()
        {
            ask_before_crash(own, run)?;
        }
        if !is_time_up && (run.now() < self.next_poll_at || run.is_amid_command()) {
            return Ok(false);
        }
        self.next_poll_at = run.now() + POLL_PERIOD;
        self.check_fatal_errors(run)?;
        if let Some(own) = &mut self.own {
            return ask_own_judge(own, run, self.deadline, is_time_up).map(|()| is_time_up);
        }

        let Some(overdue) = self
            .answer_watch
            .poll_oldest_wrong_answer(run, self.question)
        else {
            // Answers have to stay right until the time is up. But a room that counts messages ends once all requests are answered.
            let is_count_complete = self.messages_per_request_limit.is_some()
                && !run.expects_requests()
                && !scheduled_run.has_more();
            return if is_time_up || is_count_complete {
                self.finish(run, traffic).map(|()| true)
            } else {
                Ok(false)
            };
        };
        let delay = run.now().since(overdue.since);
        self.longest_delay = self.longest_delay.max(delay);
        if let Some(deadline) = self
            .deadline
            .filter(|deadline| delay > *deadline && self.deadline_failure.is_none())
        {
            let at = tenths(run.now());
            let description = describe(run, &overdue.wrong_answer);
            // Whole seconds are written without a decimal.
            let sentence = format!(
                "at {at}, {description}, and its {} are over",
                format_seconds(deadline).replace(".0 ", " ")
            );
            self.deadline_failure = Some(late_answer_failure(run, &overdue, sentence));
        }
        // A room that counts messages continues after a missed deadline, to learn their number.
        if is_time_up
            || self.deadline_failure.is_some() && self.messages_per_request_limit.is_none()
        {
            let final_failure = || {
                late_answer_failure(
                    run,
                    &overdue,
                    format!(
                        "when the time is over, {}",
                        describe(run, &overdue.wrong_answer)
                    ),
                )
            };
            return Err(self.deadline_failure.take().unwrap_or_else(final_failure));
        }
        Ok(false)
    }

    /// Fails on what may never happen: another question than the room's, a mistake of the script, an impossible answer, or a running node
    /// that is dropped.
    fn check_fatal_errors(&mut self, run: &Simulation) -> Result<(), RoomFailure> {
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
        // The run remembers what its earlier polls have shown, and `judge` polls now.
        match (run.first_bug(), run.judge()) {
            (_, Some(Judgement::Mistake(finding))) => {
                return Err(RoomFailure::from_mistake(
                    finding.mistake,
                    Some(finding.node),
                ));
            }
            _ if self.own.is_some() => {}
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
        self.answer_watch.scan_new_entries_for_dropped_node(run).map_or(Ok(()), |(entry, dropped)| {
            let [name, dropped] = [entry.node, dropped].map(|node| run.directory().label(node));
            let mut log = run.journal().of_node(run.last_entry(entry.node));
            let latest_arrival = log.find_map(|(_, it)| it.what.arrival().and(Some(it.at)));
            let hint = match latest_arrival.filter(|at| is_long_ago(run, *at)) {
                Some(since) => format!("No message has come to {name} since {}. Who should have told it?", tenths(since)),
                None => format!("Does fresh news of every node keep coming, and does {name} wait long enough for it?"),
            };
            let sentence = format!("at {}, {name} dropped {dropped}, who is alive", tenths(entry.at));
            Err(RoomFailure { sentence, kind: FailureKind::ForbiddenAnswer { hint }, node: Some(entry.node), at: Some(entry.at) })
        })
    }

    /// Judges a room in which every node is right.
    fn finish(
        &mut self,
        run: &Simulation,
        traffic: Option<&TrafficWatch>,
    ) -> Result<(), RoomFailure> {
        if self.question == Question::Leader {
            check_lasting_leader(run)?;
        }

        let messages_per_request = run
            .network()
            .tally()
            .sent
            .checked_div(run.requests().taken().len() as u64);
        self.cost = messages_per_request
            .filter(|_| self.messages_per_request_limit.is_some())
            .map(|messages_per_request| RequestCost {
                messages_per_request,
                longest_delay: self.longest_delay,
            });
        if let Some(deadline_failure) = self.deadline_failure.take() {
            return Err(deadline_failure);
        }
        let sentence = match (self.messages_per_request_limit, messages_per_request) {
            (Some(limit), Some(messages_per_request)) if messages_per_request >= limit => {
                let kind_sentence = traffic
                    .and_then(TrafficWatch::most_frequent_kind_sentence)
                    .map(|kind_sentence| kind_sentence + " ")
                    .unwrap_or_default();
                format!(
                    "the room sent {} messages for each request, and has to send fewer than {}. \
                     {kind_sentence}Could one message cover several requests?",
                    grouped(messages_per_request),
                    grouped(limit)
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

/// Fails if the exercise's judge has an error, says "wrong", or still says "not yet" at the deadline or the end.
fn ask_own_judge(
    own: &mut OwnJudge,
    run: &Simulation,
    deadline: Option<Span>,
    is_time_up: bool,
) -> Result<(), RoomFailure> {
    let ruling = own
        .poll(run, is_time_up)
        .map_err(RoomFailure::without_result)?;

    let at = tenths(run.now());
    let missed = deadline.filter(|it| run.now().since(own.disturbed_at) > *it);
    let (when, objection) = match (ruling, missed) {
        (
            Ruling::Undecided {
                comparison,
                is_final,
            },
            _,
        ) if is_final || is_time_up || missed.is_some() => {
            let sentence = own.describe_undecided(&comparison, run, is_time_up);
            return Err(RoomFailure::without_result(sentence));
        }
        (Ruling::Wrong(objection) | Ruling::NotYet(objection), _) if is_time_up => {
            ("when the time is over".to_owned(), objection)
        }
        (Ruling::Wrong(objection), _) => (format!("at {at}"), objection),
        (Ruling::NotYet(objection), Some(deadline)) => {
            let deadline = format_seconds(deadline);
            (
                format!("at {at}, past the deadline of {deadline}"),
                objection,
            )
        }
        (Ruling::NotYet(_), None) | (Ruling::Right | Ruling::Undecided { .. }, _) => return Ok(()),
    };
    Err(rejection(run, &when, &objection))
}

/// Fails if a node has just crashed, and the exercise's judge has an error or says "wrong" when it sees that node's last answer.
fn ask_before_crash(own: &mut OwnJudge, run: &Simulation) -> Result<(), RoomFailure> {
    match own
        .poll_before_crash(run)
        .map_err(RoomFailure::without_result)?
    {
        Some(Ruling::Wrong(objection)) => {
            let when = format!("at {}, just before a crash", tenths(run.now()));
            Err(rejection(run, &when, &objection))
        }
        Some(Ruling::Undecided {
            comparison,
            is_final: true,
        }) => {
            let sentence = own.describe_undecided(&comparison, run, false);
            Err(RoomFailure::without_result(sentence))
        }
        Some(Ruling::Right | Ruling::NotYet(_) | Ruling::Undecided { .. }) | None => Ok(()),
    }
}

fn rejection(run: &Simulation, when: &str, objection: &Objection) -> RoomFailure {
    let node = objection.port.map(|port| run.directory().at_port(port));
    RoomFailure {
        sentence: format!("{when}: {}", objection.sentence),
        kind: FailureKind::Rejected,
        node: node.filter(|node| run.members().get(*node).is_some()),
        at: None,
    }
}

/// Fails if the nodes have only just agreed on their leader, which can be luck.
fn check_lasting_leader(run: &Simulation) -> Result<(), RoomFailure> {
    const ROUNDS_MIN: u64 = 3;
    let lasted = run.now().since(run.agreed_at().unwrap_or(run.now()));
    if lasted.as_micros() >= ROUNDS_MIN * run.round().as_micros() {
        return Ok(());
    }

    let sentence = format!(
        "when the time is over, all have named the same leader for only {}, and it has to last {ROUNDS_MIN} rounds. \
         Do they agree too late, or does the leader change although it runs?",
        format_seconds(lasted)
    );
    Err(RoomFailure::broken_rule(sentence, None))
}

/// Returns the failure of an answer that was not right in time.
fn late_answer_failure(run: &Simulation, overdue: &OverdueAnswer, sentence: String) -> RoomFailure {
    let detection = || {
        Some(match late_detection(run, overdue)? {
            LateDetection::Slow(delay) => format!(
                "It is only slow: it notices the crash after {}. Give up on a silent node sooner.",
                format_seconds(Span::from_secs(delay.as_micros().div_ceil(1_000_000)))
            ),
            LateDetection::TakenBack { member, dropped_at } => format!(
                "It drops {} at {}, and then takes that back. Can an old message about a dead node count as news?",
                run.directory().label(member),
                tenths(dropped_at)
            ),
        })
    };
    let kind = FailureKind::LateAnswer {
        cause: hints::for_answer(run, overdue).or_else(detection),
    };
    RoomFailure {
        sentence,
        kind,
        node: Some(overdue.wrong_answer.node),
        at: Some(run.now()),
    }
}

/// Returns the failure of an answer that no delay explains.
fn impossible_answer_failure(run: &Simulation, at: SimTime, wrong: &WrongAnswer) -> RoomFailure {
    let hint = match wrong.flaw {
        Flaw::TooHigh { .. } => "Is a request counted again when the same news arrives twice?",
        _ => "Does answer() return only values that came from request.value?",
    };
    let sentence = format!("at {}, {}", tenths(at), describe(run, wrong));
    RoomFailure {
        sentence,
        kind: FailureKind::ForbiddenAnswer {
            hint: hint.to_owned(),
        },
        node: Some(wrong.node),
        at: Some(at),
    }
}
