//! Runs the checks of a step. Each is a function that is added to the learner's script and calls the learner's functions.

use rhai::{Dynamic, Map};

use super::{Check, Failure, PROTOCOL_NAME};
use crate::base::english::whole;
use crate::protocol::script::{CallState, Diagnostic, Program, UnmetExpectation};

/// The most operations of the interpreter for all checks of a step. The page waits for them after each keystroke.
const ALL_CHECKS_OPERATIONS_MAX: u64 = 20_000_000;
/// The cost of compiling the script with one check, in operations.
const COMPILE_COST_OPERATIONS: u64 = 200_000;
/// The most lines that the checks of a step print.
pub(super) const PRINTED_LINES_MAX: usize = 1_000;
/// The engine's functions for checks, with the number of their parameters.
const ENGINE_FUNCTIONS: [(&str, usize); 2] = [("expect", 3), ("sent", 0)];
/// The field of `this` that shows that a check has run to its end.
const FINISHED_FIELD: &str = "__finished";

/// The result of a check.
#[derive(Debug, Default)]
pub(super) struct CheckResult {
    pub(super) failure: Option<Failure>,
    pub(super) printed_lines: Vec<String>,
    /// The warnings about the learner's lines.
    pub(super) warnings: Vec<Diagnostic>,
}

/// Runs the checks of a step one by one, for code that compiles, and yields their results.
pub(super) fn run_all<'a>(
    checks: &'a [Check],
    code: &str,
) -> impl Iterator<Item = CheckResult> + 'a {
    // All checks have the same helpers.
    let helpers = checks.first().map_or("", |check| &check.helpers);
    let code = without_name_clashes(Program::normalized_source(code).trim_end(), helpers);
    // The learner's lines come first and keep their numbers.
    let learner_line_count = code.lines().count();
    let compile = move |functions: &str| {
        Program::compile(PROTOCOL_NAME, &format!("{code}\n{helpers}\n{functions}"))
    };
    // One program serves all checks, unless it is too long or one of them has a mistake.
    let all_functions: String = checks.iter().enumerate().map(check_as_source).collect();
    let shared_program = (checks.len() > 1)
        .then(|| compile(&all_functions).ok())
        .flatten();
    let mut operations_used = 0;
    let mut printed_count = 0;
    checks.iter().enumerate().map(move |(index, check)| {
        if operations_used >= ALL_CHECKS_OPERATIONS_MAX {
            return failed_result(failure_with_hint(format!(
                "The checks of this step need more than {} million steps. Use fewer or shorter ones.",
                ALL_CHECKS_OPERATIONS_MAX / 1_000_000
            )));
        }
        let program_of_check;
        let program = match &shared_program {
            Some(program) => program,
            None => {
                operations_used += COMPILE_COST_OPERATIONS;
                program_of_check = match compile(&check_as_source((index, check))) {
                    Ok(program) => program,
                    Err(mistake) => return failed_result(compile_failure(&mistake, learner_line_count)),
                };
                &program_of_check
            }
        };
        let mut result = run_check(program, index, learner_line_count);
        operations_used += program.take_steps();
        result.printed_lines.truncate(PRINTED_LINES_MAX - printed_count);
        printed_count += result.printed_lines.len();
        result
    })
}

/// Returns the error in the code of a check, if it has one with which it cannot compile together with any script.
#[cfg(not(target_arch = "wasm32"))]
pub(super) fn syntax_error(check: &Check) -> Option<String> {
    let source = format!("{}\n{}", check.helpers, check_as_source((0, check)));
    let error = Program::compile(PROTOCOL_NAME, &source).err()?;
    (error.place.line > check.helpers.split('\n').count()).then_some(error.sentence)
}

/// Returns the code of a check as a function, and another that calls it and notes that it has ended.
fn check_as_source((index, check): (usize, &Check)) -> String {
    let code = &check.code;
    format!(
        "fn __code{index}() {{\n{code}}}\nfn __check{index}() {{ this.__code{index}(); this.{FINISHED_FIELD} = true; }}\n"
    )
}

/// Runs the check with that index. The learner's lines come first in the program.
fn run_check(program: &Program, index: usize, learner_line_count: usize) -> CheckResult {
    let mut state = Dynamic::from(Map::new());
    let name = format!("__check{index}");
    let (call_state, result) = program.call(&name, Vec::new(), &mut state, CallState::default());
    let is_finished = state
        .as_map_ref()
        .is_ok_and(|state| state.contains_key(FINISHED_FIELD));
    let mut warnings = call_state.warnings;
    warnings.retain(|warning| warning.place.line <= learner_line_count);
    let failure = match (call_state.unmet, result) {
        (Some(UnmetExpectation { values, hint }), _) => {
            // "Expected true, got false" would add nothing to the hint.
            let has_boolean = values
                .iter()
                .any(|value| value == "true" || value == "false");
            let values = (!has_boolean).then_some(values);
            Some(Failure::Unmet { hint, values })
        }
        (None, Err(mistake)) if mistake.place.line > learner_line_count => {
            let sentence = &mistake.sentence;
            Some(failure_with_hint(whole(&format!(
                "The exercise's check has stopped: {sentence}"
            ))))
        }
        (None, Err(mistake)) => Some(Failure::Mistake(mistake)),
        (None, Ok(())) if is_finished => None,
        (None, Ok(())) => Some(failure_with_hint(
            "The script ended the check with exit. Use return instead.".to_owned(),
        )),
    };
    CheckResult {
        failure,
        printed_lines: call_state.printed,
        warnings,
    }
}

/// Returns the failure of a check that does not compile together with code that compiles alone.
fn compile_failure(mistake: &Diagnostic, learner_line_count: usize) -> Failure {
    let sentence = &mistake.sentence;
    failure_with_hint(whole(&if mistake.place.line > learner_line_count {
        format!("The exercise has an error in this check: {sentence}")
    } else {
        format!("The script cannot be checked: together with the check, {sentence}")
    }))
}

/// Returns a failure with a hint alone.
fn failure_with_hint(hint: String) -> Failure {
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
    let reserved_functions: Vec<_> = defined_functions(helpers).chain(ENGINE_FUNCTIONS).collect();
    let mut new_code = code.to_owned();
    for (name, _) in
        defined_functions(code).filter(|function| reserved_functions.contains(function))
    {
        for offset in word_offsets(code, name) {
            if code[offset + name.len()..].trim_start().starts_with('(')
                && let Some(first_letter) = new_code.get_mut(offset..=offset)
            {
                first_letter.make_ascii_uppercase();
            }
        }
    }
    new_code
}

/// Returns the functions that some code defines: their names, and the number of their parameters.
fn defined_functions(code: &str) -> impl Iterator<Item = (&str, usize)> {
    word_offsets(code, "fn").filter_map(|offset| {
        let text_before_in_line = code[..offset].rsplit('\n').next().unwrap_or_default();
        // The word is in a comment or in a text.
        if text_before_in_line.contains("//")
            || text_before_in_line.matches(['"', '`']).count() % 2 == 1
        {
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
