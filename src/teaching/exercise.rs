//! Exercises: the learner writes a protocol step by step, and checks say what is still wrong.
//!
//! An exercise is a scenario file whose comments contain the steps, like a lesson. docs/lessons.md describes the format.

use std::fmt;

use rhai::{Dynamic, Map};

use crate::base::english::capital;
use crate::base::text::printable;
use crate::base::time::Span;
use crate::base::time_slice::WORK_PER_LOOK;
use crate::command::{Command, parse, statements};
use crate::protocol::script::{Mistake, Program, Turn, Unmet};
use crate::scenario::file::ScenarioFile;
use crate::scenario::scheduled_run::ScheduledRun;

/// The exercise of the page.
pub const BUILT_IN: &str = include_str!("../../lessons/write-it-yourself.txt");
/// The name of the learner's protocol.
pub const NAME: &str = "mine";
/// The number of rooms, each with its own seed, in which a protocol is tested.
pub const SEEDS: u64 = 20;
/// The number of messages after which a room ends, so that an endless flood does not hold everything up.
const MESSAGES_MAX: u64 = 300_000;
/// The most work of all checks of a step, in steps of a script, and the work of compiling one: the page waits for them at each key.
const CHECKS_STEPS_MAX: u64 = 20_000_000;
const COMPILE_STEPS: u64 = 200_000;
/// The most lines that they print.
const PRINTED_MAX: usize = 1_000;

/// An exercise.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Exercise {
    /// Its title.
    pub title: String,
    /// What it is about.
    pub story: Vec<String>,
    /// The file, whose commands make the room.
    text: String,
    /// Its steps, in order.
    pub steps: Vec<Task>,
}

/// A step of an exercise.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Task {
    /// Its title.
    pub title: String,
    /// What to write.
    pub text: String,
    /// The beginning of the code, which is added to the learner's.
    pub begin: String,
    /// The checks, in order.
    pub checks: Vec<Check>,
    /// The rooms in which the protocol has to work.
    pub rooms: Vec<TestRoom>,
}

/// A check of single functions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Check {
    /// The situation.
    pub title: String,
    /// The code, which calls `expect`.
    code: String,
}

/// A room in which the protocol has to work.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TestRoom {
    /// What happens in it.
    pub title: String,
    /// The time by which everyone has to know everything.
    pub within: Span,
    /// Its commands, beside those of the file.
    commands: String,
    /// A hint if it fails.
    pub hint: String,
}

/// Why a check failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Failure {
    /// The code has a mistake.
    Mistake(Mistake),
    /// A result is not as expected.
    Unmet {
        /// What to think about.
        hint: String,
        /// The result and the expected one, if showing them helps.
        values: Option<[String; 2]>,
    },
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Mistake(mistake) => mistake.fmt(f),
            Self::Unmet { hint, values } => match values {
                None => f.write_str(hint),
                Some([is, wanted]) => write!(f, "{hint} Expected {wanted}, got {is}."),
            },
        }
    }
}

/// Returns whether a text is an exercise.
#[must_use]
pub fn is_exercise(text: &str) -> bool {
    text.lines().any(|line| line.starts_with("# step: "))
}

