//! The signs in a text that a setting in it does not reach the program, or not on every node.

use std::collections::{BTreeMap, BTreeSet};

use super::formation::PEERS;
use super::{Fact, Test::Obstacle, Text, fact};
use crate::check::configuration::values::Notation;
use crate::check::document::{Entry, Form, is_variable_name};

/// The beginnings of the tags of templates, which are no valid files until they are filled.
const TAGS: &str = "{{ {% <% <# ${";

#[rustfmt::skip]
pub(super) const FACTS: [Fact; 4] = [
    fact("has-broken-syntax", Obstacle(has_broken_syntax, "it is not valid YAML or JSON, so the program may refuse it; check its \
        indentation, its commas, and the space after each colon")),
    fact("needs-its-image", Obstacle(needs_its_image, "a setting stands in an environment variable, which only some images read; check \
        the file that your image writes")),
    fact("has-a-lost-flag", Obstacle(has_lost_flag, "a flag may not reach the program; check that the program has it, that each line \
        before it ends with a backslash, and that no -D follows -jar")),
    fact("tunes-some-nodes", Obstacle(tunes_some_nodes, "only some of its nodes have a setting, and the others judge by the default; \
        give it to all")),
];

fn has_broken_syntax(text: &Text<'_>) -> bool {
    let info = &text.config.system.info;
    let document = &text.config.document;
    let has_keys = text.entries().count() > 0 && text.entries().all(|it| it.form == Form::Yaml);
    let is_broken_yaml = has_keys && info.form == Form::Yaml && !document.is_parsed;
    let inside = text.code().trim_start().strip_prefix('{');
    let is_json = inside.is_some_and(|it| it.trim_start().starts_with('"'))
        && info.notation != Notation::Hocon;
    let is_broken_json =
        is_json && serde_json::from_str::<serde::de::IgnoredAny>(text.code()).is_err();
    (is_broken_yaml || is_broken_json) && !text.has_one_of(TAGS)
}

fn needs_its_image(text: &Text<'_>) -> bool {
    let start = text.config.system.info.variables;
    let mut names = text.modelled().map(|(_, entry)| &entry.name);
    names.any(|it| is_variable_name(it) && start.is_none_or(|start| !it.starts_with(start)))
}

fn has_lost_flag(text: &Text<'_>) -> bool {
    let lacks_flags = text.config.system.info.lacks_flags;
    // The sections of other settings are those of properties of Java.
    let is_unknown = text
        .modelled()
        .any(|(found, entry)| lacks_flags && entry.form == Form::Flag && found.name == found.leaf);
    let joined = text.code().replace("\\\n", " ");
    let after_jar = joined.lines().filter_map(|line| line.split_once(" -jar "));
    let is_argument = after_jar
        .map(|(_, rest)| rest)
        .any(|rest| !text.config.system.mentioned(rest).is_empty() && rest.contains(" -D"));
    is_unknown || is_argument || has_broken_command(text)
}

/// Returns whether a flag follows the last line of a command.
fn has_broken_command(text: &Text<'_>) -> bool {
    // Only in a shell does a comment end the command.
    let skips_comments = text.has_one_of("ExecStart= FROM");
    let is_skipped = |line: &&str| line.starts_with('{') || line.is_empty() && skips_comments;
    let lines: Vec<&str> = text
        .code()
        .lines()
        .map(str::trim)
        .filter(|it| !is_skipped(it))
        .collect();
    let is_continued = |line: &str| line.contains('\\');
    let ends_early =
        |it: &[&str]| it[0].ends_with('\\') && !is_continued(it[1]) && it[2].starts_with("--");
    // YAML folds lines, and an open quote or bracket continues them.
    let is_script = text.entries().all(|it| it.form != Form::Yaml);
    let is_command = |line: &str| {
        let is_open = line.matches(['"', '\'']).count() % 2 == 1
            || line.contains(['(', '['])
            || line.ends_with(['^', '`']);
        !line.starts_with('-') && line.contains(" -") && !is_continued(line) && !is_open
    };
    let has_one_line = |it: &[&str]| is_script && is_command(it[0]) && it[1].starts_with("--");
    lines.windows(3).any(ends_early) || lines.windows(2).any(has_one_line)
}

/// Returns the first lines of the services of a Compose file, or those of the commands of a script.
fn starts_of_nodes(text: &Text<'_>) -> BTreeSet<usize> {
    if text.config.document.is_parsed {
        let outer = text
            .entries()
            .filter(|it| ["", "services"].contains(&it.parent()));
        let keys = outer.filter(|it| it.is_section && it.form == Form::Yaml);
        let has_services = text.entries().any(|it| it.path == "services");
        return keys.filter(|_| has_services).map(|it| it.line).collect();
    }
    let lines = || text.code().lines().map(str::trim);
    let pairs = lines().zip(lines().skip(1));
    let starts = (2..).zip(pairs).filter(|(_, (above, line))| {
        !above.ends_with('\\') && line.starts_with(char::is_alphabetic)
    });
    starts.map(|(number, _)| number).collect()
}

/// Returns whether more nodes have a flag about their cluster than have a setting that the model reads.
fn tunes_some_nodes(text: &Text<'_>) -> bool {
    let config = text.config;
    let starts = starts_of_nodes(text);
    let node_of = |entry: &Entry| starts.range(..=entry.line).next_back();
    let is_of_cluster = |it: &Entry| {
        config.system.in_section(it).is_some() || PEERS.iter().any(|word| it.name.contains(word))
    };
    let mut nodes_by_flag: BTreeMap<&str, BTreeSet<_>> = BTreeMap::new();
    for flag in text
        .entries()
        .filter(|it| it.form == Form::Flag && is_of_cluster(it))
    {
        nodes_by_flag
            .entry(&flag.name)
            .or_default()
            .insert(node_of(flag));
    }
    let most = nodes_by_flag.values().map(BTreeSet::len).max();
    let mut changed = text
        .modelled()
        .filter(|(found, _)| found.value != config.default_amount(found.name));
    changed.any(|(_, entry)| {
        nodes_by_flag
            .get(&*entry.name)
            .is_some_and(|nodes| Some(nodes.len()) < most)
    })
}
