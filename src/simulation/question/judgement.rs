//! The truth for the question of a script, and how an answer differs from it.

use super::{Poll, Reply};
use crate::base::time::SimTime;
use crate::message::NodeId;
use crate::protocol::script::Finding;
use crate::protocol::{Answer, Question};
use crate::simulation::{NodeEntry, Simulation, Status};

/// The state of a script's answers at one instant.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Judgement {
    /// Every node that is asked is right.
    AllRight,
    /// A node is wrong, and may become right.
    Wrong(WrongAnswer),
    /// A node is wrong in a way that no delay explains.
    Bug(WrongAnswer),
    /// `fn answer()` has a mistake.
    Mistake(Finding),
}

/// A node that is not right.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct WrongAnswer {
    pub node: NodeId,
    pub answer: Option<Answer>,
    pub flaw: Flaw,
}

/// How an answer differs from the truth.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Flaw {
    /// The script has not started at the node, or has made a mistake.
    NoAnswer,
    /// It lacks nodes that run, or has some that do not.
    Members {
        missing: Vec<NodeId>,
        extra: Vec<NodeId>,
    },
    /// It lacks these values.
    Missing(Vec<i64>),
    /// It has these values, which nobody has requested.
    Invented(Vec<i64>),
    TooLow {
        expected: i64,
    },
    /// It is more than the sum of all requests.
    TooHigh {
        requested: i64,
    },
    /// It is not the highest value that was requested.
    NotHighest {
        expected: i64,
    },
    /// It is more than 1% away from the average.
    Inexact {
        expected: f64,
        /// All other nodes give about the same.
        is_shared: bool,
    },
    /// It names no leader.
    NoLeader,
    /// It names this leader, who does not run.
    LeaderDown(NodeId),
    /// Another node gives that answer, as most do.
    Differs {
        other: NodeId,
        answer: Answer,
    },
    /// It has never differed from the answer of the start, in spite of a request.
    Unchanged,
}

impl Flaw {
    /// Returns whether no delay explains it.
    pub(crate) fn is_bug(&self) -> bool {
        matches!(self, Self::Invented(_) | Self::TooHigh { .. })
    }
}

/// Returns the items of one sorted list that another lacks.
pub(crate) fn only_in<'a, T: Ord + Copy>(
    one: &'a [T],
    other: &'a [T],
) -> impl Iterator<Item = T> + 'a {
    let mut rest = other.iter().peekable();
    one.iter().copied().filter(move |item| {
        while rest.next_if(|next| *next < item).is_some() {}
        rest.peek() != Some(&item)
    })
}

/// Returns the answer that occurs most often; of several, the first.
fn most_frequent(mut answers: Vec<Answer>) -> Option<Answer> {
    if answers.iter().all(|answer| Some(answer) == answers.first()) {
        return answers.pop();
    }
    let votes = |answer: &&Answer| answers.iter().filter(|other| other == answer).count();
    answers.iter().rev().max_by_key(votes).cloned()
}

impl Simulation {
    /// Judges the answers now; `None` unless the nodes run a script with a question.
    pub(crate) fn judge(&self) -> Option<Judgement> {
        Some(self.judge_poll(&self.poll(self.script_question()?), self.now()))
    }

    /// Returns the worst finding of a poll; of equal ones, that of the first node.
    pub(super) fn judge_poll(&self, poll: &Poll, at: SimTime) -> Judgement {
        let mut replies = poll.replies.iter();
        if let Some(finding) = replies.find_map(|reply| {
            Some(Finding {
                node: reply.node,
                at,
                mistake: reply.mistake.clone()?,
            })
        }) {
            return Judgement::Mistake(finding);
        }
        let mut wrong = poll
            .replies
            .iter()
            .filter_map(|reply| self.wrong_answer(poll, reply));
        match wrong.next() {
            None => Judgement::AllRight,
            Some(first) if first.flaw.is_bug() => Judgement::Bug(first),
            Some(first) => wrong
                .find(|other| other.flaw.is_bug())
                .map_or(Judgement::Wrong(first), Judgement::Bug),
        }
    }

    /// Returns what is wrong with a reply to a script's question; `None` if it is right.
    pub(crate) fn wrong_answer(&self, poll: &Poll, reply: &Reply) -> Option<WrongAnswer> {
        (!reply.is_right).then(|| WrongAnswer {
            node: reply.node,
            answer: reply.answer.clone(),
            flaw: reply
                .answer
                .as_ref()
                .map_or(Flaw::NoAnswer, |answer| self.flaw(answer, poll)),
        })
    }

