//! The panel in which a user writes a protocol: the step of the exercise, the code, and what the checks say about it.

use std::rc::Rc;

use serde_json::{Value, json};

use super::messages::Messages;
use super::report::{self, CostChart, Problem, Report, ScrollRequest, rows};
use crate::base::english::capital;
use crate::base::time::seconds;
use crate::base::time_slice::{WORK_PER_LOOK, in_slices};
use crate::page::write::action::WriteAction;
use crate::protocol::script::{Diagnostic, EXAMPLES, Program};
use crate::teaching::exercise::grading::{FailureReport, GradedItem, Grading, Scope};
use crate::teaching::exercise::{BUILT_IN_EXERCISE, Exercise, ExerciseStep};
use crate::teaching::trace::Trace;

/// The protocol that the user writes.
#[derive(Debug)]
pub(crate) struct Writing {
    exercise: Exercise,
    /// The index of the current step.
    pub(super) step: usize,
    /// The code as it is in the editor.
    pub(super) code: String,
    /// The code that was last put into the editor.
    loaded: String,
    /// The number of times that code was put into the editor.
    loads: u32,
    scroll: ScrollRequest,
    /// The checks and rooms of this step and of those before it.
    grading: Grading,
    is_trying: bool,
    messages: Messages,
    /// The warnings in the room on the page.
    room_warnings: Vec<Diagnostic>,
    /// The latest mistake in the room on the page.
    room_mistake: Option<Diagnostic>,
    /// The name of a node, and what ran there for the event that the user has selected.
    trace: Option<(Rc<str>, Trace)>,
}

/// What the panel shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct WritingView {
    /// The title of the exercise.
    pub title: String,
    /// The number of the step and of all steps.
    pub at: (usize, usize),
    /// The title and the text of the step.
    pub task: (String, String),
    /// What to think about, or the mistake.
    pub hint: Option<String>,
    /// What the script printed.
    pub printed: Vec<String>,
    /// The code to put into the editor.
    pub loaded: String,
    /// The editor's marks, as JSON.
    pub marks: String,
    /// What the marked lines are.
    pub traced: Option<String>,
    /// Whether the checks pass, so that the rooms are worth trying.
    pub can_try: bool,
    /// Whether rooms are being tried.
    pub is_trying: bool,
    /// Whether all checks and rooms of the step pass.
    pub is_done: bool,
}

impl Default for Writing {
    fn default() -> Self {
        Self::of(Exercise::read(BUILT_IN_EXERCISE).unwrap_or_default())
    }
}

impl Writing {
    /// Starts an exercise.
    #[must_use]
    pub(crate) fn of(exercise: Exercise) -> Self {
        let mut writing = Self::at(exercise, 0, "");
        writing.go_to(0);
        writing
    }

    /// Continues at a step with exactly this code.
    pub(super) fn at(exercise: Exercise, step: usize, code: &str) -> Self {
        let step = step.min(exercise.steps.len().saturating_sub(1));
        Self {
            grading: Grading::new(&exercise, code, Scope::UpTo(step)),
            exercise,
            step,
            code: code.to_owned(),
            loaded: code.to_owned(),
            loads: 0,
            scroll: ScrollRequest::default(),
            is_trying: false,
            messages: Messages::default(),
            room_warnings: Vec::new(),
            room_mistake: None,
            trace: None,
        }
    }

    /// Returns the code.
    pub(crate) fn code(&self) -> &str {
        &self.code
    }

    /// Returns whether rooms are being tried.
    pub(crate) fn is_trying(&self) -> bool {
        self.is_trying
    }

    /// Returns whether a script is the code in the editor.
    pub(crate) fn has_code(&self, script: &str) -> bool {
        script.trim_end() == Program::normalized_source(&self.code).trim_end()
    }

    /// Puts code into the editor; it is not checked yet.
    fn load(&mut self, code: &str) {
        code.clone_into(&mut self.loaded);
        self.loads += 1;
        self.edit(code.to_owned());
    }

