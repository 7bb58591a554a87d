//! The diagnosis: why some nodes lack a rumor or the right answer to the room's question.
//!
//! A diagnosis takes a run and the rumor or answer that is missing. It examines the links, the peers and the log, and returns typed causes,
//! each with its nodes, its evidence and a remedy. It is computed only on request.
//!
//! `diagnosis/questions.rs` finds the obstacles that keep a room from the right answer. Where a path is open and a script still fails,
//! `diagnosis/scripts.rs` looks for the cause in the log.
//!
//! `diagnosis/blame.rs` tries out on copies of the run whether the end of a blamed fault would help, and `diagnosis/cure.rs` what else
//! it takes. The page asks for both.
//!
//! `diagnosis/words.rs` has one sentence for each cause, so the caption, *Why not?*, the terminal, the grader and the search for bugs all
//! describe a cause in the same words.

use std::cmp::Reverse;
use std::mem::discriminant;
use std::rc::Rc;

use crate::base::sort;
use crate::base::time::SimTime;
use crate::message::{Liveness, NodeId};
use crate::simulation::question::WrongAnswer;
use crate::simulation::{NodeEntry, PendingJoin, Simulation, Status};

pub(crate) use crate::simulation::Barrier;
pub(crate) use cure::Cure;
pub(crate) use obstacles::Blockage;
pub(crate) use questions::{blockage, verified_blockage};
pub(crate) use remedy::Remedy;
pub(crate) use scripts::DeadEnd;
pub(crate) use trials::Awaited;
pub(crate) use words::Wording;

mod answers;
pub(crate) mod blame;
mod blocks;
mod cure;
mod false_rows;
pub(crate) mod goals;
pub(crate) mod joins;
mod obstacles;
mod questions;
mod remedy;
mod rumors;
mod scripts;
mod trials;
mod words;

/// The rounds after which silence counts as evidence.
pub(crate) const SILENT_ROUNDS: u64 = 3;

/// Something that nodes lack.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Lack<'a> {
    /// The newest favourite of this origin.
    Rumor(NodeId),
    /// The same for one node, with its own evidence.
    RumorAt { node: NodeId, origin: NodeId },
    /// A right answer to a script's question, which one node could have had since that time.
    Answer(&'a WrongAnswer, SimTime),
}

/// The reason why a node lacks something, with its evidence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    Frozen,
    Dead,
    /// The nodes that would tell it are frozen or dead.
    TellersDown(Rc<[NodeId]>),
    /// The best way leads through one of these frozen or dead nodes.
    Behind(Rc<[NodeId]>),
    /// The best way leads over a link that messages cannot cross.
    CutOff(Barrier),
    /// The protocol needs replies, which cannot cross a link.
    NoReply(Barrier),
    /// The end of any one fault does not help, but the end of all does.
    SeveralFaults,
    /// A fault is in the way, but even the end of all faults does not help any more.
    TooLate,
    /// A fault is in the way, but the room is too large to try out whether its end would help.
    Untried,
    /// A script's messages keep ending on a closed link, and no way leads there that does without it in both directions.
    Unanswered(DeadEnd),
    /// A way is open, but the script has sent nothing since this time, or ever.
    Silent {
        since: Option<SimTime>,
        /// All nodes run, and no link between peers is closed.
        is_all_open: bool,
    },
    /// Only this origin tells it, and only to its peers.
    NotForwarded(NodeId),
    /// It waits for a ride on messages that are full.
    NoRoom,
    /// The node has another favourite of this origin, whose version is no lower.
    Outranked(NodeId),
    /// The same, because a liar has forged that version.
    Forged {
        origin: NodeId,
        liar: NodeId,
        is_other_book: bool,
    },
    /// It had the news, and a later message has replaced that, because nodes do not compare versions.
    Overwritten,
    /// It has heard of a deletion, and got the book back from this node, which has not.
    Revived(NodeId),
    /// No chain of peers leads there from this node, which has it.
    NoWay(NodeId),
    /// The same, because the membership protocol drops links. It would drop a new one too.
    NoLastingWay(NodeId),
    /// The way needs a newcomer whose request to join has had no answer.
    Unjoined(PendingJoin),
    /// The TTL runs out at this node, among others. `ttl` is the setting, if that is what limits it.
    TtlRanOut {
        at: NodeId,
        ttl: Option<u8>,
    },
    /// The TTL would suffice. But a copy that has come a longer way reaches this node first, and the later ones are duplicates.
    Detour(NodeId),
    /// Copies for these nodes were lost. Nobody repeats them, unless the outlook is open.
    Lost(Vec<LostCopy>),
    /// The tellers have stopped; this was the last one.
    LostInterest {
        teller: NodeId,
        at: SimTime,
    },
    /// Each teller tells it only once, and none has told this node.
    PassedOver,
    NeverSent(Silence),
    /// The origin repeats it under one ID, so that everyone ignores the repeats.
    SameId,
    /// It arrived, and changed nothing. `from` is `None` for a handwritten message.
    Refused {
        from: Option<NodeId>,
        at: SimTime,
    },
    Forgotten(Forgetting),
    /// All nodes have settled on one wrong average.
    Unbalanced(Imbalance),
    /// Messages of the script arrive, and the way from the nodes that know better is open.
    UpToScript,
    OnItsWay,
    /// The log does not show it. If it has dropped entries, it begins at this time.
    CannotTell(Option<SimTime>),
}

