//! Tests of the editor's place.

use super::browser::Tab;
use super::{caption, open};
use crate::message::NodeId;
use crate::page::action::{Action, Place};
use crate::page::lesson::action::LessonAction;
use crate::page::model::Event;
use crate::page::write::action::{BugAction, DraftsAction, WriteAction};
use crate::page::write::assignment::Assignment;

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_bug_that_the_search_finds_opens_in_the_room() {
    let code = include_str!("../../../../tests/bugs/last-wins.rhai");
    let mut tab = open("?write");
    tab.act(Action::Write(WriteAction::Edit(code.to_owned())));
    tab.act(Action::Write(WriteAction::Bugs(BugAction::Search)));
    tab.wait(1_200_000);

    let write = &tab.model.features.write;
    let hunt = write.hunt_view(&tab.model.session).expect("a search");
    assert!(hunt.case.is_some(), "{hunt:?}");
    assert!(write.has_case(&tab.model.session));
    assert_eq!(tab.model.snapshot.nodes.len(), 2);
    let followed = tab
        .model
        .room
        .followed_news
        .as_ref()
        .expect("the book of the case");
    assert_eq!(
        followed.audience.news.origin.port(),
        hunt.case.unwrap().bug.origin
    );
}

#[test]
fn copying_another_link_says_nothing_about_the_exercise() {
    let mut tab = open("?write");
    let before = tab.model.feedback.echo.text().to_string();
    tab.send(Event::Copied(true));
    assert_eq!(tab.model.feedback.echo.text().to_string(), before);
}

/// Opens an exercise whose judge has this body, with a script by which no two nodes agree.
pub(super) fn judged(body: &str) -> Tab {
    let exercise = format!(
        "# T\n# script question: same\nnew 3\n# room judge: fn judge(room) {{ {body} }}\n# step: S\n# room: R, within 2 s\n# room seeds: 1"
    );
    let code = "const QUESTION = \"same\"; fn on_timer() { } fn answer() { [this.port, 7] }";
    let mut tab = open("?write");
    tab.send(Event::Read("judged.txt".to_owned(), Ok(exercise.into())));
    tab.act(Action::Write(WriteAction::Edit(code.to_owned())));
    tab
}

#[test]
fn under_a_judge_the_room_shows_answers_without_a_verdict_or_a_search() {
    let mut tab = judged("right()");
    tab.act(Action::Write(WriteAction::Run));
    tab.wait(1_000);

    for place in [Place::Write, Place::Playground] {
        tab.act(Action::Go(place));
        tab.wait(1_000);
        let cards = tab.model.features.cards.view().contents.clone();
        assert_eq!(
            cards.question().expect("a question").meter.to_string(),
            "3 answers"
        );
        assert!(caption(&tab).contains("judge rules"), "{}", caption(&tab));
        assert!(tab.model.room.verdicts.iter().all(Option::is_none));

        let answer = cards
            .contents()
            .find_map(|card| card.answer.clone())
            .expect("an answer");
        let labels = Vec::from_iter(answer.items.listed.iter().map(|item| &*item.label));
        assert_eq!((&*answer.verdict, &labels[..]), ("", &["8001", "7"][..]));
    }

    tab.reload();
    tab.wait(1_000);
    assert!(
        tab.model
            .features
            .write
            .is_under_judge(tab.model.session.run())
    );

    tab.act(Action::Write(WriteAction::Bugs(BugAction::Search)));
    assert!(
        tab.model
            .features
            .write
            .hunt_view(&tab.model.session)
            .is_none()
            && tab.model.feedback.echo.refused().is_some()
    );
}

