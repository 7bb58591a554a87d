use std::path::PathBuf;

use super::prelude::*;
use super::*;
use crate::check::configuration::Found;
use crate::check::configuration::keys::accepted;
use crate::check::configuration::keys::{CONCEPTS, Concept};

mod hostile;
mod pasting;

/// Configurations as people write them, each followed by what is read from it.
const FILE: &str = "tests/data/configurations.md";

/// Reads a configuration. An empty text stands for the defaults, and an empty `system` is found from the text.
pub(crate) fn read(text: &str, system: &str) -> Configuration {
    let defaults = "fact.has-the-defaults = true";
    let text = if text.is_empty() { defaults } else { text };
    Configuration::read(text, Some(system).filter(|it| !it.is_empty())).expect(text)
}

/// Checks that a generated file is up to date; `BLESS=1` updates it.
fn compare(file: &str, text: &str, actual: &str) {
    if std::env::var_os("BLESS").is_some() {
        std::fs::write(file, actual).expect("the file can be written");
    }
    assert!(actual == text, "{file} is out of date; BLESS=1 updates it");
}

pub(crate) fn examples() -> Vec<&'static str> {
    let parts = include_str!("../../../tests/data/configurations.md").split("\n```");
    let fences = parts.skip(1).step_by(4);
    let codes = fences.filter_map(|fence| Some(fence.split_once('\n')?.1));
    codes.collect()
}

/// Returns what is read from a configuration, with its doubts and the cures for its failures.
fn report(text: &str) -> String {
    let config = match Configuration::read(text, None) {
        Ok(config) => config,
        Err(why) => return why,
    };
    let mut report = config.to_string();
    for pool in config.pools() {
        for doubt in pool.doubts() {
            report += &format!("\nDoubt: {}.", doubt.sentence);
        }
        for failure in pool.failures() {
            report += &match failure.fix.map(|(name, value)| pool.paste(name, value)) {
                Some(fix) => format!("\nFails. {:?}:\n{}", fix.place, fix.line),
                None => "\nFails.".to_owned(),
            };
        }
    }
    report
}

#[test]
fn configurations_are_read_and_their_mistakes_named() {
    let text = std::fs::read_to_string(FILE).expect("the file is there");
    let mut parts = text.split("\n```");
    let mut actual = parts.next().unwrap_or_default().to_owned();
    // A configuration, the text below it, its report, and the text up to the next one.
    while let Some(fence) = parts.next() {
        let (_, code) = fence.split_once('\n').expect("a fence has a language");
        let after = parts.nth(2);
        let report = report(code);
        let after = after.unwrap_or_default();
        let report = report.trim_end();
        actual += &format!("\n```{fence}\n```\n\n```text\n{report}\n```{after}");
    }
    compare(FILE, &text, &actual);
}

#[test]
fn amounts_are_read_in_every_notation() {
    use Amount::{Flag, Number, Time};
    for (text, expected) in [
        ("1s", Time(1_000.0)),
        ("\"500ms\"", Time(500.0)),
        ("1h30m", Time(5_400_000.0)),
        ("2 * time.Second", Time(2_000.0)),
        ("time.Minute", Time(60_000.0)),
        ("Duration::from_millis(700)", Time(700.0)),
        ("3 seconds", Time(3_000.0)),
        ("0.7", Number(0.7)),
        ("65_536", Number(65_536.0)),
        ("off", Flag(false)),
        ("time.Second * 5", Time(5_000.0)),
        ("time.Second / 2", Time(500.0)),
        ("time.Duration(3) * time.Second", Time(3_000.0)),
        ("time.Minute + 30*time.Second", Time(90_000.0)),
        ("std::time::Duration::from_secs(2 * 60)", Time(120_000.0)),
        ("NonZeroU8::new(4).unwrap()", Number(4.0)),
        ("60 * 1000", Number(60_000.0)),
        ("1 << 20", Number(1_048_576.0)),
    ] {
        assert_eq!(Amount::read(text), expected, "{text}");
    }
    let others = "10.0.0.5|0,2s|15,000|abc|-5s|5 s s|5 *|5M|2 * timeout|seconds|time.Second * time.Second|Duration::new(5, 0)|max(5)";
    for text in others.split('|') {
        assert_eq!(Amount::read(text), Amount::Word(text.to_owned()));
    }
}

