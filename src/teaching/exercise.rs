//! Exercises: the learner writes a protocol step by step, and checks say what is still wrong.
//!
//! An exercise is a scenario file whose comments contain the steps, like a lesson. docs/exercise.md describes the format.

use std::fmt;

use crate::base::text::printable;
use crate::base::time::Span;
use crate::base::time_slice::WORK_PER_LOOK;
use crate::command::{Command, parse, statements};
use crate::protocol::script::{Mistake, Program};
use crate::scenario::file::ScenarioFile;

pub use room::RoomAttempt;

mod causes;
mod checks;
mod forwarding;
#[allow(dead_code, reason = "the page and the terminal each use a part")]
pub(crate) mod grading;
mod room;

/// The exercise of the page.
pub const BUILT_IN: &str = include_str!("../../lessons/write-it-yourself.txt");
/// The name of the learner's protocol.
pub const NAME: &str = "mine";
/// The number of rooms, each with its own seed, in which a protocol is tested, unless the exercise says otherwise.
pub const SEEDS: u64 = 20;
/// The most seeds that an exercise can ask for.
const SEEDS_MAX: u64 = 1_000;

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
    /// The functions that all checks of the exercise share.
    helpers: String,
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
    /// The number of seeds, if it is not [`SEEDS`].
    seeds: Option<u64>,
    /// Whether the [rules of forwarding](forwarding) apply.
    checks_forwarding: bool,
    /// The most messages of all nodes in a round.
    budget: Option<u64>,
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
        let mut helpers: Option<String> = None;
        for (number, line) in text.lines().enumerate() {
            let wrong = |why: &str| format!("line {}: {why}", number + 1);
            let Some(said) = line.strip_prefix('#') else {
                continue;
            };
            let own = match exercise.steps.last_mut() {
                Some(step) => match step.checks.last_mut().filter(|_| in_check) {
                    Some(check) => Some(&mut check.code),
                    None => Some(&mut step.begin),
                },
                None => helpers.as_mut(),
            };
            if let Some((code, own)) = said.strip_prefix("     ").zip(own) {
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
            if key == "check helpers" {
                if !exercise.steps.is_empty() {
                    return Err(wrong("the helpers come before the first # step: …"));
                }
                helpers.get_or_insert_default();
            }
            if let Some(option) = key.strip_prefix("room ")
                && ["seeds", "rules", "budget"].contains(&option)
            {
                let step = exercise.steps.last_mut();
                let room = step.and_then(|step| step.rooms.last_mut());
                room.ok_or_else(|| wrong(&format!("# {key}: comes after its # room: …")))?
                    .set(option, &said)
                    .map_err(|why| wrong(&why))?;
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
                        helpers: helpers.clone().unwrap_or_default(),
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
        if exercise.steps.is_empty() {
            Err("an exercise needs a step, like # step: The message".to_owned())
        } else {
            Ok(exercise)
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
        RoomAttempt::begin(&self.file(trial, code, seed), trial, seed)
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

impl Task {
    /// Returns the first check that fails, and why. Adds what the script prints up to there to `printed`.
    #[must_use]
    pub fn failure(&self, code: &str, printed: &mut Vec<String>) -> Option<(usize, Failure)> {
        if let Err(mistake) = Program::compile(NAME, code) {
            return Some((0, Failure::Mistake(mistake)));
        }
        let mut results = checks::run(&self.checks, code).enumerate();
        results.find_map(|(place, result)| {
            printed.extend(result.printed);
            Some((place, result.failure?))
        })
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
            ..Self::default()
        })
    }

    /// Reads the value of a line like `# room seeds: 5`.
    fn set(&mut self, option: &str, value: &str) -> Result<(), String> {
        let number = value.replace(',', "").parse().ok();
        match (option, number) {
            ("seeds", Some(1..=SEEDS_MAX)) => self.seeds = number,
            ("seeds", _) => return Err(format!("a room has 1 to {SEEDS_MAX} seeds")),
            ("budget", Some(1..)) => self.budget = number,
            ("budget", _) => {
                let form = "write the most messages of a round like # room budget: 15000";
                return Err(form.to_owned());
            }
            _ if value == "forwarding" => self.checks_forwarding = true,
            _ => return Err("the only rules are # room rules: forwarding".to_owned()),
        }
        Ok(())
    }

    /// Returns the number of seeds with which it is tried.
    pub(crate) fn seeds(&self) -> u64 {
        self.seeds.unwrap_or(SEEDS)
    }
}

#[cfg(test)]
mod tests;
