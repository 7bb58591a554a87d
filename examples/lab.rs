//! Repeats an experiment, or runs a scenario over a grid of settings, with the options and the output of the first release.

use std::process::ExitCode;

/// Series of runs allocate many small blocks, and this allocator is faster with those.
#[cfg(any(target_env = "gnu", target_env = "msvc", target_os = "macos"))]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    watercooler::terminal::lab()
}
