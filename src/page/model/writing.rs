//! The user's protocol: carries out the actions of its panel, keeps the code in the browser, and stops time at a mistake.

use super::Model;
use super::echo::Echo;
use crate::command::Command;
use crate::display::highlight::Pointed;
use crate::history::runs::RunId;
use crate::message::NodeId;
use crate::page::action::{Action, BugAction, Dialog, DraftsAction, Place, View, WriteAction};
use crate::page::env::{Effect, Env};
use crate::page::writing::Writing;
use crate::page::writing::bug_hunt::BugHunt;
use crate::page::writing::drafts::Drafts;
use crate::page::writing::protocol_script::ProtocolScript;
use crate::scenario::loader::LoadedRun;
use crate::teaching::exercise::PROTOCOL_NAME;
use crate::teaching::lesson::{LINK_PREFIX, encode_link_body};
use crate::teaching::trace::{trace, trace_with_notes};

/// The note on a run with a script, outside Write.
const HAS_SCRIPT: &str = "this run has a script; go to Write to read it";

/// The reason why no editor opens.
const EMBEDDED: &str = "an embedded page has no editor; remove embed=1 from the address";

/// What to point out in the room once it has reached the moment that was asked for.
pub(super) enum Arrival {
    /// The lines that ran for the latest event, and its node.
    Event,
    /// The lines that ran last at the selected node, and why it lacks the favourite of this origin, if there is one.
    Node(Option<NodeId>),
}

/// The user's protocol.
pub(crate) struct WritingState {
    /// What is written; `None` while the panel is closed.
    pub open: Option<Box<Writing>>,
    /// What was written when the user went to another place.
    pub(super) parked: Option<Box<Writing>>,
    /// The number of mistakes in the run that have been shown.
    pub(super) mistakes: u64,
    pub drafts: Drafts,
    /// Whether a link to the exercise is on its way to the clipboard.
    is_copying: bool,
    /// The search for a bug in the code, if it has the place of the task.
    pub hunt: Option<BugHunt>,
    /// The search for a bug in a built-in protocol, in Experiments.
    pub built_in_hunt: BugHunt,
    /// The run and the number of its commands, when it was opened as the case that the search in the code found.
    pub(super) case_run: Option<(RunId, usize)>,
    pub(super) arrival: Option<Arrival>,
    /// The values beside the lines that are marked as having run.
    pub notes: Vec<(usize, String)>,
}

impl WritingState {
    pub(super) fn new(env: &dyn Env) -> Self {
        Self {
            open: None,
            parked: None,
            mistakes: 0,
            drafts: Drafts::new(env.shared_storage(), env.tab_storage()),
            is_copying: false,
            hunt: None,
            built_in_hunt: BugHunt::default(),
            case_run: None,
            arrival: None,
            notes: Vec::new(),
        }
    }

    /// Forgets what belonged to the run that is being replaced.
    pub(super) fn forget_run(&mut self) {
        (self.case_run, self.arrival) = (None, None);
        for writing in self.open.iter_mut().chain(&mut self.parked) {
            writing.forget_room();
        }
    }

    pub(super) fn is_trying(&self) -> bool {
        self.open
            .as_ref()
            .is_some_and(|writing| writing.is_trying())
    }

    /// Goes on with the rooms; returns whether they are done.
    pub(super) fn work(&mut self, is_late: &dyn Fn() -> bool) -> bool {
        let writing = self.open.as_mut();
        writing.is_none_or(|writing| {
            writing.work(is_late);
            !writing.is_trying()
        })
    }
}

impl Model {
    pub(super) fn act_on_writing(&mut self, action: &WriteAction) {
        match action {
            WriteAction::Open => self.go(Place::Write),
            WriteAction::Close => self.go(Place::Playground),
            WriteAction::Bugs(BugAction::Search)
                if self.place() != Place::Write
                    && self.experiment_in_sight() != Some(Dialog::Bugs) =>
            {
                self.search_script_of_room();
            }
            WriteAction::Bugs(action) => self.act_on_bugs(*action),
            WriteAction::Drafts(action) => self.act_on_drafts(*action),
            WriteAction::Example(at) => {
                let writing = self.writing.drafts.open_example(*at);
                self.show_writing(writing);
            }
            WriteAction::Trace => {
                if let Some(pointed) = self.selection.pointed {
                    self.trace(Some(pointed));
                }
            }
            WriteAction::Run => self.run_code_here(),
            WriteAction::Show(room) => self.show_failed_room(*room),
            action => {
                let Some(writing) = &mut self.writing.open else {
                    return;
                };
                writing.act(action);
                self.writing.drafts.save(writing);
                if writing.is_trying() {
                    // Long work waits while the room plays.
                    self.session.pause();
                }
                if matches!(action, WriteAction::Step(_)) {
                    self.open_room_of_step();
                }
            }
        }
    }

