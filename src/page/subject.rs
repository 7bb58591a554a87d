//! The room's subject: what the visitor follows or attempts. That is a book, a question, an exchange, a dare or a staged case.
//!
//! The caption, the picture, its legend, the meter and the highlighted row of each card all show this one subject.

use std::rc::Rc;

use self::actions::{Actions, Authorship};
use self::cases::Cases;
use self::choices::{Choices, Circumstances};
use self::dare::Dare;
use self::exchange::Tracker;
use self::showcase::Progress;
use crate::analysis::news::News;
use crate::analysis::snapshot::Snapshot;
use crate::command::{Command, Moment};
use crate::message::NodeId;
use crate::page::subject::following::{Choice, Cue, Followed, Follower};
use crate::page::subject::prospect::Prospects;
use crate::runs::history::{History, RunId};
use crate::simulation::Simulation;
use crate::simulation::recording::TimedCommand;

pub(crate) mod action;
pub(crate) mod actions;
pub(crate) mod case;
pub(crate) mod cases;
mod choices;
pub(crate) mod dare;
pub(crate) mod exchange;
pub(crate) mod following;
pub(crate) mod forecast;
pub(crate) mod prospect;
pub(crate) mod recovery;
pub(crate) mod shortcuts;
pub(crate) mod showcase;
pub(crate) mod story;
pub(crate) mod viewpoint;

#[derive(Debug, Default)]
pub(crate) struct Subject {
    choices: Choices,
    follower: Follower,
    pub tracker: Tracker,
    pub cases: Cases,
    pub dare: Option<Dare>,
    /// The label of the task of a protocol's scenario, while the user has done that and nothing else.
    pub done_task: Option<&'static str>,
    /// The step of the replay that was shown last: its index among the acts, and whether it was a loss.
    step: Option<(usize, bool)>,
    /// The number of commands at the last call of [`look`](Self::look); `None` after a jump in time.
    commands: Option<usize>,
    /// The number of commands when the user last chose what to follow or to attempt. That choice is later than all of them.
    pub chosen_after: usize,
    /// The moment of the run at which the user last chose the subject.
    pub chosen_at: Option<Moment>,
    /// The moment of the last look, if the run was paused.
    paused_at: Option<Moment>,
    /// Who has given the commands of a run that was opened with a viewpoint.
    authorship: Option<(RunId, Authorship)>,
}

/// The state of the page, as far as it decides whether the subject may move on.
#[derive(Clone, Copy, Default)]
pub(crate) struct Attention {
    pub is_playing: bool,
    /// The caption is about something that the visitor is trying to do.
    pub is_attempting: bool,
    /// The caption tells a result, and whether that has been there long enough to be read.
    pub has_result: bool,
    pub has_read_result: bool,
    /// The first minute's dare or a protocol's scenario sets the subject, which only a new favourite changes.
    pub is_guided: bool,
}

impl Subject {
    /// Returns the subject after a jump to another state of the run, with the same choice as this one.
    pub(crate) fn after_jump(&self, run: &Simulation, snapshot: &Snapshot) -> Self {
        let mut other = Self::default();
        other.restore(self.choice());
        other.chosen_after = self.chosen_after;
        other.follower.update(run, snapshot, Cue::Time);
        other
    }

    /// Returns who has given the commands of the current run, if a viewpoint has said that. *Undo* makes another run.
    pub(crate) fn authorship(&self, history: &History) -> Option<&Authorship> {
        let (run, authorship) = self.authorship.as_ref()?;
        (*run == history.current().id).then_some(authorship)
    }

    pub(crate) fn is_just_chosen(&self, run: &Simulation) -> bool {
        self.chosen_at == Some(run.moment())
    }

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

    /// Returns whether the picture shows the book that the caption counts. It does in a small room where the visitor has chosen nothing.
    pub(crate) fn goes_by_caption(&self, run: &Simulation) -> bool {
        let is_over = self.tracker.finished_news(run.now()).is_some();
        self.follower.goes_by_caption() && (is_over || self.tracker.exchange().is_none())
    }

    pub(crate) fn set_captioned(&mut self, run: &Simulation, news: Option<News>) {
        self.follower.set_captioned(run, news);
    }

    pub(crate) fn prospects(&self) -> &Prospects {
        &self.follower.prospects
    }

    pub(crate) fn choice(&self) -> Choice {
        self.follower.choice
    }

    /// Returns whether the visitor has chosen a book to follow. Suspected crashes then appear only on the cards, not in the caption.
    pub(crate) fn is_about_book(&self) -> bool {
        self.choice().is_book() && self.followed().is_some()
    }

