//! What the command prints for programs keeps the fields and columns of each release.
//!
//! A release's `output.txt` has lines of arguments, each followed by the indented shape of the output. A new release
//! fills in its file once:
//! `PIN=path/to/its/watercooler cargo test --test native released::output`. Shapes that are there never change.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use serde_json::Value;

use super::{COMMAND, folder, printed};

const INDENT: &str = "    ";
const COLUMNS: &str = "columns";

/// The columns of CSV, in order; or the fields of JSON by their types, as paths like `refused[].why`.
type Shape = BTreeMap<String, Vec<String>>;

fn shape(output: &str) -> Shape {
    if !output.starts_with('{') {
        let heading = output.lines().next().unwrap_or_default();
        let columns = heading.split(',').map(str::to_owned).collect();
        return Shape::from([(COLUMNS.to_owned(), columns)]);
    }
    let mut fields = BTreeSet::new();
    for line in output.lines() {
        add_fields(&serde_json::from_str(line).expect(line), "", &mut fields);
    }
    let mut shape = Shape::new();
    for (kind, path) in fields.into_iter().filter(|(_, path)| !path.is_empty()) {
        let path = path.trim_start_matches('.').to_owned();
        shape.entry(kind.to_owned()).or_default().push(path);
    }
    shape
}

fn add_fields(value: &Value, path: &str, fields: &mut BTreeSet<(&'static str, String)>) {
    let kind = match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(items) => {
            for item in items {
                add_fields(item, &format!("{path}[]"), fields);
            }
            "array"
        }
        Value::Object(members) => {
            for (name, member) in members {
                add_fields(member, &format!("{path}.{name}"), fields);
            }
            "object"
        }
    };
    fields.insert((kind, path.to_owned()));
}

/// Returns what a program that was written for one shape misses in another. A field that had no value may have any now.
fn missing(released: &Shape, today: &Shape) -> Vec<String> {
    let mut missing = Vec::new();
    for (kind, names) in released {
        let same = today.get(kind).map_or(&[][..], Vec::as_slice);
        for (place, name) in names.iter().enumerate() {
            let is_kept = match kind.as_str() {
                COLUMNS => same.get(place) == Some(name),
                "null" => today.values().flatten().any(|other| other == name),
                _ => same.contains(name),
            };
            if !is_kept {
                missing.push(format!("{name} ({kind})"));
            }
        }
    }
    missing
}

/// Fills in the shapes that a release's file lacks, from that release's command.
fn pin(release: &str, command: &Path) {
    let path = folder(release).join("output.txt");
    let file = fs::read_to_string(&path).expect(release);
    let mut lines = file.lines().peekable();
    let mut pinned = String::new();
    while let Some(line) = lines.next() {
        pinned += &format!("{line}\n");
        let has_shape = lines.peek().is_some_and(|next| next.starts_with(INDENT));
        if line.starts_with(char::is_alphabetic) && !has_shape {
            for (kind, names) in shape(&printed(command, release, line.split(' '))) {
                pinned += &format!("{INDENT}{kind}: {}\n", names.join(" "));
            }
        }
    }
    fs::write(path, pinned).expect(release);
}

fn check(release: &str) {
    if let Some(command) = std::env::var_os("PIN") {
        pin(release, &fs::canonicalize(command).expect("PIN is a file"));
    }
    let file = fs::read_to_string(folder(release).join("output.txt")).expect(release);
    let mut lines = file.lines().peekable();
    let mut broken = String::new();
    while let Some(arguments) = lines.find(|line| line.starts_with(char::is_alphabetic)) {
        let mut released = Shape::new();
        while let Some(line) = lines.next_if(|line| line.starts_with(INDENT)) {
            let (kind, names) = line.trim().split_once(": ").expect(line);
            let names = names.split(' ').map(str::to_owned).collect();
            released.insert(kind.to_owned(), names);
        }
        assert!(!released.is_empty(), "{arguments} has no shape: use PIN");
        let today = shape(&printed(COMMAND, release, arguments.split(' ')));
        for field in missing(&released, &today) {
            broken += &format!("watercooler {arguments} no longer prints {field}\n");
        }
    }
    assert!(broken.is_empty(), "{broken}");
}

#[test]
fn the_fields_and_columns_of_c190ec9_are_kept() {
    check("c190ec9");
}

#[test]
fn the_fields_and_columns_of_f4a7194_are_kept() {
    check("f4a7194");
}

#[test]
fn the_fields_and_columns_of_5310be9_are_kept() {
    check("5310be9");
}

#[test]
fn the_fields_and_columns_of_68a3b6f_are_kept() {
    check("68a3b6f");
}

#[test]
fn the_fields_and_columns_of_ad1a0a2_are_kept() {
    check("ad1a0a2");
}

#[test]
fn the_fields_and_columns_of_c3e9dc5_are_kept() {
    check("c3e9dc5");
}

#[test]
fn the_fields_and_columns_of_e0d5deb_are_kept() {
    check("e0d5deb");
}

#[test]
fn the_fields_and_columns_of_a183744_are_kept() {
    check("a183744");
}

#[test]
fn the_fields_and_columns_of_f7b1473_are_kept() {
    check("f7b1473");
}

#[test]
fn the_fields_and_columns_of_8b1c917_are_kept() {
    check("8b1c917");
}

#[test]
fn only_additions_are_compatible() {
    let missed = |released: &str, today: &str| missing(&shape(released), &shape(today));
    let json = r#"{"a":1,"b":[{"c":"x"}],"d":null}"#;
    let grown = r#"{"z":0,"a":2.5,"b":[{"c":"y","e":1}],"d":"now"}"#;
    assert_eq!(missed(json, grown), [""; 0]);
    assert_eq!(
        missed(json, r#"{"a":"1","b":[{"e":"x"}]}"#),
        ["d (null)", "a (number)", "b[].c (string)"]
    );
    assert_eq!(missed("a,b\n1,2", "a,b,c\n1,2,3"), [""; 0]);
    assert_eq!(missed("a,b\n1,2", "a,c,b\n1,3,2"), ["b (columns)"]);
}
