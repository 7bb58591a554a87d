//! What the log shows about a script to which the ways are open: its questions die on a closed link, or it sends nothing any more.

use super::{Cause, SILENT_ROUNDS, gap_in_log, is_long_ago, is_quiet};
use crate::base::time::SimTime;
use crate::message::{NodeId, Packet};
use crate::simulation::question::history::Sample;
use crate::simulation::{Barrier, Simulation, Status, Tellers, Ways};

/// The rounds in which stopped messages are looked for. A script that asks a random peer uses each link only now and then.
const EVIDENCE_ROUNDS: u64 = 4 * SILENT_ROUNDS;

/// A closed link on which messages of the script have ended or wait.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct DeadEnd {
    pub from: NodeId,
    pub to: NodeId,
    pub barrier: Barrier,
}

/// Returns the closed links that have stopped several messages of late, if the nodes run a script and have learned nothing for a while.
pub(super) fn dead_ends(run: &Simulation) -> Vec<DeadEnd> {
    if run.script().is_none() || !run.choice().about().is_custom || !is_still(run) {
        return Vec::new();
    }

    let is_recent =
        |at: SimTime| run.now().since(at).as_micros() <= EVIDENCE_ROUNDS * run.round().as_micros();
    let entries = run
        .journal()
        .latest_first()
        .take_while(|(_, entry)| is_recent(entry.at));
    let ended = entries
        .filter_map(|(_, entry)| entry.what.undelivered())
        .map(|(it, packet)| (it.from, it.to, packet));
    let held = run
        .network()
        .flights_unsorted()
        .filter(|it| it.is_held())
        .map(|it| (it.from, it.to, &it.packet));
    let mut links = Vec::from_iter(
        ended
            .chain(held)
            .filter_map(|(from, to, packet)| Some((from.filter(|_| is_of_script(packet))?, to))),
    );
    crate::base::sort::sort(&mut links);

    let repeated = links
        .chunk_by(PartialEq::eq)
        .filter(|same| same.len() > 1)
        .map(|same| same[0]);
    repeated
        .filter_map(|(from, to)| {
            Some(DeadEnd {
                from,
                to,
                barrier: run.barrier(from, to)?,
            })
        })
        .collect()
}

/// Returns by index which of some running nodes the tellers reach only by a link whose other direction is a dead end.
pub(super) fn unanswered(
    run: &Simulation,
    tellers: &Tellers,
    nodes: &[usize],
) -> Vec<Option<Cause>> {
    let members = run.members();
    let dead_ends = dead_ends(run);
    let mut causes = vec![None; members.len()];
    if dead_ends.is_empty() {
        return causes;
    }

    let hops = Ways::present(run).distances(&tellers.only_when_asked());
    let is_reached = |node: NodeId| members.place(node).is_some_and(|at| hops[at].is_some());
    let borders = dead_ends
        .into_iter()
        .filter(|it| !is_reached(it.from) && is_reached(it.to));
    // A dead end explains the nodes behind it, up to the next.
    let mut unexplained = Vec::from_iter(nodes.iter().copied().filter(|at| hops[*at].is_none()));
    for dead_end in borders {
        let asker = Tellers::these(run, Vec::from_iter(members.place(dead_end.from)));
        let behind = Ways::present(run).distances(&asker.only_when_asked());
        for at in unexplained.extract_if(.., |at| behind[*at].is_some()) {
            causes[at] = Some(Cause::Unanswered(dead_end));
        }
    }

    causes
}

/// Returns the cause that the script has gone silent, if the log shows that it has sent nothing for some rounds.
pub(super) fn silence(run: &Simulation) -> Option<Cause> {
    let entries = run.journal().latest_first().map(|(_, entry)| &entry.what);
    let mut messages = entries
        .filter(|it| it.said().is_some_and(|packet| is_of_script(&packet)))
        .filter_map(|it| it.transit());
    // Messages are logged when they end, so one that was sent later may come first.
    let latest = messages.next().map(|it| it.sent_at);
    let since = messages
        .take_while(|it| Some(it.arrives_at) > latest)
        .map(|it| it.sent_at)
        .chain(latest)
        .max();

    let start = since.unwrap_or(SimTime::ZERO);
    let is_under_way = run
        .network()
        .flights_unsorted()
        .any(|it| is_of_script(&it.packet));
    let is_silent = !is_under_way
        && is_quiet(run, start)
        && (since.is_some() || gap_in_log(run, start).is_none());
    let is_all_open = || {
        let mut members = run.members().iter();
        members.all(|(id, it)| {
            it.status == Status::Up
                && it
                    .node
                    .peers()
                    .iter()
                    .all(|peer| run.barrier(id, *peer).is_none())
        })
    };
    is_silent.then(|| Cause::Silent {
        since,
        is_all_open: is_all_open(),
    })
}

fn is_of_script(packet: &Packet) -> bool {
    matches!(packet, Packet::Custom(..))
}

/// Returns whether no node has learned a favourite or changed its answer for some rounds, and no command was given.
fn is_still(run: &Simulation) -> bool {
    let Some(question) = run.script_question() else {
        return is_quiet(run, run.coverage().progressed_at());
    };
    let now = Sample::of(run.now(), &run.poll(question));
    let samples = run.answer_history().iter().rev();
    let mut unchanged = samples
        .take_while(|it| (it.right, it.range, &it.numbers) == (now.right, now.range, &now.numbers));
    is_quiet(run, SimTime::ZERO) && unchanged.any(|it| is_long_ago(run, it.at))
}