/// A message that did not arrive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LostCopy {
    pub from: Option<NodeId>,
    pub to: NodeId,
    /// A cut has stopped it.
    pub was_cut: bool,
}

/// What has happened in a room that can shift the sum of all shares.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Imbalance {
    Death,
    /// So many messages.
    Loss(u64),
    Duplicates(u64),
    Nothing,
}

/// Who has sent nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Silence {
    /// No node has sent any message.
    Room,
    /// The origin has sent no rumor.
    Origin,
    /// The origin has sent only other rumors.
    OtherRumors,
    /// No message has come to the node since this time.
    Since(SimTime),
}

/// What a node had, and no longer has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Forgetting {
    /// It stored the rumor at this time.
    Rumor(SimTime),
    /// It took this request itself.
    Request(i64),
    /// It took requests with this sum itself.
    Requests(i64),
    /// It dropped a dead member at this time, and lists it again.
    Death { of: NodeId, at: SimTime },
}

/// Whether nodes will still get what they lack without a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Outlook {
    /// They may.
    Open,
    /// Not as things are, but the run may change things.
    Stopped,
    Never,
}

/// A cause, and the nodes that it explains.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Finding {
    /// With the evidence for the first node; lost copies are those of all.
    pub cause: Cause,
    /// In order of creation, at least one.
    pub nodes: Vec<NodeId>,
    /// The most hopeful one among the nodes.
    pub outlook: Outlook,
}

/// The causes of a lack. Each node that lacks it has exactly one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Diagnosis {
    /// The one that explains most nodes comes first.
    pub findings: Vec<Finding>,
}

/// Returns why nodes lack something.
pub(crate) fn diagnose(run: &Simulation, lack: Lack<'_>) -> Diagnosis {
    let mut diagnosis = Diagnosis::default();
    match lack {
        Lack::Rumor(origin) => rumors::examine(run, origin, None, &mut diagnosis),
        Lack::RumorAt { node, origin } => rumors::examine(run, origin, Some(node), &mut diagnosis),
        Lack::Answer(wrong, since) => {
            let (cause, outlook) = answers::examine(run, wrong, since);
            diagnosis.add(wrong.node, cause, outlook);
        }
    }
    diagnosis.sort();
    diagnosis
}

/// Returns whether a node has declared all of some others dead.
fn thinks_dead(run: &Simulation, observer: NodeId, nodes: &[NodeId]) -> bool {
    let view = run
        .members()
        .get(observer)
        .and_then(|member| member.node.membership().members());
    view.is_some_and(|view| nodes.iter().all(|node| view.thinks(*node, Liveness::Dead)))
}

