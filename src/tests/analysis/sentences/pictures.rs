//! Checks of the charts and the space-time diagram against the run's counters and its journal.

use std::collections::BTreeSet;

use crate::analysis::curves::{ChartInputs, Curves};
use crate::analysis::lanes::tree::Tree;
use crate::analysis::lanes::{
    Arrangement, LINES_MAX, LaneLog, LaneOptions, Lanes, MessageOutcome, REPEATS_MAX, TOLD_MAX,
    followed, lanes,
};
use crate::analysis::snapshot::seconds;
use crate::analysis::spread::{Rumors, Spread, in_flight};
use crate::base::english::{grouped, percent};
use crate::base::time::{SimTime, Span};
use crate::message::{Message, NodeId, Packet};
use crate::node::Verdict;
use crate::protocol::Memory;
use crate::simulation::Simulation;
use crate::simulation::journal::{Entry, EventKind, Intervention, NOBODY, Transit};

use super::{Seen, is_given, is_up, number_before, running};

/// Returns the coverage in millionths, counted pair by pair.
fn known(run: &Simulation) -> u64 {
    let there = running(run);
    let knows = |node_id: NodeId, origin_id: NodeId| {
        let node = |id| &run.members().get(id).expect("a node of the run").node;
        let newest = (node(origin_id).version(), node(origin_id).favourite());
        let mut rows = node(node_id).books().iter();
        node_id == origin_id
            || rows.any(|(origin, row)| origin == origin_id && (row.version, row.book) == newest)
    };
    let known_by = |node: &NodeId| there.iter().filter(|origin| knows(*node, **origin)).count();
    let pairs = there.iter().map(known_by).sum::<usize>();
    let all = there.len().pow(2);
    (pairs as u64 * 1_000_000)
        .checked_div(all as u64)
        .unwrap_or(0)
}

fn of_million(share: u64) -> String {
    percent(share as f64 / 1e6)
}

/// Returns the transit and the content of a message that was not delivered.
fn gone(entry: &Entry) -> Option<(&Transit, &Packet)> {
    match &entry.what {
        EventKind::Lost(transit, said)
        | EventKind::Cut(transit, said)
        | EventKind::Dead(transit, said)
        | EventKind::Dropped(transit, said)
        | EventKind::Crowded(transit, said)
        | EventKind::Touched(transit, said, Intervention::Dropped) => Some((transit, said)),
        _ => None,
    }
}

/// Returns the number of messages lost because the node died for which they waited.
fn gone_with_others(run: &Simulation) -> u64 {
    let waiting = run.journal().entries().map(|entry| match entry.what {
        EventKind::Killed { waiting } | EventKind::Left { waiting, .. } => u64::from(waiting),
        _ => 0,
    });
    waiting.sum()
}

/// Counts a rumor's copies (news, repeats and lost), the nodes that know it, and those that have ever
/// heard it.
fn recount(run: &Simulation, rumor: &Message) -> ([u64; 3], BTreeSet<NodeId>, u64) {
    let mut counts = [0; 3];
    let mut heard = BTreeSet::new();
    let mut knows = BTreeSet::new();
    for entry in run.journal().entries() {
        if gone(entry).is_some_and(|(_, said)| said.rumors().iter().any(|m| m.uuid == rumor.uuid)) {
            counts[2] += 1;
        }
        match &entry.what {
            EventKind::Gossiped { message, .. } if message.uuid == rumor.uuid => {
                heard.insert(entry.node);
                knows.insert(entry.node);
            }
            EventKind::Heard {
                transit,
                message,
                verdict,
                ..
            } if message.uuid == rumor.uuid => {
                // Not every protocol logs that the origin has told it.
                if heard.is_empty() && transit.from == Some(rumor.origin) {
                    heard.insert(rumor.origin);
                    knows.insert(rumor.origin);
                }
                knows.insert(entry.node);
                let is_first = *verdict != Verdict::Duplicate && heard.insert(entry.node);
                match (is_first, transit.from) {
                    (true, None) => {}
                    (true, Some(_)) => counts[0] += 1,
                    (false, _) => counts[1] += 1,
                }
            }
            EventKind::Restarted {
                memory: Memory::Blank | Memory::Amnesia,
            } => {
                knows.remove(&entry.node);
            }
            _ => {}
        }
    }
    (counts, knows, heard.len() as u64)
}

