//! Tests of network faults by command.

use super::*;

/// Three nodes in a line, with a latency of 100 ms, that do not gossip.
const LINE: &str = "set gossip off\nset topology line\nset peers 0\nlatency 100ms\nnew 3";

/// Returns the outcome of each message: its number, and a word.
fn fates(run: &Simulation) -> Vec<(u64, &'static str)> {
    let fate = |entry: Entry| match entry.what {
        EventKind::Heard { transit, .. } => Some((transit.number, "heard")),
        EventKind::Lost(transit, _) => Some((transit.number, "lost")),
        EventKind::Cut(transit, _) => Some((transit.number, "cut")),
        EventKind::Dead(transit, _) => Some((transit.number, "dead")),
        _ => None,
    };
    entries(run).into_iter().filter_map(fate).collect()
}

#[test]
fn a_partition_with_one_group_is_refused() {
    let mut run = room("new ada:1");
    let alone = Command::Partition(vec![vec![NodeRef::Port(1)]]);
    let why = run.apply(&alone).expect_err("one group");
    assert_eq!(
        why,
        "a partition needs at least two groups, none of them empty, like a,b | c,d"
    );
}

#[test]
fn a_cut_stops_messages_sent_or_due_during_it() {
    let mut run = room(LINE);
    run.play(&format!(
        "send 8001 {EXAMPLE}\nrun 50ms\ncut 8001 -> 8002\nrun 1s"
    ));
    assert_eq!(fates(&run), [(1, "heard"), (2, "cut")]);
    assert_eq!(entries(&run).last().map(|e| e.at), Some(at(100_000)));
    run.play("book 8002 Emma\nset gossip 1s\nrun 2s");
    let s = run.summary();
    assert!(s.cut > 1 && s.lost == 0, "{s:?}");
    assert_eq!(s.sent, s.delivered + s.cut + s.in_flight as u64);
    assert_eq!(s.violations, [""; 0]);
}

#[test]
fn new_nodes_are_in_the_last_group_of_a_partition() {
    let isolated = room(&format!(
        "{LINE}\nisolate 8001\nnew eve:1 join 8001\nrun 1s"
    ));
    assert_eq!(
        (isolated.summary().cut, isolated.summary().delivered),
        (1, 0)
    );
    let parted = "partition 8001 | 8002";
    let with =
        |whom: u16| room(&format!("{LINE}\n{parted}\nnew eve:1 join {whom}\nrun 1s")).summary();
    assert_eq!((with(8001).cut, with(8001).delivered), (1, 0));
    assert_eq!(with(8003).cut, 0, "eve and 8003 are the rest");
    assert!(with(8003).delivered > 0, "{:?}", with(8003));
}

#[test]
fn injected_messages_are_never_cut() {
    let run = room(&format!(
        "{LINE}\nisolate 8001\nsend 8001 {EXAMPLE}\nrun 1s"
    ));
    assert_eq!(fates(&run), [(1, "heard"), (2, "cut")]);
}

#[test]
fn a_fault_that_ends_at_its_own_instant_changes_nothing() {
    let with = |blink| {
        course(&room(&format!(
            "set gossip 300ms\nloss 10%\nnew 6\nrun 1s\n{blink}\nrun 3s"
        )))
    };
    for blink in [
        "cut 8001 -> 8002\nisolate 8003\npartition 8004,8005 | 8001\nheal",
        "hold 8001 -> 8002\nhold 8002 -> 8001\nrelease 8001 -> 8002\nrelease 8002 -> 8001",
    ] {
        assert_eq!(with(blink), with(""), "{blink}");
    }
}

#[test]
fn a_dead_node_does_not_count_as_knowing_a_restarted_one() {
    let lines =
        "set gossip 1s\nset topology complete\nnew 3\nrun 9s\nkill 8003\nkill 8002\nrestart 8002";
    assert_eq!(room(lines).coverage().pairs(), (4, 4));
}

