//! Scripts in scenarios and at the prompt.

use serde_json::{Value, json};

use super::{fed, refused, text, write};

const SOLUTION: &str = include_str!("../../protocols/solution.rhai");

/// Runs a scenario with a script. Returns the exit status, the output and the notes.
fn run(script: &str, lines: &str, flags: &[&str]) -> (Option<i32>, String, String) {
    let scenario = format!("new 3\nscript mine\n```\n{script}\n```\n{lines}\n");
    let output = fed(&[&["run", "-"], flags].concat(), &scenario);
    let [printed, notes] = [&output.stdout, &output.stderr].map(|stream| text(stream).to_owned());
    (output.status.code(), printed, notes)
}

#[test]
fn a_mistake_stops_the_run() {
    let script = "fn on_start(b) { wake(1500); }\nfn on_wake(w) { this.books.pop(this.port); }";
    for (lines, flags) in [
        ("run 5s\nkill 8001\nrun 5s", &["--json"][..]),
        (
            "at 5s kill 8001\nrun until converged",
            &["--json", "--no-log"],
        ),
        ("run 5s\nkill 8001", &["--json", "--until", "9s"]),
    ] {
        let (status, printed, notes) = run(script, lines, flags);
        let report: Value = serde_json::from_str(&printed).expect(&printed);
        let sentence = "write .remove(this.port) instead of .pop(this.port)";
        let stopped = format!(
            "the script has an error at 1.500 s: {sentence} (line 2, column 27 of the script)"
        );
        assert_eq!(
            notes,
            format!("watercooler: {stopped}; the run stops there\n")
        );
        assert_eq!((status, &report["time_us"]), (Some(1), &json!(1_500_000)));
        assert_eq!(report["stopped"], stopped);
        let mistake = json!({ "sentence": sentence, "line": 2, "column": 27 });
        assert_eq!(report["script"]["mistake"], mistake);
        assert_eq!(report["refused"][0]["command"], "kill 8001");
    }
}

#[test]
fn an_invariant_is_a_rule_also_if_the_script_calls_it() {
    let script = "fn invariant() { \"I know \" + this.books.len() }\nfn on_timer() { print(this.invariant()); }";
    let (status, _, notes) = run(script, "run 3s", &[]);
    assert!(status == Some(1) && notes.contains("I know"), "{notes}");
    let rule = "fn invariant() { now() < 1000 }\nfn on_timer() { print(this.invariant()); }";
    assert_eq!(run(rule, "run 5s", &[]).0, Some(1));
}

#[test]
fn a_warning_fails_nothing_and_a_broken_invariant_does() {
    let typo = SOLUTION.replace("known.version", "known.verison");
    let (status, printed, notes) = run(&typo, "run 5s", &["--json"]);
    let report: Value = serde_json::from_str(&printed).expect(&printed);
    assert!(
        notes.starts_with("watercooler: warning: the field verison is missing"),
        "{notes}"
    );
    assert_eq!(
        (status, &report["script"]["warnings"][0]["line"]),
        (Some(0), &json!(15))
    );
    let (status, printed, notes) = run("fn invariant() { now() < 1 }", "run 5s", &["--json"]);
    let report: Value = serde_json::from_str(&printed).expect(&printed);
    assert!(notes.contains("broke the script's invariant"), "{notes}");
    assert_eq!(
        (status, &report["script"]["broken_invariant"]["line"]),
        (Some(1), &json!(1))
    );
}

#[test]
fn knowledge_is_what_the_script_believes() {
    let lines = "run 5s\nkill 8001\nrestart 8001\nrun 0s";
    let (_, printed, _) = run(SOLUTION, lines, &["--knowledge"]);
    assert_eq!(printed.lines().count(), 1 + 1 + 3 + 3, "{printed}");
}

