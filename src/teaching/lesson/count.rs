//! The numbers that grow during a lesson.

use crate::base::english::grouped;
use crate::base::sort;
use crate::journal::EventKind;
use crate::message::{BookId, Liveness, NodeId};
use crate::simulation::{NodeEntry, Simulation, Status};

/// A number that grows during a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Count {
    /// The same as [`Heard`](Self::Heard), in a room where people know earlier favourites.
    Know,
    /// The other nodes that have heard the news.
    Heard,
    /// The messages sent.
    Messages,
    /// The messages that carried news, without questions and short notes.
    Copies,
    /// The messages lost.
    Lost,
    /// The messages without news: questions, refusals and short notes.
    Notes,
    /// The accusations of nodes that were up.
    FalseAlarms,
    /// The times that a node rightly declared another dead on its own evidence.
    Deaths,
    /// The pairs of running nodes that think each other dead.
    Apart,
    /// The frozen nodes.
    Frozen,
    /// The other nodes that have a book of the node that the lesson is about.
    Owners,
    /// The nodes outside the largest group of connected nodes.
    Alone,
    /// The peers that nodes have lost, as far back as the log goes.
    Unlinked,
}

/// The words for [`Count`] in files, with the text after a one and after any other number.
const COUNTS: [(&str, Count, [&str; 2]); 13] = [
    ("heard", Count::Heard, ["has heard", "have heard"]),
    (
        "know",
        Count::Know,
        ["knows the newest favourite", "know the newest favourite"],
    ),
    ("messages", Count::Messages, ["message", "messages"]),
    ("copies", Count::Copies, ["copy sent", "copies sent"]),
    ("lost", Count::Lost, ["message lost", "messages lost"]),
    (
        "notes",
        Count::Notes,
        ["message without news", "messages without news"],
    ),
    (
        "alarms",
        Count::FalseAlarms,
        ["false alarm", "false alarms"],
    ),
    (
        "deaths",
        Count::Deaths,
        ["time found dead", "times found dead"],
    ),
    (
        "apart",
        Count::Apart,
        ["pair think each other dead", "pairs think each other dead"],
    ),
    ("frozen", Count::Frozen, ["frozen"; 2]),
    ("owners", Count::Owners, ["has the book", "have the book"]),
    ("alone", Count::Alone, ["cut off"; 2]),
    (
        "unlinked",
        Count::Unlinked,
        ["connection lost", "connections lost"],
    ),
];

impl Count {
    /// Returns the words for all numbers, as they are written in files.
    pub(super) fn words() -> impl Iterator<Item = &'static str> {
        COUNTS.iter().map(|(word, ..)| *word)
    }

    pub(super) fn named(word: &str) -> Option<Self> {
        let found = COUNTS.iter().find(|(name, ..)| *name == word);
        found.map(|(_, count, _)| *count)
    }

    /// Returns the number, and the words after it.
    #[must_use]
    pub fn of(self, run: &Simulation, about: Option<&str>) -> (String, &'static str) {
        let number = self.number(run, about);
        let words = COUNTS.iter().find(|(_, count, _)| *count == self);
        let words = words.map_or("", |(.., words)| words[usize::from(number != 1)]);
        let others = (run.members().len() as u64).saturating_sub(1);
        let number = match self {
            Self::Heard | Self::Know | Self::Owners => format!("{number} of {others}"),
            _ => grouped(number),
        };
        (number, words)
    }

    /// Returns the number.
    #[must_use]
    pub fn number(self, run: &Simulation, about: Option<&str>) -> u64 {
        let summary = run.summary();
        let subject = node(run, about);
        let accuser = subject.and_then(|id| run.members().get(id));
        let members = run.members().values();
        match self {
            Self::Heard | Self::Know => heard(run, about)
                .into_iter()
                .filter(|id| Some(*id) != subject)
                .count() as u64,
            Self::Messages => summary.sent,
            Self::Copies => summary.sent - summary.control,
            Self::Lost => summary.lost + summary.cut,
            Self::Notes => summary.control,
            Self::Deaths => run.found_dead(),
            Self::Apart => pairs_thought_dead(run),
            Self::Frozen => members
                .filter(|member| member.status == Status::Frozen)
                .count() as u64,
            Self::Owners => {
                let has = |member: &&NodeEntry| {
                    let row = subject.and_then(|id| member.node.books().get(id));
                    row.is_some_and(|row| row.version > 0 && row.book != BookId::GONE)
                };
                members.filter(has).count() as u64
            }
            Self::Alone => {
                let up = members.filter(|member| member.status == Status::Up).count();
                (up - run.greatest_part()) as u64
            }
            Self::Unlinked => {
                let entries = run.journal().entries();
                let unlinked = entries.filter(|entry| matches!(entry.what, EventKind::Unlinked(_)));
                unlinked.count() as u64
            }
            Self::FalseAlarms => match accuser {
                Some(member) => member.accused.1.into(),
                None => members.map(|member| u64::from(member.accused.1)).sum(),
            },
        }
    }
}

