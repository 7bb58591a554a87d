//! Time slices: long work on runs advances in short steps, with a look at the clock after each.

/// The [work](crate::simulation::Simulation::work) of a slice: less than a millisecond. Its entries fit into the log many times.
pub(crate) const WORK_PER_LOOK: u64 = 500;

/// Calls `slice` once, and again until it returns a result or `is_late` returns true.
pub(crate) fn in_slices<T>(
    is_late: &dyn Fn() -> bool,
    mut slice: impl FnMut() -> Option<T>,
) -> Option<T> {
    loop {
        let result = slice();
        if result.is_some() || is_late() {
            return result;
        }
    }
}
