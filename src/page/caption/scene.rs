//! Gathers what the caption has to know of the page.

use super::facts::{Halt, Opening, PageFacts};
use super::page::RECORDING_ENDS;
use super::parts::Button;
use crate::analysis::notices;
use crate::analysis::question::QuestionView;
use crate::base::time::SimTime;
use crate::page::action::{Action, Place};
use crate::page::first_minute::path::Path;
use crate::page::lesson::action::LessonAction;
use crate::page::room::action::RoomAction;
use crate::page::room::rounds::watchable_round;
use crate::page::route::Route;
use crate::page::subject::story::Story;
use crate::runs::session::Session;
use crate::runs::showcase::Showcase;
use crate::runs::timeline::Strip;

/// The session as the page shows it.
pub(crate) struct Scene<'a> {
    pub session: &'a Session,
    pub route: &'a Route,
    pub story: &'a Story,
    pub strip: &'a Strip,
    pub path: Option<&'a Path>,
}

impl<'a> Scene<'a> {
    /// Returns the facts that follow from it. Those of single features are left out.
    pub(crate) fn facts(&self) -> PageFacts<'a> {
        let run = self.session.run();
        PageFacts {
            is_playing: self.session.playback.is_playing,
            work: None,
            notice: None,
            opening: self
                .opening_texts()
                .filter(|_| !self.story.subject.is_just_chosen(run)),
            premise: self.premise(),
            halt: self.halt(),
            stored_run: None,
            ruling: None,
            task: task_button(self.story, self.session),
            showcase: self.session.showcase(),
            lecture: self
                .route
                .showcase()
                .map(|_| self.session.history.beginning()),
            next_part: self.next_part(),
            path: self.path,
            is_under_judge: false,
            is_beside_editor: self.route.place() == Place::Write,
            has_round_bars: watchable_round(run, self.session.playback.speed()).is_some(),
        }
    }

    /// Returns the texts with which the scenario begins, while the run stands at its start.
    fn opening_texts(&self) -> Option<Opening<'a>> {
        let run = self.session.run();
        let set_up = self.story.actions(&self.session.history).set_up;
        let is_at_start =
            run.now() == SimTime::ZERO && run.events() == 0 && run.commands().len() <= set_up;
        // A bare title is not worth the first seconds of a run.
        let has_introduction = !self.session.playback.is_playing || !self.session.story.is_empty();
        let is_shown =
            is_at_start && has_introduction && !self.is_rewound_to_nobody() && self.path.is_none();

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
        let actions = self.story.actions(&self.session.history);
        let mut later = actions.set_up..actions.run.commands().len();
        let is_untouched = later.all(|index| actions.is_by_scenario(index));
        (is_untouched && !self.is_rewound_to_nobody()).then(|| {
            self.session
                .showcase()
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
        if self.session.is_at_recorded_end() {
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

    /// Returns the button to the next part of the lesson plan, if the page is in one.
    fn next_part(&self) -> Option<Button> {
        let plan = self.route.plan()?;
        Some(Button::new(
            plan.onward_label(),
            Action::Lesson(LessonAction::Open(plan.at + 1)),
        ))
    }
}

/// Returns the state of the run, for screen readers.
pub(crate) fn state_in_words(session: &Session, is_under_judge: bool) -> String {
    let run = session.run();
    let round = run.settings().gossip().map(|_| run.rounds_passed());
    let question = if is_under_judge {
        QuestionView::without_verdict(run)
    } else {
        QuestionView::of(run)
    };
    let state = notices::state_with_question(&run.summary(), round, question.as_ref());
    if session.is_at_recorded_end() {
        format!("{state} {RECORDING_ENDS}")
    } else {
        state
    }
}

pub(crate) fn task_button(story: &Story, session: &Session) -> Option<Button> {
    let (label, _) = story.open_task(session)?;
    Some(Button::new(
        format!("Try: {label}"),
        Action::Room(RoomAction::TryTask),
    ))
}
