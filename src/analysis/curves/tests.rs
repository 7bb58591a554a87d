use super::ranking::NodeCount;
use super::*;
use crate::analysis::prediction::predict;
use crate::analysis::spread::Spread;
use crate::test_support::{at, latest_spread, played, rumors};

impl Bar {
    /// Returns the number of messages in it.
    pub(crate) fn all(&self) -> u64 {
        self.news + self.repeats + self.lost
    }
}

fn point(millis: u64, coverage_ppm: u32, new: u64, repeats: u64, lost: u64) -> Point {
    Point {
        at: at(millis),
        coverage_ppm,
        sent: new + repeats + lost,
        new,
        repeats,
        lost,
    }
}

/// Returns the charts of all news or of a rumor.
fn charted(
    live: &Simulation,
    spread: Option<&Spread>,
    range: Option<(SimTime, SimTime)>,
) -> Curves {
    let wanted = ChartInputs {
        live,
        spread,
        range,
        band: None,
    };
    wanted.curves(String::new(), Vec::new())
}

#[test]
fn every_message_is_in_one_bar() {
    let points = [
        point(0, 0, 0, 0, 0),
        point(400, 0, 3, 1, 0),
        point(900, 0, 5, 4, 2),
    ];
    let told = |window, per| -> Vec<_> {
        let bars = bars(&points, window, Span::from_millis(per));
        let told = |it: &Bar| (it.until.as_micros() / 1_000, it.news, it.repeats, it.lost);
        bars.iter().map(told).collect()
    };
    assert_eq!(
        told((at(0), at(1_000)), 500),
        [(500, 3, 1, 0), (1_000, 2, 3, 2)]
    );
    // Bars begin at multiples of their length, wherever the window begins.
    assert_eq!(
        told((at(450), at(950)), 500),
        [(500, 0, 0, 0), (950, 2, 3, 2)]
    );
    assert_eq!(told((at(7), at(7)), 500), []);
    let fine = bars(&points, (at(0), at(901)), Span::from_millis(7));
    assert_eq!(fine.iter().map(Bar::all).sum::<u64>(), 11);
    assert!(
        fine.windows(2).all(|two| two[0].until == two[1].from),
        "there are gaps"
    );
}

#[test]
fn a_bar_is_a_number_of_rounds_or_a_round_number_of_milliseconds() {
    let told = |millis, round| {
        let (per, words) = stretch(at(0), at(millis), Span::from_millis(round));
        (per.as_micros(), words)
    };
    assert_eq!(told(20_000, 2_000), (2_000_000, "round".to_owned()));
    assert_eq!(told(200_000, 2_000), (10_000_000, "5 rounds".to_owned()));
    assert_eq!(told(700, 2_000), (20_000, "20ms".to_owned()));
    assert_eq!(told(0, 2_000), (2_000_000, "round".to_owned()));
    for millis in [1, 39, 41, 999, 12_345, 999_999] {
        let (per, _) = stretch(at(0), at(millis), Span::from_millis(2_000));
        let count = periods(at(0), at(millis), per).count() as u64;
        assert!(count <= BARS_MAX, "{count} bars of {per} in {millis} ms");
    }
}

/// Five nodes in a ring: two hear it after one link and two after two, and each of these twice.
fn ring() -> Simulation {
    let send = r#"send 8001 {"uuid":"x","address":"10.0.0.1","port":"80","version":1,"ttl":9,"payload":"Dune"}"#;
    played(&format!(
        "set gossip off\nset peers 0\nset topology ring\nnew 5\n{send}\nrun 1s"
    ))
}

fn curves() -> Curves {
    let run = ring();
    let spread = latest_spread(&run);
    let mut curves = charted(&run, Some(&spread), None);
    curves.prediction = Some(Rc::new(predict(&run, &run, &spread, curves.until)));
    curves
}

