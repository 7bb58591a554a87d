//! The same scenario with other seeds, computed in the background: how much of a curve is chance.
//!
//! A [`BandJob`] repeats the commands of a run up to now, at the same instants and with the same people,
//! under seeds derived from the run's own, and keeps only each run's curve at a few instants. The result
//! is a function of the recording alone, however the work is sliced.

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::analysis::curves::band::Band;
use crate::analysis::spread::{BegunRumor, RumorCost, Spread};
use crate::base::english::counted;
use crate::base::rng::Seed;
use crate::base::time::{SimTime, Span};
use crate::base::{sort, stats};
use crate::message::{BookId, Message, NodeId};
use crate::node::identity;
use crate::runs::history::RunId;
use crate::runs::job::JobSpec;
use crate::runs::trial::Observer;
use crate::runs::trial::Timetable;
use crate::runs::trial::Trial;
use crate::simulation::Simulation;
use crate::simulation::metrics::coverage_steps;

/// The number of runs in a job.
pub(crate) const RUNS: u32 = 200;
/// The fewest runs that make a useful band: a job that could not make as many is refused.
pub(crate) const RUNS_MIN: u32 = 20;
/// The most events of all runs of a job together: a minute's work of a small machine.
pub(crate) const EVENTS_MAX: u64 = 30_000_000;
/// The number of points of each curve.
pub(crate) const INSTANTS: usize = 101;
/// The most messages of its origin that are searched for the rumor.
const NTH_MAX: u64 = 100_000;

/// The subject of the curves, and their length.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
struct CurveSpec {
    /// The rumor; `None`: the coverage of all news.
    rumor: Option<Followed>,
    /// The version of the origin's favourite, if that is followed through all rounds.
    #[serde(default)]
    version: Option<u64>,
    from: SimTime,
    window: Span,
    /// The time after which a run in which the rumor has not begun is given up.
    patience: Span,
}

impl CurveSpec {
    /// Returns the times of a curve's points since its beginning.
    fn offsets(&self) -> impl Iterator<Item = Span> {
        let window = self.window.as_micros();
        let last = INSTANTS as u64 - 1;
        (0..=last).map(move |nth| Span::from_micros(window * nth / last))
    }
}

/// The rumor that is compared between runs.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
enum Followed {
    /// The `n`th one that its origin began, counted from 0.
    Nth(NodeId, u64),
    /// The same message id in every run, because the user sent it. Both halves of the id.
    Same(NodeId, (u64, u64)),
}

/// The purpose of a job: when any of it changes, the job is useless.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct SeedsKey {
    /// The run.
    pub run: RunId,
    /// The number of commands it had been given.
    pub commands: usize,
    /// The rumor; `None`: all news.
    pub rumor: Option<u64>,
}

/// Runs with other seeds, computed so far.
#[derive(Clone, Debug)]
pub(crate) struct BandJob {
    timetable: Timetable,
    subject: CurveSpec,
    /// Shares in parts per million, by run and instant.
    curves: Vec<Vec<u32>>,
    runs: u64,
    events: u64,
    /// The number of runs in which the rumor never began.
    without_rumor: u32,
    /// The number of runs in which a command failed.
    with_failures: u32,
    /// The number of runs that are left out, because the simulator dropped messages at a limit.
    overflowed: u32,
}

/// A run in progress.
#[derive(Clone, Debug)]
pub(crate) struct BackgroundRun {
    trial: Trial,
    spread: Option<Spread>,
}

impl Observer for Option<Spread> {
    fn look(&mut self, run: &Simulation) {
        if let Some(spread) = self {
            spread.read(run.journal());
        }
    }
}

/// The result of a run.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct SeedResult {
    /// Shares in parts per million at each instant; `None` if the rumor never began.
    curve: Option<Vec<u32>>,
    events: u64,
    has_refused: bool,
    has_overflowed: bool,
}

