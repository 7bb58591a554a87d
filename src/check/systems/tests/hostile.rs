//! Odd and hostile texts: none overflows the stack, fills the memory, panics, or hides a setting.

use super::*;

const SETTING: &str = "cluster-node-timeout 500";

#[test]
#[ignore = "slow"]
fn deep_nesting_overflows_no_stack() {
    let kinds = [
        ("a = ", "[", "]"),
        ("a = ", "(", ")"),
        ("a = ", "!", ""),
        ("a = 1", "-1", ""),
        ("a = ", "b ? 1 : ", ""),
        ("a = ", "\"${", "}\""),
        ("a = ", "[\"]\",", "]"),
        ("", "a {\n", "}\n"),
        ("", "{\"a\":", "}"),
        ("", "- ", ""),
        ("", "<a>", "</a>"),
        ("", "<a b=\"/>\">", "</a>"),
        ("", "<a><![CDATA[</a>]]>", "</a>"),
        ("[a]\nb = ", "{c = ", "}"),
        ("[a]\nb", ".c", ""),
        ("let a = ", "f(", ")"),
    ];
    // The stack of the page.
    let thread = std::thread::Builder::new().stack_size(1 << 20);
    let work = move || {
        for (start, opener, closer) in kinds {
            for depth in [8, 16, 3_000] {
                let text = format!("{start}{}1{}", opener.repeat(depth), closer.repeat(depth));
                Configuration::read(&text, Some("Serf")).expect(opener);
            }
        }
    };
    let thread = thread.spawn(work).expect("a thread");
    thread.join().expect("no panic");
}

#[test]
fn aliases_of_aliases_are_refused() {
    let mut text = "a0: &a0 {b: 1}\n".to_owned();
    for level in 1..40 {
        let last = level - 1;
        text += &format!("a{level}: &a{level} {{b: *a{last}, c: *a{last}}}\n");
    }
    let why = Configuration::read(&text, None).expect_err("too many settings");
    assert!(why.contains("at most 50,000 settings"), "{why}");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn no_text_around_a_setting_hides_it() {
    let pieces = "/*|*/|{{|}}|{%|{#|\"|'|`|\\|{|}|[|]|(|)|<|>|-|- |--|:|: |=|,|;|&a |*a|!|---|é|\t|a|a: |a = |x(|const ";
    let pieces: Vec<&str> = pieces.split('|').collect();
    for (nth, before) in pieces.iter().enumerate() {
        for (gap, after) in ["", "\n", " "].iter().cycle().skip(nth).zip(&pieces) {
            let text = format!("{before}{gap}{SETTING}{gap}{after}");
            let config = Configuration::read(&text, Some("Redis")).expect("a system");
            let is_read = config.amount("failure-timeout") == Amount::Time(500.0);
            let is_comment = ["/*", ";"].contains(before) && !config.document.comments.is_empty();
            let is_other_word = gap.is_empty() && ["a", "é", "*a"].contains(before);
            let is_hidden = !is_read && config.doubts().is_empty();
            assert!(!is_hidden || is_comment || is_other_word, "{text:?}");
            config.paste("failure-timeout", Amount::Time(1.0));
        }
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_file_that_is_cut_anywhere_is_read_and_gets_advice() {
    for (nth, text) in examples().into_iter().enumerate() {
        let system = Configuration::read(text, None).expect("an example").system;
        for (at, _) in text.char_indices().skip(nth % 29).step_by(29) {
            for part in [&text[..at], &text[at..]] {
                let config = Configuration::read(part, Some(system.name)).expect("a system");
                let key = &system.keys[at % system.keys.len()];
                config.paste(key.names[0], config.default_amount(key.names[0]));
                drop((config.doubts(), config.failures()));
            }
        }
    }
}
