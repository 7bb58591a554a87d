//! Decides which exchange is followed.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use super::actions::Actions;
use super::showcase::Progress;
use crate::analysis::exchange::{Exchange, Target};
use crate::analysis::news::News;
use crate::base::time::SimTime;
use crate::command::Command;
use crate::runs::history::{History, RunId};

pub(crate) use search::find;

mod search;

/// What the user wants to follow.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
pub(super) enum Wish {
    /// The exchange of a protocol's scenario, and nothing in other rooms.
    #[default]
    Automatic,
    Chosen(Target),
    Nothing,
}

/// Keeps the exchange that is followed.
#[derive(Debug, Default)]
pub(crate) struct Tracker {
    pub(super) wish: Wish,
    exchange: Option<Rc<Exchange>>,
    /// What the exchange was looked for by.
    target: Option<Target>,
    /// The instant at which the user chose it.
    pub(super) chosen_at: SimTime,
    /// The run and the number of its commands at the last update.
    revision: Option<(RunId, usize)>,
}

impl Tracker {
    pub(crate) fn exchange(&self) -> Option<&Rc<Exchange>> {
        self.exchange.as_ref()
    }

    /// Returns whether the visitor has chosen the exchange. Otherwise it is that of a protocol's scenario.
    pub(crate) fn is_chosen(&self) -> bool {
        matches!(self.wish, Wish::Chosen(_))
    }

    /// Returns whether the exchange has had no step since the visitor chose it.
    pub(crate) fn is_just_chosen(&self, now: SimTime) -> bool {
        let next_step_at = self
            .exchange
            .as_ref()
            .and_then(|exchange| exchange.stop_after(self.chosen_at));
        self.chosen_at <= now && next_step_at > Some(now)
    }

    /// Returns whether no exchange is still to end.
    pub(crate) fn is_over(&self, now: SimTime) -> bool {
        self.exchange
            .as_ref()
            .is_none_or(|exchange| now >= exchange.end())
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
    pub(super) fn update(
        &mut self,
        history: &History,
        actions: Actions<'_>,
        progress: Option<Progress>,
    ) {
        let run = history.current();
        let revision = (run.id, run.live().commands().len());
        let before = self.revision.replace(revision);
        let has_changed = before != Some(revision);
        let is_by_user = || revision.1 > actions.set_up && actions.is_by_visitor(revision.1 - 1);
        if has_changed && before.is_some() && is_by_user() {
            // A fault may change the exchange that is under way. News ends the interest in it, as any command does once it is over.
            let is_news = matches!(
                run.live().commands()[revision.1 - 1].command,
                Command::Book { .. } | Command::Send { .. }
            );
            let now = actions.run.now();
            let under_way = self
                .exchange
                .as_ref()
                .filter(|exchange| !is_news && (exchange.start()..exchange.end()).contains(&now));
            self.wish = match (progress, under_way) {
                (Some(Progress::TaskDone(_)), _) | (_, None) => Wish::Automatic,
                (_, Some(exchange)) => Wish::Chosen(Target::Deed {
                    node: exchange.acts[0].node,
                    at: exchange.acts[0].at,
                }),
            };
        }
        let target = match &self.wish {
            Wish::Automatic => progress.and_then(|progress| progress.target(actions)),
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
}

#[cfg(test)]
mod generated_tests;
#[cfg(test)]
mod geometry_tests;
#[cfg(test)]
mod tests;