/// Checks the numbers below a rumor's infection tree.
fn check_tree(
    run: &Simulation,
    spread: &Spread,
    [news, repeats, lost]: [u64; 3],
    heard: u64,
) -> Result<(), String> {
    let flying = in_flight(run, &spread.message);
    let tree = Tree::of(spread, run.directory(), flying);
    let words = tree.numbers_in_words();
    let removed = tree
        .nodes
        .iter()
        .filter(|node| run.members().get(node.id).is_none());
    let nodes = (run.members().len() + removed.count()) as u64;
    let all = news + repeats + lost + flying;
    for (after, count) in [
        ("reached", Some(heard)),
        ("of", Some(nodes)),
        ("message", Some(all)),
        ("news", Some(news)),
        ("repeat", Some(repeats)),
        ("lost", Some(lost)),
        ("in flight", Some(flying).filter(|flying| *flying > 0)),
    ] {
        let said = match after {
            "reached" | "of" => {
                let rest = words.split_once(&format!("{after} ")).map(|(_, rest)| rest);
                rest.and_then(|rest| rest.split(' ').next()?.parse().ok())
            }
            _ => number_before(&words, after),
        };
        if said != count {
            return Err(format!("{words}: the number of {after} is {count:?}"));
        }
    }
    if heard <= nodes {
        Ok(())
    } else {
        Err(format!("{words}: there were only {nodes} nodes"))
    }
}

/// Returns the numbers of the crosshair's reading at an instant.
fn read_off(curves: &Curves, at: SimTime) -> Option<[u64; 3]> {
    let said = curves.reading(at);
    let (_, bar) = said.split_once(": ")?.1.split_once(": ")?;
    let bar = format!(" {bar}");
    Some(["news", "repeat", "lost"].map(|word| number_before(&bar, word).unwrap_or(u64::MAX)))
}

fn check_chart(curves: &Curves, share: u64, counts: [u64; 3], now: SimTime) -> Result<(), String> {
    let words = curves.in_words();
    let said = ["brought news", "were repeats", "were not delivered"]
        .map(|word| number_before(&words, word));
    if said != counts.map(Some) {
        return Err(format!("{words}: there were {counts:?}"));
    }
    let share = format!("{} of ", of_million(share));
    if !words.starts_with(&share) {
        return Err(format!("{words}: the coverage is {share}"));
    }
    let here = curves.reading(now);
    if !here.starts_with(&format!("{}: {share}", seconds(now))) {
        return Err(format!("{here}: the coverage is {share}"));
    }
    let later = curves.reading(now + Span::from_micros(1));
    if curves.now != now
        || !later.contains("this run has not got here yet")
        || later.contains("From")
    {
        return Err(format!("at {now}: {later}"));
    }
    let mut sums = [0; 3];
    for bar in &curves.bars {
        let read = read_off(curves, bar.from).ok_or("a bar cannot be read off")?;
        (0..3).for_each(|i| sums[i] += read[i]);
    }
    if sums != counts {
        return Err(format!("the bars add up to {sums:?}, not {counts:?}"));
    }
    Ok(())
}

fn drawn(run: &Simulation, spread: Option<&Spread>) -> Curves {
    let wanted = ChartInputs {
        live: run,
        spread,
        range: None,
        band: None,
    };
    wanted.curves(String::new(), Vec::new())
}

/// Checks the charts' readings against the run, for all news and for each rumor.
pub(super) fn check_curves(run: &Simulation, seen: &mut Seen) -> Result<(), String> {
    let now = run.now();
    // The chart is empty at time 0.
    if now == SimTime::ZERO || run.journal().dropped() > 0 {
        return Ok(());
    }
    let summary = run.summary();
    let counts = [
        summary.new,
        summary.duplicates + summary.stale + summary.forged,
        summary.lost + summary.cut + summary.dead + summary.dropped,
    ];
    let all = drawn(run, None);
    check_chart(&all, known(run), counts, now)?;
    let received: u64 = all.load.nodes.iter().map(|load| load.parts[1]).sum();
    if (all.rumor, received) != (None, summary.delivered) {
        return Err(format!(
            "{received} received, {} delivered",
            summary.delivered
        ));
    }
    let mut rumors = Rumors::default();
    rumors.read(run.journal());
    let up = running(run).len() as u64;
    for (rumor, heading) in rumors.with_news() {
        let spread =
            Spread::of(rumor, heading, run.journal()).ok_or("a rumor without a beginning")?;
        if spread.began_at == now {
            continue;
        }
        seen.curves += 1;
        let (counts, knows, heard) = recount(run, &heading.message);
        check_tree(run, &spread, counts, heard)?;
        let holders = knows.iter().filter(|id| is_up(run, **id)).count() as u64;
        let share = (holders * 1_000_000).checked_div(up).unwrap_or(0);
        check_chart(&drawn(run, Some(&spread)), share, counts, now)
            .map_err(|why| format!("{:?}: {why}", heading.message))?;
    }
    Ok(())
}

