//! Tests of grading: one protocol with `run`, and a teacher's folder with `grade`.

use std::fs;
use std::path::Path;

use serde_json::json;

use super::{arguments, fed, object, objects, printed, refused, text, write};

const EXERCISE: &str = "# Tell
set gossip 1s
new 3
# step: Answer
# check: Yes
#     expect(this.answer(), \"yes\", \"Say yes.\");
# check: Quiet
#     expect(sent().len(), 0, \"Send nothing.\");
# step: Tell
# room: Quiet, within 3 s
# hint: Tell everyone.
# room seeds: 2
";
const RIGHT: &str = "fn answer() { \"yes\" }
fn on_timer() { for peer in this.peers { send(peer, #{ books: this.books }); } }
fn on_message(m, from) { for port in m.books.keys() { this.books[port] = m.books[port]; } }
";

/// Makes a folder with these files, and the exercise beside it.
fn folder(name: &str, files: &[(&str, &[u8])]) {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    for (name, bytes) in files {
        let path = folder.join(name);
        fs::create_dir_all(path.parent().expect("a folder")).expect("a writable folder");
        if name.ends_with('/') {
            fs::create_dir_all(path).expect(name);
        } else {
            fs::write(path, bytes).expect(name);
        }
    }
    write(&format!("{name}.txt"), EXERCISE);
}

/// Returns the exit status and the output of a line.
fn graded(line: &str) -> (Option<i32>, String) {
    let output = fed(&arguments(line), "");
    (output.status.code(), text(&output.stdout).to_owned())
}

#[test]
fn a_folder_gives_a_row_for_each_submission() {
    let windows = format!("\u{feff}{}", RIGHT.replace('\n', "\r\n"));
    let latin = [b"// Ren\xe9\n", RIGHT.as_bytes()].concat();
    let deaf = RIGHT.replace("in m.books.keys()", "in []");
    folder(
        "class",
        &[
            ("Ada Lovelace/week 3/mine.RHAI", windows.as_bytes()),
            ("=bob, jr.rhai", deaf.as_bytes()),
            ("cyd/mine.zip", b"PK\x03\x04"),
            ("dee.pdf", b"%PDF"),
            ("dee.rhai", b"fn answer() { \"no\" }"),
            ("eve.rhai", b"\x01\x00\x02"),
            ("fay.rhai", b"\nName: Fay\nfn answer() { }"),
            ("gus.txt", RIGHT.as_bytes()),
            ("hal.docx", b"PK\x03\x04"),
            ("students.csv", b"name"),
            ("rene.rhai.txt", &latin),
            ("__MACOSX/dee.rhai", b"\x00"),
            ("._dee.rhai", b"\x00"),
        ],
    );
    #[cfg(unix)]
    {
        let inner = Path::new(env!("CARGO_TARGET_TMPDIR")).join("class/cyd/again");
        std::os::unix::fs::symlink("..", inner).expect("a link");
    }
    let line = "grade class --exercise class.txt --output class.csv --page http://localhost:8080/";
    let output = fed(&arguments(line), "");
    assert_eq!(output.status.code(), Some(1));
    let (count, link) = if cfg!(unix) {
        (3, "cyd/again/, ")
    } else {
        (2, "")
    };
    assert_eq!(
        text(&output.stderr),
        format!(
            "watercooler: left out {count} files without .rhai: {link}dee.pdf and students.csv\n\
             watercooler: rene.rhai.txt: it is not in UTF-8, and was read as windows-1252; if letters look wrong, save it again as UTF-8\n"
        )
    );
    let table = "Step 1: Answer
Step 2: Tell

submission                     1  2  points  first hint
=bob, jr.rhai                  1  0       1  NAMES
Ada Lovelace/week 3/mine.RHAI  1  1       2
cyd/mine.zip                   -  -       -  Not graded: this file is a damaged archive; download it again.
dee.rhai                       0  0       0  Say yes. Expected \"yes\", got \"no\".
eve.rhai                       -  -       -  Not graded: this text contains zero bytes; save it again as UTF-8.
fay.rhai                       -  -       0  Does not compile: there is no variable Name (line 2, column 1).
gus.txt                        1  1       2
hal.docx                       -  -       -  Not graded: this is no .rhai file.
rene.rhai.txt                  1  1       2

Full points: 3 of 9.
";
    let (before, after) = table.split_once("NAMES").expect("a gap");
    let is = text(&output.stdout);
    assert!(is.starts_with(before) && is.ends_with(after), "{is}");

    assert!(
        !is.contains("Tell everyone."),
        "a room's advice is not in the table"
    );
    let (_, details) = graded("run class/dee.rhai --exercise class.txt");
    assert!(details.contains("\n         Tell everyone.\n"), "{details}");

    let csv = fs::read_to_string(Path::new(env!("CARGO_TARGET_TMPDIR")).join("class.csv"));
    let csv = csv.expect("the file").replacen('\u{feff}', "", 1);
    let rows: Vec<&str> = csv.lines().collect();
    assert_eq!(
        [rows[0], rows[2], rows[3]],
        [
            "submission,points,points_max,step_1,step_2,first_failure,hint,link,status,warnings",
            "Ada Lovelace/week 3/mine.RHAI,2,2,1,1,,,,graded,",
            "cyd/mine.zip,,2,,,,Not graded: this file is a damaged archive; download it again.,,not graded,",
        ]
    );
    assert!(rows[1].starts_with("\"'=bob, jr.rhai\",1,2,1,0,\"Quiet, within 3 s\","));
    assert!(rows[6].starts_with("fay.rhai,0,2,0,0,,") && rows[6].ends_with(",does not compile,"));
    let link = rows[1].rsplit(',').nth(2).expect("a link");
    assert!(link.starts_with("http://localhost:8080/#w"), "{link}");
    let run = object(&printed(&["run", link, "--json"]));
    assert_eq!(run["time_us"], 3_000_000);
    assert!(run["coverage"].as_f64() < Some(1.0));

    let printed = graded("grade class --exercise class.txt --csv --page http://localhost:8080/");
    assert_eq!(printed, (Some(1), csv));
    let (_, lines) = graded("grade class --exercise class.txt --json --rooms");
    let points = objects(&lines)
        .into_iter()
        .map(|one| one["points"].as_u64());
    let zero = Some(0);
    let one = Some(1);
    assert!(points.eq([zero, one, None, zero, None, zero, one, None, one]));
}

/// Returns an archive of these files.
fn zipped(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut archive = rawzip::ZipArchiveWriter::new(Vec::new());
    for (name, bytes) in files {
        if name.ends_with('/') {
            archive.new_dir(*name).create().expect(name);
            continue;
        }
        let (mut entry, config) = archive.new_file(*name).start().expect(name);
        let mut writer = config.wrap(&mut entry);
        std::io::Write::write_all(&mut writer, bytes).expect(name);
        let (_, descriptor) = writer.finish().expect(name);
        entry.finish(descriptor).expect(name);
    }
    archive.finish().expect("an archive")
}

/// Returns the name and the points of each row.
fn points(path: &str, exercise: &str) -> Vec<(String, Option<u64>)> {
    let (_, lines) = graded(&format!("grade {path} --exercise {exercise}.txt --json"));
    let row = |it: serde_json::Value| {
        (
            it["file"].as_str().expect("a name").to_owned(),
            it["points"].as_u64(),
        )
    };
    objects(&lines).into_iter().map(row).collect()
}

#[test]
fn each_student_has_one_row_however_the_class_is_packed() {
    let right = RIGHT.as_bytes();
    let own_zip = zipped(&[("week 3/mine.rhai", right), ("shot.png", &[7; 150_000])]);
    let class: [(&str, &[u8]); 11] = [
        (". Suharto_2_assignsubmission_file/w.rhai", right),
        (".git/hooks/a.rhai", right),
        ("ann/notes.pdf", b"%PDF"),
        ("bob/own.zip", &own_zip),
        ("index.html", b"<p>"),
        ("W_cyd_attempt_2026-12-22-10-15-00.txt", b"Name: Cyd"),
        (
            "W_cyd_attempt_2026-12-22-10-15-00_my-own-flooding-protocol.rhai",
            right,
        ),
        ("W_cyd_attempt_2026-12-22-10-15-00_notes.pdf", b"%PDF"),
        (
            "W_dee_attempt_2026-12-22-10-15-01.txt",
            b"Submission Field:\nfn answer() { }",
        ),
        ("W_eve_attempt_2026-12-22-10-15-02.txt", b"Name: Eve"),
        ("W_eve_attempt_2026-12-22-10-15-02_own.zip", &own_zip),
    ];
    let rows = |prefix: &str| {
        [
            (". Suharto_2_assignsubmission_file/w.rhai", Some(2)),
            ("ann/", None),
            ("bob/own.zip/week 3/mine.rhai", Some(2)),
            (
                "W_cyd_attempt_2026-12-22-10-15-00_my-own-flooding-protocol.rhai",
                Some(2),
            ),
            ("W_dee_attempt_2026-12-22-10-15-01.txt", None),
            (
                "W_eve_attempt_2026-12-22-10-15-02_own.zip/week 3/mine.rhai",
                Some(2),
            ),
        ]
        .map(|(name, points)| (format!("{prefix}{name}"), points))
    };

    folder("loose", &class);
    assert_eq!(points("loose", "loose"), rows(""));

    let names = class.map(|(name, _)| format!("All/{name}"));
    let wrapped = Vec::from_iter(
        names
            .iter()
            .zip(class)
            .map(|(name, (_, bytes))| (&**name, bytes)),
    );
    folder(
        "packed",
        &[
            ("a/site.zip", &zipped(&class)),
            ("b.zip", &zipped(&wrapped)),
        ],
    );
    assert_eq!(points("packed/a/site.zip", "packed"), rows(""));
    assert_eq!(points("packed/a", "packed"), rows("site.zip/"));
    assert_eq!(points("packed/b.zip", "packed"), rows("All/"));

    let (_, table) = graded("grade loose --exercise loose.txt");
    let columns = Vec::from_iter(table.lines().filter_map(|line| line.find("  1  1       2")));
    assert_eq!(columns, [63; 4], "{table}");
}

#[test]
fn a_generated_class_has_the_same_rows_packed_and_unpacked_and_loses_no_student() {
    use proptest::prelude::*;

    let right = RIGHT.as_bytes();
    let own = zipped(&[("src/a.rhai", right), (".git/a.rhai", b"")]);
    let notes = zipped(&[("a.pdf", b"%PDF")]);
    let long = RIGHT.repeat(600);
    let huge = RIGHT.repeat(6_000);
    // What follows a student's name. The first five have a script.
    let forms: [(&str, &[u8]); 13] = [
        (".rhai", right),
        (".txt", right),
        (".zip", &own),
        ("/a/b.rhai", right),
        ("/own.zip", &own),
        (".rhai", long.as_bytes()),
        (".rhai", huge.as_bytes()),
        (".pdf", b"%PDF"),
        ("/", b""),
        ("/.git/config", b""),
        ("/a.pdf", b"%PDF"),
        (".zip", &notes),
        (".zip", b"PK"),
    ];

    let section = (
        0..5_usize,
        0..5_usize,
        prop::collection::vec(0..forms.len(), 0..5),
    );
    let classes = (
        prop::collection::vec(section, 1..3),
        prop::sample::select(&["", "All/", "a/b/"][..]),
    );
    proptest!(ProptestConfig::with_cases(12), |((sections, wrapper) in classes)| {
        let mut files = Vec::new();
        for (section, (first, second, others)) in sections.into_iter().enumerate() {
            for (ending, bytes) in [first, second].into_iter().chain(others).map(|it| forms[it]) {
                files.push((format!("{wrapper}day{section}/s{:02}{ending}", files.len()), bytes));
            }
        }
        let files = Vec::from_iter(files.iter().map(|(name, bytes)| (name.as_str(), *bytes)));
        folder("drawn", &files);
        folder("drawn-packed", &[("all.zip", &zipped(&files))]);

        let (status, csv) = graded("grade drawn --exercise drawn.txt --csv");
        prop_assert_eq!(csv.lines().count(), 1 + files.len(), "{}", csv);
        prop_assert_eq!(graded("grade drawn-packed/all.zip --exercise drawn.txt --csv"), (status, csv));
    });
}

#[test]
fn a_repository_is_skipped_and_an_unreadable_archive_says_why() {
    let mut repository = vec![(".git/objects/a", &b""[..]); 11_000];
    repository.push(("a.rhai", RIGHT.as_bytes()));
    let mut locked = zipped(&[("ada.rhai", RIGHT.as_bytes())]);
    locked[100] ^= 1;
    folder(
        "junk",
        &[
            ("git.zip", &zipped(&[("bob.zip", &zipped(&repository))])),
            ("locked.zip", &locked),
        ],
    );

    assert_eq!(
        points("junk/git.zip", "junk"),
        [("bob.zip/a.rhai".to_owned(), Some(2))]
    );
    let output = fed(&arguments("grade junk/locked.zip"), "");
    assert!(text(&output.stderr).contains("ada.rhai: this file is damaged, has a password"));
}

#[test]
fn an_error_of_the_judge_gives_no_points_not_even_zero() {
    let script = |answer| format!("const QUESTION = \"same\"; fn answer() {{ {answer} }}");
    folder(
        "judged",
        &[
            ("ada.rhai", script("[]").as_bytes()),
            ("bob.rhai", script("7").as_bytes()),
        ],
    );
    write(
        "judged.txt",
        "# T\n# script question: same\nnew 2\n# step: S\n# room: R, within 1 s\n\
         # room judge: fn judge(room) { room.nodes[0].answer.len(); right() }\n",
    );

    assert_eq!(
        points("judged", "judged"),
        [
            ("ada.rhai".to_owned(), Some(1)),
            ("bob.rhai".to_owned(), None)
        ]
    );
    assert_eq!(graded("grade judged --exercise judged.txt").0, Some(2));
    let (status, details) = graded("run judged/bob.rhai --exercise judged.txt");
    assert!(
        status == Some(2) && details.ends_with("answered 7.\n\nNot graded.\n"),
        "{details}"
    );
}

#[test]
fn two_files_with_one_path_in_an_archive_get_a_row_each() {
    folder(
        "doubles",
        &[(
            "all.zip",
            &zipped(&[("a.rhai", RIGHT.as_bytes()), ("a.rhai", b"")]),
        )],
    );
    assert_eq!(
        points("doubles/all.zip", "doubles"),
        [
            ("(2) a.rhai".to_owned(), Some(0)),
            ("a.rhai".to_owned(), Some(2))
        ]
    );
}

#[test]
fn every_check_and_room_of_one_protocol_is_reported() {
    let rude = RIGHT.replace("yes", "no");
    folder(
        "one",
        &[("rude.rhai", rude.as_bytes()), ("empty.rhai", b"")],
    );
    let line = "run one/rude.rhai --exercise one.txt";
    let all = "Step 1: Answer
not yet  Yes: Say yes. Expected \"yes\", got \"no\".
works    Quiet

Step 2: Tell
works    Quiet, within 3 s

Points: 1 of 2.
";
    assert_eq!(graded(line), (Some(1), all.to_owned()));
    let rooms = "works    Quiet, within 3 s\n\nPoints: 1 of 1.\n";
    assert_eq!(
        graded(&format!("{line} --rooms")),
        (Some(0), rooms.to_owned())
    );

    let (status, empty) = graded("run one/empty.rhai --json");
    let empty = object(&empty);
    assert_eq!((status, &empty["points"]), (Some(1), &json!(0)));
    let checks = empty["checks"].as_array().expect("checks");
    assert!(checks.iter().all(|check| check["passes"] == false));
    let rooms = checks.iter().filter(|check| check["is_room"] == true);
    assert!(
        rooms
            .map(|room| room["run"]["time_s"].as_f64())
            .eq([6.0, 30.0, 15.0, 606.0].map(Some))
    );
}

#[test]
fn a_challenge_ends_with_the_search_and_is_not_graded_as_another_exercise() {
    let right = include_str!("../../protocols/counter/counts.rhai");
    let misspelt = right.replace("\"sum\"", "\"Sum\"");
    folder(
        "counters",
        &[
            ("a.rhai", right.as_bytes()),
            ("b.rhai", misspelt.as_bytes()),
        ],
    );
    let (status, details) = graded("run counters/a.rhai");
    let end =
        "works    The search: 100 rooms with faults, all right within 60 s\n\nPoints: 4 of 4.\n";
    assert!(status == Some(0) && details.ends_with(end), "{details}");

    let (status, table) = graded("grade counters --csv");
    let rows: Vec<&str> = table.lines().skip(1).collect();
    let is_without_points =
        |row: &&str| row.contains(".rhai,,5,") && row.contains("add --exercise counter");
    assert!(
        status == Some(1) && rows.len() == 2 && rows.iter().all(is_without_points),
        "{table}"
    );
    let why = refused(&arguments("run counters/b.rhai"), "");
    assert!(
        why.contains("add --exercise counter, and correct line 2: "),
        "{why}"
    );
}

#[test]
fn earlier_grades_in_the_folder_are_replaced_and_get_no_row() {
    folder("twice", &[("a.rhai", RIGHT.as_bytes())]);
    let line = "grade twice --exercise twice.txt --output twice/grades.txt";
    let first = graded(line);
    assert_eq!((first.0, graded(line)), (Some(0), first));
}

#[test]
fn a_csv_keeps_zeros_and_accents_and_the_manual_says_how_to_import_it() {
    let csv = |name: &str| fs::read_to_string(Path::new(env!("CARGO_TARGET_TMPDIR")).join(name));

    folder("accents", &[("Søren.rhai", RIGHT.as_bytes())]);
    graded("grade accents --exercise accents.txt --output accents.csv");
    let grades = csv("accents.csv").expect("the grades");
    assert!(grades.starts_with("\u{feff}submission,"), "{grades}");
    assert!(grades.contains("\nSøren.rhai,2,2,"), "{grades}");

    let file = "Watercooler homework, version 1\nhomework: week-3\nname: 0012345\nend";
    folder("zeros", &[("a.txt", file.as_bytes())]);
    graded("grade zeros --homework ?lesson=bridge&homework=week-3 --output zeros.csv");
    let marks = csv("zeros.csv").expect("the marks");
    assert!(marks.starts_with("\u{feff}student,"), "{marks}");
    assert!(marks.contains("\n0012345,0,1,"), "{marks}");

    let manual = include_str!("../../../docs/teachers.md");
    for advice in ["Import a CSV", "UTF-8", "a text column"] {
        assert!(manual.contains(advice), "{advice}");
    }
}

#[test]
fn an_exercise_whose_check_does_not_compile_grades_nobody() {
    folder("slip", &[("ada.rhai", RIGHT.as_bytes())]);
    write(
        "slip.txt",
        "# Slip\nnew 2\n# step: One\n# check: A round\n#     expect(1, 1 \"One.\");\n",
    );

    for command in ["grade slip", "run slip/ada.rhai"] {
        let why = refused(&arguments(&format!("{command} --exercise slip.txt")), "");
        assert!(
            why.contains("slip.txt: the check \"A round\" has an error: "),
            "{why}"
        );
    }
}

#[test]
fn what_cannot_be_graded_is_refused() {
    folder(
        "odd",
        &[
            ("none/all.zip", b"PK"),
            ("a.rhai", b"// mine"),
            ("b.txt", b"fn answer() { }"),
        ],
    );
    for (line, why) in [
        (
            "grade odd/none",
            "odd/none: all.zip: this file is a damaged archive; download it again",
        ),
        (
            "grade odd --output odd/a.rhai",
            "--output odd/a.rhai is the name of a protocol; name a file like grades.csv",
        ),
        (
            "grade odd --output odd/none/../b.txt",
            "--output odd/none/../b.txt would replace a file with other columns than these grades have; name a new file",
        ),
        (
            "grade odd --exercise odd.txt --output ./odd.txt",
            "--output ./odd.txt would replace a file with other columns than these grades have; name a new file",
        ),
        (
            "run first-rumor --rooms",
            "--rooms and --exercise judge a protocol; name a .rhai file",
        ),
        ("grade", "FOLDER is missing; --help has examples"),
    ] {
        assert_eq!(refused(&arguments(line), ""), why);
    }
}

#[test]
fn homework_is_marked_in_folders_and_no_file_is_overwritten() {
    const LINE: &str = "grade homework --homework ?lesson=bridge&homework=week-3";
    const FILE: &str = "Watercooler homework, version 1\r\nhomework: week-3\r\nname: s1042\r\nbridge: 1.8002-8007\r\nend";
    let table = "student    points  bridge\ns1042      1 of 1  solved\nsolved by          1\n";

    folder(
        "homework",
        &[("Ada_17/a (1).txt", FILE.as_bytes()), (".DS_Store", b"\0")],
    );
    // The second run finds the marks of the first.
    for _ in 0..2 {
        assert_eq!(
            graded(&format!("{LINE} -o homework/marks.csv")),
            (Some(0), table.to_owned())
        );
    }

    write("homework/old.txt", &FILE.replace("week-3", "week-2"));
    assert_eq!(graded(&format!("{LINE} -o homework/old.txt")).0, Some(2));
    assert_eq!(
        graded(LINE),
        (
            Some(1),
            format!("{table}\nNot marked: homework/old.txt belongs to week-2.\n")
        )
    );
}

#[test]
fn the_zip_of_a_course_site_is_marked_and_its_receipts_change_no_status() {
    folder(
        "course",
        &[(
            "week-3.zip",
            include_bytes!("../../data/homework/week-3.zip"),
        )],
    );
    let (status, said) =
        graded("grade course/week-3.zip --homework ?lesson=bridge&homework=week-3");

    assert_eq!(status, Some(0));
    assert!(
        said.contains("s1042      1 of 1")
            && said.ends_with("Left out 2 files from the course site: receipts, index pages and further files of marked students.\n"),
        "{said}"
    );
}

#[test]
fn the_grades_name_the_rest_of_a_section_with_one_script() {
    folder(
        "lone",
        &[
            ("a/ada.rhai", RIGHT.as_bytes()),
            ("a/bob.pdf", b"%PDF"),
            ("a/cyd/a.pdf", b"%PDF"),
            ("b/dee.rhai", RIGHT.as_bytes()),
        ],
    );

    let (_, csv) = graded("grade lone --exercise lone.txt --csv");
    assert!(
        csv.contains("\"Beside it, and not graded: a/bob.pdf, a/cyd/.\""),
        "{csv}"
    );
    assert_eq!(csv.matches("Beside").count(), 1);
}

#[test]
fn an_entry_beyond_a_limit_of_archives_gets_a_row_that_says_which() {
    let deep = "a/".repeat(70) + "a.rhai";
    let long = "a".repeat(1_001) + ".rhai";
    for (name, claimed_bytes, why) in [
        (&*deep, 1_u32, "too long or too deep"),
        (&long, 1, "too long or too deep"),
        ("a.rhai", 2_000_000, "larger than 1 MB"),
        (
            "a.zip",
            2_000_000_000,
            "too large for an archive in an archive",
        ),
    ] {
        let mut archive = zipped(&[("bob.rhai", RIGHT.as_bytes()), (name, b" ")]);
        let header = archive
            .windows(4)
            .rposition(|it| it == b"PK\x01\x02")
            .expect("a directory");
        archive[header + 24..header + 28].copy_from_slice(&claimed_bytes.to_le_bytes());
        folder("beyond", &[("all.zip", &archive)]);

        let (_, csv) = graded("grade beyond/all.zip --exercise beyond.txt --csv");
        assert!(csv.contains(why) && csv.contains("bob.rhai,2,2"), "{csv}");
    }
}

#[test]
fn a_command_that_takes_an_exercise_for_a_scenario_says_what_it_leaves_out() {
    write(
        "no-rooms.txt",
        include_str!("../../../examples/exercises/membership.txt"),
    );
    for (line, note) in [
        ("run no-rooms.txt", "none of its rooms has run"),
        ("find-bug no-rooms.txt --runs 2", "does not use its judge"),
    ] {
        let output = fed(&arguments(line), "");
        assert!(text(&output.stderr).contains(note), "{line}");
    }
}

#[test]
fn a_students_folder_from_a_course_site_is_no_section() {
    let right = RIGHT.as_bytes();
    let [script, copy, report] = ["a.rhai", "old.txt", "report.pdf"]
        .map(|name| format!("Ann_2_assignsubmission_file/{name}"));
    folder(
        "moodle-one",
        &[(&script, right), (&copy, right), (&report, b"%PDF")],
    );

    assert_eq!(points("moodle-one", "moodle-one"), [(script, Some(2))]);
}

#[test]
fn a_report_that_quotes_code_is_no_submission_beside_a_single_script() {
    let script = RIGHT.as_bytes();
    let report = b"# Report\n\n```rhai\nfn answer() { 4 }\n```\n".as_slice();
    folder(
        "reports",
        &[
            ("ada/mine.rhai", script),
            ("ada/report.md", report),
            ("ada/story.txt", b"My function\n\n    fn answer() { 4 }\n"),
            // Each of these may be a student's only file.
            ("bob/report.md", report),
            ("cyd.md", report),
            ("section/dee.rhai", script),
            ("section/eve.txt", b"Name: Eve\nfn answer() { 4 }"),
            ("section/fay.md", report),
            ("team/ida.rhai", script),
            (
                "team/joe.txt",
                b"// Joe\nconst A = 4;\n    fn answer() { A }",
            ),
            ("tutor/gus.rhai", script),
            ("tutor/hal.md", b"```\nfn answer() { 4 }\n```"),
        ],
    );

    let (_, output) = graded("grade reports --exercise reports.txt --json");
    let rows = Vec::from_iter(
        output
            .lines()
            .map(|line| serde_json::from_str::<serde_json::Value>(line).expect(line)),
    );
    assert_eq!(rows.len(), 10, "{output}");
    assert_eq!(
        rows[0]["ungraded_beside"],
        json!(["ada/report.md", "ada/story.txt"])
    );
}

#[test]
fn a_doubtful_judge_is_named_once_beside_the_points() {
    let script = b"const QUESTION = \"same\"; fn on_timer() { } fn answer() { 4 }".as_slice();
    folder("doubtful", &[("ada.rhai", script), ("bob.rhai", script)]);
    write(
        "doubtful.txt",
        "# T\n# script question: same\nnew 2\n\
         # room judge: fn judge(room) { right() }\n\
         # step: S\n# room: R, within 1 s\n# room seeds: 1\n# room deadline: 2 s\n",
    );

    let (_, csv) = graded("grade doubtful --exercise doubtful.txt --csv");
    for warning in ["without sending a message", "longer than the room"] {
        assert_eq!(csv.matches(warning).count(), 2, "{csv}");
    }

    for line in [
        "grade doubtful",
        "run doubtful/ada.rhai",
        "run doubtful/ada.rhai --json",
    ] {
        let output = fed(&arguments(&format!("{line} --exercise doubtful.txt")), "");
        let all = format!("{}{}", text(&output.stdout), text(&output.stderr));
        assert_eq!(output.status.code(), Some(0), "{all}");
        assert_eq!(all.matches("without sending a message").count(), 1, "{all}");
    }
}

#[test]
fn only_a_file_with_exactly_the_heading_of_the_grades_is_replaced() {
    let homework = b"Watercooler homework, version 1\nhomework: week-3\nname: s1042\nend";
    folder("book", &[("a.rhai", RIGHT.as_bytes()), ("b.txt", homework)]);
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("book.csv");

    for options in [
        "--exercise book.txt",
        "--homework ?lesson=bridge&homework=week-3",
    ] {
        let (_, csv) = graded(&format!("grade book {options} --csv"));
        let heading = csv.lines().next().expect("a heading");
        let line = format!("grade book {options} --output book.csv");

        for other in [
            b"name,week 1,week 2\nada,3,4\n".to_vec(),
            b"PK\x03\x04\xff".to_vec(),
            format!("{heading},remark\n").into(),
            format!("\u{feff}{heading},\r\n").into(),
            format!("term,{heading}\n").into(),
            format!("\n{heading}\n").into(),
            heading.replace(',', ";").into(),
            heading.rsplit_once(',').expect("columns").0.into(),
        ] {
            fs::write(&path, &other).expect("a writable folder");
            assert!(refused(&arguments(&line), "").contains("name a new file"));
            assert_eq!(fs::read(&path).expect("the file"), other);
        }

        for earlier in [
            String::new(),
            heading.to_owned(),
            csv.clone() + "zoe,1\n",
            format!("\u{feff}{csv}"),
            format!("\u{feff}{}", csv.replace('\n', "\r\n")),
        ] {
            fs::write(&path, &earlier).expect("a writable folder");
            assert_ne!(graded(&line).0, Some(2), "{earlier}");
            assert_eq!(
                fs::read_to_string(&path).expect("the file"),
                format!("\u{feff}{csv}")
            );
        }
    }
}

#[test]
fn a_student_has_one_row_however_the_course_site_names_the_files() {
    let right = RIGHT.as_bytes();
    let report = b"# Report\n\n```\nfn answer() { 4 }\n```\n".as_slice();
    for [script, other] in [
        [
            "doejane_101_9001_flood.rhai",
            "doejane_LATE_101_9002_report.md",
        ],
        ["doejane_101_9001_flood.rhai", "doejane_101_text.html"],
        [
            "Ada_1_assignsubmission_file/a.rhai",
            "Ada_1_assignsubmission_onlinetext/onlinetext.html",
        ],
        [
            "Ada_1_assignsubmission_file_a.rhai",
            "Ada_1_assignsubmission_file_report.pdf",
        ],
        [
            "assignment_7_export/submission_11/a.rhai",
            "assignment_7_export/submission_metadata.yml",
        ],
    ] {
        for bytes in [report, b"Hello"] {
            // Only a class shows that names are Canvas's.
            let classmate = script
                .starts_with("doejane")
                .then_some("roebob_102_9003_flood.rhai");
            let scripts = || [script].into_iter().chain(classmate);
            let files = Vec::from_iter(scripts().map(|name| (name, right)).chain([(other, bytes)]));
            folder("site", &files);
            folder("site-packed", &[("all.zip", &zipped(&files))]);
            for path in ["site", "site-packed/all.zip"] {
                assert_eq!(
                    points(path, "site"),
                    Vec::from_iter(scripts().map(|name| (name.to_owned(), Some(2)))),
                    "{other}"
                );
            }
        }
    }
}

#[test]
fn a_guessed_encoding_is_named_once_for_a_student_with_several_files() {
    let latin = [b"// Ren\xe9\n", RIGHT.as_bytes()].concat();
    folder(
        "guessed",
        &[
            ("Rene_1_assignsubmission_file_a.rhai", &latin[..]),
            ("Rene_1_assignsubmission_file_copy.rhai", &latin[..]),
        ],
    );
    let output = fed(&arguments("grade guessed --exercise guessed.txt"), "");
    let notes = text(&output.stderr);
    assert_eq!(notes.matches("not in UTF-8").count(), 1, "{notes}");
}

#[test]
fn different_scripts_of_one_student_get_no_grade_and_those_of_others_keep_theirs() {
    let right = RIGHT.as_bytes();
    folder(
        "several",
        &[
            ("doejane_101_9001_a.rhai", right),
            ("doejane_101_9002_b.rhai", b""),
            ("doejane_102_9003_a.rhai", right),
            ("roebob_103_9004_a.rhai", right),
            ("roebob_103_9005_copy.rhai", right),
            ("zed_104_9006_a.pdf", b"%PDF"),
            ("zed_104_9007_b.pdf", b"%PDF"),
        ],
    );
    let rows = [
        ("doejane_101", None),
        ("doejane_102_9003_a.rhai", Some(2)),
        ("roebob_103_9004_a.rhai", Some(2)),
        ("zed_104_9006_a.pdf", None),
    ];
    assert_eq!(
        points("several", "several"),
        rows.map(|(name, points)| (name.to_owned(), points))
    );

    for [one, other] in [
        ["week_3_1042_flood.rhai", "week_3_1043_flood.rhai"],
        ["ada_1.rhai", "ada_2.rhai"],
        ["lab_2027_01_ada.rhai", "lab_2027_01_bob.rhai"],
        ["submission_1/ada.rhai", "submission_1/bob.rhai"],
        [
            "Ada_1_assignsubmission_file/a.rhai",
            "Ada_2_assignsubmission_file/a.rhai",
        ],
    ] {
        folder("several", &[(one, right), (other, b"")]);
        assert_eq!(
            points("several", "several"),
            [(one.to_owned(), Some(2)), (other.to_owned(), Some(0))]
        );
    }

    folder(
        "several",
        &[
            ("hw_1_1001_ada.rhai", right),
            ("hw_1_1002_bob.pdf", b"%PDF"),
        ],
    );
    assert_eq!(
        points("several", "several").len(),
        2,
        "the second student has a row"
    );

    for names in [
        [
            "cs_425_1042_flood.rhai",
            "cs_425_1043_flood.rhai",
            "ece_428_1044_flood.rhai",
        ],
        [
            "section_1_1001_max.rhai",
            "section_1_1002_max.rhai",
            "section_2_1003_max.rhai",
        ],
        [
            "hw_1_1001_ada.rhai",
            "hw_1_1002_bob.rhai",
            "lab_1_1003_cy.rhai",
        ],
    ] {
        folder("several", &names.map(|name| (name, right)));
        assert_eq!(
            points("several", "several"),
            names.map(|name| (name.to_owned(), Some(2)))
        );
    }
}
