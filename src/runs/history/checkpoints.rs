//! Checkpoints: copies of a run for going back, and the choice of which to drop when memory is short.

use std::collections::BTreeSet;
use std::rc::Rc;

use super::{CheckpointUsage, History};
use crate::base::time::SimTime;
use crate::simulation::{CompactRun, Simulation};

/// The most checkpoints of a run.
pub(crate) const CHECKPOINTS_MAX: usize = 512;
/// The most bytes that the checkpoints of all runs of a session may take together; shared data counts
/// once.
pub(crate) const CHECKPOINTS_BYTES_MAX: usize = 100_000_000;
/// That limit for the smallest rooms, in bytes.
pub(crate) const CHECKPOINTS_BYTES_LEAST: usize = 12_000_000;
/// In between, the limit is this many times the size of the room: with more checkpoints of a small room,
/// going back would hardly be faster.
pub(super) const ROOMS_OF_COPIES: usize = 48;
/// The least number of journal entries in a checkpoint. The whole journal would be most of its size.
pub(super) const ENTRIES_OF_A_COPY: u64 = 32;
/// The least number of entries that a run resumed from a checkpoint keeps. Usually the live run still
/// has more, and they are copied from there.
pub(crate) const ENTRIES_KEPT: u64 = 4_096;
/// The least number of steps between checkpoints at first. It grows as checkpoints are dropped. With
/// this value a browser can replay to any instant of ten minutes with fifty nodes within a frame.
pub(super) const SPACING: u64 = 700;
/// Additional steps between checkpoints for each node, so that copying takes at most a fifth of the
/// time.
pub(super) const STEPS_PER_NODE: u64 = 24;
/// Messages in flight per additional step between checkpoints.
pub(super) const FLIGHTS_PER_STEP: u64 = 2;
/// The number of messages in flight that fit the processor's cache. Each further one takes longer to copy, and adds
/// [`STEPS_PER_FURTHER_FLIGHT`].
const FLIGHTS_IN_CACHE: u64 = 4_000;
const STEPS_PER_FURTHER_FLIGHT: u64 = 2;
/// The most steps that those further messages add. A browser replays them within a frame.
const FURTHER_STEPS_MAX: u64 = 16_000;

/// The checkpoints of a run, in order of steps; the first is its beginning.
#[derive(Clone, Debug)]
pub(super) struct Checkpoints {
    /// The beginning, restored and ready to run.
    pub(super) beginning: Rc<Simulation>,
    pub(super) copies: Vec<Checkpoint>,
    pub(super) spacing: u64,
    pub(super) bytes: usize,
    /// The size of the room in the last checkpoint, without its journal, in bytes.
    pub(super) room: usize,
    /// The number of steps after which the next checkpoint is due.
    pub(super) due: u64,
}

/// A copy of a run, shared by all runs that forked off later.
#[derive(Clone, Debug)]
pub(super) struct Checkpoint {
    pub(super) copy: Rc<CompactRun>,
    /// Its size without what it shares with the one before it, in bytes.
    pub(super) bytes: usize,
}

impl Checkpoints {
    pub(super) fn new(beginning: &mut Simulation) -> Self {
        let mut checkpoints = Self {
            beginning: Rc::new(
                CompactRun::new(beginning, ENTRIES_OF_A_COPY, ENTRIES_KEPT).restored(),
            ),
            copies: Vec::new(),
            spacing: SPACING,
            bytes: 0,
            room: 0,
            due: 0,
        };
        checkpoints.add(beginning);
        checkpoints
    }

    pub(super) fn add(&mut self, simulation: &mut Simulation) {
        let copy = CompactRun::new(simulation, ENTRIES_OF_A_COPY, ENTRIES_KEPT);
        let last = self.copies.last();
        let bytes = copy.heap_bytes_beside(last.map(|last| &*last.copy));
        self.bytes += bytes;
        self.room = copy.heap_bytes_of_room();
        self.due = simulation.steps() + self.spacing.max(steps_worth_a_copy(simulation));
        self.copies.push(Checkpoint {
            copy: Rc::new(copy),
            bytes,
        });
    }

    /// Adds a checkpoint if one is due; returns whether it did.
    pub(super) fn keep(&mut self, simulation: &mut Simulation) -> bool {
        // A checkpoint must be at the very time of its last step, because a seek to that step goes
        // there.
        if simulation.steps() < self.due || !simulation.is_at_last_step() {
            return false;
        }
        self.add(simulation);
        while self.copies.len() > CHECKPOINTS_MAX {
            let Some(copy) = self.most_redundant() else {
                break;
            };
            self.remove(&copy);
        }
        true
    }

    /// Returns the checkpoint that leaves the smallest gap when it is dropped; never the first or the
    /// last.
    pub(super) fn most_redundant(&self) -> Option<Rc<CompactRun>> {
        let neighbours = self.copies.windows(3);
        let gap = |with: &&[Checkpoint]| with[2].copy.steps() - with[0].copy.steps();
        let least = neighbours.min_by_key(gap)?;
        Some(Rc::clone(&least[1].copy))
    }

