//! Compatibility tests of links: links of every earlier format version open the same runs as when they were made.
//!
//! Each line of `tests/data/links/w1.txt` and its successors has a link, the fingerprint of the run at the link's moment (or at the
//! beginning), a later instant and the fingerprint at that instant. Never change these lines: people have such links.
//! `BLESS=1 cargo test --lib tests::links::` writes the file for a new format version.

use crate::test_support::command;
use std::fs;
use std::path::{Path, PathBuf};

use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::command::Moment;
use crate::runs::link::{Extent, Link, VERSION};
use crate::runs::loader::LoadedRun;
use crate::runs::scenario::{FORMER, SCENARIOS, ScenarioFile};
use crate::runs::scheduled_run::ScheduledRun;
use crate::simulation::recording::Recording;
use crate::simulation::{Goal, Simulation};

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/links")
}

/// Commands with their times in milliseconds. A, B and C stand for the ports of three nodes.
type Acts = &'static [(u64, &'static str)];

/// Groups of commands that are applied to the built-in scenarios. Together they cover the command language.
const ACTS: &[Acts] = &[
    &[],
    &[
        (700, "partition A | B,C"),
        (2_000, "book A \"Solaris\""),
        (3_500, "heal"),
    ],
    &[
        (500, "freeze A"),
        (
            900,
            "send A {\"uuid\": \"u-1\", \"address\": \"196.18.1.0\", \"port\": \"80\", \"version\": 3, \
             \"ttl\": 4, \"payload\": \"bookname\"}",
        ),
        (1_500, "thaw"),
        (1_500, "book B \"Gödel, Escher, Bach ☕\""),
    ],
    &[
        (400, "kill A"),
        (1_000, "restart A"),
        (1_200, "kill B"),
        (1_900, "restart B blank"),
        (2_200, "stop"),
        (2_600, "restart all"),
    ],
    &[
        (0, "loss burst 20% 4"),
        (0, "duplicate 15%"),
        (800, "hold A -> B"),
        (1_600, "release A -> B"),
        (1_700, "cut A <-> C"),
        (2_100, "isolate B"),
        (2_800, "heal A -> C"),
    ],
    &[
        (300, "every 700ms for 300ms partition A | B"),
        (300, "flap C up 800ms down 200ms"),
        (600, "churn 90/min down 1.5s"),
        (1_900, "calm 1"),
        (3_000, "calm"),
    ],
    &[
        (200, "lie A version"),
        (300, "drift B +35%"),
        (400, "slow C 45ms"),
        (1_900, "honest A"),
        (2_400, "slow C off"),
        (2_500, "lie B ttl"),
        (2_600, "lie C origin"),
        (3_000, "drift B -60.5%"),
    ],
    &[
        (0, "latency lognormal 40ms 300ms"),
        (900, "latency uniform 1ms..300ms A <-> B"),
        (1_100, "bandwidth 2kB/s queue 3"),
        (1_300, "order kept from A"),
        (1_800, "bandwidth off A -> B"),
        (2_300, "latency default A <-> B"),
        (2_300, "order default from A"),
    ],
    &[
        (0, "set ttl 3"),
        (0, "set gossip 900ms"),
        (0, "set repick 1.7s"),
        (700, "set cache 40"),
        (700, "set peers 3"),
        (700, "set topology ring"),
        (800, "new 3"),
        (900, "new jimmy:4711 book \"gatsby\" join A"),
        (1_000, "link jimmy B"),
        (1_400, "unlink jimmy B"),
        (1_500, "join C jimmy"),
    ],
    &[
        (0, "latency cities"),
        (0, "place A London"),
        (
            100,
            "latency empirical 0%:5ms 50%:20ms 90%:60ms 100%:400ms from B",
        ),
        (500, "latency exponential 60ms to C"),
        (600, "latency normal 80ms 30ms"),
        (900, "set gossip off"),
        (1_100, "book all \"Dune\""),
        (2_000, "set gossip 600ms"),
        (2_000, "set repick off"),
        (2_000, "protocol flooding"),
    ],
    &[
        (0, "set ttl 2"),
        (0, "latency 0s"),
        (0, "set gossip 500ms"),
        (1_000, "freeze"),
        (1_500, "thaw"),
        (1_500, "kill A"),
        (2_000, "loss 60% A -> B"),
        (2_000, "loss default"),
        (2_500, "set topology ws 4 20%"),
        (2_500, "new 5"),
        (2_700, "set topology ba 2"),
        (2_800, "set topology er 30%"),
        (2_900, "set topology complete"),
    ],
];

