//! The grade of a protocol: the result of every check and room of an exercise, as they come in.

pub(crate) use super::room::Cost;
use super::room::{FailureKind, RoomAttempt, RoomFailure};
use super::{Check, Exercise, Failure, NAME, TestRoom, checks};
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
    /// What the requests of a room have cost with its latest seed.
    pub(crate) cost: Option<Cost>,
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
    /// The node whose favourite it lacks, if that is the failure.
    pub(crate) missed_origin: Option<NodeId>,
}

/// The grading of one protocol. Checks run at once, and rooms in time slices.
#[derive(Debug)]
pub(crate) struct Grading {
    exercise: Exercise,
    code: String,
    items: Vec<Item>,
    warnings: Vec<Mistake>,
    /// Why the code does not compile, if it does not.
    compile_error: Option<Mistake>,
    /// The reason why nothing can run, which every check and room fails with: that, or another question than the exercise's.
    obstacle: Option<Fault>,
    /// The rooms that are not over. The last is the next.
    waiting: Vec<WaitingRoom>,
    /// The current seed of that room.
    attempt: Option<RoomAttempt>,
}

/// A room that is not over.
#[derive(Debug)]
struct WaitingRoom {
    /// The index of its item.
    item: usize,
    room: TestRoom,
}

impl Scope {
    /// Returns whether a room is graded, if its step is.
    pub(crate) fn includes(self, room: &TestRoom) -> bool {
        self != Self::Rooms || !room.is_check
    }
}

impl Grading {
    /// Runs the checks of the scope. The rooms wait for [`advance`](Self::advance), unless the code does not compile.
    pub(crate) fn new(exercise: &Exercise, code: &str, scope: Scope) -> Self {
        let program = Program::compile(NAME, code);
        let text_warnings = program.as_ref().map_or(&[][..], Program::warnings).to_vec();
        let obstacle = match &program {
            Ok(program) => exercise.mismatch(program).map(|why| Fault::new(why, &[])),
            Err(mistake) => Some(Fault::of_mistake(mistake.clone())),
        };
        let mut grading = Self {
            obstacle,
            exercise: exercise.clone(),
            code: code.to_owned(),
            items: Vec::new(),
            warnings: Vec::new(),
            compile_error: program.err(),
            waiting: Vec::new(),
            attempt: None,
        };
        grading.add_warnings(text_warnings.clone());
        let steps = match scope {
            Scope::UpTo(last) => last.saturating_add(1),
            Scope::All | Scope::Rooms => usize::MAX,
        };
        for (step, task) in exercise.steps.iter().enumerate().take(steps) {
            if scope != Scope::Rooms {
                grading.run_checks(step, &task.checks, &text_warnings);
            }
            for room in task.rooms.iter().filter(|room| scope.includes(room)) {
                grading.add_room(step, room.clone(), scope);
            }
        }
        // The results of short rooms come soonest.
        sort::sort_by_key(&mut grading.waiting, |waiting| waiting.room.within);
        grading.waiting.reverse();
        grading
    }

    /// Returns the item of a check or a room that has not run. It has failed already if nothing can run.
    fn new_item(&self, step: usize, title: &str) -> Item {
        Item {
            step,
            title: title.to_owned(),
            seeds: None,
            printed: Vec::new(),
            outcome: self
                .obstacle
                .clone()
                .map_or(Outcome::Waiting, Outcome::Failed),
            cost: None,
        }
    }

    /// Adds the checks of a step, with their results. `text_warnings` are those that the code gets without running.
    fn run_checks(&mut self, step: usize, checks: &[Check], text_warnings: &[Mistake]) {
        let mut results = self
            .obstacle
            .is_none()
            .then(|| checks::run(checks, &self.code));
        for check in checks {
            let mut item = self.new_item(step, &check.title);
            if let Some(mut result) = results.as_mut().and_then(Iterator::next) {
                result.warnings.extend_from_slice(text_warnings);
                let fault = result
                    .failure
                    .map(|why| Fault::of_check(why, &result.warnings));
                item.outcome = fault.map_or(Outcome::Passed, Outcome::Failed);
                item.printed = result.printed;
                self.add_warnings(result.warnings);
            }
            self.items.push(item);
        }
    }

    /// Adds a room, which waits for its turn.
    fn add_room(&mut self, step: usize, mut room: TestRoom, scope: Scope) {
        let item = self.items.len();
        self.items.push(Item {
            seeds: Some(Seeds {
                passed: 0,
                all: room.seeds(),
            }),
            ..self.new_item(step, &room.title)
        });
        if scope == Scope::Rooms {
            room.checks_forwarding = false;
            room.hint.clear();
        }
        if self.obstacle.is_none() {
            self.waiting.push(WaitingRoom { item, room });
        }
    }

