//! Tests that each close-up shows its rule, and obeys the reader.

use std::collections::BTreeSet;

use super::*;
use crate::page::figure::{Stroke, Tone};

const ALL: [Method; 5] = [
    Method::Flooding,
    Method::Rumor,
    Method::Push,
    Method::Pull,
    Method::Swim,
];

/// Plays a close-up to its end. Returns all the words that its messages and nodes have shown.
fn watch(close_up: &mut CloseUp) -> BTreeSet<String> {
    let mut words = BTreeSet::new();
    while close_up.is_playing() {
        close_up.play(100.0);
        words.extend(words_now(close_up));
    }
    words
}

fn words_now(close_up: &CloseUp) -> Vec<String> {
    let (frame, titles) = close_up.messages();
    assert_eq!(
        frame.dots.iter().filter(|dot| !dot.is_lost).count(),
        titles.len(),
        "every message has its words"
    );
    let remarks = close_up
        .figure()
        .people
        .into_iter()
        .filter_map(|person| person.remark);
    titles
        .into_iter()
        .map(|(_, title)| title)
        .chain(remarks)
        .collect()
}

#[test]
fn each_story_shows_every_case_of_its_rule() {
    let stories: [(Method, &[&str], &str); 5] = [
        (
            Method::Flooding,
            &["Emma", "seen before: ignores it"],
            "7 of 7 heard",
        ),
        (
            Method::Rumor,
            &["Emma", "I knew that", "that was new"],
            "7 of 8 heard",
        ),
        (
            Method::Push,
            &["old books", "old books + Emma"],
            "6 of 6 heard",
        ),
        (
            Method::Pull,
            &["old books", "old books + Emma", "what do you know?"],
            "6 of 6 heard",
        ),
        (
            Method::Swim,
            &[
                "ping",
                "ack",
                "ping-req edsger",
                "no ack: suspects edsger",
                "ping + edsger suspect",
                "declares edsger dead",
            ],
            "5 of 5 think Edsger is dead",
        ),
    ];
    for (method, expected, end) in stories {
        let mut close_up = CloseUp::new(method);
        let words = watch(&mut close_up);
        assert!(expected.iter().all(|it| words.contains(*it)), "{words:?}");
        assert!(
            method == Method::Swim || words.len() == expected.len(),
            "no other book is told: {words:?}"
        );
        assert_eq!(close_up.count().join(" "), end);

        close_up.seek(close_up.scene.telling_moment);
        assert!(!words_now(&close_up).is_empty(), "{method:?}");
    }
}

#[test]
fn dragging_the_time_shows_the_run_that_playing_does() {
    for method in ALL {
        let mut close_up = CloseUp::new(method);
        (0..30).for_each(|_| close_up.play(100.0));
        close_up.press(Target::Link(0, 1));
        (0..20).for_each(|_| close_up.play(100.0));
        close_up.press(Target::Person(3));
        watch(&mut close_up);
        let played = close_up.trial.run.network().tally();

        close_up.seek(Span::ZERO);
        assert!(
            close_up
                .figure()
                .links
                .iter()
                .all(|link| link.stroke != Stroke::Cut)
                && !close_up.is_playing()
        );
        close_up.seek(Span::from_secs(999));
        assert_eq!(close_up.trial.run.network().tally(), played, "{method:?}");
    }
}

#[test]
fn a_fault_at_the_end_begins_the_story_again_and_a_second_press_takes_it_back() {
    let mut close_up = CloseUp::new(Method::Flooding);
    let mut count_after = |target| {
        close_up.seek(Span::from_secs(999));
        close_up.press(target);
        assert!(close_up.is_playing() && close_up.progress().0 == Span::ZERO);
        watch(&mut close_up);
        close_up.count().join(" ")
    };
    assert_eq!(count_after(Target::Person(1)), "6 of 6 heard");
    assert_eq!(count_after(Target::Link(0, 2)), "1 of 6 heard");
    assert_eq!(count_after(Target::Person(1)), "7 of 7 heard");
}

#[test]
fn a_fault_in_a_pause_keeps_the_instant() {
    let mut close_up = CloseUp::new(Method::Flooding);
    close_up.seek(Span::from_millis(500));
    close_up.press(Target::Person(1));
    assert!(!close_up.is_playing() && close_up.progress().0 == Span::from_millis(500));
    assert_eq!(close_up.figure().people[1].tone, Tone::Dead);

    close_up.pause_or_play();
    assert!(watch(&mut close_up).contains("dead: it is lost"));
}

