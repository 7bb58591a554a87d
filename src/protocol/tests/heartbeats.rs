//! Heartbeat gossip and phi accrual, step by step at one node.

use super::*;

#[test]
fn the_greater_heartbeat_counts_and_dead_members_are_not_listed() {
    use Liveness::{Alive, Dead};
    // The rounds since the fifth heartbeat of 90, and the belief about it after its fourth, fifth or sixth
    // heartbeat arrives from 83, or its sixth from itself. Sections 2 and 3 of the paper.
    let fifth = Some((Alive, 5));
    let sixth = Some((Alive, 6));
    let dead = Some((Dead, 5));
    let cells = [
        ("heard", 3, [fifth, fifth, sixth, sixth]),
        ("heard", 4, [dead, dead, sixth, sixth]),
        ("met", 4, [dead, dead, Some((Dead, 6)), sixth]),
        // A node that has forgotten it too soon takes the old heartbeat for a new member.
        ("heard", 7, [Some((Alive, 4)), fifth, sixth, sixth]),
    ];
    for (comes_back, silent, expected) in cells {
        let variant = format!("mail over heartbeat fail 3 cleanup 6 return {comes_back}");
        let said = [(C, 4), (C, 5), (C, 6), (X, 6)];
        for ((from, number), then) in said.into_iter().zip(expected) {
            let mut node = TestNode::new(A, B, &variant);
            node.round();
            node.receive_members(C, (0, 0), &[(X, 5)]);
            let rounds: Vec<String> = (0..silent).map(|_| node.round()).collect();
            let listed = rounds.iter().filter(|said| said.contains("90@5"));
            assert_eq!(listed.count(), silent.min(3), "{rounds:?}");
            node.receive_members(from, (0, 0), &[(X, number)]);
            let what = format!(
                "{comes_back}, {silent} rounds silent, {} has {number}",
                from.0
            );
            assert_eq!(thinks(&node, X), then, "{what}");
        }
    }
}

#[test]
fn the_accepted_silence_depends_on_the_distribution_of_earlier_intervals() {
    // The times of heartbeats in seconds, and the microseconds after the last one until phi reaches the
    // threshold. Section 4.1 of the paper.
    for (variant, beats, silence) in [
        ("threshold 1 exponential", &[0, 1, 2][..], 2_302_585),
        ("threshold 8 exponential", &[0, 1, 2], 18_420_680),
        ("threshold 8 exponential", &[0, 1, 4], 36_841_360),
        // Before the first interval, the length of a round counts.
        ("threshold 8 exponential", &[0], 18_420_680),
        // The mean, the pause and 5.612 standard deviations, which are at least a tenth of a round.
        ("threshold 8 normal pause 0", &[0, 1, 4], 7_612_001),
        ("threshold 8 normal pause 0", &[0, 1, 2], 1_561_200),
        ("threshold 1 normal pause 0", &[0, 1, 4], 3_281_552),
        ("threshold 8 normal pause 10", &[0, 1, 2], 11_561_200),
        // Akka accepts a pause, Cassandra does not.
        ("threshold 8 normal", &[0, 1, 2], 4_561_200),
        ("threshold 8 exponential pause 10", &[0, 1, 2], 18_420_680),
    ] {
        let mut node = TestNode::new(A, B, &format!("mail over phi {variant}"));
        for at in beats {
            node.now = SimTime::ZERO + Span::from_secs(*at);
            node.receive_members(B, (0, 0), &[]);
        }
        let what = format!("{variant} after {beats:?}");
        assert_eq!(
            node.waits.last(),
            Some(&Span::from_micros(silence)),
            "{what}"
        );
        let timers = node.timers.clone();
        for (nth, timer) in timers.iter().enumerate() {
            node.handle(Input::Timer(*timer));
            // Only the last timer is valid.
            let is = if nth + 1 == timers.len() {
                Liveness::Dead
            } else {
                Liveness::Alive
            };
            assert_eq!(thinks(&node, B), Some((is, 0)), "{what}, timer {nth}");
        }
        node.receive_members(B, (0, 0), &[]);
        assert_eq!(thinks(&node, B), Some((Liveness::Alive, 0)), "{what}");
    }
}

