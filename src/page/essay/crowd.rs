//! A figure of a crowd: one run that plays, one control, and the runs for each value that the reader has tried.

use super::words::{self, Design, Measure};
use super::{address, passed};
use crate::analysis::film::Film;
use crate::base::sort;
use crate::base::time::{SimTime, Span};
use crate::draw::geometry::Size;
use crate::draw::svg::Shape;
use crate::experiments::essay::{CURVE_STEPS, FigureRun, Outcome, RUNS, Series, Setup, Topic};
use crate::page::chart::runs;
use crate::runs::job::{AnyJob, Job};

#[cfg(test)]
mod tests;

/// A film plays that many times as fast while no node changes within [`QUIET`].
const HURRY: f64 = 6.0;
const QUIET: Span = Span::from_secs(2);
/// The space between two charts, in pixels.
const CHART_GAP_PX: f64 = 10.0;

pub(crate) struct CrowdFigure {
    pub topic: Topic,
    pub design: Design,
    /// The place of the control, as an index into the topic's values.
    pub position: usize,
    pub seed: u64,
    /// The run that plays; `None` until it is computed.
    shown: Option<(Film, Outcome)>,
    /// The address of that run in the playground.
    pub address: String,
    /// The instant of the film.
    now: SimTime,
    /// The runs of each value that has been tried, the latest last.
    tried: Vec<Job<Series>>,
}

impl CrowdFigure {
    pub(crate) fn new(topic: Topic) -> Self {
        let design = Design::of(topic);
        let mut figure = Self {
            topic,
            design,
            position: 0,
            seed: words::first_seed(topic),
            shown: None,
            address: String::new(),
            now: SimTime::ZERO,
            tried: Vec::new(),
        };
        figure.choose(design.first_position);
        figure
    }

    pub(crate) fn setup(&self) -> Setup {
        Setup {
            topic: self.topic,
            value: self.topic.values()[self.position],
        }
    }

    /// Moves the control.
    pub(crate) fn choose(&mut self, position: usize) {
        self.position = position.min(self.topic.values().len() - 1);
        self.shown = None;

        let setup = self.setup();
        let job = match self.tried.iter().position(|job| job.work.setup == setup) {
            Some(index) => self.tried.remove(index),
            None => Job::of(Series::of(setup)),
        };
        self.tried.push(job);
    }

    pub(crate) fn take_another_seed(&mut self) {
        self.seed += 1;
        self.shown = None;
    }

    pub(crate) fn has_work(&self) -> bool {
        self.shown.is_none() || self.tried.iter().any(|job| !job.is_over())
    }

    /// Computes the run that plays, or else other runs until `is_late` returns true.
    pub(crate) fn work(&mut self, is_late: &dyn Fn() -> bool) {
        if self.shown.is_none() {
            let run = FigureRun::finished(self.setup(), self.seed);
            let film = run.film();
            self.address = address(&run.trial.run, film.from);
            self.shown = Some((film, run.outcome()));
            return self.rewind();
        }
        for job in self.tried.iter_mut().rev() {
            job.go_on(is_late);
        }
    }

    pub(crate) fn is_playing(&self) -> bool {
        self.shown
            .as_ref()
            .is_none_or(|(film, _)| self.now < film.until)
    }

    /// Lets the film play for some real time.
    pub(crate) fn play(&mut self, elapsed_ms: f64) {
        if let Some((film, _)) = &self.shown {
            let speed = self.design.speed
                * if film.is_quiet(self.now, QUIET) {
                    HURRY
                } else {
                    1.0
                };
            self.now = film.until.min(self.now + passed(elapsed_ms, speed));
        }
    }

    pub(crate) fn rewind(&mut self) {
        self.now = self
            .shown
            .as_ref()
            .map_or(SimTime::ZERO, |(film, _)| film.from);
    }

    pub(crate) fn skip_to_end(&mut self) {
        self.now = self
            .shown
            .as_ref()
            .map_or(SimTime::ZERO, |(film, _)| film.until);
    }

