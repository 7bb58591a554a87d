//! The measures of a run do not depend on when its log is read.

use crate::analysis::detection::{Absences, Detection};
use crate::analysis::measures::Values;
use crate::experiments::sweep::{Grid, PATIENCE};
use crate::protocol::Membership;
use crate::runs::scenario::ScenarioFile;
use proptest::prelude::*;

/// Returns the measures and the detection times of a file, whose log is read after each of these amounts of work in turn.
fn measured(script: &ScenarioFile, rhythm: &[u64]) -> (Values, Option<Detection>) {
    let mut room = script.begin(None, &[]).expect("a valid file");
    let mut absences = Absences::default();
    for work in rhythm.iter().cycle() {
        let refused = room.refused().len();
        match room.finish_within(PATIENCE, *work) {
            Ok(true) => break,
            Ok(false) => absences.read(&room.simulation),
            Err(why) => assert!(room.refused().len() > refused, "{why}"),
        }
    }
    let run = &room.simulation;
    absences.read(run);
    let values = Values::of(run, &absences, Some(room.refused().len()));
    (values, absences.detection(run))
}

/// Checks the runs of a sweep against the same runs read at every event, at this rhythm, and at the end.
fn check(text: &str, rhythm: &[u64]) {
    let grid = Grid::of(&ScenarioFile::parse(text).expect(text)).expect(text);
    for number in 0..grid.sweep().runs() {
        let (point, seed) = grid.run(number);
        let script = grid.script(point).expect(text).with_seed(seed);
        let expected = measured(&script, &[1]);
        assert_eq!(measured(&script, rhythm), expected, "{text}");
        assert_eq!(measured(&script, &[u64::MAX]), expected, "{text}");
        assert_eq!(grid.made(number).expect(text).values, expected.0, "{text}");
    }
}

#[test]
fn a_node_that_comes_back_has_the_same_detection_times_in_a_sweep() {
    check(
        "protocol mail over memberlist\nnew 12\nat 1s freeze 8001\nat 20s thaw 8001\nsweep loss 0%, seeds 3\nrun 50s",
        &[5_000],
    );
}

#[test]
fn the_latest_of_very_many_failures_are_measured() {
    let all = "at 2s isolate 8001\nat 3s freeze 8002..8046\nat 4s kill 8002..8010\nat 9s thaw all\nat 10s heal";
    check(
        &format!("protocol mail over swim\nnew 50\n{all}\nsweep loss 0%, seeds 1\nrun 12s"),
        &[700],
    );
}

/// Returns the name of a protocol that detects failures.
fn detector() -> impl Strategy<Value = &'static str> {
    let detectors = Membership::ALL.iter().filter(|about| about.keeps_watch);
    prop::sample::select(detectors.map(|about| about.name).collect::<Vec<_>>())
}

/// Returns timed lines: a fault and its end, or a change of who knows whom.
fn fault() -> impl Strategy<Value = String> {
    let times = (0..15_000_u32, 0..12_000_u32);
    (0..12, 8001..8007, 8001..8007, times, detector()).prop_map(
        |(kind, a, b, (from, span), detector)| {
            let both = |begin, end| format!("at {from}ms {begin}\nat {}ms {end}", from + span);
            let once = |line| format!("at {from}ms {line}");
            match kind {
                0 | 1 => both(format!("freeze {a}"), format!("thaw {a}")),
                2 | 3 => both(format!("kill {a}"), format!("restart {a}")),
                4 => both(format!("isolate {a}"), "heal".to_owned()),
                5 => both(
                    "partition 8001..8003 | 8004..8006".to_owned(),
                    "heal".to_owned(),
                ),
                6 => once(format!("every 7s for 5s isolate {a}")),
                7 => once("churn 20/min down 4s".to_owned()),
                8 => both(format!("remove {a}"), format!("new 2 join {b}")),
                9 => both(format!("link {a} 8007"), format!("unlink {b} 8007")),
                10 => once(format!("protocol mail over {detector}")),
                _ => once(format!("slow {a} 400ms")),
            }
        },
    )
}

proptest! {
    #![proptest_config(crate::tests::config(48))]

    #[test]
    fn no_measure_depends_on_when_the_log_is_read(
        seed: u32,
        detector in detector(),
        topology in prop::sample::select(&["ring", "star", "complete"]),
        loss in 0..30,
        faults in prop::collection::vec(fault(), 1..6),
        rhythm in prop::collection::vec(1..3_000_u64, 1..5),
    ) {
        let room = format!("seed {seed}\nset topology {topology}\nprotocol mail over {detector}\nnew 7");
        let faults = faults.join("\n");
        check(&format!("{room}\n{faults}\nsweep loss {loss}%, seeds 1\nrun 30s"), &rhythm);
    }
}
