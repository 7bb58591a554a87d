//! Experiments in windows: published tables, protocol comparisons, and sweeps, computed
//! between frames.

use super::App;
use crate::check::safety::LINK;
use crate::command::{Statement, Sweep, Until, parse};
use crate::components::check::SafetyWindow;
use crate::components::experiments::crowd::CrowdWindow;
use crate::components::experiments::sweep::SweepWindow;
use crate::experiments::crowd::{Crowds, SIZES};
use crate::experiments::job::{AnyJob, Job};
use crate::experiments::papers::Papers;
use crate::experiments::protocol_comparison::ProtocolComparison;
use crate::experiments::sweep::{Grid, SweepJob};
use crate::page::action::{
    Action, ContestAction, CrowdAction, Dialog, PapersAction, Place, RunAction, SafetyAction, Side,
    SweepAction, View,
};
use crate::scenario::loader::Loader;

/// The experiments, and their timing.
#[derive(Default)]
pub(super) struct Experiments {
    pub(super) papers: Option<Job<Papers>>,
    pub(super) contest: Option<Job<ProtocolComparison>>,
    pub(super) sweep: Option<SweepWindow>,
    pub(super) safety: Option<SafetyWindow>,
    pub(super) crowd: Option<CrowdWindow>,
    /// The time of the last frame of the job; 0 if it has just begun.
    frame_ms: f64,
}

impl Experiments {
    /// Returns the job of an open window.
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

impl App {
    /// Starts the experiments of a window when it opens, and stops them when it closes: the room may
    /// have changed by the next time.
    pub(super) fn open_experiments(&mut self, dialog: Option<Dialog>) {
        self.experiments.frame_ms = 0.0;
        self.experiments.contest = None;
        self.experiments.crowd = None;
        match dialog {
            Some(Dialog::Papers) => {
                self.session.pause();
                let papers = &mut self.experiments.papers;
                papers.get_or_insert_with(|| Job::of(Papers::of(0)));
            }
            Some(Dialog::Contest) => {
                self.session.pause();
                let live = self.session.history.current().live();
                let contest = ProtocolComparison::of(live.recording());
                self.experiments.contest = Some(Job::of(contest));
            }
            Some(Dialog::Sweep) => {
                self.session.pause();
                let of = self.run_and_commands();
                let sweep = self.experiments.sweep.get_or_insert_default();
                if sweep.of != of {
                    // Those results belong to another room.
                    sweep.job = None;
                    sweep.of = of;
                }
            }
            Some(Dialog::Crowd) => {
                self.session.pause();
                self.experiments.crowd = Some(CrowdWindow::default());
            }
            _ => {}
        }
    }

    pub(super) fn open_check(&mut self) {
        self.experiments.frame_ms = 0.0;
        self.experiments.safety.get_or_insert_default();
    }

    /// Returns the experiment that is in sight, by the name of its dialog.
    pub(super) fn experiment_in_sight(&self) -> Option<Dialog> {
        let check = (self.place() == Place::Check).then_some(Dialog::Safety);
        self.windows.dialog.or(check)
    }

    /// Identifies the current run and the number of its commands.
    fn run_and_commands(&self) -> (u32, usize) {
        let run = self.session.history.current();
        let commands = run.live().commands().len() + run.left();
        (run.id.0, commands)
    }

    /// Opens the sweep window and starts a sweep over this room.
    pub(super) fn sweep(&mut self, sweep: Sweep, until: Until) -> Result<(), String> {
        let address = self.session.link_to_sweep(&sweep);
        let written = sweep.to_string();
        let run = self.session.history.current();
        let grid = Grid::of_recording(run.recording(), sweep, until)?;
        self.windows.dialog = Some(Dialog::Sweep);
        self.open_experiments(self.windows.dialog);
        if let Some(window) = &mut self.experiments.sweep {
            window.text = written.trim_start_matches("sweep ").to_owned();
            window.address = format!("{}#{address}", super::browser::address());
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

    /// Closes the window and opens one of its runs.
    fn open_one_run(&mut self, text: Option<String>) {
        let text = text.unwrap_or_default();
        self.windows.dialog = None;
        let written = self.written.clone();
        let from = super::sharing::OpenedFrom::File("that run".to_owned());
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

    pub(super) fn act_on_safety(&mut self, action: SafetyAction) {
        self.experiments.frame_ms = 0.0;
        let Some(window) = &mut self.experiments.safety else {
            return;
        };
        match action {
            SafetyAction::Begin(question) => {
                let (read, safety) = question.check();
                let address = super::browser::address();
                *window = SafetyWindow {
                    address: format!("{address}#{LINK}{}", question.link()),
                    question,
                    read: read.ok(),
                    trouble: safety.as_ref().err().cloned(),
                    job: safety.ok().map(Job::of),
                };
            }
            SafetyAction::Run(goes) => {
                if let Some(job) = &mut window.job {
                    job.is_running = goes;
                }
            }
            SafetyAction::Open(point, trouble) => {
                let job = window.job.as_ref();
                let text = job.map(|job| job.work.example(point, trouble));
                self.open_one_run(text);
            }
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
                self.windows.dialog = None;
                self.experiments.contest = None;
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
        if self.windows.dialog == Some(Dialog::Sweep) && sweep.is_some_and(|own| own.finds) {
            self.find_limit();
        }
    }
}
