//! The command gives the values of each release: fingerprints, figures, verdicts, points and exit statuses.
//!
//! A release's `values.txt` has lines of arguments, each followed by the indented values of its output.
//! `scripts/release/pin-values.mjs` has taken them from that release's command, once, and nothing rewrites them.
//! A value may differ only through `tests/released/output/corrections.txt`.

use std::collections::BTreeMap;
use std::fs;
use std::process::Command;

use serde_json::{Value, json};

use super::{COMMAND, folder};

const INDENT: &str = "    ";

/// Values by their JSON pointers. `/status` is the exit status, and `/0` the first line of the output.
type Values = BTreeMap<String, Value>;

/// Returns the lines of arguments in a file, each with the indented lines below it.
fn blocks(file: &str) -> Vec<(&str, Vec<&str>)> {
    let mut blocks: Vec<(&str, Vec<&str>)> = Vec::new();
    for line in file.lines() {
        if let Some(indented) = line.strip_prefix(INDENT) {
            blocks.last_mut().expect(line).1.push(indented);
        } else if line.starts_with(char::is_alphabetic) {
            blocks.push((line, Vec::new()));
        }
    }
    blocks
}

/// Reads lines like `/0/messages: 31`.
fn values(lines: &[&str]) -> Values {
    let pair = |line: &&str| {
        let (pointer, value) = line.split_once(": ").expect(line);
        (pointer.to_owned(), serde_json::from_str(value).expect(line))
    };
    lines.iter().map(pair).collect()
}

/// Replaces released values with the corrected ones. A correction is a line with its reason, and then lines like `/status: 0 -> 1`.
fn correct(released: &mut Values, correction: &[&str]) {
    let (reason, changes) = correction.split_first().expect("a correction has lines");
    assert!(
        reason.starts_with("wrong because "),
        "a correction begins with its reason, not with {reason}"
    );

    for line in changes {
        let (pointer, change) = line.split_once(": ").expect(line);
        let (old, new) = change.split_once(" -> ").expect(line);
        if old == "all" {
            // The whole part was wrong, such as the figures of a check that had no verdict.
            released.retain(|it, _| it != pointer && !it.starts_with(&format!("{pointer}/")));
        } else {
            let pinned = released.remove(pointer).unwrap_or_default();
            assert_eq!(
                pinned.to_string(),
                old,
                "{line} does not name the released value"
            );
        }
        if new != "any" {
            released.insert(pointer.to_owned(), serde_json::from_str(new).expect(line));
        }
    }
}

/// Returns a pinned argument with the path that its file has today.
///
/// The pins of f7b1473 and ea5b190 name files outside `tests/released/` from one folder higher up, and pins are never edited.
fn relocated(argument: &str) -> String {
    if argument.starts_with("../../../scenarios/") || argument.starts_with("../../data/") {
        format!("../{argument}")
    } else {
        argument.to_owned()
    }
}

/// Runs today's command, and returns its exit status, the number of its lines, and those lines by their indexes.
fn result(release: &str, arguments: &str) -> Value {
    let mut command = Command::new(COMMAND);
    command
        .args(arguments.split(' ').map(relocated))
        .current_dir(folder(release));
    let output = command.output().expect("the command runs");
    let printed = String::from_utf8(output.stdout).expect("output in UTF-8");

    let mut result = json!({ "status": output.status.code(), "lines": printed.lines().count() });
    for (index, line) in printed.lines().enumerate() {
        result[index.to_string()] = if arguments.contains(" --csv") {
            cells(line)
        } else {
            serde_json::from_str(line).expect(line)
        };
    }
    result
}

/// Returns the cells of a row of CSV, up to the first in quotes, which is a sentence.
fn cells(row: &str) -> Value {
    let unquoted = row.split('"').next().unwrap_or_default();
    unquoted.split(',').collect()
}

/// Returns a sentence for each value that a result does not have.
fn differences(expected: &Values, result: &Value) -> Vec<String> {
    let mut sentences = Vec::new();
    for (pointer, released) in expected {
        let today = result.pointer(pointer).unwrap_or(&Value::Null);
        // The pins write the float 2.0 as 2.
        let is_same_float = today.is_f64() && today.as_f64() == released.as_f64();
        if today != released && !is_same_float {
            sentences.push(format!("{pointer}: {released} -> {today}"));
        }
    }
    sentences
}

fn pins(release: &str) -> String {
    fs::read_to_string(folder(release).join("values.txt")).expect(release)
}

fn corrections() -> String {
    fs::read_to_string(folder("corrections.txt")).expect("the corrections")
}

fn check(release: &str) {
    let pins = pins(release);
    let corrections = corrections();
    let corrections = blocks(&corrections);

    let mut broken = String::new();
    for (arguments, lines) in blocks(&pins) {
        let mut expected = values(&lines);
        assert!(
            expected.contains_key("/status"),
            "{arguments} has no values"
        );
        for (_, correction) in corrections.iter().filter(|(it, _)| *it == arguments) {
            correct(&mut expected, correction);
        }

        let differences = differences(&expected, &result(release, arguments));
        if !differences.is_empty() {
            broken += &format!(
                "{arguments}\n{INDENT}{}\n",
                differences.join(&format!("\n{INDENT}"))
            );
        }
    }

    assert!(
        broken.is_empty(),
        "Released values have changed. Restore them, or say in tests/released/output/corrections.txt why they were wrong.\n{broken}"
    );
}

#[test]
fn the_values_of_f7b1473_are_kept() {
    check("f7b1473");
}

#[test]
fn the_values_of_ea5b190_are_kept() {
    check("ea5b190");
}

#[test]
fn the_values_of_8b1c917_are_kept() {
    check("8b1c917");
}

#[test]
fn the_values_of_16dc17a_are_kept() {
    check("16dc17a");
}

#[test]
fn the_values_of_73caa25_are_kept() {
    check("73caa25");
}

#[test]
fn each_correction_belongs_to_one_pinned_command() {
    let releases = ["f7b1473", "ea5b190", "8b1c917", "16dc17a", "73caa25"];
    let pins = releases.map(pins).concat();
    for (arguments, _) in blocks(&corrections()) {
        let count = pins.lines().filter(|line| *line == arguments).count();
        assert_eq!(count, 1, "{arguments}");
    }
}

#[test]
fn a_value_may_differ_only_as_its_correction_says() {
    let mut expected = values(&["/status: 0", "/0/time: 2", "/0/found: true"]);
    let today = json!({ "status": 1, "0": { "time": 2.0, "new": 3 } });
    assert_eq!(
        differences(&expected, &today),
        ["/0/found: true -> null", "/status: 0 -> 1"]
    );

    correct(
        &mut expected,
        &[
            "wrong because it was",
            "/status: 0 -> 2",
            "/0/found: all -> any",
        ],
    );
    assert_eq!(differences(&expected, &today), ["/status: 2 -> 1"]);
}
