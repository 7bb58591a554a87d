//! Tests of where results go: files of sweeps, full disks, pipes, spreadsheets and terminals.

use std::fs::{self, File};
use std::path::{Path, PathBuf};

use super::{arguments, fed, object, refused, text, write};

const SWEEP: &str = "new 4\nloss 5%\nsweep loss 0%, 20%, seeds 2\nrun 2s\n";

fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).join(name)
}

fn read(name: &str) -> String {
    fs::read_to_string(path(name)).expect(name)
}

/// Runs a command that succeeds, and returns its output and its notes.
fn done(line: &str, input: &str) -> (String, String) {
    let output = fed(&arguments(line), input);
    let notes = text(&output.stderr).to_owned();
    assert_eq!(output.status.code(), Some(0), "{line}: {notes}");
    (text(&output.stdout).to_owned(), notes)
}

fn sorted(table: &str) -> Vec<&str> {
    let mut lines: Vec<&str> = table.lines().collect();
    lines.sort_unstable();
    lines
}

#[test]
fn the_file_of_another_scenario_is_refused() {
    for (name, json) in [("other.csv", ""), ("other.jsonl", "--json")] {
        let (whole, _) = done(&format!("sweep - {json}"), SWEEP);
        let line = format!("sweep - {json} --output {name}");
        let other = "has the results of another scenario or version";
        let more = "has runs that are not part of this sweep";
        for (before, after, why) in [
            ("new 4", "new 5", other),
            ("run 2s", "run 3s", other),
            ("run 2s", "at 1s kill 8001\nrun 2s", other),
            ("new 4", "seed 99\nnew 4", more),
            ("seeds 2", "seeds 1", more),
        ] {
            for rows in [&whole, &whole[..whole.len() - 9]] {
                write(name, rows);
                let said = refused(&arguments(&line), &SWEEP.replace(before, after));
                assert_eq!(said, format!("{name} {why}; name another file"), "{after}");
                assert_eq!(read(name), rows);
            }
        }
    }
}

#[test]
fn json_is_not_added_to_a_table() {
    write("table.csv", &done("sweep -", SWEEP).0);
    let said = refused(&arguments("sweep - --json --output table.csv"), SWEEP);
    assert!(said.starts_with("table.csv has other content"), "{said}");
}

#[test]
fn rows_that_would_be_the_same_are_kept() {
    for (name, json) in [("same.csv", ""), ("same.jsonl", "--json")] {
        let (before, _) = done(&format!("sweep - {json}"), SWEEP);
        for changed in [
            format!(
                "# A title\n\n{}",
                SWEEP.replace("2s", "2000ms # long enough")
            ),
            SWEEP.replace("loss 5%", "loss 7%"),
            SWEEP.replace("seeds 2", "seeds 3"),
            SWEEP.replace("0%, 20%", "0%, 10%, 20%"),
        ] {
            write(name, &before);
            let line = format!("sweep - {json} --output {name}");
            done(&line, &changed);
            let (whole, _) = done(&format!("sweep - {json}"), &changed);
            assert!(read(name).starts_with(&before), "{changed}");
            assert_eq!(sorted(&read(name)), sorted(&whole), "{changed}");
            assert!(done(&line, &changed).1.contains("already has all"));
        }
    }
}

#[test]
fn shards_combine_to_a_file_that_can_be_continued() {
    let shard = |part| done(&format!("sweep - --shard {part}/3"), SWEEP).0;
    let rows = |part| {
        shard(part)
            .split_once('\n')
            .expect("a heading")
            .1
            .to_owned()
    };
    let (whole, _) = done("sweep -", SWEEP);
    assert_eq!(shard(1) + &rows(2) + &rows(3), whole);
    write("shards.csv", &(shard(3) + &rows(1)));
    done("sweep - --output shards.csv", SWEEP);
    assert_eq!(sorted(&read("shards.csv")), sorted(&whole));
}

#[test]
fn each_row_names_its_own_protocol_and_a_file_that_names_the_first_is_continued() {
    let scenario = "protocol rumor\nnew 4\nsweep counter 3, 5, 7, seeds 1\nrun 3s";
    let (table, _) = done("sweep -", scenario);
    let rows: Vec<&str> = table.split_inclusive('\n').collect();
    for (row, option) in rows[1..]
        .iter()
        .zip([" counter 3", " counter 5", " counter 7"])
    {
        assert!(row.contains(option), "{row}");
    }

    let begun = rows[..3].concat().replace(" counter 5", " counter 3");
    write("options.csv", &begun);
    done("sweep - --output options.csv", scenario);
    assert_eq!(read("options.csv"), begun + rows[3]);
}

