//! Checks that the reference (docs/language.md), from which the editor also completes names, agrees with the engine.

use crate::protocol::script::language::HOOKS;
use crate::runs::scenario::ScenarioFile;

const PAGE: &str = include_str!("../../../../docs/language.md");
/// The heading of the table of things that scripts cannot do.
const MISSING: &str = "## In Rhai's book, but not here";
/// The variables that the examples use.
const GIVEN: &str = r#"let list = [3, 1, 2]; let map = #{ a: 1 }; let text = "Dune"; let n = 7; let request = #{ value: 7 };
let peer = this.peers[0];
let m = #{ uuid: new_id(), port: this.port, version: 1, ttl: 8, payload: "Dune" };"#;

/// Returns the code in the first column of the tables.
fn examples(part: &str) -> impl Iterator<Item = String> {
    let rows = part.lines().filter_map(|line| line.strip_prefix("| `"));
    rows.map(|row| {
        let (code, _) = row.split_once("` | ").expect("a row has two cells");
        let quoted = code.strip_prefix("` ").and_then(|it| it.strip_suffix(" `"));
        quoted.unwrap_or(code).replace("\\|", "|")
    })
}

/// Runs an example in a room; returns its mistake.
fn run(code: &str) -> Result<(), String> {
    let script = match code.split(' ').next() {
        Some("const") if code.contains("QUESTION") => format!("{code} fn answer() {{ [] }}"),
        Some("fn" | "const") => code.to_owned(),
        _ => format!("fn on_timer() {{\n{GIVEN}\n{code}\n}}"),
    };
    let text = format!("set gossip 1s\nnew 2\nscript mine\n```\n{script}\n```\nrun 2s\n");
    let run = ScenarioFile::parse(&text).and_then(|file| file.begin(None, &[]));
    let mut run = run.map_err(|why| why.sentence)?;
    run.finish().map_err(|why| why.sentence)?;
    let mistake = run.simulation.latest_error().cloned();
    mistake.map_or(Ok(()), |mistake| Err(mistake.sentence))
}

#[test]
fn what_the_reference_lists_works_and_what_it_calls_missing_does_not() {
    let (has, lacks) = PAGE.split_once(MISSING).expect("the heading");
    assert!(examples(has).count() > 50 && examples(lacks).count() > 5);
    let has = examples(has).filter_map(|code| Some(format!("{code}: {}", run(&code).err()?)));
    let lacks = examples(lacks).filter(|code| run(code).is_ok());
    assert_eq!(has.chain(lacks).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn the_reference_has_every_function_of_the_simulator() {
    for (name, parameters) in HOOKS {
        let head = format!("`fn {name}({}) ", parameters.join(", "));
        assert!(PAGE.contains(&head), "{head}");
    }
    let source = concat!(
        include_str!("../../../protocol/script/engine/functions.rs"),
        include_str!("../../../protocol/script/engine/functions/collections.rs")
    );
    let calls = source.split("register_fn(").skip(1);
    let names = calls.filter_map(|rest| rest.trim_start().strip_prefix('"')?.split('"').next());
    // Two are for the checks of exercises, and one is a sign.
    let names = names.filter(|name| !["sent", "expect", "-"].contains(name));
    let missing: Vec<&str> = names
        .filter(|it| !PAGE.contains(&format!("{it}(")))
        .collect();
    assert_eq!(missing, [""; 0]);
}
