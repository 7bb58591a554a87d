//! Lessons, exercises and the results of sweeps, as files of the releases.

use std::fs;

use watercooler::session::exercise::{Exercise, is_exercise};
use watercooler::session::lesson::{Count, Lesson, Order, Stop, fill, is_lesson};
use watercooler::session::scenario::Script;

use super::{COMMAND, folder, printed};

const RELEASE: &str = "c190ec9";

fn read(name: &str) -> String {
    fs::read_to_string(folder(RELEASE).join(name)).expect(name)
}

#[test]
fn a_lesson_keeps_every_kind_of_line() {
    let file = read("lessons.txt");
    assert!(is_lesson(&file));
    let lessons = Lesson::read_all(&file).expect("two lessons");
    let [lesson, numbers] = &lessons[..] else {
        panic!("{lessons:?}")
    };
    let account = lesson.account.as_ref().expect("it has a report");
    let (address, source) = &account.sources[0];
    assert_eq!(
        [&lesson.title, &lesson.why, &lesson.question],
        [
            "Three people",
            "News needs somebody to tell.",
            "Ada has news. Who will hear it?"
        ]
    );
    assert_eq!(
        [&lesson.answer, &lesson.next],
        ["News travels along *links*.", "What does it cost?"]
    );
    assert_eq!(
        [&account.whose, &account.story, address, source],
        [
            "A reading club",
            "One of them knew nobody.",
            "https://example.org/report",
            "The club's report"
        ]
    );
    assert_eq!(lesson.guesses, ["Cyd", "Bob", "both"]);
    assert_eq!((lesson.right, lesson.about.as_deref()), (1, Some("ada")));
    assert_eq!(
        (lesson.count, lesson.names_books, lesson.speed),
        (Some(Count::Heard), true, numbers.speed + 1)
    );

    let button = |order: &Order| format!("[{}: {}]", order.label, order.commands);
    let caption = |stop: &Stop| {
        let button = stop.order.as_ref().map(button).unwrap_or_default();
        format!("{} {}{button}", stop.at, stop.text)
    };
    assert_eq!(
        lesson.steps.iter().map(caption).collect::<Vec<_>>(),
        [
            "9s {heard} person has heard.[Introduce Cyd: link bob cyd]",
            "20s Now {heard} have heard."
        ]
    );
    let tries = lesson.tries.iter();
    let tries = tries.map(|it| (button(&it.order) + &caption(&it.result), it.begins_again));
    let expected = [
        (
            "[Lose half of all messages: loss 50%]30s {heard} have heard.",
            true,
        ),
        ("[Stop Bob: kill bob]40s {lost} messages were lost.", false),
    ];
    assert_eq!(
        tries.collect::<Vec<_>>(),
        expected.map(|(text, begins_again)| (text.to_owned(), begins_again))
    );

    let script = Script::parse(&numbers.text).expect("a scenario");
    let mut run = script.begin(None, &[]).expect("it begins");
    run.finish().expect("it ends");
    let about = numbers.about.as_deref();
    assert_eq!(
        fill(&numbers.steps[0].text, &run.simulation, about),
        "2 0 28 28 0 0 0 0 0 0 2 0 0"
    );
}

#[test]
fn an_exercise_keeps_its_checks_and_rooms() {
    let file = read("exercise.txt");
    assert!(is_exercise(&file));
    let exercise = Exercise::read(&file).expect("an exercise");
    let [remember, tell] = &exercise.steps[..] else {
        panic!("{exercise:?}")
    };
    assert_eq!(
        [&exercise.title, &remember.title, &remember.text],
        [
            "Pass it on",
            "Remember",
            "Keep the book that you start with."
        ]
    );
    assert_eq!(remember.begin.trim_end(), "fn on_start(book) {\n}");
    assert_eq!(remember.checks[0].title, "Grace starts with Emma");
    let passes = |book: &str| {
        let code =
            format!("fn on_start(book) {{ this.books = #{{ \"8002\": #{{ book: {book} }} }}; }}");
        remember.failure(&code, &mut Vec::new()).is_none()
    };
    assert_eq!((passes("book"), passes("\"Dune\"")), (true, false));

    let rooms = tell.rooms.iter();
    let rooms = rooms.map(|room| format!("{} ({}): {}", room.title, room.within, room.hint));
    assert_eq!(
        rooms.collect::<Vec<_>>(),
        [
            "A quiet room, within 6 s (6s): Does on_timer tell every peer?",
            "A lossy room, within 30 s (30s): Say it again."
        ]
    );
    let lossy = exercise.file(&tell.rooms[1], &remember.begin, 1);
    for line in ["set topology ring", "new 4", "loss 30%"] {
        assert!(lossy.lines().any(|found| found == line), "{line}: {lossy}");
    }
}