#[test]
fn a_part_of_a_sweep_draws_no_conclusion() {
    // The few runs of this shard would not separate the two values, but all runs do.
    let scenario = "new 8\nsweep loss 0%, 90%, seeds 10\nrun 3s";
    assert_eq!(done("sweep - --shard 2/3", scenario).1, "");
}

#[test]
fn runs_and_sweeps_tell_of_what_they_do_not_use() {
    const LATE: &str = "set topology links only the nodes of a later line like new 12";
    write("weighted.csv", "source,target,weight\nada,bob,1\n");

    for (commands, note, is_said) in [
        ("new 3\nset topology line", LATE, true),
        ("new 3\nset topology line\nnew bob", LATE, true),
        ("new 3\nset topology line\nnew 2 join 8001", LATE, true),
        ("set topology line\nnew 3", LATE, false),
        ("new 3\nset topology line\nnew 3", LATE, false),
        ("open weighted.csv", "the column weight left out", true),
    ] {
        write(
            "unused.txt",
            &format!("{commands}\nsweep loss 0%, seeds 1\nrun 1s"),
        );
        for line in ["run unused.txt", "sweep unused.txt"] {
            let (_, notes) = done(line, "");
            assert_eq!(notes.contains(note), is_said, "{line}, {commands}: {notes}");
        }
    }
}

#[test]
fn a_file_of_an_earlier_release_is_continued_in_its_columns() {
    for (name, json, whole) in [
        ("earlier.csv", "", include_str!("earlier.csv")),
        ("earlier.jsonl", "--json", include_str!("earlier.jsonl")),
    ] {
        for length in [whole.len() * 2 / 3, whole.len()] {
            write(name, &whole[..length]);
            let (_, notes) = done(&format!("sweep - {json} --output {name}"), SWEEP);
            assert!(notes.contains("has rows of another release"), "{notes}");
            // A file with rows of both versions is continued too.
            done(&format!("sweep - {json} --output {name}"), SWEEP);
            assert_eq!(
                read(name).replace(env!("CARGO_PKG_VERSION"), "0.2.0"),
                whole
            );
        }
    }
}

#[test]
fn a_file_that_ends_with_the_scenario_is_continued_in_its_columns() {
    for (name, json, end) in [("short.csv", "", "\n"), ("short.jsonl", "--json", "}\n")] {
        let (today, _) = done(&format!("sweep - {json}"), SWEEP);
        let shorten = |line: &str| line.rsplitn(4, ',').last().expect(line).to_owned() + end;
        let whole: String = today.lines().map(shorten).collect();
        assert!(
            whole.contains("scenario") && !whole.contains("last_change_s"),
            "{whole}"
        );

        write(name, &whole[..whole.len() * 2 / 3]);
        let line = format!("sweep - {json} --output {name}");
        let (_, notes) = done(&line, SWEEP);
        assert!(!notes.contains("another release"), "{notes}");
        assert_eq!(read(name), whole);

        let said = refused(&arguments(&line), &SWEEP.replace("run 2s", "run 3s"));
        assert!(said.contains("another scenario"), "{said}");
    }
}

#[test]
fn a_sweep_in_which_no_run_agrees_names_the_fault() {
    let (_, notes) = done("sweep -", &SWEEP.replace("loss 5%", "isolate 8002"));
    assert!(
        notes.contains("the room is split; try the file without the split"),
        "{notes}"
    );
}

#[test]
fn a_file_that_another_release_began_is_continued() {
    for (name, json) in [("begun.csv", ""), ("begun.jsonl", "--json")] {
        let (whole, _) = done(&format!("sweep - {json}"), SWEEP);
        let line = format!("sweep - {json} --output {name}");
        let begun = whole[..whole.len() * 2 / 3].replace(env!("CARGO_PKG_VERSION"), "0.3.0");
        write(name, &begun);
        let (_, notes) = done(&line, SWEEP);
        assert!(notes.contains("has rows of another release"), "{notes}");
        assert_eq!(
            read(name).replace("0.3.0", env!("CARGO_PKG_VERSION")),
            whole
        );
        write(name, &begun.replace("flooding@1", "flooding@0"));
        let said = refused(&arguments(&line), SWEEP);
        assert!(said.contains("another scenario or version"), "{said}");
    }
}

