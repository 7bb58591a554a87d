//! The model of each system: its rules, filled in with the values of a configuration. Times are in seconds.

use std::cell::RefCell;
use std::f64::consts::LN_10;
use std::ops::RangeInclusive;

use serde::{Deserialize, Serialize};

use super::Conditions;
use super::models::{Bus, Deadline, Gossiped, Model, Probes, Room};
use super::words::time;
use crate::check::answer::Evidence;
use crate::check::systems::{Amount, Concept, Configuration, Key, write_time};
use crate::protocol::ProtocolConfig;

/// The lengths of a round that the simulation can have, in milliseconds.
const ROUNDS: RangeInclusive<f64> = 1.0..=3.6e6;
/// The mean of a message of Serf at rest with its IP headers, the exchanges of full lists included (`tests/agents/serf.json`).
const SERF_BYTES: f64 = 155.0;
/// The time for which lost nodes have to be remembered, so that the usual outage of a network heals.
const REMEMBERED: f64 = 3_600.0;

/// Settings, each by a name or a concept, with new values.
pub(super) type Changes = Vec<(&'static str, Amount)>;

/// The values that a model reads: those of a configuration or its defaults, with changes.
pub(super) struct Values<'a> {
    pub(super) configuration: &'a Configuration,
    is_default: bool,
    changes: &'a [(&'static str, Amount)],
    /// The settings that have been read.
    read: RefCell<Vec<&'static Key>>,
}

impl<'a> Values<'a> {
    pub(super) fn of(
        configuration: &'a Configuration,
        changes: &'a [(&'static str, Amount)],
    ) -> Self {
        Self {
            configuration,
            is_default: false,
            changes,
            read: RefCell::default(),
        }
    }

    pub(super) fn defaults(configuration: &'a Configuration) -> Self {
        Self {
            is_default: true,
            ..Self::of(configuration, &[])
        }
    }

    /// Returns the settings that a model has read.
    pub(super) fn keys_read(&self) -> Vec<&'static Key> {
        self.read.borrow().clone()
    }

    fn changed(&self, name: &str) -> Option<&Amount> {
        let system = self.configuration.system;
        let key = system.setting(name)?;
        let mut read = self.read.borrow_mut();
        if !read.iter().any(|own| std::ptr::eq(*own, key)) {
            read.push(key);
        }
        let is_it = |own: &str| {
            system
                .setting(own)
                .is_some_and(|own| std::ptr::eq(own, key))
        };
        let change = self.changes.iter().rfind(|(own, _)| is_it(own));
        change.map(|(_, amount)| amount)
    }

    fn amount(&self, name: &str) -> Amount {
        match self.changed(name) {
            Some(amount) => amount.clone(),
            None if self.is_default => self.configuration.default_amount(name),
            None => self.configuration.amount(name),
        }
    }

    /// Returns a number, or a time in seconds; 0 for anything else.
    pub(super) fn number(&self, name: &str) -> f64 {
        match self.amount(name) {
            Amount::Time(millis) => millis / 1e3,
            Amount::Number(number) => number,
            Amount::Flag(_) | Amount::Word(_) => 0.0,
        }
    }

    /// Returns a number that has to be above 0.
    fn positive(&self, name: &str) -> Result<f64, String> {
        let number = self.number(name);
        (number > 0.0).then_some(number).ok_or_else(|| {
            let name = self.name(name);
            format!("{name} is 0, which has no model here; check its value and its unit")
        })
    }

    fn is(&self, name: &str, word: &str) -> bool {
        matches!(self.amount(name), Amount::Word(own) if own == word)
    }

    fn name(&self, name: &str) -> &'static str {
        let key = self.configuration.system.setting(name);
        key.map_or("the setting", |key| key.names[0])
    }

    /// Returns the first word of the name of the system.
    pub(super) fn family(&self) -> &'static str {
        let mut words = self.configuration.system.name.split([' ', ',']);
        words.next().unwrap_or_default()
    }

    /// Returns whether Akka's split brain resolver is at work.
    pub(super) fn has_resolver(&self) -> bool {
        let is_added = self.changed("downing-provider-class").is_some();
        is_added || self.configuration.has_fact("has-a-downing-provider")
    }
}

/// What follows a split of the network.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) enum Split {
    /// Runs show whether it heals.
    Tried,
    /// It heals by the rules of the system, within that time if they give one.
    Heals(Option<f64>),
    /// One side is shut down on purpose, that long after it became unreachable.
    Downs(f64),
    /// It stays, for that reason.
    Stays(String),
}

