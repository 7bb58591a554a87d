//! Tests of homework: its link, its rooms, its files and their marks.

use std::io::Write as _;

use rawzip::extra_fields::ExtraFieldId;
use rawzip::{CompressionMethod, ZipArchiveWriter};

use super::files::unpacked;
use super::hand_in::HandIn;
use super::marks::{Mark, Marks};
use super::*;
use crate::teaching::lesson::puzzle::game::Game;
use crate::teaching::lesson::puzzle::notation;
use crate::teaching::lesson::puzzle::solver::Solver;

fn week_3() -> Homework {
    Homework::of_address("?lesson=bridge,narrow,zombie&homework=Week%203")
        .unwrap()
        .unwrap()
}

fn room_numbers(homework: &Homework, name: &str) -> Vec<Option<usize>> {
    homework
        .rooms(&Student::named(name).unwrap())
        .map(PuzzleRoom::number)
        .collect()
}

/// Returns the file of a student who has solved the first puzzles.
fn file(name: &str, solved: usize) -> String {
    let student = Student::named(name).unwrap();
    let solve = |room: PuzzleRoom| {
        let solution = Solver::solve(&Game::begin(&room.lesson()).unwrap())
            .solution
            .unwrap();
        (room.puzzle().slug, notation::write(&solution))
    };
    let moves = week_3().rooms(&student).take(solved).map(solve).collect();

    HandIn {
        homework: week_3().name,
        student,
        moves,
    }
    .text()
}

impl Marks {
    fn give(&mut self, name: &str, bytes: &[u8]) {
        for file in unpacked(name, Some(bytes.to_vec())) {
            self.add(file);
        }
    }
}

fn zipped(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut archive = ZipArchiveWriter::new(Vec::new());
    for (name, bytes) in files {
        let (mut entry, config) = archive
            .new_file(*name)
            .compression_method(CompressionMethod::DEFLATE)
            .start()
            .unwrap();
        let mut counter = config.wrap(std::io::sink());
        counter.write_all(bytes).unwrap();
        entry
            .write_all(&miniz_oxide::deflate::compress_to_vec(bytes, 1))
            .unwrap();
        entry.finish(counter.finish().unwrap().1).unwrap();
    }
    archive.finish().unwrap()
}

fn marked(files: &[(&str, &str)]) -> Marks {
    let mut marks = Marks::new(week_3());
    for (name, text) in files {
        marks.give(name, text.as_bytes());
    }
    marks
}

#[test]
fn a_link_is_read_as_mail_and_browsers_leave_it() {
    let link = "https://example.org/w/?utm=1&homework=Week%203&lesson=bridge%2Cnarrow,%20zombie,bridge#w2.x";
    assert_eq!(Homework::of_address(link), Ok(Some(week_3())));
    assert_eq!(
        Homework::of_address(&week_3().options()),
        Ok(Some(week_3()))
    );
    assert_eq!(Homework::of_address("?lesson=bridge,narrow"), Ok(None));

    for (link, why) in [
        ("?lesson=brigde&homework=a", "did you mean bridge?"),
        ("?lesson=gossip&homework=a", "no built-in puzzle"),
        ("?lesson=bridge&homework=", "needs a name"),
        ("?homework=a", "at least one puzzle"),
    ] {
        assert!(
            Homework::of_address(link).unwrap_err().contains(why),
            "{link}"
        );
    }
}

#[test]
fn a_name_picks_the_same_rooms_for_ever_whatever_its_case_and_spaces() {
    assert_eq!(room_numbers(&week_3(), "s1042"), [Some(3), Some(34), None]);

    for [one, other] in [
        ["Zoë Groß", " ZOE\u{308}\u{a0} gross"],
        ["İpek Işık", "ipekIŞIK"],
        ["O’Brien", "o'brien"],
        ["Νίκος Α", "ΝΊΚΟΣΑ"],
    ] {
        assert_eq!(
            room_numbers(&week_3(), one),
            room_numbers(&week_3(), other),
            "{one}"
        );
    }

    let week_4 = Homework::new("Week 4", week_3().puzzles).unwrap();
    assert_ne!(
        room_numbers(&week_4, "s1042"),
        room_numbers(&week_3(), "s1042")
    );
}

