//! Tests how fixes are read, and that those of the real failures are a fair choice.

use super::*;
use crate::teaching::lesson::lint::describe_problems;
use crate::teaching::lesson::rehearsal::Rehearsal;
use crate::teaching::lesson::{BuiltInLesson, Count, FAILURE_LESSONS};
use crate::test_support::cases;

const SYMPTOM: &str = "# Two\n\nnew ada\nnew bob\nrun 9s\n# question: Which fix?\n# at 9s: Silence.\n# answer: *Links*.\n";
const FIXES: &str = "# fix: Shout. Loudly -> set ttl 9\n# after 9s: No.\n# fix: *Meet* -> link ada bob\n# after 9s: Yes.\n\
                     # fix: Hurry -> set gossip 1s\n# after 9s: No.\n";

#[test]
fn fixes_are_the_guesses_and_the_one_that_works_is_the_first_thing_to_try() {
    let lesson = Lesson::read(&format!("{SYMPTOM}{FIXES}"), 0).expect("a lesson");
    assert_eq!(lesson.guesses, ["Shout. Loudly", "Meet", "Hurry"]);
    assert_eq!((lesson.right, &*lesson.tries[0].result.text), (1, "Yes."));

    let labels = lesson
        .tries_as_written()
        .into_iter()
        .map(|fix| fix.order.label);
    assert_eq!(labels.collect::<Vec<_>>(), lesson.guesses);
    assert_eq!(describe_problems(&lesson.text), [""; 0]);
}

#[test]
fn a_note_that_begins_with_fix_stays_a_comment() {
    for rest in ["", "# try: Meet -> link ada bob\n# after 9s: Yes.\n"] {
        let lesson =
            Lesson::read(&format!("{SYMPTOM}# fix: the typo above\n{rest}"), 0).expect(rest);
        assert!(!lesson.has_fixes() && lesson.guesses.is_empty(), "{rest}");
        assert_eq!(describe_problems(&lesson.text), [""; 0]);
    }
}

#[test]
fn a_mistake_in_a_fix_is_reported_with_its_line() {
    let another = "# fix: Wait -> set ttl 1\n# after 9s: No.\n";
    for (fixes, expected) in [
        (FIXES.replace('*', ""), "line 13: exactly one fix has stars"),
        (
            FIXES.replace("Hurry", "*Hurry*"),
            "line 13: exactly one fix has stars",
        ),
        (
            FIXES.replace(" -> link ada bob", ""),
            "line 11: a fix ends in ->",
        ),
        (
            FIXES.replace("ada bob", "ada bobb"),
            "line 11: there is no node named bobb",
        ),
        (
            FIXES.replace("# after 9s: Yes.\n", ""),
            "the lesson needs a result after each",
        ),
        (another.to_owned(), "line 9: one fix is no choice"),
        (
            format!("{FIXES}{another}{another}"),
            "line 17: a lesson has at most 4 fixes",
        ),
        (
            format!("{FIXES}# guesses: 1 / *2*"),
            "line 15: the fixes replace # guesses:",
        ),
        (
            "# fix: Wait -> set ttl 1".to_owned(),
            "line 9: this fix is not shown",
        ),
    ] {
        let reported = describe_problems(&format!("{SYMPTOM}{fixes}"));
        assert!(
            matches!(&reported[..], [only] if only.starts_with(expected)),
            "{fixes}: {reported:?}"
        );
    }
}

/// Returns the number that a failure counts, or for news the people who lack it.
fn harm(lesson: &Lesson, rehearsal: &Rehearsal) -> u64 {
    let run = rehearsal.simulation();
    let count = lesson.count.expect("a failure counts something");
    let number = count.number(run, lesson.about.as_deref());
    match count {
        Count::Heard | Count::Know => run.members().len() as u64 - 1 - number,
        _ => number,
    }
}

#[test]
#[ignore = "slow"]
fn with_other_seeds_too_one_fix_of_each_failure_works_and_the_others_do_not() {
    // Islands form in one run of four, and have their own test.
    for failure in FAILURE_LESSONS
        .iter()
        .filter(|it| it.slug != "island-of-three")
    {
        let own_seed = failure.scenario().seed.expect("a seed").0;

        for seed in [own_seed].into_iter().chain(100..100 + cases(2, 4)) {
            let text = failure
                .text
                .replace(&format!("\nseed {own_seed}\n"), &format!("\nseed {seed}\n"));
            let lesson = Lesson::read(&text, 0).expect(&text);
            let mut work = u64::from(u32::MAX);
            let start = Rehearsal::begin(&lesson, &mut work).expect(&text);
            let end = start
                .clone()
                .play_to_answer(&lesson, &mut work)
                .expect(&text);
            assert_eq!(end.simulation().seed().0, seed);

            let before = harm(&lesson, &end);
            for (index, fix) in lesson.tries.iter().enumerate() {
                let after = harm(
                    &lesson,
                    &Rehearsal::play_try(fix, &start, &end, &mut work).expect(&text),
                );
                let is_as_told = if index == 0 {
                    after * 3 < before
                } else {
                    after * 2 > before
                };
                assert!(
                    is_as_told,
                    "{}, seed {seed}, {}: from {before} to {after}",
                    failure.slug, fix.order.label
                );
            }
        }
    }
}

#[test]
fn neither_place_nor_length_tells_which_fix_works() {
    let mut by_place = [0; 3];
    let mut by_length = [0; 3];
    for lesson in FAILURE_LESSONS
        .iter()
        .map(BuiltInLesson::lesson)
        .filter(Lesson::has_fixes)
    {
        let lengths: Vec<usize> = lesson.guesses.iter().map(String::len).collect();
        let right = lengths[lesson.right];
        assert!(
            lengths.len() == 3 && lengths.iter().all(|it| it.abs_diff(right) <= 6),
            "{}: {lengths:?}",
            lesson.title
        );

        by_place[lesson.right] += 1;
        by_length[lengths.iter().filter(|it| **it < right).count()] += 1;
    }

    assert_eq!([by_place, by_length], [[4; 3]; 2]);
}

#[test]
fn the_story_of_each_failure_has_sources_and_says_whose_the_fix_is() {
    for lesson in FAILURE_LESSONS.iter().map(BuiltInLesson::lesson) {
        assert!(
            lesson.account.is_some_and(|it| !it.sources.is_empty()),
            "{}",
            lesson.title
        );
        assert!(
            lesson
                .story
                .last()
                .is_some_and(|it| it.contains(" ours") || it.contains("this fix")),
            "{}",
            lesson.title
        );
    }
}
