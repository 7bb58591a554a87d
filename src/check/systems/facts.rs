//! Facts about a configuration that an answer depends on, beside the known settings.
//!
//! Rules see these facts and never the text. A link names them, so its receiver gets the same answer without the text. The names are part
//! of the format of links, and cannot change.

use std::collections::{BTreeMap, BTreeSet};

use super::entries::{Entry, Form};
use super::names::{Fit, before};
use super::recognition::has_word;
use super::values::{EMPTY, NOT_SHARED};
use super::{Amount, Configuration, Found, System};

/// The beginning of a setting that states a fact, like `fact.is-a-client = true`.
pub(super) const STATED: &str = "fact.";
pub(super) const DOUBTFUL_SYSTEM: &str = "system-is-doubtful";

/// A configuration whose facts are sought.
pub(super) struct Source<'a> {
    pub(super) read: &'a Configuration,
    /// The name of the system, if the user chose it.
    pub(super) chosen: Option<&'a str>,
    pub(super) is_doubtful: bool,
}

/// The way to find a fact.
enum Test {
    /// It holds or not.
    Holds(fn(&Source<'_>) -> bool),
    /// It forbids the answer "safe", for that reason.
    Doubt(fn(&Source<'_>) -> bool, &'static str),
    /// It is the number, or the milliseconds, of the setting with the fact's name.
    Number,
}

use Test::{Doubt, Holds, Number};

/// The systems, by the beginning of their names, the names of the facts, and their tests.
#[rustfmt::skip]
const FACTS: &[(&str, &str, Test)] = &[
    ("", DOUBTFUL_SYSTEM, Holds(|own| own.is_doubtful)),
    ("", "uses-another-file", Doubt(uses_another_file, "it refers to another configuration file, which can change the \
        settings; paste that file too, in place of the reference")),
    ("", "section-is-a-variable", Doubt(has_variable_section, "a variable or a template fills a section about gossip; \
        put in the settings that it gives")),
    ("", "starts-from-zero", Doubt(starts_from_zero, "the settings do not start from the library's defaults, so those \
        that are left out are zero; start from the default constructor")),
    ("Consul", "has-an-unknown-setting", Doubt(has_unknown, "a section about gossip has a setting that Consul does not \
        know; correct it, or remove it")),
    ("Consul", "is-in-dev-mode", Doubt(|own| own.flag("dev"), "-dev shortens all times of gossip for a single node; \
        check the command without it")),
    ("Consul", "is-a-client", Holds(|own| own.written("server") == Some("false"))),
    ("Consul", "is-a-server", Holds(|own| own.written("server") == Some("true") || own.flag("server"))),
    ("Alertmanager", "does-not-gossip", Doubt(|own| own.written("cluster.listen-address") == Some(""), "an empty \
        cluster.listen-address turns gossip off; check the command of a cluster")),
    ("Alertmanager", "port-is-tcp-only", Holds(tcp_only)),
    ("Alertmanager", "group_interval", Number),
    ("Loki", "does-not-gossip", Doubt(ring_is_elsewhere, "its rings are not stored in memberlist, so it does not \
        gossip; check a configuration with the store memberlist")),
    ("Loki", "is-mimir", Holds(|own| own.product() == Some("mimir"))),
    ("Loki", "is-tempo", Holds(|own| own.product() == Some("tempo"))),
    ("Loki", "has-a-common-ring", Holds(|own| own.entries().iter().any(|entry| entry.path.contains("common.ring.")))),
    ("Loki", "another-ring-is-hasty", Doubt(has_hasty_ring, "the heartbeat_timeout of another ring may not be above \
        its heartbeat_period, and only the ring of the ingesters is modelled; set both there, the timeout to four \
        periods")),
    ("Nomad", "is-a-client", Doubt(is_nomad_client, "it configures a client, and the servers decide when a client is \
        down; check the configuration of a server")),
    ("Nomad", "server-is-off", Doubt(lacks_nomad_server, "the server is not turned on, and only servers decide when a \
        client is down; add enabled = true to the section server if another file sets it")),
    ("memberlist", "joins-periodically", Holds(|own| own.found("Join").is_some_and(|join| join.value != Amount::Time(0.0)))),
    ("Akka", "does-not-gossip", Doubt(lacks_akka_cluster, "nothing in it configures a cluster; paste the file with the \
        section akka.cluster")),
    ("Akka", "has-a-cluster", Holds(|own| own.has("cluster") || !own.read.readings.is_empty())),
    ("Akka", "has-a-downing-provider", Holds(|own| own.provider().is_some_and(|plain| plain != EMPTY))),
    ("Akka", "has-its-own-provider", Doubt(|own| own.provider() == Some(NOT_SHARED), "only the split brain resolver is \
        modelled, and not this downing provider; test it in a real cluster")),
    ("Akka", "has-a-static-quorum", Doubt(|own| own.found("active-strategy").is_some_and(|found| found.plain == "static-quorum"), "static-quorum is not modelled, and one crash downs all nodes unless quorum-size is more than half of the members and at most all but one; compare these yourself, or use keep-majority")),
    ("Akka", "is-for-dotnet", Doubt(|own| own.has("dot-netty") || own.has(", Akka."), "it configures Akka.NET, which \
        has defaults of its own and no model here; test it in a real cluster")),
    ("Akka", "provider-is-not-cluster", Doubt(lacks_cluster_provider, "actor.provider is not cluster, so it does not \
        gossip; add actor.provider = cluster if another file sets it")),
    ("Hazelcast", "is-a-client", Doubt(|own| own.has("<hazelcast-client") || own.has("hazelcast-client:") && !own.has("hazelcast:"), "it configures a client, and only members watch each other; check the configuration of a member")),
    ("Redis", "does-not-gossip", Doubt(lacks_redis_cluster, "cluster mode is not turned on, so it does not gossip; \
        add cluster-enabled yes if the command sets it")),
    ("Redis", "lua-time-limit", Number),
    ("Redis", "busy-reply-threshold", Number),
    ("Quickwit", "is-a-program", Holds(is_chitchat)),
    ("Quickwit", "seed-is-a-service", Holds(balanced_seed)),
    ("foca", "has-two-profiles", Doubt(has_two_profiles, "it has two of foca's constructors; keep the one that applies")),
    ("gossipsub (Go)", "is-not-validated", Holds(|own| own.has(".GossipSubD") && !own.has("GossipSubParams"))),
    ("gossipsub (JS)", "needs-no-peers", Holds(|own| own.written("allowPublishToZeroTopicPeers") == Some("true"))),
    ("Lotus", "has-direct-peers", Holds(|own| own.found("DirectPeers").is_some_and(|peers| peers.plain != EMPTY))),
];

/// Words that tell Mimir and Tempo, which have defaults of their own, from Loki.
const PRODUCTS: [(&str, &str); 3] = [
    (
        "loki",
        "grafana/loki schema_config auth_enabled limits_config chunk_store_config loki",
    ),
    (
        "mimir",
        "grafana/mimir blocks_storage store_gateway ingester.ring.heartbeat mimir",
    ),
    (
        "tempo",
        "grafana/tempo metrics_generator max_block_duration jaeger otlp: trace: tempo",
    ),
];

/// The configuration files that deployments of a system mount.
const FILES: [(&str, &str); 9] = [
    ("Consul", "consul/config consul.d config-dir config-file"),
    ("Serf", "config-dir config-file"),
    ("Nomad", "nomad.d nomad/config -config"),
    ("Loki", "config.file"),
    ("Cassandra", "cassandra.yaml"),
    ("ScyllaDB", "scylla.yaml"),
    ("Hazelcast", "hazelcast.xml hazelcast.yaml"),
    ("Redis", "redis.conf valkey.conf redis-cluster.conf"),
    ("Quickwit", "quickwit.yaml node.yaml"),
];

fn of(system: &System) -> impl Iterator<Item = (&'static str, &'static Test)> {
    let own = FACTS
        .iter()
        .filter(|(own, ..)| system.name.starts_with(own));
    own.map(|(_, name, test)| (*name, test))
}

/// Returns whether a setting states a fact of that system.
pub(super) fn is_stated(system: &System, entry: &Entry) -> bool {
    let stated = entry.name.strip_prefix(STATED);
    stated.is_some_and(|stated| of(system).any(|(name, _)| name == stated))
}

/// Returns the sentences for the facts that forbid the answer "safe".
pub(super) fn doubts(read: &Configuration) -> impl Iterator<Item = String> {
    let own = read.system.name;
    let system = read.has_fact(DOUBTFUL_SYSTEM).then(|| match read.rival {
        Some(rival) => format!("it could configure {own} or {}; choose the system, or paste only its part", rival.name),
        None => format!("too little in it shows that it configures {own}; choose the system, or paste more of it"),
    });
    let others = of(read.system).filter_map(|(name, test)| match test {
        Doubt(_, sentence) if read.has_fact(name) => Some((*sentence).to_owned()),
        _ => None,
    });
    system.into_iter().chain(others)
}

impl Source<'_> {
    /// Returns the facts that the text shows or states, each with its number if it has one.
    pub(super) fn facts(&self) -> Vec<(&'static str, Option<f64>)> {
        let fact = |(name, test): (&'static str, &Test)| {
            let stated = self.written(&format!("{STATED}{name}"));
            match test {
                Holds(test) | Doubt(test, _) => {
                    (stated == Some("true") || test(self)).then_some((name, None))
                }
                Number => {
                    let amount = Amount::read(self.written(name).or(stated)?);
                    let number = amount
                        .number()
                        .filter(|number| *number <= f64::from(Amount::NUMBER_MAX));
                    Some((name, Some(number?)))
                }
            }
        };
        of(self.read.system).filter_map(fact).collect()
    }

    fn entries(&self) -> &[Entry] {
        &self.read.document.entries
    }

    fn code(&self) -> &str {
        &self.read.document.code
    }

    fn has(&self, text: &str) -> bool {
        self.code().contains(text)
    }

    /// Returns the last value of a setting with that name, whatever its section.
    fn written(&self, name: &str) -> Option<&str> {
        let found = self
            .entries()
            .iter()
            .rfind(|own| own.name == name && !own.is_section);
        found.map(|entry| entry.value.as_str())
    }

    /// Returns the last setting whose path ends with that name.
    fn last(&self, name: &str) -> Option<&Entry> {
        let mut entries = self.entries().iter();
        entries.rfind(|own| !own.is_section && before(&own.path, name).is_some())
    }

    /// Returns the settings that are not about gossip. They tell a whole file from a fragment, which may leave out the cluster's switch.
    fn others(&self) -> impl Iterator<Item = &Entry> {
        let names: BTreeSet<&str> = self.read.others.iter().map(String::as_str).collect();
        let entries = self.entries().iter();
        entries.filter(move |own| !own.is_section && names.contains(&*own.name))
    }

    fn has_comment(&self, text: &str) -> bool {
        let mut comments = self.read.document.comments.values().flatten();
        comments.any(|comment| comment.contains(text))
    }

    fn is_on(&self, path: &str) -> bool {
        let mut entries = self.entries().iter();
        entries.any(|entry| entry.path == path && entry.value != "false")
    }

    fn flag(&self, name: &str) -> bool {
        let mut flags = self.entries().iter().filter(|own| own.form == Form::Flag);
        flags.any(|own| own.name == name && own.value != "false")
    }

    fn found(&self, name: &str) -> Option<&Found> {
        self.read.value_of(self.read.system.setting(name)?)
    }

    fn provider(&self) -> Option<&str> {
        Some(&self.found("downing-provider-class")?.plain)
    }

    fn product(&self) -> Option<&'static str> {
        let is_chosen = |name: &str| {
            self.chosen
                .is_some_and(|own| own.eq_ignore_ascii_case(name))
        };
        let points = |(name, marks): &&(&str, &str)| {
            let marks = marks.split(' ').filter(|mark| has_word(self.code(), mark));
            (is_chosen(name), marks.count())
        };
        let best = PRODUCTS.iter().rev().max_by_key(points);
        best.map(|(name, _)| *name)
    }
}

fn uses_another_file(own: &Source<'_>) -> bool {
    let system = own.read.system.name;
    let is_include = |entry: &&Entry| entry.name == "include" && entry.form == Form::Spaced;
    // What follows an include overrides it.
    let is_overridden = |include: &Entry| {
        own.found("failure-timeout")
            .is_some_and(|found| found.line > include.line)
    };
    let include = own
        .entries()
        .iter()
        .rfind(is_include)
        .filter(|_| system.starts_with("Redis") || system.starts_with("Akka"));
    let has_import = system == "Hazelcast"
        && own
            .entries()
            .iter()
            .any(|entry| entry.path == "hazelcast.import");
    let files = FILES.iter().filter(|(own, _)| system.starts_with(own));
    let is_mounted = files
        .flat_map(|(_, files)| files.split(' '))
        .any(|file| own.has(file));
    // The images of these systems take settings from the environment.
    let has_environment = ["Consul", "Cassandra", "Hazelcast", "Redis", "Quickwit"]
        .iter()
        .any(|own| system.starts_with(own))
        && (own.has("env_file:") || own.has("configMapRef:"));
    let is_deployment =
        own.has("image:") || own.entries().iter().any(|entry| entry.form == Form::Flag);
    let has_file = own.has("kind: ConfigMap")
        || own.has("join_members")
        || own.entries().iter().any(|entry| {
            entry.name == "config" && entry.form == Form::Yaml && entry.value != "[…]"
        })
        || !own.read.readings.is_empty();
    include.is_some_and(|include| !is_overridden(include))
        || has_import
        || (is_mounted || has_environment) && is_deployment && !has_file
}

/// Returns whether a section of known settings gets its content from somewhere else.
fn has_variable_section(own: &Source<'_>) -> bool {
    let sections = own
        .read
        .system
        .names()
        .filter_map(|name| name.sections().rsplit('.').next());
    let mut sections: Vec<&str> = sections.filter(|name| name.len() > 9).collect();
    sections.dedup();
    let lines: Vec<&str> = own
        .code()
        .lines()
        .map(str::trim)
        .filter(|line| !line.is_empty())
        .collect();
    let is_variable = |text: &str| {
        let is_tag = text.starts_with("{{")
            && ["toYaml", "toJson", "to_", "include"]
                .iter()
                .any(|word| text.contains(word));
        is_tag
            || ["${", "var.", "local."]
                .iter()
                .any(|start| text.starts_with(start))
    };
    // Helm values have the section itself beside the template that inserts it.
    let is_in_file = own.has(".Values") && !own.read.found.is_empty();
    !is_in_file
        && lines.iter().enumerate().any(|(at, line)| {
            let (head, rest) = line
                .split_once([':', '='])
                .unwrap_or((line.trim_end_matches('{'), ""));
            let is_section = sections
                .iter()
                .any(|name| head.trim_end_matches(['"', ' ']).ends_with(name));
            let rest = rest.trim_start_matches([' ', '"']);
            let next = lines.get(at + 1).filter(|_| ["", "{"].contains(&rest));
            is_section && is_variable(next.unwrap_or(&rest))
        })
}

fn starts_from_zero(own: &Source<'_>) -> bool {
    let needed = match own.read.system.name {
        "memberlist" if own.has("memberlist.Config{") => {
            "ProbeInterval ProbeTimeout SuspicionMult GossipInterval GossipNodes RetransmitMult IndirectChecks UDPBufferSize"
        }
        "gossipsub (Go)" if own.has("GossipSubParams{") => {
            "D Dlo Dhi Dout Dlazy HeartbeatInterval HistoryLength HistoryGossip"
        }
        _ => return false,
    };
    needed.split(' ').any(|name| own.found(name).is_none())
}

fn has_unknown(own: &Source<'_>) -> bool {
    own.read
        .unknown
        .iter()
        .any(|unknown| unknown.near.is_none())
}

fn tcp_only(own: &Source<'_>) -> bool {
    own.has("9094:9094") && !own.has("9094/udp") && !own.has("protocol: udp")
}

fn ring_is_elsewhere(own: &Source<'_>) -> bool {
    let mut elsewhere = own.entries().iter().filter(|entry| {
        entry.path.ends_with("kvstore.store")
            && ["inmemory", "consul", "etcd"].contains(&&*entry.value)
    });
    // The store of the ingesters' ring overrides the section memberlist.
    let is_of_ingesters = |store: &Entry| {
        let has = |section| store.path.split('.').any(|own| own == section);
        has("ingester") && has("ring")
    };
    let has_memberlist = own.has("memberlist");
    elsewhere.any(|store| !has_memberlist || is_of_ingesters(store))
}

/// Returns whether the ring of another component than the ingesters can time out between two heartbeats.
fn has_hasty_ring(own: &Source<'_>) -> bool {
    const USUAL: [(&str, f64); 2] = [("heartbeat_period", 15e3), ("heartbeat_timeout", 60e3)];
    let mut rings = BTreeMap::new();
    // An alias of YAML can share a line with the ring of the ingesters, whose model then judges it.
    let is_apart = |entry: &&Entry| {
        let mut all = own.read.found.iter();
        !all.any(|found| found.line == entry.line && found.written == entry.value)
    };
    for entry in own.entries().iter().filter(is_apart) {
        for (at, (name, _)) in USUAL.iter().enumerate() {
            if let Some(ring) = before(&entry.path, name)
                && before(ring, "ring").is_some()
                && let Some((_, Fit::Foreign)) = own.read.system.matching(entry)
                && let Amount::Time(millis) = Amount::read(&entry.value)
            {
                rings.entry(ring).or_insert(USUAL.map(|(_, usual)| usual))[at] = millis;
            }
        }
    }
    // Zero turns the timeout off.
    let mut times = rings.into_values();
    times.any(|[period, timeout]| timeout > 0.0 && timeout <= period)
}

fn is_nomad_client(own: &Source<'_>) -> bool {
    own.is_on("client.enabled") && !own.is_on("server.enabled")
}

fn lacks_nomad_server(own: &Source<'_>) -> bool {
    let is_server = own.is_on("server.enabled") || own.flag("server") || own.flag("dev");
    let is_whole = own.others().any(|entry| !entry.path.starts_with("server."));
    let is_off = own.last("server.enabled").is_some() || own.has_comment("enabled");
    !is_server && !is_nomad_client(own) && (is_whole || is_off)
}

fn lacks_akka_cluster(own: &Source<'_>) -> bool {
    own.chosen.is_none()
        && !own.has("cluster")
        && !own.has("seed-nodes")
        && own.read.readings.is_empty()
}

fn lacks_cluster_provider(own: &Source<'_>) -> bool {
    let is_outside = |entry: &Entry| {
        let mut sections = entry.path.split('.');
        sections.any(|section| ["akka", "pekko"].contains(&section))
            && sections.next() != Some("cluster")
    };
    let is_missing = match own.last("actor.provider") {
        Some(provider) => !provider.value.to_lowercase().contains("cluster"),
        None => own.others().any(is_outside),
    };
    is_missing && !lacks_akka_cluster(own)
}

fn lacks_redis_cluster(own: &Source<'_>) -> bool {
    const SWITCH: &str = "cluster-enabled";
    if let Some(enabled) = own.last(SWITCH) {
        return Amount::read(&enabled.value) != Amount::Flag(true);
    }
    // The images and charts with these names turn it on themselves.
    let is_of_cluster = |entry: &Entry| {
        ["image", "repository", "chart"].contains(&&*entry.name)
            && ["redis-cluster", "valkey-cluster"]
                .iter()
                .any(|mark| entry.value.contains(mark))
    };
    let is_about_cluster = |entry: &Entry| {
        let name = entry.name.to_lowercase();
        // `CONFIG SET` changes one setting of a running node.
        name.contains("cluster")
            || name == "config" && entry.form == Form::Spaced
            || of(own.read.system).any(|(fact, _)| fact == name)
    };
    let is_whole = !own.others().all(is_about_cluster)
        || own.has_comment(SWITCH)
        || own.has("redis-server")
        || own.has("valkey-server");
    let is_empty = own.chosen.is_none() && own.read.readings.is_empty();
    !own.has(SWITCH) && !own.entries().iter().any(is_of_cluster) && (is_whole || is_empty)
}

fn is_chitchat(own: &Source<'_>) -> bool {
    let is_chosen = own
        .chosen
        .is_some_and(|name| name.eq_ignore_ascii_case("chitchat"));
    is_chosen
        || own.entries().iter().any(|entry| entry.form.is_code())
        || own.has("Duration::")
        || own.has("FailureDetectorConfig")
}

fn balanced_seed(own: &Source<'_>) -> bool {
    let seeds = own.code().split("peer_seeds").nth(1);
    let seeds = seeds.and_then(|seeds| seeds.split(']').next());
    let seeds = seeds.unwrap_or_default();
    seeds.matches(".svc").count() == 1 && !seeds.contains("headless") && !seeds.contains(',')
}

fn has_two_profiles(own: &Source<'_>) -> bool {
    let constructors = ["Config::simple", "Config::new_lan", "Config::new_wan"];
    constructors.iter().filter(|name| own.has(name)).count() > 1
}
