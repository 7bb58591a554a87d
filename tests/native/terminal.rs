//! Tests of the command `watercooler`, as a person or another program uses it.

use std::fs;
use std::io::Write as _;
use std::path::Path;
use std::process::{Child, Command, Output, Stdio};

use serde_json::{Value, json};
use watercooler::{Purpose, Seed, Stream};

use crate::cases;

mod check;
mod defaults;
mod find_bug;
mod grade;
mod input;
mod installed;
mod lab;
mod notes;
mod output;
mod run;
mod scripts;

/// Runs the command with a text as standard input.
fn fed(arguments: &[&str], input: &str) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_watercooler"));
    command
        .args(arguments)
        .current_dir(env!("CARGO_TARGET_TMPDIR"));
    let pipes = command.stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut child = pipes
        .stderr(Stdio::piped())
        .spawn()
        .expect("the command runs");
    // Commands that do not read their input may end before it is written.
    let _ = child
        .stdin
        .take()
        .expect("a pipe")
        .write_all(input.as_bytes());
    child.wait_with_output().expect("the command ends")
}

/// Returns the output of a command that succeeds without a note.
fn printed(arguments: &[&str]) -> String {
    let output = fed(arguments, "");
    assert_eq!(text(&output.stderr), "", "{arguments:?}");
    assert_eq!(output.status.code(), Some(0), "{arguments:?}");
    text(&output.stdout).to_owned()
}

/// Returns the error message of a command, without the name of the program.
fn refused(arguments: &[&str], input: &str) -> String {
    let output = fed(arguments, input);
    let said = text(&output.stderr);
    assert_eq!(output.status.code(), Some(2), "{arguments:?}: {said}");
    assert_eq!(text(&output.stdout), "", "{arguments:?}");
    let sentence = said.strip_prefix("watercooler: ").expect(said);
    sentence.trim_end().to_owned()
}

/// Splits a line into arguments at the spaces outside double quotes.
pub(crate) fn arguments(line: &str) -> Vec<&str> {
    let mut arguments = Vec::new();
    for (nth, part) in line.split('"').enumerate() {
        match nth % 2 {
            0 => arguments.extend(part.split_whitespace()),
            _ => arguments.push(part),
        }
    }
    arguments
}

pub(crate) fn text(bytes: &[u8]) -> &str {
    std::str::from_utf8(bytes).expect("output in UTF-8")
}

/// Writes a file into the folder in which the commands run. Tests run in parallel, so each file needs its own name.
fn write(name: &str, content: &str) {
    fs::write(Path::new(env!("CARGO_TARGET_TMPDIR")).join(name), content)
        .expect("a writable folder");
}

/// Parses an output that is one JSON object.
pub(crate) fn object(output: &str) -> Value {
    serde_json::from_str(output).expect(output)
}

fn objects(lines: &str) -> Vec<Value> {
    let objects = lines
        .lines()
        .map(|line| serde_json::from_str(line).expect(line));
    objects.collect()
}

/// Two people who tell each other their favourites once.
const TWO: &str = "set gossip 1s\nlatency 100ms\nnew ada book \"War, and Peace\"\nnew bob book Emma join ada\nrun 1s\n";

#[test]
fn a_line_opens_a_room_and_shows_it() {
    let room = "\
node      favourite          knows the newest favourite of
jimmy:81  A \"good\" book, ÿ?  nobody
0.000 s, round 0. 1 node is up and has nobody to talk to. 0 messages sent, 0 lost.
";
    assert_eq!(
        printed(&["new", "jimmy:81", "book", "A \"good\" book, ÿ?"]),
        room
    );
}

#[test]
fn a_script_from_a_pipe_is_followed_to_its_end() {
    let script = format!("{}kill bob\r\nhelp thaw\r\n", TWO.replace('\n', "\r\n"));
    let output = fed(&[], &script);
    let room = "\
thaw [WHOM]
    lets a frozen node continue, or all frozen nodes
    example: thaw
node      favourite       knows the newest favourite of
ada:8001  War, and Peace  nobody
bob:8002  Emma            (dead)
";
    let said = text(&output.stdout);
    assert!(said.starts_with(room), "{said}");
    assert_eq!((output.status.code(), text(&output.stderr)), (Some(0), ""));
    assert_eq!(
        refused(&["new", "ada"], "run 1s\nkill tod\n"),
        "line 2: there is no node named tod; there is only ada:8001"
    );
    assert!(printed(&[]).contains("Usage: watercooler"), "an empty pipe");
}