fn at_ms(ms: u64) -> SimTime {
    SimTime::ZERO + Span::from_millis(ms)
}

/// Applies commands to a run, stops at an instant and a number of events after it, and returns the recording.
fn recorded(mut room: ScheduledRun, acts: Acts, until_ms: u64, events: usize) -> Recording {
    room.set_up().expect("a valid set-up");
    room.clear_timetable();
    if room.simulation.members().len() < 3 {
        room.simulation
            .apply(&command("new 4"))
            .expect("there is room");
    }
    let ports: Vec<String> = (room.simulation.members().iter())
        .filter_map(|(id, _)| id.port().map(|port| port.to_string()))
        .collect();
    for (ms, line) in acts {
        room.run_until(at_ms(*ms), u64::MAX, Goal::Nothing)
            .expect("time passes");
        let named = ["A", "B", "C"].iter().zip(&ports);
        // Only whole words, since names and titles may contain these letters.
        let line = named.fold(format!(" {line} "), |line, (letter, port)| {
            [" ", ",", ":"].iter().fold(line, |line, end| {
                line.replace(&format!(" {letter}{end}"), &format!(" {port}{end}"))
                    .replace(&format!(",{letter}{end}"), &format!(",{port}{end}"))
            })
        });
        // A command that one run refuses is accepted by another.
        let _ = room.simulation.apply(&command(line.trim()));
    }
    room.run_until(at_ms(until_ms), u64::MAX, Goal::Nothing)
        .expect("time passes");
    for _ in 0..events {
        room.simulation.step();
    }
    // Intercepts the oldest message in flight, if there is one.
    if events > 0
        && let Some(number) = room
            .simulation
            .network()
            .flights_unsorted()
            .map(|flight| flight.number)
            .min()
    {
        let actions = ["drop", "deliver", "delay 500ms", "duplicate", "hold"];
        let line = format!("message {number} {}", actions[events % actions.len()]);
        room.simulation
            .apply(&command(&line))
            .unwrap_or_else(|why| panic!("{line}: {why}"));
    }
    room.simulation.recording()
}

/// Returns this version's links to many runs: every scenario, all command groups, every extent.
fn made() -> Vec<String> {
    let mut links = Vec::new();
    let mut add = |recording: &Recording, selected: u16| {
        for extent in [Extent::Setup, Extent::Commands, Extent::Moment] {
            links.push(Link::to(recording, extent, Some(selected)).encode());
        }
    };
    for (place, scenario) in SCENARIOS.iter().enumerate() {
        for (turn, acts) in ACTS.iter().enumerate() {
            // Every fifth group, and the empty one: together the scenarios use every group.
            if turn % 5 == place % 5 || turn == 0 {
                let seed = (turn % 2 == 1).then_some(Seed(77 + turn as u64));
                let room = scenario.script().begin(seed, &[]).expect("it begins");
                let until_ms = match scenario.slug {
                    "a-crowd" => 300,
                    _ => 2_000 + 200 * turn as u64,
                };
                add(&recorded(room, acts, until_ms, turn), 8_002);
            }
        }
    }
    for (turn, acts) in ACTS.iter().enumerate() {
        let text =
            "seed 11\nset gossip 800ms\nset topology random 2\nlatency uniform 5ms..450ms\nnew 7\n";
        let room = ScenarioFile::parse(text)
            .expect(text)
            .begin(None, &[])
            .expect(text);
        add(&recorded(room, acts, 5_000, turn), 8_001);
    }
    let files =
        fs::read_dir(folder().with_file_name("corpus").join("scenarios")).expect("the corpus");
    let mut files: Vec<PathBuf> = files.map(|file| file.expect("a file").path()).collect();
    files.sort();
    for file in files {
        let text = fs::read_to_string(&file).expect("a file of the corpus");
        let mut room = ScenarioFile::parse(&text)
            .expect("a valid file")
            .begin(None, &[])
            .expect("it begins");
        room.run_until(at_ms(6_000), u64::MAX, Goal::Nothing)
            .expect("time passes");
        add(&room.simulation.recording(), 81);
    }
    links.sort();
    links.dedup();
    links
}

