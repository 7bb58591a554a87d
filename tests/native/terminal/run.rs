//! Tests of `watercooler run` and `watercooler link`, with valid and invalid arguments and files.

use std::fs;
use std::path::Path;

use serde_json::{Value, json};
use watercooler::Room;

use super::{arguments, fed, object, text};
use crate::cases;

/// A run with losses, a dead node and a frozen one.
const LIVELY: &str = "# A lively room\nseed 9\nloss 20%\nset gossip 1s\nnew 8\nrun 3s\nkill 8002\nfreeze 8003\nrun 3s\n";

/// Writes a file to run and returns its path. Tests run in parallel, so each file needs its own name.
fn file(name: &str, content: impl AsRef<[u8]>) -> String {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::write(&path, content).expect("a writable folder");
    path.to_str().expect("a path in UTF-8").to_owned()
}

/// Returns the output of a successful run.
fn printed(arguments: &[&str]) -> String {
    super::printed(&[&["run"], arguments].concat())
}

/// Returns the link to the run of a source.
fn link(arguments: &[&str]) -> String {
    let link = super::printed(&[&["link"], arguments].concat());
    link.trim_end().to_owned()
}

/// Returns the JSON of a successful run without notes.
fn summary(arguments: &[&str]) -> Value {
    object(&printed(&[arguments, &["--json"]].concat()))
}

/// Returns the JSON and the notes of a run that ends with the given status.
fn noted(arguments: &[&str], status: i32) -> (Value, Vec<String>) {
    let output = fed(&[&["run"], arguments, &["--json"]].concat(), "");
    assert_eq!(output.status.code(), Some(status), "{arguments:?}");
    let before = format!("{}: ", arguments[0]);
    let note = |line: &str| {
        let note = line.strip_prefix("watercooler: ").expect(line);
        note.strip_prefix(&before).unwrap_or(note).to_owned()
    };
    let notes = text(&output.stderr).lines().map(note).collect();
    (object(text(&output.stdout)), notes)
}

/// Returns the error message of a failed run, without the command's name.
fn refused(arguments: &[&str]) -> String {
    let sentence = super::refused(&[&["run"], arguments].concat(), "");
    assert!(!sentence.contains('\n'), "more than one line: {sentence}");
    assert!(!sentence.ends_with('.'), "a full stop: {sentence}");
    sentence
}

#[test]
fn the_mistakes_of_a_lesson_are_named_and_it_runs_anyway() {
    let lesson =
        "# Two\nnew ada\nrun 1s\n# qestion: Who?\n# about: ada\n# at 1s: {herd}\n# answer: Ada.\n";
    let (summary, notes) = noted(&[&file("misspelt-lesson.txt", lesson)], 0);
    assert_eq!(summary["nodes"], 1);
    let expected = [
        "line 4: a lesson has no line # qestion:; did you mean # question:?",
        "line 6: {herd} is no number; did you mean {heard}?",
    ];
    assert_eq!(notes, expected);
}

#[test]
fn of_several_lessons_all_are_checked_and_the_first_runs() {
    let one = "# One\nseed 1\nnew 2\nrun 1s\n# question: Who?\n# at 1s: Now.\n# answer: Ada.\n";
    let both = format!("{one}# lesson:\n{}", one.replace("Now", "{tme}"));
    let (summary, notes) = noted(&[&file("two-lessons.txt", &both)], 0);
    assert_eq!(summary["nodes"], 2);
    let expected = [
        "line 14: {tme} is no number; did you mean {time}?",
        "all lessons are checked, and the first one runs",
    ];
    assert_eq!(notes, expected);
}

#[test]
fn the_messages_in_the_json_add_up() {
    let file = file("json.txt", LIVELY);
    let printed = printed(&[&file, "--json"]);
    assert_eq!(printed.lines().count(), 1, "{printed}");
    let summary = object(&printed);
    assert_eq!(
        (&summary["refused"], &summary["stopped"]),
        (&json!([]), &Value::Null)
    );
    let number = |name: &str| summary[name].as_u64().unwrap_or_else(|| panic!("{name}"));
    let parts = ["delivered", "lost", "cut", "dead", "dropped", "in_flight"];
    assert_eq!(
        number("sent") + number("duplicated"),
        parts.iter().map(|part| number(part)).sum::<u64>()
    );
    assert_eq!(number("time_us"), 6_000_000);
    assert_eq!((number("nodes"), number("up"), number("frozen")), (8, 7, 1));
    for name in ["lost", "dead", "in_flight", "new", "duplicates", "stale"] {
        assert!(number(name) > 0, "{name} is 0 in {printed}");
    }
    assert_eq!(summary["violations"], Value::Array(Vec::new()));
    let fingerprint = summary["fingerprint"].as_str().unwrap_or_default();
    assert_eq!(fingerprint.len(), 16, "{fingerprint}");
}

