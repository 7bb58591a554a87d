//! The list of what a visitor did to a run, and the page's *Undo* and *Redo*.
//!
//! An [`Edit`] has the commands that one action added to the run's timetable, and those that it dropped by forking in the past. *Undo*
//! and *Redo* exchange the two, and replay the run from a checkpoint. They keep no second run.
//!
//! A restart with other commands is an action too. It changes no timetable, but adds a run, which *Undo* removes.

use serde::{Deserialize, Serialize};

use super::{Fork, History, Run, RunId, SeekPlan, SeekStep, Varied, is_before};
use crate::base::time::SimTime;
use crate::command::{Command, Moment, Statement, parse_recorded};
use crate::recording::TimedCommand;
use crate::scenario::scheduled_run::{ScheduledRun, Slot};

/// One action of a visitor: a click, or a typed line.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub(crate) struct Edit {
    /// What the visitor meant, without the commands that the page has added.
    label: String,
    #[serde(with = "stored")]
    added: Vec<Slot>,
    #[serde(with = "stored")]
    dropped: Vec<Slot>,
    /// It has made the run, by a fork. A reload keeps only one run.
    #[serde(skip)]
    has_forked: bool,
}

/// An action that *Undo* has taken back.
#[derive(Clone, Debug)]
pub(super) enum Undone {
    Edit {
        edit: Edit,
        /// The run that has gone with it.
        run: Option<FormerRun>,
        /// The live edge of the run that had it.
        live_at: SimTime,
    },
    Restart {
        run: Box<Run>,
        /// The visitor was in that run, and not beside it in a comparison.
        was_current: bool,
    },
}

#[derive(Clone, Debug)]
pub(super) struct FormerRun {
    name: String,
    fork: Fork,
    bookmarks: Vec<(SimTime, String)>,
}

impl Edit {
    /// Returns its command, if it has added exactly one.
    pub(crate) fn only_command(&self) -> Option<&TimedCommand> {
        match &self.added[..] {
            [slot] => Some(&slot.given),
            _ => None,
        }
    }

    /// Returns the action of commands whose origin is not known.
    pub(crate) fn of_commands(commands: &[TimedCommand]) -> Option<Self> {
        let first = &commands.first()?.command;
        let label = match commands.len() {
            1 => first.to_string(),
            count => format!("{count} commands, starting with {first}"),
        };
        let added = commands.iter().map(|given| Slot {
            given: given.clone(),
            rank: Slot::LAST,
            is_planned: false,
        });
        Some(Self {
            label,
            added: added.collect(),
            dropped: Vec::new(),
            has_forked: false,
        })
    }

    /// Returns the earliest instant that it has changed.
    fn since(&self) -> SimTime {
        let instants = self
            .added
            .iter()
            .chain(&self.dropped)
            .map(|slot| slot.given.moment.at);
        instants.min().unwrap_or(SimTime::MAX)
    }
}

fn restart_label(run: &Run) -> String {
    let commands = run.fork.as_ref().map_or("", |fork| &fork.why);
    format!("the run with {commands}")
}

/// Takes commands out of a timetable and puts others in. Updates the former with the places that they had.
fn exchange(timetable: &mut ScheduledRun, taken_out: &mut Vec<Slot>, put_back: &[Slot]) {
    let latest_first = taken_out.iter().rev();
    *taken_out = latest_first
        .filter_map(|slot| timetable.take_out(slot))
        .collect();
    taken_out.reverse();
    for slot in put_back {
        timetable.put_back(slot);
    }
}

impl History {
    /// Returns the visitor's actions in the current run, the latest last.
    pub(crate) fn edits(&self) -> &[Edit] {
        &self.current().edits
    }

    /// Gives a run that was opened again the actions that it had.
    pub(crate) fn restore_edits(&mut self, edits: Vec<Edit>) {
        let run = self.current_mut();
        let added = edits.iter().flat_map(|edit| &edit.added);
        for slot in added.filter(|slot| !slot.is_planned) {
            run.live.recall_direct(&slot.given);
        }
        run.edits = edits;
    }

