//! Tests of the faults: random mixtures, and relations between runs that differ in one fault.
//!
//! Each seed has its own subset of the faults, because a run with all of them never gets far (Groce et
//! al., *Swarm testing*, ISSTA 2012). The tests also check that rare events did occur. A failure prints
//! the run as a script.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::rng::{Draw, Purpose, Seed, Stream};
use crate::base::time::{SimTime, Span};
use crate::command::{Command, MessageAction};
use crate::message::NodeId;
use crate::network::{CITIES, Flight, LinkSetting};
use crate::node::Verdict;
use crate::simulation::invariants::Invariant;
use crate::simulation::journal::{Entry, EventKind, Intervention, ScheduleResult};
use crate::simulation::{Simulation, Status};

use crate::test_support::{command, give, set_up};

mod network;
mod refusals;

fn pass(run: &mut Simulation, span: Span) {
    let deadline = run.now() + span;
    while run.step_until(deadline) {}
    run.run_until(deadline, 0);
}

const RUMOR: &str = r#"{"uuid": "r", "address": "10.0.0.9", "port": 9, "version": 1, "ttl": 255, "payload": "gatsby"}"#;

/// Returns the nodes that know the rumor.
fn reached(run: &Simulation) -> BTreeSet<NodeId> {
    let stranger = NodeId(NodeId::FIRST_STRANGER);
    let knows = run.members().iter();
    let knows = knows.filter(|(_, member)| member.node.books().get(stranger).is_some());
    knows.map(|(id, _)| id).collect()
}

// -- mixtures --

/// The kinds of commands; a mixture has about half of them.
const KINDS: [&str; 28] = [
    "kill",
    "remove",
    "restart",
    "freeze",
    "thaw",
    "cut",
    "isolate",
    "partition",
    "heal",
    "loss",
    "latency",
    "duplicate",
    "bandwidth",
    "order",
    "place",
    "hold",
    "release",
    "message",
    "send",
    "book",
    "slow",
    "drift",
    "lie",
    "honest",
    "every",
    "flap",
    "churn",
    "calm",
];

