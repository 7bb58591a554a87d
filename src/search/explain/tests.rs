//! Tests of explanations: a right protocol with a few changes, a scenario that shows the bug, and the sentences that lead to it.

use crate::search::Search;
use crate::search::tests::{ACKING_SCRIPT, bug_in, check_scenario};

/// A right protocol that asks a peer for newer rows once a second, unless it still waits for an answer.
const PULL_SCRIPT: &str = r#"fn on_start(book) { this.busy = false; wake(1000, "ask"); }
fn on_wake(what) {
    if what == "timeout" { this.busy = false; return; }
    wake(1000, "ask");
    if this.busy { return; }
    this.busy = true;
    wake(500, "timeout");
    let have = #{};
    for key in this.books.keys() { have[key] = this.books[key].version; }
    send(random_peer(), #{ kind: "digest", have: have });
}
fn on_message(m, from) {
    if m.kind == "digest" {
        let rows = #{};
        for key in this.books.keys() {
            if this.books[key].version > (m.have[key] ?? 0) { rows[key] = this.books[key]; }
        }
        send(from, #{ kind: "rows", rows: rows });
        return;
    }
    this.busy = false;
    for key in m.rows.keys() {
        let known = this.books[key];
        if known == () || m.rows[key].version > known.version { this.books[key] = m.rows[key]; }
    }
}"#;

const ONE_NEW_FAVOURITE: &str = "new 2; at 3s book 8001 \"Emma\"";

/// Asserts that a script with some replacements fails in a scenario, and that the explanation has all the expected parts.
#[track_caller]
fn assert_explains(
    script: &str,
    replacements: &[(&str, &str)],
    scenario: &str,
    expected_parts: &[&str],
) {
    let replace = |code: String, (from, to): &(&str, &str)| {
        assert!(code.contains(from), "{from}");
        code.replace(from, to)
    };
    let explanation = bug_in(
        &replacements.iter().fold(script.to_owned(), replace),
        scenario,
    )
    .to_string();
    assert!(
        expected_parts.iter().all(|part| explanation.contains(part)),
        "{explanation}"
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_stuck_flag_is_named_with_the_line_that_has_set_it() {
    assert_explains(
        PULL_SCRIPT,
        &[("wake(500, \"timeout\");", "")],
        "new 2; message 1 of 8002 -> 8001 drop",
        &[
            "line 6 (`this.busy = true;`) writes `true` into `this.busy`.",
            "line 5 (`if this.busy { return; }`) is true, which skips a `send`. If it were false in that call, ",
        ],
    );
}

#[test]
#[ignore = "slow"]
fn a_condition_that_leaves_the_news_out_or_ignores_it_is_named() {
    assert_explains(
        PULL_SCRIPT,
        &[("version > (m.have[key] ?? 0)", "version == 1")],
        ONE_NEW_FAVOURITE,
        &[
            "rows[key] = this.books[key]; }`) is false. If it were true in that call, Ivo would learn Kiran's Emma (version 2).",
        ],
    );
    assert_explains(
        PULL_SCRIPT,
        &[("version > known.version", "version > known.version + 1")],
        ONE_NEW_FAVOURITE,
        &[
            "the condition in line 24 (`if known == () || m.rows[key].version > known.version + 1`) is false.",
        ],
    );
}

#[test]
#[ignore = "slow"]
fn a_favourite_that_two_nodes_lack_is_one_favourite() {
    let only_first_versions = [("version > (m.have[key] ?? 0)", "version == 1")];
    let one_favourite = "new 3; at 3s book 8001 \"Emma\"";
    assert_explains(
        PULL_SCRIPT,
        &only_first_versions,
        one_favourite,
        &["without a fault."],
    );
    let two_favourites = format!("{one_favourite}; at 3s book 8002 \"Dune\"");
    assert_explains(
        PULL_SCRIPT,
        &only_first_versions,
        &two_favourites,
        &["; 1 other favourite is missing somewhere too."],
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_condition_that_only_helps_by_chance_is_not_blamed() {
    // A sum of ports as the digest. Taking "rows" for a digest would bring the news.
    let sum = "let have = 0; for key in this.books.keys() { have += parse_int(key); }";
    assert_explains(
        PULL_SCRIPT,
        &[
            ("let have = #{};", sum),
            (
                "for key in this.books.keys() { have[key] = this.books[key].version; }",
                "",
            ),
            ("let rows = #{};", &format!("{sum} let rows = #{{}};")),
            (
                "this.books[key].version > (m.have[key] ?? 0)",
                "have != m.have",
            ),
        ],
        ONE_NEW_FAVOURITE,
        &["condition in line 16 "],
    );
}

#[test]
#[ignore = "slow"]
fn a_timer_that_is_not_set_again_and_a_peer_that_is_never_asked_are_explained() {
    assert_explains(
        PULL_SCRIPT,
        &[
            (
                "    wake(1000, \"ask\");\n    if this.busy { return; }\n",
                "",
            ),
            ("wake(500, \"timeout\");", ""),
            (
                "    this.busy = false;\n    for",
                "    wake(1000, \"ask\");\n    for",
            ),
        ],
        "new 2; message 1 of 8002 -> 8001 drop",
        &["From then on Ivo sends Kiran no \"digest\": on_wake has set no new timer."],
    );
    assert_explains(
        PULL_SCRIPT,
        &[("random_peer()", "this.peers[0]")],
        "set topology line; new 3",
        &[
            "Ivo sends \"digest\" to Kiran, at line 10 (`send(this.peers[0], #{ kind: \"digest\", have: have });`), but never to Alba.",
        ],
    );
}

#[test]
#[ignore = "slow"]
fn an_exchange_without_the_news_is_explained_if_no_condition_is_to_blame() {
    assert_explains(
        PULL_SCRIPT,
        &[(
            "for key in this.books.keys() {\n",
            "for key in [this.port] {\n",
        )],
        "set topology line; new 3",
        &[
            "Again and again Alba sends Ivo \"digest\" and Ivo answers with \"rows\", but that never brings Kiran's \
             The Selfish Gene (version 1) to Alba.",
        ],
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_row_that_is_lost_again_is_explained_with_its_line() {
    let expiry = "fn on_timer() {\n    if this.port == \"8001\" && now() > 20000 { this.books.remove(\"8002\"); }\n}\nfn on_news";
    assert_explains(
        ACKING_SCRIPT,
        &[("fn on_news", expiry)],
        "new 2; run 30s",
        &[
            "21 seconds pass.",
            "When on_timer runs at Kiran, Kiran forgets Ivo's A Farewell to Arms (version 1), at line 7 ",
        ],
    );
    let push = "fn on_timer() { send(this.peers[0], #{ kind: \"table\", books: this.books }); }
        fn on_message(m, from) { this.books.mixin(m.books); }";
    assert_explains(
        push,
        &[],
        "new 2; at 2s book 8001 \"Emma\"",
        &["Kiran's own row goes back from Emma (version 2) to version 1, at line 2"],
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_long_message_without_a_kind_is_not_spelt_out() {
    let push = "fn on_timer() { send(this.peers[0], #{ books: this.books }); }
        fn on_message(m, from) { this.books.mixin(m.books); }";
    let scenario = "new 2; at 2s book 8001 \"Emma\"";
    assert_explains(push, &[], scenario, &["Ivo sends Kiran \"data\"."]);
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn an_old_answer_that_ends_the_repeats_is_explained() {
    assert_explains(
        ACKING_SCRIPT,
        &[(" && open.row.version <= m.version", "")],
        "new 2; at 100ms book 8001 \"Emma\"; at 100ms cut 8001 -> 8002; at 200ms heal",
        &[
            "but the message is lost in the cut that follows.",
            "Only now Kiran gets \"ack\" from Ivo, the answer to the earlier message.",
            "condition in line 22 ",
        ],
    );
}

#[test]
fn repeats_that_a_partition_stops_are_counted() {
    assert_explains(
        ACKING_SCRIPT,
        &[(
            "for m in this.todo.values()",
            "if now() > 2500 { return; } for m in this.todo.values()",
        )],
        "new 2; at 500ms partition 8001 | 8002; at 600ms book 8001 \"Emma\"; at 4s heal",
        &[
            "cannot get through.",
            "Kiran sends it 3 more times, but it never arrives.",
        ],
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn mistakes_wrong_rows_and_warnings_are_explained_with_their_lines() {
    assert_explains(
        ACKING_SCRIPT,
        &[("open != () && ", "")],
        "new 2; message 1 of 8002 -> 8001 duplicate",
        &["When Ivo gets Kiran's answer to the other copy too, the script fails at line 22"],
    );
    assert_explains(
        ACKING_SCRIPT,
        &[(
            "] = m.row;",
            "] = #{ book: \"Emma\", version: m.row.version };",
        )],
        "new 2",
        &["Ivo stores instead that Kiran likes Emma (version 1), at line 28"],
    );
    assert_explains(
        "fn onMessage(m, from) { this.books[m.port] = m; }",
        &[],
        "new 2",
        &[
            "2. Line 1 has a warning: ",
            "3. Kiran never sends Ivo anything.",
        ],
    );
}

#[test]
#[ignore = "slow"]
fn a_ttl_that_is_too_short_is_explained() {
    let code = include_str!("../../../tests/bugs/ttl-falls-twice.rhai");
    let line_topology = "set peers 0; set topology line";
    let expected = "condition in line 17 ";
    assert_explains(code, &[], &format!("{line_topology}; new 6"), &[expected]);
    let short_ttl_verdict = Search::of_single_run(&format!("set ttl 1; {line_topology}; new 3"))
        .and_then(Search::find_bug);
    let explanation = short_ttl_verdict
        .expect("a verdict")
        .expect("a bug")
        .to_string();
    for part in [
        "2. The room has the setting `set ttl 1`.",
        ": its TTL is used up.",
    ] {
        assert!(explanation.contains(part), "{explanation}");
    }
    let stop_at_ttl_6 = [("m.ttl <= 2", "m.ttl <= 6")];
    assert_explains(
        code,
        &stop_at_ttl_6,
        &format!("{line_topology}; new 4"),
        &["is true for TTL 6"],
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_script_that_claims_the_rules_of_flooding_has_to_follow_them() {
    let script = include_str!("../../../tests/protocols/solution.rhai");
    let claims_flooding = format!("{script}\nconst FLOODS = true;");
    let expected_parts = ["passes it on with TTL 8, although it came with TTL 8, at line "];
    assert_explains(
        &claims_flooding,
        &[("m.ttl -= 1;", "")],
        "new 3",
        &expected_parts,
    );
    assert_explains(
        &claims_flooding,
        &[("this.seen.push(m.uuid);", "")],
        "new 3",
        &["passes it on a second time"],
    );
    assert_eq!(
        check_scenario(&script.replace("m.ttl -= 1;", ""), "new 3"),
        Ok(None)
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_node_that_ignores_the_news_is_blamed_before_one_that_could_send_it() {
    let script = include_str!("../../../tests/protocols/solution.rhai");
    let amnesia = "at 3s kill 8001; at 3s restart 8001 amnesia; at 3s link 8001 8002";
    let scenario = format!("new 2; book 8001 \"Emma\"; {amnesia}");
    assert_explains(
        script,
        &[],
        &scenario,
        &[
            "writes `#{ book: \"Emma\", version: 2 }`",
            "When Ivo gets that message from Kiran, the condition in line 15 ",
        ],
    );
}

#[test]
#[ignore = "slow"]
fn a_flood_that_goes_wrong_without_any_condition_is_explained() {
    let script = include_str!("../../../tests/protocols/solution.rhai");
    let star_of_four = "set peers 0; set topology star; new 4";
    let line_of_three = "set peers 0; set topology line; new 3";
    let only_first_peer = [(
        "{ send(peer, m); }\n    }",
        "{ send(peer, m); break; }\n    }",
    )];
    assert_explains(
        script,
        &only_first_peer,
        star_of_four,
        &[
            "but Kiran passes it on only to Alba, at line 21",
            ", not to Daphne.",
        ],
    );
    let claims_as_own = [(
        "m.ttl -= 1;",
        "m.ttl -= 1; m.port = this.port; m.version = 0;",
    )];
    assert_explains(
        script,
        &claims_as_own,
        line_of_three,
        &["but then Ivo tells Alba \"I like The Selfish Gene (version 0)\", at line 21"],
    );
    let wrong_row = [("this.books[m.port] = #{", "this.books[from] = #{")];
    assert_explains(
        script,
        &wrong_row,
        line_of_three,
        &["Alba stores instead that Ivo likes The Selfish Gene (version 1), at line 16"],
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_message_that_moves_a_cursor_is_blamed_and_not_the_condition_that_reads_it() {
    assert_explains(
        include_str!("../../../tests/bugs/cursor-skips-gap.rhai"),
        &[],
        "new 2; message 1 of 8001 -> 8002 drop; book 8001 \"Emma\"",
        &[
            " into `this.cursor[",
            " 25 (`this.cursor[from] = ",
            "Without that change, ",
        ],
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_change_that_only_lets_a_later_outage_be_noticed_is_not_blamed() {
    let never_forgives = r#"fn on_start(book) { this.heard = #{}; }
        fn on_timer() { for peer in this.peers { send(peer, #{ kind: "table", books: this.books }); } }
        fn on_message(m, from) {
            if from in this.heard && now() - this.heard[from] > 8000 { return; }
            this.heard[from] = now();
            this.books[from] = m.books[from];
        }"#;
    for outage in [
        "kill 8001; at 20s restart 8001",
        "freeze 8001; at 20s thaw 8001",
    ] {
        let bug = bug_in(
            never_forgives,
            &format!("new 2; at 1.9s book 8001 \"Emma\"; at 2s {outage}"),
        );
        assert_eq!(bug.line, Some(4), "{bug}");
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn an_outage_is_explained_with_its_duration() {
    let gives_up = "fn on_timer() { if now() < 4000 { send(this.peers[0], #{ kind: \"table\", books: this.books }); } }
        fn on_message(m, from) { this.books[from] = m.books[from]; }";
    for (outage, expected) in [
        ("kill 8002; at 8s restart 8002", "Ivo restarts after 8s, "),
        ("freeze 8002; at 6s thaw 8002", "Ivo thaws after 6s, "),
        (
            "partition 8001 | 8002; at 7.5s heal",
            "The network heals after 7.5s.",
        ),
    ] {
        assert_explains(gives_up, &[], &format!("new 2; {outage}"), &[expected]);
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_topology_holds_only_at_first_if_links_are_added_later() {
    let code = include_str!("../../../tests/bugs/last-wins.rhai");
    let delayed_message = "new 3; message 1 of 8001 -> 8002 delay 9s; at 2s book 8001 \"Emma\"";
    assert_explains(
        code,
        &[],
        &format!("set topology line; {delayed_message}"),
        &["1. At first Kiran, Ivo and Alba form a line"],
    );
    assert_explains(
        code,
        &[],
        &format!("set peers 0; set topology line; {delayed_message}"),
        &["1. Kiran, Ivo and Alba form a line"],
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn of_two_maps_the_one_with_the_later_request_is_taken_as_right() {
    let script = r#"const QUESTION = "same";
fn on_start(book) { this.d = #{}; }
fn on_request(request) { this.d[this.port] = request.value; }
fn answer() { this.d }
fn on_timer() { send(random_peer(), #{ d: this.d }); }
fn on_message(m, from) { for key in m.d.keys() { if key !in this.d { this.d[key] = m.d[key]; } } }"#;

    let requests =
        "new 3; request 8001 1; at 9s request 8001 2; at 10s request 8001 4; at 11s request 8002 3";
    assert_explains(script, &[], requests, &["both would answer #{ 8001: 4"]);
}
