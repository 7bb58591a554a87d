//! A run with a timetable: lines of a file and planned commands.
//!
//! A file and a user who types make the same timetable: a line without a time takes effect when the
//! `run` lines above it are over, a planned command when its time has come, however the time passes.

use std::collections::{BTreeMap, VecDeque};
use std::fmt;
use std::rc::Rc;

use crate::base::sort;
use crate::base::time::{SimTime, Span};
use crate::command::{Command, Moment, Until};
use crate::simulation::recording::{Recording, TimedCommand};
use crate::simulation::{Simulation, StopCondition};

pub(crate) use editing::Slot;
#[cfg(any(test, not(target_arch = "wasm32")))]
pub(crate) use waiting::Checks;
pub(crate) use waiting::{causes, gave_up};

mod editing;
mod finishing;
mod planning;
mod running;
mod waiting;

/// The number of waiting commands that are moved for the cost of one line.
const COMMANDS_MOVED: usize = 16;
/// The longest that `run until` waits before it gives up.
pub(crate) const WAIT_MAX: Span = Span::from_secs(24 * 3_600);
/// The most work of one `run until`.
pub(crate) const WORK_MAX: u64 = 1_000_000_000;

/// An error in a file, with its line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioError {
    /// The line, counted from 1; 0 for the file as a whole.
    pub line: usize,
    /// The error and its remedy, in one sentence without a full stop.
    pub sentence: String,
}

impl std::error::Error for ScenarioError {}

impl fmt::Display for ScenarioError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            0 => f.write_str(&self.sentence),
            line => write!(f, "line {line}: {}", self.sentence),
        }
    }
}

/// A line of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Step {
    /// The line number, counted from 1.
    pub line: usize,
    /// The time at which it takes effect; `None`: when it is reached.
    pub at: Option<Moment>,
    /// Its action.
    pub action: ScenarioAction,
}

impl Step {
    /// Returns a line that is not in the file, without a time.
    pub(crate) fn added(action: ScenarioAction) -> Self {
        Self {
            line: 0,
            at: None,
            action,
        }
    }
}

/// The action of a line of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ScenarioAction {
    /// Gives a command.
    Do(Command),
    /// Lets time pass.
    Run(Until),
}

/// A run with a timetable still to come.
///
/// However time passes, by the file's own `run` lines or by playback, the same commands are given at the
/// same moments: a line without a time when the `run` lines above it are over, a line with one when its
/// time has come.
#[derive(Clone, Debug)]
pub(crate) struct ScheduledRun {
    /// The run.
    pub simulation: Simulation,
    /// Planned commands with their lines, the next one first; line 0: planned by hand.
    waiting: VecDeque<(usize, TimedCommand)>,
    /// The number of planned commands that the unread lines wait for; those lines come later in the
    /// file.
    held_up_by: usize,
    /// The number of lines read so far.
    lines: u64,
    /// Lines not read yet.
    steps: VecDeque<Step>,
    /// The `run` line in progress, and its stop condition.
    goal: Option<(usize, StopCondition)>,
    /// That line as it is written.
    goal_until: Option<Until>,
    /// The time at which it started.
    goal_since: SimTime,
    /// The next time at which [`finish_within`](Self::finish_within) checks whether the condition can
    /// still be met.
    next_check: SimTime,
    /// The indices of the run's commands that were planned or came from the file, each with its line; 0:
    /// none.
    planned: Vec<(usize, usize)>,
    /// Those of them that the run has recorded in another form, by their indices. In a changed run, a plan may come to mean more
    /// nodes or another membership protocol.
    as_planned: BTreeMap<usize, Command>,
    /// The planned commands that failed, in order of time.
    refused: Vec<Refused>,
    /// Failed commands that will be tried again: a second failure is not reported.
    retried: Vec<(SimTime, Command)>,
    /// The planned commands that were typed, whose names need not have the right case.
    typed: Vec<(SimTime, Command)>,
    /// The commands that were given directly, and wait only because the run was [rewound](Self::rewound).
    direct: Vec<(SimTime, Command)>,
    /// The known end of the run, if what was opened has one.
    goes_to: Option<Moment>,
    /// On the page, the later commands of a built-in scenario. They fail only because of what the visitor has done, so the run goes on.
    optional: Rc<[(SimTime, Command)]>,
}

