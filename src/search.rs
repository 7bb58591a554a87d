//! The search for bugs in a protocol: many small rooms with faults, of which the first that fails is shrunk and explained.
//!
//! [`generator`] draws a [case](case::Case) from a run's number, [`trial`] runs it and decides whether it shows a bug, [`shrink`] looks
//! for smaller cases that do too, and [`explain`] tells what happens in the smallest.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::base::rng::Seed;
use crate::base::time::Span;
use crate::command::Command;
use crate::protocol::Question;
use crate::protocol::script::Program;
use crate::runs::job::JobSpec;
use crate::runs::scenario::ScenarioFile;
use crate::runs::scheduled_run::ScenarioAction;
use case::Case;
use plan::Plan;
use report::Criterion;
use shrink::{ShrinkResult, Shrinker};
use subject::Patience;
use trial::SearchRun;
use verdict::Verdict;

pub(crate) use expectation::NoBugExpectation;
pub(crate) use extremes::Extreme;
pub(crate) use faults::Faults;
pub(crate) use notes::line_notes;
pub(crate) use report::BugKind;
pub(crate) use report::Detail;
pub(crate) use report::Vacuity;
pub use report::{Bug, Tried};
#[cfg(not(target_arch = "wasm32"))]
pub(crate) use subject::NODES_MAX;
pub(crate) use subject::{Rule, SearchSetup};
pub(crate) use trial::panic_text;

mod case;
mod diagram;
mod excerpt;
mod expectation;
mod explain;
mod export;
mod extremes;
mod fairness;
mod faults;
pub(crate) mod testing;

mod generator;
mod notes;
mod plan;
mod preview;
mod replay;
mod report;
mod shrink;
mod source;
mod subject;
mod tables;
mod trial;
mod verdict;
mod what_if;
mod witness;

/// The number of runs of a search, unless the user gives another.
pub(crate) const DEFAULT_RUNS: u64 = 2_000;
/// The runs in which a script that has nothing to be judged by may still show a mistake.
const RUNS_WITHOUT_CRITERION_MAX: u64 = 120;
/// If agreement has to last, one in so many runs watches that. Such a run takes several times as long as another.
const RUNS_PER_WATCHED_RUN: u64 = 5;
/// The most runs of a search.
pub(crate) const RUNS_MAX: u64 = 1_000_000_000;

/// The exercise's last step: a script that works in a quiet room and has one bug, its title and the task.
pub(crate) const PUZZLE_SCRIPT: &str = include_str!("../protocols/thrifty.rhai");
/// See [`PUZZLE_SCRIPT`].
pub(crate) const PUZZLE_TITLE: &str = "Find a bug";
/// See [`PUZZLE_SCRIPT`].
pub(crate) const PUZZLE_TASK: &str = "This protocol sends far fewer messages than yours, and in a quiet room everyone learns \
    every favourite. \
    But it has a bug. Press Find a bug, read what goes wrong, and change the code until the search finds nothing.";

/// The name of a script that comes without a scenario.
pub(crate) const SCRIPT_NAME: &str = "mine";
/// Its rounds, if it names a question.
const QUESTION_SETTINGS: &str = "set gossip 1s";