#[test]
fn a_copied_file_wins_only_the_puzzle_that_is_the_same_for_all() {
    let own = file("s1042", 3);
    let marks = marked(&[
        ("a", &own),
        ("b", &own.replace("s1042", "s1043")),
        ("c", &file("s1044", 1)),
    ]);

    let words = marks
        .rows()
        .map(|row| row.marks.iter().map(Mark::words).collect::<Vec<_>>());
    assert_eq!(
        words.collect::<Vec<_>>(),
        [
            ["solved"; 3],
            ["does not fit", "does not win", "solved"],
            ["solved", "–", "–"]
        ]
    );
    assert_eq!(marks.solved_by().collect::<Vec<_>>(), [2, 1, 2]);
    assert!(marks.notes()[0].starts_with("b has a line that does not win for the name s1043."));
}

#[test]
fn a_file_is_read_as_editors_and_mail_leave_it() {
    let text = file("Zoë: <b>", 3);
    let utf_16: Vec<u8> = format!("\u{feff}{text}")
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    let latin_1: Vec<u8> = text.chars().map(|letter| letter as u8).collect();
    let mail = format!(
        "Hello,\n\n> {}\nSent from my phone",
        text.replace('\n', " \n>\n> ")
    );

    for bytes in [
        text.replace('\n', "\r\n").into(),
        text.replace('\n', "\r").into(),
        utf_16,
        latin_1,
        mail.into(),
        text.replace("zombie:", "end\nzombie:")
            .replace("bridge:", "Bridge:")
            .into(),
    ] {
        let mut marks = Marks::new(week_3());
        marks.give("a", &bytes);
        assert_eq!(marks.csv().lines().nth(1), Some("Zoë: <b>,3,3,1,1,1,a,"));
    }
}

#[test]
fn a_file_that_cannot_be_marked_is_named_and_stops_nothing() {
    let text = file("ada", 1);
    for (bad, why) in [
        (text.replace("week-3", "week-2"), "belongs to week-2."),
        (text.replace("end\n", ""), "is damaged: its end is missing"),
        (
            text.replace("bridge:", "points:"),
            "is damaged: line 4 cannot be read",
        ),
        (
            text.replace("end\n", "bridge: 1.1\nend"),
            "is damaged: line 5 repeats bridge",
        ),
        (text.replace(" ada", ""), "is damaged: the name is missing"),
        (text.replace("version 1", "version 2"), "has version"),
        (
            text.replace('\n', ""),
            "is damaged: its lines have run together",
        ),
        (
            format!("Hello {}", text.replace('\n', " ")),
            "is damaged: its lines have run together",
        ),
        (
            format!("Content-Transfer-Encoding: quoted-printable\n\n{text}"),
            "is an encoded mail",
        ),
        (text.repeat(2), "has several"),
        (text.repeat(2_000), "is too large"),
        ("PK\x03\x04".to_owned(), "is an archive"),
        (String::new(), "is no homework file"),
    ] {
        let marks = marked(&[("bad", &bad), ("good", &text)]);
        let notes = marks.notes().join("\n");

        assert!(
            notes.starts_with(&format!("Not marked: bad {why}")),
            "{notes}"
        );
        assert!(
            marks.csv().contains("\nada,1,3,1,,,good,\n,,,,,,bad,"),
            "{why}"
        );
    }
}

#[test]
fn the_wins_of_two_files_of_a_student_count_in_any_order() {
    let first = file("=Ada L", 1);
    let second = file("=ada l", 3);
    let second = second.replace(first.lines().nth(3).unwrap(), "");
    let marks = marked(&[("a", &first), ("b", &second), ("a", &first)]);

    assert_eq!(marks, marked(&[("b", &second), ("a", &first)]));
    assert_eq!(
        marks.notes(),
        [
            "=ada l is the name in 2 files: b (2 of 3), a (1 of 3). A win in any of them counts. They may come from different people, so \
          check who handed in each."
        ]
    );
    assert!(
        marks.csv().starts_with(
            "student,points,of,bridge,narrow,zombie,file,note\n'=ada l,3,3,1,1,1,,\"'="
        )
    );
}

#[test]
fn a_file_of_version_1_keeps_its_points() {
    let link = "?lesson=bridge,narrow,shortcut,tree,detour,late,echo,suspect&homework=week-3";
    let mut marks = Marks::new(Homework::of_address(link).unwrap().unwrap());
    marks.give(
        "a",
        include_bytes!("../../../tests/released/output/c3e9dc5/homework.txt"),
    );

    assert_eq!(marks.solved_by().collect::<Vec<_>>(), [1; 8]);
}

