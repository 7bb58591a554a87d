//! Tests of the protocols against published results, in the papers' setting: all sites know each other,
//! and rounds are synchronous.
//!
//! The expected means and standard deviations come from the exact model of that setting. A mean over
//! several trials may differ by four standard errors.
//!
//! Figures without a published value are compared with earlier ones of this program.

use std::collections::BTreeMap;

use crate::base::rng::{Purpose, Seed, Stream};
use crate::base::time::{SimTime, Span};
use crate::experiments::lab::LabRun;
use crate::experiments::lab::published::TABLES;
use crate::experiments::lab::{Outcome, Parameters, experiment};
use crate::message::{NodeId, Packet};
use crate::simulation::Simulation;
use rayon::prelude::*;

use crate::test_support::{give, set_up};

/// Returns a run in which all nodes know each other, without any news yet.
fn room(seed: u64, sites: u32, protocol: &str) -> Simulation {
    let lines = format!(
        "latency 1ms\nset gossip off\nprotocol {protocol} over everyone\nnew {sites}\nset rounds synchronous\nset gossip 1s"
    );
    set_up(seed, &lines)
}

/// Runs until just before the next round.
fn pass(run: &mut Simulation) {
    let end = run.now().as_micros() / 1_000_000 * 1_000_000 + 999_999;
    let end = if run.now().as_micros() == end {
        end + 1_000_000
    } else {
        end
    };
    run.run_until(SimTime::from_micros(end), u64::MAX);
}

/// Runs several epidemics, one after another, with each site in turn as the origin. Returns for each the
/// number of sites that know the news after every round, including the origin.
///
/// A run never reuses a random draw, so the trials are independent.
fn epidemics(seed: u64, sites: u32, protocol: &str, trials: usize) -> Vec<Vec<u32>> {
    let mut run = room(seed, sites, protocol);
    pass(&mut run);
    let sites_in_order: Vec<NodeId> = run.members().iter().map(|(id, _)| id).collect();
    let trial = |origin: &NodeId| {
        // Choosing the protocol again deletes its state, and with it the last news.
        give(
            &mut run,
            &format!("set gossip off\nprotocol {protocol} over everyone"),
        );
        run.run_until(run.now(), u64::MAX);
        let news = format!(
            "set gossip 1s\nbook {} Dune",
            origin.port().expect("a node")
        );
        give(&mut run, &news);
        let mut reached = vec![1];
        while reached.last() != Some(&sites) {
            pass(&mut run);
            reached.push(run.coverage().holders(*origin));
        }
        reached
    };
    sites_in_order
        .iter()
        .cycle()
        .take(trials)
        .map(trial)
        .collect()
}

/// Checks the mean of some trials against the mean and standard deviation of the model.
fn check_mean(what: &str, trials: &[f64], (mean, deviation): (f64, f64)) {
    let count = trials.len() as f64;
    let found = trials.iter().sum::<f64>() / count;
    println!("{what}: {found:.4} for {mean}");
    let allowed = 4.0 * deviation / count.sqrt();
    assert!(
        (found - mean).abs() <= allowed,
        "{what}: {found:.4}, but the paper's model gives {mean} +- {allowed:.4}"
    );
}

/// Runs an experiment `runs` times; returns the results by measure, and the number of violations of
/// exact identities.
fn lab(name: &str, set: &[(&str, &str)], runs: u64) -> (BTreeMap<&'static str, Vec<f64>>, u64) {
    let experiment = experiment(name).expect(name);
    let mut settings = Parameters::of(experiment);
    for (name, value) in set {
        settings.set(name, value).expect(name);
    }
    let one = |nth| {
        let trial = LabRun::begin(experiment, &settings, settings.seed_of(nth));
        trial
            .expect(name)
            .advance(u64::MAX)
            .expect("the end of the trial")
    };
    let outcomes: Vec<Outcome> = (0..runs).into_par_iter().map(one).collect();
    let measures = experiment
        .measures
        .iter()
        .enumerate()
        .map(|(place, measure)| {
            let of = outcomes.iter().map(|outcome| outcome.measures[place]);
            (*measure, of.collect())
        });
    let violations = outcomes.iter().map(|outcome| outcome.violations).sum();
    (measures.collect(), violations)
}