/// What a worker needs to know of a search.
#[derive(Clone, Debug, Serialize, Deserialize)]
struct Parameters {
    scenario: String,
    faults: Faults,
    runs: Range<u64>,
    seed: Seed,
    /// The nodes of the largest room, if the user has chosen them.
    nodes: Option<u8>,
    /// The time after the last fault or request in which all nodes have to be right, in microseconds.
    time_limit_us: Option<u64>,
    /// Whether all rooms have the scenario's topology.
    keeps_topology: bool,
    stage: Stage,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum Stage {
    /// Each piece is a run.
    Searching,
    /// The only piece shrinks that run.
    Shrinking(FailedRun),
    /// The only piece runs the scenario as it is.
    Checking,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct FailedRun {
    number: u64,
    kind: BugKind,
}

/// A search for a bug, as a job. If a run fails, the job ends, and [another](Self::shrink_job) makes the [`Bug`] of it.
#[derive(Clone, Debug)]
pub(crate) struct Search {
    parameters: Parameters,
    subject: SearchSetup,
    /// The scenario as it is, if it is to be checked.
    plan_to_check: Option<Plan>,
    /// The cases of the first runs, before the random ones.
    extreme_cases: Vec<Case>,
    /// The number of pieces merged.
    merged_piece_count: u64,
    failed_run: Option<FailedRun>,
    /// What was tried so far.
    pub tried: Tried,
    /// The bug, once it is shrunk.
    pub bug: Option<Bug>,
}

/// A piece of a [`Search`] in progress.
#[derive(Debug)]
pub(crate) struct Piece(PieceState);

#[derive(Debug)]
enum PieceState {
    Run(Box<SearchRun>),
    Shrink(Box<Shrinker>),
}

/// The result of a piece.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct Outcome {
    tried: Tried,
    failure_kind: Option<BugKind>,
    bug: Option<Bug>,
}

impl Search {
    /// Returns the search in a script.
    ///
    /// # Errors
    /// One sentence if it cannot be compiled.
    #[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "for the terminal"))]
    pub(crate) fn of_script(
        code: &str,
        faults: Faults,
        run_count: u64,
        seed: Seed,
    ) -> Result<Self, String> {
        Self::of_script_with_settings(None, code, faults, run_count, seed)
    }

    /// The same with these commands before the script. Without any, a script with a question has the rounds of the challenges.
    pub(crate) fn of_script_with_settings(
        settings: Option<&str>,
        code: &str,
        faults: Faults,
        run_count: u64,
        seed: Seed,
    ) -> Result<Self, String> {
        // The line of a mistake is that in the script, not that in the scenario.
        let question = Self::compile_script(code)?.question();
        let script = Command::Script {
            name: SCRIPT_NAME.to_owned(),
            text: code.trim_end().to_owned(),
        };
        let scenario = match settings.or(question.map(|_| QUESTION_SETTINGS)) {
            Some(settings) => format!("{settings}\n{script}"),
            None => script.to_string(),
        };
        Self::of_scenario(&scenario, faults, run_count, seed)
    }

    /// Returns a script's program, or its first mistake.
    pub(crate) fn compile_script(code: &str) -> Result<Program, String> {
        Program::compile(SCRIPT_NAME, code).map_err(|mistake| mistake.to_string())
    }

    /// Returns the search in the protocol of a scenario, with its settings.
    ///
    /// # Errors
    /// One sentence if the scenario is invalid, or its protocol cannot be searched.
    pub(crate) fn of_scenario(
        text: &str,
        faults: Faults,
        run_count: u64,
        seed: Seed,
    ) -> Result<Self, String> {
        Self::of_subject(SearchSetup::default(), text, faults, run_count, seed)
    }

    /// The same for a protocol in Rust, with rules of its own.
    pub(crate) fn of_subject(
        subject: SearchSetup,
        text: &str,
        faults: Faults,
        run_count: u64,
        seed: Seed,
    ) -> Result<Self, String> {
        Self::from_parameters(Parameters::new(text, faults, run_count, seed)?, subject)
    }

    /// The same for a scenario that has been read, so that errors have its lines.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn of_file(
        file: &ScenarioFile,
        faults: Faults,
        run_count: u64,
        seed: Seed,
    ) -> Result<Self, String> {
        if file.steps.is_empty() {
            return Err(
                "it has no commands; give a script, or a scenario that chooses a protocol"
                    .to_owned(),
            );
        }
        Self::from_scenario_file(
            Parameters::new(&file.lines(), faults, run_count, seed)?,
            SearchSetup::default(),
            file,
        )
    }

    /// Returns the job that runs a scenario as it is, and looks for a bug in that one run.
    ///
    /// # Errors
    /// One sentence if the scenario is invalid.
    pub(crate) fn of_single_run(text: &str) -> Result<Self, String> {
        Self::of_single_run_with_subject(SearchSetup::default(), "", text)
    }

    /// The same for a scenario that is known to fail. It waits only briefly for agreement, and not for silence.
    pub(crate) fn of_failed_run(text: &str) -> Result<Self, String> {
        let subject = SearchSetup {
            patience: Patience::Short(1),
            ..SearchSetup::default()
        };
        Self::of_single_run_with_subject(subject, "", text)
    }

