//! Tests of what the buttons and numbers of lessons and puzzles do.

use super::browser::Tab;
use super::open;
use crate::page::action::{Action, Place, View};
use crate::page::lesson::action::LessonAction;
use crate::page::model::Event;
use crate::teaching::lesson::LESSONS;

#[test]
fn skipping_ahead_a_moment_too_late_skips_nothing() {
    for address in ["?lesson=gossip", "?lesson=amnesia"] {
        let mut tab = open(address);
        let start = tab.model.session.run().now();
        tab.act(Action::Lesson(LessonAction::Next));
        tab.act(Action::Lesson(LessonAction::SkipAhead));
        let stop = tab.model.session.run().now();
        assert!(stop > start, "{address}");

        tab.act(Action::Lesson(LessonAction::SkipAhead));
        tab.wait(1_000);
        assert_eq!(tab.model.session.run().now(), stop, "{address}");
    }
}

/// Opens a lesson with some more lines, and plays it to so many stops.
fn played(lines: &str, stops: usize) -> Tab {
    let text = format!(
        "# Mine\n\nnew 4\nrun 9s\n\n# question: Who?\n# guesses: *all* / none\n# about: 8001\n{lines}\n"
    );
    let mut tab = open("?learn");
    tab.send(Event::Read("mine.txt".to_owned(), Ok(text.into())));

    for _ in 0..stops {
        tab.act(Action::Lesson(LessonAction::Next));
        tab.wait(12_000);
    }
    tab
}

#[test]
fn a_race_counts_as_the_captions_of_its_lesson_do() {
    for (caption, count) in [
        ("{heard} have heard.", "All 4"),
        ("All have heard.", "4 of 4"),
    ] {
        let tab = played(
            &format!("# race: loss 5%\n# at 9s: {caption}\n# answer: All."),
            1,
        );

        assert_eq!(super::what_if::rooms(&tab)[0].result.strong, count);
    }
}

#[test]
fn a_try_is_not_compared_with_a_run_that_had_other_commands_too() {
    for (button, key, before) in [
        ("", "try", Some("3 of 3")),
        ("Lose -> loss 1%", "try", None),
        ("Lose -> loss 1%", "go on", Some("3 of 3")),
    ] {
        let captions =
            format!("# count: heard\n# at 1s: One. {button}\n# at 9s: Two.\n# answer: All.");
        let tab = played(
            &format!("{captions}\n# {key}: More -> loss 9%\n# after 10s: Tried."),
            4,
        );

        let view = tab.model.features.lesson.view();
        assert_eq!((&*view.text, view.before.as_deref()), ("Tried.", before));
    }
}

#[test]
fn an_exercise_with_a_command_that_never_runs_is_refused() {
    let text = "# Mine\nnew 3\n# step: One\n# say: Tell all.\n# room: Late, within 5 s -> at 9s kill 8001\n";
    let mut tab = open("?write");
    tab.send(Event::Read("mine.txt".to_owned(), Ok(text.into())));
    tab.wait(1_000);

    assert!(
        tab.model
            .feedback
            .echo
            .text()
            .contains("at 9s kill 8001 cannot take effect")
    );
}

#[test]
fn each_kind_of_file_opens_in_its_place() {
    for (name, text, place) in [
        ("room.txt", "new 7", Place::Playground),
        ("graph.csv", "ada,bob\nbob,cyd", Place::Playground),
        (
            "lesson.txt",
            include_str!("../../../../lessons/ttl.txt"),
            Place::Learn,
        ),
        (
            "exercise.txt",
            "# Mine\nnew 3\n# step: One\n# say: Tell all.\n# room: Calm, within 5 s",
            Place::Write,
        ),
        ("mine.rhai", "fn on_timer() { }", Place::Write),
    ] {
        let mut tab = open("?check");
        tab.send(Event::Read(name.to_owned(), Ok(text.into())));
        tab.wait(1_000);

        assert_eq!(
            (tab.model.route.place(), tab.model.feedback.echo.refused()),
            (place, None),
            "{name}"
        );
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn each_lesson_ends_alike_from_its_start_and_from_the_next_part() {
    let shown = |tab: &Tab| {
        let view = tab.model.features.lesson.view();
        (view.text.clone(), view.count.clone(), view.before.clone())
    };

    for lesson in LESSONS {
        let mut tab = open(&format!("?lesson={},bridge", lesson.slug));
        let mut last = shown(&tab);
        while tab.model.route.plan().is_some_and(|plan| plan.at == 0) {
            last = shown(&tab);
            tab.act(Action::Lesson(LessonAction::Next));
            tab.act(Action::Lesson(LessonAction::SkipAhead));
        }

        tab.act(Action::Lesson(LessonAction::Back));
        assert_eq!(shown(&tab), last, "{}", lesson.slug);
    }
}

#[test]
fn the_room_of_a_lesson_gets_its_cards_in_the_playground() {
    let mut tab = open("?lesson=gossip");
    tab.act(Action::Lesson(LessonAction::Next));
    tab.act(Action::Lesson(LessonAction::Leave));

    assert_eq!(tab.model.session.run().members().len(), 20);
    assert_eq!(
        (tab.model.stage.view, tab.model.session.stop_at),
        (View::Both, None)
    );
}

#[test]
fn a_sweep_from_a_protocol_of_a_plan_keeps_that_room() {
    let mut tab = open("?lesson=swim,bridge");
    let title = tab.model.session.title.clone();
    tab.give("sweep loss 0%, seeds 1");

    assert_eq!(
        (tab.model.route.place(), &tab.model.session.title),
        (Place::Experiments, &title)
    );
}

#[test]
fn the_legend_of_a_playing_lesson_keeps_a_kind_of_message_that_it_has_had() {
    let mut tab = played("# at 40s: Done.\n# answer: All.", 0);
    tab.act(Action::Lesson(LessonAction::Next));

    let mut has_messages = Vec::new();
    while tab.model.features.lesson.step_context().is_playing {
        let figure = tab.model.features.lesson.figure().expect("a picture");
        has_messages.push(figure.keys.iter().any(|(class, _)| *class == "sent-news"));
        tab.frame();
    }
    assert!(has_messages.contains(&true) && has_messages.is_sorted());
}

#[test]
fn the_key_that_goes_on_gives_a_hint_only_in_a_puzzle_that_is_untried_or_lost() {
    let mut tab = open("?lesson=narrow");
    let onward = |tab: &Tab| tab.model.features.lesson.onward_action();
    assert_eq!(onward(&tab), LessonAction::Hint);

    tab.act(Action::Lesson(LessonAction::Move(0)));
    assert_eq!(onward(&tab), LessonAction::Next);

    tab.act(Action::Lesson(LessonAction::Finish));
    tab.wait(60_000);
    assert_eq!(onward(&tab), LessonAction::Hint);
}

#[test]
fn a_screen_reader_hears_of_moves_left_only_while_a_puzzle_waits_for_one() {
    let mut tab = open("?lesson=narrow");
    let has_moves = |tab: &mut Tab| {
        let texts = tab.model.lend(|features, cx| features.lesson.texts(cx));
        texts.contains(&"2 moves left".to_owned())
    };
    assert!(has_moves(&mut tab));

    tab.act(Action::Lesson(LessonAction::Finish));
    tab.wait(60_000);
    assert!(!has_moves(&mut tab));
}
