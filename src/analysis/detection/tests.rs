use super::absences::Absence;
use super::*;
use crate::analysis::curves::FalseAlarms;
use crate::message::Liveness;
use crate::simulation::journal::EventKind;
use crate::test_support::played;

impl Absences {
    /// Returns all failures, in order of time.
    pub(crate) fn all(&self) -> &[Absence] {
        &self.all
    }
}

fn read(run: &Simulation) -> Absences {
    let mut absences = Absences::default();
    absences.read(run);
    absences
}

/// Returns the nodes that declared one dead, with the times, from the journal.
fn declared_dead(run: &Simulation, port: u32) -> impl Iterator<Item = (NodeId, SimTime)> {
    run.journal().entries().filter_map(move |entry| {
        let EventKind::Believes { about, is, .. } = entry.what else {
            return None;
        };
        (about == NodeId(port) && is == Liveness::Dead).then_some((entry.node, entry.at))
    })
}

const WATCH: &str = "set topology complete\nset gossip 1s\nlatency 10ms\n";

#[test]
fn only_nodes_that_ran_all_the_time_have_detection_times() {
    let run = played(&format!(
        "{WATCH}protocol mail over swim\nnew 8\nrun 3s\nkill 8003\nrun 20s\nnew zoe:9 join 8001\nrun 5s"
    ));
    let detection = read(&run).detection(&run).expect("somebody is gone");
    let [failure] = detection.failures.as_slice() else {
        panic!("{detection:?}");
    };
    assert_eq!((failure.node, failure.way), (NodeId(8003), Way::Killed));
    // Zoe came later and is not counted.
    let doubted = detection.times(Stage::Doubted);
    let dead = detection.times(Stage::Dead);
    assert_eq!((doubted.0.len(), doubted.1, dead.0.len()), (7, 7, 7));
    assert_eq!(
        detection.in_words(),
        "alba was killed at 3.000 s. Suspected by the first after 1.080 s, by half after 2.083 s, by all after 3.663 s. \
         Declared dead by the first after 5.080 s, by half after 5.290 s, by all after 5.790 s."
    );
    // The journal has the same times, entry by entry.
    for (by, at) in declared_dead(&run, 8003) {
        let after = at.since(failure.at);
        let known = failure.known.iter().find(|known| known.by == by);
        assert_eq!(known.and_then(|known| known.dead), Some(after));
    }
    let csv = detection.csv();
    let line = "alba,killed,3000000,8001,3663164,5290940";
    assert!(csv.lines().any(|other| other == line), "{csv}");
}

#[test]
fn a_node_that_is_back_is_no_longer_gone_and_one_that_was_away_is_no_observer() {
    let run = played(&format!(
        "{WATCH}protocol mail over swim retry 2\nnew 6\nrun 3s\nisolate 8002\nrun 30s\nheal\nrun 30s\nfreeze 8004\n\
         run 4s\nkill 8004\nrun 1s\npartition 8001 | 8002,8003\nrun 1s"
    ));
    let absences = read(&run);
    let told = absences.all().iter();
    let told: Vec<_> = told
        .map(|absence| (absence.node.0, absence.way, absence.until.map(seconds)))
        .collect();
    assert_eq!(
        told,
        [
            (8002, Way::CutOff, Some("33.000 s".to_owned())),
            (8004, Way::Killed, None)
        ],
        "in a split room no node is gone"
    );
    let detection = absences.detection(&run).expect("two were gone");
    assert_eq!(detection.failures[0].times(Stage::Dead).0.len(), 5);
    assert!(detection.in_words().starts_with("2 nodes were gone. "));
    // Reading step by step gives the same.
    assert_eq!(read(&run).all(), absences.all());
}

