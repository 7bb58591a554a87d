//! The commands that a button needs, found by giving them to a copy of the run.

use std::rc::Rc;

use crate::analysis::snapshot::{Snapshot, Snapshotter};
use crate::base::ratio::ClockDrift;
use crate::base::time::Span;
use crate::command::{Command, Memory, NodeFault, NodeRef, Target};
use crate::message::NodeId;
use crate::page::room::welcome::welcome;
use crate::protocol::ProtocolConfig;
use crate::protocol::settings::EXPIRE;
use crate::simulation::{Simulation, Status, Tellers, Ways};

/// The hops that a raised TTL has to spare: a copy that took a longer way may arrive first.
const SPARE_HOPS: u32 = 2;

/// A copy of a run, and the commands that it was given.
pub(crate) struct Rehearsal {
    pub run: Simulation,
    pub given: Vec<Command>,
}

impl Rehearsal {
    pub(crate) fn of(run: &Simulation) -> Self {
        Self {
            run: run.clone(),
            given: Vec::new(),
        }
    }

    /// Gives a command, and leaves it out if it is refused.
    pub(crate) fn give(&mut self, command: Command) {
        if self.run.apply(&command).is_ok() {
            self.given.push(command);
        }
    }

    /// Gives a command if it changes a setting.
    pub(crate) fn set(&mut self, command: Command) {
        let mut tried = Self::of(&self.run);
        tried.give(command.clone());
        if self.snapshot().settings != tried.snapshot().settings {
            self.give(command);
        }
    }

    pub(crate) fn snapshot(&self) -> Rc<Snapshot> {
        Snapshotter::default().snapshot(&self.run)
    }

    /// Goes back to the protocols that a room begins with.
    pub(crate) fn use_first_protocols(&mut self) {
        let names = |config: &ProtocolConfig| (config.about().name, config.about_membership().name);
        let first = ProtocolConfig::default();
        if names(self.run.choice()) != names(&first) {
            self.give(Command::Protocol(first));
        }
    }

    /// Ends all faults of the network and of the nodes.
    pub(crate) fn end_faults(&mut self) {
        if !self.run.schedules().all().is_empty() {
            self.give(Command::CALM);
        }
        if !self.run.network().links.cuts.is_empty() {
            self.give(Command::HEAL);
        }
        // A snapshot lists only the first faults.
        let mut ended = Rc::default();
        let mut faults = Rc::clone(&self.snapshot().faults);
        while faults != ended {
            faults
                .iter()
                .for_each(|fault| self.give(fault.undo.clone()));
            ended = std::mem::replace(&mut faults, Rc::clone(&self.snapshot().faults));
        }

        for (status, command) in [
            (Status::Dead, Command::restart(Target::All, Memory::Books)),
            (Status::Frozen, Command::Thaw(Target::All)),
        ] {
            if !self.run.ids_where(|node| node.status == status).is_empty() {
                self.give(command);
            }
        }

        let faults: Vec<_> = self
            .run
            .members()
            .values()
            .map(|node| node.health.manual_faults())
            .collect();
        if faults.iter().any(|faults| faults.lie.is_some()) {
            self.give(Command::Fault(Target::All, NodeFault::Lie(None)));
        }
        if faults.iter().any(|faults| faults.slow > Span::ZERO) {
            self.give(Command::Fault(Target::All, NodeFault::Slow(Span::ZERO)));
        }
        if faults
            .iter()
            .any(|faults| faults.drift != ClockDrift::default())
        {
            self.give(Command::Fault(
                Target::All,
                NodeFault::Drift(ClockDrift::NONE),
            ));
        }
    }

    /// Makes the links that newcomers get once their introducers have answered.
    fn complete_joins(&mut self) {
        for join in Vec::from_iter(self.run.pending_joins()) {
            if let (Some(newcomer), Some(introducer)) =
                (join.newcomer.port(), join.introducer.port())
            {
                self.give(Command::Link(
                    NodeRef::Port(newcomer),
                    NodeRef::Port(introducer),
                ));
            }
        }
    }

    /// Returns the fewest hops from a node to each node, in order of creation; `None` if no way leads there.
    pub(crate) fn hops_from(&self, origin: NodeId) -> Vec<Option<u32>> {
        let origin = Vec::from_iter(self.run.members().place(origin));
        Ways::to_peers(&self.run).distances(&Tellers::these(&self.run, origin))
    }

    /// Removes what would keep a node's next favourite from the others in a room without faults.
    pub(crate) fn clear_the_way(&mut self, origin: NodeId) {
        let name = self.run.directory().by_name(origin);
        let mut hops = self.hops_from(origin);

        for (place, node) in self.snapshot().nodes.iter().enumerate() {
            if self.has_forged_row(node.id, origin) {
                self.give(Command::Kill(NodeRef::Port(node.port).into()));
                self.give(Command::restart(NodeRef::Port(node.port), Memory::Blank));
                hops = self.hops_from(origin);
            }
            if hops[place].is_none() {
                self.give(Command::Link(name.clone(), node.by_name()));
                hops = self.hops_from(origin);
            }
        }
    }

    /// Returns whether a node has a version that the origin has not reached, and would take the next one for old.
    fn has_forged_row(&self, holder: NodeId, origin: NodeId) -> bool {
        let node = |id| self.run.members().get(id).map(|member| &member.node);
        let known = node(holder).and_then(|node| node.known_version(origin));
        known > node(origin).map(|node| node.version())
    }

    /// Returns a TTL that takes a flood to everyone, if the room's does not.
    pub(crate) fn lacking_ttl(&self) -> Option<u8> {
        if !self.run.choice().about().floods || self.run.is_switched_off(EXPIRE) {
            return None;
        }

        let newest = self.run.members().len().checked_sub(1)?;
        let hops = Ways::present(&self.run).diameter(newest);
        let enough = u8::try_from(hops + SPARE_HOPS).unwrap_or(u8::MAX);
        let ttl = self.run.settings().ttl();
        (u32::from(ttl) < hops && ttl < enough).then_some(enough)
    }
}

/// The commands for a button that adds nodes.
pub(crate) struct Growth {
    pub commands: Vec<Command>,
    /// The TTL that the room needs afterwards, if its own is too low.
    pub ttl: Option<u8>,
}

/// Returns what a button has to give for commands that add nodes, and may choose their topology first. Returns `None` for other commands,
/// and if one is refused.
pub(crate) fn growth(run: &Simulation, pressed: &[Command]) -> Option<Growth> {
    let (new, before) = pressed.split_last()?;
    let adds_nodes = matches!(new, Command::New { .. } | Command::NewMany { .. });
    if !adds_nodes || !before.iter().all(Command::is_for_newcomers) {
        return None;
    }

    let mut grown = run.clone();
    pressed
        .iter()
        .try_for_each(|command| grown.apply(command))
        .ok()?;
    let mut commands = before.to_vec();
    commands.extend(welcome(&grown, new).unwrap_or_else(|| vec![new.clone()]));

    let mut rehearsal = Rehearsal::of(run);
    for command in &commands {
        rehearsal.give(command.clone());
    }
    rehearsal.complete_joins();
    let with_faults = rehearsal.lacking_ttl();
    rehearsal.end_faults();
    rehearsal.complete_joins();
    let ttl = with_faults.max(rehearsal.lacking_ttl());
    Some(Growth { commands, ttl })
}
