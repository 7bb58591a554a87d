//! Long work in numbered pieces: the result does not depend on who computes them or in which order.
//!
//! Outcomes are merged in order of their numbers, so that the state after so many pieces is the same
//! with any number of workers.

use std::collections::VecDeque;
use std::rc::Rc;

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::base::time_slice::in_slices;

/// A job that splits into pieces, each a function of the job and the piece's number alone.
pub(crate) trait JobSpec: Sized {
    /// The name of this kind of job in its order text.
    const KIND: &'static str;
    /// The state of a piece in progress.
    type Piece;
    /// The result of a piece.
    type Outcome: Serialize + DeserializeOwned;

    /// Returns a text from which a worker can compute the same pieces.
    fn order(&self) -> String;

    /// Parses such a text.
    ///
    /// # Errors
    /// One sentence if it is invalid.
    fn ordered(order: &str) -> Result<Self, String>;

    /// Returns whether the piece of that number is needed, given the outcomes merged so far.
    fn needs(&self, number: u64) -> bool;

    /// Starts a piece.
    fn begin(&self, number: u64) -> Self::Piece;

    /// Advances a piece for much less than a frame; returns its outcome once it is done.
    fn go_on(&self, piece: &mut Self::Piece) -> Option<Self::Outcome>;

    /// Merges the outcome of the next piece.
    fn take(&mut self, outcome: Self::Outcome);
}

/// A job in progress.
#[derive(Debug)]
pub(crate) struct Job<W: JobSpec> {
    /// The job, with the outcomes merged so far.
    pub work: W,
    /// Whether it is running; false if paused or done.
    pub is_running: bool,
    /// The time spent on it so far, in milliseconds.
    pub spent_ms: f64,
    order: Rc<str>,
    /// The number of pieces merged.
    done: u64,
    /// Outcomes that arrived before their turn, with their numbers, in order.
    early: VecDeque<(u64, W::Outcome)>,
    /// The piece being computed on this thread.
    here: Option<(u64, W::Piece)>,
}

/// A job whose pieces are computed by workers, or on this thread.
pub(crate) trait AnyJob {
    /// Returns the order text for workers: the same allocation for as long as it is the same job.
    fn order(&self) -> &Rc<str>;

    /// Returns the next piece that a worker should compute; `is_out` says which pieces workers already
    /// have. Drops the piece in progress on this thread.
    fn hand_out(&mut self, is_out: &dyn Fn(u64) -> bool) -> Option<u64>;

    /// Merges the outcome of a piece, in the JSON of [`JobRunner::make`].
    ///
    /// # Errors
    /// One sentence if the text is invalid.
    fn bring(&mut self, number: u64, outcome: &str) -> Result<(), String>;

    /// Computes pieces on this thread until `is_late` returns true or the job is done.
    fn go_on(&mut self, is_late: &dyn Fn() -> bool);

    /// Returns whether it is running; false if paused or done.
    fn is_running(&self) -> bool {
        true
    }

    /// Adds to the time spent on it, in milliseconds.
    fn spend(&mut self, _ms: f64) {}
}

impl<W: JobSpec> Job<W> {
    /// Starts a job.
    #[must_use]
    pub(crate) fn of(work: W) -> Self {
        Self {
            order: format!("{}\n{}", W::KIND, work.order()).into(),
            work,
            is_running: true,
            spent_ms: 0.0,
            done: 0,
            early: VecDeque::new(),
            here: None,
        }
    }

    /// Returns the number of pieces merged.
    pub(crate) fn done(&self) -> u64 {
        self.done
    }

    /// Returns whether the job is done.
    pub(crate) fn is_over(&self) -> bool {
        !self.work.needs(self.done)
    }

    /// Returns the index of an early outcome, or else where it belongs.
    fn place(&self, number: u64) -> Result<usize, usize> {
        self.early
            .binary_search_by_key(&number, |(piece, _)| *piece)
    }

    fn next(&self, is_out: &dyn Fn(u64) -> bool) -> Option<u64> {
        let free = |number: &u64| self.place(*number).is_err() && !is_out(*number);
        let mut needed = (self.done..).take_while(|number| self.work.needs(*number));
        needed.find(free)
    }

    /// Begins or advances a piece on this thread.
    fn slice(&mut self) {
        let Some((number, piece)) = &mut self.here else {
            let next = self.next(&|_| false);
            self.here = next.map(|number| (number, self.work.begin(number)));
            self.is_running = next.is_some();
            return;
        };
        if let Some(outcome) = self.work.go_on(piece) {
            let number = *number;
            self.here = None;
            self.take(number, outcome);
        }
    }

    /// Stores an outcome and merges all whose turn has come.
    fn take(&mut self, number: u64, outcome: W::Outcome) {
        if number >= self.done
            && let Err(place) = self.place(number)
        {
            self.early.insert(place, (number, outcome));
        }
        while !self.is_over()
            && let Some((_, outcome)) = self.early.pop_front_if(|(piece, _)| *piece == self.done)
        {
            self.work.take(outcome);
            self.done += 1;
        }
        self.is_running &= !self.is_over();
    }
}

impl<W: JobSpec> AnyJob for Job<W> {
    fn order(&self) -> &Rc<str> {
        &self.order
    }

    fn hand_out(&mut self, is_out: &dyn Fn(u64) -> bool) -> Option<u64> {
        self.here = None;
        self.next(is_out)
    }

    fn bring(&mut self, number: u64, outcome: &str) -> Result<(), String> {
        let outcome = serde_json::from_str(outcome).map_err(|why| why.to_string())?;
        self.take(number, outcome);
        Ok(())
    }

    fn go_on(&mut self, is_late: &dyn Fn() -> bool) {
        if self.is_running && !is_late() {
            in_slices(is_late, || {
                self.slice();
                (!self.is_running).then_some(())
            });
        }
    }

    fn is_running(&self) -> bool {
        self.is_running
    }

    fn spend(&mut self, ms: f64) {
        self.spent_ms += ms;
    }
}

/// A worker's side of a job.
pub(crate) trait JobRunner {
    /// Computes a piece; returns its outcome as JSON.
    fn make(&self, number: u64) -> String;
}

impl<W: JobSpec> JobRunner for W {
    fn make(&self, number: u64) -> String {
        let mut piece = self.begin(number);
        loop {
            if let Some(outcome) = self.go_on(&mut piece) {
                let text = serde_json::to_string(&outcome);
                return text.expect("BUG: an outcome is numbers and texts");
            }
        }
    }
}
