//! The cost of one call of a script: its work, the data that it copies, and its use of the stack.
//!
//! Work is in nanoseconds of a usual machine and sizes are in bytes, but both are computed from counts. They are the same everywhere.

use std::cell::{Cell, OnceCell, RefCell};
use std::collections::BTreeSet;
use std::rc::Rc;

use rhai::{Array, Blob, Dynamic, EvalAltResult, FnPtr, ImmutableString, Map, Position};

use super::{Diagnostic, LIST_ITEMS_MAX, RhaiResult, STEP_WORK, TEXT_BYTES_MAX, to_place};
use crate::base::english::grouped;
use crate::protocol::script::books::PendingBookWrites;
use crate::protocol::script::values::map_of;

/// The most work of one call.
pub(super) const CALL_WORK_MAX: u64 = 200_000_000;
/// The most bytes that one call copies. It cannot occupy more than that.
const ALLOCATED_BYTES_MAX: u64 = 128_000_000;
/// The most bytes of one value.
const VALUE_BYTES_MAX: u64 = 8_000_000;
/// How deep lists, maps and curried arguments may be nested. Each level takes a piece of the stack to copy, compare, print or drop.
const VALUE_DEPTH_MAX: u64 = 100;
/// The most nesting of statements and expressions in all functions that have not returned. The page has a stack of 1 MB.
const STACK_LEVELS_MAX: u64 = 640;
/// The work of calling a function from one of Rhai's own, as `map` or `to_string` do for each item.
const CALLBACK_WORK: u64 = 400;
/// A text inside a list or a map costs work for each byte only if it is longer than this.
const LONG_TEXT_BYTES: u64 = 1_000;
/// The most bytes by which a step without a probe can make a value grow, as with a small literal.
const STEP_GROWTH_BYTES_MAX: u64 = 100;
/// The most bytes that one of Rhai's functions makes of each byte of a text, as `split("")` does.
const TEXT_GROWTH_FACTOR: u64 = 64;
/// The number of items that a list moves for a unit of work.
const MOVED_ITEMS_PER_WORK: u64 = 32;
/// The number of bytes that are allocated for a unit of work.
const ALLOCATED_BYTES_PER_WORK: u64 = 8;
/// The number of bytes of a text that a search compares for a unit of work.
const SEARCHED_BYTES_PER_WORK: u64 = 64;
/// The work of looking at an item in a search.
pub(super) const SEARCH_ITEM_WORK: u64 = 4;

/// The bytes of an item of a list, without what it points to.
pub(super) const ITEM_BYTES: u64 = 16;
/// The most bytes of a character.
pub(super) const CHAR_BYTES: u64 = 4;
/// The bytes of an empty text.
const EMPTY_TEXT_BYTES: u64 = 32;
/// The bytes of an empty list or blob.
const EMPTY_LIST_BYTES: u64 = 48;
/// The bytes of an empty map. Its smallest tree has room for eleven entries.
const EMPTY_MAP_BYTES: u64 = 480;
/// The bytes that each entry adds to a map.
const ENTRY_BYTES: u64 = 32;
/// The bytes of a function pointer without its name and its curried arguments.
const FN_POINTER_BYTES: u64 = 96;

/// The work of reading an empty list.
const EMPTY_LIST_WORK: u64 = 10;
/// The work that each item adds to that.
const ITEM_WORK: u64 = 4;
/// The work of reading an empty map.
const EMPTY_MAP_WORK: u64 = 20;
/// The work that each entry adds to that.
const ENTRY_WORK: u64 = 10;
/// The work of reading a function pointer without its curried arguments.
const FN_POINTER_WORK: u64 = 20;
/// The work of reading a byte of a text.
const TEXT_BYTE_WORK: u64 = 2;

/// The functions that charge for their own work. Many scripts have helpers of these names, which cost no more than others.
const SELF_CHARGING_FUNCTIONS: [&str; 5] = ["add", "update", "has", "includes", "sum"];

/// A limit of a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Limit {
    Work,
    AllocatedBytes,
    ValueBytes,
    TextBytes,
    ListItems,
    ValueDepth,
    StackLevels,
}

