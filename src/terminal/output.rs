//! Printing: results to standard output, errors to standard error.

use std::io::{self, ErrorKind, Write as _};
use std::process::ExitCode;
use std::sync::OnceLock;

use crate::base::text::strip_invisible;

/// The name of the program, with which its messages begin.
pub(super) const PROGRAM: &str = "watercooler";

/// The version of the program, which results contain.
pub(super) const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The error that ended standard output. [`finish`] reports it, so that no caller can forget to.
static FAILURE: OnceLock<io::Error> = OnceLock::new();

/// Prints a text without control characters; returns false once nothing more can be printed.
pub(super) fn print(text: &str) -> bool {
    print_by(|| io::stdout().write_all(plain(text).as_bytes()))
}

/// Prints a text with the program's own colours. The texts of users in it have to be [safe](crate::base::text::printable) already.
pub(super) fn print_coloured(text: &str) -> bool {
    print_by(|| io::stdout().write_all(text.as_bytes()))
}

/// Prints by a function that writes to standard output; returns false once nothing more can be printed.
pub(super) fn print_by(write: impl FnOnce() -> io::Result<()>) -> bool {
    // Nothing follows a failure, so that the output has no gap.
    if FAILURE.get().is_none()
        && let Err(e) = write().and_then(|()| io::stdout().flush())
    {
        FAILURE.get_or_init(|| e);
    }
    FAILURE.get().is_none()
}

/// Checks that everything was printed, or that the reader has closed the pipe, which is no error.
///
/// # Errors
/// One sentence with the reason.
pub(super) fn check_printed() -> Result<(), String> {
    match FAILURE.get().filter(|e| !is_closed_pipe(e)) {
        None => Ok(()),
        Some(e) => Err(format!(
            "the output is incomplete, because it cannot be written: {e}"
        )),
    }
}

/// Returns whether an error only means that the reader wants no more.
pub(super) fn is_closed_pipe(error: &io::Error) -> bool {
    error.kind() == ErrorKind::BrokenPipe
}

/// Returns a text without the characters that are invisible or control a terminal. File names and texts of users may contain them.
fn plain(text: &str) -> String {
    let is_control = |c: char| c.is_control() && !matches!(c, '\n' | '\t');
    strip_invisible(text).replace(is_control, " ")
}

/// Prints a sentence to standard error, after the name of the program. If that fails, there is nowhere to report it.
pub(super) fn say(sentence: &str) {
    let _ = writeln!(io::stderr(), "{PROGRAM}: {}", plain(sentence));
}

/// Prints notes, a sentence each.
pub(super) fn print_notes<'a>(what: &str, notes: impl IntoIterator<Item = &'a String>) {
    for note in notes {
        say(&format!("{what}: {note}"));
    }
}

/// Returns the exit status: 0, 1 if a planned command failed or had no effect, or 2 after an error, which is printed. Output
/// that could not be written is an error.
pub(super) fn finish(done: Result<bool, String>) -> ExitCode {
    match done.and_then(|is_whole| check_printed().map(|()| is_whole)) {
        Ok(is_whole) => ExitCode::from(u8::from(!is_whole)),
        Err(sentence) => {
            say(&sentence);
            ExitCode::from(2)
        }
    }
}
