//! The grade of a protocol: the result of every check and room of an exercise, as they come in.

use super::room::{FailureKind, RoomAttempt, RoomFailure};
use super::{Exercise, Failure, NAME, TestRoom, checks};
use crate::base::english::whole;
use crate::base::sort;
use crate::message::NodeId;
use crate::protocol::script::{Mistake, Program};
use crate::recording::Recording;
use crate::scenario::link::{Extent, Link};

/// The part of an exercise that is graded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scope {
    /// The step with that index, and all before it.
    UpTo(usize),
    /// All steps.
    All,
    /// The rooms alone, for any protocol: without the rules and hints that are about the exercise's own.
    Rooms,
}

/// A check or a room, and its result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Item {
    /// The index of its step.
    pub(crate) step: usize,
    pub(crate) title: String,
    /// The seeds of a room; `None` for a check.
    pub(crate) seeds: Option<Seeds>,
    /// What a check printed.
    pub(crate) printed: Vec<String>,
    pub(crate) outcome: Outcome,
}

/// The number of seeds with which a room has passed, and with which it has to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Seeds {
    pub(crate) passed: u64,
    pub(crate) all: u64,
}

/// The result of a check or a room.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    /// The room is not over yet.
    Waiting,
    Passed,
    Failed(Fault),
}

/// Why a check or a room failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Fault {
    /// What went wrong and what to try, in whole sentences.
    pub(crate) hint: String,
    /// The mistake or the warning that is the cause, if there is one.
    pub(crate) mistake: Option<Mistake>,
    /// The run of a room; `None` for a check, and if the room could not start.
    pub(crate) run: Option<FailedRun>,
}

/// A run that shows a failure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FailedRun {
    pub(crate) seed: u64,
    /// The run. It ends at the moment of failure, and later commands are planned.
    pub(crate) recording: Recording,
    /// The node at which the failure shows.
    pub(crate) node: Option<NodeId>,
}

/// The grading of one protocol. Checks run at once, and rooms in time slices.
#[derive(Debug)]
pub(crate) struct Grading {
    exercise: Exercise,
    code: String,
    items: Vec<Item>,
    warnings: Vec<Mistake>,
    /// The rooms that are not over, with the indices of their items. The last is the next.
    rooms: Vec<(usize, TestRoom)>,
    /// The current seed of that room.
    attempt: Option<RoomAttempt>,
}

impl Grading {
    /// Runs the checks of the scope. The rooms wait for [`advance`](Self::advance), unless the code does not compile.
    pub(crate) fn new(exercise: &Exercise, code: &str, scope: Scope) -> Self {
        let mut grading = Self {
            exercise: exercise.clone(),
            code: code.to_owned(),
            items: Vec::new(),
            warnings: Vec::new(),
            rooms: Vec::new(),
            attempt: None,
        };
        let program = Program::compile(NAME, code);
        let of_text = program.as_ref().map_or(&[][..], Program::warnings).to_vec();
        grading.note(of_text.clone());
        let broken = program.err().map(Fault::of_mistake);
        let first_outcome = broken.clone().map_or(Outcome::Waiting, Outcome::Failed);
        let count = match scope {
            Scope::UpTo(last) => last.saturating_add(1),
            Scope::All | Scope::Rooms => usize::MAX,
        };
        for (step, task) in exercise.steps.iter().enumerate().take(count) {
            let item = |title: &str, seeds| Item {
                step,
                title: title.to_owned(),
                seeds,
                printed: Vec::new(),
                outcome: first_outcome.clone(),
            };
            if scope != Scope::Rooms {
                let mut results = broken.is_none().then(|| checks::run(&task.checks, code));
                for check in &task.checks {
                    let mut item = item(&check.title, None);
                    if let Some(mut result) = results.as_mut().and_then(Iterator::next) {
                        result.warnings.extend(of_text.iter().cloned());
                        let fault = |why| Fault::of_check(why, &result.warnings);
                        let fault = result.failure.map(fault);
                        item.outcome = fault.map_or(Outcome::Passed, Outcome::Failed);
                        item.printed = result.printed;
                        grading.note(result.warnings);
                    }
                    grading.items.push(item);
                }
            }
            for mut room in task.rooms.iter().cloned() {
                let (place, all) = (grading.items.len(), room.seeds());
                let seeds = Seeds { passed: 0, all };
                grading.items.push(item(&room.title, Some(seeds)));
                if scope == Scope::Rooms {
                    room.checks_forwarding = false;
                    room.hint.clear();
                }
                if broken.is_none() {
                    grading.rooms.push((place, room));
                }
            }
        }
        // The shortest room is the cheapest.
        sort::sort_by_key(&mut grading.rooms, |(_, room)| room.within);
        grading.rooms.reverse();
        grading
    }