impl Limit {
    /// Returns the error message for a call that exceeds it.
    fn sentence(self) -> String {
        match self {
            Self::Work => format!(
                "stopped after the work of {} million steps; long lists and texts take many, so use fewer or shorter ones",
                CALL_WORK_MAX / STEP_WORK / 1_000_000
            ),
            Self::AllocatedBytes => format!(
                "one call copies more than {} MB of lists, maps and texts; use fewer or shorter ones",
                ALLOCATED_BYTES_MAX / 1_000_000
            ),
            Self::ValueBytes => format!(
                "a value is larger than {} MB; does it contain copies of itself?",
                VALUE_BYTES_MAX / 1_000_000
            ),
            Self::TextBytes => format!(
                "a text is longer than {} kB; use shorter ones",
                TEXT_BYTES_MAX / 1_000
            ),
            Self::ListItems => format!(
                "a list has more than {} items; forget old ones",
                grouped(LIST_ITEMS_MAX as u64)
            ),
            Self::ValueDepth => format!(
                "a value is nested more than {VALUE_DEPTH_MAX} deep; does it contain copies of itself?"
            ),
            Self::StackLevels => format!(
                "calls, blocks and brackets are nested more than {STACK_LEVELS_MAX} deep; does a function call itself without end?"
            ),
        }
    }
}

/// The size of a value, and the work of reading all of it.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct ValueCost {
    pub(super) bytes: u64,
    work: u64,
    /// The depth of its nesting.
    depth: u64,
    /// The bytes of its longest text.
    longest_text_bytes: usize,
    /// The items of its longest list.
    longest_list_items: usize,
    /// The most bytes that a call of a function pointer in it makes, if no probe would see that.
    callback_bytes: u64,
}

/// A kind of map with fixed fields. Reading another field of it gives a warning.
#[derive(Debug)]
pub(crate) struct ClosedMap {
    pub(crate) noun: &'static str,
    pub(crate) fields: &'static [&'static str],
}

impl ClosedMap {
    /// Returns such a map, with a value for each field in order.
    pub(crate) fn with(&self, values: impl IntoIterator<Item = Dynamic>) -> Dynamic {
        map_of(self.fields.iter().copied().zip(values))
    }

    pub(super) fn describes(&self, map: &Map) -> bool {
        self.fields.iter().all(|field| map.contains_key(*field))
    }
}

/// What a call has used, and how it has ended.
pub(super) struct MeterReading {
    pub(super) work: u64,
    /// The most bytes by which it can have made `this` grow.
    pub(super) growth_bytes: u64,
    /// The limit that it has exceeded.
    pub(super) limit_mistake: Option<Diagnostic>,
    /// The position at which it has ended.
    pub(super) end_position: Position,
    pub(super) pending_book_writes: Option<PendingBookWrites>,
    /// The warnings, one for each place.
    pub(super) warnings: Vec<Diagnostic>,
}

/// Counts what the current call uses, and collects its warnings and its writes to `this.books`. Once the call has exceeded a limit, each
/// further step fails: some of Rhai's functions ignore errors.
#[derive(Debug, Default)]
pub(super) struct Meter {
    work: Cell<u64>,
    /// The bytes that were copied or allocated.
    allocated_bytes: Cell<u64>,
    /// The levels of nesting in all functions that have not returned.
    stack_levels: Cell<u64>,
    /// The number of steps.
    step_count: Cell<u64>,
    /// Rhai's number of the latest step.
    latest_step_number: Cell<u64>,
    /// The most bytes that a callback can allocate without a probe, with the values seen so far.
    callback_bytes: Cell<u64>,
    /// The same for its work.
    callback_work: Cell<u64>,
    /// The latest known position in the script.
    pub(super) position: Cell<Position>,
    /// The first limit that the call has exceeded, and where.
    exceeded_limit: Cell<Option<(Limit, Position)>>,
    /// The position at which Rhai has stopped the call at a limit of its own. Its error forgets that.
    pub(super) stop_position: Cell<Option<Position>>,
    pending_book_writes: RefCell<Option<PendingBookWrites>>,
    /// The warnings, one for each place.
    pub(super) warnings: RefCell<Vec<Diagnostic>>,
    /// The names of the engine's functions.
    pub(super) built_in_function_names: OnceCell<Rc<BTreeSet<String>>>,
    /// Only a judge has any.
    pub(super) closed_maps: Cell<&'static [ClosedMap]>,
}

