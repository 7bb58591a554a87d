//! Alertmanager: its replicas gossip about silences and about the notifications that were sent.

use super::memberlist::{self, late_probe};
use super::prelude::*;

const KEYS: &[Row] = keys! {
    ["cluster."]
    Modelled "probe-interval" = "1s", "probe-interval";
    Modelled "probe-timeout" = "500ms", "probe-timeout";
    Modelled "gossip-interval" = "200ms", "gossip-interval";
    Modelled "pushpull-interval" = "60s", "push-pull";
    Modelled "reconnect-interval" = "10s", "reconnect-interval";
    Harmless "reconnect-timeout" = "6h", "forget-timeout";
    Modelled "peer-timeout" = "15s", "how much longer each further peer waits before it notifies";
    Harmless "settle-timeout" = "60s", "the longest wait for a stable membership", Within("1s..1h");
    Unmodelled("1s..5m") "tcp-timeout" = "10s", "the timeout of TCP connections";
    Harmless "label" = "\"\"", "keeps clusters apart";
};

/// The seconds that are allowed for a receiver to accept a notification. Only then does the peer tell the others.
const DELIVERY: f64 = 2.0;

const GROUP_INTERVAL: Fact = fact("group_interval", Number(&["group_interval"]));
#[rustfmt::skip]
const FACTS: &[Fact] = &[
    GROUP_INTERVAL,
    fact("does-not-gossip", NoCluster(|text| text.written("cluster.listen-address") == Some(""), "an empty \
        cluster.listen-address turns gossip off; check the command of a cluster")),
    fact("has-no-peer", NoCluster(has_no_peer, "no instance has a peer, so each notifies by itself; add --cluster.peer, or more replicas")),
    fact("has-a-malformed-peer", Obstacle(has_malformed_peer, "a --cluster.peer is not one host with its port; repeat the flag for each \
        peer, like --cluster.peer=alerts-1:9094")),
];

#[derive(Debug)]
pub(super) struct Alertmanager;

impl Vendor for Alertmanager {
    fn info(&self) -> Info {
        Info {
            name: "Alertmanager",
            words: "alertmanager",
            protocol: "mail over memberlist",
            measured_against: Some("Alertmanager"),
            marks: "cluster.peer, cluster.listen-address, cluster.advertise-address, kind: Alertmanager, alertmanagerSpec, ~alertmanager, \
                ~prom/alertmanager, ~prometheus/alertmanager",
            keys: KEYS,
            sections: "cluster.",
            harmless: "peer peer-name peers-resolve-timeout listen-address advertise-address tls-config allow-insecure-*",
            facts: FACTS,
            rules: &[late_probe, late_peers, zero_timer],
            port: (9094, "tcp udp"),
            announced: &["cluster.advertise-address"],
            listens: "cluster.listen-address",
            form: Form::Flag,
            notation: Notation::LongGoText,
            bad_value: BadValue::Refused(Release {
                program: "Alertmanager 0.34",
                source: "github.com/prometheus/alertmanager/blob/v0.34.0/cmd/alertmanager/main.go",
            }),
            example: Some(Example {
                title: "Alertmanager",
                about: "Three replicas, with flags from a command line.",
                nodes: 3,
                pause: 2,
                text: "alertmanager \\\n  --cluster.peer=alerts-1:9094 \\\n  --cluster.peer=alerts-2:9094 \\\n  \
                    --cluster.probe-interval=2s \\\n  --cluster.reconnect-timeout=5m\n",
            }),
            ..Info::default()
        }
    }

    /// It joins its list of peers again every 15 s, whatever it has forgotten (`cluster.go`).
    fn setup(&self, values: &Values<'_>) -> Result<Setup, String> {
        let mut setup = memberlist::probing(values)?;
        setup.split = Split::Heals(Some(15.0));
        // Its queue sends as many copies as half of its --cluster.peer flags, and at least three.
        setup.updates = setup.updates.map(|updates| Updates {
            copies: 3.0,
            ..updates
        });
        weigh_peer_timeout(values, &mut setup);
        Ok(setup.explaining("An update is a small silence or notification. With eight --cluster.peer flags or more, it spreads faster."))
    }

    fn bases(&self, _: &Configuration) -> Bases {
        &[
            (Basis::Measured("Alertmanager"), memberlist::DETECTION),
            (memberlist::SIZES, &[Figure::ByteRate]),
        ]
    }

    fn ladders(&self, values: &Values<'_>, _: bool) -> Vec<Ladder> {
        vec![memberlist::probes(values)]
    }