    fn flaw(&self, answer: &Answer, poll: &Poll) -> Flaw {
        let nodes = |one: &[u16], other: &[u16]| {
            only_in(one, other)
                .map(|port| self.directory.at_port(port))
                .collect()
        };
        match (answer, &poll.truth) {
            (Answer::Ports(ports), Some(Answer::Ports(running))) => Flaw::Members {
                missing: nodes(running, ports),
                extra: nodes(ports, running),
            },
            (Answer::Values(values), Some(Answer::Values(truth))) => {
                match Vec::from_iter(only_in(values, truth)) {
                    invented if invented.is_empty() => {
                        Flaw::Missing(only_in(truth, values).collect())
                    }
                    invented => Flaw::Invented(invented),
                }
            }
            (Answer::Sum(sum), _) if *sum > self.requests.sum => Flaw::TooHigh {
                requested: self.requests.sum,
            },
            (_, Some(Answer::Sum(expected))) => Flaw::TooLow {
                expected: *expected,
            },
            (Answer::Max(max), _)
                if *max > self.requests.values.last().copied().unwrap_or_default() =>
            {
                Flaw::Invented(vec![*max])
            }
            (_, Some(Answer::Max(expected))) => Flaw::NotHighest {
                expected: *expected,
            },
            (_, Some(Answer::Guess(expected))) => Flaw::Inexact {
                expected: *expected,
                is_shared: poll.is_false_agreement(),
            },
            (Answer::Leader(None), _) => Flaw::NoLeader,
            (Answer::Leader(Some(port)), _) if !self.runs_at(*port) => {
                Flaw::LeaderDown(self.directory.at_port(*port))
            }
            _ => {
                let right = poll.replies.iter().find(|reply| reply.is_right);
                let differs = right
                    .zip(poll.truth.clone())
                    .map(|(reply, answer)| Flaw::Differs {
                        other: reply.node,
                        answer,
                    });
                differs.unwrap_or(Flaw::Unchanged)
            }
        }
    }

    /// Asks the nodes' script, with `now` as its time.
    #[inline(never)]
    pub(super) fn poll_script(&self, question: Question, now: SimTime) -> Poll {
        let is_asked = |(_, member): &(NodeId, &NodeEntry)| {
            !question.is_about_nodes() || member.status == Status::Up
        };
        let reply = |(node, member): (NodeId, &NodeEntry)| {
            let result = member
                .node
                .dissemination()
                .script()
                .and_then(|script| script.answer(now));
            let mistake = result
                .as_ref()
                .and_then(|result| result.as_ref().err().cloned());
            Reply {
                node,
                answer: result.and_then(Result::ok),
                mistake,
                is_right: false,
            }
        };
        let mut replies: Vec<Reply> = self.living().filter(is_asked).map(reply).collect();
        let answers: Vec<Answer> = replies
            .iter()
            .filter_map(|reply| reply.answer.clone())
            .collect();
        let truth = match question {
            _ if replies.is_empty() => None,
            Question::Members => Some(self.running_ports()),
            Question::Set => Some(Answer::Values(self.requests.true_values(&answers).into())),
            Question::Sum => Some(Answer::Sum(self.requests.true_sum(&answers))),
            Question::Average => Some(Answer::Guess(
                self.requests.sum_of_living() as f64 / replies.len() as f64,
            )),
            Question::Max => Some(Answer::Max(
                self.requests
                    .true_values(&answers)
                    .last()
                    .copied()
                    .unwrap_or_default(),
            )),
            Question::Leader => {
                let is_running = |answer: &Answer| matches!(answer, Answer::Leader(Some(port)) if self.runs_at(*port));
                most_frequent(answers.into_iter().filter(is_running).collect())
            }
            _ => self.common_answer(&replies),
        };
        for reply in &mut replies {
            reply.is_right = reply
                .answer
                .as_ref()
                .zip(truth.as_ref())
                .is_some_and(|(answer, truth)| answer.is_right(truth));
        }
        Poll {
            question,
            truth,
            replies,
        }
    }

    fn runs_at(&self, port: u16) -> bool {
        self.status(self.directory.at_port(port)) == Some(Status::Up)
    }

    fn running_ports(&self) -> Answer {
        let mut ports: Vec<u16> = self.awake().filter_map(|(node, _)| node.port()).collect();
        crate::base::sort::sort(&mut ports);
        Answer::Ports(ports.into())
    }

    /// Returns the answer that most nodes give; of several, the first. While a request is owed, an answer that has never changed does
    /// not count.
    fn common_answer(&self, replies: &[Reply]) -> Option<Answer> {
        let is_owed = self
            .requests
            .taken()
            .iter()
            .any(|request| !request.is_orphan);
        let counted = replies
            .iter()
            .filter(|reply| !(is_owed && self.is_unchanged(reply)));
        most_frequent(counted.filter_map(|reply| reply.answer.clone()).collect())
    }

    /// Returns whether a node has given this answer ever since its start, and nobody has requested it.
    fn is_unchanged(&self, reply: &Reply) -> bool {
        let answer = reply.answer.as_ref();
        let is_requested = matches!(answer, Some(Answer::Any(value)) if value.as_i64().is_some_and(|value| self.requests.has(value)));
        let script = self.member(reply.node).node.dissemination().script();

        !is_requested
            && script.is_some_and(|script| {
                !script.has_changed_answer() && script.initial_answer() == answer
            })
    }
}
