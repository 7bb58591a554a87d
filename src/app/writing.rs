//! The user's protocol: carries out the actions of its panel, keeps the code in the browser, and stops time at a mistake.

use super::browser::Area;
use super::{App, browser};
use crate::base::encoding;
use crate::command::Command;
use crate::components::room::command_bar::Echo;
use crate::display::highlight::Pointed;
use crate::page::action::{Action, DraftsAction, WriteAction};
use crate::page::writing::Writing;
use crate::page::writing::drafts::Drafts;
use crate::teaching::exercise::NAME;
use crate::teaching::lesson::{LINK, link_of_text};
use crate::teaching::trace::trace;

/// The reason why no editor opens.
const EMBEDDED: &str = "an embedded page has no editor; remove embed=1 from the address";

/// The user's protocol.
pub(super) struct WritingState {
    /// What is written; `None` while the panel is closed.
    pub(super) open: Option<Box<Writing>>,
    /// What was written when the user went to another place.
    pub(super) parked: Option<Box<Writing>>,
    /// The number of mistakes in the run that have been shown.
    pub(super) mistakes: u64,
    pub(super) drafts: Drafts,
    /// Whether a link to the exercise is on its way to the clipboard.
    is_copying: bool,
}

impl WritingState {
    pub(super) fn new() -> Self {
        Self {
            open: None,
            parked: None,
            mistakes: 0,
            drafts: Drafts::new(Box::new(Area::Shared), Box::new(Area::Tab)),
            is_copying: false,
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

impl App {
    pub(super) fn act_on_writing(&mut self, action: &WriteAction) {
        match action {
            WriteAction::Open => {
                let writing = self.writing.drafts.open_last();
                self.show_writing(writing);
            }
            WriteAction::Drafts(action) => self.act_on_drafts(*action),
            WriteAction::Close => {
                self.writing.open = None;
                self.refresh_panel();
                if let Some(names) = self.writing.drafts.unsaved_names() {
                    self.refuse(format!(
                        "{names} could not be saved; go to Write and press Download before you close the page"
                    ));
                }
            }
            WriteAction::Example(at) => {
                let writing = self.writing.drafts.open_example(*at);
                self.show_writing(writing);
            }
            WriteAction::Trace => {
                if let Some(pointed) = self.selection.pointed {
                    self.trace(Some(pointed));
                }
            }
            WriteAction::Run => {
                let Some(writing) = &self.writing.open else {
                    return;
                };
                let text = writing.code().to_owned();
                let script = Command::Script {
                    name: NAME.to_owned(),
                    text,
                };
                self.apply(&format!("watercooler {script}"));
                if self.bar.echo.refused().is_none() {
                    self.play();
                }
            }
            WriteAction::Show(room) => {
                let writing = self.writing.open.as_ref();
                if let Some(file) = writing.and_then(|writing| writing.failed_room(*room)) {
                    self.open_file("Your protocol.txt", &Ok(file.into_bytes()));
                }
            }
            action => {
                let Some(writing) = &mut self.writing.open else {
                    return;
                };
                writing.act(action);
                self.writing.drafts.save(writing);
            }
        }
    }

    fn act_on_drafts(&mut self, action: DraftsAction) {
        let drafts = &mut self.writing.drafts;
        let writing = match action {
            DraftsAction::Choose(at) => drafts.choose(at),
            DraftsAction::Delete => Some(drafts.delete()),
            DraftsAction::Undelete => drafts.undelete(),
            DraftsAction::Download => {
                let (name, code) = drafts.file();
                // With text/plain some browsers add .txt to the name.
                let outcome = browser::download(&name, "application/octet-stream", code);
                return self.saved(&name, outcome);
            }
            DraftsAction::CopyLink => {
                let link = link_of_text(drafts.exercise_file().unwrap_or_default());
                self.writing.is_copying = true;
                let address = format!("{}#{LINK}{link}", browser::address());
                return self.dispatch.emit(Action::Copy(address));
            }
        };
        if let Some(writing) = writing {
            self.show_writing(writing);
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

    /// Opens the editor with what it had last.
    pub(super) fn resume_writing(&mut self) {
        match self.writing.parked.take() {
            Some(writing) => self.writing.open = Some(writing),
            None if self.writing.open.is_none() => self.act_on_writing(&WriteAction::Open),
            None => {}
        }
    }

    fn show_writing(&mut self, writing: Writing) {
        self.show_room();
        self.writing.parked = None;
        self.writing.open = Some(Box::new(writing));
        browser::load_editor();
        self.refresh_panel();
    }

    /// Marks the lines that ran for the thing that the user has selected, or, without one, in the latest step.
    pub(super) fn trace(&mut self, pointed: Option<Pointed>) {
        let Some(writing) = &mut self.writing.open else {
            return;
        };
        let directory = self.session.run().directory();
        let trace = trace(&self.session.history, pointed);
        writing.show_trace(trace.map(|trace| (directory.label(trace.node), trace)));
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
    pub(super) fn open_protocol(&mut self, name: &str, bytes: &[u8]) -> Result<(), String> {
        if self.mode.is_embedded {
            return Err(format!("{name}: {EMBEDDED}"));
        }
        let code = encoding::text(bytes).map_err(|why| format!("{name}: {why}"))?;
        if self.writing.open.is_none() {
            self.writing.drafts.open_last();
        }
        let writing = self.writing.drafts.open_file(name, &code.text)?;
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
        let Some(mistake) = run.latest_mistake() else {
            return;
        };
        self.session.pause();
        self.trace(None);
        match &mut self.writing.open {
            Some(writing) => writing.note_mistake(mistake),
            None => self.refuse(format!("the script has a mistake: {mistake}")),
        }
    }
}
