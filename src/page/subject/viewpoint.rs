//! What a run cannot tell about how it was seen: who has given its commands, and what the subject was.
//!
//! With it, a paused moment has the same caption after a reload and from a shared link. A tab's notes keep it, and *Share* adds it to the
//! address as the parameter `seen`. Its format is private: one that cannot be read, or does not fit the run, is ignored.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use serde::{Deserialize, Serialize};

use super::Subject;
use super::actions::{Actions, Authorship};
use super::case::{Case, Harm, is_preparation};
use super::dare::Dare;
use super::exchange::Wish;
use crate::analysis::news::News;
use crate::base::time::SimTime;
use crate::command::Command;
use crate::message::NodeId;
use crate::page::rules::switches::Rule;
use crate::page::subject::following::Choice;
use crate::runs::history::History;
use crate::simulation::Simulation;
use crate::simulation::recording::TimedCommand;

#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
#[serde(default)]
pub(crate) struct Viewpoint {
    /// The time of the run. It fits only a run with this time, and with the number of commands in `authors`.
    at: SimTime,
    authors: Authorship,
    #[serde(skip_serializing_if = "is_default")]
    choice: Choice,
    /// The owner of the book that a large room follows by itself.
    #[serde(skip_serializing_if = "is_default")]
    origin: Option<NodeId>,
    /// The number of commands that came before the subject was chosen.
    #[serde(skip_serializing_if = "is_default")]
    after: usize,
    #[serde(skip_serializing_if = "is_default")]
    is_just_chosen: bool,
    #[serde(skip_serializing_if = "is_default")]
    exchange: (Wish, SimTime),
    #[serde(skip_serializing_if = "is_default")]
    dare: Option<Dare>,
    #[serde(skip_serializing_if = "is_default")]
    case: Option<StagedCase>,
    /// The indexes of the commands with which cases have prepared the room.
    #[serde(skip_serializing_if = "is_default")]
    prepared: Vec<usize>,
    /// The caption is the greeting of the home page, which only the first minute has.
    #[serde(skip_serializing_if = "is_default")]
    pub is_greeted: bool,
}

/// A [`Case`] without what the run has: its commands and its title.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
struct StagedCase {
    rule: Rule,
    harm: Harm,
    news: News,
    result_at: SimTime,
    first: usize,
    count: usize,
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

impl Viewpoint {
    pub(crate) fn of(subject: &Subject, actions: Actions<'_>) -> Self {
        let run = actions.run;
        let followed = subject.followed().map(|it| it.audience.news.origin);
        let case = subject.cases.running_in(run).map(|case| StagedCase {
            rule: case.rule,
            harm: case.harm,
            news: case.news,
            result_at: case.result_at,
            first: case.first,
            count: case.commands.len(),
        });

        Self {
            at: run.now(),
            authors: actions.authorship(),
            choice: subject.choice(),
            origin: followed.filter(|_| subject.choice() == Choice::Automatic),
            after: subject.chosen_after,
            is_just_chosen: subject.is_just_chosen(run),
            exchange: (subject.tracker.wish.clone(), subject.tracker.chosen_at),
            dare: subject.dare,
            case,
            prepared: subject.cases.prepared_in(run),
            is_greeted: false,
        }
    }

    /// Returns the same for somebody else, who has no first minute. `first_mentioned` and `dare` are those that the caption has now.
    pub(crate) fn for_others(self, first_mentioned: usize, dare: Option<Dare>) -> Self {
        let after = if first_mentioned > self.authors.set_up {
            first_mentioned
        } else {
            0
        };
        Self {
            authors: self.authors.for_others(),
            after,
            dare,
            ..self
        }
    }

    /// Returns the same for a run whose set-up has gained some commands.
    pub(crate) fn with_longer_set_up(mut self, gained: usize) -> Self {
        self.authors.lengthen_set_up(gained);
        let later = (self.after > 0).then_some(&mut self.after);
        let first_of_case = self.case.as_mut().map(|case| &mut case.first);
        for index in later
            .into_iter()
            .chain(first_of_case)
            .chain(&mut self.prepared)
        {
            *index = index.saturating_add(gained);
        }
        self
    }

    /// Returns whether a run opens with this viewpoint anyway.
    pub(crate) fn is_plain(&self) -> bool {
        let plain = Self {
            at: self.at,
            authors: self.authors.clone(),
            origin: self.origin,
            ..Self::default()
        };
        *self == plain && !self.authors.has_visitors() && self.at == SimTime::ZERO
    }

    pub(crate) fn encode(&self) -> String {
        BASE64.encode(
            serde_json::to_string(self).expect("BUG: a chosen exchange can always be written"),
        )
    }

    pub(crate) fn decode(text: &str) -> Option<Self> {
        serde_json::from_slice(&BASE64.decode(text).ok()?).ok()
    }

    /// Returns the subject of the current run; `None` if the viewpoint belongs to another run or moment.
    pub(crate) fn subject(self, history: &History) -> Option<Subject> {
        let run = history.simulation();
        let count = run.commands().len();
        if (self.at, self.authors.count) != (run.now(), count)
            || self.after > count
            || self.authors.set_up > count
        {
            return None;
        }

        let mut subject = Subject::default();
        subject.restore(self.choice);
        subject.follower.resume(self.origin);
        subject.authorship = Some((history.current().id, self.authors));
        subject.chosen_after = self.after;
        subject.chosen_at = self.is_just_chosen.then(|| run.moment());
        (subject.tracker.wish, subject.tracker.chosen_at) = self.exchange;
        subject.dare = self.dare.filter(|dare| dare.fits(run));
        subject.cases.staged = self.case.and_then(|case| case.restored(history));
        for index in self.prepared {
            let command = &run.commands().get(index)?.command;
            subject
                .cases
                .preparations
                .push((index, is_preparation(command).then(|| command.clone())?));
        }
        Some(subject)
    }
}

impl StagedCase {
    /// Returns the case with the commands that the run has had, and those that it has planned.
    fn restored(self, history: &History) -> Option<Case> {
        let run = history.simulation();
        let planned = history
            .current()
            .to_come()
            .into_iter()
            .map(|(moment, command)| TimedCommand {
                moment,
                command: command.clone(),
            });
        let commands = Vec::from_iter(
            run.commands()
                .get(self.first..)?
                .iter()
                .cloned()
                .chain(planned)
                .take(self.count),
        );
        let title = commands
            .iter()
            .rev()
            .find_map(|given| match &given.command {
                Command::Book { title, .. } => Some(title.clone()),
                _ => None,
            })?;

        let Self {
            rule,
            harm,
            news,
            result_at,
            first,
            ..
        } = self;
        self.has_its_nodes_in(run).then_some(Case {
            rule,
            harm,
            lines: Vec::new(),
            news,
            title,
            result_at,
            first,
            commands,
        })
    }

    fn has_its_nodes_in(&self, run: &Simulation) -> bool {
        let is_member = |node| run.members().get(node).is_some();
        let lacks_outsider = matches!(self.harm, Harm::Missed(outsider) if !is_member(outsider));
        is_member(self.news.origin) && !lacks_outsider
    }
}
