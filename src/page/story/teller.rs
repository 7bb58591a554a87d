//! The pace of the story: a sentence stays long enough to be read, unless the user acts.

use std::ops::RangeInclusive;
use std::rc::Rc;

use super::dare::Dare;
use super::exchange::Tracker;
use super::path::Step;
use super::results::{self, Sighting};
use super::rules::Cases;
use super::showcase::Progress;
use super::subject::{Circumstances, Subjects};
use super::{Figures, Situation, Story, hidden_rules, preparations, rounds, story};
use crate::base::time::SimTime;
use crate::command::Command;
use crate::display::caption::YOU;
use crate::display::news::News;
use crate::history::runs::History;
use crate::message::NodeId;
use crate::page::room::following::{Choice, Cue, Followed, Follower};
use crate::page::room::prospect::Prospects;
use crate::recording::TimedCommand;
use crate::simulation::Simulation;

/// The least time for which a sentence stays, in real milliseconds.
const STAYS_MS: f64 = 4_000.0;

/// Keeps what the user follows and attempts, and the story that is on the page.
#[derive(Debug, Default)]
pub(crate) struct Storyteller {
    subjects: Subjects,
    follower: Follower,
    pub tracker: Tracker,
    pub cases: Cases,
    /// The label of the task of a protocol's scenario, while the user has done that and nothing else.
    pub done_task: Option<&'static str>,
    /// The act of the step that was told at the last look and whether it was a loss, while an exchange is under way.
    step: Option<(usize, bool)>,
    dare: Option<Dare>,
    shown: Option<Story>,
    /// The time of the first frame with the shown sentences, in the browser's milliseconds.
    shown_ms: Option<f64>,
    /// The shown story has settled, and has been there long enough.
    has_rested: bool,
    /// The number of commands at the last look; `None` after a jump in time.
    commands: Option<usize>,
    /// The number of commands when the user last chose what to follow or to attempt. That choice is later than all of them.
    chosen_after: usize,
}

impl Storyteller {
    pub(crate) fn followed(&self) -> Option<&Rc<Followed>> {
        self.follower.followed()
    }

    /// Returns the news that the picture shows.
    pub(crate) fn pictured(&self) -> Option<&Rc<Followed>> {
        self.follower.pictured()
    }

    /// Returns whether the picture has gone on from the news of a scenario's exchange to other news.
    pub(crate) fn has_left_exchange(&self, run: &Simulation) -> bool {
        let both = self.tracker.finished_news(run.now()).zip(self.pictured());
        both.is_some_and(|(finished, pictured)| finished != pictured.audience.news)
    }

    /// Lets the picture of a small room show what the caption counts, unless the user has chosen otherwise.
    /// If the caption is about no book, the picture shows the `default`.
    pub(crate) fn match_picture(&mut self, situation: Situation<'_>, default: Option<News>) {
        let is_over = self.tracker.finished_news(situation.run.now()).is_some();
        let is_free =
            self.follower.goes_by_caption() && (is_over || self.tracker.exchange().is_none());
        let topic = is_free
            .then(|| self.story(situation).topic.or(default))
            .flatten();
        self.follower.set_captioned(situation.run, topic);
    }

    pub(crate) fn prospects(&self) -> &Prospects {
        &self.follower.prospects
    }

    pub(crate) fn choice(&self) -> Choice {
        self.follower.choice
    }

    /// Returns whether the visitor has made a book the subject. Doubts about who is alive then stay on the cards.
    pub(crate) fn is_about_book(&self) -> bool {
        self.choice().is_book() && self.followed().is_some()
    }

    /// Returns the story on the page.
    pub(crate) fn shown(&self) -> Option<&Story> {
        self.shown.as_ref()
    }

    /// Makes room for the next story at once.
    pub(crate) fn interrupt(&mut self) {
        self.shown = None;
        self.has_rested = false;
    }

    /// Starts afresh, because the run has jumped in time.
    pub(crate) fn jump(&mut self) {
        self.interrupt();
        self.follower.forget();
        self.cases.forget_search();
        self.commands = None;
    }

    /// Follows what the user has chosen.
    pub(crate) fn choose(&mut self, run: &Simulation, choice: Choice) {
        self.restore(choice);
        self.dare = None;
        self.chosen_after = run.commands().len();
    }

