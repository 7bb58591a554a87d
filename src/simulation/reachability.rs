//! Detects goals that can no longer be met, by computing which nodes can hear of each other.
//!
//! Only certain results are reported. In all other cases the run simply continues.

use std::collections::VecDeque;

use super::resolve::EMPTY_ROOM;
use super::{Goal, NodeEntry, Schedule, Simulation, Status};
use crate::base::sort;
use crate::command::{Command, Nemesis};
use crate::message::{BookId, Message, NodeId, Packet};
use crate::network::{LinkSelector, LinkSetting, Loss};
use islands::ACQUAINTED_MAX;
pub use islands::Islands;

mod islands;

/// The most blocked links that are examined.
const BLOCKED_MAX: usize = 64;

/// What keeps a run from a goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Obstacle {
    /// The reason and what to try, without a full stop.
    pub sentence: String,
    /// The command that removes it, if the sentence names one.
    pub remedy: Option<String>,
}

impl Obstacle {
    fn plain(sentence: impl Into<String>) -> Self {
        Self {
            sentence: sentence.into(),
            remedy: None,
        }
    }

    /// Returns one that says `REASON; COMMAND EFFECT`.
    pub(crate) fn removed_by(reason: &str, command: &str, effect: &str) -> Self {
        Self {
            sentence: format!("{reason}; {command} {effect}"),
            remedy: Some(command.to_owned()),
        }
    }
}

impl Simulation {
    /// Returns why a goal can never be met without a command, if that is certain, and what to try. The text is a
    /// sentence without a full stop.
    #[must_use]
    pub fn why_unreachable(&self, goal: Goal) -> Option<String> {
        self.obstacle(goal).map(|obstacle| obstacle.sentence)
    }

    /// Returns the same with the command that helps.
    pub(crate) fn obstacle(&self, goal: Goal) -> Option<Obstacle> {
        if self.is_reached(goal) || goal == Goal::Nothing {
            return None;
        }
        if self.members.is_empty() {
            return Some(Obstacle::plain(EMPTY_ROOM));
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
            let why = "no node is up, so nothing will change";
            return Some(Obstacle::removed_by(why, "restart all", "brings them back"));
        }
        if are_all(|status| status != Status::Up) {
            let why = "every running node is frozen, so nothing will change";
            return Some(Obstacle::removed_by(why, "thaw", "lets them go on"));
        }
        if !matches!(goal, Goal::Loss { .. }) && self.is_silent() {
            let why = "nobody passes on the news that some nodes lack; give someone a new favourite, or choose another protocol";
            return Some(Obstacle::plain(why));
        }
        match goal {
            Goal::Nothing | Goal::Mistake { .. } => None,
            Goal::Agreement if self.script_question().is_some() => {
                self.answer_mistake().map(|found| {
                    Obstacle::plain(format!(
                        "the script has a mistake: {}",
                        found.mistake.text_with_script_place()
                    ))
                })
            }
            Goal::Agreement => self.why_no_agreement(),
            Goal::Loss { .. } => self.why_no_loss(),
            Goal::Favourite { node, origin } => {
                let holds = |id: NodeId| self.holds_newest(id, origin);
                let says = |packet: &Packet| self.says_newest(packet, origin);
                self.why_never_learned(node, Some(origin), &holds, &says)
            }
            Goal::Title { .. } if self.settings().repick().is_some() => None,
            Goal::Title { node, book } => {
                let holds = |id: NodeId| self.knows_title(id, book);
                let says = |packet: &Packet| packet.rumors().iter().any(|m| m.book == book);
                self.why_never_learned(node, None, &holds, &says)
            }
        }
        .or_else(|| {
            let why =
                "no event is left, so nothing will change; give a command, like set gossip 1s";
            self.next_at().is_none().then(|| Obstacle::plain(why))
        })
    }