    /// Returns whether it is who is alive, or who knows whom, because the chosen protocol is about that.
    pub(crate) fn is_about_members(&self, run: &Simulation) -> bool {
        run.is_about_members() && self.choice() == Choice::Automatic
    }

    /// Starts afresh, because the run has jumped in time.
    pub(crate) fn jump(&mut self) {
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

    /// Returns to an earlier choice, as after a reload. Unlike with [`choose`](Self::choose), the caption still names the last action.
    pub(crate) fn restore(&mut self, choice: Choice) {
        self.choices.choose(choice);
        self.follower.choice = choice;
        self.follower.forget();
        // The commands so far are older than this subject.
        self.commands = None;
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
    }

    /// Updates the replayed exchange, and notes whether the showcase's task is done.
    ///
    /// Returns whether the replay has come to another step, for which the caption has to change at once.
    pub(crate) fn track(
        &mut self,
        history: &History,
        actions: Actions<'_>,
        progress: Option<Progress>,
    ) -> bool {
        self.tracker.update(history, actions, progress);
        self.done_task = progress.and_then(Progress::done_task);
        let now = actions.run.now();
        let under_way = self
            .tracker
            .exchange()
            .filter(|exchange| (exchange.start()..exchange.end()).contains(&now));
        let step = under_way
            .and_then(|exchange| exchange.step_at(now))
            .map(|step| (step.act, step.is_loss));
        std::mem::replace(&mut self.step, step) != step
    }

    /// Updates the subject after the run has changed. Returns whether the caption has to change at once.
    pub(crate) fn look(
        &mut self,
        actions: Actions<'_>,
        snapshot: &Snapshot,
        attention: Attention,
    ) -> bool {
        let run = actions.run;
        let count = run.commands().len();
        let seen = self.commands.replace(count).unwrap_or(count);
        let action = actions.last_of_visitor().filter(|_| seen != count);
        if count < self.chosen_after {
            self.chosen_after = 0;
        }

        // What was found a little earlier could differ from what a reload finds at this moment.
        let paused_at = (!attention.is_playing).then(|| run.moment());
        if std::mem::replace(&mut self.paused_at, paused_at) != paused_at && paused_at.is_some() {
            self.follower.prospects = Prospects::default();
            self.cases.forget_search();
        }

        let cue = if action.is_some() {
            Cue::Command
        } else {
            self.cue_of_time(attention)
        };
        if let Some(given) = action {
            self.note_action(run, &given.command, attention);
        }
        self.follower.choice = self.choices.of(run);
        let owner_before = self.followed_owner();
        self.follower.update(run, snapshot, cue);

        let mut new_commands = run.commands().iter().skip(seen);
        let has_moved_on = cue == Cue::Settled && owner_before != self.followed_owner();
        action.is_some() || has_moved_on || new_commands.any(|given| self.is_urgent(run, given))
    }

    fn followed_owner(&self) -> Option<NodeId> {
        self.followed().map(|it| it.audience.news.origin)
    }

    /// Returns the cue for a moment without a command: `Settled` if the subject may move on to newer news, or else `Time`.
    fn cue_of_time(&self, attention: Attention) -> Cue {
        let is_complete = self.followed().is_some_and(|it| it.audience.is_complete());
        let is_done = attention.has_read_result || (!attention.is_playing && is_complete);
        if is_done && self.dare.is_none() && !attention.is_attempting {
            Cue::Settled
        } else {
            Cue::Time
        }
    }

    /// Lets a command of the visitor's set the subject. The command ends a dare if that has its result, or if it gives another node a book.
    fn note_action(&mut self, run: &Simulation, command: &Command, attention: Attention) {
        let changed = News::changed_by(run, command);
        self.dare.take_if(|dare| {
            attention.has_result || changed.is_some_and(|news| news.origin != dare.before.origin)
        });

        let circumstances = Circumstances {
            pictured: self.pictured().map(|it| it.audience.news.origin),
            is_guided: attention.is_guided || self.dare.is_some(),
        };
        self.choices.note(run, command, circumstances);
    }

    /// Returns whether a command of a scenario changes the subject, so that the caption cannot wait until its sentence has been read.
    fn is_urgent(&self, run: &Simulation, given: &TimedCommand) -> bool {
        match given.command {
            Command::Protocol(_) => true,
            Command::Book { .. } | Command::Delete(_) | Command::New { .. } => {
                let origin = News::changed_by(run, &given.command).map(|news| news.origin);
                self.follower.goes_by_caption()
                    || origin.is_some() && origin == self.followed_owner()
            }
            // Any command changes the words around the count of the visitor's book, and that count has to keep up with the meter.
            _ => self.choice().is_book(),
        }
    }
}
