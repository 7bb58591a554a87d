//! Plumtree, step by step at one node.

use super::*;

const D: NodeId = NodeId(84);
const IHAVE: u8 = 1;
const GRAFT: u8 = 2;
const PRUNE: u8 = 3;

/// Fires the last timer that the node has set.
fn fire_timer(node: &mut TestNode) -> String {
    let timer = *node.timers.last().expect("it has set a timer");
    node.handle(Input::Timer(timer))
}

#[test]
fn a_late_copy_is_a_duplicate_however_much_news_came_since() {
    let mut node = TestNode::new(A, B, "plumtree");
    node.handle(Input::Link(C));
    let found: Vec<String> = (1..=100).map(|version| node.hear(B, X, version)).collect();
    assert_eq!(found[99], "learned 90@100, 90@100 to 83");
    assert_eq!(node.hear(C, X, 1), "knew 90@1, [prune] to 83");
    // A repeated announcement causes no request.
    let timers = node.timers.len();
    assert_eq!(node.answer(C, IHAVE, (X, 2)), "");
    assert_eq!(node.timers.len(), timers);
    // News that arrives out of order is forwarded like any other.
    node.hear(B, Y, 7);
    assert_eq!(node.hear(B, Y, 3), "knew 91@3");
    assert_eq!(fire_timer(&mut node), "[ihave] to 83");
}

#[test]
fn announced_news_is_requested_from_one_peer_after_the_other_except_lost_ones() {
    let mut node = TestNode::new(A, B, "plumtree wait 800");
    node.handle(Input::Link(C));
    for peer in [B, C, D] {
        node.answer(peer, IHAVE, (X, 1));
    }
    assert_eq!(node.waits, [Span::from_millis(800)], "one timer for all");
    assert_eq!(fire_timer(&mut node), "[graft] to 82");
    assert_eq!(
        node.waits[1],
        Span::from_millis(400),
        "a shorter one for the answer"
    );
    node.handle(Input::Unlink(C));
    assert_eq!(
        fire_timer(&mut node),
        "[graft] to 84",
        "a node that has it, peer or not"
    );
    assert_eq!(fire_timer(&mut node), "");
    assert!(!node.inner.dissemination().has_news(), "it has given up");
    // A peer that has announced news does not get it.
    node.handle(Input::Link(C));
    node.answer(C, IHAVE, (X, 2));
    assert_eq!(node.hear(B, X, 2), "learned 90@2");
}

#[test]
fn a_returning_neighbour_is_eager_like_a_new_one() {
    let mut node = TestNode::new(A, B, "plumtree over fixed");
    node.request(B, PRUNE);
    assert_eq!(node.handle(Input::Pick(BookId(4))), "");
    assert_eq!(fire_timer(&mut node), "[ihave] to 82");
    node.handle(Input::Unlink(B));
    node.handle(Input::Link(B));
    assert_eq!(node.handle(Input::Pick(BookId(5))), "81@3 to 82");
}

#[test]
fn the_latest_packet_makes_a_link_eager_or_lazy() {
    // The role of 83, the packet that it sends, its new role, and the answer. 90@1 is known and 91@1 is not.
    // Algorithms 1 and 2 of the paper.
    let cells = [
        ("eager", Some((X, 1)), 0, "lazy", "knew 90@1, [prune] to 83"),
        ("lazy", Some((X, 1)), 0, "lazy", "knew 90@1, [prune] to 83"),
        (
            "eager",
            Some((Y, 1)),
            0,
            "eager",
            "learned 91@1, 91@1 to 82",
        ),
        ("lazy", Some((Y, 1)), 0, "eager", "learned 91@1, 91@1 to 82"),
        ("eager", Some((X, 1)), IHAVE, "eager", ""),
        ("lazy", Some((X, 1)), IHAVE, "lazy", ""),
        ("lazy", Some((Y, 1)), IHAVE, "lazy", ""),
        ("eager", Some((X, 1)), GRAFT, "eager", "90@1 to 83"),
        ("lazy", Some((X, 1)), GRAFT, "eager", "90@1 to 83"),
        ("lazy", Some((Y, 1)), GRAFT, "eager", ""),
        // After an optimisation the graft requests no news.
        ("lazy", None, GRAFT, "eager", ""),
        ("eager", None, PRUNE, "lazy", ""),
        ("lazy", None, PRUNE, "lazy", ""),
    ];
    let begin = |was| {
        let mut node = TestNode::new(A, B, "plumtree threshold 3");
        node.handle(Input::Link(C));
        node.hear(B, X, 1);
        if was == "lazy" {
            node.request(C, PRUNE);
        }
        assert_eq!(node.inner.dissemination().role(C), Some(was));
        node
    };
    for (was, about, index, is, said) in cells {
        let mut node = begin(was);
        let found = match (index, about) {
            (0, Some((origin, version))) => node.hear(C, origin, version),
            (PRUNE, _) => node.request(C, PRUNE),
            _ => {
                let about = about.into_iter().collect();
                node.receive(C, &Packet::Versions(node.news(index), about))
            }
        };
        let what = format!("{was}, {index} about {about:?}");
        let role = node.inner.dissemination().role(C);
        assert_eq!((role, &*found), (Some(is), said), "{what}");
    }
    // Lazy peers get only announcements.
    let mut node = begin("lazy");
    assert_eq!(node.hear(B, Y, 1), "learned 91@1");
    assert_eq!(node.handle(Input::Pick(BookId(4))), "81@2 to 82");
    assert_eq!(fire_timer(&mut node), "[ihave] to 83", "one of both");
    // Announced news is requested after a while, and the link becomes eager, unless the news has arrived.
    for comes in [false, true] {
        let mut node = begin("lazy");
        node.answer(C, IHAVE, (Y, 1));
        if comes {
            node.hear(B, Y, 1);
        }
        let timer = node.timers[0];
        let (said, role) = if comes {
            ("", "lazy")
        } else {
            ("[graft] to 83", "eager")
        };
        assert_eq!(node.handle(Input::Timer(timer)), said);
        assert_eq!(node.inner.dissemination().role(C), Some(role));
    }
    // A lazy link replaces the eager one if its path is shorter by the threshold. Section 3.8.
    for (hops, roles) in [(3, ["eager", "lazy"]), (4, ["lazy", "eager"])] {
        let mut node = begin("lazy");
        node.answer(C, IHAVE, (Y, 1));
        node.receive_over(hops, B, &Packet::Rumor(Kind::RUMOR, rumor(Y, 1)));
        let found = [B, C].map(|peer| node.inner.dissemination().role(peer));
        assert_eq!(found, roles.map(Some), "over {hops} links");
    }
}
