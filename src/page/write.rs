//! Write: the user's protocol, its drafts, and the actions of its panel.

use std::rc::Rc;

use super::feature::{Cx, Request};
use crate::analysis::snapshot::NodeView;
use crate::base::text::printable;
use crate::base::time::SimTime;
use crate::page::action::{Action, Place};
use crate::page::env::{Effect, Env};
use crate::page::feature::{Changed, Feature, Work};
use crate::page::lesson::progress;
use crate::page::place::is_local;
use crate::page::write::action::{BugAction, DraftsAction, WriteAction};
use crate::page::write::assignment::Assignment;
use crate::page::write::bug_hunt::BugHunt;
use crate::page::write::drafts::Drafts;
use crate::page::write::protocol_script::ProtocolScript;
use crate::page::write::step::{Arrival, WriteStep};
use crate::page::write::writing::Writing;
use crate::runs::history::RunId;
use crate::runs::loader::LoadedRun;
use crate::simulation::Simulation;
use crate::teaching::exercise::{Exercise, is_exercise};
use crate::teaching::lesson::{LINK_PREFIX, encode_link_body};

pub(crate) mod action;
pub(crate) mod assignment;
pub(crate) mod bug_hunt;
pub(crate) mod bugs;
pub(crate) mod drafts;
pub(crate) mod memory;
pub(crate) mod messages;
pub(crate) mod protocol_script;
pub(crate) mod report;
pub(crate) mod room;
pub(crate) mod step;
pub(crate) mod writing;

/// The reason why no editor opens.
const EMBEDDED: &str = "an embedded page has no editor; remove embed=1 from the address";

/// The reason why an exercise with its own judge has no search.
const NO_SEARCH: &str =
    "the search for bugs does not know this exercise's judge; try the rooms instead";

/// Returns the name and the media type with which a page at this address saves a script.
fn script_download(name: String, address: &str) -> (String, &'static str) {
    if address.starts_with("http:") && !is_local(address) {
        // Chromium holds back a download over plain HTTP unless it knows its kind to be harmless.
        (name + ".txt", "text/plain")
    } else {
        // With text/plain some browsers add .txt to the name.
        (name, "application/octet-stream")
    }
}

/// What the exercise's judge has said of one instant of the open run.
struct ShownRuling {
    run: RunId,
    at: SimTime,
    /// The number of commands up to then. A further command makes it another room.
    command_count: usize,
    sentence: String,
}

/// The user's protocol.
pub(crate) struct WriteScreen {
    /// What is written; `None` while the panel is closed.
    open: Option<Box<Writing>>,
    /// What was written when the user went to another place.
    parked: Option<Box<Writing>>,
    /// The number of mistakes in the run that have been shown.
    mistakes: u64,
    drafts: Drafts,
    /// Whether a link to the exercise is on its way to the clipboard.
    is_copying: bool,
    /// The search for a bug in the code, if it has the place of the task.
    hunt: Option<BugHunt>,
    /// The search for a bug in a built-in protocol, in Experiments.
    built_in_hunt: BugHunt,
    /// The run and the number of its commands, when it was opened as the case that the search in the code found.
    case_run: Option<(RunId, usize)>,
    arrival: Option<Arrival>,
    ruling: Option<ShownRuling>,
    /// The node beside the editor, in full.
    node: Option<Rc<NodeView>>,
    /// The values beside the lines that are marked as having run.
    notes: Vec<(usize, String)>,
}

impl Feature for WriteScreen {
    fn is_in_sight(&self, cx: &Cx<'_>) -> bool {
        bugs::has_search(cx.route)
    }

