//! Runs the checks of a step. Each is a function that is added to the learner's script and calls the learner's functions.

use rhai::{Dynamic, Map};

use super::{Check, Failure, NAME};
use crate::base::english::whole;
use crate::protocol::script::{Mistake, Program, Turn, Unmet};

/// The most work of all checks of a step, in steps of a script. The page waits for them after each keystroke.
const CHECKS_STEPS_MAX: u64 = 20_000_000;
/// The work of compiling the script with one check.
const COMPILE_STEPS: u64 = 200_000;
/// The most lines that the checks of a step print.
pub(super) const PRINTED_MAX: usize = 1_000;
/// The engine's functions for checks, with the number of their parameters.
const ENGINE_FUNCTIONS: [(&str, usize); 2] = [("expect", 3), ("sent", 0)];
/// The field of `this` that shows that a check has run to its end.
const FINISHED_FIELD: &str = "__finished";

/// The result of a check.
#[derive(Debug, Default)]
pub(super) struct CheckResult {
    pub(super) failure: Option<Failure>,
    pub(super) printed: Vec<String>,
    /// The warnings about the learner's lines.
    pub(super) warnings: Vec<Mistake>,
}

/// Runs the checks of a step one by one, for code that compiles, and yields their results.
pub(super) fn run_all<'a>(
    checks: &'a [Check],
    code: &str,
) -> impl Iterator<Item = CheckResult> + 'a {
    let helpers = checks.first().map_or("", |check| &check.helpers);
    let code = without_name_clashes(Program::source_of(code).trim_end(), helpers);
    // The learner's lines come first and keep their numbers.
    let learner_lines = code.lines().count();
    let compile =
        move |functions: &str| Program::compile(NAME, &format!("{code}\n{helpers}\n{functions}"));
    // One program serves all checks, unless it is too long or one of them has a mistake.
    let all_functions: String = checks.iter().enumerate().map(check_functions).collect();
    let shared_program = (checks.len() > 1)
        .then(|| compile(&all_functions).ok())
        .flatten();
    let (mut steps_used, mut printed_count) = (0, 0);
    checks.iter().enumerate().map(move |(index, check)| {
        if steps_used >= CHECKS_STEPS_MAX {
            return failed_result(hint_failure(format!(
                "The checks of this step need more than {} million steps. Use fewer or shorter ones.",
                CHECKS_STEPS_MAX / 1_000_000
            )));
        }
        let single_program;
        let program = match &shared_program {
            Some(program) => program,
            None => {
                steps_used += COMPILE_STEPS;
                single_program = match compile(&check_functions((index, check))) {
                    Ok(program) => program,
                    Err(mistake) => return failed_result(compile_failure(&mistake, learner_lines)),
                };
                &single_program
            }
        };
        let mut result = run_check(program, index, learner_lines);
        steps_used += program.take_steps();
        result.printed.truncate(PRINTED_MAX - printed_count);
        printed_count += result.printed.len();
        result
    })
}

/// Returns the code of a check as a function, and another that calls it and notes that it has ended.
fn check_functions((index, check): (usize, &Check)) -> String {
    let code = &check.code;
    format!(
        "fn __code{index}() {{\n{code}}}\nfn __check{index}() {{ this.__code{index}(); this.{FINISHED_FIELD} = true; }}\n"
    )
}

/// Runs the check with that index. The first `learner_lines` of the program are the learner's.
fn run_check(program: &Program, index: usize, learner_lines: usize) -> CheckResult {
    let mut state = Dynamic::from(Map::new());
    let name = format!("__check{index}");
    let (turn, result) = program.call(&name, Vec::new(), &mut state, Turn::default());
    let is_finished = state
        .as_map_ref()
        .is_ok_and(|state| state.contains_key(FINISHED_FIELD));
    let mut warnings = turn.warnings;
    warnings.retain(|warning| warning.place.line <= learner_lines);
    let failure = match (turn.unmet, result) {
        (Some(Unmet { values, hint }), _) => {
            let has_boolean = values
                .iter()
                .any(|value| value == "true" || value == "false");
            let values = (!has_boolean).then_some(values);
            Some(Failure::Unmet { hint, values })
        }
        (None, Err(mistake)) if mistake.place.line > learner_lines => {
            Some(hint_failure(whole(&mistake.sentence)))
        }
        (None, Err(mistake)) => Some(Failure::Mistake(mistake)),
        (None, Ok(())) if is_finished => None,
        (None, Ok(())) => Some(hint_failure(
            "The script ended the check with exit. Use return instead.".to_owned(),
        )),
    };
    CheckResult {
        failure,
        printed: turn.printed,
        warnings,
    }
}

/// Returns the failure of a check that does not compile together with code that compiles alone.
fn compile_failure(mistake: &Mistake, learner_lines: usize) -> Failure {
    let sentence = &mistake.sentence;
    hint_failure(whole(&if mistake.place.line > learner_lines {
        format!("The exercise has a mistake in this check: {sentence}")
    } else {
        format!("The script cannot be checked: together with the check, {sentence}")
    }))
}

/// Returns a failure with a hint alone.
fn hint_failure(hint: String) -> Failure {
    Failure::Unmet { hint, values: None }
}

/// Returns the result of a check that fails without running.
fn failed_result(failure: Failure) -> CheckResult {
    CheckResult {
        failure: Some(failure),
        ..CheckResult::default()
    }
}

/// Returns the learner's code with other names for functions that would replace those of the checks. Their first letter becomes a
/// capital, so that lines and columns stay.
fn without_name_clashes(code: &str, helpers: &str) -> String {
    let reserved: Vec<_> = defined_functions(helpers).chain(ENGINE_FUNCTIONS).collect();
    let mut renamed = code.to_owned();
    for (name, _) in defined_functions(code).filter(|function| reserved.contains(function)) {
        for offset in word_offsets(code, name) {
            if code[offset + name.len()..].trim_start().starts_with('(')
                && let Some(first_letter) = renamed.get_mut(offset..=offset)
            {
                first_letter.make_ascii_uppercase();
            }
        }
    }
    renamed
}

/// Returns the functions that some code defines: their names, and the number of their parameters.
fn defined_functions(code: &str) -> impl Iterator<Item = (&str, usize)> {
    word_offsets(code, "fn").filter_map(|offset| {
        let line_start = code[..offset].rsplit('\n').next().unwrap_or_default();
        if line_start.contains("//") || line_start.matches(['"', '`']).count() % 2 == 1 {
            return None;
        }
        let (name, rest) = code[offset + "fn".len()..].split_once('(')?;
        let (parameters, _) = rest.split_once(')')?;
        let count = parameters
            .split(',')
            .filter(|name| !name.trim().is_empty())
            .count();
        Some((name.trim(), count))
    })
}

/// Returns the byte offsets at which a word occurs as a whole.
fn word_offsets<'a>(code: &'a str, word: &'a str) -> impl Iterator<Item = usize> {
    let is_name_char = |c: char| c.is_alphanumeric() || c == '_';
    code.match_indices(word)
        .map(|(offset, _)| offset)
        .filter(move |offset| {
            !code[..*offset].ends_with(is_name_char)
                && !code[offset + word.len()..].starts_with(is_name_char)
        })
}
