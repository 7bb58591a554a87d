//! Scuttlebutt, step by step at one node.

use super::*;

#[test]
fn the_oldest_changes_of_each_origin_go_first_if_not_all_fit() {
    let weight = Directory::default().wire_bytes(&Packet::Rumor(Kind::RUMOR, rumor(X, 1)));
    // The requesting node knows versions of 90 up to `knows`, and nothing of 91. Section 3.3 of the paper.
    for (order, room, knows, expected) in [
        ("depth", 9, 0, "90@2+90@3+90@4+90@5+91@1+91@2"),
        ("depth", 5, 0, "90@2+90@3+90@4+90@5+91@1"),
        ("depth", 3, 0, "90@2+90@3+90@4"),
        ("depth", 3, 2, "90@3+90@4+90@5"),
        ("depth", 3, 4, "91@1+91@2+90@5"),
        ("breadth", 9, 0, "90@2+91@1+90@3+91@2+90@4+90@5"),
        ("breadth", 3, 4, "90@5+91@1+91@2"),
        ("breadth", 3, 5, "91@1+91@2"),
    ] {
        let variant = format!("scuttlebutt {order} budget {}", room * weight + weight / 2);
        let mut node = TestNode::new(A, B, &variant);
        // The last of five favourites has replaced the first in its slot.
        (1..=5).for_each(|version| drop(node.hear(C, X, version)));
        (1..=2).for_each(|version| drop(node.hear(C, Y, version)));
        let digest = |index| Packet::Versions(node.news(index), [(X, knows), (A, 1)].into());
        let question = digest(0);
        let answer = digest(1);
        let what = format!("{variant}, who knows {knows}");
        let deltas = format!("[{expected}] to 83");
        assert_eq!(node.receive(C, &answer), deltas, "{what}");
        let said = node.receive(C, &question);
        let digest = "[I have 81@1+90@5+91@2] to 83";
        assert_eq!(said, format!("{digest}, {deltas}"), "{what}");
    }
}

#[test]
fn breadth_sends_the_oldest_change_of_each_origin_before_the_next_of_any() {
    let weight = Directory::default().wire_bytes(&Packet::Rumor(Kind::RUMOR, rumor(X, 1)));
    let mut node = TestNode::new(A, B, &format!("scuttlebutt breadth budget {}", 3 * weight));
    for version in 1..=3 {
        node.hear(C, X, version);
        node.hear(C, Y, version);
    }
    let said = node.receive(C, &Packet::Versions(node.news(1), [(A, 1)].into()));
    let either = ["[90@1+91@1+90@2] to 83", "[91@1+90@1+91@2] to 83"];
    assert!(either.contains(&said.as_str()), "{said}");
}

#[test]
fn a_small_change_does_not_overtake_an_older_one_that_does_not_fit() {
    let short = BookId(0);
    let long = BookId(1);
    let change = |version, book| {
        let message = rumor(X, version);
        Packet::Rumor(Kind::RUMOR, Message { book, ..message })
    };
    let budget = 3 * Directory::default().wire_bytes(&change(1, short));
    let mut node = TestNode::new(A, B, &format!("scuttlebutt budget {budget}"));
    for (version, book) in [(1, short), (2, short), (3, long), (4, short)] {
        node.receive(C, &change(version, book));
    }
    // With version 4 in its digest, 83 would never ask for version 3.
    let digest = Packet::Versions(node.news(1), [(A, 1)].into());
    assert_eq!(node.receive(C, &digest), "[90@1+90@2] to 83");
}

#[test]
fn a_favourite_larger_than_the_budget_is_sent_alone() {
    let title = "Buddenbrooks ".repeat(15);
    let run = run_script(&format!(
        "latency 50ms\nset gossip 1s\nprotocol scuttlebutt budget 200 over everyone\nnew 5\nat 5s book 8001 \"{title}\"\nrun 15s"
    ));
    assert_eq!(run.coverage().holders(NodeId(8001)), 5);
}

#[test]
fn origins_that_are_equally_far_behind_have_equal_chances() {
    for order in ["depth", "breadth"] {
        let mut node = TestNode::new(A, B, &format!("scuttlebutt {order} budget 200"));
        (90..94).for_each(|origin| drop(node.hear(C, NodeId(origin), 1)));
        let digest = Packet::Versions(node.news(1), [(A, 1)].into());
        let said: Vec<String> = (0..200).map(|_| node.receive(C, &digest)).collect();
        for origin in 90..94 {
            let first = format!("[{origin}@1");
            let count = said.iter().filter(|said| said.starts_with(&first)).count();
            // 50 on average, with a standard deviation of 6.
            assert!(
                (26..=74).contains(&count),
                "{order}: {origin} is first {count} times"
            );
        }
    }
}
