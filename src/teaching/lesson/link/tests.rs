use super::*;
use crate::scenario::loader::LoadedRun;

/// Links to a lesson and to an exercise, as commit c190ec9 reads them. Never change these files: people have such links.
const FIRST: &str = include_str!("../../../../tests/links/lesson1.txt");
/// The same with a checksum.
const SECOND: &str = include_str!("../../../../tests/links/lesson2.txt");

/// Opens a whole link as the page does.
fn open(link: &str) -> Result<(String, Option<&'static str>), String> {
    match link.strip_prefix(LINK) {
        Some(rest) => file_of_link(rest),
        None => LoadedRun::link(link).map(|run| (run.title, None)),
    }
}

#[test]
fn links_of_every_version_open_whole() {
    for links in [FIRST, SECOND] {
        let files: Vec<_> = links.lines().map(|link| open(link).expect(link)).collect();
        let [(lesson, None), (exercise, None)] = &files[..] else {
            panic!("{files:?}");
        };
        let lesson = &Lesson::read_all(lesson).expect("a lesson")[0];
        let why = "News needs somebody to tell: “Gödel, Escher, Bach” ☕???";
        assert_eq!([&lesson.title, &lesson.why], ["Two people", why]);
        assert_eq!(lesson.tries[0].order.commands, "loss 50%");
        assert_eq!(lesson.next, "What if a link breaks?");
        let exercise = Exercise::read(exercise).expect("an exercise");
        assert_eq!(exercise.steps[0].begin, "fn answer() { }\n");
        assert_eq!(exercise.steps[1].rooms[0].hint, "Tell everyone.");
    }
}

#[test]
fn links_are_written_with_a_version_and_a_checksum() {
    for (first, second) in FIRST.lines().zip(SECOND.lines()) {
        let (text, _) = open(first).expect(first);
        assert_eq!(format!("{LINK}{}", link_of_text(&text)), second);
    }
}

#[test]
fn a_link_that_is_cut_or_changed_anywhere_is_refused() {
    for link in SECOND.lines() {
        for at in 1..link.len() {
            let (before, after) = link.split_at(at);
            let why = open(before).expect_err(before);
            assert!(at < LINK.len() || why.contains("cut off"), "{why}");
            let other = if after.starts_with('A') { 'B' } else { 'A' };
            let changed = format!("{before}{other}{}", &after[1..]);
            assert!(open(&changed).is_err(), "{changed}");
        }
    }
}

#[test]
fn a_link_without_a_checksum_that_is_visibly_cut_says_so() {
    for link in FIRST.lines() {
        for at in LINK.len()..link.len() {
            match open(&link[..at]) {
                Err(why) => assert!(why.contains("cut off"), "{why}"),
                Ok((text, None)) => assert!(text.ends_with('\n'), "{text}"),
                Ok((text, Some(_))) => assert!(!text.ends_with('\n'), "{text}"),
            }
        }
        let (text, _) = open(link).expect(link);
        let unfinished = text.trim_end().to_owned();
        let opened = file_of_link(&BASE64.encode(&unfinished));
        assert_eq!(opened, Ok((unfinished, Some(MAY_BE_CUT))));
    }
}

#[test]
fn other_links_are_refused_with_their_reason() {
    let refused = |link: &str| file_of_link(link).expect_err(link);
    assert!(refused("3.abc.12345678").contains("has version 3"));
    assert_eq!(refused("%%"), DAMAGED);
    assert_eq!(
        refused(&link_of_text("new 5\n")),
        "the link to this lesson cannot be opened: it contains neither a lesson nor an exercise"
    );
}