impl Meter {
    /// Ends a call: returns what it has used, and resets the counters.
    pub(super) fn finish(&self) -> MeterReading {
        self.latest_step_number.take();
        self.callback_bytes.take();
        self.callback_work.take();
        let to_mistake =
            |(limit, position): (Limit, _)| Diagnostic::new(to_place(position), &limit.sentence());
        MeterReading {
            work: self.work.take().min(CALL_WORK_MAX),
            growth_bytes: self
                .allocated_bytes
                .take()
                .saturating_add(STEP_GROWTH_BYTES_MAX * self.step_count.take()),
            limit_mistake: self.exceeded_limit.take().map(to_mistake),
            end_position: self.stop_position.take().unwrap_or(self.position.take()),
            pending_book_writes: self.pending_book_writes.take(),
            warnings: self.warnings.take(),
        }
    }

    pub(super) fn is_of_judge(&self) -> bool {
        !self.closed_maps.get().is_empty()
    }

    /// Adds a warning, unless its place has one.
    pub(super) fn warn(&self, warning: Diagnostic) {
        let mut warnings = self.warnings.borrow_mut();
        if warnings
            .iter()
            .all(|earlier| earlier.place != warning.place)
        {
            warnings.push(warning);
        }
    }

    /// Returns whether the engine has a function of that name for which the probes have to charge.
    pub(super) fn is_built_in(&self, function: &str) -> bool {
        !SELF_CHARGING_FUNCTIONS.contains(&function)
            && self
                .built_in_function_names
                .get()
                .is_some_and(|names| names.contains(function))
    }

    /// Notes that the row of `this.books` with that key may change now, or any row if the key is `None`.
    pub(super) fn note_books_write(&self, key: Option<ImmutableString>) {
        let write = PendingBookWrites::new(to_place(self.position.get()), key);
        write.merge_into(&mut self.pending_book_writes.borrow_mut());
    }

    /// Fails if a limit is exceeded, now or earlier in the call.
    #[inline]
    pub(super) fn check(&self, limit: Limit, is_within: bool) -> RhaiResult<()> {
        if is_within && self.exceeded_limit.get().is_none() {
            Ok(())
        } else {
            Err(self.note_exceeded(limit))
        }
    }

    /// Notes an exceeded limit, unless one is noted already, and returns the error that ends the call.
    #[cold]
    fn note_exceeded(&self, limit: Limit) -> Box<EvalAltResult> {
        let (limit, position) = self
            .exceeded_limit
            .get()
            .unwrap_or((limit, self.position.get()));
        self.exceeded_limit.set(Some((limit, position)));
        EvalAltResult::ErrorTerminated(Dynamic::UNIT, position).into()
    }

    /// Adds work, and fails if the call has done too much.
    pub(super) fn charge_work(&self, work: u64) -> RhaiResult<()> {
        self.work.set(self.work.get().saturating_add(work));
        self.check(Limit::Work, self.work.get() <= CALL_WORK_MAX)
    }

    /// Charges the step with that number. Rhai forgets the steps of a callback, so that the numbers begin again for the next.
    pub(super) fn charge_step(&self, number: u64) -> RhaiResult<()> {
        self.step_count.set(self.step_count.get() + 1);
        if number <= self.latest_step_number.replace(number) {
            self.charge_allocation(self.callback_bytes.get())?;
            self.charge_work(CALLBACK_WORK + self.callback_work.get())?;
        }
        self.charge_work(STEP_WORK)
    }

    /// Takes back the cost of steps that the script would not take in another run.
    pub(super) fn refund_steps(&self, count: u64) {
        self.step_count
            .set(self.step_count.get().saturating_sub(count));
        self.work
            .set(self.work.get().saturating_sub(count * STEP_WORK));
    }

    /// Notes that a probe has lowered Rhai's count of steps to `number`, so that the next step is not taken for a callback.
    pub(super) fn set_latest_step_number(&self, number: u64) {
        self.latest_step_number.set(number);
    }

