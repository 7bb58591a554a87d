//! Why nodes lack a rumor: first by the state of the room, then by what the log says of its copies.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use uuid::Uuid;

use super::{
    Cause, Diagnosis, Forgetting, LostCopy, Outlook, Silence, blocks, false_rows, gap_in_log,
    is_long_ago, is_quiet, scripts,
};
use crate::base::time::SimTime;
use crate::message::{Message, NodeId, Packet};
use crate::network::Flight;
use crate::protocol::settings::{EXPIRE, VERSIONS};
use crate::protocol::{Forwarding, Retransmission, Verdict};
use crate::simulation::journal::EventKind;
use crate::simulation::{Simulation, Status, Tellers, Ways};

/// Adds the cause for each node that lacks the newest favourite of `origin`, or for `only` one of them.
pub(super) fn examine(
    run: &Simulation,
    origin: NodeId,
    only: Option<NodeId>,
    diagnosis: &mut Diagnosis,
) {
    let Some(rumor) = Rumor::of(run, origin, only) else {
        return;
    };
    let mut log = None;
    let hops_from_holders =
        LazyCell::new(|| blocks::usual_ways(run).distances(&Tellers::knowing(run, origin)));
    for (at, (id, member)) in run.members().iter().enumerate() {
        let (cause, outlook) = match member.status {
            _ if rumor.has[at] || only.is_some_and(|only| only != id) => continue,
            Status::Frozen => (Cause::Frozen, Outlook::Stopped),
            Status::Dead => (Cause::Dead, Outlook::Stopped),
            // The dead are not to blame if running nodes that have the rumor could pass it on.
            Status::Up
                if rumor.is_behind_the_dead(at)
                    && hops_from_holders[at].is_some()
                    && let found @ (Cause::LostInterest { .. }, _) =
                        rumor.by_log(at, log.get_or_insert_with(|| Log::of(&rumor))) =>
            {
                found
            }
            Status::Up => rumor
                .by_state(at)
                .unwrap_or_else(|| rumor.by_log(at, log.get_or_insert_with(|| Log::of(&rumor)))),
        };
        // A schedule may remove any obstacle.
        let best = if run.schedules().all().is_empty() {
            Outlook::Never
        } else {
            Outlook::Stopped
        };
        diagnosis.add(id, cause, outlook.min(best));
    }
}

/// A rumor, and the state of the room that matters to it. Lists are by node, in order of creation.
struct Rumor<'a> {
    run: &'a Simulation,
    origin: NodeId,
    version: u64,
    born_at: SimTime,
    has: Vec<bool>,
    /// The copies that may arrive at running nodes.
    copies: Vec<&'a Flight>,
    /// What keeps it from each node, if peers and faults show that.
    blocks: Vec<Option<Cause>>,
    /// Whether a node that still tells it, or a copy, may find a way to each node.
    may_reach: Vec<bool>,
    /// All running nodes that still tell it lack the room for it.
    is_crowded_out: bool,
    flood: Option<Flood>,
    /// A node has heard it within the last round, and copies are in flight.
    is_spreading: bool,
}

/// The reach of a rumor that its origin floods in every round.
struct Flood {
    distances: Vec<Option<u32>>,
    /// A node at which the TTL runs out.
    last: Option<NodeId>,
    /// The outlook of the nodes beyond it.
    beyond: Outlook,
}

