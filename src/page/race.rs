//! *What if* as a race: one book in two runs, with what each has achieved and what it has cost.

use std::rc::Rc;

use crate::analysis::news::{Audience, News};
use crate::base::english::{capital, counted, grouped};
use crate::base::text::printable;
use crate::base::time::{SimTime, Span, elapsed};
use crate::command::{Command, Scope};
use crate::display::book_trace::Count;
use crate::display::caption::settings::in_prose;
use crate::display::snapshot::Snapshot;
use crate::history::comparison::own_commands;
use crate::history::runs::Run;
use crate::page::room::following::Followed;
use crate::page::room::prospect::Prospects;
use crate::simulation::{BookCost, Simulation, Status};

/// The most differences in a title.
const DIFFERENCES_MAX: usize = 2;

/// The current run and the other one.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Race {
    pub sides: [Runner; 2],
    pub now: SimTime,
}

/// One side of a race.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Runner {
    /// How it differs from the other side.
    pub title: String,
    pub followed: Rc<Followed>,
    /// The messages for this book; `None` if its origin has another by now.
    pub cost: Option<BookCost>,
    /// The time at which the book began, and that at which the last of the living heard of it.
    pub start: SimTime,
    last_heard_at: Option<SimTime>,
    /// Each change of the number of living nodes that had the book.
    pub counts: Vec<Count>,
    /// A node was added or restarted between the start and the last hearing.
    has_latecomer: bool,
    /// The name of the book's owner, unless that node is dead.
    owner: Option<String>,
    /// The count names the owner apart, because the numbers in a lesson's captions leave the owner out.
    pub counts_others: bool,
}

impl Runner {
    /// Returns `None` if the run lacks the origin of the news.
    pub(crate) fn of(
        title: &str,
        run: &Simulation,
        news: News,
        counts: Vec<Count>,
        prospects: &Prospects,
    ) -> Option<Self> {
        let audience = Audience::of(run, news)?;
        let start = audience
            .hearers()
            .map(|(_, hearing)| hearing.at)
            .min()
            .unwrap_or(run.now());
        let living = run
            .members()
            .values()
            .zip(&audience.hearings)
            .filter(|(member, _)| member.status != Status::Dead);
        let last_heard_at = living.filter_map(|(_, hearing)| Some((*hearing)?.at)).max();

        let mut meanwhile = run
            .commands()
            .iter()
            .filter(|given| start < given.moment.at && Some(given.moment.at) <= last_heard_at);
        Some(Self {
            has_latecomer: meanwhile.any(|given| given.command.adds_nodes()),
            owner: run
                .members()
                .get(news.origin)
                .filter(|it| it.status != Status::Dead)
                .map(|_| capital(&printable(&run.directory().label(news.origin)))),
            counts_others: false,
            start,
            last_heard_at,
            counts,
            title: printable(&capital(title)).into_owned(),
            cost: news.cost(run, audience.is_complete()),
            followed: Rc::new(Followed::of(run, audience, prospects)),
        })
    }

    /// Returns the title as the subject of a sentence. A long one has quotes, or its words would blend with the others.
    fn subject(&self) -> String {
        if self.title.split(' ').count() > 2 {
            format!("“{}”", self.title)
        } else {
            self.title.clone()
        }
    }

    /// Returns the number who have heard: "22 of 30", or "Ada + 21 of 30".
    pub(crate) fn count(&self) -> String {
        let audience = &self.followed.audience;
        let [heard, alive] = [audience.heard, audience.alive].map(|count| grouped(count as u64));
        match self.owner.as_ref().filter(|_| self.counts_others) {
            Some(_) if audience.is_complete() => format!("All {alive}"),
            Some(owner) => {
                let others = grouped(audience.heard.saturating_sub(1) as u64);
                format!("{owner} + {others} of {alive}")
            }
            None => format!("{heard} of {alive}"),
        }
    }

    /// Returns the count, and the time once all have heard: "30 of 30 in 4.2 s".
    pub(crate) fn score(&self) -> String {
        self.finish().map_or_else(
            || self.count(),
            |time| format!("{} in {}", self.count(), elapsed(time)),
        )
    }

    /// Returns what the book has cost: "73 messages with the book + 120 questions".
    pub(crate) fn messages(&self) -> String {
        let Some(BookCost { copies, questions }) = self.cost else {
            return String::new();
        };

        let copies = format!("{} with the book", counted(copies, "message"));
        let all = match questions {
            0 => copies,
            _ => format!("{copies} + {}", counted(questions, "question")),
        };
        if self.followed.audience.is_complete() {
            all + " until all had heard"
        } else {
            all
        }
    }

    /// Returns the time from the book's start until the last node had heard, once all have.
    fn finish(&self) -> Option<Span> {
        let last = self.last_heard_at?;
        self.followed
            .audience
            .is_complete()
            .then(|| last.since(self.start))
    }
}

impl Race {
    pub(crate) fn book(&self) -> String {
        printable(&self.sides[0].followed.audience.title).into_owned()
    }