    /// Drops a checkpoint, if it is here and neither the first nor the last.
    pub(super) fn remove(&mut self, copy: &Rc<CompactRun>) {
        let is_it = |kept: &Checkpoint| Rc::ptr_eq(&kept.copy, copy);
        let place = self.copies.iter().position(is_it);
        let last = self.copies.len() - 1;
        let Some(place) = place.filter(|place| (1..last).contains(place)) else {
            return;
        };
        let gone = self.copies.remove(place);
        let [.., before, after] = &mut self.copies[..=place] else {
            unreachable!("BUG: the first copy and the last stay");
        };
        // The next one now has to account for what it shared with the dropped one only.
        let bytes = after.copy.heap_bytes_beside(Some(&before.copy));
        self.bytes = self.bytes + bytes - gone.bytes - after.bytes;
        after.bytes = bytes;
        let whole = self.copies[last - 1].copy.steps() - self.copies[0].copy.steps();
        self.spacing = self.spacing.max(whole / (last as u64 - 1));
    }

    /// Returns the last checkpoint whose time and steps `is_early` accepts; the first is always
    /// accepted.
    pub(super) fn before(&self, is_early: impl Fn(SimTime, u64) -> bool) -> &CompactRun {
        let is_early = |kept: &Checkpoint| is_early(kept.copy.now(), kept.copy.steps());
        let after = self.copies.partition_point(is_early);
        &self.copies[after.saturating_sub(1)].copy
    }

    /// Returns the most bytes that checkpoints may take in a room of this size.
    pub(super) fn bytes_max(&self) -> usize {
        let rooms = self.room.saturating_mul(ROOMS_OF_COPIES);
        rooms.clamp(CHECKPOINTS_BYTES_LEAST, CHECKPOINTS_BYTES_MAX)
    }

    /// Returns the widest gap between checkpoints, or between the last one and `end`, in steps.
    pub(super) fn apart(&self, end: u64) -> u64 {
        let steps = self.copies.iter().map(|kept| kept.copy.steps());
        let next = steps.clone().skip(1).chain([end]);
        let gaps = steps.zip(next).map(|(one, next)| next.saturating_sub(one));
        gaps.max().unwrap_or(0)
    }
}

/// Returns the number of steps beside which a copy of the run takes little time.
fn steps_worth_a_copy(simulation: &Simulation) -> u64 {
    let nodes = simulation.members().len() as u64;
    let flights = simulation.network().in_flight() as u64;
    let further_steps = flights.saturating_sub(FLIGHTS_IN_CACHE) * STEPS_PER_FURTHER_FLIGHT;
    nodes * STEPS_PER_NODE + flights / FLIGHTS_PER_STEP + further_steps.min(FURTHER_STEPS_MAX)
}

impl History {
    /// Returns the memory used by checkpoints.
    pub(crate) fn held(&self) -> CheckpointUsage {
        let run = self.current();
        CheckpointUsage {
            copies: run.checkpoints.copies.len(),
            apart: run.checkpoints.apart(run.live().steps()),
            bytes: self.copies_bytes(),
            bytes_max: run.checkpoints.bytes_max(),
        }
    }

    /// Returns the bytes taken by the checkpoints of all runs; shared ones count once.
    fn copies_bytes(&self) -> usize {
        if let [run] = self.runs.as_slice() {
            return run.checkpoints.bytes;
        }
        let mut counted = BTreeSet::new();
        let kept = self.runs.iter().flat_map(|run| &run.checkpoints.copies);
        let kept = kept.filter(|kept| counted.insert(Rc::as_ptr(&kept.copy)));
        kept.map(|kept| kept.bytes).sum()
    }

    /// Keeps a checkpoint of the current run if one is due.
    pub(super) fn keep_checkpoint(&mut self) {
        let run = self.current_mut();
        if run.checkpoints.keep(&mut run.live.simulation) {
            self.fit_memory();
        }
    }

    /// Drops checkpoints of the run that has most of them until all fit the limit. The first and the
    /// last checkpoint of each run stay.
    pub(super) fn fit_memory(&mut self) {
        let bytes_max = self.current().checkpoints.bytes_max();
        while self.copies_bytes() > bytes_max {
            let runs = self.runs.iter().map(|run| &run.checkpoints);
            let most = runs
                .filter(|checkpoints| checkpoints.copies.len() > 2)
                .max_by_key(|checkpoints| checkpoints.bytes);
            let Some(copy) = most.and_then(Checkpoints::most_redundant) else {
                return;
            };
            // A shared checkpoint takes memory until every run has dropped it.
            for run in &mut self.runs {
                run.checkpoints.remove(&copy);
            }
        }
    }
}
