//! "Is my setting safe?": the runs that show what a configuration does when nodes crash, pause or are cut off.
//!
//! Each system has a model with its own rules. The user's values are tried first, then the defaults, and then, if something fails, other
//! values until one is good enough to advise.

use serde::{Deserialize, Serialize};

use crate::base::english::capital;
use crate::base::sort;
use crate::base::time::Span;
use crate::check::answer::Evidence;
use crate::check::systems::{Amount, Configuration, write_time};
use crate::experiments::job::JobSpec;

use estimates::Failing;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) use estimates::Figure;
pub use estimates::Figures;
pub use models::SafetyOutcome;
use models::{Model, Room, Run};
use plan::{Findings, PoolPlan};
pub use question::{LINK, Question};
use vendors::Setup;

mod candidates;
mod estimates;
mod models;
mod plan;
mod question;
mod report;
mod vendors;
mod words;

/// The most runs for a value.
pub const RUNS: u64 = 100;
/// The most nodes of a run that is opened in the playground.
const SHOWN_MAX: u32 = 200;
/// The least margin with which the search for advice ends. A guess aims at [`candidates::MARGIN`].
const MARGIN_MIN: f64 = 1.3;
/// The least factor by which advice makes a system more patient if it declares living nodes dead for no reason.
const PATIENCE_FACTOR: f64 = 1.8;

/// What the answer depends on beside the settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Conditions {
    /// The number of nodes.
    pub nodes: u32,
    /// The mean time that a message takes.
    pub latency: Span,
    /// The share of messages that are lost, in parts per million.
    pub loss: u32,
    /// The longest pause of a node, such as a garbage collection.
    pub pause: Span,
}

impl Conditions {
    /// The bounds of the number of nodes.
    pub const NODES: std::ops::RangeInclusive<u32> = 2..=5_000;

    /// Refuses circumstances that cannot be simulated, in one sentence.
    pub(crate) fn check(&self) -> Result<(), String> {
        if !Self::NODES.contains(&self.nodes) {
            let (least, most) = (Self::NODES.start(), Self::NODES.end());
            let nodes = self.nodes;
            return Err(format!(
                "the number of nodes is {nodes}; it can be {least} to {most}"
            ));
        }
        let (latency, pause) = (Span::from_secs(10), Span::from_secs(3_600));
        if self.latency > latency || self.pause > pause {
            return Err(format!(
                "a message can take up to {latency}, and a node can pause for up to {pause}"
            ));
        }
        if self.loss >= 1_000_000 {
            return Err(
                "no setting helps if all messages are lost; choose a loss below 100%".to_owned(),
            );
        }
        Ok(())
    }
}

impl Default for Conditions {
    /// Twenty nodes in a data centre, none of which pauses for longer than two seconds.
    fn default() -> Self {
        Self {
            nodes: 20,
            latency: Span::from_millis(1),
            loss: 0,
            pause: Span::from_secs(2),
        }
    }
}

/// The settings of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Point {
    /// The value of the varied setting, as it is written in a configuration.
    pub value: String,
    /// The arguments of the command `protocol`: the model, or a likeness of it if the playground does not have the system's protocol.
    pub protocol: String,
    /// The length of a round in milliseconds.
    pub round: u64,
    /// Always false: no value is tried that could not be advised.
    pub is_low: bool,
}

/// What happens in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Fault {
    /// A node crashes.
    Crash,
    /// A node pauses, and goes on.
    Pause,
    /// A node loses its connection to all others.
    CutOff,
    /// The nodes are split into two halves for some time.
    Split,
    /// A tenth of the nodes crash, and all others have news at once.
    Outage,
}

/// A check of settings: a job that any worker can compute.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SafetyCheck {
    /// The circumstances.
    pub given: Conditions,
    /// The name of the varied setting; empty if the system has none that matters.
    pub varied: String,
    /// Whether nodes only spread news, and do not watch each other.
    pub is_about_news: bool,
    /// The values to compare; the first is that of the configuration. The last ones are tried only as long as advice is needed.
    pub points: Vec<Point>,
    /// The time within which crashes have to be noticed.
    detect_within: Option<Span>,
    evidence: Evidence,
    /// The model of each point.
    setups: Vec<Setup>,
    pools: Vec<PoolPlan>,
    #[serde(skip)]
    findings: Findings,
    /// The results of the runs so far.
    #[serde(skip)]
    outcomes: Vec<SafetyOutcome>,
    /// The figures of the points whose runs are done.
    #[serde(skip)]
    results: Vec<Figures>,
}

impl SafetyCheck {
    /// Returns the check of a configuration.
    ///
    /// # Errors
    /// One sentence if the simulation cannot have a value.
    pub fn new(configuration: &Configuration, given: Conditions) -> Result<Self, String> {
        let check = Self::asked(configuration, given, None)?;
        let refusal = check.pools.iter().find_map(|pool| pool.refusal.clone());
        refusal
            .filter(|_| check.points.is_empty())
            .map_or(Ok(check), Err)
    }

