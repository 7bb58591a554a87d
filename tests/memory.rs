//! Memory tests of a session with a counting allocator: the reported size is correct and bounded, and
//! seeking, forking and undoing leak nothing.
//!
//! There is a single test, because all tests of a program share the allocator.
#![cfg(not(target_arch = "wasm32"))]

use peak_alloc::PeakAlloc;

use watercooler::base::rng::{Purpose, Seed, Stream};
use watercooler::base::time::{SimTime, Span};
use watercooler::command::{Command, Statement, parse};
use watercooler::internal::history::runs::{CHECKPOINTS_BYTES_LEAST, History, Run};
use watercooler::internal::scenario::file::ScenarioFile;
use watercooler::simulation::Goal;

#[global_allocator]
static ALLOCATOR: PeakAlloc = PeakAlloc;

const FRAME: Span = Span::from_micros(16_667);

fn command(line: &str) -> Command {
    match parse(line).map(|parsed| parsed.map(|parsed| parsed.line.statement)) {
        Ok(Some(Statement::Do(command))) => command,
        other => panic!("{line} is no command: {other:?}"),
    }
}

fn begin(text: &str) -> History {
    let script = ScenarioFile::parse(text).expect("a valid file");
    let mut room = script.begin(None, &[]).expect("a valid file");
    room.set_up().expect("a valid set-up");
    History::new(room)
}

/// Plays frame by frame until `events` more events have happened.
fn play(history: &mut History, events: u64) {
    let goal = history.current().live().events() + events;
    history.seek_live();
    while history.current().live().events() < goal {
        let deadline = history.live_at() + FRAME;
        history
            .run_until(deadline, u64::MAX, Goal::Nothing)
            .expect("no scheduled commands");
    }
}

/// Seeks an instant, given in millionths of the run's length.
fn seek(history: &mut History, millionths: u32) {
    let whole = history.live_at().as_micros();
    history.seek(SimTime::from_micros(
        whole / 1_000_000 * u64::from(millionths),
    ));
}

#[test]
fn the_memory_of_a_session_is_bounded_and_reported_correctly() {
    // The test runner allocates memory at first; it has finished after this run.
    let mut first = begin("seed 4\nset gossip 100ms\nnew 12");
    play(&mut first, 20_000);
    drop(first);
    let before = ALLOCATOR.current_usage();
    let mut history = begin("seed 3\nset gossip 1s\nset repick 20s\nnew 60");
    let mut widest = 0;
    for _ in 0..10 {
        play(&mut history, 25_000);
        let held = history.held();
        assert!(held.bytes <= held.bytes_max, "{held:?}");
        widest = widest.max(held.bytes);
    }
    // The cost of a seek is the distance from the checkpoint before it.
    let held = history.held();
    assert!(
        held.apart <= 4_000,
        "checkpoints are too far apart: {held:?}"
    );
    assert!(
        widest > CHECKPOINTS_BYTES_LEAST / 2,
        "the run was too short to test the limit: {widest}"
    );
    let reported = history.held().bytes;
    let all = ALLOCATOR.current_usage() - before;
    let live = history.current().live().clone();
    drop(history);
    let alone = ALLOCATOR.current_usage() - before;
    // The run itself shares some of the checkpoints' data.
    let copies = all - alone;
    assert!(
        copies < reported + reported / 8 && reported < copies + alone,
        "reported: {reported} bytes; checkpoints: {copies}, run: {alone}"
    );
    drop(live);
    assert_eq!(ALLOCATOR.current_usage(), before, "leaked memory");

    // A thousand seeks, forks and undos.
    let mut history = begin("seed 4\nset gossip 100ms\nnew 12");
    play(&mut history, 20_000);
    let draws = Stream::new(Seed(1), Purpose::Seed, 0);
    let mut after = Vec::new();
    for n in 0..1_000 {
        seek(&mut history, draws.draw(2 * n).below(1_000_000));
        match n % 4 {
            0 => {
                let forked = history.apply(&command("set ttl 7"));
                assert!(forked.is_ok(), "{forked:?}");
                play(&mut history, 500);
            }
            1 => {
                let runs = history.runs();
                let to = runs[draws.draw(2 * n + 1).below(runs.len() as u32) as usize].id;
                history.switch(to);
            }
            2 => {
                // There may be nothing to undo.
                let _ = history.undo();
            }
            _ => play(&mut history, 100),
        }
        if n % 200 == 199 {
            let held = history.held();
            assert!(held.bytes <= held.bytes_max, "{held:?}");
            after.push(ALLOCATOR.current_usage() - before);
        }
    }
    let edges = history.runs().iter().map(|run: &Run| run.live().events());
    let longest = edges.max().unwrap_or(0);
    assert!(
        after[4] < after[1] * 5 / 4,
        "memory grows: {after:?}; the longest run has {longest} events"
    );
    drop((history, after));
    assert_eq!(ALLOCATOR.current_usage(), before, "leaked memory");
}
