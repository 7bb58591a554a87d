use super::*;
use crate::runs::loader::LoadedRun;
use crate::simulation::recording::COMMANDS_MAX;

fn graph(form: GraphForm, text: &str) -> Graph {
    read(form, text).unwrap_or_else(|e| panic!("{text}: {e}"))
}

fn refused(form: GraphForm, text: &str) -> String {
    read(form, text).expect_err(text).to_string()
}

/// Returns the links of a graph, by the labels of their ends.
fn links(graph: &Graph) -> Vec<String> {
    let label = |at: usize| graph.labels[at].as_str();
    graph
        .links
        .iter()
        .map(|&(a, b)| format!("{} {}", label(a), label(b)))
        .collect()
}

#[test]
fn an_edge_list_has_two_names_a_line_and_one_separator() {
    let text = "\u{feff}# who knows whom\n% more of it\n\nada,tod\n tod , flo \nflo,ada,0.5 # a weight\n\
        \"Mary Ann\", \"the \"\"boss\"\"\"\nalone\ntod,ada\nada,ada\n";
    let graph = graph(GraphForm::EdgeList, text);
    assert_eq!(
        graph.labels,
        ["ada", "tod", "flo", "Mary Ann", "the \"boss\"", "alone"]
    );
    assert_eq!(
        links(&graph),
        ["ada tod", "ada flo", "tod flo", "Mary Ann the \"boss\""]
    );
    assert_eq!(
        graph.notes,
        [
            "text after a # in 1 line left out",
            "extra columns in 1 line, such as a weight, left out",
            "1 edge from a node to itself left out",
            "1 repeated edge left out",
        ]
    );
    let csv = read(
        GraphForm::EdgeList,
        "# exported\nSource,Target,Weight\n1,2,5\n",
    )
    .expect("a table");
    assert_eq!(
        (csv.labels, csv.links),
        (vec!["1".into(), "2".into()], vec![(0, 1)])
    );
    assert_eq!(
        csv.notes,
        ["line 2 read as a heading", "the column Weight left out"]
    );
    let later = read(GraphForm::EdgeList, "a b\nsource target\n").expect("names");
    assert_eq!(
        later.labels.len(),
        4,
        "only the first line can be a heading"
    );
}

#[test]
fn dot_is_read_with_its_whole_grammar() {
    let text = r#"
# left by a preprocessor
strict Graph "my graph" { // a comment
    graph [rankdir=LR, label="a } b"]; node [shape=circle] edge [color="red"]
    rankdir = TB
    a -- b -- "c \"d\"" [weight=3; color=blue, style=dotted][more=1]
    b:port:ne -- _e9:n; -3.5 -- .5
    subgraph cluster_1 { x -- y; label=<an <b>html</b> text> }
    a -- { x z } /* spread
       out */ -- é
    "one" + " more"; lonely
}
"#;
    let graph = graph(GraphForm::Dot, text);
    assert_eq!(
        graph.labels,
        [
            "a", "b", "c \"d\"", "_e9", "-3.5", ".5", "x", "y", "z", "é", "one more", "lonely"
        ]
    );
    assert_eq!(
        links(&graph),
        [
            "a b",
            "a x",
            "a z",
            "b c \"d\"",
            "b _e9",
            "-3.5 .5",
            "x y",
            "x é",
            "z é"
        ]
    );
    assert_eq!(
        graph.notes,
        [
            "subgraphs flattened",
            "the fields color, label, more, rankdir, shape, style and weight left out"
        ]
    );
    let directed = read(GraphForm::Dot, "digraph{a->b b->a b->b}").expect("arrows");
    assert_eq!(links(&directed), ["a b"]);
    assert_eq!(
        directed.notes[0],
        "edge directions left out: links go both ways here"
    );
}

#[test]
fn graphml_is_read_with_its_namespaces_and_nested_graphs() {
    let text = r#"<?xml version="1.0" encoding="UTF-8"?>
<!-- drawn by hand -->
<graphml xmlns="http://graphml.graphdrawing.org/xmlns">
  <key id="d0" for="node" attr.name="color" attr.type="string"/>
  <graph id="G" edgedefault="undirected">
    <edge source="n0" target="n1"/>
    <node id="n0"><data key="d0">green</data></node>
    <node id="n1"><graph edgedefault="directed"><node id="n1::a"/></graph></node>
    <node id="a &amp; b"/>
    <edge source="n1" target="n1::a" directed="true"/>
  </graph>
</graphml>"#;
    let graph = graph(GraphForm::Xml, text);
    assert_eq!(graph.labels, ["n0", "n1", "n1::a", "a & b"]);
    assert_eq!(links(&graph), ["n0 n1", "n1 n1::a"]);
    assert_eq!(
        graph.notes,
        [
            "nested graphs flattened",
            "the field color left out",
            "edge directions left out: links go both ways here",
        ]
    );
}

