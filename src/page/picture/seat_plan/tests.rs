//! Tests of when people change seats. The geometry of whole pictures is tested in `page/subject/exchange/geometry_tests.rs`.

use super::*;
use crate::draw::layout::untangle::crossings;
use crate::test_support::{give, played};

const SIZE: Size = (760.0, 380.0);
const TREE: &str =
    "protocol flooding over fixed\nset peers 0\nset gossip off\nset topology tree\nnew 9";

fn spots(planner: &mut Planner, run: &Simulation) -> Vec<Spot> {
    planner
        .update(run)
        .expect("a small room")
        .seated(run.members().ids(), SIZE, 1.0, false)
        .spots()
}

#[test]
fn nobody_moves_for_a_fault() {
    let mut run = played(TREE);
    let mut planner = Planner::default();
    let before = spots(&mut planner, &run);
    for line in ["kill 8002", "freeze 8003", "cut 8001 <-> 8003", "loss 20%"] {
        give(&mut run, line);
        assert_eq!(spots(&mut planner, &run), before, "{line}");
    }
}

#[test]
fn a_tree_that_keeps_changing_is_seated_by_the_links_beneath_it() {
    for count in [24, 30] {
        let run = played(&format!(
            "protocol plumtree over fixed\nset topology random 1\nnew {count}"
        ));
        let all: Vec<Pair> = links(&run).iter().map(|&(a, b, _)| (a, b)).collect();
        let planned = crossings(&SeatPlan::of(&run).usual_spots(), &all);
        let in_ring = crossings(&layout::circular(count, SIZE, 1.0).spots(), &all);
        assert!(
            2 * planned < in_ring,
            "{count} people: {planned} crossings, and {in_ring} in a ring"
        );
    }
}

#[test]
fn newcomers_can_sit_down_without_moving_anybody() {
    for room in ["new 5", TREE] {
        let mut run = played(room);
        let mut planner = Planner::default();
        let mut shown = planner.update(&run).expect("a small room");
        for _ in 0..3 {
            let before = shown.seated(run.members().ids(), SIZE, 1.0, false).spots();
            give(&mut run, "new 1");
            let plan = planner.update(&run).expect("a small room");
            shown = plan.postponed(&shown).expect("one newcomer");

            let after = shown.seated(run.members().ids(), SIZE, 1.0, false).spots();
            let (newcomer, others) = after.split_last().expect("people");
            assert_eq!(others, before);
            assert!(
                others.iter().all(|other| (other.x - newcomer.x).abs()
                    + (other.y - newcomer.y).abs()
                    > 50.0)
            );
        }
        assert_eq!(SeatPlan::of(&run).postponed(&shown), None);
    }
}

#[test]
fn tangled_links_get_new_seats() {
    let mut run = played("protocol mail over fixed\nnew a\nnew b\nnew c\nnew d\nnew e");
    let mut planner = Planner::default();
    planner.update(&run);
    for pair in ["a c", "c e", "e b", "b d", "d a"] {
        give(&mut run, &format!("link {pair}"));
    }
    assert_eq!(
        crossings(&spots(&mut planner, &run), &present(&run).links),
        0
    );
}

#[test]
fn the_columns_of_a_lesson_stay_columns() {
    let run = played(TREE);
    let mut planner = Planner::default();
    let columns =
        [vec![8], vec![0, 1, 2], vec![3, 4, 5, 6, 7]].map(|people| (String::new(), people));
    planner.keep_lesson(
        &run,
        &Plan::Columns(columns.to_vec()),
        &Widths {
            names: vec![(3.0, false); 9],
            note: 0.0,
        },
    );
    let spots = spots(&mut planner, &run);
    assert!(spots[8].x < spots[0].x && spots[0].x < spots[3].x);
    assert!(
        spots[3..8]
            .is_sorted_by(|upper, lower| (upper.x - lower.x).abs() < 50.0 && upper.y < lower.y)
    );
}

#[test]
fn people_who_all_know_each_other_keep_their_circle() {
    let mut run = played("protocol mail over everyone\nnew 3");
    let mut planner = Planner::default();
    for _ in 0..12 {
        give(&mut run, "new 1");
        assert_eq!(planner.update(&run).unwrap().shape, Shape::Ring);
    }
}