    pub(crate) fn picture(&self) -> Vec<Shape> {
        self.shown
            .as_ref()
            .map_or_else(Vec::new, |(film, _)| film.shapes(self.now))
    }

    /// Returns the words above the picture: the strong part, and the rest.
    pub(crate) fn headline(&self) -> [String; 2] {
        let shown = self.shown.as_ref();
        shown
            .map(|(film, outcome)| words::headline(self.topic, film, outcome, self.now))
            .unwrap_or_default()
    }

    /// Returns the result of this run and of the others with its value, in sentences; empty until they are all done.
    pub(crate) fn in_words(&self) -> String {
        let outcomes = self.outcomes(self.setup().value);
        let Some((film, outcome)) = self
            .shown
            .as_ref()
            .filter(|_| outcomes.len() as u64 == RUNS)
        else {
            return String::new();
        };

        let mut text = format!(
            "This run: {}.",
            words::headline(self.topic, film, outcome, film.until).join(" ")
        );
        for measure in self.design.measures {
            let results = sorted_results(outcomes, measure);
            if let (Some(least), Some(most)) = (results.first(), results.last()) {
                // The headline's time is rounded down too.
                let [least, median, most] = [*least, results[results.len() / 2], *most]
                    .map(|result| (result * 10.0 + 1e-6).floor() / 10.0);
                text += &format!(
                    " {}, in {} runs: {least} to {most}, with a median of {median}.",
                    measure.title,
                    results.len()
                );
            }
        }
        text
    }

    fn outcomes(&self, value: u32) -> &[Outcome] {
        let job = self.tried.iter().find(|job| job.work.setup.value == value);
        job.map_or(&[], |job| &job.work.outcomes)
    }

    /// Returns the charts, one below the other.
    pub(crate) fn charts(&self, (width, height): Size) -> Vec<Shape> {
        let design = &self.design;
        let count = design.measures.len() + usize::from(design.curves_until.is_some());
        let step = (height + CHART_GAP_PX) / count as f64;
        let size = (width, step - CHART_GAP_PX);
        let series = || {
            self.topic.values().iter().map(|&value| {
                (
                    words::tick(Setup {
                        topic: self.topic,
                        value,
                    }),
                    self.outcomes(value),
                )
            })
        };
        let shown = self.shown.as_ref().map(|(_, outcome)| outcome);

        let mut charts = Vec::new();
        if let Some(until) = design.curves_until {
            let columns =
                Vec::from_iter(series().map(|(label, outcomes)| (label, median_curve(outcomes))));
            let marked = shown.map_or(&[][..], |outcome| &outcome.curve);
            charts.push(runs::curves(
                "Nodes that have heard, over time",
                &columns,
                marked,
                (CURVE_STEPS, until),
                size,
            ));
        }
        for measure in design.measures {
            let columns = Vec::from_iter(series().map(|(label, outcomes)| {
                (label, outcomes.iter().filter_map(measure.of).collect())
            }));
            let marked = shown
                .and_then(measure.of)
                .map(|result| (self.position, result));
            charts.push(runs::dots(
                measure.title,
                &columns,
                marked,
                measure.most,
                size,
            ));
        }

        let placed = charts.into_iter().enumerate();
        placed
            .map(|(index, shapes)| Shape::Group {
                at: (0.0, index as f64 * step),
                shapes,
            })
            .collect()
    }
}

fn sorted_results(outcomes: &[Outcome], measure: &Measure) -> Vec<f64> {
    let mut results = Vec::from_iter(outcomes.iter().filter_map(measure.of));
    // The bits of numbers that are not negative have the same order.
    sort::sort_by_key(&mut results, |result| result.to_bits());
    results
}

/// Returns the median time at which each part of the nodes had heard.
fn median_curve(outcomes: &[Outcome]) -> Vec<SimTime> {
    let median = |step: usize| {
        let mut times = Vec::from_iter(
            outcomes
                .iter()
                .filter_map(|outcome| outcome.curve.get(step).copied()),
        );
        sort::sort(&mut times);
        times.get(outcomes.len() / 2).copied()
    };
    (0..=CURVE_STEPS).map_while(median).collect()
}
