//! Golden tests: run the scenarios in tests/data/scenarios and compare the results with the text there.
//!
//! A scenario consists of prose and blocks: commands, a line `----`, and the journal entries that the
//! commands cause. Two commands exist only here: `table NODE` shows what a node knows, and `summary` the
//! figures of the run. `BLESS=1 cargo test --lib simulation::golden::` writes the actual results
//! into the files; review the difference and keep it only if you can explain it.

use std::fs;
use std::path::{Path, PathBuf};

use crate::analysis::narration::Narrator;
use crate::base::rng::Seed;
use crate::base::time::Span;
use crate::command::{Statement, Until, parse, statements};
use crate::node::Source;
use crate::page::lesson::action::LessonAction;
use crate::page::lesson::open::{Cue, OpenLesson};
use crate::runs::session::Session;
use crate::simulation::journal::Entry;
use crate::simulation::{Goal, Ran, Simulation, StopCondition};
use crate::teaching::lesson::{BuiltInLesson, FAILURE_LESSONS, LESSONS};

fn scenarios() -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/scenarios");
    let files = fs::read_dir(&folder).expect("the folder of scenarios");
    let mut files: Vec<PathBuf> = files.map(|file| file.expect("a scenario").path()).collect();
    files.sort();
    files
}

#[test]
fn every_scenario_has_the_results_in_its_file() {
    let is_blessing = std::env::var_os("BLESS").is_some();
    let mut failures = String::new();
    for file in scenarios() {
        let written = fs::read_to_string(&file).expect("a scenario is text");
        let played = play(&written);
        if is_blessing && played != written {
            fs::write(&file, played).expect("the scenario can be rewritten");
        } else if played != written {
            failures += &difference(&file, &written, &played);
        }
    }
    assert!(failures.is_empty(), "{failures}");
}

/// Plays every lesson as a user does who presses every button: its texts and numbers are in tests/data/lessons.txt.
#[test]
fn every_lesson_says_what_is_in_its_file() {
    let mut played = String::new();
    let series = [LESSONS, FAILURE_LESSONS].into_iter();
    for (series, at) in series.flat_map(|all| (0..all.len()).map(move |at| (all, at))) {
        let mut visitor = Visitor::open(series, at);
        visitor.looks(&mut played);
        while visitor
            .lesson
            .view(visitor.session.run())
            .guesses
            .is_empty()
        {
            visitor.presses(&LessonAction::Next);
            visitor.looks(&mut played);
        }
        visitor.presses(&LessonAction::Guess(0));
        visitor.looks(&mut played);
        while !visitor.lesson.is_done() {
            visitor.presses(&LessonAction::Next);
            visitor.looks(&mut played);
        }
        let tries = visitor.lesson.view(visitor.session.run()).tries.len();
        for which in 0..tries {
            visitor.presses(&LessonAction::Try(which));
            visitor.looks(&mut played);
        }
        // Each step back shows what was there before.
        let mut back = String::new();
        while visitor.lesson.is_done() {
            visitor.presses(&LessonAction::Back);
        }
        visitor.looks(&mut back);
        assert!(played.contains(&back), "going back shows {back}");
    }
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/lessons.txt");
    if std::env::var_os("BLESS").is_some() {
        fs::write(&file, &played).expect("the file can be rewritten");
    }
    let written = fs::read_to_string(&file).expect("the lessons as they were");
    assert!(
        played == written,
        "{}",
        difference(&file, &written, &played)
    );
}

/// A user of the lessons, for whom time passes at once.
struct Visitor {
    lesson: OpenLesson,
    session: Session,
}

impl Visitor {
    fn open(series: &'static [BuiltInLesson], at: usize) -> Self {
        let lesson = OpenLesson::built_in(series, at);
        let session = Session::of_text(&lesson.lesson().text).expect("it can be set up");
        Self { lesson, session }
    }

    fn presses(&mut self, action: &LessonAction) {
        for cue in self.lesson.act(action) {
            match cue {
                Cue::Begin => {
                    let text = &self.lesson.lesson().text;
                    self.session = Session::of_text(text).expect("it can be set up");
                }
                Cue::Give(lines) => statements(&lines).for_each(|piece| self.gives(piece.text)),
                Cue::PlayTo(at) => self.gives(&format!("run to {at}")),
                Cue::Leave => {}
            }
        }
        self.lesson.look(self.session.run().now());
    }

