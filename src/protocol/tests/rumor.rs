//! Rumor mongering, step by step at one node.

use super::*;

#[test]
fn a_rumor_is_sent_until_the_variant_ends_it() {
    // After a rumor from 83: a round, a request from 83 with the answer that it was known, and the next
    // round.
    let rows = [
        "push feedback counter 1: learned 90@1, [that was new] to 83 | 90@1 to 82 | 90@1 to 83 | dropped 90@1",
        "push feedback counter 2: learned 90@1, [that was new] to 83 | 90@1 to 82 | 90@1 to 83 | 90@1 to 82",
        "push feedback coin 1: learned 90@1, [that was new] to 83 | 90@1 to 82 | 90@1 to 83 | dropped 90@1",
        "push blind counter 1: learned 90@1 | 90@1 to 82, dropped 90@1 |  | ",
        "push blind counter 3: learned 90@1 | 90@1 to 82 | 90@1 to 83 | 90@1 to 82, dropped 90@1",
        "push blind coin 1: learned 90@1 | 90@1 to 82, dropped 90@1 |  | ",
        "pull feedback counter 1: learned 90@1, [that was new] to 83 | [what is new?] to 82 | 90@1 to 83 | dropped \
         90@1, [what is new?] to 82",
        "pull feedback coin 1: learned 90@1, [that was new] to 83 | [what is new?] to 82 | 90@1 to 83 | dropped 90@1, [what is new?] to 82",
        "pull blind counter 1: learned 90@1 | [what is new?] to 82 | 90@1 to 83, dropped 90@1 | [what is new?] to 82",
        "pull blind coin 1: learned 90@1 | [what is new?] to 82 | 90@1 to 83, dropped 90@1 | [what is new?] to 82",
        "push-pull feedback counter 1: learned 90@1, [that was new] to 83 | 90@1 to 82, [what is new?] to 82 | 90@1 to \
         83 | dropped 90@1, [what is new?] to 82",
        "push-pull feedback coin 1: learned 90@1, [that was new] to 83 | 90@1 to 82, [what is new?] to 82 | 90@1 to 83 \
         | dropped 90@1, [what is new?] to 82",
        "push-pull blind counter 2: learned 90@1 | 90@1 to 82, [what is new?] to 82 | 90@1 to 83, dropped 90@1 | [what is new?] to 82",
        "push-pull blind coin 1: learned 90@1 | 90@1 to 82, dropped 90@1, [what is new?] to 82 |  | [what is new?] to 82",
    ];
    for row in rows {
        let (variant, expected) = row.split_once(": ").expect(row);
        let mut node = TestNode::new(A, B, &format!("rumor {variant}"));
        let heard = node.hear(C, X, 1);
        let round = node.round();
        let asked = node.ask(C);
        if variant.contains("feedback") {
            node.answer(C, 2, (X, 1));
        }
        let found = [heard, round, asked, node.round()].join(" | ");
        assert_eq!(found, expected, "{variant}");
    }
}

#[test]
fn an_effective_contact_resets_the_counter_if_the_option_says_so() {
    for (reset, rounds) in [("yes", 3), ("no", 2)] {
        let mut node = TestNode::new(
            A,
            B,
            &format!("rumor push feedback counter 2 reset {reset}"),
        );
        node.hear(C, X, 1);
        let mut count = 0;
        // Known, then news, then always known.
        for index in [2, 1, 2, 2, 2, 2] {
            count += usize::from(node.round().starts_with("90@1"));
            node.answer(B, index, (X, 1));
        }
        assert_eq!(count, rounds + 1, "reset {reset}");
    }
}

#[test]
fn a_rumor_heard_often_enough_is_dropped() {
    let mut node = TestNode::new(A, B, "rumor push blind heard 3");
    node.hear(C, X, 1);
    assert_eq!(node.round(), "90@1 to 82");
    node.hear(C, X, 1);
    assert_eq!(node.round(), "90@1 to 82");
    node.hear(C, X, 1);
    assert_eq!(node.round(), "dropped 90@1");
}

#[test]
fn rumors_are_backed_by_regular_comparisons() {
    let variant = "rumor push feedback counter 1 backed 3";
    let mut one = TestNode::new(A, B, variant);
    let mut other = TestNode::new(B, A, variant);
    one.hear(C, X, 1);
    one.answer(B, 2, (X, 1));
    let said: Vec<String> = (0..3).flat_map(|_| talk(&mut one, &mut other)).collect();
    assert_eq!(said[0], "81: [compare 81@1+90@1]");
    assert_eq!(other.knows(), "82@1+81@1+90@1");
    assert!(other.round().contains("90@1 to 81"), "it is hot again");
}
