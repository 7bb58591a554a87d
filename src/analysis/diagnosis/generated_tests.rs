//! Tests the claims of the diagnosis against what generated rooms really do. With `--nocapture` they print their counts.

use std::collections::BTreeMap;

use super::*;
use crate::simulation::Goal;
use crate::test_support::cases;
use crate::test_support::rooms::Room;

/// The work that a room may take for one claim.
const WORK_MAX: u64 = 60_000;
/// The rounds without any news after which a room is at a standstill.
const STILL_ROUNDS: u64 = 24;
/// The number of such spans in a row after which a room must have a remedy.
const PATIENCE: usize = 20;
/// The most remedies that are tried in a room.
const REMEDIES_MAX: usize = 8;

/// Tests rooms, and counts their outcomes. At least a tenth must have the one that is `expected`, so that the test means something.
fn for_rooms(expected: &str, test: fn(&mut Room) -> Result<&'static str, String>) {
    let rooms = cases(234, 2_340);
    let mut counts = BTreeMap::from([(expected, 0)]);
    let mut failures = Vec::new();
    for seed in 0..rooms {
        let mut room = Room::of(seed);
        room.allow(WORK_MAX);
        match test(&mut room) {
            Ok(outcome) => *counts.entry(outcome).or_default() += 1,
            Err(why) => failures.push(format!("# {why}\n{}", room.lines)),
        }
    }

    println!("{rooms} rooms, {} failures: {counts:?}", failures.len());
    assert!(failures.is_empty(), "\n{}", failures.join("\n"));
    assert!(counts[expected] >= rooms / 10, "{counts:?}");
}

/// Returns some pairs (node, origin) where the node is said never to hear the origin's favourite.
fn hopeless(run: &Simulation) -> Vec<(NodeId, NodeId)> {
    let ids = run.members().ids();
    let mut pairs = Vec::new();
    for &origin in ids.iter().rev().step_by(1 + ids.len() / 4) {
        let findings = diagnose(run, Lack::Rumor(origin)).findings.into_iter();
        pairs.extend(
            findings
                .filter(|it| it.outlook == Outlook::Never)
                .flat_map(|it| it.nodes)
                .map(|node| (node, origin)),
        );
    }
    pairs
}

#[test]
fn a_room_that_is_called_stuck_for_certain_does_not_agree() {
    for_rooms("called stuck, and stayed so", |room| {
        let since = room.run.now();
        let (mut called_at, mut pairs) = (None, Vec::new());
        for rounds in [0, 1, 1, 2, 4, 8, 16, 32, 64] {
            let is_in_budget = room.wait(rounds);
            let run = &room.run;
            if let Some((at, (node, origin))) = pairs
                .iter()
                .find(|(_, (node, origin))| run.holds_newest(*node, *origin))
            {
                return Err(format!("at {at}, {node:?} was never to hear of {origin:?}"));
            }
            if run.is_reached(Goal::Agreement) {
                return called_at.map_or(Ok("agreed"), |at| {
                    Err(format!("it was called stuck at {at}"))
                });
            }
            if !is_in_budget || rounds == 64 {
                break;
            }

            pairs.extend(hopeless(run).into_iter().map(|pair| (run.now(), pair)));
            // Sweeps ask the first, files the second.
            if called_at.is_none()
                && (run.obstacle(Goal::Agreement).is_some()
                    || goals::certain(run, Goal::Agreement, since).is_some())
            {
                called_at = Some(run.now());
                room.allow(WORK_MAX);
            }
        }
        Ok(if called_at.is_some() {
            "called stuck, and stayed so"
        } else {
            "no verdict"
        })
    });
}

/// Lets rounds pass. Returns whether no node has learned anything; `None` if the budget is spent.
fn stands_still(room: &mut Room, rounds: u64) -> Option<bool> {
    let before = room.run.coverage().pairs();
    room.wait(rounds)
        .then(|| room.run.coverage().pairs() == before)
}

/// Returns whether nodes refuse the favourite of an origin that has forgotten its version. No remedy is offered for that.
fn has_version_conflict(run: &Simulation) -> bool {
    missing(run).any(|(node, origin)| {
        let diagnosis = diagnose(run, Lack::RumorAt { node, origin });
        matches!(
            diagnosis.findings[0].cause,
            Cause::Outranked | Cause::Refused { .. }
        )
    })
}

#[test]
fn a_standstill_has_a_cause_and_no_remedy_is_offered_twice() {
    for_rooms("agreed after remedies", |room| {
        if !room.run.tells_favourites() {
            return Ok("spreads no books");
        }

        let mut tried: Vec<String> = Vec::new();
        let mut unexplained = 0;
        while !room.run.is_reached(Goal::Agreement) {
            match stands_still(room, STILL_ROUNDS) {
                None if room.run.is_reached(Goal::Agreement) => break,
                None => return Ok("out of budget"),
                Some(false) => {
                    unexplained = 0;
                    continue;
                }
                Some(true) if room.run.members().is_empty() => return Ok("empty"),
                Some(true) if tried.len() == REMEDIES_MAX => return Ok("needs more remedies"),
                Some(true) => {}
            }

            let explanation = goals::standstill(&room.run);
            let Some(remedy) = explanation.clone().and_then(|it| it.remedy) else {
                if has_version_conflict(&room.run) {
                    return Ok("needs a new favourite");
                }
                // The news may only be slow.
                unexplained += 1;
                if unexplained == PATIENCE {
                    return Err(format!("no remedy: {explanation:?}"));
                }
                room.allow(WORK_MAX);
                continue;
            };
            if tried.contains(&remedy) || !room.give(&remedy) {
                return Err(format!("offered again, or refused: {explanation:?}"));
            }
            tried.push(remedy);
            unexplained = 0;
            room.allow(WORK_MAX);
        }
        Ok(if tried.is_empty() {
            "agreed by itself"
        } else {
            "agreed after remedies"
        })
    });
}
