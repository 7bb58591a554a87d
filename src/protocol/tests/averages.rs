//! Push-sum and pairwise averaging, step by step at one node.

use super::*;

#[test]
fn a_node_falls_silent_when_its_estimate_hardly_changes() {
    // Only received messages change an estimate. A node that receives none keeps sending until hardly any
    // weight is left.
    for (hears, most) in [(true, 3), (false, 21)] {
        let mut node = TestNode::new(A, B, "push-sum steady 3");
        let begun = holds(&node);
        let part = Mass {
            sum: begun.sum >> 30,
            weight: begun.weight >> 30,
        };
        let mut rounds = Vec::new();
        for _ in 0..99 {
            if hears {
                node.receive(C, &Packet::Mass(node.news(0), 0, part));
            }
            rounds.push(!node.round().is_empty());
        }
        let sent = rounds.iter().filter(|sent| **sent).count();
        // Half of the random draws choose the node itself.
        if hears {
            assert!(!rounds[3..].contains(&true) && sent <= most, "{rounds:?}");
        } else {
            assert_eq!(sent, most, "{rounds:?}");
        }
        let guess = |held: Mass| held.sum as f64 / held.weight as f64;
        assert!((guess(holds(&node)) - guess(begun)).abs() < 1e-4);
    }
}

/// Returns a node's share of the total.
fn holds(node: &TestNode) -> Mass {
    let mass = node.inner.dissemination().mass();
    mass.expect("it works out an average")
}

#[test]
fn a_pair_converges_to_its_mean() {
    const OFFER: u8 = 0;
    const STEP: u8 = 1;
    // The node's number, the received one, the new one, and the answer. The remainder of an odd difference
    // stays with the node.
    for (initial, (index, comes), next, back) in [
        (10, (OFFER, 20), 15, Some(-5)),
        (20, (OFFER, 10), 15, Some(5)),
        (10, (OFFER, 10), 10, Some(0)),
        (10, (OFFER, 13), 11, Some(-1)),
        (13, (OFFER, 10), 12, Some(1)),
        (10, (STEP, 5), 15, None),
        (10, (STEP, -3), 7, None),
        (10, (STEP, 0), 10, None),
    ] {
        let mut node = TestNode::new(A, B, "averaging");
        let news = [OFFER, STEP].map(|index| node.news(index));
        let mass = |index: u8, number, sum| {
            Packet::Mass(news[usize::from(index)], number, Mass { sum, weight: 0 })
        };
        // The answer to its first request sets its number for the test.
        node.round();
        node.receive(C, &mass(STEP, 1, initial - holds(&node).sum));
        node.round();
        node.sent.clear();
        let packet = mass(index, 2, comes);
        node.receive(C, &packet);
        let sent = node.sent.iter().map(|(to, packet)| match packet {
            Packet::Mass(kind, 2, mass) => (*to, kind.index, mass.sum),
            _ => panic!("{packet:?} is no answer"),
        });
        let sent: Vec<_> = sent.collect();
        let expected: Vec<_> = back.map(|sum| (C, STEP, sum)).into_iter().collect();
        let what = format!("a node with {initial} gets {comes} of kind {index}");
        assert_eq!((holds(&node).sum, sent), (next, expected), "{what}");
        if index == STEP {
            // A duplicate does not count. The next round sends a request and changes nothing.
            node.receive(C, &packet);
            assert_eq!(holds(&node).sum, next, "{what}");
            node.sent.clear();
            assert_eq!(node.round(), "[my number] to 82", "{what}");
            let offered = Packet::Mass(node.news(OFFER), 3, holds(&node));
            assert_eq!(node.sent, [(B, offered)], "{what}");
            assert_eq!(holds(&node).sum, next, "{what}");
        }
    }
}

#[test]
fn a_node_waits_for_an_answer_and_counts_it_however_late() {
    const STEP: u8 = 1;
    let mut node = TestNode::new(A, B, "averaging");
    let begun = holds(&node).sum;
    // The rounds of 17 in which it sends a request, if the first answer arrives after the seventh.
    let mut asked = Vec::new();
    for round in 1..=17 {
        if !node.round().is_empty() {
            asked.push(round);
        }
        if round == 7 {
            let step = Mass { sum: 5, weight: 0 };
            node.receive(B, &Packet::Mass(node.news(STEP), 1, step));
            assert_eq!(holds(&node).sum, begun + 5);
        }
    }
    // It waits four rounds at first, and then the seven that an answer has taken.
    assert_eq!(asked, [1, 5, 12]);
}

