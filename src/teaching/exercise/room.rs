//! One room with one seed, in which the learner's protocol runs until its result is known.

use super::TestRoom;
use super::forwarding::{ForwardingChecker, RuleViolation};
use super::hints;
use super::inquiry::Inquiry;
use super::own_judge::OwnJudge;
use super::traffic::TrafficWatch;
use crate::base::english::{counted, grouped, whole};
use crate::base::time::{SimTime, Span, seconds, tenths};
use crate::command::{Command, Moment};
use crate::message::NodeId;
use crate::network::{IN_FLIGHT_MAX, WAITING_MAX};
use crate::protocol::Question;
use crate::protocol::script::Diagnostic;
use crate::runs::scenario::ScenarioFile;
use crate::runs::scheduled_run::{ScenarioAction, ScheduledRun};
use crate::simulation::Goal;
use crate::simulation::journal::EventKind;
use crate::simulation::overflow::Limit;
use crate::simulation::recording::Recording;
use judge::Judge;
pub(crate) use judge::RequestCost;

mod judge;

/// The number of messages after which a room without a budget ends, so that an endless flood does not hold everything up.
const TOTAL_MESSAGES_MAX: u64 = 300_000;
/// The rounds for which the room of the first seed continues after everyone knows everything, to see that the protocol stays calm.
const CALM_ROUNDS: u64 = 2;
/// The number of events between two checks of what the nodes know.
const EVENTS_PER_CONVERGENCE_TEST: u64 = 32;

/// A room in which the learner's protocol runs.
#[derive(Debug)]
pub(crate) struct RoomAttempt {
    scheduled_run: ScheduledRun,
    /// The lines that change a message in flight. Whether that exists is up to the learner.
    message_lines: Vec<usize>,
    time_limit: Span,
    /// `None` if the rules of forwarding do not apply.
    forwarding_checker: Option<ForwardingChecker>,
    /// The messages, if a rule or a goal is about them.
    traffic: Option<TrafficWatch>,
    is_peers_only: bool,
    /// `None` if the nodes spread favourites.
    judge: Option<Judge>,
    /// The most messages of a round.
    messages_per_round_max: Option<u64>,
    /// The most bytes of all messages together.
    bytes_max: Option<u64>,
    /// The number of the current round.
    round_index: u64,
    /// The number of messages that were sent before it.
    sent_before_round: u64,
    /// The rounds for which everyone has to keep knowing everything: [`CALM_ROUNDS`] with the first seed, and 0 with the others to save
    /// time.
    calm_rounds: u64,
    /// The time since which everyone knows everything.
    converged_since: Option<SimTime>,
}

/// Whether a script has sent messages. Of several rooms, the greatest value counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Sending {
    /// There was no other node to send to.
    Needless,
    Silent,
    Sent,
}

/// What went wrong in a room.
#[derive(Debug)]
pub(super) struct RoomFailure {
    /// What happened, without a full stop at its end.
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
    Mistake(Diagnostic),
    /// A rule or a limit was broken; the sentence says which.
    BrokenRule,
    /// The exercise's own judge does not accept the answers.
    Rejected,
    /// The room says nothing about the script, for example because that judge or a command has an error.
    NoResult,
    /// A node has given an answer that it may never give.
    ForbiddenAnswer { hint: String },
    /// A node's answer was not right in time, for that `cause` if it is known.
    LateAnswer { cause: Option<String> },
    /// The favourite of `origin` did not arrive in time, for that `cause` if it is known.
    MissingFavourite {
        origin: NodeId,
        cause: Option<String>,
    },
}