fn looked(run: &Simulation, following: Option<u64>) -> Lanes {
    let look = LaneOptions {
        window: (SimTime::ZERO, run.now()),
        arrangement: &Arrangement::default(),
        selected: None,
        following,
        lag: &|_| 0,
        event: None,
        wants_words: true,
    };
    lanes(run, run, &LaneLog::of(run.journal()), &look)
}

/// Checks that every message has a line with the right outcome, and that events are described correctly.
pub(super) fn check_lanes(run: &Simulation, seen: &mut Seen) -> Result<(), String> {
    let lanes = looked(run, None);
    let left_out = lanes.left_out();
    if run.journal().dropped() > 0 || !left_out.is_empty() {
        return Ok(());
    }
    let summary = run.summary();
    let count = |fate| lanes.lines.iter().filter(|line| line.fate == fate).count() as u64;
    let repeats = summary.duplicates + summary.stale + summary.forged;
    let lost = summary.lost + summary.cut + summary.dead + summary.dropped;
    for (fate, expected) in [
        (MessageOutcome::News, summary.new),
        (MessageOutcome::Repeat, repeats),
        (
            MessageOutcome::Other,
            summary.delivered - summary.new - repeats,
        ),
        // Messages that were lost with their node have no line.
        (MessageOutcome::Lost, lost - gone_with_others(run)),
        (MessageOutcome::InFlight, summary.in_flight as u64),
    ] {
        if count(fate) != expected {
            return Err(format!(
                "{} lines are {fate:?}, not {expected}",
                count(fate)
            ));
        }
    }
    if let Some((rumor, _)) = lanes.rumors.first() {
        check_followed(run, &lanes, *rumor)?;
        seen.lanes += 1;
    }
    check_told(run, &lanes)
}

fn check_followed(run: &Simulation, lanes: &Lanes, rumor: u64) -> Result<(), String> {
    let words = followed(lanes, rumor).ok_or("a rumor cannot be followed")?;
    let is_it = |message: &Message| message.key() == rumor;
    let mut counts = [0; 4];
    for entry in run.journal().entries() {
        match (&entry.what, gone(entry)) {
            (
                EventKind::Heard {
                    message, verdict, ..
                },
                _,
            ) if is_it(message) => {
                counts[usize::from(!matches!(verdict, Verdict::New { .. }))] += 1;
            }
            (_, Some((_, Packet::Rumor(_, message)))) if is_it(message) => counts[2] += 1,
            _ => {}
        }
    }
    let flights = run.network().flights_unsorted();
    counts[3] = flights
        .filter(|flight| matches!(&flight.packet, Packet::Rumor(_, message) if is_it(message)))
        .count() as u64;
    let ends = ["news", "repeat", "lost", "in flight"];
    let said = ends.map(|end| number_before(&words, end));
    let all = number_before(&words, "message");
    if said != counts.map(Some) || all != Some(counts.iter().sum()) {
        return Err(format!("{words}: there were {counts:?}"));
    }
    Ok(())
}

