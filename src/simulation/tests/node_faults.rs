//! Tests of node faults: slowness, clock drift, and lies.

use super::*;
use crate::base::ratio::ClockDrift;
use crate::command::{Lie, NodeFault};

/// Two nodes, 100 ms apart, that do not gossip.
const TWO: &str = "set gossip off\nset peers 0\nlatency 100ms\nnew ada:1 book Dune\nnew tod:2 book Emma\nlink ada tod";

/// Returns which versions tod received, and when: `1 at 400ms, 2 at 700ms`.
fn heard(run: &Simulation) -> String {
    let of = |entry: &Entry| match entry.what {
        EventKind::Heard { message, .. } if entry.node == NodeId(2) => {
            Some(format!("{} at {}", message.version, entry.at))
        }
        _ => None,
    };
    let all: Vec<String> = run.journal().entries().filter_map(of).collect();
    all.join(", ")
}

fn in_line(run: &Simulation) -> (usize, usize, usize) {
    let network = run.network();
    let tod = NodeId(2);
    (
        network.in_line(tod),
        network.waiting(tod),
        network.in_flight(),
    )
}

/// Returns a run in which ada sends the slow tod three rumors at 0, 10 and 20 ms, with a latency of 100 ms.
fn three() -> Simulation {
    let mut run = room(TWO);
    run.play("slow tod 300ms");
    for (n, version) in [("a", 1), ("b", 2), ("c", 3)] {
        run.play(&format!("send ada {}\nrun 10ms", rumor(n, version, 2)));
    }
    run
}

#[test]
fn a_slow_node_processes_messages_one_by_one_in_order_of_arrival() {
    let mut run = three();
    run.play("run 90ms");
    assert_eq!(
        in_line(&run),
        (3, 0, 3),
        "all have arrived, none is processed"
    );
    assert_sound(&run);
    run.play("run 2s");
    assert_eq!(heard(&run), "1 at 400ms, 2 at 700ms, 3 at 1s");
    assert_eq!(in_line(&run), (0, 0, 0));
    // With enough time between them, messages do not wait for each other.
    run.play(&format!("send ada {}\nrun 1s", rumor("d", 4, 2)));
    assert!(heard(&run).ends_with("4 at 2.52s"), "{}", heard(&run));
    assert_eq!(run.summary().violations, [""; 0]);
}

#[test]
fn injected_messages_queue_at_a_slow_node_too() {
    let mut run = room(TWO);
    run.play("slow tod 300ms");
    run.play(&format!("send tod {}", rumor("a", 1, 1)));
    assert_eq!(in_line(&run), (1, 0, 1));
    run.play("run 300ms");
    assert_eq!(heard(&run), "1 at 300ms");
}

#[test]
fn the_timers_of_a_slow_node_fire_on_time() {
    let gossiped = |extra: &str| {
        let mut run =
            room("set peers 0\nset gossip 1s\nlatency 100ms\nnew ada:1\nnew tod:2\nlink ada tod");
        run.play(extra);
        run.play("run 5s");
        let of = |entry: Entry| {
            matches!(entry.what, EventKind::Gossiped { .. }).then_some((entry.at, entry.node))
        };
        entries(&run).into_iter().filter_map(of).collect::<Vec<_>>()
    };
    assert_eq!(gossiped("slow all 700ms"), gossiped(""));
}

#[test]
fn a_frozen_slow_node_finishes_its_current_message() {
    // The first message would be processed at 400 ms. The node is frozen until 550 ms, so it is delivered then, and the
    // next one begins.
    let mut run = three();
    run.play("run 170ms\nfreeze tod\nrun 250ms");
    assert_eq!(in_line(&run), (3, 1, 3), "the current message waits");
    run.play(&format!("send ada {}\nrun 100ms", rumor("d", 4, 2)));
    assert_eq!(in_line(&run), (3, 2, 4));
    run.play("thaw tod\nrun 2s");
    assert_eq!(
        heard(&run),
        "1 at 550ms, 2 at 850ms, 3 at 1.15s, 4 at 1.45s"
    );
    assert_sound(&run);
}

#[test]
fn freezing_and_thawing_a_slow_node_at_one_instant_changes_nothing() {
    let told = |extra: &str| {
        let mut run = three();
        run.play(&format!("run 170ms\n{extra}\nrun 2s"));
        story(&run)
    };
    assert_eq!(told("freeze tod\nthaw tod"), told(""));
}