#[test]
fn what_a_course_site_adds_has_no_row_unless_it_is_all_that_a_student_gave() {
    const RECEIPT: &str = "Name: Student\nAssignment: Week 3";
    let name = |student: &str, rest: &str| {
        format!("Week 3_{student}_attempt_2026-12-20-10-15-00{rest}.txt")
    };
    let own = file("s1", 1);
    let earlier_marks = marked(&[("a", &file("s9", 1))]).csv_file();

    let marks = marked(&[
        (&name("s1", ""), RECEIPT),
        (&name("s1", "_week-3-s1"), &own),
        (&name("s2", ""), RECEIPT),
        (&name("s2", "_essay"), "Gossip is fast."),
        (&name("s3", ""), RECEIPT),
        ("index.html", "<html>"),
        ("Cyd_7_assignsubmission_file/index.html", "<html>"),
        ("marks.csv", &earlier_marks),
    ]);

    assert_eq!(
        marks.left_out().unwrap().1,
        [&name("s1", ""), &name("s2", ""), "index.html"]
    );
    let csv = marks.csv();
    let files = Vec::from_iter(
        csv.lines()
            .skip(2)
            .map(|row| row.split(',').nth(6).unwrap()),
    );
    assert_eq!(
        files,
        [
            "Cyd_7_assignsubmission_file/index.html",
            &name("s2", "_essay"),
            &name("s3", "")
        ]
    );
    assert_eq!(marks.notes().len(), 3);
}

#[test]
fn an_archive_is_marked_with_the_archives_in_it() {
    let [ada, bob] = ["ada", "bob"].map(|name| file(name, 1));
    let archive = zipped(&[
        ("Zoë_1_assignsubmission_file/a.txt", ada.as_bytes()),
        ("__MACOSX/._a.txt", b"\0"),
        ("bob.ZIP", &zipped(&[("b.txt", bob.as_bytes())])),
        ("cyd.jpg", &[0; 200_000]),
        ("dan.zip", &zipped(&[])),
    ]);
    let mut marks = Marks::new(week_3());
    marks.give("all.zip", &archive);

    let files = Vec::from_iter(marks.rows().map(|row| row.file));
    assert_eq!(
        files,
        [
            "all.zip/Zoë_1_assignsubmission_file/a.txt",
            "all.zip/bob.ZIP/b.txt"
        ]
    );
    assert_eq!(
        marks.notes(),
        [
            "Not marked: all.zip/cyd.jpg is too large for a homework file, which has a few lines; ask for the file from Download to \
             hand in.",
            "Not marked: all.zip/dan.zip is an archive without files."
        ]
    );
}

#[test]
#[ignore = "slow"]
fn junk_beyond_the_limits_costs_no_other_student_a_file() {
    let large = vec![("bob/a.txt", &[0; 100_000][..]); 501];
    let inner = zipped(&large);
    let deep = "d/".repeat(20_000) + "a.txt";
    let own = zipped(&[("work.txt", b"mine")]);

    for (junk, why) in [
        (large, "was not read"),
        (vec![("bob.zip", &inner[..])], "was not read"),
        (vec![(&*deep, &b""[..])], "has a path"),
    ] {
        let all = [junk, vec![("cyd.txt", b"mine"), ("dee.zip", &own)]].concat();
        let files = unpacked("a.zip", Some(zipped(&all)));

        let contents = || files.iter().map(|file| file.content.as_deref());
        assert_eq!(
            contents().filter(|it| *it == Ok(b"mine")).count(),
            2,
            "{why}"
        );
        assert!(
            contents().any(|it| it.is_err_and(|it| it.starts_with(why))),
            "{why}"
        );
        assert!(
            contents().flatten().map(<[u8]>::len).sum::<usize>() <= 50_000_000,
            "{why}"
        );
    }
}

#[test]
fn a_damaged_archive_gives_its_file_whole_or_a_reason() {
    let text = file("ada", 1).into_bytes();
    let archive = zipped(&[("a.txt", &text)]);

    for at in 0..archive.len() {
        let mut changed = archive.clone();
        changed[at] ^= 0x55;
        for bytes in [changed, archive[..at].to_vec()] {
            let files = unpacked("a.zip", Some(bytes));
            assert!(
                !files.is_empty()
                    && files
                        .into_iter()
                        .all(|file| file.content.ok().is_none_or(|it| it == text)),
                "{at}"
            );
        }
    }
}

