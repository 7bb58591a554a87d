//! Goals and stop conditions: when a run that was told to go on stops.

use super::Simulation;
use crate::base::text::quoted;
use crate::base::time::{SimTime, Span};
use crate::command::{Known, Moment, Until};
use crate::message::{BookId, NodeId};

/// A state that a run can wait for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Goal {
    /// None: the run waits for nothing.
    #[default]
    Nothing,
    /// Every up node knows the newest favourite of every up node, or is right about the question of its script.
    Agreement,
    /// More messages have been lost than at the beginning.
    Loss {
        /// The number lost at the beginning.
        beyond: u64,
    },
    /// Nodes whose protocol is a script have made more mistakes than at the beginning.
    Mistake {
        /// The number of mistakes at the beginning.
        beyond: u64,
    },
    /// A node knows the newest favourite of another.
    Favourite {
        /// The node.
        node: NodeId,
        /// The node whose favourite it is.
        origin: NodeId,
    },
    /// A node knows a book, as anyone's favourite.
    Title {
        /// The node.
        node: NodeId,
        /// The book.
        book: BookId,
    },
}

/// The condition on which a run stops.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StopCondition {
    /// At that moment.
    At(Moment),
    /// When that goal is reached.
    When(Goal),
}

impl Simulation {
    /// Returns the stop condition for a run that begins now.
    ///
    /// # Errors
    /// Returns one sentence if the time has passed, or a node or a book does not exist.
    pub(crate) fn ending(&self, until: &Until) -> Result<StopCondition, String> {
        let now = self.now();
        let at = |at: SimTime| Ok(StopCondition::At(Moment::end_of(at)));
        match until {
            Until::For(span) => at(now + *span),
            Until::Rounds(rounds) => at(self.round_after(*rounds)),
            Until::To(moment) if moment.at < now => {
                Err(format!("{moment} has passed: the run has reached {now}"))
            }
            Until::To(moment) => Ok(StopCondition::At(*moment)),
            Until::Converged => Ok(StopCondition::When(Goal::Agreement)),
            Until::Loss => {
                let beyond = self.network.tally().lost;
                Ok(StopCondition::When(Goal::Loss { beyond }))
            }
            Until::Knows { node, what } => {
                let node = self.find(node)?;
                let goal = match what {
                    Known::Node(origin) => Goal::Favourite {
                        node,
                        origin: self.find(origin)?,
                    },
                    Known::Book(title) => Goal::Title {
                        node,
                        book: self.directory.find_book(title).ok_or_else(|| {
                            let title = quoted(title);
                            format!("{title} has never been a favourite; give it to a node first")
                        })?,
                    },
                };
                Ok(StopCondition::When(goal))
            }
        }
    }

    /// Returns the instant at which that many rounds are over, counting the current one.
    fn round_after(&self, rounds: u32) -> SimTime {
        let round = self.round().as_micros();
        let over = self.now().as_micros() / round + u64::from(rounds);
        SimTime::ZERO + Span::from_micros(over.saturating_mul(round))
    }

    /// Returns whether a goal has been reached.
    #[inline(always)]
    pub(crate) fn is_reached(&self, goal: Goal) -> bool {
        match goal {
            Goal::Nothing => false,
            Goal::Agreement => match self.script_question() {
                None => self.coverage.is_complete(),
                Some(question) => self.is_settled(question),
            },
            Goal::Loss { beyond } => self.network.tally().lost > beyond,
            Goal::Mistake { beyond } => self.mistakes > beyond,
            Goal::Favourite { node, origin } => self.holds_newest(node, origin),
            Goal::Title { node, book } => self.knows_title(node, book),
        }
    }

    /// Returns a message for a goal that has already been reached, with a suggestion, as a sentence without a full
    /// stop.
    pub(crate) fn explain_reached(&self, goal: Goal) -> String {
        let name = |id: NodeId| self.name(id);
        match goal {
            Goal::Agreement if self.script_question().is_some() => {
                let change = if self.check_takes_requests().is_ok() {
                    "request all"
                } else {
                    "new 1"
                };
                let state = if self.news_question().has_truth() {
                    "every node is right"
                } else {
                    "all nodes agree"
                };
                format!("{state} already; change something first, like {change}")
            }
            Goal::Agreement if self.coverage.up() == 1 => {
                "only one node is up, and it knows everything; add others, like new 5".to_owned()
            }
            Goal::Agreement => {
                let up = self.ids_where(|member| member.status == super::Status::Up);
                let somebody = up.first().map_or("all".to_owned(), |id| name(*id));
                format!(
                    "everyone knows everything already; change something first, like book {somebody} \"Emma\""
                )
            }
            Goal::Favourite { node, origin } if node == origin => {
                format!("{} knows its own favourite; name another node", name(node))
            }
            Goal::Favourite { node, origin } => {
                let node = name(node);
                let origin = name(origin);
                format!("{node} knows {origin}'s newest favourite already")
            }
            Goal::Title { node, book } => {
                let title = self.directory.title(book);
                format!("{} knows {title} already", name(node))
            }
            Goal::Loss { .. } | Goal::Mistake { .. } | Goal::Nothing => {
                "this has happened already".to_owned()
            }
        }
    }

    /// Runs until one of the goals is reached, but not beyond `deadline` nor the work limit. Returns whether one was
    /// reached.
    pub(crate) fn run_until_either(
        &mut self,
        goal: [Goal; 2],
        deadline: SimTime,
        work_max: u64,
    ) -> bool {
        self.run_towards(goal, deadline, work_max);
        goal.into_iter().any(|goal| self.is_reached(goal))
    }
}

#[cfg(test)]
mod tests;
