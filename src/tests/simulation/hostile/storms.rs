//! Tests with short inputs that cause much work. Links and files are opened in slices of bounded work,
//! and the user is asked before a long run. The tests count work and do not measure time. The inputs are
//! also used by the page's tests and the benchmark.

use serde::Deserialize;

use crate::runs::loader::{LoadProgress, Loader, WORK_PER_LOOK};
use crate::runs::session::{Progress, Session};

use super::checks::sealed;

/// An input: commands that all run at time 0.
#[derive(Deserialize)]
struct Storm {
    name: String,
    first: Vec<String>,
    again: Vec<String>,
    times: usize,
    /// The work of the largest indivisible command.
    largest: u64,
    /// Whether the user is asked before the whole input is run.
    is_long: bool,
}

impl Storm {
    fn lines(&self) -> impl Iterator<Item = &String> {
        let again = std::iter::repeat_n(&self.again, self.times).flatten();
        self.first.iter().chain(again)
    }

    fn link(&self) -> String {
        let lines = self.lines().map(|line| {
            let parsed = crate::command::parse(line).expect(line);
            let parsed = parsed.expect("a line that says something");
            format!("\n0s {}", parsed.line)
        });
        sealed(&format!("-\n1\n0s\n-\n-{}", lines.collect::<String>()))
    }

    fn file(&self) -> String {
        self.lines().map(|line| format!("at 0s {line}\n")).collect()
    }
}

fn storms() -> Vec<Storm> {
    serde_json::from_str(include_str!("../../../../tests/data/hostile/storms.json"))
        .expect("a list of storms")
}

/// Opens and runs an input slice by slice until it ends, asks the user, or has done `enough` work.
/// Returns the maximum work of a slice, and whether it asked.
fn largest_slice(mut opening: Loader, enough: u64) -> (u64, bool) {
    let mut most = 0;
    let mut done = 0;
    let mut look = |so_far: u64| {
        most = most.max(so_far - done);
        done = so_far;
    };
    let opened = loop {
        let progress = opening.advance(&|| true).expect("it can be opened");
        look(opening.worked());
        let is_ignored = matches!(progress, LoadProgress::GoesOn) && opening.asks();
        assert!(!is_ignored, "it goes on without waiting for an answer");
        match progress {
            LoadProgress::GoesOn if opening.worked() >= enough => return (most, false),
            LoadProgress::GoesOn => {}
            LoadProgress::Asks => return (most, true),
            LoadProgress::Opened(opened) => break opened,
        }
    };
    let mut session = Session::opened(*opened);
    let mut before = session.run().work();
    loop {
        let passing = session.advance(&|| true);
        most = most.max(session.run().work() - before);
        before = session.run().work();
        match passing {
            Progress::GoesOn if before >= enough => return (most, false),
            Progress::GoesOn => {}
            Progress::Asks => return (most, true),
            Progress::Over => return (most, false),
            other => panic!("{other:?}"),
        }
    }
}

#[test]
fn short_texts_with_much_work_are_opened_in_slices_and_ask() {
    for storm in storms() {
        let name = &storm.name;
        let link = Loader::link(&storm.link()).expect(name);
        let file = Loader::file("a storm", &storm.file()).expect(name);
        let bound = 2 * WORK_PER_LOOK + storm.largest;
        let (most, has_asked) = largest_slice(link, u64::MAX);
        assert!(
            most <= bound,
            "{name}: a slice of {most}, more than {bound}"
        );
        assert_eq!(has_asked, storm.is_long, "{name}");
        // After parsing, the file gives the same run as the link.
        let (most, _) = largest_slice(file, 2 * storm.largest);
        assert!(
            most <= bound,
            "{name}: a slice of {most}, more than {bound}"
        );
    }
}

#[test]
fn a_file_is_read_in_slices_and_has_a_maximum_number_of_lines() {
    let lines = "run 0s\n".repeat(30_000);
    let mut opening = Loader::file("long", &lines).expect("a file");
    let mut pieces = 0;
    while opening.progress().0 == "Reading" {
        let before = opening.worked();
        opening.advance(&|| true).expect("it can be read");
        assert!(opening.worked() - before <= 2 * WORK_PER_LOOK);
        pieces += 1;
    }
    assert!(pieces > 300, "{pieces}");
    let longer = "new 1\n".repeat(660_000);
    let mut opening = Loader::file("longer", &longer).expect("a file");
    let why = loop {
        if let Err(why) = opening.advance(&|| true) {
            break why;
        }
    };
    assert_eq!(
        why,
        "longer: line 40001: the file has more than 40000 lines with a command, twice as many as a run can record"
    );
}

