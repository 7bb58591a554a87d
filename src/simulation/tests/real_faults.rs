//! Tests of faults known from real systems: amnesia, poisoned data, flipped bits, clock jumps, and mass joins.

use super::*;
use crate::command::Memory;
use crate::message::{Liveness, VERSION_MAX};

#[test]
fn a_node_with_amnesia_restarts_its_versions_without_a_violation() {
    let mut run = room(
        "set gossip 1s\nset topology complete\nnew 4\nbook 8001 \"Emma\"\nrun 3s\nkill 8001\nrestart 8001 amnesia",
    );
    let version = |run: &Simulation| member(run, 8001).node.version();
    assert_eq!(version(&run), 1);
    let up = run.refused("restart 8001 blank");
    assert!(up.contains("is not dead"), "{up}");
    run.play("link 8001 8002\nrun 5s");
    assert_eq!(run.invariants().violations().count(), 0);
    let again = Simulation::replay(&run.recording()).expect("a recording repeats it");
    assert_eq!(again.fingerprint(), run.fingerprint());
    let memories = [Memory::Books, Memory::Blank, Memory::Amnesia];
    assert_eq!(memories.map(Memory::word), ["", " blank", " amnesia"]);
}

#[test]
fn nodes_that_learn_of_a_poisoned_book_freeze_until_calm() {
    let mut run = room(
        "set gossip off\nset topology line\nset peers 0\nlatency 100ms\nnew 4\npoison \"Necronomicon\" 50ms",
    );
    let frozen = |run: &Simulation| {
        let all = run.members().values();
        all.map(|member| member.status == Status::Frozen)
            .collect::<Vec<_>>()
    };
    run.play(r#"send 8002 {"uuid": "a", "address": "10.0.0.9", "port": "9", "ttl": 9, "payload": "Necronomicon"}
run 40ms"#,
    );
    assert_eq!(frozen(&run), [false; 4]);
    run.play("run 20ms");
    assert_eq!(frozen(&run), [false, true, false, false]);
    run.play("run 2s");
    // Each node passed the book on before it froze.
    assert_eq!(frozen(&run), [true; 4]);
    let schedule = &run.schedules().all()[0];
    assert_eq!((schedule.strikes, schedule.next_at), (4, SimTime::MAX));
    run.play("calm");
    assert_eq!(frozen(&run), [false; 4]);
}

#[test]
fn one_flipped_bit_makes_a_small_version_very_large() {
    let mut run =
        room("set gossip off\nset peers 0\nlatency 1s\nset topology line\nnew 2\nrun 1ms");
    run.play(r#"send 8001 {"uuid": "a", "address": "10.0.0.9", "port": "9", "version": 3, "ttl": 9, "payload": "Emma"}
run 10ms"#,
    );
    let number = run
        .network()
        .flights_unsorted()
        .next()
        .expect("it is passed on")
        .number;
    run.play(&format!("message {number} flip\nrun 2s"));
    let books = |id| member(&run, id).node.books();
    let version = |id| books(id).iter().next().expect("the news").1.version;
    assert_eq!((version(8001), version(8002)), (3, 3 + (1 << 31)));
    assert!(version(8002) < VERSION_MAX);
}

#[test]
fn a_clock_jump_makes_all_peers_seem_silent() {
    // Heartbeat timeouts are evaluated at the next round, when some heartbeats have arrived; phi is evaluated at once.
    for (protocol, until_judged, least) in [("heartbeat fail 10", "run 1s", 2), ("phi", "", 4)] {
        let mut run = room(&format!(
            "set gossip 1s\nset topology complete\nlatency 10ms\nprotocol mail over {protocol}\nnew 5\nrun 20s"
        ));
        let dead = |run: &Simulation, id| {
            let node = &member(run, id).node;
            node.membership()
                .members()
                .expect("it keeps watch")
                .count(Liveness::Dead)
        };
        assert_eq!(dead(&run, 8003), 0, "{protocol}");
        run.play(&format!("clock 8003 1m\n{until_judged}"));
        let shifted = dead(&run, 8003);
        let others = dead(&run, 8004);
        assert!(
            shifted >= least && others == 0,
            "{protocol}: {shifted}, {others}"
        );
        run.play("run 20s");
        assert_eq!(dead(&run, 8003), 0, "{protocol}: they are heard of again");
    }
}

#[test]
fn many_can_join_through_one_at_once() {
    let mut run = room("set gossip 1s\nnew ada:1\nnew 12 join ada\nrun 10s");
    assert!(run.coverage().is_complete());
    let asked = entries(&run).into_iter().filter(
        |entry| matches!(entry.what, EventKind::Asked { introducer, .. } if introducer == NodeId(1)),
    );
    assert_eq!(asked.count(), 12, "each of them asked");
    let nobody = run.refused("new 3 join tom");
    assert!(nobody.contains("no node named tom"), "{nobody}");
}