#[test]
fn a_file_is_refused_if_another_release_has_measured_a_run_differently() {
    let (whole, _) = done("sweep -", SWEEP);
    let whole = whole.replace(env!("CARGO_PKG_VERSION"), "0.3.0");
    let lines = Vec::from_iter(whole.lines());
    let columns = Vec::from_iter(lines[0].split(','));

    // Measures stand on both sides of the columns about the scenario.
    for measure in ["first_detection_s", "messages_to_agree"] {
        let column = columns.iter().position(|name| *name == measure);
        let mut cells = Vec::from_iter(lines[2].split(','));
        cells[column.expect(measure)] = "103";
        let changed = whole.replace(lines[2], &cells.join(","));

        for rows in [&changed, &changed[..changed.len() - 9]] {
            write("measured.csv", rows);
            let output = fed(&arguments("sweep - --output measured.csv"), SWEEP);
            let said = text(&output.stderr);
            assert_eq!(output.status.code(), Some(2), "{measure}: {said}");
            assert!(said.contains("has other results than"), "{said}");
            assert_eq!(read("measured.csv"), rows);
        }
    }
}

#[test]
fn a_second_writer_is_refused_until_the_first_has_ended() {
    use std::io::Write as _;
    use std::process::{Command, Stdio};

    write("locked.csv", "");
    let mut command = Command::new(env!("CARGO_BIN_EXE_watercooler"));
    command
        .args(["sweep", "-", "--output"])
        .arg(path("locked.csv"));
    let first = command.stdin(Stdio::piped()).spawn();
    let mut first = first.expect("the command runs");
    let endless = SWEEP
        .replace("run 2s", "run 2400h")
        .replace("new 4", "new 40");
    let input = first.stdin.take();
    input
        .expect("a pipe")
        .write_all(endless.as_bytes())
        .expect("it reads");
    // The heading is written after the file is locked.
    while read("locked.csv").is_empty() {
        assert_eq!(first.try_wait().ok(), Some(None), "the first sweep runs");
        std::thread::yield_now();
    }
    let second = fed(&arguments("sweep - --output locked.csv"), SWEEP);
    first.kill().and_then(|()| first.wait()).expect("it ends");
    let why = "watercooler: another sweep is writing to locked.csv; wait until it ends, or name another file\n";
    assert_eq!((second.status.code(), text(&second.stderr)), (Some(2), why));
    done("sweep - --output locked.csv", SWEEP);
    assert_eq!(read("locked.csv"), done("sweep -", SWEEP).0);
}

#[cfg(target_os = "linux")]
#[test]
fn a_full_disk_is_an_error() {
    write("full.txt", SWEEP);
    write("full.csv", "ada,bob\n");
    write("full.rhai", "");
    let command = Path::new(env!("CARGO_BIN_EXE_watercooler"));
    for line in [
        "watercooler sweep full.txt",
        "watercooler sweep full.txt --json",
        "watercooler sweep full.txt --output /dev/full",
        "watercooler run full.txt",
        "watercooler run full.txt --log",
        "watercooler run full.rhai",
        "watercooler link full.txt",
        "watercooler graph full.csv",
        "watercooler lab",
        "watercooler new 3",
        "watercooler completions bash",
        "watercooler help",
        "watercooler help kill",
        "watercooler --help",
        "watercooler --version",
        "watercooler",
    ] {
        let words = arguments(line);
        let full = File::options().write(true).open("/dev/full");
        let output = std::process::Command::new(command.with_file_name(words[0]))
            .args(&words[1..])
            .current_dir(path(""))
            .stdout(full.expect("a device that is always full"))
            .output()
            .expect(line);
        let said = text(&output.stderr);
        assert_eq!(output.status.code(), Some(2), "{line}: {said}");
        assert!(
            said.contains("cannot be written: No space"),
            "{line}: {said}"
        );
    }
}

