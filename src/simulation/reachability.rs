//! Detects goals that can no longer be met, by computing which nodes can hear of each other.
//!
//! Only certain results are reported. In all other cases the run simply continues.

use super::{Goal, NodeEntry, Schedule, Simulation, Status};
use crate::base::sort;
use crate::command::{Command, Nemesis};
use crate::message::{BookId, NodeId};
use crate::network::{LinkSetting, Loss};
use crate::protocol::Retransmission;
pub(crate) use barriers::Barrier;
pub(crate) use islands::Islands;
pub(crate) use joins::PendingJoin;
pub(crate) use tellers::Tellers;
pub(crate) use ways::{Block, Ways};

mod barriers;
mod islands;
mod joins;
mod tellers;
mod ways;

/// What keeps a run from a goal. The diagnosis in `analysis` finds its cause, and the words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Obstacle {
    EmptyRoom,
    AllDead,
    /// Every node that is not dead is frozen.
    AllFrozen,
    /// No node has a favourite to tell, and none is in flight.
    Silent,
    NoEvents,
    /// `fn answer()` has a mistake.
    ScriptMistake,
    /// No link loses messages.
    NoLoss,
    /// No running node knows the awaited book.
    UnknownBook,
    /// The news of one node cannot reach another.
    Unreachable {
        from: NodeId,
        to: NodeId,
    },
}

impl Simulation {
    /// Returns why a goal can never be met without a command, if that is certain.
    pub(crate) fn obstacle(&self, goal: Goal) -> Option<Obstacle> {
        if self.is_reached(goal) || goal == Goal::Nothing {
            return None;
        }
        if self.members.is_empty() {
            return Some(Obstacle::EmptyRoom);
        }
        // A schedule may remove any obstacle.
        if !self.schedules.all().is_empty() && !self.is_dead_for_good() {
            return None;
        }
        // Messages in flight may still be lost, whatever the state of the nodes.
        let is_still = !matches!(goal, Goal::Loss { .. }) || !self.may_lose_in_flight();
        let are_all = |fits: fn(Status) -> bool| {
            let mut all = self.members.values();
            is_still && all.all(|member| fits(member.status))
        };
        if are_all(|status| status == Status::Dead) {
            return Some(Obstacle::AllDead);
        }
        if are_all(|status| status != Status::Up) {
            return Some(Obstacle::AllFrozen);
        }
        if !matches!(goal, Goal::Loss { .. }) && self.is_silent() {
            return Some(Obstacle::Silent);
        }
        match goal {
            Goal::Nothing | Goal::Mistake { .. } => None,
            Goal::Agreement if self.script_question().is_some() => {
                self.answer_mistake().map(|_| Obstacle::ScriptMistake)
            }
            Goal::Agreement => self.why_no_agreement(),
            Goal::Loss { .. } => self.why_no_loss(),
            Goal::Favourite { node, origin } => {
                self.why_never_learned(node, Some(origin), &Tellers::knowing(self, origin))
            }
            Goal::Title { .. } if self.settings().repick().is_some() => None,
            Goal::Title { node, book } => {
                let ids = self.members.ids();
                let holds = |at: &usize| {
                    self.member(ids[*at]).status != Status::Dead && self.knows_title(ids[*at], book)
                };
                let holders: Vec<usize> = (0..ids.len()).filter(holds).collect();
                let from = holders.first().map(|at| ids[*at]);
                let tellers = Tellers::these(self, holders)
                    .with_copies(self, None, &|message| message.book == book);
                self.why_never_learned(node, from, &tellers)
            }
        }
        .filter(|obstacle| match obstacle {
            Obstacle::Unreachable { to, .. } if self.member(*to).status != Status::Up => true,
            Obstacle::Unreachable { .. } | Obstacle::UnknownBook => !self.may_hide_news(),
            _ => true,
        })
        .or_else(|| self.next_at().is_none().then_some(Obstacle::NoEvents))
    }

