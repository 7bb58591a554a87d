//! Tells apart the kinds of graphs that look alike in JSON. A text that makes sense as two of them is refused, with what to write.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use super::builder::{Location, Read, refuse};
use super::fields::is_whole;
use super::heading;
use crate::base::sort;

const LINK_FORM: &str = r#"write each link as {"source": "a", "target": "b"}"#;
/// Words that head the columns of a table of links, or the parts of a graph.
#[rustfmt::skip]
const HEADINGS: [&str; 11] = ["source", "target", "from", "to", "src", "dst", "nodes", "vertices", "edges", "links", "edge_index"];
/// The most values in the row of a link: its ends, a weight and a time.
const LINK_CELLS_MAX: usize = 4;

/// The meaning of a list of lists.
pub(super) enum Rows {
    Matrix,
    /// Each row has the neighbours of a node. The first node has this number.
    Neighbours(u64),
    /// Each row begins with the two ends of a link.
    Links,
    /// The first row is a heading, and these columns have the ends.
    Table(usize, usize),
}

fn is_heading(word: &str) -> bool {
    HEADINGS.iter().any(|it| it.eq_ignore_ascii_case(word))
}

/// Returns the items of a list, or the values of an object.
pub(super) fn cells(row: &Value) -> impl Iterator<Item = &Value> {
    let of_list = row.as_array().into_iter().flatten();
    of_list.chain(row.as_object().into_iter().flat_map(Map::values))
}

/// Returns a row's numbers. `true` is 1, and `false` is 0.
fn numbers(row: &Value) -> Option<Vec<f64>> {
    let number = |cell: &Value| cell.as_f64().or(cell.as_bool().map(f64::from));
    cells(row).map(number).collect()
}

/// Returns whether a list is a square matrix of numbers.
pub(super) fn is_square(items: &[Value]) -> bool {
    let is_cell = |cell: &Value| cell.is_number() || cell.is_boolean();
    let is_row = |row: &Vec<Value>| row.len() == items.len() && row.iter().all(is_cell);
    items.len() > 2 && items.iter().all(|item| item.as_array().is_some_and(is_row))
}

/// Returns whether some row repeats a number. A list of neighbours does that only in a graph with parallel links.
fn has_repeat<'a>(rows: impl Iterator<Item = &'a Value>) -> bool {
    rows.filter_map(numbers)
        .any(|row| (1..row.len()).any(|at| row[..at].contains(&row[at])))
}

/// Returns whether rows form a square of numbers with a repeat, and with another mark of a matrix: zeros on its diagonal, only the
/// values 0 and 1, or symmetry.
fn is_surely_matrix<'a>(rows: impl ExactSizeIterator<Item = &'a Value> + Clone) -> bool {
    let size = rows.len();
    let full_row = |row| numbers(row).filter(|it| it.len() == size);
    let Some(square) = rows.clone().map(full_row).collect::<Option<Vec<_>>>() else {
        return false;
    };

    let has_no_loops = (0..size).all(|at| square[at][at] == 0.0);
    let is_binary = square.iter().flatten().all(|it| [0.0, 1.0].contains(it));
    let is_symmetric = (0..size).all(|i| (0..i).all(|j| square[i][j] == square[j][i]));
    // The lists of two nodes have only the values 0 and 1 too.
    (has_no_loops || size > 2 && (is_binary || is_symmetric)) && has_repeat(rows)
}

/// Returns whether the rows under `adjacency`, one for each listed node, are a matrix and not lists of neighbours.
pub(super) fn is_adjacency_matrix(rows: &[Value], is_node: impl Fn(&Value) -> bool) -> Read<bool> {
    if !is_square(rows) {
        return Ok(false);
    }
    if is_surely_matrix(rows.iter()) || !rows.iter().flat_map(cells).all(is_node) {
        return Ok(true);
    }
    if has_repeat(rows.iter()) {
        let why = "the rows of adjacency may be a matrix or lists of neighbours; \
            rename it to matrix, or name each neighbour only once in a row";
        return refuse(Location::File, why);
    }
    Ok(false)
}

/// Returns the links, both ways, if each row has the numbers of other rows that have its number too.
fn mutual_links(rows: &[Value], first: u64) -> Option<BTreeSet<(u64, u64)>> {
    let pairs = (first..)
        .zip(rows)
        .flat_map(|(at, row)| cells(row).map(move |neighbour| Some((at, neighbour.as_u64()?))));
    let pairs = pairs.collect::<Option<BTreeSet<(u64, u64)>>>()?;
    let is_mutual = |&(a, b): &(u64, u64)| a != b && pairs.contains(&(b, a));
    (rows.iter().all(Value::is_array) && pairs.iter().all(is_mutual)).then_some(pairs)
}

