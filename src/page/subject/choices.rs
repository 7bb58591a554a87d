//! The book or question that each of the visitor's commands makes the subject.
//!
//! If the subject is a book, `page/room/following.rs` reads from the run how far that book has spread.

use crate::analysis::news::News;
use crate::command::{Command, Target};
use crate::message::NodeId;
use crate::page::room::following::{Choice, UNFOLLOWED_MAX, usual_news};
use crate::simulation::Simulation;

/// The most subjects that are remembered for *Undo* and for going back in time.
const REMEMBERED_MAX: usize = 200;

/// The subjects of a run so far.
#[derive(Debug, Default)]
pub(super) struct Choices {
    /// The latest choice under *Following*. It holds at every time before the next command.
    chosen: Choice,
    /// The subjects that commands have set since, each with the number of commands from which on it holds.
    set_by_commands: Vec<(usize, Choice)>,
}

/// What the page was doing when a command came.
#[derive(Clone, Copy)]
pub(super) struct Circumstances {
    /// The owner of the book in the picture.
    pub pictured: Option<NodeId>,
    /// A dare or a protocol's scenario sets the subject, which only a new favourite changes.
    pub is_guided: bool,
}

impl Choices {
    /// Returns the subject of a run that has had this many commands.
    pub(super) fn at(&self, command_count: usize) -> Choice {
        let mut latest_first = self.set_by_commands.iter().rev();
        let set = latest_first.find(|(since, _)| *since <= command_count);
        set.map_or(self.chosen, |(_, choice)| *choice)
    }

    pub(super) fn choose(&mut self, choice: Choice) {
        self.chosen = choice;
        self.set_by_commands.clear();
    }

    /// Forgets the subjects of undone commands whose place in the run a scenario's command has taken.
    pub(super) fn forget_replaced(
        &mut self,
        command_count: usize,
        is_by_visitor: impl Fn(usize) -> bool,
    ) {
        self.set_by_commands
            .retain(|(since, _)| *since > command_count || is_by_visitor(since - 1));
    }

    /// Takes note of the visitor's command, which is the run's last.
    pub(super) fn note(
        &mut self,
        run: &Simulation,
        command: &Command,
        circumstances: Circumstances,
    ) {
        let count = run.commands().len();
        // Those belong to commands that were undone, or that a fork has left behind.
        self.set_by_commands.retain(|(since, _)| *since < count);

        let before = match self.at(count) {
            // Nobody has chosen to see everything at once, and a large room is too much for that.
            Choice::Everything if self.chosen != Choice::Everything && is_large(run) => {
                Choice::Automatic
            }
            before => before,
        };
        if let Some(choice) = subject_after(run, command, before, circumstances) {
            self.set_by_commands.push((count, choice));
        }
        if self.set_by_commands.len() > REMEMBERED_MAX {
            self.chosen = self.set_by_commands.remove(0).1;
        }
    }
}

/// Returns the subject that a command sets; `None` if it leaves the choice as it is.
fn subject_after(
    run: &Simulation,
    command: &Command,
    before: Choice,
    circumstances: Circumstances,
) -> Option<Choice> {
    // Left to itself, such a room tells who is alive.
    if takes_node_down(command) && run.doubt().is_some() {
        return Some(Choice::Automatic);
    }
    let has_other_question = !run.tells_favourites() || run.news_question().has_one_answer();
    if has_other_question && before == Choice::Automatic {
        return None;
    }

    if let Some(news) = News::changed_by(run, command) {
        return Some(Choice::BookOf(news.origin));
    }
    if circumstances.is_guided {
        return None;
    }
    if let Command::New { .. } | Command::NewMany { count: 1, .. } = command {
        return run.members().ids().last().copied().map(Choice::BookOf);
    }

    if before != Choice::Automatic {
        return None;
    }
    // Left to itself, the room would go on to other books.
    match circumstances.pictured {
        // Under a failure detector it stays free to tell of a false suspicion.
        Some(_) if run.detects_failures() => None,
        Some(origin) => Some(Choice::BookOf(origin)),
        None if !is_large(run) => Some(Choice::Everything),
        None if run.detects_failures() => Some(Choice::Automatic),
        None => usual_news(run).map(|news| Choice::BookOf(news.origin)),
    }
}

fn is_large(run: &Simulation) -> bool {
    run.members().len() > UNFOLLOWED_MAX
}

fn takes_node_down(command: &Command) -> bool {
    matches!(
        command,
        Command::Kill(Target::Node(_))
            | Command::Freeze(Target::Node(_))
            | Command::Remove(Target::Node(_))
            | Command::Isolate(_)
    )
}