    /// The same for a protocol in Rust, with rules of its own. Those of the `settings` that the scenario lacks come first.
    pub(crate) fn of_single_run_with_subject(
        subject: SearchSetup,
        settings: &str,
        text: &str,
    ) -> Result<Self, String> {
        let parameters = Parameters {
            stage: Stage::Checking,
            time_limit_us: NoBugExpectation::find(text)?
                .and_then(|expectation| expectation.time_limit)
                .map(Span::as_micros),
            ..Parameters::new(text, Faults::default(), 1, Seed(0))?
        };
        let parse = |text| ScenarioFile::parse(text).map_err(|e| e.to_string());
        let mut setting_steps = parse(settings)?.steps;
        let mut file = parse(text)?;
        setting_steps.retain(|step| file.steps.iter().all(|given| given.action != step.action));
        file.steps.splice(..0, setting_steps);
        Self::from_scenario_file(parameters, subject, &file)
    }

    fn from_parameters(parameters: Parameters, subject: SearchSetup) -> Result<Self, String> {
        let file = ScenarioFile::parse(&parameters.scenario).map_err(|e| e.to_string())?;
        Self::from_scenario_file(parameters, subject, &file)
    }

    fn from_scenario_file(
        mut parameters: Parameters,
        mut subject: SearchSetup,
        file: &ScenarioFile,
    ) -> Result<Self, String> {
        let is_checking = parameters.stage == Stage::Checking;
        subject.adopt_scenario(file)?;
        subject.probe_for_silence();
        subject.nodes_max = parameters.nodes.unwrap_or(subject.nodes_max);
        subject.agreement_time_limit = parameters.time_limit_us.map(Span::from_micros);
        subject.kept_topology = subject
            .scenario_topology
            .filter(|_| parameters.keeps_topology);
        parameters.faults = parameters.faults.resolved(subject.question);
        if subject.criterion == Some(Criterion::Missing) {
            parameters.runs.end = parameters.runs.end.min(RUNS_WITHOUT_CRITERION_MAX);
        }
        Ok(Self {
            subject,
            plan_to_check: is_checking.then(|| Plan::from_file(file)).transpose()?,
            parameters,
            extreme_cases: Vec::new(),
            merged_piece_count: 0,
            failed_run: None,
            tried: Tried::default(),
            bug: None,
        })
    }

    /// Returns the search with only these of its runs.
    #[must_use]
    pub(crate) fn with_runs(mut self, runs: Range<u64>) -> Self {
        self.parameters.runs = runs;
        self
    }

    /// Returns the search in rooms of up to so many nodes.
    ///
    /// # Errors
    /// One sentence if they are too few or too many.
    pub(crate) fn with_nodes_max(mut self, nodes_max: u32) -> Result<Self, String> {
        if !(2..=subject::NODES_MAX).contains(&nodes_max) {
            return Err(format!(
                "its largest room has 2 to {} nodes",
                subject::NODES_MAX
            ));
        }
        self.subject.nodes_max = nodes_max as u8;
        self.parameters.nodes = Some(self.subject.nodes_max);
        Ok(self)
    }

