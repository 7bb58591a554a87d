//! Tests of going from screen to screen, and of Back and Forward.

use super::browser::Browser;
use super::{open, scenario, status};
use crate::page::action::{Action, Dialog, Place, StageAction, View};
use crate::page::homework::action::HomeworkAction;
use crate::page::lesson::action::LessonAction;
use crate::page::lesson::progress;
use crate::page::message_panel::action::MessagePanelAction;
use crate::page::subject::action::FollowAction;
use crate::page::subject::following::Choice;
use crate::page::time::action::TimeAction;
use crate::runs::link::Extent;
use crate::simulation::Status;

mod lectures;

const HOMEWORK: &str = "?lesson=bridge,narrow&homework=week-3";

#[test]
fn a_message_closes_with_its_screen() {
    let mut tab = open("?check");
    tab.act(Action::Go(Place::Playground));
    tab.give("run 5s");
    tab.act(Action::Message(MessagePanelAction::OpenNumber(1)));
    assert!(tab.model.features.message_panel.open().is_some());

    tab.back();
    assert_eq!(
        (
            tab.model.route.place(),
            tab.model.features.message_panel.open().is_some()
        ),
        (Place::Check, false)
    );
}

#[test]
fn a_tab_keeps_its_student_and_their_room() {
    let name = |name: &str| Action::Homework(HomeworkAction::Name(name.to_owned()));
    let browser = Browser::default();
    let mut first = browser.open(HOMEWORK);
    first.act(name("Ann"));
    let mut second = browser.open(HOMEWORK);
    second.act(Action::Homework(HomeworkAction::Play(0)));
    let room = second.model.features.lesson.puzzle_room().unwrap();

    first.act(name("Cyd"));
    second.reload();
    assert_eq!(
        (
            second.model.features.homework.typed_name(),
            second.model.features.lesson.puzzle_room()
        ),
        ("Ann", Some(room))
    );
}

#[test]
fn a_room_that_was_left_at_once_keeps_its_last_command() {
    let mut tab = open("?explore");
    tab.act(scenario("fifty-people"));
    tab.back();
    tab.give("kill 8003");
    tab.forward();

    tab.reload();
    tab.back();
    assert_eq!(
        (tab.model.snapshot.nodes.len(), status(&tab, 8003)),
        (5, Status::Dead)
    );
}

#[test]
fn back_follows_the_book_that_was_followed() {
    let mut tab = open("?explore");
    let grace = tab.model.snapshot.nodes[1].id;
    tab.act(Action::Follow(FollowAction::Row {
        holder: grace,
        origin: grace,
    }));
    let followed = tab.model.room.follow_choice;
    assert!(matches!(followed, Choice::News(_)));

    tab.act(scenario("fifty-people"));
    tab.back();
    assert_eq!(tab.model.room.follow_choice, followed);
}

#[test]
fn the_older_link_of_an_entry_does_not_replace_its_room() {
    let mut tab = open("?scenario=lossy-room");
    tab.give("kill 8002");
    tab.wait(1_000);
    tab.act(scenario("lossy-room"));
    tab.back();
    tab.give("kill 8003");
    tab.forward();

    tab.reload();
    tab.back();
    assert_eq!(
        [8002, 8003].map(|port| status(&tab, port)),
        [Status::Dead; 2]
    );
}

#[test]
fn the_run_waits_behind_a_lesson_that_was_reloaded() {
    let mut tab = open("?explore");
    tab.give("kill 8003");
    tab.act(Action::Lesson(LessonAction::Open(0)));

    tab.reload();
    tab.back();
    assert_eq!(
        (tab.model.route.place(), status(&tab, 8003)),
        (Place::Playground, Status::Dead)
    );
    tab.forward();
    assert!(tab.model.route.has_lesson());

    tab.reload();
    tab.act(Action::Go(Place::Playground));
    assert_eq!(status(&tab, 8003), Status::Dead);
}

#[test]
fn a_reload_keeps_a_scenario_that_was_chosen_after_the_back_forward_cache() {
    let mut tab = open("?explore");
    tab.give("book ada One");
    tab.leave_and_return();
    tab.act(scenario("ten-cities"));

    tab.reload();
    assert_eq!(tab.model.session.title, "Ten cities");
}

#[test]
fn a_reload_in_a_lesson_keeps_commands_that_were_given_after_the_back_forward_cache() {
    let mut tab = open("?explore");
    tab.give("kill 8002");
    tab.leave_and_return();
    tab.give("kill 8003");
    tab.act(Action::Lesson(LessonAction::Open(0)));

    tab.reload();
    assert!(tab.model.route.has_lesson());
    tab.act(Action::Go(Place::Playground));
    assert_eq!(
        [8002, 8003].map(|port| status(&tab, port)),
        [Status::Dead; 2]
    );
}

#[test]
fn back_leads_to_a_lesson_whose_room_is_no_longer_in_memory() {
    let mut tab = open("?explore");
    tab.give("kill 8003");
    tab.act(Action::Lesson(LessonAction::Open(0)));
    tab.act(scenario("lossy-room"));

    tab.reload();
    tab.back();
    assert!(tab.model.route.has_lesson());
    tab.back();
    assert_eq!(
        (tab.model.snapshot.nodes.len(), status(&tab, 8003)),
        (5, Status::Dead)
    );
}

