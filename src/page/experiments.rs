//! The pages of experiments: published tables, the comparison of protocols, sweeps and the crowd.

use super::feature::{Cx, Request};
use crate::command::{Command, Statement, Sweep, Until, parse};
use crate::experiments::crowd::{CrowdConditions, Crowds, SIZES};
use crate::experiments::faults::Faults;
use crate::experiments::papers::Papers;
use crate::experiments::protocol_comparison::{EXAMPLE, ProtocolComparison};
use crate::experiments::sweep::{Gauge, Grid, SweepJob};
use crate::page::action::Action;
use crate::page::env::{Effect, Env};
use crate::page::experiments::action::{ContestAction, CrowdAction, PapersAction, SweepAction};
use crate::page::experiments::pages::{Experiment, ExperimentPage, SWEEP_PAGE};
use crate::page::experiments::state::{CrowdPageState, SweepPageState, SweptRoom};
use crate::page::feature::{Changed, Feature, Work};
use crate::page::job_clock::JobClock;
use crate::page::lesson::progress;
use crate::page::route::Route;
use crate::page::what_if::action::WhatIfAction;
use crate::page::what_if::premise::after_all;
use crate::runs::job::{AnyJob, Job};
use crate::runs::link::{Extent, Link};
use crate::runs::loader::LoadedRun;
use crate::runs::session::Session;
use crate::runs::trial::ROUNDS_MAX;

pub(crate) mod action;
pub(crate) mod pages;
pub(crate) mod state;

/// The experiments, with their results so far.
#[derive(Default)]
pub(crate) struct Experiments {
    papers: Option<Job<Papers>>,
    contest: Option<Job<ProtocolComparison>>,
    /// The title of the room in which the protocols are compared.
    contest_room: String,
    sweep: SweepPageState,
    /// The faults of the room that the comparison and the sweep leave out.
    contest_without: Faults,
    sweep_without: Faults,
    /// `None` unless its page is open.
    crowd: Option<CrowdPageState>,
    clock: JobClock,
}

impl Feature for Experiments {
    fn is_in_sight(&self, cx: &Cx<'_>) -> bool {
        cx.route.experiment().is_some()
    }

    fn offer_work(&mut self, cx: &Cx<'_>) -> Option<Work> {
        self.job(cx.route.experiment()?)?
            .is_running()
            .then_some(Work::JOB)
    }

    fn work(&mut self, now_ms: f64, is_late: &dyn Fn() -> bool, cx: &mut Cx<'_>) -> bool {
        let mut clock = std::mem::take(&mut self.clock);
        let job = cx.route.experiment().and_then(|page| self.job(page));
        let has_stopped = job.is_none_or(|job| clock.advance(job, now_ms, is_late, &**cx.env));
        self.clock = clock;
        has_stopped
    }

    /// A sweep that searches for the limit is repeated once it is done.
    fn show_work(&mut self, is_done: bool, cx: &mut Cx<'_>) {
        if is_done && cx.route.experiment() == Some(&SWEEP_PAGE) && self.sweep.finds {
            self.find_limit(cx);
        }
    }
}

impl Experiments {
    pub(crate) fn papers(&self) -> Option<&Job<Papers>> {
        self.papers.as_ref()
    }

    pub(crate) fn contest(&self) -> Option<&Job<ProtocolComparison>> {
        self.contest.as_ref()
    }

    pub(crate) fn sweep(&self) -> &SweepPageState {
        &self.sweep
    }

    /// Returns the state of the crowd, while its page is open.
    pub(crate) fn crowd(&self) -> Option<&CrowdPageState> {
        self.crowd.as_ref()
    }

    /// Returns the sweep on the screen, if there is one.
    pub(crate) fn sweep_in_sight(&self, route: &Route) -> Option<&Sweep> {
        let job = self
            .sweeping()
            .filter(|_| route.experiment() == Some(&SWEEP_PAGE))?;
        Some(job.grid.sweep())
    }

    /// Shows a page that has just been gone to.
    pub(crate) fn enter(&mut self, page: &ExperimentPage, cx: &mut Cx<'_>) {
        self.open(page, cx.session);
        if cx.route.crowd_book().is_some() {
            self.update_crowd(CrowdAction::Begin(CrowdConditions::default()), cx);
        }
        cx.changed(Changed::Run);
        cx.say(format!("{}.", page.title));
        // The button that led here is gone.
        cx.ask(Effect::Focus("stage".to_owned()));
    }