impl RoomAttempt {
    /// Starts the scenario in `scenario_text`, which is judged by the rules of `room`.
    pub(super) fn start(
        scenario_text: &str,
        room: &TestRoom,
        question: Option<Question>,
        seed: u64,
    ) -> Result<Self, String> {
        let file = ScenarioFile::parse(scenario_text).map_err(|error| error.sentence)?;
        let message_steps = file
            .steps
            .iter()
            .filter(|step| matches!(step.action, ScenarioAction::Do(Command::Message { .. })));

        Ok(Self {
            message_lines: message_steps.map(|step| step.line).collect(),
            scheduled_run: file.begin(None, &[]).map_err(|error| error.sentence)?,
            time_limit: room.within,
            forwarding_checker: room.has_forwarding_rules.then(ForwardingChecker::default),
            traffic: (room.is_peers_only || room.messages_per_request_limit.is_some())
                .then(TrafficWatch::default),
            is_peers_only: room.is_peers_only,
            judge: question
                .map(|question| Judge::new(question, room))
                .transpose()?,
            messages_per_round_max: room.messages_per_round_max,
            bytes_max: room.bytes_max,
            round_index: 0,
            sent_before_round: 0,
            calm_rounds: if seed == 1 { CALM_ROUNDS } else { 0 },
            converged_since: None,
        })
    }

    /// Advances the room a little. A failure comes with its details.
    pub(super) fn advance_with_details(
        &mut self,
        work_max: u64,
    ) -> Option<Result<(), RoomFailure>> {
        let work_at_slice_end = self.work().saturating_add(work_max);
        loop {
            match self.run_and_judge_event() {
                Ok(false) if self.work() < work_at_slice_end => {}
                Ok(false) => return None,
                result => return Some(result.map(|_| ())),
            }
        }
    }

    fn work(&self) -> u64 {
        self.scheduled_run.work() + self.own_judge().map_or(0, OwnJudge::work)
    }

    pub(super) fn own_judge(&self) -> Option<&OwnJudge> {
        self.judge.as_ref()?.own.as_deref()
    }

    #[cfg(test)]
    pub(super) fn now(&self) -> SimTime {
        self.scheduled_run.simulation.now()
    }

    /// Returns the run up to the end of the instant of a failure, with the commands still to come.
    pub(super) fn recording(&self, failure: &RoomFailure) -> Recording {
        Recording {
            end: Moment::end_of(failure.at.unwrap_or(self.scheduled_run.simulation.now())),
            ..self.scheduled_run.recording()
        }
    }

    /// Starts to look for the line behind a failure, unless that says itself what the script has done, or does not blame it.
    pub(super) fn inquire(&self, failure: &RoomFailure, scenario: String) -> Option<Inquiry> {
        match failure.kind {
            FailureKind::Mistake(_) | FailureKind::BrokenRule | FailureKind::NoResult => None,
            // The search knows only the built-in truth.
            _ if self.own_judge().is_some() => None,
            _ => Inquiry::start(scenario, &self.scheduled_run.simulation),
        }
    }

    /// Returns what the requests have cost, if the room counts their messages, once every node is right.
    pub(super) fn request_cost(&self) -> Option<RequestCost> {
        self.judge.as_ref()?.cost
    }

    /// Returns whether the script has sent messages so far.
    pub(super) fn sending(&self) -> Sending {
        let run = &self.scheduled_run.simulation;
        if run.protocol_status().has_sent {
            Sending::Sent
        } else if run.members().len() > 1 {
            Sending::Silent
        } else {
            Sending::Needless
        }
    }

    /// Returns the warnings about the script so far.
    pub(super) fn warnings(&self) -> Vec<Diagnostic> {
        let findings = self.scheduled_run.simulation.script_warnings().iter();
        findings.map(|finding| finding.mistake.clone()).collect()
    }

