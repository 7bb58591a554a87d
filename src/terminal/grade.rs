//! Checking a protocol that somebody wrote as a script: the steps of the exercise, and then its rooms.

use super::input;
use super::output::print;
use super::progress::Progress;
use crate::teaching::exercise::{BUILT_IN, Exercise, SEEDS};

/// The ending of files with a protocol.
pub(super) const ENDING: &str = ".rhai";

/// Checks the protocol in a file. Prints the result of each check, and returns whether all pass.
///
/// # Errors
/// One sentence if the file cannot be read.
pub(super) fn grade(program: &'static str, path: &str, json: bool) -> Result<bool, String> {
    let code = input::read(path)?.text()?.text;
    let exercise = Exercise::read(BUILT_IN)?;
    let mut progress = Progress::new(program);
    let mut results: Vec<(&str, Option<String>)> = Vec::new();
    for step in &exercise.steps {
        let failure = step.failure(&code, &mut Vec::new());
        let failed = failure.as_ref().map_or(step.checks.len(), |(at, _)| *at);
        let passed = step.checks[..failed].iter();
        results.extend(passed.map(|check| (&*check.title, None)));
        if let Some((at, why)) = failure {
            let title = step
                .checks
                .get(at)
                .map_or(&step.title, |check| &check.title);
            results.push((title, Some(why.to_string())));
        }
        // The later steps build on this one.
        if results.iter().any(|(_, failure)| failure.is_some()) {
            break;
        }
        for room in &step.rooms {
            let failed = (1..=SEEDS).find_map(|seed| {
                progress.show(|| format!("{}: room {seed} of {SEEDS}", room.title));
                let why = exercise.try_room(room, &code, seed).err()?;
                Some(format!("with seed {seed}, {why}. {}", room.hint))
            });
            results.push((&room.title, failed));
        }
    }
    progress.clear();
    if json {
        let checks = results.iter().map(|(title, failure)| {
            serde_json::json!({ "check": title, "passes": failure.is_none(), "why": failure })
        });
        let file = serde_json::json!({ "file": path, "checks": checks.collect::<Vec<_>>() });
        print(&(super::rows::json(&file) + "\n"));
    } else {
        for (title, failure) in &results {
            print(&match failure {
                None => format!("works    {title}\n"),
                Some(why) => format!("not yet  {title}: {why}\n"),
            });
        }
    }
    Ok(results.iter().all(|(_, failure)| failure.is_none()))
}
