//! Tests that the advice for idioms of JavaScript and Python keeps their meaning.

use rhai::{Dynamic, Map};

use super::table::{ROWS, Row};
use crate::protocol::script::{CallState, Mistake, Program, Tokens};

/// A line is one of these, where RESULT is the value that `r` has in Python or JavaScript:
/// - `TYPED ==> RESULT`: *Apply* mends all mistakes and warnings.
/// - `TYPED ~~> RESULT`: for one of them there is no *Apply*, and its advice is followed by hand.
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
fn value_of_r(source: &str) -> Result<String, Mistake> {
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

/// Returns a script after *Apply*, if a mistake offers that.
fn applied(source: &str, mistake: &Mistake) -> Option<String> {
    let changes = mistake.advice(source)?.changes;
    let mut text: Vec<u16> = source.encode_utf16().collect();
    for change in &changes {
        let end = change.utf16_offset + change.old.encode_utf16().count();
        text.splice(change.utf16_offset..end, change.new.encode_utf16());
    }
    (!changes.is_empty()).then(|| String::from_utf16_lossy(&text))
}

/// Returns a script in which the advice of a mistake has been followed in its place.
fn followed_by_hand(source: &str, mistake: &Mistake) -> Option<String> {
    let (_, advice) = mistake.sentence.rsplit_once("write ")?;
    let (replacement, typed) = advice.split_once(" instead of ")?;
    let tokens = Tokens::new(source);
    let (before, rest) = source.split_at(tokens.all[tokens.index_at(mistake.place)].offset);
    Some(format!("{before}{}", rest.replacen(typed, replacement, 1)))
}

/// Presses *Apply* for as long as it is offered, and notes the rows. Returns the value of `r`, or the mistake that is left.
fn apply_all(source: &mut String, rows: &mut Vec<&'static Row>) -> Result<String, Mistake> {
    for _ in 0..30 {
        let mistake = match value_of_r(source) {
            Ok(value) => return Ok(value),
            Err(mistake) => mistake,
        };
        // The page begins each sentence with a capital letter, which would change code.
        let parts = mistake
            .advice(source)
            .map_or(vec![mistake.sentence.clone()], |it| it.parts);
        assert!(
            !parts[0].is_empty() && parts.concat() == mistake.sentence,
            "{parts:?}"
        );

        rows.extend(
            mistake
                .idiom(&Tokens::new(source))
                .filter(super::Match::is_safe)
                .map(|it| it.row),
        );
        *source = applied(source, &mistake).ok_or(mistake)?;
    }
    Ok("Apply is offered without end".to_owned())
}

#[test]
fn advice_keeps_the_meaning_and_each_safe_row_has_a_case() {
    let (mut failures, mut rows) = (Vec::new(), Vec::new());
    for case in CASES.lines().filter(|line| !line.is_empty()) {
        let sign = [" ## ", " ~~> ", " ==> "]
            .into_iter()
            .find(|sign| case.contains(sign))
            .expect(case);
        let (line, expected) = case.split_once(sign).expect(case);
        let mut source = script_with_line(&line.replace("\\n", "\n"));

        let mut result = apply_all(&mut source, &mut rows);
        let is_right = match (sign, result.clone()) {
            (" ==> ", Ok(value)) => value == expected,
            (" ## ", Err(mistake)) => {
                mistake.sentence.contains(expected) && mistake.place.line == 2
            }
            (" ~~> ", Err(mistake)) => {
                source = followed_by_hand(&source, &mistake).unwrap_or(source);
                result = apply_all(&mut source, &mut rows);
                result.as_deref() == Ok(expected)
            }
            _ => false,
        };
        if !is_right {
            failures.push(format!(
                "{case}\n    {:?}\n    {result:?}",
                source.trim_start_matches(PRELUDE)
            ));
        }
    }

    let untried = ROWS.iter().filter(|row| row.is_safe && !rows.contains(row));
    failures.extend(untried.map(|row| format!("no case applies {}", row.pattern.join(" "))));
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn a_row_that_is_not_safe_says_what_to_watch_for() {
    assert_eq!(
        ROWS.iter()
            .find(|row| !row.is_safe && row.remark.is_empty()),
        None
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
            "n += 1; r = n++; for (let i = 0; i < 2; i++) { m.ttl += 1 }",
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
            "r = nil; let nil = 1; r = nil;",
            "r = (); let nil = 1; r = nil;",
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
    let advice = value_of_r(&source)
        .expect_err("a mistake")
        .advice(&source)
        .expect("an idiom");
    assert_eq!(
        advice.parts,
        ["write ", "!in", " instead of ", "not in", ""]
    );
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
        r#"let ids = []; ids.push("b");"#,
    ] {
        let result = value_of_r(&script_with_line(&format!("let ids = this.seen; {rest}")));
        assert!(result.is_ok(), "{rest}: {result:?}");
    }
}

#[test]
fn a_truncated_case_reports_its_mistake_on_line_one() {
    for case in CASES.lines().step_by(13) {
        for (end, _) in case.char_indices().take(40) {
            for source in [
                case[..end].to_owned(),
                format!("fn f() {{ {}\n\n", &case[..end]),
            ] {
                if let Err(mistake) = Program::compile("mine", &source) {
                    assert_eq!(mistake.place.line, 1, "{source}: {mistake}");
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
