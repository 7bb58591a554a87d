//! Tests of what docs/gossip.md claims, of the premises of its figures, and of their stills.

use super::*;
use crate::display::film::{self, Mark};
use crate::display::svg::Svg;
use crate::experiments::essay::FAULT_AT;
use crate::message::NodeId;
use crate::simulation::Simulation;
use crate::test_support::played;

const STILL_STYLE: &str = "\
    .grid{stroke:#dde4eb}.axis{stroke:#7a8592}.tick-label{fill:#5b6675}.film-link{stroke:#dde4eb}\
    .film-way{stroke:#1660cf;stroke-opacity:.5}.film-moving{fill:#7a8592}.film-heard{fill:#1660cf}\
    .film-unheard{fill:#fff;stroke:#7a8592}.film-old{fill:#e8decc;stroke:#8a5a00}.film-lost{stroke:#8a5a00;stroke-width:2}\
    .film-wall{stroke:#8a5a00;stroke-width:2;stroke-dasharray:8 5}.film-suspected{fill:none;stroke:#8a5a00;stroke-dasharray:2 3}\
    .film-condemned{fill:none;stroke:#8a5a00;stroke-width:4}.film-crashed{stroke:#a4262c;stroke-width:3}\
    .other-runs{fill:#7a8592;fill-opacity:.7}.other-curve{fill:none;stroke:#7a8592}\
    .this-curve{fill:none;stroke:#1660cf;stroke-width:2}.this-run{fill:#1660cf}\
    .this-run-label{fill:#1660cf;stroke:#fff;stroke-width:4;paint-order:stroke}";

fn finish(figure: &mut Figure) {
    while figure.has_work() {
        figure.work(&|| false);
    }
}

/// Returns a figure after the reader has tried every value, and has ended at `last`. Compares its still; `BLESS=1` updates that.
fn explored(topic: Topic, last: usize) -> Figure {
    let mut figure = Figure::new(topic);
    (0..topic.values().len())
        .chain([last])
        .for_each(|position| figure.choose(position));
    finish(&mut figure);
    assert_eq!(figure.seed, most_typical_seed(&figure));
    figure.skip_to_end();
    if topic == Topic::Split {
        figure.now = FAULT_AT + Span::from_secs(15);
    }

    let (_, name) = Topic::ALL
        .into_iter()
        .find(|(other, _)| *other == topic)
        .unwrap();
    let path = format!("{}/docs/pictures/{name}.svg", env!("CARGO_MANIFEST_DIR"));
    let still = still(&figure).svg();
    if std::env::var_os("BLESS").is_some() {
        std::fs::write(&path, &still).unwrap();
    }
    assert!(
        std::fs::read_to_string(&path).unwrap() == still,
        "{name}.svg is out of date; BLESS=1 updates it"
    );
    figure
}

fn most_typical_seed(figure: &Figure) -> u64 {
    let deviation = |seed: u64| -> f64 {
        let mut sum = 0.0;
        for (index, measure) in figure.design.measures.iter().enumerate() {
            for &value in figure.topic.values() {
                let result = (measure.of)(&figure.outcomes(value)[seed as usize - 1]).unwrap();
                let off =
                    (result - results(figure, index, value)[RUNS as usize / 2]) / measure.most;
                sum += off * off;
            }
        }
        sum
    };
    (1..=RUNS)
        .min_by(|a, b| deviation(*a).total_cmp(&deviation(*b)))
        .unwrap()
}

fn still(figure: &Figure) -> Svg {
    let [strong, rest] = figure.headline();
    let mut shapes = vec![
        Shape::text("heading", (16.0, 28.0), strong),
        Shape::text("", (16.0, 46.0), rest),
        Shape::Group {
            at: (10.0, 50.0),
            shapes: figure.picture(),
        },
        Shape::Group {
            at: (410.0, 14.0),
            shapes: figure.charts((376.0, film::SIZE.1 + 10.0)),
        },
        Shape::text(
            "middle",
            (610.0, 372.0),
            format!("{}. {}", figure.design.control, figure.design.chart_note()),
        ),
        Shape::text(
            "middle this-run-label",
            (610.0, 394.0),
            format!("This run: {}", words::setting(figure.setup())),
        ),
    ];
    for (index, (class, meaning)) in figure.design.legend.iter().enumerate() {
        let key = vec![
            Shape::path(class, film::sample(class).to_owned()),
            Shape::text("muted", (19.0, 12.0), *meaning),
        ];
        shapes.push(Shape::Group {
            at: (
                16.0 + 180.0 * (index % 2) as f64,
                376.0 + 17.0 * (index / 2) as f64,
            ),
            shapes: key,
        });
    }
    Svg {
        size: (800.0, 410.0),
        title: figure.design.measures[0].title.to_owned(),
        description: figure.in_words(),
        style: STILL_STYLE,
        shapes,
    }
}

