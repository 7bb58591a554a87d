//! What the page says: the caption, refusals, and announcements for screen readers.

use super::Model;
use super::echo::Echo;
use crate::base::english::capital;
use crate::base::time::SimTime;
use crate::display::caption;
use crate::display::question::QuestionView;
use crate::page::notices::{self, Words};
use crate::page::story::Story;
use crate::scenario::showcase::Showcase;
use std::rc::Rc;

/// The caption's addition where an opened run ends.
const ENDED: &str = "The recording ends here; press Play to go on.";
/// The longest error about something that cannot be opened, in characters.
const SENTENCE_CHARS_MAX: usize = 300;

impl Model {
    pub(super) fn refresh_words(&mut self) {
        let is_playing = self.session.playback.is_playing;
        if self.is_in_short_seek() {
            return;
        }
        if let Some(words) = self.progress_caption() {
            self.texts.words = words;
            return;
        }
        self.texts.task = self.open_task();
        if is_playing && self.story.teller.shown().is_some() {
            return;
        }
        let run = self.session.run();
        let opening = self.session.history.beginning().commands().len();
        let is_at_start =
            run.now() == SimTime::ZERO && run.events() == 0 && run.commands().len() <= opening;
        // A bare title is not worth the first seconds of the story.
        let has_introduction = !is_playing || !self.session.story.is_empty();
        if is_at_start
            && has_introduction
            && !self.is_rewound_to_nobody()
            && self.path_in_sight().is_none()
        {
            return self.introduce();
        }
        let mut story = self.current_story();
        let is_outranked = story.is_attempt || story.is_trouble || self.story.teller.tells_step();
        if let Some(incident) = self.incident().filter(|_| !is_outranked) {
            // A remedy that is offered needs its reason.
            let has_remedy =
                story.offer.is_some() && !story.left_out.is_empty() && story.outcome.is_some();
            let incident = if has_remedy {
                format!("{incident} {}", story.left_out)
            } else {
                incident
            };
            story = Story {
                offer: story.offer,
                named: story.named,
                aside: story.aside,
                ..Story::plain(incident)
            };
        }
        if let Some(advice) = self.advice_while_paused(&story).filter(|_| !is_playing) {
            story.left_out = format!("{} {advice}", story.left_out)
                .trim_start()
                .to_owned();
        }
        self.show_story(story);
    }

    /// Returns whether the room is empty only because its people come later.
    fn is_rewound_to_nobody(&self) -> bool {
        self.session.run().members().is_empty() && !self.strip.is_live
    }

    /// Returns how to go on from the end of a recording, or from the start of a room that the user builds or changes.
    fn advice_while_paused(&self, story: &Story) -> Option<&'static str> {
        let is_built_by_user = self.session.scenario.is_some()
            && self.session.history.beginning().members().is_empty();
        let has_acted = self.strip.is_live && self.strip.can_undo && !story.is_attempt;
        if self.is_at_recorded_end() {
            Some(ENDED)
        } else if !is_built_by_user && !has_acted || self.session.run().now() > SimTime::ZERO {
            None
        } else if self.strip.is_live {
            // Time would pass without a message.
            let can_gossip = !story.is_trouble && self.snapshot.summary.up > 1;
            can_gossip.then_some("Press Start to let time run.")
        } else {
            Some("Press Start to replay your commands, or press Start afresh.")
        }
    }

    /// Returns the first two sentences of the scenario's text.
    fn opening_sentences(&self) -> String {
        let first = self.session.story.first().map_or("", String::as_str);
        let sentences: String = first.split_inclusive(". ").take(2).collect();
        sentences.trim_end().to_owned()
    }

    /// Returns what the room is about, for the caption's second line, until a command that is not the scenario's own changes the room.
    pub(crate) fn premise(&self) -> Option<String> {
        let history = &self.session.history;
        let mut later = history.beginning().commands().len()..self.session.run().commands().len();
        if !later.all(|index| history.current().is_by_scenario(index))
            || self.is_rewound_to_nobody()
        {
            return None;
        }

        let premise = self
            .showcase()
            .map_or_else(|| self.opening_sentences(), Showcase::idea);
        // The introduction says it already.
        (!self.texts.words.text.ends_with(&self.opening_sentences())).then_some(premise)
    }

    /// Shows the beginning of the scenario's text.
    fn introduce(&mut self) {
        let title = &self.session.title;
        let stop = if title.ends_with(['?', '!', '.']) {
            ""
        } else {
            "."
        };
        let lead = format!("{title}{stop}");
        let notes = self
            .session
            .notes
            .iter()
            .map(|note| capital(note) + ".")
            .collect();
        let offer = self
            .task_offer()
            .filter(|_| !self.session.playback.is_playing);
        self.show_story(Story {
            lead,
            offer,
            ..Story::plain(self.opening_sentences())
        });
        self.texts.words.notes = notes;
    }

    /// Returns the caption with the notes on what was opened that it does not contain already.
    pub(crate) fn caption_with_notes(&self) -> Words {
        let mut words = self.texts.words.clone();
        let later = self.texts.notes.iter().map(|note| capital(note) + ".");
        for note in std::mem::take(&mut words.notes).into_iter().chain(later) {
            if !words.text.contains(&note) && !words.notes.contains(&note) {
                words.notes.push(note);
            }
        }
        words
    }

    /// Returns the story that a caption tells, unless the caption is empty or has buttons of its own.
    pub(crate) fn story_in(&self, words: &Words) -> Option<&Story> {
        let story = self.story.teller.shown();
        story.filter(|_| words.buttons.is_empty() && !words.text.is_empty())
    }

    /// Replaces the caption at once.
    pub(super) fn caption(&mut self, text: String) {
        self.show_story(Story::plain(text));
    }

    /// Describes a message that the user has just handled, or the event at which a paused run stands.
    fn incident(&self) -> Option<String> {
        let history = &self.session.history;
        let opening = history.beginning().commands().len();
        let giver = |place| history.current().command_source(place);
        let run = self.session.run();
        let by_hand = caption::message_by_hand(run, &self.snapshot, opening, &giver);
        if self.session.playback.is_playing {
            return by_hand;
        }
        by_hand.or_else(|| caption::incident(run, &self.snapshot))
    }

    pub(super) fn state_in_words(&self) -> String {
        let run = self.session.run();
        let round = run
            .settings()
            .gossip()
            .map(|_| run.now().as_micros() / run.round().as_micros().max(1));
        let question = if self.is_under_judge() {
            QuestionView::without_verdict(run)
        } else {
            QuestionView::of(run)
        };
        let state = notices::state_with_question(&run.summary(), round, question.as_ref());
        if self.is_at_recorded_end() {
            format!("{state} {ENDED}")
        } else {
            state
        }
    }

    /// Returns whether the position is where the run ended when it was recorded.
    fn is_at_recorded_end(&self) -> bool {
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
            self.caption(format!("{}.", capital(&why)));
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
