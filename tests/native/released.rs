//! The files of releases, unchanged in `tests/released/`, give the same results today.

use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::process::Command;

mod files;
mod output;
mod values;

const COMMAND: &str = env!("CARGO_BIN_EXE_watercooler");
const RELEASED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/released");

/// Returns the folder with the pins of a release and their input files.
fn folder(release: &str) -> PathBuf {
    Path::new(RELEASED).join("output").join(release)
}

/// Returns the output of a command that runs in the folder of a release, and has a result.
fn printed<'a>(
    command: impl AsRef<OsStr>,
    release: &str,
    arguments: impl Iterator<Item = &'a str>,
) -> String {
    let mut command = Command::new(command);
    command.args(arguments).current_dir(folder(release));
    let output = command.output().expect("the command runs");
    let trouble = String::from_utf8_lossy(&output.stderr);
    assert!(
        // A check without a verdict has its figures too.
        matches!(output.status.code(), Some(0 | 1)) || trouble.contains("Cannot tell"),
        "{command:?}: {trouble}"
    );
    String::from_utf8(output.stdout).expect("output in UTF-8")
}

/// Two aligned timers of a node at one instant are ordered by their slots, which timers and messages share.
#[test]
fn a_moment_among_aligned_timers_is_the_same_as_in_the_release() {
    for (events, sent) in [(3, 16), (5, 18)] {
        let mut room = watercooler::Room::new(1);
        let lines = "set rounds synchronous\nset gossip 1s\nnew 3\nrun 1500ms\nset gossip 1s";
        let lines = format!("{lines}\nat 2s#{events} kill all\nrun 2s");
        room.tell(&lines).expect("valid lines");
        assert_eq!(room.summary().sent, sent, "2s#{events}");
    }
}
