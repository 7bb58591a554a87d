//! Memory tests of a session with a counting allocator: the reported size is correct and bounded, and
//! seeking, forking and undoing leak nothing.
//!
//! There is a single test, because all tests of a program share the allocator.
#![cfg(not(target_arch = "wasm32"))]

use peak_alloc::PeakAlloc;

use watercooler::internal::TimeMachine;
use watercooler::{Purpose, Seed, Stream};

#[global_allocator]
static ALLOCATOR: PeakAlloc = PeakAlloc;

#[test]
fn the_memory_of_a_session_is_bounded_and_reported_correctly() {
    // The test runner allocates memory at first; it has finished after this run.
    let mut first = TimeMachine::new("seed 4\nset gossip 100ms\nnew 12");
    first.play(20_000);
    drop(first);
    let before = ALLOCATOR.current_usage();
    let mut history = TimeMachine::new("seed 3\nset gossip 1s\nset repick 20s\nnew 60");
    let mut widest = 0;
    for _ in 0..10 {
        history.play(25_000);
        let held = history.checkpoints();
        assert!(held.bytes <= held.bytes_max, "{held:?}");
        widest = widest.max(held.bytes);
    }
    // The cost of a seek is the distance from the checkpoint before it.
    let held = history.checkpoints();
    assert!(
        held.apart <= 4_000,
        "checkpoints are too far apart: {held:?}"
    );
    assert!(
        widest > TimeMachine::BYTES_LEAST / 2,
        "the run was too short to test the limit: {widest}"
    );
    let reported = history.checkpoints().bytes;
    let all = ALLOCATOR.current_usage() - before;
    let live = history.live().clone();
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
    let mut history = TimeMachine::new("seed 4\nset gossip 100ms\nnew 12");
    history.play(20_000);
    let draws = Stream::new(Seed(1), Purpose::Seed, 0);
    let mut after = Vec::new();
    for n in 0..1_000 {
        history.seek(draws.draw(2 * n).below(1_000_000));
        match n % 4 {
            0 => {
                history.give("set ttl 7");
                history.play(500);
                // For the next undo. Without it, that would return to the parent, and one run would grow and grow.
                history.give("set ttl 6");
            }
            1 => history.switch(draws.draw(2 * n + 1).below(1_000) as usize),
            2 => history.undo(),
            _ => history.play(100),
        }
        if n % 200 == 199 {
            let held = history.checkpoints();
            assert!(held.bytes <= held.bytes_max, "{held:?}");
            after.push(ALLOCATOR.current_usage() - before);
        }
    }
    assert!(after[4] < after[1] * 5 / 4, "memory grows: {after:?}");
    drop((history, after));
    assert_eq!(ALLOCATOR.current_usage(), before, "leaked memory");
}