#[test]
fn the_built_in_scenarios_run() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("scenarios");
    for entry in fs::read_dir(folder).expect("the built-in scenarios") {
        let path = entry.expect("a scenario").path();
        // src/teaching/lesson/built_in/tests.rs runs the real failures.
        if path.is_dir() {
            continue;
        }
        let summary = summary(&[path.to_str().expect("a path in UTF-8")]);
        let name = path.file_name().and_then(|name| name.to_str());
        // Some scenarios do not converge on purpose: a liar, a latecomer, a rumor that dies early and a deleted book that returns. In one,
        // nodes compute an average and exchange no favourites.
        let is_empty = name == Some("empty-room.txt");
        let is_of_numbers = name == Some("how-many-books.txt");
        let diverging = [
            "one-who-lies.txt",
            "who-comes-late.txt",
            "two-who-keep-it.txt",
            "the-deleted-book.txt",
        ];
        let diverges = name.is_some_and(|name| diverging.contains(&name));
        assert_eq!(summary["nodes"] == 0, is_empty, "{}", path.display());
        assert_eq!(
            summary["converged_at_us"].is_null(),
            is_empty || diverges || is_of_numbers,
            "{}",
            path.display()
        );
        let coverage = summary["coverage"].as_f64().expect("a share");
        let is_as_expected = match (is_empty, diverges) {
            (true, _) => coverage == 0.0,
            _ if is_of_numbers => coverage == 1.0 / 20.0,
            (_, true) => coverage > 0.5 && coverage < 1.0,
            _ => coverage == 1.0,
        };
        assert!(is_as_expected, "{}: {coverage}", path.display());
    }
}

#[test]
fn the_seed_determines_the_run() {
    let file = file("seed.txt", LIVELY);
    let of_file = summary(&[&file]);
    assert_eq!(of_file, summary(&[&file, "--seed", "9"]));
    let other = summary(&[&file, "--seed", "10"]);
    assert_eq!(other["seed"], "10");
    assert_ne!(of_file["fingerprint"], other["fingerprint"]);
    assert_ne!(of_file["sent"], other["sent"]);
    assert_eq!(other, summary(&["--seed=10", &file]));
}

#[test]
fn a_setting_overrides_that_of_the_file() {
    let file = file("set.txt", LIVELY);
    let of_file = summary(&[&file]);
    let quiet = summary(&[&file, "--set", "gossip=off"]);
    assert_eq!(quiet["sent"], 0);
    let short = summary(&[&file, "--set", "gossip=500ms", "--set=ttl=1"]);
    assert_eq!(short["duplicates"], 0, "duplicates with a TTL of 1");
    assert_ne!(short["fingerprint"], of_file["fingerprint"]);
    let ring = summary(&[&file, "--set", "topology=ring", "--set", "peers=0"]);
    let random = summary(&[&file, "--set", "topology=random 3", "--set", "peers=0"]);
    assert!(
        ring["sent"].as_u64() < random["sent"].as_u64(),
        "{ring} {random}"
    );
}

#[test]
fn without_a_log_a_run_may_have_more_nodes() {
    let crowd = "set gossip off\nprotocol rumor push over everyone\nset topology ring\nnew 6000\nset gossip 1s\nbook 8001 Dune\nrun 3s";
    let crowd = file("crowd.txt", crowd);
    let why = refused(&[&crowd]);
    assert!(
        why.contains("the room can hold 5000 nodes and has 0"),
        "{why}"
    );
    let summary = summary(&[&crowd, "--no-log"]);
    assert_eq!(summary["nodes"], 6_000);
    assert_eq!(summary["violations"], json!([]));
    assert!(summary["new"].as_u64() > Some(1), "{summary}");
}

#[test]
fn the_error_for_an_unreadable_file_names_it() {
    let missing = file("missing.txt", "");
    fs::remove_file(&missing).expect("it was just written");
    let sentence = refused(&[&missing]);
    let begins = format!("{missing} cannot be read: ");
    assert!(sentence.starts_with(&begins), "{sentence}");
    assert!(sentence.ends_with("; check its name"), "{sentence}");

    let large = file("large.txt", "\n".repeat(4_000_001));
    assert_eq!(
        refused(&[&large]),
        format!("{large} is larger than 4 MB, the limit; a run usually has a few kB")
    );

    let binary = file("binary.txt", [0xff, 0xfe, 0x00]);
    assert_eq!(
        refused(&[&binary]),
        format!("{binary}: this begins like UTF-16LE but is not; save it again as UTF-8")
    );
}

