//! Benchmark of seeking in a long run of N nodes.
//!
//! Native: `seek NODES EVENTS SEEKS` prints the median, the 99th percentile and the maximum of the time of a seek, in milliseconds. On
//! wasm32 it is a module whose `prepare` and `seek` are called and timed by `e2e/benchmarks/run.mjs`.

use watercooler::internal::TimeMachine;

/// Returns the history of a run of `nodes` nodes after at least `events` events, recorded as on the page.
fn room(nodes: u32, events: u64) -> TimeMachine {
    let text = format!(
        "seed 7\nlatency uniform 20ms..200ms\nloss 1%\nset gossip 10s\nset peers 5\nset repick 1m\nnew {nodes}"
    );
    let mut history = TimeMachine::new(&text);
    history.play(events);
    history
}

#[cfg(not(target_arch = "wasm32"))]
#[expect(clippy::disallowed_methods, reason = "a benchmark measures time")]
fn main() {
    let number = |n: usize| std::env::args().nth(n).and_then(|a| a.parse::<u32>().ok());
    let (Some(nodes), Some(events), Some(seeks @ 1..)) = (number(1), number(2), number(3)) else {
        eprintln!("usage: seek NODES EVENTS SEEKS");
        std::process::exit(2);
    };
    let mut history = room(nodes, u64::from(events));
    let mut took: Vec<f64> = (0..seeks)
        .map(|i| {
            let start = std::time::Instant::now();
            history.seek(i.wrapping_mul(618_034) % 1_000_000);
            start.elapsed().as_secs_f64() * 1e3
        })
        .collect();
    took.sort_by(f64::total_cmp);
    let below = |hundredths: usize| took[(took.len() * hundredths / 100).min(took.len() - 1)];
    println!("{:.2} {:.2} {:.2}", below(50), below(99), below(100));
}

#[cfg(target_arch = "wasm32")]
/// The functions that JavaScript calls.
pub mod module {
    use std::cell::RefCell;

    use wasm_bindgen::prelude::wasm_bindgen;
    use watercooler::internal::TimeMachine;

    thread_local! {
        static ROOM: RefCell<Option<TimeMachine>> = const { RefCell::new(None) };
    }

    /// Prepares the run.
    #[wasm_bindgen]
    pub fn prepare(nodes: u32, events: u32) {
        ROOM.set(Some(super::room(nodes, u64::from(events))));
    }

    /// Seeks to an instant, given in millionths of the run's length.
    #[wasm_bindgen]
    pub fn seek(millionths: u32) {
        ROOM.with_borrow_mut(|room| {
            room.as_mut()
                .expect("prepare was called first")
                .seek(millionths);
        });
    }
}

#[cfg(target_arch = "wasm32")]
fn main() {}