    /// Returns the seconds within which crashes have to be noticed.
    fn haste(&self) -> Option<f64> {
        self.detect_within.map(Span::as_secs_f64)
    }

    /// Returns a scenario that begins shortly before the trouble in one of the runs, if possible one with a false alarm.
    #[must_use]
    pub fn example(&self, point: usize, trouble: Fault) -> String {
        let (
            model,
            Point {
                value,
                protocol,
                round,
                ..
            },
        ) = (&self.setups[point].model, &self.points[point]);
        let runs = (0..).zip(model.runs(self.given));
        let mut of_kind = runs.filter_map(|(nth, fault)| (fault == trouble).then_some(nth));
        let outcomes = self.outcomes_of(point);
        let is_false = |nth: &u64| {
            outcomes
                .get(*nth as usize)
                .is_some_and(|one| one.harmed + one.false_deaths > 0)
        };
        let nth = of_kind.clone().find(is_false).or(of_kind.next());
        let (room, mut remark) = match model {
            Model::Room(room) => (room.clone(), String::new()),
            _ => (
                Room {
                    protocol: protocol.clone(),
                    round: *round,
                    probes: None,
                },
                " Plain heartbeats with the same patience stand for the system's own protocol."
                    .to_owned(),
            ),
        };
        let nodes = self.given.nodes.min(SHOWN_MAX);
        if nodes < self.given.nodes {
            remark += " The room is smaller than the cluster.";
        }
        let (text, at, _) = room.scene(
            Conditions {
                nodes,
                ..self.given
            },
            trouble,
            nth.unwrap_or(0),
        );
        let what = match trouble {
            Fault::Crash if nodes < 40 => "a node crashes",
            Fault::Crash => "one node in twenty crashes",
            Fault::Pause if nodes < 40 => "a node pauses",
            Fault::Pause => "one node in twenty pauses",
            Fault::CutOff => "a node is cut off",
            Fault::Split => "the room is split",
            Fault::Outage => "a tenth of the nodes crash",
        };
        let with = match &*self.varied {
            name if name.is_empty() || self.pools.len() > 1 => String::new(),
            name => format!("With {name} {value}, "),
        };
        let at = (at * 1e3).round();
        let sentence = capital(&format!("{with}{what} at {}.", write_time(at)));
        let start = at - *round as f64;
        format!("# One run of a check\n#\n# {sentence}{remark}\n\n{text}run {start}ms\n")
    }

    /// Returns the places of the values in ascending order.
    #[must_use]
    pub fn in_order(&self) -> Vec<usize> {
        let number = |at: &usize| {
            Amount::read(&self.points[*at].value)
                .number()
                .unwrap_or(0.0)
        };
        let mut all: Vec<usize> = (0..self.points.len()).collect();
        sort::sort_by(&mut all, |one, other| number(one).total_cmp(&number(other)));
        all
    }

    /// Returns the number of runs before those of a point.
    fn runs_before(&self, point: usize) -> u64 {
        let before = self.setups.iter().take(point);
        before
            .map(|setup| setup.model.runs(self.given).len() as u64)
            .sum()
    }

    /// Returns the point of a run, what happens in it, and its number among the runs of that point. After the last run,
    /// there is no such point.
    fn place(&self, number: u64) -> (usize, Fault, u64) {
        let mut nth = number as usize;
        for (point, setup) in self.setups.iter().enumerate() {
            let runs = setup.model.runs(self.given);
            match runs.get(nth) {
                Some(fault) => return (point, *fault, nth as u64),
                None => nth -= runs.len(),
            }
        }
        (self.setups.len(), Fault::Crash, 0)
    }

    /// Returns the most runs that the check can need.
    #[must_use]
    pub fn runs(&self) -> u64 {
        self.runs_before(self.setups.len())
    }

    /// Returns the number of runs that are known to be needed. A candidate for advice is tried only when all before it have been.
    fn runs_needed(&self) -> u64 {
        if self.is_abandoned() {
            return self.outcomes.len() as u64;
        }
        let firsts = self
            .pools
            .iter()
            .flat_map(|pool| [pool.yours, pool.default]);
        let (firsts, next) = (firsts.flatten().count(), self.results.len());
        let is_open = |pool: &PoolPlan| {
            pool.candidates.last() >= Some(&next)
                && self.needs_advice(pool)
                && self.surely_good(pool).is_none()
        };
        if next >= firsts && self.pools.iter().any(is_open) {
            self.runs_before(next + 1)
        } else {
            self.runs_before(firsts.max(next))
        }
    }

    /// Returns whether a run needed too much work. That ends the check.
    pub(crate) fn is_abandoned(&self) -> bool {
        self.results.last().is_some_and(|last| last.is_unfinished)
    }

