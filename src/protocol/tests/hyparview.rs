//! HyParView, step by step at one node.

use super::*;

#[test]
fn a_keep_alive_from_a_node_that_is_no_neighbour_is_answered_by_a_disconnect() {
    let mut node = TestNode::new(A, B, "mail over hyparview");
    const KEEP_ALIVE: u8 = 8;
    let answers = [B, C].map(|from| node.receive_members(from, (KEEP_ALIVE, 0), &[]));
    assert_eq!(answers, ["", "[disconnect] to 83"]);
}

#[test]
fn messages_change_the_views_as_in_algorithm_1() {
    const JOIN: u8 = 0;
    const FORWARD_JOIN: u8 = 1;
    const NEIGHBOR: u8 = 2;
    const ACCEPT: u8 = 3;
    const REJECT: u8 = 4;
    const DISCONNECT: u8 = 5;
    // The active view besides 82, the message of 82 or 90, the new active view, the size of the passive view,
    // and the answer. Algorithm 1 of the paper, with an active view of two.
    let none: &[u32] = &[];
    let one: &[u32] = &[83];
    let cells = [
        (none, X, (JOIN, 0), "[82, 90] 0 [forward join] 6 to 82"),
        (none, B, (FORWARD_JOIN, 6), "[82, 91] 0 [neighbor] 1 to 91"),
        (
            one,
            B,
            (FORWARD_JOIN, 6),
            "[82, 83] 0 [forward join] 5 to 83",
        ),
        (
            one,
            B,
            (FORWARD_JOIN, 3),
            "[82, 83] 1 [forward join] 2 to 83",
        ),
        (none, X, (NEIGHBOR, 0), "[82, 90] 0 [accept] 0 to 90"),
        (one, X, (NEIGHBOR, 0), "[82, 83] 0 [reject] 0 to 90"),
        (none, X, (ACCEPT, 0), "[82, 90] 0 "),
        (one, X, (REJECT, 0), "[82, 83] 1 "),
        (one, B, (DISCONNECT, 0), "[83] 1 "),
        (one, X, (DISCONNECT, 0), "[82, 83] 1 "),
    ];
    let said = |node: &TestNode| {
        let said = node.sent.iter().map(|(to, packet)| match packet {
            Packet::Opinions(kind, number, _) => {
                format!("[{}] {number} to {}", super::kind(*kind).brief, to.0)
            }
            _ => words(packet),
        });
        said.collect::<Vec<_>>().join(", ")
    };
    let reserve = |node: &TestNode| {
        let facts = node.inner.membership().facts(&node.inner);
        let count = facts[0].1.trim_end_matches(|c: char| !c.is_ascii_digit());
        count.parse::<u32>().expect("a number")
    };
    let begin = |others: &[u32]| {
        let mut node = TestNode::new(A, B, "mail over hyparview active 2 passive 2");
        others
            .iter()
            .for_each(|id| drop(node.handle(Input::Link(NodeId(*id)))));
        node.sent.clear();
        node
    };
    for (others, from, message, expected) in cells {
        let mut node = begin(others);
        node.receive_members(from, message, &[(Y, 0)]);
        let found = format!("{:?} {} {}", node.peers(), reserve(&node), said(&node));
        let what = format!("{others:?}, {} says {message:?}", from.0);
        assert_eq!(found, expected, "{what}");
    }
    // In a full active view a newcomer, the end of a random walk or a request with high priority displaces a
    // peer, which moves to the passive view.
    for (from, message, comes) in [
        (X, (JOIN, 0), 90),
        (B, (FORWARD_JOIN, 0), 91),
        (X, (NEIGHBOR, 1), 90),
    ] {
        let mut node = begin(one);
        node.receive_members(from, message, &[(Y, 0)]);
        let what = format!("{} says {message:?}: {}", from.0, said(&node));
        assert!(said(&node).starts_with("[disconnect] 0 to 8"), "{what}");
        let peers = node.peers();
        let reserve = reserve(&node);
        assert!(
            peers.len() == 2 && peers[1] == comes && reserve == 1,
            "{what}"
        );
    }
    // After a refusal the node asks another one of the passive view, and none twice in a round.
    let mut node = begin(none);
    node.receive_members(Y, (DISCONNECT, 0), &[]);
    let asked = [X, Y].map(|from| {
        node.sent.clear();
        node.receive_members(from, (REJECT, 0), &[]);
        said(&node)
    });
    assert_eq!(asked, ["[neighbor] 0 to 91", ""]);
    assert!(node.round().starts_with("[neighbor] to 9"));
    // When a connection breaks, the node asks one of the passive view, with high priority if it has no other
    // peer.
    for (others, priority) in [(none, 1), (one, 0)] {
        let mut node = begin(others);
        node.receive_members(X, (DISCONNECT, 0), &[]);
        let broken = node.inner.membership_timer(ProtocolTimer::BROKEN, B);
        node.handle(Input::Timer(Timer::Own(broken)));
        assert_eq!(node.peers(), others);
        assert_eq!(said(&node), format!("[neighbor] {priority} to 90"));
    }
}

#[test]
fn a_lost_peer_is_asked_to_come_back_if_the_option_says_so() {
    const DISCONNECT: u8 = 5;
    // Whether a peer that has disconnected, and one whose connection broke, get a request with high priority.
    for (rejoin, expected) in [
        ("never", [false, false]),
        ("always", [true, true]),
        ("broken", [false, true]),
    ] {
        let found = [false, true].map(|broke| {
            let protocol = format!("mail over hyparview active 3 rejoin {rejoin}");
            let mut node = TestNode::new(A, B, &protocol);
            node.handle(Input::Link(C));
            if broke {
                let broken = node.inner.membership_timer(ProtocolTimer::BROKEN, B);
                node.handle(Input::Timer(Timer::Own(broken)));
            } else {
                node.receive_members(B, (DISCONNECT, 0), &[]);
            }
            node.sent.clear();
            node.round();
            let has_priority = |(to, packet): &(NodeId, Packet)| {
                *to == B && matches!(packet, Packet::Opinions(_, 1, _))
            };
            node.sent.iter().any(has_priority)
        });
        assert_eq!(found, expected, "{rejoin}");
    }
}

#[test]
fn the_passive_view_keeps_to_its_size() {
    const SHUFFLE_REPLY: u8 = 7;
    for (size, expected) in [
        (0, "0 spare nodes"),
        (1, "1 spare node"),
        (2, "2 spare nodes"),
    ] {
        let mut node = TestNode::new(A, B, &format!("mail over hyparview passive {size}"));
        node.receive_members(B, (SHUFFLE_REPLY, 0), &[(C, 0), (X, 0), (Y, 0)]);
        assert_eq!(node.inner.membership().facts(&node.inner)[0].1, expected);
    }
}

#[test]
fn each_broken_connection_gets_a_request_of_its_own() {
    const SHUFFLE_REPLY: u8 = 7;
    let mut node = TestNode::new(A, B, "mail over hyparview active 2");
    node.handle(Input::Link(C));
    node.receive_members(B, (SHUFFLE_REPLY, 0), &[(X, 0), (Y, 0), (NodeId(92), 0)]);
    // A second notice about the same peer frees no further place.
    let said = [B, C, C].map(|peer| {
        let broken = node.inner.membership_timer(ProtocolTimer::BROKEN, peer);
        node.handle(Input::Timer(Timer::Own(broken)))
    });
    let asks = said
        .each_ref()
        .map(|said| said.starts_with("[neighbor] to 9"));
    assert_eq!(asks, [true, true, false], "{said:?}");
    assert_ne!(said[0], said[1]);
}
