//! Islands. The explanations of impossible goals are in `src/tests/simulation/faults/goals.txt`.

use crate::simulation::tests::room;

#[test]
fn an_island_is_a_group_of_nodes_that_can_hear_of_each_other() {
    let islands = |lines: &str| {
        let run = room(lines);
        let islands = run.islands();
        (0..run.members().len())
            .map(|place| islands.of(place))
            .collect::<Vec<_>>()
    };
    assert_eq!(islands("new a\nnew b\nnew c"), [Some(0), Some(1), Some(2)]);
    let star = "new a\nnew b\nnew c\nlink a b\nlink a c";
    assert_eq!(islands(star), [Some(0); 3]);
    assert_eq!(
        islands(&format!("{star}\nkill a")),
        [None, Some(0), Some(1)]
    );
    assert_eq!(islands(&format!("{star}\nisolate a")), [Some(0); 3]);
    let churn = format!("{star}\nchurn 10/min down 5s\nkill a");
    assert_eq!(islands(&churn), [Some(0); 3], "it may come back");
}

#[test]
fn islands_are_fast_to_compute_if_all_nodes_know_each_other() {
    let run = room("set topology complete\nnew 200");
    let mut flights = std::iter::from_fn(|| panic!("the peers of the first node are enough"));
    let islands = run.islands_among(vec![true; 200], &mut flights);
    assert_eq!((islands.count(), islands.of(199)), (1, Some(0)));
}

#[test]
fn a_newcomer_that_asks_again_belongs_to_the_island_of_its_introducer() {
    let count = |retry| {
        let join = "protocol mail over swim\nnew a\nloss 100%\nnew b join a\nrun 5m";
        room(&format!("set gossip 5s\nset retry-join {retry}\n{join}"))
            .islands()
            .count()
    };
    assert_eq!(["on", "off"].map(count), [1, 2]);
}