#[test]
fn estimates_stay_near_the_average_however_slow_the_network_is() {
    const ONE: f64 = (1_u64 << 40) as f64;
    // A protocol, a network, and whether the total is preserved.
    for (protocol, network, is_whole) in [
        ("averaging", "latency 3s", true),
        ("averaging", "latency uniform 0s..6s", true),
        ("averaging", "latency 100ms\nduplicate 100%", false),
        ("push-sum", "latency 3s", true),
        ("push-sum", "latency 100ms\nduplicate 100%", false),
    ] {
        let lines = format!("{network}\nset gossip 1s\nprotocol {protocol} over everyone\nnew 20");
        let what = format!("{protocol}, {network}");
        let whole = |run: &Simulation| {
            let sent = run.network().flights_unsorted();
            let sent = sent.filter_map(|flight| match flight.packet {
                Packet::Mass(of, _, mass) if kind(of).mark != PacketMark::Question => Some(mass),
                _ => None,
            });
            let all = guesses(run).into_iter().chain(sent);
            all.fold((0, 0), |(sum, weight), mass| {
                (sum + mass.sum, weight + mass.weight)
            })
        };
        let begun = whole(&run_script(&lines));
        let run = run_script(&format!("{lines}\nrun 150s"));
        if is_whole {
            assert_eq!(whole(&run), begun, "{what}");
        }
        let average = begun.0 as f64 / begun.1 as f64;
        for mass in guesses(&run) {
            let guess = mass.sum as f64 / mass.weight as f64;
            let off = if is_whole { 0.5 } else { 20.0 };
            assert!(
                (guess - average).abs() < off,
                "{what}: {guess}, not {average}"
            );
            assert!(mass.weight as f64 <= ONE * 65_536.0, "{what}");
        }
    }
}

/// Returns the shares of all nodes of a run.
fn guesses(run: &Simulation) -> Vec<Mass> {
    let nodes = run.members().values().map(|member| &member.node);
    nodes
        .filter_map(|node| node.dissemination().mass())
        .collect()
}

#[test]
fn in_a_matching_each_node_has_one_partner_and_at_most_one_has_none() {
    for count in 2..=9 {
        let all: Vec<NodeId> = (0..count).map(|nth| NodeId(81 + nth)).collect();
        let begin = |id: &NodeId| {
            let mut node = TestNode::new(*id, C, "averaging matching");
            node.everybody = Some(all.clone());
            node
        };
        let mut nodes: Vec<TestNode> = all.iter().map(begin).collect();
        for round in 0..5 {
            let mut met = Vec::new();
            for node in &mut nodes {
                node.sent.clear();
                node.round();
                let me = node.inner.id();
                met.extend(node.sent.iter().flat_map(|(to, _)| [me, *to]));
                if let [(to, Packet::Mass(_, number, _))] = node.sent[..] {
                    let step = Packet::Mass(node.news(1), number, Mass::default());
                    node.receive(to, &step);
                }
            }
            met.sort_unstable();
            met.dedup();
            let what = format!("{count} nodes, round {round}");
            assert_eq!(met.len(), all.len() / 2 * 2, "{what}: {met:?}");
            let asked: usize = nodes.iter().map(|node| node.sent.len()).sum();
            assert_eq!(asked, all.len() / 2, "{what}");
        }
    }
}

#[test]
fn a_node_sends_half_of_its_sum_and_keeps_the_remainder() {
    let mut node = TestNode::new(A, B, "push-sum");
    let mut sent = 0;
    let mut kept = 0;
    for odd in 0..12 {
        let before = holds(&node);
        let comes = Mass {
            sum: 2 * odd + 1,
            weight: odd,
        };
        node.receive(C, &Packet::Mass(node.news(0), 0, comes));
        let sum = before.sum + comes.sum;
        let weight = before.weight + comes.weight;
        assert_eq!(holds(&node), Mass { sum, weight });
        node.sent.clear();
        node.round();
        let half = Mass {
            sum: sum / 2,
            weight: weight / 2,
        };
        if node.sent.is_empty() {
            // The random draw chose the node itself.
            kept += 1;
            assert_eq!(holds(&node), Mass { sum, weight });
        } else {
            sent += 1;
            assert_eq!(node.sent, [(B, Packet::Mass(node.news(0), 0, half))]);
            let left = Mass {
                sum: sum - half.sum,
                weight: weight - half.weight,
            };
            assert_eq!(holds(&node), left);
        }
    }
    assert!(sent > 0 && kept > 0, "{sent} sent, {kept} kept");
}