#[test]
#[rustfmt::skip]
fn each_system_has_its_own_units_and_defaults() {
    for (system, text, name, millis) in [
        ("Akka", "akka.cluster.failure-detector.acceptable-heartbeat-pause = 500", "acceptable-pause", 500.0),
        ("Akka", "-Dakka.cluster.failure-detector.acceptable-heartbeat-pause=\"10 s\"", "acceptable-pause", 10e3),
        ("memberlist", "ProbeInterval = 2000000000", "probe-interval", 2e3),
        ("memberlist", "c := memberlist.DefaultLocalConfig()", "probe-timeout", 200.0),
        ("Hazelcast", "hazelcast.max.no.heartbeat.seconds=6", "failure-timeout", 6e3),
        ("Redis", "CONFIG SET cluster-node-timeout 6", "failure-timeout", 6.0),
        ("Consul", "reconnect_timeout = \"0s\"", "forget-timeout", 72.0 * 3.6e6),
        ("Serf", "{\"profile\": \"wan\"}", "probe-interval", 5e3),
        ("Loki", "", "gossip-interval", 200.0),
        ("Tempo", "", "gossip-interval", 1e3),
        ("Mimir", "", "ring-heartbeat", 15e3),
        ("ScyllaDB", "# Scylla\nnum_tokens: 256", "failure-timeout", 20e3),
    ] {
        let config = read(text, system);
        assert_eq!(config.amount(name), Amount::Time(millis), "{system} {text}");
        assert!(config.doubts().iter().all(|it| it.name.is_none() && config.has(&PIECE)), "{text}");
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn line_ends_and_byte_order_marks_change_nothing() {
    for text in examples() {
        let marked = format!("\u{feff}{text}\n\n");
        for other in [text.replace('\n', "\r\n"), text.replace('\n', "\r"), marked] {
            assert_eq!(report(&other), report(text));
        }
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn no_system_is_named_outside_its_file() {
    // These are also the playground's protocols, or other words.
    let is_common = |word: &str| has_word("memberlist gossipsub go rust js lan wan qw", word);
    let modules = ["check", "components/check", "terminal/check", "app/check"];
    let paths = modules.map(|it| [format!("src/{it}"), format!("src/{it}.rs")]);
    let mut paths: Vec<PathBuf> = paths.concat().iter().map(PathBuf::from).collect();
    while let Some(path) = paths.pop() {
        let children = path.read_dir().into_iter().flatten();
        paths.extend(children.map(|it| it.expect("a file").path()));
        let text = std::fs::read_to_string(&path).unwrap_or_default();
        if path.to_string_lossy().contains("tests") || path.ends_with("systems.rs") {
            continue;
        }
        // A system may be measured against another, and its files may have a section with another's name in small letters.
        let module = path.parent().map(|it| it.with_extension("rs"));
        let home = module
            .and_then(|it| std::fs::read_to_string(it).ok())
            .unwrap_or_default()
            + &text;
        let is_of_system = home.contains("impl Vendor for");
        let lines = text
            .lines()
            .filter(|it| !it.contains("measured_against: ") && !it.contains("Basis::"));
        let words = lines.flat_map(|line| line.split(|c: char| !c.is_alphabetic()));
        let words = words.filter(|it| !is_of_system || it.starts_with(char::is_uppercase));
        for word in words.map(str::to_lowercase).filter(|it| !is_common(it)) {
            let mut named = SYSTEMS.iter().filter(|it| it.info.is_called(&word));
            let is_here = |it: &System| is_of_system && home.contains(&format!("\"{}\"", it.name));
            assert!(named.all(is_here), "{path:?} names {word}");
        }
    }
}

/// Returns the settings of a system as a table of the manual, sorted by what the check does with them.
fn in_manual(system: &System) -> String {
    let mut rows = [String::new(), String::new(), String::new()];
    for (key, row) in system.keys.iter().zip(system.info.keys) {
        let mut default = key.usual.to_owned();
        default.extend(row.quirks.iter().filter_map(|it| match it {
            In(profile, usual) => Some(format!("; {profile}: {usual}")),
            Fixed => Some(" (fixed)".to_owned()),
            Asked => Some(" (stated with `--rejoin`)".to_owned()),
            _ => None,
        }));
        let (rank, treatment) = match row.role {
            Modelled | Judged => (0, "read".to_owned()),
            Unmodelled(range) => (1, format!("not modelled: {}", accepted(range))),
            _ if let Some(range) = row.tolerated() => (2, format!("harmless: {}", accepted(range))),
            Harmless | Ignored => (2, "harmless".to_owned()),
        };
        rows[rank] += &format!("| `{}` | {default} | {treatment} |\n", key.names[0]);
    }
    format!(
        "\n## {}\n\n| setting | default | in the check |\n|---|---|---|\n{}",
        system.name,
        rows.concat()
    )
}

#[test]
fn the_manual_lists_every_setting_and_each_has_a_meaning() {
    const MANUAL: &str = "docs/known-settings.md";
    let text = std::fs::read_to_string(MANUAL).expect("the file is there");
    let (before, _) = text.split_once("\n## ").expect("the first system");
    let mut actual = before.to_owned();
    let keys = || SYSTEMS.iter().flat_map(|system| &system.keys);
    for Concept { name, .. } in CONCEPTS.iter() {
        assert!(keys().any(|key| key.note == *name), "no setting is {name}");
    }
    let unknown = keys().find(|key| key.concept.is_none() && !key.note.contains(' '));
    assert!(unknown.is_none(), "{unknown:?} has no such concept");
    let plain = SYSTEMS.iter().filter(|it| it.info.profile.is_empty());
    actual.extend(plain.map(in_manual));
    compare(MANUAL, &text, &actual);
}
