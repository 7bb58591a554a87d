//! Figures with their margins of error, from the outcomes of many runs.

use super::plan::Variant;
use crate::base::sort;
use crate::base::stats::Interval;
use crate::check::answer::{Curve, chance};
use crate::check::configuration::setup::{Setup, Split};
use crate::check::figure::Figure;
use crate::check::models::{Conditions, Fault, Model, SafetyOutcome, Silence};

/// The most false deaths for each node and hour that are accepted under loss: one a day.
const FALSE_DEATHS_MAX: f64 = 1.0 / 24.0;
/// The share of pauses after which a few nodes may miss the objection. Above it, that counts as being declared dead.
const MISSED_MAX: f64 = 0.25;
/// The most points of a curve between its ends.
const CURVE_POINTS: usize = 32;

/// What the runs show to be wrong with a set of values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Failing {
    /// Living nodes are declared dead without a pause.
    FalseDeaths,
    /// The longest pause is not survived.
    Pause,
    /// Crashes are noticed later than asked for.
    Slow,
    /// Messages do not reach everyone.
    Missed,
}

/// The figures for one value of a setting.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Figures {
    /// The number of runs.
    pub runs: usize,
    /// The number of pauses after which the node had been declared dead, or of messages that did not reach everyone; and of all.
    pub harmed: (usize, usize),
    /// The number of splits that did not heal, and of all.
    pub splits: (usize, usize),
    /// The estimates by their names in `--json`. What did not happen has none.
    pub estimates: Vec<(&'static str, Interval)>,
    /// The longest pause that is survived, in seconds.
    pub(crate) longest_pause: Option<f64>,
    /// The seconds within which nine of ten crashes are noticed.
    pub(super) most_noticed: Option<f64>,
    /// The seconds within which nine of ten updates reach all nodes; infinity if they never do.
    pub(super) most_updated: Option<f64>,
    /// The same for all of them.
    pub(super) slowest_update: Option<f64>,
    /// The number of updates with which gossip missed a node, and of all.
    pub(super) patchy: (usize, usize),
    /// The seconds within which all splits healed.
    pub(super) slowest_healing: Option<f64>,
    /// The number of pauses that were survived although a few nodes missed the objection.
    pub(super) missed: usize,
    pub(super) curve: Curve,
    pub(super) failing: Option<Failing>,
    /// Whether a split is never resolved.
    pub(super) split_stays: bool,
    /// Whether the rules of the system show another failure.
    pub(super) has_flaw: bool,
    /// Whether a run needed too much work.
    pub(super) is_unfinished: bool,
    /// Whether false deaths may or may not be too frequent.
    pub(super) is_rate_open: bool,
    /// Whether the runs prove nothing: one was unfinished, crashes were not noticed, or the configuration is in doubt.
    pub(super) is_inconclusive: bool,
}

/// Returns the median of values; `None` if there are none.
fn median(values: impl Iterator<Item = f64>) -> Option<Interval> {
    let values: Vec<f64> = values.collect();
    (!values.is_empty()).then(|| Interval::median(values))
}

fn sorted(values: impl Iterator<Item = f64>) -> Vec<f64> {
    let mut values: Vec<f64> = values.collect();
    sort::sort_by(&mut values, f64::total_cmp);
    values
}

/// Returns an estimate that the rules of a system give.
fn between(low: f64, high: f64) -> Interval {
    let middle = (low + high) / 2.0;
    Interval { low, middle, high }
}

/// Returns the false deaths for each node and hour.
fn false_death_rate(setup: &Setup, outcomes: &[SafetyOutcome]) -> Interval {
    let sum = |part: fn(&SafetyOutcome) -> f64| outcomes.iter().map(part).sum::<f64>();
    let hours = sum(|one| one.exposure) / 3_600.0;
    let mut rate = Interval::rate(sum(|one| one.false_deaths.into()), hours);
    let exactly = |rate| between(rate, rate);
    match &setup.model {
        Model::Deadline(deadline) => return exactly(deadline.false_deaths(setup.given)),
        // A bus needs a majority, which lost packets alone do not give.
        _ if hours == 0.0 => return exactly(0.0),
        Model::Gossiped(_) if rate.middle == 0.0 => rate.high = sum(|it| it.expected) / hours,
        Model::Room(_) | Model::Bus(_) | Model::Gossiped(_) => {}
    }
    rate
}