#[test]
fn a_run_of_nodes_without_peers_names_the_line_to_type() {
    let alone = "new jimmy:81\nnew tod:82\nrun 5s\n";
    for arguments in [&[][..], &["run", "-"]] {
        let errors = |input: &str| text(&fed(arguments, input).stderr).to_owned();
        assert!(
            errors(alone).contains("Jimmy and Tod know nobody yet. Type: link tod jimmy"),
            "{arguments:?}"
        );
        assert!(!errors(&format!("{alone}link tod jimmy\n")).contains("nobody"));
    }
}

#[test]
fn the_prompt_names_the_usual_command_for_what_it_understands() {
    let output = fed(&["add", "ada"], "book Ada Moby Dick\nstop all\nstart all\n");

    let notes = ["new ada", "book ada \"Moby Dick\"", "restart all"]
        .map(|line| format!("watercooler: taken as: {line}\n"));
    assert_eq!(text(&output.stderr), notes.concat());
    assert!(text(&output.stdout).contains("ada:8001  Moby Dick"));
}

#[test]
fn a_file_that_works_gives_the_same_run_through_a_pipe() {
    const LINES: [&str; 9] = [
        "new A",
        "new A book Dune join B",
        "kill A",
        "restart A",
        "freeze A",
        "link A B",
        "cut A -> B",
        "book A The #1 Agency",
        "run 1s",
    ];
    const NAMES: [&str; 4] = ["ada", "Ada", "grace", "GRACE"];
    let dice = |seed, line| Stream::new(Seed(seed), Purpose::Choice, line);

    let mut compared = 0;
    let mut has_twins = false;
    for seed in 0..150 {
        let mut lines = String::from("new ada\nnew grace\n");
        for line in 0..3 {
            let pick = |nth, count: usize| dice(seed, line).draw(nth).below(count as u32) as usize;
            let command = LINES[pick(0, LINES.len())]
                .split(' ')
                .map(|word| match word {
                    "A" => NAMES[pick(1, NAMES.len())],
                    "B" => NAMES[pick(2, NAMES.len())],
                    word => word,
                });
            let command = Vec::from_iter(command).join(" ");
            let is_planned = !command.starts_with("run") && pick(3, 3) > 0;
            let start = if is_planned {
                format!("at {}s ", 5 + pick(4, 3))
            } else {
                String::new()
            };
            lines += &format!("{start}{command}\n");
        }
        lines += "run 10s\n";

        let as_file = fed(&["link", "-"], &lines);
        if !as_file.status.success() {
            continue;
        }
        let piped = fed(&[], &format!("{lines}save piped-lines.txt\n"));
        assert!(
            piped.status.success() && !text(&piped.stderr).contains("taken as"),
            "{lines}{}",
            text(&piped.stderr)
        );
        assert_eq!(
            text(&fed(&["link", "piped-lines.txt"], "").stdout),
            text(&as_file.stdout),
            "{lines}"
        );
        fs::remove_file(Path::new(env!("CARGO_TARGET_TMPDIR")).join("piped-lines.txt"))
            .expect("it was saved");
        compared += 1;
        has_twins |= lines.matches("Ada").count() > 1 || lines.matches("GRACE").count() > 1;
    }
    assert!(compared > 10 && has_twins, "{compared}");
}

#[test]
fn a_pipe_advises_quotes_and_a_link_names_what_it_leaves_out() {
    for (arguments, lines, says) in [
        (
            &[][..],
            "new ada\nbook ada Frankenstein; or, The Modern Prometheus\n",
            "line 2: a semicolon ends a command",
        ),
        (
            &[],
            "new ada\nbook ada The #1 Ladies Agency\n",
            "write book ada \"The #1 Ladies Agency\"",
        ),
        (
            &["link", "-"],
            "new 3\nsweep ttl 1,2\n",
            "without the file's sweep",
        ),
    ] {
        let output = fed(arguments, lines);
        assert!(
            text(&output.stderr).contains(says),
            "{}",
            text(&output.stderr)
        );
    }
}

#[test]
fn every_verb_of_the_manual_explains_itself() {
    let manual = include_str!("../../docs/commands.md");
    let table = manual
        .split("\n## ")
        .find(|it| it.starts_with("All commands"));
    let rows = table.expect("a section").split("\n| `").skip(1);
    let usages = Vec::from_iter(rows.filter_map(|row| row.split('`').next()));
    assert!(usages.len() > 30, "{usages:?}");
    for usage in usages {
        let verb = usage.split(' ').next().expect(usage);
        let help = printed(&[verb, "--help"]);
        assert!(help.contains(&usage.replace("\\|", "|")), "{verb}: {help}");
    }
}

