//! The regular polls of a script's answers, from which the measures of a run are read.
//!
//! A poll happens at each multiple of [`POLL_PERIOD`], before the events of that instant. So it does not depend on time slices.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::judgement::only_in;
use super::{Judgement, Poll, WrongAnswer};
use crate::base::time::{SimTime, Span};
use crate::message::{Liveness, NodeId};
use crate::protocol::script::{Finding, Script};
use crate::protocol::{Answer, Question, Reason};
use crate::simulation::Simulation;
use crate::simulation::journal::EventKind;

/// The time between two polls.
pub(crate) const POLL_PERIOD: Span = Span::from_millis(100);
/// The most polls without an event or a command between them, for answers that read the clock.
const IDLE_POLLS_MAX: u32 = 600;
/// The work of a script that costs one unit of the run's.
const WORK_PER_UNIT: u64 = 200;

/// What the polls have shown.
#[derive(Clone, Debug)]
pub(in crate::simulation) struct Watch {
    /// The end of time if there is no question.
    next_at: SimTime,
    /// The steps of the run at the latest poll, and the number of polls that may follow without another step.
    steps: Option<u64>,
    idle_polls_left: u32,
    right_ppm: u32,
    right_since: Option<SimTime>,
    /// The leader at the latest poll. Another one begins the agreement anew.
    leader: Option<u16>,
    mistake: Option<Rc<Finding>>,
    bug: Option<Rc<(SimTime, WrongAnswer)>>,
    /// The latest answer of each node, if the question is who is alive.
    views: Rc<BTreeMap<NodeId, View>>,
}

/// The ports that an incarnation of a node thinks alive.
#[derive(Clone, Debug, PartialEq)]
struct View {
    incarnation: u32,
    ports: Rc<[u16]>,
}

impl Default for Watch {
    fn default() -> Self {
        Self {
            next_at: SimTime::MAX,
            steps: None,
            idle_polls_left: 0,
            right_ppm: 0,
            right_since: None,
            leader: None,
            mistake: None,
            bug: None,
            views: Rc::default(),
        }
    }
}

impl Watch {
    /// Returns the time of the next poll.
    pub(in crate::simulation) fn next_at(&self) -> SimTime {
        self.next_at
    }

    /// Returns the share of nodes that were right at the latest poll; `None` without a question.
    pub(in crate::simulation) fn right_ppm(&self) -> Option<u32> {
        (self.next_at < SimTime::MAX).then_some(self.right_ppm)
    }

    /// Notes that the truth has changed.
    pub(in crate::simulation) fn forget_agreement(&mut self) {
        self.right_since = None;
    }
}

/// Returns the first time of a poll after an instant.
pub(crate) fn poll_after(instant: SimTime) -> SimTime {
    let period = POLL_PERIOD.as_micros();
    SimTime::from_micros(instant.as_micros() / period * period) + POLL_PERIOD
}

impl Simulation {
    /// Returns the time since which all nodes are right: about a script's question, to within a poll, or else about the favourites.
    pub(crate) fn agreed_at(&self) -> Option<SimTime> {
        match self.script_question() {
            Some(question) => self
                .poll(question)
                .is_all_right()
                .then(|| self.watch.right_since.unwrap_or(self.now())),
            None => self.coverage.converged_at(),
        }
    }

    /// Returns the share of the nodes that are right about a script's question, in parts per million, or else the coverage.
    pub(crate) fn right_ppm(&self) -> u32 {
        self.script_question().map_or_else(
            || self.coverage.share_ppm(),
            |question| right_ppm(&self.poll(question)),
        )
    }

    /// Returns whether all nodes are right about a script's question, and no request is still to come.
    #[cold]
    pub(in crate::simulation) fn is_settled(&self, question: Question) -> bool {
        !self.expects_requests() && self.poll(question).is_all_right()
    }

    /// Returns the first mistake that a poll has found in `fn answer()`.
    pub(crate) fn answer_mistake(&self) -> Option<&Finding> {
        self.watch.mistake.as_deref()
    }

    /// Returns the first answer that a poll has found wrong in a way that no delay explains, and the time of that poll.
    pub(crate) fn first_bug(&self) -> Option<&(SimTime, WrongAnswer)> {
        self.watch.bug.as_deref()
    }

