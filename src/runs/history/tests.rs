use super::checkpoints::*;
use super::*;
use crate::base::rng::{Purpose, Seed, Stream};
use crate::base::time::Span;
use crate::runs::loader::LoadedRun;
use crate::runs::scenario::SCENARIOS;
use crate::simulation::Goal;
use crate::test_support::sessions::{
    assert_same, command, give, history, in_words, ms, plan, run_to, timetable,
};

impl History {
    /// Takes the last action back at once, and returns its name.
    pub(crate) fn undo(&mut self) -> Option<String> {
        self.list_last_command();
        let label = self.begin_undo()?;
        self.arrive().expect("no planned command fails");
        Some(label)
    }

    /// Repeats the action that was taken back last, and returns its name.
    pub(crate) fn redo(&mut self) -> Option<String> {
        let label = self.begin_redo()?;
        self.arrive().expect("no planned command fails");
        Some(label)
    }

    /// Moves to the end of an instant of the current run, or to the live edge if that is earlier.
    pub(crate) fn seek(&mut self, instant: SimTime) {
        self.begin_seek(instant);
        self.arrive().expect("BUG: a run does not follow itself");
    }

    /// Moves one step back; returns whether there was one.
    pub(crate) fn step_back(&mut self) -> bool {
        let has_one = self.begin_step_back();
        self.arrive().expect("BUG: a run does not follow itself");
        has_one
    }

    /// Moves to the beginning of this round, or of the previous one if this one has just begun.
    pub(crate) fn round_back(&mut self) {
        self.begin_round_back();
        self.arrive().expect("BUG: a run does not follow itself");
    }

    /// Moves to another run, at the same instant, or at its live edge if that is earlier.
    pub(crate) fn switch(&mut self, id: RunId) {
        self.begin_switch(id);
        self.arrive().expect("BUG: a run does not follow itself");
    }

    /// Deletes a run.
    pub(crate) fn delete(&mut self, id: RunId) -> Result<(), String> {
        self.begin_delete(id)?;
        self.arrive()
    }

    /// Returns the current run as it was at the end of an instant.
    pub(crate) fn past_view(&self, instant: SimTime) -> Simulation {
        let mut glimpse = self.begin_past_view(instant);
        loop {
            if let Some(seen) = glimpse.advance(self, u64::MAX) {
                return seen;
            }
        }
    }
}

fn lossy() -> History {
    history(SCENARIOS[4].text)
}

/// A run with many commands over some thousands of events.
fn eventful() -> History {
    let mut history = lossy();
    let stream = Stream::new(Seed(9), Purpose::Seed, 0);
    let lines = [
        "freeze 8001",
        "thaw 8001",
        "kill 8002",
        "restart 8002 blank",
        "book 8003 \"Emma\"",
        "loss 40%",
        "new 3",
        "set gossip 1s",
        "loss 5%",
        "stop",
        "restart all",
        "latency 0s",
        "latency uniform 10ms..90ms",
        "every 900ms for 300ms partition 8001 | 8003",
        "slow 8001 40ms",
        "churn 90/min down 700ms",
        "lie 8003 version",
        "drift 8004 +35%",
        "cut 8002 -> 8004",
        "calm 1",
    ];
    for (i, line) in lines.iter().enumerate() {
        give(&mut history, line);
        let pause = u64::from(stream.draw(i as u64).below(3_000));
        let now = history.live_at().as_micros() / 1_000;
        run_to(&mut history, now + pause);
        for _ in 0..stream.draw(100 + i as u64).below(4) {
            history.step().expect("the file can be done");
        }
    }
    history
}

