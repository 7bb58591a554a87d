//! Exercises: the learner writes a protocol step by step, and checks say what is still wrong.
//!
//! An exercise is a scenario file whose comments contain the steps, like a lesson. docs/authors.md describes the format.

use std::fmt;
use std::sync::Arc;

use crate::base::rng::Seed;
use crate::base::text::is_blank;
use crate::base::time::Span;
use crate::command::{Command, Setting, Statement, parse, statements};
use crate::protocol::Question;
use crate::protocol::script::{Diagnostic, Program, Tokens};
use crate::runs::scenario::ScenarioFile;
use crate::search::Extreme;
use challenges::Challenge;

pub(crate) use reader::is_exercise;
pub(crate) use room::RoomAttempt;

mod answer_delays;
mod caveats;
pub(crate) mod challenges;
mod checks;
mod forwarding;
pub(crate) mod grading;
mod hints;
mod inquiry;
mod own_judge;
mod reader;
mod room;
mod scene;
mod search;
mod traffic;

/// The exercise of the page.
pub(crate) const BUILT_IN_EXERCISE: &str = include_str!("../../lessons/write-it-yourself.txt");
/// The name of the learner's protocol.
pub(crate) const PROTOCOL_NAME: &str = "mine";
/// The number of seeds with which each room is run, unless the exercise says otherwise.
pub(crate) const DEFAULT_SEED_COUNT: u64 = 20;

/// An exercise.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Exercise {
    /// Its title.
    pub title: String,
    /// What it is about.
    pub story: Vec<String>,
    /// The commands of the file, with which every room begins.
    setup: String,
    /// Its steps, in order.
    pub steps: Vec<ExerciseStep>,
    /// The question that a solution has to declare with `const QUESTION`; `None` if it spreads favourites.
    pub(crate) question: Option<Question>,
    /// The instructions of an extra last step in the page, which is passed if the search for bugs finds none.
    pub(crate) bug_search_text: Option<String>,
    /// The search for bugs that the last step includes.
    graded_search: Option<GradedSearch>,
    /// A warning for each line that may not do what its author has meant.
    line_warnings: Vec<String>,
}

/// A search for bugs that counts like a room.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct GradedSearch {
    /// What the search may do.
    title: String,
    /// The time after the last fault or request from which on every node has to be right.
    within: Span,
    /// What its first rooms take to an extreme.
    extremes: Vec<Extreme>,
}

/// A step of an exercise.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ExerciseStep {
    /// Its title.
    pub title: String,
    /// What to write.
    pub text: String,
    /// The starter code, which is appended to the learner's.
    pub begin: String,
    /// The checks, in order.
    pub checks: Vec<Check>,
    /// The rooms in which the protocol has to work.
    pub rooms: Vec<TestRoom>,
}

/// A check of single functions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Check {
    /// The situation that it tests.
    pub title: String,
    /// The code, which calls `expect`.
    code: String,
    /// The functions that all checks of the exercise share.
    helpers: String,
}

/// A room in which the protocol has to work.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct TestRoom {
    /// What happens in it.
    pub title: String,
    /// The time by which everyone has to know everything, or to be right about the question.
    pub within: Span,
    /// Its commands, beside those of the file.
    commands: String,
    /// A hint if it fails.
    pub hint: String,
    /// The number of seeds, if it is not [`DEFAULT_SEED_COUNT`].
    seed_count: Option<u64>,
    /// Whether the [rules of forwarding](forwarding) apply.
    has_forwarding_rules: bool,
    /// Whether it tests only what this exercise asks for, so that `Scope::Rooms` leaves it out.
    is_specific_to_exercise: bool,
    /// The most messages that all nodes together may send in a round.
    messages_per_round_max: Option<u64>,
    /// The most bytes that all nodes together may send.
    bytes_max: Option<u64>,
    /// Whether messages may go only to peers.
    is_peers_only: bool,
    /// Whether a node fails when it drops a running node from its answer about the members.
    forbids_dropping_running_nodes: bool,
    /// The number of messages for each request that the room has to stay below.
    pub(crate) messages_per_request_limit: Option<u64>,
    /// The time within which all nodes have to be right about each request, crash and newcomer.
    pub(crate) deadline: Option<Span>,
    /// The code of the judge that replaces the built-in truth. Its lines have the numbers that they have in the file.
    judge: Option<Arc<str>>,
}

/// Why a check failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Failure {
    /// The code has an error.
    Mistake(Diagnostic),
    /// A result is not as expected.
    Unmet {
        /// What to think about.
        hint: String,
        /// The actual value and the expected one, in this order, if showing them helps.
        values: Option<[String; 2]>,
    },
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Mistake(mistake) => mistake.fmt(f),
            Self::Unmet { hint, values } => match values {
                None => f.write_str(hint),
                Some([actual, expected]) => write!(f, "{hint} Expected {expected}, got {actual}."),
            },
        }
    }
}

