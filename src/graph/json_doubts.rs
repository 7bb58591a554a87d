//! Notices JSON that reads as one kind of graph, but may be meant as another. The reading stays, and gets a note.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

const LINK_FORM: &str = r#"write each link as {"source": "a", "target": "b"}"#;
const MATRIX_FORM: &str = r#"write {"nodes": […], "matrix": […]}"#;
/// The note for a square of numbers with a repeat that is read as lists.
pub(super) const OF_ADJACENCY: &str = "each row of adjacency is read as the neighbours of a node; if it is a matrix, rename it to matrix";
/// Words that head the columns of a table of links, or the parts of a graph.
const HEADINGS: [&str; 11] = [
    "source",
    "target",
    "from",
    "to",
    "src",
    "dst",
    "nodes",
    "vertices",
    "edges",
    "links",
    "edge_index",
];

fn is_heading(word: &str) -> bool {
    HEADINGS.iter().any(|it| it.eq_ignore_ascii_case(word))
}

/// Returns the items of a list, or the values of an object.
fn cells(row: &Value) -> impl Iterator<Item = &Value> {
    let of_list = row.as_array().into_iter().flatten();
    of_list.chain(row.as_object().into_iter().flat_map(Map::values))
}

/// Returns a row's numbers. `true` is 1, and `false` is 0.
fn numbers(row: &Value) -> Option<Vec<f64>> {
    let number = |cell: &Value| cell.as_f64().or(cell.as_bool().map(f64::from));
    cells(row).map(number).collect()
}

/// Returns whether some row repeats a number. A list of neighbours does that only in a graph with parallel links.
pub(super) fn has_repeat<'a>(rows: impl Iterator<Item = &'a Value>) -> bool {
    rows.filter_map(numbers)
        .any(|row| (1..row.len()).any(|at| row[..at].contains(&row[at])))
}

