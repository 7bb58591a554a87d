//! Grades a protocol: runs every check and room of an exercise and its search for bugs, and collects the results as they come in.

use super::inquiry::Inquiry;
pub(crate) use super::room::RequestCost;
use super::room::{FailureKind, RoomAttempt, RoomFailure, Sending};
use super::search::{RUN_COUNT, SearchAttempt, SearchFailure};
use super::{Check, Exercise, Failure, PROTOCOL_NAME, TestRoom, checks, hints};
use crate::base::english::whole;
use crate::base::sort;
use crate::command::Moment;
use crate::message::NodeId;
use crate::protocol::script::{Diagnostic, Program};
use crate::runs::link::{Extent, Link};
use crate::runs::scenario::ScenarioFile;
use crate::search::Bug;
use crate::simulation::recording::Recording;

/// About the work of one slice of the search, and the most slices of one call.
const WORK_PER_SEARCH_SLICE: u64 = 500;
const SEARCH_SLICES_MAX: u64 = 1_000;
const SILENT_PASS: &str = "the script passed every room without sending a message, so the exercise may accept wrong answers; \
    see that the rooms test the answer of every node";
const REPLAY_CAVEAT: &str = "The replay runs without the exercise's judge, so ignore its meter.";

/// The part of an exercise that is graded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scope {
    /// The step with that index, and all before it.
    UpTo(usize),
    /// All steps.
    #[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "for the terminal"))]
    All,
    /// The rooms alone, for any protocol: without the rules and hints that are about the protocol that the exercise asks for.
    Rooms,
}

/// A check or a room, and its result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct GradedItem {
    /// The index of its step.
    pub(crate) step_index: usize,
    pub(crate) title: String,
    /// How many seeds a room has passed, or how many runs the search; `None` for a check.
    pub(crate) seed_progress: Option<SeedProgress>,
    /// What a check printed.
    pub(crate) printed_lines: Vec<String>,
    pub(crate) outcome: Outcome,
    /// What the requests of a room have cost with its latest seed.
    pub(crate) cost: Option<RequestCost>,
}

/// The number of seeds with which a room has passed, and with which it has to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct SeedProgress {
    pub(crate) passed: u64,
    pub(crate) total: u64,
}

/// The result of a check or a room.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    /// The room is not over yet.
    Waiting,
    Passed,
    Failed(Box<FailureReport>),
}

/// Why a check or a room failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FailureReport {
    /// What went wrong and what to try, in whole sentences.
    pub(crate) explanation: String,
    /// What comes after it where there is space: the room's general advice, or the story of a bug, one sentence each.
    pub(crate) more: Vec<String>,
    /// The mistake or the warning that is the cause, if there is one.
    pub(crate) mistake: Option<Diagnostic>,
    /// The run of a room; `None` for a check, and if the room could not start.
    pub(crate) run: Option<FailedRun>,
    /// Why the room has no result, such as an error of the exercise's judge. Then the script is not graded.
    pub(crate) reason_not_graded: Option<String>,
}

/// A run that shows a failure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FailedRun {
    pub(crate) seed: u64,
    /// The run. It ends at the moment of failure, and keeps the later commands as scheduled ones.
    pub(crate) recording: Recording,
    /// The node at which the failure shows.
    pub(crate) node: Option<NodeId>,
    /// The node whose favourite it lacks, if that is the failure.
    pub(crate) missed_origin: Option<NodeId>,
    /// What has to be said beside a link to the run, which opens without the exercise.
    pub(crate) caveat: Option<&'static str>,
    /// What the exercise's judge has said, if that is the failure.
    pub(crate) ruling: Option<String>,
}