#[test]
fn the_error_for_an_invalid_file_names_it() {
    cases::check("tests/native/terminal/run/files.txt", |content| {
        let file = file("invalid.txt", content);
        let why = refused(&[&file]);
        why.strip_prefix(&format!("{file}: "))
            .expect(&why)
            .to_owned()
    });
}

#[test]
fn corrected_lines_and_messages_are_noted() {
    let room = "set gossip off\nnew jimmy:81\nnew tod:82\nlink jimmy tod\n";
    for (name, lines, notes) in [
        (
            "as-published.txt",
            "send jimmy {\n  uuid: 'asdijfaojf3232',\n  address: '196.18.1.0'\n  port: '80'\n  ttl: 4 # \
             decremented\n  payload: 'bookname'\n}\n",
            &[
                "line 5: it is not quite JSON, but was read anyway: names without quotes, single quotes, commas missing, comments",
                "line 5: there is no version, so it counts as version 0",
            ][..],
        ),
        (
            "capitals.txt",
            "book tod 'Dune'\nsend jimmy \
             {\"UUID\": \"a1\", \"address\": \"localhost\", \"port\": 82, \"version\": 3, \"ttl\": 4, \"payload\": \"x\"}\n",
            &[
                "line 5: single quotes were taken for double ones",
                "line 6: \"UUID\" was taken for uuid",
                "line 6: localhost is this machine, 127.0.0.1, so it is about the node on port 82",
            ],
        ),
        ("plain.txt", "book tod \"Dune\"\n", &[]),
    ] {
        let file = file(name, format!("{room}{lines}run 2s\n"));
        assert_eq!(noted(&[&file], 0).1, notes, "{name}");
    }
}

#[test]
fn a_file_without_a_run_line_ends_with_its_last_command() {
    let root = env!("CARGO_MANIFEST_DIR");
    let file = format!("{root}/tests/data/cases/lines/blank-before-unit.txt");
    let (summary, notes) = noted(&[&file], 0);
    assert_eq!(summary["nodes"], 3);
    assert_eq!(summary["time_us"], 3_000_000);
    assert_eq!(notes[0], "line 3: 3 s was taken for 3s");
}

// -- links, recordings, moments --

/// Returns the recording of [`LIVELY`], as JSON.
fn recording() -> String {
    let mut room = Room::new(9);
    room.tell(LIVELY).expect("valid commands");
    room.recording().to_json()
}

#[test]
fn a_printed_link_gives_the_same_run() {
    let file = file("print-link.txt", LIVELY);
    let printed = link(&[&file]);
    let of_file = summary(&[&file]);
    assert_eq!(summary(&[&printed]), of_file);
    let address = format!("https://example.org/watercooler/?x#{printed}");
    assert_eq!(summary(&[&address]), of_file);
    assert_eq!(link(&[&printed]), printed);
}

#[test]
fn a_link_without_a_moment_runs_to_its_end() {
    // The commands of a run of 6 s, and its set-up alone.
    let lines = include_str!("../../data/links/w3.txt").lines();
    for (line, time_us) in lines.zip([6_000_000, 0]) {
        let (link, _) = line.split_once(' ').expect(line);
        assert_eq!(summary(&[link])["time_us"], time_us, "{link}");
    }
}

#[test]
fn a_recording_runs_to_its_end() {
    let of_file = summary(&[&file("recorded.txt", LIVELY)]);
    let json = recording();
    for (name, json) in [
        ("recorded.json", json.clone()),
        ("recorded-elsewhere.json", format!("\u{feff}{json}")),
        // The content decides the format, not the name.
        ("recorded-as.txt", json.replace('\n', "\r\n")),
    ] {
        let file = file(name, json);
        assert_eq!(summary(&[&file]), of_file, "{name}");
        let later = summary(&[&file, "--until=8s"]);
        assert_eq!(later["time_us"], 8_000_000);
        assert_eq!(summary(&[&link(&[&file])]), of_file, "{name}");
    }
}

