//! No figure misleads: every verdict can fail, updates spread as in the playground, and traffic says what it counts.

use super::*;
use crate::check::answer::Advice;
use crate::check::configuration::setup::Traffic;
use crate::message::NodeId;
use crate::test_support::played;

const MESH_OF_ONE: &str = "builder.mesh_n(1).mesh_n_low(1).mesh_n_high(1).mesh_outbound_min(0).gossip_lazy(0).gossip_factor(0.0)";

/// For each system: the number of nodes, what it needs to fit, and an absurd setting that no rule knows. Lotus has no setting.
#[rustfmt::skip]
const ABSURD: [(&str, u32, &str, &str); 21] = [
    ("Consul", 5, "", "gossip_lan { probe_interval = \"100ms\", probe_timeout = \"50ms\" }"),
    ("Consul (WAN)", 5, "", "gossip_wan { probe_interval = \"100ms\", probe_timeout = \"50ms\" }"),
    ("Serf", 5, "", "{ \"reconnect_timeout\": \"1s\" }"),
    ("Alertmanager", 3, "", "--cluster.probe-interval=100ms --cluster.probe-timeout=50ms"),
    ("Loki, Mimir, Tempo", 5, "fact.is-loki = true\nmemberlist.rejoin_interval = 1m\n", "memberlist.gossip_interval: 10m"),
    ("memberlist", 5, "", "config.SuspicionMult = 0"),
    ("Nomad", 5, "", "server { heartbeat_grace = \"1ms\" }"),
    ("Akka, Pekko", 5, "", "akka.cluster.failure-detector.acceptable-heartbeat-pause = 1ms"),
    ("Cassandra", 5, "", "-Dcassandra.fd_max_interval_ms=10"),
    ("ScyllaDB", 5, "", "failure_detector_timeout_in_ms: 1"),
    ("Hazelcast", 5, "", "hazelcast.heartbeat.interval.seconds = 1\nhazelcast.max.no.heartbeat.seconds = 2"),
    ("Redis, Valkey", 6, "", "cluster-node-timeout 100"),
    ("Quickwit (chitchat)", 5, "", "gossip_interval_ms: 10"),
    ("foca", 3, "periodic_announce_to_down_members = 30s\n", "suspect_to_down_after = 1ms"),
    ("foca (LAN)", 5, "", "suspect_to_down_after = 1ms"),
    ("foca (WAN)", 5, "", "remove_down_after = 1s"),
    ("iroh-gossip", 30, "", "active_view_capacity = 1\npassive_view_capacity = 1"),
    ("gossipsub (Go)", 40, "", "D = 2\nDlo = 1\nDhi = 2\nDout = 0\nDscore = 1\nDlazy = 0\nGossipFactor = 0"),
    ("gossipsub (Rust)", 40, "", MESH_OF_ONE),
    ("gossipsub (JS)", 40, "", "D: 1\nDlo: 1\nDhi: 1\nDout: 0\nDlazy: 0\ngossipFactor: 0"),
    ("Ethereum", 40, "", "D: 1\nD_low: 1\nD_high: 1\nmcache_gossip: 0"),
];

