//! Tests the messages about idioms of JavaScript and Python, and the places that *Apply* changes. `proofs_tests.rs` tests what is safe.

use rhai::{Dynamic, Map};

use crate::protocol::script::language::SOURCE_BYTES_MAX;
use crate::protocol::script::{
    CallState, Diagnostic, EXAMPLES, Program, TextEdit, Tokens, all_safe_changes, has_safe_advice,
};

/// A line is one of these:
/// - `TYPED ==> RESULT`: following all advice, by *Apply* or by hand, gives `r` that value.
/// - `TYPED ## PART OF THE MESSAGE`: *Apply* leads no further than to that message.
const CASES: &str = include_str!("cases.txt");
/// The first line of each script. The line of a case follows it.
const PRELUDE: &str = concat!(
    r#"fn news(book) { this.port + book } fn on_timer() { this.port = "8001"; this["peers"] = ["8002", "8003"]; "#,
    r#"this.seen = ["a"]; this.books = #{}; this.books["8001"] = #{ version: 1 }; "#,
    r#"let m = #{ uuid: "a", port: "8002", ttl: 3 }; let known = this.books["8002"]; "#,
    r#"let xs = [1, 2, 3]; let n = 0; let r = ();"#,
);

/// Returns the value of `r`, or the first mistake or warning.
fn value_of_r(source: &str) -> Result<String, Diagnostic> {
    let program = Program::compile("mine", source)?;
    let mut state = Dynamic::from(Map::new());
    let (call_state, result) =
        program.call("on_timer", Vec::new(), &mut state, CallState::default());
    result?;
    let warning = program.warnings().first().or(call_state.warnings.first());
    warning.cloned().map_or(Ok(()), Err)?;
    let state = state.as_map_ref().expect("a map");
    Ok(format!("{:?}", state["r"]))
}

/// Returns a script with `line` as its second line. If that begins with `}}`, the rest stands outside all functions, and has to define `fn
/// f()`, whose result is taken for `r`.
fn script_with_line(line: &str) -> String {
    match line.strip_prefix("}} ") {
        Some(line) => format!("{PRELUDE} this.r = this.f(); }}\n{line}"),
        None => format!("{PRELUDE}\n{line}\nthis.r = r; }}"),
    }
}

/// Returns a script after some changes, if there are any.
pub(super) fn changed(source: &str, changes: &[TextEdit]) -> Option<String> {
    let mut text: Vec<u16> = source.encode_utf16().collect();
    for change in changes {
        let end = change.utf16_offset + change.old.encode_utf16().count();
        text.splice(change.utf16_offset..end, change.new.encode_utf16());
    }
    (!changes.is_empty()).then(|| String::from_utf16_lossy(&text))
}

/// Returns a script after *Apply*, if a mistake offers that, and after its notes are deleted.
fn applied(source: &str, mistake: &Diagnostic) -> Option<String> {
    let mut changes = mistake.advice(source).changes;
    changes.retain(|change| !change.is_note);
    changed(source, &changes)
}

/// Returns a script in which the advice of a mistake has been followed in its place.
fn followed_by_hand(source: &str, mistake: &Diagnostic) -> Option<String> {
    let (advice, typed) = mistake.sentence.split_once(" instead of ")?;
    let (_, replacement) = advice.rsplit_once("write ")?;
    let tokens = Tokens::new(source);
    let (before, rest) = source.split_at(tokens.all[tokens.index_at(mistake.place)].offset);
    // Remarks may follow, each after a semicolon, and the quoted code may have semicolons too.
    let ends = typed.rmatch_indices("; ").map(|(end, _)| &typed[..end]);
    let typed = std::iter::once(typed)
        .chain(ends)
        .find(|it| rest.contains(it))?;
    Some(format!("{before}{}", rest.replacen(typed, replacement, 1)))
}

