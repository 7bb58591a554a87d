//! Printing: results to standard output, errors to standard error.

use std::io::Write as _;
use std::process::ExitCode;

/// The version of the program, which results contain.
pub(super) const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Prints a text; returns false once the reader has closed the pipe, which is no error.
pub(super) fn print(text: &str) -> bool {
    let mut output = std::io::stdout().lock();
    output
        .write_all(text.as_bytes())
        .and_then(|()| output.flush())
        .is_ok()
}

/// Prints a sentence to standard error, after the name of the program; a closed pipe is no error.
pub(super) fn say(program: &str, sentence: &str) {
    // File names and texts of users may contain control sequences.
    let is_control = |c: char| c.is_control() && c != '\n';
    let sentence = sentence.replace(is_control, " ");
    let _ = writeln!(std::io::stderr(), "{program}: {sentence}");
}

/// Prints notes, a sentence each.
pub(super) fn print_notes<'a>(
    program: &str,
    what: &str,
    notes: impl IntoIterator<Item = &'a String>,
) {
    for note in notes {
        say(program, &format!("{what}: {note}"));
    }
}

/// Returns the exit status: 0, 1 if a planned command failed or had no effect, or 2 after an error, which is printed.
pub(super) fn finish(program: &str, done: Result<bool, String>) -> ExitCode {
    match done {
        Ok(is_whole) => ExitCode::from(u8::from(!is_whole)),
        Err(sentence) => {
            say(program, &sentence);
            ExitCode::from(2)
        }
    }
}