/// Opens a link as the page does. Returns the run at the link's moment and at a later instant, which is `until` if given.
fn opened(link: &str, until: Option<SimTime>) -> (Simulation, Simulation) {
    let opened = LoadedRun::link(link).unwrap_or_else(|why| panic!("{link}: {why}"));
    let mut room = opened.beginning;
    let last = room
        .waiting()
        .next_back()
        .map_or(Moment::START, |(moment, _)| moment);
    let went = opened.moment.map_or(Ok(()), |moment| room.run_to(moment));
    went.unwrap_or_else(|why| panic!("{link}: {why}"));
    let there = room.simulation.clone();
    let later = last.at.max(there.now()) + Span::from_millis(700);
    let stop = room.run_until(until.unwrap_or(later), u64::MAX, Goal::Nothing);
    stop.unwrap_or_else(|why| panic!("{link}: {why}"));
    (there, room.simulation)
}

/// Returns whether a protocol of the run was corrected after the link was made, so that the run is now different.
fn is_corrected(link: &str) -> bool {
    let notes = LoadedRun::link(link).expect(link).notes;
    notes
        .iter()
        .any(|note| note.contains("has been corrected since"))
}

fn line(link: &str, until: Option<SimTime>) -> String {
    let (there, later) = opened(link, until);
    format!(
        "{link} {} {} {}\n",
        there.fingerprint(),
        later.now(),
        later.fingerprint()
    )
}

#[test]
fn links_of_every_version_open_the_same_runs_as_before() {
    let newest = folder().join(format!("w{VERSION}.txt"));
    if std::env::var_os("BLESS").is_some() && !newest.exists() {
        let lines: String = made().iter().map(|link| line(link, None)).collect();
        fs::write(&newest, lines).expect("the file can be written");
    }
    for version in 1..=VERSION {
        let file = folder().join(format!("w{version}.txt"));
        let text = fs::read_to_string(&file).expect("the links of every version");
        let mut count = 0;
        for pinned in text.lines() {
            let mut words = pinned.split(' ');
            let link = words.next().expect("a link");
            let until = words.nth(1).expect("an instant");
            let until = Moment::parse(until).expect("an instant").at;
            let now = line(link, Some(until));
            assert!(
                now == format!("{pinned}\n") || is_corrected(link),
                "{pinned}\nis now\n{now}"
            );
            count += 1;
        }
        assert!(count > 100, "only {count} links in {}", file.display());
    }
}

#[test]
fn links_to_scenarios_lead_to_the_editions_that_they_were_made_with() {
    for line in include_str!("../../tests/data/scenario-links.txt").lines() {
        // A link to the start of a scenario follows its name.
        let Some((name, link)) = line.split_once(' ') else {
            let link = Link::decode(line).unwrap_or_else(|e| panic!("{line}: {e}"));
            assert!(
                SCENARIOS.contains(&link.scenario.expect("a scenario")),
                "{line}"
            );
            continue;
        };

        let link = Link::decode(link).unwrap_or_else(|e| panic!("{name}: {e}"));
        let scenario = FORMER
            .iter()
            .chain(SCENARIOS)
            .find(|scenario| scenario.slug == name);
        // The released link to the empty room names no scenario, and so keeps its fast network.
        let with_set_up = scenario.filter(|scenario| scenario.slug != "empty-room");
        assert_eq!(link.scenario.as_ref(), with_set_up, "{name}");
        // The migration gives a scenario with a join its former default.
        let mut commands = link.commands.iter().map(|given| given.command.to_string());
        assert!(commands.all(|line| line == "set retry-join off"), "{name}");
    }
}
