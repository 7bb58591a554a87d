//! One run of an experiment, time-sliced.

use std::collections::VecDeque;

use super::{
    Clock, Experiment, Identity, Measured, Observation, Parameters, Plan, Until, apply_all,
};
use crate::base::rng::{Purpose, Seed, Stream};
use crate::base::time::{SimTime, Span};
use crate::command::{Command, NodeRef, Target};
use crate::message::{Mass, NodeId, Packet};
use crate::protocol::{PacketMark, kind};
use crate::simulation::{NodeEntry, Ran, Simulation, Status};

mod observing;

/// The length of a round; without rounds, the latency of a hop.
const ROUND: Span = Span::from_secs(1);

/// The result of a trial.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Outcome {
    /// The measured values, in the order of the experiment's measures.
    pub measures: Vec<f64>,
    /// The number of violated identities and invariants; anything but 0 is a bug in Watercooler.
    pub violations: u64,
}

/// A run that is being measured.
#[derive(Debug)]
pub(crate) struct LabRun {
    run: Simulation,
    experiment: &'static Experiment,
    settings: Parameters,
    plan: Plan,
    /// The number of rounds that have passed.
    rounds: u64,
    nodes: f64,
    violations: u64,
    /// For an average: the total mass, the error at the end of the last cycle, and the mean factor by which the error falls in a cycle.
    whole: Mass,
    error: f64,
    factor: f64,
    /// The observed values, in the order of the measures.
    seen: [f64; 2],
    /// The time at which the monitored node was last heard.
    last: SimTime,
    /// The number of broadcasts so far.
    broadcasts: u64,
    /// The node that has news after the failure.
    first: NodeId,
    /// The number of messages with news before the last broadcast.
    news_sent_before: u64,
}

/// Kills a percentage of the running nodes at once, picked at random. A higher percentage kills the same nodes and more.
///
/// # Panics
/// If a running node cannot be killed, which never happens.
pub(crate) fn kill_percent(run: &mut Simulation, percent: u64) {
    let all = run.ids_where(|member| member.status == Status::Up);
    let dying = all.len() * percent as usize / 100;
    let random = Stream::new(run.seed(), Purpose::Choice, u64::MAX);
    for id in random.shuffled(0, all).into_iter().take(dying) {
        let port = id.port().unwrap_or_default();
        let kill = Command::Kill(Target::Node(NodeRef::Port(port)));
        run.apply(&kill)
            .expect("BUG: a running node cannot be killed");
    }
}

/// The first two nodes, one of which monitors the other.
const WATCHED: [NodeId; 2] = [NodeId(8001), NodeId(8002)];

impl LabRun {
    /// Sets up and starts a trial.
    ///
    /// # Errors
    /// One sentence if the settings cannot be combined.
    pub(crate) fn begin(
        experiment: &'static Experiment,
        settings: &Parameters,
        seed: Seed,
    ) -> Result<Self, String> {
        let mut run = Simulation::new(seed);
        run.measure_and_check();
        let plan = (experiment.plan)(settings);
        // Nodes that know everybody never use their first links, and making those would take a tenth of the time.
        if plan.config().is_some_and(|it| it.knows_everybody()) {
            apply_all(&mut run, &["set topology er 0%".to_owned()])?;
        }
        apply_all(&mut run, &settings.lines(experiment))?;
        let mut trial = Self {
            run,
            experiment,
            settings: settings.clone(),
            plan,
            rounds: 0,
            nodes: settings.number("n") as f64,
            violations: 0,
            whole: Mass::default(),
            error: 0.0,
            factor: 0.0,
            seen: [0.0; 2],
            broadcasts: 0,
            first: WATCHED[0],
            news_sent_before: 0,
            last: SimTime::ZERO,
        };
        if trial.plan.measured == Measured::Observation(Observation::Timer) {
            trial.seen[0] = trial.timer();
        }
        trial.whole = trial.whole();
        trial.error = trial.error();
        Ok(trial)
    }