    /// Goes on with the rooms for about `work_max` work, or to the end of a seed. Returns whether all are over.
    ///
    /// A room ends with the first seed that fails. The other rooms are still tried.
    pub(crate) fn advance(&mut self, work_max: u64) -> bool {
        let Some(WaitingRoom { item, room }) = self.waiting.last() else {
            return true;
        };
        let item = &mut self.items[*item];
        let seed = item.seeds.map_or(0, |seeds| seeds.passed) + 1;
        let attempt = match self.attempt.take() {
            Some(attempt) => Ok(attempt),
            None => self.exercise.attempt(room, &self.code, seed),
        };
        let mut warnings = Vec::new();
        let result = match attempt {
            Ok(mut attempt) => {
                let Some(result) = attempt.advance_with_details(work_max) else {
                    self.attempt = Some(attempt);
                    return false;
                };
                (warnings, item.cost) = (attempt.warnings(), attempt.cost());
                result.map_err(|failure| Fault {
                    run: Some(FailedRun::of(&attempt, seed, &failure)),
                    ..Fault::of_room(failure, room, &warnings)
                })
            }
            Err(why) => Err(Fault::new(whole(&why), &[])),
        };
        item.record_seed(result);
        if item.outcome != Outcome::Waiting {
            self.waiting.pop();
        }
        self.add_warnings(warnings);
        self.is_over()
    }

    /// Returns why the code does not compile, if it does not.
    pub(crate) fn compile_error(&self) -> Option<&Mistake> {
        self.compile_error.as_ref()
    }

    /// Returns why nothing can run: the code does not compile, or names another question.
    pub(crate) fn obstacle(&self) -> Option<&Fault> {
        self.obstacle.as_ref()
    }

    /// Returns whether no room waits.
    pub(crate) fn is_over(&self) -> bool {
        self.waiting.is_empty()
    }

    /// Returns the checks and rooms, in the order of the exercise.
    pub(crate) fn items(&self) -> &[Item] {
        &self.items
    }

    /// Returns whether a step was graded, and all its checks and rooms have passed.
    pub(crate) fn passes(&self, step: usize) -> bool {
        let mut items = self
            .items
            .iter()
            .filter(|item| item.step == step)
            .peekable();
        items.peek().is_some() && items.all(Item::passes)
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

    fn add_warnings(&mut self, warnings: Vec<Mistake>) {
        for warning in warnings {
            if self
                .warnings
                .iter()
                .all(|known| known.place != warning.place)
            {
                self.warnings.push(warning);
            }
        }
    }
}

impl Item {
    /// Takes the result of a room's next seed.
    fn record_seed(&mut self, result: Result<(), Fault>) {
        if let Err(fault) = result {
            self.outcome = Outcome::Failed(fault);
        } else if let Some(seeds) = &mut self.seeds {
            seeds.passed += 1;
            if seeds.passed == seeds.all {
                self.outcome = Outcome::Passed;
            }
        }
    }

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

    /// Returns the fault of a room. The room's own hint is a guess, for when nothing better is known.
    fn of_room(failure: RoomFailure, room: &TestRoom, warnings: &[Mistake]) -> Self {
        let what = match failure.kind {
            FailureKind::Missing { .. } => format!("When the time is over, {}.", failure.sentence),
            FailureKind::Mistake(_) | FailureKind::Rule | FailureKind::Wrong { .. } => {
                whole(&failure.sentence)
            }
        };
        let why = match failure.kind {
            FailureKind::Mistake(mistake) => return Self::of_mistake(mistake),
            FailureKind::Missing {
                cause: Some(cause), ..
            }
            | FailureKind::Wrong { cause: Some(cause) } => cause,
            FailureKind::Missing { .. } | FailureKind::Wrong { .. } if warnings.is_empty() => {
                room.hint.clone()
            }
            FailureKind::Missing { .. } | FailureKind::Wrong { .. } | FailureKind::Rule => {
                String::new()
            }
        };
        Self::new(format!("{what} {why}").trim_end().to_owned(), warnings)
    }
}

impl FailedRun {
    fn of(attempt: &RoomAttempt, seed: u64, failure: &RoomFailure) -> Self {
        Self {
            seed,
            recording: attempt.recording(failure),
            node: failure.node,
            missed_origin: match failure.kind {
                FailureKind::Missing { origin, .. } => Some(origin),
                FailureKind::Mistake(_) | FailureKind::Rule | FailureKind::Wrong { .. } => None,
            },
        }
    }

    /// Returns the link that stops at the moment of failure, with the node selected.
    pub(crate) fn link(&self) -> Link {
        let Recording { commands, end, .. } = &self.recording;
        let given = commands.iter().filter(|given| given.moment.at <= end.at);
        let port = self.node.and_then(NodeId::port);
        Link::to(&self.recording, Extent::Commands, None).stopped_at(*end, given.count(), port)
    }
}
