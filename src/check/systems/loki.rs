//! Loki, Mimir and Tempo: they use an instance as long as its heartbeat in its ring is young enough (dskit, `ring/model.go`).

use std::sync::LazyLock;

use super::prelude::*;
use crate::check::configuration::facts::is_piece;
use crate::check::configuration::keys::Quirk;
use rings::Ring;

mod rings;

/// The default heartbeat of Mimir, and of Loki with a common ring.
const IN_MIMIR: Quirk = In("mimir", "15s");
const COMMON: Quirk = In("common.ring", "15s");

const KEYS: &[Row] = keys! {
    Harmless "probe_interval" = "5s", "probe-interval", Fixed;
    Harmless "probe_timeout" = "2s", "probe-timeout", Fixed;
    Harmless "packet_size" = "10485760", "byte-budget", Fixed;
    Modelled "heartbeat_period" = "5s", "ring-heartbeat", IN_MIMIR, COMMON;
    Modelled "heartbeat_timeout" = "1m", "ring-timeout", In("tempo", "5m");
    ["store_gateway.sharding_ring."]
    Modelled "heartbeat_period" = "15s", "ring-heartbeat";
    Modelled "heartbeat_timeout" = "1m", "ring-timeout";
    ["compactor.ring."]
    Modelled "heartbeat_period, compactor.sharding_ring.heartbeat_period, compactor.compactor_ring.heartbeat_period" =
        "5s", "ring-heartbeat", IN_MIMIR, COMMON;
    Modelled "heartbeat_timeout, compactor.sharding_ring.heartbeat_timeout, compactor.compactor_ring.heartbeat_timeout" =
        "1m", "ring-timeout";
    ["distributor.ring."]
    Modelled "heartbeat_period" = "5s", "ring-heartbeat", IN_MIMIR, COMMON;
    Modelled "heartbeat_timeout" = "1m", "ring-timeout", In("tempo", "5m"), In("tempo3", "5m");
    ["ruler.ring."]
    Modelled "heartbeat_period" = "5s", "ring-heartbeat", IN_MIMIR, COMMON;
    Modelled "heartbeat_timeout" = "1m", "ring-timeout";
    ["alertmanager.sharding_ring."]
    Modelled "heartbeat_period" = "15s", "ring-heartbeat";
    Modelled "heartbeat_timeout" = "1m", "ring-timeout";
    ["index_gateway.ring."]
    Modelled "heartbeat_period" = "5s", "ring-heartbeat", COMMON;
    Modelled "heartbeat_timeout" = "1m", "ring-timeout";
    ["query_scheduler.ring."]
    Modelled "heartbeat_period, query_scheduler.scheduler_ring.heartbeat_period" =
        "5s", "ring-heartbeat", IN_MIMIR, COMMON;
    Modelled "heartbeat_timeout, query_scheduler.scheduler_ring.heartbeat_timeout" =
        "1m", "ring-timeout";
    ["metrics_generator.ring."]
    Modelled "heartbeat_period" = "5s", "ring-heartbeat";
    Modelled "heartbeat_timeout" = "1m", "ring-timeout";
    ["memberlist."]
    Modelled "gossip_interval" = "200ms", "gossip-interval", In("tempo", "1s"), In("tempo3", "1s");
    Modelled "gossip_nodes" = "3", "fanout", In("tempo", "2"), In("tempo3", "2");
    Modelled "retransmit_factor" = "4", "retransmit-mult", In("tempo", "2"), In("tempo3", "2");
    Harmless "gossip_to_dead_nodes_time" = "30s", "dead-gossip", Within("5s..1h");
    Modelled "pull_push_interval" = "30s", "push-pull";
    Modelled "rejoin_interval" = "0s", "reconnect-interval";
    Harmless "left_ingesters_timeout" = "5m", "how long instances that left are kept", Within("1m..");
    Unmodelled("1s..5m") "stream_timeout" = "2s", "the timeout of TCP connections";
    Harmless "dead_node_reclaim_time" = "0s", "when the name of a dead node may move to another address";
    Unmodelled("1024..") "received_messages_queue_size" = "1024", "the length of the receive queue";
    Unmodelled("1024..") "processed_messages_queue_size" = "1024", "the length of the queue of each ring";
    Unmodelled("..1s") "notify_interval" = "0s", "how long changes of a ring are collected before they take effect";
    Harmless "cluster_label" = "\"\"", "keeps clusters apart";
    Harmless "cluster_label_verification_disabled" = "false", "whether messages of other clusters are accepted";
    Harmless "obsolete_entries_timeout" = "30s", "how long deleted entries are kept", Within("5s..");
    Unmodelled("500ms..1m") "packet_dial_timeout" = "2s", "the longest wait for a connection for gossip", In("mimir", "500ms");
    Unmodelled("500ms..1m") "packet_write_timeout" = "5s", "the longest time to send a packet", In("mimir", "500ms");
    Unmodelled("3..") "max_concurrent_writes" = "3", "the packets that are sent at once", In("mimir", "5");
    Unmodelled("250ms..1m") "acquire_writer_timeout" = "250ms", "how long a packet may wait to be sent", In("mimir", "1s");
    Unmodelled("") "zone_aware_routing.enabled" = "false", "gossip prefers the own zone";
};

