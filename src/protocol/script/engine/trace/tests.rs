//! Tests of traces, also of scripts that are rewritten without a change of meaning.

use rhai::Map;

use super::*;
use crate::base::rng::mix;
use crate::protocol::script::Tokens;
use crate::test_support::{at, cases, played};

const SOURCE: &str = "fn on_timer() {
    // if in a comment
    for n in [1, 2, 3] {
        if n == 2 || (if n == 9 { true } else { false }) { continue; }
        this.sum = (this.sum ?? 0) + switch n { 3 if #{ a: n }.a > 2 => 30, _ => n };
    }
    if this.sum > 99 { send(\"8002\", \"if\"); }
}";

/// Calls `on_timer`. Returns `this.sum` afterwards, and the recorded calls.
fn sum_and_calls(program: &Program) -> (i64, Vec<Call>) {
    let mut state = Dynamic::from_map(Map::new());
    let calls = program.record_calls(|| {
        let (_, result) = program.call("on_timer", Vec::new(), &mut state, CallState::default());
        assert_eq!(result, Ok(()));
    });
    (to_json(&state)["sum"].as_i64().expect("a sum"), calls)
}

#[test]
fn a_trace_has_conditions_and_writes_in_order() {
    let program = Program::compile("mine", SOURCE).expect("a script");
    let (_, calls) = sum_and_calls(&program);
    let trace = program.trace(&calls[0]);
    let true_lines = trace
        .conditions()
        .filter(|(_, it)| it.is_true)
        .map(|(_, it)| it.line);
    assert_eq!(
        (Vec::from_iter(true_lines), trace.conditions().count()),
        (vec![4, 5], 7)
    );
    let writes = program.writes(&calls[0], &trace).into_iter();
    let writes = writes.map(|it| (trace.events[it.event_index].line(), it.after));
    assert_eq!(Vec::from_iter(writes), [(5, 1.into()), (5, 31.into())]);
    assert_eq!(
        (trace.sends, &trace.state_after["sum"]),
        (vec![], &31.into())
    );
}

#[test]
fn a_condition_is_reversed_only_where_it_has_that_result() {
    let program = Program::compile("mine", SOURCE).expect("a script");
    let (plain_sum, calls) = sum_and_calls(&program);
    let trace = program.trace(&calls[0]);
    let (_, condition) = trace
        .conditions()
        .find(|(_, it)| it.is_true)
        .expect("n is 2");
    let (reversed_sum, _) = program.with_reversed_condition(condition, || sum_and_calls(&program));
    // Without its `continue`, the second iteration adds 2.
    assert_eq!((reversed_sum, plain_sum), (33, 31));
}

const CONSTRUCTS: &str = r##"fn is_even(n) { if n % 2 == 0 { return true; } false }
fn on_timer() {
    let n = 0; /* a /* nested */ { comment */
    let text = `${if n == 0 { `{` } else { "}" }}` + #"a " {"#;
    if n > 0 { } else if (n + 1) * 2 == 2 { n += 1; }
    while n < 2 { n += 1; }
    do { n += 1; } until n == 3;
    loop { if !is_even(n) { break; } }
    switch n > 9 { true => { return; } _ => () }
    for item in if n == 3 { [n] } else { [] } {
        switch item { 1 | 2 => return, 3 if text == "" => (), 3..9 => continue, _ => { n = 50; } }
        n += 1;
    }
    for item in [] { n += item; }
    this.rows = #{ low: 1, high: 4 };
    this.rows.retain(|key, item| {
        item > n
    });
    this.sum = if [1].some(|item| item == n || false) {
        0
    } else {
        n
    };
}"##;

fn traced(code: &str) -> (Program, Call, CallTrace) {
    let program = Program::compile("mine", code).expect(code);
    let call = sum_and_calls(&program).1.remove(0);
    let trace = program.trace(&call);
    (program, call, trace)
}

#[test]
fn every_construct_reports_its_whole_condition() {
    let (program, call, trace) = traced(CONSTRUCTS);
    let tokens = Tokens::new(CONSTRUCTS);
    let conditions = trace
        .conditions()
        .map(|(_, it)| (tokens.source_text(it.start..it.end), it.is_true));
    let closure = "|key, item| {\n        item > n\n    }";
    assert_eq!(
        Vec::from_iter(conditions),
        [
            ("if n == 0", true),
            ("if n > 0", false),
            ("if (n + 1) * 2 == 2", true),
            ("while n < 2", true),
            ("while n < 2", false),
            ("until n == 3", true),
            ("if n % 2 == 0", false),
            ("if !is_even(n)", true),
            ("switch n > 9", false),
            ("if n == 3", true),
            ("if text == \"\"", false),
            ("1 | 2", false),
            ("3..9", true),
            (closure, true),
            (closure, false),
            ("|item| item == n || false", false),
            ("if [1].some(|item| item == n || false)", false),
        ]
    );

    let empty_loops = trace
        .events
        .iter()
        .filter(|it| matches!(it, TraceEvent::EmptyLoop { .. }));
    assert_eq!(Vec::from_iter(empty_loops.map(TraceEvent::line)), [14]);
    let writes = program
        .writes(&call, &trace)
        .into_iter()
        .map(|it| format!("{} {}", it.line, it.path.join(".")));
    assert_eq!(Vec::from_iter(writes), ["15 rows", "16 rows.low", "19 sum"]);
    let lines = program.executed_lines(&call);
    assert_eq!(
        Vec::from_iter((1..=22).filter(|it| !lines.contains(it))),
        [12, 13, 18, 20, 21]
    );
}

#[test]
fn a_reversed_case_is_taken_or_left_to_the_default() {
    let (program, _, trace) =
        traced("fn on_timer() { this.sum = switch 2 { 1 => 10, 2 => 20, _ => 30 }; }");
    let sums = trace
        .conditions()
        .map(|(_, it)| program.with_reversed_condition(it, || sum_and_calls(&program).0));
    assert_eq!(Vec::from_iter(sums), [10, 30]);
}

#[test]
fn a_loop_whose_end_is_reversed_gets_one_more_pass() {
    for body in [
        "while this.sum < 2 { this.sum += 1; }",
        "do { this.sum += 1; } until this.sum >= 2;",
    ] {
        let (program, _, trace) = traced(&format!("fn on_timer() {{ this.sum = 0; {body} }}"));
        let (_, end) = trace.conditions().next_back().expect(body);
        assert_eq!(
            program.with_reversed_condition(end, || sum_and_calls(&program).0),
            3
        );
    }
}

#[test]
fn an_incomplete_trace_has_the_true_outcome_and_no_events() {
    for code in [
        "fn depth(n) { if n == 0 { 0 } else { 1 + depth(n - 1) } } fn on_timer() { this.sum = depth(25); }",
        "fn on_timer() { let text = \"\"; text.pad(90000, 'x'); for n in 0..400 { let copy = text; } this.sum = 25; }",
    ] {
        let (_, _, trace) = traced(code);
        assert_eq!(
            (trace.events.len(), &trace.state_after["sum"]),
            (0, &25.into()),
            "{code}"
        );
    }
}

/// Returns a script with the same tokens, but other spaces, comments and names of variables.
fn rewritten(code: &str, seed: u64) -> String {
    const GAPS: [&str; 8] = [
        " ",
        " ",
        " ",
        "\n",
        "\r\n\t",
        " // if x { \"\n",
        " /* } é /* let */ ` */ ",
        "\n\n",
    ];
    let tokens = Tokens::new(code);
    let is_renamed = |name: &str| {
        tokens
            .all
            .windows(2)
            .any(|it| matches!(it[0].text, "let" | "for") && it[1].text == name)
    };

    let mut text = String::new();
    for (index, token) in tokens.all.iter().enumerate() {
        text += token.text;
        let is_variable = !matches!(tokens.text_before(index), "." | "?.")
            && !matches!(tokens.text(index + 1), ":" | "(");
        if token.is_name() && is_variable && is_renamed(token.text) {
            text += "_if";
        }
        // Rhai takes `!in` and `()` for one token each.
        let is_at_text = tokens.is_brace_in_text(index + usize::from(token.text != "}"))
            && (token.text == "}" || token.text.ends_with('$'));
        if !is_at_text && token.text != "!" && (token.text, tokens.text(index + 1)) != ("(", ")") {
            text += GAPS[(mix(mix(seed) ^ index as u64) % GAPS.len() as u64) as usize];
        }
    }
    text
}

/// Returns the events of a call by their tokens and values, without lines and names.
fn meaning(program: &Program, call: &Call) -> Vec<String> {
    let trace = program.trace(call);
    let plain = program.repeat(call);
    assert_eq!(
        (&trace.state_after, trace.sends.len()),
        (&to_json(&plain.state), plain.effects.sent.len())
    );
    assert!(!trace.events.is_empty(), "{}", program.source());

    let events = trace.events.into_iter().filter_map(|event| match event {
        TraceEvent::Line(_) => None,
        TraceEvent::Condition(it) => Some(format!("{:?}", ConditionResult { line: 0, ..it })),
        TraceEvent::EmptyLoop { keyword, .. } => Some(format!("no items at {keyword}")),
        TraceEvent::Variable { value, binding, .. } => Some(format!("{binding:?} {value}")),
        TraceEvent::Return {
            function, value, ..
        } => Some(format!("{function} returns {value}")),
    });
    events.collect()
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_rewritten_script_has_the_same_expressions_and_results() {
    for code in [
        CONSTRUCTS,
        include_str!("../../../../../protocols/thrifty.rhai"),
        include_str!("../../../../../protocols/anti-entropy.rhai"),
        include_str!("../../../../../protocols/heartbeat.rhai"),
        include_str!("../../../../../protocols/plumtree.rhai"),
        include_str!("../../../../../protocols/scuttlebutt.rhai"),
        include_str!("../../../../../protocols/swim.rhai"),
    ] {
        let mut run = played(&format!(
            "set gossip 1s; loss 20%\nscript mine\n```\n{code}\n```\nnew 3"
        ));
        let program = Rc::clone(run.script().expect(code));
        let calls = program.record_calls(|| {
            run.run_until(at(3_000), u64::MAX);
        });
        let expected = Vec::from_iter(calls.iter().map(|call| meaning(&program, call)));
        assert!(calls.len() > 5, "{code}");

        for seed in 0..cases(6, 40) {
            let code = rewritten(code, seed);
            let other = Program::compile("mine", &code).expect(&code);
            for (call, expected) in calls.iter().zip(&expected) {
                assert_eq!(meaning(&other, call), *expected, "{code}");
            }
        }
    }
}