#[test]
fn nodes_that_are_killed_together_do_not_count_as_knowing_the_others() {
    let lines = "set gossip 1s\nset topology complete\nnew 4\nrun 9s\nkill 8003,8004";
    assert_eq!(room(lines).coverage().pairs(), (4, 4));
}

#[test]
fn partitioned_halves_converge_separately_and_then_together() {
    let lines = "set gossip 500ms\nset topology complete\nnew 6\npartition 8001,8002,8003 | 8004,8005,8006\nrun 5s";
    let mut run = room(lines);
    assert_eq!(run.coverage().pairs(), (18, 36));
    assert!(
        run.summary().cut > 0,
        "no message was sent to the other half"
    );
    run.play("heal\nrun 5s");
    assert!(run.coverage().is_complete(), "{:?}", run.coverage().pairs());
}

/// Returns the table of each node: the set of rumors applied.
fn applied(run: &Simulation) -> Vec<(NodeId, Vec<String>)> {
    let rows = |member: &NodeEntry| -> Vec<String> {
        let rows = member.node.books().iter();
        rows.map(|(origin, row)| format!("{origin:?} {:?}@{}", row.book, row.version))
            .collect()
    };
    let all = run.members().iter();
    all.map(|(id, member)| (id, rows(member))).collect()
}

#[test]
fn duplicated_messages_are_applied_once() {
    for share in ["10%", "100%"] {
        let begin = "set gossip off\nset topology random 2\nset peers 0\nlatency uniform 20ms..200ms\nnew 20";
        // A TTL that never runs out, because otherwise the order of arrival decides how far a rumor travels.
        let rumor = EXAMPLE.replace("4,", "99,");
        let rumor = format!("send 8001 {rumor}\nrun 5s");
        let once = room(&format!("{begin}\n{rumor}"));
        let twice = room(&format!("{begin}\nduplicate {share}\n{rumor}"));
        let a = once.summary();
        let b = twice.summary();
        assert_eq!(applied(&once), applied(&twice));
        assert_eq!((a.duplicated, a.new), (0, b.new));
        assert!(b.duplicated > 0 && b.duplicates > a.duplicates, "{b:?}");
        assert_eq!(b.sent + b.duplicated, b.delivered + b.in_flight as u64);
        assert_eq!(b.violations, [""; 0]);
    }
}

#[test]
fn a_link_with_its_own_loss_is_independent() {
    let run = room(&format!(
        "{LINE}\nduplicate 100%\nduplicate 0% 8002 -> 8003\nsend 8001 {EXAMPLE}\nrun 1s"
    ));
    assert_eq!(
        fates(&run),
        [(1, "heard"), (2, "heard"), (3, "heard"), (4, "heard")]
    );
    let copies = entries(&run)
        .into_iter()
        .filter_map(|entry| match entry.what {
            EventKind::Duplicated { transit, of, .. } => Some((transit.to, transit.number, of)),
            _ => None,
        });
    assert_eq!(copies.collect::<Vec<_>>(), [(NodeId(8002), 3, 2)]);
}

// -- single messages --

#[test]
fn interventions_are_recorded_and_replayed_exactly() {
    let forged = r#"{"uuid": "x", "address": "127.0.0.1", "port": 8003, "version": 7, "ttl": 9, "payload": "a lie"}"#;
    let lines = format!(
        "set gossip 900ms\nlatency uniform 50ms..300ms\nset topology complete\nset peers 0\nnew 5\n\
         send 8001 {EXAMPLE}\nrun 10ms\nmessage 2 drop\nmessage 3 delay 200ms\nmessage 4 duplicate\nmessage 4 hold\n\
         message 5 edit {forged}\nmessage 6 deliver\nrun 20ms\nmessage 4 to 8002\nmessage 4 release\nrun 2s"
    );
    let run = room(&lines);
    let touched = entries(&run).into_iter();
    let touched = touched.filter(|e| {
        matches!(
            e.what,
            EventKind::Touched(..) | EventKind::Duplicated { .. }
        )
    });
    assert_eq!(touched.count(), 8);
    let again = Simulation::replay(&run.recording()).expect("it is a recording of a run");
    assert_eq!(again.summary(), run.summary());
    assert_eq!(entries(&again), entries(&run));
    let s = run.summary();
    assert_eq!((s.violations.len(), s.dropped, s.duplicated), (0, 1, 1));
}