impl Figures {
    /// Returns the figures of a set of values from the outcomes of its first runs. Crashes should be noticed `within` that many seconds.
    pub(super) fn of(variant: &Variant, within: Option<f64>, outcomes: &[SafetyOutcome]) -> Self {
        let setup = &variant.setup;
        let faults = &variant.runs;
        let given = variant.setup.given;
        let of = |fault| {
            let all = faults.iter().zip(outcomes);
            all.filter_map(move |(it, outcome)| (*it == fault).then_some(outcome))
        };
        let sum = |of: fn(&SafetyOutcome) -> u32| outcomes.iter().map(of).sum::<u32>() as usize;
        let after = |fault| of(fault).filter_map(|one| one.after);
        let silences = outcomes.iter().flat_map(|one| one.silences);
        let silences: Vec<Silence> = silences.flatten().collect();
        let times = |time: fn(&Silence) -> Option<f64>| median(silences.iter().filter_map(time));
        let every = |of: fn(&SafetyOutcome) -> Option<f64>| median(outcomes.iter().filter_map(of));
        let is_about_news = faults.contains(&Fault::Outage);
        let firsts = sorted(silences.iter().map(|one| one.first));
        let healings = sorted(after(Fault::Split));
        let splits = of(Fault::Split).count();
        let updates = || outcomes.iter().flat_map(|one| one.updates).flatten();
        let updated = sorted(updates().map(|one| one.all.unwrap_or(f64::INFINITY)));

        let mut figures = Self {
            runs: outcomes.len(),
            harmed: (sum(|one| one.harmed), sum(|one| one.tried)),
            missed: sum(|one| one.missed),
            splits: (splits - healings.len(), splits),
            most_noticed: firsts.get(firsts.len() * 9 / 10).copied(),
            most_updated: updated.get(updated.len() * 9 / 10).copied(),
            slowest_update: updated.last().copied(),
            patchy: (updates().filter(|one| one.is_patchy).count(), updated.len()),
            slowest_healing: healings.last().copied(),
            split_stays: matches!(setup.split, Split::Stays(_)) || healings.len() * 2 < splits,
            has_flaw: setup.flaw.is_some(),
            is_unfinished: outcomes.iter().any(|one| one.is_unfinished),
            ..Self::default()
        };
        let limits = sorted(silences.iter().map(|one| one.limit));
        figures.weigh_pauses(&setup.model, given, &limits);
        let rate = false_death_rate(setup, outcomes);
        // Without loss there is no reason for a single false death.
        let is_lossy = given.loss > 0;
        let has_any = sum(|one| one.false_deaths) > 0;
        let is_frequent = rate.low > FALSE_DEATHS_MAX || !is_lossy && has_any;
        figures.is_rate_open = is_lossy && !is_frequent && rate.high > FALSE_DEATHS_MAX;
        let has_unnoticed = sum(|one| one.unnoticed) > 0;
        figures.is_inconclusive = figures.is_unfinished || figures.is_rate_open || has_unnoticed;
        let is_slow = within.is_some() && figures.most_noticed > within;
        figures.failing = match figures.longest_pause {
            _ if is_about_news => (figures.harmed.0 > 0).then_some(Failing::Missed),
            _ if is_frequent => Some(Failing::FalseDeaths),
            Some(longest) if longest < given.pause.as_secs_f64() => Some(Failing::Pause),
            _ => is_slow.then_some(Failing::Slow),
        };

        let (harmed, tried) = figures.harmed;
        let share = (tried > 0).then(|| Interval::share(harmed, tried));
        let healed = match setup.split {
            Split::Heals(within) if splits == 0 => within.map(|high| between(0.0, high)),
            _ => median(healings.iter().copied()).filter(|_| !figures.split_stays),
        };
        let estimate = |figure: &Figure| match figure {
            Figure::HeardByAll => median(after(Fault::Outage)),
            Figure::MessagesMissed | Figure::DeadAfterPause => share,
            Figure::RepeatsPerNews => every(|one| one.repeats),
            Figure::ByteRate => every(|one| one.bytes),
            Figure::MessageRate => every(|one| one.messages),
            Figure::Suspected => times(|one| one.suspected),
            Figure::FirstDetection => times(|one| Some(one.first)),
            Figure::AllDetected => times(|one| one.all),
            Figure::CutOffGivesUp => median(after(Fault::CutOff)),
            Figure::HealedAfterSplit => healed,
            Figure::FalseAlarms => Some(rate),
            Figure::UpdateReachedAll => {
                median(updated.iter().copied()).filter(|it| it.middle.is_finite())
            }
        };
        let all = Figure::all(is_about_news).iter();
        let estimates = all.filter_map(|(figure, name)| Some((*name, estimate(figure)?)));
        figures.estimates = estimates.collect();
        figures
    }

