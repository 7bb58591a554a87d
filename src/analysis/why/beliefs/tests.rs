use super::*;
use crate::test_support::played;

/// Returns the answers about every node's opinion of one, in order of the nodes.
fn said(file: &str, about: u32) -> Vec<String> {
    let run = played(file);
    let all = run.members().ids().iter();
    let answers = all.filter_map(|id| why_alive(&run, *id, NodeId(about)));
    answers
        .map(|answer| format!("{} {}", answer.question, answer.sentence))
        .collect()
}

#[test]
fn the_chain_ends_with_the_node_that_noticed_first() {
    let file = "set gossip 1s\nset topology complete\nlatency 50ms\nprotocol mail over swim\nnew ada:1\nnew tod:2\nnew flo:3\nnew bo:4\n\
                    link ada tod\nlink ada flo\nlink ada bo\nlink tod flo\nlink tod bo\nlink flo bo\nrun 5s\nkill bo\nrun 20s";
    let all = said(file, 4);
    let found = all
        .iter()
        .filter(|said| said.contains("got no answer from bo. That is correct."));
    assert!(found.count() >= 3, "{all:#?}");
    assert!(
        all[0].starts_with("Why does ada think bo is dead? Since "),
        "{}",
        all[0]
    );
    assert_eq!(
        all[3],
        "What does bo think of itself? A node always knows its own state."
    );
    let nobody = said("new ada:1\nnew tod:2", 2);
    assert_eq!(
        nobody[0],
        "What does ada think of tod? Its protocol does not watch other nodes."
    );
}

#[test]
fn a_slow_observer_is_named() {
    let file = include_str!("../../../../scenarios/incidents/the-slow-accuser.txt");
    let run = played(file);
    let ids = run.members().ids();
    let wrong = ids
        .iter()
        .flat_map(|node| ids.iter().map(|about| (*node, *about)));
    let answers = wrong.filter_map(|(node, about)| why_alive(&run, node, about));
    let mut said = answers.map(|answer| answer.sentence);
    let is_blamed = said.any(|it| it.contains("is slow: it needs 400ms for each message"));
    assert!(is_blamed, "no answer names the slow node");
}

#[test]
fn a_node_is_told_who_doubts_it_and_why() {
    let room = "seed 1\nset gossip 1s\nset topology complete\nlatency 50ms\nprotocol mail over swim\nnew 5\nrun 5s\n";
    let said =
        |lines: &str, about: u32| why_doubted(&played(&format!("{room}{lines}")), NodeId(about));
    assert_eq!(said("", 8001), None);
    let dead = said("kill 8001\nrun 20s", 8001);
    let says = "Thought dead by marlyn and 3 others, because marlyn got no answer from kiran. That is correct.";
    assert_eq!(dead.as_deref(), Some(says));
    let slow = said("slow 8002 400ms\nrun 9s", 8001);
    let says = "Thought dead by ivo, because ivo got no answer from kiran. But kiran is up and well. \
                In fact ivo is slow: it needs 400ms for each message, so it reads answers too late.";
    assert_eq!(slow.as_deref(), Some(says));
    let late = said("slow 8001 400ms\nrun 9s", 8001).expect("it answers late");
    assert!(
        late.ends_with("But kiran is only slow: it needs 400ms for each message."),
        "{late}"
    );
}
