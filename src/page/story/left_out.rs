//! The diagnosis in a caption: who is left out and why, and the button for the remedy.

use super::showcase::Progress;
use super::{Offer, Situation};
use crate::analysis::diagnosis::{Barrier, Blockage, Cause, Finding, Remedy, Wording};
use crate::base::english::whole;
use crate::message::{BookId, NodeId};
use crate::page::action::{Action, BugAction, RoomAction, WriteAction};
use crate::page::room::prospect::{Divide, Stop};
use crate::page::room::switches::Rule;
use crate::simulation::Status;

/// The most causes in a caption.
const CAUSES_MAX: usize = 3;

/// Returns a sentence for each cause, first that which explains most.
pub(super) fn told(situation: Situation<'_>, stop: &Stop, origin: NodeId) -> String {
    let run = situation.run;
    let wording = Wording {
        run,
        as_people: true,
    };
    let sentence = |finding: &Finding| wording.sentence(finding, &finding.nodes);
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
            let one_way = all
                .iter()
                .find_map(|it| one_way_link(situation, it, origin));
            Vec::from_iter(causes.chain(one_way)).join(" ")
        }
    }
}

/// Explains a line in the picture that seems to be a way around a node that is down.
fn one_way_link(situation: Situation<'_>, finding: &Finding, origin: NodeId) -> Option<String> {
    let run = situation.run;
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
            situation.name(node),
            situation.name(hearer)
        ))
    })
}

/// Returns the sentence and the remedy for a book that is stuck, although the visitor has ended every fault.
pub(super) fn stuck_book(situation: Situation<'_>) -> Option<(String, Option<Offer>)> {
    let Situation { run, snapshot, .. } = situation;
    let is_spreading = run.tells_favourites()
        && !run.news_question().has_one_answer()
        && run.settings().gossip().is_some();
    let is_free_play = situation.has_visitor_acted() && Progress::of(situation).is_none();
    let is_sound = snapshot.faults.is_empty()
        && snapshot.schedules.is_empty()
        && run
            .members()
            .values()
            .all(|member| member.status == Status::Up);
    if !is_spreading || !is_free_play || !is_sound {
        return None;
    }

    let Divide { origin, finding } = situation.prospects?.left_behind(run)?;
    let cause = Wording {
        run,
        as_people: true,
    }
    .sentence(&finding, &finding.nodes);
    let sentence = format!(
        "{}'s book has not reached everyone: {cause}.",
        situation.name(origin)
    );
    Some((
        sentence,
        finding.remedy(run).map(|remedy| offer(situation, remedy)),
    ))
}

/// Returns the sentence about the first obstacle to the right answer.
pub(super) fn blocked(situation: Situation<'_>, blockage: &Blockage) -> String {
    stuck(situation, blockage.source, &blockage.diagnosis.findings[0])
}

/// Returns the sentence about an obstacle to the news from a source.
pub(super) fn stuck(situation: Situation<'_>, source: Option<NodeId>, finding: &Finding) -> String {
    let wording = Wording {
        run: situation.run,
        as_people: true,
    };
    let sentence = wording.sentence(finding, &finding.nodes);
    match source {
        Some(source) if finding.nodes.len() > 1 => {
            format!(
                "{} cannot reach everyone: {sentence}.",
                wording.name(source)
            )
        }
        _ => whole(&sentence),
    }
}

/// Returns the remedy for that obstacle, or the search for a bug if the script has gone silent.
pub(super) fn help(situation: Situation<'_>, blockage: &Blockage) -> Option<Offer> {
    let finding = &blockage.diagnosis.findings[0];
    if let Cause::Silent { .. } = finding.cause {
        let action = Action::Write(WriteAction::Bugs(BugAction::Search));
        return Some(Offer {
            label: "Find a bug".to_owned(),
            action: action.into(),
        });
    }
    Some(offer(situation, finding.remedy(situation.run)?))
}

pub(super) fn offer(situation: Situation<'_>, remedy: Remedy) -> Offer {
    let who = |node: Option<NodeId>| node.map_or("everyone".to_owned(), |id| situation.name(id));
    let label = match remedy {
        Remedy::Thaw(node) => format!("Thaw {}", who(node)),
        Remedy::Restart(None) => "Restart all".to_owned(),
        Remedy::Restart(node) => format!("Restart {}", who(node)),
        Remedy::Remove(Barrier::Cut) => "Heal the network".to_owned(),
        Remedy::Remove(Barrier::Hold(..) | Barrier::HeldMessage(_)) => {
            "Release what is held".to_owned()
        }
        Remedy::Remove(Barrier::Loss(_)) => "Turn the loss off".to_owned(),
        Remedy::Link(from, to) => {
            format!("Link {} and {}", situation.name(from), situation.name(to))
        }
        Remedy::Join(node, introducer) => format!(
            "Let {} join through {}",
            situation.name(node),
            situation.name(introducer)
        ),
        Remedy::JoinAll => "Let all join through one node".to_owned(),
        Remedy::Forward => "Let nodes pass it on".to_owned(),
        Remedy::RetryJoin => "Let newcomers ask again".to_owned(),
        Remedy::RaiseTtl(ttl) => format!("Raise the TTL to {ttl}"),
        Remedy::Renew { origin, .. } => format!("Raise {}'s version", situation.name(origin)),
        Remedy::MakeHonest(liar) => format!("Make {} honest", situation.name(liar)),
        Remedy::StartGossip => "Turn gossip on".to_owned(),
        Remedy::RepairAmongAll => "Let everyone compare with everyone".to_owned(),
        Remedy::Repair => "Switch to a protocol that repairs".to_owned(),
    };
    let line = match remedy {
        Remedy::StartGossip if situation.run.choice().about().floods => {
            Rule::Rounds.command(situation.run, true).to_string()
        }
        _ => remedy.line(situation.run),
    };
    let action = Action::Room(RoomAction::Try(line));
    Offer {
        label,
        action: action.into(),
    }
}
