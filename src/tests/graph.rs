//! Tests of graph imports: the files in `tests/data/graphs`, the output of common tools, and random graphs that
//! are written and read in every format.
//!
//! `PROPTEST_RNG_SEED=7 PROPTEST_CASES=5000 cargo test --lib tests::graph::` tries other
//! graphs.

use std::collections::BTreeSet;

use proptest::prelude::*;
use proptest::sample::Index;

use crate::base::encoding;
use crate::runs::graph::{self, Graph, GraphForm};

use crate::tests::cases;

fn read(name: &str, bytes: &[u8]) -> Result<Graph, String> {
    let text = encoding::text(bytes)?.text;
    let form = graph::form_of(name, &text).ok_or("no graph")?;
    graph::read(form, &text).map_err(|e| e.to_string())
}

/// Returns the nodes of a graph and its links, by label, and below them its notes; or why it is refused.
fn answer(name: &str, bytes: &[u8]) -> String {
    let graph = match read(name, bytes) {
        Ok(graph) => graph,
        Err(why) => return format!("refused: {why}"),
    };
    let links = graph.links.iter();
    let links = links.map(|&(a, b)| format!(" {}-{}", graph.labels[a], graph.labels[b]));
    let line = format!("{} |{}", graph.labels.join(" "), links.collect::<String>());
    [vec![line], graph.notes].concat().join("\n")
}

/// Checks a table whose inputs are the name of a file, a space, and the file's text.
#[track_caller]
fn check(table: &str) {
    cases::check(table, |input| {
        let (name, text) = input.split_once(' ').expect(input);
        answer(name, text.as_bytes())
    });
}

#[track_caller]
fn assert_refused(name: &str, text: &str, why: &str) {
    assert_eq!(read(name, text.as_bytes()), Err(why.to_owned()), "{name}");
}

#[test]
fn every_example_file_is_read_or_refused_with_its_format() {
    cases::check("src/tests/graph/examples.txt", |name| {
        let path = format!("{}/tests/data/graphs/{name}", env!("CARGO_MANIFEST_DIR"));
        answer(name, &std::fs::read(&path).expect(&path))
    });
}

#[test]
fn the_dialects_of_tools_are_read() {
    check("src/tests/graph/dialects.txt");
}

#[test]
fn members_of_a_cluster_know_each_other() {
    check("src/tests/graph/members.txt");
}

#[test]
fn markup_around_a_graph_is_removed() {
    check("src/tests/graph/markup.txt");
}

#[test]
fn parts_of_a_file_that_are_not_links_are_left_out() {
    check("src/tests/graph/left-out.txt");
}

#[test]
fn ambiguous_unsupported_and_invalid_files_are_refused_with_the_reason() {
    check("src/tests/graph/refused.txt");
}

#[test]
fn a_file_with_two_readings_is_refused_and_those_close_to_it_are_read() {
    check("src/tests/graph/readings.txt");
}

#[test]
fn input_that_would_take_too_long_is_refused() {
    let attributes: String = (0..200_000).map(|i| format!(" a{i}=\"\"")).collect();
    assert_refused(
        "a.graphml",
        &format!("<graphml>\n<graph{attributes}/></graphml>"),
        "line 2, column 1: an element has 200000 attributes; the limit is 200, so save a simpler file",
    );
    let namespaces: String = (0..2_000)
        .map(|i| format!("<a xmlns:b{i:04}='c'/>"))
        .collect();
    assert_refused(
        "a.graphml",
        &format!("<graphml>\n{namespaces}</graphml>"),
        "line 2, column 1001: there are too many namespace prefixes; the limit is 50, so save a simpler file",
    );
    assert_refused(
        "a.graphml",
        &"<a>".repeat(300),
        "line 1, column 193: elements are nested too deeply; the limit is 64, so save a simpler file",
    );
    assert_refused(
        "a.graphml",
        &format!("<graphml>{}", "<a/>".repeat(200_000)),
        "line 1, column 800006: there are too many elements; the limit is 200000, so save a simpler file",
    );
    assert_refused(
        "a.dot",
        &format!("graph {{{}", ";".repeat(600_000)),
        "line 1, column 600006: there are more than 600000 words and symbols, the limit; open a part of the graph",
    );
    assert_refused(
        "a.json",
        &format!("[{}1]", "1,".repeat(500_001)),
        "there are more than 500000 commas, the limit; open a part of the graph",
    );
    assert_refused(
        "a.net",
        "*Vertices 1\n1 a\n1 b\n",
        "line 3: there are more than the 1 vertices announced above",
    );
    assert_refused(
        "a.csv",
        &"a,b\n".repeat(100_002),
        "line 100002: there are more than 100000 lines, the limit; open a part of the graph",
    );
    assert_refused(
        "a.csv",
        &"a,".repeat(3_000),
        "line 1: there are more than 2002 names in this line, the limit; open a part of the graph",
    );
}

