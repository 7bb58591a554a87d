//! Puzzles: lessons with a goal instead of a guess, and the lines of a file that describe them.

use super::{KeyedLine, Problem, lines_with_keys};
use crate::base::comment::Comment;
use crate::base::text::{printable, quoted};
use crate::base::time::{SimTime, Span};
use crate::runs::scenario::ScenarioFile;

use goal::PuzzleGoal;
use moves::Allowance;

pub(crate) mod game;
pub(crate) mod goal;
pub(crate) mod moves;
pub(crate) mod notation;
pub(crate) mod review;
pub(crate) mod solver;

/// The most turns of a puzzle.
const TURNS_MAX: usize = 12;
/// The most goals of a puzzle, with one for each person of a line. All are looked at after every instant of a play.
const GOALS_MAX: usize = 30;

/// The rules of a puzzle. Its room, question and answer are those of its lesson.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Puzzle {
    /// The goals, which must all be met; at least one. A line about several people gives one for each.
    pub goals: Vec<PuzzleGoal>,
    pub allowance: Allowance,
    /// The names of the people whom no move may touch, nor their links or messages.
    pub protected: Vec<String>,
    /// The times at which the run waits for moves, in order; at least one.
    pub turns: Vec<SimTime>,
    /// The end of the file's run, which is after the last turn.
    pub end: SimTime,
    pub hints: Vec<String>,
}

/// Returns whether the text of a lesson is meant as a puzzle. A lesson with captions may well have a comment about its goal.
pub(crate) fn is_puzzle(text: &str) -> bool {
    let keys: Vec<&str> = text
        .lines()
        .filter_map(KeyedLine::parse)
        .map(|line| line.key)
        .collect();
    let own_count = ["goal", "moves", "turns"]
        .iter()
        .filter(|key| keys.contains(key))
        .count();

    own_count >= 2 || keys.contains(&"goal") && keys.contains(&"answer") && !keys.contains(&"at")
}

impl Puzzle {
    /// Reads the puzzle in the text of a lesson.
    ///
    /// # Errors
    /// The lines that are wrong or missing; at least one.
    pub(super) fn read(text: &str, scenario: &ScenarioFile) -> Result<Self, Vec<Problem>> {
        let end = scenario.end().map_or(SimTime::ZERO, |end| end.at);
        let goals = read_goals(text);
        let allowance = read_line(text, "moves", "2 freeze", Allowance::parse);
        let turns = read_line(text, "turns", "0.5s, 1.5s", |value| read_turns(value, end));

        let protected = lines_with_keys(text, &["protected"]).flat_map(|(_, names)| items(names));
        let hints = lines_with_keys(text, &["hint"]).map(|(_, hint)| hint.to_owned());

        match (goals, allowance, turns) {
            (Ok(goals), Ok(allowance), Ok(turns)) => Ok(Self {
                goals,
                allowance,
                protected: protected.map(str::to_owned).collect(),
                turns,
                end,
                hints: hints.collect(),
            }),
            (goals, allowance, turns) => Err([goals.err(), allowance.err(), turns.err()]
                .into_iter()
                .flatten()
                .collect()),
        }
    }

    /// Returns the time by which goals have to be met; `None` if all have to hold for ever.
    pub(crate) fn deadline(&self) -> Option<SimTime> {
        self.goals
            .iter()
            .any(PuzzleGoal::has_deadline)
            .then_some(self.end)
    }
}

/// Returns the number of the last line with a key. For a line that is missing it is that of the question, or of the title.
fn line_number(text: &str, key: &str) -> usize {
    let find = |key| {
        lines_with_keys(text, &[key])
            .last()
            .map(|(number, _)| number)
    };
    find(key).or_else(|| find("question")).unwrap_or(1)
}

/// Reads the value of a line that every puzzle has.
fn read_line<T>(
    text: &str,
    key: &str,
    example: &str,
    read: impl Fn(&str) -> Result<T, String>,
) -> Result<T, Problem> {
    let value = match lines_with_keys(text, &[key]).last() {
        Some((_, value)) if items(value).next().is_some() => read(value),
        _ => Err(format!(
            "the puzzle needs its {key}, like # {key}: {example}"
        )),
    };

    value.map_err(|sentence| Problem {
        line: line_number(text, key),
        sentence,
    })
}

/// Returns the items of a list with commas.
fn items(list: &str) -> impl Iterator<Item = &str> {
    list.split(',')
        .map(str::trim)
        .filter(|item| !item.is_empty())
}

/// Reads the goals of all lines.
fn read_goals(text: &str) -> Result<Vec<PuzzleGoal>, Problem> {
    read_line(text, "goal", goal::EXAMPLES[0], |_| Ok(()))?;

    let mut goals = Vec::new();
    for (line, value) in lines_with_keys(text, &["goal"]) {
        let problem = |sentence| Problem { line, sentence };
        goals.extend(read_goal_line(value, text).map_err(problem)?);
        if goals.len() > GOALS_MAX {
            return Err(problem(format!(
                "a puzzle has at most {GOALS_MAX} goals, and each person of a line counts"
            )));
        }
    }
    Ok(goals)
}

/// Reads the goals of one line. A misspelt title would be lacked by everyone, so a command of the file has to name it.
fn read_goal_line(value: &str, text: &str) -> Result<Vec<PuzzleGoal>, String> {
    let goals = PuzzleGoal::parse(value)?;
    let mut commands = text.lines().filter(|line| Comment::of(line).is_none());

    match goals[0].title() {
        Some(title) if !commands.any(|line| line.contains(title)) => Err(format!(
            "no command has the title {}; write it as in book or send",
            quoted(title)
        )),
        _ => Ok(goals),
    }
}

fn read_turns(list: &str, end: SimTime) -> Result<Vec<SimTime>, String> {
    let mut turns = Vec::new();
    for item in items(list) {
        let at = SimTime::ZERO + Span::parse(item)?;
        if turns.last().is_some_and(|previous| *previous >= at) {
            return Err(format!(
                "{} is not after the turn before it",
                printable(item)
            ));
        }
        if at >= end {
            let later = at + Span::from_secs(10);
            return Err(format!(
                "the run has to end after the turn at {at}; end the commands with a line like run to {later}"
            ));
        }
        turns.push(at);
    }

    if turns.len() > TURNS_MAX {
        return Err(format!("a puzzle has at most {TURNS_MAX} turns"));
    }
    Ok(turns)
}

#[cfg(test)]
mod tests;