/// Words that tell Mimir and Tempo, which have defaults of their own, from Loki.
#[rustfmt::skip]
const PRODUCTS: [(&str, &str); 3] = [
    ("loki", "grafana/loki schema_config auth_enabled limits_config chunk_store_config boltdb_shipper tsdb_shipper index-gateway loki"),
    ("mimir", "grafana/mimir blocks_storage store_gateway store-gateway sharding_ring ingester.ring.heartbeat mimir"),
    ("tempo", "grafana/tempo metrics_generator metrics-generator max_block_duration live_store live-store jaeger otlp: trace: tempo"),
];

/// Sections that stand beside the section memberlist.
const OUTERMOST: &str = "server common ingester live_store distributor compactor ruler store_gateway index_gateway query_scheduler \
    metrics_generator querier storage limits_config";

/// The sections that have the timers of the ring that takes the writes.
const WRITERS_RINGS: &str =
    "ingester.lifecycler ingester.lifecycler.ring ingester.ring common.ring live_store.ring";

const RELEASE: Release = Release {
    program: "Loki 3.7, like Mimir and Tempo,",
    source: "github.com/grafana/loki/blob/v3.7.6/pkg/util/cfg/files.go",
};

const LOKI: Fact = fact("is-loki", Holds(|text| product(text) == "loki"));
const MIMIR: Fact = fact("is-mimir", Holds(|text| product(text) == "mimir"));
const TEMPO: Fact = fact("is-tempo", Holds(|text| product(text) == "tempo"));
const LIVE_STORE: Fact = fact("has-a-live-store", Holds(has_live_store));
const COMMON_RING: Fact = fact("has-a-common-ring", Holds(has_common_ring));
/// The first rules out Mimir, and the second Tempo. A link needs them only as long as the product is open.
const LIFECYCLER: Fact = fact(
    "has-a-lifecycler",
    Holds(|text| product(text).is_empty() && has_timer_in(text, "lifecycler.")),
);
const SINGLE_BINARY: Fact = fact(
    "runs-all-targets",
    Holds(|text| product(text).is_empty() && rings::is_target(text, "all")),
);
#[rustfmt::skip]
const SHARED_FACTS: &[Fact] = &[
    LOKI, MIMIR, TEMPO, LIVE_STORE, COMMON_RING, LIFECYCLER, SINGLE_BINARY, rings::NAMES_TARGET, rings::SHORTEST_TIMEOUT,
    fact("does-not-gossip", NoCluster(ring_is_elsewhere, "its rings are not stored in memberlist, so it does not \
        gossip; check a configuration with the store memberlist, and in Tempo with another target than all")),
    fact("has-no-peer", NoCluster(has_no_peer, "without join_members no instance has a peer to join or to join again; \
        add it if a flag sets it")),
    fact("has-a-section-of-loki", Doubt(has_section_of_loki, "it looks like Mimir's file, which has neither common.ring nor a lifecycler; \
        move the setting to ingester.ring, or choose the product")),
    fact("another-ring-is-hasty", Doubt(rings::has_hasty_ring, "the heartbeat_timeout of another ring may not be above its \
        heartbeat_period, and that ring is not modelled; set both there, the timeout to four periods")),
    fact("section-is-nested", Doubt(has_nested_section, "the section memberlist stands inside another one, where it is not read; move \
        it to the top level of the file")),
    fact("target-is-not-modelled", Obstacle(rings::has_unlisted_target, "its target is no single component whose ring is modelled, so \
        the figures are those of another ring; name the component that you ask about, like target: ingester")),
    fact("is-a-relative", NoCluster(is_relative, "it seems to configure Cortex or Pyroscope, which have defaults of their own and no \
        model here; test it in a real cluster")),
];
static FACTS: LazyLock<Vec<Fact>> = LazyLock::new(|| {
    let targets = rings::all().map(|ring| ring.target);
    SHARED_FACTS.iter().copied().chain(targets).collect()
});

