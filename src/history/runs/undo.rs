//! The library's undo and redo, which go by simulated time and keep each run that they leave. The page uses `edits.rs`.

use super::{History, SeekStep};
use crate::base::time::SimTime;
use crate::recording::TimedCommand;
use crate::scenario::scheduled_run::ScheduledRun;

/// Returns the words for commands that are undone together.
pub(super) fn undone_in_words(first: String, count: usize) -> String {
    match count {
        1 => first,
        _ => format!("{count} commands, starting with {first}"),
    }
}

impl History {
    /// Returns whether there is a command to undo.
    #[must_use]
    pub fn can_undo(&self) -> bool {
        let here = self.simulation().steps();
        let run = self.current();
        let first = run.own_commands().next();
        first.is_some_and(|(steps, _)| steps < here) || run.last_plan().is_some()
    }

    /// Returns whether there is something to redo.
    #[must_use]
    pub fn can_redo(&self) -> bool {
        !self.undone.is_empty()
    }

    /// Starts to undo the last `count` commands before the current position: goes back to before them
    /// and replays the run without them, as a new run. A command that still waits is simply missing in
    /// the new run. Returns the command in words.
    ///
    /// # Errors
    /// One sentence if there is nothing to undo.
    pub fn begin_undo(&mut self, count: usize) -> Result<String, String> {
        let here = self.simulation().steps();
        let now = self.simulation().now();
        let run = self.current();
        let newest_first = run.own_commands().rev();
        let last = newest_first.filter(|(steps, _)| *steps < here).take(count);
        let last = last.map(|(steps, given)| (steps, given.command.to_string()));
        let last: Vec<(u64, String)> = last.collect();
        // A plan made after `planned` steps came before the command that was the next step.
        let is_later = |(planned, _): &(u64, TimedCommand)| {
            last.first().is_none_or(|(steps, _)| planned > steps)
        };
        if let Some((_, plan)) = run.last_plan().filter(is_later) {
            let mut live = run.live.clone();
            live.take_back(&plan);
            live.loosen(plan.moment.at);
            let what = format!("at {} {}", plan.moment, plan.command);
            let place = (live.simulation.now(), live.simulation.steps());
            let left = self.current;
            self.add_without(live, &what, place, SimTime::MAX);
            self.undone.push(left);
            self.begin_seek(now);
            return Ok(what);
        }
        let Some((steps, given)) = last.last().cloned() else {
            return Err("there is nothing to undo".to_owned());
        };
        let given = undone_in_words(given, last.len());
        let past = self.past.clone();
        self.begin_seek_to_step(steps);
        self.seek_plan.past = past;
        let without = SeekStep::Without(given.clone(), last.len());
        self.seek_plan
            .pending
            .extend([without, SeekStep::Until(now)]);
        Ok(given)
    }

    /// Adds the run that an undo makes, which is to go as far as `end`. To the user it is the same run, so it keeps the bookmarks.
    pub(super) fn add_without(
        &mut self,
        live: ScheduledRun,
        undone: &str,
        place: (SimTime, u64),
        end: SimTime,
    ) {
        let mut bookmarks = self.current().bookmarks.clone();
        bookmarks.retain(|(at, _)| *at <= end);
        self.add(live, format!("without {undone}"), place);

        self.current_mut().bookmarks = bookmarks;
    }

    /// Undoes the user's last command: a new run goes as far without it. Returns the command in words.
    ///
    /// # Errors
    /// One sentence if there is nothing to undo, or a later command fails without it; nothing has
    /// changed then except the position.
    pub fn undo(&mut self) -> Result<String, String> {
        self.undo_last(1)
    }

    /// Undoes the last `count` commands, which were given as one. Returns them in words.
    ///
    /// # Errors
    /// As [`undo`](Self::undo).
    pub fn undo_last(&mut self, count: usize) -> Result<String, String> {
        let given = self.begin_undo(count)?;
        self.arrive()?;
        Ok(given)
    }

    /// Starts to redo: a seek to the run that the last undo left. Returns its name.
    ///
    /// # Errors
    /// One sentence if there is nothing to redo.
    pub fn begin_redo(&mut self) -> Result<String, String> {
        let left = self.undone.pop().ok_or("there is nothing to redo")?;
        self.begin_switch(left);
        Ok(self.current().name.clone())
    }

    /// Redoes what was undone last: returns to the run that the undo left. Returns its name.
    ///
    /// # Errors
    /// One sentence if there is nothing to redo.
    pub fn redo(&mut self) -> Result<String, String> {
        let name = self.begin_redo()?;
        self.arrive()?;
        Ok(name)
    }
}