#[test]
fn no_student_vanishes_with_a_hidden_file_or_with_earlier_marks() {
    let earlier = marked(&[("a", &file("s9", 1))]).csv_file();
    let marks = marked(&[
        ("ada/.week-3.txt", &file("ada", 1)),
        ("ada/.DS_Store", "\0"),
        ("bob/._week-3.txt", "\0"),
        ("cyd/marks.csv", &earlier),
        ("marks.csv", &earlier),
    ]);

    let notes = marks.notes();
    assert_eq!(
        (marks.rows().count(), notes.len(), marks.left_out()),
        (1, 2, None)
    );
    assert!(
        notes[0].contains("bob/") && notes[1].contains("cyd/"),
        "{notes:?}"
    );
}

#[test]
fn names_that_differ_only_in_accents_or_punctuation_point_to_each_other() {
    let marks = marked(&[
        ("a", &file("Zoë O'Neil", 1)),
        ("b", &file("Zoe ONeil", 0)),
        ("c", &file("Zoe Neil", 0)),
    ]);

    assert_eq!(
        marks.notes(),
        [
            "Zoe ONeil may be the same student as Zoë O'Neil, who has another row.",
            "Zoë O'Neil may be the same student as Zoe ONeil, who has another row."
        ]
    );
}

#[test]
fn the_way_in_which_a_file_was_packed_loses_no_student() {
    let picture =
        Vec::from_iter((0..30_000).flat_map(|it| crate::base::rng::mix(it).to_le_bytes()));
    let own = zipped(&[("work.txt", b"mine"), ("picture.png", &picture)]);
    let all = zipped(&[
        (". Suharto/work.txt", b"mine"),
        ("Bob/own.zip", &own),
        (".git/config", b""),
    ]);

    let files = unpacked("all.zip", Some(all));
    let readable = files.iter().filter(|file| file.content.is_ok());
    assert_eq!(
        Vec::from_iter(readable.map(|file| file.name.as_str())),
        ["all.zip/. Suharto/work.txt", "all.zip/Bob/own.zip/work.txt"]
    );
}

#[test]
fn a_name_that_is_not_in_utf_8_comes_from_its_unicode_field_or_is_in_code_page_437() {
    let name_with = |field: Option<&str>| {
        let mut archive = ZipArchiveWriter::new(Vec::new());
        let mut file = archive.new_file("Zo~.txt");
        if let Some(name) = field {
            let field = [
                &[1][..],
                &rawzip::crc32(b"Zo\x89.txt").to_le_bytes(),
                name.as_bytes(),
            ]
            .concat();
            file = file
                .extra_field(
                    ExtraFieldId::INFO_ZIP_UNICODE_PATH,
                    &field,
                    rawzip::Header::default(),
                )
                .unwrap();
        }
        let (entry, config) = file.start().unwrap();
        entry
            .finish(config.wrap(std::io::sink()).finish().unwrap().1)
            .unwrap();

        // The writer takes only UTF-8.
        let mut bytes = archive.finish().unwrap();
        for at in 0..bytes.len() {
            if bytes[at..].starts_with(b"Zo~") {
                bytes[at + 2] = 0x89;
            }
        }
        unpacked("all.zip", Some(bytes)).remove(0).name
    };

    assert_eq!(name_with(None), "all.zip/Zoë.txt");
    assert_eq!(name_with(Some("Zoė.txt")), "all.zip/Zoė.txt");
}

#[test]
fn the_title_stays_as_it_was_written_and_does_not_change_the_name() {
    for title in [
        "ds-2027-gossip-1",
        "DS 2027: Gossip #1",
        "DS+2027 & gossip (1)",
    ] {
        let link = Homework::new(title, week_3().puzzles).unwrap().options();
        let homework = Homework::of_address(&link).unwrap().unwrap();
        assert_eq!(
            (&*homework.title(), &*homework.name),
            (title, "ds-2027-gossip-1")
        );
    }
}

