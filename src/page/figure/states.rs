//! The state of each person in a lesson's picture.

use super::{FigureInputs, is_alive};
use crate::analysis::snapshot::Status;
use crate::base::english::grouped;
use crate::base::text::printable;
use crate::draw::layout::components;
use crate::message::{BookId, Liveness, NodeId};
use crate::node::{KnownBook, Source, Verdict};
use crate::protocol::Retransmission;
use crate::simulation::journal::{Entry, EventKind};
use crate::simulation::{NodeEntry, Simulation};
use crate::teaching::lesson::Count;

/// The look of a person, in the order of the legend.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Tone {
    /// Has the news.
    Full,
    /// Has it, but no longer acts on it.
    Pale,
    /// Has something else.
    Other,
    #[default]
    Plain,
    Suspected,
    Condemned,
    Frozen,
    Dead,
}

impl Tone {
    pub(crate) fn class(self) -> &'static str {
        match self {
            Self::Full => "is-full",
            Self::Pale => "is-pale",
            Self::Other => "is-other",
            Self::Plain => "is-plain",
            Self::Suspected => "is-suspected",
            Self::Condemned => "is-condemned",
            Self::Frozen => "is-frozen",
            Self::Dead => "is-dead",
        }
    }
}

/// The state of a person.
#[derive(Default)]
pub(super) struct State {
    pub tone: Tone,
    pub words: String,
    /// The note below the person.
    pub book: Option<String>,
    /// The person who brought the news.
    pub teller: Option<usize>,
}

fn state(tone: Tone, words: impl Into<String>) -> State {
    State {
        tone,
        words: words.into(),
        ..State::default()
    }
}

/// Returns what one person thinks of another.
pub(crate) fn opinion(run: &Simulation, of: usize, about: usize) -> Option<Liveness> {
    let ids = run.members().ids();
    let view = run.members().get(ids[of])?.node.membership().members()?;
    Some(view.get(ids[about])?.said.is)
}

/// Returns whether two people who are alive think each other dead.
pub(super) fn are_apart(subject: &FigureInputs<'_>, a: usize, b: usize) -> bool {
    let is_up = |at: usize| subject.snapshot.nodes[at].status == Status::Up;
    let thinks_dead = |of, about| opinion(subject.run, of, about) == Some(Liveness::Dead);
    is_up(a) && is_up(b) && thinks_dead(a, b) && thinks_dead(b, a)
}

/// Returns the connected part that each person is in.
pub(super) fn parts(subject: &FigureInputs<'_>) -> Vec<u32> {
    let snapshot = subject.snapshot;
    let links = snapshot.links.iter().map(|&(a, b, _)| (a, b));
    let links = links.filter(|&(a, b)| is_alive(snapshot, a) && is_alive(snapshot, b));
    components(snapshot.nodes.len(), links)
}

/// Returns the state of each person.
pub(super) fn of(subject: &FigureInputs<'_>, about: Option<usize>) -> Vec<State> {
    let FigureInputs { run, snapshot, .. } = *subject;
    let count = snapshot.nodes.len();
    let name = about.map_or("", |about| &*snapshot.nodes[about].name);
    let news = News::of(subject, about);
    let parts = parts(subject);
    let size = |part: &u32| parts.iter().filter(|other| *other == part).count();
    let largest = parts.iter().copied().rev().max_by_key(size);
    let doubted = |at: usize| match snapshot.doubts.get(at) {
        Some([_, dead]) if *dead > 0 => state(Tone::Condemned, "thought dead"),
        Some([suspect, _]) if *suspect > 0 => state(Tone::Suspected, "suspected"),
        _ => State::default(),
    };
    let if_running = |at: usize| match (subject.theme.count, about) {
        (Some(Count::FalseAlarms | Count::Deaths), Some(about)) if at == about => State::default(),
        (Some(Count::FalseAlarms), Some(about)) => match opinion(run, about, at) {
            Some(Liveness::Suspect) => state(Tone::Suspected, format!("suspected by {name}")),
            Some(Liveness::Dead) => state(Tone::Condemned, format!("thought dead by {name}")),
            _ => State::default(),
        },
        (Some(Count::Deaths), Some(about)) => match opinion(run, at, about) {
            Some(Liveness::Alive) => state(Tone::Full, format!("thinks {name} is alive")),
            Some(Liveness::Suspect) => state(Tone::Suspected, format!("suspects {name}")),
            Some(Liveness::Dead) => state(Tone::Condemned, format!("thinks {name} is dead")),
            None if is_alive(snapshot, about) => {
                state(Tone::Plain, format!("does not know {name}"))
            }
            None => state(Tone::Plain, format!("has forgotten {name}")),
        },
        (Some(Count::FalseAlarms | Count::Deaths), None) => doubted(at),
        (Some(Count::Apart), _) if (0..count).any(|other| are_apart(subject, at, other)) => {
            state(Tone::Condemned, "wrongly thought dead")
        }
        (Some(Count::Apart), _) => state(Tone::Full, "thought alive"),
        (Some(Count::Alone), _) if Some(parts[at]) == largest => state(Tone::Full, "connected"),
        (Some(Count::Alone), _) => state(Tone::Other, "cut off"),
        _ => match &news {
            Some(news) => news.state(subject, at),
            None => doubted(at),
        },
    };
    let with_status = |at: usize| {
        let running = if_running(at);
        match snapshot.nodes[at].status {
            Status::Up => running,
            Status::Frozen => State {
                teller: running.teller,
                book: running.book,
                ..state(Tone::Frozen, "frozen")
            },
            Status::Dead => State {
                book: running.book,
                ..state(Tone::Dead, "dead")
            },
        }
    };
    (0..count).map(with_status).collect()
}

