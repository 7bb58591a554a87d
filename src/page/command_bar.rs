//! The command bar: the line in it, its completions and its history.

use crate::analysis::joining::join_of_newest;
use crate::base::time::SimTime;
use crate::command::{Completion, complete};
use crate::page::action::{Action, SelectAction};
use crate::page::command_bar::action::BarAction;
use crate::page::command_bar::input::Author;
use crate::page::command_bar::preview::preview_line;
use crate::page::env::Effect;
use crate::page::feature::{Cx, Feature, Request};
use crate::page::feedback::echo::Echo;
use crate::page::message_panel::action::MessagePanelAction;
use crate::page::revision::Revision;
use crate::runs::session::Session;

pub(crate) mod action;
pub(crate) mod input;
pub(crate) mod preview;

/// The most lines in the command bar's history.
const HISTORY_MAX: usize = 200;

#[derive(Default)]
pub(crate) struct CommandBar {
    text: String,
    completions: Vec<Completion>,
    history: Vec<String>,
    /// The position in the history; its length if none of it is shown.
    at: usize,
    /// The unfinished line from before the history was opened.
    unfinished: String,
    /// The line that Enter gives while nothing is typed, and the run to which it applies.
    offer: Option<(Revision, String)>,
    submitted: Option<Submitted>,
    /// Whether it is open on a small screen. It never closes by itself, because the buttons would move under the user's finger.
    is_open: bool,
}

/// A line that is being given, and the room as it was before.
struct Submitted {
    line: String,
    node_count: usize,
    revision: Revision,
    time: SimTime,
}

impl Feature for CommandBar {
    fn is_in_sight(&self, cx: &Cx<'_>) -> bool {
        cx.route.place().has_room() && cx.mode.has_command_bar()
    }

    fn forget_run(&mut self) {
        self.offer = None;
    }
}

impl CommandBar {
    pub(crate) fn text(&self) -> &str {
        &self.text
    }

    pub(crate) fn completions(&self) -> &[Completion] {
        &self.completions
    }

    pub(crate) fn is_open(&self) -> bool {
        self.is_open
    }

    pub(crate) fn set_open(&mut self, is_open: bool) {
        self.is_open = is_open;
    }

    /// Returns the line that it offers, until the run gets another command.
    pub(crate) fn offered_line(&self, session: &Session) -> Option<&str> {
        let (revision, line) = self.offer.as_ref()?;
        (*revision == Revision::of(session)).then_some(line)
    }

    pub(crate) fn update(&mut self, action: BarAction, cx: &mut Cx<'_>) {
        let focus = Action::Select(SelectAction::Focus("command-input"));
        match action {
            BarAction::Fill(line) => {
                cx.act(Action::Message(MessagePanelAction::Close));
                self.typed(&line, cx);
                cx.act(focus);
            }
            BarAction::Type(text) => self.typed(&text, cx),
            BarAction::Refuse(why) => cx.refuse(why),
            BarAction::FromFrame(text) => cx.ask(Request::Enter(text, Author::Program)),
            BarAction::Enter(text) => cx.ask(Request::Enter(text, Author::Visitor)),
            BarAction::Submit => self.submit(cx),
            BarAction::Submitted => self.follow_submission(cx),
            BarAction::Recall(is_backwards) => self.recall(is_backwards, cx),
            BarAction::Complete => {
                if let Some(first) = self.completions.first() {
                    self.typed(&first.line.clone(), cx);
                }
            }
            BarAction::OpenOrClose if self.is_open => self.is_open = false,
            // Focusing the field opens the bar.
            BarAction::OpenOrClose => cx.act(focus),
        }
    }

    /// Gives the line in the bar, or the offered line if the bar is empty.
    fn submit(&mut self, cx: &mut Cx<'_>) {
        let typed = std::mem::take(&mut self.text);
        self.completions.clear();
        let line = if !typed.trim().is_empty() {
            typed
        } else if let Some(offered) = self.offered_line(cx.session) {
            offered.to_owned()
        } else {
            return;
        };

        cx.ask(Request::Enter(line.clone(), Author::Visitor));
        cx.act(Action::Bar(BarAction::Submitted));
        self.submitted = Some(Submitted {
            line,
            node_count: cx.snapshot.nodes.len(),
            revision: Revision::of(cx.session),
            time: cx.session.run().now(),
        });
    }

    /// A line that is refused and has changed nothing stays in the bar, to be corrected. After one new node the bar may offer a `join`.
    fn follow_submission(&mut self, cx: &mut Cx<'_>) {
        let Some(before) = self.submitted.take() else {
            return;
        };
        let is_refused = cx.feedback.is_refusal();
        if is_refused
            && Revision::of(cx.session) == before.revision
            && cx.session.run().now() == before.time
        {
            self.text = before.line;
        }

        if cx.snapshot.nodes.len() == before.node_count + 1
            && let Some(join) = join_of_newest(cx.snapshot)
        {
            let line = join.to_string();
            let echo = cx
                .feedback
                .echo
                .with_clause(&format!("press Enter for {line}"));
            cx.say(echo.text());
            cx.echo(echo);
            self.offer = Some((Revision::of(cx.session), line));
        }

        // On the stage the bar closes, because the room needs its space and the presenter needs the keys.
        let is_on_bare_stage =
            cx.route.is_on_stage(cx.mode) && !cx.stage.shows_more && cx.dialog.is_none();
        if is_on_bare_stage && !is_refused && self.offered_line(cx.session).is_none() {
            self.is_open = false;
            cx.ask(Effect::Focus("stage".to_owned()));
        }
    }

    /// Sets the text in the bar, with its completions and its preview.
    fn typed(&mut self, text: &str, cx: &mut Cx<'_>) {
        // This key opens the bar, and is pressed from habit when that is open already.
        self.text = text.trim_start_matches('/').to_owned();
        self.completions = complete(&self.text, &cx.snapshot.vocabulary());
        self.at = self.history.len();

        let preview = preview_line(&self.text, &self.completions, cx);
        if matches!(preview, Echo::Meaning(_) | Echo::Trouble { .. }) {
            cx.say(preview.text());
        }
        cx.echo(preview);
    }

    /// Puts the previous (`is_backwards`) or the next line of the history into the command bar. After the last comes the unfinished line.
    fn recall(&mut self, is_backwards: bool, cx: &mut Cx<'_>) {
        let length = self.history.len();
        let at = if is_backwards {
            self.at.saturating_sub(1)
        } else {
            (self.at + 1).min(length)
        };
        if self.at == length {
            self.unfinished.clone_from(&self.text);
        }
        let text = self.history.get(at).unwrap_or(&self.unfinished).clone();
        // `typed` moves the position to the end of the history, so the position is set after it.
        self.typed(&text, cx);
        self.at = at;
    }

    /// Adds a line to the history, and moves the position in the history to its end.
    pub(crate) fn add_to_history(&mut self, line: &str) {
        self.history.push(line.to_owned());
        if self.history.len() > HISTORY_MAX {
            self.history.remove(0);
        }
        self.at = self.history.len();
    }
}
