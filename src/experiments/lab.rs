//! The lab: experiments with published or computable results, run with the page's protocols.
//!
//! An [`Experiment`] defines a run, its [settings](Parameters) and its measures. One run of it is a [`LabRun`], which is
//! time-sliced so that the page can advance it between two frames. Trials are independent: the seed of each is derived
//! from the seed of the whole and the trial's number. The published results are in
//! [`published`].

use std::fmt;

use crate::base::rng::Seed;
use crate::command::{Statement, parse};
use crate::protocol::ProtocolConfig;

pub(crate) use catalog::{PARAMETERS, experiment, measure_called};
pub(crate) use trial::{LabRun, Outcome, kill_percent};
pub(crate) use trials::Trials;

pub(crate) mod catalog;
pub(crate) mod published;
mod trial;
mod trials;

/// A parameter of an experiment: a number in a range, or one of several words.
#[derive(Debug)]
pub(crate) struct Parameter {
    /// Its name: `k`.
    pub name: &'static str,
    /// A description.
    #[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "for the terminal"))]
    pub is: &'static str,
    /// The permitted values.
    pub form: ParameterForm,
}

/// The values that a parameter can take.
#[derive(Debug)]
pub(crate) enum ParameterForm {
    /// A whole number, from the first to the second, both included.
    Number(u64, u64),
    /// One of these words.
    Word(&'static [&'static str]),
    /// Anything that the command `set topology` accepts.
    Topology,
}

impl ParameterForm {
    /// Returns the rest of a sentence about a parameter, if it cannot have a value.
    fn why_not(&self, value: &str) -> Option<String> {
        match *self {
            Self::Number(least, most) => {
                let is_good = value
                    .parse()
                    .is_ok_and(|number| (least..=most).contains(&number));
                (!is_good).then(|| format!("is a whole number from {least} to {most}, not {value}"))
            }
            Self::Word(words) if words.contains(&value) => None,
            Self::Word(words) => Some(format!("is one of {}, not {value}", words.join(", "))),
            Self::Topology => {
                let error = parse(&format!("set topology {value}")).err()?;
                Some(format!("cannot be {value}: {}", error.sentence))
            }
        }
    }
}

/// An experiment.
pub(crate) struct Experiment {
    /// Its name: `demers-table-1`.
    pub name: &'static str,
    /// A description of one line.
    #[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "for the terminal"))]
    pub is: &'static str,
    /// Its parameters other than n and the seed, with their defaults; also n if its default is not 1000.
    pub usual: &'static [(&'static str, &'static str)],
    /// The names of its measures in [`MEASURES`].
    pub measures: &'static [&'static str],
    plan: fn(&Parameters) -> Plan,
}

impl fmt::Debug for Experiment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name)
    }
}

/// A quantity that experiments measure.
#[derive(Debug)]
pub(crate) struct LabMeasure {
    /// Its name in tables: `t_last`.
    pub name: &'static str,
    /// A column heading of a few words.
    pub brief: &'static str,
    /// A description.
    #[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "for the terminal"))]
    pub is: &'static str,
}

/// The parameters of an experiment and their values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Parameters {
    values: Vec<(&'static str, String)>,
}

impl Parameters {
    /// Returns the defaults of an experiment.
    #[must_use]
    pub(crate) fn of(experiment: &Experiment) -> Self {
        let all = PARAMETERS.iter().filter_map(|parameter| {
            let mut usual = experiment
                .usual
                .iter()
                .chain(&[("n", "1000"), ("seed", "1")]);
            let (name, value) = usual.find(|(name, _)| *name == parameter.name)?;
            Some((*name, (*value).to_owned()))
        });
        Self {
            values: all.collect(),
        }
    }

    /// Sets one parameter.
    ///
    /// # Errors
    /// One sentence with the permitted values; nothing has changed then.
    pub(crate) fn set(&mut self, name: &str, value: &str) -> Result<(), String> {
        let Some((name, stored)) = self.values.iter_mut().find(|(known, _)| *known == name) else {
            let all: Vec<&str> = self.values.iter().map(|(name, _)| *name).collect();
            let all = all.join(", ");
            return Err(format!(
                "there is no parameter {name} here; there are {all}"
            ));
        };
        let parameter = PARAMETERS.iter().find(|parameter| parameter.name == *name);
        let parameter = parameter.expect("BUG: an experiment has an unknown parameter");
        if let Some(why) = parameter.form.why_not(value) {
            return Err(format!("{name} {why}"));
        }
        value.clone_into(stored);
        Ok(())
    }