    /// Returns whether no node will ever tell another favourite without a command.
    fn is_silent(&self) -> bool {
        let mut flights = self.network.flights_unsorted();
        let is_told = |packet: &Packet| !packet.rumors().is_empty();
        let mut all = self.members.values();
        self.settings().repick().is_none()
            && all.all(|member| !member.node.dissemination().has_news())
            && !flights.any(|flight| is_told(&flight.packet))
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

    fn says_newest(&self, packet: &Packet, origin: NodeId) -> bool {
        let newest = self.members.get(origin).map(|member| member.node.version());
        let is_newest = |m: &Message| m.origin == origin && Some(m.version) == newest;
        packet.rumors().iter().any(is_newest)
    }

    /// Returns, for each node, the nodes that can send to it now, by index in order of creation. Also returns the pairs
    /// of acquaintances with only one open direction, as (blocked sender, receiver).
    fn sources(&self) -> (Vec<Vec<usize>>, Vec<(usize, usize)>) {
        let mut sources: Vec<Vec<usize>> = vec![Vec::new(); self.members.len()];
        let mut blocked = Vec::new();
        let mut acquaint = |a: NodeId, b: NodeId| {
            let (Some(at), Some(other)) = (self.members.place(a), self.members.place(b)) else {
                return;
            };
            // A node makes peers of the nodes it hears of.
            let (there, back) = (self.can_cross(a, b), self.can_cross(b, a));
            if there {
                sources[other].push(at);
            }
            if back {
                sources[at].push(other);
            }
            match (there, back) {
                (false, true) => blocked.push((at, other)),
                (true, false) => blocked.push((other, at)),
                _ => {}
            }
        };
        for (id, member) in self.members.iter() {
            for &peer in self.acquaintances(member) {
                acquaint(id, peer);
            }
        }
        for flight in self.network.flights_unsorted() {
            for named in flight.packet.names().chain(flight.from) {
                acquaint(flight.to, named);
            }
        }
        (sources, blocked)
    }

    /// Returns the nodes, by index, whose news can reach one node through others that are not dead. The node itself is
    /// included.
    ///
    /// Nodes make peers of the nodes they hear of, so all nodes in one group may get to know each other.
    fn reaching(&self, sources: &[Vec<usize>], place: usize) -> Vec<bool> {
        let learns = self.choice.learns_peers() && self.settings().peers() > 0;
        let is_fixed = !learns && self.everybody.is_none();
        let ids = self.members.ids();
        let islands = self.reachable_islands();
        let mut heard = vec![false; ids.len()];
        heard[place] = true;
        let island = islands.of(place);
        let is_near = |at: &usize| *at != place && island.is_some() && islands.of(*at) == island;
        let mut left: Vec<usize> = (0..ids.len()).filter(is_near).collect();
        if !is_fixed && left.len() > ACQUAINTED_MAX {
            return vec![true; ids.len()];
        }
        let mut next = VecDeque::from([place]);
        while let Some(at) = next.pop_front() {
            left.retain(|&source| {
                let leads = if is_fixed {
                    sources[at].contains(&source)
                } else {
                    self.can_cross(ids[source], ids[at])
                };
                if leads {
                    heard[source] = true;
                    next.push_back(source);
                }
                !leads
            });
        }
        heard
    }

    /// Returns whether a matching message can still arrive at one of the nodes, by index, that `to` marks.
    fn is_coming(&self, to: &[bool], says: &dyn Fn(&Packet) -> bool) -> bool {
        let mut flights = self.network.flights_unsorted();
        flights.any(|flight| {
            let place = self.members.place(flight.to);
            self.arrives(flight) && says(&flight.packet) && place.is_some_and(|place| to[place])
        })
    }

    /// Returns an explanation if the news of a node cannot cross a link that is only blocked in that direction, and
    /// this is certain.
    fn why_one_way(&self) -> Option<Obstacle> {
        if self.network.is_symmetric() {
            return None;
        }
        let (sources, mut blocked) = self.sources();
        sort::sort_by_key(&mut blocked, |&(from, to)| (to, from));
        blocked.dedup();
        let ids = self.members.ids();
        let is_dead = |place: usize| self.member(ids[place]).status == Status::Dead;
        let mut last = None;
        for &(from, to) in blocked.iter().take(BLOCKED_MAX) {
            if is_dead(from) || is_dead(to) {
                continue;
            }
            let heard = match last {
                Some((of, heard)) if of == to => heard,
                _ => self.reaching(&sources, to),
            };
            let origin = ids[from];
            let is_present = |place: usize| heard[place] && self.holds_newest(ids[place], origin);
            let says = |packet: &Packet| self.says_newest(packet, origin);
            if !heard[from] && !(0..ids.len()).any(is_present) && !self.is_coming(&heard, &says) {
                return Some(self.explain_division(origin, ids[to]));
            }
            last = Some((to, heard));
        }
        None
    }

    fn why_no_agreement(&self) -> Option<Obstacle> {
        let up = self.ids_where(|member| member.status != Status::Dead);
        let lacks_news = |id: &&NodeId| !up.iter().all(|origin| self.holds_newest(**id, *origin));
        let frozen = self.ids_where(|member| member.status == Status::Frozen);
        if let Some(id) = frozen.iter().find(lacks_news) {
            return self.why_deaf(*id);
        }
        let islands = self.reachable_islands();
        if islands.count() < 2 {
            return self.why_one_way();
        }
        // Finds a favourite that no node of a group knows, while its origin is in another group.
        for (at, (id, _)) in self.members.iter().enumerate() {
            let Some(here) = islands.of(at) else { continue };
            for (place, (origin, _)) in self.members.iter().enumerate() {
                let there = islands.of(place);
                if there.is_none_or(|there| there == here) || self.holds_newest(id, origin) {
                    continue;
                }
                let mut all = self.members.iter().enumerate();
                let is_here = all.any(|(other, (holder, _))| {
                    islands.of(other) == Some(here) && self.holds_newest(holder, origin)
                });
                if !is_here {
                    return Some(self.explain_division(origin, id));
                }
            }
        }
        self.why_one_way()
    }

    /// Explains why a node learns nothing, if it is dead or frozen.
    fn why_deaf(&self, id: NodeId) -> Option<Obstacle> {
        let name = self.name(id);
        Some(match self.members.get(id)?.status {
            Status::Dead => Obstacle::removed_by(
                &format!("{name} is dead and learns nothing"),
                &format!("restart {name}"),
                "brings it back",
            ),
            Status::Frozen => Obstacle::removed_by(
                &format!("{name} is frozen and learns nothing"),
                &format!("thaw {name}"),
                "lets it go on",
            ),
            Status::Up => return None,
        })
    }

    /// Explains what keeps one node's news from another that it cannot reach.
    fn explain_division(&self, from: NodeId, to: NodeId) -> Obstacle {
        let (teller, hearer) = (self.name(from), self.name(to));
        let islands = self.islands();
        let place = |id| self.members.place(id).and_then(|place| islands.of(place));
        if place(from) != place(to) {
            let why = format!("no chain of peers leads from {teller} to {hearer}");
            return Obstacle::removed_by(
                &why,
                &format!("link {teller} {hearer}"),
                "makes them peers",
            );
        }
        let links = &self.network.links;
        let blocked = |why: &str, command: &str, effect| {
            Obstacle::removed_by(
                &format!("news from {teller} cannot reach {hearer}: {why}"),
                command,
                effect,
            )
        };
        if !links.is_whole() {
            blocked("a cut is in the way", "heal", "repairs it")
        } else if let Some((from, to)) = self.network.holds().first() {
            let link = format!("{} -> {}", self.name(*from), self.name(*to));
            blocked(
                "messages there are held",
                &format!("release {link}"),
                "lets them go on",
            )
        } else if let Some(held) = self
            .network
            .flights_unsorted()
            .find(|flight| flight.is_held())
        {
            let number = held.number;
            blocked(
                "messages there are held",
                &format!("message {number} release"),
                "lets one go on",
            )
        } else {
            let lost = |(_, setting): &(LinkSelector, LinkSetting)| loses(setting);
            let which = match links.special().find(lost) {
                None | Some((LinkSelector::Everywhere, _)) => String::new(),
                Some((LinkSelector::Link(from, to), _)) => {
                    format!(" {} -> {}", self.name(from), self.name(to))
                }
                Some((LinkSelector::From(from), _)) => format!(" from {}", self.name(from)),
                Some((LinkSelector::To(to), _)) => format!(" to {}", self.name(to)),
            };
            blocked(
                "all messages there are lost",
                &format!("loss 0%{which}"),
                "lets them through",
            )
        }
    }

    fn why_no_loss(&self) -> Option<Obstacle> {
        let links = &self.network.links;
        let may_lose =
            links.loss != Loss::NONE || links.special().any(|(_, setting)| loses(&setting));
        (!may_lose && !self.may_lose_in_flight())
            .then(|| Obstacle::plain("no link loses messages; try loss 10%"))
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

    /// Explains why a node can never learn something. `holds` returns whether a node knows it, and `says` whether a
    /// packet contains it.
    fn why_never_learned(
        &self,
        node: NodeId,
        origin: Option<NodeId>,
        holds: &dyn Fn(NodeId) -> bool,
        says: &dyn Fn(&Packet) -> bool,
    ) -> Option<Obstacle> {
        if let Some(why) = self.why_deaf(node) {
            return Some(why);
        }
        let (sources, _) = self.sources();
        let heard = self.reaching(&sources, self.members.place(node)?);
        let mut holders = self.ids_where(|member| member.status != Status::Dead);
        holders.retain(|id| holds(*id));
        let is_heard = |id: &NodeId| self.members.place(*id).is_some_and(|place| heard[place]);
        if holders.iter().any(is_heard) || self.is_coming(&heard, says) {
            return None;
        }
        match (holders.as_slice(), origin) {
            ([], Some(origin)) => {
                let origin = self.name(origin);
                let why =
                    format!("{origin} is dead, and no running node knows its newest favourite");
                Some(Obstacle::removed_by(
                    &why,
                    &format!("restart {origin}"),
                    "brings it back",
                ))
            }
            ([], None) => Some(Obstacle::plain(
                "no running node knows that book; make it someone's favourite first",
            )),
            ([first, ..], _) => {
                let from = origin.filter(|origin| holders.contains(origin));
                Some(self.explain_division(from.unwrap_or(*first), node))
            }
        }
    }
}

fn loses(setting: &LinkSetting) -> bool {
    matches!(setting, LinkSetting::Loss(Some(loss)) if *loss != Loss::NONE)
}

#[cfg(test)]
mod tests;
