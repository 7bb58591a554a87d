//! Tests of what a run learns from a script outside its log: books, warnings, the invariant and the claim to flood.
//! Also timers and `shuffle`.

use super::*;
use crate::simulation::invariants::Invariant;
use crate::test_support::played;

/// Returns the number of rows that each node shows, after checking them and the coverage against `this.books`.
fn checked_row_counts(run: &Simulation) -> Vec<usize> {
    let ids = run.members().ids();
    let newest_favourite_count_at = |id: &NodeId| {
        ids.iter()
            .filter(|origin| run.holds_newest(*id, **origin))
            .count()
    };
    let (covered_pairs, _) = run.coverage().pairs();
    assert_eq!(
        covered_pairs,
        ids.iter().map(newest_favourite_count_at).sum::<usize>() as u64
    );
    let row_counts = run.members().values().map(|member| {
        let row_count = member.node.books().len() + 1;
        if let Some(books) = member.node.dissemination().variables()["books"].as_object() {
            assert_eq!(row_count, books.len());
        }
        row_count
    });
    row_counts.collect()
}

#[test]
fn a_node_shows_what_its_script_believes() {
    let mut run = scripted_room(1, "mine", SOLUTION, "new 5");
    run.tell("run 8s\nkill 8001\nrestart 8001")
        .expect("a restart");
    assert_eq!(checked_row_counts(&run), [1, 5, 5, 5, 5]);
    assert!(!run.coverage().is_complete());
    run.tell("run until converged").expect("it learns again");
    assert_eq!(checked_row_counts(&run), [5; 5]);
    run.tell("run 8s\nkill 8002\nrestart 8002\nprotocol flooding")
        .expect("another protocol");
    assert_eq!(checked_row_counts(&run), [5; 5]);
    assert_eq!(run.script_warnings(), []);
}

#[test]
fn a_field_that_a_rumor_does_not_carry_gets_a_warning() {
    let code = SOLUTION.replace("m.ttl -= 1;", "m.ttl -= 1; m.path = [from];");
    let mut run = scripted_room(1, "mine", &code, "new 3");
    run.tell("run 3s").expect("time passes");
    let warnings = run.script_warnings().iter().map(|finding| &finding.mistake);
    let lines_and_sentences: Vec<_> = warnings
        .map(|warning| {
            (
                warning.place.line,
                warning.sentence.split(',').next().unwrap_or_default(),
            )
        })
        .collect();
    assert_eq!(lines_and_sentences, [(21, "the field path is not sent")]);
}

#[test]
fn every_way_to_change_the_books_is_seen_at_once() {
    for forgetting_code in [
        "this.books.remove(\"8002\");",
        "this.books = #{ \"8001\": this.books[\"8001\"] };",
        "let copy = this; copy.books.remove(\"8002\"); this = copy;",
        "this.books.without();",
        "set(this, \"books\", #{ \"8001\": this.books[\"8001\"] });",
        "this[\"books\"].remove(\"8002\");",
    ] {
        let code = format!(
            "fn without() {{ remove(this, \"8002\"); }} fn on_news() {{ {forgetting_code} }} fn on_timer() {{ }}"
        );
        let mut run = scripted_room(1, "mine", &code, "new 2\nrun 8s");
        run.tell("run 1s").expect("time passes");
        assert_eq!(
            checked_row_counts(&run),
            [2, 2],
            "what a node knew before the script"
        );
        run.tell("book 8001 Emma").expect("news");
        assert_eq!(
            (checked_row_counts(&run), run.mistakes()),
            (vec![1, 2], 0),
            "{forgetting_code}"
        );
    }
}

#[test]
fn books_of_another_shape_are_a_warning() {
    for (code, expected) in [
        (
            "this.books = [];",
            "the card and convergence need this.books",
        ),
        (
            "this.books[\"8002\"] = \"Dune\";",
            "the card cannot show this.books[\"8002\"]: it is \"Dune\"",
        ),
        (
            "this.books.ada = 1;",
            "the card cannot show this.books[\"ada\"]: its key is no port",
        ),
    ] {
        let mut run = scripted_room(1, "mine", &format!("fn on_timer() {{\n{code}\n}}"), "new 2");
        run.tell("run 4s").expect("time passes");
        let [Finding { mistake, .. }] = run.script_warnings() else {
            panic!("{code}: {:?}", run.script_warnings());
        };
        assert!(
            mistake.sentence.starts_with(expected) && mistake.place.line == 2,
            "{mistake}"
        );
        assert_eq!(run.mistakes(), 0);
    }
}