impl Exercise {
    /// Reads an exercise.
    ///
    /// # Errors
    /// One sentence with the line that is wrong, and what it should look like.
    pub fn read(text: &str) -> Result<Self, String> {
        let script = ScenarioFile::parse(text).map_err(|e| e.to_string())?;
        let mut exercise = Self {
            title: script.title,
            story: script.story,
            text: text.to_owned(),
            steps: Vec::new(),
        };
        // The code that the next indented lines belong to.
        let mut in_check = false;
        for (number, line) in text.lines().enumerate() {
            let wrong = |why: &str| format!("line {}: {why}", number + 1);
            let Some(said) = line.strip_prefix('#') else {
                continue;
            };
            if let Some(code) = said.strip_prefix("     ")
                && let Some(step) = exercise.steps.last_mut()
            {
                let own = match step.checks.last_mut().filter(|_| in_check) {
                    Some(check) => &mut check.code,
                    None => &mut step.begin,
                };
                own.push_str(code);
                own.push('\n');
                continue;
            }
            let Some((key, said)) = said.trim().split_once(':') else {
                continue;
            };
            let said = said.trim().to_owned();
            if key == "step" {
                exercise.steps.push(Task {
                    title: said,
                    ..Task::default()
                });
                continue;
            }
            let Some(step) = exercise.steps.last_mut() else {
                continue;
            };
            match key {
                "say" => step.text = said,
                "begin" => in_check = false,
                "check" => {
                    in_check = true;
                    step.checks.push(Check {
                        title: said,
                        code: String::new(),
                    });
                }
                "room" => step
                    .rooms
                    .push(TestRoom::read(&said).map_err(|why| wrong(&why))?),
                "hint" => {
                    let room = step.rooms.last_mut();
                    room.ok_or_else(|| wrong("a hint comes after its # room: …"))?
                        .hint = said;
                }
                _ => {}
            }
        }
        for step in &exercise.steps {
            if step.checks.is_empty() && step.rooms.is_empty() {
                let title = &step.title;
                return Err(format!(
                    "the step {title} has neither a # check: nor a # room:"
                ));
            }
        }
        match exercise.steps.is_empty() {
            true => Err("an exercise needs a step, like # step: The message".to_owned()),
            false => Ok(exercise),
        }
    }

    /// Returns the commands of a room with the learner's protocol, as a file.
    #[must_use]
    pub fn file(&self, trial: &TestRoom, code: &str, seed: u64) -> String {
        let lines = self.text.lines().filter(|line| !line.starts_with('#'));
        let lines = lines.collect::<Vec<_>>().join("\n");
        let script = Command::Script {
            name: NAME.to_owned(),
            text: code.to_owned(),
        };
        let own: Vec<&str> = statements(&trial.commands)
            .map(|piece| piece.text.trim())
            .collect();
        format!(
            "# {}\nseed {seed}\n{lines}\n{script}\n{}\nrun {}\n",
            trial.title,
            own.join("\n"),
            trial.within
        )
    }

    /// Returns the start of a room with the learner's protocol.
    ///
    /// # Errors
    /// A mistake in the protocol.
    pub fn attempt(&self, trial: &TestRoom, code: &str, seed: u64) -> Result<RoomAttempt, String> {
        let script = ScenarioFile::parse(&self.file(trial, code, seed));
        let run = script.and_then(|script| script.begin(None, &[]));
        Ok(RoomAttempt {
            run: run.map_err(|why| why.sentence)?,
            within: trial.within,
        })
    }

    /// Runs a room with the learner's protocol to its end.
    ///
    /// # Errors
    /// What went wrong.
    pub fn try_room(&self, trial: &TestRoom, code: &str, seed: u64) -> Result<(), String> {
        let mut attempt = self.attempt(trial, code, seed)?;
        loop {
            if let Some(end) = attempt.advance(WORK_PER_LOOK) {
                return end;
            }
        }
    }
}

/// A room in which the learner's protocol runs.
#[derive(Debug)]
pub struct RoomAttempt {
    run: ScheduledRun,
    within: Span,
}

impl RoomAttempt {
    /// Runs until about `work_max` work is done. Returns the result once the room is over: what went wrong, if anything did.
    pub fn advance(&mut self, work_max: u64) -> Option<Result<(), String>> {
        let is_over = match self.run.finish_within(self.within, work_max) {
            Ok(is_over) => is_over,
            Err(why) => return Some(Err(why.sentence)),
        };
        let run = &self.run.simulation;
        if run.mistakes() > 0 {
            let mistake = run.latest_mistake().map(|mistake| mistake.to_string());
            return Some(Err(mistake.unwrap_or_default()));
        }
        if run.network().tally().sent > MESSAGES_MAX {
            let why = "there are messages without end; does everyone pass each one on only once?";
            return Some(Err(why.to_owned()));
        }
        if !is_over {
            return None;
        }
        let ids = run.members().ids();
        let missing = ids.iter().find_map(|id| {
            let origin = ids.iter().find(|origin| !run.holds_newest(*id, **origin))?;
            let [node, origin] = [id, origin].map(|id| run.directory().label(*id));
            Some(format!(
                "{node} does not know the newest favourite of {origin}"
            ))
        });
        Some(missing.map_or(Ok(()), Err))
    }
}

