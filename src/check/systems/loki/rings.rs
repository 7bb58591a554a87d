//! The rings of the components. Each has a heartbeat and a timeout of its own, and an answer is about one of them.

use std::collections::BTreeMap;

use crate::check::systems::prelude::*;
use crate::check::words::limit;

/// The ring of a component.
pub(super) struct Ring {
    /// Holds if the text runs only this component, or configures only its ring.
    pub(super) target: Fact,
    /// Its instances, in the plural.
    pub(super) members: &'static str,
    /// Its heartbeat period and its timeout.
    pub(super) timers: [Setting; 2],
    /// The profiles of the products that have it; `loki` stands for those of Loki.
    products: &'static str,
}

macro_rules! ring {
    ($target:literal, $section:literal, $products:literal) => {
        Ring {
            target: fact(
                concat!("target-is-", $target),
                Holds(|text| is_target(text, $target)),
            ),
            members: concat!($target, "s"),
            timers: [
                concat!($section, "heartbeat_period"),
                concat!($section, "heartbeat_timeout"),
            ],
            products: $products,
        }
    };
}

/// The ring that takes the writes. Its settings have no section of their own, since each product keeps them elsewhere.
static INGESTERS: Ring = Ring {
    target: fact("target-is-ingester", Holds(takes_writes)),
    ..ring!("ingester", "", "loki mimir tempo tempo3")
};

static OTHERS: [Ring; 8] = [
    ring!("store-gateway", "store_gateway.sharding_ring.", "mimir"),
    ring!("compactor", "compactor.ring.", "loki mimir tempo"),
    ring!(
        "distributor",
        "distributor.ring.",
        "loki mimir tempo tempo3"
    ),
    ring!("ruler", "ruler.ring.", "loki mimir"),
    ring!("alertmanager", "alertmanager.sharding_ring.", "mimir"),
    ring!("index-gateway", "index_gateway.ring.", "loki"),
    ring!("query-scheduler", "query_scheduler.ring.", "loki mimir"),
    ring!(
        "metrics-generator",
        "metrics_generator.ring.",
        "tempo tempo3"
    ),
];

/// Holds if the text says which component runs. Without that, a process is in all rings, whichever of them the text configures.
pub(super) const NAMES_TARGET: Fact = fact(
    "names-a-target",
    Holds(|text| targets(text).next().is_some()),
);
/// The shortest timeout of any ring, also of those that are not listed here.
pub(super) const SHORTEST_TIMEOUT: Fact = fact("ring-timeout", Number(&["ring.heartbeat_timeout"]));
/// The default timeout of the rings that are not listed here, in milliseconds.
const USUAL_TIMEOUT: f64 = 60e3;
/// The targets whose process has the ring that takes the writes, and the other targets that are not listed here.
const WRITERS: &str = "ingester live-store write";
const UNLISTED: &str = "querier query-frontend read backend overrides-exporter pattern-ingester bloom-gateway block-builder \
    backend-worker backend-scheduler table-manager";

pub(super) fn all() -> impl Iterator<Item = &'static Ring> {
    std::iter::once(&INGESTERS).chain(&OTHERS)
}

fn targets<'a>(text: &'a Text<'_>) -> impl Iterator<Item = &'a Entry> {
    text.all("target")
        .filter(|it| it.name == "target" && !it.value.contains('/'))
}

/// Returns whether the process is in no other ring than that of its target.
fn is_in_one_ring(config: &Configuration) -> bool {
    config.has(&NAMES_TARGET) && all().any(|ring| config.has(&ring.target))
}

/// Returns whether the text names a target, and no other. A text without any names the only component whose ring has a section in it.
pub(super) fn is_target(text: &Text<'_>, name: &str) -> bool {
    if targets(text).next().is_some() {
        return targets(text).all(|it| it.value == name);
    }

    let sections = || text.entries().filter(|it| it.is_section);
    let rings =
        Vec::from_iter(sections().filter(|it| it.name == "ring" || it.name.ends_with("_ring")));
    let has_writers = sections().any(|it| ["ingester", "live_store"].contains(&&*it.name));
    !has_writers && !rings.is_empty() && rings.iter().all(|it| before(it.parent(), name).is_some())
}

fn takes_writes(text: &Text<'_>) -> bool {
    WRITERS.split(' ').any(|name| is_target(text, name))
}

pub(super) fn has_unlisted_target(text: &Text<'_>) -> bool {
    UNLISTED.split(' ').any(|name| is_target(text, name))
}

fn is_loki(config: &Configuration) -> bool {
    ["", "common.ring"].contains(&config.profile())
}

impl Ring {
    /// Returns the ring that an answer is about: that of the target, or one whose own timers fail, or else that of the ingesters.
    pub(super) fn judged(values: &Values<'_>) -> &'static Self {
        let yours = Values::of(values.config, values.given);
        let is_advised = |ring: &&Self| ring.timers.iter().any(|it| values.changed(it).is_some());
        let fails = |ring: &&Self| ring.is_tuned(values.config) && !ring.survives(&yours);
        let failing = OTHERS.iter().filter(fails);
        let weakest =
            failing.min_by(|one, other| one.patience(&yours).total_cmp(&other.patience(&yours)));

        let target = all().find(|ring| values.config.has(&ring.target));
        let advised = OTHERS.iter().find(is_advised);
        target.or(weakest).or(advised).unwrap_or(&INGESTERS)
    }

    /// Returns the settings in effect for its timers. Loki hands those of `common.ring`, or of the ingesters, to the other rings.
    pub(super) fn settings(&self, values: &Values<'_>) -> [Setting; 2] {
        let in_effect = |nth: usize| {
            let is_inherited = is_loki(values.config) && !values.is_set(self.timers[nth]);
            if is_inherited { &INGESTERS } else { self }.timers[nth]
        };
        [0, 1].map(in_effect)
    }

    /// Returns whether the text gives it other timers than it has anyway.
    fn is_tuned(&self, config: &Configuration) -> bool {
        let mut pairs = self.timers.into_iter().zip(INGESTERS.timers);
        pairs.any(|(own, inherited)| {
            let usual = if is_loki(config) {
                config.amount(inherited)
            } else {
                config.default_amount(own)
            };
            config.found_as(own).is_some() && config.amount(own) != usual
        })
    }

    /// Returns its instances, in the plural, as the product calls them.
    pub(super) fn members_in(&self, config: &Configuration) -> &'static str {
        match (self.members, config.profile()) {
            ("ingesters", "tempo3") => "live-stores",
            (members, _) => members,
        }
    }