/// Returns the number of the first node, 0 or 1, if the rows are lists of neighbours.
pub(super) fn first_number(rows: &[Value]) -> Option<u64> {
    (0..=1).find(|first| mutual_links(rows, *first).is_some())
}

/// Returns three or more rows that have only zeros and ones, also in quotes. An empty cell is a zero. Some row is longer than a link.
pub(super) fn as_zeros_and_ones(rows: &[Value]) -> Option<Vec<Vec<u8>>> {
    let bit = |cell: &Value| match cell {
        _ if cell.is_null() || *cell == 0 || *cell == "0" => Some(0),
        _ if *cell == 1 || *cell == "1" => Some(1),
        _ => None,
    };
    let matrix: Vec<Vec<u8>> = rows
        .iter()
        .map(|row| row.as_array()?.iter().map(bit).collect())
        .collect::<Option<_>>()?;
    (matrix.len() > 2 && matrix.iter().any(|row| row.len() > 2)).then_some(matrix)
}

/// Finds the meaning of a list of lists that has no key to tell it.
pub(super) fn of_rows(rows: &[Value]) -> Read<Rows> {
    let two_readings = |other: &str, form: &str| {
        let what = format!("these rows may be links or {other}");
        let why =
            format!(r#"{what}; write {{"links": […]}} for the first, or {form} for the second"#);
        refuse(Location::File, why)
    };
    if is_square(rows) {
        if may_be_weighted_links(rows) {
            return two_readings("a matrix", r#"{"matrix": […]}"#);
        }
        return Ok(Rows::Matrix);
    }
    if let Some(first) = first_number(rows) {
        // In a ring every node has two neighbours, so its rows are pairs too. As links they may repeat each other, which makes no sense.
        let pair = |row: &Value| match &row.as_array()?[..] {
            [a, b] => a.as_u64().zip(b.as_u64()),
            _ => None,
        };
        let pairs: Option<Vec<(u64, u64)>> = rows.iter().map(pair).collect();
        let both_ways = pairs
            .into_iter()
            .flatten()
            .flat_map(|(a, b)| [(a, b), (b, a)]);
        let as_links = sort::set_of(both_ways);
        if as_links.len() == 2 * rows.len() {
            if mutual_links(rows, first) == Some(as_links) {
                return Ok(Rows::Links);
            }
            return two_readings("the neighbours of each node", r#"{"adjacency": […]}"#);
        }
        return Ok(Rows::Neighbours(first));
    }
    if let Some((a, b)) = heading_of(rows) {
        return Ok(Rows::Table(a, b));
    }
    if may_be_columns(rows) {
        return two_readings(
            "all sources and all targets",
            r#"{"source": […], "target": […]}"#,
        );
    }
    if may_be_lists(rows) {
        return two_readings("lists of neighbours", r#"{"a": ["b", "c"], "b": […]}"#);
    }
    Ok(Rows::Links)
}

/// Returns whether a square may be a few links with their weights. As a matrix it would link a node to itself.
fn may_be_weighted_links(rows: &[Value]) -> bool {
    let has_loop = (0..rows.len()).any(|at| rows[at][at].as_f64().is_some_and(|it| it != 0.0));
    let is_integer = |cell: &Value| cell.as_f64().is_some_and(|it| it.fract() == 0.0);
    let is_link = |row: &Value| row[0] != row[1] && cells(row).take(2).all(is_integer);
    let mut values = rows.iter().flat_map(cells).filter_map(Value::as_f64);
    rows.len() <= LINK_CELLS_MAX
        && has_loop
        && rows.iter().all(is_link)
        && values.any(|it| ![0.0, 1.0].contains(&it))
}

/// Returns the columns of the two ends if the first row names them, and is no link between nodes with such names.
fn heading_of(rows: &[Value]) -> Option<(usize, usize)> {
    let (first, below) = rows.split_first()?;
    let texts = cells(first).map(|cell| cell.as_str().map(str::to_owned));
    let headings: Vec<String> = texts.collect::<Option<_>>()?;
    let (a, b) = heading::find(&headings)?.ids;
    let is_over_numbers = below
        .iter()
        .all(|row| row[a].is_number() && row[b].is_number());
    let is_certain = heading::is_certain(&headings[a]) && heading::is_certain(&headings[b]);
    let recurs = below
        .iter()
        .flat_map(cells)
        .any(|cell| *cell == first[a] || *cell == first[b]);
    (!below.is_empty() && !recurs && (is_certain || is_over_numbers)).then_some((a, b))
}

/// Returns whether there are two long rows of one kind of values, as libraries for machine learning write a graph.
fn may_be_columns(rows: &[Value]) -> bool {
    let [sources, targets] = rows else {
        return false;
    };
    let all = || rows.iter().flat_map(cells);
    let length = cells(sources).count();
    length >= LINK_CELLS_MAX
        && cells(targets).count() == length
        && (all().all(Value::is_u64) || all().all(Value::is_string))
}

/// Returns whether rows go on with more nodes after their first two, where a link would have its weight.
fn may_be_lists(rows: &[Value]) -> bool {
    let ends = rows.iter().flat_map(|row| cells(row).take(2));
    let ends = sort::set_of(ends.map(Value::to_string));
    let further = || rows.iter().flat_map(|row| cells(row).skip(2));
    let is_node = |cell: &Value| ends.contains(&cell.to_string());
    let lengths = sort::set_of(rows.iter().map(|row| cells(row).count()));
    // A weight may well equal the number of a node, but then the rows are equally long, or lack only that weight.
    let is_ragged = lengths.len() > 1 && lengths.last() >= Some(&LINK_CELLS_MAX);
    further().any(|cell| cell.is_string() && is_node(cell))
        || is_ragged && further().all(Value::is_u64)
}

/// Returns whether an object has a matrix, whose cells are named like its rows.
pub(super) fn is_named_matrix(map: &Map<String, Value>) -> Read<bool> {
    if !is_surely_matrix(map.values()) {
        return Ok(false);
    }
    if map.values().any(Value::is_array) {
        let what =
            "this is a matrix whose columns have no names, and the keys of an object have no order";
        let why = format!(r#"{what}; write {{"nodes": […], "matrix": […]}}"#);
        return refuse(Location::File, why);
    }
    let mut rows = map.values().filter_map(Value::as_object);
    Ok(rows.all(|row| row.keys().eq(map.keys())))
}

/// Returns the keys of the sources and the targets, if an object has the columns of a table and not the neighbours of each key.
pub(super) fn columns(map: &Map<String, Value>) -> Read<Option<(&str, &str)>> {
    // In a flow network, a node may well be called source. Then other nodes are keys too, and are named as neighbours.
    let names_key = |list: &Value| match list {
        Value::Object(inner) => inner.keys().any(|it| map.contains_key(it)),
        _ => cells(list).any(|it| match it.as_str() {
            Some(name) => map.contains_key(name),
            None => map.contains_key(&it.to_string()),
        }),
    };
    if map.values().any(names_key) {
        return Ok(None);
    }

    let keys: Vec<&String> = map.keys().collect();
    let ends = heading::find(&Vec::from_iter(map.keys().cloned()));
    let ends = ends.map(|ends| (keys[ends.ids.0], keys[ends.ids.1]));
    let is_column_like = |a: &Value, b: &Value| match (a, b) {
        // The keys of a column are the numbers of its rows.
        (Value::Object(a), Value::Object(b)) => {
            a.keys().eq(b.keys()) && a.keys().all(|key| is_whole(key))
        }
        (Value::Array(a), Value::Array(b)) => a.len() == b.len(),
        _ => false,
    };
    let mut doubtful = keys.iter().copied().find(|key| is_heading(key));
    if let Some((a, b)) = ends
        && map.values().all(|column| is_column_like(column, &map[a]))
    {
        let is_name = |cell: &Value| cell.is_string() || cell.is_number();
        let are_names = cells(&map[a]).chain(cells(&map[b])).all(is_name);
        if are_names && map[a] != map[b] && heading::is_certain(a) && heading::is_certain(b) {
            return Ok(Some((a, b)));
        }
        let is_column = |key: &&String| *key == a || *key == b || heading::is_data(key);
        doubtful = doubtful.or(keys.iter().all(is_column).then_some(a));
    }
    match doubtful {
        Some(key) => refuse(
            Location::File,
            format!("{key:.40} may be a node or the heading of a column; {LINK_FORM}"),
        ),
        None => Ok(None),
    }
}

#[cfg(test)]
mod tests {
    use crate::runs::graph::builder::GraphBuilder;
    use crate::runs::graph::{Graph, json};

    fn read(text: &str) -> Graph {
        let mut builder = GraphBuilder::default();
        assert!(json::read(text, &mut builder).is_ok(), "{text}");
        builder.finish().expect(text)
    }

    #[test]
    fn a_path_of_three_links_is_read_in_each_form() {
        for text in [
            r#"{"nodes":[{"id":1},{"id":2},{"id":3},{"id":4}],"links":[[0,1],[1,2],[2,3]]}"#,
            r#"{"adjacency":[["0","1","0","0"],["1","0","1","0"],["0","1","0","1"],["0","0","1","0"]]}"#,
            r#"{"matrix":[[0,1,null,null],[1,0,1,null],[null,1,0,1],[null,null,1,0]]}"#,
            r#"{"adjacency":[[1],[0,2],[1,3],[2]]}"#,
            r#"{"adjacency":[[0,1],[1,2],[2,3]]}"#,
        ] {
            assert_eq!(read(text).links, [(0, 1), (1, 2), (2, 3)], "{text}");
        }
    }

    #[test]
    fn the_json_of_graphviz_keeps_its_names_and_its_lonely_nodes() {
        let graph = read(
            r#"{"_subgraph_cnt":1,"objects":[{"_gvid":0,"name":"cluster","nodes":[1]},{"_gvid":1,"name":"ada"},{"_gvid":2,"name":"bob"},
            {"_gvid":3,"name":"lonely"}],"edges":[{"_gvid":0,"tail":1,"head":2}]}"#,
        );
        assert_eq!(graph.labels, ["ada", "bob", "lonely"]);
        assert_eq!(graph.links, [(0, 1)]);
    }

    #[test]
    fn the_json_of_graphviz_has_labels_like_its_dot_and_names_what_is_left_out() {
        let graph = read(
            r#"{"_subgraph_cnt":0,"objects":[{"_gvid":0,"name":"n1","label":"Ada"},{"_gvid":1,"name":"bob","label":"\\N"}],
            "edges":[{"_gvid":0,"tail":0,"head":1,"weight":"5"}]}"#,
        );
        assert_eq!(graph.labels, ["Ada", "bob"]);
        assert!(graph.notes.concat().contains("weight"), "{:?}", graph.notes);
    }

    #[test]
    fn a_node_may_list_any_number_of_neighbours() {
        let mut rows = vec![vec![0]; 121];
        rows[0] = Vec::from_iter(1..=120);
        assert_eq!(
            read(&format!(r#"{{"adjacency":{rows:?}}}"#)).links.len(),
            120
        );
    }

    #[test]
    fn what_cannot_be_read_is_named() {
        let refusal = |text| {
            crate::runs::graph::read(crate::runs::graph::GraphForm::Json, text)
                .expect_err(text)
                .to_string()
        };
        assert!(
            refusal(r#"{"adjacency":[[0,1,0],[1,0],[0,1,0]]}"#)
                .contains("row 2 of the matrix has 2 cells")
        );
        assert!(
            refusal(r#"{"nodes":[{"id":123456789012345678901},{"id":123456789012345678902}]}"#)
                .contains("too many digits")
        );
        let notes = read(r#"{"labels":["a","b","c"],"matrix":[[0,1,0],[1,0,1],[0,1,0]]}"#).notes;
        assert!(notes.concat().contains("labels"), "{notes:?}");
    }

    #[test]
    fn the_key_adjacency_may_have_a_matrix_or_lists() {
        for (rows, links) in [
            ("[[0,1,0],[1,0,1],[0,1,0]]", 2),
            ("[[0,0,1],[0,0,0],[1,0,0]]", 1),
            ("[[1,0,0],[0,1,0],[0,0,1]]", 0),
            ("[[1,0,0],[0,1,0],[1,0,1]]", 1),
            ("[[true,true,false],[true,true,true],[false,true,true]]", 2),
            ("[[5,5,0],[5,5,1],[0,1,5]]", 2),
            ("[[0,5,0],[0,0,1],[0,0,0]]", 2),
            ("[[1,2,0],[2,0,1],[0,1,2]]", 3),
            ("[[1],[0,2],[1]]", 2),
            ("[[1,2],[0,2],[0,1]]", 3),
            ("[[0,1,2],[0,1,2],[0,1,2]]", 3),
            ("[[0,1,2],[1,0,2],[2,1,0]]", 3),
            ("[[1,1,1],[0,0,0],[]]", 1),
            ("[[7,5,5],[0,7,0],[0,0,7]]", 2),
        ] {
            let graph = read(&format!(r#"{{"nodes":["a","b","c"],"adjacency":{rows}}}"#));
            assert_eq!(graph.links.len(), links, "{rows}");
        }
    }
}