    /// Advances the trial by at most `work_max` [work](Simulation::work); returns the outcome when the trial is over.
    pub(crate) fn advance(&mut self, work_max: u64) -> Option<Outcome> {
        let enough = self.run.work().saturating_add(work_max);
        loop {
            // Rounds begin on full seconds.
            let end = SimTime::from_micros((self.rounds + 1) * ROUND.as_micros() - 1);
            let left = enough.saturating_sub(self.run.work());
            if left == 0 || self.run.run_until(end, left) == Ran::OutOfWork {
                return None;
            }
            let is_over = match self.plan.measured {
                Measured::Rumor { until, .. } => self.is_rumor_over(until),
                Measured::Average { rounds, cycles } => self.compare(rounds, cycles),
                Measured::Observation(observed) => self.observe(observed),
            };
            if is_over {
                return Some(self.outcome());
            }
            self.rounds += 1;
        }
    }

    /// Runs the trial to its end.
    ///
    /// # Errors
    /// One sentence if the simulator has dropped messages at one of its limits.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn finish(mut self) -> Result<Outcome, String> {
        let outcome = self.advance(u64::MAX).expect("a trial ends");
        self.run.check_no_overflow()?;
        Ok(outcome)
    }

    // -- a rumor --

    /// Returns the origin and the version of the rumor.
    fn rumor(&self) -> (NodeId, u64) {
        let first = self.run.members().iter().next();
        let (id, first) = first.expect("BUG: a trial without nodes");
        match first.node.books().iter().next() {
            // The flooded message names an origin that is no node.
            Some((origin, row)) if self.plan.clock == Clock::None && origin.port().is_none() => {
                (origin, row.version)
            }
            _ => (id, first.node.version()),
        }
    }

    fn is_rumor_over(&self, until: Until) -> bool {
        match until {
            Until::AllKnow => {
                let (origin, _) = self.rumor();
                self.run.coverage().holders(origin) == self.run.coverage().up()
            }
            Until::Quiet => {
                let has_rounds = self.plan.clock != Clock::None;
                self.run.network().in_flight() == 0 && !(has_rounds && self.has_news())
            }
        }
    }

    /// Returns whether a node still has something to tell.
    fn has_news(&self) -> bool {
        let mut members = self.run.members().values();
        members.any(|member| member.node.dissemination().has_news())
    }

    /// Returns the time, in rounds, at which each informed node heard the rumor; 0 for its origin.
    fn heard(&self) -> Vec<f64> {
        let (origin, version) = self.rumor();
        let when = |(id, member): (NodeId, &NodeEntry)| {
            if id == origin {
                return Some(0.0);
            }
            let row = member.node.books().get(origin)?;
            let at = row.heard_at.as_micros() as f64 / ROUND.as_micros() as f64;
            let is_whole = self.plan.clock == Clock::Synchronous;
            (row.version == version).then_some(if is_whole { at.floor() } else { at })
        };
        self.run.members().iter().filter_map(when).collect()
    }

    /// Returns the number of messages with news that nodes have sent.
    fn news_sent(&self) -> u64 {
        let injected = u64::from(self.run.choice().about().floods);
        let tally = self.run.network().tally();
        tally.sent + tally.riders - injected - self.run.network().control().messages
    }

    fn holds(&self, identity: Identity, reached: u64) -> bool {
        let news_sent = self.news_sent();
        match identity {
            Identity::Counter(k) => news_sent == (k + 1) * reached - 1,
            Identity::Fanout(fanout) => news_sent == fanout.min(self.nodes as u64 - 1) * reached,
            Identity::Flood => {
                let (expected, hops) = self.flood();
                let (origin, _) = self.rumor();
                let found = self.run.members().values();
                let found = found.map(|member| member.node.books().get(origin).map(|row| row.hops));
                news_sent == expected && found.eq(hops)
            }
        }
    }

    /// Computes from the topology the number of messages that a flood takes, and the hops to each node, in order of creation.
    fn flood(&self) -> (u64, Vec<Option<u32>>) {
        // The message starts with a TTL of 255 and is not forwarded at 1.
        const FARTHEST: u32 = 254;
        let members = self.run.members();
        let all: Vec<&NodeEntry> = members.values().collect();
        let mut hops = vec![None; all.len()];
        let mut news_sent = 0;
        let mut next = VecDeque::from([0]);
        hops[0] = Some(0);
        while let Some(at) = next.pop_front() {
            let peers = all[at].node.peers();
            let away = hops[at].unwrap_or(0);
            if away == FARTHEST {
                continue;
            }
            // Each node forwards to all peers except the sender.
            news_sent += peers.len() as u64 - u64::from(at != 0);
            for peer in peers {
                let place = members.place(*peer).expect("BUG: a peer is missing");
                if hops[place].is_none() {
                    hops[place] = Some(away + 1);
                    next.push_back(place);
                }
            }
        }
        (news_sent, hops)
    }

    // -- an average --

    /// Returns the mass that each node holds.
    fn held(&self) -> Vec<Mass> {
        let members = self.run.members().values();
        let held = members.filter_map(|member| member.node.dissemination().mass());
        held.collect()
    }

    /// Returns the total mass, including messages in flight.
    fn whole(&self) -> Mass {
        let sent = self.run.network().flights_unsorted();
        let sent = sent.filter_map(|flight| match flight.packet {
            // The mass in a question is only reported, not transferred.
            Packet::Mass(of, _, mass) if kind(of).mark != PacketMark::Question => Some(mass),
            _ => None,
        });
        let all = self.held().into_iter().chain(sent);
        all.fold(Mass::default(), |all, mass| Mass {
            sum: all.sum + mass.sum,
            weight: all.weight + mass.weight,
        })
    }

    /// Returns the sum of the squared errors of what nodes hold.
    fn error(&self) -> f64 {
        let average = self.whole.sum as f64 / self.whole.weight as f64;
        let off = |mass: &Mass| (mass.sum as f64 - mass.weight as f64 * average).powi(2);
        self.held().iter().map(off).sum()
    }

    /// Compares the error with that of the previous cycle; returns whether all cycles are over.
    fn compare(&mut self, rounds: u64, cycles: u64) -> bool {
        // With synchronous rounds nothing happens before the first.
        let passed = self.rounds + u64::from(self.plan.clock != Clock::Synchronous);
        self.violations += u64::from(self.whole() != self.whole);
        if passed > 0 && passed.is_multiple_of(rounds) {
            let error = self.error();
            self.factor += error / self.error / cycles as f64;
            self.error = error;
        }
        passed == rounds * cycles
    }

    fn outcome(&self) -> Outcome {
        let mut violations = self.violations + self.run.invariants().violations().count() as u64;
        let names = self.experiment.measures;
        let measures = match self.plan.measured {
            Measured::Average { .. } => vec![self.factor],
            Measured::Observation(_) => self.seen[..names.len()].to_vec(),
            Measured::Rumor { identity, .. } => {
                let heard = self.heard();
                let holds = |identity| self.holds(identity, heard.len() as u64);
                violations += u64::from(!identity.is_none_or(holds));
                let reached = heard.len() as f64 / self.nodes;
                let measure = |name: &&str| match *name {
                    "s" => 1.0 - reached,
                    "reached" => reached,
                    "t_last" | "rounds" | "time" => heard.iter().copied().fold(0.0, f64::max),
                    "t_ave" => heard.iter().sum::<f64>() / heard.len() as f64,
                    "m" | "messages_per_node" => self.news_sent() as f64 / self.nodes,
                    _ => unreachable!("BUG: a rumor has no measure {name}"),
                };
                names.iter().map(measure).collect()
            }
        };
        Outcome {
            measures,
            violations,
        }
    }
}
