//! Tests the claims of the diagnosis against what generated rooms really do. With `--nocapture` they print their counts.

use std::collections::BTreeMap;

use super::*;
use crate::protocol::Question;
use crate::runs::scheduled_run::Checks;
use crate::simulation::{Goal, StopCondition};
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

/// Tests a room, and returns the name of its outcome.
type RoomTest = fn(&mut Room) -> Result<&'static str, String>;

fn for_rooms(expected: &str, test: RoomTest) {
    for_kind(Room::with_script_or_value, cases(45, 270), expected, test);
    for_kind(Room::of, cases(234, 2_340), expected, test);
}

/// Tests rooms, and counts their outcomes. At least a tenth must have the one that is `expected`, so that the test means something.
fn for_kind(generate: fn(u64) -> Room, rooms: u64, expected: &str, test: RoomTest) {
    let mut counts = BTreeMap::from([(expected, 0)]);
    let mut failures = Vec::new();
    for seed in 0..rooms {
        let mut room = generate(seed);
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
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_room_that_is_called_stuck_for_certain_does_not_agree() {
    for_rooms("called stuck, and stayed so", |room| {
        let since = room.run.now();
        let mut called_at = None;
        let mut pairs = Vec::new();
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

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_wait_for_answers_that_is_given_up_names_its_obstacle_and_would_not_have_ended() {
    for_kind(
        Room::with_script_or_value,
        cases(45, 270),
        "given up",
        |room| {
            if room.run.script_question().is_none() {
                return Ok("no question");
            }

            room.allow(10 * WORK_MAX);
            let mut checks = Checks::of(StopCondition::When(Goal::Agreement), &room.run);
            let mut reason = None;
            for _ in 0..200 {
                if !room.wait(1) {
                    break;
                }
                if room.run.is_reached(Goal::Agreement) {
                    return reason.map_or(Ok("agreed"), Err);
                }
                reason = reason.or_else(|| checks.look(&room.run, false));
            }
            match reason {
                Some(reason) if reason.contains("slow") => Err(reason),
                Some(_) => Ok("given up"),
                None => Ok("no verdict"),
            }
        },
    );
}

/// Lets rounds pass. Returns whether no node has learned anything; `None` if the budget is spent.
fn stands_still(room: &mut Room, rounds: u64) -> Option<bool> {
    let knowledge = |run: &Simulation| {
        (
            run.coverage().pairs(),
            run.script_question().map(|it| run.poll(it)),
        )
    };
    let before = knowledge(&room.run);
    room.wait(rounds).then(|| knowledge(&room.run) == before)
}

/// Returns why a standstill may have no remedy.
fn excuse(room: &Room, is_explained: bool) -> Option<&'static str> {
    let run = &room.run;
    // A script has no disk for its requests, and may never take back a member that it has dropped.
    if run.script_question().is_some() {
        let mut mended = room.clone();
        mended.give("heal");
        mended.allow(WORK_MAX);
        let has_lost_state = run.news_question() == Question::Members
            || run.members().values().any(|it| it.node.incarnation() > 0);
        if has_lost_state && mended.wait(STILL_ROUNDS) && !mended.run.is_reached(Goal::Agreement) {
            return Some("the script cannot recover");
        }
    }
    (is_explained && run.question() != Question::Books)
        .then_some("only another protocol would help")
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_standstill_has_a_cause_and_no_remedy_is_offered_twice() {
    for_rooms("agreed after remedies", |room| {
        if !room.run.tells_favourites() && room.run.script_question().is_none() {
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
                if let Some(excuse) = excuse(room, explanation.is_some()) {
                    return Ok(excuse);
                }
                // The news may only be slow.
                unexplained += 1;
                if unexplained == PATIENCE {
                    return Err(format!("no remedy: {explanation:?}"));
                }
                room.allow(WORK_MAX);
                continue;
            };
            let subject = |run: &Simulation| (run.news_question(), run.choice().about().is_custom);
            let before = subject(&room.run);
            if tried.contains(&remedy) || !room.give_all(&remedy) {
                return Err(format!("offered again, or refused: {explanation:?}"));
            }
            if subject(&room.run) != before {
                return Err(format!("it changes the question: {explanation:?}"));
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
