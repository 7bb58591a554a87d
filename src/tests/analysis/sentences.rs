//! Tests of the page's sentences against the run, for random histories: every number is correct, every
//! named cause is in the recording or the journal, and goals that are called unreachable are never
//! reached.
//!
//! A failure prints the recording as a script. `PROPTEST_RNG_SEED=7 PROPTEST_CASES=5000 cargo test
//! --lib analysis::sentences::` tries other histories.

use crate::test_support::command;
use std::cell::RefCell;

use proptest::prelude::*;
use proptest::test_runner::TestRunner;

use crate::analysis::caption::{YOU, paused_caption};
use crate::analysis::narration::MessageOutcomes;
use crate::analysis::notices::state;
use crate::analysis::snapshot::{Preview, Snapshot, Snapshotter, happened, seconds};
use crate::analysis::why::{Cause, why};
use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::command::Command;
use crate::message::NodeId;
use crate::runs::loader::to_script;
use crate::simulation::journal::{EventKind, Intervention};
use crate::simulation::{Goal, Simulation, Status};

mod commands;
mod faults;
mod pictures;

/// The commands, with `A` and `B` for two nodes that may be the same, `M` for a message in flight, and
/// `N` for a small number.
const COMMANDS: [&str; 46] = [
    "new 1",
    "new N",
    "new extraN:9N join A",
    "new loneN:7N",
    "kill A",
    "kill A",
    "stop",
    "restart A",
    "restart A blank",
    "restart all",
    "freeze A",
    "freeze",
    "thaw A",
    "thaw",
    "book A \"Emma\"",
    "book B \"Walden\"",
    "link A B",
    "unlink A B",
    "join A B",
    "partition A | B",
    "cut A -> B",
    "isolate A",
    "heal",
    "heal",
    "heal A -> B",
    "hold A -> B",
    "release A -> B",
    "loss 3N%",
    "loss 100% A -> B",
    "loss 0%",
    "loss default A -> B",
    "duplicate 3N%",
    "latency Ns",
    "slow A 300ms",
    "bandwidth 100B/s A -> B",
    "every 3s for 1s isolate A",
    "every 2s for 1s freeze A",
    "churn 20/min down 2s",
    "calm",
    "message M drop",
    "slow A off",
    "lie A version",
    "flap A up 2s down 1s",
    "every 2s for 1s slow A 200ms",
    "every 2s for 1s loss 4N%",
    "send A {\"uuid\": \"N\", \"address\": \"127.0.0.1\", \"port\": 8001, \"version\": N, \"ttl\": 4, \"payload\": \"Dune\"}",
];

/// A command by index, two random nodes, a small number, and the milliseconds that pass after it.
type Step = (usize, usize, usize, u8, u64);

fn history() -> impl Strategy<Value = (u64, Vec<Step>)> {
    let step = (
        0..COMMANDS.len(),
        0..64_usize,
        0..64_usize,
        1..4_u8,
        0..2_500_u64,
    );
    (0..1_000_u64, prop::collection::vec(step, 1..14))
}

fn line(run: &Simulation, (which, a, b, n, _): Step) -> Option<String> {
    let ids = run.members().ids();
    let name = |index: usize| Some(run.directory().label(*ids.get(index % ids.len().max(1))?));
    let mut words = Vec::new();
    for word in COMMANDS[which].split(' ') {
        words.push(match word {
            "A" => name(a)?.to_string(),
            "B" => name(b)?.to_string(),
            "M" => run.network().flights_unsorted().next()?.number.to_string(),
            "all" => word.to_owned(),
            _ => word.replace('N', &n.to_string()),
        });
    }
    Some(words.join(" "))
}

/// Returns whether a node is in the room and not dead.
fn is_up(run: &Simulation, id: NodeId) -> bool {
    let member = run.members().get(id);
    member.is_some_and(|member| member.status != Status::Dead)
}

/// Returns the nodes that are not dead.
fn running(run: &Simulation) -> Vec<NodeId> {
    let ids = run.members().ids().iter().copied();
    ids.filter(|id| is_up(run, *id)).collect()
}

/// Returns whether a command was given at an instant.
fn is_given(run: &Simulation, at: SimTime, line: &str) -> bool {
    let mut given = run.commands().iter();
    given.any(|given| given.moment.at == at && given.command.to_string() == line)
}

/// Returns the number in front of some words.
fn number_before(text: &str, words: &str) -> Option<u64> {
    let at = text.find(&format!(" {words}"))?;
    let before = text[..at].rsplit([' ', '(']).next()?;
    number(before)
}

/// Reads a number as sentences write it: `1,298`.
fn number(text: &str) -> Option<u64> {
    text.replace(',', "").parse().ok()
}

