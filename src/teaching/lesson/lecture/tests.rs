//! Tests of files with several parts.

use super::*;
use crate::teaching::lesson::lint::describe_problems;

/// Returns a file whose lines are separated by `|`. `…` stands for the four lines of a lesson without a title.
fn file(short: &str) -> String {
    short
        .replace('…', "new 2|# question: Who?|# at 1s: One.|# answer: One.")
        .replace('|', "\n")
}

#[test]
fn parts_come_in_the_order_of_the_file() {
    for (short, expected) in [
        ("# part: swim", "swim"),
        (
            "# Week 5|# part: ttl, crowd|# A break.|# part: swim",
            "ttl crowd swim",
        ),
        ("# A|…|# part: swim|# B|…|# part: race", "A swim B race"),
        (
            "# Week 5||# lesson: A|…|# part: swim||# lesson: B|#|# Why|…",
            "A swim B",
        ),
        ("# lesson: A|# It matters.|…", "A"),
        ("# part: ttl|# lesson: 1984||…", "ttl 1984"),
        (
            "# lesson: 1984|# question: Who?|new 2|# at 1s: One.|# answer: One.",
            "1984",
        ),
        // As earlier releases read them.
        ("# A|…|# lesson: the second|# B|#|# It matters.|…", "A B"),
        ("# A|# part: two|…", "A"),
        ("# A|…|# part: 2 of the gossip course", "A"),
        ("# A|# part: gossip|…", "A"),
        ("# A|seed 1|# part: gossip|…", "A"),
        ("# A|…|# lesson: 2|# B.|…", "A B."),
    ] {
        let parts = read_parts(&file(short)).expect(short);
        let names = parts.iter().filter_map(|part| match part {
            Part::Own(lesson) => Some(&*lesson.title),
            part => part.name(),
        });

        assert!(is_lecture(&file(short)), "{short}");
        assert_eq!(Vec::from_iter(names).join(" "), expected);
    }
    assert!(!is_lecture("# A scenario\n# part: loss\nnew 5"));
}

#[test]
fn no_part_is_dropped_in_silence() {
    for (short, expected) in [
        ("# A|…|# part: swimm", "line 6: the plan leaves out swimm"),
        ("# part: ttl, swimm", "line 1: the plan leaves out swimm"),
        ("# A|seed 1|# part: swim|…", "line 3: this part is left out"),
        (
            "# part: ttl, swim,|#   averaging",
            "line 2: the plan leaves out averaging,",
        ),
        (
            "# part: ttl|# part: swim (10 minutes)",
            "line 2: the plan leaves out swim,",
        ),
        ("# part: ttl|# part:", "line 2: the part needs a name"),
        (
            "# part: ttl|# Part: swim",
            "line 2: a lesson has no line # Part:",
        ),
        ("# part: ttl|# part swim", "line 2: the colon is missing"),
        (
            "# part: ttl|# lesson: swim",
            "line 2: the lesson needs a question",
        ),
        ("# A|…|# lesson:|…", "line 7: the lesson needs a title"),
        ("# part: ttl|# lesson: A|nw 2|…", "line 3"),
    ] {
        let problems = describe_problems(&file(short));
        assert!(
            matches!(&problems[..], [only] if only.starts_with(expected)),
            "{short}: {problems:?}"
        );
    }
}

#[test]
fn the_first_lesson_keeps_the_numbers_of_its_lines() {
    let first =
        first_lesson_if_several(&file("# part: ttl||# lesson: A|nwe 2|…")).expect("a lesson");
    assert_eq!(
        ScenarioFile::parse(&first).err().map(|error| error.line),
        Some(4)
    );
}

#[test]
fn a_released_lecture_keeps_its_parts() {
    let text = include_str!("../../../../tests/released/output/f7b1473/lecture.txt");
    assert_eq!(read_parts(text).map(|parts| parts.len()), Ok(6));
    assert_eq!(describe_problems(text), [""; 0]);
}