    /// Prepares the job of a page, for the playground's session.
    fn open(&mut self, page: &ExperimentPage, session: &Session) {
        self.clock = JobClock::default();
        match page.experiment {
            Experiment::Papers => {
                self.papers.get_or_insert_with(|| Job::of(Papers::of(0)));
            }
            Experiment::Contest => {
                let example = example_for_contest(session);
                let room = example.as_ref().unwrap_or(session);
                let contest = ProtocolComparison::of(
                    self.contest_without
                        .removed_from(room.history.current().live().recording()),
                );
                self.contest_room = room.title.clone();
                self.contest = Some(Job::of(contest));
            }
            // Its results belong to another room.
            Experiment::Sweep if self.sweep.of != swept_room(session) => {
                self.sweep.job = None;
                self.sweep_without = Faults::default();
            }
            Experiment::Crowd => self.crowd = Some(CrowdPageState::default()),
            _ => {}
        }
    }

    /// Closes the open page. The room may have changed by the next time, so the comparison of protocols is dropped.
    pub(crate) fn close(&mut self, env: &dyn Env) {
        self.contest = None;
        self.contest_without = Faults::default();
        let crowd = self.crowd.take().and_then(|crowd| crowd.job);
        if crowd.is_some_and(|job| job.is_over()) {
            progress::add(&*env.shared_storage(), progress::CROWD);
        }
    }

    fn job(&mut self, page: &ExperimentPage) -> Option<&mut dyn AnyJob> {
        match page.experiment {
            Experiment::Papers => Some(self.papers.as_mut()?),
            Experiment::Contest => Some(self.contest.as_mut()?),
            Experiment::Sweep => Some(self.sweep.job.as_mut()?),
            Experiment::Crowd => Some(self.crowd.as_mut()?.job.as_mut()?),
            Experiment::Bugs => None,
        }
    }

    /// Returns the faults of the playground's room that the experiment of a page leaves out, if there are any.
    pub(crate) fn omitted_faults(&self, page: &ExperimentPage) -> Option<&Faults> {
        let faults = match page.experiment {
            Experiment::Contest => &self.contest_without,
            Experiment::Sweep => &self.sweep_without,
            _ => return None,
        };
        (!faults.is_empty()).then_some(faults)
    }

    /// Says in which room the experiment of a page runs, if that needs saying.
    pub(crate) fn room_note(&self, page: &ExperimentPage) -> Option<String> {
        let Some(without) = self.omitted_faults(page) else {
            return (page.experiment == Experiment::Contest)
                .then(|| format!("In the room “{}”.", self.contest_room));
        };

        Some(format!(
            "In your room without {}. The playground is unchanged.",
            without.names()
        ))
    }

    /// Returns the sweep, with its results so far.
    pub(crate) fn sweeping(&self) -> Option<&SweepJob> {
        Some(&self.sweep.job.as_ref()?.work)
    }

    /// Starts a sweep over the playground's room, and opens its page.
    pub(crate) fn start_sweep(
        &mut self,
        sweep: Sweep,
        until: Until,
        cx: &mut Cx<'_>,
    ) -> Result<(), String> {
        self.clock = JobClock::default();
        if cx.route.experiment() != Some(&SWEEP_PAGE) || self.sweep.of != swept_room(cx.session) {
            self.sweep_without = Faults::default();
        }

        let room = self
            .sweep_without
            .removed_from(cx.session.history.current().recording());
        let mut link = Link::to(&room, Extent::Commands, None);
        link.sweep = Some(sweep.clone());
        let link = link.encode();

        let own_gauge = Gauge::own(&after_all(&room, cx.session.history.current().live()));
        // The visitor's choice of a gauge lasts as long as the room.
        let is_same_room = self.sweep.job.is_some() && self.sweep.of == swept_room(cx.session);
        let needs_rounds = until == Until::Converged && own_gauge.needs_rounds();
        let rounds = needs_rounds.then_some(Until::Rounds(ROUNDS_MAX as u32));
        let written = sweep.to_string();
        let grid = Grid::with_runs(room, sweep, rounds.into_iter().chain([until]).collect())?;

        self.sweep = SweepPageState {
            text: written.trim_start_matches("sweep ").to_owned(),
            trouble: None,
            job: Some(Job::of(SweepJob::of(grid))),
            address: format!("{}#{link}", cx.env.location().base),
            finds: false,
            outcome: if is_same_room {
                self.sweep.outcome
            } else {
                own_gauge
            },
            of: swept_room(cx.session),
        };
        if cx.route.experiment() != Some(&SWEEP_PAGE) {
            cx.go(Route::Experiment(&SWEEP_PAGE));
        }
        Ok(())
    }

