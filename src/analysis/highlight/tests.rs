use super::*;
use crate::analysis::why::why;
use crate::test_support::played;

/// Three nodes in a line, a second apart. Bob is told Ada's favourite and passes it on to both; message 3 goes to Cyd.
const LINE: &str = "set gossip off\nset peers 0\nlatency 1s\nnew ada:1\nnew bob:2\nnew cyd:3\nlink ada bob\nlink bob cyd\n\
    book ada \"Dune\"\nsend bob \
    {\"uuid\": \"x\", \"address\": \"127.0.0.1\", \"port\": 1, \"version\": 2, \"ttl\": 8, \"payload\": \"Dune\"}\n";

fn run(then: &str) -> Simulation {
    played(&format!("{LINE}{then}"))
}

const ADA: NodeId = NodeId(1);
const BOB: NodeId = NodeId(2);
const CYD: NodeId = NodeId(3);

fn news_for_cyd() -> Highlights {
    Highlights {
        nodes: vec![BOB, CYD],
        links: vec![(BOB, CYD)],
        messages: vec![3],
        cells: vec![(CYD, ADA)],
        ..Highlights::default()
    }
}

#[test]
fn a_text_names_nodes_in_any_case() {
    assert_eq!(
        named_in(&run(""), "Cyd's news: ada knows bobby."),
        [ADA, CYD]
    );
}

#[test]
fn a_message_highlights_its_nodes_its_link_and_its_cell() {
    // In flight, and after its arrival.
    for then in ["run 500ms", "run 3s"] {
        let lit = Highlights::of(&run(then), Pointed::Message(3));
        assert_eq!(lit, news_for_cyd(), "after {then}");
    }
    assert_eq!(
        Highlights::of(&run("run 3s"), Pointed::Message(99)),
        Highlights::default()
    );
}

#[test]
fn a_log_entry_highlights_the_same_as_its_message() {
    let run = run("run 3s");
    let arrivals = run.journal().latest_first();
    let is_cyds = |(_, entry): &(u64, &Entry)| entry.node == CYD && entry.what.arrival().is_some();
    let (number, _) = arrivals.into_iter().find(is_cyds).expect("Cyd was told");
    assert_eq!(Highlights::of(&run, Pointed::Entry(number)), news_for_cyd());
    assert_eq!(
        Highlights::of(&run, Pointed::Entry(9_999)),
        Highlights::default()
    );
}

#[test]
fn a_message_that_waits_in_line_is_highlighted_like_one_that_has_arrived() {
    let run = run("slow cyd 1s\nrun 1500ms");
    let entries = run.journal().latest_first();
    let is_in_line = |(_, entry): &(u64, &Entry)| matches!(entry.what, EventKind::StandsInLine(..));
    let (number, _) = entries.into_iter().find(is_in_line).expect("Cyd is slow");
    assert_eq!(Highlights::of(&run, Pointed::Entry(number)), news_for_cyd());
}

#[test]
fn an_entry_about_a_command_highlights_its_nodes_and_links() {
    let lit_by_last = |then: &str| {
        let run = run(then);
        let last = run.journal().length() - 1;
        Highlights::of(&run, Pointed::Entry(last))
    };
    let way = Highlights {
        nodes: vec![BOB, CYD],
        links: vec![(BOB, CYD)],
        ..Highlights::default()
    };
    assert_eq!(lit_by_last("run 3s\ncut bob -> cyd"), way);
    assert_eq!(
        lit_by_last("run 3s\nevery 1s for 500ms hold bob -> cyd\nrun 1s"),
        way,
        "actions of schedules are highlighted like the user's"
    );
    let groups = Highlights {
        nodes: vec![ADA, BOB, CYD],
        ..Highlights::default()
    };
    assert_eq!(lit_by_last("run 3s\npartition cyd,ada | bob"), groups);
    assert_eq!(lit_by_last("run 3s\nloss 10%"), Highlights::default());
}

#[test]
fn a_link_highlights_its_messages_in_flight() {
    let run = run("run 500ms");
    let there = Highlights::of(&run, Pointed::Link(BOB, CYD));
    assert_eq!(
        (there.messages.as_slice(), there.nodes.as_slice()),
        ([3].as_slice(), [BOB, CYD].as_slice())
    );
    assert!(there.has_link(CYD, BOB), "a line covers both directions");
    assert!(
        Highlights::of(&run, Pointed::Link(CYD, BOB))
            .messages
            .is_empty()
    );
}

#[test]
fn the_chain_of_an_answer_highlights_its_messages() {
    let answer = why(&run("run 3s"), CYD, ADA).expect("both are there");
    let lit = Highlights::of_chain(CYD, ADA, &answer.chain);
    assert_eq!(lit.messages, [1, 3]);
    assert_eq!(lit.nodes, [ADA, BOB, CYD]);
    assert_eq!(lit.links, [(BOB, CYD)]);
    assert!(lit.has_message(3) && lit.has_node(BOB));
}

#[test]
fn a_written_thing_is_parsed_back() {
    for pointed in [
        Pointed::Node(ADA),
        Pointed::Link(ADA, BOB),
        Pointed::Message(17),
        Pointed::Entry(0),
        Pointed::Cell(CYD, ADA),
    ] {
        assert_eq!(pointed.to_string().parse(), Ok(pointed));
    }
    for text in [
        "",
        "own",
        "node",
        "node x",
        "node 1 2",
        "link 1",
        "cell 1 99999999999",
        "message -1",
    ] {
        assert_eq!(text.parse::<Pointed>(), Err(()), "{text}");
    }
}
