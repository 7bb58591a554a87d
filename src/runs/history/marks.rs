//! Marks on the timeline: commands given and planned, forks, bookmarks and violations.

use super::History;
use crate::base::time::SimTime;
use crate::command::Command;

const BEGINNING: &str = "the beginning";

/// A mark above the scrubber.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Mark {
    /// The time of the mark.
    pub at: SimTime,
    /// Its kind.
    pub kind: MarkKind,
    /// Its text.
    pub what: String,
    /// Whether it is still to come.
    pub is_to_come: bool,
}

/// The kind of a mark, most serious first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum MarkKind {
    /// An invariant was violated.
    Violation,
    /// A bookmark.
    Bookmark,
    /// Another run forked off.
    Fork,
    /// Nodes were killed.
    Kill,
    /// The room was split, or a link was cut.
    Cut,
    /// A cut was healed.
    Heal,
    /// Nodes were frozen.
    Freeze,
    /// Nodes were thawed.
    Thaw,
    /// Nodes were restarted.
    Restart,
    /// Nodes were created.
    Spawn,
    /// Another command.
    Command,
}

impl History {
    /// Returns the marks of the current run in order of time. Those of the same instant and kind are
    /// combined.
    pub(crate) fn marks(&self) -> Vec<Mark> {
        let run = self.current();
        let live = run.live();
        let mut marks: Vec<Mark> = Vec::new();
        let to_come = run.live.to_come();
        let given = live.commands().iter();
        let given = given.map(|given| (given.moment, &given.command, false));
        let to_come = to_come.into_iter();
        let to_come = to_come.map(|(moment, command)| (moment, command, true));
        for (moment, command, is_to_come) in given.chain(to_come) {
            let at = moment.at;
            let kind = kind_of(command);
            let what = command.to_string();
            match marks.last_mut() {
                Some(last) if at == SimTime::ZERO && last.what == BEGINNING => {}
                Some(last) if (last.at, last.kind, last.is_to_come) == (at, kind, is_to_come) => {
                    last.what.push_str(", ");
                    last.what.push_str(&what);
                }
                Some(last) if at == SimTime::ZERO => {
                    last.kind = MarkKind::Spawn;
                    BEGINNING.clone_into(&mut last.what);
                }
                _ => marks.push(Mark {
                    at,
                    kind,
                    what,
                    is_to_come,
                }),
            }
        }
        let mut insert = |at, kind, what| {
            let place = marks.partition_point(|other| other.at <= at);
            let mark = Mark {
                at,
                kind,
                what,
                is_to_come: false,
            };
            marks.insert(place, mark);
        };
        for (invariant, (at, what)) in live.invariants().violations() {
            let what = format!("{}: {what}", invariant.name());
            insert(*at, MarkKind::Violation, what);
        }
        for refused in run.live.refused() {
            let what = format!("{} failed", refused.given.command);
            insert(refused.given.moment.at, MarkKind::Command, what);
        }
        for (at, word) in &run.bookmarks {
            insert(*at, MarkKind::Bookmark, word.clone());
        }
        for other in &self.runs {
            if let Some(fork) = other.fork.as_ref().filter(|fork| fork.parent == run.id) {
                let what = format!("run {} branched off: {}", other.name, fork.why);
                insert(fork.at, MarkKind::Fork, what);
            }
        }
        marks
    }
}

pub(super) fn kind_of(command: &Command) -> MarkKind {
    match command {
        Command::New { .. } | Command::NewMany { .. } => MarkKind::Spawn,
        Command::Kill(_) | Command::Remove(_) => MarkKind::Kill,
        Command::Restart { .. } => MarkKind::Restart,
        Command::Freeze(_) => MarkKind::Freeze,
        Command::Thaw(_) => MarkKind::Thaw,
        Command::Partition(_) | Command::Cut(_) | Command::Isolate(_) | Command::Hold(_) => {
            MarkKind::Cut
        }
        Command::Heal(_) | Command::Release(_) => MarkKind::Heal,
        _ => MarkKind::Command,
    }
}