impl<'a> Rumor<'a> {
    fn of(run: &'a Simulation, origin: NodeId, only: Option<NodeId>) -> Option<Self> {
        let members = run.members();
        let mut rumor = Self {
            run,
            origin,
            version: run.favourite_of(origin)?.1,
            born_at: members
                .get(origin)
                .map_or(SimTime::ZERO, |it| it.node.picked_at()),
            has: members
                .ids()
                .iter()
                .map(|id| run.holds_newest(*id, origin))
                .collect(),
            copies: Vec::new(),
            blocks: vec![None; members.len()],
            may_reach: vec![true; members.len()],
            is_crowded_out: false,
            flood: None,
            is_spreading: false,
        };
        rumor.copies = run
            .arriving()
            .filter(|flight| rumor.is_in(&flight.packet))
            .collect();

        let running = || {
            members
                .iter()
                .enumerate()
                .filter(|(_, (_, member))| member.status == Status::Up)
        };
        let lacking = running()
            .filter(|(at, (id, _))| !rumor.has[*at] && only.is_none_or(|only| only == *id));
        let lacking = lacking.map(|(at, _)| at).collect();
        let ways = blocks::usual_ways(run);
        rumor.find_blocks(&ways, lacking);
        rumor.find_swapped_links();
        rumor.flood = rumor.flood(&ways);

        let holders = running().filter(|(at, _)| rumor.has[*at]);
        let mut telling = holders
            .map(|(_, (_, member))| run.retransmission(member, origin))
            .filter(|it| *it != Retransmission::Never)
            .peekable();
        rumor.is_crowded_out =
            telling.peek().is_some() && telling.all(|it| it == Retransmission::IfThereIsRoom);

        let rows = members
            .values()
            .filter_map(|it| it.node.books().get(origin));
        let mut heard = rows.filter(|row| row.version == rumor.version);
        rumor.is_spreading = !rumor.copies.is_empty()
            && heard.any(|row| run.now().since(row.heard_at) < run.round());
        Some(rumor)
    }

    fn is(&self, message: &Message) -> bool {
        let favourite = || self.run.favourite_of(self.origin);
        message.origin == self.origin && favourite() == Some((message.book, message.version))
    }

    fn is_in(&self, packet: &Packet) -> bool {
        packet.rumors().iter().any(|message| self.is(message))
    }

    /// Finds what keeps it from some running nodes.
    fn find_blocks(&mut self, ways: &Ways<'_>, mut nodes: Vec<usize>) {
        let run = self.run;
        let origin = self.origin;
        let active = Tellers::active(run, origin);
        let mut blocks = ways.blocks(&active, &nodes);
        self.blocks = scripts::unanswered(run, &active, &nodes);
        nodes.retain(|at| blocks[*at].is_some());
        if nodes.is_empty() {
            return;
        }
        self.may_reach = Ways::possible(run)
            .distances(&active)
            .iter()
            .map(Option::is_some)
            .collect();

        // An obstacle before a node that still tells it comes first: removing that is enough.
        let is_direct = !run.forwards_news() && run.members().get(origin).is_some();
        let is_unknown = !self.has.contains(&true);
        for &at in &nodes {
            self.blocks[at] = match blocks[at].take().and_then(Cause::of) {
                None if is_unknown => Some(Cause::TellersDown([origin].into())),
                None if is_direct && !run.can_tell(origin, run.members().ids()[at]) => {
                    Some(Cause::NotForwarded(origin))
                }
                cause => cause,
            };
        }
        nodes.retain(|at| self.blocks[*at].is_none());
        if nodes.is_empty() {
            return;
        }

        // Only its origin repeats a flood, so a new link has to start there.
        let tellers = if run.choice().about().floods {
            active
        } else {
            Tellers::knowing(run, origin)
        };
        let mut causes = blocks::causes(run, &tellers, &nodes);
        for at in nodes {
            self.blocks[at] = causes[at].take();
        }
    }

    /// Finds the nodes whose ways lead over links that are gone whenever news could use them.
    fn find_swapped_links(&mut self) {
        let Some(ways) =
            Ways::after_swaps(self.run).filter(|_| blocks::has_membership_settled(self.run))
        else {
            return;
        };

        for (at, hops) in ways
            .distances(&Tellers::active(self.run, self.origin))
            .into_iter()
            .enumerate()
        {
            if hops.is_none() && self.may_reach[at] {
                self.blocks[at].get_or_insert(Cause::NoLastingWay(self.origin));
            }
        }
    }

    /// Returns whether a node may still get it.
    fn outlook(&self, at: usize) -> Outlook {
        let run = self.run;
        if !self.may_reach[at] {
            return if run.may_renew_news() || run.may_hide_news() {
                Outlook::Stopped
            } else {
                Outlook::Never
            };
        }

        let has_timers = !run.choice().about().floods && run.next_at().is_some();
        if run.settings().gossip().is_some() || has_timers || !self.copies.is_empty() {
            Outlook::Open
        } else {
            Outlook::Stopped
        }
    }