/// A system with one set of values.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Setup {
    pub(super) model: Model,
    pub(super) split: Split,
    /// A failure that follows from the rules of the system, without a full stop.
    pub(super) flaw: Option<String>,
    /// The system's word for a node that it has given up, after "is".
    pub(super) dead: String,
    /// Its word for the stage before, if operators see one.
    pub(super) suspect: Option<String>,
    /// Facts beside the figures, a sentence each.
    pub(super) notes: Vec<String>,
    /// The changes that mend a split that stays, or the flaw, with their reason.
    #[serde(skip)]
    pub(super) cures: Vec<(&'static str, Amount, &'static str)>,
}

impl Setup {
    fn new(model: Model, split: Split, dead: &str) -> Self {
        Self {
            model,
            split,
            flaw: None,
            dead: dead.to_owned(),
            suspect: None,
            notes: Vec::new(),
            cures: Vec::new(),
        }
    }

    fn noting(mut self, note: impl Into<String>) -> Self {
        self.notes.push(note.into());
        self
    }

    /// Returns the setup of a system, or one sentence if there is no model for it or for these values.
    pub(super) fn of(values: &Values<'_>, given: Conditions) -> Result<Self, String> {
        let nodes = given.nodes;
        match values.family() {
            "Consul" | "Serf" | "Alertmanager" | "memberlist" => memberlist(values, nodes),
            "foca" => foca(values, nodes),
            "Loki" => ring(values, nodes),
            "Nomad" => nomad(values, nodes),
            "Akka" => akka(values, given),
            "Cassandra" => cassandra(values),
            "ScyllaDB" => Ok(scylla(values, nodes)),
            "Hazelcast" => hazelcast(values, given),
            "Redis" => redis(values, nodes),
            "Quickwit" => chitchat(values),
            "iroh-gossip" | "gossipsub" | "Ethereum" | "Lotus" => news(values),
            _ => Err(
                "this system has no model here, so only its known mistakes were looked for"
                    .to_owned(),
            ),
        }
    }
}

/// Returns the basis of a system's model. `tests/native/protocol/agents.rs` holds the measured ones to their measurements.
pub(super) fn evidence(values: &Values<'_>) -> Evidence {
    let program = match values.family() {
        own @ ("Serf" | "Alertmanager" | "Nomad") => own,
        "Consul" => "Serf, not Consul",
        "memberlist" => "Serf's memberlist",
        "Redis" => "Valkey, not Redis",
        "Quickwit" => "the chitchat crate",
        _ => return Evidence::Modelled,
    };
    Evidence::Measured(program.to_owned())
}

/// Reads the arguments of the command `protocol`.
fn read(words: &str) -> Result<ProtocolConfig, String> {
    let words: Vec<&str> = words.split(' ').collect();
    ProtocolConfig::read(&words).map_err(|error| error.sentence)
}

/// Adds an option to the arguments of the command `protocol`; `name` is the setting that it stands for.
fn add(words: &mut String, option: &str, name: &str) -> Result<(), String> {
    *words = format!("{words} {option}");
    let read = read(words).map(drop);
    read.map_err(|why| format!("the simulation cannot have this value of {name}: {why}"))
}

/// Returns the length of a round in milliseconds, from the setting with that name.
fn round(values: &Values<'_>, name: &str) -> Result<f64, String> {
    let round = values.number(name) * 1e3;
    ROUNDS.contains(&round).then_some(round).ok_or_else(|| {
        let [round, least, most] = [round, *ROUNDS.start(), *ROUNDS.end()].map(write_time);
        format!(
            "{} gives rounds of {round}, and the simulation can have {least} to {most}; check its value and its unit",
            values.name(name)
        )
    })
}

/// Adds the options that the table of concepts has for a system's settings, except for the `skipped` concepts.
fn add_options(
    words: &mut String,
    values: &Values<'_>,
    round: f64,
    skipped: &[&str],
) -> Result<(), String> {
    for key in &values.configuration.system.keys {
        let is_used = |concept: &&Concept| {
            !["", "round", "profile"].contains(&concept.option) && !skipped.contains(&concept.name)
        };
        let Some(option) = key.concept.filter(is_used).map(|concept| concept.option) else {
            continue;
        };
        let (name, in_rounds) = (key.names[0], option.strip_suffix(" in rounds"));
        let option = match (values.amount(name), option.split_once(" or "), in_rounds) {
            (Amount::Flag(is_on), Some((yes, no)), _) => (if is_on { yes } else { no }).to_owned(),
            (Amount::Time(millis), _, Some(option)) => {
                format!("{option} {}", (millis / round).ceil())
            }
            (Amount::Time(number) | Amount::Number(number), None, None) => {
                format!("{option} {}", number.round())
            }
            _ => return Err(format!("the value of {name} is no number")),
        };
        add(words, &option, name)?;
    }
    Ok(())
}