    fn needs_advice(&self, pool: &PoolPlan) -> bool {
        let own = pool.yours.and_then(|point| self.results.get(point));
        own.is_some_and(|own| !own.is_unfinished && (own.failing.is_some() || pool.is_mended))
    }

    /// Returns whether the runs of a point are done, and nothing failed in them.
    fn is_good(&self, point: usize) -> bool {
        let figures = self.results.get(point);
        figures.is_some_and(|figures| figures.failing.is_none() && !figures.is_inconclusive)
    }

    /// Returns the first candidate of a pool that is good with a margin, or as good as the user's goal for speed allows.
    fn surely_good(&self, pool: &PoolPlan) -> Option<usize> {
        let own = pool.yours.and_then(|point| self.results.get(point))?;
        // A few runs without a false death can be luck.
        let patience = own
            .longest_pause
            .filter(|_| own.failing == Some(Failing::FalseDeaths));
        let wanted = f64::max(
            MARGIN_MIN * self.given.pause.as_secs_f64(),
            PATIENCE_FACTOR * patience.unwrap_or(0.0),
        );
        let has_margin = |point: usize| {
            let is_mend = pool.is_mended && point == pool.candidates[0];
            is_mend
                || self.detect_within.is_some()
                || self.results[point].longest_pause >= Some(wanted)
        };
        let mut all = pool.candidates.iter().copied();
        all.find(|point| self.is_good(*point) && has_margin(*point))
    }

    /// Returns the point to advise for a pool, once it is known. The defaults are the last resort.
    fn advised(&self, pool: &PoolPlan) -> Option<usize> {
        let is_tried = pool
            .candidates
            .iter()
            .all(|point| *point < self.results.len());
        let rest = pool.default.iter().chain(&pool.candidates).rev().copied();
        let mut rest = rest.filter(|point| is_tried && self.is_good(*point));
        self.surely_good(pool)
            .or_else(|| rest.next())
            .filter(|_| self.needs_advice(pool))
    }

    /// Returns for each pool its name, the user's value, and the points with the user's, the default and the advised
    /// values, as far as there are any.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn compared(&self) -> impl Iterator<Item = (&str, &str, [Option<usize>; 3])> {
        self.pools.iter().map(|pool| {
            (
                &*pool.name,
                &*pool.value,
                [pool.yours, pool.default.or(pool.yours), self.advised(pool)],
            )
        })
    }

    fn outcomes_of(&self, point: usize) -> &[SafetyOutcome] {
        let [start, end] = [point, point + 1]
            .map(|point| (self.runs_before(point) as usize).min(self.outcomes.len()));
        &self.outcomes[start..end]
    }

    /// Returns the figures for a value, from the runs so far.
    #[must_use]
    pub fn figures(&self, point: usize) -> Figures {
        let Some(setup) = self
            .setups
            .get(point)
            .filter(|_| !self.outcomes_of(point).is_empty())
        else {
            return Figures::default();
        };
        let mut figures = Figures::of(setup, self.given, self.haste(), self.outcomes_of(point));
        let is_doubted = self
            .findings
            .pools
            .iter()
            .any(|pool| !pool.doubts.is_empty());
        figures.is_inconclusive |= is_doubted || point >= self.results.len();
        figures.has_flaw |= point == 0 && !self.findings.failures.is_empty();
        figures
    }
}

/// A run in progress.
#[derive(Debug)]
pub struct SafetyTrial(Option<(usize, Run)>);

impl JobSpec for SafetyCheck {
    const KIND: &'static str = "safety";
    type Piece = SafetyTrial;
    type Outcome = SafetyOutcome;

    fn order(&self) -> String {
        serde_json::to_string(self).expect("BUG: an order is numbers and texts")
    }

    fn ordered(order: &str) -> Result<Self, String> {
        serde_json::from_str(order).map_err(|why| why.to_string())
    }

    fn needs(&self, number: u64) -> bool {
        number < self.runs_needed()
    }

    fn begin(&self, number: u64) -> SafetyTrial {
        let (point, fault, nth) = self.place(number);
        let setup = self.setups.get(point);
        SafetyTrial(setup.map(|setup| (point, setup.model.begin(self.given, fault, nth))))
    }

    fn go_on(&self, trial: &mut SafetyTrial) -> Option<SafetyOutcome> {
        match &mut trial.0 {
            Some((point, run)) => self.setups[*point].model.go_on(self.given, run),
            None => Some(SafetyOutcome::default()),
        }
    }

    fn take(&mut self, outcome: SafetyOutcome) {
        let point = self.results.len();
        let Some(setup) = self.setups.get(point).filter(|_| !self.is_abandoned()) else {
            return;
        };
        self.outcomes.push(outcome);
        if outcome.is_unfinished || self.outcomes.len() as u64 == self.runs_before(point + 1) {
            let figures = Figures::of(setup, self.given, self.haste(), self.outcomes_of(point));
            self.results.push(figures);
        }
    }
}

#[cfg(test)]
mod tests;
