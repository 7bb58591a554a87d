//! The fields of a node's script for display: a map as a table, and a port with its node's name.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::base::text::printable;
use crate::draw::people::shortened;
use crate::message::NodeId;
use crate::message::directory::Directory;
use crate::protocol::script::values::brief;
use crate::simulation::Simulation;

/// The most rows of all tables of a node.
const ROWS_MAX: usize = 2_000;
/// The most fields that get a column each.
const COLUMNS_MAX: usize = 6;
/// The length of a key or a value, in characters.
const TEXT_CHARS_MAX: usize = 200;

/// What a node's script remembers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Memory {
    /// The names and values of the fields that take one line.
    pub(crate) values: Vec<(String, String)>,
    pub(crate) tables: Vec<MapTable>,
}

/// A field that is a map.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MapTable {
    pub(crate) name: String,
    /// The fields of its values, if those are small maps.
    pub(crate) columns: Vec<String>,
    /// Each key with its cells.
    pub(crate) rows: Vec<(String, Vec<String>)>,
    /// The number of its keys, with those beyond [`ROWS_MAX`].
    pub(crate) key_count: usize,
}

impl Memory {
    pub(crate) fn of(run: &Simulation, node: NodeId) -> Self {
        let state = run
            .members()
            .get(node)
            .map(|member| member.node.dissemination().variables());
        let mut memory = Self::default();
        let mut rows_left = ROWS_MAX;
        for (name, value) in state.iter().filter_map(Value::as_object).flatten() {
            // The books have a table of their own.
            let map = value
                .as_object()
                .filter(|map| !map.is_empty() && name != "books");
            if let Some(map) = map {
                memory
                    .tables
                    .push(MapTable::new(name, map, rows_left, run.directory()));
                rows_left = rows_left.saturating_sub(map.len());
            } else {
                memory
                    .values
                    .push((short_text(name), value_text(value, run.directory())));
            }
        }
        memory
    }
}

impl MapTable {
    fn new(
        name: &str,
        map: &serde_json::Map<String, Value>,
        rows_max: usize,
        directory: &Directory,
    ) -> Self {
        let mut columns = BTreeSet::new();
        columns.extend(
            map.values()
                .filter_map(Value::as_object)
                .flat_map(serde_json::Map::keys),
        );
        if columns.len() > COLUMNS_MAX || !map.values().all(Value::is_object) {
            columns.clear();
        }

        let cells = |value: &Value| {
            if columns.is_empty() {
                return vec![value_text(value, directory)];
            }
            columns
                .iter()
                .map(|column| value_text(&value[*column], directory))
                .collect()
        };
        let key_text = |key: &str| match name_at(key, directory) {
            Some(name) => format!("{key} {name}"),
            None => short_text(key),
        };
        Self {
            name: short_text(name),
            columns: columns.iter().map(|column| key_text(column)).collect(),
            rows: map
                .iter()
                .take(rows_max)
                .map(|(key, value)| (key_text(key), cells(value)))
                .collect(),
            key_count: map.len(),
        }
    }
}

fn short_text(text: &str) -> String {
    shortened(&printable(text), TEXT_CHARS_MAX)
}

/// Returns the name of the node whose port a text is.
fn name_at<'a>(text: &str, directory: &'a Directory) -> Option<&'a str> {
    Some(directory.name(directory.at_port(text.parse().ok()?))?)
}

/// Returns a value in one line. A list of nodes is never shortened.
fn value_text(value: &Value, directory: &Directory) -> String {
    let port = |value: &Value| Some(format!("{value} {}", name_at(value.as_str()?, directory)?));
    let ports = || {
        let list = value
            .as_array()
            .filter(|list| list.len() <= directory.ever())?;
        Some(format!(
            "[{}]",
            list.iter()
                .map(port)
                .collect::<Option<Vec<_>>>()?
                .join(", ")
        ))
    };
    port(value)
        .or_else(ports)
        .unwrap_or_else(|| brief(value, TEXT_CHARS_MAX))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Room;

    #[test]
    fn a_map_has_all_its_rows_and_a_port_its_name() {
        let script = r#"fn on_start(book) {
            this.next = ["8002"]; this.members = #{}; this.values = #{};
            for port in 8001..8031 { this.members[`${port}`] = #{ beat: port, via: "8001" }; }
            for value in 0..2000 { this.values[`${value}`] = true; }
        }"#;
        let mut room = Room::new(1);
        room.tell(&format!(
            "new ada\nnew grace\nscript mine\n```\n{script}\n```\nrun 5s"
        ))
        .expect("a room");
        let Memory { values, tables } = Memory::of(&room, NodeId::from(8001));

        assert!(
            values.contains(&("next".into(), r#"["8002" grace]"#.into())),
            "{values:?}"
        );
        assert_eq!(tables[0].columns, ["beat", "via"]);
        assert_eq!(
            tables[0].rows[1],
            (
                "8002 grace".into(),
                vec!["8002".into(), r#""8001" ada"#.into()]
            )
        );
        assert_eq!(tables[0].rows[29].0, "8030");
        assert_eq!(
            (tables[1].rows.len(), tables[1].key_count),
            (ROWS_MAX - 30, 2_000)
        );
    }
}
