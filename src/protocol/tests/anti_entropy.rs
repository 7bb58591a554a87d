//! Anti-entropy, step by step at one node.

use super::*;

#[test]
fn two_nodes_exchange_their_differences_in_every_variant() {
    // The first node knows a newer version of 90. Only the second one knows 91.
    let cells = [
        (
            "push-pull full",
            vec!["81: [81@1+90@2, and you?]", "82: [82@1+90@1+91@1]"],
            "81@1+82@1+90@2+91@1",
            "82@1+81@1+90@2+91@1",
        ),
        (
            "push full",
            vec!["81: [81@1+90@2]"],
            "81@1+90@2",
            "82@1+81@1+90@2+91@1",
        ),
        (
            "pull full",
            vec!["81: [what do you know?]", "82: [82@1+90@1+91@1]"],
            "81@1+82@1+90@2+91@1",
            "82@1+90@1+91@1",
        ),
        (
            "push-pull digest",
            vec![
                "81: [compare 81@1+90@2]",
                "82: [82@1+91@1]",
                "82: [want 81@1+90@2]",
                "81: [81@1+90@2]",
            ],
            "81@1+82@1+90@2+91@1",
            "82@1+81@1+90@2+91@1",
        ),
        (
            "push digest",
            vec![
                "81: [have 81@1+90@2]",
                "82: [want 81@1+90@2]",
                "81: [81@1+90@2]",
            ],
            "81@1+90@2",
            "82@1+81@1+90@2+91@1",
        ),
        (
            "pull digest",
            vec!["81: [newer than 81@1+90@2?]", "82: [82@1+91@1]"],
            "81@1+82@1+90@2+91@1",
            "82@1+90@1+91@1",
        ),
    ];
    for (variant, expected, one_knows, other_knows) in cells {
        let mut one = TestNode::new(A, B, &format!("anti-entropy {variant}"));
        let mut other = TestNode::new(B, A, &format!("anti-entropy {variant}"));
        one.hear(C, X, 2);
        other.hear(C, X, 1);
        other.hear(C, Y, 1);
        assert_eq!(talk(&mut one, &mut other), expected, "{variant}");
        assert_eq!(
            (one.knows(), other.knows()),
            (one_knows.to_owned(), other_knows.to_owned()),
            "{variant}"
        );
    }
}

#[test]
fn with_checksums_older_favourites_are_compared_only_if_the_checksums_differ() {
    let sum = |said: &String| said.ends_with("[a checksum]");
    for (way, recent, old) in [("push-pull", 3, 7), ("push", 3, 5), ("pull", 3, 6)] {
        let variant = format!("anti-entropy {way} checksum recent 3");
        let mut one = TestNode::new(A, B, &variant);
        let mut other = TestNode::new(B, A, &variant);
        talk(&mut one, &mut other);
        talk(&mut other, &mut one);
        one.hear(C, X, 1);
        other.hear(C, X, 1);
        // Both know the same, and the checksum shows it.
        let said = talk(&mut one, &mut other);
        assert!(
            said.len() == recent && said.last().is_some_and(sum),
            "{way}: {said:?}"
        );
        // Differences that are no longer recent are found by comparing all versions.
        one.hear(C, Y, 1);
        other.hear(C, NodeId(92), 1);
        let later = one.now + Span::from_secs(10);
        one.now = later;
        other.now = later;
        let said = talk(&mut one, &mut other);
        assert_eq!(said.len(), old, "{way}: {said:?}");
        assert_eq!(one.knows().contains("92@1"), way != "push", "{way}");
        assert_eq!(other.knows().contains("91@1"), way != "pull", "{way}");
    }
}

#[test]
fn a_deleted_book_returns_if_its_certificate_is_forgotten_but_not_if_it_is_dormant() {
    for (dormant, comes_back) in [(0, true), (1_000, false)] {
        let variant = format!("anti-entropy forget 10 dormant {dormant}");
        let mut one = TestNode::new(A, B, &variant);
        let mut late = TestNode::new(B, A, &variant);
        late.hear(C, X, 1);
        one.hear(C, X, 1);
        let gone = Message {
            book: BookId::GONE,
            ..rumor(X, 2)
        };
        one.receive(C, &Packet::Rumor(Kind::RUMOR, gone));
        one.now = one.now + Span::from_secs(20);
        talk(&mut one, &mut late);
        talk(&mut one, &mut late);
        let book = |node: &TestNode| node.inner.books().get(X).map(|row| row.book);
        let expected = if comes_back { BookId(3) } else { BookId::GONE };
        assert_eq!(
            (book(&one), book(&late)),
            (Some(expected), Some(expected)),
            "dormant {dormant}"
        );
    }
}
