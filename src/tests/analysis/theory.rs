//! Tests of the simulator against theory: the exact number of messages and the exact arrival times of a
//! flood, and the means of a pure birth process within statistical error.

use crate::Room;
use crate::analysis::prediction::{Prediction, TheoryKind, predict};
use crate::analysis::spread::{Rumors, Spread};
use crate::analysis::theory::BirthProcess;
use crate::base::time::{SimTime, Span};
use crate::simulation::Simulation;

/// Runs a script, up to a number of seconds.
fn run(seed: u64, lines: &str, seconds: u64) -> Room {
    let mut room = Room::new(seed);
    room.tell(&format!("{lines}\nrun to {seconds}s"))
        .expect(lines);
    room
}

/// The command that starts a rumor of an unknown origin.
fn send(port: u32, ttl: u8) -> String {
    format!(
        r#"at 1s send {port} {{"uuid":"x","address":"10.0.0.1","port":"80","version":1,"ttl":{ttl},"payload":"Dune"}}"#
    )
}

fn spreads(run: &Simulation) -> Vec<Spread> {
    let mut rumors = Rumors::default();
    rumors.read(run.journal());
    let of = |(rumor, heading): (u64, &_)| Spread::of(rumor, heading, run.journal());
    rumors.with_news().filter_map(of).collect()
}

/// Returns the run at the instant when a rumor began.
fn before(run: &Simulation, spread: &Spread) -> Simulation {
    let mut recording = run.recording();
    recording.end.at = spread.began_at;
    recording.end.events = None;
    recording
        .commands
        .retain(|given| given.moment.at <= spread.began_at);
    Simulation::replay(&recording).expect("a valid recording")
}

fn predicted(run: &Simulation, spread: &Spread) -> Prediction {
    predict(&before(run, spread), run, spread, spread.last_at())
}

/// Returns the observed spread in the form of a prediction.
fn observed(run: &Simulation, spread: &Spread) -> Vec<(SimTime, f64)> {
    let steps = spread.steps(run.coverage().up());
    let share =
        |step: &crate::analysis::spread::CurveStep| f64::from(step.holders) / f64::from(step.up);
    steps.iter().map(|step| (step.at, share(step))).collect()
}

#[test]
fn flooding_takes_twice_the_links_minus_the_nodes_plus_one() {
    // 2E - n + 1 for any latencies.
    for (topology, messages) in [("line", 24), ("tree", 24), ("grid", 56), ("complete", 576)] {
        for (seed, latency) in [
            (1, "100ms"),
            (2, "uniform 1ms..900ms"),
            (3, "exponential 100ms"),
        ] {
            let lines = format!(
                "latency {latency}; set ttl 60; set peers 0; set gossip 1h; set topology {topology}; new 25"
            );
            // Each node starts one rumor within the hour.
            let run = run(seed, &lines, 3_600);
            let spreads: Vec<Spread> = spreads(&run)
                .into_iter()
                .filter(|spread| spread.last_at() < SimTime::ZERO + Span::from_secs(3_500))
                .collect();
            assert!(
                spreads.len() > 15,
                "{topology}: only {} rumors",
                spreads.len()
            );
            for spread in spreads {
                let (copies, lost) = spread.usefulness();
                let found = (copies.new + copies.duplicates, copies.new, lost);
                assert_eq!(found, (messages, 24, 0), "{topology}, {latency}");
            }
        }
    }
}

#[test]
fn with_a_fixed_latency_every_rumor_arrives_by_distance() {
    let mut deepest = 0;
    for (seed, topology, ttl, peers) in [
        (1, "ring", 30, 0),
        (2, "grid", 30, 0),
        (3, "tree", 3, 0),
        (4, "random 1", 8, 8),
        (5, "ba 2", 8, 4),
        (6, "ws 4 10%", 4, 8),
        (7, "line", 5, 2),
        (8, "er 15%", 8, 8),
    ] {
        let latency = if seed == 8 { "cities" } else { "70ms" };
        // One link takes longer than the others.
        let lines = format!(
            "latency {latency}; set ttl {ttl}; set peers {peers}; set topology {topology}; new 25; latency 333ms 8001 -> 8002"
        );
        let run = run(seed, &lines, 7);
        let mut checked = 0;
        for spread in spreads(&run) {
            // A rumor still in flight has not arrived everywhere.
            if spread.last_at() > SimTime::ZERO + Span::from_secs(5) {
                continue;
            }
            checked += 1;
            let prediction = predicted(&run, &spread);
            assert_eq!(prediction.kind, TheoryKind::Distances, "{}", prediction.why);
            assert_eq!(
                prediction.curve,
                observed(&run, &spread),
                "{topology}, {:?}",
                spread.began_at
            );
            deepest = deepest.max(prediction.curve.len());
        }
        assert!(checked >= 20, "{topology}: {checked} rumors");
    }
    assert!(deepest > 10, "no rumor went far: {deepest}");
}

