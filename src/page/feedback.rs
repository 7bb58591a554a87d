//! What the page tells the visitor beside its caption: results, refusals, notes, and announcements for screen readers.

use std::rc::Rc;

use crate::base::english::capital;
use crate::page::caption::Caption;
use crate::page::feedback::announcements::Announcer;
use crate::page::feedback::echo::Echo;

pub(crate) mod announcements;
pub(crate) mod echo;

/// The longest error about something that cannot be opened, in characters.
const SENTENCE_CHARS_MAX: usize = 300;

#[derive(Default)]
pub(crate) struct Feedback {
    /// The message of the command bar.
    pub echo: Echo,
    /// The latest command that has worked, whether it was clicked or typed.
    pub last_line: Option<String>,
    /// Notes on what was opened. They stay below the caption until the user moves on, whatever the command bar says meanwhile.
    pub notes: Vec<String>,
    pub spoken: Rc<str>,
    pub announcer: Announcer,
}

impl Feedback {
    pub(crate) fn is_refusal(&self) -> bool {
        self.echo.refused().is_some()
    }

    /// Appends a clause to the command bar's message.
    pub(crate) fn add_to_echo(&mut self, clause: &str) {
        self.echo = self.echo.with_clause(clause);
    }

    /// Tells screen readers the sentences of a caption that they have not heard yet.
    pub(crate) fn announce(&mut self, caption: &Caption) {
        if let Some(news) = self.announcer.news(caption.steady_sentences()) {
            self.spoken = news.into();
        }
    }

    /// Returns a caption with the notes that it does not have yet.
    pub(crate) fn with_notes(&self, mut caption: Caption) -> Caption {
        let said = caption.spoken();
        for note in self.notes.iter().map(|note| capital(note) + ".") {
            if !said.contains(&note) && !caption.notes.contains(&note) {
                caption.notes.push(note);
            }
        }
        caption
    }
}

/// Shortens a sentence that may quote a long text, and removes control characters.
pub(crate) fn short(sentence: &str) -> String {
    let mut chars = sentence.chars().filter(|c| !c.is_control());
    let mut short: String = chars.by_ref().take(SENTENCE_CHARS_MAX).collect();
    if chars.next().is_some() {
        short.push('…');
    }
    short
}