/// Consul, Serf, Alertmanager and the library itself.
fn memberlist(values: &Values<'_>, nodes: u32) -> Result<Setup, String> {
    let (family, system) = (values.family(), values.configuration.system);
    let has = |name| system.setting(name).is_some();
    let or = |name, usual| {
        if has(name) {
            values.number(name)
        } else {
            usual
        }
    };
    let mut words = system.protocol.to_owned();
    let profile = match values.changed("profile") {
        Some(Amount::Word(profile)) => profile,
        _ => values.configuration.profile(),
    };
    if has("profile") {
        add(&mut words, &format!("profile {profile}"), "profile")?;
    }
    let mut skipped = vec!["reconnect-interval", "forget-timeout"];
    let (round, mult) = match (family, profile) {
        ("Serf", "wan") => (5e3, 6.0),
        ("Serf", "local") => (1e3, 3.0),
        ("Serf", _) => (1e3, 4.0),
        _ => (round(values, "probe-interval")?, or("suspicion-mult", 4.0)),
    };
    if family == "Serf" {
        skipped.extend(["probe-timeout", "suspicion-mult"]);
    }
    add_options(&mut words, values, round, &skipped)?;

    let (reconnect, forget) = (
        or("reconnect-interval", 30.0),
        or("forget-timeout", f64::MAX),
    );
    let mut cures = Vec::new();
    let split = match family {
        // It joins its list of peers again every 15 s, whatever it has forgotten.
        "Alertmanager" => Split::Heals(Some(15.0)),
        "memberlist" if reconnect == 0.0 && values.configuration.has_fact("joins-periodically") => {
            Split::Heals(None)
        }
        _ if reconnect == 0.0 => {
            cures.push(("reconnect-interval", Amount::Time(30e3), JOIN));
            Split::Stays("no node calls one that it has declared dead".to_owned())
        }
        "memberlist" => Split::Heals(Some(reconnect)),
        _ if forget < REMEMBERED => {
            let usual = values.configuration.default_amount("forget-timeout");
            cures.push(("forget-timeout", usual, REMEMBER));
            Split::Stays(format!(
                "after {} both sides have forgotten each other",
                time(forget)
            ))
        }
        _ => Split::Tried,
    };
    let calls = format!("reconnect {}", (reconnect * 1e3).round());
    add(&mut words, &calls, values.name("reconnect-interval"))?;
    let probes = Probes {
        suspicion: mult * round / 1e3,
        longest: or("max-suspicion-mult", 6.0),
        is_foca: false,
        reconnect: (split == Split::Tried).then_some(reconnect),
        bytes: Some(SERF_BYTES),
    };
    let mut setup = Setup {
        cures,
        ..Setup::new(room(words, round, Some(probes)), split, "declared dead")
    };
    if nodes >= 4 && (f64::from(nodes + 1)..f64::from(6 * nodes)).contains(&mult) {
        setup.notes.push(format!(
            "With {nodes} nodes, a suspicion multiplier of {mult} expects more confirmations than there can be, so \
             memberlist waits for none: a node that is cut off gives up sooner than with {nodes}."
        ));
    }
    Ok(setup)
}

const JOIN: &str = "The halves of a split find each other only if nodes call the lost ones again and again; \
    then it heals within that time.";
const REMEMBER: &str =
    "A split heals only while both sides remember each other; the default outlasts a long outage.";

fn room(protocol: String, round: f64, probes: Option<Probes>) -> Model {
    Model::Room(Room {
        protocol,
        round: round.round() as u64,
        probes,
    })
}

