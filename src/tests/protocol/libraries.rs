//! Comparison of protocols with libraries that cannot run in this test: with their runs in `tests/data/agents/`, or with their published
//! table.

use std::collections::BTreeMap;

use crate::base::time::Span;
use crate::message::NodeId;
use crate::simulation::{Simulation, Status};
use serde_json::Value;

use super::agents::measured;
use crate::test_support::{give, set_up};

const AUTHOR: NodeId = NodeId(8001);

fn mean(values: impl Iterator<Item = f64>) -> f64 {
    let values = Vec::from_iter(values);
    values.iter().sum::<f64>() / values.len() as f64
}

/// Returns the mean of a field over the recorded runs of a group.
fn recorded(group: &Value, field: &str) -> f64 {
    let runs = group["runs"].as_array().expect("runs").iter();
    mean(runs.map(|run| run[field].as_f64().expect(field)))
}

fn assert_within(what: &str, theirs: f64, ours: f64, tolerance: f64) {
    println!("{what}: theirs {theirs:.2}, ours {ours:.2}");
    assert!(
        (ours - theirs).abs() <= tolerance,
        "{what}: theirs {theirs}, ours {ours}"
    );
}

fn pass(run: &mut Simulation, seconds: u64) {
    run.run_until(run.now() + Span::from_secs(seconds), u64::MAX);
}

/// Kills the last nodes of a room.
fn crash(run: &mut Simulation, count: u64) {
    let last = 8000 + run.members().len() as u64;
    if count > 0 {
        give(run, &format!("kill {}..{last}", last - count + 1));
    }
}

/// Gives the first node news; returns, after some seconds, its copies, the nodes that have it, and the milliseconds until the last had.
fn publish(run: &mut Simulation, seconds: u64) -> [f64; 3] {
    let copies = |run: &Simulation| run.summary().sent - run.summary().control;
    let began = run.now();
    let before = copies(run);
    give(run, "book 8001 \"News\"");
    pass(run, seconds);

    let rows = run
        .members()
        .values()
        .filter_map(|member| member.node.books().get(AUTHOR));
    let times = rows
        .filter(|row| row.version == 2)
        .map(|row| row.heard_at.since(began).as_micros());
    let last = times.max().unwrap_or(0) as f64 / 1e3;
    [
        (copies(run) - before) as f64,
        run.coverage().holders(AUTHOR).into(),
        last,
    ]
}

#[test]
fn gossipsub_spreads_a_message_as_js_libp2p_does() {
    for group in measured("gossipsub", "publish") {
        let nodes = group["nodes"].as_u64().expect("nodes");
        let links = &group["links"];
        let crashed = group["crashed"].as_u64().unwrap_or(0);
        let loss = 100.0 * group["loss"].as_f64().unwrap_or(0.0);
        let spread = |seed| {
            // Without rounds at their start, nodes do not publish their first favourites.
            let room = format!(
                "latency uniform 20ms..80ms\nset gossip off\nset topology regular {links}\nprotocol gossipsub profile js over fixed\n\
                new {nodes}\nset gossip 1s"
            );
            let mut run = set_up(seed, &room);
            pass(&mut run, 20);
            crash(&mut run, crashed);
            pass(&mut run, 10);
            give(&mut run, &format!("loss {loss}%"));
            publish(&mut run, 10)
        };
        let runs = Vec::from_iter((1..=300).map(spread));
        let [copies, reached, last] = [0, 1, 2].map(|at| mean(runs.iter().map(|run| run[at])));

        let what = format!("gossipsub, {links} links, {crashed} crashed, {loss}% loss");
        let living = (nodes - crashed) as f64;
        let [their_copies, their_reached, their_last] =
            ["copies", "reached", "last_ms"].map(|field| recorded(&group, field));
        assert_within(
            &format!("{what}, percent reached"),
            100.0 * their_reached / living,
            100.0 * reached / living,
            2.0,
        );
        assert_within(
            &format!("{what}, copies per node"),
            their_copies / living,
            copies / living,
            0.08 * their_copies / living,
        );
        assert_within(
            &format!("{what}, ms to the last node"),
            their_last,
            last,
            0.08 * their_last,
        );
    }
}