#[test]
fn files_share_a_row_only_if_the_name_and_the_submission_agree() {
    let first = file("s1042", 1);
    let second = file("s1042", 2).replace(first.lines().nth(3).unwrap(), "");
    let marks_of = |one, other| marked(&[(one, &first), (other, &second)]);
    let points = |marks: &Marks| Vec::from_iter(marks.rows().map(|row| row.points()));

    for [one, other] in [
        ["a/week-3.txt", "b/week-3.txt"],
        ["doejane_101_9001_a.txt", "doejane_102_9002_a.txt"],
        [
            "Ada_1_assignsubmission_file_a.txt",
            "Ada_2_assignsubmission_file_a.txt",
        ],
        ["submission_11/a.txt", "submission_12/a.txt"],
        ["ds_2027_1_week/a/x.txt", "ds_2027_1_week/b/x.txt"],
    ] {
        let marks = marks_of(one, other);
        assert_eq!(points(&marks), [1, 1], "{one}");
        assert_eq!(marks.csv().matches("in 2 submissions").count(), 2, "{one}");
    }

    assert_eq!(points(&marks_of("a/1.txt", "a/2.txt")), [2]);
    for [one, other] in [
        ["doejane_101_9001_a.txt", "doejane_LATE_101_9002_b.txt"],
        [
            "Ada_1_assignsubmission_file/a.txt",
            "Ada_1_assignsubmission_onlinetext/b.txt",
        ],
        ["submission_11/a.txt", "submission_11/phone/a.txt"],
        [
            "W_s1_attempt_2026-12-20-10-15-00_a.txt",
            "W_s1_attempt_2026-12-21-10-15-00_a.txt",
        ],
    ] {
        let marks = marks_of(one, other);
        assert_eq!((points(&marks), marks.notes()), (vec![2], vec![]), "{one}");
    }
}

#[test]
fn a_student_on_a_course_site_has_one_row_whatever_else_came_with_the_file() {
    let homework = file("s1042", 1);
    for [handed_in, other] in [
        [
            "doejane_101_9001_week-3.txt",
            "doejane_LATE_101_9002_report.md",
        ],
        ["doejane_101_9001_week-3.txt", "doejane_101_text.html"],
        [
            "Ada_1_assignsubmission_file/a.txt",
            "Ada_1_assignsubmission_onlinetext/onlinetext.html",
        ],
        [
            "Ada_1_assignsubmission_file_a.txt",
            "Ada_1_assignsubmission_file_report.pdf",
        ],
        [
            "assignment_7_export/submission_11/a.txt",
            "assignment_7_export/submission_metadata.yml",
        ],
    ] {
        let classmate = ("roebob_102_9003_week-3.txt", &*file("s2000", 1));
        let marks = marked(&[(other, "Hello"), (handed_in, &homework), classmate]);
        assert_eq!(
            (marks.csv().lines().count(), marks.notes()),
            (3, vec![]),
            "{other}"
        );
        assert_eq!(marks.left_out().unwrap().1, [other]);
    }

    let csv = marked(&[
        ("doejane_101_9001_a.txt", &homework),
        ("doejane_101_9002_b.txt", &homework.replace("end\n", "")),
        ("roebob_102_9003_a.pdf", "%PDF"),
        ("roebob_LATE_102_9004_b.pdf", "%PDF"),
    ])
    .csv();
    let rows = Vec::from_iter(csv.lines().skip(1));
    assert_eq!(rows.len(), 2, "{csv}");
    assert!(
        rows[0].starts_with("s1042,1,") && rows[0].contains("9002_b.txt is damaged"),
        "{csv}"
    );
    assert_eq!(rows[1].matches("Not marked: roebob").count(), 2, "{csv}");
}

#[test]
fn moves_that_fail_under_a_guessed_name_get_no_mark() {
    let marked = |name: &str, encoding: &'static encoding_rs::Encoding| {
        let bytes = encoding.encode(&file(name, 3)).0.into_owned();
        let mut marks = Marks::new(week_3());
        unpacked("a.txt", Some(bytes))
            .into_iter()
            .for_each(|given| marks.add(given));
        (
            Vec::from_iter(marks.rows().map(|row| row.points())),
            marks.notes().concat(),
        )
    };

    let (points, notes) = marked("Łukasz Nowak", encoding_rs::WINDOWS_1250);
    assert!(
        points.is_empty() && notes.contains("is not in UTF-8"),
        "{notes}"
    );
    assert_eq!(
        marked("Anaïs", encoding_rs::WINDOWS_1252),
        (vec![3], String::new())
    );
}

#[test]
fn a_class_whose_names_only_look_like_those_of_a_site_loses_no_student() {
    for [ada, bob] in [
        ["submission_1/ada.txt", "submission_1/bob.pdf"],
        ["hw_3_1042_ada.txt", "hw_3_1043_bob.pdf"],
    ] {
        let marks = marked(&[(ada, &file("ada", 1)), (bob, "%PDF")]);
        assert_eq!(
            (marks.wrong_file_count(), marks.csv().lines().count()),
            (1, 3),
            "{bob}"
        );
    }
}