#[test]
fn a_helper_gets_around_a_cut_link_unless_it_is_dead() {
    let with_cut = |(a, b), is_victim_dead: bool| {
        let mut close_up = CloseUp::new(Method::Swim);
        if !is_victim_dead {
            close_up.press(VICTIM);
        }
        close_up.press(Target::Link(a, b));
        let words = watch(&mut close_up);
        (close_up, words)
    };
    for link in [(0, 1), (1, 4), (3, 5)] {
        let (close_up, words) = with_cut(link, false);
        let has_said = |word| words.iter().any(|it| it.contains(word));
        assert!(has_said("ping-req") && !has_said("suspect"), "{words:?}");
        assert_eq!(close_up.count().join(" "), "0 of 6 wrongly thought dead");
    }

    let (mut close_up, words) = with_cut((1, 3), true);
    let is_about_the_living = |it: &String| it.starts_with("no ack") && !it.ends_with("edsger");
    assert!(words.iter().any(is_about_the_living), "{words:?}");
    let (_, length) = close_up.progress();
    close_up.seek(Span::from_micros(length.as_micros() - EPILOGUE.as_micros()));
    assert!(length > LENGTH_MAX || !has_open_suspicion(&close_up.trial.run));
}

#[test]
fn a_false_verdict_is_shown_below_its_node_and_changes_no_colour() {
    for is_victim_dead in [true, false] {
        let mut close_up = CloseUp::new(Method::Swim);
        if !is_victim_dead {
            close_up.press(VICTIM);
        }
        (1..6).for_each(|other| close_up.press(Target::Link(0, other)));
        watch(&mut close_up);
        let people = close_up.figure().people;
        let said_of_ada = people[0].fault.clone().unwrap();
        assert!(said_of_ada.starts_with("thought dead by"), "{said_of_ada}");
        assert!(is_victim_dead || people.iter().all(|person| person.tone == Tone::Plain));
        let [count, rest] = close_up.count();
        assert!(!count.starts_with('0') && rest == "wrongly thought dead");
    }
}

#[test]
fn a_node_that_is_dead_from_the_start_tells_nobody() {
    for method in [Method::Flooding, Method::Rumor, Method::Push, Method::Pull] {
        let mut close_up = CloseUp::new(method);
        close_up.press(Target::Person(0));
        let words = watch(&mut close_up);
        assert!(!words.iter().any(|it| it.contains("Emma")), "{words:?}");
        assert!(close_up.count()[0].starts_with("0 of"), "{method:?}");
    }
}

#[test]
fn one_link_has_brought_the_news_to_each_node() {
    let mut close_up = CloseUp::new(Method::Flooding);
    let told = |close_up: &CloseUp| {
        close_up
            .figure()
            .links
            .iter()
            .filter(|link| link.stroke == Stroke::Told)
            .count()
    };
    assert_eq!(told(&close_up), 0);
    watch(&mut close_up);
    assert_eq!(told(&close_up), 6);
}

#[test]
fn pull_meets_the_faults_that_push_did() {
    let mut push = CloseUp::new(Method::Push);
    push.press(Target::Person(1));
    assert_eq!(push.under(Method::Pull).figure().people[1].tone, Tone::Dead);
}

#[test]
fn the_legend_holds_still_and_no_message_is_left_in_the_air() {
    for method in ALL {
        let mut close_up = CloseUp::new(method);
        let first_keys = close_up.figure().keys;
        while close_up.is_playing() {
            close_up.play(500.0);
            let figure = close_up.figure();
            assert_eq!(figure.keys, first_keys);
            let has_key = |tone: Tone| {
                tone == Tone::Dead || first_keys.iter().any(|(class, _)| *class == tone.class())
            };
            assert!(
                figure.people.iter().all(|person| has_key(person.tone)),
                "{method:?}"
            );
        }
        assert!(close_up.messages().0.dots.is_empty());
    }
}

#[test]
fn the_reader_may_break_everything() {
    for method in ALL {
        let mut close_up = CloseUp::new(method);
        let figure = close_up.figure();
        let links = figure
            .links
            .iter()
            .map(|link| Target::Link(link.ends.0, link.ends.1));
        for target in (0..figure.people.len()).map(Target::Person).chain(links) {
            close_up.press(target);
            close_up.play(300.0);
            words_now(&close_up);
        }
        watch(&mut close_up);
        assert!(!close_up.count()[0].is_empty());
    }
}
