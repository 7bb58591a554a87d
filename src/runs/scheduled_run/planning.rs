//! Planning: commands that are given when their time comes, and those that failed.

use std::borrow::Cow;

use super::{COMMANDS_MOVED, Refused, ScenarioError, ScheduledRun, wrong};
use crate::base::sort;
use crate::base::time::SimTime;
use crate::command::{Command, Moment, NodeRef};
use crate::simulation::Simulation;
use crate::simulation::recording::TimedCommand;

impl ScheduledRun {
    /// Plans a command: it is given when time passes up to it, or, at the present instant, by
    /// [`catch_up_in`](Self::catch_up_in).
    ///
    /// # Errors
    /// One sentence if the time has passed.
    pub(crate) fn schedule(
        &mut self,
        moment: Moment,
        command: Command,
    ) -> Result<(), ScenarioError> {
        self.check_time(0, moment)?;
        self.wait(0, TimedCommand { moment, command });
        Ok(())
    }

    /// Plans a command from a prompt. Its names are [looked up](Self::meant) when its time has come.
    pub(crate) fn schedule_typed(
        &mut self,
        moment: Moment,
        command: Command,
    ) -> Result<(), ScenarioError> {
        self.schedule(moment, command.clone())?;
        self.note_typed(moment.at, command);
        Ok(())
    }

    pub(super) fn note_typed(&mut self, at: SimTime, command: Command) {
        let index = self.typed.partition_point(|(other, _)| *other <= at);
        self.typed.insert(index, (at, command));
    }

    /// Returns whether a planned command was typed, and calls a node by its name.
    fn has_typed_name(&self, at: SimTime, command: &Command) -> bool {
        let later = &self.typed[self.typed.partition_point(|(other, _)| *other < at)..];
        let mut of_instant = later.iter().take_while(|(other, _)| *other == at);

        let mut has_name = false;
        if of_instant.any(|(_, typed)| typed == command) {
            command.clone().for_each_node(&mut |node| {
                has_name |= matches!(node, NodeRef::Name(_) | NodeRef::Both(..));
            });
        }
        has_name
    }

    /// Returns a planned command with the names that it means in a room. If it was typed, a node of exactly that name wins, and otherwise
    /// the one that differs only in case. A line that works in a file means the same here.
    pub(super) fn meant(&self, at: SimTime, command: &Command, room: &Simulation) -> Command {
        let mut meant = command.clone();
        if self.has_typed_name(at, command) && room.why_not(command).is_some() {
            let names = Vec::from_iter(room.names());
            meant.for_each_node(&mut |node| node.respell(&names));
        }
        meant
    }

    /// Returns the commands to come, each as it is meant once those before it have added and removed their nodes.
    pub(super) fn meant_to_come(&self) -> Vec<TimedCommand> {
        let to_come = self.to_come();
        let last_typed = to_come
            .iter()
            .rposition(|(moment, command)| self.has_typed_name(moment.at, command));

        let mut room = Cow::Borrowed(&self.simulation);
        let mut all = Vec::new();
        for (index, (moment, command)) in to_come.into_iter().enumerate() {
            let command = self.meant(moment.at, command, &room);
            if Some(index) < last_typed
                && matches!(
                    command,
                    Command::New { .. } | Command::NewMany { .. } | Command::Remove(_)
                )
            {
                // One that fails changes no name.
                let _ = room.to_mut().apply(&command);
            }
            all.push(TimedCommand { moment, command });
        }
        all
    }

    /// Plans one more command in a run whose later events are known.
    ///
    /// # Errors
    /// As [`schedule`](Self::schedule).
    pub(crate) fn plan(&mut self, given: &TimedCommand) -> Result<(), ScenarioError> {
        self.schedule_typed(given.moment, given.command.clone())?;
        // It keeps the moment that was asked for; those after it can no longer rely on theirs.
        let place = self
            .waiting
            .iter()
            .rposition(|(_, waiting)| waiting == given);
        for (_, later) in self.waiting.iter_mut().skip(place.map_or(0, |at| at + 1)) {
            later.moment.events = None;
        }
        Ok(())
    }