#[test]
fn a_rumor_has_a_curve_bars_and_a_load() {
    let curves = curves();
    assert_eq!((curves.from, curves.until), (at(0), at(331)));
    assert_eq!(
        curves.share,
        [(at(0), 200_000), (at(100), 600_000), (at(200), 1_000_000)]
    );
    let bars: Vec<_> = curves
        .bars
        .iter()
        .filter(|bar| bar.all() > 0)
        .map(|bar| (bar.from, bar.news, bar.repeats, bar.lost))
        .collect();
    assert_eq!(
        (bars, &*curves.per),
        (
            vec![(at(100), 2, 0, 0), (at(200), 2, 0, 0), (at(300), 0, 2, 0)],
            "10ms"
        )
    );
    let load = curves.load.nodes.iter();
    let load: Vec<_> = load.map(|it| (it.id.0, it.parts[0], it.parts[1])).collect();
    assert_eq!(
        load,
        [
            (8_003, 1, 2),
            (8_004, 1, 2),
            (8_001, 2, 0),
            (8_002, 1, 1),
            (8_005, 1, 1)
        ]
    );
    let (most, mean, deviation) = curves.load.numbers();
    assert_eq!((most, mean), (3, 2.4));
    assert!((deviation - 0.24_f64.sqrt()).abs() < 1e-9, "{deviation}");
}

#[test]
fn the_cost_of_news_is_counted_by_its_start() {
    let rumors = rumors(&ring());
    let cost = Cost {
        at: at(0),
        redundancy: 0.5,
        hops: 2,
    };
    // 2E - n + 1 copies reach the four others.
    assert_eq!(costs(&rumors, Span::from_millis(100)), [cost]);
}

#[test]
fn the_crosshair_reads_all_charts() {
    let mut curves = curves();
    assert_eq!(
        curves.reading(at(100)),
        "0.100 s: 60% of running nodes have heard it (exact: shortest paths 60%). From 0.100 s to 0.110 s: \
         2 news, 0 repeats, 0 lost."
    );
    curves.band = Some(Rc::new(Band {
        points: vec![
            (at(0), [200_000; 3]),
            (at(100), [300_000, 400_000, 500_000]),
            (at(300), [1_000_000; 3]),
        ],
        runs: 200,
        notes: String::new(),
    }));
    let reading = curves.at(at(150));
    assert_eq!(
        (reading.share, reading.theory, reading.band),
        (Some(600_000), Some(0.6), Some([300_000, 400_000, 500_000]))
    );
    assert_eq!(curves.at(at(301)).band, None);
    let said = curves.reading(at(150));
    assert!(
        said.contains("other seeds 30% to 50%, median 40%"),
        "{said}"
    );
    assert_eq!(
        Curves::default().reading(at(0)),
        "0.000 s: 0% of all news is known."
    );
}

#[test]
fn beyond_the_end_of_the_run_there_are_only_theory_and_other_seeds() {
    let mut curves = curves();
    curves.now = at(150);
    assert_eq!(
        curves.reading(at(200)),
        "0.200 s: this run has not got here yet (exact: shortest paths 100%). From 0.200 s to 0.210 s: 2 news, 0 repeats, 0 lost."
    );
    let csv = curves.share_csv();
    assert!(csv.contains("\n200000,,1.000000,"), "{csv}");
    // The bars end with the run.
    let mut run = crate::runs::scenario::SCENARIOS[0]
        .script()
        .begin(None, &[])
        .expect("it begins");
    run.set_up().expect("it can be set up");
    run.run_until(at(2_500), u64::MAX, crate::simulation::Goal::Nothing)
        .expect("nothing is scheduled");
    let curves = charted(&run.simulation, None, Some((at(0), at(9_000))));
    assert_eq!((curves.now, curves.until), (at(2_500), at(9_000)));
    assert!(curves.bars.iter().all(|bar| bar.until <= at(2_500)));
    assert_eq!(curves.at(at(2_501)).share, None);
}