impl Exercise {
    /// Reads an exercise.
    ///
    /// # Errors
    /// One sentence with the line that is wrong, and what it should look like.
    pub(crate) fn read(text: &str) -> Result<Self, String> {
        let scenario = ScenarioFile::parse(text).map_err(|error| error.to_string())?;
        let exercise = Self {
            title: scenario.title,
            story: scenario.story,
            setup: setup_commands(text, scenario.seed),
            ..reader::read(text)?
        };
        exercise.check_commands()?;
        Ok(exercise)
    }

    /// Returns a sentence about the first check that does not compile, which every learner would fail.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn broken_check(&self) -> Option<String> {
        let mut all = self.steps.iter().flat_map(|step| &step.checks);
        all.find_map(|check| {
            let error = checks::syntax_error(check)?;
            Some(format!(
                "the check \"{}\" has an error: {error}",
                check.title
            ))
        })
    }

    fn rooms(&self) -> impl Iterator<Item = &TestRoom> {
        self.steps.iter().flat_map(|step| &step.rooms)
    }

    /// Returns whether any room has a judge of its own.
    pub(crate) fn has_judge(&self) -> bool {
        self.rooms().any(|room| room.judge.is_some())
    }

    /// Returns why a script cannot solve the exercise, in whole sentences, if it does not declare the exercise's question.
    pub(crate) fn question_mismatch(&self, program: &Program) -> Option<String> {
        let declared = program.question();
        if self.question == declared || self.steps.is_empty() {
            return None;
        }
        let found = match (declared, program.question_slip()) {
            (Some(question), _) => {
                let challenge = Challenge::about(question)
                    .map(|it| format!(", that of the challenge {}", it.name));
                format!(
                    "The script names the question \"{}\"{}.",
                    question.name(),
                    challenge.unwrap_or_default()
                )
            }
            (None, Some(slip)) => {
                format!(
                    "In line {}, {}",
                    slip.place.line,
                    slip.sentence.trim_end_matches('.')
                ) + if slip.sentence.ends_with('?') {
                    ""
                } else {
                    "."
                }
            }
            (None, None) if Tokens::new(program.source()).all.is_empty() => {
                "The script is empty.".to_owned()
            }
            (None, None) => "The script names no question.".to_owned(),
        };
        Some(match self.question {
            Some(required) => format!(
                "{found} This exercise needs const QUESTION = \"{}\"; and fn answer().",
                required.name()
            ),
            None => format!(
                "{found} This exercise is about favourite books. Choose a challenge instead."
            ),
        })
    }

    /// Returns the commands of the file that set the length of a round.
    pub(crate) fn round_length_commands(&self) -> String {
        let sets_round = |line: &&str| {
            let statement = parse(line)
                .ok()
                .flatten()
                .map(|parsed| parsed.line.statement);
            matches!(
                statement,
                Some(Statement::Do(Command::Set(Setting::Number(
                    crate::protocol::settings::GOSSIP,
                    _
                ))))
            )
        };
        Vec::from_iter(self.setup.lines().filter(sets_round)).join("\n")
    }

    /// Returns the text of a scenario file that runs a room with the learner's protocol.
    pub(crate) fn scenario_text(&self, room: &TestRoom, code: &str, seed: u64) -> String {
        let script = Command::Script {
            name: PROTOCOL_NAME.to_owned(),
            text: code.to_owned(),
        };
        let commands = statements(&room.commands).map(|piece| piece.text.trim());
        let commands = commands.collect::<Vec<_>>().join("\n");
        let title = &room.title;
        let setup = &self.setup;
        let within = room.within;
        format!("# {title}\nseed {seed}\n{setup}\n{script}\n{commands}\nrun {within}\n")
    }

    /// Starts a room with the learner's protocol.
    ///
    /// # Errors
    /// A mistake in the protocol or in the room's commands.
    pub(crate) fn attempt(
        &self,
        room: &TestRoom,
        code: &str,
        seed: u64,
    ) -> Result<RoomAttempt, String> {
        RoomAttempt::start(
            &self.scenario_text(room, code, seed),
            room,
            self.question,
            seed,
        )
    }
}

/// Returns the commands of a file without its comments. Rooms have their own seeds, so the file's `seed` becomes `set names`.
fn setup_commands(text: &str, seed: Option<Seed>) -> String {
    let names_command = seed.map(|seed| Command::Set(Setting::Names(Some(seed))).to_string());
    let is_seed = |command: &str| matches!(parse(command), Ok(Some(parsed)) if matches!(parsed.line.statement, Statement::Seed(_)));
    let commands = statements(text).map(|piece| piece.text.trim_matches(is_blank));
    let commands = commands.filter(|command| !command.starts_with('#') && !is_seed(command));
    let commands = commands.filter(|command| !command.is_empty());
    Vec::from_iter(names_command.as_deref().into_iter().chain(commands)).join("\n")
}

impl TestRoom {
    /// Returns the number of seeds with which it is tried.
    pub(crate) fn seed_count(&self) -> u64 {
        self.seed_count.unwrap_or(DEFAULT_SEED_COUNT)
    }
}

#[cfg(test)]
mod tests;
