//! The dependency rules between modules: reads src/ and reports each violation with the reason of its
//! rule.
//!
//! The imports of a file's own tests do not count.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// The folders whose files are modules in their own right.
const LAYERS: [&str; 9] = [
    "base",
    "draw",
    "analysis",
    "runs",
    "experiments",
    "check",
    "teaching",
    "page",
    "components",
];

/// Returns the layer of a module, or the module itself if it is in none.
fn layer(module: &str) -> &str {
    module.split('/').next().unwrap_or_default()
}

/// A file of src/.
struct Source {
    /// Its path in src/, like `node/books.rs`.
    path: String,
    text: String,
}

impl Source {
    /// Returns its module: `node` for `node/books.rs`, `analysis/why` for `analysis/why/causes.rs`.
    fn module(&self) -> &str {
        let path = self.path.strip_suffix(".rs").unwrap_or(&self.path);
        let names = 1 + usize::from(LAYERS.contains(&layer(path)));
        let ends = path.match_indices('/').nth(names - 1);
        &path[..ends.map_or(path.len(), |(end, _)| end)]
    }

    fn is_tests(&self) -> bool {
        self.path.contains("/tests/")
            || self.path.ends_with("tests.rs")
            || self.path.starts_with("tests/")
            || layer(&self.path).starts_with("test_support")
    }

    /// Returns its text without comments and without its tests.
    fn code(&self) -> String {
        let tests = ["mod tests", "pub(crate) mod tests"];
        let code = tests.iter().fold(self.text.as_str(), |code, tests| {
            let before = code.split(&format!("#[cfg(test)]\n{tests}")).next();
            before.unwrap_or_default()
        });
        let lines = code.lines();
        let lines = lines.map(|line| line.split("//").next().unwrap_or_default());
        lines.collect::<Vec<_>>().join("\n")
    }
}

fn sources() -> Vec<Source> {
    files_in("src")
}

fn files_in(folder: &str) -> Vec<Source> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join(folder);
    let mut folders = vec![root.clone()];
    let mut files = Vec::new();
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).expect("a folder of src") {
            let path: PathBuf = entry.expect("a file of src").path();
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|e| e == "rs") {
                let name = path.strip_prefix(&root).expect("it is in src");
                files.push(Source {
                    path: name.to_str().expect("a name in UTF-8").replace('\\', "/"),
                    text: fs::read_to_string(&path).expect("source is text"),
                });
            }
        }
    }
    assert!(!files.is_empty(), "{folder} has no Rust files");
    files.sort_by(|a, b| a.path.cmp(&b.path));
    files
}

/// Returns the modules that a text names in any form.
fn imports(code: &str) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    for (at, start) in code.match_indices("crate::") {
        let rest = &code[at + start.len()..];
        match rest.strip_prefix('{') {
            None => found.insert(module_of(rest)),
            Some(group) => {
                found.extend(members(group));
                false
            }
        };
    }
    found
}

fn identifier(text: &str) -> String {
    let is_part = |c: &char| c.is_alphanumeric() || *c == '_';
    text.trim_start().chars().take_while(is_part).collect()
}

/// Returns the module at the beginning of a path: `node` for `node::Node`, `analysis/why` for
/// `analysis::why::Answer`.
fn module_of(path: &str) -> String {
    let first = identifier(path);
    let inner = path.trim_start()[first.len()..].strip_prefix("::");
    let inner = inner.map(identifier).unwrap_or_default();
    let is_module = inner.chars().next().is_some_and(char::is_lowercase);
    if is_module && LAYERS.contains(&first.as_str()) {
        format!("{first}/{inner}")
    } else {
        first
    }
}

/// Returns the first words of the members of a group, up to its closing brace.
fn members(group: &str) -> Vec<String> {
    let mut depth = 1;
    let mut begins = vec![0];
    for (i, c) in group.char_indices() {
        match c {
            '{' => depth += 1,
            '}' => depth -= 1,
            ',' if depth == 1 => begins.push(i + 1),
            _ => {}
        }
        if depth == 0 {
            break;
        }
    }
    let words = begins.into_iter().map(|begin| module_of(&group[begin..]));
    words.filter(|word| !word.is_empty()).collect()
}