    fn edit(&mut self, code: String) {
        self.code = code;
        self.messages = Messages::default();
        self.forget_room();
    }

    /// Removes the marks that came from the room on the page.
    pub(crate) fn forget_room(&mut self) {
        self.room_mistake = None;
        self.trace = None;
        self.room_warnings.clear();
    }

    /// Asks the editor to scroll to some lines.
    pub(crate) fn reveal(&mut self, first: usize, last: usize) {
        let number = self.scroll.number + 1;
        self.scroll = ScrollRequest {
            first,
            last,
            number,
        };
    }

    fn go_to(&mut self, step: usize) {
        self.step = step.min(self.exercise.steps.len().saturating_sub(1));
        let begin = self.exercise.steps.get(self.step).map(|step| &step.begin);
        let begin = begin.cloned().unwrap_or_default();
        self.check();
        // The beginning of the step's code, unless its function is there already, or the code does without it.
        let function = begin.split(['(', '\n']).next().unwrap_or_default();
        if !function.is_empty()
            && !self.code.contains(function)
            && !self.grading.passes_step(self.step)
        {
            let before = match self.code.trim_end() {
                "" => String::new(),
                code => format!("{code}\n\n"),
            };
            self.load(&format!("{before}{begin}"));
            self.reveal(before.lines().count() + 1, self.code.lines().count());
            self.check();
        }
    }

    fn check(&mut self) {
        self.grading = Grading::new(&self.exercise, &self.code, Scope::UpTo(self.step));
        self.is_trying = false;
    }

    /// Carries out an action on the panel. [`WriteAction::Run`] and `Show` are up to the feature.
    pub(crate) fn act(&mut self, action: &WriteAction) {
        match action {
            WriteAction::Edit(code) => {
                self.edit(code.clone());
                self.check();
            }
            WriteAction::Step(step) => self.go_to(*step),
            WriteAction::Example(at) => {
                self.load(EXAMPLES[*at].1);
                self.check();
            }
            WriteAction::Try => {
                self.check();
                self.is_trying = !self.grading.is_over();
            }
            WriteAction::Run
            | WriteAction::Show(_)
            | WriteAction::Trace
            | WriteAction::Drafts(_)
            | WriteAction::Bugs(_) => {}
        }
    }

    /// Goes on with the rooms until it is late.
    pub(crate) fn work(&mut self, is_late: &dyn Fn() -> bool) {
        in_slices(is_late, || {
            self.is_trying = self.is_trying && !self.grading.advance(WORK_PER_LOOK);
            (!self.is_trying).then_some(())
        });
    }

    /// Returns the checks and rooms of the current step.
    fn items_of_step(&self) -> impl Iterator<Item = &GradedItem> {
        let items = self.grading.items().iter();
        items.filter(|item| item.step_index == self.step)
    }

    /// Returns why a room failed. The rooms of the current step come first, and then those of earlier steps.
    pub(crate) fn fault_in_room(&self, room: usize) -> Option<(&str, &FailureReport)> {
        let item = report::rooms(self.grading.items(), self.step).nth(room)?;
        Some((&item.title, item.failure_report()?))
    }

    /// Returns the room that failed as a file.
    pub(crate) fn failed_room(&self, room: usize) -> Option<String> {
        let test_room = self.exercise.steps.get(self.step)?.rooms.get(room)?;
        let seed = failed_seed(self.fault_in_room(room)?.1);
        Some(self.exercise.scenario_text(test_room, &self.code, seed))
    }

    /// Returns a room of the step as a file, with the code, if the exercise has a question: the first that has failed, or else the first.
    /// The playground's room would have no requests.
    pub(crate) fn room_of_step(&self) -> Option<String> {
        let rooms = &self
            .exercise
            .steps
            .get(self.step)
            .filter(|_| self.exercise.question.is_some())?
            .rooms;
        let failed = (0..rooms.len()).find_map(|room| self.failed_room(room));
        let first = || Some(self.exercise.scenario_text(rooms.first()?, &self.code, 1));
        failed
            .or_else(first)
            .filter(|_| self.grading.reason_nothing_runs().is_none())
    }