/// The news that the picture follows.
struct News {
    origin: NodeId,
    book: BookId,
    version: u64,
}

impl News {
    /// Returns the newest favourite of the person that the lesson is about, or else the last message that was delivered by hand.
    fn of(subject: &FigureInputs<'_>, about: Option<usize>) -> Option<Self> {
        let run = subject.run;
        let (origin, book, version) = match about {
            Some(about) => {
                let origin = run.members().ids()[about];
                let node = &run.members().get(origin)?.node;
                (origin, node.favourite(), node.version())
            }
            None => run
                .journal()
                .latest_first()
                .find_map(|(_, entry)| match &entry.what {
                    EventKind::Heard {
                        transit, message, ..
                    } if transit.from.is_none() => {
                        Some((message.origin, message.book, message.version))
                    }
                    _ => None,
                })?,
        };
        Some(Self {
            origin,
            book,
            version,
        })
    }

    fn state(&self, subject: &FigureInputs<'_>, at: usize) -> State {
        let FigureInputs { theme, run, .. } = *subject;
        let view = &subject.snapshot.nodes[at];
        let Some(member) = run.members().get(view.id) else {
            return State::default();
        };
        let row = run.remembered_row(view.id, self.origin);
        let book = row.map(|row| title(run, &row, subject.show.shows_versions));
        let names_books = theme.names_books || subject.show.shows_versions;
        let is_newest = row.is_some_and(|row| row.is(self.version, self.book));
        let has_stopped = |(label, value): &(&str, String)| (*label, &**value) == STOPPED;
        // The origin has not stopped before it has begun.
        let is_told = view.id != self.origin || view.sent > 0;
        let mut state = match (row, book.as_deref().unwrap_or_default()) {
            (None, _) if theme.count == Some(Count::Owners) && self.book == BookId::GONE => {
                state(Tone::Plain, "has forgotten the book and its deletion")
            }
            (Some(row), _) if theme.count == Some(Count::Owners) => match row.book {
                BookId::GONE => state(Tone::Other, "knows that it is deleted"),
                _ => state(Tone::Full, "has the book"),
            },
            (Some(_), book) if !is_newest && (names_books || theme.count == Some(Count::Know)) => {
                state(Tone::Other, format!("believes in {book}"))
            }
            _ if !is_newest => state(Tone::Plain, "has not heard"),
            (Some(row), _) if self.is_forgotten(run, member, &row) => {
                state(Tone::Pale, "has heard, but forgotten the message")
            }
            _ if is_told && view.facts.iter().any(has_stopped) => {
                state(Tone::Pale, "has stopped telling")
            }
            _ if run.retransmission(member, self.origin) == Retransmission::IfThereIsRoom => state(
                Tone::Pale,
                "has heard, but the last message was too full for it",
            ),
            (_, book) if names_books => state(Tone::Full, format!("knows {book}")),
            _ => state(Tone::Full, "has heard"),
        };
        state.teller = match row.filter(|_| is_newest && view.id != self.origin) {
            Some(KnownBook {
                source: Source::Node(teller),
                ..
            }) => run.members().place(teller),
            _ => None,
        };
        state.book = book.filter(|_| theme.names_books);
        state
    }

    /// Returns whether a person would take the same message for a new one.
    fn is_forgotten(&self, run: &Simulation, member: &NodeEntry, row: &KnownBook) -> bool {
        let Some(memory) = run.settings().forget() else {
            return false;
        };
        let is_noted = |entry: &&Entry| match &entry.what {
            EventKind::Heard {
                message, verdict, ..
            } => message.origin == self.origin && *verdict != Verdict::Duplicate,
            _ => false,
        };
        let mut entries = run.journal().of_node(member.last_entry).map(|it| it.1);
        let noted_at = entries.find(is_noted).map_or(row.heard_at, |it| it.at);
        run.now() >= noted_at + memory
    }
}

/// The fact by which a protocol says that its node passes nothing on any more.
const STOPPED: (&str, &str) = ("still tells", "nothing");

/// Returns the title of a known book.
pub(super) fn title(run: &Simulation, row: &KnownBook, with_version: bool) -> String {
    let title = printable(run.directory().title(row.book));
    if with_version {
        format!("{title}, version {}", grouped(row.version))
    } else {
        title.into_owned()
    }
}
