//! Tests of lectures from files, and of the remote in a plan.

use crate::page::action::{Action, Dialog, Place, StageAction};
use crate::page::lesson::action::LessonAction;
use crate::page::model::Event;
use crate::page::model::tests::browser::{BASE, Tab};
use crate::page::model::tests::{UNDO, caption, open, status};
use crate::page::route::Route;
use crate::page::toolbar::action::RunAction;
use crate::simulation::Status;
use crate::teaching::lesson::lint::describe_problems;

const LECTURE: &str = include_str!("../../../../../examples/lecture.txt");
const LESSON: &str = include_str!("../../../../../lessons/ttl.txt");

fn drop_file(tab: &mut Tab, text: &str) {
    tab.send(Event::Read("mine.txt".to_owned(), Ok(text.into())));
}

/// Opens the link of a dialog in another browser.
fn guest_of(tab: &mut Tab, dialog: Dialog) -> Tab {
    tab.act(Action::Dialog(Some(dialog)));
    let guest = open(&tab.model.overlays.shared.address[BASE.len()..]);
    tab.act(Action::Dialog(None));
    guest
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn page_down_gives_the_lecture_of_a_file() {
    assert_eq!(describe_problems(LECTURE), [""; 0]);
    let mut tab = open("?present=1");
    drop_file(&mut tab, LECTURE);

    let mut titles = Vec::new();
    while let Some(plan) = tab.model.route.plan() {
        titles.push(plan.part().title());
        assert!(titles.len() < 100 && tab.model.feedback.echo.refused().is_none());
        tab.press("PageDown");
    }
    titles.dedup();
    assert_eq!(
        titles.join(", "),
        "Push against pull, Rumor mongering, A frozen node, A race against loss, Averaging, SWIM"
    );

    tab.press("PageUp");
    assert_eq!(tab.model.route.plan().map(|plan| plan.at), Some(5));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn every_part_shares_the_whole_file_and_outlasts_a_reload_and_back() {
    let mut tab = open("?explore");
    tab.give("kill 8003");
    drop_file(
        &mut tab,
        &format!("# part: swim\n{LESSON}# part: bridge, crowd, write, mail"),
    );
    let first = tab.model.route.clone();

    // The last is the closing screen.
    for index in 1..=6 {
        let before = tab.model.route.clone();
        tab.act(Action::Lesson(LessonAction::Open(index)));
        tab.wait(1_000);
        let route = tab.model.route.clone();
        let dialog = tab.model.sharing().usual_dialog();
        assert_eq!(guest_of(&mut tab, dialog).model.route, first, "{index}");

        tab.reload();
        assert_eq!(tab.model.route, route);
        tab.back();
        assert_eq!(tab.model.route, before);
        tab.forward();
        assert_eq!(tab.model.route, route);
    }

    tab.act(Action::Go(Place::Playground));
    assert_eq!(status(&tab, 8003), Status::Dead);
}

#[test]
fn the_code_for_phones_has_only_the_open_part() {
    let mut tab = open("?present=1");
    drop_file(&mut tab, LECTURE);
    tab.act(Action::Lesson(LessonAction::Open(2)));

    let route = guest_of(&mut tab, Dialog::Code).model.route;
    assert!(matches!(route, Route::File(lesson, _) if lesson.title == "A frozen node"));
}

#[test]
fn a_single_lesson_has_an_entry_of_its_own() {
    let mut tab = open("?explore");
    tab.give("kill 8003");
    tab.act(Action::Go(Place::Learn));
    drop_file(&mut tab, LESSON);
    let route = tab.model.route.clone();

    tab.reload();
    assert_eq!(tab.model.route, route);
    tab.back();
    assert_eq!(
        (&tab.model.route, status(&tab, 8003)),
        (&Place::Learn.into(), Status::Dead)
    );
    tab.forward();
    assert_eq!(tab.model.route, route);
}

#[test]
fn a_mistake_is_shown_even_if_the_first_part_is_no_lesson() {
    let mut tab = open("?learn");
    drop_file(&mut tab, "# part: swim\n# part: averagin");
    assert!(
        tab.model
            .caption()
            .notes
            .concat()
            .contains("did you mean averaging?")
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn page_up_retraces_the_walk_through_a_protocol() {
    for name in ["swim", "push-sum", "anti-entropy", "until-it-is-old"] {
        let mut tab = open(&format!("?lesson={name}&present=1"));
        while tab.model.route.plan().is_some() {
            let before = (tab.model.snapshot.now, caption(&tab));
            tab.press("PageDown");
            tab.press("PageUp");
            assert_eq!((tab.model.snapshot.now, caption(&tab)), before);
            tab.press("PageDown");
        }
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn page_up_takes_back_the_press_that_has_left_a_lesson() {
    for name in ["race", "partition", "the-message-that-never-dies"] {
        let mut tab = open(&format!("?lesson={name},swim"));
        let screen = |tab: &Tab| {
            (
                tab.model.snapshot.now,
                tab.model.features.lesson.view().clone(),
            )
        };
        let mut last = screen(&tab);
        while tab.model.route.has_lesson() {
            last = screen(&tab);
            tab.press("PageDown");
        }

        tab.press("PageUp");
        assert_eq!(screen(&tab), last);
    }
}

#[test]
fn a_reload_keeps_a_lecture_in_present_or_out_of_it() {
    let mut tab = open("?learn");
    drop_file(&mut tab, "# part: ttl, swim");
    for is_presenting in [true, false] {
        tab.act(Action::Stage(StageAction::Present));
        tab.reload();
        assert_eq!(
            (tab.model.mode.is_presenting, tab.model.route.has_lesson()),
            (is_presenting, true)
        );
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_effect_of_a_task_comes_with_its_result_and_leads() {
    for name in [
        "averaging",
        "swim",
        "anti-entropy",
        "plumtree",
        "scuttlebutt",
        "until-it-is-old",
    ] {
        let mut tab = open(&format!("?lesson={name}&present=1"));
        let effect = tab.model.route.showcase().expect(name).effect_of_task();

        let mut stories = Vec::new();
        while tab.model.route.plan().is_some() {
            stories.push(tab.model.caption());
            tab.press("PageDown");
        }

        assert_eq!(stories.pop().expect(name).lead, effect);
        for story in stories {
            assert!(
                !(story.headline() + &story.second_line).contains(&effect),
                "{story:?}"
            );
        }
    }
}

#[test]
fn a_lecture_that_is_shared_under_present_opens_there() {
    for (query, is_presenting) in [("?present=1", true), ("?learn", false)] {
        let mut tab = open(query);
        drop_file(&mut tab, LECTURE);
        let dialog = tab.model.sharing().usual_dialog();

        assert_eq!(
            guest_of(&mut tab, dialog).model.mode.is_presenting,
            is_presenting
        );
        assert!(!guest_of(&mut tab, Dialog::Code).model.mode.is_presenting);
    }
}

#[test]
fn a_race_has_the_total_of_its_picture() {
    let mut tab = open("?present=1");
    drop_file(
        &mut tab,
        &include_str!("../../../../../lessons/race.txt").replace("They begin", "{heard} begin"),
    );

    let mut counts = Vec::new();
    for _ in 0..8 {
        tab.press("PageDown");
        let rooms = tab
            .model
            .features
            .what_if
            .view()
            .and_then(|view| view.rooms.as_ref());
        counts.extend(rooms.map(|rooms| rooms[1].result.strong.clone()));
    }
    assert!(
        counts.iter().all(|count| count.ends_with(" 60")),
        "{counts:?}"
    );
    assert!(
        counts.iter().any(|count| count.contains(" + ")),
        "{counts:?}"
    );
    assert!(counts.iter().any(|count| count == "All 60"), "{counts:?}");
}

#[test]
fn start_afresh_can_be_undone_in_a_plan() {
    let mut tab = open("?lesson=swim&present=1");
    tab.give("kill 8002");
    tab.act(Action::Runs(RunAction::StartAfresh));
    assert_eq!(tab.model.snapshot.nodes[1].status, Status::Up);

    tab.act(UNDO);
    assert_eq!(tab.model.snapshot.nodes[1].status, Status::Dead);
    assert!(tab.model.route.plan().is_some());
}
