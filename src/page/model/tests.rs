//! Tests that drive the real model in a fake browser.

use crate::page::action::{
    Action, Dialog, HomeworkAction, PathAction, Place, RoomAction, TimeAction,
};
use crate::page::room::following::Choice;
use crate::page::story::path::{self, Step};
use crate::scenario::file::SCENARIOS;
use crate::scenario::link::Extent;
use crate::simulation::Status;

use browser::{BASE, Browser, Tab};

pub(crate) mod browser;
mod offers;
mod visitor;
mod walk;

const UNDO: Action = Action::Time(TimeAction::Undo);
const HOMEWORK: &str = "?lesson=bridge,narrow&homework=week-3";

fn open(address: &str) -> Tab {
    Browser::default().open(address)
}

fn fifty_people() -> Action {
    let index = SCENARIOS
        .iter()
        .position(|scenario| scenario.slug == "fifty-people");
    Action::Scenario(index.unwrap())
}

fn tell(title: &str) -> Action {
    path::action(PathAction::Tell(title.to_owned()))
}

fn step(tab: &Tab) -> Option<Step> {
    tab.model.path_in_sight().map(|path| path.step)
}

fn caption(tab: &Tab) -> String {
    tab.model.caption_with_notes().text
}

fn status(tab: &Tab, port: u16) -> Status {
    let run = tab.model.session.run();
    run.members()
        .get(run.directory().at_port(port))
        .unwrap()
        .status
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
    assert_eq!(tab.model.story.path.unwrap().title(), "Kim");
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
    assert_eq!(tab.model.crowd_book(), Some(TITLE));
    assert!(tab.model.is_on_last_step());

    tab.act(Action::Dialog(Some(Dialog::Share(Extent::Moment))));
    let guest = open(
        tab.model
            .overlays
            .shared
            .address
            .strip_prefix(BASE)
            .unwrap(),
    );
    assert_eq!(guest.model.crowd_book(), Some(TITLE));
    assert!(
        !guest.model.is_on_last_step(),
        "a guest has not taken the other steps"
    );
}

#[test]
fn undo_after_a_reload_takes_the_last_command_back() {
    let mut tab = open("?explore");
    tab.give("book ada One");
    tab.act(fifty_people());
    tab.give("kill 8003");

    tab.reload();
    assert_eq!(status(&tab, 8003), Status::Dead);
    tab.act(UNDO);
    assert_eq!(
        (tab.model.snapshot.nodes.len(), status(&tab, 8003)),
        (50, Status::Up)
    );
}

#[test]
fn a_message_closes_with_its_screen() {
    let mut tab = open("?check");
    tab.act(Action::Go(Place::Playground));
    tab.give("run 5s");
    tab.act(Action::Catch(Some(1)));
    assert!(tab.model.overlays.message.is_some());

    tab.back();
    assert_eq!(
        (tab.model.place(), tab.model.overlays.message.is_some()),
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
    let room = second.model.puzzle_room().unwrap();

    first.act(name("Cyd"));
    second.reload();
    assert_eq!(
        (
            &*second.model.screens.homework.typed_name,
            second.model.puzzle_room()
        ),
        ("Ann", Some(room))
    );
}

#[test]
fn a_room_that_was_left_at_once_keeps_its_last_command() {
    let mut tab = open("?explore");
    tab.act(fifty_people());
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
    tab.act(Action::Room(RoomAction::Follow {
        holder: grace,
        origin: grace,
    }));
    let followed = tab.model.story.room.follow_choice;
    assert!(matches!(followed, Choice::News(_)));

    tab.act(fifty_people());
    tab.back();
    assert_eq!(tab.model.story.room.follow_choice, followed);
}

#[test]
fn the_first_step_keeps_its_instruction_beside_another_command() {
    let mut tab = open("");
    tab.give("new 1");

    let story = tab.model.story.teller.shown().unwrap();
    assert!(story.lead.starts_with("You added "), "{}", story.lead);
    assert_eq!(
        story.aside,
        "Give Ada your favourite book, and watch it spread."
    );
}