#[test]
fn every_undo_goes_one_line_further_back() {
    let why = refused(&[], "new ada\nnew bob\nundo\nundo\nundo\n");
    assert_eq!(why, "line 5: there is nothing to undo");
}

#[test]
fn a_planned_command_that_fails_gives_status_1() {
    let output = fed(&["new", "ada"], "at 1s thaw\nrun 2s\n");
    assert_eq!(output.status.code(), Some(1));
    assert_eq!(
        text(&output.stderr),
        "watercooler: at 1s thaw failed: no node is frozen; freeze one first\n"
    );
}

#[test]
fn a_first_line_that_fails_later_gives_status_1_and_its_text_stays_text() {
    let output = fed(&["new ada; at 1s kill tod; run 2s"], "");
    assert_eq!(output.status.code(), Some(1));
    assert!(text(&output.stderr).contains("kill tod"), "{output:?}");
    let why = refused(&["run", "-"], "open \u{1b}]0;evil\u{7}x.csv");
    assert!(!why.trim_end().contains(char::is_control), "{why:?}");
}

#[test]
fn a_run_as_json_has_its_version_its_settings_and_a_seed_that_survives() {
    write("two.txt", TWO);
    let seed = u64::MAX.to_string();
    let run = object(&printed(&[
        "run", "two.txt", "--json", "--seed", &seed, "--set", "loss=5%",
    ]));
    assert_eq!(run["version"], env!("CARGO_PKG_VERSION"));
    assert_eq!(run["seed"], seed);
    assert_eq!(
        (&run["settings"]["gossip"], &run["settings"]["loss"]),
        (&json!("1s"), &json!("5%"))
    );
    // The measures have the names of a sweep's columns.
    let measures = &run["measures"];
    assert_eq!(measures["messages"], run["sent"]);
    assert_eq!(measures["time_s"], 1);
    assert_eq!(measures["first_detection_s"], Value::Null);
}

#[test]
fn a_check_as_json_names_mistakes_even_if_nothing_can_be_simulated() {
    write("mesh.go", "params.D = 100000\n");
    let check = |file: &str, system: &str| {
        let output = fed(
            &["check", file, "--system", system, "--nodes", "4", "--json"],
            "",
        );
        let answer = object(text(&output.stdout));
        (output.status.code(), answer)
    };
    let (status, answer) = check("mesh.go", "gossipsub (Go)");
    assert_eq!(status, Some(1));
    assert_eq!(answer["evidence"], "mistakes_only");
    assert_eq!(answer["recognised"][0]["name"], "D");
    let warning = answer["warnings"][0]["warning"].as_str();
    let expected = "D 100000 is more than Dhi 12: go-libp2p-pubsub since 0.14.3 does not start";
    assert_eq!(warning, Some(expected));
    // Systems that only spread news are simulated too.
    write("lotus.toml", "[Pubsub]\nBootstrapper = false\n");
    let (status, answer) = check("lotus.toml", "Lotus");
    assert_eq!((status, &answer["is_safe"]), (Some(0), &json!(true)));
    assert_eq!(answer["messages_missed"]["median"], 0.0);
    assert!(answer["heard_by_all_s"]["median"].as_f64() > Some(0.0));
}

#[test]
fn a_puzzle_as_json_has_its_fewest_moves_or_null() {
    let narrow = include_str!("../../lessons/puzzles/narrow.txt");
    let check = |file: &str| {
        write("puzzle.txt", file);
        object(text(&fed(&["run", "puzzle.txt", "--json"], "").stdout))["puzzle"].clone()
    };

    let solution = ["at 500ms freeze frances", "at 500ms freeze tony"];
    assert_eq!(
        check(narrow),
        json!({ "fewest_moves": 2, "solution": solution, "ways": 37, "winning_ways": 1, "cannot_tell": null })
    );
    assert_eq!(
        check(&narrow.replace("2 freeze", "1 freeze")),
        json!({ "fewest_moves": null, "solution": null, "ways": 9, "winning_ways": 0, "cannot_tell": null })
    );
}

