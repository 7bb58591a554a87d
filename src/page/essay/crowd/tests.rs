//! Tests of what docs/gossip.md claims, of the premises of its figures, and of their stills.

use super::*;
use crate::analysis::film::{self, Mark};
use crate::draw::svg::Svg;
use crate::experiments::essay::FAULT_AT;
use crate::message::NodeId;
use crate::simulation::Simulation;
use crate::test_support::played;

const STILL_STYLE: &str = "\
    .cover{fill:#fff}.grid{stroke:#dde4eb}.axis{stroke:#7a8592}.tick-label{fill:#5b6675}.film-link{stroke:#c3cbd4}\
    .film-repeat{stroke:#5b6675}.film-call{stroke:#7a8592;stroke-dasharray:2 3}.film-stopped{fill:#7fa8e5}\
    .film-way{stroke:#1660cf;stroke-opacity:.75}.film-moving{fill:#7a8592}.film-heard{fill:#1660cf}\
    .film-unheard{fill:#fff;stroke:#7a8592}.film-old{fill:#e8decc;stroke:#8a5a00}.film-lost{stroke:#8a5a00;stroke-width:2}\
    .film-wall{stroke:#8a5a00;stroke-width:2;stroke-dasharray:8 5}.film-suspected{fill:none;stroke:#8a5a00;stroke-dasharray:2 3}\
    .film-condemned{fill:none;stroke:#8a5a00;stroke-width:4}.film-crashed{stroke:#a4262c;stroke-width:3}\
    .other-runs{fill:#7a8592;fill-opacity:.7}.other-curve{fill:none;stroke:#7a8592}\
    .this-curve{fill:none;stroke:#1660cf;stroke-width:2}.this-run{fill:#1660cf}\
    .this-run-label{fill:#1660cf;stroke:#fff;stroke-width:4;paint-order:stroke}";

fn finish(figure: &mut CrowdFigure) {
    while figure.has_work() {
        figure.work(&|| false);
    }
}

/// Returns a figure after the reader has tried every value, and has ended at `last`. Compares its still; `BLESS=1` updates that.
fn explored(topic: Topic, last: usize) -> CrowdFigure {
    let mut figure = CrowdFigure::new(topic);
    (0..topic.values().len())
        .chain([last])
        .for_each(|position| figure.choose(position));
    finish(&mut figure);
    assert_eq!(figure.seed, most_typical_seed(&figure));
    figure.skip_to_end();
    // At their ends, these films would show no message.
    match topic {
        Topic::Split => figure.now = FAULT_AT + Span::from_secs(15),
        Topic::AntiEntropy => figure.now = SimTime::ZERO + Span::from_secs(3),
        _ => {}
    }

    let (_, name) = Topic::ALL
        .into_iter()
        .find(|(other, _)| *other == topic)
        .unwrap();
    let path = format!("{}/docs/pictures/{name}.svg", env!("CARGO_MANIFEST_DIR"));
    let mut still = still(&figure).svg();
    if topic == Topic::Fanout {
        still = still.replace("</svg>", &(flip_book(&mut figure) + "</svg>"));
    }
    if std::env::var_os("BLESS").is_some() {
        std::fs::write(&path, &still).unwrap();
    }
    assert!(
        std::fs::read_to_string(&path).unwrap() == still,
        "{name}.svg is out of date; BLESS=1 updates it"
    );
    figure
}

fn most_typical_seed(figure: &CrowdFigure) -> u64 {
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

fn film_with_headline(figure: &CrowdFigure) -> Vec<Shape> {
    let [strong, rest] = figure.headline();
    vec![
        Shape::text("heading", (16.0, 28.0), strong),
        Shape::text("", (16.0, 46.0), rest),
        Shape::Group {
            at: (10.0, 46.0),
            shapes: figure.picture(),
        },
    ]
}

/// Returns frames that cover a still's film one after the other, once. Without their style sheet they stay hidden.
fn flip_book(figure: &mut CrowdFigure) -> String {
    const FRAMES: u64 = 24;
    const FRAME_MS: u64 = 190;
    let mut book = String::from(
        "<style>@keyframes frame{0%,to{visibility:visible}}@media (prefers-reduced-motion:no-preference){",
    );
    book += &format!(".frame{{animation:frame {FRAME_MS}ms}}}}</style>\n");

    let end = figure.now;
    for frame in 0..FRAMES {
        figure.now = SimTime::from_micros(end.as_micros() * frame / FRAMES);
        let cover = Shape::rect("cover", (0.0, 0.0), (400.0, 374.0));
        let sheet = Svg {
            shapes: [vec![cover], film_with_headline(figure)].concat(),
            ..still(figure)
        }
        .svg();
        let (_, shapes) = sheet
            .trim_end_matches("</svg>\n")
            .split_once("/>\n")
            .unwrap();
        book += &format!(
            "<g class=\"frame\" visibility=\"hidden\" style=\"animation-delay:{}ms\">\n{shapes}</g>\n",
            frame * FRAME_MS
        );
    }
    figure.now = end;
    book
}

fn still(figure: &CrowdFigure) -> Svg {
    let mut shapes = film_with_headline(figure);
    shapes.extend([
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
    ]);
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
        size: (800.0, 430.0),
        title: figure.design.measures[0].title.to_owned(),
        description: figure.in_words(),
        style: STILL_STYLE,
        shapes,
    }
}

