//! Known mistakes in configurations, each with the place where users met it or where the vendor refuses it.

use super::names::leaf;
use super::values::{EMPTY, Gap, Notation};
use super::{Amount, Configuration, Found, Paste, facts, write_time};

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

/// What a rule has found.
struct Mistake {
    sentence: String,
    /// Whether the system fails in every deployment.
    is_certain: bool,
    /// The setting that mends it, and its value.
    fix: Option<(&'static str, Amount)>,
}

fn fails(sentence: String, name: &'static str, value: Amount) -> Option<Mistake> {
    Some(Mistake {
        sentence,
        is_certain: true,
        fix: Some((name, value)),
    })
}

fn fails_without_fix(sentence: String) -> Option<Mistake> {
    Some(Mistake {
        sentence,
        is_certain: true,
        fix: None,
    })
}

fn may_fail(sentence: impl Into<String>) -> Option<Mistake> {
    Some(Mistake {
        sentence: sentence.into(),
        is_certain: false,
        fix: None,
    })
}

type Rule = fn(&Configuration) -> Option<Mistake>;

const GO_PUBSUB: &str = "github.com/libp2p/go-libp2p-pubsub/blob/master/gossipsub.go";

/// The systems, by the beginning of their names, the mistakes, and the reports: `owner/repository#number`, or an
/// address without `https://`.
#[rustfmt::skip]
const RULES: &[(&str, Rule, &str)] = &[
    ("", late_probe, "hashicorp/memberlist#149"),
    ("Consul", only_some_forget, "hashicorp/consul#2982"),
    ("Consul", forgets_too_soon, "developer.hashicorp.com/consul/docs/reference/agent/configuration-file/general"),
    ("Consul", server_is_forgotten, "github.com/hashicorp/consul/blob/main/agent/config/builder.go"),
    ("Serf", splits_stay, "portainer/agent#74"),
    ("Alertmanager", tcp_only, "prometheus/alertmanager#2384"),
    ("Alertmanager", late_peers, "prometheus/alertmanager#3283"),
    ("Loki", without_label, "grafana/mimir#6187"),
    ("Loki", late_ring_heartbeat, "github.com/grafana/dskit/blob/main/ring/model.go"),
    ("Nomad", misplaced, "hashicorp/nomad#13288"),
    ("Akka", nobody_removes, "akka/akka-core#18067"),
    ("Akka", both_sides_stay, "doc.akka.io/libraries/akka-core/current/split-brain-resolver.html"),
    ("Akka", hasty_resolver, "akka/akka-core#29540"),
    ("ScyllaDB", without_effect, "scylladb/scylladb#5355"),
    ("Hazelcast", one_heartbeat, "apereo/cas#1818"),
    ("Redis", long_scripts, "valkey-io/valkey#2773"),
    ("Quickwit", balanced_seed, "quickwit-oss/quickwit#1238"),
    ("foca", stays_alone, "caio/foca#15"),
    ("iroh", large_messages, "n0-computer/iroh-gossip#131"),
    ("gossipsub (Go)", too_many_scored, "libp2p/go-libp2p-pubsub#643"),
    ("", mesh_out_of_order, "libp2p/rust-libp2p#6183"),
    ("gossipsub (Go)", too_many_outbound, GO_PUBSUB),
    ("gossipsub (Rust)", too_many_outbound, "github.com/libp2p/rust-libp2p/blob/master/protocols/gossipsub/src/config.rs"),
    ("", announced_too_long, "github.com/libp2p/specs/blob/master/pubsub/gossipsub/gossipsub-v1.0.md"),
    ("gossipsub (JS)", nobody_listens, "ChainSafe/js-libp2p-gossipsub#487"),
    ("Ethereum", without_unit, "Consensys-Incorporated/teku#3257"),
    ("Lotus", one_sided, "github.com/filecoin-project/lotus/blob/master/node/config/types.go"),
];

/// The systems that refuse a value of the wrong form when they start, and the code that reads their values.
#[rustfmt::skip]
const STRICT: [(&str, &str); 10] = [
    ("Consul", "github.com/hashicorp/consul/blob/main/agent/config/builder.go"),
    ("Serf", "github.com/hashicorp/serf/blob/master/cmd/serf/command/agent/config.go"),
    ("Alertmanager", "github.com/prometheus/alertmanager/blob/main/cmd/alertmanager/main.go"),
    ("Nomad", "github.com/hashicorp/nomad/blob/main/command/agent/config_parse.go"),
    ("Akka", "github.com/apache/pekko/blob/main/cluster/src/main/resources/reference.conf"),
    ("Cassandra", "github.com/apache/cassandra/blob/trunk/src/java/org/apache/cassandra/config/DatabaseDescriptor.java"),
    ("ScyllaDB", "github.com/scylladb/scylladb/blob/master/db/config.cc"),
    ("Hazelcast", "github.com/hazelcast/hazelcast/blob/master/hazelcast/src/main/java/com/hazelcast/spi/properties/HazelcastProperties.java"),
    ("Redis", "github.com/valkey-io/valkey/blob/unstable/src/config.c"),
    ("Quickwit", "github.com/quickwit-oss/quickwit/blob/main/quickwit/quickwit-config/src/node_config/serialize.rs"),
];

impl Configuration {
    /// Returns the known mistakes in it.
    #[must_use]
    pub fn warnings(&self) -> Vec<Warning> {
        self.mistakes()
            .into_iter()
            .map(|(warning, _)| warning)
            .collect()
    }

