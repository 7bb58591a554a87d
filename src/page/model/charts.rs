//! The state behind the charts and the tree: the rumor they show, cached results, and runs with other
//! seeds.

use std::rc::Rc;

use super::Model;
use super::changes::Change;
use crate::analysis::curves::band::{Band, ResilienceCurve};
use crate::analysis::curves::{ChartInputs, Curves, FalseAlarms, costs, stretch};
use crate::analysis::detection::Detection;
use crate::analysis::lanes::tree::Tree;
use crate::analysis::measures::Values;
use crate::analysis::narration::{Narrator, told_apart};
use crate::analysis::prediction::{Prediction, predict};
use crate::analysis::snapshot::keep_if_equal;
use crate::analysis::spread::Spread;
use crate::base::english::capital;
use crate::base::time::{SimTime, Span};
use crate::base::time_slice::{WORK_PER_LOOK, in_slices};
use crate::experiments::resilience::Resilience;
use crate::experiments::seeds::{BandJob, SeedsKey};
use crate::message::NodeId;
use crate::page::action::View;
use crate::page::chart::tree::Across;
use crate::page::panels::SeedRunsStatus;
use crate::runs::history::{History, PastView, RunId};
use crate::runs::job::Job;
use crate::runs::log_replay::{LogDigest, LogReplay};
use crate::runs::rumor_replay::RumorReplay;
use crate::simulation::Simulation;

/// The most rumors in the selection list.
const OFFERED_MAX: usize = 30;
/// The work that is done at once to find the state at the beginning of a rumor. The rest is done between frames.
const LOOKING_BACK: u64 = 20_000;
/// The additional time for which other seeds run, in percent: some are slower.
const SEEDS_MARGIN: u64 = 50;

/// A rumor, whether its story is complete, and the number of its events.
type RumorKey = (u64, bool, usize);

/// The number of events of a rumor and of commands, the end of the chart, and the start of the current synchronous round.
type PredictionKey = (usize, SimTime, Option<SimTime>);

/// The charts and the tree, with everything they are made from.
#[derive(Default)]
pub(crate) struct ChartState {
    pub curves: Rc<Curves>,
    pub tree: Rc<Tree>,
    /// The key of the cached tree: the run's steps and the state of its rumor.
    tree_of: Option<(u64, Option<RumorKey>)>,
    /// The rumors in the selection list, the latest first.
    pub offered: Rc<Vec<(u64, String)>>,
    pub seeds: SeedRunsStatus,
    pub across: Across,

    /// The run that the rest belongs to.
    run: Option<RunId>,
    digest: LogDigest,
    /// The latest rumor about a stranger that the views have followed by themselves.
    stranger_rumor: Option<u64>,
    /// The replay that closes a gap in the digest.
    pub(super) log_replay: Option<LogReplay>,
    /// The detection statistics, with the revision they were computed for.
    detected: Option<(u64, Option<Rc<Detection>>)>,
    spread: Option<Spread>,
    /// The log has dropped its beginning, and no replay has brought that back so far.
    is_spread_cut: bool,
    /// The later rumors with the same news that are part of it.
    repeats: Vec<u64>,
    /// The replay of that rumor from its beginning.
    pub(super) rumor_replay: Option<RumorReplay>,
    /// A rumor that has no beginning, as its replay has shown.
    without_beginning: Option<(RunId, u64)>,
    /// The progress of the replay, in percent.
    pub retold: Option<u64>,
    /// The run as it was when that rumor began, or its computation.
    pub before: Option<Simulation>,
    pub(super) looking_back: Option<PastView>,
    /// The prediction, with what it was computed for.
    predicted: Option<(PredictionKey, Rc<Prediction>)>,
    /// The failures being tried in copies of the run, with the number of steps it had.
    pub(super) survival: Option<(u64, Option<Resilience>)>,
    aftermath: Option<Rc<ResilienceCurve>>,
    pub(super) job: Option<(SeedsKey, Job<BandJob>)>,
    band: Option<Rc<Band>>,
}

impl ChartState {
    /// Drops everything that belongs to a run, and keeps the display settings.
    pub(super) fn forget(&mut self) {
        *self = Self {
            across: self.across,
            ..Self::default()
        };
    }

