use super::*;
use crate::analysis::detection::Absences;
use crate::analysis::measures::{MeasureId, Values};
use crate::analysis::question::script::describe;
use crate::command::{Command, Statement, parse};
use crate::protocol::script::Program;
use crate::test_support::{at, give, played};

/// Each round a node tells all peers its map, of which they keep the highest number for each key.
const GOSSIP: &str = "fn on_start(book) { this.map = #{}; }
    fn on_timer() { for peer in this.peers { send(peer, this.map); } }
    fn on_message(m, from) { for key in m.keys() { this.map[key] = max(this.map[key] ?? 0, m[key]); } }";
const SET: &str = "const QUESTION = \"set\"; fn on_request(r) { this.map[`${r.value}`] = r.value; } fn answer() { this.map.values() }";
const SUM: &str = "const QUESTION = \"sum\"; fn on_request(r) { this.map[this.port] = (this.map[this.port] ?? 0) + r.value; }
    fn answer() { this.map.values().reduce(|sum, n| sum + n, 0) }";
const SAME: &str = "const QUESTION = \"same\"; fn on_request(r) { this.map.top = r.value; } fn answer() { this.map.top }";
const MEMBERS: &str = "const QUESTION = \"members\"; fn on_start(book) { this.heard = #{}; }
    fn on_timer() { for peer in this.peers { send(peer, #{}); } }
    fn on_message(m, from) { this.heard[from] = now(); }
    fn answer() { this.heard.keys().filter(|port| now() - this.heard[port] < 2500) }";
const MAX: &str =
    "const QUESTION = \"max\"; fn on_request(r) { this.map.top = max(this.map.top ?? 0, r.value); }
    fn answer() { this.map.top }";
const AVERAGE: &str = include_str!("../../../tests/protocols/mean-table.rhai");
const PUSH_SUM: &str = include_str!("../../../tests/protocols/wrong/mean-plain-push-sum.rhai");
const LEADER: &str = include_str!("../../../tests/protocols/leader.rhai");

fn room(code: &str, then: &str) -> Simulation {
    let code = if code.contains("on_start") {
        code.to_owned()
    } else {
        format!("{code}\n{GOSSIP}")
    };
    let script = Command::Script {
        name: "mine".into(),
        text: code,
    };
    played(&format!(
        "latency 50ms\nset gossip 1s\nprotocol flooding over everyone\nnew ada\nnew bob\nnew cyd\n{script}\n{then}"
    ))
}

fn judged(code: &str, then: &str) -> String {
    let run = room(code, then);
    match run.judge().expect("a question") {
        Judgement::AllRight => "right".to_owned(),
        Judgement::Wrong(wrong) => describe(&run, &wrong),
        Judgement::Bug(wrong) => format!("bug: {}", describe(&run, &wrong)),
        Judgement::Mistake(found) => format!("mistake: {}", found.mistake.sentence),
    }
}

#[test]
fn a_crash_and_a_newcomer_change_a_maximum_an_average_and_a_leader() {
    let answering = |question: &str, value: &str| {
        format!(
            "const QUESTION = \"{question}\"; fn on_start(book) {{}} fn on_request(r) {{}} fn answer() {{ {value} }}"
        )
    };
    for (code, then, verdict) in [
        (MAX, "request ada 9; request bob 4; run 2s", "right"),
        (
            MAX,
            "request ada 4; request bob 9; run 1ms",
            "ada answers 4, but the highest request is 9",
        ),
        (
            MAX,
            "request ada 4; request bob 9; kill bob; run 2s",
            "right",
        ),
        (
            MAX,
            "request bob 9; run 2s; kill bob; new dee; run 1ms",
            "dee answers 0, but the highest request is 9",
        ),
        (
            &answering("max", "5"),
            "request ada 4; run 1ms",
            "bug: ada has the value 5, which nobody has requested",
        ),
        (AVERAGE, "request ada 4; request ada 3; run 3s", "right"),
        (
            AVERAGE,
            "request ada 6; run 3s; kill bob; run 1s",
            "ada answers 2, but the average is 3",
        ),
        (
            AVERAGE,
            "request ada 6; run 3s; kill ada; run 1s",
            "bob answers 2, but the average is 0",
        ),
        (
            AVERAGE,
            "request ada 6; run 3s; new dee; run 1ms",
            "ada answers 2, but the average is 1.5",
        ),
        (
            AVERAGE,
            "request ada 6; run 3s; kill bob; new dee; run 9s",
            "right",
        ),
        (PUSH_SUM, "request ada 7; run 30s", "right"),
        (
            &answering("average", "100.9"),
            "request ada 300; run 1ms",
            "right",
        ),
        (
            &answering("average", "101.1"),
            "request ada 300; run 1ms",
            "ada answers 101.1, but the average is 100",
        ),
        (LEADER, "run 2s", "right"),
        (LEADER, "run 1ms", "bob names bob, but ada names ada"),
        (
            LEADER,
            "run 2s; kill cyd; run 1s",
            "ada still names cyd, who is dead",
        ),
        (
            LEADER,
            "run 2s; freeze cyd; run 1s",
            "ada still names cyd, who is frozen",
        ),
        (LEADER, "run 2s; freeze cyd; run 7s", "right"),
        (&answering("leader", "()"), "run 1ms", "ada names no leader"),
        (
            &answering("average", "1.0 / 0"),
            "run 1ms",
            "mistake: the function answer has to return a number, and it returned infinity; is something divided by 0?",
        ),
        (
            &answering("same", "[sqrt(-1)]"),
            "run 1ms",
            "mistake: the function answer has to return a value that can be compared, and it returned NaN; is something divided by 0?",
        ),
        (
            &answering("same", r#"if this.port == "8001" { 0 } else { 0.0 }"#),
            "run 1ms",
            "right",
        ),
    ] {
        assert_eq!(judged(code, then), verdict, "{then}: {code}");
    }
}

#[test]
fn a_message_with_infinity_is_a_mistake() {
    let run = room(
        "fn on_start(book) { send(random_peer(), #{ shares: [1 / 0.0] }); }",
        "run 1s",
    );
    let sentence = run.latest_error().cloned().expect("a mistake").sentence;
    assert!(
        sentence.starts_with("this message has infinity"),
        "{sentence}"
    );
}

#[test]
fn a_later_question_without_an_answer_and_an_average_without_fractions_are_warnings() {
    for (code, warning) in [
        ("const QUESTION = \"leader\";", "needs fn answer()"),
        (
            "const QUESTION = \"average\"; fn answer() { 7 / 2 }",
            "7 / 2 is 3",
        ),
    ] {
        let program = Program::compile("mine", code).expect(code);
        assert!(program.warnings()[0].sentence.contains(warning), "{code}");
    }
    assert_eq!(
        Program::compile("mine", PUSH_SUM)
            .expect("a script")
            .warnings(),
        []
    );
}

#[test]
fn each_question_has_its_truth() {
    for (code, then, verdict) in [
        (SET, "request ada 7; run 2s", "right"),
        (
            SET,
            "isolate ada; request ada 7; request ada; run 2s",
            "bob lacks the values 7 and 8",
        ),
        (
            &SET.replace("= r.value", "= 9"),
            "request cyd 7; run 1ms",
            "bug: cyd has the value 9, which nobody has requested",
        ),
        (SUM, "request all 2; run 2s", "right"),
        (
            SUM,
            "request all 2; run 1ms",
            "ada answers 2, but the sum is 6",
        ),
        (
            &SUM.replace("?? 0", "?? 1"),
            "request bob 2; run 1ms",
            "bug: bob answers 3, but the requests add up to only 2",
        ),
        (SAME, "run 1s", "right"),
        (
            SAME,
            "request bob 4; run 1ms",
            "ada answers (), but bob answers 4",
        ),
        (SAME, "request bob 4; request cyd 5; run 2s", "right"),
        (
            &SAME.replace("this.map.top }", "0 }"),
            "request bob 4; run 2s",
            "ada still answers 0, as before the first request",
        ),
        (
            MEMBERS,
            "run 1ms",
            "ada does not list bob and cyd, who are alive",
        ),
        (
            MEMBERS,
            "run 2s; kill cyd; run 1s",
            "ada still lists cyd, who is dead",
        ),
        (MEMBERS, "run 2s; freeze cyd; run 3s", "right"),
        (
            &SET.replace("values()", "len()"),
            "run 1ms",
            "mistake: the function answer has to return a list of numbers, and it returned 0",
        ),
    ] {
        assert_eq!(judged(code, &then.replace("; ", "\n")), verdict, "{then}");
    }
}

#[test]
fn a_newcomer_gets_only_the_messages_of_the_script() {
    let script = Command::Script {
        name: "mine".into(),
        text: format!("{SUM}\n{GOSSIP}"),
    };
    let run = played(&format!(
        "set gossip 1s\nnew 3\n{script}\nrequest 8001 7; run 2s; new 1; run 4s"
    ));
    assert_eq!(
        (run.mistakes(), run.judge()),
        (0, Some(Judgement::AllRight))
    );
}

#[test]
fn a_request_is_lost_only_if_no_survivor_has_it() {
    for (code, then, verdict) in [
        (SET, "run 1s; request ada 7; kill ada; run 2s", "right"),
        (
            SET,
            "isolate cyd; request ada 7; run 2s; kill ada",
            "cyd lacks the value 7",
        ),
        (
            SET,
            "isolate cyd; request ada 7; run 2s; kill ada; kill bob",
            "right",
        ),
        (
            SUM,
            "run 1s; request ada 7; request bob 2; remove ada; run 2s",
            "right",
        ),
        (
            SUM,
            "request ada 7; run 2s; kill ada; restart ada; request ada 5; run 3s",
            "ada answers 7, but the sum is 12",
        ),
        (SAME, "run 1s; request ada 7; kill ada; run 2s", "right"),
    ] {
        assert_eq!(judged(code, &then.replace("; ", "\n")), verdict, "{then}");
    }
}

#[test]
fn a_request_counts_once_the_node_has_taken_it() {
    let mut run = room(
        SUM,
        "run 1s\nfreeze ada\nfreeze bob\nrequest ada 7\nrequest bob 1\nrun 1s\nkill bob",
    );
    assert!(run.requests().taken().is_empty() && run.expects_requests());
    give(&mut run, "thaw ada");
    run.run_until(at(2_001), u64::MAX);
    assert_eq!((run.requests().sum, run.expects_requests()), (7, false));
}

#[test]
fn a_schedule_gives_its_requests_and_ends() {
    let run = room(SET, "requests 50/s for 1s\nrun until converged");
    let taken = run.requests().taken();
    assert_eq!(run.requests().values, Vec::from_iter(1..=50));
    assert_eq!((taken[0].at, taken[49].at), (at(20), at(1_000)));
    assert!(
        run.members()
            .ids()
            .iter()
            .all(|node| taken.iter().any(|request| request.node == *node))
    );
    assert!(run.schedules().all().is_empty() && run.now() <= at(2_050));
    assert_eq!(run.judge(), Some(Judgement::AllRight));
}

#[test]
fn requests_that_make_no_sense_are_refused() {
    for (code, line, why) in [
        (
            SET,
            "request bob 7",
            "7 was requested before; each value of a set is new, like 8",
        ),
        (
            SET,
            "request all 9",
            "each value of a set is new; name one node",
        ),
        (SET, "request cyd", "cyd is dead"),
        (
            SUM,
            "request ada 0",
            "a request for a sum is a positive number",
        ),
        (
            MEMBERS,
            "requests 1/s",
            "the question \"members\" has no requests",
        ),
        (
            &SET.replace("on_request", "take"),
            "request ada",
            "the script takes no requests",
        ),
        (
            &SET.replace("\"set\"", "\"sett\""),
            "requests 1/s",
            concat!(
                r#"requests need a question: QUESTION is "sett", but has to be "members", "set", "sum", "same", "#,
                r#""average", "max" or "leader"; did you mean "set"? (line"#
            ),
        ),
        (
            &SET.replace("QUESTION", "Queston"),
            "request ada",
            "requests need a question: Queston names no question; write const QUESTION",
        ),
        (
            &SET.replace("QUESTION", "OTHER"),
            "request ada",
            "requests need a script with a question",
        ),
    ] {
        let run = room(
            code,
            if code == SET {
                "kill cyd\nrequest ada 7"
            } else {
                ""
            },
        );
        let Statement::Do(command) = parse(line).expect(line).expect(line).line.statement else {
            panic!("{line}")
        };
        let refusal = run.why_not(&command).unwrap_or_default();
        assert!(refusal.starts_with(why), "{line}: {refusal}");
    }
}

#[test]
fn without_a_question_its_names_mean_nothing() {
    let compiled = |code: &str| {
        Program::compile("mine", code).map(|program| (program.question(), program.takes_requests()))
    };
    assert_eq!(
        compiled("const QUESTION = 3; fn on_request(a, b) { } fn answer(m) { }"),
        Ok((None, false))
    );
    assert_eq!(compiled(SUM), Ok((Some(Question::Sum), true)));
    for (code, why) in [
        (
            "const QUESTION = \"sum\";",
            "a script with this question needs fn answer(), which returns a whole number",
        ),
        (
            &SUM.replace("(r)", "(r, s)"),
            "write it as fn on_request(request)",
        ),
    ] {
        assert_eq!(compiled(code).expect_err(code).sentence, why);
    }
}

#[test]
fn answers_leave_no_trace_in_the_run() {
    let events = |code: &str| {
        room(code, "request ada 7\nrun 3s")
            .journal()
            .entries()
            .filter(|entry| entry.what.line().is_none())
            .cloned()
            .collect::<Vec<_>>()
    };
    let meddling = SET.replace(
        "{ this.map.values() }",
        "{ print(random(9)); new_id(); let all = this.map.values(); this.map = #{}; all }",
    );
    assert_eq!(events(&meddling), events(SET));
    assert_eq!(judged(&meddling, "request ada 7\nrun 3s"), "right");
}

#[test]
fn a_script_for_members_is_measured_as_a_detector_however_time_passes() {
    let whole = room(MEMBERS, "run 3s\nkill cyd\nrun 4s");
    let mut sliced = room(MEMBERS, "run 3s\nkill cyd");
    for millis in (3_007..=7_000).step_by(33) {
        sliced.run_until(at(millis), u64::MAX);
        sliced.judge();
    }
    assert!(whole.journal().entries().eq(sliced.journal().entries()));
    assert_eq!(whole.fingerprint(), sliced.fingerprint());
    let mut absences = Absences::default();
    absences.read(&whole);
    let values = Values::of(&whole, &absences, None);
    let detected = values
        .value(MeasureId::AllDetected)
        .expect("all have noticed");
    assert!((1_500_000..=2_700_000).contains(&detected), "{detected}");
    assert_eq!(values.value(MeasureId::Agreed), Some(3_000_000 + detected));
    assert_eq!(values.value(MeasureId::FalseAlarms), Some(0));
}

#[test]
fn the_polls_keep_the_first_mistake_and_the_first_bug() {
    let run = room(
        &SUM.replace(
            "fn answer() {",
            "fn answer() { if now() == 300 { return 1; } if now() == 500 { throw 0; }",
        ),
        "run 1s",
    );
    assert_eq!(
        run.first_bug().map(|(at, wrong)| (*at, wrong.flaw.clone())),
        Some((at(300), Flaw::TooHigh { requested: 0 }))
    );
    assert_eq!(run.answer_mistake().map(|found| found.at), Some(at(500)));
    assert_eq!(run.judge(), Some(Judgement::AllRight));
}