#[test]
fn a_killed_slow_node_loses_its_queue_and_is_still_slow_after_a_restart() {
    for frozen in ["", "freeze tod\nrun 300ms\n"] {
        let mut run = three();
        run.play(&format!("run 170ms\n{frozen}kill tod"));
        assert_eq!(in_line(&run), (0, 0, 0), "{frozen}");
        assert_eq!(run.network().tally().dead, 3);
        assert_sound(&run);
        let killed = entries(&run).pop().map(|entry| entry.what);
        assert_eq!(killed, Some(EventKind::Killed { waiting: 3 }));
        run.play("restart tod\nrun 1s");
        assert_eq!(heard(&run), "", "messages to an earlier incarnation");
        let now = run.now();
        run.play(&format!("send ada {}\nrun 1s", rumor("d", 4, 2)));
        let at = now + Span::from_millis(400);
        assert_eq!(heard(&run), format!("4 at {at}"));
    }
}

#[test]
fn a_node_that_stops_being_slow_receives_its_whole_queue_at_once() {
    let mut run = three();
    run.play("run 170ms\nslow tod off\nrun 1s");
    assert_eq!(heard(&run), "1 at 200ms, 2 at 200ms, 3 at 200ms");
    // If it is frozen, it receives them when it is thawed, before later arrivals.
    let mut run = three();
    run.play("run 80ms\nfreeze tod\nrun 400ms\nslow tod off");
    run.play(&format!(
        "send ada {}\nrun 110ms\nthaw tod\nrun 1ms",
        rumor("d", 4, 2)
    ));
    assert_eq!(
        heard(&run),
        "1 at 620ms, 2 at 620ms, 3 at 620ms, 4 at 620ms"
    );
    assert_sound(&run);
    // After a change of speed, the current message keeps its old time.
    let mut run = three();
    run.play("run 170ms\nslow tod 50ms\nrun 1s");
    assert_eq!(heard(&run), "1 at 400ms, 2 at 450ms, 3 at 500ms");
}

#[test]
fn a_queued_message_can_only_be_dropped_delivered_or_edited() {
    let mut run = three();
    run.play("run 100ms");
    let numbers: Vec<u64> = run
        .network()
        .line(NodeId(2))
        .map(|flight| flight.number)
        .collect();
    assert_eq!(numbers, [2, 4, 6]);
    for action in ["delay 1s", "hold", "duplicate", "to ada"] {
        assert_eq!(
            run.refused(&format!("message 4 {action}")),
            "message 4 has arrived and waits for tod, who is slow; drop, deliver or edit it"
        );
    }
    // The current message is dropped, and the next one begins at once.
    run.play("message 2 drop");
    run.play(&format!("message 4 edit {}", rumor("e", 7, 2)));
    assert_eq!(in_line(&run), (2, 0, 2));
    run.play("run 10ms\nmessage 6 deliver\nrun 1s");
    assert_eq!(heard(&run), "3 at 140ms, 7 at 430ms");
    assert_sound(&run);
    // A message that is delivered by hand while in transit joins the end of the queue.
    let mut run = three();
    run.play("message 6 deliver\nrun 2s");
    assert_eq!(heard(&run), "3 at 330ms, 1 at 630ms, 2 at 930ms");
}