    /// Returns the search in which all rooms have the scenario's topology; `None` if that sets none.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn with_kept_topology(mut self) -> Option<Self> {
        self.subject.kept_topology = Some(self.subject.scenario_topology?);
        self.parameters.keeps_topology = true;
        Some(self)
    }

    /// Returns whether the scenario sets a topology that the rooms need not have.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn ignores_topology(&self) -> bool {
        self.subject.kept_topology != self.subject.scenario_topology
    }

    /// Returns the kinds of faults that it tries.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn faults(&self) -> Faults {
        self.parameters.faults
    }

    /// Returns the search in which it is a bug if a node is wrong so long after the last fault or request.
    #[must_use]
    pub(crate) fn with_time_limit(mut self, time_limit: Span) -> Self {
        self.subject.agreement_time_limit = Some(time_limit);
        self.parameters.time_limit_us = Some(time_limit.as_micros());
        self
    }

    /// Returns the search in which the nodes have to be right so long after the last fault or request, and to stay so. It runs only on
    /// this thread: a worker is not told of this.
    #[must_use]
    pub(crate) fn with_lasting_agreement_after(mut self, time_limit: Span) -> Self {
        self.subject.must_agreement_last = true;
        self.with_time_limit(time_limit)
    }

    /// Returns the search with the rooms of these extremes before its runs. A worker is not told of this either.
    pub(crate) fn beginning_with(mut self, extremes: &[Extreme]) -> Self {
        let cases = extremes.iter().flat_map(|it| it.cases(&self.subject));
        self.extreme_cases = cases.collect();
        self.parameters.runs.end += self.extreme_cases.len() as u64;
        self
    }

    /// Returns the name of the protocol.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn protocol_name(&self) -> &str {
        &self.subject.protocol_name
    }

    /// Returns the question of its script.
    pub(crate) fn question(&self) -> Option<Question> {
        self.subject.question
    }

    /// Returns the number of runs, unless one fails.
    pub(crate) fn run_count(&self) -> u64 {
        self.parameters
            .runs
            .end
            .saturating_sub(self.parameters.runs.start)
    }

    /// Returns what the search leaves out of its scenario, in a sentence without a full stop.
    pub(crate) fn unused_commands_note(&self) -> Option<&'static str> {
        let note = if self.subject.has_ignored_gossip_off {
            "only its protocol and its settings are used, but not set gossip off: without rounds nobody tells its first favourite"
        } else {
            "only its protocol and its settings are used; the search makes its own rooms, favourites and faults"
        };
        let is_topology_unused = self.subject.kept_topology != self.subject.scenario_topology;
        (self.subject.has_unused_commands || is_topology_unused).then_some(note)
    }

    /// Returns the job that shrinks the run that has failed, if one has.
    pub(crate) fn shrink_job(&self) -> Option<Self> {
        let mut next = self.clone();
        next.parameters.stage = Stage::Shrinking(next.failed_run.take()?);
        next.merged_piece_count = 0;
        Some(next)
    }

    /// Returns whether this job shrinks a run.
    pub(crate) fn is_shrinking(&self) -> bool {
        matches!(self.parameters.stage, Stage::Shrinking(..))
    }

    /// Computes all pieces on this thread, and shrinks what they find.
    #[must_use]
    pub(crate) fn run_to_end(mut self) -> Self {
        while self.needs(self.merged_piece_count) {
            let mut piece = self.begin(self.merged_piece_count);
            let outcome = loop {
                if let Some(outcome) = self.go_on(&mut piece) {
                    break outcome;
                }
            };
            self.take(outcome);
        }
        self.shrink_job().map_or(self, Self::run_to_end)
    }

    /// Returns the bug that a single run shows, if it shows one.
    #[cfg(any(test, not(target_arch = "wasm32")))]
    fn find_bug(self) -> Result<Option<Bug>, String> {
        let finished = self.run_to_end();
        if finished.bug.is_some() || finished.tried.is_conclusive() {
            Ok(finished.bug)
        } else {
            Err(format!(
                "cannot tell: {}",
                finished
                    .tried
                    .vacuity()
                    .map_or(report::REASONS_FOR_NO_VERDICT, Vacuity::explanation)
            ))
        }
    }

    fn case(&self, run_number: u64) -> Case {
        let index = (run_number - self.parameters.runs.start) as usize;
        if let Some(case) = self.extreme_cases.get(index) {
            return case.clone();
        }
        let Parameters { faults, seed, .. } = self.parameters;
        let random_number = run_number - self.extreme_cases.len() as u64;
        generator::case_of_run(&self.subject, faults, seed, random_number)
    }
}

impl Parameters {
    fn new(scenario: &str, faults: Faults, run_count: u64, seed: Seed) -> Result<Self, String> {
        if !(1..=RUNS_MAX).contains(&run_count) {
            return Err(format!("a search has 1 to {RUNS_MAX} runs"));
        }
        Ok(Self {
            scenario: scenario.to_owned(),
            faults,
            runs: 0..run_count,
            seed,
            nodes: None,
            time_limit_us: None,
            keeps_topology: false,
            stage: Stage::Searching,
        })
    }
}

impl JobSpec for Search {
    const KIND: &'static str = "bugs";
    type Piece = Piece;
    type Outcome = Outcome;