#[cfg(unix)]
#[test]
fn pipes_and_devices_are_only_written() {
    let (whole, _) = done("sweep -", SWEEP);
    assert_eq!(done("sweep - --output /dev/stdout", SWEEP).0, whole);
    assert_eq!(done("sweep - --output /dev/null", SWEEP).0, "");
    let fifo = path("rows.fifo");
    let _ = fs::remove_file(&fifo);
    let made = std::process::Command::new("mkfifo").arg(&fifo).status();
    assert!(made.expect("mkfifo runs").success());
    let reader = std::thread::spawn(|| read("rows.fifo"));
    done("sweep - --output rows.fifo", SWEEP);
    assert_eq!(reader.join().ok(), Some(whole));
    // A reader that leaves ends the sweep, whose rows would not fit into the pipe.
    let reader = std::thread::spawn(|| File::open(fifo).is_ok());
    let many = SWEEP.replace("seeds 2", "seeds 1000");
    assert_eq!(done("sweep - --output rows.fifo", &many).1, "");
    assert_eq!(reader.join().ok(), Some(true));
}

#[test]
fn a_title_is_no_formula() {
    let room = "new ada book \"=1+1\"\nrun 1s\n";
    let (table, _) = done("run - --knowledge", room);
    assert_eq!(table.lines().nth(1), Some("ada,ada,'=1+1,1,1"));
    let (json, _) = done("run - --knowledge --json", room);
    assert_eq!(object(&json)["favourite"], "=1+1");
}

#[cfg(unix)]
#[test]
fn no_escape_sequence_of_the_input_is_printed() {
    const RAW: &str = "x\u{1b}[31m\u{9b}0m\u{7}\u{202e}y";
    const WRITTEN: &str = r"x\u001b[31m\u009b0m\u0007\u202ey";
    let message = format!(
        r#"{{"uuid":"{WRITTEN}","address":"10.0.0.1","port":"80","version":1,"ttl":3,"payload":"{WRITTEN}"}}"#
    );
    let script = format!(r#"fn on_timer() {{ print("{WRITTEN}"); throw "{WRITTEN}"; }}"#);
    let scenario = format!(
        "# {RAW}\nnew 3\nscript mine\n```\n{script}\n```\nbook 8001 \"{WRITTEN}\"\nsend 8002 {message}\nkill 8003\n\
         at 1s book 8003 \"{WRITTEN}\"\nrun 2s\n"
    );
    write(&format!("{RAW}.txt"), &scenario);
    write(&format!("{RAW}.csv"), &format!("{RAW},bob\nbob,cyd\n"));
    write(
        &format!("{RAW}.rhai"),
        &script.replace("on_timer()", "on_start(book)"),
    );
    let _ = fs::remove_file(path(&format!("{RAW}.saved")));
    for line in [
        "run X.txt",
        "run X.txt --json",
        "run X.txt --log",
        "run X.txt --log --json",
        "run X.txt --knowledge",
        "run X.txt --budget",
        "run X.csv",
        "run X.rhai",
        "run X.rhai --json",
        "run X.gone",
        "link X.txt",
        "sweep X.txt",
        "graph X.csv",
        "graph X.csv --json",
        "lab X",
        "help X",
        "save X.saved",
        "",
    ] {
        let output = fed(&arguments(&line.replace('X', RAW)), &scenario);
        let all = [text(&output.stdout), text(&output.stderr)].concat();
        let is_unsafe = |c: char| c.is_control() && c != '\n' || c == '\u{202e}';
        assert!(
            !all.is_empty() && !all.contains(is_unsafe),
            "{line}: {all:?}"
        );
    }
    let graded = fed(&["run", &format!("{RAW}.rhai"), "--json"], "");
    assert_eq!(object(text(&graded.stdout))["file"], format!("{RAW}.rhai"));
}

#[test]
fn a_sweep_blames_no_split_that_may_have_healed_and_not_only_the_dead() {
    let notes = |rest| {
        done(
            "sweep -",
            &format!(
                "set peers 0; set topology line; new 6\nsweep ttl 1,2, seeds 1\n{rest}; run 20s"
            ),
        )
        .1
    };

    let healed = notes("at 15s heal; run until 8002 knows 8001; isolate 8001");
    assert!(!healed.contains("split"), "{healed}");
    let killed = notes("kill 8006");
    assert!(killed.contains("no run converged"), "{killed}");
}