    /// Plans the commands of a recording.
    ///
    /// # Errors
    /// One sentence naming the earliest whose time has passed; none after it is planned then.
    pub(crate) fn schedule_all(&mut self, commands: &[TimedCommand]) -> Result<(), ScenarioError> {
        // Sorted first, so that each is appended instead of moving thousands of others.
        let mut commands: Vec<&TimedCommand> = commands.iter().collect();
        sort::sort_by_key(&mut commands, |given| given.moment.at);
        for given in commands {
            let scheduled = self.schedule(given.moment, given.command.clone());
            scheduled.map_err(|e| ScenarioError {
                sentence: format!("{}: {}", given.command, e.sentence),
                ..e
            })?;
        }
        Ok(())
    }

    fn check_time(&self, line: usize, moment: Moment) -> Result<(), ScenarioError> {
        let now = self.simulation.now();
        let events = self.simulation.events_at(moment.at);
        if moment.at < now || moment.events.is_some_and(|wanted| wanted < events) {
            let sentence = format!("{moment} has passed: the run has reached {now}");
            return Err(ScenarioError { line, sentence });
        }
        Ok(())
    }

    /// Inserts a planned command in order of time; those for one instant keep the order in which they
    /// are written.
    fn wait(&mut self, line: usize, given: TimedCommand) {
        let is_before = |(_, other): &(usize, TimedCommand)| other.moment.at <= given.moment.at;
        let place = self.waiting.partition_point(is_before);
        // The cost is that of moving the shorter side.
        self.lines += (place.min(self.waiting.len() - place) / COMMANDS_MOVED) as u64;
        self.waiting.insert(place, (line, given));
        self.held_up_by += usize::from(place < self.held_up_by);
    }

    /// Reads a line that gives a command.
    pub(super) fn take(
        &mut self,
        line: usize,
        at: Option<Moment>,
        command: Command,
    ) -> Result<(), ScenarioError> {
        let Some(moment) = at else {
            return match self.begin(line, &command) {
                Ok(()) => Ok(()),
                Err(why) if self.is_optional(self.simulation.now(), &command) => {
                    let moment = Moment::end_of(self.simulation.now());
                    self.keep_refused(line, TimedCommand { moment, command }, why)
                }
                Err(why) => Err(wrong(line, &command, why)),
            };
        };
        self.check_time(line, moment)?;
        let given = TimedCommand { moment, command };
        if moment.at > self.simulation.now() {
            self.wait(line, given);
        } else {
            self.waiting.push_front((line, given));
            self.held_up_by = 1;
        }
        Ok(())
    }

    pub(super) fn begin(&mut self, line: usize, command: &Command) -> Result<(), String> {
        let place = self.simulation.commands().len();
        let is_recorded_as_it_is = self.simulation.as_recorded(command) == *command;
        self.simulation.begin(command)?;
        if line > 0 || !self.take_direct(self.simulation.now(), command) {
            self.planned.push((place, line));
            if !is_recorded_as_it_is {
                self.as_planned.insert(place, command.clone());
            }
        }
        Ok(())
    }

    /// Lets the run go on if a later command of a scenario fails. A link has these as plans, without their lines.
    pub(crate) fn make_optional(&mut self, scenario: &Self) {
        let later = scenario
            .to_come()
            .into_iter()
            .filter(|(moment, _)| moment.at > SimTime::ZERO);
        self.optional = later
            .map(|(moment, command)| (moment.at, command.clone()))
            .collect();
    }

    /// Does the same for some more commands, which a scenario has given to the run that this one was made from.
    pub(crate) fn count_as_scenario(&mut self, commands: &[TimedCommand]) {
        let more = commands
            .iter()
            .map(|given| (given.moment.at, given.command.clone()));
        self.optional = self.optional.iter().cloned().chain(more).collect();
    }

