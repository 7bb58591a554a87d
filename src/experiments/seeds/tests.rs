use super::*;
use crate::analysis::spread::Rumors;
use crate::analysis::spread::tests::run_with;
use crate::base::rng::{Purpose, Stream};
use crate::message::NodeId;
use crate::simulation::Status;
use crate::test_support::sessions::{command, done, done_in_slices, ms};

fn run(seed: u64, lines: &[&str], until_ms: u64) -> Simulation {
    run_with(seed, lines, ms(until_ms))
}

/// Returns the rumor that was the first news in the run.
fn first(run: &Simulation) -> Spread {
    let mut rumors = Rumors::default();
    rumors.read(run.journal());
    let (rumor, heading) = rumors.with_news().last().expect("a rumor");
    Spread::of(rumor, heading, run.journal()).expect("its beginning")
}

fn job(live: &Simulation, spread: Option<&Spread>, millis: u64) -> BandJob {
    BandJob::new(live, spread, Span::from_millis(millis)).expect("a short run")
}

const ROOM: [&str; 4] = [
    "latency uniform 20ms..200ms",
    "loss 20%",
    "set peers 4",
    "new 12",
];

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_band_does_not_depend_on_how_the_work_is_sliced() {
    let live = run(7, &ROOM, 3_000);
    for spread in [None, Some(first(&live))] {
        let job = job(&live, spread.as_ref(), 900);
        let (cut, pieces) = done_in_slices(job.clone());
        assert!(pieces > 200, "{pieces} pieces");
        let whole = done(job);
        assert_eq!(whole.band().runs, RUNS);
        assert_eq!(cut.band(), whole.band());
        assert_eq!(whole.band().notes, "");
        let points = whole.band().points;
        assert_eq!(points.len(), INSTANTS);
        assert_eq!(points[0].1, [1_000_000 / 12; 3], "one of 12 knows at first");
        assert!(
            points
                .iter()
                .all(|(_, [low, mid, high])| low <= mid && mid <= high),
            "out of order"
        );
        assert!(
            points.iter().any(|(_, [low, _, high])| low < high),
            "the band has no width"
        );
    }
}

#[test]
fn other_seeds_are_drawn_from_the_run_s_own_seed() {
    let seeds: Vec<u64> = (0..3).map(|nth| Seed(7).nth(nth).0).collect();
    assert_eq!(
        seeds,
        [0, 1, 2].map(|nth| Stream::new(Seed(7), Purpose::Seed, 0).draw(nth).bits())
    );
    assert_ne!(Seed(7).nth(0), Seed(8).nth(0));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_same_rumor_is_followed_in_every_run() {
    let live = run(7, &ROOM, 3_000);
    let spread = first(&live);
    let band = done(job(&live, Some(&spread), 900)).band();
    // At its beginning only its origin knows the rumor, in every run.
    assert_eq!(band.points[0], (spread.began_at, [83_333; 3]));
    let (_, [_, median, _]) = band.points[INSTANTS - 1];
    assert!(median > 900_000, "{median}");
}

#[test]
fn a_message_sent_by_the_user_is_the_same_in_every_run() {
    let send = r#"at 500ms send 8003 {"uuid":"x","address":"10.0.0.1","port":"80","version":1,"ttl":9,"payload":"Dune"}"#;
    let lines = [
        "set gossip off",
        "set peers 0",
        "set topology ring",
        "new 6",
        send,
    ];
    let live = run(1, &lines, 2_000);
    let band = done(job(&live, Some(&first(&live)), 400)).band();
    // A ring with a fixed latency has no randomness.
    let shares: Vec<u32> = band
        .points
        .iter()
        .step_by(25)
        .map(|(_, [low, _, high])| {
            assert_eq!(low, high, "the band has a width");
            *low
        })
        .collect();
    assert_eq!(shares, [166_666, 500_000, 833_333, 1_000_000, 1_000_000]);
}

#[test]
fn the_people_are_the_same_in_every_run() {
    let mut live = run(7, &ROOM, 100);
    let name = live.directory().label(NodeId(8_004)).to_string();
    let kill = command(&format!("kill {name}"));
    live.apply(&kill).expect("a node of that name");
    live.run_until(ms(1_000), u64::MAX);
    let job = done(job(&live, None, 1_000));
    assert_eq!((job.with_failures, job.without_rumor), (0, 0));
    let other = run(8, &ROOM, 100);
    assert_ne!(
        other.directory().label(NodeId(8_004)).to_string(),
        name,
        "these two seeds must give different names"
    );
    let mut alike = Simulation::with_people(Seed(8), Seed(7));
    alike.apply(&command("new 12")).expect("room for twelve");
    assert_eq!(&*alike.directory().label(NodeId(8_004)), name);
    assert_eq!(
        alike.members().get(NodeId(8_004)).map(|m| m.status),
        Some(Status::Up)
    );
}

#[test]
fn skipped_commands_are_counted_and_reported() {
    // Any message that is in flight.
    let live = (1..400).find_map(|number| {
        let mut live = run(7, &ROOM, 600);
        let delay = command(&format!("message {number} delay 1ms"));
        live.apply(&delay).is_ok().then_some(live)
    });
    let mut live = live.expect("something in flight");
    live.run_until(ms(900), u64::MAX);
    let band = done(job(&live, None, 900)).band();
    assert_eq!(
        (band.runs, &*band.notes),
        (RUNS, "in 188 runs a command failed and was skipped")
    );
}

#[test]
fn too_long_runs_are_refused() {
    let live = run(7, &ROOM, 3_000);
    let refused = BandJob::new(&live, None, Span::from_secs(10_000_000));
    let why = refused.map(|_| ()).expect_err("too long");
    assert!(why.contains("20 runs of about"), "{why}");
    let why = BandJob::new(&live, None, Span::ZERO)
        .map(|_| ())
        .expect_err("nothing");
    assert_eq!(why, "there is nothing to compare with other seeds yet");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_run_beyond_a_limit_of_the_simulator_is_left_out() {
    let room = [
        "set gossip 10ms",
        "set topology complete",
        "new 6",
        "freeze 8001",
    ];
    for (millis, runs) in [(1_000, 1), (5_000, 0)] {
        let mut job = job(&run(7, &room, millis), None, millis);
        let mut piece = job.begin(0);
        let result = std::iter::repeat_with(|| job.go_on(&mut piece))
            .flatten()
            .next();
        job.take(result.expect("it ends"));

        let band = job.band();
        assert_eq!((band.runs, band.notes.contains("limit")), (runs, runs == 0));
    }
}
