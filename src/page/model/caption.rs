//! Gathers the page's facts for the caption, and decides when a new caption is made. `page/caption.rs` has the words.

use super::Model;
use super::changes::Change;
use crate::base::english::capital;
use crate::base::time::SimTime;
use crate::page::action::{Action, LessonAction, Place, RoomAction};
use crate::page::caption::parts::Kind;
use crate::page::caption::{Button, Caption, Facts, Halt, Notice, Opening, PageFacts};
use crate::page::room::rounds::watchable_round;
use crate::page::subject::actions::Actions;
use crate::runs::showcase::Showcase;

impl Model {
    /// Returns the caption on the page, with the notes on what was opened.
    pub(crate) fn caption(&self) -> Caption {
        let of_room = self.story.pacer.shown();
        // A long seek has to keep its progress and its buttons.
        let answer = self
            .what_if
            .caption
            .as_ref()
            .filter(|_| of_room.kind != Kind::Work);
        let mut caption = answer.unwrap_or(of_room).clone();
        let said = caption.spoken();
        for note in self.texts.notes.iter().map(|note| capital(note) + ".") {
            if !said.contains(&note) && !caption.notes.contains(&note) {
                caption.notes.push(note);
            }
        }
        caption
    }

    /// Makes a new caption, unless time runs: [`advance_caption`](Self::advance_caption) then sets the pace.
    pub(super) fn refresh_caption(&mut self) {
        if self.is_in_short_seek() {
            return;
        }
        let is_paced = self.session.playback.is_playing && self.story.pacer.is_current();
        if !is_paced || self.work_in_progress().is_some() {
            self.show_caption(None);
        }
    }

    /// Lets the caption go on while time runs.
    pub(super) fn advance_caption(&mut self, now_ms: f64) {
        let next = self.with_facts(None, Caption::of);
        if self.story.pacer.advance(next, now_ms) && !self.asks_what_if() {
            self.announce(&self.story.pacer.shown().clone());
        }
    }

    /// Tells screen readers the sentences of a caption that they have not heard yet.
    pub(super) fn announce(&mut self, caption: &Caption) {
        if let Some(news) = self.texts.announcer.news(caption.steady_sentences()) {
            self.say(news);
        }
    }

    /// Tells of the subject that the visitor has just chosen, even if the run is paused at an event or at its start.
    pub(super) fn tell_choice(&mut self) {
        self.story.subject.chosen_at = Some(self.session.run().moment());
        self.story.pacer.interrupt();
        self.changed(Change::Run);
        self.show_caption(None);
        self.changed(Change::Panel);
        self.say_caption();
    }

    /// Shows a notice at once. The next caption does not have it.
    pub(super) fn notify(&mut self, notice: Notice) {
        self.show_caption(Some(notice));
    }

    pub(super) fn say_caption(&mut self) {
        self.say(self.story.pacer.shown().spoken());
    }

    fn show_caption(&mut self, notice: Option<Notice>) {
        let caption = self.with_facts(notice, Caption::of);
        self.story.pacer.show(caption);
    }

    /// Gathers the facts for a caption, and lets a function read them.
    pub(super) fn with_facts<T>(
        &self,
        notice: Option<Notice>,
        read: impl FnOnce(&Facts<'_>) -> T,
    ) -> T {
        let history = &self.session.history;
        let run = self.session.run();
        let page = PageFacts {
            is_playing: self.session.playback.is_playing,
            work: self.work_in_progress().filter(|_| !self.is_in_short_seek()),
            notice,
            opening: self
                .opening_texts()
                .filter(|_| !self.story.subject.is_just_chosen(run)),
            premise: self.premise(),
            halt: self.halt(),
            stored_run: self.last_run_offer.as_deref(),
            ruling: self.ruling(),
            task: self.task_button(),
            showcase: self.showcase(),
            lecture: self.route.showcase().map(|_| history.beginning()),
            next_part: self.next_part(),
            path: self.path_in_sight(),
            is_under_judge: self.is_under_judge(),
            is_beside_editor: self.place() == Place::Write,
            has_round_bars: watchable_round(run, self.session.playback.speed()).is_some(),
        };
        read(&Facts::gather(
            self.actions(),
            &self.snapshot,
            &self.story.subject,
            page,
        ))
    }

    pub(super) fn actions(&self) -> Actions<'_> {
        let history = &self.session.history;
        Actions::of(history, self.story.subject.authorship(history))
    }

    /// Returns the texts with which the scenario begins, while the run stands at its start.
    fn opening_texts(&self) -> Option<Opening<'_>> {
        let run = self.session.run();
        let set_up = self.actions().set_up;
        let is_at_start =
            run.now() == SimTime::ZERO && run.events() == 0 && run.commands().len() <= set_up;
        // A bare title is not worth the first seconds of a run.
        let has_introduction = !self.session.playback.is_playing || !self.session.story.is_empty();
        let is_shown = is_at_start
            && has_introduction
            && !self.is_rewound_to_nobody()
            && self.path_in_sight().is_none();

        is_shown.then(|| Opening {
            title: &self.session.title,
            text: self.opening_sentences(),
            notes: &self.session.notes,
        })
    }

    /// Returns the first two sentences of the scenario's text.
    fn opening_sentences(&self) -> String {
        let first = self.session.story.first().map_or("", String::as_str);
        let sentences: String = first.split_inclusive(". ").take(2).collect();
        sentences.trim_end().to_owned()
    }

    /// Returns what the room is about, until a command that is not the scenario's changes the room.
    fn premise(&self) -> Option<String> {
        let actions = self.actions();
        let mut later = actions.set_up..actions.run.commands().len();
        let is_untouched = later.all(|index| actions.is_by_scenario(index));
        (is_untouched && !self.is_rewound_to_nobody()).then(|| {
            self.showcase()
                .map_or_else(|| self.opening_sentences(), Showcase::idea)
        })
    }

    /// Returns whether the room is empty only because its people come later.
    fn is_rewound_to_nobody(&self) -> bool {
        self.session.run().members().is_empty() && !self.strip.is_live
    }

    fn halt(&self) -> Option<Halt> {
        if self.session.playback.is_playing {
            return None;
        }
        if self.is_at_recorded_end() {
            let is_first_sight =
                self.story.is_first_sight && self.session.history.edits().is_empty();
            return Some(if is_first_sight {
                Halt::FirstSight
            } else {
                Halt::RecordingEnds
            });
        }
        if self.session.run().now() > SimTime::ZERO {
            return None;
        }

        let is_built_by_visitor = self.session.scenario.is_some()
            && self.session.history.beginning().members().is_empty();
        if self.strip.is_live {
            (is_built_by_visitor || self.strip.can_undo).then_some(Halt::NotStarted)
        } else {
            is_built_by_visitor.then_some(Halt::Rewound)
        }
    }

    pub(super) fn task_button(&self) -> Option<Button> {
        let (label, _) = self.open_task()?;
        Some(Button::new(
            format!("Try: {label}"),
            Action::Room(RoomAction::TryTask),
        ))
    }

    /// Returns the button to the next part of the lesson plan, if the page is in one.
    fn next_part(&self) -> Option<Button> {
        let plan = self.route.plan()?;
        Some(Button::new(
            plan.onward_label(),
            Action::Lesson(LessonAction::Open(plan.at + 1)),
        ))
    }
}
