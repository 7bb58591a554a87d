//! What the page says beside its caption: refusals, notes, and announcements for screen readers.

use std::rc::Rc;

use super::Model;
use crate::analysis::notices;
use crate::analysis::question::QuestionView;
use crate::base::english::capital;
use crate::page::caption::{Notice, RECORDING_ENDS};
use crate::page::feedback::echo::Echo;

/// The longest error about something that cannot be opened, in characters.
const SENTENCE_CHARS_MAX: usize = 300;

impl Model {
    pub(super) fn state_in_words(&self) -> String {
        let run = self.session.run();
        let round = run.settings().gossip().map(|_| run.rounds_passed());
        let question = if self.is_under_judge() {
            QuestionView::without_verdict(run)
        } else {
            QuestionView::of(run)
        };
        let state = notices::state_with_question(&run.summary(), round, question.as_ref());
        if self.is_at_recorded_end() {
            format!("{state} {RECORDING_ENDS}")
        } else {
            state
        }
    }

    /// Returns whether the position is where the run ended when it was recorded.
    pub(super) fn is_at_recorded_end(&self) -> bool {
        let run = self.session.history.current();
        run.is_foreign() && run.recorded_end() == Some(self.session.run().now())
    }

    /// Tells screen readers a text. A lesson has [its own words](Self::announce_lesson), which nothing may cut short.
    pub(super) fn say(&mut self, text: impl Into<Rc<str>>) {
        if !self.route.has_lesson() {
            self.texts.spoken = text.into();
        }
    }

    /// Announces the command bar's message.
    pub(super) fn say_echo(&mut self) {
        self.say(self.bar.echo.text());
    }

    /// Reports a refusal in the command bar, or in the caption if there is none.
    pub(super) fn refuse(&mut self, why: String) {
        let why = short(&why);
        self.say(why.clone());
        if !self.mode.has_command_bar() {
            self.notify(Notice::Refusal(format!("{}.", capital(&why))));
        }
        self.bar.echo = Echo::Refused(why.into());
    }

    /// Reports something that is wrong with what was opened, without replacing an earlier report.
    pub(super) fn add_note(&mut self, why: &str) {
        let why = short(why);
        if self.bar.echo.refused().is_some() {
            self.add_to_echo(&why);
            self.say_echo();
        } else {
            self.refuse(why.clone());
        }
        self.texts.notes.push(why);
    }

    /// Appends a text to the command bar's message.
    pub(super) fn add_to_echo(&mut self, said: &str) {
        let text = self.bar.echo.text();
        let text = if text.is_empty() {
            said.to_owned()
        } else {
            format!("{text}; {said}")
        };
        self.bar.echo = match self.bar.echo {
            Echo::Refused(_) => Echo::Refused(text.into()),
            _ => Echo::Done(text.into()),
        };
    }
}

/// Shortens a sentence that may quote a long text, and removes control characters.
pub(super) fn short(sentence: &str) -> String {
    let mut chars = sentence.chars().filter(|c| !c.is_control());
    let mut short: String = chars.by_ref().take(SENTENCE_CHARS_MAX).collect();
    if chars.next().is_some() {
        short.push('…');
    }
    short
}
