use super::*;
use crate::base::time::Span;
use crate::experiments::lab::published::TABLES;
use crate::experiments::sweep::Grid;
use crate::runs::job::{AnyJob, Job};
use crate::test_support::sessions::{finished, script, slice};

fn papers() -> Papers {
    let table = TABLES
        .iter()
        .position(|table| table.experiment == "infect-and-die");
    Papers::of(table.expect("there is that table"))
}

const ROOM: &str = "seed 3\nlatency uniform 20ms..200ms\nloss 10%\nset gossip 1s\nnew 6\nrun 2s\nbook 8001 \"Dune\"\nkill 8002\nrun 1500ms";

/// Checks that a worker computes the same outcomes as this thread.
fn same<W: JobSpec + 'static>(work: W, numbers: &[u64]) {
    let order = Job::of(work);
    let there = job_runner(order.order()).expect(W::KIND);
    for &number in numbers {
        let here = order.work.make(number);
        assert_eq!(there.make(number), here, "{} {number}", W::KIND);
        assert!(here.len() > 1, "{} {number} says nothing", W::KIND);
    }
}

#[test]
fn a_worker_computes_the_same_outcomes_as_this_thread() {
    let live = finished(ROOM);
    same(ProtocolComparison::of(live.recording()), &[0, 1, 5]);
    same(papers(), &[0, 3]);
    let mut rumors = crate::analysis::spread::Rumors::default();
    rumors.read(live.journal());
    let (rumor, heading) = rumors.with_news().next().expect("there is news");
    let spread = crate::analysis::spread::Spread::of(rumor, heading, live.journal());
    for spread in [None, spread.as_ref()] {
        let seeds = BandJob::new(&live, spread, Span::from_millis(1_000));
        same(seeds.expect("a short run"), &[0, 199]);
    }
}

#[test]
fn a_sweep_gives_the_same_table_with_any_number_of_workers_in_any_order() {
    let (room, _) = ROOM.split_once("run 2s").expect("time passes");
    let file =
        format!("{room}at 1s book 8001 \"Dune\"\nsweep loss 0%, 50%, n 3..5, seeds 3\nrun 3s");
    let sweep = || Job::of(SweepJob::of(Grid::of(&script(&file)).expect(&file)));
    let mut here = sweep();
    here.go_on(&|| false);
    assert_eq!(here.work.progress(), (18, 18));
    let there = job_runner(here.order()).expect("a valid order");
    for workers in [1, 4] {
        let mut all = sweep();
        while all.is_running {
            let mut out = Vec::new();
            for _ in 0..workers {
                let next = all.hand_out(&|number| out.contains(&number));
                out.extend(next);
            }
            for number in out.into_iter().rev() {
                let before = all.done();
                let brought = all.bring(number, &there.make(number));
                brought.expect("a valid outcome");
                assert!(
                    number == before || all.done() == before,
                    "merged before its turn"
                );
            }
        }
        assert_eq!(all.work.table(), here.work.table(), "{workers} workers");
    }
}

#[test]
fn a_piece_begun_here_can_be_taken_over_by_a_worker() {
    let mut all = Job::of(papers());
    slice(&mut all);
    slice(&mut all);
    assert_eq!(all.done(), 0, "the first piece is begun, not done");
    // A worker takes over the piece that was begun here; what stopped workers had is computed here.
    assert_eq!(all.hand_out(&|_| false), Some(0));
    assert_eq!(all.hand_out(&|number| number < 2), Some(2));
    let second = all.work.make(1);
    all.bring(1, &second).expect("a valid outcome");
    assert_eq!((all.done(), all.hand_out(&|_| false)), (0, Some(0)));
    while all.done() < 2 {
        slice(&mut all);
    }
    let counts = [0, 1].map(|row| {
        let cell = &all.work.published().rows[row].cells[0];
        all.work.found(row, cell).count
    });
    assert_eq!((counts, all.done()), ([1, 1], 2));
    assert!(all.bring(2, "nothing").is_err(), "an invalid outcome");
    assert!(job_runner("tea\n2 cups").is_err(), "an unknown kind");
}

#[test]
fn commands_give_the_numbers_of_their_run() {
    let run = |commands: &str| {
        let job = job_runner(&format!("run\n{commands}")).expect("a known kind");
        serde_json::from_str::<serde_json::Value>(&job.make(0)).expect("JSON")
    };
    let numbers = run(ROOM);
    assert_eq!(
        numbers["fingerprint"],
        finished(ROOM).fingerprint().to_string()
    );
    assert_eq!(
        (&numbers["seed"], &numbers["nodes"]),
        (&3.into(), &6.into())
    );
    assert_eq!(
        run("new 3\nkill nobody")["error"],
        "line 2: there is no node named nobody; there are kiran:8001, ivo:8002, alba:8003"
    );
}
