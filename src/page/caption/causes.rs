//! The diagnosis in a caption: who is left out, and why.

use super::buttons;
use super::facts::Facts;
use super::parts::Line;
use crate::analysis::diagnosis::{Awaited, Blockage, Cause, Finding, Wording};
use crate::base::english::whole;
use crate::command::Command;
use crate::message::{BookId, NodeId};
use crate::page::subject::prospect::{Divide, Stop};
use crate::simulation::{Simulation, Status};

/// Returns why a book has stopped: the cause that leaves most nodes out, with its remedy, and then as many other causes as fit.
pub(super) fn of_stop(facts: &Facts<'_>, stop: &Stop, origin: NodeId) -> Line {
    let (first, others) = stop
        .diagnosis
        .findings
        .split_first()
        .expect("BUG: a stop has a finding");
    let remedy = buttons::for_finding(facts, first, &Awaited::BookOf(origin));
    // The wall does not explain why somebody on the owner's side has not heard.
    let mut lacking = stop.diagnosis.findings.iter().flat_map(|it| &it.nodes);
    let has_own_side_heard = lacking.all(|node| {
        facts.run.status_of(*node) != Some(Status::Up)
            || facts.run.network().links.is_cut(origin, *node)
    });
    if let Some(line) = wall_before_dropped_peers(facts, first).filter(|_| has_own_side_heard) {
        return line.button(remedy);
    }

    let line = match old_belief(facts, first, origin).filter(|_| others.is_empty()) {
        Some(title) => Line::new(format!(
            "{} is frozen, and still believes {title}.",
            facts.name(first.nodes[0])
        )),
        None => Line::fitting(clauses(facts, first).map(|clause| whole(&clause))),
    };

    let other_causes = others
        .iter()
        .map(|finding| whole(&wording(facts).brief(finding)));
    let one_way = stop
        .diagnosis
        .findings
        .iter()
        .find_map(|finding| one_way_link(facts, finding, origin));
    let is_behind_wall = matches!(
        first.cause,
        Cause::Lost(_) | Cause::LostInterest { .. } | Cause::PassedOver | Cause::TooLate
    ) && !facts.snapshot.sides.is_empty();
    let wall = is_behind_wall.then_some("The room is still split.");
    line.also(wall)
        .also(other_causes)
        .also(one_way)
        .button(remedy)
}

/// Names the split, if the membership protocol has dropped the peers beyond it. What that has done can be mended only after a heal.
pub(super) fn wall_before_dropped_peers(facts: &Facts<'_>, finding: &Finding) -> Option<Line> {
    let has_dropped_peers =
        facts.run.choice().about_membership().is_about_members() && !finding.cause.blames_fault();
    (has_dropped_peers && !facts.snapshot.sides.is_empty())
        .then(|| Line::new("The room is still split, so each side spreads only what it has."))
}

/// Returns the title that one frozen node still takes for an origin's favourite.
fn old_belief(facts: &Facts<'_>, finding: &Finding, origin: NodeId) -> Option<String> {
    let (Cause::Frozen, &[node]) = (&finding.cause, &finding.nodes[..]) else {
        return None;
    };
    let row = facts
        .run
        .members()
        .get(node)?
        .node
        .books()
        .get(origin)
        .filter(|row| row.book != BookId::GONE)?;
    Some(facts.run.directory().title(row.book).to_string())
}

/// Explains a one-way link, which in the picture looks like a way around a node that is down.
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

/// Returns a book that some nodes will never get, and why, in a room in which the visitor has ended every fault.
pub(super) fn left_behind(facts: &Facts<'_>) -> Option<Divide> {
    let Facts { run, snapshot, .. } = facts;
    // A question with one answer, such as a set, has its own diagnosis.
    let spreads_books_in_rounds = run.tells_favourites()
        && !run.news_question().has_one_answer()
        && run.settings().gossip().is_some();
    let is_free_play = facts.actions.has_visitor_acted() && facts.showcase_progress.is_none();
    let is_sound = snapshot.faults.is_empty()
        && snapshot.schedules.is_empty()
        && run
            .members()
            .values()
            .all(|member| member.status == Status::Up);
    if !spreads_books_in_rounds || !is_free_play || !is_sound {
        return None;
    }

    facts.prospects.left_behind(run)
}

