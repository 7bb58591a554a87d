//! Tests of `watercooler find-bug`, and of `watercooler run` with the scenarios that it finds.

use std::fs;
use std::path::Path;
use std::process::Command;

use super::{fed, object, printed, refused, text, write};

const LAST_WINS: &str = include_str!("../../bugs/last-wins.rhai");

#[test]
fn a_found_scenario_fails_until_the_script_is_mended() {
    write("last-wins.rhai", LAST_WINS);
    let on_cores = |cores| {
        let output = Command::new(env!("CARGO_BIN_EXE_watercooler"))
            .args([
                "find-bug",
                "last-wins.rhai",
                "--faults",
                "reorder",
                "--json",
            ])
            .env("RAYON_NUM_THREADS", cores)
            .current_dir(env!("CARGO_TARGET_TMPDIR"))
            .output()
            .expect("the command runs");
        assert_eq!((output.status.code(), text(&output.stderr)), (Some(1), ""));
        object(text(&output.stdout))
    };
    let found = on_cores("1");
    assert_eq!(found, on_cores("5"));
    assert_eq!(
        (&found["found"], &found["nodes"]),
        (&true.into(), &2.into())
    );
    assert_eq!(found["kind"], "older-version");

    let scenario = found["scenario"].as_str().expect("a text");
    let again = fed(&["run", "-"], scenario);
    assert_eq!(again.status.code(), Some(1));
    for sentence in found["explanation"].as_array().expect("a list") {
        let said = text(&again.stderr);
        assert!(said.contains(sentence.as_str().expect("a text")), "{said}");
    }
    write("case.rhai.txt", scenario);
    assert_eq!(fed(&["run", "case.rhai.txt"], "").stderr, again.stderr);
    let mended = fed(
        &["run", "-"],
        &scenario.replace("version != known", "version > known"),
    );
    assert_eq!(text(&mended.stderr), "watercooler: this run shows no bug\n");
    assert_eq!(mended.status.code(), Some(0));

    let linked = fed(
        &["run", found["link"].as_str().expect("a text"), "--json"],
        "",
    );
    let violations = object(text(&linked.stdout))["violations"].to_string();
    assert!(violations.contains("No version goes back"), "{violations}");
}

#[test]
fn an_expectation_fails_a_run_however_it_is_spelt() {
    const ROOM: &str = "set ttl 1\nset topology ring\nnew 8\nrun 2s";

    for (comment, status, says) in [
        ("# Expect: no bug.", 1, "this run shows a bug"),
        ("# expect: no bugs", 2, "line 5"),
        ("# expects: no bug", 2, "line 5"),
    ] {
        let output = fed(&["run", "-"], &format!("{ROOM}\n{comment}\n"));

        let said = text(&output.stderr);
        assert_eq!(output.status.code(), Some(status), "{comment}: {said}");
        assert!(said.contains(says), "{comment}: {said}");
    }
}

#[test]
fn a_script_in_windows_1252_is_searched() {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("windows-1252.rhai");
    let code = include_bytes!("../../../protocols/anti-entropy.rhai");
    fs::write(path, [&b"// J\xfcrgen\r\n"[..], code].concat()).expect("a writable folder");
    let output = fed(&["find-bug", "windows-1252.rhai", "--runs", "2"], "");
    assert_eq!(output.status.code(), Some(0), "{}", text(&output.stderr));
    assert!(
        text(&output.stdout).starts_with("No bug found"),
        "{output:?}"
    );
}

#[test]
fn without_a_bug_it_says_what_was_tried_and_shards_share_the_runs() {
    write("right.txt", "protocol anti-entropy\n");
    let said = printed(&["find-bug", "right.txt", "--runs", "12"]);
    assert!(
        said.starts_with("No bug found in anti-entropy.\n12 runs in rooms of up to 3 nodes: "),
        "{said}"
    );
    let messages = |shard| {
        let found = object(&printed(&[
            "find-bug",
            "right.txt",
            "--runs",
            "12",
            "--json",
            "--shard",
            shard,
        ]));
        assert!(
            found["found"] == false && found["scenario"].is_null(),
            "{found}"
        );
        found["tried"]["messages"].as_u64().expect("a number")
    };
    assert_eq!(messages("1/2") + messages("2/2"), messages("1/1"));
}