#[test]
fn the_summary_has_the_book_under_study_and_the_cost_of_the_membership() {
    for topology in ["line", "grid", "cube", "complete"] {
        let summary = printed(&[
            "run",
            "the-florida-assignment",
            "--set",
            &format!("topology={topology}"),
        ]);
        assert!(
            summary.contains("last book  Dune: all heard it after"),
            "{summary}"
        );
    }
    let summary = printed(&["run", "swapping-peers"]);
    assert!(
        summary.contains("are connected. Cyclon has lately sent "),
        "{summary}"
    );
}

#[test]
fn a_run_is_summed_up_for_people() {
    write("summary.txt", &format!("# Two friends\n{TWO}"));
    let summary = "\
Two friends

       time  1.000 s
      nodes  2
  knowledge  everyone has known every favourite since 0.200 s
    traffic  5 messages, 392 B of JSON without headers: 5 delivered
     rumors  2, 2.5 messages of any kind for each; all heard them after 0.100 s (median), 0.100 s at most
       seed  1
fingerprint  1f002b5c9fd16749
";
    assert_eq!(printed(&["run", "summary.txt"]), summary);

    write(
        "large.txt",
        "set topology ring\nset gossip 1s\nnew 40\nrun 5s",
    );
    let large = printed(&["run", "large.txt"]);
    let traffic = large.lines().find(|line| line.contains("traffic"));
    let traffic = traffic.expect("there is a line about traffic");
    let digits = traffic.split(|c: char| !c.is_ascii_digit()).map(str::len);
    assert_eq!(digits.max(), Some(3), "thousands have commas: {traffic}");
}

#[test]
fn the_lab_prints_its_parameters_and_version() {
    let rows = printed(&["lab", "flood", "--runs", "2", "--n", "9", "--csv"]);
    let begin = "experiment,n,loss,topology,seed,metric,mean,sd,runs,violations,version\nflood,9,0,grid,1,reached,1,0,2,0,";
    assert!(rows.starts_with(begin), "{rows}");
}

#[test]
fn tables_of_a_run_are_csv_or_json() {
    write("tables.txt", TWO);
    let knowledge = "\
node,about,favourite,version,is_newest
ada,ada,\"War, and Peace\",1,1
ada,bob,Emma,1,1
bob,bob,Emma,1,1
bob,ada,\"War, and Peace\",1,1
";
    assert_eq!(printed(&["run", "tables.txt", "--knowledge"]), knowledge);
    let known = objects(&printed(&["run", "tables.txt", "--knowledge", "--json"]));
    assert_eq!(
        known[1],
        json!({"node": "ada", "about": "bob", "favourite": "Emma", "version": 1, "is_newest": 1})
    );
    let timeline = printed(&["run", "tables.txt", "--timeline"]);
    let mut lines = timeline.lines();
    assert_eq!(lines.next(), Some("time_s,coverage,sent,new,repeats,lost"));
    assert!(
        lines
            .next_back()
            .is_some_and(|line| line.starts_with("1,1,")),
        "{timeline}"
    );
    let log = printed(&["run", "tables.txt", "--log"]);
    let joined = "0,ada,,,created,ada joined on port 8001.";
    assert!(log.lines().any(|line| line == joined), "{log}");
}

#[test]
fn everything_that_a_sweep_varies_can_be_set() {
    write(
        "set-all.txt",
        "new 5\nprotocol rumor push counter 1\nrun 1s\n",
    );
    let set = |changes: &[&str]| {
        let changes = changes.iter().flat_map(|change| ["--set", change]);
        let arguments: Vec<&str> = ["run", "set-all.txt", "--json"]
            .into_iter()
            .chain(changes)
            .collect();
        object(&printed(&arguments))
    };
    let run = set(&["n=7", "latency=5ms", "fanout=2", "ttl=3", "topology=ring"]);
    assert_eq!(run["nodes"], 7);
    let settings = &run["settings"];
    assert_eq!(
        ["latency", "ttl", "topology", "protocol"].map(|name| settings[name].as_str()),
        [
            "5ms",
            "3",
            "ring",
            "rumor@1 push feedback counter 1 fanout 2"
        ]
        .map(Some)
    );
}

