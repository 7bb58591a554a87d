//! The room beside Write: runs the user's code, marks what it did, and stops time at a mistake.

use super::Model;
use super::changes::Change;
use crate::analysis::highlight::Pointed;
use crate::command::Command;
use crate::page::action::{Action, KnowledgeAction, Place, View};
use crate::page::env::Effect;
use crate::page::feedback::echo::Echo;
use crate::page::write::ShownRuling;
use crate::page::write::bug_hunt::{BugHunt, HuntView};
use crate::page::write::request::{Arrival, WriteRequest};
use crate::page::write::writing::Writing;
use crate::runs::loader::LoadedRun;
use crate::teaching::exercise::PROTOCOL_NAME;
use crate::teaching::trace::{trace, trace_with_notes};

/// The note on a run with a script, outside Write.
const HAS_SCRIPT: &str = "this run has a script; go to Write to read it";

impl Model {
    pub(super) fn grant_to_write(&mut self, request: WriteRequest) {
        match request {
            WriteRequest::ShowDraft(writing) => self.show_writing(*writing),
            WriteRequest::OpenRoomOfStep => drop(self.open_room_of_step()),
            WriteRequest::OpenRun(run, title, then) => self.open_run(*run, &title, then),
            WriteRequest::OpenCase => self.open_case(),
            WriteRequest::ShowSentence(at) => self.show_sentence(at),
            WriteRequest::ShowRoom => self.show_view(self.stage.room),
            WriteRequest::RunCode => self.run_code_here(),
            WriteRequest::Trace if self.selection.pointed.is_some() => {
                self.trace(self.selection.pointed);
            }
            WriteRequest::Trace => {}
        }
    }

    /// Lets all nodes in the room run the code in the editor.
    fn run_code_here(&mut self) {
        let Some(writing) = &mut self.screens.write.open else {
            return;
        };
        if let Some(why) = writing.why_no_room() {
            return self.refuse(why);
        }
        writing.forget_room();
        let text = writing.code().to_owned();
        if self.open_room_of_step() {
            return self.play();
        }
        let script = Command::Script {
            name: PROTOCOL_NAME.to_owned(),
            text,
        };
        let line = format!("watercooler {script}");
        self.apply(script);
        // The editor shows the script better.
        let said = self.bar.echo.text();
        if let Some(rest) = said.strip_prefix(&line) {
            let said = format!("watercooler script {PROTOCOL_NAME} …{rest}").into();
            self.bar.echo = match self.bar.echo {
                Echo::Refused(_) => Echo::Refused(said),
                _ => Echo::Routine(said),
            };
            self.bar.last_line = None;
            self.say_echo();
        }
        if self.bar.echo.refused().is_none() {
            self.play();
        } else if let Some(writing) = &mut self.screens.write.open
            && let Some(problem) = writing.report().problem
        {
            writing.reveal(problem.line, problem.line);
        }
    }

    /// Opens the room of the draft at its start, and returns whether it has one.
    fn open_room_of_step(&mut self) -> bool {
        let Some(run) = self.screens.write.room_of_step() else {
            return false;
        };
        if self.shows_case() {
            self.show_view(self.stage.room);
        }
        self.open(run, "opened", None);
        true
    }

    /// Shows another draft.
    fn show_writing(&mut self, writing: Writing) {
        if self.shows_case() {
            self.show_view(self.stage.room);
        }
        self.screens.write.hunt = None;
        self.screens.write.parked = Some(Box::new(writing));

        if self.place() == Place::Write {
            self.open_editor();
        } else {
            self.go_paused(Place::Write);
        }
    }

    /// Opens the editor with what was put aside, or else with the last draft.
    pub(super) fn open_editor(&mut self) {
        self.texts.notes.retain(|note| note != HAS_SCRIPT);
        let writing = match self.screens.write.parked.take() {
            Some(writing) => writing,
            None if self.screens.write.open.is_none() => {
                Box::new(self.screens.write.drafts.open_last())
            }
            None => return,
        };

        let was_closed = self.screens.write.open.replace(writing).is_none();
        let is_view_in_address = self.mode.view == Some(self.stage.view);
        if was_closed && !is_view_in_address && !self.shows_case() {
            self.show_view(self.stage.room);
        }
        if self.screens.write.drafts.view().is_puzzle {
            self.screens.write.hunt.get_or_insert_default();
        }
        if self.stage.view == View::Cards {
            self.show_view(View::Picture);
        }
        self.effects.push(Effect::LoadEditor);
        self.changed(Change::Run);
    }

