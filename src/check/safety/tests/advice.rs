//! Advice is pasted back into the configuration, which then has no mistake and meets the goal.

use super::*;
use crate::base::rng::{Purpose, Seed, Stream};

/// Configurations in the syntax of their vendors, each with the values for its `@`.
#[rustfmt::skip]
const FILES: [(&str, &str); 14] = [
    ("gossip_lan {\n  suspicion_mult = @\n}\n", "1 2 4"),
    ("{\n  \"gossip_lan\": {\n    \"probe_interval\": \"@\"\n  }\n}\n", "300ms 700ms 2s"),
    ("{\n  \"profile\": \"@\",\n  \"tombstone_timeout\": \"24h\"\n}\n", "local lan"),
    ("alertmanager --cluster.peer=am:9094 --cluster.probe-interval=@\n", "600ms 1s 3s"),
    ("cfg := memberlist.DefaultLANConfig()\ncfg.SuspicionMult = @\nlist, err := memberlist.Create(cfg)\n", "2 4"),
    ("let mut config = foca::Config::simple();\nconfig.suspect_to_down_after = Duration::from_secs(@);\n", "1 6"),
    ("memberlist:\n  join_members: [loki]\ningester:\n  lifecycler:\n    ring:\n      heartbeat_timeout: @\n", "6s 15s 1m"),
    ("server {\n  enabled = true\n  heartbeat_grace = \"@\"\n}\n", "1s 10s 2m"),
    ("akka.cluster {\n  seed-nodes = []\n  split-brain-resolver.stable-after = @\n}\n", "2s 8s 20s"),
    ("num_tokens: 16\nphi_convict_threshold: @\n", "5 8 16"),
    ("api_port: 10000\nfailure_detector_timeout_in_ms: @\n", "1000 20000"),
    ("<hazelcast>\n<properties>\n<property name=\"hazelcast.max.no.heartbeat.seconds\">@</property>\n</properties>\n</hazelcast>\n",
        "6 12 60"),
    ("cluster-enabled yes\ncluster-node-timeout @\n", "500 5000 60000"),
    ("cluster_id: logs\npeer_seeds: [a, b]\ngossip_interval_ms: @\n", "100 1000"),
];

#[test]
#[ignore = "slow"]
fn advice_that_is_pasted_back_is_safe() {
    let mut advised = 0;
    let all = 4 * FILES.len() as u64;
    let count = crate::test_support::cases(all / 8, all);
    for case in 0..count as usize {
        let stream = Stream::new(Seed(case as u64), Purpose::Choice, 0);
        let pick = |nth, count: usize| stream.draw(nth).below(count as u32) as usize;
        let (file, values) = FILES[case % FILES.len()];
        let values: Vec<&str> = values.split(' ').collect();
        let text = file.replace('@', values[pick(0, values.len())]);
        let goal = pick(1, 5);
        let pause = [3.0, 7.0, 22.0, 1.0, 2.0][goal];
        let within = [None, None, None, Some(4), Some(15)][goal];
        let given = among([3, 6][pick(2, 2)], pause);
        let answer = finished(with_goal(&text, given, within)).report();
        assert_ne!(answer.verdict, Verdict::Unknown, "{text}: {answer:?}");
        if answer.verdict == Verdict::Safe {
            assert_eq!(answer.advice, [], "{text}");
            continue;
        }
        let mut notes = answer.pools[0].notes.iter();
        if notes.any(|note| note.starts_with("No value was found")) {
            assert!(within.is_some(), "{text} {given:?}");
            continue;
        }
        let question = Question {
            text,
            system: None,
            given,
        };
        let Question { text, given, .. } = question.with_advice(&answer.advice);
        let again = finished(with_goal(&text, given, within)).report();
        assert_eq!(again.verdict, Safe, "{text} {given:?} {within:?}");
        assert_eq!((again.mistakes, again.advice), (vec![], vec![]), "{text}");
        advised += 1;
    }
    assert!(advised > 25 * count / all, "{advised}");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn two_settings_of_a_new_section_come_in_one_block() {
    let json = "{\n\"bootstrap_expect\": 3\n}\n";
    let texts = ["bootstrap_expect = 3\n", json, &json.replace('\n', "")];
    let blocks = [
        "gossip_lan {\n  probe_interval = \"600ms\"\n  probe_timeout = \"360ms\"\n}",
        "\"gossip_lan\": {\n  \"probe_interval\": \"600ms\",\n  \"probe_timeout\": \"360ms\"\n},",
        "\"gossip_lan\": { \"probe_interval\": \"600ms\", \"probe_timeout\": \"360ms\" }, \"bootstrap_expect\"",
    ];
    for (text, expected) in texts.iter().zip(blocks) {
        let answer = finished(with_goal(text, among(3, 1.0), Some(4))).report();
        let lines: Vec<&str> = answer.advice.iter().map(|advice| &*advice.line).collect();
        assert_eq!(lines, [expected]);
        assert_eq!(answer.advice[0].pastes().count(), 2);
    }
}