    /// Returns what a command would do to the timetable: at the current position, or planned for a moment.
    pub(crate) fn edit_for(&self, label: &str, command: &Command, moment: Option<Moment>) -> Edit {
        let here = self.simulation();
        let given = TimedCommand {
            moment: moment.unwrap_or(here.moment()),
            command: match moment {
                None => here.as_recorded(command),
                Some(_) => command.clone(),
            },
        };
        let live = &self.current().live;
        let (rank, dropped) = match moment {
            None => (live.rank_at(here), live.direct_after(here.commands().len())),
            Some(_) => (Slot::LAST, Vec::new()),
        };
        Edit {
            label: label.to_owned(),
            added: vec![Slot {
                given,
                rank,
                is_planned: moment.is_some(),
            }],
            dropped,
            has_forked: !self.is_live(),
        }
    }

    /// Lists the edit of a command that was accepted: as a new action, or as a part of the last one.
    pub(crate) fn note_edit(&mut self, edit: Edit, is_same_action: bool) {
        let run = self.current_mut();
        run.undone_edits.clear();
        if let Some(fork) = run.fork.as_mut().filter(|_| edit.has_forked) {
            fork.why.clone_from(&edit.label);
        }

        match run.edits.last_mut() {
            Some(last) if is_same_action && !edit.has_forked => {
                last.label = edit.label;
                last.added.extend(edit.added);
            }
            _ => run.edits.push(edit),
        }
    }

    /// Lists the restart that has just made a run as the visitor's last action.
    pub(crate) fn note_restart(&mut self, id: RunId) {
        let place = self.place(id);
        let run = &mut self.runs[place];
        run.restarted_after = Some(run.edits.len());
        if let Some(parent) = run.parent() {
            let place = self.place(parent);
            self.runs[place].undone_edits.clear();
        }
    }

    /// Returns the run whose restart is the visitor's last action: the current one, or one beside it. A run stays once the visitor has
    /// acted in it or forked it.
    fn restart_to_undo(&self) -> Option<&Run> {
        let edit_count = self.edits().len();
        self.runs.iter().rfind(|run| {
            let parent = run.parent().filter(|parent| self.run(*parent).is_some());
            let is_near = parent.is_some_and(|parent| [run.id, parent].contains(&self.current));
            let is_last_action =
                run.restarted_after == Some(edit_count) && run.edits.len() == edit_count;
            is_near && is_last_action && !self.has_forks(run.id)
        })
    }

    fn has_forks(&self, id: RunId) -> bool {
        self.runs.iter().any(|run| run.parent() == Some(id))
    }

    pub(crate) fn forget_undone_edits(&mut self) {
        self.current_mut().undone_edits.clear();
    }

    /// Returns the name of the action that *Undo* would take back.
    pub(crate) fn next_to_undo(&self) -> Option<String> {
        if let Some(run) = self.restart_to_undo() {
            return Some(restart_label(run));
        }
        let listed = self.edits().last().map(|edit| edit.label.clone());
        listed.or_else(|| Some(self.unlisted_edit()?.label))
    }

    /// Returns the last command before the position, or else the last plan, of a run that came without a list.
    fn unlisted_edit(&self) -> Option<Edit> {
        let run = self.current();
        let here = self.simulation().steps();
        if let Some((_, given)) = run.own_commands().rfind(|(steps, _)| *steps < here) {
            return Edit::of_commands(std::slice::from_ref(given));
        }

        let (_, plan) = run.last_plan()?;
        let label = format!("at {} {}", plan.moment, plan.command);
        Some(Edit {
            label,
            ..Edit::of_commands(&[plan])?
        })
    }

    pub(crate) fn can_redo(&self) -> bool {
        !self.current().undone_edits.is_empty()
    }

    /// Takes the last action back, and starts the seek to the same time without it. Returns its name.
    pub(crate) fn begin_undo(&mut self) -> Option<String> {
        if let Some(run) = self.restart_to_undo() {
            return self.undo_restart(run.id);
        }

        let mut edit = self
            .current_mut()
            .edits
            .pop()
            .or_else(|| self.unlisted_edit())?;
        let label = edit.label.clone();
        let (now, live_at) = self.position_and_edge();

        let mut timetable = self.rewound_before(edit.since());
        exchange(&mut timetable, &mut edit.added, &edit.dropped);
        let mut undone = std::mem::take(&mut self.current_mut().undone_edits);
        let run = edit.has_forked.then(|| self.return_to_parent()).flatten();
        if run.is_some() {
            self.plan_replay(now, self.live_at(), self.live_at());
        } else {
            let last_dropped = edit.dropped.last().map(|slot| slot.given.moment.at);
            let last_dropped = last_dropped.unwrap_or_default();
            self.replace_current(timetable, edit.since());
            self.plan_replay(
                now,
                live_at.max(last_dropped),
                edit.since().max(last_dropped),
            );
        }

        edit.has_forked = run.is_some();
        undone.push(Undone::Edit { edit, run, live_at });
        self.current_mut().undone_edits = undone;
        Some(label)
    }