// -- random graphs, written and read in every format --

/// A random graph.
#[derive(Clone, Debug)]
struct RandomGraph {
    names: Vec<String>,
    links: BTreeSet<(usize, usize)>,
}

/// Generates graphs of three to nine nodes with names that match a pattern.
fn random_graph(letters: &'static str) -> impl Strategy<Value = RandomGraph> {
    let names = prop::collection::btree_set(letters, 3..10);
    let links = prop::collection::vec((any::<Index>(), any::<Index>()), 1..15);
    (names, links)
        .prop_filter_map("no links", |(names, links)| {
            let names: Vec<String> = names.into_iter().collect();
            let at = |index: Index| index.index(names.len());
            let links = links.into_iter().map(|(a, b)| (at(a), at(b)));
            let links: BTreeSet<_> = links
                .filter(|(a, b)| a != b)
                .map(|(a, b)| (a.min(b), a.max(b)))
                .collect();
            (!links.is_empty()).then_some(RandomGraph { names, links })
        })
        .prop_filter(
            "a list of single names, or a node whose name would be read as a title",
            |graph| {
                let words = |name: &str| name.split_whitespace().count();
                let (joined, alone): (Vec<_>, Vec<_>) =
                    graph.pairs().into_iter().partition(|(_, b)| b.is_some());
                let longest = joined
                    .iter()
                    .flat_map(|(a, b)| [words(a), b.map_or(0, words)])
                    .max();
                alone.len() <= joined.len()
                    && alone.iter().all(|(name, _)| Some(words(name)) <= longest)
            },
        )
}

/// Names with spaces and other characters that need quotes.
const WILD: &str = "Q[a-zé,;\t'\"#&<|%{}-]{0,6}( [a-z#(]{1,3}){0,2}z";
/// Names with spaces.
const PLAIN: &str = "Q[a-zé.'-]{0,6}( [a-z]{1,3}){0,2}z";
/// Names without spaces.
const WORDS: &str = "Q[a-zé.'_]{0,6}z";

impl RandomGraph {
    fn is(&self, name: &str, text: &str) -> Result<(), TestCaseError> {
        let read = read(name, text.as_bytes());
        let read = read.map_err(|why| TestCaseError::fail(format!("{why}\n{text}")))?;
        let nodes: BTreeSet<&String> = read.labels.iter().collect();
        prop_assert_eq!(
            nodes,
            self.names.iter().collect::<BTreeSet<_>>(),
            "{}",
            text
        );
        let pair = |a: &String, b: &String| (a.min(b).clone(), a.max(b).clone());
        let links: BTreeSet<_> = read
            .links
            .iter()
            .map(|&(a, b)| pair(&read.labels[a], &read.labels[b]))
            .collect();
        let expected: BTreeSet<_> = self
            .links
            .iter()
            .map(|&(a, b)| pair(&self.names[a], &self.names[b]))
            .collect();
        prop_assert_eq!(links, expected, "{}", text);
        Ok(())
    }