#[test]
fn a_command_planned_for_now_is_run_in_slices() {
    let storm = &storms()[0];
    let text = storm.first[..storm.first.len() - 1].join("\n");
    let opened = crate::runs::loader::LoadedRun::file("a storm", &text).expect("it begins");
    let mut session = Session::opened(opened);
    let line = crate::command::parse("at 0s freeze")
        .expect("a line")
        .expect("a line")
        .line;
    let crate::command::Statement::Do(command) = line.statement else {
        panic!("a command");
    };
    let given = session.run().commands().len();
    session
        .schedule(line.at.expect("a moment"), command)
        .expect("it is now");
    for _ in 0..50 {
        let before = session.run().work();
        assert_eq!(session.advance(&|| true), Progress::GoesOn);
        let done = session.run().work() - before;
        // A single event may forward a message to all nodes.
        assert!(done <= WORK_PER_LOOK + 1_500, "{done}");
    }
    session.pause();
    assert_eq!(
        session.run().commands().len(),
        given,
        "the command is not complete yet"
    );
    assert!(session.run().events() > 20, "nothing happened");
}

/// Gives a command and runs it slice by slice; returns the maximum work of a slice.
fn largest_slice_of_command(session: &mut Session, line: &str) -> u64 {
    let command = crate::test_support::command(line);
    let mut before = session.run().work();
    session.apply(&command).expect(line);
    let mut most = session.run().work() - before;
    while session.is_seeking() {
        before = session.run().work();
        session.advance(&|| true);
        most = most.max(session.run().work() - before);
    }
    most
}

#[test]
fn a_large_command_is_run_in_slices() {
    let send = r#"send all {"uuid": "a", "address": "1.2.3.4", "port": "1", "version": 1, "ttl": 9, "payload": "x"}"#;
    let complete = &["set topology complete", "new 400"][..];
    for (setup, line, largest_step) in [
        (&[][..], "new 5000", 400),
        (&["set topology complete"], "new 700", 100),
        (&["set topology ba 20"], "new 2000", 200),
        // One step makes the random draws for all pairs of nodes.
        (&["set topology er 2%"], "new 1500", 1_500 * 1_500 / 64),
        // Each node forwards the message to all others.
        (complete, send, 2 * 400),
        (complete, "new 1", 100),
    ] {
        let text = setup.join("\n");
        let opened = crate::runs::loader::LoadedRun::file("a room", &text).expect(&text);
        let mut session = Session::opened(opened);
        let most = largest_slice_of_command(&mut session, line);
        let bound = 2 * WORK_PER_LOOK + largest_step;
        assert!(
            most <= bound,
            "{text}, {line}: a slice of {most}, more than {bound}"
        );
        assert!(!session.run().is_amid_command());
        // Pausing first finishes the command.
        let begun = session.run().steps();
        session.pause();
        assert_eq!(session.run().steps(), begun);
    }
}

#[test]
fn seeking_past_a_large_command_is_done_in_slices() {
    let text = "set topology complete\nset gossip off";
    let opened = crate::runs::loader::LoadedRun::file("a room", text).expect(text);
    let mut session = Session::opened(opened);
    let mut largest = 0;
    for line in ["set ttl 8", "new 500", "set ttl 9"] {
        largest = largest.max(largest_slice_of_command(&mut session, line));
    }
    let whole = session.run().work();
    session.history.begin_seek_before_command(1);
    session.start_history_seek("back".to_owned(), None);
    while session.advance(&|| true) == Progress::GoesOn {}
    session.history.begin_seek_before_command(0);
    session.start_history_seek("back".to_owned(), None);
    while session.advance(&|| true) == Progress::GoesOn {}
    let mut pieces = 0;
    while session.history.begin_step().expect("it steps") || !session.history.is_live() {
        let before = session.run().work();
        while !session.history.advance_command(WORK_PER_LOOK) {
            pieces += 1;
        }
        assert!(session.run().work() >= before);
        if session.run().work() >= whole {
            break;
        }
    }
    assert!(pieces > 300, "{pieces}");
    assert_eq!(session.run().work(), whole);
}
