//! The goal of a puzzle, and whether a run meets it.

use crate::base::text::printable;
use crate::journal::EventKind;
use crate::message::{BookId, Liveness, NodeId};
use crate::protocol::Verdict;
use crate::simulation::{Goal, Simulation, Status};
use crate::teaching::lesson::find_node;

/// An example of each goal.
pub(super) const EXAMPLES: [&str; 6] = [
    "barbara lacks \"Solaris\"",
    "barbara knows \"Solaris\"",
    "all know \"Solaris\"",
    "barbara hears \"Solaris\" twice",
    "ada suspects barbara",
    "all guess above 20",
];

/// The quotes around a title. Word processors replace the first with the others.
const QUOTES: [char; 4] = ['"', '“', '”', '„'];

/// A goal. People are given by name or port.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum PuzzleGoal {
    /// The person never has the book.
    Lacks { who: String, title: String },
    /// The person has the book at the deadline.
    Knows { who: String, title: String },
    /// Everyone who is not dead has the book at the deadline.
    AllKnow { title: String },
    /// The person gets the book a second time before the deadline, and does not know the message for a repeat.
    HearsTwice { who: String, title: String },
    /// The person suspects another, or thinks it dead, before the deadline.
    Suspects { who: String, whom: String },
    /// Every guess of the average is above this number at the deadline.
    AllGuessAbove(f64),
}

impl PuzzleGoal {
    /// Reads a goal like one of the [`EXAMPLES`].
    pub(super) fn parse(text: &str) -> Result<Self, String> {
        let (before, rest) = text.split_once(QUOTES).unwrap_or((text, ""));
        let (title, after) = rest.rsplit_once(QUOTES).unwrap_or(("", rest));
        let title = (!title.is_empty()).then(|| title.to_owned());
        let words: Vec<&str> = before
            .split_whitespace()
            .chain(after.split_whitespace())
            .collect();

        let goal = match (words.as_slice(), title) {
            (&["all", "know"], Some(title)) => Some(Self::AllKnow { title }),
            (&["all", "guess", "above", number], None) => number
                .parse()
                .ok()
                .filter(|number: &f64| number.is_finite())
                .map(Self::AllGuessAbove),
            (&[who, "lacks"], Some(title)) => Some(Self::Lacks {
                who: who.to_owned(),
                title,
            }),
            (&[who, "knows"], Some(title)) => Some(Self::Knows {
                who: who.to_owned(),
                title,
            }),
            (&[who, "hears", "twice"], Some(title)) => Some(Self::HearsTwice {
                who: who.to_owned(),
                title,
            }),
            (&[who, "suspects", whom], None) => Some(Self::Suspects {
                who: who.to_owned(),
                whom: whom.to_owned(),
            }),
            _ => None,
        };
        goal.ok_or_else(|| {
            format!(
                "{} is no goal; these are: {}",
                printable(text),
                EXAMPLES.join(", ")
            )
        })
    }

    /// Returns the names in it, in order.
    pub(super) fn names(&self) -> Vec<&str> {
        match self {
            Self::Lacks { who, .. } | Self::Knows { who, .. } | Self::HearsTwice { who, .. } => {
                vec![who]
            }
            Self::Suspects { who, whom } => vec![who, whom],
            Self::AllKnow { .. } | Self::AllGuessAbove(_) => Vec::new(),
        }
    }

    /// Returns the people that it names, in order.
    pub(crate) fn people(&self, run: &Simulation) -> Vec<NodeId> {
        self.names()
            .into_iter()
            .filter_map(|name| find_node(run, Some(name)))
            .collect()
    }

    pub(crate) fn title(&self) -> Option<&str> {
        match self {
            Self::Lacks { title, .. }
            | Self::Knows { title, .. }
            | Self::AllKnow { title }
            | Self::HearsTwice { title, .. } => Some(title),
            Self::Suspects { .. } | Self::AllGuessAbove(_) => None,
        }
    }

