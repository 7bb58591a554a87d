//! Tests of the traffic accounting: the network's counters match the outcome of every message in the
//! journal, link by link, for random mixtures of faults. Also tests that small probabilities are exact.

use std::collections::BTreeMap;

use crate::base::rng::{Purpose, Seed, Stream};
use crate::base::time::Span;
use crate::message::NodeId;
use crate::network::DeliveryOutcome;
use crate::simulation::Simulation;
use crate::simulation::journal::{EventKind, Intervention};

use crate::test_support::{command, give, set_up};

/// The number of a link's messages for each outcome, including those in flight.
type Outcomes = BTreeMap<&'static str, u64>;

/// Counts the outcomes of each link's messages in the journal and in flight. Also returns the number of
/// messages lost because the node died for which they waited, which the journal does not list by link.
fn outcomes(run: &Simulation) -> (BTreeMap<(Option<NodeId>, NodeId), Outcomes>, u64) {
    let mut links: BTreeMap<(Option<NodeId>, NodeId), Outcomes> = BTreeMap::new();
    let mut count =
        |link, outcome| *links.entry(link).or_default().entry(outcome).or_default() += 1;
    let mut vanished = 0;
    // A message counts for the link on which it was sent, even after it was redirected.
    let mut sent_to: BTreeMap<u64, NodeId> = BTreeMap::new();
    assert_eq!(run.journal().dropped(), 0, "the journal is incomplete");
    for entry in run.journal().entries() {
        let outcome = match &entry.what {
            EventKind::Heard { .. } | EventKind::Answered { .. } | EventKind::Introduced { .. } => {
                "delivered"
            }
            EventKind::Lost(..) => "lost",
            EventKind::Cut(..) => "cut",
            EventKind::Dead(..) => "dead",
            EventKind::Dropped(..)
            | EventKind::Crowded(..)
            | EventKind::Touched(_, _, Intervention::Dropped) => "dropped",
            EventKind::Duplicated { transit, of, .. } => {
                let to = sent_to.get(of).copied();
                if let Some(to) = to {
                    sent_to.insert(transit.number, to);
                }
                "duplicated"
            }
            EventKind::Touched(transit, _, Intervention::Redirected(before)) => {
                sent_to.entry(transit.number).or_insert(*before);
                continue;
            }
            EventKind::Killed { waiting } | EventKind::Left { waiting, .. } => {
                vanished += u64::from(*waiting);
                continue;
            }
            _ => continue,
        };
        let transit = entry.what.transit().expect("an event of a message");
        let to = sent_to.get(&transit.number).copied().unwrap_or(transit.to);
        count((transit.from, to), outcome);
    }
    for flight in run.network().flights_unsorted() {
        let to = sent_to.get(&flight.number).copied().unwrap_or(flight.to);
        count((flight.from, to), "in flight");
    }
    (links, vanished)
}

/// Compares every counter with the journal, and the sums of the counters with each other.
fn check(run: &Simulation, script: &str) {
    let (links, vanished) = outcomes(run);
    let mut all = Outcomes::new();
    let mut dead_beyond = 0;
    for (from, to, account) in run.network().accounts() {
        let in_journal = links.get(&(from, to)).cloned().unwrap_or_default();
        let of = |outcome| in_journal.get(outcome).copied().unwrap_or(0);
        let pairs = [
            ("duplicated", account.duplicated.messages),
            ("delivered", account.delivered.messages),
            ("lost", account.lost.messages),
            ("cut", account.cut.messages),
            ("dropped", account.dropped.messages),
            ("in flight", account.in_flight.messages),
        ];
        let link = format!("from {from:?} to {to:?} in\n{script}");
        for (outcome, counted) in pairs {
            assert_eq!(counted, of(outcome), "{outcome} {link}");
            *all.entry(outcome).or_default() += counted;
        }
        let sent = account.sent.messages;
        let dead = account.dead.messages;
        assert!(dead >= of("dead"), "dead {link}");
        dead_beyond += dead - of("dead");
        *all.entry("dead").or_default() += dead;
        let found: u64 = pairs[1..].iter().map(|(_, counted)| counted).sum();
        assert_eq!(sent + of("duplicated"), found + dead, "sent {link}");
        *all.entry("sent").or_default() += sent;
    }
    assert_eq!(
        dead_beyond, vanished,
        "messages lost with a dead node in\n{script}"
    );
    let accounts = run.network().accounts().map(|(from, to, _)| (from, to));
    let accounts: Vec<_> = accounts.collect();
    assert!(
        links.keys().all(|link| accounts.contains(link)),
        "a link has no account in\n{script}"
    );
    let tally = run.network().tally();
    let tallies = [
        ("sent", tally.sent),
        ("duplicated", tally.duplicated),
        ("delivered", tally.delivered),
        ("lost", tally.lost),
        ("cut", tally.cut),
        ("dead", tally.dead),
        ("dropped", tally.dropped),
    ];
    for (outcome, tallied) in tallies {
        assert_eq!(
            tallied,
            all.get(outcome).copied().unwrap_or(0),
            "total of {outcome} in\n{script}"
        );
    }
    let (_, spans) = run.traffic();
    let sum =
        |of: fn(&crate::simulation::metrics::Traffic) -> u64| spans.iter().map(of).sum::<u64>();
    let ended = tally.lost + tally.cut + tally.dead + tally.dropped;
    assert_eq!(
        (
            sum(|span| span.sent),
            sum(|span| span.delivered),
            sum(|span| span.gone)
        ),
        (tally.sent + tally.duplicated, tally.delivered, ended),
        "sums over the traffic's intervals in\n{script}"
    );
    for &id in run.members().ids() {
        let port = run.network().port_tally(id);
        let delivered = run
            .journal()
            .latest_first()
            .filter(|(_, entry)| entry.node == id && entry.what.arrival().is_some());
        assert_eq!(
            port.delivered,
            delivered.count() as u64,
            "delivered to {id:?} in\n{script}"
        );
    }
}

