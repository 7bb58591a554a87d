//! Tests that the meter, the picture and the cards count only what the nodes have done, or will do.

use super::browser::Tab;
use super::caption;
use crate::message::NodeId;
use crate::page::cards::contents::TableRow;
use crate::protocol::Mark;
use crate::test_support::played;

#[test]
fn nodes_without_an_opinion_do_not_think_a_node_dead() {
    let lines =
        include_str!("../../../../tests/released/output/16dc17a/runs/phi-counts-strangers.txt");
    let tab = Tab::with_room(played(lines));

    let cards = tab.model.features.cards.view().contents.clone();
    let meter = &cards.question().expect("a question").meter;
    assert_eq!(meter.to_string(), "2 of 4 think Edsger is dead");

    let doubters = Vec::from_iter(tab.model.room.suspicions.iter().map(|it| it.from));
    assert_eq!(doubters, [1, 3]);

    let caption = caption(&tab);
    assert!(
        caption.contains(
            "Grace and Barbara have declared Edsger dead. Ada and Leslie have no opinion of Edsger."
        ),
        "{caption}"
    );
}

#[test]
fn a_newcomer_does_not_still_tell_rumors_whose_ttl_is_spent() {
    let lines = include_str!(
        "../../../../tests/released/output/16dc17a/runs/rumor-newcomer-never-tells.txt"
    );
    let tab = Tab::with_room(played(lines));

    let cards = tab.model.features.cards.view().contents.clone();
    let rows = &cards.get(NodeId(8006)).expect("the newcomer's card").table;
    let has_stopped = |row: &TableRow| matches!(row.mark, Some((_, Mark::Tries { left: 0, .. })));
    assert!(rows.iter().all(has_stopped), "{rows:?}");
}
