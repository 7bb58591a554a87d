//! Grading protocols that people wrote as scripts: one with `run`, and a folder of submissions with `grade`.

use std::fs;
use std::io::{self, Read as _, Write as _};
use std::path::Path;

use super::arguments::{ExerciseArguments, GradeArguments};
use super::output::{print, say};
use super::progress::{Progress, WORK_PER_UPDATE};
use super::{input, parallel};
use crate::base::csv::BYTE_ORDER_MARK;
use crate::base::english::counted;
use crate::base::text::{joined, printable};
use crate::protocol::script::{Program, Tokens};
use crate::runs::loader::is_script;
use crate::teaching::exercise::challenges::{CHALLENGES, Challenge};
use crate::teaching::exercise::grading::{Grading, Outcome, Scope};
use crate::teaching::exercise::{BUILT_IN_EXERCISE, Exercise, PROTOCOL_NAME};
use report::{Grade, Sheet};

pub(super) use crate::runs::loader::is_script_name as is_protocol;

mod homework;
mod report;
mod submissions;

/// Returns whether a path leads to a protocol, and not to a scenario. One that cannot be read is judged by its name.
pub(super) fn is_submission(path: &str) -> bool {
    // What is read from a pipe is gone.
    let file = Some(Path::new(path)).filter(|path| path.is_file());
    let text = file.and_then(|file| submissions::read(file).ok());
    is_script(path, &text.unwrap_or_default())
}

/// Grades the protocol in a file. Prints the result of each check and room, and returns whether all pass.
///
/// # Errors
/// One sentence if the file or the exercise cannot be read.
pub(super) fn one(path: &str, arguments: &ExerciseArguments, json: bool) -> Result<bool, String> {
    let read = submissions::decoded(Path::new(path)).map_err(|why| format!("{path}: {why}"))?;
    input::name_guess(path, &read);
    let code = read.text;
    let default = match intended_challenge(&code).filter(|_| arguments.exercise.is_none()) {
        None => BUILT_IN_EXERCISE,
        Some(Ok(challenge)) => {
            say(&format!(
                "the script names a question, so it is graded as with --exercise {}",
                challenge.name
            ));
            challenge.text
        }
        Some(Err(why)) => return Err(format!("{path}: {why}")),
    };
    let (exercise, scope) = exercise(arguments, default)?;
    let sheet = Sheet::new(&exercise, scope, None);
    let mut grading = Grading::new(&exercise, &code, scope);
    let mut progress = Progress::new();
    while !grading.advance(WORK_PER_UPDATE) {
        let items = grading.items().iter();
        let left = items.filter(|item| item.outcome == Outcome::Waiting);
        let left = left.filter_map(|item| item.seed_progress);
        let left: u64 = left.map(|seeds| seeds.total - seeds.passed).sum();
        progress.show(|| format!("rooms left: {left}"));
    }
    progress.clear();
    let grade = sheet.grade(path, &[], Ok(&grading));
    print(&if json {
        grade.json
    } else {
        sheet.details(&grading)
    });
    if grading.reason_not_graded().is_some() {
        return Err(format!(
            "{path} is not graded, because a room has no result"
        ));
    }
    if grade.passes && exercise.bug_search_text.is_some() && !json {
        say(&format!(
            "these rooms do not show every bug; watercooler find-bug {path} tries thousands of others"
        ));
    }
    Ok(grade.passes)
}

/// Grades the submissions in folders and files, on all cores. Returns whether all pass.
///
/// # Errors
/// One sentence if there are none, the exercise cannot be read, or the CSV file cannot be written.
pub(super) fn all(arguments: &GradeArguments) -> Result<bool, String> {
    if let Some(link) = &arguments.homework {
        return homework::mark(link, arguments);
    }

    let (exercise, scope) = exercise(&arguments.exercise, BUILT_IN_EXERCISE)?;
    let found = submissions::find(&arguments.folders)?;
    let sheet = Sheet::new(&exercise, scope, arguments.page.as_deref());
    let open = |path| csv_file(path, &sheet.csv_heading());
    let mut output = arguments.output.as_deref().map(open).transpose()?;
    let mut save = |text: &str| output.as_mut().map_or(Ok(()), |write| write(text));
    if let Some(note) = found.note() {
        say(&note);
    }
    let all = &found.submissions;
    let table = sheet.table(all.iter().map(|submission| &*submission.name));
    let is_table = !arguments.csv && !arguments.json;
    save(&sheet.csv_heading())?;
    if arguments.csv {
        print(&sheet.csv_heading());
    } else if is_table {
        print(&table.heading());
    }
    let grade = |number: u64| {
        let submission = &all[number as usize];
        let grading = submission.code().and_then(|code| {
            if let Some(challenge) =
                intended_challenge(&code).filter(|_| arguments.exercise.exercise.is_none())
            {
                let name = challenge?.name;
                return Err(format!(
                    "it is written for a challenge; add --exercise {name}"
                ));
            }
            let mut grading = Grading::new(&exercise, &code, scope);
            while !grading.advance(u64::MAX) {}
            Ok(grading)
        });
        sheet.grade(
            &submission.name,
            &submission.ungraded_beside,
            grading.as_ref().map_err(String::as_str),
        )
    };
    let mut progress = Progress::new();
    let mut done = 0;
    let mut passed = 0;
    let mut spoiled = 0;
    let mut first_warning = None;
    let take = |grade: Grade| {
        progress.clear();
        if let Some(warning) = grade.judge_warning {
            first_warning.get_or_insert_with(|| (warning, grade.name.clone()));
        }
        let row = sheet.csv_row(&grade);
        save(&row)?;
        spoiled += u64::from(grade.has_room_without_result);
        done += 1;
        passed += usize::from(grade.passes);
        let is_read = print(&if arguments.csv {
            row
        } else if arguments.json {
            grade.json
        } else {
            table.row(&grade)
        });
        progress.show(|| format!("{done} of {} submissions", all.len()));
        // The file is completed even if nobody reads the table.
        Ok(is_read || arguments.output.is_some())
    };
    let graded = parallel::in_order(0..all.len() as u64, || &grade, take);
    progress.clear();
    graded?;
    if is_table {
        print(&format!("\nFull points: {passed} of {}.\n", all.len()));
    }
    if let Some((warning, name)) = first_warning {
        let name = printable(&name);
        say(&format!("warning: {warning} (first seen with {name})"));
    }
    if spoiled > 0 {
        let count = counted(spoiled, "submission");
        return Err(format!(
            "a room without a result has left {count} without a grade; see the hints"
        ));
    }
    Ok(passed == all.len())
}

