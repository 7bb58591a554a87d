//! Lessons and exercises, as files of the releases.

use crate::runs::scenario::ScenarioFile;
use crate::teaching::exercise::{Exercise, is_exercise};
use crate::teaching::lesson::{CommandButton, Count, Lesson, Stop, fill_placeholders, is_lesson};

#[test]
fn a_lesson_keeps_every_kind_of_line() {
    let file = include_str!("../../tests/released/lessons/c190ec9.txt");
    assert!(is_lesson(file));
    let lessons = Lesson::read_all(file).expect("two lessons");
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

    let button = |order: &CommandButton| format!("[{}: {}]", order.label, order.commands);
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

    let script = ScenarioFile::parse(&numbers.text).expect("a scenario");
    let mut run = script.begin(None, &[]).expect("it begins");
    run.finish().expect("it ends");
    let about = numbers.about.as_deref();
    assert_eq!(
        fill_placeholders(&numbers.steps[0].text, &run.simulation, about),
        "2 0 28 28 0 0 0 0 0 0 2 0 0"
    );
}

#[test]
fn an_exercise_keeps_its_checks_and_rooms() {
    let file = include_str!("../../tests/released/output/c190ec9/exercise.txt");
    assert!(is_exercise(file));
    let exercise = Exercise::read(file).expect("an exercise");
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
        remember.first_failure(&code, &mut Vec::new()).is_none()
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
    let lossy = exercise.scenario_text(&tell.rooms[1], &remember.begin, 1);
    for line in ["set topology ring", "new 4", "loss 30%"] {
        assert!(lossy.lines().any(|found| found == line), "{line}: {lossy}");
    }
}

#[test]
fn a_lesson_keeps_its_fixes() {
    let file = include_str!("../../tests/released/output/ad1a0a2/fixes.txt");
    let lessons = Lesson::read_all(file).expect("a lesson");
    let lesson = &lessons[0];
    assert_eq!(
        lesson.guesses,
        ["Let news travel further", "Introduce Bob to Cyd"]
    );
    assert_eq!(lesson.right, 1);
    assert_eq!(lesson.tries[0].order.commands, "link bob cyd");
}