    /// Returns whether the latest answer of a node's script had another among the members; `None` without such an answer.
    pub(in crate::simulation) fn lists(&self, node: NodeId, other: NodeId) -> Option<bool> {
        let ports = &self.watch.views.get(&node)?.ports;
        Some(other.port().is_some_and(|port| ports.contains(&port)))
    }

    /// Forgets the polls so far, because the protocol has changed.
    pub(in crate::simulation) fn begin_watch(&mut self) {
        let next_at = self
            .script_question()
            .map_or(SimTime::MAX, |_| poll_after(self.now()));
        self.watch = Watch {
            next_at,
            ..Watch::default()
        };
        self.note_agreement(self.script_question().is_none() && self.coverage.is_complete());
    }

    /// Takes the polls that are due. The clock has moved, and no node has acted since.
    #[inline(always)]
    pub(in crate::simulation) fn poll_answers_if_due(&mut self) {
        if self.watch.next_at <= self.now() {
            self.take_due_polls();
        }
    }

    #[cold]
    fn take_due_polls(&mut self) {
        let Some(question) = self.script_question() else {
            return;
        };
        let steps = Some(self.steps());
        if std::mem::replace(&mut self.watch.steps, steps) != steps {
            self.watch.idle_polls_left = IDLE_POLLS_MAX;
        }
        while self.watch.next_at <= self.now()
            && self.watch.idle_polls_left > 0
            && !self.protocol_status.is_stopped
        {
            let at = self.watch.next_at;
            self.note_poll(&self.poll_script(question, at), at);
            let scripts = || {
                self.awake()
                    .filter_map(|(_, member)| member.node.dissemination().script())
            };
            let may_change = scripts().any(Script::answer_depends_on_time);
            let work: u64 = scripts().map(Script::take_answer_work).sum();
            self.work += 1 + work / WORK_PER_UNIT;
            self.watch.idle_polls_left = if may_change {
                self.watch.idle_polls_left - 1
            } else {
                0
            };
            self.watch.next_at = at + POLL_PERIOD;
        }
        self.watch.next_at = poll_after(self.now());
    }

    fn note_poll(&mut self, poll: &Poll, at: SimTime) {
        self.watch.right_ppm = right_ppm(poll);
        if let Some(Answer::Leader(leader)) = poll.truth
            && std::mem::replace(&mut self.watch.leader, leader) != leader
        {
            self.watch.forget_agreement();
            self.note_agreement(false);
        }
        self.watch.right_since = poll
            .is_all_right()
            .then(|| self.watch.right_since.unwrap_or(at));
        self.note_agreement(self.watch.right_since.is_some());
        match self.judge_poll(poll, at) {
            Judgement::Mistake(finding) if self.watch.mistake.is_none() => {
                self.watch.mistake = Some(Rc::new(finding));
            }
            Judgement::Bug(wrong) if self.watch.bug.is_none() => {
                self.watch.bug = Some(Rc::new((at, wrong)));
            }
            _ => {}
        }
        // A built-in detector fills the log with its own opinions.
        for reply in poll
            .replies
            .iter()
            .filter(|_| poll.question == Question::Members)
        {
            if let (Some(Answer::Ports(ports)), false) =
                (&reply.answer, self.choice.about_membership().keeps_watch)
            {
                self.note_view(reply.node, Rc::clone(ports), at);
            }
        }
    }

    /// Logs the nodes that have left a node's answer or entered it.
    fn note_view(&mut self, node: NodeId, ports: Rc<[u16]>, at: SimTime) {
        let view = View {
            incarnation: self.member(node).node.incarnation(),
            ports,
        };
        if self.watch.views.get(&node) == Some(&view) {
            return;
        }
        let before = Rc::make_mut(&mut self.watch.views).insert(node, view.clone());
        let Some(before) = before.filter(|before| before.incarnation == view.incarnation) else {
            return;
        };
        let dropped = only_in(&before.ports, &view.ports).map(|port| (port, Liveness::Dead));
        for (port, is) in
            dropped.chain(only_in(&view.ports, &before.ports).map(|port| (port, Liveness::Alive)))
        {
            let about = self.directory.at_port(port);
            self.add_entry(
                at,
                node,
                EventKind::Believes {
                    about,
                    is,
                    because: Reason::Answer,
                },
            );
        }
    }
}

fn right_ppm(poll: &Poll) -> u32 {
    (poll.right() as u64 * 1_000_000)
        .checked_div(poll.replies.len() as u64)
        .unwrap_or_default() as u32
}
