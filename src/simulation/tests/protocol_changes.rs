//! Tests of what nodes keep when the protocols change, and when they restart.

use crate::message::NodeId;
use crate::protocol::Answer;
use crate::simulation::Simulation;
use crate::test_support::played;

fn protocols(lines: &str) -> String {
    played(lines).choice().to_string()
}

/// Returns the size of the set in the first node's replica.
fn books_in_set(run: &Simulation) -> usize {
    match run.answer(NodeId(8001)) {
        Some(Answer::Books(books)) => books.len(),
        other => panic!("{other:?} is no set"),
    }
}

#[test]
fn a_line_without_over_keeps_the_membership_and_its_options() {
    const FIRST: &str = "protocol flooding over swim helpers 1\nnew 3";
    for (line, whole) in [
        ("protocol rumor", "protocol rumor over swim helpers 1"),
        ("protocol rumor over swim", "protocol rumor over swim"),
        ("protocol rumor@1", "protocol rumor over introducer"),
    ] {
        assert_eq!(
            protocols(&format!("{FIRST}\n{line}")),
            protocols(whole),
            "{line}"
        );
    }
}

#[test]
fn a_recording_names_the_membership_that_was_kept() {
    let run =
        played("protocol flooding over swim\nnew 5\nrun 3s\nprotocol rumor\nkill 8001\nrun 20s");
    let saved = played(&run.recording().to_script());

    assert_eq!(saved.fingerprint(), run.fingerprint());
    assert!(run.found_dead() > 0);
}

#[test]
fn a_protocol_for_news_keeps_its_state_unless_it_changes() {
    let after = |line: &str| {
        let lines = format!("protocol crdt\nnew ada:8001\nbook ada Kim\nrun 1s\n{line}\nrun 1s");
        books_in_set(&played(&lines))
    };
    assert_eq!(after("protocol crdt over swim"), 2);
    assert_eq!(after("protocol crdt"), 2);
    assert_eq!(after("protocol mail\nprotocol crdt"), 1);
}

#[test]
fn a_replica_survives_only_a_plain_restart() {
    let after = |how: &str| {
        books_in_set(&played(&format!(
            "protocol crdt\nnew 5\nrun 30s\nkill 8001\nrestart 8001 {how}"
        )))
    };
    assert_eq!(["", "blank", "amnesia"].map(after), [5, 1, 1]);
}
