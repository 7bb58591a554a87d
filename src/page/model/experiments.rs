//! The pages of experiments: published tables, protocol comparisons, sweeps and the crowd, computed between frames.

use super::Model;
use super::state::Revision;
use crate::base::time::Span;
use crate::command::{Statement, Sweep, Until, parse};
use crate::experiments::crowd::{CrowdConditions, Crowds, SIZES};
use crate::experiments::job::{AnyJob, Job};
use crate::experiments::papers::Papers;
use crate::experiments::protocol_comparison::{EXAMPLE, ProtocolComparison};
use crate::experiments::sweep::{Grid, SweepJob};
use crate::history::session::Session;
use crate::page::action::{
    Action, ContestAction, CrowdAction, Dialog, PapersAction, Place, RunAction, Side, SweepAction,
    View,
};
use crate::page::env::{Effect, Env};
use crate::page::experiment::ExperimentPage;
use crate::page::keys::Focus;
use crate::page::lesson::progress;
use crate::page::panels::CheckPageState;
use crate::page::panels::CrowdPageState;
use crate::page::panels::SweepPageState;
use crate::scenario::loader::Loader;

/// The experiments, and their timing.
#[derive(Default)]
pub(crate) struct Experiments {
    pub papers: Option<Job<Papers>>,
    pub contest: Option<Job<ProtocolComparison>>,
    /// The title of the room in which the protocols are compared.
    pub contest_room: String,
    pub sweep: Option<SweepPageState>,
    pub safety: Option<CheckPageState>,
    /// The time in which the checked system has to notice a crash.
    pub detect_within: Option<Span>,
    pub crowd: Option<CrowdPageState>,
    /// The time of the last frame of the job; 0 if it has just begun.
    pub(super) frame_ms: f64,
}

impl Experiments {
    /// Returns the job of an open page.
    pub(super) fn job(&mut self, dialog: Option<Dialog>) -> Option<&mut dyn AnyJob> {
        match dialog? {
            Dialog::Papers => Some(self.papers.as_mut()?),
            Dialog::Contest => Some(self.contest.as_mut()?),
            Dialog::Sweep => Some(self.sweep.as_mut()?.job.as_mut()?),
            Dialog::Safety => Some(self.safety.as_mut()?.job.as_mut()?),
            Dialog::Crowd => Some(self.crowd.as_mut()?.job.as_mut()?),
            _ => None,
        }
    }

    /// Returns the sweep, with its results so far.
    pub(super) fn sweeping(&self) -> Option<&SweepJob> {
        Some(&self.sweep.as_ref()?.job.as_ref()?.work)
    }

    /// Returns the time since the last frame of the job, in milliseconds.
    pub(super) fn lap(&mut self, now_ms: f64) -> f64 {
        let before = std::mem::replace(&mut self.frame_ms, now_ms);
        if before > 0.0 { now_ms - before } else { 0.0 }
    }
}

impl Model {
    /// Prepares the job of an experiment's page.
    pub(super) fn open_experiment(&mut self, page: &ExperimentPage) {
        self.experiments.frame_ms = 0.0;
        match page.dialog {
            Dialog::Papers => {
                let papers = &mut self.experiments.papers;
                papers.get_or_insert_with(|| Job::of(Papers::of(0)));
            }
            Dialog::Contest => {
                let example = self.example_for_contest();
                let room = example.as_ref().unwrap_or(&self.session);
                let contest = ProtocolComparison::of(room.history.current().live().recording());
                self.experiments.contest_room = room.title.clone();
                self.experiments.contest = Some(Job::of(contest));
            }
            Dialog::Sweep => {
                let Revision { run, commands } = self.run_and_commands();
                let of = (run.0, commands);
                let sweep = self.experiments.sweep.get_or_insert_default();
                if sweep.of != of {
                    // Those results belong to another room.
                    sweep.job = None;
                    sweep.of = of;
                }
            }
            Dialog::Bugs => self.open_built_in_hunt(),
            Dialog::Crowd => self.experiments.crowd = Some(CrowdPageState::default()),
            _ => {}
        }
        self.refresh();
        self.say(format!("{}.", page.title));
        // The button that led here is gone.
        self.effects.push(Effect::Focus("stage".to_owned()));
    }

    /// Returns the example room, if the playground still has the first scenario as it began. Five people tell no protocols apart.
    fn example_for_contest(&self) -> Option<Session> {
        let is_unchanged = self.session.scenario == Some(0) && self.session.history.is_untouched();
        is_unchanged.then(|| Session::of_text(EXAMPLE).expect("a test runs the example"))
    }

    /// Closes the page of an experiment. The room may have changed by the next time, so the comparison of protocols is dropped.
    pub(super) fn close_experiment(&mut self) {
        self.experiments.contest = None;
        let crowd = self.experiments.crowd.take().and_then(|crowd| crowd.job);
        if crowd.is_some_and(|job| job.is_over()) {
            progress::add(&*self.env.shared_storage(), progress::CROWD);
        }
    }

    /// Returns the experiment that is in sight, by the name of its dialog.
    pub(super) fn experiment_in_sight(&self) -> Option<Dialog> {
        let check = (self.place() == Place::Check).then_some(Dialog::Safety);
        self.route.experiment().map(|page| page.dialog).or(check)
    }

    /// Identifies the current run and the number of its commands.
    pub(super) fn run_and_commands(&self) -> Revision {
        let run = self.session.history.current();
        let commands = run.live().commands().len() + run.left();
        Revision {
            run: run.id,
            commands,
        }
    }

