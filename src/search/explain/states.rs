//! The small table of the fields that a line has read, and of those in which two nodes differ.

use serde_json::Value;

use super::Explainer;
use super::facts::{Fact, Facts};
use crate::base::sort;
use crate::base::text::printable;
use crate::message::NodeId;
use crate::protocol::script::Token;
use crate::search::excerpt::{excerpt, path_text, shortened};
use crate::search::source::{fields_of_this, names_field};
use crate::search::witness::{Witness, has_mark};

/// The number of rows above which only those are added that show another field that was read.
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
        let data = replay.data_of(message);
        let code = facts.code_read_by(fact);

        let mut rows = Table::new();
        let mut shown = Vec::new();
        for path in self.shown_paths(&states, &code, mark) {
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
            shown.extend(sent);
        }
        for (field, value) in data.as_object().into_iter().flatten() {
            if names_field(&code, field) && !shown.iter().any(|part| is_part_of(part, value)) {
                let mut path = vec![field.clone()];
                path.extend(value.get(mark).map(|_| mark.to_owned()));
                rows.insert(
                    0,
                    row(&path, &[None, Some(at(&data, &path)), None, None], mark),
                );
            }
        }

        let from = self.node_name(from);
        let to = self.node_name(to);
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
    pub(super) fn table_at_end(&self, witness: &Witness<'_>, code: &[Token<'_>]) -> Table {
        let mut nodes = vec![witness.holder, witness.lacking_node];
        // A node can lack in its answer what it holds in its state.
        nodes.dedup();
        let mark = witness.state_mark();
        let state_at_end = |node: &NodeId| self.replay.state_before(*node, self.replay.steps.len());
        let states = Vec::from_iter(nodes.iter().map(state_at_end));

        let paths = self
            .shown_paths(&states, code, &mark)
            .into_iter()
            .filter(|_| self.source.is_some());
        let rows = paths.map(|path| {
            let values = Vec::from_iter(states.iter().map(|state| Some(at(state, &path))));
            row(&path, &values, &mark)
        });
        let headings = nodes
            .iter()
            .map(|node| format!("{} has", self.node_name(*node)));
        table(&Vec::from_iter(headings), rows.collect())
    }

    /// Returns the parts of the judged fields that differ, and those of the fields that some code reads: a tie can decide too.
    fn shown_paths(&self, states: &[Value], code: &[Token<'_>], mark: &str) -> Vec<Vec<String>> {
        let read = Vec::from_iter(fields_of_this(code));
        let judged = self
            .judged_fields()
            .into_iter()
            .filter(|it| !matches!(*it, "port" | "peers" | "seen"));
        let fields = judged.chain(read.iter().copied());
        let mut open = Vec::from_iter(fields.map(|it| vec![it.to_owned()]));
        let mut paths = Vec::new();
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
        let marked_fields = Vec::from_iter(
            paths
                .iter()
                .filter(|it| is_at_mark(it))
                .map(|it| it[0].clone()),
        );
        if !marked_fields.is_empty() {
            paths.retain(|path| {
                is_at_mark(path)
                    || read.contains(&&*path[0])
                        && (path.len() < PATH_KEYS_MAX || !marked_fields.contains(&path[0]))
            });
        }
        paths.retain(|path| differs(path) || read.contains(&&*path[0]));
        sort::sort_by_key(&mut paths, |path| {
            (
                !is_at_mark(path) && !has_mark("", at(&states[0], path), mark),
                !differs(path),
            )
        });

        let mut shown = Vec::<Vec<String>>::new();
        for path in paths {
            let is_missing = |key: &String| {
                names_field(code, key)
                    && !shown.iter().any(|it| it[0] == path[0] && it.contains(key))
            };
            if shown.len() < ROWS_MAX || read.contains(&&*path[0]) && path.iter().any(is_missing) {
                shown.push(path);
            }
        }
        shown
    }
}

/// Returns whether a value is this very data or lies inside it. An equal value elsewhere does not count.
fn is_part_of(part: &Value, data: &Value) -> bool {
    std::ptr::eq(part, data)
        || data
            .as_object()
            .is_some_and(|fields| fields.values().any(|it| is_part_of(part, it)))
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