impl BandJob {
    /// Returns a job for a run, not started yet: for one rumor, or for all news; `window` is the length
    /// of the curves.
    ///
    /// # Errors
    /// One sentence if the runs would take too long, or there is nothing to compare.
    pub(crate) fn new(
        live: &Simulation,
        spread: Option<&Spread>,
        window: Span,
    ) -> Result<Self, String> {
        if window == Span::ZERO {
            return Err("there is nothing to compare with other seeds yet".to_owned());
        }
        let from = spread.map_or(SimTime::ZERO, |spread| spread.began_at);
        let rumor = spread.map(|spread| {
            let Message { origin, uuid, .. } = spread.message;
            match nth(live.seed(), &spread.message) {
                Some(nth) => Followed::Nth(origin, nth),
                None => Followed::Same(origin, uuid.as_u64_pair()),
            }
        });
        // Assumes that events are spread evenly over the run, which is good enough for a refusal.
        let until = from + window;
        let now = live.now().as_micros().max(1);
        let events = u128::from(live.events()) * u128::from(until.as_micros()) / u128::from(now);
        if events * u128::from(RUNS_MIN) > u128::from(EVENTS_MAX) {
            return Err(format!(
                "{RUNS_MIN} runs of about {events} events each are more than the limit of {EVENTS_MAX}; \
                 follow an earlier rumor, or make the room smaller"
            ));
        }
        let subject = CurveSpec {
            rumor,
            version: None,
            from,
            window,
            patience: live.round() + live.round(),
        };
        Ok(Self::of(Timetable::of(live.recording(), live), subject))
    }

    /// Lets the runs follow a version of the origin's favourite, so that a later round can make up for a lost message.
    /// The curves begin when it was picked, because under another seed it is sent at another time of the round.
    pub(crate) fn with_book(mut self, version: u64, picked_at: SimTime, round: Span) -> Self {
        let subject = &mut self.subject;
        let from = subject.from.min(picked_at);
        let until = subject.from.max(from + round) + subject.window;
        *subject = CurveSpec {
            version: Some(version),
            from,
            window: until.since(from),
            // Under pull, a book leaves its owner only when somebody asks.
            patience: until
                .since(from)
                .max(subject.patience + subject.from.since(from)),
            ..*subject
        };
        self
    }

    fn of(timetable: Timetable, subject: CurveSpec) -> Self {
        Self {
            timetable,
            subject,
            curves: Vec::new(),
            runs: 0,
            events: 0,
            without_rumor: 0,
            with_failures: 0,
            overflowed: 0,
        }
    }

    /// Returns the band of the runs that are done.
    pub(crate) fn band(&self) -> Band {
        let runs = self.curves.len();
        let mut notes = Vec::new();
        let some = |runs: u64| counted(runs, "run");
        if self.events >= EVENTS_MAX && self.runs < u64::from(RUNS) {
            notes.push(format!("more than {} would take too long", some(self.runs)));
        }
        for (runs, what) in [
            (self.without_rumor, "it was never sent"),
            (self.with_failures, "a command failed and was skipped"),
            (
                self.overflowed,
                "the simulator reached its limit of messages, so they are left out",
            ),
        ] {
            notes.extend((runs > 0).then(|| format!("in {} {what}", some(runs.into()))));
        }
        if !self.timetable.clone().drop_unknown_messages().is_empty() {
            notes.push("commands on single messages are left out".to_owned());
        }
        let points = self
            .subject
            .offsets()
            .enumerate()
            .filter_map(|(at, offset)| {
                let mut column: Vec<u32> = self.curves.iter().map(|curve| curve[at]).collect();
                sort::sort(&mut column);
                let rank = |percent| stats::percentile(&column, runs, percent);
                Some((self.subject.from + offset, [rank(5)?, rank(50)?, rank(95)?]))
            });
        Band {
            points: points.collect(),
            runs: u32::try_from(runs).unwrap_or(u32::MAX),
            notes: notes.join("; "),
        }
    }
}

impl JobSpec for BandJob {
    const KIND: &'static str = "seeds";
    type Piece = BackgroundRun;
    type Outcome = SeedResult;

    fn order(&self) -> String {
        let order = (&self.subject, &self.timetable);
        serde_json::to_string(&order).expect("numbers and texts can always be written")
    }

    fn ordered(order: &str) -> Result<Self, String> {
        let (subject, timetable) = serde_json::from_str(order).map_err(|why| why.to_string())?;
        Ok(Self::of(timetable, subject))
    }