/// Returns the challenge that a script with a question is written for, also if it does not compile, or why that is not known.
fn intended_challenge(code: &str) -> Option<Result<Challenge, String>> {
    let program = Program::compile(PROTOCOL_NAME, code);
    let source = Program::normalized_source(code);
    let tokens = Tokens::new(&source);
    let value_index = tokens.find_all(&["const", "QUESTION", "="]).next();
    let named = value_index.map(|index| tokens.text(index + 3).trim_matches('"'));
    let challenge = CHALLENGES
        .into_iter()
        .find(|it| named.is_some_and(|name| name.eq_ignore_ascii_case(it.question.name())));
    let names = CHALLENGES.map(|challenge| challenge.name);
    let option = challenge.map_or(joined(&names, "or"), |it| it.name.to_owned());
    let Ok(program) = program else {
        return challenge.map(Ok);
    };
    // Without `fn answer()`, a constant of that name is the script's own.
    let slip = program
        .question_slip()
        .filter(|slip| program.warnings().contains(slip));
    if let Some(slip) = slip {
        let line = slip.place.line;
        let sentence = &slip.sentence;
        return Some(Err(format!(
            "add --exercise {option}, and correct line {line}: {sentence}"
        )));
    }
    let question = program.question()?;
    Some(Challenge::about(question).ok_or_else(|| {
        format!(
            "no challenge has the question \"{}\"; name the exercise with --exercise FILE",
            question.name()
        )
    }))
}

/// Returns the text of the exercise that `--exercise` names: a file if there is one, or else a challenge.
fn exercise_text(name: &str) -> Result<String, String> {
    let is_bare_word = !Path::new(name).is_file() && name.chars().all(char::is_alphabetic);
    match Challenge::named(&name.to_lowercase()) {
        Some(challenge) if is_bare_word => Ok(challenge.text.to_owned()),
        None if is_bare_word => {
            let names = CHALLENGES.map(|challenge| challenge.name.to_owned());
            Err(format!(
                "--exercise {name} is neither a file nor a challenge; try {}",
                joined(&names, "or")
            ))
        }
        _ => Ok(input::read(name)?.text()?.text),
    }
}

/// Returns the exercise, and the part of it that is graded. `default` is its text if the arguments name none.
fn exercise(arguments: &ExerciseArguments, default: &str) -> Result<(Exercise, Scope), String> {
    let exercise = match &arguments.exercise {
        None => Exercise::read(default)?,
        Some(name) => {
            let exercise =
                Exercise::read(&exercise_text(name)?).map_err(|why| format!("{name}: {why}"))?;
            // With --rooms, no check runs.
            if let Some(why) = exercise.broken_check().filter(|_| !arguments.rooms) {
                return Err(format!("{name}: {why}"));
            }
            exercise
        }
    };
    for caveat in exercise.caveats() {
        say(&format!("warning: {caveat}"));
    }
    if !arguments.rooms {
        return Ok((exercise, Scope::All));
    }
    let mut rooms = exercise.steps.iter().flat_map(|step| &step.rooms);
    if !rooms.any(|room| Scope::Rooms.includes(room)) {
        return Err("this exercise has no rooms; leave out --rooms".to_owned());
    }
    Ok((exercise, Scope::Rooms))
}

/// Creates a CSV file, and returns the function that adds to it. Only a file that begins with the same `heading` is replaced.
fn csv_file(
    path: &str,
    heading: &str,
) -> Result<impl FnMut(&str) -> Result<(), String> + use<>, String> {
    if is_protocol(path) {
        return Err(format!(
            "--output {path} is the name of a protocol; name a file like grades.csv"
        ));
    }

    let name = path.to_owned();
    let cannot = move |e| format!("{name} cannot be written: {e}");
    // A pipe or a device has nothing to lose, and reading it would wait for ever.
    if Path::new(path).is_file() && !is_replaceable(path, heading).map_err(&cannot)? {
        return Err(format!(
            "--output {path} would replace a file with other columns than these grades have; name a new file"
        ));
    }

    let mut file = fs::File::create(path).map_err(&cannot)?;
    file.write_all(BYTE_ORDER_MARK.as_bytes())
        .map_err(&cannot)?;
    Ok(move |text: &str| file.write_all(text.as_bytes()).map_err(&cannot))
}

/// Returns whether a file is empty, or has exactly this heading. Any other may hold a teacher's own marks or remarks.
fn is_replaceable(path: &str, heading: &str) -> io::Result<bool> {
    let mut bytes = Vec::new();
    let length = BYTE_ORDER_MARK.len() + heading.len() + "\r".len();
    fs::File::open(path)?
        .take(length as u64)
        .read_to_end(&mut bytes)?;

    let text = String::from_utf8_lossy(&bytes);
    let first_line = text.trim_start_matches(BYTE_ORDER_MARK).lines().next();
    Ok(first_line.is_none() || first_line == heading.lines().next())
}
