//! Checks of the sentences about faults of the network, faults of nodes and schedules against the
//! commands that caused them.

use std::collections::BTreeMap;

use crate::analysis::snapshot::{NodeView, ScheduleView, Snapshot, Snapshotter};
use crate::command::NodeFault;
use crate::message::NodeId;
use crate::simulation::Simulation;
use crate::simulation::journal::{EventKind, ScheduleResult};

use super::{Seen, is_given};

fn named(run: &Simulation, name: &str) -> Option<NodeId> {
    let mut ids = run.members().ids().iter();
    ids.find(|id| *run.directory().label(**id) == *name)
        .copied()
}

fn numbers(text: &str) -> Vec<u64> {
    let words = text.split(|c: char| !c.is_ascii_digit());
    words.filter_map(|word| word.parse().ok()).collect()
}

pub(super) fn check_all(
    run: &Simulation,
    snapshot: &Snapshot,
    seen: &mut Seen,
) -> Result<(), String> {
    check_faults(run, snapshot, seen)?;
    for schedule in snapshot.schedules.iter() {
        check_schedule(run, schedule, seen)?;
    }
    for node in &snapshot.nodes {
        check_health(run, snapshot, node, seen)?;
    }
    Ok(())
}

/// Checks that each listed fault exists, that its undo command removes it, and that no cut is missing.
fn check_faults(run: &Simulation, snapshot: &Snapshot, seen: &mut Seen) -> Result<(), String> {
    let network = run.network();
    let cuts = &network.links.cuts;
    for fault in snapshot.faults.iter() {
        let what = &*fault.what;
        seen.faults += 1;
        let ways = |end: &str| {
            let (from, to) = what.strip_suffix(end)?.split_once(['→', '↔'])?;
            let from = named(run, from.trim())?;
            let to = named(run, to.trim())?;
            let back = what.contains('↔').then_some((to, from));
            Some([(from, to)].into_iter().chain(back))
        };
        let is_given = |setting: &str| {
            let mut given = run.commands().iter();
            given.any(|given| given.command.to_string().starts_with(setting))
        };
        let is_so = if let Some(sides) = what.strip_prefix("the room is split: ") {
            let mut sizes: BTreeMap<Option<u32>, u64> = BTreeMap::new();
            for id in run.members().ids() {
                *sizes.entry(cuts.group(*id)).or_default() += 1;
            }
            let mut sizes = sizes.into_values().collect::<Vec<_>>();
            let mut said = numbers(sides);
            sizes.sort_unstable();
            said.sort_unstable();
            sizes == said && is_given("partition ")
        } else if let Some(name) = what.strip_suffix(" is isolated") {
            let id =
                named(run, name).ok_or_else(|| format!("{what}, but there is no such node"))?;
            let mut others = run.members().ids().iter().filter(|other| **other != id);
            others.all(|other| cuts.is_cut(id, *other) && cuts.is_cut(*other, id))
        } else if let Some(mut ways) = ways(" is cut") {
            ways.all(|(from, to)| cuts.is_cut(from, to))
        } else if let Some(mut ways) = ways(" is held") {
            ways.all(|(from, to)| network.is_holding(from, to)) && is_given("hold ")
        } else {
            let setting = what.split(" on ").next().unwrap_or(what);
            is_given(setting.strip_suffix(" everywhere").unwrap_or(setting))
        };
        if !is_so {
            return Err(format!("wrong: {what}"));
        }
        let mut undone = run.clone();
        undone
            .apply(&fault.undo)
            .map_err(|why| format!("{what}: {}: {why}", fault.undo))?;
        let after = Snapshotter::default().snapshot(&undone);
        if after.faults.iter().any(|after| after.what == what) {
            return Err(format!("after {} there is still: {what}", fault.undo));
        }
    }
    let is_listed = |words: String| snapshot.faults.iter().any(|fault| fault.what == words);
    for &from in run.members().ids() {
        for &to in run.members().ids() {
            let a = run.directory().label(from);
            let b = run.directory().label(to);
            let is_split = || {
                let mut faults = snapshot.faults.iter();
                faults.any(|fault| fault.what.starts_with("the room is split"))
            };
            if cuts.is_cut(from, to)
                && !is_split()
                && !is_listed(format!("{a} is isolated"))
                && !is_listed(format!("{b} is isolated"))
                && !is_listed(format!("{a} → {b} is cut"))
                && !is_listed(format!("{a} ↔ {b} is cut"))
                && !is_listed(format!("{b} ↔ {a} is cut"))
            {
                return Err(format!("missing: {a} → {b} is cut"));
            }
        }
    }
    Ok(())
}

