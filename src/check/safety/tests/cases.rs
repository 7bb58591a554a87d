//! Configurations that once got a wrong answer, and public reports whose outcome is known.

use super::*;

fn answer(text: &str, pause: f64) -> Answer {
    checked(text, "", among(6, pause)).report()
}

#[test]
fn each_case_gets_its_verdict_for_its_reason() {
    use Verdict::{Safe, Unknown, Unsafe};
    let akka = |line: &str| format!("{RESOLVER}akka.cluster.{line}\n");
    let ring = |lines: &str| format!("memberlist:\n  rejoin_interval: 1m\n{lines}\n");
    let pause = "failure-detector.acceptable-heartbeat-pause";
    for (text, verdict, reason) in [
        (
            "include /etc/redis/*.conf\ncluster-enabled yes\ncluster-node-timeout 500",
            Unsafe,
            "pauses for 2 s is marked FAIL",
        ),
        (
            "cfg := memberlist.DefaultLANConfig()\nlist, err := memberlist.Create(cfg)",
            Unsafe,
            "never heals",
        ),
        (
            "cfg := memberlist.DefaultWANConfig()\ncfg.ProbeInterval = 2 * time.Second",
            Unsafe,
            "3s is not below",
        ),
        (
            "p := pubsub.DefaultGossipSubParams()\np.D = 4\np.Dlo = 3\np.Dhi = 8",
            Unsafe,
            "Dout",
        ),
        (
            "p := pubsub.DefaultGossipSubParams()",
            Safe,
            "Every message",
        ),
        (
            "server {\n heartbeat_grace = \"1s\"\n min_heartbeat_ttl = \"1s\"\n}",
            Unsafe,
            "marked down",
        ),
        (
            "cluster_id: search\npeer_seeds: [a, b]\ngossip_interval_ms: 100",
            Unsafe,
            "pauses for 2 s",
        ),
        (
            "num_tokens: 16\nphi_convict_threshold: 8",
            Safe,
            "a split heals",
        ),
        (
            "datacenter = \"north\"\nretry_join = [\"10.0.0.1\"]\nbootstrap_expect = 3\ngossip_lan {}",
            Safe,
            "a split heals",
        ),
        (
            &akka("split-brain-resolver.stable-after = 20s"),
            Safe,
            "a split is resolved",
        ),
        (
            &akka("split-brain-resolver.stable-after = 5s"),
            Unsafe,
            "too short",
        ),
        (
            &akka(&format!("{pause} = 1s\nakka.cluster.{pause} = ${{?PAUSE}}")),
            Unknown,
            "variable",
        ),
        ("akka.cluster.auto-down-unreachable-after = 10s", Unsafe, ""),
        ("pubsub.GossipSubD = 5", Safe, "Every message"),
        (
            &akka("split-brain-resolver.active-strategy = down-all"),
            Unsafe,
            "downs both sides",
        ),
        (
            &akka("split-brain-resolver.active-strategy = static-quorum"),
            Unknown,
            "quorum-size",
        ),
        (
            "akka.remote.dot-netty.tcp.port = 4053\nakka.cluster.seed-nodes = []",
            Unknown,
            "Akka.NET",
        ),
        (
            "data_dir = \"/srv\"\nclient {\n enabled = true\n}",
            Unknown,
            "the servers decide",
        ),
        (
            "services:\n  grid:\n    image: hazelcast/hazelcast\n    env_file: grid.env",
            Unknown,
            "another configuration file",
        ),
        (
            "kvstore:\n  store: consul",
            Unknown,
            "not stored in memberlist",
        ),
        (
            &ring("common:\n  ring:\n    heartbeat_timeout: 12s"),
            Unsafe,
            "15s is not below",
        ),
        (
            &ring("ingester:\n  lifecycler:\n    heartbeat_timeout: 3s"),
            Safe,
            "a split heals",
        ),
        (
            &ring("ruler:\n  ring:\n    heartbeat_timeout: 5s"),
            Unknown,
            "another ring",
        ),
        (
            &ring("ruler:\n  ring:\n    heartbeat_period: 1s\n    heartbeat_timeout: 5s"),
            Safe,
            "a split heals",
        ),
        (
            "gossip_lan { probe_interval = \"0,2s\" }",
            Unknown,
            "probe_interval",
        ),
    ] {
        let answer = answer(text, 2.0);
        assert!(
            answer.verdict == verdict && answer.sentence.contains(reason),
            "{text}: {answer:?}"
        );
        assert!(
            verdict == Unsafe || answer.advice.is_empty(),
            "{text}: {answer:?}"
        );
    }
}

