//! Tests of the search in scripts that name their question.

use super::{bug_in, check_scenario, run_as_random};
use crate::protocol::Question;
use crate::search::*;

/// A right counter. Its `this.rounds` is a field that messages change and that must not be blamed.
const COUNTER: &str = r#"const QUESTION = "sum";
fn on_start(book) { this.counts = #{}; this.rounds = 0; }
fn on_request(request) { this.counts[this.port] = (this.counts[this.port] ?? 0) + request.value; }
fn on_timer() { for peer in this.peers { send(peer, #{ kind: "counts", counts: this.counts }); } }
fn on_message(m, from) {
    this.rounds += 1;
    for port in m.counts.keys() { this.counts[port] = max(this.counts[port] ?? 0, m.counts[port]); }
}
fn answer() { this.counts.values().reduce(|sum, count| sum + count, 0) }"#;

/// A right failure detector, whose nodes join through the first.
const HEARTBEATS: &str = r#"const QUESTION = "members";
fn on_start(book) { this.beats = #{}; this.heard = #{}; }
fn on_timer() {
    this.beats[this.port] = now();
    this.heard[this.port] = now();
    let others = this.answer().filter(|port| port != this.port);
    if others.is_empty() && this.port != "8001" { others = ["8001"]; }
    for port in others { send(port, #{ kind: "beats", beats: this.beats }); }
}
fn on_message(m, from) {
    for port in m.beats.keys() {
        if m.beats[port] <= (this.beats[port] ?? -1) { continue; }
        this.beats[port] = m.beats[port];
        this.heard[port] = now();
    }
}
fn answer() { this.heard.keys().filter(|port| now() - this.heard[port] < 9000) }"#;

fn finished_search(code: &str, faults: Faults, runs: u64) -> Search {
    Search::of_script(code, faults, runs, Seed(1))
        .expect("a script")
        .run_to_end()
}

#[track_caller]
fn replaced(code: &str, from: &str, to: &str) -> String {
    assert!(code.contains(from), "{from}");
    code.replace(from, to)
}

#[test]
fn the_usual_faults_depend_on_the_question() {
    let usual_faults_text = |question| Faults::default().resolved(question).to_string();
    assert_eq!(
        usual_faults_text(None),
        "loss,duplicate,reorder,partition,freeze,restart"
    );
    assert_eq!(
        usual_faults_text(Some(Question::Sum)),
        "loss,duplicate,reorder,partition,freeze"
    );
    assert_eq!(
        usual_faults_text(Some(Question::Members)),
        "loss,duplicate,reorder,crash,join"
    );
    let all = Faults::parse("all")
        .expect("all")
        .resolved(Some(Question::Set));
    assert_eq!(all.to_string(), Faults::NAMES.join(","));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn right_solutions_pass_after_requests_crashes_and_joins() {
    let Search { bug, tried, .. } = finished_search(COUNTER, Faults::default(), 20);
    assert!(
        bug.is_none() && tried.is_conclusive() && tried.requests >= 20,
        "{bug:?}"
    );
    let Search { bug, tried, .. } = finished_search(HEARTBEATS, Faults::default(), 20);
    assert_eq!(bug.map(|bug| bug.to_string()), None);
    assert_eq!(tried.unclear, 0, "a node may also join after a crash");
    let summary = tried.to_string();
    assert!(
        tried.is_conclusive() && summary.contains(" crashes") && summary.contains(" that joined"),
        "{summary}"
    );
}

#[test]
fn the_first_node_crashes_only_when_the_others_no_longer_need_it() {
    let accepted = |scenario| run_as_random(HEARTBEATS, scenario).0.command_acceptances;
    assert_eq!(accepted("new 3; kill 8001"), [true, true, false]);
    assert_eq!(
        accepted("new 3; at 9s kill 8001; at 10s new late"),
        [true, true, true, false]
    );
}

#[test]
fn a_sum_that_is_too_high_is_a_bug_at_once_with_the_line_that_adds() {
    let double_counting = replaced(
        COUNTER,
        "max(this.counts[port] ?? 0, m.counts[port])",
        "(this.counts[port] ?? 0) + m.counts[port]",
    );
    let bug = bug_in(&double_counting, "new 2; request 8001 7");
    assert_eq!(
        (bug.kind, bug.line),
        (BugKind::ImpossibleAnswer, Some(7)),
        "{bug}"
    );
    assert!(
        bug.to_string()
            .contains("answers 14, but the requests add up to only 7"),
        "{bug}"
    );
}

#[test]
#[ignore = "slow"]
fn a_value_that_is_sent_only_once_is_found_and_no_line_is_blamed() {
    let sends_once = r#"const QUESTION = "set";
        fn on_start(book) { this.values = []; }
        fn on_request(request) { this.add(request.value); }
        fn on_message(m, from) { if m.value !in this.values { this.add(m.value); } }
        fn add(value) { this.values.push(value); for peer in this.peers { send(peer, #{ kind: "value", value: value }); } }
        fn answer() { this.values }"#;
    let bug = finished_search(sends_once, Faults::parse("loss").expect("loss"), 50)
        .bug
        .expect("a bug");
    assert_eq!(
        (bug.kind, bug.nodes, bug.line),
        (BugKind::WrongAnswers, 2, None),
        "{bug}"
    );
    let explanation = bug.to_string();
    assert!(
        explanation.contains("the message is lost") && explanation.contains(" lacks the value "),
        "{explanation}"
    );
    assert_eq!(
        Search::of_single_run(&bug.scenario)
            .and_then(Search::find_bug)
            .map(|rechecked_bug| rechecked_bug.map(|bug| bug.kind)),
        Ok(Some(bug.kind))
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_dead_member_that_comes_back_is_explained_with_the_line_that_takes_it_in() {
    let expiry_code = "this.heard[this.port] = now();
    for port in this.heard.keys() { if now() - this.heard[port] >= 9000 { this.heard.remove(port); this.beats.remove(port); } }";
    let resurrecting = replaced(HEARTBEATS, "this.heard[this.port] = now();", expiry_code);
    // The others hear the last heartbeat at different times, and so take turns in forgetting it.
    let bug = bug_in(
        &resurrecting,
        "set gossip 1s; new 3; at 5s cut 8003 -> 8002; at 5s cut 8001 -> 8002; at 9s kill 8003; at 12s heal",
    );
    assert_eq!(
        (bug.kind, bug.line),
        (BugKind::WrongAnswers, Some(13)),
        "{bug}"
    );
    assert!(
        bug.to_string().contains("takes Alba for alive again"),
        "{bug}"
    );
}

#[test]
fn the_line_that_first_lists_a_dead_member_is_not_blamed() {
    let no_timeout = replaced(HEARTBEATS, "now() - this.heard[port] < 9000", "true");
    let bug = bug_in(
        &no_timeout,
        "set gossip 1s; new 2; message 1..9 of 8002 -> 8001 delay 3s; at 2s kill 8002",
    );
    assert_eq!(bug.line, Some(17), "{bug}");
    assert!(!bug.to_string().contains("again"), "{bug}");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_timeout_that_is_too_short_is_explained_as_flapping() {
    let code = HEARTBEATS.replace("this.answer().filter", "this.heard.keys().filter");
    for timeout in ["700", "850"] {
        let explanation =
            bug_in(&replaced(&code, "9000", timeout), "set gossip 1s; new 2").to_string();
        assert!(
            explanation.contains("for dead again and again") && !explanation.contains("no message"),
            "{explanation}"
        );
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_rounds_of_a_script_with_a_question_keep_their_length() {
    let bug = finished_search(&replaced(HEARTBEATS, "9000", "700"), Faults::default(), 5)
        .bug
        .expect("a bug");
    assert!(bug.scenario.contains("set gossip 1s"), "{}", bug.scenario);
}

#[test]
fn a_message_without_a_kind_is_shown_with_its_fields_and_equal_times_are_mentioned() {
    let keyed_by_time = r#"const QUESTION = "sum";
        fn on_start(book) { this.added = #{}; }
        fn on_request(request) { this.added[`${now()}`] = request.value; send(this.peers[0], #{ at: now(), add: request.value }); }
        fn on_message(m, from) { this.added[`${m.at}`] = m.add; }
        fn answer() { this.added.values().reduce(|sum, value| sum + value, 0) }"#;
    let scenario =
        "new 2; message 1 of 8001 -> 8002 delay 1s; at 1s request 8001 4; at 1s request 8002 4";
    let explanation = bug_in(keyed_by_time, scenario).to_string();
    for part in [
        "Kiran sends Ivo #{ add: 4, at: 1000 }",
        "Ivo gets the request 4 at the same instant.",
    ] {
        assert!(explanation.contains(part), "{explanation}");
    }
}

#[test]
fn a_mistake_in_the_answer_is_explained_with_its_line() {
    let bug = bug_in(
        &replaced(COUNTER, "sum + count", "sum + count.value"),
        "new 2; request 8001 7",
    );
    assert_eq!((bug.kind, bug.line), (BugKind::Mistake, Some(9)), "{bug}");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn lateness_counts_from_the_end_of_the_last_fault() {
    let delay_scenario = "new 2; request 8001 7; message 1..9 of 8001 -> 8002 delay 5s";
    assert_eq!(
        check_scenario(
            COUNTER,
            &format!("{delay_scenario}\n# expect: no bug within 3s")
        ),
        Ok(None)
    );
    let crash_expecting_no_bug_within = "new 3; at 9s kill 8003\n# expect: no bug within";
    assert_eq!(
        check_scenario(HEARTBEATS, &format!("{crash_expecting_no_bug_within} 12s")),
        Ok(None)
    );
    let bug = bug_in(HEARTBEATS, &format!("{crash_expecting_no_bug_within} 4s"));
    assert_eq!(bug.kind, BugKind::Late);
    assert!(
        bug.to_string()
            .ends_with("still lists Alba, who is dead, 4s after the last fault or request."),
        "{bug}"
    );
    assert!(bug.scenario.ends_with("# expect: no bug within 4s\n"));
    assert!(
        check_scenario(
            HEARTBEATS,
            &format!("{crash_expecting_no_bug_within} reason")
        )
        .is_err_and(|why| why.contains("is no time"))
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_script_that_sends_nothing_or_has_nothing_to_be_judged_by_does_not_pass() {
    let chatty = "fn on_timer() { send(this.peers[0], #{ kind: \"hi\" }); } // books";
    for code in [
        chatty,
        "fn invariant() { true }",
        "const QUESTION = \"same\"; fn answer() { 1 }",
    ] {
        let Search { bug, tried, .. } = finished_search(code, Faults::default(), 5);
        assert!(bug.is_none() && !tried.is_conclusive(), "{code}");
        assert!(
            tried.sentences()[0].contains("const QUESTION = "),
            "{tried}"
        );
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn answers_that_nothing_has_put_to_the_test_do_not_pass() {
    let chatty = "fn on_timer() { send(this.peers[0], #{ kind: \"hi\" }); }";
    for (question, answer) in [("set", "[]"), ("sum", "0"), ("same", "1")] {
        let code = format!("const QUESTION = \"{question}\"; fn answer() {{ {answer} }} {chatty}");
        let Search { bug, tried, .. } = finished_search(&code, Faults::default(), 5);
        assert!(bug.is_none() && !tried.is_conclusive(), "{code}");
        assert!(
            tried.sentences()[0].contains("fn on_request(request)"),
            "{tried}"
        );
    }
    let election = r#"const QUESTION = "same";
        fn on_start(book) { this.leader = this.port; }
        fn on_timer() { for peer in this.peers { send(peer, #{ kind: "leader", leader: this.leader }); } }
        fn on_message(m, from) { if m.leader < this.leader { this.leader = m.leader; } }
        fn answer() { this.leader }"#;
    let Search { bug, tried, .. } = finished_search(election, Faults::default(), 5);
    assert!(bug.is_none() && tried.is_conclusive(), "{tried}");
}

#[test]
#[ignore = "slow"]
fn a_slow_link_shows_a_flood_that_keeps_only_the_first_copy() {
    let scenario =
        "set peers 0; set topology line; new 10; link 8001 8003; latency 1s 8001 <-> 8003";
    let flood = include_str!("../../../tests/protocols/solution.rhai");
    let explanation = bug_in(flood, scenario).to_string();
    assert!(
        explanation.contains("is slow: its messages take 1s.") && explanation.contains("this.seen"),
        "{explanation}"
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_room_with_nobody_running_cannot_be_judged() {
    for code in [HEARTBEATS, COUNTER, PUZZLE_SCRIPT] {
        for expectation in ["", "# expect: no bug within 100ms"] {
            let verdict = check_scenario(code, &format!("new 2; at 5s kill all\n{expectation}"));
            assert!(
                verdict
                    .as_ref()
                    .is_err_and(|why| why.starts_with("cannot tell")),
                "{verdict:?}"
            );
        }
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn an_answer_may_come_back_to_the_first_but_has_to_leave_it() {
    let switch =
        replaced(COUNTER, "\"sum\"", "\"same\"").replace("count, 0)", "count, 0) % 2 == 1");
    let on_and_off = "new 3; at 1s request 8001 3; at 1s request 8001 5";
    assert_eq!(check_scenario(&switch, on_and_off), Ok(None));

    let bug = bug_in(&replaced(&switch, "% 2 == 1", "< 0"), on_and_off);
    assert!(bug.conclusion.contains("still answers false"), "{bug}");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_merge_is_not_blamed_for_keeping_the_value_that_should_spread() {
    let code = "const QUESTION = \"same\";
fn on_start(book) { this.v = 0; }
fn on_request(request) { this.v = request.value; }
fn on_timer() { for p in this.peers { if p > this.port { send(p, #{ v: this.v }); } } }
fn on_message(m, from) { if m.v > this.v { this.v = m.v; } }
fn answer() { this.v }";
    let bug = bug_in(code, "set gossip 1s\nnew 2\nrequest 8002 99");
    let tested = Vec::from_iter(
        bug.explanation()
            .iter()
            .filter(|it| it.contains("If it were")),
    );
    assert!(
        matches!(tested[..], [only] if only.contains("line 4") && only.ends_with("If it were true in that call, both would answer 99.")),
        "{bug}"
    );
    assert_eq!(bug.title(), "The nodes never agree");
    assert!(!bug.to_string().contains("right"), "{bug}");
}

const MAXIMUM: &str = include_str!("../../../tests/protocols/maximum.rhai");
const LEADER: &str = include_str!("../../../tests/protocols/leader.rhai");
const PUSH_SUM: &str = include_str!("../../../tests/protocols/wrong/mean-plain-push-sum.rhai");

#[test]
#[ignore = "slow"]
fn right_scripts_for_a_maximum_an_average_and_a_leader_pass_with_crashes_and_newcomers() {
    let table = include_str!("../../../tests/protocols/mean-table.rhai");
    for code in [MAXIMUM, table, LEADER] {
        let search =
            Search::of_script(code, Faults::parse("crash,join,loss").unwrap(), 1, Seed(1)).unwrap();
        let search = search.with_runs(50..70).run_to_end();
        assert_eq!(search.bug.map(|bug| bug.to_string()), None);
        assert!(
            search.tried.is_conclusive() && search.tried.to_string().contains("crashes"),
            "{}",
            search.tried
        );
    }
}

#[test]
#[ignore = "slow"]
fn plain_push_sum_is_right_until_a_message_takes_its_share_along() {
    let quiet = finished_search(PUSH_SUM, Faults::parse("reorder,freeze").unwrap(), 20);
    assert!(quiet.bug.is_none() && quiet.tried.is_conclusive());

    for (fault, cause) in [("loss", "is gone for good"), ("duplicate", "added twice")] {
        let search = finished_search(PUSH_SUM, Faults::parse(fault).unwrap(), 30);
        let told = search.bug.expect(fault).to_string();
        assert!(
            told.contains("All nodes agree on a wrong number")
                && told.contains(cause)
                && told.contains("weight: "),
            "{told}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn the_search_crashes_the_current_leader() {
    // It falls back to the first node, so only the second crash of a leader shows that it is wrong.
    let once = replaced(
        LEADER,
        "    leader\n",
        "    if this.heard.values().some(|at| now() - at >= 5000) { \"8001\" } else { leader }\n",
    );
    let never = replaced(LEADER, "now() - this.heard[port] < 5000 && ", "");
    for code in [once, never] {
        let bug = finished_search(&code, Faults::parse("crash").unwrap(), 30)
            .bug
            .expect(&code);
        assert!(bug.conclusion.contains("who is dead"), "{bug}");
    }

    let search = Search::of_script(LEADER, Faults::parse("crash").unwrap(), 1, Seed(1)).unwrap();
    let crashes_highest = |number: &u64| {
        let case = search.case(*number);
        case.actions
            .iter()
            .any(|it| it.action == case::CaseAction::Kill(case.node_count - 1))
    };
    assert!((50..70).filter(crashes_highest).count() >= 10);
    assert!((0..200).all(|number| search.case(number).keeps_majority()));
}

#[test]
#[ignore = "slow"]
fn a_leader_has_to_last_and_to_be_replaced_more_than_a_few_times() {
    let takes_turns = "const QUESTION = \"leader\"; fn on_timer() { send(random_peer(), 1); } fn answer() { 8001 + now() / 2000 % 2 }";
    let bug = finished_search(takes_turns, Faults::parse("none").unwrap(), 1)
        .bug
        .expect("a bug");
    assert!(
        bug.conclusion.starts_with("The leader keeps changing"),
        "{bug}"
    );

    let tires = replaced(
        LEADER,
        "fn answer() {",
        "fn answer() { if this.changes > 6 { this.last } else { this.highest() } } fn highest() {",
    );
    let tires = replaced(
        &tires,
        "this.heard = #{};",
        "this.heard = #{}; this.changes = 0;",
    );
    let counting = "fn on_timer() { if this.changes <= 6 && this.last != this.highest() { this.changes += 1; this.last = this.highest(); }";
    let tires = replaced(&tires, "fn on_timer() {", counting);
    assert!(
        finished_search(&tires, Faults::parse("freeze,crash").unwrap(), 60)
            .bug
            .is_some()
    );
}

#[test]
fn a_drawn_room_whose_members_are_not_all_peers_is_not_judged() {
    let (_, verdict) = run_as_random(HEARTBEATS, "set topology line; set peers 0; new 3");
    assert!(matches!(verdict, Verdict::Unjudged), "{verdict:?}");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_search_without_a_bug_names_the_code_and_the_clocks_that_it_has_not_tried() {
    let tried = |code: &str| {
        finished_search(code, Faults::default(), 5)
            .tried
            .to_string()
    };
    let text = tried(COUNTER);
    assert!(
        !text.contains("never ran") && !text.contains("clocks"),
        "{text}"
    );

    for (addition, words) in [
        (
            "if m.kind == \"repair\" {\nthis.counts = #{};\n}",
            "script, line 7 never ran",
        ),
        (
            "if m.kind == \"repair\" { return; }",
            "script, part of line 6 never ran",
        ),
        (
            "for it in [1] {\nif it == 1 { continue; }\nprint(1);\nprint(2);\nbreak;\n}",
            "script, lines 8 to 10 never ran",
        ),
        (
            "switch m.kind {\n\"repair\" => print(1),\n_ => this.rounds += 1,\n}",
            "script, line 7 never ran",
        ),
        ("this.rounds = now();", "Wrong clocks were not tried"),
    ] {
        let text = tried(&replaced(COUNTER, "this.rounds += 1;", addition));
        assert!(text.contains(words), "{addition}: {text}");
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn noting_the_lines_that_run_changes_neither_a_run_nor_its_work() {
    for code in [
        HEARTBEATS,
        PUZZLE_SCRIPT,
        include_str!("../../../protocols/swim.rhai"),
    ] {
        let [plain, noted] = [false, true].map(|notes_reach| {
            let mut run = crate::simulation::Simulation::new(Seed(1));
            if notes_reach {
                run.note_reach_of_scripts();
            }

            let script = Command::Script {
                name: "mine".to_owned(),
                text: code.to_owned(),
            };
            for command in [
                script,
                Command::NewMany {
                    count: 4,
                    join: None,
                },
            ] {
                run.apply(&command).expect(code);
            }
            run.run_until(run.now() + Span::from_secs(30), u64::MAX);
            (run.fingerprint(), run.work())
        });
        assert_eq!(plain, noted, "{code}");
    }
}

#[test]
fn the_explanation_follows_the_message_to_the_node_that_lacks_something() {
    let code = r#"const QUESTION = "same";
fn on_start(book) { this.origins = #{}; }
fn on_request(request) { this.origins[`${request.value}`] = this.port; }
fn on_timer() { for peer in this.peers { send(peer, #{ origins: this.origins }); } }
fn on_message(m, from) {
    for key in m.origins.keys() {
        if m.origins[key] == this.port { continue; }
        this.origins[key] = m.origins[key];
    }
}
fn answer() { this.origins.keys() }"#;
    let restart = "at 4s kill 8001; at 5s restart 8001";
    for commands in [restart, &format!("{restart}; at 8s request 8002 9")] {
        let bug = bug_of_failed_run(code, &format!("new 2; request 8001 7; {commands}"));
        assert_eq!(bug.confirmed_line().map(|(line, _)| line), Some(7), "{bug}");
    }
}

#[test]
fn the_explanation_names_a_peer_that_never_gets_a_message() {
    let code = replaced(COUNTER, "in this.peers", "in this.peers.extract(0, 1)");
    let bug = bug_of_failed_run(&code, "set topology star; new 3; request 8001 7");
    assert!(
        bug.conclusion.contains("Kiran never sends to Alba"),
        "{bug}"
    );
}

fn bug_of_failed_run(code: &str, commands: &str) -> Bug {
    let search = Search::of_failed_run(&format!(
        "set gossip 1s; set peers 0\nscript mine\n```\n{code}\n```\n{commands}"
    ));
    search.expect(commands).run_to_end().bug.expect(commands)
}
