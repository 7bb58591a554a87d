//! Runs the checks of a step. Each is a function that is added to the learner's script and calls the learner's functions.

use rhai::{Dynamic, Map};

use super::{Check, Failure, NAME};
use crate::base::english::whole;
use crate::protocol::script::{Mistake, Program, Turn, Unmet};

/// The most work of all checks of a step, in steps of a script, and the work of compiling one: the page waits for them at each key.
const CHECKS_STEPS_MAX: u64 = 20_000_000;
const COMPILE_STEPS: u64 = 200_000;
/// The most lines that they print.
pub(super) const PRINTED_MAX: usize = 1_000;
/// The engine's functions for checks, with the number of their parameters.
const ENGINE_FUNCTIONS: [(&str, usize); 2] = [("expect", 3), ("sent", 0)];
/// The field of `this` that shows that a check has run to its end.
const FINISHED: &str = "__finished";

/// The result of a check.
#[derive(Debug, Default)]
pub(super) struct CheckResult {
    pub(super) failure: Option<Failure>,
    pub(super) printed: Vec<String>,
    /// The warnings about the learner's lines.
    pub(super) warnings: Vec<Mistake>,
}

/// Returns the result of each check of a step, for code that compiles.
pub(super) fn run<'a>(checks: &'a [Check], code: &str) -> impl Iterator<Item = CheckResult> + 'a {
    let helpers = checks.first().map_or("", |check| &check.helpers);
    let code = without_name_clashes(Program::source_of(code).trim_end(), helpers);
    // The learner's lines come first and keep their numbers.
    let learner_lines = code.lines().count();
    let compile =
        move |functions: &str| Program::compile(NAME, &format!("{code}\n{helpers}\n{functions}"));
    // One program serves all checks, unless it is too long or one of them has a mistake.
    let all: String = checks.iter().enumerate().map(as_functions).collect();
    let shared = (checks.len() > 1).then(|| compile(&all).ok()).flatten();
    let (mut steps, mut printed) = (0, 0);
    checks.iter().enumerate().map(move |(index, check)| {
        if steps >= CHECKS_STEPS_MAX {
            return failed(unmet(format!(
                "The checks of this step need more than {} million steps. Use fewer or shorter ones.",
                CHECKS_STEPS_MAX / 1_000_000
            )));
        }
        let single;
        let program = match &shared {
            Some(program) => program,
            None => {
                steps += COMPILE_STEPS;
                single = match compile(&as_functions((index, check))) {
                    Ok(program) => program,
                    Err(mistake) => return failed(not_compiled(&mistake, learner_lines)),
                };
                &single
            }
        };
        let mut result = call(program, index, learner_lines);
        steps += program.take_steps();
        result.printed.truncate(PRINTED_MAX - printed);
        printed += result.printed.len();
        result
    })
}

/// Returns the code of a check as a function, and another that calls it and notes that it has ended.
fn as_functions((index, check): (usize, &Check)) -> String {
    let code = &check.code;
    format!(
        "fn __code{index}() {{\n{code}}}\nfn __check{index}() {{ this.__code{index}(); this.{FINISHED} = true; }}\n"
    )
}

/// Runs a check. The learner wrote the first `lines` of the program.
fn call(program: &Program, index: usize, lines: usize) -> CheckResult {
    let mut state = Dynamic::from(Map::new());
    let name = format!("__check{index}");
    let (turn, done) = program.call(&name, Vec::new(), &mut state, Turn::default());
    let is_finished = state
        .as_map_ref()
        .is_ok_and(|state| state.contains_key(FINISHED));
    let mut warnings = turn.warnings;
    warnings.retain(|warning| warning.place.line <= lines);
    let failure = match (turn.unmet, done) {
        (Some(Unmet { values, hint }), _) => {
            let is_plain = values
                .iter()
                .any(|value| value == "true" || value == "false");
            let values = (!is_plain).then_some(values);
            Some(Failure::Unmet { hint, values })
        }
        (None, Err(mistake)) if mistake.place.line > lines => Some(unmet(whole(&mistake.sentence))),
        (None, Err(mistake)) => Some(Failure::Mistake(mistake)),
        (None, Ok(())) if is_finished => None,
        (None, Ok(())) => Some(unmet(
            "The script ended the check with exit. Use return instead.".to_owned(),
        )),
    };
    CheckResult {
        failure,
        printed: turn.printed,
        warnings,
    }
}

/// Returns why a check cannot be added to code that compiles without it.
fn not_compiled(mistake: &Mistake, lines: usize) -> Failure {
    let sentence = &mistake.sentence;
    unmet(whole(&if mistake.place.line > lines {
        format!("The exercise has a mistake in this check: {sentence}")
    } else {
        format!("The script cannot be checked: together with the check, {sentence}")
    }))
}

fn unmet(hint: String) -> Failure {
    Failure::Unmet { hint, values: None }
}

fn failed(failure: Failure) -> CheckResult {
    CheckResult {
        failure: Some(failure),
        ..CheckResult::default()
    }
}

/// Returns the learner's code with other names for functions that would replace those of the checks. Their first letter becomes a
/// capital, so that lines and columns stay.
fn without_name_clashes(code: &str, helpers: &str) -> String {
    let taken: Vec<_> = definitions(helpers).chain(ENGINE_FUNCTIONS).collect();
    let mut renamed = code.to_owned();
    for (name, _) in definitions(code).filter(|function| taken.contains(function)) {
        for (at, _) in occurrences(code, name) {
            if code[at + name.len()..].trim_start().starts_with('(')
                && let Some(first) = renamed.get_mut(at..=at)
            {
                first.make_ascii_uppercase();
            }
        }
    }
    renamed
}

/// Returns the functions that some code defines: their names, and the number of their parameters.
fn definitions(code: &str) -> impl Iterator<Item = (&str, usize)> {
    occurrences(code, "fn").filter_map(|(at, word)| {
        let before = code[..at].rsplit('\n').next().unwrap_or_default();
        if before.contains("//") || before.matches(['"', '`']).count() % 2 == 1 {
            return None;
        }
        let (name, rest) = code[at + word.len()..].split_once('(')?;
        let parameters = rest.split_once(')')?.0.split(',');
        let count = parameters.filter(|name| !name.trim().is_empty()).count();
        Some((name.trim(), count))
    })
}

/// Returns the places of a whole word.
fn occurrences<'a>(code: &'a str, word: &'a str) -> impl Iterator<Item = (usize, &'a str)> {
    let is_of_name = |c: char| c.is_alphanumeric() || c == '_';
    code.match_indices(word).filter(move |(at, word)| {
        !code[..*at].ends_with(is_of_name) && !code[at + word.len()..].starts_with(is_of_name)
    })
}
