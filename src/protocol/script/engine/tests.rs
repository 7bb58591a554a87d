//! Single calls: hostile ones end at a limit, and all others do what they do in plain Rhai.

use rhai::packages::{
    BasicArrayPackage, BasicMapPackage, CorePackage, LogicPackage, MoreStringPackage, Package as _,
};
use rhai::{Map, OptimizationLevel};

use super::*;
use crate::base::rng::mix;
use crate::protocol::script::language::{CALL_DEPTH_MAX, CLOSURE_PREFIX};

/// Statements that declare `s`, a text of 100,000 bytes, and `a`, a list of 900 small maps. They replace the word `LARGE_S_AND_A` in a
/// case.
const DECLARE_LARGE_S_AND_A: &str =
    r#"let s = ""; s.pad(100000, "x"); let a = []; a.pad(900, #{ k: 1 });"#;

/// Returns the state after a call of `on_timer` with that body, or its mistake. The body can call the helpers `f`, `less` and `grow`. The
/// stack is as small as that of the page.
fn run_body(body: &str) -> Result<String, String> {
    let source = format!(
        "fn f(a, b) {{ }} fn less(a, b) {{ a < b }} fn grow() {{ this.push(1); }}\nfn on_timer() {{ {body} }}"
    );
    let call = move || {
        let program = Program::compile("mine", &source).map_err(|mistake| mistake.sentence)?;
        let mut state = Dynamic::from(Map::new());
        let (call_state, result) =
            program.call("on_timer", Vec::new(), &mut state, CallState::default());
        assert!(
            call_state.work <= meter::CALL_WORK_MAX + LIMIT_ERROR_WORK + CALL_WORK,
            "{source}"
        );
        result
            .map(|()| state.to_string())
            .map_err(|mistake| mistake.sentence)
    };
    let thread = std::thread::Builder::new().stack_size(1 << 20).spawn(call);
    let joined = thread.expect("a thread").join();
    joined.unwrap_or_else(|_| panic!("it panics: {body}"))
}

/// Like [`run_body`], in Rhai without probes and replacements.
fn run_in_plain_rhai(body: &str) -> Option<String> {
    let mut engine = Engine::new_raw();
    engine.set_optimization_level(OptimizationLevel::None);
    engine.set_max_expr_depths(NESTING_MAX, NESTING_MAX);
    engine.set_max_call_levels(CALL_DEPTH_MAX);
    CorePackage::new().register_into_engine(&mut engine);
    LogicPackage::new().register_into_engine(&mut engine);
    BasicArrayPackage::new().register_into_engine(&mut engine);
    BasicMapPackage::new().register_into_engine(&mut engine);
    MoreStringPackage::new().register_into_engine(&mut engine);
    let source = format!(
        "fn f(a, b) {{ }} fn less(a, b) {{ a < b }} fn grow() {{ this.push(1); }}
        fn on_timer() {{ {body} }} let state = #{{}}; state.on_timer(); state"
    );
    engine
        .eval::<Dynamic>(&source)
        .ok()
        .map(|state| state.to_string())
}