    fn gives(&mut self, line: &str) {
        match parse(line).expect(line).expect(line).line.statement {
            Statement::Do(command) => {
                self.session.apply(&command).expect(line);
            }
            Statement::Run(until) => {
                self.session.begin_seek(&until).expect(line);
                while self.session.is_seeking() {
                    self.session.advance(&|| false);
                }
            }
            other => panic!("{other} has no place in a lesson"),
        }
    }

    fn looks(&self, played: &mut String) {
        let view = self.lesson.view(self.session.run());
        let count = view
            .count
            .map(|(number, words)| format!("{number} {words}"));
        let buttons = [view.guesses, view.tries, vec![view.next]]
            .concat()
            .join("] [");
        let texts = [view.lead, view.text, view.leads_to].join(" ");
        *played += &format!(
            "{}. {} | {} | {}\n{}\n[{buttons}]\n\n",
            view.at + 1,
            view.titles[view.at],
            self.session.run().now(),
            count.unwrap_or_default(),
            texts.trim()
        );
    }
}

#[test]
fn every_scenario_begins_with_a_description() {
    let files = scenarios();
    assert!(files.len() >= 8, "only {files:?}");
    for file in files {
        let text = fs::read_to_string(&file).expect("a scenario is text");
        let prose = text.lines().take_while(|line| line.starts_with('#'));
        assert!(prose.count() >= 3, "{} needs more prose", file.display());
    }
}

#[test]
fn a_block_gets_the_results_of_its_commands_and_prose_stays() {
    let written = "# Prose.\n\nnew ada:81\n----\nnonsense\n\n# More.\nkill 82\nsummry\n----\n";
    let played = "# Prose.\n\nnew ada:81\n----\n       0s  ada joined on port 81.\n\n# More.\nkill 82\nsummry\n----\n\
                  refused: there is no node on port 82; there is only ada:81\n\
                  refused: there is no command summry; try help (column 1)\n";
    assert_eq!(play(written), played);
}

/// Describes the first difference between two texts.
fn difference(file: &Path, written: &str, played: &str) -> String {
    let mut old = written.lines();
    let mut new = played.lines();
    for number in 1.. {
        let old = old.next();
        let new = new.next();
        if old != new {
            let end = "(the end)";
            return format!(
                "{}, line {number}\n  expected: {}\n  actual:   {}\n",
                file.display(),
                old.unwrap_or(end),
                new.unwrap_or(end)
            );
        }
    }
    String::new()
}

/// Plays a scenario and returns its text with the actual results.
fn play(text: &str) -> String {
    let mut stage = Stage {
        run: Simulation::new(Seed(1)),
        written: 0,
        output: String::new(),
    };
    let mut played = String::new();
    let mut commands = Vec::new();
    let mut lines = text.lines();
    while let Some(line) = lines.next() {
        played += &format!("{line}\n");
        if line == "----" {
            commands.drain(..).for_each(|command| stage.give(command));
            played += &std::mem::take(&mut stage.output);
            // The old results end with the first empty line.
            if lines.find(|line| line.is_empty()).is_some() {
                played.push('\n');
            }
        } else if !line.is_empty() && !line.starts_with('#') {
            commands.push(line);
        }
    }
    assert_eq!(commands, [""; 0], "commands without a ---- below them");
    played
}

struct Stage {
    run: Simulation,
    /// The number of journal entries written so far.
    written: u64,
    output: String,
}

impl Stage {
    fn give(&mut self, line: &str) {
        match line.split_once(' ').unwrap_or((line, "")) {
            ("summary", "") => self.output += &summary(&self.run),
            ("table", name) => self.output += &table(&self.run, name),
            _ => {
                if let Err(sentence) = self.act(line) {
                    self.output += &format!("refused: {sentence}\n");
                }
            }
        }
        for number in self.written..self.run.journal().length() {
            let entry = self.run.journal().get(number).expect("it was just added");
            self.output += &format!("{}\n", sentence(&self.run, entry));
        }
        self.written = self.run.journal().length();
    }