#[test]
fn a_script_that_outgrows_large_rooms_does_not_pass_unless_they_are_left_out() {
    let hoard = "fn on_timer() { if this.books.len() > 10 { let a = []; a.pad(900, #{ k: 1 }); for i in 0..9 { this[`a${i}`] = a; } }";
    let code =
        include_str!("../../../protocols/anti-entropy.rhai").replace("fn on_timer() {", hoard);
    let search = [
        "find-bug", "-", "--faults", "none", "--runs", "300", "--shard", "3/6",
    ];
    let all = fed(&search, &code);
    let said = text(&all.stdout);
    let advice = text(&all.stderr);
    assert!(
        said.starts_with("Cannot tell.\nNo bug was found in rooms of up to 10 nodes. But in "),
        "{said}"
    );
    assert!(
        all.status.code() == Some(2) && advice.ends_with("or give --nodes 10\n"),
        "{advice}"
    );
    let small = fed(&[&search[..], &["--nodes", "10"]].concat(), &code);
    assert_eq!(small.status.code(), Some(0));
}

#[test]
fn bad_input_is_refused() {
    for (options, input, why) in [
        (
            "--faults los",
            "",
            "--faults los: there is no fault los; did you mean loss?",
        ),
        (
            "--runs 0",
            "",
            "--runs 0: it is a whole number from 1 to 1000000000",
        ),
        (
            "--nodes 65",
            "",
            "--nodes 65: it is a whole number from 2 to 64",
        ),
        ("--json", "seed 3", "standard input: it has no commands"),
        ("--json", "fn on_timer( {", "(line 1, column 14)"),
        ("--runs 1 --shard 1/2", "new 3", "this shard has no runs"),
    ] {
        let arguments: Vec<&str> = ["find-bug", "-"]
            .into_iter()
            .chain(options.split(' '))
            .collect();
        let said = refused(&arguments, input);
        assert!(said.contains(why), "{said}");
    }
}

#[test]
fn it_names_the_faults_and_the_topology_that_it_leaves_out_and_how_to_get_them() {
    let tells_only_its_own = r#"const QUESTION = "sum";
        fn on_start(book) { this.own = 0; this.known = #{}; }
        fn on_request(request) { this.own += request.value; }
        fn on_timer() { for peer in this.peers { send(peer, this.own); } }
        fn on_message(m, from) { this.known[from] = max(m, this.known.get(from, 0)); }
        fn answer() { this.own + this.known.values().sum() }"#;
    write(
        "all-peers.txt",
        &format!(
            "set gossip 1s\nset topology complete\nscript mine\n```\n{tells_only_its_own}\n```\n"
        ),
    );

    let any_topology = fed(&["find-bug", "all-peers.txt", "--runs", "60"], "");
    assert_eq!(any_topology.status.code(), Some(1));
    assert!(text(&any_topology.stderr).contains("add --keep-topology"));

    let kept = fed(
        &[
            "find-bug",
            "all-peers.txt",
            "--runs",
            "60",
            "--keep-topology",
        ],
        "",
    );
    assert_eq!((kept.status.code(), text(&kept.stderr)), (Some(0), ""));
    let untried =
        "Not tried: restart, amnesia, crash, join and lag. To try them too, give --faults all\n";
    assert!(text(&kept.stdout).ends_with(untried));

    write("no-topology.txt", "protocol anti-entropy\n");
    let refusal = fed(&["find-bug", "no-topology.txt", "--keep-topology"], "");
    assert!(text(&refusal.stderr).contains("no topology to keep"));
}
