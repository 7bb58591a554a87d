//! Decides when a new caption is made, and says what is to be said beside it. `page/caption.rs` has the words.

use std::rc::Rc;

use super::Model;
use crate::base::english::capital;
use crate::page::caption::parts::Kind;
use crate::page::caption::scene::Scene;
use crate::page::caption::{Caption, Facts, Notice, PageFacts};
use crate::page::feature::Changed;
use crate::page::feedback::echo::Echo;
use crate::page::feedback::short;
use crate::page::model::opening::work_in_progress;

impl Model {
    /// Returns the caption on the page, with the notes on what was opened.
    pub(crate) fn caption(&self) -> Caption {
        let of_room = self.pacer.shown();
        // A long seek has to keep its progress and its buttons.
        let answer = self
            .features
            .what_if
            .caption()
            .filter(|_| of_room.kind != Kind::Work);
        self.feedback.with_notes(answer.unwrap_or(of_room).clone())
    }

    /// Makes a new caption, unless time runs: the pacer then decides when the next one is shown.
    pub(super) fn refresh_caption(&mut self) {
        if self.pace.is_in_short_seek(&self.session) {
            return;
        }
        // The pacer rests in a lesson, whose picture still names the people of the caption first.
        let is_in_lesson = self.route.has_lesson() && !self.room.is_puzzle();
        let is_paced = self.session.playback.is_playing && self.pacer.is_current() && !is_in_lesson;
        if !is_paced || work_in_progress(self.opening.as_ref(), &self.session).is_some() {
            self.show_caption(None);
        }
    }

    /// Tells of the subject that the visitor has just chosen, even if the run is paused at an event or at its start.
    pub(super) fn tell_choice(&mut self) {
        self.story.subject.chosen_at = Some(self.session.run().moment());
        self.pacer.interrupt();
        self.changed(Changed::Run);
        self.show_caption(None);
        self.changed(Changed::Panel);
        self.say(self.pacer.shown().spoken());
    }

    /// Makes a caption at once. The next one does not have its notice.
    pub(super) fn show_caption(&mut self, notice: Option<Notice>) {
        let caption = self.with_facts(notice, Caption::of);
        self.pacer.show(caption);
    }

    /// Gathers the facts for a caption, and lets a function read them.
    pub(super) fn with_facts<T>(
        &self,
        notice: Option<Notice>,
        read: impl FnOnce(&Facts<'_>) -> T,
    ) -> T {
        let Self {
            session,
            story,
            features,
            ..
        } = self;
        let scene = Scene {
            session,
            route: &self.route,
            story,
            strip: features.time.strip(),
            path: features.first_minute.path_in_sight(&self.route, self.mode),
        };
        let page = PageFacts {
            work: work_in_progress(self.opening.as_ref(), session)
                .filter(|_| !self.pace.is_in_short_seek(session)),
            notice,
            stored_run: features.stored_runs.offer(),
            ruling: features.write.ruling(session),
            is_under_judge: features.write.is_under_judge(session.run()),
            ..scene.facts()
        };
        read(&Facts::gather(
            story.actions(&session.history),
            &self.snapshot,
            &story.subject,
            page,
        ))
    }

    /// Tells screen readers a text. A lesson has its own words, which nothing may cut short.
    pub(super) fn say(&mut self, text: impl Into<Rc<str>>) {
        if !self.route.has_lesson() {
            self.feedback.spoken = text.into();
        }
    }

    /// Reports a refusal in the command bar, or in the caption if there is none.
    pub(super) fn refuse(&mut self, why: String) {
        let why = short(&why);
        self.say(why.clone());
        if !self.mode.has_command_bar() {
            self.show_caption(Some(Notice::Refusal(format!("{}.", capital(&why)))));
        }
        self.feedback.echo = Echo::Refused(why.into());
    }

    /// Reports something that is wrong with what was opened, without replacing an earlier report.
    pub(super) fn add_note(&mut self, why: &str) {
        let why = short(why);
        if self.feedback.is_refusal() {
            self.feedback.add_to_echo(&why);
            self.say(self.feedback.echo.text());
        } else {
            self.refuse(why.clone());
        }
        self.feedback.notes.push(why);
    }
}