    pub(crate) fn update_sweep(&mut self, action: SweepAction, cx: &mut Cx<'_>) {
        self.clock = JobClock::default();
        match action {
            SweepAction::Find => self.find_limit(cx),
            SweepAction::WithoutFaults => {
                if let Some(job) = &self.sweep.job {
                    self.sweep_without.add(&job.work.faults);
                    self.update_sweep(SweepAction::Begin(self.sweep.text.clone()), cx);
                }
            }
            SweepAction::Begin(text) => {
                let read = parse(&format!("sweep {text}")).map_err(|error| error.sentence);
                let begun = match read.map(|read| read.map(|read| read.line.statement)) {
                    Ok(Some(Statement::Sweep(sweep))) => {
                        self.start_sweep(sweep, Until::Converged, cx)
                    }
                    Ok(_) => Err("say what to vary, like loss 0%..50% by 10%".to_owned()),
                    Err(why) => Err(why),
                };
                if let Err(why) = begun {
                    self.sweep.text = text;
                    self.sweep.trouble = Some(why);
                    self.sweep.job = None;
                }
            }
            SweepAction::Run(is_running) => {
                if let Some(job) = &mut self.sweep.job {
                    job.is_running = is_running;
                }
            }
            SweepAction::Show(outcome) => self.sweep.outcome = outcome,
            SweepAction::Open(point) => {
                let text = self.sweeping().map(|sweep| sweep.one_of(point));
                cx.requests.extend(text.map(Request::OpenText));
            }
        }
    }

    /// Repeats the sweep between the two values around the limit, if it can be found more precisely.
    fn find_limit(&mut self, cx: &mut Cx<'_>) {
        let closer = self.sweeping().and_then(SweepJob::closer);
        let finds = closer.is_some();
        if let Some(text) = closer {
            self.update_sweep(SweepAction::Begin(text), cx);
        }
        self.sweep.finds = finds;
    }

    pub(crate) fn update_papers(&mut self, action: PapersAction, cx: &mut Cx<'_>) {
        self.clock = JobClock::default();
        match (action, &mut self.papers) {
            (PapersAction::Choose(table), _) => self.papers = Some(Job::of(Papers::of(table))),
            (PapersAction::Run(is_running), Some(papers)) => papers.is_running = is_running,
            (PapersAction::Open(row), Some(papers)) => {
                cx.ask(Request::OpenText(papers.work.script(row)));
            }
            (PapersAction::Run(_) | PapersAction::Open(_), None) => {}
        }
    }

    pub(crate) fn update_crowd(&mut self, action: CrowdAction, cx: &mut Cx<'_>) {
        self.clock = JobClock::default();
        let Some(crowd) = &mut self.crowd else {
            return;
        };

        match action {
            CrowdAction::Begin(given) => {
                crowd.job = Some(Job::of(Crowds {
                    given,
                    ..Crowds::default()
                }));
            }
            CrowdAction::Open(size) => {
                let job = crowd.job.as_ref();
                let text = job.map(|job| job.work.given.scenario(&SIZES[size]));
                cx.requests.extend(text.map(Request::OpenText));
            }
        }
    }

    pub(crate) fn update_contest(&mut self, action: ContestAction, cx: &mut Cx<'_>) {
        self.clock = JobClock::default();
        let Some(contest) = &mut self.contest else {
            return;
        };

        match action {
            ContestAction::Run(is_running) => contest.is_running = is_running,
            ContestAction::WithoutFaults => {
                self.contest_without.add(&contest.work.faults);
                if let Some(page) = cx.route.experiment() {
                    self.open(page, cx.session);
                }
            }
            ContestAction::Open(index) => {
                if let Some(measured) = measured_room(cx.session, &self.contest_without) {
                    cx.ask(Request::Begin(Box::new(measured)));
                }
                let entrant = contest.work.entrants().get(index);
                let question = entrant.map_or(WhatIfAction::Open, |entrant| {
                    WhatIfAction::Type(Command::Protocol(entrant.choice).to_string())
                });
                cx.ask(Request::Act(Action::WhatIf(question)));
            }
        }
    }
}

/// Identifies the room that a sweep is over, at whatever time it stands.
fn swept_room(session: &Session) -> SweptRoom {
    let recording = session.history.current().recording();
    let commands = recording
        .commands
        .into_iter()
        .map(|given| (given.moment.at, given.command));
    (recording.seed, commands.collect())
}

/// Returns the room in which the protocols were compared, unless that is the playground's own.
fn measured_room(session: &Session, without: &Faults) -> Option<Session> {
    if without.is_empty() {
        return example_for_contest(session);
    }

    let recording = without.removed_from(session.history.current().live().recording());
    let title = format!("{}, without {}", session.title, without.names());
    LoadedRun::recording(&title, &recording)
        .ok()
        .map(Session::opened)
}

/// Returns the example room, if the playground still has the first scenario as it began. Five people tell no protocols apart.
fn example_for_contest(session: &Session) -> Option<Session> {
    let is_unchanged = session.scenario == Some(0) && session.history.is_untouched();
    is_unchanged.then(|| Session::of_text(EXAMPLE).expect("a test runs the example"))
}
