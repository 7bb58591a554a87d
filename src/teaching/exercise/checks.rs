//! Runs the checks of a step. Each is a function that is added to the learner's script and calls the learner's functions.

use rhai::{Dynamic, Map};

use super::{Check, Failure, NAME};
use crate::base::english::whole;
use crate::protocol::script::{BYTES_MAX, Mistake, Program, Turn, Unmet};

/// The most work of all checks of a step, in steps of a script, and the work of compiling one: the page waits for them at each key.
const CHECKS_STEPS_MAX: u64 = 20_000_000;
const COMPILE_STEPS: u64 = 200_000;
/// The most lines that they print.
pub(super) const PRINTED_MAX: usize = 1_000;
/// The engine's functions for checks, with the number of their parameters.
const OF_ENGINE: [(&str, usize); 2] = [("expect", 3), ("sent", 0)];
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
    let code = renamed(code.trim_end(), helpers);
    // The learner's lines come first and keep their numbers.
    let lines = code.lines().count();
    let helpers = compact(helpers);
    let compile = move |functions: &str| {
        let joined = |code: &str| format!("{code}\n{helpers}\n{functions}");
        match joined(&code) {
            all if all.len() <= BYTES_MAX => Program::compile(NAME, &all),
            _ => Program::compile(NAME, &joined(&compact(&code))),
        }
    };
    // One program serves all checks, unless it is too long or one of them has a mistake.
    let all: String = checks.iter().enumerate().map(function).collect();
    let shared = (checks.len() > 1).then(|| compile(&all).ok()).flatten();
    let (mut steps, mut printed) = (0, 0);
    checks.iter().enumerate().map(move |(place, check)| {
        if steps >= CHECKS_STEPS_MAX {
            return failed(unmet(format!(
                "The checks of this step need more than {} million steps. Use fewer or shorter ones.",
                CHECKS_STEPS_MAX / 1_000_000
            )));
        }
        let own;
        let program = match &shared {
            Some(program) => program,
            None => {
                steps += COMPILE_STEPS;
                own = match compile(&function((place, check))) {
                    Ok(program) => program,
                    Err(mistake) => return failed(not_compiled(&mistake, lines)),
                };
                &own
            }
        };
        let mut result = call(program, place, lines);
        steps += program.take_steps();
        result.printed.truncate(PRINTED_MAX - printed);
        printed += result.printed.len();
        result
    })
}

/// Returns the code of a check as a function.
fn function((place, check): (usize, &Check)) -> String {
    let code = &check.code;
    format!(
        "fn __code{place}() {{\n{code}}}\nfn __check{place}() {{ this.__code{place}(); this.{FINISHED} = true; }}\n"
    )
}

/// Runs a check. The learner wrote the first `lines` of the program.
fn call(program: &Program, place: usize, lines: usize) -> CheckResult {
    let mut state = Dynamic::from(Map::new());
    let name = format!("__check{place}");
    let (turn, done) = program.call(&name, Vec::new(), &mut state, Turn::default());
    let is_finished = state
        .as_map_ref()
        .is_ok_and(|state| state.contains_key(FINISHED));
    let mut warnings = turn.warnings;
    warnings.retain(|warning| warning.place.line <= lines);
    let failure = match (turn.unmet, done) {
        (Some(Unmet { values, hint }), _) => {
            let is_plain = values.iter().any(|own| own == "true" || own == "false");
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

/// Returns code without indentation and lines of comment. The lines keep their numbers.
fn compact(code: &str) -> String {
    let is_comment = |line: &str| line.starts_with("//") && !line.contains("*/");
    let lines = code.lines().map(str::trim_start);
    let lines = lines.map(|line| if is_comment(line) { "" } else { line });
    lines.collect::<Vec<_>>().join("\n")
}

/// Returns the learner's code with other names for functions that would replace those of the checks. Their first letter becomes a
/// capital, so that lines and columns stay.
fn renamed(code: &str, helpers: &str) -> String {
    let taken: Vec<_> = definitions(helpers).chain(OF_ENGINE).collect();
    let mut renamed = code.to_owned();
    for (name, _) in definitions(code).filter(|own| taken.contains(own)) {
        for (at, _) in words(code, name) {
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
    words(code, "fn").filter_map(|(at, word)| {
        let before = code[..at].rsplit('\n').next().unwrap_or_default();
        if before.contains("//") || before.matches(['"', '`']).count() % 2 == 1 {
            return None;
        }
        let (name, rest) = code[at + word.len()..].split_once('(')?;
        let parameters = rest.split_once(')')?.0.split(',');
        let count = parameters.filter(|one| !one.trim().is_empty()).count();
        Some((name.trim(), count))
    })
}

/// Returns the places of a whole word.
fn words<'a>(code: &'a str, word: &'a str) -> impl Iterator<Item = (usize, &'a str)> {
    let is_of_name = |c: char| c.is_alphanumeric() || c == '_';
    code.match_indices(word).filter(move |(at, word)| {
        !code[..*at].ends_with(is_of_name) && !code[at + word.len()..].starts_with(is_of_name)
    })
}
