//! Exercises, puzzles, cases of bugs and the results of sweeps, as files of the releases.

use std::fs;

use super::{COMMAND, RELEASED, folder, printed};

#[test]
fn an_interrupted_sweep_is_continued_with_the_same_rows() {
    for (name, format) in [("c190ec9.csv", &[][..]), ("c190ec9.jsonl", &["--json"])] {
        let whole = fs::read_to_string(format!("{RELEASED}/sweeps/{name}")).expect(name);
        let output = format!("{}/released-{name}", env!("CARGO_TARGET_TMPDIR"));
        let begun: String = whole.split_inclusive('\n').take(4).collect();
        fs::write(&output, begun).expect("a writable folder");
        let arguments = ["sweep", "sweep.txt", "--output", &output];
        printed(COMMAND, "c190ec9", arguments.iter().chain(format).copied());
        let continued = fs::read_to_string(&output).expect(name);
        assert_eq!(continued.replace(env!("CARGO_PKG_VERSION"), "0.2.0"), whole);
    }
}

#[test]
fn a_saved_case_of_a_bug_still_shows_it() {
    for (release, title) in [
        ("f4a7194", "The script has an error"),
        ("5310be9", "The nodes take too long"),
    ] {
        let output = std::process::Command::new(COMMAND)
            .arg("run")
            .arg(folder(release).join("case.txt"))
            .output()
            .expect("the command runs");
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(
            said.contains(&format!("this run shows a bug. {title}")),
            "{said}"
        );
        assert_eq!(output.status.code(), Some(1));
    }
}

#[test]
fn a_graded_search_still_costs_the_point_of_its_step() {
    let arguments = "run ../5310be9/once.rhai --exercise exercise.txt";
    let said = printed(COMMAND, "68a3b6f", arguments.split(' '));
    for part in [
        "works    Ten values",
        "not yet  Rooms with faults",
        "Points: 0 of 1.",
    ] {
        assert!(said.contains(part), "{said}");
    }
}

#[test]
fn a_puzzle_keeps_its_ways_to_win() {
    for (release, expected) in [("ad1a0a2", [2, 1, 4]), ("c3e9dc5", [2, 1, 11])] {
        let said = printed(COMMAND, release, "run puzzle.txt --json".split(' '));
        let report: serde_json::Value = serde_json::from_str(&said).expect(&said);
        let figures = ["fewest_moves", "winning_ways", "ways"].map(|it| &report["puzzle"][it]);
        assert_eq!(figures, expected, "{release}");
    }
}

#[test]
fn a_graded_search_still_begins_with_its_extreme_rooms() {
    let arguments = "run ../5310be9/once.rhai --exercise ../../exercises/ad1a0a2.txt";
    let said = printed(COMMAND, "ad1a0a2", arguments.split(' '));
    for part in ["A partition separates", "Points: 0 of 1."] {
        assert!(said.contains(part), "{said}");
    }
}

#[test]
fn a_room_keeps_its_limit_of_bytes() {
    let said = printed(
        COMMAND,
        "a183744",
        "run whole.rhai --exercise exercise.txt".split(' '),
    );
    assert!(said.contains("used up its 60,000 bytes"), "{said}");
}

#[test]
fn an_exercise_keeps_its_own_judge() {
    let said = printed(
        COMMAND,
        "f7b1473",
        "run seven.rhai --exercise exercise.txt".split(' '),
    );
    assert!(said.contains("kiran counts 7 peers"), "{said}");
}
