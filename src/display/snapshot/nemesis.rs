//! Schedules and node faults in words, each with the command that undoes it.

use std::collections::BTreeMap;

use super::NodeView;
use crate::base::ratio::ClockDrift;
use crate::base::time::{SimTime, Span};
use crate::command::{Flapping, Lie, Nemesis, NodeFault};
use crate::message::NodeId;
use crate::simulation::{FaultSet, NodeEntry, Simulation, Status};

/// An active schedule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ScheduleView {
    /// Its number.
    pub number: u32,
    /// The command that created it.
    pub line: String,
    /// Its effect, in words.
    pub meaning: String,
    /// The time it was created.
    pub since: SimTime,
    /// The time of its next action.
    pub next_at: SimTime,
    /// The time since which its fault is active; `None` if it is not.
    pub in_force_since: Option<SimTime>,
    /// The number of its actions so far.
    pub strikes: u64,
    /// The number of those without effect.
    pub in_vain: u64,
}

/// A fault of a running node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FaultBadge {
    /// Its name, in a word.
    pub word: &'static str,
    /// Its description, without a subject and a full stop: `needs 300ms for each message`.
    pub words: String,
}

/// The faults of a node, and their causes. Its fields are released: a further fault adds to `signs`, and to nothing else here.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct HealthView {
    /// All its faults, whatever caused them.
    pub signs: Vec<FaultBadge>,
    /// The processing time set by the user, in the command language: `off` or a time.
    pub slow: String,
    /// The clock error set by the user, in the command language.
    pub drift: String,
    /// The lie set by the user, in the command language; empty if it is honest.
    pub lie: &'static str,
    /// The schedule that froze or killed it.
    pub by: Option<u32>,
    /// The number of messages that wait in line because it is slow.
    pub in_line: usize,
}

/// The faults that the user has given to the nodes of a run, for the controls that change them. Healthy nodes have no entry.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ManualFaults(BTreeMap<NodeId, FaultSet>);

impl ManualFaults {
    pub(crate) fn of(run: &Simulation) -> Self {
        let mut by_node = BTreeMap::new();
        for member in run.members().values() {
            let faults = member.health.manual_faults();
            if faults != FaultSet::default() {
                by_node.insert(member.node.id(), faults);
            }
        }
        Self(by_node)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the faults of a node.
    pub(crate) fn of_node(&self, node: &NodeView) -> FaultSet {
        if let Some(faults) = self.0.get(&node.id) {
            return *faults;
        }

        // A component outside the playground has no entries at all, but its view has the released faults as the words of commands.
        let view = &node.health;
        let lie = Lie::ALL.into_iter().find(|(word, _)| *word == view.lie);
        let mut faults = FaultSet::default();
        faults.set(NodeFault::Slow(Span::parse(&view.slow).unwrap_or_default()));
        faults.set(NodeFault::Drift(
            ClockDrift::parse(&view.drift).unwrap_or_default(),
        ));
        faults.set(NodeFault::Lie(lie.map(|(_, lie)| lie)));
        faults
    }
}

/// Returns the active schedules, in order of number.
pub(super) fn schedules(run: &Simulation) -> Vec<ScheduleView> {
    let all = run.schedules().all().iter();
    all.map(|schedule| ScheduleView {
        number: schedule.number,
        line: schedule.plan.to_string(),
        meaning: schedule.plan.meaning(),
        since: schedule.since,
        next_at: schedule.next_at,
        in_force_since: schedule.in_force_since,
        strikes: schedule.strikes,
        in_vain: schedule.in_vain,
    })
    .collect()
}

/// Returns the nodes with a flapping connection and their schedules, in order of schedule.
pub(super) fn flapping(run: &Simulation) -> Vec<(NodeId, u32)> {
    let all = run.schedules().all().iter();
    let nodes = all.flat_map(|schedule| match &schedule.plan {
        Nemesis::Flap {
            what: Flapping::Node(node),
            ..
        } => {
            let ids = run.find_some(node).unwrap_or_default().into_iter();
            ids.map(|id| (id, schedule.number)).collect()
        }
        _ => Vec::new(),
    });
    nodes.collect()
}

/// Returns the faults of a node.
pub(super) fn health(
    run: &Simulation,
    id: NodeId,
    member: &NodeEntry,
    flapping: &[(NodeId, u32)],
) -> HealthView {
    let now = member.health.faults();
    let by_hand = member.health.manual_faults();
    let mut signs = Vec::new();
    let mut sign = |word, words| signs.push(FaultBadge { word, words });
    if now.slow > Span::ZERO {
        sign("slow", format!("needs {} for each message", now.slow));
    }
    if now.drift != ClockDrift::NONE {
        let words = now.drift.words();
        sign(
            "drifts",
            format!("has a wrong clock: its periods are {words}"),
        );
    }
    if let Some(lie) = now.lie {
        sign("lies", format!("lies: it {}", lie.meaning()));
    }
    for (_, number) in flapping.iter().filter(|(node, _)| *node == id) {
        let words = format!("loses its connection now and then (schedule {number})");
        sign("flaps", words);
    }
    HealthView {
        signs,
        slow: NodeFault::Slow(by_hand.slow).value(),
        drift: NodeFault::Drift(by_hand.drift).value(),
        lie: by_hand.lie.map_or("", |lie| lie.word()),
        by: member.by.filter(|_| member.status != Status::Up),
        in_line: run.network().in_line(id),
    }
}