#[test]
fn any_depth_is_refused_without_a_crash() {
    refused(GraphForm::Xml, &"<a>".repeat(200_000));
    let open = "<graph>".repeat(50_000);
    let close = "</graph>".repeat(50_000);
    refused(GraphForm::Xml, &format!("<graphml>{open}{close}</graphml>"));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn too_large_a_graph_is_refused_and_the_largest_fits_into_a_run() {
    let line = |n: usize| {
        (0..n)
            .map(|i| format!("n{i} n{}\n", i + 1))
            .collect::<String>()
    };
    assert_eq!(
        refused(GraphForm::EdgeList, &line(NODES_MAX)),
        "line 2000, column 7: there are more than 2000 nodes, the limit; open a part of the graph"
    );
    let star: String = (0..1_001).map(|i| format!("hub n{i}\n")).collect();
    assert_eq!(
        refused(GraphForm::EdgeList, &star),
        "line 1001, column 5: hub has more than 1000 links, the limit for a node; remove some"
    );
    // Each node is linked to the next ones around a ring.
    let ring = |each: usize| {
        let pairs = (0..NODES_MAX).flat_map(|i| (1..=each).map(move |k| (i, (i + k) % NODES_MAX)));
        pairs
            .map(|(a, b)| format!("n{a} n{b}\n"))
            .collect::<String>()
    };
    let why = refused(GraphForm::EdgeList, &ring(9));
    assert!(
        why.ends_with("there are more than 17000 links, the limit; open a part of the graph"),
        "{why}"
    );
    let repeated = "a b\n".repeat(EDGES_MAX + 1);
    let why = refused(GraphForm::EdgeList, &repeated);
    assert!(why.contains("more than 100000 edges"), "{why}");
    // In DOT a few words make many edges.
    let all: String = (0..NODES_MAX).map(|i| format!("n{i} ")).collect();
    let why = refused(
        GraphForm::Dot,
        &format!("graph {{ {{{all}}} -- {{{all}}} }}"),
    );
    assert!(why.contains("more than"), "{why}");
    let largest = graph(GraphForm::EdgeList, &ring(8));
    assert!(
        1 + largest.labels.len() + largest.links.len() < COMMANDS_MAX,
        "too many commands"
    );
}

#[test]
fn a_graph_becomes_a_file_that_builds_its_room() {
    let graph = graph(
        GraphForm::EdgeList,
        "ada \"Mary Ann\"\n\"Mary Ann\" 7\n7 7\n",
    );
    let text = to_script("friends.csv\nkill all", &graph);
    assert_eq!(
        text,
        "# friends.csvkill all\n#\n# 3 nodes and 2 links. The links stay exactly as in the file.\n\
         #\n# 1 edge from a node to itself left out.\n\
         #\n# Names changed to valid ones: Mary Ann is Mary_Ann, 7 is n7.\n\n\
         set peers 0\nnew ada:8001\nnew Mary_Ann:8002\nnew n7:8003\nlink 8001 8002\nlink 8002 8003\n"
    );
    let list = "ada,Mary Ann\nMary Ann,7\n";
    let mut opened = LoadedRun::file("friends.csv", list).expect("a graph");
    assert_eq!(opened.title, "friends.csv");
    assert_eq!(opened.story.len(), 2);
    assert_eq!(
        opened.notes,
        [
            "3 nodes and 2 links",
            "names changed to valid ones: Mary Ann is Mary_Ann, 7 is n7"
        ]
    );
    opened.beginning.finish().expect("it can be done");
    let run = opened.beginning.simulation;
    let peers = run
        .members()
        .values()
        .map(|member| member.node.peers().len());
    assert_eq!(peers.collect::<Vec<_>>(), [1, 2, 1]);
    assert_eq!(
        run.now(),
        crate::base::time::SimTime::ZERO,
        "it is paused at the beginning"
    );
}

#[test]
fn the_format_is_found_from_name_or_content_and_a_script_is_no_graph() {
    for (name, text, form) in [
        ("a.csv", "", Some(GraphForm::EdgeList)),
        ("A.EDGES", "", Some(GraphForm::EdgeList)),
        ("a.gv", "", Some(GraphForm::Dot)),
        ("a.graphml", "", Some(GraphForm::Xml)),
        ("a.txt", "\u{feff} <graphml/>", Some(GraphForm::Xml)),
        ("a.txt", "digraph{a->b}", Some(GraphForm::Dot)),
        ("a", "strict graph x { }", Some(GraphForm::Dot)),
        ("a.txt", "kill ada\nkill tod", None),
        ("a.txt", "graph of a room", None),
        ("a.txt", "a b\nb c", None),
        ("a.txt", "strict words", None),
    ] {
        assert_eq!(form_of(name, text), form, "{name}: {text}");
    }
}

#[test]
fn the_end_of_a_link_in_json_may_be_a_whole_number_with_a_point() {
    let named = r#"{"name":"a"},{"name":"b"},{"name":"c"}"#;
    let numbered = r#"{"id":1},{"id":2},{"id":30}"#;
    let text = |nodes, link| format!(r#"{{"nodes":[{nodes}],"links":[{link}]}}"#);

    for (nodes, link, expected) in [
        (named, r#"{"source":0.0,"target":1.0}"#, "a b"),
        (named, "[0, 2.00]", "a c"),
        (named, "[1e0, 2]", "b c"),
        // An id comes before an index, as it does without the point.
        (numbered, "[1.0, 2.0]", "1 2"),
        (numbered, "[1, 30.0]", "1 30"),
        (r#"{"id":1.0},{"id":1},{"id":2.5}"#, "[1.0, 2.5]", "1.0 2.5"),
    ] {
        assert_eq!(
            links(&graph(GraphForm::Json, &text(nodes, link))),
            [expected]
        );
    }
    for link in ["[0, 1.5]", "[1, -1.0]", "[0, 3.0]", "[0, 1e30]"] {
        assert!(
            refused(GraphForm::Json, &text(named, link)).contains("no such node"),
            "{link}"
        );
    }
}

#[test]
fn the_name_of_a_graph_is_not_taken_for_those_of_its_nodes() {
    let text = r#"{"graph": {"name": "class"}, "nodes": ["a", "b"], "links": [["a", "b"]]}"#;
    assert_eq!(
        graph(GraphForm::Json, text).notes,
        ["the field graph.name left out"]
    );
}

#[test]
fn a_number_in_json_names_the_same_node_with_and_without_its_point() {
    let listed =
        |rest: &str| format!(r#"{{"nodes":[{{"id":1.0}},{{"id":2.0}},{{"id":3.0}}],{rest}}}"#);

    for (text, expected) in [
        (&*listed(r#""links":[[1,2],[2,3]]"#), "1.0 2.0, 2.0 3.0"),
        (
            &listed(r#""adjacency":[[{"id":2}],[{"id":1}],[]]"#),
            "1.0 2.0",
        ),
        ("[[1.0,2],[2.0,3],[3.0,4]]", "1 2, 2 3, 3 4"),
        (r#"{"1":[2.0],"2":[1.0]}"#, "1 2"),
        (r#"{"1.0":[2],"2.0":[1]}"#, "1.0 2.0"),
        // These have only one reading.
        (&listed(r#""links":[[0,1],[1,2]]"#), "1.0 2.0, 2.0 3.0"),
        ("[[1.0,2.0],[2.0,3.0]]", "1.0 2.0, 2.0 3.0"),
        ("[[1.0,2],[3.0,2]]", "1.0 2, 2 3.0"),
        ("[[1.5,1],[1,2]]", "1.5 1, 1 2"),
        (r#"[["1.0","1"],["1","2"]]"#, "1.0 1, 1 2"),
        (r#"{"1":["1.0"]}"#, "1 1.0"),
        (
            r#"{"nodes":[{"id":1.0},{"id":1}],"links":[[1.0,1]]}"#,
            "1.0 1",
        ),
    ] {
        assert_eq!(
            links(&graph(GraphForm::Json, text)).join(", "),
            expected,
            "{text}"
        );
    }
}