    fn follows(&self) -> &'static [Changed] {
        &[Changed::Selection, Changed::Panel]
    }

    /// Updates the node beside the editor: the selected one, or else the first.
    fn refresh(&mut self, _: Changed, cx: &mut Cx<'_>) {
        // Beside a judge's sentence, the first node would look like the culprit.
        let first = cx
            .snapshot
            .nodes
            .first()
            .filter(|_| self.ruling(cx.session).is_none());
        let node = cx.selection.node.or(first.map(|node| node.id));
        cx.room.node_beside_editor = node;
        self.node = node.and_then(|id| cx.snapshotter.detail(cx.session.run(), id));
    }

    fn forget_run(&mut self) {
        self.case_run = None;
        self.arrival = None;
        self.ruling = None;
        for writing in self.open.iter_mut().chain(&mut self.parked) {
            writing.forget_room();
        }
    }

    fn offer_work(&mut self, cx: &Cx<'_>) -> Option<Work> {
        if self.is_searching(cx.route) {
            return Some(Work::JOB);
        }
        self.open.as_ref()?.is_trying().then_some(Work::AWAITED)
    }

    /// Goes on with the search, or else with the rooms of the step.
    fn work(&mut self, _: f64, is_late: &dyn Fn() -> bool, cx: &mut Cx<'_>) -> bool {
        if self.is_searching(cx.route) {
            return self.advance_search(is_late, cx);
        }
        let is_done = self.open.as_mut().is_none_or(|writing| {
            writing.work(is_late);
            !writing.is_trying()
        });
        if is_done {
            self.note_progress(&**cx.env);
        }
        is_done
    }
}

impl WriteScreen {
    /// Returns what is written; `None` while the panel is closed.
    pub(crate) fn writing(&self) -> Option<&Writing> {
        self.open.as_deref()
    }

    pub(crate) fn drafts(&self) -> &Drafts {
        &self.drafts
    }

    pub(crate) fn notes(&self) -> &[(usize, String)] {
        &self.notes
    }

    pub(crate) fn node(&self) -> Option<&Rc<NodeView>> {
        self.node.as_ref()
    }

    pub(crate) fn built_in_hunt(&self) -> &BugHunt {
        &self.built_in_hunt
    }

