//! What a visitor did to a run, and how *Undo* and *Redo* take that back and repeat it.
//!
//! An [`Edit`] has the commands that one action added to the run's timetable, and those that it dropped by forking in the past. *Undo*
//! and *Redo* exchange the two, and replay the run from a checkpoint. They keep no second run.

use serde::{Deserialize, Serialize};

use super::{Fork, History, RunId, SeekPlan, SeekStep, is_before};
use crate::base::time::SimTime;
use crate::command::{Command, Moment};
use crate::runs::scheduled_run::{ScheduledRun, Slot};
use crate::simulation::recording::TimedCommand;
use crate::simulation::recording::as_lines;

/// A visitor's actions in a run, each list with the latest last.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
#[serde(default)]
pub(crate) struct Edits {
    /// Those that the run came with, from the run that it was made from.
    pub inherited: Vec<Edit>,
    #[serde(rename = "edits")]
    pub done: Vec<Edit>,
    /// What *Undo* has taken back since.
    pub undone: Vec<Undone>,
    /// Of the other commands that it came with, those of a scenario that it no longer names, and those of somebody's recording.
    #[serde(with = "as_lines")]
    by_scenario: Vec<TimedCommand>,
    #[serde(with = "as_lines")]
    by_recording: Vec<TimedCommand>,
}

impl Edits {
    /// Returns all whose commands the run has.
    pub(crate) fn in_force(&self) -> impl DoubleEndedIterator<Item = &Edit> {
        self.inherited.iter().chain(&self.done)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.in_force().next().is_none()
    }

    pub(super) fn without_undone(&self) -> Self {
        Self {
            undone: Vec::new(),
            ..self.clone()
        }
    }

    /// Returns it without the visitor's actions.
    pub(crate) fn of_others(&self) -> Self {
        Self {
            by_scenario: self.by_scenario.clone(),
            by_recording: self.by_recording.clone(),
            ..Self::default()
        }
    }

    pub(super) fn is_by_recording(&self, given: &TimedCommand) -> bool {
        self.by_recording.iter().any(|other| is_same(other, given))
    }

    /// Returns the authors for a run that is made from this one. `counterpart` says what a command has become there.
    pub(crate) fn carried_over(
        &self,
        mut counterpart: impl FnMut(&TimedCommand) -> Option<TimedCommand>,
    ) -> Self {
        let mut inherited = Vec::new();
        for edit in self.in_force() {
            let slots = edit.added.iter().filter_map(|slot| {
                Some(Slot {
                    given: counterpart(&slot.given)?,
                    ..*slot
                })
            });
            let added = Vec::from_iter(slots);
            if !added.is_empty() {
                inherited.push(Edit {
                    label: edit.label.clone(),
                    added,
                    dropped: Vec::new(),
                    has_forked: false,
                });
            }
        }
        Self {
            inherited,
            by_scenario: self
                .by_scenario
                .iter()
                .filter_map(&mut counterpart)
                .collect(),
            by_recording: self
                .by_recording
                .iter()
                .filter_map(&mut counterpart)
                .collect(),
            ..Self::default()
        }
    }
}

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
#[derive(Clone, Debug, Deserialize, Serialize)]
pub(crate) struct Undone {
    edit: Edit,
    /// The run that has gone with it.
    #[serde(skip)]
    run: Option<FormerRun>,
    /// The live edge of the run that had it.
    live_at: SimTime,
}

#[derive(Clone, Debug)]
struct FormerRun {
    name: String,
    fork: Fork,
    bookmarks: Vec<(SimTime, String)>,
}

