//! The user's protocol: carries out the actions of its panel, keeps the code in the browser, and stops time at a mistake.

use super::{App, browser};
use crate::command::Command;
use crate::page::action::WriteAction;
use crate::page::writing::Writing;
use crate::session::exercise::{Exercise, NAME};
use crate::session::tracing::trace;
use crate::views::pointing::Pointed;

/// The storage key of the code and the step.
const KEY: &str = "watercooler.protocol";

/// The user's protocol.
#[derive(Default)]
pub(super) struct WritingState {
    /// What is written; `None` while the panel is closed.
    pub(super) open: Option<Box<Writing>>,
    /// The number of mistakes in the run that have been shown.
    pub(super) mistakes: u64,
}

impl WritingState {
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
                let kept = browser::all_kept(KEY).into_iter().next();
                let writing =
                    kept.map_or_else(Writing::default, |(_, text)| Writing::restored(&text));
                self.writing.open = Some(Box::new(writing));
                browser::load_editor();
                self.refresh_panel();
            }
            WriteAction::Close => {
                self.writing.open = None;
                self.refresh_panel();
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
                self.give(&format!("watercooler {script}"));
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
                // If storing fails, the code is still in the editor.
                browser::keep(KEY, &writing.stored());
            }
        }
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

    /// Opens an exercise from a file.
    pub(super) fn open_exercise(&mut self, exercise: Exercise) {
        self.writing.open = Some(Box::new(Writing::of(exercise)));
        browser::load_editor();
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