#[test]
#[ignore = "slow"]
fn hostile_calls_name_the_limit() {
    const TOO_MUCH_WORK: &str = "the work of 8 million steps";
    const TOO_MUCH_COPIED: &str = "copies more than 128 MB";
    const VALUE_TOO_LARGE: &str = "larger than 8 MB";
    const NESTED_TOO_DEEP: &str = "nested more than 100 deep";
    const TOO_MANY_ITEMS: &str = "more than 50,000 items";
    const TEXT_TOO_LONG: &str = "longer than 100 kB";
    // Each constant holds the one before it twice.
    let doubling_constants = (1..60).map(|n| format!("const c{n} = [c{0}, c{0}];", n - 1));
    let huge_constant = format!(
        "const c0 = [1]; {} this.c = c59;",
        doubling_constants.collect::<String>()
    );
    let recursion_in_brackets = format!("{}this.on_timer(){};", "[".repeat(17), "]".repeat(17));
    let long_sum = format!("this.a = this.b{};", " + 1".repeat(3_000));
    let long_chain = format!("this{};", ".a".repeat(6_000));
    let mut failures = Vec::new();
    for (body, expected_message) in [
        (
            r#"let p = Fn("f"); for i in 0..60 { p = Fn("f").curry(p, p); }"#,
            VALUE_TOO_LARGE,
        ),
        (
            r#"this.p = Fn("f"); loop { this.p = curry(this.p, this.p); }"#,
            VALUE_TOO_LARGE,
        ),
        (
            r#"let p = Fn("f"); loop { p = Fn("f").curry(p); }"#,
            NESTED_TOO_DEEP,
        ),
        (
            r#"LARGE_S_AND_A let b = []; b.pad(900, 0); b.map(Fn("extract").curry(a));"#,
            TOO_MUCH_COPIED,
        ),
        (
            r#"LARGE_S_AND_A let p = Fn("f").curry(a); loop { a.map(p); }"#,
            TOO_MUCH_COPIED,
        ),
        (r#"let s = "ab"; s.pad(50, "");"#, "pad cannot fill"),
        (
            "let a = []; a.pad(9223372036854775807, [1, 2]);",
            TOO_MANY_ITEMS,
        ),
        (r#"LARGE_S_AND_A s.replace("", s);"#, TEXT_TOO_LONG),
        ("LARGE_S_AND_A s.replace('x', s);", TEXT_TOO_LONG),
        (
            "LARGE_S_AND_A let m = #{}; m[s] = 1; let b = []; b.pad(400, m); this.b = b;",
            VALUE_TOO_LARGE,
        ),
        (
            "LARGE_S_AND_A s.pop(9); let m = #{}; for i in 0..999 { m[s + i] = 1; }",
            TOO_MUCH_WORK,
        ),
        (
            "LARGE_S_AND_A let m = #{}; for i in 0..9999 { m[`${i}`] = a; }",
            TOO_MUCH_COPIED,
        ),
        (
            "LARGE_S_AND_A let b = []; b.pad(900, s.chars());",
            TOO_MUCH_COPIED,
        ),
        (
            "LARGE_S_AND_A a.map(|x| { let b = []; b.pad(900, #{ k: 1 }); b });",
            TOO_MUCH_COPIED,
        ),
        (
            r#"let a = ["ab"]; loop { a[0][999999999..0] = ""; }"#,
            TEXT_TOO_LONG,
        ),
        ("LARGE_S_AND_A loop { s.len(); }", TOO_MUCH_WORK),
        (
            "let a = []; for i in 0..999 { a.push(i * 79 % 997); } loop { a.order(); }",
            TOO_MUCH_WORK,
        ),
        ("LARGE_S_AND_A loop { s[5]; this.i = s[6]; }", TOO_MUCH_WORK),
        (
            "LARGE_S_AND_A loop { a.index_of(#{ k: 2 }); }",
            TOO_MUCH_WORK,
        ),
        ("LARGE_S_AND_A loop { a.contains(1); }", TOO_MUCH_WORK),
        ("let a = [1]; loop { a = [a]; }", NESTED_TOO_DEEP),
        ("let a = [1]; loop { a[0] = a; }", NESTED_TOO_DEEP),
        ("loop { this.a = #{ a: this.a }; }", NESTED_TOO_DEEP),
        ("[1, 2].sort(|a, b| { loop { } });", "50000 steps"),
        ("[1, 2].dedup(|a, b| { loop { } });", "50000 steps"),
        (
            "LARGE_S_AND_A a.map(|x| { let s = \"\"; s.pad(99999, 'x'); loop { try { s.len(); } catch { } } });",
            TOO_MUCH_WORK,
        ),
        (
            r#"parse_json("{\"a\": sleep(1)}");"#,
            "parse_json needs JSON",
        ),
        (r#"eval("1");"#, "eval"),
        ("let __probe1 = 1;", "choose another name"),
        (&huge_constant, VALUE_TOO_LARGE),
        (&recursion_in_brackets, "nested more than 640 deep"),
        (&long_sum, "nested too deep"),
        (&long_chain, "nested too deep"),
    ] {
        let result = run_body(&body.replace("LARGE_S_AND_A", DECLARE_LARGE_S_AND_A));
        if !result
            .as_ref()
            .is_err_and(|sentence| sentence.contains(expected_message))
        {
            failures.push(format!(
                "{body:.99}: {:.200}",
                result.unwrap_or_else(|sentence| sentence)
            ));
        }
    }
    assert_eq!(failures, Vec::<String>::new());
}

#[test]
fn the_deepest_calls_and_values_fit_on_the_stack_of_the_page() {
    let build_and_use_deep_value = "if this.is_empty() { let v = 1; for i in 0..98 { v = #{ a: v }; } this.v = v; \
        } this == this; `${this}`; this.to_json();";
    for (open, close) in [
        ("[", "]"),
        ("(1 + ", ")"),
        ("{ ", " }"),
        ("f(1, ", ")"),
        ("[1].get(", ")"),
        ("if true { 1; ", " }"),
    ] {
        for depth in [1, 3, 6, 12, 18] {
            let open = open.repeat(depth);
            let close = close.repeat(depth);
            let result = run_body(&format!(
                "{build_and_use_deep_value} {open}this.on_timer(){close}"
            ));
            assert!(
                result
                    .as_ref()
                    .is_err_and(|sentence| sentence.contains("deep")),
                "{open}: {result:?}"
            );
        }
    }
}

#[test]
fn closures_use_local_variables() {
    for (body, expected) in [
        (
            "let least = 2; this.r = [1, 2, 3].filter(|x| x >= least);",
            "[2, 3]",
        ),
        (
            "let n = 0; [1, 2, 3].for_each(|| n += this); this.r = n;",
            "6",
        ),
        ("let n = 1; let f = || n; n = 2; this.r = f.call();", "2"),
        (
            "let a = []; let add = |x| a.push(x); add.call(1); add.call(2); this.r = a;",
            "[1, 2]",
        ),
        (
            "let k = 10; this.r = [1, 2].map(|x| [3].map(|y| k * x + y));",
            "[[13], [23]]",
        ),
        ("const K = 5; this.r = [1].map(|x| x + K);", "[6]"),
        (
            "let by = -1; let a = [1, 3, 2]; a.sort(|x, y| by * (x - y)); this.r = a;",
            "[3, 2, 1]",
        ),
        // Rhai itself gives these no `this`.
        (
            "this.r = 2; let k = 1; this.r = [1].map(|x| [2].map(|y| this.r + k + x + y));",
            "[[6]]",
        ),
        (
            "this.r = [5, 9, 7]; let a = [0, 1, 2]; a.sort(|x, y| this.r[x] - this.r[y]); this.r = a;",
            "[0, 2, 1]",
        ),
        (
            "this.r = [1]; for i in 0..2 { this.r += this.r.map(|x| this.r.len()); }",
            "[1, 1, 2, 2]",
        ),
        // Rhai itself calls these data races.
        (
            r#"let m = #{ a: 1, b: 2 }; this.r = m.keys().filter(|k| m[k] > 1);"#,
            r#"["b"]"#,
        ),
        (
            "let a = [1, 2]; this.r = a.map(|x| a.map(|y| a.len() * x + y));",
            "[[3, 4], [5, 6]]",
        ),
        // Rhai itself would put the cell into the list, and panic.
        (
            "let x = 1; this.r = [0].map(|i| loop { break x; }); x = 2;",
            "[1]",
        ),
        (
            "let x = 1; this.r = [0].map(|i| switch i { 0 => x }); x = 2;",
            "[1]",
        ),
        // Cycles and chains of cells are nothing that has to be gone through.
        (
            "let m = #{}; m.f = || m; m.to_json(); m.to_debug(); switch m { 1 => 1 } this.r = 1;",
            "1",
        ),
        (
            "let h = (); for i in 0..3000 { let g = h; h = || g; } h.to_debug(); this.r = 1;",
            "1",
        ),
        (
            "let x = 1; this.f = || x; this.r = this.f(); this.remove(\"f\");",
            "1",
        ),
    ] {
        assert_eq!(
            run_body(body),
            Ok(format!("#{{\"r\": {expected}}}")),
            "{body}"
        );
    }
}

#[test]
fn misused_closures_are_refused() {
    for (body, expected) in [
        (
            "let x = 1; this.a = [#{ f: || x }];",
            "variable x lives for one call, and cannot be kept in this",
        ),
        (
            r#"let x = 1; this.a = Fn("f").curry(|| x);"#,
            "kept in this",
        ),
        (
            r#"let x = 1; send("1", #{ f: || x });"#,
            "kept in a message",
        ),
        ("let x = 1; wake(1, [|| x]);", "kept in a timer"),
        (
            "let a = [1]; let f = |x| [a]; a.map(f);",
            "copy it with let first",
        ),
        (
            "let g = (); g = || g.call(); g.call();",
            "copy it with let first",
        ),
        ("let g = (); g = || call(g); call(g);", "deep"),
        ("let a = [1]; a.map(|x| a.push(x));", "can only be read"),
        ("let g = |x| this.a + x; [1].map(g);", "cannot see this"),
        ("[1].map(|x| this.a = x);", "can only be read"),
        (
            "let m = #{ a: 1 }; m.keys().map(|k| m.b = 1);",
            "can only be read",
        ),
        ("[1].map(|x| this.on_timer());", "deep"),
        (
            "let a = [1]; let f = || { a = [a]; }; loop { f.call(); }",
            "nested more than 100 deep",
        ),
        (
            "let a = [1]; let f = || { a += a; }; loop { f.call(); }",
            "more than 50,000 items",
        ),
        (
            "LARGE_S_AND_A let all = #{}; for i in 0..9999 { let b = a; all[`${i}`] = || b; }",
            "128 MB",
        ),
        ("LARGE_S_AND_A loop { a.some(|x| a.len() > 0); }", "128 MB"),
    ] {
        let result = run_body(&body.replace("LARGE_S_AND_A", DECLARE_LARGE_S_AND_A));
        assert!(
            result
                .as_ref()
                .is_err_and(|sentence| sentence.contains(expected)),
            "{body}: {result:?}"
        );
    }
}

#[test]
fn an_empty_block_is_blamed_only_for_the_value_that_it_sets() {
    let blames_the_block = |source: &str| {
        let program = Program::compile("mine", source).expect(source);
        let mut state = Dynamic::from(Map::new());
        let (_, result) = program.call("on_timer", Vec::new(), &mut state, CallState::default());
        result.expect_err(source).sentence == "a map begins with #{: write #{} instead of {}"
    };
    for (source, is_blamed) in [
        ("fn on_timer() { let m = {}; m.len(); }", true),
        (
            "fn f() { this.m = {}; } fn on_timer() { this.f(); this.m.len(); }",
            true,
        ),
        (
            "fn f() { let m = {}; } fn on_timer() { let m = (); m.len(); }",
            false,
        ),
        ("fn on_timer() { let m = {}; this.m.len(); }", false),
        ("fn on_timer() { this.m = {}; let m = (); m.len(); }", false),
    ] {
        assert_eq!(blames_the_block(source), is_blamed, "{source}");
    }
}

#[test]
fn a_call_leaves_no_captured_value_behind() {
    let source = "fn on_message(m, from) { let f = (); f = || [f, m]; this.f = f; }";
    let program = Program::compile("mine", source).expect("a script");
    let witness = Rc::new(());
    let mut state = Dynamic::from(Map::new());
    let arguments = vec![Dynamic::from(Rc::clone(&witness)), Dynamic::UNIT];
    let (_, result) = program.call("on_message", arguments, &mut state, CallState::default());
    assert_eq!(
        result
            .expect_err("keeping the closure is a mistake")
            .place
            .line,
        1
    );
    assert_eq!(state.to_string(), r#"#{"f": ()}"#);
    assert_eq!(Rc::strong_count(&witness), 1);
}

#[test]
fn functions_see_the_constants_at_the_top() {
    let state_after_call = |source: &str| {
        let program = Program::compile("mine", source).map_err(|mistake| mistake.to_string())?;
        let mut state = Dynamic::from(Map::new());
        let (_, result) = program.call("on_timer", Vec::new(), &mut state, CallState::default());
        result
            .map(|()| state.to_string())
            .map_err(|mistake| mistake.to_string())
    };
    let source = "fn on_timer() { let a = LIST; a.push(TTL); this.r = a.map(|x| x + TTL + shadows_ttl(1));
        this.s = [2 in LIST, LIST.contains(3), LIST.len(), LIST[0], MAP.a]; }
        fn shadows_ttl(TTL) { TTL } fn twice() { 2 * TTL } const TTL = 8; const LIST = [2, twice()]; const MAP = #{ a: 1 };";
    let expected_state = r#"#{"r": [11, 25, 17], "s": [true, false, 2, 2, 1]}"#;
    assert_eq!(state_after_call(source), Ok(expected_state.to_owned()));
    for (source, expected) in [
        ("const A = 1; fn on_timer() { A = 2; }", "can only be read"),
        (
            "const A = [1]; fn on_timer() { A.push(2); }",
            "can only be read",
        ),
        (
            "const A = #{ a: 1 }; fn on_timer() { A.a = 2; }",
            "can only be read",
        ),
        (
            "const A = 1; const F = || A;",
            "cannot be kept in a constant",
        ),
        (
            "\n\nlet a = 1; fn on_timer() { a }",
            "if it never changes (line 3, column 5)",
        ),
    ] {
        let result = state_after_call(source);
        assert!(
            result
                .as_ref()
                .is_err_and(|sentence| sentence.contains(expected)),
            "{source}: {result:?}"
        );
    }
}

#[test]
fn a_limit_names_the_line_that_exceeds_it() {
    for line in [
        "loop { }",
        "while true { this.n = 1; }",
        "let s = \"ab\"; loop { s += s; }",
        "let a = []; a.pad(60000, 1);",
        "let a = []; loop { a.push(1); }",
        "[1].map(|x| { loop { } });",
        "this.inner();",
        "loop { send(\"1\", 1); }",
    ] {
        let source = format!(
            "fn on_timer() {{\n this.inner();\n}}\nfn inner() {{\n this.a = 1;\n {line}\n}}"
        );
        let program = Program::compile("mine", &source).expect(line);
        let mut state = Dynamic::from(Map::new());
        let (_, result) = program.call("on_timer", Vec::new(), &mut state, CallState::default());
        assert_eq!(result.expect_err(line).place.line, 6, "{line}");
    }
}

#[test]
fn syntax_that_the_probes_do_not_know_is_refused() {
    let mut engine = Engine::new_raw();
    let syntax =
        engine.register_custom_syntax(["twice", "$expr$"], false, |_, _| Ok(Dynamic::UNIT));
    syntax.expect("a new kind of expression");
    let source = "fn on_timer() {\n twice [this, this] }";
    let code = engine.compile(source).expect("a script");
    let environment = ProbeEnvironment {
        meter: Rc::default(),
        variables: Rc::default(),
        source: source.into(),
        recorder: None,
        reach: None,
    };
    let mistake = probes::install(&code, &Tokens::new(source), &mut engine, environment).err();
    assert_eq!(mistake.map(|mistake| mistake.place.line), Some(2));
}

#[test]
fn the_probes_know_each_kind_of_statement() {
    let body = "let a = [1]; const B = 2; ; a[0] += B; { f(1, 2); } if a[0] > 1 && B > 1 || false { } else { } while false { }
        do { } until true; for (x, i) in a { continue; } loop { break 1; } try { throw 1; } catch (e) { }
        switch a[0] { 1 => 'a', 2..5 if true => (), _ => `${B}` } let g = || a; this.r = #{ a: a }?.a ?? 0; return;";
    assert_eq!(run_body(body), Ok(r#"#{"r": [3]}"#.to_owned()));
}

#[test]
fn a_closure_is_printed_by_its_number() {
    let printed = run_body("let one = |x| x; let other = |x| 2 * x; this.r = other.name;");
    assert_eq!(printed, Ok(r#"#{"r": "anon$2"}"#.to_owned()));
}

#[test]
fn probes_do_not_count_as_steps() {
    let loop_of = |iterations| {
        format!(
            "let a = [0]; for i in 0..{iterations} {{ a[0] = i; f(a, this); this.a = a.len(); }}"
        )
    };
    // Without probes, 3,845 iterations fit into 50,000 steps. The test allows for one more or less.
    assert_eq!(run_body(&loop_of(3_844)), Ok(r#"#{"a": 1}"#.to_owned()));
    assert!(run_body(&loop_of(3_846)).is_err_and(|sentence| sentence.contains("50000 steps")));
}

#[test]
fn scripts_mean_what_they_mean_in_rhai() {
    let declare_pairs = "let a = []; for i in 0..90 { a.push([i * 37 % 11, i]); }";
    for body in [
        "let a = [1]; push(a, 2); a.grow(); this.a = a; this.a.grow(); this.b = this.a.len;",
        "this.m = #{ a: [[1, 2], [3]] }; let i = 1; this.m.a[i - 1][this.m.a[1].len()] += 5; this.n = this.x?.y ?? 7;",
        "let a = [0, 1]; this.a = loop { a[{ break 5; 0 }] }; this.b = switch a { [0, 1] => a, _ => 0 };",
        "let x = 1; { let x = [x, 2]; this.x = x; } let x = x + 1; this.y = x; try { throw [x]; } catch (e) { this.e = e; }",
        "const A = [1, 2]; let b = [A]; b[0].push(3); this.b = b; this.f = |x| this.b.len() + x; this.c = this.f(1); this.f = ();",
        r#"this.a = [3, 1, 2].filter(Fn("less").curry(1)); this.b = [3, 1].reduce(|sum, x| sum + x, 0);"#,
        r#"let s = "ab"; s.pad(7, "xyz"); s.pad(8, '!'); s.replace("", "-"); s.replace('a', "oo"); s[1] = 'O'; this.s = s;"#,
        r#"let n = 0; for i in 0..600 { for c in "abc".chars() { n += 1; } } this.n = n;"#,
        "let m = #{}; for i in 0..1500 { m[`${i}`] = i; } let copy = m; this.n = copy[\"1499\"];",
        r#"this.j = parse_json("{\"a\": [1, null]}"); this.i = [1, [2], 'c', 1].index_of(1, -2);"#,
        &format!("{declare_pairs} a.sort(|a, b| a[0] - b[0]); this.a = a;"),
        &format!(
            "{declare_pairs} this.a = a.order(|a, b| a[0] > b[0]); this.a.dedup(|a, b| a[0] == b[0]);"
        ),
        r#"this.a = [3, -1, 2].order(); this.b = ["b", "é", "a"]; this.b.sort_desc();
        this.c = ['a', 'c'].order_desc(); this.d = [true, false]; this.d.sort();"#,
        r#"this.l = ["a", 1]; let k = "a"; let n = 1; let m = #{ a: "b" };
        this.r = [k in this.l, m.a in this.l, this.l.contains(k), k !in this.l, n in this.l, k in m, k in k];"#,
        "let a = []; for i in 0..20 { a.push(i); } a.sort(|a, b| (a * 7 + b * b) % 3 - 1); this.a = a;",
    ] {
        assert_eq!(
            run_body(body),
            run_in_plain_rhai(body).ok_or_else(String::new),
            "{body}"
        );
    }
}

/// A generator of random scripts that call all functions of the engine.
struct ScriptGenerator {
    /// The input of the next random choice. Each choice raises it.
    counter: u64,
    /// The name of each function, and the types of its parameters.
    functions: Vec<(String, Vec<std::any::TypeId>)>,
}

impl ScriptGenerator {
    fn pick<'a, T>(&mut self, choices: &'a [T]) -> &'a T {
        self.counter += 1;
        &choices[(mix(self.counter) % choices.len() as u64) as usize]
    }

    /// Returns an expression, of that type if the type is known.
    fn random_expression(&mut self, type_id: std::any::TypeId) -> &'static str {
        use std::any::TypeId as Type;
        let values_by_type: [(Type, &[&str]); 9] = [
            (
                Type::of::<i64>(),
                &[
                    "0",
                    "1",
                    "-1",
                    "3",
                    "64",
                    "999",
                    "100000",
                    "4294967297",
                    "9223372036854775807",
                    "(-9223372036854775807 - 1)",
                ],
            ),
            (
                Type::of::<ImmutableString>(),
                &["s", "s", "\"\"", "\"é, a\"", "\"less\"", "m.t"],
            ),
            (Type::of::<char>(), &["'a'", "'é'"]),
            (
                Type::of::<rhai::Array>(),
                &["a", "a", "[]", "[a, a]", "[s, 1, m]", "m.l"],
            ),
            (Type::of::<Map>(), &["m", "m", "#{}", "#{ a: a, m: m }"]),
            (
                Type::of::<rhai::FnPtr>(),
                &[
                    "p",
                    "p.curry(p, a)",
                    "Fn(\"less\")",
                    "|x| [x, x]",
                    "|x, y| (x + y) % 3 - 1",
                    "|x| true",
                    "Fn(\"to_string\")",
                ],
            ),
            (
                Type::of::<std::ops::Range<i64>>(),
                &["(0..2)", "(3..1)", "(-2..9223372036854775807)"],
            ),
            (
                Type::of::<std::ops::RangeInclusive<i64>>(),
                &["(0..=2)", "(-9..=9223372036854775807)"],
            ),
            (Type::of::<rhai::Blob>(), &["s.to_blob()"]),
        ];
        let entry = values_by_type
            .iter()
            .find(|(candidate, _)| *candidate == type_id);
        let (_, values) = entry.unwrap_or_else(|| self.pick(&values_by_type));
        self.pick::<&str>(values)
    }

    /// Returns a call of a function with random arguments: as a property, an operator, a method or a plain call.
    fn random_call(&mut self, (name, parameter_types): &(String, Vec<std::any::TypeId>)) -> String {
        let arguments: Vec<&str> = parameter_types
            .iter()
            .map(|type_id| self.random_expression(*type_id))
            .collect();
        // Rhai names the accessors of a property like `get$len`.
        match (name.split_once('$'), &arguments[..]) {
            (Some((_, field)), [first, ..]) => format!("({first}).{field}"),
            (_, [left, right]) if !name.starts_with(char::is_alphabetic) => {
                if name.ends_with('=') && !name.starts_with(['=', '!', '<', '>']) {
                    format!("{{ let x = {left}; x {name} {right}; x }}")
                } else {
                    format!("({left}) {name} ({right})")
                }
            }
            (_, [first, rest @ ..])
                if name.starts_with(char::is_alphabetic) && *self.pick(&[true, false]) =>
            {
                format!("({first}).{name}({})", rest.join(", "))
            }
            _ => format!("{name}({})", arguments.join(", ")),
        }
    }

    /// Returns a body that calls a function repeatedly, and feeds the result back.
    fn random_body(&mut self, function_index: usize) -> String {
        let call = self.random_call(&self.functions[function_index].clone());
        let any_type = std::any::TypeId::of::<Dynamic>();
        let index = self.random_expression(any_type);
        let value = self.random_expression(any_type);
        let feedback_statement = self.pick(&[
            "a.push(r)",
            "a[0] = r",
            "m[`${i}`] = r",
            "s += r",
            "p = p.curry(r)",
            "m.l = [m.l, r]",
            "",
        ]);
        let extra_statement = self
            .pick(&[
                format!("r = s[{index}]"),
                format!("s[{index}] = {value}"),
                format!("i[{index}]"),
                String::new(),
                String::new(),
                String::new(),
                String::new(),
            ])
            .clone();
        let iterations = self.pick(&[1, 1, 3, 12]);
        format!(
            "let s = \"a b\"; let a = [3, 1, 2]; let m = #{{ t: s, l: a }}; let p = Fn(\"f\"); let r = ();
            for i in 0..{iterations} {{ r = {call}; {feedback_statement}; {extra_statement}; }} this.all = [r, s, a, m];"
        )
    }
}

#[test]
#[ignore = "slow"]
fn random_scripts_of_all_functions_end_and_agree_with_rhai() {
    // Our `contains` compares values of any type, and `exit` has another result outside a call. The compiler decides Rhai's order of
    // functions, and of items whose comparison fails.
    const DIFFERS_FROM_RHAI: [&str; 5] =
        ["contains", "exit", "get_fn_metadata_list", "sort", "order"];
    let env_number = |name: &str| std::env::var(name).ok()?.parse::<u64>().ok();
    let engine = new_engine(&Rc::default(), &Rc::default(), &Rc::default());
    let signature_of = |function: rhai::FuncInfo<'_>| {
        Some((
            function.metadata.name.to_string(),
            function.metadata.param_types.to_vec(),
        ))
    };
    let mut functions = engine.collect_fn_metadata(None, signature_of, true);
    functions.sort();
    functions.dedup();
    assert!(functions.len() > 250, "{}", functions.len());
    let function_count = functions.len();
    let seed = mix(env_number("PROPTEST_RNG_SEED").unwrap_or(1)) >> 1;
    let mut generator = ScriptGenerator {
        counter: seed,
        functions,
    };
    let mut compared_cases = 0;
    for case in 0..env_number("PROPTEST_CASES").map_or(2 * function_count, |cases| cases as usize) {
        let body = generator.random_body(case % function_count);
        match run_body(&body) {
            Ok(_) if DIFFERS_FROM_RHAI.iter().any(|name| body.contains(name)) => {}
            // Closures have other names here.
            Ok(state) if state.contains(CLOSURE_PREFIX) => {}
            // Plain Rhai lacks our functions.
            Ok(state) => {
                if let Some(plain_state) = run_in_plain_rhai(&body) {
                    assert_eq!(state, plain_state, "{body}");
                    compared_cases += 1;
                }
            }
            Err(sentence) => assert!(
                !sentence.is_empty() && !sentence.contains(PROBE_PREFIX),
                "{body}: {sentence}"
            ),
        }
    }
    assert!(
        compared_cases > function_count / 2,
        "{compared_cases} of {function_count}"
    );
}
