//! Results that would mislead without a note or a warning. `tests/released/output/ea5b190/values.txt` pins their values.

use std::fs;
use std::process::Command;

use super::{fed, text};

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/released/output/ea5b190");

/// Returns both outputs of a command that runs in the folder of the inputs.
fn said(line: &str) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_watercooler"));
    command.args(line.split(' ')).current_dir(FOLDER);
    let output = command.output().expect("the command runs");
    [text(&output.stdout), text(&output.stderr)].concat()
}

fn assert_says(line: &str, words: &str) {
    let said = said(line);
    assert!(said.contains(words), "{said}");
}

/// Returns both outputs of a command that reads these lines, in which `hub.csv` is a hub with eight spokes.
fn said_of_hub(arguments: &[&str], lines: &str) -> String {
    let output = fed(
        arguments,
        &lines.replace("hub.csv", &format!("\"{FOLDER}/runs/hub.csv\"")),
    );
    let said = [text(&output.stdout), text(&output.stderr)].concat();
    assert!(output.status.success(), "{said}");
    said
}

fn hub_with_cuts() -> String {
    fs::read_to_string(format!("{FOLDER}/runs/hub-with-cuts.txt")).expect("the scenario")
}

#[test]
fn points_that_a_judge_gives_by_accident_come_with_a_warning() {
    assert_says(
        "run judge/tells-once.rhai --exercise judge/second-judge.txt",
        "replaces the general judge",
    );
    assert_says(
        "run judge/never-sends.rhai --exercise judge/else-right.txt",
        "without sending a message",
    );
    assert_says(
        "grade judge/never-sends.rhai judge/right.rhai --exercise judge/else-right.txt",
        "(first seen with judge/never-sends.rhai)",
    );
    assert_says(
        "run judge/right.rhai --exercise judge/else-right.txt --json",
        "\"warnings\":[]",
    );
}

#[test]
fn a_verdict_on_redis_counts_the_primaries() {
    assert_says(
        "check check/two-primaries.conf --nodes 4",
        "The timers fit: among 4 primaries, a node",
    );
    assert_says(
        "check check/two-primaries.conf --nodes 7",
        "The timers fit: among 4 primaries and their replicas, a node",
    );
}

#[test]
fn nodes_that_talk_beyond_their_graph_get_a_note() {
    const NOTE: &str = "talks beyond the graph";
    assert_says("run runs/graph-is-no-network.txt", "cut a <-> b");
    for membership in ["memberlist", "cyclon", "everyone"] {
        let lines = format!("protocol mail over {membership}\nopen hub.csv\nrun 1m\nrun 1s");
        for arguments in [&["run", "-"][..], &[]] {
            assert_eq!(
                said_of_hub(arguments, &lines).matches(NOTE).count(),
                1,
                "{lines}"
            );
        }
    }

    let three =
        "protocol mail over memberlist; set peers 0; new a; new b; new c; link a b; link b c";
    for lines in [
        "open hub.csv\nrun 1m",
        "open hub.csv\nset peers 8\nrun 1m",
        &hub_with_cuts(),
        &format!("{three}; link c a; run 1m"),
        &format!("{three}; link a b,c; run 1m"),
        &format!("{three}; loss 100% a <-> c; run 1m"),
        &format!("{three}; link a c; new d join a; run 1m"),
        "protocol mail over memberlist; set peers 0; new 5; run 1m",
    ] {
        assert!(!said_of_hub(&["run", "-"], lines).contains(NOTE), "{lines}");
    }
    let unlinked = format!("{three}; link a c; unlink a c; run 1m");
    assert!(said_of_hub(&["run", "-"], &unlinked).contains(NOTE));
}

#[test]
fn a_false_alarm_names_the_missing_news_and_remedies_that_help() {
    let after = |lines: &str| said_of_hub(&["run", "-"], &(hub_with_cuts() + lines));
    let repair = "protocol anti-entropy over memberlist profile wan tcp";

    let said = after("");
    assert!(
        said.contains(
            "the news that g is alive has not reached 8 nodes: g is cut off from 7 nodes; heal"
        ),
        "{said}"
    );
    assert!(
        said.contains("news from a is stuck") && said.contains(repair),
        "{said}"
    );
    assert!(!after("heal; run 5m").contains("Who is alive?"));
    assert!(after(&format!("{repair}; run 5m")).contains("everyone has known every favourite"));
}

#[test]
fn the_log_names_the_setting_that_raises_a_version() {
    assert_says("run runs/empty-script-refutes.txt --log", "set refute off");
    assert!(!said("run runs/empty-script-refutes.txt --log --set refute=off").contains("1000000"));
}

#[test]
fn a_search_says_how_long_its_runs_are() {
    let said = said("find-bug runs/counter-ids.rhai --runs 20");
    assert!(
        said.contains(" s on average") && said.contains("more uptime"),
        "{said}"
    );
}

/// Returns the notes of a run of these lines.
fn notes_of(arguments: &[&str], lines: &str) -> String {
    text(&fed(arguments, lines).stderr).to_owned()
}

const STORM: &str = "a storm: with set dedup off";
const LIMIT: &str = "the simulator's limit";
const FIVE: &str = "set topology complete\nnew 5";

#[test]
fn a_storm_is_named_with_the_limit_that_it_has_hit() {
    let storm = format!("{FIVE}\nset dedup off\nset expire off");

    // The note outlasts the storm.
    let notes = notes_of(
        &["run", "-"],
        &format!("{storm}\nrun 1600ms\nset dedup on\nrun 1s"),
    );
    assert!(notes.contains(STORM), "{notes}");
    assert!(
        notes.contains("the simulator's limit of 250,000 messages in flight"),
        "{notes}"
    );

    for arguments in [&["run", "-"][..], &[]] {
        let notes = notes_of(
            arguments,
            &format!("{storm}\ngossip 8001\nrun 800ms\nrun 100ms"),
        );
        assert_eq!(notes.matches(STORM).count(), 1, "{notes}");
        assert!(!notes.contains(LIMIT), "{notes}");
    }
}

#[test]
fn a_storm_of_nodes_that_forget_is_not_blamed_on_dedup() {
    let lines =
        "new 12\nlatency uniform 50ms..200ms\nrun 5s\nset expire off\nset cache 2\nrun 1500ms";
    let notes = notes_of(&["run", "-"], lines);
    assert!(notes.contains("a storm: nodes forget UUIDs"), "{notes}");
}

#[test]
fn a_limit_is_named_without_a_storm() {
    let lines = format!("set gossip 10ms\n{FIVE}\nfreeze 8001\nrun 10s\nrun 1s");
    for arguments in [&["run", "-"][..], &[]] {
        let notes = notes_of(arguments, &lines);
        assert_eq!(
            notes.matches("limit of 10,000 messages that wait").count(),
            1,
            "{notes}"
        );
        assert!(!notes.contains(STORM), "{notes}");
    }
}

#[test]
fn other_losses_and_other_switches_are_no_storm() {
    for lines in [
        &*format!("{FIVE}\nset expire off"),
        &format!("{FIVE}\nset dedup off\nset ttl 2"),
        &format!("{FIVE}\nloss 50%\nfreeze 8001"),
        &format!("{FIVE}\nbandwidth 1kB/s queue 0"),
        &format!("protocol anti-entropy\n{FIVE}\nset dedup off\nset expire off"),
        "set peers 0\nset topology line\nnew 5\nset dedup off\nset expire off",
    ] {
        assert_eq!(
            notes_of(&["run", "-"], &format!("{lines}\nrun 5s")),
            "",
            "{lines}"
        );
    }
}
