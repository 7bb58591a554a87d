//! Why a node lacks the right answer to the question of its script. The log cannot look into a script's packets, so it shows only whether
//! they arrive.

use super::{
    Cause, Forgetting, Imbalance, LostCopy, Outlook, Silence, blocks, gap_in_log, is_long_ago,
};
use crate::base::time::SimTime;
use crate::message::{Liveness, NodeId};
use crate::protocol::Answer;
use crate::simulation::journal::{Entry, EventKind};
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
    let sources = running_sources(run, wrong, since);
    let is_unbalanced = matches!(
        wrong.flaw,
        Flaw::Inexact {
            is_shared: true,
            ..
        }
    ) && run.network().tally().sent > 0;

    forgotten
        .or_else(|| block(run, wrong, &sources))
        .unwrap_or_else(|| match by_log(run, wrong, since) {
            _ if is_unbalanced => open(Cause::Unbalanced(imbalance(run))),
            Cause::CannotTell(None) if !sources.is_empty() => open(Cause::UpToScript),
            // Followers are silent by design.
            Cause::NeverSent(Silence::Since(_)) | Cause::LostInterest { .. }
                if matches!(wrong.answer, Some(Answer::Leader(_))) =>
            {
                open(Cause::CannotTell(None))
            }
            cause => open(cause),
        })
}

/// Returns the first thing in a run that can have shifted the sum of all shares.
fn imbalance(run: &Simulation) -> Imbalance {
    let tally = run.network().tally();
    let lost = tally.lost + tally.dropped + tally.cut;
    let has_orphans = run.requests().taken().iter().any(|it| it.is_orphan);
    if has_orphans || run.members().values().any(|it| it.status == Status::Dead) {
        Imbalance::Death
    } else if lost > 0 {
        Imbalance::Loss(lost)
    } else if tally.duplicated > 0 {
        Imbalance::Duplicates(tally.duplicated)
    } else {
        Imbalance::Nothing
    }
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
        (Flaw::Inexact { expected, .. }, Some(Answer::Guess(guess)))
            if run.members().len() == 1 && guess < expected =>
        {
            Some(Forgetting::Requests(values.sum()))
        }
        (Flaw::NotHighest { expected }, _) => {
            values.find(|it| it == expected).map(Forgetting::Request)
        }
        _ => None,
    }
}

/// Returns the indices of the other running nodes that know better.
fn running_sources(run: &Simulation, wrong: &WrongAnswer, since: SimTime) -> Vec<usize> {
    let sources: Vec<NodeId> = match &wrong.flaw {
        Flaw::Members { missing, .. } => missing.clone(),
        Flaw::Differs { other, .. } => vec![*other],
        _ => {
            let requests = run.requests().taken().iter().filter(|it| it.at >= since);
            // A node that is right can tell it as well as the one that took the request.
            let replies = run.poll(run.news_question()).replies.into_iter();
            let right = replies.filter(|it| it.is_right).map(|it| it.node);
            requests.map(|it| it.node).chain(right).collect()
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
    others.filter_map(|id| run.members().place(id)).collect()
}

/// Returns what is in the way from these sources, if it blocks them all.
fn block(run: &Simulation, wrong: &WrongAnswer, sources: &[usize]) -> Option<(Cause, Outlook)> {
    let at = run
        .members()
        .place(wrong.node)
        .filter(|_| !sources.is_empty())?;
    let cause =
        blocks::causes(run, &Tellers::these(run, sources.to_vec()), &[at]).swap_remove(at)?;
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