    /// Opens the room's script in the editor, and searches it for a bug.
    fn search_script_of_room(&mut self) {
        if self.mode.is_embedded {
            return self.refuse(EMBEDDED.to_owned());
        }
        self.go(Place::Write);
        if self.writing_in_room().is_none() {
            self.act_on_drafts(DraftsAction::OfRoom);
        }
        self.act_on_bugs(BugAction::Search);
    }

    /// Lets all nodes in the room run the code in the editor.
    fn run_code_here(&mut self) {
        let Some(writing) = &mut self.writing.open else {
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
        self.apply(&line);
        // The editor shows the script better.
        let said = self.bar.echo.text();
        if let Some(rest) = said.strip_prefix(&line) {
            let said = format!("watercooler script {PROTOCOL_NAME} …{rest}").into();
            self.bar.echo = match self.bar.echo {
                Echo::Refused(_) => Echo::Refused(said),
                _ => Echo::Done(said),
            };
            self.say_echo();
        }
        if self.bar.echo.refused().is_none() {
            self.play();
        } else if let Some(writing) = &mut self.writing.open
            && let Some(problem) = writing.report().problem
        {
            writing.reveal(problem.line, problem.line);
        }
    }

    /// Opens a room of the step at its start, if the exercise has a question, or that of the built-in protocol that the draft began as.
    /// Returns whether it has opened one.
    fn open_room_of_step(&mut self) -> bool {
        let file =
            self.writing
                .open
                .as_ref()
                .and_then(|writing| match self.writing.drafts.protocol() {
                    Some(protocol) => writing.compiles().then(|| protocol.room(writing.code())),
                    None => writing.room_of_step(),
                });
        let Some(Ok(run)) = file.map(|file| LoadedRun::file("room.txt", &file)) else {
            return false;
        };
        if self.shows_case() {
            self.show_view(self.stage.room);
        }
        self.open(run, "opened", None);
        true
    }

    /// Opens a room of the exercise at the moment at which it failed.
    fn show_failed_room(&mut self, room: usize) {
        let writing = self.writing.open.as_ref();
        let failed = writing.and_then(|writing| writing.fault_in_room(room));
        if let Some((title, fault)) = failed
            && let Some(run) = &fault.run
        {
            let opened = LoadedRun::link(&run.link().encode());
            let (title, origin) = (title.to_owned(), run.missed_origin);
            self.open_run(opened, &title, Arrival::Node(origin));
        }
    }

    fn act_on_drafts(&mut self, action: DraftsAction) {
        let drafts = &mut self.writing.drafts;
        let writing = match action {
            DraftsAction::Choose(at) => drafts.choose(at),
            DraftsAction::Assignment(at) => drafts.open_assignment(at),
            DraftsAction::OfProtocol(index) => return self.open_protocol_script(index),
            DraftsAction::Delete => Some(drafts.delete()),
            DraftsAction::Undelete => drafts.undelete(),
            DraftsAction::Puzzle(opens) => Some(drafts.open_puzzle(opens)),
            DraftsAction::OfRoom => {
                let script = self.session.run().script();
                script.map(|script| drafts.open_script(script.name(), script.source()))
            }
            DraftsAction::Download => {
                let (name, code) = drafts.file();
                // With text/plain some browsers add .txt to the name.
                let (media_type, text) = ("application/octet-stream", code.to_owned());
                return self.effects.push(Effect::Download {
                    name,
                    media_type,
                    text,
                });
            }
            DraftsAction::CopyLink => {
                let link = encode_link_body(drafts.exercise_file().unwrap_or_default());
                self.writing.is_copying = true;
                let address = format!("{}#{LINK_PREFIX}{link}", self.env.location().base);
                return self.effects.push(Effect::Copy(address));
            }
        };
        if let Some(writing) = writing {
            self.show_writing(writing);
        }
        if matches!(action, DraftsAction::Assignment(_)) {
            self.open_room_of_step();
        }
    }

    /// Opens the script of a built-in protocol, and plays it in its room.
    fn open_protocol_script(&mut self, index: usize) {
        if self.mode.is_embedded {
            return self.refuse(EMBEDDED.to_owned());
        }
        if let Some(protocol) = ProtocolScript::all().find(|it| it.index == index) {
            let writing = self.writing.drafts.open_protocol(protocol);
            self.leave_lesson_for(0);
            self.show_writing(writing);
            self.run_code_here();
        }
    }

    /// Says whether the link to the exercise was copied, if that is what was being copied.
    pub(super) fn copied_exercise(&mut self, is_done: bool) {
        if !std::mem::take(&mut self.writing.is_copying) {
            return;
        }
        if !is_done {
            let why =
                "this browser does not let the page copy the link; pass on the exercise's file";
            return self.refuse(why.to_owned());
        }
        self.bar.echo = Echo::Done("copied a link to the exercise, without your code".into());
        self.say_echo();
    }

    /// Puts what is written aside, and says if it could not be saved.
    pub(super) fn close_editor(&mut self) {
        let Some(writing) = self.writing.open.take() else {
            return;
        };

        self.writing.parked = Some(writing);
        if let Some(names) = self.writing.drafts.unsaved_names() {
            self.refuse(format!(
                "{names} could not be saved; go to Write and press Download before you close the page"
            ));
        }
    }

    /// Shows another draft.
    fn show_writing(&mut self, writing: Writing) {
        if self.shows_case() {
            self.show_view(self.stage.room);
        }
        self.writing.hunt = None;
        self.writing.parked = Some(Box::new(writing));

        if self.place() == Place::Write {
            self.open_editor();
        } else {
            self.go_paused(Place::Write);
        }
    }

    /// Opens the editor with what was put aside, or else with the last draft.
    pub(super) fn open_editor(&mut self) {
        self.texts.notes.retain(|note| note != HAS_SCRIPT);
        let writing = match self.writing.parked.take() {
            Some(writing) => writing,
            None if self.writing.open.is_none() => Box::new(self.writing.drafts.open_last()),
            None => return,
        };

        let was_closed = self.writing.open.replace(writing).is_none();
        let is_view_in_address = self.mode.view == Some(self.stage.view);
        if was_closed && !is_view_in_address && !self.shows_case() {
            self.show_view(self.stage.room);
        }
        if self.writing.drafts.view().is_puzzle {
            self.writing.hunt.get_or_insert_default();
        }
        if self.stage.view == View::Cards {
            self.show_view(View::Picture);
        }
        self.effects.push(Effect::LoadEditor);
        self.refresh();
    }

    /// Marks the lines that ran for the thing that the user has selected, or, without one, in the latest step.
    pub(super) fn trace(&mut self, pointed: Option<Pointed>) {
        let Some(writing) = &mut self.writing.open else {
            return;
        };
        let directory = self.session.run().directory();
        let (trace, notes) = trace_with_notes(&self.session.history, pointed).unzip();
        writing.show_trace(trace.map(|trace| (directory.label(trace.node), trace)));

        // The sentences of a bug bring their own values.
        let is_of_sentence = self.shows_case() && matches!(pointed, None | Some(Pointed::Node(_)));
        self.writing.notes = notes.filter(|_| !is_of_sentence).unwrap_or_default();
    }

    /// Opens an exercise from a file, or says why not.
    pub(super) fn open_exercise(&mut self, file: &str) -> Result<(), String> {
        if self.mode.is_embedded {
            return Err(EMBEDDED.to_owned());
        }
        let writing = self.writing.drafts.open_exercise(file)?;
        self.leave_lesson_for(0);
        self.show_writing(writing);
        Ok(())
    }

    /// Opens a protocol's file as a new draft, or says why not.
    pub(super) fn open_protocol(&mut self, name: &str, code: &str) -> Result<(), String> {
        if self.mode.is_embedded {
            return Err(format!("{name}: {EMBEDDED}"));
        }
        if self.writing.open.is_none() {
            self.writing.drafts.open_last();
        }
        let writing = self.writing.drafts.open_file(name, code)?;
        self.leave_lesson_for(0);
        self.show_writing(writing);
        self.bar.echo = Echo::Done(format!("opened {name} as a draft of its own").into());
        self.say_echo();
        Ok(())
    }

    /// Pauses if a node whose protocol is a script has made a mistake since the last call, and marks the mistake in the editor.
    pub(super) fn stop_at_mistake(&mut self) {
        let run = self.session.run();
        let before = std::mem::replace(&mut self.writing.mistakes, run.mistakes());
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

    /// Returns what is written, if the room runs exactly that code.
    fn writing_in_room(&mut self) -> Option<&mut Writing> {
        let script = self.session.run().script()?;
        let writing = self.writing.open.as_deref_mut();
        writing.filter(|writing| writing.has_code(script.source()))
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
        if self.mode.is_embedded || is_own && !self.writing.drafts.was_showing(code) {
            return;
        }
        let writing = self.writing.drafts.open_script(name, code);
        self.writing.arrival = Some(Arrival::Node(None));
        if self.writing.open.is_some() {
            return self.show_writing(writing);
        }
        self.writing.hunt = None;
        self.writing.parked = Some(Box::new(writing));
        self.texts.notes.push(HAS_SCRIPT.to_owned());
    }

    /// Opens a run of the code in the editor, and points something out when it has reached its moment.
    pub(super) fn open_run(&mut self, run: Result<LoadedRun, String>, title: &str, then: Arrival) {
        let mut run = match run {
            Ok(run) => run,
            Err(why) => return self.refuse(why),
        };
        title.clone_into(&mut run.title);
        self.show_room();
        self.selection.cell = None;
        self.open(run, "opened", None);
        self.writing.arrival = Some(then);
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
        let Some(arrival) = self.writing.arrival.take() else {
            // A seek has said its mistake already, which leaves the editor.
            if !self.session.playback.is_playing && self.writing_in_room().is_some() {
                self.stop_at_mistake();
            }
            return;
        };
        let run = self.session.run();
        let mistake = run.latest_error().cloned();
        self.writing.mistakes = run.mistakes();
        match (arrival, self.selection.node) {
            (Arrival::Node(missed), Some(node)) => {
                if let Some(origin) = missed {
                    self.act(Action::Ask(node, origin));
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
}