impl Task {
    /// Returns the first check that fails, and why. Adds what the script prints to `printed`.
    #[must_use]
    pub fn failure(&self, code: &str, printed: &mut Vec<String>) -> Option<(usize, Failure)> {
        if self.checks.is_empty() {
            let mistake = Program::compile(NAME, code).err();
            return mistake.map(|mistake| (0, Failure::Mistake(mistake)));
        }
        let mut checks = self.checks.iter().enumerate();
        let mut steps = 0;
        checks.find_map(|(place, check)| Some((place, check.run(code, printed, &mut steps).err()?)))
    }
}

impl Check {
    /// Runs it, and adds its work to the `steps` of the checks before it.
    fn run(&self, code: &str, printed: &mut Vec<String>, steps: &mut u64) -> Result<(), Failure> {
        if *steps >= CHECKS_STEPS_MAX {
            let hint = format!(
                "The checks of this step need more than {} million steps. Use fewer or shorter ones.",
                CHECKS_STEPS_MAX / 1_000_000
            );
            return Err(Failure::Unmet { hint, values: None });
        }
        // The learner's lines keep their numbers.
        let lines = code.trim_end().lines().count();
        let whole = format!("{}\nfn check() {{\n{}}}\n", code.trim_end(), self.code);
        let program = Program::compile(NAME, &whole).map_err(Failure::Mistake)?;
        let mut state = Dynamic::from(Map::new());
        let (turn, done) = program.call("check", Vec::new(), &mut state, Turn::default());
        *steps += COMPILE_STEPS + program.take_steps();
        printed.extend(turn.printed);
        printed.truncate(PRINTED_MAX);
        match (turn.unmet, done) {
            (Some(Unmet { values, hint }), _) => {
                let is_plain = values.iter().any(|own| own == "true" || own == "false");
                let values = (!is_plain).then_some(values);
                Err(Failure::Unmet { hint, values })
            }
            (None, Err(mistake)) if mistake.place.line > lines => {
                let hint = format!("{}.", capital(&mistake.sentence));
                Err(Failure::Unmet { hint, values: None })
            }
            (None, done) => done.map_err(Failure::Mistake),
        }
    }
}

