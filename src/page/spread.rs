//! The view *Spread*: how many have heard of the followed book, and what that has cost. Without one, it has the charts of all news.

use std::rc::Rc;

use crate::analysis::book_trace::BookTrace;
use crate::analysis::curves::band::{Band, ResilienceCurve};
use crate::analysis::curves::{ChartInputs, Curves, FalseAlarms, costs, stretch};
use crate::analysis::detection::Detection;
use crate::analysis::measures::Values;
use crate::analysis::narration::Narrator;
use crate::analysis::prediction::{Prediction, predict};
use crate::analysis::snapshot::keep_if_equal;
use crate::analysis::spread::Spread;
use crate::base::english::capital;
use crate::base::time::{SimTime, Span};
use crate::base::time_slice::{WORK_PER_LOOK, in_slices};
use crate::experiments::resilience::Resilience;
use crate::experiments::seeds::{BandJob, SeedsKey};
use crate::message::NodeId;
use crate::page::feature::{Changed, Cx};
use crate::page::side_views::trace::Trace;
use crate::page::spread::action::SpreadAction;
use crate::page::spread::book_curve::{Bill, BookCurve, missing_in_words};
use crate::runs::history::{History, PastView};
use crate::runs::job::Job;
use crate::runs::log_replay::LogDigest;
use crate::simulation::Simulation;

pub(crate) mod action;
pub(crate) mod book_chart;
pub(crate) mod book_curve;

/// The work that is done at once to find the state at the beginning of a rumor. The rest is done between frames.
const LOOKING_BACK: u64 = 20_000;
/// The additional time for which other seeds run, in percent: some are slower.
const SEEDS_MARGIN: u64 = 50;

/// The number of events of a rumor and of commands, the end of the chart, and the start of the current synchronous round.
type PredictionKey = (usize, SimTime, Option<SimTime>);

/// What the view shows.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct SpreadView {
    pub curves: Rc<Curves>,
    pub seeds: SeedRunsStatus,
    /// The curve of the followed book, its cost, and the sentence about the nodes without it.
    pub curve: Option<Rc<BookCurve>>,
    pub bill: Option<Rc<Bill>>,
    pub missing: Rc<str>,
}

/// The status of the runs with other seeds, which give the chart its band.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum SeedRunsStatus {
    /// Not requested.
    #[default]
    None,
    /// Running; this many are done.
    Going(u64),
    /// Stopped after this many; they can continue.
    Stopped(u64),
    /// All done.
    Done,
    /// Not possible, with the reason.
    Refused(String),
}

#[derive(Default)]
pub(crate) struct SpreadCharts {
    view: SpreadView,
    /// The edition of the trace that the next four fields belong to.
    edition: u64,
    /// The detection statistics, with the revision they were computed for.
    detected: Option<(u64, Option<Rc<Detection>>)>,
    /// The run as it was when the rumor began, or its computation.
    before: Option<Simulation>,
    looking_back: Option<PastView>,
    /// The prediction, with what it was computed for.
    predicted: Option<(PredictionKey, Rc<Prediction>)>,

    /// The failures being tried in copies of the run, with the number of steps it had.
    survival: Option<(u64, Option<Resilience>)>,
    aftermath: Option<Rc<ResilienceCurve>>,
    job: Option<(SeedsKey, Job<BandJob>)>,
    band: Option<Rc<Band>>,
}

impl SpreadCharts {
    pub(crate) fn view(&self) -> &SpreadView {
        &self.view
    }

    pub(crate) fn update(&mut self, action: &SpreadAction, trace: &Trace, cx: &mut Cx<'_>) {
        match action {
            SpreadAction::OtherSeeds(true) => self.start_seeds(trace, cx),
            SpreadAction::OtherSeeds(false) => {
                self.stop_seeds();
                cx.changed(Changed::Run);
            }
        }
    }

    /// Updates the charts. Returns the end of the time in which they show the followed book.
    pub(crate) fn draw(&mut self, trace: &Trace, cx: &Cx<'_>) -> SimTime {
        if std::mem::replace(&mut self.edition, trace.edition) != trace.edition {
            self.detected = None;
            self.before = None;
            self.looking_back = None;
            self.predicted = None;
        }
        self.draw_book(trace, cx);
        self.draw_curves(trace, cx);
        self.view
            .curve
            .as_ref()
            .map_or(SimTime::ZERO, |curve| curve.until)
    }

