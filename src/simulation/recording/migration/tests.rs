//! Tests with links and fingerprints that 1.5.0 has made.

use crate::runs::link::{Extent, Link};
use crate::runs::loader::LoadedRun;
use crate::simulation::recording::{Recording, TimedCommand};
use crate::simulation::{Goal, Simulation};

/// Links with the fingerprints at their ends: a lost join, a change of protocol without `over`, joins under loss, scheduled joins, and
/// no join.
const RELEASED: [(&str, &str); 5] = [
    (
        "w2.LQoxCjQwcwotCjQwcwowcyBuZXcgMTIKMTBzIGxvc3MgMTAwJQoxMHMgbmV3IGppbW15IGpvaW4gODAwMQoxMHMgbG9zcyAwJQ.a9e921da",
        "386ff64ad73cfc43",
    ),
    (
        "w2.LQoxCjI1cwotCjI1cwowcyBwcm90b2NvbCBmbG9vZGluZ0AxIG92ZXIgc3dpbUA0IGluLXR1cm4gcGxhaW4KMHMgbm\
         V3IDQKNXMgcHJvdG9jb2wgcnVtb3JAMSBwdXNoIGZlZWRiYWNrIGNvdW50ZXIgMgo1cyMwIGtpbGwgODAwMQ.4b8acba3",
        "4eac48e481ff8627",
    ),
    (
        "w2.LQoxCjIwcwotCjIwcwowcyBsb3NzIDQwJQowcyBuZXcgYWRhCjBzIG5ldyA5IGpvaW4gYWRh.d6a48b9e",
        "c84cd21dcac3a53b",
    ),
    (
        "w2.LQoxCjIxcwotCjIxcwowcyBuZXcgNAoxcyBsb3NzIDYwJQoxcyBldmVyeSAycyBuZXcgMQ.06060f70",
        "46f65ec0873e8369",
    ),
    (
        "w2.LQoxCjlzCi0KOXMKMHMgbmV3IDU.1f3c5565",
        "36386c7072147afb",
    ),
];

fn opened(link: &str) -> Simulation {
    let link = Link::decode(link).expect(link);
    let mut room = link.begin().expect("it begins");
    room.run_to(link.moment.expect("a moment"))
        .expect("it gets there");
    room.simulation
}

#[test]
fn a_released_link_keeps_its_run_also_when_it_is_shared_again() {
    for (link, fingerprint) in RELEASED {
        let run = opened(link);
        assert_eq!(run.fingerprint().to_string(), fingerprint, "{link}");

        let again = Link::to(&run.recording(), Extent::Moment, None).encode();
        assert!(again.starts_with("w3."));
        assert_eq!(opened(&again).fingerprint(), run.fingerprint(), "{link}");
    }
}

#[test]
fn only_a_link_with_a_join_gains_a_command() {
    let gains = RELEASED.map(|(link, _)| Link::gained_commands(link));
    assert_eq!(gains, [1, 0, 1, 1, 0]);
}

#[test]
fn a_join_is_repeated_only_in_a_recording_of_the_present_version() {
    let agrees = |version: u32| {
        let json = format!(
            r#"{{"watercooler": {version}, "seed": 1, "end": "40s", "commands":
            ["at 0s new 12", "at 10s loss 100%", "at 10s new jimmy join 8001", "at 10s loss 0%"]}}"#
        );
        let recording = Recording::from_json(&json).expect("a recording");
        Simulation::replay(&recording)
            .expect("a run")
            .is_reached(Goal::Agreement)
    };
    assert_eq!([1, 2].map(agrees), [false, true]);
}

#[test]
fn a_released_link_that_lost_a_state_says_that_it_goes_differently() {
    // `protocol rumor`, and later `protocol rumor over cyclon`.
    let lost = "w2.LQoxCjEzcwotCjEzcwowcyBwcm90b2NvbCBydW1vckAxIHB1c2ggZmVlZGJhY2sgY291bnRlciAyCjBzIG5ldyA2Cj\
         NzIHByb3RvY29sIHJ1bW9yQDEgcHVzaCBmZWVkYmFjayBjb3VudGVyIDIgb3ZlciBjeWNsb25AMg.c9041587";
    let notes = |link: &str| LoadedRun::link(link).expect(link).notes;

    assert!(notes(lost).concat().contains("rumor lost its state"));
    assert!(notes(&Link::decode(lost).expect(lost).encode()).is_empty());
    assert!(RELEASED.iter().all(|(link, _)| notes(link).is_empty()));
}

#[test]
fn a_released_recording_that_lost_a_state_says_so_too() {
    let has_note = |version| {
        let commands =
            r#"["at 0s protocol rumor@1", "at 0s new 6", "at 3s protocol rumor@1 over cyclon@2"]"#;
        let text = format!(
            r#"{{"watercooler": {version}, "seed": 1, "end": "9s", "commands": {commands}}}"#
        );
        let opened = LoadedRun::file("run.json", &text).expect("a run");
        opened.notes.concat().contains("rumor lost its state")
    };
    assert_eq!([1, 2].map(has_note), [true, false]);
}

#[test]
fn two_protocol_commands_at_the_start_become_the_chosen_protocol() {
    for (lines, chosen) in [
        (
            "0s protocol flooding over swim; 0s protocol mail over swim",
            Some("set chosen swim"),
        ),
        (
            "0s protocol plumtree; 0s protocol plumtree over hyparview",
            Some("set chosen plumtree"),
        ),
        ("0s protocol plumtree; 5s protocol mail", None),
        ("0s protocol plumtree; 0s new 3", None),
    ] {
        let read = |line| TimedCommand::read(&format!("at {line}")).unwrap();
        let mut commands = Vec::from_iter(lines.split("; ").map(read));
        let gained = super::migrate(&[], &mut commands);
        assert_eq!(
            (gained > 0)
                .then(|| commands[0].command.to_string())
                .as_deref(),
            chosen,
            "{lines}"
        );
    }
}