/// The grading of one protocol. Checks run at once, and rooms in time slices.
#[derive(Debug)]
pub(crate) struct Grading {
    exercise: Exercise,
    code: String,
    items: Vec<GradedItem>,
    warnings: Vec<Diagnostic>,
    /// Whether the script has sent messages in the rooms so far.
    sending: Sending,
    /// Why the code does not compile, if it does not.
    compile_error: Option<Diagnostic>,
    /// Why nothing can run: the code does not compile, or declares another question. Every check and room fails with it.
    reason_nothing_runs: Option<FailureReport>,
    /// The rooms that are not over. The last is the next.
    waiting_rooms: Vec<WaitingRoom>,
    /// The run of the next room with its current seed.
    attempt: Option<RoomAttempt>,
    /// The next room instead, once it has failed.
    failed_room: Option<FailedRoom>,
    /// Whether the last item is a search that is not over. It follows the rooms.
    is_search_waiting: bool,
    search: Option<SearchAttempt>,
}

/// A room that is not over.
#[derive(Debug)]
struct WaitingRoom {
    /// The index of its item.
    item_index: usize,
    room: TestRoom,
}

/// A room whose failure is being explained.
#[derive(Debug)]
struct FailedRoom {
    inquiry: Inquiry,
    /// What went wrong, without any hint.
    facts: FailureReport,
    /// The report if the inquiry finds nothing.
    stock_report: FailureReport,
}

impl FailedRoom {
    fn into_report(self) -> FailureReport {
        match self.inquiry.finding() {
            Some(bug) => FailureReport {
                run: self.stock_report.run,
                ..self.facts.explained_by(bug)
            },
            None => self.stock_report,
        }
    }
}

/// Returns the number of slices of a search that take about so much work.
fn slice_count(work_max: u64) -> u64 {
    work_max
        .div_ceil(WORK_PER_SEARCH_SLICE)
        .min(SEARCH_SLICES_MAX)
}

impl Scope {
    /// Returns whether a room is graded, if its step is.
    pub(crate) fn includes(self, room: &TestRoom) -> bool {
        self != Self::Rooms || !room.is_specific_to_exercise
    }
}

impl Grading {
    /// Runs the checks of the scope. The rooms wait for [`advance`](Self::advance), unless nothing can run.
    pub(crate) fn new(exercise: &Exercise, code: &str, scope: Scope) -> Self {
        let program = Program::compile(PROTOCOL_NAME, code);
        let static_warnings = program.as_ref().map_or(&[][..], Program::warnings).to_vec();
        let reason_nothing_runs = match &program {
            Ok(program) => exercise
                .question_mismatch(program)
                .map(|reason| FailureReport::from_description(reason, &[])),
            Err(mistake) => Some(FailureReport::from_mistake(mistake.clone())),
        };
        let mut grading = Self {
            reason_nothing_runs,
            exercise: exercise.clone(),
            code: code.to_owned(),
            items: Vec::new(),
            warnings: Vec::new(),
            sending: Sending::Needless,
            compile_error: program.err(),
            waiting_rooms: Vec::new(),
            attempt: None,
            failed_room: None,
            is_search_waiting: false,
            search: None,
        };
        grading.add_warnings(static_warnings.clone());
        let step_limit = match scope {
            Scope::UpTo(last_step) => last_step.saturating_add(1),
            Scope::All | Scope::Rooms => usize::MAX,
        };
        for (step_index, step) in exercise.steps.iter().enumerate().take(step_limit) {
            if scope != Scope::Rooms {
                grading.run_checks(step_index, &step.checks, &static_warnings);
            }
            for room in step.rooms.iter().filter(|room| scope.includes(room)) {
                grading.add_room(step_index, room.clone(), scope);
            }
        }
        let has_last_step = scope != Scope::Rooms && step_limit >= exercise.steps.len();
        if let Some(search) = exercise.graded_search.as_ref().filter(|_| has_last_step) {
            let total = RUN_COUNT;
            grading.items.push(GradedItem {
                seed_progress: Some(SeedProgress { passed: 0, total }),
                ..grading.new_item(exercise.steps.len() - 1, &search.title)
            });
            grading.is_search_waiting = grading.reason_nothing_runs.is_none();
        }
        // The results of short rooms come soonest.
        sort::sort_by_key(&mut grading.waiting_rooms, |waiting| waiting.room.within);
        grading.waiting_rooms.reverse();
        grading
    }