    fn draw_book(&mut self, trace: &Trace, cx: &Cx<'_>) {
        let run = cx.session.run();
        let current = cx.session.history.current();
        let book = trace.book.trace.as_ref();
        let present = trace.present_audience(run);

        self.view.bill = present
            .as_ref()
            .zip(book)
            .and_then(|(present, book)| Bill::of(run, present, &book.counts))
            .map(Rc::new);
        self.view.missing = present
            .map(|present| missing_in_words(run, &present))
            .unwrap_or_default()
            .into();
        self.view.curve = book.map(|book| {
            let fitting = self.with_other_seeds(book.window(book.count().at, current.live()));
            let window = cx.selection.range.unwrap_or(fitting);
            Rc::new(BookCurve::of(book, current.live(), window, &|index| {
                current.command_source(index)
            }))
        });
    }

    /// Updates the charts of all news or of one rumor.
    fn draw_curves(&mut self, trace: &Trace, cx: &Cx<'_>) {
        let history = &cx.session.history;
        let live = history.current().live();
        let spread = trace.spread.as_ref().filter(|_| !trace.is_without_rumor());
        self.drop_outdated_seeds(seeds_key(history, spread));

        let wanted = ChartInputs {
            live,
            spread,
            range: cx.selection.range,
            band: self.band.as_ref(),
        };
        let about = match spread {
            Some(spread) => capital(&Narrator::of(live).rumor(&spread.message)),
            None => "All news".to_owned(),
        };
        let mut curves = wanted.curves(about, trace.offered.to_vec());

        if trace.is_without_rumor() {
            self.add_measures(&mut curves, &trace.digest, live, cx.selection.node);
            if !cx.session.is_moving() {
                self.begin_trying_failures(live);
            }
            curves.aftermath.clone_from(&self.aftermath);
        } else if let Some(spread) = spread {
            self.find_state_before(spread, history);
            self.add_prediction(&mut curves, spread, live);
        }
        keep_if_equal(&mut self.view.curves, curves);
    }

    /// Returns a range of time, widened to hold the curves of other seeds.
    fn with_other_seeds(&self, range: (SimTime, SimTime)) -> (SimTime, SimTime) {
        let points = self.band.iter().flat_map(|band| &band.points);
        points.fold(range, |(from, until), (at, _)| {
            (from.min(*at), until.max(*at))
        })
    }

    /// Drops the runs with other seeds, unless they were started for this key.
    fn drop_outdated_seeds(&mut self, seeds_key: SeedsKey) {
        if self.job.take_if(|(of, _)| *of != seeds_key).is_some() {
            self.band = None;
        }
        if self.job.is_none() {
            // A refused job may be possible now.
            self.view.seeds = SeedRunsStatus::None;
        }
    }

    /// Adds the measures of the whole run to the curves, and the charts that only some protocols have.
    fn add_measures(
        &mut self,
        curves: &mut Curves,
        digest: &LogDigest,
        live: &Simulation,
        selected: Option<NodeId>,
    ) {
        curves.measures = Some(Values::of(live, &digest.absences, None));
        if live.choice().about_membership().keeps_watch {
            self.add_detection(curves, digest, live, selected);
        }
        if live.choice().about().chooses_links {
            let (per, _) = stretch(curves.from, curves.until, live.round());
            curves.costs = costs(&digest.rumors, per);
        }
    }

    /// Adds the charts of failure detection to the curves. The statistics are cached until the absences change.
    fn add_detection(
        &mut self,
        curves: &mut Curves,
        digest: &LogDigest,
        live: &Simulation,
        selected: Option<NodeId>,
    ) {
        let revision = digest.absences.revision();
        let detected = match self.detected.take() {
            Some((of, detected)) if of == revision => detected,
            _ => digest.absences.detection(live).map(Rc::new),
        };
        curves.detection.clone_from(&detected);
        self.detected = Some((revision, detected));
        let doubted = digest.absences.doubted(live, selected);
        curves.doubt = doubted.map(Rc::new);
        let window = (curves.from, curves.until);
        curves.alarms = FalseAlarms::new(digest.absences.alarms(), window, live);
    }

    /// Starts to try failures in copies of the run, unless that has been started at this step already.
    fn begin_trying_failures(&mut self, live: &Simulation) {
        let steps = live.steps();
        if self.survival.as_ref().is_some_and(|(of, _)| *of == steps) {
            return;
        }
        let survival = Resilience::new(live);
        if survival.is_none() {
            self.aftermath = None;
        }
        self.survival = Some((steps, survival));
    }

    /// Works for a moment on the state at the beginning of the rumor, unless that state is known. [`Self::work`] does the rest.
    fn find_state_before(&mut self, spread: &Spread, history: &History) {
        if self.before.is_none() {
            let looking_back = self
                .looking_back
                .get_or_insert_with(|| history.begin_past_view(spread.began_at));
            self.before = looking_back.advance(history, LOOKING_BACK);
            if self.before.is_some() {
                self.looking_back = None;
            }
        }
    }