impl Cause {
    /// Returns whether two causes differ only in their evidence, so that one remedy serves both.
    fn is_same(&self, other: &Self) -> bool {
        match self {
            Self::TellersDown(_)
            | Self::Behind(_)
            | Self::CutOff(_)
            | Self::NoReply(_)
            | Self::Forged { .. }
            | Self::Unjoined(_)
            | Self::Revived(_) => self == other,
            _ => discriminant(self) == discriminant(other),
        }
    }

    /// Returns whether it names something that is in the way.
    pub(crate) fn is_obstacle(&self) -> bool {
        !matches!(
            self,
            Self::OnItsWay | Self::UpToScript | Self::CannotTell(_)
        )
    }
}

impl Diagnosis {
    fn add(&mut self, node: NodeId, cause: Cause, outlook: Outlook) {
        self.merge(Finding {
            cause,
            nodes: vec![node],
            outlook,
        });
    }

    /// Puts the finding that explains most nodes first. Among equals, a node that is down comes first: it is the simplest to mend.
    fn sort(&mut self) {
        sort::sort_by_key(&mut self.findings, |finding| {
            let is_down = matches!(finding.cause, Cause::Frozen | Cause::Dead);
            (Reverse(finding.nodes.len()), !is_down)
        });
    }

    fn merge(&mut self, finding: Finding) {
        let mut findings = self.findings.iter_mut();
        let Some(same) = findings.find(|it| it.cause.is_same(&finding.cause)) else {
            return self.findings.push(finding);
        };
        same.nodes.extend(finding.nodes);
        same.outlook = same.outlook.min(finding.outlook);
        if let (Cause::Lost(all), Cause::Lost(more)) = (&mut same.cause, finding.cause) {
            all.extend(more);
        }
    }

    /// Returns the finding about a node; `None` if it lacks nothing.
    pub(crate) fn of(&self, node: NodeId) -> Option<&Finding> {
        self.findings.iter().find(|it| it.nodes.contains(&node))
    }

    /// Returns whether no further node will get it as things are.
    pub(crate) fn has_stopped(&self) -> bool {
        self.findings.iter().all(|it| it.outlook != Outlook::Open)
    }

    /// Returns the findings other than that it is on its way.
    pub(crate) fn obstacles(&self) -> impl Iterator<Item = &Finding> + Clone {
        let findings = self.findings.iter();
        findings.filter(|it| it.cause != Cause::OnItsWay)
    }
}

/// Returns the pairs (node, origin) of running nodes where the node lacks the origin's newest favourite.
pub(crate) fn missing(run: &Simulation) -> impl Iterator<Item = (NodeId, NodeId)> {
    let up = || {
        let is_up = |(_, member): &(NodeId, &NodeEntry)| member.status == Status::Up;
        run.members().iter().filter(is_up).map(|(id, _)| id)
    };
    let coverage = run.coverage();
    let unheard = up().filter(|origin| coverage.holders(*origin) < coverage.up());
    unheard.flat_map(move |origin| {
        let nodes = up().filter(move |node| !run.holds_newest(*node, origin));
        nodes.map(move |node| (node, origin))
    })
}

/// Returns whether [`SILENT_ROUNDS`] have passed since an instant.
pub(crate) fn is_long_ago(run: &Simulation, at: SimTime) -> bool {
    run.now().since(at).as_micros() >= SILENT_ROUNDS * run.round().as_micros()
}

/// Returns whether they have passed since an instant, and since the last command.
pub(crate) fn is_quiet(run: &Simulation, since: SimTime) -> bool {
    let commanded = run.commands().last().map(|given| given.moment.at);
    is_long_ago(run, since.max(commanded.unwrap_or(since)))
}

/// Returns the cause that admits that the log lacks events since an instant; `None` if it has them all.
fn gap_in_log(run: &Simulation, since: SimTime) -> Option<Cause> {
    let journal = run.journal();
    let first = journal.get(journal.dropped()).map(|entry| entry.at);
    let begins = first.filter(|_| !journal.is_brief()).unwrap_or(run.now());
    let has_gap = journal.is_brief() || journal.dropped() > 0 && begins >= since;
    has_gap.then_some(Cause::CannotTell(Some(begins)))
}

#[cfg(test)]
mod generated_tests;
#[cfg(test)]
mod tests;
