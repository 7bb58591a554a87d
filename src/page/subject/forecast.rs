//! What a fault or a repair changes for the next book: the kinds of changes, and a rehearsal of that book on a copy of the run.
//!
//! The links prove only where a book cannot go. That it does get round an obstacle is said only after the rehearsal has shown it.

use crate::analysis::diagnosis::blame::verified;
use crate::analysis::diagnosis::{Awaited, Cause, Finding, Lack, Outlook, diagnose};
use crate::analysis::news::{Audience, News};
use crate::command::{Command, NodeFault, NodeRef, Scope, Setting, Target};
use crate::message::NodeId;
use crate::network::{LinkSetting, Loss};
use crate::protocol::settings::{GOSSIP, TTL};
use crate::simulation::{Ran, Simulation, Status};

/// The most rounds and the most [work](Simulation::work) of a rehearsal. It runs between two frames.
const ROUNDS_MAX: usize = 12;
const WORK_MAX: u64 = 40_000;

/// The effect of a command on the ways of news.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Impact {
    /// These nodes pass nothing on.
    Without(Vec<NodeId>),
    /// The first node's messages do not get straight to the second.
    Severed(NodeId, NodeId),
    /// Messages fare otherwise: those of this node, or of many.
    Conditions(Option<NodeId>),
    Repair,
}

impl Impact {
    /// Returns `None` for a command that leaves the ways as they are.
    pub(crate) fn of(run: &Simulation, command: &Command) -> Option<Self> {
        let meant = |nodes: &NodeRef| {
            Vec::from_iter(
                run.members()
                    .ids()
                    .iter()
                    .copied()
                    .filter(|id| run.means(nodes, *id)),
            )
        };
        let severed = |from, to| match (run.meant(from), run.meant(to)) {
            (Some(from), Some(to)) => Self::Severed(from, to),
            (from, _) => Self::Conditions(from),
        };

        Some(match command {
            Command::Kill(Target::Node(nodes))
            | Command::Freeze(Target::Node(nodes))
            | Command::Isolate(nodes) => Self::Without(meant(nodes)),
            Command::Cut(link) | Command::Hold(link) => severed(&link.from, &link.to),
            Command::Unlink(a, b) => severed(a, b),
            Command::Heal(_)
            | Command::Release(_)
            | Command::Thaw(_)
            | Command::Restart { .. }
            | Command::Link(..) => Self::Repair,
            Command::Links(LinkSetting::Loss(loss), _)
                if loss.is_none_or(|loss| loss == Loss::NONE) =>
            {
                Self::Repair
            }
            Command::Links(_, Scope::From(node)) => Self::Conditions(run.meant(node)),
            Command::Links(_, Scope::Link(link)) => Self::Conditions(run.meant(&link.from)),
            Command::Partition(_)
            | Command::Remove(_)
            | Command::Links(..)
            | Command::Fault(_, NodeFault::Slow(_))
            | Command::Set(Setting::Number(TTL | GOSSIP, _)) => Self::Conditions(None),
            _ => return None,
        })
    }

    /// Returns a running node for whose books it matters.
    fn origin(&self, run: &Simulation) -> Option<NodeId> {
        let running = run.ids_where(|member| member.status == Status::Up);
        let is_affected = |id: &&NodeId| match self {
            Self::Without(nodes) => {
                !nodes.contains(id) && nodes.iter().any(|node| run.can_tell(**id, *node))
            }
            Self::Severed(from, _) | Self::Conditions(Some(from)) => *id == from,
            Self::Conditions(None) | Self::Repair => false,
        };
        running
            .iter()
            .find(is_affected)
            .or(running.first())
            .copied()
    }

