//! Known mistakes in configurations, each with the place where users met it.

use super::amount::write_time;
use super::{Configuration, Found, Paste};

/// A known mistake.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Warning {
    /// What is wrong, and what to do.
    pub sentence: String,
    /// The address of a report or of the source code.
    pub source: String,
}

/// A known mistake with which the system certainly fails.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Failure {
    pub(crate) warning: Warning,
    /// The setting that mends it.
    pub(crate) fix: Option<Paste>,
}

/// A rule: returns a sentence if a configuration has the mistake.
type Rule = fn(&Configuration) -> Option<String>;

/// The systems, by the beginning of their names, the mistakes, and the reports: `owner/repository#number`, or an address without `https://`.
const RULES: &[(&str, Rule, &str)] = &[
    ("", late_probe, "hashicorp/memberlist#149"),
    ("Consul", only_some_forget, "hashicorp/consul#2982"),
    (
        "Consul",
        forgets_too_soon,
        "developer.hashicorp.com/consul/docs/reference/agent/configuration-file/general",
    ),
    ("", splits_stay, "portainer/agent#74"),
    ("Alertmanager", tcp_only, "prometheus/alertmanager#2384"),
    ("Loki", without_label, "grafana/mimir#6187"),
    ("", misplaced, "hashicorp/nomad#13288"),
    ("Akka", nobody_removes, "akka/akka-core#18067"),
    ("Cassandra", own_seed, "docker-library/cassandra#17"),
    ("ScyllaDB", unread, "scylladb/scylladb#5355"),
    ("Hazelcast", one_heartbeat, "apereo/cas#1818"),
    ("Redis", long_scripts, "valkey-io/valkey#2773"),
    ("Quickwit", balanced_seed, "quickwit-oss/quickwit#1238"),
    ("foca", stays_alone, "caio/foca#15"),
    ("iroh", large_messages, "n0-computer/iroh-gossip#131"),
    (
        "gossipsub (Go)",
        scored_bootstrapper,
        "libp2p/go-libp2p-pubsub#643",
    ),
    ("", mesh_out_of_order, "libp2p/rust-libp2p#6183"),
    (
        "",
        announced_too_long,
        "github.com/libp2p/specs/blob/master/pubsub/gossipsub/gossipsub-v1.0.md",
    ),
    (
        "gossipsub (JS)",
        nobody_listens,
        "ChainSafe/js-libp2p-gossipsub#487",
    ),
    ("Ethereum", without_unit, "Consensys-Incorporated/teku#3257"),
    (
        "Lotus",
        one_sided,
        "github.com/filecoin-project/lotus/blob/master/node/config/types.go",
    ),
];

impl Configuration {
    /// Returns the known mistakes in it.
    #[must_use]
    pub fn warnings(&self) -> Vec<Warning> {
        let name = self.system.name;
        let own = RULES.iter().filter(|(system, ..)| name.starts_with(system));
        let found = own.filter_map(|(_, rule, source)| {
            let source = match source.split_once('#') {
                Some((repository, number)) => {
                    format!("https://github.com/{repository}/issues/{number}")
                }
                None => format!("https://{source}"),
            };
            rule(self).map(|sentence| Warning { sentence, source })
        });
        found.collect()
    }

    /// Returns the known mistakes with which the system certainly fails.
    pub(crate) fn failures(&self) -> Vec<Failure> {
        let all = self.warnings().into_iter();
        all.map(|warning| Failure { warning, fix: None }).collect()
    }

    /// Returns the other known mistakes, which do harm only in some deployments.
    pub(crate) fn cautions(&self) -> Vec<Warning> {
        Vec::new()
    }

    /// Returns the setting with that name in the table of systems, if the configuration has it.
    fn setting(&self, name: &str) -> Option<&Found> {
        self.found.iter().find(|found| found.key.names[0] == name)
    }

    fn found(&self, concept: &str) -> Option<&Found> {
        let is_it = |found: &&Found| found.key.concept.is_some_and(|own| own.name == concept);
        self.found.iter().find(is_it)
    }

    /// Returns the name and the number of a setting with that meaning, or its default; `None` if the system has none.
    fn used(&self, concept: &str) -> Option<(&'static str, f64)> {
        if let Some(found) = self.found(concept) {
            return Some((found.name, found.value.number()?));
        }
        let (key, usual) = self.usual(concept)?;
        Some((key.names[0], usual.number()?))
    }
}

fn late_probe(own: &Configuration) -> Option<String> {
    let (interval, every) = own.used("probe-interval")?;
    let (timeout, wait) = own.used("probe-timeout")?;
    (wait >= every).then(|| {
        let [every, wait] = [every, wait].map(write_time);
        format!("{timeout} {wait} is not below {interval} {every}: when a node does not answer, the others have no time left to check it")
    })
}

fn only_some_forget(own: &Configuration) -> Option<String> {
    let is_client = own.has_fact("is-a-client");
    let found = own.found("forget-timeout").filter(|_| is_client)?;
    Some(format!(
        "{} is set on a client: each agent forgets by its own clock, so set it on all of them, servers too",
        found.name
    ))
}

fn forgets_too_soon(own: &Configuration) -> Option<String> {
    let (name, time) = own.used("forget-timeout")?;
    let is_short = time < 8.0 * 3.6e6;
    let time = write_time(time);
    is_short.then(|| format!("{name} {time} is too short: Consul accepts 8h and more"))
}

