use std::rc::Rc;

use super::*;
use crate::analysis::curves::Bar;
use crate::analysis::curves::band::{Band, ResilienceCurve, ResiliencePoint};
use crate::analysis::curves::ranking::NodeCount;
use crate::analysis::lanes::tree::{Heard, Numbers, Tree};
use crate::analysis::prediction::Prediction;
use crate::message::NodeId;
use crate::page::chart::tree::{Across, Drawn, hops};
use crate::test_support::{at, paths, rects, texts};

/// A plot of 100 by 100 pixels that shows a second.
fn plot() -> Plot {
    let size = (100.0 + LEFT_PX + RIGHT_PX, 100.0 + ABOVE_PX + BELOW_PX);
    let plot = Plot::new(size, 0.0, at(0), at(1_000));
    assert_eq!(
        (plot.left, plot.top, plot.width, plot.height),
        (44.0, 8.0, 100.0, 100.0)
    );
    plot
}

fn path<'a>(shapes: &'a [Shape], wanted: &str) -> &'a str {
    let first = paths(shapes, wanted).first().copied();
    first.unwrap_or_else(|| panic!("no {wanted} in {shapes:?}"))
}

fn curves() -> Curves {
    Curves {
        rumor: Some(1),
        words: "a rumor".to_owned(),
        from: at(0),
        until: at(1_000),
        now: at(1_000),
        share: vec![(at(0), 250_000), (at(500), 1_000_000)],
        ..Curves::default()
    }
}

fn with_bar() -> Curves {
    let bar = Bar {
        from: at(0),
        until: at(500),
        news: 2,
        repeats: 1,
        lost: 1,
    };
    Curves {
        bars: vec![bar],
        ..curves()
    }
}

#[test]
fn positions_and_instants_convert_both_ways() {
    let plot = plot();
    assert_eq!(
        (plot.x(at(0)), plot.x(at(250)), plot.x(at(2_000))),
        (44.0, 69.0, 144.0)
    );
    assert_eq!(
        (plot.instant(69.0), plot.instant(0.0), plot.instant(999.0)),
        (at(250), at(0), at(1_000))
    );
    assert_eq!((plot.y(0.0), plot.y(1.0), plot.y(7.0)), (108.0, 8.0, 8.0));
    assert_eq!(plot.cursor("now", at(1_001)), None);
    let cursor = Shape::line("now", (94.0, 8.0), (94.0, 108.0));
    assert_eq!(plot.cursor("now", at(500)), Some(cursor));
    // A plot of a single instant has it at the left.
    let none = Plot {
        until: at(0),
        ..plot
    };
    assert_eq!((none.x(at(0)), none.instant(60.0)), (44.0, at(0)));
}

#[test]
fn a_chart_of_size_zero_can_be_drawn() {
    let none = Plot::new((0.0, 0.0), 0.0, at(0), at(1_000));
    let curves = with_bar();
    assert_eq!((none.width, none.height), (1.0, 1.0));
    assert!(
        !share(&curves, &none).is_empty() && !messages(&curves, &none).is_empty(),
        "nothing is drawn"
    );
    assert_eq!(ranking(&curves.load, 0.0, 0.0).rows, []);
}

#[test]
fn coverage_is_drawn_in_steps() {
    assert_eq!(
        path(&share(&curves(), &plot()), "share"),
        "M44.0 83.0H94.0V8.0H144.0"
    );
    // A window that begins later starts with the value that held then.
    let late = Plot {
        from: at(600),
        ..plot()
    };
    assert_eq!(path(&share(&curves(), &late), "share"), "M44.0 8.0H144.0");
}