    /// Returns the item of a check or a room that has not run. It has failed already if nothing can run.
    fn new_item(&self, step_index: usize, title: &str) -> GradedItem {
        GradedItem {
            step_index,
            title: title.to_owned(),
            seed_progress: None,
            printed_lines: Vec::new(),
            outcome: self
                .reason_nothing_runs
                .clone()
                .map(Box::new)
                .map_or(Outcome::Waiting, Outcome::Failed),
            cost: None,
        }
    }

    /// Adds the checks of a step, with their results. `static_warnings` are those that the code gets without running.
    fn run_checks(&mut self, step_index: usize, checks: &[Check], static_warnings: &[Diagnostic]) {
        let mut results = self
            .reason_nothing_runs
            .is_none()
            .then(|| checks::run_all(checks, &self.code));
        for check in checks {
            let mut item = self.new_item(step_index, &check.title);
            if let Some(mut result) = results.as_mut().and_then(Iterator::next) {
                result.warnings.extend_from_slice(static_warnings);
                let report = result.failure.map(|failure| match failure {
                    Failure::Mistake(error) => FailureReport::from_mistake(error),
                    failure @ Failure::Unmet { .. } => {
                        FailureReport::from_description(failure.to_string(), &result.warnings)
                    }
                });
                item.outcome = report
                    .map(Box::new)
                    .map_or(Outcome::Passed, Outcome::Failed);
                item.printed_lines = result.printed_lines;
                self.add_warnings(result.warnings);
            }
            self.items.push(item);
        }
    }

    /// Adds a room, which waits for its turn. In [`Scope::Rooms`] it loses its rules of forwarding and its hint.
    fn add_room(&mut self, step_index: usize, mut room: TestRoom, scope: Scope) {
        let item_index = self.items.len();
        self.items.push(GradedItem {
            seed_progress: Some(SeedProgress {
                passed: 0,
                total: room.seed_count(),
            }),
            ..self.new_item(step_index, &room.title)
        });
        if scope == Scope::Rooms {
            room.has_forwarding_rules = false;
            room.hint.clear();
        }
        if self.reason_nothing_runs.is_none() {
            self.waiting_rooms.push(WaitingRoom { item_index, room });
        }
    }

    /// Runs the next room for about `work_max` work, or to the end of its current seed.
    /// After the rooms it runs the search. Returns whether all is over.
    ///
    /// A room ends with the first seed that fails. The other rooms are still tried.
    pub(crate) fn advance(&mut self, work_max: u64) -> bool {
        if let Some(mut failed) = self.failed_room.take() {
            if (0..slice_count(work_max)).any(|_| failed.inquiry.advance()) {
                self.end_failed_room(failed);
            } else {
                self.failed_room = Some(failed);
            }
            return self.is_over();
        }

        let Some(WaitingRoom { item_index, room }) = self.waiting_rooms.last() else {
            self.advance_search(work_max);
            return self.is_over();
        };
        let item = &mut self.items[*item_index];
        let seed = item.seed_progress.map_or(0, |progress| progress.passed) + 1;
        let attempt = match self.attempt.take() {
            Some(attempt) => Ok(attempt),
            None => self.exercise.attempt(room, &self.code, seed),
        };
        let mut warnings = Vec::new();
        let mut inquiry = None;
        let result = match attempt {
            Ok(mut attempt) => {
                let Some(result) = attempt.advance_with_details(work_max) else {
                    self.attempt = Some(attempt);
                    return false;
                };
                warnings = attempt.warnings();
                item.cost = attempt.request_cost();
                self.sending = self.sending.max(attempt.sending());
                if let Err(failure) = &result {
                    let scenario = self.exercise.scenario_text(room, &self.code, seed);
                    let facts = FailureReport::from_description(failure.description(), &warnings);
                    inquiry = attempt.inquire(failure, scenario).map(|it| (it, facts));
                }
                result.map_err(|failure| FailureReport {
                    run: Some(FailedRun::new(&attempt, seed, &failure)),
                    ..FailureReport::from_room_failure(failure, room, &warnings)
                })
            }
            Err(error) => Err(FailureReport::from_description(whole(&error), &[])),
        };
        match (result, inquiry) {
            (Err(stock_report), Some((inquiry, facts))) => {
                self.failed_room = Some(FailedRoom {
                    inquiry,
                    facts,
                    stock_report,
                });
            }
            (result, _) => item.record_seed(result),
        }
        if item.outcome != Outcome::Waiting {
            self.waiting_rooms.pop();
        }
        self.add_warnings(warnings);
        self.is_over()
    }