/// foca is SWIM with the optional gossip of memberlist, without Lifeguard and TCP.
fn foca(values: &Values<'_>, nodes: u32) -> Result<Setup, String> {
    let round = round(values, "probe-interval")?;
    let suspicion = values.positive("suspicion-time")?;
    let mut words = "mail over memberlist udp-only awareness 1 suspicion 2 longest 1".to_owned();
    for (option, name, scale) in [
        ("down-after", "suspicion-time", 1e3),
        ("timeout", "probe_rtt", 1e3),
        ("helpers", "indirect-probes", 1.0),
        ("tick", "periodic_gossip", 1e3),
        ("exchange", "periodic_announce", 1e3),
        ("reconnect", "reconnect-time", 1e3),
        (
            "copies",
            "max_transmissions",
            1.0 / f64::from(nodes.ilog10() + 1),
        ),
    ] {
        let number = (values.number(name) * scale).ceil();
        add(&mut words, &format!("{option} {number}"), values.name(name))?;
    }
    let (reconnect, forget) = (
        values.number("reconnect-time"),
        values.number("remove_down_after"),
    );
    let mut cures = Vec::new();
    let mut split = Split::Heals(None);
    if forget < REMEMBERED {
        cures.push(("remove_down_after", Amount::Time(8.64e7), REMEMBER));
        split = Split::Stays(format!(
            "after {} both sides have forgotten each other",
            time(forget)
        ));
    }
    if reconnect == 0.0 {
        cures.push(("reconnect-time", Amount::Time(65e3), JOIN));
        split = Split::Stays("no node calls one that it has declared down".to_owned());
    }
    let probes = Probes {
        suspicion,
        longest: 1.0,
        is_foca: true,
        reconnect: None,
        bytes: None,
    };
    let setup = Setup::new(room(words, round, Some(probes)), split, "declared down");
    Ok(Setup { cures, ..setup })
}

/// gossipsub and iroh-gossip, whose nodes do not watch each other.
fn news(values: &Values<'_>) -> Result<Setup, String> {
    let system = values.configuration.system;
    if system.setting("D").is_some() && values.number("D") == 0.0 {
        return Err("a node without a mesh only introduces others; check the configuration of those that carry messages".to_owned());
    }
    let mut words = system.protocol.to_owned();
    let round = match system.setting("mesh-heartbeat") {
        Some(_) => round(values, "mesh-heartbeat")?,
        None => read(&words)?
            .round()
            .map_or(1e3, |round| round.as_secs_f64() * 1e3),
    };
    add_options(&mut words, values, round, &[])?;
    if system.setting("gossip-factor").is_some() {
        let percent = (values.number("gossip-factor") * 100.0).round().min(100.0);
        add(
            &mut words,
            &format!("factor {percent}"),
            values.name("gossip-factor"),
        )?;
    }
    let setup = Setup::new(room(words, round, None), Split::Heals(None), "");
    Ok(setup.noting("Peer scores, large messages, pauses and splits are not modelled."))
}

/// Loki, Mimir and Tempo use an ingester as long as its heartbeat in the ring is young enough (dskit, `ring/model.go`).
fn ring(values: &Values<'_>, nodes: u32) -> Result<Setup, String> {
    let (period, timeout) = (
        values.positive("ring-heartbeat")?,
        values.positive("ring-timeout")?,
    );
    let (interval, fanout) = (
        values.positive("gossip-interval")?,
        values.positive("fanout")?,
    );
    // The rounds of push gossip until all have heard (Pittel 1987).
    let log = libm::log(nodes.into());
    let rounds = log / libm::log(1.0 + fanout) + log / fanout;
    // A node that gossip misses gets the heartbeat with the next exchange of the whole ring.
    let copies = values.number("retransmit-mult") * f64::from(nodes.ilog10() + 1);
    let is_patchy = libm::exp(-copies) > 0.15;
    let exchange = if is_patchy {
        values.positive("push-pull")?
    } else {
        0.0
    };
    let deadline = Deadline {
        period,
        grace: timeout - period,
        watchers: 1,
        // Heartbeats have whole seconds.
        recovery: 1.0 + rounds * interval + exchange,
        ..Deadline::default()
    };
    let mut setup = Setup::new(
        Model::Deadline(deadline),
        Split::Tried,
        "marked unhealthy in the ring",
    );
    setup.split = match values.number("reconnect-interval") {
        0.0 => {
            setup
                .cures
                .push(("reconnect-interval", Amount::Time(60e3), JOIN));
            Split::Stays(
                "without rejoin_interval, no instance calls one that it has declared dead"
                    .to_owned(),
            )
        }
        rejoin => Split::Heals(Some(rejoin)),
    };
    Ok(setup)
}

