//! Tests of the package as `cargo install` sees it.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use serde_json::Value;

fn watercooler(arguments: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_watercooler"));
    command.args(arguments).output().expect("the command runs")
}

#[test]
fn it_runs_a_scenario() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/scenarios/first-rumor.txt");
    let output = watercooler(&["run", file, "--json"]);
    let summary: Value = serde_json::from_slice(&output.stdout).expect("it prints JSON");
    assert_eq!(summary["fingerprint"], "36ac38a0bc41e2ae");
    assert!(output.status.success() && output.stderr.is_empty());
}

/// Returns the folders of all Cargo packages below a folder.
fn packages(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).expect("a folder of the source");
    let mut found = Vec::new();
    for path in entries.map(|entry| entry.expect("an entry").path()) {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if name == "Cargo.toml" {
            found.push(folder.to_owned());
        } else if path.is_dir()
            && !name.starts_with('.')
            && name != "target"
            && name != "node_modules"
        {
            found.extend(packages(&path));
        }
    }
    found
}

#[test]
fn only_one_package_has_programs_to_install() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let has_program = |package: &PathBuf| {
        let manifest = fs::read_to_string(package.join("Cargo.toml")).expect("a manifest");
        manifest.contains("[[bin]]") || package.join("src/main.rs").exists()
    };
    let mut all = packages(root);
    assert!(all.len() > 1, "the benchmark has a package of its own");
    all.retain(has_program);
    assert_eq!(
        all,
        [root],
        "cargo install --git fails if several packages have programs"
    );
}