/// Returns the identifiers and keywords of some code.
fn words(code: &str) -> BTreeSet<&str> {
    let words = code.split(|c: char| !(c.is_alphanumeric() || c == '_'));
    words.collect()
}

/// Fails with the reason if a file of these modules imports a forbidden module.
fn never(modules: &[&str], is_forbidden: impl Fn(&str) -> bool, reason: &str) {
    let sources = sources();
    let mut violations = String::new();
    for module in modules {
        let files = sources
            .iter()
            .filter(|source| [source.module(), layer(source.module())].contains(module));
        let files: Vec<&Source> = files.filter(|source| !source.is_tests()).collect();
        assert!(
            !files.is_empty(),
            "there is no module {module}: was it moved?"
        );
        for source in files {
            let imports = imports(&source.code());
            for import in imports.iter().filter(|i| is_forbidden(i) && i != module) {
                violations += &format!("src/{} imports crate::{import}\n", source.path);
            }
        }
    }
    assert!(violations.is_empty(), "{violations}{reason}");
}

#[test]
fn a_node_does_not_know_the_network() {
    never(
        &["node"],
        |import| ["network", "simulation"].contains(&import),
        "A node receives inputs and returns outputs; it does not know what carries them.",
    );
}

#[test]
fn a_protocol_is_named_in_its_own_file_only() {
    let sources = sources();
    let protocols = sources
        .iter()
        .filter(|file| file.text.contains("impl Protocol for State"));
    let mut names = Vec::new();
    for file in protocols {
        let module = file
            .path
            .trim_start_matches("protocol/")
            .trim_end_matches(".rs");
        let name = file
            .text
            .split("name: \"")
            .nth(1)
            .and_then(|rest| rest.split('"').next());
        names.push((
            &file.path,
            format!("{module}::"),
            format!("protocol {}", name.expect("it has one")),
        ));
    }
    assert!(names.len() > 3, "only {names:?}");
    for file in &sources {
        // Packets are exported for the tests of other modules.
        let code = file
            .code()
            .replace("pub(crate) use introducer::packets;", "");
        for (path, module, name) in &names {
            // The default protocol is the example in the grammar.
            let has_name = name != "protocol flooding" && code.contains(name.as_str());
            // Some systems of the check are called like the protocol that they run.
            let is_system = file.path.starts_with("check/systems");
            let parent = if is_system { "protocol::" } else { "" };
            let is_named = has_name || code.contains(&format!("{parent}{module}"));
            assert!(
                file.path == **path || file.is_tests() || !is_named,
                "{} names {path}: use the protocol's ProtocolInfo instead",
                file.path
            );
        }
    }
}

#[test]
fn the_network_does_not_know_the_nodes() {
    never(
        &["network"],
        |import| ["node", "simulation"].contains(&import),
        "To the network a port is open, paused or closed, and the content of a timer is opaque.",
    );
}

#[test]
fn drawing_reads_no_run() {
    never(
        &["draw"],
        |import| ["node", "command", "simulation"].contains(&import),
        "A layout or a label gets plain numbers and names, so that every picture can use it.",
    );
}

#[test]
fn the_lowest_modules_import_nothing_from_above() {
    never(
        &["base/time", "base/rng", "base/names", "base/text"],
        |_| true,
        "Time, randomness and the lists of names are the base layer.",
    );
    never(
        &["message"],
        |import| layer(import) != "base",
        "A message knows neither its sender nor the network.",
    );
}

/// Returns the modules at the top of the crate, each with the number of its row in the map of ARCHITECTURE.md.
fn code_map() -> BTreeMap<String, usize> {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("ARCHITECTURE.md");
    let text = fs::read_to_string(file).expect("ARCHITECTURE.md");
    let map = text.split("\n## ").find(|part| part.starts_with("Map"));
    let rows = map
        .expect("it has a map")
        .lines()
        .filter(|line| line.starts_with("| `"));
    let cells = rows.map(|line| line.split('|').nth(1).unwrap_or_default());
    let names = cells.flat_map(|cell| cell.split('`').skip(1).step_by(2));
    names.map(str::to_owned).zip(0..).collect()
}