    /// Opens the page of the sweep and starts a sweep over this room.
    pub(super) fn sweep(&mut self, sweep: Sweep, until: Until) -> Result<(), String> {
        let address = self.session.link_to_sweep(&sweep);
        let written = sweep.to_string();
        let run = self.session.history.current();
        let grid = Grid::of_recording(run.recording(), sweep, until)?;
        if self.experiment_in_sight() != Some(Dialog::Sweep) {
            self.act(Action::Dialog(Some(Dialog::Sweep)));
        }
        if let Some(window) = &mut self.experiments.sweep {
            window.text = written.trim_start_matches("sweep ").to_owned();
            window.address = format!("{}#{address}", self.env.location().base);
            window.trouble = None;
            // A new sweep does not search for the limit.
            window.finds = false;
            window.job = Some(Job::of(SweepJob::of(grid)));
        }
        Ok(())
    }

    pub(super) fn act_on_sweep(&mut self, action: SweepAction) {
        self.experiments.frame_ms = 0.0;
        match action {
            SweepAction::Find => self.find_limit(),
            SweepAction::Begin(text) => {
                let read = parse(&format!("sweep {text}")).map_err(|error| error.sentence);
                let begun = match read.map(|read| read.map(|read| read.line.statement)) {
                    Ok(Some(Statement::Sweep(sweep))) => self.sweep(sweep, Until::Converged),
                    Ok(_) => Err("say what to vary, like loss 0%..50% by 10%".to_owned()),
                    Err(why) => Err(why),
                };
                if let (Err(why), Some(window)) = (begun, &mut self.experiments.sweep) {
                    window.text = text;
                    window.trouble = Some(why);
                    window.job = None;
                }
            }
            SweepAction::Run(goes) => {
                let window = self.experiments.sweep.as_mut();
                if let Some(job) = window.and_then(|window| window.job.as_mut()) {
                    job.is_running = goes;
                }
            }
            SweepAction::Show(outcome) => {
                if let Some(window) = &mut self.experiments.sweep {
                    window.outcome = outcome;
                }
            }
            SweepAction::Open(point) => {
                self.open_one_run(self.experiments.sweeping().map(|it| it.one_of(point)));
            }
        }
    }

    /// Repeats the sweep between the two values around the limit, if it can be found more precisely.
    fn find_limit(&mut self) {
        let closer = self.experiments.sweeping().and_then(SweepJob::closer);
        let finds = closer.is_some();
        if let Some(text) = closer {
            self.act_on_sweep(SweepAction::Begin(text));
        }
        if let Some(window) = &mut self.experiments.sweep {
            window.finds = finds;
        }
    }

    /// Opens one run of an experiment in the playground.
    pub(super) fn open_one_run(&mut self, text: Option<String>) {
        let text = text.unwrap_or_default();
        let written = self.address_link.clone();
        let from = super::opening::OpenedFrom::File("that run".to_owned());
        self.begin_opening(Loader::file("run.txt", &text), from, written);
    }

    pub(super) fn act_on_papers(&mut self, action: PapersAction) {
        self.experiments.frame_ms = 0.0;
        match action {
            PapersAction::Choose(table) => {
                self.experiments.papers = Some(Job::of(Papers::of(table)));
            }
            PapersAction::Run(goes) => {
                if let Some(papers) = &mut self.experiments.papers {
                    papers.is_running = goes;
                }
            }
            PapersAction::Open(row) => {
                let papers = self.experiments.papers.as_ref();
                self.open_one_run(papers.map(|papers| papers.work.script(row)));
            }
        }
    }

    /// Returns the action of a presentation remote's key at the crowd: it starts the rumor, or shows the code.
    pub(super) fn crowd_key(&self, key: &str, focus: Focus) -> Option<Action> {
        let is_asking = self.experiments.crowd.as_ref()?.job.is_none();
        let start = CrowdAction::Begin(CrowdConditions::default());
        match key {
            "b" if self.mode.is_presenting && focus != Focus::Field => {
                Some(Action::Dialog(Some(Dialog::Code)))
            }
            "PageDown" if is_asking => Some(Action::Crowd(start)),
            _ => None,
        }
    }

    pub(super) fn act_on_crowd(&mut self, action: CrowdAction) {
        self.experiments.frame_ms = 0.0;
        let Some(window) = &mut self.experiments.crowd else {
            return;
        };
        match action {
            CrowdAction::Begin(given) => {
                window.job = Some(Job::of(Crowds {
                    given,
                    ..Crowds::default()
                }));
            }
            CrowdAction::Open(size) => {
                let job = window.job.as_ref();
                let text = job.map(|job| job.work.given.scenario(&SIZES[size]));
                self.open_one_run(text);
            }
        }
    }

    pub(super) fn act_on_contest(&mut self, action: ContestAction) {
        let Some(contest) = &mut self.experiments.contest else {
            return;
        };
        match action {
            ContestAction::Run(goes) => contest.is_running = goes,
            ContestAction::Open(at) => {
                let entrant = contest.work.entrants().get(at);
                let line = entrant.map(|entrant| format!("protocol {}", entrant.choice));
                if let Some(example) = self.example_for_contest() {
                    self.begin(example);
                }
                self.act(Action::View(View::Compare));
                if let Some(line) = line {
                    self.act(Action::Runs(RunAction::Vary(Side::Other, line)));
                }
            }
        }
    }

    /// Repeats a sweep that searches for the limit, once it is done.
    pub(super) fn find_limit_again(&mut self) {
        let sweep = self.experiments.sweep.as_ref();
        if self.experiment_in_sight() == Some(Dialog::Sweep)
            && sweep.is_some_and(|window| window.finds)
        {
            self.find_limit();
        }
    }
}