    /// Returns whether the exercise has its own judge.
    pub(crate) fn has_judge(&self) -> bool {
        self.exercise.has_judge()
    }

    /// Returns why the code cannot run in a room of the step, if it compiles but lacks the exercise's question.
    pub(crate) fn why_no_room(&self) -> Option<String> {
        let question = self
            .exercise
            .question
            .filter(|_| self.compiles() && self.grading.reason_nothing_runs().is_some())?;
        Some(format!(
            "the rooms of this step need const QUESTION = \"{}\"; and fn answer()",
            question.name()
        ))
    }

    /// Returns whether the code compiles.
    pub(crate) fn compiles(&self) -> bool {
        self.grading.compile_error().is_none()
    }

    /// Returns the task of the search, if that follows this step.
    fn search_task(&self) -> Option<&str> {
        self.exercise
            .bug_search_text
            .as_deref()
            .filter(|_| self.step + 1 == self.exercise.steps.len())
    }

    /// Returns the commands that the search for a bug gives before the script, so that its rounds are those of the rooms.
    pub(crate) fn search_settings(&self) -> Option<String> {
        self.exercise
            .question
            .map(|_| self.exercise.round_length_commands())
    }

    /// Returns the chart for the first room of the step that has a goal for both messages and time.
    fn cost_chart(&self) -> Option<CostChart> {
        let rooms = self.exercise.steps.get(self.step)?.rooms.iter();
        rooms
            .zip(report::rooms(self.grading.items(), self.step))
            .find_map(|(room, item)| {
                Some(CostChart {
                    messages: room.messages_per_request_limit?,
                    deadline: room.deadline?,
                    cost: item.cost,
                })
            })
    }

    /// Shows an error that the script has had in the room.
    pub(crate) fn note_error(&mut self, mistake: Diagnostic) {
        self.reveal(mistake.place.line, mistake.place.line);
        self.room_mistake = Some(mistake);
    }

    /// Takes the warnings that the nodes on the page got.
    pub(crate) fn note_warnings(&mut self, warnings: Vec<Diagnostic>) {
        self.room_warnings = warnings;
    }

    /// Marks the lines that ran at a node of that name, or none.
    pub(crate) fn show_trace(&mut self, trace: Option<(Rc<str>, Trace)>) {
        self.trace = trace;
        // From the function that the simulator called: its helpers may stand far above it.
        if let lines @ [first, ..] = self.traced_lines() {
            let function = self
                .trace
                .iter()
                .flat_map(|(_, trace)| trace.functions.last());
            let head = function.map(|name| format!("fn {name}(")).next();
            let begins = |line: &&usize| {
                let text = self.code.lines().nth(line.saturating_sub(1));
                text.zip(head.as_ref())
                    .is_some_and(|(text, head)| text.contains(head))
            };
            let first = *lines.iter().find(begins).unwrap_or(first);
            self.reveal(first, lines[lines.len() - 1]);
        }
    }

    /// Returns the numbers of the lines that ran, if they are lines of the code in the editor.
    fn traced_lines(&self) -> &[usize] {
        match &self.trace {
            Some((_, trace)) if self.has_code(&trace.source) => &trace.lines,
            _ => &[],
        }
    }

    /// Returns the sentence about the lines that ran.
    fn traced_caption(&self) -> Option<String> {
        let (name, trace) = self.trace.as_ref()?;
        Some(if self.has_code(&trace.source) {
            let functions = trace.functions.join(" and ");
            format!("Marked: {functions} at {name}, {}.", seconds(trace.at))
        } else {
            "The room runs another version. Press Run it here to see its lines.".to_owned()
        })
    }