/// Checks the time, the nodes and the numbers in the description of an event.
fn check_told(run: &Simulation, lanes: &Lanes) -> Result<(), String> {
    let length = run.journal().length();
    if lanes.told.len() as u64 != length.min(TOLD_MAX as u64) {
        return Err(format!("{} of {length} are described", lanes.told.len()));
    }
    for event in &lanes.told {
        let entry = run.journal().get(event.number).ok_or("an unknown entry")?;
        let told = &event.timed;
        let name = run.directory().label(entry.node);
        let is_so = match &entry.what {
            EventKind::Commanded(line) => is_given(run, entry.at, &line.command.to_string()),
            EventKind::Scheduled(scheduled) => {
                let made = run
                    .commands()
                    .iter()
                    .filter(|given| matches!(given.command, crate::command::Command::Nemesis(_)));
                told.contains(&format!("chedule {} ", scheduled.schedule))
                    && made.count() >= scheduled.schedule as usize
            }
            EventKind::Thawed { waiting } => {
                let of_it = run.journal().latest_before(event.number);
                let of_it = of_it.map(|(_, before)| before);
                let of_it = of_it.filter(|before| before.node == entry.node);
                let since = of_it.take_while(|before| before.what != EventKind::Frozen);
                let dropped =
                    |before: &&Entry| gone(before).is_some_and(|(t, _)| t.arrives_at <= before.at);
                let since: Vec<&Entry> = since.collect();
                let waits = since
                    .iter()
                    .filter(|before| matches!(before.what, EventKind::Waits(..)));
                let most = waits.count();
                let least = most.saturating_sub(since.iter().filter(|it| dropped(it)).count());
                (least..=most).contains(&(*waiting as usize))
                    && (*waiting == 0
                        || number_before(told, "message") == Some(u64::from(*waiting)))
            }
            EventKind::Heard { message, .. } | EventKind::Gossiped { message, .. }
                if told.contains("(version ") =>
            {
                told.contains(&format!("(version {})", message.version))
            }
            _ => true,
        };
        let is_timed = told.contains(&seconds(entry.at)) && event.at == entry.at;
        if !is_so || !is_timed || entry.node != NOBODY && name.is_empty() {
            return Err(format!("{told} does not match {entry:?}"));
        }
        let tells_of = matches!(
            entry.what,
            EventKind::Commanded(_) | EventKind::Scheduled(_)
        );
        if !tells_of && !told.contains(&*name) {
            return Err(format!("{told} does not name {name}"));
        }
    }
    Ok(())
}

/// Checks the number of messages that a crowded diagram leaves out.
pub(super) fn check_left_out(run: &Simulation) -> Result<(), String> {
    let lanes = looked(run, None);
    let said = lanes.left_out();
    let with_lane: BTreeSet<NodeId> = lanes.lanes.iter().filter_map(|lane| lane.id).collect();
    let is_among = |transit: &Transit| {
        let is_other = |id: &NodeId| !with_lane.contains(id);
        is_other(&transit.to) && transit.from.as_ref().is_some_and(is_other)
    };
    let mut among = 0_u64;
    let mut strong = 0;
    let mut weak = 0;
    for entry in run.journal().entries() {
        let (transit, is_weak) = match (&entry.what, gone(entry)) {
            (
                EventKind::Heard {
                    transit, verdict, ..
                },
                _,
            ) => (transit, !matches!(verdict, Verdict::New { .. })),
            (EventKind::Answered { transit, .. } | EventKind::Introduced { transit, .. }, _)
            | (_, Some((transit, _))) => (transit, false),
            _ => continue,
        };
        let count = match (is_among(transit), is_weak) {
            (true, _) => &mut among,
            (false, true) => &mut weak,
            (false, false) => &mut strong,
        };
        *count += 1;
    }
    for flight in run.network().flights_unsorted() {
        let count = if is_among(&Transit::of(flight)) {
            &mut among
        } else {
            &mut strong
        };
        *count += 1;
    }
    let every = |count: u64, most: usize| match count.div_ceil(most as u64) {
        0 | 1 => "all".to_owned(),
        every => format!("1 of {every}"),
    };
    let news = every(strong, LINES_MAX);
    let repeats = every(weak, REPEATS_MAX);
    let mut expected = Vec::new();
    if run.journal().dropped() > 0 {
        let first = run.journal().entries().next().ok_or("an empty log")?;
        let at = seconds(first.at);
        expected.push(format!(
            "Shaded: the log no longer has the time before {at}."
        ));
    }
    if (&*news, &*repeats) != ("all", "all") {
        expected.push(format!(
            "Shown: {news} with news, lost or in flight, {repeats} repeats; zoom in for more."
        ));
    }
    match among {
        0 => {}
        1 => expected.push("1 message among the others is not shown.".to_owned()),
        n => expected.push(format!(
            "{} messages among the others are not shown.",
            grouped(n)
        )),
    }
    let expected = expected.join(" ");
    if said != expected || lanes.messages != strong + weak {
        return Err(format!("{said:?} instead of {expected:?}"));
    }
    Ok(())
}