/// Follows advice for as long as `follow` can. Returns the value of `r`, or the mistake that is left.
fn mend(
    source: &mut String,
    follow: fn(&str, &Diagnostic) -> Option<String>,
) -> Result<String, Diagnostic> {
    for _ in 0..30 {
        let mistake = match value_of_r(source) {
            Ok(value) => return Ok(value),
            Err(mistake) => mistake,
        };
        // The page begins each sentence with a capital letter, which would change code.
        let parts = mistake.advice(source).parts;
        assert!(
            parts.is_empty() || !parts[0].is_empty() && parts.concat() == mistake.sentence,
            "{parts:?}"
        );

        *source = follow(source, &mistake).ok_or(mistake)?;
    }
    Ok("the advice has no end".to_owned())
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn advice_leads_to_the_result_or_says_why_not() {
    let mut failures = Vec::new();
    for case in CASES.lines().filter(|line| !line.is_empty()) {
        let (line, expected) = case
            .split_once(" ## ")
            .or(case.split_once(" ==> "))
            .expect(case);
        let mut source = script_with_line(&line.replace("\\n", "\n"));

        let (result, is_right);
        if case.contains(" ## ") {
            result = mend(&mut source, applied);
            is_right = result
                .as_ref()
                .is_err_and(|it| it.sentence.contains(expected) && it.place.line >= 2);
        } else {
            result = mend(&mut source, |source, it| {
                applied(source, it).or_else(|| followed_by_hand(source, it))
            });
            is_right = result.as_deref() == Ok(expected);
        }
        if !is_right {
            let result = result.map_err(|it| it.to_string());
            failures.push(format!(
                "{case}\n    {:?}\n    {result:?}",
                source.trim_start_matches(PRELUDE)
            ));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn apply_all_leaves_code_that_one_would_hand_in() {
    let python = r#"QUESTION = 'set'

def on_start(self, book):
    self.values = []  # in order of arrival

def learn(self, value, sender):
    if value in self.values:
        return
    elif sender is None:
        print(f"new at {self.port}: {value}")
    else:
        print("from", sender)
    self.values.append(value)
    others = [p for p in self.peers if p != sender]
    for peer in others:
        self.send(peer, {"value": value})
"#;
    let javascript = r#"function on_timer() {
    const rows = { kind: 'rows', books: this.books };
    this.peers.filter(p => p !== this.port).forEach(peer => send(peer, rows));
    for (let i = 0; i < this.peers.length; i++) console.log(i);
}"#;
    let [python, javascript] =
        [python, javascript].map(|it| changed(it, &all_safe_changes(it)).expect(it));
    assert_eq!(
        python,
        r#"const QUESTION = "set";

fn on_start(book) {
    this.values = [];  // in order of arrival
}

fn learn(value, sender) {
    if value in this.values {
        return;
    } else if sender == () {
        print(`new at ${this.port}: ${value}`);
    } else {
        print(`from ${sender}`);
    }
    this.values.push(value);
    let others = this.peers.filter(|p| p != sender);
    for peer in others {
        send(peer, #{"value": value});
    }
}
"#
    );
    assert_eq!(
        javascript,
        r#"fn on_timer() {
    const rows = #{ kind: "rows", books: this.books };
    for peer in this.peers.filter(|p| p != this.port) { send(peer, rows); }
    for i in 0..this.peers.length { print(i); }
}"#
    );
}

/// Returns each line that has a note after *Apply all*, or after each single *Apply*, with the warning.
fn noted_lines(typed: &str, is_by_steps: bool) -> Vec<(String, String)> {
    let mut source = typed.to_owned();
    while is_by_steps
        && let Err(mistake) = Program::compile("mine", &source)
        && let Some(next) = changed(&source, &mistake.advice(&source).changes)
    {
        source = next;
    }
    let source = changed(&source, &all_safe_changes(&source)).unwrap_or(source);

    let program = Program::compile("mine", &source).expect(&source);
    let next_line = |line: usize| {
        source
            .lines()
            .nth(line)
            .unwrap_or_default()
            .trim()
            .to_owned()
    };
    let warnings = program.warnings().iter();
    warnings
        .map(|it| (next_line(it.place.line), it.sentence.clone()))
        .collect()
}

#[test]
fn a_line_that_looks_alike_gets_a_note_under_any_heading() {
    let python = [
        (
            "queue = [5, 0, 1]\n    queue.remove(1)\n    print(queue)",
            "queue.remove(1);",
            "takes a position",
        ),
        (
            "n = 5\n    if 2 >= n / 2:\n        print(n)",
            "if 2 >= n / 2 {",
            "for 3.5 write",
        ),
        (
            "a = []\n    b = a\n    a.append(True)\n    print(b)",
            "a.push(true);",
            "are copied here",
        ),
        (
            "for k, v in self.books.items():\n        print(k)",
            "for k in this.books.keys() { let v = this.books[k];",
            "sorted order",
        ),
    ];
    let javascript = [(
        "const log = [5, 6];\n    console.log(1 in log);",
        "print(1 in log);",
        "not for a position",
    )];
    let languages = [
        (&python[..], "def on_timer(self):\n    @\n"),
        (&javascript[..], "function on_timer() {\n    @\n}"),
    ];

    for (cases, own_heading) in languages {
        for (body, line, remark) in cases {
            for heading in [own_heading, "fn on_timer() {\n    @\n}"] {
                for is_by_steps in [false, true] {
                    let notes = noted_lines(&heading.replace('@', body), is_by_steps);
                    let is_right = matches!(&notes[..], [(noted, sentence)] if noted == line && sentence.contains(remark));
                    assert!(is_right, "{heading} {body} {is_by_steps}: {notes:?}");
                }
            }
        }
    }
}

#[test]
fn what_means_the_same_gets_no_note() {
    for body in [
        "self.s = 0.0\n    self.s = self.s / 2\n    self.s /= 2\n    print(7 / 2.0)",
        "print(\"a\" in self.books.keys())",
        "self.t = {}\n    n = 0\n    for k, v in self.books.items():\n        self.t[k] = v\n        n += 1",
        "self.ids = set()\n    self.ids.add(1)\n    self.log = []\n    self.log.append(self.other)",
        "console.log([1, 2].reduce(|a, b| a + b, 0));",
        "m = {\"rows\": {}}\n    for k, v in m[\"rows\"].items():\n        self.books[k] = v",
        "best = None\n    self.best = best",
        "let n = 5 / 2\n    print(n);",
    ] {
        let notes = noted_lines(
            &format!("fn on_timer() {{\n    {body}\n}}\nfn half(n) {{ n / 2 }}"),
            false,
        );
        assert_eq!(notes, [], "{body}");
    }
}

#[test]
fn a_note_never_lands_in_a_string() {
    let source = "fn on_timer() {\n    print(`a\n    b ${self.n / 2}`);\n}";
    assert_eq!(noted_lines(source, false)[0].0, "print(`a");
}

#[test]
fn apply_all_is_not_offered_for_a_body_that_is_not_indented() {
    assert!(!has_safe_advice("def news(book):\nreturn book;\n", None));
}

#[test]
fn apply_all_goes_past_a_mistake_that_has_no_button() {
    let source =
        "import random\ndef on_timer(self):\n    self.pair = (1, None)\n    self.done = True\n";
    let mistake = Program::compile("mine", source).expect_err("Python");
    assert!(mistake.advice(source).changes.is_empty() && has_safe_advice(source, None));

    let mended = changed(source, &all_safe_changes(source)).expect("changes");
    assert_eq!(
        mended,
        "import random;\nfn on_timer() {\n    this.pair = (1, ());\n    this.done = true;\n}\n"
    );
    assert!(!has_safe_advice(&mended, None));
}

#[test]
fn apply_all_changes_nothing_in_our_own_scripts() {
    let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR"));
    let folders = [
        "protocols",
        "tests/bugs",
        "tests/protocols",
        "tests/protocols/alive",
        "tests/protocols/broadcast",
        "tests/protocols/counter",
    ];
    let files = folders
        .iter()
        .flat_map(|it| std::fs::read_dir(root.join(it)).expect(it));
    let scripts = files
        .map(|it| it.expect("a file").path())
        .filter(|it| it.extension().is_some_and(|it| it == "rhai"));
    let scripts = Vec::from_iter(scripts.map(|path| std::fs::read_to_string(path).expect("text")));

    assert!(scripts.len() > 10 * EXAMPLES.len());
    for source in scripts {
        assert_eq!(changed(&source, &all_safe_changes(&source)), None);
    }
}

#[test]
fn a_remark_follows_the_advice_on_a_call() {
    let program =
        Program::compile("mine", &script_with_line("r = list(known ?? xs);")).expect("a script");
    let (_, result) = program.call(
        "on_timer",
        Vec::new(),
        &mut Map::new().into(),
        CallState::default(),
    );
    let mistake = result.expect_err("a mistake");
    assert_eq!(
        mistake.sentence,
        "write ((known ?? xs) + []) instead of list(known ?? xs); for a map write (known ?? xs).keys()"
    );
}

#[test]
fn one_apply_changes_all_places_of_its_kind_and_no_others() {
    for (typed, expected) in [
        (
            r#"r = "😀 None" == None; r = #{ None: None }; // None"#,
            r#"r = "😀 None" == (); r = #{ None: () }; // None"#,
        ),
        (
            "n++; r = n++; for (let i = 0; i < 2; i++) { m.ttl++ }",
            "n += 1; r = n++; for (let i = 0; i < 2; i++) { m.ttl++ }",
        ),
        (
            "r = not true; r = n is not None; r = not n in xs;",
            "r = !true; r = n is not None; r = not n in xs;",
        ),
        (
            "xs.map(x => x); switch n { 1 => 1, _ => 2 }",
            "xs.map(|x| x); switch n { 1 => 1, _ => 2 }",
        ),
        (
            "r = `${n == None}: ${`${n != None}`} None`;",
            "r = `${n == ()}: ${`${n != ()}`} None`;",
        ),
        (
            "a = 1; if true { a = 2; b = 3; n = 4; }",
            "let a = 1; if true { a = 2; let b = 3; n = 4; }",
        ),
        (
            "xs.append(1); this.seen.append(xs); xs.append(2);",
            "xs.push(1); this.seen.append(xs); xs.push(2);",
        ),
        (
            "r = 1\nr = n // 2\nr = xs\n.len()\nr = 2;",
            "r = 1;\nr = n // 2\nr = xs\n.len();\nr = 2;",
        ),
        ("r = {\n  a: { b: 1 } };", "r = #{\n  a: #{ b: 1 } };"),
    ] {
        let source = script_with_line(typed);
        let mistake = value_of_r(&source).expect_err(typed);
        assert_eq!(applied(&source, &mistake), Some(script_with_line(expected)));
    }
}

#[test]
fn code_is_set_apart_from_prose() {
    let source = script_with_line("r = n not in xs;");
    let advice = value_of_r(&source).expect_err("a mistake").advice(&source);
    assert_eq!(
        advice.parts,
        ["write ", "!in", " instead of ", "not in", ""]
    );
}

#[test]
fn a_text_that_has_grown_beyond_the_limit_gets_no_changes() {
    let source = script_with_line("r = True;");
    let mistake = value_of_r(&source).unwrap_err();
    let grown = source.clone() + &" ".repeat(SOURCE_BYTES_MAX);

    assert!(applied(&source, &mistake).is_some());
    assert!(applied(&grown, &mistake).is_none());
}

#[test]
fn the_words_of_other_languages_are_free_as_names() {
    let line = r#"let self = 1; let None = 2; let or = #{ length: 3, has: || 4 }; r = self + None + or.length + or.has(); // don't {}"#;
    assert_eq!(value_of_r(&script_with_line(line)), Ok("10".to_owned()));
}

#[test]
fn a_changed_copy_that_is_used_gives_no_warning() {
    for rest in [
        r#"ids.push("b"); this.seen = ids;"#,
        r#"if n == 0 { ids[0] = "b" } r = `${ids}`;"#,
        r#"for x in xs { n += ids.len(); ids.push("b"); }"#,
        "while ids.len() > 0 { n += 1; ids.pop(); }",
        "for x in xs { if x !in ids { ids.push(x); n += 1; } }",
        "for x in xs { x += 1; n += x; }",
        "let count = || ids.len(); ids.clear(); r = count.call();",
        "r = if n == 0 { ids.pop() };",
        "let row = m; row.ttl -= 1; if row.ttl > 0 { send(1, row); }",
        "let row = m; row.ttl -= 1; r = #{ ttl: row.ttl };",
        r#"ids.add("b"); if this.news(ids) == "" { }"#,
        r#"let port = this.port; port += "1"; if port == "" { }"#,
        "r = [1 < n && n < 9, 1 << n < 9, #{ size: 1 }.size];",
        "for n in xs { } n = 1;",
        "r = n // the number of rounds\n;",
        r#"let ids = []; ids.push("b");"#,
    ] {
        let result = value_of_r(&script_with_line(&format!("let ids = this.seen; {rest}")));
        assert!(result.is_ok(), "{rest}: {result:?}");
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_truncated_case_reports_its_mistake_on_line_one() {
    for case in CASES.lines().step_by(13) {
        for (end, _) in case.char_indices().take(40) {
            for source in [
                case[..end].to_owned(),
                format!("fn f() {{ {}\n\n", &case[..end]),
            ] {
                if let Err(mistake) = Program::compile("mine", &source) {
                    assert_eq!(mistake.place.line, 1, "{source}: {mistake}");
                    assert_ne!(
                        changed(&source, &all_safe_changes(&source)).as_ref(),
                        Some(&source)
                    );
                    assert_ne!(applied(&source, &mistake), Some(source));
                }
            }
        }
    }
}

#[test]
fn a_default_that_is_calculated_on_purpose_gives_no_warning() {
    let line = "r = [known ?? 60 * 1000, known ?? n + 5, 1 + (known ?? 0) + 1, known ?? -1];";
    assert_eq!(
        value_of_r(&script_with_line(line)),
        Ok("[60000, 5, 2, -1]".to_owned())
    );
}

#[test]
fn a_fraction_as_a_position_gets_the_advice_to_make_it_whole() {
    for line in [
        "r = xs[1.0];",
        "xs.remove(0.5);",
        "r = xs.get(0.5);",
        "r = xs.extract(0, 1.5);",
    ] {
        let result = value_of_r(&script_with_line(line));
        assert!(format!("{result:?}").contains("to_int"), "{result:?}");
    }
}