/// A planned command that failed when its time came; it stays in the timetable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Refused {
    /// The command and its time.
    pub given: TimedCommand,
    /// The reason, one sentence without a full stop.
    pub why: String,
    /// The command with the names that it meant then.
    meant: Command,
    /// The line it came from; 0: none.
    line: usize,
    /// The number of steps taken before it.
    steps: u64,
}

/// The reason why a run stopped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StopReason {
    /// It reached the deadline.
    Deadline,
    /// It used up its allowance of work.
    Work,
    /// The awaited goal was reached.
    GoalReached,
}

impl ScheduledRun {
    /// Returns a run with an empty timetable.
    #[must_use]
    pub(crate) fn of(simulation: Simulation) -> Self {
        Self {
            simulation,
            waiting: VecDeque::new(),
            held_up_by: 0,
            lines: 0,
            steps: VecDeque::new(),
            goal: None,
            goal_until: None,
            goal_since: SimTime::ZERO,
            next_check: SimTime::ZERO,
            planned: Vec::new(),
            as_planned: BTreeMap::new(),
            refused: Vec::new(),
            retried: Vec::new(),
            typed: Vec::new(),
            direct: Vec::new(),
            goes_to: None,
            optional: Rc::default(),
        }
    }

    /// Returns a run with the lines of a file still to come.
    pub(super) fn with_steps(simulation: Simulation, steps: VecDeque<Step>) -> Self {
        Self {
            steps,
            ..Self::of(simulation)
        }
    }

    /// Returns the timetable for an earlier state of its run: planned commands that were given later are
    /// planned again, and what was still to come is still to come.
    #[must_use]
    pub(crate) fn resumed_at(&self, simulation: Simulation) -> Self {
        let given = simulation.commands().len();
        self.resumed_with(simulation, given)
    }

    /// Returns the timetable as it was after `given` commands, for another run in place of its own.
    #[must_use]
    pub(crate) fn resumed_with(&self, simulation: Simulation, given: usize) -> Self {
        let mut later = self.planned.clone();
        later.retain(|(place, _)| *place >= given);
        self.repeating(&later, simulation, given)
    }

    /// Does the same as [`resumed_with`](Self::resumed_with), but also plans the commands that were given directly. All keep their order.
    pub(crate) fn repeated_with(&self, simulation: Simulation, given: usize) -> Self {
        let places = given..self.simulation.commands().len();
        let later = Vec::from_iter(places.map(|place| (place, self.planned(place).unwrap_or(0))));
        self.repeating(&later, simulation, given)
    }

    /// Returns the timetable as it was after `given` commands, in which the `later` ones wait again. Those are indices, with their lines.
    fn repeating(&self, later: &[(usize, usize)], simulation: Simulation, given: usize) -> Self {
        let steps_before = self.steps_before_commands();
        let steps_of_later = Vec::from_iter(later.iter().map(|(place, _)| steps_before[*place]));
        let mut again = Vec::from_iter(later.iter().map(|&(place, line)| {
            let mut given = self.simulation.commands()[place].clone();
            if let Some(plan) = self.as_planned.get(&place) {
                given.command = plan.clone();
            }
            (line, given)
        }));
        let mut as_planned = self.as_planned.clone();
        as_planned.retain(|place, _| *place < given);
        // Commands that failed are tried again; they may succeed now.
        let is_later = |refused: &Refused| {
            refused.steps > simulation.steps() || refused.given.moment.at > simulation.now()
        };
        let (untried, refused): (Vec<_>, Vec<_>) = self.refused.iter().cloned().partition(is_later);
        let mut retried = self.retried.clone();
        for (
            inserted,
            Refused {
                given, line, steps, ..
            },
        ) in untried.into_iter().enumerate()
        {
            let place = inserted + steps_of_later.partition_point(|other| *other < steps);
            retried.push((given.moment.at, given.command.clone()));
            again.insert(place, (line, given));
        }
        // Lines in progress come after those that are repeated.
        let is_amid = self.goal.is_none() && !self.steps.is_empty();
        Self {
            held_up_by: if is_amid {
                again.len() + self.held_up_by
            } else {
                0
            },
            waiting: again
                .into_iter()
                .chain(self.waiting.iter().cloned())
                .collect(),
            planned: self
                .planned
                .iter()
                .copied()
                .filter(|(place, _)| *place < given)
                .collect(),
            as_planned,
            simulation,
            refused,
            retried,
            typed: self.typed.clone(),
            direct: self.direct.clone(),
            lines: self.lines,
            steps: self.steps.clone(),
            goal: self.goal,
            goal_until: self.goal_until.clone(),
            goal_since: self.goal_since,
            next_check: self.next_check,
            optional: Rc::clone(&self.optional),
            goes_to: self.goes_to,
        }
    }

