//! "Is my setting safe?": the runs that show what a configuration does when nodes crash, pause or are cut off.
//!
//! Each system has a model with its own rules. The user's values are tried first, then the defaults, and then, if something fails, other
//! values until one is good enough to advise.

use serde::{Deserialize, Serialize};

use crate::base::english::capital;
use crate::base::time::Span;
use crate::check::amount::write_time;
use crate::check::answer::Evidence;
use crate::check::configuration::setup::Setup;
use crate::check::figure::{Bases, Basis, Figure};
pub(crate) use crate::check::models::Rejoin;
pub(crate) use crate::check::models::{Conditions, Fault, SafetyOutcome};
use crate::check::models::{Model, Run};
use crate::runs::job::JobSpec;

pub(crate) use estimates::Figures;
use plan::{PoolPlan, Variant};
pub(crate) use question::{LINK, Question};

mod candidates;
mod estimates;
mod experiment;
mod plan;
mod question;
mod report;
mod verdict;

/// The most nodes of a run that is opened in the playground.
const SHOWN_MAX: u32 = 200;
/// The least margin with which the search for advice ends. A guess aims at [`candidates::MARGIN`].
const MARGIN_MIN: f64 = 1.3;

/// The settings of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Point {
    /// The value of the varied setting, as it is written in a configuration.
    pub value: String,
    /// The arguments of the command `protocol`: the model, or a stand-in if the playground does not have the system's protocol.
    pub protocol: String,
    /// The length of a round in milliseconds.
    pub round: u64,
    /// Always false: no value is tried that could not be advised.
    pub is_low: bool,
}

/// A check of settings: a job that any worker can compute.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct SafetyCheck {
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
    #[serde(skip)]
    bases: Bases,
    variants: Vec<Variant>,
    pools: Vec<PoolPlan>,
    /// The results of the runs so far.
    #[serde(skip)]
    outcomes: Vec<SafetyOutcome>,
    /// The figures of the points whose runs are done.
    #[serde(skip)]
    results: Vec<Figures>,
}

/// A point of a check whose runs are done.
#[derive(Clone, Copy)]
struct Tried<'a> {
    check: &'a SafetyCheck,
    setup: &'a Setup,
    figures: &'a Figures,
}

impl SafetyCheck {
    /// Returns the seconds within which crashes have to be noticed.
    fn within_secs(&self) -> Option<f64> {
        self.detect_within.map(Span::as_secs_f64)
    }

    /// Returns a scenario that begins shortly before the trouble in one of the runs, if possible one with a false alarm.
    pub(crate) fn example(&self, point: usize, trouble: Fault) -> String {
        let Variant { setup, runs, .. } = &self.variants[point];
        let mut of_kind = (0..runs.len()).filter(|nth| runs[*nth] == trouble);
        let is_false = |one: &SafetyOutcome| one.harmed + one.false_deaths > 0;
        let is_false = |nth: &usize| self.outcomes_of(point).get(*nth).is_some_and(is_false);
        let nth = of_kind.clone().find(is_false).or(of_kind.next());
        let room = setup.model.stand_in(setup.given);
        let mut given = setup.given;
        given.nodes = given.nodes.min(SHOWN_MAX);
        let scene = room.scene(given, trouble, nth.unwrap_or(0) as u64);
        let what = match trouble {
            Fault::Crash if given.nodes < 40 => "a node crashes",
            Fault::Crash => "one node in twenty crashes",
            Fault::Pause if given.nodes < 40 => "a node pauses",
            Fault::Pause => "one node in twenty pauses",
            Fault::CutOff => "a node is cut off",
            Fault::Split => "the room is split",
            Fault::Outage => "a tenth of the nodes crash",
            Fault::Calm => "the count of false deaths begins",
        };
        let with = match &*self.varied {
            name if name.is_empty() || self.pools.len() > 1 => String::new(),
            name => format!("With {name} {}, ", self.points[point].value),
        };
        let at = (scene.at * 1e3).round();
        let mut about = capital(&format!("{with}{what} at {}.", write_time(at)));
        if !matches!(setup.model, Model::Room(_)) {
            about += " Plain heartbeats with the same patience stand for the system's protocol.";
        }
        if given != setup.given {
            about += " The room is smaller than the cluster.";
        }
        let text = scene.text;
        let start = at - room.round as f64;
        format!("# One run of a check\n#\n# {about}\n\n{text}run {start}ms\n")
    }

    fn runs_before(&self, point: usize) -> u64 {
        let before = self.variants.iter().take(point);
        before.map(|it| it.runs.len() as u64).sum()
    }

    /// Returns the number of runs that are known to be needed. A candidate for advice is tried only when all before it have been.
    fn runs_needed(&self) -> u64 {
        if self.is_abandoned() {
            return self.outcomes.len() as u64;
        }
        let pools = self.pools.iter();
        let firsts = pools.flat_map(|pool| [pool.yours, pool.resized, pool.default]);
        let rivals = self.pools.iter().flat_map(|pool| &pool.rivals);
        let firsts = firsts.chain(rivals.map(|it| it.yours)).flatten().count();
        let next = self.results.len();
        let has_more = |pool: &&PoolPlan| pool.candidates.last() >= Some(&next);
        let mut open = self.pools.iter().filter(has_more);
        let needs_more = open.any(|it| self.needs_advice(it) && self.surely_good(it).is_none());
        self.runs_before(firsts.max(next + usize::from(needs_more)))
    }

