//! A test that the work counted for a command is proportional to the time it takes. The times were
//! measured natively on a computer of 2024 without other load.

use crate::base::rng::Seed;
use crate::base::time::SimTime;
use crate::runs::loader::PATIENCE;
use crate::simulation::Simulation;

use crate::test_support::give;

/// The time per unit of work in nanoseconds, accurate to a factor of about three.
const NANOS_PER_UNIT: u64 = 200;

/// A run and its measured commands: the lines that set it up, and groups of lines with their mean time
/// in microseconds.
type Room = (
    &'static [&'static str],
    &'static [(&'static [&'static str], u64)],
);

const SEND: &str = r#"send all {"uuid": "a", "address": "1.2.3.4", "port": "1", "version": 1, "ttl": 9, "payload": "x"}"#;

const ROOMS: &[Room] = &[
    (&[], &[(&["new 5000"], 19_000)]),
    (&["set topology random 3"], &[(&["new 5000"], 29_000)]),
    (&["set topology er 0.1%"], &[(&["new 5000"], 44_000)]),
    (&["set topology ba 20"], &[(&["new 2000"], 19_000)]),
    (&["set topology complete"], &[(&["new 300"], 14_500)]),
    (
        &["new 4990"],
        &[
            (&["book all \"Dune\""], 700),
            (&[SEND], 6_700),
            (&["stop", "restart all"], 2_800),
            (&["stop", "restart all blank"], 3_100),
            (&["freeze", "thaw"], 800),
            (&["set gossip 3s"], 1_550),
            (&["set repick 3s"], 1_800),
            (&["set ttl 3"], 10),
            (&["place all Tokyo"], 47),
            (&["slow all 10ms"], 73),
            (&["drift all +1%"], 55),
            (&["cut 8001 -> 8002", "heal 8001 -> 8002"], 18),
            (&["hold 8001 -> 8002", "release 8001 -> 8002"], 28),
            (&["isolate 8001", "heal"], 16),
            (&["link 8001 9001", "unlink 8001 9001"], 16),
            (&["freeze 8001", "thaw 8001"], 18),
            (&["kill 8001", "restart 8001"], 64),
            (&["book 8001 \"Dune\""], 41),
            (&["new zed:81"], 40),
            (&["new zed:81", "remove zed"], 108),
            (&["latency 10ms"], 7),
            (&["latency 10ms 8001 -> 8002"], 8),
            (&["order kept"], 10),
        ],
    ),
];

fn assert_in_proportion(what: &str, work: u64, micros: u64) {
    let as_counted = work * NANOS_PER_UNIT / 1_000;
    assert!(
        as_counted <= 4 * micros && micros <= 3 * as_counted,
        "{what}: the work is {work}, which stands for {as_counted} µs, but the time is {micros} µs"
    );
}

#[test]
fn counted_work_is_in_proportion_to_time() {
    for (setup, kinds) in ROOMS {
        let mut room = Simulation::new(Seed(1));
        setup.iter().for_each(|line| give(&mut room, line));
        for (lines, micros) in *kinds {
            let mut run = room.clone();
            lines.iter().for_each(|line| give(&mut run, line));
            let what = format!("{setup:?}, {lines:?}");
            assert_in_proportion(&what, run.work() - room.work(), *micros);
        }
    }
}

#[test]
fn the_work_of_a_command_grows_with_the_nodes_that_it_names() {
    let mut run = Simulation::new(Seed(1));
    give(&mut run, "new 3000");
    let ports = |from: u16| {
        let ports: Vec<String> = (from..from + 1_400).map(|port| port.to_string()).collect();
        ports.join(",")
    };
    let partition = format!("partition {} | {}", ports(8_001), ports(9_500));
    let before = run.work();
    give(&mut run, &partition);
    assert_in_proportion("a partition of 2,800", run.work() - before, 1_100);
    // A schedule that repeats it costs as much each time.
    give(&mut run, "heal");
    let before = run.work();
    give(&mut run, &format!("every 10ms for 1ms {partition}"));
    run.run_until(SimTime::from_micros(100_001), u64::MAX);
    assert!(run.work() - before >= 10 * 2_000, "{}", run.work() - before);
}

#[test]
fn the_user_is_asked_before_about_a_second_of_work() {
    let millis = PATIENCE * NANOS_PER_UNIT / 1_000_000;
    assert!((300..=1_000).contains(&millis), "{millis} ms, natively");
}
