//! Tests of *What if* as a race, in the playground and in a lesson.

use super::browser::Tab;
use super::open;
use crate::base::time::SimTime;
use crate::message::NodeId;
use crate::page::action::{
    Action, LessonAction, Place, RoomAction, RunAction, Side, StageAction, TimeAction, View,
};
use crate::page::race::{Race, Runner};

const THIRTY: &str = "?present=1#set gossip 1s; protocol anti-entropy push over everyone; new 30; at 15s book 8001 Ulysses";

fn compare(tab: &mut Tab, line: &str) {
    tab.act(Action::Runs(RunAction::Vary(Side::Other, line.to_owned())));
    tab.wait(2_000);
}

#[track_caller]
fn race(tab: &Tab) -> &Race {
    tab.model.story.room.race.as_ref().expect("a race")
}

fn titles(tab: &Tab) -> [&str; 2] {
    race(tab).sides.each_ref().map(|runner| &*runner.title)
}

#[test]
fn both_rooms_follow_the_same_book_and_count_for_themselves() {
    let mut tab = open(THIRTY);
    tab.give("run to 18s");
    compare(&mut tab, "protocol anti-entropy pull over everyone");

    assert_eq!(
        (titles(&tab), &*race(&tab).book()),
        (["Push", "Pull"], "Ulysses")
    );
    assert_eq!(
        race(&tab).sides.each_ref().map(Runner::count),
        ["8 of 30", "3 of 30"]
    );
    assert_eq!(
        race(&tab).verdict(),
        [
            "Push is ahead.",
            "Pull has sent 10 times as many messages and questions for this book."
        ]
    );

    tab.give("run to 40s");
    tab.wait(2_000);
    assert!(
        race(&tab).verdict()[0].contains(" was first: "),
        "{:?}",
        race(&tab).verdict()
    );
}

#[test]
fn a_title_says_how_its_run_differs() {
    for (line, expected) in [
        ("set ttl 1", ["TTL 4", "TTL 1"]),
        ("loss 30%", ["Loss 0%", "Loss 30%"]),
        ("at 2s kill grace", ["Unchanged", "Kill grace at 2 s"]),
        ("set ttl 4", ["Unchanged", "Set ttl 4"]),
    ] {
        let mut tab = open("?explore");
        tab.give("run 3s; book ada Kim; run 1s");
        compare(&mut tab, line);
        assert_eq!(titles(&tab), expected);
    }
}

#[test]
fn a_book_that_only_one_run_was_given_is_no_race() {
    const PULL: &str = "protocol anti-entropy pull over everyone";
    let mut tab = open(THIRTY);
    compare(&mut tab, PULL);
    tab.give("book 8002 Kim; run 4s");
    tab.wait(2_000);
    assert_eq!(tab.model.story.room.race, None);
    assert!(tab.model.comparison.shown.sentences[0].starts_with("Only A was given Kim"));

    compare(&mut tab, PULL);
    assert_eq!(
        (titles(&tab), &*race(&tab).book()),
        (["Push", "Pull"], "Kim")
    );
}

#[test]
fn without_a_followed_book_there_is_no_race() {
    let mut tab = open("?explore");
    tab.give("run 3s");
    compare(&mut tab, "loss 30%");
    assert_eq!(tab.model.story.room.race, None);

    let mut tab = open(THIRTY);
    tab.give("run to 18s");
    compare(&mut tab, "loss 30%");
    tab.act(Action::Room(RoomAction::FollowAll));
    assert_eq!(tab.model.story.room.race, None);
}

#[test]
fn the_lesson_races_at_every_stop_and_takes_its_race_to_the_playground() {
    let mut tab = open("?lesson=race");
    assert_eq!(titles(&tab), ["Push", "Pull"]);

    // Each stop takes one press to play on, and one to skip ahead.
    for _ in 0..8 {
        tab.act(Action::Lesson(LessonAction::Next));
    }
    tab.wait(2_000);
    assert!(
        race(&tab).verdict()[0].starts_with("Pull "),
        "{:?}",
        race(&tab).verdict()
    );

    tab.act(Action::Lesson(LessonAction::Try(0)));
    tab.act(Action::Lesson(LessonAction::Next));
    tab.wait(2_000);
    assert!(
        race(&tab).verdict()[0].starts_with("Push-pull was first"),
        "{:?}",
        race(&tab).verdict()
    );

    assert_eq!(
        race(&tab).sides.each_ref().map(Runner::score),
        ["60 of 60 in 4.4 s", "60 of 60 in 6.9 s"]
    );
    assert_eq!(
        race(&tab).sides[1].messages(),
        "161 messages with the book + 419 questions until all had heard"
    );

    tab.act(Action::Lesson(LessonAction::Leave));
    assert_eq!(
        (tab.model.place(), tab.model.stage.view),
        (Place::Playground, View::Compare)
    );
    assert_eq!(titles(&tab), ["Push-pull", "Pull"]);
}

