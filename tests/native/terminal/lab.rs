//! Tests of `watercooler lab` and `watercooler sweep`, with valid and invalid arguments.

use std::path::Path;
use std::process::{Command, Output};

use serde_json::{Value, json};

/// Runs the command with a number of threads.
fn watercooler(arguments: &str, cores: u32) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_watercooler"));
    command.args(arguments.split_whitespace());
    command.env("RAYON_NUM_THREADS", cores.to_string());
    command.output().expect("the command runs")
}

fn printed(arguments: &str, cores: u32) -> String {
    let output = watercooler(arguments, cores);
    let trouble = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{arguments}: {trouble}");
    String::from_utf8(output.stdout).expect("it prints text")
}

/// Returns the error message for arguments that must be refused.
fn refused(arguments: &str) -> String {
    let output = watercooler(arguments, 1);
    assert_eq!(output.status.code(), Some(2), "{arguments}");
    assert!(output.stdout.is_empty(), "{arguments}");
    let trouble = String::from_utf8_lossy(&output.stderr);
    trouble.strip_suffix('\n').expect("a whole line").to_owned()
}

#[test]
fn every_listed_experiment_gives_its_measures_without_a_violation() {
    let list = printed("lab", 1);
    let (experiments, parameters) = list.split_once("\nParameters:\n").expect(&list);
    for option in experiments.split(' ').filter(|word| word.starts_with("--")) {
        assert!(parameters.contains(&format!("  {option} ")), "{option}");
    }

    let names = experiments.lines().filter(|line| !line.starts_with(' '));
    let names = Vec::from_iter(names.filter_map(|line| line.split(' ').next()));
    assert!(names.contains(&"demers-table-1"), "{list}");
    for name in names {
        let text = printed(&format!("lab {name} --n 12 --runs 3 --json"), 2);
        let found: Value = serde_json::from_str(&text).expect(&text);
        assert_eq!(
            (&found["experiment"], &found["runs"], &found["violations"]),
            (&json!(name), &json!(3), &json!(0))
        );
        assert_eq!(found["parameters"]["n"], 12);
        let metrics = found["metrics"].as_object().expect("metrics by name");
        let is_measured = |of: &Value| of["mean"].is_number() && of["sd"].is_number();
        assert!(
            !metrics.is_empty() && metrics.values().all(is_measured),
            "{text}"
        );
    }
}

/// The expected values are the output of release 556c16f.
#[test]
fn an_experiment_keeps_its_means() {
    let text = printed("lab demers-table-1 --n 12 --runs 3 --json", 2);
    let found: Value = serde_json::from_str(&text).expect(&text);
    let means = ["m", "s", "t_ave", "t_last"].map(|name| found["metrics"][name]["mean"].as_f64());
    let expected = [
        1.638_888_888_888_888_8,
        0.166_666_666_666_666_69,
        2.664_141_414_141_414_4,
        4.333_333_333_333_333,
    ];
    assert_eq!(means, expected.map(Some));
}

#[test]
fn the_result_depends_on_the_seed_and_not_on_the_number_of_cores() {
    let one = printed("lab demers-table-1 --n 100 --k 2 --runs 7 --csv", 1);
    assert_eq!(
        one,
        printed("lab demers-table-1 --n 100 --k 2 --runs 7 --csv", 2)
    );
    assert_ne!(
        one,
        printed(
            "lab demers-table-1 --n 100 --k 2 --runs 7 --csv --seed 2",
            1
        )
    );
}

/// Writes a file for the lab and returns its path.
fn file(name: &str, text: &str) -> String {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, text).expect("a writable folder");
    path.to_str().expect("a path in UTF-8").to_owned()
}

#[test]
fn the_shards_of_a_sweep_add_up_to_the_whole() {
    let text = "seed 3\nset gossip 1s\nnew 8\nprotocol rumor push feedback counter 1\nbook 8001 \"Dune\"\n\
                sweep loss 0%..40% by 20%, fanout 1..2, seeds 3\nrun until converged\n";
    let path = file("sweep.txt", text);
    let whole = printed(&format!("sweep {path}"), 1);
    assert_eq!(
        whole,
        printed(&format!("sweep {path}"), 2),
        "the result depends on the number of cores"
    );
    let rows: Vec<&str> = whole.lines().collect();
    let heading = rows[0];
    // Measures of later releases come after those of the first.
    let first = "loss,fanout,seed,agreed_s,messages,bytes,coverage,refused,time_s,";
    assert!(heading.starts_with(first), "{heading}");
    assert_eq!(rows.len(), 1 + 3 * 2 * 3);
    for parts in [1, 4, 18, 30] {
        let mut all = format!("{heading}\n");
        for part in 1..=parts {
            let share = printed(&format!("sweep {path} --shard {part}/{parts}"), 2);
            let rest = share.strip_prefix(&format!("{heading}\n"));
            all += rest.expect("a heading in every shard");
        }
        assert_eq!(all, whole, "{parts} shards");
    }
}

#[test]
fn an_invalid_sweep_gives_an_error_message() {
    let none = file("no-sweep.txt", "new 3\nrun 1s\n");
    let wrong = file(
        "wrong-sweep.txt",
        "new 3\nsweep ttl 1..2, fanout 1..2\nrun 1s\n",
    );
    for (arguments, sentence) in [
        (
            format!("sweep {none}"),
            "no-sweep.txt: there is no sweep in it; write one before its run",
        ),
        (
            format!("sweep {wrong}"),
            "wrong-sweep.txt: line 2: ttl 1, fanout 1: fanout is a protocol option",
        ),
        (format!("sweep {none}.gone"), "cannot be read"),
    ] {
        let trouble = refused(&arguments);
        assert!(trouble.contains(sentence), "{trouble}");
    }
}

#[test]
fn invalid_arguments_give_an_error_message() {
    crate::cases::check("tests/native/terminal/lab/refused.txt", refused);
}

#[test]
fn phi_counts_standard_deviations_under_the_normal_law() {
    let found: Value =
        serde_json::from_str(&printed("lab phi --law normal --runs 1 --json", 1)).expect("JSON");
    let threshold = found["metrics"]["threshold"]["mean"]
        .as_f64()
        .expect("a number");
    // A share of 10^-8 of a normal distribution lies beyond 5.612 standard deviations.
    assert!((threshold - 5.612).abs() < 0.001, "{threshold}");
}
