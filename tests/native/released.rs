//! Compatibility tests: the example programs of the first release, unchanged in `tests/released/`, compile against the current library and
//! print the same results. They are from commit 556c16f.

use std::path::Path;
use std::process::Command;

use serde_json::Value;

/// Runs an example of the release and returns the JSON that it prints. Cargo puts its program beside the folder of this test.
fn json(example: &str, arguments: &[&str]) -> Value {
    let test = std::env::current_exe().expect("a test knows where it is");
    let profile = test.parent().and_then(Path::parent).expect("target/debug");
    let name = format!("released-{example}{}", std::env::consts::EXE_SUFFIX);
    let mut command = Command::new(profile.join("examples").join(name));
    let output = command
        .args(arguments)
        .output()
        .expect("cargo test builds the examples");
    let trouble = String::from_utf8_lossy(&output.stderr);
    assert!(
        output.status.success(),
        "{example} {arguments:?}: {trouble}"
    );
    serde_json::from_slice(&output.stdout).expect("it prints JSON")
}

#[test]
fn the_released_runner_prints_the_same_figures() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/scenarios/first-rumor.txt");
    let found = json("headless", &[file, "--json"]);
    assert_eq!(found["fingerprint"], "36ac38a0bc41e2ae");
    assert_eq!(
        (&found["events"], &found["time_us"]),
        (&31.into(), &6_649_134.into())
    );
}

#[test]
fn the_released_lab_gives_the_same_means() {
    let found = json(
        "lab",
        &["demers-table-1", "--n", "12", "--runs", "3", "--json"],
    );
    let means = ["m", "s", "t_ave", "t_last"].map(|name| found["metrics"][name]["mean"].as_f64());
    let expected = [
        1.638_888_888_888_888_8,
        0.166_666_666_666_666_69,
        2.664_141_414_141_414_4,
        4.333_333_333_333_333,
    ];
    assert_eq!(means, expected.map(Some));
}