    /// Returns how its heartbeats spread.
    pub(super) fn updates(&self, values: &Values<'_>) -> Updates {
        let [period, _] = self.settings(values);
        Updates {
            interval: values.number("gossip-interval"),
            fanout: values.number("fanout"),
            copies: values.number("retransmit-mult"),
            probe: values.number("probe-interval"),
            exchange: values.number("push-pull"),
            is_over_tcp: true,
            renewal: Some(values.number(period)),
        }
    }

    pub(super) fn model(&self, values: &Values<'_>) -> Model {
        let [period, timeout] = self.settings(values).map(|it| values.number(it));
        Model::Deadline(Deadline {
            period,
            grace: timeout - period,
            watchers: 1,
            // Heartbeats have whole seconds.
            recovery: 1.0 + self.updates(values).guess(values.given.nodes),
            ..Deadline::default()
        })
    }

    /// Returns the longest pause that its instances survive, in seconds.
    fn patience(&self, values: &Values<'_>) -> f64 {
        self.model(values).floor(values.given).unwrap_or_default()
    }

    fn survives(&self, values: &Values<'_>) -> bool {
        self.patience(values) >= values.given.pause.as_secs_f64()
    }

    /// Returns why the verdict on this ring may not hold for the process that pauses: no target is named, and another ring is too quick.
    pub(super) fn doubt(&self, values: &Values<'_>) -> Option<String> {
        let config = values.config;
        if config.has(&PIECE) || is_in_one_ring(config) {
            return None;
        }

        let product = if is_loki(config) {
            "loki"
        } else {
            config.profile()
        };
        let mut others = all().filter(|ring| has_word(ring.products, product));
        let quick = others.find(|ring| ring.timers != self.timers && !ring.survives(values))?;
        let members = quick.members_in(config);
        let longest = limit(quick.patience(values).max(0.0));
        Some(format!(
            "the ring of the {members} survives a pause of only {longest}, and other rings may be as quick; name the component that \
            pauses, like target: ingester"
        ))
    }
}

/// Returns the failure of a ring that is not listed here, if its own timeout is shorter than the pause.
pub(super) fn paused_in_unlisted_ring(values: &Values<'_>) -> Option<String> {
    let config = values.config;
    let timeout = values.config.number_of(&SHORTEST_TIMEOUT)?;
    let is_listed = config
        .found
        .iter()
        .any(|it| it.value == Amount::Time(timeout));
    let is_short = timeout < values.given.pause.as_secs_f64() * 1e3 && timeout != USUAL_TIMEOUT;
    let flaw = "the heartbeat_timeout of another ring is shorter than the pause, so a paused instance is unhealthy there";
    (is_short && !is_listed && !is_in_one_ring(config)).then(|| flaw.to_owned())
}

/// Returns whether a ring that is not listed here can time out between two heartbeats.
pub(super) fn has_hasty_ring(text: &Text<'_>) -> bool {
    // An alias of YAML can share a line with a listed ring, whose model then judges it.
    let found = || text.config.readings.iter();
    let is_read =
        |entry: &Entry| found().any(|it| it.line == entry.line && it.written == entry.value);
    let mut rings = BTreeMap::new();
    for (at, name) in (0..).zip(["ring.heartbeat_period", "ring.heartbeat_timeout"]) {
        for entry in text.all(name).filter(|it| !is_read(it)) {
            if let Some(millis) = Amount::read(&entry.value).number() {
                let ring = rings.entry(before(&entry.path, name));
                ring.or_insert([15e3, USUAL_TIMEOUT])[at] = millis;
            }
        }
    }
    rings
        .into_values()
        .any(|[period, timeout]| timeout <= period || period == 0.0)
}

/// Finds a ring with a timer of zero, or with a timeout that ends before the next heartbeat.
pub(super) fn late_heartbeat(config: &Configuration) -> Option<Mistake> {
    let values = Values::of(config, Default::default());
    all().find_map(|ring| {
        let [period, timeout] = config.effective(ring.settings(&values))?;
        if let Some(zero) = [&period, &timeout].into_iter().find(|it| it.number == 0.0) {
            let sentence = format!(
                "{zero} no longer means off: releases with dskit of October 2025 or later refuse it or find no healthy instance, and \
                older ones cannot tell a crashed instance from a running one"
            );
            return Some(failure(sentence, "grafana/dskit#759").fixed_by(zero.name, config.default_amount(zero.name)));
        }

        let sentence = format!("{period} is not below {timeout}: healthy {} are left out between two heartbeats", ring.members);
        let mistake = failure(sentence, "github.com/grafana/dskit/blob/main/ring/model.go");
        (period.number >= timeout.number).then(|| mistake.fixed_by(ring.timers[1], Amount::Time(4.0 * period.number)))
    })
}