    /// Takes up the subject that a run had when it was left. Its last command is still told.
    pub(crate) fn restore(&mut self, choice: Choice) {
        self.subjects.choose(choice);
        self.follower.choice = choice;
        self.follower.forget();
        // The commands so far are older than this subject.
        self.commands = None;
        self.interrupt();
    }

    /// Makes the book in the picture the subject, unless the user has set one.
    pub(crate) fn keep_pictured(&mut self) {
        let pictured = self
            .pictured()
            .filter(|_| self.choice() == Choice::Automatic);
        if let Some(origin) = pictured.map(|it| it.audience.news.origin) {
            self.restore(Choice::BookOf(origin));
        }
    }

    /// Accepts the dare to keep the next favourite of `origin` from `outsider`.
    pub(crate) fn dare(&mut self, run: &Simulation, origin: NodeId, outsider: NodeId) {
        self.dare = News::newest(run, origin).map(|before| Dare { before, outsider });
        self.chosen_after = run.commands().len();
        self.interrupt();
    }

    /// Updates the exchange that is followed. Returns whether it has come to another step, which is told at once.
    pub(crate) fn track(&mut self, history: &History, situation: Situation<'_>) -> bool {
        self.tracker.update(history, situation);
        self.done_task = Progress::of(situation).and_then(Progress::done_task);
        let now = situation.run.now();
        let under_way = self
            .tracker
            .exchange()
            .filter(|exchange| (exchange.start()..exchange.end()).contains(&now));
        let step = under_way
            .and_then(|exchange| exchange.step_at(now))
            .map(|step| (step.act, step.is_loss));
        let is_new = std::mem::replace(&mut self.step, step) != step;
        if is_new {
            self.interrupt();
        }
        is_new
    }

    /// Returns whether the story is that of a step of an exchange.
    pub(crate) fn tells_step(&self) -> bool {
        self.step.is_some()
    }

    fn is_attempting(&self) -> bool {
        self.dare.is_some() || self.shown.as_ref().is_some_and(|story| story.is_attempt)
    }

    /// Takes note of what has happened in the run.
    pub(crate) fn look(&mut self, situation: Situation<'_>, is_playing: bool) {
        let run = situation.run;
        let commands = run.commands().len();
        let seen = self.commands.replace(commands).unwrap_or(commands);
        let is_new = seen != commands;
        let command = situation
            .last_command()
            .filter(|_| is_new && (situation.giver)(commands - 1) == YOU);
        if commands < self.chosen_after {
            self.chosen_after = 0;
        }
        let is_complete = || self.followed().is_some_and(|it| it.audience.is_complete());
        let cue = match command {
            Some(_) => Cue::Command,
            None if !self.is_attempting() && (self.has_rested || !is_playing && is_complete()) => {
                Cue::Settled
            }
            None => Cue::Time,
        };
        if let Some(given) = command {
            let is_over = self
                .shown
                .as_ref()
                .is_some_and(|story| story.outcome.is_some());
            let change = News::changed_by(run, &given.command);
            self.dare.take_if(|dare| {
                is_over || change.is_some_and(|news| news.origin != dare.before.origin)
            });
            self.interrupt();
            self.subjects
                .note(run, &given.command, self.circumstances(situation));
        }
        if is_new {
            self.subjects
                .forget_replaced(commands, |index| (situation.giver)(index) == YOU);
        }
        self.follower.choice = self.subjects.at(commands);
        let topic = |teller: &Self| teller.followed().map(|it| it.audience.news.origin);
        let before = topic(self);
        self.follower.update(run, situation.snapshot, cue);

        // What a scenario or a plan does must not wait for the last sentence to end.
        let is_urgent = |given: &TimedCommand| match given.command {
            Command::Protocol(_) => true,
            Command::Book { .. } | Command::Delete(_) | Command::New { .. } => {
                let origin = News::changed_by(run, &given.command).map(|news| news.origin);
                self.follower.goes_by_caption() || origin.is_some() && origin == topic(self)
            }
            // Any command changes the words around the count of the visitor's book, and that count has to keep up with the meter.
            _ => self.choice().is_book(),
        };
        let has_urgent = run
            .commands()
            .get(seen..)
            .unwrap_or_default()
            .iter()
            .any(is_urgent);
        if has_urgent || cue == Cue::Settled && before != topic(self) {
            self.interrupt();
        }
    }

