use super::*;
use crate::test_support::sessions::{give, history, ms, plan, run_to};

fn mark(millis: u64, kind: MarkKind, what: &str) -> Mark {
    Mark {
        at: ms(millis),
        kind,
        what: what.to_owned(),
        is_to_come: false,
    }
}

fn millis(ats: &[SimTime]) -> Vec<u64> {
    ats.iter().map(|at| at.as_micros() / 1_000).collect()
}

#[test]
fn distant_marks_are_separate() {
    let marks = [
        mark(0, MarkKind::Spawn, "the beginning"),
        mark(500, MarkKind::Kill, "kill ada"),
        mark(9_000, MarkKind::Freeze, "freeze"),
    ];
    let stops = stops(&marks, ms(10_000), 20);
    let found: Vec<_> = stops
        .iter()
        .map(|stop| (stop.what.as_str(), stop.kind))
        .collect();
    assert_eq!(
        found,
        [
            ("0.0 s: the beginning", MarkKind::Spawn),
            ("0.5 s: kill ada", MarkKind::Kill),
            ("9.0 s: freeze", MarkKind::Freeze),
        ]
    );
}

#[test]
fn close_marks_are_one_group_of_the_most_severe_kind() {
    let marks: Vec<Mark> = (0..6)
        .map(|i| match i {
            3 => mark(300, MarkKind::Kill, "kill ada"),
            i => mark(i * 100, MarkKind::Command, "book ada \"Emma\""),
        })
        .collect();
    let stops = stops(&marks, ms(10_000), 10);
    assert_eq!(stops.len(), 1);
    assert_eq!(stops[0].kind, MarkKind::Kill);
    assert_eq!(millis(&stops[0].ats), [0, 100, 200, 300, 400, 500]);
    assert_eq!(
        stops[0].what,
        "0.0 s: book ada \"Emma\"; 0.1 s: book ada \"Emma\"; 0.2 s: book ada \"Emma\"; 0.3 s: kill ada and 2 more"
    );
}

#[test]
fn a_group_cycles_through_its_instants() {
    let stop = MarkGroup {
        ats: [100, 200, 300].map(SimTime::from_micros).to_vec(),
        kind: MarkKind::Command,
        what: String::new(),
        is_to_come: false,
    };
    for (now, next) in [
        (0, 100),
        (100, 200),
        (150, 100),
        (200, 300),
        (300, 100),
        (900, 100),
    ] {
        let next_is = next_of(&stop, SimTime::from_micros(now));
        assert_eq!(next_is, SimTime::from_micros(next), "from {now}");
    }
}

#[test]
fn runs_are_listed_below_their_parents() {
    let mut history = history("new 3");
    run_to(&mut history, 4_000);
    history.seek(ms(1_000));
    give(&mut history, "freeze 8001");
    run_to(&mut history, 2_000);
    history.switch(history.runs()[0].id);
    history.seek(ms(3_000));
    give(&mut history, "kill 8002");
    let rows = runs(&history);
    let found: Vec<_> = rows
        .iter()
        .map(|row| {
            (
                row.name.as_str(),
                row.depth,
                row.origin.as_str(),
                row.is_current,
            )
        })
        .collect();
    assert_eq!(
        found,
        [
            ("A", 0, "the beginning", false),
            ("B", 1, "from A at 1.0 s: freeze 8001", false),
            ("C", 1, "from A at 3.0 s: kill 8002", true),
        ]
    );
    history
        .delete(history.runs()[0].id)
        .expect("there are others");
    assert_eq!(
        runs(&history)[0].origin,
        "from a run that is gone, at 1.0 s: freeze 8001"
    );
}

#[test]
fn the_strip_contains_the_position() {
    let mut history = history("new 3");
    run_to(&mut history, 2_000);
    give(&mut history, "kill 8001");
    let live = strip(&history);
    assert_eq!(
        (live.is_live, live.can_undo, live.can_redo),
        (true, true, false)
    );
    assert_eq!(live.live_at, ms(2_000));
    history.seek(ms(1_000));
    history.bookmark("here").expect("there is none");
    let past = strip(&history);
    assert_eq!((past.is_live, past.can_undo), (false, false));
    assert_eq!(past.live_at, live.live_at);
    let kinds: Vec<_> = past.marks.iter().map(|mark| mark.kind).collect();
    assert_eq!(kinds, [MarkKind::Spawn, MarkKind::Bookmark, MarkKind::Kill]);
}

#[test]
fn a_section_is_a_share_of_the_strip_unless_it_is_the_whole_run() {
    let live = ms(8_000);
    assert_eq!(stretch((ms(2_000), ms(6_000)), live), Some((0.25, 0.5)));
    assert_eq!(stretch((ms(6_000), live), live), Some((0.75, 0.25)));
    // The strip ends at the live edge.
    assert_eq!(stretch((ms(6_000), ms(9_000)), live), Some((0.75, 0.25)));
    assert_eq!(stretch((ms(9_000), ms(9_500)), live), Some((1.0, 0.0)));
    assert_eq!(stretch((SimTime::ZERO, live), live), None);
    assert_eq!(stretch((SimTime::ZERO, SimTime::ZERO), SimTime::ZERO), None);
}

#[test]
fn planned_commands_are_marked_as_still_to_come() {
    let mut history = history("new 3");
    run_to(&mut history, 2_000);
    give(&mut history, "freeze 8001");

    for (moment, line) in [
        ("15s", "heal"),
        ("5s", "partition 8001 | 8002"),
        ("5s", "cut 8002 -> 8003"),
    ] {
        assert_eq!(plan(&mut history, moment, line), None);
    }
    let strip = strip(&history);
    assert_eq!((strip.live_at, strip.goes_to), (ms(2_000), ms(15_000)));
    let all = stops(&strip.marks, strip.goes_to, 100);
    let found: Vec<_> = all
        .iter()
        .map(|stop| (stop.what.as_str(), stop.is_to_come))
        .collect();
    assert_eq!(
        found,
        [
            ("0.0 s: new 3", false),
            ("2.0 s: freeze 8001", false),
            (
                "to come at 5.0 s: partition 8001 | 8002, cut 8002 -> 8003",
                true
            ),
            ("to come at 15.0 s: heal", true),
        ]
    );
    assert_eq!(strip.to_come.1, 3);
    assert_eq!(strip.to_come.0[2], (ms(15_000), "heal".to_owned()));
    let next = |now: u64, is_later| {
        let next = neighbour(&strip.marks, SimTime::from_micros(now), is_later);
        next.map(|at| at.as_micros() / 1_000_000)
    };
    let later = [0, 2_000_000, 5_000_000, 15_000_000].map(|now| next(now, true));
    assert_eq!(later, [Some(2), Some(5), Some(15), None]);
    let earlier = [15_000_000, 4_000_000, 1, 0].map(|now| next(now, false));
    assert_eq!(earlier, [Some(5), Some(2), Some(0), None]);
    // Commands given after the present position count as still to come.
    history.seek(ms(1_000));
    let strip = super::strip(&history);
    assert_eq!(strip.to_come.1, 4);
    assert_eq!(strip.to_come.0[0].1, "freeze 8001");
}