#[test]
fn every_published_table_is_reproduced() {
    let mut cells = 0;
    for table in TABLES {
        for row in table.rows {
            // A thousand views for fifty rounds take long, and their results hardly differ.
            let runs = if table.experiment == "cyclon" { 3 } else { 10 };
            let (found, violations) = lab(table.experiment, row.set, runs);
            assert_eq!(violations, 0, "{}, {:?}", table.title, row.set);
            for cell in row.cells {
                let trials = &found[cell.measure];
                let what = format!("{}, {:?}, {}", table.title, row.set, cell.measure);
                check_mean(&what, trials, (cell.truth.mean, cell.truth.deviation));
                cells += 1;
            }
        }
    }
    assert!(cells >= 39 + 12, "only {cells}");
}

#[test]
fn the_number_of_messages_satisfies_its_identities_in_every_run() {
    for k in ["1", "2", "3", "4"] {
        let (_, violations) = lab(
            "rumor",
            &[("n", "300"), ("k", k), ("ties", "first"), ("reset", "no")],
            10,
        );
        assert_eq!(violations, 0, "(k + 1) R - 1 for k = {k}");
    }
    for fanout in ["1", "4", "90"] {
        let (found, violations) = lab(
            "infect-and-die",
            &[("n", "60"), ("fanout", fanout), ("loss", "50000")],
            10,
        );
        assert_eq!(violations, 0, "f R for f = {fanout}: {found:?}");
    }
    for (topology, n, messages) in [
        ("line", "25", 24),
        ("tree", "25", 24),
        ("grid", "25", 56),
        ("complete", "25", 576),
        ("ws 6 10%", "200", 1_001),
        ("line", "400", 254),
    ] {
        let (found, violations) = lab("flood", &[("n", n), ("topology", topology)], 3);
        assert_eq!(violations, 0, "{topology}");
        let totals: Vec<f64> = found["messages_per_node"]
            .iter()
            .map(|per_node| (per_node * n.parse::<f64>().expect("a number")).round())
            .collect();
        assert_eq!(totals, [f64::from(messages); 3], "{topology}");
    }
}

/// \[Demers87\], section 3: two sites far from all others pick each other with probability p. Both lose
/// interest after k + 1 messages from one and k from the other. The rumor dies there if none of these
/// messages goes elsewhere.
#[test]
fn two_isolated_sites_may_keep_a_rumor_to_themselves() {
    const RUNS: u64 = 1_500;
    for k in 1..=2 {
        let stays = |seed: &u64| {
            let lines = format!(
                "latency 1ms\nset gossip off\nset rounds synchronous\nset topology complete\nprotocol rumor push \
                 feedback counter {k} over fixed\n\
                 new ada:81\nnew tod:82\nnew 2\nlink ada tod\nlink ada 8001\nlink tod 8002\nset gossip 1s\nbook ada \"Emma\""
            );
            let mut run = set_up(*seed, &lines);
            run.run_until(SimTime::from_micros(30_000_000), u64::MAX);
            // The graph is a ring of four. The rumor may also stay with ada and her other neighbour,
            // which the paper does not count.
            run.coverage().holders(NodeId(81)) == 2 && run.holds_newest(NodeId(82), NodeId(81))
        };
        let kept = (0..RUNS).into_par_iter().filter(stays).count() as f64;
        let p = 0.5_f64.powi(2 * k + 1);
        let trials = [kept / RUNS as f64];
        check_mean(
            &format!("kept, k = {k}"),
            &trials,
            (p, (p * (1.0 - p) / RUNS as f64).sqrt()),
        );
    }
}

#[test]
fn the_number_of_rounds_has_the_exact_distribution() {
    // With three sites, the second hears the news in the first round, and the third hears it in each later
    // round with probability 3/4.
    let runs = 3_000;
    let (found, _) = lab("rounds-push", &[("n", "3")], runs);
    let rounds = &found[experiment("rounds-push").expect("it exists").measures[0]];
    let expected = [0.75, 0.25 * 0.75, 0.0625];
    let is_in =
        |place: usize, rounds: f64| rounds as usize == place + 2 || (place == 2 && rounds > 4.0);
    let chi: f64 = (0..3)
        .map(|place| {
            let count = rounds
                .iter()
                .filter(|rounds| is_in(place, **rounds))
                .count() as f64;
            let expected = expected[place] * runs as f64;
            (count - expected).powi(2) / expected
        })
        .sum();
    println!("chi-square {chi:.2}");
    // The 99th percentile for two degrees of freedom.
    assert!(chi < 9.21, "chi-square is {chi:.2}");
}