fn splits_stay(own: &Configuration) -> Option<String> {
    let found = own.found("forget-timeout")?;
    let time = found.value.number().filter(|time| *time < 3.6e6)?;
    let time = write_time(time);
    Some(format!(
        "{} {time}: a split that lasts longer never heals, because both sides have forgotten each other",
        found.name
    ))
}

fn tcp_only(own: &Configuration) -> Option<String> {
    own.has_fact("port-is-tcp-only").then(|| {
        "Docker publishes port 9094 for TCP only, but gossip needs UDP; add 9094:9094/udp"
            .to_owned()
    })
}

fn without_label(own: &Configuration) -> Option<String> {
    own.setting("memberlist.cluster_label").is_none().then(|| {
        "without cluster_label, two clusters merge when one gets an address that the other still knows; give each its own label".to_owned()
    })
}

fn misplaced(own: &Configuration) -> Option<String> {
    let found = own.found.iter().find(|found| found.is_misplaced)?;
    let section = found.key.names[0].split('.').next()?;
    Some(format!(
        "{} belongs in {section}; where it stands, it has no effect",
        found.name
    ))
}

fn nobody_removes(own: &Configuration) -> Option<String> {
    (own.has_fact("has-a-cluster") && !own.has_fact("has-a-downing-provider")).then(|| {
        "without downing-provider-class, a crashed member is never removed, and keeps others from joining; set the split brain resolver".to_owned()
    })
}

fn own_seed(own: &Configuration) -> Option<String> {
    own.has_fact("is-its-own-seed").then(|| {
        "the node lists its own address as a seed: a new node that does so fetches no data"
            .to_owned()
    })
}

fn unread(own: &Configuration) -> Option<String> {
    let mut all = own.found.iter();
    let found = all.find(|found| found.key.note.contains("nothing reads"))?;
    Some(format!(
        "{} has no effect in ScyllaDB; set failure_detector_timeout_in_ms instead",
        found.name
    ))
}

fn one_heartbeat(own: &Configuration) -> Option<String> {
    let (interval, every) = own.used("heartbeat-interval")?;
    let (timeout, wait) = own.used("failure-timeout")?;
    (wait < 2.0 * every).then(|| {
        let [every, wait] = [every, wait].map(write_time);
        format!("{timeout} is {wait} and {interval} is {every}: one late heartbeat is enough to remove a member")
    })
}

fn long_scripts(own: &Configuration) -> Option<String> {
    let (timeout, wait) = own.used("failure-timeout")?;
    let mut limits = own.facts.iter();
    let (name, longest) =
        limits.find(|(name, _)| ["lua-time-limit", "busy-reply-threshold"].contains(name))?;
    let longest = longest.filter(|longest| *longest > wait)?;
    Some(format!(
        "scripts may block a node for {longest} ms ({name}), longer than {timeout} {wait} ms: that leads to failover"
    ))
}

fn balanced_seed(own: &Configuration) -> Option<String> {
    own.has_fact("seed-is-a-service").then(|| "the only seed is a service, and a load balancer may answer with the node itself; use a headless service".to_owned())
}

fn stays_alone(own: &Configuration) -> Option<String> {
    let announces = own.setting("periodic_announce_to_down_members");
    let announces = announces.is_some_and(|found| found.value.number() != Some(0.0));
    (own.has_fact("has-the-simple-config") && !announces).then(|| {
        "a node that has lost all others stays alone; set periodic_announce_to_down_members"
            .to_owned()
    })
}

fn large_messages(own: &Configuration) -> Option<String> {
    let most = own.setting("max_message_size");
    let most = most.and_then(|most| most.plain.parse::<u32>().ok());
    // The header takes the rest.
    let most = most.unwrap_or(4_096).saturating_sub(39);
    Some(format!(
        "messages of more than {most} bytes vanish without an error; split them, or raise max_message_size at all nodes"
    ))
}

fn scored_bootstrapper(own: &Configuration) -> Option<String> {
    let (wanted, scored) = (own.used("D")?.1, own.used("D_score")?.1);
    (wanted == 0.0 && scored > 0.0).then(|| format!("a node without a mesh (D 0) needs Dscore 0 too, not {scored}; otherwise it does not start"))
}

fn mesh_out_of_order(own: &Configuration) -> Option<String> {
    let (low, wanted, high) = (own.used("D_low")?, own.used("D")?, own.used("D_high")?);
    let mut pairs = [(low, wanted), (wanted, high)].into_iter();
    let ((less, low), (more, high)) = pairs.find(|(less, more)| less.1 > more.1)?;
    Some(format!(
        "{less} is {low}, more than {more} {high}; set both"
    ))
}

fn announced_too_long(own: &Configuration) -> Option<String> {
    let ((announced, long), (kept, most)) =
        (own.used("history-gossip")?, own.used("history-length")?);
    (long > most).then(|| format!("{announced} is {long}, more than {kept} {most}: nodes announce messages that can no longer be fetched"))
}

fn nobody_listens(own: &Configuration) -> Option<String> {
    own.has_fact("needs-no-peers").then(|| {
        "allowPublishToZeroTopicPeers hides an error: without peers in the topic, nobody receives the message".to_owned()
    })
}

fn without_unit(own: &Configuration) -> Option<String> {
    let time = &own.setting("seen_ttl")?.plain;
    time.parse::<f64>().ok()?;
    Some(format!(
        "seen_ttl {time} counts heartbeats; a client that takes it for milliseconds forgets messages at once, and they circulate again"
    ))
}

fn one_sided(own: &Configuration) -> Option<String> {
    own.has_fact("has-direct-peers").then(|| {
        "direct peers must list each other: with only one side set, nothing flows between them"
            .to_owned()
    })
}