    /// Does the action again that was taken back last, and starts the seek to the same time with it. Returns its name.
    pub(crate) fn begin_redo(&mut self) -> Option<String> {
        match self.current_mut().undone_edits.pop()? {
            Undone::Edit { edit, run, live_at } => Some(self.redo_edit(edit, run, live_at)),
            Undone::Restart { run, was_current } => Some(self.redo_restart(*run, was_current)),
        }
    }

    /// `seen_until` is the live edge that the run had with the edit.
    fn redo_edit(
        &mut self,
        mut edit: Edit,
        former: Option<FormerRun>,
        seen_until: SimTime,
    ) -> String {
        let label = edit.label.clone();
        let (mut now, mut live_at) = self.position_and_edge();
        if former.is_some() {
            live_at = seen_until;
        } else if live_at < seen_until {
            // The run without the edit has stopped earlier, in a storm.
            now = seen_until;
            live_at = seen_until;
        }

        let mut timetable = self.rewound_before(edit.since());
        exchange(&mut timetable, &mut edit.dropped, &edit.added);
        if let Some(former) = former {
            self.fork_again(former);
        }
        self.replace_current(timetable, edit.since());
        self.plan_replay(now, live_at, seen_until);
        self.current_mut().edits.push(edit);
        label
    }

    fn undo_restart(&mut self, id: RunId) -> Option<String> {
        let parent = self.run(id)?.parent()?;
        let (now, mut live_at) = self.position_and_edge();
        let run = Box::new(self.runs.remove(self.place(id)));
        let label = restart_label(&run);

        let was_current = id == self.current;
        if was_current {
            self.current = parent;
            live_at = self.live_at();
        }
        self.past = None;
        self.plan_replay(now, live_at, live_at);
        self.current_mut()
            .undone_edits
            .push(Undone::Restart { run, was_current });
        Some(label)
    }

    fn redo_restart(&mut self, mut run: Run, was_current: bool) -> String {
        let (now, mut live_at) = self.position_and_edge();
        let label = restart_label(&run);
        // The parent has a new id if an earlier edit was undone meanwhile.
        if let Some(fork) = &mut run.fork {
            fork.parent = self.current;
        }
        self.drop_oldest_run();
        if was_current {
            self.current = run.id;
            live_at = run.live().now();
        }
        self.runs.push(run);

        self.past = None;
        self.plan_replay(now, live_at, live_at);
        label
    }

    /// Returns whether *Undo* or *Redo* is replaying a time that the visitor has seen before. A storm must not stop that halfway.
    pub(crate) fn is_retracing_edit(&self) -> bool {
        self.seek_plan.seen_until >= Some(self.simulation().now())
    }

    /// Returns the current run at its beginning, without the visitor's actions.
    pub(crate) fn unedited(&self) -> ScheduledRun {
        let mut timetable = self.rewound_before(SimTime::ZERO);
        for edit in self.edits().iter().rev() {
            exchange(&mut timetable, &mut edit.added.clone(), &edit.dropped);
        }
        timetable
    }

    /// Returns the times of the position and of the live edge, as they will be after the seek in progress.
    fn position_and_edge(&self) -> (SimTime, SimTime) {
        let now = self.destination().unwrap_or(self.simulation().now());
        match self.seek_plan.pending.front() {
            Some(SeekStep::Until(edge)) => (now, self.live_at().max(*edge)),
            _ => (now, self.live_at()),
        }
    }

    /// Returns the current run at a state before an instant, with all later commands waiting.
    fn rewound_before(&self, instant: SimTime) -> ScheduledRun {
        let run = self.current();
        if instant > self.live_at() {
            return run.live.clone();
        }
        let mut earlier = run.checkpoints.before(is_before(instant)).restored();
        earlier.remember_like(run.live());
        run.live.rewound(earlier)
    }

