//! The room beside Write: runs the user's code, marks what it did, and stops time at a mistake.

use std::rc::Rc;

use super::{ShownRuling, WriteScreen};
use crate::analysis::highlight::Pointed;
use crate::command::Command;
use crate::page::action::{Action, Place, SelectAction, View};
use crate::page::env::Effect;
use crate::page::feature::{Changed, Cx, Request};
use crate::page::feedback::echo::Echo;
use crate::page::subject::action::FollowAction;
use crate::page::write::bug_hunt::BugHunt;
use crate::page::write::step::{Arrival, WriteStep};
use crate::page::write::writing::Writing;
use crate::runs::loader::LoadedRun;
use crate::runs::session::Session;
use crate::simulation::Simulation;
use crate::teaching::exercise::PROTOCOL_NAME;
use crate::teaching::trace::{trace, trace_with_notes};

/// The note on a run with a script, outside Write.
const HAS_SCRIPT: &str = "this run has a script; go to Write to read it";

impl WriteScreen {
    pub(crate) fn take_step(&mut self, step: WriteStep, cx: &mut Cx<'_>) {
        match step {
            WriteStep::ShowDraft(writing) => self.show_writing(*writing, cx),
            WriteStep::OpenEditor => self.open_editor(cx),
            WriteStep::OpenRoomOfStep => drop(self.open_room_of_step(cx)),
            WriteStep::OpenRun(run, title, then) => open_run(*run, &title, then, cx),
            WriteStep::Await(arrival) => self.arrival = Some(arrival),
            WriteStep::OpenCase => self.open_case(cx),
            WriteStep::NoteCase(range) => {
                self.note_case(cx.session);
                if cx.route.place() != Place::Write {
                    self.arrival = None;
                    cx.act(Action::Select(SelectAction::Range(Some(range))));
                }
                cx.changed(Changed::Run);
            }
            WriteStep::ShowSentence(at) => self.show_sentence(at, cx),
            WriteStep::ShowRoom => cx.show_view(cx.stage.room),
            WriteStep::RunCode => self.run_code_here(cx),
            WriteStep::FollowScript(line) => self.follow_script(&line, cx),
            WriteStep::Trace(pointed) => self.trace(pointed, cx),
            WriteStep::MarkMistake(mistake) => {
                if let Some(writing) = self.writing_in(cx.session.run()) {
                    writing.note_error(mistake);
                }
            }
        }
    }

    /// Lets all nodes in the room run the code in the editor.
    fn run_code_here(&mut self, cx: &mut Cx<'_>) {
        let Some(writing) = &mut self.open else {
            return;
        };
        if let Some(why) = writing.why_no_room() {
            return cx.refuse(why);
        }
        writing.forget_room();
        let text = writing.code().to_owned();
        if self.open_room_of_step(cx) {
            return cx.ask(Request::Play);
        }
        let script = Command::Script {
            name: PROTOCOL_NAME.to_owned(),
            text,
        };
        let line = format!("watercooler {script}");
        cx.ask(Request::Give(script));
        cx.ask(WriteStep::FollowScript(line));
    }

    fn follow_script(&mut self, line: &str, cx: &mut Cx<'_>) {
        let is_refused = cx.feedback.is_refusal();
        // The editor shows the script better.
        if let Some(rest) = cx.feedback.echo.text().strip_prefix(line) {
            let said: Rc<str> = format!("watercooler script {PROTOCOL_NAME} …{rest}").into();
            cx.say(Rc::clone(&said));
            cx.echo(if is_refused {
                Echo::Refused(said)
            } else {
                Echo::Routine(said)
            });
            cx.ask(Request::LastLine(None));
        }

        if !is_refused {
            cx.ask(Request::Play);
        } else if let Some(writing) = &mut self.open
            && let Some(problem) = writing.report().problem
        {
            writing.reveal(problem.line, problem.line);
        }
    }

    /// Opens the room of the draft at its start, and returns whether it has one.
    fn open_room_of_step(&self, cx: &mut Cx<'_>) -> bool {
        let Some(run) = self.room_of_step() else {
            return false;
        };
        if self.shows_case(cx.route, cx.stage.view, cx.session) {
            cx.show_view(cx.stage.room);
        }
        cx.ask(Request::OpenRun(Box::new(run)));
        true
    }

