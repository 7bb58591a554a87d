//! The cost of one call of a script: its work, the data that it copies, and its use of the stack.
//!
//! Work is in nanoseconds of a usual machine and sizes are in bytes, but both are computed from counts. They are the same everywhere.

use std::cell::{Cell, OnceCell, RefCell};
use std::collections::BTreeSet;
use std::rc::Rc;

use rhai::{Array, Blob, Dynamic, EvalAltResult, FnPtr, ImmutableString, Map, Position};

use super::{Done, ITEMS_MAX, Mistake, STEP_WORK, TEXT_MAX, place};

/// The most work of one call.
pub(super) const WORK_MAX: u64 = 200_000_000;
/// The most bytes that one call copies. It cannot occupy more than that.
const COPIED_MAX: u64 = 128_000_000;
/// The most bytes of one value.
const VALUE_MAX: u64 = 8_000_000;
/// How deep lists, maps and curried arguments may be nested. Each level takes a piece of the stack to copy, compare, print or drop.
const LEVELS_MAX: u64 = 100;
/// The most nesting of statements and expressions in all functions that have not returned. The page has a stack of 1 MB.
const STACK_MAX: u64 = 640;
/// The work of calling a function from one of Rhai's own, as `map` or `to_string` do for each item.
const CALLBACK_WORK: u64 = 400;
/// The length from which the work on a text in a list or map grows with it.
const LONG_TEXT: u64 = 1_000;

/// A limit of a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Limit {
    Work,
    Copied,
    Value,
    Levels,
    Stack,
}

impl Limit {
    fn sentence(self) -> String {
        match self {
            Self::Work => format!(
                "stopped after the work of {} million steps; long lists and texts take many, so use fewer or shorter ones",
                WORK_MAX / STEP_WORK / 1_000_000
            ),
            Self::Copied => format!(
                "one call copies more than {} MB of lists, maps and texts; use fewer or shorter ones",
                COPIED_MAX / 1_000_000
            ),
            Self::Value => format!(
                "a value is larger than {} MB; does it contain copies of itself?",
                VALUE_MAX / 1_000_000
            ),
            Self::Levels => format!(
                "a value is nested more than {LEVELS_MAX} deep; does it contain copies of itself?"
            ),
            Self::Stack => format!(
                "calls, blocks and brackets are nested more than {STACK_MAX} deep; does a function call itself without end?"
            ),
        }
    }
}

/// The size of a value, and the work of reading all of it.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Size {
    pub(super) bytes: u64,
    work: u64,
    levels: u64,
}

/// Counts what the current call uses. Once it has exceeded a limit, each further step fails: some of Rhai's functions ignore errors.
#[derive(Debug, Default)]
pub(super) struct Meter {
    work: Cell<u64>,
    copied: Cell<u64>,
    stack: Cell<u64>,
    /// Rhai's number of the latest step.
    step: Cell<u64>,
    /// The latest known position in the script.
    pub(super) position: Cell<Position>,
    exceeded: Cell<Option<(Limit, Position)>>,
    /// The position at which Rhai has stopped the call at a limit of its own. Its error forgets that.
    pub(super) stopped_at: Cell<Option<Position>>,
    /// The latest position at which `this.books` may have changed.
    pub(super) books_changed_at: Cell<Option<Position>>,
    /// The warnings, one for each place.
    pub(super) warnings: RefCell<Vec<Mistake>>,
    /// The names of the engine's functions.
    pub(super) built_in: OnceCell<Rc<BTreeSet<String>>>,
}

impl Meter {
    /// Ends a call. Returns its work, the limit that it has exceeded, and the position at which it has ended.
    pub(super) fn finish(&self) -> (u64, Option<Mistake>, Position) {
        self.copied.take();
        self.step.take();
        let end = self.stopped_at.take().unwrap_or(self.position.take());
        let mistake = |(limit, at): (Limit, _)| Mistake::new(place(at), &limit.sentence());
        let work = self.work.take().min(WORK_MAX);
        (work, self.exceeded.take().map(mistake), end)
    }

    #[inline]
    fn check(&self, limit: Limit, is_within: bool) -> Done<()> {
        if is_within && self.exceeded.get().is_none() {
            Ok(())
        } else {
            Err(self.exceed(limit))
        }
    }

    #[cold]
    fn exceed(&self, limit: Limit) -> Box<EvalAltResult> {
        let (limit, at) = self.exceeded.get().unwrap_or((limit, self.position.get()));
        self.exceeded.set(Some((limit, at)));
        EvalAltResult::ErrorTerminated(Dynamic::UNIT, at).into()
    }

    pub(super) fn work(&self, work: u64) -> Done<()> {
        self.work.set(self.work.get().saturating_add(work));
        self.check(Limit::Work, self.work.get() <= WORK_MAX)
    }

    /// Counts the step with that number. Rhai forgets the steps of a callback, so that the numbers begin again for the next.
    pub(super) fn step(&self, number: u64) -> Done<()> {
        let is_callback = number <= self.step.replace(number);
        self.work(STEP_WORK + u64::from(is_callback) * CALLBACK_WORK)
    }