#[test]
fn show_me_opens_at_the_sentence_of_the_judge_and_selects_only_its_node() {
    for (node, selected) in [("", None), (", room.nodes[1]", Some(NodeId(8002)))] {
        let mut tab = judged(&format!("not_yet(\"Too few.\"{node})"));
        for action in [WriteAction::Try, WriteAction::Show(0)] {
            tab.act(Action::Write(action));
            tab.wait(5_000);
        }
        assert_eq!(
            tab.model.caption().headline(),
            "When the time is over: Too few."
        );
        let panel = tab.model.features.write.node();
        assert_eq!(tab.model.selection.node, selected);
        assert_eq!(panel.map(|node| node.id), selected);

        tab.give("run 1s");
        assert!(!caption(&tab).contains("Too few"));
    }
}

#[test]
fn a_judge_that_tests_for_an_impossible_value_gives_no_result() {
    let mut tab =
        judged("let status = room.nodes[0].status; if status == \"up\" { wrong(\"No.\") } right()");
    tab.act(Action::Write(WriteAction::Try));
    tab.wait(5_000);
    let rows = tab
        .model
        .features
        .write
        .writing()
        .expect("the editor")
        .report()
        .rows;
    assert_eq!(rows[0].passes, None);
    assert!(
        rows[0]
            .hint
            .as_ref()
            .expect("a reason")
            .contains("never \"up\"")
    );
}

#[test]
fn a_search_of_the_playgrounds_protocol_is_forgotten_when_its_page_opens_again() {
    let mut tab = open("?experiments=bugs");
    let is_searching = |tab: &mut Tab| {
        let hunt = tab.model.features.write.hunt(&tab.model.route);
        hunt.expect("the page has a search").is_running()
    };
    tab.send(Event::Act(Action::Write(WriteAction::Bugs(
        BugAction::Search,
    ))));
    assert!(is_searching(&mut tab));

    tab.act(Action::Go(Place::Playground));
    tab.back();
    assert!(!is_searching(&mut tab));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn show_me_follows_the_book_that_the_hint_is_about() {
    let code = include_str!("../../../../protocols/flooding.rhai").replace("ttl: 8", "ttl: 2");
    let mut tab = open("?write");
    for action in [
        WriteAction::Step(4),
        WriteAction::Edit(code),
        WriteAction::Try,
    ] {
        tab.act(Action::Write(action));
    }
    tab.wait(120_000);

    let writing = tab.model.features.write.writing().expect("the editor");
    let has_missed = |room: &usize| {
        writing.fault_in_room(*room).is_some_and(|(_, fault)| {
            fault
                .run
                .as_ref()
                .is_some_and(|run| run.missed_origin.is_some())
        })
    };
    let room = (0..19)
        .find(has_missed)
        .expect("a room with a missing book");
    tab.act(Action::Write(WriteAction::Show(room)));
    tab.wait(5_000);

    let (node, origin) = tab.model.selection.cell.expect("the question of the hint");
    let audience = &tab
        .model
        .room
        .followed_news
        .as_ref()
        .expect("a book")
        .audience;
    assert_eq!(audience.news.origin, origin);
    assert!(
        !audience.has(
            tab.model
                .session
                .run()
                .members()
                .place(node)
                .expect("a member")
        )
    );
}

#[test]
fn the_part_write_of_a_plan_is_the_five_steps_whatever_was_written_last() {
    let mut tab = open("?lesson=write,race");
    tab.act(Action::Write(WriteAction::Drafts(
        DraftsAction::Assignment(Assignment::FIRST_CHALLENGE),
    )));
    for part in [1, 0] {
        tab.act(Action::Lesson(LessonAction::Open(part)));
    }
    assert_eq!(tab.model.route.place(), Place::Write);
    assert_eq!(
        tab.model.features.write.drafts().view().assignment,
        Assignment::BuiltIn
    );
}

#[test]
fn a_run_with_a_script_that_is_opened_beside_the_editor_shows_its_code_there() {
    let code = "fn on_timer() { }";
    let mut tab = open("?write");
    let file = format!("script mine \"{code}\"\nnew 3\n");
    tab.send(Event::Read("room.txt".to_owned(), Ok(file.into())));
    tab.wait(1_000);

    let writing = tab.model.features.write.writing().expect("the editor");
    assert_eq!(writing.code(), code);
}