/// The leader gives a client a TTL, up to doubled at random, and waits for the grace after it (`nomad/heartbeat.go`).
fn nomad(values: &Values<'_>, nodes: u32) -> Result<Setup, String> {
    let crowded = f64::from(nodes) / values.positive("max_heartbeats_per_second")?;
    let (ttl, grace) = (
        values.number("heartbeat-ttl").max(crowded),
        values.number("heartbeat-grace"),
    );
    let deadline = Deadline {
        period: ttl,
        is_staggered: true,
        grace,
        watchers: 1,
        messages: Some(1.0 / (1.5 * ttl)),
        ..Deadline::default()
    };
    let [least, most] = [ttl + grace, 2.0 * ttl + grace].map(time);
    let setup = Setup::new(Model::Deadline(deadline), Split::Heals(None), "marked down");
    Ok(setup.noting(format!(
        "A client is down {} to {most} after its last heartbeat, and its allocations are replaced. \
         Only the servers gossip, with settings that cannot be changed.",
        least
            .strip_suffix(" s")
            .filter(|_| most.ends_with(" s"))
            .unwrap_or(&least)
    )))
}

/// Returns the time beyond the mean gap at which Akka's and Hazelcast's phi reaches a threshold.
fn phi_margin(threshold: f64, least_deviation: f64, given: Conditions) -> f64 {
    // They approximate the normal distribution by a logistic one; phi grows with the number of deviations.
    let phi = |y: f64| libm::log10(1.0 + libm::exp(y * (1.5976 + 0.070_566 * y * y)));
    let (mut low, mut high) = (-10.0, 20.0);
    for _ in 0..40 {
        let middle = (low + high) / 2.0;
        *(if phi(middle) < threshold {
            &mut low
        } else {
            &mut high
        }) = middle;
    }
    // Latencies are spread evenly from half to one and a half times their mean.
    high * least_deviation.max(given.latency.as_secs_f64() * 0.58)
}

/// The least `stable-after` that the manual of Akka's split brain resolver gives, up to a number of nodes. Above 100 nodes it asks for more
/// than the default.
const STABLE_AFTER: [(u32, f64); 4] = [(5, 7.0), (10, 10.0), (20, 13.0), (50, 17.0)];

/// Phi makes a node unreachable, which is undone. It is downed only when the resolver has waited.
fn akka(values: &Values<'_>, given: Conditions) -> Result<Setup, String> {
    let period = values.positive("heartbeat-interval")?;
    let margin = phi_margin(
        values.positive("phi-threshold")?,
        values.number("min-std"),
        given,
    );
    let watchers =
        (values.positive("monitored-by-nr-of-members")? as u32).clamp(1, given.nodes - 1);
    let (auto_down, stable) = (
        values.number("auto-down-unreachable-after"),
        values.number("stable-after"),
    );
    let wait = if values.has_resolver() {
        Some(stable)
    } else {
        (auto_down > 0.0).then_some(auto_down)
    };
    let deadline = Deadline {
        period,
        grace: values.number("acceptable-pause") + margin,
        watchers,
        // unreachable-nodes-reaper-interval
        check: 1.0,
        wait,
        // Each watcher has to take its word back, and gossip has to tell the leader.
        recovery: wait.map_or(0.0, |wait| wait.min(2.0)),
        messages: Some(2.0 * f64::from(watchers) / period + 1.0),
        ..Deadline::default()
    };
    let unreachable = time(deadline.grace.max(0.0));
    let mut setup = Setup::new(
        Model::Deadline(deadline),
        Split::Heals(None),
        "marked unreachable",
    );
    if wait.is_none() {
        return Ok(setup);
    }
    "downed".clone_into(&mut setup.dead);
    setup.suspect = Some("unreachable".to_owned());
    setup.notes.push(format!(
        "A pause of more than {unreachable} can make a node unreachable. That is undone when it answers again."
    ));
    if !values.has_resolver() {
        setup.split = Split::Stays(
            "with auto-down each side removes the other, and two clusters go on".to_owned(),
        );
        return Ok(setup);
    }
    setup.split = Split::Downs(stable);
    if values.is("active-strategy", "down-all") {
        setup.split = Split::Stays(
            "down-all downs both sides, and the whole cluster when one node crashes".to_owned(),
        );
        let why = "Then the larger side goes on. Keep down-all only if you want every failure to restart the whole cluster.";
        setup.cures.push((
            "active-strategy",
            Amount::Word("keep-majority".to_owned()),
            why,
        ));
    }
    let least = STABLE_AFTER.iter().find(|(nodes, _)| given.nodes <= *nodes);
    let least = least.map_or(20.0, |(_, least)| *least);
    if stable < least {
        setup.flaw = Some(format!(
            "stable-after {} is too short: {} nodes need {} to agree on who is unreachable, or both sides of a split may be downed",
            write_time(stable * 1e3),
            given.nodes,
            time(least)
        ));
        let why = "The resolver must not decide before all nodes see the same; the default is enough for up to 100 nodes.";
        setup.cures.push(("stable-after", Amount::Time(20e3), why));
    } else if given.nodes > 100 && stable < 30.0 {
        setup
            .notes
            .push("For 1,000 nodes the manual asks for a stable-after of 30 s.".to_owned());
    }
    Ok(setup)
}