impl Edit {
    #[cfg(test)]
    pub(crate) fn label(&self) -> &str {
        &self.label
    }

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

fn is_same(one: &TimedCommand, other: &TimedCommand) -> bool {
    one.moment.at == other.moment.at && one.command == other.command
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
    /// Returns the visitor's actions in the current run.
    pub(crate) fn edits(&self) -> &Edits {
        &self.current().edits
    }

    /// Returns the author of every command of the current run after its set-up, given or planned.
    pub(crate) fn authors(&self) -> Edits {
        let run = self.current();
        let mut edits = Edits {
            by_scenario: Vec::new(),
            by_recording: Vec::new(),
            ..run.edits.clone()
        };
        let mut listed = Vec::from_iter(
            run.edits
                .in_force()
                .flat_map(|edit| &edit.added)
                .map(|slot| &slot.given),
        );
        let mut of_file = run.live.of_file();

        for given in run.recording().commands.into_iter().skip(run.given_before) {
            if let Some(index) = listed.iter().position(|other| is_same(other, &given)) {
                listed.swap_remove(index);
            } else if let Some(index) = of_file.iter().position(|other| is_same(other, &given)) {
                edits.by_scenario.push(of_file.swap_remove(index));
            } else if run.is_foreign() || run.edits.is_by_recording(&given) {
                edits.by_recording.push(given);
            } else {
                edits.inherited.extend(Edit::of_commands(&[given]));
            }
        }
        edits
    }

    /// Gives a run that was opened again the actions that it had.
    pub(crate) fn restore_edits(&mut self, edits: Edits) {
        let run = self.current_mut();
        let added = edits.in_force().flat_map(|edit| &edit.added);
        for slot in added.filter(|slot| !slot.is_planned) {
            run.live.recall_direct(&slot.given);
        }
        run.live.count_as_scenario(&edits.by_scenario);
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
        run.edits.undone.clear();
        if let Some(fork) = run.fork.as_mut().filter(|_| edit.has_forked) {
            fork.why.clone_from(&edit.label);
        }

        match run.edits.done.last_mut() {
            Some(last) if is_same_action && !edit.has_forked => {
                last.label = edit.label;
                last.added.extend(edit.added);
            }
            _ => run.edits.done.push(edit),
        }
    }

    fn has_forks(&self, id: RunId) -> bool {
        self.runs.iter().any(|run| run.parent() == Some(id))
    }

    pub(crate) fn forget_undone_edits(&mut self) {
        self.current_mut().edits.undone.clear();
    }

    /// Returns whether the run has an action, or a command that [can be listed](Self::list_last_command) as one.
    pub(crate) fn can_undo(&self) -> bool {
        !self.edits().done.is_empty() || self.unlisted_edit().is_some()
    }

    /// Lets *Undo* take back a command that the run came with, unless an action of the visitor's is left.
    pub(crate) fn list_last_command(&mut self) {
        if self.edits().done.is_empty() {
            let edit = self
                .current_mut()
                .edits
                .inherited
                .pop()
                .or_else(|| self.unlisted_edit());
            self.current_mut().edits.done.extend(edit);
        }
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
        !self.current().edits.undone.is_empty()
    }

    /// Takes the last action back, and starts the seek to the same time without it. Returns its name.
    pub(crate) fn begin_undo(&mut self) -> Option<String> {
        let mut edit = self.current_mut().edits.done.pop()?;
        let label = edit.label.clone();
        let (now, live_at) = self.position_and_edge();

        let mut timetable = self.rewound_before(edit.since());
        exchange(&mut timetable, &mut edit.added, &edit.dropped);
        let mut undone = std::mem::take(&mut self.current_mut().edits.undone);
        let run = edit.has_forked.then(|| self.return_to_parent()).flatten();
        if run.is_some() {
            self.plan_replay(now, self.live_at(), self.live_at());
        } else {
            let last_dropped = edit.dropped.last().map(|slot| slot.given.moment.at);
            let last_dropped = last_dropped.unwrap_or_default();
            self.replace_current(timetable);
            self.plan_replay(
                now,
                live_at.max(last_dropped),
                edit.since().max(last_dropped),
            );
        }

        edit.has_forked = run.is_some();
        undone.push(Undone { edit, run, live_at });
        self.current_mut().edits.undone = undone;
        Some(label)
    }

    /// Does the action again that was taken back last, and starts the seek to the same time with it. Returns its name.
    pub(crate) fn begin_redo(&mut self) -> Option<String> {
        let Undone { edit, run, live_at } = self.current_mut().edits.undone.pop()?;
        Some(self.redo_edit(edit, run, live_at))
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
        self.replace_current(timetable);
        self.plan_replay(now, live_at, seen_until);
        self.current_mut().edits.done.push(edit);
        label
    }

    /// Returns whether *Undo* or *Redo* is replaying a time that the visitor has seen before. A storm must not stop that halfway.
    pub(crate) fn is_retracing_edit(&self) -> bool {
        self.seek_plan.seen_until >= Some(self.simulation().now())
    }

    /// Returns the current run at its beginning, without the visitor's actions.
    pub(crate) fn unedited(&self) -> ScheduledRun {
        let mut timetable = self.rewound_before(SimTime::ZERO);
        for edit in self.edits().in_force().rev() {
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
    fn replace_current(&mut self, timetable: ScheduledRun) {
        let old_id = self.current;
        let new_id = self.new_id();
        let steps = timetable.simulation.steps();
        let checkpoints = self.checkpoints_up_to(steps);

        let run = self.current_mut();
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
        let is_as_left = commands(&self.run(fork.parent)?.edits.done) == commands(&run.edits.done);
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
        self.current_mut().edits.undone.clear();

        run.id = self.new_id();
        run.name = former.name;
        run.fork = Some(Fork {
            parent: self.current,
            ..former.fork
        });
        run.bookmarks = former.bookmarks;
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
        };
    }
}

/// The stored form of commands: each as a line of a recording, with its rank and whether it was planned.
mod stored {
    use serde::de::Error;
    use serde::{Deserialize, Deserializer, Serializer};

    use super::{Slot, TimedCommand};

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
            let given = TimedCommand::read(&line).map_err(D::Error::custom)?;
            Ok(Slot {
                given,
                rank,
                is_planned,
            })
        });
        slots.collect()
    }
}