    fn flood(&self, ways: &Ways<'_>) -> Option<Flood> {
        let run = self.run;
        let members = self.run.members();
        run.settings()
            .gossip()
            .filter(|_| run.choice().about().floods && !run.is_switched_off(EXPIRE))?;
        let distances = ways.distances(&Tellers::these(run, vec![members.place(self.origin)?]));
        let ttl = u32::from(run.settings().ttl());
        // A copy that was sent by hand, or under other settings, may go farther.
        let goes_farther = |flight: &&Flight| {
            let links = members.place(flight.to).and_then(|at| distances[at]);
            links
                .zip(flight.packet.rumor())
                .is_none_or(|(links, copy)| links + u32::from(copy.ttl) > ttl + 1)
        };
        let is_open = run.may_gain_peers() || self.copies.iter().any(goes_farther);
        let is_next = |id: &NodeId| {
            members
                .place(*id)
                .is_some_and(|at| distances[at] == Some(ttl + 1))
        };
        let mut all = members.iter().zip(&distances);
        let last = all.find(|((_, member), links)| {
            **links == Some(ttl) && member.node.peers().iter().any(is_next)
        });
        Some(Flood {
            last: last.map(|((id, _), _)| id),
            beyond: if is_open {
                Outlook::Open
            } else {
                Outlook::Never
            },
            distances,
        })
    }

    fn is_behind_the_dead(&self, at: usize) -> bool {
        let is_dead = |id: &NodeId| self.run.status_of(*id) == Some(Status::Dead);
        matches!(&self.blocks[at], Some(Cause::Behind(down)) if down.iter().all(is_dead))
    }

    /// Returns the cause for a running node, if the state of the room shows it.
    fn by_state(&self, at: usize) -> Option<(Cause, Outlook)> {
        if let Some(block) = &self.blocks[at] {
            return Some((block.clone(), self.outlook(at)));
        }
        let ttl = self.run.settings().ttl();
        if let Some(flood) = &self.flood
            && flood.distances[at] > Some(ttl.into())
        {
            let at = flood.last.unwrap_or(self.origin);
            return Some((Cause::TtlRanOut { at, ttl: Some(ttl) }, flood.beyond));
        }
        if self.is_crowded_out && self.copies.is_empty() {
            return Some((Cause::NoRoom, self.outlook(at)));
        }
        // Scripts refuse what built-in protocols would store, so their log is always read.
        (self.is_spreading && !self.run.choice().about().is_custom)
            .then_some((Cause::OnItsWay, Outlook::Open))
    }

    /// Returns the cause for a running node to which a way leads.
    fn by_log(&self, at: usize, log: &Log) -> (Cause, Outlook) {
        let run = self.run;
        let id = self.run.members().ids()[at];
        let is_custom = run.choice().about().is_custom;
        let outlook = self.outlook(at);
        let is_told = outlook == Outlook::Open;
        let known = run
            .members()
            .get(id)
            .and_then(|member| member.node.books().get(self.origin));
        // Without a restart, it is a script's own doing that a row has the version of another book.
        let may_reuse_versions = !is_custom
            || run
                .members()
                .get(self.origin)
                .is_some_and(|it| it.node.incarnation() > 0);
        let gap = || gap_in_log(run, self.born_at);
        let lost = || Cause::Lost(log.lost[at].clone());
        let compares_versions = !run.is_switched_off(VERSIONS);
        let cause = match &log.arrivals[at] {
            Some(Cause::Forgotten(_)) if !compares_versions && !log.has_restarted[at] => {
                Cause::Overwritten
            }
            // It was refused while versions still counted.
            Some(Cause::Refused { .. }) if !compares_versions && is_told => Cause::OnItsWay,
            _ if !is_custom
                && compares_versions
                && let Some(cause) = false_rows::forged(run, id, self.origin) =>
            {
                cause
            }
            // A protocol that repeats makes up for a restart.
            Some(Cause::Forgotten(_)) if is_told && log.has_restarted[at] && !is_custom => {
                Cause::OnItsWay
            }
            Some(cause @ Cause::Forgotten(_)) if is_custom => cause.clone(),
            _ if compares_versions
                && may_reuse_versions
                && known.is_some_and(|row| row.version >= self.version) =>
            {
                Cause::Outranked(self.origin)
            }
            Some(_)
                if !is_custom && let Some(cause) = false_rows::revived(run, id, self.origin) =>
            {
                cause
            }
            Some(arrival) => arrival.clone(),
            None if self.copies.iter().any(|flight| flight.to == id) => Cause::OnItsWay,
            None if is_custom => self.by_sending(log, gap()).unwrap_or(Cause::OnItsWay),
            None if let Some(node) = self.end_of_detour(log) => Cause::Detour(node),
            None if is_told && log.lost[at].is_empty() => Cause::OnItsWay,
            None if !log.lost[at].is_empty() => lost(),
            // Its tellers wait for a round.
            None if self.may_reach[at] && !run.choice().about().floods => {
                Cause::NeverSent(Silence::Origin)
            }
            None if let Some((teller, at)) = log.last_stop => Cause::LostInterest { teller, at },
            None if let Some(at) = log.expired_at => Cause::TtlRanOut { at, ttl: None },
            None if let Some(gap) = gap() => gap,
            None if !log.was_sent => Cause::NeverSent(log.silence(run)),
            // Where all know all, no node depends on the copy for another.
            None if run.forwards_news()
                && !run.choice().knows_everybody()
                && log.lost.iter().any(|lost| !lost.is_empty()) =>
            {
                lost()
            }
            None => Cause::PassedOver,
        };
        match cause {
            Cause::OnItsWay | Cause::LostInterest { .. }
                if is_custom && !log.lost[at].is_empty() && self.copies.is_empty() =>
            {
                (lost(), outlook)
            }
            Cause::OnItsWay => (cause, Outlook::Open),
            _ => (cause, outlook),
        }
    }