fn results(figure: &CrowdFigure, measure: usize, value: u32) -> Vec<f64> {
    let results = sorted_results(figure.outcomes(value), &figure.design.measures[measure]);
    assert_eq!(results.len() as u64, RUNS);
    results
}

fn mean(figure: &CrowdFigure, measure: usize, value: u32) -> f64 {
    results(figure, measure, value).iter().sum::<f64>() / RUNS as f64
}

#[track_caller]
fn assert_medians(figure: &CrowdFigure, measure: usize, claims: &[(u32, f64)], tolerance: f64) {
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

/// Returns a figure's room with its later commands planned.
fn scenario(setup: Setup, seed: u64) -> String {
    let mut lines = vec![format!("seed {seed}")];
    for (at, commands) in setup.lines() {
        let when = if at == SimTime::ZERO {
            String::new()
        } else {
            format!("at {} ", at.since(SimTime::ZERO))
        };
        lines.extend(
            commands
                .split("; ")
                .map(|command| format!("{when}{command}")),
        );
    }
    lines.join("; ")
}

/// Returns the runs of a figure's series with one change to its room, and some commands at the end.
fn variations(
    topic: Topic,
    value: u32,
    (old, new): (&str, &str),
    end: &str,
) -> impl Iterator<Item = Simulation> + use<> {
    let scenarios = (1..=RUNS).map(|seed| {
        let scenario = scenario(Setup { topic, value }, seed);
        assert!(scenario.contains(old), "{scenario}");
        format!("{}; {end}", scenario.replace(old, new)).replace("; ", "\n")
    });
    Vec::from_iter(scenarios)
        .into_iter()
        .map(|scenario| played(&scenario))
}

#[test]
fn only_the_values_that_were_tried_have_runs() {
    let mut figure = CrowdFigure::new(Topic::Tree);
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
fn the_fanout_has_to_grow_with_the_logarithm_of_the_size() {
    let figure = explored(Topic::Fanout, 1);
    let complete = |fanout| {
        figure
            .outcomes(fanout)
            .iter()
            .filter(|it| it.heard == 60)
            .count()
    };
    assert_medians(&figure, 0, &[(2, 80.0)], 4.0);
    assert_eq!([2, 4, 6].map(complete), [0, 6, 16]);
    assert!((8..=12).contains(&complete(5)));

    let complete_among = |nodes: u32, fanout: u32| {
        let runs = variations(
            Topic::Fanout,
            fanout,
            ("new 60", &format!("new {nodes}")),
            "run 20s",
        );
        runs.filter(|run| run.coverage().holders(NodeId(8001)) == nodes)
            .count()
    };
    assert_eq!(
        [6, 8, 9].map(|fanout| complete_among(600, fanout)),
        [3, 16, 19]
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn no_seat_depends_on_a_slider_but_that_of_the_size() {
    for (topic, name) in Topic::ALL
        .into_iter()
        .filter(|(topic, _)| *topic != Topic::Size)
    {
        let values = topic.values();
        let [first, last] = [values[0], values[values.len() - 1]].map(|value| {
            let film = FigureRun::finished(Setup { topic, value }, 1).film();
            let shapes = film.shapes(film.from).into_iter();
            Vec::from_iter(shapes.filter(|it| {
                matches!(
                    it,
                    Shape::Path {
                        class: "film-unheard" | "film-old" | "film-link",
                        ..
                    }
                )
            }))
        });
        assert!(first == last && !first.is_empty(), "{name}");
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_film_tells_news_from_repeats_calls_and_nodes_that_have_stopped() {
    let classes = |topic: Topic| {
        let film = FigureRun::finished(
            Setup {
                topic,
                value: topic.values()[1],
            },
            2,
        )
        .film();
        let instants = (0..200).map(|step| film.from + Span::from_millis(50 * step));
        let drawn = instants
            .flat_map(|now| film.shapes(now))
            .filter_map(|shape| match shape {
                Shape::Path { class, d } if !d.is_empty() => class.strip_prefix("film-"),
                _ => None,
            });
        let drawn = std::collections::BTreeSet::from_iter(drawn);
        Vec::from_iter(
            ["link", "way", "repeat", "call", "stopped"]
                .into_iter()
                .filter(|class| drawn.contains(class)),
        )
        .join(" ")
    };
    assert_eq!(
        [
            Topic::Flooding,
            Topic::Rumor,
            Topic::AntiEntropy,
            Topic::Swim
        ]
        .map(classes),
        [
            "link way repeat",
            "way repeat stopped",
            "way repeat call",
            "call"
        ]
    );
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
    assert_peers(&FigureRun::finished(figure.setup(), 1).trial.run, 4);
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

    let lossy = variations(
        Topic::Rumor,
        1,
        ("at 1m", "at 1m loss 30%; at 1m"),
        "run 2m",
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

    let time = |direction: u32, loss: u32| {
        let lossy = ("new 100", &*format!("new 100; loss {loss}%"));
        let runs = variations(Topic::AntiEntropy, direction, lossy, "");
        let until_all_know = |mut run: Simulation| {
            while run.coverage().holders(NodeId(8001)) < 100 {
                run.run_until(run.now() + Span::from_millis(100), u64::MAX);
            }
            run.now().as_micros() as f64
        };
        runs.map(until_all_know).sum::<f64>()
    };
    let [push, pull, both] = [0, 1, 2].map(|direction| time(direction, 40));
    let slowed = both / time(2, 0);
    assert!(
        slowed > 2.0 && both < push && (1.35..1.65).contains(&(pull / push)),
        "under loss: {slowed}, {both}, {push}, {pull}"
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
    let mut first = CrowdFigure::new(Topic::Split);
    finish(&mut first);
    first.now = FAULT_AT + Span::from_secs(first.setup().value.into()) - Span::from_millis(1);
    assert_eq!(first.headline()[0], "12 of 24 have heard,");
    // The other half does believe the old book.
    assert!(before_the_fault(figure.setup()).all(|run| run.coverage().holders(NodeId(8001)) == 24));
}

fn before_the_fault(setup: Setup) -> impl Iterator<Item = Simulation> {
    (1..=RUNS).map(move |seed| {
        let scenario = scenario(setup, seed);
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
        let room = ("new 24; loss 20%", &*format!("new {nodes}"));
        let mut times = Vec::from_iter(variations(Topic::Swim, 4, room, "run 24s").map(|run| {
            let film = Film::of_crash(&run, NodeId(8001), (FAULT_AT, run.now()));
            assert_eq!(film.first(Mark::Condemned), None);
            film.first(Mark::Heard).unwrap().since(FAULT_AT)
        }));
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
        let room = (
            "new 24; loss 20%; at 8s kill 8001",
            &*format!("new {nodes}"),
        );
        let mut run = variations(Topic::Swim, 4, room, "run 120s").next().unwrap();
        let before = run.network().tally().sent;
        run.run_until(run.now() + Span::from_secs(10), u64::MAX);
        assert_eq!(run.network().tally().sent - before, nodes * 2 * 10);
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn without_loss_suspicions_begin_when_an_answer_takes_a_whole_round() {
    for (latency, has_suspicions) in [("490ms", false), ("510ms", true)] {
        let room = ("loss 20%; at 8s kill 8001", &*format!("latency {latency}"));
        for run in variations(Topic::Swim, 4, room, "run 30s") {
            let film = Film::of_crash(&run, NodeId(8001), (FAULT_AT, run.now()));
            assert_eq!(
                film.first(Mark::Suspected).is_some(),
                has_suspicions,
                "{latency}"
            );
        }
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn news_from_a_small_side_takes_almost_as_long_as_a_fresh_spread() {
    let total_time = |change: (&str, &str), since: SimTime| -> f64 {
        let runs = variations(Topic::Split, 20, change, "run 1m");
        runs.map(|run| run.agreed_at().unwrap().since(since).as_secs_f64())
            .sum()
    };
    let fresh = total_time(("at 28s heal", "at 8s heal"), FAULT_AT);
    let repaired = total_time(
        ("8012 | 8013", "8002 | 8003"),
        FAULT_AT + Span::from_secs(20),
    );
    assert!(
        (0.7..1.0).contains(&(repaired / fresh)),
        "{repaired} against {fresh}"
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn in_a_ring_twice_the_nodes_take_twice_the_time() {
    let time = |nodes: u32| {
        let mut run = variations(Topic::Size, nodes, ("regular 4", "ring"), "")
            .next()
            .unwrap();
        let hops = (1..).find(|_| {
            run.run_until(run.now() + Span::from_millis(300), u64::MAX);
            run.coverage().holders(NodeId(8001)) == nodes
        });
        hops.unwrap()
    };
    assert_eq!([30, 60].map(time), [15, 30]);
}
