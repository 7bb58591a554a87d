//! The entry point of the program: in a browser the page and its workers, everywhere else the command line.

use std::process::ExitCode;

/// Runs the terminal command.
#[cfg(not(target_arch = "wasm32"))]
pub fn main() -> ExitCode {
    crate::terminal::command()
}

/// Mounts the page. A worker has no window, and waits for a job instead.
#[cfg(target_arch = "wasm32")]
pub fn main() -> ExitCode {
    #[cfg(feature = "ui")]
    if web_sys::window().is_some() {
        crate::app::mount();
    }
    ExitCode::SUCCESS
}

/// Long jobs in web workers, called by `static/worker.js`.
#[cfg(all(target_arch = "wasm32", feature = "ui"))]
pub mod worker {
    use std::cell::RefCell;

    use wasm_bindgen::prelude::wasm_bindgen;

    use crate::runs::job::JobRunner;
    use crate::worker::job_runner;

    thread_local! {
        static RUNNER: RefCell<Option<Box<dyn JobRunner>>> = const { RefCell::new(None) };
    }

    /// Prepares a job; returns an empty text once it is ready. After a panic, the page stops using this worker.
    #[wasm_bindgen]
    pub fn order(order: &str) -> String {
        RUNNER.set(Some(job_runner(order).expect("a valid order")));
        String::new()
    }

    /// Computes a piece; returns its outcome as JSON.
    #[wasm_bindgen]
    pub fn make(number: u32) -> String {
        RUNNER.with_borrow(|runner| {
            let runner = runner.as_ref().expect("an order comes first");
            runner.make(number.into())
        })
    }
}
