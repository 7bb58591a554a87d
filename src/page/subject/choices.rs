//! The book or question that each of the visitor's commands makes the subject.
//!
//! If the subject is a book, `page/subject/following.rs` reads from the run how far that book has spread.

use crate::analysis::news::News;
use crate::command::{Command, Target};
use crate::message::NodeId;
use crate::page::subject::following::{Choice, UNFOLLOWED_MAX, usual_news};
use crate::simulation::Simulation;

/// The most subjects that are remembered for *Undo* and for going back in time.
const REMEMBERED_MAX: usize = 200;

/// The subjects of a run so far.
#[derive(Debug, Default)]
pub(super) struct Choices {
    /// The latest choice under *Following*. It holds at every time before the next command.
    chosen: Choice,
    /// The subjects that commands have set since.
    set_by_commands: Vec<SetByCommand>,
}

/// The subject that a command has set.
#[derive(Debug)]
struct SetByCommand {
    /// The command's place in the run. After *Undo* or in another run, another command may have that place.
    index: usize,
    command: Command,
    choice: Choice,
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
    /// Returns the subject of a run, after the commands that it has had.
    pub(super) fn of(&self, run: &Simulation) -> Choice {
        let is_in_run = |set: &&SetByCommand| {
            let given = run.commands().get(set.index);
            given.is_some_and(|given| given.command == set.command)
        };
        let latest = self.set_by_commands.iter().rfind(is_in_run);
        latest.map_or(self.chosen, |set| set.choice)
    }

    pub(super) fn choose(&mut self, choice: Choice) {
        self.chosen = choice;
        self.set_by_commands.clear();
    }

    /// Takes note of the visitor's command, which is the run's last.
    pub(super) fn note(
        &mut self,
        run: &Simulation,
        command: &Command,
        circumstances: Circumstances,
    ) {
        let index = run.commands().len() - 1;
        // Those belong to commands that were undone, or that a fork has left behind.
        self.set_by_commands.retain(|set| set.index < index);

        let before = match self.of(run) {
            // Nobody has chosen to see everything at once, and a large room is too much for that.
            Choice::Everything if self.chosen != Choice::Everything && is_large(run) => {
                Choice::Automatic
            }
            before => before,
        };
        if let Some(choice) = subject_after(run, command, before, circumstances) {
            self.set_by_commands.push(SetByCommand {
                index,
                command: run.commands()[index].command.clone(),
                choice,
            });
        }
        if self.set_by_commands.len() > REMEMBERED_MAX {
            self.chosen = self.set_by_commands.remove(0).choice;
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
    // Such a room tells of its members, until the visitor turns to a book.
    if run.is_about_members() && !matches!(command, Command::Book { .. } | Command::Delete(_)) {
        let changes_members = takes_node_down(command)
            || matches!(
                command,
                Command::New { .. } | Command::NewMany { .. } | Command::Partition(_)
            );
        return changes_members.then_some(Choice::Automatic);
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