    /// Goes on with the rooms for about `work_max` work, or to the end of a seed. Returns whether all are over.
    ///
    /// A room ends with the first seed that fails. The other rooms are still tried.
    pub(crate) fn advance(&mut self, work_max: u64) -> bool {
        let Some((place, room)) = self.rooms.last() else {
            return true;
        };
        let item = &mut self.items[*place];
        let seed = item.seeds.map_or(0, |seeds| seeds.passed) + 1;
        let attempt = match self.attempt.take() {
            Some(attempt) => Ok(attempt),
            None => self.exercise.attempt(room, &self.code, seed),
        };
        let mut warnings = Vec::new();
        let result = match attempt {
            Ok(mut attempt) => {
                let Some(result) = attempt.judge(work_max) else {
                    self.attempt = Some(attempt);
                    return false;
                };
                warnings = attempt.warnings();
                result.map_err(|failure| Fault {
                    run: Some(FailedRun {
                        seed,
                        recording: attempt.recording(),
                        node: failure.node,
                    }),
                    ..Fault::of_room(failure, room, &warnings)
                })
            }
            Err(why) => Err(Fault::new(whole(&why), &[])),
        };
        match (result, &mut item.seeds) {
            (Err(fault), _) => item.outcome = Outcome::Failed(fault),
            (Ok(()), seeds) => {
                let all = room.seeds();
                *seeds = Some(Seeds { passed: seed, all });
                if seed == all {
                    item.outcome = Outcome::Passed;
                }
            }
        }
        if item.outcome != Outcome::Waiting {
            self.rooms.pop();
        }
        self.note(warnings);
        self.is_over()
    }

    /// Returns whether no room waits.
    pub(crate) fn is_over(&self) -> bool {
        self.rooms.is_empty()
    }

    /// Returns the checks and rooms, in the order of the exercise.
    pub(crate) fn items(&self) -> &[Item] {
        &self.items
    }

    /// Returns whether a step was graded, and all its checks and rooms have passed.
    pub(crate) fn passes(&self, step: usize) -> bool {
        let mut own = self
            .items
            .iter()
            .filter(|item| item.step == step)
            .peekable();
        own.peek().is_some() && own.all(Item::passes)
    }

    /// Returns the first check or room that has failed.
    pub(crate) fn first_fault(&self) -> Option<(&Item, &Fault)> {
        self.items
            .iter()
            .find_map(|item| Some((item, item.fault()?)))
    }

    /// Returns the warnings about the script so far, one for each place. They fail nothing by themselves.
    pub(crate) fn warnings(&self) -> &[Mistake] {
        &self.warnings
    }

    fn note(&mut self, warnings: Vec<Mistake>) {
        for warning in warnings {
            if self.warnings.iter().all(|own| own.place != warning.place) {
                self.warnings.push(warning);
            }
        }
    }
}

impl Item {
    /// Returns whether it has passed.
    pub(crate) fn passes(&self) -> bool {
        self.outcome == Outcome::Passed
    }

    /// Returns why it has failed, if it has.
    pub(crate) fn fault(&self) -> Option<&Fault> {
        match &self.outcome {
            Outcome::Failed(fault) => Some(fault),
            Outcome::Waiting | Outcome::Passed => None,
        }
    }
}

impl Fault {
    /// Returns a fault with what went wrong. A warning on the way there is the likely cause, and comes first.
    fn new(what: String, warnings: &[Mistake]) -> Self {
        let mistake = warnings.first().cloned();
        Self {
            hint: match &mistake {
                Some(warning) => format!("{} {what}", whole(&warning.to_string())),
                None => what,
            },
            mistake,
            run: None,
        }
    }

    fn of_mistake(mistake: Mistake) -> Self {
        Self {
            hint: whole(&mistake.to_string()),
            mistake: Some(mistake),
            run: None,
        }
    }

    fn of_check(failure: Failure, warnings: &[Mistake]) -> Self {
        match failure {
            Failure::Mistake(mistake) => Self::of_mistake(mistake),
            Failure::Unmet { .. } => Self::new(failure.to_string(), warnings),
        }
    }

    /// The room's own hint is a guess, for when nothing better is known.
    fn of_room(failure: RoomFailure, room: &TestRoom, warnings: &[Mistake]) -> Self {
        let what = match failure.kind {
            FailureKind::Missing(_) => format!("When the time is over, {}.", failure.sentence),
            FailureKind::Mistake(_) | FailureKind::Rule => whole(&failure.sentence),
        };
        let why = match failure.kind {
            FailureKind::Mistake(mistake) => return Self::of_mistake(mistake),
            FailureKind::Missing(Some(cause)) => cause,
            FailureKind::Missing(None) if warnings.is_empty() => room.hint.clone(),
            FailureKind::Missing(None) | FailureKind::Rule => String::new(),
        };
        Self::new(format!("{what} {why}").trim_end().to_owned(), warnings)
    }
}

impl FailedRun {
    /// Returns the link that stops at the moment of failure, with the node selected.
    pub(crate) fn link(&self) -> Link {
        let Recording { commands, end, .. } = &self.recording;
        let given = commands.iter().filter(|given| given.moment.at <= end.at);
        let port = self.node.and_then(NodeId::port);
        Link::to(&self.recording, Extent::Commands, None).stopped_at(*end, given.count(), port)
    }
}
