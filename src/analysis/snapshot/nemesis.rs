//! Schedules and node faults in words, each with the command that undoes it.

use crate::base::ratio::ClockDrift;
use crate::base::time::{SimTime, Span};
use crate::command::Flapping;
use crate::command::Nemesis;
use crate::message::NodeId;
use crate::simulation::{FaultSet, NodeEntry, Simulation, Status};

/// An active schedule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ScheduleView {
    /// Its number.
    pub number: u32,
    /// The command that created it.
    pub plan: Nemesis,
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

/// The faults of a node, and their causes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct HealthView {
    /// All its faults, whatever caused them.
    pub signs: Vec<FaultBadge>,
    /// The faults that the user has set, for the controls that change them.
    pub by_hand: FaultSet,
    /// The schedule that froze or killed it.
    pub by: Option<u32>,
    /// The number of messages that wait in line because it is slow.
    pub in_line: usize,
}

impl HealthView {
    pub(crate) fn has_faults_by_hand(&self) -> bool {
        self.by_hand != FaultSet::default()
    }
}

/// Returns the active schedules, in order of number.
pub(super) fn schedules(run: &Simulation) -> Vec<ScheduleView> {
    let all = run.schedules().all().iter();
    all.map(|schedule| ScheduleView {
        number: schedule.number,
        plan: schedule.plan.clone(),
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
        by_hand: member.health.manual_faults(),
        by: member.by.filter(|_| member.status != Status::Up),
        in_line: run.network().in_line(id),
    }
}
