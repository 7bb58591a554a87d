//! Conflict-free data types, step by step at one node.

use super::*;
use crate::protocol::Answer;

/// Delivers an acknowledgement of all events from the first to the last, with the sender's start count.
fn acknowledge(node: &mut TestNode, from: NodeId, life: u64, [first, last]: [(NodeId, u64); 2]) {
    let kind = node.news(1);
    node.receive(
        from,
        &Packet::Versions(kind, [(from, life), first, last].into()),
    );
}

/// Returns the value of a replica in a few words.
fn value(node: &TestNode) -> String {
    match node.inner.dissemination().answer() {
        Some(Answer::Register { writer, .. }) => format!("written by {writer}"),
        _ => node.fact(),
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_result_does_not_depend_on_the_order_of_events() {
    let event = |origin, version, book| Message {
        book,
        ..rumor(origin, version)
    };
    // 90 picked a book and deleted it. 91 picked two, and one of them again.
    let events = [
        event(X, 1, BookId(3)),
        event(X, 2, BookId::GONE),
        event(Y, 1, BookId(4)),
        event(Y, 2, BookId(5)),
        event(Y, 3, BookId(4)),
    ];
    // The node's own favourite counts too.
    for (kind, expected) in [
        ("g-set", "4 books"),
        ("pn-counter", "4"),
        ("lww", "written by 91"),
        ("or-set", "4 books"),
    ] {
        let mut states = Vec::new();
        for order in 0..5_usize.pow(3) {
            let order = [0, 1, 2].map(|place| order / 5_usize.pow(place) % 5);
            let mut node = TestNode::new(A, B, &format!("crdt {kind}"));
            // A repeated event has the same effect as a late one.
            for nth in order.into_iter().chain([3, 4, 1, 0, 2]) {
                node.receive(C, &Packet::Rumor(Kind::RUMOR, events[nth]));
            }
            assert_eq!(value(&node), expected, "{kind}, {order:?}");
            states.push(node.inner.dissemination().records().cloned());
        }
        states.dedup();
        assert_eq!(states.len(), 1, "{kind}");
    }
}

#[test]
fn events_are_sent_as_state_as_delta_or_once() {
    // The packets in a round, after news from 83, in the next round, and in the one after an acknowledgement
    // from 82.
    for (way, expected) in [
        (
            "state",
            [
                "[81@1] to 82",
                "learned 90@1",
                "[81@1+90@1] to 82",
                "[81@1+90@1] to 82",
            ],
        ),
        (
            "delta",
            ["[81@1] to 82", "learned 90@1", "[81@1+90@1] to 82", ""],
        ),
        ("op", ["", "learned 90@1, 90@1 to 82", "", ""]),
    ] {
        let mut node = TestNode::new(A, B, &format!("crdt g-set {way}"));
        let rounds = [node.round(), node.hear(C, X, 1), node.round()];
        acknowledge(&mut node, B, 1, [(A, 1), (X, 1)]);
        let [first, heard, second] = rounds;
        assert_eq!([first, heard, second, node.round()], expected, "{way}");
    }
}

#[test]
fn an_acknowledgement_counts_for_one_start_and_without_gaps() {
    let mut node = TestNode::new(A, B, "crdt or-set delta");
    for version in 1..=3 {
        let event = Message {
            book: BookId(version),
            ..rumor(X, version.into())
        };
        node.receive(C, &Packet::Rumor(Kind::RUMOR, event));
    }
    // The start count and the events of an acknowledgement from 82, and the next packet to it.
    for (life, ends, sent) in [
        (1, [(X, 2), (X, 3)], "[81@1+90@1+90@2+90@3] to 82"),
        (1, [(A, 1), (X, 1)], "[90@2+90@3] to 82"),
        (1, [(X, 2), (X, 3)], ""),
        // After its restart it has received only the last event.
        (2, [(X, 3), (X, 3)], "[81@1+90@1+90@2+90@3] to 82"),
        // An acknowledgement from before the restart.
        (1, [(A, 1), (X, 3)], "[81@1+90@1+90@2+90@3] to 82"),
        (2, [(A, 1), (X, 3)], ""),
    ] {
        acknowledge(&mut node, B, life, ends);
        assert_eq!(node.round(), sent, "{life}, {ends:?}");
    }
}

#[test]
fn a_replica_that_has_lost_its_state_gets_everything_again() {
    let script = "seed 1\nset gossip 1s\nprotocol crdt g-set delta over everyone\nnew 6\nat 90s kill 8001\n\
        at 92s restart 8001 blank\nrun 100s\n";
    let mut run = run_script(script);
    assert!(run.coverage().is_complete());
    // Once all replicas know everything again, hardly anything is sent.
    let sent = run.summary().sent;
    run.run_until(SimTime::ZERO + Span::from_secs(200), u64::MAX);
    let later = run.summary().sent - sent;
    assert!(later < 40, "{later} messages");
}

#[test]
fn the_last_writer_wins_by_time() {
    let mut often = TestNode::new(A, B, "crdt lww");
    let mut late = TestNode::new(B, A, "crdt lww");
    for second in 1..=5 {
        often.now = SimTime::ZERO + Span::from_secs(second);
        often.handle(Input::Pick(BookId(4)));
    }
    late.now = SimTime::ZERO + Span::from_secs(6);
    late.handle(Input::Pick(BookId(5)));
    talk(&mut often, &mut late);
    late.now = often.now;
    talk(&mut late, &mut often);
    assert_eq!([value(&often), value(&late)], ["written by 82"; 2]);
}

#[test]
fn a_removal_covers_seen_additions_and_a_concurrent_addition_wins() {
    for way in ["state", "delta", "op"] {
        let protocol = format!("crdt or-set {way}");
        let mut nodes = [
            TestNode::new(A, B, &protocol),
            TestNode::new(B, A, &protocol),
        ];
        // Both have picked the first book, and then another one.
        nodes[0].handle(Input::Pick(BookId(7)));
        settle(&mut nodes);
        nodes[1].handle(Input::Pick(BookId(7)));
        settle(&mut nodes);
        let count = |nodes: &[TestNode; 2]| nodes.each_ref().map(TestNode::fact);
        assert_eq!(count(&nodes), ["2 books"; 2], "{way}");
        // One deletes it, and the other's addition is removed too.
        nodes[0].handle(Input::Pick(BookId::GONE));
        settle(&mut nodes);
        assert_eq!(count(&nodes), ["1 book"; 2], "{way}");
        // One picks a third book and deletes it while the other picks it.
        nodes[0].handle(Input::Pick(BookId(8)));
        settle(&mut nodes);
        nodes[0].handle(Input::Pick(BookId::GONE));
        nodes[1].handle(Input::Pick(BookId(8)));
        settle(&mut nodes);
        assert_eq!(count(&nodes), ["2 books"; 2], "{way}");
    }
}

/// Runs a few rounds of two nodes and delivers all their packets.
fn settle(nodes: &mut [TestNode; 2]) {
    for _ in 0..4 {
        while nodes.iter().any(|node| !node.sent.is_empty()) {
            for at in [0, 1] {
                let from = nodes[at].inner.id();
                for (_, packet) in std::mem::take(&mut nodes[at].sent) {
                    nodes[1 - at].receive(from, &packet);
                }
            }
        }
        nodes.iter_mut().for_each(|node| drop(node.round()));
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_size_of_the_state_does_not_grow_with_time() {
    for (kind, kept) in [("g-set", 11), ("pn-counter", 3), ("lww", 2), ("or-set", 11)] {
        let mut node = TestNode::new(A, B, &format!("crdt {kind} state"));
        for version in 1..=1_000_u32 {
            let book = BookId(version % 10);
            let event = Message {
                book,
                ..rumor(X, version.into())
            };
            node.receive(C, &Packet::Rumor(Kind::RUMOR, event));
        }
        node.round();
        let (_, packet) = node.sent.last().expect("it tells 82");
        assert_eq!(packet.rumors().len(), kept, "{kind}");
    }
}

#[test]
fn a_delta_has_the_whole_interval_although_additions_and_removals_alternate() {
    let mut nodes = [
        TestNode::new(A, B, "crdt or-set delta"),
        TestNode::new(B, A, "crdt or-set delta"),
    ];
    for book in [BookId(7), BookId::GONE, BookId(8), BookId::GONE, BookId(9)] {
        nodes[0].handle(Input::Pick(book));
    }

    let [ada, grace] = &mut nodes;
    assert_eq!(
        ada.round(),
        "[81@1+81@5+81@6] to 82, [removed 81@2+81@4] to 82"
    );
    // The removals arrive and are acknowledged, the additions are lost.
    let (_, removals) = ada.sent.pop().expect("it has sent them");
    grace.receive(A, &removals);
    let (_, acknowledgement) = grace.sent.pop().expect("it answers");
    ada.receive(B, &acknowledgement);
    assert_eq!(ada.round(), "[81@1+81@5+81@6] to 82");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn after_many_deletions_a_new_book_spreads_about_as_fast_by_delta_as_by_state() {
    let changes = (1..=60).map(|second| match (8001 + (second - 1) / 2 % 8, second % 2) {
        (port, 1) => format!("at {second}s book {port} \"Book {second}\"\n"),
        (port, _) => format!("at {second}s delete {port}\n"),
    });
    let changes: String = changes.collect();

    for seed in 1..=8 {
        let [state, delta] = ["state", "delta"].map(|way| {
            let room = format!(
                "seed {seed}\nlatency 50ms\nprotocol crdt or-set {way} over everyone\nnew 8\n"
            );
            let run = run_script(&format!(
                "{room}{changes}at 61s book 8001 \"Last\"\nrun 300s"
            ));
            run.agreed_at().expect("all have the last book")
        });
        assert_eq!(delta, state, "seed {seed}");
    }
}

#[test]
fn a_counter_does_not_count_the_timestamps_of_a_register() {
    let run = crate::test_support::played(
        "protocol crdt lww over everyone\nnew 5\nrun 20s\nbook 8001 Kim\nprotocol crdt pn-counter\nrun 40s",
    );
    let answers = Vec::from_iter(
        run.members()
            .values()
            .map(|member| member.node.dissemination().answer()),
    );
    assert_eq!(answers, vec![Some(Answer::Count(5)); 5]);
}