#[test]
fn a_misspelt_field_is_a_warning_and_no_part_of_the_run() {
    let misspelt_solution = SOLUTION.replace("known.version", "known.verison");
    let mut run = scripted_room(1, "mine", &misspelt_solution, "new 4");
    run.tell("run 8s").expect("time passes");
    let warnings = run.script_warnings().iter();
    let warnings: Vec<String> = warnings
        .map(|finding| finding.mistake.to_string())
        .collect();
    let expected = "the field verison is missing, but > needs a value; did you mean version? (line 15, column 41)";
    assert_eq!(warnings, [expected]);
    assert_eq!((run.mistakes(), logged_notes(&run)), (0, Vec::new()));
}

#[test]
fn a_field_that_holds_nothing_is_not_only_called_missing() {
    let script = "fn on_start(book) { this.leader = (); this.leader.port; }";
    let run = played(&format!(
        "script mine\n```\n{script}\n```\nnew ada\nrun 1ms"
    ));

    let need = "but .port needs a value; set it first, or check with == ()";
    assert_eq!(
        run.latest_error().cloned().expect("a mistake").sentence,
        format!("the field leader is missing or holds (), {need}")
    );
    assert_eq!(
        logged_notes(&run),
        [format!(
            "the field leader is missing or holds (), {need} (column 44)"
        )]
    );
}

#[test]
fn an_invariant_is_checked_after_each_event_and_changes_nothing() {
    let events_and_violation = |invariant_body: &str| {
        let code = format!("fn invariant() {{\n{invariant_body}\n}}\n{SOLUTION}");
        let mut run = scripted_room(1, "mine", &code, "new 3");
        run.tell("run 8s").expect("time passes");
        let entries = run
            .journal()
            .entries()
            .map(|entry| (entry.at, entry.what.clone()));
        let events = entries.filter(|(_, kind)| !matches!(kind, EventKind::Commanded(_)));
        (events.collect::<Vec<_>>(), run.broken_invariant().cloned())
    };
    let (events, violation) = events_and_violation(
        "send(this.peers[0], 1); print(new_id()); random(6); wake(1); this.seen.contains(1) || true",
    );
    assert_eq!(violation, None);
    for (invariant_body, expected, line) in [
        ("this.books.len() < 3", "the invariant is false", 2),
        (
            "if now() < 5 { return; }\nreturn `${this.peers.len() > 0}`;",
            "true",
            3,
        ),
        (
            "this.seen.push(1);",
            "the invariant has a mistake: this changes what can only be read",
            2,
        ),
        (
            "loop { }",
            "the invariant has a mistake: stopped after 50000 steps",
            2,
        ),
    ] {
        let (events_with_violation, violation) = events_and_violation(invariant_body);
        let Finding { node, at, mistake } = violation.expect(invariant_body);
        assert!(
            mistake.sentence.starts_with(expected) && mistake.place.line == line,
            "{invariant_body}: {mistake}"
        );
        assert!(
            events_with_violation == events && node.port().is_some() && at.as_micros() < 4_000_000,
            "{invariant_body}"
        );
    }
}

#[test]
fn the_invariants_of_flooding_are_checked_only_for_scripts_that_claim_them() {
    let code_that_keeps_ttl = SOLUTION.replace("m.ttl -= 1;", "");
    let code_that_repeats = SOLUTION
        .replace("if m.uuid in this.seen { return; }", "")
        .replace("ttl: 8", "ttl: 4");
    for (code, invariant) in [
        (code_that_keeps_ttl, Invariant::Ttl),
        (code_that_repeats, Invariant::Floods),
    ] {
        for (protocol_name, claim_code) in [
            ("mine", ""),
            ("mine", "const FLOODS = true;"),
            ("flooding", ""),
        ] {
            let mut run = scripted_room(
                1,
                protocol_name,
                &format!("{claim_code}{code}"),
                "set topology complete\nnew 4",
            );
            run.tell("run 4s").expect("time passes");
            let standing = run.invariants().standing(invariant);
            let is_claimed = protocol_name != "mine" || !claim_code.is_empty();
            let actual = (standing.violation.is_some(), standing.excuse.is_some());
            assert_eq!(
                actual,
                (is_claimed, !is_claimed),
                "{invariant:?} {protocol_name} {claim_code}"
            );
        }
    }
}