#[test]
fn until_sets_the_end_of_the_run() {
    let file = file("until.txt", LIVELY);
    let at = |moment: &str| summary(&[&file, "--until", moment]);
    assert_eq!(at("0s")["nodes"], 8, "commands at 0 s are included");
    assert_eq!(at("2.5s")["time_us"], 2_500_000);
    assert_eq!(at("2.5s")["up"], 8);
    assert_eq!(at("6s"), summary(&[&file]));
    assert_eq!(
        at("1m")["time_us"],
        60_000_000,
        "later than the end of the file"
    );
    let seeded = summary(&[&file, "--until", "2s", "--seed", "4"]);
    assert_eq!(seeded["seed"], "4");
    assert_eq!(seeded["time_us"], 2_000_000);
}

#[test]
fn budget_prints_the_traffic_of_each_node_and_link() {
    let text = "set gossip off\nset peers 0\nnew ada:81\nnew bob:82\nlink ada bob\nbandwidth 1kB/s queue 0\n\
                send ada {\"uuid\": \"b1\", \"address\": \"10.0.0.9\", \"port\": 9, \"version\": 1, \"ttl\": 2, \"payload\": \"gatsby\"}\n\
                send ada {\"uuid\": \"b2\", \"address\": \"10.0.0.9\", \"port\": 9, \
                \"version\": 2, \"ttl\": 2, \"payload\": \"gatsby\"}\nrun 1s\n";
    let file = file("budget.txt", text);
    assert_eq!(
        printed(&[&file, "--budget"]),
        r#"                                 messages     bytes
                          Sent          4     336 B
                     Delivered          3     252 B
                       Dropped          1      84 B

                by 100ms, from       sent delivered      gone     bytes
                            0s          4         2         1     336 B
                         100ms          0         1         0       0 B

                          node       sent     bytes  was sent     bytes      gone     bytes
                           ada          2     168 B         2     168 B         1      84 B
                           bob          0       0 B         2     168 B         1      84 B

            busiest of 1 links       sent     bytes delivered     bytes      gone     bytes
                    ada -> bob          2     168 B         1      84 B         1      84 B
"#
    );
}

#[test]
fn invalid_options_and_links_give_an_error_message() {
    let good = link(&[&file("options.txt", LIVELY)]);
    file("options.json", recording());
    cases::check("tests/native/terminal/run/refused.txt", |line| {
        refused(&arguments(&line.replace("LINK", &good)))
    });
    let cut = |chars: usize| refused(&[&good[..good.len() - chars]]);
    assert_eq!(cut(1), "the link is damaged; copy it again, whole");
    assert_eq!(cut(9), "the link is cut off; copy it whole");
    assert_eq!(
        refused(&[&good.replacen("w3", "w7", 1)]),
        "the link has version 7, and this Watercooler reads versions up to 3; reload the page, or ask for the run as a file"
    );
}

#[test]
fn a_command_that_is_refused_later_is_reported_and_the_run_goes_on() {
    let commands = ["at 0s new ada", "at 2s kill bob", "at 3s kill ada"];
    let later =
        json!({ "watercooler": 1, "seed": 1, "commands": commands, "end": "5s" }).to_string();
    let lines = "new ada\nat 2s kill bob\nat 3s kill ada\nrun 5s\n";
    for (name, content, line) in [
        ("later.json", &*later, ""),
        ("later.txt", lines, "line 2: "),
    ] {
        let file = file(name, content);
        let (summary, notes) = noted(&[&file], 1);
        assert_eq!(summary["time_us"], 5_000_000, "{summary}");
        assert_eq!(summary["up"], 0, "{summary}");
        let why = "there is no node named bob; there is only ada:8001";
        let note = format!("{line}at 2s kill bob failed: {why}; the run goes on without it");
        assert_eq!(notes, [note]);
        let refused = json!([{ "at_us": 2_000_000, "command": "kill bob", "why": why }]);
        assert_eq!(summary["refused"], refused);
    }

    let output = fed(&["run", "#new ada; at 5s thaw"], "");
    assert_eq!(output.status.code(), Some(1));
    assert_eq!(
        text(&output.stderr),
        "watercooler: the link: line 1: at 5s thaw failed: no node is frozen; freeze one first; the run goes on without it\n"
    );
}

#[test]
fn a_graph_is_recognised_by_its_name_or_by_an_option() {
    let dot = file("friends.dot", "graph { ada -- tod -- flo }");
    let list = file("friends.list", "ada tod\ntod flo\n");
    for arguments in [&[&*dot][..], &[&list, "--graph"]] {
        let (summary, notes) = noted(arguments, 0);
        assert_eq!(summary["nodes"], 3, "{summary}");
        assert_eq!(summary["coverage"], 1.0, "{summary}");
        assert_eq!(notes, ["3 nodes and 2 links"]);
    }
    let broken = file("broken.dot", "graph {\n  ada -- ;\n}");
    assert_eq!(
        refused(&[&broken]),
        format!("{broken}: line 2, column 10: there is ; where a node or a subgraph should be")
    );
    assert_eq!(
        refused(&[&list]),
        format!("{list}: line 1: there is no command ada; try help (column 1)")
    );
}