#[test]
fn a_module_uses_only_those_before_it_in_the_map() {
    let map = code_map();
    let mut unseen: BTreeSet<&String> = map.keys().collect();
    let mut violations = String::new();
    for source in sources().iter().filter(|source| !source.is_tests()) {
        let module_name = layer(source.module());
        if ["lib", "main"].contains(&module_name) {
            continue;
        }
        let (name, place) = map
            .get_key_value(module_name)
            .unwrap_or_else(|| panic!("Add {module_name} to the map in ARCHITECTURE.md."));
        unseen.remove(name);
        for import in imports(&source.code()) {
            // Anything that the map lacks is a name at the root.
            if map.get(layer(&import)).is_none_or(|other| other > place) {
                violations += &format!("src/{} imports crate::{import}\n", source.path);
            }
        }
    }
    assert!(
        unseen.is_empty(),
        "The map in ARCHITECTURE.md lists {unseen:?}, which src/ lacks."
    );
    assert!(
        violations.is_empty(),
        "{violations}A module may only use those before it in the map of ARCHITECTURE.md."
    );
}

/// Returns the paths that the code of a file names by `crate::` or `super::`, from the root and with every member of a group.
fn named_paths(source: &Source) -> Vec<Vec<String>> {
    let (folder, _) = source.path.rsplit_once('/').unwrap_or_default();
    let code = source.code().replace(
        "super::",
        &format!("crate::{}::", folder.replace('/', "::")),
    );
    let mut paths = Vec::new();
    for mut rest in code.split("crate::").skip(1) {
        let mut path = vec![identifier(rest)];
        while let Some(inner) = rest.strip_prefix(&format!("{}::", identifier(rest))) {
            rest = inner;
            path.push(identifier(rest));
        }
        path.retain(|name| !name.is_empty());
        let members = rest.strip_prefix('{').map(members).unwrap_or_default();
        paths.extend(
            members
                .iter()
                .map(|member| [&path[..], &[layer(member).to_owned()]].concat()),
        );
        paths.push(path);
    }
    paths
}

/// A file counts together with the folder of its name. In `page` the parts of a feature count by themselves, because features use each
/// other's plain data.
#[test]
fn the_files_of_a_folder_have_no_cycle() {
    // A script runs in a node's context, which also carries the budget of all scripts of the room.
    const ALLOWED: (&str, &str) = ("protocol/context", "protocol/script");
    let mut uses: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    let sources = sources();
    let part_of_feature = |path: &str| {
        let part = Vec::from_iter(path.split('/').take(3)).join("/");
        let is_file = sources
            .iter()
            .any(|source| source.path.strip_suffix(".rs") == Some(&part));
        is_file.then_some(part)
    };
    for source in sources.iter().filter(|source| !source.is_tests()) {
        let own: Vec<&str> = source.path.trim_end_matches(".rs").split('/').collect();
        for path in named_paths(source) {
            let Some(parting) = own.iter().zip(&path).position(|(own, other)| own != other) else {
                continue;
            };
            let mut user = own[..=parting].join("/");
            let mut used = path[..=parting].join("/");
            if own[0] == "page" && parting == 1 {
                user = part_of_feature(&own.join("/")).unwrap_or(user);
                used = part_of_feature(&path.join("/")).unwrap_or(used);
            }
            if (&*user, &*used) != ALLOWED {
                uses.entry(user).or_default().insert(used);
            }
        }
    }
    assert_no_cycle(uses);
}

#[track_caller]
fn assert_no_cycle(mut uses: BTreeMap<String, BTreeSet<String>>) {
    // Takes away the modules that use none of the remaining ones.
    loop {
        let remaining: BTreeSet<String> = uses.keys().cloned().collect();
        uses.retain(|_, used| !used.is_disjoint(&remaining));
        if uses.len() == remaining.len() {
            break;
        }
    }
    assert!(
        uses.is_empty(),
        "These are on a cycle, or use one: {:?}",
        uses.keys()
    );
}

#[test]
fn the_manual_lists_all_that_is_exported() {
    let lib = include_str!("../../src/lib.rs");
    let (_, exports) = lib.split_once("pub use self::{").expect("a list");
    let (exports, _) = exports.split_once("};").expect("its end");
    let manual = include_str!("../../docs/library.md");
    let table = manual
        .split("\n\n")
        .find(|it| it.starts_with("| subject | items |"));
    let types = |text| {
        Vec::from_iter(
            words(text)
                .into_iter()
                .filter(|word| word.starts_with(char::is_uppercase)),
        )
    };
    assert_eq!(types(exports), types(table.expect("a table of the API")));

    let modules = lib.lines().filter_map(|line| line.strip_prefix("pub mod "));
    assert_eq!(
        Vec::from_iter(modules.map(identifier)),
        ["arguments", "program", "internal"]
    );
}