    /// Runs to the end as if no inquiry found anything.
    #[cfg(test)]
    pub(super) fn finish_with_stock_hints(mut self) -> Self {
        while !self.advance(u64::MAX) {
            if let Some(failed) = self.failed_room.take() {
                self.end_failed_room(failed);
            }
        }
        self
    }

    fn end_failed_room(&mut self, failed: FailedRoom) {
        if let Some(waiting) = self.waiting_rooms.pop() {
            self.items[waiting.item_index].outcome =
                Outcome::Failed(Box::new(failed.into_report()));
        }
    }

    /// Runs the search for about `work_max` work, if it waits. It costs too much to be run for a point that is lost already.
    fn advance_search(&mut self, work_max: u64) {
        let (Some(graded), Some((item, others)), true) = (
            &self.exercise.graded_search,
            self.items.split_last_mut(),
            self.is_search_waiting,
        ) else {
            return;
        };
        let mut others = others
            .iter()
            .filter(|other| other.step_index == item.step_index);
        let attempt = match self.search.take() {
            Some(attempt) => Ok(attempt),
            None if others.all(GradedItem::passes) => {
                SearchAttempt::start(&self.exercise, graded, &self.code)
            }
            None => Err("the search runs once the rest of this step passes".to_owned()),
        };
        let result = match attempt {
            Ok(mut attempt) => {
                let result = (0..slice_count(work_max)).find_map(|_| attempt.advance());
                item.seed_progress = Some(SeedProgress {
                    passed: attempt.passed_run_count(),
                    total: RUN_COUNT,
                });
                let Some(result) = result else {
                    self.search = Some(attempt);
                    return;
                };
                result.map_err(|failure| match failure {
                    SearchFailure::Bug(bug) => FailureReport::from_bug(&bug, &self.code),
                    SearchFailure::CannotTell(why) => FailureReport::from_description(
                        format!("The search cannot tell, and that is no pass. {why}"),
                        &[],
                    ),
                })
            }
            Err(why) => Err(FailureReport::from_description(whole(&why), &[])),
        };
        item.outcome = result
            .map_err(Box::new)
            .map_or_else(Outcome::Failed, |()| Outcome::Passed);
        self.is_search_waiting = false;
    }

    /// Returns why the code does not compile, if it does not.
    pub(crate) fn compile_error(&self) -> Option<&Diagnostic> {
        self.compile_error.as_ref()
    }

    /// Returns why nothing can run: the code does not compile, or declares another question.
    pub(crate) fn reason_nothing_runs(&self) -> Option<&FailureReport> {
        self.reason_nothing_runs.as_ref()
    }

    /// Returns why the first room without a result has none. The script then gets no points, not even 0.
    #[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "for the terminal"))]
    pub(crate) fn reason_not_graded(&self) -> Option<&str> {
        self.items.iter().find_map(GradedItem::reason_not_graded)
    }

    /// Returns whether no room and no search waits.
    pub(crate) fn is_over(&self) -> bool {
        self.waiting_rooms.is_empty() && !self.is_search_waiting
    }

    /// Returns the checks and rooms, in the order of the exercise.
    pub(crate) fn items(&self) -> &[GradedItem] {
        &self.items
    }