#[test]
fn imported_graphs_have_the_right_size_and_notes() {
    for (name, size, notes) in [
        ("names-with-spaces.csv", "3 nodes and 3 links", 2),
        ("id-column-first.csv", "3 nodes and 3 links", 2),
        ("excel-sep.csv", "3 nodes and 2 links", 1),
        ("matrix.csv", "5 nodes and 3 links", 3),
        ("adjacency-list.csv", "4 nodes and 3 links", 1),
        ("snap.txt", "3 nodes and 2 links", 1),
        ("tiny.gml", "2 nodes and 1 link", 0),
        ("node-link.json", "2 nodes and 1 link", 0),
        ("labels.graphml", "2 nodes and 1 link", 1),
        ("labels.dot", "2 nodes and 1 link", 1),
        ("doctype.graphml", "2 nodes and 1 link", 0),
    ] {
        let path = format!("{}/tests/data/graphs/{name}", env!("CARGO_MANIFEST_DIR"));
        let (summary, mut noted) = noted(&[&path, "--until", "0s"], 0);
        // The note on nodes without a link is not about the file.
        noted.retain(|note| !note.contains("nobody yet"));
        let nodes = summary["nodes"].to_string();
        assert!(size.starts_with(&format!("{nodes} ")), "{name}: {summary}");
        assert_eq!(noted[0], size, "{name}");
        assert_eq!(noted.len(), 1 + notes, "{name}: {noted:?}");
    }
}

#[test]
fn a_run_with_an_unreachable_goal_prints_the_reason_and_its_figures() {
    let one_way = "set gossip 1h\nset peers 0\nnew ada\nnew bob\nlink ada bob\ncut bob -> ada\n";
    for (name, content, seconds, why) in [
        (
            "nobody.txt",
            "new 3\nkill all\nrun until converged\n",
            0,
            "line 3: no node is up, so nothing will change; restart all brings them back",
        ),
        (
            "one-way.txt",
            &format!("{one_way}run until converged\n"),
            0,
            "line 7: news from bob is stuck: ada is cut off; heal repairs it",
        ),
        // A schedule could remove the obstacle, so the run goes on until the time limit.
        (
            "one-way-and-more.txt",
            &format!("{one_way}every 23h for 1s slow bob 1s\nrun until converged\n"),
            24 * 3_600,
            "line 8: gave up at 24h after 98 events and 48 messages: the room has not converged (3 of 4 favourites \
             known); news from bob is stuck: ada is cut off; heal repairs it; to stop at a fixed time, write run 10s",
        ),
    ] {
        let file = file(name, content);
        let (summary, notes) = noted(&[&file], 0);
        assert_eq!(notes, [format!("{why}; the run stops there")]);
        assert_eq!(
            (&summary["stopped"], &summary["refused"]),
            (&json!(why), &json!([]))
        );
        assert_eq!(summary["time_us"], seconds * 1_000_000_u64);
    }
    // The commands after an unreachable goal are not run.
    let file = file(
        "and-then.txt",
        "new 3\nkill all\nrun until converged\nrestart all\nrun 5s\n",
    );
    let (summary, _) = noted(&[&file], 1);
    let refused =
        json!([{ "at_us": null, "command": "restart all", "why": "the run stopped before it" }]);
    assert_eq!(summary["refused"], refused);
}

#[test]
fn nodes_keep_their_names_with_any_seed() {
    let file = file("names.txt", "new 5\nat 1s kill kiran\nrun 2s\n");
    let with_budget = printed(&[&file, "--budget"]);
    assert!(with_budget.contains(" kiran "), "{with_budget}");
    for seed in ["2", "77"] {
        let run = summary(&[&file, "--seed", seed]);
        assert_eq!((&run["up"], &run["refused"]), (&json!(4), &json!([])));
        assert_eq!(summary(&[&link(&[&file, "--seed", seed])]), run);
    }
}

#[test]
fn a_schedule_without_effect_is_reported() {
    let file = file("in-vain.txt", "new ada\nevery 1s restart ada\nrun 5s\n");
    let (summary, _) = noted(&[&file], 1);
    assert_eq!(summary["refused"][0]["command"], "every 1s restart ada");
}