#[test]
fn every_outcome_in_the_journal_is_counted_on_its_link() {
    /// The faults that are mixed.
    const FAULTS: [&str; 21] = [
        "loss 30%",
        "loss burst 20% 4",
        "duplicate 40%",
        "duplicate 100%",
        "loss 60% 8001 -> 8002",
        "latency uniform 5ms..400ms",
        "bandwidth 2kB/s queue 2",
        "order kept",
        "partition 8001,8002 | 8003,8004",
        "cut 8001 -> 8003",
        "isolate 8002",
        "heal",
        "kill 8003",
        "restart 8003 blank",
        "remove 8005",
        "freeze 8004",
        "thaw 8004",
        "slow 8001 30ms",
        "hold 8002 -> 8001",
        "lie 8001 version",
        "every 700ms for 300ms loss 80%",
    ];
    let mut seen = Outcomes::new();
    for seed in 0..60 {
        let draws = Stream::new(Seed(seed), Purpose::Seed, 0);
        let mut draw = 0;
        let mut below = |bound: u32| {
            draw += 1;
            draws.draw(draw).below(bound)
        };
        let mut run = set_up(seed, "new 5\nset gossip 300ms");
        let mut script = format!("seed {seed}\n");
        for _ in 0..8 {
            let flights: Vec<u64> = run.network().flights_unsorted().map(|f| f.number).collect();
            let actions = ["drop", "deliver", "duplicate", "delay 200ms", "to 8004"];
            let line = if flights.is_empty() || below(3) > 0 {
                FAULTS[below(FAULTS.len() as u32) as usize].to_owned()
            } else {
                let number = flights[below(flights.len() as u32) as usize];
                format!("message {number} {}", actions[below(5) as usize])
            };
            // The command may be refused, depending on those before it.
            if run.apply(&command(&line)).is_ok() {
                script += &format!("at {} {line}\n", run.now());
            }
            let deadline = run.now() + Span::from_millis(u64::from(below(900)));
            run.run_until(deadline, 3_000);
            check(&run, &script);
        }
        let tally = run.network().tally();
        for (outcome, count) in [
            ("duplicated", tally.duplicated),
            ("lost", tally.lost),
            ("cut", tally.cut),
            ("dead", tally.dead),
            ("dropped", tally.dropped),
        ] {
            *seen.entry(outcome).or_default() += u64::from(count > 0);
        }
    }
    assert!(
        seen.values().all(|runs| *runs >= 5),
        "some outcomes are rare: {seen:?}"
    );
}

#[test]
fn a_probability_of_a_few_in_a_million_is_exact() {
    const MESSAGES: u64 = 4_000_000;
    const MOST: u32 = 15;
    let mut run = set_up(11, "new 2");
    let from = run.members().ids()[0];
    let to = run.members().ids()[1];
    for (what, line) in [("loss", "loss"), ("second copies", "duplicate")] {
        let hits = |run: &Simulation, nth: u64| {
            let links = &run.network().links;
            match line {
                "loss" => links.passage(run.seed(), from, to, nth).fate == DeliveryOutcome::Lost,
                _ => links.is_duplicated(run.seed(), from, to, nth),
            }
        };
        let share = |ppm: u32| format!("{line} 0.{ppm:04}%");
        give(&mut run, &share(MOST));
        let mut of: Vec<u64> = (0..MESSAGES).filter(|nth| hits(&run, *nth)).collect();
        // Every probability uses the same draws, so a lower one selects a subset.
        let mut counts = vec![of.len()];
        for ppm in (1..MOST).rev() {
            give(&mut run, &share(ppm));
            of.retain(|nth| hits(&run, *nth));
            counts.push(of.len());
        }
        counts.reverse();
        assert!(
            counts.windows(2).all(|pair| pair[0] < pair[1]) && counts[0] > 0,
            "{what} at 1 to {MOST} in a million: {counts:?} of {MESSAGES}"
        );
        for (ppm, count) in (1..).zip(&counts) {
            let expected = MESSAGES as f64 * f64::from(ppm) / 1e6;
            let sigma = expected.sqrt();
            assert!(
                (*count as f64 - expected).abs() < 4.0 * sigma,
                "{what}: {count} of {MESSAGES} at {ppm} in a million"
            );
        }
        give(&mut run, &format!("{line} 0%"));
    }
}