    /// Returns names and values, in the order of [`PARAMETERS`].
    pub(crate) fn iter(&self) -> impl Iterator<Item = (&'static str, &str)> {
        self.values.iter().map(|(name, value)| (*name, &**value))
    }

    fn get(&self, name: &str) -> &str {
        let found = self.iter().find(|(known, _)| *known == name);
        found.map_or("", |(_, value)| value)
    }

    /// Returns the value of a numeric parameter; 0 if the experiment does not have it.
    pub(crate) fn number(&self, name: &str) -> u64 {
        self.get(name).parse().unwrap_or(0)
    }

    fn if_lossless(&self, identity: Identity) -> Option<Identity> {
        (self.number("loss") == 0).then_some(identity)
    }

    fn rumor(&self, variant: &str) -> Plan {
        let protocol = format!("rumor {variant} {} over everyone", self.get("k"));
        Plan::rumor(Clock::Synchronous, &protocol, Until::Quiet, None)
    }

    fn any_rumor(&self) -> Plan {
        let [style, ties, reset, fanout, k] =
            ["style", "ties", "reset", "fanout", "k"].map(|name| self.get(name));
        let stop = self.get("stop").replace('-', " ");
        let costs = (style, &*stop, ties, reset, fanout)
            == ("push", "feedback counter", "first", "no", "1");
        let identity = costs.then(|| Identity::Counter(self.number("k")));
        let identity = identity.and_then(|identity| self.if_lossless(identity));
        let protocol = format!(
            "rumor {style} {stop} {k} ties {ties} reset {reset} fanout {fanout} over everyone"
        );
        Plan::rumor(Clock::Synchronous, &protocol, Until::Quiet, identity)
    }

    /// Returns a plan in which nodes practically never lose interest in the rumor.
    fn endless(&self, style: &str, clock: Clock) -> Plan {
        let fanout = self.get("fanout");
        let protocol = format!("rumor {style} feedback counter 1000 fanout {fanout} over everyone");
        Plan::rumor(clock, &protocol, Until::AllKnow, None)
    }

    /// Returns the seed of one trial.
    pub(crate) fn seed_of(&self, nth: u64) -> Seed {
        Seed(self.number("seed")).nth(nth)
    }

    /// Returns the commands that set up and start a trial, in order. The page runs them to show one. A [`LabRun`] gets the same measures
    /// without links that its nodes would not use.
    pub(crate) fn lines(&self, experiment: &Experiment) -> Vec<String> {
        let plan = (experiment.plan)(self);
        let is_rumor = matches!(plan.measured, Measured::Rumor { .. });
        let is_average = matches!(plan.measured, Measured::Average { .. });
        let loss = self.number("loss") as f64 / 1e4;
        // A round takes one second; without rounds, a hop does.
        let (rounds, latency) = match plan.clock {
            Clock::None => (None, "1s"),
            Clock::Synchronous => (Some("synchronous"), "1ms"),
            Clock::Staggered => (Some("staggered"), "0s"),
            Clock::Poisson => (Some("poisson"), "0s"),
        };
        let mut lines = vec![format!("latency {latency}"), "set gossip off".to_owned()];
        lines.extend((loss > 0.0).then(|| format!("loss {loss}%")));
        lines.extend(rounds.map(|rounds| format!("set rounds {rounds}")));
        let topology = self.get("topology");
        lines.extend((!topology.is_empty()).then(|| format!("set topology {topology}")));
        lines.extend(plan.before.iter().map(|line| (*line).to_owned()));
        lines.push(format!("protocol {}", plan.protocol));
        // An average is gossiped from the start; news must not spread before the rumor begins.
        lines.extend(is_average.then(|| "set gossip 1s".to_owned()));
        lines.push(format!("new {}", self.get("n")));
        lines.extend(plan.then.iter().map(|line| (*line).to_owned()));
        lines.extend((!is_average && rounds.is_some()).then(|| "set gossip 1s".to_owned()));
        if is_rumor {
            lines.push(if plan.config().is_some_and(|it| it.about().floods) {
                // Flooding would pass a new favourite on only at the next gossip.
                FLOODED_MESSAGE.to_owned()
            } else {
                "book 8001 \"Dune\"".to_owned()
            });
        }
        lines
    }
}

