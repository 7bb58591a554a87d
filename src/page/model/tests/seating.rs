//! Tests of the picture of a room that grows. `make bench BENCH=seating` compares the same pictures with those of Graphviz.

use serde_json::json;

use super::browser::Tab;
use super::{UNDO, open};
use crate::analysis::highlight::Highlights;
use crate::analysis::joining::add_node_command;
use crate::base::rng::mix;
use crate::draw::bodies::Bodies;
use crate::draw::geometry::{Size, Spot};
use crate::draw::layout::untangle::{Pair, crossings, movement};
use crate::page::action::Action;
use crate::page::faults::action::FaultAction;
use crate::page::toolbar::action::RunAction;
use crate::test_support::cases;

const SIZE: Size = (560.0, 440.0);

fn picture(tab: &Tab) -> Bodies {
    let snapshot = &tab.model.snapshot;
    let plan = tab.model.room.seats.as_ref().unwrap();
    let ids = tab.model.session.run().members().ids();
    let seating = if snapshot.sides.is_empty() {
        plan.seated(ids, SIZE, 1.0, false)
    } else {
        plan.seated_apart(ids, &snapshot.sides, SIZE, 1.0)
    };
    let names: Vec<&str> = snapshot.nodes.iter().map(|node| &*node.name).collect();
    Bodies::fitted(seating, &names, SIZE, 1.0)
}

fn links(tab: &Tab) -> Vec<Pair> {
    tab.model
        .snapshot
        .links
        .iter()
        .map(|&(a, b, _)| (a, b))
        .collect()
}

/// Returns the number of times that a link touches a third person's pill.
fn touched(bodies: &Bodies, links: &[Pair]) -> usize {
    let spots = bodies.spots();
    let touches = |person: usize, (a, b): Pair| {
        ![a, b].contains(&person) && bodies.is_near(person, (spots[a], spots[b]), 0.0)
    };
    links
        .iter()
        .map(|link| {
            (0..spots.len())
                .filter(|person| touches(*person, *link))
                .count()
        })
        .sum()
}

fn seeded(seed: u64) -> Tab {
    let mut tab = open("");
    tab.act(Action::Runs(RunAction::Seed(seed.to_string())));
    // Books would only take time.
    tab.give("set ttl 1");
    tab
}