#[test]
fn theory_and_other_seeds_are_drawn_with_it() {
    let mut curves = curves();
    curves.prediction = Some(Rc::new(Prediction {
        kind: TheoryKind::Birth,
        why: String::new(),
        curve: vec![(at(0), 0.0), (at(1_000), 0.5)],
        sd: vec![0.0, 0.25],
        serf: vec![(at(0), 0.0), (at(500), 0.25)],
    }));
    curves.band = Some(Rc::new(Band {
        points: vec![(at(0), [0, 0, 0]), (at(1_000), [250_000, 500_000, 750_000])],
        runs: 200,
        notes: String::new(),
    }));
    let shapes = share(&curves, &plot());
    assert_eq!(path(&shapes, "theory"), "M44.0 108.0L144.0 58.0");
    assert_eq!(path(&shapes, "theory-sd"), "M44.0 108.0L144.0 83.0");
    assert_eq!(path(&shapes, "serf"), "M44.0 108.0L94.0 83.0");
    assert_eq!(
        path(&shapes, "seeds"),
        "M44.0 108.0L144.0 33.0L144.0 83.0L44.0 108.0Z"
    );
    assert_eq!(path(&shapes, "seeds-median"), "M44.0 108.0L144.0 58.0");
    let keys: Vec<String> = keys(&curves).into_iter().map(|(_, words)| words).collect();
    assert_eq!(
        keys,
        [
            "this run",
            "exact mean: Markov chain",
            "Serf's formula",
            "5% to 95% of 200 other seeds",
            "their median"
        ]
    );
}

#[test]
fn bars_differ_by_their_pattern() {
    let curves = with_bar();
    let shapes = messages(&curves, &plot());
    let rects =
        rects(&shapes).map(|(class, at, size)| format!("{class} {} {}", px(at.1), px(size.1)));
    let told = ["news 58.0 50.0", "repeats 33.0 25.0", "lost 8.0 25.0"];
    assert_eq!(rects.collect::<Vec<_>>(), told);
    assert_eq!(path(&shapes, "repeats").matches('M').count(), 6);
    let hatching = path(&shapes, "lost");
    assert!(
        hatching.starts_with("M45.5 12.0L49.5 8.0M45.5 16.0L53.5 8.0")
            && hatching.contains("M88.5 33.0L92.5 29.0"),
        "{hatching}"
    );
    let labels = texts(&shapes).filter(|(class, ..)| *class == "tick-label end");
    let labels: Vec<_> = labels.map(|(.., text)| text).collect();
    assert_eq!(labels, ["0", "2", "4"]);
}

#[test]
fn few_nodes_have_a_row_each_and_many_a_distribution() {
    let some = |n: u32| {
        let load = |i| NodeCount {
            id: NodeId(i),
            name: Rc::from("ada"),
            parts: [1, u64::from(i)],
        };
        Ranking {
            nodes: (0..n).map(load).collect(),
        }
    };
    let few = ranking(&some(3), 300.0, 10.0);
    assert_eq!(
        (few.rows, few.height),
        (vec![(10.0, 15.0), (25.0, 15.0), (40.0, 15.0)], 45.0)
    );
    let more = ranking(&some(60), 300.0, 0.0);
    assert_eq!((more.rows.len(), more.height), (60, 450.0));
    assert_eq!(texts(&more.shapes).count(), 0, "there is no room for names");
    let many = ranking(&some(61), 300.0, 0.0);
    assert_eq!((many.rows.len(), many.height), (0, 150.0));
}

#[test]
fn a_chart_is_a_self_contained_file() {
    let svg = sheet(&curves(), Chart::Share, "A <room>").svg();
    assert!(
        svg.contains("<title id=\"title\">A &lt;room&gt;: a rumor</title>"),
        "{svg}"
    );
    assert!(
        svg.contains(">100%</text>")
            && svg.contains(">this run</text>")
            && svg.contains("stroke:#0072b2;stroke-width:2.5\" d=\"M"),
        "{svg}"
    );
    for chart in [Chart::Messages, Chart::Load] {
        assert!(
            sheet(&curves(), chart, "A room").size.1 > 70.0,
            "{chart:?} is empty"
        );
    }
}

#[test]
fn the_effect_of_failures_is_drawn_with_the_theoretical_value() {
    let left = |percent, at_once| ResiliencePoint {
        percent,
        at_once,
        later: 1.0,
    };
    let curves = Curves {
        aftermath: Some(Rc::new(ResilienceCurve {
            at: at(2_000),
            links: 5.0,
            left: vec![left(10, 1.0), left(50, 0.75)],
        })),
        ..curves()
    };
    let (plot, shapes) = drawn(&curves, Chart::Aftermath, (158.0, 128.0), 0.0);
    assert_eq!((plot.width, plot.height), (100.0, 100.0));
    assert_eq!(path(&shapes, "share"), "M54.0 8.0L94.0 8.0");
    assert_eq!(path(&shapes, "seeds-median"), "M54.0 8.0L94.0 33.0");
    assert_eq!(
        csv(&curves, Chart::Aftermath),
        "percent_dead,together_at_once,ten_rounds_later,theory\n10,1.0000,1.0000,1.0000\n50,0.7500,1.0000,0.9525\n"
    );
    let svg = sheet(&curves, Chart::Aftermath, "A room").svg();
    assert!(svg.contains(">A room: Effect of failures</text>"), "{svg}");
    assert!(
        svg.contains("If half of the nodes die, 75% of the others are still connected"),
        "{svg}"
    );
}