#[derive(Debug)]
pub(super) struct Loki;

impl Vendor for Loki {
    fn info(&self) -> Info {
        Info {
            name: "Loki, Mimir, Tempo",
            words: "loki mimir tempo",
            products: &["Loki", "Mimir", "Tempo"],
            protocol: "mail over memberlist",
            marks: "memberlist:, join_members, memberlist.join, kvstore, abort_if_cluster_join_fails, grafana/loki, grafana/mimir, \
                grafana/tempo, extraMemberlistConfig, ~loki, ~mimir, ~tempo, ~ingester, ~ring",
            // The timeout beside a lifecycler's ring does not decide who gets writes.
            foreign: "distributor ruler compactor store_gateway alertmanager index_gateway query_scheduler overrides_exporter \
                metrics_generator pattern_ingester bloom_gateway bloom_build querier frontend backend_worker partition_ring \
                ingest_limits kafka lifecycler.heartbeat_timeout",
            outermost: OUTERMOST,
            keys: KEYS,
            // A chart fills the section from one of two values.
            sections: "memberlist. memberlistConfig. extraMemberlistConfig.",
            harmless: "join* node* randomize_node_name compression_* advertise_* bind_* min_join_* max_join_* abort_if_* rejoin_seed_nodes \
                leave_timeout broadcast_timeout_* message_history_* watch_prefix_* tls_* transport_debug propagation_delay_tracker \
                instance_availability_zone role service port appProtocol",
            facts: &FACTS,
            rules: &[misspelt, without_label, rings::late_heartbeat],
            port: (7946, "tcp"),
            announced: &["memberlist.advertise_addr common.instance_addr lifecycler.address"],
            files: "config.file",
            ..Info::default()
        }
    }

    fn setup(&self, values: &Values<'_>) -> Result<Setup, String> {
        let ring = Ring::judged(values);
        for name in ring
            .settings(values)
            .into_iter()
            .chain(["gossip-interval", "fanout"])
        {
            values.positive(name)?;
        }
        let updates = ring.updates(values);
        let model = ring.model(values);
        if updates.often_misses(values.given.nodes) {
            values.positive("push-pull")?;
        }

        let scope = format!("in the ring of the {}", ring.members_in(values.config));
        let mut setup = Setup::new(values, model, &format!("marked unhealthy {scope}"));
        setup.flaw = rings::paused_in_unlisted_ring(values);
        setup.doubt = late_handshake(values).or_else(|| ring.doubt(values));
        if self.is_product_open(values.config) {
            setup = setup.noting("These figures have the defaults of Loki. Choose the system if it is Mimir or Tempo.");
        }
        if values.config.profile() == "tempo" && !values.config.has(&rings::NAMES_TARGET) {
            setup.assumption =
                Some("that a flag sets a target (the default, all, does not gossip)".to_owned());
        }
        setup.updates = Some(updates);
        let why = "most of it is the rings, whose size depends on tokens and components that the check does not read";
        setup.traffic = Traffic::Unknown(why.to_owned());
        let why = "without a rejoin_interval above 0, no instance calls one that it has declared dead (the default configurations in the \
            charts of Loki and Mimir now set it)";
        match values.number("reconnect-interval") {
            0.0 => {
                setup.never_calls("reconnect-interval", 60.0, why);
                setup = setup.explaining("A headless service does not replace rejoining: see github.com/grafana/mimir/issues/16254.");
            }
            rejoin => setup.split = Split::Heals(Some(rejoin)),
        }
        if values.config.profile() == "tempo"
            && ring.members == "ingesters"
            && !values.is_set("ring-timeout")
        {
            setup = setup.noting("These are the defaults of Tempo 2. Tempo 3 has no ingester, and its rings time out after 60 s.");
        }
        if values.config.profile() == "mimir" && !values.is_set(ring.timers[1]) {
            setup = setup.noting("The timeout is the program's default. Mimir's Helm chart and Jsonnet set longer ones.");
        }

        let method = format!(
            "The figures are those of an instance {scope}. An update is a change of its entry."
        );
        let note = "A crashed instance stays listed as unhealthy until it is forgotten, which is not judged here.";
        setup.scope = Some(scope);
        Ok(setup.explaining(method).noting(note))
    }

