//! Tables of inputs and their answers, as text files beside their tests.
//!
//! A case is a line with the input, followed by the indented lines of its answer. An input is escaped as in JSON (`\n`, `\u00a0`),
//! except for its quotes. Lines that begin with `#` are comments. `BLESS=1` writes the actual answers into the file.

use std::fs;

const INDENT: &str = "    ";

/// Checks that `answer` gives the answers in a file, whose path begins at the repository's root.
#[track_caller]
pub(crate) fn check(name: &str, answer: impl Fn(&str) -> String) {
    let path = format!("{}/{name}", env!("CARGO_MANIFEST_DIR"));
    let expected = fs::read_to_string(&path).expect(name);
    let mut actual = String::new();
    for line in expected.lines().filter(|line| !line.starts_with(INDENT)) {
        actual += &format!("{line}\n");
        if !line.is_empty() && !line.starts_with('#') {
            let json = format!("\"{}\"", line.replace('"', "\\\""));
            let input: String = serde_json::from_str(&json).expect(line);
            for part in answer(&input).split('\n') {
                actual += &format!("{INDENT}{part}\n");
            }
        }
    }
    if std::env::var_os("BLESS").is_some() {
        return fs::write(&path, actual).expect(name);
    }
    for (number, (actual, expected)) in (1..).zip(actual.lines().zip(expected.lines())) {
        assert_eq!(actual, expected, "{path}:{number}; BLESS=1 updates it");
    }
    assert_eq!(actual.len(), expected.len(), "{path} ends differently");
}
