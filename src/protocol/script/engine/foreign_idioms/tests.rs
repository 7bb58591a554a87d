//! Tests that the advice for idioms of JavaScript and Python leads to working code.

use rhai::{Dynamic, Map};

use crate::base::english::capital;
use crate::protocol::script::{CallState, Mistake, Program};

/// A line is `TYPED ==> RESULT` if following the message once gives `r` that value, or `TYPED ## PART OF THE MESSAGE`.
const CASES: &str = include_str!("cases.txt");
/// The first line of each script. The line of a case follows it.
const PRELUDE: &str = concat!(
    r#"fn news(book) { this.port + book } fn on_timer() { this.port = "8001"; this["peers"] = ["8002", "8003"]; "#,
    r#"this.seen = ["a"]; this.books = #{ "8001": #{ version: 1 } }; "#,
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

/// Returns a line in which the advice of a mistake has been followed.
fn follow_advice(line: &str, mistake: &Mistake) -> Option<String> {
    let (_, advice) = mistake.sentence.rsplit_once("write ")?;
    let (replacement, typed) = advice.split_once(" instead of ")?;
    let column_offset = mistake.place.column - 1
        + if line.starts_with("}} ") {
            "}} ".len()
        } else {
            0
        };
    let offset = column_offset + line[column_offset..].find(typed)?;
    Some(format!(
        "{}{replacement}{}",
        &line[..offset],
        &line[offset + typed.len()..]
    ))
}

#[test]
fn each_idiom_leads_to_working_code_in_one_step() {
    let mut failures = Vec::new();
    for case in CASES.lines().filter(|line| !line.is_empty()) {
        let line_and_sentence = case.split_once(" ## ");
        let (line, expected) = line_and_sentence.or(case.split_once(" ==> ")).expect(case);
        let line = &line.replace("\\n", "\n");
        let mistake = match value_of_r(&script_with_line(line)) {
            Ok(result) => {
                failures.push(format!("{case}\n    no mistake: {result}"));
                continue;
            }
            Err(mistake) => mistake,
        };
        let result_after_advice =
            follow_advice(line, &mistake).map(|line| value_of_r(&script_with_line(&line)));
        let is_right = match line_and_sentence {
            Some(_) => mistake.sentence.contains(expected),
            None => result_after_advice == Some(Ok(expected.to_owned())),
        };
        // The page begins each sentence with a capital letter.
        let first_word = capital(mistake.sentence.split(' ').next().unwrap_or_default());
        let starts_with_plain_word = "A Blocks Call Comments Division Each For Functions Give Go In Keys Nothing Only Parameters \
            Ports Put Take Texts The There This Time Values Variables Write"
            .split(' ')
            .any(|word| word == first_word);
        if !is_right || !starts_with_plain_word || mistake.place.line != 2 {
            failures.push(format!(
                "{case}\n    {mistake}\n    {result_after_advice:?}"
            ));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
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
        "for n in xs { } n = 1;",
        r#"let ids = []; ids.push("b");"#,
    ] {
        let result = value_of_r(&script_with_line(&format!("let ids = this.seen; {rest}")));
        assert!(result.is_ok(), "{rest}: {result:?}");
    }
}

#[test]
fn a_truncated_case_reports_its_mistake_on_line_one() {
    for case in CASES.lines().step_by(7) {
        for (end, _) in case.char_indices().take(40) {
            for source in [
                case[..end].to_owned(),
                format!("fn f() {{ {}\n\n", &case[..end]),
            ] {
                if let Err(mistake) = Program::compile("mine", &source) {
                    assert_eq!(mistake.place.line, 1, "{source}: {mistake}");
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
