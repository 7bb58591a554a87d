//! The remedy of a cause: one line of commands.

use super::joins::other_introducer;
use super::{Barrier, Cause, Finding, Outlook, blame, thinks_dead};
use crate::base::sort;
use crate::base::time::Span;
use crate::command::LinkRef;
use crate::command::Memory;
use crate::command::MessageAction;
use crate::command::NodeFault;
use crate::command::Scope;
use crate::command::one_line;
use crate::command::{Command, NodeRef, Target};
use crate::message::{BookId, NodeId};
use crate::network::LinkSetting;
use crate::network::Loss;
use crate::protocol::ProtocolConfig;
use crate::protocol::guide::Entry;
use crate::protocol::settings::FORWARD;
use crate::protocol::settings::RETRY_JOIN;
use crate::protocol::settings::TTL;
use crate::protocol::{FULL_MEMBERSHIP_PROTOCOL, Question, REPAIR_PROTOCOL};
use crate::simulation::{PendingJoin, Simulation, Status, Ways};

/// The most nodes for which it is harmless if all begin to gossip.
const GOSSIPING_MAX: usize = 200;
/// The most versions that a remedy makes up for: one more than a single lie adds.
const RENEWALS_MAX: u64 = 10;

/// A command that removes a cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Remedy {
    /// Thaws this node, or else all.
    Thaw(Option<NodeId>),
    /// Restarts this node, or else all.
    Restart(Option<NodeId>),
    Remove(Barrier),
    /// Removes all barriers, and wakes all nodes.
    EndFaults,
    Link(NodeId, NodeId),
    /// Lets the first node join through the second.
    Join(NodeId, NodeId),
    /// Lets all running nodes join through one of them.
    JoinAll,
    RetryJoin,
    Forward,
    RaiseTtl(u8),
    StartGossip,
    MakeHonest(NodeId),
    /// Lets a node pick its favourite again, so often that its version is the highest.
    Renew {
        origin: NodeId,
        book: BookId,
        times: u64,
    },
    /// Switches to a protocol that keeps comparing.
    Repair,
    /// The same, and lets every node know all others.
    RepairAmongAll,
}

impl Finding {
    /// Returns its remedy, if a command helps. That for a TTL takes long to find in a large room: it is enough for every node's news.
    pub(crate) fn remedy(&self, run: &Simulation) -> Option<Remedy> {
        self.any_remedy(run)
            .filter(|remedy| remedy.keeps_question(run))
    }

    fn any_remedy(&self, run: &Simulation) -> Option<Remedy> {
        let is_off = run.settings().gossip().is_none();
        match &self.cause {
            Cause::Frozen | Cause::Dead => wake(run, &self.nodes),
            Cause::TellersDown(down) | Cause::Behind(down) => wake(run, down),
            Cause::CutOff(barrier) | Cause::NoReply(barrier) => Some(Remedy::Remove(*barrier)),
            Cause::Unanswered(dead_end) => Some(Remedy::Remove(dead_end.barrier)),
            Cause::SeveralFaults => Some(Remedy::EndFaults),
            Cause::Detour(_) => run.settings().ttl().checked_add(1).map(Remedy::RaiseTtl),
            Cause::NoWay(from) => Some(Remedy::Link(*from, self.nodes[0])),
            Cause::Unjoined(join) => let_in(run, *join),
            Cause::NoLastingWay(_) => Some(Remedy::RepairAmongAll),
            Cause::TtlRanOut { ttl: Some(ttl), .. } => {
                let links = Ways::present(run).diameter(run.members().place(self.nodes[0])?);
                u8::try_from(links)
                    .ok()
                    .filter(|enough| enough > ttl)
                    .map(Remedy::RaiseTtl)
            }
            Cause::Lost(copies) if self.outlook == Outlook::Open => {
                let from = copies.first()?.from?;
                let to = copies.first()?.to;
                let is_lossy = run.network().links.ways(from, to).0 != Loss::NONE;
                is_lossy.then(|| Remedy::Remove(Barrier::Loss(run.lossy_links(from, to))))
            }
            Cause::OnItsWay
            | Cause::TooLate
            | Cause::Untried
            | Cause::Refused { .. }
            | Cause::SameId
            | Cause::Silent { .. }
            | Cause::Unbalanced(_)
            | Cause::UpToScript => None,
            Cause::Forged { liar, .. }
                if run
                    .members()
                    .get(*liar)?
                    .health
                    .manual_faults()
                    .lie
                    .is_some() =>
            {
                Some(Remedy::MakeHonest(*liar))
            }
            Cause::Outranked(origin) | Cause::Forged { origin, .. } => {
                wake(run, &[*origin]).or_else(|| renew(run, *origin))
            }
            Cause::NotForwarded(_) if run.choice().about().floods => Some(Remedy::Forward),
            // No protocol for news writes to a node that seems dead.
            Cause::NotForwarded(origin)
                if thinks_dead(run, *origin, &self.nodes)
                    && is_clear(run, *origin, self.nodes[0]) =>
            {
                Some(Remedy::Link(*origin, self.nodes[0]))
            }
            Cause::NoRoom | Cause::NotForwarded(_) if !is_off => Some(Remedy::Repair),
            // Only a flood repeats old news in its rounds.
            _ if is_off
                && !run.choice().about().floods
                && !matches!(self.cause, Cause::NeverSent(_)) =>
            {
                None
            }
            _ if is_off => (run.members().len() <= GOSSIPING_MAX).then_some(Remedy::StartGossip),
            _ if run.choice().about().name == REPAIR_PROTOCOL => None,
            _ => (self.outlook != Outlook::Open).then_some(Remedy::Repair),
        }
    }
}