    /// Lets one event happen, so that the result does not depend on time slices. Returns whether the room has passed.
    fn run_and_judge_event(&mut self) -> Result<bool, RoomFailure> {
        // An own judge may measure delays, so its polls do not wait for an event.
        let run = &mut self.scheduled_run;
        let poll_at = self
            .judge
            .as_ref()
            .filter(|it| it.own.is_some())
            .map(|it| it.next_poll_at);

        // The least work that there is: one event.
        let progress = match poll_at.filter(|at| *at > run.simulation.now() && run.runs_beyond(*at))
        {
            Some(at) => run.run_until(at, 1, Goal::Nothing).map(|_| false),
            None => run.finish_within(self.time_limit, 1),
        };
        // A mistake of the script explains more than the error of the scenario that it may cause.
        self.check_mistakes()?;
        let is_time_up = progress.map_err(|error| {
            let run = &self.scheduled_run.simulation;
            let lacks_hook = run.script_question().is_some_and(|it| !it.is_about_nodes())
                && run.check_takes_requests().is_err();
            let (kind, subject) = if lacks_hook || self.message_lines.contains(&error.line) {
                (FailureKind::BrokenRule, "the room cannot go on")
            } else {
                (
                    FailureKind::NoResult,
                    "a command of the exercise fails in this room",
                )
            };
            RoomFailure {
                sentence: format!("{subject}: {}", error.sentence),
                kind,
                node: None,
                at: None,
            }
        })?;
        self.check_premises()?;
        self.check_rules()?;
        self.check_message_limits()?;
        self.check_bytes()?;
        if let Some(judge) = &mut self.judge {
            return judge.poll_and_judge(&self.scheduled_run, is_time_up, self.traffic.as_ref());
        }
        let run = &self.scheduled_run.simulation;
        if !is_time_up {
            return Ok(run.events().is_multiple_of(EVENTS_PER_CONVERGENCE_TEST)
                && self.judge_convergence());
        }
        let Some((node, origin)) = self.find_node_and_missing_origin() else {
            return Ok(true);
        };
        let [name, origin_name] = [node, origin].map(|id| run.directory().label(id));
        Err(RoomFailure {
            sentence: format!("{name} does not know the newest favourite of {origin_name}"),
            kind: FailureKind::MissingFavourite {
                origin,
                cause: hints::for_favourite(run, node, origin, self.forwarding_checker.is_some()),
            },
            node: Some(node),
            at: None,
        })
    }

    /// Ends the room without a result if it no longer shows what the script does.
    fn check_premises(&self) -> Result<(), RoomFailure> {
        let run = &self.scheduled_run.simulation;
        let why = if run.overflow(Limit::InFlight).is_some() {
            format!(
                "the simulator dropped a message at its limit of {} in flight, which a network would have delivered. \
                 Is each message passed on only once? A line # room budget: in the exercise fails such a script in time",
                grouped(IN_FLIGHT_MAX as u64)
            )
        } else if run.overflow(Limit::Waiting).is_some() {
            format!(
                "the simulator dropped a message at its limit of {} that wait at one frozen or slow node. \
                 Let the script send fewer, or the exercise freeze or slow that node for less time",
                grouped(WAITING_MAX as u64)
            )
        } else if run.script().is_some() && !run.choice().about().is_custom {
            "a protocol command of the exercise replaced the script. Move it from the room to the top of the file".to_owned()
        } else {
            return Ok(());
        };
        Err(RoomFailure::without_result(format!(
            "at {}, {why}",
            tenths(run.now())
        )))
    }

    /// Fails if the script has made a mistake at any node.
    fn check_mistakes(&self) -> Result<(), RoomFailure> {
        let run = &self.scheduled_run.simulation;
        let Some(mistake) = run.latest_error().cloned() else {
            return Ok(());
        };
        // A note with a place is a mistake; one without is a printed text.
        let entry = run
            .journal()
            .latest_first()
            .find(|(_, entry)| matches!(entry.what, EventKind::Noted { place: Some(_), .. }));
        Err(RoomFailure::from_mistake(
            mistake,
            entry.map(|(_, entry)| entry.node),
        ))
    }

    /// Checks the messages of the latest event.
    fn check_rules(&mut self) -> Result<(), RoomFailure> {
        let run = &self.scheduled_run.simulation;
        let forwarding_violation = self
            .forwarding_checker
            .as_mut()
            .and_then(|forwarding_checker| forwarding_checker.check_latest_event(run).err());
        let peer_violation = self
            .traffic
            .as_mut()
            .and_then(|traffic| traffic.count_and_find_non_peer_send(run))
            .filter(|_| self.is_peers_only);
        forwarding_violation.or(peer_violation).map_or(
            Ok(()),
            |RuleViolation { node, description }| {
                let at = seconds(run.now());
                let name = run.directory().label(node);
                Err(RoomFailure::broken_rule(
                    format!("at {at}, {name} {description}"),
                    Some(node),
                ))
            },
        )
    }

