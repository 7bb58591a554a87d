//! Node faults other than crashes: slowness, clock drift, and lies.
//!
//! A node does not know about its faults. A slow node has a slow port, so its timers still fire on time. Clock drift
//! stretches every timer that the node sets from now on; timers already set are not changed. A liar keeps correct
//! tables and falsifies what it sends; see [`falsify`](Simulation::falsify).
//!
//! Faults set by a person and by schedules are stored separately; the schedule that began last takes precedence. Faults
//! belong to the machine and survive a restart.

use super::pending::{Checked, effect};
use super::{Cause, Simulation};
use crate::base::ratio::ClockDrift;
use crate::base::rng::{Purpose, Stream};
use crate::base::time::Span;
use crate::command::{Lie, NodeFault, Target};
use crate::message::{Message, NodeId, Packet, VERSION_MAX};
use crate::node::{Input, NodeState, Output, Report};
use crate::protocol::settings::EXPIRE;
use crate::simulation::invariants::Invariant;

/// The most that a liar about versions adds to a version.
const ADDED_MAX: u32 = 9;

/// The faults of a node. The default has none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct FaultSet {
    /// The time to process one message.
    pub slow: Span,
    /// The drift of its clock.
    pub drift: ClockDrift,
    /// The subject of its lies; `None` if it is honest.
    pub lie: Option<Lie>,
}

impl FaultSet {
    pub(crate) fn set(&mut self, fault: NodeFault) {
        match fault {
            NodeFault::Slow(span) => self.slow = span,
            NodeFault::Drift(drift) => self.drift = drift,
            NodeFault::Lie(lie) => self.lie = lie,
        }
    }
}

/// The faults of a node, by origin. Most nodes never have one, so this costs them only a pointer.
#[derive(Clone, Debug, Default)]
pub(crate) struct Health(Option<Box<FaultSources>>);

/// The faults of a node that has had any.
#[derive(Clone, Debug, Default)]
struct FaultSources {
    /// The combined faults.
    now: FaultSet,
    by_hand: FaultSet,
    /// Faults set by schedules, in the order in which they began.
    by_schedules: Vec<(u32, NodeFault)>,
    /// The number of random draws for lies so far.
    lies: u64,
}

impl Health {
    /// Returns the combined faults.
    pub(crate) fn faults(&self) -> FaultSet {
        self.0.as_ref().map(|faults| faults.now).unwrap_or_default()
    }

    /// Returns the faults set by a person, including those that a schedule overrides.
    pub(crate) fn manual_faults(&self) -> FaultSet {
        self.0
            .as_ref()
            .map(|faults| faults.by_hand)
            .unwrap_or_default()
    }

    /// Returns the faults set by schedules, in the order in which they began.
    pub(crate) fn by_schedules(&self) -> &[(u32, NodeFault)] {
        self.0.as_ref().map_or(&[], |faults| &faults.by_schedules)
    }

    /// Returns whether the node has ever lied about a version or an origin.
    pub(crate) fn has_forged(&self) -> bool {
        self.0.as_ref().is_some_and(|faults| faults.lies > 0)
    }

    fn sources(&mut self) -> &mut FaultSources {
        self.0.get_or_insert_default()
    }
}

/// The first source of messages that may make nodes believe something false.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Forger {
    /// A person injected or edited a message in the name of a node.
    Hand,
    /// That node lies.
    Liar(NodeId),
    /// That node restarted without its memory of what it had said.
    Amnesiac(NodeId),
}

impl Simulation {
    pub(super) fn set_fault(&self, target: &Target, fault: NodeFault) -> Checked {
        let ids = self.find_any(target)?;
        let schedule = self.acting_schedule();
        effect(move |run| {
            for id in ids {
                if let Some(member) = run.members.get_mut(id) {
                    let sources = member.health.sources();
                    match schedule {
                        None => sources.by_hand.set(fault),
                        Some(number) => sources.by_schedules.push((number, fault)),
                    }
                }
                run.update_health(id);
            }
        })
    }

    /// Removes the faults that a schedule has set.
    pub(super) fn clear_faults(&mut self, number: u32) {
        self.add_scan_cost(self.members.len());
        let is_its = |(other, _): &(u32, NodeFault)| *other == number;
        for id in self.ids_where(|member| member.health.by_schedules().iter().any(is_its)) {
            if let Some(member) = self.members.get_mut(id) {
                member
                    .health
                    .sources()
                    .by_schedules
                    .retain(|set| !is_its(set));
            }
            self.update_health(id);
        }
    }

    /// Combines the faults of a node and updates its port.
    fn update_health(&mut self, id: NodeId) {
        let Some(member) = self.members.get_mut(id) else {
            return;
        };
        let health = member.health.sources();
        let mut now = health.by_hand;
        for (_, fault) in &health.by_schedules {
            now.set(*fault);
        }
        let before = std::mem::replace(&mut health.now, now);
        member.revision += 1;
        if before.slow != now.slow {
            self.network.set_pace(id, now.slow);
        }
    }

    /// Notes that a person has forged a message in the name of a node.
    pub(super) fn note_manual_forgery(&mut self, message: &Message) {
        if message.origin.port().is_some() {
            self.forger.get_or_insert(Forger::Hand);
        }
    }