    /// Gives the current run another timetable, which differs from an instant on. It keeps its name and its bookmarks. It gets a new
    /// id, because views keep what they have computed under the id.
    fn replace_current(&mut self, timetable: ScheduledRun, since: SimTime) {
        let old_id = self.current;
        let new_id = self.new_id();
        let steps = timetable.simulation.steps();
        let checkpoints = self.checkpoints_up_to(steps);
        let first_count = timetable
            .waiting()
            .take_while(|(moment, _)| moment.at == SimTime::ZERO)
            .count();

        let run = self.current_mut();
        if since == SimTime::ZERO && first_count < run.varied.first {
            run.varied = Varied {
                first: first_count,
                ..run.varied.clone()
            };
        }
        run.id = new_id;
        run.live = timetable;
        run.checkpoints = checkpoints;
        self.current = new_id;
        self.past = None;

        // It shares no more than these steps with its parent and its forks.
        for run in &mut self.runs {
            let is_replaced = run.id == new_id;
            if let Some(fork) = run
                .fork
                .as_mut()
                .filter(|fork| is_replaced || fork.parent == old_id)
            {
                fork.steps = fork.steps.min(steps);
                if !is_replaced {
                    fork.parent = new_id;
                }
            }
        }
    }

    /// Deletes the current run and goes to the one that it was forked from, unless that has gone or changed, or others depend on it.
    fn return_to_parent(&mut self) -> Option<FormerRun> {
        let run = self.current();
        let fork = run.fork.clone()?;
        let commands = |edits: &[Edit]| {
            Vec::from_iter(
                edits
                    .iter()
                    .flat_map(|edit| &edit.added)
                    .map(|slot| slot.given.clone()),
            )
        };
        let is_as_left = commands(&self.run(fork.parent)?.edits) == commands(&run.edits);
        if !is_as_left || self.has_forks(run.id) {
            return None;
        }

        let run = self.runs.remove(self.place(self.current));
        self.current = fork.parent;
        self.past = None;
        Some(FormerRun {
            name: run.name,
            fork,
            bookmarks: run.bookmarks,
        })
    }

    /// Goes to a copy of the current run that takes the place of a deleted fork.
    fn fork_again(&mut self, former: FormerRun) {
        self.drop_oldest_run();
        let mut run = self.current().clone();
        self.current_mut().undone_edits.clear();

        run.id = self.new_id();
        run.name = former.name;
        run.fork = Some(Fork {
            parent: self.current,
            ..former.fork
        });
        run.bookmarks = former.bookmarks;
        run.restarted_after = None;
        self.current = run.id;
        self.runs.push(run);
    }

    /// Returns an id that uses up no name.
    fn new_id(&mut self) -> RunId {
        self.made += 1;
        self.unnamed += 1;
        RunId(self.made - 1)
    }

    /// Starts the seek that takes the current run to a live edge, and then goes to a position.
    fn plan_replay(&mut self, now: SimTime, live_at: SimTime, seen_until: SimTime) {
        self.seek_plan = SeekPlan {
            pending: [SeekStep::Until(live_at.max(now)), SeekStep::Back(now)].into(),
            outlasts_failures: true,
            seen_until: Some(seen_until),
            ..SeekPlan::default()
        };
    }
}

/// The stored form of commands: each as a line of a recording, with its rank and whether it was planned.
mod stored {
    use serde::de::Error;
    use serde::{Deserialize, Deserializer, Serializer};

    use super::{Slot, Statement, TimedCommand, parse_recorded};

    pub(super) fn serialize<S: Serializer>(
        slots: &[Slot],
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(
            slots
                .iter()
                .map(|slot| (slot.given.line().to_string(), slot.rank, slot.is_planned)),
        )
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Vec<Slot>, D::Error> {
        let stored = Vec::<(String, usize, bool)>::deserialize(deserializer)?;
        let slots = stored.into_iter().map(|(line, rank, is_planned)| {
            let given = timed_command(&line)
                .ok_or_else(|| D::Error::custom("a line is no command with a time"))?;
            Ok(Slot {
                given,
                rank,
                is_planned,
            })
        });
        slots.collect()
    }

    fn timed_command(line: &str) -> Option<TimedCommand> {
        let line = parse_recorded(line).ok()??.line;
        match line.statement {
            Statement::Do(command) => Some(TimedCommand {
                moment: line.at?,
                command,
            }),
            _ => None,
        }
    }
}