#[test]
fn the_receiver_of_an_edited_message_passes_the_new_content_on() {
    let edited = r#"{"uuid": "x", "address": "10.0.0.7", "port": 9, "version": 5, "ttl": 2, "payload": "Emma"}"#;
    let run = room(&format!(
        "{LINE}\nsend 8001 {EXAMPLE}\nmessage 2 edit {edited}\nrun 1s"
    ));
    let heard: Vec<(u64, u64, u8)> = entries(&run)
        .into_iter()
        .filter_map(|entry| match entry.what {
            EventKind::Heard {
                transit, message, ..
            } => Some((transit.number, message.version, message.ttl)),
            _ => None,
        })
        .collect();
    assert_eq!(heard, [(1, 0, 4), (2, 5, 2), (3, 5, 1)]);
    assert_eq!(run.summary().violations, [""; 0]);
}

#[test]
fn the_end_of_a_message_without_an_account_violates_conservation() {
    let mut other = room("set gossip 1s\nset topology line\nnew 2");
    while other.network().in_flight() == 0 {
        assert!(other.step(), "no node sends anything");
    }
    let flight = other.network().flights_unsorted().next().cloned();
    let mut run = room(LINE);
    assert_sound(&run);
    run.log_end(&flight.expect("one is in flight"), EventKind::Lost);
    let violated: Vec<Invariant> = run.invariants.violations().map(|(it, _)| it).collect();
    assert_eq!(violated, [Invariant::Conservation]);
}

#[test]
fn mass_that_reaches_a_dead_node_is_in_the_log() {
    use crate::message::Packet;
    let mut run = room("set gossip 1s\nprotocol push-sum over everyone\nnew 4");
    let held = |run: &Simulation| -> i64 {
        let members = run.members().values();
        members
            .filter_map(|member| Some(member.node.dissemination().mass()?.weight))
            .sum()
    };
    let whole = held(&run);
    run.play("run 3s\nkill 8001\nrun 10s\nset gossip off\nrun 1s");
    let dead = run.journal().entries().map(|entry| match entry.what {
        EventKind::Dead(_, Packet::Mass(_, _, mass)) => mass.weight,
        _ => 0,
    });
    assert!(held(&run) < whole);
    assert_eq!(held(&run) + dead.sum::<i64>(), whole);
}

#[test]
fn messages_of_a_link_are_intercepted_by_their_number_on_it() {
    let mut run = crate::test_support::played(
        "set gossip 1s; set rounds synchronous; set ttl 1; new ada; new bob; link ada bob
        message 1..2 of ada -> bob drop; message 3 of ada -> bob duplicate; message 3..4 of ada -> bob delay 250ms
        run 5.5s",
    );
    let of_ada = |entry: Entry| {
        let transit = entry
            .what
            .arrival()
            .filter(|transit| transit.to == NodeId(8002))?;
        Some(transit.arrives_at.as_micros() / 1_000)
    };
    let arrivals: Vec<u64> = entries(&run).into_iter().filter_map(of_ada).collect();
    assert_eq!(arrivals, [3_100, 3_350, 4_350, 5_100]);
    let summary = run.summary();
    assert_eq!((summary.lost, summary.duplicated), (2, 1));
    assert_eq!((run.network().traps(), summary.violations.len()), (0, 0));

    let late = Command::Intercept {
        messages: (5, 9),
        link: crate::command::LinkRef {
            from: NodeRef::Port(8001),
            to: NodeRef::Port(8002),
            both_ways: false,
        },
        action: crate::command::MessageAction::Drop,
    };
    let why = "message 5 from ada to bob has been sent already; the next one is 6";
    assert_eq!(run.apply(&late), Err(why.to_owned()));
}