#[test]
fn the_charts_have_words_and_values() {
    let mut curves = curves();
    assert_eq!(
        curves.in_words(),
        "100% of running nodes have heard it, at 0.200 s. Half was reached at 0.100 s. Of the messages, 4 brought \
         news, 2 were repeats, and 0 were not delivered."
    );
    let prediction = Prediction {
        serf: Vec::new(),
        ..Prediction::clone(curves.prediction.as_deref().expect("one"))
    };
    curves.prediction = Some(Rc::new(prediction));
    assert_eq!(
        curves.share_csv(),
        "time_us,share,theory,serf,seeds_5,seeds_50,seeds_95\n0,0.200000,0.200000,,,,\n100000,0.600000,0.600000,,,,\n\
         200000,1.000000,1.000000,,,,\n"
    );
    curves.bars.retain(|bar| bar.all() > 0);
    assert_eq!(
        curves.messages_csv(),
        "from_us,until_us,news,repeats,lost\n100000,110000,2,0,0\n200000,210000,2,0,0\n300000,310000,0,2,0\n"
    );
    let names: Vec<&str> = curves.load.nodes.iter().map(|it| &*it.name).collect();
    assert_eq!(
        curves.load.csv(&["sent", "received"]),
        format!(
            "node,port,sent,received\n{},8003,1,2\n{},8004,1,2\n{},8001,2,0\n{},8002,1,1\n{},8005,1,1\n",
            names[0], names[1], names[2], names[3], names[4]
        )
    );
    assert_eq!(Curves::default().in_words(), "Nothing has happened yet.");
}

#[test]
fn all_news_is_the_coverage_of_the_whole_run_or_of_a_range() {
    let run = played("set topology ring\nnew 5\nrun 4s");
    let all = charted(&run, None, None);
    assert_eq!((all.from, all.until, all.rumor), (at(0), at(4_000), None));
    assert_eq!(all.share.last().map(|(_, share)| *share), Some(1_000_000));
    let sent: u64 = all.load.nodes.iter().map(|load| load.parts[0]).sum();
    assert_eq!(sent, run.network().tally().sent);
    let part = charted(&run, None, Some((at(1_000), at(2_000))));
    assert_eq!((part.from, part.until), (at(1_000), at(2_000)));
    let [part, all] = [part, all].map(|it| it.bars.iter().map(Bar::all).sum::<u64>());
    assert!(0 < part && part < all, "{part} of {all}");
}

#[test]
fn many_loads_are_a_distribution() {
    let load = |all| NodeCount {
        id: NodeId(81),
        name: Rc::from("ada"),
        parts: [all, 0],
    };
    let ranking = Ranking {
        nodes: [0, 10, 90, 100, 230, 240].map(load).to_vec(),
    };
    let bins = ranking.bins().into_iter();
    let bins: Vec<_> = bins.map(|bin| (bin.from, bin.to, bin.nodes)).collect();
    assert_eq!(
        bins,
        [
            (0, 49, 2),
            (50, 99, 1),
            (100, 149, 1),
            (150, 199, 0),
            (200, 249, 2)
        ]
    );
    // Small numbers have a bar each.
    let few = Ranking {
        nodes: [2, 3, 3].map(load).to_vec(),
    };
    let bins: Vec<_> = few.bins().iter().map(|bin| bin.nodes).collect();
    assert_eq!(bins, [0, 0, 1, 2]);
    assert!(Ranking::default().bins().iter().all(|bin| bin.nodes == 0));
}

#[test]
fn the_curve_of_a_rumor_that_has_stalled_goes_on_flat() {
    for (ttl, has_stalled) in [(2, true), (9, false)] {
        let run = played(&format!(
            "latency 1s\nset gossip off\nset peers 0\nset ttl {ttl}\nset topology line\nnew 5\ngossip 8001\nrun 60s"
        ));
        let curves = charted(&run, Some(&latest_spread(&run)), None);

        let (last, _) = *curves.share.last().expect("a step");
        assert_eq!(curves.until > last + Span::from_secs(2), has_stalled);
    }
}