    /// Marks the lines that ran for the thing that the user has selected, or, without one, in the latest step.
    pub(super) fn trace(&mut self, pointed: Option<Pointed>) {
        let Some(writing) = &mut self.screens.write.open else {
            return;
        };
        let directory = self.session.run().directory();
        let (trace, notes) = trace_with_notes(&self.session.history, pointed).unzip();
        writing.show_trace(trace.map(|trace| (directory.label(trace.node), trace)));

        // The sentences of a bug bring their own values.
        let is_of_sentence = self.shows_case() && matches!(pointed, None | Some(Pointed::Node(_)));
        self.screens.write.notes = notes.filter(|_| !is_of_sentence).unwrap_or_default();
    }

    /// Pauses if a node whose protocol is a script has made a mistake since the last call, and marks the mistake in the editor.
    pub(super) fn stop_at_mistake(&mut self) {
        let run = self.session.run();
        let before = std::mem::replace(&mut self.screens.write.mistakes, run.mistakes());
        if run.mistakes() <= before {
            return;
        }
        let Some(mistake) = run.latest_error().cloned() else {
            return;
        };
        self.session.pause();
        self.trace(None);
        match self.writing_in_room() {
            Some(writing) => writing.note_error(mistake),
            None => self.refuse(format!("the script has an error: {mistake}")),
        }
    }

    /// Lets the editor show the script of a run that was just opened. `is_own`: the run is this tab's, whose draft may be newer.
    pub(super) fn show_script_of_run(&mut self, is_own: bool) {
        let run = self.session.history.current();
        let given = run.live().commands().iter().map(|timed| &timed.command);
        let planned = run.to_come().into_iter().map(|(_, command)| command);
        let mut script = given.chain(planned).filter_map(|command| match command {
            Command::Script { name, text } => Some((name, text)),
            _ => None,
        });
        let Some((name, code)) = script.next_back() else {
            return;
        };
        if self.mode.is_embedded {
            return;
        }
        if is_own && !self.screens.write.drafts.was_showing(code) {
            return self.screens.write.recall_judge();
        }
        let writing = self.screens.write.drafts.open_script(name, code);
        self.screens.write.arrival = Some(Arrival::Node(None));
        if self.screens.write.open.is_some() {
            return self.show_writing(writing);
        }
        self.screens.write.hunt = None;
        self.screens.write.parked = Some(Box::new(writing));
        self.texts.notes.push(HAS_SCRIPT.to_owned());
    }

    /// Opens a run of the code in the editor, and points something out when it has reached its moment.
    fn open_run(&mut self, run: Result<LoadedRun, String>, title: &str, then: Arrival) {
        let mut run = match run {
            Ok(run) => run,
            Err(why) => return self.refuse(why),
        };
        title.clone_into(&mut run.title);
        self.show_room();
        self.selection.cell = None;
        self.open(run, "opened", None);
        self.screens.write.arrival = Some(then);
    }

