//! Redis and Valkey: a node is marked FAIL when a majority of the primaries has had no pong from it (`cluster_legacy.c`).

use super::prelude::*;
use crate::check::models::Bus;

const KEYS: &[Row] = keys! {
    Modelled "cluster-ping-interval" = "0ms", "heartbeat-interval", Bare;
    Modelled "cluster-node-timeout" = "15000ms", "failure-timeout", Bare;
    Judged "cluster-replica-validity-factor, cluster-slave-validity-factor" = "10", "how stale a replica may be to become a primary";
    Unmodelled("1048576..") "cluster-link-sendbuf-limit" = "0", "the bytes that wait for a slow peer";
    Unmodelled("") "cluster-replica-no-failover, cluster-slave-no-failover" = "no", "whether a replica never takes over";
};

const RELEASE: Release = Release {
    program: "Valkey 8.0",
    source: "github.com/valkey-io/valkey/blob/8.0.1/src/config.c",
};

const SWITCH: &str = "cluster-enabled";
/// The images and charts that turn the cluster on themselves.
const CLUSTER_IMAGES: [&str; 2] = ["redis-cluster", "valkey-cluster"];
/// The longest time of a script, under its two names.
const LUA_LIMIT: Fact = fact("lua-time-limit", Number(&["lua-time-limit"]));
const BUSY_LIMIT: Fact = fact("busy-reply-threshold", Number(&["busy-reply-threshold"]));
const MALFORMED: Fact = fact("has-a-malformed-line", Holds(has_malformed_line));
const REPLICA: Fact = fact("names-its-primary", Holds(names_its_primary));
const VALKEY: Fact = fact(
    "is-valkey",
    Holds(|text| text.is_chosen_as("valkey") || text.code().to_lowercase().contains("valkey")),
);
#[rustfmt::skip]
const FACTS: &[Fact] = &[
    LUA_LIMIT, BUSY_LIMIT, MALFORMED, REPLICA, VALKEY,
    fact("does-not-gossip", NoCluster(lacks_cluster, "cluster mode is not turned on, so it does not gossip; add cluster-enabled yes if the \
        command sets it")),
];

#[derive(Debug)]
pub(super) struct Redis;

impl Vendor for Redis {
    fn info(&self) -> Info {
        Info {
            name: "Redis, Valkey",
            words: "redis valkey",
            protocol: "mail over phi deadline",
            measured_against: Some("Valkey, not Redis"),
            marks: "cluster-enabled, cluster-config-file, appendonly, lua-time-limit, maxmemory, redis-server, valkey-server, \
                redis-cluster, valkey-cluster, ~redis, ~valkey",
            keys: KEYS,
            sections: "cluster-",
            harmless: "enabled config-file port announce-* migration-barrier allow-* require-full-coverage preferred-endpoint-type slot-* \
                databases blacklist-ttl manual-failover-timeout compatibility-* replicas yes",
            facts: FACTS,
            rules: &[long_scripts, stale_replicas, malformed_line, fixed_primary],
            files: "redis.conf valkey.conf redis-cluster.conf",
            port: (16379, "tcp"),
            announced: &["cluster-announce-ip"],
            listens: "bind",
            reads_environment: true,
            form: Form::Spaced,
            bad_value: BadValue::Refused(RELEASE),
            example: Some(Example {
                title: "Valkey",
                about: "A timeout of 5 s. How long until a crash is a FAIL?",
                nodes: 6,
                pause: 4,
                text: "port 6379\ncluster-enabled yes\ncluster-node-timeout 5000\n",
            }),
            ..Info::default()
        }
    }

    fn setup(&self, values: &Values<'_>) -> Result<Setup, String> {
        let roles = match values.given.nodes {
            ..3 => return Err("a failover needs a majority of at least three primaries; choose three nodes or more".to_owned()),
            3..6 => "All nodes are taken to be primaries.",
            6.. => "Half of the nodes are taken to be replicas.",
        };
        let timeout = values.positive("failure-timeout")?;
        let ping = values.number("heartbeat-interval");
        let ping = if ping > 0.0 { ping } else { timeout / 2.0 };
        let mut setup = Setup::new(values, Model::Bus(Bus { timeout, ping }), "marked FAIL")
.counting("the pings and pongs of the cluster bus at rest, without TCP headers, clients, replication and Pub/Sub");
        setup.suspect = Some("PFAIL".to_owned());

        // The same nodes with fewer primaries may lack the majority that confirms a crash.
        let nodes = values.given.nodes as usize;
        let primaries = Bus::primaries_among(nodes);
        let replicas = if primaries < nodes {
            " and their replicas"
        } else {
            ""
        };
        setup.scope = Some(format!("among {primaries} primaries{replicas}"));

        let note = "In a split, a side without a majority of the primaries stops accepting writes after the timeout.";
        Ok(setup
            .without("failover, its election and quorum")
            .explaining(roles)
            .noting(note))
    }