    /// Charges `times` passes through a value, and returns its cost. Fails if the value is too large. Also raises the estimated cost of a
    /// callback.
    pub(super) fn charge_passes(&self, value: &Dynamic, times: u64) -> RhaiResult<ValueCost> {
        let cost = self.measure(value);
        self.check(Limit::ValueDepth, cost.depth <= VALUE_DEPTH_MAX)?;
        self.check(Limit::ValueBytes, cost.bytes <= VALUE_BYTES_MAX)?;
        self.check(Limit::TextBytes, cost.longest_text_bytes <= TEXT_BYTES_MAX)?;
        self.check(Limit::ListItems, cost.longest_list_items <= LIST_ITEMS_MAX)?;
        self.charge_work(cost.work.saturating_mul(times))?;
        self.callback_bytes
            .set(self.callback_bytes.get().max(cost.callback_bytes));
        // `drain` and `retain` move the rest of the list for each item that they remove.
        self.callback_work.set(
            self.callback_work
                .get()
                .max(cost.longest_list_items as u64 / MOVED_ITEMS_PER_WORK),
        );
        Ok(cost)
    }

    /// Charges finding or changing a part of a value, which takes time only in a text.
    pub(super) fn charge_lookup(&self, value: &Dynamic) -> RhaiResult<()> {
        if value.is_string() {
            self.charge_copies(value, 1)
        } else {
            Ok(())
        }
    }

    /// Charges a method that does not look inside the items of a list or a map.
    pub(super) fn charge_shallow_method(&self, value: &Dynamic, method: &str) -> RhaiResult<()> {
        if let Some(list) = value.read_lock::<Array>() {
            self.check(Limit::ListItems, list.len() <= LIST_ITEMS_MAX)?;
            return self.charge_work(list.len() as u64);
        }
        // A field with the name of the method is called in its place, and can have curried arguments.
        match value.read_lock::<Map>() {
            Some(map) => map
                .get(method)
                .map_or(Ok(()), |field| self.charge_copies(field, 1)),
            None => self.charge_passes(value, 1).map(drop),
        }
    }

    /// Charges a search through a list for a number, or for a text of that length.
    pub(super) fn charge_search(&self, list: &Array, text_length: usize) -> RhaiResult<()> {
        self.charge_work(
            list.len() as u64 * (SEARCH_ITEM_WORK + text_length as u64 / SEARCHED_BYTES_PER_WORK),
        )
    }

    /// Charges `times` copies of a value.
    pub(super) fn charge_copies(&self, value: &Dynamic, times: u64) -> RhaiResult<()> {
        let cost = self.charge_passes(value, times)?;
        self.charge_allocation(cost.bytes.saturating_mul(times))
    }

    /// Charges new data.
    pub(super) fn charge_allocation(&self, bytes: u64) -> RhaiResult<()> {
        self.allocated_bytes
            .set(self.allocated_bytes.get().saturating_add(bytes));
        self.check(
            Limit::AllocatedBytes,
            self.allocated_bytes.get() <= ALLOCATED_BYTES_MAX,
        )?;
        self.charge_work(bytes / ALLOCATED_BYTES_PER_WORK)
    }

    /// Runs the body of a function that takes that many `levels` of the stack. Fails if the stack has no room for them.
    pub(super) fn run_nested<T>(
        &self,
        levels: u64,
        run: impl FnOnce() -> RhaiResult<T>,
    ) -> RhaiResult<T> {
        let outer_levels = self.stack_levels.get();
        self.check(
            Limit::StackLevels,
            outer_levels + levels <= STACK_LEVELS_MAX,
        )?;
        self.stack_levels.set(outer_levels + levels);
        let result = run();
        self.stack_levels.set(outer_levels);
        result
    }

    /// Returns the bytes of a value outside a call, or the sentence for one that is nested too deep.
    pub(super) fn bytes_of(&self, value: &Dynamic) -> Result<u64, String> {
        let ValueCost { bytes, depth, .. } = self.measure(value);
        let is_within = depth <= VALUE_DEPTH_MAX;
        is_within
            .then_some(bytes)
            .ok_or_else(|| Limit::ValueDepth.sentence())
    }

    /// Returns the cost of a value, which includes keys, curried arguments and streams of characters.
    pub(super) fn measure(&self, value: &Dynamic) -> ValueCost {
        let mut cost = ValueCost::default();
        self.add_cost(value, 0, &mut cost);
        cost
    }