    /// Returns whether no node will ever tell another favourite without a command.
    fn is_silent(&self) -> bool {
        let may_tell = |(id, member): (NodeId, &NodeEntry)| {
            member.status == Status::Up
                && (member.node.dissemination().has_news()
                    || matches!(self.retransmission(member, id), Retransmission::By(_)))
        };

        self.settings().repick().is_none()
            && !self.members.iter().any(may_tell)
            && self.hopeful_joins().next().is_none()
            && self
                .network
                .flights_unsorted()
                .all(|flight| flight.packet.rumors().is_empty())
            && !self
                .arriving()
                .any(|flight| self.may_trigger_resend(flight, None))
    }

    /// Returns whether all nodes were killed by a person and no schedule creates or restarts any. Schedules only
    /// restart nodes that they killed.
    fn is_dead_for_good(&self) -> bool {
        let brings = |schedule: &Schedule| match &schedule.plan {
            Nemesis::Every { command, .. } => matches!(
                **command,
                Command::New { .. } | Command::NewMany { .. } | Command::Restart { .. }
            ),
            _ => false,
        };
        let is_dead = |member: &NodeEntry| member.status == Status::Dead && member.by.is_none();
        self.members.values().all(is_dead) && !self.schedules.all().iter().any(brings)
    }

    pub(super) fn knows_title(&self, id: NodeId, book: BookId) -> bool {
        self.members.get(id).is_some_and(|member| {
            let mut rows = member.node.books().iter();
            member.node.favourite() == book || rows.any(|(_, row)| row.book == book)
        })
    }

    fn why_no_agreement(&self) -> Option<Obstacle> {
        let up = self.ids_where(|member| member.status != Status::Dead);
        for to in self.ids_where(|member| member.status == Status::Frozen) {
            // The news of a frozen node says little about the room.
            let lacking = up.iter().filter(|origin| !self.holds_newest(to, **origin));
            if let Some(&from) =
                lacking.min_by_key(|origin| self.member(**origin).status != Status::Up)
            {
                return Some(Obstacle::Unreachable { from, to });
            }
        }

        let ways = Ways::possible(self);
        let reaching_all = ways.reaching_all();
        let mut origins = up.clone();
        origins.retain(|id| {
            self.coverage.holders(*id) < self.coverage.up()
                && self.members.place(*id).is_some_and(|at| !reaching_all[at])
        });
        // News that the first node lacks is the most likely to be blocked.
        sort::sort_by_key(&mut origins, |origin| self.holds_newest(up[0], *origin));

        origins.into_iter().find_map(|from| {
            let mut nodes = self
                .members
                .iter()
                .zip(ways.distances(&Tellers::knowing(self, from)));
            let ((to, _), _) =
                nodes.find(|((_, member), hops)| member.status == Status::Up && hops.is_none())?;
            Some(Obstacle::Unreachable { from, to })
        })
    }

    fn why_no_loss(&self) -> Option<Obstacle> {
        let links = &self.network.links;
        let may_lose =
            links.loss != Loss::NONE || links.special().any(|(_, setting)| loses(&setting));
        (!may_lose && !self.may_lose_in_flight()).then_some(Obstacle::NoLoss)
    }

    /// Returns whether a message in flight may be lost, because it was sent while there was loss.
    fn may_lose_in_flight(&self) -> bool {
        let mut commands = self.commands.iter();
        self.network.in_flight() > 0
            && commands.any(|given| match &given.command {
                Command::Links(setting, _) => loses(setting),
                Command::Nemesis(_) => true,
                _ => false,
            })
    }

    /// Returns why a node can never learn what some tellers know. `from` stands for them.
    fn why_never_learned(
        &self,
        to: NodeId,
        from: Option<NodeId>,
        tellers: &Tellers,
    ) -> Option<Obstacle> {
        let hops = Ways::possible(self).distances(tellers)[self.members.place(to)?];
        hops.is_none().then(|| {
            from.map_or(Obstacle::UnknownBook, |from| Obstacle::Unreachable {
                from,
                to,
            })
        })
    }
}

fn loses(setting: &LinkSetting) -> bool {
    matches!(setting, LinkSetting::Loss(Some(loss)) if *loss != Loss::NONE)
}

#[cfg(test)]
mod tests;