#[test]
fn a_run_comes_from_a_file_a_name_a_link_or_standard_input() {
    let fingerprint = |output: &str| object(output)["fingerprint"].clone();
    let expected = json!("36ac38a0bc41e2ae");
    assert_eq!(
        fingerprint(&printed(&["run", "first-rumor", "--json"])),
        expected
    );
    let link = printed(&["link", "first-rumor"]);
    let address = format!("https://example.org/#{}", link.trim_end());
    assert_eq!(
        fingerprint(&printed(&["run", &address, "--json"])),
        expected
    );
    let scenario = include_str!("../../scenarios/first-rumor.txt");
    let output = fed(&["run", "-", "--json"], scenario);
    assert_eq!(fingerprint(text(&output.stdout)), expected);
}

#[test]
fn a_link_says_that_it_leaves_out_the_question_of_a_lesson() {
    let notes = |file| text(&fed(&["link", "-"], file).stderr).contains("without its question");

    assert!(notes(include_str!("../../lessons/puzzles/narrow.txt")));
    assert!(!notes(include_str!("../../scenarios/first-rumor.txt")));
}

#[test]
fn a_scenario_opens_a_graph_and_its_link_contains_the_graph() {
    write("three friends.csv", "ada,bob\nbob,cyd\n");
    write(
        "open.txt",
        "loss 10%\nopen three friends.csv # mine\nkill ada\nrun 3s\n",
    );
    let output = fed(&["run", "open.txt", "--json"], "");
    let note = "watercooler: open.txt: three friends.csv: 3 nodes and 2 links\n";
    assert_eq!(text(&output.stderr), note);
    let run = object(text(&output.stdout));
    assert_eq!((&run["nodes"], &run["up"]), (&json!(3), &json!(2)));
    let link = fed(&["link", "open.txt"], "");
    let again = object(&printed(&["run", text(&link.stdout).trim_end(), "--json"]));
    assert_eq!(again["fingerprint"], run["fingerprint"]);
    write("open-nothing.txt", "new 3\nopen gone.csv\nkil ada\n");
    let why = refused(&["run", "open-nothing.txt"], "");
    assert!(
        why.starts_with("open-nothing.txt: line 2: gone.csv cannot be read: "),
        "{why}"
    );
    write("open-and-err.txt", "open three friends.csv\nkil ada\n");
    let why = refused(&["run", "open-and-err.txt"], "");
    assert!(
        why.starts_with("open-and-err.txt: line 2: there is no command kil"),
        "{why}"
    );
}

#[test]
fn the_page_says_how_to_open_a_graph() {
    let error = "open friends.csv"
        .parse::<watercooler::Command>()
        .expect_err("no command of the page");
    assert_eq!(
        error,
        "there is no command open; to open a graph on the page, drop its file there; in the terminal, write open FILE on a line of its \
         own in a scenario; a lesson or an exercise needs new and link instead"
    );
}

#[test]
fn wide_letters_stay_in_their_columns() {
    let room = "\
node       favourite  knows the newest favourite of
小明:8001  红楼梦     nobody
bob:8002   Emma       nobody
";
    let output = fed(&[], "new 小明 book \"红楼梦\"\nnew bob book Emma\n");
    let said = text(&output.stdout);
    assert!(said.starts_with(room), "{said}");
}

#[test]
fn a_graph_gossips_until_all_agree() {
    write("pair.csv", "ada,bob\n");
    let output = fed(&["run", "pair.csv", "--json"], "");
    let run = object(text(&output.stdout));
    assert_eq!((&run["coverage"], &run["nodes"]), (&json!(1.0), &json!(2)));
    let figures = "         nodes  2
         links  1
         parts  1: there is a way between all nodes
links per node  1 to 1, mean 1.0
    most links  ada, bob
      distance  up to 1 link, mean 1.0
   weak points  none: no single failure splits it
";
    assert_eq!(printed(&["graph", "pair.csv"]), figures);
}