/// Returns whether rows form a square of numbers with a repeat, and with another mark of a matrix: zeros on its diagonal, only the
/// values 0 and 1, or symmetry.
pub(super) fn is_surely_matrix<'a>(rows: impl ExactSizeIterator<Item = &'a Value> + Clone) -> bool {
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

/// Returns the note for rows that are read as a matrix. Three links with weights are a square too.
pub(super) fn of_matrix(rows: &[Value]) -> Option<String> {
    let has_loop = (0..rows.len()).any(|at| rows[at][at].as_f64().is_some_and(|it| it != 0.0));
    let may_be_links = rows.len() == 3 && has_loop && rows.iter().all(|row| row[0] != row[1]);
    may_be_links.then(|| format!("if its rows are three links with weights, {LINK_FORM}"))
}

/// Returns whether each row has the indexes of other rows that have its own index too.
pub(super) fn are_neighbours(rows: &[Value]) -> bool {
    let pairs = (0..)
        .zip(rows)
        .flat_map(|(at, row)| cells(row).map(move |neighbour| Some((at, neighbour.as_u64()?))));
    let Some(pairs) = pairs.collect::<Option<BTreeSet<(u64, u64)>>>() else {
        return false;
    };
    let is_mutual = |&(a, b): &(u64, u64)| a != b && pairs.contains(&(b, a));
    rows.iter().all(Value::is_array) && pairs.iter().all(is_mutual)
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

/// Returns the note for rows that are read as one link each.
pub(super) fn of_links(rows: &[Value]) -> Option<String> {
    let first = rows.first()?;
    let doubt = if cells(first)
        .take(2)
        .all(|it| it.as_str().is_some_and(is_heading))
    {
        "if the first is a heading, remove it".to_owned()
    } else if are_neighbours(rows) {
        r#"if it lists the neighbours of a node, write {"0": […], "1": […]}"#.to_owned()
    } else if rows.len() == 2 && cells(first).count() > 3 {
        format!("if one has all sources and the other all targets, {LINK_FORM}")
    } else {
        return None;
    };
    Some(format!("each row is read as one link; {doubt}"))
}

/// Returns the note for an object that is read as the neighbours of each key.
pub(super) fn of_neighbours(map: &Map<String, Value>) -> Option<String> {
    if is_surely_matrix(map.values()) {
        return Some(format!(
            "it looks like a matrix, which is not read in this form; {MATRIX_FORM}"
        ));
    }

    // In a flow network, a node may well be called source. Then other nodes are keys too, and are named as neighbours.
    let names_key = |list: &Value| match list {
        Value::Object(inner) => inner.keys().any(|it| map.contains_key(it)),
        _ => cells(list)
            .filter_map(Value::as_str)
            .any(|it| map.contains_key(it)),
    };
    let heading = map.keys().find(|key| is_heading(key))?;
    (!map.values().any(names_key))
        .then(|| format!("{heading} is read as a node; if it is a heading, {LINK_FORM}"))
}

#[cfg(test)]
mod tests {
    use crate::graph::builder::GraphBuilder;
    use crate::graph::{Graph, json};

    fn read(text: &str) -> Graph {
        let mut builder = GraphBuilder::default();
        assert!(json::read(text, &mut builder).is_ok(), "{text}");
        builder.finish().expect(text)
    }

    #[test]
    fn a_text_with_two_readings_gets_a_note() {
        for (text, note) in [
            ("[[0,1,5],[1,2,3],[2,0,4]]", "three links with weights"),
            (
                "[[1,2,3],[0,2,3],[0,1,3],[0,1,2]]",
                "the neighbours of a node",
            ),
            ("[[0,1,2,3],[1,2,3,4]]", "all sources"),
            (r#"[["Source","Target"],["a","b"]]"#, "a heading"),
            (
                r#"{"a":[1,1,0],"b":[1,1,1],"c":[0,1,1]}"#,
                "looks like a matrix",
            ),
            (
                r#"{"nodes":["a","b","c"],"adjacency":[[1,1,2],[0,0,2],[0,1,2]]}"#,
                "if it is a matrix",
            ),
            (
                r#"{"source":[0,1,2],"target":[1,2,3]}"#,
                "source is read as a node",
            ),
            (
                r#"{"from":{"0":"a"},"to":{"0":"b"}}"#,
                "from is read as a node",
            ),
            (
                r#"{"a":[0,1,0],"b":[1,0,1],"c":[0,1,0]}"#,
                "looks like a matrix",
            ),
            (
                r#"{"a":{"a":0,"b":1,"c":0},"b":{"a":1,"b":0,"c":1},"c":{"a":0,"b":1,"c":0}}"#,
                "looks like a matrix",
            ),
        ] {
            assert!(read(text).notes.concat().contains(note), "{text}");
        }
    }

    #[test]
    fn its_plain_neighbours_get_none() {
        for text in [
            "[[0,1,5],[1,0,3],[5,3,0]]",
            "[[1,1,0],[1,1,1],[0,1,1]]",
            "[[0,1],[1,2],[2,0]]",
            "[[0,1,5],[1,2,3]]",
            r#"[["source","a"],["a","target"]]"#,
            r#"{"source":["a"],"a":["target"],"target":[]}"#,
            r#"{"0":[1,2],"1":[0,2],"2":[0,1]}"#,
            r#"{"ann":["bo","cy"]}"#,
            r#"{"0":[1,1],"1":[0,0]}"#,
            r#"{"nodes":["a","b","c"],"adjacency":[[0,1,2],[0,1,2],[0,1,2]]}"#,
            r#"{"nodes":["a","b","c"],"adjacency":[[1,2,0],[2,0,1],[0,1,2]]}"#,
            r#"{"nodes":["a","b","c"],"adjacency":[[1,1],[0,0],[]]}"#,
            r#"{"nodes":["a","b","c"],"adjacency":[[1,1,0],[1,1,1],[0,1,1]]}"#,
        ] {
            let notes = read(text).notes.concat();
            assert!(
                !notes.contains("write") && !notes.contains("if "),
                "{text}: {notes}"
            );
        }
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
            crate::graph::read(crate::graph::GraphForm::Json, text)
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
        ] {
            let graph = read(&format!(r#"{{"nodes":["a","b","c"],"adjacency":{rows}}}"#));
            assert_eq!(graph.links.len(), links, "{rows}");
        }
    }
}
