//! The answers of a run over time, for charts. Only a run with a full log keeps them.

use std::rc::Rc;

use super::Poll;
use crate::base::time::{SimTime, Span};
use crate::command::Command;
use crate::message::NodeId;
use crate::protocol::{Answer, Question};
use crate::simulation::Simulation;
use crate::simulation::mode::RunMode;

/// The most samples. When there are that many, every second one is dropped.
const SAMPLES_MAX: usize = 128;
/// The samples of a round, until the first are dropped.
const PER_ROUND: u64 = 2;
/// The most nodes whose answers a sample lists.
const LISTED_MAX: usize = 24;
/// The most replicas that are sampled: merging them takes time in proportion to the square of their number.
const REPLICAS_MAX: usize = 200;

/// The answers at one instant.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Sample {
    pub at: SimTime,
    /// The share of the running nodes that are right, 0 to 1.
    pub right: f64,
    /// The truth, if it has a [number](Answer::number).
    pub truth: Option<f64>,
    /// The lowest and the highest answer.
    pub range: Option<[f64; 2]>,
    /// The answers of the first nodes.
    pub numbers: Vec<(NodeId, f32)>,
}

impl Sample {
    pub(crate) fn of(at: SimTime, poll: &Poll) -> Self {
        let replies = poll.replies.iter().take(LISTED_MAX);
        let numbers = replies.filter_map(|reply| {
            Some((
                reply.node,
                (reply.answer.as_ref()?.number()? as f32).clamp(f32::MIN, f32::MAX),
            ))
        });
        Self {
            at,
            right: poll.share().unwrap_or_default(),
            truth: poll.truth.as_ref().and_then(Answer::number),
            range: poll.range(),
            numbers: numbers.collect(),
        }
    }
}

/// Samples of the answers to one question, in order of time.
#[derive(Clone, Debug, Default)]
pub(crate) struct AnswerHistory {
    question: Option<Question>,
    samples: Vec<Rc<Sample>>,
    /// The number of times that every second sample was dropped.
    halved: u32,
    next_at: SimTime,
}

impl AnswerHistory {
    fn add(&mut self, sample: Sample, round: Span) {
        if self.samples.len() >= SAMPLES_MAX {
            self.samples = self.samples.iter().step_by(2).cloned().collect();
            self.halved += 1;
        }
        self.next_at =
            sample.at + Span::from_micros((round.as_micros() / PER_ROUND) << self.halved);
        self.samples.push(Rc::new(sample));
    }
}

impl Simulation {
    /// Returns the samples of the answers since the protocol for news has set its question.
    pub(crate) fn answer_history(&self) -> &[Rc<Sample>] {
        if self.answers.question == Some(self.news_question()) {
            &self.answers.samples
        } else {
            &[]
        }
    }

    /// Takes a sample of the answers if one is due.
    #[cold]
    pub(in crate::simulation) fn sample_answers(&mut self) {
        let question = self.news_question();
        if self.mode != RunMode::Full {
            return;
        }
        if self.answers.question != Some(question) {
            self.answers = Rc::new(AnswerHistory {
                question: Some(question),
                ..AnswerHistory::default()
            });
        }
        // After a switch the nodes begin one by one, all at the same instant. In between, the truth would be that of the first few.
        if self.has_just_switched_protocol() {
            return;
        }
        let is_too_large = question == Question::Value && self.members.len() > REPLICAS_MAX;
        if question.has_one_answer() && !is_too_large && self.now() >= self.answers.next_at {
            let sample = Sample::of(self.now(), &self.poll(question));
            let round = self.round();
            Rc::make_mut(&mut self.answers).add(sample, round);
        }
    }

    /// Returns whether nodes that existed already have got another protocol at this instant.
    fn has_just_switched_protocol(&self) -> bool {
        let commands = self.commands();
        let first_of_instant = commands.partition_point(|given| given.moment.at < self.now());
        let mut of_instant = commands[first_of_instant..].iter();
        let Some(switch) =
            of_instant.rposition(|given| matches!(given.command, Command::Protocol(_)))
        else {
            return false;
        };

        let before = &commands[..first_of_instant + switch];
        before
            .iter()
            .any(|given| matches!(given.command, Command::New { .. } | Command::NewMany { .. }))
    }
}