impl TestRoom {
    /// Reads a room: its title, `within` a time, and its commands after an arrow.
    fn read(said: &str) -> Result<Self, String> {
        let (title, commands) = said.split_once("->").unwrap_or((said, ""));
        let form = "write a room like # room: Half of it is lost, within 30 s -> loss 50%";
        let (_, time) = title.rsplit_once(" within ").ok_or(form)?;
        let within = Span::parse(&time.replace(' ', ""))?;
        for piece in statements(commands) {
            parse(piece.text).map_err(|e| format!("{}: {e}", printable(piece.text.trim())))?;
        }
        Ok(Self {
            title: title.trim().to_owned(),
            within,
            commands: commands.trim().to_owned(),
            hint: String::new(),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SOLUTION: &str = include_str!("../../tests/scripts/solution.rhai");

    fn exercise() -> Exercise {
        Exercise::read(BUILT_IN).expect("the exercise can be read")
    }

    #[test]
    fn the_solution_passes_all_checks_and_rooms() {
        let exercise = exercise();
        assert_eq!(exercise.steps.len(), 5);
        for step in &exercise.steps {
            assert_eq!(
                step.failure(SOLUTION, &mut Vec::new()),
                None,
                "{}",
                step.title
            );
            for room in &step.rooms {
                for seed in 1..=2 {
                    assert_eq!(
                        exercise.try_room(room, SOLUTION, seed),
                        Ok(()),
                        "{}, seed {seed}",
                        room.title
                    );
                }
            }
        }
    }

    #[test]
    fn each_common_mistake_gets_its_hint() {
        let exercise = exercise();
        let cases = [
            (
                0,
                "uuid: new_id()",
                "uuid: \"a\"",
                "Both messages have the same ID",
            ),
            (
                0,
                "version: version",
                "version: 1",
                "Ada changed her mind, but this still says version 1",
            ),
            (
                0,
                "port: this.port",
                "port: \"8002\"",
                "port says whose favourite this is",
            ),
            (
                1,
                "this.books = #{};",
                "this.books = [];",
                "a map #{} by any value",
            ),
            (
                1,
                "this.books[this.port] = #{ book: book, version: 1 };",
                "",
                "Grace has to know her own book",
            ),
            (
                1,
                "this.seen = [];",
                "this.seen = \"\";",
                "Messages overlap",
            ),
            (
                2,
                "known == () || m.version > known.version",
                "true",
                "This message is older than what Grace knows",
            ),
            (
                2,
                "known == () || m.version > known.version",
                "known == ()",
                "Ada changed her mind, and Grace still believes",
            ),
            (
                2,
                "this.books[m.port] = #{ book: m",
                "this.books[from] = #{ book: m",
                "8004 only passed it on",
            ),
            (
                3,
                "this.seen.push(m.uuid);",
                "",
                "The second copy went out again",
            ),
            (
                3,
                "m.ttl -= 1;",
                "m.ttl -= 1; m.uuid = new_id();",
                "You renamed the message",
            ),
            (3, "m.ttl -= 1;", "", "It left with the TTL it came with"),
        ];
        for (step, from, to, hint) in cases {
            assert!(SOLUTION.contains(from), "{from}");
            let (_, failure) = exercise.steps[step]
                .failure(&SOLUTION.replace(from, to), &mut Vec::new())
                .expect(hint);
            assert!(failure.to_string().contains(hint), "{to}: {failure}");
        }
    }

    #[test]
    fn the_first_message_is_shown_with_the_state_before_and_after() {
        let mut printed = Vec::new();
        let failure = exercise().steps[2].failure(SOLUTION, &mut printed);
        assert_eq!(failure, None);
        let lines = [
            "before:  this.books = #{\"8002\": #{\"book\": \"Emma\", \"version\": 1}}",
            "message: m = #{\"payload\": \"Dune\", \"port\": \"8001\", \"ttl\": 4, \"uuid\": \"a1\", \"version\": 3}",
            "after:   this.books = #{\"8001\": #{\"book\": \"Dune\", \"version\": 3}, \"8002\": #{\"book\": \"Emma\", \"version\": 1}}",
        ];
        assert_eq!(printed, lines);
    }

    #[test]
    fn hostile_checks_end_with_a_sentence() {
        let failure = |code: &str, checks: usize| {
            let check = format!("# check: A\n#     {code}\n").repeat(checks);
            let exercise = Exercise::read(&format!("# Title\n# step: One\n{check}new 2\n"));
            let mut printed = Vec::new();
            let failure = exercise.expect("an exercise").steps[0].failure("", &mut printed);
            assert!(printed.len() <= PRINTED_MAX, "{}", printed.len());
            failure.expect("a failure").1.to_string()
        };
        assert!(failure("let s = \"ab\"; s.pad(5, \"\");", 1).starts_with("Pad cannot fill"));
        let long = "let s = \"\"; s.pad(99999, 'x'); for i in 0..400 { print(s.bytes()); }";
        assert!(failure(long, 500).contains("more than 20 million steps"));
    }

    #[test]
    fn the_rooms_find_what_small_checks_miss() {
        let exercise = exercise();
        let rooms = &exercise.steps[4].rooms;
        let fails = |room: usize, code: &str| {
            (1..=3).any(|seed| exercise.try_room(&rooms[room], code, seed).is_err())
        };
        let once = SOLUTION.replace(
            "fn on_timer() {",
            "fn on_timer() {\n    if this.told == true { return; }\n    this.told = true;",
        );
        let same_id = SOLUTION
            .replace(
                "fn on_timer() {",
                "fn on_timer() {\n    if this.id == () { this.id = new_id(); }",
            )
            .replace(
                "let m = this.news(mine.book, mine.version);",
                "let m = this.news(mine.book, mine.version); m.uuid = this.id;",
            );
        let keeps = SOLUTION.replace(
            "version: m.version };\n    }",
            "version: m.version };\n    } else { return; }",
        );
        for (code, is_quiet) in [(&once, true), (&same_id, true), (&keeps, true)] {
            assert_ne!(code, SOLUTION);
            assert!(
                exercise.steps[..4]
                    .iter()
                    .all(|step| step.failure(code, &mut Vec::new()).is_none())
            );
            assert_eq!(!fails(0, code), is_quiet, "the quiet room");
            assert!(fails(1, code), "the room with loss");
        }
    }
}