#[test]
fn push_and_pull_inform_the_expected_number_in_every_round() {
    for (sites, way, means) in [
        (3, "push", [2.0, 2.75, 2.9375, 2.984_375]),
        (3, "pull", [2.0, 2.75, 2.9375, 2.984_375]),
        (3, "push-pull", [2.5, 3.0, 3.0, 3.0]),
        (4, "push", [2.0, 28.0 / 9.0, 3.703_704, 3.908_551]),
        (4, "pull", [2.0, 28.0 / 9.0, 3.703_704, 3.908_551]),
        (4, "push-pull", [2.666_667, 3.868_313, 3.998_374, 4.0]),
    ] {
        // The spread is the same whether nodes send only the news or everything they know.
        for protocol in [
            format!("rumor {way} feedback counter 1000"),
            format!("anti-entropy {way} full"),
        ] {
            let found = epidemics(7, sites, &protocol, 2_000);
            for (round, mean) in means.into_iter().enumerate() {
                let reached = |trial: &Vec<u32>| f64::from(*trial.get(round + 1).unwrap_or(&sites));
                let reached: Vec<f64> = found.iter().map(reached).collect();
                // The number is between two and four, so the deviation is below one.
                check_mean(
                    &format!("{sites} sites, {protocol}, round {}", round + 1),
                    &reached,
                    (mean, 0.6),
                );
            }
        }
    }
}

#[test]
fn direct_mail_reaches_the_expected_number_under_loss() {
    const SITES: u32 = 40;
    let mut run = room(3, SITES, "mail");
    give(&mut run, "loss 20%");
    pass(&mut run);
    let origins: Vec<NodeId> = run.members().iter().map(|(id, _)| id).collect();
    let heard = |origin: &NodeId| {
        let sent = run.network().tally().sent;
        let news = format!("book {} Dune", origin.port().expect("a node"));
        give(&mut run, &news);
        pass(&mut run);
        assert_eq!(run.network().tally().sent - sent, u64::from(SITES - 1));
        f64::from(run.coverage().holders(*origin) - 1)
    };
    let heard: Vec<f64> = origins.iter().cycle().take(400).map(heard).collect();
    let messages = f64::from(SITES - 1);
    let binomial = (messages * 0.8, (messages * 0.8 * 0.2).sqrt());
    check_mean("delivered messages", &heard, binomial);
}

#[test]
fn push_sum_conserves_the_total() {
    let lines = "protocol push-sum over everyone\nlatency uniform 10ms..900ms\nset gossip 300ms\nnew 30\nfreeze 8001";
    let mut run = set_up(5, lines);
    run.step();
    let whole = |run: &Simulation| {
        let members = run.members().values();
        let masses = members.filter_map(|member| member.node.dissemination().mass());
        let sent = run.network().flights_unsorted();
        let sent = sent.filter_map(|flight| match flight.packet {
            Packet::Mass(_, _, share) => Some(share),
            _ => None,
        });
        masses.chain(sent).fold((0, 0), |(sum, weight), share| {
            (sum + share.sum, weight + share.weight)
        })
    };
    let total = whole(&run);
    assert_eq!(total.1, 30 << 40, "each node has weight 1");
    for _ in 0..9_000 {
        run.step();
        assert_eq!(whole(&run), total, "at {}", run.moment());
    }
    give(&mut run, "thaw");
    run.run_until(run.now() + Span::from_secs(60), u64::MAX);
    let average = total.0 as f64 / total.1 as f64;
    for member in run.members().values() {
        let share = member
            .node
            .dissemination()
            .mass()
            .expect("a share of push-sum");
        let found = share.sum as f64 / share.weight as f64;
        assert!(
            (found - average).abs() < 1e-6,
            "{found} instead of {average}"
        );
    }
    // A lost message reduces the total by its share.
    give(&mut run, "loss 20%");
    run.run_until(run.now() + Span::from_secs(5), u64::MAX);
    assert!(whole(&run).0 < total.0, "nothing was lost");
}

/// Returns a network of the Florida assignment without any news. In an imperfect one each node has one
/// more peer, picked at random.
fn network(seed: u64, shape: &str, nodes: u32, protocol: &str) -> Simulation {
    let (topology, is_imperfect) = match shape {
        "imperfect cube" => ("cube", true),
        shape => (shape, false),
    };
    let lines = format!(
        "latency 1ms\nset gossip off\nset topology {topology}\nprotocol {protocol} over fixed\nnew {nodes}"
    );
    let mut run = set_up(seed, &lines);
    let draws = Stream::new(Seed(seed), Purpose::Topology, u64::MAX);
    for (nth, one) in (0..nodes).map(|nth| (nth, NodeId(8001 + nth))) {
        let other = NodeId(8001 + draws.draw(nth.into()).below(nodes));
        let known = run
            .members()
            .get(one)
            .expect("a node of the run")
            .node
            .peers();
        if is_imperfect && one != other && !known.contains(&other) {
            give(&mut run, &format!("link {} {}", one.0, other.0));
        }
    }
    give(&mut run, "set gossip 1s");
    run
}