    /// Returns the known mistakes with which the system certainly fails.
    pub(crate) fn failures(&self) -> Vec<Failure> {
        let certain = self
            .mistakes()
            .into_iter()
            .filter(|(_, own)| own.is_certain);
        let failure = |(warning, own): (Warning, Mistake)| Failure {
            warning,
            fix: own.fix.map(|(name, value)| self.paste(name, value)),
        };
        certain.map(failure).collect()
    }

    /// Returns the other known mistakes, which do harm only in some deployments.
    pub(crate) fn cautions(&self) -> Vec<Warning> {
        let others = self
            .mistakes()
            .into_iter()
            .filter(|(_, own)| !own.is_certain);
        others.map(|(warning, _)| warning).collect()
    }

    fn mistakes(&self) -> Vec<(Warning, Mistake)> {
        let name = self.system.name;
        let strict = STRICT.iter().filter(|(system, _)| name.starts_with(system));
        let refused = strict.flat_map(|(_, source)| {
            let found = self.system.keys.iter().filter_map(|key| self.value_of(key));
            found.filter_map(|found| Some((refused(self, found)?, *source)))
        });
        let own = RULES.iter().filter(|(system, ..)| name.starts_with(system));
        let found = own.filter_map(|(_, rule, source)| Some((rule(self)?, *source)));
        let with_source = |(mut own, source): (Mistake, &str)| {
            let source = match source.split_once('#') {
                Some((repository, number)) => {
                    format!("https://github.com/{repository}/issues/{number}")
                }
                None => format!("https://{source}"),
            };
            own.is_certain &= !self.has_fact(facts::DOUBTFUL_SYSTEM);
            let sentence = std::mem::take(&mut own.sentence);
            (Warning { sentence, source }, own)
        };
        refused.chain(found).map(with_source).collect()
    }

    /// Returns a setting if the configuration has it.
    fn own(&self, name: &str) -> Option<&Found> {
        self.value_of(self.system.setting(name)?)
    }

    /// Returns the name of a setting and the number in effect; `None` if the system has none, or if it is in doubt.
    fn used(&self, name: &str) -> Option<(&'static str, f64)> {
        let key = self
            .system
            .setting(name)
            .filter(|_| self.is_certain(name))?;
        let own = self.value_of(key).map_or(key.names[0], |found| found.name);
        Some((own, self.amount(name).number()?))
    }

