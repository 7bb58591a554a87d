//! The program: in a browser the page and its workers, everywhere else the command line.

/// Series of runs allocate many small blocks, and this allocator is faster with those.
#[cfg(any(
    target_env = "gnu",
    target_env = "msvc",
    target_os = "macos",
    all(target_env = "musl", feature = "site")
))]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> std::process::ExitCode {
    watercooler::program::main()
}