#[test]
fn the_race_and_the_list_of_runs_belong_to_compare() {
    let mut tab = open("?explore");
    tab.give("run 3s; book ada Kim; run 1s");
    compare(&mut tab, "at 2s kill grace");
    assert_eq!(tab.model.inspector.panel.runs.len(), 2);
    assert!(tab.model.story.room.race.is_some());

    tab.act(Action::Stage(StageAction::View(View::Both)));
    assert_eq!(tab.model.story.room.race, None);
}

#[test]
fn a_title_that_is_a_command_has_quotes_in_a_sentence() {
    let mut tab = open("?explore");
    tab.give("run 3s; book ada Kim; run 40s");
    compare(&mut tab, "at 2s new 3");
    let [_, cost] = race(&tab).verdict();
    assert!(cost.starts_with("“New 3 at 2 s” has sent"), "{cost}");
}

#[test]
fn a_later_command_does_not_override_the_compared_setting() {
    for before in ["", "run 20s;"] {
        let mut tab = open("?explore");
        tab.give(&format!("{before} loss 10%; run 5s; book ada Kim; run 5s"));
        compare(&mut tab, "loss 100%");

        assert_eq!(titles(&tab), ["Loss 10%", "Loss 100%"]);
        assert_eq!(race(&tab).sides[1].score(), "1 of 5");
    }
}

#[test]
fn a_race_leaves_out_the_dead_and_mentions_a_latecomer() {
    let mut tab = open("?explore");
    tab.give("run 9s; book ada Kim; run 20s; kill edsger; new zoe join ada; run 20s");
    let ada = NodeId(8001);
    tab.act(Action::Room(RoomAction::Follow {
        holder: ada,
        origin: ada,
    }));
    compare(&mut tab, "set ttl 5");

    assert_eq!(race(&tab).sides[0].count(), "5 of 5");
    assert!(race(&tab).verdict()[1].contains("a node that came or restarted later"));
}

#[test]
fn a_setting_that_is_upheld_against_a_later_one_is_named_once() {
    let mut tab = open("?explore");
    tab.give("run 3s; loss 20%; run 3s");
    compare(&mut tab, "loss 30%");

    let sentences = tab.model.comparison.shown.sentences.concat();
    assert!(
        sentences.contains("in B you set loss to 30%."),
        "{sentences}"
    );
}

#[test]
fn the_curves_of_a_race_part_only_where_the_runs_do() {
    let forked_at = SimTime::from_micros(5_400_000);
    for fault in [
        "kill barbara",
        "remove barbara",
        "kill barbara; restart barbara blank",
    ] {
        let mut tab = open("?explore");
        let ada = NodeId(8001);
        tab.act(Action::Room(RoomAction::Follow {
            holder: ada,
            origin: ada,
        }));
        tab.give("run 7s");
        tab.act(Action::Time(TimeAction::Seek(forked_at)));
        tab.give(&format!("{fault}; run 1s"));
        tab.act(Action::Stage(StageAction::View(View::Compare)));
        tab.wait(2_000);

        let [ours, theirs] = race(&tab).sides.each_ref().map(|runner| &runner.counts[..]);
        let (last, earlier) = ours.split_last().unwrap();
        assert_eq!(earlier, theirs, "{fault}");
        assert_eq!((last.at, last.heard), (forked_at, 4), "{fault}");
    }
}

#[test]
fn another_protocol_keeps_the_membership_unless_it_names_one() {
    for (line, membership) in [
        ("protocol scuttlebutt", "everyone"),
        ("protocol scuttlebutt over fixed", "fixed"),
    ] {
        let mut tab = open("?explore#protocol anti-entropy over everyone; new 8");
        compare(&mut tab, line);
        let (other, _) = tab.model.comparison.other_room().unwrap();
        assert_eq!(
            (
                other.choice.about().name,
                other.choice.about_membership().name
            ),
            ("scuttlebutt", membership)
        );
    }
}

#[test]
fn guesses_are_compared_with_the_true_average() {
    let mut tab = open("?explore#protocol push-sum over everyone; new 8");
    tab.give("run 100 rounds");
    compare(&mut tab, "loss 30%");
    while tab.model.comparison.is_working() {
        tab.frame();
    }
    let sentences = tab.model.comparison.shown.sentences.join(" ");
    assert!(
        sentences.contains("in A: Every guess is within 1% of the true average"),
        "{sentences}"
    );
    assert!(
        sentences.contains("In B: Everyone agrees on about"),
        "{sentences}"
    );
}
