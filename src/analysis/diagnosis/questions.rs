//! What keeps a room from the right answer to its question: nodes that are frozen, and obstacles before those that know better.

use super::{Awaited, Cause, Diagnosis, Outlook, blame, blocks, is_quiet, scripts};
use crate::base::time::SimTime;
use crate::message::{Liveness, NodeId};
use crate::protocol::{Answer, Question};
use crate::simulation::question::{Doubt, Poll, Reply};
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

/// Returns what the room's faults show about its wrong answers; `None` if they show nothing, or if the question is about books.
pub(crate) fn blockage(run: &Simulation) -> Option<Blockage> {
    if let Some(doubt) = run.doubt() {
        return around_suspect(run, &doubt);
    }

    let question = Some(run.news_question()).filter(|it| it.has_one_answer())?;
    let poll = run.poll(question);
    // An error in `answer()` says nothing about what a node has heard.
    if poll.replies.iter().any(|it| it.mistake.is_some()) {
        return None;
    }

    let mut diagnosis = Diagnosis::default();
    for node in run.ids_where(|member| member.status == Status::Frozen) {
        if poll.reply(node).is_some_and(|it| !it.is_right) || run.requests().is_waiting_at(node) {
            diagnosis.add(node, Cause::Frozen, Outlook::Stopped);
        }
    }
    if !diagnosis.findings.is_empty() {
        return Some(Blockage {
            source: None,
            diagnosis,
        });
    }
    // Newcomers may still be finding their peers.
    if poll.is_all_right() || !is_quiet(run, SimTime::ZERO) {
        return None;
    }

    let obstacles = obstacles(run, &poll).map(|blockage| match question {
        Question::Value => Blockage {
            source: unheard_origin(run, &blockage.diagnosis),
            ..blockage
        },
        // Guesses mix, so they are nobody's news.
        Question::Average => Blockage {
            source: None,
            ..blockage
        },
        _ => blockage,
    });
    obstacles.or_else(|| silent_script(run, &poll))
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

/// Returns a node beyond the first obstacle whose own favourite has not passed it. Others there have that news too, but it is not theirs.
fn unheard_origin(run: &Simulation, diagnosis: &Diagnosis) -> Option<NodeId> {
    let lacking = &diagnosis.findings[0].nodes;
    let mut beyond = run.ids_where(|member| member.status == Status::Up);
    beyond.retain(|node| !lacking.contains(node));
    beyond
        .into_iter()
        .find(|origin| lacking.iter().any(|node| !run.holds_newest(*node, *origin)))
}

/// Returns the same without a fault whose end would not help, and what its nodes are waiting for.
pub(crate) fn verified_blockage(run: &Simulation) -> Option<(Blockage, Awaited)> {
    let Blockage { source, diagnosis } = blockage(run)?;
    let awaited = run
        .doubt()
        .map_or(Awaited::RightAnswer(run.news_question()), Awaited::Trust);
    let mut diagnosis = blame::verified(run, diagnosis, &awaited);
    diagnosis
        .findings
        .retain(|it| !matches!(it.cause, Cause::TooLate | Cause::Untried));
    (!diagnosis.findings.is_empty()).then_some((Blockage { source, diagnosis }, awaited))
}

/// Returns that the script has gone silent, if it has, and all nodes can answer.
fn silent_script(run: &Simulation, poll: &Poll) -> Option<Blockage> {
    run.script_question()?;
    if run.protocol_status().is_stopped || poll.replies.iter().any(|it| it.answer.is_none()) {
        return None;
    }

    let cause = scripts::silence(run)?;
    let mut diagnosis = Diagnosis::default();
    for wrong in poll.replies.iter().filter(|it| !it.is_right) {
        diagnosis.add(wrong.node, cause.clone(), Outlook::Open);
    }
    diagnosis.findings.first()?;
    Some(Blockage {
        source: None,
        diagnosis,
    })
}

/// Returns the closed links between a running node and those that suspect it, if no way leads around them.
fn around_suspect(run: &Simulation, doubt: &Doubt) -> Option<Blockage> {
    if doubt.status != Some(Status::Up) {
        return None;
    }

    let doubters = Vec::from_iter(
        doubt
            .witnesses
            .iter()
            .filter(|it| it.is != Liveness::Alive)
            .map(|it| it.node),
    );
    let is_closed = |it: &Blockage| {
        matches!(
            it.diagnosis.findings[0].cause,
            Cause::CutOff(_) | Cause::NoReply(_)
        )
    };
    let to_suspect = between(run, &doubters, &[doubt.about]).filter(is_closed);
    to_suspect.or_else(|| between(run, &[doubt.about], &doubters).filter(is_closed))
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
fn between(run: &Simulation, sources: &[NodeId], lacking: &[NodeId]) -> Option<Blockage> {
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
