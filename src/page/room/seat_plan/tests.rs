//! Tests of when people change seats. The geometry of whole pictures is tested in `page/story/geometry_tests.rs`.

use super::*;
use crate::test_support::{give, played};

const SIZE: Size = (760.0, 380.0);
const TREE: &str =
    "protocol flooding over fixed\nset peers 0\nset gossip off\nset topology tree\nnew 9";

fn spots(planner: &mut Planner, run: &Simulation) -> Vec<Spot> {
    planner
        .update(run, false, false)
        .expect("a small room")
        .seated(run.members().ids(), SIZE, 1.0, false)
        .spots()
}

#[test]
fn nobody_moves_for_a_link_a_fault_or_somebody_who_leaves() {
    let mut run = played(TREE);
    let mut planner = Planner::default();
    let before = spots(&mut planner, &run);
    for line in [
        "link 8004 8005",
        "kill 8002",
        "unlink 8001 8003",
        "remove 8009",
    ] {
        give(&mut run, line);
        assert_eq!(spots(&mut planner, &run)[..8], before[..8], "{line}");
    }
}

#[test]
fn a_tree_that_keeps_changing_is_seated_by_the_links_beneath_it() {
    for count in [24, 30] {
        let run = played(&format!(
            "protocol plumtree over fixed\nset topology random 1\nnew {count}"
        ));
        let all: Vec<Pair> = links(&run).iter().map(|&(a, b, _)| (a, b)).collect();
        let tangles = |plan: SeatPlan| plan.tangles(run.members().ids(), &all);

        let planned = tangles(SeatPlan::of(&run));
        let in_ring = tangles(SeatPlan::ring(&run));
        assert!(
            2 * planned < in_ring,
            "{count} people: {planned} crossings, and {in_ring} in a ring"
        );
    }
}

#[test]
fn newcomers_can_sit_down_without_moving_anybody() {
    for is_home in [false, true] {
        let mut run = played(if is_home { "new 5" } else { TREE });
        let mut planner = Planner::default();
        let mut shown = planner.update(&run, is_home, true).expect("a small room");
        for _ in 0..3 {
            let before = shown.seated(run.members().ids(), SIZE, 1.0, false).spots();
            give(&mut run, "new 1");
            let plan = planner.update(&run, is_home, true).expect("a small room");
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
fn tangled_links_get_new_seats_but_not_at_home_or_during_an_exchange() {
    for (is_home, is_exchanging, shape) in [
        (false, false, Shape::Free),
        (true, false, Shape::Ring),
        (false, true, Shape::Ring),
    ] {
        let mut run = played("protocol mail over fixed\nnew a\nnew b\nnew c\nnew d\nnew e");
        let mut planner = Planner::default();
        planner.update(&run, is_home, false);
        for pair in ["a c", "c e", "e b", "b d", "d a"] {
            give(&mut run, &format!("link {pair}"));
        }
        assert_eq!(
            planner
                .update(&run, is_home, is_exchanging)
                .expect("a small room")
                .shape,
            shape
        );
    }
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
#[cfg_attr(feature = "quick-tests", ignore)]
fn people_keep_their_part_of_the_picture_as_others_join() {
    let home = crate::scenario::file::SCENARIOS[0].text;
    let rooms = [
        (home, true),
        (TREE, false),
        ("seed 2\nnew 5", false),
        ("protocol mail over everyone\nnew 5", false),
        ("set peers 0\nset topology line\nnew 5", false),
        ("set peers 0\nset topology ring\nnew 8", false),
        ("set peers 0\nset topology grid\nnew 16", false),
    ];
    for (room, is_home) in rooms {
        let mut run = played(room);
        let mut planner = Planner::default();
        let mut seats = |run: &Simulation| {
            let plan = planner.update(run, is_home, false).expect("a small room");
            let spots = plan
                .seated(run.members().ids(), (480.0, 440.0), 1.0, false)
                .spots();
            Vec::from_iter(
                spots
                    .iter()
                    .map(|spot| Spot::at(spot.x / 480.0, spot.y / 440.0)),
            )
        };
        let farthest = |a: &[Spot], b: &[Spot]| {
            let ways = a
                .iter()
                .zip(b)
                .map(|(a, b)| crate::display::geometry::distance(*a, *b));
            ways.fold(0.0, f64::max)
        };

        let first = seats(&run);
        let mut before = first.clone();
        while before.len() < PLANNED_MAX {
            give(&mut run, "new 1");
            let after = seats(&run);
            let step = farthest(&before, &after);
            let way = farthest(&first, &after);
            assert!(
                step < 0.35 && way < 0.45,
                "{} people: a step of {step}, {way} in all\n{room}",
                after.len()
            );
            before = after;
        }
    }
}

#[test]
fn beside_a_wall_people_swap_seats_so_that_fewer_links_run_behind_them() {
    const NARROW: Size = (400.0, 400.0);
    let side_of = [0, 0, 0, 0, 0, 0, 1, 1, 1, 1, 1, 1];
    let mut in_order = 0;
    let mut swapped = 0;
    for seed in 0..5 {
        let run = played(&format!("seed {seed}\nset topology random 1\nnew 12"));
        let plan = SeatPlan::of(&run);
        let ids = run.members().ids();
        let hidden = |seating: &Seating| hidden_links(seating, &side_of, &plan.links_among(ids));

        let mut rings = walls::apart(&side_of, NARROW, 1.0);
        in_order += hidden(&rings);
        swap_out_of_the_way(&mut rings, &side_of, &plan.links_among(ids));
        swapped += hidden(&rings);
    }
    assert!(2 * swapped < in_order, "{swapped} of {in_order}");
}
