//! Tests that one bug is explained alike, however it is written.

use super::{LINE_OF_THREE, bug_in};
use crate::search::Bug;

const NEWER: &str = "mine == 0 || row.version > mine + 1";

/// Returns the bug of a script that decides from line 6 on whether to store a row.
fn bug_with(decision: &str) -> Bug {
    let code = format!(
        "fn on_timer() {{ for peer in this.peers {{ send(peer, #{{ books: this.books, epoch: 1 }}); }} }}
        fn on_message(m, from) {{
            for port in m.books.keys() {{
                let row = m.books[port];
                let mine = this.books[port]?.version ?? 0;
                {decision}
            }}
        }}
        fn is_newer(row, mine) {{ NEWER }}
        fn on_start(book) {{ this.a = 1; this.b = 1; this.c = 1; this.d = 1; }}
        const STEP = 1;"
    );
    let code = code
        .replace("NEWER", NEWER)
        .replace("STORE", "this.books[port] = row;");
    bug_in(&code, "new 2; at 3s book 8001 Emma")
}

#[test]
#[ignore = "slow"]
fn a_fork_shows_the_condition_in_every_layout() {
    for (decision, line, says) in [
        ("if NEWER {\nSTORE\n}", 6, "line 6 (`if NEWER`) is false"),
        (
            "if mine == 0 // new\n|| row.version > mine + 1\n{\nSTORE\n}",
            6,
            "lines 6 and 7 (`if NEWER`) is false",
        ),
        (
            "if mine < 0 { } else if NEWER { STORE }",
            6,
            "line 6 (`if NEWER`) is false",
        ),
        (
            "if !(NEWER) {\ncontinue;\n}\nSTORE",
            6,
            "(`if !(NEWER)`) is true",
        ),
        (
            "loop {\nif !(NEWER) {\nbreak;\n}\nSTORE\nbreak;\n}",
            7,
            "(`if !(NEWER)`) is true",
        ),
        (
            "while NEWER {\nSTORE\nbreak;\n}",
            6,
            "(`while NEWER`) is false",
        ),
        (
            "switch NEWER {\ntrue => { STORE }\n_ => { }\n}",
            6,
            "(`switch NEWER`) is false",
        ),
        (
            "switch 1 {\n1 if NEWER => { STORE }\n}",
            7,
            "(`if NEWER`) is false",
        ),
        (
            "switch mine {\n1 | 2 => (),\n_ => { STORE }\n}",
            6,
            "lines 6 and 7 (`mine` matches `1 | 2`) is true",
        ),
        (
            "for row in [row]\n.filter(|row| NEWER) {\nSTORE\n}",
            7,
            "line 7 (`|row| NEWER`) is false",
        ),
        (
            "this.books[port] = if NEWER {\nrow\n} else {\nthis.books[port]\n};",
            6,
            "(`if NEWER`) is false",
        ),
        (
            "let is_new =\nNEWER;\nif is_new { STORE }",
            8,
            "lines 6 and 7 (`let is_new = NEWER;`) sets `is_new` to `false`",
        ),
        (
            "let test = || NEWER;\nif test.call() { STORE }",
            7,
            "line 6 (`|| NEWER`) is false",
        ),
        (
            "if is_newer(row, mine) { STORE }",
            6,
            "{ NEWER }`) returns `false`",
        ),
        ("if mine < STEP { STORE }", 6, "). `STEP` is `1` (line 11)."),
    ] {
        let bug = bug_with(decision);
        assert_eq!(
            bug.confirmed_line().map(|(line, _)| line),
            Some(line),
            "{bug}"
        );
        assert!(
            bug.to_string().contains(&says.replace("NEWER", NEWER)),
            "{says}\n{bug}"
        );
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_table_has_every_field_that_the_condition_has_read() {
    let bug = bug_with(
        "let d = this.d;\nlet e = d;\nif this.a == this.b\n&& this.c == m.epoch * e && (NEWER) { STORE }",
    );
    let fields = Vec::from_iter(
        bug.details
            .iter()
            .flat_map(|it| &it.table)
            .map(|row| &*row[0]),
    );
    for field in ["a", "b", "c", "d", "epoch", "books[\"8001\"].version"] {
        assert!(fields.contains(&field), "{field}\n{bug}");
    }
}

#[test]
#[ignore = "slow"]
fn an_if_in_the_head_of_a_loop_changes_no_sentence() {
    let code = include_str!("../../../protocols/thrifty.rhai");
    let other = code.replacen(
        "in this.peers",
        "in if this.peers.len() > 30 { [] } else { this.peers }",
        1,
    );
    let scenario = format!("{LINE_OF_THREE}; cut 8002 -> 8003; at 5s heal");
    assert_eq!(
        bug_in(&other, &scenario).explanation,
        bug_in(code, &scenario).explanation
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_closure_does_not_read_what_an_earlier_one_in_its_chain_reads() {
    let bug = bug_with(
        "for row in [row].filter(|row| this.a > 0).filter(|row| this.b > 0 && (NEWER)) { STORE }",
    );
    let fields = Vec::from_iter(
        bug.details
            .iter()
            .flat_map(|it| &it.table)
            .map(|row| &*row[0]),
    );
    assert!(fields.contains(&"b") && !fields.contains(&"a"), "{bug}");
}