    /// Adds the cost of a value at that level of nesting to `cost`.
    fn add_cost(&self, value: &Dynamic, level: u64, cost: &mut ValueCost) {
        // Printing and comparing go through a value again at each level; the first two are included in the constants.
        let passes = 1 + level.saturating_sub(2);
        cost.depth = cost.depth.max(level);
        if value.is_int() || level > VALUE_DEPTH_MAX {
            return;
        }
        // Unlike `as_array_ref` and its like, `read_lock` does not look up the name of another type.
        if let Some(text) = value.read_lock::<ImmutableString>() {
            cost.add_text(&text, level, passes);
        } else if let Some(list) = value.read_lock::<Array>() {
            cost.bytes += EMPTY_LIST_BYTES + ITEM_BYTES * list.len() as u64;
            cost.work += passes * (EMPTY_LIST_WORK + ITEM_WORK * list.len() as u64);
            cost.longest_list_items = cost.longest_list_items.max(list.len());
            if !list.is_empty() {
                cost.depth = cost.depth.max(level + 1);
            }
            // The items are one level deeper.
            let item_passes = 1 + level.saturating_sub(1);
            for item in list.iter() {
                // Most long lists are of IDs.
                match item.read_lock::<ImmutableString>() {
                    Some(text) => cost.add_text(&text, level + 1, item_passes),
                    None => self.add_cost(item, level + 1, cost),
                }
            }
        } else if let Some(map) = value.read_lock::<Map>() {
            cost.bytes += EMPTY_MAP_BYTES + ENTRY_BYTES * map.len() as u64;
            cost.work += passes * (EMPTY_MAP_WORK + ENTRY_WORK * map.len() as u64);
            for (key, item) in map.iter() {
                cost.add_text(key, level + 1, passes);
                self.add_cost(item, level + 1, cost);
            }
        } else if let Some(pointer) = value.read_lock::<FnPtr>() {
            self.add_pointer_cost(&pointer, level, cost);
        } else if let Some(blob) = value.read_lock::<Blob>() {
            cost.bytes += EMPTY_LIST_BYTES + blob.len() as u64;
            cost.work += blob.len() as u64;
            cost.longest_text_bytes = cost.longest_text_bytes.max(blob.len());
        } else if value.is_variant() && value.type_name().ends_with("CharsStream") {
            // Its length cannot be read.
            cost.bytes += CHAR_BYTES * TEXT_BYTES_MAX as u64;
        }
    }

    /// Adds the cost of a function pointer and its curried arguments to `cost`.
    fn add_pointer_cost(&self, pointer: &FnPtr, level: u64, cost: &mut ValueCost) {
        let mut curried = ValueCost::default();
        for item in pointer.iter_curry() {
            curried.bytes += ITEM_BYTES;
            self.add_cost(item, level + 1, &mut curried);
        }
        // `map` and its like copy the arguments for each item. Only a function of the script counts them itself.
        if self.is_built_in(pointer.fn_name()) {
            let result_bytes =
                curried.bytes + TEXT_GROWTH_FACTOR * curried.longest_text_bytes as u64;
            cost.callback_bytes = cost.callback_bytes.max(result_bytes);
        }
        cost.callback_bytes = cost.callback_bytes.max(curried.callback_bytes);
        cost.bytes += FN_POINTER_BYTES + pointer.fn_name().len() as u64 + curried.bytes;
        cost.work += FN_POINTER_WORK + curried.work;
        cost.depth = cost.depth.max(curried.depth);
    }
}

impl ValueCost {
    /// Adds a text at that level of nesting, which is read `passes` times. The work of an item or an entry already covers one pass through
    /// a short text.
    fn add_text(&mut self, text: &str, level: u64, passes: u64) {
        let length = text.len() as u64;
        self.bytes += EMPTY_TEXT_BYTES + length;
        self.longest_text_bytes = self.longest_text_bytes.max(text.len());
        if level == 0 || length > LONG_TEXT_BYTES {
            self.work += TEXT_BYTE_WORK * length;
        }
        self.work += (passes - 1) * length / 2;
    }
}
