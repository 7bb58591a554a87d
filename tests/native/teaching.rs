//! Tests of the real failures.

mod failures;