/// Checks that a command created a schedule, and that its counters match the journal.
fn check_schedule(
    run: &Simulation,
    schedule: &ScheduleView,
    seen: &mut Seen,
) -> Result<(), String> {
    seen.schedules += 1;
    if !is_given(run, schedule.since, &schedule.plan.to_string()) {
        return Err(format!("no command created {schedule:?}"));
    }
    let mut done = 0;
    let mut refused = 0;
    let mut undone = 0;
    let mut last = None;
    for entry in run.journal().entries() {
        let EventKind::Scheduled(scheduled) = &entry.what else {
            continue;
        };
        if scheduled.schedule != schedule.number {
            continue;
        }
        match scheduled.how {
            ScheduleResult::Done => {
                done += 1;
                last = Some(entry.at);
            }
            ScheduleResult::Refused(_) => refused += 1,
            ScheduleResult::Undone => (undone, last) = (undone + 1, None),
        }
    }
    // While no node is up, `churn` has no effect and writes no entry.
    let is_churn = schedule.plan.to_string().starts_with("churn ");
    let is_counted = schedule.strikes == done + schedule.in_vain
        && (schedule.in_vain == refused || is_churn && schedule.in_vain > refused);
    let is_in_force = schedule.in_force_since.is_some();
    let holds =
        is_churn || schedule.in_force_since == last && done == undone + u64::from(is_in_force);
    if !is_counted || !holds || schedule.next_at < run.now() {
        return Err(format!(
            "{schedule:?}, but {done} done, {undone} undone, {refused} refused, last {last:?}"
        ));
    }
    Ok(())
}

/// Checks that each fault of a node was caused by a command or a schedule.
fn check_health(
    run: &Simulation,
    snapshot: &Snapshot,
    node: &NodeView,
    seen: &mut Seen,
) -> Result<(), String> {
    let health = &node.health;
    let by_hand = |verb: &str| {
        let mut given = run.commands().iter().rev();
        let begins = format!("{verb} {} ", node.name);
        given.find_map(|given| Some(given.command.to_string().strip_prefix(&begins)?.to_owned()))
    };
    let in_force = |verb: &str| {
        let part = format!(" {verb} {} ", node.name);
        let schedules = snapshot.schedules.iter().rev();
        let mut in_force: Vec<(_, String)> = schedules
            .filter_map(|schedule| {
                let line = schedule.plan.to_string();
                let (_, value) = line.split_once(&part)?;
                Some((schedule.in_force_since?, value.to_owned()))
            })
            .collect();
        in_force.sort_by_key(|(since, _)| *since);
        in_force
    };
    let is = |word: &str| health.signs.iter().find(|sign| sign.word == word);
    let hand = by_hand("slow").unwrap_or_else(|| "off".to_owned());
    let latest = in_force("slow").pop();
    let now = latest.map_or(hand.clone(), |(_, value)| value);
    let slow = is("slow").map(|sign| &*sign.words);
    let expected = (now != "off").then(|| format!("needs {now} for each message"));
    if (slow, &NodeFault::Slow(health.by_hand.slow).value()) != (expected.as_deref(), &hand) {
        return Err(format!(
            "{}: {health:?}, but slow {now}, by command {hand}",
            node.name
        ));
    }
    let lie = by_hand("lie").filter(|lie| lie != "off");
    if (
        is("lies").is_some(),
        health.by_hand.lie.map_or("", |lie| lie.word()),
    ) != (lie.is_some(), lie.as_deref().unwrap_or(""))
    {
        return Err(format!(
            "{}: {health:?}, but it lies about {lie:?}",
            node.name
        ));
    }
    for sign in health.signs.iter().filter(|sign| sign.word == "flaps") {
        let number = numbers(&sign.words).pop();
        let mut schedules = snapshot.schedules.iter();
        let flap = format!("flap {} ", node.name);
        if !schedules.any(|it| {
            Some(u64::from(it.number)) == number && it.plan.to_string().starts_with(&flap)
        }) {
            return Err(format!(
                "{} {}, but no such schedule",
                node.name, sign.words
            ));
        }
    }
    seen.node_faults += health.signs.len() as u32;
    if let Some(number) = health.by {
        let mut entries = run.journal().latest_first();
        let is_there = entries.any(|(_, entry)| {
            matches!(&entry.what, EventKind::Scheduled(scheduled) if scheduled.schedule == number && scheduled.how == ScheduleResult::Done)
        });
        if !is_there {
            return Err(format!("schedule {number} did nothing to {}", node.name));
        }
    }
    Ok(())
}