    /// Returns the first node on the longest way by which a book has got to the far side of the obstacle.
    pub(crate) fn detour(&self, run: &Simulation, audience: &Audience) -> Option<NodeId> {
        let ids = run.members().ids();
        let origin = audience.news.origin;
        let is_beyond = |id: NodeId| match self {
            Self::Without(nodes) => {
                let was_between =
                    |node: &NodeId| run.can_tell(origin, *node) && run.can_tell(*node, id);
                !run.can_tell(origin, id) && nodes.iter().any(was_between)
            }
            Self::Severed(from, to) => (origin, id) == (*from, *to),
            Self::Conditions(_) | Self::Repair => false,
        };
        let beyond = audience.hearers().filter(|(at, _)| is_beyond(ids[*at]));
        let (_, farthest) = beyond.max_by_key(|(_, hearing)| hearing.hops)?;

        let teller_of = |at: &usize| audience.hearings[*at]?.teller;
        // After a restart the tellers can form a loop.
        let mut way_back = std::iter::successors(farthest.teller, teller_of).take(ids.len());
        let first = way_back.find(|at| teller_of(at) == Some(audience.origin))?;
        Some(ids[first])
    }
}

/// What will become of a node's next book.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Forecast {
    pub origin: NodeId,
    pub fate: Fate,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Fate {
    /// It cannot reach some running nodes.
    Blocked(Finding),
    /// In the rehearsal it has reached all running nodes.
    Arrives {
        detour: Option<NodeId>,
    },
    Unknown,
}

impl Forecast {
    /// Returns the forecast after the run's last command; `None` if that is no [`Impact`], or if no node runs.
    pub(super) fn of(run: &Simulation) -> Option<Self> {
        let change = Impact::of(run, &run.commands().last()?.command)?;
        let origin = change.origin(run)?;

        let mut copy = run.clone();
        Awaited::NextBookOf(origin).start(&mut copy);

        let blocked =
            |copy: &Simulation| Some(Fate::Blocked(verified_obstacle(run, copy, origin)?));
        let fate = blocked(&copy)
            .or_else(|| rehearse(&mut copy, origin, &change))
            .or_else(|| blocked(&copy));
        Some(Self {
            origin,
            fate: fate.unwrap_or(Fate::Unknown),
        })
    }
}

/// Lets rounds pass until every running node has the origin's book; `None` if the bounds are reached first.
fn rehearse(copy: &mut Simulation, origin: NodeId, change: &Impact) -> Option<Fate> {
    let work_max = copy.work() + WORK_MAX;
    for _ in 0..ROUNDS_MAX {
        let ran = copy.run_until(
            copy.now() + copy.round(),
            work_max.saturating_sub(copy.work()),
        );
        let audience = Audience::of(copy, News::newest(copy, origin)?)?;
        if have_all_running_heard(copy, &audience) {
            return Some(Fate::Arrives {
                detour: change.detour(copy, &audience),
            });
        }
        if ran != Ran::ToTheEnd {
            break;
        }
    }
    None
}

/// Returns the obstacle that keeps an origin's book from running nodes for certain, whatever the luck of its messages.
///
/// The book spreads on `copy`. The end of a fault is tried out on `run`, before the book is picked, so that the fault has cost it nothing.
fn verified_obstacle(run: &Simulation, copy: &Simulation, origin: NodeId) -> Option<Finding> {
    let is_certain = |finding: &Finding| {
        let is_in_the_links = matches!(
            finding.cause,
            Cause::CutOff(_)
                | Cause::NoReply(_)
                | Cause::Behind(_)
                | Cause::NoWay(_)
                | Cause::NoLastingWay(_)
                | Cause::Unjoined(_)
                | Cause::NotForwarded(_)
                | Cause::TtlRanOut { ttl: Some(_), .. }
        );
        is_in_the_links && finding.outlook != Outlook::Open
    };
    let mut diagnosis = diagnose(copy, Lack::Rumor(origin));
    diagnosis.findings.retain(is_certain);
    diagnosis.findings.truncate(1);

    verified(run, diagnosis, &Awaited::NextBookOf(origin))
        .findings
        .into_iter()
        .next()
}

pub(crate) fn have_all_running_heard(run: &Simulation, audience: &Audience) -> bool {
    let mut members = run.members().values().enumerate();
    members.all(|(at, member)| member.status != Status::Up || audience.has(at))
}
