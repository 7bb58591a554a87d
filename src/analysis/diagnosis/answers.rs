//! Why a node lacks the right answer to the question of its script. The log cannot look into a script's packets, so it shows only whether
//! they arrive.

use super::{Cause, Forgetting, LostCopy, Outlook, Silence, blocks, gap_in_log, is_long_ago};
use crate::base::time::SimTime;
use crate::journal::{Entry, EventKind};
use crate::message::{Liveness, NodeId};
use crate::protocol::Answer;
use crate::simulation::question::{Flaw, WrongAnswer};
use crate::simulation::{Simulation, Status, Tellers};

/// Returns the cause of an answer that could have been right `since` then.
pub(super) fn examine(run: &Simulation, wrong: &WrongAnswer, since: SimTime) -> (Cause, Outlook) {
    let open = |cause| (cause, Outlook::Open);
    match run.members().get(wrong.node).map(|member| member.status) {
        Some(Status::Up) => {}
        Some(Status::Frozen) => return (Cause::Frozen, Outlook::Stopped),
        Some(Status::Dead) | None => return (Cause::Dead, Outlook::Stopped),
    }
    let forgotten = own_requests(run, wrong).map(|what| open(Cause::Forgotten(what)));
    forgotten
        .or_else(|| block(run, wrong, since))
        .unwrap_or_else(|| open(by_log(run, wrong, since)))
}

/// Returns the requests that a node has taken itself, if its answer lacks them.
fn own_requests(run: &Simulation, wrong: &WrongAnswer) -> Option<Forgetting> {
    let taken = run.requests().taken().iter();
    let own = taken.filter(|request| request.node == wrong.node && !request.is_orphan);
    let mut values = own.map(|request| i64::from(request.value));
    match (&wrong.flaw, &wrong.answer) {
        (Flaw::Missing(missing), _) => values
            .find(|it| missing.contains(it))
            .map(Forgetting::Request),
        (Flaw::TooLow { .. }, Some(Answer::Sum(answer))) => Some(values.sum())
            .filter(|sum| sum > answer)
            .map(Forgetting::Requests),
        _ => None,
    }
}

/// Returns what is in the way from the running nodes that know better, if it blocks them all.
fn block(run: &Simulation, wrong: &WrongAnswer, since: SimTime) -> Option<(Cause, Outlook)> {
    let sources: Vec<NodeId> = match &wrong.flaw {
        Flaw::Members { missing, .. } => missing.clone(),
        Flaw::Differs { other, .. } => vec![*other],
        _ => {
            let taken = run.requests().taken().iter();
            taken
                .filter(|it| it.at >= since)
                .map(|it| it.node)
                .collect()
        }
    };
    let is_up = |id| {
        run.members()
            .get(id)
            .is_some_and(|member| member.status == Status::Up)
    };
    let others = sources
        .into_iter()
        .filter(|id| *id != wrong.node && is_up(*id));
    let running: Vec<usize> = others.filter_map(|id| run.members().place(id)).collect();
    let at = run
        .members()
        .place(wrong.node)
        .filter(|_| !running.is_empty())?;
    let cause = blocks::causes(run, &Tellers::these(run, running), &[at]).swap_remove(at)?;
    Some((cause, Outlook::Stopped))
}

fn by_log(run: &Simulation, wrong: &WrongAnswer, since: SimTime) -> Cause {
    if run.network().tally().sent == 0 {
        return Cause::NeverSent(Silence::Room);
    }
    let entries = || {
        let log = run.journal().of_node(run.last_entry(wrong.node));
        log.map(|(_, entry)| entry)
            .take_while(|entry| entry.at >= since)
    };
    let (missing, extra): (&[NodeId], &[NodeId]) = match &wrong.flaw {
        Flaw::Members { missing, extra } => (missing, extra),
        _ => (&[], &[]),
    };
    let relisted = entries().find_map(|entry| match entry.what {
        EventKind::Believes {
            about,
            is: Liveness::Dead,
            ..
        } if extra.contains(&about) => Some(Forgetting::Death {
            of: about,
            at: entry.at,
        }),
        _ => None,
    });
    let arrivals =
        || entries().filter_map(|entry: &Entry| Some((entry.what.arrival()?.from, entry.at)));
    let from_missing =
        arrivals().find(|(from, _)| from.is_some_and(|from| missing.contains(&from)));
    let latest = arrivals().next();
    let losses = entries().filter_map(|entry| Some((entry.what.undelivered()?.0, &entry.what)));
    let lost: Vec<LostCopy> = losses
        .map(|(it, what)| LostCopy {
            from: it.from,
            to: it.to,
            was_cut: matches!(what, EventKind::Cut(..)),
        })
        .collect();
    match from_missing.or(latest.filter(|(_, at)| !is_long_ago(run, *at))) {
        _ if let Some(what) = relisted => Cause::Forgotten(what),
        Some((from, at)) if from_missing.is_some() => Cause::Refused { from, at },
        // The log does not show whether these messages have what the node lacks.
        Some(_) if is_long_ago(run, since) => Cause::CannotTell(None),
        Some(_) => Cause::OnItsWay,
        None if let Some(gap) = gap_in_log(run, since) => gap,
        None if !lost.is_empty() => Cause::Lost(lost),
        None => match latest {
            Some((Some(teller), at)) => Cause::LostInterest { teller, at },
            _ => Cause::NeverSent(Silence::Since(since)),
        },
    }
}