    /// Returns whether the first link shares no node with another, so that it may be taken for a heading.
    fn begins_apart(&self) -> bool {
        let mut links = self.links.iter().map(|&(a, b)| [a, b]);
        let first = links.next().expect("a link");
        self.pairs().len() > 2 && !links.flatten().any(|end| first.contains(&end))
    }

    /// Returns all links, and the nodes without links.
    fn pairs(&self) -> Vec<(&str, Option<&str>)> {
        let joined: BTreeSet<usize> = self.links.iter().flat_map(|&(a, b)| [a, b]).collect();
        let name = |at: usize| self.names[at].as_str();
        let links = self.links.iter().map(|&(a, b)| (name(a), Some(name(b))));
        let alone = (0..self.names.len()).filter(|at| !joined.contains(at));
        links.chain(alone.map(|at| (name(at), None))).collect()
    }
}

fn quoted(field: &str, is_always: bool) -> String {
    if is_always || field.contains(['"', ',', ';', '\t', '|', '#', '%', '{', '\n']) {
        format!("\"{}\"", field.replace('"', "\"\""))
    } else {
        field.to_owned()
    }
}

/// Adds line endings, a byte order mark and a comment.
fn dressed(text: &str, end: &str, has_mark: bool, has_comment: bool) -> String {
    let comment = if has_comment {
        "# drawn, by hand; yesterday\n"
    } else {
        ""
    };
    let mark = if has_mark { "\u{feff}" } else { "" };
    format!("{mark}{comment}{text}").replace('\n', end)
}

const ENDS: [&str; 3] = ["\n", "\r\n", "\r"];
const HEADINGS: [(&str, &str); 8] = [
    ("source", "target"),
    ("Source", "Target"),
    ("SOURCE", "DESTINATION"),
    ("From", "To"),
    ("from_id", "to_id"),
    ("node1", "node2"),
    ("fromNodeId", "toNodeId"),
    ("Sender", "Receiver"),
];

fn escaped(text: &str) -> String {
    let text = text.replace('&', "&amp;").replace('<', "&lt;");
    text.replace('"', "&quot;").replace('\t', "&#9;")
}

