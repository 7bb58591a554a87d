//! What keeps a room from the right answer to its question: nodes that are frozen, and obstacles before those that know better.

use super::obstacles::{Blockage, between, obstacles};
use super::{Awaited, Cause, Diagnosis, Outlook, blame, is_quiet, scripts};
use crate::base::time::SimTime;
use crate::message::{Liveness, NodeId};
use crate::protocol::Question;
use crate::simulation::question::{Doubt, Poll};
use crate::simulation::{Simulation, Status};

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
