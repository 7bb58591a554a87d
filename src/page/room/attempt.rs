//! Commands whose effect is to be seen.

/// What was given.
pub(crate) struct Attempt {
    /// The number of commands that the run had before.
    pub before: usize,
    pub line: String,
    /// The number of commands in that line.
    pub count: usize,
}