    fn act(&mut self, line: &str) -> Result<(), String> {
        let Some(parsed) = parse(line).map_err(|e| e.to_string())? else {
            return Ok(());
        };
        let now = self.run.now();
        match parsed.line.statement {
            Statement::Do(command) => self.run.apply(&command),
            Statement::Run(Until::For(span)) => {
                let ran = self.run.run_until(now + span, 100_000);
                let ended = ran == Ran::ToTheEnd;
                ended.then_some(()).ok_or("too many events".into())
            }
            Statement::Run(until) => match self.run.ending(&until)? {
                StopCondition::At(moment) => self.run.run_to(moment),
                StopCondition::When(awaited) => {
                    let deadline = now + Span::from_secs(3_600);
                    let awaited = [awaited, Goal::Nothing];
                    let is_reached = self.run.run_until_either(awaited, deadline, 100_000);
                    is_reached
                        .then_some(())
                        .ok_or("the goal was not reached".into())
                }
            },
            Statement::Seed(seed) => {
                self.run = Simulation::new(seed);
                Ok(())
            }
            Statement::Sweep(_) => Err("a golden scenario is one run".into()),
            Statement::Help(_) => Err("help has no place in a scenario".into()),
        }
    }
}

/// Returns an entry as the page's sentence, with its time and its message's TTL.
fn sentence(run: &Simulation, entry: &Entry) -> String {
    let directory = run.directory();
    let row = Narrator { directory }.wording(entry).row(0, entry);
    let ttl = row.ttl.filter(|_| run.choice().about().floods);
    let ttl = ttl.map_or(String::new(), |ttl| format!(" TTL {ttl}."));
    let at = entry.at.to_string();
    format!("{at:>9}  {}{ttl}", row.sentence)
}

/// Returns what a node knows: a row for each book, its own favourite first.
fn table(run: &Simulation, name: &str) -> String {
    let node = run
        .directory()
        .named(name)
        .and_then(|id| run.members().get(id));
    let Some(node) = node.map(|member| &member.node) else {
        return format!("refused: there is no {name}\n");
    };
    let label = |id| run.directory().label(id).to_string();
    let title = |book| run.directory().title(book).to_string();
    let favourite = format!("{}@{}", title(node.favourite()), node.version());
    let mut text = format!("  {:<14}  {favourite:<16}  itself\n", label(node.id()));
    for (what, fact) in node.dissemination().facts(node) {
        text += &format!("  {what:<32}  {fact}\n");
    }
    for (origin, row) in node.books().iter() {
        let source = match row.source {
            Source::Node(id) => label(id),
            Source::Hand => "hand".to_owned(),
        };
        let book = format!("{}@{}", title(row.book), row.version);
        let hops = row.hops;
        let at = row.heard_at;
        let origin = label(origin);
        text += &format!("  {origin:<14}  {book:<16}  by {source}, hop {hops}, at {at}\n");
    }
    text
}

/// Returns a term of the balance of messages; an empty text if it is zero.
fn if_any(name: &str, count: u64) -> String {
    match count {
        0 => String::new(),
        _ => format!(" + {name} {count}"),
    }
}

fn summary(run: &Simulation) -> String {
    let s = run.summary();
    assert_eq!(s.violations, [""; 0], "violated invariants");
    let converged = run.coverage().converged_at();
    let (known, pairs) = run.coverage().pairs();
    format!(
        "  sent {}{} = delivered {} + lost {}{} + dead {} + dropped {} + in flight {}\n  \
         of the rumors: new {}, duplicates {}, stale {}, forged {}; ttl spent {}\n  \
         newest books known: {known} of {pairs}; {}\n",
        s.sent,
        if_any("duplicated", s.duplicated),
        s.delivered,
        s.lost,
        if_any("cut", s.cut),
        s.dead,
        s.dropped,
        s.in_flight,
        s.new,
        s.duplicates,
        s.stale,
        s.forged,
        s.expired,
        converged.map_or("not converged".to_owned(), |at| format!(
            "converged at {at}"
        )),
    )
}