    /// Returns the commands of its file or its scenario whose time is known, given or not.
    pub(crate) fn of_file(&self) -> Vec<TimedCommand> {
        let timed = |(moment, command): (Moment, &Command)| TimedCommand {
            moment,
            command: command.clone(),
        };
        let commands = self.simulation.commands();
        let given = self
            .planned
            .iter()
            .filter(|(_, line)| *line > 0)
            .map(|(index, _)| &commands[*index]);
        let refused = self
            .refused
            .iter()
            .filter(|it| it.line > 0)
            .map(|it| &it.given);
        let waiting = self
            .waiting
            .iter()
            .filter(|(line, _)| *line > 0)
            .map(|(_, given)| given);
        let optional = self
            .optional
            .iter()
            .map(|(at, command)| (Moment::end_of(*at), command));
        let known = given.chain(refused).chain(waiting).cloned();
        known
            .chain(self.steps_to_come().chain(optional).map(timed))
            .collect()
    }

    /// Returns whether the run's command at an index is a plan that a link has in place of a line of its scenario.
    pub(crate) fn is_by_built_in_scenario(&self, index: usize) -> bool {
        let given = self
            .simulation
            .commands()
            .get(index)
            .filter(|_| self.planned(index).is_some());
        given.is_some_and(|given| self.is_optional(given.moment.at, &given.command))
    }

    fn is_optional(&self, at: SimTime, command: &Command) -> bool {
        self.optional
            .iter()
            .any(|(time, optional)| (*time, optional) == (at, command))
    }

    /// Keeps a failed command in the timetable, and reports it the first time.
    pub(super) fn keep_refused(
        &mut self,
        line: usize,
        given: TimedCommand,
        why: String,
    ) -> Result<(), ScenarioError> {
        let sentence = format!("at {} {} failed: {why}", given.moment, given.command);
        let known = self
            .retried
            .iter()
            .position(|(at, command)| (*at, command) == (given.moment.at, &given.command));
        let is_needless = self.is_optional(given.moment.at, &given.command)
            && fails_only_if_needless(&given.command);
        self.refused.push(Refused {
            meant: self.meant(given.moment.at, &given.command, &self.simulation),
            given,
            why,
            line,
            steps: self.simulation.steps(),
        });
        match known {
            Some(place) => {
                self.retried.remove(place);
                Ok(())
            }
            None if is_needless => Ok(()),
            None => Err(ScenarioError { line, sentence }),
        }
    }

    /// Returns the commands planned by hand that still wait.
    pub(crate) fn planned_by_hand(&self) -> impl DoubleEndedIterator<Item = TimedCommand> {
        let planned = self.waiting.iter().filter(|(line, _)| *line == 0);
        planned.map(|(_, given)| given.clone())
    }

    /// Moves planned commands from the middle of an instant to its end, from that time on: after a
    /// change, an instant may have fewer events.
    pub(crate) fn loosen(&mut self, from: SimTime) {
        let waiting = self.waiting.iter_mut().map(|(_, given)| &mut given.moment);
        for moment in waiting.filter(|moment| moment.at >= from) {
            moment.events = None;
        }
    }

    /// Moves a planned command to the end of its instant. Those after it in that instant move too, because
    /// their moments would have passed.
    pub(crate) fn move_to_end_of_instant(&mut self, given: &TimedCommand) {
        let at = given.moment.at;
        let start = self
            .waiting
            .partition_point(|(_, other)| other.moment.at < at);
        let later = self.waiting.range_mut(start..).map(|(_, other)| other);
        let of_instant = later.take_while(|other| other.moment.at == at);

        for moved in of_instant.skip_while(|other| *other != given) {
            moved.moment.events = None;
        }
    }
}

/// Returns whether a command only brings about a state, so that it fails if that holds already, or if the visitor has taken its node
/// out of play. If any other command is skipped, such as a split or a new book, the scenario no longer shows what its text says.
fn fails_only_if_needless(command: &Command) -> bool {
    matches!(
        command,
        Command::Kill(_)
            | Command::Freeze(_)
            | Command::Thaw(_)
            | Command::Restart { .. }
            | Command::Remove(_)
            | Command::Heal(_)
            | Command::Release(_)
            | Command::Link(..)
            | Command::Unlink(..)
    )
}