/// Returns whether all messages between two nodes arrive, so that a link between them would last.
fn is_clear(run: &Simulation, a: NodeId, b: NodeId) -> bool {
    let links = &run.network().links;
    let is_open = |(from, to)| !links.is_cut(from, to) && links.ways(from, to).0 == Loss::NONE;
    run.network().holds().is_empty() && [(a, b), (b, a)].into_iter().all(is_open)
}

/// Returns the remedy for a request to join that has had no answer; `None` if the next repeat will do.
fn let_in(run: &Simulation, join: PendingJoin) -> Option<Remedy> {
    let PendingJoin {
        newcomer,
        introducer,
    } = join;
    match run.status_of(introducer) {
        None | Some(Status::Dead) => Some(Remedy::Join(newcomer, other_introducer(run, join)?)),
        Some(Status::Frozen) => Some(Remedy::Thaw(Some(introducer))),
        Some(Status::Up) if let Some(barrier) = run.join_barrier(join) => {
            Some(Remedy::Remove(barrier))
        }
        Some(Status::Up) if run.repeats_joins() => None,
        Some(Status::Up) if run.settings().gossip().is_none() => {
            Some(Remedy::Link(introducer, newcomer))
        }
        Some(Status::Up) => Some(Remedy::RetryJoin),
    }
}

/// Returns the command that lets all running nodes join through the one with the lowest port.
fn join_all(run: &Simulation) -> Command {
    let running = run.ids_where(|member| member.status == Status::Up);
    let mut ports = Vec::from_iter(running.into_iter().filter_map(NodeId::port));
    sort::sort(&mut ports);
    match ports[..] {
        [first, second, .., last] => Command::Join {
            node: NodeRef::Ports(second, last),
            introducer: NodeRef::Port(first),
        },
        _ => unreachable!("BUG: a cluster of two has formed as soon as each node knows one"),
    }
}

/// Returns the commands that end all faults, with one for all frozen nodes and one for all dead ones.
fn end_faults(run: &Simulation) -> Vec<Command> {
    let mut commands = Vec::new();
    for (_, remedy) in blame::faults(run) {
        let remedy = match remedy {
            Remedy::Thaw(_) => Remedy::Thaw(None),
            Remedy::Restart(_) => Remedy::Restart(None),
            _ => remedy,
        };
        for command in remedy.commands(run) {
            if !commands.contains(&command) {
                commands.push(command);
            }
        }
    }
    commands
}

/// Writes a command as advice does: a protocol without its version, and `thaw` with whom it means.
fn as_advised(command: &Command) -> String {
    match command {
        Command::Protocol(config) => format!(
            "protocol {}{}",
            config.about().name,
            config.membership_words()
        ),
        Command::Thaw(Target::All) => "thaw all".to_owned(),
        _ => command.to_string(),
    }
}

/// Thaws the frozen ones among some nodes, or else restarts the dead ones.
fn wake(run: &Simulation, nodes: &[NodeId]) -> Option<Remedy> {
    let which = |status| {
        let has_status = |id: &&NodeId| {
            run.members()
                .get(**id)
                .is_some_and(|it| it.status == status)
        };
        let mut some = nodes.iter().filter(has_status).copied();
        let first = some.next()?;
        Some(some.next().is_none().then_some(first))
    };
    let thaw = which(Status::Frozen).map(Remedy::Thaw);
    thaw.or_else(|| which(Status::Dead).map(Remedy::Restart))
}