    /// Only flags are about the cluster.
    fn is_outside(&self, entry: &Entry) -> bool {
        !entry.name.starts_with("cluster.")
    }
}

/// The second peer notifies too, unless it has heard of the first one's notification when its wait ends (`ClusterWaitStage`).
fn weigh_peer_timeout(values: &Values<'_>, setup: &mut Setup) {
    let Some(updates) = setup.updates else { return };
    // Slow gossip is overtaken by the pings and acks on which updates ride.
    let on_probes = Updates {
        interval: updates.probe,
        fanout: 1.0,
        ..updates
    };
    let [by_gossip, by_probes] = [updates, on_probes].map(|it| it.guess(values.given.nodes));
    let needed = by_gossip.min(by_probes) + values.given.latency.as_secs_f64();

    let wait = values.number("peer-timeout");
    let waits = write_time(wait * 1e3);
    let needs = time(needed);
    if wait < needed {
        setup.flaw = Some(format!(
            "cluster.peer-timeout {waits} is below the {needs} that an update can take, so several peers send the same notification"
        ));
        let enough = values
            .config
            .default_amount("peer-timeout")
            .number()
            .unwrap_or_default();
        let why = "This mends only the duplicates that a short wait causes: a peer then hears of a notification in time.";
        setup.cure(
            "peer-timeout",
            Amount::Time(enough.max((2.0 * needed + DELIVERY).ceil() * 1e3)),
            why,
        );
    } else if wait < needed + DELIVERY {
        setup.doubt = Some(format!(
            "cluster.peer-timeout {waits} has to cover the {needs} that an update can take, and the time that your receiver needs; \
            test it in a real cluster, or raise it"
        ));
    }
}

/// A chart or an operator gives its replicas their peers, and a fragment with only times need not show any.
fn has_no_peer(text: &Text<'_>) -> bool {
    let names_peer = |(at, _)| !text.code()[at..].starts_with("cluster.peer-");
    let is_managed = text.config.document.is_chart || text.has("kind: Alertmanager");
    let replicas = || text.all("replicas").chain(text.all("replicaCount"));
    let is_single = replicas().count() > 0 && replicas().all(|it| it.value == "1");
    let is_whole = text.others().any(|it| it.name != "group_interval");
    let is_alone = if is_managed { is_single } else { is_whole };
    is_alone && !text.code().match_indices("cluster.peer").any(names_peer)
}

fn has_malformed_peer(text: &Text<'_>) -> bool {
    let rests = text.code().split("cluster.peer").skip(1);
    let values = rests.filter_map(|it| it.strip_prefix(['=', ' '])?.split_whitespace().next());
    let mut peers = values.filter_map(|it| it.split(['"', '\'']).find(|part| !part.is_empty()));
    peers.any(|it| {
        !it.contains(['$', '{', '<', '%'])
            && (!it.contains(':') || it.contains("//") || it.trim_end_matches(',').contains(','))
    })
}

/// A peer timeout of zero is refused too, but it fails in every version, for a reason of its own.
fn zero_timer(config: &Configuration) -> Option<Mistake> {
    const VALIDATION: Release = Release {
        program: "Alertmanager 0.34",
        source: "github.com/prometheus/alertmanager/blob/v0.34.0/app/options.go",
    };
    let mut timers = config
        .found
        .iter()
        .filter(|it| !["peer-timeout", "settle-timeout"].contains(&it.leaf));
    let name = timers.find(|it| it.value == Amount::Time(0.0))?.name;
    Some(
        VALIDATION
            .refuses(&format!("{name} is 0"))
            .fixed_by(name, config.default_amount(name)),
    )
}

fn late_peers(config: &Configuration) -> Option<Mistake> {
    const SOURCE: &str = "prometheus/alertmanager#3283";
    let [wait] = config.effective(["peer-timeout"])?;
    let usual = config.default_amount(wait.name);
    let third = 2.0 * wait.number;
    let factor = wait.number / usual.number()?;
    let waits = write_time(third);
    let effect = format!("with {wait}, the third peer waits {waits} before it notifies");
    let Some(group) = config.number_of(&GROUP_INTERVAL) else {
        let sentence = effect + "; notifications flap unless every group_interval is longer";
        return (factor >= 4.0).then(|| caution(sentence, SOURCE));
    };
    let is_late = third >= group;
    let group = write_time(group);
    let sentence = format!("{effect}, no less than group_interval {group}: notifications flap");
    if factor > 1.0 {
        return is_late.then(|| failure(sentence, SOURCE).fixed_by(wait.name, usual));
    }
    is_late.then(|| caution(sentence, SOURCE))
}