/// Returns the nodes that are not dead and know the newest favourite of a node, with that node itself, in order of number.
#[must_use]
pub fn heard(run: &Simulation, about: Option<&str>) -> Vec<NodeId> {
    let Some((origin, (book, version))) =
        node(run, about).and_then(|origin| Some((origin, run.favourite_of(origin)?)))
    else {
        return Vec::new();
    };
    let members = run.members().iter();
    let living = members.filter(|(_, member)| member.status != Status::Dead);
    let knows = living.filter(|(id, member)| {
        let row = member.node.row(origin);
        *id == origin || row.is_some_and(|row| row.is(version, book))
    });
    let mut heard: Vec<NodeId> = knows.map(|(id, _)| id).collect();
    sort::sort(&mut heard);
    heard
}

/// Replaces the `{places}` of a caption by the numbers of a run. After a one, the number's own words become singular.
#[must_use]
pub fn fill(text: &str, run: &Simulation, about: Option<&str>) -> String {
    let mut filled = text.to_owned();
    for (word, count, [one, many]) in COUNTS {
        let place = format!("{{{word}}}");
        if filled.contains(&place) {
            let number = count.number(run, about);
            if number == 1 {
                filled = filled.replace(&format!("{place} {many}"), &format!("1 {one}"));
            }
            filled = filled.replace(&place, &grouped(number));
        }
    }
    if filled.contains("{missing}") {
        let others = (run.members().len() as u64).saturating_sub(1);
        let missing = others.saturating_sub(Count::Heard.number(run, about));
        filled = filled.replace("{missing}", &grouped(missing));
    }
    filled.replace("{time}", &time_in_words(run))
}

/// Returns the time of a run in seconds, with a decimal if it needs one.
pub(crate) fn time_in_words(run: &Simulation) -> String {
    let seconds = format!("{:.1}", run.now().as_micros() as f64 / 1e6);
    format!("{} s", seconds.trim_end_matches(".0"))
}

/// Returns the node that a lesson is about, by its name or its port.
#[must_use]
pub fn node(run: &Simulation, about: Option<&str>) -> Option<NodeId> {
    let about = about?;
    run.directory()
        .named(about)
        .or_else(|| about.parse().ok().map(NodeId))
}

/// Returns the number of pairs of nodes that are up and think each other dead.
fn pairs_thought_dead(run: &Simulation) -> u64 {
    let up = run.members().iter();
    let up = up.filter(|(_, member)| member.status == Status::Up);
    let up: Vec<(NodeId, &NodeEntry)> = up.collect();
    let thinks_dead = |of: &NodeEntry, about: NodeId| {
        let members = of.node.membership().members();
        members.is_some_and(|members| members.thinks(about, Liveness::Dead))
    };
    let mut pairs = 0;
    for (place, (one, entry)) in up.iter().enumerate() {
        let others = up[place + 1..].iter();
        let apart = others
            .filter(|(other, theirs)| thinks_dead(entry, *other) && thinks_dead(theirs, *one));
        pairs += apart.count() as u64;
    }
    pairs
}