    fn ladders(&self, values: &Values<'_>, _: bool) -> Vec<Ladder> {
        let [period, timeout] = Ring::judged(values).timers;
        vec![values.keep(times(timeout, 5e3), period, 0.25, 1e3)]
    }

    /// The products name the sections of two rings in their own ways.
    fn spelling(&self, config: &Configuration, key: &Key) -> Option<&'static str> {
        let section = match config.profile() {
            "mimir" => ".sharding_ring.",
            "tempo" | "tempo3" => ".ring.",
            _ if key.names[0].starts_with("compactor.") => ".compactor_ring.",
            _ => ".scheduler_ring.",
        };
        let own = key.names.iter().find(|name| name.contains(section));
        (!key.is_fixed).then_some(own.unwrap_or(&key.names[0]))
    }

    /// Values that have the whole file, with its own section memberlist, replace the file of their chart.
    fn is_piece(&self, text: &Text<'_>) -> bool {
        let is_file = |it: &Entry| it.name == "config" && it.value.contains('\n');
        let has_section = text
            .entries()
            .any(|it| it.path == "memberlist.join_members");
        let is_filled = text.has_one_of("emberlistConfig .Values.memberlist");
        let is_whole = text.entries().any(is_file) && has_section && !is_filled;
        let mut sections = text.entries().filter(|it| it.is_section);
        let is_values =
            sections.any(|it| text.config.system.info.is_called(&it.path)) && !text.has("image:");
        let has_filling = text
            .entries()
            .any(|it| it.name.ends_with("emberlistConfig"));
        (text.is_of_chart() || is_values || has_filling) && !is_whole
    }

    fn profile(&self, config: &Configuration) -> &'static str {
        let all = [
            (LIVE_STORE, "tempo3"),
            (TEMPO, "tempo"),
            (MIMIR, "mimir"),
            (COMMON_RING, "common.ring"),
        ];
        let found = all.into_iter().find(|(fact, _)| config.has(fact));
        found.map_or("", |(_, profile)| profile)
    }

    fn is_product_open(&self, config: &Configuration) -> bool {
        self.title(config) == config.system.name
    }

    /// The timers of the ring that takes the writes have no section in the table, since each product keeps them elsewhere.
    fn reads_inside(&self, name: Name, outer: &str) -> bool {
        let mut sections = WRITERS_RINGS.split(' ');
        name.whole == name.leaf
            && sections.any(|it| before(it, outer.trim_end_matches('.')).is_some())
    }

    fn title(&self, config: &Configuration) -> &'static str {
        match config.profile() {
            "mimir" => "Mimir",
            "tempo" | "tempo3" => "Tempo",
            _ if config.has(&LOKI) || config.has(&COMMON_RING) => "Loki",
            _ => config.system.name,
        }
    }

    fn path(&self, config: &Configuration, name: Name) -> Vec<&'static str> {
        match (name.whole, config.profile()) {
            _ if name.whole != name.leaf => name.path(),
            (leaf, "mimir") => vec!["ingester", "ring", leaf],
            (leaf, "tempo3") => vec!["live_store", "ring", leaf],
            (leaf @ "heartbeat_period", _) => vec!["ingester", "lifecycler", leaf],
            (leaf, _) => vec!["ingester", "lifecycler", "ring", leaf],
        }
    }

    fn flag(&self, config: &Configuration, name: Name) -> String {
        match (name.whole, config.profile()) {
            ("memberlist.pull_push_interval", _) => "memberlist.pullpush-interval".to_owned(),
            (whole, _) if whole != name.leaf => name.key.names[0].to_owned(),
            (_, "mimir" | "tempo3") => self.path(config, name).join("."),
            ("heartbeat_period", _) => "ingester.heartbeat-period".to_owned(),
            _ => "ring.heartbeat-timeout".to_owned(),
        }
    }
}

/// Returns why the model does not hold if a connection times out before it is open. Each packet of gossip opens one.
fn late_handshake(values: &Values<'_>) -> Option<String> {
    let handshake = 2.0 * values.given.latency.as_secs_f64();
    let is_short = |name: &&str| {
        values
            .positive(name)
            .is_ok_and(|timeout| timeout <= handshake)
    };
    let name = ["packet_dial_timeout", "stream_timeout"]
        .into_iter()
        .find(is_short)?;
    let timeout = values.amount(name);
    let handshake = write_time(handshake * 1e3);
    Some(format!(
        "memberlist.{name} {timeout} is too short for a TCP handshake of {handshake}, and failed connections are not modelled; \
        raise it well above that"
    ))
}

