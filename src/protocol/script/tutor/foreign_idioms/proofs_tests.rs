//! Tests the safe rows against Python and Node.js: `make test-idioms`.
//!
//! Each line of `proofs.txt` gives many scripts. What *Apply* makes of one has to give the result of the real language, or get an error
//! or a warning. A safe row needs a script in which it is applied and the results are equal.

use std::collections::BTreeSet;
use std::io::Write as _;
use std::process::{Command, Stdio};

use rayon::prelude::*;
use rhai::Dynamic;
use serde_json::{Value, json};

use super::table::ROWS;
use super::tests::changed;
use crate::protocol::script::values::to_json;
use crate::protocol::script::{CallState, Diagnostic, Program, TextEdit, all_safe_changes, json};

/// The values of both languages. The keys of the map are out of order.
const VALUES: [&str; 13] = [
    "[3, 1, 2]",
    r#"["b", "a"]"#,
    "[]",
    "[[2], [1], [1]]",
    r#"{"b": 1, "a": 2}"#,
    "{}",
    r#""ab""#,
    r#""a""#,
    r#""7""#,
    r#""""#,
    "0",
    "2",
    "-1",
];
/// So many scripts share one in which the buttons of single messages are pressed too. It is coprime to the numbers of values and holders.
const SCRIPTS_PER_SLOW_WAY: usize = 11;

