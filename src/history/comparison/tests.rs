use super::*;
use crate::test_support::sessions::{give, history, ms, run_to};
use std::rc::Rc;

use crate::command::{Command, Moment, Statement, parse};
use crate::display::snapshot::Snapshotter;
use crate::recording::TimedCommand;
use crate::scenario::scheduled_run::ScheduledRun;
use crate::test_support::played;

fn given(line: &str) -> (Option<Moment>, Command) {
    let parsed = parse(line).expect(line).expect(line);
    match parsed.line.statement {
        Statement::Do(command) => (parsed.line.at, command),
        other => panic!("{other} is not a command"),
    }
}

fn vary_aside(history: &mut History, lines: &[&str]) -> RunId {
    let under: Vec<_> = lines.iter().map(|line| given(line)).collect();
    history.vary_aside(&under).expect("it can be begun again")
}

/// Returns the timetable of a run in words, without the numbers of events.
fn run(history: &History, id: RunId) -> Vec<String> {
    let commands = history.run(id).expect("it is there").recording().commands;
    let words = |given: &TimedCommand| format!("{} {}", given.moment.at, given.command);
    commands.iter().map(words).collect()
}

/// Returns a history with two runs: A, with a kill at 2 s, and B, which starts with loss.
fn two() -> (History, RunId) {
    let mut history = history("seed 3\nset topology ring\nnew 6\nset gossip 300ms\nset repick 2s");
    run_to(&mut history, 2_000);
    give(&mut history, "kill 8002");
    run_to(&mut history, 9_000);
    let other = vary_aside(&mut history, &["loss 50%"]);
    (history, other)
}

/// Follows the leader to the end in time slices; returns their number.
fn follows(follower: &mut Follower, leader: &History, work_max: u64) -> usize {
    let mut pieces = 0;
    loop {
        let before = follower.simulation().work();
        let is_there = follower.follow(leader, work_max);
        let done = follower.simulation().work().saturating_sub(before);
        // The first slice starts at the nearest snapshot.
        let bound = work_max.saturating_mul(2).saturating_add(100);
        assert!(pieces == 0 || done <= bound, "{done} of {work_max} at once");
        pieces += 1;
        if is_there {
            break;
        }
    }
    pieces
}

#[test]
fn a_follower_equals_a_run_sought_directly() {
    let (mut history, other) = two();
    let untouched = history.run(other).map(|run| run.live().steps());
    let mut alone = history.clone();
    alone.switch(other);
    run_to(&mut alone, 20_000);
    let mut follower = Follower::new(&history, other).expect("it is there");
    assert_eq!(follower.simulation().now(), SimTime::ZERO);
    let way = [500, 1_000, 8_999, 9_000, 3_300, 3_301, 7_000, 0, 4_000];
    for millis in way {
        history.seek(ms(millis));
        let pieces = follows(&mut follower, &history, 40);
        alone.seek(ms(millis));
        let is_as = |run: &Simulation| (run.now(), run.fingerprint(), run.steps(), run.summary());
        assert_eq!(
            is_as(follower.simulation()),
            is_as(alone.simulation()),
            "at {millis} ms, in {pieces} pieces"
        );
    }
    // Beyond the live edge of both runs.
    history.seek_live();
    run_to(&mut history, 20_000);
    let pieces = follows(&mut follower, &history, 40);
    assert!(pieces > 3, "it took {pieces}");
    assert_eq!(
        follower.simulation().summary(),
        alone.current().live().summary()
    );
    history.seek_start();
    assert!(follower.follow(&history, 1), "there is no way to go");
    assert_eq!(follower.simulation().events(), 0);
    // Only the copy has gone there.
    assert_eq!(history.run(other).map(|run| run.live().steps()), untouched);
    assert_eq!(history.current().id, RunId(0));
}

#[test]
fn a_stuck_follower_gives_the_reason_and_can_still_go_back() {
    let mut history = history("seed 3\nnew 3");
    run_to(&mut history, 2_000);
    give(&mut history, "kill 8001");
    run_to(&mut history, 4_000);
    let other = vary_aside(&mut history, &["at 1s kill 8001"]);
    let mut follower = Follower::new(&history, other).expect("it is there");
    follows(&mut follower, &history, 1_000);
    let why = follower.stuck().map(str::to_owned);
    assert!(
        why.as_ref()
            .is_some_and(|why| why.starts_with("at 2s kill 8001 failed: milo is dead already")),
        "{why:?}"
    );
    assert_eq!(follower.simulation().now(), ms(2_000));
    history.seek(ms(1_500));
    follows(&mut follower, &history, 1_000);
    assert_eq!(
        (follower.stuck(), follower.simulation().now()),
        (None, ms(1_500))
    );
    history.seek_live();
    follows(&mut follower, &history, 1_000);
    assert_eq!(
        follower.stuck().map(str::to_owned),
        why,
        "not what would come without it"
    );
}