    fn circumstances(&self, situation: Situation<'_>) -> Circumstances {
        let has_dare = self.dare.is_some()
            || situation.path.is_some_and(|path| {
                path.step == Step::Block && !path.has_stepped_back(situation.run)
            });
        Circumstances {
            pictured: self.pictured().map(|it| it.audience.news.origin),
            has_own_story: has_dare || situation.showcase.is_some(),
        }
    }

    /// Leaves out of a situation what came before the user's choice.
    fn as_chosen<'a>(&self, situation: Situation<'a>) -> Situation<'a> {
        Situation {
            opening: situation.opening.max(self.chosen_after),
            tells_opening_news: self.choice() == Choice::Automatic
                && situation.path.is_none()
                && situation.showcase.is_none(),
            is_about_book: self.is_about_book(),
            is_about_everything: self.choice() == Choice::Everything,
            ..situation
        }
    }

    /// Returns the instants of a period at which the room's story has a result.
    pub(crate) fn results<'a>(
        &self,
        history: &'a History,
        period: RangeInclusive<SimTime>,
        situation: Situation<'a>,
    ) -> impl Iterator<Item = Sighting> + use<'a> {
        results::within(history, period, self.as_chosen(situation), self.choice())
    }

    /// Returns the story of the room as it is now.
    pub(crate) fn story(&self, situation: Situation<'_>) -> Story {
        let progress = Progress::of(situation).filter(|_| self.dare.is_none());
        let situation = Situation {
            tried: progress.and_then(Progress::tried),
            prospects: Some(&self.follower.prospects),
            ..self.as_chosen(situation)
        };
        if let Some(story) = self
            .cases
            .story(situation, self.followed().map(|it| it.audience.news))
        {
            return story;
        }

        let attempt = self
            .dare
            .and_then(|dare| dare.story(situation, [Some(dare.again()), None]))
            .or_else(|| self.tracker.story(situation));
        let is_over = self
            .tracker
            .exchange()
            .is_none_or(|exchange| situation.run.now() >= exchange.end());

        let of_room = || story(situation, self.followed().map(|it| &it.audience));
        let is_of_room = attempt.is_none();
        let mut story = match (attempt, situation.path) {
            (Some(attempt), _) => attempt,
            (None, Some(path)) => path.story(
                situation,
                self.followed().map(|it| it.audience.news.origin),
                of_room,
            ),
            (None, None) => of_room(),
        };
        if !story.is_attempt {
            preparations::remind(situation, &mut story);
        }
        if let Some(audience) = self.followed().map(|it| &it.audience)
            && situation.is_about_book
            && is_of_room
            && story.topic == Some(audience.news)
            && story.aside.is_empty()
            && story.left_out.is_empty()
            && !story.is_trouble
        {
            let of_rounds = || {
                rounds::aside(situation, audience)
                    .unwrap_or_default()
                    .to_owned()
            };
            story.aside = hidden_rules::introduction(situation).unwrap_or_else(of_rounds);
        }
        match progress {
            Some(progress) => progress.explain(story, situation, is_over),
            None => story,
        }
    }

    /// Shows a story at once.
    pub(crate) fn show(&mut self, story: Story) {
        self.shown = Some(story);
        self.shown_ms = None;
        self.has_rested = false;
    }

    /// Shows the numbers of a story, and its sentences if those before have stayed long enough. Returns whether the sentences changed.
    pub(crate) fn advance(&mut self, story: Story, now_ms: f64) -> bool {
        let has_stayed = now_ms - *self.shown_ms.get_or_insert(now_ms) >= STAYS_MS;
        if let Some(shown) = &mut self.shown {
            let is_outdated = match shown.figures {
                Figures::InProgress => false,
                Figures::InLead => shown.topic == story.topic && shown.progress != story.progress,
                Figures::Everywhere => true,
            };
            if is_outdated && !has_stayed {
                *shown = story;
                return false;
            }
            // The progress names the news if the lead does not, so its words depend on the lead.
            let has_same_words =
                shown.lead == story.lead || shown.topic.is_none() || story.outcome.is_some();
            if shown.topic == story.topic
                && (shown.figures, story.figures) != (Figures::InProgress, Figures::Everywhere)
                && has_same_words
                && !shown.progress.is_empty()
                && !story.progress.is_empty()
            {
                shown.progress.clone_from(&story.progress);
            }
            if *shown == story || !has_stayed {
                self.has_rested = has_stayed && shown.outcome.is_some();
                return false;
            }
        }
        self.show(story);
        self.shown_ms = Some(now_ms);
        true
    }
}