/// Returns the remedy for an origin whose version is behind those that others know.
fn renew(run: &Simulation, origin: NodeId) -> Option<Remedy> {
    let node = &run.members().get(origin)?.node;
    let rows = run
        .members()
        .values()
        .filter_map(|it| it.node.books().get(origin));
    let behind = rows
        .map(|row| row.version)
        .max()?
        .checked_sub(node.version())?;
    let book = node.favourite();
    (behind < RENEWALS_MAX && book != BookId::GONE).then(|| Remedy::Renew {
        origin,
        book,
        times: behind + 1,
    })
}

impl Remedy {
    /// Returns whether the room still asks the same afterwards, and runs the same script.
    fn keeps_question(self, run: &Simulation) -> bool {
        let is_about_books =
            !run.choice().about().is_custom && run.news_question() == Question::Books;
        match self {
            Self::Repair => is_about_books,
            Self::RepairAmongAll => is_about_books && run.doubt().is_none(),
            _ => true,
        }
    }

    /// Returns the commands that carry it out.
    pub(crate) fn commands(self, run: &Simulation) -> Vec<Command> {
        let name = |id| run.directory().by_name(id);
        let target = |node: Option<NodeId>| node.map_or(Target::All, |id| name(id).into());
        let repairing = || Entry::named(REPAIR_PROTOCOL).applied_to(ProtocolConfig::default());
        let command = match self {
            Self::Thaw(node) => Command::Thaw(target(node)),
            Self::Restart(node) => Command::restart(target(node), Memory::Books),
            Self::Remove(Barrier::Cut) => Command::HEAL,
            Self::Remove(Barrier::Hold(from, to)) => {
                Command::Release(LinkRef::one_way(name(from), name(to)))
            }
            Self::Remove(Barrier::HeldMessage(number)) => {
                Command::message(number, MessageAction::Release)
            }
            Self::Remove(Barrier::Loss(links)) => {
                Command::Links(LinkSetting::Loss(Some(Loss::NONE)), Scope::of(links, name))
            }
            Self::EndFaults => return end_faults(run),
            Self::Link(from, to) => Command::Link(name(from), name(to)),
            Self::Join(node, introducer) => Command::Join {
                node: name(node),
                introducer: name(introducer),
            },
            Self::JoinAll => join_all(run),
            Self::Forward => Command::set(FORWARD, true),
            Self::RetryJoin => Command::set(RETRY_JOIN, true),
            Self::Renew {
                origin,
                book,
                times,
            } => {
                let command = Command::Book {
                    target: name(origin).into(),
                    title: run.directory().title(book).to_string(),
                };
                return vec![command; times as usize];
            }
            Self::MakeHonest(liar) => Command::Fault(name(liar).into(), NodeFault::Lie(None)),
            Self::RaiseTtl(ttl) => Command::set(TTL, ttl),
            Self::StartGossip => Command::set_gossip(Span::from_secs(1)),
            Self::RepairAmongAll => {
                Command::Protocol(Entry::named(FULL_MEMBERSHIP_PROTOCOL).applied_to(repairing()))
            }
            Self::Repair => Command::Protocol(repairing().over_that_of(run.choice())),
        };
        vec![command]
    }

    /// Returns it as a line to type.
    pub(crate) fn line(self, run: &Simulation) -> String {
        one_line(self.commands(run).iter().map(as_advised))
    }

    /// Returns its line and what that does: `heal repairs it`.
    pub(crate) fn advice(self, run: &Simulation) -> String {
        let effect = match self {
            Self::Thaw(Some(_)) | Self::Remove(Barrier::HeldMessage(_)) => "lets it go on",
            Self::Thaw(None) | Self::Remove(Barrier::Hold(..)) => "lets them go on",
            Self::Restart(Some(_)) => "brings it back",
            Self::Restart(None) => "brings them back",
            Self::Remove(Barrier::Cut) => "repairs it",
            Self::Remove(Barrier::Loss(_)) => "lets them through",
            Self::EndFaults => "ends all faults",
            Self::Link(..) => "makes them peers",
            Self::Join(..) => "asks a running node",
            Self::JoinAll => "forms the cluster",
            Self::Forward => "lets nodes pass it on",
            Self::RetryJoin => "lets newcomers ask again",
            Self::Renew { times: 1, .. } => "gives it a higher version",
            Self::Renew { .. } => "raises its version by one each time",
            Self::MakeHonest(_) => "ends the lies",
            Self::RaiseTtl(_) => "is enough for everyone",
            Self::StartGossip => "makes the nodes talk",
            Self::RepairAmongAll => "lets all nodes compare what they know",
            Self::Repair => "makes up for what was missed",
        };
        format!("{} {effect}", self.line(run))
    }
}