#[test]
#[ignore = "slow"]
fn for_each_system_an_absurd_setting_turns_the_verdict() {
    let mut faults = Vec::new();
    for system in SYSTEMS.iter() {
        let Some((name, nodes, needed, absurd)) = ABSURD.iter().find(|it| it.0 == system.name)
        else {
            // Its parameters are fixed, so only the network can be absurd.
            assert!(
                system
                    .keys
                    .iter()
                    .all(|key| key.is_fixed || system.row(key).role != Role::Modelled),
                "{}",
                system.name
            );
            assert_eq!(
                begun(asked("", system.name, lossy(5, 950_000)))
                    .report()
                    .verdict,
                Unsafe
            );
            continue;
        };
        for (text, verdict) in [
            (needed.to_string(), Safe),
            (format!("{needed}{absurd}"), Unsafe),
        ] {
            let answer = begun(asked(&text, name, rejoining(*nodes, 2.0, "30s"))).report();
            if answer.verdict != verdict || !answer.mistakes.is_empty() {
                faults.push(format!("{name}, {text}: {}", answer.conclusion()));
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_verdict_on_gossipsub_names_the_peers_that_it_assumes() {
    for (text, nodes, verdict, assumed) in [
        (
            MESH_OF_ONE,
            5_000,
            Unsafe,
            "Assuming 20 peers for each node, ",
        ),
        ("", 22, Safe, "This assumes 20 peers for each node."),
        (
            MESH_OF_ONE,
            21,
            Safe,
            "This assumes links between all nodes.",
        ),
    ] {
        let answer = begun(asked(text, "gossipsub (Rust)", among(nodes, 2.0))).report();
        assert_eq!(answer.verdict, verdict, "{}", answer.sentence);
        assert!(answer.sentence.contains(assumed), "{}", answer.sentence);
    }
}

#[test]
#[ignore = "slow"]
fn what_a_verdict_leaves_out_is_said_beside_it() {
    const SLOW_RING: &str = "memberlist.gossip_interval: 20s\nmemberlist.gossip_nodes: 1\nmemberlist.retransmit_factor: 1\n\
        memberlist.pull_push_interval: 10m";

    for (text, system, says) in [
        (
            SLOW_RING,
            "Loki, Mimir, Tempo",
            "takes a healthy one for unhealthy",
        ),
        (
            "gossip_lan.gossip_nodes = 0\ngossip_lan.retransmit_mult = 1",
            "Consul",
            "which the verdict does not judge",
        ),
        (
            "D = 30\nDlo = 25\nDhi = 40",
            "gossipsub (Go)",
            "A mesh of 30 was not simulated",
        ),
        (
            "HeartbeatInterval = 1m",
            "gossipsub (Go)",
            "check the value and its unit",
        ),
        (
            "--cluster.gossip-interval=10m --cluster.pushpull-interval=1h",
            "Alertmanager",
            "some updates reach everyone only after",
        ),
    ] {
        let said = |text| {
            let answer = begun(asked(text, system, among(22, 2.0))).report();
            let cautions = answer.cautions.iter().map(|it| &it.sentence);
            let notes = answer
                .pools
                .iter()
                .flat_map(|pool| pool.notes.iter().chain(&pool.method));
            cautions
                .chain(notes)
                .any(|sentence| sentence.contains(says))
        };
        assert_eq!((said(text), said("")), (true, false), "{text}");
    }
}

/// Returns the median seconds until all have an update.
fn updated(text: &str, system: &str, given: Conditions) -> f64 {
    begun(asked(text, system, given))
        .figures(0)
        .get("update_reached_all_s")
        .middle
}

#[test]
#[ignore = "slow"]
fn an_update_spreads_as_fast_as_a_favourite_in_the_playground() {
    // Pings go to the members in turn, and in the model at random. That shows only without gossip.
    for (text, options, tolerance) in [
        ("", "", 0.15),
        ("GossipNodes = 1", "fanout 1", 0.15),
        ("GossipInterval = 0s", "tick 0", 0.25),
    ] {
        let spread = |seed| {
            let room = format!(
                "seed {seed}\nlatency 1ms\nprotocol piggyback over memberlist news gossip {options}\nset topology complete\n"
            );
            let run = played(&format!("{room}new 12\nrun 60s\nbook 8001 \"X\"\nrun 20s"));
            let rows = run
                .members()
                .values()
                .filter_map(|it| it.node.books().get(NodeId(8001)));
            let heard = rows.map(|row| {
                if row.version == 2 {
                    row.heard_at.as_micros()
                } else {
                    u64::MAX
                }
            });
            heard.max().expect("other nodes") as f64 / 1e6 - 60.0
        };
        let played = crate::base::stats::Interval::median((1..=41).map(spread).collect()).middle;
        let drawn = updated(text, "memberlist", among(12, 2.0));
        assert!(
            (drawn / played - 1.0).abs() < tolerance,
            "{options}: {drawn}, {played}"
        );
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn only_systems_on_memberlist_have_the_row_of_updates_and_it_changes_no_verdict() {
    for system in SYSTEMS.iter() {
        let figures = asked("", system.name, among(3, 2.0))
            .report()
            .pools
            .remove(0)
            .figures;
        let has_row = figures
            .iter()
            .any(|it| it.label == "All have an update after");
        let on_memberlist = [
            "Consul",
            "Consul (WAN)",
            "Serf",
            "Alertmanager",
            "Loki, Mimir, Tempo",
            "memberlist",
        ];
        assert_eq!(
            has_row,
            on_memberlist.contains(&system.name),
            "{}",
            system.name
        );
    }

    const RARE_HEARTBEATS: &str = "heartbeat_period: 1h\nheartbeat_timeout: 4h";
    // A single copy from each node dies out, and exchanges of the full state do the rest.
    let loki = |more: &str| {
        let text = format!(
            "memberlist.rejoin_interval: 1m\nmemberlist.retransmit_factor: 1\n{RARE_HEARTBEATS}\n{more}"
        );
        let safety = begun(asked(&text, "Loki", among(50, 2.0)));
        (
            safety.report().verdict,
            safety.figures(0).get("update_reached_all_s").middle,
            safety.answer().join(" "),
        )
    };
    let (verdict, often, said) = loki("memberlist.pull_push_interval: 10s");
    let (_, seldom, _) = loki("memberlist.pull_push_interval: 40s");
    assert!(
        verdict == Safe && (10.0..40.0).contains(&often) && seldom > 3.0 * often,
        "{often}, {seldom}"
    );
    assert!(
        said.contains("64 of 64 updates") && said.contains("every 20 s"),
        "{said}"
    );

    let said = begun(asked(
        "RetransmitMult = 1\nPushPullInterval = 0s",
        "memberlist",
        among(30, 0.5),
    ))
    .answer()
    .join(" ");
    assert!(
        said.contains("All have an update after never") && said.contains("never gets it"),
        "{said}"
    );
}

#[test]
fn an_update_ends_although_exchanges_are_far_quicker_than_the_network() {
    let given = Conditions {
        latency: Span::from_secs(10),
        ..lossy(50, 999_000)
    };
    let seconds = updated("memberlist.pull_push_interval: 1ns", "Loki", given);
    assert!((60.0..600.0).contains(&seconds), "{seconds}");
}

#[test]
#[ignore = "slow"]
fn traffic_is_given_with_what_it_counts_or_with_the_reason_why_not() {
    for system in SYSTEMS.iter() {
        let safety = begun(asked("", system.name, among(3, 2.0)));
        let notes = safety.report().pools.remove(0).method;
        let expected = match &safety.variants[0].setup.traffic {
            Traffic::Counts(_) => "A node sends ",
            Traffic::Unknown(_) if system.name.starts_with("Loki") => {
                "Traffic is not given: most of it"
            }
            Traffic::Unknown(_) => panic!("{} says nothing about its traffic", system.name),
        };
        assert!(
            notes.iter().any(|note| note.starts_with(expected)),
            "{}: {notes:?}",
            system.name
        );
    }
}

#[test]
#[ignore = "slow"]
fn traffic_is_that_of_the_size_that_was_asked_for() {
    let bytes = |system, nodes| first_outcome(&asked("", system, among(nodes, 2.0))).bytes;
    let [few, many] = [100, 200].map(|nodes| bytes("Redis", nodes).expect("a figure"));
    assert!(many > 1.5 * few, "{few}, {many}");
    assert_eq!(bytes("Redis", 1_001), None);

    let lists = |nodes| match &asked("", "Serf", among(nodes, 2.0)).variants[0].setup.model {
        Model::Room(room) => {
            room.probes
                .as_ref()
                .and_then(|it| it.sizes)
                .expect("they are measured")
                .lists
        }
        other => panic!("{other:?}"),
    };
    assert!(lists(5_000) > 5.0 * lists(10));
}

#[test]
fn exchanges_count_as_messages_however_often_they_come() {
    let text = "--cluster.pushpull-interval=10ms";
    let messages = first_outcome(&asked(text, "Alertmanager", among(3, 2.0))).messages;
    assert!(
        messages.is_some_and(|rate| (200.0..205.0).contains(&rate)),
        "{messages:?}"
    );
}

#[test]
#[ignore = "slow"]
fn slow_gossip_is_restored_and_not_outwaited() {
    let ring = "memberlist.rejoin_interval: 1m\nmemberlist.gossip_interval: 2m\nmemberlist.gossip_nodes: 1";
    let pool = "gossip_lan { gossip_interval = \"30s\", gossip_nodes = 1, retransmit_mult = 1 }";

    for (text, system, restored) in [(ring, "Loki", 2), (pool, "Consul", 3)] {
        let answer = checked(text, system, among(20, 3.0)).report();
        let advice = &answer.advice[0];
        let names = Vec::from_iter(
            answer
                .advice
                .iter()
                .flat_map(Advice::pastes)
                .map(|paste| &paste.name),
        );
        assert!(
            names.len() >= restored && names[0].ends_with("gossip_interval"),
            "{names:?}"
        );
        assert!(
            advice.reason.contains("Your gossip is too slow"),
            "{}",
            advice.reason
        );
    }

    let ring = begun(asked(ring, "Loki", among(20, 3.0))).report();
    assert_eq!(
        ring.pools[0].curve,
        [],
        "no pause is needed, so there is no chart of pauses"
    );
}

#[test]
fn a_value_beyond_the_simulation_is_refused_in_the_words_of_its_system() {
    let answer = asked(
        "--cluster.gossip-interval=1h",
        "Alertmanager",
        among(3, 2.0),
    )
    .report();
    assert!(
        answer
            .sentence
            .contains("gossip-interval is 1h, and the simulation can have 0ms to"),
        "{}",
        answer.sentence
    );
}
