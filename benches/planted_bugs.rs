//! Searches the protocols with planted bugs on one core, and prints the time and the size of each result:
//! `cargo run --release --features internal --example planted_bugs [SEEDS [--explain]]`. It fails if one is missed, large or slow.

use std::process::ExitCode;
use std::time::Instant;

#[path = "../tests/bugs/planted.rs"]
mod planted;

/// The most seconds for one bug.
const SECONDS_MAX: f64 = 10.0;

#[expect(clippy::disallowed_methods, reason = "a benchmark needs a clock")]
fn main() -> ExitCode {
    let mut arguments = std::env::args().skip(1);
    let seeds = arguments.next().and_then(|seeds| seeds.parse().ok());
    let is_explained = arguments.any(|argument| argument == "--explain");
    let mut is_good = true;
    println!("bug                   seed  seconds  nodes  lines");
    for planted in planted::PLANTED {
        // The release profile does not unwind.
        if cfg!(panic = "abort") && planted.title == planted::PANIC {
            continue;
        }
        for seed in 1..=seeds.unwrap_or(1) {
            let start = Instant::now();
            let bug = planted.search(seed);
            let seconds = start.elapsed().as_secs_f64();
            print!("{:21} {seed:4} {seconds:8.2}", planted.name);
            let Some(bug) = bug else {
                is_good = false;
                println!("  missed");
                continue;
            };
            let lines = planted::commands(&bug).1;
            let remark = match () {
                () if bug.title() != planted.title => "  another bug",
                () if !planted.is_small(&bug) => "  too large",
                () if seconds > SECONDS_MAX => "  too slow",
                () => "",
            };
            is_good &= remark.is_empty();
            println!(" {:6} {:6}{remark}", bug.nodes(), lines.len() + 1);
            if is_explained {
                println!("{bug}\n\n{}\n", lines.join("; "));
            }
        }
    }
    ExitCode::from(u8::from(!is_good))
}