fn check_numbers(run: &Simulation, snapshot: &Snapshot, seen: &mut Seen) -> Result<(), String> {
    let summary = run.summary();
    let account = MessageOutcomes::from(&summary);
    let told = account.told();
    let numbers = told.split(|c: char| !c.is_ascii_digit() && c != ',');
    let all: u64 = numbers.filter_map(number).sum();
    if all != summary.sent + summary.duplicated {
        return Err(format!("the sum is {all}, not {}", account.all()));
    }
    let said = state(&summary, snapshot.round);
    for (words, count) in [
        ("lost", summary.lost),
        ("cut off", summary.cut),
        ("undeliverable", summary.dead),
        ("dropped", summary.dropped),
        ("in flight", summary.in_flight as u64),
        ("dead.", summary.nodes as u64 - u64::from(summary.up)),
    ] {
        if number_before(&said, words).is_some_and(|said| said != count) {
            return Err(format!("{said}: the number is {count} {words}"));
        }
        if count > 0 && words != "dead." && number_before(&said, words) != Some(count) {
            return Err(format!("{said}: {count} {words} is missing"));
        }
    }
    let caption = paused_caption(run, snapshot, run.commands().len(), &|_| YOU).unwrap_or_default();
    if caption.contains(" known everything since ")
        && let Some((before, after)) = caption
            .split_once("messages: ")
            .or(caption.split_once("copies: "))
    {
        seen.agreements += 1;
        let told = after.split('.').next().unwrap_or_default();
        let sum: u64 = told.split(' ').filter_map(number).sum();
        let total = number_before(&format!("{before}messages"), "messages");
        if total != Some(sum) {
            return Err(format!("{}: the sum is {sum}", caption));
        }
        if let Some(at) = summary.converged_at_us {
            let at = seconds(SimTime::from_micros(at));
            if !caption.contains(&at) {
                return Err(format!("{}: all agree since {at}", caption));
            }
        }
    }
    Ok(())
}

/// Checks that the command named as a cause was given at the stated time.
fn check_cause(run: &Simulation, cause: &Cause) -> Result<(), String> {
    let mut entries = run.journal().latest_first().map(|(_, entry)| entry);
    let is_there = match cause.schedule {
        None if cause.command.to_string().starts_with("message ") => entries.any(|entry| {
            entry.at == cause.at
                && matches!(entry.what, EventKind::Touched(_, _, Intervention::Held))
        }),
        None => is_given(run, cause.at, &cause.command.to_string()),
        Some(number) => entries.any(|entry| {
            let EventKind::Scheduled(scheduled) = &entry.what else {
                return false;
            };
            (
                entry.at,
                scheduled.schedule,
                scheduled.line.command.to_string(),
            ) == (cause.at, number, cause.command.to_string())
        }),
    };
    is_there
        .then_some(())
        .ok_or_else(|| format!("{cause:?} is in no log"))
}

fn check_answers(run: &Simulation, seen: &mut Seen) -> Result<(), String> {
    let ids = run.members().ids().to_vec();
    for &node in &ids {
        for &origin in &ids {
            let answer = why(run, node, origin).expect("two nodes of the run");
            for chance in &answer.chances {
                if let Some(cause) = &chance.cause {
                    seen.causes += 1;
                    check_cause(run, cause)?;
                    let at = seconds(cause.at);
                    if !chance.sentence.contains(&format!("because at {at} "))
                        || cause.at > run.now()
                    {
                        return Err(format!("{}: the time is {at}", chance.sentence));
                    }
                }
                let faults = [
                    "cut off",
                    "was lost",
                    "which is frozen",
                    "which is slow",
                    "was dead",
                ];
                let has_fault = faults.iter().any(|end| chance.sentence.contains(end));
                if has_fault && chance.cause.is_none() {
                    return Err(format!("no cause is given: {}", chance.sentence));
                }
            }
        }
    }
    Ok(())
}

/// Checks that a goal that is called unreachable is never reached.
fn check_unreachable(
    run: &Simulation,
    nodes: (usize, usize),
    seen: &mut Seen,
) -> Result<(), String> {
    let ids = run.members().ids();
    let id = |index: usize| ids.get(index % ids.len().max(1)).copied();
    let mut awaited = vec![
        Goal::Agreement,
        Goal::Loss {
            beyond: run.network().tally().lost,
        },
    ];
    if let (Some(node), Some(origin)) = (id(nodes.0), id(nodes.1)) {
        awaited.push(Goal::Favourite { node, origin });
        let book = run
            .members()
            .get(origin)
            .map(|member| member.node.favourite());
        awaited.extend(book.map(|book| Goal::Title { node, book }));
    }
    for awaited in awaited {
        let Some(said) = run.why_unreachable(awaited) else {
            continue;
        };
        seen.unreachable += 1;
        let mut copy = run.clone();
        let deadline = copy.now() + Span::from_secs(30);
        if copy.run_until_either([awaited, Goal::Nothing], deadline, 8_000) {
            return Err(format!(
                "{said}, but {awaited:?} was reached at {}",
                copy.now()
            ));
        }
    }
    Ok(())
}