    /// Returns a range of time, widened to hold the curves of other seeds.
    pub(super) fn with_other_seeds(&self, range: (SimTime, SimTime)) -> (SimTime, SimTime) {
        let points = self.band.iter().flat_map(|band| &band.points);
        points.fold(range, |(from, until), (at, _)| {
            (from.min(*at), until.max(*at))
        })
    }

    /// Returns the latest rumor once, if it is about nobody in the room. The room cannot follow such a message by hand.
    fn new_stranger_rumor(&mut self, live: &Simulation) -> Option<u64> {
        let (rumor, heading) = self.digest.rumors.with_news().next()?;
        let origin = heading.message.origin;
        let is_stranger =
            live.members().get(origin).is_none() && !live.directory().has_left(origin);
        (is_stranger && self.stranger_rumor.replace(rumor) != Some(rumor)).then_some(rumor)
    }

    /// Shows another rumor.
    fn follow(&mut self, spread: Option<Spread>) {
        self.spread = spread;
        self.before = None;
        self.looking_back = None;
        self.predicted = None;
    }

    /// Advances the search for the state at the beginning of the rumor; returns whether it is over. The next refresh takes the result.
    pub(super) fn look_back(&mut self, history: &History, is_late: &dyn Fn() -> bool) -> bool {
        let glimpse = self.looking_back.as_mut();
        glimpse.is_none_or(|glimpse| {
            in_slices(is_late, || glimpse.advance(history, WORK_PER_LOOK)).is_some()
        })
    }

    pub(super) fn is_trying_failures(&self) -> bool {
        let survival = self.survival.as_ref();
        let survival = survival.and_then(|(_, survival)| survival.as_ref());
        survival.is_some_and(|survival| !survival.is_over())
    }

    /// Updates the selection list: the latest rumors with news, and the `followed` one.
    fn refresh_offered(&mut self, live: &Simulation, followed: Option<u64>) {
        let followed = followed.and_then(|rumor| Some((rumor, self.digest.rumors.get(rumor)?)));
        let mut latest: Vec<_> = self.digest.rumors.with_news().take(OFFERED_MAX).collect();
        latest.extend(followed.filter(|followed| !latest.contains(followed)));

        let narrator = Narrator::of(live);
        let latest = latest
            .into_iter()
            .map(|(rumor, heading)| (rumor, narrator.rumor(&heading.message), heading.cost.since));
        let offered = told_apart(latest.collect());
        keep_if_equal(&mut self.offered, offered);
    }

    /// Drops the runs with other seeds, unless they were started for this key.
    fn drop_outdated_seeds(&mut self, seeds_key: SeedsKey) {
        if self.job.take_if(|(of, _)| *of != seeds_key).is_some() {
            self.band = None;
        }
        if self.job.is_none() {
            // A refused job may be possible now.
            self.seeds = SeedRunsStatus::None;
        }
    }

    /// Adds the measures of the whole run to the curves, and the charts that only some protocols have.
    fn add_measures(&mut self, curves: &mut Curves, live: &Simulation, selected: Option<NodeId>) {
        curves.measures = Some(Values::of(live, &self.digest.absences, None));
        if live.choice().about_membership().keeps_watch {
            self.add_detection(curves, live, selected);
        }
        if live.choice().about().chooses_links {
            let (per, _) = stretch(curves.from, curves.until, live.round());
            curves.costs = costs(&self.digest.rumors, per);
        }
    }