/// Adds a node: by the button in rooms with an even seed, and otherwise by a typed line.
fn grow(tab: &mut Tab, seed: u64) {
    let count = tab.model.snapshot.nodes.len() as u64;
    if seed.is_multiple_of(2) {
        tab.act(Action::from(add_node_command(&tab.model.snapshot)));
    } else {
        tab.give(&format!("new guest{count}"));
        tab.give(&format!(
            "join guest{count} {}",
            8001 + mix(100 * seed + count) % count
        ));
    }
    tab.give("run 3s");
    assert_eq!(tab.model.snapshot.nodes.len() as u64, count + 1);
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_room_that_grows_stays_tidy() {
    let (mut pictures, mut all_crossings, mut all_touched, mut all_movement) = (0, 0, 0, 0.0);
    for seed in 1..=cases(4, 30) {
        let mut tab = seeded(seed);
        for count in 6..=30 {
            let before: Vec<Option<Spot>> = picture(&tab).spots().into_iter().map(Some).collect();
            grow(&mut tab, seed);

            let (bodies, links) = (picture(&tab), links(&tab));
            assert!(bodies.pills.is_some(), "seed {seed}, {count} nodes");
            let spots = bodies.spots();
            let touched = touched(&bodies, &links);
            pictures += 1;
            all_crossings += crossings(&spots, &links);
            all_touched += touched;
            all_movement += movement(&before, &spots);

            let spots: Vec<_> = spots.iter().map(|spot| (spot.x, spot.y)).collect();
            println!(
                "{}",
                json!({ "seed": seed, "spots": spots, "links": links, "touched": touched })
            );
        }
    }

    // Graphviz's neato has almost eleven in a picture.
    assert!(all_crossings <= 10 * pictures, "{all_crossings} crossings");
    assert!(4 * all_touched <= pictures, "{all_touched} touched");
    assert!(all_movement <= 45.0 * pictures as f64, "{all_movement} px");
}

#[test]
fn no_newcomer_makes_everyone_jump() {
    let mut tab = open("");
    tab.give("run 1100ms");
    for count in 6..=12 {
        let before: Vec<Option<Spot>> = picture(&tab).spots().into_iter().map(Some).collect();
        tab.act(Action::from(add_node_command(&tab.model.snapshot)));
        tab.give("run 600ms");

        let way = movement(&before, &picture(&tab).spots());
        assert!(way <= 90.0, "{way} px for node {count}");
        match count {
            6 => tab.give("freeze grace; run 600ms; kill edsger; run 600ms"),
            9 => tab.give("run 1200ms"),
            _ => {}
        }
    }
}

#[test]
fn jimmy_sits_beside_the_ring_and_undo_closes_it() {
    let mut tab = open("");
    let ring = picture(&tab);
    tab.give("new jimmy:81");
    tab.give("join jimmy ada");
    tab.give("run 4s");
    assert_eq!(links(&tab).len(), 7);
    assert_eq!(crossings(&picture(&tab).spots(), &links(&tab)), 0);

    tab.act(UNDO);
    tab.act(UNDO);
    assert_eq!(picture(&tab), ring);
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_split_does_not_tangle_its_sides_and_healing_restores_the_picture() {
    for seed in 1..=4 {
        let mut tab = seeded(seed);
        (0..11).for_each(|_| grow(&mut tab, seed));
        let whole = picture(&tab);

        tab.give("partition 8001..8008 | 8009..8016");
        let mut within_sides = links(&tab);
        within_sides.retain(|(a, b)| (*a < 8) == (*b < 8));
        let split = picture(&tab);
        assert!(
            crossings(&split.spots(), &within_sides)
                <= 1 + crossings(&whole.spots(), &within_sides)
        );
        assert_eq!(touched(&split, &within_sides), 0);

        tab.give("heal");
        assert_eq!(picture(&tab), whole);
    }
}

#[test]
fn a_label_that_most_people_would_carry_is_in_the_legend() {
    for (newcomers, labels, in_legend) in [(1, 5, None), (5, 0, Some("old book"))] {
        let mut tab = open("");
        for line in [&format!("new {newcomers}"), "run 15s", "book ada Emma"] {
            tab.give(line);
        }

        let room = &tab.model.room;
        let lines = room.note_lines(&tab.model.snapshot, &Highlights::default());
        assert_eq!(
            lines
                .iter()
                .flatten()
                .filter(|line| line.text.starts_with("old"))
                .count(),
            labels
        );
        let common = room.followed_news.as_ref().unwrap().common_belief(false);
        assert_eq!(common.map(|common| &*common.line.text), in_legend);
    }
}

#[test]
fn in_a_small_room_no_link_across_a_wall_runs_through_a_person() {
    for seed in [2, 4, 6] {
        let mut tab = seeded(seed);
        grow(&mut tab, seed);
        tab.give("link ada edsger");
        tab.act(Action::Faults(FaultAction::Split));
        assert_eq!(touched(&picture(&tab), &links(&tab)), 0, "seed {seed}");
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn trees_have_no_crossings_and_a_split_adds_none_to_rings_and_grids() {
    let trees = (7..=30).map(|count| ("tree", count));
    let rings = [8, 13, 20, 26].map(|count| ("ring", count));
    let grids = [12, 16, 25].map(|count| ("grid", count));
    let mut tangled = Vec::new();
    for (topology, count) in trees.chain(rings).chain(grids) {
        let mut tab = open(&format!("#set ttl 1; set topology {topology}; new {count}"));
        if topology != "tree" {
            tab.act(Action::Faults(FaultAction::Split));
        }
        let found = crossings(&picture(&tab).spots(), &links(&tab));
        if found > 0 {
            tangled.push((topology, count, found));
        }
    }
    assert_eq!(tangled, []);
}