#[test]
fn a_timer_carries_any_value_and_each_copy_of_a_run_its_own() {
    let code = r#"fn on_start(b) { wake(300, #{ to: ["a"] }); wake(200, "ping"); wake(100, -1); wake(400); }
        fn on_wake(what) { print([what]); }"#;
    let mut run = scripted_room(1, "mine", code, "new 1");
    run.tell("run 150ms").expect("time passes");
    let mut copy = (*run).clone();
    run.tell("run 1s").expect("time passes");
    assert_eq!(
        logged_notes(&run),
        ["[-1]", "[\"ping\"]", "[#{\"to\": [\"a\"]}]", "[()]"]
    );
    copy.run_until(run.now(), u64::MAX);
    assert_eq!(logged_notes(&copy), logged_notes(&run));
}

#[test]
fn the_values_of_timers_count_as_memory() {
    let code =
        "fn on_timer() { let a = []; a.pad(900, #{ k: 1 }); for i in 0..9 { wake(99999, a); } }";
    let mut run = scripted_room(1, "mine", code, "new 1");
    run.tell("run 9s").expect("time passes");
    let mistake_sentence = run.latest_error().cloned().expect("too much").sentence;
    assert!(
        mistake_sentence.ends_with("give wake smaller values"),
        "{mistake_sentence}"
    );
}

#[test]
fn shuffle_gives_every_order_about_equally_often() {
    let code = r#"fn on_start(b) { let all = #{};
        for i in 0..600 { let a = [1, 2, 3]; a.shuffle(); all[`${a}`] = (all[`${a}`] ?? 0) + 1; }
        print([all.len(), all.values().all(|n| n > 65), shuffle([parse_int(" -7"), -7]), parse_int("ff", 16)]); }"#;
    let mut run = scripted_room(1, "mine", code, "new 1");
    run.tell("run 1s").expect("time passes");
    assert_eq!(logged_notes(&run), ["[6, true, [-7, -7], 255]"]);
}

#[test]
fn an_error_about_a_book_from_the_introducer_names_it() {
    let script = "fn on_timer() { for peer in this.peers { send(peer, #{ books: this.books }); } }
fn on_message(m, from) { for port in m.books.keys() { this.books[port] = m.books[port]; } }";
    let after = |script: &str, then: &str| {
        played(&format!("script mine\n```\n{script}\n```\nnew ada\n{then}"))
    };

    let run = after(script, "new bob join ada\nrun 200ms");
    let sentence = run.latest_error().cloned().expect("a mistake").sentence;
    let (error, added) = sentence.split_once("; but ").expect("an addition");
    assert_eq!(
        error,
        "the field books is missing or holds (), but .keys needs a value; set it first, or check with == ()"
    );
    assert!(
        added.starts_with("your script did not send this message: ada did, as the introducer"),
        "{added}"
    );

    let cure = "if m.payload != () { this.books[m.port] = #{ book: m.payload, version: m.version }; return; }";
    assert!(
        added.contains(cure) && added.ends_with("link, not join"),
        "{added}"
    );
    assert_eq!(
        after(
            &script.replace("from) {", &format!("from) {{ {cure}")),
            "new bob join ada\nrun 5s"
        )
        .mistakes(),
        0
    );
    assert_eq!(after(script, "new bob\nlink ada bob\nrun 5s").mistakes(), 0);

    let own_error = after(
        &script.replace("books: this", "rows: this"),
        "new bob\nlink ada bob\nrun 5s",
    )
    .latest_error()
    .cloned();
    assert!(
        !own_error
            .expect("a mistake")
            .sentence
            .contains("introducer")
    );
}

#[test]
fn code_in_backquotes_does_not_change_the_words_of_an_error_outside_them() {
    let error_of = |body: &str| {
        let run = played(&format!(
            "script mine\n```\nfn on_timer() {{ {body} }}\n```\nnew 1\nrun 5s"
        ));
        run.latest_error().cloned().expect(body).sentence
    };
    let [outside, inside] = [
        "print(`${#{ rounds: 1 }}`); this.round.len();",
        "print(`${#{ rounds: 1 }} ${this.round.len()}`);",
    ]
    .map(error_of);
    assert!(
        outside.ends_with("set it first, or check with == ()"),
        "{outside}"
    );
    assert!(inside.ends_with("did you mean rounds?"), "{inside}");
}