    /// Returns who is ahead and what it has cost, a sentence each.
    pub(crate) fn verdict(&self) -> [String; 2] {
        let rank = |runner: &Runner| {
            let missing = runner.followed.audience.alive - runner.followed.audience.heard;
            (
                missing,
                runner.finish().map(|time| match time.as_micros() / 1_000 {
                    // Times that read the same are a tie.
                    millis @ ..100 => millis,
                    millis => millis / 100 * 100,
                }),
            )
        };
        let [a, b] = &self.sides;
        let (first, second) = if rank(b) < rank(a) { (b, a) } else { (a, b) };

        let title = first.subject();
        let standing = match (first.finish(), second.finish()) {
            (Some(time), _) if rank(a) == rank(b) => {
                format!("Both have reached everyone in {}.", elapsed(time))
            }
            _ if rank(a) == rank(b) => "Neither is ahead.".to_owned(),
            (Some(time), Some(later)) => format!(
                "{title} was first: {}, against {}.",
                elapsed(time),
                elapsed(later)
            ),
            (Some(time), None) => format!("{title} has reached everyone in {}.", elapsed(time)),
            (None, _) => format!("{title} is ahead."),
        };
        let has_waited = self
            .sides
            .iter()
            .any(|runner| runner.has_latecomer && runner.finish().is_some());
        let remark = if has_waited {
            "That includes the wait for a node that came or restarted later. "
        } else {
            ""
        };
        [standing, remark.to_owned() + &self.cost()]
    }

    fn cost(&self) -> String {
        let [a, b] = &self.sides;
        let [Some(of_a), Some(of_b)] = [a, b].map(|runner| runner.cost.map(BookCost::messages))
        else {
            return String::new();
        };
        let least = of_a.min(of_b);
        let most = of_a.max(of_b);
        if most == 0 {
            return String::new();
        }

        let title = if of_b < of_a { a } else { b }.subject();
        let has_questions = |runner: &Runner| runner.cost.is_some_and(|cost| cost.questions > 0);
        let messages = if self.sides.iter().any(has_questions) {
            "messages and questions for this book"
        } else {
            "messages for this book"
        };
        match (most * 10 + least / 2).checked_div(least) {
            None => format!("Only {title} has sent {messages}."),
            Some(10) => format!("Both have sent about as many {messages}."),
            Some(20) => format!("{title} has sent twice as many {messages}."),
            Some(tenths @ ..100) if tenths % 10 > 0 => format!(
                "{title} has sent {}.{} times as many {messages}.",
                tenths / 10,
                tenths % 10
            ),
            Some(tenths) => format!(
                "{title} has sent {} times as many {messages}.",
                grouped((tenths + 5) / 10)
            ),
        }
    }
}

/// The commands that only one of two runs has, for each of them.
pub(crate) struct OwnCommands {
    all: [Vec<String>; 2],
    /// Those that do not show in a run's protocol and settings.
    deeds: [Vec<String>; 2],
    /// The first run was given a favourite that the second was not.
    pub has_own_book: bool,
}

impl OwnCommands {
    pub(crate) fn of(a: &Run, b: &Run) -> Self {
        let [books, _] = own_commands(a, b, |command| {
            matches!(command, Command::Book { .. }).then(|| command.to_string())
        });
        Self {
            all: own_commands(a, b, |command| Some(command.to_string())),
            deeds: own_commands(a, b, |command| match command {
                Command::Protocol(_) | Command::Set(_) | Command::Links(_, Scope::Everywhere) => {
                    None
                }
                _ => Some(command.to_string()),
            }),
            has_own_book: !books.is_empty(),
        }
    }
}

/// Returns a short title for each of two runs, from their present protocols and settings, and from their own commands.
pub(crate) fn titles(
    names: [&str; 2],
    snapshots: [&Snapshot; 2],
    commands: &OwnCommands,
) -> [String; 2] {
    let mut differences = [0, 1].map(|side| {
        let ours = snapshots[side];
        let theirs = snapshots[1 - side];
        let settings = ours
            .settings
            .iter()
            .filter(|setting| !theirs.settings.contains(setting));

        let mut all = ours.choice.difference(&theirs.choice);
        all.extend(settings.map(|(name, value)| format!("{} {value}", in_prose(name))));
        all
    });
    // A setting that is the same by now may have made a difference before.
    let is_alike = differences.iter().all(Vec::is_empty);
    for (all, more) in differences.iter_mut().zip(if is_alike {
        &commands.all
    } else {
        &commands.deeds
    }) {
        all.extend_from_slice(more);
    }

    [0, 1].map(|side| match differences[side].len() {
        0 if differences[1 - side].is_empty() => format!("run {}", names[side]),
        0 => "unchanged".to_owned(),
        1..=DIFFERENCES_MAX => differences[side].join(", "),
        _ => format!("{}, …", differences[side][..DIFFERENCES_MAX].join(", ")),
    })
}
