//! The cost of one call of a script: its work, the data that it copies, and its use of the stack.
//!
//! Work is in nanoseconds of a usual machine and sizes are in bytes, but both are computed from counts. They are the same everywhere.

use std::cell::{Cell, OnceCell, RefCell};
use std::collections::BTreeSet;
use std::rc::Rc;

use rhai::{Array, Blob, Dynamic, EvalAltResult, FnPtr, ImmutableString, Map, Position};

use super::{ITEMS_MAX, Mistake, RhaiResult, STEP_WORK, TEXT_MAX, place};
use crate::base::english::grouped;
use crate::protocol::script::books::BooksChange;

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
/// The most bytes that a step adds to a value without a probe, by a small constant.
const STEP_BYTES: u64 = 100;
/// The most bytes that one of Rhai's functions makes of each byte of a text, as `split("")` does.
const TEXT_GROWTH: u64 = 64;
/// The number of items that a list moves for a unit of work.
const MOVED_PER_WORK: u64 = 32;

/// A limit of a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Limit {
    Work,
    Copied,
    Value,
    Text,
    List,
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
            Self::Text => format!(
                "a text is longer than {} kB; use shorter ones",
                TEXT_MAX / 1_000
            ),
            Self::List => format!(
                "a list has more than {} items; forget old ones",
                grouped(ITEMS_MAX as u64)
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
    /// The length of its longest text, and that of its longest list.
    longest_text: usize,
    longest_list: usize,
    /// The most bytes that a call of a function pointer in it makes, if no probe would see that.
    callback_bytes: u64,
}

/// What a call has used, and how it has ended.
pub(super) struct Usage {
    pub(super) work: u64,
    /// The most bytes by which it can have made `this` grow.
    pub(super) growth: u64,
    /// The limit that it has exceeded.
    pub(super) exceeded: Option<Mistake>,
    pub(super) end: Position,
    pub(super) books_change: Option<BooksChange>,
    /// The warnings, one for each place.
    pub(super) warnings: Vec<Mistake>,
}

/// Counts what the current call uses. Once it has exceeded a limit, each further step fails: some of Rhai's functions ignore errors.
#[derive(Debug, Default)]
pub(super) struct Meter {
    work: Cell<u64>,
    copied: Cell<u64>,
    stack: Cell<u64>,
    /// The number of steps, and Rhai's number of the latest.
    steps: Cell<u64>,
    latest_step: Cell<u64>,
    /// The most bytes and work that a callback can take without a probe, with the values seen so far.
    callback_bytes: Cell<u64>,
    callback_work: Cell<u64>,
    /// The latest known position in the script.
    pub(super) position: Cell<Position>,
    exceeded: Cell<Option<(Limit, Position)>>,
    /// The position at which Rhai has stopped the call at a limit of its own. Its error forgets that.
    pub(super) stopped_at: Cell<Option<Position>>,
    books_change: RefCell<Option<BooksChange>>,
    /// The warnings, one for each place.
    pub(super) warnings: RefCell<Vec<Mistake>>,
    /// The names of the engine's functions.
    pub(super) built_in: OnceCell<Rc<BTreeSet<String>>>,
}

impl Meter {
    /// Ends a call.
    pub(super) fn finish(&self) -> Usage {
        self.latest_step.take();
        self.callback_bytes.take();
        self.callback_work.take();
        let mistake = |(limit, at): (Limit, _)| Mistake::new(place(at), &limit.sentence());
        Usage {
            work: self.work.take().min(WORK_MAX),
            growth: self
                .copied
                .take()
                .saturating_add(STEP_BYTES * self.steps.take()),
            exceeded: self.exceeded.take().map(mistake),
            end: self.stopped_at.take().unwrap_or(self.position.take()),
            books_change: self.books_change.take(),
            warnings: self.warnings.take(),
        }
    }

    pub(super) fn is_built_in(&self, function: &str) -> bool {
        self.built_in
            .get()
            .is_some_and(|names| names.contains(function))
    }

    /// Notes that the row of `this.books` with that key may change now; any row without a key.
    pub(super) fn note_books_write(&self, key: Option<ImmutableString>) {
        let change = BooksChange::of(place(self.position.get()), key);
        change.add_to(&mut self.books_change.borrow_mut());
    }