#[test]
fn the_prompt_loads_a_script_and_explains_its_run() {
    write("prompt script.rhai", SOLUTION);
    let room = "new ada; new bob join ada; new cy join bob; run 1s";
    let said = |lines: &str| {
        let output = fed(&[], &format!("{room}\n{lines}"));
        assert_eq!(
            (text(&output.stderr), output.status.code()),
            ("", Some(0)),
            "{lines}"
        );
        text(&output.stdout).to_owned()
    };
    let load = "open prompt script.rhai";
    for (lines, says) in [
        (
            format!("{load}\nstep"),
            "At 1.000 s ada ran on_start: lines 5, 6, 7, 8.",
        ),
        (
            "script prompt script.rhai\nstep 40".to_owned(),
            "ran on_message: lines 11, 12",
        ),
        (
            "script own \"prompt script.rhai\"\nstep round\nshow ada".to_owned(),
            "this.port = \"8001\"",
        ),
        (
            "kill bob\nlog bob 1".to_owned(),
            "At 1.000 s bob was killed",
        ),
        ("kill bob\nlog 1".to_owned(), "bob was killed"),
        (
            format!("{load}\nrun 5s\nwhy ada knows cy"),
            "The way it came:",
        ),
        (
            format!("{load}\nrun 5s\nwhy"),
            "Everyone knows every favourite.",
        ),
        (
            "isolate cy; book cy Emma; run 5s\nwhy ada".to_owned(),
            "(isolate cy, at 1.000 s)",
        ),
    ] {
        let printed = said(&lines);
        assert!(printed.contains(says), "{lines}: {printed}");
    }
    write("prompt-wrong.rhai", "\nfn on_timer() { null }");
    for (line, says) in [
        (
            "open prompt-wrong.rhai",
            "prompt-wrong.rhai: nothing is (): write () instead of null (line 2, column 17)",
        ),
        ("script nothing.rhai", "nothing.rhai"),
        ("why ada tod", "there is no node named tod"),
        ("log ada x", "write log, log 50"),
        ("step 0", "write step, step 10"),
        ("show ada", "only a node that runs a script"),
    ] {
        let why = refused(&[], &format!("{room}\n{line}"));
        assert!(why.contains(says), "{line}: {why}");
    }
}

#[test]
fn a_mistake_stops_time_at_the_prompt() {
    write(
        "prompt-late.rhai",
        "fn on_start(b) { wake(1500); } fn on_wake(w) { throw \"late\"; }",
    );
    for until in ["5s", "until converged"] {
        let output = fed(&[], &format!("new 3\nopen prompt-late.rhai\nrun {until}"));
        let notes = text(&output.stderr);
        assert!(
            notes.contains("the script has an error at 1.500 s: late"),
            "{notes}"
        );
        assert_eq!(output.status.code(), Some(1));
    }
}

#[test]
fn each_example_learns_a_rumor_that_a_person_hands_over() {
    let send = r#"send 8001 {"uuid": "a1", "address": "127.0.0.1", "port": "80", "version": 3, "ttl": 4, "payload": "Handed over"}"#;
    for name in ["flooding", "infect-and-die", "anti-entropy"] {
        let path = format!("{}/protocols/{name}.rhai", env!("CARGO_MANIFEST_DIR"));
        let script = &std::fs::read_to_string(path).expect(name);
        let (status, printed, notes) = run(
            script,
            &format!("run 1s\n{send}\nrun 20s"),
            &["--knowledge"],
        );
        assert_eq!((status, &*notes), (Some(0), ""), "{name}");
        assert_eq!(
            printed.matches("Handed over").count(),
            3,
            "{name}: {printed}"
        );
    }
}

#[test]
fn clock_says_that_a_script_does_not_notice_it() {
    for line in [&["run", "-"][..], &[]] {
        for script in ["", "script mine\n```\nfn on_timer() { }\n```\n"] {
            let output = super::fed(line, &format!("new 2\n{script}clock 8002 30s\nrun 1s\n"));
            let warnings = super::text(&output.stderr).matches("a script's clock cannot be wrong");
            assert_eq!(
                warnings.count(),
                usize::from(!script.is_empty()),
                "{line:?}"
            );
        }
    }
}