    /// Shows another draft.
    fn show_writing(&mut self, writing: Writing, cx: &mut Cx<'_>) {
        if self.shows_case(cx.route, cx.stage.view, cx.session) {
            cx.show_view(cx.stage.room);
        }
        self.hunt = None;
        self.parked = Some(Box::new(writing));

        if cx.route.place() == Place::Write {
            cx.ask(WriteStep::OpenEditor);
        } else {
            cx.ask(Request::GoPaused(Place::Write));
        }
    }

    /// Opens the editor with what was put aside, or else with the last draft.
    fn open_editor(&mut self, cx: &mut Cx<'_>) {
        cx.ask(Request::RemoveNote(HAS_SCRIPT));
        let writing = match self.parked.take() {
            Some(writing) => writing,
            None if self.open.is_none() => Box::new(self.drafts.open_last()),
            None => return,
        };

        let was_closed = self.open.replace(writing).is_none();
        let is_view_in_address = cx.mode.view == Some(cx.stage.view);
        let returns_to_room = was_closed
            && !is_view_in_address
            && !self.shows_case(cx.route, cx.stage.view, cx.session);
        let view = if returns_to_room {
            cx.stage.room
        } else {
            cx.stage.view
        };
        // The editor leaves no space for the cards.
        cx.show_view(if view == View::Cards {
            View::Picture
        } else {
            view
        });

        if self.drafts.view().is_puzzle {
            self.hunt.get_or_insert_default();
        }

        cx.ask(Effect::LoadEditor);
        cx.changed(Changed::Run);
    }

    /// Marks the lines that ran for the thing that the user has selected, or, without one, in the latest step.
    pub(super) fn trace(&mut self, pointed: Option<Pointed>, cx: &Cx<'_>) {
        let Some(writing) = &mut self.open else {
            return;
        };
        let directory = cx.session.run().directory();
        let (trace, notes) = trace_with_notes(&cx.session.history, pointed).unzip();
        writing.show_trace(trace.map(|trace| (directory.label(trace.node), trace)));

        // The sentences of a bug bring their own values.
        let is_of_sentence = self.shows_case(cx.route, cx.stage.view, cx.session)
            && matches!(pointed, None | Some(Pointed::Node(_)));
        self.notes = notes.filter(|_| !is_of_sentence).unwrap_or_default();
    }

    /// Pauses if a node whose protocol is a script has made a mistake since the last call, and marks the mistake in the editor.
    pub(crate) fn stop_at_mistake(&mut self, cx: &mut Cx<'_>) {
        let run = cx.session.run();
        let before = std::mem::replace(&mut self.mistakes, run.mistakes());
        if run.mistakes() <= before {
            return;
        }
        let Some(mistake) = run.latest_error().cloned() else {
            return;
        };
        cx.ask(Request::Pause);
        self.trace(None, cx);
        match self.writing_in(cx.session.run()) {
            Some(writing) => writing.note_error(mistake),
            None => cx.refuse(format!("the script has an error: {mistake}")),
        }
    }

    /// Lets the editor show the script of a run that was just opened. `is_own`: the run is this tab's, whose draft may be newer.
    pub(crate) fn show_script_of_run(&mut self, is_own: bool, cx: &mut Cx<'_>) {
        let run = cx.session.history.current();
        let given = run.live().commands().iter().map(|timed| &timed.command);
        let planned = run.to_come().into_iter().map(|(_, command)| command);
        let mut script = given.chain(planned).filter_map(|command| match command {
            Command::Script { name, text } => Some((name, text)),
            _ => None,
        });
        let Some((name, code)) = script.next_back() else {
            return;
        };
        if cx.mode.is_embedded {
            return;
        }
        if is_own && !self.drafts.was_showing(code) {
            return self.recall_judge();
        }
        let writing = self.drafts.open_script(name, code);
        self.arrival = Some(Arrival::Node(None));
        if self.open.is_some() {
            return self.show_writing(writing, cx);
        }
        self.hunt = None;
        self.parked = Some(Box::new(writing));
        cx.ask(Request::AddNote(HAS_SCRIPT.to_owned()));
    }

