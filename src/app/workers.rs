//! Runs long jobs in web workers, or between two frames on the page while there are none.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{MessageEvent, Worker};

use super::browser::{self, window};
use crate::experiments::job::AnyJob;

/// The most workers: each has a memory of its own.
const WORKERS_MAX: f64 = 8.0;
/// The number of frames after which workers are started: for shorter jobs they would come too late.
const FRAMES_OF_SHORT: u32 = 3;
/// The least number of pieces queued for a worker, so that it is busy while the page is drawn.
const AHEAD_MIN: usize = 2;
/// The number of pieces queued for each one completed since the last frame: frames are not evenly spaced.
const AHEAD_PER_DONE: usize = 3;

/// The pool of workers. It lives as long as one job, which frees the workers' memory at the end.
#[derive(Default)]
pub(super) struct WorkerPool {
    /// The text that describes the current job to the workers.
    order: Option<Rc<str>>,
    frames: u32,
    workers: Vec<WorkerHandle>,
    /// Whether the browser offers no workers, or they have failed.
    is_alone: bool,
}

/// A worker and its queue.
struct WorkerHandle {
    worker: Worker,
    /// Its answers since the last frame; `None` means that it has failed.
    answers: Rc<RefCell<Vec<Option<String>>>>,
    /// Whether it has answered that it is ready.
    is_ready: bool,
    /// Pieces sent to it and not completed, in order.
    pending: VecDeque<u64>,
    /// The number of pieces that its queue should hold.
    ahead: usize,
    /// Kept because they stop listening when dropped.
    _listeners: [EventListener; 2],
}

impl WorkerPool {
    /// Advances a job: collects outcomes and sends new pieces to the workers, or computes pieces on the page
    /// until `is_late` returns true.
    pub(super) fn advance(&mut self, work: &mut dyn AnyJob, is_late: &dyn Fn() -> bool) {
        let order = work.order();
        if !self
            .order
            .as_ref()
            .is_some_and(|current| Rc::ptr_eq(current, order))
        {
            self.close();
            self.order = Some(Rc::clone(order));
        }
        self.frames += 1;
        if self.frames == FRAMES_OF_SHORT && !self.is_alone {
            let cores = window().navigator().hardware_concurrency();
            // If the browser reports no number, one core is assumed.
            let cores = (cores.clamp(1.0, WORKERS_MAX) as usize).max(1);
            self.workers = (0..cores)
                .map_while(|_| WorkerHandle::start(order))
                .collect();
            self.is_alone = self.workers.is_empty();
        }
        let before = self.workers.len();
        self.workers
            .retain_mut(|worker| worker.collect_outcomes(work));
        self.is_alone |= before > 0 && self.workers.is_empty();
        if !self.workers.iter().any(|worker| worker.is_ready) {
            return work.go_on(is_late);
        }
        // One at a time, so that the pieces needed first are started first.
        while let Some(idle) = self.idle() {
            let is_out = |number| {
                self.workers
                    .iter()
                    .any(|worker| worker.pending.contains(&number))
            };
            let Some(number) = work.hand_out(&is_out) else {
                break;
            };
            self.workers[idle].send(number);
        }
    }

    /// Returns the ready worker with the shortest queue, if that is too short.
    fn idle(&self) -> Option<usize> {
        let ready = self.workers.iter().enumerate();
        let idle =
            ready.filter(|(_, worker)| worker.is_ready && worker.pending.len() < worker.ahead);
        idle.min_by_key(|(_, worker)| worker.pending.len())
            .map(|(place, _)| place)
    }

    /// Terminates all workers; their unfinished pieces are computed again later.
    pub(super) fn close(&mut self) {
        self.order = None;
        self.frames = 0;
        self.workers.clear();
    }
}

impl WorkerHandle {
    /// Starts a worker with a job; `None` if the browser does not allow it.
    fn start(order: &str) -> Option<Self> {
        let worker: Worker = browser::call("startWorker")?;
        let answers = Rc::<RefCell<Vec<_>>>::default();
        let received = Rc::clone(&answers);
        let failed = Rc::clone(&answers);
        let listeners = [
            EventListener::new(&worker, "message", move |event| {
                let data = event.dyn_ref().map(MessageEvent::data);
                received
                    .borrow_mut()
                    .push(data.and_then(|data| data.as_string()));
            }),
            EventListener::new(&worker, "error", move |_| failed.borrow_mut().push(None)),
        ];
        worker.post_message(&order.into()).ok()?;
        Some(Self {
            worker,
            answers,
            is_ready: false,
            pending: VecDeque::new(),
            ahead: AHEAD_MIN,
            _listeners: listeners,
        })
    }

    /// Collects its outcomes; returns whether it still works.
    fn collect_outcomes(&mut self, work: &mut dyn AnyJob) -> bool {
        let answers = self.answers.take();
        let done = answers.len();
        for answer in answers {
            let Some(answer) = answer else {
                return false;
            };
            if !std::mem::replace(&mut self.is_ready, true) {
                continue;
            }
            let number = self.pending.pop_front();
            if number.is_none_or(|number| work.bring(number, &answer).is_err()) {
                return false;
            }
        }
        // Adapts slowly, so that a single short frame does not empty the queue.
        self.ahead = (self.ahead - self.ahead / 8)
            .max(done * AHEAD_PER_DONE)
            .max(AHEAD_MIN);
        true
    }

    fn send(&mut self, number: u64) {
        // Numbers and texts can always be sent.
        let _ = self.worker.post_message(&(number as f64).into());
        self.pending.push_back(number);
    }
}

impl Drop for WorkerHandle {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}