    fn needs(&self, number: u64) -> bool {
        number < u64::from(RUNS) && self.events < EVENTS_MAX
    }

    fn begin(&self, number: u64) -> BackgroundRun {
        let seed = self.timetable.seed.nth(number);
        let mut spread = self.subject.rumor.map(|rumor| {
            let (origin, uuid) = match rumor {
                Followed::Nth(origin, nth) => (origin, identity(seed, origin, nth)),
                Followed::Same(origin, (high, low)) => (origin, Uuid::from_u64_pair(high, low)),
            };
            // The other fields are read when the rumor begins.
            let message = Message {
                uuid,
                origin,
                version: 0,
                ttl: 0,
                book: BookId::GONE,
            };
            Spread::awaited(&BegunRumor {
                message,
                entry: 0,
                news: 0,
                cost: RumorCost::default(),
                is_whole: true,
            })
        });
        if let Some((spread, version)) = spread.as_mut().zip(self.subject.version) {
            spread.follow_book(version);
        }

        let mut trial = Trial::of(self.timetable.with_seed(seed));
        // Only a single rumor is followed through the log.
        if spread.is_none() {
            trial.run.measure_only();
        }
        BackgroundRun { trial, spread }
    }

    /// Lets a few events of a run happen.
    fn go_on(&self, background: &mut BackgroundRun) -> Option<SeedResult> {
        let CurveSpec {
            from,
            window,
            patience,
            ..
        } = self.subject;
        let until = match &background.spread {
            None => from + window,
            Some(spread) => match spread.began() {
                Some(began) if self.subject.version.is_some() => began.max(from) + window,
                Some(began) => began + window,
                None => from + patience,
            },
        };
        let has_come = background.trial.advance(until, &mut background.spread);
        // The rumor may have begun just now.
        let is_begun_late = background
            .spread
            .as_ref()
            .is_some_and(|s| s.began().is_some_and(|at| at + window > until));
        let is_over = has_come && !is_begun_late;
        is_over.then(|| SeedResult {
            curve: self.curve(background),
            events: background.trial.run.events(),
            has_refused: !background.trial.refused.is_empty(),
            has_overflowed: background.trial.run.has_overflowed(),
        })
    }

    fn take(&mut self, kept: SeedResult) {
        self.runs += 1;
        self.events += kept.events;
        self.with_failures += u32::from(kept.has_refused);
        match kept.curve {
            _ if kept.has_overflowed => self.overflowed += 1,
            Some(curve) => self.curves.push(curve),
            None => self.without_rumor += 1,
        }
    }
}

impl BandJob {
    /// Returns the curve of a run; `None` if its rumor never began.
    fn curve(&self, background: &BackgroundRun) -> Option<Vec<u32>> {
        let run = &background.trial.run;
        let (from, steps): (SimTime, Vec<(SimTime, u32)>) = match &background.spread {
            None => (self.subject.from, coverage_steps(&run.series().points())),
            Some(spread) => {
                let steps = spread.steps(run.coverage().up());
                let steps = steps.iter().map(|step| (step.at, step.share_ppm()));
                let began = spread.began()?;
                if self.subject.version.is_none() {
                    (began, steps.collect())
                } else {
                    // A book's chart marks the commands, so all runs keep their clock. Until its first message, only the owner has it.
                    let owner = (SimTime::ZERO, 1_000_000 / run.coverage().up().max(1));
                    (
                        self.subject.from,
                        [owner]
                            .into_iter()
                            .chain(steps.filter(|(at, _)| *at >= began))
                            .collect(),
                    )
                }
            }
        };
        let share = |offset| {
            let after = steps.partition_point(|(at, _)| *at <= from + offset);
            after.checked_sub(1).map_or(0, |last| steps[last].1)
        };
        Some(self.subject.offsets().map(share).collect())
    }
}

/// Returns the number of messages that the origin began before this one; `None` if the user sent
/// it.
fn nth(seed: Seed, message: &Message) -> Option<u64> {
    message.origin.port()?;
    let is_it = |nth: &u64| identity(seed, message.origin, *nth) == message.uuid;
    // A message written by hand in a node's name has an id that the node never drew.
    (0..NTH_MAX).find(is_it)
}

#[cfg(test)]
mod tests;