#[test]
fn the_last_thousand_intervals_count() {
    // Heartbeats a second apart, then two seconds apart.
    for (before, after, mean) in [
        (0, 1_000, 2_000_000),
        (900, 100, 1_100_000),
        (500, 1_000, 2_000_000),
    ] {
        let mut node = TestNode::new(A, B, "mail over phi threshold 1");
        let seconds = std::iter::repeat_n(1, before).chain(std::iter::repeat_n(2, after));
        for seconds in std::iter::once(0).chain(seconds) {
            node.now = node.now + Span::from_secs(seconds);
            node.receive_members(B, (0, 0), &[]);
        }
        // Phi is 1 after ln 10 mean intervals.
        let silence = Span::from_micros(mean * 2_302_585 / 1_000_000);
        assert_eq!(node.waits.last(), Some(&silence), "{before} and {after}");
    }
}

#[test]
fn a_member_without_any_heartbeat_counts_as_dead_in_time() {
    let mut node = TestNode::new(A, B, "mail over phi");
    node.round();
    // One round until the first heartbeat is expected, and then the silence at which phi is 8.
    assert_eq!(node.waits, [Span::from_micros(1_000_000 + 18_420_680)]);
    let timer = node.timers[0];
    let mut heard = TestNode::new(A, B, "mail over phi");
    heard.round();
    heard.receive_members(B, (0, 0), &[]);
    for (node, is) in [(&mut node, Liveness::Dead), (&mut heard, Liveness::Alive)] {
        node.handle(Input::Timer(timer));
        assert_eq!(thinks(node, B), Some((is, 0)));
    }
    // Without rounds there are no heartbeats and no deadlines.
    let mut quiet = TestNode::new(A, B, "mail over phi");
    quiet.rules.set(GOSSIP, 0);
    quiet.receive_members(B, (0, 0), &[]);
    assert_eq!(quiet.waits, []);
}

#[test]
fn phi_accrual_suspects_dead_nodes_but_not_after_one_lost_heartbeat() {
    let room = "latency 50ms\nset topology complete\nset gossip 1s\nset rounds synchronous";
    // 8001 restarts after the death of 8002; and one heartbeat from 8002 to 8001 is lost.
    for (lines, silent_is) in [
        (
            "protocol mail over phi\nnew 6\nat 10s kill 8002\nat 12s kill 8001\nat 14s restart 8001\nrun 40s",
            Liveness::Dead,
        ),
        (
            "protocol mail over phi normal\nnew 6\nat 59.5s cut 8002 -> 8001\nat 60.5s heal\nrun 60.9s",
            Liveness::Alive,
        ),
    ] {
        let run = run_script(&format!("{room}\n{lines}"));
        let node = &run.members().get(NodeId(8001)).expect("it is there").node;
        let members = node.membership().members().expect("it keeps watch");
        for about in [8002, 8003] {
            let is = if about == 8002 {
                silent_is
            } else {
                Liveness::Alive
            };
            assert!(members.thinks(NodeId(about), is), "{about}: {lines}");
        }
    }
}

#[test]
fn a_generation_more_than_a_year_too_late_is_rejected() {
    const LATE: u64 = (365 * 24 * 3_600 + 1) * 1_000;
    // An unknown origin and a known one; then the same after the clock was set ahead.
    for (generations, expected) in [
        ("no", [true, true, true, true]),
        ("known", [true, false, true, false]),
        ("clock", [false, false, true, true]),
    ] {
        let hear = |ahead: u64| {
            let protocol = format!("scuttlebutt generations {generations}");
            let mut node = TestNode::new(A, B, &protocol);
            node.handle(Input::ClockAhead(Span::from_secs(ahead)));
            node.hear(B, X, 1);
            [Y, X].map(|origin| node.hear(B, origin, LATE).starts_with("learned"))
        };
        assert_eq!([hear(0), hear(1)].concat(), expected, "{generations}");
    }
}
