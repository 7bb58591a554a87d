//! The diagnosis in a caption: who is left out, and why.

use super::facts::Facts;
use crate::analysis::diagnosis::{Blockage, Cause, Finding, Wording};
use crate::base::english::whole;
use crate::message::{BookId, NodeId};
use crate::page::room::prospect::{Divide, Stop};
use crate::simulation::Status;

/// The most causes in a caption.
const CAUSES_MAX: usize = 3;

/// Returns a sentence for each cause, first that which explains most.
pub(super) fn of_stop(facts: &Facts<'_>, stop: &Stop, origin: NodeId) -> String {
    let run = facts.run;
    let sentence = |finding: &Finding| clause(facts, finding);
    let belief = |node| {
        run.members()
            .get(node)?
            .node
            .books()
            .get(origin)
            .filter(|row| row.book != BookId::GONE)
    };
    match &stop.diagnosis.findings[..] {
        [only]
            if let (Cause::Frozen, &[node]) = (&only.cause, &only.nodes[..])
                && let Some(row) = belief(node) =>
        {
            format!(
                "{}, and still believes {}.",
                sentence(only),
                run.directory().title(row.book)
            )
        }
        all => {
            let causes = all.iter().take(CAUSES_MAX).map(|it| whole(&sentence(it)));
            let one_way = all.iter().find_map(|it| one_way_link(facts, it, origin));
            Vec::from_iter(causes.chain(one_way)).join(" ")
        }
    }
}

/// Explains a line in the picture that seems to be a way around a node that is down.
fn one_way_link(facts: &Facts<'_>, finding: &Finding, origin: NodeId) -> Option<String> {
    let run = facts.run;
    if !matches!(finding.cause, Cause::Behind(_)) {
        return None;
    }
    finding.nodes.iter().find_map(|&node| {
        let mut peers = run.members().get(node)?.node.peers().iter().copied();
        let hearer = peers.find(|&peer| {
            run.status_of(peer) == Some(Status::Up)
                && run.holds_newest(peer, origin)
                && !run.can_tell(peer, node)
        })?;
        Some(format!(
            "The link from {} to {} is one-way.",
            facts.name(node),
            facts.name(hearer)
        ))
    })
}

/// Returns the nodes that lack some book for good, although the visitor has ended every fault.
pub(super) fn left_behind(facts: &Facts<'_>) -> Option<Divide> {
    let Facts { run, snapshot, .. } = facts;
    let is_spreading = run.tells_favourites()
        && !run.news_question().has_one_answer()
        && run.settings().gossip().is_some();
    let is_free_play = facts.actions.has_visitor_acted() && facts.progress.is_none();
    let is_sound = snapshot.faults.is_empty()
        && snapshot.schedules.is_empty()
        && run
            .members()
            .values()
            .all(|member| member.status == Status::Up);
    if !is_spreading || !is_free_play || !is_sound {
        return None;
    }

    facts.prospects.left_behind(run)
}

/// Returns the sentence about such a book.
pub(super) fn of_other_book(facts: &Facts<'_>, Divide { origin, finding }: &Divide) -> String {
    format!(
        "{}'s book has not reached everyone: {}.",
        facts.name(*origin),
        clause(facts, finding)
    )
}

/// Returns a cause without a capital and a full stop.
pub(super) fn clause(facts: &Facts<'_>, finding: &Finding) -> String {
    let wording = Wording {
        run: facts.run,
        as_people: true,
    };
    wording.sentence(finding, &finding.nodes)
}

/// Returns the sentence about the first obstacle to the right answer.
pub(super) fn of_blockage(facts: &Facts<'_>, blockage: &Blockage) -> String {
    of_finding(facts, blockage.source, &blockage.diagnosis.findings[0])
}

/// Returns the sentence about an obstacle to the news from a source.
pub(super) fn of_finding(facts: &Facts<'_>, source: Option<NodeId>, finding: &Finding) -> String {
    let sentence = clause(facts, finding);
    match source {
        Some(source) if finding.nodes.len() > 1 => {
            format!("{} cannot reach everyone: {sentence}.", facts.name(source))
        }
        _ => whole(&sentence),
    }
}