#[test]
fn a_variation_starts_a_new_run_and_keeps_the_old_one() {
    let (mut history, other) = two();
    let set_up = [
        "0s set topology ring",
        "0s new 6",
        "0s set gossip 300ms",
        "0s set repick 2s",
    ];
    let with = |more: &[&'static str]| [&set_up[..], more].concat();
    assert_eq!(run(&history, other), with(&["0s loss 50%", "2s kill 8002"]));
    assert_eq!(run(&history, RunId(0)), with(&["2s kill 8002"]));
    assert_eq!(
        (history.current().id, history.simulation().now()),
        (RunId(0), ms(9_000))
    );
    // A variation of a variation replaces the first one.
    history.switch(other);
    run_to(&mut history, 3_000);
    let third = vary_aside(
        &mut history,
        &["loss 10%", "at 4s freeze 8003", "set ttl 2"],
    );
    let expected = with(&[
        "0s loss 10%",
        "0s set ttl 2",
        "2s kill 8002",
        "4s freeze 8003",
    ]);
    assert_eq!(run(&history, third), expected);
    history.switch(third);
    run_to(&mut history, 6_000);
    assert_eq!(
        run(&history, third),
        expected,
        "it happened as it was planned"
    );
    let fourth = vary_aside(&mut history, &["loss 30%"]);
    assert_eq!(
        run(&history, fourth),
        with(&["0s loss 30%", "2s kill 8002"])
    );
    // Commands given in a run are part of it.
    give(&mut history, "kill 8004");
    let fifth = vary_aside(&mut history, &["loss 30%"]);
    assert_eq!(
        run(&history, fifth),
        with(&["0s loss 30%", "2s kill 8002", "6s kill 8004"])
    );
    // The variation applies from the start.
    history.seek_start();
    give(&mut history, "book 8001 Emma");
    let again = history.current().id;
    assert_eq!(
        run(&history, again),
        with(&[
            "0s loss 10%",
            "0s set ttl 2",
            "0s book 8001 \"Emma\"",
            "2s kill 8002",
            "4s freeze 8003"
        ])
    );
    let sixth = vary_aside(&mut history, &["loss 5%"]);
    assert_eq!(
        run(&history, sixth),
        with(&["0s loss 5%", "0s book 8001 \"Emma\"", "2s kill 8002"])
    );
}

#[test]
fn settings_for_new_nodes_are_varied_before_the_nodes_are_created() {
    let mut history = history("seed 3\nset topology ring\nnew 6\nloss 10%");
    run_to(&mut history, 3_000);
    let line = vary_aside(&mut history, &["set topology line", "loss 0%"]);
    assert_eq!(
        run(&history, line),
        [
            "0s set topology ring",
            "0s set topology line",
            "0s new 6",
            "0s loss 10%",
            "0s loss 0%"
        ]
    );
    let names = |run: &Run| -> Vec<Rc<str>> {
        let seen = Snapshotter::default().snapshot(run.live());
        seen.nodes
            .iter()
            .map(|node| Rc::clone(&node.name))
            .collect()
    };
    assert_eq!(names(&history.runs()[0]), names(&history.runs()[1]));
    let links = |run: &Run| {
        let links = Snapshotter::default().snapshot(run.live()).links.len();
        (run.live().now(), links)
    };
    assert_eq!(
        links(&history.runs()[1]),
        (SimTime::ZERO, 5),
        "a line of six"
    );
    history.switch(line);
    run_to(&mut history, 3_000);
    let star = vary_aside(&mut history, &["set topology star"]);
    assert_eq!(
        run(&history, star),
        [
            "0s set topology ring",
            "0s set topology star",
            "0s new 6",
            "0s loss 10%"
        ]
    );
    let plain = vary_aside(&mut history, &["loss 20%"]);
    assert_eq!(
        run(&history, plain),
        [
            "0s set topology ring",
            "0s new 6",
            "0s loss 10%",
            "0s loss 20%"
        ]
    );
    let a = &history.runs()[0];
    let b = history.run(plain).expect("it is there");
    assert_eq!(
        own_commands(a, b, |command| Some(command.to_string())),
        [vec![], vec!["loss 20%".to_owned()]]
    );
    // All of it can be run and sought.
    history.switch(star);
    run_to(&mut history, 5_000);
    let edge = history.simulation().fingerprint();
    history.seek(ms(1_000));
    history.seek_live();
    assert_eq!(history.simulation().fingerprint(), edge);
    let again = Simulation::replay(&history.current().recording()).expect("it can be repeated");
    assert_eq!(again.fingerprint(), edge);
}

#[test]
fn a_failing_variation_changes_nothing() {
    let mut history = history("new 3");
    run_to(&mut history, 2_000);
    give(&mut history, "kill 8001");
    let before = history.simulation().summary();
    let dead = "at 2s kill 8001 failed: kiran is dead already; restart kiran brings it back";
    assert_eq!(history.vary(&[given("kill 8001")]), Err(dead.to_owned()));
    let refused = history.vary_aside(&[given("loss 5%"), given("kill 8009")]);
    assert_eq!(
        refused.map(|_| ()),
        Err("there is no node on port 8009; there are kiran:8001, ivo:8002, alba:8003".to_owned())
    );
    assert_eq!(history.runs().len(), 1);
    assert!(history.is_live(), "it went elsewhere");
    assert_eq!(history.simulation().summary(), before);
}

#[test]
fn a_protocol_that_also_replaces_the_membership_is_not_the_only_difference() {
    for (protocol, is_named) in [("mail over introducer", true), ("mail", false)] {
        let room = played("protocol rumor over everyone\nnew 3");
        let mut history = History::new(ScheduledRun::of(room));
        let other = vary_aside(&mut history, &[&format!("protocol {protocol}")]);

        let text = what_differs(["A", "B"], history.current(), history.run(other).unwrap());
        assert_eq!(
            text.ends_with("everyone in A, and introducer in B."),
            is_named,
            "{text}"
        );
    }
}

#[test]
fn the_differences_of_two_runs_are_described() {
    let (history, ten) = two();
    let mut follower = Follower::new(&history, ten).expect("it is there");
    follows(&mut follower, &history, u64::MAX);
    let a = history.current();
    let b = follower.run();
    let names = ["A", "B"];
    assert_eq!(
        what_differs(names, a, b),
        "The only difference: in B you set loss to 50%."
    );
    assert_eq!(
        what_differs(names, b, a),
        "The only difference: in A you set loss to 50%."
    );
    assert_eq!(what_differs(names, a, a), "A and B have the same commands.");
    let many = [
        vec!["x".to_owned()],
        ["x", "y", "z", "w"].map(str::to_owned).to_vec(),
    ];
    assert_eq!(
        describe_differences(names, &many, "you"),
        "In A you x; in B you x and y, and gave 2 more commands."
    );
    let mut comparing = crate::history::runs::DifferenceSearch::new(&history, a, b);
    let difference = comparing.advance(a, b, &|| false).expect("nobody is late");
    let parted = first_difference(names, &difference);
    assert!(parted.starts_with("They first differ at 0."), "{parted}");
    assert!(
        parted.contains(". In A: ") && parted.contains(". In B: "),
        "{parted}"
    );
    let [x, y] = [a.live(), b.live()].map(|run| Snapshotter::default().snapshot(run));
    let said = current_difference(names, [&x, &y]);
    let sent = y.summary.sent;
    let lost = y.summary.lost;
    assert!(lost > 0 && sent != x.summary.sent, "{said}");
    assert!(said.starts_with("At 9.0 s: "), "{said}");
    let charted = b.live().point();
    let counts = Vec::from_iter(message_counts(&y, false).iter().map(|column| column.count));
    assert_eq!(
        counts[..4],
        [sent, charted.new, charted.repeats, charted.lost]
    );
    let about_answers = message_counts(&y, true);
    let columns = Vec::from_iter(
        about_answers
            .iter()
            .map(|column| (column.name, column.count)),
    );
    assert_eq!(columns, [("sent", sent), ("lost", charted.lost)]);
    assert!(
        about_answers
            .iter()
            .all(|column| !column.meaning.contains("book"))
    );
    let both = current_difference(names, [&x, &x]);
    assert!(both.starts_with("At 9.0 s: in both "), "{both}");
    let comparison = Comparison {
        lines: vec![
            CoverageCurve::of(&a.name, a.live()),
            CoverageCurve::of(&b.name, b.live()),
        ],
        now: ms(9_000),
        ..Comparison::default()
    };
    assert_eq!(comparison.lines[1].at(ms(9_001)), None);
    let share = |snapshot: &Snapshot| percent(snapshot.summary.coverage);
    assert_eq!(
        comparison.in_words(),
        format!("Agreement at 9.0 s: {} in A, {} in B", share(&x), share(&y))
    );
    let runs = runs(&history);
    assert_eq!(
        runs,
        [
            (RunId(0), "A: as begun".to_owned()),
            (ten, "B: loss 50%".to_owned())
        ]
    );
}

#[test]
fn two_equal_runs_are_described_as_equal() {
    let mut history = history("new 3");
    run_to(&mut history, 2_000);
    history.seek(ms(1_000));
    history.branch("to look".to_owned());
    let difference = history.compare(RunId(0), RunId(1));
    assert_eq!(
        first_difference(["A", "B"], &difference),
        "So far, the same happens in A and B."
    );
}

#[test]
fn equal_sentences_are_extended_by_the_difference() {
    let mut history = history("set gossip 1s\nnew 3");
    run_to(&mut history, 3_000);
    let other = vary_aside(&mut history, &["set ttl 3"]);
    history.switch(other);
    run_to(&mut history, 3_000);
    let Difference::At { first, second, .. } = history.compare(RunId(0), other) else {
        panic!("they differ");
    };
    let plain = first.strip_suffix(" (TTL 8).");
    assert!(plain.is_some(), "{first}");
    assert_eq!(plain, second.strip_suffix(" (TTL 3)."));
}
