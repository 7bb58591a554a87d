//! Runs long jobs in web workers, or in time slices on the page while there are none.

use std::cell::RefCell;
use std::collections::{BTreeSet, VecDeque};
use std::rc::{Rc, Weak};

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Event, MessageEvent, Worker};

use super::browser::{self, window};
use super::waker::Waker;
use crate::runs::job::AnyJob;

/// The most workers: each has a memory of its own.
const WORKERS_MAX: f64 = 8.0;
/// The time slice in which workers are started: for shorter jobs they would come too late.
const FIRST_SHARED_SLICE: u32 = 3;
/// A worker's queue holds as many pieces as it has finished in this time, in milliseconds. That keeps it busy while the page draws.
const QUEUED_MS: f64 = 100.0;
/// The fewest and the most pieces in that queue.
const QUEUE_MIN: usize = 2;
const QUEUE_MAX: usize = 64;

/// The pool of workers. It lives as long as one job, which frees the workers' memory at the end.
#[derive(Default)]
pub(super) struct WorkerPool {
    /// Wakes the page when a worker answers.
    pub waker: Weak<Waker>,
    /// The text that describes the current job to the workers.
    order: Option<Rc<str>>,
    slices: u32,
    workers: Vec<WorkerHandle>,
    /// Whether the browser offers no workers, or they have failed.
    is_alone: bool,
}

/// A worker and its queue.
struct WorkerHandle {
    worker: Worker,
    inbox: Rc<RefCell<Inbox>>,
    /// Whether it has answered that it is ready.
    is_ready: bool,
    /// Pieces sent to it and not collected, in order.
    pending: VecDeque<u64>,
    /// The times of its answers within [`QUEUED_MS`] of the last one.
    answered_ms: VecDeque<f64>,
    /// Kept because they stop listening when dropped.
    _listeners: [EventListener; 2],
}

#[derive(Default)]
struct Inbox {
    /// The answers that have not been collected.
    answers: Vec<Answer>,
    /// The number of them that wakes the page: half the worker's queue. Waking it for each small piece would slow the job down.
    wakes_at: usize,
}

struct Answer {
    at_ms: f64,
    /// `None` if the worker has failed.
    text: Option<String>,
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
        self.slices += 1;
        if self.slices == FIRST_SHARED_SLICE && !self.is_alone {
            self.start_workers(order);
        }

        let before = self.workers.len();
        self.workers
            .retain_mut(|worker| worker.collect_outcomes(work));
        self.is_alone |= before > 0 && self.workers.is_empty();

        if !work.is_running() {
            // The job's next stage must not wait for pieces that are no longer needed.
            self.close();
        } else if self.workers.iter().any(|worker| worker.is_ready) {
            self.fill_queues(work);
        } else {
            work.go_on(is_late);
        }
    }

    fn start_workers(&mut self, order: &str) {
        let cores = window().navigator().hardware_concurrency();
        // If the browser reports no number, one core is assumed.
        let cores = (cores.clamp(1.0, WORKERS_MAX) as usize).max(1);
        self.workers = (0..cores)
            .map_while(|_| WorkerHandle::start(order, &self.waker))
            .collect();
        self.is_alone = self.workers.is_empty();
    }

    /// Sends one piece at a time to the worker with the shortest queue, so that the pieces needed first are started first.
    fn fill_queues(&mut self, work: &mut dyn AnyJob) {
        let pending = self.workers.iter().flat_map(|worker| &worker.pending);
        let mut out: BTreeSet<u64> = pending.copied().collect();
        loop {
            let hungry = self.workers.iter_mut().filter(|worker| worker.wants_more());
            let Some(worker) = hungry.min_by_key(|worker| worker.pending.len()) else {
                return;
            };
            let Some(number) = work.hand_out(&|number| out.contains(&number)) else {
                return;
            };
            worker.send(number);
            out.insert(number);
        }
    }

    /// Returns whether a worker is computing a piece, and so will wake the page.
    pub(super) fn awaits_answer(&self) -> bool {
        let mut workers = self.workers.iter();
        workers.any(|worker| worker.pending.len() > worker.inbox.borrow().answers.len())
    }

    /// Terminates all workers; their unfinished pieces are computed again later.
    pub(super) fn close(&mut self) {
        self.order = None;
        self.slices = 0;
        self.workers.clear();
    }
}

impl WorkerHandle {
    /// Starts a worker with a job; `None` if the browser does not allow it.
    fn start(order: &str, waker: &Weak<Waker>) -> Option<Self> {
        let worker: Worker = browser::call("startWorker")?;
        let inbox = Rc::<RefCell<Inbox>>::default();
        let listeners = ["message", "error"].map(|name| {
            let inbox = Rc::clone(&inbox);
            let waker = waker.upgrade();
            EventListener::new(&worker, name, move |event| {
                let answer = Answer::of(event);
                let has_failed = answer.text.is_none();
                let mut inbox = inbox.borrow_mut();
                inbox.answers.push(answer);
                if has_failed || inbox.answers.len() >= inbox.wakes_at {
                    waker.iter().for_each(|waker| waker.wake());
                }
            })
        });
        worker.post_message(&order.into()).ok()?;
        Some(Self {
            worker,
            inbox,
            is_ready: false,
            pending: VecDeque::new(),
            answered_ms: VecDeque::new(),
            _listeners: listeners,
        })
    }

    /// Collects its outcomes; returns whether it still works.
    fn collect_outcomes(&mut self, work: &mut dyn AnyJob) -> bool {
        for Answer { at_ms, text } in self.inbox.take().answers {
            let Some(text) = text else {
                return false;
            };
            if !std::mem::replace(&mut self.is_ready, true) {
                continue;
            }
            let number = self.pending.pop_front();
            if number.is_none_or(|number| work.bring(number, &text).is_err()) {
                return false;
            }
            self.answered_ms.push_back(at_ms);
            while self
                .answered_ms
                .pop_front_if(|ms| at_ms - *ms > QUEUED_MS)
                .is_some()
            {}
        }
        true
    }

    fn wants_more(&self) -> bool {
        self.is_ready && self.pending.len() < self.answered_ms.len().clamp(QUEUE_MIN, QUEUE_MAX)
    }

    fn send(&mut self, number: u64) {
        // Numbers and texts can always be sent.
        let _ = self.worker.post_message(&(number as f64).into());
        self.pending.push_back(number);
        self.inbox.borrow_mut().wakes_at = self.pending.len() / 2;
    }
}

impl Drop for WorkerHandle {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

impl Answer {
    /// Reads a worker's message or error.
    fn of(event: &Event) -> Self {
        let data = event.dyn_ref().map(MessageEvent::data);
        Self {
            at_ms: event.time_stamp(),
            text: data.and_then(|data| data.as_string()),
        }
    }
}