#[test]
fn an_interrupted_sweep_goes_on_where_it_stopped() {
    let scenario =
        "set gossip 1s\nnew 4\nsweep loss 0%..20% by 20%, latency 50ms, 1s, seeds 2\nrun 2s\n";
    write("sweep-on.txt", scenario);
    let path = Path::new(env!("CARGO_TARGET_TMPDIR"));
    for (name, json) in [("rows.csv", None), ("rows.jsonl", Some("--json"))] {
        let _ = fs::remove_file(path.join(name));
        let arguments = ["sweep", "sweep-on.txt"].into_iter().chain(json);
        let whole = text(&fed(&arguments.clone().collect::<Vec<_>>(), "").stdout).to_owned();
        let into_file: Vec<&str> = arguments.chain(["--output", name]).collect();
        // Nothing, a part of the first line, and a part of a row.
        for length in [0, 9, whole.len() / 2, whole.len()] {
            write(name, &whole[..length]);
            let output = fed(&into_file, "");
            assert_eq!(output.status.code(), Some(0), "{}", text(&output.stderr));
            assert_eq!(
                fs::read_to_string(path.join(name)).ok(),
                Some(whole.clone()),
                "{length}"
            );
        }
        let why = "has other content than the results of this sweep; name another file";
        for other in ["something else\n", "something else"] {
            write(name, other);
            assert_eq!(refused(&into_file, ""), format!("{name} {why}"));
            assert_eq!(
                fs::read_to_string(path.join(name)).ok().as_deref(),
                Some(other)
            );
        }
    }
    let rows = text(&fed(&["sweep", "sweep-on.txt"], "").stdout).to_owned();
    let (heading, rows) = rows.split_once('\n').expect("a heading");
    // Measures of later releases come after those of the first.
    let first = "loss,latency_s,seed,agreed_s,messages,bytes,coverage,refused,time_s,";
    assert!(heading.starts_with(first), "{heading}");
    assert!(
        heading.ends_with(
            ",version,settings,scenario,last_change_s,time_to_agree_s,messages_to_agree"
        ),
        "{heading}"
    );
    assert!(rows.contains("\n0.2,0.05,"), "{rows}");
}

#[test]
fn errors_say_what_to_try() {
    write("a file.txt", TWO);
    cases::check("tests/native/terminal/refused.txt", |line| {
        refused(&arguments(line), "")
    });
}

#[test]
fn every_command_has_help_with_an_example() {
    let all = printed(&["--help"]);
    for task in [
        "run",
        "sweep",
        "lab",
        "graph",
        "grade",
        "link",
        "serve",
        "completions",
    ] {
        assert!(
            all.contains(&format!("\n  {task} ")),
            "{task} is missing: {all}"
        );
        let help = printed(&[task, "--help"]);
        assert!(help.contains(&format!("\n  watercooler {task}")), "{help}");
        assert_eq!(printed(&["help", task]).lines().next(), help.lines().next());
    }
    assert!(
        printed(&["completions", "bash"]).contains("complete -F _watercooler"),
        "bash"
    );
    let version = format!("watercooler {}\n", env!("CARGO_PKG_VERSION"));
    assert_eq!(printed(&["--version"]), version);
}

#[test]
fn errors_keep_their_status_if_nobody_reads_them() {
    let (reader, writer) = std::io::pipe().expect("a pipe");
    drop(reader);
    let mut command = Command::new(env!("CARGO_BIN_EXE_watercooler"));
    let status = command.args(["run", "gone.txt"]).stderr(writer).status();
    assert_eq!(status.expect("the command runs").code(), Some(2));
}

#[test]
fn a_closed_pipe_is_no_error() {
    for arguments in [
        &["help", "language"][..],
        &["run", "first-rumor", "--log"],
        &["--help"],
    ] {
        let (reader, writer) = std::io::pipe().expect("a pipe");
        drop(reader);
        let mut command = Command::new(env!("CARGO_BIN_EXE_watercooler"));
        let child = command
            .args(arguments)
            .stdout(writer)
            .stderr(Stdio::piped());
        let output = child.spawn().and_then(Child::wait_with_output);
        let output = output.expect("the command ends");
        assert_eq!(
            (output.status.code(), text(&output.stderr)),
            (Some(0), ""),
            "{arguments:?}"
        );
    }
}

#[cfg(unix)]
#[test]
fn each_symptom_has_a_command_that_shows_what_to_look_for() {
    let command = env!("CARGO_BIN_EXE_watercooler");
    let sections = Vec::from_iter(
        include_str!("../../docs/symptoms.md")
            .split("```sh\n")
            .skip(1),
    );
    assert_eq!(sections.len(), 7);

    for section in sections {
        let (line, rest) = section.split_once("\n```\n\nLook for \"").expect(section);
        let (wanted, _) = rest.split_once('"').expect(rest);
        let line = line.replace("| watercooler", &format!("| '{command}'"));
        let output = std::process::Command::new("sh")
            .args(["-c", &line])
            .output()
            .expect("a shell");

        let said = String::from_utf8_lossy(&output.stdout);
        assert!(
            matches!(output.status.code(), Some(0 | 1)) && said.contains(wanted),
            "{line}: {said}"
        );
    }
}