/// Replays the recording of the current run from its beginning, up to an instant.
fn afresh(history: &History, instant: SimTime) -> Simulation {
    let recording = history.current().live().recording();
    let mut fresh = Simulation::new(recording.seed);
    for given in recording
        .commands
        .iter()
        .filter(|given| given.moment.at <= instant)
    {
        fresh.run_to(given.moment).expect("it was there");
        fresh.apply(&given.command).expect("it was given");
    }
    fresh.run_until(instant, u64::MAX);
    fresh
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn seeking_any_instant_equals_a_fresh_run_up_to_it() {
    let mut history = eventful();
    assert!(
        history.current().checkpoints.copies.len() > 3,
        "no checkpoint is crossed"
    );
    let live_at = history.live_at();
    let stream = Stream::new(Seed(3), Purpose::Seed, 1);
    for n in 0..60 {
        let micros = live_at.as_micros() * u64::from(stream.draw(n).below(1_000)) / 1_000;
        let instant = SimTime::from_micros(micros);
        history.seek(instant);
        assert_same(history.simulation(), &afresh(&history, instant));
    }
}

#[test]
fn a_glimpse_equals_a_fresh_run_and_keeps_the_position() {
    let mut history = eventful();
    history.seek(ms(700));
    for instant in [
        ms(0),
        ms(350),
        ms(1_234),
        history.live_at(),
        history.live_at() + Span::from_secs(1),
    ] {
        let there = instant.min(history.live_at());
        assert_same(&history.past_view(instant), &afresh(&history, there));
        assert_eq!(history.simulation().now(), ms(700));
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn instants_with_commands_and_events_can_be_sought_too() {
    let mut history = eventful();
    let instants: Vec<SimTime> = history
        .current()
        .live()
        .commands()
        .iter()
        .map(|given| given.moment.at)
        .collect();
    for instant in instants.iter().rev().chain(&instants) {
        history.seek(*instant);
        assert_same(history.simulation(), &afresh(&history, *instant));
    }
}

#[test]
fn after_going_back_the_next_thousand_events_are_the_same() {
    let mut history = eventful();
    let mut whole = afresh(&history, ms(4_000));
    history.seek(ms(4_000));
    for _ in 0..1_000 {
        whole
            .follow(history.current().live())
            .expect("an earlier state");
        history.step().expect("nothing is scheduled");
        assert_eq!(history.simulation().fingerprint(), whole.fingerprint());
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn every_step_can_be_undone_and_repeated() {
    let mut history = eventful();
    let position = |run: &Simulation| (run.steps(), run.fingerprint());
    let mut positions = vec![position(history.simulation())];
    // Beyond the latest checkpoint.
    for _ in 0..SPACING + 100 {
        assert!(history.step_back(), "there is no earlier step");
        positions.push(position(history.simulation()));
    }
    for earlier in positions.into_iter().rev() {
        assert_eq!(position(history.simulation()), earlier);
        if !history.is_live() {
            history.step().expect("nothing is scheduled");
        }
    }
    assert!(history.is_live(), "the live edge was not reached");
}

#[test]
fn stepping_back_ends_at_the_beginning() {
    let mut history = history("new 2\nrun 1s");
    run_to(&mut history, 3_000);
    while history.step_back() {}
    assert_eq!(history.simulation().now(), SimTime::ZERO);
    assert_eq!(history.simulation().summary().events, 0);
    assert_eq!(
        history.simulation().members().len(),
        2,
        "the beginning is after the set-up"
    );
}

#[test]
fn going_back_lands_before_later_events_and_times() {
    // Without latency, a message reaches other nodes at the instant at which it is sent.
    let at_once = r#"latency 0s
new 3
send 8001 {"uuid": "x", "address": "10.0.0.9", "port": "9", "version": 1, "ttl": 9, "payload": "Dune"}"#;
    for text in ["new 3", at_once] {
        let mut history = history(text);
        run_to(&mut history, 3_000);
        for millis in [1, 2_000] {
            history.seek(ms(millis));
            history.seek_start();
            let run = history.simulation();
            assert_eq!((run.now(), run.events()), (SimTime::ZERO, 0), "{text}");
        }
        // Time has passed since the last step.
        history.seek(ms(2_000));
        let steps = history.simulation().steps();
        history.seek_steps(steps);
        assert!(history.simulation().is_at_last_step(), "{text}");
    }
}

#[test]
fn playing_in_the_past_follows_the_run_and_goes_on_beyond_it() {
    let mut history = eventful();
    let live = history.current().live().clone();
    let end = live.now();
    history.seek(ms(1_000));
    let mut now = 1_000;
    while !history.is_live() {
        now += 77;
        history
            .run_until(ms(now), 50, Goal::Nothing)
            .expect("the file can be done");
    }
    assert!(history.simulation().now() >= end, "it stopped short");
    let mut on = live;
    on.run_until(history.simulation().now(), u64::MAX);
    assert_eq!(history.simulation().fingerprint(), on.fingerprint());
}

#[test]
fn a_command_in_the_past_forks_a_run_and_keeps_the_old_one() {
    let mut history = lossy();
    run_to(&mut history, 6_000);
    let before = history.current().live().summary();
    history.seek(ms(2_000));
    assert_eq!(give(&mut history, "freeze 8001").as_deref(), Some("B"));
    assert!(history.is_live(), "the position is not at the new edge");
    assert_eq!(history.current().name, "B");
    run_to(&mut history, 6_000);
    let a = history.run(RunId(0)).expect("it is kept");
    assert_eq!(a.live().summary(), before);
    assert_ne!(
        history.simulation().summary().fingerprint,
        before.fingerprint
    );
    let fork = history.current().fork.as_ref().expect("a fork");
    assert_eq!(
        (fork.parent, fork.at, fork.why.as_str()),
        (RunId(0), ms(2_000), "freeze 8001")
    );
    assert_eq!(
        give(&mut history, "thaw 8001"),
        None,
        "at the live edge no run is created"
    );
}

#[test]
fn a_refused_command_in_the_past_creates_no_run() {
    let mut history = lossy();
    run_to(&mut history, 3_000);
    history.seek(ms(1_000));
    let refused = history.apply(&command("thaw 8001"));
    assert!(refused.is_err(), "nobody is frozen");
    assert_eq!(history.runs().len(), 1);
    assert_eq!(history.simulation().now(), ms(1_000));
}

#[test]
fn a_fork_keeps_the_later_lines_of_the_file() {
    let mut history =
        history("new 4\nat 4s kill 8002\nrun 3s\nkill 8003\nrun 10s\nkill 8004\nrun 1s");
    run_to(&mut history, 6_000);
    history.seek(ms(2_000));
    give(&mut history, "freeze 8001");
    run_to(&mut history, 20_000);
    let given = in_words(history.simulation().commands());
    assert_eq!(
        given,
        [
            "0s new 4",
            "2s freeze 8001",
            "3s kill 8003",
            "4s kill 8002",
            "13s kill 8004"
        ]
    );
}

#[test]
fn undo_is_a_run_without_the_command_and_redo_goes_back() {
    let mut history = lossy();
    run_to(&mut history, 1_000);
    give(&mut history, "kill 8001");
    run_to(&mut history, 2_000);
    give(&mut history, "book 8002 \"Emma\"");
    run_to(&mut history, 5_000);
    let whole = history.simulation().fingerprint();
    assert_eq!(history.undo(), Some("book 8002 \"Emma\"".to_owned()));
    assert_eq!(history.simulation().now(), ms(5_000), "time has not moved");
    assert_eq!(history.undo(), Some("kill 8001".to_owned()));
    let mut without = lossy();
    run_to(&mut without, 5_000);
    assert_eq!(
        history.simulation().fingerprint(),
        without.simulation().fingerprint()
    );
    assert_eq!(history.undo(), None, "the set-up stays");
    assert_eq!(history.redo(), Some("kill 8001".to_owned()));
    assert_eq!(history.redo(), Some("book 8002 \"Emma\"".to_owned()));
    assert_eq!(history.simulation().fingerprint(), whole);
    assert_eq!(history.redo(), None);
}

#[test]
fn runs_can_be_switched_named_and_deleted() {
    let mut history = lossy();
    run_to(&mut history, 4_000);
    history.seek(ms(2_000));
    give(&mut history, "stop");
    history.rename("  silence  ");
    assert_eq!(history.current().name, "silence");
    history.switch(RunId(0));
    assert_eq!(
        (history.current().id, history.simulation().now()),
        (RunId(0), ms(2_000))
    );
    history.seek(ms(3_000));
    history.switch(RunId(1));
    assert!(history.is_live(), "its live edge is earlier");
    assert_eq!(history.delete(RunId(1)), Ok(()));
    assert_eq!(
        (history.current().id, history.simulation().now()),
        (RunId(0), ms(2_000))
    );
    assert_eq!(
        history.delete(RunId(0)),
        Err("you cannot delete the only run".to_owned())
    );
}

#[test]
fn the_number_of_runs_is_bounded_and_the_first_one_is_kept() {
    let mut history = lossy();
    run_to(&mut history, 1_000);
    for n in 0..60 {
        history.seek(ms(500));
        give(&mut history, "freeze 8001");
        run_to(&mut history, 700 + n);
        history.switch(RunId(0));
    }
    assert_eq!(history.runs().len(), RUNS_MAX);
    assert!(history.run(RunId(0)).is_some(), "the first run is gone");
    assert_eq!(
        history.runs().last().map(|run| run.name.as_str()),
        Some("I3")
    );
}

#[test]
fn a_checkpoint_is_at_the_time_of_its_step_even_after_a_long_frame() {
    let mut history = history("new 3");
    for frame in 1..8_000 {
        history
            .run_until(SimTime::from_micros(frame * 16_667), 1_000, Goal::Nothing)
            .expect("there is no file");
    }
    let copies = &history.current().checkpoints.copies;
    let kept_at = copies[1].copy.steps();
    history.seek_steps(kept_at - 1);
    assert_eq!(history.step(), Ok(true));
    let stepped = history.simulation().clone();
    history.seek_live();
    history.seek_steps(kept_at);
    assert_same(history.simulation(), &stepped);
}

#[test]
fn the_run_before_an_instant_has_none_of_its_events_even_if_a_checkpoint_has() {
    let history = eventful();
    let copies = &history.current().checkpoints.copies;
    let instant = copies[copies.len() / 2].copy.now();
    let just_before = afresh(&history, instant - Span::from_micros(1));
    assert_same(&history.before(instant), &just_before);
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn checkpoints_are_bounded_and_their_reported_gap_is_right() {
    let mut history =
        history("set gossip 20ms\nset peers 4\nset cache 50\nlatency 1ms\nnew 12\nrun 1s");
    let mut now = 0;
    while history.simulation().steps() < 400_000 {
        now += 20;
        history
            .run_until(ms(now), 3_000, Goal::Nothing)
            .expect("nothing is scheduled");
        now = history.live_at().as_micros() / 1_000;
    }
    let checkpoints = &history.current().checkpoints;
    assert!(
        checkpoints.copies.len() <= CHECKPOINTS_MAX,
        "{}",
        checkpoints.copies.len()
    );
    assert!(checkpoints.spacing > SPACING, "it was never thinned out");
    let steps: Vec<u64> = checkpoints
        .copies
        .iter()
        .map(|kept| kept.copy.steps())
        .collect();
    let widest = steps.windows(2).map(|pair| pair[1] - pair[0]).max();
    assert!(
        widest.is_some_and(|w| w <= 2 * checkpoints.spacing),
        "{widest:?} with {}",
        checkpoints.spacing
    );
    let last = history.simulation().steps() - steps[steps.len() - 1];
    assert_eq!(Some(history.held().apart), widest.max(Some(last)));
}

/// Fails unless every checkpoint of every run is a state of that run, in order, and forks share those of
/// their past.
#[track_caller]
fn assert_copies_lie_on_their_runs(history: &History) {
    for run in history.runs() {
        let copies = &run.checkpoints.copies;
        let mut there = copies[0].copy.restored();
        for kept in copies {
            while there.steps() < kept.copy.steps() {
                let went = there.follow(run.live());
                assert_eq!(went, Ok(true), "run {} has no such step", run.name);
            }
            let copy = kept.copy.restored();
            assert_eq!(there.summary(), copy.summary(), "run {}", run.name);
            assert_eq!(there.moment(), copy.moment(), "run {}", run.name);
            assert_eq!(there.commands(), copy.commands(), "run {}", run.name);
            // Only the part from one checkpoint to the next is replayed.
            there = copy;
        }
        assert!(there.steps() <= run.live().steps(), "run {}", run.name);
    }
}

#[test]
fn every_checkpoint_is_a_state_of_its_run_after_any_forks() {
    let mut history =
        history("set gossip 20ms\nset peers 4\nset cache 50\nlatency 1ms\nloss 3%\nnew 8");
    let draws = Stream::new(Seed(5), Purpose::Seed, 0);
    run_to(&mut history, 400);
    let lines = ["set ttl 3", "loss 9%", "kill 8002", "new 2", "freeze 8003"];
    for n in 0..14 {
        let whole = history.live_at().as_micros();
        let share = u64::from(draws.draw(2 * n).below(1_000));
        history.seek(SimTime::from_micros(whole * share / 1_000));
        match n % 7 {
            // A command before all others makes another beginning.
            3 => {
                history.seek_start();
                give(&mut history, "latency 2ms");
            }
            5 => drop(history.undo()),
            6 => history.switch(history.runs()[n as usize / 4].id),
            _ => drop(history.apply(&command(lines[n as usize % lines.len()]))),
        }
        let now = history.live_at().as_micros() / 1_000;
        run_to(&mut history, now + 200);
    }
    assert_copies_lie_on_their_runs(&history);
    let many = |run: &&Run| run.checkpoints.copies.len() > 3;
    assert!(
        history.runs().iter().filter(many).count() > 5,
        "too few checkpoints for this test"
    );
}

#[test]
fn in_the_past_the_log_reaches_back_as_far_as_in_the_live_run() {
    let mut history = history("set gossip 20ms\nset peers 4\nset cache 50\nlatency 1ms\nnew 12");
    run_to(&mut history, 900);
    let live = history.current().live().clone();
    assert!(live.steps() > 20_000 && live.journal().dropped() == 0);
    history.seek(ms(700));
    let journal = history.simulation().journal();
    assert_eq!(journal.dropped(), 0, "entries are missing");
    let both = journal
        .latest_first()
        .zip(live.journal().latest_before(journal.length()));
    assert!(both.into_iter().all(|(one, other)| one == other));
    assert!(journal.length() > 10_000);
    let copy = history.current().checkpoints.copies[20].copy.restored();
    let kept = copy.journal().length() - copy.journal().dropped();
    assert!(kept < ENTRIES_OF_A_COPY + 128, "{kept}, in chunks of 128");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn all_checkpoints_together_are_bounded_and_shared_ones_count_once() {
    let mut history = history("set gossip 200ms\nnew 30");
    run_to(&mut history, 4_000);
    let one = history.held();
    history.seek(ms(3_000));
    give(&mut history, "set ttl 7");
    let two = history.held();
    assert_eq!(two.bytes, one.bytes, "a new fork takes no memory");
    for n in 0..7 {
        history.seek(ms(500 * n));
        give(&mut history, "set ttl 9");
        run_to(&mut history, 500 * n + 1_500);
        let held = history.held();
        assert!(held.bytes <= held.bytes_max, "{held:?}");
        assert!(
            history
                .runs()
                .iter()
                .all(|run| !run.checkpoints.copies.is_empty())
        );
    }
    let is_thinned = |run: &Run| run.checkpoints.spacing > SPACING;
    assert!(
        history.runs().iter().any(is_thinned),
        "the limit was never reached"
    );
}

#[test]
fn the_timeline_marks_commands_forks_and_bookmarks() {
    let mut history = lossy();
    run_to(&mut history, 1_000);
    give(&mut history, "freeze 8001");
    give(&mut history, "freeze 8002");
    run_to(&mut history, 2_000);
    assert_eq!(history.bookmark("look here"), Ok(()));
    assert_eq!(
        history.bookmark("again"),
        Err("there is already a bookmark at this instant".to_owned())
    );
    run_to(&mut history, 3_000);
    history.seek(ms(1_500));
    give(&mut history, "stop");
    history.switch(RunId(0));
    let marks: Vec<(u64, MarkKind, String)> = history
        .marks()
        .into_iter()
        .map(|m| (m.at.as_micros() / 1_000, m.kind, m.what))
        .collect();
    assert_eq!(
        marks,
        [
            (0, MarkKind::Spawn, "the beginning".to_owned()),
            (
                1_000,
                MarkKind::Freeze,
                "freeze 8001, freeze 8002".to_owned()
            ),
            (1_500, MarkKind::Fork, "run B branched off: stop".to_owned()),
            (2_000, MarkKind::Bookmark, "look here".to_owned()),
        ]
    );
    history.forget_bookmark(ms(1_500));
    assert_eq!(history.marks().len(), 4, "no bookmark was there");
    history.forget_bookmark(ms(2_000));
    assert_eq!(history.marks().len(), 3);
}

#[test]
fn the_giver_of_each_command_is_known() {
    let mut run = history("new 3\nat 1s freeze 8001");
    run_to(&mut run, 1_500);
    give(&mut run, "thaw 8001");
    assert_eq!(
        [1, 2].map(|place| run.current().command_source(place)),
        ["The scenario", YOU]
    );
    let recording = run.current().recording();
    let opened = LoadedRun::recording("x", &recording).expect("it can be opened");
    let mut again = History::new(opened.beginning);
    plan(&mut again, "1.2s", "freeze 8002");
    run_to(&mut again, 1_500);
    let givers = [1, 2, 3].map(|place| again.current().command_source(place));
    assert_eq!(givers, ["The recording", YOU, "The recording"]);
}

#[test]
fn run_to_in_follows_the_past_up_to_the_moment() {
    let mut history = history("set gossip 500ms\nnew 4");
    run_to(&mut history, 3_000);
    for events in [Some(2), None] {
        history.seek(ms(1_000));
        let next = history.simulation().next_at().expect("it goes on");
        let moment = Moment { at: next, events };
        while !history.run_to_in(moment, 1).expect("nothing is scheduled") {}
        let run = history.simulation();
        assert!(!history.is_live() && run.now() == next);
        let of_it = run.events_at(next);
        match events {
            Some(events) => assert_eq!(of_it, events),
            None => assert!(of_it > 2 && run.next_at() > Some(next)),
        }
    }
}

#[test]
fn round_back_goes_to_the_beginnings_of_rounds() {
    let mut history = lossy();
    run_to(&mut history, 10_000);
    let mut seen = Vec::new();
    for _ in 0..4 {
        history.round_back();
        seen.push(history.simulation().now());
    }
    assert_eq!(seen, [ms(8_000), ms(4_000), ms(0), ms(0)]);
}

#[test]
fn a_step_after_the_last_event_takes_the_next_one_beyond_the_live_edge() {
    let mut history = history("set gossip off\nlatency 1s\nnew 3\njoin 8003 8001");
    run_to(&mut history, 500);
    history.seek(ms(300));
    assert!(!history.is_live(), "it is the past");
    assert_eq!(history.step(), Ok(true));
    assert!(history.is_live(), "the step was beyond the live edge");
    assert_eq!(history.simulation().now(), ms(1_000));
}

#[test]
fn the_most_redundant_checkpoint_is_dropped_and_the_size_stays_right() {
    let mut run = lossy().current().live().clone();
    let first = run.steps();
    let mut checkpoints = Checkpoints::new(&mut run);
    for apart in [300, 600, 650, 700, 750, 800] {
        while run.steps() < first + apart {
            assert!(run.step(), "nothing is left to happen");
        }
        checkpoints.add(&mut run);
    }
    for _ in 0..2 {
        let copy = checkpoints.most_redundant().expect("there are seven");
        checkpoints.remove(&copy);
    }
    let copies = || checkpoints.copies.iter().map(|kept| &kept.copy);
    let kept: Vec<u64> = copies().map(|copy| copy.steps() - first).collect();
    assert_eq!(kept, [0, 300, 600, 700, 800]);
    let before = std::iter::once(None).chain(copies().map(Some));
    let weights = copies().zip(before);
    let weights = weights.map(|(copy, before)| copy.heap_bytes_beside(before.map(|copy| &**copy)));
    assert_eq!(checkpoints.bytes, weights.sum::<usize>());
}

/// A history with some commands and forks, six seconds into its latest run.
fn with_a_past() -> History {
    let mut history = history("latency uniform 20ms..300ms\nloss 10%\nnew 9");
    for (millis, line) in [
        (1_000, "kill 8002"),
        (2_000, "restart 8002"),
        (3_000, "freeze 8004"),
    ] {
        run_to(&mut history, millis);
        give(&mut history, line);
    }
    run_to(&mut history, 6_000);
    history
}

fn goes_in_pieces(history: &mut History) -> usize {
    let mut pieces = 0;
    loop {
        let before = history.simulation().work();
        let is_there = history.advance(5).expect("there is a way");
        let after = history.simulation().work();
        // A seek into another run may go back first.
        assert!(after < before || after - before < 300, "{}", after - before);
        pieces += 1;
        if is_there {
            return pieces;
        }
    }
}

type Going = fn(&mut History);

#[test]
fn every_seek_in_slices_ends_where_the_direct_one_does() {
    let ways: [(Going, Going); 5] = [
        (|h| h.begin_seek(ms(2_500)), |h| h.seek(ms(2_500))),
        (|h| h.begin_seek(ms(3_000)), |h| h.seek(ms(3_000))),
        (|h| assert!(h.begin_step_back()), |h| assert!(h.step_back())),
        (History::begin_round_back, History::round_back),
        (
            |h| {
                h.list_last_command();
                assert!(h.begin_undo().is_some());
            },
            |h| assert!(h.undo().is_some()),
        ),
    ];
    for (n, (begin_seek, go)) in ways.into_iter().enumerate() {
        let mut there = with_a_past();
        let mut in_pieces = with_a_past();
        go(&mut there);
        begin_seek(&mut in_pieces);
        let pieces = goes_in_pieces(&mut in_pieces);
        assert_same(in_pieces.simulation(), there.simulation());
        let place = |history: &History| (history.runs().len(), history.is_live());
        assert_eq!(place(&in_pieces), place(&there), "way {n}");
        assert!(pieces > 3, "way {n} took {pieces} pieces");
    }
}

#[test]
fn a_seek_can_be_stopped_and_nothing_is_lost() {
    let mut history = with_a_past();
    let edge = history.current().live().fingerprint();
    let runs = history.runs().len();
    history.begin_seek(ms(2_500));
    assert_eq!(history.advance(50), Ok(false));
    assert!(history.is_seeking());
    history.cancel_seek();
    assert_eq!(
        (history.advance(50), history.is_seeking()),
        (Ok(true), false)
    );
    let first = history.runs()[0].live().fingerprint();
    assert_eq!((first, runs), (edge, 1));
}

// -- the timetable --

#[test]
fn a_plan_in_the_past_keeps_later_commands() {
    let mut history = history("new 4");
    run_to(&mut history, 5_000);
    give(&mut history, "partition 8001 | 8002");
    run_to(&mut history, 15_000);
    give(&mut history, "heal");
    run_to(&mut history, 20_000);
    history.seek_start();
    assert_eq!(
        plan(&mut history, "8s", "book 8001 \"Emma\""),
        Some("B".to_owned())
    );
    let whole = [
        "5s partition 8001 | 8002",
        "8s book 8001 \"Emma\"",
        "15s heal",
    ];
    assert_eq!(timetable(&history)[1..], whole);
    run_to(&mut history, 20_000);
    assert_eq!(timetable(&history)[1..], whole);
    // The other run has not changed.
    history.switch(RunId(0));
    assert_eq!(timetable(&history)[1..].len(), 2);
}

#[test]
fn a_fork_keeps_the_order_of_direct_and_planned_commands_of_one_instant() {
    let mut history = history("new 4");
    run_to(&mut history, 3_000);
    give(&mut history, "book 8001 \"Emma\"");
    plan(&mut history, "3s", "kill 8001");
    run_to(&mut history, 5_000);

    history.seek_start();
    plan(&mut history, "8s", "heal");
    run_to(&mut history, 5_000);
    let mut lines = timetable(&history);
    lines.retain(|line| line.starts_with("3s"));
    assert_eq!(lines, ["3s book 8001 \"Emma\"", "3s kill 8001"]);
}

#[test]
fn a_plan_in_the_past_moves_only_direct_commands_and_the_rest_of_their_instants() {
    // Each of these instants has several rounds.
    let mut history = history("set rounds synchronous; set gossip 1s; new 4");
    plan(&mut history, "2s#1", "book 8001 \"Emma\"");
    let middle = Moment::parse("2s#2").unwrap();
    assert_eq!(history.run_to_in(middle, u64::MAX), Ok(true));
    give(&mut history, "book 8002 \"Kim\"");
    plan(&mut history, "2s#3", "book 8003 \"We\"");
    plan(&mut history, "4s#1", "book 8004 \"Dune\"");
    run_to(&mut history, 5_000);

    history.seek_start();
    plan(&mut history, "8s", "heal");
    run_to(&mut history, 5_000);
    let mut lines = timetable(&history);
    lines.retain(|line| line.contains("book"));
    assert_eq!(
        lines,
        [
            "2s#1 book 8001 \"Emma\"",
            "2s book 8002 \"Kim\"",
            "2s book 8003 \"We\"",
            "4s#1 book 8004 \"Dune\"",
        ]
    );
}

#[test]
fn a_command_in_the_middle_of_a_recording_keeps_the_rest_of_it() {
    let mut original = history("latency 10ms\nset gossip 100ms\nnew 6");
    run_to(&mut original, 3_000);
    original.step().expect("it goes on");
    original.step().expect("it goes on");
    give(&mut original, "cut 8001 -> 8002");
    run_to(&mut original, 5_000);
    give(&mut original, "heal");
    run_to(&mut original, 6_000);
    let recording = original.current().recording();
    let opened = LoadedRun::recording("x", &recording).expect("it can be opened");
    let mut again = History::new(opened.beginning);
    assert_eq!(
        again.current().goes_to(),
        ms(6_000),
        "the known end is six seconds"
    );
    assert_eq!(
        again.current().recording(),
        recording,
        "the recording is complete from the start"
    );
    run_to(&mut again, 6_000);
    assert_eq!(
        again.simulation().fingerprint(),
        original.simulation().fingerprint()
    );
    assert_eq!(again.current().recording(), recording);
    // Frozen nodes cause fewer events in the instant of the cut; it is given anyway.
    again.seek(ms(1_000));
    assert_eq!(give(&mut again, "freeze"), Some("B".to_owned()));
    assert_eq!(timetable(&again)[4..].len(), 2);
    run_to(&mut again, 6_000);
    assert_eq!(timetable(&again)[4..].len(), 2);
}

#[test]
fn before_the_first_instant_the_room_is_empty() {
    let history = lossy();
    let count = |instant| history.checkpoint_before(instant).members().len();
    assert_eq!(count(SimTime::ZERO), 0);
    assert_eq!(
        count(SimTime::from_micros(1)),
        history.simulation().members().len()
    );
}