fn product(text: &Text<'_>) -> &'static str {
    let points = |(name, marks): &&(&str, &str)| {
        let marks = marks.split(' ').filter(|mark| has_word(text.code(), mark));
        (text.is_chosen_as(name), marks.count())
    };
    let best = PRODUCTS.iter().rev().max_by_key(points);
    let best = best.filter(|product| points(product) > (false, 0));
    best.map_or("", |(name, _)| name)
}

/// Tempo 3 has a live store in place of the ingesters.
fn has_live_store(text: &Text<'_>) -> bool {
    let has = |name| text.entries().any(|it| it.name == name);
    let is_new = has("live_store") || has("block_builder") || has("backend_scheduler");
    product(text) == "tempo" && (is_new && !has("ingester") || rings::is_target(text, "live-store"))
}

/// Cortex and Pyroscope have the same sections. Mimir's files often keep the name of Cortex, beside their own.
fn is_relative(text: &Text<'_>) -> bool {
    let code = text.code().to_lowercase();
    let is_named = |name: &str| text.is_chosen_as(name) || code.contains(name);
    (code.contains("cortex") || text.has_one_of("grafana/pyroscope pyroscopedb"))
        && !PRODUCTS.iter().any(|(name, _)| is_named(name))
}

fn has_nested_section(text: &Text<'_>) -> bool {
    let mut sections = text
        .entries()
        .filter(|it| it.is_section && it.name == "memberlist");
    sections.any(|it| {
        let outer = it.parent().rsplit('.').next().unwrap_or_default();
        OUTERMOST
            .split_whitespace()
            .chain([
                "ring",
                "kvstore",
                "memberlistConfig",
                "extraMemberlistConfig",
            ])
            .any(|name| name == outer)
    })
}

fn has_common_ring(text: &Text<'_>) -> bool {
    text.entries().any(|it| it.path.contains("common.ring."))
}

fn has_timer_in(text: &Text<'_>, section: &str) -> bool {
    text.modelled()
        .any(|(_, entry)| entry.after(section).is_some())
}

fn has_section_of_loki(text: &Text<'_>) -> bool {
    let is_of_loki = has_timer_in(text, "common.ring.")
        || has_timer_in(text, "lifecycler.")
        || text.states(&LIFECYCLER);
    product(text) == "mimir" && is_of_loki
}

fn ring_is_elsewhere(text: &Text<'_>) -> bool {
    let is_elsewhere = |store: &&Entry| ["inmemory", "consul", "etcd"].contains(&&*store.value);
    let mut stores = text.all("kvstore.store").filter(is_elsewhere);
    // The store of the ingesters' ring overrides the section memberlist.
    let is_decisive = |it: &Entry| it.after("ingester.").is_some() && it.after("ring.").is_some();
    // Tempo's single binary overrides the store (`cmd/tempo/main.go`).
    let is_single =
        product(text) == "tempo" && (rings::is_target(text, "all") || text.states(&SINGLE_BINARY));
    is_single || stores.any(|store| !text.has("memberlist") || is_decisive(store))
}

/// Returns whether a whole file joins again and again but nobody, or says nothing about gossip.
fn has_no_peer(text: &Text<'_>) -> bool {
    let system = text.config.system;
    let mut outside = text.others().filter(|it| system.in_section(it).is_none());
    let is_whole = outside.any(|it| system.ending(&it.name).is_none()) && !is_piece(text);
    let has_peer = text.has_one_of("join_members memberlist.join");
    is_whole && !has_peer && (text.found("rejoin_interval").is_some() || !text.has("memberlist"))
}

fn misspelt(config: &Configuration) -> Option<Mistake> {
    let mut in_section = config.readings.iter().filter(|it| it.name != it.leaf);
    let leaf = in_section.find(|it| it.gap() == Some(Gap::Misspelt))?.leaf;
    let cause = format!("the key is spelt {leaf}, and an unknown one is refused");
    // A chart has keys of its own.
    (!config.has(&PIECE)).then(|| RELEASE.refuses(&cause))
}

fn without_label(config: &Configuration) -> Option<Mistake> {
    let label = config.found_as("cluster_label");
    let is_missing = label.map_or(!config.has(&PIECE), |label| label.plain == EMPTY);
    let sentence = "without cluster_label, two clusters merge when one gets an address that the other still knows; give each its own label";
    is_missing.then(|| caution(sentence, "grafana/mimir#6187"))
}