fn small_tree() -> Tree {
    let node = |id: u32, parent, millis, hop| Heard {
        id: NodeId(id),
        name: Rc::from("ada"),
        parent,
        at: at(millis),
        hop,
        message: u64::from(id),
        repeats: 0,
        children: 0,
        below: 1,
    };
    Tree {
        nodes: vec![
            node(1, None, 0, 0),
            node(2, Some(0), 100, 1),
            node(3, Some(0), 400, 1),
            node(4, Some(1), 300, 2),
        ],
        repeats: vec![(3, 2)],
        numbers: Numbers {
            last_hop: 2,
            ..Numbers::default()
        },
        ..Tree::default()
    }
}

#[test]
fn a_trees_horizontal_axis_is_hops_or_time() {
    let tree = small_tree();
    let layout = tree.layout(None).expect("it is small");
    let hops = Drawn::new(&tree, &layout, Across::Hops, (312.0, 98.0), 0.0);
    assert_eq!(
        hops.places,
        [(16.0, 56.0), (116.0, 39.0), (216.0, 39.0), (116.0, 73.0)]
    );
    assert_eq!(
        hops.branch(&tree, &layout, 2).as_deref(),
        Some("M116.0 39.0C166.0 39.0 166.0 39.0 216.0 39.0")
    );
    assert_eq!(hops.branch(&tree, &layout, 0), None);
    assert_eq!(path(&hops.behind, "again"), "M216.0 39.0L116.0 73.0");
    // A name ends before the next node on its right, or at the edge of the drawing; there is always room for its first letters.
    let rooms: Vec<(f64, f64)> = (0..4).map(|seat| hops.name_room(seat)).collect();
    assert_eq!(
        rooms,
        [(23.0, 279.0), (123.0, 83.0), (223.0, 79.0), (123.0, 179.0)]
    );
    let mut crowded = hops.clone();
    crowded.places[2].0 = 120.0;
    assert_eq!(crowded.name_room(1), (123.0, 28.0));
    // Names in the last column get the width they need, up to a limit.
    let mut long = tree.clone();
    long.nodes[layout.seats[2].place].name = "a-name-of-as-many-letters".into();
    let last = |width| {
        let drawn = Drawn::new(&long, &layout, Across::Hops, (width, 98.0), 0.0);
        (width - drawn.places[2].0).round()
    };
    assert_eq!([312.0, 500.0, 1_000.0].map(last), [96.0, 150.0, 249.0]);
    let time = Drawn::new(&tree, &layout, Across::Time, (312.0, 98.0), 0.0);
    let across: Vec<f64> = time.places.iter().map(|(x, _)| *x).collect();
    assert_eq!(across, [16.0, 66.0, 166.0, 216.0]);
    let svg = super::tree::sheet(&tree, Across::Hops, "A room").svg();
    let is_branch = |line: &&str| line.starts_with("<path") && line.contains('C');
    assert_eq!(svg.lines().filter(is_branch).count(), 3);
}

#[test]
fn hops_are_bars() {
    let shapes = hops(&small_tree(), 340.0, 0.0);
    let wide: Vec<f64> = rects(&shapes).map(|(.., size)| size.0).collect();
    assert_eq!(wide, [100.0, 200.0, 100.0]);
}

#[test]
fn other_seeds_are_a_band_and_its_median_or_nothing() {
    let at = |seconds: u64| SimTime::from_micros(seconds * 1_000_000);
    let plot = Plot::new((400.0, 200.0), 0.0, at(0), at(2));
    assert_eq!(other_seeds(&[], &plot), []);
    let shapes = other_seeds(&[(at(0), [0.0; 3]), (at(2), [0.2, 0.5, 1.0])], &plot);
    assert!(
        matches!(&shapes[..], [Shape::Path { class: "seeds", d }, Shape::Path { class: "seeds-median", .. }] if d.ends_with('Z'))
    );
}
