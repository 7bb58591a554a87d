//! Recognises links of the page that are given to a command which cannot open them.

use crate::check::safety::LINK as CHECK;
use crate::teaching::lesson::LINK_PREFIX as LESSON;

/// The fewest characters of a link's code. With fewer it may be the name of a file, like `check.properties`.
const CODE_CHARS_MIN: usize = 32;
/// The fewest characters after the last dot of a code, which has its checksum there. The ending of a file is shorter.
const LAST_PART_CHARS_MIN: usize = 8;

/// Returns the part of a link after its `#`, or all of it.
fn code_of(link: &str) -> &str {
    link.rsplit('#').next().unwrap_or(link).trim()
}

/// Returns whether a word is the code of a link of any kind, with or without the page's address before it.
pub(super) fn is_code(word: &str) -> bool {
    let code = code_of(word);
    let Some((kind, _)) = code.split_once('.') else {
        return false;
    };
    let is_run = kind
        .strip_prefix('w')
        .is_some_and(|version| version.parse::<u32>().is_ok());
    let is_of_code = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.');
    let last_part = code.rsplit('.').next().unwrap_or_default();

    (is_run || code.starts_with(CHECK) || code.starts_with(LESSON))
        && !word.trim().contains(char::is_whitespace)
        && code.len() >= CODE_CHARS_MIN
        && last_part.len() >= LAST_PART_CHARS_MIN
        && code.chars().all(is_of_code)
}

fn is_address(word: &str) -> bool {
    word.contains("://") || word.starts_with('?')
}

/// Returns the refusal of a link that has no run in it; `None` if the word may be a link to a run, or is no link.
pub(super) fn without_run(word: &str) -> Option<String> {
    let has_address = word.contains('#') && is_address(word);
    let is_kind = |prefix| code_of(word).starts_with(prefix) && (has_address || is_code(word));
    let what = if is_kind(CHECK) {
        "this is a link of Check"
    } else if is_kind(LESSON) {
        "this is a link to a lesson or an exercise"
    } else if is_address(word) && !has_address {
        return Some(
            "this is an address, and has no run after a #; open it in a browser, or give a file"
                .to_owned(),
        );
    } else {
        return None;
    };

    let how = if has_address {
        "open it in a browser"
    } else {
        "put it after the page's address and a #"
    };
    Some(format!("{what}, which only the page opens; {how}"))
}

/// Returns the refusal of any link where a file is needed; `None` if the word is no link.
pub(super) fn in_place_of_file(word: &str) -> Option<String> {
    let of_run = "this is a link to a run, and a file is needed here; the page and watercooler run open such links";
    without_run(word).or_else(|| (is_code(word) || is_address(word)).then(|| of_run.to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    const BODY: &str = "c2VydmVyID0gdHJ1ZQpub2RlcyA9IDY";

    #[test]
    fn a_link_that_only_the_page_opens_is_named_by_its_kind() {
        for (link, words) in [
            (
                format!("check.2.{BODY}.0a1b2c3d"),
                "Check, which only the page opens; put it after",
            ),
            (
                format!("#check.{BODY}"),
                "Check, which only the page opens; put it after",
            ),
            (
                format!("http://127.0.0.1/#check.2.{BODY}.0a"),
                "Check, which only the page opens; open it",
            ),
            (
                format!("?write#lesson.2.{BODY}.0a1b2c3d"),
                "a lesson or an exercise",
            ),
            (format!("lesson.{BODY}\n"), "a lesson or an exercise"),
            (
                "http://127.0.0.1/?lesson=ttl".to_owned(),
                "has no run after a #",
            ),
            (
                "?lesson=bridge&homework=week-3".to_owned(),
                "has no run after a #",
            ),
        ] {
            let why = without_run(&link).expect(&link);
            assert!(why.contains(words), "{link}: {why}");
            assert_eq!(in_place_of_file(&link), Some(why));
        }
    }

    #[test]
    fn a_link_to_a_run_is_refused_only_in_place_of_a_file() {
        for link in [
            format!("w2.{BODY}.0a1b2c3d"),
            format!("http://127.0.0.1/?check#w2.{BODY}.0a1b2c3d"),
            "http://127.0.0.1/#new 12; loss 20%".to_owned(),
        ] {
            assert_eq!(without_run(&link), None);
            assert!(in_place_of_file(&link).is_some_and(|why| why.contains("link to a run")));
        }
    }

    #[test]
    fn the_name_of_a_file_is_no_link() {
        for name in [
            "check.txt",
            "check.properties",
            "lesson.2.txt",
            "lesson.the-long-name-of-the-third-week.txt",
            "check.of-the-cluster-in-the-west/settings",
            "checked.the-long-name-of-the.properties",
            "new 12 #lesson.the-long-name-of-the-third-week",
            "w2.txt",
        ] {
            assert_eq!(in_place_of_file(name), None, "{name}");
        }
    }
}