/// The command that gives the first node a message to flood.
const FLOODED_MESSAGE: &str = concat!(
    r#"send 8001 {"uuid": "lab", "address": "10.0.0.9", "port": "9", "#,
    r#""version": 1, "ttl": 255, "payload": "Dune"}"#
);

/// The times at which nodes act.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Clock {
    /// At once, when a message arrives.
    None,
    /// All together, once a round.
    Synchronous,
    /// Each once a round, one after the other.
    Staggered,
    /// Each at random times, once a round on average.
    Poisson,
}

/// A run and its measurement.
#[derive(Debug)]
struct Plan {
    clock: Clock,
    protocol: String,
    measured: Measured,
    /// Commands before the nodes are created.
    before: &'static [&'static str],
    /// Commands after the nodes are created, before they start gossiping.
    then: &'static [&'static str],
}

impl Plan {
    fn new(clock: Clock, protocol: &str, measured: Measured) -> Self {
        Self {
            clock,
            protocol: protocol.to_owned(),
            measured,
            before: &[],
            then: &[],
        }
    }

    /// Returns its protocol; `None` if the settings give it an option that it cannot have.
    fn config(&self) -> Option<ProtocolConfig> {
        ProtocolConfig::read(&Vec::from_iter(self.protocol.split_whitespace())).ok()
    }

    fn rumor(clock: Clock, protocol: &str, until: Until, identity: Option<Identity>) -> Self {
        Self::new(clock, protocol, Measured::Rumor { until, identity })
    }

    fn average(clock: Clock, protocol: &str, rounds: u64, cycles: u64) -> Self {
        let protocol = format!("{protocol} over everyone");
        Self::new(clock, &protocol, Measured::Average { rounds, cycles })
    }

    /// Returns a plan without news, in which all nodes monitor each other.
    fn monitor(observed: Observation, members: &str) -> Self {
        let protocol = format!("mail over {members}");
        Self::observe(observed, &protocol, &["set topology complete"])
    }

    fn observe(observed: Observation, protocol: &str, before: &'static [&'static str]) -> Self {
        let clock = match observed {
            Observation::Tree => Clock::None,
            // A shuffle takes two nodes: if all start at once, a node offers the same links twice.
            Observation::Views => Clock::Staggered,
            _ => Clock::Synchronous,
        };
        Self {
            before,
            ..Self::new(clock, protocol, Measured::Observation(observed))
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Measured {
    /// The spread of one rumor.
    Rumor {
        until: Until,
        identity: Option<Identity>,
    },
    /// The convergence of an average: the error is compared after each cycle of `rounds`, over so many cycles.
    Average { rounds: u64, cycles: u64 },
    /// A quantity that is observed after each round.
    Observation(Observation),
}

/// An observed quantity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Observation {
    /// The time until a node first considers the first node dead.
    Detection,
    /// The share of probes that fail.
    FailedProbes,
    /// The suspicion timeout.
    Timer,
    /// The silence after which a node is considered dead.
    Silence,
    /// The time until two nodes that think each other dead have talked.
    Reconnection,
    /// Updates missing below the version that a node claims to know.
    Gaps,
    /// The messages that a broadcast takes over the tree that earlier ones have left.
    Tree,
    /// The largest connected component after many nodes have crashed.
    Failure,
    /// In-degrees and clustering.
    Views,
    /// The number of links of each node in its mesh.
    Mesh,
    /// The number of different states at the end.
    States,
}

/// The end of a rumor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Until {
    /// No node spreads it any more.
    Quiet,
    /// Every node knows it.
    AllKnow,
}

/// The exact number of messages that a protocol must send without loss.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Identity {
    /// Push with feedback and a counter to k, where only the first sender counts as useful and nothing resets the
    /// counter: (k + 1) R - 1 for R nodes reached.
    Counter(u64),
    /// This many from each node reached.
    Fanout(u64),
    /// From each node reached with TTL left, one to each of its peers except the sender; each node is reached over a shortest path.
    Flood,
}

/// Applies commands at the run's present instant.
fn apply_all(run: &mut crate::simulation::Simulation, lines: &[String]) -> Result<(), String> {
    for line in lines {
        let parsed = parse(line).map_err(|error| error.to_string())?;
        let Some(Statement::Do(command)) = parsed.map(|parsed| parsed.line.statement) else {
            return Err(format!("{line} is not a command"));
        };
        run.apply(&command)?;
    }
    Ok(())
}
