//! Advice is pasted back into the configuration, which then has no mistake and meets the goal.

use super::*;
use crate::base::rng::{Purpose, Seed, Stream};
use crate::check::answer::Advice;

/// Configurations in the syntax of their vendors, each with the values for its `@`.
const FILES: [(&str, &str); 14] = [
    ("gossip_lan {\n  suspicion_mult = @\n}\n", "1 2 4"),
    (
        "{\n  \"gossip_lan\": {\n    \"probe_interval\": \"@\"\n  }\n}\n",
        "300ms 700ms 2s",
    ),
    (
        "{\n  \"profile\": \"@\",\n  \"tombstone_timeout\": \"24h\"\n}\n",
        "local lan",
    ),
    (
        "alertmanager --cluster.peer=am:9094 --cluster.probe-interval=@\n",
        "600ms 1s 3s",
    ),
    (
        "cfg := memberlist.DefaultLANConfig()\ncfg.SuspicionMult = @\nlist, err := memberlist.Create(cfg)\n",
        "2 4",
    ),
    (
        "let mut config = foca::Config::simple();\nconfig.suspect_to_down_after = Duration::from_secs(@);\n",
        "1 6",
    ),
    (
        "memberlist:\n  join_members: [loki]\ningester:\n  lifecycler:\n    ring:\n      heartbeat_timeout: @\n",
        "6s 15s 1m",
    ),
    (
        "server {\n  enabled = true\n  heartbeat_grace = \"@\"\n}\n",
        "1s 10s 2m",
    ),
    (
        "akka.cluster {\n  seed-nodes = []\n  split-brain-resolver.stable-after = @\n}\n",
        "2s 8s 20s",
    ),
    ("num_tokens: 16\nphi_convict_threshold: @\n", "5 8 16"),
    (
        "api_port: 10000\nfailure_detector_timeout_in_ms: @\n",
        "1000 20000",
    ),
    (
        "<hazelcast>\n<properties>\n<property name=\"hazelcast.max.no.heartbeat.seconds\">@</property>\n</properties>\n</hazelcast>\n",
        "6 12 60",
    ),
    (
        "cluster-enabled yes\ncluster-node-timeout @\n",
        "500 5000 60000",
    ),
    (
        "cluster_id: logs\npeer_seeds: [a, b]\ngossip_interval_ms: @\n",
        "100 1000",
    ),
];

#[test]
fn advice_that_is_pasted_back_is_safe() {
    let mut advised = 0;
    for case in 0..4 * FILES.len() {
        let stream = Stream::new(Seed(case as u64), Purpose::Choice, 0);
        let pick = |nth, count: usize| stream.draw(nth).below(count as u32) as usize;
        let (file, values) = FILES[case % FILES.len()];
        let values: Vec<&str> = values.split(' ').collect();
        let mut text = file.replace('@', values[pick(0, values.len())]);
        let (pause, within) = [
            (3.0, None),
            (7.0, None),
            (22.0, None),
            (1.0, Some(4)),
            (2.0, Some(15)),
        ][pick(1, 5)];
        let given = among([3, 6][pick(2, 2)], pause);
        let safety = finished(asked(&text, "", given, within));
        let answer = safety.report();
        assert_ne!(answer.verdict, Verdict::Unknown, "{text}: {answer:?}");
        if answer.verdict == Verdict::Safe {
            assert_eq!(answer.advice, [], "{text}");
            continue;
        }
        if answer.pools[0]
            .notes
            .iter()
            .any(|note| note.starts_with("No value was found"))
        {
            assert!(within.is_some(), "{text} {given:?}");
            continue;
        }
        // Lines move with each change.
        for advised in answer.advice.iter().flat_map(Advice::pastes) {
            let configuration = Configuration::read(&text, None).expect(&text);
            let paste = configuration.paste(&advised.name, advised.amount.clone());
            text = configuration.pasted(&text, &paste);
        }
        let again = finished(asked(&text, "", given, within)).report();
        assert_eq!(
            again.verdict,
            Verdict::Safe,
            "{text} {given:?} {within:?}: {again:?}"
        );
        assert_eq!((again.mistakes, again.advice), (vec![], vec![]), "{text}");
        advised += 1;
    }
    assert!(advised > 25, "{advised}");
}

#[test]
fn advice_has_a_margin_and_stays_within_the_bounds_of_the_vendor() {
    let advice = |pause| checked("phi_convict_threshold: 8", "Cassandra", among(6, pause)).report();
    assert_eq!(advice_in(&advice(20.0)), ["phi_convict_threshold 13"]);
    assert!(advice(20.0).advice[0].reason.contains("times your longest"));
    // The margin is smaller than wanted, and then no value is enough.
    assert_eq!(advice_in(&advice(33.0)), ["phi_convict_threshold 16"]);
    assert_eq!(advice(60.0).advice, []);
    let fast = finished(asked("", "Cassandra", among(6, 2.0), Some(5))).report();
    assert_eq!((fast.verdict, fast.advice), (Verdict::Unsafe, vec![]));
}

#[test]
fn advice_for_speed_is_the_most_patient_value_that_is_fast_enough() {
    let answer = finished(asked("cluster-enabled yes", "", among(6, 2.0), Some(9))).report();
    assert_eq!(advice_in(&answer), ["cluster-node-timeout 5000"]);
}

#[test]
fn two_settings_of_a_new_section_come_in_one_block() {
    for (text, expected) in [
        (
            "bootstrap_expect = 3\n",
            "gossip_lan {\n  probe_interval = \"600ms\"\n  probe_timeout = \"360ms\"\n}",
        ),
        (
            "{\n\"bootstrap_expect\": 3\n}\n",
            "\"gossip_lan\": {\n  \"probe_interval\": \"600ms\",\n  \"probe_timeout\": \"360ms\"\n},",
        ),
        (
            "{\"bootstrap_expect\": 3}",
            "\"gossip_lan\": { \"probe_interval\": \"600ms\", \"probe_timeout\": \"360ms\" }, \"bootstrap_expect\"",
        ),
    ] {
        let answer = finished(asked(text, "Consul", among(3, 1.0), Some(4))).report();
        let lines: Vec<&str> = answer.advice.iter().map(|advice| &*advice.line).collect();
        assert_eq!(lines, [expected]);
        assert_eq!(answer.advice[0].pastes().count(), 2);
    }
}
