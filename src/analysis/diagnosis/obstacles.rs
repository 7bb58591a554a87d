//! The obstacles between nodes whose answers are wrong and the nodes that know better.

use super::{Diagnosis, Outlook, blocks, scripts};
use crate::message::NodeId;
use crate::protocol::{Answer, Question};
use crate::simulation::question::{Poll, Reply};
use crate::simulation::{Simulation, Status, Tellers, Ways};

/// The most nodes from which the ways are examined one by one.
const SOURCES_MAX: usize = 16;

/// Obstacles before nodes whose answers are not right.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Blockage {
    /// A node whose news cannot pass them; `None` if the nodes themselves are frozen, the script is silent, or the news is no one node's.
    pub source: Option<NodeId>,
    /// It has at least one finding. Its outlook is open if the protocol may find another way.
    pub diagnosis: Diagnosis,
}

/// Returns what stands between the running nodes whose answers are wrong and the news that they lack.
pub(super) fn obstacles(run: &Simulation, poll: &Poll) -> Option<Blockage> {
    let [right, wrong] = [true, false].map(|is_right| {
        let replies = poll.replies.iter().filter(|it| it.is_right == is_right);
        Vec::from_iter(replies.map(|it| it.node))
    });
    // A right node has all there is of a set, a sum or a maximum, so any of them will do.
    if !right.is_empty()
        && matches!(
            poll.question,
            Question::Set | Question::Sum | Question::Max | Question::Value
        )
    {
        between(run, &right, &wrong)
    } else {
        smallest_side(run, poll)
    }
}

/// Returns the obstacles between one node and the fewest others that need its news.
fn smallest_side(run: &Simulation, poll: &Poll) -> Option<Blockage> {
    let reaching_all = blocks::usual_ways(run).reaching_all();
    let has_dead_end = !scripts::dead_ends(run).is_empty();
    let has_news = |node: NodeId| {
        poll.question != Question::Sum
            || run
                .requests()
                .taken()
                .iter()
                .any(|it| it.node == node || it.is_orphan)
    };
    let sources = poll.replies.iter().filter(|it| {
        run.members()
            .place(it.node)
            .is_some_and(|at| !reaching_all[at] || has_dead_end)
            && has_news(it.node)
    });

    let sides = sources.take(SOURCES_MAX).filter_map(|source| {
        let lacking = poll
            .replies
            .iter()
            .filter(|it| it.node != source.node && may_lack_news_of(it, source));
        between(
            run,
            &[source.node],
            &Vec::from_iter(lacking.map(|it| it.node)),
        )
    });
    sides.min_by_key(|side| {
        side.diagnosis
            .findings
            .iter()
            .map(|it| it.nodes.len())
            .sum::<usize>()
    })
}

fn may_lack_news_of(reply: &Reply, source: &Reply) -> bool {
    match (&reply.answer, &source.answer) {
        (Some(Answer::Ports(listed)), _) => source
            .node
            .port()
            .is_some_and(|port| !listed.contains(&port)),
        (Some(Answer::Values(own)), Some(Answer::Values(held))) => {
            held.iter().any(|it| own.binary_search(it).is_err())
        }
        (Some(Answer::Max(own)), Some(Answer::Max(held))) => own < held,
        // Equal sums may consist of different requests.
        (own, held) => own != held || !reply.is_right,
    }
}

/// Returns what keeps the news of all sources from those of some nodes that run.
pub(super) fn between(
    run: &Simulation,
    sources: &[NodeId],
    lacking: &[NodeId],
) -> Option<Blockage> {
    let members = run.members();
    let tellers = Tellers::these(
        run,
        sources.iter().filter_map(|it| members.place(*it)).collect(),
    );
    let running = lacking.iter().filter(|it| {
        members
            .get(**it)
            .is_some_and(|member| member.status == Status::Up)
    });
    let running = Vec::from_iter(running.filter_map(|it| members.place(*it)));

    let causes = blocks::causes(run, &tellers, &running);
    causes.iter().flatten().next()?;

    let hops = Ways::possible(run).distances(&tellers.with_copies(run, None, &|_| false));
    let mut diagnosis = Diagnosis::default();
    for ((node, cause), hops) in members.ids().iter().zip(causes).zip(hops) {
        if let Some(cause) = cause {
            diagnosis.add(
                *node,
                cause,
                if hops.is_some() {
                    Outlook::Open
                } else {
                    Outlook::Stopped
                },
            );
        }
    }
    Some(Blockage {
        source: Some(*sources.first()?),
        diagnosis,
    })
}