    /// Returns the number of lines and planned commands still to be done.
    pub(crate) fn left(&self) -> usize {
        self.waiting.len() + self.steps.len()
    }

    /// Returns the planned commands, the next one first.
    pub(crate) fn waiting(&self) -> impl DoubleEndedIterator<Item = (Moment, &Command)> {
        self.waiting
            .iter()
            .map(|(_, given)| (given.moment, &given.command))
    }

    /// Returns the commands that failed when their time came, in order of time.
    pub(crate) fn refused(&self) -> &[Refused] {
        &self.refused
    }

    /// Returns whether commands are still to come, from the file or planned.
    pub(crate) fn has_more(&self) -> bool {
        let is_command = |step: &Step| matches!(step.action, ScenarioAction::Do(_));
        !self.waiting.is_empty() || self.steps.iter().any(is_command)
    }

    /// Returns whether the `run` line in progress has a fixed end after an instant.
    pub(crate) fn runs_beyond(&self, instant: SimTime) -> bool {
        matches!(self.goal, Some((_, StopCondition::At(end))) if end.at > instant)
    }

    /// Clears the timetable; the caller fills it anew.
    pub(crate) fn clear_timetable(&mut self) {
        self.waiting.clear();
        self.refused.clear();
        self.retried.clear();
        self.held_up_by = 0;
        self.steps.clear();
        self.goal = None;
    }

    /// Sets the known end of the run.
    pub(crate) fn set_known_end(&mut self, moment: Moment) {
        self.goes_to = Some(moment);
    }

    /// Lets playback pass the known end of the run without a stop.
    pub(crate) fn forget_known_end(&mut self) {
        self.goes_to = None;
    }

    /// Returns the known end of the run, if what was opened has one.
    pub(crate) fn goes_to(&self) -> Option<Moment> {
        self.goes_to
    }

    /// Returns the file's line from which the run's command at that index came, or 0 if it was planned
    /// by hand; `None` if it was given directly.
    pub(crate) fn planned(&self, place: usize) -> Option<usize> {
        let at = self
            .planned
            .binary_search_by_key(&place, |(place, _)| *place);
        at.ok().map(|at| self.planned[at].1)
    }

    /// Returns whether the run's command at that index came from the file.
    pub(crate) fn is_by_file(&self, place: usize) -> bool {
        self.planned(place).is_some_and(|line| line > 0)
    }

    /// Returns all commands to come whose time is known, in order of time: planned ones, and those after
    /// a `run` line whose end is known.
    pub(crate) fn to_come(&self) -> Vec<(Moment, &Command)> {
        let mut all: Vec<(Moment, &Command)> = self.waiting().chain(self.steps_to_come()).collect();
        if !self.steps.is_empty() {
            sort::sort_by_key(&mut all, |(moment, _)| moment.at);
        }
        all
    }