    /// Returns its book, once the run has that title.
    pub(crate) fn book(&self, run: &Simulation) -> Option<BookId> {
        run.directory().find_book(self.title()?)
    }

    /// Returns whether a node has its book.
    pub(crate) fn is_known_by(&self, run: &Simulation, node: NodeId) -> bool {
        self.book(run)
            .is_some_and(|book| run.is_reached(Goal::Title { node, book }))
    }

    /// Returns whether it holds at this instant.
    pub(super) fn holds(&self, run: &Simulation) -> bool {
        match (self, self.people(run).as_slice()) {
            (Self::Lacks { .. }, &[who]) => !self.is_known_by(run, who),
            (Self::Knows { .. }, &[who]) => self.is_known_by(run, who),
            (Self::AllKnow { .. }, _) => {
                living(run).next().is_some() && living(run).all(|node| self.is_known_by(run, node))
            }
            (Self::HearsTwice { .. }, &[who]) => self.times_heard(run, who) >= 2,
            (Self::Suspects { .. }, &[who, whom]) => {
                let view = run
                    .members()
                    .get(who)
                    .and_then(|member| member.node.membership().members());
                view.and_then(|view| view.get(whom))
                    .is_some_and(|belief| belief.said.is != Liveness::Alive)
            }
            (Self::AllGuessAbove(limit), _) => run
                .poll(run.news_question())
                .range()
                .is_some_and(|[lowest, _]| lowest > *limit),
            // A person has left the room.
            _ => false,
        }
    }

    /// Returns advice for the author if it does not suit the room at the first turn.
    pub(super) fn misfit(&self, run: &Simulation) -> Option<&'static str> {
        let has_detector = run
            .members()
            .values()
            .any(|member| member.node.membership().members().is_some());

        match self {
            Self::Lacks { .. } if !self.holds(run) => Some(
                "that person already has the book at the first turn; name another, or begin earlier",
            ),
            Self::Suspects { .. } if !has_detector => {
                Some("the goal needs a failure detector; help protocol lists them")
            }
            Self::AllGuessAbove(_) if run.poll(run.news_question()).range().is_none() => {
                Some("the goal needs a protocol that computes an average; help protocol lists them")
            }
            _ => None,
        }
    }

    /// Returns whether it is met, if nothing that happens later can change that.
    pub(super) fn early_result(&self, run: &Simulation) -> Option<bool> {
        match self {
            Self::Lacks { .. } => (!self.holds(run)).then_some(false),
            Self::HearsTwice { .. } | Self::Suspects { .. } => self.holds(run).then_some(true),
            Self::Knows { .. } | Self::AllKnow { .. } | Self::AllGuessAbove(_) => None,
        }
    }

    /// Returns whether it is certain that the person will never get the book that it has to lack.
    pub(super) fn is_out_of_reach(&self, run: &Simulation) -> bool {
        match (self, self.people(run).as_slice(), self.book(run)) {
            (Self::Lacks { .. }, &[node], Some(book)) => {
                run.obstacle(Goal::Title { node, book }).is_some()
            }
            _ => false,
        }
    }

    /// Returns how often a node has got the book in a message that it did not know for a repeat.
    pub(super) fn times_heard(&self, run: &Simulation, node: NodeId) -> usize {
        let book = self.book(run);
        let is_hearing = |event: &EventKind| match event {
            EventKind::Heard {
                message, verdict, ..
            } => Some(message.book) == book && *verdict != Verdict::Duplicate,
            _ => false,
        };

        run.journal()
            .of_node(run.last_entry(node))
            .filter(|(_, entry)| is_hearing(&entry.what))
            .count()
    }
}

/// Returns the nodes that are not dead.
pub(super) fn living(run: &Simulation) -> impl Iterator<Item = NodeId> {
    run.members()
        .iter()
        .filter(|(_, member)| member.status != Status::Dead)
        .map(|(id, _)| id)
}
