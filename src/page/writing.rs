//! The panel in which a user writes a protocol: the step of the exercise, the code, and what the checks say about it.

use std::rc::Rc;

use serde_json::{Value, json};

use crate::base::english::capital;
use crate::base::time::seconds;
use crate::base::time_slice::{WORK_PER_LOOK, in_slices};
use crate::page::action::WriteAction;
use crate::protocol::script::{EXAMPLES, Mistake};
use crate::teaching::exercise::{BUILT_IN, Exercise, Failure, RoomAttempt, SEEDS, TestRoom};
use crate::teaching::trace::Trace;

#[cfg_attr(not(all(target_arch = "wasm32", feature = "ui")), allow(dead_code))]
pub(crate) mod drafts;

pub use crate::compat::renamed::page_writing::*;

/// The result of trying a protocol in one kind of room.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RoomResult {
    /// The number of rooms that have ended.
    pub rooms: u64,
    /// The seed of the first room that failed, and what went wrong there.
    pub failed: Option<(u64, String)>,
}

/// The protocol that the user writes.
#[derive(Debug)]
pub struct Writing {
    exercise: Exercise,
    /// The index of the current step.
    step: usize,
    /// The code as it is in the editor.
    code: String,
    /// The code that was last put into the editor.
    loaded: String,
    /// The first check of the step that fails, and why.
    failure: Option<(usize, Failure)>,
    /// What the script printed during the checks.
    printed: Vec<String>,
    /// The results of the step's rooms.
    tried: Vec<RoomResult>,
    /// The room that is being tried.
    attempt: Option<(usize, RoomAttempt)>,
    /// The latest mistake in the room on the page.
    in_room: Option<Mistake>,
    /// The name of a node, and what ran there for the event that the user has selected.
    trace: Option<(Rc<str>, Trace)>,
}

/// What the panel shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct WritingView {
    /// The title of the exercise.
    pub title: String,
    /// The number of the step and of all steps.
    pub at: (usize, usize),
    /// The title and the text of the step.
    pub task: (String, String),
    /// The checks: their situations, and whether they pass; `None` if an earlier one fails.
    pub checks: Vec<(String, Option<bool>)>,
    /// The rooms and their results.
    pub rooms: Vec<(String, RoomResult)>,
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
    /// Whether the checks pass, so that the rooms can be tried.
    pub can_try: bool,
    /// Whether rooms are being tried.
    pub is_trying: bool,
    /// Whether all checks and rooms of the step pass.
    pub is_done: bool,
}

impl Default for Writing {
    fn default() -> Self {
        Self::of(Exercise::read(BUILT_IN).unwrap_or_default())
    }
}

impl Writing {
    /// Starts an exercise.
    #[must_use]
    pub fn of(exercise: Exercise) -> Self {
        let mut writing = Self::unchecked(exercise, 0, "");
        writing.go_to(0);
        writing
    }

    /// Continues at a step with exactly this code.
    fn at(exercise: Exercise, step: usize, code: &str) -> Self {
        let mut writing = Self::unchecked(exercise, step, code);
        writing.check();
        writing
    }

    fn unchecked(exercise: Exercise, step: usize, code: &str) -> Self {
        Self {
            step: step.min(exercise.steps.len().saturating_sub(1)),
            exercise,
            code: code.to_owned(),
            loaded: code.to_owned(),
            failure: None,
            printed: Vec::new(),
            tried: Vec::new(),
            attempt: None,
            in_room: None,
            trace: None,
        }
    }

    /// Continues what [`stored`](Self::stored) has saved.
    #[must_use]
    pub fn restored(text: &str) -> Self {
        let mut writing = Self::default();
        if let Some((step, code)) = text.split_once('\n') {
            writing.load(code);
            writing.go_to(step.parse().unwrap_or(0));
        }
        writing
    }

    /// Returns the step and the code as one text.
    #[must_use]
    pub fn stored(&self) -> String {
        format!("{}\n{}", self.step, self.code)
    }

    /// Returns the code.
    #[must_use]
    pub fn code(&self) -> &str {
        &self.code
    }

    /// Returns whether rooms are being tried.
    #[must_use]
    pub fn is_trying(&self) -> bool {
        self.attempt.is_some()
    }

    fn load(&mut self, code: &str) {
        code.clone_into(&mut self.loaded);
        self.edit(code.to_owned());
    }

    fn edit(&mut self, code: String) {
        self.code = code;
        self.in_room = None;
        self.attempt = None;
        self.check();
    }

    fn go_to(&mut self, step: usize) {
        self.step = step.min(self.exercise.steps.len().saturating_sub(1));
        let Some(task) = self.exercise.steps.get(self.step) else {
            return;
        };
        let first = task.begin.lines().next().unwrap_or_default();
        // The beginning of the step's code, unless its function is there already.
        let function = first.split('(').next().unwrap_or_default();
        if !function.is_empty() && !self.code.contains(function) {
            let gap = if self.code.trim().is_empty() {
                ""
            } else {
                "\n\n"
            };
            let code = format!("{}{gap}{}", self.code.trim_end(), task.begin);
            self.load(&code);
        }
        self.attempt = None;
        self.check();
    }

