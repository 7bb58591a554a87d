//! Tests of `watercooler check`: its links, and input that it cannot answer.

use std::fs;
use std::path::Path;
use std::process::Command;

use watercooler::internal::check::safety::{LINK, Question};

/// Checks a configuration in a file of that name; returns the exit status, the output and the errors.
fn check(name: &str, text: &str, options: &str) -> (Option<i32>, String, String) {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR"));
    fs::write(folder.join(name), text).expect("a writable folder");
    let output = Command::new(env!("CARGO_BIN_EXE_watercooler"))
        .args(["check", name])
        .args(options.split(' '))
        .current_dir(folder)
        .output()
        .expect("the command runs");
    let text = |bytes| String::from_utf8(bytes).expect("output in UTF-8");
    let status = output.status.code();
    (status, text(output.stdout), text(output.stderr))
}

#[test]
fn a_link_has_the_question_and_no_text_of_the_file() {
    let text = "requirepass invented\ncluster-node-timeout 500\n";
    let (status, link, errors) = check("check-link.conf", text, "--link --nodes 6");
    assert_eq!((status, &*errors), (Some(0), ""));
    let link = link.trim_end().strip_prefix(LINK).expect("a link");
    let question = Question::of_link(link).expect("it is whole");
    let settings: Vec<&str> = question.text.lines().skip(1).collect();
    assert_eq!(settings, ["cluster-node-timeout = 500"]);
    assert_eq!(question.system.as_deref(), Some("Redis, Valkey"));
    assert_eq!(question.given.nodes, 6);
}

#[test]
fn a_question_without_an_answer_has_status_two() {
    let akka = "akka.cluster.failure-detector.acceptable-heartbeat-pause = 1h";
    let consul = "gossip_lan { probe_interval = \"8h\" }";
    for (text, options, expected) in [
        (consul, "--nodes 3", "gives rounds of 8h"),
        (consul, "--link", "gives rounds of 8h"),
        ("ProbeInterval = 1000000000", "--json", "cannot be read as"),
        (akka, "--nodes 3", "did not tell a crashed node"),
        ("consul", "--loss 100%", "choose a loss below 100%"),
        ("consul", "--loss NaN", "write it like 1%"),
        ("consul", "--nodes 0", "it can be 3 to 500"),
        ("consul", "--nodes 4294967295", "it can be 3 to 500"),
        ("consul", "--pause 2400h", "can pause for up to 1h"),
    ] {
        let (status, output, errors) = check("check-unanswered.txt", text, options);
        assert_eq!(status, Some(2), "{text} {options}: {errors}");
        assert!(errors.contains(expected), "{errors}");
        assert_eq!(errors.lines().count(), 1, "{errors}");
        assert!(!output.contains("Safe in"), "{output}");
    }
}

#[test]
fn control_characters_and_invisible_ones_are_never_printed() {
    const HIDDEN: [char; 5] = ['\u{1b}', '\u{7}', '\u{9b}', '\u{7f}', '\u{202e}'];
    let odd = String::from_iter(HIDDEN);
    let text = format!(
        "gossip_lan {{\n probe_interval = \"a{odd}b\"\n \"c{odd}\" = 1\n}}\n\"d{odd}\" = 1\n"
    );
    for options in ["--nodes 3", "--json", "--pause 1@", "--system @", "--@"] {
        let options = options.replace('@', &odd);
        let (status, output, errors) = check("check-\u{202e}.hcl", &text, &options);
        assert_eq!(status, Some(2), "{options:?}");
        let all = format!("{output}{errors}");
        assert!(!all.contains(HIDDEN) && !all.contains("\\u"), "{all:?}");
    }
}