#[test]
fn a_false_alarm_is_no_detection() {
    let run = played(&format!(
        "{WATCH}protocol mail over swim\nnew 6\nloss 40%\nrun 40s"
    ));
    let absences = read(&run);
    assert!(run.members().values().any(|member| member.accused.1 > 0));
    assert_eq!(absences.detection(&run), None);
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_first_detection_time_agrees_with_theory() {
    /// The number of runs of each kind.
    const RUNS: u32 = 150;
    for order in ["in-turn", "random"] {
        let mut firsts = Vec::new();
        let mut law = None;
        for seed in 0..RUNS {
            let run = played(&format!(
                "seed {seed}\n{WATCH}protocol mail over swim {order}\nnew 12\nrun 5500ms\nkill 8003\nrun 8s"
            ));
            let detection = read(&run).detection(&run).expect("somebody is gone");
            firsts.push(detection.times(Stage::Doubted).0[0]);
            law = run.choice().about_membership().noticed;
        }
        let law = law.expect("there is one");
        sort::sort(&mut firsts);
        // Kolmogorov-Smirnov test, at the 1% level.
        let most = 1.63 / f64::from(RUNS).sqrt();
        let gap = |(place, first): (u32, &Span)| {
            (law(first.as_secs_f64(), 11.0, 11.0) - f64::from(place) / f64::from(RUNS)).abs()
        };
        let largest = (0..).zip(&firsts).map(gap).fold(0.0, f64::max);
        println!("{order}: largest gap {largest:.3}");
        assert!(largest < most, "{order}: {largest}");
    }
}

#[test]
fn a_suspicion_level_reaches_the_threshold_when_a_node_is_declared_dead() {
    for law in ["exponential", "normal pause 0"] {
        let run = played(&format!(
            "{WATCH}protocol mail over phi threshold 3 {law}\nnew 4\nrun 20s\nfreeze 8002\nrun 20s\nthaw 8002\nrun 20s\nkill 8002\nrun 9s"
        ));
        let absences = read(&run);
        let doubted = absences.doubted(&run, None).expect("phi is one");
        assert_eq!(doubted.gone.len(), 2);
        let by = run.directory().named(&doubted.by).expect("it is there");
        // It has forgotten everything from before its first round.
        let first = SimTime::from_micros(2_000_000);
        let dead = declared_dead(&run, 8002).filter(|(node, at)| *node == by && *at > first);
        let dead: Vec<SimTime> = dead.map(|(_, at)| at).collect();
        assert_eq!(
            (doubted.doubt.crossed.clone(), dead.len()),
            (dead, 2),
            "{law}"
        );
        // At the crossing the curve is as high as the threshold; while heartbeats come it is low.
        let doubt = &doubted.doubt;
        let levels = || doubt.levels.iter();
        for crossed in &doubt.crossed {
            let (_, level) = levels().find(|(at, _)| at == crossed).expect("a point");
            assert!((level - 3.0).abs() < 0.01, "{law}: {level}");
        }
        let early = levels().filter(|(at, _)| *at <= doubted.gone[0].0);
        let early = early.map(|(_, level)| *level).fold(0.0, f64::max);
        assert!(early > 0.2 && early < 1.5, "{law}: {early}");
        // The selected node is the suspected one.
        let other = absences
            .doubted(&run, Some(NodeId(8003)))
            .expect("it is watched");
        assert_eq!(
            (other.about, other.gone.len()),
            (run.directory().label(NodeId(8003)), 0)
        );
    }
    let plain = played(&format!("{WATCH}protocol mail over swim\nnew 4\nrun 5s"));
    assert_eq!(read(&plain).doubted(&plain, None), None);
}

#[test]
fn false_alarms_are_counted_by_time_and_by_node() {
    let run = played(&format!(
        "seed 5\n{WATCH}protocol mail over swim\nnew 20\nslow 8007 400ms\nrun 60s\nprotocol mail over swim lifeguard\nrun 60s"
    ));
    let absences = read(&run);
    let window = (SimTime::ZERO, run.now());
    let alarms = FalseAlarms::new(absences.alarms(), window, &run).expect("there were some");
    let accused = run.members().values().map(|it| u64::from(it.accused.1));
    let all: u64 = alarms.bars.iter().flat_map(|(.., counts)| counts).sum();
    assert_eq!((&*alarms.worst, all), ("katherine", accused.sum()));
    // The fix takes effect as soon as it is turned on.
    let half = alarms.bars.len() / 2;
    let by_worst = |bars: &[(SimTime, SimTime, [u64; 2])]| -> u64 {
        bars.iter().map(|(.., [worst, _])| worst).sum()
    };
    let (before, after) = alarms.bars.split_at(half);
    assert!(by_worst(after) * 3 < by_worst(before), "{alarms:?}");
    assert_eq!(FalseAlarms::new(&[], window, &run), None);
}