/// Rare events, each with whether it has occurred in any run.
#[derive(Default)]
struct Sometimes(BTreeMap<&'static str, bool>);

impl Sometimes {
    /// The number of different events that are noted below.
    const COUNT: usize = 19;

    fn note(&mut self, what: &'static str, has_occurred: bool) {
        *self.0.entry(what).or_default() |= has_occurred;
    }
}

/// A sequence of random draws.
struct Draws {
    stream: Stream,
    next: u64,
}

impl Draws {
    fn draw(&mut self) -> Draw {
        self.next += 1;
        self.stream.draw(self.next)
    }

    /// Returns one of some texts.
    fn pick(&mut self, texts: &[&str]) -> String {
        texts[self.below(texts.len())].to_owned()
    }

    fn below(&mut self, bound: usize) -> usize {
        self.draw().below(bound as u32) as usize
    }
}

/// Returns a random command of a kind as text. The run may refuse it.
fn line(run: &Simulation, kind: &str, draws: &mut Draws) -> String {
    let ids = run.members().ids().to_vec();
    let port = |id: NodeId| id.port().expect("a node of the room");
    let node = port(ids[draws.below(ids.len())]);
    let other = port(ids[draws.below(ids.len())]);
    let share = draws.pick(&["0%", "5%", "30%", "burst 20% 3"]);
    let way = [
        String::new(),
        format!(" {node} -> {other}"),
        format!(" {node} <-> {other}"),
        format!(" from {node}"),
        format!(" to {node}"),
    ][draws.below(5)]
    .clone();
    let arrow = draws.pick(&["->", "<->"]);
    let rumor = RUMOR.replace("\"r\"", &format!("\"u{}\"", draws.below(40)));
    match kind {
        // New nodes take the ports of removed ones.
        "remove" if ids.len() < 6 => "new 3".to_owned(),
        "cut" => format!("cut {node} {arrow} {other}"),
        "partition" => {
            let half: Vec<String> = ids.iter().map(|id| port(*id).to_string()).collect();
            let (a, b) = half.split_at(1 + draws.below(ids.len() - 1));
            format!("partition {} | {}", a.join(","), b.join(","))
        }
        "heal" => "heal".to_owned(),
        "loss" => format!("loss {share}{way}"),
        "duplicate" => format!("duplicate {}{way}", draws.pick(&["0%", "10%", "60%"])),
        "bandwidth" => {
            let rate = ["1kB/s queue 2", "3kB/s", "500B/s queue 0", "off", "default"];
            format!("bandwidth {}{way}", rate[draws.below(5)])
        }
        "order" => format!(
            "order {}{way}",
            draws.pick(&["kept", "kept", "free", "default"])
        ),
        "place" => format!("place {node} {}", CITIES[draws.below(10)]),
        "latency" => {
            let model = [
                "80ms",
                "uniform 10ms..200ms",
                "normal 90ms 40ms",
                "exponential 70ms",
                "lognormal 40ms 300ms",
                "empirical 0%:2ms 40%:30ms 100%:300ms",
                "cities",
                "default",
            ][draws.below(8)];
            format!("latency {model}{way}")
        }
        "hold" => format!("hold {node} {arrow} {other}"),
        "release" => match run.network().holds() {
            [] => format!("release {node} -> {other}"),
            holds => {
                let (from, to) = holds[draws.below(holds.len())];
                format!("release {} -> {}", port(from), port(to))
            }
        },
        "message" => {
            let mut flights: Vec<u64> =
                run.network().flights_unsorted().map(|f| f.number).collect();
            flights.sort_unstable();
            let number = match flights.len() {
                0 => 1,
                n => flights[draws.below(n)],
            };
            let action = [
                "drop".to_owned(),
                "deliver".to_owned(),
                "duplicate".to_owned(),
                "hold".to_owned(),
                "release".to_owned(),
                "swap".to_owned(),
                format!("delay {}ms", draws.below(500)),
                format!("to {other}"),
                format!("edit {rumor}"),
                "swap".to_owned(),
                "swap".to_owned(),
            ][draws.below(11)]
            .clone();
            format!("message {number} {action}")
        }
        "slow" => format!("slow {node} {}", draws.pick(&["off", "30ms", "400ms"])),
        "drift" => format!("drift {node} {}", draws.pick(&["0%", "+35%", "-60%"])),
        "lie" => format!("lie {node} {}", draws.pick(&["version", "origin", "ttl"])),
        "every" => {
            let what = [
                format!("isolate {node}"),
                format!("partition {node} | {other}"),
                format!("hold {node} -> {other}"),
                format!("kill {node}"),
                format!("freeze {node}"),
                format!("loss {share}{way}"),
                format!("latency 300ms{way}"),
                format!("slow {node} 90ms"),
                format!("lie {node} version"),
            ][draws.below(9)]
            .clone();
            format!(
                "every {}ms for {}ms {what}",
                200 + draws.below(900),
                1 + draws.below(199)
            )
        }
        "flap" => format!("flap {node} up 300ms down {}ms", 50 + draws.below(300)),
        "churn" => format!("churn {}/s down 300ms", 1 + draws.below(4)),
        "calm" => {
            ["calm".to_owned(), format!("calm {}", 1 + draws.below(9))][draws.below(2)].clone()
        }
        "send" => format!("send {node} {rumor}"),
        "book" => format!("book {node} \"Book {}\"", draws.below(5)),
        _ => format!("{kind} {node}"),
    }
}

/// Counts the rare events that an accepted command caused. `run` is the state before the command.
fn note(run: &Simulation, command: &Command, seen: &mut Sometimes) {
    let flights = || run.network().flights_unsorted();
    match command {
        Command::Heal(None) if run.network().links.cuts.is_partitioned() => {
            seen.note("a heal after cut messages", run.network().tally().cut > 0);
        }
        Command::Restart { .. } => {
            let dead = |id| {
                run.members()
                    .get(id)
                    .is_some_and(|m| m.status == Status::Dead)
            };
            seen.note(
                "a restart with messages in flight",
                flights().any(|f| dead(f.to)),
            );
        }
        Command::NewMany { .. } => {
            let gone = |id| run.gone().get(id).is_some();
            seen.note("a port is reused in flight", flights().any(|f| gone(f.to)));
        }
        Command::Release(_) => {
            seen.note("held messages released", flights().any(Flight::is_held));
        }
        Command::Message {
            action: MessageAction::Release,
            ..
        } => seen.note("held messages released", true),
        Command::Message {
            action: MessageAction::Swap,
            ..
        } => seen.note("messages swapped", true),
        Command::Links(LinkSetting::Loss(None) | LinkSetting::Latency(None), _) => {
            seen.note("settings removed", true);
        }
        _ => {}
    }
}

/// Counts the rare events that schedules caused since `entries_before`.
fn note_event(run: &Simulation, entries_before: u64, seen: &mut Sometimes) {
    for number in entries_before..run.journal().length() {
        let Some(entry) = run.journal().get(number) else {
            continue;
        };
        let EventKind::Scheduled(scheduled) = &entry.what else {
            continue;
        };
        let mut flights = run.network().flights_unsorted();
        let has = |what: &str| scheduled.line.command.to_string().starts_with(what);
        match &scheduled.how {
            ScheduleResult::Done if has("kill") => {
                let is_to_it = |flight: &Flight| flight.to == entry.node;
                seen.note("a scheduled kill in flight", flights.any(is_to_it));
            }
            ScheduleResult::Undone if has("partition") => {
                let is_cut = !run.network().links.cuts.is_empty();
                seen.note("a cut outlasts a scheduled partition", is_cut);
            }
            ScheduleResult::Undone if has("hold") => {
                let is_touched = |flight: &Flight| flight.arrives_at > run.now();
                seen.note("a scheduled hold ends in flight", flights.any(is_touched));
            }
            ScheduleResult::Refused(_) => seen.note("schedules without effect", true),
            ScheduleResult::Done | ScheduleResult::Undone => {}
        }
    }
}

/// Counts the rare events in the journal.
fn read(run: &Simulation, seen: &mut Sometimes) {
    let excused = |invariant| run.invariants().standing(invariant).excuse.is_some();
    seen.note("forged versions heard", excused(Invariant::ThinAir));
    seen.note("ttls not counted", excused(Invariant::Ttl));
    let mut copies = BTreeSet::new();
    let mut edited = BTreeSet::new();
    let mut last: BTreeMap<_, (u64, SimTime)> = BTreeMap::new();
    for number in run.journal().dropped()..run.journal().length() {
        match run.journal().get(number).map(|entry| &entry.what) {
            Some(EventKind::StandsInLine(..)) => seen.note("messages queued", true),
            Some(EventKind::Duplicated { transit, .. }) => {
                copies.insert(transit.number);
            }
            Some(EventKind::Touched(transit, _, Intervention::Edited(_))) => {
                edited.insert(transit.number);
            }
            Some(EventKind::Crowded(..)) => seen.note("messages dropped by a full queue", true),
            Some(EventKind::Heard {
                transit, verdict, ..
            }) => {
                let before = last.entry((transit.from, transit.to)).or_default();
                let is_later = transit.number > before.0;
                seen.note("messages that overtook", !is_later);
                // With `order kept`, a message that would overtake another arrives at the same instant.
                let had_to_wait = is_later && transit.arrives_at == before.1;
                seen.note(
                    "messages kept in order",
                    had_to_wait && transit.from.is_some(),
                );
                *before = (*before).max((transit.number, transit.arrives_at));
                let is_suppressed =
                    *verdict == Verdict::Duplicate && copies.contains(&transit.number);
                seen.note("network duplicates suppressed", is_suppressed);
                seen.note("edited messages heard", edited.contains(&transit.number));
            }
            _ => {}
        }
    }
}

#[test]
fn in_every_mixture_messages_are_conserved_invariants_hold_and_the_replay_is_equal() {
    const SEEDS: u64 = 60;
    const EVENTS_MAX: u64 = 20_000;
    let mut seen = Sometimes::default();
    for seed in 0..SEEDS {
        let stream = Stream::new(Seed(seed), Purpose::Seed, 77);
        let mut draws = Draws { stream, next: 0 };
        let kinds: Vec<&str> = KINDS.into_iter().filter(|_| draws.below(2) == 0).collect();
        let shape = draws.pick(&["ring", "random 2", "regular 3", "ba 2", "complete"]);
        let lines = format!("set gossip 400ms\nset ttl 5\nset topology {shape}\nnew 8");
        let mut run = set_up(seed, &lines);
        for _ in 0..120 {
            let deadline = run.now() + Span::from_millis(draws.below(150) as u64);
            let mut entries = run.journal().length();
            while run.events() < EVENTS_MAX && run.step_until(deadline) {
                let ids = run.members().ids();
                let waits = |to: &NodeId| run.network().queue_on(ids[0], *to).0 > 0;
                seen.note("messages that waited for bandwidth", ids.iter().any(waits));
                note_event(&run, entries, &mut seen);
                entries = run.journal().length();
                let tally = run.network().tally();
                assert!(run.network().is_conserved(), "seed {seed}: {tally:?}");
            }
            if kinds.is_empty() || run.events() >= EVENTS_MAX {
                break;
            }
            let kind = kinds[draws.below(kinds.len())];
            let command = command(&line(&run, kind, &mut draws));
            let before = run.clone();
            if run.apply(&command).is_ok() {
                note(&before, &command, &mut seen);
            } else {
                assert_eq!(
                    run.summary(),
                    before.summary(),
                    "{command} was refused, but changed something"
                );
            }
            assert!(run.network().is_conserved(), "seed {seed}: {command}");
        }
        read(&run, &mut seen);
        let script = || run.recording().to_script();
        assert_eq!(
            run.summary().violations,
            [""; 0],
            "seed {seed}:\n{}",
            script()
        );
        let again = Simulation::replay(&run.recording());
        let again = again.unwrap_or_else(|e| panic!("seed {seed}: {e}\n{}", script()));
        assert_eq!(again.summary(), run.summary(), "seed {seed}:\n{}", script());
    }
    let occurred = seen.0.values().filter(|has_occurred| **has_occurred);
    assert_eq!(occurred.count(), Sometimes::COUNT, "{:#?}", seen.0);
}

// -- relations --

const SHAPES: [&str; 5] = ["random 2", "regular 4", "ws 4 20%", "ba 2", "torus"];

fn flooded(seed: u64, shape: &str, fault: &str) -> Simulation {
    let lines = format!(
        "set gossip off\nset peers 0\nset topology {shape}\nlatency uniform 10ms..300ms\nnew 30\n{fault}"
    );
    let mut run = set_up(seed, &lines);
    give(&mut run, &format!("send 8001 {RUMOR}"));
    pass(&mut run, Span::from_secs(30));
    assert_eq!(run.network().in_flight(), 0, "the flood has not ended");
    run
}

#[test]
fn if_everything_is_lost_or_cut_only_the_origin_knows() {
    for fault in ["loss 100%", "isolate 8001"] {
        let run = flooded(1, "complete", fault);
        assert_eq!(reached(&run), BTreeSet::from([NodeId(8001)]), "{fault}");
    }
}

#[test]
fn duplicates_do_not_change_the_final_knowledge() {
    for (seed, shape) in (0..10).zip(SHAPES.iter().cycle()) {
        let plain = reached(&flooded(seed, shape, ""));
        for share in ["5%", "50%", "100%"] {
            let run = flooded(seed, shape, &format!("duplicate {share}"));
            assert!(
                run.network().tally().duplicated > 0,
                "nothing was duplicated"
            );
            assert_eq!(reached(&run), plain, "seed {seed}, {shape}, {share}");
        }
    }
}

#[test]
fn ordered_links_do_not_change_the_final_knowledge() {
    for (seed, shape) in (0..10).zip(SHAPES.iter().cycle()) {
        let free = flooded(seed, shape, "");
        let kept = flooded(seed, shape, "order kept");
        assert_eq!(reached(&free), reached(&kept), "seed {seed}, {shape}");
        let sent = |run: &Simulation| run.network().tally().sent;
        assert_eq!(
            sent(&free),
            sent(&kept),
            "a flood sends as many messages in any order"
        );
    }
}

#[test]
fn a_bandwidth_far_above_the_load_only_adds_the_transmission_time() {
    // At 1 GB/s a short message takes less than a microsecond, the smallest unit, so each link adds 1 µs.
    for (seed, shape) in (0..5).zip(SHAPES.iter().cycle()) {
        let story = |fault: &str| {
            let run = flooded(seed, shape, fault);
            let entries = run.journal().entries();
            let heard = entries.filter_map(|entry| {
                let transit = entry.what.arrival()?;
                let took = transit.arrives_at.since(transit.sent_at).as_micros();
                Some((transit.from, transit.to, took))
            });
            let mut heard: Vec<_> = heard.collect();
            heard.sort_unstable();
            heard
        };
        let none = story("");
        assert_eq!(story("bandwidth off"), none, "seed {seed}, {shape}");
        let wide = story("bandwidth 1GB/s");
        assert_eq!(wide.len(), none.len());
        for (a, b) in none.iter().zip(&wide) {
            let by_hand = a.0.is_none();
            assert_eq!((b.0, b.1, b.2), (a.0, a.1, a.2 + u64::from(!by_hand)));
        }
    }
}

#[test]
fn a_flood_reaches_more_nodes_with_less_loss() {
    for (seed, shape) in (0..15).zip(SHAPES.iter().cycle()) {
        for (model, length) in [("", ""), ("burst ", " 9")] {
            let mut fewer = BTreeSet::new();
            for percent in [70, 50, 30, 10, 0] {
                let loss = format!("loss {model}{percent}%{length}");
                let more = reached(&flooded(seed, shape, &loss));
                assert!(fewer.is_subset(&more), "seed {seed}, {shape}, {loss}");
                fewer = more;
            }
        }
    }
}

#[test]
fn scaling_all_times_scales_the_whole_run() {
    let scaled_journal = |c: u64| -> Vec<(u64, NodeId, String)> {
        let ms = |n: u64| Span::from_millis(n * c);
        let mut run = set_up(3, "set gossip off\nset peers 0\nset topology random 2");
        for line in [
            format!("latency {}", ms(100)),
            "loss 10%".to_owned(),
            "duplicate 20%".to_owned(),
            "new 12".to_owned(),
            format!("slow 8002 {}", ms(35)),
            format!("every {} for {} isolate 8009", ms(400), ms(100)),
            format!("flap 8010 -> 8011 up {} down {}", ms(150), ms(70)),
            format!("latency empirical 0%:{} 100%:{} from 8004", ms(70), ms(70)),
            "order kept to 8002".to_owned(),
            // The rumor is 85 bytes: 25 ms.
            format!("bandwidth {}B/s queue 3 to 8003", 3_400 / c),
            format!("send 8001 {RUMOR}"),
        ] {
            give(&mut run, &line);
        }
        let mut number = 2;
        for line in [
            "hold 8001 -> 8002",
            "partition 8003,8004 | 8005,8006,8001",
            "message N hold",
            "cut 8002 -> 8001",
            "heal",
        ] {
            pass(&mut run, ms(40));
            let flights = run.network().flights_unsorted().map(|flight| flight.number);
            number = flights.max().unwrap_or(number);
            give(&mut run, &line.replace('N', &number.to_string()));
        }
        give(&mut run, &format!("message {number} delay {}", ms(70)));
        pass(&mut run, ms(500));
        give(&mut run, "release 8001 -> 8002");
        pass(&mut run, ms(3_000));
        let entries = run.journal().entries();
        // Leaves out the times inside events, which scale too.
        let words = |what: &EventKind| match what {
            EventKind::Heard {
                transit, verdict, ..
            } => format!("heard {} {verdict:?}", transit.number),
            EventKind::Lost(transit, _) => format!("lost {}", transit.number),
            EventKind::Cut(transit, _) => format!("cut {}", transit.number),
            EventKind::Duplicated { transit, .. } => format!("copy {}", transit.number),
            _ => "other".to_owned(),
        };
        let facts = entries.map(|e| (e.at.as_micros() / c, e.node, words(&e.what)));
        let is_exact = |e: &Entry| e.at.as_micros().is_multiple_of(c);
        assert!(run.journal().entries().all(is_exact), "{c} times slower");
        facts.collect()
    };
    let one = scaled_journal(1);
    for word in ["heard", "lost", "cut", "copy"] {
        assert!(
            one.iter().any(|(.., what)| what.starts_with(word)),
            "nothing is {word}"
        );
    }
    for c in [2, 10, 17] {
        assert_eq!(scaled_journal(c), one, "{c} times slower");
    }
}

#[test]
fn freezing_and_thawing_at_the_same_instant_changes_nothing() {
    let story = |has_freeze: bool| {
        let lines = [
            "set gossip 300ms",
            "latency lognormal 60ms 400ms",
            "duplicate 20%",
            "loss burst 20% 3",
            "new 6",
            "slow 8004 50ms",
            "drift 8001 +30%",
            "every 500ms for 100ms cut 8005 -> 8006",
            "churn 40/min down 400ms",
        ];
        let mut run = set_up(5, &lines.join("\n"));
        pass(&mut run, Span::from_millis(700));
        for line in ["hold 8001 -> 8002", "isolate 8003"] {
            give(&mut run, line);
        }
        pass(&mut run, Span::from_millis(300));
        if has_freeze {
            give(&mut run, "freeze");
            give(&mut run, "thaw");
        }
        give(&mut run, "heal");
        give(&mut run, "release 8001 -> 8002");
        pass(&mut run, Span::from_secs(2));
        let entries = run.journal().entries();
        let others =
            entries.filter(|e| !matches!(e.what, EventKind::Frozen | EventKind::Thawed { .. }));
        others
            .map(|e| (e.at, e.node, e.what.clone()))
            .collect::<Vec<(SimTime, NodeId, EventKind)>>()
    };
    assert!(
        story(true) == story(false),
        "freezing for no time had an effect"
    );
}