/// Returns whether a mean over `runs` runs is compatible with theory, given its standard deviation.
fn agrees(mean: f64, truth: f64, sd: f64, runs: u32) -> bool {
    (mean - truth).abs() <= 4.0 * sd * (1.0 / f64::from(runs) + 1.0 / 20_000.0).sqrt()
}

#[test]
fn flooding_a_complete_graph_is_a_pure_birth_chain() {
    const RUNS: u32 = 400;
    const N: u32 = 12;
    let every = 0.02;
    let chain = BirthProcess::new(N, Span::from_secs(1)).expect("a small room");
    let informed = chain.informed(every, 40);
    let (end, end_sd) = chain.finish();
    let mut sums = vec![0.0; informed.len()];
    let mut ends = 0.0;
    let room = "latency exponential 1s; set gossip off; set ttl 200; set peers 0; set topology complete; new 12";
    for seed in 0..RUNS {
        let run = run(seed.into(), &format!("{room}; {}", send(8003, 200)), 60);
        let spread = &spreads(&run)[0];
        assert_eq!(spread.reached(), N as usize, "seed {seed}");
        let steps = spread.steps(N);
        for (at, sum) in sums.iter_mut().enumerate() {
            let now = spread.began_at + Span::from_micros((every * 1e6) as u64 * at as u64);
            let after = steps.partition_point(|step| step.at <= now);
            *sum += f64::from(steps[after - 1].holders);
        }
        let last = steps.last().expect("a last step").at;
        ends += last.since(spread.began_at).as_secs_f64();
        let prediction = predicted(&run, spread);
        assert_eq!(prediction.kind, TheoryKind::Birth, "{}", prediction.why);
        assert!(
            (prediction.curve[0].1 * f64::from(N) - 1.0).abs() < 1e-9,
            "{:?}",
            prediction.curve[0]
        );
    }
    let runs = f64::from(RUNS);
    println!(
        "all know after {:.3} s; expected {end:.3} s, with a deviation of {end_sd:.3}",
        ends / runs
    );
    assert!(
        agrees(ends / runs, end, end_sd, RUNS),
        "{} instead of {end}",
        ends / runs
    );
    for (at, (sum, (mean, sd))) in sums.iter().zip(&informed).enumerate() {
        assert!(
            agrees(sum / runs, *mean, *sd, RUNS) || at == 0,
            "at {at}: {} instead of {mean}",
            sum / runs
        );
    }
    // The tolerance is small enough to detect a run with one node more.
    let other = BirthProcess::new(N + 1, Span::from_secs(1)).expect("a small room");
    assert!(
        !agrees(ends / runs, other.finish().0, end_sd, RUNS),
        "the check is too weak"
    );
}

#[test]
fn without_an_exact_theory_the_reason_is_given() {
    crate::tests::cases::check("src/tests/analysis/theory/reasons.txt", |lines| {
        let room = "set peers 0; set gossip 1h; set topology ring";
        let run = run(1, &format!("{room}; {lines}; {}", send(8001, 9)), 4);
        let spread = spreads(&run).pop().expect("a rumor");
        let prediction = predicted(&run, &spread);
        let why = prediction.why.strip_prefix("No curve from theory: ");
        assert_eq!(why.is_some(), prediction.curve.is_empty());
        let first = why.and_then(|why| why.strip_suffix('.'));
        first.unwrap_or("there is a theory").to_owned()
    });
}