    fn order(&self) -> String {
        serde_json::to_string(&self.parameters).expect("BUG: the parameters are numbers and texts")
    }

    fn ordered(order: &str) -> Result<Self, String> {
        let parameters = serde_json::from_str(order).map_err(|why| why.to_string())?;
        Self::from_parameters(parameters, SearchSetup::default())
    }

    fn needs(&self, number: u64) -> bool {
        match self.parameters.stage {
            Stage::Searching => self.failed_run.is_none() && number < self.run_count(),
            Stage::Shrinking(..) | Stage::Checking => number == 0,
        }
    }

    fn begin(&self, number: u64) -> Piece {
        let subject = &self.subject;
        if let Stage::Shrinking(failed) = self.parameters.stage {
            let case = self.case(failed.number);
            let is_random = !self.extreme_cases.contains(&case);
            let shrinker = Shrinker::new(subject, self.parameters.faults, case, is_random);
            return Piece(PieceState::Shrink(Box::new(shrinker)));
        }
        let random_plan = || self.case(self.parameters.runs.start + number).plan(subject);
        let plan = self.plan_to_check.clone().unwrap_or_else(random_plan);
        let mut trial = SearchRun::new(subject, plan, subject.patience);
        if self.parameters.stage == Stage::Searching {
            trial.room.simulation.note_reach_of_scripts();
        }

        let random_number = number.checked_sub(self.extreme_cases.len() as u64);
        if !random_number.is_some_and(|it| it.is_multiple_of(RUNS_PER_WATCHED_RUN)) {
            trial.skip_watch();
        }
        Piece(PieceState::Run(Box::new(trial)))
    }

    fn go_on(&self, Piece(state): &mut Piece) -> Option<Outcome> {
        let mut outcome = Outcome::default();
        match state {
            PieceState::Run(trial) => {
                let verdict = trial.advance()?;
                outcome.tried = trial.count_tried(&verdict);
                match (verdict, &self.plan_to_check) {
                    (Verdict::Failed(failure), Some(plan)) => {
                        outcome.bug = Some(explain::explain_failure(&self.subject, plan, &failure));
                    }
                    (Verdict::Failed(failure), None) => outcome.failure_kind = Some(failure.kind()),
                    _ => {}
                }
            }
            PieceState::Shrink(shrinker) => {
                if let ShrinkResult::Smallest(plan, failure) = shrinker.advance()? {
                    outcome.bug = Some(explain::explain_failure(&self.subject, &plan, &failure));
                }
            }
        }
        Some(outcome)
    }

    fn take(&mut self, outcome: Outcome) {
        if let Some(kind) = outcome.failure_kind {
            let number = self.parameters.runs.start + self.merged_piece_count;
            self.failed_run = Some(FailedRun { number, kind });
        }
        if let (Stage::Shrinking(FailedRun { kind, .. }), None) =
            (self.parameters.stage, &outcome.bug)
        {
            self.tried.unrepeated = Some(kind);
        }
        self.merged_piece_count += 1;
        self.tried.add(&outcome.tried);
        self.bug = outcome.bug;
    }
}

impl Bug {
    /// Returns the text of its scenario with another script.
    pub(crate) fn scenario_with_script(&self, code: &str) -> String {
        let Ok(mut file) = ScenarioFile::parse(&self.scenario) else {
            return self.scenario.clone();
        };
        for step in &mut file.steps {
            if let ScenarioAction::Do(Command::Script { text, .. }) = &mut step.action {
                code.trim_end().clone_into(text);
            }
        }
        let time_limit = NoBugExpectation::find(&self.scenario)
            .ok()
            .flatten()
            .and_then(|expectation| expectation.time_limit);
        report::scenario_text(
            &file.title,
            file.seed,
            &file.lines(),
            NoBugExpectation { time_limit },
        )
    }

    /// Returns the bug that a recorded run shows, once it has had time to settle.
    ///
    /// # Errors
    /// One sentence if the run cannot be judged.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn in_run(
        recording: &crate::simulation::recording::Recording,
        expectation: NoBugExpectation,
    ) -> Result<Option<Self>, String> {
        Search::of_single_run(&format!("{}\n{expectation}", recording.to_script()))?.find_bug()
    }
}

#[cfg(test)]
mod tests;