    /// Returns whether a run needed too much work. That ends the check.
    pub(crate) fn is_abandoned(&self) -> bool {
        self.results.last().is_some_and(|last| last.is_unfinished)
    }

    fn needs_advice(&self, pool: &PoolPlan) -> bool {
        let yours = pool.yours.and_then(|point| self.results.get(point));
        yours.is_some_and(|it| !it.is_unfinished && (it.failing.is_some() || pool.has_fixes))
    }

    /// Returns whether the runs of a point are done, and nothing failed in them.
    fn is_good(&self, point: usize) -> bool {
        let figures = self.results.get(point);
        figures.is_some_and(|figures| figures.failing.is_none() && !figures.is_inconclusive)
    }

    /// Returns the first candidate of a pool that is good with a margin, or as good as the user's goal for speed allows.
    fn surely_good(&self, pool: &PoolPlan) -> Option<usize> {
        let wanted = MARGIN_MIN * self.given.pause.as_secs_f64();
        let has_margin = |point: usize| {
            let only_fixes = pool.has_fixes && point == pool.candidates[0];
            let is_patient = self.results[point].longest_pause >= Some(wanted);
            only_fixes || is_patient || self.detect_within.is_some()
        };
        let mut all = pool.candidates.iter().copied();
        all.find(|point| self.is_good(*point) && has_margin(*point))
    }

    /// Returns the point to advise for a pool, once it is known. The defaults are the last resort.
    fn advised(&self, pool: &PoolPlan) -> Option<usize> {
        let is_tried = pool.candidates.last() < Some(&self.results.len());
        let rest = pool.default.iter().chain(&pool.candidates).rev().copied();
        let mut rest = rest.filter(|point| is_tried && self.is_good(*point));
        let best = self.surely_good(pool).or_else(|| rest.next());
        best.filter(|_| self.needs_advice(pool))
    }

    /// Returns each pool, and its points with the user's, the default and the advised values, as far as there are any.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn compared(&self) -> impl Iterator<Item = (&PoolPlan, [Option<usize>; 3])> {
        let points = |it: &PoolPlan| [it.yours, it.default.or(it.yours), self.advised(it)];
        self.pools.iter().map(move |pool| (pool, points(pool)))
    }

    /// Returns the evidence for a figure. The pools of a product have the same.
    pub(crate) fn basis(&self, figure: Figure) -> Basis {
        Basis::of(figure, self.bases)
    }

    fn tried(&self, point: Option<usize>) -> Option<Tried<'_>> {
        Some(Tried {
            check: self,
            setup: &self.variants[point?].setup,
            figures: self.results.get(point?)?,
        })
    }

    fn outcomes_of(&self, point: usize) -> &[SafetyOutcome] {
        let start = |point| (self.runs_before(point) as usize).min(self.outcomes.len());
        &self.outcomes[start(point)..start(point + 1)]
    }

    /// Returns the figures for a value, from the runs so far.
    #[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "for the terminal"))]
    pub(crate) fn figures(&self, point: usize) -> Figures {
        let outcomes @ [_, ..] = self.outcomes_of(point) else {
            return Figures::default();
        };
        let mut figures = Figures::of(&self.variants[point], self.within_secs(), outcomes);
        let findings = || self.pools.iter().map(|pool| &pool.findings);
        figures.is_inconclusive |= point >= self.results.len();
        figures.is_inconclusive |= findings().any(|it| !it.doubts.is_empty());
        figures.is_inconclusive |= self.variants[point].setup.doubt.is_some();
        figures.has_flaw |= point == 0 && findings().any(|it| !it.failures.is_empty());
        figures
    }
}

/// A run in progress.
#[derive(Debug)]
pub(crate) struct SafetyTrial(Option<Run>);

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
        let point = (0..self.variants.len()).find(|it| number < self.runs_before(it + 1));
        SafetyTrial(point.map(|point| {
            let Variant { setup, runs, .. } = &self.variants[point];
            let nth = number - self.runs_before(point);
            setup
                .model
                .begin(setup.given, runs[nth as usize], setup.updates, nth)
        }))
    }

    fn go_on(&self, trial: &mut SafetyTrial) -> Option<SafetyOutcome> {
        let run = trial.0.as_mut();
        run.map_or(Some(SafetyOutcome::default()), Run::advance)
    }

    fn take(&mut self, outcome: SafetyOutcome) {
        let point = self.results.len();
        if point == self.variants.len() || self.is_abandoned() {
            return;
        }
        self.outcomes.push(outcome);
        if outcome.is_unfinished || self.outcomes.len() as u64 == self.runs_before(point + 1) {
            let figures = Figures::of(
                &self.variants[point],
                self.within_secs(),
                self.outcomes_of(point),
            );
            self.results.push(figures);
        }
    }
}

#[cfg(test)]
mod tests;