    /// Keeps the editor's marks in step with the room.
    pub(crate) fn follow_room(&mut self, is_opening: bool, cx: &mut Cx<'_>) {
        let run = cx.session.run();
        let warnings = run.script_warnings().iter().chain(run.answer_mistake());
        let warnings = warnings.map(|found| found.mistake.clone()).collect();
        if let Some(writing) = self.writing_in(cx.session.run()) {
            writing.note_warnings(warnings);
        }
        if cx.session.is_seeking() || is_opening {
            return;
        }
        let Some(arrival) = self.arrival.take() else {
            // A seek has said its mistake already, which leaves the editor.
            if !cx.session.playback.is_playing && self.writing_in(cx.session.run()).is_some() {
                self.stop_at_mistake(cx);
            }
            return;
        };
        let run = cx.session.run();
        let mistake = run.latest_error().cloned();
        self.mistakes = run.mistakes();
        match (arrival, cx.selection.node) {
            (Arrival::Ruling(sentence), node) => {
                self.ruling = Some(ShownRuling {
                    run: cx.session.history.current().id,
                    at: run.now(),
                    command_count: run.commands().len(),
                    sentence,
                });
                if let Some(node) = node {
                    self.trace(Some(Pointed::Node(node)), cx);
                }
                cx.ask(Request::TellChoice);
                cx.changed(Changed::Panel);
            }
            (Arrival::Node(missed), Some(node)) => {
                if let Some(origin) = missed {
                    cx.act(Action::Follow(FollowAction::BookOf(origin)));
                    cx.act(Action::Select(SelectAction::Ask(node, origin)));
                }
                cx.ask(WriteStep::Trace(Some(Pointed::Node(node))));
            }
            _ => {
                let traced = trace(&cx.session.history, None);
                if let Some(node) = traced.map(|traced| traced.node) {
                    cx.act(Action::Select(SelectAction::Node(Some(node))));
                }
                self.trace(None, cx);
            }
        }
        if let Some(mistake) = mistake {
            cx.ask(WriteStep::MarkMistake(mistake));
        }
    }

    /// Returns whether an exercise's own judge rules on the answers in the room: beside its editor, or elsewhere while the room runs
    /// the code that was written for it.
    pub(crate) fn is_under_judge(&self, run: &Simulation) -> bool {
        let Some(script) = run.script().filter(|_| run.script_question().is_some()) else {
            return false;
        };
        match (&self.open, &self.parked) {
            (Some(open), _) => open.has_judge(),
            (None, Some(parked)) => parked.has_judge() && parked.has_code(script.source()),
            (None, None) => false,
        }
    }

    /// Returns the sentence of the exercise's judge, while the room is as the judge saw it.
    pub(crate) fn ruling(&self, session: &Session) -> Option<&str> {
        let ruling = self.ruling.as_ref()?;
        let run = session.run();
        let is_current = ruling.run == session.history.current().id
            && ruling.at == run.now()
            && ruling.command_count == run.commands().len();
        is_current.then_some(&ruling.sentence)
    }

    /// Opens the case in the room, at its decisive event.
    fn open_case(&mut self, cx: &mut Cx<'_>) {
        let Some(case) = self.hunt(cx.route).and_then(|hunt| hunt.case().cloned()) else {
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
        open_run(run, title, arrival, cx);
        if case.fixed_scenario.is_some() {
            cx.ask(Request::Seek(case.bug.until));
        }
        if let Some(port) = case.bug.origin {
            cx.act(Action::Follow(FollowAction::BookOf(port.into())));
        }
        cx.show_view(View::Lanes);
        cx.ask(WriteStep::NoteCase((case.lanes.from, case.lanes.until)));
    }

    fn show_sentence(&mut self, at: usize, cx: &mut Cx<'_>) {
        let case = self.hunt.as_ref().and_then(BugHunt::case);
        let Some(&time) = case.and_then(|case| case.bug.times.get(at)) else {
            return;
        };

        if !self.has_case(cx.session) {
            self.open_case(cx);
        }
        cx.show_view(View::Lanes);
        cx.ask(Request::Seek(time));
        cx.ask(WriteStep::Await(Arrival::Event));
    }
}

/// Opens a run of the code in the editor, and points something out when it has reached its moment.
fn open_run(run: Result<LoadedRun, String>, title: &str, then: Arrival, cx: &mut Cx<'_>) {
    let mut run = match run {
        Ok(run) => run,
        Err(why) => return cx.refuse(why),
    };
    title.clone_into(&mut run.title);
    cx.ask(Request::ShowRoom);
    cx.ask(Request::OpenRun(Box::new(run)));
    cx.ask(WriteStep::Await(then));
}
