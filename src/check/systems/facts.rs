//! Facts about a configuration that an answer depends on, beside the known settings.
//!
//! Rules see these facts and never the text. A link names them, so its receiver gets the same answer without the text. The names are part
//! of the format of links, and cannot change.

use super::entries::Entry;
use super::values::EMPTY;
use super::{Amount, Found, System};

/// The beginning of a setting that states a fact, like `fact.is-a-client = true`.
pub(super) const STATED: &str = "fact.";

/// The text of a configuration, and what was read from it.
pub(super) struct Source<'a> {
    pub(super) text: &'a str,
    pub(super) entries: &'a [Entry],
    pub(super) found: &'a [Found],
}

/// The way to find a fact.
enum Test {
    /// It holds or not.
    Holds(fn(&Source<'_>) -> bool),
    /// It is the number of the setting with the fact's name.
    Number,
}

/// The systems, by the beginning of their names, the names of the facts, and their tests.
const FACTS: &[(&str, &str, Test)] = &[
    ("Consul", "is-a-client", Test::Holds(is_client)),
    ("Alertmanager", "port-is-tcp-only", Test::Holds(tcp_only)),
    ("Akka", "has-a-cluster", Test::Holds(has_cluster)),
    ("Akka", "has-a-downing-provider", Test::Holds(has_downing)),
    ("Cassandra", "is-its-own-seed", Test::Holds(is_own_seed)),
    ("Redis", "lua-time-limit", Test::Number),
    ("Redis", "busy-reply-threshold", Test::Number),
    ("Quickwit", "seed-is-a-service", Test::Holds(balanced_seed)),
    ("foca", "has-the-simple-config", Test::Holds(is_simple)),
    ("gossipsub (JS)", "needs-no-peers", Test::Holds(no_peers)),
    ("Lotus", "has-direct-peers", Test::Holds(has_direct_peers)),
];

/// Returns whether a setting states a fact of that system.
pub(super) fn is_stated(system: &System, entry: &Entry) -> bool {
    let stated = entry.name.strip_prefix(STATED);
    let mut all = FACTS.iter();
    all.any(|(own, name, _)| stated == Some(name) && system.name.starts_with(own))
}

impl Source<'_> {
    /// Returns the facts of a system that the text shows or states, each with its number if it has one.
    pub(super) fn facts(&self, system: &System) -> Vec<(&'static str, Option<f64>)> {
        let own = FACTS
            .iter()
            .filter(|(own, ..)| system.name.starts_with(own));
        let fact = |(_, name, test): &(&str, &'static str, Test)| {
            let stated = self.written(&format!("{STATED}{name}"));
            match test {
                Test::Holds(test) => {
                    (stated == Some("true") || test(self)).then_some((*name, None))
                }
                Test::Number => match Amount::read(self.written(name).or(stated)?) {
                    amount @ Amount::Number(number) if amount.is_in_bounds() => {
                        Some((*name, Some(number)))
                    }
                    _ => None,
                },
            }
        };
        own.filter_map(fact).collect()
    }

    /// Returns the last value of a setting with that name, whatever its section.
    fn written(&self, name: &str) -> Option<&str> {
        let mut all = self.entries.iter().rev();
        let found = all.find(|entry| entry.name == name);
        found.map(|entry| entry.value.as_str())
    }
}

fn is_client(own: &Source<'_>) -> bool {
    own.written("server") == Some("false")
}

fn tcp_only(own: &Source<'_>) -> bool {
    let has_udp = own.text.contains("9094/udp") || own.text.contains("protocol: udp");
    own.text.contains("9094:9094") && !has_udp
}

fn has_cluster(own: &Source<'_>) -> bool {
    own.text.contains("cluster") || !own.found.is_empty()
}

fn has_downing(own: &Source<'_>) -> bool {
    const NAME: &str = "downing-provider-class";
    let found = own.found.iter().find(|found| found.name.ends_with(NAME));
    match found {
        Some(found) => found.plain != EMPTY,
        None => own.written(NAME).is_some_and(|class| !class.is_empty()),
    }
}

fn is_own_seed(own: &Source<'_>) -> bool {
    let address = own.written("listen_address");
    let address = address.or(own.written("broadcast_address"));
    let both = address.zip(own.written("seeds"));
    both.is_some_and(|(address, seeds)| {
        let mut seeds = seeds.split(',');
        seeds.any(|seed| seed.trim().split(':').next() == Some(address))
    })
}

fn balanced_seed(own: &Source<'_>) -> bool {
    let seeds = own.text.split("peer_seeds").nth(1);
    let seeds = seeds.and_then(|seeds| seeds.split(']').next());
    let seeds = seeds.unwrap_or_default();
    seeds.contains(".svc") && !seeds.contains("headless") && !seeds.contains(',')
}

fn is_simple(own: &Source<'_>) -> bool {
    own.text.contains("Config::simple")
}

fn no_peers(own: &Source<'_>) -> bool {
    own.written("allowPublishToZeroTopicPeers") == Some("true")
}

fn has_direct_peers(own: &Source<'_>) -> bool {
    !matches!(own.written("DirectPeers"), None | Some("[]" | ""))
}