#[test]
fn an_interrupted_sweep_is_continued_with_the_same_rows() {
    for (name, format) in [("sweep.csv", &[][..]), ("sweep.jsonl", &["--json"])] {
        let whole = read(name);
        let output = format!("{}/released-{name}", env!("CARGO_TARGET_TMPDIR"));
        let begun: String = whole.split_inclusive('\n').take(4).collect();
        fs::write(&output, begun).expect("a writable folder");
        let arguments = ["sweep", "sweep.txt", "--output", &output];
        printed(COMMAND, RELEASE, arguments.iter().chain(format).copied());
        let continued = fs::read_to_string(&output).expect(name);
        assert_eq!(continued.replace(env!("CARGO_PKG_VERSION"), "0.2.0"), whole);
    }
}

#[test]
fn a_saved_case_of_a_bug_still_shows_it() {
    for (release, title) in [
        ("f4a7194", "The script has an error"),
        ("5310be9", "The nodes take too long"),
    ] {
        let output = std::process::Command::new(COMMAND)
            .arg("run")
            .arg(folder(release).join("case.txt"))
            .output()
            .expect("the command runs");
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(
            said.contains(&format!("this run shows a bug. {title}")),
            "{said}"
        );
        assert_eq!(output.status.code(), Some(1));
    }
}

#[test]
fn a_graded_search_still_costs_the_point_of_its_step() {
    let arguments = "run ../5310be9/once.rhai --exercise exercise.txt";
    let said = printed(COMMAND, "68a3b6f", arguments.split(' '));
    for part in [
        "works    Ten values",
        "not yet  Rooms with faults",
        "Points: 0 of 1.",
    ] {
        assert!(said.contains(part), "{said}");
    }
}

#[test]
fn a_puzzle_keeps_its_ways_to_win() {
    for (release, expected) in [("ad1a0a2", [2, 1, 4]), ("c3e9dc5", [2, 1, 11])] {
        let said = printed(COMMAND, release, "run puzzle.txt --json".split(' '));
        let report: serde_json::Value = serde_json::from_str(&said).expect(&said);
        let figures = ["fewest_moves", "winning_ways", "ways"].map(|it| &report["puzzle"][it]);
        assert_eq!(figures, expected, "{release}");
    }
}

#[test]
fn a_lesson_keeps_its_fixes() {
    let file = fs::read_to_string(folder("ad1a0a2").join("fixes.txt")).expect("a file");
    let lessons = Lesson::read_all(&file).expect("a lesson");
    let lesson = &lessons[0];
    assert_eq!(
        lesson.guesses,
        ["Let news travel further", "Introduce Bob to Cyd"]
    );
    assert_eq!(lesson.right, 1);
    assert_eq!(lesson.tries[0].order.commands, "link bob cyd");
}

#[test]
fn a_graded_search_still_begins_with_its_extreme_rooms() {
    let arguments = "run ../5310be9/once.rhai --exercise exercise.txt";
    let said = printed(COMMAND, "ad1a0a2", arguments.split(' '));
    for part in ["A partition separates", "Points: 0 of 1."] {
        assert!(said.contains(part), "{said}");
    }
}

#[test]
fn a_room_keeps_its_limit_of_bytes() {
    let said = printed(
        COMMAND,
        "a183744",
        "run whole.rhai --exercise exercise.txt".split(' '),
    );
    assert!(said.contains("used up its 60,000 bytes"), "{said}");
}

#[test]
fn an_exercise_keeps_its_own_judge() {
    let said = printed(
        COMMAND,
        "f7b1473",
        "run seven.rhai --exercise exercise.txt".split(' '),
    );
    assert!(said.contains("kiran counts 7 peers"), "{said}");
}