    /// Returns whether a step was graded, and all its checks and rooms have passed.
    pub(crate) fn passes_step(&self, step_index: usize) -> bool {
        let mut items = self
            .items
            .iter()
            .filter(|item| item.step_index == step_index)
            .peekable();
        items.peek().is_some() && items.all(GradedItem::passes)
    }

    /// Returns the first check or room that has failed.
    pub(crate) fn first_failure(&self) -> Option<(&GradedItem, &FailureReport)> {
        self.items
            .iter()
            .find_map(|item| Some((item, item.failure_report()?)))
    }

    /// Returns the warnings about the script so far, one for each place. They fail nothing by themselves.
    pub(crate) fn warnings(&self) -> &[Diagnostic] {
        &self.warnings
    }

    /// Returns a warning for the exercise's author if its rooms may be too easy. It changes no result.
    pub(crate) fn judge_warning(&self) -> Option<&'static str> {
        self.has_passed_in_silence().then_some(SILENT_PASS)
    }

    /// Returns whether the script has passed every room without sending a message.
    fn has_passed_in_silence(&self) -> bool {
        // The first steps alone may need no messages.
        let last_step = self
            .exercise
            .steps
            .iter()
            .rposition(|step| !step.rooms.is_empty());
        let has_all_steps = self.items.last().map(|item| item.step_index) >= last_step;
        let mut rooms = self
            .items
            .iter()
            .filter(|item| item.seed_progress.is_some());
        self.sending == Sending::Silent && has_all_steps && rooms.all(GradedItem::passes)
    }

    fn add_warnings(&mut self, warnings: Vec<Diagnostic>) {
        for warning in warnings {
            if self
                .warnings
                .iter()
                .all(|earlier| earlier.place != warning.place)
            {
                self.warnings.push(warning);
            }
        }
    }
}

impl GradedItem {
    /// Records the result of a room's next seed.
    fn record_seed(&mut self, result: Result<(), FailureReport>) {
        if let Err(report) = result {
            self.outcome = Outcome::Failed(Box::new(report));
        } else if let Some(progress) = &mut self.seed_progress {
            progress.passed += 1;
            if progress.passed == progress.total {
                self.outcome = Outcome::Passed;
            }
        }
    }

    /// Returns whether it has passed.
    pub(crate) fn passes(&self) -> bool {
        self.outcome == Outcome::Passed
    }

    /// Returns why it has ended without a result, if it has.
    #[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "for the terminal"))]
    pub(crate) fn reason_not_graded(&self) -> Option<&str> {
        self.failure_report()?.reason_not_graded.as_deref()
    }

    /// Returns why it has failed, if it has.
    pub(crate) fn failure_report(&self) -> Option<&FailureReport> {
        match &self.outcome {
            Outcome::Failed(report) => Some(report),
            Outcome::Waiting | Outcome::Passed => None,
        }
    }
}

impl FailureReport {
    /// Returns the explanation with all that comes after it.
    pub(crate) fn full_text(&self) -> String {
        let more = self.more.iter();
        more.fold(self.explanation.clone(), |text, more| text + " " + more)
    }

    /// Returns the report of a bug that the search has found: what is wrong in the end, and then its story.
    fn from_bug(bug: &Bug, code: &str) -> Self {
        let run = FailedRun::of_bug(bug);
        let mut description = format!("{}: {}", bug.title(), bug.conclusion);
        if let Some(hint) = run
            .as_ref()
            .and_then(|run| hints::for_newcomer(&run.recording, code))
        {
            description = format!("{description} {hint}");
        }

        Self {
            run,
            ..Self::from_description(description, &[]).explained_by(bug)
        }
    }

    /// Adds the story of a bug, and its line if a fork has shown that.
    fn explained_by(mut self, bug: &Bug) -> Self {
        if let Some((line, fact)) = bug.confirmed_line() {
            self.explanation = format!("{} Look at line {line}. {fact}", self.explanation);
        }

        let story = (1..).zip(bug.explanation());
        self.more = story
            .map(|(number, sentence)| format!("({number}) {sentence}"))
            .collect();
        self
    }

