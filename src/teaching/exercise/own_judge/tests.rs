//! Tests of exercises with their own judge, and of deadlines with and without one.

use crate::teaching::exercise::Exercise;
use crate::teaching::exercise::grading::{Grading, Scope};

/// Lists the requests in the order of their arrival.
const LOG: &str = r#"const QUESTION = "same";
fn on_start(book) { this.log = []; }
fn on_request(request) { this.log.push(request.value); for peer in this.peers { send(peer, #{ value: request.value }); } }
fn on_message(m, from) { this.log.push(m.value); }
fn answer() { this.log }"#;

/// Returns an exercise whose judge has this body, in line 6.
fn file(body: &str, commands: &str) -> String {
    format!(
        "# T\n# script question: same\nset names 1; set gossip 1s; latency 250ms; set topology complete; new 3\n\
         # room judge:\n#     fn judge(room) {{\n#         {body}\n#     }}\n\
         # step: S\n# room: R, within 9 s -> {commands}\n# room seeds: 1\n"
    )
}

fn graded(file: &str, code: &str, work_max: u64) -> Grading {
    let mut grading = Grading::new(&Exercise::read(file).expect(file), code, Scope::All);
    while !grading.advance(work_max) {}
    grading
}

/// Returns the hint, or nothing for a pass. It must not depend on the time slices, which differ between page and terminal.
fn hint(file: &str, code: &str) -> String {
    let grading = graded(file, code, u64::MAX);
    assert_eq!(grading.items(), graded(file, code, 7).items(), "{file}");
    grading
        .first_failure()
        .map_or(String::new(), |(_, report)| report.full_text())
}

fn rejection(sentence: &str) -> String {
    format!("{sentence}.")
}

#[test]
fn the_first_ruling_of_a_call_counts_and_only_wrong_is_final() {
    let hint_of = |body| hint(&file(body, "at 1050ms request 8001 7"), LOG);

    assert_eq!(
        hint_of(r#"if room.time < 5000 { not_yet("early"); } right()"#),
        ""
    );
    assert_eq!(
        hint_of(r#"not_yet("no"); right()"#),
        rejection("When the time is over: no")
    );
    assert_eq!(
        hint_of(r#"room.requests.map(|it| wrong("no")); right()"#),
        rejection("At 1.1 s: no")
    );
}

#[test]
fn it_runs_soon_after_each_change_and_at_the_end_with_a_new_this_for_each_seed() {
    let body = "this.calls = (this.calls ?? 0) + 1; if this.calls == 4 { right() } not_yet(`${this.calls}`)";
    let file = file(body, "at 1010ms request 8001 7; at 1020ms request 8001 8");
    assert_eq!(hint(&file.replace("seeds: 1", "seeds: 3"), LOG), "");
}

#[test]
fn it_sees_requests_answers_statuses_sides_and_counts() {
    let body = "not_yet(`${room.requests.map(|it| it.values())} ${room.nodes.map(|it| [it.answer, it.status, it.side, it.sent])}`)";
    for (fault, nodes) in [
        (
            "partition 8001,8003 | 8002",
            r#"[[7], "running", 2, 0], [[7], "running", 1, 0]"#,
        ),
        (
            "cut 8001 -> 8002",
            r#"[[7], "running", 1, 0], [[7], "running", 1, 0]"#,
        ),
        (
            "cut 8001 -> 8002; at 4s kill 8003",
            r#"[[7], "running", 2, 0], [(), "dead", 0, 0]"#,
        ),
        (
            "freeze 8002",
            r#"[[7], "frozen", 0, 0], [[7], "running", 1, 0]"#,
        ),
    ] {
        let seen = format!(
            r#"When the time is over: [["8001", 1000, 7]] [[[7], "running", 1, 2], {nodes}]"#
        );
        assert_eq!(
            hint(
                &file(body, &format!("at 1s request 8001 7; at 3s {fault}")),
                LOG
            ),
            rejection(&seen)
        );
    }
}

#[test]
fn it_replaces_the_built_in_truth_but_not_the_errors_of_the_script() {
    for (question, answer) in [("set", "[99]"), ("leader", "this.port"), ("members", "[]")] {
        let file = file("right()", "loss 1%").replace("same", question);
        let code = format!("const QUESTION = \"{question}\"; fn answer() {{ {answer} }}");
        assert_eq!(hint(&file, &code), "");
        assert!(hint(&file, &code.replace(answer, "throw \"oops\"")).contains("(line 1"));
    }
}

#[test]
fn a_judge_below_a_room_is_for_that_room_alone() {
    let file = file("right()", "loss 1%")
        + "# room judge: fn judge(room) { wrong(\"no\") }\n# room: Next, within 1 s\n";
    let grading = graded(&file, LOG, u64::MAX);
    assert!(!grading.items()[0].passes() && grading.items()[1].passes());
}

#[test]
fn only_a_judge_that_replaces_another_gets_a_warning() {
    let caveats_of = |lines: &str| {
        let lines = lines
            .replace("JUDGE", "# room judge: fn judge(room) { right() }\n")
            .replace("STEP", "# step: S\n")
            .replace("ROOM", "# room: R, within 1 s\n")
            .replace("\n ", "\n");
        caveats(&format!("# T\n# script question: same\n{lines}"))
    };

    let warning = caveats_of("JUDGE STEP ROOM JUDGE ROOM");
    assert!(
        warning.contains("the judge in line 6 replaces the general judge in line 3"),
        "{warning}"
    );
    for lines in [
        "JUDGE STEP ROOM ROOM",
        "JUDGE STEP ROOM STEP ROOM",
        "STEP ROOM JUDGE",
        "STEP ROOM JUDGE ROOM JUDGE",
        "STEP ROOM JUDGE STEP ROOM JUDGE",
    ] {
        assert_eq!(caveats_of(lines), "", "{lines}");
    }
}

#[test]
fn an_error_gives_no_grade_and_shows_the_answer() {
    for (body, words) in [
        (
            "for node in room.nodes { for it in node.answer { it.len(); } } right()",
            "ivo answered [7]",
        ),
        (
            "for node in room.nodes { node.answer.len(); } right()",
            "alba was dead, with the answer ()",
        ),
        (
            "room.nodes.filter(|it| it.alive == true); right()",
            "line 6 of the exercise. A node has no field alive",
        ),
        ("if this.count > 3 { wrong(\"no\") } right()", "line 6"),
        ("room.time.size", "which has no field size"),
        ("true", "without calling right()"),
        ("expect(1, 2, \"Count.\"); right()", "wrong(\"Count.\")"),
        (
            "room.nodes.filter(|it| it.port == 8001); right()",
            "are strings",
        ),
        ("right(\"Fine.\")", "takes no argument"),
        ("wrong()", "with a sentence"),
        ("not_yet(3)", "with a sentence"),
        ("wrong(\"no\", \"ivo\")", "one of room.nodes"),
        ("[1] < [2]; right()", "no order: [1] < [2]"),
        (
            "let node = room.nodes[0]; if node.status == \"up\" { wrong(\"no\") } right()",
            "never \"up\"",
        ),
    ] {
        let grading = graded(
            &file(body, "at 1s request 8002 7; at 3s kill 8003"),
            LOG,
            u64::MAX,
        );
        let error = grading.reason_not_graded().expect(body);
        assert!(error.contains(words) && !grading.passes_step(0), "{error}");
    }
}

#[test]
fn a_comparison_that_is_never_true_gives_no_grade() {
    for (test, words) in [
        ("[8001, 8002].contains(node.port)", "are strings"),
        ("node.side == \"majority\"", "side is a number"),
        ("request.port == node.name", "name is compared with a port"),
        ("\"up\" == status", "never \"up\""),
        ("status == \"crashed\"", "never \"crashed\""),
        (
            "node.status in [\"frozen\", \"paused\"]",
            "never \"paused\"",
        ),
        ("status in [\"running\", \"up\"]", "never \"up\""),
        ("port == 8001", "are strings"),
        ("node.port == 1", "are strings"),
        ("node.status == 1", "never 1"),
    ] {
        let body = format!(
            "for request in room.requests {{ for node in room.nodes {{ let status = node.status; let port = node.port; \
             if {test} {{ wrong(\"no\") }} }} }} right()"
        );
        let grading = graded(&file(&body, "at 1s request 8002 7"), LOG, u64::MAX);
        let why = grading.reason_not_graded().expect(test);
        assert!(why.contains("line 6") && why.contains(words), "{why}");
    }
}

#[test]
fn a_placeholder_for_a_port_or_a_status_is_no_impossible_value() {
    for body in [
        "let first = 0; for node in room.nodes { if first == 0 { first = node.port; } } right()",
        "let old = this.old ?? \"none\"; if old == \"none\" { } this.old = room.nodes[0].status; right()",
        "for node in room.nodes { let p = if node.port == \"8003\" { 0 } else { node.port }; if p == 0 { } } right()",
        "for node in room.nodes { let p = if room.is_over { -1 } else { node.port }; if p == -1 { } } right()",
        "for node in room.nodes { let s = if node.side > 0 { node.status } else { \"off\" }; if s in [\"off\"] { } } right()",
        "for node in room.nodes { let status = node.status; if status == \"dead\" { wrong(\"no\") } } right()",
        "for node in room.nodes { if node.port in [8009, \"8009\"] { wrong(\"no\") } } right()",
    ] {
        let grading = graded(&file(body, "at 1s request 8002 7"), LOG, u64::MAX);
        assert_eq!(grading.reason_not_graded(), None, "{body}");
        assert!(grading.passes_step(0), "{body}");
    }
}

#[test]
fn an_impossible_value_is_refused_however_the_node_is_picked() {
    for (test, words) in [
        ("room.nodes[i + 1].port == 8002", Some("are strings")),
        ("room.nodes[i + 1].status != \"up\"", Some("never \"up\"")),
        (
            "room.nodes.find(|n| n.side == i).status == \"up\"",
            Some("never \"up\""),
        ),
        ("room.nodes[i + 1].port == \"8002\"", None),
        ("room.nodes[i + 1].status == \"dead\"", None),
        ("room.nodes[i + 1].answer.status == \"up\"", None),
    ] {
        let body = format!("let i = 0; if {test} {{ wrong(\"no\") }} right()");
        let refusal = Exercise::read(&file(&body, "at 1s request 8002 7"))
            .err()
            .map(|it| it.to_string());
        match words {
            Some(words) => assert!(refusal.expect(test).contains(words), "{test}"),
            None => assert_eq!(refusal, None, "{test}"),
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_judge_has_a_budget() {
    for (body, words) in [
        ("loop { }", "8 million steps"),
        (
            "let a = []; a.pad(40000, 0); for i in 0..4000 { a.len(); } right()",
            "steps in one room",
        ),
        (
            "let a = []; a.pad(40000, 0); this[`${room.time}`] = a; right()",
            "more than 4 MB",
        ),
    ] {
        let grading = graded(&file(body, "requests 20/s for 9s"), LOG, u64::MAX);
        let error = grading.reason_not_graded().expect(body);
        assert!(error.contains(words), "{error}");
    }
}

#[test]
fn a_judge_that_cannot_work_is_refused_with_its_line() {
    for (original, replacement, expected) in [
        ("right()", "let = 1;", "line 6: the judge has an error"),
        ("right()", "wrnog(1)", "line 6: the judge has an error"),
        (
            "right()",
            "print(1)",
            "line 6: the judge has an error: a judge cannot print",
        ),
        (
            "judge(room)",
            "judge()",
            "line 5: the judge has an error: write it as",
        ),
        (
            "room judge:",
            "room judge",
            "line 4: an exercise has no line",
        ),
        ("room judge:", "judge:", "line 4: an exercise has no line"),
        ("room judge:", "referee:", "line 5: a judge needs the line"),
        (
            "room seeds: 1",
            "room judge fn judge(r) { right() }",
            "line 10: a judge needs the line",
        ),
        (
            "room seeds: 1",
            "referee: fn judge (r) {",
            "line 10: a judge needs the line",
        ),
        (
            "script question: same",
            "",
            "line 4: this # room judge: needs",
        ),
        (
            "room seeds: 1",
            "room judge:",
            "line 10: this judge has no code",
        ),
        (
            "room seeds: 1",
            "graded search: All, within 9 s",
            "line 4: a search does not know",
        ),
        (
            "room seeds: 1",
            "room messages: 9",
            "line 4: # room messages: does not work",
        ),
        (
            "# step:",
            "# room judge:\n# step:",
            "line 8: a room has one judge",
        ),
    ] {
        let error = Exercise::read(&file("right()", "loss 1%").replace(original, replacement))
            .expect_err(expected);
        assert!(error.starts_with(expected), "{error}");
    }
}

#[test]
fn its_deadline_counts_from_the_latest_request_or_fault() {
    let file = file(
        "not_yet(\"no\")",
        "at 1550ms kill 8003; at 3050ms restart 8003; at 4550ms request 8001 7",
    );
    assert_eq!(
        hint(&(file + "# room deadline: 2 s"), LOG),
        rejection("At 6.7 s, past the deadline of 2.0 s: no")
    );
}

#[test]
fn a_built_in_deadline_counts_from_a_restart_or_an_arrival() {
    let maximum = include_str!("../../../../tests/protocols/maximum.rhai");
    let members = include_str!("../../../../protocols/heartbeat.rhai");
    let restart = "at 10s kill 8003; at 40050ms restart 8003";
    let request = "request 8001 7;";

    for (question, code, commands) in [
        ("members", members, restart.to_owned()),
        (
            "members",
            members,
            "at 10s freeze 8003; at 40s thaw 8003".to_owned(),
        ),
        ("max", maximum, format!("{request} {restart}")),
        (
            "max",
            maximum,
            format!("{request} at 40s new zed; at 41s link zed 8001"),
        ),
        (
            "same",
            &maximum.replace("\"max\"", "\"same\""),
            format!("{request} {restart}"),
        ),
    ] {
        let file = |commands: &str| {
            format!(
                "# T\n# script question: {question}\nset gossip 1s; set topology complete; new 3\n# step: S\n\
                 # room: R, within 70 s -> {commands}\n# room seeds: 1\n# room deadline: 25 s"
            )
        };
        let failure = |commands: &str| {
            let exercise = Exercise::read(&file(commands)).expect(commands);
            exercise
                .try_room(&exercise.steps[0].rooms[0], code, 1)
                .err()
        };

        assert_eq!(failure(&commands), None, "{commands}");
        if question == "max" {
            let late = failure(&format!("{commands}; at 35s loss 100%")).expect(&commands);
            assert!(late.starts_with("at 65."), "{late}");
        }
    }
}

#[test]
fn time_passes_for_it_in_a_quiet_room() {
    let file = |body| file(body, "loss 1%") + "# room deadline: 6 s";
    assert_eq!(
        hint(
            &file("if room.time < 5000 { not_yet(\"no\") } right()"),
            LOG
        ),
        ""
    );
    assert_eq!(
        hint(&file("if room.time == 4200 { wrong(\"no\") } right()"), LOG),
        rejection("At 4.2 s: no")
    );
}

#[test]
fn a_line_inside_its_braces_needs_no_indentation() {
    assert_eq!(hint(&file("\n# right()", "loss 1%"), LOG), "");
}

fn answering(value: &str) -> String {
    format!("const QUESTION = \"same\"; fn answer() {{ {value} }}")
}

#[test]
fn a_value_without_an_order_is_in_no_range() {
    let body = r#"for node in room.nodes { if node.answer < 3 || 5 <= node.answer { not_yet("off") } } right()"#;
    let hint_of = |value: &str| hint(&file(body, "loss 1%"), &answering(value));

    for value in ["3", "4.5", "if now() < 2000 { [] } else { 4 }"] {
        assert_eq!(hint_of(value), "", "{value}");
    }
    for value in ["2", "2.9", "5"] {
        assert_eq!(hint_of(value), rejection("When the time is over: off"));
    }
    for value in ["[]", "#{}", "\"4\"", "true"] {
        let hint = hint_of(value);
        for part in [
            "Not graded: the room ends while",
            &format!("{value} < 3, in line 6"),
            &format!("answered {value}. Either"),
            "type_of(node.answer) == \"i64\"",
        ] {
            assert!(hint.contains(part), "{hint}");
        }
    }
}

#[test]
fn a_room_that_ends_on_a_comparison_without_an_order_gives_no_grade() {
    let why = |body: &str, rest: &str, answer: &str| {
        let body = format!("let a = room.nodes[0].answer; {body}");
        let grading = graded(
            &(file(&body, "loss 1%") + rest),
            &answering(answer),
            u64::MAX,
        );
        grading.reason_not_graded().map(str::to_owned)
    };
    let at_first = "if now() < 5000 { \"none\" } else { 4 }";

    for (body, rest, answer, words) in [
        (
            r#"if a > 4 { wrong("high") } if a == "none" { right() } right()"#,
            "",
            "\"none\"",
            "At 9.0 s",
        ),
        (
            r#"if a > 3 { right() } not_yet("low")"#,
            "",
            "\"none\"",
            "At 9.0 s",
        ),
        (
            r#"if a > 3 { right() } wrong("low")"#,
            "",
            at_first,
            "At 0.1 s",
        ),
        (
            "a > 3; right()",
            "# room deadline: 2 s",
            at_first,
            "At 2.2 s",
        ),
        (r#"a > "m"; right()"#, "", "4", "== \"string\""),
    ] {
        let why = why(body, rest, answer).expect(body);
        assert!(why.contains(words), "{why}");
    }

    for (body, answer) in [
        ("a > 3; right()", at_first),
        ("a > 3; right()", "3.5"),
        (r#"a > "m"; right()"#, "\"none\""),
        (
            r#"if a != "none" && a > 4 { wrong("high") } right()"#,
            "\"none\"",
        ),
        (
            r#"if type_of(a) == "i64" && a > 4 { wrong("high") } right()"#,
            "\"none\"",
        ),
        (
            r#"if type_of(a) != "i64" { not_yet("no number") } a > 4; right()"#,
            "[]",
        ),
    ] {
        assert_eq!(why(body, "", answer), None, "{body}");
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_room_in_which_the_simulator_drops_a_message_gives_no_grade() {
    let why = |count: u32, commands: &str| {
        let code = format!(
            "{} fn on_timer() {{ if this.port == \"8001\" {{ for i in 0..{count} {{ send(\"8002\", 1); }} }} }} \
             fn on_message(m, from) {{ }}",
            answering("4")
        );
        let file = file("right()", &format!("set gossip 100ms; {commands}"));
        let grading = graded(&file, &code, u64::MAX);
        assert_eq!(
            grading.passes_step(0),
            grading.reason_not_graded().is_none(),
            "{:?}",
            grading.items()
        );
        grading.reason_not_graded().map(str::to_owned)
    };

    let dropped = why(150, "freeze 8002").expect("no grade");
    assert!(dropped.contains("limit of 10,000"), "{dropped}");
    for (count, commands) in [
        (100, "freeze 8002"),
        (150, "freeze 8002; at 5s thaw 8002"),
        (150, "freeze 8003"),
        (150, "kill 8002"),
        (150, "loss 100%; freeze 8002"),
    ] {
        assert_eq!(why(count, commands), None, "{commands}");
    }
}

#[test]
fn a_room_that_replaces_the_script_gives_no_grade() {
    let file = "# T\nprotocol flooding\nnew 2\n# step: S\n# room: R, within 9 s\n# room seeds: 1";
    let why = |file: &str| {
        graded(file, "fn on_timer() { }", u64::MAX)
            .reason_not_graded()
            .map(str::to_owned)
    };

    assert_eq!(why(file), None);
    let replaced = why(&file.replace("9 s", "9 s -> protocol flooding")).expect("no grade");
    assert!(replaced.contains("replaced the script"), "{replaced}");
}

#[test]
fn texts_and_booleans_keep_their_order() {
    let body = r#"let a = room.nodes[0].port; if a < "8002" && a >= "8001" && a > '7' && room.is_over <= true { right() } wrong("no")"#;
    assert_eq!(hint(&file(body, "loss 1%"), LOG), "");
}

#[test]
fn an_answer_may_have_a_status_and_a_port_of_its_own() {
    let body = r#"for a in room.nodes.map(|it| it.answer) { if a.status == "leader" || a.port != 8080 { wrong("no") } } right()"#;
    for status in ["follower", "running"] {
        let code = answering(&format!("#{{ status: \"{status}\", port: 8080 }}"));
        assert_eq!(hint(&file(body, "loss 1%"), &code), "");
    }
}

#[test]
fn a_sentence_may_mention_the_function() {
    let file =
        file("right() // fn judge(room) { }", "loss 1%") + "# The fn judge(room) above decides.";
    assert_eq!(hint(&file, LOG), "");
}

fn caveats(file: &str) -> String {
    Exercise::read(file).expect(file).caveats().concat()
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn an_old_judge_in_a_remark_gets_a_warning_if_the_file_has_a_working_one() {
    let working = file("right()", "loss 1%");
    for words in [
        "Last year:",
        "Old judge:",
        "Before:",
        "We used to have",
        "//",
    ] {
        let remark = format!("# {words} fn judge(room) {{ wrong(\"old\") }}\n");
        for next in ["# room judge:", "# step:", "# room seeds:"] {
            let file = working.replace(next, &format!("{remark}{next}"));
            assert!(caveats(&file).contains("its judge never runs"), "{file}");
            assert_eq!(hint(&file, LOG), "");
        }

        let alone =
            format!("# T\n# script question: same\n{remark}# step: S\n# room: R, within 1 s");
        let error = Exercise::read(&alone).expect_err(words);
        assert!(error.starts_with("line 3: a judge needs"), "{error}");
    }

    for heading in [
        "",
        "judge:",
        "Room jugde:",
        "rom judge",
        "room-judge =",
        "roomjudge:",
        "judge room 2:",
    ] {
        let file = format!("{working}# {heading} fn judge(room) {{ right() }}");
        let error = Exercise::read(&file).expect_err(heading);
        assert!(error.starts_with("line 11: a judge needs"), "{error}");
    }
}

#[test]
fn its_draws_follow_the_seed() {
    let file = file("wrong(`${random(1000000)}`)", "loss 1%");
    let exercise = Exercise::read(&file).expect("an exercise");
    let draw = |seed| {
        exercise
            .try_room(&exercise.steps[0].rooms[0], LOG, seed)
            .err()
    };

    assert_eq!(draw(1), draw(1));
    assert_ne!(draw(1), draw(2));
}

#[test]
fn it_sees_an_answer_that_changed_just_before_a_crash() {
    let body = r#"this.calls = (this.calls ?? 0) + 1;
#         for node in room.nodes { if node.answer == [7] { wrong(`${node.status} in call ${this.calls}`) } } right()"#;
    for crash in ["kill 8001", "kill all", "kill 8001; at 1050ms restart 8001"] {
        assert_eq!(
            hint(
                &file(
                    body,
                    &format!("at 1010ms request 8001 7; at 1050ms {crash}")
                ),
                LOG
            ),
            rejection("At 1.0 s, just before a crash: running in call 2")
        );
    }

    // If only another node's answer is new, there is no further call.
    let body = "this.calls = (this.calls ?? 0) + 1; not_yet(`${this.calls}`)";
    assert_eq!(
        hint(
            &file(body, "at 1010ms request 8002 7; at 1050ms kill 8001"),
            LOG
        ),
        rejection("When the time is over: 4")
    );
}

#[test]
fn it_may_name_the_node_to_select() {
    for (node, port) in [
        ("", None),
        (", room.nodes[1]", Some(8002)),
        (", \"8003\"", Some(8003)),
        (", \"9\"", None),
    ] {
        let grading = graded(
            &file(&format!("wrong(\"no\"{node})"), "loss 1%"),
            LOG,
            u64::MAX,
        );
        let (_, report) = grading.first_failure().expect(node);
        let run = report.run.as_ref().expect(node);
        assert_eq!(run.node.and_then(crate::message::NodeId::port), port);
    }
}

#[test]
fn the_ports_in_an_answer_are_strings_too() {
    for (question, answer, test, is_impossible) in [
        ("members", "[]", "8003 in node.answer", true),
        ("members", "[]", "node.answer.contains(node.name)", true),
        ("leader", "8001", "node.answer == 8003", true),
        ("leader", "8001", "node.answer in room.nodes", true),
        ("leader", "8001", "node != node", false),
        (
            "leader",
            "8001",
            "node.answer == 8003 || node.answer == \"8003\"",
            false,
        ),
        // The type of such an answer is the student's choice.
        ("same", "\"8001\"", "node.answer == 8003", false),
        ("same", "3", "node.answer == \"three\"", false),
        ("same", "3", "node.name == \"8002\"", true),
        ("same", "3", "node.name in [8002]", true),
        ("same", "3", "node.name == \"n8002\"", false),
        ("same", "3", "node.port == \"8009\"", false),
        ("same", "3", "type_of(node.answer) == \"int\"", true),
        ("same", "3", "node.answer.type_of() == \"list\"", true),
        ("same", "3", "type_of(node.answer) != \"i64\"", false),
        ("same", "3", "type_of(node.answer) == \"()\"", false),
        (
            "same",
            "3",
            "type_of(node.answer) == type_of(\"int\")",
            false,
        ),
    ] {
        let body = format!("for node in room.nodes {{ if {test} {{ wrong(\"no\") }} }} right()");
        let file = file(&body, "loss 1%").replace("same", question);
        let grading = graded(
            &file,
            &answering(answer).replace("same", question),
            u64::MAX,
        );
        assert_eq!(
            grading.reason_not_graded().is_some(),
            is_impossible,
            "{test}"
        );
        assert_eq!(grading.passes_step(0), !is_impossible, "{test}");
    }
}

#[test]
fn it_can_count_restarts_that_it_has_not_seen() {
    let file = file(
        "not_yet(`${room.nodes.map(|it| it.restarts)}`)",
        "at 1050ms kill 8002; at 1050ms restart 8002",
    );
    assert_eq!(
        hint(&file, LOG),
        rejection("When the time is over: [0, 1, 0]")
    );
}

#[test]
fn a_script_that_passes_every_room_in_silence_gets_a_warning() {
    let is_warned = |file: &str, scope| {
        let mut grading = Grading::new(&Exercise::read(file).expect(file), LOG, scope);
        while !grading.advance(u64::MAX) {}
        grading
            .judge_warning()
            .is_some_and(|it| it.contains("without sending a message"))
    };
    let quiet = file("right()", "loss 1%");
    let two_steps =
        quiet.clone() + "# step: B\n# room: Busy, within 2 s -> request 8001 7\n# room seeds: 1";

    assert!(is_warned(&quiet, Scope::All));
    assert!(is_warned(&quiet, Scope::UpTo(0)));
    // The messages with which a node joins are not the script's.
    assert!(is_warned(&file("right()", "new zed join 8001"), Scope::All));

    assert!(!is_warned(&two_steps, Scope::UpTo(0)));
    for file in [
        two_steps,
        quiet.replace("new 3", "new 1"),
        file("right()", "request 8001 7"),
        file("right()", "loss 100%; request 8001 7"),
        file("right()", "request 8001 7; at 2s remove 8001"),
        file("wrong(\"no\")", "loss 1%"),
    ] {
        assert!(!is_warned(&file, Scope::All), "{file}");
    }
}