    /// Returns the node at which the TTL of an old flood has run out, although a shorter way leads there.
    fn end_of_detour(&self, log: &Log) -> Option<NodeId> {
        let run = self.run;
        let flood = self
            .flood
            .as_ref()
            .filter(|_| is_quiet(run, self.born_at))?;
        let has_shorter_way = |node: &NodeId| {
            let links = run
                .members()
                .place(*node)
                .and_then(|at| flood.distances[at]);
            links.is_some_and(|links| links < u32::from(run.settings().ttl()))
        };
        let mut expiries = log.recent_expiries.iter().copied();
        expiries.find(|node| log.recent_duplicates.contains(node) && has_shorter_way(node))
    }

    /// Returns whether the origin's first round with it may be still to come, or the first messages are under way.
    fn is_too_new_to_miss(&self) -> bool {
        let run = self.run;
        let awaits_round =
            run.settings().gossip().is_some() && run.now().since(self.born_at) < run.round();
        awaits_round || !is_long_ago(run, self.born_at) && run.network().in_flight() > 0
    }

    /// Returns what is wrong with the way in which a user's protocol has sent it, if the log shows that.
    fn by_sending(&self, log: &Log, gap: Option<Cause>) -> Option<Cause> {
        if let Some(at) = log.expired_at {
            return Some(Cause::TtlRanOut { at, ttl: None });
        }
        let teller = self.origin;
        match log.sendings[..] {
            [(at, _), ..] if is_long_ago(self.run, at) => Some(Cause::LostInterest { teller, at }),
            [(_, id), _, ..]
                if gap.is_none() && log.sendings.iter().all(|(_, other)| *other == id) =>
            {
                Some(Cause::SameId)
            }
            [] if log.was_sent => None,
            [] if gap.is_some() => gap,
            [] if self.is_too_new_to_miss() => None,
            // The log cannot look into packets of the protocol's own making.
            [] if log.has_own_packets && !log.has_other_rumors => Some(Cause::CannotTell(None)),
            [] => Some(Cause::NeverSent(log.silence(self.run))),
            _ => None,
        }
    }
}

/// What the log says about a rumor. Lists are by node, in order of creation.
#[derive(Default)]
struct Log {
    /// What came of its latest arrival at each node that lacks it.
    arrivals: Vec<Option<Cause>>,
    has_restarted: Vec<bool>,
    /// The lost copies for each node that lacks it.
    lost: Vec<Vec<LostCopy>>,
    /// The first node at which its TTL ran out, although a peer of that node lacks it.
    expired_at: Option<NodeId>,
    /// All such nodes of the last rounds. Long ago, the links or the TTL may have been other ones.
    recent_expiries: Vec<NodeId>,
    /// The nodes that have had a duplicate in the last rounds.
    recent_duplicates: BTreeSet<NodeId>,
    /// The last node that lost interest.
    last_stop: Option<(NodeId, SimTime)>,
    /// The times at which its origin has sent it, latest first, each with the ID.
    sendings: Vec<(SimTime, Uuid)>,
    was_sent: bool,
    /// Its origin has sent other rumors.
    has_other_rumors: bool,
    has_own_packets: bool,
}

