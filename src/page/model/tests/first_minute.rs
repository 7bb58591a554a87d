//! Tests of the first minute, as it meets reloads, Undo and other places.

use super::browser::{BASE, Browser, Tab};
use super::{UNDO, caption, open, scenario};
use crate::page::action::{Action, Dialog, Place};
use crate::page::first_minute::action::PathAction;
use crate::page::first_minute::path::Step;
use crate::page::lesson::action::LessonAction;
use crate::page::toolbar::action::RunAction;
use crate::runs::link::Extent;

fn tell(title: &str) -> Action {
    Action::Path(PathAction::Tell(title.to_owned()))
}

fn step(tab: &Tab) -> Option<Step> {
    tab.model
        .features
        .first_minute
        .path_in_sight(&tab.model.route, tab.model.mode)
        .map(|path| path.step)
}

#[test]
fn a_reload_keeps_the_steps_and_the_task_of_the_first_minute() {
    let mut tab = open("");
    tab.act(tell("Kim"));
    tab.wait(2_000);
    tab.act(Step::Block.action());

    tab.reload();
    assert_eq!(step(&tab), Some(Step::Block));
    assert!(
        caption(&tab).starts_with("Keep Ada's next book from Barbara."),
        "{}",
        caption(&tab)
    );
    assert_eq!(
        tab.model.features.first_minute.path().unwrap().title(),
        "Kim"
    );
}

#[test]
fn undo_brings_the_large_room_back_with_its_steps() {
    let mut tab = open("");
    tab.act(Step::Grow.action());
    tab.act(Step::Block.action());

    tab.act(UNDO);
    assert_eq!(
        (step(&tab), tab.model.snapshot.nodes.len()),
        (Some(Step::Grow), 60)
    );
}

#[test]
fn the_crowd_keeps_the_visitors_book_in_its_address() {
    const TITLE: &str = "Kim & <b>#1 100%25 é?";
    let mut tab = open("");
    tab.act(tell(TITLE));
    tab.act(Step::Crowd.action());

    assert!(tab.back() && tab.forward());
    assert_eq!(tab.model.route.crowd_book(), Some(TITLE));
    assert!(
        tab.model
            .features
            .first_minute
            .is_on_last_step(&tab.model.route)
    );

    tab.act(Action::Dialog(Some(Dialog::Share(Extent::Moment))));
    let mut guest = open(
        tab.model
            .overlays
            .shared
            .address
            .strip_prefix(BASE)
            .unwrap(),
    );
    assert_eq!(guest.model.route.crowd_book(), Some(TITLE));
    assert!(
        !guest
            .model
            .features
            .first_minute
            .is_on_last_step(&guest.model.route),
        "a guest has not taken the other steps"
    );

    guest.act(tell(" Kim "));
    assert_eq!(guest.model.route.crowd_book(), Some("Kim"));
}

#[test]
fn it_belongs_to_the_bare_address_stays_closed_and_help_brings_it_back() {
    let browser = Browser::default();
    assert_eq!(step(&browser.open("?explore")), None);

    let mut tab = browser.open("");
    tab.act(Action::Lesson(LessonAction::Open(0)));
    tab.act(Action::Go(Place::Playground));
    assert_eq!(step(&tab), Some(Step::Spread));

    tab.act(Step::Grow.action());
    tab.act(Step::Block.action());
    tab.act(Action::Path(PathAction::Close));
    tab.act(UNDO);
    assert_eq!((step(&tab), step(&browser.open(""))), (None, None));

    tab.act(scenario("fifty-people"));
    tab.act(Action::Path(PathAction::Open));
    assert_eq!(
        (step(&tab), tab.model.snapshot.nodes.len()),
        (Some(Step::Spread), 5)
    );
    assert_eq!(step(&browser.open("")), Some(Step::Spread));
}

#[test]
fn a_reload_elsewhere_keeps_the_greeting_for_the_way_back() {
    let mut tab = open("");
    tab.act(Action::Go(Place::Learn));

    tab.reload();
    assert!(!tab.model.session.is_moving(), "the room is out of sight");
    tab.back();
    assert_eq!(step(&tab), Some(Step::Spread));
}

#[test]
fn a_command_that_was_undone_in_the_greeting_stays_undone() {
    let mut tab = open("");
    tab.give("new 1");
    tab.wait(1_000);
    tab.act(UNDO);

    tab.reload();
    assert_eq!(tab.model.snapshot.nodes.len(), 5);
}

#[test]
fn a_reload_goes_on_following_the_visitors_book() {
    let mut tab = open("");
    tab.wait(3_000);
    tab.act(tell("Kim"));
    tab.wait(2_000);

    tab.reload();
    let followed = tab.model.room.followed_news.as_ref();
    assert_eq!(followed.map(|it| &*it.audience.title), Some("Kim"));
}

#[test]
fn going_on_in_another_tab_keeps_the_steps() {
    let browser = Browser::default();
    let mut first = browser.open("");
    first.act(tell("Kim"));
    first.wait(1_000);

    let mut second = browser.open("");
    second.act(Action::Runs(RunAction::OpenKept));
    assert_eq!(step(&second), Some(Step::Spread));
    assert!(
        caption(&second).starts_with("Ada now likes Kim."),
        "{}",
        caption(&second)
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_room_that_has_hardly_grown_has_no_lesson_about_growth() {
    for (line, has_lesson) in [("run 1s", true), ("new 35", false)] {
        let mut tab = open("");
        tab.give(line);
        tab.act(Step::Grow.action());
        tab.wait(30_000);
        assert_eq!(
            caption(&tab).contains("times the people"),
            has_lesson,
            "{}",
            caption(&tab)
        );
    }
}

#[test]
fn the_command_bar_says_that_a_step_has_given_several_commands() {
    let mut tab = open("");
    tab.act(tell("Kim"));
    tab.wait(2_000);
    let before = tab.model.session.run().commands().len();
    tab.act(Step::Grow.action());

    let earlier = tab.model.session.run().commands().len() - before - 1;
    let echo = tab.model.feedback.echo.text();
    assert!(
        echo.contains(&format!("after {earlier} commands")),
        "{echo}"
    );
}