fn results(figure: &Figure, measure: usize, value: u32) -> Vec<f64> {
    let results = sorted_results(figure.outcomes(value), &figure.design.measures[measure]);
    assert_eq!(results.len() as u64, RUNS);
    results
}

fn mean(figure: &Figure, measure: usize, value: u32) -> f64 {
    results(figure, measure, value).iter().sum::<f64>() / RUNS as f64
}

#[track_caller]
fn assert_medians(figure: &Figure, measure: usize, claims: &[(u32, f64)], tolerance: f64) {
    for &(value, claim) in claims {
        let median = results(figure, measure, value)[RUNS as usize / 2];
        assert!(
            (median - claim).abs() <= tolerance,
            "at {value}: {median}, not {claim}"
        );
    }
}

fn assert_peers(run: &Simulation, count: usize) {
    assert!(
        run.members()
            .values()
            .all(|member| member.node.peers().len() == count)
    );
}

/// Returns the runs of a scenario with the seeds of a series.
fn series(scenario: &str) -> impl Iterator<Item = Simulation> {
    (1..=RUNS).map(move |seed| played(&format!("seed {seed}; {scenario}").replace("; ", "\n")))
}

#[test]
fn only_the_values_that_were_tried_have_runs() {
    let mut figure = Figure::new(Topic::Tree);
    assert_eq!(figure.in_words(), "");
    figure.seed = 1;
    figure.choose(6);
    finish(&mut figure);
    assert_eq!(
        [10, 20, 30].map(|loss| figure.outcomes(loss).len()),
        [20, 0, 20]
    );
    assert_eq!(figure.shown.as_ref().unwrap().1, figure.outcomes(30)[0]);

    figure.take_another_seed();
    finish(&mut figure);
    assert_eq!(figure.shown.as_ref().unwrap().1, figure.outcomes(30)[1]);
    assert_eq!(figure.headline()[0], "1 of 63 heard");
    figure.play(60_000.0);
    assert!(!figure.is_playing());
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_second_listener_gains_most() {
    let figure = explored(Topic::Fanout, 1);
    assert_medians(&figure, 0, &[(1, 9.0), (2, 2.2), (5, 1.0)], 0.25);
    for fanout in 1..=5 {
        assert!(
            figure
                .outcomes(fanout)
                .iter()
                .all(|it| it.heard == 60 && it.messages == 60 * u64::from(fanout) + 1)
        );
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn mail_loses_nodes_and_a_tree_loses_branches() {
    let mail = explored(Topic::Mail, 6);
    let tree = explored(Topic::Tree, 2);
    for figure in [&mail, &tree] {
        assert!(
            figure
                .outcomes(0)
                .iter()
                .all(|it| (it.heard, it.messages) == (63, 62))
        );
    }
    assert_medians(&mail, 0, &[(10, 90.0), (30, 70.0), (60, 40.0)], 4.0);
    assert_medians(&tree, 0, &[(30, 25.0)], 5.0);
    assert_eq!(tree.outcomes(0)[0].time, Some(Span::from_millis(5 * 300)));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_flood_collapses_near_two_thirds() {
    let figure = explored(Topic::Flooding, 10);
    assert_peers(&Trial::finished(figure.setup(), 1).run, 4);
    assert_medians(&figure, 0, &[(40, 100.0), (60, 50.0), (70, 5.0)], 5.0);
    // It is a single wave: each node that hears sends three messages.
    assert!(
        figure
            .outcomes(50)
            .iter()
            .all(|it| it.messages == 3 * it.heard as u64 + 1)
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn ten_times_the_nodes_add_three_hops() {
    let figure = explored(Topic::Size, 2);
    assert_medians(&figure, 0, &[(10, 0.6), (100, 1.5), (1_000, 2.4)], 0.01);
    assert!(
        figure
            .outcomes(1_000)
            .iter()
            .all(|it| (it.heard, it.messages) == (1_000, 3_001))
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn patience_buys_a_smaller_residue_and_loss_does_not_enlarge_it() {
    let figure = explored(Topic::Rumor, 0);
    let residue = |patience| mean(&figure, 0, patience);
    assert!(
        (residue(1) / 32.0 - 0.2).abs() < 0.04
            && residue(2) < residue(1) / 2.0
            && residue(3) < residue(2) / 2.0
    );
    assert_medians(&figure, 1, &[(3, 4.0)], 0.5);
    assert!((1..5).all(|patience| {
        (0.9..2.0).contains(&(mean(&figure, 1, patience + 1) - mean(&figure, 1, patience)))
    }));

    let lossy = series(
        "latency 50ms; set gossip 1s; protocol rumor counter 1 over everyone; new 32; loss 30%; run 60s",
    );
    let left_out: u32 = lossy
        .map(|run| 32 - run.coverage().holders(NodeId(8001)))
        .sum();
    assert!(f64::from(left_out) / RUNS as f64 <= residue(1));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn push_and_pull_start_alike_and_both_together_win() {
    let figure = explored(Topic::AntiEntropy, 2);
    assert_medians(&figure, 0, &[(0, 10.0), (1, 8.0), (2, 5.0)], 0.5);
    let [push, pull] = [0, 1]
        .map(|direction| median_curve(figure.outcomes(direction))[CURVE_STEPS / 2].as_secs_f64());
    assert!((push - pull).abs() < 1.0, "{push} and {pull}");

    let total_time = |direction: &str, loss: u32| -> u64 {
        let protocol = format!("protocol anti-entropy {direction} over everyone");
        let room = format!("latency 50ms; set gossip 1s; {protocol}; new 40; loss {loss}%");
        let scenario = format!("{room}; run until converged");
        series(&scenario).map(|run| run.now().as_micros()).sum()
    };
    let [push, pull, both] = ["push", "pull", "push-pull"].map(|it| total_time(it, 40));
    assert!(both > 2 * total_time("push-pull", 0));
    assert!(
        both < push && (1.6..2.4).contains(&(pull as f64 / push as f64)),
        "under loss: {both}, {push}, {pull}"
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn halves_agree_within_three_rounds_after_any_split() {
    let figure = explored(Topic::Split, 2);
    for &length in Topic::Split.values() {
        assert!(
            results(&figure, 0, length)
                .iter()
                .all(|time| 0.0 < *time && *time <= 3.0)
        );
    }
    assert_eq!(figure.headline()[0], "12 of 24 have heard,");
    // The other half does believe the old book.
    assert!(before_the_fault(figure.setup()).all(|run| run.coverage().holders(NodeId(8001)) == 24));
}

fn before_the_fault(setup: Setup) -> impl Iterator<Item = Simulation> {
    (1..=RUNS).map(move |seed| {
        let scenario = setup.scenario(seed);
        let (beginning, _) = scenario.split_once("; at ").unwrap();
        played(&format!("{beginning}; run 8s").replace("; ", "\n"))
    })
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn swim_trades_quick_verdicts_for_false_ones() {
    let figure = explored(Topic::Swim, 1);
    assert_medians(&figure, 0, &[(1, 3.0), (8, 12.0)], 0.6);
    assert_medians(&figure, 1, &[(1, 21.0), (8, 1.0)], 1.0);
    assert!((mean(&figure, 0, 8) - mean(&figure, 0, 7) - words::SUSPICION_UNIT_S).abs() < 0.05);
    before_the_fault(Setup {
        topic: Topic::Swim,
        value: 8,
    })
    .for_each(|run| assert_peers(&run, 23));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn without_loss_the_verdict_takes_longer_in_a_larger_cluster() {
    for (nodes, claim) in [(6, 5.0), (24, 7.0), (96, 9.0)] {
        let room = format!(
            "latency 100ms; set gossip 1s; set topology complete; protocol piggyback over swim; new {nodes}"
        );
        let mut times = Vec::from_iter(series(&format!("{room}; run 8s; kill 8001; run 16s")).map(
            |run| {
                let film = Film::of_crash(&run, NodeId(8001), (FAULT_AT, run.now()));
                assert_eq!(film.first(Mark::Condemned), None);
                film.first(Mark::Heard).unwrap().since(FAULT_AT)
            },
        ));
        sort::sort(&mut times);
        assert!(
            (times[10].as_secs_f64() - claim).abs() < 0.6,
            "{nodes}: {}",
            times[10]
        );
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn without_news_a_node_sends_one_ping_and_one_answer_per_round() {
    for nodes in [6, 48] {
        let mut run = played(&format!(
            "set gossip 1s\nset topology complete\nprotocol piggyback over swim\nnew {nodes}\nrun 120s"
        ));
        let before = run.network().tally().sent;
        run.run_until(run.now() + Span::from_secs(10), u64::MAX);
        assert_eq!(run.network().tally().sent - before, nodes * 2 * 10);
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_slow_network_causes_false_verdicts_without_loss() {
    let room = "latency 1500ms; set gossip 1s; set topology complete; protocol piggyback over swim; new 24; run 30s";
    for run in series(room) {
        let film = Film::of_crash(&run, NodeId(8001), (FAULT_AT, run.now()));
        assert!(film.first(Mark::Condemned).is_some());
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn news_from_a_small_side_takes_almost_as_long_as_a_fresh_spread() {
    let room = "latency 50ms; set gossip 1s; protocol anti-entropy over everyone; new 40; run 10s";
    let total_time = |before: &str| -> f64 {
        let scenario = format!("{room}; {before}; run until converged");
        let since_last_command =
            |run: Simulation| run.now().since(run.commands().last().unwrap().moment.at);
        series(&scenario)
            .map(|run| since_last_command(run).as_secs_f64())
            .sum()
    };
    let fresh = total_time("book 8001 Emma");
    let repaired = total_time("partition 8001..8002 | 8003..8040; book 8001 Emma; run 30s; heal");
    assert!(
        (0.7..1.0).contains(&(repaired / fresh)),
        "{repaired} against {fresh}"
    );
}