    fn check(&mut self) {
        let Some(task) = self.exercise.steps.get(self.step) else {
            return;
        };
        self.tried = vec![RoomResult::default(); task.rooms.len()];
        let mut printed = Vec::new();
        self.failure = task.failure(&self.code, &mut printed);
        self.printed = printed;
    }

    /// Carries out an action on the panel. [`WriteAction::Run`], `Show` and `Close` are up to the app.
    pub fn act(&mut self, action: &WriteAction) {
        match action {
            WriteAction::Edit(code) => self.edit(code.clone()),
            WriteAction::Step(step) => self.go_to(*step),
            WriteAction::Example(at) => self.load(EXAMPLES[*at].1),
            WriteAction::Try => {
                self.check();
                self.begin_room(0);
            }
            WriteAction::Open
            | WriteAction::Close
            | WriteAction::Run
            | WriteAction::Show(_)
            | WriteAction::Trace
            | WriteAction::Drafts(_) => {}
        }
    }

    fn begin_room(&mut self, room: usize) {
        let seed = self.tried.get(room).map_or(1, |tried| tried.rooms + 1);
        let Some(trial) = self.trial(room) else {
            return;
        };
        match self.exercise.attempt(trial, &self.code, seed) {
            Ok(attempt) => self.attempt = Some((room, attempt)),
            Err(why) => self.tried[room].failed = Some((seed, why)),
        }
    }

    fn trial(&self, room: usize) -> Option<&TestRoom> {
        self.exercise.steps.get(self.step)?.rooms.get(room)
    }

    /// Goes on with the rooms until it is late.
    pub fn work(&mut self, is_late: &dyn Fn() -> bool) {
        in_slices(is_late, || {
            let Some((room, attempt)) = &mut self.attempt else {
                return Some(());
            };
            let (room, end) = (*room, attempt.advance(WORK_PER_LOOK)?);
            self.attempt = None;
            let tried = &mut self.tried[room];
            tried.rooms += 1;
            tried.failed = end.err().map(|why| (tried.rooms, why));
            match (&tried.failed, tried.rooms < SEEDS) {
                (Some(_), _) => return Some(()),
                (None, true) => self.begin_room(room),
                (None, false) => self.begin_room(room + 1),
            }
            None
        });
    }

    /// Returns the room that failed as a file.
    #[must_use]
    pub fn failed_room(&self, room: usize) -> Option<String> {
        let (seed, _) = self.tried.get(room)?.failed.as_ref()?;
        Some(self.exercise.file(self.trial(room)?, &self.code, *seed))
    }

    /// Takes a mistake that a node on the page made.
    pub fn note_mistake(&mut self, mistake: Mistake) {
        self.in_room = Some(mistake);
    }

    /// Marks the lines that ran at a node of that name, or none.
    pub fn show_trace(&mut self, trace: Option<(Rc<str>, Trace)>) {
        self.trace = trace;
    }

    /// Returns the numbers of the lines that ran, and what they are.
    fn traced(&self) -> (&[usize], Option<String>) {
        let Some((name, trace)) = &self.trace else {
            return (&[], None);
        };
        if trace.source.trim_end() != self.code.trim_end() {
            let why = "The room runs another version of your protocol. Press Run it here, and select an event to see its lines.";
            return (&[], Some(why.to_owned()));
        }
        let functions = trace.functions.join(" and ");
        let what = format!("Marked: {functions} at {name}, {}.", seconds(trace.at));
        (&trace.lines, Some(what))
    }