proptest! {
    #![proptest_config(crate::tests::config(300))]

    #[test]
    fn a_table_is_read_back(
        graph in random_graph(WILD),
        separator in prop::sample::select(vec![',', ';', '\t']),
        heading in prop::sample::select(&HEADINGS[..]),
        (has_id, has_weight, has_kind, is_always, is_named) in any::<(bool, bool, bool, bool, bool)>(),
        end in prop::sample::select(&ENDS[..]), (has_mark, has_comment, has_filling) in any::<(bool, bool, bool)>(),
    ) {
        let mut rows = vec![vec![heading.0.to_owned(), heading.1.to_owned()]];
        rows.extend(graph.pairs().iter().map(|(a, b)| vec![(*a).to_owned(), b.unwrap_or_default().to_owned()]));
        let mut text = if is_named { format!("sep={separator}\n") } else { String::new() };
        for (number, row) in rows.iter().enumerate() {
            let mut row = row.clone();
            if has_id { row.insert(0, if number == 0 { "Id".to_owned() } else { number.to_string() }); }
            if has_kind { row.insert(1, if number == 0 { "Type" } else { "Undirected" }.to_owned()); }
            if has_weight { row.push(if number == 0 { "Weight".to_owned() } else { format!("{number}.5") }); }
            let row: Vec<String> = row.iter().map(|field| quoted(field, is_always)).collect();
            text += &row.join(&separator.to_string());
            if has_filling { text.extend([separator, separator]); }
            text.push('\n');
        }
        // The line with the separator has to come first, so there is no comment before it.
        let text = dressed(&text, end, has_mark, has_comment && !is_named);
        graph.is("a.csv", &text)?;
    }

    #[test]
    fn a_list_without_a_heading_is_read_back(
        graph in random_graph(WILD),
        separator in prop::sample::select(vec![',', ';', '\t']),
        weight in prop::option::of("[0-9]{1,2}(\\.[0-9])?"),
        is_always in any::<bool>(), end in prop::sample::select(&ENDS[..]), (has_mark, has_comment) in any::<(bool, bool)>(),
    ) {
        let mut text = String::new();
        for (a, b) in graph.pairs() {
            text += &quoted(a, is_always);
            if let Some(b) = b {
                text.push(separator);
                text += &quoted(b, is_always);
                if let Some(weight) = &weight { text += &format!("{separator}{weight}"); }
            }
            text.push('\n');
        }
        prop_assume!(!graph.begins_apart());
        graph.is("a.edges", &dressed(&text, end, has_mark, has_comment))?;
    }

    #[test]
    fn words_separated_by_spaces_are_read_back(
        graph in random_graph(WORDS),
        blank in prop::sample::select(vec![" ", "  ", "\t", " \t"]),
        data in prop::sample::select(vec!["", " 3", " 0.5", " {}", " {'weight': 3, 'x': 1}"]),
        end in prop::sample::select(&ENDS[..]), (has_mark, has_comment) in any::<(bool, bool)>(),
    ) {
        let mut text = String::new();
        for (a, b) in graph.pairs() {
            text += &b.map_or_else(|| format!("{a}\n"), |b| format!("{a}{blank}{b}{data}\n"));
        }
        // A tab takes precedence over spaces as the separator of a single line.
        prop_assume!(blank != "\t" && blank != " \t" || data.is_empty());
        prop_assume!(!graph.begins_apart());
        graph.is("a.edgelist", &dressed(&text, end, has_mark, has_comment))?;
    }

    #[test]
    fn an_adjacency_list_is_read_back(
        graph in random_graph(WORDS),
        separator in prop::sample::select(vec![" ", ",", ";", "\t"]),
        is_listed_twice in any::<bool>(),
        end in prop::sample::select(&ENDS[..]),
    ) {
        let mut text = String::new();
        for (at, name) in graph.names.iter().enumerate() {
            text += name;
            for &(a, b) in &graph.links {
                if a == at { text += &format!("{separator}{}", graph.names[b]); }
                if b == at && is_listed_twice { text += &format!("{separator}{}", graph.names[a]); }
            }
            text.push('\n');
        }
        graph.is("a.adjlist", &dressed(&text, end, false, true))?;
    }

    #[test]
    fn a_matrix_is_read_back(
        graph in random_graph(PLAIN),
        separator in prop::sample::select(vec![',', ';', '\t']),
        corner in prop::sample::select(vec!["", "node", "\"\""]),
        none in prop::sample::select(vec!["0", "", "0.0"]),
        some in prop::sample::select(vec!["1", "3", "0.25"]),
        is_half in any::<bool>(),
        end in prop::sample::select(&ENDS[..]),
    ) {
        let mut text = corner.to_owned();
        for name in &graph.names { text += &format!("{separator}{name}"); }
        for (i, name) in graph.names.iter().enumerate() {
            text += &format!("\n{name}");
            for j in 0..graph.names.len() {
                let is_joined = graph.links.contains(&(i, j)) || !is_half && graph.links.contains(&(j, i));
                text += &format!("{separator}{}", if is_joined { some } else { none });
            }
        }
        graph.is("a.csv", &dressed(&(text + "\n"), end, false, false))?;
    }

    #[test]
    fn graph_languages_are_read_back(graph in random_graph(WILD), end in prop::sample::select(&ENDS[..]), is_by_label in any::<bool>()) {
        // A tab in a label becomes a space.
        let graph = RandomGraph { names: graph.names.iter().map(|name| name.replace('\t', "-")).collect(), ..graph };
        prop_assume!(graph.names.iter().collect::<BTreeSet<_>>().len() == graph.names.len());
        let id = |at: usize| if is_by_label { format!("n{at}") } else { escaped(&graph.names[at]) };
        let (mut dot, mut graphml, mut gexf, mut gml, mut pajek) = (
            "graph {\n".to_owned(),
            "<?xml version=\"1.0\"?>\n<graphml>\n<key id=\"d\" for=\"node\" attr.name=\"label\"/>\n<graph>\n".to_owned(),
            "<gexf><graph>\n<nodes>\n".to_owned(),
            "graph\n[\n".to_owned(),
            format!("*Vertices {}\n", graph.names.len()),
        );
        let mut nodes = Vec::new();
        for (at, name) in graph.names.iter().enumerate() {
            let label = escaped(name).replace("&quot;", "\\\"").replace('|', "&#124;");
            let label = label.replace('{', "&#123;").replace('}', "&#125;");
            dot += &format!("  n{at} [label=\"{label}\", color=red]\n");
            let data = if is_by_label { format!("<data key=\"d\">{}</data>", escaped(name)) } else { String::new() };
            graphml += &format!("<node id=\"{}\">{data}</node>\n", id(at));
            gexf += &format!("<node id=\"{}\" label=\"{}\"/>\n", id(at), escaped(name));
            gml += &format!("  node [\n id {at}\n label \"{}\" ]\n", escaped(name));
            pajek += &format!("{} \"{}\"\n", at + 1, name.replace('"', "''"));
            nodes.push(serde_json::json!({"id": format!("n{at}"), "label": name}));
        }
        gexf += "</nodes>\n<edges>\n";
        pajek += "*Edges\n";
        let mut links = Vec::new();
        for &(a, b) in &graph.links {
            dot += &format!("  n{a} -- n{b}\n");
            graphml += &format!("<edge source=\"{}\" target=\"{}\"/>\n", id(a), id(b));
            gexf += &format!("<edge source=\"{}\" target=\"{}\"/>\n", id(a), id(b));
            gml += &format!("  edge [ source {a} target {b} ]\n");
            pajek += &format!("{} {} 1\n", a + 1, b + 1);
            links.push(serde_json::json!({"source": format!("n{a}"), "target": format!("n{b}")}));
        }
        graph.is("a.txt", &(dot + "}\n").replace('\n', end))?;
        graph.is("a.txt", &(graphml + "</graph>\n</graphml>").replace('\n', end))?;
        graph.is("a.txt", &(gexf + "</edges>\n</graph></gexf>").replace('\n', end))?;
        graph.is("a.txt", &(gml + "]\n").replace('\n', end))?;
        let json = serde_json::json!({"nodes": nodes, "links": links}).to_string();
        graph.is("a.txt", &json)?;
        let simple = RandomGraph { names: graph.names.iter().map(|name| name.replace('"', "''")).collect(), ..graph };
        prop_assume!(simple.names.iter().collect::<BTreeSet<_>>().len() == simple.names.len());
        simple.is("a.txt", &pajek.replace('\n', end))?;
    }

    #[test]
    fn cytoscapes_simple_format_is_read_back(graph in random_graph(PLAIN), end in prop::sample::select(&ENDS[..])) {
        let mut text = String::new();
        for (a, b) in graph.pairs() {
            text += &b.map_or_else(|| format!("{a}\n"), |b| format!("{a}\tinteracts with\t{b}\n"));
        }
        graph.is("a.sif", &text.replace('\n', end))?;
    }

    #[test]
    fn any_text_is_read_or_refused(text in "[a-c0-2,;:|\t\"'“”`#%(){}\\[\\]<>/=→ \u{a0}é☕\n-]{0,80}", form in 0..9_usize) {
        let forms = [
            GraphForm::EdgeList, GraphForm::AdjacencyList, GraphForm::Coordinates, GraphForm::Sif, GraphForm::Dot,
            GraphForm::Xml, GraphForm::Gml, GraphForm::Pajek, GraphForm::Json,
        ];
        // The position in an error is within the text.
        if let Err(error) = graph::read(forms[form], &text) {
            prop_assert!(error.line <= text.split('\n').count() + 1, "{error} {text:?}");
        }
    }
}
