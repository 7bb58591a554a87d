//! Tests of what must not outlive its room or its selection, and of the way back to an earlier room.

use super::browser::Tab;
use super::{UNDO, open, scenario, status};
use crate::analysis::why::beliefs::why_alive;
use crate::analysis::why::why;
use crate::message::NodeId;
use crate::page::action::{Action, SelectAction, StageAction, View};
use crate::page::command_bar::action::BarAction;
use crate::page::inspector::action::{DraftAction, InspectorAction, Tab as InspectorTab};
use crate::page::knowledge::action::KnowledgeAction;
use crate::page::knowledge::matrix::Topic;
use crate::page::lesson::action::LessonAction;
use crate::page::model::Event;
use crate::page::subject::action::FollowAction;
use crate::page::time::action::TimeAction;
use crate::page::toolbar::action::RunAction;
use crate::simulation::Status;

const FIRST: NodeId = NodeId(8001);
const SECOND: NodeId = NodeId(8002);

fn select(tab: &mut Tab, node: Option<NodeId>) {
    tab.act(Action::Select(SelectAction::Node(node)));
}

fn show(tab: &mut Tab, view: View) {
    tab.act(Action::Stage(StageAction::View(view)));
}

#[test]
fn undo_leads_to_earlier_rooms_after_a_lesson_has_replaced_an_untouched_one() {
    let mut tab = open("?explore");
    let first = tab.model.session.title.clone();
    tab.give("kill 8003");
    tab.act(scenario("fifty-people"));
    assert!(!tab.model.session.has_begun());

    tab.act(Action::Lesson(LessonAction::Open(0)));
    tab.act(Action::Lesson(LessonAction::Leave));
    tab.act(UNDO);
    assert_eq!(tab.model.session.title, first);
    assert_eq!(status(&tab, 8003), Status::Dead);
}

#[test]
fn the_rest_of_a_line_does_not_outlive_its_run() {
    let seeking_file = b"new 3\nrun 1h".to_vec();
    for (event, is_named) in [
        (Event::Act(Action::Time(TimeAction::Pause)), true),
        (Event::Act(Action::Runs(RunAction::FreshSeed)), true),
        (Event::Act(scenario("fifty-people")), true),
        (Event::Read("room.txt".to_owned(), Ok(seeking_file)), false),
    ] {
        let mut tab = open("?explore");
        let line = "run 3000s; kill 8001".to_owned();
        tab.send(Event::Act(Action::Bar(BarAction::Enter(line))));
        assert_eq!(tab.model.queue.len(), 1);

        tab.send(event);
        // The end of the next long seek would give a waiting command.
        let echo = tab.model.feedback.echo.text();
        assert!(tab.model.queue.is_empty(), "{echo}");
        assert_eq!(echo.ends_with("waiting: kill 8001"), is_named, "{echo}");
    }
}

#[test]
fn send_shows_no_delivery_from_another_room() {
    let has_delivery = |tab: &Tab| {
        let draft = &tab.model.features.inspector.view().draft;
        draft.delivered.is_some()
    };
    let mut tab = open("?explore");
    tab.act(Action::Inspector(InspectorAction::Tab(InspectorTab::Send)));
    select(&mut tab, Some(FIRST));
    tab.act(Action::Inspector(InspectorAction::Draft(
        DraftAction::Deliver,
    )));
    assert!(has_delivery(&tab));

    tab.act(scenario("fifty-people"));
    select(&mut tab, Some(FIRST));
    assert!(!has_delivery(&tab));
}

#[test]
fn why_is_about_books_again_in_a_room_without_a_failure_detector() {
    let ask = |tab: &mut Tab| {
        tab.act(Action::Select(SelectAction::Ask(FIRST, SECOND)));
        let answer = tab.model.selection.answer.as_deref();
        Some(answer.expect("an answer").clone())
    };
    let mut tab = open("#protocol mail over swim; new 3");
    show(&mut tab, View::Matrix);
    tab.act(Action::Knowledge(KnowledgeAction::Topic(Topic::Alive)));
    let answer = ask(&mut tab);
    assert_eq!(answer, why_alive(tab.model.session.run(), FIRST, SECOND));

    tab.act(scenario("fifty-people"));
    show(&mut tab, View::Matrix);
    let answer = ask(&mut tab);
    assert_eq!(answer, why(tab.model.session.run(), FIRST, SECOND));
}

#[test]
fn the_suspicion_chart_of_spread_follows_the_selection() {
    let mut tab = open("#set topology complete; protocol mail over phi; new 4");
    tab.give("run 5s");
    tab.act(Action::Follow(FollowAction::All));
    show(&mut tab, View::Curves);

    for node in [SECOND, FIRST] {
        select(&mut tab, Some(node));
        let curves = &tab.model.features.side_views.spread().view().curves;
        let name = tab.model.session.run().directory().label(node);
        assert_eq!(curves.doubt.as_ref().expect("a chart").about, name);
    }
}

#[test]
fn a_card_that_was_picked_in_a_large_room_is_not_open_in_the_next() {
    let open_cards = |tab: &Tab| tab.model.features.cards.view().full_card_nodes.to_vec();
    let mut tab = open("?explore");
    tab.act(scenario("fifty-people"));
    let usual = open_cards(&tab);

    let picked = NodeId(8030);
    select(&mut tab, Some(picked));
    select(&mut tab, None);
    assert_eq!(open_cards(&tab), [picked]);

    tab.act(scenario("fifty-people"));
    assert_eq!(open_cards(&tab), usual);
}