struct Language {
    tag: &'static str,
    command: [&'static str; 2],
    further_values: [&'static str; 3],
    this: &'static str,
    /// What comes before the name of a new variable.
    declaration: &'static str,
    /// The method that adds an item to a list.
    push: &'static str,
    function: fn(&str, &[&str], &[String]) -> String,
}

const PYTHON: Language = Language {
    tag: "py ",
    command: ["python3", "tests/data/idioms/run.py"],
    further_values: ["None", "True", "(1, 2)"],
    this: "self",
    declaration: "",
    push: "append",
    function: |name, parameters, lines| {
        let parameters = [&["self"], parameters].concat().join(", ");
        format!(
            "def {name}({parameters}):\n    {}\n",
            lines.join("\n").replace('\n', "\n    ")
        )
    },
};

const JAVASCRIPT: Language = Language {
    tag: "js ",
    command: ["node", "tests/data/idioms/run.mjs"],
    further_values: ["null", "true", "undefined"],
    this: "this",
    declaration: "let ",
    push: "push",
    function: |name, parameters, lines| {
        format!(
            "function {name}({}) {{\n{}\n}}\n",
            parameters.join(", "),
            lines.join("\n")
        )
    },
};

/// How a value gets into a hole.
#[derive(Clone, Copy)]
enum Holder {
    Literal,
    Variable,
    Parameter,
    Field,
}

/// What else happens to the values.
#[derive(Clone, Copy, PartialEq)]
enum Use {
    OnlyRead,
    SharedBefore,
    ResultChangedAfter,
}

const HOLDERS: [Holder; 4] = [
    Holder::Literal,
    Holder::Variable,
    Holder::Parameter,
    Holder::Field,
];
const USES: [Use; 3] = [Use::OnlyRead, Use::SharedBefore, Use::ResultChangedAfter];

impl Language {
    /// Returns the scripts for a line of `proofs.txt`. With two holes, each pair of values gets only one holder and one use.
    fn scripts(&self, line: &str) -> Vec<String> {
        let values = [&VALUES[..], &self.further_values].concat();
        let mut scripts = Vec::new();
        for (index, a) in values.iter().enumerate() {
            if line.contains("$B") {
                for (turn, b) in (index..).zip(&values) {
                    let holes = [
                        (*a, HOLDERS[turn % 4]),
                        (*b, HOLDERS[(turn + index / 4) % 4]),
                    ];
                    scripts.push(self.script(line, &holes, USES[turn % 3]));
                }
            } else {
                // Only a list or a map can be shared.
                let uses = if a.starts_with(['[', '{']) {
                    &USES[..]
                } else {
                    &USES[..1]
                };
                scripts.extend(HOLDERS.iter().flat_map(|holder| {
                    uses.iter()
                        .map(|it| self.script(line, &[(a, *holder)], *it))
                }));
            }
        }
        for field in ["peers", "books", "port"].map(|name| format!("{}.{name}", self.this)) {
            let holes = [(&*field, Holder::Literal), (r#""8002""#, Holder::Literal)];
            scripts.extend(USES.map(|it| self.script(line, &holes, it)));
        }
        Vec::from_iter(BTreeSet::from_iter(scripts))
    }

    /// Returns a script whose result has `r`, and all values as they are afterwards.
    fn script(&self, line: &str, holes: &[(&str, Holder)], usage: Use) -> String {
        let Self {
            this,
            declaration,
            push,
            ..
        } = *self;
        let (code, outside) = line.split_once(" @@ ").unwrap_or((line, ""));
        let mut code = code.to_owned();
        let mut before = Vec::new();
        let mut parameters = Vec::new();
        let mut in_caller = Vec::new();
        let mut results = vec!["r".to_owned()];
        for ((hole, name), (value, holder)) in [("$A", "a"), ("$B", "b")].into_iter().zip(holes) {
            if !code.contains(hole) {
                continue;
            }
            let place = match holder {
                Holder::Literal => (*value).to_owned(),
                Holder::Variable | Holder::Parameter => name.to_owned(),
                Holder::Field => format!("{this}.{name}"),
            };
            match holder {
                Holder::Literal => {}
                Holder::Variable => before.push(format!("{declaration}{name} = {value}")),
                Holder::Parameter => {
                    in_caller.push(format!("{declaration}{name} = {value}"));
                    parameters.push(name);
                }
                Holder::Field => in_caller.push(format!("{place} = {value}")),
            }
            if usage == Use::SharedBefore {
                before.push(format!("{declaration}same_{name} = {place}"));
                results.push(format!("same_{name}"));
            }
            code = code.replace(hole, &place);
            results.push(place);
        }

        // JavaScript would join a line that begins with a bracket to the one before.
        before.extend((!declaration.is_empty()).then(|| format!("{declaration}r;")));
        before.push(code);
        before.extend((usage == Use::ResultChangedAfter).then(|| format!("r.{push}(9)")));
        before.push(format!("return [{}]", results.join(", ")));
        in_caller.push(format!(
            "{this}.result = [{this}.probe({0}), [{0}]]",
            parameters.join(", ")
        ));
        let functions = [
            (self.function)("probe", &parameters, &before),
            (self.function)("on_timer", &[], &in_caller),
        ];
        format!("{outside}\n{}", functions.concat())
    }

    /// Returns what each script gives in the real language: its result and its printed lines, or null.
    fn results(&self, scripts: &[String]) -> Vec<Value> {
        let [program, file] = self.command;
        let mut command = Command::new(program);
        command
            .arg(file)
            .current_dir(env!("CARGO_MANIFEST_DIR"))
            .stdin(Stdio::piped())
            .stdout(Stdio::piped());
        let mut child = command.spawn().expect(program);
        child
            .stdin
            .take()
            .expect("a pipe")
            .write_all(json!(scripts).to_string().as_bytes())
            .expect("it reads");
        serde_json::from_slice(&child.wait_with_output().expect("it ends").stdout).expect("a list")
    }
}

/// Returns the result of a script and its printed lines, or its first mistake or warning.
fn run(source: &str) -> Result<Value, Diagnostic> {
    let program = Program::compile("mine", source)?;
    let mut state: Dynamic = json::parse_lossy(
        br#"{"port": "8001", "peers": ["8003", "8002"], "books": {"8001": 1, "8002": 2}}"#,
    );
    let (call, result) = program.call("on_timer", Vec::new(), &mut state, CallState::default());
    result?;
    program
        .warnings()
        .first()
        .or(call.warnings.first())
        .cloned()
        .map_or(Ok(()), Err)?;
    Ok(json!([to_json(&state)["result"], call.printed]))
}

/// Presses a button until it is gone. Returns the script, and the rows that it has applied.
fn mend(source: &str, changes_of: fn(&str) -> Vec<TextEdit>) -> (String, Vec<usize>) {
    let mut source = source.to_owned();
    let mut rows = Vec::new();
    loop {
        let changes = changes_of(&source);
        let Some(mended) = changed(&source, &changes) else {
            return (source, rows);
        };
        rows.extend(changes.iter().map(|it| it.row_index));
        assert!(rows.len() < 500, "Apply has no end: {source}");
        source = mended;
    }
}

fn changes_of_first_message(source: &str) -> Vec<TextEdit> {
    run(source)
        .err()
        .map_or(Vec::new(), |mistake| mistake.advice(source).changes)
}

/// Returns whether two outcomes have the same result, and print the same words. Each language has its own way to print a value.
fn is_same(real: &Value, ours: &Value) -> bool {
    let words = |outcome: &Value| {
        let text = outcome[1].to_string().to_lowercase();
        let words = text
            .split(|c: char| !c.is_alphanumeric())
            .filter(|it| !matches!(*it, "" | "none" | "null" | "undefined"));
        let mut words = Vec::from_iter(words.map(str::to_owned));
        if text.contains('{') {
            crate::base::sort::sort(&mut words);
        }
        words
    };
    real[0] == ours[0] && words(real) == words(ours)
}

/// What the scripts of a line have shown.
#[derive(Default)]
struct Evidence {
    proven_rows: BTreeSet<usize>,
    equal_count: usize,
    refused_count: usize,
    differences: Vec<String>,
}

fn examine(language: &Language, line: &str) -> Evidence {
    let scripts = language.scripts(&line.replace("\\n", "\n"));
    let mut evidence = Evidence::default();
    let results = language.results(&scripts);
    assert!(
        results.iter().any(|it| !it.is_null()),
        "no script of this line runs: {line}"
    );

    for (index, (script, real)) in scripts
        .iter()
        .zip(results)
        .filter(|(_, real)| !real.is_null())
        .enumerate()
    {
        let slow_way =
            (index % SCRIPTS_PER_SLOW_WAY == 0).then(|| mend(script, changes_of_first_message));
        for (mended, rows) in slow_way.into_iter().chain([mend(script, all_safe_changes)]) {
            match run(&mended) {
                Ok(ours) if is_same(&real, &ours) => {
                    evidence.proven_rows.extend(rows);
                    evidence.equal_count += 1;
                }
                Ok(ours) => evidence
                    .differences
                    .push(format!("{script}gives {real}, but{mended}gives {ours}")),
                Err(_) => evidence.refused_count += 1,
            }
        }
    }
    evidence
}

#[test]
#[ignore = "needs Python and Node.js: make test-idioms"]
fn what_apply_makes_of_a_script_means_the_same_and_each_safe_row_is_proven() {
    let lines = include_str!("proofs.txt").lines();
    let lines = lines.flat_map(|line| {
        [&PYTHON, &JAVASCRIPT]
            .into_iter()
            .filter_map(|it| Some((it, line.strip_prefix(it.tag)?)))
    });
    let all: Vec<Evidence> = Vec::from_iter(lines)
        .into_par_iter()
        .map(|(language, line)| examine(language, line))
        .collect();

    let differences = all.iter().filter_map(|it| {
        Some(format!(
            "{} like this:{}",
            it.differences.len(),
            it.differences.first()?
        ))
    });
    let unproven = ROWS
        .iter()
        .filter(|row| row.is_safe && all.iter().all(|it| !it.proven_rows.contains(&row.index)));
    let unproven = unproven.map(|row| format!("nothing proves {}", row.pattern.join(" ")));
    let failures = Vec::from_iter(differences.chain(unproven));

    let (equal, refused) = all.iter().fold((0, 0), |sum, it| {
        (sum.0 + it.equal_count, sum.1 + it.refused_count)
    });
    println!("{equal} scripts give the same result, and {refused} an error or a warning");
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}