    /// Adds the predicted spread of the rumor to the curves, once the state at its beginning is known. The prediction is cached.
    fn add_prediction(&mut self, curves: &mut Curves, spread: &Spread, live: &Simulation) {
        let Some(before) = &self.before else {
            return;
        };
        let until = curves.until;
        let key = (
            spread.happened.len() + live.commands().len(),
            until,
            live.settings().round_began(live.now()),
        );
        let predicted = match self.predicted.take() {
            Some((of, predicted)) if of == key => predicted,
            _ => Rc::new(predict(before, live, spread, until)),
        };
        curves.prediction = Some(Rc::clone(&predicted));
        self.predicted = Some((key, predicted));
    }

    /// Starts runs with other seeds, or goes on with them.
    fn start_seeds(&mut self, trace: &Trace, cx: &mut Cx<'_>) {
        if self.job.is_none() {
            let history = &cx.session.history;
            let spread = trace.spread.as_ref().filter(|_| !trace.is_without_rumor());
            match band_job(history.current().live(), spread, trace.book.trace.as_ref()) {
                Ok(job) => self.job = Some((seeds_key(history, spread), Job::of(job))),
                Err(why) => {
                    cx.say(format!("Other seeds cannot be compared: {why}."));
                    self.view.seeds = SeedRunsStatus::Refused(why);
                    return;
                }
            }
        }
        self.view.seeds = SeedRunsStatus::Going(self.job.as_ref().map_or(0, |(_, job)| job.done()));
        cx.say("Other seeds are being computed.");
    }

    /// Stops the runs with other seeds, or drops them if they are finished.
    fn stop_seeds(&mut self) {
        if self.job.take_if(|(_, job)| job.is_over()).is_some() {
            self.band = None;
            self.view.seeds = SeedRunsStatus::None;
        } else if let Some((_, job)) = &self.job {
            self.view.seeds = SeedRunsStatus::Stopped(job.done());
        }
    }

    pub(crate) fn has_work(&self) -> bool {
        let is_trying_failures =
            matches!(&self.survival, Some((_, Some(survival))) if !survival.is_over());
        self.looking_back.is_some()
            || is_trying_failures
            || matches!(self.view.seeds, SeedRunsStatus::Going(_))
    }

    /// Advances the search for the rumor's beginning, or else the failures, or else the other seeds. Returns whether that one is done.
    pub(crate) fn work(&mut self, is_late: &dyn Fn() -> bool, cx: &Cx<'_>) -> bool {
        if let Some(glimpse) = &mut self.looking_back {
            return in_slices(is_late, || {
                glimpse.advance(&cx.session.history, WORK_PER_LOOK)
            })
            .is_some();
        }
        if let Some((_, Some(survival))) = &mut self.survival
            && !survival.is_over()
        {
            return survival.work(is_late);
        }

        let Some((_, job)) = &mut self.job else {
            self.view.seeds = SeedRunsStatus::None;
            return true;
        };
        cx.env.advance_job(job, is_late);
        job.is_over()
    }

    /// Takes the results of that work so far.
    pub(crate) fn show_work(&mut self, cx: &mut Cx<'_>) {
        if let Some((_, survival)) = &mut self.survival
            && let Some(tried) = survival
        {
            self.aftermath = Some(Rc::new(tried.aftermath()));
            // Frees its copies.
            survival.take_if(|survival| survival.is_over());
        }

        if let (Some((_, job)), SeedRunsStatus::Going(_)) = (&self.job, &self.view.seeds) {
            self.band = Some(Rc::new(job.work.band())).filter(|band| !band.points.is_empty());
            self.view.seeds = SeedRunsStatus::Going(job.done());
            if job.is_over() {
                self.view.seeds = SeedRunsStatus::Done;
                let runs = self.band.as_ref().map_or(0, |band| band.runs);
                cx.say(format!("{runs} runs with other seeds are done."));
            }
        }
    }
}

fn seeds_key(history: &History, spread: Option<&Spread>) -> SeedsKey {
    let current = history.current();
    SeedsKey {
        run: current.id,
        commands: current.live().commands().len(),
        rumor: spread.map(|spread| spread.rumor),
    }
}

/// Returns the runs with other seeds for a rumor and its book, or else for all news.
fn band_job(
    live: &Simulation,
    spread: Option<&Spread>,
    book: Option<&BookTrace>,
) -> Result<BandJob, String> {
    let Some(rumor) = spread else {
        return BandJob::new(live, None, live.now().since(SimTime::ZERO));
    };
    let whole = rumor.duration(live).as_micros();
    let job = BandJob::new(
        live,
        spread,
        Span::from_micros(whole + whole * SEEDS_MARGIN / 100),
    )?;
    Ok(
        match book.and_then(|book| Some((book.news.version, book.began_at()?))) {
            Some((version, picked_at)) => job.with_book(version, picked_at, live.round()),
            None => job,
        },
    )
}