/// Returns the number of running nodes that have each node in their view.
fn in_degrees(run: &Simulation) -> BTreeMap<NodeId, u32> {
    let mut degrees = BTreeMap::from_iter(run.members().iter().map(|(id, _)| (id, 0)));
    for member in run
        .members()
        .values()
        .filter(|member| member.status == Status::Up)
    {
        for peer in member.node.peers() {
            *degrees.entry(*peer).or_default() += 1;
        }
    }
    degrees
}

/// Returns a room of a group's size after 50 shuffles.
fn shuffled(group: &Value, seed: u64) -> Simulation {
    let room = "latency 0s\nset gossip off\nset topology regular 20\nprotocol mail over cyclon";
    let mut run = set_up(
        seed,
        &format!("{room}\nnew {}\nset gossip 1s", group["nodes"]),
    );
    pass(&mut run, 50);
    run
}

#[test]
fn cyclon_evens_out_in_degrees_and_forgets_the_dead_as_the_mended_cyclon_p2p_does() {
    let groups = measured("cyclon", "in_degrees");
    let group = groups
        .iter()
        .find(|group| group["mended"] == true)
        .expect("such a group");
    let deviation = |seed| {
        let degrees = Vec::from_iter(
            in_degrees(&shuffled(group, seed))
                .into_values()
                .map(f64::from),
        );
        let middle = mean(degrees.iter().copied());
        mean(
            degrees
                .iter()
                .map(|degree| (degree - middle) * (degree - middle)),
        )
        .sqrt()
    };
    assert_within(
        "cyclon, deviation of in-degrees",
        recorded(group, "deviation"),
        mean((1..=5).map(deviation)),
        0.2,
    );

    let group = &measured("cyclon", "forgetting")[0];
    let rounds = |seed| {
        let mut run = shuffled(group, seed);
        crash(&mut run, group["crashed"].as_u64().expect("a number"));
        let is_forgotten = |_: &u32| {
            pass(&mut run, 1);
            let is_dead = |id| {
                run.members()
                    .get(id)
                    .is_some_and(|member| member.status == Status::Dead)
            };
            in_degrees(&run)
                .into_iter()
                .all(|(id, degree)| degree == 0 || !is_dead(id))
        };
        f64::from((1..200).find(is_forgotten).expect("the dead are forgotten"))
    };
    let theirs = recorded(group, "rounds");
    assert_within(
        "cyclon, rounds to forget the dead",
        theirs,
        mean((1..=10).map(rounds)),
        0.1 * theirs,
    );
}

/// Returns the means of the copies of one rumor, and of the nodes that it reaches, in synchronous rounds.
fn median_counter(options: &str, nodes: u32, crashed: u64, runs: u64) -> [f64; 2] {
    let spread = |seed| {
        let room = format!(
            "latency 10ms\nset gossip off\nset rounds synchronous\nprotocol median-counter {options} over everyone\nnew {nodes}"
        );
        let mut run = set_up(seed, &room);
        crash(&mut run, crashed);
        give(&mut run, "set gossip 1s");
        pass(&mut run, 1);
        publish(&mut run, 20)
    };
    let runs = Vec::from_iter((1..=runs).map(spread));
    [0, 1].map(|at| mean(runs.iter().map(|run| run[at])))
}

#[test]
fn the_median_counter_sends_as_many_copies_as_safe_gossip() {
    // The means of 1,000 runs, from the picture in the README of github.com/maidsafe/safe_gossip at commit 9c97380.
    for (options, nodes, sent, runs) in [
        ("counter 2 cooling 2 rounds 5", 200, 1_377.0, 100),
        ("counter 3 cooling 3 rounds 7", 2_000, 23_736.0, 10),
    ] {
        let [copies, _] = median_counter(options, nodes, 0, runs);
        let [theirs, ours] = [sent, copies].map(|copies| copies / f64::from(nodes));
        assert_within(
            &format!("median-counter, {nodes} nodes, copies per node"),
            theirs,
            ours,
            0.03 * theirs,
        );
    }
}

#[test]
fn the_median_counter_misses_fewer_nodes_than_have_crashed() {
    // safe_gossip has no figures with faults. Karp et al. prove that F failures leave only O(F) nodes without the rumor.
    for crashed in [20, 60] {
        let [_, reached] = median_counter("counter 3 cooling 3 rounds 7", 200, crashed, 50);
        let missed = (200 - crashed) as f64 - reached;
        println!("median-counter, {crashed} of 200 crashed: {missed:.2} running nodes are missed");
        assert!(missed < crashed as f64, "{crashed}: {missed}");
    }
}