    /// Adds the charts of failure detection to the curves. The statistics are cached until the absences change.
    fn add_detection(&mut self, curves: &mut Curves, live: &Simulation, selected: Option<NodeId>) {
        let revision = self.digest.absences.revision();
        let detected = match self.detected.take() {
            Some((of, detected)) if of == revision => detected,
            _ => self.digest.absences.detection(live).map(Rc::new),
        };
        curves.detection.clone_from(&detected);
        self.detected = Some((revision, detected));
        let doubted = self.digest.absences.doubted(live, selected);
        curves.doubt = doubted.map(Rc::new);
        let window = (curves.from, curves.until);
        curves.alarms = FalseAlarms::new(self.digest.absences.alarms(), window, live);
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

    /// Works for a moment on the state at the beginning of the rumor, unless that state is known. [`Self::look_back`] does the rest.
    fn find_state_before_rumor(&mut self, history: &History) {
        if let Some(spread) = &self.spread
            && self.before.is_none()
        {
            let began_at = spread.began_at;
            let looking_back = self
                .looking_back
                .get_or_insert_with(|| history.begin_past_view(began_at));
            self.before = looking_back.advance(history, LOOKING_BACK);
            if self.before.is_some() {
                self.looking_back = None;
            }
        }
    }

    /// Adds the predicted spread of the rumor to the curves, once the state at its beginning is known. The prediction is cached.
    fn add_prediction(&mut self, curves: &mut Curves, live: &Simulation) {
        let (Some(spread), Some(before)) = (&self.spread, &self.before) else {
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
}

impl Model {
    fn shows_all_news(&self) -> bool {
        let is_one_rumor = self.selection.rumor.is_some();
        // A curve without its beginning would show a spread that never happened.
        let is_unknown = self.charts.digest.has_gap || self.charts.is_spread_cut;
        self.stage.view == View::Curves && (!is_one_rumor || is_unknown)
    }

    /// Reads the rumors for the views that show one, and lets them follow the room's news unless the user has chosen otherwise.
    pub(super) fn refresh_rumors(&mut self) {
        if !self.is_view_of_spread() {
            return;
        }
        let run = self.session.history.current();
        if self.charts.run != Some(run.id) {
            self.charts.forget();
            self.charts.run = Some(run.id);
        }
        self.charts.digest.read(run.live());
        // The diagram shows only what the log still has.
        if self.charts.digest.has_gap
            && self.stage.view != View::Lanes
            && self.charts.log_replay.is_none()
        {
            self.charts.log_replay = Some(LogReplay::of(run.live()));
            self.charts.retold = Some(0);
        }
        let room_choice = self.story.room.follow_choice;
        self.selection
            .rumor_chosen_under
            .take_if(|choice| *choice != room_choice);
        if let Some(rumor) = self.charts.new_stranger_rumor(run.live()) {
            self.selection.rumor = Some(rumor);
            self.selection.rumor_chosen_under = Some(room_choice);
        }
        if !self.selection.follows_wave() {
            // A flood repeats news under new ids, and the charts begin with the first.
            let first = self.book_in_view().and_then(|news| {
                self.charts
                    .digest
                    .rumors
                    .about(news.origin, news.version)
                    .next()
            });
            self.selection.rumor = first.map(|heading| heading.message.key());
        }
        if self.stage.view == View::Lanes {
            self.charts
                .refresh_offered(run.live(), self.selection.rumor);
        }
    }

    /// Follows one wave in the views beside the room, or again what the room follows.
    pub(super) fn choose_rumor(&mut self, rumor: Option<u64>) {
        self.selection.rumor = rumor;
        self.selection.rumor_chosen_under = rumor.map(|_| self.story.room.follow_choice);
        self.changed(Change::Run);
    }

    /// Updates the charts or the tree if they are visible.
    pub(super) fn refresh_charts(&mut self) {
        if !matches!(self.stage.view, View::Curves | View::Tree) {
            return;
        }
        self.refresh_rumors();
        self.find_rumor();
        if self.stage.view == View::Tree {
            self.refresh_tree();
        } else {
            self.refresh_curves();
        }
    }

    /// Updates the tree and its selection list, unless the run and the rumor are unchanged.
    fn refresh_tree(&mut self) {
        let live = self.session.history.current().live();
        let charts = &mut self.charts;
        // The tree shows the whole run, independent of the position in it.
        let told = |spread: &Spread| (spread.rumor, spread.is_whole, spread.happened.len());
        let of = Some((live.steps(), charts.spread.as_ref().map(told)));
        if std::mem::replace(&mut charts.tree_of, of) == of {
            return;
        }

        charts.refresh_offered(live, self.selection.rumor);
        let tree = charts
            .spread
            .as_ref()
            .filter(|_| charts.rumor_replay.is_none())
            .map_or_else(Tree::default, |spread| Tree::in_run(spread, live));
        keep_if_equal(&mut charts.tree, tree);
    }

    /// Updates the charts of all news or of one rumor, and their selection list.
    fn refresh_curves(&mut self) {
        let history = &self.session.history;
        let live = history.current().live();
        let is_all = self.shows_all_news();
        let charts = &mut self.charts;
        charts.refresh_offered(live, self.selection.rumor);

        let rumor = charts.spread.as_ref().map(|spread| spread.rumor);
        charts.drop_outdated_seeds(SeedsKey {
            run: history.current().id,
            commands: live.commands().len(),
            rumor: rumor.filter(|_| !is_all),
        });

        let spread = charts.spread.as_ref().filter(|_| !is_all);
        let wanted = ChartInputs {
            live,
            spread,
            range: self.selection.range,
            band: charts.band.as_ref(),
        };
        let about = match spread {
            Some(spread) => capital(&Narrator::of(live).rumor(&spread.message)),
            None => "All news".to_owned(),
        };
        let mut curves = wanted.curves(about, charts.offered.to_vec());

        if is_all {
            charts.add_measures(&mut curves, live, self.selection.node);
            if !self.session.is_moving() {
                charts.begin_trying_failures(live);
            }
            curves.aftermath.clone_from(&charts.aftermath);
        } else {
            charts.find_state_before_rumor(history);
            charts.add_prediction(&mut curves, live);
        }
        keep_if_equal(&mut charts.curves, curves);
    }

    /// Chooses the rumor to show: the followed one, or the latest with news. It does not change while
    /// time passes.
    fn find_rumor(&mut self) {
        // A book that has not left its owner has no rumor yet, and no other stands in for it.
        let is_awaited = self.book_in_view().is_some() && self.selection.rumor.is_none();
        let live = self.session.history.current().live();
        let charts = &mut self.charts;
        if charts.digest.has_gap || is_awaited {
            charts.rumor_replay = None;
            charts.retold = charts.retold.filter(|_| charts.digest.has_gap);
            return charts.follow(None);
        }

        let followed = self.selection.rumor;
        let followed = followed.filter(|rumor| charts.digest.rumors.get(*rumor).is_some());
        let shown = charts.spread.as_ref().map(|spread| spread.rumor);
        let stays = shown.filter(|_| self.session.is_moving());
        let latest = || {
            charts
                .digest
                .rumors
                .with_news()
                .next()
                .map(|(rumor, _)| rumor)
        };
        let wanted = followed.or(stays).or_else(latest);
        let heading = wanted.and_then(|rumor| charts.digest.rumors.get(rumor));
        // The room counts who has heard the news, under whichever id.
        let is_of_room = followed.is_some() && self.selection.rumor_chosen_under.is_none();
        let repeats = heading
            .filter(|_| is_of_room)
            .map_or(Vec::new(), |heading| {
                charts.digest.rumors.useful_repeats(heading)
            });
        match charts
            .spread
            .as_mut()
            .filter(|_| wanted == shown && charts.repeats == repeats)
        {
            Some(spread) => spread.read(live.journal()),
            None => {
                let spread = heading
                    .and_then(|heading| Spread::with_repeats(heading, &repeats, live.journal()));
                charts.follow(spread);
                charts.repeats = repeats;
                charts.rumor_replay = None;
                charts.retold = None;
            }
        }
        self.begin_rumor_replay();
    }

    /// Starts to replay the rumor if the log no longer has its beginning.
    fn begin_rumor_replay(&mut self) {
        let history = &self.session.history;
        let run = history.current();
        let charts = &mut self.charts;
        let has_lost = run.live().journal().dropped() > 0;
        let spread = charts.spread.as_ref();
        let cut = spread.filter(|spread| has_lost && !spread.is_whole);
        let of = cut.map(|spread| (run.id, spread.rumor));
        // Such a rumor has no beginning: a message was edited.
        let of = of.filter(|of| charts.without_beginning != Some(*of));
        charts.is_spread_cut = of.is_some();
        if charts.rumor_replay.as_ref().map(RumorReplay::of) == of {
            return;
        }
        let heading = of.and_then(|(_, rumor)| charts.digest.rumors.get(rumor));
        charts.rumor_replay = heading.and_then(|heading| {
            let replay = RumorReplay::new(
                run.id,
                history.before(heading.cost.since),
                run.live(),
                heading,
            )?;
            Some(replay.with_repeats(&charts.repeats))
        });
        charts.retold = charts.rumor_replay.as_ref().map(|_| 0);
    }

    /// Shows the progress of the replay of the log, or the charts with its result.
    pub(super) fn show_log_replay(&mut self, is_over: bool) {
        let live = self.session.history.current().live();
        let charts = &mut self.charts;
        let finished = charts.log_replay.take_if(|_| is_over);
        charts.retold = charts
            .log_replay
            .as_ref()
            .map(|replay| replay.percent(live));

        if let Some(replay) = finished {
            charts.digest = replay.into_digest();
            charts.detected = None;
            charts.tree_of = None;
            self.changed(Change::Charts);
        }
    }

    /// Shows the progress of the replay of a rumor, or its result.
    pub(super) fn show_rumor_replay(&mut self, is_told: bool) {
        let live = self.session.history.current().live();
        let charts = &mut self.charts;
        let rumor_replay = charts.rumor_replay.take_if(|_| is_told);
        charts.retold = charts
            .rumor_replay
            .as_ref()
            .map(|replay| replay.percent(live));
        if let Some(rumor_replay) = rumor_replay {
            let of = rumor_replay.of();
            let spread = rumor_replay.told();
            charts.without_beginning = (!spread.is_whole).then_some(of);
            charts.follow(Some(spread));
            charts.tree_of = None;
            self.changed(Change::Charts);
        }
    }

    /// Starts or stops runs with other seeds; finished ones are kept until the run changes.
    pub(super) fn seeds(&mut self, on: bool) {
        if !on {
            if let Some((_, job)) = &self.charts.job {
                if job.is_over() {
                    self.charts.job = None;
                    self.charts.band = None;
                    self.charts.seeds = SeedRunsStatus::None;
                } else {
                    self.charts.seeds = SeedRunsStatus::Stopped(job.done());
                }
            }
            self.changed(Change::Run);
            return;
        }
        if self.charts.job.is_none() {
            let current = self.session.history.current();
            let live = current.live();
            let spread = self.charts.spread.as_ref();
            let spread = spread.filter(|_| !self.shows_all_news());
            let whole = match spread {
                None => live.now().since(SimTime::ZERO).as_micros(),
                Some(spread) => {
                    let whole = spread.duration(live).as_micros();
                    whole + whole * SEEDS_MARGIN / 100
                }
            };
            let seeds_key = SeedsKey {
                run: current.id,
                commands: live.commands().len(),
                rumor: spread.map(|spread| spread.rumor),
            };
            let trace = self.book.trace.as_ref().filter(|_| spread.is_some());
            let book = trace.and_then(|trace| Some((trace.news.version, trace.began_at()?)));
            match BandJob::new(live, spread, Span::from_micros(whole)) {
                Ok(mut job) => {
                    if let Some((version, picked_at)) = book {
                        job = job.with_book(version, picked_at, live.round());
                    }
                    self.charts.job = Some((seeds_key, Job::of(job)));
                }
                Err(why) => {
                    self.say(format!("Other seeds cannot be compared: {why}."));
                    self.charts.seeds = SeedRunsStatus::Refused(why);
                    return;
                }
            }
        }
        let done = self.charts.job.as_ref().map_or(0, |(_, job)| job.done());
        self.charts.seeds = SeedRunsStatus::Going(done);
        self.say("Other seeds are being computed.");
    }

    /// Shows the results of the failures so far.
    pub(super) fn show_failures(&mut self, is_over: bool) {
        let charts = &mut self.charts;
        if let Some((_, survival)) = &mut charts.survival {
            charts.aftermath = survival
                .as_ref()
                .map(|survival| Rc::new(survival.aftermath()));
            // Frees its copies.
            survival.take_if(|_| is_over);
        }
        self.changed(Change::Charts);
    }

    /// Shows the results of the runs with other seeds so far.
    pub(super) fn show_seeds(&mut self, is_over: bool) {
        let charts = &mut self.charts;
        let Some((_, job)) = &charts.job else {
            charts.seeds = SeedRunsStatus::None;
            return;
        };
        charts.band = Some(Rc::new(job.work.band())).filter(|band| !band.points.is_empty());
        charts.seeds = if is_over {
            SeedRunsStatus::Done
        } else {
            SeedRunsStatus::Going(job.done())
        };
        self.changed(Change::Charts);
        if is_over {
            let runs = self.charts.band.as_ref().map_or(0, |band| band.runs);
            self.say(format!("{runs} runs with other seeds are done."));
        }
    }

    /// Sets the horizontal axis of the tree: hops or time.
    pub(super) fn across(&mut self, across: Across) {
        self.charts.across = across;
        self.changed(Change::Run);
    }
}