#[test]
fn advice_for_the_chart_of_loki_goes_where_the_chart_reads_it() {
    let service = "memberlist:\n  service:\n    publishNotReadyAddresses: true\n";
    for own in [
        "extraMemberlistConfig: {}",
        "commonConfig:\n    replication_factor: 3",
    ] {
        let text = format!("loki:\n  {own}\n{service}");
        let read = Configuration::read(&text, None).expect("a system");
        let changed = read.pasted(&text, &answer(&text, 2.0).advice[0].paste);
        assert!(
            changed.starts_with("loki:\n  extraMemberlistConfig:\n    rejoin_interval: 60s\n")
                && !changed.contains("{}"),
            "{changed}"
        );
        assert_eq!(answer(&changed, 2.0).verdict, Verdict::Safe, "{changed}");
    }
}

#[test]
fn both_pools_of_consul_get_an_answer_and_a_failure_of_one_is_certain() {
    let lan = "gossip_lan {\n probe_interval = \"200ms\"\n probe_timeout = \"100ms\"\n}\n";
    for (wan, verdict) in [("10s", Verdict::Safe), ("${var.wan}", Verdict::Unknown)] {
        let answer = answer(
            &format!("{lan}gossip_wan {{\n probe_interval = \"{wan}\"\n}}"),
            2.0,
        );
        let pools: Vec<_> = answer
            .pools
            .iter()
            .map(|pool| (&*pool.name, pool.verdict))
            .collect();
        assert_eq!(
            pools,
            [("LAN pool", Verdict::Unsafe), ("WAN pool", verdict)]
        );
        assert!(
            answer.conclusion().starts_with("Not safe. LAN pool: "),
            "{answer:?}"
        );
    }
}

#[test]
fn a_failure_with_a_value_that_is_in_doubt_is_not_certain() {
    let text = "services:\n  one:\n    command: redis-server --cluster-enabled yes --cluster-node-timeout 15000\n  \
        two:\n    command: redis-server --cluster-enabled yes --cluster-node-timeout 500\n";
    let answer = answer(text, 2.0);
    assert_eq!((answer.verdict, answer.advice), (Verdict::Unknown, vec![]));
}

#[test]
fn redis_never_holds_a_pause_below_its_timeout_against_a_node() {
    let safety = checked(
        "cluster-enabled yes\ncluster-node-timeout 5000",
        "",
        among(6, 4.0),
    );
    assert_eq!(
        (safety.report().verdict, safety.figures(0).harmed.0),
        (Verdict::Safe, 0)
    );
    assert!(
        (6.5..7.5).contains(&notices(&safety)),
        "{}",
        notices(&safety)
    );
}

#[test]
fn the_split_of_akka_ends_with_one_side_downed() {
    let split = answer(RESOLVER, 2.0).pools.remove(0).figures.remove(2);
    assert_eq!(
        (split.value.as_deref(), &*split.detail),
        (Some("one side is downed"), "after 20 s")
    );
}

#[test]
fn akka_undoes_unreachable_and_the_verdict_says_so() {
    let text = format!("{RESOLVER}akka.cluster.failure-detector.acceptable-heartbeat-pause = 500");
    let says = |pause| answer(&text, pause).conclusion();
    assert!(says(2.0).starts_with("Safe.") && says(2.0).contains("unreachable"));
    assert!(!says(0.5).contains("unreachable"));
    assert_eq!(
        says(30.0),
        "Not safe. A node that pauses for 30 s is downed."
    );
}

#[test]
fn a_client_of_nomad_is_down_after_its_ttl_and_the_grace() {
    let answer = answer(
        "server {\n heartbeat_grace = \"1s\"\n min_heartbeat_ttl = \"1s\"\n}",
        2.0,
    );
    assert!(
        answer.pools[0].notes[0].starts_with("A client is down 2 to 3 s after"),
        "{answer:?}"
    );
}

/// <https://github.com/redis/redis/issues/13048>: FAIL came after 21 s.
#[test]
fn redis_fails_a_node_long_after_its_timeout() {
    let found = notices(&checked("cluster-node-timeout 15000", "", among(6, 2.0)));
    assert!((found / 21.0 - 1.0).abs() < 0.15, "{found}");
}