    /// Checks that no node hears of a version that its origin has not reached, unless messages were forged.
    pub(super) fn check_version_exists(&mut self, id: NodeId, origin: NodeId, version: u64) {
        let Some((_, newest)) = self.favourite_of(origin) else {
            return;
        };
        let now = self.now();
        let holds = version <= newest;
        let what = move || {
            format!("node {id} heard of version {version} of {origin}, who has reached {newest}")
        };
        match self.forger.filter(|_| !holds) {
            None => self.invariants.check(Invariant::ThinAir, holds, now, what),
            Some(forger) => self.excuse_forgery(forger),
        }
    }

    #[cold]
    fn excuse_forgery(&mut self, forger: Forger) {
        let because = match forger {
            Forger::Hand => "you sent a message in a node's name".to_owned(),
            Forger::Liar(liar) => format!("{} lies", self.name(liar)),
            Forger::Amnesiac(node) => {
                format!("{} has forgotten what it said", self.name(node))
            }
        };
        self.invariants
            .excuse(Invariant::ThinAir, self.now(), || because);
    }

    /// Checks that the TTL falls when a message is passed on, unless the sender lies about that.
    pub(super) fn check_ttl(
        &mut self,
        from: NodeId,
        count: u64,
        holds: bool,
        what: impl FnOnce() -> String,
    ) {
        let now = self.now();
        let lies = |member: &super::NodeEntry| member.health.faults().lie == Some(Lie::Ttl);
        if !holds && self.members.get(from).is_some_and(lies) {
            let because = format!("{} lies", self.name(from));
            for _ in 0..count {
                self.invariants
                    .excuse(Invariant::Ttl, now, || because.clone());
            }
            return;
        }
        if !holds && self.is_switched_off(EXPIRE) {
            return self.excuse_switch(Invariant::Ttl, EXPIRE);
        }
        if !holds && !self.claims_flooding() {
            return self.excuse_script(Invariant::Ttl, what);
        }
        self.invariants
            .check_many(count, Invariant::Ttl, holds, now, what);
    }

    /// Falsifies the messages that a liar sends, and its own reports about them. A liar about versions adds a random
    /// number to the versions of all rumors that it passes on. A liar about the origin names a random peer as the
    /// origin of its own favourite, with a version newer than the one it knows. A liar about the TTL passes rumors on
    /// with the TTL that they had before; see [`with_ttl_restored`].
    #[cold]
    #[inline(never)]
    pub(super) fn falsify(
        &mut self,
        id: NodeId,
        lie: Lie,
        cause: Cause<'_>,
        outputs: &mut [Output],
    ) {
        if lie == Lie::Ttl {
            return keep_ttl(cause, outputs);
        }
        let is_own = |message: &Message| message.origin == id;
        let is_false = |message: &Message| is_own(message) == (lie == Lie::Origin);
        let speaks = outputs.iter().any(|output| match output {
            Output::Send { packet, .. } => packet.rumors().iter().any(is_false),
            _ => false,
        });
        if !speaks {
            return;
        }
        let Some(member) = self.members.get_mut(id) else {
            return;
        };
        let lies = member.health.sources().lies;
        let draw = Stream::new(self.seed, Purpose::Lie, u64::from(id.0)).draw(lies);
        let everybody = self.everybody.as_deref().map(Vec::as_slice);
        let peers = everybody.unwrap_or(member.node.peers());
        let victim = peers.get(draw.below(u32::try_from(peers.len()).unwrap_or(u32::MAX)) as usize);
        let claimed = victim.map(|&victim| {
            let known = NodeState::known_version(&member.node, victim).unwrap_or_default();
            (victim, (known + 1).min(VERSION_MAX))
        });
        member.health.sources().lies += 1;
        self.forger.get_or_insert(Forger::Liar(id));
        let added = u64::from(1 + draw.below(ADDED_MAX));
        let falsify = |message: &mut Message| match lie {
            Lie::Version if !is_own(message) => {
                message.version = (message.version + added).min(VERSION_MAX);
            }
            Lie::Origin if is_own(message) => {
                if let Some((victim, version)) = claimed {
                    message.origin = victim;
                    message.version = version;
                }
            }
            Lie::Version | Lie::Origin | Lie::Ttl => {}
        };
        for output in outputs {
            match output {
                Output::Send { packet, .. } => packet.rumors_mut().iter_mut().for_each(falsify),
                Output::Report(Report::Gossiped { message, .. }) => falsify(message),
                Output::Report(_)
                | Output::Rider { .. }
                | Output::Wake { .. }
                | Output::Ring { .. } => {}
            }
        }
    }
}

/// Gives the copies of a rumor that has arrived the TTL with which it came.
fn keep_ttl(cause: Cause<'_>, outputs: &mut [Output]) {
    let Cause::Arrival(flight) = cause else {
        return;
    };
    let Some(heard) = flight.packet.rumor() else {
        return;
    };
    for output in outputs {
        if let Output::Send {
            packet: Packet::Rumor(_, message),
            ..
        }
        | Output::Report(Report::Heard { message, .. }) = output
            && message.uuid == heard.uuid
        {
            message.ttl = heard.ttl;
        }
    }
}

/// Returns a rumor as a liar about the TTL receives it: with the TTL from before the last hop.
pub(super) fn with_ttl_restored(lie: Option<Lie>, input: &Input<'_>) -> Option<Packet> {
    if lie == Some(Lie::Ttl)
        && let Input::Receive { packet, .. } = input
        && let Packet::Rumor(kind, message) = packet
    {
        let ttl = message.ttl.saturating_add(1);
        return Some(Packet::Rumor(*kind, Message { ttl, ..*message }));
    }
    None
}
