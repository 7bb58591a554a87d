use super::*;

mod hostile;
mod pasting;

/// Configurations as people write them, each followed by what is read from it.
const FILE: &str = "tests/configurations.md";

/// Returns the configurations of [`FILE`].
pub(crate) fn examples() -> Vec<&'static str> {
    let parts = include_str!("../../../tests/configurations.md").split("\n```");
    let fences = parts.skip(1).step_by(4);
    let codes = fences.filter_map(|fence| Some(fence.split_once('\n')?.1));
    codes.collect()
}

/// Returns what is read from a configuration, with its doubts and the cures for its failures.
fn report(text: &str) -> String {
    let read = match Configuration::read(text, None) {
        Ok(read) => read,
        Err(why) => return why,
    };
    let mut report = read.to_string();
    for pool in std::iter::once(&read).chain(read.other_pool()) {
        for doubt in pool.doubts() {
            report += &format!("\nDoubt: {}.", doubt.sentence);
        }
        for failure in pool.failures() {
            report += &match failure.fix {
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
        let (_, _, after) = (parts.next(), parts.next(), parts.next());
        let report = report(code);
        actual += &format!(
            "\n```{fence}\n```\n\n```text\n{}\n```{}",
            report.trim_end(),
            after.unwrap_or_default()
        );
    }
    if std::env::var_os("BLESS").is_some() {
        std::fs::write(FILE, &actual).expect("the file can be written");
    }
    assert!(
        actual == text,
        "{FILE} differs from what is read; BLESS=1 updates it"
    );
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
fn each_system_has_its_own_units_and_defaults() {
    for (system, text, name, millis) in [
        (
            "Akka",
            "akka.cluster.failure-detector.acceptable-heartbeat-pause = 500",
            "acceptable-pause",
            500.0,
        ),
        (
            "Akka",
            "-Dakka.cluster.failure-detector.acceptable-heartbeat-pause=\"10 s\"",
            "acceptable-pause",
            10e3,
        ),
        (
            "memberlist",
            "ProbeInterval = 2000000000",
            "probe-interval",
            2e3,
        ),
        (
            "memberlist",
            "c := memberlist.DefaultLocalConfig()",
            "probe-timeout",
            200.0,
        ),
        (
            "Hazelcast",
            "hazelcast.max.no.heartbeat.seconds=6",
            "failure-timeout",
            6e3,
        ),
        (
            "Redis",
            "CONFIG SET cluster-node-timeout 6",
            "failure-timeout",
            6.0,
        ),
        (
            "Consul",
            "reconnect_timeout = \"0s\"",
            "forget-timeout",
            72.0 * 3.6e6,
        ),
        ("Serf", "{\"profile\": \"wan\"}", "probe-interval", 5e3),
        ("Loki", "", "gossip-interval", 200.0),
        ("Tempo", "", "gossip-interval", 1e3),
        ("Mimir", "", "ring-heartbeat", 15e3),
        (
            "ScyllaDB",
            "# Scylla\nnum_tokens: 256",
            "failure-timeout",
            20e3,
        ),
    ] {
        let read = Configuration::read(text, Some(system)).expect(text);
        assert_eq!(read.amount(name), Amount::Time(millis), "{system} {text}");
        assert_eq!(read.doubts(), [], "{text}");
    }
}

#[test]
fn defaults_have_no_doubt_and_fail_nowhere() {
    for system in SYSTEMS.iter() {
        let read = Configuration::read("", Some(system.name)).expect("a system");
        assert_eq!(
            (read.doubts(), read.failures()),
            (vec![], vec![]),
            "{}",
            system.name
        );
    }
}

#[test]
fn a_file_of_another_system_is_in_doubt() {
    let read = Configuration::read("cluster-node-timeout 500", Some("Consul")).expect("a system");
    assert!(
        read.doubts()[0].sentence.contains("Redis, Valkey"),
        "{read}"
    );
}

#[test]
fn line_ends_and_byte_order_marks_change_nothing() {
    for text in examples() {
        for other in [
            text.replace('\n', "\r\n"),
            text.replace('\n', "\r"),
            format!("\u{feff}{text}\n\n"),
        ] {
            assert_eq!(report(&other), report(text));
        }
    }
}

#[test]
fn the_documentation_lists_every_setting() {
    const FILE: &str = "docs/settings.md";
    const HEADING: &str = "\n## Known settings\n";
    let text = std::fs::read_to_string(FILE).expect("the file is there");
    let (before, _) = text.split_once(HEADING).expect("the list has a heading");
    let mut actual = format!("{before}{HEADING}");
    for system in SYSTEMS.iter() {
        actual += &format!(
            "\n### {}\n\n| setting | default | meaning |\n|---|---|---|\n",
            system.name
        );
        for key in &system.keys {
            let names = key.names.join("`, `");
            let (usual, is) = (key.usual, key.is());
            let effect = key.concept.filter(|concept| !concept.too_low.is_empty());
            let effect = effect.map_or(String::new(), |own| {
                format!(". Too low: {}. Too high: {}", own.too_low, own.too_high)
            });
            let fixed = if key.is_fixed { " (fixed)" } else { "" };
            let profiles = system.traits(key).filter_map(|own| own.split_once('='));
            let profiles: String = profiles
                .map(|(name, own)| format!(", {name} `{own}`"))
                .collect();
            actual += &format!("| `{names}`{fixed} | `{usual}`{profiles} | {is}{effect} |\n");
        }
    }
    if std::env::var_os("BLESS").is_some() {
        std::fs::write(FILE, &actual).expect("the file can be written");
    }
    assert!(
        actual == text,
        "{FILE} differs from the table of settings; BLESS=1 updates it"
    );
}