    /// Returns the editor's marks: the mistake, the warnings and the lines that ran.
    fn marks(&self) -> Value {
        let error = self.mistake().map(|it| ("error", it));
        let problems = error
            .into_iter()
            .chain(self.warnings().map(|it| ("warning", it)));
        let problems = problems
            .enumerate()
            .map(|(index, (kind, it))| self.messages.mark(kind, it, index == 0, &self.code));
        let ran = self
            .traced_lines()
            .iter()
            .map(|line| json!({ "line": line, "kind": "ran" }));
        problems.chain(ran).collect()
    }

    /// Returns the mistake to mark: that of the room, or one of the grader that is not among its warnings.
    fn mistake(&self) -> Option<&Diagnostic> {
        let faults = self.grading.items().iter();
        let faults = faults.filter_map(|item| item.failure_report()?.mistake.as_ref());
        let mut graded = self.grading.compile_error().into_iter().chain(faults);
        let graded = graded.find(|mistake| !self.grading.warnings().contains(mistake));
        self.room_mistake.as_ref().or(graded)
    }

    /// Returns the warnings of the checks and of the room, each place once.
    fn warnings(&self) -> impl Iterator<Item = &Diagnostic> {
        let checked = self.grading.warnings();
        let is_new =
            |warning: &&Diagnostic| checked.iter().all(|other| other.place != warning.place);
        checked
            .iter()
            .chain(self.room_warnings.iter().filter(is_new))
            .filter(|warning| {
                self.mistake()
                    .is_none_or(|mistake| mistake.place != warning.place)
            })
    }

    /// Returns the results in detail, and the requests to the editor.
    pub(crate) fn report(&self) -> Report {
        let rooms = report::rooms(self.grading.items(), self.step);
        let problem = self
            .mistake()
            .or_else(|| self.warnings().next())
            .map(|found| Problem {
                is_mistake: self.mistake().is_some(),
                line: found.place.line,
            });
        Report {
            rows: rows(&self.grading, self.step),
            rooms: rooms
                .filter_map(|item| item.seed_progress.as_ref())
                .map(|seeds| seeds.total)
                .sum(),
            problem,
            chart: self.cost_chart(),
            search: self.search_task().map(str::to_owned),
            has_search_step: self.exercise.bug_search_text.is_some(),
            has_judge: self.has_judge(),
            runs_in_room_of_step: self.exercise.question.is_some(),
            loads: self.loads,
            scroll: self.scroll,
        }
    }

    /// Returns what the panel shows.
    pub(crate) fn view(&self) -> WritingView {
        let no_step = ExerciseStep::default();
        let exercise_step = self.exercise.steps.get(self.step).unwrap_or(&no_step);
        let items = self.grading.items();
        let hint = match &self.room_mistake {
            Some(mistake) => Some(format!("{}.", capital(&mistake.to_string()))),
            None => self
                .grading
                .first_failure()
                .map(|(_, report)| report.full_text()),
        };
        let is_check = |item: &&GradedItem| item.seed_progress.is_none();
        let passes = |item: &GradedItem| item.passes();
        WritingView {
            title: self.exercise.title.clone(),
            at: (
                self.exercise.steps.len().min(self.step + 1),
                self.exercise.steps.len(),
            ),
            task: (exercise_step.title.clone(), exercise_step.text.clone()),
            hint,
            printed: self
                .items_of_step()
                .flat_map(|item| item.printed_lines.clone())
                .collect(),
            loaded: self.loaded.clone(),
            marks: self.marks().to_string(),
            traced: self.traced_caption(),
            can_try: items.iter().filter(is_check).all(passes),
            is_trying: self.is_trying,
            is_done: !items.is_empty() && items.iter().all(passes),
        }
    }
}

fn failed_seed(report: &FailureReport) -> u64 {
    report.run.as_ref().map_or(1, |run| run.seed)
}

#[cfg(test)]
mod reference_tests;
#[cfg(test)]
mod tests;