/// Starts a rumor at one node; returns the number of nodes that hear it, and the number of rounds until
/// the last one does.
fn heard_in(mut run: Simulation, nodes: u32) -> (u32, u32) {
    give(&mut run, "book 8001 Dune");
    let mut heard = 1;
    let mut last = 0;
    for round in 1..=1_000 {
        pass(&mut run);
        let holders = run.coverage().holders(NodeId(8001));
        if holders > heard {
            heard = holders;
            last = round;
        }
        if heard == nodes {
            break;
        }
    }
    (heard, last)
}

/// Runs an averaging protocol until all nodes have stopped; returns the number of nodes whose result is
/// correct to 0.001, and the number of rounds until the last one stopped.
fn averaged_in(mut run: Simulation) -> (u32, u32) {
    let all = |run: &Simulation| -> Vec<(i64, i64)> {
        let members = run.members().values();
        let held = members.filter_map(|member| member.node.dissemination().mass());
        held.map(|held| (held.sum, held.weight)).collect()
    };
    let mut before = Vec::new();
    let mut round = 0;
    let mut last = 0;
    // A node may pick itself several times in a row and send nothing, although it has not stopped.
    while round < last + 20 {
        pass(&mut run);
        round += 1;
        let now = all(&run);
        if now != before {
            before = now;
            last = round;
        }
    }
    let total = before
        .iter()
        .fold((0, 0), |total, held| (total.0 + held.0, total.1 + held.1));
    let guess = |(sum, weight): (i64, i64)| sum as f64 / weight as f64;
    let is_right = |held: &&(i64, i64)| (guess(**held) - guess(total)).abs() < 1e-3;
    let right = before.iter().filter(is_right).count();
    (u32::try_from(right).expect("few"), last)
}

/// The assignment of the University of Florida (COP5615): a node stops spreading a rumor after hearing it
/// ten times, and stops push-sum after three rounds with a change below 1e-10. There are no published
/// results, so the expected figures are earlier ones of this program.
#[test]
fn the_florida_assignment_has_the_same_results_as_before() {
    // For a small and a larger network: the nodes reached and the rounds taken, summed over all runs.
    let gossip = [
        ("complete", [(108, 31), (864, 47)]),
        ("imperfect cube", [(108, 36), (864, 52)]),
        ("imperfect", [(108, 42), (864, 66)]),
        ("cube", [(108, 37), (864, 74)]),
        ("grid", [(108, 50), (864, 122)]),
        ("line", [(108, 163), (864, 1_233)]),
    ];
    let push_sum = [
        ("complete", [(16, 160), (54, 175)]),
        ("imperfect cube", [(16, 189), (54, 327)]),
        ("imperfect", [(16, 296), (54, 359)]),
        ("cube", [(16, 262), (54, 459)]),
        ("grid", [(16, 342), (54, 1_125)]),
        ("line", [(16, 1_210), (54, 9_638)]),
    ];
    let sum = |seeds: u64, of: &(dyn Fn(u64) -> (u32, u32) + Sync)| {
        let runs = (0..seeds).into_par_iter().map(of);
        runs.reduce(|| (0, 0), |all, one| (all.0 + one.0, all.1 + one.1))
    };
    let heard = gossip.map(|(shape, _)| {
        let run = |seed, nodes| network(seed, shape, nodes, "rumor push blind heard 10");
        let of = |nodes| sum(4, &|seed| heard_in(run(seed, nodes), nodes));
        (shape, [27, 216].map(of))
    });
    let averaged = push_sum.map(|(shape, _)| {
        let run = |seed, nodes| network(seed, shape, nodes, "push-sum steady 3");
        let of = |nodes| sum(2, &|seed| averaged_in(run(seed, nodes)));
        (shape, [8, 27].map(of))
    });
    for found in [heard, averaged] {
        // Shapes with more paths are faster, and the line is by far the slowest.
        let rounds = found.map(|(_, [_, (_, rounds)])| rounds);
        assert!(rounds.is_sorted_by(|one, next| one < next), "{found:?}");
        assert!(rounds[5] > 5 * rounds[4], "{found:?}");
    }
    assert_eq!(heard, gossip);
    assert_eq!(averaged, push_sum);
}