    fn number_of_fact(&self, names: &[&str]) -> Option<(&'static str, f64)> {
        let (name, number) = self.facts.iter().find(|(name, _)| names.contains(name))?;
        Some((name, (*number)?))
    }
}

/// A value with which the system does not start.
fn refused(own: &Configuration, found: &Found) -> Option<Mistake> {
    let (name, key, plain) = (found.name, found.key, &found.plain);
    let is_in_file = own.system.name.starts_with("Quickwit") && !own.has_fact("is-a-program");
    if is_in_file && name != "gossip_interval_ms" && found.is_understood() {
        return fails_without_fix(format!(
            "Quickwit's file has no {name}, and Quickwit does not start with an unknown key; of these settings it has \
             only gossip_interval_ms"
        ));
    }
    if found.gap() == Some(Gap::WrongUnit) {
        let sentence = format!(
            "{name} needs one of the units ms, s, m and h, right after its number; otherwise the program does not start"
        );
        // Days have a meaning, but a number alone has none.
        return match Amount::read(&found.written) {
            time @ Amount::Time(_) if time.is_in_bounds() => fails(sentence, name, time),
            _ => fails_without_fix(sentence),
        };
    }
    let number = found.value.number()?;
    if own.system.notation(key) == Notation::Bare && plain.parse::<u64>().is_err() {
        let unit = if key.unit() == 1.0 {
            "milliseconds"
        } else {
            "seconds"
        };
        let sentence = format!(
            "{name} is a whole number of {unit}, without a unit: with {plain} the program does not start"
        );
        return fails(sentence, name, found.value.clone());
    }
    let write = |number: f64| match found.value {
        Amount::Time(_) => write_time(number),
        _ => number.to_string(),
    };
    let (side, bound, value) = match own.bounds(name) {
        (Some(least), _) if number < least => ("below", least, own.default_amount(name)),
        (_, Some(most)) if number > most => ("above", most, Amount::Number(most)),
        _ => return None,
    };
    fails(
        format!(
            "{name} {} is {side} {}: the program does not start",
            write(number),
            write(bound)
        ),
        name,
        value,
    )
}

fn late_probe(own: &Configuration) -> Option<Mistake> {
    let (interval, every) = own.used("probe-interval")?;
    let (timeout, wait) = own
        .used("probe-timeout")
        .or_else(|| own.used("probe_rtt"))?;
    (wait >= every && wait > 0.0).then_some(())?;
    let [one, other] = [wait, every].map(write_time);
    let sentence = format!(
        "{timeout} {one} is not below {interval} {other}: when a node does not answer, the others have no time left to check it"
    );
    // A longer interval takes no margin away.
    fails(sentence, interval, Amount::Time(2.0 * wait))
}

fn only_some_forget(own: &Configuration) -> Option<Mistake> {
    let name = own
        .own("forget-timeout")
        .filter(|_| own.has_fact("is-a-client"))?
        .name;
    may_fail(format!(
        "{name} is set on a client: each agent forgets by its own clock, so set it on all of them, servers too"
    ))
}

fn forgets_too_soon(own: &Configuration) -> Option<Mistake> {
    let (name, time) = own
        .used("forget-timeout")
        .filter(|(_, time)| *time < 8.0 * 3.6e6)?;
    let time = write_time(time);
    may_fail(format!(
        "{name} {time} is below the 8h that Consul's manual asks for: a split that lasts longer never heals"
    ))
}

fn server_is_forgotten(own: &Configuration) -> Option<Mistake> {
    let (name, time) = own.used("advertise_reconnect_timeout")?;
    (time > 0.0 && own.has_fact("is-a-server")).then_some(())?;
    fails_without_fix(format!(
        "{name} is only for clients: a server with it does not start; remove it"
    ))
}

fn splits_stay(own: &Configuration) -> Option<Mistake> {
    let (name, time) = own
        .used("forget-timeout")
        .filter(|(_, time)| *time < 3.6e6)?;
    let time = write_time(time);
    may_fail(format!(
        "{name} {time}: a split that lasts longer never heals, because both sides have forgotten each other"
    ))
}

fn tcp_only(own: &Configuration) -> Option<Mistake> {
    own.has_fact("port-is-tcp-only").then_some(())?;
    may_fail("Docker publishes port 9094 for TCP only, but gossip needs UDP; add 9094:9094/udp")
}

fn late_peers(own: &Configuration) -> Option<Mistake> {
    const USUAL_GROUP_INTERVAL: f64 = 300e3;
    let (name, wait) = own.used("peer-timeout")?;
    let usual = own.default_amount(name).number()?;
    let group = own
        .number_of_fact(&["group_interval"])
        .map(|(_, time)| time);
    let [one, two] = [wait, 2.0 * wait].map(write_time);
    let effect = format!("with {name} {one}, the third peer waits {two} before it notifies");
    match group {
        Some(group) if 2.0 * wait >= group && wait > usual => {
            let group = write_time(group);
            fails(
                format!("{effect}, no less than group_interval {group}: notifications flap"),
                name,
                Amount::Time(usual),
            )
        }
        None if 2.0 * wait >= USUAL_GROUP_INTERVAL || wait >= 4.0 * usual => may_fail(format!(
            "{effect}; notifications flap unless every group_interval is longer"
        )),
        _ => None,
    }
}

fn without_label(own: &Configuration) -> Option<Mistake> {
    own.own("cluster_label")
        .is_none_or(|label| label.plain == EMPTY)
        .then_some(())?;
    (!own.has_fact("does-not-gossip")).then_some(())?;
    may_fail(
        "without cluster_label, two clusters merge when one gets an address that the other still knows; give each its own label",
    )
}

fn late_ring_heartbeat(own: &Configuration) -> Option<Mistake> {
    let ((period, every), (timeout, wait)) =
        (own.used("ring-heartbeat")?, own.used("ring-timeout")?);
    // Zero turns the timeout off.
    (wait > 0.0 && every >= wait).then_some(())?;
    let [one, other] = [every, wait].map(write_time);
    let sentence = format!(
        "{period} {one} is not below {timeout} {other}: healthy ingesters are left out between two heartbeats"
    );
    fails(sentence, timeout, Amount::Time(4.0 * every))
}

fn misplaced(own: &Configuration) -> Option<Mistake> {
    let mut found = own.system.keys.iter().filter_map(|key| own.value_of(key));
    let name = leaf(
        found
            .find(|found| found.gap() == Some(Gap::Misplaced))?
            .name,
    );
    may_fail(format!(
        "{name} belongs in server; where it stands, it has no effect"
    ))
}

fn nobody_removes(own: &Configuration) -> Option<Mistake> {
    const NAME: &str = "downing-provider-class";
    let is_manual = own.has_fact("has-a-cluster") && !own.has_fact("has-a-downing-provider");
    (is_manual && own.is_certain(NAME) && own.used("auto-down-unreachable-after")?.1 == 0.0)
        .then_some(())?;
    let sentence = format!(
        "without {NAME}, a crashed member is never removed, and keeps others from joining; set the split brain resolver"
    );
    fails(
        sentence,
        NAME,
        Amount::Word(super::values::RESOLVER.to_owned()),
    )
}

fn both_sides_stay(own: &Configuration) -> Option<Mistake> {
    let (name, time) = own.used("auto-down-unreachable-after")?;
    (time > 0.0 && !own.has_fact("has-a-downing-provider")).then_some(())?;
    let sentence = format!(
        "with {name}, each side of a split removes the other, and there are two clusters; use the split brain resolver instead"
    );
    fails(
        sentence,
        "downing-provider-class",
        Amount::Word(super::values::RESOLVER.to_owned()),
    )
}

fn hasty_resolver(own: &Configuration) -> Option<Mistake> {
    let ((stable, calm), (pause, forgiven)) =
        (own.used("stable-after")?, own.used("acceptable-pause")?);
    (calm <= forgiven && own.has_fact("has-a-downing-provider")).then_some(())?;
    let [one, other] = [calm, forgiven].map(write_time);
    let sentence = format!(
        "stable-after {one} is too short for {} {other}: the resolver decides before all nodes have noticed a split, and can down them all",
        leaf(pause)
    );
    fails(
        sentence,
        stable,
        Amount::Time((2.0 * forgiven).max(own.default_amount(stable).number()?)),
    )
}

fn without_effect(own: &Configuration) -> Option<Mistake> {
    let unread = own
        .system
        .keys
        .iter()
        .filter(|key| key.note.contains("nothing reads"));
    let mut found = unread.filter_map(|key| own.value_of(key));
    let name = found
        .find(|found| found.value != own.default_amount(found.name))?
        .name;
    may_fail(format!(
        "{name} has no effect in ScyllaDB; set failure_detector_timeout_in_ms instead"
    ))
}

fn one_heartbeat(own: &Configuration) -> Option<Mistake> {
    let ((interval, every), (timeout, wait)) = (
        own.used("heartbeat-interval")?,
        own.used("failure-timeout")?,
    );
    // The other detector adds the timeout to the interval.
    (wait < 2.0 * every && own.amount("type") == own.default_amount("type")).then_some(())?;
    let [one, other] = [wait, every].map(write_time);
    let sentence = format!(
        "{timeout} is {one} and {interval} is {other}: one late heartbeat is enough to remove a member"
    );
    fails(sentence, timeout, Amount::Time(4.0 * every))
}

fn long_scripts(own: &Configuration) -> Option<Mistake> {
    let (timeout, wait) = own.used("failure-timeout")?;
    let limit = own.number_of_fact(&["lua-time-limit", "busy-reply-threshold"]);
    let (name, longest) = limit.filter(|(_, longest)| *longest > wait)?;
    may_fail(format!(
        "scripts may block a node for {longest} ms ({name}), longer than {timeout} {wait} ms: that leads to failover"
    ))
}

fn balanced_seed(own: &Configuration) -> Option<Mistake> {
    own.has_fact("seed-is-a-service").then_some(())?;
    may_fail(
        "the only seed is a service, and a load balancer may answer with the node itself; use a headless service",
    )
}

fn stays_alone(own: &Configuration) -> Option<Mistake> {
    let (name, _) = own
        .used("reconnect-time")
        .filter(|(_, time)| *time == 0.0)?;
    may_fail(format!(
        "a node that has lost all others stays alone; set {name}"
    ))
}

fn large_messages(own: &Configuration) -> Option<Mistake> {
    const HEADER: f64 = 39.0;
    let (name, most) = own.used("max_message_size")?;
    (most < own.default_amount(name).number()?).then_some(())?;
    let most = (most - HEADER).max(0.0);
    may_fail(format!(
        "messages of more than {most} bytes vanish without an error; split them, or raise {name} at all nodes"
    ))
}

fn too_many_scored(own: &Configuration) -> Option<Mistake> {
    let ((scored, kept), (high, most)) = (own.used("D_score")?, own.used("D_high")?);
    (kept > most).then_some(())?;
    let sentence =
        format!("{scored} {kept} is more than {high} {most}: the program does not start");
    fails(sentence, scored, Amount::Number(most))
}

fn mesh_out_of_order(own: &Configuration) -> Option<Mistake> {
    let (low, wanted, high) = (own.used("D_low")?, own.used("D")?, own.used("D_high")?);
    let effect = match own.system.name {
        "gossipsub (Go)" if !own.has_fact("is-not-validated") => "the program does not start",
        "gossipsub (Rust)" => "the program does not start, or its mesh never settles",
        _ => "the mesh never settles",
    };
    let sentence = |(less, one): (&str, f64), (more, other): (&str, f64)| {
        format!("{less} is {one}, more than {more} {other}: {effect}")
    };
    match (low.1 > wanted.1, wanted.1 > high.1) {
        (true, _) => fails(sentence(low, wanted), low.0, Amount::Number(wanted.1)),
        (_, true) => fails(
            sentence(wanted, high),
            high.0,
            Amount::Number((1.5 * wanted.1).ceil()),
        ),
        _ => None,
    }
}

fn too_many_outbound(own: &Configuration) -> Option<Mistake> {
    let ((name, outbound), (degree, wanted), (low, least)) =
        (own.used("D_out")?, own.used("D")?, own.used("D_low")?);
    let is_bootstrapper = [outbound, wanted, least, own.used("D_high")?.1] == [0.0; 4];
    let (relation, margin) = match own.system.name {
        "gossipsub (Go)" => ("is not below", 1.0),
        _ => ("is more than", 0.0),
    };
    let half = (wanted / 2.0).floor();
    let most = half.min(least) - margin;
    // Go checks what `WithGossipSubParams` gets, and not the variables of its package.
    (outbound > most && !is_bootstrapper && !own.has_fact("is-not-validated")).then_some(())?;
    let limit = if half <= least {
        format!("{degree}/2, which is {half}")
    } else {
        format!("{low} {least}")
    };
    let sentence = format!("{name} {outbound} {relation} {limit}: the program does not start");
    match most {
        0.0.. => fails(sentence, name, Amount::Number(most)),
        _ if half < 1.0 => fails(sentence, degree, own.default_amount("D")),
        _ => fails(sentence, low, Amount::Number(half)),
    }
}

fn announced_too_long(own: &Configuration) -> Option<Mistake> {
    let ((announced, long), (kept, most)) =
        (own.used("history-gossip")?, own.used("history-length")?);
    (long > most).then_some(())?;
    let effect = match own.system.name {
        "gossipsub (Go)" | "gossipsub (Rust)" => "the program does not start",
        _ => "nodes announce messages that can no longer be fetched",
    };
    fails(
        format!("{announced} is {long}, more than {kept} {most}: {effect}"),
        kept,
        Amount::Number(long + 2.0),
    )
}

fn nobody_listens(own: &Configuration) -> Option<Mistake> {
    own.has_fact("needs-no-peers").then_some(())?;
    may_fail(
        "allowPublishToZeroTopicPeers hides an error: without peers in the topic, nobody receives the message",
    )
}

fn without_unit(own: &Configuration) -> Option<Mistake> {
    let time = own.own("seen_ttl")?.plain.parse::<f64>().ok()?;
    may_fail(format!(
        "seen_ttl {time} counts heartbeats; a client that takes it for milliseconds forgets messages at once, and they circulate again"
    ))
}

fn one_sided(own: &Configuration) -> Option<Mistake> {
    own.has_fact("has-direct-peers").then_some(())?;
    may_fail(
        "direct peers must list each other: with only one side set, nothing flows between them",
    )
}
