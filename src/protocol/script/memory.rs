//! What a node's script remembers: the values of its timers, the limit on the size of its state, and the warning that it keeps growing.

use std::collections::BTreeMap;

use rhai::Dynamic;

use super::engine::Program;
use super::language::BUILT_IN_FIELDS;
use super::mistake::Diagnostic;
use super::values::heap_bytes;
use crate::base::time::{SimTime, Span};
use crate::protocol::Context;

/// The bytes of a row in the node's stored table.
const STORED_ROW_BYTES: u64 = 64;
/// The work after which the size of a node's state is checked again. The state can grow by at most eight bytes for each unit.
const UNCHECKED_WORK_MAX: u64 = 50_000;
/// The number of bytes that are measured for a unit of work.
const MEASURED_BYTES_PER_WORK: u64 = 16;

/// The time between two measurements of the fields.
const GROWTH_PERIOD: Span = Span::from_millis(30_000);
/// A field gets a warning if it has grown in this many periods in a row.
const GROWTH_PERIODS_MIN: u32 = 4;
/// A smaller field gets no warning.
const WARNED_FIELD_BYTES_MIN: u64 = 100_000;

/// The values of the timers that a node waits for.
#[derive(Clone, Debug, Default)]
pub(super) struct TimerValues {
    values_by_id: BTreeMap<u32, TimerValue>,
    /// The bytes of all waiting values.
    bytes: u64,
    latest_id: u32,
}

#[derive(Clone, Debug, Default)]
struct TimerValue {
    value: Dynamic,
    bytes: u64,
}

impl TimerValues {
    /// Keeps a value of that size, and returns the ID of its timer.
    pub(super) fn add(&mut self, value: Dynamic, bytes: u64) -> u32 {
        self.latest_id = self.latest_id.wrapping_add(1);
        self.values_by_id
            .insert(self.latest_id, TimerValue { value, bytes });
        self.bytes += bytes;
        self.latest_id
    }

    /// Removes the value of a timer that has fired, and returns it.
    pub(super) fn take(&mut self, timer_id: u32) -> Dynamic {
        let TimerValue { value, bytes } = self.values_by_id.remove(&timer_id).unwrap_or_default();
        self.bytes -= bytes;
        value
    }

    pub(super) fn len(&self) -> usize {
        self.values_by_id.len()
    }

    pub(super) fn heap_bytes(&self) -> usize {
        // The nodes of the tree are about half full.
        let timers = self.values_by_id.values();
        timers
            .map(|timer| 2 * size_of_val(timer) + heap_bytes(&timer.value))
            .sum()
    }
}

/// Keeps a node's state within its share of the memory. It measures the state only when the calls can have made it too large.
#[derive(Clone, Debug, Default)]
pub(super) struct SizeGuard {
    /// An estimate of the state's bytes that is never too low; `None` until the state is measured.
    bytes_upper_bound: Option<u64>,
    /// The work of the calls since the last check.
    unchecked_work: u64,
}

impl SizeGuard {
    /// Notes a call: its work, and the most bytes by which it can have made the state grow.
    pub(super) fn note_call(&mut self, work: u64, growth_bytes: u64) {
        self.unchecked_work += work;
        self.bytes_upper_bound = self
            .bytes_upper_bound
            .map(|bytes| bytes.saturating_add(growth_bytes));
    }

    /// Checks the size of a state and of the timers, if that is due, and charges the room for measuring.
    ///
    /// # Errors
    /// A sentence if they are too large.
    pub(super) fn check(
        &mut self,
        state: &Dynamic,
        timers: &TimerValues,
        program: &Program,
        cx: &mut Context<'_>,
    ) -> Result<(), String> {
        if self.unchecked_work <= UNCHECKED_WORK_MAX {
            return Ok(());
        }
        self.unchecked_work = 0;
        let bytes_max = cx.out.budget.node_state_bytes_max();
        let bytes_outside_state = timers.bytes + STORED_ROW_BYTES * cx.me.books().len() as u64;
        let fits = |bytes: u64| bytes.saturating_add(bytes_outside_state) <= bytes_max;
        if self.bytes_upper_bound.is_some_and(fits) {
            return Ok(());
        }
        let bytes = program.bytes_of(state)?;
        self.bytes_upper_bound = Some(bytes);
        cx.out.budget.work_done += bytes / MEASURED_BYTES_PER_WORK;
        if fits(bytes) {
            return Ok(());
        }
        let reason = format!(
            "this node remembers more than {} kB; forget old things",
            bytes_max / 1_000
        );
        let largest = field_sizes(state, program)
            .into_iter()
            .max_by_key(|(_, bytes)| *bytes);
        Err(match largest.filter(|_| bytes > timers.bytes) {
            Some((name, _)) => format!("{reason}, above all in this.{name:.40}"),
            None => format!("{reason}, and give wake smaller values"),
        })
    }
}

/// Finds a field that keeps growing, long before the state is too large.
#[derive(Clone, Debug, Default)]
pub(super) struct GrowthWatch {
    measured_at: SimTime,
    /// The fields that the script has added, at the latest measurement.
    fields: BTreeMap<String, FieldGrowth>,
}

/// The size of a field, and for how long it has been growing.
#[derive(Clone, Copy, Debug, Default)]
struct FieldGrowth {
    bytes: u64,
    /// The number of periods in a row in which it has grown.
    periods_in_a_row: u32,
}

impl GrowthWatch {
    /// Measures the fields of a state, if a period is over. Returns the warning for a field that keeps growing.
    pub(super) fn measure_if_due(
        &mut self,
        state: &Dynamic,
        program: &Program,
        now: SimTime,
    ) -> Option<Diagnostic> {
        if now.since(self.measured_at) < GROWTH_PERIOD {
            return None;
        }
        self.measured_at = now;
        let mut sizes = field_sizes(state, program);
        sizes.retain(|(name, _)| !BUILT_IN_FIELDS.contains(&name.as_str()));
        let with_growth = |(name, bytes): (String, u64)| {
            let previous = self.fields.get(&name).copied().unwrap_or_default();
            let periods = if bytes > previous.bytes {
                previous.periods_in_a_row + 1
            } else {
                0
            };
            (
                name,
                FieldGrowth {
                    bytes,
                    periods_in_a_row: periods,
                },
            )
        };
        self.fields = sizes.into_iter().map(with_growth).collect();
        let mut fields = self.fields.iter_mut();
        let (name, growth) = fields.find(|(_, growth)| {
            growth.periods_in_a_row >= GROWTH_PERIODS_MIN && growth.bytes >= WARNED_FIELD_BYTES_MIN
        })?;
        growth.periods_in_a_row = 0;
        let sentence = format!(
            "the memory of this node keeps growing: this.{name:.40} has {} kB by now; forget old things, or a long run will be stopped",
            growth.bytes / 1_000
        );
        Some(Diagnostic::new(
            program.place_that_grows_field(name),
            &sentence,
        ))
    }
}

/// Returns the names of the fields of a state, and their bytes.
fn field_sizes(state: &Dynamic, program: &Program) -> Vec<(String, u64)> {
    let Ok(fields) = state.as_map_ref() else {
        return Vec::new();
    };
    let fields = fields.iter();
    fields
        .map(|(name, value)| {
            (
                name.to_string(),
                program.bytes_of(value).unwrap_or_default(),
            )
        })
        .collect()
}