/// The formatter does not expand macros, and Clippy sees only files that are modules.
#[test]
fn every_file_is_declared_by_a_plain_line() {
    for (folder, root) in [("src", "lib.rs"), ("tests/native", "main.rs")] {
        let files = files_in(folder);
        for file in files
            .iter()
            .filter(|file| !["lib.rs", "main.rs"].contains(&&*file.path))
        {
            let module = file.path.trim_end_matches(".rs");
            let (parent, name) = module
                .rsplit_once('/')
                .map_or((root.to_owned(), module), |(parent, name)| {
                    (format!("{parent}.rs"), name)
                });
            let declares = |line: &str| {
                !line.starts_with([' ', '/']) && line.ends_with(&format!("mod {name};"))
            };
            let parent = files.iter().find(|file| file.path == parent);
            assert!(
                parent.is_some_and(|parent| parent.text.lines().any(declares)),
                "{folder}/{} needs a line mod {name}; outside any macro",
                file.path
            );
        }
    }
}

#[test]
fn components_read_snapshots_and_never_the_run() {
    never(
        &["components"],
        |import| ["simulation", "network", "node"].contains(&import),
        "The page reads snapshots: no component holds a part of a run or accesses it.",
    );
}

/// Returns whether a line of markup has a key that `key_of` has not made, also in the short form `{key}`.
fn has_unchecked_key(line: &str) -> bool {
    let outside_strings: Vec<&str> = line.split('"').step_by(2).collect();
    let markup = outside_strings.join("\"");
    let mut attributes = markup.split([' ', '<']);
    attributes.any(|it| {
        it.starts_with("{key}") || it.starts_with("key=") && !it.starts_with("key={key_of(")
    })
}

#[test]
fn a_key_is_an_identity() {
    let mut violations = String::new();
    for source in sources() {
        if !source.text.contains("html!") || source.path == "components/widgets/keys.rs" {
            continue;
        }
        for line in source.code().lines().filter(|line| has_unchecked_key(line)) {
            violations += &format!("src/{}: {}\n", source.path, line.trim());
        }
    }
    assert!(
        violations.is_empty(),
        "{violations}Equal keys crash the development build: use key={{key_of(id)}} or renewed_with, of components/widgets/keys.rs."
    );
}

#[test]
fn keys_are_found_in_any_form() {
    for line in [
        "<li key={label}>",
        "key=\"task\"",
        "<div {key}>",
        "<key={name}>",
        "<p class=\"a\" key={name}>",
    ] {
        assert!(has_unchecked_key(line), "{line}");
    }
    for line in [
        "<li key={key_of(id)}>",
        "format!(\"press {key}\")",
        "<th>{ key }</th>",
        "<p data-key={name}>",
    ] {
        assert!(!has_unchecked_key(line), "{line}");
    }
}

#[test]
fn the_core_has_no_clock_no_entropy_and_no_page() {
    const OUTSIDE: [&str; 10] = [
        "yew",
        "web_sys",
        "js_sys",
        "wasm_bindgen",
        "gloo",
        "gloo_timers",
        "getrandom",
        "rand",
        "Instant",
        "SystemTime",
    ];
    const SHELL: [&str; 3] = ["app", "components", "program"];
    let mut violations = String::new();
    for source in sources() {
        if SHELL.contains(&layer(source.module())) {
            continue;
        }
        let code = source.code();
        let words = words(&code);
        for outside in OUTSIDE.iter().filter(|outside| words.contains(**outside)) {
            violations += &format!("src/{} mentions {outside}\n", source.path);
        }
        let may_use_files =
            layer(source.module()) == "terminal" || source.path == "search/testing.rs";
        if code.contains("std::fs") && !may_use_files && !source.is_tests() {
            violations += &format!("src/{} uses files\n", source.path);
        }
    }
    assert!(
        violations.is_empty(),
        "{violations}The core is a pure function with time and the seed as inputs: only app, components and the programs may use \
         a clock, entropy or the browser."
    );
}