    /// Returns the commands of unread lines whose time is known, in the order of the file.
    fn steps_to_come(&self) -> impl Iterator<Item = (Moment, &Command)> {
        let mut reached = match self.goal {
            None => Some(self.simulation.moment()),
            Some((_, StopCondition::At(moment))) => Some(moment),
            Some((_, StopCondition::When(_))) => None,
        };
        self.steps.iter().filter_map(move |step| {
            match &step.action {
                ScenarioAction::Do(command) => return Some((step.at.or(reached)?, command)),
                ScenarioAction::Run(Until::For(span)) => {
                    reached = reached.map(|reached| Moment::end_of(reached.at + *span));
                }
                ScenarioAction::Run(Until::To(moment)) => reached = Some(*moment),
                ScenarioAction::Run(_) => reached = None,
            }
            None
        })
    }

    /// Returns the commands still to come, with their times if they have one; those that wait for their
    /// time come first.
    pub(crate) fn commands_left(&self) -> impl Iterator<Item = (Option<Moment>, &Command)> {
        let waiting = self
            .waiting()
            .map(|(moment, command)| (Some(moment), command));
        waiting.chain(self.steps.iter().filter_map(|step| match &step.action {
            ScenarioAction::Do(command) => Some((step.at, command)),
            ScenarioAction::Run(_) => None,
        }))
    }

    /// Returns the time of the last command still to come, if any time is known.
    pub(crate) fn last_to_come(&self) -> Option<SimTime> {
        let waiting = self.waiting.back().map(|(_, given)| given.moment.at);
        let steps = self.steps_to_come().map(|(moment, _)| moment.at).max();
        waiting.max(steps)
    }

    /// Returns whether a command is to come whose time is unknown, because it follows a `run` line that
    /// waits for a condition.
    pub(crate) fn is_open_ended(&self) -> bool {
        let waits = |action: &ScenarioAction| match action {
            ScenarioAction::Run(until) => !matches!(until, Until::For(_) | Until::To(_)),
            ScenarioAction::Do(_) => false,
        };
        let is_waiting = matches!(self.goal, Some((_, StopCondition::When(_))));
        let last = self
            .steps
            .iter()
            .rposition(|step| matches!(step.action, ScenarioAction::Do(_)));
        let first = self.steps.iter().position(|step| waits(&step.action));
        last.is_some_and(|last| is_waiting || first.is_some_and(|first| first < last))
    }

    /// Returns the whole timetable of the run: commands given, failed and planned, and how far it went.
    pub(crate) fn recording(&self) -> Recording {
        self.recording_but(|_| false)
    }

    /// Returns the same without some of the commands that were refused.
    pub(crate) fn recording_but(&self, is_left_out: impl Fn(&Refused) -> bool) -> Recording {
        let mut recording = self.simulation.recording();
        let steps = self.steps_before_commands();
        for refused in self.refused.iter().rev().filter(|it| !is_left_out(it)) {
            let index = steps.partition_point(|step| *step < refused.steps);
            let moment = refused.given.moment;
            let command = refused.meant.clone();
            recording
                .commands
                .insert(index, TimedCommand { moment, command });
        }

        recording.commands.extend(self.meant_to_come());

        let known = self.goes_to.filter(|moment| moment.at > recording.end.at);
        recording.end = known.unwrap_or(recording.end);
        recording
    }

    /// Returns for each of the run's commands the number of steps that were taken before it.
    fn steps_before_commands(&self) -> Vec<u64> {
        let commands = (0..).zip(self.simulation.commands_after());
        commands
            .map(|(index, (events, _))| events + index)
            .collect()
    }

    /// Lets the file go on for longer than it says.
    pub(crate) fn extend(&mut self, until: [Until; 2]) {
        let run = |until| Step::added(ScenarioAction::Run(until));
        self.steps.extend(until.map(run));
    }
}

/// Returns the error for a failed command; without a line number, the sentence names the command.
fn wrong(line: usize, command: &Command, sentence: String) -> ScenarioError {
    let sentence = match line {
        0 => format!("{command}: {sentence}"),
        _ => sentence,
    };
    ScenarioError { line, sentence }
}
