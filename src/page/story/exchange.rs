//! Decides which exchange is followed, and tells its steps.

use std::collections::BTreeSet;
use std::rc::Rc;

use super::showcase::Progress;
use super::{Figures, Offer, Situation, Story};
use crate::base::time::SimTime;
use crate::command::Command;
use crate::display::caption::YOU;
use crate::display::exchange::{Exchange, Target, words};
use crate::display::news::News;
use crate::history::runs::{History, RunId};
use crate::page::action::{Action, RoomAction};

pub(crate) use search::find;

mod search;

/// The most steps of one instant that the caption tells.
const SENTENCES_MAX: usize = 3;

/// What the user wants to follow.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
enum Wish {
    /// The exchange of a protocol's scenario, and nothing in other rooms.
    #[default]
    Automatic,
    Chosen(Target),
    Nothing,
}

/// Keeps the exchange that is followed.
#[derive(Debug, Default)]
pub(crate) struct Tracker {
    wish: Wish,
    exchange: Option<Rc<Exchange>>,
    /// What the exchange was looked for by.
    target: Option<Target>,
    /// The instant at which the user chose it.
    chosen_at: SimTime,
    /// The run and the number of its commands at the last update.
    revision: Option<(RunId, usize)>,
}

impl Tracker {
    pub(crate) fn exchange(&self) -> Option<&Rc<Exchange>> {
        self.exchange.as_ref()
    }

    /// Returns the news of a scenario's own exchange, once that is over.
    pub(super) fn finished_news(&self, now: SimTime) -> Option<News> {
        let exchange = self.exchange.as_ref()?;
        exchange
            .news
            .filter(|_| self.wish == Wish::Automatic && now >= exchange.end())
    }

    /// Follows the exchange for a target. Returns whether there is one; otherwise nothing changes.
    pub(crate) fn choose(&mut self, history: &History, target: Target) -> bool {
        let Some(exchange) = find(history, &target) else {
            return false;
        };
        self.exchange = Some(Rc::new(exchange));
        self.target = Some(target.clone());
        self.wish = Wish::Chosen(target);
        self.chosen_at = history.simulation().now();
        true
    }

    pub(crate) fn stop(&mut self) {
        self.wish = Wish::Nothing;
        self.exchange = None;
        self.target = None;
    }

    /// Looks for the exchange again if the run or what is wanted has changed.
    pub(super) fn update(&mut self, history: &History, situation: Situation<'_>) {
        let run = history.current();
        let progress = Progress::of(situation);
        let revision = (run.id, run.live().commands().len());
        let before = self.revision.replace(revision);
        let has_changed = before != Some(revision);
        let is_by_user =
            || revision.1 > situation.opening && run.command_source(revision.1 - 1) == YOU;
        if has_changed && before.is_some() && is_by_user() {
            // A fault may change the exchange that is under way. News ends the interest in it, as any command does once it is over.
            let is_news = matches!(
                run.live().commands()[revision.1 - 1].command,
                Command::Book { .. } | Command::Send { .. }
            );
            let now = situation.run.now();
            let under_way = self
                .exchange
                .as_ref()
                .filter(|exchange| !is_news && (exchange.start()..exchange.end()).contains(&now));
            self.wish = match (progress, under_way) {
                (Some(Progress::Broken(_)), _) | (_, None) => Wish::Automatic,
                (_, Some(exchange)) => Wish::Chosen(Target::Deed {
                    node: exchange.acts[0].node,
                    at: exchange.acts[0].at,
                }),
            };
        }
        let target = match &self.wish {
            Wish::Automatic => progress.and_then(|progress| progress.target(situation)),
            Wish::Chosen(target) => Some(target.clone()),
            Wish::Nothing => None,
        };
        if has_changed || target != self.target {
            // A task may find the room in a state in which it has less effect.
            let mut wanted = std::iter::successors(target.clone(), Target::weaker);
            self.exchange = wanted
                .find_map(|target| find(history, &target))
                .map(Rc::new);
            self.target = target;
        }
    }

    /// Returns the story of the latest step. A scenario's own exchange leaves the story to the room before and after it.
    pub(super) fn story(&self, situation: Situation<'_>) -> Option<Story> {
        let exchange = self.exchange.as_ref()?;
        let now = situation.run.now();
        let step = exchange.step_at(now)?;
        let story = Story {
            figures: Figures::Everywhere,
            named: vec![exchange.acts[step.act].node],
            ..Story::default()
        };
        // The message that was clicked is told until the next step, and again at the end.
        let is_just_chosen =
            self.chosen_at <= now && exchange.stop_after(self.chosen_at) > Some(now);
        let message = words::chosen_message(situation.run, exchange);
        if let Some(lead) = message.clone().filter(|_| is_just_chosen) {
            return Some(Story { lead, ..story });
        }

        if now < exchange.end() {
            let mut steps = exchange.steps_at(now);
            // Many answers of one kind must not crowd out an objection.
            if steps.len() > SENTENCES_MAX {
                let mut rules = BTreeSet::new();
                steps.retain(|step| rules.insert(exchange.rule_of(step)));
            }

            let rule = exchange
                .rule_of(steps[0])
                .map(|(number, text)| format!("Rule {number}: {text}"));
            return Some(Story {
                lead: words::sentences(steps.iter().copied(), SENTENCES_MAX),
                left_out: rule.filter(|_| steps.len() == 1).unwrap_or_default(),
                ..story
            });
        }

        let (lead, left_out) = match message {
            Some(message)
                if exchange.arrows.len() == 1 && exchange.has_beginning && exchange.has_end =>
            {
                (message, String::new())
            }
            Some(message) => (message, words::total(exchange)),
            None if exchange.has_end => (
                words::total(exchange),
                format!("The last step: {}", step.sentence),
            ),
            None => (words::total(exchange), String::new()),
        };
        matches!(self.wish, Wish::Chosen(_)).then(|| Story {
            lead,
            left_out,
            offer: Some(Offer {
                label: "Watch it again".to_owned(),
                action: Action::Room(RoomAction::ReplayExchange).into(),
            }),
            ..story
        })
    }
}

#[cfg(test)]
mod generated_tests;
#[cfg(test)]
mod tests;
