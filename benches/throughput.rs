//! Benchmark of the simulator's inner loop: N gossiping nodes.
//!
//! Native: `throughput NODES DELIVERIES` prints nanoseconds per delivered message. With `rumors` after them, the nodes
//! spread one rumor after another without a log, as the programs in `benches/peers` do; with `logged` they do the same
//! with the log. Then it prints nanoseconds of
//! CPU time per message, and the memory of the whole program in bytes per node, before the first rumor and at the end.
//!
//! `throughput NODES SECONDS FILE.rhai [COMMANDS]` plays a protocol that a user has written. It prints the CPU time of a simulated second,
//! and the longest time between two looks at the clock, during which a page cannot draw.
//!
//! On wasm32 it is a module whose `prepare` and `run` are called and timed by `e2e/benchmarks/run.mjs`, so that both targets are timed for
//! the same work.

use watercooler::{Seed, Simulation};

/// Returns a simulation whose nodes have gossiped long enough for a steady load.
fn room(nodes: u32) -> Simulation {
    let mut simulation = Simulation::new(Seed(7));
    let setup = [
        "latency uniform 20ms..200ms",
        "loss 1%",
        "set ttl 16",
        "set gossip 10s",
        "set peers 5",
        &format!("new {nodes}"),
    ];
    setup.iter().for_each(|line| apply(&mut simulation, line));
    run(&mut simulation, u64::from(nodes) * 400);
    simulation
}

/// Applies a command.
fn apply(simulation: &mut Simulation, line: &str) {
    let command = line.parse().expect("a command");
    simulation.apply(&command).expect("a valid command");
}

/// Runs until `deliveries` more messages are delivered.
fn run(simulation: &mut Simulation, deliveries: u64) {
    let goal = simulation.network().tally().delivered + deliveries;
    while simulation.network().tally().delivered < goal && simulation.step() {}
}

#[cfg(not(target_arch = "wasm32"))]
fn main() {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let number = |n: usize| arguments.get(n).and_then(|a| a.parse::<u32>().ok());
    let (Some(nodes), Some(deliveries)) = (number(0), number(1)) else {
        eprintln!("usage: throughput NODES DELIVERIES [rumors|logged]");
        eprintln!("       throughput NODES SECONDS FILE.rhai [COMMANDS]");
        std::process::exit(2);
    };
    if let Some(file) = arguments.get(2).filter(|word| word.ends_with(".rhai")) {
        let commands = arguments.get(3).map_or("", String::as_str);
        return scripts::measure(nodes, deliveries.into(), file, commands);
    }
    if let Some(word) = arguments.get(2) {
        return rumors::measure(nodes, deliveries.into(), word == "logged");
    }
    let mut simulation = room(nodes);
    #[expect(clippy::disallowed_methods, reason = "a benchmark measures time")]
    let start = std::time::Instant::now();
    run(&mut simulation, u64::from(deliveries));
    let nanos = start.elapsed().as_nanos() as f64;
    println!("{:.1}", nanos / f64::from(deliveries));
}

/// One rumor after another: infect and die with fanout 3 among nodes that all know each other.
#[cfg(not(target_arch = "wasm32"))]
mod rumors {
    use watercooler::{Seed, Simulation, Span};

    use super::apply;

    /// Lets one node after another tell a rumor, each when the one before has died out.
    pub(super) fn measure(nodes: u32, deliveries: u64, is_logged: bool) {
        let mut simulation = Simulation::new(Seed(7));
        if !is_logged {
            simulation.disable_log();
        }
        for line in [
            "protocol infect-and-die fanout 3 over everyone",
            "latency uniform 10ms..100ms",
            "set gossip off",
            &format!("new {nodes}"),
        ] {
            apply(&mut simulation, line);
        }
        while simulation.step() {}
        let memory = memory();
        let start = cpu_nanos();
        let mut ports = (8001..8001 + nodes).cycle();
        while simulation.network().tally().delivered < deliveries {
            let port = ports.next().expect("the room has nodes");
            apply(&mut simulation, &format!("book {port} \"Dune\""));
            simulation.run_until(simulation.now() + Span::from_secs(10), u64::MAX);
        }
        let nanos = cpu_nanos() - start;
        let delivered = simulation.network().tally().delivered;
        let each = |bytes: u64| bytes / u64::from(nodes);
        println!(
            "{:.1} ns per message, {} and {} bytes per node, fingerprint {}",
            nanos as f64 / delivered as f64,
            each(memory),
            each(self::memory()),
            simulation.fingerprint()
        );
    }

    /// Returns the CPU time of this thread so far, in nanoseconds; other programs do not affect it much.
    pub(super) fn cpu_nanos() -> u64 {
        first_number("/proc/thread-self/schedstat", "")
    }

    /// Returns the memory in use in bytes.
    fn memory() -> u64 {
        first_number("/proc/self/status", "VmRSS:") * 1_024
    }

    /// Returns the first number after a word in a file of the Linux kernel.
    fn first_number(file: &str, word: &str) -> u64 {
        let text = std::fs::read_to_string(file).expect("this benchmark needs Linux");
        let after = text.find(word).map(|at| &text[at + word.len()..]);
        let number = after.and_then(|after| after.split_whitespace().next()?.parse().ok());
        number.expect("the file has a number there")
    }
}

/// A protocol that a user has written.
#[cfg(not(target_arch = "wasm32"))]
mod scripts {
    use watercooler::internal::WORK_PER_LOOK;
    use watercooler::{Ran, Room, SimTime};

    use super::rumors::cpu_nanos;

    /// Plays a protocol from a file in a room that was made with these commands and `new NODES`.
    pub(super) fn measure(nodes: u32, seconds: u64, file: &str, commands: &str) {
        let script = std::fs::read_to_string(file).expect("a file");
        let mut room = Room::new(7);
        let lines = format!("{commands}\nnew {nodes}\nscript mine\n```\n{script}\n```");
        room.tell(&lines).expect("good commands and a good script");
        let mut run = (*room).clone();
        let end = SimTime::from_micros(seconds * 1_000_000);
        let start = cpu_nanos();
        let mut longest = 0;
        loop {
            let look = cpu_nanos();
            let ran = run.run_until(end, WORK_PER_LOOK);
            longest = longest.max(cpu_nanos() - look);
            if ran == Ran::ToTheEnd {
                break;
            }
        }
        let nanos = cpu_nanos() - start;
        let delivered = run.network().tally().delivered;
        println!(
            "{} messages and {:.1} ms per simulated second, {:.1} µs per message, at most {:.1} ms at once, fingerprint {}",
            delivered / seconds,
            nanos as f64 / 1e6 / seconds as f64,
            nanos as f64 / 1e3 / delivered as f64,
            longest as f64 / 1e6,
            run.fingerprint()
        );
    }
}

#[cfg(target_arch = "wasm32")]
/// The functions that JavaScript calls.
pub mod module {
    use std::cell::RefCell;

    use wasm_bindgen::prelude::wasm_bindgen;
    use watercooler::Simulation;

    thread_local! {
        static ROOM: RefCell<Option<Simulation>> = const { RefCell::new(None) };
    }

    /// Prepares the simulation.
    #[wasm_bindgen]
    pub fn prepare(nodes: u32) {
        ROOM.set(Some(super::room(nodes)));
    }

    /// Runs until `deliveries` more messages are delivered.
    #[wasm_bindgen]
    pub fn run(deliveries: u32) {
        ROOM.with_borrow_mut(|room| {
            super::run(
                room.as_mut().expect("prepare was called first"),
                u64::from(deliveries),
            );
        });
    }
}

#[cfg(target_arch = "wasm32")]
fn main() {}