    pub(crate) fn new(env: &dyn Env) -> Self {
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
            ruling: None,
            node: None,
            notes: Vec::new(),
        }
    }

    pub(crate) fn update(&mut self, action: &WriteAction, cx: &mut Cx<'_>) {
        match action {
            WriteAction::Bugs(BugAction::Search) if !bugs::has_search(cx.route) => {
                self.search_script_of_room(cx);
            }
            WriteAction::Bugs(_) if self.open.as_ref().is_some_and(|it| it.has_judge()) => {
                cx.ask(Request::Refuse(NO_SEARCH.to_owned()));
            }
            WriteAction::Bugs(action) => self.update_search(*action, cx),
            WriteAction::Drafts(action) => self.update_drafts(*action, cx),
            WriteAction::Example(at) => show(self.drafts.open_example(*at), cx),
            WriteAction::Trace if cx.selection.pointed.is_some() => {
                self.trace(cx.selection.pointed, cx);
            }
            WriteAction::Trace => {}
            WriteAction::Run => cx.ask(WriteStep::RunCode),
            WriteAction::Show(room) => self.show_failed_room(*room, cx),
            action => {
                let Some(writing) = &mut self.open else {
                    return;
                };
                writing.act(action);
                self.drafts.save(writing);
                if writing.is_trying() {
                    // Long work waits while the room plays.
                    cx.ask(Request::Pause);
                }
                if matches!(action, WriteAction::Step(_)) {
                    cx.ask(WriteStep::OpenRoomOfStep);
                }
            }
        }
    }

    /// Opens the room's script in the editor, and searches it for a bug.
    fn search_script_of_room(&self, cx: &mut Cx<'_>) {
        if cx.mode.is_embedded {
            return cx.ask(Request::Refuse(EMBEDDED.to_owned()));
        }

        cx.go(Place::Write);
        let script = cx.session.run().script();
        let is_parked = self
            .parked
            .as_ref()
            .zip(script)
            .is_some_and(|(writing, script)| writing.has_code(script.source()));
        if !is_parked {
            cx.ask(Request::Act(Action::Write(WriteAction::Drafts(
                DraftsAction::OfRoom,
            ))));
        }
        cx.ask(Request::Act(Action::Write(WriteAction::Bugs(
            BugAction::Search,
        ))));
    }

    /// Opens a room of the exercise at the moment at which it failed.
    fn show_failed_room(&self, room: usize, cx: &mut Cx<'_>) {
        let failed = self
            .open
            .as_ref()
            .and_then(|writing| writing.fault_in_room(room));
        if let Some((title, fault)) = failed
            && let Some(run) = &fault.run
        {
            let opened = Box::new(LoadedRun::link(&run.link().encode()));
            let arrival = match &run.ruling {
                Some(sentence) => Arrival::Ruling(sentence.clone()),
                None => Arrival::Node(run.missed_origin),
            };
            cx.ask(WriteStep::OpenRun(opened, title.to_owned(), arrival));
        }
    }

    fn update_drafts(&mut self, action: DraftsAction, cx: &mut Cx<'_>) {
        let drafts = &mut self.drafts;
        let writing = match action {
            DraftsAction::Choose(at) => drafts.choose(at),
            DraftsAction::Assignment(at) => drafts.open_assignment(at),
            DraftsAction::OfProtocol(index) => return self.open_protocol_script(index, cx),
            DraftsAction::Delete => Some(drafts.delete()),
            DraftsAction::Undelete => drafts.undelete(),
            DraftsAction::Puzzle(opens) => Some(drafts.open_puzzle(opens)),
            DraftsAction::OfRoom => {
                let script = cx.session.run().script();
                script.map(|script| drafts.open_script(script.name(), script.source()))
            }
            DraftsAction::Download => {
                let (name, text) = drafts.file();
                let (name, media_type) = script_download(name, &cx.env.location().base);
                return cx.ask(Effect::Download {
                    name,
                    media_type,
                    text,
                });
            }
            DraftsAction::CopyLink => {
                let link = encode_link_body(drafts.exercise_file().unwrap_or_default());
                self.is_copying = true;
                let address = format!("{}#{LINK_PREFIX}{link}", cx.env.location().base);
                return cx.ask(Effect::Copy(address));
            }
        };
        if let Some(writing) = writing {
            show(writing, cx);
        }
        if matches!(action, DraftsAction::Assignment(_)) {
            cx.ask(WriteStep::OpenRoomOfStep);
        }
    }

    /// Opens the script of a built-in protocol, and plays it in its room.
    fn open_protocol_script(&mut self, index: usize, cx: &mut Cx<'_>) {
        if cx.mode.is_embedded {
            return cx.ask(Request::Refuse(EMBEDDED.to_owned()));
        }
        if let Some(protocol) = ProtocolScript::all().find(|it| it.index == index) {
            cx.ask(Request::LeaveLesson);
            show(self.drafts.open_protocol(protocol), cx);
            cx.ask(WriteStep::RunCode);
        }
    }

    /// Opens the exercise of a file, or says why not. Returns whether the file is one.
    pub(crate) fn take_exercise(&mut self, name: &str, file: &str, cx: &mut Cx<'_>) -> bool {
        if !is_exercise(file) {
            return false;
        }
        let opened = if cx.mode.is_embedded {
            Err(EMBEDDED.to_owned())
        } else {
            self.drafts.open_exercise(file)
        };
        match opened {
            Ok(writing) => {
                cx.ask(Request::LeaveLesson);
                show(writing, cx);
                let caveats = Exercise::read(file)
                    .map(|exercise| exercise.caveats())
                    .unwrap_or_default();
                cx.requests.extend(caveats.into_iter().map(Request::Report));
            }
            Err(why) => cx.refuse(format!("{}: {why}", printable(name))),
        }
        true
    }

    /// Opens a protocol's file as a new draft, or says why not.
    pub(crate) fn open_protocol(
        &mut self,
        name: &str,
        code: &str,
        cx: &mut Cx<'_>,
    ) -> Result<(), String> {
        if cx.mode.is_embedded {
            return Err(format!("{name}: {EMBEDDED}"));
        }
        if self.open.is_none() {
            self.drafts.open_last();
        }

        let writing = self.drafts.open_file(name, code)?;
        cx.ask(Request::LeaveLesson);
        show(writing, cx);
        cx.ask(Request::Confirm(format!(
            "opened {name} as a draft of its own"
        )));
        Ok(())
    }

    /// Says whether the link to the exercise was copied, if that is what was being copied.
    pub(crate) fn note_copied(&mut self, is_done: bool, cx: &mut Cx<'_>) {
        if !std::mem::take(&mut self.is_copying) {
            return;
        }

        cx.ask(if is_done {
            Request::Confirm("copied a link to the exercise, without your code".to_owned())
        } else {
            Request::Refuse(
                "this browser does not let the page copy the link; pass on the exercise's file"
                    .to_owned(),
            )
        });
    }

    /// Remembers that the built-in exercise or a challenge is finished, once the last of its graded steps has passed.
    pub(crate) fn note_progress(&self, env: &dyn Env) {
        let view = self.open.as_deref().map(Writing::view);
        if !view.is_some_and(|view| view.is_done && view.at.0 == view.at.1) {
            return;
        }

        match self.drafts.view().assignment {
            Assignment::BuiltIn => progress::add(&*env.shared_storage(), progress::EXERCISE),
            Assignment::Challenge(challenge) => {
                progress::add(&*env.shared_storage(), challenge.name);
            }
            Assignment::Free | Assignment::File { .. } => {}
        }
    }

    /// Takes up the last draft again after a reload outside Write, if its exercise has a judge. The room that runs it needs to know that.
    pub(crate) fn recall_judge(&mut self) {
        if self.open.is_none() && self.parked.is_none() {
            let writing = self.drafts.open_last();
            self.parked = writing.has_judge().then(|| Box::new(writing));
        }
    }

    /// Lets the editor open with the built-in exercise, whatever was written last.
    pub(crate) fn turn_to_exercise(&mut self) {
        self.hunt = None;
        self.parked = self
            .drafts
            .open_assignment(Assignment::BUILT_IN)
            .map(Box::new);
    }

    /// Puts what is written aside. Returns a warning if it could not be saved.
    pub(crate) fn close(&mut self) -> Option<String> {
        self.parked = Some(self.open.take()?);

        let names = self.drafts.unsaved_names()?;
        Some(format!(
            "{names} could not be saved; go to Write and press Download before you close the page"
        ))
    }

    /// Returns the room of the step, if the exercise has a question, or that of the built-in protocol that the draft began as.
    pub(crate) fn room_of_step(&self) -> Option<LoadedRun> {
        let writing = self.open.as_ref()?;
        let file = match self.drafts.protocol() {
            Some(protocol) => writing.compiles().then(|| protocol.room(writing.code())),
            None => writing.room_of_step(),
        };
        LoadedRun::file("room.txt", &file?).ok()
    }

    /// Returns what is written, if the room runs exactly that code.
    pub(crate) fn writing_in(&mut self, room: &Simulation) -> Option<&mut Writing> {
        let script = room.script()?;
        self.open
            .as_deref_mut()
            .filter(|writing| writing.has_code(script.source()))
    }
}

fn show(writing: Writing, cx: &mut Cx<'_>) {
    cx.ask(WriteStep::ShowDraft(Box::new(writing)));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::runs::loader::is_script_name;

    #[test]
    fn a_script_is_saved_as_text_only_over_plain_http_from_another_device() {
        for (address, expected) in [
            ("http://192.0.2.7:8080/", "mine.rhai.txt"),
            ("http://school.example/gossip/", "mine.rhai.txt"),
            ("https://school.example/", "mine.rhai"),
            ("http://localhost:8080/", "mine.rhai"),
            ("http://127.0.0.1:8080/", "mine.rhai"),
        ] {
            let (name, _) = script_download("mine.rhai".to_owned(), address);
            assert_eq!(name, expected);
            assert!(is_script_name(&name));
        }
    }
}