    /// Fails if a limit is exceeded, now or earlier in the call.
    #[inline]
    pub(super) fn check(&self, limit: Limit, is_within: bool) -> RhaiResult<()> {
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

    pub(super) fn work(&self, work: u64) -> RhaiResult<()> {
        self.work.set(self.work.get().saturating_add(work));
        self.check(Limit::Work, self.work.get() <= WORK_MAX)
    }

    /// Counts the step with that number. Rhai forgets the steps of a callback, so that the numbers begin again for the next.
    pub(super) fn step(&self, number: u64) -> RhaiResult<()> {
        self.steps.set(self.steps.get() + 1);
        if number <= self.latest_step.replace(number) {
            self.allocate(self.callback_bytes.get())?;
            self.work(CALLBACK_WORK + self.callback_work.get())?;
        }
        self.work(STEP_WORK)
    }

    /// Notes that steps were taken back.
    pub(super) fn rewind_to(&self, number: u64) {
        self.latest_step.set(number);
    }

    /// Counts reading a value, so many times.
    pub(super) fn read(&self, value: &Dynamic, times: u64) -> RhaiResult<Size> {
        let size = self.size(value);
        self.check(Limit::Levels, size.levels <= LEVELS_MAX)?;
        self.check(Limit::Value, size.bytes <= VALUE_MAX)?;
        self.check(Limit::Text, size.longest_text <= TEXT_MAX)?;
        self.check(Limit::List, size.longest_list <= ITEMS_MAX)?;
        self.work(size.work.saturating_mul(times))?;
        self.callback_bytes
            .set(self.callback_bytes.get().max(size.callback_bytes));
        // `drain` and `retain` move the rest of the list for each item that they remove.
        self.callback_work.set(
            self.callback_work
                .get()
                .max(size.longest_list as u64 / MOVED_PER_WORK),
        );
        Ok(size)
    }

    /// Counts finding or changing a part of a value, which takes time only in a text.
    pub(super) fn look_up(&self, value: &Dynamic) -> RhaiResult<()> {
        if value.is_string() {
            self.copy(value, 1)
        } else {
            Ok(())
        }
    }

    /// Counts a method that does not look inside the items of a list or a map.
    pub(super) fn call_shallow(&self, value: &Dynamic, method: &str) -> RhaiResult<()> {
        if let Some(list) = value.read_lock::<Array>() {
            self.check(Limit::List, list.len() <= ITEMS_MAX)?;
            return self.work(list.len() as u64);
        }
        // A field with the name of the method is called in its place, and can have curried arguments.
        match value.read_lock::<Map>() {
            Some(map) => map.get(method).map_or(Ok(()), |field| self.copy(field, 1)),
            None => self.read(value, 1).map(drop),
        }
    }

    /// Counts a search through a list for a number, or for a text of that length.
    pub(super) fn search(&self, list: &Array, text_length: usize) -> RhaiResult<()> {
        self.work(list.len() as u64 * (4 + text_length as u64 / 64))
    }

    /// Counts so many copies of a value.
    pub(super) fn copy(&self, value: &Dynamic, times: u64) -> RhaiResult<()> {
        let size = self.read(value, times)?;
        self.allocate(size.bytes.saturating_mul(times))
    }

    /// Counts new data.
    pub(super) fn allocate(&self, bytes: u64) -> RhaiResult<()> {
        self.copied.set(self.copied.get().saturating_add(bytes));
        self.check(Limit::Copied, self.copied.get() <= COPIED_MAX)?;
        self.work(bytes / 8)
    }

    /// Runs the body of a function that is nested so deep.
    pub(super) fn nested<T>(
        &self,
        depth: u64,
        run: impl FnOnce() -> RhaiResult<T>,
    ) -> RhaiResult<T> {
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

    /// Returns the size of a value, which includes keys, curried arguments and streams of characters.
    pub(super) fn size(&self, value: &Dynamic) -> Size {
        let mut size = Size::default();
        self.add(value, 0, &mut size);
        size
    }

    /// Adds the size of a value that is nested so deep.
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
            size.longest_list = size.longest_list.max(list.len());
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
            self.add_pointer(&pointer, level, size);
        } else if let Some(bytes) = value.read_lock::<Blob>() {
            size.bytes += 48 + bytes.len() as u64;
            size.work += bytes.len() as u64;
            size.longest_text = size.longest_text.max(bytes.len());
        } else if value.is_variant() && value.type_name().ends_with("CharsStream") {
            // Its length cannot be read.
            size.bytes += 4 * TEXT_MAX as u64;
        }
    }

    fn add_pointer(&self, pointer: &FnPtr, level: u64, size: &mut Size) {
        let mut curried = Size::default();
        for item in pointer.iter_curry() {
            curried.bytes += 16;
            self.add(item, level + 1, &mut curried);
        }
        // `map` and its like copy the arguments for each item. Only a function of the script counts them itself.
        if self.is_built_in(pointer.fn_name()) {
            let made = curried.bytes + TEXT_GROWTH * curried.longest_text as u64;
            size.callback_bytes = size.callback_bytes.max(made);
        }
        size.callback_bytes = size.callback_bytes.max(curried.callback_bytes);
        size.bytes += 96 + pointer.fn_name().len() as u64 + curried.bytes;
        size.work += 20 + curried.work;
        size.levels = size.levels.max(curried.levels);
    }
}

impl Size {
    fn add_text(&mut self, text: &str, is_whole_value: bool, rate: u64) {
        let length = text.len() as u64;
        self.bytes += 32 + length;
        self.longest_text = self.longest_text.max(text.len());
        if is_whole_value || length > LONG_TEXT {
            self.work += 2 * length;
        }
        self.work += (rate - 1) * length / 2;
    }
}
