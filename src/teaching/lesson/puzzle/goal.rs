//! The goal of a puzzle, and whether a run meets it.

use crate::base::text::printable;
use crate::message::{BookId, Liveness, NodeId};
use crate::protocol::Verdict;
use crate::simulation::journal::EventKind;
use crate::simulation::{Goal, Simulation, Status};
use crate::teaching::lesson::find_node;

/// An example of each goal.
pub(super) const EXAMPLES: [&str; 7] = [
    "barbara lacks \"Solaris\"",
    "barbara knows \"Solaris\"",
    "all know \"Solaris\"",
    "barbara hears \"Solaris\" twice",
    "ada suspects barbara",
    "ada thinks barbara dead",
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
    /// The person thinks another dead before the deadline.
    ThinksDead { who: String, whom: String },
    /// Every guess of the average is above this number at the deadline.
    AllGuessAbove(f64),
}

impl PuzzleGoal {
    /// Reads a line like one of the [`EXAMPLES`]. It may begin with several people, and gives a goal for each; at least one.
    pub(super) fn parse(text: &str) -> Result<Vec<Self>, String> {
        let (before, rest) = text.split_once(QUOTES).unwrap_or((text, ""));
        let (title, after) = rest.rsplit_once(QUOTES).unwrap_or(("", rest));
        let mut people: Vec<&str> = before.split(',').map(str::trim).collect();
        let last = people.pop().unwrap_or_default();
        let mut words = last.split_whitespace().chain(after.split_whitespace());
        people.push(words.next().unwrap_or_default());
        let words: Vec<&str> = words.collect();

        let goals: Option<Vec<Self>> = people
            .iter()
            .map(|who| Self::of_words(who, &words, title))
            .collect();
        goals.ok_or_else(|| {
    format!("{} is no goal; these are: {}; several people stand first, with commas between them", printable(text), EXAMPLES.join(", "))
})
    }

    /// Returns the goal for one person. The title is empty if the line has none.
    fn of_words(who: &str, words: &[&str], title: &str) -> Option<Self> {
        if who.split_whitespace().count() != 1 {
            return None;
        }
        let who = who.to_owned();
        let title = (!title.is_empty()).then(|| title.to_owned());

        Some(match (words, title) {
            (["know"], Some(title)) if who == "all" => Self::AllKnow { title },
            (["guess", "above", number], None) if who == "all" => {
                Self::AllGuessAbove(number.parse().ok().filter(|it: &f64| it.is_finite())?)
            }
            _ if who == "all" => return None,
            (["lacks" | "lack"], Some(title)) => Self::Lacks { who, title },
            (["knows" | "know"], Some(title)) => Self::Knows { who, title },
            (["hears" | "hear", "twice"], Some(title)) => Self::HearsTwice { who, title },
            (&["suspects" | "suspect", whom], None) => Self::Suspects {
                who,
                whom: whom.to_owned(),
            },
            (&["thinks" | "think", whom, "dead"], None) => Self::ThinksDead {
                who,
                whom: whom.to_owned(),
            },
            _ => return None,
        })
    }

    pub(super) fn has_deadline(&self) -> bool {
        !matches!(self, Self::Lacks { .. })
    }

    /// Returns whether it is met by this opinion of the other person.
    pub(super) fn is_met_by(&self, opinion: Liveness) -> bool {
        match self {
            Self::Suspects { .. } => opinion != Liveness::Alive,
            Self::ThinksDead { .. } => opinion == Liveness::Dead,
            _ => false,
        }
    }

    /// Returns the names in it, in order.
    pub(super) fn names(&self) -> Vec<&str> {
        match self {
            Self::Lacks { who, .. } | Self::Knows { who, .. } | Self::HearsTwice { who, .. } => {
                vec![who]
            }
            Self::Suspects { who, whom } | Self::ThinksDead { who, whom } => vec![who, whom],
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
            Self::Suspects { .. } | Self::ThinksDead { .. } | Self::AllGuessAbove(_) => None,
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

    /// Returns whether a node has its book, or ever had it.
    fn was_known_by(&self, run: &Simulation, node: NodeId) -> bool {
        let wanted = self.book(run);
        let is_gain = |event: &EventKind| match event {
            EventKind::Heard {
                message,
                verdict: Verdict::New { .. },
                ..
            } => Some(message.book) == wanted,
            EventKind::Picked { book, .. } => Some(*book) == wanted,
            _ => false,
        };

        let mut log = run.journal().of_node(run.last_entry(node));
        self.is_known_by(run, node) || log.any(|(_, entry)| is_gain(&entry.what))
    }

    /// Returns whether it holds at this instant.
    pub(super) fn holds(&self, run: &Simulation) -> bool {
        match (self, self.people(run).as_slice()) {
            (Self::Lacks { .. }, &[who]) => !self.was_known_by(run, who),
            (Self::Knows { .. }, &[who]) => self.is_known_by(run, who),
            (Self::AllKnow { .. }, _) => {
                living(run).next().is_some() && living(run).all(|node| self.is_known_by(run, node))
            }
            (Self::HearsTwice { .. }, &[who]) => self.times_heard(run, who) >= 2,
            (Self::Suspects { .. } | Self::ThinksDead { .. }, &[who, whom]) => {
                opinion(run, who, whom).is_some_and(|opinion| self.is_met_by(opinion))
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
                "that person already has the book by the first turn; name another, or begin earlier",
            ),
            Self::Suspects { .. } | Self::ThinksDead { .. } if !has_detector => {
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
            // Reading the log after every instant would be slow.
            Self::Lacks { .. } => self
                .people(run)
                .iter()
                .any(|who| self.is_known_by(run, *who))
                .then_some(false),
            Self::HearsTwice { .. } | Self::Suspects { .. } | Self::ThinksDead { .. } => {
                self.holds(run).then_some(true)
            }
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

/// Returns what one person thinks of another; `None` without a failure detector, or if it does not list the other.
pub(crate) fn opinion(run: &Simulation, who: NodeId, whom: NodeId) -> Option<Liveness> {
    let view = run.members().get(who)?.node.membership().members()?;
    Some(view.get(whom)?.said.is)
}

/// Returns the nodes that are not dead.
pub(super) fn living(run: &Simulation) -> impl Iterator<Item = NodeId> {
    run.members()
        .iter()
        .filter(|(_, member)| member.status != Status::Dead)
        .map(|(id, _)| id)
}