#[test]
fn every_file_begins_with_a_description() {
    let silent: Vec<String> = sources()
        .into_iter()
        .filter(|source| !source.is_tests() && !source.text.starts_with("//! "))
        .map(|source| source.path)
        .collect();
    assert_eq!(
        silent, [""; 0],
        "A file begins with //! and a sentence that says what it contains."
    );
}

#[test]
fn modules_are_named_by_their_files() {
    let mods: Vec<String> = sources()
        .into_iter()
        .map(|source| source.path)
        .filter(|path| path.ends_with("mod.rs"))
        .collect();
    assert_eq!(mods, [""; 0], "Use name.rs beside name/, never mod.rs.");
}

#[test]
fn no_import_leaves_its_module_by_super() {
    let outside: Vec<String> = sources()
        .into_iter()
        .filter(|source| {
            let code = source.code();
            let is_top = !source.path.contains('/');
            code.contains("super::super") || is_top && code.contains("super::")
        })
        .map(|source| source.path)
        .collect();
    assert_eq!(
        outside, [""; 0],
        "Use crate:: for modules at the top of the crate, so that the rules above can be checked."
    );
}

#[test]
fn imports_are_found_in_any_form() {
    let code = "use crate::a::B;\nuse crate::{b, c::{self, X, Y}, d as e,\n    f::Z};\nlet x = crate::g::h(crate::i);";
    let found: Vec<String> = imports(code).into_iter().collect();
    assert_eq!(found, ["a", "b", "c", "d", "f", "g", "i"]);
    let layers = "use crate::analysis::why::Answer;\nuse crate::runs::{self, Session};\nuse crate::runs::Session;";
    let found: Vec<String> = imports(layers).into_iter().collect();
    assert_eq!(found, ["analysis/why", "runs"]);
    let source = Source {
        path: "node/books.rs".to_owned(),
        text: "//! crate::x\nuse a; // crate::y\n#[cfg(test)]\nmod tests { use crate::z; }"
            .to_owned(),
    };
    assert_eq!(source.module(), "node");
    let module = |path: &str| {
        let text = String::new();
        Source {
            path: path.to_owned(),
            text,
        }
        .module()
        .to_owned()
    };
    assert_eq!(module("analysis/why/causes.rs"), "analysis/why");
    assert_eq!(module("analysis.rs"), "analysis");
    assert_eq!(source.code(), "\nuse a; ");
}

/// Files whose only messages are reports of violated invariants, for programmers.
const FOR_PROGRAMMERS: [&str; 4] = [
    "simulation.rs",
    "simulation/node_faults.rs",
    "simulation/events.rs",
    "simulation/events/checks.rs",
];

#[test]
fn no_sentence_uses_the_debug_format() {
    for source in sources() {
        if source.is_tests()
            || source.path.contains("/tests/")
            || FOR_PROGRAMMERS.contains(&source.path.as_str())
        {
            continue;
        }
        let code = source.code();
        // `{:?}` turns letters of some scripts into escapes like `\u{94d}`: use `text::quoted`.
        let found = code.lines().find(|line| {
            (line.contains(":?}") || line.contains(":#?}")) && !line.contains("\"BUG: ")
        });
        assert_eq!(found, None, "{} uses the debug format", source.path);
    }
}

#[test]
fn components_get_their_data_as_properties() {
    let mut providers = Vec::new();
    for source in files_in("src") {
        let contexts = source.text.split("<ContextProvider<").skip(1);
        providers.extend(contexts.map(|rest| format!("{} in {}", identifier(rest), source.path)));
    }
    providers.sort();
    assert_eq!(providers, ["PageContext in app/markup.rs"]);
}

#[test]
fn a_handler_says_what_has_changed_and_refreshes_nothing_itself() {
    for source in files_in("src") {
        let functions = source.text.split(" fn ").skip(1);
        for function in functions.filter(|_| source.path.starts_with("page/model")) {
            let name = identifier(function);
            assert!(
                name.starts_with("refresh_") || !function.contains("self.refresh_"),
                "{name} in {}: call Model::changed",
                source.path
            );
        }
    }
}