    /// Keeps the editor's marks in step with the room.
    pub(super) fn follow_room(&mut self) {
        let run = self.session.run();
        let warnings = run.script_warnings().iter().chain(run.answer_mistake());
        let warnings = warnings.map(|found| found.mistake.clone()).collect();
        if let Some(writing) = self.writing_in_room() {
            writing.note_warnings(warnings);
        }
        if self.session.is_seeking() || self.opening.is_some() {
            return;
        }
        let Some(arrival) = self.screens.write.arrival.take() else {
            // A seek has said its mistake already, which leaves the editor.
            if !self.session.playback.is_playing && self.writing_in_room().is_some() {
                self.stop_at_mistake();
            }
            return;
        };
        let run = self.session.run();
        let mistake = run.latest_error().cloned();
        self.screens.write.mistakes = run.mistakes();
        match (arrival, self.selection.node) {
            (Arrival::Ruling(sentence), node) => {
                self.screens.write.ruling = Some(ShownRuling {
                    run: self.session.history.current().id,
                    at: run.now(),
                    command_count: run.commands().len(),
                    sentence,
                });
                if let Some(node) = node {
                    self.trace(Some(Pointed::Node(node)));
                }
                self.tell_choice();
                self.changed(Change::Panel);
            }
            (Arrival::Node(missed), Some(node)) => {
                if let Some(origin) = missed {
                    self.act(Action::Knowledge(KnowledgeAction::Ask(node, origin)));
                }
                self.trace(Some(Pointed::Node(node)));
            }
            _ => {
                let traced = trace(&self.session.history, None);
                if let Some(node) = traced.map(|traced| traced.node) {
                    self.select(Some(node));
                }
                self.trace(None);
            }
        }
        if let Some((writing, mistake)) = self.writing_in_room().zip(mistake) {
            writing.note_error(mistake);
        }
    }

    /// Returns whether an exercise's own judge rules on the answers in the room: beside its editor, or elsewhere while the room runs
    /// the code that was written for it.
    pub(super) fn is_under_judge(&self) -> bool {
        let run = self.session.run();
        let Some(script) = run.script().filter(|_| run.script_question().is_some()) else {
            return false;
        };
        match (&self.screens.write.open, &self.screens.write.parked) {
            (Some(open), _) => open.has_judge(),
            (None, Some(parked)) => parked.has_judge() && parked.has_code(script.source()),
            (None, None) => false,
        }
    }

    /// Returns the sentence of the exercise's judge, while the room is as the judge saw it.
    pub(super) fn ruling(&self) -> Option<&str> {
        let ruling = self.screens.write.ruling.as_ref()?;
        let run = self.session.run();
        let is_current = ruling.run == self.session.history.current().id
            && ruling.at == run.now()
            && ruling.command_count == run.commands().len();
        is_current.then_some(&ruling.sentence)
    }

    /// Opens the case in the room, at its decisive event.
    fn open_case(&mut self) {
        let Some(case) = self
            .screens
            .write
            .hunt(&self.route)
            .and_then(|hunt| hunt.case().cloned())
        else {
            return;
        };
        let (run, title) = match &case.fixed_scenario {
            Some(text) => (LoadedRun::file("case.txt", text), "The mended case"),
            None => (LoadedRun::link(&case.bug.link), case.bug.kind.title()),
        };
        // A timer that sends nothing is not in the node's log.
        let arrival = if case.bug.entry.is_none() && case.fixed_scenario.is_none() {
            Arrival::Event
        } else {
            Arrival::Node(None)
        };
        self.open_run(run, title, arrival);
        if case.fixed_scenario.is_some() {
            self.seek(case.bug.until);
        }
        self.show_view(View::Lanes);
        self.screens.write.note_case(&self.session);
        if self.place() != Place::Write {
            self.screens.write.arrival = None;
            self.select_range(Some((case.lanes.from, case.lanes.until)));
        }
        self.changed(Change::Run);
    }

    /// Returns what Write shows of its search.
    pub(crate) fn hunt_view(&self, hunt: &BugHunt) -> HuntView {
        let code = self
            .screens
            .write
            .open
            .as_ref()
            .map(|writing| writing.code());
        hunt.view(
            code,
            self.screens
                .write
                .has_case(&self.session)
                .then_some(self.snapshot.now),
        )
    }

    fn show_sentence(&mut self, at: usize) {
        let case = self.screens.write.hunt.as_ref().and_then(BugHunt::case);
        let Some(&time) = case.and_then(|case| case.bug.times.get(at)) else {
            return;
        };

        if !self.screens.write.has_case(&self.session) {
            self.open_case();
        }
        self.show_view(View::Lanes);
        self.seek(time);
        self.screens.write.arrival = Some(Arrival::Event);
    }

    /// Returns whether the stage shows the case with its numbered events.
    pub(crate) fn shows_case(&self) -> bool {
        self.screens
            .write
            .shows_case(&self.route, self.stage.view, &self.session)
    }

    fn writing_in_room(&mut self) -> Option<&mut Writing> {
        self.screens.write.writing_in(self.session.run())
    }
}