    /// Fails if the current round, or without a budget the whole run, has too many messages.
    fn check_message_limits(&mut self) -> Result<(), RoomFailure> {
        let run = &self.scheduled_run.simulation;
        let sent = run.network().tally().sent;
        let round_index = run.now().as_micros() / run.round().as_micros().max(1);
        if round_index != self.round_index {
            self.round_index = round_index;
            self.sent_before_round = sent;
        }
        let sentence = match self.messages_per_round_max {
            Some(budget) if sent - self.sent_before_round > budget => {
                let hint = match self.forwarding_checker {
                    // The rules hold, so the forwarding is not to blame.
                    Some(_) => {
                        "Too many new messages are started. Does each node send only its own favourite, once in a round"
                    }
                    None if self.judge.is_some() => {
                        "Could each node write to fewer others, or less often"
                    }
                    None => "Is each message passed on only once, and do timers multiply",
                };
                let at = seconds(run.now());
                let budget = counted(budget, "message");
                format!("at {at}, the room has sent more than {budget} in one round. {hint}?")
            }
            None if sent > TOTAL_MESSAGES_MAX => {
                "there are messages without end; does everyone pass each one on only once?"
                    .to_owned()
            }
            _ => return Ok(()),
        };
        let latest_entry = run.journal().latest_first().next();
        Err(RoomFailure::broken_rule(
            sentence,
            latest_entry.map(|(_, entry)| entry.node),
        ))
    }

    /// Fails if the messages so far have more bytes than the room allows.
    fn check_bytes(&self) -> Result<(), RoomFailure> {
        let run = &self.scheduled_run.simulation;
        let sent_bytes = || run.network().tally_of_bytes().sent;
        let Some(bytes_max) = self.bytes_max.filter(|max| sent_bytes() > *max) else {
            return Ok(());
        };

        let messages = run.network().tally().sent.max(1);
        let sentence = format!(
            "at {}, the room has used up its {} bytes, with {} of about {} each. Could they be shorter, or fewer?",
            tenths(run.now()),
            grouped(bytes_max),
            counted(messages, "message"),
            counted(sent_bytes() / messages, "byte"),
        );
        Err(RoomFailure::broken_rule(sentence, None))
    }

    /// Notes since when everyone knows everything. Returns whether that has lasted long enough, and the room will bring nothing new.
    fn judge_convergence(&mut self) -> bool {
        let run = &self.scheduled_run.simulation;
        // News can still come from a planned or unfinished command, a schedule, or nodes that pick new favourites.
        let is_converged = run.coverage().is_complete()
            && !self.scheduled_run.has_more()
            && !run.is_amid_command()
            && run.schedules().all().is_empty()
            && run.settings().repick().is_none()
            && (self.converged_since.is_some() || self.find_node_and_missing_origin().is_none());
        if !is_converged {
            self.converged_since = None;
            return false;
        }
        let converged_for = run
            .now()
            .since(*self.converged_since.get_or_insert(run.now()));
        converged_for.as_micros() >= run.round().as_micros().saturating_mul(self.calm_rounds)
    }

    /// Returns a node, and another whose newest favourite it does not know.
    fn find_node_and_missing_origin(&self) -> Option<(NodeId, NodeId)> {
        let run = &self.scheduled_run.simulation;
        let ids = run.members().ids();
        ids.iter().find_map(|id| {
            let origin = ids.iter().find(|origin| !run.holds_newest(*id, **origin))?;
            Some((*id, *origin))
        })
    }
}

impl RoomFailure {
    /// Returns what happened, as a whole sentence.
    pub(super) fn description(&self) -> String {
        match self.kind {
            FailureKind::MissingFavourite { .. } => {
                format!("When the time is over, {}.", self.sentence)
            }
            _ => whole(&self.sentence),
        }
    }

    /// Returns the failure of a broken rule or limit.
    fn broken_rule(sentence: String, node: Option<NodeId>) -> Self {
        Self {
            sentence,
            kind: FailureKind::BrokenRule,
            node,
            at: None,
        }
    }

    /// Returns the end of a room that gives no mark.
    fn without_result(sentence: String) -> Self {
        Self {
            sentence,
            kind: FailureKind::NoResult,
            node: None,
            at: None,
        }
    }

    /// Returns the failure of a mistake in the script.
    fn from_mistake(mistake: Diagnostic, node: Option<NodeId>) -> Self {
        Self {
            sentence: mistake.to_string(),
            kind: FailureKind::Mistake(mistake),
            node,
            at: None,
        }
    }
}
