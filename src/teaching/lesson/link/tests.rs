//! Tests that links to lessons of every version open whole, and that damaged ones are refused.

use super::*;
use crate::runs::loader::LoadedRun;
use crate::teaching::lesson::Lesson;

/// A link to a lesson and one to an exercise, a line each, as commit c190ec9 reads them. Never change these files: people have such links.
const VERSION_1_LINKS: &str = include_str!("../../../../tests/data/links/lesson1.txt");
/// The same with a checksum.
const VERSION_2_LINKS: &str = include_str!("../../../../tests/data/links/lesson2.txt");

/// Opens a whole link as the page does. Returns the text of its file, or the title of a run, and the warning.
fn open(link: &str) -> Result<(String, Option<&'static str>), String> {
    match link.strip_prefix(LINK_PREFIX) {
        Some(rest) => open_link_body(rest),
        None => LoadedRun::link(link).map(|run| (run.title, None)),
    }
}

#[test]
fn links_of_every_version_open_whole() {
    for links in [VERSION_1_LINKS, VERSION_2_LINKS] {
        let opened_links: Vec<_> = links.lines().map(|link| open(link).expect(link)).collect();
        let [(lesson_text, None), (exercise_text, None)] = &opened_links[..] else {
            panic!("{opened_links:?}");
        };
        let lesson = &Lesson::read_all(lesson_text).expect("a lesson")[0];
        let first_paragraph = "News needs somebody to tell: “Gödel, Escher, Bach” ☕???";
        assert_eq!(
            [&lesson.title, &lesson.why],
            ["Two people", first_paragraph]
        );
        assert_eq!(lesson.tries[0].order.commands, "loss 50%");
        assert_eq!(lesson.next, "What if a link breaks?");
        let exercise = Exercise::read(exercise_text).expect("an exercise");
        assert_eq!(exercise.steps[0].begin, "fn answer() { }\n");
        assert_eq!(exercise.steps[1].rooms[0].hint, "Tell everyone.");
    }
}

#[test]
fn links_are_written_with_a_version_and_a_checksum() {
    for (old_link, new_link) in VERSION_1_LINKS.lines().zip(VERSION_2_LINKS.lines()) {
        let (text, _) = open(old_link).expect(old_link);
        assert_eq!(
            format!("{LINK_PREFIX}{}", encode_link_body(&text)),
            new_link
        );
    }
}

#[test]
fn a_link_that_is_cut_or_changed_anywhere_is_refused() {
    for link in VERSION_2_LINKS.lines() {
        for offset in 1..link.len() {
            let (before, after) = link.split_at(offset);
            let error = open(before).expect_err(before);
            assert!(
                offset < LINK_PREFIX.len() || error.contains("cut off"),
                "{error}"
            );
            let replacement = if after.starts_with('A') { 'B' } else { 'A' };
            let changed = format!("{before}{replacement}{}", &after[1..]);
            assert!(open(&changed).is_err(), "{changed}");
        }
    }
}

#[test]
fn a_link_without_a_checksum_that_is_visibly_cut_says_so() {
    for link in VERSION_1_LINKS.lines() {
        for length in LINK_PREFIX.len()..link.len() {
            match open(&link[..length]) {
                Err(error) => assert!(error.contains("cut off"), "{error}"),
                Ok((text, None)) => assert!(text.ends_with('\n'), "{text}"),
                Ok((text, Some(_))) => assert!(!text.ends_with('\n'), "{text}"),
            }
        }
        let (text, _) = open(link).expect(link);
        let text_without_final_newline = text.trim_end().to_owned();
        let opened = open_link_body(&BASE64.encode(&text_without_final_newline));
        assert_eq!(
            opened,
            Ok((text_without_final_newline, Some(MAY_BE_CUT_WARNING)))
        );
    }
}

#[test]
fn newer_undecodable_and_non_lesson_links_are_refused() {
    let error_of = |link: &str| open_link_body(link).expect_err(link);
    assert!(error_of("3.abc.12345678").contains("has version 3"));
    assert_eq!(error_of("%%"), DAMAGED_ERROR);
    assert_eq!(
        error_of(&encode_link_body("new 5\n")),
        "the link to this lesson cannot be opened: it contains neither a lesson nor an exercise"
    );
}