/// Returns why a book that the headline is not about has not reached everyone, with the remedy.
pub(super) fn of_other_book(facts: &Facts<'_>, Divide { origin, finding }: &Divide) -> Line {
    let book = format!("{}'s book", facts.name(*origin));
    with_beginning(
        facts,
        [format!("{book} has not reached everyone"), book],
        finding,
    )
    .button(buttons::for_finding(
        facts,
        finding,
        &Awaited::BookOf(*origin),
    ))
}

/// Returns the first obstacle to the right answer, with the remedy.
pub(super) fn of_blockage(facts: &Facts<'_>, blockage: &Blockage, awaited: &Awaited) -> Line {
    let finding = &blockage.diagnosis.findings[0];
    of_finding(facts, blockage.source, finding)
        .button(buttons::for_blockage(facts, blockage, awaited))
}

/// Returns an obstacle to the news from a source.
pub(super) fn of_finding(facts: &Facts<'_>, source: Option<NodeId>, finding: &Finding) -> Line {
    // The sentence about several faults speaks of the news as "it".
    let source =
        source.filter(|_| finding.nodes.len() > 1 || finding.cause == Cause::SeveralFaults);
    match source.map(|source| format!("{}'s news", facts.name(source))) {
        Some(news) => with_beginning(
            facts,
            [format!("{news} cannot reach everyone"), news],
            finding,
        ),
        None => Line::fitting(clauses(facts, finding).map(|clause| whole(&clause))),
    }
}

/// Returns a line of the form "beginning: cause.". It takes the long beginning if that fits.
pub(super) fn with_beginning(
    facts: &Facts<'_>,
    [long, short]: [String; 2],
    finding: &Finding,
) -> Line {
    let [full, brief] = clauses(facts, finding);
    let wordings = [(&long, &full), (&long, &brief), (&short, &brief)];
    Line::fitting(wordings.map(|(beginning, clause)| format!("{beginning}: {clause}.")))
}

/// Returns a cause in full and in brief, without a capital and a full stop.
pub(super) fn clauses(facts: &Facts<'_>, finding: &Finding) -> [String; 2] {
    let full = match finding.cause {
        Cause::NoLastingWay(from) | Cause::NoWay(from)
            if have_sides_parted(facts.run, from, finding.nodes[0]) =>
        {
            let who = wording(facts).names(&finding.nodes);
            format!(
                "the two sides have dropped their links to each other, so no chain of peers leads to {who}"
            )
        }
        _ => wording(facts).sentence(finding, &finding.nodes),
    };
    [full, wording(facts).brief(finding)]
}

/// Returns the diagnosis's own wording, with capitalised names.
pub(super) fn wording<'a>(facts: &Facts<'a>) -> Wording<'a> {
    Wording {
        run: facts.run,
        as_people: true,
    }
}

/// Returns whether two nodes were on different sides of the last split, under a membership protocol that drops silent peers.
fn have_sides_parted(run: &Simulation, a: NodeId, b: NodeId) -> bool {
    let membership = run.choice().about_membership();
    let last_sides = run
        .commands()
        .iter()
        .rev()
        .find_map(|given| match &given.command {
            Command::Partition(sides) => Some(sides),
            _ => None,
        });
    let side_of = |node| {
        last_sides?
            .iter()
            .position(|side| side.iter().any(|nodes| run.means(nodes, node)))
    };
    let were_apart = side_of(a).zip(side_of(b)).is_some_and(|(a, b)| a != b);
    were_apart && membership.is_about_members()
}