#[test]
fn a_run_plays_on_after_back_has_closed_the_dialog_that_paused_it() {
    let mut tab = open("?check");
    tab.act(Action::Go(Place::Playground));
    tab.act(Action::Time(TimeAction::Play));
    tab.act(Action::Dialog(Some(Dialog::Share(Extent::Moment))));

    tab.back();
    tab.forward();
    assert!(tab.model.session.is_moving());

    tab.act(Action::Time(TimeAction::Pause));
    tab.act(Action::Dialog(None));
    assert!(
        !tab.model.session.is_moving(),
        "no dialog has paused it this time"
    );
}

#[test]
fn write_opens_with_the_room_unless_its_address_names_a_view() {
    let mut tab = open("?explore");
    // The second time, the editor has been open before.
    for view in [View::Curves, View::Lanes] {
        tab.act(Action::Stage(StageAction::View(view)));
        tab.act(Action::Go(Place::Write));
        assert_eq!(tab.model.stage.view, View::Both);
        tab.act(Action::Go(Place::Playground));
    }

    assert_eq!(open("?write&view=curves").model.stage.view, View::Curves);
}

#[test]
fn a_lesson_that_is_left_for_the_playground_keeps_its_room_also_after_a_reload() {
    let mut tab = open("?lesson=gossip");
    tab.act(Action::Lesson(LessonAction::Leave));
    assert_eq!(
        (
            tab.model.snapshot.nodes.len(),
            tab.model.session.is_moving()
        ),
        (20, false)
    );

    tab.reload();
    assert_eq!(tab.model.snapshot.nodes.len(), 20);
}

#[test]
fn the_moves_of_a_puzzle_outlast_a_reload_and_a_visit_to_the_list() {
    let mut tab = open("?lesson=shortcut");
    tab.act(Action::Lesson(LessonAction::Move(0)));
    let made = tab.model.features.lesson.puzzle_view().clone();
    assert!(made.can_undo);

    tab.reload();
    assert_eq!(tab.model.features.lesson.puzzle_view(), &made);
    tab.act(Action::Go(Place::Learn));
    tab.back();
    assert_eq!(tab.model.features.lesson.puzzle_view(), &made);
    tab.act(Action::Time(TimeAction::Undo));
    assert!(!tab.model.features.lesson.puzzle_view().can_undo);
}

#[test]
fn moves_that_were_only_watched_earn_nothing() {
    let browser = Browser::default();
    let mut tab = browser.open("?lesson=narrow&moves=1.8006_1.8007");
    tab.act(Action::Lesson(LessonAction::Next));
    tab.wait(30_000);
    assert!(tab.model.features.lesson.puzzle_view().is_won);

    tab.act(Action::Go(Place::Learn));
    assert_eq!(progress::finished(&browser.storage), [""]);
    tab.back();
    assert!(!tab.model.features.lesson.puzzle_view().is_won);
}

#[test]
fn a_link_plays_if_its_address_says_so() {
    assert!(open("?autoplay=1#new 3").model.session.is_moving());
    assert!(!open("?autoplay=0#new 3").model.session.is_moving());
}

#[test]
fn a_scenario_after_a_lesson_plays_unless_the_user_wants_no_motion() {
    for is_still in [false, true] {
        let mut tab = open("?learn");
        tab.model.appearance.is_still = is_still;
        tab.act(Action::Lesson(LessonAction::Open(0)));
        tab.act(scenario("first-rumor"));
        assert_eq!(tab.model.session.is_moving(), !is_still);
    }
}

#[test]
fn back_writes_the_present_run_into_the_earlier_entry() {
    let mut tab = open("?explore");
    tab.act(Action::Go(Place::Check));
    tab.act(Action::Go(Place::Playground));
    tab.give("kill ada");
    tab.wait(2_000);
    let hash = tab.hash();

    assert!(tab.back() && tab.back());
    assert!(!hash.is_empty());
    assert_eq!(tab.hash(), hash);
}

#[test]
fn a_reload_puts_no_link_into_the_address_of_a_greeting_or_a_lesson() {
    for address in ["", "?lesson=race"] {
        let mut tab = open(address);
        tab.wait(2_000);
        tab.reload();
        assert_eq!(tab.hash(), "", "{address}");
    }
}

#[test]
fn a_try_in_a_lesson_is_compared_with_the_number_at_the_answer() {
    let mut tab = open("?learn");
    tab.act(Action::Lesson(LessonAction::Open(0)));
    tab.act(Action::Lesson(LessonAction::Guess(0)));
    for _ in 0..10 {
        tab.wait(30_000);
        if tab.model.features.lesson.view().tries.is_empty() {
            tab.act(Action::Lesson(LessonAction::Next));
        }
    }
    let (number, _) = tab
        .model
        .features
        .lesson
        .view()
        .count
        .clone()
        .expect("a number");

    tab.act(Action::Lesson(LessonAction::Try(0)));
    tab.wait(30_000);
    assert_eq!(tab.model.features.lesson.view().before, Some(number));
}

#[test]
fn the_run_waits_behind_every_part_of_a_plan() {
    for part in 1..=4 {
        let mut tab = open(&format!("?lesson=ttl,swim,bridge,crowd&part={part}"));
        tab.reload();
        tab.act(Action::Go(Place::Playground));
        tab.give("kill 8003");

        tab.back();
        tab.forward();
        assert_eq!(
            (tab.model.session.scenario, status(&tab, 8003)),
            (Some(0), Status::Dead),
            "{part}"
        );
    }
}