    /// Finds the longest pause that is survived, and the curve, from the ascending limits of all silences and the pauses that were tried.
    fn weigh_pauses(&mut self, model: &Model, given: Conditions, limits: &[f64]) {
        let Some(shortest) = limits.first() else {
            return;
        };
        let pause = given.pause.as_secs_f64();
        let mut longest = model.floor(given).unwrap_or(f64::MAX).clamp(0.0, *shortest);
        let share = |count: usize| count as f64 / limits.len() as f64;
        let step = limits.len().div_ceil(CURVE_POINTS);
        let ranks = (0..limits.len()).rev().step_by(step).rev();
        let points = ranks.map(|at| (limits[at], share(at + 1)));
        if self.missed as f64 > MISSED_MAX * self.harmed.1 as f64 {
            self.harmed.0 += std::mem::take(&mut self.missed);
        }
        match model {
            // Objections spread too slowly, so only a pause that raises no suspicion is safe, unless this one is close to the limit anyway.
            Model::Room(room) if self.harmed.0 > 0 && longest >= pause => {
                let is_close = pause > 0.85 * longest;
                let round = room.round as f64 / 1e3;
                longest = (0.9 * pause).min(if is_close { pause } else { round });
            }
            Model::Room(_) => {}
            _ => self.harmed = (limits.partition_point(|limit| *limit < pause), limits.len()),
        }
        self.longest_pause = Some(longest);
        // Nodes are declared dead without any pause.
        if limits.iter().all(|limit| *limit <= 0.0) {
            return;
        }

        self.curve = vec![(0.0, 0.0), (longest, 0.0)];
        self.curve.extend(points);
        if longest < pause && self.harmed.1 > 0 {
            self.fit_curve(pause);
        }
    }

    /// Scales both parts of the curve so that it passes through the share of the pauses of that length that did harm.
    ///
    /// The curve comes from crashes, and only estimates how an objection spreads. The pauses were tried, and the verdict counts them.
    fn fit_curve(&mut self, pause: f64) {
        let estimated = chance(&self.curve, pause);
        let harmed = self.harmed.0 as f64;
        let tried = self.harmed.1 as f64;
        // Harm that is possible but was not seen counts as half a case.
        let seen = f64::max(harmed / tried, estimated.min(0.5 / tried));
        if seen == estimated {
            return;
        }
        let after = self.curve.partition_point(|(length, _)| *length < pause);
        let (shorter, longer) = self.curve.split_at_mut(after);
        for (_, share) in shorter.iter_mut().filter(|(_, share)| *share > 0.0) {
            *share = seen.min(*share * seen / estimated);
        }
        for (_, share) in longer.iter_mut().filter(|(_, share)| *share < 1.0) {
            *share = seen.max(1.0 - (1.0 - *share) * (1.0 - seen) / (1.0 - estimated));
        }
        self.curve.insert(after, (pause, seen));
    }

    /// Returns the estimate of a figure, if it happened.
    pub(crate) fn estimate(&self, figure: Figure) -> Option<Interval> {
        let found = self.estimates.iter().find(|it| it.0 == figure.name());
        found.map(|(_, estimate)| *estimate)
    }

    pub(super) fn middle(&self, figure: Figure) -> Option<f64> {
        Some(self.estimate(figure)?.middle)
    }
}
