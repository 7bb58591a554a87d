//! Compare as a race: one book in two runs, with what each has achieved and what it has cost.

use std::rc::Rc;

use crate::base::english::{capital, grouped};
use crate::base::text::printable;
use crate::base::time::{SimTime, tenths};
use crate::command::{Command, Scope};
use crate::display::caption::settings::in_prose;
use crate::display::news::{Audience, News};
use crate::display::snapshot::Snapshot;
use crate::history::comparison::own_commands;
use crate::history::runs::Run;
use crate::page::room::following::Followed;
use crate::page::room::prospect::Prospects;
use crate::simulation::Simulation;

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
    /// The messages that the run has sent.
    pub messages: u64,
}

impl Runner {
    /// Returns `None` if the run lacks the origin of the news.
    pub(crate) fn of(
        title: &str,
        run: &Simulation,
        news: News,
        prospects: &Prospects,
    ) -> Option<Self> {
        let audience = Audience::of(run, news)?;
        Some(Self {
            title: printable(&capital(title)).into_owned(),
            followed: Rc::new(Followed::of(run, audience, prospects)),
            messages: run.summary().sent,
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

    /// Returns the number who have heard: "22 of 30".
    pub(crate) fn count(&self) -> String {
        let audience = &self.followed.audience;
        format!(
            "{} of {}",
            grouped(audience.heard as u64),
            grouped(audience.alive as u64)
        )
    }

    /// Returns the time at which the last node has heard, once all have.
    fn finish(&self) -> Option<SimTime> {
        let audience = &self.followed.audience;
        (audience.is_complete() && audience.heard > 0).then(|| audience.last_heard_at())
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
            (missing, runner.finish().map(|at| at.as_micros() / 100_000))
        };
        let [a, b] = &self.sides;
        let (first, second) = if rank(b) < rank(a) { (b, a) } else { (a, b) };

        let title = first.subject();
        let standing = match (first.finish(), second.finish()) {
            (Some(at), _) if rank(a) == rank(b) => {
                format!("Both have reached everyone at {}.", tenths(at))
            }
            _ if rank(a) == rank(b) => "Neither is ahead.".to_owned(),
            (Some(at), Some(later)) => format!(
                "{title} was first: at {}, against {}.",
                tenths(at),
                tenths(later)
            ),
            (Some(at), None) => format!("{title} has reached everyone at {}.", tenths(at)),
            (None, _) => format!("{title} is ahead."),
        };
        [standing, self.cost()]
    }

    fn cost(&self) -> String {
        let [a, b] = &self.sides;
        let (cheap, dear) = if b.messages < a.messages {
            (b, a)
        } else {
            (a, b)
        };
        if dear.messages == 0 {
            return String::new();
        }

        let title = dear.subject();
        match (dear.messages * 10 + cheap.messages / 2).checked_div(cheap.messages) {
            None => format!("Only {title} has sent messages."),
            Some(10) => "Both have sent about as many messages.".to_owned(),
            Some(20) => format!("{title} has sent twice as many messages."),
            Some(tenths @ ..100) if tenths % 10 > 0 => format!(
                "{title} has sent {}.{} times as many messages.",
                tenths / 10,
                tenths % 10
            ),
            Some(tenths) => format!(
                "{title} has sent {} times as many messages.",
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
        let (ours, theirs) = (snapshots[side], snapshots[1 - side]);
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