    fn bases(&self, config: &Configuration) -> Bases {
        const DETECTION: &[Figure] = &[
            Figure::FirstDetection,
            Figure::AllDetected,
            Figure::DeadAfterPause,
        ];
        if config.has(&VALKEY) {
            &[(Basis::Measured("Valkey"), DETECTION)]
        } else {
            &[]
        }
    }

    fn ladders(&self, _: &Values<'_>, _: bool) -> Vec<Ladder> {
        vec![times("failure-timeout", 500.0)]
    }

    fn is_outside(&self, entry: &Entry) -> bool {
        entry.form == Form::Yaml
    }

    /// The bus has a port of its own, by default 10,000 above that of the clients.
    fn port(&self, text: &Text<'_>) -> Option<u32> {
        let port = |name| {
            text.written(name)?
                .parse::<u16>()
                .ok()
                .filter(|it| *it > 0)
                .map(u32::from)
        };
        port("cluster-port").or(port("port").map(|it| it + 10_000))
    }
}

fn lacks_cluster(text: &Text<'_>) -> bool {
    if let Some(enabled) = text.all(SWITCH).last() {
        return Amount::read(&enabled.value) != Amount::Flag(true);
    }
    let images = ["image", "repository", "chart"].map(|name| text.all(name));
    let mut images = images.into_iter().flatten();
    let is_on = images.any(|it| CLUSTER_IMAGES.iter().any(|name| it.value.contains(name)));
    let is_about_cluster = |entry: &Entry| {
        let name = entry.name.to_lowercase();
        // `CONFIG SET` changes one setting of a running node.
        let is_change = name == "config" && entry.form == Form::Spaced;
        name.contains("cluster") || is_change || [LUA_LIMIT.name, BUSY_LIMIT.name].contains(&&*name)
    };
    let is_command = text.has("redis-server") || text.has("valkey-server");
    let is_whole = is_command || !text.others().all(is_about_cluster) || text.has_comment(SWITCH);
    !text.has(SWITCH) && !is_on && (is_whole || text.is_only_named())
}

/// Returns whether a file of directives has a line about the cluster that would be right in another kind of file.
fn has_malformed_line(text: &Text<'_>) -> bool {
    let is_malformed = |line: &str| match Vec::from_iter(line.split_whitespace().take(3))[..] {
        [SWITCH, "true" | "on", ..] => true,
        [name, value, next] if name.starts_with("cluster-") => {
            value == "=" || next.starts_with('#') && !value.starts_with(['"', '\''])
        }
        _ => false,
    };
    let mut basics = text.all(SWITCH).chain(text.all("port"));
    let is_file = basics.any(|it| it.form == Form::Spaced);
    is_file && text.config.document.text.lines().any(is_malformed)
}

/// A manifest or a command can have the settings of several servers, of which only some are in the cluster.
fn names_its_primary(text: &Text<'_>) -> bool {
    let is_directive = |it: &Entry| it.form == Form::Spaced && !it.is_conditional;
    let mut all = text.all("replicaof").chain(text.all("slaveof"));
    let has_primary = all.any(|it| is_directive(it) && it.value != "no one");
    let is_on = text.all(SWITCH).any(is_directive) && !lacks_cluster(text);
    has_primary && is_on && !text.config.document.is_parsed
}

fn malformed_line(config: &Configuration) -> Option<Mistake> {
    let cause = "a line about the cluster has =, a comment after its value, or true for yes";
    config.has(&MALFORMED).then(|| RELEASE.refuses(cause))
}

fn fixed_primary(config: &Configuration) -> Option<Mistake> {
    let cause = "replicaof is not allowed in cluster mode";
    config.has(&REPLICA).then(|| RELEASE.refuses(cause))
}

/// The election after FAIL is not modelled, and a replica with old data does not stand in it.
fn stale_replicas(config: &Configuration) -> Option<Mistake> {
    let [factor] = config.effective(["cluster-replica-validity-factor"])?;
    let usual = config.default_amount(factor.name).number()?;
    let sentence = format!(
        "with {factor}, a replica soon counts as too stale to replace its primary, and then there is no failover; the default is \
        {usual}, and 0 always allows one"
    );
    (0.0 < factor.number && factor.number < usual).then(|| caution(sentence, "redis/redis#2875"))
}

fn long_scripts(config: &Configuration) -> Option<Mistake> {
    let limits = [LUA_LIMIT, BUSY_LIMIT];
    let limit = limits.iter().find(|it| config.has(it))?;
    let [timeout] = config.effective(["failure-timeout"])?;
    let longest = config.number_of(limit)?;
    let time = write_time(longest);
    let name = limit.name;
    let cause = format!("scripts may block a node for {time} ({name})");
    let sentence = format!("{cause}, longer than {timeout}: that leads to failover");
    (longest > timeout.number).then(|| caution(sentence, "valkey-io/valkey#2773"))
}
