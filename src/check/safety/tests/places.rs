//! A setting counts only where its system reads it, and a verdict only if it holds for each system that the text can be for.

use super::*;

const PAUSE: &str = "cluster.failure-detector.acceptable-heartbeat-pause = 30s";

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_doubled_prefix_is_named_and_changes_no_verdict() {
    let file = |line: &str| {
        format!(
            "akka {{\n  {line}\n  cluster.split-brain-resolver.stable-after = 7s\n}}\n{RESOLVER}"
        )
    };
    let answer = |line: &str| checked(&file(line), "", among(5, 15.0)).report();
    let without = answer("");
    assert_eq!((without.verdict, answer(PAUSE).verdict), (Unsafe, Safe));

    for line in [
        format!("akka.{PAUSE}"),
        format!("akka {{ {PAUSE} }}"),
        format!("cluster {{ akka.{PAUSE} }}"),
    ] {
        let answer = answer(&line);
        assert_eq!(answer.conclusion(), without.conclusion(), "{line}");
        assert!(
            answer.cautions[0]
                .sentence
                .starts_with("line 2 of the file repeats the prefix")
        );
    }
}

#[test]
#[rustfmt::skip]
fn a_setting_inside_another_section_does_not_count() {
    for (system, text) in [
        ("Akka", &*format!("mine.akka.{PAUSE}")),
        ("Consul", "ports {\n  gossip_lan {\n    suspicion_mult = 9\n  }\n}"),
        ("Akka", &*format!("services {{ url = x }}\nmine.akka.{PAUSE}")),
        ("Consul", "services {\n  name = \"web\"\n}\nports {\n  gossip_lan {\n    suspicion_mult = 9\n  }\n}"),
        ("Consul", "{\"services\": [{\"name\": \"web\"}], \"ports\": {\"gossip_lan\": {\"suspicion_mult\": 9}}}"),
        ("Consul", "gossip_lan {\n  reconnect_timeout = \"9h\"\n}"),
        ("Nomad", "client {\n  server {\n    heartbeat_grace = \"1m\"\n  }\n}"),
        ("Cassandra", "server_encryption_options:\n  phi_convict_threshold: 12"),
        ("Loki", "memberlist:\n  memberlist:\n    rejoin_interval: 1m"),
        ("Loki", "server:\n  heartbeat_timeout: 9m"),
        ("Serf", "{\"tags\": {\"profile\": \"wan\"}}"),
        ("Hazelcast", "<hazelcast><network><property name=\"hazelcast.max.no.heartbeat.seconds\">9</property></network></hazelcast>"),
        ("Consul", "kind: ConfigMap\ndata:\n  a.json: |\n    {\"ports\": {\"gossip_lan\": {\"suspicion_mult\": 9}}}"),
    ] {
        let config = read(text, system);
        assert!(config.found.iter().all(|it| !it.is_understood()), "{text}");
        assert!(config.doubts().iter().any(|it| it.sentence.contains("where it is not read")), "{text}");
    }
}

#[test]
#[rustfmt::skip]
fn a_setting_counts_at_its_path_in_a_fragment_and_in_a_deployment() {
    for (system, text) in [
        ("Akka", &*format!("akka.{PAUSE}")),
        ("Akka", &*format!("pekko {{ {PAUSE} }}")),
        ("Akka", PAUSE),
        ("Akka", "failure-detector.acceptable-heartbeat-pause = 30s"),
        ("Akka", &*format!("kind: ConfigMap\ndata:\n  akka.conf: |\n    akka.{PAUSE}")),
        ("Loki", "lifecycler:\n  ring:\n    heartbeat_timeout: 9m"),
        ("Loki", "loki:\n  memberlist:\n    rejoin_interval: 1m"),
        ("Cassandra", "apiVersion: a/v1\nspec:\n  cassandraYaml:\n    phi_convict_threshold: 12"),
        ("Cassandra", "replicaCount: 3\noverrides:\n  phi_convict_threshold: 12"),
        ("Hazelcast", "hazelcast:\n  properties:\n    hazelcast.max.no.heartbeat.seconds: 9"),
    ] {
        let found = read(text, system).found;
        assert!(found.len() == 1 && found[0].is_understood(), "{text}");
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_verdict_holds_for_each_product_that_the_text_can_be_for() {
    const FILE: &str =
        "target: ingester\nmemberlist:\n  join_members: [ring]\n  rejoin_interval: 30s\n";

    let open = checked(FILE, "", among(3, 50.0)).report();
    assert_eq!(open.verdict, Verdict::Unknown);
    assert!(
        open.sentence
            .contains("for Loki nothing fails, but for Mimir it is not safe, because a node"),
        "{open:?}"
    );

    for (more, system, pause, verdict) in [
        ("", "loki", 50.0, Safe),
        ("", "mimir", 50.0, Unsafe),
        ("", "", 10.0, Safe),
        ("", "", 400.0, Unsafe),
        ("", "", 100.0, Verdict::Unknown),
        ("auth_enabled: false", "", 50.0, Safe),
        (
            "ingester:\n  lifecycler:\n    heartbeat_period: 5s",
            "",
            50.0,
            Safe,
        ),
    ] {
        let answer = checked(&format!("{FILE}{more}"), system, among(3, pause)).report();
        assert_eq!(
            answer.verdict, verdict,
            "{more} {system} {pause}: {}",
            answer.sentence
        );
    }
}

#[test]
fn a_resolver_that_is_too_quick_for_a_thousand_nodes_is_a_flaw() {
    let flaw = |nodes, wait: &str| {
        let text = format!("{RESOLVER}akka.cluster.split-brain-resolver.stable-after = {wait}");
        let setup = Values::of(&read(&text, ""), among(nodes, 2.0)).setup();
        setup.expect("a model").flaw
    };
    assert!(flaw(1_000, "20s").is_some());
    assert_eq!([flaw(1_000, "30s"), flaw(999, "20s")], [None, None]);
}

#[test]
fn a_resolver_that_is_too_quick_gets_the_wait_of_the_manual_as_advice() {
    let text = format!("{RESOLVER}akka.cluster.split-brain-resolver.stable-after = 4s");
    let report = checked(&text, "", among(5, 2.0)).report();
    let lines = Vec::from_iter(report.advice.iter().map(|advice| &advice.line));
    assert!(
        lines
            .iter()
            .any(|line| line.ends_with("stable-after = 20s")),
        "{lines:?}"
    );
}

#[test]
fn the_advice_for_a_thousand_nodes_has_no_flaw_itself() {
    let text = format!(
        "{RESOLVER}akka.cluster.split-brain-resolver.stable-after = 5s\nakka.cluster.failure-detector.acceptable-heartbeat-pause = 10s"
    );
    let report = checked(&text, "", among(1_000, 2.0)).report();
    let advice = report
        .advice
        .iter()
        .find(|it| it.line.contains("stable-after"))
        .expect("advice");
    assert!(advice.line.contains("30s"), "{}", advice.line);
}

#[test]
fn the_defaults_of_loki_are_named_if_a_file_may_be_of_another_product() {
    let text = "memberlist:\n  join_members: [a]\n  rejoin_interval: 1m\n";
    for (system, is_named) in [("", true), ("mimir", false)] {
        let setup = Values::of(&read(text, system), among(5, 2.0)).setup();
        let notes = setup.expect("a model").notes.concat();
        assert_eq!(notes.contains("defaults of Loki"), is_named, "{notes}");
    }
}