impl Log {
    fn of(rumor: &Rumor<'_>) -> Self {
        let run = rumor.run;
        let members = rumor.run.members();
        let mut log = Self {
            arrivals: vec![None; members.len()],
            has_restarted: vec![false; members.len()],
            lost: vec![Vec::new(); members.len()],
            ..Self::default()
        };
        let lacks = |peer: &NodeId| members.place(*peer).is_some_and(|at| !rumor.has[at]);
        let entries = || {
            let all = run.journal().latest_first().map(|(_, entry)| entry);
            all.take_while(|entry| entry.at >= rumor.born_at)
        };

        // An introducer hands its books to a newcomer with a TTL of 1. That says nothing about a script.
        let mut joins = BTreeSet::new();
        for entry in entries().filter(|_| run.choice().about().is_custom) {
            if let EventKind::Answered { transit, .. } = &entry.what {
                joins.insert(transit.number);
            }
        }
        let mut has_by_protocol = rumor.has.clone();

        for entry in entries() {
            let Some(at) = members.place(entry.node) else {
                continue;
            };
            let refused =
                |from| (!log.has_restarted[at]).then_some(Cause::Refused { from, at: entry.at });
            match &entry.what {
                EventKind::Heard {
                    transit,
                    message,
                    verdict,
                    onward,
                    ..
                } if rumor.is(message) => {
                    let arrival = &mut log.arrivals[at];
                    match verdict {
                        Verdict::New { .. } => {
                            *arrival = Some(Cause::Forgotten(Forgetting::Rumor(entry.at)));
                        }
                        _ => *arrival = arrival.take().or(refused(transit.from)),
                    }
                    if *verdict == Verdict::Duplicate && !is_long_ago(run, entry.at) {
                        log.recent_duplicates.insert(entry.node);
                    }
                    if joins.contains(&transit.parent) {
                        has_by_protocol[at] &= !matches!(verdict, Verdict::New { .. });
                    } else if *onward == Forwarding::Expired
                        && members
                            .get(entry.node)
                            .is_some_and(|it| it.node.peers().iter().any(lacks))
                    {
                        log.expired_at = Some(entry.node);
                        log.recent_expiries
                            .extend((!is_long_ago(run, entry.at)).then_some(entry.node));
                    }
                }
                EventKind::Read(transit, packet) if rumor.is_in(packet) => {
                    log.arrivals[at] = log.arrivals[at].take().or(refused(transit.from));
                }
                EventKind::Read(_, Packet::Custom(..)) => log.has_own_packets = true,
                EventKind::Gossiped { message, .. } if rumor.is(message) => {
                    log.sendings.push((entry.at, message.uuid));
                    log.was_sent = true;
                }
                EventKind::Gossiped { .. } => log.has_other_rumors |= entry.node == rumor.origin,
                EventKind::Stopped(message) if rumor.is(message) => {
                    log.last_stop.get_or_insert((entry.node, entry.at));
                }
                EventKind::Restarted { .. } => log.has_restarted[at] = true,
                what => {
                    if let Some((transit, _)) = what
                        .undelivered()
                        .filter(|(_, packet)| !rumor.has[at] && rumor.is_in(packet))
                    {
                        log.lost[at].push(LostCopy {
                            from: transit.from,
                            to: transit.to,
                            was_cut: matches!(what, EventKind::Cut(..)),
                        });
                        log.was_sent = true;
                    }
                }
            }
        }

        log.was_sent |=
            !rumor.copies.is_empty() || has_by_protocol.iter().filter(|has| **has).count() > 1;
        log
    }

    fn silence(&self, run: &Simulation) -> Silence {
        match run.network().tally().sent {
            0 => Silence::Room,
            _ if self.has_other_rumors => Silence::OtherRumors,
            _ => Silence::Origin,
        }
    }
}
