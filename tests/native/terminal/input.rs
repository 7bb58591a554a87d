//! Tests of what all commands do with their input: encodings, and links in place of files.

use std::fs;
use std::path::Path;

use super::{fed, printed, refused, text};

/// Writes a file into the folder in which the commands run, and returns its name.
fn file<'a>(name: &'a str, bytes: &[u8]) -> &'a str {
    fs::write(Path::new(env!("CARGO_TARGET_TMPDIR")).join(name), bytes).expect(name);
    name
}

/// `Ольга,Борис` and `Борис,Пётр` in windows-1251.
const RUSSIAN: &[u8] =
    b"\xce\xeb\xfc\xe3\xe0,\xc1\xee\xf0\xe8\xf1\r\n\xc1\xee\xf0\xe8\xf1,\xcf\xb8\xf2\xf0\r\n";

#[test]
fn a_russian_graph_from_windows_keeps_its_names() {
    let output = fed(&["graph", file("input-names.csv", RUSSIAN)], "");
    assert!(text(&output.stdout).contains("Борис"), "{output:?}");
}

#[test]
fn every_command_names_a_guessed_encoding_once() {
    let graph = file("input-guess.csv", RUSSIAN);
    let opens = file("input-opens.txt", b"open input-guess.csv\nrun 1s\n");
    let scenario = file("input-guess.txt", b"# J\xfcrgen\nnew 3\nrun 1s\n");
    let settings = file(
        "input-guess.conf",
        b"# J\xfcrgen\ncluster-enabled yes\ncluster-node-timeout 5000\n",
    );
    let homework = file("input-homework.txt", b"J\xfcrgen\n");
    let script = file("input-guess.rhai", b"// J\xfcrgen\nfn on_timer() { }\n");
    let link = "?lesson=bridge&homework=week-3";

    for (arguments, name, encoding) in [
        (&["graph", graph][..], graph, "windows-1251"),
        (&["graph", graph, "--json"], graph, "windows-1251"),
        (&["run", opens], graph, "windows-1251"),
        (&["run", scenario], scenario, "windows-1252"),
        (
            &["find-bug", scenario, "--runs", "1"],
            scenario,
            "windows-1252",
        ),
        (&["run", script], script, "windows-1252"),
        (&["check", settings], settings, "windows-1252"),
        (
            &["grade", homework, "--homework", link],
            homework,
            "windows-1252",
        ),
    ] {
        let output = fed(arguments, "");
        let all = [text(&output.stderr), text(&output.stdout)].concat();
        let note = format!("{name}: it is not in UTF-8, and was read as {encoding};");
        assert!(text(&output.stderr).contains(&note), "{arguments:?}: {all}");
        assert_eq!(
            all.matches("not in UTF-8").count(),
            1,
            "{arguments:?}: {all}"
        );
    }
}

#[test]
fn a_link_of_check_is_sent_to_the_page() {
    let comments: String = (0..300)
        .map(|line| format!("# {}\n", line * 7_919))
        .collect();
    let settings = format!("{comments}cluster-enabled yes\ncluster-node-timeout 5000\n");
    let link = printed(&[
        "check",
        file("input-link.conf", settings.as_bytes()),
        "--link",
    ]);
    let link = link.trim();
    let address = format!(
        "http://127.0.0.1:8080/#{}",
        link.rsplit('#').next().expect(link)
    );

    for command in ["run", "check", "graph", "find-bug"] {
        for given in [link, &address] {
            let why = refused(&[command, given], "");
            assert!(
                why.starts_with("this is a link of Check, which only the page opens;"),
                "{command}: {why}"
            );
        }
    }
}

#[test]
fn a_message_of_five_fields_is_news_of_the_node_on_its_port() {
    let run = |origin: &str| {
        let message =
            format!(r#"{{"uuid": "a1", {origin}, "version": 3, "ttl": 4, "payload": "Emma"}}"#);
        let output = fed(
            &["run", "-", "--json"],
            &format!("new 3\nsend 8001 {message}\nrun 1s\n"),
        );
        assert_eq!(output.status.code(), Some(0), "{output:?}");
        output.stdout
    };
    let of_node = run(r#""address": "127.0.0.1", "port": 8002"#);
    assert_eq!(run(r#""port": 8002"#), of_node);
    assert_eq!(run(r#""originating_port": 8002"#), of_node);
    assert_ne!(run(r#""address": "196.18.1.0", "port": 8002"#), of_node);
}