    /// Returns a report that says what went wrong. A warning from the same run is the likely cause, and comes first.
    fn from_description(description: String, warnings: &[Diagnostic]) -> Self {
        let mistake = warnings.iter().min_by_key(|it| it.is_note).cloned();
        Self {
            explanation: match &mistake {
                Some(warning) => format!("{} {description}", whole(&warning.to_string())),
                None => description,
            },
            more: Vec::new(),
            mistake,
            run: None,
            reason_not_graded: None,
        }
    }

    fn from_mistake(mistake: Diagnostic) -> Self {
        Self {
            explanation: whole(&mistake.to_string()),
            more: Vec::new(),
            mistake: Some(mistake),
            run: None,
            reason_not_graded: None,
        }
    }

    /// Returns the report of a room with stock hints. The room's own hint is not about this solution, so it comes last.
    fn from_room_failure(failure: RoomFailure, room: &TestRoom, warnings: &[Diagnostic]) -> Self {
        let description = failure.description();
        let cause = match failure.kind {
            FailureKind::Mistake(mistake) => return Self::from_mistake(mistake),
            FailureKind::BrokenRule => return Self::from_description(description, warnings),
            FailureKind::NoResult => {
                let report = Self::from_description(
                    whole(&format!("not graded: {}", failure.sentence)),
                    &[],
                );
                return Self {
                    reason_not_graded: Some(failure.sentence),
                    ..report
                };
            }
            FailureKind::Rejected => None,
            FailureKind::ForbiddenAnswer { hint } => {
                return Self::from_description(format!("{description} {hint}"), warnings);
            }
            FailureKind::MissingFavourite { cause, .. } | FailureKind::LateAnswer { cause } => {
                cause
            }
        };
        let description = cause
            .iter()
            .fold(description, |text, cause| text + " " + cause);
        Self {
            more: Vec::from_iter(
                (!room.hint.is_empty() && warnings.is_empty()).then(|| room.hint.clone()),
            ),
            ..Self::from_description(description, warnings)
        }
    }
}

impl FailedRun {
    /// Returns the run of an attempt that has failed.
    fn new(attempt: &RoomAttempt, seed: u64, failure: &RoomFailure) -> Self {
        Self {
            seed,
            recording: attempt.recording(failure),
            node: failure.node,
            caveat: attempt.own_judge().map(|_| REPLAY_CAVEAT),
            ruling: matches!(failure.kind, FailureKind::Rejected).then(|| failure.description()),
            missed_origin: match failure.kind {
                FailureKind::MissingFavourite { origin, .. } => Some(origin),
                FailureKind::Mistake(_)
                | FailureKind::BrokenRule
                | FailureKind::Rejected
                | FailureKind::NoResult
                | FailureKind::ForbiddenAnswer { .. }
                | FailureKind::LateAnswer { .. } => None,
            },
        }
    }

    /// Returns the small run of a bug, up to the end of its story.
    fn of_bug(bug: &Bug) -> Option<Self> {
        let run = ScenarioFile::parse(bug.scenario()).and_then(|file| file.begin(None, &[]));
        let recording = Recording {
            end: Moment::end_of(bug.until),
            ..run.ok()?.recording()
        };
        Some(Self {
            seed: recording.seed.0,
            recording,
            node: Some(NodeId(bug.port.into())),
            missed_origin: None,
            caveat: None,
            ruling: None,
        })
    }

    /// Returns the link that stops at the moment of failure, with the node selected.
    pub(crate) fn link(&self) -> Link {
        let Recording { commands, end, .. } = &self.recording;
        let commands_so_far = commands
            .iter()
            .filter(|command| command.moment.at <= end.at);
        let port = self.node.and_then(NodeId::port);
        Link::to(&self.recording, Extent::Commands, None).stopped_at(
            *end,
            commands_so_far.count(),
            port,
        )
    }
}