    /// Returns what the panel shows.
    #[must_use]
    pub fn view(&self) -> WritingView {
        let Some(task) = self.exercise.steps.get(self.step) else {
            return WritingView::default();
        };
        let failed_at = self.failure.as_ref().map(|(at, _)| *at);
        let check = |at: usize| match failed_at {
            Some(failed) if at > failed => None,
            failed => Some(failed != Some(at)),
        };
        let checks = task.checks.iter().enumerate();
        let rooms = task.rooms.iter().zip(&self.tried);
        let failed_room = rooms.clone().find(|(_, tried)| tried.failed.is_some());
        let mistake = match (&self.in_room, &self.failure) {
            (Some(mistake), _) | (None, Some((_, Failure::Mistake(mistake)))) => Some(mistake),
            _ => None,
        };
        let hint = match (mistake, &self.failure, failed_room) {
            (Some(mistake), ..) => Some(format!("{}.", capital(&mistake.to_string()))),
            (None, Some((_, failure)), _) => Some(failure.to_string()),
            (None, None, Some((trial, tried))) => {
                let what = tried.failed.as_ref().map_or("", |(_, what)| what);
                Some(format!("{}. {}", capital(what), trial.hint))
            }
            (None, None, None) => None,
        };
        let mistake = mistake.map(|Mistake { place, sentence }| {
            json!({ "line": place.line, "column": place.column, "kind": "error", "text": sentence })
        });
        let (lines, traced) = self.traced();
        let ran = lines
            .iter()
            .map(|line| json!({ "line": line, "kind": "ran" }));
        let marks: Value = mistake.into_iter().chain(ran).collect();
        let is_tried = self
            .tried
            .iter()
            .all(|tried| tried.rooms == SEEDS && tried.failed.is_none());
        WritingView {
            title: self.exercise.title.clone(),
            at: (self.step + 1, self.exercise.steps.len()),
            task: (task.title.clone(), task.text.clone()),
            checks: checks
                .map(|(at, own)| (own.title.clone(), check(at)))
                .collect(),
            rooms: rooms
                .map(|(trial, tried)| (trial.title.clone(), tried.clone()))
                .collect(),
            hint,
            printed: self.printed.clone(),
            loaded: self.loaded.clone(),
            marks: marks.to_string(),
            traced,
            can_try: self.failure.is_none(),
            is_trying: self.is_trying(),
            is_done: self.failure.is_none() && is_tried,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SMALL: &str = "# Small\n\nnew 3\n\n# step: Answer\n# say: Say yes.\n# begin:\n#     fn answer() { }\n# check: It says yes\n#     print(`answer: ${this.answer()}`);\n#     expect(this.answer(), \"yes\", \"Say yes.\");\n# step: Tell\n# begin:\n#     fn on_timer() {\n#     }\n# room: A quiet room, within 4 s\n# hint: Tell everyone.\n";
    const TELLS: &str = "fn answer() { \"yes\" }\nfn on_timer() { for peer in this.peers { send(peer, #{ books: this.books }); } }\nfn on_message(m, from) { for port in m.books.keys() { this.books[port] = m.books[port]; } }";

    fn small() -> Writing {
        Writing::of(Exercise::read(SMALL).expect("an exercise"))
    }

    #[test]
    fn a_beginner_gets_from_the_first_step_to_the_last() {
        let mut writing = small();
        let view = writing.view();
        assert_eq!((view.at, view.loaded.trim()), ((1, 2), "fn answer() { }"));
        assert_eq!(view.checks, [("It says yes".to_owned(), Some(false))]);
        assert_eq!(
            view.hint.as_deref(),
            Some("Say yes. Expected \"yes\", got nothing.")
        );
        assert_eq!(view.printed, ["answer: "]);
        writing.act(&WriteAction::Edit(TELLS.to_owned()));
        assert!(writing.view().is_done);
        writing.act(&WriteAction::Step(1));
        assert!(!writing.view().is_done, "the rooms are still to be tried");
        writing.act(&WriteAction::Try);
        writing.work(&|| false);
        let view = writing.view();
        assert!(
            view.is_done && !view.is_trying && view.hint.is_none(),
            "{view:?}"
        );
        assert_eq!(writing.stored(), format!("1\n{TELLS}"));
        assert_eq!(
            Writing::restored(&writing.stored()).code().lines().next(),
            TELLS.lines().next()
        );
    }

    #[test]
    fn a_room_that_fails_is_shown_with_its_seed() {
        let mut writing = small();
        writing.act(&WriteAction::Edit(
            TELLS.replace("on_timer() { for", "on_timer() { return; for"),
        ));
        writing.act(&WriteAction::Step(1));
        writing.act(&WriteAction::Try);
        writing.work(&|| false);
        let view = writing.view();
        let hint = view.hint.expect("it fails");
        assert!(
            hint.contains(" does not know the newest favourite of ")
                && hint.ends_with("Tell everyone."),
            "{hint}"
        );
        let file = writing.failed_room(0).expect("a room");
        assert!(
            file.contains("seed 1\n") && file.contains("script mine"),
            "{file}"
        );
        writing.act(&WriteAction::Edit("fn on_timer() { x }".to_owned()));
        assert_eq!(
            writing.view().marks,
            r#"[{"column":17,"kind":"error","line":1,"text":"there is no variable x"}]"#
        );
    }

    #[test]
    fn the_lines_of_another_version_are_not_marked() {
        let mut writing = small();
        writing.act(&WriteAction::Edit(TELLS.to_owned()));
        let trace = |source: &str| Trace {
            node: crate::message::NodeId(8001),
            at: crate::base::time::SimTime::from_micros(3_200_000),
            functions: vec!["on_timer".to_owned()],
            lines: vec![2],
            source: source.into(),
        };
        writing.show_trace(Some(("ada".into(), trace(TELLS))));
        let view = writing.view();
        assert_eq!(view.marks, r#"[{"kind":"ran","line":2}]"#);
        let what = "Marked: on_timer at ada, 3.200 s.";
        assert_eq!(view.traced.as_deref(), Some(what));
        writing.show_trace(Some(("ada".into(), trace("fn on_timer() { }"))));
        let view = writing.view();
        assert_eq!(view.marks, "[]");
        assert!(
            view.traced
                .is_some_and(|why| why.contains("another version"))
        );
    }
}