/// <https://github.com/hashicorp/nomad/issues/3593>: allocations were lost under load, and a grace of 30 s helped.
#[test]
fn a_longer_grace_keeps_the_clients_of_nomad() {
    let with = |grace| {
        answer(
            &format!("server {{\n heartbeat_grace = \"{grace}\"\n}}"),
            20.0,
        )
    };
    assert_eq!(advice_in(&with("10s")), ["heartbeat_grace 30s"]);
    assert_eq!(with("30s").verdict, Verdict::Safe);
}

/// <https://github.com/prometheus-operator/prometheus-operator/issues/3436>: this was the fix.
#[test]
fn alertmanager_heals_whatever_it_has_forgotten() {
    let answer = answer(
        "alertmanager --cluster.peer=am-0:9094 --cluster.reconnect-timeout=5m",
        2.0,
    );
    assert_eq!((answer.verdict, answer.mistakes), (Verdict::Safe, vec![]));
}

/// <https://github.com/akka/akka-core/issues/29540>: all nodes were downed.
#[test]
fn a_resolver_that_decides_before_the_detector_is_not_safe() {
    let text = "akka.cluster.failure-detector.acceptable-heartbeat-pause = 10s\nakka.cluster.split-brain-resolver.stable-after = 5s";
    let answer = answer(&format!("{RESOLVER}{text}"), 2.0);
    assert_eq!(answer.verdict, Verdict::Unsafe);
    assert!(
        answer.sentence.contains("stable-after")
            && advice_in(&answer)[0].starts_with("stable-after"),
        "{answer:?}"
    );
}

/// <https://github.com/metallb/metallb/issues/589> and <https://github.com/grafana/mimir/issues/16254>: after an outage of the network
/// the cluster never healed.
#[test]
fn without_joining_again_a_split_never_heals() {
    for (text, cure) in [
        (
            "cfg := memberlist.DefaultLANConfig()\nlist, err := memberlist.Create(cfg)",
            "list.Join(",
        ),
        (
            "memberlist:\n  join_members: [mimir]\n  cluster_label: eu",
            "rejoin_interval",
        ),
    ] {
        let safety = checked(text, "", among(6, 2.0));
        let answer = safety.report();
        assert!(
            answer
                .conclusion()
                .starts_with("Not safe. A long split never heals"),
            "{answer:?}"
        );
        assert!(answer.advice[0].line.contains(cure), "{answer:?}");
        assert!(!safety.figures(0).is_safe());
    }
}

#[test]
fn a_whole_file_has_to_turn_the_cluster_on_and_a_fragment_need_not() {
    let redis = "cluster-node-timeout 15000";
    let nomad = "server {\n heartbeat_grace = \"30s\"\n}";
    let loki = "memberlist:\n  rejoin_interval: 1m";
    for (fragment, rest, is_off) in [
        (redis, "", false),
        (
            redis,
            "cluster-config-file nodes.conf\nlua-time-limit 5000",
            false,
        ),
        (redis, "port 6379\ncluster-enabled yes", false),
        (redis, "port 6379\nsave 60 1", true),
        (redis, "dir /var/lib/redis-cluster", true),
        (redis, "# cluster-enabled yes", true),
        (redis, "cluster-enabled ${CLUSTER}", true),
        ("redis-server --cluster-node-timeout 15000", "", true),
        (nomad, "", false),
        (
            nomad,
            "data_dir = \"/srv\"\nserver {\n enabled = true\n}",
            false,
        ),
        (nomad, "data_dir = \"/srv\"", true),
        (nomad, "server {\n enabled = false\n}", true),
        (nomad, "client {\n enabled = true\n}", true),
        (RESOLVER, "akka.cluster.seed-nodes = []", false),
        (
            RESOLVER,
            "akka.loglevel = INFO\nakka.actor.provider = cluster",
            false,
        ),
        (RESOLVER, "akka.loglevel = INFO", true),
        (RESOLVER, "akka.actor.provider = local", true),
        (loki, "", false),
        (
            loki,
            "ingester:\n  ring:\n    kvstore:\n      store: consul",
            true,
        ),
    ] {
        let text = format!("{fragment}\n{rest}\n");
        let answer = answer(&text, 2.0);
        let expected = if is_off {
            Verdict::Unknown
        } else {
            Verdict::Safe
        };
        assert_eq!(answer.verdict, expected, "{text}: {}", answer.sentence);
    }
}
