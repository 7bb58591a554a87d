//! The small table of the fields in which two nodes differ.

use serde_json::Value;

use super::Explainer;
use super::facts::{Fact, FactKind, Facts};
use crate::base::sort;
use crate::base::text::printable;
use crate::search::excerpt::{excerpt, path_text, shortened};
use crate::search::source::fields_of_this;
use crate::search::witness::{Witness, has_mark};

/// The most rows below the headings.
const ROWS_MAX: usize = 4;
/// The most characters of a cell.
const CELL_CHARS_MAX: usize = 32;
/// The most keys of a row's path.
const PATH_KEYS_MAX: usize = 3;

type Table = Vec<Vec<String>>;

impl Explainer<'_> {
    /// Returns the table of the step of a fact, if a message arrives in it: the sender, the message, and the receiver before and after.
    pub(super) fn table_of_fact(&self, facts: &Facts<'_>, fact: &Fact, mark: &str) -> Table {
        let replay = self.replay;
        let Some(message) = replay.arrived_in(&replay.steps[fact.step_index]) else {
            return Table::new();
        };
        let (from, to) = message.link();
        let states = [
            (from, message.sending_step + 1),
            (to, fact.step_index),
            (to, fact.step_index + 1),
        ];
        let states = states.map(|(node, index)| replay.state_before(node, index));
        let (data, code) = (replay.data_of(message), facts.code_of(fact));
        let mut read = Vec::from_iter(fields_of_this(code));
        for input in facts.inputs(fact, mark) {
            if matches!(input.kind, FactKind::Variable(..)) {
                read.extend(fields_of_this(facts.code_of(&input)));
            }
        }

        let mut rows = Table::new();
        for path in self.differing_paths(&states, &read, mark) {
            // A message has the field under its name or another, or is that field, or is one row of it.
            let fields = data.as_object().into_iter().flatten();
            let parts = fields
                .filter(|(name, _)| states[0].get(name).is_none())
                .map(|(_, it)| it)
                .chain([&data]);
            let renamed = parts
                .filter(|_| path.len() > 1)
                .map(|part| at(part, &path[1..]));
            let in_row = path
                .get(2)
                .filter(|_| has_mark("", &data, &path[1]))
                .map(|key| {
                    data.get(key)
                        .or(data.get("payload").filter(|_| key == "book"))
                        .unwrap_or(&Value::Null)
                });
            let sent = [at(&data, &path)]
                .into_iter()
                .chain(renamed)
                .chain(in_row)
                .find(|it| !it.is_null());
            let [held, before, after] = states.each_ref().map(|state| Some(at(state, &path)));
            rows.push(row(&path, &[held, sent, before, after], mark));
        }
        for (field, value) in data.as_object().into_iter().flatten() {
            let is_shown = rows.iter().any(|row| !row[2].is_empty())
                && (value.is_object()
                    || message.flight.packet.rumor().is_some()
                    || read.contains(&&**field));
            if !is_shown && code.iter().any(|it| it.text == field) {
                let mut path = vec![field.clone()];
                path.extend(value.get(mark).map(|_| mark.to_owned()));
                rows.insert(
                    0,
                    row(&path, &[None, Some(at(&data, &path)), None, None], mark),
                );
            }
        }

        let (from, to) = (self.node_name(from), self.node_name(to));
        table(
            &[
                format!("{from} has"),
                "the message".to_owned(),
                format!("{to} before"),
                format!("{to} after"),
            ],
            rows,
        )
    }

    /// Returns the table of the node that holds a value and the one that lacks it, at the end of the run.
    pub(super) fn table_at_end(&self, witness: &Witness<'_>) -> Table {
        let (nodes, mark) = ([witness.holder, witness.lacking_node], witness.state_mark());
        let states = nodes.map(|node| self.replay.state_before(node, self.replay.steps.len()));
        let paths = self
            .differing_paths(&states, &[], &mark)
            .into_iter()
            .filter(|_| self.source.is_some());
        let rows = paths.map(|path| {
            row(
                &path,
                &states.each_ref().map(|state| Some(at(state, &path))),
                &mark,
            )
        });
        table(
            &nodes.map(|node| format!("{} has", self.node_name(node))),
            rows.collect(),
        )
    }

    /// Returns the parts of the judged fields that differ, and those of the fields that a line has `read`: a tie can decide too.
    fn differing_paths(&self, states: &[Value], read: &[&str], mark: &str) -> Vec<Vec<String>> {
        let fields = self.judged_fields().into_iter().chain(read.iter().copied());
        let fields = fields.filter(|it| !matches!(*it, "port" | "peers" | "seen"));
        let (mut open, mut paths) = (
            Vec::from_iter(fields.map(|it| vec![it.to_owned()])),
            Vec::new(),
        );
        while let Some(path) = open.pop() {
            let maps = states
                .iter()
                .filter_map(|state| at(state, &path).as_object());
            let keys = Vec::from_iter(maps.flat_map(|it| it.keys()));
            if keys.is_empty() || path.len() == PATH_KEYS_MAX {
                paths.push(path);
            } else {
                open.extend(
                    keys.into_iter()
                        .map(|key| [&path[..], std::slice::from_ref(key)].concat()),
                );
            }
        }
        sort::sort(&mut paths);
        paths.dedup();

        let differs =
            |path: &[String]| states.iter().any(|it| at(it, path) != at(&states[0], path));
        let is_at_mark = |path: &Vec<String>| path.iter().any(|key| key == mark);
        if paths.iter().any(is_at_mark) {
            paths.retain(|path| {
                is_at_mark(path) || read.contains(&&*path[0]) && path.len() < PATH_KEYS_MAX
            });
        }
        paths.retain(|path| differs(path) || read.contains(&&*path[0]));
        sort::sort_by_key(&mut paths, |path| {
            (
                !is_at_mark(path) && !has_mark("", at(&states[0], path), mark),
                !differs(path),
            )
        });
        paths.truncate(ROWS_MAX);
        paths
    }
}

fn at<'a>(data: &'a Value, path: &[String]) -> &'a Value {
    path.iter().fold(data, |part, key| &part[key])
}

/// Returns a path and its values. A missing value is a dash; a column that the path does not apply to is empty.
fn row(path: &[String], values: &[Option<&Value>], mark: &str) -> Vec<String> {
    let others = Vec::from_iter(values.iter().flatten().copied());
    let cells = values.iter().map(|value| match value {
        None => String::new(),
        Some(Value::Null) => "–".to_owned(),
        Some(value) => match (excerpt(value, &others, mark), value.as_array()) {
            (text, Some(items)) if text.chars().count() > CELL_CHARS_MAX => {
                format!("a list of {}", items.len())
            }
            (text, _) => text,
        },
    });
    let cells = [path_text(&path[0], &path[1..])].into_iter().chain(cells);
    cells
        .map(|cell| shortened(&printable(&cell), CELL_CHARS_MAX))
        .collect()
}

/// Returns rows below their headings, without the empty columns.
fn table(headings: &[String], mut rows: Table) -> Table {
    rows.truncate(ROWS_MAX);
    let columns = Vec::from_iter(
        (0..=headings.len()).filter(|it| rows.iter().any(|row| !row[*it].is_empty())),
    );
    if !rows.is_empty() {
        rows.insert(0, [&["field".to_owned()], headings].concat());
    }
    rows.iter()
        .map(|row| columns.iter().map(|it| row[*it].clone()).collect())
        .collect()
}
