//! News piggybacked on the packets of the membership protocol, step by step at one node.

use super::*;

#[test]
fn news_is_piggybacked_within_the_budget_and_a_limited_number_of_times() {
    const PING: u8 = 0;
    let bytes = |packet: &Packet| Directory::default().wire_bytes(packet);
    for budget in [200, 300, 500, 1_400] {
        let mut node = TestNode::new(A, B, &format!("piggyback budget {budget} over swim"));
        for origin in 90..94 {
            node.hear(B, NodeId(origin), 1);
        }
        node.sent.clear();
        node.receive_members(B, (PING, 1), &[]);
        let used: u32 = node.sent.iter().map(|(_, packet)| bytes(packet)).sum();
        let rumor = bytes(&Packet::Rumor(Kind::RUMOR, rumor(X, 1)));
        // The packet itself, the node's own favourite and four others.
        let is_full = used + rumor > budget || node.sent.len() == 6;
        assert!(used <= budget && is_full, "{used} of {budget}");
    }
    // In a small room each favourite is sent four times.
    let mut node = TestNode::new(A, B, "piggyback over swim");
    let sent = (0..9).filter(|nth| {
        node.receive_members(B, (PING, *nth), &[])
            .contains("81@1 to 82")
    });
    assert_eq!(sent.count(), 4);
}

#[test]
fn a_favourite_that_does_not_fit_holds_up_no_other() {
    let title = "Buddenbrooks ".repeat(15);
    let run = run_script(&format!(
        "latency 50ms\nset topology star\nprotocol piggyback budget 300 over swim\nnew 3\n\
         at 20s book 8001 \"{title}\"\n\
         at 21s send 8001 {{\"uuid\": \"a\", \"address\": \"x\", \"port\": 9, \"ttl\": 9, \"payload\": \"Emma\"}}\nrun 40s"
    ));
    assert_eq!(run.coverage().holders(NodeId(8001)), 1);
    for member in run.members().values() {
        assert_eq!(member.node.books().iter().count(), 3);
    }
}

/// Returns, for nine seeds in ascending order, the milliseconds until all of 30 nodes have one rumor, and its copies.
fn spreads(options: &str) -> (Vec<u64>, Vec<u64>) {
    let spread = |seed| {
        let room = format!(
            "seed {seed}\nlatency 1ms\nprotocol piggyback over memberlist {options}\nset topology complete\nnew 30\nrun 60s\n"
        );
        let mut run = run_script(&room);
        let copies =
            |run: &Simulation| run.summary().sent + run.summary().riders - run.summary().control;
        let start = run.now();
        let before = copies(&run);
        crate::test_support::give(&mut run, "book 8001 \"X\"");
        run.run_until(start + Span::from_secs(30), u64::MAX);

        let heard = run.members().values().skip(1).map(|member| {
            let row = member
                .node
                .books()
                .get(NodeId(8001))
                .filter(|row| row.version == 2);
            row.map_or(u64::MAX, |row| {
                row.heard_at.since(start).as_micros() / 1_000
            })
        });
        (heard.max().expect("other nodes"), copies(&run) - before)
    };
    let (mut times, mut copies): (Vec<u64>, Vec<u64>) = (1..=9).map(spread).unzip();
    times.sort_unstable();
    copies.sort_unstable();
    (times, copies)
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn news_gossip_follows_the_interval_the_fanout_and_the_copies_of_memberlist() {
    let (usual, copies) = spreads("news gossip");
    assert!(
        (400..650).contains(&usual[4]) && usual[8] < 1_000,
        "{usual:?}"
    );
    // Each of 30 nodes sends four copies for each of two digits.
    assert_eq!(copies, [240; 9]);
    assert_eq!(spreads("news gossip copies 6").1, [360; 9]);

    for (options, factors) in [
        ("", 5.0..9.0),
        ("news gossip tick 100", 0.35..0.7),
        ("news gossip fanout 1", 1.7..3.5),
        ("news gossip fanout 8", 0.2..0.6),
    ] {
        let factor = spreads(options).0[4] as f64 / usual[4] as f64;
        assert!(factors.contains(&factor), "{options}: {factor}");
    }
}
