//! Scenarios that give the right result under default settings, or a status that says why they have none.

use serde_json::Value;

use super::{fed, object, refused, text};

fn report(lines: &str) -> Value {
    object(text(&fed(&["run", "-", "--json"], lines).stdout))
}

fn summary(lines: &str) -> String {
    text(&fed(&["run", "-"], lines).stdout).to_owned()
}

fn status(command: &str, lines: &str) -> Option<i32> {
    fed(&[command, "-"], lines).status.code()
}

#[test]
fn a_protocol_from_the_command_line_keeps_the_membership_of_the_file() {
    let file = "protocol flooding over swim helpers 1\nnew ada\nnew 4 join ada\nrun 10s\nkill ada\nrun 60s";
    let output = fed(&["run", "-", "--json", "--set", "protocol=rumor"], file);
    let report = object(text(&output.stdout));

    let protocols = report["settings"]["protocol"].as_str().expect("a text");
    assert!(
        protocols.starts_with("rumor@")
            && protocols.contains("swim")
            && protocols.contains("helpers 1"),
        "{protocols}"
    );
    assert!(report["measures"]["all_detected_s"].is_number());
}

#[test]
fn a_rider_adds_bytes_and_no_message() {
    let room = "new ada\nnew 4 join ada\nrun 60s";
    let riding = report(&format!("protocol piggyback over swim\n{room}"));
    let count = |field: &str| riding[field].as_u64().expect(field);

    assert!(count("riders") > 50);
    assert_eq!(count("sent"), count("control"));
    assert_eq!(
        count("sent") + count("riders"),
        count("delivered") + count("in_flight")
    );
    assert!(summary(&format!("protocol piggyback over swim\n{room}")).contains(" riders"));
}

#[test]
fn a_node_that_is_forgotten_and_taken_back_was_detected_at_first() {
    let room = |cleanup| {
        format!(
            "set gossip 1s\nprotocol mail over heartbeat fail 8 cleanup {cleanup}\nnew 10\nrun 20s\nkill 8003\nrun 200s"
        )
    };
    let first = |cleanup| report(&room(cleanup))["measures"]["first_detection_s"].as_f64();

    assert!(first(8).is_some_and(|seconds| (7.0..10.0).contains(&seconds)));
    assert_eq!(first(8), first(1_000));
    let said = summary(&room(8));
    assert!(
        said.contains("back as alive") && !said.contains("not noticed"),
        "{said}"
    );
    assert!(!summary(&room(1_000)).contains("back as alive"));
}

#[test]
fn a_line_that_only_looks_like_an_expectation_is_refused() {
    let why = refused(&["run", "-"], "new 4\nrun 5s\n# expect no bug");
    assert!(
        why.contains("line 3") && why.contains("write # expect: no bug"),
        "{why}"
    );
}

#[test]
fn the_reported_topology_is_that_of_the_nodes() {
    for (lines, topology) in [
        ("new 12\nset topology line", "random 1"),
        (
            "set topology ring\nnew 6\nset topology line\nnew 2 join 8001",
            "ring",
        ),
        ("new ada\nset topology line", "random 1"),
        ("new ada\nset topology line\nnew 5", "line"),
        ("set topology line", "line"),
    ] {
        let report = report(&format!("{lines}\nrun 1s"));
        assert_eq!(report["settings"]["topology"], topology, "{lines}");
    }
}

#[test]
fn a_run_beyond_a_limit_of_the_simulator_is_no_result() {
    let room = |freeze: &str, sweep: &str| {
        format!(
            "set gossip 10ms\nset topology complete\nnew 6\nfreeze 8001\n{sweep}\nrun {freeze}\nthaw 8001\nrun 1s"
        )
    };
    let sweep = "sweep ttl 4, 5, seeds 1";

    assert_eq!(status("run", &room("10s", "")), Some(1));
    // The limit is reached after 4.2 s.
    for freeze in ["1s", "2s", "3s", "3.5s", "4s"] {
        assert_eq!(status("run", &room(freeze, "")), Some(0), "{freeze}");
    }
    assert_eq!(status("sweep", &room("1s", sweep)), Some(0));

    let output = fed(&["sweep", "-"], &room("10s", sweep));
    assert_eq!(output.status.code(), Some(2));
    assert_eq!(text(&output.stdout).lines().count(), 1, "only the heading");
    assert!(text(&output.stderr).contains("the simulator's limit of 10,000 messages"));
}

#[test]
fn a_sweep_with_a_refused_command_fails_as_a_run_does() {
    let file = |port| format!("new 3\nat 1s kill {port}\nsweep n 3, 5, seeds 1\nrun 2s");

    assert_eq!(status("sweep", &file(8005)), Some(1));
    assert_eq!(status("sweep", &file(8003)), Some(0));
}

#[test]
fn a_file_of_results_is_continued_only_if_its_scenario_means_the_same() {
    // The hashes are those of 1.5.0.
    for (room, hash, is_the_same) in [
        ("protocol rumor\nnew 4", "abbed852b38ed3db", true),
        ("protocol mail over swim\nnew 4", "ffbad03f2bf16336", true),
        (
            "protocol mail over swim\nnew 4\nprotocol rumor",
            "f786c45ef30930a8",
            false,
        ),
        ("new ada\nnew 3 join ada", "4c39617ec53cdffa", false),
        (
            "set retry-join on\nnew ada\nnew 3 join ada",
            "a33a5b6fcf45da19",
            true,
        ),
        (
            "protocol piggyback over swim\nnew 4",
            "2fd92adefd725c9d",
            false,
        ),
    ] {
        let output = fed(
            &["sweep", "-"],
            &format!("{room}\nsweep ttl 3, seeds 1\nrun 1s"),
        );
        assert_eq!(text(&output.stdout).contains(hash), is_the_same, "{room}");
    }
}