/// Phi is the silence in mean gaps, divided by ln 10 (`FailureDetector.java`).
fn cassandra(values: &Values<'_>) -> Result<Setup, String> {
    let gossiped = Gossiped {
        round: 1.0,
        gaps: values.positive("phi-threshold")? * LN_10,
        longest: values.positive("fd_max_interval_ms")?,
        smoothing: None,
    };
    Ok(Setup::new(
        Model::Gossiped(gossiped),
        Split::Heals(None),
        "marked down",
    ))
}

/// Phi is the silence in mean gaps (`failure_detector.rs`).
fn chitchat(values: &Values<'_>) -> Result<Setup, String> {
    let gossiped = Gossiped {
        round: round(values, "heartbeat-interval")? / 1e3,
        gaps: values.positive("phi-intervals")?,
        longest: values.positive("max_interval")?,
        smoothing: Some((
            values.positive("sampling_window_size")?,
            values.number("initial_interval"),
        )),
    };
    if gossiped.longest < 2.0 * gossiped.round {
        return Err("max_interval is below two gossip intervals, so that few gaps are learnt, which has no model here; raise it".to_owned());
    }
    let setup = Setup::new(
        Model::Gossiped(gossiped),
        Split::Heals(None),
        "declared dead",
    );
    Ok(setup.noting("In its first minutes a cluster is more patient than this."))
}

/// Every node sends every other an echo every 2 s, and allows the timeout plus 2 s between two answers (`gms/gossiper.cc`).
fn scylla(values: &Values<'_>, nodes: u32) -> Setup {
    let deadline = Deadline {
        period: 2.0,
        grace: values.number("failure-timeout"),
        watchers: nodes - 1,
        overtime: 2.0,
        messages: Some(f64::from(nodes - 1)),
        ..Deadline::default()
    };
    Setup::new(Model::Deadline(deadline), Split::Heals(None), "marked down")
}

/// The master looks at the age of each member's heartbeat whenever it sends its own (`ClusterHeartbeatManager.java`).
fn hazelcast(values: &Values<'_>, given: Conditions) -> Result<Setup, String> {
    let (period, timeout) = (
        values.positive("heartbeat-interval")?,
        values.number("failure-timeout"),
    );
    let grace = if values.is("failuredetector.type", "phi-accrual") {
        let threshold = values.positive("failuredetector.threshold")?;
        timeout + phi_margin(threshold, values.number("min.std.dev.millis"), given)
    } else {
        timeout - period
    };
    let deadline = Deadline {
        period,
        grace,
        watchers: 1,
        check: period,
        messages: Some(f64::from(given.nodes - 1) / period),
        ..Deadline::default()
    };
    let split = Split::Heals(Some(values.number("merge-interval")));
    let setup = Setup::new(Model::Deadline(deadline), split, "removed");
    Ok(setup.noting("These times are for a silent host. A killed process whose host refuses connections is removed \
        within seconds. Until a split is merged, both sides accept writes."))
}

fn redis(values: &Values<'_>, nodes: u32) -> Result<Setup, String> {
    if nodes < 3 {
        return Err(
            "a failover needs a majority of at least three primaries; choose three nodes or more"
                .to_owned(),
        );
    }
    let timeout = values.positive("failure-timeout")?;
    let ping = match values.number("heartbeat-interval") {
        0.0 => timeout / 2.0,
        ping => ping,
    };
    let mut setup = Setup::new(
        Model::Bus(Bus { timeout, ping }),
        Split::Heals(None),
        "marked FAIL",
    );
    setup.suspect = Some("PFAIL".to_owned());
    let replicas = match nodes {
        ..6 => "All nodes are taken to be primaries.",
        _ => "Half of the nodes are taken to be replicas.",
    };
    Ok(setup.noting(format!(
        "{replicas} In a split, a side without a majority of the primaries stops accepting writes after the timeout."
    )))
}