    /// Notes that steps were taken back.
    pub(super) fn rewind_to(&self, number: u64) {
        self.step.set(number);
    }

    /// Counts reading a value, so many times.
    pub(super) fn read(&self, value: &Dynamic, times: u64) -> Done<Size> {
        let size = self.size(value);
        self.check(Limit::Levels, size.levels <= LEVELS_MAX)?;
        self.check(Limit::Value, size.bytes <= VALUE_MAX)?;
        self.work(size.work.saturating_mul(times))?;
        Ok(size)
    }

    /// Counts so many copies of a value.
    pub(super) fn copy(&self, value: &Dynamic, times: u64) -> Done<()> {
        let size = self.read(value, times)?;
        self.allocate(size.bytes.saturating_mul(times))
    }

    /// Counts new data.
    pub(super) fn allocate(&self, bytes: u64) -> Done<()> {
        self.copied.set(self.copied.get().saturating_add(bytes));
        self.check(Limit::Copied, self.copied.get() <= COPIED_MAX)?;
        self.work(bytes / 8)
    }

    /// Runs the body of a function that is nested so deep.
    pub(super) fn nested<T>(&self, depth: u64, run: impl FnOnce() -> Done<T>) -> Done<T> {
        let outer = self.stack.get();
        self.check(Limit::Stack, outer + depth <= STACK_MAX)?;
        self.stack.set(outer + depth);
        let done = run();
        self.stack.set(outer);
        done
    }

    /// Returns the bytes of a value outside a call, or the sentence for one that is nested too deep.
    pub(super) fn bytes_of(&self, value: &Dynamic) -> Result<u64, String> {
        let Size { bytes, levels, .. } = self.size(value);
        let is_within = levels <= LEVELS_MAX;
        is_within
            .then_some(bytes)
            .ok_or_else(|| Limit::Levels.sentence())
    }

    /// Returns the size of a value. Unlike Rhai's own measure it includes keys, curried arguments and streams of characters.
    pub(super) fn size(&self, value: &Dynamic) -> Size {
        let mut size = Size::default();
        self.add(value, 0, &mut size);
        size
    }

    fn add(&self, value: &Dynamic, level: u64, size: &mut Size) {
        // Printing and comparing go through a value again at each level.
        let rate = 1 + level.saturating_sub(2);
        size.levels = size.levels.max(level);
        if value.is_int() || level > LEVELS_MAX {
            return;
        }
        // Unlike `as_array_ref` and its like, `read_lock` does not look up the name of another type.
        if let Some(text) = value.read_lock::<ImmutableString>() {
            size.add_text(&text, level == 0, rate);
        } else if let Some(list) = value.read_lock::<Array>() {
            size.bytes += 48 + 16 * list.len() as u64;
            size.work += rate * (10 + 4 * list.len() as u64);
            if !list.is_empty() {
                size.levels = size.levels.max(level + 1);
            }
            let rate = 1 + level.saturating_sub(1);
            for item in list.iter() {
                // Most long lists are of IDs.
                match item.read_lock::<ImmutableString>() {
                    Some(text) => size.add_text(&text, false, rate),
                    None => self.add(item, level + 1, size),
                }
            }
        } else if let Some(map) = value.read_lock::<Map>() {
            // The smallest tree has room for eleven entries.
            size.bytes += 480 + 32 * map.len() as u64;
            size.work += rate * (20 + 10 * map.len() as u64);
            for (key, item) in map.iter() {
                size.add_text(key, false, rate);
                self.add(item, level + 1, size);
            }
        } else if let Some(pointer) = value.read_lock::<FnPtr>() {
            let mut curried = Size::default();
            for item in pointer.iter_curry() {
                curried.bytes += 16;
                self.add(item, level + 1, &mut curried);
            }
            // `map` and its like copy the arguments for each item. Only a function of the script counts them itself.
            let names = self.built_in.get();
            let is_built_in = names.is_some_and(|names| names.contains(pointer.fn_name()));
            let times = if is_built_in { ITEMS_MAX as u64 } else { 1 };
            size.add_text(pointer.fn_name(), false, rate);
            size.bytes += (64 + curried.bytes * times).min(2 * VALUE_MAX);
            size.work += 20 + curried.work;
            size.levels = size.levels.max(curried.levels);
        } else if let Some(bytes) = value.read_lock::<Blob>() {
            size.bytes += 48 + bytes.len() as u64;
            size.work += bytes.len() as u64;
        } else if value.is_variant() && value.type_name().ends_with("CharsStream") {
            // Its length cannot be read.
            size.bytes += 4 * TEXT_MAX as u64;
        }
    }
}

impl Size {
    fn add_text(&mut self, text: &str, is_whole_value: bool, rate: u64) {
        let length = text.len() as u64;
        self.bytes += 32 + length;
        if is_whole_value || length > LONG_TEXT {
            self.work += 2 * length;
        }
        self.work += (rate - 1) * length / 2;
    }
}
