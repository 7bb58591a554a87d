//! The second room of *What if* from a typed change, a fork or an earlier run, and in a lesson's race.

use super::browser::Tab;
use super::what_if::{act, ask, finish, rooms, titles, view};
use super::{caption, open};
use crate::base::time::SimTime;
use crate::page::action::{Action, Place, StageAction, View};
use crate::page::lesson::action::LessonAction;
use crate::page::time::action::TimeAction;
use crate::page::what_if::action::WhatIfAction;
use crate::simulation::Status;

fn typed(before: &str, change: &str) -> Tab {
    let mut tab = open("?explore");
    tab.give(before);
    act(&mut tab, WhatIfAction::Type(change.to_owned()));
    tab
}

fn results(tab: &Tab) -> [String; 2] {
    rooms(tab)
        .each_ref()
        .map(|room| format!("{} {}", room.result.strong, room.result.rest))
}

#[test]
fn a_typed_change_is_one_more_question_and_changes_nothing() {
    let mut tab = typed("run 3s; book ada Kim; run 20s", "at 2s kill grace");
    assert_eq!(titles(&tab)[1], "What if: “at 2s kill grace”");
    assert_eq!(
        rooms(&tab).each_ref().map(|room| &*room.result.strong),
        ["5 of 5", "4 of 4"]
    );
    assert_eq!(tab.model.session.history.runs().len(), 1);

    ask(&mut tab, "the loss");
    assert_eq!(titles(&tab)[0], "Your room: loss 0%");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_typed_change_that_cannot_be_tried_says_why_and_keeps_the_question() {
    for (change, why) in [
        ("kill zoe", "zoe"),
        ("run 5s", "only settings and commands"),
        ("", "type a setting"),
        ("los 3%", "loss"),
        ("message 1 drop", "count on a link"),
        ("restart grace", "at 0s, grace is not dead"),
        ("set topology star", "only the nodes of new COUNT"),
    ] {
        let tab = typed("run 3s", change);
        let refusal = view(&tab).refusal.clone().expect(change);
        assert!(refusal.contains(why), "{refusal}");
        assert!(
            titles(&tab)[1].starts_with("What if: TTL"),
            "{:?}",
            titles(&tab)
        );
    }
}

#[test]
fn a_typed_command_without_a_time_comes_once_the_room_is_set_up() {
    for address in [
        "?explore",
        "?explore#set rounds synchronous; latency 0s; new ada; new grace join ada; new eve join ada",
    ] {
        let mut tab = open(address);
        tab.give("run 3s");
        act(&mut tab, WhatIfAction::Type("kill grace".to_owned()));
        assert_eq!(view(&tab).refusal, None);
        let dead = rooms(&tab).each_ref().map(|room| {
            room.snapshot
                .nodes
                .iter()
                .filter(|node| node.status == Status::Dead)
                .count()
        });
        assert_eq!(dead, [0, 1], "{address}");
    }
}

#[test]
fn a_typed_change_that_makes_a_later_command_impossible_names_that() {
    let earlier = typed("run 4s; kill grace; run 2s", "at 1s kill grace");
    assert_eq!(view(&earlier).refusal, None);

    let tab = typed("run 10s; book ada Kim; run 20s", "at 5s kill ada");
    assert_eq!(view(&tab).refusal, None);
    assert!(
        view(&tab)
            .remarks
            .concat()
            .contains("cannot repeat “book ada"),
        "{:?}",
        view(&tab).remarks
    );
    assert_eq!(
        rooms(&tab).each_ref().map(|room| &*room.result.strong),
        ["5 of 5", "4 of 4"]
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_crash_is_counted_only_from_the_time_at_which_the_node_fails_in_both_rooms() {
    let counts_from_crash = |before: &str, change: &str| {
        let tab = typed(
            &format!("protocol flooding over swim; run 3s; {before}; run 2s; kill grace; run 5s"),
            change,
        );
        let remarks = view(&tab).remarks.concat();
        assert_ne!(
            remarks.contains("failure at 5.0 s"),
            remarks.contains("crashes in both rooms"),
            "{remarks}"
        );
        remarks.contains("failure at 5.0 s")
    };

    for change in [
        "loss 10%",
        "at 1s kill ada",
        "at 1s freeze grace; at 2s thaw grace",
    ] {
        assert!(counts_from_crash("book ada Kim", change), "{change}");
    }
    for change in [
        "at 2s kill grace",
        "at 2s freeze grace",
        "at 2s isolate grace",
        "at 2s remove grace",
        "at 6s restart grace",
        "at 5100ms restart grace; at 5200ms kill grace",
    ] {
        assert!(!counts_from_crash("book ada Kim", change), "{change}");
    }
    for earlier_failure in ["freeze grace", "isolate grace"] {
        assert!(
            !counts_from_crash(earlier_failure, "loss 10%"),
            "{earlier_failure}"
        );
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_headline_counts_neither_earlier_verdicts_nor_dead_watchers_as_noticing() {
    for (change, outcome) in [
        (
            "at 11s loss 100%",
            "a living node is declared dead in 20 of 20 runs",
        ),
        (
            "at 11s stop",
            "nobody who watched the failed node is running",
        ),
    ] {
        let tab = typed(
            "protocol flooding over swim; run 10s; kill grace; run 25s",
            change,
        );
        assert!(
            caption(&tab).contains(outcome),
            "{change}: {}",
            caption(&tab)
        );
    }
}

#[test]
fn a_fork_names_the_times_of_a_command_that_both_runs_have() {
    let mut tab = open("?explore");
    tab.give("run 10s; kill grace; run 10s");
    tab.act(Action::Time(TimeAction::Seek(SimTime::from_micros(
        5_000_000,
    ))));
    tab.give("kill grace");
    tab.act(Action::Stage(StageAction::View(View::Compare)));
    finish(&mut tab);

    let remarks = view(&tab).remarks.join(" ");
    assert!(
        remarks.contains("Your room has “kill grace” at 5.000 s, and the other at 10.000 s."),
        "{remarks}"
    );
    assert!(!remarks.contains("Only"), "{remarks}");
}

#[test]
fn a_later_command_does_not_override_the_typed_setting() {
    for before in ["", "run 20s;"] {
        let tab = typed(
            &format!("{before} loss 10%; run 5s; book ada Kim; run 5s"),
            "loss 100%",
        );
        assert_eq!(rooms(&tab)[1].result.strong, "1 of 5");
        let is_named = view(&tab)
            .remarks
            .concat()
            .contains("cannot repeat “loss 10%”");
        assert_eq!(is_named, !before.is_empty());
    }
}

#[test]
fn another_protocol_keeps_the_membership_unless_it_names_one() {
    for (line, membership) in [
        ("protocol scuttlebutt", "everyone"),
        ("protocol scuttlebutt over fixed", "fixed"),
    ] {
        let mut tab = open("?explore#protocol anti-entropy over everyone; new 8");
        act(&mut tab, WhatIfAction::Type(line.to_owned()));
        let other = rooms(&tab)[1].snapshot.choice;
        assert_eq!(
            (other.about().name, other.about_membership().name),
            ("scuttlebutt", membership)
        );
    }
}

#[test]
fn a_fork_asks_about_the_run_that_it_has_left() {
    let mut tab = open("?explore");
    tab.give("run 10s; book ada Kim; run 10s");
    tab.act(Action::Time(TimeAction::Seek(SimTime::from_micros(
        5_000_000,
    ))));
    tab.give("kill grace");
    tab.act(Action::Stage(StageAction::View(View::Compare)));
    finish(&mut tab);

    assert_eq!(titles(&tab)[1], "What if: run A");
    let remarks = view(&tab).remarks.join(" ");
    assert!(
        remarks.contains("Only your room has “kill grace”. Only the other has “book ada"),
        "{remarks}"
    );
    assert!(tab.model.caption().button.is_none(), "{}", caption(&tab));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_room_before_a_kept_change_can_be_asked_about() {
    let mut tab = typed("run 3s; book ada Kim; run 20s", "loss 100%");
    act(&mut tab, WhatIfAction::Keep);
    act(&mut tab, WhatIfAction::Open);
    let subject = view(&tab).subjects.last().unwrap().1.clone();
    ask(&mut tab, &subject);
    assert_eq!(titles(&tab)[1], "What if: the room before");
    assert_eq!(
        rooms(&tab).each_ref().map(|room| &*room.result.strong),
        ["1 of 5", "5 of 5"]
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_lesson_races_at_every_stop_and_leaves_its_room_to_the_playground() {
    let mut tab = open("?lesson=race");
    assert!(
        tab.model.features.what_if.view().is_none(),
        "the rival still lacks its protocol"
    );
    finish(&mut tab);
    assert_eq!(titles(&tab), ["Push", "Pull"]);

    // Each stop takes one press to play on, and one to skip ahead.
    for _ in 0..8 {
        tab.act(Action::Lesson(LessonAction::Next));
    }
    tab.act(Action::Lesson(LessonAction::Try(0)));
    tab.act(Action::Lesson(LessonAction::Next));
    tab.wait(2_000);
    assert_eq!(titles(&tab), ["Push-pull", "Pull"]);
    assert_eq!(
        results(&tab),
        ["60 of 60 heard in 4.4 s", "60 of 60 heard in 6.9 s"]
    );
    assert_eq!(
        rooms(&tab)[1].cost,
        "161 messages with the book + 419 questions until all had heard"
    );

    tab.act(Action::Lesson(LessonAction::Leave));
    finish(&mut tab);
    assert_eq!(
        (tab.model.route.place(), tab.model.stage.view),
        (Place::Playground, View::Compare)
    );
    assert!(titles(&tab)[1].contains("pull"), "{:?}", titles(&tab));
}