#[test]
fn a_cut_does_not_stop_queued_messages() {
    let mut run = three();
    run.play("run 100ms\ncut ada -> tod\nrun 1s");
    assert_eq!(heard(&run), "1 at 400ms, 2 at 700ms, 3 at 1s");
    assert_eq!(run.network().tally().cut, 0);
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn messages_beyond_the_queue_limit_are_dropped_and_counted() {
    let mut run = room(TWO);
    run.play("slow tod 1h");
    let most = crate::network::WAITING_MAX;
    for n in 0..most + 3 {
        run.play(&format!("send tod {}", rumor(&format!("m{n}"), 1, 1)));
    }
    assert_eq!(run.network().in_line(NodeId(2)), most);
    assert_eq!(run.network().tally().dropped, 3);
    assert_sound(&run);
}

#[test]
fn clock_drift_stretches_periods_that_begin_after_it() {
    let gossiped = |run: &Simulation| -> Vec<u64> {
        gossips(run, "ada")
            .iter()
            .map(|at| at.as_micros())
            .collect()
    };
    let mut run = room("set peers 0\nset gossip 1s\nnew ada:1\nnew tod:2\nlink ada tod\nrun 1s");
    let first = gossiped(&run)[0];
    run.play("drift ada +10%\nrun 4s");
    let expected = [0, 1_000_000, 2_100_000, 3_200_000].map(|later| first + later);
    assert_eq!(gossiped(&run)[..4], expected, "the running period stays");
    run.play("drift ada -50%\nrun 3s");
    let all = gossiped(&run);
    let last: Vec<u64> = all[all.len() - 3..]
        .windows(2)
        .map(|w| w[1] - w[0])
        .collect();
    assert_eq!(last, [500_000, 500_000]);
    run.play("drift ada 0%\nrun 4s");
    let all = gossiped(&run);
    assert_eq!(all[all.len() - 1] - all[all.len() - 2], 1_000_000);
}

#[test]
fn zero_drift_and_zero_slowness_change_nothing() {
    let told = |extra: &str| {
        let mut run = room("latency exponential 80ms\nset gossip 300ms\nset repick 2s\nnew 8");
        run.play(extra);
        run.play("run 5s");
        (story(&run), run.summary().coverage)
    };
    let plain = told("");
    for line in [
        "slow all 0s",
        "drift all 0%",
        "honest all",
        "drift all +0.00%",
        "slow 8001 off",
    ] {
        assert_eq!(told(line), plain, "{line}");
    }
    for line in ["slow all 1us", "drift all 1ppm", "lie all version"] {
        assert_ne!(told(line), plain, "{line} is nothing");
    }
}

#[test]
fn a_scheduled_fault_overrides_a_manual_one_until_it_ends() {
    let slow = |run: &Simulation| member(run, 2).health.faults().slow.to_string();
    let mut run = room(TWO);
    run.play("slow tod 20ms\nevery 1s for 600ms slow all 300ms\nevery 1s for 300ms drift tod +10%\nrun 1s",
    );
    assert_eq!(slow(&run), "300ms");
    run.play("slow tod 30ms\nrun 300ms");
    assert_eq!(
        slow(&run),
        "300ms",
        "a manual setting overrode the scheduled one"
    );
    let health = member(&run, 2).health.clone();
    assert_eq!(health.faults().drift, ClockDrift::NONE, "it has not ended");
    assert_eq!(
        health.by_schedules(),
        [(1, NodeFault::Slow(Span::from_millis(300)))]
    );
    run.play("run 300ms");
    assert_eq!(slow(&run), "30ms");
    run.play("run 500ms\ncalm");
    assert_eq!(slow(&run), "30ms");
}

// -- liars --

/// Four nodes in a line, each 100 ms from the next. Ada gossips only on request.
const LINE: &str = "set gossip off\nset peers 0\nset ttl 8\nlatency 100ms\nnew ada:1 book Dune\nnew tod:2 book Emma\n\
    new flo:3 book Ulysses\nnew kim:4 book Walden\nlink ada tod\nlink tod flo\nlink flo kim";

/// Makes ada gossip once.
const SPEAK: &str = "set gossip 1s\nrun 1ms";

fn row(run: &Simulation, id: u32, of: u32) -> Option<(u64, String)> {
    let member = member(run, id);
    let row = member.node.books().get(NodeId(of))?;
    Some((row.version, run.directory().title(row.book).to_string()))
}

fn version(run: &Simulation, id: u32, of: u32) -> Option<u64> {
    row(run, id, of).map(|(version, _)| version)
}

#[test]
fn the_truth_overtakes_a_liar_about_versions() {
    let mut run = room(LINE);
    run.play("lie tod version\nset gossip 3s\nrun 3s");
    let (told, _) = row(&run, 3, 1).expect("flo has heard of ada");
    assert!((2..=10).contains(&told), "{told}");
    assert_eq!(version(&run, 2, 1), Some(1), "a liar keeps an honest table");
    assert_eq!(
        version(&run, 4, 3),
        Some(1),
        "an honest node was made a liar"
    );
    let true_version = member(&run, 2).node.version();
    assert_eq!(
        version(&run, 3, 2),
        Some(true_version),
        "it lies about itself"
    );
    // Flo does not know ada's true favourite: a forged row does not count.
    assert!(
        !run.holds_newest(NodeId(3), NodeId(1)),
        "a forged row counts"
    );
    let thin_air = run.invariants().standing(Invariant::ThinAir);
    assert_eq!(thin_air.violation, None);
    assert_eq!(
        thin_air.excuse.as_ref().map(|(_, who)| who.as_str()),
        Some("tod lies")
    );
    assert_eq!(run.summary().violations, [""; 0]);
    // Nodes recognise messages only by their id, so no node notices the change, not even ada, the origin. The lie
    // survives until her versions have overtaken it.
    run.play("honest tod\nrun 12s");
    assert_eq!(version(&run, 3, 1), Some(told));
    for _ in 0..10 {
        run.play("book all Walden");
    }
    run.play("run 12s");
    assert_eq!(row(&run, 3, 1), Some((11, "Walden".to_owned())));
    assert!(run.coverage().is_complete(), "the lie lives on");
}

#[test]
fn a_node_refutes_a_liar_who_speaks_in_its_name() {
    let mut run = room(LINE);
    run.play("latency 300ms flo -> tod\nlie flo origin\nset gossip 3s\nrun 40s");
    assert_eq!(row(&run, 2, 3), None, "flo has spoken for itself");
    let forged = entries(&run)
        .into_iter()
        .filter_map(|entry| match entry.what {
            EventKind::Heard {
                message,
                verdict: Verdict::Forged { .. },
                ..
            } => Some((entry.node, message.origin)),
            _ => None,
        });
    let forged: BTreeSet<(NodeId, NodeId)> = forged.collect();
    let tod_and_kim = [2, 4].map(|id| (NodeId(id), NodeId(id)));
    assert!(
        forged.iter().all(|pair| tod_and_kim.contains(pair)),
        "{forged:?}"
    );
    assert!(!forged.is_empty(), "no rumor was forged");
    assert_eq!(run.summary().violations, [""; 0]);
    let excuse = &run.invariants().standing(Invariant::ThinAir).excuse;
    assert!(excuse.is_some(), "the lie went unnoticed");
}

#[test]
fn a_liar_about_the_ttl_makes_rumors_travel_further() {
    let farthest = |extra: &str, ttl: u8| {
        let mut run = room(LINE);
        run.play(extra);
        run.play(&format!("send ada {}\nrun 1s", rumor("r", 1, ttl)));
        let knows = |port| knows_stranger(&run, port);
        let ttls = entries(&run)
            .into_iter()
            .filter_map(|entry| match entry.what {
                EventKind::Heard { message, .. } => Some(message.ttl),
                _ => None,
            });
        let ttls: Vec<u8> = ttls.collect();
        let excuse = run.invariants().standing(Invariant::Ttl).excuse.clone();
        assert_eq!(run.summary().violations, [""; 0]);
        ([1, 2, 3, 4].map(knows), ttls, excuse.map(|(_, who)| who))
    };
    let honest = farthest("", 2);
    assert_eq!(honest, ([true, true, false, false], vec![2, 1], None));
    // Tod receives it with a TTL of zero, and passes it on anyway.
    let liar = Some("tod lies".to_owned());
    assert_eq!(
        farthest("lie tod ttl", 2),
        ([true, true, true, false], vec![2, 1, 1], liar.clone())
    );
    assert_eq!(
        farthest("lie tod ttl", 3),
        ([true, true, true, true], vec![3, 2, 2, 1], liar.clone())
    );
    assert_eq!(farthest("lie tod ttl", 255).1, [255, 254, 254, 253]);
    assert_eq!(farthest("lie ada ttl", 255).1, [255, 255, 254, 253]);
    assert_eq!(farthest("lie tod ttl\nhonest tod", 2), honest);
}

#[test]
fn a_message_forged_by_a_person_is_no_violation() {
    let mut run = room(LINE);
    run.play(SPEAK);
    run.play(r#"send kim {"uuid": "f", "address": "127.0.0.1", "port": 1, "version": 9, "ttl": 1, "payload": "x"}"#,
    );
    let standing = run.invariants().standing(Invariant::ThinAir);
    assert_eq!(standing.violation, None);
    let because = standing
        .excuse
        .as_ref()
        .map(|(_, because)| because.as_str());
    assert_eq!(because, Some("you sent a message in a node's name"));
}

#[test]
fn lies_about_one_thing_do_not_excuse_other_violations() {
    let mut run = room(LINE);
    run.play("lie tod ttl");
    run.check_ttl(NodeId(1), 1, false, || "broken".to_owned());
    let standing = run.invariants().standing(Invariant::Ttl);
    assert!(standing.violation.is_some(), "ada is honest");
    run.check_version_exists(NodeId(2), NodeId(1), 99);
    let standing = run.invariants().standing(Invariant::ThinAir);
    assert!(standing.violation.is_some(), "nobody lies about versions");
    assert_eq!(member(&run, 2).health.manual_faults().lie, Some(Lie::Ttl));
}