/// Checks that the predicted effect of a message is the actual one.
fn check_preview(
    run: &Simulation,
    send: &Command,
    id: NodeId,
    seen: &mut Seen,
) -> Result<(), String> {
    let Ok(preview) = Preview::of(run, id, send, false) else {
        return Ok(());
    };
    seen.deliveries += 1;
    let mut after = run.clone();
    after.apply(send)?;
    let happened = happened(run, &after, id)?;
    let is_described = preview.reason.starts_with("If you deliver it, ")
        && happened
            .reason
            .starts_with(&format!("At {} ", seconds(run.now())));
    if !is_described || preview.comparisons != happened.comparisons {
        return Err(format!("{preview:?} and {happened:?}"));
    }
    Ok(())
}

/// The number of times each check was applied. Without any data a check would always pass.
#[derive(Default, Debug)]
struct Seen {
    agreements: u32,
    causes: u32,
    unreachable: u32,
    deliveries: u32,
    curves: u32,
    lanes: u32,
    faults: u32,
    schedules: u32,
    node_faults: u32,
    commands: u32,
}

#[test]
fn sentences_about_a_run_are_true() {
    let seen = RefCell::new(Seen::default());
    let result = TestRunner::new(crate::tests::config(48)).run(&history(), |(seed, steps)| {
        let mut run = Simulation::new(Seed(seed));
        let mut snapshotter = Snapshotter::default();
        for line in ["set gossip 700ms", "set topology ring", "new 5"] {
            run.apply(&command(line)).expect(line);
        }
        for step in steps {
            if let Some(line) = line(&run, step) {
                // A refused command changes nothing.
                let given = command(&line);
                if run.apply(&given).is_ok() {
                    let snapshot = snapshotter.snapshot(&run);
                    commands::check(&run, &snapshot, &given, &mut seen.borrow_mut())
                        .map_err(|why| TestCaseError::fail(format!("{line}: {why}")))?;
                }
            }
            let deadline = run.now() + Span::from_millis(step.4);
            run.run_until(deadline, 3_000);
            let snapshot = snapshotter.snapshot(&run);
            let send = "{\"uuid\": \"z\", \"address\": \"196.18.1.0\", \"port\": \"80\", \"ttl\": 4, \"payload\": \"gatsby\"}";
            let ids = run.members().ids();
            let id = ids[step.1 % ids.len()];
            let send = command(&format!("send {} {send}", id.0));
            let seen = &mut *seen.borrow_mut();
            let checked = check_numbers(&run, &snapshot, seen)
                .and_then(|()| check_answers(&run, seen))
                .and_then(|()| check_unreachable(&run, (step.1, step.2), seen))
                .and_then(|()| check_preview(&run, &send, id, seen))
                .and_then(|()| pictures::check_curves(&run, seen))
                .and_then(|()| pictures::check_lanes(&run, seen))
                .and_then(|()| faults::check_all(&run, &snapshot, seen));
            if let Err(why) = checked {
                let script = to_script("it", &[], &run.recording());
                return Err(TestCaseError::fail(format!("{why}\n{script}")));
            }
        }
        Ok(())
    });
    if let Err(why) = result {
        panic!("{why}");
    }
    let seen = seen.into_inner();
    let least = [
        seen.agreements,
        seen.causes,
        seen.unreachable,
        seen.deliveries,
        seen.curves,
        seen.lanes,
        seen.faults,
        seen.schedules,
        seen.node_faults,
        seen.commands,
    ];
    assert!(least.iter().all(|&times| times >= 20), "{seen:?}");
}

#[test]
fn messages_left_out_of_a_crowded_picture_are_counted() {
    let mut has_dropped = false;
    for (lines, millis) in [
        (["set gossip 1s", "set ttl 4", "new 50"], 1_500),
        (["set gossip 300ms", "set ttl 16", "new 30"], 1_500),
        (["set gossip 100ms", "set ttl 16", "new 60"], 1_500),
    ] {
        let mut run = Simulation::new(Seed(7));
        lines
            .iter()
            .for_each(|line| run.apply(&command(line)).expect(line));
        run.run_until(SimTime::from_micros(millis * 1_000), 500_000);
        has_dropped |= run.journal().dropped() > 0;
        pictures::check_left_out(&run).unwrap_or_else(|why| panic!("{lines:?}: {why}"));
    }
    assert!(has_dropped, "no log is longer than its limit");
}
